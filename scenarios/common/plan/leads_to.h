// A user's own end-to-end invariant: every acknowledged input is in that table or topic.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "harness/document/table_reader.h"
#include "harness/scenario/choice.h"
#include "scenarios/common/plan/item_filter.h"
#include "sim/base/phrase.h"
#include "sim/base/result.h"

namespace logquake::scenario::ledger {

/// The name of the checker, and of the action by which `ctl` adds one to a served session.
inline constexpr std::string_view leads_to_name = "leads-to";

struct LeadsTo {
  struct End {
    std::string name;
    bool is_table = false;
    /// Of a table a column, or empty for its primary key. Otherwise a part: "key", "value.order.id",
    /// "header.trace-id".
    std::string match{};
    /// As an input, the requests of `http` workloads to the program `name`. As an output, those of
    /// programs to that stub or program.
    bool is_http = false;
    ItemFilter filter{};
    /// Tried where an output lacks `match`: a dead letter is usually a copy of its input.
    std::string fallback_match{};

    bool is_topic() const { return !is_table && !is_http; }
  };
  enum class Times : std::uint8_t { at_least_once, once, at_most_once };

  End from;
  std::vector<End> to;  // each input must reach one of them; the first is its usual target
  Times times = Times::at_least_once;
  std::optional<Duration> within{};
  bool in_order = false;
  Place place_of_to{};

  Phrase from_text() const;
  /// "topic invoices or topic orders.DLT".
  Phrase to_text() const;
  bool names_topic(const std::string& topic) const;
};

/// "table shop.orders", "HTTP service payments".
Phrase target_text(const LeadsTo::End& end);

std::vector<KeyChoice> leads_to_keys();
/// A name that begins with one of `databases` and a dot is a table, unless "topic=" is before it.
LeadsTo read_leads_to(TableReader& parameters, const std::vector<std::string>& databases);
/// The same from words: "from=orders to=shop.orders match=value:id times=once".
/// Errors: not_found, with what was expected.
Result<LeadsTo> parse_leads_to(std::string_view words, const std::vector<std::string>& databases);

}  // namespace logquake::scenario::ledger
