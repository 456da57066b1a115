#include "models/database/queries/derived_table.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "models/database/queries/view_statements.h"
#include "models/database/rows/row_order.h"
#include "models/database/sql/parser.h"
#include "models/database/values/common_type.h"
#include "sim/base/format.h"

namespace logquake::database {
namespace {

void combine(std::vector<Row>& rows, std::vector<Row> more, SetPart::Kind kind, bool keeps_repeats,
             RowOrder order) {
  if (kind == SetPart::Kind::unite)
    rows.insert(rows.end(), std::make_move_iterator(more.begin()),
                std::make_move_iterator(more.end()));
  if (!keeps_repeats) {
    std::set<Row, RowOrder> seen(order);
    std::erase_if(rows, [&seen](const Row& row) { return !seen.insert(row).second; });
  }
  if (kind == SetPart::Kind::unite) return;
  std::map<Row, std::int64_t, RowOrder> partners(order);  // each serves one row
  for (const Row& row : more) ++partners[row];
  std::erase_if(rows, [&](const Row& row) {
    return (partners[row]-- > 0) == (kind == SetPart::Kind::except);
  });
}

}  // namespace

SqlResult<std::unique_ptr<DerivedTable>> DerivedTable::of(StatementContext& session,
                                                          const std::vector<SetPart>& parts,
                                                          const BindScope& outer) {
  auto table = std::make_unique<DerivedTable>();
  std::vector<ResultColumn>& columns = table->columns_;
  for (const SetPart& part : parts) {
    auto query = BoundQuery::bind(session, *part.select, outer);
    if (!query) return query.error();
    const std::vector<ResultColumn>& own = (*query)->columns();
    if (columns.empty()) columns = own;
    if (own.size() != columns.size()) {
      return SqlError::of(SqlErrorCode::different_column_counts,
                          "The used SELECT statements have a different number of columns");
    }
    for (std::size_t at = 0; parts.size() > 1 && at < own.size(); ++at) {
      columns[at] = {.label = columns[at].label,
                     .type = common_type(columns[at].type, own[at].type),
                     .is_nullable = columns[at].is_nullable || own[at].is_nullable};
    }
    table->parts_.push_back({std::move(*query), part.kind, part.keeps_repeats});
  }
  for (std::size_t at = 0; at < columns.size(); ++at) table->places_.push_back(at);
  return table;
}

SqlResult<std::unique_ptr<DerivedTable>> DerivedTable::of(StatementContext& session,
                                                          const View& view) {
  const View own = view;  // it may be dropped while a table is waited for
  auto statement = parse_statement(own.query);
  if (!statement) return invalid_view(own);
  const auto select = std::make_shared<const Select>(std::get<Select>(std::move(*statement)));
  const auto database = std::exchange(session.view.database, own.default_database);
  auto table = of(session, {{.select = select}}, session.scope(nullptr));
  session.view.database = database;
  if (table.is(SqlErrorCode::table_missing) || table.is(SqlErrorCode::unknown_column))
    return invalid_view(own);
  if (!table) return table;
  // A star means the columns that were there when the view was made.
  const auto found = std::exchange((*table)->columns_, {});
  (*table)->places_.clear();
  for (const Column& column : own.schema.columns) {
    auto place = found.begin() + std::min(std::ssize((*table)->places_), std::ssize(found));
    if (found.size() != own.schema.columns.size())
      place = std::ranges::find(found, column.name, &ResultColumn::label);
    if (place == found.end()) return invalid_view(own);
    (*table)->places_.push_back(static_cast<std::size_t>(place - found.begin()));
    (*table)->columns_.push_back(*place);
    (*table)->columns_.back().label = column.name;
  }
  return table;
}

bool DerivedTable::is_correlated() const {
  return std::ranges::any_of(parts_, [](const Part& part) { return part.query->is_correlated(); });
}

SqlStatus DerivedTable::load() {
  for (const Part& part : parts_) {
    if (auto status = part.query->load(); !status.ok()) return status;
  }
  return {};
}

SqlResult<std::vector<Row>> DerivedTable::rows(const Row* outer) {
  std::vector<Row> all;
  const auto order = order_by_all(columns_);
  for (const Part& part : parts_) {
    auto rows = part.query->rows(outer);
    if (!rows) return rows;
    for (Row& row : *rows) {
      Row own;
      for (std::size_t at = 0; at < places_.size(); ++at)
        own.push_back(as_type(std::move(row[places_[at]]), columns_[at].type));
      row = std::move(own);
    }
    combine(all, std::move(*rows), part.kind, part.keeps_repeats || &part == &parts_.front(),
            RowOrder{&order});
  }
  return all;
}

}  // namespace logquake::database
