// Each service handles every record of the topics that it listens to.
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <tuple>
#include <utility>

#include "models/broker/facts.h"
#include "models/client/facts.h"
#include "models/services/facts.h"
#include "scenarios/services/apps/apps_checkers.h"
#include "scenarios/services/kafka_losses.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"

namespace logquake::scenario {
namespace {

class EveryServiceHears : public Checker {
 public:
  explicit EveryServiceHears(const AppsPlan* plan) : plan_(*plan) {}

  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    losses_.on_fact(event);
    if (const auto* acknowledged = event.as<kafka::client::RecordAcknowledged>()) {
      if (acknowledged->acks == -1 && acknowledged->offset.value() >= 0)
        records_[to_string(acknowledged->partition)][acknowledged->offset.value()] = {
            event.id, acknowledged->key_digest};
    } else if (const auto* handled = event.as<services::RecordHandled>()) {
      by_service_.emplace(handled->service, handled->partition, handled->offset);
      by_group_.emplace(handled->group, handled->partition, handled->offset);
      if (handled->outcome == "skipped")
        findings.anomaly(
            "S-LSN-3",
            format("{} gives a record up and goes on: {}", handled->service, handled->why), 1,
            {event.id});
    } else if (const auto* set = event.as<kafka::client::PositionSet>()) {
      if (set->why == "latest")
        latest_[{set->group, to_string(set->partition)}] = set->offset.value();
    } else if (const auto* deleted = event.as<kafka::SegmentDeleted>()) {
      auto& start = log_starts_[deleted->partition];
      start = std::max(start, deleted->end_offset.value());
    } else if (const auto* began = event.as<services::WorkBegan>()) {
      note(*began, event.id, findings);
    } else if (const auto* ended = event.as<services::WorkEnded>()) {
      if (!ended->failure.empty()) taken_.erase({ended->service, ended->what});
    } else if (const auto* rewound = event.as<services::ListenerRewound>()) {
      std::erase_if(taken_, [&](const auto& each) { return each.first.first == rewound->service; });
    } else if (const auto* delivered = event.as<kafka::client::RecordDelivered>()) {
      given_.emplace(delivered->group, to_string(delivered->partition), delivered->offset.value());
    }
  }

  void at_end(const Ending& ending, Findings& findings) override {
    if (!ending.pending.empty()) return;
    for (const auto& service : plan_.services) {
      for (const auto& listener : service.listeners) {
        for (const auto& [partition, records] : records_) {
          if (contains(listener.topics, topic_part(partition)))
            judge(service, listener, partition, records, findings);
        }
      }
    }
    if (by_service_.empty()) return findings.unknown("no listener has handled a record");
    findings.promise(
        "S-INV-52",
        format("{} records were handled by the services that listen to them", by_service_.size()));
  }

 private:
  using Records = std::map<std::int64_t, std::pair<sim::EventId, std::int64_t>>;  // with their keys
  using Handled = std::set<std::tuple<std::string, std::string, std::int64_t>>;

  void note(const services::WorkBegan& began, sim::EventId fact, Findings& findings) {
    const auto topic = topic_part(std::string_view(began.what).substr(0, began.what.rfind(" at ")));
    const auto is_one_group = [topic](const services::Listener& each) {
      return contains(each.topics, topic) && each.group_on("") == each.group;
    };
    if (std::ranges::count_if(plan_.service(began.service)->listeners, is_one_group) != 1) return;
    const auto [first, is_new] = taken_.try_emplace({began.service, began.what}, fact);
    if (is_new) return;
    findings.anomaly("S-LSN-1",
                     format("{} takes a record of {} up again, for its offset is not committed",
                            began.service, topic),
                     1, {first->second, fact});
  }

  void judge(const services::Service& service, const services::Listener& listener,
             const std::string& partition, const Records& records, Findings& findings) {
    const auto group = listener.group_on(service.nodes().front());
    std::map<std::int64_t, std::int64_t> last_of_key;
    for (const auto& [offset, record] : records) last_of_key[record.second] = offset;
    for (const auto& [offset, record] : records) {
      if (by_service_.contains({service.name, partition, offset})) continue;
      const auto missed =
          format("{} never hears of a record of {}", service.name, topic_part(partition));
      if (by_group_.contains({group, partition, offset})) {
        findings.anomaly("S-PAT-10",
                         format("{}: another service of the group {} has taken it", missed, group),
                         1, {record.first});
      } else if (offset < latest_[{group, partition}]) {
        findings.anomaly("K-CON-6", missed + ": it begins at the end (auto.offset.reset=latest)", 1,
                         {record.first});
      } else if (offset < log_starts_[partition] && !given_.contains({group, partition, offset})) {
        findings.anomaly("K-RET-1", missed + ": retention has deleted it", 1, {record.first});
      } else if (given_.contains({group, partition, offset}) ||
                 last_of_key[record.second] == offset) {
        // Else compaction may have taken it, which Kafka's own checkers judge.
        losses_.accuse(
            findings, {std::string(topic_part(partition))}, "S-INV-52",
            format("{} has never handled offset {} of {}", service.name, offset, partition),
            {record.first});
      }
    }
  }

  const AppsPlan& plan_;
  KafkaLosses losses_;
  std::map<std::string, Records> records_;
  Handled by_service_;
  Handled by_group_;
  Handled given_;
  std::map<std::pair<std::string, std::string>, sim::EventId> taken_;  // by service and record
  std::map<std::pair<std::string, std::string>, std::int64_t>
      latest_;  // where groups have jumped to
  std::map<std::string, std::int64_t> log_starts_;
};

}  // namespace

CheckerFactory every_service_hears(const AppsPlan& plan) {
  return factory_of<EveryServiceHears>("every-service-hears", &plan);
}

}  // namespace logquake::scenario
