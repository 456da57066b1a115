#include "models/broker/protocol_level.h"

#include <array>
#include <string>

#include "sim/base/format.h"

namespace logquake::kafka {

std::optional<ProtocolLevel> ProtocolLevel::of(std::string_view text) {
  // The last step of each release. Source: Kafka 3.9, MetadataVersion.
  constexpr auto releases = std::to_array<ProtocolLevel>({{2, 4, 1},
                                                          {2, 5, 0},
                                                          {2, 6, 0},
                                                          {2, 7, 2},
                                                          {2, 8, 1},
                                                          {3, 0, 1},
                                                          {3, 1, 0},
                                                          {3, 2, 0},
                                                          {3, 3, 3},
                                                          {3, 4, 0},
                                                          {3, 5, 2},
                                                          {3, 6, 2},
                                                          {3, 7, 4},
                                                          {3, 8, 0},
                                                          {3, 9, 0}});
  for (const auto& release : releases) {
    if (text.size() < 3 || text[0] - '0' != release.major || text[2] - '0' != release.minor)
      continue;
    const std::string name{text[0], '.', text[2]};
    if (text == name || text.starts_with(name + ".")) return release;
    for (int step = release.step; step >= 0; --step) {
      if (text == format("{}-IV{}", name, step))
        return ProtocolLevel{release.major, release.minor, step};
    }
  }
  return std::nullopt;
}

}  // namespace logquake::kafka
