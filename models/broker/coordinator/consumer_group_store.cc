// Writes KIP-848 groups and share groups to __consumer_offsets, one batch at a time for each group. Source: K-GRP-42.
#include <memory>
#include <optional>
#include <string>

#include "models/broker/coordinator/group_offsets.h"
#include "models/broker/coordinator/group_store.h"
#include "models/broker/probes.h"
#include "models/groups/consumer_group_defects.h"
#include "models/protocol/internal_topics.h"
#include "models/protocol/wire/stored_value.h"

namespace logquake::kafka {

namespace {

struct GroupLogMistakes {
  bool stores_nothing = false;
};

GroupLogMistakes group_log_mistakes(sim::Node& node) {
  return {.stores_nothing = node.has(epochs_unstored)};
}

}  // namespace

ConsumerGroupRules GroupStore::consumer_rules() const {
  return {.session_timeout = config_.consumer_groups.session_timeout,
          .heartbeat_interval = config_.consumer_groups.heartbeat_interval,
          .max_size = config_.consumer_groups.max_size,
          .mistakes = {.extras_go_first = node_.has(extras_to_first),
                       .refuses_rejoins = node_.has(rejoin_refused),
                       .ignores_regex_topics = node_.has(regex_topics_unwatched),
                       .assigns_unrevoked = node_.has(assigns_unrevoked)}};
}

std::shared_ptr<ConsumerGroupLog> GroupStore::consumer_log(const Place& place) const {
  const GroupShard* shard = topic_.find(place.term);
  if (shard == nullptr || !shard->consumer_logs.contains(place.group)) return nullptr;
  return shard->consumer_logs.at(place.group);
}

void GroupStore::save(const Place& place, std::optional<Record> classic) {
  if (group_log_mistakes(node_).stores_nothing) return;
  auto& log = topic_.at(place.term.partition).consumer_logs[place.group];
  if (!log) log = std::make_shared<ConsumerGroupLog>();
  if (classic) log->classic = std::move(classic);
  ++log->changes;
  start_writer(place, log);
}

void GroupStore::start_writer(const Place& place, const std::shared_ptr<ConsumerGroupLog>& log) {
  if (log->is_writing || log->replicated_changes == log->changes) return;
  log->is_writing = true;
  log->last_error = ErrorCode::none;
  node_.spawn("store-consumer-group", [this, place, log] {
    while (log->is_writing) {
      node_.yield(before_consumer_group_write);
      log->last_error = write_changes(place, *log);
      log->is_writing =
          log->last_error == ErrorCode::none && log->replicated_changes < log->changes;
      saved_.notify_all();
    }
  });
}

ErrorCode GroupStore::write_changes(const Place& place, ConsumerGroupLog& log) {
  if (topic_.find(place.term) == nullptr) return ErrorCode::not_coordinator;
  const GroupEntry* entry = find(place);
  const auto changes = log.changes;
  ConsumerGroupValues wanted;
  if (entry != nullptr && entry->consumers)
    wanted = encode_consumer_group(entry->consumers->data());
  if (entry != nullptr && entry->shares)
    wanted[{ConsumerGroupKey::share_group}] = wire::to_stored(entry->shares->data());
  if (auto records = log.begin_write(place.group, wanted, unix_milliseconds(node_.wall_clock()));
      !records.empty()) {
    const auto batch = batch_of(std::move(records));
    if (!batch) return batch.error().code;
    // These records are a difference, so they must not follow those of a later coordinator.
    const auto home = place.term.partition;
    const auto appended =
        consumer_services_.append({std::string(offsets_topic), home}, topic_.leader_epoch_of(home),
                                  *batch, config_.offsets_commit_timeout);
    if (!appended) return appended.error().code;
  }
  log.written = std::move(wanted);
  log.replicated_changes = changes;
  if (changes == log.changes) log.classic.reset();
  return ErrorCode::none;
}

ErrorCode GroupStore::await_saved(const Place& place) {
  const auto log = consumer_log(place);
  if (!log) return ErrorCode::none;
  const auto changes = log->changes;
  start_writer(place, log);
  saved_.wait_until([&] { return log->replicated_changes >= changes || !log->is_writing; },
                    config_.offsets_commit_timeout);
  const auto error = offset_commit_error(log->last_error);
  if (topic_.find(place.term) == nullptr) {
    node_.probe(unloaded_while_saving);
    return ErrorCode::not_coordinator;
  }
  if (log->replicated_changes >= changes) return ErrorCode::none;
  if (error == ErrorCode::invalid_commit_offset_size) return ErrorCode::unknown_server_error;
  return error == ErrorCode::not_coordinator ? error : ErrorCode::coordinator_not_available;
}

}  // namespace logquake::kafka
