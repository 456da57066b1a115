#include "app/service_test/retries.h"

#include <algorithm>
#include <functional>

#include "harness/document/patterns.h"
#include "sim/base/format.h"

namespace logquake::scenario::service_test {

bool is_safe_to_retry(const Input& input) {
  const auto& sample = input.sample;
  auto text = format("{} {} {}", sample.path, sample.body, sample.command);
  for (const auto& [name, value] : sample.headers) text += " " + name;
  return input.is_safe_to_retry.value_or(
      config::has_match(text, "(?i)idempoten[a-z]*[-_]?(key|id|token)"));
}

bool leaves_caller_unsure(const StepFault& fault, const TrialResult& run) {
  const auto has_failed = [](const effects::SentInput& each) {
    return each.is_judged && !each.is_acknowledged;
  };
  return fault.kind <= FaultKind::lost_reply && !has_failure(run) && run.doubt.empty() &&
         std::ranges::any_of(run.observation.sent, has_failed);
}

void attack_with_retries(AttackLog& log, const Attacks& attacks,
                         const std::vector<StepFault>& faults) {
  const auto& input = attacks.input();
  std::vector<Trial> trials;
  for (const auto& fault : faults)
    trials.emplace_back(attacks.trial_with(fault)).plan.retries = true;
  auto runs = log.bench.run(trials, "retries of " + input.title());
  bool has_remark = false;
  for (std::size_t at = 0; at < runs.size(); ++at) {
    const auto& step = attacks.steps()[faults[at].step];
    const auto cure = [](const Deviation& failure) {
      return failure.kind == Deviation::Kind::stuck ? Cure::reconnect : Cure::honour_key;
    };
    const Attempt attempt{trials[at], attacks.sentence(faults[at]) + ", and the caller retries",
                          static_cast<std::int64_t>(faults[at].step) + 1, step.program, cure};
    // A retry that is acknowledged and does nothing is a loss under any promise.
    const auto is_plain_loss = [](const Deviation& each) {
      return each.kind == Deviation::Kind::lost && !each.is_diverted();
    };
    if (is_safe_to_retry(input) || std::ranges::any_of(runs[at].deviations, is_plain_loss)) {
      if (!is_safe_to_retry(input)) std::erase_if(runs[at].deviations, std::not_fn(is_plain_loss));
      log.tested().other_runs.push_back(log.record(runs[at], attempt));
    } else if (!has_remark || !has_failure(runs[at])) {
      has_remark = has_remark || has_failure(runs[at]);
      log.tested().other_runs.push_back(
          log.remark(runs[at], attempt,
                     format("a caller retries a failed {}, which has no idempotency key and no "
                            "safe_to_retry = true",
                            input.title())));
    }
  }
}

}  // namespace logquake::scenario::service_test
