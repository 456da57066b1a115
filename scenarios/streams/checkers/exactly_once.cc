// The transactions of Kafka Streams, and how the other checkers see them.
#include <map>
#include <memory>
#include <string>

#include "models/streams/facts.h"
#include "scenarios/streams/checkers/checkers.h"
#include "scenarios/streams/views/committed_work.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {

namespace {

class OnCommittedWork : public Checker {
 public:
  explicit OnCommittedWork(const CheckerFactory& inner) : inner_(inner.make()) {}

  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    work_.on_fact(event);
    if (!work_->is_held()) inner_->on_fact(event, findings);
    for (const auto& commit : work_->just_committed()) {
      for (const auto& step : commit.steps) inner_->on_fact(step.event, findings);
    }
  }

  void at_end(const Ending& ending, Findings& findings) override {
    inner_->at_end(ending, findings);
  }

 private:
  std::unique_ptr<Checker> inner_;
  sim::SharedView<CommittedWork> work_;
};

class TasksCommitAtomically : public Checker {
 public:
  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    work_.on_fact(event);
    for (const auto& commit : work_->just_committed()) judge(commit, findings);
    if (const auto* began = event.as<kafka::client::TransactionBegan>()) {
      open_[{event.node, began->client}] = event.id;
    } else if (const auto* ended = event.as<kafka::client::TransactionEnded>()) {
      open_.erase({event.node, ended->client});
    } else if (const auto* starts = event.as<kafka::client::TransactionsInitializing>()) {
      open_.erase({event.node, starts->client});
    } else if (const auto* done = event.as<streams::TasksCommitted>()) {
      if (const auto left = open_.find({event.node, done->client + "-producer"});
          left != open_.end())
        findings.violation(
            "S-INV-56",
            Phrase("a thread of {} commits its tasks, but leaves their transaction open",
                   done->application),
            {left->second});
    }
  }

  void at_end(const Ending& /*ending*/, Findings& findings) override {
    if (commits_ > 0)
      findings.promise("S-INV-56", Phrase("{} transactions of Kafka Streams committed the offsets "
                                          "of exactly the input that they processed",
                                          commits_));
  }

 private:
  void judge(const CommittedWork::Commit& commit, Findings& findings) {
    ++commits_;
    const auto& transaction = *commit.transaction;
    auto& processed = processed_[transaction.session];
    std::map<kafka::TopicPartition, std::int64_t> committed;
    for (const auto& step : commit.steps) {
      if (const auto* taken = step.event.as<streams::RecordTaken>()) {
        processed[taken->partition] = taken->offset + 1;
        committed[taken->partition] = -1;
      }
    }
    for (const auto& each : transaction.offsets) committed[each.partition] = each.offset.value();
    for (const auto& [partition, offset] : committed) {
      if (offset != processed[partition])
        findings.violation(
            "S-INV-56",
            Phrase("a transaction of {} has the results of {} up to offset {}, but commits {}",
                   commit.application, partition, processed[partition],
                   offset < 0 ? Phrase("no offset for it") : Phrase("offset {}", offset)),
            {transaction.began});
    }
  }

  sim::SharedView<CommittedWork> work_;
  std::map<std::pair<sim::NodeId, std::string>, sim::EventId> open_;  // by producer
  std::map<std::int64_t, std::map<kafka::TopicPartition, std::int64_t>>
      processed_;  // next offsets, by session
  std::int64_t commits_ = 0;
};

}  // namespace

CheckerFactory on_committed_work(const CheckerFactory& checker) {
  return factory_of<OnCommittedWork>(checker.name, checker);
}

CheckerFactory tasks_commit_atomically() {
  return factory_of<TasksCommitAtomically>("tasks-commit-atomically");
}

}  // namespace logquake::scenario
