// DescribeTransactions and ListTransactions. Source: K-MSG-65, K-MSG-66.
#include <algorithm>
#include <string>

#include "models/broker/transactions/transaction_coordinator.h"
#include "models/protocol/by_topic.h"
#include "sim/base/regex.h"

namespace logquake::kafka {

DescribeTransactionsResponse TransactionCoordinator::handle(
    const DescribeTransactionsRequest& request) {
  DescribeTransactionsResponse response;
  for (const auto& id : request.transactional_ids) {
    const auto entry = find(id);
    if (!entry) {
      const bool is_unknown = entry.is(ErrorCode::invalid_producer_id_mapping);
      response.transaction_states.push_back(
          {is_unknown ? ErrorCode::transactional_id_not_found : entry.error().code, id});
      continue;
    }
    const auto& state = (*entry)->state;
    response.transaction_states.push_back(
        {ErrorCode::none, id, std::string(name_of(state.phase)), state.timeout_ms, state.started,
         state.producer_id, state.epoch, by_topic<DescribedTransactionTopic>(state.partitions)});
  }
  return response;
}

ListTransactionsResponse TransactionCoordinator::handle(
    const ListTransactionsRequest& request) const {
  if (topic_.is_loading()) return {.error_code = ErrorCode::coordinator_load_in_progress};
  const auto written = request.transactional_id_pattern.value_or("");
  const auto pattern = Regex::parse(written);
  if (!pattern) return {.error_code = ErrorCode::invalid_regular_expression};
  const auto passes = [](const auto& filter, const auto& value) {
    return filter.empty() || std::ranges::count(filter, value) > 0;
  };
  ListTransactionsResponse response;
  for (const auto& name : request.state_filters) {
    if (!passes(transaction_phase_names, name)) response.unknown_state_filters.push_back(name);
  }
  topic_.for_each([&](const Term&, const Shard& shard) {
    for (const auto& [id, entry] : shard) {
      const auto& state = entry.state;
      const std::string phase(name_of(state.phase));
      if (state.producer_id != no_producer_id && passes(request.state_filters, phase) &&
          passes(request.producer_id_filters, state.producer_id) &&
          (request.duration_filter < 0 || now() - state.started > request.duration_filter) &&
          (written.empty() || pattern->matches(id)))
        response.transaction_states.push_back({id, state.producer_id, phase});
    }
  });
  return response;
}

}  // namespace logquake::kafka
