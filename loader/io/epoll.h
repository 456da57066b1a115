// epoll: level-triggered, edge-triggered and one-shot.
#pragma once

#include "loader/io/descriptors.h"

namespace logquake::loader {

/// Call it before a description is destroyed.
void remove_from_epolls(const Description& description);

}  // namespace logquake::loader
