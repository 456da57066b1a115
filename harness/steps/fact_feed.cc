#include "harness/steps/fact_feed.h"

#include <algorithm>
#include <array>
#include <utility>
#include <vector>

#include "harness/run/report_secrets.h"
#include "reports/locales/catalogue.h"
#include "reports/machine/json_report.h"
#include "reports/plain_text.h"
#include "sim/base/format.h"
#include "sim/base/phrase.h"
#include "sim/base/text.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario {
namespace {

/// Kafka's and Connect's own topics have eighty partitions, which nobody wants to see.
bool is_of_internal_topic(const sim::RecordedFact& fact) {
  return std::ranges::any_of(
      std::array{R"("partition":"__)", R"("partition":"connect-offsets-)",
                 R"("partition":"connect-status-)", R"("partition":"connect-configs-)"},
      [&fact](const char* field) { return fact.fields_json.find(field) != std::string::npos; });
}

}  // namespace

class FactFeed::Lines {
 public:
  Lines(report::Secrets secrets, std::size_t most_bytes)
      : secrets_(std::move(secrets)), most_bytes_(most_bytes) {}

  void add_event(const sim::TraceEvent& event) {
    auto fact = sim::record_of(event);
    if (is_of_internal_topic(fact)) return;
    hide_secrets(fact, secrets_);
    auto json = report::trace_line(fact);
    // The page makes the Korean sentence of other events from their fields.
    if (const auto* struck = event.as<sim::FaultStruck>()) {
      const auto korean = report::korean().render(secrets_.hide(struck->sentence()));
      json.insert(json.size() - 1, format(R"(,"ko":{})", json_quoted(report::readable(korean))));
    }
    event_bytes_ += json.size();
    kept_.push_back({++count_, false, std::move(json)});
    if (event_bytes_ <= most_bytes_) return;
    std::erase_if(kept_, [this](const Line& line) {
      const bool goes = !line.is_frame && event_bytes_ > most_bytes_ / 2;
      if (goes) event_bytes_ -= line.json.size();
      return goes;
    });
  }

  /// Returns false if the next frame must be a whole one.
  bool add_frame(std::string json) {
    if (frame_bytes_ > most_bytes_) {
      std::erase_if(kept_, [](const Line& line) { return line.is_frame; });
      frame_bytes_ = 0;
    }
    frame_bytes_ += json.size();
    kept_.push_back({++count_, true, std::move(json)});
    return frame_bytes_ <= most_bytes_;
  }

  std::string json_after(std::int64_t after) const {
    std::string json = "[";
    for (auto line = std::ranges::upper_bound(kept_, after, {}, &Line::number); line != kept_.end();
         ++line) {
      if (json.size() > 1) json += ',';
      json += line->json;
    }
    return json + "]";
  }

  void clear() {
    kept_.clear();
    event_bytes_ = frame_bytes_ = 0;
  }
  std::int64_t count() const { return count_; }

 private:
  struct Line {
    std::int64_t number = 0;
    bool is_frame = false;
    std::string json;
  };

  report::Secrets secrets_;
  std::size_t most_bytes_;
  std::vector<Line> kept_;
  std::size_t event_bytes_ = 0;
  std::size_t frame_bytes_ = 0;
  std::int64_t count_ = 0;
};

FactFeed::FactFeed(Film::Options film, report::Secrets secrets, std::size_t most_bytes)
    : lines_(std::make_shared<Lines>(std::move(secrets), most_bytes)) {
  const auto owner = std::make_shared<Film*>();
  film.keep = [lines = lines_, owner](std::string frame) {
    if (!lines->add_frame(std::move(frame))) (*owner)->start_anew();
  };
  film_ = std::make_shared<Film>(std::move(film));
  *owner = film_.get();
}

void FactFeed::watch(sim::Simulation& simulation) {
  simulation.trace().subscribe([lines = lines_](const sim::TraceEvent& event) {
    if (event.type->level >= sim::Level::info) lines->add_event(event);
  });
}

std::string FactFeed::json_after(std::int64_t count) const { return lines_->json_after(count); }
std::int64_t FactFeed::count() const { return lines_->count(); }

std::string FactFeed::take_json() {
  auto json = lines_->json_after(0);
  lines_->clear();
  return json;
}

}  // namespace logquake::scenario
