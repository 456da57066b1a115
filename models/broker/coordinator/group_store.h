// The groups whose partition of __consumer_offsets this broker leads: found by name, loaded from
// records after an election, written back as records. Source: K-API-10, K-OFS-5, K-OFS-6, K-GRP-17.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "models/broker/config.h"
#include "models/broker/coordinator/group_shard.h"
#include "models/broker/coordinator/internal_topic.h"
#include "models/broker/log/log_manager.h"
#include "models/groups/group.h"
#include "models/protocol/internal_topics.h"
#include "sim/node.h"
#include "sim/schedule/sync.h"

namespace logquake::kafka {

class GroupStore {
 public:
  using Append =
      std::function<Outcome<Offset>(const TopicPartition&, const RecordData&, Duration timeout)>;
  /// Remembers where a group was found, across calls that block.
  struct Place {
    InternalTopic<GroupShard>::Term term;
    std::string group;
  };

  /// `give_up` is called for every group that another broker coordinates from now on; it must not
  /// block.
  GroupStore(sim::Node& node, const BrokerConfig& config, LogManager& logs, Append append,
             std::function<void(GroupEntry&)> give_up);

  void start();
  void set_partition_count(std::int32_t count) { partition_count_ = count; }
  void on_leadership(const TopicPartition& partition, LeaderEpoch epoch, bool leads) {
    topic_.on_leadership(partition, epoch, leads);
  }

  /// INVALID_GROUP_ID, NOT_COORDINATOR, COORDINATOR_LOAD_IN_PROGRESS or NONE.
  ErrorCode check(const std::string& group, bool may_be_empty) const;
  /// Null where it is not known here, or not yet.
  GroupEntry* find(const std::string& group) const;
  /// Null where its partition has been given up, or loaded anew.
  GroupEntry* find(const Place& place) const;
  /// For a group of a partition that is loaded.
  GroupEntry& find_or_create(const std::string& group);
  Place place_of(const std::string& group) const;
  void remove(const Place& place);

  /// The partition of __consumer_offsets that holds the group.
  std::int32_t home_of(const std::string& group) const { return partition_of(group); }
  bool has_loaded(std::int32_t partition) const {
    return topic_.check(partition) == ErrorCode::none;
  }
  bool is_loading() const { return topic_.is_loading(); }
  /// Calls `each` with every group.
  template <class Each>
  void for_each(Each each) const {
    topic_.for_each([&](const auto&, const GroupShard& shard) {
      for (const auto& [id, entry] : shard.groups) each(*entry);
    });
  }
  /// For those who block between one group and the next.
  std::vector<Place> places() const;

  /// Writes records of a group and waits until they are replicated. Blocks. Errors: those of
  /// InternalTopic::append().
  Outcome<Offset> append(const Place& place, std::vector<Record> records) {
    return topic_.append(place.term, std::move(records), config_.offsets_commit_timeout);
  }

  /// Notified whenever a group may have got another deadline.
  sim::Signal& deadlines_changed() { return deadlines_changed_; }

  GroupRules rules() const;

  // ---- consumer_group_store.cc ----

  using AppendInEpoch = std::function<Outcome<Offset>(const TopicPartition&, LeaderEpoch,
                                                      const RecordData&, Duration timeout)>;
  struct ConsumerServices {
    std::function<GroupTopics()> topics{};
    AppendInEpoch append{};
    std::function<void(GroupEntry&)> on_loaded{};  // must not block
  };
  /// Before start(), if the release has KIP-848 groups.
  void serve_consumer_groups(ConsumerServices services) {
    consumer_services_ = std::move(services);
  }
  GroupTopics topics() const { return consumer_services_.topics(); }
  ConsumerGroupRules consumer_rules() const;
  /// Starts to write what has changed in a KIP-848 group, with `classic` in the same batch. Does not block.
  void save(const Place& place, std::optional<Record> classic = {});
  /// Blocks until all changes so far are replicated. A failure takes none back, and the next call writes them again.
  /// Errors: COORDINATOR_NOT_AVAILABLE, NOT_COORDINATOR, UNKNOWN_SERVER_ERROR. Source: K-GRP-42.
  ErrorCode await_saved(const Place& place);

  /// The broker sets these before start(), if its release has share groups.
  struct ShareServices {
    std::function<Duration(const std::string& group)> session_timeout{};
    std::function<void(const Place&)> on_time{};            // It must not block.
    std::function<ErrorCode(const Place&)> delete_state{};  // It blocks.
  } share_services;

 private:
  std::int32_t partition_of(const std::string& group) const {
    return partition_of_group(group, partition_count_);
  }
  std::shared_ptr<ConsumerGroupLog> consumer_log(const Place& place) const;
  void start_writer(const Place& place, const std::shared_ptr<ConsumerGroupLog>& log);
  ErrorCode write_changes(const Place& place, ConsumerGroupLog& log);
  /// Defects; right as they stand.
  struct Mistakes {
    bool forgets_instances = false;
    bool loads_nothing = false;
    bool loads_as_expired = false;
    bool forgets_replacements = false;
  };
  std::optional<GroupShard> load(const TopicPartition& partition, const IsWanted& is_wanted);
  void on_loaded(const TopicPartition& partition, LeaderEpoch epoch, const GroupShard& shard);

  sim::Node& node_;
  const BrokerConfig& config_;
  LogManager& logs_;
  const std::function<void(GroupEntry&)> give_up_;
  const Mistakes mistakes_;
  std::int32_t partition_count_;
  InternalTopic<GroupShard> topic_;
  sim::Signal deadlines_changed_;
  sim::Signal saved_{node_, "a group's records to be replicated"};
  ConsumerServices consumer_services_;
};

}  // namespace logquake::kafka
