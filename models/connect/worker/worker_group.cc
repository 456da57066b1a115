#include "models/connect/worker/worker_group.h"

#include <algorithm>
#include <utility>

#include "models/connect/defects.h"
#include "models/connect/group_facts.h"
#include "sim/base/format.h"

namespace logquake::connect {
namespace {

kafka::ClientConfig member_config(const WorkerEnvironment& environment) {
  const WorkerConfig& config = environment.config;
  return kafka::parse_admin_config(config.client_config(environment.bootstrap,
                                                        "connect-" + environment.worker_id,
                                                        {{"request.timeout.ms", "40000"}}, ""))
      .value();
}

kafka::MembershipOptions membership_options(const WorkerConfig& config) {
  return {.group_id = config.group_id,
          .protocol_type = "connect",
          .session_timeout = config.session_timeout,
          .heartbeat_interval = config.heartbeat_interval,
          .max_poll_interval = config.rebalance_timeout};
}

std::vector<std::string> names_of_kind(const Work& work, bool connectors) {
  std::vector<std::string> names;
  for (const TaskId& job : work) {
    if (is_connector(job) == connectors)
      names.push_back(connectors ? job.connector : to_string(job));
  }
  return names;
}

}  // namespace

WorkerGroup::WorkerGroup(const WorkerEnvironment& environment, ConfigStore& configs,
                         sim::Signal& changed, Revoke revoke)
    : environment_(environment),
      configs_(configs),
      changed_(changed),
      revoke_(std::move(revoke)),
      mistakes_{
          .keeps_work_without_coordinator = environment.node.has(keep_work_without_coordinator),
          .ignores_revocations = environment.node.has(ignore_revocations),
          .forgets_delay = environment.node.has(forget_rebalance_delay)},
      cluster_(environment.node, member_config(environment)),
      membership_(
          cluster_, membership_options(environment.config),
          [this](const std::string&, const auto& members) { return lead(members); }, changed),
      assignor_(environment.config.longest_rebalance_delay) {}

void WorkerGroup::start() {
  (void)cluster_.refresh();  // without it the bootstrap servers are asked
  environment_.node.spawn("worker group", [this] { membership_.run(); });
}

bool WorkerGroup::needs_round() const {
  return membership_.needs_join() || (delay_ends_ && environment_.node.now() >= *delay_ends_);
}

Duration WorkerGroup::patience() const {
  const Duration look = environment_.config.heartbeat_interval / 3;  // chosen
  return delay_ends_ ? std::min(look, *delay_ends_ - environment_.node.now()) : look;
}

bool WorkerGroup::ensure_active() {
  membership_.note_poll();
  watch_coordinator();
  if (!needs_round()) return false;
  while (true) {
    if (environment_.config.is_eager) give_up(work_);
    const WorkerAssignment assignment = join();
    take(assignment);
    if (is_leader()) {
      (void)configs_.claim_writes();  // the herder tries again
    } else {
      configs_.release_writes();
    }
    if (catches_up(assignment)) return true;
  }
}

// C-GRP-17.
void WorkerGroup::watch_coordinator() {
  sim::Node& node = environment_.node;
  if (membership_.knows_coordinator() || leader_.empty()) return without_coordinator_since_.reset();
  if (!without_coordinator_since_) without_coordinator_since_ = node.now();
  if (node.now() - *without_coordinator_since_ < environment_.config.heartbeat_interval) return;
  node.record(CoordinatorLost{environment_.worker_id});
  leader_.clear();
  request_rejoin();
  if (!mistakes_.keeps_work_without_coordinator) give_up(work_);
}

void WorkerGroup::give_up(Work work) {
  work_ = without(work_, work);
  if (!work.empty()) revoke_(work);
}

WorkerAssignment WorkerGroup::join() {
  while (true) {
    const Bytes state =
        bytes_of(WorkerState{environment_.worker_id, configs_.offset(), work_, revoked_in_});
    membership_.join({{environment_.config.is_eager ? "default" : "compatible", state}});
    changed_.wait_until([this] { return !membership_.is_joining(); });
    membership_.note_poll();
    if (const auto error = membership_.take_fatal())
      environment_.node.exit("Uncaught exception in herder work thread, exiting: " +
                             to_string(*error));
    if (const auto bytes = membership_.take_assignment()) return worker_assignment_in(*bytes);
  }
}

void WorkerGroup::take(const WorkerAssignment& assignment) {
  generation_ = static_cast<int>(membership_.generation().value());
  leader_ = assignment.leader;
  delay_ends_.reset();
  if (assignment.delay > Duration::zero() && !mistakes_.forgets_delay)
    delay_ends_ = environment_.node.now() + assignment.delay;
  // The leader may hand out lost work and revoke it for balance in the same round.
  revoked_in_ =
      !assignment.revoked.empty() && common(assignment.revoked, work_).empty() ? generation_ : 0;
  if (mistakes_.ignores_revocations) {
    work_ = without(work_, assignment.revoked);
  } else {
    give_up(assignment.revoked);
  }
  work_.insert(assignment.assigned.begin(), assignment.assigned.end());
  if (!assignment.revoked.empty()) request_rejoin();  // so that another may have it (C-GRP-7)
  environment_.node.record(GroupJoined{environment_.worker_id, generation_, leader_,
                                       names_of_kind(work_, true), names_of_kind(work_, false),
                                       assignment.delay});
}

bool WorkerGroup::catches_up(const WorkerAssignment& assignment) {
  if (assignment.is_mismatch || configs_.offset() < assignment.config_offset) {
    if (!configs_.refresh(environment_.config.sync_timeout).ok())
      environment_.node.sleep_for(environment_.config.heartbeat_interval);
  }
  return !assignment.is_mismatch && configs_.offset() == assignment.config_offset;
}

std::map<std::string, Bytes> WorkerGroup::lead(const std::vector<kafka::JoinGroupMember>& members) {
  Shares shares;
  std::map<std::string, std::string> workers;
  WorkerAssignment common{.leader = environment_.worker_id, .config_offset = configs_.offset()};
  for (const kafka::JoinGroupMember& member : members) {
    WorkerState state = worker_state_in(member.metadata);
    common.config_offset = std::max(common.config_offset, state.config_offset);
    shares[member.member_id] = std::move(state.work);
    workers[member.member_id] = std::move(state.worker);
  }
  common.is_mismatch = configs_.offset() < common.config_offset;  // C-GRP-4
  const Work configured = configured_work(configs_.snapshot());
  const auto present = static_cast<int>(membership_.generation().value());
  Round round;
  if (!common.is_mismatch) {
    round =
        environment_.config.is_eager
            ? eager_round(configured, shares)
            : assignor_.assign(configured, shares, {generation_, present}, environment_.node.now());
  }
  common.delay = round.delay;
  owners_.clear();
  std::map<std::string, Bytes> answers;
  for (auto& [member, work] : shares) {
    WorkerAssignment own = common;
    own.assigned = round.assigned[member];
    own.revoked = round.revoked[member];
    answers[member] = bytes_of(own);
    work.merge(own.assigned);
    for (const TaskId& job : without(work, own.revoked)) owners_[job] = workers[member];
  }
  return answers;
}

std::string WorkerGroup::owner_of(const TaskId& job) const {
  const auto owner = owners_.find(job);
  return is_leader() && owner != owners_.end() ? owner->second : std::string();
}

void WorkerGroup::leave() {
  give_up(work_);
  membership_.leave(environment_.config.heartbeat_interval);
}

}  // namespace logquake::connect
