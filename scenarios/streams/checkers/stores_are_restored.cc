// A store that is restored holds what its changelog does, and all of it.
#include <bit>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "harness/scenario/grants.h"
#include "models/client/facts.h"
#include "models/streams/facts.h"
#include "scenarios/streams/checkers/checkers.h"
#include "scenarios/streams/excuses.h"
#include "scenarios/streams/views/task_lives.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {
namespace {

class StoresAreRestored : public Checker {
 public:
  explicit StoresAreRestored(const Watched& watched) : lives_(watched) {}

  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    lives_.on_fact(event);
    for (const auto& commit : lives_.work().just_committed()) note_unfenced(*commit.transaction);
    if (const auto* acknowledged = event.as<kafka::client::RecordAcknowledged>()) {
      if (acknowledged->acks == -1) note(*acknowledged);
      if (!acknowledged->is_idempotent || acknowledged->offset.value() < 0)
        inexact_.insert(acknowledged->client);
    } else if (const auto* failed = event.as<kafka::client::RecordFailed>()) {
      inexact_.insert(failed->client);
    } else if (const auto* started = event.as<streams::TaskStarted>()) {
      running_[started->life] = {started->stores};
    } else if (const auto* committed = event.as<kafka::client::OffsetCommitted>()) {
      check_commit(committed->client.substr(0, committed->client.rfind('-')), findings,
                   [&](const auto& life) {
                     return life.input ==
                            format("{}@{}", committed->partition, committed->offset - 1);
                   });
    } else if (const auto* done = event.as<streams::TasksCommitted>()) {
      check_commit(done->client, findings,
                   [&](const auto& life) { return life.instance == event.node_name; });
    } else if (const auto* delivered = event.as<kafka::client::RecordDelivered>()) {
      note(*delivered);
    } else if (const auto* assigned = event.as<streams::TaskAssigned>()) {
      for (const auto& name : assigned->changelogs) {
        auto& log = logs_[name];
        log.application = assigned->application;
        log.owner = {event.node, lives_.life(assigned->life).producer};
        log.task = lives_.life(assigned->life).task;
        log.needed[assigned->life] = log.changes.empty() ? 0 : log.changes.rbegin()->first + 1;
      }
      in_use_[lives_.life(assigned->life).task] = assigned->changelogs;
    } else if (const auto* restored = event.as<streams::StoreRestored>()) {
      judge(*restored, findings);
    }
  }

  void at_end(const Ending& /*ending*/, Findings& findings) override {
    std::set<std::string_view> orphans;
    for (const auto& [name, log] : logs_) {
      if (!log.changes.empty() && !log.task.empty() && !contains(in_use_[log.task], name))
        orphans.insert(name.topic);
    }
    for (const auto topic : orphans)
      findings.breach(
          {"S-INV-4",
           Harm::loss,
           Phrase("the topology has changed, and the state in {} is no longer restored", topic),
           {report::topic_scope(topic)}},
          {&excuses::renamed_store});
    if (restored_ > 0)
      findings.promise("S-INV-4", Phrase("{} restored stores matched their changelog", restored_));
  }

 private:
  struct Change {
    std::int64_t key = 0;
    std::int64_t value = 0;  // zero: a tombstone
  };
  struct Changelog {
    std::string application;
    std::string task;
    std::pair<sim::NodeId, std::string> owner;  // the producer of its latest life
    bool has_two_writers = false;
    std::map<std::int64_t, Change> changes;
    std::map<std::int64_t, std::int64_t> needed;  // by life: its end when that was given its task
  };

  template <class Fact>
  void note(const Fact& fact) {
    if (fact.partition.topic.ends_with("-changelog") && fact.offset.value() >= 0)
      logs_[fact.partition].changes[fact.offset.value()] = {fact.key_digest, fact.value_digest};
  }

  // Only offsets fence a zombie, so one that has processed no input can commit a punctuation.
  void note_unfenced(const TransactionLog::Transaction& transaction) {
    if (!transaction.offsets.empty()) return;
    for (const auto& name : transaction.partitions) {
      if (const auto log = logs_.find(name); log != logs_.end())
        log->second.has_two_writers |=
            log->second.owner != std::pair(transaction.node, transaction.client);
    }
  }

  bool is_visible(const kafka::TopicPartition& changelog, std::int64_t offset) const {
    using Visibility = TransactionLog::Visibility;
    const auto* batch =
        lives_.work().history().transactions().batch_at(changelog, kafka::Offset(offset));
    return batch == nullptr || batch->visibility == Visibility::committed ||
           (batch->visibility == Visibility::open && batch->transaction->was_told_committed);
  }

  Grant grant_for(const kafka::TopicPartition& changelog) const {
    const auto torn = lives_.work().why_torn(logs_.at(changelog).application);
    return torn ? torn : lives_.losses().grant_at(changelog, 0);
  }

  std::int64_t digest_up_to(const kafka::TopicPartition& changelog, std::int64_t end) {
    const auto& log = logs_[changelog];
    std::map<std::int64_t, std::int64_t> folded;
    for (auto at = log.changes.begin(); at != log.changes.end() && at->first < end; ++at) {
      if (is_visible(changelog, at->first)) folded[at->second.key] = at->second.value;
    }
    std::uint64_t digest = 1;
    for (const auto& [key, value] : folded)
      digest += value == 0 ? 0 : streams::digest_of_entry(key, value);
    return static_cast<std::int64_t>(digest);
  }

  void judge(const streams::StoreRestored& restored, Findings& findings) {
    auto& log = logs_[restored.changelog];
    if (log.task.empty()) return;
    const auto* clause = restored.life == 0 ? "S-INV-13" : "S-INV-4";
    if (restored.to < log.needed[restored.life]) {
      return KafkaLosses::judge(
          findings,
          {clause, Harm::loss,
           Phrase("task {} restored {} up to offset {}, but offset {} was acknowledged before the "
                  "task was assigned",
                  log.task, restored.changelog, restored.to, log.needed[restored.life] - 1),
           lives_.scopes_of(log.application)},
          grant_for(restored.changelog));
    }
    // A checkpoint passes over what a zombie wrote between the owner's own records.
    if (restored.digest == 0 || log.has_two_writers ||
        lives_.history(log.task) == TaskLives::History::zombie)
      return;
    ++restored_;
    if (restored.digest == digest_up_to(restored.changelog, restored.to)) return;
    KafkaLosses::judge(findings,
                       {clause, Harm::loss,
                        Phrase("{} of task {} does not match {} up to offset {}",
                               restored.life == 0 ? Phrase("a standby") : Phrase("the store"),
                               log.task, restored.changelog, restored.to),
                        lives_.scopes_of(log.application)},
                       grant_for(restored.changelog));
  }

  struct Running {
    std::weak_ptr<const streams::StoreContents> stores;
    std::uint64_t commits = 0;
  };

  // A restore that began now would have to rebuild the stores as they are.
  void check_commit(const std::string& thread, Findings& findings,
                    const std::function<bool(const TaskLives::Life&)>& is_committed) {
    std::erase_if(running_, [](const auto& each) { return each.second.stores.expired(); });
    const auto producer = thread + "-producer";
    if (inexact_.contains(producer) || lives_.unanswered(producer) > 0) return;

    for (auto& [id, running] : running_) {
      const auto& life = lives_.life(id);
      if (life.producer != producer || !is_committed(life) ||
          lives_.history(life.task) != TaskLives::History::clean)
        continue;
      // It reads whole stores, so only commits 1, 2, 4, 8 and so on are checked.
      if (!std::has_single_bit(++running.commits)) continue;
      for (const auto& store : (*running.stores.lock())()) {
        if (store.digest == 0 || store.digest == digest_up_to(store.changelog, store.to) ||
            logs_[store.changelog].has_two_writers || grant_for(store.changelog))
          continue;
        return findings.violation(
            "S-INV-4",
            Phrase("task {} commits, but its store differs from {}: a restore would not rebuild it",
                   life.task, store.changelog));
      }
    }
  }

  std::map<std::int64_t, Running> running_;  // by life
  std::set<std::string> inexact_;  // producers whose acknowledgements may not match the changelog
  TaskLives lives_;
  std::map<kafka::TopicPartition, Changelog> logs_;
  std::map<std::string, std::vector<kafka::TopicPartition>> in_use_;  // by task
  std::int64_t restored_ = 0;
};

}  // namespace

CheckerFactory stores_are_restored(Watched watched) {
  return factory_of<StoresAreRestored>("stores-are-restored", std::move(watched));
}

}  // namespace logquake::scenario
