#include "scenarios/services/ledger/listener_flows.h"

#include <utility>

#include "models/services/facts.h"
#include "scenarios/kafka/excuses.h"
#include "scenarios/services/excuses.h"
#include "sim/base/phrase.h"

namespace logquake::scenario::ledger {
namespace {

void note_effect(TopicReader& reader, const PartitionRecords& records,
                 const services::RecordHandled& handled, sim::EventId fact) {
  const auto number = reader.fetched_at(records, handled.offset);
  // A handler that deduplicates also stops at a record whose unfinished attempt did the work.
  if (!handled.was_ignored || (handled.has_queried && reader.has_fetched_again(records, number)))
    return reader.note_effect(records, number);
  reader.note_no_effect(records, number,
                        {Column::removed, causes::handler_stop,
                         Phrase("the handler stopped before it had any effect"), fact});
}

std::optional<Outcome> repeat_in(const services::RecordHandled& handled,
                                 const std::optional<FailedSends::Send>& stored,
                                 sim::EventId fact) {
  if (!handled.repeated_after.empty())
    return Outcome{Column::duplicated, causes::repeated_attempt,
                   Phrase("the handler wrote, then failed with \"{}\", and its retry wrote again",
                          handled.repeated_after),
                   fact};
  if (!stored || handled.was_ignored) return std::nullopt;
  return Outcome{
      Column::duplicated, causes::repeated_send,
      Phrase("the handler's send to {} failed with {} although the broker stored it, and "
             "its retry sent it again",
             stored->partition, stored->error),
      fact};
}

}  // namespace

ListenerFlows::ListenerFlows(const AppsPlan& plan, Readers& readers)
    : readers_(readers), handled_(plan), failed_sends_(plan) {
  for (const auto& service : plan.services) {
    for (const auto& listener : service.listeners) {
      const auto automatic = listener.consumer.find("enable.auto.commit");
      const bool commits_early =
          automatic != listener.consumer.end() && automatic->second == "true";
      const auto isolation = listener.consumer.find("isolation.level");
      for (const auto& node : service.nodes()) {
        for (const auto& topic : listener.topics) {
          auto& reader = readers.add({report::PipelineStage::listener,
                                      Phrase("service {}", service.name), listener.group_on(node),
                                      topic, commits_early ? causes::auto_commit : causes::none});
          reader.is_transactional = service.is_transactional() && listener.only_sends;
          reader.reads_committed =
              isolation != listener.consumer.end() && isolation->second == "read_committed";
        }
      }
    }
  }
}

void ListenerFlows::follow_transactions(const sim::TraceEvent& event) {
  transactions_.on_fact(event);
  if (const auto* began = event.as<kafka::client::TransactionBegan>())
    began_[began->client] = event.id;
  for (const auto& transaction : transactions_->just_committed()) {
    if (const auto handled = uncommitted_.extract(transaction->began))
      readers_.visit(handled.mapped().group, handled.mapped().partition,
                     [&](TopicReader& reader, const PartitionRecords& records) {
                       reader.commit_transaction(records, *transaction);
                     });
  }
}

void ListenerFlows::on_fact(const sim::TraceEvent& event) {
  follow_transactions(event);
  failed_sends_.on_fact(event);
  using Records = const PartitionRecords&;
  if (const auto handled = handled_.on_fact(event)) {
    const auto repeat =
        repeat_in(*handled, failed_sends_.take_stored(*handled, readers_.topics()), event.id);
    readers_.visit(handled->group, handled->partition, [&](TopicReader& reader, Records records) {
      const auto drop = [&](Column column, AllowedBy allowed_by, Phrase why) {
        reader.drop(records, handled->offset,
                    {column, std::move(allowed_by), std::move(why), event.id});
      };
      if (reader.options().to != "service " + handled->service) {
        drop(Column::lost, {excuses::shared_group, "group.id=" + handled->group},
             Phrase("{} is in the same group and consumed them", handled->service));
      } else if (handled->outcome == "done") {
        reader.process(records, handled->offset);
        note_effect(reader, records, *handled, event.id);
        if (repeat) reader.note_repeat(records, handled->offset, *repeat);
        if (!reader.is_transactional) return;
        reader.add_to_transaction(records, handled->offset + 1, began_[handled->producer]);
        uncommitted_[began_[handled->producer]] = *handled;
      } else if (handled->outcome == "dead-lettered") {
        drop(Column::removed, causes::dead_letter_topic,
             Phrase("they are stored in {}.DLT", records.topic));
      } else {
        drop(Column::lost, causes::no_dead_letter_topic,
             Phrase("the handler failed on every attempt, and the listener skipped them"));
      }
    });
  } else if (const auto* rewound = event.as<services::ListenerRewound>()) {
    for (const auto& partition : rewound->partitions)
      readers_.visit(rewound->group, partition,
                     [](TopicReader& reader, Records records) { reader.replay(records); });
  }
}

}  // namespace logquake::scenario::ledger
