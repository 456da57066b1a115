// Queries: SELECT with its joins, and UNION. Each returns false after a failure, which the stream
// then holds.
#pragma once

#include <memory>
#include <vector>

#include "models/database/sql/query.h"
#include "models/database/sql/token_stream.h"

namespace logquake::database {

/// Whether a query is next, be it in brackets.
bool is_at_query(const TokenStream& in);
/// A whole query, from its SELECT or its bracket on.
bool parse_query(TokenStream& in, std::shared_ptr<const Select>& query);
/// The list behind SELECT, DO or RETURNING.
bool parse_select_items(TokenStream& in, Select& select);
/// What follows FROM or UPDATE: tables and their joins.
bool parse_tables(TokenStream& in, std::vector<FromItem>& from);
/// What follows ORDER BY or GROUP BY.
bool parse_order(TokenStream& in, std::vector<OrderItem>& order,
                 std::vector<Aggregate>* aggregates);
/// ORDER BY and LIMIT, as far as they are there.
bool parse_order_and_limit(TokenStream& in, RowFilter& filter, std::vector<Aggregate>* aggregates,
                           bool with_offset);

}  // namespace logquake::database
