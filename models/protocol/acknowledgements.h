// What a ShareFetch or ShareAcknowledge request acknowledges, and what its response confirms.
#pragma once

#include <algorithm>
#include <vector>

#include "models/protocol/share_fetch.h"

namespace logquake::kafka {

struct AcknowledgedRange {
  Uuid topic_id{};
  std::int32_t partition = 0;
  std::int64_t first_offset = 0;
  std::int64_t last_offset = 0;
  AcknowledgeType type{};
};

inline std::vector<AcknowledgedRange> acknowledgements_in(
    const std::vector<ShareRequestTopic>& topics) {
  std::vector<AcknowledgedRange> all;
  for (const auto& topic : topics) {
    for (const auto& [index, batches] : topic.partitions) {
      for (const auto& [first, last, types] : batches) {
        for (auto offset = first; const auto type : types) {
          all.push_back({topic.topic_id, index, offset, types.size() == 1 ? last : offset,
                         AcknowledgeType{type}});
          ++offset;
        }
      }
    }
  }
  return all;
}

inline ErrorCode acknowledge_error_of(const ShareFetchPartition& result) {
  return result.acknowledge_error_code;
}
inline ErrorCode acknowledge_error_of(const ShareAcknowledgePartition& result) {
  return result.error_code;
}

/// A partition that the response lacks has failed.
template <class Response>
ErrorCode acknowledge_error_in(const Response& response, const Uuid& topic_id,
                               std::int32_t partition) {
  if (response.error_code != ErrorCode::none) return response.error_code;
  for (const auto& topic : response.responses) {
    for (const auto& each : topic.partitions) {
      if (topic.topic_id == topic_id && each.partition_index == partition)
        return acknowledge_error_of(each);
    }
  }
  return ErrorCode::unknown_server_error;
}

template <class Request>
std::vector<AcknowledgedRange> confirmed_acknowledgements(
    const Request& request, const typename Request::Response& response) {
  auto all = acknowledgements_in(request.topics);
  std::erase_if(all, [&response](const auto& each) {
    return acknowledge_error_in(response, each.topic_id, each.partition) != ErrorCode::none;
  });
  return all;
}

}  // namespace logquake::kafka
