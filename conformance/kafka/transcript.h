// Requests and answers as lines of text, without what differs between two runs of one cluster.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "models/protocol/ids.h"
#include "sim/base/describe.h"

namespace logquake::kafka::conformance {

class Transcript {
 public:
  /// README.md says what is written, and how.
  std::string text_of(const DescribedView& message) const;
  /// A member's id, which its coordinator has drawn, stands as `name` from now on.
  void call(const std::string& id, std::string name) { names_.try_emplace(id, std::move(name)); }
  /// Likewise a producer id above 0, which depends on the order in which brokers got their blocks.
  void name_producer(ProducerId id);

  void add(std::string line) { lines_.push_back(std::move(line)); }
  const std::vector<std::string>& lines() const { return lines_; }

 private:
  std::map<std::string, std::string> names_;
  std::vector<std::string> lines_;
};

/// The first few lines that differ, each as both have it; empty where none does.
std::string differences(const std::vector<std::string>& real,
                        const std::vector<std::string>& simulated, int most = 5);

}  // namespace logquake::kafka::conformance
