#include "models/postgres/storage/engine.h"

#include "models/database/statement_faults.h"
#include "models/postgres/defects.h"
#include "models/postgres/storage/backend_state.h"
#include "sim/schedule/sync.h"

namespace logquake::postgres {

struct Engine::Waiter {
  const std::function<bool()>& condition;
  sim::Signal signal;
};

Engine::Engine(sim::Node* node, int major_version)
    : node_(node), major_version_(major_version), storage_(std::make_unique<Storage>()) {
  if (node != nullptr) statement_faults = database::StatementFaults::of(node->simulation());
  storage_->mistakes = {.commit_before_flush = has(commit_before_flush),
                        .visible_before_standby = has(visible_before_standby),
                        .standby_write_counts_as_flush = has(standby_write_counts_as_flush),
                        .sequence_not_logged_ahead = has(sequence_not_logged_ahead),
                        .decodes_unflushed_wal = has(decodes_unflushed_wal),
                        .streams_undone_changes = has(streams_undone_changes),
                        .slot_starts_mid_transaction = has(slot_starts_mid_transaction),
                        .removes_wal_by_unsaved_slot = has(removes_wal_by_unsaved_slot),
                        .ignores_absent_standby = has(ignores_absent_standby)};
  const DatabaseDefinition first{{ObjectKind::database, 5, "", "", "postgres"}};
  const SchemaDefinition schema{{ObjectKind::schema, 2200, "postgres", "", "public"}};
  storage_->catalog.set(first.oid, std::make_shared<DatabaseDefinition>(first),
                        ++storage_->catalog_versions);
  storage_->catalog.set(schema.oid, std::make_shared<SchemaDefinition>(schema),
                        ++storage_->catalog_versions);
  configure({});
}

Engine::~Engine() = default;

WallTime Engine::now() const {
  if (node_ == nullptr) return WallTime(1'704'067'200s);  // chosen: 2024-01-01
  return std::chrono::floor<std::chrono::microseconds>(node_->wall_clock());
}

std::uint64_t Engine::random() {
  return node_ != nullptr ? node_->random().next() : mix64(++draws_);
}

const Catalog& Engine::catalog() const { return storage_->catalog; }

Oid Engine::new_oid() { return storage_->next_oid++; }

void Engine::configure(SettingValues values) {
  settings_.values = std::move(values);
  settings_.values["server_version"] = format("{}.10", major_version_);
  settings_.values["server_version_num"] = format("{}0010", major_version_);
  for (Backend* backend : storage_->backends) merge_settings(*backend);
  notify();
}

bool Engine::wait(std::string_view what, const std::function<bool()>& condition, Duration timeout) {
  if (node_ == nullptr) return condition();
  Waiter waiter{condition, sim::Signal(*node_, what)};
  waiters_.push_back(&waiter);
  const AtScopeExit leave([&] { std::erase(waiters_, &waiter); });
  return waiter.signal.wait_until(std::cref(condition), timeout);
}

void Engine::notify() {
  if (waiters_.empty() || node_->is_current_task_dead()) return;
  for (Waiter* waiter : waiters_) {
    if (waiter->condition()) waiter->signal.notify_all();
  }
}

}  // namespace logquake::postgres
