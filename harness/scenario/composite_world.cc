#include "harness/scenario/composite_world.h"

#include <algorithm>
#include <utility>

#include "sim/base/phrase.h"

namespace logquake::scenario {
namespace {

template <class Item, class Role, class... Arguments>
std::vector<Item> from_all(const std::vector<World*>& parts,
                           std::vector<Item> (Role::*items)(Arguments...) const,
                           Arguments... arguments) {
  std::vector<Item> all;
  for (const auto* part : parts) {
    for (auto& item : (part->*items)(arguments...)) all.push_back(std::move(item));
  }
  return all;
}

}  // namespace

bool CompositeWorld::is_ready() const { return std::ranges::all_of(parts_, &World::is_ready); }
bool CompositeWorld::load_done() const { return std::ranges::all_of(parts_, &World::load_done); }
bool CompositeWorld::is_settled() const { return std::ranges::all_of(parts_, &World::is_settled); }
bool CompositeWorld::has_load() const { return std::ranges::any_of(parts_, &World::has_load); }

bool CompositeWorld::has_work_in_flight() const {
  return std::ranges::any_of(parts_, &World::has_work_in_flight);
}

std::vector<Outage> CompositeWorld::outages(const std::vector<report::Timing>& timings) const {
  std::vector<Outage> all;
  for (const auto* part : parts_)
    std::ranges::move(part->outages(timings), std::back_inserter(all));
  return all;
}

Phrase CompositeWorld::preparing() const {
  const auto late = std::ranges::find_if_not(parts_, &World::is_ready);
  return late == parts_.end() ? "" : (*late)->preparing();
}

std::vector<Pending> CompositeWorld::warm_up() {
  std::vector<Pending> all;
  for (auto* part : parts_) std::ranges::move(part->warm_up(), std::back_inserter(all));
  return all;
}

void CompositeWorld::start_load() {
  for (auto* part : parts_) part->start_load();
}

void CompositeWorld::stop_load() {
  for (auto* part : parts_) part->stop_load();
}

void CompositeWorld::healed(const std::set<std::string>& gone) {
  for (auto* part : parts_) part->healed(gone);
}

std::vector<DeadEnd> CompositeWorld::dead_ends() const {
  return from_all(parts_, &World::dead_ends);
}
std::vector<Phrase> CompositeWorld::idle() const { return from_all(parts_, &World::idle); }
std::vector<Pending> CompositeWorld::pending() const { return from_all(parts_, &World::pending); }

std::vector<report::LinkStatus> CompositeWorld::links() const {
  return from_all(parts_, &World::links);
}

std::vector<report::SeenProgram> CompositeWorld::seen_programs() const {
  return from_all(parts_, &World::seen_programs);
}

std::vector<report::Flow> CompositeWorld::flows(bool has_settled) const {
  return from_all(parts_, &World::flows, has_settled);
}

std::vector<report::Timing> CompositeWorld::timings(const std::vector<report::Flow>& flows) const {
  std::vector<report::Timing> all;
  for (const auto* part : parts_) std::ranges::move(part->timings(flows), std::back_inserter(all));
  return all;
}

void CompositeWorld::add_picture_sources(PictureSources& sources) const {
  for (const auto* part : parts_) part->add_picture_sources(sources);
}

std::map<std::string, std::int64_t> CompositeWorld::counts() const {
  std::map<std::string, std::int64_t> counts;
  for (const auto* part : parts_) counts.merge(part->counts());
  return counts;
}

}  // namespace logquake::scenario
