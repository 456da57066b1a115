#include "models/connect/data/avro_types.h"

#include <algorithm>
#include <array>
#include <deque>
#include <set>
#include <utility>

#include "models/connect/data/limits.h"
#include "sim/base/ascii.h"
#include "sim/base/format.h"

namespace logquake::connect {
namespace {

/// In the order of AvroType::Kind.
constexpr auto avro_kind_names =
    std::to_array<std::string_view>({"null", "boolean", "int", "long", "float", "double", "bytes",
                                     "string", "array", "map", "record", "enum", "fixed", "union"});

class AvroGraph {
 public:
  explicit AvroGraph(Json json) : json_(std::move(json)) {}

  /// Depth first, the order in which names are defined; without recursion, since task stacks are small.
  Result<const AvroType*> parse() {
    pending_.push_back({&json_, {}, &root_});
    for (std::size_t done = 0; !pending_.empty(); ++done) {
      if (done + pending_.size() > most_avro_types)
        return data_error(
            format("A schema of more than {} types is not modelled", most_avro_types));
      const Pending next = pending_.back();
      pending_.pop_back();
      const auto older = std::ssize(pending_);
      auto type = declare(next.json, next.space);
      if (!type) return type;
      *next.slot = *type;
      std::reverse(pending_.begin() + older, pending_.end());
    }
    for (AvroType& type : types_) {
      if (auto linked = link(type); !linked) return linked.error();
    }
    return root_;
  }

 private:
  using Kind = AvroType::Kind;
  struct Pending {
    const Json* json;
    std::string_view space;
    const AvroType** slot;
  };

  static std::string qualified(const std::string& name, std::string_view space) {
    return space.empty() || name.find('.') != std::string::npos ? name
                                                                : format("{}.{}", space, name);
  }

  static std::vector<std::string> texts_in(const Json& json, std::string_view member) {
    std::vector<std::string> texts;
    const Json* list = json.find(member);
    if (list == nullptr || list->array() == nullptr) return texts;
    for (const Json& each : *list->array())
      texts.push_back(each.text() == nullptr ? "" : *each.text());
    return texts;
  }

  /// Its inner types are left pending.
  Result<const AvroType*> declare(const Json* json, std::string_view space) {
    if (json == nullptr) return data_error("A field, an array or a map has no type");
    if (json->array() != nullptr) return declare_union(*json, space);
    const std::string word = json->text() != nullptr ? *json->text() : text_member(*json, "type");
    const auto kind =
        static_cast<Kind>(std::ranges::find(avro_kind_names, word == "error" ? "record" : word) -
                          avro_kind_names.begin());
    if (kind > (json->text() != nullptr ? Kind::string : Kind::fixed)) {
      for (const std::string& name : {qualified(word, space), word}) {
        if (const auto known = named_.find(name); known != named_.end()) return known->second;
      }
      return data_error(format("Undefined name: \"{}\"", word));
    }
    AvroType& type = types_.emplace_back(AvroType{kind, json});
    if (kind >= Kind::record) {
      if (auto defined = define(type, space); !defined) return defined.error();
    } else if (kind >= Kind::array) {
      pending_.push_back({json->find(kind == Kind::array ? "items" : "values"), space,
                          &type.members.emplace_back()});
    }
    return &std::as_const(type);
  }

  const AvroType* declare_union(const Json& json, std::string_view space) {
    AvroType& type = types_.emplace_back(AvroType{Kind::choice, &json});
    type.members.reserve(json.array()->size());  // keeps the slots in place
    for (const Json& each : *json.array())
      pending_.push_back({&each, space, &type.members.emplace_back()});
    return &type;
  }

  static Status link(AvroType& type) {
    for (const AvroField& field : type.fields) {
      if (!type.field_types.emplace(field.name, field.type).second)
        return data_error(format("Duplicate field {} in record {}", field.name, type.name));
    }
    if (type.kind != Kind::choice) return {};
    std::set<std::string_view> seen;
    for (const AvroType* member : type.members) {
      if (member->kind == Kind::choice) return data_error("Nested union");
      const auto name = member->name.empty() ? member->kind_name() : std::string_view(member->name);
      if (!seen.insert(name).second) return data_error(format("Duplicate in union:{}", name));
    }
    return {};
  }

  Status define(AvroType& type, std::string_view outer) {
    constexpr std::size_t longest_name = 1'000;  // chosen: every inner type inherits the namespace
    const Json& json = *type.json;
    type.name = qualified(text_member(json, "name"), json.find("namespace") != nullptr
                                                         ? text_member(json, "namespace")
                                                         : std::string(outer));
    if (type.name.size() > longest_name)
      return data_error(format("A name of more than {} bytes is not modelled", longest_name));
    if (auto checked = check_avro_name(type.short_name()); !checked) return checked;
    if (!named_.emplace(type.name, &type).second) return data_error("Can't redefine: " + type.name);
    const auto dot = type.name.rfind('.');
    const auto space = std::string_view(type.name).substr(0, dot == std::string::npos ? 0 : dot);
    for (const std::string& alias : texts_in(json, "aliases")) {
      if (++aliases_ > most_avro_types) return data_error("Too many aliases of " + type.name);
      type.aliases.push_back(qualified(alias, space));
    }
    if (type.kind == Kind::record) return read_fields(type, space);
    if (type.kind == Kind::enumeration) return read_symbols(type);
    const Json* size = json.find("size");
    if (size == nullptr || size->integer() == nullptr || *size->integer() < 0)
      return data_error("Invalid or no size: " + type.name);
    type.size = *size->integer();
    return {};
  }

  Status read_fields(AvroType& type, std::string_view space) {
    const Json* fields = type.json->find("fields");
    if (fields == nullptr || fields->array() == nullptr)
      return data_error("Record has no fields: " + type.name);
    type.fields.reserve(fields->array()->size());  // keeps the slots in place
    for (const Json& field : *fields->array()) {
      const std::string name = text_member(field, "name");
      if (auto checked = check_avro_name(name); !checked) return checked;
      type.fields.push_back({name, nullptr, texts_in(field, "aliases"), field.find("default")});
      pending_.push_back({field.find("type"), space, &type.fields.back().type});
    }
    return {};
  }

  static Status read_symbols(AvroType& type) {
    const Json* symbols = type.json->find("symbols");
    if (symbols == nullptr || symbols->array() == nullptr)
      return data_error("Enum has no symbols: " + type.name);
    type.symbols = texts_in(*type.json, "symbols");
    std::set<std::string> seen;
    for (const std::string& symbol : type.symbols) {
      if (auto checked = check_avro_name(symbol); !checked) return checked;
      if (!seen.insert(symbol).second) return data_error("Duplicate enum symbol: " + symbol);
    }
    const std::string usual = text_member(*type.json, "default");
    if (usual.empty() || seen.contains(usual)) return {};
    return data_error(format("The Enum Default: {} is not in the enum symbol set", usual));
  }

  const Json json_;
  std::deque<AvroType> types_;  // a deque keeps their addresses
  std::map<std::string, const AvroType*> named_;
  std::vector<Pending> pending_;
  const AvroType* root_ = nullptr;
  std::size_t aliases_ = 0;
};

}  // namespace

std::string_view AvroType::kind_name() const {
  return avro_kind_names.at(static_cast<std::size_t>(kind));
}

Result<AvroSchema> parse_avro_schema(Json json) {
  const auto graph = std::make_shared<AvroGraph>(std::move(json));
  const auto root = graph->parse();
  if (!root) return root.error();
  return AvroSchema(graph, *root);
}

Status check_avro_name(const std::string& name) {
  const auto is_letter = [](char c) {
    return (to_lower(c) >= 'a' && to_lower(c) <= 'z') || c == '_' ||
           static_cast<unsigned char>(c) >= 0x80;
  };
  if (name.empty() || !is_letter(name.front()))
    return data_error("Illegal initial character: " + name);
  if (std::ranges::all_of(name, [&](char c) { return is_letter(c) || is_digit(c); })) return {};
  return data_error("Illegal character in: " + name);
}

}  // namespace logquake::connect
