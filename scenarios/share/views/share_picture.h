// Draws each partition of a share group as a card with the states of its latest records.
#pragma once

#include <memory>

#include "harness/picture/picture_source.h"

namespace logquake::scenario {

std::unique_ptr<PictureSource> share_picture();

}  // namespace logquake::scenario
