#include "commands/serve/port_wishes.h"

#include <algorithm>

#include "sim/base/contains.h"
#include "sim/base/format.h"
#include "sim/base/suggestion.h"
#include "sim/base/text.h"

namespace logquake::scenario {

Result<std::map<std::string, std::uint16_t>> wished_ports(const std::vector<std::string>& wishes,
                                                          const std::vector<Door>& doors) {
  auto all = doors;
  all.push_back(
      {{std::string(control_door), 0}, std::string(control_door), usual_control_port, {}});
  std::vector<std::string> names;
  for (const auto& door : all) {
    for (const auto& name : {door.protocol, door.inside.host}) {
      if (!contains(names, name)) names.push_back(name);
    }
  }
  std::map<std::string, std::uint16_t> said;
  for (const std::string_view wish : wishes) {
    if (wish == "free") continue;
    const auto equals = std::min(wish.find('='), wish.size());
    const std::string name(wish.substr(0, equals));
    const auto port = parse_number<std::uint16_t>(wish.substr(std::min(equals + 1, wish.size())));
    if (!port) {
      return Error{ErrorCode::invalid_argument,
                   format("expected \"free\" or NAME=PORT such as \"{}=19092\", found \"{}\"",
                          names.front(), wish)};
    }
    if (!contains(names, name))
      return Error{ErrorCode::invalid_argument,
                   format("no listener \"{}\"{}", name, suggestion(name, names))};
    said[name] = *port;
  }
  std::map<std::string, std::uint16_t> ports;
  // By protocol and default port, which differs between the database engines.
  std::map<std::pair<std::string, int>, std::uint16_t> next;
  for (const auto& door : all) {
    const std::uint16_t usual = contains(wishes, "free") ? 0 : door.usual_port;
    const bool is_said = said.contains(door.protocol);
    auto& port = next.try_emplace({door.protocol, is_said ? 0 : usual},
                                  is_said ? said[door.protocol] : usual)
                     .first->second;
    ports[door.inside.host] = said.contains(door.inside.host) ? said[door.inside.host] : port;
    if (port != 0) ++port;
  }
  return ports;
}

}  // namespace logquake::scenario
