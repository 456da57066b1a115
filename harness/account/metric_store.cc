#include "harness/account/metric_store.h"

#include <algorithm>
#include <array>

#include "reports/plain_text.h"
#include "sim/base/format.h"
#include "sim/base/json_text.h"

namespace logquake::scenario {
namespace {

using Worse = Metric::Worse;

std::int64_t ms_of(Instant at) { return at.time_since_epoch() / 1ms; }
bool is_counter(const Metric& metric) { return metric.name.ends_with("_total"); }

/// Readable text needs only the escapes that JSON and OpenMetrics share.
std::string labels_of(const Metric& metric, std::string_view subject, std::string_view error) {
  if (metric.label.empty()) return {};
  auto text = format("{}={}", metric.label, json_quoted(report::readable(subject)));
  return error.empty() ? text : format("{},error={}", text, json_quoted(report::readable(error)));
}

bool is_worse(const Metric& metric, std::int64_t before, std::int64_t after) {
  return metric.worse == Worse::higher ? after > before
                                       : metric.worse == Worse::lower && after < before;
}

std::int64_t least_between(const report::Series& series, std::int64_t from, std::int64_t to) {
  auto least = series.value_at(from);
  for (std::size_t at = 0; at < series.values.size(); ++at) {
    if (series.at_ms[at] > from && series.at_ms[at] <= to)
      least = std::min(least, series.values[at]);
  }
  return least;
}

/// A backlog that only swings returns to its low, so this compares the lows of four quarters.
bool has_grown(const Metric& metric, const report::Series& series, LoadPeriod load) {
  constexpr Duration shortest = 20s;  // each quarter is as long as the usual commit interval
  if (metric.worse != Worse::growing || load.to - load.from < shortest) return false;
  std::array<std::int64_t, 4> lows{};
  const auto quarter = (load.to - load.from) / 4;
  for (auto from = load.from; auto& low : lows) {
    low = least_between(series, ms_of(from), ms_of(from + quarter));
    from += quarter;
  }
  // A slot's WAL swings with Connect's offset flush of a minute. Longer quarters see through that.
  const auto least =
      quarter > 70s ? std::min<std::int64_t>(metric.least_backlog, 1000) : metric.least_backlog;
  return std::ranges::adjacent_find(lows, std::greater_equal()) == lows.end() &&
         lows.back() >= std::max({least, 2 * lows[1], std::ranges::max(series.values) / 4});
}

Phrase state_text(const Metric& metric, const std::string& subject, std::int64_t value) {
  return Phrase::filled(metric.state, {subject, report::counted(value, metric.noun)});
}

/// Returns the first sample from which on the series has been worse than `before`.
Duration worse_since(const Metric& metric, const report::Series& series, std::int64_t before) {
  auto first = series.values.size() - 1;
  while (first > 0 && is_worse(metric, before, series.values[first - 1])) --first;
  return series.at_ms[first] * 1ms;
}

class Values final : public Readings {
 public:
  void add(const Metric& metric, std::string_view subject, std::int64_t value,
           std::string_view error) override {
    auto& total = all[std::string(metric.name)];
    total = report::combined_value(metric.name, total, value);
    if (!metric.label.empty())
      all[format("{}{{{}}}", metric.name, labels_of(metric, subject, error))] = value;
  }

  std::map<std::string, std::int64_t> all;
};

}  // namespace

class MetricStore::Sample final : public Readings {
 public:
  Sample(MetricStore& store, Instant now) : store_(store), ms_(ms_of(now)) {}

  void add(const Metric& metric, std::string_view subject, std::int64_t value,
           std::string_view error) override {
    auto found = store_.entries_.find(std::tuple(metric.name, subject, error));
    if (found == store_.entries_.end()) {
      Entry entry{&metric,
                  {.name = std::string(metric.name),
                   .labels = labels_of(metric, subject, error),
                   .help = std::string(metric.help),
                   .is_counter = is_counter(metric),
                   .shows_health = metric.worse != Worse::never}};
      found = store_.entries_.emplace(Key(metric.name, subject, error), std::move(entry)).first;
    }
    found->second.series.add(ms_, value);
    found->second.sample = store_.samples_;
  }

 private:
  MetricStore& store_;
  std::int64_t ms_;
};

void MetricStore::sample(const Monitors& monitors, Instant now) {
  ++samples_;
  Sample sample(*this, now);
  for (const auto& monitor : monitors) monitor->read(now, sample);
  for (auto& [key, entry] : entries_) {
    if (entry.sample != samples_) entry.series.add(ms_of(now), 0);
  }
}

std::vector<report::Series> MetricStore::series() const {
  std::vector<report::Series> all;
  all.reserve(entries_.size());
  for (const auto& [key, entry] : entries_) all.push_back(entry.series);
  return all;
}

std::vector<report::EndState> MetricStore::end_states(LoadPeriod load) const {
  std::vector<report::EndState> all;
  for (const auto& [key, entry] : entries_) {
    const auto& [metric, series, sample] = entry;
    const auto& subject = std::get<1>(key);
    const auto before = series.value_at(ms_of(load.from));
    if (const auto after = series.values.back(); is_worse(*metric, before, after)) {
      const auto state = state_text(*metric, subject, after);
      const auto since = report::rounded_text(worse_since(*metric, series, before));
      // A counter or a time has no state that could have lasted.
      const bool is_state = !is_counter(*metric) && !metric->name.ends_with("seconds");
      const bool names_start = before > 0 && !metric->noun.empty();
      all.push_back({series.name, subject, before, after, false,
                     !is_state     ? state
                     : names_start ? Phrase("{}; there were {} at the start", state, before)
                                   : Phrase("{}, since {}", state, since)});
    } else if (has_grown(*metric, series, load)) {
      const auto grown = series.value_at(ms_of(load.to));
      all.push_back({series.name, subject, before, grown, true,
                     Phrase("{} when the workload ends, after growing throughout it",
                            state_text(*metric, subject, grown))});
    }
  }
  std::ranges::stable_sort(all, {}, [](const auto& each) { return each.subject.starts_with('_'); });
  return all;
}

std::vector<Phrase> MetricStore::exercised(Instant from) const {
  std::map<std::string_view, std::int64_t> rises;  // by noun
  for (const auto& [key, entry] : entries_) {
    const auto& metric = *entry.metric;
    if (is_counter(metric) && !metric.noun.empty() && metric.state.empty())
      rises[metric.noun] += entry.series.values.back() - entry.series.value_at(ms_of(from));
  }
  std::vector<Phrase> counts;
  for (const auto& [noun, rise] : rises) {
    if (rise > 0) counts.push_back(report::counted(rise, noun));
  }
  return counts;
}

bool MetricStore::was_healthy(Instant from, Instant at) const {
  return std::ranges::none_of(entries_, [&](const auto& each) {
    const auto& [metric, series, sample] = each.second;
    return !is_counter(*metric) &&
           is_worse(*metric, series.value_at(ms_of(from)), series.value_at(ms_of(at)));
  });
}

std::map<std::string, std::int64_t> metric_values(const Monitors& monitors, Instant now) {
  Values values;
  for (const auto& monitor : monitors) {
    for (const auto* metric : monitor->metrics()) values.all.try_emplace(std::string(metric->name));
    monitor->read(now, values);
  }
  return std::move(values.all);
}

}  // namespace logquake::scenario
