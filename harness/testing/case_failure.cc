#include "harness/testing/case_failure.h"

#include <gtest/gtest.h>

#include <stdexcept>

#include "harness/inspect/run_directory.h"
#include "harness/run/replay_command.h"
#include "harness/shrink/counterexample.h"
#include "harness/steps/property_tally.h"
#include "harness/testing/shrink_history.h"
#include "sim/base/format.h"

namespace logquake::scenario {
namespace {

std::string name_of_test() {
  const auto* test = ::testing::UnitTest::GetInstance()->current_test_info();
  return test == nullptr ? "property" : format("{}.{}", test->test_suite_name(), test->name());
}

/// Only this program has the tester's invariants.
std::string command_with_case(const std::filesystem::path& path) {
  std::error_code unknown;
  const auto program = std::filesystem::read_symlink("/proc/self/exe", unknown).string();
  return format("{}={} {} --gtest_filter={}", saved_case_variable, shell_quoted(path.string()),
                shell_quoted(program), shell_quoted(name_of_test()));
}

}  // namespace

bool fails_property(const report::RunReport& report, const RunPassesOptions& options) {
  return report.verdict != report::Verdict::passed &&
         !(is_discarded(report) && options.may_prove_nothing);
}

std::string save_failure(const DrawnCase& drawn, const Catalog& catalog,
                         const RunPassesOptions& options) {
  const auto save = [&](std::string_view ending, std::int64_t shrink_runs) {
    const auto name = options.name.empty() ? name_of_test() : options.name;
    // Absolute, so that the commands work from anywhere.
    const auto path = std::filesystem::absolute(options.folder / format("{}{}", name, ending));
    const auto saved = save_counterexample(drawn.document, catalog,
                                           {.path = path,
                                            .seed = drawn.seed,
                                            .shrink_runs = shrink_runs,
                                            .shrinks_cluster = options.shrinks_cluster,
                                            .invariants = options.invariants,
                                            .own_command = command_with_case(path)});
    if (!saved) throw std::runtime_error(saved.error().message);
    return saved->text;
  };
  const auto text = save(".toml", 0);
  return options.shrink_runs > 0 ? save(".shrunk.toml", options.shrink_runs) : text;
}

}  // namespace logquake::scenario
