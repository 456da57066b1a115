#include <map>
#include <memory>
#include <set>
#include <string>
#include <utility>

#include "harness/scenario/run_facts.h"
#include "models/client/facts.h"
#include "scenarios/common/named_machines.h"
#include "scenarios/kafka/checkers/checkers.h"
#include "scenarios/kafka/workloads/produce_workload.h"
#include "sim/base/cached_map.h"
#include "sim/base/check.h"
#include "sim/base/hot.h"
#include "sim/base/phrase.h"
#include "sim/fault.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario {
namespace {

namespace client = kafka::client;

constexpr Duration tolerance = 1s;  // chosen: a late timer, and what had to wait for room

class EverySendEnds : public SelectiveChecker {
 public:
  explicit EverySendEnds(std::map<std::string, Duration> timeouts)
      : timeouts_(std::move(timeouts)) {}

  LOGQUAKE_HOT void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    event.subscribe_to<client::RecordSent, client::RecordAcknowledged, client::RecordFailed,
                       client::ProducerStarted, sim::NodeExited, sim::FaultStruck, PhaseBegan>();
    if (const auto* sent = event.as<client::RecordSent>()) {
      if (!producers_.contains(sent->client) && !timeouts_.contains(sent->client)) return;
      auto& producer = producers_[sent->client];
      if (!same_text(producer.node, event.node_name)) producer.node = event.node_name;
      const bool is_new =
          producer.open.emplace(std::pair(sent->session, sent->send), event.at).second;
      LOGQUAKE_CHECK(is_new, "a session and a number identify an open send of a producer");
    } else if (const auto* done = event.as<client::RecordAcknowledged>()) {
      end(done->client, {done->session, done->send}, event.at, findings);
    } else if (const auto* failed = event.as<client::RecordFailed>()) {
      end(failed->client, {failed->session, failed->send}, event.at, findings);
    } else if (const auto* started = event.as<client::ProducerStarted>()) {
      tell_forgotten(started->client, Phrase("its producer was closed"), findings);
    } else if (const auto* exited = event.as<sim::NodeExited>()) {
      // An application that exits on a fatal error does not wait for its other sends.
      for (auto& [name, producer] : producers_) {
        if (producer.node == exited->node) producer.open.clear();
      }
    } else if (const auto* phase = event.as<PhaseBegan>()) {
      if (phase->phase != "healing") return;
      // What they send after healing counts again.
      for (const auto& name : std::exchange(excused_, {})) producers_[name].open.clear();
    } else if (const auto* struck = event.as<sim::FaultStruck>()) {
      if (!is_excuse(*struck)) return;
      for (const auto& [name, producer] : producers_) {
        if (concerns(*struck, producer.node)) excused_.insert(name);
      }
    }
  }

  void at_end(const Ending& ending, Findings& findings) override {
    if (ending.healed && ending.pending.empty() && ending.excused.empty()) {
      for (const auto& [name, timeout] : timeouts_)
        tell_forgotten(name, Phrase("the workload has ended"), findings);
    }
    findings.promise("K-PRD-13", Phrase("{} records sent, each acknowledged or failed", ended_));
  }

 private:
  using Send = std::pair<std::int64_t, std::int64_t>;  // session and number
  struct Producer {
    std::string node;
    std::map<Send, Instant> open;
  };

  /// Of the faults that name no machine only those that strike all machines: a network, whatever
  /// befalls it, delays no timeout.
  static bool is_excuse(const sim::FaultStruck& struck) {
    if (!struck.nodes.empty()) return true;
    const auto fault = sim::fault_named(struck.fault);
    return fault && sim::traits_of(*fault).nature == sim::FaultFamily::crash;
  }

  void end(const std::string& name, Send send, Instant now, Findings& findings) {
    const auto producer = producers_.find(name);
    if (producer == producers_.end()) return;
    const auto sent = producer->second.open.find(send);
    if (sent == producer->second.open.end()) return;  // refused before it was sent
    const auto taken = now - sent->second;
    producer->second.open.erase(sent);
    ++ended_;
    if (taken <= tolerance) return;
    const auto timeout = timeouts_.at(name);
    if (taken <= timeout + tolerance || excused_.contains(name)) return;
    findings.violation(
        "K-PRD-13",
        Phrase(
            "{}: the send of record {} completed only after {}, although delivery.timeout.ms is {}",
            name, send.second, taken, timeout));
  }

  void tell_forgotten(const std::string& name, const Phrase& since, Findings& findings) {
    const auto producer = producers_.find(name);
    if (producer == producers_.end()) return;
    const auto open = std::exchange(producer->second.open, {});
    if (open.empty() || excused_.contains(name)) return;
    findings.violation(
        "K-PRD-13",
        Phrase("{}: {}, but {} sends have neither succeeded nor failed, starting with record {}",
               name, since, open.size(), open.begin()->first.second));
  }

  std::map<std::string, Duration> timeouts_;  // by client
  CachedMap<std::string, Producer> producers_;
  std::set<std::string> excused_;  // their machines were struck
  std::int64_t ended_ = 0;
};

}  // namespace

CheckerFactory every_send_ends(const std::vector<ProduceWorkload>& applications) {
  std::map<std::string, Duration> timeouts;
  for (const auto& application : applications) {
    const auto config = kafka::parse_producer_config(application.config);
    if (config) timeouts[config->client.client_id] = config->delivery_timeout;
  }
  return {"every-send-ends",
          [timeouts = std::move(timeouts)] { return std::make_unique<EverySendEnds>(timeouts); }};
}

}  // namespace logquake::scenario
