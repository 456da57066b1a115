#include "scenarios/database/views/table_place.h"

#include <memory>
#include <utility>

#include "models/database/facts.h"

namespace logquake::scenario {
namespace {

class OnServer : public Checker {
 public:
  OnServer(std::unique_ptr<Checker> checker, std::string table, std::string server)
      : checker_(std::move(checker)), table_(std::move(table)), server_(std::move(server)) {}

  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    if (!is_elsewhere(event, table_, server_)) checker_->on_fact(event, findings);
  }
  void at_end(const Ending& ending, Findings& findings) override {
    checker_->at_end(ending, findings);
  }

 private:
  std::unique_ptr<Checker> checker_;
  std::string table_;
  std::string server_;
};

}  // namespace

bool is_elsewhere(const sim::TraceEvent& event, std::string_view table, std::string_view server) {
  if (server.empty() || event.node_name == server) return false;
  const auto is_about = [table](const auto* fact) {
    return fact != nullptr && fact->table == table;
  };
  return is_about(event.as<database::RowInserted>()) ||
         is_about(event.as<database::RowUpdated>()) || is_about(event.as<database::RowDeleted>()) ||
         is_about(event.as<database::TableEmptied>());
}

CheckerFactory on_server(CheckerFactory checker, std::string table, std::string server) {
  checker.make = [make = std::move(checker.make), table = std::move(table),
                  server = std::move(server)] {
    return std::make_unique<OnServer>(make(), table, server);
  };
  return checker;
}

}  // namespace logquake::scenario
