// Steps of transactional producers under protocols v1 and v2, and of those who read their output.
#pragma once

#include <map>
#include <string>
#include <string_view>

#include "conformance/kafka/session.h"
#include "models/protocol/init_producer_id.h"

namespace logquake::kafka::conformance {

class TransactionSteps {
 public:
  explicit TransactionSteps(Session& session) : session_(session) {}

  /// One request of a producer: usually the right one, sometimes with a wrong id, epoch or sequence.
  void act() { act(any_producer()); }
  /// Lets a transaction time out, and goes on with the old epoch.
  void time_out();
  /// A marker that no coordinator sent, as from `kafka-transactions abort` or a late retry.
  void write_marker();
  void fetch();
  void fetch_offsets();
  void commit_plain_offset();
  void describe();

 private:
  struct Identity {
    ProducerId id{999'999};  // no broker gives this one out
    ProducerEpoch epoch{0};
    bool operator==(const Identity&) const = default;
  };
  struct Producer {
    std::string name;
    bool is_v2 = false;
    bool times_out = false;
    bool is_fenced = true;
    Identity identity{};
    std::map<TopicPartition, std::int32_t> sequences{};
    std::map<TopicPartition, Bytes> last_batches{};
  };

  Producer& any_producer();
  Identity claimed_by(const Producer& producer);
  BrokerId broker_for(std::string_view topic, const std::string& key);
  std::int16_t version_between(int oldest, int newest);
  std::string any_group();

  void act(Producer& producer);
  void init(Producer& producer, const InitProducerIdRequest& request);
  void init(Producer& producer);
  void add_partition(const Producer& producer, const TopicPartition& partition);
  void produce(Producer& producer);
  void commit_offset(const Producer& producer);
  void end(Producer& producer);
  static void adopt(Producer& producer, Identity identity);
  void await_markers(const Producer& producer);

  Session& session_;
  std::map<std::string, Producer> producers_;
  std::map<TopicPartition, Offset> last_appended_;
  Timestamp clock_ = 4'000'000'000'000;  // in the year 2096, so that no producer state expires
};

}  // namespace logquake::kafka::conformance
