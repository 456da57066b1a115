// The cause of one finding, and how logquake knows it.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "reports/harm_kind.h"
#include "sim/base/fields.h"
#include "sim/base/phrase.h"

namespace logquake::report {

struct Diagnosis {
  HarmKind harm = HarmKind::none;
  std::string where{};
  CauseEvidence evidence{};
  Phrase cause{};

  // The results of experiments.
  std::vector<Phrase> faults{};          // the harm needs each of them
  std::vector<std::string> workloads{};  // likewise
  std::vector<std::string> cure{};       // assignments for --set that end the harm
  std::uint64_t seed = 0;
  std::int64_t runs = 0;

  LOGQUAKE_FIELDS(harm, where, evidence, cause, faults, workloads, cure, seed, runs);
};

}  // namespace logquake::report
