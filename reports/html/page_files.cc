#include "reports/html/page_files.h"

#include "sim/base/embedded_text.h"

namespace logquake::report {

LOGQUAKE_EMBED(page_script_file, LOGQUAKE_PAGE_JS)
LOGQUAKE_EMBED(page_style_file, LOGQUAKE_PAGE_CSS)

}  // namespace logquake::report
