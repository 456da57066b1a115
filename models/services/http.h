// Requests between services, and who is asked: each instance in turn, of a list that may be stale.
// Source: S-PAT-50.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "models/services/fields.h"
#include "sim/base/describe.h"
#include "sim/network/connection.h"
#include "sim/node.h"

namespace logquake::services {

inline constexpr std::uint16_t http_port = 8080;

struct HttpRequest {
  std::string path{};
  Fields fields{};
  LOGQUAKE_FIELDS(path, fields);
};

struct HttpResponse {
  std::int64_t status = 200;
  Fields fields{};  // of a failure: "error"
  LOGQUAKE_FIELDS(status, fields);
};

/// Gives each connection's request to `serve`, in a task of its own. Returns only if it cannot listen.
void serve_http(sim::Node& node, std::function<void(const HttpRequest&, sim::Connection&)> serve);

/// Blocks. Errors: connection_refused (the request was not sent), unknown_outcome (it was, and no
/// answer came), io_error (the answer is a failure).
Result<Fields> call_http(sim::Node& node, const std::string& host, HttpRequest request,
                         Duration timeout);

struct CallOptions {
  Duration timeout = 5s;
  std::int64_t retries = 0;   // each at the next instance
  bool retries_sent = false;  // also what may have been done already
};

/// The instances of each service, by name.
using Directory = std::map<std::string, std::vector<std::string>>;

class LoadBalancer {
 public:
  LoadBalancer(sim::Node& node, Directory directory)
      : node_(node), directory_(std::move(directory)) {}

  void set_directory(Directory directory) { directory_ = std::move(directory); }
  /// Empty where it knows none.
  std::string choose(const std::string& service);
  /// Errors: as call_http(), of the worst attempt.
  Result<Fields> call(const std::string& service, const HttpRequest& request,
                      const CallOptions& options);

 private:
  sim::Node& node_;
  Directory directory_;
  std::map<std::string, std::size_t> turns_;
};

}  // namespace logquake::services
