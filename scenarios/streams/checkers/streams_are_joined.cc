// A windowed join pairs what lies within its bounds, once, and tells of what has found nobody.
#include <algorithm>
#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <tuple>
#include <utility>

#include "harness/scenario/grants.h"
#include "models/streams/facts.h"
#include "models/streams/operators/windows.h"
#include "scenarios/streams/checkers/checkers.h"
#include "scenarios/streams/excuses.h"
#include "scenarios/streams/views/task_lives.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {
namespace {

class StreamsAreJoined : public Checker {
 public:
  explicit StreamsAreJoined(const Watched& watched) : lives_(watched) {}

  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    lives_.on_fact(event);
    constexpr auto kind = streams::Role::Kind::stream_join;
    if (const auto* saw = event.as<streams::OperatorSaw>()) {
      if (const auto* watched = lives_.operator_of(saw->life, saw->node, kind))
        see(*saw, *watched, findings);
    } else if (const auto* paired = event.as<streams::RecordsPaired>()) {
      const auto* watched = lives_.operator_of(paired->life, paired->node, kind);
      if (watched != nullptr && paired->key) judge(*paired, watched->role, event.id, findings);
    }
  }

  void at_end(const Ending& /*ending*/, Findings& findings) override {
    if (pairs_ > 0)
      findings.promise("S-INV-9",
                       Phrase("{} expected results of windowed joins were emitted", pairs_));
  }

 private:
  using Stamp = std::pair<std::string, std::int64_t>;                  // key and timestamp
  using Pair = std::tuple<std::string, std::int64_t, std::int64_t>;    // key, left, right
  using Waiting = std::tuple<std::int64_t, std::size_t, std::string>;  // timestamp, side, key

  /// Over all lives of a task; the left side is the first.
  struct Join {
    std::array<std::map<Stamp, std::int64_t>, 2> seen;
    std::array<std::int64_t, 2> newest{};
    std::map<Pair, std::int64_t> results;
    std::set<Waiting> told_alone;
  };
  struct JoinLife {
    std::array<std::set<Stamp>, 2> seen;
    std::int64_t time = 0;
    std::set<Pair> due;  // of the record that it is at
    std::set<Waiting> unmatched;
    std::map<Waiting, std::int64_t>
        overdue;  // with the wall clock from which it must be looked for
    std::optional<Waiting> must_come;
    std::int64_t latest_wall_clock = 0;
  };

  void see(const streams::OperatorSaw& saw, const WatchedOperator& watched, Findings& findings) {
    const auto& role = watched.role;
    const auto& life = lives_.life(saw.life);
    auto& join = joins_[{life.task, role.name}];
    auto& own = in_life_[{saw.life, role.name}];
    if (!own.due.empty()) {
      const auto& [key, left, right] = *own.due.begin();
      findings.violation("S-INV-9", Phrase("task {} does not pair the records of {} at {} and {}",
                                           life.task, key, left, right));
    }
    if (own.must_come && own.unmatched.contains(*own.must_come)) {
      findings.violation(
          "S-INV-10", Phrase("the record of {} at {} is unmatched and its window has closed, but "
                             "task {} emitted no result for it",
                             std::get<2>(*own.must_come), std::get<0>(*own.must_come), life.task));
    }
    own.time = std::max(own.time, saw.timestamp);
    own.latest_wall_clock = std::max(own.latest_wall_clock, life.wall_clock);
    if (!saw.key || !saw.value) return;
    if (saw.timestamp == own.time && watched.follows_records)
      look_for_overdue(own, role, life.wall_clock);

    const std::size_t side = role.part == streams::Role::Part::left ? 0 : 1;
    const auto from =
        std::max(saw.timestamp - (side == 0 ? role.before : role.after),
                 join.newest.at(1 - side) - (role.before + role.after + role.grace) + 1);
    const Stamp last{*saw.key, saw.timestamp + (side == 0 ? role.after : role.before)};
    const auto& others = own.seen.at(1 - side);
    for (auto at = others.lower_bound({*saw.key, from}); at != others.end() && *at <= last; ++at)
      own.due.emplace(*saw.key, side == 0 ? saw.timestamp : at->second,
                      side == 0 ? at->second : saw.timestamp);
    own.seen.at(side).emplace(*saw.key, saw.timestamp);
    ++join.seen.at(side)[{*saw.key, saw.timestamp}];
    join.newest.at(side) = std::max(join.newest.at(side), saw.timestamp);
    if (role.type == streams::JoinType::outer ||
        (role.type == streams::JoinType::left && side == 0))
      own.unmatched.emplace(saw.timestamp, side, *saw.key);
  }

  // The operator looks at most once a second.
  static void look_for_overdue(JoinLife& own, const streams::Role& role, std::int64_t wall_clock) {
    if (own.unmatched.empty()) return;
    const auto& oldest = *own.unmatched.begin();
    if (std::get<0>(oldest) + std::max(role.before, role.after) + role.grace >= own.time) return;
    if (wall_clock >=
        own.overdue.try_emplace(oldest, own.latest_wall_clock + streams::emit_interval)
            .first->second)
      own.must_come = oldest;
  }

  void judge(const streams::RecordsPaired& paired, const streams::Role& role, sim::EventId fact,
             Findings& findings) {
    ++pairs_;
    const auto& life = lives_.life(paired.life);
    auto& join = joins_[{life.task, role.name}];
    auto& own = in_life_[{paired.life, role.name}];
    const auto& key = *paired.key;
    const std::array<Waiting, 2> sides{{{paired.left, 0, key}, {paired.right, 1, key}}};
    for (const auto& side : sides) own.unmatched.erase(side);
    if (paired.left < 0 || paired.right < 0) {
      join.told_alone.insert(sides.at(paired.left < 0 ? 1 : 0));
      return;
    }
    own.due.erase({key, paired.left, paired.right});
    const auto distance = paired.right - paired.left;
    if (distance < -role.before || distance > role.after) {
      findings.violation("S-INV-9", Phrase("task {} pairs records of {} that are {} ms apart; the "
                                           "bounds are {} before and {} after",
                                           life.task, key, distance, role.before, role.after));
    }
    // A record that is processed again is in the store twice, for each time that its partner is.
    if (++join.results[{key, paired.left, paired.right}] >
        join.seen[0][{key, paired.left}] * join.seen[1][{key, paired.right}]) {
      KafkaLosses::judge(
          findings,
          {"S-INV-9", Harm::duplicates,
           Phrase("task {} pairs the records of {} at {} and {} more often than it received them",
                  life.task, key, paired.left, paired.right),
           lives_.scopes_of(life.application)},
          lives_.grant(life.application));
    }
    if (join.told_alone.erase(sides[0]) + join.told_alone.erase(sides[1]) > 0)
      findings.breach({"S-INV-10",
                       Harm::duplicates,
                       Phrase("a record of {} is joined with null, and then with a matching record",
                              life.application),
                       lives_.scopes_of(life.application),
                       1,
                       {fact}},
                      {&excuses::early_null});
  }

  TaskLives lives_;
  std::map<std::pair<std::string, std::string>, Join> joins_;         // by task and name
  std::map<std::pair<std::int64_t, std::string>, JoinLife> in_life_;  // by life and name
  std::int64_t pairs_ = 0;
};

}  // namespace

CheckerFactory streams_are_joined(Watched watched) {
  return factory_of<StreamsAreJoined>("streams-are-joined", std::move(watched));
}

}  // namespace logquake::scenario
