#include "scenarios/services/ledger/reader_flows.h"

#include "models/services/facts.h"
#include "models/streams/facts.h"
#include "sim/base/contains.h"

namespace logquake::scenario::ledger {

namespace {

Outcome why_dropped(const streams::RecordDropped& dropped, bool has_key, sim::EventId fact) {
  const auto& clause = dropped.clause;
  const auto why = "Kafka Streams drops a record where " + dropped.why;
  // These operators exist to drop: deduplication, versioned tables, a foreign key that is unset.
  if (clause == "S-PRO-8" || clause == "S-JOI-10" || (clause == "S-JOI-8" && has_key))
    return {Column::removed, "the topology", why, fact};
  return {Column::lost, clause == "S-WIN-3" ? "the window's grace period" : "a null key or value",
          why, fact};
}

}  // namespace

ListenerFlows::ListenerFlows(const AppsPlan& plan, Readers& readers) : readers_(readers) {
  for (const auto& service : plan.services) {
    for (const auto& listener : service.listeners) {
      const auto automatic = listener.consumer.find("enable.auto.commit");
      const bool commits_early =
          automatic != listener.consumer.end() && automatic->second == "true";
      for (const auto& node : service.nodes()) {
        for (const auto& topic : listener.topics)
          readers.add({"listener", "service " + service.name, listener.group_on(node), topic,
                       commits_early ? "enable.auto.commit=true" : ""});
      }
    }
  }
}

void ListenerFlows::on_fact(const sim::TraceEvent& event) {
  using Records = const PartitionRecords&;
  if (const auto* handled = event.as<services::RecordHandled>()) {
    readers_.visit(handled->group, handled->partition, [&](TopicReader& reader, Records records) {
      const auto drop = [&](Column column, std::string allowed_by, std::string why) {
        reader.drop(records, handled->offset,
                    {column, std::move(allowed_by), std::move(why), event.id});
      };
      if (reader.options().to != "service " + handled->service) {
        drop(Column::lost, "group.id=" + handled->group,
             format("{} shares the group and took them", handled->service));
      } else if (handled->outcome == "done") {
        reader.process(records, handled->offset);
      } else if (handled->outcome == "dead-lettered") {
        drop(Column::removed, "a dead letter topic",
             format("they are stored in {}.DLT", records.topic));
      } else {
        drop(Column::lost, "a listener without a dead letter topic",
             "the handler failed on every attempt, and the listener went on");
      }
    });
  } else if (const auto* rewound = event.as<services::ListenerRewound>()) {
    for (const auto& partition : rewound->partitions)
      readers_.visit(rewound->group, partition,
                     [](TopicReader& reader, Records records) { reader.replay(records); });
  }
}

void StreamsFlows::set_inputs(const std::string& application,
                              const std::vector<std::string>& topics) {
  for (const auto& topic : topics)
    readers_.add({"stream", "streams " + application, application, topic});
  for (auto& reader : readers_.all()) {
    if (reader.options().to == "streams " + application)
      reader.is_hidden = !contains(topics, reader.options().topic);
  }
}

void StreamsFlows::on_fact(const sim::TraceEvent& event) {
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
