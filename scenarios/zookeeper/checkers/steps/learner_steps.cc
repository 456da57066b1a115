// What a follower or observer may do, and must have done, given its leader's packets and its disk.
#include <algorithm>
#include <deque>

#include "models/zookeeper/ensemble_facts.h"
#include "models/zookeeper/facts.h"
#include "models/zookeeper/probes.h"
#include "scenarios/zookeeper/checkers/steps/server_steps.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario::zookeeper_steps {
namespace {

using namespace zookeeper;

class LearnerRules : public StepRules {
 public:
  explicit LearnerRules(WatchedServer& server) : server_(server) {}

  void on_fact(const sim::TraceEvent& event) override {
    if (const auto* read = event.as<EpochsRead>()) {
      accepted_ = read->accepted;
    } else if (const auto* promised = event.as<EpochPromised>()) {
      accepted_ = promised->epoch;
    } else if (const auto* started = event.as<ElectionStarted>()) {
      vote_ = *started;
      term_ = {};
    } else if (const auto* decided = event.as<ElectionDecided>()) {
      term_.is_open = decided->role != "leading";
    } else if (term_.is_open) {
      on_fact_of_term(event);
    }
  }

  bool on_step(const sim::TraceEvent& step) override {
    step.subscribe_to<steps::PacketReceived, steps::PacketSent, steps::TurnEnded>();
    if (!term_.is_open) return false;
    if (const auto* received = step.as<steps::PacketReceived>()) {
      receive(received->packet);
    } else if (const auto* sent = step.as<steps::PacketSent>()) {
      send(sent->packet);
    } else if (const auto* turn = step.as<steps::TurnEnded>()) {
      end_turn(turn->gives_up);
    } else {
      return false;
    }
    return true;
  }

 private:
  /// From the decision to follow to the next election.
  struct Term {
    bool is_open = false;
    std::int64_t epoch = 0;
    bool had_promised = false;
    bool needs_snapshot = false;
    bool has_new_leader = false;
    bool has_acked_new_leader = false;
    bool is_up_to_date = false;
    bool has_packet = false;  // in this turn
    bool must_give_up = false;
    std::optional<PacketType> owed;
    Zxid logged;
    Zxid committed;
    Zxid delivered;
    std::deque<Zxid> unacked;
  };

  void on_fact_of_term(const sim::TraceEvent& event) {
    if (const auto* delivered = event.as<TransactionDelivered>()) {
      term_.delivered = delivered->zxid;
      server_.require(term_.is_up_to_date, "Z-SY-15", "delivers a transaction before UPTODATE");
      server_.require(delivered->zxid <= term_.committed, "Z-BC-4",
                      "delivers a transaction before its COMMIT");
    } else if (const auto* appended = event.as<TransactionAppended>()) {
      if (!server_.plan.settings.force_sync) term_.logged = appended->zxid;
      server_.require(!term_.needs_snapshot, "Z-SY-6",
                      "logs a transaction before the snapshot of its TRUNC or SNAP");
      server_.require(term_.has_acked_new_leader || appended->zxid <= term_.committed, "Z-SY-6",
                      "logs an uncommitted proposal before it has acked NEWLEADER");
    } else if (const auto* synced = event.as<LogSynced>()) {
      term_.logged = synced->zxid;
    } else if (event.as<SnapshotTaken>() != nullptr) {
      term_.needs_snapshot = false;
    } else if (const auto* adopted = event.as<EpochAdopted>()) {
      server_.require(term_.has_new_leader && adopted->epoch == term_.epoch, "Z-SY-6",
                      "adopts an epoch before its NEWLEADER");
      server_.require(!term_.needs_snapshot && term_.logged >= term_.committed, "Z-SY-6",
                      "adopts an epoch before that leader's history is durable");
    } else if (const auto* serving = event.as<ServingStarted>()) {
      term_.delivered = serving->zxid;
      server_.require(term_.is_up_to_date && serving->mode != "read-only", "Z-SY-15",
                      "serves clients before UPTODATE");
    } else if (const auto* buggified = event.as<sim::Buggified>()) {
      if (buggified->site == unreadable_proposal.name) term_.must_give_up = true;
    }
  }

  void receive(const QuorumPacket& packet) {
    term_.has_packet = true;
    switch (packet.type) {
      case PacketType::leader_info:
        term_.epoch = epoch_of(packet.zxid);
        term_.had_promised = term_.epoch == accepted_;
        term_.must_give_up = term_.epoch < accepted_;
        term_.owed = PacketType::ack_epoch;
        break;
      case PacketType::trunc:
      case PacketType::snap:
        term_.needs_snapshot = true;
        break;
      case PacketType::proposal:
        term_.unacked.push_back(packet.zxid);
        break;
      case PacketType::commit:
      case PacketType::inform:
        term_.committed = packet.zxid;
        if (!term_.has_new_leader) std::erase(term_.unacked, packet.zxid);  // history (Z-SY-15)
        break;
      case PacketType::new_leader:
        term_.has_new_leader = true;
        term_.owed = PacketType::ack;
        break;
      case PacketType::up_to_date:
        term_.is_up_to_date = true;
        break;
      case PacketType::ping:
        term_.owed = PacketType::ping;
        break;
      default:
        break;
    }
  }

  void send(const QuorumPacket& packet) {
    if (term_.owed == packet.type) term_.owed.reset();
    switch (packet.type) {
      case PacketType::follower_info:
      case PacketType::observer_info:
        return server_.require(packet.zxid == make_zxid(accepted_, 0), "Z-DI-3",
                               "reports another acceptedEpoch than its disk has");
      case PacketType::ack_epoch:
        server_.require(accepted_ == term_.epoch, "Z-DI-5",
                        "sends ACKEPOCH for an epoch that is not its acceptedEpoch");
        return server_.require(
            packet.zxid == vote_.zxid && packet.epoch == (term_.had_promised ? -1 : vote_.epoch),
            "Z-DI-5", "sends an ACKEPOCH that misstates its history or its earlier promise");
      case PacketType::ack:
        if (packet.zxid == make_zxid(term_.epoch, 0)) {
          term_.has_acked_new_leader = true;
        } else if (term_.unacked.empty() || term_.unacked.front() != packet.zxid) {
          server_.fail("Z-BC-3", format("acks {} out of order", hex_of(packet.zxid)));
        } else {
          term_.unacked.pop_front();
          server_.require(term_.logged >= packet.zxid, "Z-BC-2",
                          "acks a proposal before its fsync");
        }
        return;
      default:
        return;
    }
  }

  void end_turn(bool gives_up) {
    if (!std::exchange(term_.has_packet, false)) return;
    server_.require(gives_up == term_.must_give_up, "Z-DI-5",
                    gives_up ? "leaves its leader because of a correct packet"
                             : "goes on after an outdated epoch or an unreadable proposal");
    if (gives_up) return;
    if (term_.owed)
      server_.fail("Z-PR-2", format("does not answer its leader with {}", name_of(*term_.owed)));
    server_.require(!term_.is_up_to_date || term_.delivered >= term_.committed, "Z-BC-4",
                    "does not apply a committed transaction");
  }

  WatchedServer& server_;
  std::int64_t accepted_ = 0;
  ElectionStarted vote_;
  Term term_;
};

}  // namespace

CheckerFactory learner_steps(const ZookeeperPlan& plan) {
  return step_checker<LearnerRules>("zookeeper-learner-steps", "Z-SY-6", plan);
}

}  // namespace logquake::scenario::zookeeper_steps
