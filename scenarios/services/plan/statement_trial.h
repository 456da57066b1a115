// Tries the statements of services and auditors against the tables that a scenario begins with.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "harness/document/table_reader.h"
#include "models/database/client/database_client.h"
#include "scenarios/common/plan/kafka_plan.h"
#include "scenarios/database/plan/database_trial.h"

namespace logquake::scenario {

class StatementTrial {
 public:
  explicit StatementTrial(const KafkaPlan& kafka) : kafka_(kafka) {}

  /// How to reach the database that `key` names; nothing, and a problem, where there is none such.
  std::optional<database::ConnectionSettings> database_in(TableReader& table,
                                                          std::string_view key) const;
  /// What the server says to a statement that can never work; else empty. Each `?` is a 1.
  std::string refusal(const std::string& database, std::string sql);

 private:
  const KafkaPlan& kafka_;
  std::unique_ptr<DatabaseTrial> trial_;  // made when it is first needed
};

}  // namespace logquake::scenario
