#include "scenarios/kafka/ledger/send_times.h"

#include <algorithm>

#include "models/client/transaction_facts.h"
#include "sim/base/hot.h"
#include "sim/base/phrase.h"

namespace logquake::scenario::ledger {
namespace {

// A send that never got metadata has the partition -1.
std::size_t send_lane(const kafka::TopicPartition& partition) {
  return static_cast<std::size_t>(std::max(partition.partition, 0));
}

}  // namespace

LOGQUAKE_HOT void SendTimes::send(const kafka::client::RecordSent& fact,
                                  const sim::TraceEvent& event) {
  const auto added =
      open_.emplace_hint(open_.end(), SendKey{fact.session, fact.send},
                         OpenSend{event.at, names_.of(fact.partition.topic),
                                  send_lane(fact.partition), names_.of(event.node_name)});
  if (const auto last = last_sends_.find(fact.session); last != last_sends_.end())
    last->second = added->second;
}

bool SendTimes::on_transaction(const sim::TraceEvent& event) {
  const auto end_wait = [&](std::int64_t session) {
    if (const auto found = ending_.extract(session))
      topics_[*found.mapped().topic].waited(found.mapped().at, event.at, found.mapped().lane);
  };
  if (const auto* began = event.as<kafka::client::TransactionBegan>()) {
    last_sends_.try_emplace(began->session);
  } else if (const auto* ending = event.as<kafka::client::TransactionEnding>()) {
    auto wait = last_sends_[ending->session];
    wait.at = event.at;
    if (wait.topic != nullptr) ending_.try_emplace(ending->session, wait);
  } else if (const auto* ended = event.as<kafka::client::TransactionEnded>()) {
    end_wait(ended->session);
  } else if (const auto* failed = event.as<kafka::client::TransactionFailed>()) {
    end_wait(failed->session);
  } else {
    return false;
  }
  return true;
}

Instant SendTimes::acknowledge(const kafka::client::RecordAcknowledged& fact, Instant now) {
  const auto sent = close({fact.session, fact.send}, now);
  topics_[fact.partition.topic].succeeded(sent, now, send_lane(fact.partition));
  return sent;
}

void SendTimes::fail(const kafka::client::RecordFailed& fact, Instant now) {
  const auto sent = close({fact.session, fact.send}, now);
  // A healthy cluster rejects such a record too.
  if (fact.error == kafka::ErrorCode::message_too_large) return;
  topics_[fact.partition.topic].failed(sent, now, send_lane(fact.partition));
}

void SendTimes::end_process(const std::string& node, Instant now) {
  for (const auto& [key, each] : open_) {
    if (*each.node == node) topics_[*each.topic].waited(each.at, now, each.lane);
  }
  std::erase_if(open_, [&node](const auto& each) { return *each.second.node == node; });
}

Instant SendTimes::close(SendKey key, Instant now) {
  const auto found = open_.extract(key);
  return found ? found.mapped().at : now;
}

std::vector<report::Timing> SendTimes::timings(const std::set<std::string>& internal,
                                               Instant now) const {
  auto meters = topics_;
  for (const auto& [key, each] : open_) meters[*each.topic].waited(each.at, now, each.lane);
  std::vector<report::Timing> all;
  for (const auto& [topic, meter] : meters) {
    if (!internal.contains(topic) && !topic.starts_with("__"))
      all.push_back(meter.timing("producers", Phrase("topic {}", topic)));
  }
  return all;
}

}  // namespace logquake::scenario::ledger
