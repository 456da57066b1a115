#include "models/database/queries/column_facts.h"

#include <algorithm>

#include "sim/base/format.h"

namespace logquake::database {

std::string_view key_mark(const TableSchema& schema, std::size_t column) {
  std::string_view mark;
  for (const Index& index : schema.indexes) {
    if (std::find(index.columns.begin(), index.columns.end(), column) == index.columns.end())
      continue;
    if (index.is_primary) return "PRI";
    if (index.columns.front() != column) continue;
    if (index.is_unique && index.columns.size() == 1) return "UNI";
    if (mark.empty()) mark = "MUL";
  }
  return mark;
}

std::string extra_text(const Column& column) {
  if (column.is_generated())
    return column.generation == Column::Generation::stored ? "STORED GENERATED"
                                                           : "VIRTUAL GENERATED";
  if (column.on_update_current_timestamp) {
    return format("on update current_timestamp({})",
                  column.type.scale > 0 ? std::to_string(column.type.scale) : "");
  }
  return column.is_auto_increment ? "auto_increment" : "";
}

}  // namespace logquake::database
