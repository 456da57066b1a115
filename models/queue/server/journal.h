// A file of records, of which a loss of power leaves a beginning.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "sim/disk/disk.h"
#include "sim/node.h"

namespace logquake::queue {

/// A node whose disk fails exits.
class Journal {
 public:
  /// Makes the file where there is none, and cuts off what is torn.
  Journal(sim::Node& node, const std::string& path);

  /// What it had when it was opened; once.
  std::vector<std::string> take_records() { return std::move(records_); }
  void append(const std::string& record);
  /// Blocks.
  void sync();

 private:
  void must(const Status& status);

  sim::Node* node_;
  sim::File file_;
  std::vector<std::string> records_;
};

}  // namespace logquake::queue
