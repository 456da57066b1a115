#include "reports/timing.h"

#include <algorithm>
#include <numeric>
#include <utility>

#include "sim/base/hot.h"
#include "sim/base/phrase.h"

namespace logquake::report {
namespace {

/// 10, 11 ... 20, 22 ... 50, 55 ... 100, 110: round numbers, so that a percentile prints exactly.
std::int64_t bucket_bound(std::int64_t microseconds) {
  std::int64_t unit = 1;
  while (microseconds > 100 * unit) unit *= 10;
  const auto step = unit * (microseconds <= 20 * unit ? 1 : microseconds <= 50 * unit ? 2 : 5);
  return (microseconds + step - 1) / step * step;
}

std::vector<StallPeriod> disjoint_stalls(std::vector<StallPeriod> stalls, Duration gap = {}) {
  std::ranges::sort(stalls, {}, &StallPeriod::from);
  std::vector<StallPeriod> disjoint;
  for (const auto& stall : stalls) {
    if (disjoint.empty() || stall.from > disjoint.back().to + gap) disjoint.push_back(stall);
    disjoint.back().to = std::max(disjoint.back().to, stall.to);
  }
  return disjoint;
}

void add_if_stalled(Timing& timing, const StallPeriod& wait) {
  const auto shortest =
      timing.is_write ? TimingMeter::shortest_write_stall : TimingMeter::shortest_flow_stall;
  if (wait.to - wait.from > shortest) timing.stalls.push_back(wait);
}

}  // namespace

void Latencies::add(Duration latency) {
  const auto rounded = std::chrono::ceil<std::chrono::microseconds>(latency);
  add_to_bucket(bucket_bound(std::max<std::int64_t>(rounded.count(), 0)), 1);
}

void Latencies::add(const Latencies& other) {
  for (std::size_t at = 0; at < other.bounds_.size(); ++at)
    add_to_bucket(other.bounds_[at], other.counts_[at]);
}

void Latencies::add_to_bucket(std::int64_t bound, std::int64_t samples) {
  const auto place = std::ranges::lower_bound(bounds_, bound);
  const auto counter = counts_.begin() + (place - bounds_.begin());
  if (place != bounds_.end() && *place == bound) {
    *counter += samples;
  } else {
    bounds_.insert(place, bound);
    counts_.insert(counter, samples);
  }
}

std::int64_t Latencies::count() const {
  return std::accumulate(counts_.begin(), counts_.end(), std::int64_t{0});
}

std::optional<Duration> Latencies::percentile(int percent) const {
  auto rank = (count() * percent + 99) / 100;
  for (std::size_t at = 0; at < bounds_.size(); ++at) {
    rank -= counts_[at];
    if (rank <= 0) return std::chrono::microseconds(bounds_[at]);
  }
  return std::nullopt;
}

Duration unavailable_time(std::vector<StallPeriod> stalls) {
  Duration total{};
  for (const auto& stall : disjoint_stalls(std::move(stalls))) total += stall.to - stall.from;
  return total;
}

std::vector<Timing> combined_timings(std::vector<Timing> timings) {
  std::vector<Timing> all;
  for (auto& timing : timings) {
    if (timing.latency.count() == 0 && timing.stalls.empty()) continue;
    const auto same = std::ranges::find_if(all, [&timing](const Timing& known) {
      return known.from == timing.from && known.to == timing.to;
    });
    if (same == all.end()) {
      all.push_back(std::move(timing));
    } else {
      same->latency.add(timing.latency);
      same->stalls.insert(same->stalls.end(), timing.stalls.begin(), timing.stalls.end());
      std::ranges::copy(timing.evidence.busy, std::back_inserter(same->evidence.busy));
      std::ranges::copy(timing.evidence.last_items, std::back_inserter(same->evidence.last_items));
    }
  }
  for (auto& timing : all) {
    auto& evidence = timing.evidence;
    evidence.of_lanes = std::exchange(timing.stalls, disjoint_stalls(timing.stalls));
    evidence.busy = disjoint_stalls(std::move(evidence.busy), TimingEvidence::longest_pause);
  }
  return all;
}

LOGQUAKE_HOT void TimingMeter::succeeded(Instant began, Instant ended, std::size_t lane) {
  auto& state = lanes_[lane];
  timing_.latency.add(ended - began);
  // Working off a backlog is progress, so the wait starts at the previous success.
  auto since = std::max(began, state.last_success);
  if (state.failing) since = std::min(since, state.failing->from);
  add_if_stalled(timing_, {since, ended});
  state = {.last_success = std::max(state.last_success, ended),
           .last_began = std::max(state.last_began, began)};
  auto& busy = timing_.evidence.busy;
  if (busy.empty() || ended < busy.back().from ||
      ended > busy.back().to + TimingEvidence::longest_pause)
    busy.push_back({ended, ended});
  busy.back().to = std::max(busy.back().to, ended);
}

void TimingMeter::failed(Instant began, Instant ended, std::size_t lane) {
  auto& state = lanes_[lane];
  const auto since = std::max(began, state.last_success);
  state.failing = StallPeriod{state.failing ? std::min(since, state.failing->from) : since, ended};
}

void TimingMeter::waited(Instant began, Instant until, std::size_t lane) {
  add_if_stalled(timing_, {std::max(began, lanes_[lane].last_success), until});
}

Timing TimingMeter::timing(Phrase from, Phrase to, std::vector<std::string> links) const {
  auto result = timing_;
  result.from = std::move(from);
  result.to = std::move(to);
  result.evidence.links = std::move(links);
  for (const auto& [lane, state] : lanes_) {
    if (state.failing) add_if_stalled(result, *state.failing);
    result.evidence.last_items.push_back({state.last_began, state.last_success});
  }
  return result;
}

}  // namespace logquake::report
