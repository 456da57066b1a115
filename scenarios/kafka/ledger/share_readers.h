// The share groups of a run, fed with the brokers' trace events.
#pragma once

#include <map>
#include <string>
#include <utility>

#include "scenarios/kafka/ledger/share_reader.h"

namespace logquake::scenario::ledger {

class ShareReaders {
 public:
  explicit ShareReaders(Topics& topics) : topics_(topics) {}

  const Topics& topics() const { return topics_; }
  /// A real broker's lock expires without a trace event.
  void advance_to(Instant now) {
    if (!topics_.brokers().sees_inside()) topics_.advance_to(now);
  }

  /// A group that nobody has added gets its reader with its first trace event.
  ShareReader& add(const ShareReader::Options& options) {
    return readers_.try_emplace({options.group, options.topic}, options, topics_).first->second;
  }

  /// Calls `visit(reader, records)`, unless the ledger leaves the topic out.
  template <class Visit>
  void visit(const std::string& group, const kafka::TopicPartition& partition, Visit visit) {
    if (const auto* records = topics_.partition(partition))
      visit(add({group, records->topic}), *records);
  }

  void on_fact(const sim::TraceEvent& event) {
    event.subscribe_to<kafka::ShareSettlementBegan, kafka::ShareRecordsAcquired,
                       kafka::ShareRecordsSettled, kafka::ShareStartMoved,
                       kafka::SharePartitionLoaded, kafka::ShareStateChanged,
                       kafka::ShareFetchEmpty, kafka::ShareFetchUnanswered>();
    if (const auto* acquired = event.as<kafka::ShareRecordsAcquired>()) {
      feed(&ShareReader::acquire, *acquired, event.id);
    } else if (const auto* began = event.as<kafka::ShareSettlementBegan>()) {
      feed(&ShareReader::begin_settlement, *began);
    } else if (const auto* settled = event.as<kafka::ShareRecordsSettled>()) {
      feed(&ShareReader::settle, *settled, event.id);
    } else if (const auto* moved = event.as<kafka::ShareStartMoved>()) {
      feed(&ShareReader::move_start, *moved);
    } else if (const auto* loaded = event.as<kafka::SharePartitionLoaded>()) {
      feed(&ShareReader::load, *loaded, event.id);
    } else if (const auto* changed = event.as<kafka::ShareStateChanged>()) {
      feed(&ShareReader::store, *changed, event.id);
    } else if (const auto* empty = event.as<kafka::ShareFetchEmpty>()) {
      feed(&ShareReader::fetch_nothing, *empty);
    } else if (const auto* unanswered = event.as<kafka::ShareFetchUnanswered>()) {
      ++unanswered_fetches_[unanswered->group];
    }
  }

  /// Each of these fetches may have been a delivery that nobody saw.
  int unanswered_fetches(const std::string& group) const {
    const auto found = unanswered_fetches_.find(group);
    return found == unanswered_fetches_.end() ? 0 : found->second;
  }

  std::vector<const ShareReader*> of_topic(const std::string& topic) const {
    std::vector<const ShareReader*> found;
    for (const auto& [key, reader] : readers_) {
      if (key.second == topic) found.push_back(&reader);
    }
    return found;
  }
  /// The keys are the group and the topic.
  const std::map<std::pair<std::string, std::string>, ShareReader>& all() const { return readers_; }

 private:
  template <class Method, class Fact, class... More>
  void feed(Method method, const Fact& fact, More... more) {
    visit(fact.group, fact.partition, [&](ShareReader& reader, const PartitionRecords& records) {
      (reader.*method)(records, fact, more...);
    });
  }

  Topics& topics_;
  std::map<std::pair<std::string, std::string>, ShareReader> readers_;
  std::map<std::string, int> unanswered_fetches_;  // by group
};

}  // namespace logquake::scenario::ledger
