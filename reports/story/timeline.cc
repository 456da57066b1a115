#include "reports/story/timeline.h"

#include <algorithm>
#include <map>
#include <string_view>
#include <tuple>
#include <utility>

#include "reports/account_text.h"
#include "reports/story/interest.h"
#include "reports/story/older_texts.h"

namespace logquake::report {
namespace {

constexpr std::size_t too_many_phases = 60;  // chosen: more than can be told apart
constexpr std::size_t most_alike = 2;        // chosen: two partitions of a topic show the pattern

using Kind = sim::Subject::Kind;

NodeSpan::State node_state(std::string_view state) {
  if (state.starts_with("down")) return NodeSpan::State::down;
  if (state.starts_with("paused")) return NodeSpan::State::paused;
  return NodeSpan::State::up;
}

void change_state(NodeLane& lane, NodeSpan::State state, Instant at) {
  if (!lane.spans.empty()) {
    if (lane.spans.back().state == state) return;
    lane.spans.back().to = at;
  }
  lane.spans.push_back({.state = state, .from = at, .to = at});
}

void lay_out_nodes(const RunReport& report, Timeline& timeline) {
  std::map<std::string, std::size_t, std::less<>> lane_of;
  for (const auto& node : report.nodes) {
    lane_of.emplace(node.name, timeline.nodes.size());
    timeline.nodes.push_back({.name = node.name,
                              .group = node.group,
                              .spans = {},
                              .activity = std::vector<std::int64_t>(Timeline::slices)});
  }
  for (auto& lane : timeline.nodes) {
    const auto counted = report.activity.find(lane.name);
    if (counted != report.activity.end()) lane.activity = counted->second;
  }
  for (const auto& fact : report.facts) {
    const auto stated_by = lane_of.find(fact.node);
    if (stated_by != lane_of.end() && report.activity.empty())
      ++timeline.nodes[stated_by->second]
            .activity[slice_of(timeline.end - timeline.begin, fact.at)];
    const auto subject = subject_of(fact);
    if (subject.kind != Kind::machine) continue;
    const auto at = lane_of.find(subject.name);
    if (at != lane_of.end())
      change_state(timeline.nodes[at->second], node_state(fact.state), fact.at);
  }
  for (auto& lane : timeline.nodes) {
    // A node whose facts were not kept was up all along, for all that is known.
    if (lane.spans.empty())
      lane.spans.push_back({.state = NodeSpan::State::up, .from = timeline.begin, .to = {}});
    lane.spans.back().to = timeline.end;
  }
}

// "partition orders-#".
std::string shape_of(std::string_view subject) {
  std::string shape;
  for (const char c : subject) {
    const bool is_digit = c >= '0' && c <= '9';
    if (!is_digit || shape.empty() || shape.back() != '#') shape += is_digit ? '#' : c;
  }
  return shape;
}

struct Lane {
  SubjectLane shown;
  std::string node;              // on which it runs; empty for what no machine takes along
  bool is_of_a_program = false;  // what a node says of itself
  bool has_ended = false;        // with its machine: the next state begins anew
};

// Those of interest; then what the nodes say of themselves, in the nodes' order; then those that
// changed most often, but not all the time, and few of those that are named alike. Only what runs
// somewhere, as the members of a group, stays together and counts together: they share the work.
std::vector<SubjectLane> choose(std::vector<Lane> lanes, const Interest& interest,
                                std::size_t limit) {
  std::map<std::string, std::int64_t> changes;  // by the shape of what runs somewhere
  for (const auto& lane : lanes) {
    if (!lane.node.empty()) changes[shape_of(lane.shown.subject)] += std::ssize(lane.shown.phases);
  }
  const auto rank = [&](const Lane& lane) {
    const auto phases = std::ssize(lane.shown.phases);
    const bool is_own = lane.is_of_a_program;
    const bool shares_work = !is_own && !lane.node.empty();
    const auto shape = shares_work ? shape_of(lane.shown.subject) : std::string();
    return std::tuple(!interest.is_in(lane.shown.subject), !is_own,
                      lane.shown.phases.size() > too_many_phases,
                      is_own        ? 0
                      : shares_work ? -changes[shape]
                                    : -phases,
                      shape, is_own || shares_work ? lane.shown.subject : std::string());
  };
  std::stable_sort(lanes.begin(), lanes.end(),
                   [&rank](const Lane& a, const Lane& b) { return rank(a) < rank(b); });
  std::vector<SubjectLane> chosen;
  std::map<std::string, std::size_t> alike;
  for (auto& lane : lanes) {
    if (chosen.size() == limit) break;
    // Of what runs somewhere each is another: the members of a group share the work.
    const bool is_wanted = !lane.node.empty() || interest.is_in(lane.shown.subject);
    if (++alike[shape_of(lane.shown.subject)] > most_alike && !is_wanted) continue;
    chosen.push_back(std::move(lane.shown));
  }
  return chosen;
}

void end_with(const std::string& node, Instant at, std::vector<Lane>& lanes) {
  for (auto& lane : lanes) {
    if (lane.node != node || lane.has_ended) continue;
    lane.shown.phases.back().to = at;
    lane.has_ended = true;
  }
}

// Where a thing runs, or ran, on several machines, each lane says on which.
void tell_apart(std::vector<Lane>& lanes) {
  std::map<std::string, int> alike;
  for (const auto& lane : lanes) ++alike[lane.shown.subject];
  for (auto& lane : lanes) {
    if (!lane.node.empty() && alike[lane.shown.subject] > 1)
      lane.shown.subject += " on " + lane.node;
  }
}

void lay_out_subjects(const RunReport& report, Timeline& timeline, std::size_t limit,
                      const std::set<std::string>& ends_with_node) {
  std::vector<Lane> lanes;
  std::map<std::pair<std::string, std::string>, std::size_t> lane_of;  // by subject and node
  for (const auto& fact : report.facts) {
    if (fact.state.empty()) continue;
    const auto subject = subject_of(fact);
    if (subject.kind == Kind::machine && node_state(fact.state) == NodeSpan::State::down)
      end_with(subject.name, fact.at, lanes);
    if (subject.kind == Kind::none || subject.kind == Kind::machine) continue;
    // What only the protocol follows (an offset that moves on) would drown the states that a person
    // follows.
    if (fact.level < sim::Level::info) continue;
    const bool is_of_a_program = subject.kind == Kind::program;
    const bool runs_there = ends_with_node.count(fact.kind) > 0;
    auto node = is_of_a_program ? subject.name : runs_there ? fact.node : std::string();
    const auto [at, is_new] = lane_of.emplace(std::pair(fact.subject, node), lanes.size());
    if (is_new) {
      lanes.push_back({.shown = {.subject = fact.subject, .phases = {}},
                       .node = std::move(node),
                       .is_of_a_program = is_of_a_program});
    }
    auto& lane = lanes[at->second];
    auto& phases = lane.shown.phases;
    if (!phases.empty() && !lane.has_ended) {
      if (phases.back().state == fact.state) continue;
      phases.back().to = fact.at;
    }
    lane.has_ended = false;
    phases.push_back({.state = fact.state, .from = fact.at, .to = timeline.end, .fact = fact.id});
  }
  tell_apart(lanes);

  timeline.subjects_left_out = lanes.size();
  timeline.subjects = choose(std::move(lanes), Interest(report), limit);
  timeline.subjects_left_out -= timeline.subjects.size();
}

}  // namespace

std::size_t slice_of(Duration whole, Instant at) {
  const auto length = whole.count();
  if (length <= 0) return 0;
  const auto passed = std::clamp<std::int64_t>(at.time_since_epoch().count(), 0, length);
  const auto slice = length / static_cast<std::int64_t>(Timeline::slices) + 1;
  return static_cast<std::size_t>(passed / slice);
}

Timeline lay_out(const RunReport& report, const std::vector<Moment>& story,
                 std::size_t subject_limit, const std::set<std::string>& ends_with_node) {
  Timeline timeline;
  timeline.end = Instant(report.simulated);
  if (!report.facts.empty()) timeline.end = std::max(timeline.end, report.facts.back().at);
  lay_out_nodes(report, timeline);
  lay_out_subjects(report, timeline, subject_limit, ends_with_node);
  timeline.metrics = totals_of(account_of(report).series);
  // The lanes of the nodes show `up` already.
  std::erase_if(timeline.metrics, [](const Series& each) {
    return each.name == "up" || std::ranges::count(each.values, 0) == std::ssize(each.values);
  });
  std::ranges::stable_sort(timeline.metrics, std::greater(), &Series::shows_health);
  for (const auto& moment : story) {
    const auto lane =
        std::find_if(timeline.nodes.begin(), timeline.nodes.end(),
                     [&moment](const NodeLane& node) { return node.name == moment.node; });
    timeline.marks.push_back({.number = static_cast<int>(timeline.marks.size()) + 1,
                              .lane = lane == timeline.nodes.end()
                                          ? -1
                                          : static_cast<int>(lane - timeline.nodes.begin()),
                              .moment = moment});
  }
  return timeline;
}

}  // namespace logquake::report
