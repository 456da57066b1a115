#include "scenarios/database/plan/ignored_variables.h"

#include <utility>

#include "models/database/sql/token_list.h"
#include "sim/base/ascii.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::scenario {

void note_ignored_variables(std::string_view sql, Problems& problems) {
  const database::TokenList tokens(sql);
  for (auto at = tokens.find("SET").value_or(tokens.size()); at < tokens.size(); ++at) {
    auto name = lower_case(tokens[at].text);
    if (name.starts_with("@@")) name.erase(0, name.find_last_of("@.") + 1);
    const auto value = upper_case(tokens[at + 2].text);
    for (const auto& [variable, modelled] :
         {std::pair("binlog_format", "ROW"), {"binlog_row_image", "FULL"}}) {
      if (name == variable && value != modelled && value != "DEFAULT")
        problems.leave_out(
            format("SET {}={}: not simulated, the session logs rows as before", name, value));
    }
  }
}

}  // namespace logquake::scenario
