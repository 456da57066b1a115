// What checkers know of each transaction: every server's fact about one asks for it.
#pragma once

#include <cstddef>
#include <iterator>
#include <map>
#include <unordered_map>

#include "models/zookeeper/wire/ids.h"

namespace logquake::scenario {

struct ZxidHash {
  std::size_t operator()(zookeeper::Zxid zxid) const noexcept {
    return static_cast<std::size_t>(zxid.value());
  }
};

/// Has no order: no finding may follow from walking it.
template <class Value>
using ByZxid = std::unordered_map<zookeeper::Zxid, Value, ZxidHash>;

template <class Value>
void erase_above(zookeeper::Zxid last, ByZxid<Value>& values) {
  std::erase_if(values, [last](const auto& entry) { return entry.first > last; });
}

/// How many went.
template <class Value>
std::size_t erase_below(zookeeper::Zxid first, ByZxid<Value>& values) {
  return std::erase_if(values, [first](const auto& entry) { return entry.first < first; });
}

/// Keeps the last one below: whoever loses what is forgotten loses that one too.
template <class Value>
std::size_t erase_below(zookeeper::Zxid first, std::map<zookeeper::Zxid, Value>& values) {
  const auto before = values.size();
  const auto kept = values.lower_bound(first);
  if (kept != values.begin()) values.erase(values.begin(), std::prev(kept));
  return before - values.size();
}

}  // namespace logquake::scenario
