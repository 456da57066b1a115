#include "app/service_test/samples/schema_example.h"

#include "sim/base/contains.h"

namespace logquake::scenario::service_test::samples {
namespace {

class WrittenExample {
 public:
  explicit WrittenExample(const Json& document) : document_(document) {}

  Json of(const Json& reference, int depth = 0) {
    // Chosen: enough for any request. A schema may contain itself.
    if (depth > 12 || ++steps_ > 3000) return {};
    const auto& holder = resolved(document_, reference);
    if (const auto& stated = stated_in(reference); !stated.is_null()) return stated;
    if (const auto& stated = stated_in(holder); !stated.is_null()) return stated;
    if (const auto* schema = holder.find("schema")) return of(*schema, depth + 1);
    if (const auto* items = holder.find("items")) {
      auto item = of(*items, depth + 1);
      return item.is_null() ? item : Json(Json::Array{std::move(item)});
    }
    return of_properties(holder, depth + 1);
  }

 private:
  const Json& stated_in(const Json& holder) const {
    const auto& examples = member(holder, "examples");
    if (!elements(examples).empty()) return elements(examples)[0];
    if (!members(examples).empty())
      return member(resolved(document_, members(examples)[0].value), "value");
    return member(holder, holder.find("example") != nullptr ? "example" : "x-example");
  }

  /// Each required property must have an example. The others are left out without one.
  Json of_properties(const Json& schema, int depth) {
    Json object = Json::Object();
    for (const auto& [name, property] : members(member(schema, "properties"))) {
      if (member(property, "readOnly") == Json(true)) continue;
      auto value = of(property, depth);
      if (value.is_null() && contains(elements(member(schema, "required")), Json(name))) return {};
      // Annotations give all examples as strings.
      if (value.text() != nullptr && has_match(text_member(property, "type"), "int|num|bool"))
        value = connect::json_or_null(*value.text());
      if (!value.is_null()) object.set(name, std::move(value));
    }
    return members(object).empty() ? Json() : object;
  }

  const Json& document_;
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

Json example_for(const Json& document, const Json& holder) {
  return WrittenExample(document).of(holder);
}

}  // namespace logquake::scenario::service_test::samples
