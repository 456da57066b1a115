#include "reports/harm_kind.h"

#include <string>

namespace logquake::report {

HarmKind kind_of(Harm harm, bool is_internal) {
  return enum_named<HarmKind>((is_internal ? "internal-" : "") + std::string(name_of(harm)))
      .value();
}

std::optional<Harm> harm_of(HarmKind kind) { return harm_named(name_of(kind)); }

}  // namespace logquake::report
