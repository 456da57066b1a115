#include "harness/programs/loader_image.h"

#include <string_view>

#include "sim/base/embedded_text.h"

namespace logquake::scenario {

#ifdef LOGQUAKE_LOADER
LOGQUAKE_EMBED(loader_image, LOGQUAKE_LOADER)
#else
std::string_view loader_image() { return {}; }
#endif

}  // namespace logquake::scenario
