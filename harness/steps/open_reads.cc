#include "harness/steps/open_reads.h"

#include "sim/base/format.h"

namespace logquake::scenario {

std::shared_ptr<const StepResult> OpenReads::continued_by(const ClientCall& step) const {
  const auto found = open_.find(step.subject);
  if (step.verb != "consume" || found == open_.end()) return nullptr;
  const auto& [result, returned] = found->second;
  const bool is_open = result->status == StepStatus::pending || returned < result->records.size();
  return is_open ? result : nullptr;
}

std::string OpenReads::objection_to(const ClientCall& step) const {
  // A chosen offset is the test's own decision.
  if ((step.verb != "commit" && step.verb != "send-offsets") || step.options.contains("offset"))
    return {};
  const auto& group = step.verb == "commit" ? step.subject : step.options.at("group");
  if (continued_by({"consume", group}) == nullptr) return {};
  return format("a pending `consume {}` has not returned all its records; consume again", group);
}

StepResult OpenReads::hand_over(const ClientCall& step,
                                const std::shared_ptr<const StepResult>& result) {
  has_reacted_ |= has_read_ && step.text.has_value();
  auto unseen = *result;
  if (step.verb != "consume") return unseen;
  auto& read = open_[step.subject];
  if (read.result == result)
    unseen.records.erase(unseen.records.begin(),
                         unseen.records.begin() + static_cast<std::ptrdiff_t>(read.returned));
  read = {result, result->records.size()};
  has_read_ |= !unseen.records.empty();
  return unseen;
}

}  // namespace logquake::scenario
