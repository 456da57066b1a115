// A scenario that grows table by table, and passes `logquake check` after each.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "harness/scenario/catalog.h"
#include "harness/scenario/scenario.h"
#include "importers/deployment/compose_command.h"
#include "importers/settings.h"
#include "scenarios/common/pipeline.h"

namespace logquake::scenario::init {

std::string toml_text(const std::string& text);
std::string toml_list(const std::vector<std::string>& texts);

/// Other values that one key of a table may have. Hunts run them, and ask if the verdict differs.
struct DraftAlternatives {
  std::string key;  // as for --set, within the table: "library", or "properties/acks"
  std::vector<std::string> values;
  std::string text;  // the gap: "FILE:LINE: what is not known"

  bool operator==(const DraftAlternatives&) const = default;
};

/// What a guess leaves uncertain about the records of a part.
enum class Guessed : std::uint8_t { conversion, columns, producer };

/// Why a compose service is not simulated. It may turn out to be a program, or a program's server.
struct ServiceGap {
  enum class Kind : std::uint8_t { unused_database, mongodb, without_role };
  Kind kind{};
  std::string service{};  // empty for the list of those without a role

  bool operator==(const ServiceGap&) const = default;
};

struct DraftTable {
  std::string header;  // "[[connector]]"
  std::string comment;
  std::vector<std::pair<std::string, std::string>> keys;  // with values in TOML
  std::string text_key;                                   // "properties"
  std::vector<std::string> parts;  // its value: files, then lines that override them
  std::vector<std::string> guesses;
  std::string part{};  // that the guesses are about, as the pipeline names it: "group billing"
  std::map<std::string, std::string> overrides{};  // the setting that a guess is about

  std::vector<std::string> variables{};
  std::vector<DraftAlternatives> alternatives{};
  std::set<Guessed> guessed{};
  std::set<std::string> removed{};  // the settings that an override takes out

  /// The parts that hide a value which the real system refuses, each with its error.
  std::map<std::string, std::string> mistakes{};

  /// Adds "name=value" or "-name", and the reason to the guesses.
  void override_with(const std::string& line, const std::string& why);
  std::string toml() const;
  /// Returns the last line of toml(), which has the parts.
  std::string settings_toml() const;
};

class Draft {
 public:
  Draft(const std::string& folder, const Catalog& catalog);

  /// Adds the key `compose`. Call it before any table is added.
  void use_compose(const config::ComposeCommand& command);
  /// The text with that key as it is saved: without the variables, which may be passwords.
  std::string without_compose_variables(const std::string& toml) const;

  /// Adds the table. A setting that the check refuses is overridden, which is reported as a guess.
  /// Returns why the table cannot be added even so; empty if it was.
  std::string add(DraftTable table);
  /// A value that the real system refuses is overridden only while drafting. This takes those
  /// overrides out of the text again, so that the scenario fails until the user corrects the value.
  std::string with_mistakes(std::string toml) const;
  /// For tables that refer to each other: adds all or none, and returns the first error.
  std::string add_together(const std::vector<DraftTable>& tables);
  /// The same, with the error as a value.
  std::optional<Problem> try_to_add(const std::vector<DraftTable>& tables);
  /// Replaces a piece of the text so far, unless the check refuses that. Returns the error.
  std::string amend(std::size_t begin, std::size_t size, const std::string& text);
  /// Has retract() remove that skipped line.
  void may_retract(const ServiceGap& gap, const std::string& line) { service_gaps_[line] = gap; }
  void retract(const ServiceGap& gap);
  /// Overrides the setting that the error is about. Without a cause, `message` is a real server's.
  /// False if no override can help.
  bool repair(DraftTable& table, const std::string& message, const ProblemCause& cause = {}) const;
  /// The same for the error of text_of(). False also if it has none.
  bool repair_text(DraftTable& table) const;
  /// The text that the table's `parts` add up to, or the first error.
  Result<PlacedText> text_of(const DraftTable& table) const;
  /// Of the first table under `name` that was added.
  config::Settings settings_of(const std::string& name) const;
  /// Those of [[topic]] tables, also imported ones.
  std::vector<std::string> topics() const;

  /// The tables so far, ready to run.
  std::optional<Scenario> scenario(const std::vector<std::string>& sets = {}) const;
  const Pipeline& pipeline() const { return *pipeline_; }
  bool has_guess(const std::string& part, Guessed what) const {
    return guessed_.contains({part, what});
  }
  /// From now on add() fails for the tables of that part.
  void refuse(const std::string& part, const std::string& why) { refusals_[part] = why; }

  void found(const std::string& line) { note(result_.found, line); }
  /// `source` is the deployment or the file that configures Kafka Connect.
  void found_workers(const std::string& source);
  const std::string& workers_source() const { return workers_source_; }
  void list_environment(const std::string& line) { note(result_.environments, line); }
  /// The first such line is the first finding of `init`.
  void fails_as_it_is(const std::string& line) {
    result_.failure.empty() ? void(result_.failure = line) : found(line);
  }
  void guessed(const std::string& line) { note(result_.guessed, line); }
  void skipped(const std::string& line) { note(result_.skipped, line); }
  /// The same for a part that pages draw in grey, behind the topics that it reads.
  void skipped(const std::string& line, const std::string& part,
               std::vector<std::string> topics = {});
  /// The entry of [covers] for a guessed or skipped line.
  std::string covers_entry(const std::string& line) const;
  void fail(std::string why) { result_.error = std::move(why); }
  const ScenarioDraft& result() const { return result_; }
  /// The files that the scenario reads, relative to the project.
  std::vector<std::string> files() const;
  /// The files outside the project that the scenario reads.
  std::vector<std::string> outside_files() const;
  /// "FILE:LINE: MESSAGE", relative to the project.
  std::string described(const Problem& problem) const;

 private:
  static void note(std::vector<std::string>& lines, const std::string& line);
  Value imported(const std::string& toml, Problems& problems) const;
  Value imported_text(const DraftTable& table, Problems& problems) const;

  std::string file_;
  std::reference_wrapper<const Catalog> catalog_;
  ScenarioDraft result_;
  std::map<std::string, std::string> refusals_;
  std::shared_ptr<const Pipeline> pipeline_ = std::make_shared<Pipeline>();  // of the tables so far
  std::map<std::string, std::string> subjects_;        // the further keys of each entry, in TOML
  std::set<std::pair<std::string, Guessed>> guessed_;  // with the part
  std::map<std::string, ServiceGap> service_gaps_;     // by skipped line
  std::vector<std::pair<std::string, std::string>>
      unrepaired_;  // settings with and without those overrides
  std::string workers_source_;
  config::ComposeCommand compose_;
};

}  // namespace logquake::scenario::init
