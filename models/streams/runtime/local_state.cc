#include "models/streams/runtime/local_state.h"

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>

#include "models/client/facts.h"
#include "models/streams/facts.h"
#include "sim/base/describe.h"
#include "sim/base/format.h"
#include "sim/base/hash.h"
#include "sim/base/packing.h"
#include "sim/disk/disk.h"

namespace logquake::streams {
namespace {

struct Checkpoint {
  TaskId task;
  LocalState::Offsets offsets;
  std::map<std::string, StateStore::Entries> stores;
  LOGQUAKE_FIELDS(task, offsets, stores);
};

std::string folder_of(const Instance& instance) {
  return "kafka-streams/" + instance.config.application_id;
}

std::string checkpoint_path(const Instance& instance, TaskId task) {
  return format("{}/{}/.checkpoint", folder_of(instance), task);
}

std::optional<Checkpoint> read_checkpoint(Instance& instance, const std::string& path) {
  const auto file = instance.node.disk().open(path, sim::Open::existing);
  if (!file) return std::nullopt;
  const auto bytes = file->read_all();
  const auto sealed =
      bytes ? unpacked<std::map<std::uint64_t, std::string>>(text_of(*bytes)) : std::nullopt;
  if (!sealed || sealed->empty() || sealed->begin()->first != hash64(sealed->begin()->second))
    return std::nullopt;
  return unpacked<Checkpoint>(sealed->begin()->second);
}

std::int64_t sum_of(const LocalState::Offsets& offsets) {
  std::int64_t sum = 0;
  for (const auto& [store, offset] : offsets) sum += offset;
  return sum;
}

}  // namespace

LocalState::LocalState(Instance& instance, TaskId task) : instance_(instance), task_(task) {
  wipe();
  auto checkpoint = read_checkpoint(instance, checkpoint_path(instance, task));
  if (!checkpoint) return;
  for (auto& [name, entries] : checkpoint->stores) {
    const auto store = stores_.find(name);
    if (store == stores_.end()) continue;  // of another topology
    store->second.load(std::move(entries));
    if (offsets_->contains(name)) (*offsets_)[name] = checkpoint->offsets[name];
  }
  checkpointed_ = offset_sum();
}

std::map<TaskId, std::int64_t> LocalState::on_disk(Instance& instance) {
  std::map<TaskId, std::int64_t> sums;
  for (const auto& path : instance.node.disk().list(folder_of(instance))) {
    if (!path.ends_with(".checkpoint")) continue;
    if (const auto checkpoint = read_checkpoint(instance, path))
      sums[checkpoint->task] = sum_of(checkpoint->offsets);
  }
  return sums;
}

void LocalState::wipe() {
  stores_.clear();
  for (const auto& name : instance_.parts.at(static_cast<std::size_t>(task_.sub_topology)).stores)
    stores_.try_emplace(name, instance_.topology.stores().at(name));
  for (const auto& name : instance_.logged_stores(task_)) (*offsets_)[name] = 0;
}

Stores LocalState::stores() {
  Stores all;
  for (auto& [name, store] : instance_.global_stores) all[name] = &store;
  for (auto& [name, store] : stores_) all[name] = &store;
  return all;
}

std::int64_t LocalState::offset_sum() const { return sum_of(*offsets_); }

void LocalState::restore(const std::string& store, const kafka::ConsumerRecord& record,
                         bool skips) {
  const auto& change = record.record;
  if (change.key && !skips) {
    stores_.at(store).restore(std::string(text_of(*change.key)),
                              change.value ? Data(text_of(*change.value)) : std::nullopt,
                              change.timestamp);
  }
  (*offsets_)[store] = record.offset.value() + 1;
  ++restored_;
}

void LocalState::tell(std::int64_t life) const {
  for (const auto& store : contents(life)) instance_.node.record(store);
}

std::vector<StoreRestored> LocalState::contents(std::int64_t life) const {
  std::vector<StoreRestored> all;
  for (const auto& [name, offset] : *offsets_) {
    const auto& store = stores_.at(name);
    std::uint64_t digest = 0;
    if (store.spec().kind == StoreKind::key_value) {
      digest = 1;
      for (const auto& [key, entry] : store.all()) {
        digest += digest_of_entry(kafka::client::digest_of(to_bytes(key)),
                                  kafka::client::digest_of(to_bytes(entry.value)));
      }
    }
    all.push_back(
        {life, instance_.changelog_of(name, task_), offset, static_cast<std::int64_t>(digest)});
  }
  return all;
}

void LocalState::checkpoint(bool always) {
  constexpr std::int64_t often_enough = 10'000;  // S-EOS-1
  if (stores_.empty() || (!always && offset_sum() - checkpointed_ <= often_enough)) return;
  Checkpoint checkpoint{task_};
  for (const auto& [name, store] : stores_) {
    if (!store.spec().is_persistent) continue;
    checkpoint.stores[name] = store.all();
    if (offsets_->contains(name)) checkpoint.offsets[name] = offsets_->at(name);
  }
  const auto text = packed(checkpoint);
  const auto path = checkpoint_path(instance_, task_);
  auto& disk = instance_.node.disk();
  auto file = disk.open(path + ".tmp", sim::Open::create);
  if (file && file->truncate(0) &&
      file->append(view_of(packed(std::map<std::uint64_t, std::string>{{hash64(text), text}}))) &&
      file->sync() && disk.rename(path + ".tmp", path))
    checkpointed_ = offset_sum();
}

void LocalState::delete_checkpoint() {
  (void)instance_.node.disk().remove(checkpoint_path(instance_, task_));
}

}  // namespace logquake::streams
