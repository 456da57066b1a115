#include "harness/programs/image/rooted_path.h"

#include <deque>
#include <utility>

namespace logquake::scenario {

namespace fs = std::filesystem;

std::optional<fs::path> without_links(const fs::path& inside, const HostPathOf& host_path_of) {
  constexpr int max_links = 40;  // as on Linux
  std::deque<fs::path> rest(inside.begin(), inside.end());
  fs::path at = "/";
  for (int links = 0; !rest.empty();) {
    const auto name = std::move(rest.front());
    rest.pop_front();
    if (name.empty() || name == ".") continue;
    std::error_code no_link;
    if (name.is_absolute()) {
      at = "/";
    } else if (name == "..") {
      at = at.parent_path();
    } else if (const auto target = fs::read_symlink(host_path_of(at / name), no_link); no_link) {
      at /= name;
    } else {
      if (++links > max_links) return std::nullopt;
      rest.insert(rest.begin(), target.begin(), target.end());
    }
  }
  return at;
}

std::optional<fs::path> path_in_root(const fs::path& root, const fs::path& inside) {
  const auto below_root = [&root](const fs::path& path) {
    return path.has_relative_path() ? root / path.relative_path() : root;
  };
  const auto found = without_links(inside, below_root);
  return found ? std::optional(below_root(*found)) : std::nullopt;
}

}  // namespace logquake::scenario
