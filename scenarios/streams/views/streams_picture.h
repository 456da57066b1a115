// Draws what each instance of Kafka Streams has read and written, with its stream time.
#pragma once

#include <memory>

#include "harness/picture/picture_source.h"

namespace logquake::scenario {

std::unique_ptr<PictureSource> streams_picture();

}  // namespace logquake::scenario
