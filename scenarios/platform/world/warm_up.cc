#include "scenarios/platform/world/warm_up.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "scenarios/platform/workloads/operator.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {

std::vector<Pending> WarmUp::advance() {
  auto missing = servers_.pending();
  std::ranges::move(stores_.warm_up(), std::back_inserter(missing));
  // The connectors come first, because they create topics that the groups read.
  if (missing.empty() && !has_written_ && servers_.need_write()) {
    has_written_ = true;
    stores_.write_first_round();
    calm_since_ = simulation_.now();
  }
  const auto calm = simulation_.now() - calm_since_;
  if (missing.empty() && !operator_ && (!has_written_ || calm >= 1s)) {
    operator_ = std::make_shared<OperatorProgress>();
    prepare_coordinators(simulation_.node(operator_node), plan_, operator_, servers_.have_topic);
  }
  if (operator_ && !operator_->is_ready)
    missing.push_back({Phrase("the operator {}", operator_->task), {}, operator_->trouble});

  if (!missing.empty()) calm_since_ = simulation_.now();
  // Chosen: twice replica.fetch.backoff.ms, after which every follower of a new topic fetches.
  if (missing.empty() && (!operator_ || calm < 2s))
    missing.push_back({Phrase("followers start to fetch"), {}});
  return missing;
}

}  // namespace logquake::scenario
