// Answers ShareFetch and ShareAcknowledge. Source: K-SHR-2 to K-SHR-4.
#pragma once

#include <map>
#include <memory>
#include <vector>

#include "models/broker/share/led_shares.h"
#include "models/groups/share_sessions.h"

namespace logquake::kafka {

class ShareFetchHandler {
 public:
  ShareFetchHandler(sim::Node& node, const LedShares::Services& services)
      : node_(node), services_(services), shares_(node, services) {}

  // Both block until the acknowledgements are stored.
  ShareFetchResponse handle(const ShareFetchRequest& request, std::int64_t connection);
  ShareAcknowledgeResponse handle(const ShareAcknowledgeRequest& request);

  // Neither blocks.
  void on_disconnect(std::int64_t connection);
  void on_leadership_lost(const TopicPartition& partition);

 private:
  using Writes = std::map<TopicIdPartition, std::shared_ptr<const LedShares::Write>>;
  using Fetched = std::map<TopicIdPartition, ShareFetchPartition>;

  Writes acknowledge(const ShareSessions::Key& session,
                     const std::vector<ShareRequestTopic>& topics, bool may_renew);
  Fetched fetch(const ShareSessions::Key& session, const ShareFetchRequest& request,
                const ShareSessions::Partitions& partitions);
  void close(const ShareSessions::Key& session);
  /// Adds the result of one partition, with the leader that the client is to ask instead.
  template <class Response, class Result>
  void add(Response& response, const TopicIdPartition& id, Result result) const;

  sim::Node& node_;
  LedShares::Services services_;
  LedShares shares_;
  ShareSessions sessions_;
};

}  // namespace logquake::kafka
