// Z-EL-2 to Z-EL-10: each vote, decision and timer follows from the notifications received.
#include <algorithm>
#include <map>
#include <tuple>

#include "models/zookeeper/ensemble_facts.h"
#include "models/zookeeper/facts.h"
#include "scenarios/zookeeper/checkers/steps/server_steps.h"

namespace logquake::scenario::zookeeper_steps {
namespace {

using namespace zookeeper;

constexpr Duration finalize_wait = 200ms;            // Z-EL-7
constexpr Duration first_notification_wait = 200ms;  // Z-EL-5

class ElectionRules : public StepRules {
 public:
  explicit ElectionRules(WatchedServer& server) : server_(server) { own_.sender = server.id; }

  void on_fact(const sim::TraceEvent& event) override {
    if (const auto* appended = event.as<TransactionAppended>()) {
      last_logged_ = appended->zxid;
    } else if (const auto* recovered = event.as<ServerRecovered>()) {
      last_logged_ = recovered->zxid;
    } else if (const auto* replaced = event.as<HistoryReplaced>()) {
      last_logged_ = replaced->zxid;
    } else if (const auto* established = event.as<LeaderEstablished>()) {
      last_logged_ = make_zxid(established->epoch, 0);  // Z-EL-16
    } else if (const auto* read = event.as<EpochsRead>()) {
      current_epoch_ = read->current;
    } else if (const auto* adopted = event.as<EpochAdopted>()) {
      current_epoch_ = adopted->epoch;
    } else if (const auto* serving = event.as<ServingStarted>()) {
      if (serving->mode != "read-only") own_.vote.peer_epoch = serving->epoch;
    } else if (const auto* started = event.as<ElectionStarted>()) {
      start(*started);
    }
  }

  bool on_step(const sim::TraceEvent& any) override {
    const auto* step = any.as<steps::Voted>();
    if (step == nullptr) return false;
    const auto before = own_;
    if (round() == 0) {
      server_.require(step->effects.sends.empty(), "Z-EL-4",
                      "votes before it has read its history");
    } else if (std::exchange(is_starting_, false)) {
      require_broadcast(*step, "Z-EL-4");
      restart_timer(*step);
    } else if (step->received != nullptr) {
      receive(*step->received, *step);
    } else {
      time_out(*step);
    }
    for (const auto& [to, sent] : step->effects.sends) {
      if (sent == before || sent == own_) continue;
      server_.fail(is_looking() ? "Z-EL-6" : "Z-EL-9",
                   format("sends the notification {}, expected {}", to_line(DescribedView(sent)),
                          to_line(DescribedView(own_))));
    }
    server_.require(!step->effects.decision || before.state != own_.state, "Z-EL-8",
                    "decides on a notification that does not count");
    return true;
  }

 private:
  bool is_looking() const { return own_.state == PeerState::looking; }
  std::int64_t round() const { return own_.vote.election_epoch; }

  void start(const ElectionStarted& started) {
    // An empty or wholly unreadable disk is loaded without a trace event.
    if (started.zxid == Zxid()) last_logged_ = {};
    server_.require(epoch_of(last_logged_) <= current_epoch_, "Z-DI-9",
                    "votes with a currentEpoch below the epoch of its log");
    initial_ = server_.is_voter(server_.id) ? Vote{server_.id, last_logged_, 0, current_epoch_}
                                            : minimum_vote;
    initial_.election_epoch = round() + 1;
    own_ = {PeerState::looking, initial_, server_.id};
    heard_.clear();
    settled_.clear();
    wait_ = std::min(first_notification_wait, server_.plan.settings.max_notification_interval);
    is_starting_ = true;
  }

  void receive(const Notification& heard, const steps::Voted& step) {
    const bool counts = server_.is_voter(heard.sender);
    const bool asks = heard.state == PeerState::looking;
    const bool lags = heard.vote.election_epoch < round() && server_.is_voter(server_.id);
    if (!counts || (asks && (lags || !is_looking()))) {
      server_.require(std::ranges::count(step.effects.sends, std::pair(heard.sender, own_)) > 0,
                      "Z-EL-9", "does not answer a LOOKING server with its current vote");
    }
    if (!counts || !is_looking()) return;
    const bool may_drop = has_quorum(own_) && !beats(heard.vote, own_.vote);  // Z-EL-7
    if (std::ranges::count(heard_, heard) == 0) heard_.push_back(heard);
    if (asks) {
      hear_vote(heard.vote, may_drop, step);
    } else {
      hear_decision(heard, may_drop, step);
    }
    if (is_looking()) restart_timer(step);
  }

  void hear_vote(const Vote& heard, bool may_drop, const steps::Voted& step) {
    if (!server_.is_voter(server_.id) || heard.election_epoch < round()) return;
    auto next = heard.election_epoch > round() ? initial_ : own_.vote;
    if (beats(heard, next)) next = heard;
    next.election_epoch = heard.election_epoch;
    const auto is_next = [&](const auto& send) { return send.second.vote == next; };
    if (next == own_.vote || (may_drop && std::ranges::none_of(step.effects.sends, is_next)))
      return;
    own_.vote = next;
    require_broadcast(step, "Z-EL-6");
  }

  void hear_decision(const Notification& heard, bool may_drop, const steps::Voted& step) {
    const auto leader = heard.vote.leader;
    if (step.effects.decision) {
      const auto leads = [&](const Notification& each) {
        return each.sender == leader && each.state == PeerState::leading;
      };
      server_.require(has_quorum(heard), "Z-EL-8", "joins a leader that no quorum supports");
      server_.require(leader == server_.id ? heard.vote.election_epoch == round()
                                           : std::ranges::any_of(heard_, leads),
                      "Z-EL-8", "joins a leader that has not reported LEADING");
      return decide(heard.vote, step);
    }
    settled_[heard.sender] = may_drop ? Notification() : heard;
    const auto agrees = [&](ServerId id) { return are_equal(settled_[id], heard); };
    server_.require(
        may_drop || settled_[leader].state != PeerState::leading || !server_.is_quorum(agrees),
        "Z-EL-8", "does not join a leader that a quorum follows");
  }

  void time_out(const steps::Voted& step) {
    server_.require(is_looking(), "Z-EL-5", "has an election timer although it has decided");
    if (step.effects.decision) {
      server_.require(has_quorum(own_), "Z-EL-7", "decides without a quorum of equal votes");
      return decide(own_.vote, step);
    }
    if (!step.effects.reconnect_all) require_broadcast(step, "Z-EL-5");
    const auto longest = server_.plan.settings.max_notification_interval;
    wait_ = wait_ > longest / 2 ? longest : 2 * wait_;
    restart_timer(step);
  }

  void decide(const Vote& vote, const steps::Voted& step) {
    own_.vote = vote;
    own_.state = server_.is_voter(server_.id) ? PeerState::following : PeerState::observing;
    if (vote.leader == server_.id) own_.state = PeerState::leading;
    server_.require(step.effects.decision == Decision{own_.state, vote.leader}, "Z-EL-7",
                    "takes another role than the winning vote gives it");
  }

  void restart_timer(const steps::Voted& step) {
    const auto wait = step.deadline - server_.now;
    if (wait == wait_ || (wait == finalize_wait && has_quorum(own_))) return;
    server_.fail("Z-EL-5",
                 format("waits {} for the next vote, expected {}", to_text(wait), to_text(wait_)));
  }

  void require_broadcast(const steps::Voted& step, std::string_view clause) {
    for (const auto& peer : server_.plan.settings.servers) {
      if (peer.is_observer || peer.id == server_.id ||
          std::ranges::count(step.effects.sends, std::pair(peer.id, own_)) > 0)
        continue;
      server_.fail(clause, format("does not send {} its vote for {} in round {}", peer.host,
                                  to_string(own_.vote), round()));
    }
  }

  // Of all notifications of this election, since the server may have dropped a sender's latest.
  bool has_quorum(const Notification& choice) const {
    return server_.is_quorum([&](ServerId id) {
      const auto supports = [&](const Notification& each) {
        return each.sender == id && are_equal(each, choice);
      };
      return supports(own_) || std::ranges::any_of(heard_, supports);
    });
  }

  static bool are_equal(const Notification& one, const Notification& other) {
    const bool are_settled = one.state != PeerState::looking && other.state != PeerState::looking;
    return one.vote == other.vote || (are_settled && one.vote.leader == other.vote.leader &&
                                      one.vote.peer_epoch == other.vote.peer_epoch);
  }

  // Z-EL-3. Weights count only with groups.
  bool beats(const Vote& one, const Vote& other) const {
    const auto* candidate = server_.plan.settings.server(one.leader);
    return candidate != nullptr && (candidate->weight > 0 || candidate->group == 0) &&
           std::tie(one.peer_epoch, one.zxid, one.leader) >
               std::tie(other.peer_epoch, other.zxid, other.leader);
  }

  WatchedServer& server_;
  Zxid last_logged_;
  std::int64_t current_epoch_ = 0;
  bool is_starting_ = false;
  Vote initial_;
  Notification own_;
  std::vector<Notification> heard_;
  std::map<ServerId, Notification> settled_;  // those that it must have recorded
  Duration wait_{};
};

}  // namespace

CheckerFactory election_steps(const ZookeeperPlan& plan) {
  return step_checker<ElectionRules>("zookeeper-election-steps", "Z-EL-6", plan);
}

}  // namespace logquake::scenario::zookeeper_steps
