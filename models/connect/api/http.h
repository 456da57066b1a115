// HTTP as typed messages: what workers and the schema registry are asked with.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "sim/base/fields.h"
#include "sim/network/connection.h"
#include "sim/node.h"

namespace logquake::connect {

struct HttpRequest {
  std::string method;  // "GET"
  std::string path;    // "/connectors/src/status", with its query
  std::string body;    // JSON or empty
  LOGQUAKE_FIELDS(method, path, body);
};

struct HttpResponse {
  std::int32_t status = 200;
  std::string location;  // of a 201
  std::string body;      // JSON or empty
  LOGQUAKE_FIELDS(status, location, body);
};

/// What stands between the slashes of a path, before its query.
std::vector<std::string_view> segments_of(std::string_view path);
/// A segment with its %XX escapes resolved.
std::string percent_decoded(std::string_view text);

/// Sends one request over a connection of its own and waits for the answer. Blocks. Errors: those of
/// Node::connect and Connection::receive.
logquake::Result<HttpResponse> call_rest(sim::Node& node, const sim::Address& worker,
                                         const HttpRequest& request, Duration timeout);

}  // namespace logquake::connect
