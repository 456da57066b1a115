// What a leader may do, and must have done, given the packets that it has received.
#include <algorithm>
#include <deque>
#include <map>
#include <set>

#include "models/zookeeper/ensemble_facts.h"
#include "models/zookeeper/facts.h"
#include "scenarios/zookeeper/checkers/steps/server_steps.h"

namespace logquake::scenario::zookeeper_steps {
namespace {

using namespace zookeeper;

/// From the decision to lead to the next election.
class LeaderTerm {
 public:
  LeaderTerm(WatchedServer& server, const ElectionStarted& vote, std::int64_t accepted)
      : server_(server),
        settings_(server.plan.settings),
        own_history_(vote.epoch, vote.zxid),
        highest_accepted_(accepted),
        committed_(vote.zxid),
        promised_{server.id},
        adopted_{server.id} {}

  void on_fact(const sim::TraceEvent& event) {
    if (const auto* proposed = event.as<TransactionProposed>()) {
      proposed_ = proposed->zxid;
    } else if (const auto* synced = event.as<LogSynced>()) {
      acked_[server_.id] = synced->zxid;
    } else if (const auto* commit = event.as<TransactionCommitted>()) {
      committed_ = commit->zxid;
      server_.require(server_.is_quorum([&](ServerId id) {
        return acked_[id] >= committed_ || (id == server_.id && !settings_.force_sync);
      }),
                      "Z-BC-3", "commits without the acks of a quorum");
    } else if (const auto* chosen = event.as<EpochProposed>()) {
      server_.require(epoch_ == 0, "Z-DI-8", "changes its epoch for a late follower");
      server_.require(
          server_.is_quorum([&](ServerId id) { return id == server_.id || links_.contains(id); }),
          "Z-DI-4", "proposes an epoch before a quorum has connected");
      epoch_ = chosen->epoch;
      server_.require(epoch_ == highest_accepted_ + 1, "Z-DI-4",
                      "proposes another epoch than the highest acceptedEpoch plus one");
      wait_began_ = received_at_;
    } else if (const auto* promised = event.as<EpochPromised>()) {
      has_promised_ = promised->epoch == epoch_;
    } else if (event.as<EpochAdopted>() != nullptr) {
      server_.require(!std::exchange(has_adopted_, true), "Z-DI-8",
                      "repeats the discovery for a late follower");
      server_.require(is_quorum(promised_), "Z-DI-7",
                      "adopts its epoch without a quorum of counted ACKEPOCHs");
      wait_began_ = received_at_;
    } else if (event.as<LeaderEstablished>() != nullptr) {
      server_.require(!std::exchange(is_established_, true), "Z-SY-7", "is established twice");
      server_.require(is_quorum(adopted_), "Z-SY-7",
                      "is established before a quorum has acked NEWLEADER");
      wait_began_ = received_at_;
    }
  }

  bool on_step(const sim::TraceEvent& step) {
    if (const auto* received = step.as<steps::PacketReceived>()) {
      receive(received->from, received->packet);
    } else if (const auto* sent = step.as<steps::PacketSent>()) {
      send(sent->to, sent->packet);
    } else if (const auto* closed = step.as<steps::LinkClosed>()) {
      const auto& link = links_[closed->learner];
      server_.require(!closed->by_leader || link.stage == Stage::ahead || is_overdue(link),
                      "Z-TM-4", "drops a learner that has kept its time limits");
      links_.erase(closed->learner);
    } else if (const auto* turn = step.as<steps::TurnEnded>()) {
      check_timers(*turn);
      if (!turn->gives_up) check_nothing_is_owed();
    } else {
      return false;
    }
    return true;
  }

 private:
  /// The last packet of the handshake on a link.
  enum class Stage : std::uint8_t {
    info,
    leader_info,
    ahead,
    ack_epoch,
    history,
    new_leader,
    ack,
    up_to_date
  };
  struct Link {
    bool is_voter = false;
    Stage stage = Stage::info;
    Zxid proposed{};   // the last that it has or was sent
    Zxid committed{};  // likewise
    Instant heard{};
    Instant pinged{};
    std::int64_t synced_until = 0;  // a tick (Z-TM-3)
    std::deque<std::pair<Zxid, Instant>> unacked{};
    std::map<std::pair<SessionId, std::int32_t>, Zxid>
        syncs{};  // with the proposal that each awaits
  };

  bool is_quorum(const std::set<ServerId>& servers) const {
    return server_.is_quorum(
        [&](ServerId id) { return servers.contains(id); });  // without observers (Z-OB-1)
  }
  std::int64_t tick() const { return half_ticks_ / 2; }

  void receive(ServerId from, const QuorumPacket& packet) {
    received_at_ = server_.now;
    auto& link = links_[from];
    switch (packet.type) {
      case PacketType::follower_info:
      case PacketType::observer_info:
        link = {.is_voter = server_.is_voter(from),
                .synced_until = tick() + settings_.init_limit + settings_.sync_limit};
        highest_accepted_ = std::max(highest_accepted_, epoch_of(packet.zxid));
        break;
      case PacketType::ack_epoch:
        link.stage = Stage::ack_epoch;
        link.committed = packet.zxid;
        if (has_adopted_ || !link.is_voter || packet.epoch == -1) break;
        if (std::pair(packet.epoch, packet.zxid) > own_history_) {
          link.stage = Stage::ahead;
        } else {
          promised_.insert(from);
        }
        break;
      case PacketType::ack:
        if (link.stage == Stage::new_leader) {
          link.stage = Stage::ack;
          adopted_.insert(from);
        }
        acked_[from] = std::max(acked_[from], packet.zxid);
        while (!link.unacked.empty() && link.unacked.front().first <= packet.zxid)
          link.unacked.pop_front();
        break;
      case PacketType::request:
        if (packet.forwarded.op == OpCode::sync)
          link.syncs.try_emplace({packet.forwarded.session, packet.forwarded.request.xid},
                                 proposed_);
        return;
      case PacketType::revalidate:
        return;
      default:
        break;
    }
    link.heard = server_.now;
    if (link.stage == Stage::up_to_date) link.synced_until = tick() + settings_.sync_limit;
  }

  void send(ServerId to, const QuorumPacket& packet) {
    auto& link = links_[to];
    const auto only_if = [&](bool holds, std::string_view clause, std::string_view otherwise) {
      if (!holds)
        server_.fail(clause, format("sends {} {} to server {} {}", name_of(packet.type),
                                    hex_of(packet.zxid), to, otherwise));
    };
    const auto advance = [&](Stage from, Stage next, std::string_view clause) {
      only_if(std::exchange(link.stage, next) == from, clause, "out of turn");
    };
    switch (packet.type) {
      case PacketType::leader_info:
        only_if(has_promised_, "Z-DI-4", "before acceptedEpoch is durable");
        return advance(Stage::info, Stage::leader_info, "Z-DI-4");
      case PacketType::diff:
      case PacketType::trunc:
      case PacketType::snap:
        only_if(has_adopted_, "Z-DI-7", "before currentEpoch is durable");
        only_if(packet.type != PacketType::trunc ||
                    (packet.zxid < link.committed && counter_of(packet.zxid) != 0),
                "Z-SY-2", "although that is no earlier transaction of its log");
        if (packet.type != PacketType::diff) link.committed = packet.zxid;
        acked_.erase(to);  // Z-SY-13
        return advance(Stage::ack_epoch, Stage::history, "Z-SY-2");
      case PacketType::new_leader:
        // A marker stands for the last transaction before it (Z-ZX-2).
        only_if(
            link.committed == committed_ || counter_of(std::max(link.committed, committed_)) == 0,
            "Z-SY-5", "without its whole history");
        link.committed = committed_;
        link.proposed = std::max(link.proposed, committed_);
        return advance(Stage::history, Stage::new_leader, "Z-SY-5");
      case PacketType::up_to_date:
        only_if(is_established_, "Z-SY-7", "before it is established");
        link.heard = received_at_;
        for (auto& [zxid, since] : link.unacked) since = received_at_;
        return advance(Stage::ack, Stage::up_to_date, "Z-SY-7");
      case PacketType::sync:
        if (const auto asked = link.syncs.extract({packet.session, packet.xid}))
          only_if(link.committed >= asked.mapped(), "Z-SN-1",
                  "before the earlier proposals are committed");
        return;
      case PacketType::proposal:
        link.proposed = packet.zxid;
        if (packet.zxid <= committed_) break;
        only_if(link.is_voter, "Z-OB-1", "although that is an observer");
        link.unacked.emplace_back(packet.zxid, server_.now);
        break;
      case PacketType::commit:
      case PacketType::inform:
        only_if(packet.zxid <= committed_, "Z-OB-1", "before it is committed");
        link.committed = packet.zxid;
        break;
      case PacketType::ping:
        link.pinged = server_.now;
        break;
      default:
        break;
    }
    only_if(link.stage >= Stage::history, "Z-SY-4", "before DIFF, TRUNC or SNAP");
  }

  void check_nothing_is_owed() {
    for (const auto& [id, link] : links_) {
      server_.require(link.stage != Stage::info || epoch_ == 0, "Z-DI-8",
                      "does not tell a learner its epoch");
      server_.require(link.stage != Stage::ahead, "Z-DI-6", "keeps a follower that is ahead of it");
      server_.require(link.stage != Stage::ack_epoch || !has_adopted_, "Z-SY-2",
                      "does not synchronize a learner");
      server_.require(link.stage != Stage::ack || !is_established_, "Z-SY-7",
                      "does not send UPTODATE to a synchronized learner");
      if (link.stage < Stage::history) continue;
      server_.require(
          link.committed == committed_ && (!link.is_voter || link.proposed >= proposed_), "Z-SY-4",
          "keeps a proposal or commit from a learner");
      for (const auto& [request, awaited] : link.syncs)
        server_.require(awaited > committed_, "Z-SN-1", "does not answer a sync that is due");
    }
  }

  bool is_overdue(const Link& link) const {
    if (link.stage != Stage::up_to_date)
      return server_.now >= link.heard + settings_.init_limit * settings_.tick_time;
    const auto since =
        link.unacked.empty() ? link.heard : std::min(link.heard, link.unacked.front().second);
    return server_.now >= since + settings_.sync_limit * settings_.tick_time;
  }

  void check_timers(const steps::TurnEnded& turn) {
    const bool was_established = std::exchange(is_ticking_, is_established_);
    if (turn.was_timeout && was_established) {
      half_tick(turn.gives_up);
    } else if (turn.gives_up) {
      server_.require(turn.was_timeout || counter_of(proposed_) + 1 >= settings_.counter_limit,
                      "Z-ZX-3", "gives up without a reason");
    }
    // Its first wait began before any packet.
    if (turn.gives_up || wait_began_ == Instant()) return;
    const auto period =
        is_established_ ? settings_.tick_time / 2 : settings_.init_limit * settings_.tick_time;
    server_.require(turn.deadline == wait_began_ + period, "Z-TM-2",
                    "sets its timer to neither half a tick nor initLimit");
  }

  void half_tick(bool gives_up) {
    wait_began_ = server_.now;
    const bool is_tick = ++half_ticks_ % 2 == 0;
    const bool has_quorum = !is_tick || server_.is_quorum([&](ServerId id) {
      const auto link = links_.find(id);
      return id == server_.id || (link != links_.end() && tick() <= link->second.synced_until);
    });
    server_.require(gives_up != has_quorum, "Z-TM-2",
                    gives_up ? "gives up although a quorum is synced"
                             : "keeps leading without a synced quorum");
    for (const auto& [id, link] : links_) {
      server_.require(!is_overdue(link), "Z-TM-4",
                      "keeps a learner that is silent or does not ack");
      server_.require(gives_up || link.stage < Stage::history || link.pinged == server_.now,
                      "Z-TM-2", "does not ping a learner");
    }
  }

  WatchedServer& server_;
  const ServerSettings& settings_;
  std::pair<std::int64_t, Zxid> own_history_;  // currentEpoch and last zxid at the election
  std::int64_t highest_accepted_;
  std::int64_t epoch_ = 0;
  bool has_promised_ = false;
  bool has_adopted_ = false;
  bool is_established_ = false;
  bool is_ticking_ = false;
  Zxid proposed_;
  Zxid committed_;
  std::map<ServerId, Link> links_;
  // These three are durable at the follower, so they outlive its link.
  std::set<ServerId> promised_;
  std::set<ServerId> adopted_;
  std::map<ServerId, Zxid> acked_;
  Instant received_at_;
  Instant wait_began_;
  std::int64_t half_ticks_ = 0;
};

class LeaderRules : public StepRules {
 public:
  explicit LeaderRules(WatchedServer& server) : server_(server) {}

  void on_fact(const sim::TraceEvent& event) override {
    if (const auto* read = event.as<EpochsRead>()) {
      accepted_ = read->accepted;
    } else if (const auto* promised = event.as<EpochPromised>()) {
      accepted_ = promised->epoch;
    } else if (const auto* started = event.as<ElectionStarted>()) {
      vote_ = *started;
      term_.reset();
    } else if (const auto* decided = event.as<ElectionDecided>()) {
      if (decided->role == "leading") term_.emplace(server_, vote_, accepted_);
    }
    if (term_) term_->on_fact(event);
  }

  bool on_step(const sim::TraceEvent& step) override {
    step.subscribe_to<steps::PacketReceived, steps::PacketSent, steps::LinkClosed,
                      steps::TurnEnded>();
    return term_ && term_->on_step(step);
  }

 private:
  WatchedServer& server_;
  std::int64_t accepted_ = 0;
  ElectionStarted vote_;
  std::optional<LeaderTerm> term_;
};

}  // namespace

CheckerFactory leader_steps(const ZookeeperPlan& plan) {
  return step_checker<LeaderRules>("zookeeper-leader-steps", "Z-SY-4", plan);
}

}  // namespace logquake::scenario::zookeeper_steps
