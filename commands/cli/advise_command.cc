// advise: which settings to change, verified by runs.
#include <chrono>
#include <cstdio>
#include <filesystem>

#include "commands/advise/advise.h"
#include "commands/advise/symptoms.h"
#include "commands/cli/arguments.h"
#include "commands/cli/commands.h"
#include "commands/cli/confirm_command.h"
#include "commands/cli/destination.h"
#include "commands/cli/interruption.h"
#include "commands/cli/program_gate.h"
#include "commands/cli/status_line.h"
#include "harness/document/document_secrets.h"
#include "harness/hunt/campaign.h"
#include "harness/inspect/directory_owner.h"
#include "harness/run/replay_command.h"
#include "harness/scenario/first_start.h"
#include "reports/plain_text.h"
#include "sim/base/format.h"

namespace logquake::scenario {
namespace {

Result<advice::Request> advice_request(const Arguments& arguments) {
  constexpr std::uint64_t most_seeds = 10'000;  // every run's summary stays in memory
  advice::Request request{.jobs = arguments.jobs_or_all()};
  request.memory_bytes = arguments.memory.value_or(request.memory_bytes);
  request.samples_adaptively = !arguments.seeds;
  if (const auto& seeds = arguments.seeds) {
    if (*seeds->last == seeds->first || *seeds->last - seeds->first >= most_seeds ||
        *seeds->last > UINT64_MAX / 2) {
      return Error{
          ErrorCode::invalid_argument,
          format("--seeds: expected a range of 2 to {} seeds below 2^63, such as \"1..200\"",
                 most_seeds)};
    }
    request.first_seed = seeds->first;
    request.seeds = static_cast<std::int64_t>(*seeds->last - seeds->first) + 1;
  }
  request.most_runs = arguments.runs.value_or(std::max(request.most_runs, 20 * request.seeds));
  if (request.most_runs >= 3 * request.seeds) return request;
  return Error{ErrorCode::invalid_argument,
               format("--runs: expected at least {}, to verify one change on {} seeds; found {}",
                      3 * request.seeds, request.seeds, request.most_runs)};
}

Result<advice::Advice> advise_with_progress(const Scenario& scenario, advice::Request request) {
  const Interruption interruption;
  const auto secrets = secrets_of(scenario.document);
  const auto start = std::chrono::steady_clock::now();
  StatusLine line;
  request.progress = [&](std::int64_t runs, const std::string& activity) {
    const Duration elapsed = std::chrono::steady_clock::now() - start;
    line.show(elapsed, [&] {
      const auto text =
          format("{}, {} runs so far: {}", clock_text(elapsed), runs, secrets.hide(activity));
      return report::clipped(report::readable(text), 79);
    });
    return !Interruption::has_come();
  };
  request.on_first_finding = [&line](const Symptom& symptom, const advice::Observation& run) {
    line.say(report::clipped(
        report::readable(format("Found {} with {}: {}", advice::title_of(symptom.kind),
                                run.fault_summary.text, symptom.why)),
        columns_to_print()));
  };
  auto result = advice::advise(scenario, request);
  line.end();
  return result;
}

Status write_advice(const std::string& directory, const advice::Advice& advice) {
  auto files = advice.files;
  files.insert(files.end(), {{"advice.json", advice::json_of(advice)},
                             {"advice.md", advice::markdown_of(advice)},
                             {"advice.html", advice::html_of(advice)}});
  if (!advice.patch.empty()) files.push_back({"advice.patch", advice.patch});
  return write_directory(directory, files);
}

}  // namespace

int advise_command(const Settings& settings, const Catalog& catalog) {
  const auto arguments = read_arguments(settings);
  if (!arguments) return exit_bad_input;
  auto request = advice_request(*arguments);
  if (!request) return bad_input(request.error().message);
  auto scenario = load(settings, catalog);
  if (!scenario || !can_start_programs(*scenario)) return exit_bad_input;
  if (settings.confirm && !can_confirm(*scenario)) return exit_bad_input;
  if (scenario->journal)
    return bad_input("advise: expected a scenario with workloads, found a served session");
  const auto* faults = scenario->document.find("faults");
  if (scenario->plan.steps.empty() && scenario->mix.families.empty() &&
      (faults == nullptr || faults->find("mix") == nullptr)) {
    auto aimed = advice::variant_of(*scenario, scenario->document, {"faults.mix=aimed"});
    if (!aimed) return bad_input(aimed.error().message);
    scenario = std::move(*aimed);
  }
  if (scenario->has_default_first_start) {
    auto both = advice::variant_of(*scenario, scenario->document,
                                   {format("{}={}", first_start_key, on_even_seeds)});
    if (!both) return bad_input(both.error().message);
    scenario = std::move(*both);
  }
  const auto out = settings.resume.value_or("").empty() ? settings.out : *settings.resume;
  if (settings.resume && (out.empty() || (!settings.out.empty() && settings.out != out)))
    return bad_input("--resume: expected one directory, after --resume or after --out");
  Destination destination;
  if (const int code = destination.claim(out, scenario->name + "-advice"); code != 0) return code;

  // Earlier advice in that directory must not pass for the result of a search that is cut short.
  const auto log_path = format("{}/{}", destination.path(), advice_runs_file);
  if (!settings.resume) std::remove(log_path.c_str());
  advice::RunLog log(log_path, hash_of_this_binary());
  if (const auto begun =
          write_directory(destination.path(), {{std::string(advice_runs_file), log.text()}});
      !begun)
    return harness_trouble(begun.error().message);
  if (settings.resume)
    print_error(format("Resuming with {}\n",
                       report::counted(static_cast<std::int64_t>(log.size()), "stored run")));
  request->log = &log;
  request->shrinks_examples = settings.shrink || settings.confirm;
  request->has_matrix = !settings.no_matrix;
  request->uses_catalogue = !settings.no_catalogue;

  auto result = advise_with_progress(*scenario, *request);
  if (!result) {
    print_error(format("logquake: advise: {}; to continue, repeat the command with `--resume {}`\n",
                       result.error().message, destination.path()));
    return exit_code_of(report::Verdict::unknown);
  }
  // The advice is kept first: the examples are read from there, and the real runs take minutes.
  if (const auto kept = write_advice(destination.path(), *result); !kept)
    return harness_trouble(kept.error().message);
  if (settings.confirm) {
    if (const auto done = confirm_advice(*result, destination.path(), catalog, request->jobs);
        !done) {
      print_error(format("logquake: advise: --confirm: {}\n", done.error().message));
      result->complete = false;
    }
    if (const auto kept = write_advice(destination.path(), *result); !kept)
      return harness_trouble(kept.error().message);
  }
  // With the notices, the first finding and the three lines below, the terminal shows at most 40.
  print(settings.format == "json"       ? advice::json_of(*result)
        : settings.format == "markdown" ? advice::markdown_of(*result)
        : settings.full                 ? advice::text_of(*result, columns_to_print())
                                        : advice::brief_text_of(*result, columns_to_print(), 35));
  (settings.format == "text" ? print : print_error)(
      format("Wrote advice.html, advice.md, advice.json{} to {}\n",
             result->files.empty() ? "" : " and the examples for `run`", destination.path()));
  if (!result->patch.empty())
    (settings.format == "text" ? print : print_error)(
        format("{}\n  git apply {}    # in the scenario's folder\n",
               advice::verification_text(result->patch_check),
               shell_quoted(std::filesystem::proximate(
                                destination.path() + "/advice.patch",
                                std::filesystem::absolute(scenario->asked_for).parent_path())
                                .string())));
  if (result->patch.empty() && settings.format == "text" && !settings.full &&
      !result->verify.empty())
    print(format("With all changes:\n  {}\n", result->verify));
  return result->complete ? 0 : exit_code_of(report::Verdict::unknown);
}

}  // namespace logquake::scenario
