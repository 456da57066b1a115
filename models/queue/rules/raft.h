// One member of a Raft group, without snapshots or changes of membership: messages and time-outs in,
// effects out. Source: S-QUE-40; Ongaro and Ousterhout 2014, figure 2.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "sim/base/describe.h"

namespace logquake::queue {

struct LogEntry {
  std::int64_t term = 0;
  std::string command{};  // empty: a new leader's first
  LOGQUAKE_FIELDS(term, command);
};

struct RaftMessage {
  enum class Kind : std::uint8_t { ask_vote, vote, append, appended };
  Kind kind{};
  std::string from{};
  std::string to{};
  std::int64_t term = 0;
  std::int64_t index = 0;  // the candidate's last, the one before `entries`, or the follower's
  std::int64_t index_term = 0;
  std::int64_t commit = 0;
  std::vector<LogEntry> entries{};
  bool is_agreed = false;
  LOGQUAKE_FIELDS(kind, from, to, term, index, index_term, commit, entries, is_agreed);
};

/// What has to be on the disk: the log is cut after `after`, and goes on with `entries`.
struct RaftWrite {
  std::int64_t term = 0;
  std::string voted_for{};
  std::int64_t after = 0;
  std::vector<LogEntry> entries{};
  LOGQUAKE_FIELDS(term, voted_for, after, entries);
};

class Raft {
 public:
  /// To be performed in the order of the fields.
  struct Effects {
    std::vector<RaftWrite> writes{};
    std::vector<std::pair<std::int64_t, LogEntry>> committed{};  // with their indexes
    std::vector<RaftMessage> messages{};
    bool defers_election = false;
  };

  Raft(std::string self, std::vector<std::string> members, bool commits_alone = false);
  void recover(const RaftWrite& write);

  void on_message(const RaftMessage& message);
  void on_election_timeout();
  void on_heartbeat();
  /// Ignored unless it leads.
  void propose(std::string command);
  Effects take_effects();

  bool leads() const { return leader_ == self_; }
  /// Empty while none is known.
  const std::string& leader() const { return leader_; }
  std::int64_t term() const { return term_; }

 private:
  struct Follower {
    std::int64_t sent = 0;
    std::int64_t matched = 0;
  };

  std::int64_t last() const { return std::ssize(log_); }
  std::int64_t term_at(std::int64_t index) const;
  void write(std::int64_t after, std::vector<LogEntry> entries);
  void send(RaftMessage message, const std::string& to);
  void replicate(const std::string& to);
  void on_append(const RaftMessage& message);
  void count_votes();
  void advance_commit();

  std::string self_;
  std::vector<std::string> members_;
  bool commits_alone_;  // a mistake
  std::int64_t term_ = 0;
  std::string voted_for_;
  std::vector<LogEntry> log_;
  std::string leader_;
  std::set<std::string> votes_;
  std::map<std::string, Follower> followers_;
  std::int64_t commit_ = 0;
  std::int64_t applied_ = 0;
  Effects effects_;
};

}  // namespace logquake::queue
