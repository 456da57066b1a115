#include "models/kraft/raft_node.h"

#include <algorithm>
#include <limits>
#include <mutex>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "models/kraft/facts.h"
#include "models/kraft/probes.h"
#include "models/kraft/steps.h"
#include "sim/show_step.h"

namespace logquake::kafka::kraft {

namespace {

/// Records how long a leader has gone without Fetch requests from a majority (K-INV-83).
class SilenceMonitor {
 public:
  void on_timer(sim::Node& node, const QuorumRules& rules, const Quorum& quorum, Instant due) {
    if (quorum.role() != Role::leader) return;
    // A leader that was blocked in fsync could not resign, and its waiting fetches come first.
    const bool was_blocked = node.now() - due > rules.fetch_timeout;
    if (epoch_ != quorum.election().epoch || was_blocked) leads_since_ = node.now();
    epoch_ = quorum.election().epoch;
    std::vector<Instant> fetches;
    for (const auto& voter : quorum.voters()) {
      const auto known = quorum.progress().find(voter.id);
      const auto last =
          known == quorum.progress().end()
              ? leads_since_
              : std::max(known->second.last_fetch.value_or(leads_since_), leads_since_);
      fetches.push_back(voter.id == rules.self ? node.now() : last);
    }
    std::ranges::stable_sort(fetches);
    const auto silence = node.now() - fetches[(fetches.size() - 1) / 2];
    if (silence >= rules.fetch_timeout)
      node.record(MajoritySilent{rules.self, epoch_, std::ssize(fetches), silence / 1ms});
  }

 private:
  std::int32_t epoch_ = -1;
  Instant leads_since_{};
};

}  // namespace

RaftNode::RaftNode(sim::Node& node, Options options)
    : node_(node),
      options_(std::move(options)),
      storage_(node),
      stored_(storage_.load_election()),
      quorum_{options_.rules, stored_, storage_.load_log(), node.random().split("raft"),
              node.now()},
      stepping_(node, "the Raft thread"),
      changed_(node, "the metadata log"),
      timer_moved_(node, "a Raft timer") {}

void RaftNode::start() {
  step([](Quorum&) {});
  for (const BrokerId voter : options_.rules.voters) {
    if (voter == options_.rules.self) continue;
    auto& wanted = senders_.try_emplace(voter, node_, "a Raft request to send").first->second;
    node_.spawn(format("raft-to-{}", voter), [this, voter, &wanted] { send_to(voter, wanted); });
  }
  node_.spawn("raft-timer", [this] { run_timer(); });
}

void RaftNode::step(const std::function<void(Quorum&)>& change) {
  const std::lock_guard lock(stepping_);
  const auto summary = [this] {
    return std::tuple(quorum_.role(), quorum_.election(), quorum_.log().end(),
                      quorum_.high_watermark());
  };
  const auto before = summary();
  change(quorum_);
  if (quorum_.has_diverged())
    node_.exit("the KRaft leader's log lacks metadata that was committed");
  if (storage_.is_behind(quorum_)) {
    storage_.save(quorum_);
    quorum_.on_flushed();
  }
  quorum_.check_invariants(std::get<Election>(before));
  const auto& election = quorum_.election();
  const std::string_view role =
      quorum_.is_voter() || quorum_.role() == Role::leader ? name_of(quorum_.role()) : "Observer";
  if (const std::pair now(role, election);
      quorum_.is_controller() && std::exchange(recorded_, now) != now)
    node_.record(RoleChanged{options_.rules.self, std::string(role), election.epoch,
                             election.leader, election.voted, quorum_.log().end()});
  show_step(node_, RaftStateSaved{{},
                                  options_.rules,
                                  quorum_.role(),
                                  election,
                                  quorum_.log(),
                                  quorum_.high_watermark(),
                                  quorum_.voters()});
  options_.on_step();
  if (summary() != before) changed_.notify_all();
  if (quorum_.deadline() < wakes_at_) timer_moved_.notify_all();
  for (auto& [voter, wanted] : senders_) {
    if (quorum_.wants_to_send(voter)) wanted.notify_all();
  }
}

void RaftNode::run_timer() {
  SilenceMonitor silence;
  while (!is_stopping_) {
    wakes_at_ = quorum_.deadline();
    if (wakes_at_ <= node_.now()) {
      step([&, due = wakes_at_](Quorum& quorum) {
        quorum.on_time(node_.now());
        silence.on_timer(node_, options_.rules, quorum, due);
      });
    } else {
      timer_moved_.wait(wakes_at_ == Instant::max() ? sim::forever : wakes_at_ - node_.now());
    }
  }
}

void RaftNode::send_to(BrokerId voter, sim::Signal& wanted) {
  ControllerLink link(node_);
  Duration reconnect_backoff{};
  while (true) {
    wanted.wait_until([&] { return quorum_.wants_to_send(voter); });
    std::unique_lock lock(stepping_);  // a step may be waiting for the disk
    if (!quorum_.wants_to_send(voter)) continue;
    const RaftRequest request = quorum_.next_request();
    const auto epoch = quorum_.election().epoch;
    lock.unlock();
    show_step(node_, RaftRequestSent{{}, request});
    const auto response =
        link.call<RaftResponse>(options_.voters.at(voter), request, options_.request_timeout);
    node_.yield(before_raft_response);
    if (quorum_.election().epoch != epoch) node_.probe(response_after_election);
    step([&](Quorum& quorum) {
      if (response) show_step(node_, RaftResponseTaken{{}, voter, request, *response});
      quorum.on_response(voter, request, response, node_.now());
    });
    reconnect_backoff =
        response ? Duration{} : std::clamp<Duration>(2 * reconnect_backoff, 50ms, 500ms);
    if (!response || !response->is_ok)
      node_.sleep_for(std::max(reconnect_backoff, options_.retry_backoff));
  }
}

RaftResponse RaftNode::handle(const RaftRequest& request) {
  RaftResponse response;
  step([&](Quorum& quorum) {
    show_step(node_, RaftRequestTaken{{}, request});
    response = quorum.on_request(request, node_.now());
  });
  if (request.api != RaftApi::fetch || quorum_.has_news_for(request)) return response;
  changed_.wait_until([&] { return quorum_.has_news_for(request); }, 500ms);  // K-KR-4
  node_.yield(before_fetch_answer);
  const std::lock_guard lock(stepping_);
  if (quorum_.role() != Role::leader) node_.probe(fetch_outlived_leader);
  return quorum_.answer_fetch(request);
}

ErrorCode RaftNode::change_voters(const ChangeVoter& change, bool awaits_commit) {
  auto error = ErrorCode::none;
  LogPosition record;
  step([&](Quorum& quorum) {
    error = quorum.change_voters(change, node_.now());
    record = quorum.log().position();
    if (error == ErrorCode::none)
      node_.record(VotersChanged{change.id, change.adds, record.epoch, record.end - 1});
  });
  if (error != ErrorCode::none || !awaits_commit) return error;
  const auto is_committed = [&] {
    return quorum_.election().epoch == record.epoch && quorum_.high_watermark() >= record.end;
  };
  changed_.wait_until([&] { return is_committed() || quorum_.role() != Role::leader; });
  return is_committed() ? ErrorCode::none : ErrorCode::not_leader_or_follower;
}

Uuid RaftNode::directory_id(const Voter& voter) const {
  if (!options_.rules.has_dynamic_voters) return Uuid{};
  auto random = sim::Random(0).split(format("{}/{}", voter.id, voter.directory));
  return Uuid{random.next(), random.next()};
}

std::int32_t RaftNode::directory_number(BrokerId replica, const Uuid& id) const {
  auto replicas = quorum_.voters();
  for (const auto& [other, known] : quorum_.progress())
    replicas.push_back({other, known.directory});
  for (const auto& each : replicas) {
    if (each.id == replica && directory_id(each) == id) return each.directory;
  }
  return std::numeric_limits<std::int32_t>::max();
}

QuorumPartition RaftNode::describe() const {
  QuorumPartition described{.leader_id = quorum_.election().leader,
                            .leader_epoch = quorum_.election().epoch,
                            .high_watermark = quorum_.high_watermark()};
  const auto stamp = [this](std::optional<Instant> at) -> std::int64_t {
    return at ? unix_milliseconds(node_.wall_clock() - (node_.now() - *at)) : -1;
  };
  for (const auto& voter : quorum_.voters()) {
    // Its node has been formatted again, and is listed as an observer.
    if (const auto known = quorum_.progress().find(voter.id);
        known == quorum_.progress().end() || known->second.directory != voter.directory)
      described.current_voters.push_back({voter.id, directory_id(voter), -1, -1, -1});
  }
  for (auto [id, known] : quorum_.progress()) {
    if (id == options_.rules.self) known.last_fetch = known.last_caught_up = node_.now();
    const bool is_voter = quorum_.is_voter({id, known.directory});
    if (!is_voter && known.last_fetch < node_.now() - 5min) continue;
    (is_voter ? described.current_voters : described.observers)
        .push_back({id, directory_id({id, known.directory}), known.end, stamp(known.last_fetch),
                    stamp(known.last_caught_up)});
  }
  return described;
}

void RaftNode::shut_down() {
  is_stopping_ = true;
  if (quorum_.voters().size() == 1) return;
  step([this](Quorum& quorum) {
    if (quorum.role() == Role::leader) quorum.resign(node_.now());
  });
  if (quorum_.role() != Role::resigned) return;
  changed_.wait_until([this] { return quorum_.role() == Role::follower; },
                      5s);  // KafkaRaftManager.shutdown()
}

}  // namespace logquake::kafka::kraft
