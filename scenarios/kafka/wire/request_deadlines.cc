#include "scenarios/kafka/wire/request_deadlines.h"

#include <algorithm>
#include <string>

#include "models/protocol/consumer_group_messages.h"
#include "models/protocol/group_membership.h"
#include "models/protocol/init_producer_id.h"
#include "models/protocol/produce.h"
#include "models/protocol/share_group_messages.h"
#include "models/protocol/transactions.h"

namespace logquake::scenario {
namespace {

using Change = ClientDeadline::Change;
using Deadlines = std::vector<ClientDeadline>;

/// A member has no id in its first request.
Deadlines member_is_alive(const std::string& group, const std::string& member,
                          Duration timeout = {}) {
  return {{Change::end, "group " + group}, {Change::renew, "group " + group, member, timeout}};
}

Deadlines group_deadlines(const sim::Payload& request, Duration consumer_session) {
  if (const auto* join = request.as<kafka::JoinGroupRequest>()) {
    const auto timeout = join->rebalance_timeout_ms > 0
                             ? std::min(join->session_timeout_ms, join->rebalance_timeout_ms)
                             : join->session_timeout_ms;
    return member_is_alive(join->group_id, join->member_id, timeout * 1ms);
  }
  if (const auto* beat = request.as<kafka::HeartbeatRequest>())
    return member_is_alive(beat->group_id, beat->member_id);
  if (const auto* beat = request.as<kafka::ConsumerGroupHeartbeatRequest>()) {
    if (beat->member_epoch < 0) return {{Change::end, "group " + beat->group_id, beat->member_id}};
    const Duration rebalance = beat->rebalance_timeout_ms * 1ms;
    return member_is_alive(
        beat->group_id, beat->member_id,
        rebalance > 0s ? std::min(rebalance, consumer_session) : consumer_session);
  }
  if (const auto* beat = request.as<kafka::ShareGroupHeartbeatRequest>()) {
    if (beat->member_epoch < 0) return {{Change::end, "group " + beat->group_id, beat->member_id}};
    return member_is_alive(beat->group_id, beat->member_id, consumer_session);
  }
  const auto* leave = request.as<kafka::LeaveGroupRequest>();
  if (leave == nullptr) return {};
  Deadlines ended{{Change::end, "group " + leave->group_id, leave->member_id}};
  for (const auto& member : leave->members)
    ended.push_back({Change::end, "group " + leave->group_id, member.member_id});
  return ended;
}

Deadlines transaction_deadline(Change change, const std::optional<std::string>& id,
                               Duration timeout = {}) {
  if (!id) return {};
  return {{change, "transaction " + *id, "", timeout}};
}

}  // namespace

Deadlines deadlines_in(const sim::Payload& request, Duration consumer_session) {
  if (const auto* produce = request.as<kafka::ProduceRequest>())
    return transaction_deadline(Change::begin, produce->transactional_id);
  if (const auto* init = request.as<kafka::InitProducerIdRequest>())
    return transaction_deadline(Change::end, init->transactional_id,
                                init->transaction_timeout_ms * 1ms);
  if (const auto* add = request.as<kafka::AddPartitionsToTxnRequest>())
    return transaction_deadline(Change::begin, add->transactional_id);
  if (const auto* add = request.as<kafka::AddOffsetsToTxnRequest>())
    return transaction_deadline(Change::begin, add->transactional_id);
  if (const auto* commit = request.as<kafka::TxnOffsetCommitRequest>())
    return transaction_deadline(Change::begin, commit->transactional_id);
  if (const auto* end = request.as<kafka::EndTxnRequest>())
    return transaction_deadline(Change::end, end->transactional_id);
  return group_deadlines(request, consumer_session);
}

}  // namespace logquake::scenario
