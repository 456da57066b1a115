#include "models/client/cluster_client.h"

#include <algorithm>
#include <utility>

#include "models/client/facts.h"
#include "models/client/library_behaviour.h"
#include "models/protocol/metadata.h"
#include "sim/base/format.h"

namespace logquake::kafka {

kafka::Error client_error(const logquake::Error& error) {
  const auto code = error.code == logquake::ErrorCode::timed_out ? ErrorCode::request_timed_out
                                                                 : ErrorCode::network_exception;
  return {code, to_string(error)};
}

ClusterClient::ClusterClient(sim::Node& node, const ClientConfig& config)
    : node_(node),
      config_(config),
      random_(node.random().split("cluster-client/" + config.client_id)),
      shared_{node, config_, ConnectionStates(config, random_.split("connections")),
              sim::Signal(node, "a connection"),
              [this](bool has_timed_out) { on_disconnect(has_timed_out); }},
      wanted_signal_(node, "a request for metadata"),
      refreshed_(node, "metadata") {}

void ClusterClient::on_disconnect(bool has_timed_out) {
  const auto& library = *config_.library;
  if (has_timed_out ? !library.refresh_after_timeout : !library.refreshes_metadata_on_disconnect)
    return;
  if (has_timed_out && *library.refresh_after_timeout > Duration::zero())
    earliest_refresh_ =
        node_.now() + random_.between(Duration::zero(), *library.refresh_after_timeout);
  request_refresh();
}

BrokerConnection& ClusterClient::connection(const sim::Address& address, Use use) {
  auto& slot = connections_.of(address, use);
  if (!slot) slot = std::make_unique<BrokerConnection>(shared_, address);
  return *slot;
}

BrokerConnection* ClusterClient::connection(BrokerId broker) {
  const auto* address = metadata_.find_address(broker);
  return address ? &connection(*address, Use::broker) : nullptr;
}

BrokerConnection& ClusterClient::coordinator(const sim::Address& address) {
  return connection(address,
                    config_.library->has_coordinator_connection ? Use::coordinator : Use::broker);
}

void ClusterClient::hear_of(const TopicPartition& partition, LeaderEpoch epoch) {
  const auto before = metadata_.leader_epoch(partition);
  metadata_.hear_of(partition, epoch);
  if (metadata_.leader_epoch(partition) != before) request_refresh();
}

void ClusterClient::request_refresh() {
  is_requested_ = true;
  wanted_signal_.notify_all();
}

bool ClusterClient::wants_refresh() const {
  return is_requested_ || node_.now() - refreshed_at_ >= config_.metadata_max_age;
}

void ClusterClient::wait_for_request(Duration timeout) {
  const auto age = node_.now() - refreshed_at_;
  wanted_signal_.wait(age < timeout ? timeout - age : timeout);
}

void ClusterClient::pause_after_refresh() {
  node_.sleep_for(std::max(config_.retry_backoff, config_.library->metadata_min_age));
}

// The list begins at a drawn place, which decides between equal connections.
std::vector<BrokerConnection*> ClusterClient::candidates(bool bootstraps) {
  std::vector<BrokerConnection*> all;
  if (bootstraps) {
    for (const auto& each : config_.bootstrap_servers)
      all.push_back(&connection(each, Use::bootstrap));
  } else {
    for (const auto broker : metadata_.brokers()) all.push_back(connection(broker));
  }
  std::rotate(all.begin(), all.begin() + static_cast<std::ptrdiff_t>(random_.below(all.size())),
              all.end());
  for (auto* each : all) each->check_ready();
  return all;
}

BrokerConnection* ClusterClient::least_loaded_of(
    const std::vector<BrokerConnection*>& connections) const {
  std::vector<ConnectionStates::Index> indexes;
  for (const auto* each : connections) indexes.push_back(each->index());
  const auto best = shared_.states.least_loaded(indexes, node_.now());
  return best ? *std::ranges::find(connections, *best, &BrokerConnection::index) : nullptr;
}

// If all are backing off, it returns the one that may connect first. Source: K-NET-4, K-CON-14.
BrokerConnection& ClusterClient::least_loaded() {
  using BrokerChoice = LibraryBehaviour::BrokerChoice;
  const auto choice = config_.library->broker_choice;
  while (true) {
    const bool is_overdue = config_.rebootstraps && seeks_metadata_since_ &&
                            node_.now() - *seeks_metadata_since_ > config_.rebootstrap_trigger;
    auto all = candidates(is_overdue || metadata_.brokers().empty());
    if (choice == BrokerChoice::idle_or_any) {
      const auto idle = std::ranges::find_if(all, &BrokerConnection::is_idle);
      if (idle != all.end()) return **idle;
    }
    if (choice != BrokerChoice::least_loaded) return *all.front();
    if (config_.rebootstraps && least_loaded_of(all) == nullptr) all = candidates(true);
    auto* best = least_loaded_of(all);
    if (best == nullptr)
      return **std::ranges::min_element(all, {}, &BrokerConnection::next_attempt);
    // Another connection may become ready before the one that is connecting now.
    if (!best->is_connecting() || !shared_.attempt_ended.wait()) return *best;
  }
}

Outcome<> ClusterClient::refresh() {
  if (is_refreshing_) {
    const auto before = refreshes_;
    refreshed_.wait_until([&] { return refreshes_ != before; });
    return last_refresh_;
  }
  is_refreshing_ = true;
  if (node_.now() < earliest_refresh_) node_.sleep_for(earliest_refresh_ - node_.now());
  is_requested_ = false;
  if (!seeks_metadata_since_) seeks_metadata_since_ = node_.now();
  MetadataRequest request{std::vector<MetadataRequestTopic>{}, allows_auto_create_};
  for (const auto& topic : wanted_) request.topics->push_back({topic});
  if (wants_all_) request.topics.reset();
  const auto answer = call_any(request);
  is_refreshing_ = false;
  ++refreshes_;
  if (answer) {
    const auto known = metadata_.brokers();
    metadata_.update(*answer);
    if (!request.topics) metadata_.forget_missing(*answer);
    knows_all_ = wants_all_ && !request.topics;
    if (auto brokers = metadata_.brokers(); brokers != known)
      node_.record(client::BrokersLearnt{config_.client_id, std::move(brokers)});
    refreshed_at_ = node_.now();
    if (const auto spread =
            std::min(config_.library->metadata_age_spread, config_.metadata_max_age);
        spread > Duration::zero())
      refreshed_at_ -= node_.random().between(Duration::zero(), spread);
    seeks_metadata_since_.reset();
    last_refresh_ = {};
  } else {
    is_requested_ = true;
    last_refresh_ = answer.error();
  }
  refreshed_.notify_all();
  return last_refresh_;
}

Outcome<std::int32_t> ClusterClient::await_topic(const std::string& topic, std::int32_t partition,
                                                 Duration timeout) {
  want(topic);
  const auto deadline = deadline_after(node_.now(), timeout);
  while (true) {
    const auto count = metadata_.partition_count(topic);
    if (count && *count > partition) return *count;
    const auto left = deadline - node_.now();
    if (left <= Duration::zero()) {
      const auto milliseconds =
          std::chrono::duration_cast<std::chrono::milliseconds>(timeout).count();
      return kafka::Error{
          ErrorCode::request_timed_out,
          format("Topic {} not present in metadata after {} ms.", topic, milliseconds)};
    }
    const auto refreshed = refresh();
    if (metadata_.topic_error(topic) == ErrorCode::invalid_topic_exception) {
      return kafka::Error{ErrorCode::invalid_topic_exception,
                          format("Invalid topics: [{}]", topic)};
    }
    const auto now_known = metadata_.partition_count(topic);
    if (refreshed && now_known && *now_known > partition) continue;
    node_.sleep_for(std::min(config_.retry_backoff, std::max(deadline - node_.now(), Duration(1))));
  }
}

}  // namespace logquake::kafka
