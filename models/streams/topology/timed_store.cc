#include "models/streams/topology/timed_store.h"

#include <algorithm>
#include <cstdint>
#include <limits>
#include <optional>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::streams {
namespace {

constexpr std::size_t digits = 19;
constexpr std::size_t suffix_size = 2 * (digits + 1);  // "@TIME/SECOND"
constexpr Timestamp end_of_time = std::numeric_limits<Timestamp>::max();
// A version may be a deletion, which has to be kept as well.
constexpr char deleted_mark = '-';
constexpr char present_mark = '+';

std::string stored_key(const std::string& key, Timestamp time, std::int64_t second) {
  return key + '@' + sortable(time) + '/' + sortable(second);
}

TimedStore::Entry entry_of(std::string_view stored, const Stamped& content) {
  return {std::string(stored.substr(0, stored.size() - suffix_size)), time_in(stored),
          parse_number<std::int64_t>(stored.substr(stored.size() - digits)).value_or(0), content};
}

}  // namespace

std::string sortable(std::int64_t number) { return format("{:019}", number); }

Timestamp time_in(std::string_view stored_key) {
  if (stored_key.size() < suffix_size) return unknown_time;
  return parse_number<Timestamp>(stored_key.substr(stored_key.size() - suffix_size + 1, digits))
      .value_or(unknown_time);
}

void TimedStore::put(const std::string& key, Timestamp time, std::int64_t second, const Data& value,
                     Timestamp timestamp) {
  if (store_.observe(time)) store_.put(stored_key(key, time, second), value, timestamp);
}

void TimedStore::add(const std::string& key, Timestamp time, const std::string& value) {
  const auto same = between(key, time, time);
  put(key, time, same.empty() ? 0 : same.back().second + 1, value, time);
}

Timestamp TimedStore::first_visible() const {
  const auto& spec = store_.spec();
  const bool shows_more = spec.is_time_ordered && spec.kind == StoreKind::window;
  return store_.observed_time() - spec.retention + (shows_more ? 0 : 1);
}

std::vector<TimedStore::Entry> TimedStore::between(const std::string& key, Timestamp from,
                                                   Timestamp to) const {
  std::vector<Entry> found;
  if (to < 0) return found;
  const auto last = stored_key(key, to, end_of_time);
  const auto& all = store_.all();
  for (auto at = all.lower_bound(stored_key(key, std::max<Timestamp>(from, 0), 0));
       at != all.end() && at->first <= last; ++at) {
    if (at->first.size() == last.size()) found.push_back(entry_of(at->first, at->second));
  }
  return found;
}

std::vector<TimedStore::Entry> TimedStore::fetch(const std::string& key, Timestamp from,
                                                 Timestamp to) const {
  return between(key, std::max(from, first_visible()), to);
}

std::vector<TimedStore::Entry> TimedStore::fetch_all(Timestamp from, Timestamp to) const {
  if (store_.spec().kind == StoreKind::window) from = std::max(from, first_visible());
  std::vector<Entry> found;
  for (const auto& [stored, content] : store_.all()) {
    const auto time = time_in(stored);
    if (time >= std::max<Timestamp>(from, 0) && time <= to)
      found.push_back(entry_of(stored, content));
  }
  std::sort(found.begin(), found.end(), [](const Entry& left, const Entry& right) {
    return std::tie(left.time, left.second, left.key) <
           std::tie(right.time, right.second, right.key);
  });
  return found;
}

TimedStore::Version TimedStore::put_version(const std::string& key, const Data& value,
                                            Timestamp timestamp) {
  if (timestamp < store_.observed_time() - store_.spec().retention) return Version::expired;
  const bool is_latest = between(key, timestamp + 1, end_of_time).empty();
  put(key, timestamp, 0, value ? present_mark + *value : std::string(1, deleted_mark), timestamp);
  return is_latest ? Version::latest : Version::older;
}

std::optional<Stamped> TimedStore::version(const std::string& key,
                                           std::optional<Timestamp> as_of) const {
  const auto time = as_of.value_or(end_of_time);
  // Beyond the history only the latest version is known.
  const bool is_forgotten = time < store_.observed_time() - store_.spec().retention;
  const auto versions = between(key, 0, is_forgotten ? end_of_time : time);
  if (versions.empty() || versions.back().time > time) return std::nullopt;
  const auto& found = versions.back().content;
  if (!found.value.starts_with(present_mark)) return std::nullopt;
  return Stamped{found.value.substr(1), found.timestamp};
}

}  // namespace logquake::streams
