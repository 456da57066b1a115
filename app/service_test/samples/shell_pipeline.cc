#include "app/service_test/samples/shell_pipeline.h"

#include <algorithm>
#include <utility>

#include "sim/base/shell_reader.h"

namespace logquake::scenario::service_test::samples {

namespace {

constexpr std::size_t longest_command = 64U << 10U;  // chosen: far above any example

// $A, $env:A, $@, ${A:-1}, make's $(A), and cmd's %A%, unless that is part of an encoded URL.
constexpr auto variable_reference =
    R"(^(\$(?:env:)?\w+|\$[@*]|\$\{\w[^}]*\}|\$\(\w+\)|%(?![\dA-Fa-f]{2}%)[A-Za-z_]\w+%(?![\dA-F]{2})))";

class PipelineReader {
 public:
  PipelineReader(const ExampleFile& file, bool is_inline, bool is_substitution = false)
      : file_(file),
        is_inline_(is_inline),
        is_substitution_(is_substitution),
        is_make_(has_match(file.name, R"((?i)makefile$|\.mk$)")) {}

  ShellPipeline read(std::string_view text) && {
    shell::Reader reader(text, 0, syntax());
    std::vector<ShellCommand> commands;
    shell::Word delimiter;
    std::size_t with_document = 0;
    do {
      auto read = reader.command();
      auto& command = commands.emplace_back();
      for (auto& word : read.words) command.words.push_back(std::move(word.text));
      for (const auto& [sign, target] : read.redirections) {
        if (sign == "<") command.input_file = target.text;
        if (sign == "<<<") command.input = target.text;
        if (sign != "<<" && sign != "<<-") continue;
        delimiter = target;
        with_document = commands.size() - 1;
      }
    } while (reader.take_pipe());
    if (!delimiter.text.empty())
      commands[with_document].input = trim(reader.here_document(delimiter));
    return {std::move(commands), reader.position(), problem_};
  }

 private:
  shell::Syntax syntax() {
    const auto note = [this](shell::Problem problem, std::size_t) {
      problem_ = problem == shell::Problem::unclosed_quote ? "has an unclosed quote"
                                                           : "has a here-document without an end";
    };
    return {.dialect = shell::Dialect::pasted,
            .is_inline = is_inline_,
            .expands_in_single_quotes = is_make_,
            .expand = [this](std::string_view rest) { return expand(rest); },
            .on_problem = note};
  }

  std::optional<shell::Expansion> expand(std::string_view rest) {
    const bool is_doubled = is_make_ && rest.starts_with("$$");  // make leaves it to the shell
    auto expansion = expansion_of(rest.substr(is_doubled ? 1 : 0));
    if (is_doubled && !expansion) expansion = {1, "$"};
    if (!expansion) return std::nullopt;
    if (is_doubled) ++expansion->length;
    expanded_bytes_ += expansion->value.size();
    if (expanded_bytes_ > longest_command) {
      problem_ = "is longer than 64 KiB";
      expansion->value.clear();
    }
    return expansion;
  }

  /// Of the variable or substitution that the text begins with.
  std::optional<shell::Expansion> expansion_of(std::string_view text) {
    file_.budget.spend(text.size() / 64);
    const auto reference = captured(text.substr(0, text.find('\n')), variable_reference);
    if (!reference.empty()) return shell::Expansion{reference.size(), value_of(reference)};
    if (!text.starts_with("$(")) return std::nullopt;
    std::size_t close = 2;
    for (int open = 1; close < text.size(); ++close) {
      if (text[close] == '(') ++open;
      if (text[close] == ')' && --open == 0) break;
    }
    return shell::Expansion{std::min(close + 1, text.size()), output_of(text.substr(2, close - 2))};
  }

  std::string value_of(const std::string& reference) const {
    const auto name = captured(reference, R"((?:env:)?([\w@*]+))");
    const auto known = file_.variables.find(name);
    const auto value = known != file_.variables.end()
                           ? known->second
                           : captured(reference, R"re(^\$\{\w+:?[-=]"?([^$"]*)"?\})re");
    if (!value.empty()) return value;
    if (name == "MARKER") return "{marker}";
    const bool is_handed_on =
        file_.unknown == UnknownVariables::are_handed_on && has_match(name, R"(^\w+$)");
    return is_handed_on ? "${" + name + "}" : "{{" + name + "}}";
  }

  std::string output_of(std::string_view command) {
    if (command.starts_with("date"))
      return has_match(command, "%s") ? "1700000000" : "{{timestamp}}";
    if (is_substitution_ || !command.starts_with("cat "))
      return "{{" + captured(command, R"(^(\w*))") + " output}}";
    const auto cat = PipelineReader(file_, false, true).read(command).commands[0];
    if (cat.input) return *cat.input;
    if (has_match(command, "uuid|token")) return "{{" + captured(command, "(uuid|token)") + "}}";
    const auto content = file_.read(cat.words.back());
    if (!content) problem_ = content.error().message;
    return content ? trim(*content) : "";
  }

  const ExampleFile& file_;
  bool is_inline_;
  bool is_substitution_;
  bool is_make_;
  std::size_t expanded_bytes_ = 0;
  std::string problem_;
};

/// A command whose quotes are escaped with "^", as Chrome copies it for cmd, without its carets. The rest
/// then reads as in sh. Returns nothing for any other command. `end` is where it ends in the text.
std::optional<std::string> without_carets(std::string_view text, std::size_t& end) {
  std::string plain;
  bool has_escaped_quote = false;
  bool is_quoted = false;
  for (end = 0; end < text.size() && text[end] != '\n'; ++end) {
    // No command for cmd has single quotes before its first ^", but a pattern of grep may.
    if (text[end] == '\'' && !is_quoted && !has_escaped_quote) return std::nullopt;
    is_quoted = is_quoted != (text[end] == '"');
    if (text[end] == '^' && !is_quoted && end + 1 < text.size()) {
      // It continues the line. An empty line then stands for a line end.
      if (text[++end] == '\n' && (end + 1 == text.size() || text[end + 1] != '\n')) continue;
      if (text[end] == '\n') ++end;
      has_escaped_quote = has_escaped_quote || text[end] == '"';
    }
    if (text[end] == '$' || text[end] == '`') plain += '\\';
    plain += text[end];
  }
  return has_escaped_quote ? std::optional(plain) : std::nullopt;
}

}  // namespace

ShellPipeline pipeline_at(const ExampleFile& file, std::size_t offset, bool is_inline) {
  const auto text = std::string_view(file.text).substr(offset, longest_command);
  std::size_t end = 0;
  const auto for_cmd =
      text.starts_with("curl") && !is_inline ? without_carets(text, end) : std::nullopt;
  auto pipeline = PipelineReader(file, is_inline).read(for_cmd ? *for_cmd : text);
  pipeline.end = offset + (for_cmd ? end : pipeline.end);
  return pipeline;
}

}  // namespace logquake::scenario::service_test::samples
