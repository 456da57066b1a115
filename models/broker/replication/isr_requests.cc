#include "models/broker/replication/isr_requests.h"

#include <algorithm>
#include <utility>

#include "models/broker/leader_facts.h"
#include "models/broker/replication_probes.h"
#include "sim/base/format.h"

namespace logquake::kafka {
namespace {

constexpr Duration after_a_refusal = 50ms;        // K-ISR-5
constexpr Duration without_a_controller = 100ms;  // Kafka 3.7, NodeToControllerRequestThread

}  // namespace

IsrRequests::IsrRequests(sim::Node& node, const BrokerConfig& config, const MetadataImage& metadata,
                         std::function<BrokerEpoch()> broker_epoch)
    : node_(node),
      config_(config),
      metadata_(metadata),
      broker_epoch_(std::move(broker_epoch)),
      submitted_(node, "an ISR change") {}

void IsrRequests::start() {
  node_.spawn("isr-requests", [this] { run(); });
}

void IsrRequests::submit(Partition& partition, const IsrProposal& proposal) {
  Change change{&partition, proposal, node_.cause(), {}};
  for (const BrokerId member : proposal.isr)
    change.members.push_back({member, metadata_.epoch_of(member)});
  unsent_.insert_or_assign(partition.id(), std::move(change));
  submitted_.notify_all();
}

void IsrRequests::run() {
  while (true) {
    submitted_.wait_until([this] { return !unsent_.empty(); });
    node_.yield(before_isr_write);
    auto changes = std::exchange(unsent_, {});
    std::erase_if(changes, [](const auto& entry) {  // another term has begun meanwhile
      return !entry.second.partition->replica().is_in_flight(entry.second.proposal);
    });
    if (changes.empty()) continue;
    node_.set_cause(changes.begin()->second.cause);
    const auto response = ask(request_for(changes));
    if (response) take(*response, changes);
    if (changes.empty()) continue;
    unsent_.merge(changes);  // what was submitted since is newer, and stays
    node_.sleep_for(response ? after_a_refusal : without_a_controller);
  }
}

AlterPartitionRequest IsrRequests::request_for(const Changes& changes) const {
  AlterPartitionRequest request{.broker_id = config_.broker_id, .broker_epoch = broker_epoch_()};
  for (const auto& [id, change] : changes) {
    const Uuid& topic = change.partition->topic_id();
    if (request.topics.empty() || request.topics.back().topic_id != topic)
      request.topics.push_back({.topic_id = topic});
    AlterPartitionPartition asked{.partition_index = id.partition,
                                  .leader_epoch = change.proposal.leader_epoch,
                                  .partition_epoch = change.proposal.partition_epoch};
    asked.new_isr_with_epochs = change.members;
    request.topics.back().partitions.push_back(std::move(asked));
  }
  return request;
}

std::optional<AlterPartitionResponse> IsrRequests::ask(AlterPartitionRequest request) {
  if (transport_) return transport_(request);
  if (!controller_) {
    const auto address = metadata_.controller_address();
    if (!address) return std::nullopt;
    controller_ = std::make_unique<Channel>(
        node_, Channel::Options{.address = *address, .client_id = format("{}", config_.broker_id)});
  }
  auto response = controller_->call(std::move(request), config_.controller_socket_timeout);
  if (response && response->error_code != ErrorCode::not_controller) return std::move(*response);
  controller_.reset();
  return std::nullopt;
}

void IsrRequests::take(const AlterPartitionResponse& response, Changes& changes) {
  node_.yield(before_isr_answer);
  for (const auto& topic : response.topics) {
    // They are in the order of their topics' names.
    const auto first = std::ranges::find(changes, topic.topic_id, [](const auto& entry) {
      return entry.second.partition->topic_id();
    });
    if (first == changes.end()) continue;
    const std::string name = first->first.topic;
    for (const auto& result : topic.partitions) {
      const auto change = changes.find({name, result.partition_index});
      if (change != changes.end() && take(result, change->second)) changes.erase(change);
    }
  }
}

bool IsrRequests::take(const AlterPartitionPartitionResult& result, const Change& change) {
  node_.set_cause(change.cause);
  switch (result.error_code) {
    case ErrorCode::none:
      change.partition->on_isr_stored(change.proposal, result.partition_epoch);
      return true;
    case ErrorCode::ineligible_replica:
    case ErrorCode::operation_not_attempted:
      change.partition->on_isr_refused(change.proposal);
      return true;
    // An earlier try may have been stored. So it stays in flight, and its additions count, until the
    // controller's newer state arrives.
    case ErrorCode::fenced_leader_epoch:
    case ErrorCode::invalid_update_version:
      node_.probe(isr_write_conflicted);
      return true;
    case ErrorCode::unknown_topic_or_partition:
    case ErrorCode::unknown_topic_id:
      if (transport_) return true;  // the topic is deleted
      node_.record(IsrChangeAbandoned{change.partition->id(), config_.broker_id,
                                      change.proposal.leader_epoch, controller_->address().host});
      return true;
    case ErrorCode::new_leader_elected:
    case ErrorCode::invalid_request:
      return true;
    default:
      return false;
  }
}

}  // namespace logquake::kafka
