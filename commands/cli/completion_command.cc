// completion: the scripts that connect bash and zsh to completion.h.
#include <algorithm>
#include <cctype>

#include "commands/cli/commands.h"
#include "commands/cli/help.h"
#include "sim/base/format.h"

namespace logquake::scenario {
namespace {

constexpr std::string_view bash_script = R"sh(# bash completion for PROGRAM
_PROGRAM() {
  local line=$COMP_LINE word words=() reply=()
  # bash splits words at = and : too. Join the parts that no space separates.
  for word in "${COMP_WORDS[@]:0:COMP_CWORD+1}"; do
    if [[ ${#words[@]} -eq 0 || $line == [[:space:]]* ]]; then
      words+=("$word")
    else
      words[-1]+=$word
    fi
    line=${line#*"$word"}
  done
  mapfile -t reply < <("${1/#\~/$HOME}" __complete bash "${words[@]:1}" 2>/dev/null)
  mapfile -t COMPREPLY < <(
    case ${reply[0]-} in
      directories) compgen -d -- "$2" ;;
      toml) compgen -d -- "$2"; compgen -f -X '!*.toml' -- "$2" ;;
      files) compgen -f -- "$2" ;;
    esac
  )
  [[ ${reply[0]-none} == none ]] || compopt -o filenames 2>/dev/null
  for word in "${reply[@]:1}"; do
    # Skip paths: bash would show only their last part, and compgen finds them anyway.
    if [[ $word == "$2"* && $word != */* ]]; then COMPREPLY+=("$word"); fi
  done
}
complete -F _PROGRAM PROGRAM
)sh";

constexpr std::string_view zsh_script = R"sh(#compdef PROGRAM
_PROGRAM() {
  local program=${${(Q)words[1]}/#\~/$HOME} result=1
  local -a lines names
  lines=("${(@f)$($program __complete zsh "${(@Q)words[2,CURRENT]}" 2>/dev/null)}")
  names=("${(@)lines[2,-1]}")
  compset -P 1 '--[^=]#='
  _describe argument names && result=0
  case $lines[1] in
    directories) _path_files -/ && result=0 ;;
    toml) _path_files -/ -g '*.toml' && result=0 ;;
    files) _files && result=0 ;;
  esac
  return result
}
# Works both autoloaded from fpath and sourced.
if [[ $zsh_eval_context[-1] == loadautofunc ]]; then
  _PROGRAM "$@"
else
  compdef _PROGRAM PROGRAM
fi
)sh";

}  // namespace

int completion_command(const Settings& settings, const Catalog& catalog) {
  const auto& shell = settings.subject;
  if (shell != "bash" && shell != "zsh")
    return bad_input(format("completion: expected \"bash\" or \"zsh\", found \"{}\"", shell));
  const auto program = program_name(catalog);
  const auto is_plain = [](char c) {
    return std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '-' || c == '_' || c == '.';
  };
  if (!std::all_of(program.begin(), program.end(), is_plain)) {
    return bad_input(format(
        "completion: expected a program name of letters, digits, '-', '_' and '.', found \"{}\"",
        program));
  }
  constexpr std::string_view placeholder = "PROGRAM";
  std::string script(shell == "bash" ? bash_script : zsh_script);
  for (auto at = script.find(placeholder); at != std::string::npos;
       at = script.find(placeholder, at + program.size()))
    script.replace(at, placeholder.size(), program);
  print(script);
  return 0;
}

}  // namespace logquake::scenario
