// A std::map that remembers where it found recent keys. Checkers look up the same few partition
// names for every trace event: this costs one comparison instead of a walk down the tree.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <string_view>
#include <tuple>
#include <utility>

namespace logquake {
namespace detail {

/// Cheap rather than good: names mostly differ at their end ("orders-0", "orders-1"), and a
/// collision only costs the usual search.
template <class Key>
[[gnu::always_inline]] inline std::size_t cache_hint(const Key& key) {
  if constexpr (std::is_convertible_v<Key, std::string_view>) {
    const std::string_view name = key;
    return name.empty() ? 0 : name.size() * 5 + static_cast<unsigned char>(name.back());
  } else if constexpr (std::is_integral_v<Key>) {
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

}  // namespace detail

/// Order and iterator validity are those of std::map. The base is private so that nothing can erase
/// an entry without clearing the cache.
template <class Key, class Value, class Less = std::less<Key>>
class CachedMap : private std::map<Key, Value, Less> {
  using Map = std::map<Key, Value, Less>;

 public:
  using Map::begin, Map::end, Map::empty, Map::size, Map::lower_bound, Map::upper_bound;
  using Map::emplace, Map::try_emplace, Map::insert_or_assign;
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
  Value& operator[](const Key& key) {
    const auto found = search(key);
    return found != end() ? found->second : Map::operator[](key);
  }
  Value& at(const Key& key) {
    const auto found = search(key);
    return found != end() ? found->second : Map::at(key);
  }
  const Value& at(const Key& key) const { return const_cast<CachedMap&>(*this).at(key); }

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
    std::array<iterator, 32> slots{};
  };

  template <class Probe>
  iterator search(const Probe& key) const {
    const auto slot = detail::cache_hint(key) % cache_.slots.size();
    if ((cache_.used >> slot & 1U) != 0 && cache_.slots[slot]->first == key)
      return cache_.slots[slot];
    const auto found = const_cast<Map&>(entries()).find(key);
    if (found != end()) {
      cache_.slots[slot] = found;
      cache_.used |= 1U << slot;
    }
    return found;
  }

  mutable Cache cache_;
};

}  // namespace logquake
