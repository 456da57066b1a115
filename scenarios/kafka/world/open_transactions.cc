#include "scenarios/kafka/world/open_transactions.h"

#include <algorithm>
#include <string>
#include <string_view>

#include "harness/scenario/grants.h"
#include "models/broker/config.h"
#include "models/protocol/internal_topics.h"
#include "scenarios/kafka/excuses.h"
#include "scenarios/kafka/views/topic_identity.h"
#include "sim/base/contains.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {

constexpr std::string_view pending_transaction = "transaction";

std::vector<Pending> pending_transactions(const TransactionLog& log, const KafkaPlan& plan) {
  std::vector<Pending> pending;
  for (const auto& open : log.open()) {
    if (plan.is_served && open.is_ongoing) continue;  // a real client's timeout can be 15 minutes
    pending.push_back({Phrase("{} has an open transaction of {} since offset {}", open.partition,
                              open.transaction->client, open.first),
                       "K-INV-91",
                       open.is_ongoing ? Phrase("its coordinator has not aborted it")
                                       : Phrase("its coordinator does not have it as ongoing"),
                       std::string(pending_transaction),
                       to_string(open.partition),
                       0,
                       {},
                       open.transaction->client});
  }
  for (const auto& id : log.completing())
    pending.push_back({Phrase("the markers of transactional id {} are not all written", id),
                       "K-INV-91",
                       {},
                       std::string(pending_transaction),
                       {},
                       0,
                       {},
                       id});
  return pending;
}

bool is_open_transaction_of(const Pending& pending, const std::string& client,
                            const TransactionLog& log) {
  return pending.kind == pending_transaction &&
         std::ranges::any_of(log.open(), [&](const auto& open) {
           return open.is_ongoing && to_string(open.partition) == pending.subject &&
                  open.transaction->client == client;
         });
}

std::vector<DeadEnd> hanging_transactions(const CleanHistory& history, const KafkaPlan& plan,
                                          const std::vector<Pending>& pending) {
  std::vector<DeadEnd> found;
  if (!history.transactions().is_used()) return found;
  const auto config = broker_config_of(plan.cluster);
  const auto explain = [&](const Grant& grant, const auto& waits,
                           const std::vector<std::string>& scopes) {
    for (const auto& each : pending) {
      if (grant && waits(each)) found.push_back(dead_end(each, *grant.excuse, grant.why, scopes));
    }
  };
  for (const auto& open : history.transactions().open()) {
    if (open.is_ongoing) continue;
    auto grant = history.loss_under(*open.transaction);
    if (!grant && !open.transaction->is_v2 && !config->transactions.verifies_partitions)
      grant = {&excuses::hanging_transaction,
               Phrase("a late batch has opened a transaction in {} that no coordinator will end",
                      open.partition)};
    const bool holds_offsets = open.partition.topic == kafka::offsets_topic;
    explain(
        grant,
        [&](const Pending& each) {
          if (each.kind == pending_group)
            return holds_offsets || each.subject.ends_with(format("/{}", open.partition));
          return each.kind == pending_transaction && each.subject == to_string(open.partition);
        },
        holds_offsets ? std::vector<std::string>{}
                      : std::vector{report::topic_scope(open.partition.topic)});
  }
  // A coordinator that has lost its log sends markers of an old epoch, which every leader refuses.
  if (const auto stuck = history.transactions().completing(); !stuck.empty())
    explain(history.loss_under({}),
            [&stuck](const Pending& each) {
              if (each.kind == pending_copier) return contains(stuck, each.subject);
              return each.kind == pending_transaction || each.kind == pending_producers ||
                     each.kind == pending_group;
            },
            {});
  return found;
}

}  // namespace logquake::scenario
