#include "scenarios/zookeeper/checkers/steps/server_steps.h"

#include <set>
#include <utility>

#include "harness/scenario/run_facts.h"
#include "models/zookeeper/ensemble_facts.h"
#include "models/zookeeper/facts.h"
#include "sim/base/phrase.h"
#include "sim/node.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario::zookeeper_steps {

void WatchedServer::fail(std::string_view clause, std::string_view deed) {
  if (!wrong) wrong = {std::string(clause), std::string(deed)};
}

bool WatchedServer::is_voter(zookeeper::ServerId server) const {
  const auto* line = plan.settings.server(server);
  return line != nullptr && !line->is_observer;
}

bool WatchedServer::is_quorum(const std::function<bool(zookeeper::ServerId)>& includes) const {
  std::set<std::string> nodes;
  for (const auto& server : plan.settings.servers) {
    if (includes(server.id)) nodes.insert(server.host);
  }
  return plan.ensemble.is_quorum(nodes);
}

ServerSteps::ServerSteps(ZookeeperPlan plan, std::string clause, MakeRules make)
    : plan_(std::move(plan)), clause_(std::move(clause)), make_(std::move(make)) {}

void ServerSteps::on_fact(const sim::TraceEvent& event, Findings& /*findings*/) {
  event.subscribe_to<PhaseBegan, sim::Buggified, sim::NodeStarted, zookeeper::ElectionDecided,
                     zookeeper::ElectionStarted, zookeeper::EpochAdopted, zookeeper::EpochPromised,
                     zookeeper::EpochProposed, zookeeper::EpochsRead, zookeeper::HistoryReplaced,
                     zookeeper::LeaderEstablished, zookeeper::LogSynced, zookeeper::ServerRecovered,
                     zookeeper::ServingStarted, zookeeper::ServingStopped,
                     zookeeper::SessionExpired, zookeeper::SnapshotTaken,
                     zookeeper::TransactionAppended, zookeeper::TransactionCommitted,
                     zookeeper::TransactionDelivered, zookeeper::TransactionProposed>();
  if (event.kind().starts_with("step.")) return on_step(event);
  history_.on_fact(event);
  if (evidence_ || history_->is_lost()) return;
  if (culprit_ == nullptr && event.as<sim::NodeStarted>() != nullptr) start(event);
  if (auto* process = process_of(event.node)) {
    process->rules->on_fact(event);
    if (process->server.wrong) culprit_ = process;
  }
  if (culprit_ == nullptr) return;
  evidence_ = event.id;
  wrong_at_ = event.at;
}

void ServerSteps::on_step(const sim::TraceEvent& step) {
  auto* process = process_of(step.node);
  if (process == nullptr || history_->is_lost()) return;
  process->server.now = step.machine != nullptr ? step.machine->now() : step.at;
  if (process->rules->on_step(step)) ++steps_;
  if (process->server.wrong) culprit_ = process;
}

void ServerSteps::at_end(const Ending& ending, Findings& findings) {
  // Trace events alone prove nothing here.
  if (!evidence_ || steps_ == 0) return findings.checked(clause_, steps_, "steps");
  const auto& wrong = culprit_->server.wrong;
  if (!wrong || ending.pending.size() > ending.excused.size()) return;
  const auto time = std::chrono::round<std::chrono::milliseconds>(wrong_at_.time_since_epoch());
  findings.violation(wrong->clause,
                     Phrase("at about {}, {} {}", time, culprit_->name, wrong->message),
                     {*evidence_});
}

void ServerSteps::start(const sim::TraceEvent& event) {
  const auto* member = plan_.ensemble.find(event.node_name);
  if (member == nullptr) return;
  const auto index = static_cast<std::size_t>(event.node.value());
  if (index >= processes_.size()) processes_.resize(index + 1);
  const zookeeper::ServerId id(static_cast<std::int32_t>(member->id));
  processes_[index] = std::make_unique<Process>(Process{member->node, {plan_, id}});
  processes_[index]->rules = make_(processes_[index]->server);
}

ServerSteps::Process* ServerSteps::process_of(sim::NodeId node) {
  const auto index = static_cast<std::size_t>(node.value());
  return culprit_ == nullptr && index < processes_.size() ? processes_[index].get() : nullptr;
}

}  // namespace logquake::scenario::zookeeper_steps
