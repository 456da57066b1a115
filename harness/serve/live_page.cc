#include "harness/serve/live_page.h"

#include "sim/base/embedded_text.h"

namespace logquake::scenario {

LOGQUAKE_EMBED(live_page, LOGQUAKE_LIVE_PAGE)

}  // namespace logquake::scenario
