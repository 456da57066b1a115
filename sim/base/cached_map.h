// A std::map that remembers where it found recent keys. Checkers look up the same few partitions
// for every trace event: this costs one comparison instead of a walk down the tree.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <string_view>
#include <tuple>
#include <utility>

#include "sim/base/hot.h"
#include "sim/base/same_text.h"

namespace logquake {
namespace detail {

/// Cheap rather than good: names mostly differ at their end ("orders-0", "orders-1"), and a
/// collision only costs the usual search.
template <class Key>
[[gnu::always_inline]] inline std::size_t cache_hint(const Key& key) {
  if constexpr (std::is_convertible_v<Key, std::string_view>) {
    const std::string_view name = key;
    return name.empty() ? 0 : name.size() * 5 + static_cast<unsigned char>(name.back());
  } else if constexpr (std::is_integral_v<Key> || std::is_enum_v<Key>) {
    return static_cast<std::size_t>(key);
  } else if constexpr (requires { key.value(); }) {
    return static_cast<std::size_t>(key.value());
  } else if constexpr (requires { std::tuple_size<Key>::value; }) {
    return cache_hint(std::get<0>(key)) + cache_hint(std::get<1>(key)) * 7;
  } else {
    const auto& [name, number] = key;  // a topic partition or an address
    return cache_hint(name) * 7 + cache_hint(number);
  }
}

template <class Key, class Probe>
[[gnu::always_inline]] inline bool is_same_key(const Key& key, const Probe& probe) {
  if constexpr (std::is_convertible_v<Key, std::string_view>) {
    return same_text(key, probe);
  } else if constexpr (requires { key.second; }) {
    return is_same_key(key.second, std::get<1>(probe)) &&
           is_same_key(key.first, std::get<0>(probe));
  } else {
    return key == probe;
  }
}

}  // namespace detail

/// Order and iterator validity are those of std::map. The base is private so that nothing can erase
/// an entry without clearing the cache.
template <class Key, class Value, class Less = std::less<Key>>
class CachedMap : private std::map<Key, Value, Less> {
  using Map = std::map<Key, Value, Less>;

 public:
  using Map::begin, Map::end, Map::empty, Map::size;
  using Map::emplace, Map::insert_or_assign;
  using typename Map::iterator, typename Map::const_iterator, typename Map::value_type;

  const Map& entries() const { return *this; }

  template <class Probe = Key>
  iterator find(const Probe& key) {
    return search(key);
  }
  template <class Probe = Key>
  const_iterator find(const Probe& key) const {
    return search(key);
  }
  bool contains(const Key& key) const { return search(key) != end(); }
  iterator lower_bound(const Key& key) { return is_cached(key) ? cached(key) : first_from(key); }
  const_iterator lower_bound(const Key& key) const {
    return const_cast<CachedMap&>(*this).lower_bound(key);
  }
  iterator upper_bound(const Key& key) {
    const auto at = lower_bound(key);
    return at != end() && at->first == key ? std::next(at) : at;
  }
  const_iterator upper_bound(const Key& key) const {
    return const_cast<CachedMap&>(*this).upper_bound(key);
  }

  template <class... Arguments>
  std::pair<iterator, bool> try_emplace(const Key& key, Arguments&&... arguments) {
    if (is_cached(key)) return {cached(key), false};
    const auto at = first_from(key);
    if (at != end() && at->first == key) return {remember(at), false};
    return {
        remember(Map::emplace_hint(at, std::piecewise_construct, std::tie(key),
                                   std::forward_as_tuple(std::forward<Arguments>(arguments)...))),
        true};
  }
  Value& operator[](const Key& key) {
    return is_cached(key) ? cached(key)->second : find_or_add(key);
  }
  /// As `[{parts...}]` for a pair or tuple as the key, but a hit copies no strings.
  template <class... Parts>
  Value& of(const Parts&... parts) {
    const auto probe = std::tie(parts...);
    return is_cached(probe) ? cached(probe)->second : find_or_add(parts...);
  }
  Value& at(const Key& key) {
    const auto found = search(key);
    return found != end() ? found->second : Map::at(key);
  }
  const Value& at(const Key& key) const { return const_cast<CachedMap&>(*this).at(key); }

  /// As `find({parts...})`, but a hit copies no strings.
  template <class... Parts>
  iterator find_of(const Parts&... parts) {
    const auto probe = std::tie(parts...);
    return is_cached(probe) ? cached(probe) : search_tree(Key(parts...));
  }
  template <class KeyOrIterator = Key>
  auto erase(const KeyOrIterator& which) {
    cache_.used = 0;
    return Map::erase(which);
  }
  void clear() {
    cache_.used = 0;
    Map::clear();
  }
  template <class Predicate>
  friend void erase_if(CachedMap& map, Predicate is_erased) {
    for (auto at = map.begin(); at != map.end();)
      at = is_erased(*at) ? map.erase(at) : std::next(at);
  }

 private:
  /// Never copied or moved along: its iterators point into one map.
  struct Cache {
    Cache() = default;
    Cache(const Cache&) {}
    Cache(Cache&& other) noexcept { other.used = 0; }
    Cache& operator=(Cache) noexcept {
      used = 0;
      return *this;
    }

    std::uint32_t used = 0;  // one bit per slot
    iterator latest{};       // valid if any slot is used
    std::array<iterator, 32> slots{};
  };

  template <class Probe>
  [[gnu::always_inline]] std::size_t slot_of(const Probe& key) const {
    return detail::cache_hint(key) % cache_.slots.size();
  }
  template <class Probe>
  [[gnu::always_inline]] iterator cached(const Probe& key) const {
    return cache_.slots[slot_of(key)];
  }
  template <class Probe>
  [[gnu::always_inline]] bool is_cached(const Probe& key) const {
    return (cache_.used >> slot_of(key) & 1U) != 0 && detail::is_same_key(cached(key)->first, key);
  }
  iterator remember(iterator at) const {
    cache_.used |= 1U << slot_of(at->first);
    return cache_.latest = cache_.slots[slot_of(at->first)] = at;
  }

  // New offsets and row keys mostly come after all others, which one comparison shows.
  template <class Probe>
  iterator first_from(const Probe& key) const {
    auto& map = const_cast<Map&>(entries());
    if constexpr (!std::is_trivially_copyable_v<Key>) {
      // Row keys are text: "1235" is not last, as it sorts before "999", but it follows "1234".
      if (cache_.used != 0 && Less()(cache_.latest->first, key)) {
        if (cache_.latest == std::prev(map.end())) return map.end();  // next() would climb the tree

        const auto next = std::next(cache_.latest);
        if (next == map.end() || !Less()(next->first, key)) return next;
      }
    }
    return map.empty() || Less()(map.rbegin()->first, key) ? map.end() : map.lower_bound(key);
  }
  template <class Probe>
  iterator search(const Probe& key) const {
    return is_cached(key) ? cached(key) : search_tree(key);
  }
  // Misses are not inlined, so that a hit needs no stack frame.
  template <class... Parts>
  LOGQUAKE_HOT Value& find_or_add(const Parts&... parts) {
    if constexpr (sizeof...(Parts) == 1) {
      return try_emplace(parts...).first->second;
    } else {
      return try_emplace(Key(parts...)).first->second;
    }
  }
  template <class Probe>
  LOGQUAKE_HOT iterator search_tree(const Probe& key) const {
    const auto at = first_from(key);
    return at != end() && at->first == key ? remember(at) : const_cast<Map&>(entries()).end();
  }

  mutable Cache cache_;
};

}  // namespace logquake
