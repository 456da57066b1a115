#include "scenarios/kafka/views/late_requests.h"

#include "models/client/transaction_facts.h"
#include "models/protocol/internal_topics.h"
#include "models/protocol/wire/transaction_marker.h"
#include "scenarios/kafka/views/topic_identity.h"

namespace logquake::scenario {

void LateRequests::begin(Producer producer, sim::EventId transaction) {
  auto& epoch = epochs_[producer];
  epoch.current = transaction;
  epoch.asked_to_commit.reset();
  epoch.awaits_offsets = false;
}

void LateRequests::on_fact(const sim::TraceEvent& event) {
  const auto epoch_of = [this](std::int64_t session) {
    const auto found = sessions_.find(session);
    return found == sessions_.end() ? nullptr : &epochs_[found->second];
  };
  if (const auto* appended = event.as<kafka::BatchAppended>()) {
    note_batch(*appended);
  } else if (const auto* changed = event.as<kafka::TransactionStateChanged>()) {
    note_state(*changed);
  } else if (const auto* repeated = event.as<kafka::TransactionMarkerRepeated>()) {
    epochs_[{repeated->producer_id, repeated->producer_epoch}].unanswered.try_emplace(
        "WriteTxnMarkers", event.id);
  } else if (const auto* began = event.as<kafka::client::TransactionBegan>()) {
    if (began->is_v2) return;
    sessions_[began->session] = {began->producer_id, began->producer_epoch};
    begin(sessions_[began->session], event.id);
  } else if (const auto* sent = event.as<kafka::client::TransactionOffsetSent>()) {
    if (auto* epoch = epoch_of(sent->session)) epoch->awaits_offsets = true;
  } else if (const auto* ending = event.as<kafka::client::TransactionEnding>()) {
    if (auto* epoch = epoch_of(ending->session)) epoch->asked_to_commit = ending->commits;
  } else if (const auto* lost = event.as<kafka::client::TransactionRequestLost>()) {
    if (auto* epoch = epoch_of(lost->session))
      epoch->unanswered.try_emplace(lost->request, event.id);
  }
}

// A late EndTxn shows as a decision that the producer has not asked for.
void LateRequests::note_state(const kafka::TransactionStateChanged& fact) {
  const auto found = epochs_.find({fact.producer_id, fact.producer_epoch});
  if (found == epochs_.end() || fact.coordinator_epoch < found->second.coordinator_epoch) return;
  auto& epoch = found->second;
  epoch.coordinator_epoch = fact.coordinator_epoch;
  if (std::exchange(epoch.state, fact.to) == fact.to || !fact.to.starts_with("Prepare")) return;
  epoch.prepared = epoch.current;
  if (epoch.asked_to_commit != (fact.to == "PrepareCommit"))
    attribute(epoch, "EndTxn", epoch.current);
}

// A late marker is one that is not due, and a late TxnOffsetCommit is one batch of offsets too many.
// Sequence numbers make a late Produce harmless.
void LateRequests::note_batch(const kafka::BatchAppended& fact) {
  const auto found = epochs_.find({fact.producer_id, fact.producer_epoch});
  if (!fact.as_leader || found == epochs_.end()) return;
  auto& epoch = found->second;
  if (const auto marker =
          fact.base_sequence < 0 ? kafka::wire::marker_in(fact.bytes) : std::nullopt) {
    if (epoch.state == "Ongoing") attribute(epoch, "WriteTxnMarkers", epoch.current);
    if (epoch.state == (marker->commits ? "PrepareAbort" : "PrepareCommit"))
      attribute(epoch, "WriteTxnMarkers", epoch.prepared);
  } else if (fact.partition.topic == kafka::offsets_topic &&
             !std::exchange(epoch.awaits_offsets, false)) {
    attribute(epoch, "TxnOffsetCommit", epoch.current);
    if (epoch.state.starts_with("Prepare")) attribute(epoch, "TxnOffsetCommit", epoch.prepared);
  }
}

void LateRequests::attribute(const Epoch& epoch, const std::string& api, sim::EventId transaction) {
  const auto lost = epoch.unanswered.find(api);
  // Markers are still being sent when the producer begins its next transaction.
  if (lost != epoch.unanswered.end() && (lost->second < transaction || api == "WriteTxnMarkers"))
    applied_.try_emplace(transaction, lost->second);
}

std::optional<sim::EventId> LateRequests::applied_to(sim::EventId transaction) const {
  const auto found = applied_.find(transaction);
  return found == applied_.end() ? std::nullopt : std::optional(found->second);
}

}  // namespace logquake::scenario
