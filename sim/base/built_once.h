// Constant tables that cannot be constexpr, such as a connector's setting definitions.
#pragma once

namespace logquake {

/// The result of `Build`, computed at the first call. `Build` takes no arguments and the result is
/// const, so nothing can pass from one run to the next. `Build` must not block.
template <auto Build>
const auto& built_once() {
  static const auto table = Build();
  return table;
}

}  // namespace logquake
