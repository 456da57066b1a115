// Tests the cause and the cure of one harm of one run.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "commands/advise/experiments.h"
#include "reports/diagnosis.h"
#include "sim/base/phrase.h"

namespace logquake::scenario::advice {

struct DiagnosisRequest {
  std::uint64_t seed = 1;
  sim::Strategy strategy{};
  report::HarmKind harm = report::HarmKind::none;
  std::optional<Symptom> subject{};  // default: the first of that harm whose cause is not traced
  std::int64_t most_runs = 0;
  std::int64_t most_events = INT64_MAX;
  bool tries_settings = true;
  int jobs = 1;
  std::int64_t memory_bytes = default_memory_bytes;
  Experiments::Progress progress{};
};

struct TestedHarm {
  report::Diagnosis diagnosis;
  Phrase action{};  // empty: the experiments say nothing about that
};

/// Nothing if a repetition without `forbid` lacks the harm. The result does not depend on `jobs`.
std::optional<TestedHarm> diagnose(const Scenario& scenario, const DiagnosisRequest& request);

}  // namespace logquake::scenario::advice
