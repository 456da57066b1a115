// The trace event by which a user's handler tells where in its source it is.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "sim/base/fields.h"
#include "sim/base/format.h"
#include "sim/trace/fact.h"

namespace logquake::sim {

/// The handler calls a client library in this line.
struct SourceLineReached {
  static constexpr std::string_view kind = "handler.line";
  static constexpr Level level = Level::debug;
  std::string file{};  // not hashed, because it differs between computers
  std::int64_t line = 0;
  LOGQUAKE_FIELDS(line);
  std::string sentence() const {
    return format("calls a client at {}:{}", file.substr(file.rfind('/') + 1), line);
  }
};

}  // namespace logquake::sim
