#include "models/queue/server/links.h"

#include <cstdint>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "models/queue/rules/frame.h"

namespace logquake::queue {
namespace {

constexpr std::uint16_t peer_port = 25672;
constexpr std::size_t most_events = 10'000;  // chosen: then readers wait, as flow control has it

}  // namespace

Links::Links(sim::Node& node, const std::vector<std::string>& nodes, Duration patience)
    : node_(node), patience_(patience), events_(node, most_events, "a frame") {
  node.spawn("peers", [this] { accept(peer_port); });
  for (const auto& peer : nodes) {
    if (peer <= node.name()) continue;
    node.spawn("to " + peer, [this, peer] {
      for (;; node_.sleep_for(500ms)) {
        auto connection = node_.connect({peer, peer_port}, 5s);
        if (connection) read(std::make_shared<Link>(Link{std::move(*connection), true}));
      }
    });
  }
}

void Links::let_clients_in() {
  node_.spawn("clients", [this] { accept(amqp_port); });
}

void Links::accept(std::uint16_t port) {
  auto listener = node_.listen(port);
  while (listener) {
    auto connection = listener->accept();
    if (!connection) return;
    node_.spawn("reader", [this, link = std::make_shared<Link>(Link{
                                     std::move(*connection), port == peer_port})] { read(link); });
  }
}

void Links::read(const std::shared_ptr<Link>& link) {
  if (link->is_peer) (void)link->connection.send(PeerMessage{node_.name()});
  Duration patience = patience_;
  while (auto message = link->connection.receive(patience)) {
    const auto* frame = message->as<Frame>();
    // Source: S-QUE-27.
    if (frame != nullptr && frame->method == Method::open)
      patience = frame->number == 0 ? sim::forever : frame->number * 1ms * 5 / 2;
    (void)events_.push({link, std::move(*message), node_.cause()});
  }
  (void)events_.push({link, {}, node_.cause()});
}

}  // namespace logquake::queue
