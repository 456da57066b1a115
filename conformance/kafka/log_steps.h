// Steps that write to partitions and read them.
#pragma once

#include <cstdint>
#include <map>
#include <vector>

#include "conformance/kafka/session.h"
#include "models/protocol/record.h"

namespace logquake::kafka::conformance {

class LogSteps {
 public:
  explicit LogSteps(Session& session) : session_(session) {}

  void produce();
  void fetch();
  void list_offsets();
  void ask_for_epoch();
  void delete_records();
  /// Waits until each leader has committed all that it can.
  void await_commits();
  /// From now on only the last batch of each producer is resent: a restarted broker may know no other.
  void forget_old_batches();

 private:
  struct Producer {
    ProducerEpoch epoch{0};
    std::int32_t next_sequence = 0;
    std::vector<Bytes> sent{};  // the last batches that were taken
  };
  struct Written {
    Offset end{};
    std::map<ProducerId, Producer> producers;
  };

  std::vector<Record> draw_records();
  Bytes draw_batch(Written& log);
  Offset any_offset(const TopicPartition& partition);
  void await_commit(const TopicPartition& partition);

  Session& session_;
  std::map<TopicPartition, Written> logs_;
  // In the year 2096, so that no producer's state expires.
  Timestamp clock_ = 4'000'000'000'000;
};

}  // namespace logquake::kafka::conformance
