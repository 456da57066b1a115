#include "models/database/sql/expression_parser.h"

#include <array>
#include <utility>

#include "models/database/sql/select_parser.h"
#include "models/database/values/character_sets.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::database {
namespace {

// From loose to tight. Source: MariaDB, "Operator Precedence".
namespace precedence {
constexpr int logical_or = 1;
constexpr int logical_xor = 2;
constexpr int logical_and = 3;
constexpr int logical_not = 4;
constexpr int comparison = 6;
constexpr int predicate = 7;  // IN, LIKE, BETWEEN
constexpr int sum = 8;
constexpr int product = 9;
constexpr int sign = 11;
constexpr int bang = 12;
}  // namespace precedence

// MariaDB's own parser gives up at 32,000 open brackets or so; chosen: what no sensible statement
// reaches.
constexpr std::size_t most_open = 10'000;

struct BinaryOperator {
  std::string_view text;
  Op op;
  int precedence;
};
constexpr std::array binary_symbols{
    BinaryOperator{"=", Op::equal, precedence::comparison},
    BinaryOperator{"<=>", Op::null_safe_equal, precedence::comparison},
    BinaryOperator{"<>", Op::not_equal, precedence::comparison},
    BinaryOperator{"!=", Op::not_equal, precedence::comparison},
    BinaryOperator{"<", Op::less, precedence::comparison},
    BinaryOperator{"<=", Op::less_equal, precedence::comparison},
    BinaryOperator{">", Op::greater, precedence::comparison},
    BinaryOperator{">=", Op::greater_equal, precedence::comparison},
    BinaryOperator{"+", Op::add, precedence::sum},
    BinaryOperator{"-", Op::subtract, precedence::sum},
    BinaryOperator{"*", Op::multiply, precedence::product},
    BinaryOperator{"/", Op::divide, precedence::product},
    BinaryOperator{"%", Op::modulo, precedence::product},
    BinaryOperator{"&&", Op::logical_and, precedence::logical_and},
    BinaryOperator{"||", Op::logical_or, precedence::logical_or},
};
constexpr std::array binary_words{
    BinaryOperator{"AND", Op::logical_and, precedence::logical_and},
    BinaryOperator{"OR", Op::logical_or, precedence::logical_or},
    BinaryOperator{"XOR", Op::logical_xor, precedence::logical_xor},
    BinaryOperator{"DIV", Op::integer_divide, precedence::product},
    BinaryOperator{"MOD", Op::modulo, precedence::product},
};
// Reserved words that are functions all the same.
constexpr std::array<std::string_view, 20> callable_reserved{
    "CONVERT",           "UTC_DATE",     "IF",     "LEFT",     "RIGHT",     "REPEAT",
    "REPLACE",           "MOD",          "INSERT", "DATABASE", "SCHEMA",    "CURRENT_USER",
    "CURRENT_DATE",      "CURRENT_TIME", "CHAR",   "VALUES",   "LOCALTIME", "LOCALTIMESTAMP",
    "CURRENT_TIMESTAMP", "UTC_TIMESTAMP"};
// Functions that need no brackets.
constexpr std::array<std::string_view, 8> bare_functions{
    "UTC_DATE",  "CURRENT_TIMESTAMP", "CURRENT_DATE",  "CURRENT_TIME",
    "LOCALTIME", "LOCALTIMESTAMP",    "UTC_TIMESTAMP", "CURRENT_USER"};

template <std::size_t N>
bool is_one_of(const std::array<std::string_view, N>& words, std::string_view word) {
  for (const auto known : words) {
    if (same_name(known, word)) return true;
  }
  return false;
}

Value number_literal(const Token& token) {
  if (token.kind == Token::Kind::integer) {
    if (const auto integer = parse_number<std::int64_t>(token.text)) return Value(*integer);
    if (const auto wide = parse_number<std::uint64_t>(token.text)) return Value(*wide);
  }
  if (token.kind != Token::Kind::real) {
    if (auto decimal = Decimal::parse(token.text)) return Value(*std::move(decimal));
  }
  return Value(parse_number<double>(token.text).value_or(0));
}

}  // namespace

Expression Expression::of(Value value) {
  Expression expression;
  expression.nodes.push_back({.op = Op::literal, .literal = std::move(value)});
  return expression;
}

bool ExpressionParser::parse(Expression& expression) {
  out_ = &expression;
  stack_.clear();
  wants_operand_ = true;
  done_ = false;
  const std::size_t begin = in_.peek().begin;
  while (!done_) {
    if (!(wants_operand_ ? operand() : after_operand())) return false;
  }
  expression.text = std::string(in_.text_since(begin));
  return true;
}

bool ExpressionParser::push(Pending pending) {
  if (stack_.size() >= most_open)
    return in_.fail(in_.lexer().syntax_error(in_.peek().begin, "memory exhausted"));
  stack_.push_back(std::move(pending));
  return true;
}

void ExpressionParser::literal(Value value) {
  emit({.op = Op::literal, .literal = std::move(value)});
  wants_operand_ = false;
}

void ExpressionParser::reduce(int precedence) {
  while (!stack_.empty()) {
    const Pending& top = stack_.back();
    if (top.kind != Opened::prefix && top.kind != Opened::binary) return;
    if (top.precedence < precedence) return;
    Op op = top.op;
    const bool right_is_interval = !out_->nodes.empty() && out_->nodes.back().op == Op::interval;
    if (right_is_interval && op == Op::add) op = Op::add_interval;
    if (right_is_interval && op == Op::subtract) op = Op::subtract_interval;
    const std::uint32_t arity = op == Op::between || top.arity == 3 ? 3
                                : top.kind == Opened::prefix        ? 1
                                                                    : 2;
    const bool negated = top.negated;
    emit(op, arity);
    if (op == Op::cast)
      out_->nodes.back().type = {.kind = TypeKind::varbinary, .length = -1};  // BINARY x
    if (negated) emit(Op::logical_not, 1);
    stack_.pop_back();
  }
}

bool ExpressionParser::operand() {
  const Token& token = in_.peek();
  switch (token.kind) {
    case Token::Kind::integer:
    case Token::Kind::decimal:
    case Token::Kind::real:
      literal(number_literal(in_.take()));
      return true;
    case Token::Kind::text: {
      std::string text = in_.take().text;
      while (in_.peek().kind == Token::Kind::text) text += in_.take().text;  // 'a' 'b' is 'ab'
      literal(Value(std::move(text)));
      return true;
    }
    case Token::Kind::hex:
      literal(Value(Binary{in_.take().text}));
      return true;
    case Token::Kind::parameter: {
      const Value* value = in_.take_parameter();
      if (value == nullptr) return false;
      literal(*value);
      return true;
    }
    case Token::Kind::variable: {
      const std::size_t marks = token.text.starts_with("@@") ? 2 : 0;  // @name keeps its mark
      emit({.op = Op::variable, .name = in_.take().text.substr(marks)});
      if (marks == 0 && in_.peek().is_symbol(":=")) return in_.refuse("assignments in expressions");
      wants_operand_ = false;
      return true;
    }
    case Token::Kind::name:
      return column_path(in_.take().text);
    case Token::Kind::word:
      return word_operand();
    case Token::Kind::symbol:
      break;
    default:
      return in_.fail();
  }
  if (in_.take_symbol("@")) {
    emit({.op = Op::variable, .name = "@" + in_.take().text});  // @'a name'
    wants_operand_ = false;
    return true;
  }
  if (in_.take_symbol("(")) {
    if (in_.peek_word("SELECT")) return subquery({.op = Op::subquery});
    return push({.kind = Opened::paren});
  }
  if (in_.take_symbol("-"))
    return push({.kind = Opened::prefix, .op = Op::negate, .precedence = precedence::sign});
  if (in_.take_symbol("+")) return true;
  if (in_.take_symbol("!"))
    return push({.kind = Opened::prefix, .op = Op::logical_not, .precedence = precedence::bang});
  if (token.is_symbol("~")) return in_.refuse("bit operators");
  return in_.fail();
}

bool ExpressionParser::word_operand() {
  if (in_.take_word("NULL")) return literal(Value::null()), true;
  if (in_.take_word("TRUE")) return literal(Value::boolean(true)), true;
  if (in_.take_word("FALSE")) return literal(Value::boolean(false)), true;
  if (in_.take_word("NOT")) {
    return push(
        {.kind = Opened::prefix, .op = Op::logical_not, .precedence = precedence::logical_not});
  }
  if (in_.take_word("CASE")) {
    const bool searched = in_.take_word("WHEN");
    return push({.kind = Opened::case_of, .op = searched ? Op::case_when : Op::case_value});
  }
  if (in_.take_word("INTERVAL")) return push({.kind = Opened::interval});
  if (in_.take_word("EXISTS")) return in_.expect_symbol("(") && subquery({.op = Op::exists});
  if (in_.take_word("BINARY"))
    return push({.kind = Opened::prefix, .op = Op::cast, .precedence = precedence::bang});
  if (in_.peek_word("MATCH")) return in_.refuse("MATCH ... AGAINST");
  if (in_.peek_word("NEXT") && in_.second().is_word("VALUE")) {
    in_.take();
    in_.take();
    return in_.expect_word("FOR") && next_value();
  }
  if (in_.peek_word("N") && in_.lexer().sql().substr(in_.peek().finish).starts_with('\''))
    return in_.take_word("N");  // N'text'

  // _binary 'a', _utf8mb4 'a': drivers write their values so.
  if (in_.peek().text.starts_with('_') &&
      (in_.second().kind == Token::Kind::text || in_.second().kind == Token::Kind::hex)) {
    const bool is_binary = in_.peek_word("_BINARY");
    const auto character_set = character_set_named(in_.peek().text.substr(1));
    if (!is_binary && character_set.is(SqlErrorCode::not_supported_yet))
      return in_.fail_here(character_set.error());
    if (is_binary || character_set) {
      in_.take();
      literal(is_binary ? Value(Binary{in_.take().text}) : Value(in_.take().text));
      return true;
    }
  }
  const std::string word = in_.peek().text;
  const bool reserved = is_reserved(word);
  if (reserved && !is_one_of(callable_reserved, word)) return in_.fail();
  const Token name = in_.take();
  if (in_.peek().kind == Token::Kind::text &&
      (same_name(word, "DATE") || same_name(word, "TIMESTAMP"))) {
    const auto stamp = parse_date_time(in_.peek().text);
    if (!stamp)
      return in_.fail_here(
          SqlError::of(SqlErrorCode{1525},
                       format("Incorrect {} value: '{}'",
                              same_name(word, "DATE") ? "DATE" : "DATETIME", in_.peek().text)));
    in_.take();
    literal(same_name(word, "DATE") ? Value(stamp->date()) : Value(*stamp));
    return true;
  }
  if (in_.peek().is_symbol("(")) return open_call(word);
  if (is_one_of(bare_functions, word)) {
    emit({.op = Op::function, .arity = 0, .name = word});
    wants_operand_ = false;
    return true;
  }
  if (reserved) return in_.fail(in_.lexer().syntax_error(name.begin));
  return column_path(word);
}

bool ExpressionParser::column_path(std::string first) {
  ExpressionNode node{.op = Op::column, .name = std::move(first)};
  for (int parts = 1; parts < 3 && in_.take_symbol("."); ++parts) {
    if (in_.peek().is_symbol("*")) return in_.fail();
    std::string next;
    if (in_.peek().kind == Token::Kind::word) {
      next = in_.take().text;  // behind a point even a reserved word is a name
    } else if (!in_.expect_name(next)) {
      return false;
    }
    node.qualifier += (node.qualifier.empty() ? "" : ".") + node.name;
    node.name = std::move(next);
  }
  emit(std::move(node));
  wants_operand_ = false;
  return true;
}

bool ExpressionParser::after_operand() {
  const Token& token = in_.peek();
  if (token.kind == Token::Kind::word) {
    for (const auto& known : binary_words) {
      if (!in_.peek_word(known.text)) continue;
      if (known.op == Op::logical_and) {
        reduce(precedence::predicate);
        if (top_is(Opened::between_low)) {  // this AND belongs to BETWEEN
          in_.take();
          stack_.back() = {.kind = Opened::binary,
                           .op = Op::between,
                           .precedence = precedence::predicate,
                           .negated = stack_.back().negated};
          wants_operand_ = true;
          return true;
        }
      }
      return binary(known.op, known.precedence);
    }
    if (in_.peek_word("IS") || in_.peek_word("IN") || in_.peek_word("BETWEEN") ||
        in_.peek_word("LIKE") || in_.peek_word("REGEXP") || in_.peek_word("RLIKE") ||
        (in_.peek_word("NOT") && !in_.second().is_word("NULL"))) {
      return comparison_words();
    }
    if (in_.peek_word("WHEN") || in_.peek_word("THEN") || in_.peek_word("ELSE") ||
        in_.peek_word("END")) {
      return case_word();
    }
    if (in_.peek_word("ESCAPE")) return like_escape();
    if (in_.peek_word("OVER")) return in_.refuse("window functions (OVER)");
    reduce(0);
    if (top_is(Opened::interval)) return end_of_interval();
    if (top_is(Opened::call) && same_name(stack_.back().name, "CAST") && in_.peek_word("AS"))
      return close_cast();
    if (top_is(Opened::call) && same_name(stack_.back().name, "CONVERT") && in_.peek_word("USING"))
      return close_cast();
  }
  if (token.kind == Token::Kind::symbol) {
    for (const auto& known : binary_symbols) {
      if (token.is_symbol(known.text)) return binary(known.op, known.precedence);
    }
    if (token.is_symbol("&") || token.is_symbol("|") || token.is_symbol("^") ||
        token.is_symbol("<<") || token.is_symbol(">>")) {
      return in_.refuse("bit operators");
    }
    reduce(0);
    const bool in_brackets =
        top_is(Opened::paren) || top_is(Opened::call) || top_is(Opened::in_list);
    if (token.is_symbol(",") && top_is(Opened::call) && same_name(stack_.back().name, "CONVERT"))
      return close_cast();
    if (token.is_symbol(",") && (top_is(Opened::call) || top_is(Opened::in_list))) {
      in_.take();
      ++stack_.back().arity;
      wants_operand_ = true;
      return true;
    }
    if (token.is_symbol(",") && top_is(Opened::paren))
      return in_.refuse("row constructors, such as (a, b)");
    if (token.is_symbol(")") && in_brackets) {
      if (top_is(Opened::call)) return close_call();
      in_.take();
      const Pending list = std::move(stack_.back());
      stack_.pop_back();
      if (list.kind == Opened::in_list) {
        emit(Op::in, list.arity + 2);  // the last candidate, and the value itself
        if (list.negated) emit(Op::logical_not, 1);
      }
      return true;
    }
  }
  reduce(0);
  if (!stack_.empty()) return in_.fail();
  done_ = true;
  return true;
}

bool ExpressionParser::binary(Op op, int precedence) {
  in_.take();
  reduce(precedence);
  const bool takes_all = in_.peek_word("ALL");
  const bool compares = precedence == precedence::comparison && op != Op::null_safe_equal;
  if (compares && (takes_all || in_.peek_word("ANY") || in_.peek_word("SOME")) &&
      in_.second().is_symbol("(")) {
    in_.take();
    in_.take();
    return subquery({.op = takes_all ? Op::all : Op::any, .arity = 1, .comparison = op});
  }
  wants_operand_ = true;
  return push({.kind = Opened::binary, .op = op, .precedence = precedence});
}

bool ExpressionParser::subquery(ExpressionNode node) {
  if (!parse_query(in_, node.query) || !in_.expect_symbol(")")) return false;
  emit(std::move(node));
  wants_operand_ = false;
  return true;
}

bool ExpressionParser::comparison_words() {
  if (in_.take_word("IS")) {
    reduce(precedence::comparison);
    const bool negated = in_.take_word("NOT");
    if (in_.take_word("NULL") || in_.take_word("UNKNOWN")) {
      emit(Op::is_null, 1);
    } else if (in_.take_word("TRUE")) {
      emit(Op::is_true, 1);
    } else if (in_.take_word("FALSE")) {
      emit(Op::is_false, 1);
    } else {
      return in_.fail();
    }
    if (negated) emit(Op::logical_not, 1);
    return true;
  }
  const bool negated = in_.take_word("NOT");
  reduce(precedence::predicate);
  if (in_.take_word("IN")) {
    if (!in_.expect_symbol("(")) return false;
    if (in_.peek_word("SELECT")) {
      if (!subquery({.op = Op::any, .arity = 1})) return false;
      if (negated) emit(Op::logical_not, 1);
      return true;
    }
    wants_operand_ = true;
    return push({.kind = Opened::in_list, .negated = negated});
  }
  if (in_.take_word("BETWEEN")) {
    wants_operand_ = true;
    return push({.kind = Opened::between_low, .negated = negated});
  }
  const bool is_like = in_.take_word("LIKE");
  if (!is_like && !in_.take_word("REGEXP") && !in_.expect_word("RLIKE")) return false;
  wants_operand_ = true;
  return push({.kind = Opened::binary,
               .op = is_like ? Op::like : Op::regexp,
               .precedence = precedence::predicate,
               .negated = negated});
}

bool ExpressionParser::like_escape() {
  reduce(precedence::sum);
  if (!top_is(Opened::binary) || stack_.back().op != Op::like || stack_.back().arity != 0)
    return in_.fail();
  in_.take();
  stack_.back().arity = 3;
  wants_operand_ = true;
  return true;
}

bool ExpressionParser::case_word() {
  reduce(0);
  if (!top_is(Opened::case_of)) {
    // END and the others may also follow an expression from outside, as an alias might.
    if (!stack_.empty()) return in_.fail();
    done_ = true;
    return true;
  }
  Pending& open = stack_.back();
  // Operands so far: (subject), then condition and value in turns.
  const bool has_subject = open.op == Op::case_value;
  const std::uint32_t complete = open.arity + 1;
  const bool at_condition = (complete - (has_subject ? 1 : 0)) % 2 == 1;
  const bool subject_only = has_subject && complete == 1;
  if (in_.peek_word("THEN")) {
    if (subject_only || !at_condition || open.has_else) return in_.fail();
  } else if (in_.peek_word("WHEN")) {
    if ((!subject_only && at_condition) || open.has_else) return in_.fail();
  } else if (in_.peek_word("ELSE")) {
    if (subject_only || at_condition || open.has_else) return in_.fail();
    open.has_else = true;
  } else {
    if (subject_only || (at_condition && !open.has_else)) return in_.fail();
    in_.take();
    std::uint32_t arity = complete;
    if (!open.has_else) {
      emit({.op = Op::literal});
      ++arity;
    }
    emit(open.op, arity);
    stack_.pop_back();
    return true;
  }
  in_.take();
  open.arity = complete;
  wants_operand_ = true;
  return true;
}

}  // namespace logquake::database
