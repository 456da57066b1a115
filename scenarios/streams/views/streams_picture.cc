#include "scenarios/streams/views/streams_picture.h"

#include <map>
#include <optional>
#include <string>

#include "models/streams/facts.h"

namespace logquake::scenario {
namespace {

class StreamsPicture final : public PictureSource {
 public:
  void on_event(const sim::TraceEvent& event) override {
    const auto instance = [&]() -> Instance& { return instances_[std::string(event.node_name)]; };
    const auto time = [&event] { return picture::clock_text(event.at); };
    if (const auto* taken = event.as<streams::RecordTaken>()) {
      instance().work.add({.prefix = time(),
                           .text = Phrase("reads {} at {}", taken->partition, taken->offset),
                           .at = event.at});
      instance().stream_time =
          event.at - std::chrono::milliseconds(taken->wall_clock - taken->stream_time);
    } else if (const auto* emitted = event.as<streams::RecordEmitted>()) {
      instance().work.add(
          {.prefix = time(),
           .text = Phrase("sends {} to {}",
                          picture::excerpt(emitted->record.substr(0, emitted->record.rfind('@'))),
                          emitted->topic),
           .tone = picture::Tone::good,
           .at = event.at});
    }
  }

  void draw(picture::Picture& picture) override {
    for (const auto& [node, instance] : instances_) {
      picture::Card card{.subject = picture::Subject::services,
                         .kind = "service",
                         .title = std::string("Kafka Streams"),
                         .node = node};
      // Timestamps from before the run have no place on its clock.
      if (instance.stream_time > Instant())
        card.note =
            Phrase("stream time of the last task: {}", picture::clock_text(instance.stream_time));
      picture.cards["streams " + node] = instance.work.in(std::move(card));
    }
  }

 private:
  struct Instance {
    picture::RecentItems work{5};
    Instant stream_time{};
  };
  std::map<std::string, Instance> instances_;
};

}  // namespace

std::unique_ptr<PictureSource> streams_picture() { return std::make_unique<StreamsPicture>(); }

}  // namespace logquake::scenario
