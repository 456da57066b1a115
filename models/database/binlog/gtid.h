// Global transaction ids, as MariaDB and MySQL have them. Source: C-DB-47.
#pragma once

#include <cstdint>
#include <map>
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

/// MySQL's GTID set. A server's transactions arrive in order, so its last one stands for all. Its
/// UUID is its server_id, and the numbers are those of the MariaDB model.
class GtidSet {
 public:
  GtidSet() = default;
  explicit GtidSet(const Gtids& gtids);
  /// Returns nothing for a text in another format, such as MariaDB's, and for an empty one.
  static std::optional<GtidSet> parse(std::string_view text);

  void add(const Gtid& gtid);
  bool contains(const Gtid& gtid) const;
  bool contains(const GtidSet& other) const;
  bool operator==(const GtidSet&) const = default;
  /// Returns "00000000-0000-0000-0000-000000000001:1-17".
  std::string text() const;

 private:
  std::map<std::uint32_t, std::uint64_t> last_;  // by server
};
/// Returns "00000000-0000-0000-0000-000000000001:17".
std::string mysql_text(const Gtid& gtid);

/// Whether a reader at `position`, which is a MariaDB position or a GTID set, has read that GTID.
bool is_covered(std::string_view gtid, std::string_view position);

}  // namespace logquake::database
