// How the simulator starts the loader. The loader's environment is the program's.
#pragma once

#include <cstdint>

namespace logquake::loader {

inline constexpr int channel_fd = 3;  // a stream socket for the frames
inline constexpr int volume_fd = 4;   // a memfd with the machine's files, all zeros at first
inline constexpr std::int64_t volume_bytes = std::int64_t{1} << 47;  // sparse

/// Positions on the command line. Without arguments, the loader exits with a `Support`.
enum LaunchArgument {
  seed_argument = 1,
  machine_argument,
  directory_argument,
  hosts_argument,    // lines of "ADDRESS NAME"; the address is one decimal number
  exposed_argument,  // lines: entries of the host's /tmp and /data that the program may read
  command_argument,  // the executable, followed by its arguments
};

enum class Support { complete, no_seccomp = 10, no_tsc_trap };

}  // namespace logquake::loader
