// Checks each step of a Raft node against the message that caused it, and against its disk.
#include <algorithm>
#include <map>
#include <optional>
#include <set>

#include "harness/scenario/step_checker.h"
#include "models/broker/cluster_facts.h"
#include "models/kraft/steps.h"
#include "models/protocol/wire/stored_value.h"
#include "scenarios/common/checker_factory.h"
#include "scenarios/common/disk_damage.h"
#include "scenarios/kafka/checkers/broker_steps.h"
#include "sim/base/contains.h"
#include "sim/base/phrase.h"
#include "sim/disk/disk.h"
#include "sim/node.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::kafka::kraft::checks {
namespace {

constexpr std::string_view quorum_state_file = "kraft-metadata/quorum-state";
constexpr std::string_view metadata_log_file = "kraft-metadata/metadata-log";

bool is_durable(const sim::Disk& disk, std::string_view path) {
  const auto file = disk.inspect(path);
  return file && file->synced == file->size && !file->has_unsynced_cut &&
         !file->was_renamed_unsynced && disk.is_name_durable(path);
}

/// Whether the file has `count` frames of checksum, length and body, and ends with `last`.
template <class Value>
bool has_frames(const sim::Disk& disk, std::string_view path, std::int64_t count,
                const Value& last) {
  const auto file = disk.inspect(path);
  const Bytes bytes = disk.peek(path, 0, file ? file->size : 0);
  ByteView rest = bytes;
  ByteView body;
  for (constexpr std::size_t head = 8; rest.size() >= head; --count) {
    const std::size_t length = wire::Reader(rest.subspan(4)).uint32();
    if (length > rest.size() - head) return false;
    body = rest.subspan(head, length);
    rest = rest.subspan(head + length);
  }
  return count == 0 && rest.empty() && wire::from_stored<Value>(body) == last;
}

bool is_prefix(const LogPosition& position, const RaftLog& log) {
  return position.end >= log.start() && position.end <= log.end() &&
         log.position_at(position.end) == position;
}

/// The rules for one node. It keeps the state that the node's last step left.
class RaftNodeRules {
 public:
  void restart() {
    RaftNodeRules next;
    next.election_ = election_;
    // It may have died between a truncation and the end of that step.
    if (!expected_) next.position_ = position_;
    *this = std::move(next);
  }

  void take(const RaftRequest& request) {
    if (log_ == nullptr) return;
    if (request.api != RaftApi::fetch) {
      least_epoch_ = request.epoch;
    } else if (role_ == Role::leader && request.epoch == election_.epoch &&
               is_prefix(request.position, *log_)) {
      fetched_[{request.from, request.directory}] = request.position.end;
      const Voter fetcher{request.from, request.directory};
      if (request.position == position_ && !contains(caught_up_, fetcher))
        caught_up_.push_back(fetcher);
    }
  }

  void take(const RaftResponseTaken& taken) {
    const auto& request = taken.request;
    const auto& response = taken.response;
    least_epoch_ = response.epoch;
    if (log_ == nullptr || !response.is_ok || request.epoch != election_.epoch) return;
    if (request.api == RaftApi::vote) votes_.push_back({taken.from, response.directory});
    if (request.api == RaftApi::pre_vote) pre_votes_.push_back({taken.from, response.directory});
    if (request.api != RaftApi::fetch || request.position != position_) return;
    if (response.snapshot) {
      expected_ = {response.snapshot->position.end, response.snapshot->position.end, true};
    } else if (response.diverging) {
      auto end = std::min(response.diverging->end, position_.end);
      while (end > log_->start() && log_->at(end - 1).epoch > response.diverging->epoch) --end;
      expected_ = {end, high_watermark_, true};
    } else {
      const auto end = position_.end + std::ssize(response.entries);
      expected_ = {end, std::max(high_watermark_, std::min(response.high_watermark, end)),
                   std::ranges::any_of(response.entries,
                                       [](const Entry& each) { return !each.voters.empty(); })};
    }
  }

  /// `disk`: null if it lies.
  void check(const RaftStateSaved& next, const sim::Disk* disk) {
    const bool is_first = log_ == nullptr;
    const bool has_new_role = is_first || next.role != role_ || next.election != election_;
    const bool is_rewritten =
        has_new_role || next.log.start() != start_ || (expected_ && expected_->is_more_than_append);
    const auto position = next.log.position();
    require(next.election.epoch >= std::exchange(least_epoch_, 0), "K-KR-12",
            "ignores a higher epoch");
    require(next.log.start() <= next.high_watermark && next.high_watermark <= position.end,
            "K-KR-14", "has a high watermark outside its log");
    if (disk != nullptr && (is_rewritten || position != position_))
      check_disk(next, *disk, is_rewritten);
    if (is_rewritten || next.voters != voters_) check_voters(next);
    if (!is_first) check_log(next);
    if (has_new_role) change_role(next);
    const bool is_voter = contains(voters_, Voter{next.rules.self, next.rules.directory});
    has_fetched_ =
        is_voter && !has_new_role && role_ == Role::follower && (has_fetched_ || expected_);
    expected_.reset();
    log_ = &next.log;
    start_ = next.log.start();
    position_ = position;
    high_watermark_ = next.high_watermark;
  }

  // K-KR-2, K-KR-8: a message tells only what a finished step has stored.
  void check(const RaftRequest& request) {
    require(request.epoch == election_.epoch && request.position == position_, "K-KR-8",
            "sends an epoch or a log end that it has not stored");
  }

  void check(const RaftRequest& request, const RaftResponse& response) {
    require(response.epoch == election_.epoch && response.leader == election_.leader, "K-KR-2",
            "responds with an epoch or a leader that it has not stored");
    if (!response.is_ok || log_ == nullptr) return;
    require(request.epoch == election_.epoch, "K-KR-12", "accepts a request of another epoch");
    if (request.api == RaftApi::fetch) return check_fetch(request, response);
    if (request.api != RaftApi::vote && request.api != RaftApi::pre_vote) return;
    // K-KR-6, K-KR-23.
    require(request.position >= position_, "K-INV-31",
            "votes for a candidate whose log is behind its own");
    if (request.api == RaftApi::vote) {
      require(election_.voted == request.from && election_.leader == no_broker, "K-INV-30",
              "grants a vote that it has not stored, or although the epoch has a leader");
    } else {
      require(role_ != Role::leader && !has_fetched_, "K-INV-101",
              "grants a pre-vote although it has a working leader");
    }
  }

  void check_activation() {
    if (role_ == Role::leader)
      require(has_committed_epoch(), "K-KR-29",
              "becomes the active controller before its epoch is committed");
  }

  void report(std::string_view node, scenario::Findings& findings) {
    if (clause_ == nullptr) return;
    findings.violation(
        std::exchange(clause_, nullptr),
        Phrase("the Raft node on {} {} ({} in epoch {}, log end {}, high watermark {})", node,
               mistake_, name_of(role_), election_.epoch, position_.end, high_watermark_));
  }

 private:
  /// What a Fetch response makes of a follower's log.
  struct Expected {
    std::int64_t end;
    std::int64_t high_watermark;
    bool is_more_than_append;
  };

  void require(bool holds, const char* clause, const char* what) {
    if (holds || clause_ != nullptr) return;
    clause_ = clause;
    mistake_ = what;
  }

  bool has_committed_epoch() const {
    return log_->position_at(high_watermark_).epoch == election_.epoch;
  }

  template <class Agrees>
  static bool has_majority(const RaftStateSaved& state, Agrees agrees) {
    const Voter self{state.rules.self, state.rules.directory};
    return 2 * std::ranges::count_if(
                   state.voters, [&](const Voter& each) { return each == self || agrees(each); }) >
           std::ssize(state.voters);
  }

  // K-KR-2, K-KR-8, K-KR-27.
  void check_disk(const RaftStateSaved& next, const sim::Disk& disk, bool is_rewritten) {
    const auto& log = next.log;
    if (next.election != election_) {
      require(is_durable(disk, quorum_state_file) &&
                  has_frames(disk, quorum_state_file, 1, next.election),
              "K-INV-30", "acts on an epoch, vote or leader that is not durable in quorum-state");
      const auto keeps = [](BrokerId before, BrokerId after) {
        return before == no_broker || before == after;
      };
      require(
          next.election.epoch > election_.epoch || (next.election.epoch == election_.epoch &&
                                                    keeps(election_.leader, next.election.leader) &&
                                                    keeps(election_.voted, next.election.voted)),
          "K-INV-30", "forgets its epoch, or changes its vote or its leader within one");
    }
    // A broker without the controller role does not sync its log.
    if (contains(next.rules.voters, next.rules.self)) {
      require(is_durable(disk, metadata_log_file), "K-INV-31",
              "acts on metadata that it has not synced");
      require(log_ != nullptr || log.position() >= position_, "K-INV-31",
              "restarts without metadata that it had synced");
    }
    if (is_rewritten)
      require(log.entries.empty() ? has_frames(disk, metadata_log_file, 1, log.snapshot)
                                  : has_frames(disk, metadata_log_file, std::ssize(log.entries) + 1,
                                               log.entries.back()),
              "K-KR-8", "has another metadata log on disk than in memory");
  }

  void check_voters(const RaftStateSaved& next) {
    auto newest = next.log.voters_at(next.log.end());
    if (newest.empty()) {
      for (const BrokerId id : next.rules.voters) newest.push_back({id});
    }
    require(next.voters == newest, "K-KR-50", "uses other voters than the newest in its log");
    if (role_ == Role::leader && newest != voters_) {
      std::set<BrokerId> ids;
      for (const auto& each : newest) {
        ids.insert(each.id);
        require(contains(voters_, each) || contains(caught_up_, each), "K-INV-84",
                "adds a voter that has never caught up with it");  // K-KR-52
      }
      require(has_committed_epoch() && ids.size() == newest.size() &&
                  std::abs(std::ssize(newest) - std::ssize(voters_)) == 1,
              "K-INV-84",
              "changes the voters before its epoch is committed, or not by exactly one node");
    }
    voters_ = std::move(newest);
  }

  void check_log(const RaftStateSaved& next) {
    const std::pair result(next.log.end(), next.high_watermark);
    if (role_ != Role::leader && next.role != Role::leader) {
      const auto expected = expected_ && next.role == Role::follower
                                ? std::pair(expected_->end, expected_->high_watermark)
                                : std::pair(position_.end, high_watermark_);
      return require(
          result == expected, "K-KR-8",
          "has another log end or high watermark than its leader's Fetch responses imply");
    }
    require(result.first >= position_.end && result.second >= high_watermark_, "K-KR-9",
            "truncates its log or lowers its high watermark as leader");
    if (next.high_watermark <= high_watermark_ || clause_ != nullptr) return;
    require(next.log.position_at(next.high_watermark).epoch == next.election.epoch, "K-KR-9",
            "commits without an entry of its own epoch");
    require(has_majority(next,
                         [&](const Voter& each) {
                           return fetched_[{each.id, each.directory}] >= next.high_watermark;
                         }),
            "K-KR-9", "commits what no majority has fetched");
  }

  void change_role(const RaftStateSaved& next) {
    const bool is_new_epoch = next.election.epoch != election_.epoch;
    if (is_new_epoch && log_ != nullptr && next.role == Role::candidate && next.rules.has_pre_vote)
      require(has_majority(next, [&](const Voter& each) { return contains(pre_votes_, each); }),
              "K-KR-23", "starts an election without a majority of pre-votes");
    if (is_new_epoch) {
      votes_.clear();
      pre_votes_.clear();
      fetched_.clear();
      caught_up_.clear();
    }
    if (next.role == Role::leader) {
      require(has_majority(next, [&](const Voter& each) { return contains(votes_, each); }),
              "K-INV-30", "leads without a majority of votes");
      require(next.election.leader == next.rules.self &&
                  next.log.position().epoch == next.election.epoch,
              "K-KR-2", "leads without having stored that");
    }
    role_ = next.role;
    election_ = next.election;
  }

  void check_fetch(const RaftRequest& fetch, const RaftResponse& response) {
    require(role_ == Role::leader, "K-KR-8", "serves a Fetch without being the leader");
    require(response.high_watermark <= (has_committed_epoch() ? high_watermark_ : 0), "K-KR-9",
            "sends a high watermark that it has not reached in its epoch");
    if (response.snapshot) return;
    require(is_prefix(fetch.position, *log_)
                ? !response.diverging &&
                      fetch.position.end + std::ssize(response.entries) <= position_.end
                : response.diverging.has_value(),
            "K-KR-8", "answers a Fetch with a diverging epoch, or without one, against its log");
  }

  Role role_ = Role::unattached;
  Election election_;
  const RaftLog* log_ = nullptr;  // null before the first step of a life
  std::int64_t start_ = 0;
  LogPosition position_;
  std::int64_t high_watermark_ = 0;
  std::vector<Voter> voters_;

  // From the messages of this epoch.
  std::vector<Voter> votes_;
  std::vector<Voter> pre_votes_;
  std::map<std::pair<BrokerId, std::int32_t>, std::int64_t> fetched_;
  std::vector<Voter> caught_up_;
  bool has_fetched_ = false;

  // From the message of the step in progress.
  std::int32_t least_epoch_ = 0;
  std::optional<Expected> expected_;

  const char* clause_ = nullptr;
  const char* mistake_ = nullptr;
};

class RaftStepsAreValid : public scenario::StepChecker {
 public:
  void on_fact(const sim::TraceEvent& event, scenario::Findings& findings) override {
    event.subscribe_to<RaftStateSaved, RaftRequestTaken, RaftResponseTaken, RaftRequestSent,
                       RaftResponseSent, ControllerElected, sim::NodeStarted, sim::NodeLostDisk,
                       sim::FaultStruck>();
    auto& node = nodes_[event.node];
    if (const auto* saved = event.as<RaftStateSaved>()) {
      ++steps_;
      const bool is_readable = event.machine != nullptr && !damage_.has_lied(event.node_name);
      node.check(*saved, is_readable ? &event.machine->disk() : nullptr);
    } else if (const auto* asked = event.as<RaftRequestTaken>()) {
      node.take(asked->request);
    } else if (const auto* answered = event.as<RaftResponseTaken>()) {
      node.take(*answered);
    } else if (const auto* asks = event.as<RaftRequestSent>()) {
      node.check(asks->request);
    } else if (const auto* answers = event.as<RaftResponseSent>()) {
      node.check(answers->request, answers->response);
    } else if (event.as<ControllerElected>() != nullptr) {
      node.check_activation();
    } else if (const auto* started = event.as<sim::NodeStarted>()) {
      if (lost_disks_.erase(started->node) > 0) node = {};
      node.restart();
    } else if (const auto* lost = event.as<sim::NodeLostDisk>()) {
      lost_disks_.insert(lost->node);
    } else if (event.as<sim::FaultStruck>() != nullptr) {
      damage_.on_fact(event);
    }
    node.report(event.node_name, findings);
  }

  void at_end(const scenario::Ending& /*ending*/, scenario::Findings& findings) override {
    if (steps_ > 0)
      findings.promise(
          "K-KR-2",
          Phrase("{} Raft steps, each justified by messages and stored before it took effect",
                 steps_));
  }

 private:
  std::map<sim::NodeId, RaftNodeRules> nodes_;
  std::set<std::string> lost_disks_;
  scenario::DiskDamage damage_;
  std::int64_t steps_ = 0;
};

}  // namespace
}  // namespace logquake::kafka::kraft::checks

namespace logquake::scenario {

CheckerFactory raft_steps_are_valid() {
  return factory_of<kafka::kraft::checks::RaftStepsAreValid>("raft-steps-are-valid");
}

}  // namespace logquake::scenario
