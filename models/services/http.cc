#include "models/services/http.h"

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <utility>

#include "models/services/facts.h"
#include "sim/base/format.h"

namespace logquake::services {

void serve_http(sim::Node& node, std::function<void(const HttpRequest&, sim::Connection&)> serve) {
  auto listener = node.listen(http_port);
  while (listener) {
    auto accepted = listener->accept();
    if (!accepted) return;
    node.spawn("request",
               [serve, connection = std::make_shared<sim::Connection>(std::move(*accepted))] {
                 const auto message = connection->receive(1min);
                 if (message && message->as<HttpRequest>() != nullptr)
                   serve(*message->as<HttpRequest>(), *connection);
                 connection->close();
               });
  }
}

Result<Fields> call_http(sim::Node& node, const std::string& host, HttpRequest request,
                         Duration timeout) {
  auto connection = node.connect({host, http_port}, timeout);
  if (!connection) {
    return Error{ErrorCode::connection_refused,
                 connection.is(ErrorCode::timed_out) ? "connect timed out" : "connection refused"};
  }
  (void)connection->send(std::move(request));
  const auto message = connection->receive(timeout);
  const auto* response = message ? message->as<HttpResponse>() : nullptr;
  if (response == nullptr) {
    return Error{ErrorCode::unknown_outcome,
                 message.is(ErrorCode::timed_out) ? "read timed out" : "connection reset"};
  }
  if (response->status == HttpResponse().status) return response->fields;
  const auto why = response->fields.find("error");
  return Error{ErrorCode::io_error,
               format("{} {}", response->status, why == response->fields.end() ? "" : why->second)};
}

std::string LoadBalancer::choose(const std::string& service) {
  const auto& instances = directory_[service];
  return instances.empty() ? "" : instances[turns_[service]++ % instances.size()];
}

Result<Fields> LoadBalancer::call(const std::string& service, const HttpRequest& request,
                                  const CallOptions& options) {
  Error worst{ErrorCode::connection_refused, "No servers available for service: " + service};
  for (std::int64_t attempt = 0; attempt <= options.retries; ++attempt) {
    const auto instance = choose(service);
    if (instance.empty()) break;
    auto answer = call_http(node_, instance, request, options.timeout);
    if (answer) return answer;
    node_.record(CallFailed{node_.name(), instance, request.path, answer.error().message});
    if (worst.code != ErrorCode::unknown_outcome)
      worst = {answer.error().code, format("{}: {}", service, answer.error().message)};
    if (!answer.is(ErrorCode::connection_refused) && !options.retries_sent) break;
  }
  return worst;
}

}  // namespace logquake::services
