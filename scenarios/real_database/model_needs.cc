#include "scenarios/real_database/model_needs.h"

#include <array>

#include "harness/document/text_files.h"
#include "harness/scenario/real_servers.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"

namespace logquake::scenario::real_database {
namespace {

/// That key in the first table of the list that has it, and with that text if one is given.
const Value* key_in_list(const Value& document, std::string_view list, std::string_view key,
                         std::string_view text = {}) {
  const auto* tables = document.find(list);
  if (tables == nullptr) return nullptr;
  for (const auto& table : tables->elements()) {
    const auto* value = table.find(key);
    if (value != nullptr && (text.empty() || value->text() == text)) return value;
  }
  return tables->find(key);
}

}  // namespace

std::optional<ModelNeed> first_model_need(const Value& document,
                                          const PlannedConnectors& connectors) {
  if (const auto* replica = document.find("replica"))
    return ModelNeed{replica->place, "a [[replica]]"};
  if (document.find(journal_key) != nullptr)
    return ModelNeed{{}, "`logquake serve`", "run the client as a [[program]]"};
  if (const auto* size = key_in_list(document, "database", "disk_size"))
    return ModelNeed{size->place, "`disk_size`", "use the fault disk_full"};
  if (const auto* name = key_in_list(document, "service", "database"))
    return ModelNeed{name->place, "a [[service]] with a database", "run it as a [[program]]"};
  if (const auto* type = key_in_list(document, "workload", "type", "slot-reader");
      type != nullptr && type->text() == "slot-reader")
    return ModelNeed{type->place, "a slot-reader", "run pg_recvlogical as a [[program]]"};
  const auto* connect = document.find("connect");
  for (const auto* list : {&connectors.declared, &connectors.typed}) {
    for (const auto& connector : *list) {
      if (connector.login() && !runs_real_code(document, "connect"))
        return ModelNeed{connect == nullptr ? Place{} : connect->place,
                         format("the model of connector {}", connector.name),
                         R"(write runtime = "real" under [connect] too)"};
    }
  }
  return std::nullopt;
}

bool is_model_event(std::string_view kind) {
  constexpr auto shared = std::to_array<std::string_view>(
      {"database.server-started", "database.recovered", "database.transaction-committed",
       "database.group-logged", "database.log-opened", "postgres.commit-visible"});
  return (kind.starts_with("database.") || kind.starts_with("postgres.")) &&
         !contains(shared, kind) && !kind.starts_with("database.row-") &&
         !kind.starts_with("database.table-") && !kind.starts_with("database.real-");
}

}  // namespace logquake::scenario::real_database
