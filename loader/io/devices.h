// The character devices: standard streams, /dev/null, /dev/zero and /dev/urandom.
#pragma once

namespace logquake::loader {

/// The first three are numbered like their descriptors.
enum class Device { null, standard_output, standard_error, zero, random };

long open_device(Device device, int flags);

}  // namespace logquake::loader
