#include "models/connect/api/http.h"

namespace logquake::connect {

logquake::Result<HttpResponse> call_rest(sim::Node& node, const sim::Address& worker,
                                         const HttpRequest& request, Duration timeout) {
  const Instant deadline = deadline_after(node.now(), timeout);
  auto connection = node.connect(worker, timeout);
  if (!connection.ok()) return connection.error();
  if (auto sent = connection->send(request); !sent.ok()) return sent.error();
  auto answer = connection->receive(deadline - node.now());
  if (!answer.ok()) return answer.error();
  const auto* response = answer->as<HttpResponse>();
  if (response == nullptr)
    return logquake::Error{logquake::ErrorCode::corrupt, "an answer that is no HTTP response"};
  return *response;
}

}  // namespace logquake::connect
