#include "models/database/sql/select_parser.h"

#include <algorithm>
#include <utility>

#include "models/database/sql/expression_parser.h"
#include "models/database/sql/statement_parts.h"
#include "sim/base/ascii.h"
#include "sim/base/format.h"

namespace logquake::database {
namespace {

using Join = FromItem::Join;

bool parse_limit(TokenStream& in, RowFilter& filter, bool with_offset) {
  std::uint64_t first = 0;
  if (!in.expect_unsigned(first)) return false;
  filter.limit = first;
  if (!with_offset) return true;
  if (in.take_symbol(",")) {
    std::uint64_t count = 0;
    if (!in.expect_unsigned(count)) return false;
    filter.offset = first;
    filter.limit = count;
  } else if (in.take_word("OFFSET")) {
    return in.expect_unsigned(filter.offset);
  }
  return true;
}

/// [OFFSET n ROWS] [FETCH FIRST [n] ROWS ONLY]
bool parse_offset_and_fetch(TokenStream& in, RowFilter& filter) {
  const auto expect_rows = [&in] { return in.take_word("ROW") || in.expect_word("ROWS"); };
  if (in.take_word("OFFSET") && (!in.expect_unsigned(filter.offset) || !expect_rows()))
    return false;
  if (!in.take_word("FETCH")) return true;
  if (!in.take_word("NEXT") && !in.expect_word("FIRST")) return false;
  filter.limit = 1;
  if (in.peek().kind != Token::Kind::word && !in.expect_unsigned(*filter.limit)) return false;
  return expect_rows() && in.expect_word("ONLY");
}

bool parse_item(TokenStream& in, Select& select) {
  SelectItem item;
  if (in.take_symbol("*")) {
    item.is_star = true;
    select.items.push_back(std::move(item));
    return true;
  }
  if (in.star_follows()) {  // t.*
    if (!in.expect_name(item.qualifier) || !in.expect_symbol(".")) return false;
    while (!in.take_symbol("*")) {
      std::string name;
      if (!in.expect_name(name) || !in.expect_symbol(".")) return false;
      item.qualifier += "." + name;
    }
    item.is_star = true;
    select.items.push_back(std::move(item));
    return true;
  }
  const std::size_t begin = in.peek().begin;
  if (!parse_expression(in, item.expression, &select.aggregates)) {
    return false;
  }
  item.label = std::string(in.text_since(begin));
  if (item.expression.is_column()) item.label = item.expression.nodes[0].name;
  for (const std::string_view constant : {"NULL", "TRUE", "FALSE"}) {
    if (same_name(item.label, constant)) item.label = constant;
  }
  if (item.expression.is_literal() &&
      item.expression.nodes[0].literal.kind() == Value::Kind::text) {
    item.label = to_string(item.expression.nodes[0].literal);
  }
  const bool says_as = in.take_word("AS");
  if (in.peek().kind == Token::Kind::text) {
    item.label = in.take().text;
  } else if (!in.take_name(item.label) && says_as) {
    return in.fail();
  }
  select.items.push_back(std::move(item));
  return true;
}

bool parse_tail(TokenStream& in, Select& select) {
  if (in.peek_word("INTO") || in.peek_word("PROCEDURE") || in.peek_word("WINDOW")) {
    return in.refuse("SELECT ... " + upper_case(in.peek().text));
  }
  if (in.take_word("FOR")) {
    select.lock = SelectLock::update;
    if (!in.expect_word("UPDATE")) return false;
  } else if (in.take_word("LOCK")) {
    select.lock = SelectLock::share;
    if (!in.expect_word("IN") || !in.expect_word("SHARE") || !in.expect_word("MODE")) return false;
  } else {
    return true;
  }
  if (in.take_word("SKIP")) return select.filter.skips_locked = in.expect_word("LOCKED");
  if (!in.peek_word("NOWAIT") && !in.peek_word("WAIT")) return true;
  constexpr std::uint64_t a_year = 31'536'000;
  std::uint64_t seconds = 0;
  if (in.take().is_word("WAIT") && !in.expect_unsigned(seconds)) return false;
  select.lock_timeout = std::chrono::seconds(static_cast<std::int64_t>(std::min(seconds, a_year)));
  return true;
}

/// Counts a level of nesting for as long as it lives.
class Nesting {
 public:
  explicit Nesting(TokenStream& in) : in_(in) { ++in_.open_queries; }
  ~Nesting() { --in_.open_queries; }
  Nesting(const Nesting&) = delete;
  Nesting& operator=(const Nesting&) = delete;
  bool is_allowed() const {
    return in_.open_queries <= deepest_query ||
           in_.refuse(format("queries more than {} deep in each other", deepest_query));
  }

 private:
  TokenStream& in_;
};

// ---- FROM ----

/// They choose an index, and change no answer.
bool skip_index_hints(TokenStream& in) {
  while (in.take_word("USE") || in.take_word("FORCE") || in.take_word("IGNORE")) {
    if ((!in.take_word("KEY") && !in.expect_word("INDEX")) || !in.expect_symbol("(")) return false;
    for (std::string name; in.take_word("PRIMARY") || in.take_name(name);) in.take_symbol(",");
    if (!in.expect_symbol(")")) return false;
  }
  return !in.peek_word("PARTITION") || in.refuse("partitions");
}

bool parse_table(TokenStream& in, FromItem& item) {
  if (in.take_symbol("(")) {
    if (!is_at_query(in)) return in.refuse("joins in brackets behind another table");
    if (!parse_query(in, item.parts.emplace_back().select) || !in.expect_symbol(")")) return false;
    in.take_word("AS");
    return in.expect_name(item.alias);
  }
  if (!parse_table_name(in, item.table)) return false;
  if (in.take_word("AS")) return in.expect_name(item.alias) && skip_index_hints(in);
  if (!in.peek_word("STRAIGHT_JOIN") && !in.peek_word("WINDOW")) in.take_name(item.alias);
  return skip_index_hints(in);
}

bool is_at_join(const TokenStream& in) {
  return std::ranges::any_of(
      std::array{"JOIN", "INNER", "CROSS", "LEFT", "RIGHT", "NATURAL", "STRAIGHT_JOIN"},
      [&in](const char* word) { return in.peek_word(word); });
}

bool parse_join(TokenStream& in, FromItem& item) {
  item.is_natural = in.take_word("NATURAL");
  if (in.peek_word("LEFT") || in.peek_word("RIGHT")) {
    item.join = in.take().is_word("LEFT") ? Join::left : Join::right;
    in.take_word("OUTER");
  } else if (!in.take_word("INNER")) {
    in.take_word("CROSS");
  }
  if ((!in.take_word("STRAIGHT_JOIN") && !in.expect_word("JOIN")) || !parse_table(in, item))
    return false;
  if (item.is_natural) return true;
  // INSERT … SELECT may go on with ON DUPLICATE KEY.
  if (!in.second().is_word("DUPLICATE") && in.take_word("ON")) return parse_expression(in, item.on);
  if (item.join != Join::inner && is_at_join(in)) return in.refuse("nested joins");
  if (!in.take_word("USING")) return item.join == Join::inner || in.fail();
  if (!in.expect_symbol("(")) return false;
  do {
    if (!in.expect_name(item.common.emplace_back())) return false;
  } while (in.take_symbol(","));
  return in.expect_symbol(")");
}

// ---- SELECT ----

bool parse_from(TokenStream& in, Select& select) {
  if (!in.take_word("FROM") || in.take_word("DUAL")) return true;
  if (!parse_tables(in, select.from)) return false;
  if (select.from.size() > 1 || !select.from.front().parts.empty()) return true;
  select.table = std::move(select.from.front().table);
  select.alias = std::move(select.from.front().alias);
  select.from.clear();
  return true;
}

/// Up to where ORDER BY would be.
bool parse_core(TokenStream& in, Select& select) {
  if (!in.expect_word("SELECT")) return false;
  const auto is_at_option = [&in] {
    return std::ranges::any_of(
        std::array{"DISTINCT", "DISTINCTROW", "ALL", "STRAIGHT_JOIN", "HIGH_PRIORITY",
                   "SQL_NO_CACHE", "SQL_CACHE", "SQL_SMALL_RESULT", "SQL_BIG_RESULT",
                   "SQL_BUFFER_RESULT"},
        [&in](const char* word) { return in.peek_word(word); });
  };
  for (; is_at_option(); in.take())
    select.distinct = select.distinct || in.peek_word("DISTINCT") || in.peek_word("DISTINCTROW");
  if (in.peek_word("SQL_CALC_FOUND_ROWS")) return in.refuse_next();
  if (!parse_select_items(in, select)) return false;
  if (in.peek_word("INTO")) return in.refuse("SELECT ... INTO");
  if (!parse_from(in, select)) return false;
  if (in.take_word("WHERE") && !parse_expression(in, select.filter.where)) return false;
  if (in.take_word("GROUP") &&
      (!in.expect_word("BY") || !parse_order(in, select.group_by, nullptr)))
    return false;

  return !in.take_word("HAVING") || parse_expression(in, select.having, &select.aggregates);
}

/// Takes UNION and its like off the stream; whether one was there.
bool take_set_operator(TokenStream& in, SetPart& part) {
  if (in.take_word("EXCEPT")) {
    part.kind = SetPart::Kind::except;
  } else if (in.take_word("INTERSECT")) {
    part.kind = SetPart::Kind::intersect;
  } else if (!in.take_word("UNION")) {
    return false;
  }
  part.keeps_repeats = !in.take_word("DISTINCT") && in.take_word("ALL");
  return true;
}

}  // namespace

bool parse_select_items(TokenStream& in, Select& select) {
  do {
    if (!parse_item(in, select)) return false;
  } while (in.take_symbol(","));
  return true;
}

bool is_at_query(const TokenStream& in) {
  Lexer ahead = in.lexer();
  Token token = in.peek();
  while (token.is_symbol("(")) token = ahead.next();
  return token.is_word("SELECT");
}

bool parse_query(TokenStream& in, std::shared_ptr<const Select>& query) {
  const Nesting nesting(in);
  if (!nesting.is_allowed()) return false;
  if (in.peek_word("WITH")) return in.refuse("common table expressions (WITH)");
  std::vector<SetPart> parts;
  std::shared_ptr<Select> select;  // the last one, unless it stood in brackets
  SetPart part;
  do {
    if (parts.size() > 1 && part.kind == SetPart::Kind::intersect && parts.back().kind != part.kind)
      return in.refuse("INTERSECT behind UNION or EXCEPT without brackets");
    select = in.take_symbol("(") ? nullptr : std::make_shared<Select>();
    part.select = select;
    if (select ? !parse_core(in, *select) : !parse_query(in, part.select) || !in.expect_symbol(")"))
      return false;
    parts.push_back(std::exchange(part, {}));
  } while (take_set_operator(in, part));
  if (parts.size() == 1 && !select && !in.peek_word("ORDER") && !in.peek_word("LIMIT") &&
      !in.peek_word("OFFSET") && !in.peek_word("FETCH")) {
    query = parts.front().select;
    return true;
  }
  if (parts.size() > 1 || !select) {
    select = std::make_shared<Select>();
    select->items.emplace_back().is_star = true;
    select->from.emplace_back().parts = std::move(parts);
  }
  query = select;
  return parse_order_and_limit(in, select->filter, &select->aggregates, true) &&
         parse_tail(in, *select);
}

bool parse_tables(TokenStream& in, std::vector<FromItem>& from) {
  // Brackets at the beginning, as dumps have them, say what holds without them.
  std::size_t open = 0;
  while (in.peek().is_symbol("(") && !in.second().is_word("SELECT")) {
    if (open == 0 && is_at_query(in)) break;
    in.take();
    ++open;
  }
  if (!parse_table(in, from.emplace_back())) return false;
  for (bool is_behind_comma = false;;) {
    if (in.take_symbol(",")) {
      is_behind_comma = true;
      if (!parse_table(in, from.emplace_back())) return false;
    } else if (is_at_join(in)) {
      if (!parse_join(in, from.emplace_back())) return false;
      const FromItem& item = from.back();
      if (is_behind_comma && (item.join == Join::right || item.is_natural || !item.common.empty()))
        return in.refuse("RIGHT JOIN, NATURAL JOIN and USING behind a comma");
    } else if (from.size() > 2 && (in.peek_word("ON") || in.peek_word("USING")) &&
               !in.second().is_word("DUPLICATE")) {
      return in.refuse("nested joins");
    } else if (open == 0) {
      return true;
    } else if (--open; !in.expect_symbol(")")) {
      return false;
    }
  }
}

bool parse_order(TokenStream& in, std::vector<OrderItem>& order,
                 std::vector<Aggregate>* aggregates) {
  do {
    OrderItem& item = order.emplace_back();
    if (!parse_expression(in, item.key, aggregates)) return false;
    if (!in.take_word("ASC")) item.descending = in.take_word("DESC");
  } while (in.take_symbol(","));
  return true;
}

bool parse_order_and_limit(TokenStream& in, RowFilter& filter, std::vector<Aggregate>* aggregates,
                           bool with_offset) {
  if (in.take_word("ORDER") &&
      (!in.expect_word("BY") || !parse_order(in, filter.order_by, aggregates)))
    return false;
  if (in.take_word("LIMIT")) return parse_limit(in, filter, with_offset);
  return !with_offset || parse_offset_and_fetch(in, filter);
}

}  // namespace logquake::database
