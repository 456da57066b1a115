#include "harness/scenario/common_checkers.h"

#include <algorithm>
#include <array>
#include <string_view>
#include <utility>

#include "sim/base/format.h"

namespace logquake::scenario {
namespace {

using FactKinds = std::vector<std::string>;

std::vector<KeyChoice> with_fact_keys(std::vector<KeyChoice> further) {
  std::vector<KeyChoice> keys{{"fact", "a kind of trace event", "required",
                               "which trace events, as `trace.jsonl` names them"},
                              {"where", "a table", "none",
                               "field values that they must have; a list matches any of its "
                               "values, and `node` is the emitting node"}};
  keys.insert(keys.end(), std::make_move_iterator(further.begin()),
              std::make_move_iterator(further.end()));
  return keys;
}

Duration required_span(TableReader& table, std::string_view key) {
  if (!table.has(key)) table.fail(key, "missing; expected a duration such as \"8s\"");
  return table.duration(key, 1s, 1ms);
}

CheckerFactory read_goes_on(TableReader& table, const FactKinds& kinds) {
  GoesOnPromise promise{.fact = read_fact_filter(table, kinds)};
  promise.gap = required_span(table, "gap");
  promise.from = table.duration("from", promise.from);
  return goes_on(std::move(promise));
}

CheckerFactory read_follows(TableReader& table, const FactKinds& kinds) {
  FollowsPromise promise{.fact = read_fact_filter(table, kinds)};
  promise.within = required_span(table, "within");
  if (auto after = table.table("after")) {
    promise.after = read_fact_filter(*after, kinds);
  } else if (!table.has("after")) {
    table.fail("after", "missing; expected a trace event such as { fact = \"node.crashed\" }");
  }
  return follows(std::move(promise));
}

CheckerFactory read_counts(TableReader& table, const FactKinds& kinds) {
  constexpr std::int64_t highest = 1'000'000'000'000;
  CountsPromise promise{.fact = read_fact_filter(table, kinds)};
  promise.distinct = table.texts("distinct");
  promise.least = table.optional_integer("least", 1, highest);
  promise.most = table.optional_integer("most", 0, highest);
  promise.called = table.text("called", "");
  if (!table.has("least") && !table.has("most"))
    table.fail("least", "missing; expected the minimum count, or `most`");
  if (promise.least && promise.most && *promise.least > *promise.most)
    table.fail("least", format("{} is above `most`, which is {}", *promise.least, *promise.most));
  return counts(std::move(promise));
}

struct CheckerRow {
  std::string_view name;
  std::string_view about;
  std::vector<KeyChoice> (*keys)();
  CheckerFactory (*read)(TableReader& table, const FactKinds& kinds);
};

/// To add a checker: declare it in the header, and give it a row here.
constexpr auto checker_table = std::to_array<CheckerRow>({
    {"goes-on", "while the workload runs, trace events of a kind are never `gap` apart",
     [] {
       return with_fact_keys(
           {{"gap", "a duration", "required", "the longest time allowed without one"},
            {"from", "a duration", "0s",
             "when the check begins, measured from the start of the workload"}});
     },
     read_goes_on},
    {"follows",
     "each trace event of one kind is followed by one of another kind within a time limit",
     [] {
       return with_fact_keys(
           {{"after", "a table", "required",
             "the trace event that it must follow, `{ fact = \"...\", where = { ... } }`"},
            {"within", "a duration", "required", "the time limit"}});
     },
     read_follows},
    {"counts",
     "the number of trace events of a kind, from the start of the workload on, is within bounds",
     [] {
       return with_fact_keys(
           {{"distinct", "a list of texts", "none",
             "count the distinct values of these fields instead of the trace events"},
            {"least", "a whole number from 1", "none", "the minimum count at the end of the run"},
            {"most", "a whole number from 0", "none", "the maximum count"},
            {"called", "a text", "none", "what reports call them: \"records read\""}});
     },
     read_counts},
});

}  // namespace

std::vector<Choice> common_checkers() {
  std::vector<Choice> choices;
  for (const auto& row : checker_table)
    choices.push_back({std::string(row.name), std::string(row.about), row.keys()});
  return choices;
}

std::optional<CheckerFactory> read_common_checker(const std::string& name, TableReader& parameters,
                                                  const std::vector<std::string>& fact_kinds) {
  const auto* row = std::find_if(checker_table.begin(), checker_table.end(),
                                 [&name](const CheckerRow& each) { return each.name == name; });
  if (row == checker_table.end()) return std::nullopt;
  return row->read(parameters, fact_kinds);
}

}  // namespace logquake::scenario
