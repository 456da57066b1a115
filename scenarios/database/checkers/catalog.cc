#include "scenarios/database/checkers/catalog.h"

#include <algorithm>
#include <array>
#include <utility>

#include "models/database/server/server.h"
#include "scenarios/common/database_users.h"
#include "scenarios/common/key_choices.h"
#include "scenarios/common/served_facts.h"
#include "scenarios/database/checkers/checkers.h"
#include "scenarios/database/views/table_place.h"

namespace logquake::scenario {
namespace {

class WithoutNodes : public Checker {
 public:
  WithoutNodes(std::unique_ptr<Checker> checker, std::set<std::string, std::less<>> nodes)
      : checker_(std::move(checker)), nodes_(std::move(nodes)) {}

  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    const auto* answered = event.as<ChangeAnsweredOutside>();
    if (!nodes_.contains(answered == nullptr ? event.node_name : answered->server))
      checker_->on_fact(event, findings);
  }
  void at_end(const Ending& ending, Findings& findings) override {
    checker_->at_end(ending, findings);
  }

 private:
  std::unique_ptr<Checker> checker_;
  std::set<std::string, std::less<>> nodes_;
};

/// Hides PostgreSQL's servers from the checker.
template <CheckerFactory (*factory)()>
CheckerFactory for_mariadb(const KafkaPlan& plan) {
  std::set<std::string, std::less<>> hidden;
  for (const auto& server : plan.cluster.databases) {
    if (has_wal(server)) hidden.insert(server.node);
  }
  if (hidden.empty()) return factory();
  return {factory().name,
          [hidden] { return std::make_unique<WithoutNodes>(factory().make(), hidden); }};
}

bool has_mariadb(const KafkaPlan& plan) {
  return !std::ranges::all_of(plan.cluster.databases, has_wal);
}
bool has_replicas(const KafkaPlan& plan) { return plan.has_replicas; }
bool has_binary_logs(const KafkaPlan& plan) {
  return std::ranges::any_of(plan.cluster.databases, [](const auto& server) {
    return server_settings_of(server).binlog.has_value();
  });
}

constexpr auto checker_rows = std::to_array<CheckerRow>({
    {"committed-transactions-survive", "C-DB-62: a durable commit survives crash recovery",
     has_mariadb, for_mariadb<committed_transactions_survive>},
    {"rows-follow-their-versions",
     "C-INV-80, 81: each change to a row starts from the row's last committed version", has_mariadb,
     for_mariadb<rows_follow_their_versions>},
    {"tables-equal-their-log", "C-INV-80: a server's tables equal a replay of its binary log",
     has_binary_logs, for_mariadb<tables_equal_their_log>},
    {"replicas-follow",
     "C-INV-82, C-DB-72: a replica has the same tables as its primary, and every transaction that "
     "it acknowledged",
     has_replicas, for_mariadb<replicas_follow>},
    {"commits-are-synced",
     "C-INV-85: a commit is on disk, as the settings require, before clients or replicas see it",
     has_mariadb, for_mariadb<commits_are_synced>},
    {"purges-are-allowed",
     "C-INV-87: a binary log file is removed only on request or after it expired", has_binary_logs,
     for_mariadb<purges_are_allowed>},
    {.name = "ids-are-new",
     .about = "C-DB-15: a table never reuses the id of an earlier row",
     .keys = table_key,
     .read =
         [](TableReader& parameters, KafkaPlan& plan) {
           const auto table = parameters.required_text("table");
           return on_primary(ids_are_new(table), table, plan);
         }},
});

}  // namespace

CheckerTable database_checker_table() { return {checker_rows}; }

std::vector<KeyChoice> table_key() {
  return {text_key("table", needed_key, "the table, `database.table`")};
}

CheckerFactory on_primary(CheckerFactory checker, const std::string& table, KafkaPlan& plan) {
  const auto* server = server_of(plan.cluster, table.substr(0, table.find('.')));
  if (!plan.has_replicas || server == nullptr || server->engine->has_standbys) return checker;
  return on_server(std::move(checker), table, server->node);
}

}  // namespace logquake::scenario
