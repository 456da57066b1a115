#include "commands/serve/live_page.h"

#include "sim/base/embedded_text.h"

namespace logquake::scenario {

LOGQUAKE_EMBED(live_page, LOGQUAKE_LIVE_PAGE)
LOGQUAKE_EMBED(live_page_script, LOGQUAKE_LIVE_SCRIPT)
LOGQUAKE_EMBED(live_page_style, LOGQUAKE_LIVE_STYLE)

}  // namespace logquake::scenario
