// A vector that allocates only beyond `Room` elements, for the short lists of one request.
#pragma once

#include <boost/container/small_vector.hpp>
#include <cstddef>

namespace logquake {

template <class T, std::size_t Room>
using SmallVector = boost::container::small_vector<T, Room>;

}  // namespace logquake
