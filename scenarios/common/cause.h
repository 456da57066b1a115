// Causes of harm as values. Remedies and rules refer to entries, never to their wording.
#pragma once

#include <string>
#include <string_view>
#include <utility>

#include "harness/scenario/excuse.h"
#include "reports/flow.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {

/// An entry of the catalogue of causes: an excuse, or one of a system's `causes`.
struct CauseEntry {
  constexpr CauseEntry(std::string_view id, std::string_view words) : name(id), text(words) {}
  constexpr CauseEntry(const Excuse& excuse) : name(excuse.name), text(excuse.allowed_by) {}

  std::string_view name;  // "kafka.single-replica"
  std::string_view text;  // "replication.factor=1"
};

/// The cause of one harm, with the values of this run: "sync_binlog=100".
struct AllowedBy {
  AllowedBy() = default;
  AllowedBy(const CauseEntry& cause) : entry(cause.name), text(Phrase::translatable(cause.text)) {}
  AllowedBy(const Excuse& excuse) : AllowedBy(CauseEntry(excuse)) {}
  AllowedBy(const CauseEntry& cause, Phrase exact) : entry(cause.name), text(std::move(exact)) {}

  bool empty() const { return entry.empty(); }
  bool is(const CauseEntry& cause) const { return entry == cause.name; }
  bool operator==(const AllowedBy&) const = default;

  std::string_view entry;
  Phrase text;
};

namespace causes {

inline constexpr CauseEntry none{"", ""};  // the harm is unexplained
inline constexpr CauseEntry run_ended{"run.ended-first", "the run ended first"};
inline constexpr CauseEntry unknown{"run.unknown", "cause unknown"};
inline constexpr CauseEntry link_error{"run.link-error", "an error of the link"};
inline constexpr CauseEntry slow_link{"run.slow-link", "a link that is slower than its input"};
inline constexpr CauseEntry application{"run.application", report::by_application};
inline constexpr CauseEntry no_match{"run.no-match", "match"};

}  // namespace causes

inline CauseEntry entry_of(const Grant& grant) {
  return grant ? CauseEntry(*grant.excuse) : causes::none;
}

}  // namespace logquake::scenario
