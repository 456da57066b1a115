#include "scenarios/platform/ledger/client_states.h"

#include "models/client/facts.h"
#include "models/database/replication_facts.h"
#include "models/services/facts.h"
#include "models/streams/facts.h"
#include "scenarios/common/nodes.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"
#include "sim/base/phrase.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario::ledger {

ClientStates::ClientStates(const KafkaPlan& plan, const Pipeline& pipeline) {
  int producers = 0;
  for (const auto& link : pipeline.links) {
    if (link.kind == Link::Kind::connector || link.kind == Link::Kind::program) continue;
    if (!contains(titles_, link.title)) titles_.push_back(link.title);
    // Those of the `produce` workloads come first.
    if (link.kind == Link::Kind::producer && !link.producers.empty() &&
        producers < std::ssize(plan.produce))
      workloads_[format("producer-{}", ++producers)] = link.title;
  }
  int members = 0;
  for (const auto& group : plan.consume) {
    for (int each = 0; each < group.members; ++each)
      workloads_[format("consumer-{}", ++members)] =
          Phrase("group {}", group.workload.config.at("group.id"));
  }
  for (const auto& [node, title] : workloads_) history_.start(title, node);
}

void ClientStates::on_fact(const sim::TraceEvent& event) {
  event.subscribe_to<kafka::client::RecordAcknowledged, kafka::client::OffsetCommitted,
                     sim::NodeExited, services::InstanceReady, services::WorkEnded,
                     services::RecordHandled, services::ListenerStopped, streams::StateChanged,
                     streams::ThreadFailed, streams::TasksCommitted, database::ReplicaSteered,
                     database::ReplicaFailed, database::GroupRelayed, database::GroupApplied>();
  if (event.as<kafka::client::RecordAcknowledged>() != nullptr ||
      event.as<kafka::client::OffsetCommitted>() != nullptr) {
    if (!history_.has_had_errors()) return;
    if (const auto own = workloads_.find(event.node_name); own != workloads_.end())
      history_.succeed(own->second, own->first);
  } else if (const auto* exited = event.as<sim::NodeExited>()) {
    // Its supervisor starts it again.
    if (const auto own = workloads_.find(exited->node);
        own != workloads_.end() && exited->why != orderly_exit)
      history_.set_error(own->second, own->first, report::LinkState::retrying,
                         Phrase("{} exited: {}", exited->node, exited->why), event);
  } else {
    on_application_fact(event);
    on_replica_fact(event);
  }
}

void ClientStates::on_application_fact(const sim::TraceEvent& event) {
  using enum report::LinkState;
  const std::string node(event.node_name);
  if (const auto* ready = event.as<services::InstanceReady>()) {
    history_.start("service " + ready->service, node);
  } else if (const auto* ended = event.as<services::WorkEnded>()) {
    // Requests and jobs have no backlog.
    if (!ended->failure.empty() && !ended->record.partition.empty())
      history_.set_error(Phrase("service {}", ended->service), node, retrying,
                         Phrase("its handler fails: {}", ended->failure), event);
  } else if (const auto* handled = event.as<services::RecordHandled>()) {
    if (history_.has_had_errors()) history_.succeed("service " + handled->service, node);
  } else if (const auto* stopped = event.as<services::ListenerStopped>()) {
    history_.set_error(Phrase("service {}", stopped->service), node, failed,
                       Phrase("the listener on {} got {}", node, stopped->error), event);
  } else if (const auto* changed = event.as<streams::StateChanged>()) {
    history_.start("streams " + changed->application, node);
    if (changed->to == "ERROR")
      history_.set_error(Phrase("streams {}", changed->application), node, failed,
                         Phrase("{} is in the state ERROR: {}", node, changed->why), event);
  } else if (const auto* thread = event.as<streams::ThreadFailed>()) {
    history_.set_error(Phrase("streams {}", thread->application), node, retrying,
                       Phrase("a thread of {} failed: {}", node, thread->why), event);
  } else if (const auto* committed = event.as<streams::TasksCommitted>()) {
    history_.succeed("streams " + committed->application, node);
  }
}

// A replica's link has the name of its node, as its flow does.
void ClientStates::on_replica_fact(const sim::TraceEvent& event) {
  using enum report::LinkState;
  const std::string node(event.node_name);
  if (const auto* steered = event.as<database::ReplicaSteered>()) {
    if (!contains(titles_, node)) titles_.push_back(node);
    if (steered->runs || steered->primary.empty()) history_.remove(node);
  } else if (const auto* error = event.as<database::ReplicaFailed>()) {
    history_.set_error(node, node, error->stops ? failed : retrying,
                       Phrase("replication error {}: {}", error->number, error->message), event);
  } else if (event.as<database::GroupRelayed>() != nullptr ||
             event.as<database::GroupApplied>() != nullptr) {
    history_.succeed(node, node);
  }
}

std::vector<report::LinkStatus> ClientStates::links() const {
  std::vector<report::LinkStatus> all;
  for (const auto& title : titles_) all.push_back(history_.status(title));
  return all;
}

}  // namespace logquake::scenario::ledger
