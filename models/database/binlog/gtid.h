// Global transaction ids, as MariaDB has them. Source: C-DB-47.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace logquake::database {

/// Names one group of events, on every server that has it.
struct Gtid {
  std::uint32_t domain = 0;
  std::uint32_t server = 0;  // where it was first committed
  std::uint64_t sequence = 0;
  bool operator==(const Gtid&) const = default;
};
/// "0-1-17".
std::string to_string(const Gtid& gtid);

using Gtids = std::vector<Gtid>;
/// "0-1-17,1-2-3".
std::string to_string(const Gtids& gtids);
/// Nothing where the text is no such list; an empty text is an empty one.
std::optional<Gtids> parse_gtids(std::string_view text);

/// A position has the last id of each domain: puts `gtid` in the place of its domain's.
void advance(Gtids& position, const Gtid& gtid);

}  // namespace logquake::database
