#include "scenarios/connect/workloads/curl.h"

#include "models/connect/registry/schema_registry.h"
#include "sim/base/ascii.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::scenario {

CurlAnswer run_curl(sim::Node& node, const CurlCall& call, const ClusterSettings& cluster) {
  constexpr Duration patience = 100s;  // chosen: longer than a worker takes to give up (C-RST-4)
  sim::Address server = Cluster(cluster).connect_address();
  if (contains(Cluster(cluster).connect_nodes(), call.host)) server.host = call.host;
  if (call.is_for_registry) server = {std::string(connect::registry_node), connect::registry_port};
  Result<connect::HttpResponse> answer = connect::HttpResponse{
      415, {}, R"({"error_code":415,"message":"HTTP 415 Unsupported Media Type"})"};
  if (call.says_json || call.request.body.empty())
    answer = connect::call_rest(node, server, call.request, patience);
  if (!answer) {
    return {{format("curl: (7) Failed to connect to {} port {}: {}\n", call.host, server.port,
                    to_string(answer.error())),
             7}};
  }
  if (call.fails && answer->status >= 400)
    return {{format("curl: (22) The requested URL returned error: {}\n", answer->status), 22},
            true};
  std::string printed;
  if (call.shows_head) {
    printed = format("HTTP/1.1 {}\n", answer->status);
    if (!answer->location.empty()) printed += format("Location: {}\n", answer->location);
  }
  return {{answer->body.empty() ? printed : printed + answer->body + "\n"}, answer->status >= 400};
}

}  // namespace logquake::scenario
