// Offsets that are committed in a transaction. Source: K-OFS-8, K-API-25/26/28, K-TXN-58.
#include <map>
#include <string>
#include <vector>

#include "models/broker/coordinator/group_offsets.h"
#include "models/broker/group_facts.h"
#include "models/broker/probes.h"

namespace logquake::kafka {

std::vector<TransactionalOffset> end_transaction(std::vector<TransactionalOffset>& pending,
                                                 std::map<TopicPartition, StoredOffset>& offsets,
                                                 ProducerId producer, Offset marker, bool commits) {
  std::vector<TransactionalOffset> applied;
  const auto is_ended = [&](const TransactionalOffset& each) {
    return each.producer == producer && each.stored.log_offset < marker;
  };
  for (const auto& each : pending) {
    if (!commits || !is_ended(each)) continue;
    auto& known = offsets.try_emplace(each.partition, each.stored).first->second;
    if (known.log_offset > each.stored.log_offset) continue;
    known = each.stored;
    applied.push_back(each);
  }
  std::erase_if(pending, is_ended);
  return applied;
}

ErrorCode GroupOffsets::check_transactional(const OffsetCommitRequest& request) {
  if (const auto error = groups_.check(request.group_id, true); error != ErrorCode::none)
    return error;
  GroupEntry* entry = groups_.find(request.group_id);
  if (entry != nullptr && entry->shares) return ErrorCode::group_id_not_found;
  // Without group metadata nothing fences the committer.
  if (request.generation_id < Generation{0} && request.member_id.empty()) return ErrorCode::none;
  if (entry == nullptr && request.generation_id < Generation{0}) return ErrorCode::none;
  if (entry == nullptr)
    return config_.release.is_kafka_4() ? ErrorCode::illegal_generation
                                        : ErrorCode::unknown_member_id;
  if (entry->consumers) {
    const auto refusal = check_consumer(*entry->consumers, request, true);
    return refusal == ErrorCode::stale_member_epoch ? ErrorCode::illegal_generation : refusal;
  }
  const auto error = entry->group.check_commit(request.member_id, request.generation_id,
                                               node_.now(), request.group_instance_id);
  return error == ErrorCode::rebalance_in_progress || mistakes_.accepts_stale_generations
             ? ErrorCode::none
             : error;
}

OffsetCommitResponse GroupOffsets::commit_in_transaction(const OffsetCommitRequest& request,
                                                         ProducerId producer,
                                                         const TransactionalAppend& append) {
  OffsetCommitResponse response;
  const auto commits = admit(request, response);
  const auto fail_all = [&commits](ErrorCode error) {
    for (const auto& commit : commits) commit.result->error_code = error;
  };
  if (commits.empty()) return response;
  if (const auto error = check_transactional(request); error != ErrorCode::none) {
    node_.record(OffsetCommitRefused{.group = request.group_id,
                                     .coordinator = config_.broker_id,
                                     .member = request.member_id,
                                     .generation = request.generation_id,
                                     .error = std::string(name_of(error))});
    fail_all(error);
    return response;
  }
  ++groups_.find_or_create(request.group_id).transactional_appends;
  const Place place = groups_.place_of(request.group_id);
  std::vector<Record> records;
  records.reserve(commits.size());
  for (const auto& commit : commits)
    records.push_back(offset_record({place.group, commit.partition}, commit.value, wall_clock()));
  const auto base = append(std::move(records));
  GroupEntry* entry = groups_.find(place);
  if (entry != nullptr) --entry->transactional_appends;
  if (!base || entry == nullptr) {
    node_.probe(transactional_commit_failed);
    fail_all(base ? ErrorCode::not_coordinator : offset_commit_error(base.error().code));
    return response;
  }
  for (Offset at = *base; const auto& commit : commits) {
    entry->transactional.push_back({producer, commit.partition, {commit.value, at}});
    ++at;
  }
  return response;
}

void GroupOffsets::on_marker(std::int32_t partition, ProducerId producer, Offset marker,
                             bool commits) {
  groups_.for_each([&](GroupEntry& entry) {
    if (entry.transactional.empty() || groups_.home_of(entry.group.id()) != partition) return;
    for (const auto& each :
         end_transaction(entry.transactional, entry.offsets, producer, marker, commits))
      state_commit(groups_.place_of(entry.group.id()), {each.partition, each.stored.value});
  });
}

}  // namespace logquake::kafka
