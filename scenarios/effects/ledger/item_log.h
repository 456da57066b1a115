// The versions of all rows, records, documents, Redis values, calls and log lines of a run.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "scenarios/effects/plan/observation.h"
#include "scenarios/effects/workloads/store_reader.h"
#include "scenarios/program_traffic/views/consumer_lag.h"
#include "sim/trace/trace.h"

namespace logquake::scenario {
struct CallAnswered;
}
namespace logquake::scenario::ledger {
class Ledger;
}

namespace logquake::scenario::effects {

class ItemLog {
 public:
  ItemLog(sim::Simulation& simulation, const EffectsPlan& plan);

  /// The programs start: what the tables hold now is no input's.
  void begin();
  Duration now() const;
  /// Topics are created before the programs start, too.
  void note_topic(const sim::TraceEvent& event);
  void on_fact(const sim::TraceEvent& event, bool is_of_program);
  /// All that the store on that node holds now.
  void on_store_read(const std::string& node, StoreKind kind,
                     const std::vector<StoreEntry>& entries);

  /// Sets `items`, `tables`, `key_columns` and `own_records`. Rows and records are as their servers have them now.
  void fill(Observation& observation) const;
  /// Grows with every change.
  std::int64_t revision() const { return revision_; }
  bool has_topic(const std::string& topic) const;
  bool has_lag() const { return !lag_->behind().empty(); }

 private:
  using Items = std::map<std::pair<EffectPlace, std::string>, Item>;  // by place and key
  Item& write(Items& items, const EffectPlace& place, const std::string& key, Fields fields) const;
  void read_tables(Items& items, Observation& observation) const;
  void note_call(const CallAnswered& call, const std::string& key);
  void read_topics(Observation& observation) const;

  sim::Simulation& simulation_;
  std::shared_ptr<ledger::Ledger> ledger_;
  std::shared_ptr<const traffic::ConsumerLag> lag_;
  Instant began_{};
  Items items_;
  std::set<std::string> compacted_;
  std::map<std::string, Items> stored_;  // by node
  std::map<std::pair<kafka::TopicPartition, std::int64_t>, std::map<std::string, int>>
      fetches_;  // by record and program
  mutable std::int64_t revision_ = 0;
};

}  // namespace logquake::scenario::effects
