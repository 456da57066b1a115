#include "models/postgres/values/type.h"

#include <algorithm>
#include <array>

#include "sim/base/built_once.h"
#include "sim/base/format.h"

namespace logquake::postgres {
namespace {

struct BuiltinType {
  std::string_view name;
  Oid oid = 0;
  Oid array_oid = 0;
  std::int16_t length = -1;
  std::string_view sql_name{};  // where it differs
};

// In the order of TypeKind; then the types that are kept as text.
constexpr auto builtin_table = std::to_array<BuiltinType>({
    {"unknown", 705, 0, -2},
    {"bool", 16, 1000, 1, "boolean"},
    {"int2", 21, 1005, 2, "smallint"},
    {"int4", 23, 1007, 4, "integer"},
    {"int8", 20, 1016, 8, "bigint"},
    {"numeric", 1700, 1231},
    {"float4", 700, 1021, 4, "real"},
    {"float8", 701, 1022, 8, "double precision"},
    {"oid", 26, 1028, 4},
    {"text", 25, 1009},
    {"varchar", 1043, 1015, -1, "character varying"},
    {"bpchar", 1042, 1014, -1, "character"},
    {"name", 19, 1003, 64},
    {"bytea", 17, 1001},
    {"date", 1082, 1182, 4},
    {"time", 1083, 1183, 8, "time without time zone"},
    {"timestamp", 1114, 1115, 8, "timestamp without time zone"},
    {"timestamptz", 1184, 1185, 8, "timestamp with time zone"},
    {"interval", 1186, 1187, 16},
    {"uuid", 2950, 2951, 16},
    {"json", 114, 199},
    {"jsonb", 3802, 3807},
    {"regclass", 2205, 2210, 4},
    {"void", 2278, 0, 4},
    {"char", 18, 1002, 1},
    {"regproc", 24, 1008, 4},
    {"xid", 28, 1011, 4},
    {"xml", 142, 143},
    {"point", 600, 1017, 16},
    {"path", 602, 1019},
    {"box", 603, 1020, 32},
    {"polygon", 604, 1027},
    {"line", 628, 629, 24},
    {"cidr", 650, 651},
    {"circle", 718, 719, 24},
    {"money", 790, 791, 8},
    {"macaddr", 829, 1040, 6},
    {"inet", 869, 1041},
    {"timetz", 1266, 1270, 12, "time with time zone"},
    {"bit", 1560, 1561},
    {"varbit", 1562, 1563, -1, "bit varying"},
    {"regtype", 2206, 2211, 4},
    {"pg_lsn", 3220, 3221, 8},
    {"tsvector", 3614, 3643},
    {"int4range", 3904, 3905},
    {"numrange", 3906, 3907},
    {"tsrange", 3908, 3909},
    {"tstzrange", 3910, 3911},
    {"daterange", 3912, 3913},
    {"int8range", 3926, 3927},
    // Extensions have no fixed OIDs. These lie below the first one of a user's object.
    {"geometry", 16000, 16001},
    {"geography", 16002, 16003},
    {"hstore", 16004, 16005},
    {"citext", 16006, 16007},
    {"ltree", 16008, 16009},
    {"vector", 16010, 16011},
});

const BuiltinType& builtin_entry(const Type& type) {
  if (!type.named) return builtin_table[static_cast<std::size_t>(type.kind)];
  static constexpr BuiltinType of_user{};
  const auto* found = std::ranges::find(builtin_table, type.named->oid, &BuiltinType::oid);
  return found == builtin_table.end() ? of_user : *found;
}

std::vector<Type> make_builtin_types() {
  std::vector<Type> types;
  for (const auto& entry : builtin_table) {
    Type type{static_cast<TypeKind>(types.size())};
    if (type.kind > TypeKind::void_type) {
      type.kind = TypeKind::other;
      type.named = std::make_shared<NamedType>(
          NamedType{entry.oid, entry.array_oid, entry.oid < 16000 ? "pg_catalog" : "public",
                    std::string(entry.name)});
    }
    types.push_back(std::move(type));
  }
  return types;
}

}  // namespace

bool Type::operator==(const Type& other) const {
  return same_type(*this, other) && length == other.length && scale == other.scale;
}

bool same_type(const Type& a, const Type& b) {
  return a.kind == b.kind && a.is_array == b.is_array && (!a.named || oid_of(a) == oid_of(b));
}

bool is_integer(const Type& type) { return is_number(type) && type.kind <= TypeKind::int8; }

bool is_number(const Type& type) {
  return !type.is_array && type.kind >= TypeKind::int2 && type.kind <= TypeKind::float8;
}

bool is_string(const Type& type) {
  return !type.is_array && type.kind >= TypeKind::text && type.kind <= TypeKind::name;
}

std::span<const Type> builtin_types() { return built_once<make_builtin_types>(); }

std::optional<Type> builtin_type(std::string_view name) {
  const bool is_array = name.starts_with('_');
  if (is_array) name.remove_prefix(1);
  if (name == "int") name = "int4";
  if (name == "xid8") name = "int8";  // as pg_current_xact_id() returns it
  if (name == "decimal") name = "numeric";
  for (std::size_t i = 0; i < builtin_table.size() && !name.empty(); ++i) {
    if (builtin_table[i].name == name || builtin_table[i].sql_name == name)
      return is_array ? builtin_types()[i].array() : builtin_types()[i];
  }
  return std::nullopt;
}

std::optional<Type> builtin_type_with_oid(Oid oid) {
  for (std::size_t i = 0; i < builtin_table.size() && oid != 0; ++i) {
    if (builtin_table[i].oid == oid) return builtin_types()[i];
    if (builtin_table[i].array_oid == oid) return builtin_types()[i].array();
  }
  return std::nullopt;
}

SqlResult<Type> with_modifiers(Type type, std::span<const std::int32_t> modifiers) {
  if (modifiers.empty()) return type;
  const std::int32_t first = modifiers[0];
  switch (type.kind) {
    case TypeKind::other:
      if (type.named->name == "timetz") type.scale = std::clamp(first, 0, 6);
      if (type.named->name == "bit" || type.named->name == "varbit") type.length = first;
      return type;
    case TypeKind::varchar:
    case TypeKind::bpchar:
      if (first < 1 || first > 10'485'760)
        return sql_error(
            "22023",
            format("length for type {} {}", type.kind == TypeKind::bpchar ? "char" : "varchar",
                   first < 1 ? "must be at least 1" : "cannot exceed 10485760"));
      type.length = first;
      return type;
    case TypeKind::numeric:
      if (first < 1 || first > 1000)
        return sql_error("22023", format("NUMERIC precision {} must be between 1 and 1000", first));
      type.length = first;
      type.scale = modifiers.size() > 1 ? modifiers[1] : 0;
      if (type.scale < 0 || type.scale > first)
        return unsupported("a numeric scale below 0 or above the precision");
      return type;
    case TypeKind::interval:
      if (first != 0x7fff)
        return unsupported("interval fields, as in INTERVAL '1' DAY; write INTERVAL '1 day'");
      [[fallthrough]];
    case TypeKind::time:
    case TypeKind::timestamp:
    case TypeKind::timestamptz:
      type.scale = std::clamp(modifiers.back(), 0, 6);
      return type;
    default:
      return sql_error("42601",
                       format("type modifier is not allowed for type \"{}\"", native_name(type)));
  }
}

Oid oid_of(const Type& type) {
  if (type.named) return type.is_array ? type.named->array_oid : type.named->oid;
  return type.is_array ? builtin_entry(type).array_oid : builtin_entry(type).oid;
}

std::int32_t typmod_of(const Type& type) {
  if (type.kind == TypeKind::interval) return 0x7fff0000 | type.scale;
  if (type.length < 0) return type.scale;
  if (type.kind == TypeKind::other) return type.length;
  return (type.kind == TypeKind::numeric ? type.length << 16 | type.scale : type.length) + 4;
}

std::int16_t storage_length(const Type& type) {
  if (type.is(TypeKind::enumeration)) return 4;
  if (type.is_array) return -1;
  return builtin_entry(type).length;
}

std::string native_name(const Type& type) {
  std::string name = type.is_array ? "_" : "";
  name += type.named ? std::string_view(type.named->name) : builtin_entry(type).name;
  return name;
}

std::string sql_name(const Type& type) {
  if (type.is_array) return sql_name(type.element()) + "[]";
  if (builtin_entry(type).sql_name.empty()) return native_name(type);
  return std::string(builtin_entry(type).sql_name);
}

std::string to_string(const Type& type) {
  if (type.is_array) return to_string(type.element()) + "[]";
  std::string name = sql_name(type);
  if (type.length >= 0 && type.scale >= 0)
    return format("{}({},{})", name, type.length, type.scale);
  if (type.length >= 0) return format("{}({})", name, type.length);
  if (type.scale >= 0)
    name.insert(std::min(name.find(' '), name.size()), format("({})", type.scale));
  return name;
}

}  // namespace logquake::postgres
