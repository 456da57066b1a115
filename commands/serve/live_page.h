// The playground's page, which also shows a served platform: reports/page/play.html, .js and .css.
#pragma once

#include <string_view>

namespace logquake::scenario {

std::string_view live_page();
std::string_view live_page_script();
std::string_view live_page_style();

}  // namespace logquake::scenario
