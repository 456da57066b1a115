// The state of one task under one name, with the record cache before it. Source: S-STO-1 to
// S-STO-7.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <utility>

#include "models/streams/topology/record.h"
#include "sim/base/describe.h"

namespace logquake::streams {

enum class StoreKind : std::uint8_t { key_value, window, session, versioned };

struct StoreSpec {
  std::string name{};
  StoreKind kind = StoreKind::key_value;
  Timestamp retention = 0;    // of windows and sessions; the history of a versioned store
  bool is_persistent = true;  // false: restored from the changelog's beginning at every start
  bool is_logged = true;
  bool is_cached = false;
  bool logs_at_commit = false;   // whatever the size of the cache, as the buffer of suppress()
  bool is_time_ordered = false;  // for final results: it shows one millisecond more
  std::string global_topic{};    // of a global store, which all tasks of an instance share
};

struct Stamped {
  std::string value{};
  Timestamp timestamp = 0;
  LOGQUAKE_FIELDS(value, timestamp);
};

/// Ordered keys with values. What has times in its keys is read through TimedStore.
class StateStore {
 public:
  using Entries = std::map<std::string, Stamped>;
  /// Told of what goes to the changelog.
  using Log = std::function<void(const std::string& key, const Data& value, Timestamp)>;

  /// What the cache has held back of one key.
  struct Update {
    std::string key{};
    Data prior{};  // before the first of the merged updates
    Timestamp timestamp = 0;
    std::optional<Record> result{};  // to be forwarded
    std::size_t node = 0;            // from there
    bool sends_old = false;
  };

  explicit StateStore(StoreSpec spec) : spec_(std::move(spec)) {}

  std::optional<Stamped> get(const std::string& key) const;
  /// Without a value it deletes.
  void put(const std::string& key, const Data& value, Timestamp timestamp);
  const Entries& all() const { return entries_; }
  const StoreSpec& spec() const { return spec_; }

  // ---- for the task ----
  void attach(Log log, bool has_cache);
  bool holds_back() const { return holds_back_; }
  /// `result` tells of the last put(), and waits with it.
  void hold_result(Record result, std::size_t node, bool sends_old);
  /// Logs the oldest update that is held back, and returns it.
  std::optional<Update> release();
  std::int64_t held_bytes() const { return held_bytes_; }

  /// A record of the changelog.
  void restore(const std::string& key, const Data& value, Timestamp timestamp);
  /// What a checkpoint had. The newest time is unknown then (S-STO-7).
  void load(Entries entries) { entries_ = std::move(entries); }

  /// The newest time in a key of this life.
  Timestamp observed_time() const { return observed_time_; }
  /// Takes a time in, drops the segments that expire by it, and says whether its own is still live.
  bool observe(Timestamp time);

 private:
  void write(const std::string& key, const Data& value, Timestamp timestamp);

  StoreSpec spec_;
  Entries entries_;
  Log log_;
  bool holds_back_ = false;
  std::map<std::int64_t, Update> held_;  // by their last put
  std::map<std::string, std::int64_t> held_at_;
  std::int64_t puts_ = 0;
  std::int64_t held_bytes_ = 0;
  Timestamp observed_time_ = unknown_time;
  Timestamp first_live_segment_ = 0;
};

}  // namespace logquake::streams
