#include "harness/run/step_player.h"

#include <algorithm>

#include "harness/run/stage_sight.h"
#include "harness/scenario/condition.h"
#include "sim/base/format.h"

namespace logquake::scenario {

StepPlayer::StepPlayer(Stage& stage, World& world) : stage_(stage), clients_(world.steps()) {}

Result<StepPlayer::Running> StepPlayer::begin(const Step& step) {
  auto running = start(step);
  if (running && !step.only_passes_time()) results_.emplace_back(step, running->result);
  return running;
}

std::vector<std::string> StepPlayer::steps_without_effect() const {
  // A fault of an attack splits a `wait` into several with shorter limits.
  const auto words_of_step = [](Step step) {
    step.may_fail = false;
    step.length = step.kind == Step::Kind::wait ? Condition{}.within : default_client_wait;
    return step_text(step);
  };
  std::map<std::string, std::string> why;
  for (const auto& [step, result] : results_) {
    if (result->is_suspect && !step.may_fail) why[words_of_step(step)] = result->message;
  }
  for (const auto& [step, result] : results_) {
    if (!why.empty() && result->is_done()) why.erase(words_of_step(step));
  }
  std::vector<std::string> lines;
  lines.reserve(why.size());
  for (const auto& [words, message] : why)
    lines.push_back(format("the step `{}` never succeeded: {}. If it may fail, begin it with `try`",
                           words, message));
  return lines;
}

Result<StepPlayer::Running> StepPlayer::start(const Step& step) {
  if (step.kind == Step::Kind::wait) return begin_wait(step);
  if (step.kind == Step::Kind::client) {
    LOGQUAKE_CHECK(clients_ != nullptr, "a setup that accepts a client's step has such a world");
    const auto result = clients_->begin_step(step.client);
    return Running{result, [result] { return result->status != StepStatus::pending; }};
  }
  StepResult result;
  if (step.kind == Step::Kind::fault) {
    const auto injected = stage_.inject(step.faults);
    result.status = injected ? StepStatus::done : StepStatus::failed;
    result.message = injected ? *injected : injected.error().message;
    result.is_suspect = !injected;
  }
  if (step.kind == Step::Kind::work && clients_ != nullptr) clients_->set_working(true);
  return Running{std::make_shared<StepResult>(std::move(result)), [] { return false; }};
}

Result<StepPlayer::Running> StepPlayer::begin_wait(const Step& step) {
  constexpr Duration poll_interval = 100ms;  // chosen: the tables are slow to make
  std::map<std::string, std::string> nodes;
  for (const auto& target : stage_.scenario().setup->targets().nodes) nodes[target.node];
  if (const auto known = check_column(step.condition, sight_of(stage_, nodes)); !known)
    return known.error();
  const auto result = std::make_shared<StepResult>();
  const auto holds = [&stage = stage_, nodes, condition = step.condition, result] {
    const auto finding = condition.look_at(sight_of(stage, nodes));
    *result = {finding.holds ? StepStatus::done : StepStatus::failed, finding.found};
    result->is_suspect = !finding.holds;
    return finding.holds;
  };
  return Running{result, holds, poll_interval};
}

void StepPlayer::run(const Running& step, Duration limit, const std::function<bool()>& interrupts) {
  const auto end = stage_.now() + limit;
  const auto is_interrupted = [&interrupts] { return interrupts && interrupts(); };
  const auto interval = step.poll_interval;
  if (interval == Duration::zero()) {
    stage_.run_until([&] { return step.is_done() || is_interrupted(); }, limit);
    return;
  }
  while (!step.is_done() && stage_.goes_on() && stage_.now() < end && !is_interrupted()) {
    const auto next_poll = (stage_.now() / interval + 1) * interval;
    stage_.run_until(is_interrupted, std::min(next_poll, end) - stage_.now());
  }
}

void StepPlayer::end(const Step& step) {
  if (step.kind == Step::Kind::work && clients_ != nullptr) clients_->set_working(false);
}

Status StepPlayer::play(const Step& step) {
  const auto running = begin(step);
  if (!running) return running.error();
  run(*running, step.length);
  end(step);
  return {};
}

}  // namespace logquake::scenario
