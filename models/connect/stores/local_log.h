// What a standalone worker has in the place of an internal topic: its memory, and for offsets a file
// that is written anew each time and never synced. Source: C-WRK-10; Apache Kafka 3.7.0,
// FileOffsetBackingStore.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <utility>

#include "models/connect/data/error.h"
#include "sim/node.h"
#include "sim/schedule/sync.h"

namespace logquake::connect {

class LocalLog {
 public:
  /// Without a `file` nothing outlasts the process.
  LocalLog(sim::Node& node, std::string file)
      : node_(node), file_(std::move(file)), writing_(node, "the file of offsets") {}

  /// What the file has, as far as it is whole. Blocks. Errors: connect.
  Result<std::map<std::string, std::string>> load();
  /// Blocks where there is a file. Errors: connect.
  Status put(const std::string& key, const std::optional<std::string>& value);

 private:
  sim::Node& node_;
  std::string file_;
  std::map<std::string, std::string> values_;
  sim::Mutex writing_;
};

}  // namespace logquake::connect
