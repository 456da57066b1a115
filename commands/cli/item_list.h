// Names with a sentence each: what `list` and `explain` print.
#pragma once

#include <string>
#include <vector>

namespace logquake::scenario {

struct Item {
  std::string name;
  std::string about;
  std::string source;
  std::string kind = {};  // of a probe
  std::string type = {};  // of a key: "a duration"
  std::string otherwise = {};
  std::string system = {};  // of a scenario; the text has a heading wherever it changes
};

/// A line for each, its sentence wrapped beside the name; or JSON for format "json".
void print_items(const std::vector<Item>& items, const std::string& format);

}  // namespace logquake::scenario
