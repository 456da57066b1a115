#include "models/broker/share/share_fetch_handler.h"

#include <algorithm>
#include <utility>

#include "models/protocol/milliseconds.h"

namespace logquake::kafka {
namespace {

template <class Request>
std::optional<ShareSessions::Key> session_of(const Request& request) {
  constexpr std::size_t longest_id = 36;
  const auto member = request.member_id.value_or("");
  if (!request.group_id || member.empty() || member.size() > longest_id) return std::nullopt;
  return ShareSessions::Key{*request.group_id, member};
}

bool are_well_formed(const std::vector<AcknowledgementBatch>& batches, bool may_renew) {
  const auto highest =
      std::to_underlying(may_renew ? AcknowledgeType::renew : AcknowledgeType::reject);
  std::int64_t previous = -1;
  for (const auto& [first, last, types] : batches) {
    if (first > last || first < std::exchange(previous, last) || types.empty() ||
        (types.size() > 1 && last - first != std::ssize(types) - 1) ||
        std::ranges::any_of(types, [highest](auto type) { return type < 0 || type > highest; }))
      return false;
  }
  return true;
}

}  // namespace

template <class Response, class Result>
void ShareFetchHandler::add(Response& response, const TopicIdPartition& id, Result result) const {
  const auto& metadata = services_.metadata;
  result.partition_index = id.partition;
  if (const auto name = name_in(metadata, id);
      name && result.error_code == ErrorCode::not_leader_or_follower) {
    const auto& partition = *metadata.partition(*name);
    result.current_leader = {partition.leader, partition.leader_epoch};
    if (const auto leader = metadata.brokers().find(partition.leader);
        leader != metadata.brokers().end() &&
        std::ranges::count(response.node_endpoints, leader->first, &NodeEndpoint::node_id) == 0)
      response.node_endpoints.push_back({leader->first, leader->second.host, leader->second.port});
  }
  if (response.responses.empty() || response.responses.back().topic_id != id.topic)
    response.responses.push_back({id.topic});
  response.responses.back().partitions.push_back(std::move(result));
}

ShareFetchResponse ShareFetchHandler::handle(const ShareFetchRequest& request,
                                             std::int64_t connection) {
  const auto session = session_of(request);
  const bool wants_records = request.max_bytes != 0 || request.min_bytes != 0 ||
                             request.max_records != 0 || request.max_wait_ms != 0;
  if (!session || (request.is_renew_ack && wants_records))
    return {.error_code = ErrorCode::invalid_request};
  const auto partitions = sessions_.fetch(*session, request, connection);
  if (!partitions) return {.error_code = partitions.error().code};
  const auto writes = acknowledge(*session, request.topics, request.is_renew_ack);
  auto fetched = request.is_renew_ack ? Fetched() : fetch(*session, request, *partitions);
  for (const auto& [id, write] : writes) fetched[id].acknowledge_error_code = shares_.await(*write);
  if (request.share_session_epoch == final_share_epoch) close(*session);
  ShareFetchResponse response{.acquisition_lock_timeout_ms = milliseconds(
                                  services_.config.group(session->group).lock_duration)};
  for (auto& [id, result] : fetched) add(response, id, std::move(result));
  return response;
}

ShareAcknowledgeResponse ShareFetchHandler::handle(const ShareAcknowledgeRequest& request) {
  const auto session = session_of(request);
  if (!session) return {.error_code = ErrorCode::invalid_request};
  if (const auto resumed = sessions_.resume(*session, request.share_session_epoch); !resumed)
    return {.error_code = resumed.error().code};
  ShareAcknowledgeResponse response{.acquisition_lock_timeout_ms = milliseconds(
                                        services_.config.group(session->group).lock_duration)};
  for (const auto& [id, write] : acknowledge(*session, request.topics, request.is_renew_ack))
    add(response, id, ShareAcknowledgePartition{.error_code = shares_.await(*write)});
  if (request.share_session_epoch == final_share_epoch) close(*session);
  return response;
}

ShareFetchHandler::Writes ShareFetchHandler::acknowledge(
    const ShareSessions::Key& session, const std::vector<ShareRequestTopic>& topics,
    bool may_renew) {
  Writes writes;
  for (const auto& topic : topics) {
    for (const auto& [index, batches] : topic.partitions) {
      if (batches.empty()) continue;
      const TopicIdPartition id{topic.topic_id, index};
      auto name = name_in(services_.metadata, id);
      if ((name || name.error().code != ErrorCode::unknown_topic_id) &&
          !are_well_formed(batches, may_renew))
        name = Error{ErrorCode::invalid_request};
      writes[id] = name ? shares_.acknowledge({session.group, id}, session.member, batches)
                        : std::make_shared<LedShares::Write>(name.error().code);
    }
  }
  return writes;
}

ShareFetchHandler::Fetched ShareFetchHandler::fetch(const ShareSessions::Key& session,
                                                    const ShareFetchRequest& request,
                                                    const ShareSessions::Partitions& partitions) {
  Fetched fetched;
  std::vector<LedShares::Share> shares;
  std::vector<Partition*> logs;
  for (const auto& id : partitions) {
    if (const auto name = name_in(services_.metadata, id); !name) {
      fetched[id].error_code = name.error().code;
    } else if (request.max_records == 0 || request.max_bytes == 0) {
      continue;
    } else if (const auto share = shares_.open({session.group, id}); !share) {
      fetched[id].error_code = share.error().code;
    } else {
      shares.push_back(*share);
      if (auto* hosted = services_.replicas.hosted(*name)) logs.push_back(hosted);
    }
  }
  if (shares.empty()) return fetched;

  const auto max_bytes = std::min(request.max_bytes, services_.config.broker().fetch_max_bytes);
  const auto is_due = [&](const auto& share) {
    return shares_.is_due(*share, std::min(request.min_bytes, max_bytes));
  };
  for (const auto deadline = node_.now() + request.max_wait_ms * 1ms;
       std::ranges::none_of(shares, is_due) && node_.now() < deadline;)
    shares_.wait(logs, deadline - node_.now());
  SharePartition::Ask ask{session.member, request.max_records, request.batch_size,
                          request.share_acquire_mode == 1};
  for (const auto& share : shares) {
    auto result = shares_.acquire(*share, ask, max_bytes / std::ssize(shares));
    for (const auto& each : result.acquired_records)
      ask.max_records -= each.last_offset - each.first_offset + 1;
    if (result.error_code != ErrorCode::none || !result.acquired_records.empty())
      fetched[share->key.id] = std::move(result);
  }
  return fetched;
}

void ShareFetchHandler::close(const ShareSessions::Key& session) {
  for (const auto& id : sessions_.close(session))
    shares_.release_all({session.group, id}, session.member);
}

void ShareFetchHandler::on_disconnect(std::int64_t connection) {
  const auto opened = sessions_.disconnect(connection);
  if (!opened) return;
  const auto& [session, is_open] = *opened;
  if (is_open) close(session);
  if (!sessions_.has_any_of(session.group))
    shares_.drop_if([&session](const LedShare& each) { return each.key.group == session.group; });
}

void ShareFetchHandler::on_leadership_lost(const TopicPartition& partition) {
  shares_.drop_if([&partition](const LedShare& each) { return each.name == partition; });
}

}  // namespace logquake::kafka
