// Draws each RabbitMQ queue, and what each of its consumers has received.
#pragma once

#include <memory>

#include "harness/picture/picture_source.h"
#include "scenarios/queue/views/queue_view.h"

namespace logquake::scenario {

std::unique_ptr<PictureSource> queue_picture(std::shared_ptr<const QueueView> queues);

}  // namespace logquake::scenario
