// How a broker hears of settings that change while it runs: it watches /config/changes, and reads
// the settings of whoever is named there. Source: K-OPS-41; Kafka 3.7,
// ZkNodeChangeNotificationListener, ConfigHandler.
#pragma once

#include <functional>
#include <string>

#include "models/broker/zookeeper/zookeeper_store.h"
#include "models/zookeeper/wire/watch_event.h"
#include "sim/node.h"
#include "sim/schedule/sync.h"

namespace logquake::kafka {

/// Owned by the broker's main task, which outlives the task that start() spawns.
class SettingsListener {
 public:
  /// Called with "topics/orders", "brokers/1" or "brokers/<default>", whose settings may have
  /// changed; may block.
  using OnChange = std::function<void(const std::string& entity)>;
  SettingsListener(sim::Node& node, ZookeeperStore& store, OnChange on_change);
  SettingsListener(const SettingsListener&) = delete;
  SettingsListener& operator=(const SettingsListener&) = delete;

  void start();
  /// What the ZooKeeper client's watcher is to call. Does not block.
  void on_watch_event(const zookeeper::WatchEvent& event);

 private:
  /// Defects; right as they stand.
  struct Mistakes {
    bool is_deaf_after_expiry = false;
  };
  void follow();
  void read_changes();

  sim::Node& node_;
  ZookeeperStore& store_;
  OnChange on_change_;
  sim::Signal changed_;
  bool is_due_ = true;
  std::string last_;  // the newest change that was read; their names grow
  const Mistakes mistakes_;
};

}  // namespace logquake::kafka
