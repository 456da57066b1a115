// What the loads and the auditor of the kit state.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/queue/facts.h"
#include "sim/base/describe.h"
#include "sim/base/format.h"
#include "sim/base/text.h"
#include "sim/trace/fact.h"
#include "sim/trace/fact_list.h"

namespace logquake::scenario {

struct RequestAnswered {
  static constexpr std::string_view kind = "workload.request-answered";
  static constexpr sim::Level level = sim::Level::info;
  std::string client{};
  std::string request{};
  std::string outcome{};  // "ok", "failed" or "unknown"
  std::string why{};
  Duration took{};
  LOGQUAKE_FIELDS(client, request, outcome, why, took);
  std::string sentence() const {
    return format("{}'s request {} ends after {}: {}", client, request,
                  logquake::to_text(took / 1ms * 1ms), why.empty() ? outcome : why);
  }
};

/// When all has come to rest.
struct Audited {
  static constexpr std::string_view kind = "audit.read";
  static constexpr sim::Level level = sim::Level::info;
  std::string source{};  // a query, or a topic
  std::vector<std::string> rows{};
  std::string error{};
  LOGQUAKE_FIELDS(source, rows, error);
  std::string sentence() const {
    if (!error.empty()) return format("the final check cannot read {}: {}", source, error);
    const bool are_few = !rows.empty() && rows.size() <= 4;
    return format("the final check finds {} in {}",
                  are_few ? "(" + joined(rows, "), (") + ")" : format("{} rows", rows.size()),
                  source);
  }
};

/// All that this file declares.
using ServiceLoadFacts = sim::FactList<MessageProcessed, RequestAnswered, Audited>;

}  // namespace logquake::scenario
