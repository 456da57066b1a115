// Counts what became of the data of a careless_pipeline(), with none of the ledger's code.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <ostream>
#include <set>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "models/database/storage/engine.h"
#include "models/protocol/ids.h"
#include "sim/simulation.h"

namespace logquake::property {

struct OracleCounts {
  std::int64_t once = 0;
  std::int64_t repeated = 0;
  std::int64_t wrong = 0;
  std::int64_t missing = 0;  // lost, pending or removed: to tell them apart needs causes
  bool operator==(const OracleCounts&) const = default;
};
std::ostream& operator<<(std::ostream& out, const OracleCounts& counts);

/// A record is known by its value, a message by its body and a row by its id. When the run is
/// judged, it reads the leaders' segment files and the servers' tables.
class LedgerOracle {
 public:
  void watch(sim::Simulation& simulation);
  /// By the flow's target as the ledger names it: "topic orders", "group billing". Empty for a run
  /// that ended before it was judged. Leaves out a topic or a table whose server is down.
  const std::map<std::string, OracleCounts>& counts() const { return counts_; }

 private:
  using Times = std::map<std::int64_t, int>;  // by the digest of a value

  void on_record_fact(const sim::TraceEvent& event);
  void on_other_fact(const sim::TraceEvent& event);
  void count_topics(sim::Simulation& simulation);
  void count_tables();
  void count_queue();
  OracleCounts count_orders(const Times& times) const;

  std::vector<std::int64_t> acknowledged_;  // of the topic "orders"
  std::map<kafka::TopicPartition, std::pair<int, std::string>>
      leaders_;  // epoch and node, by partition
  std::map<std::tuple<std::string, kafka::TopicPartition, std::int64_t>, std::int64_t>
      fetched_;                                 // by node
  std::map<std::string, Times> processed_;      // by reader
  std::map<std::int64_t, std::int64_t> taken_;  // the value that a Streams task has in hand
  std::set<std::string> ids_;                   // that shop.items ever had
  std::map<std::string, std::weak_ptr<const database::Engine>> engines_;
  std::map<std::int64_t, std::set<std::int64_t>> compacted_;  // offsets, by value
  std::set<std::string> confirmed_;
  std::map<std::string, int> received_;
  std::map<std::string, OracleCounts> counts_;
};

}  // namespace logquake::property
