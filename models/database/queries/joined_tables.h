// What FROM and WHERE yield: rows in which the columns of all tables stand one after the other,
// behind those of the query around, if there is one. Tables are joined in the order in which they
// are written.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "models/database/rows/row_order.h"
#include "models/database/rows/statement_context.h"

namespace logquake::database {

class DerivedTable;

class JoinedTables {
 public:
  /// With `tells_keys` each stored table has one more column, without a name: where its row is kept.
  JoinedTables(StatementContext& session, const BindScope& outer, bool tells_keys = false);
  ~JoinedTables();
  JoinedTables(const JoinedTables&) = delete;
  JoinedTables& operator=(const JoinedTables&) = delete;

  // First the tables, then the condition, then load(). Each may block.
  /// Errors: 1054, 1060, 1066, 1146.
  SqlStatus join(FromItem item);
  SqlStatus keep_where(Expression where);
  /// SKIP LOCKED and NOWAIT: load() follows the bound filter's order, to lock only what it returns.
  void poll(const RowFilter& filter) { polling_ = filter; }
  /// `wanted` rows are enough, if that is known.
  SqlStatus load(SelectLock lock, std::optional<std::uint64_t> wanted);
  /// Does not block. Unless something names a column of the outer row they can be asked for once only.
  SqlResult<std::vector<Row>> rows(const Row* outer);
  /// The outer row, and NULL for all else.
  Row empty_row(const Row* outer) const;

  BindScope names() { return {&schema_, {}, &session_.view, &owners_, &first_used_}; }
  const TableSchema& schema() const { return schema_; }
  const ResultColumn& column(std::size_t place) const { return columns_[place]; }
  /// Those of `t.*`, or without a qualifier of `*`. Errors: 1051, 1096.
  SqlResult<std::vector<std::size_t>> columns_of(const std::string& qualifier) const;
  bool is_outer(std::size_t place) const { return place < outer_width_; }
  bool is_derived(std::size_t place) const;
  std::size_t first_used() const { return first_used_; }
  bool is_correlated() const { return is_outer(first_used_); }

  /// One of the tables, as those who change it see it.
  struct Member {
    ColumnOwner owner;
    Table* table = nullptr;  // null: it is not stored
    std::size_t first = 0;   // of its columns
    std::size_t end = 0;     // behind them; with `tells_keys` the last is the key
  };
  std::vector<Member> members() const;

 private:
  struct Source : Member {
    std::unique_ptr<DerivedTable> derived{};
    std::vector<Row> rows{};
    FromItem::Join join{};
    Expression on{};     // which rows belong together
    Expression own{};    // of WHERE: what its own columns must fulfil, numbered as in its table
    Expression after{};  // of WHERE: what can be asked once it is joined
    /// Where a column of its own has to equal an earlier one: that one's place, and its rows by theirs.
    std::optional<std::size_t> partner{};
    std::multimap<Row, std::size_t, RowOrder> index{};
  };
  SqlResult<std::vector<ResultColumn>> open(FromItem& item, Source& source);
  SqlStatus merge_common(const FromItem& item, Source& source);
  void place(Expression condition);
  SqlStatus read(Source& source, SelectLock lock, std::optional<std::uint64_t> wanted);
  void make_index(Source& source) const;
  SqlResult<bool> holds(const Expression& condition, const Row& row) const;
  SqlResult<std::vector<Row>> joined(const std::vector<Row>& before, const Source& source,
                                     const Row* outer) const;

  StatementContext& session_;
  BindScope outer_;  // lent until the last table is joined
  bool tells_keys_;
  // One entry for each column of a row.
  TableSchema schema_;
  std::vector<ColumnOwner> owners_;
  std::vector<ResultColumn> columns_;
  std::size_t outer_width_ = 0;
  int level_ = 0;
  std::size_t first_used_ = SIZE_MAX;
  std::vector<std::size_t> starred_;  // what `*` means
  std::vector<Source> sources_;
  Expression last_;  // of WHERE: what is asked of whole rows
  RowFilter polling_;
};

}  // namespace logquake::database
