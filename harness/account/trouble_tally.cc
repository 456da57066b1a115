#include "harness/account/trouble_tally.h"

#include <algorithm>

#include "reports/timing.h"
#include "sim/base/hash.h"

namespace logquake::scenario {
namespace {

std::uint64_t hash_of(Work work) {
  return hash64(work.item, hash64(work.owner, static_cast<std::uint64_t>(work.number)));
}

report::CitedEvent cited(const sim::TraceEvent& event) {
  return {.id = event.id.value(),
          .at_ns = event.at.time_since_epoch().count(),
          .node = std::string(event.node_name),
          .kind = std::string(event.kind()),
          .sentence = event.sentence()};
}

}  // namespace

void TroubleTally::note(const sim::TraceEvent& event, Concern about) { keep(event, about, {}); }

void TroubleTally::discard(const sim::TraceEvent& event, Concern about) {
  keep(event, about, {});
  if (!events_.empty() && events_.back().event.id == event.id.value())
    events_.back().may_discard = true;
}

void TroubleTally::fail(const sim::TraceEvent& event, Concern about, std::string_view reason,
                        Work work) {
  add(event, about, reason, work);
}

void TroubleTally::retry(const sim::TraceEvent& event, Concern about, std::string_view reason,
                         Work work) {
  add(event, about, reason, work).is_retry = true;
}

void TroubleTally::succeed(const sim::TraceEvent& event, Work work) {
  if (held_.empty()) return;
  if (const auto ended = held_.extract(hash_of(work))) add_time(ended.mapped(), event.at);
}

void TroubleTally::end_work_of(sim::NodeId node) {
  std::erase_if(held_, [node](const auto& each) { return each.second.node == node; });
}

std::vector<report::Trouble> TroubleTally::repeated() const {
  std::vector<report::Trouble> all;
  for (const auto& [hash, group] : groups_) {
    // A shorter wait is only latency, as when a client asks a coordinator that is still loading.
    const bool is_brief =
        Duration(group.trouble.time_lost_ns) < report::TimingMeter::shortest_write_stall;
    if (group.instants >= 3 && !(group.is_retry && is_brief)) all.push_back(group.trouble);
  }
  std::ranges::sort(all, {}, [](const report::Trouble& each) {
    return std::tuple(-each.time_lost_ns, -each.first.count, each.first.id);
  });
  return all;
}

TroubleTally::Group& TroubleTally::add(const sim::TraceEvent& event, Concern about,
                                       std::string_view reason, Work work) {
  keep(event, about, reason);
  const auto [place, is_new] = groups_.try_emplace(hash64(reason, event.type->kind_hash));
  auto& group = place->second;
  if (is_new) {
    group.trouble.first = cited(event);
  } else {
    ++group.trouble.first.count;
  }
  if (std::exchange(group.last, event.at) != event.at) ++group.instants;
  if (!work.owner.empty()) {
    auto& held = held_[hash_of(work)];
    if (held.group != nullptr) add_time(held, event.at);
    held = {&group, event.at, event.node};
  }
  return group;
}

void TroubleTally::keep(const sim::TraceEvent& event, Concern about, std::string_view reason) {
  constexpr std::size_t most_events = 100'000;  // about 30 MB
  if (keeps_events_ && events_.size() < most_events)
    events_.push_back(
        {cited(event), std::string(reason), about.kind, std::string(about.name), about.partition});
}

void TroubleTally::add_time(const HeldWork& held, Instant now) {
  auto& group = *held.group;
  group.trouble.time_lost_ns += (now - std::max(held.since, group.counted_until)).count();
  group.counted_until = now;
}

}  // namespace logquake::scenario
