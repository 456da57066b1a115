// A sorted vector for keys that mostly arrive in order and are looked up soon after, as offsets
// are.
#pragma once

#include <algorithm>
#include <map>
#include <utility>
#include <vector>

namespace logquake {

/// A part of std::map's interface. Any insertion or erasure invalidates iterators and references,
/// and takes time in proportion to the entries after it: erase ranges, not single entries in a
/// loop.
template <class Key, class Value>
class TailMap : private std::vector<std::pair<Key, Value>> {
  using Entries = std::vector<std::pair<Key, Value>>;

 public:
  using Entries::begin, Entries::end, Entries::empty, Entries::size, Entries::erase;
  using typename Entries::iterator, typename Entries::const_iterator;

  iterator lower_bound(Key key) {
    auto at = end();
    for (int steps = 0; steps < 4; ++steps, --at) {
      if (at == begin() || at[-1].first < key) return at;
    }
    return std::partition_point(begin(), at,
                                [key](const auto& entry) { return entry.first < key; });
  }
  iterator upper_bound(Key key) {
    const auto at = lower_bound(key);
    return at != end() && at->first == key ? at + 1 : at;
  }
  iterator find(Key key) {
    const auto at = lower_bound(key);
    return at != end() && at->first == key ? at : end();
  }
  const_iterator find(Key key) const { return const_cast<TailMap&>(*this).find(key); }

  std::pair<iterator, bool> try_emplace(Key key, const Value& value = {}) {
    const auto at = lower_bound(key);
    if (at == end()) {
      Entries::emplace_back(key, value);
      return {end() - 1, true};
    }
    if (at->first == key) return {at, false};
    return {Entries::emplace(at, key, value), true};
  }
  Value& operator[](Key key) {
    if (!empty() && !(Entries::back().first < key)) return try_emplace(key).first->second;
    auto& added = Entries::emplace_back();
    added.first = key;
    return added.second;
  }
};

}  // namespace logquake
