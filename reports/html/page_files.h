// What a page's script and its style are: reports/page has their sources.
#pragma once

#include <string_view>

namespace logquake::report {

std::string_view page_script_file();
std::string_view page_style_file();

}  // namespace logquake::report
