#include "models/postgres/execution/statement.h"

#include "models/database/statement_faults.h"
#include "models/postgres/execution/binder.h"
#include "models/postgres/execution/commands.h"
#include "models/postgres/execution/routines.h"
#include "models/postgres/sql/large_stack.h"
#include "sim/base/text.h"

namespace logquake::postgres::execution {
namespace {

using TokenKind = SqlToken::Kind;

void raise_injected_error(Backend& backend) {
  const auto& faults = backend.engine().statement_faults;
  const auto conflict = faults ? faults->take(backend.login().host) : std::nullopt;
  if (!conflict) return;
  if (conflict == database::Conflict::lock_timeout)
    raise_error("55P03", "canceling statement due to lock timeout");
  if (backend.isolation() >= Isolation::repeatable_read)
    raise_error("40001", "could not serialize access due to concurrent update");
  raise_error("40P01", "deadlock detected");
}

// Literals of one class have the same type.
char literal_class(const SqlToken& token) {
  if (token.kind == TokenKind::string) return 's';
  if (token.kind == TokenKind::decimal) return 'n';
  if (token.kind != TokenKind::integer || token.text.size() > 18) return '\0';
  if (token.text.size() < 10) return '4';
  const auto beyond = *parse_number<std::int64_t>(token.text) - INT32_MAX;
  return beyond <= 0 ? '4' : beyond == 1 ? '\0' : '8';  // -2147483648 is an integer
}

std::string without_literals(std::string_view sql, std::vector<SqlToken>& literals) {
  std::string shape;
  shape.reserve(sql.size() + 8);
  literals.reserve(8);
  std::size_t copied = 0;
  for (auto token = token_at(sql, 0); token; token = token_at(sql, token.end())) {
    const char kind = literal_class(token);
    if (kind == '\0') continue;
    shape.append(sql.substr(copied, token.offset - copied)).append({'\0', kind});
    copied = token.end();
    literals.push_back(token);
  }
  shape.append(sql.substr(copied));
  return shape;
}

PlanPointer make_plan(Context& context, std::string_view sql, const Signature& signature,
                      const std::vector<SqlToken>& literals) {
  auto plan = std::make_shared<Plan>();
  auto parsed = parse_sql(sql);
  if (!parsed) {
    SqlError error = parsed.error();
    if (context.nesting > 0) error.column = 0;  // it is no position in the client's text
    raise_error(error);
  }
  plan->parsed = *parsed;
  plan->signature = signature;
  plan->parameters = signature.types;
  plan->catalog_version = context.backend.catalog().version();
  for (const auto& literal : literals) plan->fixed_literals.emplace_back(literal.text);
  if (plan->parsed->statements.size() != 1 ||
      !is_one_of(plan->tree().kind, "SelectStmt InsertStmt UpdateStmt DeleteStmt CopyStmt"))
    return plan;
  on_large_stack(0, [&] {
    try {
      Binder(context, *plan,
             std::span(literals).first(plan->parsed->sql == sql ? literals.size() : 0))
          .bind_statement();
    } catch (const SqlError& error) {
      plan->error = error;
    }
  });
  return plan;
}

struct RunningPlan {
  RunningPlan(Context& its_context, const Plan& plan) : context(its_context) {
    context.running.push_back(&plan);
  }
  ~RunningPlan() { context.running.pop_back(); }
  Context& context;
};

void handle_events(Context& context, RowEvents& events) {
  for (std::size_t next = 0; next < events.size(); ++next) {
    const RowEvent event = std::move(events[next]);
    enforce_foreign_keys(context, event, events);
    for (const auto& trigger : event.rules->triggers) {
      if (!trigger.is_before)
        fire_trigger(context, trigger, *event.rules, event.before.get(), event.after.get());
    }
  }
}

}  // namespace

Statement::Statement(Context& context, std::string_view sql, const Signature& signature)
    : context_(context), sql_(sql), signature_(signature) {
  find_plan();
}

void Statement::find_plan() {
  context_.refresh();
  auto& plans = context_.plans;
  const auto is_cached = [&](std::string_view shape) {
    const auto found = plans.find(shape);
    if (found == plans.end()) return false;
    const auto fits = [](const std::string& fixed, const SqlToken& token) {
      return fixed.empty() || fixed == token.text;
    };
    for (const auto& plan : found->second) {
      if (plan->signature != signature_ ||
          !std::ranges::equal(plan->fixed_literals, literals_, fits))
        continue;
      plan_ = plan;
      return true;
    }
    return false;
  };
  literals_.clear();
  if (is_cached(sql_)) return;
  const auto shape = without_literals(sql_, literals_);
  if (is_cached(shape)) return;
  constexpr std::size_t steps_per_byte = 20;
  constexpr std::size_t most_texts = 256;
  constexpr std::size_t most_variants = 16;
  constexpr std::size_t longest_text = 16384;
  if (context_.nesting > 0) context_.spend(steps_per_byte * sql_.size());
  plan_ = make_plan(context_, sql_, signature_, literals_);
  if (plan_->error || shape.size() > longest_text) return;
  if (plans.size() == most_texts) plans.clear();
  auto& variants = plans[shape];
  if (variants.size() == most_variants) variants.erase(variants.begin());
  variants.push_back(plan_);
}

void Statement::lock_tables() {
  Backend& backend = context_.backend;
  // PG-TXN-3: the transaction's snapshot dates from before any wait.
  if (!plan_->tables.empty() && backend.isolation() >= Isolation::repeatable_read)
    backend.snapshot();
  while (true) {
    for (const auto& [table, mode] : plan_->tables) must(backend.lock_table(*table, mode));
    if (backend.catalog().version() == plan_->catalog_version) break;
    find_plan();
  }
  if (plan_->error) raise_error(*plan_->error);
}

StatementResult Statement::describe() const {
  if (plan_->select) return {.returns_rows = true, .columns = plan_->select->columns};
  if (plan_->change) {
    const auto& columns = plan_->change->returning.columns;
    return {.returns_rows = !columns.empty(), .columns = columns};
  }
  if (plan_->tree().kind != "VariableShowStmt") return {};
  return {.returns_rows = true, .columns = {{plan_->tree()["name"].string(), {TypeKind::text}}}};
}

Row Statement::read_literals() const {
  Row values;
  values.reserve(plan_->literals.size());
  for (const auto& literal : plan_->literals) {
    const SqlToken& token = literals_[literal.token];
    if (token.kind == TokenKind::string) {
      values.push_back(context_.convert(Value::of_text(token.value()), {}, literal.type,
                                        CastContext::assignment));
    } else if (token.kind == TokenKind::integer) {
      const auto number = *parse_number<std::int64_t>(token.text);
      values.push_back(Value::of_integer(literal.is_negated ? -number : number));
    } else {
      values.push_back(
          must(number_literal((literal.is_negated ? "-" : "") + std::string(token.text))).value);
    }
  }
  return values;
}

void Statement::execute(const Row& parameters, RowEvents& events, bool sees_latest,
                        StatementResult& result) {
  if (parameters.size() < plan_->parameters.size())
    raise_error("42P02", "there is no parameter ${}", std::to_string(plan_->parameters.size()));
  Row typed;
  for (std::size_t at = 0; at < signature_.types.size(); ++at) {
    if (signature_.types[at].kind == plan_->parameters[at].kind || parameters[at].is_null())
      continue;
    if (typed.empty()) typed = parameters;
    typed[at] = context_.convert(parameters[at], {}, plan_->parameters[at], CastContext::implicit);
  }
  Run run{context_, typed.empty() ? parameters : typed, events, read_literals()};
  if (!plan_->writes.empty()) must(context_.backend.check_writable(plan_->writes));
  run.rows.resize(plan_->slots);
  if (snapshot != nullptr) {
    if (!plan_->writes.empty())
      raise_error("0A000", "{} is not allowed in a non-volatile function", plan_->writes);
    run.snapshot = *snapshot;
  } else if (!signature_.table) {
    run.snapshot = sees_latest ? context_.backend.latest_snapshot() : context_.backend.snapshot();
  }
  if (plan_->select) {
    result.rows = run_select(*plan_->select, run);
    result.row_count = result.rows.size();
    result.tag = "SELECT ";
  } else {
    run_change(*plan_->change, run, result);
    if (result.row_count > 0) raise_injected_error(context_.backend);
    result.tag = plan_->change->is_copy ? "COPY" : plan_->writes;
    result.tag += plan_->writes == "INSERT" ? " 0 " : " ";
  }
  result.tag += std::to_string(result.row_count);
  for (const auto& relation : plan_->side_effects) cached_rows(relation, run);
}

StatementResult Statement::run(const Row& parameters, RowEvents* outer_events) {
  const Nesting nesting(context_, Nesting::statement);
  context_.spend(20);
  lock_tables();
  StatementResult result = describe();
  if (plan_->select || plan_->change) {
    const RunningPlan running(context_, *plan_);
    RowEvents events;
    execute(parameters, outer_events != nullptr ? *outer_events : events, outer_events != nullptr,
            result);
    handle_events(context_, events);
  } else {
    const auto& parsed = *plan_->parsed;
    run_command({context_, plan_->tree(),
                 std::string_view(parsed.sql).substr(0, parsed.statements[0].end), result});
  }
  return result;
}

StatementResult run_sql(Context& context, std::string_view sql, const Signature& signature,
                        const Row& parameters, const Snapshot* snapshot) {
  Statement statement(context, sql, signature);
  statement.snapshot = snapshot;
  const auto& parsed = *statement.plan().parsed;
  if (parsed.statements.size() == 1) return statement.run(parameters);
  StatementResult last;
  for (const auto& each : parsed.statements)
    last = run_sql(context, parsed.text_of(each), signature, parameters, snapshot);
  return last;
}

PlanPointer plan_sql(Context& context, std::string_view sql, const Signature& signature) {
  context.refresh();
  auto plan = make_plan(context, sql, signature, {});
  if (plan->error) raise_error(*plan->error);
  return plan;
}

}  // namespace logquake::postgres::execution
