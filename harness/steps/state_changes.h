// The logs and tables of a state, as changes to those that a client already has.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "harness/scenario/platform_state.h"

namespace logquake::scenario {

/// The new list is the first `head` items of `base`, then `items`, then the last `tail` of `base`.
template <class Item>
struct ListChange {
  std::string name{};  // "orders-0/broker-1", or a table's
  std::string base{};  // its own name, or that of a list which comes earlier in the same reply
  std::int64_t head = 0;
  std::int64_t tail = 0;
  std::vector<Item> items{};
  LOGQUAKE_FIELDS(name, base, head, tail, items);
};

struct StateChanges {
  std::vector<ListChange<PlatformState::LogRecord>> logs{};
  std::vector<ListChange<TableRow>> tables{};
  LOGQUAKE_FIELDS(logs, tables);
};

/// Remembers what one client has got.
class SentLists {
 public:
  /// Has an entry for each table and, `with_logs`, for each replica.
  StateChanges changes_to(const PlatformState& state, bool with_logs);

 private:
  std::map<std::string, std::vector<PlatformState::LogRecord>> logs_;
  std::map<std::string, std::vector<TableRow>> tables_;
};

/// Returns the state with empty logs and no tables.
PlatformState without_lists(const PlatformState& state);

}  // namespace logquake::scenario
