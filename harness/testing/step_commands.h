// Stateful properties: RapidCheck draws a sequence of commands, and each drives a SteppedRun.
#pragma once

#include <rapidcheck.h>
#include <rapidcheck/state.h>

#include <functional>
#include <memory>
#include <ostream>
#include <string>
#include <utility>

#include "harness/steps/stepped_run.h"
#include "harness/testing/run_passes.h"

namespace logquake::scenario {

/// The command for any step of docs/steps.md. Derive from it to update a model, or to check the result.
template <class Model>
struct StepCommand : rc::state::Command<Model, SteppedRun> {
  explicit StepCommand(std::string step) : words(std::move(step)) {}

  void run(const Model& model, SteppedRun& stepped) const override {
    check(model, stepped.step(words), stepped);
  }
  /// `model` is the state before the step.
  virtual void check(const Model& /*model*/, const StepResult& /*result*/,
                     SteppedRun& /*stepped*/) const {}
  void show(std::ostream& out) const override { out << words; }

  std::string words;
};

/// Generators of steps.
namespace steps {

/// `produce`, `poll`, `commit`, `sql` and pausing connectors, for the clients of the scenario.
rc::Gen<std::string> of_clients(const Scenario& scenario);
/// `work` or `advance`, for up to 30 s.
rc::Gen<std::string> of_time();
/// `attack N`, or seldom `heal`: the faults that a hunt injects, which sound settings survive.
rc::Gen<std::string> of_faults();
/// All three.
rc::Gen<std::string> any(const Scenario& scenario);

/// Makes commands of steps; combine them with your own through rc::gen::oneOf().
template <class Model>
rc::Gen<std::shared_ptr<const rc::state::Command<Model, SteppedRun>>> commands(
    rc::Gen<std::string> steps) {
  using Pointer = std::shared_ptr<const rc::state::Command<Model, SteppedRun>>;
  return rc::gen::map(std::move(steps), [](std::string words) -> Pointer {
    return std::make_shared<StepCommand<Model>>(std::move(words));
  });
}

}  // namespace steps

namespace detail {

struct CommandScript {
  std::function<void(SteppedRun&)> play;
  std::function<std::string()> text;
};
void expect_scripts_pass(const Scenario& scenario, const rc::Gen<CommandScript>& scripts,
                         const RunPassesOptions& options);

}  // namespace detail

/// Inside a property: as rc::state::check() on a new run of the scenario, which then must pass as in
/// expect_run_passes(). `generate(model)` gives the generator of the next command.
///
/// RapidCheck shrinks a failed RC_ASSERT of a command. A violated invariant is shrunk by `shrink`,
/// which also takes attacks apart; `options.shrink_runs` is its budget, 1000 by default.
template <class Model, class Generate>
void expect_steps_pass(const Scenario& scenario, const Model& initial, Generate generate,
                       const RunPassesOptions& options = {}) {
  const auto script_of = [initial](const auto& commands) {
    const auto play = [initial, commands](SteppedRun& stepped) {
      auto model = initial;
      for (const auto& command : commands) {
        if (!stepped.goes_on()) return;
        command->run(model, stepped);
        command->apply(model);
      }
    };
    return detail::CommandScript{play, [commands] { return rc::toString(commands); }};
  };
  detail::expect_scripts_pass(
      scenario, rc::gen::map(rc::state::gen::commands(initial, std::move(generate)), script_of),
      options);
}

/// The same with steps::any(), and without a model.
void expect_steps_pass(const Scenario& scenario, const RunPassesOptions& options = {});

}  // namespace logquake::scenario
