// SELECT, by itself or within another statement. Source: C-DB-21 to 23, 32, 81.
#pragma once

#include <memory>
#include <vector>

#include "models/database/queries/joined_tables.h"
#include "models/database/rows/statement_context.h"
#include "models/database/sql/query.h"

namespace logquake::database {

/// The statement. Errors: 1051, 1052, 1054, 1096, 1412, and those of locks and functions.
SqlResult<ResultSet> select_rows(StatementContext& session, Select select);
/// The same as a part of a statement that runs already.
SqlResult<ResultSet> rows_of_query(StatementContext& session, Select select);
/// See SessionView::prepare.
SqlResult<std::shared_ptr<const Subquery>> prepare_subquery(StatementContext& session,
                                                            const Select& select,
                                                            const BindScope& outer);

/// All tables are read, and locked, before any row is made: so making rows never blocks, however
/// often a subquery is asked, and wherever the statement around it stands in a table.
class BoundQuery {
 public:
  /// `outer` are the names of the query around it. Binding opens its tables; loading reads them.
  static SqlResult<std::unique_ptr<BoundQuery>> bind(StatementContext& session, Select select,
                                                     const BindScope& outer);
  SqlStatus load();

  const std::vector<ResultColumn>& columns() const { return columns_; }
  bool is_correlated() const { return tables_.is_correlated(); }
  /// One that is not correlated may be asked once only.
  SqlResult<std::vector<Row>> rows(const Row* outer);

  BoundQuery(StatementContext& session, Select select, const BindScope& outer)
      : session_(session), select_(std::move(select)), tables_(session, outer) {}

 private:
  /// A row of the answer, and what it is sorted by.
  struct Candidate {
    Row values;
    Row keys;
  };
  SqlStatus bind_all();
  SqlStatus expand_stars();
  SqlStatus bind_order(std::vector<OrderItem>& order, const std::vector<SelectItem>& items,
                       bool is_grouping);
  SqlStatus bind_having(const std::vector<SelectItem>& items);
  SqlStatus bind_aggregates();
  ResultColumn column_of(const SelectItem& item) const;

  bool is_grouped() const { return !select_.group_by.empty() || !select_.aggregates.empty(); }
  SqlStatus add_groups(std::vector<Row> rows, const Row* outer,
                       std::vector<Candidate>& answer) const;
  SqlStatus add(const Row& row, const Row& aggregates, std::vector<Candidate>& answer) const;

  StatementContext& session_;
  Select select_;
  JoinedTables tables_;
  std::vector<ResultColumn> columns_;
};

}  // namespace logquake::database
