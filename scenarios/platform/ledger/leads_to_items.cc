#include "scenarios/platform/ledger/leads_to_items.h"

#include <algorithm>
#include <string_view>
#include <utility>

#include "models/protocol/wire/record_batch.h"
#include "scenarios/common/database_users.h"
#include "scenarios/connect/views/row_images.h"
#include "scenarios/platform/ledger/item_parts.h"
#include "sim/base/contains.h"
#include "sim/base/hash.h"
#include "sim/base/phrase.h"
#include "sim/base/text.h"

namespace logquake::scenario::ledger {
namespace {

/// Of a record or a request; `value` is its value or body.
template <class Source>
LeadsToItems::Item item_of(const Source& source, ByteView value, const LeadsTo::End& end,
                           ItemParts& parts) {
  auto part = parts.of(source, end.match);
  if (!part.text && !end.fallback_match.empty())
    part.text = parts.of(source, end.fallback_match).text;
  LeadsToItems::Item item{std::move(part.text)};
  item.is_excluded =
      !end.filter.accepts([&](const std::string& name) { return parts.of(source, name).text; });
  if (item.text) return item;
  item.unreadable = std::move(part.unreadable);
  item.digest = hash64(logquake::text_of(value));
  return item;
}

LeadsToItems::Item record_item(const kafka::Record& record, const LeadsTo::End& end,
                               ItemParts& parts) {
  return item_of(record, record.value ? ByteView(*record.value) : ByteView(), end, parts);
}

void add_failed_sends(LeadsToItems& found, const LeadsTo::End& end, const LeadsToSources& sources,
                      ItemParts& parts) {
  for (const auto& send : sources.programs.failed_sends()) {
    if (send.topic != end.name) continue;
    const auto batch = kafka::wire::decode(send.batch.view());
    if (!batch) continue;
    for (const auto& each : batch->records) {
      if (const auto text = record_item(each.record, end, parts).text)
        found.failures[*text] = {Column::lost, causes::none,
                                 Phrase("their send to {} failed with {}", end.name, send.error),
                                 send.fact};
    }
  }
}

/// Why a read_committed consumer does not get the record. An input that the cluster lost, or that
/// may yet be committed, still counts.
std::optional<Outcome> why_discarded(const RecordFates& fates, RecordNumber number, bool is_input) {
  auto invisible = fates.why_invisible(number);
  if (invisible && (!is_input || invisible->column == Column::removed)) return invisible;
  if (is_input || fates[number] != Fate::lost) return std::nullopt;
  if (fates.records()[number].is_acknowledged) return fates.why_lost(number);
  return Outcome{Column::lost, causes::none,
                 Phrase("the send was never acknowledged, and a new leader dropped it")};
}

LeadsToItems topic_items(const LeadsTo::End& end, bool is_input, const LeadsToSources& sources) {
  ItemParts parts(sources.simulation);
  LeadsToItems found{.absent = Phrase("there is no topic {}", end.name)};
  for (const auto& fates : sources.fates) {
    const auto& records = fates.records();
    if (records.topic != end.name) continue;
    found.absent = {};
    RecordContents contents;
    for (auto number = records.begin(); number < records.end(); ++number) {
      const auto& record = records[number];
      auto item = record_item(contents.of(record), end, parts);
      if (auto why = why_discarded(fates, number, is_input)) {
        why->fact = record.fact;
        if (item.text) found.discarded[*item.text] = *std::move(why);
        continue;
      }
      const bool is_open =
          fates.why_invisible(number).value_or(Outcome{}).column == Column::pending;
      item.fact = record.fact;
      item.at = record.at;
      item.has_exact_time =
          (record.is_acknowledged && record.acks != 0) || fates.brokers().sees_inside();
      item.is_promised = record.is_acknowledged && !is_open;
      item.fates = &fates;
      item.record = number;
      found.items.push_back(std::move(item));
    }
  }
  if (is_input) found.not_checked = found.absent;
  if (!is_input) add_failed_sends(found, end, sources, parts);
  return found;
}

LeadsToItems::Item row_item(const std::string& key, const database::RowImage& row,
                            const std::string& match, const ItemFilter& filter,
                            const TableHistory& history) {
  const auto text_in = [&row](const std::string& name) {
    const auto* column = find_column(row, name);
    return column == nullptr ? std::nullopt : column->value;
  };
  LeadsToItems::Item item{match.empty() ? key : text_in(match)};
  item.is_excluded = !filter.accepts(text_in);
  if (const auto own = history.keys.find(key);
      own != history.keys.end() && !own->second.changes.empty()) {
    item.fact = own->second.changes.front().fact;
    item.at = own->second.changes.front().at;
  }
  return item;
}

LeadsToItems table_items(const LeadsTo::End& end, bool is_input, const LeadsToSources& sources) {
  Phrase down;
  const auto plain = without_server(end.name);
  const auto* host = server_of(sources.cluster, end.name.substr(0, end.name.find('.')));
  for (const auto& [name, server] : sources.databases.servers()) {
    if (host != nullptr && (host->engine->has_schemas || server.engine_kind().has_schemas) &&
        host->node != name)
      continue;
    const auto table = server.is_replica() ? std::nullopt : server.contents(plain);
    if (!server.is_up() && contains(server.table_names(), plain)) down = Phrase("{} is down", name);
    if (!table) continue;
    const auto& columns = table->schema.columns;
    const bool is_keyed = table->schema.primary_key() != nullptr;
    const auto match =
        end.match.empty() && !is_keyed && columns.size() == 1 ? columns[0].name : end.match;
    if (match.empty() && !is_keyed)
      return {.not_checked = Phrase("{} has no primary key: name a column in `match`", end.name)};
    std::vector<std::string> named{match};
    for (const auto& condition : end.filter.conditions) named.push_back(condition.part);
    for (const auto& column : named) {
      const auto is_it = [&](const auto& each) { return database::same_name(each.name, column); };
      if (!column.empty() && std::ranges::none_of(columns, is_it))
        return {.not_checked = Phrase("{} has no column {}", end.name, column)};
    }
    LeadsToItems found;
    const auto& history = server.history(plain);
    for (const auto& [key, row, why] : history.lost_rows) {
      const auto item = row_item(key, row, match, end.filter, history);
      if (item.text && !item.is_excluded) found.lost_commits[*item.text] = *why;
    }
    for (const auto& [key, row] : table->rows)
      found.items.push_back(row_item(key, row, match, end.filter, history));
    if (!is_input || !sources.has_programs()) return found;
    // An outbox is emptied by the program that relays it.
    for (const auto& [key, row] : history.keys) {
      if (!table->rows.contains(key) && !row.changes.empty() && !row.older.empty())
        found.items.push_back(row_item(key, row.older.back(), match, end.filter, history));
    }
    return found;
  }
  return {.absent = Phrase("there is no table {}", end.name), .not_checked = down};
}

LeadsToItems request_items(const LeadsTo::End& end, const LeadsToSources& sources) {
  ItemParts parts(sources.simulation);
  LeadsToItems found;
  for (const auto& request : sources.programs.requests()) {
    if (request.program != end.name) continue;
    const auto space = request.line.find(' ');
    const SentRequest sent{request.line.substr(0, space), request.line.substr(space + 1),
                           request.headers, request.body};
    auto& item = found.items.emplace_back(item_of(sent, view_of(sent.body), end, parts));
    item.fact = request.fact;
    item.at = request.at;
    item.is_promised = request.has_succeeded;
  }
  return found;
}

LeadsToItems call_items(const LeadsTo::End& end, const LeadsToSources& sources) {
  if (sources.simulation.find_node(end.name + "-1") == nullptr)
    return {.not_checked = Phrase("there is no stub or program {}", end.name)};
  ItemParts parts(sources.simulation);
  LeadsToItems found;
  for (const auto& call : sources.programs.calls()) {
    if (call.service != end.name || call.is_replay) continue;
    auto item = item_of(*call.request, view_of(call.request->body), end, parts);
    if (item.is_excluded) continue;
    if (call.status / 100 == 2) {
      item.fact = call.fact;
      item.at = call.at;
      item.was_unanswered = call.is_dropped;
      found.items.push_back(std::move(item));
    } else if (item.text && call.status == 0) {
      found.unanswered.insert(*item.text);
    } else if (item.text) {
      found.failures[*item.text] = {
          Column::lost, causes::none,
          Phrase("{} answered their request with HTTP {}", end.name, call.status), call.answer};
    }
  }
  return found;
}

}  // namespace

LeadsToItems inputs_of(const LeadsTo& leads, const LeadsToSources& sources) {
  const auto& end = leads.from;
  if (end.is_http) return request_items(end, sources);
  auto found = end.is_table ? table_items(end, true, sources) : topic_items(end, true, sources);
  std::ranges::stable_sort(found.items, {}, &LeadsToItems::Item::fact);
  return found;
}

LeadsToItems outputs_of(const LeadsTo& leads, const LeadsToSources& sources) {
  LeadsToItems all;
  for (std::size_t at = 0; at < leads.to.size(); ++at) {
    const auto& end = leads.to[at];
    auto own = end.is_http    ? call_items(end, sources)
               : end.is_table ? table_items(end, false, sources)
                              : topic_items(end, false, sources);
    for (auto& item : own.items) {
      item.target = at;
      if (item.is_excluded && item.text) all.unmet.emplace(*item.text, end.filter.text());
      if (!item.is_excluded) all.items.push_back(std::move(item));
    }
    all.discarded.merge(own.discarded);
    all.failures.merge(own.failures);
    all.unanswered.merge(own.unanswered);
    all.lost_commits.merge(own.lost_commits);
    // A dead-letter topic may be created only when it is needed.
    if (at == 0) all.absent = std::move(own.absent);
    if (all.not_checked.empty()) all.not_checked = std::move(own.not_checked);
  }
  std::ranges::stable_sort(all.items, {}, &LeadsToItems::Item::fact);
  return all;
}

}  // namespace logquake::scenario::ledger
