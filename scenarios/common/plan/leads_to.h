// A user's own end-to-end invariant: every acknowledged input is in that table or topic.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "harness/document/table_reader.h"
#include "harness/scenario/choice.h"
#include "sim/base/result.h"

namespace logquake::scenario::ledger {

/// The name of the checker, and of the action by which `ctl` adds one to a served session.
inline constexpr std::string_view leads_to_name = "leads-to";

struct LeadsTo {
  struct End {
    std::string name;
    bool is_table = false;
    /// Of a table a column, or empty for its primary key. Of a topic "key", "value", or a path into
    /// their JSON: "value.order.id".
    std::string match{};
    bool is_http = false;  // the requests of `http` workloads to the program `name`

    std::string text() const {
      if (is_http) return "HTTP clients of " + name;
      return (is_table ? "table " : "topic ") + name;
    }
  };
  enum class Times : std::uint8_t { at_least_once, once, at_most_once };

  End from;
  End to;
  Times times = Times::at_least_once;
  std::optional<Duration> within{};
  bool in_order = false;
};

std::vector<KeyChoice> leads_to_keys();
/// A name that begins with one of `databases` and a dot is a table, unless "topic=" is before it.
LeadsTo read_leads_to(TableReader& parameters, const std::vector<std::string>& databases);
/// The same from words: "from=orders to=shop.orders match=value:id times=once".
/// Errors: not_found, with what was expected.
Result<LeadsTo> parse_leads_to(std::string_view words, const std::vector<std::string>& databases);

}  // namespace logquake::scenario::ledger
