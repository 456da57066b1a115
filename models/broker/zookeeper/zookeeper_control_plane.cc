// ZooKeeper as the carrier of control_plane.h.
#include <algorithm>
#include <utility>

#include "models/broker/zookeeper/zookeeper_store.h"
#include "sim/base/format.h"

namespace logquake::kafka {

namespace {

using Code = zookeeper::ErrorCode;

Error translated(const zookeeper::Error& error, ErrorCode if_it_exists = ErrorCode::none) {
  if (error.code == Code::node_exists && if_it_exists != ErrorCode::none)
    return {if_it_exists, error.message};
  if (error.code == Code::session_expired) return {ErrorCode::stale_broker_epoch, to_string(error)};
  return {ErrorCode::unknown_server_error, to_string(error)};
}

/// ZooKeeper closes the connection on an oversized write, and the broker would retry it forever.
Outcome<> check_znode_size(std::string_view data, ErrorCode code) {
  constexpr std::size_t most_bytes = 1'040'000;  // jute.maxbuffer, less the rest of the request
  if (data.size() <= most_bytes) return {};
  return Error{code,
               format("This needs a znode of {} bytes; at most {} fit.", data.size(), most_bytes)};
}

}  // namespace

Outcome<> ZookeeperStore::check_assignment_size(const TopicAssignment& assignment) const {
  return check_znode_size(znode::write_topic(assignment), ErrorCode::invalid_replica_assignment);
}

Outcome<> ZookeeperStore::check_settings_size(const TopicSettings& settings) const {
  return check_znode_size(znode::write_config(settings), ErrorCode::invalid_config);
}

Outcome<BrokerEpoch> ZookeeperStore::enroll(BrokerId self, const BrokerEndpoint& endpoint) {
  const auto epoch = register_broker(self, endpoint);
  if (!epoch) return translated(epoch.error(), ErrorCode::duplicate_broker_registration);
  return *epoch;
}

Outcome<Racks> ZookeeperStore::enrolled_brokers() {
  const auto live = brokers();
  if (!live) return translated(live.error());
  Racks racks;
  for (const auto& [id, broker] : *live) racks[id] = broker.endpoint.rack;
  return racks;
}

Outcome<std::vector<std::string>> ZookeeperStore::topic_names() {
  auto names = topics();
  if (!names) return translated(names.error());
  return std::move(*names);
}

Outcome<TopicPresence> ZookeeperStore::presence_of(const std::string& topic) {
  const auto there = has_topic(topic);
  if (!there) return translated(there.error());
  if (*there) return TopicPresence::present;
  const auto doomed = topics_to_delete();
  if (!doomed) return translated(doomed.error());
  return std::ranges::binary_search(*doomed, topic) ? TopicPresence::being_deleted
                                                    : TopicPresence::absent;
}

Outcome<> ZookeeperStore::add_topic(const std::string& topic, const TopicAssignment& assignment,
                                    const TopicSettings& settings) {
  const auto written = create_topic(topic, assignment, settings);
  if (written.is(Code::node_exists))  // another request created it after check_free()
    return Error{ErrorCode::topic_already_exists, format("Topic '{}' already exists.", topic)};
  if (!written) return translated(written.error());
  return {};
}

Outcome<> ZookeeperStore::delete_topic(const std::string& topic) {
  const auto marked = mark_for_deletion(topic);
  if (!marked && !marked.is(Code::node_exists)) return translated(marked.error());
  return {};
}

Outcome<TopicSettings> ZookeeperStore::settings_of(const std::string& topic) {
  return settings_at(topic_entity(topic));
}

Outcome<TopicSettings> ZookeeperStore::settings_at(const std::string& entity) {
  auto settings = entity_settings(entity);
  if (!settings) return translated(settings.error());
  return std::move(*settings);
}

Outcome<> ZookeeperStore::change_settings(const std::string& entity,
                                          const TopicSettings& settings) {
  if (auto fits = check_settings_size(settings); !fits) return fits;
  if (const auto stored = store_settings(entity, settings); !stored)
    return translated(stored.error());
  return {};
}

Outcome<std::optional<std::int32_t>> ZookeeperStore::alter_partition(
    const TopicPartition& partition, const LeaderAndIsr& state) {
  const auto stored = persist([&] { return store_isr(partition, state); });
  if (!stored) return translated(stored.error());
  return *stored;
}

Outcome<> ZookeeperStore::announce_altered(const std::vector<TopicPartition>& partitions) {
  const auto done = persist([&] { return announce_isr_changes(partitions); });
  if (!done) return translated(done.error());
  return {};
}

Outcome<ProducerIdBlock> ZookeeperStore::allocate_producer_ids(BrokerId self) {
  const auto reserved = reserve_producer_ids(self);
  if (!reserved) return translated(reserved.error());
  return *reserved;
}

}  // namespace logquake::kafka
