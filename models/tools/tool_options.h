// The options of a command, read as Kafka's tools read them. Source: jopt-simple 5.0.4 as
// Kafka 3.7.0 uses it, without abbreviations.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "models/tools/shell_words.h"

namespace logquake::kafka::tools {

struct ToolOption {
  enum class Takes : std::uint8_t { nothing, value, perhaps_value };
  std::string_view name;
  Takes takes = Takes::value;
  bool is_modelled = true;
};

/// Why the words are no options of the tool, in its own words.
struct OptionError {
  std::string message;           // "from-begining is not a recognized option"
  std::string_view exception;    // "joptsimple.UnrecognizedOptionException"
  std::size_t offset = 0;        // of the word
  std::string unknown_option{};  // its name, where the tool has none such
};

/// "print.key=true" and the like, by their names; the last of a name counts.
std::map<std::string, std::string> pairs_of(const std::vector<std::string>& properties);

class ToolArguments {
 public:
  static ToolArguments read(std::span<const ToolOption> options,
                            const std::vector<ShellWord>& words);

  /// What stopped the reading; all else is then incomplete.
  const std::optional<OptionError>& error() const { return error_; }
  bool empty() const { return given_.empty() && others_.empty(); }
  bool has(std::string_view option) const;
  int count(std::span<const std::string_view> options) const;
  /// The first value of the option; nothing where it is missing or has none.
  std::optional<std::string> value(std::string_view option) const;
  std::string value_or(std::string_view option, std::string_view otherwise) const;
  std::vector<std::string> values(std::string_view option) const;
  /// Where the option stands; the command's beginning where it is missing.
  std::size_t offset_of(std::string_view option) const;
  /// Words that belong to no option: the tools pass over them.
  const std::vector<ShellWord>& others() const { return others_; }

 private:
  struct Given {
    std::string_view option;
    std::optional<std::string> value;
    std::size_t offset = 0;
  };
  std::vector<Given> given_;
  std::vector<ShellWord> others_;
  std::optional<OptionError> error_;
};

}  // namespace logquake::kafka::tools
