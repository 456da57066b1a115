#include "models/database/sql/column_parser.h"

#include "models/database/sql/expression_parser.h"
#include "models/database/sql/key_parser.h"
#include "models/database/sql/text_options.h"
#include "models/database/values/character_sets.h"
#include "models/database/values/conversion.h"
#include "sim/base/format.h"

namespace logquake::database {
namespace {

constexpr std::string_view binary_collation = "utf8mb4_bin";

bool is_now(const Expression& value) {
  const ExpressionNode& call = value.nodes.back();
  return call.op == Op::function &&
         (same_name(call.name, "NOW") || same_name(call.name, "CURRENT_TIMESTAMP") ||
          same_name(call.name, "LOCALTIME") || same_name(call.name, "LOCALTIMESTAMP"));
}

/// After AS.
bool parse_generation(TokenStream& in, Column& column) {
  column.default_value = {.kind = ColumnDefault::Kind::expression};
  if (!parse_condition(in, column.default_value.text)) return false;
  const bool is_stored = in.take_word("STORED") || in.take_word("PERSISTENT");
  if (!is_stored) in.take_word("VIRTUAL");
  column.generation = is_stored ? Column::Generation::stored : Column::Generation::on_read;
  return true;
}

bool parse_on_update(TokenStream& in, Column& column) {
  Expression now;
  if (!parse_expression(in, now)) return false;
  if (!is_now(now)) return in.fail();
  if (column.type.kind != TypeKind::datetime && column.type.kind != TypeKind::timestamp) {
    return in.fail(SqlError::of(SqlErrorCode{1294},
                                format("Invalid ON UPDATE clause for '{}' column", column.name)));
  }
  return column.on_update_current_timestamp = true;
}

bool parse_column_attribute(TokenStream& in, ColumnDefinition& definition, bool& known) {
  Column& column = definition.column;
  known = true;
  if (in.take_word("NOT")) {
    column.is_nullable = false;
    return in.expect_word("NULL");
  }
  if (in.take_word("NULL")) return definition.says_null = true;
  if (in.take_word("DEFAULT")) return parse_column_default(in, definition);
  if (in.take_word("AUTO_INCREMENT")) return column.is_auto_increment = true;
  if (in.take_word("UNIQUE")) {
    in.take_word("KEY");
    return definition.is_unique = true;
  }
  if (in.take_word("PRIMARY")) return definition.is_primary = in.expect_word("KEY");
  if (in.take_word("KEY")) return definition.is_primary = true;
  if (in.take_word("COMMENT")) {
    if (in.peek().kind != Token::Kind::text) return in.fail();
    column.comment = in.take().text;
    return true;
  }
  if (in.peek_word("COLLATE")) {
    TextOptions text{.character_set = std::string(character_set_of(column.collation)),
                     .collation = {}};
    bool found = false;
    return parse_text_option(in, text, found) && parse_collation(in, text, column.collation);
  }
  if (in.take_word("ON")) return in.expect_word("UPDATE") && parse_on_update(in, column);
  if (in.take_word("CHECK")) return parse_condition(in, column.check);
  if (in.take_word("REFERENCES")) {
    definition.references.emplace().columns = {column.name};
    return parse_references(in, *definition.references);
  }
  if (in.take_word("GENERATED"))
    return in.expect_word("ALWAYS") && in.expect_word("AS") && parse_generation(in, column);
  if (in.take_word("AS")) return parse_generation(in, column);
  known = false;
  return true;
}

}  // namespace

bool parse_column_default(TokenStream& in, ColumnDefinition& definition) {
  Column& column = definition.column;
  definition.has_default = true;
  const bool in_brackets = in.take_symbol("(");
  Expression value;
  if (!parse_expression(in, value) || (in_brackets && !in.expect_symbol(")"))) return false;
  const bool keeps_now =
      column.type.kind == TypeKind::datetime || column.type.kind == TypeKind::timestamp;
  if (is_now(value) && keeps_now) {
    column.default_value = {.kind = ColumnDefault::Kind::current_timestamp};
    return true;
  }
  const ExpressionNode& last = value.nodes.back();
  const bool is_negative =
      value.nodes.size() == 2 && last.op == Op::negate && value.nodes[0].op == Op::literal;
  if (!value.is_literal() && !is_negative) {
    const bool is_call = last.op == Op::function;
    if (!is_call && !in_brackets) return in.refuse("a DEFAULT expression without brackets");
    // The server has one spelling for names that mean the same.
    const std::string& name = last.name;
    const bool is_plain = is_call && last.arity == 0;
    std::string text = is_call ? value.text : "(" + value.text + ")";
    if (is_plain && is_now(value)) text = "current_timestamp()";
    if (is_plain && (same_name(name, "CURRENT_DATE") || same_name(name, "CURDATE")))
      text = "curdate()";
    column.default_value = {.kind = ColumnDefault::Kind::expression, .text = std::move(text)};
    return true;
  }
  const auto given = evaluate(value, {});
  const auto stored = given ? stored_value(*given, column, {}) : given;
  if (!stored) {
    return in.fail(SqlError::of(SqlErrorCode::invalid_default,
                                format("Invalid default value for '{}'", column.name)));
  }
  column.default_value = {.kind = ColumnDefault::Kind::literal, .value = *stored};
  return true;
}

bool parse_column(TokenStream& in, ColumnDefinition& definition) {
  Column& column = definition.column;
  if (!in.expect_name(column.name)) return false;
  TextOptions text;
  if (in.take_word("NATIONAL") || in.peek_word("NVARCHAR") || in.peek_word("NCHAR"))
    text.character_set = "utf8mb3";
  if (in.take_word("SERIAL")) {  // BIGINT UNSIGNED NOT NULL AUTO_INCREMENT UNIQUE
    column.type = {.kind = TypeKind::bigint, .is_unsigned = true, .length = 20};
    column.is_nullable = false;
    column.is_auto_increment = definition.is_unique = true;
  } else {
    const bool is_json = in.peek_word("JSON");
    if (!parse_column_type(in, column.name, column.type)) return false;
    if (is_json) {  // an alias for LONGTEXT with this condition
      column.collation = binary_collation;
      column.check = format("json_valid({})", quoted_name(column.name));
    }
  }
  for (bool found = true; found && is_text(column.type.kind) && !in.peek_word("DEFAULT");) {
    if (in.take_word("BINARY")) {
      column.type.is_case_sensitive = true;
    } else if (!parse_text_option(in, text, found)) {
      return false;
    }
  }
  if (column.type.is_case_sensitive && text.collation.empty() && !text.character_set.empty())
    text.collation = text.character_set + "_bin";
  if (column.collation.empty() && !parse_collation(in, text, column.collation)) return false;
  bool known = true;
  while (known) {
    if (!parse_column_attribute(in, definition, known)) return false;
  }
  return true;
}

}  // namespace logquake::database
