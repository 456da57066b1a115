// Everything that the programs of one run did: enough to replay the run without them.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "harness/programs/program_host.h"
#include "sim/base/result.h"

namespace logquake::scenario {

/// Its name in a run directory. It holds all that the programs sent and printed, unmasked.
inline constexpr std::string_view program_journal_file = "programs.journal";

struct ProgramTurn {
  std::string machine;
  std::int64_t at = 0;             // on the machine's monotonic clock, like the frames' times
  std::int64_t clock_offset = 0;   // simulated time minus that clock
  std::uint32_t input_digest = 0;  // in a process's first turn, also of its launch
  std::vector<ProgramFrame> output{};
  bool operator==(const ProgramTurn&) const = default;
};

class ProgramJournal {
 public:
  /// In memory. Chosen: two journals fit a hunt's worker; half an hour of a turn each millisecond.
  static constexpr std::size_t most_bytes = std::size_t{256} << 20;

  /// The format is the same in all, but a replay must give the programs the same input as the
  /// recording did. In version 1 a program's name means its first copy, no schema registry starts
  /// on demand, and the first unsupported call ends the run. Up to version 2, real Kafka servers
  /// have another command line, and nobody asks them about open transactions.
  static constexpr int newest_version = 3;
  int version = newest_version;

  /// Does nothing once the journal is full.
  void add(ProgramTurn turn);
  bool is_full() const { return bytes_ >= most_bytes; }
  /// Of all machines, in the order in which they ran.
  const std::vector<ProgramTurn>& turns() const { return turns_; }

  /// A line with the format's version, then the turns as varints in a zlib stream.
  std::string encode() const;
  /// Errors: corrupt.
  static Result<ProgramJournal> decode(std::string_view file);

 private:
  std::vector<ProgramTurn> turns_;
  std::size_t bytes_ = 0;
};

}  // namespace logquake::scenario
