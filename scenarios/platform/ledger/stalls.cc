#include "scenarios/platform/ledger/stalls.h"

#include <algorithm>

#include "reports/plain_text.h"
#include "reports/stored_names.h"
#include "scenarios/kafka/excuses.h"
#include "scenarios/platform/ledger/client_outages.h"
#include "sim/base/contains.h"
#include "sim/base/phrase.h"

namespace logquake::scenario::ledger {
namespace {

using report::StallPeriod;
using report::Timing;

Duration duration_of(const StallPeriod& period) { return period.to - period.from; }

bool overlap_long(const StallPeriod& one, const StallPeriod& other) {
  return std::min(one.to, other.to) - std::max(one.from, other.from) >= shortest_reported_stall;
}

/// The topic that it writes or reads; empty for other flows.
std::string topic_of_timing(const Timing& timing) {
  constexpr std::string_view prefix = "topic ";
  const std::string& end = timing.is_write ? timing.to : timing.from;
  return end.starts_with(prefix) ? end.substr(prefix.size()) : "";
}

/// A flow's time includes that of the write to its topic, and a copy's that of its source and its sink.
bool includes(const Timing& whole, const Timing& part) {
  const auto& links = whole.evidence.links;
  return part.is_write ? !whole.is_write && part.to == whole.from
                       : links.size() > 1 && part.evidence.links.size() == 1 &&
                             contains(links, part.evidence.links.front());
}

/// The parts of the stall in which nothing arrived from any partition.
std::vector<StallPeriod> standstills_in(StallPeriod rest, const Timing& timing) {
  std::vector<StallPeriod> parts;
  for (const auto& busy : timing.evidence.busy) {
    parts.push_back({rest.from, std::min(busy.from, rest.to)});
    rest.from = std::max(rest.from, busy.to);
  }
  parts.push_back(rest);
  std::erase_if(parts,
                [](const auto& each) { return duration_of(each) < shortest_reported_stall; });
  return parts;
}

// The wait of one of the last items, if the link was busy before and throughout it. After a burst the
// link was not busy before, and after an outage the last items wait much less than the first.
std::optional<StallPeriod> grown_lag(const Timing& timing) {
  const auto& last_items = timing.evidence.last_items;
  if (timing.is_write || last_items.empty()) return std::nullopt;
  const auto last = std::ranges::max(last_items, {}, duration_of);
  const auto covers = [&last](const StallPeriod& busy) {
    return busy.from + report::TimingEvidence::longest_pause <= last.from && last.to <= busy.to;
  };
  const bool has_grown = duration_of(last) >= shortest_reported_stall &&
                         2 * duration_of(last) > timing.latency.percentile(100) &&
                         std::ranges::any_of(timing.evidence.busy, covers);
  return has_grown ? std::optional(last) : std::nullopt;
}

class Stalls {
 public:
  Stalls(const std::vector<Timing>& timings, const StallSources& sources)
      : timings_(timings), sources_(sources) {}

  std::vector<Outage> find() && {
    for (const auto& timing : timings_) {
      const auto lag = grown_lag(timing);
      if (lag) add_lag(timing, *lag);
      add_slow_writes(timing);
      for (const auto& stall : timing.stalls) {
        const auto standstills = standstills_in(stall, timing);
        for (const auto& each : standstills) add_stall(timing, each, Phrase("nothing"));
        // A consumer that lags reads its partitions in turn, so each waits long.
        if (standstills.empty() && !lag) add_stalled_partition(timing, stall);
      }
    }
    return std::move(all_);
  }

 private:
  void add_lag(const Timing& timing, const StallPeriod& last) {
    if (std::ranges::any_of(timings_, [&](const Timing& part) {
          return includes(timing, part) && grown_lag(part);
        }))
      return;
    const auto& links = timing.evidence.links;
    add(timing, "growing lag",
        Phrase("the lag from {} to {} grew to {}", timing.from, timing.to,
               report::rounded_text(duration_of(last))),
        {{causes::slow_link,
          Phrase("{} is slower than its input", links.empty() ? timing.to : Phrase(links.back()))},
         Phrase("it kept working all that time")});
  }

  void add_slow_writes(const Timing& timing) {
    constexpr Duration slow = 5s;  // chosen: above any usual linger.ms, and what a caller waits for
    const auto median = timing.latency.percentile(50);
    const auto is_reported = [&timing](const StallPeriod& each) {
      return !standstills_in(each, timing).empty();
    };
    if (!timing.is_write || median < slow || std::ranges::any_of(timing.stalls, is_reported))
      return;
    add(timing, "slowdown",
        Phrase("the median latency of {} from {} to {} was {}",
               report::counted(timing.latency.count(), "write"), timing.from, timing.to,
               report::rounded_text(*median)),
        {causes::unknown, ""});
    all_.back().is_latency = true;
  }

  void add_stalled_partition(const Timing& timing, const StallPeriod& joined) {
    StallPeriod longest;
    for (const auto& each : timing.evidence.of_lanes) {
      if (overlap_long(each, joined) && duration_of(each) > duration_of(longest)) longest = each;
    }
    if (duration_of(longest) > Duration::zero())
      add_stall(timing, longest, Phrase("in one partition or client, nothing"));
  }

  void add_stall(const Timing& timing, const StallPeriod& stall, const Phrase& subject) {
    const auto reports_it = [&](const Timing& part) {
      return includes(timing, part) && std::ranges::any_of(part.stalls, [&](const auto& own) {
               return overlap_long(own, stall);
             });
    };
    if (std::ranges::any_of(timings_, reports_it)) return;
    auto cause = cause_of(timing, stall);
    const bool has_cause = !cause.allowed_by.empty();
    if (!has_cause) cause = {causes::unknown, ""};
    add(timing, "stall",
        Phrase("{} got from {} to {} for {}, from {} on", subject, timing.from, timing.to,
               report::rounded_text(duration_of(stall)),
               report::rounded_text(stall.from.time_since_epoch())),
        cause);
    auto& parts = all_.back().what.stall.emplace(stall, timing.evidence.links).parts;
    parts.insert(parts.end(), {timing.from, timing.to});
    all_.back().is_unexplained = !has_cause && stall.to >= sources_.end;
    if (report::is_table_end(timing.from) && sources_.explain_table)
      sources_.explain_table(all_.back());
    if (all_.back().cause.cause == causes::unknown.name && stall.to < sources_.end)
      all_.back().wait = stall;
  }

  ClientTroubles::Cause cause_of(const Timing& timing, const StallPeriod& stall) const {
    const auto& troubles = sources_.troubles;
    if (timing.is_write)
      return troubles.why_unwritable(topic_of_timing(timing), stall.from, stall.to);
    if (auto timeout = troubles.transaction_timeout(stall.to - 15s, stall.to)) return *timeout;
    for (const auto& link : timing.evidence.links) {
      if (const auto* own = sources_.error_of ? sources_.error_of(link, stall) : nullptr)
        return {{causes::link_error, own->error}, own->error, own->fact};
    }
    return {};
  }

  void add(const Timing& timing, std::string unit, Phrase message,
           const ClientTroubles::Cause& cause) {
    all_.push_back(outage_of(excuses::long_stall, std::move(unit), 1, std::move(message), cause));
    if (const auto topic = topic_of_timing(timing); !topic.empty())
      all_.back().what.scopes = {report::topic_scope(topic)};
  }

  const std::vector<Timing>& timings_;
  const StallSources& sources_;
  std::vector<Outage> all_;
};

}  // namespace

std::vector<Outage> long_stalls(const std::vector<report::Timing>& timings,
                                const StallSources& sources) {
  return Stalls(timings, sources).find();
}

}  // namespace logquake::scenario::ledger
