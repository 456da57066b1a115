#include "models/broker/kraft/kraft_control_plane.h"

#include <algorithm>

namespace logquake::kafka::kraft {

namespace {

CreateTopic creation_of(const TopicRecord& topic, const TopicAssignment& assignment,
                        const TopicSettings& settings) {
  CreateTopic request{topic, ConfigRecord::of(topic_entity(topic.name), settings)};
  for (const auto& [index, replicas] : assignment.partitions)
    request.partitions.push_back({topic.name, index, replicas});
  return request;
}

}  // namespace

KraftControlPlane::KraftControlPlane(sim::Node& node, const BrokerConfig& config,
                                     const KraftCluster& cluster, KraftServer& server)
    : node_(node),
      config_(config),
      cluster_(cluster),
      server_(server),
      incarnation_{node.random().next(), node.random().next()} {}

Outcome<ControllerReply> KraftControlPlane::ask(const sim::Payload& request, Duration patience) {
  if (idle_links_.empty()) idle_links_.push_back(std::make_unique<ControllerLink>(node_));
  auto link = std::move(idle_links_.back());
  idle_links_.pop_back();
  for (const Instant deadline = node_.now() + patience; node_.now() < deadline;
       node_.sleep_for(100ms)) {
    const BrokerId leader = server_.raft().quorum().election().leader;
    if (leader == no_broker) continue;
    auto reply = link->call<ControllerReply>(
        cluster_.voters.at(leader), request,
        std::min(deadline - node_.now(), config_.controller_socket_timeout));
    if (!reply || reply->error == ErrorCode::not_controller) continue;
    idle_links_.push_back(std::move(link));
    if (reply->error != ErrorCode::none) return Error{reply->error, reply->message};
    return std::move(*reply);
  }
  return Error{ErrorCode::request_timed_out, "no active controller answers"};
}

// Handlers validate against this broker's metadata, so it should show the write before the next one.
Outcome<ControllerReply> KraftControlPlane::forward(const sim::Payload& request) {
  auto reply = ask(request, 60s);
  if (reply)
    server_.state_changed().wait_until([&] { return server_.applied_end() >= reply->metadata_end; },
                                       config_.kraft.fetch_timeout);
  return reply;
}

Outcome<> KraftControlPlane::order(const sim::Payload& request) {
  if (const auto reply = forward(request); !reply) return reply.error();
  return {};
}

template <class Request>
RaftVoterResponse KraftControlPlane::forward_voter_change(const Request& request) {
  if (request.cluster_id.value_or(cluster_.cluster_id) != cluster_.cluster_id)
    return {.error_code = ErrorCode::inconsistent_cluster_id};
  if (request.voter_id < BrokerId(0) || request.voter_directory_id.is_none())
    return {0, ErrorCode::invalid_request, "The request has no valid voter id and directory id."};
  const auto reply = forward(request);
  return {.error_code = reply ? ErrorCode::none : reply.error().code};
}

RaftVoterResponse KraftControlPlane::change_voters(const AddRaftVoterRequest& request) {
  if (std::ranges::count(request.listeners, "CONTROLLER", &QuorumListener::name) == 0)
    return {0, ErrorCode::invalid_request, "The request has no CONTROLLER listener."};
  // A broker is an observer too, but has no controller listener at which the leader could reach it.
  if (!cluster_.voters.contains(request.voter_id))
    return {0, ErrorCode::request_timed_out,
            format("Node {} is not a controller.", request.voter_id)};
  return forward_voter_change(request);
}

RaftVoterResponse KraftControlPlane::change_voters(const RemoveRaftVoterRequest& request) {
  return forward_voter_change(request);
}

DescribeQuorumResponse KraftControlPlane::describe_quorum(const DescribeQuorumRequest& request,
                                                          std::int16_t version) {
  const auto reply = forward(request);
  if (!reply) return {reply.error().code};
  DescribeQuorumResponse response{.topics = {{"__cluster_metadata", {reply->quorum}}}};
  for (const auto& [id, host] : cluster_.voters) {
    const auto& voters = reply->quorum.current_voters;
    if (version >= 2 && std::ranges::count(voters, id, &QuorumReplica::replica_id) > 0)
      response.nodes.push_back({id, {{"CONTROLLER", host, controller_port}}});
  }
  return response;
}

Outcome<BrokerEpoch> KraftControlPlane::enroll(BrokerId self, const BrokerEndpoint& endpoint) {
  const auto reply =
      ask(BrokerRegistration{{self, {}, incarnation_, endpoint.host, endpoint.port, endpoint.rack},
                             previous_epoch},
          config_.kraft.heartbeat_interval);
  if (!reply) return reply.error();
  return epoch_ = BrokerEpoch(reply->value);
}

Outcome<Racks> KraftControlPlane::enrolled_brokers() { return brokers_for(0); }

Outcome<Racks> KraftControlPlane::brokers_for(std::size_t replicas) {
  return server_.state().placeable(replicas);
}

Outcome<std::vector<std::string>> KraftControlPlane::topic_names() {
  std::vector<std::string> names;
  for (const auto& [name, id] : server_.state().topics) names.push_back(name);
  return names;
}

Outcome<TopicPresence> KraftControlPlane::presence_of(const std::string& topic) {
  return server_.state().topics.contains(topic) ? TopicPresence::present : TopicPresence::absent;
}

Outcome<> KraftControlPlane::add_topic(const std::string& topic, const TopicAssignment& assignment,
                                       const TopicSettings& settings) {
  return order(creation_of({topic, assignment.topic_id}, assignment, settings));
}

Outcome<> KraftControlPlane::add_missing_topic(const std::string& topic,
                                               const TopicAssignment& assignment,
                                               const TopicSettings& settings) {
  // The client's Metadata request does not wait for the controller.
  if (!being_created_.insert(topic).second) return {};
  node_.spawn("create-topic", [this, request = creation_of({topic, assignment.topic_id, true},
                                                           assignment, settings)] {
    (void)order(request);
    being_created_.erase(request.topic.name);
  });
  return {};
}

Outcome<> KraftControlPlane::delete_topic(const std::string& topic) {
  return order(DeleteTopic{topic});
}

Outcome<TopicSettings> KraftControlPlane::settings_of(const std::string& topic) {
  return server_.state().settings_at(topic_entity(topic));
}

Outcome<TopicSettings> KraftControlPlane::settings_at(const std::string& entity) {
  const auto reply = forward(ReadConfig{entity});
  if (!reply) return reply.error();
  return reply->config.values();
}

Outcome<> KraftControlPlane::change_settings(const std::string& entity,
                                             const TopicSettings& settings) {
  return order(ConfigRecord::of(entity, settings));
}

Outcome<std::optional<std::int32_t>> KraftControlPlane::alter_partition(
    const TopicPartition& /*partition*/, const LeaderAndIsr& /*state*/) {
  return Error{ErrorCode::unsupported_version, "under KRaft only the controller changes an ISR"};
}

Outcome<> KraftControlPlane::announce_altered(const std::vector<TopicPartition>& /*partitions*/) {
  return {};
}

Outcome<ProducerIdBlock> KraftControlPlane::allocate_producer_ids(BrokerId self) {
  const auto reply = ask(AllocateIds{self}, config_.kraft.request_timeout);
  if (!reply) return reply.error();
  return ProducerIdBlock{self, ProducerId(reply->value),
                         ProducerId(reply->value + producer_id_block - 1)};
}

Outcome<std::int32_t> KraftControlPlane::grow(const CreatePartitionsTopic& wanted,
                                              bool validate_only) {
  if (const auto done = order(GrowTopic{wanted, validate_only}); !done) return done.error();
  return wanted.count;
}

LocalController::Elections KraftControlPlane::elect(ElectionType type,
                                                    const std::set<TopicPartition>& partitions) {
  Elections elections;
  for (const auto& partition : partitions) {
    const auto reply = forward(ElectLeader{partition, type == ElectionType::unclean});
    elections.emplace(partition,
                      reply ? Outcome<BrokerId>(BrokerId(static_cast<std::int32_t>(reply->value)))
                            : reply.error());
  }
  return elections;
}

std::map<TopicPartition, Outcome<>> KraftControlPlane::reassign(
    const std::map<TopicPartition, std::optional<Replicas>>& targets) {
  std::map<TopicPartition, Outcome<>> outcomes;
  for (const auto& [partition, target] : targets)
    outcomes[partition] = order(Reassign{partition, target});
  return outcomes;
}

std::optional<std::map<TopicPartition, ReplicaAssignment>> KraftControlPlane::reassignments() {
  std::map<TopicPartition, ReplicaAssignment> moving;
  for (const auto& [id, partition] : server_.state().partitions) {
    if (partition.assignment().is_moving()) moving[id] = partition.assignment();
  }
  return moving;
}

}  // namespace logquake::kafka::kraft
