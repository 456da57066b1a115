// Writes of a consumer whose records another member has taken over (S-PRG-13).
#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>

#include "models/broker/consumer_group_facts.h"
#include "models/broker/group_facts.h"
#include "models/broker/storage_facts.h"
#include "models/client/facts.h"
#include "models/protocol/wire/record_batch.h"
#include "scenarios/kafka/views/topic_identity.h"
#include "scenarios/platform/views/processes.h"
#include "scenarios/program_traffic/checkers/checkers.h"
#include "scenarios/program_traffic/excuses.h"
#include "scenarios/program_traffic/facts.h"
#include "sim/base/phrase.h"
#include "sim/trace/shared_view.h"

namespace logquake::scenario::traffic {
namespace {

class ZombieWrites : public Checker {
 public:
  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    processes_.on_fact(event);
    if (const auto* assigned = event.as<Assigned>()) {
      if (const auto* process = processes_->on(event.node_name))
        members_[{process->number, assigned->group}] = {assigned->member};
    } else if (const auto* removed = event.as<kafka::GroupMemberRemoved>()) {
      for (auto& [key, member] : members_) {
        if (key.second == removed->group && member.id == removed->member) member.removal = event.id;
      }
    } else if (const auto* updated = event.as<kafka::ConsumerGroupUpdated>()) {
      for (auto& [key, member] : members_) {
        if (key.second == updated->group && !member.removal &&
            std::ranges::count(updated->members, member.id, &kafka::ConsumerShare::member) == 0)
          member.removal = event.id;
      }
    } else if (const auto* commit = event.as<CommitAcknowledged>()) {
      take_over(*commit, event);
    } else if (const auto* writer = processes_->writer_of(event)) {
      const auto* batch = event.as<kafka::BatchAppended>();
      if (batch == nullptr || replaces_a_value(*batch)) judge(*writer, event, findings);
    }
  }

  void at_end(const Ending& /*ending*/, Findings& /*findings*/) override {}

 private:
  struct Member {
    std::string id;
    std::optional<sim::EventId> removal{};
    kafka::TopicPartition
        lost_partition{};  // another member has committed records that this one holds
    sim::EventId takeover{};
  };

  // Any at-least-once program may send a record twice. The harm is an old value after a newer one.
  bool replaces_a_value(const kafka::BatchAppended& appended) {
    const auto batch = kafka::wire::decode(appended.bytes);
    if (!batch) return false;
    bool replaces = false;
    for (const auto& each : batch->records) {
      if (!each.record.key) continue;
      const auto value = kafka::client::digest_of(each.record.value);
      const auto latest =
          values_
              .try_emplace({appended.partition, kafka::client::digest_of(each.record.key)}, value)
              .first;
      replaces |= std::exchange(latest->second, value) != value;
    }
    return replaces;
  }

  void take_over(const CommitAcknowledged& commit, const sim::TraceEvent& event) {
    for (auto& [key, member] : members_) {
      const auto& process = processes_->all()[key.first];
      if (!member.removal || key.second != commit.group || process.machine == event.node_name ||
          !member.lost_partition.empty())
        continue;
      const auto found = process.readings.find(commit.partition);
      if (found == process.readings.end()) continue;
      const auto& reading = found->second;
      if (!reading.has_uncommitted() ||
          commit.offset <= std::max(reading.start, reading.committing))
        continue;
      member.lost_partition = commit.partition;
      member.takeover = event.id;
    }
  }

  void judge(const Process& writer, const sim::TraceEvent& event, Findings& findings) const {
    for (const auto& [key, member] : members_) {
      if (key.first != writer.number || !member.removal || member.lost_partition.empty()) continue;
      const auto* batch = event.as<kafka::BatchAppended>();
      const auto target = batch != nullptr ? batch->partition.topic : std::string(event.node_name);
      Breach breach{{},
                    report::Harm::duplicates,
                    Phrase("{} wrote to {} after it was removed from group {} and another member "
                           "had committed its records of {}",
                           writer.machine, target, key.second, member.lost_partition),
                    {report::group_scope(key.second)},
                    1,
                    {*member.removal, member.takeover, event.id}};
      if (batch != nullptr) breach.scopes.push_back(report::topic_scope(target));
      report_finding(findings, excuses::program_zombie_write, std::move(breach));
    }
  }

  sim::SharedView<Processes> processes_;
  std::map<std::pair<std::size_t, std::string>, Member> members_;  // by process and group
  std::map<std::pair<kafka::TopicPartition, std::int64_t>, std::int64_t>
      values_;  // by partition and key
};

}  // namespace

std::unique_ptr<Checker> zombie_writes() { return std::make_unique<ZombieWrites>(); }

}  // namespace logquake::scenario::traffic
