#include "models/broker/share/led_shares.h"

#include <algorithm>
#include <utility>

#include "models/broker/share_facts.h"
#include "models/groups/share_defects.h"
#include "models/protocol/aborted_filter.h"
#include "models/protocol/acquired_batches.h"
#include "models/protocol/iso_duration.h"

namespace logquake::kafka {
namespace {

/// What a client is told of the share coordinator's error (K-SHR-10).
ErrorCode share_client_error(ErrorCode error) {
  switch (error) {
    case ErrorCode::not_coordinator:
    case ErrorCode::coordinator_not_available:
    case ErrorCode::coordinator_load_in_progress:
      return ErrorCode::coordinator_not_available;
    case ErrorCode::fenced_leader_epoch:
    case ErrorCode::fenced_state_epoch:
      return ErrorCode::not_leader_or_follower;
    case ErrorCode::group_id_not_found:
    case ErrorCode::unknown_topic_or_partition:
      return error;
    default:
      return ErrorCode::unknown_server_error;
  }
}

WriteState write_request(const LedShare& share, const Settlements& changes) {
  WriteState request{.state_epoch = share.state_epoch,
                     .leader_epoch = share.leader_epoch,
                     .start_offset = share.records->start_offset(),
                     .delivery_complete_count = share.records->complete_count()};
  for (const auto& change : changes) request.state_batches.push_back(change.batch);
  return request;
}

/// The client gets whole batches, from the first acquired record to the last.
RecordData acquired_part(const ShareFetchPartition& fetched) {
  const auto batches = acquired_batches(fetched);
  if (batches.empty()) return {};
  const auto* begin = batches.front().batch.bytes.data();
  const auto last = batches.back().batch.bytes;
  return fetched.records.slice(static_cast<std::size_t>(begin - fetched.records.view().data()),
                               static_cast<std::size_t>(last.data() - begin) + last.size());
}

}  // namespace

LedShares::LedShares(sim::Node& node, Services services)
    : node_(node), services_(std::move(services)), changed_(node, "a share partition to change") {}

LedShares::Mistakes LedShares::mistakes() const {
  return {.answers_early = node_.has(share_answers_early),
          .delivers_aborted = node_.has(share_delivers_aborted),
          .of_partitions = {.skips_gaps = node_.has(share_gaps_skipped),
                            .loses_lock_in_rollback = node_.has(share_lock_lost),
                            .acquires_held = node_.has(share_acquires_held),
                            .ignores_window = node_.has(share_window_ignored),
                            .archives_early = node_.has(share_archives_early)}};
}

SharePartitionRules LedShares::rules_of(const std::string& group) const {
  const auto& config = services_.config.group(group);
  return {config.lock_duration, config.delivery_limit, config.max_locks, config.allows_renewal,
          mistakes().of_partitions};
}

// ---- loading ----

LedShares::Share LedShares::find(const ShareKey& key) const {
  const auto found = shares_.find(key);
  if (found == shares_.end()) return nullptr;
  if (auto& records = found->second->records) records->rules = rules_of(key.group);
  return found->second;
}

Outcome<LedShares::Share> LedShares::open(const ShareKey& key) {
  const auto name = name_in(services_.metadata, key.id);
  if (!name) return name.error();
  if (auto known = find(key)) return known;
  const auto partition = services_.replicas.find(*name);
  if (!partition) return partition.error();
  const auto& replica = (*partition)->replica();
  if (!replica.is_leader()) return Error{ErrorCode::not_leader_or_follower};
  if (loads_ == 0) node_.spawn("share-locks", [this] { expire_locks(); });
  const auto share = shares_[key] =
      std::make_shared<LedShare>(key, *name, replica.leader_epoch(), ++loads_);
  node_.spawn("load-share", [this, share] {
    if (const auto error = load(*share); error != ErrorCode::none) {
      drop_if([&share](const LedShare& each) { return &each == share.get(); });
      share->end = error;
    }
    notify();
  });
  return share;
}

Outcome<std::int64_t> LedShares::first_start_offset(const LedShare& share,
                                                    const std::string& reset) const {
  auto timestamp = reset == "latest" ? latest_timestamp : earliest_timestamp;
  if (const auto age = duration_of_reset(reset))
    timestamp = std::max<Timestamp>(0, unix_milliseconds(node_.wall_clock()) - *age / 1ms);
  const auto response = services_.list_offsets(
      {.topics = {{share.name.topic, {{share.name.partition, share.leader_epoch, timestamp}}}}});
  const auto& found = response.topics.at(0).partitions.at(0);
  if (found.error_code != ErrorCode::none) return Error{found.error_code};
  // Kafka would fail until a record that is new enough arrives, and then start there.
  if (found.offset == no_offset && timestamp >= 0) return first_start_offset(share, "latest");
  if (found.offset == no_offset) return Error{ErrorCode::offset_not_available};
  return found.offset.value();
}

ErrorCode LedShares::load(LedShare& share) {
  const auto& group = share.key.group;
  auto stored =
      services_.coordinator.call(share.key, ReadState{.leader_epoch = share.leader_epoch});
  if (!stored) return share_client_error(stored.error().code);
  std::string reset;
  // This offset is stored only with the first acknowledgement (K-SHR-6).
  if (stored->start_offset == no_start_offset) {
    reset = services_.config.group(group).offset_reset;
    const auto start = first_start_offset(share, reset);
    if (!start) return start.error().code;
    stored->start_offset = *start;
  }
  if (share.end) return ErrorCode::none;
  share.state_epoch = stored->state_epoch;
  share.stated_start = stored->start_offset;
  share.records.emplace(rules_of(group), stored->start_offset, stored->state_batches);
  node_.record(SharePartitionLoaded{group, share.name, services_.replicas.self(), share.load,
                                    stored->start_offset, reset});
  if (!reset.empty() && reset != "earliest" && stored->start_offset > 0)
    node_.record(ShareFetchEmpty{group, share.name, stored->start_offset - 1});
  state_start(share);
  return ErrorCode::none;
}

void LedShares::drop_if(const std::function<bool(const LedShare&)>& is_meant) {
  std::erase_if(shares_, [&is_meant](const auto& each) {
    if (is_meant(*each.second)) each.second->end = ErrorCode::none;
    return each.second->end.has_value();
  });
}

// ---- reading ----

FetchAsk LedShares::ask_of(const LedShare& share, std::int64_t offset) const {
  const bool reads_committed = services_.config.group(share.key.group).reads_committed();
  return {.offset = Offset(offset),
          .isolation =
              reads_committed ? IsolationLevel::read_committed : IsolationLevel::read_uncommitted};
}

bool LedShares::is_due(const LedShare& share, std::int64_t min_bytes) {
  const auto next = share.records && !share.end ? share.records->next_offset() : std::nullopt;
  if (!next) return false;
  const auto partition = services_.replicas.find(share.name);
  if (!partition) return true;
  const auto ask = ask_of(share, *next);
  const auto bounds = (*partition)->bounds(ask);
  // Beyond the end of a truncated log Kafka answers at once, and its clients spin.
  if (!bounds) return ask.offset <= (*partition)->log().log_end();
  if (min_bytes <= 1) return min_bytes <= 0 || ask.offset < bounds->upper;
  const auto fetched = (*partition)->fetch(ask, 2 * min_bytes, true);
  return !fetched || std::cmp_greater_equal(fetched->read.records.size(), min_bytes);
}

ShareFetchPartition LedShares::acquire(LedShare& share, const SharePartition::Ask& ask,
                                       std::int64_t max_bytes) {
  ShareFetchPartition result{share.name.partition, share.end.value_or(ErrorCode::none)};
  const auto next = share.records && !share.end ? share.records->next_offset() : std::nullopt;
  if (!next) return result;
  const auto partition = services_.replicas.find(share.name);
  const auto from = ask_of(share, *next);
  auto fetched = partition ? (*partition)->fetch(from, max_bytes, true) : partition.error();
  auto& records = *share.records;
  if (share.end || records.next_offset() != next) return result;  // Another fetch was faster.
  if (!fetched && fetched.error().code == ErrorCode::offset_out_of_range) {
    records.move_start_to((*partition)->log().log_start().value());
    state_start(share, true);
    return result;
  }
  result.records = fetched ? std::move(fetched->read.records) : RecordData();
  const auto split = fetched ? wire::split(result.records.view()) : fetched.error();
  if (!split) return {share.name.partition, split.error().code};

  const Log& log = (*partition)->log();
  const bool reads_committed = from.isolation == IsolationLevel::read_committed;
  AbortedFilter filter(
      reads_committed && !mistakes().delivers_aborted
          ? log.transactions().aborted_between(from.offset, log.last_stable_offset())
          : std::vector<AbortedTransaction>());
  std::vector<SharePartition::LogBatch> batches;
  for (const auto& [header, bytes] : split->batches)
    batches.push_back({header.base_offset.value(), header.last_offset().value(),
                       filter.is_aborted(header, bytes)});
  Settlements archived;
  result.acquired_records = records.acquire(ask, batches, node_.now(), archived);
  result.records = acquired_part(result);
  state(share, archived);
  state_start(share);
  for (const auto& [batch, part] : acquired_batches(result))
    node_.record(ShareRecordsAcquired{
        share.key.group, share.name, services_.replicas.self(), share.load, ask.member,
        part.first_offset, part.last_offset, part.delivery_count,
        batch.header.partition_leader_epoch, records.rules.delivery_limit, records.rules.max_locks,
        reads_committed, part.first_offset == batch.header.base_offset.value()});
  if (!result.acquired_records.empty()) notify();
  return result;
}

void LedShares::wait(const std::vector<Partition*>& partitions, Duration timeout) {
  PartitionWatch watch(node_, partitions);
  struct Waiting {  // It ends with this call, also when its task is killed.
    std::vector<PartitionWatch*>& all;
    PartitionWatch* own;
    ~Waiting() { std::erase(all, own); }
  } const waiting{watches_, watches_.emplace_back(&watch)};
  watch.wait(timeout);
}

void LedShares::notify() {
  for (auto* watch : watches_) watch->wake();
  changed_.notify_all();
}

// ---- changing ----

std::shared_ptr<const LedShares::Write> LedShares::acknowledge(
    const ShareKey& key, const std::string& member,
    const std::vector<AcknowledgementBatch>& batches) {
  const auto share = find(key);
  if (!share) return std::make_shared<Write>(ErrorCode::unknown_topic_or_partition);
  if (!share->records) return std::make_shared<Write>(ErrorCode::invalid_record_state);
  auto changes = share->records->acknowledge(member, batches, node_.now());
  return changes ? store(share, std::move(*changes))
                 : std::make_shared<Write>(changes.error().code);
}

void LedShares::release_all(const ShareKey& key, const std::string& member) {
  if (const auto share = find(key); share && share->records)
    store(share, share->records->release_all(member));
}

ErrorCode LedShares::write(const LedShare& share, const WriteState& request) {
  const auto written = services_.coordinator.call(share.key, request);
  return written ? ErrorCode::none : share_client_error(written.error().code);
}

std::shared_ptr<const LedShares::Write> LedShares::store(const Share& share, Settlements changes) {
  if (changes.empty()) return std::make_shared<Write>(ErrorCode::none);
  for (const auto& [batch, why] : changes) {
    if (batch.delivery_state != RecordState::available)
      node_.record(ShareSettlementBegan{share->key.group, share->name, batch.first_offset,
                                        batch.last_offset, settled_by::text_of(why)});
  }
  const auto pending = std::make_shared<Write>();
  const auto finish = [this, share, pending, changes](ErrorCode error) {
    share->records->end_write(changes, error == ErrorCode::none);
    if (error == ErrorCode::none) state(*share, changes);
    state_start(*share);
    if (error != ErrorCode::none && error != ErrorCode::coordinator_not_available &&
        error != ErrorCode::unknown_server_error)
      drop_if([&share](const LedShare& each) { return &each == share.get(); });
    pending->result = error;
    notify();
  };
  node_.spawn("write-share",
              [this, share, pending, finish, request = write_request(*share, changes)] {
                const auto error = write(*share, request);
                if (!pending->result) finish(error);
              });
  if (mistakes().answers_early) finish(ErrorCode::none);
  return pending;
}

ErrorCode LedShares::await(const Write& write) {
  changed_.wait_until([&write] { return write.result.has_value(); });
  return write.result.value_or(ErrorCode::request_timed_out);
}

void LedShares::expire_locks() {
  for (;;) {
    auto next = Instant::max();
    for (const auto& [key, share] : shares_) {
      if (!share->records) continue;
      if (const auto changes = share->records->expire_locks(node_.now()); !changes.empty()) {
        state(*share, changes);
        node_.spawn("write-share", [this, share, request = write_request(*share, changes)] {
          write(*share, request);
          share->records->advance();
          state_start(*share);
          notify();
        });
        notify();
      }
      next = std::min(next, share->records->next_expiry().value_or(next));
    }
    changed_.wait(next == Instant::max() ? sim::forever : next - node_.now());
  }
}

void LedShares::state(const LedShare& share, const Settlements& changes) {
  for (const auto& [batch, why] : changes)
    node_.record(ShareRecordsSettled{
        share.key.group, share.name, services_.replicas.self(), share.load, batch.first_offset,
        batch.last_offset, settled_by::text_of(why), batch.delivery_state != RecordState::available,
        share.records->rules.delivery_limit});
}

void LedShares::state_start(LedShare& share, bool follows_retention) {
  const auto start = share.records->start_offset();
  if (std::exchange(share.stated_start, start) != start)
    node_.record(ShareStartMoved{share.key.group, share.name, services_.replicas.self(), share.load,
                                 start, follows_retention});
}

}  // namespace logquake::kafka
