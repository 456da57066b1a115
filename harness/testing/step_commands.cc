#include "harness/testing/step_commands.h"

#include <optional>
#include <vector>

#include "harness/scenario/step.h"
#include "harness/shrink/shrink.h"
#include "harness/testing/case_failure.h"
#include "harness/testing/shrink_history.h"
#include "harness/testing/test_tally.h"
#include "sim/base/format.h"

namespace logquake::scenario {
namespace {

/// RapidCheck's size would make the first cases' numbers small, and those are no simpler here.
template <class Number>
rc::Gen<Number> uniform(Number first, Number end) {
  return rc::gen::resize(rc::kNominalSize, rc::gen::inRange(first, end));
}

struct ScriptCase {
  detail::CommandScript script;
  std::uint64_t seed = 1;
  /// Once `shrink` has done its work. RapidCheck evaluates a failing case several times.
  std::shared_ptr<std::optional<std::string>> failure;
};

void showValue(const ScriptCase& drawn, std::ostream& out) {
  if (*drawn.failure) {
    out << "see the steps below";
  } else {
    out << "seed " << drawn.seed << '\n' << drawn.script.text();
  }
}

rc::Shrinkable<ScriptCase> shrinkable_case(const rc::Shrinkable<detail::CommandScript>& script,
                                           ScriptCase drawn) {
  drawn.script = script.value();
  return rc::shrinkable::lambda([drawn] { return drawn; },
                                [script, drawn]() -> rc::Seq<rc::Shrinkable<ScriptCase>> {
                                  if (*drawn.failure) return {};
                                  return rc::seq::map(script.shrinks(), [drawn](const auto& each) {
                                    return shrinkable_case(each, drawn);
                                  });
                                });
}

}  // namespace

namespace steps {

rc::Gen<std::string> of_clients(const Scenario& scenario) {
  auto all = client_steps_of(*scenario.setup);
  return all.empty() ? of_time() : rc::gen::elementOf(std::move(all));
}

rc::Gen<std::string> of_time() {
  const auto verb = rc::gen::weightedElement<std::string>({{3, "work"}, {1, "advance"}});
  return rc::gen::apply(
      [](const std::string& word, int seconds) { return format("{} {}s", word, seconds); }, verb,
      uniform(1, 31));
}

rc::Gen<std::string> of_faults() {
  const auto attacks =
      rc::gen::map(uniform(0, 10'000), [](int number) { return format("attack {}", number); });
  return rc::gen::weightedOneOf<std::string>(
      {{9, attacks}, {1, rc::gen::just<std::string>("heal")}});
}

rc::Gen<std::string> any(const Scenario& scenario) {
  return rc::gen::weightedOneOf<std::string>(
      {{2, of_clients(scenario)}, {2, of_time()}, {1, of_faults()}});
}

}  // namespace steps

void detail::expect_scripts_pass(const Scenario& scenario, const rc::Gen<CommandScript>& scripts,
                                 const RunPassesOptions& options) {
  const auto& catalog = *scenario.catalog;
  if (const auto saved = saved_case(catalog)) return expect_run_passes(*saved, catalog, options);
  const auto drawn = *rc::Gen<ScriptCase>([scripts](const rc::Random& random, int size) {
    auto own = random;
    const auto seed = own.split().next() % 1000 + 1;
    // Up to 34 commands: each attack adds a minute of simulated time.
    return shrinkable_case(scripts(own, size / 3),
                           {{}, seed, std::make_shared<std::optional<std::string>>()});
  });
  if (*drawn.failure) RC_FAIL(**drawn.failure);

  SteppedRun stepped(scenario, {drawn.seed, options.invariants});
  try {
    drawn.script.play(stepped);
  } catch (const rc::detail::CaseResult&) {
    if (stepped.goes_on()) throw;  // otherwise the violation explains the command's failure
  }
  const auto& report = stepped.finish();
  if (!fails_property(report, options))
    return count_for_current_test(summary_of_case(report, stepped.step_outcomes()));
  auto shrinking = options;
  if (shrinking.shrink_runs == 0) shrinking.shrink_runs = ShrinkRequest{}.most_runs;
  if (rc::detail::configuration().testParams.disableShrinking || stepped.depends_on_test())
    shrinking.shrink_runs = 0;
  *drawn.failure = save_failure({stepped.document(), drawn.seed}, catalog, shrinking);
  RC_FAIL(**drawn.failure);
}

void expect_steps_pass(const Scenario& scenario, const RunPassesOptions& options) {
  struct NoModel {};
  const auto commands = steps::commands<NoModel>(steps::any(scenario));
  expect_steps_pass(
      scenario, NoModel{}, [commands](const NoModel&) { return commands; }, options);
}

}  // namespace logquake::scenario
