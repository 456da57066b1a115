#include "models/broker/kraft/kraft_server.h"

#include <map>
#include <string>
#include <string_view>

#include "models/broker/cluster_facts.h"
#include "models/broker/kraft/steps.h"
#include "models/kraft/defects.h"
#include "models/kraft/facts.h"
#include "models/kraft/probes.h"
#include "models/kraft/steps.h"
#include "models/protocol/raft_voters.h"
#include "models/protocol/wire/stored_value.h"
#include "sim/base/hash.h"
#include "sim/show_step.h"

namespace logquake::kafka::kraft {

namespace {

struct ActivationMistakes {
  bool activates_when_resigned = false;
};

ActivationMistakes activation_mistakes(sim::Node& node) {
  return {.activates_when_resigned = node.has(resigned_announces_leader)};
}

template <class... Requests>
ControllerReply dispatch_to(ActiveController& controller, const sim::Payload& request) {
  ControllerReply reply;
  const auto try_as = [&](const auto* typed) {
    if (typed != nullptr) reply = controller.handle(*typed);
  };
  (try_as(request.as<Requests>()), ...);
  return reply;
}

MetadataBatch batch_in(const Bytes& data) {
  auto batch = wire::from_stored<MetadataBatch>(data);
  LOGQUAKE_CHECK(batch.has_value(), "the log's checksum covers its metadata");
  return std::move(batch).value_or(MetadataBatch{});
}

}  // namespace

KraftServer::KraftServer(sim::Node& node, BrokerConfig config, KraftCluster& cluster)
    : node_(node),
      config_(std::move(config)),
      cluster_(cluster),
      raft_(node, raft_options()),
      state_changed_(node, "committed metadata"),
      last_snapshot_(node.now()) {}

RaftNode::Options KraftServer::raft_options() {
  const auto& times = config_.kraft;
  QuorumRules rules{.self = config_.broker_id,
                    .election_timeout = times.election_timeout,
                    .election_backoff = times.election_backoff,
                    .fetch_timeout = times.fetch_timeout,
                    .has_pre_vote = config_.release.features.pre_vote,
                    .votes_for_any_log = node_.has(vote_for_any_log),
                    .observer_stays_at_bootstrap = node_.has(observer_stays_at_bootstrap),
                    .backs_off_without_jitter = node_.has(backoff_without_jitter),
                    .overlaps_voter_changes = node_.has(overlapping_voter_changes),
                    .skips_check_quorum = node_.has(no_check_quorum),
                    .followers_grant_pre_votes = node_.has(followers_grant_pre_votes)};
  rules.has_dynamic_voters = cluster_.has_dynamic_voters;
  if (rules.has_dynamic_voters)
    rules.directory = RaftStorage(node_).load_directory(cluster_.formats[rules.self]);
  for (const auto& [id, host] : cluster_.voters) rules.voters.push_back(id);
  return {rules, cluster_.voters, times.request_timeout, times.retry_backoff, [this] {
            apply_committed();
            follow_role();
          }};
}

void KraftServer::start() {
  raft_.start();
  if (!raft_.quorum().is_controller()) return;
  node_.spawn("controller-acceptor", [this] { accept(); });
  if (cluster_.has_dynamic_voters && cluster_.joins_automatically)
    node_.spawn("raft-auto-join", [this] { join_voters(); });
}

// K-KR-54: first it removes the voter that it was on its previous disk.
void KraftServer::join_voters() {
  const Quorum& quorum = raft_.quorum();
  ControllerLink link(node_);
  while (true) {
    node_.sleep_for(config_.kraft.fetch_timeout);
    if (quorum.is_voter() || quorum.role() != Role::follower) continue;
    ChangeVoter change{config_.broker_id, true};
    for (const auto& voter : quorum.voters()) {
      if (voter.id == change.id) change = {voter.id, false, voter.directory};
    }
    link.call<ControllerReply>(cluster_.voters.at(quorum.election().leader), change,
                               config_.kraft.request_timeout);
  }
}

void KraftServer::apply_committed() {
  const auto& log = raft_.quorum().log();
  const auto before = changed_end_;
  if (applied_end_ < log.start()) {
    state_ = {};
    state_.apply(batch_in(log.snapshot.data));
    applied_end_ = changed_end_ = log.start();
    node_.record(SnapshotLoaded{config_.broker_id, applied_end_});
    show_step(node_, MetadataAdopted{{}, applied_end_, state_});
  }
  for (; applied_end_ < raft_.quorum().high_watermark(); ++applied_end_) {
    const Entry& entry = log.at(applied_end_);
    node_.record(EntryCommitted{config_.broker_id, applied_end_, entry.epoch, crc32c(entry.data)});
    constexpr std::int64_t no_op_bytes = 72;  // of a real batch with one NoOpRecord
    bytes_since_snapshot_ += no_op_bytes + std::ssize(entry.data);
    if (entry.data.empty()) continue;
    const auto [decoded, is_new] = cluster_.decoded_batches.try_emplace(entry.data);
    if (is_new) decoded->second = batch_in(entry.data);
    const auto& batch = decoded->second;
    show_step(node_, MetadataReplayed{{}, applied_end_, batch});
    cluster_.trace.on_committed(node_, config_, applied_end_, ControllerEpoch(entry.epoch), state_,
                                batch);
    state_.apply(batch);
    changed_end_ = applied_end_ + 1;
  }
  if (changed_end_ != before) state_changed_.notify_all();
  const auto interval = config_.kraft.snapshot_interval;
  if (bytes_since_snapshot_ < config_.kraft.snapshot_bytes &&
      (interval == Duration{} || node_.now() - last_snapshot_ < interval))
    return;
  bytes_since_snapshot_ = 0;
  last_snapshot_ = node_.now();
  node_.spawn("metadata-snapshot", [this] {
    raft_.step([this](Quorum& quorum) {
      quorum.compact(applied_end_, wire::to_stored(state_.snapshot()));
    });
  });
}

void KraftServer::follow_role() {
  const Quorum& quorum = raft_.quorum();
  if (active_ && quorum.role() != Role::leader) {
    active_.reset();
    node_.record(
        ControllerResigned{config_.broker_id, active_epoch_, "it no longer leads the quorum"});
  } else if (!active_ && (quorum.has_committed_epoch() ||
                          (quorum.role() == Role::resigned &&
                           activation_mistakes(node_).activates_when_resigned))) {
    const ActiveController::Mistakes mistakes{
        .starts_without_sessions = node_.has(no_sessions_at_activation),
        .registration_keeps_partitions = node_.has(registration_keeps_partitions),
        .keeps_elr = node_.has(elr_kept),
        .moves_shutdown_offset = node_.has(shutdown_offset_moves),
        .ends_moves_early = node_.has(reassignment_ends_early),
        .ignores_unclean_shutdowns = node_.has(unclean_shutdown_ignored)};
    active_ = std::make_unique<ActiveController>(config_, mistakes, state_, node_.now(),
                                                 sim::Random(node_.random().next()));
    active_epoch_ = ControllerEpoch(quorum.election().epoch);
    node_.record(ControllerElected{config_.broker_id, active_epoch_});
    show_step(node_, MetadataAdopted{{}, quorum.log().end(), state_, true});
    run_ticks();
  }
}

void KraftServer::run_ticks() {
  const auto every = [this](std::string_view task, Duration interval, std::function<void()> work) {
    node_.spawn(task, [this, interval, work = std::move(work), epoch = active_epoch_] {
      for (node_.sleep_for(interval); active_ && active_epoch_ == epoch; node_.sleep_for(interval))
        work();
    });
  };
  every("controller-sessions", config_.kraft.session_timeout / 8,
        [this] { write(&ActiveController::tick); });
  if (config_.kraft.idle_interval > Duration{})
    every("controller-no-op", config_.kraft.idle_interval,
          [this] { write([](ActiveController&) {}, true); });
}

std::int64_t KraftServer::write(const std::function<void(ActiveController&)>& decide,
                                bool even_nothing) {
  std::int64_t end = -1;
  raft_.step([&](Quorum& quorum) {
    if (!active_) return;
    active_->begin(node_.now(), quorum.log().end());
    decide(*active_);
    const auto batch = active_->take_batch();
    if (!even_nothing)
      show_step(node_,
                ControllerDecided{{}, config_, batch, quorum.log().end(), quorum.election().epoch});
    if (batch != MetadataBatch{}) quorum.append(wire::to_stored(batch));
    if (even_nothing) quorum.append({});
    end = quorum.log().end();
  });
  return end;
}

// Kafka's controller queue is FIFO, but requests that wait for a stalled disk here resume in any order. A dead process's registration must not replace that of its successor.
bool KraftServer::is_overtaken(const sim::Payload& request, std::int64_t arrival) {
  const auto* registration = request.as<BrokerRegistration>();
  if (registration == nullptr) return false;
  auto& latest = registration_arrivals_[registration->broker.id];
  latest = std::max(latest, arrival);
  return arrival < latest;
}

// Even a refusal rests on uncommitted records, and waits for them (K-INV-34).
ControllerReply KraftServer::handle(const sim::Payload& request) {
  if (active_ && request.as<DescribeQuorumRequest>() != nullptr)
    return {.quorum = raft_.describe()};
  if (const auto* change = request.as<ChangeVoter>(); active_ && change != nullptr)
    return {raft_.change_voters(*change)};
  if (const auto* add = request.as<AddRaftVoterRequest>(); active_ && add != nullptr)
    return {raft_.change_voters(
        {add->voter_id, true, raft_.directory_number(add->voter_id, add->voter_directory_id)},
        add->ack_when_committed)};
  if (const auto* remove = request.as<RemoveRaftVoterRequest>(); active_ && remove != nullptr)
    return {raft_.change_voters(
        {remove->voter_id, false,
         raft_.directory_number(remove->voter_id, remove->voter_directory_id)})};
  const auto arrival = ++arrivals_;
  ControllerReply reply;
  const auto end = write([&](ActiveController& controller) {
    show_step(node_, ControllerAsked{{}, request, reply});
    if (is_overtaken(request, arrival)) {
      reply = {ErrorCode::duplicate_broker_registration};
      return;
    }

    reply = dispatch_to<BrokerHeartbeat, BrokerRegistration, AlterPartitionRequest, AllocateIds,
                        CreateTopic, DeleteTopic, GrowTopic, ReadConfig, ConfigRecord, ElectLeader,
                        Reassign>(controller, request);
  });
  const auto is_deposed = [this, end, epoch = active_epoch_] {
    return end < 0 || !active_ || active_epoch_ != epoch;
  };
  raft_.changed().wait_until([&] { return is_deposed() || applied_end_ >= end; });
  node_.yield(before_controller_answer);
  if (is_deposed()) {
    if (end >= 0) node_.probe(deposed_while_writing);
    return {ErrorCode::not_controller};
  }
  reply.metadata_end = changed_end_;
  return reply;
}

void KraftServer::accept() {
  auto listener = node_.listen(controller_port);
  if (!listener) node_.exit(format("it cannot listen at port {}", controller_port));
  std::map<std::string, std::int64_t> connections;
  while (auto accepted = listener->accept()) {
    const auto connection = std::make_shared<sim::Connection>(std::move(*accepted));
    const std::string host = connection->peer().host;
    node_.spawn(format("controller-connection-{}-{}", host, ++connections[host]),
                [this, connection] { serve(*connection); });
  }
}

void KraftServer::serve(sim::Connection& connection) {
  while (const auto request = connection.receive(config_.connections_max_idle)) {
    const auto* of_raft = request->as<RaftRequest>();
    auto response =
        of_raft != nullptr ? sim::Payload(raft_.handle(*of_raft)) : sim::Payload(handle(*request));
    if (of_raft != nullptr) {
      show_step(node_, RaftResponseSent{{}, *of_raft, *response.as<RaftResponse>()});
    } else {
      show_step(node_, ControllerAnswered{{}, *request, *response.as<ControllerReply>()});
    }
    if (!connection.send(std::move(response))) return;
  }
}

ErrorCode request_voter_change(sim::Node& node, const std::vector<std::string>& hosts,
                               const ChangeVoter& change) {
  ControllerLink link(node);
  for (const Instant deadline = node.now() + 30s; node.now() < deadline; node.sleep_for(100ms)) {
    for (const auto& host : hosts) {
      const auto reply = link.call<ControllerReply>(host, change, 5s);
      if (reply && reply->error != ErrorCode::not_controller) return reply->error;
    }
  }
  return ErrorCode::request_timed_out;
}

void run_controller(sim::Node& node, const BrokerConfig& config, KraftCluster& cluster) {
  const auto server = std::make_unique<KraftServer>(node, config, cluster);
  server->start();
  while (true) node.sleep_for(sim::forever);
}

}  // namespace logquake::kafka::kraft
