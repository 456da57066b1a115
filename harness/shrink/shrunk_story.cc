#include "harness/shrink/shrunk_story.h"

#include <algorithm>
#include <utility>

#include "harness/document/document_secrets.h"
#include "harness/document/text_files.h"
#include "harness/inspect/cited_clauses.h"
#include "harness/inspect/page_views.h"
#include "harness/inspect/real_run_files.h"
#include "harness/inspect/run_difference.h"
#include "harness/run/journaled_run.h"
#include "harness/run/program_difference.h"
#include "harness/scenario/fault_reader.h"
#include "harness/scenario/program_tables.h"
#include "harness/scenario/step.h"
#include "harness/shrink/reduction.h"
#include "reports/machine/json_report.h"
#include "reports/machine/markdown_summary.h"
#include "reports/plain_text.h"
#include "reports/secrets/secret_scan.h"
#include "reports/story/clues.h"
#include "reports/story/story.h"
#include "sim/base/format.h"
#include "sim/base/phrase.h"
#include "sim/base/text.h"

namespace logquake::scenario {
namespace {

std::string commented(std::string_view text) {
  std::string lines;
  for (std::size_t start = 0; start < text.size();) {
    const auto end = std::min(text.find('\n', start), text.size());
    lines += format("# {}\n", report::readable(text.substr(start, end - start)));
    start = end + 1;
  }
  return lines;
}

/// Makes users' text fit for story.md. Secrets go first: escaped, they would not be found.
struct StoryText {
  report::Secrets secrets;
  std::string operator()(std::string_view text) const {
    return report::markdown_escaped(secrets.hide(text));
  }
};

std::string code_block(std::string_view text) {
  std::string fence = "```";
  while (text.find(fence) != std::string_view::npos) fence += fence;
  return format("{0}\n{1}{0}\n", fence, report::readable_lines(text, ""));
}

std::string sentence_of_step(const sim::FaultStep& step) {
  return format("{}: {}", sim::sentence_of(step.when), sim::sentence_of(step.what));
}

/// "rumours: count 8, every 2s": what stands in the workload's table, texts of several lines left
/// out.
std::string sentence_of_workload(const Value& workload) {
  std::string type;
  std::string rest;
  for (const auto& entry : workload.entries()) {
    if (entry.value.is(Value::Kind::table) || entry.value.text().find('\n') != std::string::npos)
      continue;
    const auto said = entry.value.is(Value::Kind::text) ? entry.value.text()
                      : entry.value.is(Value::Kind::list)
                          ? format("{} of them", entry.value.elements().size())
                          : found_phrase(entry.value);
    if (entry.key == "type") {
      type = said;
    } else {
      rest += format("{}{} {}", rest.empty() ? "" : ", ", entry.key,
                     report::is_secret_name(entry.key) ? "***" : said);
    }
  }
  return rest.empty() ? type : format("{}: {}", type, rest);
}

std::string line_of(const report::Moment& moment) {
  const bool names_node =
      moment.node.empty() || moment.sentence.text().starts_with(moment.node + " ");
  return format("{} {}{}{}", logquake::to_text(moment.at), names_node ? "" : moment.node + ": ",
                moment.sentence, moment.folded > 0 ? format(" (and {} more)", moment.folded) : "");
}

std::vector<Reduction> neighbours_of(const Scenario& scenario) {
  std::vector<Reduction> neighbours;
  if (!scenario.defects.empty()) {
    const auto names = joined(scenario.defects);
    neighbours.push_back({.aspect = Aspect::settings,
                          .sentence = format("the same without the injected bug {}", names),
                          .subject = "defects",
                          .rank = 0,
                          .plan = std::nullopt,
                          .changes = {{"defects", std::nullopt}}});
  }
  for (const auto aspect : {Aspect::faults, Aspect::load, Aspect::schedule, Aspect::parameters}) {
    auto found = reductions_of(scenario, aspect);
    // The least ambitious are the nearest.
    std::reverse(found.begin(), found.end());
    for (auto& reduction : found) {
      reduction.sentence = format("the same, but it {}", reduction.sentence);
      neighbours.push_back(std::move(reduction));
    }
  }
  return neighbours;
}

std::string left_section(const Shrunk& shrunk, const report::RunReport& failing,
                         const StoryText& safe) {
  const auto& scenario = shrunk.scenario;
  auto text = format("## What is left\n\nReduced from {} to {}.\n\n", to_text(shrunk.before),
                     to_text(shrunk.after));
  text += format("Needs: {}.\n\n", safe(failing.fault_summary.text));
  for (const auto& line : report::covers_lines(failing.covers)) text += safe(line) + "\n\n";
  const auto numbers = sim::numbers_of(scenario.plan);
  for (std::size_t at = 0; at < numbers.size(); ++at)
    text += format("- step {}, {}\n", numbers[at], safe(sentence_of_step(scenario.plan.steps[at])));
  if (numbers.empty() && !has_steps(scenario.document)) text += "- no fault\n";
  for (const auto& step : scenario.steps) text += format("- {}\n", safe(step_text(step)));
  if (const auto* workloads = scenario.document.find("workload")) {
    for (const auto& workload : workloads->elements())
      text += format("- workload, {}\n", safe(sentence_of_workload(workload)));
  }
  for (const auto& defect : scenario.defects) text += format("- the bug {} is injected\n", defect);
  if (scenario.strategy)
    text +=
        format("- tasks are scheduled with the strategy {}\n", sim::to_string(*scenario.strategy));
  return text;
}

/// The failure as the recorded run tells it: a search for what fails under load ends its runs
/// earlier.
Failure failure_in(const report::RunReport& failing, const Shrunk& shrunk) {
  return failure_alike(failing, shrunk.failure).value_or(shrunk.failure);
}

std::string break_section(const Shrunk& shrunk, const report::RunReport& failing,
                          const StoryText& safe) {
  const auto failure = failure_in(failing, shrunk);
  auto text = format("\n## The violation\n\n**{}**: ", safe(name_of(failure)));
  const auto broken = std::find_if(
      failing.violations.begin(), failing.violations.end(), [&failure](const auto& violation) {
        return violation.checker == failure.checker && violation.clause == failure.clause &&
               violation.message == failure.message;
      });
  if (broken == failing.violations.end()) return text + safe(failing.stop) + "\n";
  text += safe(broken->message) + "\n";
  const auto clauses = cited_clauses(failing, shrunk.scenario.catalog);
  if (const auto* clause = report::find_clause(clauses, failure.clause))
    text += format("\n{}: {} (`{}`)\n", clause->name, clause->sentence, clause->command);
  const auto clues = report::clues_of(failing, broken->at);
  if (!clues.empty()) text += "\nPossible causes:\n\n";
  for (const auto& clue : clues) text += format("- {}\n", safe(clue));
  const auto moments = report::tell_violation(failing, *broken, 20);
  if (moments.empty()) return text;
  text += "\nThe events that led to it (evidence in bold):\n\n";
  for (const auto& moment : moments) {
    const auto line = safe(line_of(moment));
    const bool is_proof = moment.role == report::Moment::Role::proof;
    text += is_proof ? format("- **{}**\n", line) : format("- {}\n", line);
  }
  return text;
}

std::string taken_section(const Shrunk& shrunk, const StoryText& safe) {
  constexpr std::size_t most = 30;  // chosen: a screen
  auto text =
      format("\n## What was taken out\n\n{} candidate runs in {}{}.\n\n", shrunk.runs,
             logquake::to_text(std::chrono::duration_cast<std::chrono::milliseconds>(shrunk.wall)),
             shrunk.end == ShrinkEnd::minimal ? "; no single further reduction still fails" : "");
  const auto left_out = shrunk.taken.size() > most ? shrunk.taken.size() - most : 0;
  for (std::size_t at = 0; at < shrunk.taken.size() - left_out; ++at)
    text += format("- {}\n", safe(shrunk.taken[at]));
  if (left_out > 0) text += format("- and {} smaller changes\n", left_out);
  return text;
}

report::ComparedRun beside(const Shrunk& shrunk, const report::RunReport& failing,
                           const PassingRun& passing) {
  return {.report = &passing.report,
          .views = views_of(*shrunk.scenario.kit),
          .title = Phrase("the nearest passing run"),
          .own_title = Phrase("the failing run"),
          .about = format("The run that passes is {}.", passing.difference),
          .parting = to_text(difference_of(failing, passing.report), "the failing run",
                             "the passing run")};
}

}  // namespace

std::string annotated_toml(const Scenario& scenario, const Failure& failure,
                           const std::string& run_name) {
  auto text = commented(format("Violates {}: {}\n{}", name_of(failure),
                               failure.message.substr(0, failure.message.find('\n')), run_name));
  // The steps are written one by one, each under its sentence; everything else as it stands.
  auto rest = scenario.document;
  rest.remove("fault");
  (void)take_long_texts(rest, file_keys_of(*scenario.kit));
  text += to_toml(rest);
  const auto* steps = scenario.document.find("fault");
  if (steps == nullptr) return text;
  for (std::size_t at = 0; at < steps->elements().size(); ++at) {
    Value one;
    one.set("fault", Value::of_list({steps->elements()[at]}));
    text += "\n" + commented(sentence_of_step(scenario.plan.steps[at])) + to_toml(one);
  }
  return text;
}

std::optional<PassingRun> nearest_passing_run(const Shrunk& shrunk, const Catalog& catalog) {
  constexpr int most_tries = 12;  // chosen: a second or two
  int tries = 0;
  for (const auto& neighbour : neighbours_of(shrunk.scenario)) {
    const auto scenario = apply(neighbour, shrunk.scenario, catalog);
    if (!scenario) continue;
    if (++tries > most_tries) break;
    auto result = run(*scenario, {.seed = shrunk.seed, .record = true});
    if (result.report.verdict == report::Verdict::passed)
      return PassingRun{secrets_of(shrunk.scenario.document).hide(neighbour.sentence),
                        std::move(result.report)};
  }
  return std::nullopt;
}

std::string story_of(const Shrunk& shrunk, const report::RunReport& failing,
                     const std::optional<PassingRun>& passing) {
  const StoryText safe{secrets_of(shrunk.scenario.document)};
  auto text =
      format("# {} violates {}\n\n", safe(shrunk.scenario.name), safe(name_of(shrunk.failure)));
  if (shrunk.end != ShrinkEnd::minimal) text += unfinished_text(shrunk) + "\n\n";
  if (failing.verdict == report::Verdict::nondeterministic)
    text += "The result is unreliable:\n\n" + code_block(failing.stop + "\n") + "\n";
  if (!shrunk.scenario.about.empty()) text += safe(shrunk.scenario.about) + "\n\n";
  text +=
      format("    logquake replay {}{}\n\n", failing.name, programs_flag(shrunk.scenario.document));
  text += left_section(shrunk, failing, safe);
  text += break_section(shrunk, failing, safe);
  text += "\nTimeline:\n\n";
  for (const auto& moment : report::tell(failing, 20))
    text += format("- {}\n", safe(line_of(moment)));
  text += "\n## The nearest run that passes\n\n";
  if (passing) {
    text += format("It is {}.\n\n{}", safe(passing->difference),
                   code_block(to_text(difference_of(failing, passing->report), "the failing run",
                                      "the passing run")));
  } else {
    text += "None of the similar runs that were tried passes.\n";
  }
  return text + taken_section(shrunk, safe);
}

std::string plain_story(std::string_view markdown) {
  std::string plain;
  bool is_code = false;
  for (std::size_t at = 0; at < markdown.size(); ++at) {
    if (markdown.substr(at).starts_with("\n```")) is_code = !is_code;
    if (!is_code && markdown[at] == '\\' && at + 1 < markdown.size()) ++at;
    plain += markdown[at];
  }
  return plain;
}

std::vector<NamedFile> files_of_shrunk(const Shrunk& shrunk, const Catalog& catalog,
                                       report::PageSize size) {
  const bool runs_programs = has_programs(shrunk.scenario.document);
  const RunRequest request{.seed = shrunk.seed, .record = true};
  ProgramJournal journal;
  auto result = run(shrunk.scenario, request, {.record = &journal});
  if (runs_programs) verify_by_repeating(shrunk.scenario, request, journal, result.report);
  const auto passing = nearest_passing_run(shrunk, catalog);
  report::PageOptions page{.size = size};
  if (passing) page.other = beside(shrunk, result.report, *passing);
  auto files = files_of_run(shrunk.scenario, result, page);
  for (auto& [name, content] : files) {
    if (name == "scenario.toml")
      content =
          annotated_toml(shrunk.scenario, failure_in(result.report, shrunk), result.report.name);
  }
  if (runs_programs) files.emplace_back(program_journal_file, journal.encode());
  add_server_log(shrunk.scenario, journal, files);
  files.emplace_back("story.md", story_of(shrunk, result.report, passing));
  return files;
}

std::vector<NamedFile> files_so_far(const Scenario& scenario, const report::RunReport& report) {
  auto files = files_of_scenario(scenario);
  files.emplace_back("result.json", report::stored_json_report(report));
  return files;
}

}  // namespace logquake::scenario
