#include "models/tools/shell_words.h"

#include <optional>
#include <utility>

#include "sim/base/ascii.h"
#include "sim/base/shell_reader.h"

namespace logquake::kafka::tools {
namespace {

bool begins_with_variable(std::string_view text) {
  return text.size() > 1 && text[0] == '$' &&
         (is_letter(text[1]) || text[1] == '_' || text[1] == '{' || text[1] == '(');
}

}  // namespace

ShellCommand read_shell_command(std::string_view text, std::size_t at, Shell shell) {
  ShellCommand command;
  const auto refuse_variable = [&](std::string_view rest) -> std::optional<shell::Expansion> {
    if (shell == Shell::posix && begins_with_variable(rest))
      command.problems.push_back(
          {text.size() - rest.size(),
           Phrase("shell variables are not expanded here: write the value itself")});
    return std::nullopt;
  };
  const auto note = [&command](shell::Problem problem, std::size_t offset) {
    command.problems.push_back(
        {offset,
         problem == shell::Problem::unclosed_quote
             ? Phrase("this quote is never closed")
             : Phrase("a space follows this character: a shell would end the command here")});
  };
  const auto dialect = shell == Shell::posix ? shell::Dialect::posix : shell::Dialect::cmd;
  shell::Reader reader(text, at,
                       {.dialect = dialect, .expand = refuse_variable, .on_problem = note});

  auto read = reader.command();
  for (auto& word : read.words) command.words.push_back({std::move(word.text), word.offset});
  for (auto& [sign, target] : read.redirections)
    command.redirections.push_back({std::move(sign), {std::move(target.text), target.offset}});
  command.ending = reader.take_ending();
  command.end = reader.position();
  return command;
}

}  // namespace logquake::kafka::tools
