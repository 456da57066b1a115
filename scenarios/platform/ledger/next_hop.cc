#include "scenarios/platform/ledger/next_hop.h"

#include "models/protocol/wire/record_batch.h"
#include "scenarios/platform/ledger/item_parts.h"
#include "scenarios/program_traffic/excuses.h"
#include "sim/base/phrase.h"

namespace logquake::scenario::ledger {

NextHop::NextHop(const LeadsTo& leads, const LeadsToSources& sources)
    : leads_(leads), sources_(sources) {
  ItemParts parts(sources.simulation);
  const auto text_in = [&](const kafka::Record& record) {
    std::optional<std::string> text;
    for (const auto* end : {&leads.from, &leads.to.front()}) {
      if (!text) text = parts.of(record, (end->is_table ? "value." : "") + end->match).text;
    }
    return text;
  };
  for (const auto& fates : sources.fates) {
    const auto& records = fates.records();
    if (leads.names_topic(records.topic)) continue;
    RecordContents contents;
    for (auto number = records.begin(); number < records.end(); ++number) {
      const auto& record = records[number];
      if (sources.programs.writer_of(record.fact).empty() ||
          (!record.is_acknowledged && fates[number] == Fate::lost))
        continue;
      if (const auto text = text_in(contents.of(record)))
        stored_.emplace(*text,
                        LeadsToItems::Item{
                            .text = text, .fact = record.fact, .fates = &fates, .record = number});
    }
  }
  for (const auto& send : sources.programs.failed_sends()) {
    const auto batch = kafka::wire::decode(send.batch.view());
    if (!batch) continue;
    for (const auto& each : batch->records) {
      if (const auto text = text_in(each.record)) failed_[*text] = &send;
    }
  }
}

std::optional<ProgramRecords::Cause> NextHop::why_lost(
    const LeadsToItems::Item& input, const ProgramRecords::Missing& missing) const {
  using Cause = ProgramRecords::Cause;
  const auto& programs = sources_.programs;
  // A record from before a row is what led to that row.
  const auto since = leads_.from.is_table ? input.fact : sim::EventId();
  const LeadsToItems::Item* last = nullptr;
  for (auto [each, end] = stored_.equal_range(*input.text); each != end; ++each) {
    const auto& item = each->second;
    if (item.fact > (last != nullptr ? last->fact : since) &&
        programs.passes_on(item.fates->records().topic, missing.target))
      last = &item;
  }
  if (last == nullptr) {
    const auto* send = failed_.contains(*input.text) ? failed_.at(*input.text) : nullptr;
    if (send == nullptr || send->fact < since || !programs.passes_on(send->topic, missing.target))
      return std::nullopt;
    return Cause{Phrase("their send to {} failed with {}, and no later attempt succeeded",
                        send->topic, send->error),
                 {send->fact},
                 causes::program_ignored_error};
  }
  const auto& records = last->fates->records();
  if (const auto stored = last->fates->outcome(last->record); stored.column == Column::lost)
    return Cause{Phrase("topic {} lost them: {}", records.topic, stored.why),
                 {last->fact},
                 stored.allowed_by};
  auto cause = programs.why_unwritten(records, last->record, missing);
  if (cause)
    cause->why = Phrase("they reached topic {}, and program {} reads it: {}", records.topic,
                        programs.reader_name(records.name, missing.target), cause->why);
  return cause;
}

}  // namespace logquake::scenario::ledger
