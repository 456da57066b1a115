#include "scenarios/common/plan/leads_to.h"

#include <algorithm>

#include "scenarios/common/key_choices.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"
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
  return (part == "key" || part == "value") && !match.ends_with('.');
}

}  // namespace

std::vector<KeyChoice> leads_to_keys() {
  return {
      text_key("from", needed_key,
               "the input: a topic, `database.table`, or `http=PROGRAM` for the requests that a "
               "program answered with 2xx, whose bodies are the `value`"),
      text_key("to", needed_key, "the output: a topic, or `database.table`"),
      text_key("match", "value",
               "what identifies an item, as `INPUT:OUTPUT` or one word for both: `key`, `value`, "
               "a JSON path such as `value.order.id`, or a column (default: the primary key)"),
      text_key("times", "at-least-once", "`once`, `at-least-once` or `at-most-once`"),
      text_key("within", "no limit", "the longest time from an input to its first output"),
      boolean_key("in_order", false, "outputs keep the order of their input partition")};
}

LeadsTo read_leads_to(TableReader& parameters, const std::vector<std::string>& databases) {
  LeadsTo leads{end_named(parameters.required_text("from"), databases),
                end_named(parameters.required_text("to"), databases)};
  const auto match = parameters.text("match");
  const auto colon = match.find(':');
  for (auto* end : {&leads.from, &leads.to}) {
    const auto half = end == &leads.from ? match.substr(0, colon) : match.substr(colon + 1);
    end->match = trimmed_value(half);
    if (end->match.starts_with("$.")) end->match.replace(0, 1, "value");
    // One word for a topic and a table: each end takes it if it can, or else its default.
    const bool is_shared = colon == std::string::npos && leads.from.is_table != leads.to.is_table;
    if (is_shared && is_record_part(end->match) == end->is_table) end->match.clear();
    if (end->is_table) continue;
    if (end->match.empty()) end->match = "value";
    if (!is_record_part(end->match)) {
      parameters.fail("match",
                      format("\"{}\" is a topic: expected \"key\", \"value\" or a JSON path "
                             "such as \"value.order.id\", found \"{}\"",
                             end->name, end->match));
    }
  }
  if (leads.to.is_http)
    parameters.fail("to", "expected a topic or table: HTTP requests can only be the input");
  else if (leads.from.text() == leads.to.text() && parameters.has("to"))
    parameters.fail("to", "expected a topic or table different from `from`");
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
