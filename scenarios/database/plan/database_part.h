// What the parts of MariaDB and PostgreSQL share: their checkers need a model's inner state.
#pragma once

#include <string>
#include <vector>

#include "harness/scenario/real_databases.h"
#include "scenarios/common/server_part.h"
#include "sim/base/format.h"

namespace logquake::scenario {

class DatabaseServerPart : public ServerPart {
 public:
  DatabaseServerPart(const TableReader& root, SharedSetup& setup,
                     std::vector<WorkloadType> workloads, CheckerTable checkers)
      : ServerPart(setup, std::move(workloads), checkers),
        is_real_(has_real_databases(root.table_value())) {}

  bool add_checker(const std::string& name, TableReader& parameters,
                   std::optional<CheckerFactory>& made) override {
    if (!is_real_) return ServerPart::add_checker(name, parameters, made);
    parameters.everything();
    parameters.fail(
        "checker",
        Phrase("\"{}\" needs the modelled database: remove it, or runtime = \"real\"", name));
    return true;
  }
  std::vector<CheckerFactory> checkers() const override {
    return is_real_ ? std::vector<CheckerFactory>() : ServerPart::checkers();
  }

 private:
  bool is_real_;
};

}  // namespace logquake::scenario
