// exam: how soon each defect is found.
#include <algorithm>
#include <cstdio>

#include "commands/cli/arguments.h"
#include "commands/cli/commands.h"
#include "commands/cli/destination.h"
#include "commands/cli/interruption.h"
#include "harness/hunt/exam.h"
#include "harness/hunt/exam_report.h"
#include "harness/inspect/run_directory.h"
#include "sim/base/format.h"
#include "sim/base/suggestion.h"

namespace logquake::scenario {
namespace {

std::optional<ExamRequest> request_for(Settings settings) {
  settings.command = "exam";  // also for programs that call us directly: --seeds is a number here
  const auto arguments = read_arguments(settings);
  if (!arguments) return std::nullopt;
  ExamRequest request;
  request.campaigns = static_cast<int>(arguments->campaigns.value_or(request.campaigns));
  request.cpu = arguments->cpu;
  request.runs_control = settings.swarms;
  if (request.cpu) request.seeds = static_cast<std::int64_t>(first_seed_of(1) - first_seed_of(0));
  request.seeds = arguments->most_seeds.value_or(request.seeds);
  request.time = arguments->time;
  request.patience = arguments->patience.value_or(request.patience);
  request.guided = settings.guided;
  request.shrinks = !settings.no_shrink;
  request.jobs = arguments->jobs_or_all();
  return request;
}

/// Whether each defect asked for is on the paper; false after printing which is not.
bool are_on(const ExamPaper& paper, const std::vector<std::string>& defects) {
  std::vector<std::string> known;
  for (const auto& question : paper.questions) known.push_back(question.defect);
  for (const auto& excuse : paper.excuses) known.push_back(excuse.defect);
  for (const auto& defect : defects) {
    if (std::find(known.begin(), known.end(), defect) != known.end()) continue;
    bad_input(format("exam: no mutation test for \"{}\"{}", defect, suggestion(defect, known)));
    return false;
  }
  return true;
}

}  // namespace

int exam_command(const Settings& settings, const Catalog& catalog) {
  const auto request = request_for(settings);
  if (!request) return exit_bad_input;
  const auto path = find_exam(catalog);
  if (!path) return bad_input(format("exam: no library folder has an {}", exam_file));
  Problems problems(*path);
  const auto told_wrong = [&problems] {
    print_error(problems.to_text());
    return exit_bad_input;
  };
  auto paper = read_exam(*path, catalog, problems);
  if (!paper) return told_wrong();
  if (!are_on(*paper, settings.subjects)) return exit_bad_input;
  const auto asked =
      settings.swarms ? for_swarms_alone(*paper, catalog, problems) : std::move(*paper);
  if (!problems.empty()) return told_wrong();
  Destination destination;
  if (!settings.out.empty()) {
    if (const int code = destination.claim(settings.out, "exam"); code != 0) return code;
  }

  const Interruption interruption;
  const auto report =
      sit_exam(asked, settings.subjects, *request, catalog, problems, [](const std::string& news) {
        if (!news.empty()) print_error(news + "\n");
        return !Interruption::has_come();
      });
  if (!report) return told_wrong();

  if (!settings.out.empty()) {
    const auto written = write_directory(
        settings.out,
        {{"exam.json", to_json(*report)}, {"exam.md", to_markdown(*report, machine_line())}});
    if (!written) return harness_trouble(written.error().message);
  }
  print(settings.format == "json" ? to_json(*report) : to_text(*report));
  return report->exit_code();
}

}  // namespace logquake::scenario
