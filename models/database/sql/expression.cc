#include "models/database/sql/expression.h"

#include <algorithm>

#include "models/database/sql/functions.h"
#include "models/database/sql/plain_functions.h"
#include "models/database/sql/query.h"
#include "models/database/sql/statement_budget.h"
#include "models/database/sql/system_variables.h"
#include "models/database/values/character_sets.h"
#include "models/database/values/conversion.h"
#include "sim/base/format.h"

namespace logquake::database {
namespace {

/// The column's place in the scope's rows. Errors: 1052, 1054.
SqlResult<std::size_t> place_of(const ExpressionNode& node, const BindScope& scope,
                                std::string_view place) {
  const auto name = [&node] {
    return node.qualifier.empty() ? node.name : node.qualifier + "." + node.name;
  };
  std::optional<std::size_t> found;
  if (scope.owners == nullptr) {
    if (scope.schema != nullptr && names_table(node.qualifier, scope))
      found = scope.schema->find_column(node.name);
  } else {
    const std::vector<ColumnOwner>& owners = *scope.owners;
    for (std::size_t at = owners.size(); at-- > 0;) {
      if (found && owners[at].level < owners[*found].level) break;
      if (!same_name(scope.schema->columns[at].name, node.name) ||
          !owners[at].is_named(node.qualifier))
        continue;
      if (found)
        return SqlError::of(SqlErrorCode::ambiguous_column,
                            format("Column '{}' in {} is ambiguous", name(), place));
      found = at;
    }
  }
  if (found) return *found;
  return SqlError::of(SqlErrorCode::unknown_column,
                      format("Unknown column '{}' in '{}'", name(), place));
}

SqlStatus bind_subquery(ExpressionNode& node, const BindScope& scope, std::string_view place) {
  if (place == "CHECK" || place == "DEFAULT" || !scope.session->prepare) {
    return SqlError::of(
        SqlErrorCode::function_not_allowed,
        format("Function or expression 'select ...' cannot be used in the {} clause", place));
  }
  const bool takes_many = node.op == Op::any || node.op == Op::all;
  if (takes_many && node.query->filter.limit) {
    return SqlError::of(
        SqlErrorCode::not_supported_yet,
        "This version of MariaDB doesn't yet support 'LIMIT & IN/ALL/ANY/SOME subquery'");
  }
  auto prepared = scope.session->prepare(*node.query, scope);
  if (!prepared) return prepared.error();
  node.subquery = std::move(*prepared);
  if (node.op == Op::exists || node.subquery->columns.size() == 1) return {};
  return SqlError::of(SqlErrorCode::operand_columns, "Operand should contain 1 column(s)");
}

std::string_view sign_of(Op op) {
  switch (op) {
    case Op::logical_or:
      return "or";
    case Op::logical_xor:
      return "xor";
    case Op::logical_and:
      return "and";
    case Op::equal:
      return "=";
    case Op::null_safe_equal:
      return "<=>";
    case Op::not_equal:
      return "<>";
    case Op::less:
      return "<";
    case Op::less_equal:
      return "<=";
    case Op::greater:
      return ">";
    case Op::greater_equal:
      return ">=";
    case Op::add:
      return "+";
    case Op::subtract:
      return "-";
    case Op::multiply:
      return "*";
    case Op::divide:
      return "/";
    case Op::integer_divide:
      return "DIV";
    case Op::modulo:
      return "MOD";
    default:
      return {};
  }
}

/// Whether it is a column of latin1. Texts are UTF-8 here whatever their column's character set is.
bool has_letters_of_one_byte(const ExpressionNode& node, const BindScope& scope) {
  if (node.op != Op::column) return false;
  const Column& column = scope.schema->columns[node.index];
  if (!is_text(column.type.kind)) return false;
  const std::string& collation =
      column.collation.empty() ? scope.schema->collation : column.collation;
  if (!collation.empty()) return character_set_of(collation) == "latin1";
  const auto of_server = scope.session->variable("character_set_server");
  return of_server && to_string(*of_server) == "latin1";
}

/// `id = '...'` and `id IN ('...')` find a UUID with or without its dashes.
void normalise_uuids(Expression& expression, const BindScope& scope) {
  auto& nodes = expression.nodes;
  for (auto column = nodes.begin(); column != nodes.end(); ++column) {
    if (column->op != Op::column || !scope.schema->columns[column->index].type.is_uuid) continue;
    const auto user = std::find_if(
        column + 1, nodes.end(), [](const ExpressionNode& node) { return node.op != Op::literal; });
    if (user == nodes.end() || user->arity != user - column ||
        (user->op != Op::equal && user->op != Op::not_equal && user->op != Op::in))
      continue;
    for (auto literal = column + 1; literal != user; ++literal)
      literal->literal = *cast(literal->literal, scope.schema->columns[column->index].type);
  }
}

/// Works out which nodes have a binary collation. Operands are evaluated eagerly, so it refuses a
/// call with side effects in a branch that the real server might not take.
SqlStatus analyse_operands(Expression& expression, const BindScope& scope) {
  struct Operand {
    bool is_case_sensitive = false;
    bool has_effect = false;
  };
  std::vector<Operand> stack;
  for (ExpressionNode& node : expression.nodes) {
    const bool is_call = node.op == Op::function;
    const bool is_case = node.op == Op::case_when || node.op == Op::case_value;
    const bool branches =
        is_case || node.op == Op::logical_and || node.op == Op::logical_or ||
        (is_call && (same_name(node.name, "IF") || same_name(node.name, "IFNULL") ||
                     same_name(node.name, "COALESCE")));
    Operand result{.has_effect = is_call && is_session_function(node.name)};
    for (std::uint32_t left = node.arity; left > 0 && !stack.empty(); --left, stack.pop_back()) {
      if (branches && left > 1 && stack.back().has_effect)
        return not_modelled("SLEEP, NEXTVAL or a lock function in a conditional branch");
      result.is_case_sensitive = result.is_case_sensitive || stack.back().is_case_sensitive;
      result.has_effect = result.has_effect || stack.back().has_effect;
    }
    const bool is_column = node.op == Op::column || node.op == Op::inserted;
    node.is_case_sensitive =
        result.is_case_sensitive ||
        (is_column && scope.schema->columns[node.index].type.is_case_sensitive) ||
        (node.subquery && node.subquery->columns.front().type.is_case_sensitive);
    result.is_case_sensitive =
        node.is_case_sensitive && (is_column || is_call || is_case || node.op == Op::subquery);
    stack.push_back(result);
  }
  return {};
}

}  // namespace

bool has_subquery(const Expression& expression) {
  return std::ranges::any_of(expression.nodes,
                             [](const ExpressionNode& node) { return node.query != nullptr; });
}

std::vector<Expression> conjuncts_of(const Expression& condition) {
  std::vector<Expression> conjuncts;
  // From the end, where the operator of whatever stands before it is.
  for (auto end = condition.nodes.end(); end != condition.nodes.begin();) {
    if (std::prev(end)->op == Op::logical_and) {
      --end;
      continue;
    }
    auto begin = end;
    for (std::size_t wanted = 1; wanted > 0; --wanted) wanted += (--begin)->arity;
    conjuncts.push_back({.nodes = {begin, end}});
    end = begin;
  }
  std::ranges::reverse(conjuncts);
  return conjuncts;
}

void add_conjunct(Expression& condition, const Expression& more) {
  const bool is_first = condition.empty();
  condition.nodes.insert(condition.nodes.end(), more.nodes.begin(), more.nodes.end());
  if (!is_first) condition.nodes.push_back({.op = Op::logical_and, .arity = 2});
}

bool ColumnOwner::is_named(std::string_view qualifier) const {
  if (qualifier.empty()) return !needs_qualifier;
  return qualifier == table || (!database.empty() && qualifier == database + "." + table);
}

bool names_table(std::string_view qualifier, const BindScope& scope) {
  if (qualifier.empty()) return true;
  if (!scope.alias.empty()) return qualifier == scope.alias;
  return qualifier == scope.schema->name || qualifier == scope.schema->full_name();
}

SqlStatus bind(Expression& expression, const BindScope& scope, std::string_view place) {
  const ExpressionNode* before = nullptr;
  for (ExpressionNode& node : expression.nodes) {
    if (node.op == Op::column || node.op == Op::inserted) {
      const auto found = place_of(node, scope, place);
      if (!found) return found.error();
      node.index = *found;
      if (scope.first_used != nullptr) *scope.first_used = std::min(*scope.first_used, *found);
    } else if (node.query != nullptr) {
      if (auto status = bind_subquery(node, scope, place); !status.ok()) return status;
    } else if (node.op == Op::variable) {
      auto value = scope.session->variable(node.name);
      if (!value) {
        if (is_private_variable(node.name)) return not_modelled("the variable @@" + node.name);
        return SqlError::of(SqlErrorCode::unknown_system_variable,
                            format("Unknown system variable '{}'", node.name));
      }
      if (scope.session->budget != nullptr) {
        if (auto status = scope.session->budget->spend(*value); !status.ok()) return status;
      }
      // It keeps its name, by which its type is told from a plain literal's.
      node = {.op = Op::literal, .literal = std::move(*value), .name = node.name};
    } else if (node.op == Op::function) {
      const FunctionCheck check = check_function(node.name, node.arity);
      if (check.is_left_out)
        return not_modelled(check.exists ? format("function {} with {} argument{}", node.name,
                                                  node.arity, node.arity == 1 ? "" : "s")
                                         : "function " + node.name);
      if (!check.exists) {
        if (scope.session->database.empty())
          return SqlError::of(SqlErrorCode::no_database_selected, "No database selected");
        return SqlError::of(
            SqlErrorCode::function_missing,
            format("FUNCTION {}.{} does not exist", scope.session->database, node.name));
      }
      if (!check.takes_so_many) {
        return SqlError::of(
            SqlErrorCode::incorrect_parameter_count,
            format("Incorrect parameter count in the call to native function '{}'", node.name));
      }
      if (same_name(node.name, "LENGTH") && has_letters_of_one_byte(*before, scope))
        node.name = "CHAR_LENGTH";
      if (same_name(node.name, "JSON_OBJECT") || same_name(node.name, "JSON_ARRAY"))
        mark_json_arguments({expression.nodes.data(), &node + 1}, scope.schema);
    }
    before = &node;
  }
  normalise_uuids(expression, scope);
  return expression.is_literal() ? SqlStatus() : analyse_operands(expression, scope);
}

std::string printed(const Expression& expression, const TableSchema* schema) {
  std::vector<std::string> stack;
  for (const ExpressionNode& node : expression.nodes) {
    std::string text;
    if (node.op == Op::literal) {
      text = node.literal.kind() == Value::Kind::text ? quoted_text(to_string(node.literal))
                                                      : to_string(node.literal);
    } else if (node.op == Op::column) {
      if (schema != nullptr)
        text = quoted_name(schema->database) + "." + quoted_name(schema->name) + ".";
      text += quoted_name(node.name);
    } else if (const auto sign = sign_of(node.op); !sign.empty() && stack.size() >= 2) {
      const bool outermost = &node == &expression.nodes.back();
      text = format("{} {} {}", stack[stack.size() - 2], sign, stack.back());
      if (!outermost) text = "(" + text + ")";
    } else if (node.op == Op::cast && !stack.empty()) {
      const bool whole = node.type.kind == TypeKind::bigint;
      const std::string_view name = node.type.is_unsigned ? "unsigned" : "signed";
      text =
          format("cast({} as {})", stack.back(), whole ? std::string(name) : to_string(node.type));
    } else {
      text = node.name + "(";
      for (std::uint32_t i = node.arity; i > 0 && stack.size() >= i; --i) {
        text += stack[stack.size() - i] + (i > 1 ? "," : "");
      }
      text += ")";
    }
    stack.resize(stack.size() - std::min<std::size_t>(node.arity, stack.size()));
    stack.push_back(std::move(text));
  }
  return stack.empty() ? std::string() : stack.back();
}

}  // namespace logquake::database
