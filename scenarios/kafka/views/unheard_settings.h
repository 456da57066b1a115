// Which brokers have yet to obey settings that were changed while they run (K-OPS-41).
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "models/protocol/ids.h"
#include "models/zookeeper/wire/ids.h"
#include "sim/base/phrase.h"
#include "sim/trace/fact.h"

namespace logquake::scenario {

/// Goes by ZooKeeper's facts alone: writers hear of their writes in any order, or die before.
class UnheardSettings {
 public:
  /// Whether the fact is one of those that it reads.
  bool on_fact(const sim::TraceEvent& event, const std::set<kafka::BrokerId>& serving);
  /// Its next life reads all settings.
  void forget(kafka::BrokerId broker);
  void forget(const std::string& entity);

  std::vector<Phrase> lines() const;

 private:
  void store(std::string_view path, zookeeper::Zxid zxid, std::string_view data);
  void announce(const std::string& entity, const std::set<kafka::BrokerId>& serving);

  struct Stored {
    zookeeper::Zxid zxid;
    std::optional<std::string> settings;  // nothing where they are longer than a fact tells
  };
  std::map<std::string, Stored> stored_;  // by entity
  zookeeper::Zxid announced_;             // of the last notification
  std::set<std::pair<kafka::BrokerId, std::string>> unheard_;
};

}  // namespace logquake::scenario
