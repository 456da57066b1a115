// The checker `client-api`: a client library tells its caller the truth, and survives retriable faults.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "harness/document/table_reader.h"
#include "harness/scenario/checker.h"
#include "harness/scenario/kit.h"

namespace logquake::scenario::traffic {

inline constexpr std::string_view client_api_name = "client-api";

struct ExpectedClientApi {
  Duration recovery = 90s;
  Duration timeout = 60s;
  std::vector<std::string> ignored{};
};

Choice client_api_keys();
ExpectedClientApi read_client_api(TableReader& table);
CheckerFactory client_api_checker(const ExpectedClientApi& expected);

}  // namespace logquake::scenario::traffic
