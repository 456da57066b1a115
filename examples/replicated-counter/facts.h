// What the counter states about itself: logs, checkers, fault triggers and reports read nothing
// else.
#pragma once

#include <cstdint>
#include <string>

#include "sim/base/format.h"
#include "sim/trace/fact.h"

namespace counter {

struct StepAcknowledged {
  static constexpr std::string_view kind = "counter.step-acknowledged";
  static constexpr logquake::sim::Level level = logquake::sim::Level::info;
  std::int64_t value = 0;
  LOGQUAKE_FIELDS(value);
  std::string sentence() const { return logquake::format("acknowledges step {}", value); }
};

struct PrimaryRecovered {
  static constexpr std::string_view kind = "counter.primary-recovered";
  static constexpr logquake::sim::Level level = logquake::sim::Level::info;
  std::int64_t own = 0;    // what the primary's disk held
  std::int64_t value = 0;  // what it goes on with
  LOGQUAKE_FIELDS(own, value);
  std::string sentence() const {
    return logquake::format("resumes counting at {}; its own disk held {}", value, own);
  }
};

struct ValueKept {
  static constexpr std::string_view kind = "counter.value-kept";
  static constexpr logquake::sim::Level level = logquake::sim::Level::debug;
  std::string node;
  std::int64_t value = 0;
  LOGQUAKE_FIELDS(node, value);
  std::string sentence() const { return logquake::format("{} stores {}", node, value); }
};

}  // namespace counter
