#include "models/tools/tool_options.h"

#include <algorithm>

#include "sim/base/format.h"

namespace logquake::kafka::tools {
namespace {

const ToolOption* find_option(std::span<const ToolOption> options, std::string_view name) {
  const auto found = std::find_if(options.begin(), options.end(),
                                  [name](const auto& option) { return option.name == name; });
  return found == options.end() ? nullptr : &*found;
}

bool looks_like_option(std::string_view word) { return word.size() > 1 && word.starts_with('-'); }

}  // namespace

std::map<std::string, std::string> pairs_of(const std::vector<std::string>& properties) {
  std::map<std::string, std::string> pairs;
  for (const auto& property : properties) {
    const auto equals = std::min(property.find('='), property.size());
    pairs[property.substr(0, equals)] = property.substr(std::min(equals + 1, property.size()));
  }
  return pairs;
}

ToolArguments ToolArguments::read(std::span<const ToolOption> options,
                                  const std::vector<ShellWord>& words) {
  ToolArguments read;
  for (std::size_t at = 0; at < words.size(); ++at) {
    const auto& [word, offset] = words[at];
    if (word == "--") {
      read.others_.insert(read.others_.end(), words.begin() + static_cast<std::ptrdiff_t>(at) + 1,
                          words.end());
      break;
    }
    if (!looks_like_option(word)) {
      read.others_.push_back(words[at]);
      continue;
    }
    const bool is_long = word.starts_with("--");
    auto name = std::string_view(word).substr(is_long ? 2 : 1);
    const auto equals = std::min(name.find('='), name.size());
    std::optional<std::string> value;
    if (equals < name.size()) value = std::string(name.substr(equals + 1));
    name = name.substr(0, equals);
    const auto* option = find_option(options, name);
    if (option == nullptr) {
      // Behind a single dash each letter is an option.
      const auto unknown = std::string(is_long ? name : name.substr(0, 1));
      read.error_ = {format("{} is not a recognized option", unknown),
                     "joptsimple.UnrecognizedOptionException", offset, std::string(name)};
      return read;
    }
    const bool has_next = at + 1 < words.size();
    if (option->takes == ToolOption::Takes::value && !value) {
      if (!has_next) {
        read.error_ = {format("Option {} requires an argument", option->name),
                       "joptsimple.OptionMissingRequiredArgumentException", offset};
        return read;
      }
      value = words[++at].text;
    } else if (option->takes == ToolOption::Takes::perhaps_value && !value && has_next &&
               !looks_like_option(words[at + 1].text)) {
      value = words[++at].text;
    }
    read.given_.push_back({option->name, std::move(value), offset});
  }
  return read;
}

bool ToolArguments::has(std::string_view option) const {
  return std::any_of(given_.begin(), given_.end(),
                     [option](const auto& given) { return given.option == option; });
}

int ToolArguments::count(std::span<const std::string_view> options) const {
  return static_cast<int>(std::count_if(options.begin(), options.end(),
                                        [this](std::string_view option) { return has(option); }));
}

std::optional<std::string> ToolArguments::value(std::string_view option) const {
  for (const auto& given : given_) {
    if (given.option == option && given.value) return given.value;
  }
  return std::nullopt;
}

std::string ToolArguments::value_or(std::string_view option, std::string_view otherwise) const {
  return value(option).value_or(std::string(otherwise));
}

std::vector<std::string> ToolArguments::values(std::string_view option) const {
  std::vector<std::string> values;
  for (const auto& given : given_) {
    if (given.option == option && given.value) values.push_back(*given.value);
  }
  return values;
}

std::size_t ToolArguments::offset_of(std::string_view option) const {
  for (const auto& given : given_) {
    if (given.option == option) return given.offset;
  }
  return 0;
}

}  // namespace logquake::kafka::tools
