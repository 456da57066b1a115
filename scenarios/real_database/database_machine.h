// What outlasts the processes of one real database server.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "scenarios/real_database/commit_history.h"
#include "scenarios/user_programs/world/program_context.h"
#include "scenarios/user_programs/world/program_disk.h"
#include "sim/base/phrase.h"

namespace logquake::scenario::real_database {

struct DatabaseMachine {
  DatabaseMachine(sim::Simulation& simulation, ClusterDatabaseServer settings, ProgramPlan program);

  void on_fact(const sim::TraceEvent& event);
  /// Keeps the weakest values since the last recovery, because SQL can change them.
  void note(const CommitSettings& now);
  /// The setting or fault that allows the next recovery to lack commits.
  Grant why_commits_may_be_lost() const;
  /// A server's error may quote the statement that creates a user.
  std::string without_passwords(std::string text) const;

  const ClusterDatabaseServer server;
  const std::vector<ProgramPlan> programs;  // one
  ProgramContext context;
  std::optional<ProgramDisk> disk;
  CommitHistory history;

  struct SinceRecovery {
    CommitSettings settings;
    std::map<std::int32_t, Unanswered> unanswered;  // by session
    bool has_unread_commits = false;  // a response was passed on although its reading had failed
    bool has_lost_power = false;
    bool has_lost_disk = false;
  };
  SinceRecovery since_recovery;
  bool has_damaged_disk = false;
  bool has_started = false;

  std::map<std::string, Instant> power_losses;  // the last one of each machine
  std::optional<Instant> healed_at;
  std::optional<Instant> reading_since;
  Phrase trouble;           // why the last reading has failed or is incomplete
  std::string first_error;  // that the present process has printed
  int failed_starts = 0;    // since the faults have healed
};

}  // namespace logquake::scenario::real_database
