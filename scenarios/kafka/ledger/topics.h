// The partitions of the user's topics, kept up to date from the facts of brokers and producers.
#pragma once

#include <deque>
#include <map>
#include <set>
#include <string>

#include "models/broker/storage_facts.h"
#include "models/kraft/facts.h"
#include "models/protocol/ids.h"
#include "scenarios/kafka/ledger/modelled_brokers.h"
#include "scenarios/kafka/ledger/partition_records.h"
#include "scenarios/kafka/ledger/send_times.h"
#include "scenarios/kafka/views/clean_history.h"
#include "sim/base/cached_map.h"
#include "sim/trace/kernel_facts.h"
#include "sim/trace/kind_filter.h"
#include "sim/trace/shared_view.h"

namespace logquake::scenario::ledger {

class Topics {
 public:
  /// `internal` are the topics that the ledger leaves out.
  Topics(std::set<std::string> internal, bool keeps_content);
  Topics(const Topics&) = delete;
  Topics& operator=(const Topics&) = delete;

  void on_fact(const sim::TraceEvent& event);
  void leave_out(const std::string& topic);
  const std::set<std::string>& internal() const { return internal_; }
  void set_producer_expiry(Duration expiry) { producer_expiry_ = expiry; }
  /// No committed offset expires sooner. Zero where that is not known, as after a clock fault.
  Duration offsets_retention() const { return offsets_retention_; }
  void set_offsets_retention(Duration least) { offsets_retention_ = least; }
  /// KIP-966: a replica that lost records in a power failure is elected only as a last resort.
  void use_eligible_leaders() { has_eligible_leaders_ = true; }

  /// Null for an internal topic.
  PartitionRecords* partition(const kafka::TopicPartition& name);
  std::deque<PartitionRecords>& partitions() { return partitions_; }
  const std::deque<PartitionRecords>& partitions() const { return partitions_; }
  bool has_topic(const std::string& topic) const;
  const BrokerView& brokers() const { return *brokers_; }
  /// Replaces the view of modelled brokers. history() then stays empty.
  void observe_through(const BrokerView& brokers) { brokers_ = &brokers; }
  const CleanHistory& history() const { return *history_; }
  /// The time of the latest trace event, or a later one from advance_to().
  Instant now() const { return now_; }
  void advance_to(Instant now) { now_ = now; }
  sim::NodeId node() const { return node_; }
  std::vector<report::Timing> timings(Instant end) const { return sends_.timings(internal_, end); }

 private:
  void read_fact(const sim::TraceEvent& event);
  void on_replication_fact(const sim::TraceEvent& event);
  /// Sees the replicas' logs as they are before retention or compaction takes records.
  void note_early_expiry(const kafka::SegmentDeleted& deleted);
  void before_removal(const sim::TraceEvent& event);
  void mark(const kafka::TopicPartition& name, kafka::BrokerId broker, std::int64_t from,
            std::int64_t to, bool StoredRecord::*flag);
  void note_elections(const kafka::kraft::MetadataChanged& fact);
  void note_fault(const sim::FaultStruck& fault);
  void end_process(const std::string& node);

  std::set<std::string> internal_;
  bool keeps_content_;
  std::deque<PartitionRecords> partitions_;  // by id
  CachedMap<kafka::TopicPartition, PartitionRecords*> current_;
  std::set<std::string> once_deleted_;
  SendTimes sends_;
  Duration producer_expiry_{};
  Duration offsets_retention_{};
  bool has_clock_fault_ = false;
  bool has_eligible_leaders_ = false;
  Instant now_{};
  sim::NodeId node_{};
  sim::SharedView<CleanHistory> history_;
  ModelledBrokers modelled_{history_};
  const BrokerView* brokers_ = &modelled_;
  sim::KindFilter kinds_;
};

}  // namespace logquake::scenario::ledger
