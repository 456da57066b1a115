#include "scenarios/real/ledger/topic_fates.h"

#include <algorithm>
#include <utility>

#include "scenarios/common/nodes.h"
#include "scenarios/kafka/excuses.h"
#include "sim/base/format.h"
#include "sim/base/text.h"
#include "sim/disk/page_cache.h"

namespace logquake::scenario::real {
namespace {

using ledger::Column;
using ledger::Outcome;
using Visibility = FinalLog::Visibility;

// How late a change of the leader or the ISR is seen: a round of Metadata requests, and a margin.
constexpr Duration metadata_delay = 1s;

/// The smallest ISR that was seen around that time.
std::size_t in_sync_at(const ClusterState::Partition& partition, Instant at) {
  auto size = partition.replicas.size();
  for (const auto& term : partition.terms) {
    if (term.since > at + metadata_delay) break;
    if (term.since <= at)
      size = term.isr.size();
    else if (term.leader != kafka::no_broker)
      size = std::min(size, term.isr.size());
  }
  return size;
}

/// Whether the broker led at or after that time without another replica to catch up from.
bool led_alone_since(const ClusterState::Partition& partition, kafka::BrokerId broker, Instant at) {
  const auto& terms = partition.terms;
  for (std::size_t index = 0; index < terms.size(); ++index) {
    const auto& term = terms[index];
    const bool is_over = index + 1 < terms.size() && terms[index + 1].since <= at;
    if (is_over || term.leader != broker) continue;
    // The ISR may have grown again before the new leader was first seen.
    const auto* before = index > 0 && term.since > at ? &terms[index - 1] : nullptr;
    if (term.isr.size() == 1 ||
        (before != nullptr && term.epoch > before->epoch && before->isr.size() <= 1))
      return true;
  }
  return false;
}

/// Whether the broker was the first to lead after all replicas had been down. Nobody answers
/// Metadata requests then, so the ISR is not seen to shrink.
bool led_first_since(const ClusterState::Partition& partition, const SentRecords& sent,
                     kafka::BrokerId broker, Instant at) {
  return std::ranges::any_of(sent.restarts, [&](const auto& restart) {
    const auto first = std::ranges::find_if(partition.terms, [&restart](const auto& term) {
      return term.since > restart.first && term.leader != kafka::no_broker;
    });
    return restart.first >= at && first != partition.terms.end() && first->leader == broker &&
           std::ranges::all_of(partition.replicas,
                               [&restart](auto each) { return restart.second.contains(each); });
  });
}

void count_reordering(report::Flow& flow, const std::vector<RecordFate>& fates) {
  std::map<std::int64_t, const RecordFate*> in_log_order;
  for (const auto& fate : fates) {
    if (fate.sent->session != 0 && fate.sent->key != 0 && fate.outcome.has_arrived() &&
        fate.copies.size() == 1)
      in_log_order[fate.copies.front()->offset] = &fate;
  }
  std::map<std::pair<std::int64_t, std::int64_t>, std::int64_t> last_send;  // by session and key
  for (const auto& [offset, fate] : in_log_order) {
    const auto& sent = *fate->sent;
    auto& last = last_send[{sent.session, sent.key}];
    if (sent.send < last)
      ledger::add_cause(
          flow,
          ledger::flow_cause(report::Harm::reordering,
                             sent.is_idempotent ? causes::none : excuses::retry_without_idempotence,
                             "a retried record was stored after a later one with the same key",
                             {sent.fact}));
    last = std::max(last, sent.send);
  }
}

}  // namespace

TopicFates::TopicFates(const SentRecords& sent, const ClusterState& cluster, const FinalState& end,
                       const std::set<std::string>& internal_topics)
    : sent_(sent), cluster_(cluster), end_(end) {
  for (const auto& [partition, records] : sent.by_partition) {
    if (!internal_topics.contains(std::string(topic_part(partition)))) match(partition, records);
  }
}

// Equal records may have been sent on purpose, so each entry of the log stands for one send only:
// first for the send that was acknowledged at its offset, then for one whose retry it may be.
void TopicFates::match(const std::string& partition, const std::vector<SentRecord>& records) {
  std::multimap<std::pair<std::int64_t, std::int64_t>, const FinalLog::Entry*> unclaimed;
  if (const auto log = end_.logs.find(partition); log != end_.logs.end()) {
    for (const auto& entry : log->second.entries)
      unclaimed.emplace(std::pair(entry.key, entry.value), &entry);
  }
  auto& fates = fates_[partition];
  for (const auto& record : records) fates.push_back({&record});
  const auto claim = [&](bool takes_all, const auto& fits) {
    for (auto& fate : fates) {
      auto [each, last] = unclaimed.equal_range({fate.sent->key, fate.sent->value});
      while (each != last && takes_all != fate.copies.empty()) {
        if (!fits(fate, *each->second)) {
          ++each;
          continue;
        }
        fate.copies.push_back(each->second);
        each = unclaimed.erase(each);
      }
    }
  };
  claim(false,
        [](const auto& fate, const auto& entry) { return entry.offset == fate.sent->offset; });
  claim(false, [](const auto& fate, const auto& entry) {
    return !fate.sent->appended || entry.record.timestamp == fate.sent->appended->record.timestamp;
  });
  claim(true, [](const auto& fate, const auto& entry) {
    const auto& first = *fate.copies.front();
    return entry.record.timestamp == first.record.timestamp && entry.visibility == first.visibility;
  });
  for (auto& fate : fates) fate.outcome = outcome_of(partition, fate);
}

Outcome TopicFates::outcome_of(const std::string& partition, const RecordFate& fate) const {
  const auto& sent = *fate.sent;
  if (end_.read_at <= sent.at) return ledger::pending("the topic was not read back after them");
  const auto& transaction = sent.transaction;
  const Outcome aborted{Column::removed, causes::aborted_transaction,
                        "their transaction was aborted"};
  if (fate.copies.empty())
    return transaction && !transaction->was_told_committed ? aborted : why_missing(partition, sent);
  const auto visibility = fate.copies.front()->visibility;
  if (visibility == Visibility::open) return ledger::pending("their transaction is still open");
  const auto torn = [&](Column column, const char* why) {
    auto cause = possible_loss_in("__transaction_state", sent.at);
    if (!cause) cause = possible_loss_in(std::string(topic_part(partition)), sent.at);
    return Outcome{column, cause ? cause->allowed_by : AllowedBy(), why, sent.fact};
  };
  if (visibility == Visibility::aborted) {
    return transaction && transaction->was_told_committed
               ? torn(Column::lost, "they were aborted, although their transaction was committed")
               : aborted;
  }
  if (transaction && !transaction->asked_to_commit)
    return torn(Column::duplicated,
                "they are committed, although their producer never asked for it");
  return fate.copies.size() > 1 ? why_stored_twice(fate) : Outcome{};
}

Outcome TopicFates::why_missing(const std::string& name, const SentRecord& record) const {
  const std::string topic(topic_part(name));
  const auto log = end_.logs.find(name);
  const auto known = cluster_.partitions.find(name);
  if (log == end_.logs.end() || known == cluster_.partitions.end() ||
      cluster_.topics.at(topic).created > record.at + metadata_delay)
    return {Column::removed, excuses::deleted_topic, "the topic was deleted"};
  const auto& partition = known->second;
  // Retention is no loss of the topic's. A group that had not read the record has lost it.
  if (log->second.start > std::max<std::int64_t>(record.offset, 0)) return {};
  const auto is_newer = [&record](const auto& entry) {
    return entry.key == record.key && entry.offset > record.offset;
  };
  // The tombstone that removed it may be gone too, after delete.retention.ms.
  const auto is_newer_tombstone = [&](const SentRecord& other) {
    return other.value == 0 && is_newer(other);
  };
  const auto is_in_its_place = [&record](const auto& entry) {
    return entry.offset == record.offset;
  };
  // Compaction leaves a gap, where a truncation lets other records take the offsets.
  if (cluster_.config(topic, "cleanup.policy").find("compact") != std::string::npos &&
      record.offset < log->second.end &&
      std::ranges::none_of(log->second.entries, is_in_its_place) &&
      (record.value == 0 || std::ranges::any_of(log->second.entries, is_newer) ||
       std::ranges::any_of(sent_.by_partition.at(name), is_newer_tombstone)))
    return {Column::removed, causes::compaction,
            "compaction removed them because their keys have newer values"};
  const auto least_in_sync =
      parse_number<std::size_t>(cluster_.config(topic, "min.insync.replicas"));
  if (record.offset >= log->second.end &&
      partition.terms.back().isr.size() <
          std::min(least_in_sync.value_or(1), partition.replicas.size()))
    return ledger::pending("too few replicas are in sync for them to become readable");

  const auto written = record.appended ? record.appended->at : record.at;
  const auto unsynced_until = sent_.has_had_disk_faults
                                  ? Instant::max()
                                  : record.at + sim::PageCache::write_back + metadata_delay;
  auto lost = loss_by_fault(partition, written, unsynced_until);
  if (lost) lost->fact = record.fact;
  if (lost && lost->allowed_by.is(excuses::unclean_election)) return *lost;
  const auto in_sync = in_sync_at(partition, record.at);
  // acks=all would have acknowledged a committed record too, so there `acks` is not the cause.
  const bool commits_alone =
      in_sync == 1 && std::min(least_in_sync.value_or(1), partition.replicas.size()) == 1;
  const bool was_committed = commits_alone || (record.appended && record.appended->was_committed);
  const bool has_new_leader = record.appended
                                  ? partition.terms.back().epoch > record.appended->epoch
                                  : partition.terms.back().since > record.at;
  if (record.acks == 0 && sent_.has_had_faults && !(lost && partition.replicas.size() == 1))
    return {Column::lost, causes::acks_0, "the producer does not wait for acknowledgements",
            record.fact};
  if (record.acks == 1 && !was_committed && lost)
    return {Column::lost, excuses::acks_1, lost->why, record.fact};
  if (record.acks == 1 && !was_committed && has_new_leader)
    return {Column::lost, excuses::acks_1, "the leader changed before a follower had them",
            record.fact};
  if (!lost)
    return {Column::lost, causes::none, "they are missing from the leader's log", record.fact};
  if (in_sync == 1 && partition.replicas.size() > 1) lost->allowed_by = causes::one_in_sync;
  return *lost;
}

std::optional<Outcome> TopicFates::loss_by_fault(const ClusterState::Partition& partition,
                                                 Instant written, Instant unsynced_until) const {
  for (const auto& term : partition.terms) {
    if (term.is_unclean && term.since + metadata_delay > written)
      return Outcome{
          Column::lost, excuses::unclean_election,
          format("broker {} was elected leader although it was not in the ISR", term.leader)};
  }
  for (const auto& [at, broker, spares_synced] : sent_.data_faults) {
    if ((spares_synced && (at < written || at > unsynced_until)) ||
        !(led_alone_since(partition, broker, at) || led_first_since(partition, sent_, broker, at)))
      continue;
    return Outcome{
        Column::lost,
        partition.replicas.size() == 1 ? causes::single_replica : excuses::unsynced_power_loss,
        format("broker {} {} and then led the partition without another replica to fetch them from",
               broker,
               spares_synced ? "lost power before they were synced," : "lost data on its disk,")};
  }
  return std::nullopt;
}

Outcome TopicFates::why_stored_twice(const RecordFate& fate) const {
  const auto twice = [&fate](AllowedBy cause, const char* why) {
    return Outcome{Column::duplicated, std::move(cause), why, fate.sent->fact};
  };
  const auto& first = *fate.copies.front();
  const auto& copy = *fate.copies.back();
  if (first.producer < 0)
    return twice(excuses::retry_without_idempotence,
                 "the producer got no acknowledgement and sent them again; both copies are stored");
  if (first.producer == copy.producer && first.producer_epoch == copy.producer_epoch)
    return twice(causes::none, "the broker stored an idempotent producer's retry again");
  return twice(
      causes::new_producer_epoch,
      "they were sent again under another producer id or epoch, which idempotence does not cover");
}

std::map<std::string, const std::vector<RecordFate>*> TopicFates::of_topic(
    const std::string& topic) const {
  std::map<std::string, const std::vector<RecordFate>*> found;
  for (const auto& [partition, fates] : fates_) {
    if (topic_part(partition) == topic) found[partition] = &fates;
  }
  return found;
}

std::optional<Outcome> TopicFates::loss_in(const std::string& topic) const {
  for (const auto& [partition, fates] : of_topic(topic)) {
    for (const auto& fate : *fates) {
      if (fate.outcome.column == Column::lost) return fate.outcome;
    }
  }
  return std::nullopt;
}

bool TopicFates::has_expired_tombstone(const std::string& topic) const {
  return std::ranges::any_of(of_topic(topic), [](const auto& partition) {
    return std::ranges::any_of(*partition.second, [](const RecordFate& fate) {
      return fate.sent->value == 0 && fate.outcome.allowed_by.is(causes::compaction);
    });
  });
}

std::optional<Outcome> TopicFates::possible_loss_in(const std::string& topic, Instant since) const {
  for (const auto& [name, partition] : cluster_.partitions) {
    if (partition.id.topic != topic) continue;
    if (auto loss = loss_by_fault(partition, since, Instant::max())) return loss;
  }
  return std::nullopt;
}

std::vector<report::Flow> TopicFates::flows() const {
  std::map<std::string, report::Flow> by_topic;
  for (const auto& [partition, fates] : fates_) {
    const std::string topic(topic_part(partition));
    auto& flow = by_topic
                     .try_emplace(topic, report::Flow{"produce",
                                                      "producers",
                                                      "topic " + topic,
                                                      "acknowledged record",
                                                      {report::topic_scope(topic)}})
                     .first->second;
    flow.total += std::ssize(fates);
    for (const auto& fate : fates) ledger::count(flow, fate.outcome);
    const auto known = flow.causes.size();
    count_reordering(flow, fates);
    // A broker that has lost a producer's batches, or got a new epoch, takes any sequence number.
    if (flow.causes.size() > known && flow.causes.back().allowed_by.empty() &&
        (sent_.has_failed_send || possible_loss_in(topic, {}))) {
      flow.causes.back().allowed_by = causes::retry_without_state.text;
      flow.causes.back().entry = causes::retry_without_state.name;
    }
  }
  std::vector<report::Flow> flows;
  for (auto& [topic, flow] : by_topic) flows.push_back(std::move(flow));
  return flows;
}

}  // namespace logquake::scenario::real
