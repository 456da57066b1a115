// A table that is made of queries: one in brackets behind FROM, a UNION, a view.
#pragma once

#include <cstddef>
#include <memory>
#include <vector>

#include "models/database/queries/query.h"
#include "models/database/values/view.h"

namespace logquake::database {

class DerivedTable {
 public:
  /// Errors: 1222, and those of the queries.
  static SqlResult<std::unique_ptr<DerivedTable>> of(StatementContext& session,
                                                     const std::vector<SetPart>& parts,
                                                     const BindScope& outer);
  /// Errors: 1356 where it selects what does not exist.
  static SqlResult<std::unique_ptr<DerivedTable>> of(StatementContext& session, const View& view);

  const std::vector<ResultColumn>& columns() const { return columns_; }
  bool is_correlated() const;
  // As those of a BoundQuery.
  SqlStatus load();
  SqlResult<std::vector<Row>> rows(const Row* outer);

 private:
  struct Part {
    std::unique_ptr<BoundQuery> query;
    SetPart::Kind kind{};
    bool keeps_repeats = false;
  };
  std::vector<Part> parts_;
  std::vector<ResultColumn> columns_;
  std::vector<std::size_t> places_;  // of each column in the queries' rows
};

}  // namespace logquake::database
