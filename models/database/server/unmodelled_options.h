// Decides whether a run can do without an option that the server model does not implement.
#pragma once

#include <string>
#include <vector>

#include "models/database/execution/script.h"
#include "models/database/server/option_lines.h"

namespace logquake::database {

struct OptionEffect {
  enum class Kind : std::uint8_t {
    none,
    is_default,      // it asks for what the model does anyway
    differs,         // a client can tell, but no verdict depends on it
    changes_verdict  // to be refused
  };
  Kind kind = Kind::none;
  std::string explanation{};
};

/// `option` is one of `all`. Filters and lower_case_table_names are judged against `databases`,
/// and refused if none are given.
OptionEffect effect_of_unmodelled(const ServerOption& option, const std::vector<ServerOption>& all,
                                  const std::vector<InitialDatabase>& databases);

}  // namespace logquake::database
