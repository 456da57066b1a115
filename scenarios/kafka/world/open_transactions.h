// Transactions that must end before a healed run has converged. Source: K-INV-55, K-INV-91.
#pragma once

#include <vector>

#include "scenarios/kafka/world/cluster_world.h"

namespace logquake::scenario {

std::vector<Pending> pending_transactions(const TransactionLog& log, const KafkaPlan& plan);
/// Those of `pending` that wait for a transaction which Kafka itself would leave hanging.
/// Whether `pending` is a transaction that this client has open.
bool is_open_transaction_of(const Pending& pending, const std::string& client,
                            const TransactionLog& log);
std::vector<DeadEnd> hanging_transactions(const CleanHistory& history, const KafkaPlan& plan,
                                          const std::vector<Pending>& pending);

}  // namespace logquake::scenario
