#include "scenarios/common/plan/leads_to.h"

#include <algorithm>
#include <set>

#include "scenarios/common/key_choices.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"
#include "sim/base/phrase.h"
#include "sim/base/setting_values.h"
#include "sim/base/text.h"

namespace logquake::scenario::ledger {
namespace {

LeadsTo::End end_named(std::string name, const std::vector<std::string>& databases) {
  if (name.starts_with("http=")) return {.name = name.substr(name.find('=') + 1), .is_http = true};
  if (name.starts_with("topic=") || name.starts_with("table="))
    return {name.substr(name.find('=') + 1), name.starts_with("table=")};
  // "cdc.shop.users" has two dots, and is a topic even where a database is called "cdc".
  const bool is_table =
      std::ranges::count(name, '.') == 1 && contains(databases, name.substr(0, name.find('.')));
  return {std::move(name), is_table};
}

bool is_record_part(std::string_view match) {
  const auto part = match.substr(0, match.find('.'));
  return (part == "key" || part == "value" || match.starts_with("header.")) &&
         !match.ends_with('.');
}

bool is_part_of(const LeadsTo::End& end, std::string_view part) {
  const auto first = part.substr(0, part.find('.'));
  return is_record_part(part) ||
         (end.is_http && !part.ends_with('.') &&
          (first == "path" || part == "method" || part.starts_with("query.")));
}

void check_part(TableReader& parameters, std::string_view key, const LeadsTo::End& end,
                const std::string& part) {
  if (end.is_table || is_part_of(end, part)) return;
  parameters.fail(
      key, end.is_http
               ? format("\"{}\" gets HTTP requests: expected \"value\" for the body, a JSON path "
                        "such as \"value.id\", \"path\", \"path.2\", \"query.NAME\", "
                        "\"header.NAME\" or \"method\", found \"{}\"",
                        end.name, part)
               : format("\"{}\" is a topic: expected \"key\", \"value\", a JSON path such as "
                        "\"value.order.id\", or \"header.NAME\", found \"{}\"",
                        end.name, part));
}

/// The side of `match` that belongs to `end`.
std::string match_for(const std::string& match, const LeadsTo::End& end, bool is_input,
                      const LeadsTo::End& other) {
  const auto colon = match.find(':');
  std::string own(trimmed_value(is_input ? match.substr(0, colon) : match.substr(colon + 1)));
  if (own.starts_with("$.")) own.replace(0, 1, "value");
  // One word for a topic and a table: each end takes it if it can, or else its default.
  const bool is_shared = colon == std::string::npos && end.is_table != other.is_table;
  if (is_shared && is_record_part(own) == end.is_table) own.clear();
  return own.empty() && !end.is_table ? "value" : own;
}

void read_matches(TableReader& parameters, LeadsTo& leads) {
  const auto* given = parameters.value("match");
  const bool is_list = given != nullptr && (given->is(Value::Kind::list) ||
                                            (leads.to.size() > 1 && contains(given->text(), ',')));
  auto matches = is_list ? parameters.texts("match") : std::vector{parameters.text("match")};
  if (is_list && matches.size() != leads.to.size())
    parameters.fail("match",
                    Phrase("expected one text, or one for each of the {} in `to`, found {}",
                           leads.to.size(), matches.size()));
  matches.resize(leads.to.size(), matches.empty() ? "" : std::string(matches.front()));
  auto& from = leads.from;
  from.match = match_for(matches.front(), from, true, leads.to.front());
  check_part(parameters, "match", from, from.match);
  for (std::size_t at = 0; at < matches.size(); ++at) {
    auto& target = leads.to[at];
    target.match = match_for(matches[at], target, false, from);
    if (at > 0 && !is_list) {
      if (!from.is_table && !target.is_table) target.fallback_match = from.match;
      if (target.is_table != leads.to.front().is_table)
        target.match = match_for(from.match, target, false, from);
    }
    if (contains(matches[at], ':') && match_for(matches[at], from, true, target) != from.match)
      parameters.fail("match", Phrase("expected \"{}\" before every colon, found \"{}\"",
                                      from.match, matches[at]));
    check_part(parameters, "match", target, target.match);
  }
}

void read_end_filter(TableReader& parameters, std::string_view key, LeadsTo::End& end) {
  end.filter = read_item_filter(parameters, key);
  for (const auto& condition : end.filter.conditions)
    check_part(parameters, key, end, condition.part);
}

}  // namespace

Phrase target_text(const LeadsTo::End& end) {
  if (end.is_http) return Phrase("HTTP service {}", end.name);
  return end.is_table ? Phrase("table {}", end.name) : Phrase("topic {}", end.name);
}

Phrase LeadsTo::from_text() const {
  return from.is_http ? Phrase("HTTP clients of {}", from.name) : target_text(from);
}

Phrase LeadsTo::to_text() const {
  std::vector<Phrase> all;
  for (const auto& target : to) all.push_back(target_text(target));
  return joined(all, " or ");
}

bool LeadsTo::names_topic(const std::string& topic) const {
  return from.name == topic || std::ranges::count(to, topic, &End::name) > 0;
}

std::vector<KeyChoice> leads_to_keys() {
  return {
      text_key("from", needed_key,
               "the input: a topic, `database.table`, or `http=PROGRAM` for the requests that a "
               "program answered with 2xx, whose bodies are the `value`"),
      {"to", "a text, or a list of them", std::string(needed_key),
       "the output: a topic, `database.table`, or `http=NAME` for the requests that a [[stub]] or "
       "program executed; with a list, each input must reach one of them"},
      {"match", "a text, or one for each target", "value",
       "what identifies an item, as `INPUT:OUTPUT` or one word for both: `key`, `value`, a path "
       "into JSON or Avro such as `value.order.id`, `header.NAME`, of a request also `path.2` or "
       "`query.NAME`, or a column (default: the primary key)"},
      {"where", "a condition, or a list of them", "",
       "only these inputs must have an output, and the others must have none in the first target: "
       "`value.type = paid`"},
      {"output_where", "a condition, or a list of them", "",
       "only these items of the first target are outputs"},
      text_key("times", "at-least-once", "`once`, `at-least-once` or `at-most-once`"),
      text_key("within", "no limit", "the longest time from an input to its first output"),
      boolean_key("in_order", false, "outputs keep the order of their input partition")};
}

LeadsTo read_leads_to(TableReader& parameters, const std::vector<std::string>& databases) {
  LeadsTo leads{end_named(parameters.required_text("from"), databases), {}};
  leads.place_of_to = parameters.place_of("to");
  std::set<std::string> ends{target_text(leads.from)};
  for (const auto& name : parameters.texts("to")) {
    if (!ends.insert(target_text(leads.to.emplace_back(end_named(name, databases)))).second)
      parameters.fail(
          "to", Phrase("expected a topic or table different from `from` and the other targets"));
  }
  if (leads.to.empty()) {
    if (parameters.has("to"))
      parameters.fail_expected("to", Phrase("a topic, a table or http=NAME"));
    leads.to.push_back({parameters.has("to") ? "" : parameters.required_text("to")});
  }
  read_matches(parameters, leads);
  read_end_filter(parameters, "where", leads.from);
  read_end_filter(parameters, "output_where", leads.to.front());
  const auto times =
      parameters.choice("times", {"at-least-once", "once", "at-most-once"}, "at-least-once");
  if (times == "once") leads.times = LeadsTo::Times::once;
  if (times == "at-most-once") leads.times = LeadsTo::Times::at_most_once;
  leads.within = parameters.optional_duration("within", 1ms);
  leads.in_order = parameters.boolean("in_order", false);
  return leads;
}

Result<LeadsTo> parse_leads_to(std::string_view words, const std::vector<std::string>& databases) {
  Value table;
  while (!(words = trimmed_value(words)).empty()) {
    const auto word = words.substr(0, words.find(' '));
    words.remove_prefix(word.size());
    const auto equals = word.find('=');
    if (equals == std::string_view::npos) {
      return Error{ErrorCode::not_found,
                   format("expected words like \"from=orders to=shop.orders match=value:id "
                          "times=once\", found \"{}\"",
                          word)};
    }
    const std::string key(word.substr(0, equals));
    const std::string text(word.substr(equals + 1));
    const bool is_flag = key == "in_order" && (text == "true" || text == "false");
    table.set(key, is_flag ? Value::of_boolean(text == "true") : Value::of_text(text));
  }
  Problems problems("");
  TableReader reader(table, std::string(leads_to_name), problems);
  auto leads = read_leads_to(reader, databases);
  reader.finish();
  if (!problems.empty()) return Error{ErrorCode::not_found, problems.sorted().front().message};
  return leads;
}

}  // namespace logquake::scenario::ledger
