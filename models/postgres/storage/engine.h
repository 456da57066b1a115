// What all sessions of a server share.
#pragma once

#include <functional>
#include <memory>

#include "models/postgres/storage/catalog.h"
#include "models/postgres/storage/settings.h"
#include "sim/node.h"

namespace logquake::database {
class StatementFaults;
}  // namespace logquake::database

namespace logquake::postgres {

class ServerFunctions;
struct Storage;

/// Without a node there is no clock, disk or trace, and a wait fails at once.
class Engine {
 public:
  /// Starts with the database "postgres".
  explicit Engine(sim::Node* node = nullptr, int major_version = 17);
  ~Engine();
  Engine(const Engine&) = delete;
  Engine& operator=(const Engine&) = delete;

  sim::Node* node() const { return node_; }
  int major_version() const { return major_version_; }
  bool has(const sim::Defect& defect) const { return node_ != nullptr && node_->has(defect); }
  WallTime now() const;
  /// On the monotonic clock.
  Instant uptime() const { return node_ != nullptr ? node_->now() : Instant(); }
  std::uint64_t random();
  template <class Fact>
  void record(const Fact& fact) {
    if (node_ != nullptr) node_->record(fact);
  }

  /// What is committed and visible.
  const Catalog& catalog() const;
  Oid new_oid();
  const Settings& settings() const { return settings_; }
  /// Open sessions follow, except where they have their own values.
  void configure(SettingValues values);
  Storage& storage() const { return *storage_; }

  /// Blocks until `condition` holds or `timeout` has passed; whether it holds.
  bool wait(std::string_view what, const std::function<bool()>& condition,
            Duration timeout = Duration::max());
  /// Wakes the waiters whose conditions hold.
  void notify();

  /// Null in an engine that is not part of an Instance.
  ServerFunctions* functions = nullptr;
  /// Null without a node.
  std::shared_ptr<database::StatementFaults> statement_faults;

 private:
  struct Waiter;

  sim::Node* node_;
  int major_version_;
  std::uint64_t draws_ = 0;
  Settings settings_;
  std::vector<Waiter*> waiters_;
  std::unique_ptr<Storage> storage_;
};

}  // namespace logquake::postgres
