// What expressions yield.
#include <algorithm>
#include <cmath>
#include <span>

#include "models/database/sql/calendar_functions.h"
#include "models/database/sql/expression.h"
#include "models/database/sql/functions.h"
#include "models/database/sql/statement_budget.h"
#include "models/database/sql/text_functions.h"
#include "models/database/values/casts.h"
#include "models/database/values/conversion.h"
#include "sim/base/ascii.h"
#include "sim/base/format.h"
#include "sim/base/regex.h"

namespace logquake::database {
namespace {

__extension__ using Wide = __int128;
using Kind = Value::Kind;

constexpr std::uint64_t steps_of_a_call = 10;  // chosen: against one for an operator

Value from_truth(std::optional<bool> truth) {
  return truth ? Value::boolean(*truth) : Value::null();
}

/// Whether a comparison holds of two values that stand in this order; nothing where one is NULL.
std::optional<bool> holds(Op comparison, std::optional<int> order) {
  if (!order) return std::nullopt;
  if (*order == 0)
    return comparison == Op::equal || comparison == Op::less_equal ||
           comparison == Op::greater_equal;
  if (comparison == Op::not_equal) return true;
  return *order < 0 ? comparison == Op::less || comparison == Op::less_equal
                    : comparison == Op::greater || comparison == Op::greater_equal;
}

/// Values of different kinds compare after a conversion, which gives no total order.
Subquery::SortedValues sorted_values(const std::vector<Row>& rows, const auto& is_before) {
  Subquery::SortedValues sorted;
  for (const Row& row : rows) {
    if (row.front().is_null()) {
      sorted.has_null = true;
    } else if (sorted.values.empty() || row.front().kind() == sorted.values.front().kind()) {
      sorted.values.push_back(row.front());
    } else {
      return {};
    }
  }
  std::ranges::sort(sorted.values, is_before);
  return sorted;
}

std::optional<Wide> whole_number(const Value& value) {
  if (const auto* integer = value.as<std::int64_t>()) return *integer;
  if (const auto* integer = value.as<std::uint64_t>()) return *integer;
  return std::nullopt;
}

std::optional<Decimal> exact_operand(const Value& value) {
  if (const auto* integer = value.as<std::int64_t>()) return Decimal::of(*integer);
  if (const auto* integer = value.as<std::uint64_t>()) return Decimal::of_unsigned(*integer);
  if (const auto* decimal = value.as<Decimal>()) return *decimal;
  if (value.kind() == Kind::date || value.kind() == Kind::date_time || value.kind() == Kind::time)
    return calendar_number(value);
  return std::nullopt;
}

/// Postfix machine: one stack of values.
class Evaluation {
 public:
  Evaluation(const Expression& expression, const EvaluationContext& context)
      : expression_(expression), context_(context) {
    stack_.reserve(expression.nodes.size());
  }

  SqlResult<Value> run() {
    for (const ExpressionNode& node : expression_.nodes) {
      is_case_sensitive_ = node.is_case_sensitive;
      if (auto status = step(node); !status.ok()) return status.error();
      if (auto status = spend(1 + text_size(stack_.back()) / 4); !status.ok())
        return status.error();
    }
    LOGQUAKE_CHECK(stack_.size() == 1, "an expression leaves exactly one value");
    return std::move(stack_.back());
  }

 private:
  Value& from_top(std::size_t depth) { return stack_[stack_.size() - 1 - depth]; }
  SqlStatus replace(std::uint32_t arity, Value value) {
    stack_.resize(stack_.size() - arity);
    stack_.push_back(std::move(value));
    return {};
  }

  SqlStatus spend(std::uint64_t steps) const {
    const bool is_limited = context_.session != nullptr && context_.session->budget != nullptr;
    return is_limited ? context_.session->budget->spend(steps) : SqlStatus();
  }
  void warn(const SqlWarning& warning) const {
    if (context_.session != nullptr && context_.session->warn) context_.session->warn(warning);
  }
  /// By the collation of the present node.
  std::optional<int> compare(const Value& a, const Value& b) const {
    if (!is_case_sensitive_ || a.kind() != Kind::text || b.kind() != Kind::text)
      return database::compare(a, b);
    return database::compare(with_binary_collation(a), with_binary_collation(b));
  }

  SqlStatus step(const ExpressionNode& node) {
    switch (node.op) {
      case Op::literal:
        return replace(0, node.literal);
      case Op::column:
        LOGQUAKE_CHECK(context_.row != nullptr, "columns are bound only where there are rows");
        return replace(0, (*context_.row)[node.index]);
      case Op::inserted:
        return replace(
            0, context_.inserted == nullptr ? Value::null() : (*context_.inserted)[node.index]);
      case Op::aggregate:
        LOGQUAKE_CHECK(context_.aggregates != nullptr,
                       "aggregates are bound only where rows are aggregated");
        return replace(0, (*context_.aggregates)[node.index]);
      case Op::variable:
        LOGQUAKE_CHECK(false, "variables become literals when they are bound");
        return {};
      case Op::logical_or:
      case Op::logical_xor:
      case Op::logical_and:
        return logical(node.op);
      case Op::logical_not: {
        const auto truth = truth_of(from_top(0));
        return replace(1, from_truth(truth ? std::optional(!*truth) : std::nullopt));
      }
      case Op::is_null:
        return replace(1, Value::boolean(from_top(0).is_null()));
      case Op::is_true:
        return replace(1, Value::boolean(truth_of(from_top(0)).value_or(false)));
      case Op::is_false:
        return replace(1, Value::boolean(!truth_of(from_top(0)).value_or(true)));
      case Op::negate:
        return negate();
      case Op::in:
        return in(node.arity);
      case Op::between:
        return between();
      case Op::like:
        return like(node.arity);
      case Op::regexp:
        return regexp();
      case Op::subquery:
      case Op::exists:
      case Op::any:
      case Op::all:
        return ask(node);
      case Op::add:
      case Op::subtract:
      case Op::multiply:
      case Op::divide:
      case Op::integer_divide:
      case Op::modulo:
        return arithmetic(node.op);
      case Op::case_when:
      case Op::case_value:
        return choose(node);
      case Op::cast: {
        auto [value, warning] = cast_with_warning(from_top(0), node.type);
        if (warning) warn(*warning);
        return replace(1, std::move(value));
      }
      case Op::interval:
        return {};  // the amount stays; the operator that follows knows the unit
      case Op::add_interval:
      case Op::subtract_interval: {
        const std::string& unit = (&node - 1)->name;
        Value sum = add_interval(from_top(1), from_top(0), unit, node.op == Op::subtract_interval);
        return replace(2, std::move(sum));
      }
      case Op::timestamp_diff: {
        Value span = difference_in(from_top(1), from_top(0), node.qualifier);
        return replace(2, std::move(span));
      }
      case Op::function:
        return call(node);
      default:
        return comparison(node.op);
    }
  }

  SqlStatus call(const ExpressionNode& node) {
    const std::span<const Value> arguments(stack_.data() + stack_.size() - node.arity, node.arity);
    // Many functions search one of their first two arguments for the other.
    const bool may_search = node.arity >= 2 && !same_name(node.name, "CONCAT");
    const std::uint64_t search =
        may_search ? text_size(arguments[0]) * text_size(arguments[1]) / 256 : 0;
    if (auto status = spend(steps_of_a_call + search); !status.ok()) return status;
    auto value = call_function(node, arguments, context_);
    if (!value) return value.error();
    if (text_size(*value) <= longest_value) return replace(node.arity, std::move(*value));
    warn({"Warning", SqlErrorCode::result_too_large,
          format("Result of {}() was larger than max_allowed_packet ({}) - truncated",
                 lower_case(node.name), longest_value)});
    if (auto status = spend(text_size(*value) / 4); !status.ok()) return status;
    return replace(node.arity, Value::null());
  }

  SqlStatus logical(Op op) {
    const auto a = truth_of(from_top(1));
    const auto b = truth_of(from_top(0));
    std::optional<bool> truth;
    if (op == Op::logical_and) {
      if (a == false || b == false) {
        truth = false;
      } else if (a && b) {
        truth = true;
      }
    } else if (op == Op::logical_or) {
      if (a == true || b == true) {
        truth = true;
      } else if (a && b) {
        truth = false;
      }
    } else if (a && b) {
      truth = *a != *b;
    }
    return replace(2, from_truth(truth));
  }

  SqlStatus comparison(Op op) {
    if (op == Op::null_safe_equal) {
      const bool both_null = from_top(0).is_null() && from_top(1).is_null();
      const auto order = compare(from_top(1), from_top(0));
      return replace(2, Value::boolean(both_null || order == 0));
    }
    return replace(2, from_truth(holds(op, compare(from_top(1), from_top(0)))));
  }

  SqlStatus ask(const ExpressionNode& node) {
    const auto answer = node.subquery->rows(context_.row);
    if (!answer) return answer.error();
    const std::vector<Row>& rows = **answer;
    if (node.op == Op::exists) return replace(0, Value::boolean(!rows.empty()));
    if (node.op == Op::subquery) {
      if (rows.size() > 1)
        return SqlError::of(SqlErrorCode::subquery_rows, "Subquery returns more than 1 row");
      return replace(0, rows.empty() ? Value::null() : rows.front().front());
    }
    if (node.op == Op::any && node.comparison == Op::equal && !node.subquery->is_correlated) {
      auto& sorted = node.subquery->sorted;
      const auto is_before = [this](const Value& one, const Value& other) {
        return compare(one, other) < 0;
      };
      if (!sorted) sorted = sorted_values(rows, is_before);
      if (from_top(0).is_null()) return replace(1, rows.empty() ? Value::boolean(false) : Value());
      if (!sorted->values.empty() && sorted->values.front().kind() == from_top(0).kind()) {
        const bool is_found = std::ranges::binary_search(sorted->values, from_top(0), is_before);
        return replace(1, is_found || !sorted->has_null ? Value::boolean(is_found) : Value());
      }
    }
    if (auto status = spend(rows.size() * (1 + text_size(from_top(0)) / 16) / 4); !status.ok())
      return status;
    // One row decides: for ANY one that holds, for ALL one that does not.
    const bool decisive = node.op == Op::any;
    std::optional<bool> truth = !decisive;
    for (const Row& row : rows) {
      const auto each = holds(node.comparison, compare(from_top(0), row.front()));
      if (each == decisive) return replace(1, Value::boolean(decisive));
      if (!each) truth.reset();
    }
    return replace(1, from_truth(truth));
  }

  SqlStatus regexp() {
    if (from_top(0).is_null() || from_top(1).is_null()) return replace(2, Value::null());
    const std::uint64_t size = text_size(from_top(1));
    if (auto status = spend(10 * steps_of_a_call + size * size / 256); !status.ok()) return status;
    const std::string source = to_string(from_top(0));
    const auto pattern = minds_case(from_top(1), from_top(0))
                             ? Regex::parse(source)
                             : Regex::parse(source, Regex::Case::ignored);
    if (!pattern)
      return SqlError::of(SqlErrorCode::regexp_error,
                          format("Regex error '{}'", pattern.error().message));
    return replace(2, Value::boolean(pattern->find_in(to_string(from_top(1))).has_value()));
  }

  SqlStatus in(std::uint32_t arity) {
    const Value& value = from_top(arity - 1);
    bool found = false;
    bool unknown = value.is_null();
    for (std::uint32_t i = 0; i + 1 < arity; ++i) {
      const auto order = compare(value, from_top(i));
      found = found || order == 0;
      unknown = unknown || !order;
    }
    return replace(arity, found     ? Value::boolean(true)
                          : unknown ? Value::null()
                                    : Value::boolean(false));
  }

  SqlStatus between() {
    const auto low = compare(from_top(2), from_top(1));
    const auto high = compare(from_top(2), from_top(0));
    if ((low && *low < 0) || (high && *high > 0)) return replace(3, Value::boolean(false));
    return replace(3, low && high ? Value::boolean(true) : Value::null());
  }

  bool minds_case(const Value& text, const Value& pattern) const {
    return is_case_sensitive_ || text.kind() == Kind::binary || pattern.kind() == Kind::binary;
  }

  SqlStatus like(std::uint32_t arity) {
    const std::string escape = arity == 3 && !from_top(0).is_null() ? to_string(from_top(0)) : "";
    if (character_count(escape) > 1)
      return SqlError::of(SqlErrorCode::wrong_arguments, "Incorrect arguments to ESCAPE");
    if (escape.size() > 1) return not_modelled("LIKE ... ESCAPE with a character outside ASCII");
    const Value& text = from_top(arity - 1);
    const Value& pattern = from_top(arity - 2);
    if (text.is_null() || pattern.is_null()) return replace(arity, Value::null());
    if (auto status = spend(text_size(text) * text_size(pattern) / 16); !status.ok()) return status;
    return replace(arity, Value::boolean(matches_pattern(to_string(text), to_string(pattern),
                                                         escape.empty() ? '\\' : escape.front(),
                                                         minds_case(text, pattern))));
  }

  SqlStatus negate() {
    Value& top = from_top(0);
    if (top.is_null()) return {};
    if (const auto whole = whole_number(top)) return store_whole(1, -*whole, false);
    if (const auto* decimal = top.as<Decimal>()) return replace(1, Value(decimal->negated()));
    return replace(1, Value(-number_of(top)));
  }

  SqlStatus store_whole(std::uint32_t arity, Wide number, bool is_unsigned) {
    if (is_unsigned ? number < 0 || number > Wide{UINT64_MAX}
                    : number < Wide{INT64_MIN} || number > Wide{INT64_MAX}) {
      return SqlError::of(SqlErrorCode::bigint_out_of_range,
                          format("BIGINT{} value is out of range in '{}'",
                                 is_unsigned ? " UNSIGNED" : "", printed(expression_, nullptr)));
    }
    return replace(arity, is_unsigned ? Value(static_cast<std::uint64_t>(number))
                                      : Value(static_cast<std::int64_t>(number)));
  }

  SqlStatus arithmetic(Op op) {
    const Value& a = from_top(1);
    const Value& b = from_top(0);
    if (a.is_null() || b.is_null()) return replace(2, Value::null());
    const auto x = whole_number(a);
    const auto y = whole_number(b);
    const bool is_unsigned =
        a.kind() == Kind::unsigned_integer || b.kind() == Kind::unsigned_integer;
    if (x && y && op != Op::divide) {
      if ((op == Op::integer_divide || op == Op::modulo) && *y == 0) return divided_by_zero();
      switch (op) {
        case Op::add:
          return store_whole(2, *x + *y, is_unsigned);
        case Op::subtract:
          return store_whole(2, *x - *y, is_unsigned);
        case Op::multiply:
          return store_whole(2, *x * *y, is_unsigned);
        case Op::integer_divide:
          return store_whole(2, *x / *y, is_unsigned);
        default:
          return store_whole(2, *x % *y, a.kind() == Kind::unsigned_integer);
      }
    }
    const auto exact_a = exact_operand(a);
    const auto exact_b = exact_operand(b);
    if (exact_a && exact_b) return exact_arithmetic(op, *exact_a, *exact_b);
    return floating_arithmetic(op, number_of(a), number_of(b));
  }

  SqlStatus divided_by_zero() {
    if (context_.divided_by_zero != nullptr) {
      *context_.divided_by_zero = true;
    } else {
      warn({"Warning", SqlErrorCode::division_by_zero, "Division by 0"});
    }
    return replace(2, Value::null());
  }

  SqlStatus exact_arithmetic(Op op, const Decimal& a, const Decimal& b) {
    constexpr int most_digits = 81;  // of the real server's intermediate results
    if (std::max(a.integer_digits(), b.integer_digits()) > most_digits)
      return SqlError::of(
          SqlErrorCode::bigint_out_of_range,
          format("DECIMAL value is out of range in '{}'", printed(expression_, nullptr)));
    if (auto status = spend(a.digits().size() * b.digits().size() / 8); !status.ok()) return status;
    switch (op) {
      case Op::add:
        return replace(2, Value(a + b));
      case Op::subtract:
        return replace(2, Value(a - b));
      case Op::multiply:
        return replace(2, Value(a * b));
      case Op::divide: {
        auto quotient = Decimal::divide(a, b);
        return quotient ? replace(2, Value(*std::move(quotient))) : divided_by_zero();
      }
      case Op::integer_divide: {
        const auto quotient = Decimal::quotient(a, b);
        if (!quotient) return divided_by_zero();
        const auto whole = quotient->to_integer();
        if (!whole) return store_whole(2, Wide{INT64_MAX} + 1, false);
        return replace(2, Value(*whole));
      }
      default: {
        const auto quotient = Decimal::quotient(a, b);
        return quotient ? replace(2, Value(a - *quotient * b)) : divided_by_zero();
      }
    }
  }

  SqlStatus floating_arithmetic(Op op, double a, double b) {
    double result = 0;
    switch (op) {
      case Op::add:
        result = a + b;
        break;
      case Op::subtract:
        result = a - b;
        break;
      case Op::multiply:
        result = a * b;
        break;
      default:
        if (b == 0) return divided_by_zero();
        if (op == Op::integer_divide) return store_whole(2, static_cast<Wide>(a / b), false);
        result = op == Op::divide ? a / b : std::fmod(a, b);
    }
    if (!std::isfinite(result)) {
      return SqlError::of(
          SqlErrorCode::bigint_out_of_range,
          format("DOUBLE value is out of range in '{}'", printed(expression_, nullptr)));
    }
    return replace(2, Value(result));
  }

  SqlStatus choose(const ExpressionNode& node) {
    const std::span<const Value> operands(stack_.data() + stack_.size() - node.arity, node.arity);
    const bool has_subject = node.op == Op::case_value;
    Value chosen = operands.back();
    for (std::size_t i = has_subject ? 1 : 0; i + 1 < operands.size(); i += 2) {
      const bool hit = has_subject ? compare(operands[0], operands[i]) == 0
                                   : truth_of(operands[i]).value_or(false);
      if (hit) {
        chosen = operands[i + 1];
        break;
      }
    }
    return replace(node.arity, std::move(chosen));
  }

  const Expression& expression_;
  const EvaluationContext& context_;
  std::vector<Value> stack_;
  bool is_case_sensitive_ = false;
};

}  // namespace

SqlResult<Value> evaluate(const Expression& expression, const EvaluationContext& context) {
  constexpr std::size_t free_of_charge = 64;  // bytes
  if (expression.is_literal() && text_size(expression.nodes.front().literal) <= free_of_charge) {
    return expression.nodes.front().literal;
  }
  return Evaluation(expression, context).run();
}

}  // namespace logquake::database
