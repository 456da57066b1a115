#include "models/postgres/execution/context.h"

#include "models/postgres/defects.h"
#include "models/postgres/storage/engine.h"
#include "sim/base/ascii.h"

namespace logquake::postgres::execution {

QualifiedName QualifiedName::of(const Syntax& node) {
  if (node["relname"]) return {node["schemaname"].string(), node["relname"].string()};
  if (node["names"]) return of(node["names"]);
  if (node["objname"]) return of(node["objname"]);
  if (node.size() == 0) return {"", node.string()};
  return {node.at(node.size() - 2).string(), node.last().string()};
}

QualifiedName QualifiedName::parse(std::string_view text) {
  QualifiedName parsed;
  bool quoted = false;
  for (std::size_t at = 0; at < text.size(); ++at) {
    if (text[at] == '"') {
      quoted = !quoted;
      if (quoted && at > 0 && text[at - 1] == '"') parsed.name += '"';
    } else if (text[at] == '.' && !quoted) {
      parsed.schema = std::exchange(parsed.name, {});
    } else {
      parsed.name += quoted ? text[at] : to_lower(text[at]);
    }
  }
  return parsed;
}

std::string sql_reference(const CatalogObject& object) {
  return quote_identifier(object.schema) + "." + quote_identifier(object.name);
}

std::size_t column_position(const TableDefinition& table, std::string_view name) {
  const auto position = table.find_column(name);
  if (!position)
    raise_error("42703", R"(column "{}" of relation "{}" does not exist)", name, table.name);
  return *position;
}

Context::Context(Backend& its_backend, SessionHooks its_hooks)
    : backend(its_backend), hooks(std::move(its_hooks)) {
  const Engine& engine = backend.engine();
  mistakes = {.no_recheck_after_wait = engine.has(no_recheck_after_wait),
              .error_keeps_transaction = engine.has(error_keeps_transaction)};
}

std::string Context::current_user() const {
  const auto role = backend.settings().text("role");
  return role.empty() || role == "none" ? backend.login().user : std::string(role);
}

void Context::refresh() {
  const Settings& settings = backend.settings();
  const auto path = settings.text("search_path");
  const auto zone = settings.text("timezone");
  const Catalog& catalog = backend.catalog();
  if (catalog.version() == catalog_version_ && path == search_path_text_ && zone == zone_text_)
    return;
  if (zone != zone_text_) zone_ = must(Zone::named(zone));
  catalog_version_ = catalog.version();
  search_path_text_ = path;
  zone_text_ = zone;
  plans.clear();
  search_path_.clear();
  for (auto& schema : parse_name_list(path)) {
    if (schema == "$user") schema = current_user();
    if (catalog.named(ObjectKind::schema, database(), "", schema)) search_path_.push_back(schema);
  }
}

ObjectPointer Context::find(ObjectKind kind, const QualifiedName& name,
                            std::string_view home) const {
  const Catalog& catalog = backend.catalog();
  if (kind == ObjectKind::database || kind == ObjectKind::role)
    return catalog.named(kind, "", "", name.name);
  const auto in = [&](std::string_view schema) {
    return catalog.named(kind, database(), schema, name.name);
  };
  if (!name.schema.empty() || kind == ObjectKind::schema || kind == ObjectKind::publication)
    return in(name.schema);
  if (!home.empty()) {
    if (auto found = in(home)) return found;
    if (auto found = in("public")) return found;
  }
  for (const auto& schema : search_path_) {
    if (auto found = in(schema)) return found;
  }
  return nullptr;
}

std::vector<TablePointer> Context::tables() const {
  return backend.catalog().all<TableDefinition>(database());
}

TablePointer Context::find_index(const QualifiedName& name) const {
  for (const auto& schema : name.schema.empty() ? search_path_ : std::vector{name.schema}) {
    for (const auto& table : tables()) {
      for (const auto& index : table->indexes) {
        if (index.name == name.name && table->schema == schema) return table;
      }
    }
  }
  return nullptr;
}

void Context::require_local(const Syntax& name) const {
  if (name["catalogname"] && name["catalogname"].text != database()) {
    raise_error("0A000", R"(cross-database references are not implemented: "{}.{}")",
                name["catalogname"].text, QualifiedName::of(name).text());
  }
}

void Context::require_schema(std::string_view name) const {
  if (!backend.catalog().named(ObjectKind::schema, database(), "", name))
    raise_error("3F000", R"(schema "{}" does not exist)", name);
}

TablePointer Context::table(const Syntax& name, std::string_view home) const {
  require_local(name);
  const auto wanted = QualifiedName::of(name);
  if (auto found = find<TableDefinition>(wanted, home)) return found;
  if (wanted.text().starts_with("pg_") || wanted.schema == "information_schema")
    refuse_sql("the system catalog " + wanted.text());
  raise_error("42P01", R"(relation "{}" does not exist)", wanted.text());
}

SequencePointer Context::sequence(const QualifiedName& name, std::string_view home) const {
  if (auto found = find<SequenceDefinition>(name, home)) return found;
  if (find(ObjectKind::table, name, home))
    raise_error("42809", R"("{}" is not a sequence)", name.name);
  raise_error("42P01", R"(relation "{}" does not exist)", name.text());
}

Type Context::type(const Syntax& type_name, std::string_view home, bool is_of_column) const {
  allow_only(type_name, "names typmods typemod arrayBounds");
  const auto name = QualifiedName::of(type_name);
  const auto defined = find<TypeDefinition>(name, home);
  if (defined && (!is_of_column || type_name["arrayBounds"]) &&
      find_token(defined->sql, 0, "check not"))
    refuse_sql("a domain with constraints, except as the type of a column");
  auto type = defined ? defined->type : builtin_type(name.name);
  if (!type && (name.name == "record" || find(ObjectKind::table, name, home)))
    refuse_sql("row types");
  if (!type) raise_error("42704", R"(type "{}" does not exist)", name.text());
  if (type_name["typmods"] &&
      (type->kind != TypeKind::other || type->named->schema == "pg_catalog")) {
    std::vector<std::int32_t> modifiers;
    for (const auto& each : type_name["typmods"]) {
      if (!each["ival"])
        raise_error("42601", "type modifiers must be simple constants or identifiers");
      modifiers.push_back(static_cast<std::int32_t>(each.number()));
    }
    type = must(with_modifiers(*type, modifiers));
  }
  return type_name["arrayBounds"] ? type->array() : *type;
}

Value Context::convert(Value value, const Type& from, const Type& to, CastContext how) const {
  const bool is_calendar =
      to.kind >= TypeKind::date && to.kind <= TypeKind::timestamptz && !to.is_array;
  if (is_calendar && value.form() == Value::Form::text && value.text().size() <= 5) {
    const auto word = lower_case(value.text());
    if (is_one_of(word, "now now() today")) {
      const Type between = word == "today" && !to.is(TypeKind::time) ? Type{TypeKind::date} : to;
      value = convert(timestamp_value(backend.transaction_start()), {TypeKind::timestamptz},
                      between, CastContext::assignment);
      return convert(std::move(value), between, to, CastContext::assignment);
    }
  }
  return must(cast(std::move(value), from, to, how, zone_));
}

void Context::notice(std::string severity, std::string sqlstate, std::string message) {
  constexpr std::size_t most = 1000;  // some clients never ask for them
  if (notices.size() < most)
    notices.push_back({std::move(severity), std::move(sqlstate), std::move(message)});
}

void Context::skip(std::string_view what) const {
  if (hooks.skipped) hooks.skipped(what);
}

void Context::spend(std::uint64_t steps) {
  if ((steps_ += steps) > 50'000'000) refuse_sql("statements that take more than 50 million steps");
}

void Context::hold(const Row& row) {
  constexpr std::uint64_t per_value = 48;
  held_bytes_ += per_value * (row.size() + 2);
  for (const Value& value : row) {
    if (value.form() == Value::Form::text) held_bytes_ += value.text().size();
    if (value.form() == Value::Form::array) hold(value.elements());
  }
  if (held_bytes_ > 512U << 20) refuse_sql("statements that produce more than 512 MiB of rows");
}

void Nesting::too_deep() {
  raise_error(
      sql_error("54001", "stack depth limit exceeded",
                "logquake allows fewer nested expressions, joins and calls than PostgreSQL."));
}

}  // namespace logquake::postgres::execution
