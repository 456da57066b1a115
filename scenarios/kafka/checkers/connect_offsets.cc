#include <algorithm>
#include <deque>
#include <iterator>
#include <map>
#include <set>
#include <string>
#include <utility>

#include "models/broker/facts.h"
#include "models/client/facts.h"
#include "models/connect/facts.h"
#include "scenarios/kafka/checkers.h"
#include "sim/base/format.h"

namespace logquake::scenario {
namespace {

class SourceOffsetsAreCovered : public Checker {
 public:
  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    if (const auto* started = event.as<connect::TaskStarted>()) {
      // A new life of the task reads again from the stored offset.
      std::erase_if(reads_[event.node],
                    [&](const auto& entry) { return entry.first.first == started->connector; });
    } else if (const auto* read = event.as<connect::RecordRead>()) {
      // Who reads a record again, a cancelled task for one, does not take it out of Kafka.
      const Source source{read->connector, read->source_partition};
      reads_[event.node][source].push_back(
          {read->source_offset, read->value,
           stored_[source].contains({read->source_offset, read->value}), event.id});
    } else if (const auto* produced = event.as<connect::RecordProduced>()) {
      const Source source{produced->connector, produced->source_partition};
      auto& reads = reads_[event.node][source];
      const auto record = std::find_if(reads.begin(), reads.end(), [&](const Read& each) {
        return !each.is_acknowledged && each.offset == produced->source_offset;
      });
      if (record == reads.end()) return;
      stored_[source].emplace(record->offset, record->value);
      // Whoever else has read it, a cancelled task for one, finds it in Kafka, too.
      for (Read& each : reads) {
        each.is_acknowledged =
            each.is_acknowledged || (each.offset == record->offset && each.value == record->value);
      }
    } else if (const auto* skipped = event.as<connect::SourceRecordSkipped>()) {
      // Whether it may is for no-silent-drop to say.
      for (Read& each : reads_[event.node][{skipped->connector, skipped->source_partition}]) {
        each.is_acknowledged = each.is_acknowledged || (each.offset == skipped->source_offset &&
                                                        each.value == skipped->value);
      }
    } else if (const auto* committed = event.as<connect::SourceOffsetsCommitted>()) {
      commit(*committed, event.node, findings);
    }
  }
  void at_end(const Ending&, Findings& findings) override {
    findings.promise("C-INV-20",
                     format("{} source offsets stored, each after its records", commits_));
  }

 private:
  using Source = std::pair<std::string, std::string>;  // connector, partition
  struct Read {
    std::string offset;
    std::string value;
    bool is_acknowledged = false;
    sim::EventId fact;
  };

  void commit(const connect::SourceOffsetsCommitted& fact, sim::NodeId worker, Findings& findings) {
    ++commits_;
    auto& reads = reads_[worker][{fact.connector, fact.source_partition}];
    // Of rows with one offset, those of one instant (C-JSO-55) or of a table that is read whole, the
    // first one alone is covered: whoever begins there reads the others again.
    const auto covered = std::find_if(reads.begin(), reads.end(), [&](const Read& read) {
      return read.offset == fact.source_offset;
    });
    if (covered == reads.end()) return;  // stored again: nothing was read since
    const auto end = std::next(covered);
    const auto open =
        std::find_if(reads.begin(), end, [](const Read& read) { return !read.is_acknowledged; });
    if (open != end) {
      findings.violation(
          "C-INV-20",
          format("{}: the stored offset {} of {} covers the record {}, which Kafka has not "
                 "acknowledged",
                 fact.connector, fact.source_offset, fact.source_partition, open->offset),
          {open->fact});
    }
    reads.erase(reads.begin(), end);
  }

  std::map<sim::NodeId, std::map<Source, std::deque<Read>>> reads_;         // by worker
  std::map<Source, std::set<std::pair<std::string, std::string>>> stored_;  // offsets and values
  std::int64_t commits_ = 0;
};

class SinkOffsetsAreCovered : public Checker {
 public:
  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    if (const auto* assigned = event.as<connect::SinkPartitionsAssigned>()) {
      completed_.try_emplace("connect-" + assigned->connector);  // nothing is covered before a put
    } else if (const auto* completed = event.as<connect::SinkPutCompleted>()) {
      auto& end = completed_["connect-" + completed->connector][completed->partition];
      end = std::max(end, completed->last + 1);
    } else if (const auto* set = event.as<kafka::client::PositionSet>()) {
      // Where it begins by its settings, what lies before is none of its business.
      const auto group = completed_.find(set->group);
      if (group == completed_.end() || set->why == "committed") return;
      auto& end = group->second[to_string(set->partition)];
      end = std::max(end, set->offset.value());
    } else if (const auto* committed = event.as<kafka::OffsetCommitted>()) {
      const auto group = completed_.find(committed->group);
      if (group == completed_.end()) return;
      ++commits_;
      const auto partition = group->second.find(committed->partition);
      const auto end = partition == group->second.end() ? 0 : partition->second;
      if (committed->offset.value() > end) {
        findings.violation(
            "C-INV-21",
            format("group {} commits offset {} of {}, but put has completed only below {}",
                   committed->group, committed->offset, committed->partition, end));
      }
    }
  }
  void at_end(const Ending&, Findings& findings) override {
    findings.promise("C-INV-21", format("{} sink offsets committed, each after its put", commits_));
  }

 private:
  std::map<std::string, std::map<std::string, std::int64_t>>
      completed_;  // group -> partition -> end
  std::int64_t commits_ = 0;
};

}  // namespace

CheckerFactory source_offsets_are_covered() {
  return {"source-offsets-are-covered", [] { return std::make_unique<SourceOffsetsAreCovered>(); }};
}
CheckerFactory sink_offsets_are_covered() {
  return {"sink-offsets-are-covered", [] { return std::make_unique<SinkOffsetsAreCovered>(); }};
}

}  // namespace logquake::scenario
