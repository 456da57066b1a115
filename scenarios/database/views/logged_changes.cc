#include "scenarios/database/views/logged_changes.h"

#include <map>

#include "models/database/binlog/binary_log.h"
#include "models/database/binlog/row_events.h"

namespace logquake::scenario {

std::vector<LoggedChange> logged_changes_of(const database::GroupLogged& group) {
  using Kind = database::RowsEvent::Kind;
  std::vector<LoggedChange> changes;
  std::map<std::uint64_t, database::TableMapEvent> maps;
  ByteView bytes = group.events ? ByteView(*group.events) : ByteView();
  while (const auto event = database::take_event(bytes)) {
    if (const auto* map = event->as<database::TableMapEvent>()) maps[map->table] = *map;
    const auto* rows = event->as<database::RowsEvent>();
    if (rows == nullptr) continue;
    const auto& map = maps.at(rows->table);
    const auto* letter = rows->kind == Kind::write ? "c" : rows->kind == Kind::update ? "u" : "d";
    changes.push_back(
        {map.database, map.name, letter, std::ssize(database::rows_of(*rows, map, {}).value())});
  }
  return changes;
}

}  // namespace logquake::scenario
