// The tables of settings at the end of docs/supported.md.
#pragma once

#include <string>

namespace logquake {

std::string settings_page();

}  // namespace logquake
