#include "models/services/event_stream.h"

#include <cstdint>
#include <functional>
#include <string>
#include <utility>
#include <vector>

#include "models/services/http.h"

namespace logquake::services {

void EventStreams::serve(const std::string& audience, sim::Connection& connection,
                         const std::function<Result<std::vector<std::string>>()>& missed) {
  // Before the replay, so that nothing falls between the two.
  const auto number = ++opened_;
  auto& unsent = streams_.emplace(number, Stream{audience}).first->second.unsent;
  if (const auto replay = missed()) {
    unsent.insert(unsent.begin(), replay->begin(), replay->end());
    for (bool is_there = connection.send(HttpResponse{}).ok(); is_there;) {
      ServerEvent event;
      if (emitted_.wait_until([&unsent] { return !unsent.empty(); }, keep_alive_every)) {
        event.id = std::move(unsent.front());
        unsent.pop_front();
      }
      is_there =
          connection.receive({}).is(ErrorCode::timed_out) && connection.send(std::move(event));
    }
  } else {
    (void)connection.send(HttpResponse{500, {{"error", replay.error().message}}});
  }
  streams_.erase(number);
}

std::int64_t EventStreams::emit(const std::string& audience, const std::string& id) {
  std::int64_t reached = 0;
  for (auto& [number, stream] : streams_) {
    if (stream.audience != audience) continue;
    stream.unsent.push_back(id);
    ++reached;
  }
  emitted_.notify_all();
  return reached;
}

}  // namespace logquake::services
