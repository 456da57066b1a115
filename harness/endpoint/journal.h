// All that came into a served platform from outside, each with its simulated instant. Its text is
// described in docs/real-clients.md.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "harness/document/problems.h"
#include "harness/document/table_reader.h"
#include "sim/base/time.h"

namespace logquake::scenario {

struct JournalEntry {
  enum class Kind : std::uint8_t {
    opens,   // `connection` to `door`; `text` is the host that it has dialled
    sends,   // the bytes of `text`
    reads,   // a window's worth of answers: see Visitors
    closes,  // it sends no more
    fault,   // `text` is its words
    ends,    // the session; `text` says why where it was cut short
  };
  Duration at{};  // since the platform was ready
  Kind kind{};
  std::int64_t connection = 0;
  std::string door{};
  std::string text{};
  bool operator==(const JournalEntry&) const = default;
};

struct Journal {
  std::uint64_t seed = 1;
  WallTime clock{};  // what the machines' clocks showed when they were switched on
  std::vector<JournalEntry> entries{};
  /// Of the session's run; nothing where that came to no end, or went on beyond the journal's.
  std::optional<std::uint64_t> fingerprint{};
  bool operator==(const Journal&) const = default;
};

std::string text_of_journal(const Journal& journal);
/// What may be appended to such a text, each with its line break.
std::string journal_line(const JournalEntry& entry);
std::string fingerprint_line(std::uint64_t fingerprint);

/// Tells each line that is wrong, or with which `trouble_with` has any. A last line without its line
/// break is one that a dying process has left, and is passed over with a notice.
Journal read_journal(const PlacedText& text, Problems& problems,
                     const std::function<std::string(const JournalEntry&)>& trouble_with);

}  // namespace logquake::scenario
