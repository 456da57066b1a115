#include "app/service_test/samples/schema_example.h"

#include <algorithm>
#include <cmath>
#include <optional>

#include "app/service_test/samples/plausible_values.h"
#include "sim/base/contains.h"

namespace logquake::scenario::service_test::samples {

namespace {

std::optional<double> bound_of(const Json& schema, std::string_view name) {
  const auto& value = member(schema, name);
  if (value.integer() != nullptr) return static_cast<double>(*value.integer());
  return value.number() != nullptr ? std::optional(*value.number()) : std::nullopt;
}

std::size_t size_of(const Json& schema, std::string_view name, double otherwise) {
  return static_cast<std::size_t>(
      std::clamp(bound_of(schema, name).value_or(otherwise), 0.0, 1000.0));
}

std::string type_of(const Json& schema) {
  for (const auto& type : elements(member(schema, "type"))) {
    if (!type.is_null() && plain(type) != "null") return plain(type);
  }
  if (schema.find("properties") != nullptr) return "object";
  return schema.find("items") != nullptr ? "array" : text_member(schema, "type");
}

Json number_within(const Json& schema, const std::string& name, bool is_integer) {
  constexpr double far = 1e15;
  const auto low =
      bound_of(schema, "exclusiveMinimum").value_or(bound_of(schema, "minimum").value_or(-far));
  const auto high =
      bound_of(schema, "exclusiveMaximum").value_or(bound_of(schema, "maximum").value_or(far));
  const auto excludes = [&](std::string_view key) {
    return bound_of(schema, key) || member(schema, key) == Json(true);
  };
  auto step = bound_of(schema, "multipleOf").value_or(1);
  if (step < 1e-9 || (is_integer && step < 1)) step = 1;
  const auto first =
      excludes("exclusiveMinimum") ? std::floor(low / step) + 1 : std::ceil(low / step);
  const auto last =
      excludes("exclusiveMaximum") ? std::ceil(high / step) - 1 : std::floor(high / step);
  const auto wanted = std::ceil(static_cast<double>(number_for_name(name)) / step);
  const auto value = first > last ? low / 2 + high / 2 : std::clamp(wanted, first, last) * step;
  return value == std::floor(value) && std::abs(value) <= far
             ? Json(static_cast<std::int64_t>(value))
             : Json(value);
}

Json text_within(const Json& schema, const std::string& name) {
  auto text =
      text_for_name(text_member(schema, "format")).value_or(text_for_name(name).value_or("sample"));
  if (has_match(name, "(?i)birth|^dob$")) text = replaced(text, "2030", "1990");
  const auto shortest = size_of(schema, "minLength", 0);
  text.resize(std::min(std::max(text.size(), shortest), size_of(schema, "maxLength", 1000)), 'a');
  return text_matching(text_member(schema, "pattern"), text, shortest);
}

/// A value of the same form that differs for each `step` above zero.
Json another(Json value, std::size_t step) {
  if (const auto* number = value.integer()) return *number + static_cast<std::int64_t>(step);
  if (const auto* number = value.number()) return *number + static_cast<double>(step);
  if (const auto* text = value.text()) {
    const auto digits = std::to_string(step + 1);
    const auto end = std::min(text->find('@'), text->size());
    return text->substr(0, end - std::min(end, digits.size())) + digits + text->substr(end);
  }
  if (!members(value).empty())
    value.object()->front().value = another(members(value)[0].value, step);
  return value;
}

class SchemaExample {
 public:
  explicit SchemaExample(const Json& document) : document_(document) {}

  const Json& example_in(const Json& holder) const {
    const auto& examples = member(holder, "examples");
    if (!elements(examples).empty()) return elements(examples)[0];
    if (!members(examples).empty())
      return member(resolved(document_, members(examples)[0].value), "value");
    return member(holder, holder.find("example") != nullptr ? "example" : "x-example");
  }

  /// `given`, unless it is null, is adapted to the schema. Nothing for a read-only value, a
  /// schema within itself, or beyond the limits.
  std::optional<Json> of(const Json& schema, const std::string& name, const Json& given) {
    const auto open = open_.size();
    Json merged = Json::Object();
    std::optional<Json> value;
    if (!merge(schema, merged)) {
      if (!given.is_null()) value = given;
    } else if (member(merged, "readOnly") != Json(true)) {
      value = generate(merged, name, given.is_null() ? stated_in(merged) : given);
    }
    open_.resize(open);
    return value;
  }

 private:
  const Json& stated_in(const Json& schema) const {
    if (const auto* constant = schema.find("const")) return *constant;
    const auto& allowed = elements(member(schema, "enum"));
    for (const auto* value : {&example_in(schema), &member(schema, "default")}) {
      const auto text = plain(*value);
      if (!text.empty() && text != "[]" && text != "{}" &&
          (allowed.empty() || contains(allowed, *value)))
        return *value;
    }
    const auto first = std::ranges::find_if_not(allowed, &Json::is_null);
    return first != allowed.end() ? *first : member(schema, "const");
  }

  /// Collects the keywords of $ref, allOf and the first usable alternative. The outer ones win.
  bool merge(const Json& schema, Json& merged) {
    // Chosen: enough for any request, and little enough for a fiber's stack.
    if (contains(open_, &schema) || open_.size() > 32 || ++steps_ > 3000) return false;
    open_.push_back(&schema);
    for (const auto& [key, value] : members(schema)) {
      auto all = member(merged, key);
      if (all.is_null()) {
        all = value;
      } else if (key == "required" && all.array() != nullptr) {
        for (const auto& name : elements(value)) all.array()->push_back(name);
      } else if (key == "properties" && all.object() != nullptr) {
        for (const auto& [name, property] : members(value)) {
          const auto* earlier = all.find(name);
          if (earlier == nullptr) {
            all.set(name, property);
          } else {
            all.set(name, Json::Object{{"allOf", Json::Array{*earlier, property}}});
          }
        }
      }
      merged.set(key, std::move(all));
    }
    if (const auto* reference = schema.find("$ref")) {
      merged.set("chosen",
                 merged.find("chosen") != nullptr ? member(merged, "chosen") : *reference);
      if (!merge(resolved(document_, schema), merged)) return false;
    }
    for (const auto& part : elements(member(schema, "allOf"))) {
      // A base schema can be open already, for the enclosing object or as the list of subtypes.
      const auto* base = &resolved(document_, part);
      if (elements(member(schema, "allOf")).size() > 1 && contains(open_, base)) {
        if (base->find("oneOf") != nullptr) continue;
        std::ranges::replace(open_, base, nullptr);
      }
      if (!merge(part, merged)) return false;
    }
    const auto& branches =
        elements(member(schema, schema.find("oneOf") != nullptr ? "oneOf" : "anyOf"));
    for (const auto& branch : branches) {
      if (type_of(branch) == "null") continue;
      auto attempt = merged;
      attempt.set("chosen", member(branch, "$ref"));
      if (!merge(branch, attempt)) continue;
      merged = std::move(attempt);
      return true;
    }
    return branches.empty();
  }

  Json generate(const Json& schema, const std::string& name, Json given) {
    const auto type = type_of(schema);
    // Annotations give all examples as strings, and YAML's scalars have no type here.
    if (given.text() != nullptr && !type.empty() && type != "string")
      given = connect::json_or_null(*given.text());
    if (type == "object" || (type.empty() && name.empty() && given.is_null()))
      return object(schema, given, name.empty());
    if (type == "array") return array(schema, name, given);
    if (!given.is_null()) return type == "string" ? Json(plain(given)) : given;
    if (type == "boolean") return !has_match(name, "(?i)fail|error|delete|disable|cancel|dry");
    if (type == "integer" || type == "number")
      return number_within(schema, name, type == "integer");
    return text_within(schema, name);
  }

  Json array(const Json& schema, const std::string& name, const Json& given) {
    const auto& tuple = elements(member(schema, "prefixItems"));
    auto examples = elements(given);
    if (examples.empty())
      examples.resize(
          std::min(std::max({size_of(schema, "minItems", 1), tuple.size(), std::size_t{1}}),
                   size_of(schema, "maxItems", 1000)));
    Json::Array items;
    for (std::size_t at = 0; at < examples.size(); ++at) {
      if (auto item =
              of(at < tuple.size() ? tuple[at] : member(schema, "items"), name, examples[at]))
        items.push_back(std::move(*item));
    }
    if (member(schema, "uniqueItems") != Json(true)) return items;
    const auto& allowed = elements(member(resolved(document_, member(schema, "items")), "enum"));
    for (std::size_t at = 1; at < items.size() && given.is_null() && tuple.empty(); ++at)
      items[at] = at < allowed.size() ? allowed[at] : another(items[0], at);
    return items;
  }

  /// The value of the discriminator that names the alternative which merge() chose.
  static std::string subtype_of(const Json& schema) {
    const auto chosen = text_member(schema, "chosen");
    for (const auto& [tag, target] : members(member(member(schema, "discriminator"), "mapping"))) {
      if (plain(target) == chosen) return tag;
    }
    return chosen.substr(chosen.rfind('/') + 1);
  }

  Json object(const Json& schema, const Json& given, bool is_top) {
    const auto& properties = member(schema, "properties");
    Json result = Json::Object();
    for (const auto& [name, property] : members(properties)) {
      const bool is_required = contains(elements(member(schema, "required")), Json(name));
      auto example = member(given, name);
      if (!is_required && given.object() != nullptr && example.is_null()) continue;
      if (example.is_null() && stated_in(property).is_null() &&
          name == text_member(member(schema, "discriminator"), "propertyName"))
        example = subtype_of(schema);
      const auto value = of(property, name, example);
      // With an id, many services update a row instead of adding one.
      if (value && is_top && name == "id" && !is_required && value->integer() != nullptr) continue;
      if (value)
        result.set(name, *value);
      else if (is_required && property.find("anyOf") != nullptr &&
               property.find("readOnly") == nullptr)
        result.set(name, nullptr);
    }
    for (const auto& [name, value] : members(given)) {
      if (properties.find(name) == nullptr) result.set(name, value);
    }
    // A free-form object needs a field that can carry a marker.
    const auto& others = member(schema, "additionalProperties");
    if (members(properties).empty() && given.is_null() && others != Json(false)) {
      const Json any = Json::Object();
      if (const auto value = of(others.is_null() ? any : others, "message", {}))
        result.set("message", *value);
    }
    return result;
  }

  const Json& document_;
  std::vector<const Json*> open_;
  int steps_ = 0;
};

}  // namespace

const Json& resolved(const Json& document, const Json& value) {
  const auto* target = &value;
  for (int hops = 0; hops < 8 && target->find("$ref") != nullptr; ++hops) {
    const auto reference = text_member(*target, "$ref");
    target = &document;
    for (const auto& step :
         all_matches(reference.substr(reference.starts_with('#') ? 1 : 0), "[^/]+"))
      target = &member(
          *target, replaced(replaced(replaced(step.groups[0], "%20", " "), "~1", "/"), "~0", "~"));
  }
  return *target;
}

Json example_for(const Json& document, const Json& holder, const std::string& name) {
  SchemaExample example(document);
  const auto* schema = holder.find("schema");
  return example.of(schema != nullptr ? *schema : holder, name, example.example_in(holder))
      .value_or(Json());
}

}  // namespace logquake::scenario::service_test::samples
