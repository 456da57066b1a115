// "Did you mean ...?" under its older name: it lives in sim/base, where the models reach it too.
#pragma once

#include "sim/base/suggestion.h"

namespace logquake::scenario {

using logquake::edit_distance;
using logquake::nearest;
using logquake::quoted_list;
using logquake::suggestion;

}  // namespace logquake::scenario
