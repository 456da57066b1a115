// A topic used as a log of keys and values: written by a producer, read from its beginning to its
// present end. Source: Apache Kafka 3.7.0, KafkaBasedLog. The original reads all the time; this one
// only after follow(), for a worker alone has written every record itself.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <string>

#include "models/client/config.h"
#include "models/client/consumer.h"
#include "models/client/producer.h"
#include "models/connect/data/error.h"
#include "models/connect/stores/local_log.h"
#include "sim/node.h"
#include "sim/schedule/sync.h"

namespace logquake::connect {

class TopicLog {
 public:
  using Reader = std::function<void(const kafka::ConsumerRecord& record)>;
  struct Settings {
    std::string topic;
    kafka::Config producer;
    kafka::Config consumer;
    /// Of a standalone worker, in the place of the topic; empty: its memory.
    std::optional<std::string> file{};
    bool reads_committed = false;
    std::string leader_id{};  // the transactional.id with which a leader writes; empty: none
  };
  /// `reader` is told of every record, in order within each Kafka partition; it must not block.
  TopicLog(sim::Node& node, Settings settings, Reader reader);

  /// Creates the producer. Errors: config.
  Status start();
  /// Reads everything that was acknowledged before the call. Blocks; one reader at a time, the
  /// others wait. Errors: timed_out (what was read stays read), connect.
  Status read_to_end(Duration timeout);
  /// From now on a task of its own reads whatever comes.
  void follow();
  const Settings& settings() const { return settings_; }
  /// The offset behind the last record read of partition 0.
  std::int64_t offset() const;
  /// Appends; the callback is told of the outcome and must not block. A null value is a tombstone.
  kafka::SendHandle send(std::string_view key, const std::optional<std::string>& value,
                         kafka::SendCallback callback = {});
  /// The same for a log of any place; one in a file blocks.
  void put(std::string_view key, const std::optional<std::string>& value,
           kafka::SendCallback callback = {});
  /// Appends and waits for the acknowledgement. Errors: timed_out (it may still arrive), connect.
  Status write(std::string_view key, const std::optional<std::string>& value, Duration timeout);

 private:
  /// One that is at the positions.
  Result<kafka::Consumer> open_consumer(std::vector<kafka::TopicPartition>& partitions);
  kafka::Outcome<std::map<kafka::TopicPartition, kafka::Offset>> high_watermarks(
      kafka::Consumer& reader, const std::vector<kafka::TopicPartition>& partitions);
  Status read_new(Instant deadline);
  Status read_for_ever();
  /// Hands the reader what a local log has got.
  void echo(std::string_view key, const std::optional<std::string>& value);

  sim::Node& node_;
  Settings settings_;
  Reader reader_;
  std::optional<kafka::Producer> producer_;
  std::optional<LocalLog> local_;
  std::map<kafka::TopicPartition, kafka::Offset> positions_;  // read up to here
  sim::Mutex reading_;
  bool is_followed_ = false;
};

}  // namespace logquake::connect
