// What checkers know of each transaction: every server's fact about one asks for it.
#pragma once

#include <cstddef>
#include <unordered_map>

#include "models/quorum/wire/ids.h"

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

}  // namespace logquake::scenario
