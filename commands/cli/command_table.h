// Every command, defined once. The parser, --help, the manual and shell completion all read this.
#pragma once

#include <string_view>
#include <vector>

#include "commands/cli/flags.h"
#include "harness/scenario/catalog.h"

namespace logquake::scenario {

struct Operand {
  std::string_view name;  // "SCENARIO"
  std::string_view about;
  bool is_required = false;
  Completes completes = Completes::nothing;
  std::string_view choices = {};  // separated by spaces
};

struct CommandExample {
  /// What follows the program's name. {scenario} and {swarm} are replaced by scenarios that the
  /// program can run.
  std::string_view words;
  std::string_view comment = {};
  bool needs_kafka = false;  // hidden in programs without the Kafka plugin and its scenarios
};

/// A row of a two-column table in the help.
struct HelpTerm {
  std::string_view term;
  std::string_view meaning;
};

struct Command {
  std::string_view name;
  std::string_view group;  // its heading in --help
  std::string_view about;
  int (*run)(const Settings&, const Catalog&);
  std::vector<Operand> operands = {};        // at most two: Settings::subject and Settings::other
  bool takes_several = false;                // the only operand repeats: Settings::subjects
  std::vector<std::string_view> flags = {};  // by their names in flags.cc
  std::vector<HelpTerm> terms = {};
  std::string_view notes = {};
  std::vector<CommandExample> examples = {};
};

/// In the order of the help.
const std::vector<Command>& all_commands();

/// The first word of `list`, with what it lists.
const std::vector<HelpTerm>& list_kinds();

}  // namespace logquake::scenario
