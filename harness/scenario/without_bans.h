// A scenario without its `forbid` and its default failures. Its runs go on after a harm, and count
// all of it.
#pragma once

#include "harness/document/value.h"

namespace logquake::scenario {

/// Removes the key from each [[expect]], and the tables that are empty then.
inline void remove_expectation_key(Value& document, std::string_view key) {
  auto* expectations = document.find("expect");
  if (expectations == nullptr) return;
  auto& tables = expectations->elements();
  for (auto& table : tables) table.remove(key);
  std::erase_if(tables, [](const Value& table) { return table.entries().empty(); });
  if (tables.empty()) document.remove("expect");
}

inline Value without_bans(Value document) {
  remove_expectation_key(document, "forbid");
  remove_expectation_key(document, "allow");
  Value table;
  table.set("allow", Value::of_list({Value::of_text("loss"), Value::of_text("divergence"),
                                     Value::of_text("outage")}));
  if (document.find("expect") == nullptr) document.set("expect", Value::of_list({}));
  document.find("expect")->elements().push_back(std::move(table));
  return document;
}

}  // namespace logquake::scenario
