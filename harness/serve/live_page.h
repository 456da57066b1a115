// The page that shows a served platform: live_page.html.
#pragma once

#include <string_view>

namespace logquake::scenario {

std::string_view live_page();

}  // namespace logquake::scenario
