// Reads one end of a `leads-to`: the records of a topic, the rows of a table, or HTTP requests.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "scenarios/platform/ledger/leads_to_flow.h"
#include "sim/base/phrase.h"

namespace logquake::scenario::ledger {

struct LeadsToItems {
  struct Item {
    std::optional<std::string> text;  // nothing: it lacks what `match` names
    sim::EventId fact{};
    Instant at{};
    bool is_promised = true;  // acknowledged, or committed
    const RecordFates* fates = nullptr;
    RecordNumber record = no_record;
    std::size_t target = 0;       // of an output: its place in `to`
    bool is_excluded = false;     // by `where`
    Phrase unreadable{};          // see ItemPart
    std::uint64_t digest = 0;     // of the value, where there is no text
    bool was_unanswered = false;  // a request whose response was dropped
    bool has_exact_time = true;   // false: `at` is when it was first fetched from a real broker
  };

  std::vector<Item> items{};  // in the order in which they were written
  /// Records that were written and do not count, by their text: aborted ones, and lost outputs.
  std::map<std::string, Outcome> discarded{};
  std::map<std::string, Outcome> failures{};  // the last send or request that got an error
  /// Requests that may have been executed: the program that got them gave no response.
  std::set<std::string> unanswered{};
  std::map<std::string, Outcome> lost_commits{};  // rows that their server has lost, by their text
  std::map<std::string, std::string>
      unmet{};      // the `output_where` that an output fails, by its text
  Phrase absent{};  // "there is no table shop.orders"
  Phrase not_checked{};
};

LeadsToItems inputs_of(const LeadsTo& leads, const LeadsToSources& sources);
/// Of all targets together.
LeadsToItems outputs_of(const LeadsTo& leads, const LeadsToSources& sources);

}  // namespace logquake::scenario::ledger
