// One node of KRaft's pull-based Raft, as a pure state machine: messages and the time go in. Its carrier
// makes election() and log() durable before it sends anything. Source: K-KR-3 to 15, K-KR-20 to 28.
#pragma once

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <string_view>
#include <vector>

#include "models/kraft/raft_log.h"
#include "models/protocol/errors.h"
#include "sim/base/time.h"
#include "sim/random.h"

namespace logquake::kafka::kraft {

enum class Role : std::uint8_t { unattached, prospective, candidate, leader, resigned, follower };
std::string_view name_of(Role role);

struct QuorumRules {
  BrokerId self{};
  std::vector<BrokerId> voters{};  // the initial ones, and all that can become one
  Duration election_timeout = 1s;
  Duration election_backoff = 1s;  // only without pre-vote
  Duration fetch_timeout = 2s;
  bool has_pre_vote = true;
  bool has_dynamic_voters = false;
  std::int32_t directory = 0;
  // Injected bugs.

  bool votes_for_any_log = false;
  bool observer_stays_at_bootstrap = false;
  bool backs_off_without_jitter = false;
  bool overlaps_voter_changes = false;
  bool skips_check_quorum = false;
  bool followers_grant_pre_votes = false;
};

/// What the leader knows of a node that fetches.
struct FetchProgress {
  std::int64_t end = -1;
  std::optional<Instant> last_fetch{};
  std::optional<Instant> last_caught_up{};
  std::int32_t directory = 0;
};

class Quorum {
 public:
  Quorum(QuorumRules rules, Election stored, RaftLog log, sim::Random random, Instant now);

  Role role() const { return role_; }
  const Election& election() const { return election_; }
  const RaftLog& log() const { return log_; }
  std::int64_t high_watermark() const { return high_watermark_; }
  const QuorumRules& rules() const { return rules_; }
  const std::vector<Voter>& voters() const { return voters_; }
  bool is_voter(const Voter& node) const { return std::ranges::count(voters_, node) > 0; }
  bool is_voter() const { return is_voter({rules_.self, rules_.directory}); }
  bool is_controller() const { return std::ranges::count(rules_.voters, rules_.self) > 0; }
  /// It leads, and an entry of its own epoch is committed (K-KR-9).
  bool has_committed_epoch() const {
    return role_ == Role::leader && high_watermark_ > epoch_start_;
  }
  const std::map<BrokerId, FetchProgress>& progress() const { return progress_; }
  /// The leader wanted it to truncate committed entries. Kafka exits.
  bool has_diverged() const { return has_diverged_; }

  /// Whether next_request() has one for that voter. The carrier keeps one in flight to each.
  bool wants_to_send(BrokerId to) const;
  RaftRequest next_request();
  /// Nothing: the connection broke, or the request timed out.
  void on_response(BrokerId from, const RaftRequest& request,
                   const std::optional<RaftResponse>& response, Instant now);
  RaftResponse on_request(const RaftRequest& request, Instant now);
  /// For a Fetch that waits at the leader.
  bool has_news_for(const RaftRequest& fetch) const;
  RaftResponse answer_fetch(const RaftRequest& fetch) const;

  Instant deadline() const {
    return role_ == Role::leader ? std::min(timer_, next_reminder_) : timer_;
  }
  void on_time(Instant now);

  /// As leader. Returns the entry's offset.
  std::int64_t append(Bytes data);
  /// As leader. Appends the new set of voters, which counts at once.
  ErrorCode change_voters(const ChangeVoter& change, Instant now);
  void resign(Instant now);
  /// Replaces the committed entries below `end`.
  void compact(std::int64_t end, Bytes snapshot);
  /// Below this offset the stored log equals log().
  std::int64_t flushed_end() const { return flushed_end_; }
  void on_flushed();
  /// The carrier calls it after each input. `before` is election() before that input.
  void check_invariants(const Election& before) const;

 private:
  // quorum.cc: elections
  void become(Role role, Instant timer);
  void observe(std::int32_t epoch, BrokerId leader, Instant now);
  void start_election(Role role, Instant now);
  void count_votes(Instant now);
  void give_up_election(Instant now);
  bool grant_vote(const RaftRequest& request, Instant now);
  void on_end_epoch(const RaftRequest& request, Instant now);
  Instant election_deadline(Instant now);
  bool is_majority(std::size_t count) const { return 2 * count > voters_.size(); }
  void restart_check_quorum(Instant now);

  // quorum_voters.cc
  void read_voters();
  std::vector<BrokerId> other_voters() const;

  // quorum_replication.cc
  void note_fetch(const RaftRequest& fetch, Instant now);
  void apply_fetched(const RaftResponse& response);
  void advance_high_watermark();
  bool needs_snapshot(const LogPosition& position) const;
  bool matches(const LogPosition& position) const;
  BrokerId fetch_target() const;

  QuorumRules rules_;
  Election election_;
  RaftLog log_;
  sim::Random random_;
  std::vector<Voter> voters_;
  std::int64_t voters_end_ = 0;  // after the VotersRecord that it has appended in this epoch
  Role role_ = Role::unattached;
  Instant timer_{};          // the election, fetch or check-quorum timeout
  Instant next_reminder_{};  // BeginQuorumEpoch to silent voters
  std::int64_t high_watermark_ = 0;
  std::int64_t flushed_end_ = 0;
  std::int64_t epoch_start_ = 0;
  std::set<BrokerId> unanswered_;  // voters that owe an answer in this role
  std::set<BrokerId> granted_;
  std::set<BrokerId> fetched_;  // since the check-quorum timer began
  std::map<BrokerId, FetchProgress> progress_;
  std::size_t bootstrap_ = 0;  // the voter to ask for the leader
  bool seeks_leader_ = false;
  bool has_fetched_ = false;
  bool has_diverged_ = false;
};

}  // namespace logquake::kafka::kraft
