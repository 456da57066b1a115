#include "harness/hunt/hunt_text.h"

#include <algorithm>
#include <map>
#include <nlohmann/json.hpp>

#include "harness/document/json_fields.h"
#include "harness/hunt/comparison.h"
#include "harness/hunt/hunt_headline.h"
#include "harness/hunt/vary.h"
#include "harness/run/failure.h"
#include "reports/outcome.h"
#include "reports/plain_text.h"
#include "sim/base/format.h"
#include "sim/base/json_text.h"

namespace logquake::scenario {
namespace {

using Json = nlohmann::ordered_json;

double seconds(Duration duration) {
  return static_cast<double>(
             std::chrono::duration_cast<std::chrono::milliseconds>(duration).count()) /
         1000;
}

/// `percentile` gives a latency. What was not measured is null.
template <class Percentile>
Json measurements_json(const Unavailability& time, Percentile percentile) {
  Json out = {{"unavailable", nullptr}, {"latency", nullptr}};
  if (const auto mean = time.mean())
    out["unavailable"] = {
        {"runs", time.runs}, {"mean_ns", mean->count()}, {"max_ns", time.longest.count()}};
  if (percentile(50)) {
    out["latency"] = {{"p50_ns", percentile(50)->count()},
                      {"p99_ns", percentile(99)->count()},
                      {"max_ns", percentile(100)->count()}};
  }
  return out;
}

Json comparison_json(const CampaignScenario& scenario, const RunSummary& summary) {
  Json out;
  JsonWriter fields(out);
  fields("varied", scenario.varied);
  fields("harms", summary.outcome);
  fields("flows", summary.flows);
  out["writes"] = measurements_json(summary.writes_unavailable,
                                    [&](int percent) { return summary.write_latency(percent); });
  out["end_to_end"] = measurements_json(
      summary.flows_unavailable, [&](int percent) { return summary.end_to_end_latency(percent); });
  out["timings"] = Json::array();
  for (const auto& timing : summary.timings) {
    Json one = {{"write", timing.is_write}, {"from", timing.from}, {"to", timing.to}};
    one.update(measurements_json(timing.unavailable,
                                 [&](int percent) { return timing.latency.percentile(percent); }));
    out["timings"].push_back(std::move(one));
  }
  out["first_runs"] = Json::array();
  for (const auto& [shows, example] : notable_runs(summary)) {
    out["first_runs"].push_back({{"shows", shows},
                                 {"seed", example.seed},
                                 {"name", example.name},
                                 {"reproduce", example.command}});
  }
  return out;
}

Json failures_of(const HuntReport& report) {
  Json failures = Json::array();
  for (const auto& failure : failures_that_count(report)) {
    const auto& cheapest = failure.cheapest;
    failures.push_back({{"scenario", name_with_values(report.campaign.scenarios[failure.scenario])},
                        {"checker", failure.checker},
                        {"signature", failure.signature},
                        {"verdict", report::name_of(failure.verdict)},
                        {"message", failure.first.message},
                        {"count", failure.count},
                        {"first_seed", failure.first.seed},
                        {"name", failure.first.name},
                        {"reproduce", failure.first.command},
                        {"cheapest",
                         {{"seed", cheapest.seed},
                          {"events", cheapest.events},
                          {"message", cheapest.message},
                          {"name", cheapest.name},
                          {"reproduce", cheapest.command}}}});
  }
  return failures;
}

Json coverage_of(const HuntReport& report) {
  Json probes = Json::object();
  for (const auto& [name, probe] : report.coverage.probes()) {
    Json one = {{"kind", probe.kind}, {"runs", probe.runs}, {"hits", probe.hits}};
    if (probe.failed > 0) one["failed"] = probe.failed;
    if (probe.kind == name_of(sim::ProbeKind::number) && probe.hits > 0) {
      one["least"] = probe.least;
      one["most"] = probe.most;
    }
    probes[name] = one;
  }
  Json faults = Json::object();
  for (const auto& [kind, fault] : report.coverage.faults()) {
    faults[kind] = {{"planned", fault.planned}, {"struck", fault.struck}};
  }
  Json coverage = {{"probes", probes},
                   {"probes_never_reached", report.coverage.probes_never_reached()},
                   {"faults", faults},
                   {"faults_never_struck", report.coverage.faults_never_struck()},
                   {"facts", report.coverage.facts()},
                   {"facts_never_stated", report.coverage.facts_never_stated()}};
  if (report.probes_are_required) coverage["required_probes_missing"] = report.missing_probes;
  return coverage;
}

Json scenarios_of(const HuntReport& report) {
  Json scenarios = Json::array();
  for (std::size_t at = 0; at < report.scenarios.size(); ++at) {
    const auto& scenario = report.campaign.scenarios[at];
    const auto& counts = report.scenarios[at];
    scenarios.push_back({{"scenario", scenario.name},
                         {"about", scenario.about},
                         {"content_hash", scenario.content_hash},
                         {"runs", counts.runs},
                         {"passed", counts.passed},
                         {"violated", counts.violated},
                         {"unknown", counts.unknown},
                         {"crashed", counts.crashed},
                         {"nondeterministic", counts.nondeterministic},
                         {"idle", counts.idle}});
    scenarios.back().update(comparison_json(scenario, report.summaries[at]));
  }
  return scenarios;
}

/// "a, b and 12 more".
// Statements that fail in many ways combine to dozens of reasons, which would bury the verdict.
std::string idle_lines(std::vector<HuntFailure> idle) {
  constexpr std::size_t most = 5;
  std::ranges::stable_sort(idle, std::ranges::greater(), &HuntFailure::count);
  std::string text;
  std::int64_t others = 0;
  for (std::size_t at = 0; at < idle.size(); ++at) {
    if (at >= most) {
      others += idle[at].count;
      continue;
    }
    text +=
        format("  idle in {} (nothing to check), first in seed {}: {}\n",
               report::counted(idle[at].count, "run"), idle[at].first.seed, idle[at].first.message);
  }
  if (others == 0) return text;
  return text + format("  idle in {}, for {}; see hunt.jsonl\n",
                       report::counted(others, "more run"),
                       report::counted(std::ssize(idle) - std::int64_t{most}, "rarer reason"));
}

std::string some_of(const std::vector<std::string>& names, std::size_t most) {
  std::string text;
  for (std::size_t at = 0; at < names.size() && at < most; ++at) {
    text += (at == 0 ? "" : ", ") + names[at];
  }
  if (names.size() > most) text += format(" and {} more", names.size() - most);
  return text;
}

std::string with_never(std::string line, const std::vector<std::string>& never, std::size_t most) {
  return never.empty() ? line : format("{}; never: {}", line, some_of(never, most));
}

std::vector<std::string> coverage_lines(const HuntReport& report) {
  // Chosen: all probes, for each has its reason; of what is many, as much as fits a line.
  constexpr std::size_t all = 1000;
  constexpr std::size_t some = 6;
  const auto& coverage = report.coverage;
  std::vector<std::string> lines;
  if (coverage.probes_to_reach() > 0) {
    lines.push_back(with_never(
        format("probes: {} of {} reached", coverage.probes_reached(), coverage.probes_to_reach()),
        coverage.probes_never_reached(), all));
  }
  std::string ranges;
  for (const auto& [name, probe] : coverage.probes()) {
    if (probe.kind != name_of(sim::ProbeKind::number) || probe.hits == 0) continue;
    ranges += format("{}{} {} to {}", ranges.empty() ? "" : ", ", name, probe.least, probe.most);
  }
  if (!ranges.empty()) lines.push_back(format("measured: {}", ranges));
  const auto never = coverage.faults_never_struck();
  const auto struck = coverage.fault_kinds_struck();
  if (struck + static_cast<std::int64_t>(never.size()) > 0) {
    lines.push_back(with_never(format("kinds of faults: {} injected of {} planned", struck,
                                      struck + static_cast<std::int64_t>(never.size())),
                               never, some));
  }
  const auto unstated = coverage.facts_never_stated();
  const auto stated = coverage.facts().size() - unstated.size();
  const auto& scenarios = report.campaign.scenarios;
  const bool are_listed = std::any_of(scenarios.begin(), scenarios.end(), [](const auto& scenario) {
    return !scenario.fact_kinds.empty();
  });
  lines.push_back(with_never(
      are_listed ? format("kinds of trace events: {} of {} seen", stated, coverage.facts().size())
                 : format("kinds of trace events: {} seen", stated),
      unstated, some));
  return lines;
}

/// The same in one line.
std::string coverage_line(const Coverage& coverage) {
  const auto struck = coverage.fault_kinds_struck();
  const auto planned = struck + static_cast<std::int64_t>(coverage.faults_never_struck().size());
  const auto stated = coverage.facts().size() - coverage.facts_never_stated().size();
  return format(
      "covered: {} of {} probes, {} of {} kinds of faults, {} of {} kinds of trace events (see "
      "--coverage)",
      coverage.probes_reached(), coverage.probes_to_reach(), struck, planned, stated,
      coverage.facts().size());
}

std::string verdict_text(const HuntReport& report) {
  std::string text;
  for (const auto& line : hunt_headline(report, 3))
    text += format("{}{}\n", text.empty() ? "" : "  ", report::readable(line));
  if (!report.missing_probes.empty())
    text += format("  required probes that no run reached: {}\n",
                   some_of(report.missing_probes, report.missing_probes.size()));
  return text;
}

std::string violation_totals(const HuntReport& report) {
  // Failures are grouped by scenario and message, so one checker can have several groups.
  std::map<std::string, std::int64_t> totals;
  for (const auto& failure : failures_that_count(report)) {
    // For the other verdicts the "checker" is only the verdict again, which the headline counts.
    if (failure.verdict == report::Verdict::violated) totals[failure.checker] += failure.count;
  }
  std::string text;
  for (const auto& [checker, runs] : totals)
    text += format("  {}: violated in {}\n", checker, report::counted(runs, "run"));
  return text;
}

std::string shard_text(const Campaign& campaign) {
  if (campaign.shard.count == 1) return {};
  return format(", shard {} of {} (counted from 0)", campaign.shard.index, campaign.shard.count);
}

}  // namespace

std::string scenario_names(const Campaign& campaign) {
  std::string names;
  const CampaignScenario* previous = nullptr;
  for (const auto& scenario : campaign.scenarios) {
    const bool repeats = previous != nullptr && !scenario.varied.empty() &&
                         previous->asked_for == scenario.asked_for;
    if (!repeats) names += (names.empty() ? "" : ", ") + scenario.name;
    previous = &scenario;
  }
  return names;
}

std::string to_json(const HuntReport& report) {
  const auto& campaign = report.campaign;
  Json probes = Json::object();
  for (const auto& [name, probe] : report.coverage.probes()) probes[name] = probe.runs;
  Json faults = Json::object();
  for (const auto& [kind, fault] : report.coverage.faults()) faults[kind] = fault.struck;
  Json anomalies = Json::array();
  for (const auto& anomaly : report.anomalies) {
    anomalies.push_back({{"checker", anomaly.checker},
                         {"clause", anomaly.clause},
                         {"runs", anomaly.runs},
                         {"count", anomaly.count},
                         {"first_seed", anomaly.first_seed}});
  }
  Json parts;
  JsonWriter write_part(parts);
  write_part("harms", report.counts.outcome);
  write_part("covers", campaign_covers(campaign));
  write_part("causes", report.causes);
  write_part("questions", report.questions);
  const bool one = campaign.scenarios.size() == 1;
  const Json out = {{"schema_version", 1},
                    {"logquake", campaign.version},
                    {"binary", campaign.binary},
                    {"scenario", scenario_names(campaign)},
                    {"about", one ? campaign.scenarios.front().about : std::string()},
                    {"content_hash", one ? campaign.scenarios.front().content_hash : std::string()},
                    {"defects", campaign.defects},
                    {"sets", campaign.sets},
                    {"first_seed", campaign.first},
                    {"last_seed", report.last},
                    {"shard", {{"index", campaign.shard.index}, {"count", campaign.shard.count}}},
                    {"interrupted", report.interrupted},
                    {"headline", hunt_headline(report).front()},
                    {"harms", parts.at("harms")},
                    {"causes", parts.at("causes")},
                    {"checks_models", campaign.checks_models},
                    {"questions", parts.at("questions")},
                    {"not_checked", report.not_checked},
                    {"covers", parts.at("covers")},
                    {"runs", report.counts.runs},
                    {"branches", report.branches},
                    {"passed", report.counts.passed},
                    {"violated", report.counts.violated},
                    {"unknown", report.counts.unknown},
                    {"crashed", report.counts.crashed},
                    {"nondeterministic", report.counts.nondeterministic},
                    {"idle", report.counts.idle},
                    {"fingerprint", report::hex(report.fingerprint)},
                    {"events", report.events},
                    {"seconds", seconds(report.wall)},
                    {"cpu_seconds", seconds(report.cpu)},
                    {"simulated_seconds", seconds(report.simulated)},
                    {"failures", failures_of(report)},
                    {"anomalies", anomalies},
                    {"faults", faults},
                    {"probes", probes},
                    {"scenarios", scenarios_of(report)},
                    {"coverage", coverage_of(report)}};
  return printed_json(out, 2) + "\n";
}

namespace {

std::string failure_lines(const HuntReport& report, const HuntFailure& failure,
                          bool names_checker) {
  const auto& cheapest = failure.cheapest;
  return format("\n{}{} in {} of {} runs, first in seed {}{}:\n  {}\n  reproduce: {}\n",
                !names_checker || failure.checker == "unknown" ? "" : failure.checker + " ",
                report::name_of(failure.verdict), failure.count,
                report.scenarios[failure.scenario].runs, failure.first.seed,
                cheapest.seed == failure.first.seed
                    ? std::string()
                    : format(", shortest in seed {} ({} events)", cheapest.seed, cheapest.events),
                cheapest.message, cheapest.command);
}

std::string size_lines(const HuntReport& report, bool lists_scenarios) {
  const auto& campaign = report.campaign;
  const auto& counts = report.counts;
  auto text = format("\n{}: {} runs, seeds {} to {}{}{}\n",
                     report::readable(scenario_names(campaign)), counts.runs, campaign.first,
                     report.last, shard_text(campaign), report.interrupted ? ", interrupted" : "");
  lists_scenarios &= campaign.scenarios.size() > 1 && !is_comparison(campaign);
  for (std::size_t at = 0; lists_scenarios && at < campaign.scenarios.size(); ++at) {
    text += format("    {}: {} runs, {}\n", report::readable(campaign.scenarios[at].name),
                   report.scenarios[at].runs, verdict_counts_text(report.scenarios[at]));
  }
  const auto milliseconds = std::max<std::int64_t>(1, report.wall / 1ms);
  const auto rate = counts.runs * 10'000 / milliseconds;
  return text + format("  {} of real time, {}.{} runs/s, {} simulated ({}x real time), {} events\n",
                       logquake::to_text(Duration(milliseconds * 1ms)), rate / 10, rate % 10,
                       logquake::to_text(
                           std::chrono::duration_cast<std::chrono::seconds>(report.simulated)),
                       report.simulated / 1ms / milliseconds, report.events);
}

std::string anomaly_lines(const HuntReport& report) {
  std::string text;
  for (const bool is_of_program : {true, false}) {
    std::string lines;
    for (const auto& anomaly : report.anomalies) {
      if (anomaly.clause.starts_with("S-PRG-") != is_of_program) continue;
      lines += format("    {}{}{}: {} in {}, first in seed {}\n", anomaly.clause,
                      anomaly.clause.empty() ? "" : " ", anomaly.checker, anomaly.count,
                      report::counted(anomaly.runs, "run"), anomaly.first_seed);
    }
    if (lines.empty()) continue;
    text += is_of_program ? "  bugs in your program:\n"
                          : "  anomalies allowed by this configuration:\n";
    text += lines;
  }
  return text;
}

}  // namespace

std::string to_text(const HuntReport& report, bool names_coverage) {
  auto text = verdict_text(report) + violation_totals(report);
  for (const auto& failure : failures_that_count(report))
    text += failure_lines(report, failure, true);
  if (is_comparison(report.campaign)) text += comparison_text(report);
  text += size_lines(report, true) + anomaly_lines(report) + idle_lines(report.idle);
  if (!names_coverage) return text + format("  {}\n", coverage_line(report.coverage));
  for (const auto& line : coverage_lines(report)) text += format("  {}\n", line);
  return text;
}

std::string brief_text(const HuntReport& report, std::ptrdiff_t lines) {
  const auto failures = failures_that_count(report);
  const auto head = verdict_text(report);
  const auto comparison = is_comparison(report.campaign) ? comparison_text(report) : "";
  for (auto shown = std::min<std::size_t>(failures.size(), 6);; --shown) {
    auto text = head;
    for (const auto& failure : std::span(failures).first(shown))
      text += failure_lines(report, failure, false);
    text += comparison + size_lines(report, report.campaign.scenarios.size() <= 8);
    if (shown == failures.size()) text += idle_lines(report.idle);
    text += format("  hunt.html and --full have {}the checkers, their rules and the coverage\n",
                   shown < failures.size()
                       ? format("{} more kinds of failures, ", failures.size() - shown)
                       : "");
    if (shown <= 1 || std::ranges::count(text, '\n') <= lines) return text;
  }
}

report::CampaignSummary summary_of(const HuntReport& report) {
  const auto& campaign = report.campaign;
  report::CampaignSummary summary;
  summary.title = format("{} runs, seeds {} to {}{}", report.counts.runs, campaign.first,
                         report.last, shard_text(campaign));
  summary.interrupted = report.interrupted;
  summary.headline = hunt_headline(report);
  if (is_comparison(campaign)) summary.comparison = comparison_markdown(report);
  summary.coverage = coverage_lines(report);
  summary.probes_are_required = report.probes_are_required;
  summary.missing_probes = report.missing_probes;
  const auto failures = failures_that_count(report);
  for (std::size_t at = 0; at < campaign.scenarios.size(); ++at) {
    const auto& known = campaign.scenarios[at];
    const auto& counts = report.scenarios[at];
    report::ScenarioSummary scenario{
        .name = name_with_values(known), .about = known.about, .file = {}};
    if (known.asked_for.find('/') != std::string::npos || known.asked_for.ends_with(".toml")) {
      scenario.file =
          known.asked_for.starts_with("./") ? known.asked_for.substr(2) : known.asked_for;
    }
    for (const auto& checker : known.checkers) {  // one may be asked about several tables
      auto& cases = scenario.cases;
      if (std::find(cases.begin(), cases.end(), checker) == cases.end()) cases.push_back(checker);
    }
    for (const std::string_view always :
         {liveness_checker, std::string_view("probes"), std::string_view("crash"),
          std::string_view("unknown"), std::string_view("nondeterministic")}) {
      scenario.cases.emplace_back(always);
    }
    scenario.runs = counts.runs;
    scenario.passed = counts.passed;
    scenario.violated = counts.violated;
    scenario.crashed = counts.crashed;
    scenario.unknown = counts.unknown;
    scenario.nondeterministic = counts.nondeterministic;
    scenario.idle = counts.idle;
    scenario.outcome = counts.outcome;
    scenario.covers = known.covers;
    if (report.counts.runs > 0) scenario.time = report.cpu / report.counts.runs * counts.runs;
    for (const auto& failure : failures) {
      if (failure.scenario != at) continue;
      scenario.failures.push_back({.checker = failure.checker,
                                   .signature = failure.signature,
                                   .verdict = failure.verdict,
                                   .count = failure.count,
                                   .seed = failure.cheapest.seed,
                                   .message = failure.cheapest.message,
                                   .story = failure.story,
                                   .command = failure.cheapest.command});
    }
    summary.scenarios.push_back(std::move(scenario));
  }
  return summary;
}

}  // namespace logquake::scenario
