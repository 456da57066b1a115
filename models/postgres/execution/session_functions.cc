// Functions that need the session: clocks, settings, sequences, advisory locks and object names.
#include <algorithm>

#include "models/postgres/catalog/catalog_rows.h"
#include "models/postgres/execution/binder.h"
#include "models/postgres/storage/engine.h"
#include "sim/base/ascii.h"
#include "sim/base/format.h"

namespace logquake::postgres::execution {
namespace {

Value random_uuid(Context& context, Row&) {
  const std::uint64_t high = context.backend.engine().random();
  const std::uint64_t low = context.backend.engine().random();
  return Value::of_text(format("{:08x}-{:04x}-4{:03x}-{:04x}-{:012x}", high >> 32,
                               high >> 16 & 0xffff, high & 0xfff, 0x8000 | low >> 50,
                               low & 0xffff'ffff'ffff));
}

Value random_fraction(Context& context, Row&) {
  return Value::of_real(static_cast<double>(context.backend.engine().random() >> 11) * 0x1p-53);
}

Value sleep_seconds(Context& context, Row& values) {
  const double seconds = values[0].real() > 0 ? std::min(values[0].real(), 1e9) : 0;
  must(context.backend.sleep(Duration(static_cast<std::int64_t>(seconds * 1e9))));
  return Value::of_text("");
}

Value current_setting(Context& context, Row& values) {
  auto text = context.backend.show(values[0].text());
  return !text && values.size() == 2 && values[1].boolean() ? Value()
                                                            : Value::of_text(must(std::move(text)));
}

Value set_config(Context& context, Row& values) {
  must(context.backend.set(values[0].text(), values[1].text(), values[2].boolean()));
  return current_setting(context, values);
}

Value current_schemas(Context& context, Row& values) {
  Row names;
  if (!values.empty() && values[0].boolean()) names.push_back(Value::of_text("pg_catalog"));
  for (const auto& schema : context.search_path()) names.push_back(Value::of_text(schema));
  return !values.empty() ? Value::of_array(names) : names.empty() ? Value() : names[0];
}

ObjectPointer find_relation(const Context& context, const QualifiedName& name) {
  const auto table = context.find(ObjectKind::table, name);
  return table ? table : context.find(ObjectKind::sequence, name);
}

bool is_on_search_path(const Context& context, const CatalogObject& object) {
  const auto found = context.find(object.kind, {"", object.name});
  return found && found->oid == object.oid;
}

Value relation_name(const Context& context, const CatalogObject& object) {
  return Value::of_text(is_on_search_path(context, object) ? quote_identifier(object.name)
                                                           : sql_reference(object));
}

Value to_regclass(Context& context, Row& values) {
  const auto name = QualifiedName::parse(values[0].text());
  const auto found = find_relation(context, name);
  return found ? relation_name(context, *found) : context.find_index(name) ? values[0] : Value();
}

std::optional<Type> type_named(const Context& context, const std::string& text) {
  const auto name = QualifiedName::parse(text);
  const auto defined = context.find<TypeDefinition>(name);
  return defined ? defined->type : builtin_type(name.name);
}

Value to_regtype(Context& context, Row& values) {
  if (const auto defined = context.find<TypeDefinition>(QualifiedName::parse(values[0].text())))
    return relation_name(context, *defined);
  const auto type = type_named(context, values[0].text());
  return type ? Value::of_text(sql_name(*type)) : Value();
}

ObjectPointer object_with_oid(const Context& context, Oid oid) {
  for (const auto& type : context.backend.catalog().all<TypeDefinition>(context.database())) {
    if (oid_of(type->type) == oid) return type;
  }
  return context.backend.catalog().object(oid);
}

/// As regclass prints it: the number, if nothing has that OID.
Value name_of_oid(const Context& context, Oid oid) {
  if (const auto object = object_with_oid(context, oid)) return relation_name(context, *object);
  for (const auto& table : context.tables()) {
    const std::size_t position = oid - member_oid(*table, 0);
    if (position >= table->indexes.size()) continue;
    const std::string name = quote_identifier(table->indexes[position].name);
    return Value::of_text(
        is_on_search_path(context, *table) ? name : quote_identifier(table->schema) + "." + name);
  }
  return Value::of_text(std::to_string(oid));
}

Value is_visible(Context& context, Row& values) {
  const auto object = object_with_oid(context, static_cast<Oid>(values[0].integer()));
  return Value::of_boolean(!object || is_on_search_path(context, *object));
}

Value format_type(Context& context, Row& values) {
  const auto oid = static_cast<Oid>(values[0].integer());
  auto type = builtin_type_with_oid(oid);
  if (!type) {
    const auto object = object_with_oid(context, oid);
    return object ? relation_name(context, *object) : Value::of_text("???");
  }
  if (const auto modifier = static_cast<std::int32_t>(values[1].integer()); modifier >= 0) {
    if (type->kind == TypeKind::numeric) {
      type->length = (modifier - 4) >> 16;
      type->scale = (modifier - 4) & 0xffff;
    } else if (is_string(type->element())) {
      type->length = modifier - 4;
    } else if (native_name(*type).ends_with("bit")) {
      type->length = modifier;
    } else {
      type->scale = modifier;
    }
  }
  return Value::of_text(to_string(*type));
}

Value serial_sequence(Context& context, Row& values) {
  const auto table = context.find<TableDefinition>(QualifiedName::parse(values[0].text()));
  if (!table) raise_error("42P01", R"(relation "{}" does not exist)", values[0].text());
  const auto sequence = context.backend.catalog().object(
      table->columns[column_position(*table, values[1].text())].sequence);
  return sequence ? Value::of_text(sql_reference(*sequence)) : Value();
}

Value last_value(Context& context, Row&) {
  if (context.last_sequence == 0)
    raise_error("55000", "lastval is not yet defined in this session");
  return Value::of_integer(context.sequence_values[context.last_sequence]);
}

Value advance_sequence(Context& context, const SequenceDefinition& sequence) {
  const std::int64_t value = must(context.backend.next_value(sequence));
  context.last_sequence = sequence.oid;
  return Value::of_integer(context.sequence_values[sequence.oid] = value);
}

// All are strict.
struct SessionFunction {
  std::string_view names;
  std::string_view types;  // of the result, then of the arguments
  Value (*body)(Context&, Row&);
  bool is_volatile = false;
};

constexpr SessionFunction session_functions[] = {
    {"now transaction_timestamp", "timestamptz",
     [](Context& context, Row&) { return timestamp_value(context.backend.transaction_start()); }},
    {"statement_timestamp", "timestamptz",
     [](Context& context, Row&) { return timestamp_value(context.backend.statement_start()); }},
    {"clock_timestamp", "timestamptz",
     [](Context& context, Row&) { return timestamp_value(context.backend.engine().now()); }, true},
    {"random", "float8", random_fraction, true},
    {"gen_random_uuid uuid_generate_v4", "uuid", random_uuid, true},
    {"pg_sleep", "void float8", sleep_seconds, true},
    {"current_setting", "text text", current_setting},
    {"current_setting", "text text bool", current_setting},
    {"set_config", "text text text bool", set_config, true},
    {"current_schema", "name", current_schemas},
    {"current_schemas", "_name bool", current_schemas},
    {"current_database current_catalog", "name",
     [](Context& context, Row&) { return Value::of_text(context.database()); }},
    {"current_user current_role user", "name",
     [](Context& context, Row&) { return Value::of_text(context.current_user()); }},
    {"session_user", "name",
     [](Context& context, Row&) { return Value::of_text(context.backend.login().user); }},
    {"version", "text",
     [](Context& context, Row&) {
       return Value::of_text("PostgreSQL " + must(context.backend.show("server_version")) +
                             " on logquake, 64-bit");
     }},
    {"to_regclass", "regclass text", to_regclass},
    {"to_regtype", "regtype text", to_regtype},
    {"pg_table_is_visible pg_type_is_visible", "bool oid", is_visible},
    {"pg_get_serial_sequence", "text text text", serial_sequence},
    {"format_type", "text oid int4", format_type},
    {"pg_get_expr", "text text oid", [](Context&, Row& values) { return values[0]; }},
    {"lastval", "int8", last_value, true},
    {"pg_advisory_unlock_all", "void",
     [](Context& context, Row&) {
       return context.backend.unlock_all_advisory(), Value::of_text("");
     },
     true},
    // LISTEN is refused, so there is nobody to notify.
    {"pg_notify", "void text text", [](Context&, Row&) { return Value::of_text(""); }},
};

Expr strict(const Type& type, Exprs arguments, std::function<Value(Context&, Row&)> function,
            bool is_volatile) {
  return native(
      type, std::move(arguments),
      [body = std::move(function)](Run& run, Row& values) {
        return std::ranges::any_of(values, &Value::is_null) ? Value() : body(run.context, values);
      },
      is_volatile);
}

}  // namespace

std::optional<Expr> Binder::session_function(std::string_view name, Exprs& arguments) {
  for (const auto& each : session_functions) {
    if (!is_one_of(name, each.names)) continue;
    std::vector<Type> types;
    for (auto word = token_at(each.types, 0); word; word = token_at(each.types, word.end()))
      types.push_back(*builtin_type(word.text));
    if (types.size() != arguments.size() + 1) continue;
    pass(name, arguments, {types.begin() + 1, types.end()});
    if (name == "format_type")
      arguments[1] = {
          Expr::Op::coalesce, types[2], {arguments[1], constant(Value::of_integer(-1), types[2])}};
    return strict(types[0], std::move(arguments), each.body, each.is_volatile);
  }
  if (is_one_of(name, "nextval currval setval"))
    return sequence_function(name, std::move(arguments));
  if (is_one_of(name.substr(0, name.size() - (name.ends_with("_shared") ? 7 : 0)),
                "pg_advisory_lock pg_advisory_xact_lock pg_try_advisory_lock "
                "pg_try_advisory_xact_lock pg_advisory_unlock")) {
    return advisory_function(name, std::move(arguments));
  }
  // Privileges are not checked: every role acts as a superuser.
  if (name == "pg_has_role" && (arguments.size() == 2 || arguments.size() == 3))
    return constant(Value::of_boolean(true), {TypeKind::boolean});
  if (name == "pg_typeof" && arguments.size() == 1) {
    const Type& type = arguments[0].type;
    const auto text =
        type.is(TypeKind::enumeration) ? quote_identifier(sql_name(type)) : sql_name(type);
    return constant(Value::of_text(text), *builtin_type("regtype"));
  }
  return std::nullopt;
}

Expr Binder::value_function(const Syntax& node) {
  const std::string name = output_name(node);
  Exprs none;
  if (auto found = session_function(name, none)) return *std::move(found);
  if (!is_one_of(name, "current_timestamp current_date localtime localtimestamp"))
    refuse_sql(upper_case(name));
  Type type{name == "current_date"     ? TypeKind::date
            : name == "localtime"      ? TypeKind::time
            : name == "localtimestamp" ? TypeKind::timestamp
                                       : TypeKind::timestamptz};
  type.scale = static_cast<std::int32_t>(std::min<std::int64_t>(node["typmod"].number(), 6));
  return coerce(*session_function("now", none), type, CastContext::explicit_cast);
}

// PG-TXN-9
Expr Binder::advisory_function(std::string_view name, Exprs arguments) {
  const auto has = [&](std::string_view part) { return name.find(part) != std::string_view::npos; };
  const AdvisoryLock kind{0, arguments.size() == 2, has("shared"), has("xact")};
  const bool tries = has("try");
  const bool unlocks = has("unlock");
  pass(name, arguments,
       kind.has_two_keys ? std::vector(2, Type{TypeKind::int4})
                         : std::vector(1, Type{TypeKind::int8}));
  return strict(
      {tries || unlocks ? TypeKind::boolean : TypeKind::void_type}, std::move(arguments),
      [=](Context& context, Row& keys) {
        AdvisoryLock lock = kind;
        lock.key = kind.has_two_keys ? keys[0].integer() << 32 | (keys[1].integer() & 0xffff'ffff)
                                     : keys[0].integer();
        if (unlocks) return Value::of_boolean(context.backend.unlock_advisory(lock));
        const bool is_locked =
            must(context.backend.lock_advisory(lock, tries ? LockWait::skip : LockWait::block));
        return tries ? Value::of_boolean(is_locked) : Value::of_text("");
      },
      true);
}

Expr Binder::next_value(const SequencePointer& sequence) {
  return native(
      {TypeKind::int8}, {},
      [sequence](Run& run, Row&) { return advance_sequence(run.context, *sequence); }, true);
}

// PG-WAL-9
Expr Binder::sequence_function(std::string_view name, Exprs arguments) {
  std::vector<Type> types{{TypeKind::regclass}, {TypeKind::int8}, {TypeKind::boolean}};
  types.resize(name != "setval" ? 1 : arguments.size() == 3 ? 3 : 2);
  pass(name, arguments, types);
  const bool advances = name == "nextval";
  if (advances && !arguments[0].value.is_null())
    return next_value(context_.sequence(QualifiedName::parse(arguments[0].value.text()), home_));
  return strict(
      {TypeKind::int8}, std::move(arguments),
      [advances, home = home_](Context& context, Row& values) {
        const auto sequence = context.sequence(QualifiedName::parse(values[0].text()), home);
        if (advances) return advance_sequence(context, *sequence);
        if (values.size() == 1) {
          if (!context.sequence_values.contains(sequence->oid))
            raise_error("55000", R"(currval of sequence "{}" is not yet defined in this session)",
                        sequence->name);
          return Value::of_integer(context.sequence_values[sequence->oid]);
        }
        const bool is_called = values.size() == 2 || values[2].boolean();

        must(context.backend.set_value(*sequence, values[1].integer(), is_called));
        if (is_called) context.sequence_values[sequence->oid] = values[1].integer();
        return values[1];
      },
      true);
}

std::optional<Expr> Binder::object_id_cast(Expr& expr, const Type& to) {
  const bool gives_oid = to.is(TypeKind::oid);
  if (!gives_oid && !expr.type.is(TypeKind::oid)) return std::nullopt;
  const auto kind = native_name(gives_oid ? expr.type : to);
  if (!is_one_of(kind, "regclass regtype")) return std::nullopt;
  return strict(
      to, list_of(std::move(expr)),
      [gives_oid, is_type = kind == "regtype"](Context& context, Row& values) {
        if (!gives_oid) {
          const auto oid = static_cast<Oid>(values[0].integer());
          if (const auto type = builtin_type_with_oid(oid); type && is_type)
            return Value::of_text(sql_name(*type));
          return name_of_oid(context, oid);
        }
        const auto& text = values[0].text();
        if (const auto type = type_named(context, text); type && is_type)
          return Value::of_integer(oid_of(*type));
        if (is_type) raise_error("42704", R"(type "{}" does not exist)", text);
        const auto object = find_relation(context, QualifiedName::parse(text));
        if (!object) raise_error("42P01", R"(relation "{}" does not exist)", text);
        return Value::of_integer(object->oid);
      },
      false);
}

}  // namespace logquake::postgres::execution
