// /tmp, and what stands in for the host's /dev, /proc, /sys, /run and name service files.
#pragma once

#include <string_view>

namespace logquake::loader {

void create_system_files();

/// Points /proc/self/exe and /proc/self/cmdline at a new program.
void describe_process(std::string_view executable, std::string_view command_line);

}  // namespace logquake::loader
