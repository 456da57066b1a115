#include "scenarios/connect/ledger/copy_causes.h"

#include <algorithm>
#include <span>

#include "scenarios/connect/excuses.h"
#include "scenarios/connect/postgres_excuses.h"
#include "scenarios/kafka/excuses.h"
#include "sim/base/contains.h"
#include "sim/base/phrase.h"
#include "sim/base/text.h"

namespace logquake::scenario::ledger {

Outcome CopyCauses::at_sink(const RowRead& read) const {
  if (read.record == no_record)
    return end_.has_settled ? Outcome{} : pending(not_written(), &sink_.title);
  return route_.reader.outcome(end_.fates[read.partition->id], read.record, end_.has_settled);
}

// Whether the sink was handed one of these records a second time.
bool CopyCauses::was_put_again(const Capture::Trace& trace) const {
  return std::ranges::any_of(trace.reads, [this](const RowRead* read) {
    if (sink_.outside) return sink_.outside->may_have_put_again(*read);
    if (read->record == no_record) return true;  // under acks=0 it is not known
    const auto retried = sink_.put_again.find(read->partition->name);
    return route_.fetches->has_fetched_again(*read->partition, read->record) ||
           (retried != sink_.put_again.end() &&
            retried->second.contains((*read->partition)[read->record].offset));
  });
}

Outcome CopyCauses::why_twice(const std::string& key, const KeyHistory& history) const {
  const auto traces = capture_.traces_of(key);
  std::int64_t versions = 0;
  for (const auto& trace : traces) {
    versions += trace.reads.empty() ? 0 : 1;
    auto outcome = trace.outcome;
    for (const auto* read : trace.reads) {
      if (outcome.column != Column::duplicated) outcome = at_sink(*read);
    }
    outcome.is_upstream = false;
    outcome.why +=
        Phrase("; the sink inserts every duplicate, because no key of the table prevents it");
    if (outcome.column == Column::duplicated) return outcome;
  }
  for (const auto* read : capture_.aborted_reads(key)) {
    if (auto outcome = at_sink(*read); outcome.column == Column::duplicated) return outcome;
  }
  const auto twice = [](AllowedBy allowed_by, Phrase why) {
    return Outcome{Column::duplicated, std::move(allowed_by), std::move(why)};
  };
  const AllowedBy mode(excuses::row_per_update,
                       "insert.mode=" + sink_.setting("insert.mode", "insert"));
  if (source_.has_ignored_offset)
    return twice(causes::none, Phrase("a task started before the source offset that was stored"));
  if (versions > 1 || !history.older.empty() || history.lost_commit)
    return twice(mode, Phrase("each version of a row is inserted as a new row"));
  const auto by_others = [&] {
    return twice(causes::other_writer, Phrase("{} also has rows from other writers", route_.table));
  };
  if (has_earlier_copy(key)) return by_others();
  // The task may have died before it heard of the record.
  const bool may_be_unheard = capture_.has_unacknowledged_read(key);
  // The topic may have lost one of the copies after the sink had read it.
  const bool was_read_again =
      source_.lives > 1 &&
      std::ranges::any_of(traces, [](const auto& trace) { return trace.reads.size() > 1; });
  if (source_.lives > 1 && source_.transactions != nullptr) {
    if (!source_.transactions->reads_committed(sink_.group()))
      return twice(causes::read_uncommitted, Phrase("the sink also inserted aborted records"));
    const auto& name = source_.placed.name;
    if (const auto grant = was_read_again ? source_.transactions->why_repeated(name)
                                          : source_.transactions->why_torn(name))
      return twice(*grant.excuse, grant.why);
  } else if (may_be_unheard || was_read_again) {
    return twice(causes::at_least_once_offsets,
                 Phrase("the source sent them again after a restart, and the sink inserted both"));
  }
  if (std::ranges::any_of(traces, [this](const auto& trace) { return was_put_again(trace); }))
    return twice(mode,
                 Phrase("the sink wrote a batch again because its first commit was not confirmed"));
  if (route_.has_other_sources || route_.has_clients) return by_others();
  return twice(causes::none, Phrase("the sink inserted them twice"));
}

Outcome CopyCauses::why_different(const std::string& key, const KeyHistory& history,
                                  bool is_live) const {
  const auto traces = capture_.traces_of(key);
  // The copy has what the source lost afterwards; nothing will take that back.
  if (history.lost_commit) return *history.lost_commit;
  if (traces.empty())
    return {Column::stale, causes::none, Phrase("the source never had these rows")};
  if (route_.is_abandoned && end_.has_settled)
    return {Column::lost, causes::reconfiguration,
            Phrase("{} no longer writes them to {}", sink_.placed.name, route_.table),
            sink_.reconfigured};
  const auto& last = traces.back();
  const auto undeleted = [&](const Outcome& outcome) {
    if (is_live || outcome.column != Column::removed) return outcome;
    if (!source_.cdc) return unseen_delete(outcome.fact);
    if (outcome.allowed_by.is(causes::newer_value) && source_.transactions != nullptr &&
        !source_.transactions->reads_committed(sink_.group()))
      return Outcome{Column::stale, causes::read_uncommitted,
                     Phrase("the sink wrote them from an aborted snapshot, and they were deleted "
                            "before the next")};
    return Outcome{Column::stale, outcome.allowed_by,
                   Phrase("deleted rows stay in the target table: {}", outcome.why), outcome.fact};
  };
  // From outside, a delete that a transformation dropped looks like one that is yet to be sent.
  if (!is_live && source_.cdc && !capture_.why_inexact().empty() &&
      sink_.setting("delete.enabled") != "true")
    return {Column::lost, causes::no_deletes, Phrase("the sink deletes no rows"),
            history.changes.back().fact};
  if (!last.outcome.has_arrived()) return undeleted(last.outcome);
  if (last.reads.empty())
    return {Column::stale, causes::ignored_truncate,
            Phrase("the sink has not applied the TRUNCATE"), history.changes.back().fact};
  std::optional<Outcome> unwritten;
  bool is_written = false;
  for (const auto* read : last.reads) {
    auto outcome = at_sink(*read);
    if (outcome.column == Column::pending) return pending(not_written(), &sink_.title);
    is_written = is_written || outcome.has_arrived();
    if (!outcome.has_arrived() && (!unwritten || outcome.column == Column::lost))
      unwritten = std::move(outcome);
  }
  if (!is_written || (unwritten && unwritten->column == Column::lost)) return undeleted(*unwritten);
  if (!end_.has_settled) return pending(not_written(), &sink_.title);
  auto outcome = why_not_applied(key, traces, is_live);
  outcome.fact = history.changes.back().fact;
  return outcome;
}

// The sink has put the row's last record, and the table differs all the same.
Outcome CopyCauses::why_not_applied(const std::string& key,
                                    const std::vector<Capture::Trace>& traces, bool is_live) const {
  const auto because = [](AllowedBy allowed_by, Phrase why) {
    return Outcome{Column::lost, std::move(allowed_by), std::move(why)};
  };
  if (!is_live && sink_.setting("delete.enabled") != "true")
    return because(causes::no_deletes, Phrase("the sink deletes no rows"));
  if (sink_.setting("insert.mode") == "update" && !copies_.contains(key))
    return because(excuses::update_only, Phrase("the sink inserts no rows"));
  // An event before the source read the row cannot have taken its copy.
  const auto read_at = traces.back().reads.front()->fact;
  const std::string fields_key = sink_.placed.description().key_prefix + "fields";
  if (const auto other = other_key();
      !other.empty() && overwrites().has_collided_after(key, read_at)) {
    const auto fields = sink_.placed.value(fields_key);
    return because(
        fields.empty() ? AllowedBy(causes::target_key, Phrase("the key of {}", route_.table))
                       : AllowedBy(causes::sink_key, fields_key + "=" + fields),
        Phrase("{} is keyed by {}, which is not unique in the source, so rows overwrite each other",
               route_.table, other));
  }
  if (sink_.tables_with_other_keys.contains(target_name_) ||
      sink_.tables_with_other_keys.contains(route_.table.substr(route_.table.find('.') + 1)))
    return because({excuses::other_unique_key, Phrase("a unique key of {}", route_.table)},
                   Phrase("an upsert overwrote a different row"));
  if (const auto* loss =
          sink_.server->loss_of_copy(target_name_, key, capture_.key_columns().size());
      loss && read_at < loss->fact)
    return *loss;
  if (const auto& copy = sink_.server->history(target_name_);
      copy.was_emptied && read_at < copy.last_emptied)
    return because(causes::emptied_table, Phrase("{} was emptied", route_.table));
  const auto& original = source_.server->history(capture_.table());
  const bool is_older = original.definitions.upper_bound(read_at) != original.definitions.end();
  if ((original.was_redefined && (is_older || copies_.contains(key))) ||
      capture_.table() == connect::own_query)
    return because(source_.cdc ? causes::altered_table : polling_mode_of(source_),
                   Phrase("rows changed in a way that the source connector cannot see"));
  if (auto overtaken = why_overtaken(key, traces)) return *overtaken;
  // Another source's record may follow in the same batch, so that this version is never committed.
  if (route_.has_other_sources
          ? overwrites().was_written_after(key, read_at)
          : route_.has_clients && overwrites().was_replaced_after(key, read_at))
    return because(causes::other_writer, Phrase("other clients write to {} too", route_.table));
  const auto is_tombstone_put = [this](const RowRead* read) {
    return read->is_tombstone && at_sink(*read).has_arrived();
  };
  if (!is_live && std::ranges::none_of(traces.back().reads, is_tombstone_put))
    return because(causes::no_tombstone, Phrase("no tombstone reaches the sink"));
  return because(causes::none,
                 Phrase("the sink has written their records, but the table does not reflect them"));
}

// Needs a record of an older version that can have been written after the newest.
std::optional<Outcome> CopyCauses::why_overtaken(const std::string& key,
                                                 const std::vector<Capture::Trace>& traces) const {
  const auto* newest = traces.back().reads.front();
  // Only an older delete can leave the target without the row.
  if (!copies_.contains(key) &&
      std::ranges::none_of(capture_.keys().at(key).changes, &KeyChange::removes))
    return std::nullopt;
  AllowedBy allowed_by;
  for (const auto& older : std::span(traces).first(traces.size() - 1)) {
    if (was_put_again(older) && overwrites().was_replaced_after(key, newest->fact))
      allowed_by = causes::sink_restart;
    for (const auto* read : older.reads) {
      if (read->partition != newest->partition) {
        const bool was_done_before = !sink_.outside && !was_put_again(older) &&
                                     route_.fetches->finished_at(*read->partition, read->record) <
                                         capture_.keys().at(key).changes.back().at;
        if (was_done_before) continue;
        return Outcome{Column::lost, causes::split_row,
                       Phrase("an older version was written after the newest")};
      }
      const auto& retries = end_.fates[read->partition->id].retries_of(read->record);
      if (read->record > newest->record || (!retries.empty() && retries.back() > newest->record))
        allowed_by = read->life == newest->life && read->partition->has_retries
                         ? excuses::retry_without_idempotence
                         : causes::source_restart;
    }
  }
  if (allowed_by.empty() && traces.size() > 1 && capture_.has_unacknowledged_read(key) &&
      has_late_record(*newest))
    allowed_by = causes::source_restart;
  if (allowed_by.empty()) return std::nullopt;
  return Outcome{Column::lost, allowed_by, Phrase("an older version was written after the newest")};
}

// The target's primary key, where it leaves out a column of the source's; otherwise empty.
std::string CopyCauses::other_key() const {
  const auto own = sink_.server->key_columns(target_name_);
  const auto is_kept = [&](const std::string& name) {
    return contains(own, tables_.name_in_copy(name));
  };
  return std::ranges::all_of(capture_.key_columns(), is_kept) ? "" : logquake::joined(own);
}

// Whether the topic has another record with that key which a sink can get after `newest`.
bool CopyCauses::has_late_record(const RowRead& newest) const {
  if (newest.record == no_record) return true;
  const auto key = (*newest.partition)[newest.record].key;
  for (const auto& fates : end_.fates) {
    const auto& records = fates.records();
    if (records.topic != newest.partition->topic) continue;
    for (auto number = &records == newest.partition ? newest.record + 1 : records.begin();
         number < records.end(); ++number) {
      if (records[number].key == key) return true;
    }
  }
  return false;
}

const Overwrites& CopyCauses::overwrites() const {
  return overwrites_ ? *overwrites_ : overwrites_.emplace(route_, tables_, copies_);
}

bool CopyCauses::has_earlier_copy(const std::string& key) const {
  const auto copies = copies_.find(key);
  if (copies == copies_.end()) return false;
  const auto& keys = sink_.server->history(target_name_).keys;
  return std::ranges::any_of(copies->second, [&](const KeyedRow& copy) {
    const auto own = keys.find(*copy.key);
    return own != keys.end() && !own->second.changes.empty() &&
           (!sink_.first_put || own->second.changes.front().at < *sink_.first_put);
  });
}

Phrase CopyCauses::not_written() const {
  const auto obstacle = end_.obstacle_of(sink_);
  return obstacle.empty() ? Phrase("{} has not written them yet", sink_.placed.name)
                          : Phrase(obstacle);
}

}  // namespace logquake::scenario::ledger
