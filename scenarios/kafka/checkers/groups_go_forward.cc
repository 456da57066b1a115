#include <algorithm>
#include <map>
#include <memory>
#include <string>
#include <tuple>
#include <utility>

#include "models/broker/consumer_group_facts.h"
#include "models/broker/facts.h"
#include "models/broker/group_facts.h"
#include "models/client/facts.h"
#include "scenarios/kafka/checkers/checkers.h"
#include "scenarios/kafka/views/compacted_offsets.h"
#include "scenarios/kafka/views/handovers.h"
#include "sim/base/cached_map.h"
#include "sim/base/hot.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {
namespace {

namespace client = kafka::client;

class GroupsGoForward : public SelectiveChecker {
 public:
  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    event.subscribe_to<client::RecordDelivered, kafka::HighWatermarkAdvanced, client::PositionSet,
                       client::OffsetCommitted, kafka::LeaderElected, kafka::LogLoaded,
                       kafka::LogCleaned, kafka::OffsetCommitted, kafka::GroupAssigned,
                       kafka::GroupStateChanged, kafka::GroupConverted, kafka::GroupsLoaded>();
    transactions_.on_fact(event);
    if (const auto wrong = handovers_.on_fact(event)) findings.violation("K-INV-60", *wrong);
    if (const auto* delivered = event.as<client::RecordDelivered>()) {
      deliver(*delivered, event, findings);
    } else if (const auto* advanced = event.as<kafka::HighWatermarkAdvanced>()) {
      auto& committed = committed_[advanced->partition];
      committed = std::max(committed, advanced->offset);
    } else if (const auto* set = event.as<client::PositionSet>()) {
      auto& reading = reads_[{event.node, set->partition, set->client}];
      // Where the log was cut below it, commits of what it was given before may be under way.
      const auto position = compacted_.next_readable(set->partition, reading.end, *transactions_);
      const auto under_way = set->why == "committed"
                                 ? kafka::Offset{}
                                 : std::max({position, reading.under_way, reading.skipped});
      reading = {set->offset, set->offset, under_way, {}, {}};
    } else if (const auto* committed = event.as<client::OffsetCommitted>()) {
      commit(*committed, event, findings);
    } else if (const auto* elected = event.as<kafka::LeaderElected>()) {
      note_skipped(elected->partition);
    } else if (const auto* recovered = event.as<kafka::LogLoaded>()) {
      note_skipped(recovered->partition);
    } else if (const auto* cleaned = event.as<kafka::LogCleaned>()) {
      compacted_.add(*cleaned);
    } else if (const auto* stored = event.as<kafka::OffsetCommitted>()) {
      stored_[{stored->group, stored->partition}] = stored->offset;
    } else if (const auto* assigned = event.as<kafka::GroupAssigned>()) {
      assign(*assigned, findings);
    } else if (const auto* changed = event.as<kafka::GroupStateChanged>()) {
      // A group without members and offsets is forgotten, and begins again at generation 1.
      if (changed->to == "Dead") generations_.erase({changed->coordinator, changed->group});
    } else if (const auto* converted = event.as<kafka::GroupConverted>()) {
      generations_.erase({converted->coordinator, converted->group});
    } else if (const auto* loaded = event.as<kafka::GroupsLoaded>()) {
      std::erase_if(generations_,
                    [&](const auto& entry) { return entry.first.first == loaded->coordinator; });
    }
  }

  void at_end(const Ending&, Findings& findings) override {
    findings.promise("K-INV-65",
                     Phrase("{} offset commits, each covering only delivered records", commits_));
  }

 private:
  /// Of one partition, by one consumer of a machine.
  struct Reading {
    kafka::Offset begin;      // where its position was set
    kafka::Offset end;        // the next that it will be given
    kafka::Offset under_way;  // commits up to here may yet come, from before
    kafka::Offset committed;  // since then
    kafka::Offset skipped;    // the end of the markers and aborted records after `end`
  };

  // The next leader may lack the markers that a consumer's position has passed.
  void note_skipped(const kafka::TopicPartition& partition) {
    if (!transactions_->is_used()) return;
    for (auto& [reader, reading] : reads_) {
      if (std::get<1>(reader) == partition)
        reading.skipped =
            std::max(reading.skipped, transactions_->next_visible(partition, reading.end));
    }
  }

  LOGQUAKE_HOT void deliver(const client::RecordDelivered& fact, const sim::TraceEvent& event,
                            Findings& findings) {
    auto& reading = reads_.of(event.node, fact.partition, fact.client);
    reading.end = fact.offset + 1;
    const auto& committed = committed_[fact.partition];
    if (fact.offset < committed) return;
    findings.violation("K-INV-70",
                       Phrase("{}: {} receives offset {}, but the high watermark never exceeded {}",
                              fact.partition, event.node_name, fact.offset, committed));
  }

  void commit(const client::OffsetCommitted& fact, const sim::TraceEvent& event,
              Findings& findings) {
    ++commits_;
    const auto found = reads_.find({event.node, fact.partition, fact.client});
    if (found == reads_.end()) return;  // an operator's tool
    auto& reading = found->second;
    if (fact.offset > std::max(reading.end, reading.skipped) &&
        fact.offset > compacted_.next_readable(fact.partition, reading.end, *transactions_)) {
      if (fact.offset <= reading.under_way) return;
      findings.violation("K-INV-65",
                         Phrase("{}: {} commits offset {}, but has consumed only up to offset {}",
                                fact.partition, event.node_name, fact.offset, reading.end));
    } else if (fact.offset < reading.committed) {
      // Stored in their order, the answers to two commits may reach the application in the other.
      if (stored_[{fact.group, fact.partition}] == reading.committed) return;
      findings.violation(
          "K-INV-63", Phrase("{}: {} commits offset {} after it had committed {}", fact.partition,
                             event.node_name, fact.offset, reading.committed));
    }
    // It has been there twice, and nothing tells of which time this is.
    if (reading.begin < fact.offset && fact.offset == reading.under_way) return;
    if (fact.offset >= reading.begin) reading.under_way = {};  // they come in order
    reading.committed = fact.offset;
  }

  void assign(const kafka::GroupAssigned& fact, Findings& findings) {
    auto& last = generations_[{fact.coordinator, fact.group}];
    if (fact.generation <= last) {
      findings.violation("K-INV-61", Phrase("group {} is in generation {} after generation {}",
                                            fact.group, fact.generation, last));
    }
    last = fact.generation;
    std::map<kafka::TopicPartition, std::string> owners;
    for (const auto& share : fact.shares) {
      for (const auto& partition : share.partitions) {
        const auto [owner, is_new] = owners.try_emplace(partition, share.member);
        if (is_new) continue;
        findings.violation(
            "K-INV-60",
            Phrase("group {}, generation {}: {} is assigned to both {} and {}", fact.group,
                   fact.generation, partition, owner->second, share.member));
      }
    }
  }

  Handovers handovers_;
  sim::SharedView<TransactionLog> transactions_;
  CompactedOffsets compacted_;
  CachedMap<std::tuple<sim::NodeId, kafka::TopicPartition, std::string>, Reading> reads_;
  CachedMap<kafka::TopicPartition, kafka::Offset>
      committed_;  // the highest watermark that a leader had
  std::map<std::pair<kafka::BrokerId, std::string>, kafka::Generation> generations_;
  std::map<std::pair<std::string, kafka::TopicPartition>, kafka::Offset>
      stored_;  // by group and partition
  std::int64_t commits_ = 0;
};

}  // namespace

CheckerFactory groups_go_forward() {
  return {"groups-go-forward", [] { return std::make_unique<GroupsGoForward>(); }};
}

}  // namespace logquake::scenario
