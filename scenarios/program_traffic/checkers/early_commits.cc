// Offsets that a program committed for records that it never processed (S-PRG-11).
#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <utility>

#include "scenarios/kafka/views/topic_identity.h"
#include "scenarios/platform/views/awaited_outputs.h"
#include "scenarios/platform/views/processes.h"
#include "scenarios/program_traffic/checkers/checkers.h"
#include "scenarios/program_traffic/excuses.h"
#include "scenarios/program_traffic/facts.h"
#include "scenarios/user_programs/facts.h"
#include "scenarios/user_programs/workloads/http_request.h"
#include "sim/base/phrase.h"
#include "sim/trace/shared_view.h"

namespace logquake::scenario::traffic {
namespace {

// A filter also commits records without writing. So a program is reported only if it was seen to
// write for a fetch after it had committed all of it.
class EarlyCommits : public Checker {
 public:
  void on_fact(const sim::TraceEvent& event, Findings& /*findings*/) override {
    processes_.on_fact(event);
    outputs_.on_fact(event);
    const auto* call = event.as<CallReceived>();
    if (call != nullptr) http_servers_.insert(call->service);
    if (const auto* answer = event.as<HttpAnswered>()) http_servers_.insert(answer->program);
    const auto* process = processes_->on(call != nullptr ? call->caller : event.node_name);
    if (process == nullptr) return;
    auto& own = unprocessed_[process->number];
    if (const auto* fetched = event.as<Fetched>()) {
      forget_refetched(*process, *fetched);
      own.try_emplace(fetched->partition, Records{fetched->offset});
    } else if (const auto* commit = event.as<CommitSent>()) {
      const auto records = own.find(commit->partition);
      if (records != own.end() && !commit->is_transactional)
        records->second = {records->second.first, commit->offset, commit->group, event.id};
    } else if (event.as<ProduceSent>() != nullptr || event.as<SqlWritten>() != nullptr ||
               event.as<SqlRead>() != nullptr || call != nullptr) {
      const auto is_open = [](const auto& each) { return each.second.has_uncommitted(); };
      if (!own.empty())
        commit_first_votes_[process->program] +=
            std::ranges::none_of(process->readings, is_open) ? 1 : -1;
      own.clear();
    }
  }

  void at_end(const Ending& /*ending*/, Findings& findings) override {
    for (const auto& [number, partitions] : unprocessed_) {
      const auto& process = processes_->all()[number];
      if (process.is_running() || commit_first_votes_[process.program] <= 0) continue;
      // Its writes after a commit may belong to requests, and then show no order.
      if (http_servers_.contains(process.program)) continue;
      for (const auto& [partition, records] : partitions) {
        const auto end = std::min(records.end, processes_->committed(records.group, partition));
        if (end <= records.first ||
            outputs_->count().complete_inputs.contains({process.program, partition.topic}))
          continue;
        report_finding(
            findings, excuses::program_early_commit,
            {{},
             report::Harm::loss,
             Phrase("{} committed offset {} of {} and {} before it wrote anything for offset {}, "
                    "which was never fetched again",
                    process.machine, end, partition, process.ending, records.first),
             {report::topic_scope(partition.topic), report::group_scope(records.group)},
             end - records.first,
             {records.commit, process.end_fact}});
      }
    }
  }

 private:
  /// Fetched since the process last wrote.
  struct Records {
    std::int64_t first = 0;
    std::int64_t end = 0;  // of those that it asked to commit
    std::string group{};
    sim::EventId commit{};
  };

  void forget_refetched(const Process& reader, const Fetched& fetched) {
    for (auto& [number, partitions] : unprocessed_) {
      const auto records = partitions.find(fetched.partition);
      if (records != partitions.end() && processes_->all()[number].program == reader.program)
        records->second.end = std::min(records->second.end, fetched.offset);
    }
  }

  sim::SharedView<Processes> processes_;
  sim::SharedView<AwaitedOutputs> outputs_;
  std::map<std::size_t, std::map<kafka::TopicPartition, Records>>
      unprocessed_;                                         // by process and partition
  std::map<std::string, std::int64_t> commit_first_votes_;  // by program: for, minus against
  std::set<std::string> http_servers_;
};

}  // namespace

std::unique_ptr<Checker> early_commits() { return std::make_unique<EarlyCommits>(); }

}  // namespace logquake::scenario::traffic
