#include "scenarios/platform/ledger/leads_to_causes.h"

#include <algorithm>

#include "scenarios/kafka/excuses.h"
#include "scenarios/platform/ledger/unsent_causes.h"
#include "scenarios/program_traffic/excuses.h"
#include "sim/base/phrase.h"

namespace logquake::scenario::ledger {

Phrase cite(const ProgramRecords::Cause& cause, std::vector<sim::EventId>& proof) {
  proof.insert(proof.end(), cause.facts.begin(), cause.facts.end());
  return cause.why;
}

std::string LeadsToCauses::target_topic() const {
  const auto& target = leads_.to.front();
  return target.is_table ? "" : (target.is_http ? "http=" : "") + target.name;
}

std::optional<Outcome> LeadsToCauses::at_readers(const Item& input, Column column) const {
  for (const auto& reader : sources_.readers.all()) {
    if (reader.options().topic != leads_.from.name) continue;
    const auto outcome = reader.outcome(*input.fates, input.record, sources_.has_settled);
    if (outcome.column == column) return outcome.upstream();
  }
  for (const auto* reader : sources_.readers.shares().of_topic(leads_.from.name)) {
    const auto outcome = column == Column::duplicated
                             ? reader->why_redelivered(input.fates->records(), input.record)
                             : reader->outcome(*input.fates, input.record, sources_.has_settled);
    if (outcome && outcome->column == column)
      return outcome->allowed_by.empty() ? *outcome : outcome->upstream();
  }
  return std::nullopt;
}

bool LeadsToCauses::is_still_deliverable(const Item& input) const {
  if (input.fates == nullptr || (*input.fates)[input.record] != Fate::in_log) return false;
  if (at_readers(input, Column::pending)) return true;
  const auto& records = input.fates->records();
  // A program that has fetched the record through a share group may have acknowledged it.
  if (!sources_.readers.shares().of_topic(leads_.from.name).empty() &&
      sources_.readers.other_commits().empty())
    return false;
  const auto has_committed = [&](const auto& group) {
    const auto committed = group.second.find(records.id);
    return committed != group.second.end() && committed->second > records[input.record].offset;
  };
  return sources_.programs.holds(records, input.record, target_topic()) &&
         std::ranges::none_of(sources_.readers.other_commits(), has_committed);
}

std::optional<Outcome> LeadsToCauses::before_first_assignment(const Item& input) const {
  if (input.fates == nullptr) return std::nullopt;
  return sources_.programs.before_first_assignment(input.fates->records(), input.record,
                                                   target_topic());
}

std::function<bool(const traffic::Process&, Instant)> LeadsToCauses::in_progress_test(
    const Item& item) const {
  return [this, &item](const traffic::Process& process, Instant taken) {
    if (!progress_) progress_.emplace(inputs_, outputs_, sources_.programs);
    return progress_->was_in_progress(item, process, taken);
  };
}

Outcome LeadsToCauses::why_missing(const std::string& text, const Item& input,
                                   std::vector<sim::EventId>& proof) const {
  if (!sources_.has_settled) return pending(Phrase("they have not arrived yet"));
  const auto lost = [&](Phrase why) {
    return Outcome{Column::lost, causes::application, std::move(why), input.fact};
  };
  const auto lost_by = [&](const ProgramRecords::Cause& cause) {
    auto outcome = lost(cite(cause, proof));
    // With at-most-once a loss is by design.
    if (leads_.times != LeadsTo::Times::at_most_once) outcome.allowed_by = cause.allowed_by;
    return outcome;
  };
  const auto failed = outputs_.failures.find(text);
  const auto* failure = failed == outputs_.failures.end() ? nullptr : &failed->second;
  if (is_still_deliverable(input))
    return pending(Phrase("their offsets are not committed, so they are read again"));
  if (input.fates != nullptr && (*input.fates)[input.record] == Fate::leaderless)
    return input.fates->brokers()
        .why_unreadable(input.fates->records(), input.fates->records()[input.record])
        .upstream();
  if (!outputs_.absent.empty()) return lost(outputs_.absent);
  if (const auto found = outputs_.discarded.find(text); found != outputs_.discarded.end()) {
    auto gone = found->second;
    proof.push_back(gone.fact);
    if (gone.column == Column::pending && !sources_.readers.topics().brokers().sees_inside())
      return gone.upstream();
    if (gone.column != Column::lost || gone.allowed_by.empty())
      return lost(Phrase("they were sent, but {}", gone.why));
    gone.why = Phrase("{} lost them ({}): {}", leads_.to_text(), gone.allowed_by.text, gone.why);
    return gone.upstream();
  }
  if (outputs_.lost_commits.contains(text)) {
    auto gone = outputs_.lost_commits.at(text);
    proof.push_back(gone.fact);
    gone.why = Phrase("the database lost commits ({}): {}", gone.allowed_by.text, gone.why);
    return gone.upstream();
  }
  if (input.fates == nullptr && failure != nullptr)
    return lost_by({Phrase("{}, and no later attempt succeeded", failure->why),
                    {failure->fact},
                    causes::program_ignored_error});
  const ProgramRecords::Missing missing{
      target_topic(), failure, outputs_.unmet.contains(text) ? outputs_.unmet.at(text) : "",
      in_progress_test(input)};
  if (input.fates == nullptr) {
    if (!next_hop_) next_hop_.emplace(leads_, sources_);
    const auto cause = next_hop_->why_lost(input, missing);
    return lost_by(cause ? *cause : why_unsent(leads_.from, input, missing, sources_));
  }
  auto stored = input.fates->outcome(input.record);
  if (stored.column == Column::lost) {
    stored.why =
        Phrase("{} lost them ({}): {}", leads_.from_text(), stored.allowed_by.text, stored.why);
    return stored.upstream();
  }
  if (auto unread = at_readers(input, Column::lost)) return *unread;
  const auto& records = input.fates->records();
  for (const auto* reader : sources_.readers.shares().of_topic(leads_.from.name)) {
    if (reader->options().is_workload || reader->seen_of(records, input.record).times == 0)
      continue;
    const auto& group = reader->options().group;
    if (failure == nullptr)
      return lost(Phrase("share group {} accepted them, and {}", group, missing.text()));
    return lost_by({Phrase("share group {} accepted them although {}", group, failure->why),
                    {failure->fact},
                    causes::program_ignored_error});
  }
  if (const auto cause = sources_.programs.why_unwritten(records, input.record, missing))
    return lost_by(*cause);
  for (const auto& [group, offsets] : sources_.readers.other_commits()) {
    const auto committed = offsets.find(records.id);
    if (committed != offsets.end() && committed->second > records[input.record].offset)
      return lost(Phrase("group {} committed their offsets without writing them", group));
  }
  if (const auto dropped = at_readers(input, Column::removed)) return lost(dropped->why);
  return lost(at_readers(input, Column::delivered)
                  ? Phrase("they were processed, and {}", missing.text())
                  : Phrase("they are in the topic, and no group has committed their offsets"));
}

Outcome LeadsToCauses::why_repeated(const Item& input, const std::vector<const Item*>& outputs,
                                    std::vector<sim::EventId>& proof) const {
  for (const auto* output : outputs) {
    if (output->was_unanswered && output != outputs.back())
      return {
          Column::duplicated, causes::repeated_call,
          Phrase("their request was executed, but its response was lost, and it was sent again"),
          output->fact};
    if (output->fates == nullptr || !output->is_promised) continue;
    auto stored = output->fates->outcome(output->record);
    if (const auto& first = *outputs.front(); first.fates != nullptr)
      stored = sources_.programs
                   .why_retried(first.fates->records()[first.record],
                                output->fates->records()[output->record])
                   .value_or(stored);
    stored.why = Phrase("{} has them twice ({}): {}", target_text(leads_.to[output->target]),
                        stored.allowed_by.text, stored.why);
    if (stored.column == Column::duplicated) return stored.upstream();
  }
  if (input.fates != nullptr) {
    auto stored = input.fates->outcome(input.record);
    stored.why = Phrase("{} has them twice ({}): {}", leads_.from_text(), stored.allowed_by.text,
                        stored.why);
    if (stored.column == Column::duplicated) return stored.upstream();
    if (auto again = at_readers(input, Column::duplicated)) return *again;
    for (const auto& reader : sources_.readers.all()) {
      if (reader.has_fetched_again(input.fates->records(), input.record)) {
        return {Column::duplicated, causes::at_least_once_commits,
                Phrase("after an unfinished attempt {} read again from its last committed offset",
                       reader.options().to),
                input.fact};
      }
    }
    if (const auto cause = sources_.programs.why_fetched_again(input.fates->records(), input.record,
                                                               target_topic()))
      return {Column::duplicated, causes::at_least_once_commits, cite(*cause, proof), input.fact};
  } else if (const auto end = sources_.programs.end_after_write(outputs.front()->fact);
             end && end->facts.front() < outputs.back()->fact) {
    return {Column::duplicated, causes::application,
            Phrase("{} after it wrote them, and wrote them again", cite(*end, proof)), input.fact};
  }
  return {Column::duplicated, causes::application, Phrase("they were written more than once"),
          input.fact};
}

}  // namespace logquake::scenario::ledger
