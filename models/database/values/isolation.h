// How much transactions see of each other.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

namespace logquake::database {

/// READ UNCOMMITTED to SERIALIZABLE. Source: C-DB-20 to 23.
enum class Isolation : std::uint8_t {
  read_uncommitted,
  read_committed,
  repeatable_read,
  serializable
};
/// "READ-COMMITTED", as @@tx_isolation shows it.
std::string_view name_of(Isolation isolation);
/// By that name, in any case.
std::optional<Isolation> isolation_named(std::string_view name);

}  // namespace logquake::database
