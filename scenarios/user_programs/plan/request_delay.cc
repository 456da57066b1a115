#include "scenarios/user_programs/plan/request_delay.h"

#include "harness/document/patterns.h"

namespace logquake::scenario {

std::optional<RequestDelay> read_request_delay(std::string_view argument) {
  const auto matches = config::all_matches(argument, R"(^ *(\S+)(?| +to=(\S+)|()) +for=(\S+) *\z)");
  if (matches.empty()) return std::nullopt;
  const auto& parts = matches.front().groups;
  const auto length = parse_duration(parts[3]);
  if (!length || *length <= 0s) return std::nullopt;
  return RequestDelay{parts[1], parts[2], *length};
}

}  // namespace logquake::scenario
