#include "models/broker/share/share_coordinator.h"

#include <algorithm>
#include <utility>

#include "models/broker/share_facts.h"
#include "models/groups/share_defects.h"
#include "models/protocol/wire/stored_value.h"

namespace logquake::kafka {
namespace {

struct ShareSnapshot {
  std::int64_t change = 0;
  std::optional<ShareState> state{};  // A deleted one is missing.
  bool operator==(const ShareSnapshot&) const = default;
  LOGQUAKE_FIELDS(change, state);
};

struct ShareCoordinatorMistakes {
  bool takes_any_start = false;
};

}  // namespace

ShareCoordinator::ShareCoordinator(sim::Node& node, const MetadataImage& metadata,
                                   ReplicaManager& replicas)
    : node_(node),
      metadata_(metadata),
      replicas_(replicas),
      topic_(node, std::string(share_state_topic),
             {.append =
                  [this](const TopicPartition& home, const RecordData& records, Duration timeout) {
                    // A whole state must not follow that of a later coordinator.
                    return replicas_.append_and_wait(
                        home, records, timeout,
                        {.leader_epoch = topic_.leader_epoch_of(home.partition)});
                  },
              .load = std::bind_front(&ShareCoordinator::load, this),
              .on_loaded = [](const TopicPartition&, LeaderEpoch, Shard&) {},
              .on_unload = [](const TopicPartition&, LeaderEpoch, Shard&) {}}) {}

void ShareCoordinator::on_leadership(const TopicPartition& partition, LeaderEpoch epoch,
                                     bool leads) {
  if (partition.topic != share_state_topic) return;
  if (!std::exchange(has_loader_, true))
    node_.spawn("share-loader", [this] { topic_.load_for_ever(); });
  topic_.on_leadership(partition, epoch, leads);
}

std::optional<ShareCoordinator::Shard> ShareCoordinator::load(const TopicPartition& partition,
                                                              const IsWanted& is_wanted) const {
  std::map<std::string, ShareSnapshot> newest;
  const auto take = [&newest](const Record& record, Offset) -> Outcome<> {
    const auto snapshot =
        record.key && record.value ? wire::from_stored<ShareSnapshot>(*record.value) : std::nullopt;
    if (!snapshot) return {};
    auto& known = newest[std::string(text_of(*record.key))];
    if (snapshot->change > known.change) known = *snapshot;
    return {};
  };
  const auto* hosted = replicas_.hosted(partition);
  if (!read_records(node_, hosted == nullptr ? nullptr : &hosted->log(), is_wanted, take))
    return std::nullopt;
  Shard shard;
  for (const auto& [key, snapshot] : newest) {
    shard.changes = std::max(shard.changes, snapshot.change);
    if (snapshot.state) shard.states[key] = *snapshot.state;
  }
  return shard;
}

Outcome<ShareCoordinator::MaybeState> ShareCoordinator::find(const ShareKey& key) const {
  const auto home = key.home_in(metadata_);
  const auto error = home ? topic_.check(home->partition) : ErrorCode::not_coordinator;
  if (error != ErrorCode::none) return Error{error};
  if (!name_in(metadata_, key.id)) return Error{ErrorCode::unknown_topic_or_partition};
  const auto& states = topic_.find(home->partition)->states;
  const auto found = states.find(key.text());
  return found == states.end() ? MaybeState() : found->second;
}

Outcome<StateChanged> ShareCoordinator::store(const ShareKey& key, const MaybeState& state,
                                              bool is_reset) {
  constexpr Duration write_timeout = 5s;  // share.coordinator.write.timeout.ms
  const auto home = key.home_in(metadata_).value();
  auto& [states, changes] = topic_.at(home.partition);
  const auto before = std::exchange(states[key.text()], state.value_or(ShareState()));
  node_.record(ShareStateChanged{key.group, *name_in(metadata_, key.id), replicas_.self(), home,
                                 before.start_offset, states[key.text()].start_offset, is_reset});
  if (!state) states.erase(key.text());
  const auto appended = topic_.append(topic_.term_of(home.partition),
                                      {{.timestamp = unix_milliseconds(node_.wall_clock()),
                                        .key = to_bytes(key.text()),
                                        .value = wire::to_stored(ShareSnapshot{++changes, state})}},
                                      write_timeout);
  if (appended) return StateChanged{};
  return Error{topic_.check(home.partition) == ErrorCode::none
                   ? ErrorCode::coordinator_not_available
                   : ErrorCode::not_coordinator};
}

Outcome<StateChanged> ShareCoordinator::execute(const ShareKey& key,
                                                const InitializeState& request) {
  const auto found = find(key);
  if (!found) return found.error();
  auto state = found->value_or(ShareState());
  if (const auto error = state.apply(request); error != ErrorCode::none) return Error{error};
  return store(key, state, state != *found);
}

Outcome<StateRead> ShareCoordinator::execute(const ShareKey& key, const ReadState& request) {
  auto found = find(key);
  if (!found) return found.error();
  auto& state = *found;
  const auto error = state ? state->apply(request) : ErrorCode::invalid_request;
  if (error != ErrorCode::none) return Error{error};
  if (const auto stored = store(key, state, false); !stored) return stored.error();
  return StateRead{.state_epoch = state->state_epoch,
                   .start_offset = state->start_offset,
                   .state_batches = state->batches};
}

Outcome<StateChanged> ShareCoordinator::execute(const ShareKey& key, const WriteState& request) {
  const ShareCoordinatorMistakes mistakes{.takes_any_start = node_.has(share_late_write)};
  auto found = find(key);
  if (!found) return found.error();
  auto& state = *found;
  const auto error =
      state ? state->apply(request, mistakes.takes_any_start) : ErrorCode::invalid_request;
  if (error != ErrorCode::none) return Error{error};
  return store(key, state, false);
}

Outcome<StateChanged> ShareCoordinator::execute(const ShareKey& key,
                                                const DeleteState& /*request*/) {
  if (const auto found = find(key); !found) return found.error();
  return store(key, std::nullopt, true);
}

Outcome<StateSummary> ShareCoordinator::execute(const ShareKey& key,
                                                const SummarizeState& /*request*/) const {
  const auto found = find(key);
  if (!found) return found.error();
  const auto state = found->value_or(ShareState());
  return StateSummary{.state_epoch = state.state_epoch,
                      .leader_epoch = state.leader_epoch,
                      .start_offset = state.start_offset,
                      .delivery_complete_count = state.complete_count};
}

}  // namespace logquake::kafka
