#include "harness/shrink/counterexample.h"

#include <algorithm>
#include <fstream>

#include "harness/document/document_secrets.h"
#include "harness/inspect/run_directory.h"
#include "harness/run/runner.h"
#include "harness/scenario/program_tables.h"
#include "harness/scenario/step.h"
#include "harness/shrink/handler_log.h"
#include "harness/shrink/shrink.h"
#include "reports/clause_name.h"
#include "reports/outcome.h"
#include "reports/plain_text.h"
#include "reports/story/story.h"
#include "sim/base/ascii.h"
#include "sim/base/format.h"
#include "sim/simulation.h"

namespace logquake::scenario {
namespace {

constexpr std::size_t counterexample_columns = 110;  // as a text report

Status write_scenario(const Scenario& scenario, const CounterexampleRequest& request) {
  std::error_code ignored;
  std::filesystem::create_directories(request.path.parent_path(), ignored);
  const auto name = request.path.filename().string();
  for (const auto& [file, text] : files_of_scenario(scenario, name)) {
    const auto path = request.path.parent_path() / file;
    std::ofstream out(path, std::ios::trunc);
    if (file == name) out << "# seed " << request.seed << '\n';
    if (!(out << text).flush())
      return Error{ErrorCode::io_error, format("cannot write {}", path.string())};
  }
  return {};
}

std::string paragraph(const std::string& text) {
  return report::wrapped(report::readable(text), counterexample_columns, "  ") + "\n";
}

std::string listed(const std::string& text) {
  return "  " + report::without_middle(report::readable(text), counterexample_columns - 2) + "\n";
}

std::string verdict_section(const report::RunReport& report) {
  const auto failure = failure_of(report);
  if (report.violations.empty() || !failure) return paragraph(report::headline_of(report));
  const auto rule =
      failure->clause.empty() ? "" : format(" ({})", report::rule_of(failure->clause));
  auto text = paragraph(format("VIOLATED {}{}: {}", failure->checker, rule, failure->message));
  for (const auto& total : report::outcome_of(report))
    text += paragraph(format("{}: {}", report::title_of(total.harm), report::amount_text(total)));
  return text;
}

std::string steps_section(const Scenario& scenario, const std::string& origin) {
  constexpr std::size_t most = 16;  // chosen: more are not shrunk, and the file has them
  std::vector<std::string> lines;
  const auto numbers = sim::numbers_of(scenario.plan);
  for (std::size_t at = 0; at < numbers.size(); ++at) {
    const auto& step = scenario.plan.steps[at];
    lines.push_back(format("step {}, {}: {}", numbers[at], sim::sentence_of(step.when),
                           sim::sentence_of(step.what)));
  }
  std::ranges::move(printable_steps(scenario.document), std::back_inserter(lines));
  const auto secrets = secrets_of(scenario.document);
  auto text = format("{}{}:{}\n", has_steps(scenario.document) ? "steps" : "faults", origin,
                     lines.empty() ? " none" : "");
  for (std::size_t at = 0; at < std::min(most, lines.size()); ++at)
    text += listed(secrets.hide(lines[at]));
  if (lines.size() > most) text += listed(format("and {} more", lines.size() - most));
  return text;
}

std::string timeline_section(const report::RunReport& report) {
  constexpr std::size_t most = 12;  // chosen: the whole text then fits 30 lines
  std::string text = "timeline:\n";
  auto moments = report.violations.empty()
                     ? std::vector<report::Moment>()
                     : report::tell_violation(report, report.violations.front(), most);
  if (moments.empty()) moments = report::tell_after_startup(report, most);
  for (const auto& moment : moments) {
    const bool names_node = moment.node.empty() ||
                            moment.sentence.text().starts_with(moment.node + " ") ||
                            moment.sentence.text().starts_with(moment.node + ":") ||
                            moment.role == report::Moment::Role::fault;
    text += listed(format("{:>8}  {}{}", report::seconds_text(moment.at),
                          names_node ? "" : moment.node + ": ", moment.sentence));
  }
  return text;
}

std::string handler_section(const char* title, const std::vector<std::string>& lines,
                            const Scenario& scenario) {
  if (lines.empty()) return {};
  const auto secrets = secrets_of(scenario.document);
  auto text = format("{}:\n", title);
  for (const auto& line : lines) text += listed(secrets.hide(line));
  return text;
}

std::string command_section(const report::RunReport& report, const CounterexampleRequest& request,
                            bool has_own_handler) {
  if (has_own_handler && !request.own_command.empty())
    return format("reproduce: {}\n", request.own_command);
  const bool is_own = !report.violations.empty() && !request.own_command.empty() &&
                      std::ranges::count(request.invariants, report.violations.front().checker,
                                         &Invariant::name) > 0;
  if (!is_own) return format("run: {}\nreproduce: {}\n", report.name, report.replay_command);
  return format("the same run without your invariant: {}\nreproduce: {}\n", report.replay_command,
                request.own_command);
}

}  // namespace

Result<Counterexample> save_counterexample(const Value& document, const Catalog& catalog,
                                           const CounterexampleRequest& request) {
  const auto path = request.path.string();
  Problems problems(path);
  auto scenario = read_scenario(document, path, catalog, {}, problems);
  if (!scenario) return Error{ErrorCode::invalid_argument, problems.to_text()};
  std::string origin;
  std::string unfinished;
  if (request.shrink_runs > 0) {
    const auto before = has_steps(document) ? document.find(steps_key)->elements().size()
                                            : plan_for(*scenario, request.seed).steps.size();
    auto shrunk = shrink(*scenario, catalog, request.seed, strategy_for(*scenario, request.seed),
                         {.most_runs = request.shrink_runs,
                          .jobs = 2,
                          .asked_for = path,
                          .shrinks_cluster = request.shrinks_cluster,
                          .invariants = request.invariants,
                          .is_in_process = has_steps(document) && has_programs(document)},
                         {});
    if (shrunk) {
      origin = format(", shrunk from {}", before);
      unfinished = unfinished_text(*shrunk);
      scenario = std::move(shrunk->scenario);
    }
  }
  if (const auto written = write_scenario(*scenario, request); !written) return written.error();
  HandlerLog log;
  const auto watch = [&log](sim::Simulation& simulation) {
    simulation.trace().subscribe([&log](const sim::TraceEvent& event) { log.on_event(event); });
  };
  auto report =
      run(*scenario,
          {.seed = request.seed, .record = true, .watch = watch, .invariants = request.invariants})
          .report;
  auto text = verdict_section(report) + steps_section(*scenario, origin) +
              (unfinished.empty() ? "" : paragraph(unfinished)) + timeline_section(report) +
              handler_section("handler", log.source_lines(report), *scenario) +
              handler_section("log", log.output(), *scenario) +
              command_section(report, request, log.has_source_lines());
  return Counterexample{std::move(*scenario), std::move(report), std::move(text)};
}

}  // namespace logquake::scenario
