// The checker `output`: lines that a program must, or must not, print.
#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "scenarios/common/checker_factory.h"
#include "scenarios/user_programs/checkers/program_checkers.h"
#include "scenarios/user_programs/facts.h"
#include "scenarios/user_programs/plan/program_reader.h"
#include "sim/base/phrase.h"
#include "sim/base/suggestion.h"

namespace logquake::scenario {

namespace {

struct ExpectedOutput {
  std::set<std::string, std::less<>> machines;
  std::vector<LinePattern> never;
  std::vector<LinePattern> sometimes;
  std::vector<LinePattern> at_end;
};

class OutputChecker : public SelectiveChecker {
 public:
  explicit OutputChecker(ExpectedOutput expected) : expected_(std::move(expected)) {}

  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    event.subscribe_to<ProgramOutput>();
    const auto* output = event.as<ProgramOutput>();
    if (output == nullptr || !expected_.machines.contains(event.node_name)) return;
    ++lines_;
    const auto matches = [output](const LinePattern& pattern) {
      return pattern.regex.find_in(output->line).has_value();
    };
    if (const auto found = std::ranges::find_if(expected_.never, matches);
        found != expected_.never.end())
      findings.violation("S-PRG-3", Phrase("{} printed a line that matches \"{}\": {}",
                                           event.node_name, found->text, output->line));
    std::erase_if(expected_.sometimes, matches);
    if (output->stream == "stdout") last_[std::string(event.node_name)] = output->line;
  }

  void at_end(const Ending& ending, Findings& findings) override {
    if (!ending.pending.empty() && !(expected_.sometimes.empty() && expected_.at_end.empty()))
      return findings.doubt(report::DoubtKind::not_checked,
                            Phrase("the run did not converge, so the output may be incomplete"));
    for (const auto& pattern : expected_.sometimes)
      findings.violation("",
                         Phrase("none of {} lines of output matches \"{}\"", lines_, pattern.text));
    for (const auto& machine : expected_.machines) {
      for (const auto& pattern : expected_.at_end) {
        if (!ending.gone.contains(machine) && !pattern.regex.find_in(last_[machine]))
          findings.violation("", Phrase("the last line of {} does not match \"{}\": \"{}\"",
                                        machine, pattern.text, last_[machine]));
      }
    }
    findings.promise("", Phrase("{} lines of output checked", lines_));
  }

 private:
  ExpectedOutput expected_;  // of `sometimes` only the patterns that have not matched yet
  std::map<std::string, std::string> last_;
  std::int64_t lines_ = 0;
};

}  // namespace

CheckerFactory read_output_checker(TableReader& table, const std::vector<ProgramPlan>& programs) {
  ExpectedOutput expected{{},
                          read_line_patterns(table, "never"),
                          read_line_patterns(table, "sometimes"),
                          read_line_patterns(table, "at_end")};
  const auto name = table.text("program");
  std::vector<std::string> names;
  for (const auto& program : programs) {
    names.push_back(program.name);
    if (name.empty() || name == program.name)
      expected.machines.insert(program.machines.begin(), program.machines.end());
  }
  if (expected.machines.empty())
    table.fail("program",
               format("no [[program]] is called \"{}\"{}", name, suggestion(name, names)));
  if (!table.has("never") && !table.has("sometimes") && !table.has("at_end"))
    table.fail("checker", "expected `never`, `sometimes` or `at_end`");
  return factory_of<OutputChecker>("output", std::move(expected));
}

}  // namespace logquake::scenario
