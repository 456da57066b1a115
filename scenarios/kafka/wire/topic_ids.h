// Newer requests name topics by their ids; simulated brokers know them by name.
#pragma once

#include <cstdlib>
#include <map>
#include <string>

#include "models/protocol/metadata.h"

namespace logquake::scenario {

/// What one connection has heard of them.
class TopicIds {
 public:
  /// From an answer about all topics.
  void learn(const kafka::MetadataResponse& all) {
    names_.clear();
    for (const auto& topic : all.topics) {
      names_[topic.topic_id] = topic.name;
      ids_[topic.name] = topic.topic_id;
    }
  }
  /// A topic may have been made anew under its name.
  void doubt() { names_.clear(); }
  bool has_learnt() const { return !ids_.empty(); }
  bool knows(const kafka::Uuid& id) const { return names_.contains(id); }

  /// For an unknown id a name that no topic can have, and that tells the id.
  std::string name_of(const kafka::Uuid& id) const {
    const auto found = names_.find(id);
    return found != names_.end() ? found->second : "?" + to_string(id);
  }
  static bool is_unknown(const std::string& name) { return name.starts_with('?'); }
  kafka::Uuid id_of(const std::string& name) const {
    constexpr std::size_t digits = 16;
    if (is_unknown(name) && name.size() == 1 + 2 * digits) {
      return {std::strtoull(name.substr(1, digits).c_str(), nullptr, 16),
              std::strtoull(name.substr(1 + digits).c_str(), nullptr, 16)};
    }
    const auto found = ids_.find(name);
    return found != ids_.end() ? found->second : kafka::Uuid{};
  }

 private:
  std::map<kafka::Uuid, std::string> names_;
  std::map<std::string, kafka::Uuid> ids_;
};

}  // namespace logquake::scenario
