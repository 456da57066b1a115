// Finds consumer groups and topics in Spring's files, client .properties and source code.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "scenarios/init/project.h"

namespace logquake::scenario::init {

struct FoundClient {
  std::string group;
  std::set<std::string> topics;  // empty: unknown
  std::string settings_file;     // empty: none
  std::string source;            // where it was found; empty: it is a guess
};

struct FoundApplication {
  std::vector<FoundClient> groups;
  std::vector<FoundClient> producers;
};

FoundApplication find_application(const Project& project, Draft& draft);

}  // namespace logquake::scenario::init
