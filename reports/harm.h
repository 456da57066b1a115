// What can happen to a user's data or service: the classes that `--forbid` names.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace logquake::report {

enum class Harm : std::uint8_t {
  loss,
  duplicates,
  reordering,
  divergence,
  outage,
  staleness,
  imprecision,
  filtering,
  double_runs,
  stale_reads,
  lost_locks,
};

constexpr std::array<Harm, 11> every(Harm) {
  using enum Harm;
  return {loss,        duplicates, reordering,  divergence,  outage,    staleness,
          imprecision, filtering,  double_runs, stale_reads, lost_locks};
}

constexpr bool is_wrong_data(Harm harm) {
  return harm == Harm::divergence || harm == Harm::staleness;
}

/// As `--forbid` and JSON spell it: "loss", "double-runs".
std::string_view name_of(Harm harm);
std::optional<Harm> harm_named(std::string_view name);

/// A scope names the data that a finding is about, as `--forbid loss:topic=orders` does.
inline std::string topic_scope(std::string_view topic) { return "topic=" + std::string(topic); }
inline std::string table_scope(std::string_view table) { return "table=" + std::string(table); }
inline std::string group_scope(std::string_view group) { return "group=" + std::string(group); }
inline std::string queue_scope(std::string_view queue) { return "queue=" + std::string(queue); }

}  // namespace logquake::report
