// Draws ZooKeeper's znodes and sessions, and what its clients read, write and lock.
#pragma once

#include <memory>

#include "harness/picture/picture_source.h"

namespace logquake::scenario {

std::unique_ptr<PictureSource> znode_picture();
std::unique_ptr<PictureSource> zookeeper_client_picture();

}  // namespace logquake::scenario
