// How the simulator starts the loader. The loader's environment is the program's.
#pragma once

#include <cstdint>

namespace logquake::loader {

inline constexpr int channel_fd = 3;  // a stream socket for the frames
inline constexpr int volume_fd = 4;   // a memfd with the machine's files, all zeros at first
inline constexpr std::int64_t volume_bytes = std::int64_t{1} << 58;  // sparse

/// Positions on the command line. Without arguments, the loader exits with a `Support`.
enum LaunchArgument {
  seed_argument = 1,
  machine_argument,
  directory_argument,
  hosts_argument,   // lines of "ADDRESS NAME"; the address is one decimal number
  mounts_argument,  // pairs of lines, outer paths first: a path, and the host's path or, for a volume, nothing; "/" is an image
  disk_clock_argument,  // the time of this start, on a clock that goes on across power losses
  power_loss_argument,  // "TIME FATE" on that clock, if the power failed since the last start
  snapshot_argument,    // not empty: the loader ends the start-up with serve_copies()
  command_argument,     // the executable, followed by its arguments
};

/// The memfd starts with a word that is zero until a volume first has a file.
inline constexpr std::int64_t volumes_in_use_offset = 0;

/// The SCM_RIGHTS message that asks for a copy of a started program. Its data is the seed.
struct CopyDescriptors {
  std::uint64_t size;
  std::int32_t level;
  std::int32_t type;
  std::int32_t channel;
  std::int32_t volume;
};

/// As sim::PowerFate.
enum class PowerLossFate { drawn, kept, lost, torn, suffix, zeroed };

enum class Support { complete, no_seccomp = 10, no_tsc_trap };

}  // namespace logquake::loader
