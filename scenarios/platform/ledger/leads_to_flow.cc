#include "scenarios/platform/ledger/leads_to_flow.h"

#include <algorithm>
#include <set>

#include "models/connect/data/json.h"
#include "models/protocol/wire/record_batch.h"
#include "reports/plain_text.h"
#include "scenarios/connect/views/row_images.h"
#include "sim/base/contains.h"
#include "sim/base/text.h"

namespace logquake::scenario::ledger {
namespace {

/// A record or a row at one end.
struct Item {
  std::optional<std::string> text;  // nothing: it lacks what `match` names
  sim::EventId fact{};
  Instant at{};
  bool is_promised = true;  // acknowledged, or committed
  const RecordFates* fates = nullptr;
  RecordNumber record = no_record;
};

std::optional<std::string> part_of(const kafka::Record& record, std::string_view match) {
  const auto& bytes = match.starts_with("key") ? record.key : record.value;
  if (!bytes) return std::nullopt;
  if (match.find('.') == std::string_view::npos) return std::string(logquake::text_of(*bytes));
  const auto json = connect::parse_json(logquake::text_of(*bytes));
  const connect::Json* node = json ? &*json : nullptr;
  for (auto dot = match.find('.'); node != nullptr && dot != std::string_view::npos;
       dot = match.find('.')) {
    match.remove_prefix(dot + 1);
    node = node->find(match.substr(0, match.find('.')));
  }
  if (node == nullptr || node->is_null()) return std::nullopt;
  return node->text() != nullptr ? *node->text() : connect::to_json_text(*node);
}

class Matching {
 public:
  Matching(const LeadsTo& leads, const LeadsToSources& sources) : leads_(leads), sources_(sources) {
    const auto scope = [](const LeadsTo::End& end) {
      return end.is_table ? report::table_scope(end.name) : report::topic_scope(end.name);
    };
    result_.flow = {.kind = std::string(leads_to_name),
                    .from = leads.from.text(),
                    .to = leads.to.text(),
                    .unit = leads.from.is_table ? "row" : "acknowledged record",
                    .scopes = {scope(leads.from), scope(leads.to)}};
  }

  LeadsToResult judge() && {
    auto& flow = result_.flow;
    inputs_ = items_of(leads_.from, true);
    outputs_ = items_of(leads_.to, false);
    const auto has_text = [](const Item& item) { return item.is_promised && item.text; };
    if (flow.not_checked.empty() && std::ranges::none_of(inputs_, has_text)) {
      flow.not_checked = std::ranges::any_of(inputs_, &Item::is_promised)
                             ? format("no input of {} has \"{}\"", flow.from, leads_.from.match)
                             : format("{} got no input", flow.from);
    }
    if (!flow.not_checked.empty()) return std::move(result_);
    for (const auto& output : outputs_) {
      if (output.text) by_text_[*output.text].outputs.push_back(&output);
    }
    for (const auto& input : inputs_) {
      if (input.text) by_text_[*input.text].inputs.push_back(&input);
      if (!input.is_promised) continue;
      ++flow.total;
      if (!input.text) count(flow, {Column::removed, "match", "they have no " + leads_.from.match});
    }
    for (const auto& [text, both] : by_text_) account(text, both);
    count_unstored();
    if (sources_.has_settled) report_failures();
    return std::move(result_);
  }

 private:
  struct Both {
    std::vector<const Item*> inputs;
    std::vector<const Item*> outputs;
  };
  struct Offence {
    std::int64_t count = 0;
    std::string example;
    std::vector<sim::EventId> facts;

    void add(std::string text, std::vector<sim::EventId> proof) {
      if (count++ > 0) return;
      example = std::move(text);
      facts = std::move(proof);
    }
  };

  std::vector<Item> items_of(const LeadsTo::End& end, bool is_input) {
    auto items = end.is_table ? rows_of(end) : records_of(end, is_input);
    std::ranges::stable_sort(items, {}, &Item::fact);
    return items;
  }

  std::vector<Item> records_of(const LeadsTo::End& end, bool is_input) {
    std::vector<Item> items;
    bool exists = false;
    for (const auto& fates : sources_.fates) {
      const auto& records = fates.records();
      if (records.topic != end.name) continue;
      exists = true;
      kafka::wire::RecordBatch batch;
      const Bytes* decoded = nullptr;
      for (auto number = records.begin(); number < records.end(); ++number) {
        const auto& record = records[number];
        if (!is_input && fates[number] == Fate::lost) continue;
        if (decoded != record.batch.get()) batch = kafka::wire::decode(*record.batch).value();
        decoded = record.batch.get();
        const auto at = static_cast<std::size_t>(record.offset - batch.header.base_offset.value());
        items.push_back({part_of(batch.records.at(at).record, end.match), record.fact, record.at,
                         record.is_acknowledged, &fates, number});
      }
    }
    if (!exists && is_input) result_.flow.not_checked = "there is no topic " + end.name;
    if (!exists) absent_ = "there is no topic " + end.name;
    return items;
  }

  std::vector<Item> rows_of(const LeadsTo::End& end) {
    std::vector<Item> items;
    for (const auto& [name, server] : sources_.databases.servers()) {
      const auto table = server.is_replica() ? std::nullopt : server.contents(end.name);
      if (!server.engine() && contains(server.table_names(), end.name))
        result_.flow.not_checked = name + " is down";
      if (!table) continue;
      const auto& columns = table->schema.columns;
      const bool is_keyed = table->schema.primary_key() != nullptr;
      const auto match =
          end.match.empty() && !is_keyed && columns.size() == 1 ? columns[0].name : end.match;
      const auto is_it = [&](const auto& each) { return database::same_name(each.name, match); };
      if (match.empty() ? !is_keyed : std::ranges::none_of(columns, is_it)) {
        result_.flow.not_checked =
            match.empty() ? format("{} has no primary key: name a column in `match`", end.name)
                          : format("{} has no column {}", end.name, match);
        return items;
      }
      const auto& keys = server.history(end.name).keys;
      for (const auto& [key, row] : table->rows) {
        Item item{match.empty() ? key : find_column(row, match)->value};
        if (const auto own = keys.find(key); own != keys.end() && !own->second.changes.empty()) {
          item.fact = own->second.changes.front().fact;
          item.at = own->second.changes.front().at;
        }
        items.push_back(std::move(item));
      }
      result_.flow.not_checked.clear();
      return items;
    }
    absent_ = "there is no table " + end.name;
    return items;
  }

  // Several inputs may have one text, as the updates of one order have its id. One output then
  // serves them all, unless each must be there `once`.
  void account(const std::string& text, const Both& both) {
    const auto shown = format("\"{}\"", report::clipped(report::readable(text), 60));
    if (both.inputs.empty()) {
      // What a table had before the first input is its own.
      if (both.outputs.front()->fact > inputs_.front().fact)
        invented_.add(shown, {both.outputs.front()->fact});
      return;
    }
    const auto promised = std::ranges::count_if(both.inputs, &Item::is_promised);
    auto left = std::ssize(both.outputs);
    const bool is_shared = leads_.times == LeadsTo::Times::at_least_once && left > 0;
    auto surplus = left - std::max<std::int64_t>(promised, 1);
    if (promised == 0 && surplus > 0) repeated_.add(shown, {both.outputs.back()->fact});
    for (const auto* input : both.inputs) {
      if (!input->is_promised) continue;
      Outcome outcome;
      if (left-- <= 0 && !is_shared) {
        outcome = why_missing(*input);
        missing_.add(format("{}: {}", shown, outcome.why), {input->fact});
      } else if (surplus-- > 0) {
        outcome = why_repeated(*input);
        repeated_.add(format("{}: {}", shown, outcome.why),
                      {input->fact, both.outputs.back()->fact});
      }
      count(result_.flow, outcome);
    }
    if (both.outputs.empty()) return;
    const auto& [input, output] = std::pair(both.inputs.front(), both.outputs.front());
    if (leads_.within && output->at - input->at > *leads_.within) {
      late_.add(format("{} after {}", shown, report::rounded_text(output->at - input->at)),
                {input->fact, output->fact});
    }
    firsts_.emplace(input, std::pair(output, shown));
  }

  void count_unstored() {
    for (const auto& fates : sources_.fates) {
      if (leads_.from.is_table || fates.records().topic != leads_.from.name) continue;
      for (const auto& [content, send] : fates.records().unstored) {
        const auto outcome = fates.outcome(send, sources_.now).upstream();
        ++result_.flow.total;
        count(result_.flow, outcome);
        if (outcome.column == Column::lost) missing_.add("a record: " + outcome.why, {send.fact});
      }
    }
  }

  /// The first outcome of that column which a simulated reader of the input has for it.
  std::optional<Outcome> at_readers(const Item& input, Column column) const {
    for (const auto& reader : sources_.readers.all()) {
      if (reader.options().topic != leads_.from.name) continue;
      const auto outcome = reader.outcome(*input.fates, input.record, sources_.has_settled);
      if (outcome.column == column) return outcome.upstream();
    }
    return std::nullopt;
  }

  Outcome why_missing(const Item& input) const {
    if (!sources_.has_settled) return pending("they have not arrived yet");
    const auto lost = [&](std::string why) {
      return Outcome{Column::lost, "the application", std::move(why), input.fact};
    };
    if (!absent_.empty()) return lost(absent_);
    if (input.fates == nullptr) return lost("nothing was written for them");
    auto stored = input.fates->outcome(input.record);
    if (stored.column == Column::lost) {
      stored.why =
          format("{} lost them ({}): {}", leads_.from.text(), stored.allowed_by, stored.why);
      return stored.upstream();
    }
    if (auto unread = at_readers(input, Column::lost)) return *unread;
    const auto& records = input.fates->records();
    for (const auto& [group, offsets] : sources_.readers.other_commits()) {
      const auto committed = offsets.find(records.id);
      if (committed != offsets.end() && committed->second > records[input.record].offset)
        return lost(format("group {} committed their offsets without writing them", group));
    }
    return lost(at_readers(input, Column::delivered)
                    ? "they were processed, and nothing was written for them"
                    : "they are in the topic, and no group has committed their offsets");
  }

  Outcome why_repeated(const Item& input) const {
    if (input.fates != nullptr) {
      auto stored = input.fates->outcome(input.record);
      stored.why =
          format("{} has them twice ({}): {}", leads_.from.text(), stored.allowed_by, stored.why);
      if (stored.column == Column::duplicated) return stored.upstream();
      if (auto again = at_readers(input, Column::duplicated)) return *again;
      for (const auto& reader : sources_.readers.all()) {
        if (reader.has_fetched_again(input.fates->records(), input.record)) {
          return {Column::duplicated, "at-least-once offset commits",
                  format("after an unfinished attempt {} read again from its last committed offset",
                         reader.options().to),
                  input.fact};
        }
      }
    }
    return {Column::duplicated, "the application", "they were written more than once", input.fact};
  }

  void report_failures() {
    const auto& flow = result_.flow;
    const auto fail = [this](const Offence& offence, const std::string& what) {
      if (offence.count > 0)
        result_.failures.push_back(
            {format("{}; for example {}", what, offence.example), offence.facts});
    };
    const auto some = [&flow](const Offence& offence) {
      return format("{} of {} of {}", report::grouped(offence.count),
                    report::counted(flow.total, flow.unit), flow.from);
    };
    if (leads_.times != LeadsTo::Times::at_most_once)
      fail(missing_, format("{} never reached {}", some(missing_), flow.to));
    if (leads_.times != LeadsTo::Times::at_least_once)
      fail(repeated_, format("{} reached {} more than once", some(repeated_), flow.to));
    fail(invented_, format("{} has {} that no input of {} matches", flow.to,
                           report::counted(invented_.count, "output"), flow.from));
    if (leads_.within)
      fail(late_, format("{} took longer than {} to reach {}", some(late_), to_text(*leads_.within),
                         flow.to));
    if (!leads_.in_order) return;
    Offence overtaken;
    // Outputs are in order only within one partition of theirs, or within a table.
    std::map<std::pair<const RecordFates*, const RecordFates*>, const Item*> last;
    for (const auto& input : inputs_) {
      const auto first = firsts_.find(&input);
      if (first == firsts_.end()) continue;
      const auto& [output, shown] = first->second;
      auto& before = last[{input.fates, output->fates}];
      if (before != nullptr && output < before) overtaken.add(shown, {input.fact, output->fact});
      before = output;
    }
    fail(overtaken, format("{} reached {} before an earlier one", some(overtaken), flow.to));
  }

  const LeadsTo& leads_;
  const LeadsToSources& sources_;
  LeadsToResult result_;
  std::vector<Item> inputs_;
  std::vector<Item> outputs_;
  std::map<std::string, Both> by_text_;
  std::map<const Item*, std::pair<const Item*, std::string>> firsts_;  // output and text, by input
  std::string absent_;
  Offence missing_;
  Offence repeated_;
  Offence invented_;
  Offence late_;
};

}  // namespace

LeadsToResult judge(const LeadsTo& leads, const LeadsToSources& sources) {
  return Matching(leads, sources).judge();
}

}  // namespace logquake::scenario::ledger
