#include "app/service_test/test_run.h"

#include <algorithm>
#include <filesystem>
#include <utility>

#include "app/service_test/campaign.h"
#include "app/service_test/learning/known_inputs.h"
#include "app/service_test/observed_file.h"
#include "app/service_test/samples/samples.h"
#include "app/service_test/saved_effects.h"
#include "app/service_test/start_up.h"
#include "commands/cli/commands.h"
#include "commands/cli/destination.h"
#include "commands/cli/hunt_output.h"
#include "commands/cli/interruption.h"
#include "harness/document/document.h"
#include "harness/document/document_secrets.h"
#include "harness/document/patterns.h"
#include "harness/document/text_files.h"
#include "harness/inspect/run_directory.h"
#include "harness/run/failure.h"
#include "harness/run/runner.h"
#include "reports/machine/markdown_summary.h"
#include "reports/plain_text.h"
#include "sim/base/contains.h"
#include "sim/base/describe.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::scenario::service_test {
namespace {

namespace fs = std::filesystem;

/// Applies a function to each line of every text of a described value.
struct EachLine {
  std::function<std::string(const std::string&)> change;

  template <class T>
  void operator()(std::string_view name, T& value) {
    if constexpr (std::is_same_v<T, std::string>) {
      std::vector<std::string> lines;
      for (std::size_t at = 0; at < value.size();
           at = std::min(value.find('\n', at), value.size()) + 1)
        lines.push_back(change(value.substr(at, value.find('\n', at) - at)));
      value = joined(lines, "\n");
    } else if constexpr (logquake::detail::is_vector<T>) {
      for (auto& element : value) (*this)(name, element);
    } else if constexpr (Described<T>) {
      value.io(*this);
    }
  }
};

/// So that the finding replays in another checkout, if its folder is at the same place there.
void make_paths_relative(Value& document, const fs::path& project, const fs::path& folder) {
  const auto change = [&](Value* path) {
    if (path == nullptr || !path->text().starts_with('/')) return;
    // A system's file, such as /etc/ssl, does not move with the project.
    const auto inside = fs::path(path->text()).lexically_relative(project);
    if (!inside.empty() && *inside.begin() != "..")
      *path = Value::of_text(fs::path(path->text()).lexically_relative(folder));
  };
  change(document.find("effects")->find("directory"));
  if (auto* tls = document.find("tls")) {
    for (const auto* key : {"certificate", "key", "ca"}) change(tls->find(key));
  }
  for (auto& program : document.find("program")->elements()) {
    change(program.find("directory"));
    change(program.find("image"));
    auto* mounts = program.find("mounts");
    for (const auto& each : mounts == nullptr ? std::vector<Value::Entry>() : mounts->entries())
      change(mounts->find(each.key));
  }
}

/// Adds the finding's commands, and the files that its replay needs.
void add_commands(const FindingList::Entry& entry, std::size_t number, const Workbench& bench,
                  const Destination& destination, const Settings& settings, TestFinding& finding,
                  std::vector<NamedFile>& files) {
  const auto name = format("finding-{}", number);
  auto own = bench.scenario_of(entry.example).value().document;
  // The scenario may be in a subfolder of the project in which the test runs.
  for (const auto& project : {fs::current_path(), fs::path(bench.folder())})
    make_paths_relative(own, project, fs::absolute(destination.path()).lexically_normal());
  for (auto& text : take_long_texts(own, file_keys_of(*bench.scenario().kit), name + "-"))
    files.push_back(std::move(text));
  files.emplace_back(name + ".toml", to_toml(own));
  const auto program = shell_quoted(bench.scenario().catalog->program());
  const auto seed = bench.seed_of(entry.example);
  finding.replay = format("{} run {}{} --allow-programs", program,
                          shell_quoted(format("{}/{}.toml", destination.path(), name)),
                          seed == 1 ? "" : format(" --seed {}", seed));
  // A plain loss can be accepted too, but that is rarely meant.
  if (!finding.acceptance.empty() && (entry.failure.is_diverted() || entry.failure.is_mild()))
    finding.accept =
        format("{} test {}--accept {}{}", program,
               settings.subject.empty() ? "" : shell_quoted(settings.subject) + " ", number,
               settings.out.empty() ? "" : " --out " + shell_quoted(settings.out));
}

/// With a command that may hand values on, $NAME in a sample is one of those.
Result<GivenInputs> given_inputs(const Workbench& bench, const std::vector<SampleText>& samples,
                                 const Settings& settings) {
  GivenInputs given{{}, settings.input, settings.prepare, settings.seed_data};
  for (const auto& [flag, command] : {std::pair("input", given.input),
                                      {"prepare", given.prepare},
                                      {"seed-data", given.seed_data}}) {
    if (!command.empty() && !config::has_match(command, R"(\S)"))
      return Error{ErrorCode::invalid_argument, format("--{}: expected a shell command", flag)};
  }
  const bool hands_on = !given.prepare.empty() || !given.seed_data.empty() ||
                        std::ranges::any_of(bench.file.plan.inputs, is_seed);
  for (const auto& text : samples) {
    const auto read = samples_in_argument(
        text, hands_on ? UnknownVariables::are_handed_on : UnknownVariables::are_invented);
    if (!read) return read.error();
    given.samples.insert(given.samples.end(), read->begin(), read->end());
  }
  return given;
}

/// A command that has failed is in no plan, from which the bench would know its passwords.
EachLine masking_of(const Workbench& bench, const GivenInputs& given) {
  Value commands;
  commands.set("command", effects::text_list({given.input, given.prepare, given.seed_data}));
  return {[hide = bench.masking(), secrets = secrets_of(commands)](const std::string& line) {
    return hide(secrets.hide(line));
  }};
}

int publish(const TestResult& result, std::vector<NamedFile> files, const Destination& destination,
            const Settings& settings) {
  const auto summary = summary_of(result);
  const auto json = json_of(result);
  files.insert(files.end(), {{"test.json", json},
                             {"test.html", html_of(result)},
                             {"test.sarif", sarif_of(result)},
                             {"junit.xml", junit_of(result)},
                             {"summary.md", report::markdown_summary(summary)}});
  if (const auto kept = write_directory(destination.path(), files); !kept)
    return harness_trouble(kept.error().message);
  const bool is_json = settings.format == "json";
  print(is_json ? json
                : format("{}report: {}/test.html\n",
                         text_of(result, columns_to_print(), settings.full), destination.path()));
  if (settings.annotations == "github") annotate_for_github(summary, is_json);
  return exit_code_of(result.verdict);
}

}  // namespace

bool is_there(const fs::path& path) {
  std::error_code ignored;
  return fs::exists(fs::symlink_status(path, ignored));
}

int test_with(Workbench& bench, TestResult result, const std::vector<SampleText>& samples,
              SeedRange seeds, const Settings& settings) {
  const bool only_learns = settings.command != "test";
  const auto given = given_inputs(bench, samples, settings);
  if (!given) return bad_input("test: " + given.error().message);
  Destination destination;
  if (const int code = only_learns ? 0 : destination.claim(settings.out, "test"); code != 0)
    return code;
  const Interruption interruption;
  const bool saves = settings.learn || given->replaces_inputs() || bench.file.plan.inputs.empty() ||
                     lacks_commands(bench.file.plan.inputs, *given);
  const auto known = settings.learn ? std::vector<effects::Input>() : bench.file.plan.inputs;
  const auto inputs = specify(bench, *given, settings.learn, result);
  const auto known_doubts = result.doubts.size();
  report_broken_programs(bench, result);
  // Saved as off, a part of the service would stay off after its repair.
  const bool is_whole = result.doubts.size() == known_doubts;
  // A file without effects would keep the next test from looking for better inputs.
  const bool has_effects =
      !inputs.empty() && std::ranges::any_of(bench.file.plan.inputs, &Input::is_checked);
  // Likewise, the next test would pass without the sample.
  if (saves && has_effects && is_whole && !result.has_unused_sample && !Interruption::has_come()) {
    auto file = bench.file;
    restore_effects(known, file.plan.inputs);
    if (const auto saved = save_effects(result.effects_file, file); !saved)
      return harness_trouble(saved.error().message);
  }
  if (only_learns) {
    if (!has_effects)
      print_error("logquake: no effects could be learnt; `logquake test` says why\n");
    return Interruption::has_come() ? exit_code_of(report::Verdict::unknown) : 0;
  }
  const auto findings = run_campaign(bench, inputs, seeds, result);
  for (std::size_t at = 0; at < findings.size(); ++at) {
    if (!findings[at].acceptances.empty())
      result.findings[at].acceptance = to_toml(effects::to_value(findings[at].acceptances));
  }
  // A repeated test, as in CI, leaves no file that nothing reads.
  if (!Interruption::has_come() &&
      (saves || is_there(fs::path(result.scenario).replace_filename("logquake.toml"))))
    save_observed_clients(bench);
  result.created = bench.created;
  const auto& document = bench.scenario().document;
  if (document.find("expect") != nullptr || document.find("fault") != nullptr)
    result.not_checked.emplace_back(
        "the scenario's own [[expect]] and [[fault]]: `hunt` uses them");
  for (auto& part : parts_that_do_not_run(bench.scenario()))
    result.not_checked.push_back(std::move(part));
  for (const auto& program : effects::tables_at(bench.file.additions, "program")) {
    for (const auto& peer : effects::tables_at(program, "tolerate"))
      result.not_checked.push_back(format("the calls of {} that fail here: {}",
                                          effects::text_at(program, "name"), peer.text()));
  }
  if (!inputs.empty())
    result.not_checked.emplace_back(
        "servers that hang, or fail together: `hunt` and `advise` try those");
  auto masking = masking_of(bench, *given);
  result.io(masking);
  std::vector<NamedFile> files;
  for (std::size_t at = 0; at < findings.size(); ++at)
    add_commands(findings[at], at + 1, bench, destination, settings, result.findings[at], files);
  return publish(result, std::move(files), destination, settings);
}

}  // namespace logquake::scenario::service_test
