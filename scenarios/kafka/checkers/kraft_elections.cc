#include "scenarios/kafka/checkers/kraft_elections.h"

#include <algorithm>
#include <chrono>
#include <utility>

#include "models/broker/kraft/metadata_state.h"
#include "scenarios/kafka/excuses.h"
#include "scenarios/kafka/views/topic_identity.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {

void QuorumElections::on_fact(const sim::TraceEvent& event, Findings& findings) {
  event.subscribe_to<kafka::kraft::EntryCommitted, kafka::kraft::RoleChanged,
                     kafka::kraft::MajoritySilent, kafka::kraft::VotersChanged>();
  if (const auto* applied = event.as<kafka::kraft::EntryCommitted>()) {
    // Only a successful Fetch moves a follower's high watermark.
    const auto found = voters_.find(applied->id);
    if (found != voters_.end() && found->second.role == "Follower" && !found->second.refuses_since)
      found->second.refuses_since = event.id;
  } else if (const auto* role = event.as<kafka::kraft::RoleChanged>()) {
    note_role(*role, event.id, findings);
  } else if (const auto* silent = event.as<kafka::kraft::MajoritySilent>()) {
    judge_silence(*silent, findings);
  } else if (const auto* change = event.as<kafka::kraft::VotersChanged>()) {
    changing_epochs_.insert(change->epoch);
  }
}

void QuorumElections::note_role(const kafka::kraft::RoleChanged& fact, sim::EventId id,
                                Findings& findings) {
  auto& voter = voters_[fact.id];
  const auto before = std::exchange(voter, {fact.role, fact.epoch, {}, {}});
  if (fact.epoch == before.epoch) voter.asks_since = before.asks_since;
  if (fact.role == "Prospective" && !voter.asks_since) voter.asks_since = id;
  if (fact.role == "Leader") voter.refuses_since = id;
  if (!has_pre_vote_ || !changing_epochs_.empty() || fact.role != "Candidate" ||
      fact.epoch != before.epoch + 1)
    return;
  const auto refusals = std::ranges::count_if(voters_, [&](const auto& each) {
    return each.second.refuses_since.value_or(id) < before.asks_since.value_or(id);
  });
  if (2 * refusals > std::ssize(voters_))
    findings.violation("K-INV-101", Phrase("voter {} starts an election for epoch {}, although a "
                                           "majority follows a leader and must refuse its pre-vote",
                                           fact.id, fact.epoch));
}

// With more than three voters, the Fetch that restarts the timer can come a whole period after the
// first one of its majority (K-KR-24).
void QuorumElections::judge_silence(const kafka::kraft::MajoritySilent& fact,
                                    Findings& findings) const {
  const auto limit = fetch_timeout_ * 3 / (fact.voters > 3 ? 1 : 2);
  if (std::chrono::milliseconds(fact.silent_ms) <= limit || changing_epochs_.contains(fact.epoch))
    return;
  findings.violation(
      "K-INV-83",
      Phrase("KRaft leader {} does not resign, although no majority has fetched from it for {} ms",
             fact.id, fact.silent_ms));
}

void EligibleElections::on_fact(const sim::TraceEvent& event, const DiskDamage& damage,
                                Findings& findings) {
  event.subscribe_to<kafka::HighWatermarkAdvanced, kafka::BecameLeader,
                     kafka::kraft::MetadataChanged, kafka::TopicDeleted>();
  history_.on_fact(event);
  if (const auto* advanced = event.as<kafka::HighWatermarkAdvanced>()) {
    auto& partition = partitions_[advanced->partition];
    if (advanced->epoch >= partition.led_in)
      partition.committed = std::max(partition.committed, advanced->offset);
  } else if (const auto* leads = event.as<kafka::BecameLeader>()) {
    auto& partition = partitions_[leads->partition];
    if (leads->epoch < partition.led_in) return;
    const auto before = partition;
    partition.led_in = leads->epoch;
    partition.committed = std::min(partition.committed, leads->epoch_start);
    if (partition.committed == before.committed || before.last_resort > before.led_in ||
        damage.has_lied(event.node_name))
      return;
    // acked-records-survive reports a loss that has no excuse.
    const auto* excuse = history_->excuse_since(leads->partition, event.id);
    if (excuse != nullptr && (excuse->entry == &excuses::unsynced_power_loss ||
                              excuse->entry == &excuses::lost_broker_disk))
      findings.violation(
          "K-INV-87",
          Phrase("{}: broker {} is elected from the ISR or the ELR, although it lost the committed "
                 "offsets {} to {} in an unclean shutdown",
                 leads->partition, leads->leader, leads->epoch_start, before.committed - 1));
  } else if (const auto* changed = event.as<kafka::kraft::MetadataChanged>()) {
    note_elections(*changed);
  } else if (const auto ended = TopicIncarnation::ended_at(event)) {
    ended->erase_from(partitions_);
  }
}

// Steps (3) and (4) of K-REP-63.
void EligibleElections::note_elections(const kafka::kraft::MetadataChanged& fact) {
  for (const auto& [id, after] : fact.after->partitions) {
    const auto before = fact.before->partitions.find(id);
    if (before == fact.before->partitions.end() || after.leader == kafka::no_broker) continue;
    if (!kafka::kraft::has(before->second.isr, after.leader) &&
        !kafka::kraft::has(before->second.elr, after.leader))
      partitions_[id].last_resort = after.leader_epoch;
  }
}

}  // namespace logquake::scenario
