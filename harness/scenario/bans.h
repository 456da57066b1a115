// What a scenario forbids, under the names that checkers use.
#pragma once

#include "reports/bans.h"

namespace logquake::scenario {

using report::Ban;
using report::Bans;

}  // namespace logquake::scenario
