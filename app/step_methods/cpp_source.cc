// Writes the methods as a C++ header. Two or more optional parameters become a struct.
#include <array>

#include "app/step_methods/methods.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::scenario::step_methods {
namespace {

std::string cpp_type(const Parameter& parameter) {
  constexpr std::array names{"std::string",
                             "std::string",
                             "std::int64_t",
                             "Duration",
                             "Ratio",
                             "sim::",
                             "std::vector<std::string>",
                             "std::vector<std::int64_t>",
                             "std::map<std::string, std::string>",
                             "bool"};
  const auto type = names.at(static_cast<std::size_t>(parameter.type)) + parameter.enum_name;
  return parameter.is_required || parameter.type == Parameter::Type::flag
             ? type
             : format("std::optional<{}>", type);
}

std::string cpp_declaration(const Parameter& parameter) {
  const auto type = cpp_type(parameter);
  const bool is_small = !type.starts_with("std::") || type == "std::int64_t";
  return format("{} {}", is_small ? type : format("const {}&", type), parameter.name);
}

std::string cpp_call(const Parameter& parameter, const std::string& owner) {
  using enum Parameter::Type;
  return format(".{}(\"{}\", {}{}{})", parameter.type == flag ? "add_flag" : "add", parameter.key,
                owner, parameter.name, parameter.type == server ? " + \":\"" : "");
}

std::string cpp_method(const Method& method) {
  const bool has_struct = method.optional.size() > 1;
  std::vector<std::string> declarations;
  std::string calls;
  for (const auto& each : method.required) {
    declarations.push_back(cpp_declaration(each));
    calls += cpp_call(each, "");
  }
  for (const auto& each : method.optional) {
    if (!has_struct) declarations.push_back(cpp_declaration(each) + " = {}");
    calls += cpp_call(each, has_struct ? "options." : "");
  }
  if (has_struct)
    declarations.push_back(format("const {}Options& options = {{}}", pascal_case(method.name)));
  return format(
      "  /// {}\n  StepResult {}({}) {{\n    return step(StepWords(\"{}\"){}.line());\n  }}\n",
      method.about, method.name, joined(declarations), method.verb, calls);
}

}  // namespace

std::string cpp_source(const MethodClass& type) {
  std::string structs;
  std::string methods;
  for (const auto& method : type.methods) {
    methods += cpp_method(method);
    if (method.optional.size() < 2) continue;
    structs += format("struct {}Options {{\n", pascal_case(method.name));
    for (const auto& each : method.optional)
      structs += format("  {} {}{{}};\n", cpp_type(each), each.name);
    structs += "};\n\n";
  }
  return format(R"(// {0}
// clang-format off
#pragma once

#include "harness/steps/{1}.h"
#include "sim/fault.h"

namespace logquake::scenario {{

{2}class {3} : public {4} {{
 public:
{5}}};

}}  // namespace logquake::scenario
)",
                generated_note, type.base, structs, pascal_case(type.name), pascal_case(type.base),
                methods);
}

}  // namespace logquake::scenario::step_methods
