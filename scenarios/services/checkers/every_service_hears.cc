// Each service handles every record of the topics that it listens to.
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <tuple>
#include <utility>

#include "harness/scenario/grants.h"
#include "models/broker/facts.h"
#include "models/client/facts.h"
#include "models/services/facts.h"
#include "scenarios/kafka/excuses.h"
#include "scenarios/kafka/views/kafka_losses.h"
#include "scenarios/kafka/views/redeliveries.h"
#include "scenarios/kafka/views/transaction_log.h"
#include "scenarios/services/checkers/checkers.h"
#include "scenarios/services/excuses.h"
#include "scenarios/services/views/handled_records.h"
#include "sim/base/contains.h"
#include "sim/base/phrase.h"
#include "sim/trace/shared_view.h"

namespace logquake::scenario {
namespace {

class EveryServiceHears : public Checker {
 public:
  explicit EveryServiceHears(const AppsPlan* plan) : plan_(*plan) {}

  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    losses_.on_fact(event);
    transactions_.on_fact(event);
    redeliveries_.on_fact(event);
    if (const auto handled = handled_records_.on_fact(event)) note(*handled, event.id, findings);
    if (const auto* acknowledged = event.as<kafka::client::RecordAcknowledged>()) {
      if (acknowledged->acks == -1 && acknowledged->offset.value() >= 0)
        records_[acknowledged->partition][acknowledged->offset.value()] = {
            event.id, acknowledged->key_digest};
    } else if (const auto* set = event.as<kafka::client::PositionSet>()) {
      // It fetches these again, as after a failed attempt, unless compaction takes them first.
      const auto partition = set->partition;
      given_.erase(given_.lower_bound({set->group, partition, set->offset.value()}),
                   given_.upper_bound({set->group, partition, INT64_MAX}));
      if (set->is_late_start()) latest_[{set->group, partition}] = set->offset.value();
      if (set->why == "by_duration") by_duration_.insert(set->group);
    } else if (const auto* committed = event.as<kafka::OffsetCommitted>()) {
      auto& end = committed_[{committed->group, committed->partition}];
      end = std::max(end, committed->offset.value());
    } else if (const auto* deleted = event.as<kafka::SegmentDeleted>()) {
      auto& start = log_starts_[deleted->partition];
      start = std::max(start, deleted->end_offset.value());
    } else if (const auto* began = event.as<services::WorkBegan>()) {
      note(*began, event.id, findings);
    } else if (const auto* ended = event.as<services::WorkEnded>()) {
      if (!ended->failure.empty()) taken_.erase({ended->service, ended->what});
    } else if (const auto* ends = event.as<kafka::client::TransactionEnding>()) {
      check_offset(*ends, findings);
    } else if (const auto* rewound = event.as<services::ListenerRewound>()) {
      redeliveries_.allow_rewinds(rewound->group);
      std::erase_if(taken_, [&](const auto& each) { return each.first.first == rewound->service; });
    } else if (const auto* delivered = event.as<kafka::client::RecordDelivered>()) {
      given_.emplace(delivered->group, delivered->partition, delivered->offset.value());
    }
  }

  void at_end(const Ending& ending, Findings& findings) override {
    if (!ending.pending.empty()) return;
    for (auto& partition : records_)
      std::erase_if(partition.second, [&](const auto& record) {
        return transactions_->visibility(partition.first, kafka::Offset(record.first)) ==
               TransactionLog::Visibility::aborted;
      });
    for (const auto& service : plan_.services) {
      for (const auto& listener : service.listeners) {
        for (const auto& [partition, records] : records_) {
          if (contains(listener.topics, partition.topic))
            judge(service, listener, partition, records, findings);
        }
      }
    }
    for (const auto& service : plan_.services) {
      for (const auto& listener : service.listeners)
        doubt_acknowledgements(service, listener, findings);
    }
    if (by_service_.empty()) return findings.unknown(Phrase("no listener has handled a record"));
    findings.promise(
        "S-INV-52",
        Phrase("{} records were handled by the services that listen to them", by_service_.size()));
  }

 private:
  void note(const services::RecordHandled& handled, sim::EventId id, Findings& findings) {
    if (!handled.producer.empty()) in_transaction_[handled.producer] = handled;
    by_service_.emplace(handled.service, handled.partition, handled.offset);
    by_group_.emplace(handled.group, handled.partition, handled.offset);
    if (handled.outcome == "skipped")
      findings.breach(
          {"S-INV-52",
           Harm::loss,
           Phrase("{} skips a record that it failed to process: {}", handled.service, handled.why),
           {report::topic_scope(handled.partition.topic), report::group_scope(handled.group)},
           1,
           {id}},
          {&excuses::skipped_record});
  }

  using Records = std::map<std::int64_t, std::pair<sim::EventId, std::int64_t>>;  // with their keys
  using Handled = std::set<std::tuple<std::string, kafka::TopicPartition, std::int64_t>>;

  void note(const services::WorkBegan& began, sim::EventId fact, Findings& findings) {
    const auto topic = began.record.partition.topic;
    const auto is_one_group = [topic](const services::Listener& each) {
      return contains(each.topics, topic) && each.group_on("") == each.group;
    };
    if (std::ranges::count_if(plan_.service(began.service)->listeners, is_one_group) != 1) return;
    const auto [first, is_new] = taken_.try_emplace({began.service, began.what}, fact);
    if (is_new) return;
    const auto& service = *plan_.service(began.service);
    const auto& listener = *std::ranges::find_if(service.listeners, is_one_group);
    // An aborted attempt has no effect then, and the ledger counts the committed ones.
    if (service.is_transactional() && listener.only_sends) return;
    const auto& group = listener.group;
    const kafka::Offset offset(began.record.offset);
    const bool is_committed = redeliveries_.has(group, began.record.partition, offset);
    findings.breach(
        {"S-LSN-1",
         Harm::duplicates,
         is_committed
             ? Phrase("{} processes {} again, although it has committed that offset", began.service,
                      began.what)
             : Phrase(
                   "{} processes a record of {} again, because its offset was not committed{}",
                   began.service, topic,
                   service.is_transactional()
                       ? Phrase(
                             "; the Kafka transaction does not roll back database writes or calls")
                       : ""),
         {report::topic_scope(topic), report::group_scope(group)},
         1,
         {first->second, fact}},
        {is_committed ? nullptr : &excuses::redelivered_record});
  }

  void check_offset(const kafka::client::TransactionEnding& ending, Findings& findings) const {
    const auto found = in_transaction_.find(ending.client);
    if (found == in_transaction_.end() || !ending.commits) return;
    const auto& handled = found->second;
    for (const auto& sent : transactions_->current(ending.session)->offsets) {
      if (sent.partition == handled.partition && sent.offset.value() == handled.offset + 1) return;
    }
    findings.violation("K-INV-56",
                       Phrase("{} commits the transaction for offset {} of {} without that offset",
                              handled.service, handled.offset, handled.partition));
  }

  void doubt_acknowledgements(const services::Service& service, const services::Listener& listener,
                              Findings& findings) {
    if (listener.ack_mode < services::AckMode::manual) return;
    const auto group = listener.group_on(service.nodes().front());
    std::int64_t handled = 0;
    for (const auto& [of, partition, offset] : by_group_) {
      if (of != group) continue;
      if (offset < committed_[{group, partition}]) return;
      ++handled;
    }
    if (handled == 0) return;
    findings.doubt(
        report::DoubtKind::not_checked,
        Phrase("{} has handled {} records and committed none, so a restart repeats them all: "
               "ack_mode MANUAL needs an `acknowledge` step",
               service.name, handled));
  }

  void judge(const services::Service& service, const services::Listener& listener,
             const kafka::TopicPartition& partition, const Records& records, Findings& findings) {
    const auto group = listener.group_on(service.nodes().front());
    const std::vector scopes{report::topic_scope(partition.topic), report::group_scope(group)};
    std::map<std::int64_t, std::int64_t> last_of_key;
    for (const auto& [offset, record] : records) last_of_key[record.second] = offset;
    for (const auto& [offset, record] : records) {
      if (by_service_.contains({service.name, partition, offset})) continue;
      const auto missed = Phrase("{} never receives a record of {}", service.name, partition.topic);
      if (by_group_.contains({group, partition, offset})) {
        findings.breach({"S-INV-52",
                         Harm::loss,
                         Phrase("{}: another service in group {} consumed it", missed, group),
                         scopes,
                         1,
                         {record.first}},
                        {&excuses::shared_group});
      } else if (offset < latest_[{group, partition}] && by_duration_.contains(group)) {
        findings.breach(
            {"S-INV-52",
             Harm::loss,
             Phrase("{}: it starts after older records (auto.offset.reset=by_duration)", missed),
             scopes,
             1,
             {record.first}},
            {&excuses::begins_by_duration});
      } else if (offset < latest_[{group, partition}]) {
        findings.breach(
            {"S-INV-52",
             Harm::loss,
             Phrase("{}: it starts at the end of the log (auto.offset.reset=latest)", missed),
             scopes,
             1,
             {record.first}},
            {&excuses::begins_at_latest});
      } else if (offset < log_starts_[partition] && !given_.contains({group, partition, offset})) {
        findings.breach({"S-INV-52",
                         Harm::loss,
                         Phrase("{}: retention has deleted it", missed),
                         scopes,
                         1,
                         {record.first}},
                        {&excuses::retention});
      } else if (given_.contains({group, partition, offset}) ||
                 last_of_key[record.second] == offset) {
        // Else compaction may have taken it, which Kafka's own checkers judge.
        KafkaLosses::judge(
            findings,
            {"S-INV-52",
             Harm::loss,
             Phrase("{} has never handled offset {} of {}", service.name, offset, partition),
             scopes,
             1,
             {record.first}},
            losses_.grant_at(partition, offset));
      }
    }
  }

  const AppsPlan& plan_;
  HandledRecords handled_records_{plan_};
  KafkaLosses losses_;
  sim::SharedView<TransactionLog> transactions_;
  Redeliveries redeliveries_;
  std::map<kafka::TopicPartition, Records> records_;
  std::map<std::string, services::RecordHandled> in_transaction_;  // by producer
  Handled by_service_;
  Handled by_group_;
  Handled given_;
  std::map<std::pair<std::string, std::string>, sim::EventId> taken_;  // by service and record
  std::map<std::pair<std::string, kafka::TopicPartition>, std::int64_t>
      latest_;                         // where groups have jumped to
  std::set<std::string> by_duration_;  // the groups with that reset policy
  std::map<std::pair<std::string, kafka::TopicPartition>, std::int64_t>
      committed_;  // by group and partition
  std::map<kafka::TopicPartition, std::int64_t> log_starts_;
};

}  // namespace

CheckerFactory every_service_hears(const AppsPlan& plan) {
  return factory_of<EveryServiceHears>("every-service-hears", &plan);
}

}  // namespace logquake::scenario
