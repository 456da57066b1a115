// Records in the ledger what Streams applications do with the records that they fetch.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "scenarios/kafka/ledger/readers.h"
#include "scenarios/streams/views/committed_work.h"

namespace logquake::scenario::ledger {

class StreamsFlows {
 public:
  explicit StreamsFlows(Readers& readers) : readers_(readers) {}
  /// The application reads these topics from now on, and those that it read before no more.
  void set_inputs(const std::string& application, const std::vector<std::string>& topics,
                  bool is_exactly_once);
  void on_fact(const sim::TraceEvent& event);

 private:
  struct Task {
    std::string application;
    std::string partition{};  // of the record that it is processing; empty once that is dropped
    std::int64_t offset = 0;
  };

  void apply(const sim::TraceEvent& event);
  void apply(const CommittedWork::Commit& commit);

  Readers& readers_;
  sim::SharedView<CommittedWork> work_;
  std::map<std::int64_t, Task> tasks_;  // by life
};

}  // namespace logquake::scenario::ledger
