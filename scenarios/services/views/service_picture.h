// Draws the work of each service instance, and the requests of its callers.
#pragma once

#include <memory>

#include "harness/picture/picture_source.h"

namespace logquake::scenario {

std::unique_ptr<PictureSource> service_picture();

}  // namespace logquake::scenario
