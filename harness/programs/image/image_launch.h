// Combines a program's own settings with those of its image, as Docker Compose does.
#pragma once

#include "harness/programs/image/image_cache.h"
#include "harness/programs/program_host.h"

namespace logquake::scenario {

/// The result has the whole command, and the image's files as the mount "/". Errors: invalid_argument, if there is no command.
Result<ProgramLaunch> launch_in_image(ProgramLaunch launch, const UnpackedImage& image);

}  // namespace logquake::scenario
