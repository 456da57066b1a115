#include "commands/cli/completion.h"

#include <algorithm>
#include <filesystem>
#include <map>

#include "commands/cli/clauses.h"
#include "commands/cli/command_table.h"
#include "commands/cli/list_command.h"
#include "commands/lesson/exercise.h"
#include "reports/plain_text.h"
#include "sim/base/format.h"

namespace logquake::scenario {
namespace {

const Flag* flag_spelled(const Command& command, std::string_view word) {
  for (const auto name : command.flags) {
    if (const auto& flag = flag_named(name);
        flag.spelled() == word || (!word.empty() && flag.letter == word))
      return &flag;
  }
  return nullptr;
}

class Completer {
 public:
  explicit Completer(const Catalog& catalog) : catalog_(catalog) {}

  void complete(const std::vector<std::string>& before, const std::string& typed) {
    if (before.empty() && typed.starts_with('-')) return add_choices("--help --version");
    for (const auto& command : all_commands()) {
      if (before.empty()) {
        add(command.name, command.about);
      } else if (command.name == before.front()) {
        complete_argument(command, before, typed);
      }
    }
  }

  std::string reply(bool with_descriptions) const {
    auto text = format("{}\n", paths_);
    for (const auto& [name, about] : candidates_) {
      for (const char c : report::readable(name)) {
        if (with_descriptions && c == ':') text += '\\';
        text += c;
      }
      if (with_descriptions && !about.empty()) text += format(":{}", report::readable(about));
      text += '\n';
    }
    return text;
  }

 private:
  void complete_argument(const Command& command, const std::vector<std::string>& before,
                         const std::string& typed) {
    if (std::ranges::count(before, "--") > 0) return add_names(Completes::files);
    const Flag* waiting = nullptr;  // for its value
    std::vector<std::string> operands;
    for (std::size_t at = 1; at < before.size(); ++at) {
      if (waiting == nullptr && !before[at].starts_with('-')) operands.push_back(before[at]);
      const auto* flag = flag_spelled(command, before[at]);
      waiting = flag != nullptr && !flag->type.empty() ? flag : nullptr;
    }
    if (!typed.starts_with('-'))
      return waiting != nullptr ? add_values(*waiting, typed) : add_operand(command, operands);
    if (const auto equals = typed.find('='); equals != std::string::npos) {
      if (const auto* flag = flag_spelled(command, typed.substr(0, equals)))
        add_values(*flag, typed.substr(equals + 1));
      return;
    }
    add_flags(command);
  }

  void add_flags(const Command& command) {
    for (const auto name : command.flags) add(flag_named(name).spelled(), flag_named(name).about);
    add("--help", "print the help of this command");
  }

  void add_values(const Flag& flag, const std::string& typed) {
    if (flag.type.find(',') != std::string_view::npos)
      prefix_ = typed.substr(0, typed.rfind(',') + 1);  // npos + 1 is zero
    add_choices(flag.choices);
    add_names(flag.completes);
  }

  void add_operand(const Command& command, const std::vector<std::string>& earlier) {
    const auto index = command.takes_several ? 0 : earlier.size();
    if (index >= command.operands.size()) return add_flags(command);
    const auto& operand = command.operands[index];
    // The first word of list, lesson and ctl decides what follows it.
    if (!earlier.empty()) {
      if (operand.completes == Completes::listed) return add_listed(earlier.front());
      if (operand.completes == Completes::faults) return;
      if (operand.completes == Completes::lessons) {
        paths_ = "toml";
        return;
      }
    }
    add_choices(operand.choices);
    add_names(operand.completes);
  }

  void add_names(Completes what) {
    switch (what) {
      case Completes::nothing:
        return;
      case Completes::files:
        paths_ = "files";
        return;
      case Completes::directories:
        paths_ = "directories";
        return;
      case Completes::runs:
        paths_ = "directories";
        if (std::error_code ignored; std::filesystem::exists("store/latest", ignored))
          add("store/latest", "the most recent run or hunt");
        return;
      case Completes::runs_and_scenarios:
        add_names(Completes::runs);
        [[fallthrough]];
      case Completes::scenarios:
        paths_ = "toml";
        for (const auto& scenario : catalog_.library()) add(scenario.name, scenario.about);
        return;
      case Completes::lessons: {
        for (const auto& lesson : catalog_.lessons()) add(lesson.name, "");
        Problems ignored("lessons");
        for (const auto& exercise : exercises_of(catalog_, ignored)) add(exercise.name, "");
        return;
      }
      case Completes::listed:
        for (const auto& kind : list_kinds()) add(kind.term, kind.meaning);
        return;
      case Completes::rules:
        for (const auto& clause : clauses()) add(clause.name, clause.text);
        return;
      case Completes::schemas:
        for (const auto& name : all_schema_names()) add(name, "");
        return;
      case Completes::bars:
        return add_listed("bars");
      case Completes::defects:
        return add_listed("defects");
      case Completes::faults:
        return add_listed("faults");
      case Completes::probes:
        return add_listed("probes");
      case Completes::strategies:
        return add_listed("strategies");
    }
  }

  void add_listed(const std::string& kind) {
    for (const auto& item : listed_items(kind, catalog_)) {
      // Roles such as "any GROUP" and "*" are patterns, not names.
      if (item.name.find_first_of(" *") == std::string::npos) add(item.name, item.about);
    }
  }

  void add_choices(std::string_view choices) {
    while (!choices.empty()) {
      const auto word = choices.substr(0, choices.find(' '));
      add(word, "");
      choices.remove_prefix(std::min(word.size() + 1, choices.size()));
    }
  }

  void add(std::string_view name, std::string_view about) {
    candidates_[prefix_ + std::string(name)] = about;
  }

  const Catalog& catalog_;
  std::string_view paths_ = "none";
  std::string prefix_;  // the finished elements of a comma-separated list
  std::map<std::string, std::string> candidates_;
};

}  // namespace

std::string completions(std::string_view shell, std::vector<std::string> words,
                        const Catalog& catalog) {
  if (words.empty()) words.emplace_back();
  const auto typed = words.back();
  words.pop_back();
  Completer completer(catalog);
  completer.complete(words, typed);
  return completer.reply(shell == "zsh");
}

}  // namespace logquake::scenario
