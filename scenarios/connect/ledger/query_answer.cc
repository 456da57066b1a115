#include "scenarios/connect/ledger/query_answer.h"

#include "scenarios/connect/plan/row_route.h"
#include "scenarios/connect/views/query_rows.h"

namespace logquake::scenario::ledger {

Result<std::map<std::string, database::RowImage>> answer_of(const Server& server,
                                                            const std::string& database,
                                                            const std::string& query,
                                                            const std::string& key) {
  const auto unknown = [](const std::string& why) {
    return Error{ErrorCode::invalid_argument,
                 "the result of the source's query is unknown: " + why};
  };
  if (key.empty()) return unknown("there is no incrementing.column.name to identify its rows");
  if (is_volatile(query)) return unknown("it depends on the current time or on random values");
  QueryRows copy(database, query, key);
  std::map<std::string, database::RowImage> answer;
  const auto apply = [&]<class Fact>(const Fact& fact) {
    for (auto& change : copy.on_fact({.type = &sim::fact_type<Fact>, .fact = &fact})) {
      if (change.row) {
        answer[change.key] = std::move(*change.row);
      } else {
        answer.erase(change.key);
      }
    }
  };
  const database::CommitNumber commit(1);
  for (const auto& name : server.table_names()) {
    auto table = server.contents(name);
    if (!table) continue;
    apply(database::TableCreated{name, server.history(name).columns});
    for (auto& [row_key, row] : table->rows)
      apply(database::RowInserted{commit, name, row_key, std::move(row)});
  }
  apply(database::TransactionCommitted{commit});
  if (!copy.trouble().empty()) return unknown(copy.trouble());
  return answer;
}

}  // namespace logquake::scenario::ledger
