#include "harness/steps/fact_feed.h"

#include <algorithm>
#include <array>
#include <optional>
#include <utility>
#include <vector>

#include "harness/run/blocked_link_watcher.h"
#include "harness/run/report_secrets.h"
#include "reports/locales/catalogue.h"
#include "reports/machine/json_report.h"
#include "reports/plain_text.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"
#include "sim/base/phrase.h"
#include "sim/base/text.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario {
namespace {

/// reports/page/src/scene reads these.
constexpr auto drawn_kinds = std::to_array<std::string_view>(
    {"broker.batch-appended", "broker.became-leader", "broker.high-watermark-advanced",
     "broker.log-loaded", "broker.log-start-moved", "broker.offset-committed",
     "broker.produce-acknowledged", "client.record-delivered", "connect.record-produced",
     "connect.record-read", "connect.sink-put", "controller.isr-altered", "group.assigned",
     "jdbc-sink.rows-written", "jdbc-source.query-started", "kraft.entry-committed",
     "zookeeper.appended", "zookeeper.delivered"});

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
  Lines(sim::Simulation& simulation, report::Secrets secrets, std::size_t most)
      : simulation_(simulation), secrets_(std::move(secrets)), most_(most) {}

  void add(const sim::TraceEvent& event) {
    note(links_.look_at(event));
    if (const auto* started = event.as<sim::NodeStarted>();
        started != nullptr && started->life == 1)
      note_group(simulation_.node(started->node));
    const bool is_fine = event.type->level < sim::Level::info;
    if (is_fine && !contains(drawn_kinds, event.kind())) return;
    auto fact = sim::record_of(event);
    if (is_of_internal_topic(fact)) return;
    if (is_fine) fact.sentence.clear();
    hide_secrets(fact, secrets_);
    keep(fact, is_fine);
    if (const auto* struck = event.as<sim::FaultStruck>()) add_korean(struck->sentence());
  }

  void look_at_network() { note(links_.look()); }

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
    kept_by_sort_ = {};
  }
  std::int64_t count() const { return count_; }

 private:
  struct Line {
    std::int64_t number = 0;
    bool is_fine = false;
    std::string json;
  };

  void note(const std::optional<report::BlockedLinks>& blocked) {
    if (!blocked) return;
    std::vector<std::string> directions;
    for (const auto& [from, to] : blocked->directions)
      directions.push_back(format("[{},{}]", json_quoted(from), json_quoted(to)));
    keep({.at = blocked->since,
          .kind = "network.blocked",
          .level = sim::Level::debug,
          .fields_json = format(R"({{"directions":[{}]}})", joined(directions, ","))},
         false);
  }

  /// The page makes the Korean sentence of other events from their fields.
  void add_korean(const Phrase& sentence) {
    auto& json = kept_.back().json;
    const auto korean = report::korean().render(secrets_.hide(sentence));
    json.insert(json.size() - 1, format(R"(,"ko":{})", json_quoted(report::readable(korean))));
  }

  void note_group(const sim::Node& node) {
    if (node.name().substr(0, node.name().rfind('-')) == node.group()) return;
    keep({.at = simulation_.now(),
          .kind = "node.grouped",
          .level = sim::Level::debug,
          .fields_json = format(R"({{"node":{},"group":{}}})", json_quoted(node.name()),
                                json_quoted(node.group()))},
         false);
  }

  void keep(const sim::RecordedFact& fact, bool is_fine) {
    kept_.push_back({++count_, is_fine, report::trace_line(fact)});
    auto& of_its_sort = kept_by_sort_.at(is_fine ? 1 : 0);
    if (++of_its_sort <= most_) return;
    std::erase_if(kept_, [&](const Line& line) {
      const bool goes = line.is_fine == is_fine && of_its_sort > most_ / 2;
      if (goes) --of_its_sort;
      return goes;
    });
  }

  sim::Simulation& simulation_;
  report::Secrets secrets_;
  std::size_t most_;
  std::vector<Line> kept_;
  std::array<std::size_t, 2> kept_by_sort_{};
  std::int64_t count_ = 0;
  BlockedLinkWatcher links_{simulation_};
};

FactFeed::FactFeed(sim::Simulation& simulation, report::Secrets secrets, std::size_t most)
    : lines_(std::make_shared<Lines>(simulation, std::move(secrets), most)) {
  simulation.trace().subscribe([lines = std::weak_ptr(lines_)](const sim::TraceEvent& event) {
    if (const auto alive = lines.lock()) alive->add(event);
  });
}

void FactFeed::look_at_network() { lines_->look_at_network(); }
std::string FactFeed::json_after(std::int64_t count) const { return lines_->json_after(count); }
std::int64_t FactFeed::count() const { return lines_->count(); }

std::string FactFeed::take_json() {
  auto json = lines_->json_after(0);
  lines_->clear();
  return json;
}

}  // namespace logquake::scenario
