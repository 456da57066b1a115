// Conditions that select records, rows or requests: "value.type = paid", "amount >= 100".
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "harness/document/table_reader.h"
#include "sim/base/regex.h"

namespace logquake::scenario::ledger {

struct ItemFilter {
  struct Condition {
    std::string part;
    std::string relation;  // "=", "!=", "<", "<=", ">", ">=" or "~"
    std::string value;
    std::optional<Regex> regex{};
  };
  /// The text of a part or column; nothing where the item lacks it.
  using Parts = std::function<std::optional<std::string>(const std::string& part)>;

  std::vector<Condition> conditions{};  // all must hold

  /// A missing part satisfies only "!=".
  bool accepts(const Parts& parts) const;
  std::string text() const;
};

/// From one condition, a list of them, or a table of values that parts must equal.
ItemFilter read_item_filter(TableReader& table, std::string_view key);

}  // namespace logquake::scenario::ledger
