// When an incarnation of a topic ends. A deleted topic's
// name can be used again, and the new topic starts over at offset 0 and epoch 0, so views and
// checkers must not apply what they know of the old one. They all ask here.
#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <tuple>
#include <type_traits>

#include "models/broker/topic_facts.h"
#include "models/protocol/ids.h"
#include "scenarios/common/nodes.h"
#include "sim/trace/fact.h"

namespace logquake::scenario {

/// One topic from its creation to its deletion. It refers to a trace event, so it must not be kept
/// after on_fact() returns.
class TopicIncarnation {
 public:
  /// The topic whose deletion `event` starts. Its guarantees end here, although a broker that is
  /// down can keep it in existence. The event repeats whenever a broker returns (K-CTL-17).
  static std::optional<TopicIncarnation> deleting_at(const sim::TraceEvent& event) {
    return named_by(event.as<kafka::DeletionOrdered>());
  }
  /// The topic whose deletion `event` completes. From now on its name means another topic.
  static std::optional<TopicIncarnation> ended_at(const sim::TraceEvent& event) {
    return named_by(event.as<kafka::TopicDeleted>());
  }

  const std::string& name() const { return *name_; }
  bool has_partition(const kafka::TopicPartition& partition) const {
    return partition.topic == name();
  }

  /// Erases the entries of this topic's partitions. A key is a partition, or a pair or tuple that
  /// has the partition at `Index`.
  template <std::size_t Index = 0, class... Maps>
  void erase_from(Maps&... maps) const {
    const auto is_own = [this](const auto& entry) {
      return this->has_partition(partition_in<Index>(entry.first));
    };
    (erase_if(maps, is_own), ...);
  }

 private:
  explicit TopicIncarnation(const std::string* topic) : name_(topic) {}

  template <class Fact>
  static std::optional<TopicIncarnation> named_by(const Fact* fact) {
    if (fact == nullptr) return std::nullopt;
    return TopicIncarnation(&fact->topic);
  }

  template <std::size_t Index, class Key>
  static const kafka::TopicPartition& partition_in(const Key& key) {
    if constexpr (std::is_same_v<Key, kafka::TopicPartition>) {
      return key;
    } else {
      return std::get<Index>(key);
    }
  }

  const std::string* name_;
};

}  // namespace logquake::scenario
