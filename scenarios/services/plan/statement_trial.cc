#include "scenarios/services/plan/statement_trial.h"

#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "models/database/values/engine_kind.h"
#include "scenarios/common/operator_plan.h"
#include "sim/base/format.h"
#include "sim/base/suggested.h"

namespace logquake::scenario {

std::optional<database::ConnectionSettings> StatementTrial::database_in(
    TableReader& table, std::string_view key) const {
  const auto name = table.required_text(key);
  std::vector<std::string> known;
  for (const auto& server : kafka_.cluster.databases) {
    for (const auto& each : server.databases) {
      known.push_back(each.name);
      if (each.name != name) continue;
      auto settings = as_operator(server);
      settings.database = name;
      return settings;
    }
  }
  if (table.has(key))
    table.fail(key, Phrase("no [[database]] is called \"{}\"{}", name, suggested(name, known)));
  return std::nullopt;
}

std::string StatementTrial::refusal(const std::string& database, std::string sql) {
  if (!trial_) {
    trial_ = std::make_unique<DatabaseTrial>();
    for (const auto& server : kafka_.cluster.databases) {
      if (server.engine != &database::mariadb_engine) trial_->add_server(server, kafka_.postgres);
      for (const auto& each : server.databases) trial_->create(server.node, each.name, each.sql);
    }
  }
  for (auto at = sql.find('?'); at != std::string::npos; at = sql.find('?', at))
    sql.replace(at, 1, trial_->engine(database).has_strict_types ? "NULL" : "1");
  const auto outcomes = trial_->run({database, {std::move(sql)}});
  if (outcomes.empty() || outcomes.front().error.ok()) return {};
  const auto& error = outcomes.front().error.error();
  return is_about_definitions(error) ? to_string(error) : "";
}

}  // namespace logquake::scenario
