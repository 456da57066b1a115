#include "models/broker/replication/partition.h"

#include <algorithm>
#include <mutex>
#include <utility>

#include "models/broker/facts.h"
#include "models/broker/recorded_reasons.h"
#include "models/broker/replication/steps.h"
#include "models/broker/replication_probes.h"
#include "sim/base/check.h"
#include "sim/base/format.h"
#include "sim/base/hot.h"
#include "sim/show_step.h"

namespace logquake::kafka {

namespace {

using Lock = std::lock_guard<sim::Mutex>;

std::vector<BrokerId> without(const std::vector<BrokerId>& all, const std::vector<BrokerId>& some) {
  std::vector<BrokerId> rest;
  std::ranges::copy_if(all, std::back_inserter(rest),
                       [&](BrokerId id) { return std::ranges::find(some, id) == some.end(); });
  return rest;
}

Error trouble(ErrorCode code, std::string_view deed, const TopicPartition& partition) {
  return {code, format("{} {}", deed, partition)};
}

}  // namespace

// ---- those who wait for partitions ----

void PartitionAlarm::set(Partition& partition, std::function<void()> ring) {
  LOGQUAKE_CHECK(partition_ == nullptr, "an alarm is set once until it rings");
  partition_ = &partition;
  ring_ = std::move(ring);
  partition.alarms_.push_back(this);
}

void PartitionAlarm::cancel() {
  if (partition_ == nullptr) return;
  std::erase(partition_->alarms_, this);
  partition_ = nullptr;
}

void Partition::ring_alarms() {
  for (PartitionAlarm* alarm : alarms_) {
    alarm->partition_ = nullptr;
    alarm->ring_();
  }
  alarms_.clear();
}

PartitionWatch::PartitionWatch(sim::Node& node)
    : since_(node.now()), changed_(node, "a partition to change") {}

PartitionWatch::PartitionWatch(sim::Node& node, const std::vector<Partition*>& partitions)
    : PartitionWatch(node) {
  for (Partition* partition : partitions) add(*partition);
}

void PartitionWatch::add(Partition& partition) {
  partitions_.push_back(&partition);
  auto& waiting = partition.watches_;
  waiting.insert(std::ranges::upper_bound(waiting, since_, {}, &PartitionWatch::since_), this);
}

PartitionWatch::~PartitionWatch() {
  for (Partition* partition : partitions_) std::erase(partition->watches_, this);
}

Partition::Partition(const PartitionContext& context, TopicPartition id, Uuid topic_id, Log& log)
    : context_(context),
      id_(std::move(id)),
      key_(context.keys->of(id_)),
      topic_id_(topic_id),
      log_(log),
      replica_(context.self,
               [&] {
                 ReplicaRules rules = context.rules;
                 rules.ask_min_insync_replicas = [&log] {
                   return log.config().min_insync_replicas;
                 };
                 return rules;
               }()),
      changing_(context.node, "a partition's turn"),
      followers_begin_later_(context.node, "replicas to begin later") {
  log_.listen_to_changes([this] { ring_alarms(); });
}

Partition::~Partition() {
  log_.listen_to_changes({});
  for (PartitionAlarm* alarm : alarms_) alarm->partition_ = nullptr;
}

ReplicaView Partition::view() const {
  return {.now = context_.node.now(),
          .log_end = log_.log_end(),
          .high_watermark = log_.high_watermark(),
          .live = context_.metadata.live()};
}

void Partition::notify() {
  followers_begin_later_.notify_all();  // or it leads no more
  for (PartitionWatch* watch : watches_) watch->changed_.notify_all();
}

void Partition::perform(const ReplicaEffects& effects) {
  if (effects.high_watermark && log_.raise_high_watermark(*effects.high_watermark)) {
    context_.node.record(HighWatermarkAdvanced{.partition = id_,
                                               .leader = context_.self,
                                               .epoch = replica_.leader_epoch(),
                                               .offset = log_.high_watermark(),
                                               .log_end = log_.log_end()});
    notify();
  }
  if (effects.propose) {
    show_step(context_.node, IsrProposed{{}, id_, effects.propose->isr, context_.metadata.live()});
    context_.propose(*this, *effects.propose);
  }
}

// ---- roles ----

Outcome<bool> Partition::lead(const PartitionState& state, ControllerEpoch controller_epoch) {
  const Lock lock(changing_);
  if (gone_ || !replica_.accepts(state)) return false;
  if (state.leader_epoch > replica_.leader_epoch() || !replica_.is_leader()) {
    const auto begun = log_.begin_epoch(state.leader_epoch);
    if (!begun) return begun.error();
    if (!replica_.accepts(state)) return false;
  }
  controller_epoch_ = controller_epoch;
  change_role();
  const auto effects = replica_.become_leader(state, view());
  context_.node.record(BecameLeader{.partition = id_,
                                    .leader = context_.self,
                                    .epoch = state.leader_epoch,
                                    .isr = state.isr,
                                    .epoch_start = replica_.epoch_start(),
                                    .high_watermark = log_.high_watermark()});
  perform(effects);
  notify();
  return true;
}

Outcome<bool> Partition::follow(const PartitionState& state, ControllerEpoch controller_epoch) {
  const Lock lock(changing_);
  if (gone_ || !replica_.accepts(state)) return false;
  controller_epoch_ = controller_epoch;
  change_role();
  replica_.become_follower(state);
  context_.node.record(BecameFollower{.partition = id_,
                                      .broker = context_.self,
                                      .leader = state.leader,
                                      .epoch = state.leader_epoch,
                                      .log_end = log_.log_end()});
  notify();
  if (context_.truncates_to_high_watermark && state.leader != no_broker) {
    if (const auto cut = truncate(log_.high_watermark(), "it follows a new leader"); !cut)
      return cut.error();
  }
  return true;
}

void Partition::stop(bool for_good) {
  const Lock lock(changing_);
  change_role();
  replica_.stop();
  gone_ = gone_ || for_good;
  notify();
}

// ---- as leader ----

Result<LeaderAppend, AppendError> Partition::append(const RecordData& records, std::int16_t acks,
                                                    AppendOrigin origin,
                                                    const AppendConditions& conditions) {
  context_.node.yield(before_append);
  const Lock lock(changing_);
  if (!replica_.is_leader() || replica_.check_epoch(conditions.leader_epoch) != ErrorCode::none) {
    return AppendError{
        .code = ErrorCode::not_leader_or_follower,
        .message = format("append to {}: broker {} does not lead it", id_, context_.self),
        .records = {}};
  }
  if (acks == -1) {
    if (const auto error = replica_.check_enough_in_sync(); error != ErrorCode::none) {
      return AppendError{.code = error,
                         .message = format("append to {}: {} in sync, at least {} expected", id_,
                                           replica_.isr().size(), replica_.effective_min_isr()),
                         .records = {}};
    }
  }
  const LeaderEpoch epoch = replica_.leader_epoch();
  auto appended = log_.append_as_leader(records, epoch, origin, conditions);
  if (!appended) return appended.error();
  context_.node.yield(between_append_and_high_watermark);
  if (!appended->is_duplicate) {
    perform(replica_.on_append(view()));
    notify();
  }
  return LeaderAppend{std::move(*appended), epoch};
}

Outcome<Offset> Partition::delete_records(Offset offset) {
  if (!replica_.is_leader())
    return trouble(ErrorCode::not_leader_or_follower, "delete records of", id_);
  if (!log_.config().deletes())
    return trouble(ErrorCode::policy_violation, "delete records of", id_);
  const Offset begin = offset == no_offset ? log_.high_watermark() : offset;
  if (begin < Offset(0)) return trouble(ErrorCode::offset_out_of_range, "delete records of", id_);
  if (const auto moved = log_.raise_log_start(begin); !moved) return moved.error();
  return begin;
}

Outcome<Offset> Partition::await_low_watermark(Offset offset, Instant deadline) {
  const auto low = [this] { return replica_.low_watermark(log_.log_start(), view().live); };
  followers_begin_later_.wait_until([&] { return !replica_.is_leader() || low() >= offset; },
                                    std::max(deadline - context_.node.now(), Duration::zero()));
  if (!replica_.is_leader())
    return trouble(ErrorCode::not_leader_or_follower, "delete records of", id_);
  if (low() < offset) return trouble(ErrorCode::request_timed_out, "delete records of", id_);
  return low();
}

void Partition::check_lag() { perform(replica_.check_lag(view())); }

void Partition::on_isr_stored(const IsrProposal& proposal, std::int32_t partition_epoch) {
  const auto before = replica_.isr();
  ring_alarms();  // whoever is out of sync now may come back with its next fetch
  after_isr_change(before, replica_.on_isr_stored(proposal, partition_epoch, view()));
}

void Partition::update(const PartitionState& state) {
  const Lock lock(changing_);
  if (!replica_.is_leader() || state.partition_epoch <= replica_.partition_epoch()) return;
  const auto before = replica_.isr();
  change_role();
  after_isr_change(before, replica_.become_leader(state, view()));
}

void Partition::after_isr_change(const std::vector<BrokerId>& before,
                                 const ReplicaEffects& effects) {
  const auto& after = replica_.isr();
  if (after != before) {
    if (auto removed = without(before, after); !removed.empty()) {
      context_.node.record(IsrShrank{.partition = id_,
                                     .leader = context_.self,
                                     .epoch = replica_.leader_epoch(),
                                     .isr = after,
                                     .removed = std::move(removed)});
      if (after.size() == 1) context_.node.probe(isr_shrank_to_one);
    }
    if (auto added = without(after, before); !added.empty()) {
      Offset least = replica_.follower_end(added.front());
      for (const BrokerId id : added) least = std::min(least, replica_.follower_end(id));
      context_.node.record(IsrExpanded{.partition = id_,
                                       .leader = context_.self,
                                       .epoch = replica_.leader_epoch(),
                                       .isr = after,
                                       .added = std::move(added),
                                       .epoch_start = replica_.epoch_start(),
                                       .high_watermark = log_.high_watermark(),
                                       .follower_end = least});
    }
  }
  perform(effects);
  notify();
}

BrokerId Partition::closest_replica(const std::string& rack, Offset offset) const {
  const auto& brokers = context_.metadata.brokers();
  return replica_.closest_replica(offset, [&](BrokerId id) {
    const auto broker = brokers.find(id);
    return broker != brokers.end() && broker->second.rack == rack;
  });
}

// ---- reading ----

Offset Partition::upper_bound(const FetchAsk& ask) const {
  if (ask.is_follower()) return log_.log_end();
  return ask.isolation == IsolationLevel::read_committed ? log_.last_stable_offset()
                                                         : log_.high_watermark();
}

LOGQUAKE_HOT Outcome<ReadBounds> Partition::bounds(const FetchAsk& ask) const {
  const auto refuse = [this](ErrorCode code) __attribute__((noinline, cold)) {
    return Outcome<ReadBounds>(trouble(code, "fetch from", id_));
  };
  const auto error = ask.is_follower() ? replica_.check_follower(ask.replica, ask.current_epoch)
                                       : replica_.check_epoch(ask.current_epoch);
  if (error != ErrorCode::none) {
    if (error == ErrorCode::fenced_leader_epoch || error == ErrorCode::unknown_leader_epoch) {
      context_.node.probe(fetch_fenced);
    }
    return refuse(error);
  }
  if (replica_.role() == ReplicaRole::none) return refuse(ErrorCode::not_leader_or_follower);

  std::optional<EpochEndOffset> diverging;
  if (ask.last_fetched_epoch != no_leader_epoch) {
    const auto end = log_.end_offset_for(ask.last_fetched_epoch);
    if (!end.is_defined() || ask.offset < log_.log_start()) {
      return refuse(ErrorCode::offset_out_of_range);
    }
    if (logs_diverge(end.epoch, end.end, ask.last_fetched_epoch, ask.offset)) {
      context_.node.probe(follower_diverged);
      diverging = EpochEndOffset{.epoch = end.epoch, .end_offset = end.end};
    }
  }
  if (!diverging && (ask.offset < log_.log_start() || ask.offset > log_.log_end())) {
    return refuse(ErrorCode::offset_out_of_range);
  }
  return ReadBounds{.epoch = replica_.leader_epoch(),
                    .log_start = log_.log_start(),
                    .log_end = log_.log_end(),
                    .high_watermark = log_.high_watermark(),
                    .last_stable = log_.last_stable_offset(),
                    .upper = upper_bound(ask),
                    .diverging = diverging};
}

Outcome<Fetched> Partition::fetch(const FetchAsk& ask, std::int64_t max_bytes,
                                  bool whole_first_batch) const {
  auto seen = version();
  auto looked = bounds(ask);
  if (!looked) return looked.error();
  const auto reads = [&] {
    return !looked->diverging && ask.offset < looked->upper && (max_bytes > 0 || whole_first_batch);
  };
  Fetched fetched;
  if (reads()) {
    const auto roles = role_changes_;
    context_.node.yield(between_bounds_and_read);
    if (role_changes_ != roles && !context_.reads_past_stale_bound) {
      seen = version();
      looked = bounds(ask);
      if (!looked) return looked.error();
    }
  }
  if (reads()) {
    const Offset upper = context_.reads_past_stale_bound ? looked->upper : upper_bound(ask);
    auto read =
        log_.read(ask.offset,
                  {.max_bytes = max_bytes, .upper = upper, .whole_first_batch = whole_first_batch});
    if (!read) return read.error();
    fetched.read = std::move(*read);
  }
  fetched.bounds = *looked;
  fetched.version = seen;
  return fetched;
}

void Partition::note_progress(const FetchAsk& ask, const ReadBounds& bounds) {
  // What was accepted in another term says nothing in this one.
  if (!replica_.is_leader() || replica_.leader_epoch() != bounds.epoch) return;
  const auto before = replica_.follower_start(ask.replica);
  perform(
      replica_.on_follower_fetch(ask.replica, ask.offset, ask.log_start, bounds.log_end, view()));
  if (replica_.follower_start(ask.replica) != before) followers_begin_later_.notify_all();
}

// ---- as follower ----

std::optional<FetchPosition> Partition::position(LeaderEpoch epoch) const {
  if (gone_ || replica_.role() != ReplicaRole::follower || replica_.leader_epoch() != epoch)
    return std::nullopt;
  return FetchPosition{.epoch = epoch,
                       .offset = log_.log_end(),
                       .last_epoch = log_.latest_epoch().value_or(no_leader_epoch),
                       .log_start = log_.log_start()};
}

Outcome<> Partition::apply(const FetchPosition& asked, const FetchPartitionResult& fetched) {
  const Lock lock(changing_);
  if (position(asked.epoch) != asked) return {};
  if (!fetched.records.empty()) {
    if (auto begun = begin_with(fetched.records); !begun) return begun;
    const auto end = log_.append_as_follower(fetched.records);
    if (!end) return end.error();
  }
  set_follower_high_watermark(fetched.high_watermark);
  if (log_.log_end() >= fetched.high_watermark) has_caught_up_ = true;
  if (fetched.log_start_offset > log_.log_start() &&
      fetched.log_start_offset <= log_.high_watermark()) {
    if (const auto raised = log_.raise_log_start(fetched.log_start_offset); !raised)
      return raised.error();
  }
  if (!fetched.records.empty()) notify();
  return {};
}

// A leader's log may begin inside a batch (K-LOG-33). Who has begun anew there takes the whole of it.
Outcome<> Partition::begin_with(const RecordData& records) {
  if (log_.log_start() < log_.log_end()) return {};
  const auto first = wire::read_header(records.view());
  if (!first || first->base_offset >= log_.log_end() || first->last_offset() < log_.log_end())
    return {};
  return begin_anew(first->base_offset, "its leader's log begins inside a batch");
}

LOGQUAKE_HOT void Partition::set_follower_high_watermark(Offset offset) {
  const Offset before = log_.high_watermark();
  const Offset after = log_.set_high_watermark(offset);
  if (after == before) return;
  context_.node.record(FollowerHighWatermarkMoved{.partition = id_,
                                                  .broker = context_.self,
                                                  .epoch = replica_.leader_epoch(),
                                                  .offset = after,
                                                  .log_end = log_.log_end()});
  notify();
}

Outcome<> Partition::truncate(Offset to, std::string_view why) {
  if (auto usable = log_.check_usable(); !usable) return usable;  // then nothing is cut
  const Offset from = log_.log_end();
  const Offset high_watermark = log_.high_watermark();
  if (to < from) {
    if (to < high_watermark) context_.node.probe(truncated_below_high_watermark);
    context_.node.record(LogTruncated{.partition = id_,
                                      .broker = context_.self,
                                      .epoch = replica_.leader_epoch(),
                                      .to = log_.end_if_cut_at(to),
                                      .from = from,
                                      .high_watermark = high_watermark,
                                      .is_leader = replica_.is_leader(),
                                      .why = std::string(why)});
  }
  auto cut = log_.truncate_to(to);
  notify();
  if (!cut || to >= from || !context_.save_recovery_points) return cut;
  return context_.save_recovery_points();
}

Outcome<> Partition::cut(const FetchPosition& asked, const EpochEndOffset& diverging) {
  const Lock lock(changing_);
  if (position(asked.epoch) != asked) return {};
  const auto own = log_.end_offset_for(diverging.epoch);
  const Offset to =
      truncation_point(diverging.epoch, diverging.end_offset, own.epoch, own.end, log_.log_end());
  return truncate(to, recorded_reasons::log_diverges);
}

bool Partition::knows_epoch(LeaderEpoch epoch) const {
  const auto own = log_.end_offset_for(epoch);
  return !own.is_defined() || own.epoch == epoch;
}

Outcome<> Partition::cut_to_high_watermark(const FetchPosition& asked) {
  const Lock lock(changing_);
  if (position(asked.epoch) != asked) return {};
  return truncate(log_.high_watermark(), recorded_reasons::no_leader_epoch);
}

Outcome<> Partition::adapt_to(const FetchPosition& asked, Offset leader_start, Offset leader_end) {
  const Lock lock(changing_);
  if (position(asked.epoch) != asked) return {};
  context_.node.probe(follower_out_of_range);
  if (leader_end < log_.log_end())
    return truncate(leader_end, "its leader's log ends before its own");
  if (leader_start <= log_.log_end()) return {};
  return begin_anew(leader_start, format("its leader's log begins only at {}", leader_start));
}

Outcome<> Partition::begin_anew(Offset start, std::string why) {
  if (auto usable = log_.check_usable(); !usable) return usable;
  context_.node.record(LogTruncated{.partition = id_,
                                    .broker = context_.self,
                                    .epoch = replica_.leader_epoch(),
                                    .to = std::min(log_.log_start(), start),
                                    .from = log_.log_end(),
                                    .high_watermark = log_.high_watermark(),
                                    .is_leader = false,
                                    .why = std::move(why)});
  auto restarted = log_.restart_at(start);
  notify();
  if (!restarted || !context_.save_recovery_points) return restarted;
  return context_.save_recovery_points();
}

}  // namespace logquake::kafka
