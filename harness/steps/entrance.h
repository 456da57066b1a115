// The one way from the living world into a served platform: what passes is written down first.
#pragma once

#include <cstdio>
#include <functional>
#include <string>

#include "harness/run/stage.h"
#include "harness/steps/client_deadlines.h"
#include "harness/steps/pace.h"

namespace logquake::scenario {

/// A line for the person who runs the server.
using Say = std::function<void(const std::string& line)>;

/// The journal of a session, while it grows.
class JournalFile {
 public:
  /// Appends to what is there.
  JournalFile(const std::string& path, Say say);
  JournalFile(const JournalFile&) = delete;
  JournalFile& operator=(const JournalFile&) = delete;
  ~JournalFile();

  /// On its way to the disk when this returns: a session that kills the process can be replayed.
  void add(const JournalEntry& entry);
  /// The run's own, unless the journal has not held all of it.
  void end_with(std::uint64_t fingerprint);
  bool is_whole() const { return is_whole_; }

 private:
  void give_up(Duration at, const std::string& why);

  std::FILE* file_;
  Say say_;
  std::size_t bytes_ = 0;
  bool is_whole_ = true;
};

class Entrance {
 public:
  Entrance(Stage& stage, JournalFile& journal, Speed speed)
      : stage_(stage), journal_(journal), pace_(speed, std::chrono::steady_clock::now()) {}

  /// Lets the simulation follow the real clock by one step.
  void catch_up();
  /// At the present instant; as Stage::enter().
  Result<std::string> enter(JournalEntry entry);
  /// When the simulation has something to do next.
  Pace::RealTime next_due() const;

  void note_interest() { pace_.note_interest(stage_.now()); }
  void note(const ClientDeadline& deadline);
  /// Lets a speed that skips waits skip at most that much from now on.
  void allow_skip(Duration length) { skips_until_ = skipped() + length; }
  Duration skipped() const { return pace_.skipped(); }
  /// The simulated time that the clients have seen.
  Duration unskipped_time() const { return stage_.now() - skipped(); }
  void count_clients(std::size_t clients) { clients_ = clients; }
  std::size_t clients() const { return clients_; }
  Stage& stage() const { return stage_; }

 private:
  Stage& stage_;
  JournalFile& journal_;
  Pace pace_;
  ClientDeadlines deadlines_;
  Duration skips_until_{};  // as skipped()
  std::size_t clients_ = 0;
};

}  // namespace logquake::scenario
