#include "scenarios/postgres/checkers/server_check.h"

#include <algorithm>
#include <array>

#include "scenarios/common/database_users.h"
#include "scenarios/common/key_choices.h"
#include "scenarios/database/checkers/catalog.h"

namespace logquake::scenario {
namespace {

class ForEachPrimary : public SelectiveChecker {
 public:
  ForEachPrimary(std::vector<sim::SharedView<ServerHealth>> views, MakeServerCheck make) {
    for (auto& view : views) checks_.push_back(make(std::move(view)));
  }
  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    for (const auto& check : checks_) check->on_fact(event, findings);
  }
  void at_end(const Ending& ending, Findings& findings) override {
    for (const auto& check : checks_) check->at_end(ending, findings);
  }

 private:
  std::vector<std::unique_ptr<Checker>> checks_;
};

bool has_postgres_server(const KafkaPlan& plan) {
  return std::ranges::any_of(plan.cluster.databases, has_wal);
}

std::vector<KeyChoice> claim_keys() {
  return {table_key().front(),
          text_key("column", needed_key, "NULL until a worker claims the row")};
}

CheckerFactory read_claim(TableReader& parameters, KafkaPlan& /*plan*/) {
  const auto table = without_server(parameters.required_text("table"));
  return claimed_once(table, parameters.required_text("column"));
}

constexpr auto server_checker_rows = std::to_array<CheckerRow>({
    {"postgres-commits-survive",
     "PG-INV-1, 5: an acknowledged commit is on disk and on the synchronous standbys, and survives",
     has_postgres_server, postgres_commits_survive},
    {"postgres-tables-equal-wal",
     "PG-INV-2, 3: tables equal a replay of the commits, and each change starts from the row's "
     "last version",
     has_postgres_server, postgres_tables_equal_wal},
    {"postgres-errors-abort",
     "PG-INV-3: a transaction with an error commits nothing, and only such a COMMIT rolls back",
     has_postgres_server, postgres_errors_abort},
    {"postgres-sequences-advance",
     "PG-INV-4: no sequence repeats a value that a surviving commit took", has_postgres_server,
     postgres_sequences_advance},
    {"postgres-streams-are-exact",
     "PG-INV-6: a slot streams exactly the published changes of flushed commits, in order",
     has_postgres_server, postgres_streams_are_exact},
    {"postgres-slots-keep-wal",
     "PG-INV-7: a slot has the WAL that it needs, and rewinds only to a stored position",
     has_postgres_server, postgres_slots_keep_wal},
    {"postgres-stays-available",
     "PG-WAL-8, PG-OUT-4, PG-REP-1, 3: the primary takes writes, and its standbys follow",
     has_postgres_server, postgres_stays_available},
    {.name = "claimed-once",
     .about = "PG-INV-3: no update replaces one worker's claim on a row by another's",
     .keys = claim_keys,
     .read = read_claim},
});

}  // namespace

CheckerFactory for_each_primary(std::string name, const KafkaPlan& plan, MakeServerCheck make) {
  return {std::move(name), [views = ServerHealth::of(plan.cluster), make] {
            return std::make_unique<ForEachPrimary>(views, make);
          }};
}

CheckerTable postgres_server_checkers() { return {server_checker_rows}; }

}  // namespace logquake::scenario
