// What the outcomes of real runs prove about the findings of the models.
#pragma once

#include <optional>
#include <vector>

#include "commands/confirm/confirmation.h"
#include "harness/run/real_code.h"

namespace logquake::scenario::confirm {

/// What the user wants confirmed. By default, all that the models show.
struct Question {
  std::optional<Symptom> only{};  // as in Request
  /// Of a run that failed: the harms that failed it. The others do not decide the result.
  std::optional<std::vector<Symptom>> failure{};
};

/// Fills in the findings, the result and its reason from the outcomes. `document` is the real
/// scenario. Returns whether another real run could change the result.
bool judge(Confirmation& confirmation, const RealCode& code, const Value& document,
           const Question& question);

}  // namespace logquake::scenario::confirm
