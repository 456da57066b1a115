#include "models/services/push_service.h"

#include <cstdint>
#include <deque>
#include <map>
#include <string>
#include <string_view>
#include <utility>

#include "models/services/event_stream.h"
#include "models/services/facts.h"
#include "models/services/http.h"
#include "sim/schedule/sync.h"

namespace logquake::services {
namespace {

class PushService {
 public:
  explicit PushService(sim::Node& node) : node_(node), changed_(node, "a message to push") {}

  void send(Fields fields) {
    auto& box = boxes_[fields["audience"]];
    Waiting message{fields["id"], fields["collapse"],
                    node_.now() + number_in(fields["ttl"]).value_or(0) * 1ms};
    const auto drop_if = [&](std::string_view why, const auto& goes) {
      std::erase_if(box.waiting, [&](const Waiting& each) {
        if (goes(each)) node_.record(PushDropped{fields["audience"], each.id, std::string(why)});
        return goes(each);
      });
    };
    const auto is_plain = [](const Waiting& each) { return each.collapse_key.empty(); };
    if (!is_plain(message)) {
      drop_if("a newer one has its collapse key",
              [&](const Waiting& each) { return each.collapse_key == message.collapse_key; });
    }
    if (box.connections > 0) message.until += 1s;  // it is on its way
    box.waiting.push_back(std::move(message));
    constexpr std::int64_t most_plain = 100;
    constexpr std::int64_t most_keys = 4;
    const auto plain = std::ranges::count_if(box.waiting, is_plain);
    if (plain > most_plain) {
      drop_if("more than 100 have waited, and all are discarded", is_plain);
    } else if (std::ssize(box.waiting) - plain > most_keys) {
      const auto oldest = std::ranges::find_if_not(box.waiting, is_plain)->collapse_key;
      drop_if("a device has four collapse keys",
              [&](const Waiting& each) { return each.collapse_key == oldest; });
    }
    changed_.notify_all();
  }

  void deliver(const std::string& audience, sim::Connection& connection) {
    auto& box = boxes_[audience];
    ++box.connections;
    for (bool is_there = connection.send(HttpResponse{}).ok(); is_there;) {
      changed_.wait_until([&box] { return !box.waiting.empty(); }, keep_alive_every);
      const auto next =
          box.waiting.empty() ? Waiting{.until = Instant::max()} : box.waiting.front();
      if (next.until < node_.now()) {
        node_.record(PushDropped{audience, next.id, "its time to live is over"});
      } else {
        is_there = connection.send(ServerEvent{next.id}) && connection.receive(keep_alive_every);
      }
      if (is_there && !box.waiting.empty() && box.waiting.front().id == next.id)
        box.waiting.pop_front();
    }
    --box.connections;
  }

 private:
  struct Waiting {
    std::string id{};
    std::string collapse_key{};
    Instant until{};
  };
  struct Box {
    std::deque<Waiting> waiting;
    int connections = 0;
  };

  sim::Node& node_;
  sim::Signal changed_;
  std::map<std::string, Box> boxes_;
};

}  // namespace

sim::Program push_service() {
  return [](sim::Node& node) {
    PushService self(node);
    serve_http(node, [&self](const HttpRequest& request, sim::Connection& connection) {
      if (request.path == events_path)
        return self.deliver(request.fields.at("audience"), connection);
      self.send(request.fields);
      (void)connection.send(HttpResponse{});
    });
    node.exit("cannot listen");
  };
}

}  // namespace logquake::services
