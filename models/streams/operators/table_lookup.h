// How a join asks a table for the value of a key, whether the table has a store or follows from
// others.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "models/streams/topology/processor.h"

namespace logquake::streams {

struct Lookup {
  std::vector<std::string> stores{};  // that whoever asks must be connected to
  /// Only versioned tables heed `as_of`.
  std::function<std::optional<Stamped>(ProcessorContext&, const std::string& key,
                                       std::optional<Timestamp> as_of)>
      get{};
};

/// Of a store of any kind; keys of windows are windowed.
Lookup lookup_in(const std::string& store);

}  // namespace logquake::streams
