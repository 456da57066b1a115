#include "scenarios/queue/views/queue_picture.h"

#include <map>
#include <ranges>
#include <string>
#include <utility>

namespace logquake::scenario {
namespace {

class QueuePicture final : public PictureSource {
 public:
  explicit QueuePicture(std::shared_ptr<const QueueView> queues) : queues_(std::move(queues)) {}

  void on_event(const sim::TraceEvent& event) override {
    if (const auto* moved = event.as<queue::MessageMoved>()) {
      messages_[{moved->queue, moved->serial}] = {
          .text = picture::excerpt(moved->body),
          .flag = moved->move == "delivered" ? Phrase("delivered") : Phrase(),
          .at = event.at};
    } else if (const auto* received = event.as<queue::MessageReceived>()) {
      receivers_.try_emplace(std::string(event.node_name), 5)
          .first->second.add(
              {received->queue,
               picture::excerpt(received->body),
               received->is_redelivered ? Phrase("redelivered") : Phrase(),
               received->is_redelivered ? picture::Tone::warning : picture::Tone::plain,
               {},
               event.at});
    }
  }

  void draw(picture::Picture& picture) override {
    for (const auto& [name, serials] : queues_->contents) {
      picture::Card card{.subject = picture::Subject::services,
                         .kind = "queue",
                         .title = Phrase("Queue"),
                         .name = name};
      for (const auto serial : serials | std::views::take(picture::most_items))
        card.items.push_back(messages_[{name, serial}]);
      card.more = std::ssize(serials) - std::ssize(card.items);
      if (serials.empty()) card.note = Phrase("it is empty");
      picture.cards["queue " + name] = std::move(card);
    }
    for (const auto& [node, messages] : receivers_)
      picture.cards["receiver " + node] =
          messages.in({.subject = picture::Subject::services, .kind = "service", .node = node});
  }

 private:
  std::shared_ptr<const QueueView> queues_;
  std::map<std::pair<std::string, std::int64_t>, picture::Item> messages_;  // by queue and serial
  std::map<std::string, picture::RecentItems> receivers_;
};

}  // namespace

std::unique_ptr<PictureSource> queue_picture(std::shared_ptr<const QueueView> queues) {
  return std::make_unique<QueuePicture>(std::move(queues));
}

}  // namespace logquake::scenario
