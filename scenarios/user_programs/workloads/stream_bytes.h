// The message of connections that end at a program, whose protocol is not known.
#pragma once

#include <cstdint>
#include <string>

#include "sim/base/fields.h"

namespace logquake::scenario {

struct StreamBytes {
  std::string content;  // not a field, so reports do not show it: it may hold credentials
  std::int64_t bytes = std::ssize(content);
  bool is_reset = false;  // then without content, and the last message
  // Of a real broker's response, whose bytes do not say what it answers.
  std::int16_t api_key = -1;
  std::int16_t api_version = 0;
  LOGQUAKE_FIELDS(bytes);
};

}  // namespace logquake::scenario
