// Repeats a fault that has failed a request, with a caller that retries.
#pragma once

#include <vector>

#include "app/service_test/attack_log.h"

namespace logquake::scenario::service_test {

/// By the effects file, or else by an idempotency key in a header, the query, the body or the command.
bool is_safe_to_retry(const Input& input);
/// Whether the run is worth repeating with retries: its fault was short, and has only failed a request.
bool leaves_caller_unsure(const StepFault& fault, const TrialResult& run);

void attack_with_retries(AttackLog& log, const Attacks& attacks,
                         const std::vector<StepFault>& faults);

}  // namespace logquake::scenario::service_test
