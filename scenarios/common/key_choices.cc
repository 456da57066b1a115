#include "scenarios/common/key_choices.h"

#include <utility>

#include "sim/base/format.h"

namespace logquake::scenario {

KeyChoice text_key(std::string name, std::string_view otherwise, std::string about) {
  return {std::move(name), "a text", std::string(otherwise), std::move(about)};
}

KeyChoice file_key(std::string name, std::string about) {
  return {std::move(name), "a text, or a file's name", "", std::move(about)};
}

KeyChoice number_key(std::string name, std::int64_t low, std::int64_t high, std::string otherwise,
                     std::string about) {
  return {std::move(name), format("a whole number from {} to {}", low, high), std::move(otherwise),
          std::move(about)};
}

KeyChoice duration_key(std::string name, Duration otherwise, std::string about) {
  return {std::move(name), "a duration", logquake::to_text(otherwise), std::move(about)};
}

KeyChoice boolean_key(std::string name, bool otherwise, std::string about) {
  return {std::move(name), "true or false", otherwise ? "true" : "false", std::move(about)};
}

}  // namespace logquake::scenario
