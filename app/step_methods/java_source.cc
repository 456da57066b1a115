// Writes the methods as a Java class. Two or more optional parameters become a builder.
#include <array>
#include <map>

#include "app/step_methods/methods.h"
#include "harness/document/patterns.h"
#include "sim/base/ascii.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::scenario::step_methods {
namespace {

std::string camel_case(const std::string& name) {
  return name.substr(0, 1) + pascal_case(name).substr(1);
}

std::string java_type(const Parameter& parameter, bool is_boxed) {
  const std::array names{"String",
                         "String",
                         is_boxed ? "Long" : "long",
                         "Duration",
                         is_boxed ? "Double" : "double",
                         "",
                         "List<String>",
                         "List<Integer>",
                         "Map<String, String>",
                         is_boxed ? "Boolean" : "boolean"};
  return names.at(static_cast<std::size_t>(parameter.type)) + parameter.enum_name;
}

std::string java_call(const Parameter& parameter, const std::string& owner) {
  using enum Parameter::Type;
  const auto* function = parameter.type == chance    ? "addChance"
                         : parameter.type == numbers ? "addNumbers"
                         : parameter.type == flag    ? "addFlag"
                                                     : "add";
  return format(".{}(\"{}\", {}{}{})", function, parameter.key, owner, camel_case(parameter.name),
                parameter.type == server ? " + \":\"" : "");
}

std::string java_method(const Method& method, bool has_optional) {
  const bool has_builder = has_optional && method.optional.size() > 1;
  auto parameters = method.required;
  if (has_optional && !has_builder) parameters.push_back(method.optional.front());
  std::vector<std::string> declarations;
  std::string calls;
  for (const auto& each : parameters) {
    declarations.push_back(format("{} {}", java_type(each, false), camel_case(each.name)));
    calls += java_call(each, "");
  }
  if (has_builder) {
    declarations.push_back(pascal_case(method.name) + "Options options");
    for (const auto& each : method.optional) calls += java_call(each, "options.");
  }
  return format(
      "\n  /** {} */\n  public StepResult {}({}) {{\n    return step(new "
      "StepWords(\"{}\"){}.line());\n  }}\n",
      config::replaced(method.about, "*/", "*&#47;"), camel_case(method.name), joined(declarations),
      method.verb, calls);
}

std::string java_builder(const Method& method) {
  const auto type = pascal_case(method.name) + "Options";
  auto text = format("\n  public static final class {0} {{\n    public {0}() {{}}\n", type);
  for (const auto& each : method.optional) {
    text += format(
        "    private {0} {1};\n    public {2} {1}({3} value) {{ {1} = value; return this; }}\n",
        java_type(each, true), camel_case(each.name), type, java_type(each, false));
  }
  return text + "  }\n";
}

}  // namespace

std::string java_source(const MethodClass& type) {
  std::map<std::string, std::string> enums;
  std::string body;
  for (const auto& method : type.methods) {
    body += java_method(method, false);
    if (!method.optional.empty()) body += java_method(method, true);
    if (method.optional.size() > 1) body += java_builder(method);
    for (const auto* list : {&method.required, &method.optional}) {
      for (const auto& each : *list) {
        if (!each.values.empty()) enums[each.enum_name] = upper_case(joined(each.values));
      }
    }
  }
  for (const auto& [name, values] : enums)
    body += format("\n  public enum {} {{ {} }}\n", name, values);
  return format(R"(// {0}
package logquake;

import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Typed methods of a {{@link SteppedRun}}. See docs/faults.md. */
public abstract class {1} extends {2} {{
  {1}() {{}}
{3}}}
)",
                generated_note, pascal_case(type.name), pascal_case(type.base), body);
}

}  // namespace logquake::scenario::step_methods
