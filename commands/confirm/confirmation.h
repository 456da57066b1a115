// The result of repeating a run of the models on the real code.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "harness/inspect/run_directory.h"
#include "harness/scenario/remedy.h"
#include "sim/base/fields.h"

namespace logquake::scenario::confirm {

using report::RealVerdict;

/// What the real runs show of one harm.
enum class RealEvidence : std::uint8_t { not_looked_for, seen, absent };
LOGQUAKE_ENUM_NAMES(RealEvidence, absent, "not looked for", "seen", "absent");

struct FlowCounts {
  report::PipelineStage kind{};
  std::string where;  // "topic orders -> group billing"
  std::int64_t total = 0;
  std::int64_t duplicated = 0;
  std::int64_t lost = 0;
  std::int64_t stale = 0;
  std::int64_t pending = 0;
  LOGQUAKE_FIELDS(kind, where, total, duplicated, lost, stale, pending);
};

/// For how long one kind of write was waiting or failing, and none succeeded.
struct WriteOutage {
  std::string where;  // "producers -> topic orders"
  std::int64_t ms = 0;
  LOGQUAKE_FIELDS(where, ms);
};

/// What one run did to the data and to its clients.
struct RunOutcome {
  std::uint64_t seed = 0;
  std::string verdict{};
  std::string doubt{};  // why it has no verdict
  std::string fingerprint{};
  std::vector<FlowCounts> flows{};
  std::vector<Symptom> harms{};            // one for each flow, harm and cause
  std::int64_t failed_writes = 0;          // of the workloads
  std::vector<WriteOutage> unavailable{};  // only of simulated clients
  LOGQUAKE_FIELDS(seed, verdict, doubt, fingerprint, flows, harms, failed_writes, unavailable);
};

RunOutcome outcome_of(const RunResult& result, const Value& document);

/// One harm, on either side.
struct Finding {
  Symptom harm;  // its count is that of the models; zero if only the real code has it
  std::vector<std::int64_t> counts{};  // one for each real run
  RealVerdict result{};
  std::string reason{};     // unless it is confirmed
  std::string component{};  // that causes it
  RealEvidence evidence{};
  bool decides = true;  // false beside the findings that have failed the models' run
  LOGQUAKE_FIELDS(harm, counts, result, reason, component, evidence, decides);
};

struct Confirmation {
  std::int64_t schema_version = 1;
  std::string logquake{};
  std::string scenario{};
  std::string runtime{};  // "Kafka 4.3.1"
  RealVerdict result{};
  std::string reason{};
  std::vector<std::string> real{};  // these four as in RealTranslation
  std::vector<std::string> modelled{};
  std::vector<std::string> changes{};
  std::vector<std::string> dropped_faults{};
  RunOutcome model{};
  std::vector<RunOutcome> runs{};
  std::vector<Finding> findings{};
  std::map<std::string, std::string> environment{};  // see RealCode
  std::vector<NamedFile> files{};                    // model.toml and real.toml
  LOGQUAKE_FIELDS(schema_version, logquake, scenario, runtime, result, reason, real, modelled,
                  changes, dropped_faults, model, runs, findings);
};

/// "DATA LOSS (acks=1), producers -> topic orders"
std::string finding_title(const Symptom& harm);
/// "confirmed on Kafka 4.3.1", or the result with its reason.
std::string headline_of(const Confirmation& confirmation);
std::string text_of(const Confirmation& confirmation, std::size_t columns);
std::string html_of(const Confirmation& confirmation);
std::string json_of(const Confirmation& confirmation);
std::string_view json_schema();

}  // namespace logquake::scenario::confirm
