#include <cstdlib>

#include "app/own_library.h"
#include "commands/cli/bundled_files.h"
#include "commands/cli/output.h"
#include "harness/programs/user_cache.h"
#include "sim/base/embedded_text.h"

namespace logquake::scenario {

LOGQUAKE_EMBED(bundle, LOGQUAKE_BUNDLE)

void add_own_library(Catalog& catalog) {
  if (const char* folder = std::getenv("LOGQUAKE_LIBRARY"); folder != nullptr && *folder != '\0')
    catalog.add_library(folder).add_lessons(folder);
  const auto root = unpack_bundle(bundle(), cache_folders());
  if (!root) {
    print_error("logquake: notice: built-in scenarios and lessons are unavailable: " +
                root.error().message + "; set XDG_CACHE_HOME\n");
    return;
  }
  catalog.add_library(*root / "scenarios/library").add_lessons(*root / "scenarios/lessons");
}

}  // namespace logquake::scenario
