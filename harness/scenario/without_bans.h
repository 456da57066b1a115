// A scenario without its `forbid`, whose runs go on after a harm and count all of it.
#pragma once

#include <vector>

#include "harness/document/value.h"

namespace logquake::scenario {

inline Value without_bans(Value document) {
  auto* expectations = document.find("expect");
  if (expectations == nullptr) return document;
  auto& tables = expectations->elements();
  for (auto& table : tables) table.remove("forbid");
  std::erase_if(tables, [](const Value& table) { return table.entries().empty(); });
  if (tables.empty()) document.remove("expect");
  return document;
}

}  // namespace logquake::scenario
