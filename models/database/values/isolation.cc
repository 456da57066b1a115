#include "models/database/values/isolation.h"

#include "sim/base/ascii.h"

namespace logquake::database {

std::string_view name_of(Isolation isolation) {
  switch (isolation) {
    case Isolation::read_uncommitted:
      return "READ-UNCOMMITTED";
    case Isolation::read_committed:
      return "READ-COMMITTED";
    case Isolation::repeatable_read:
      return "REPEATABLE-READ";
    case Isolation::serializable:
      return "SERIALIZABLE";
  }
  return {};
}

std::optional<Isolation> isolation_named(std::string_view name) {
  for (const auto isolation : {Isolation::read_uncommitted, Isolation::read_committed,
                               Isolation::repeatable_read, Isolation::serializable}) {
    if (name_of(isolation) == upper_case(name)) return isolation;
  }
  return std::nullopt;
}

}  // namespace logquake::database
