#include "models/client/group_membership.h"

#include <algorithm>
#include <utility>

#include "models/client/facts.h"
#include "models/client/library_behaviour.h"
#include "models/client/member_facts.h"
#include "models/client/probes.h"
#include "models/protocol/milliseconds.h"
#include "sim/base/format.h"

namespace logquake::kafka {
namespace {

using Liveness = LibraryBehaviour::Liveness;
using OnUnknownMember = LibraryBehaviour::OnUnknownMember;

}  // namespace

GroupMembership::GroupMembership(ClusterClient& cluster, MembershipOptions options, Assign assign,
                                 sim::Signal& changed)
    : cluster_(cluster),
      node_(cluster.node()),
      options_(std::move(options)),
      assign_(std::move(assign)),
      changed_(changed) {}

bool GroupMembership::concerns_coordinator(ErrorCode error) {
  return error == ErrorCode::coordinator_not_available || error == ErrorCode::not_coordinator ||
         error == ErrorCode::network_exception || error == ErrorCode::request_timed_out;
}

void GroupMembership::run() {
  while (!is_closed_) {
    switch (phase_) {
      case Phase::unjoined:
        changed_.wait();
        break;
      case Phase::joining:
        join_once();
        break;
      case Phase::stable:
        keep_alive();
        break;
    }
  }
}

void GroupMembership::note_poll() {
  const auto due = last_heartbeat_ + options_.heartbeat_interval;
  const bool held_back_a_heartbeat = last_poll_ < due && due <= node_.now();
  last_poll_ = node_.now();
  if (held_back_a_heartbeat &&
      cluster_.config().library->liveness == Liveness::heartbeats_between_records)
    changed_.notify_all();
}

void GroupMembership::join(std::vector<JoinGroupProtocol> protocols) {
  if (phase_ == Phase::joining) return;
  protocols_ = std::move(protocols);
  phase_ = Phase::joining;
  is_rejoin_wanted_ = false;
  assignment_.reset();
  fatal_.reset();
  changed_.notify_all();
}

std::optional<Bytes> GroupMembership::take_assignment() {
  return std::exchange(assignment_, std::nullopt);
}
std::optional<kafka::Error> GroupMembership::take_fatal() {
  const auto error = fatal_;
  if (error && error->code != ErrorCode::fenced_instance_id) fatal_.reset();
  return error;
}
bool GroupMembership::take_lost() { return std::exchange(is_lost_, false); }

void GroupMembership::close() {
  is_closed_ = true;
  changed_.notify_all();
}

void GroupMembership::commit_as(const std::string& member_id, Generation epoch) {
  is_classic_ = false;
  member_id_ = member_id;
  generation_ = epoch;
}

void GroupMembership::back_off() { node_.sleep_for(cluster_.config().retry_backoff); }

void GroupMembership::fail(ErrorCode error, const std::string& deed) {
  fatal_ = kafka::Error{error, format("{} group {}", deed, options_.group_id)};
  phase_ = Phase::unjoined;
  changed_.notify_all();
}

// Partitions are lost without a chance to commit. Source: K-CON-4.
void GroupMembership::lose(bool forgets_member_id) {
  if (forgets_member_id) member_id_.clear();
  generation_ = no_generation;
  is_leader_ = false;
  is_lost_ = true;
  assignment_.reset();
  phase_ = Phase::unjoined;
  changed_.notify_all();
}

Outcome<> GroupMembership::find_coordinator() {
  if (coordinator_) return {};
  const auto answer =
      cluster_.call_any(FindCoordinatorRequest{options_.group_id, CoordinatorKeyType::group});
  if (!answer) return answer.error();
  if (answer->error_code != ErrorCode::none) {
    return kafka::Error{answer->error_code, "find the coordinator of group " + options_.group_id};
  }
  // The Java client has one lookup in flight. Here another task may have finished a later one, and
  // this response may come from a broker that was frozen and still names itself.
  if (!coordinator_)
    coordinator_ = sim::Address{answer->host, static_cast<std::uint16_t>(answer->port)};
  return {};
}

BrokerConnection* GroupMembership::coordinator() {
  return coordinator_ ? &cluster_.coordinator(*coordinator_) : nullptr;
}

void GroupMembership::join_once() {
  if (const auto found = find_coordinator(); !found) {
    if (is_retriable(found.error().code)) return pause_after_failed_join();
    return fail(found.error().code, "join");
  }
  JoinGroupRequest request;
  request.group_id = options_.group_id;
  request.session_timeout_ms = milliseconds(options_.session_timeout);
  request.rebalance_timeout_ms = milliseconds(options_.max_poll_interval);
  request.member_id = member_id_;
  request.group_instance_id = options_.group_instance_id;
  request.protocol_type = options_.protocol_type;
  request.protocols = protocols_;
  // The coordinator answers when the rebalance is over: five seconds more than that may take.
  const auto patience =
      std::max(cluster_.config().request_timeout, options_.max_poll_interval + 5s);
  auto& connection = *coordinator();
  const auto answer = connection.call(std::move(request), patience);
  if (is_closed_) return;
  if (!answer) return on_join_error(client_error(answer.error()).code, {});
  if (answer->error_code != ErrorCode::none)
    return on_join_error(answer->error_code, answer->member_id);
  member_id_ = answer->member_id;
  generation_ = answer->generation_id;
  is_leader_ = answer->leader == member_id_;
  if (!sync(connection, *answer)) return;
  phase_ = Phase::stable;
  is_rejoin_wanted_ = false;
  last_heartbeat_ = node_.now();
  last_alive_ = node_.now();
  changed_.notify_all();
}

bool GroupMembership::sync(BrokerConnection& connection, const JoinGroupResponse& joined) {
  SyncGroupRequest request;
  request.group_id = options_.group_id;
  request.generation_id = generation_;
  request.member_id = member_id_;
  request.group_instance_id = options_.group_instance_id;
  request.protocol_type = joined.protocol_type;
  request.protocol_name = joined.protocol_name;
  if (is_leader_ && !joined.skip_assignment) {
    for (auto& [member, assignment] : assign_(joined.protocol_name.value_or(""), joined.members)) {
      request.assignments.push_back({member, std::move(assignment)});
    }
  }
  if (is_leader_ && joined.skip_assignment && options_.on_skipped_assignment)
    options_.on_skipped_assignment(joined.members);
  // Only JoinGroup waits longer than other requests do.
  const auto answer = connection.call(std::move(request), cluster_.config().request_timeout);
  if (is_closed_) return false;
  const auto error = answer ? answer->error_code : client_error(answer.error()).code;
  if (error == ErrorCode::none) {
    if (generation_ == no_generation) return false;  // it has left the group meanwhile
    assignment_ = answer->assignment;
    protocol_ = joined.protocol_name.value_or("");
    return true;
  }
  on_join_error(error, {});
  return false;
}

// It stays in `joining` unless nothing helps: the next round tries again.
void GroupMembership::on_join_error(ErrorCode error, const std::string& member_id) {
  switch (error) {
    case ErrorCode::member_id_required:
      member_id_ = member_id;
      return;  // at once, under that name
    case ErrorCode::rebalance_in_progress:
      return back_off();
    case ErrorCode::unknown_member_id:
      if (options_.keeps_partitions) return lose(true);
      member_id_.clear();
      [[fallthrough]];
    case ErrorCode::illegal_generation:
      if (options_.keeps_partitions) return lose(false);
      generation_ = no_generation;
      return back_off();
    case ErrorCode::fenced_instance_id:
      lose(true);
      return fail(error, "join");
    default:
      break;
  }
  if (concerns_coordinator(error)) forget_coordinator();
  if (is_retriable(error)) return pause_after_failed_join();
  fail(error, "join");
}

void GroupMembership::pause_after_failed_join() {
  const auto pause = cluster_.config().library->pause_after_failed_join;
  if (!pause) return back_off();
  member_id_.clear();
  generation_ = no_generation;
  node_.sleep_for(*pause);
}

void GroupMembership::count_heartbeat_failure() {
  const auto tolerated = cluster_.config().library->tolerated_heartbeat_failures;
  if (tolerated && ++heartbeat_failures_ > *tolerated) {
    heartbeat_failures_ = 0;
    is_rejoin_wanted_ = true;
    changed_.notify_all();
  }
}

// The back-off is that of KafkaJS's retrier, which begins at 300 ms and doubles.
void GroupMembership::back_off_or_restart(ErrorCode error) {
  if (error == ErrorCode::not_coordinator) {
    forget_coordinator();
    is_rejoin_wanted_ = true;
    return changed_.notify_all();
  }
  const auto failures = ++heartbeat_failures_;
  // The fetchers must end first, and one of a broker without partitions sleeps for up to 5 s.
  node_.sleep_for(300ms * (1 << std::min(failures - 1, 5)) +
                  node_.random().between(Duration::zero(), Duration(5s)));
  if (phase_ != Phase::stable ||
      failures <= cluster_.config().library->tolerated_heartbeat_failures)
    return;
  heartbeat_failures_ = 0;
  forget_coordinator();
  lose(true);
}

void GroupMembership::keep_alive() {
  const auto liveness = cluster_.config().library->liveness;
  if (liveness == Liveness::polling && node_.now() - last_poll_ > options_.max_poll_interval) {
    // The application has stopped polling: give its partitions to somebody who does. Source:
    // K-CON-2.
    node_.record(client::PollIntervalExceeded{options_.group_id, member_id_});
    if (!options_.group_instance_id && coordinator()) {
      (void)coordinator()->call(
          LeaveGroupRequest{options_.group_id,
                            {{member_id_, {}, "consumer poll timeout has expired."}}},
          cluster_.config().request_timeout);
    }
    return lose(true);
  }
  const auto next = last_heartbeat_ + options_.heartbeat_interval;
  if (next > node_.now()) {
    changed_.wait(next - node_.now());
    return;
  }
  if (liveness == Liveness::heartbeats_between_records && last_poll_ < next) {
    changed_.wait();
    return;
  }
  if (!cluster_.config().library->tolerated_heartbeat_failures &&
      node_.now() - last_alive_ > options_.session_timeout)
    forget_coordinator();
  if (knows_coordinator()) return heartbeat();
  if (cluster_.config().library->keeps_coordinator) {
    is_rejoin_wanted_ = true;
    changed_.wait();
    return;
  }
  // Java's heartbeat thread sleeps after it has begun to look, while poll() goes on returning records.
  if (find_coordinator()) {
    last_alive_ = node_.now();
  } else {
    count_heartbeat_failure();
  }
  back_off();
}

void GroupMembership::heartbeat() {
  const auto generation = generation_;
  last_heartbeat_ = node_.now();
  const auto& library = *cluster_.config().library;
  auto timeout = cluster_.config().request_timeout;
  if (!library.tolerated_heartbeat_failures) timeout = std::min(timeout, options_.session_timeout);
  const auto answer = coordinator()->call(
      HeartbeatRequest{options_.group_id, generation, member_id_, options_.group_instance_id},
      timeout);
  if (is_closed_ || phase_ != Phase::stable || generation != generation_) return;  // an old answer
  const auto error = answer ? answer->error_code : client_error(answer.error()).code;
  if (error == ErrorCode::unknown_member_id &&
      library.on_unknown_member == OnUnknownMember::commit_and_rejoin) {
    is_rejoin_wanted_ = true;
    return changed_.notify_all();
  }
  switch (error) {
    case ErrorCode::none:
      heartbeat_failures_ = 0;
      last_alive_ = node_.now();
      return;
    case ErrorCode::rebalance_in_progress:
      last_alive_ = node_.now();
      is_rejoin_wanted_ = true;
      changed_.notify_all();
      return;
    case ErrorCode::illegal_generation:
      return lose(false);
    case ErrorCode::unknown_member_id:
      return lose(library.on_unknown_member == OnUnknownMember::join_as_new);
    case ErrorCode::fenced_instance_id:
      lose(true);
      return fail(error, "heartbeat of");
    default:
      break;
  }
  if (library.keeps_coordinator) return back_off_or_restart(error);
  const bool tries_again = !answer && heartbeat_failures_ < library.tolerated_heartbeat_failures;
  if (concerns_coordinator(error) && !tries_again) forget_coordinator();
  if (tries_again) last_heartbeat_ -= options_.heartbeat_interval;
  count_heartbeat_failure();
  back_off();
}

void GroupMembership::leave(Duration timeout) {
  const bool is_member = !member_id_.empty() && phase_ != Phase::unjoined;
  const LeavingMember member{member_id_, {}, "the consumer is being closed"};
  phase_ = Phase::unjoined;
  generation_ = no_generation;
  is_leader_ = false;
  assignment_.reset();  // or the next subscription would take it
  changed_.notify_all();
  if (!is_member || options_.group_instance_id || !coordinator()) return;
  member_id_.clear();
  (void)coordinator()->call(LeaveGroupRequest{options_.group_id, {member}},
                            std::min(timeout, cluster_.config().request_timeout));
}

}  // namespace logquake::kafka
