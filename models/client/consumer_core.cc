#include "models/client/consumer_core.h"

#include <algorithm>
#include <utility>

#include "models/client/consumer_steps.h"
#include "models/client/defects.h"
#include "models/client/facts.h"
#include "models/client/library_behaviour.h"
#include "models/client/probes.h"
#include "models/client/transaction_facts.h"
#include "models/protocol/consumer_protocol.h"
#include "models/protocol/internal_topics.h"
#include "sim/base/format.h"
#include "sim/show_step.h"

namespace logquake::kafka {
namespace {

using ConsumerCall = client::ConsumerCalled::Call;

constexpr auto no_group_id =
    "To use the group management or offset commit APIs, you must provide a valid group.id in the "
    "consumer configuration.";

}  // namespace

ConsumerCore::ConsumerCore(sim::Node& node, const ConsumerConfig& config)
    : node_(node),
      config_(config),
      cluster_(node, config.client),
      positions_(config.auto_offset_reset, config.client.library->commits_unread_partitions),
      mistakes_{.commits_before_delivery = node.has(commit_before_delivery),
                .never_polls = node.has(never_polls),
                .keeps_revoked = node.has(keep_revoked_partitions),
                .assigns_at_once = node.has(assign_before_revocation),
                .resets_at_new_leader = node.has(reset_at_new_leader),
                .sticks_at_any_price = node.has(stick_at_any_price)},
      changed_(node, "records or the group"),
      commit_wanted_(node, "offsets to commit"),
      offsets_wanted_(node, "partitions without a position") {
  show_step(node_, client::ConsumerCalled{{}, config_, ConsumerCall::open});
  cluster_.allow_auto_create(config.allow_auto_create_topics);
  if (config.reads_committed) node.record(client::ReadsCommitted{config.client.client_id});
  group_metadata_.group_id = config.group_id;
  if (config.group_id.empty()) return;
  for (const auto& name : config.assignors) assignors_.push_back(find_assignor(name));
  const bool are_cooperative = std::all_of(
      assignors_.begin(), assignors_.end(),
      [](const Assignor* each) { return each->protocol == RebalanceProtocol::cooperative; });
  if (are_cooperative) protocol_ = RebalanceProtocol::cooperative;  // K-ASG-8
  MembershipOptions options{config.group_id, config.group_instance_id, consumer_protocol_type};
  options.session_timeout = config.session_timeout;
  options.heartbeat_interval = config.heartbeat_interval;
  options.max_poll_interval = config.max_poll_interval;
  options.keeps_partitions = are_cooperative;
  options.on_skipped_assignment = [this](const std::vector<JoinGroupMember>& members) {
    watch_topics_of(members);
  };
  group_ = std::make_unique<GroupMembership>(
      cluster_, std::move(options),
      [this](const std::string& protocol, const std::vector<JoinGroupMember>& members) {
        return assign_members(protocol, members);
      },
      changed_);
  if (config.uses_consumer_protocol)
    heartbeat_ = std::make_unique<ConsumerHeartbeat>(cluster_, config_, *group_, changed_);
}

void ConsumerCore::start() {
  const auto self = shared_from_this();
  const auto name = "consumer/" + config_.client.client_id;
  node_.spawn(name + "/metadata", [self] { self->keep_metadata(); });
  node_.spawn(name + "/offsets", [self] { self->keep_offsets(); });
  if (!group_) return;
  node_.spawn(name + "/group",
              [self] { self->heartbeat_ ? self->run_heartbeats() : self->group_->run(); });
  node_.spawn(name + "/commit", [self] { self->keep_committing(); });
}

void ConsumerCore::note_unknown_setting(const std::string& setting) {
  node_.record(client::SettingUnknown{config_.client.client_id, setting});
}

Outcome<> ConsumerCore::subscribe_matching(const std::string& pattern, RebalanceListener listener) {
  auto parsed = TopicPattern::parse(pattern);
  if (!parsed) return parsed.error();
  const auto subscribed = subscribe({}, std::move(listener));
  if (!subscribed) return subscribed;
  pattern_ = std::move(*parsed);
  has_matched_ = false;
  cluster_.want_all(true);
  return {};
}

void ConsumerCore::match_topics() {
  if (!cluster_.knows_all()) return;  // an answer from before the subscription
  topics_.clear();
  for (const auto& topic : cluster_.metadata().topics()) {
    if (reads(topic)) topics_.insert(topic);
  }
  has_matched_ = true;
}

bool ConsumerCore::reads(const std::string& topic) const {
  if (!pattern_) return topics_.contains(topic);
  return pattern_->matches(topic) && !(config_.exclude_internal_topics && is_internal(topic));
}

Outcome<> ConsumerCore::subscribe(std::vector<std::string> topics, RebalanceListener listener) {
  if (!group_) return Error{ErrorCode::invalid_group_id, no_group_id};
  if (mode_ == Mode::assigned) {
    return Error{ErrorCode::invalid_request,
                 "Subscription to topics, partitions and pattern are mutually exclusive"};
  }
  mode_ = Mode::subscribed;
  topics_ = {topics.begin(), topics.end()};
  forget_pattern();
  if (heartbeat_) extract_remote_regex();
  listener_ = std::move(listener);
  next_auto_commit_ = node_.now() + config_.auto_commit_interval;
  if (config_.client.library->has_free_commit_timer)
    next_auto_commit_ -= node_.random().between(Duration::zero(), config_.auto_commit_interval);
  want_topics();
  cluster_.request_refresh();
  group_->note_poll();
  return {};
}

Outcome<> ConsumerCore::assign(const std::vector<TopicPartition>& partitions) {
  if (mode_ == Mode::subscribed) {
    return Error{ErrorCode::invalid_request,
                 "Subscription to topics, partitions and pattern are mutually exclusive"};
  }
  show_step(node_, client::ConsumerCalled{{}, config_, ConsumerCall::assign});
  mode_ = Mode::assigned;
  next_auto_commit_ = node_.now() + config_.auto_commit_interval;
  positions_.assign(partitions);
  want_topics();
  cluster_.request_refresh();
  follow_metadata();
  wake();
  return {};
}

void ConsumerCore::unsubscribe() {
  await_async_commits(config_.client.request_timeout);
  if (mode_ == Mode::subscribed) {
    leave_group(config_.client.request_timeout);
    is_prepared_ = false;
  }
  positions_.assign({});
  topics_.clear();
  forget_pattern();
  group_topics_.clear();
  mode_ = Mode::idle;
  want_topics();
}

void ConsumerCore::forget_pattern() {
  pattern_.reset();
  remote_regex_.clear();
  cluster_.want_all(false);
}

void ConsumerCore::want_topics() {
  std::set<std::string> wanted = topics_;
  wanted.insert(group_topics_.begin(), group_topics_.end());
  for (const auto& partition : positions_.assigned()) wanted.insert(partition.topic);
  cluster_.set_wanted(std::move(wanted));
}

void ConsumerCore::wake() {
  for (auto& [id, link] : links_) link->work.notify_all();
  offsets_wanted_.notify_all();
  changed_.notify_all();
}

Outcome<std::vector<ConsumerRecord>> ConsumerCore::poll(Duration timeout) {
  if (mode_ == Mode::idle) {
    return Error{ErrorCode::invalid_request,
                 "Consumer is not subscribed to any topics or assigned any partitions"};
  }
  if (mistakes_.never_polls) {
    node_.sleep_for(timeout);
    return std::vector<ConsumerRecord>{};
  }
  const auto deadline = deadline_after(node_.now(), timeout);
  const auto failed = [this](const Error& error) {
    show_step(node_, client::PollFailed{{}, config_.client.client_id, error.code});
    return error;
  };
  // What a cooperative member keeps while it joins, it cannot commit.
  const bool can_commit = protocol_ == RebalanceProtocol::eager || !group_->is_joining();
  if (!mistakes_.commits_before_delivery && can_commit) commit_automatically();
  while (!is_closed_) {
    tell_commits();
    if (mode_ == Mode::subscribed) {
      if (auto status = keep_group(); !status) return failed(status.error());
    }
    if (auto error = positions_.take_error()) {
      wake();
      return failed(*error);
    }
    if (positions_.has_records()) break;
    if (std::exchange(has_news_, false)) wake();  // its partitions were given up meanwhile
    auto left = deadline - node_.now();
    if (left <= Duration::zero()) break;
    if (config_.client.library->has_free_commit_timer && config_.enable_auto_commit && can_commit) {
      commit_automatically();
      left = std::min(left, std::max<Duration>(next_auto_commit_ - node_.now(), 1ms));
    }
    // Time spent inside poll() does not count against max.poll.interval.ms.
    changed_.wait(heartbeat_ ? std::min(left, config_.max_poll_interval / 2) : left);
  }
  auto records = positions_.take(node_.buggify(short_poll) ? 1 : config_.max_poll_records);
  for (auto& each : records) {
    // Not caused by the record before it, which is the last thing that this task has told.
    each.delivered =
        node_.record(client::RecordDelivered{config_.client.client_id, config_.group_id,
                                             sessions_[each.partition], each.partition, each.offset,
                                             each.leader_epoch, client::digest_of(each.record.key),
                                             client::digest_of(each.record.value)},
                     sim::EventId());
  }
  if (mistakes_.commits_before_delivery) commit_automatically();
  const bool had_news = std::exchange(has_news_, false);
  if (had_news || !records.empty()) wake();
  return records;
}

// Positions as of the start of this poll: all that earlier polls returned. Source: K-CON-8.
void ConsumerCore::commit_automatically() {
  if (!group_ || !config_.enable_auto_commit || node_.now() < next_auto_commit_) return;
  next_auto_commit_ = node_.now() + config_.auto_commit_interval;
  to_commit_ = positions_.consumed();
  commit_wanted_.notify_all();
}

void ConsumerCore::keep_committing() {
  while (!is_closed_) {
    if (!async_commits_.empty() && !async_commits_.back().result) {
      settle_next_commit();
      continue;
    }
    if (!to_commit_) {
      commit_wanted_.wait();
      continue;
    }
    const auto offsets = *std::exchange(to_commit_, std::nullopt);
    const bool as_member = mode_ == Mode::subscribed;
    if (as_member && group_->generation() == no_generation) continue;
    const auto result = group_->commit(offsets, as_member, Duration::zero());
    if (!result && is_retriable(result.error().code)) {
      next_auto_commit_ = std::min(next_auto_commit_, node_.now() + config_.client.retry_backoff);
    }
  }
}

Outcome<> ConsumerCore::commit_async(const std::optional<Offsets>& offsets,
                                     CommitCallback callback) {
  if (!group_) return Error{ErrorCode::invalid_group_id, no_group_id};
  to_commit_.reset();  // it is older
  // A workload commits in the place of a timer that would fire while its handler runs.
  if (config_.client.library->has_free_commit_timer)
    next_auto_commit_ = node_.now() + config_.auto_commit_interval;
  async_commits_.push_back({offsets.value_or(positions_.consumed()), std::move(callback), {}});
  commit_wanted_.notify_all();
  return {};
}

// The first without a result: those before it are settled, and may be told and gone meanwhile.
void ConsumerCore::settle_next_commit() {
  const auto next = [&] {
    return std::find_if(async_commits_.begin(), async_commits_.end(),
                        [](const AsyncCommit& each) { return !each.result; });
  };
  const auto offsets = next()->offsets;
  auto result = next()->is_expired
                    ? Error{ErrorCode::request_timed_out, "The commit was not sent in time"}
                    : group_->commit(offsets, mode_ == Mode::subscribed, Duration(1));
  next()->result = std::move(result);
  changed_.notify_all();
}

void ConsumerCore::tell_commits() {
  while (!async_commits_.empty() && async_commits_.front().result) {
    const auto commit = std::move(async_commits_.front());
    async_commits_.pop_front();
    if (commit.callback) commit.callback(commit.offsets, *commit.result);
  }
}

void ConsumerCore::await_async_commits(Duration timeout) {
  const auto are_settled = [&] { return async_commits_.empty() || async_commits_.back().result; };
  if (!are_settled()) (void)changed_.wait_until(are_settled, timeout);
  // Java expires unsent requests. Sent later, they would overwrite the caller's newer commit.
  for (auto& each : async_commits_) each.is_expired = true;
  tell_commits();
}

Outcome<> ConsumerCore::commit(const std::optional<Offsets>& offsets) {
  if (!group_) return Error{ErrorCode::invalid_group_id, no_group_id};
  await_async_commits(config_.client.default_api_timeout);
  to_commit_.reset();
  return group_->commit(offsets.value_or(positions_.consumed()), mode_ == Mode::subscribed,
                        config_.client.default_api_timeout);
}

Outcome<Offsets> ConsumerCore::committed(const std::vector<TopicPartition>& partitions) {
  if (!group_) return Error{ErrorCode::invalid_group_id, no_group_id};
  return group_->committed(partitions, config_.client.default_api_timeout);
}

Outcome<> ConsumerCore::set_paused(const std::vector<TopicPartition>& partitions, bool paused) {
  for (const auto& partition : partitions) {
    if (!positions_.is_assigned(partition)) {
      return Error{ErrorCode::invalid_request,
                   format("No current assignment for partition {}", partition)};
    }
    positions_.set_paused(partition, paused);
  }
  wake();
  return {};
}

Outcome<> ConsumerCore::seek(const TopicPartition& partition, Offset offset) {
  if (!positions_.is_assigned(partition)) {
    return Error{ErrorCode::invalid_request,
                 format("No current assignment for partition {}", partition)};
  }
  positions_.seek(partition, offset);
  tell_changes();
  wake();
  return {};
}

Outcome<> ConsumerCore::seek_by(const TopicPartition& partition, OffsetReset policy) {
  if (!positions_.is_assigned(partition)) {
    return Error{ErrorCode::invalid_request,
                 format("No current assignment for partition {}", partition)};
  }
  show_step(node_, client::ConsumerCalled{{}, config_, ConsumerCall::seek_by_policy});
  positions_.request_reset(partition, policy);
  wake();
  return {};
}

Outcome<Offset> ConsumerCore::position(const TopicPartition& partition) {
  const auto is_known = [&] {
    const auto waiting = positions_.in_phase(ConsumerPositions::Phase::needs_reset);
    return is_closed_ || !positions_.is_assigned(partition) ||
           (positions_.position(partition) &&
            !std::binary_search(waiting.begin(), waiting.end(), partition));
  };
  // Inside on_assigned nobody has woken the tasks that look up positions yet.
  if (is_in_on_assigned_ && !is_known()) wake();
  const bool came = changed_.wait_until(is_known, config_.client.default_api_timeout);
  if (!positions_.is_assigned(partition)) {
    return Error{ErrorCode::invalid_request,
                 "You can only check the position for partitions assigned to this consumer."};
  }
  const auto position = positions_.position(partition);
  if (came && position) return position->offset;
  return Error{
      ErrorCode::request_timed_out,
      format(
          "Timeout of {}ms expired before the position for partition {} could be determined",
          std::chrono::duration_cast<std::chrono::milliseconds>(config_.client.default_api_timeout)
              .count(),
          partition)};
}

Outcome<std::int32_t> ConsumerCore::partitions_for(const std::string& topic) {
  return cluster_.await_topic(topic, -1, config_.client.default_api_timeout);
}

void ConsumerCore::close(Duration timeout) {
  if (is_closed_) return;
  await_async_commits(timeout);
  if (mode_ == Mode::subscribed) {
    leave_group(timeout);
  } else if (mode_ == Mode::assigned && config_.enable_auto_commit) {
    to_commit_.reset();
    (void)group_->commit(positions_.consumed(), false, timeout);
  }
  abandon();
}

void ConsumerCore::abandon() {
  if (is_closed_) return;
  is_closed_ = true;
  // Outside a task the run is over, and its checkers may be gone.
  if (node_.simulation().running_task())
    show_step(node_, client::ConsumerCalled{{}, config_, ConsumerCall::close});
  if (group_) group_->close();
  if (heartbeat_) heartbeat_->close();
  commit_wanted_.notify_all();
  cluster_.wake();
  wake();
}

}  // namespace logquake::kafka
