#include "commands/cli/destination.h"

#include <utility>

#include "commands/cli/commands.h"
#include "harness/inspect/run_directory.h"

namespace logquake::scenario {

int Destination::claim(const std::string& out, const std::string& name) {
  is_in_store_ = out.empty();
  // Before the claim, which would write into a user's folder.
  if (!is_in_store_ && !is_claimed(out)) {
    if (const auto allowed = may_write_directory(out); !allowed)
      return bad_input("--out " + allowed.error().message);
  }
  auto taken = is_in_store_ ? DirectoryClaim::take_fresh("store", name) : DirectoryClaim::take(out);
  if (!taken) {
    const auto& why = taken.error().message;
    return is_in_store_ ? harness_trouble(why) : bad_input("--out " + why);
  }
  claim_ = std::move(*taken);
  return 0;
}

int Destination::claim_to_resume(const std::string& directory) {
  auto taken = DirectoryClaim::take(directory);
  if (!taken) {
    const auto& why = taken.error().message;
    return taken.error().code == ErrorCode::fenced ? bad_input(why) : harness_trouble(why);
  }
  claim_ = std::move(*taken);
  return 0;
}

void Destination::make_latest() const {
  if (is_in_store_) point_latest("store", path());
}

}  // namespace logquake::scenario
