#include "commands/cli/hunt_output.h"

#include <cstdio>
#include <cstdlib>

#include "commands/cli/commands.h"
#include "harness/hunt/hunt_text.h"
#include "reports/machine/markdown_summary.h"
#include "reports/plain_text.h"
#include "sim/base/format.h"

namespace logquake::scenario {

void annotate_for_github(const report::CampaignSummary& summary, bool is_json) {
  // The runner reads both streams; a program that reads the JSON reads one.
  print_github_annotations(summary, is_json);
  const char* page = std::getenv("GITHUB_STEP_SUMMARY");
  if (page == nullptr || *page == '\0') return;
  std::FILE* file = std::fopen(page, "ab");
  const auto text = report::markdown_summary(summary);
  const bool written =
      file != nullptr && std::fwrite(text.data(), 1, text.size(), file) == text.size();
  if ((file != nullptr && std::fclose(file) != 0) || !written) {
    print_error(format("logquake: warning: GITHUB_STEP_SUMMARY {}: cannot be written\n", page));
  }
}

int tell_hunt(const HuntReport& report, const std::string& directory, const Settings& settings) {
  const bool is_json = settings.format == "json";
  // With the paths and the next commands, the terminal shows at most 30 lines.
  print(is_json ? to_json(report)
                : (settings.full || settings.coverage ? to_text(report, settings.coverage)
                                                      : brief_text(report, 26)) +
                      format("{0}/hunt.json\n{0}/hunt.html\n", directory));
  const auto& scenarios = report.campaign.scenarios;
  if (!is_json && !report.counts.outcome.empty() && scenarios.size() == 1 &&
      report.campaign.defects.empty())
    print_error(
        format("logquake: `logquake advise {}` searches for the settings that end this harm\n",
               report::readable(scenarios.front().asked_for)));
  if (settings.annotations == "github") annotate_for_github(summary_of(report), is_json);
  if (!report.gave_up.empty()) print_error(format("logquake: {}\n", report.gave_up));
  if (report.interrupted) {
    print_error(format("logquake: continue with `logquake hunt --resume {}{}`\n", directory,
                       settings.allow_programs ? " --allow-programs" : ""));
  }
  const int code = exit_code_of(report);
  // A hunt keeps no run whole: whoever wants to see what broke has to be told how.
  if (code == 1 && !report.failures.empty() && !settings.shrink && !report.interrupted &&
      !is_json) {
    print_error(
        format("logquake: `logquake replay {0} --out {0}/first-failure` writes an HTML report of "
               "the first failure\n",
               directory));
  }
  return code;
}

int hunt_trouble(const Error& error, std::string_view flag) {
  if (error.code == ErrorCode::io_error || error.code == ErrorCode::no_space) {
    return harness_trouble(error.message);
  }
  return bad_input(
      format("{}{}", error.code == ErrorCode::already_exists ? flag : "", error.message));
}

}  // namespace logquake::scenario
