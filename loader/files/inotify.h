// inotify. It reports what the machine's own processes do; the host's files count as constant.
#pragma once

#include <cstdint>

#include "loader/files/paths.h"

namespace logquake::loader {

/// Tells the watchers of the file and of its directory. `event` is one of IN_CREATE and so on.
void report_file_event(const Location& file, std::uint32_t event);

}  // namespace logquake::loader
