// A member of a share group (KIP-932), in blocking style. Source: K-SHR-13.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "models/client/config.h"
#include "models/protocol/share_fetch.h"
#include "sim/node.h"

namespace logquake::kafka {

struct ShareRecord {
  TopicPartition partition{};
  std::int64_t offset = 0;
  LeaderEpoch leader_epoch = no_leader_epoch;
  std::int32_t delivery_count = 0;
  Record record{};
};

struct ShareConsumerConfig {
  ConsumerConfig consumer{};
  bool is_explicit = false;     // share.acknowledgement.mode
  bool limits_records = false;  // share.acquire.mode=record_limit
};

/// Errors: INVALID_CONFIG.
Outcome<ShareConsumerConfig> parse_share_consumer_config(Config config);
/// It works as check_consumer_settings() does.
SettingsReport check_share_consumer_settings(PropertiesText text, const Config& given);

class ShareConsumerCore;

/// One task calls it. Heartbeats and fetches run beside that task.
class ShareConsumer {
 public:
  ShareConsumer(sim::Node& node, const ShareConsumerConfig& config,
                std::vector<std::string> topics);
  ShareConsumer(const ShareConsumer&) = delete;
  ShareConsumer& operator=(const ShareConsumer&) = delete;
  ~ShareConsumer();  // It does not leave the group.

  /// In implicit mode it first accepts the records of the last poll. Errors: INVALID_REQUEST if
  /// one of them lacks its explicit acknowledgement, and the errors that no retry mends.
  Outcome<std::vector<ShareRecord>> poll(Duration timeout);
  /// The record is of the last poll. The next poll, commit or close sends the acknowledgement.
  void acknowledge(const ShareRecord& record, AcknowledgeType type);
  /// Blocks until the brokers have answered all acknowledgements, and returns the first error.
  Outcome<> commit_sync();
  /// Releases the records that were not acknowledged, and leaves the group.
  void close();

 private:
  std::shared_ptr<ShareConsumerCore> core_;
};

}  // namespace logquake::kafka
