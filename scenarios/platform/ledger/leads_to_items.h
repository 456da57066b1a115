// Reads one end of a `leads-to`: the records of a topic, the rows of a table, or HTTP requests.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "scenarios/platform/ledger/leads_to_flow.h"

namespace logquake::scenario::ledger {

struct LeadsToItems {
  struct Item {
    std::optional<std::string> text;  // nothing: it lacks what `match` names
    sim::EventId fact{};
    Instant at{};
    bool is_promised = true;  // acknowledged, or committed
    const RecordFates* fates = nullptr;
    RecordNumber record = no_record;
  };

  std::vector<Item> items{};  // in the order in which they were written
  /// Records that were written and do not count, by their text: aborted ones, and lost outputs.
  std::map<std::string, Outcome> discarded{};
  std::optional<Outcome> lost_commits{};  // of the table's server
  std::string absent{};                   // "there is no table shop.orders"
  std::string not_checked{};
};

LeadsToItems items_of(const LeadsTo::End& end, bool is_input, const LeadsToSources& sources);

}  // namespace logquake::scenario::ledger
