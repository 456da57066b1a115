// C-CFG-9, C-HRD-8, C-INV-35, C-EOS-3, 4: the order of writes to the config topic, and of the
// steps that depend on them.
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>

#include "models/client/transaction_facts.h"
#include "models/connect/facts.h"
#include "models/connect/group_facts.h"
#include "scenarios/common/checker_factory.h"
#include "scenarios/connect/checkers/steps/step_checkers.h"
#include "scenarios/connect/views/applied_configs.h"
#include "sim/base/format.h"
#include "sim/base/phrase.h"
#include "sim/trace/kernel_facts.h"
#include "sim/trace/shared_view.h"

namespace logquake::scenario {
namespace {

class ConfigWritesAreAllowed : public SelectiveChecker {
 public:
  explicit ConfigWritesAreAllowed(const connect::WorkerConfig& worker)
      : settings_(worker),
        configs_("", AppliedConfigs(worker.config_topic.name, worker.group_id)) {}

  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    event.subscribe_to<sim::NodeStarted, kafka::client::RecordSent,
                       kafka::client::RecordAcknowledged, kafka::client::PositionSet,
                       kafka::client::TransactionsInitializing, connect::GroupJoined,
                       connect::CoordinatorLost, connect::RequestAnswered,
                       kafka::client::ProducerStarted, connect::TaskStarted>();
    configs_.on_fact(event);
    if (const auto* sent = event.as<kafka::client::RecordSent>()) {
      if (sent->partition.topic == settings_.config_topic.name &&
          sent->client.starts_with(configs_->client()))
        worker_of(event).sends[{sent->session, sent->send}] = {
            worker_of(event).done, configs_->of(event.node_name).connectors};
    } else if (const auto* acked = event.as<kafka::client::RecordAcknowledged>()) {
      if (acked->partition.topic == settings_.config_topic.name)
        check_write(*acked, event, findings);
    } else if (const auto* started = event.as<sim::NodeStarted>()) {
      workers_.erase(started->node);
    } else if (const auto* joined = event.as<connect::GroupJoined>()) {
      worker_of(event).done.is_leader = joined->leader == joined->worker;
    } else if (event.as<connect::CoordinatorLost>() != nullptr) {
      worker_of(event).done.is_leader = false;
    } else if (const auto* answered = event.as<connect::RequestAnswered>()) {
      check_answer(*answered, event, findings);
    } else if (settings_.is_exactly_once) {
      check_fencing(event, findings);
    }
  }
  void at_end(const Ending&, Findings&) override {}

 private:
  using Kind = AppliedConfigs::Record::Kind;
  using Connectors = std::map<std::string, AppliedConfigs::Connector>;
  struct Done {
    bool is_leader = true;         // a single worker never joins a group
    connect::Work task_records;    // acknowledged since their connector's last commit record
    std::set<std::string> fenced;  // transactional ids, since their last fencing record
  };
  /// A send shows only digests, so it is judged when the broker has shown its content.
  struct Send {
    Done done;
    Connectors connectors;
  };
  struct Launch {
    Connectors connectors;  // when the task created its producer
    sim::EventId initialized{};
  };
  struct Worker {
    Done done;
    std::map<std::pair<std::int64_t, std::int64_t>, Send> sends;
    std::map<std::string, Launch> launches;  // by client.id
    sim::EventId read_configs;
  };

  Worker& worker_of(const sim::TraceEvent& event) { return workers_[std::string(event.node_name)]; }

  void check_write(const kafka::client::RecordAcknowledged& fact, const sim::TraceEvent& event,
                   Findings& findings) {
    Worker& worker = worker_of(event);
    auto sent = worker.sends.extract({fact.session, fact.send});
    const auto* record = configs_->find(fact.key_digest, fact.value_digest);
    is_blind_ |= record == nullptr;  // acks=0
    if (!sent || record == nullptr || is_blind_) return;
    ++acknowledged_[record->kind];
    if (record->kind == Kind::target) return;  // any worker may pause and resume
    const auto& name = record->connector;
    const Done& done = sent.mapped().done;
    if (!done.is_leader ||
        (settings_.has_transactional_leader && fact.client == configs_->client()))
      findings.violation(
          "C-HRD-8", Phrase("{} writes a config record of {} {}", event.node_name, name,
                            done.is_leader ? Phrase("without the leader's transactional producer")
                                           : Phrase("although it is not the leader")));
    if (record->kind == Kind::task) worker.done.task_records.insert({name, record->number});
    for (int task = 0; record->kind == Kind::commit && task < record->number; ++task) {
      worker.done.task_records.erase({name, task});
      if (!done.task_records.contains({name, task}))
        findings.violation(
            "C-CFG-9",
            Phrase("{} commits task {}-{} before Kafka has acknowledged its configuration",
                   event.node_name, name, task));
    }
    if (record->kind != Kind::fencing || !configs_->of(event.node_name).is_known) return;
    const int before = sent.mapped().connectors[name].fenced_tasks;
    if (before == 1 && record->number == 1) return;  // the task fences its predecessor itself
    for (int task = 0; task < before; ++task) {
      const auto id = format("{}-{}-{}", settings_.group_id, name, task);
      worker.done.fenced.erase(id);
      if (!done.fenced.contains(id))
        findings.violation("C-EOS-3",
                           Phrase("{} writes the fencing record of {} without having fenced {}",
                                  event.node_name, name, id));
    }
  }

  /// The record that a successful request needs.
  static Kind record_for(const connect::RequestAnswered& fact) {
    const auto path = std::string_view(fact.path).substr(0, fact.path.find('?'));
    if (!path.starts_with("/connectors") || fact.status / 100 != 2) return Kind::other;
    if (fact.status == 201 || (fact.method == "DELETE" && fact.status == 204))
      return Kind::connector;
    if (fact.method != "PUT") return Kind::other;
    if (path.ends_with("/config")) return Kind::connector;
    return path.ends_with("/pause") || path.ends_with("/resume") || path.ends_with("/stop")
               ? Kind::target
               : Kind::other;
  }

  // A forwarded request counts where it arrived first.
  void check_answer(const connect::RequestAnswered& fact, const sim::TraceEvent& event,
                    Findings& findings) {
    const Kind kind = record_for(fact);
    if (kind == Kind::other || is_blind_ || fact.path.find("forward=") != std::string::npos) return;
    if (++answers_[kind] > acknowledged_[kind])
      findings.violation(
          "C-INV-35",
          Phrase("{} answers {} {} with {} before Kafka has acknowledged the config record",
                 event.node_name, fact.method, fact.path, fact.status));
  }

  void check_fencing(const sim::TraceEvent& event, Findings& findings) {
    if (const auto* producer = event.as<kafka::client::ProducerStarted>()) {
      worker_of(event).launches[producer->client] = {configs_->of(event.node_name).connectors};
    } else if (const auto* set = event.as<kafka::client::PositionSet>()) {
      if (set->client == configs_->client()) worker_of(event).read_configs = event.id;
    } else if (const auto* init = event.as<kafka::client::TransactionsInitializing>()) {
      if (init->client.starts_with("connector-worker-adminclient-")) {
        worker_of(event).done.fenced.insert(init->transactional_id);
      } else {
        worker_of(event).launches[init->client].initialized = event.id;
      }
    } else if (const auto* started = event.as<connect::TaskStarted>()) {
      check_start(*started, event, findings);
    }
  }

  void check_start(const connect::TaskStarted& fact, const sim::TraceEvent& event,
                   Findings& findings) {
    if (fact.type != "source" || !configs_->of(event.node_name).is_known) return;
    Worker& worker = worker_of(event);
    const auto task = format("{}-{}", fact.connector, fact.task);
    const auto launch = worker.launches.extract("connector-producer-" + task);
    if (!launch) return;  // its client.id is overridden
    if (!configs_->may_be_fenced_after(fact.connector,
                                       launch.mapped().connectors[fact.connector].commit_offset))
      findings.violation(
          "C-EOS-3",
          Phrase("task {} starts before the fencing record of its generation is written", task));
    if (worker.read_configs < launch.mapped().initialized)
      findings.violation(
          "C-EOS-4",
          Phrase("task {} starts without reading the config topic after it has its producer epoch",
                 task),
          {launch.mapped().initialized});
  }

  connect::WorkerConfig settings_;
  sim::SharedView<AppliedConfigs> configs_;
  std::map<std::string, Worker> workers_;
  std::map<Kind, std::int64_t> acknowledged_;
  std::map<Kind, std::int64_t> answers_;
  bool is_blind_ = false;
};

}  // namespace

CheckerFactory config_writes_are_allowed(const connect::WorkerConfig& worker) {
  return factory_of<ConfigWritesAreAllowed>("config-writes-are-allowed", worker);
}

}  // namespace logquake::scenario
