// Plays the scripts in testdata/: a directive, "----", and its exact output. LOGQUAKE_REWRITE=1 updates the output.
//
//   voters N [pre-vote] [dynamic]   declares the nodes 1 to N
//   stored NODE EPOCH [E ...]       gives a node that epoch, and one entry for each E, before it starts
//   start [NODE]                    starts all nodes, or restarts one from what it has stored
//   timeout NODE                    lets time pass until the node's timer fires; the others sleep
//   send FROM TO                    delivers one request, and its response
//   settle NODE ...                 lets these nodes exchange requests until nothing changes
//   append NODE, compact NODE, resign NODE
//   add-voter LEADER NODE, remove-voter LEADER NODE
#include <gtest/gtest.h>

#include <fstream>
#include <iterator>
#include <map>
#include <sstream>

#include "models/kraft/quorum.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"
#include "sim/base/text.h"
#include "sim/testing/golden_file.h"

namespace logquake::kafka::kraft::quorum_scripts_test {
namespace {

using Words = std::vector<std::string>;

std::string state_text(const Quorum& node) {
  const auto& election = node.election();
  auto text = format("{} in epoch {}", name_of(node.role()), election.epoch);
  if (election.leader != no_broker) text += format(", leader {}", election.leader);
  if (election.voted != no_broker) text += format(", voted {}", election.voted);
  Words entries;
  if (node.log().start() > 0) entries.push_back(format("snapshot<{}", node.log().start()));
  for (const auto& entry : node.log().entries)
    entries.push_back(format("e{}{}", entry.epoch, entry.voters.empty() ? "" : "v"));
  text += format(", log [{}], committed {}", joined(entries, " "), node.high_watermark());
  if (!node.rules().has_dynamic_voters) return text;
  text += ", voters";
  for (const auto& voter : node.voters()) text += format(" {}", voter.id);
  return text;
}

std::string response_text(const RaftResponse& response) {
  if (!response.is_ok) return format("refused in epoch {}", response.epoch);
  if (response.snapshot) return format("snapshot below {}", response.snapshot->position.end);
  if (response.diverging)
    return format("epoch {} ends at {}", response.diverging->epoch, response.diverging->end);
  return response.entries.empty() ? "ok" : format("entries: {}", response.entries.size());
}

class ScriptedQuorum {
 public:
  /// Returns what the directive has printed, and then the state of each node that it has changed.
  std::string play(const Words& words) {
    auto output = perform(words);
    for (auto& [id, node] : nodes_) {
      flush(id);
      if (const auto text = state_text(node); std::exchange(shown_[id], text) != text)
        output += format("{}: {}\n", id, text);
    }
    return output.empty() ? "ok\n" : output;
  }

 private:
  std::string perform(const Words& words) {
    const auto& verb = words.front();
    const auto number = [&words](std::size_t at) { return std::stoi(words.at(at)); };
    if (verb == "voters") {
      for (int id = 1; id <= number(1); ++id) rules_.voters.emplace_back(id);
      rules_.has_pre_vote = contains(words, "pre-vote");
      rules_.has_dynamic_voters = contains(words, "dynamic");
    } else if (verb == "stored") {
      elections_[number(1)].epoch = number(2);
      for (std::size_t at = 3; at < words.size(); ++at)
        logs_[number(1)].entries.push_back({number(at)});
    } else if (verb == "start") {
      for (const auto id : rules_.voters) {
        if (words.size() == 1 || id.value() == number(1)) start(id.value());
      }
    } else if (verb == "send") {
      return send(number(1), number(2));
    } else if (verb == "timeout") {
      return fire_timer(nodes_.at(number(1)));
    } else if (verb == "settle") {
      settle({words.begin() + 1, words.end()});
    } else if (verb == "add-voter" || verb == "remove-voter") {
      return format("{}\n", name_of(nodes_.at(number(1)).change_voters(
                                {BrokerId(number(2)), verb == "add-voter"}, now_)));
    } else {
      act(verb, nodes_.at(number(1)));
    }
    return {};
  }

  std::string fire_timer(Quorum& node) {
    const auto before = std::exchange(now_, std::max(now_, node.deadline()));
    node.on_time(now_);
    return format("after {} ms\n", (now_ - before) / 1ms);
  }

  void act(const std::string& verb, Quorum& node) {
    if (verb == "append") {
      node.append(to_bytes("data"));
    } else if (verb == "compact") {
      node.compact(node.high_watermark(), to_bytes("state"));
    } else {
      ASSERT_EQ(verb, "resign");
      node.resign(now_);
    }
  }

  void start(int id) {
    auto rules = rules_;
    rules.self = BrokerId(id);
    nodes_.erase(id);
    nodes_.try_emplace(id, rules, elections_[id], logs_[id],
                       sim::Random(static_cast<std::uint64_t>(id)), now_);
  }

  void flush(int id) {
    auto& node = nodes_.at(id);
    node.on_flushed();
    node.check_invariants(std::exchange(elections_[id], node.election()));
    logs_[id] = node.log();
  }

  std::string send(int from, int to) {
    auto& sender = nodes_.at(from);
    if (!sender.wants_to_send(BrokerId(to))) return "nothing to send\n";
    const auto request = sender.next_request();
    const auto response = nodes_.at(to).on_request(request, now_);
    sender.on_response(BrokerId(to), request, response, now_);
    flush(from);
    flush(to);
    constexpr std::array names{"pre-vote", "Vote", "BeginQuorumEpoch", "EndQuorumEpoch", "Fetch"};
    return format("{} in epoch {}: {}\n", names.at(static_cast<std::size_t>(request.api)),
                  request.epoch, response_text(response));
  }

  void settle(const Words& ids) {
    constexpr int rounds =
        8;  // chosen: an election and the replication of its first entry take five
    for (int round = 0; round < rounds; ++round) {
      for (const auto& from : ids) {
        for (const auto& to : ids) {
          if (from != to) send(std::stoi(from), std::stoi(to));
        }
      }
    }
  }

  Instant now_{};
  QuorumRules rules_;
  std::map<int, Election> elections_;
  std::map<int, RaftLog> logs_;
  std::map<int, Quorum> nodes_;
  std::map<int, std::string> shown_;
};

void expect_script(const std::string& name) {
  const auto path = format("{}/models/kraft/testdata/{}.txt", LOGQUAKE_SOURCE_DIR, name);
  std::ifstream file(path);
  ASSERT_TRUE(file) << path;
  ScriptedQuorum quorum;
  std::string played;
  bool is_output = false;
  for (std::string line; std::getline(file, line);) {
    is_output = line == "----" || (is_output && !line.empty());
    if (is_output) continue;
    played += line + "\n";
    std::istringstream words(line);
    if (!line.empty() && !line.starts_with('#'))
      played += "----\n" + quorum.play({std::istream_iterator<std::string>(words), {}});
  }
  sim::testing::expect_golden(path, played);
}

TEST(KraftScripts, FirstElection) { expect_script("first_election"); }
TEST(KraftScripts, AShorterLogGetsNoVote) { expect_script("a_shorter_log_gets_no_vote"); }
TEST(KraftScripts, TheLastEpochBeatsTheLength) { expect_script("the_last_epoch_beats_the_length"); }
TEST(KraftScripts, OneVoteInAnEpoch) { expect_script("one_vote_in_an_epoch"); }
TEST(KraftScripts, ASplitVote) { expect_script("a_split_vote"); }
TEST(KraftScripts, PreVoteProtectsTheLeader) { expect_script("pre_vote_protects_the_leader"); }
TEST(KraftScripts, WithoutPreVoteAFollowerDeposesTheLeader) {
  expect_script("without_pre_vote_a_follower_deposes_the_leader");
}
TEST(KraftScripts, AnIsolatedLeaderResigns) { expect_script("an_isolated_leader_resigns"); }
TEST(KraftScripts, AResigningLeaderNamesItsSuccessor) {
  expect_script("a_resigning_leader_names_its_successor");
}
TEST(KraftScripts, ARestartedLeaderDoesNotLead) {
  expect_script("a_restarted_leader_does_not_lead");
}
TEST(KraftScripts, AnOldLeaderTruncates) { expect_script("an_old_leader_truncates"); }
TEST(KraftScripts, DivergenceOverTwoEpochs) { expect_script("divergence_over_two_epochs"); }
TEST(KraftScripts, AnEarlierEpochIsNotCommittedByCounting) {
  expect_script("an_earlier_epoch_is_not_committed_by_counting");
}
TEST(KraftScripts, ALateFollowerFetchesTheSnapshot) {
  expect_script("a_late_follower_fetches_the_snapshot");
}
TEST(KraftScripts, ASnapshotReplacesADivergedLog) {
  expect_script("a_snapshot_replaces_a_diverged_log");
}
TEST(KraftScripts, OneVoterChangeAtATime) { expect_script("one_voter_change_at_a_time"); }
TEST(KraftScripts, ARemovedLeaderResigns) { expect_script("a_removed_leader_resigns"); }
TEST(KraftScripts, ATruncatedVoterChangeIsUndone) {
  expect_script("a_truncated_voter_change_is_undone");
}
TEST(KraftScripts, StaticVotersCannotChange) { expect_script("static_voters_cannot_change"); }

}  // namespace
}  // namespace logquake::kafka::kraft::quorum_scripts_test
