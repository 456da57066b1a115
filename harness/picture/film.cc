#include "harness/picture/film.h"

#include <algorithm>
#include <utility>

#include "harness/document/json_fields.h"
#include "harness/picture/network_picture.h"
#include "reports/timing.h"
#include "sim/base/format.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario {
namespace {

using Numbers = std::map<std::string, std::int64_t>;

/// Returns the harmed items as a verdict counts them: an earlier flow has the upstream ones.
Numbers harms_in(const std::vector<report::Flow>& flows) {
  Numbers harms{{"lost", 0}, {"duplicated", 0}, {"stale", 0}};
  for (const auto& flow : flows) {
    for (const auto& cause : flow.causes) {
      if (cause.is_upstream) continue;
      if (cause.harm == report::Harm::loss) harms["lost"] += cause.count;
      if (cause.harm == report::Harm::duplicates) harms["duplicated"] += cause.count;
      if (cause.harm == report::Harm::divergence) harms["stale"] += cause.count;
    }
  }
  return harms;
}

Numbers write_times(const std::vector<report::Timing>& timings, Instant now) {
  report::Latencies latency;
  std::vector<report::StallPeriod> stalls;
  Duration present{};
  for (const auto& timing : timings) {
    if (!timing.is_write) continue;
    latency.add(timing.latency);
    for (const auto& stall : timing.stalls) {
      stalls.push_back(stall);
      if (stall.to >= now) present = std::max(present, now - stall.from);
    }
  }
  return {{"seconds_without_writes", report::unavailable_time(std::move(stalls)) / 1s},
          {"stalled_seconds", present / 1s},
          {"write_latency_ns", latency.percentile(50).value_or(Duration()).count()}};
}

template <class Entry>
void add_changes(OrderedJson& changes, const char* section,
                 const std::map<std::string, Entry>& before,
                 const std::map<std::string, Entry>& after) {
  OrderedJson entries;
  JsonWriter write(entries, JsonWriter::Phrases::bilingual);
  for (const auto& [name, entry] : after) {
    const auto old = before.find(name);
    if (old == before.end() || old->second != entry) write(name, entry);
  }
  for (const auto& [name, entry] : before) {
    if (!after.contains(name)) entries[name] = nullptr;
  }
  if (!entries.empty()) changes[section] = std::move(entries);
}

OrderedJson changes_between(const picture::Picture& before, const picture::Picture& after) {
  auto changes = OrderedJson::object();
  add_changes(changes, "nodes", before.nodes, after.nodes);
  add_changes(changes, "wires", before.wires, after.wires);
  add_changes(changes, "partitions", before.partitions, after.partitions);
  add_changes(changes, "groups", before.groups, after.groups);
  add_changes(changes, "quorums", before.quorums, after.quorums);
  add_changes(changes, "cards", before.cards, after.cards);
  add_changes(changes, "metrics", before.metrics, after.metrics);
  add_changes(changes, "measures", before.measures, after.measures);
  return changes;
}

}  // namespace

struct Film::Attached {
  explicit Attached(Run lent) : run(std::move(lent)), network(run.simulation) {
    run.world.add_picture_sources(sources);
  }

  picture::Picture draw(bool has_settled) {
    picture::Picture picture{.has_settled = has_settled};
    network.begin(picture);
    for (const auto& source : sources) source->draw(picture);
    NetworkPicture::complete(picture);
    return picture;
  }

  Run run;
  NetworkPicture network;
  PictureSources sources;
};

Film::Film(Options options) : options_(std::move(options)) {}
Film::~Film() = default;

void Film::attach(Run run) {
  auto& trace = run.simulation.trace();
  attached_ = std::make_shared<Attached>(std::move(run));
  const std::weak_ptr alive = attached_;
  trace.subscribe_selective([alive, &own = *attached_](const sim::TraceEvent& event) {
    if (alive.expired()) return;
    own.network.on_event(event);
    for (const auto& source : own.sources) source->on_event(event);
  });
  if (!options_.interval) return;
  trace.subscribe([alive, this](const sim::TraceEvent& event) {
    if (event.type->level < sim::Level::info || alive.expired() || !began_) return;
    if (options_.follows_events || event.as<sim::FaultStruck>() != nullptr)
      next_routine_ = std::min(next_routine_, std::max(event.at, next_event_frame_));
  });
}

void Film::detach() { attached_.reset(); }

Instant Film::next_due() const {
  return began_ && !asked_.empty() ? std::min(next_routine_, *asked_.begin()) : next_routine_;
}

void Film::take_at(Instant instant) { asked_.insert(instant); }
void Film::take_due() { take(Occasion::routine, false); }
void Film::take() { take(Occasion::asked, false); }
void Film::take_last(bool has_settled) { take(Occasion::last, has_settled); }

void Film::take(Occasion occasion, bool has_settled) {
  if (!attached_) return;
  const auto& run = attached_->run;
  const auto now = run.simulation.now();
  auto picture = attached_->draw(has_settled);

  // The verdict must show a harm in the same frame as the picture does.
  const bool is_measured = options_.judge || occasion == Occasion::last;
  auto flows = is_measured ? run.world.flows(has_settled) : std::vector<report::Flow>();
  if (is_measured) picture.measures = harms_in(flows);
  const bool has_new_harm = std::ranges::any_of(picture.measures, [this](const auto& each) {
    return last_.measures[each.first] != each.second;
  });
  const bool is_account_due = occasion != Occasion::routine || has_new_harm || now >= next_account_;
  if (is_measured && is_account_due)
    picture.measures.merge(write_times(run.world.timings(flows), now));
  picture.measures.insert(last_.measures.begin(), last_.measures.end());

  if (!options_.has_metrics) picture.metrics.clear();
  auto totals = is_account_due && options_.has_metrics ? run.metrics() : last_.metrics;
  for (auto& [name, total] : picture.metrics) total = totals[name];

  auto changes = changes_between(is_whole_ ? picture::Picture() : last_, picture);
  if (options_.judge && is_account_due && occasion != Occasion::last) {
    auto verdict = options_.judge(run.report_with(std::move(flows)));
    if (verdict != verdict_ || is_whole_)
      changes["verdicts"]["now"] = parsed_json<OrderedJson>(verdict);
    verdict_ = std::move(verdict);
  }
  if (!changes.empty()) {
    const OrderedJson frame{{"at_ns", now.time_since_epoch().count()},
                            {"is_whole", std::exchange(is_whole_, false)},
                            {"is_turn", picture.outline != last_.outline},
                            {"changes", std::move(changes)}};
    options_.keep(run.secrets.hide_in_json(printed_json(frame)));
  }
  last_ = std::move(picture);
  plan_next(now);
  if (is_account_due) next_account_ = now + std::max<Duration>(1s, (now - *began_) / 300);
}

void Film::plan_next(Instant now) {
  began_ = began_.value_or(now);
  asked_.erase(asked_.begin(), asked_.upper_bound(now));
  if (!options_.interval) return;
  // Chosen: these bound the share of a run's time and memory that its film takes.
  constexpr std::int64_t items_per_interval = 2000;
  constexpr Duration length_per_interval = 3min;
  const auto load = last_.work / items_per_interval;
  const auto pace =
      *options_.interval * (1 + std::max(load, (now - *began_) / length_per_interval));
  next_routine_ = now + pace;
  next_event_frame_ = now + (load == 0 && options_.follows_events ? 1ms : pace / 4);
}

}  // namespace logquake::scenario
