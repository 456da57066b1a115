// Records that a source task read again although a stored offset covered them. At-least-once delivery
// allows no such repetition (C-INV-61). Only for sources whose offsets grow with every record.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <set>
#include <string>
#include <tuple>
#include <utility>

#include "models/connect/facts.h"
#include "models/protocol/ids.h"
#include "sim/trace/fact.h"

namespace logquake::scenario {

class Rereads {
 public:
  static constexpr bool is_selective = true;

  void on_fact(const sim::TraceEvent& event);
  /// Whether Kafka stored such a repetition there.
  bool has(const kafka::TopicPartition& partition, std::int64_t offset) const {
    return places_.contains({partition, offset});
  }

 private:
  using Record =
      std::tuple<std::string, std::string, std::string>;  // connector, source partition, offset
  struct Life {
    sim::EventId started{};
    std::map<std::string, std::deque<std::string>> uncommitted{};  // offsets, by source partition
  };

  void commit(const connect::SourceOffsetsCommitted& fact, const sim::TraceEvent& event);
  void note_trouble(const sim::TraceEvent& event);

  std::map<std::tuple<sim::NodeId, std::string, std::int32_t>, Life> lives_;  // by worker and task
  std::map<std::pair<std::string, std::int32_t>, sim::EventId> newest_;       // start of each task
  std::map<Record, sim::EventId> covered_;                                    // by which commit
  std::set<Record> repeated_;
  std::set<std::pair<kafka::TopicPartition, std::int64_t>> places_;
  bool is_distributed_ = false;  // a standalone worker may lose its file of offsets in a crash
  bool fault_has_struck_ = false;
  bool may_write_late_ =
      false;  // an older offset may overwrite a newer one, so commits prove nothing
};

}  // namespace logquake::scenario
