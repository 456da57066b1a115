#include "scenarios/streams/ledger/streams_flows.h"

#include <set>
#include <utility>

#include "models/streams/facts.h"
#include "scenarios/streams/excuses.h"
#include "sim/base/contains.h"

namespace logquake::scenario::ledger {
namespace {

Outcome why_dropped(const streams::RecordDropped& dropped, bool has_key, sim::EventId fact) {
  const auto& clause = dropped.clause;
  const auto why = "Kafka Streams drops a record where " + dropped.why;
  // These operators exist to drop: deduplication, versioned tables, a foreign key that is unset.
  if (clause == "S-PRO-8" || clause == "S-JOI-10" || (clause == "S-JOI-8" && has_key))
    return {Column::removed, causes::topology, why, fact};
  return {Column::lost, clause == "S-WIN-3" ? excuses::late_record : causes::null_record, why,
          fact};
}

}  // namespace

void StreamsFlows::set_inputs(const std::string& application,
                              const std::vector<std::string>& topics, bool is_exactly_once) {
  for (const auto& topic : topics)
    readers_.add({"stream", "streams " + application, application, topic}).is_transactional =
        is_exactly_once;
  for (auto& reader : readers_.all()) {
    if (reader.options().to == "streams " + application)
      reader.is_hidden = !contains(topics, reader.options().topic);
  }
}

void StreamsFlows::on_fact(const sim::TraceEvent& event) {
  work_.on_fact(event);
  if (!work_->is_held()) apply(event);
  for (const auto& commit : work_->just_committed()) apply(commit);
}

// S-INV-17: what a transaction has processed counts, whichever offsets it has.
void StreamsFlows::apply(const CommittedWork::Commit& commit) {
  std::set<std::string> partitions;
  for (const auto& step : commit.steps) {
    apply(step.event);
    if (const auto* taken = step.event.as<streams::RecordTaken>())
      partitions.insert(taken->partition);
  }
  for (const auto& partition : partitions)
    readers_.visit(commit.application, partition,
                   [&](TopicReader& reader, const PartitionRecords& records) {
                     reader.add_to_transaction(records, INT64_MAX, commit.transaction->began);
                     reader.commit_transaction(records, *commit.transaction);
                   });
}

void StreamsFlows::apply(const sim::TraceEvent& event) {
  using Records = const PartitionRecords&;
  if (const auto* taken = event.as<streams::RecordTaken>()) {
    auto& task = tasks_.at(taken->life);
    task.partition = taken->partition;
    task.offset = taken->offset;
    readers_.visit(task.application, task.partition, [&](TopicReader& reader, Records records) {
      reader.process(records, task.offset);
    });
  } else if (const auto* dropped = event.as<streams::RecordDropped>()) {
    auto& task = tasks_.at(dropped->life);
    readers_.visit(task.application, std::exchange(task.partition, {}),
                   [&](TopicReader& reader, Records records) {
                     const auto number = records.latest_at(task.offset);
                     const bool has_key = number != no_record && records[number].key != 0;
                     reader.drop(records, task.offset, why_dropped(*dropped, has_key, event.id),
                                 true);
                   });
  } else if (const auto* assigned = event.as<streams::TaskAssigned>()) {
    tasks_.insert_or_assign(assigned->life, Task{assigned->application});
  }
}

}  // namespace logquake::scenario::ledger
