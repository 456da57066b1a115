// Validates the tables that [[expect]] entries compare.
#include <algorithm>
#include <string>
#include <vector>

#include "scenarios/platform/validate/validation.h"
#include "sim/base/format.h"
#include "sim/base/suggested.h"

namespace logquake::scenario {
namespace {

class ComparedTableValidation : Validation {
 public:
  explicit ComparedTableValidation(const Validation& validation) : Validation(validation) {}

  void run() {
    check_compared_views();
    check_routes();
  }

 private:
  void check_routes() {
    std::vector<std::string> read;
    std::vector<std::string> written;
    for (const auto& connector : connectors) {
      const auto database = connector.database();
      if (!connector.is_source()) {
        for (const auto& [topic, table] : connector.tables_written()) written.push_back(table);
        continue;
      }
      if (database.empty() || !connector.value("query").empty()) return;  // it may read anything
      for (const auto& table : connector.tables_read(databases))
        read.push_back(format("{}.{}", database, table));
    }
    std::size_t at = 0;
    for (const auto& table : tables_at(document, "expect")) {
      const auto path = format("expect.{}", at++);
      if (text_at(table, "checker") != "rows-converge") continue;
      check_end(table, path, "from", read, "no source connector reads");
      if (!has_unknown_tables())
        check_end(table, path, "to", written, "no sink connector writes to");
    }
  }

  /// Facts are about the rows of tables, so a checker would see nothing in a view.
  void check_compared_views() {
    std::size_t at = 0;
    for (const auto& table : tables_at(document, "expect")) {
      const auto path = format("expect.{}", at++);
      for (const char* key : {"from", "to", "table"}) {
        if (!databases.is_view(text_at(table, key))) continue;
        problems.add(table.find(key)->place,
                     Phrase("{}.{}: expected a table, found the view {}, whose rows are not "
                            "compared; `run-sql` shows them",
                            path, key, text_at(table, key)));
      }
    }
  }

  void check_end(const Value& table, const std::string& path, std::string_view key,
                 const std::vector<std::string>& known, std::string_view complaint) {
    const auto* value = table.find(key);
    if (value == nullptr || !value->is(Value::Kind::text) || known.empty()) return;
    if (std::find(known.begin(), known.end(), value->text()) != known.end()) return;
    problems.add(value->place, Phrase("{}.{}: {} \"{}\"{}", path, key, complaint, value->text(),
                                      suggested(value->text(), known)));
  }

  bool has_unknown_tables() const {
    return std::any_of(connectors.begin(), connectors.end(), [](const auto& connector) {
      const auto tables = connector.tables_written();
      return std::ranges::any_of(tables, [](const auto& entry) { return entry.second.empty(); });
    });
  }
};

}  // namespace

void validate_compared_tables(const Validation& validation) {
  ComparedTableValidation(validation).run();
}

}  // namespace logquake::scenario
