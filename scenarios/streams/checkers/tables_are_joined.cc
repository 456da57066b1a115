// In the end a join of tables is the join of their last values.
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>

#include "harness/scenario/grants.h"
#include "models/streams/facts.h"
#include "scenarios/streams/checkers/checkers.h"
#include "scenarios/streams/excuses.h"
#include "scenarios/streams/views/task_lives.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {
namespace {

class TablesAreJoined : public Checker {
 public:
  explicit TablesAreJoined(const Watched& watched) : lives_(watched) {}

  void on_fact(const sim::TraceEvent& event, Findings& /*findings*/) override {
    lives_.on_fact(event);
    if (const auto* saw = event.as<streams::OperatorSaw>()) {
      auto* row = row_of(*saw);
      if (row == nullptr || row->role->part == streams::Role::Part::result) return;
      if (row->role->part == streams::Role::Part::right) {
        row->right = saw->value;
        return;
      }
      row->left = saw->value;
      if (saw->value && row->role->foreign_key)
        row->foreign_keys.insert(row->role->foreign_key(*saw->value));
    } else if (const auto* emitted = event.as<streams::OperatorEmitted>()) {
      if (auto* row = row_of(*emitted)) {
        row->result = emitted->value;
        row->fact = event.id;
      }
    }
  }

  void at_end(const Ending& ending, Findings& findings) override {
    if (!ending.pending.empty() || rows_.empty()) return;
    for (const auto& [name, row] : rows_) judge(name, row, findings);
    findings.promise(
        "S-INV-11",
        Phrase("{} keys of joined tables match the join of their latest values", rows_.size()));
  }

 private:
  // Application, join, key, and the task unless keys of all tasks meet.
  using Name = std::tuple<std::string, std::string, std::string, std::string>;
  struct Row {
    const streams::Role* role = nullptr;  // of the part that was seen last
    streams::Data left;
    streams::Data right;
    streams::Data result;
    std::set<streams::Data> foreign_keys;
    sim::EventId fact;
  };

  template <class Fact>
  Row* row_of(const Fact& fact) {
    const auto* watched = lives_.operator_of(fact.life, fact.node, streams::Role::Kind::table_join);
    if (watched == nullptr || !fact.key) return nullptr;
    const auto& life = lives_.life(fact.life);
    auto& row = rows_[{life.application, watched->role.name, *fact.key,
                       watched->role.foreign_key ? "" : life.task}];
    row.role = &watched->role;
    return &row;
  }

  void judge(const Name& name, const Row& row, Findings& findings) const {
    const auto& application = std::get<0>(name);
    const auto& join = std::get<1>(name);
    const auto& key = std::get<2>(name);
    const auto& role = *row.role;
    auto right = role.foreign_key ? std::nullopt : row.right;
    if (const auto foreign =
            role.foreign_key && row.left ? role.foreign_key(*row.left) : std::nullopt) {
      const auto found = rows_.find({application, join, *foreign, ""});
      if (found != rows_.end()) right = found->second.right;
    }
    const bool exists = role.type == streams::JoinType::outer
                            ? row.left || right
                            : row.left && (right || role.type == streams::JoinType::left);
    const auto expected = exists ? role.joiner(row.left, right) : std::nullopt;
    if (row.result == expected) return;
    const auto history = lives_.worst_history(application);
    const auto excuse = [&](const Excuse& entry, const Phrase& why) {
      findings.breach({"S-INV-11",
                       Harm::staleness,
                       Phrase("a row of a join in {} is stale: {}", application, why),
                       lives_.scopes_of(application),
                       1,
                       {row.fact}},
                      {&entry});
    };
    const bool may_merge =
        history != TaskLives::History::clean || lives_.application(application).has_cache;
    if (history == TaskLives::History::zombie)
      return excuse(excuses::zombie_task, Phrase("a zombie task wrote last"));
    if (may_merge && (!row.left || !right))
      return excuse(
          excuses::stale_join,
          Phrase(
              "a deletion was merged away in a cache, or had no effect when it was reprocessed"));
    if (row.foreign_keys.contains(std::nullopt) || (role.foreign_key && !expected) ||
        (row.foreign_keys.size() > 1 && role.type == streams::JoinType::left &&
         row.result == role.joiner(row.left, {})))
      return excuse(
          excuses::stale_join,
          Phrase("its foreign key changed, and the subscription responses arrived out of order"));
    lives_.accuse(findings, application, "S-INV-11",
                  Phrase("the join of {} in {} ends as {}; the latest values give {}", key,
                         application, row.result.value_or("null"), expected.value_or("null")),
                  {row.fact});
  }

  TaskLives lives_;
  std::map<Name, Row> rows_;
};

}  // namespace

CheckerFactory tables_are_joined(Watched watched) {
  return factory_of<TablesAreJoined>("tables-are-joined", std::move(watched));
}

}  // namespace logquake::scenario
