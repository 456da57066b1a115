#include "scenarios/services/ledger/failed_sends.h"

#include "models/client/facts.h"

namespace logquake::scenario::ledger {
namespace {

bool has_unacknowledged_copy(const PartitionRecords& records, const FailedSends::Send& send) {
  for (auto number = records.end() - 1;
       number >= records.begin() && records[number].at >= send.sent; --number) {
    const auto& record = records[number];
    if (record.was_committed && !record.is_acknowledged && record.key == send.key &&
        record.value == send.value)
      return true;
  }
  return false;
}

}  // namespace

FailedSends::FailedSends(const AppsPlan& plan) {
  for (const auto& service : plan.services) {
    // An aborted transaction hides its records.
    if (service.is_transactional() || service.listeners.empty()) continue;
    for (const auto& node : service.nodes()) last_failed_[node];
  }
}

void FailedSends::on_fact(const sim::TraceEvent& event) {
  if (const auto* sent = event.as<kafka::client::RecordSent>()) {
    if (last_failed_.contains(event.node_name))
      open_[{sent->session, sent->send}] = {sent->partition, sent->key_digest, sent->value_digest,
                                            event.at};
  } else if (const auto* acknowledged = event.as<kafka::client::RecordAcknowledged>()) {
    open_.erase({acknowledged->session, acknowledged->send});
  } else if (const auto* failed = event.as<kafka::client::RecordFailed>()) {
    auto send = open_.extract({failed->session, failed->send});
    if (!send || !failed->is_indeterminate) return;
    send.mapped().failed = event.at;
    send.mapped().error = to_string(failed->error);
    last_failed_.find(event.node_name)->second = std::move(send.mapped());
  } else if (const auto* ended = event.as<services::WorkEnded>()) {
    const auto last = last_failed_.find(ended->instance);
    if (last == last_failed_.end() || ended->failure.empty() || ended->record.offset < 0) return;
    if (auto send = std::exchange(last->second, {}); send && send->failed == event.at)
      failed_.emplace(Input{ended->service, ended->record.partition, ended->record.offset},
                      std::move(*send));
  }
}

std::optional<FailedSends::Send> FailedSends::take_stored(const services::RecordHandled& handled,
                                                          Topics& topics) {
  if (failed_.empty()) return std::nullopt;
  std::optional<Send> stored;
  const auto [first, last] =
      failed_.equal_range({handled.service, handled.partition, handled.offset});
  for (auto each = first; each != last && !stored; ++each) {
    const auto* records = topics.partition(each->second.partition);
    if (records != nullptr && has_unacknowledged_copy(*records, each->second))
      stored = each->second;
  }
  failed_.erase(first, last);
  return stored;
}

}  // namespace logquake::scenario::ledger
