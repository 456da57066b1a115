#include "scenarios/database/wire/prepared_statements.h"

#include <utility>

#include "models/database/sql/parser.h"
#include "sim/base/format.h"

namespace logquake::database::door {
namespace {

constexpr std::size_t most_prepared = 16382;           // max_prepared_stmt_count
constexpr std::size_t most_prepared_bytes = 32 << 20;  // chosen: two of the longest packets

SqlError unknown_statement(std::uint64_t id, std::string_view function) {
  return {SqlErrorCode{1243}, "HY000",
          format("Unknown prepared statement handler ({}) given to {}", id, function)};
}

}  // namespace

SqlResult<PreparedStatements::Added> PreparedStatements::add(std::string sql) {
  if (statements_.size() >= most_prepared || bytes_ + sql.size() > most_prepared_bytes) {
    return SqlError{SqlErrorCode{1461}, "42000",
                    format("Can't create more than max_prepared_stmt_count statements (current "
                           "value: {})",
                           most_prepared)};
  }
  const auto parameters = count_parameters(sql);
  if (parameters > UINT16_MAX)
    return SqlError{SqlErrorCode{1390}, "HY000",
                    "Prepared statement contains too many placeholders"};
  bytes_ += sql.size();
  statements_[++last_id_] = {std::move(sql), std::vector<ParameterType>(parameters)};
  return Added{last_id_, parameters};
}

SqlResult<Query> PreparedStatements::execution(ByteReader in) {
  const auto id = in.number(4);
  const auto found = statements_.find(id == UINT32_MAX ? last_id_ : id);
  if (found == statements_.end()) return unknown_statement(id, "mysqld_stmt_execute");
  Statement& statement = found->second;
  in.raw(1 + 4);  // a cursor, which it does not get, and how often: once
  const auto count = statement.types.size();
  const auto nulls = in.raw((count + 7) / 8);
  if (count > 0 && in.number(1) != 0) {
    for (auto& type : statement.types) {
      type.type = static_cast<FieldType>(in.number(1));
      type.is_unsigned = (in.number(1) & 0x80) != 0;
    }
    statement.has_types = true;
  }
  if (count > 0 && !statement.has_types) in.fail();
  Query query{statement.sql};
  for (std::size_t at = 0; at < count && in.ok(); ++at) {
    const auto type = statement.types[at];
    if (const auto sent = statement.long_data.find(at); sent != statement.long_data.end()) {
      query.parameters.push_back(type.type >= FieldType::varchar ? Value(sent->second)
                                                                 : Value(Binary{sent->second}));
    } else {
      const bool is_null = (nulls[at / 8] >> at % 8 & std::byte{1}) != std::byte{};
      query.parameters.push_back(is_null ? Value::null() : take_parameter(in, type));
    }
  }
  forget_long_data(statement);
  if (in.ok()) return query;
  return SqlError::of(SqlErrorCode::wrong_arguments, "Incorrect arguments to mysqld_stmt_execute");
}

void PreparedStatements::take_long_data(ByteReader in) {
  const auto found = statements_.find(in.number(4));
  const auto parameter = in.number(2);
  const auto data = text_of(in.rest());
  if (found == statements_.end() || parameter >= found->second.types.size()) return;
  if (bytes_ + data.size() > most_prepared_bytes) {
    // It has no answer of its own: the execution fails.
    bytes_ -= found->second.sql.size();
    forget_long_data(found->second);
    statements_.erase(found);
    return;
  }
  bytes_ += data.size();
  found->second.long_data[parameter] += data;
}

SqlStatus PreparedStatements::reset(ByteReader in) {
  const auto id = in.number(4);
  const auto found = statements_.find(id);
  if (found == statements_.end()) return unknown_statement(id, "mysqld_stmt_reset");
  forget_long_data(found->second);
  return {};
}

void PreparedStatements::close(ByteReader in) {
  const auto found = statements_.find(in.number(4));
  if (found == statements_.end()) return;
  bytes_ -= found->second.sql.size();
  forget_long_data(found->second);
  statements_.erase(found);
}

void PreparedStatements::forget_long_data(Statement& statement) {
  for (const auto& [parameter, data] : std::exchange(statement.long_data, {}))
    bytes_ -= data.size();
}

}  // namespace logquake::database::door
