// why: the way of one thing through a run, and what it waited for.
#include <algorithm>
#include <set>
#include <string>
#include <string_view>

#include "commands/cli/arguments.h"
#include "commands/cli/commands.h"
#include "commands/cli/named_run.h"
#include "commands/cli/program_gate.h"
#include "harness/run/seed_choices.h"
#include "reports/outcome.h"
#include "reports/plain_text.h"
#include "reports/story/aftermath.h"
#include "reports/story/way_story.h"
#include "sim/base/format.h"
#include "sim/base/suggestion.h"
#include "sim/base/text.h"

namespace logquake::scenario {
namespace {

constexpr std::size_t most_stops = 40;   // chosen: a screen
constexpr std::size_t most_told = 3;     // ways that fit the same words
constexpr std::size_t most_listed = 12;  // names

/// A run that is there already, or one of a scenario that is still to be run.
std::optional<NamedRun> asked_run(const Settings& settings, const Arguments& arguments,
                                  const Catalog& catalog) {
  if (names_a_run(settings.subject)) return find_named_run("why", settings.subject, catalog);
  auto scenario = load(settings, catalog);
  if (!scenario) return std::nullopt;
  RunName name;
  name.seed = arguments.seed.value_or(1);
  name.strategy = arguments.strategy.value_or(strategy_for(*scenario, name.seed));
  return NamedRun{std::move(name), std::move(*scenario), std::nullopt};
}

/// The life of records is told at the level debug; a run may have been kept without.
bool lacks_ways(const report::RunReport& report) {
  return std::none_of(report.facts.begin(), report.facts.end(),
                      [](const auto& fact) { return fact.level <= sim::Level::debug; });
}

std::string names_of(const std::vector<const report::Way*>& ways) {
  std::vector<std::string> names;
  for (std::size_t at = 0; at < std::min(ways.size(), most_listed); ++at)
    names.push_back(report::readable(ways[at]->title));
  return quoted_list(names) + (ways.size() > most_listed ? " …" : "");
}

/// Why nothing is called so: a word that no name has, or words that never stand together.
int unknown_thing(const report::Threads& threads, const report::Ways& ways,
                  const std::string& asked) {
  std::set<std::string> known;
  for (const auto& thread : threads.threads) {
    if (!thread.hidden) known.insert(thread.name);
  }
  for (const auto& way : ways.all()) {
    for (const auto& name : way.names) known.insert(name.where.empty() ? name.which : name.where);
  }
  const auto first = asked.substr(0, asked.find_first_of(" @,"));
  const auto alike = ways.find(first);
  if (alike.empty()) {
    return bad_input(format("why: nothing in this run matches \"{}\"{}", first,
                            suggestion(first, {known.begin(), known.end()})));
  }
  return bad_input(format("why: no \"{}\" in this run; of {} there {} {}: {}", asked, first,
                          alike.size() == 1 ? "is" : "are", report::grouped(std::ssize(alike)),
                          names_of(alike)));
}

/// What checkers said of it: what broke, and what surprises but is allowed. They keep examples, so
/// of many alike things only some are named.
std::string findings_on(const report::RunReport& report, const report::Way& way) {
  std::set<sim::EventId> facts;
  for (const auto at : way.facts) facts.insert(report.facts[at].id);
  std::string text;
  const auto tell = [&](std::string_view mark, const auto& finding) {
    const bool is_on_way = std::any_of(finding.facts.begin(), finding.facts.end(),
                                       [&](const auto fact) { return facts.contains(fact); });
    if (!is_on_way) return;
    const auto clause = finding.clause.empty() ? "" : format(" ({})", finding.clause);
    const auto told = format("{} {}{}: {}", mark, finding.checker, clause, finding.message);
    text += report::wrapped(report::readable(told), columns_to_print(), "  ") + "\n";
  };
  for (const auto& violation : report.violations) tell("X", violation);
  for (const auto& anomaly : report.anomalies) tell("~", anomaly);
  for (const auto& flow : report.flows) {
    for (const auto& cause : flow.causes) {
      if (!cause.is_upstream)
        tell("~", report::Anomaly{format("{} -> {}", flow.from, flow.to), "",
                                  report::cause_text(cause), cause.count, cause.facts});
    }
  }
  return text;
}

std::string told_way(const report::RunReport& report, const report::WayTeller& teller,
                     const report::Way& way, const Settings& settings) {
  const auto stops = teller.stops(way, settings.full ? way.facts.size() : most_stops);
  auto text = format("\nTrace of {}\n", report::readable(way.title));
  text += report::way_text(stops, {.columns = columns_to_print(), .indent = ""});
  if (const auto where = report::repetitions_of(way); !where.empty())
    text += format("{}\n", report::wrapped(report::readable(where), columns_to_print(), ""));
  auto after = report::aftermath_of(report, way);
  if (after.empty()) return text;
  if (after.size() > most_listed && !settings.full)
    after.erase(after.begin(), after.end() - most_listed);
  return format("{}\nFaults, and the next change of its leader\n{}", text,
                report::way_text(after, {.columns = columns_to_print(), .indent = ""}));
}

}  // namespace

int why_command(const Settings& settings, const Catalog& catalog) {
  const auto arguments = read_arguments(settings);
  if (!arguments) return exit_bad_input;
  auto named = asked_run(settings, *arguments, catalog);
  if (!named) return exit_bad_input;
  if (named->stored && lacks_ways(*named->stored)) named->stored.reset();
  if (!named->has_trace() && !can_replay_programs(*named)) return exit_bad_input;
  const auto report = recorded(*named, arguments->patience.value_or(1h));
  if (!report) return harness_trouble(format("why: {}", report.error().message));
  if (report->facts.empty())
    return bad_input(format("why: no trace events were kept: {}", report->stop));
  if (report->threads.empty()) {
    return bad_input(
        format("why: the plugin {} does not define which trace events belong to the same item",
               named->scenario.kit->name()));
  }
  const report::WayTeller teller(*report);
  const auto ways = teller.ways().find(settings.other);
  if (ways.empty()) return unknown_thing(report->threads, teller.ways(), settings.other);
  if (ways.size() > most_told) {
    return bad_input(format("why: the name matches {} items; choose one: {}",
                            report::grouped(std::ssize(ways)), names_of(ways)));
  }
  auto text = format("{}, seed {}: {}\n", report::readable(report->scenario), report->seed,
                     report::name_of(report->verdict));
  for (const auto* way : ways)
    text += told_way(*report, teller, *way, settings) + findings_on(*report, *way);
  print(text);
  return 0;
}

}  // namespace logquake::scenario
