#include "models/broker/zookeeper/settings_listener.h"

#include <utility>

#include "models/broker/replication_defects.h"

namespace logquake::kafka {

namespace {

constexpr Duration kept_for = 15min;  // ZkNodeChangeNotificationListener.changeExpirationMs

}  // namespace

SettingsListener::SettingsListener(sim::Node& node, ZookeeperStore& store, OnChange on_change)
    : node_(node),
      store_(store),
      on_change_(std::move(on_change)),
      changed_(node, "a change of settings"),
      mistakes_{.is_deaf_after_expiry = node.has(deaf_after_expiry)} {}

void SettingsListener::start() {
  node_.spawn("settings-listener", [this] { follow(); });
}

void SettingsListener::on_watch_event(const zookeeper::WatchEvent& event) {
  // A new session has no watches, and what happened between the two nobody tells.
  const bool is_over = event.type == zookeeper::EventType::none &&
                       event.state == zookeeper::SessionState::expired &&
                       !mistakes_.is_deaf_after_expiry;
  if (!is_over && event.path != znode::config_changes) return;
  is_due_ = true;
  changed_.notify_all();
}

void SettingsListener::follow() {
  while (true) {
    changed_.wait_until([this] { return is_due_; });
    is_due_ = false;
    read_changes();
  }
}

void SettingsListener::read_changes() {
  const auto children =
      store_.persist([this] { return store_.settings_changes(zookeeper::Watch::once); });
  if (!children) return;
  for (const auto& child : *children) {
    const bool is_new = child > last_;
    const auto change = store_.persist([&] { return store_.settings_change(child); });
    if (!change || !*change) continue;
    if (is_new) {
      on_change_((*change)->entity);
      last_ = child;
    }
    if (node_.wall_clock() - (*change)->announced > kept_for)
      (void)store_.remove_settings_change(child);
  }
}

}  // namespace logquake::kafka
