#include "scenarios/services/views/service_picture.h"

#include <map>
#include <string>
#include <utility>

#include "models/scheduling/facts.h"
#include "models/services/facts.h"
#include "reports/plain_text.h"
#include "scenarios/common/nodes.h"
#include "scenarios/services/facts.h"

namespace logquake::scenario {
namespace {

using picture::Tone;

class ServicePicture final : public PictureSource {
 public:
  void on_event(const sim::TraceEvent& event) override {
    const auto add = [&](Phrase text, Phrase flag, Tone tone, std::string key = {}) {
      work_of(event.node_name)
          .add({picture::clock_text(event.at), std::move(text), std::move(flag), tone,
                std::move(key), event.at});
    };
    if (event.as<services::InstanceReady>() != nullptr) {
      work_of(event.node_name);
    } else if (const auto* began = event.as<services::WorkBegan>()) {
      const auto fields = began->fields == "{}" ? "" : " " + began->fields;
      add(picture::excerpt(began->what + fields, 60), Phrase("running"), Tone::waiting,
          began->what);
    } else if (const auto* ended = event.as<services::WorkEnded>()) {
      end_work(event.node_name, *ended);
    } else if (const auto* failed = event.as<services::CallFailed>()) {
      add(Phrase("calls {}{}", failed->instance, failed->path), picture::excerpt(failed->why, 40),
          Tone::wrong);
    } else if (const auto* sent = event.as<services::EventSent>()) {
      add(Phrase("sends {} to {}", picture::excerpt(sent->value), sent->topic), {}, Tone::plain);
    } else if (const auto* answered = event.as<RequestAnswered>()) {
      const bool is_ok = answered->outcome == "ok";
      add(picture::excerpt(answered->request, 60),
          is_ok ? Phrase("answered in {}", report::rounded_text(answered->took))
                : Phrase("failed after {}", report::rounded_text(answered->took)),
          is_ok ? Tone::plain : Tone::wrong);
    } else if (const auto* released = event.as<scheduling::LockReleased>()) {
      add(Phrase("releases the lock of {}", released->job), {}, Tone::plain);
    } else if (const auto* skipped = event.as<scheduling::RunSkipped>()) {
      add(Phrase("skips {}", skipped->job), picture::excerpt(skipped->why, 40), Tone::plain);
    } else if (const auto lost = instances_.find(machine_lost(event)); lost != instances_.end()) {
      lost->second.interrupt();
    }
  }

  void draw(picture::Picture& picture) override {
    for (const auto& [node, work] : instances_) {
      if (picture.nodes.contains(node))
        picture.cards["service " + node] =
            work.in({.subject = picture::Subject::services, .kind = "service", .node = node});
    }
  }

 private:
  picture::RecentItems& work_of(std::string_view node) {
    return instances_.try_emplace(std::string(node), 5).first->second;
  }

  void end_work(std::string_view node, const services::WorkEnded& ended) {
    auto* item = work_of(node).waiting(ended.what);
    if (item == nullptr) return;
    item->flag =
        ended.failure.empty() ? Phrase("done") : Phrase(picture::excerpt(ended.failure, 40));
    item->tone = ended.failure.empty() ? Tone::good : Tone::wrong;
  }

  std::map<std::string, picture::RecentItems> instances_;
};

}  // namespace

std::unique_ptr<PictureSource> service_picture() { return std::make_unique<ServicePicture>(); }

}  // namespace logquake::scenario
