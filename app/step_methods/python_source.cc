// Writes the methods as a Python module. Optional parameters take keywords.
#include <array>

#include "app/step_methods/methods.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::scenario::step_methods {
namespace {

std::string python_declaration(const Parameter& parameter) {
  constexpr std::array names{
      "str",     "str",           "int",           "float | timedelta",    "float | Fraction",
      "Literal", "Sequence[str]", "Sequence[int]", "Mapping[str, object]", "bool"};
  auto text = format("{}: {}", parameter.name, names.at(static_cast<std::size_t>(parameter.type)));
  if (!parameter.values.empty()) text += format("[\"{}\"]", joined(parameter.values, "\", \""));
  if (parameter.is_required) return text;
  return text + (parameter.type == Parameter::Type::flag ? " = False" : " | None = None");
}

std::string python_field(const Parameter& parameter) {
  const auto field = [&parameter](const std::string& value) {
    return format("(\"{}\", {})", parameter.key, value);
  };
  const auto& name = parameter.name;
  switch (parameter.type) {
    case Parameter::Type::server:
      return field(name + " + \":\"");
    case Parameter::Type::duration:
      return field(format("duration_text({})", name));
    case Parameter::Type::chance:
      return field(format("chance_text({})", name));
    case Parameter::Type::numbers:
      return field(format("numbers_text({})", name));
    case Parameter::Type::settings:
      return format("*sorted(({} or {{}}).items())", name);
    case Parameter::Type::flag:
      return format("(\"\", \"{}\" if {} else None)", parameter.key, name);
    default:
      return field(name);
  }
}

std::string python_method(const Method& method) {
  std::vector<std::string> declarations{"self"};
  std::vector fields{format("\"{}\"", method.verb)};
  for (const auto* list : {&method.required, &method.optional}) {
    if (list == &method.optional && !list->empty()) declarations.emplace_back("*");
    for (const auto& each : *list) {
      declarations.push_back(python_declaration(each));
      fields.push_back(python_field(each));
    }
  }
  return format(
      "\n    def {}({}) -> StepResult:\n        \"\"\"{}\"\"\"\n        return "
      "self.step(step_line({}))\n",
      method.name, joined(declarations), method.about, joined(fields));
}

}  // namespace

std::string python_source(const MethodClass& type) {
  std::string methods;
  for (const auto& method : type.methods) methods += python_method(method);
  // The linter wants one line for each module.
  const std::string helpers = "chance_text, duration_text, numbers_text, step_line";
  const auto imports = type.base == "client_steps"
                           ? "from .client_steps import ClientSteps, " + helpers
                           : format("from .client_steps import {}\nfrom .{} import {}", helpers,
                                    type.base, pascal_case(type.base));
  return format(R"(# {}
# ruff: noqa: F401
from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import timedelta
from fractions import Fraction
from typing import Literal

{}
from .state import StepResult


class {}({}):{})",
                generated_note, imports, pascal_case(type.name), pascal_case(type.base), methods);
}

}  // namespace logquake::scenario::step_methods
