#include "sim/trace/kernel_facts.h"

#include <array>
#include <string_view>
#include <utility>

#include "sim/disk/disk_faults.h"

namespace logquake::sim {

std::string FaultMissed::reason() const {
  using Rewording = std::pair<std::string_view, std::string_view>;
  constexpr std::array rewordings{Rewording{"nobody is \"", "no node matches \""},
                                  Rewording{"the atlas lets ", "the fault budget lets "},
                                  Rewording{"\" be damaged at once", "\" disks be damaged at once"},
                                  Rewording{" holds no cold data", " has no synced data"}};
  std::string text = why;
  for (const auto& [hashed, plain] : rewordings) {
    if (const auto at = text.find(hashed); at != std::string::npos)
      text.replace(at, hashed.size(), plain);
  }
  return text;
}

std::string FaultMissed::sentence() const {
  return format("fault not injected: {} ({})", description.empty() ? what : description.text(),
                reason());
}

std::string NodeLostPower::sentence() const {
  constexpr std::size_t most = 4;  // chosen: two lines
  if (!files.empty() && files.front() == mirrored_losses)
    return format("{} loses power; {}", node, mirrored_losses);
  auto text =
      format("{} loses power; unsynced pages: {} lost, {} torn", node, pages_lost, pages_torn);
  for (std::size_t at = 0; at < files.size() && at < most; ++at)
    text += format("{}{}", at == 0 ? files_follow : ", ", files[at]);
  return files.size() > most ? format("{} and {} more", text, files.size() - most) : text;
}

}  // namespace logquake::sim
