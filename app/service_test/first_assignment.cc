#include "app/service_test/first_assignment.h"

#include <algorithm>
#include <optional>

#include "sim/base/contains.h"
#include "sim/base/format.h"

namespace logquake::scenario::service_test {
namespace {

constexpr Duration late_join = 20s;  // below the request timeouts of clients

/// The test client does not wait for that consumer, as no real producer does.
Trial with_late_join(Trial trial, const Step& fetch, const Observation& calm) {
  trial.adapt = [own = fetch.program + ":"](Value& scenario) {
    if (auto* consumers = scenario.find("effects")->find("consumers"))
      std::erase_if(consumers->elements(),
                    [&own](const Value& each) { return each.text().starts_with(own); });
  };
  trial.faults.steps.push_back(
      {sim::AtInstant{0s},
       sim::Invoke{
           "fail-requests",
           format("JoinGroup hold={} for={} client={}-*", logquake::to_text(late_join),
                  logquake::to_text(std::min(calm.first_input, late_join)), fetch.program)}});
  trial.length += late_join;
  return trial;
}

/// Before the consumer's first write for the first input; nothing if it has none.
std::optional<Trial> with_early_kill(Trial trial, const Step& fetch, const Input& input,
                                     const Observation& calm) {
  const auto steps = steps_between(calm.first_input, fetch.at, input, calm);
  const auto is_own = [&fetch](const Step& each) { return each.program == fetch.program; };
  const auto first = std::ranges::find_if(steps, [&](const Step& each) {
    return is_own(each) && each.kind == Step::Kind::fetch && each.topic == fetch.topic;
  });
  const auto write = std::find_if(first, steps.end(), [&](const Step& each) {
    return is_own(each) && (each.is_write() || each.kind == Step::Kind::log);
  });
  if (write == steps.end()) return std::nullopt;
  trial.faults.steps = {{sim::AtInstant{write->at - 1ns}, sim::ProcessCrash{write->node}},
                        {sim::AfterStep{0, 1s}, sim::Restart{write->node}}};
  return trial;
}

/// A kill may also lose an input for the reasons that the faults at its steps have shown.
bool skips_records(const TrialResult& run) {
  return !run.observation.skipped_partitions.empty() && has_failure(run);
}

}  // namespace

void attack_first_assignments(AttackLog& log, const Attacks& attacks, const Trial& reference,
                              const Observation& calm) {
  const auto& input = attacks.input();
  const auto is_setup = [](const Input& each) { return each.is_setup; };
  const bool is_prepared =
      !input.preparation.empty() || std::ranges::any_of(reference.plan.inputs, is_setup);
  std::vector<std::string> attacked;
  for (const auto& fetch : attacks.steps()) {
    if (fetch.kind != Step::Kind::fetch || contains(attacked, fetch.program)) continue;
    attacked.push_back(fetch.program);
    const auto is_effect = [&fetch](const Step& each) {
      return each.program == fetch.program && (each.is_write() || each.kind == Step::Kind::log);
    };
    const bool is_in_group = calm.programs.at(fetch.program).session_timeout > 0s;
    if (!is_in_group || std::ranges::none_of(attacks.steps(), is_effect)) continue;
    const auto run = [&](Trial trial, const std::string& fault, bool is_own_topic) {
      trial.restart_slot = attacks.restart_slot();
      const auto result =
          log.bench.run({trial}, "the first assignment of " + fetch.program).front();
      if (result.has_missed)
        return add_once(log.result.not_checked, "this fault hit no request: " + fault);
      const auto cure = [&result](const Deviation&) {
        return skips_records(result) ? Cure::earliest_at_first : Cure::unknown;
      };
      const Attempt attempt{trial, fault, &fetch - attacks.steps().data() + 1, fetch.program, cure};
      log.tested().other_runs.push_back(is_own_topic ? log.record(result, attempt)
                                                     : log.remark(result, attempt, fault));
    };
    if (const auto trial = with_early_kill(reference, fetch, input, calm))
      run(*trial,
          format("{} is killed at its first start, before its group's first commit", fetch.program),
          true);
    if (calm.programs.at(fetch.program).is_in_share_group) {
      add_once(log.result.not_checked,
               format("a late first assignment of {}: the brokers' share.auto.offset.reset decides "
                      "what a share group skips",
                      fetch.program));
      continue;
    }
    if (is_prepared) {
      add_once(log.result.not_checked,
               format("a late first assignment of {}: it would also hit the preparation",
                      fetch.program));
      continue;
    }
    // To skip what other teams wrote before the first deployment may be intended.
    run(with_late_join(reference, fetch, calm),
        format("topic {} gets a record before the first assignment of {}", fetch.topic,
               fetch.program),
        fetch.topic != input.sample.topic);
  }
}

}  // namespace logquake::scenario::service_test
