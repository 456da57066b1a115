// A topology without a cluster, as Kafka's TopologyTestDriver runs it: one task for everything, one
// partition of each topic, a commit after every record. Source: S-STO-5.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "models/streams/topology/task.h"
#include "models/streams/topology/topology.h"
#include "sim/base/time.h"

namespace logquake::streams {

struct TestDriverOptions {
  std::int64_t cache_bytes = 10 << 20;  // statestore.cache.max.bytes
  Timestamp wall_clock = 0;
};

///     TopologyTestDriver driver(builder.build());
///     driver.pipe_input("orders", {"tea", "1", 1000});
///     EXPECT_EQ(driver.read_output("counts").at(0).value, "1");
class TopologyTestDriver : private TaskHost {
 public:
  struct Output {
    std::string topic;
    Record record;
  };

  /// The topology must pass its check().
  explicit TopologyTestDriver(Topology topology, TestDriverOptions options = {});

  /// Processes the record and all that follows from it. Errors: not_found (nothing reads the topic),
  /// invalid_argument (a processor has failed, or records go round in a circle).
  Status pipe_input(const std::string& topic, Record record);
  /// Errors: as above.
  Status advance_wall_clock_time(Duration by);

  /// What was written to the topic since it was read last.
  std::vector<Record> read_output(const std::string& topic);
  /// The same of all topics but the application's own, in the order of writing.
  std::vector<Output> read_outputs();
  /// Null where there is none of that name.
  StateStore* state_store(const std::string& name);
  std::int64_t dropped_records() const { return dropped_; }

 private:
  void send(const std::string& topic, const Record& record) override;
  void log(const std::string& /*store*/, const Record& /*change*/) override {}
  void dropped(const TopologyNode& /*node*/, const Record& /*record*/, std::string_view /*clause*/,
               std::string_view /*why*/) override {
    ++dropped_;
  }
  bool take_in(const std::string& topic, const Record& record);
  void commit();
  Status complete_work();

  Topology topology_;
  Timestamp wall_clock_;
  std::map<std::string, StateStore> stores_;
  std::set<std::string> sources_;
  std::vector<Output> sent_;  // since the last commit
  std::vector<Output> outputs_;
  std::int64_t dropped_ = 0;
  std::unique_ptr<Task> task_;
};

}  // namespace logquake::streams
