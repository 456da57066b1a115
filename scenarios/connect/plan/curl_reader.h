// Parses the curl commands that tutorials send to a Connect worker or a schema registry.
#pragma once

#include <optional>
#include <string>

#include "models/connect/api/http.h"
#include "models/tools/tool.h"

namespace logquake::scenario {

struct CurlCall {
  connect::HttpRequest request;
  std::string host;
  bool is_for_registry = false;
  bool says_json = false;                             // by its Content-Type
  bool shows_head = false;                            // -i
  bool fails = false;                                 // -f: a status from 400 on is an exit code
  std::optional<kafka::tools::ShellProblem> problem;  // why it cannot be run here
};

CurlCall read_curl(const kafka::tools::TypedCommand& command);

}  // namespace logquake::scenario
