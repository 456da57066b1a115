// One copy of each name, for checkers that would otherwise store it with every record.
#pragma once

#include <string>
#include <string_view>
#include <variant>

#include "sim/base/cached_map.h"

namespace logquake {

/// Equal names get the same address, which is valid as long as this object. Addresses differ
/// between runs, so no output may depend on their order.
class InternedNames {
 public:
  InternedNames() = default;
  InternedNames(const InternedNames&) = delete;
  InternedNames& operator=(const InternedNames&) = delete;

  const std::string* of(std::string_view name) {
    const auto known = names_.find(name);
    return &(known != names_.end() ? known : names_.try_emplace(std::string(name)).first)->first;
  }

 private:
  CachedMap<std::string, std::monostate, std::less<>> names_;
};

}  // namespace logquake
