// C-GRP-3 to 7, 10 to 12. The group coordinator stores every member's metadata and assignment in
// __consumer_offsets, so whole rounds can be judged from its log.
#include <algorithm>
#include <map>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "models/broker/coordinator/group_records.h"
#include "models/broker/facts.h"
#include "models/connect/facts.h"
#include "models/connect/group/group_messages.h"
#include "models/connect/group_facts.h"
#include "models/protocol/internal_topics.h"
#include "models/protocol/wire/record_batch.h"
#include "scenarios/common/checker_factory.h"
#include "scenarios/connect/checkers/steps/step_checkers.h"
#include "scenarios/connect/views/applied_configs.h"
#include "scenarios/kafka/views/topic_identity.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"
#include "sim/base/phrase.h"
#include "sim/trace/kernel_facts.h"
#include "sim/trace/shared_view.h"

namespace logquake::scenario {
namespace {

class RebalancesFollowProtocol : public SelectiveChecker {
 public:
  explicit RebalancesFollowProtocol(const connect::WorkerConfig& worker)
      : settings_(worker),
        configs_("", AppliedConfigs(worker.config_topic.name, worker.group_id)) {}

  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    event.subscribe_to<kafka::BatchAppended, sim::NodeStarted, connect::GroupJoined,
                       connect::Assigned, connect::TaskStarted>();
    configs_.on_fact(event);
    if (const auto* appended = event.as<kafka::BatchAppended>()) {
      if (appended->as_leader && appended->partition.topic == kafka::offsets_topic)
        store(*appended);
    } else if (const auto* node = event.as<sim::NodeStarted>()) {
      workers_.erase(node->node);
    } else if (const auto* joined = event.as<connect::GroupJoined>()) {
      check_join(*joined, event, findings);
    } else if (const auto* assigned = event.as<connect::Assigned>()) {
      check_start(*assigned, event, findings);
    } else if (const auto* started = event.as<connect::TaskStarted>()) {
      check_owned({format("{}-{}", started->connector, started->task)}, event, findings);
    }
  }
  void at_end(const Ending&, Findings&) override {}

 private:
  using Work = connect::Work;
  struct Member {
    connect::WorkerState state;
    connect::WorkerAssignment answer;
    bool is_leader = false;

    Work result() const {
      Work work = connect::without(state.work, answer.revoked);
      work.insert(answer.assigned.begin(), answer.assigned.end());
      return work;
    }
  };
  using Round = std::vector<Member>;
  struct Worker {
    connect::GroupJoined joined{};
    std::int64_t read_at_join = 0;
    std::optional<connect::WorkerAssignment> answer{};
  };

  static std::string job_name(const connect::TaskId& job) {
    return is_connector(job) ? job.connector : to_string(job);
  }

  void store(const kafka::BatchAppended& fact) {
    if (logquake::text_of(fact.bytes).find(settings_.group_id) == std::string_view::npos) return;
    const auto batch = kafka::wire::decode(fact.bytes);
    if (!batch) return;
    for (const auto& each : batch->records) {
      const auto entry = kafka::read_group_record(each.record);
      const auto* group = entry ? std::get_if<kafka::GroupRecordEntry>(&*entry) : nullptr;
      if (group == nullptr || group->group != settings_.group_id || !group->value) continue;
      const auto& snapshot = group->value->snapshot;
      const auto [round, is_new] = rounds_.try_emplace(snapshot.generation.value());
      // After a coordinator change, two rounds can have one generation, and a worker either.
      round->second.clear();
      for (const auto& member : snapshot.members) {
        if (!is_new || member.protocols.empty()) break;
        round->second.push_back({connect::worker_state_in(member.protocols.front().metadata),
                                 connect::worker_assignment_in(member.assignment),
                                 snapshot.leader == member.id});
      }
    }
  }

  void check_join(const connect::GroupJoined& fact, const sim::TraceEvent& event,
                  Findings& findings) {
    const auto& read = configs_->of(event.node_name);
    Worker& worker = workers_[std::string(event.node_name)];
    worker = {fact, read.next};
    const Round& round = rounds_[fact.generation];
    const auto is_own = [&fact](const Member& member) {
      return member.state.worker == fact.worker;
    };
    // A worker's earlier member id stays in the group until its session expires.
    if (std::ranges::count_if(round, is_own) != 1) return;
    const Member& own = *std::ranges::find_if(round, is_own);
    worker.answer = own.answer;
    std::vector<std::string> connectors;
    std::vector<std::string> tasks;
    for (const auto& job : own.result())
      (is_connector(job) ? connectors : tasks).push_back(job_name(job));
    if (fact.connectors != connectors || fact.tasks != tasks || fact.leader != own.answer.leader)
      findings.violation(
          "C-GRP-3",
          Phrase("the work or the leader of {} differs from its assignment in generation {}",
                 event.node_name, fact.generation));
    if (settings_.is_eager && !own.state.work.empty())
      findings.violation(
          "C-GRP-6",
          Phrase("{} joins an eager rebalance without having stopped its work", event.node_name));
    if (!own.is_leader || own.answer.is_mismatch) return;
    check_round(round, findings);
    if (read.is_known) check_against_configs(round, read, findings);
  }

  static void check_round(const Round& round, Findings& findings) {
    for (const Member& member : round) {
      const auto& name = member.state.worker;
      if (member.state.config_offset > member.answer.config_offset)
        findings.violation("C-GRP-4",
                           Phrase("the leader assigns for config offset {}, but {} has read to {}",
                                  member.answer.config_offset, name, member.state.config_offset));
      for (const Member& other : round) {
        if (&other == &member) continue;
        for (const auto& job : member.result()) {
          if (other.state.work.contains(job) || other.answer.assigned.contains(job))
            findings.violation("C-GRP-11", Phrase("the leader lets {} run {}, which {} holds too",
                                                  name, job_name(job), other.state.worker));
        }
      }
    }
  }

  static void check_against_configs(const Round& round, const AppliedConfigs::Worker& leader,
                                    Findings& findings) {
    const auto& common = round.front().answer;
    const auto configured = leader.configured.find(common.config_offset);
    if (configured == leader.configured.end())
      return findings.violation(
          "C-GRP-4", Phrase("the leader assigns for config offset {}, but has read to {}",
                            common.config_offset, leader.next));
    Work open = configured->second;
    for (const Member& member : round) {
      for (const auto& job : connect::without(member.answer.assigned, configured->second))
        findings.violation("C-GRP-10",
                           Phrase("the leader assigns {}, which is not configured", job_name(job)));
      open = connect::without(connect::without(std::move(open), member.result()),
                              member.answer.revoked);
    }
    if (!open.empty() && common.delay == Duration::zero())
      findings.violation("C-GRP-12",
                         Phrase("the leader leaves {} unassigned without scheduling a rebalance",
                                job_name(*open.begin())));
  }

  void check_start(const connect::Assigned& fact, const sim::TraceEvent& event,
                   Findings& findings) {
    check_owned(fact.connectors, event, findings);
    check_owned(fact.tasks, event, findings);
    const Worker& worker = workers_[std::string(event.node_name)];
    const auto& read = configs_->of(event.node_name);
    if (!worker.answer || !read.is_known) return;
    const auto offset = worker.answer->config_offset;
    if (worker.answer->is_mismatch || read.next < offset || worker.read_at_join > offset)
      findings.violation("C-GRP-5",
                         Phrase("{} starts work at config offset {}, with {} for offset {}",
                                event.node_name, read.next,
                                worker.answer->is_mismatch ? Phrase("a failed assignment")
                                                           : Phrase("an assignment"),
                                offset));
  }

  void check_owned(const std::vector<std::string>& names, const sim::TraceEvent& event,
                   Findings& findings) {
    const auto& joined = workers_[std::string(event.node_name)].joined;
    for (const auto& name : names) {
      if (!contains(joined.tasks, name) && !contains(joined.connectors, name))
        findings.violation(
            "C-INV-40", Phrase("{} runs {}, which is not assigned to it", event.node_name, name));
    }
  }

  connect::WorkerConfig settings_;
  sim::SharedView<AppliedConfigs> configs_;
  std::map<std::int64_t, Round> rounds_;  // by generation
  std::map<std::string, Worker> workers_;
};

}  // namespace

CheckerFactory rebalances_follow_protocol(const connect::WorkerConfig& worker) {
  return factory_of<RebalancesFollowProtocol>("rebalances-follow-protocol", worker);
}

}  // namespace logquake::scenario
