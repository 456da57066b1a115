// Which ports a person wants for a platform's doors.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "harness/endpoint/door.h"
#include "sim/base/result.h"

namespace logquake::scenario {

inline constexpr std::string_view control_door = "control";
inline constexpr std::uint16_t usual_control_port = 8080;

/// For each door and for `control_door`, by name; zero: any that is free. `wishes` are "free" for
/// all, "broker-2=19093" for one, and "kafka=19092" for the first of a protocol, which the others
/// follow. Errors: invalid_argument.
Result<std::map<std::string, std::uint16_t>> wished_ports(const std::vector<std::string>& wishes,
                                                          const std::vector<Door>& doors);

}  // namespace logquake::scenario
