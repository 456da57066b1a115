// Makes a CheckerFactory of a checker class and its constructor arguments.
#pragma once

#include <memory>
#include <string>
#include <utility>

#include "harness/scenario/checker.h"

namespace logquake::scenario {

template <class Judge, class... Arguments>
CheckerFactory factory_of(std::string name, Arguments... arguments) {
  return {std::move(name), [=] { return std::make_unique<Judge>(arguments...); }};
}

}  // namespace logquake::scenario
