// A rule that makes brokers fail requests on purpose, and its text form. See docs/faults.md.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "models/protocol/api_key.h"
#include "models/protocol/errors.h"
#include "sim/base/ratio.h"
#include "sim/base/time.h"

namespace logquake::kafka {

inline constexpr std::string_view fail_requests_action = "fail-requests";
inline constexpr std::string_view clear_request_faults_action = "clear-request-faults";

struct RequestFault {
  enum class Drop : std::uint8_t { nothing, response, connection, request };

  ApiKey api{};
  ErrorCode error = ErrorCode::none;
  Duration delay{};
  Drop drop = Drop::nothing;
  std::optional<std::int32_t> count{};  // unlimited if absent
  Ratio share{1, 1};
  Duration duration{};  // zero: until it is cleared
  // An empty filter matches everything.
  std::string broker{};  // a node or a role
  std::string client{};  // a client.id or a node; may end with "*"
  std::string topic{};
  bool holds_request = false;  // `delay` comes before the request is executed
  bool is_optional = false;    // It is no miss if no request matches.
};

/// The API of that name, in any case, if clients can send it. Errors: invalid_argument.
Result<ApiKey> parse_client_api(std::string_view name);

/// Reads "Produce error=NOT_ENOUGH_REPLICAS count=3". `brokers` are the cluster's broker nodes.
/// Errors: invalid_argument.
Result<RequestFault> parse_request_fault(std::string_view text,
                                         const std::vector<std::string>& brokers);

/// What is wrong with the argument of either action above. Empty for any other action.
std::string request_fault_problem(std::string_view action, std::string_view argument,
                                  const std::vector<std::string>& brokers);

}  // namespace logquake::kafka
