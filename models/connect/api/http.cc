#include "models/connect/api/http.h"

#include <algorithm>
#include <charconv>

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

std::vector<std::string_view> segments_of(std::string_view path) {
  path = path.substr(0, path.find('?'));
  std::vector<std::string_view> segments;
  for (std::size_t begin = 0; begin < path.size();) {
    const auto end = std::min(path.find('/', begin), path.size());
    if (end > begin) segments.push_back(path.substr(begin, end - begin));
    begin = end + 1;
  }
  return segments;
}

std::string percent_decoded(std::string_view text) {
  std::string out;
  for (std::size_t at = 0; at < text.size(); ++at) {
    unsigned value = 0;
    const auto* digits = text.data() + at + 1;
    if (text[at] == '%' && at + 2 < text.size() &&
        std::from_chars(digits, digits + 2, value, 16).ptr == digits + 2) {
      out += static_cast<char>(value);
      at += 2;
    } else {
      out += text[at];
    }
  }
  return out;
}

}  // namespace logquake::connect
