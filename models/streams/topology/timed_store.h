// Window, session and versioned stores: keys with a time behind them. Source: S-STO-7, S-JOI-8.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "models/streams/topology/record.h"
#include "models/streams/topology/state_store.h"

namespace logquake::streams {

/// A number in so many digits that the order of texts is that of numbers.
std::string sortable(std::int64_t number);
/// The time in a key that a TimedStore made.
Timestamp time_in(std::string_view stored_key);

/// Lends itself the store.
class TimedStore {
 public:
  struct Entry {
    std::string key{};
    Timestamp time = 0;       // a window's start, a session's end, a record's own
    std::int64_t second = 0;  // a session's start; which of the records of one time
    Stamped content{};
  };

  explicit TimedStore(StateStore& store) : store_(store) {}

  /// Without a value it deletes.
  void put(const std::string& key, Timestamp time, std::int64_t second, const Data& value,
           Timestamp timestamp);
  /// Beside what has that key and time already.
  void add(const std::string& key, Timestamp time, const std::string& value);
  /// What retention has not hidden, both bounds included, by time.
  std::vector<Entry> fetch(const std::string& key, Timestamp from, Timestamp to) const;
  /// The same of all keys, by time and then by key.
  std::vector<Entry> fetch_all(Timestamp from, Timestamp to) const;

  enum class Version : std::uint8_t { latest, older, expired };
  Version put_version(const std::string& key, const Data& value, Timestamp timestamp);
  /// As of that time; without one the latest.
  std::optional<Stamped> version(const std::string& key, std::optional<Timestamp> as_of) const;

 private:
  Timestamp first_visible() const;
  std::vector<Entry> between(const std::string& key, Timestamp from, Timestamp to) const;

  StateStore& store_;
};

}  // namespace logquake::streams
