#include "scenarios/kafka/ledger/send_times.h"

#include <algorithm>

#include "sim/base/hot.h"

namespace logquake::scenario::ledger {
namespace {

// A send that never got metadata has the partition -1.
std::size_t send_lane(const kafka::TopicPartition& partition) {
  return static_cast<std::size_t>(std::max(partition.partition, 0));
}

}  // namespace

LOGQUAKE_HOT void SendTimes::send(const kafka::client::RecordSent& fact,
                                  const sim::TraceEvent& event) {
  open_.emplace_hint(open_.end(), SendKey{fact.session, fact.send},
                     OpenSend{event.at, names_.of(fact.partition.topic), send_lane(fact.partition),
                              names_.of(event.node_name)});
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
      all.push_back(meter.timing("producers", "topic " + topic));
  }
  return all;
}

}  // namespace logquake::scenario::ledger
