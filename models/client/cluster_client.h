// A client's metadata and its connections, as Kafka's NetworkClient has them.
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "models/client/broker_connection.h"
#include "models/client/config.h"
#include "models/client/metadata_cache.h"
#include "models/protocol/errors.h"
#include "sim/base/cached_map.h"
#include "sim/base/closing_order.h"
#include "sim/node.h"
#include "sim/random.h"
#include "sim/schedule/sync.h"

namespace logquake::kafka {

/// What an application is told when a connection fails: REQUEST_TIMED_OUT, else NETWORK_EXCEPTION.
kafka::Error client_error(const logquake::Error& error);

class ClusterClient {
 public:
  ClusterClient(sim::Node& node, const ClientConfig& config);

  const MetadataCache& metadata() const { return metadata_; }
  /// As MetadataCache::hear_of(); asks anew where that is news.
  void hear_of(const TopicPartition& partition, LeaderEpoch epoch);
  const ClientConfig& config() const { return config_; }
  sim::Node& node() const { return node_; }

  /// All requests to one broker share this connection. Returns null for an unknown broker.
  BrokerConnection* connection(BrokerId broker);
  /// A coordinator has a second connection, so that heartbeats do not wait behind fetches.
  BrokerConnection& coordinator(const sim::Address& address);

  /// From now on refresh() asks for the topic.
  void want(const std::string& topic) { wanted_.insert(topic); }
  void set_wanted(std::set<std::string> topics) { wanted_ = std::move(topics); }
  /// From now on refresh() asks for all topics that there are, or no more.
  void want_all(bool wants_all) {
    wants_all_ = wants_all;
    knows_all_ = false;
  }
  /// Whether the last answer since then was about all of them.
  bool knows_all() const { return knows_all_; }
  void allow_auto_create(bool is_allowed) { allows_auto_create_ = is_allowed; }

  /// Marks what is known as out of date: whoever refreshes in the background does so soon.
  void request_refresh();
  bool wants_refresh() const;
  /// Blocks until somebody asks for a refresh, or `timeout` has passed since the last one.
  void wait_for_request(Duration timeout);
  /// Sleeps for the time that must lie between two Metadata requests.
  void pause_after_refresh();
  void wake() { wanted_signal_.notify_all(); }

  /// Fetches metadata of the wanted topics from some broker that answers. Blocks; one at a time, a
  /// second caller waits and shares the result. Errors: NETWORK_EXCEPTION, REQUEST_TIMED_OUT.
  Outcome<> refresh();
  /// Waits until the topic and, where `partition` is not negative, that partition are known.
  /// Blocks. Errors: REQUEST_TIMED_OUT, or why the topic is unusable (INVALID_TOPIC_EXCEPTION).
  Outcome<std::int32_t> await_topic(const std::string& topic, std::int32_t partition,
                                    Duration timeout);

  /// Asks the least loaded broker, and after a failure the next. Blocks. Errors:
  /// NETWORK_EXCEPTION, REQUEST_TIMED_OUT.
  template <class Request>
  Outcome<typename Request::Response> call_any(const Request& request) {
    for (auto left = std::max(metadata_.brokers().size(), config_.bootstrap_servers.size());;
         --left) {
      auto answer = least_loaded().call(request, config_.request_timeout);
      if (answer) return std::move(*answer);
      if (left <= 1) return client_error(answer.error());
    }
  }
  /// Asks the controller as metadata names it. Blocks. Errors: as call_any(), NOT_CONTROLLER
  /// (unknown).
  template <class Request>
  Outcome<typename Request::Response> call_controller(const Request& request) {
    auto* to = connection(metadata_.controller());
    if (!to) return kafka::Error{ErrorCode::not_controller, "metadata names no controller"};
    auto answer = to->call(request, config_.request_timeout);
    if (!answer) return client_error(answer.error());
    return std::move(*answer);
  }

 private:
  enum class Use : std::uint8_t { bootstrap, broker, coordinator };

  BrokerConnection& connection(const sim::Address& address, Use use);
  void on_disconnect(bool has_timed_out);
  BrokerConnection& least_loaded();
  std::vector<BrokerConnection*> candidates(bool bootstraps);
  BrokerConnection* least_loaded_of(const std::vector<BrokerConnection*>& connections) const;

  sim::Node& node_;
  ClientConfig config_;
  sim::Random random_;
  MetadataCache metadata_;
  std::set<std::string> wanted_;
  bool wants_all_ = false;
  bool knows_all_ = false;
  bool allows_auto_create_ = true;
  BrokerConnection::Shared shared_;
  ClosingMap<CachedMap<std::pair<sim::Address, Use>, std::unique_ptr<BrokerConnection>>>
      connections_;  // never removed
  std::optional<Instant> seeks_metadata_since_;
  bool is_requested_ = true;
  bool is_refreshing_ = false;
  Instant refreshed_at_{};
  Instant earliest_refresh_ = Instant::min();
  std::int64_t refreshes_ = 0;
  Outcome<> last_refresh_;
  sim::Signal wanted_signal_;
  sim::Signal refreshed_;
};

}  // namespace logquake::kafka
