// What a command line asks for, after flags and their environment twins have been read.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "harness/scenario/scenario.h"
#include "sim/base/result.h"
#include "sim/base/time.h"
#include "sim/simulation.h"

namespace logquake::scenario {

struct Settings {
  std::string command;
  std::string subject;  // a scenario, a run directory, a run's name, a WHAT; may be empty
  std::vector<std::string> subjects;  // of the commands that take several
  std::vector<std::string> sets;
  std::vector<std::string> defects;
  std::vector<std::string> forbidden;  // also in `sets`
  std::vector<std::string> allowed;    // also in `sets`
  std::string seed;
  std::string seeds;
  std::string strategy;
  std::string time;
  std::string runs;
  std::string cpu;
  std::string jobs;
  std::string campaigns;
  bool no_shrink = false;
  bool swarms = false;
  bool coverage = false;
  bool no_run_pages = false;
  std::string patience;
  std::string memory;
  std::string shard;
  bool shrink = false;
  std::string annotations;
  std::string environment;
  std::optional<std::string> resume;          // a directory, or empty for the one at hand
  std::optional<std::string> require_probes;  // names separated by commas, or empty
  bool until_fail = false;
  std::string out;
  std::string format = "text";
  std::string keep = "debug";
  std::string page = "whole";
  std::string html;
  std::string log;
  bool check_determinism = false;
  bool in_process = false;
  bool trace = false;
  std::string around;
  std::string break_at;
  std::string other;  // the second of two runs; the thing that `why` follows
  bool full = false;
  // Of lessons.
  std::string lang;
  std::string answer;
  std::string from;
  bool check = false;
  bool free = false;
  bool hint = false;
  bool reset = false;
  bool solution = false;
  bool all = false;
  // Of served platforms.
  std::string port = "8090";
  std::string bind = "127.0.0.1";
  std::vector<std::string> ports;
  std::string speed = "1x";
  std::string ready_file;
  bool until_eof = false;
  std::string at;
  std::vector<std::string> faults{};  // that `branch` adds
  bool guided = false;
  std::vector<std::string> varied;  // each --vary
  bool allow_programs = false;
  bool confirm = false;
  std::string kafka_home{};
  bool no_experiments = false;
  bool all_checkers = false;
  bool no_matrix = false;
  bool no_catalogue = false;
  std::vector<std::string> samples{};
  bool learn = false;
  std::string kafka_version{};
  std::string debezium_version{};
  std::string library{};
  std::string export_disks{};
  bool shrinks_cluster = false;
  std::vector<std::string> accepted{};  // each --accept
  // The user's own commands for `test`.
  std::string prepare{};
  std::string input{};
  std::string seed_data{};
  // How `test` starts the programs.
  std::vector<std::string> program{};  // the words after "--"
  std::vector<std::string> compose_files{};
  std::vector<std::string> env_files{};
  std::vector<std::string> profiles{};
  std::vector<std::string> variables{};  // each --env
  std::vector<std::string> peers{};
  bool replaces_h2 = false;
};

/// Seeds A to B, both included; without an end a hunt counts up.
struct SeedRange {
  std::uint64_t first = 1;
  std::optional<std::uint64_t> last;
};

/// "17". Errors: invalid_argument.
Result<std::uint64_t> parse_seed(std::string_view text);
/// "1..300", "17". Errors: invalid_argument: not numbers, or the first behind the last.
Result<SeedRange> parse_seeds(std::string_view text);
/// "8". Errors: invalid_argument.
Result<int> parse_jobs(std::string_view text);

/// "2GiB", "512MiB"; zero for "none". Errors: invalid_argument: no size, or less than a run needs
/// to begin.
Result<std::int64_t> parse_memory(std::string_view text);

/// Warnings for variables LOGQUAKE_... in `environment` that nothing reads, with what may have been
/// meant.
std::vector<std::string> unknown_variables(const char* const* environment,
                                           std::vector<std::string> known);

}  // namespace logquake::scenario
