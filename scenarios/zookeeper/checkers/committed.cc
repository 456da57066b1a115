#include <algorithm>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "harness/scenario/grants.h"
#include "models/zookeeper/ensemble_facts.h"
#include "models/zookeeper/facts.h"
#include "models/zookeeper/service/reply_facts.h"
#include "scenarios/zookeeper/checkers/checkers.h"
#include "scenarios/zookeeper/excuses.h"
#include "scenarios/zookeeper/views/by_zxid.h"
#include "scenarios/zookeeper/views/forgotten_epochs.h"
#include "scenarios/zookeeper/views/horizon.h"
#include "scenarios/zookeeper/views/member_logs.h"
#include "sim/base/phrase.h"
#include "sim/base/text.h"
#include "sim/trace/kernel_facts.h"
#include "sim/trace/shared_view.h"

namespace logquake::scenario {
namespace {

using zookeeper::counter_of;
using zookeeper::epoch_of;
using zookeeper::Zxid;

class Committed : public SelectiveChecker {
 public:
  Committed(Ensemble ensemble, bool force_sync)
      : ensemble_(std::move(ensemble)), force_sync_(force_sync) {}

  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    event.subscribe_to<
        sim::NodeLostDisk, zookeeper::TransactionCommitted, zookeeper::WriteAcknowledged,
        zookeeper::TransactionDelivered, zookeeper::WriteReplied, zookeeper::LeaderEstablished,
        zookeeper::LearnerSynchronized, zookeeper::NewLeaderAcked, zookeeper::ServerRecovered,
        zookeeper::HistoryTruncated, zookeeper::SnapshotTaken>();
    horizon_.on_fact(event);
    if (horizon_->has_moved()) earlier_ += erase_below(horizon_->zxid(), committed_);
    forgotten_.on_fact(event);
    judge_loss(event, findings);
    if (const auto* lost = event.as<sim::NodeLostDisk>()) {
      const auto held = logs_.of(lost->node);
      logs_.on_fact(event);
      lost_disks_.push_back({held, logs_});
    } else {
      logs_.on_fact(event);
    }
    if (const auto* committed = event.as<zookeeper::TransactionCommitted>()) {
      take_commit(committed->zxid, event, findings);
    } else if (const auto* acknowledged = event.as<zookeeper::WriteAcknowledged>()) {
      judge_older_epoch(acknowledged->zxid, event, findings);
      committed_.try_emplace(acknowledged->zxid, event.id);
    } else if (const auto* delivered = event.as<zookeeper::TransactionDelivered>()) {
      judge_delivery(delivered->zxid, event, findings);
    } else if (const auto* replied = event.as<zookeeper::WriteReplied>()) {
      judge_reply(replied->zxid, event, findings);
    } else if (const auto* established = event.as<zookeeper::LeaderEstablished>()) {
      take_leader(*established, event, findings);
    } else if (const auto* learner = event.as<zookeeper::LearnerSynchronized>()) {
      take_choice(*learner, event.id);
    } else if (event.as<zookeeper::NewLeaderAcked>() != nullptr ||
               event.as<zookeeper::ServerRecovered>() != nullptr) {
      cut_off_.erase(std::string(event.node_name));  // it is done, or will never be
    }
  }
  void at_end(const Ending&, Findings& findings) override {
    findings.checked("Z-INV-6", static_cast<std::int64_t>(earlier_ + committed_.size()),
                     Phrase("committed transactions"));
  }

 private:
  // A lost disk takes along what it held, and nothing that the others have without it.
  bool was_taken_along(Zxid zxid) const {
    return std::any_of(lost_disks_.begin(), lost_disks_.end(), [&](const LostDisk& disk) {
      return disk.held.holds_durably(zxid) && !ensemble_.is_quorum(holders_of(zxid, disk.others));
    });
  }
  bool is_outranked(Zxid zxid) const {
    const auto promise = against_promise_.find(zxid);
    return promise != against_promise_.end() &&
           forgotten_.was_adopted(epoch_of(zxid), promise->second);
  }
  bool is_excused(Zxid zxid) const { return was_taken_along(zxid) || is_outranked(zxid); }
  void note_broken_promises(Zxid zxid, const std::set<std::string>& holders) {
    std::set<std::string> entitled;
    std::int64_t highest = 0;
    for (const auto& node : holders) {
      if (forgotten_.of(node) <= epoch_of(zxid)) entitled.insert(node);
      highest = std::max(highest, forgotten_.of(node));
    }
    if (!ensemble_.is_quorum(entitled)) against_promise_[zxid] = highest;
  }
  struct Loss {
    Zxid zxid;
    sim::EventId fact;
  };
  // The first that is lost; rather the first for which there is no excuse.
  void note(const std::pair<const Zxid, sim::EventId>& lost, std::optional<Loss>& first) const {
    if (!first || (is_excused(first->zxid) && !is_excused(lost.first)))
      first = Loss{lost.first, lost.second};
  }
  void broken(std::string clause, Zxid zxid, Phrase message, std::vector<sim::EventId> facts,
              Findings& findings) const {
    if (was_taken_along(zxid)) {
      findings.breach({std::move(clause), Harm::loss, std::move(message), {}, 1, std::move(facts)},
                      {&excuses::lost_zookeeper_disk});
    } else if (clause != "Z-INV-11" && is_outranked(zxid)) {
      findings.breach({std::move(clause), Harm::loss, std::move(message), {}, 1, std::move(facts)},
                      {&excuses::forgotten_epoch});
    } else if (!force_sync_ && clause == "Z-INV-11") {
      findings.breach(
          {.clause = "Z-INV-11",
           .message =
               Phrase("writes were at risk: a commit counted servers that had not synced to disk"),
           .is_only_risk = true},
          {&excuses::no_force_sync});
    } else {
      findings.violation(std::move(clause), std::move(message), std::move(facts));
    }
  }

  // Before the logs learn of it: what was there, and will not be.
  void judge_loss(const sim::TraceEvent& event, Findings& findings) const {
    const auto log = [&]() -> const MemberLog& { return logs_.of(event.node_name); };
    if (const auto* truncated = event.as<zookeeper::HistoryTruncated>()) {
      judge_loss_above(truncated->to, Phrase("truncates its log"), log(), event, findings);
    } else if (event.as<zookeeper::SnapshotTaken>() != nullptr && log().replacing()) {
      judge_loss_above(*log().replacing(), Phrase("replaces its log with a snapshot"), log(), event,
                       findings);
    } else if (const auto* recovered = event.as<zookeeper::ServerRecovered>()) {
      // Nobody else has what a standalone server has told its clients.
      if (ensemble_.is_standalone()) {
        std::optional<Loss> lost;
        for (auto at = committed_.upper_bound(recovered->zxid); at != committed_.end(); ++at)
          note(*at, lost);
        if (!lost) return;
        broken("Z-INV-6", lost->zxid,
               Phrase("{} has recovered up to zxid {}, but {} was acknowledged", event.node_name,
                      hex_of(recovered->zxid), hex_of(lost->zxid)),
               {lost->fact}, findings);
        return;
      }
      judge_loss_above(recovered->zxid, "recovers", log(), event, findings);
    }
  }
  void judge_loss_above(Zxid end, const Phrase& deed, const MemberLog& log,
                        const sim::TraceEvent& event, Findings& findings) const {
    std::optional<Loss> lost;
    for (auto at = committed_.upper_bound(end); at != committed_.end(); ++at) {
      if (log.holds_durably(at->first) && !is_sent_again(at->first, at->second, event))
        note(*at, lost);
    }
    if (!lost) return;
    broken("Z-INV-6", lost->zxid,
           Phrase("{} {} at zxid {} and loses {}, which is committed", event.node_name, deed,
                  hex_of(end), hex_of(lost->zxid)),
           {lost->fact}, findings);
  }

  void take_choice(const zookeeper::LearnerSynchronized& choice, sim::EventId fact) {
    for (const auto& member : ensemble_.members) {
      if (member.id != choice.learner) continue;
      cut_off_.erase(member.node);
      if (choice.method != "DIFF") cut_off_.emplace(member.node, fact);
    }
  }
  // It was not committed yet when its leader chose to cut the member's history, is committed
  // without that member, and comes back with what follows (Z-SY-13). A member that dies while it
  // cuts does not tell of it, and finds the shorter history when it recovers.
  bool is_sent_again(Zxid zxid, sim::EventId committed, const sim::TraceEvent& event) const {
    const auto chosen = cut_off_.find(std::string(event.node_name));
    if (chosen == cut_off_.end() || committed < chosen->second) return false;
    auto others = holders_of(zxid);
    others.erase(std::string(event.node_name));
    return ensemble_.is_quorum(others);
  }

  std::set<std::string> holders_of(Zxid zxid) const { return holders_of(zxid, logs_); }
  static std::set<std::string> holders_of(Zxid zxid, const MemberLogs& logs) {
    std::set<std::string> holders;
    for (const auto& [node, log] : logs.all()) {
      if (log.holds_durably(zxid)) holders.insert(node);
    }
    return holders;
  }
  static Phrase listed(const std::set<std::string>& nodes) {
    return nodes.empty() ? Phrase("no server") : Phrase(joined({nodes.begin(), nodes.end()}));
  }

  void take_commit(Zxid zxid, const sim::TraceEvent& event, Findings& findings) {
    const auto holders = holders_of(zxid);
    if (!ensemble_.is_quorum(holders)) {
      broken("Z-INV-11", zxid,
             Phrase("{} commits zxid {}, which is not durable on a quorum (synced by {})",
                    event.node_name, hex_of(zxid), listed(holders)),
             {}, findings);
    }
    if (!lost_disks_.empty()) note_broken_promises(zxid, holders);
    auto& last = counted_[epoch_of(zxid)];
    if (counter_of(zxid) != last + 1) {  // Z-BC-3
      findings.violation("Z-INV-11",
                         Phrase("{} commits zxid {} although the last commit of its epoch was {}",
                                event.node_name, hex_of(zxid), last));
    }
    last = counter_of(zxid);
    judge_older_epoch(zxid, event, findings);
    committed_.try_emplace(committed_.end(), zxid, event.id);
  }

  // Nobody applies, and so nobody answers, what no leader has counted a quorum for.
  void judge_delivery(Zxid zxid, const sim::TraceEvent& event, Findings& findings) const {
    if (counted_.empty() || zxid <= inherited_ || committed_.contains(zxid)) return;
    if (horizon_->is_forgotten(zxid)) return;
    findings.violation("Z-BC-4", Phrase("{} applies zxid {}, which no leader has committed",
                                        event.node_name, hex_of(zxid)));
  }
  // A standalone server has nobody else who keeps it.
  void judge_reply(Zxid zxid, const sim::TraceEvent& event, Findings& findings) const {
    if (!ensemble_.is_standalone() || logs_.of(event.node_name).holds_durably(zxid)) return;
    broken(force_sync_ ? "Z-BC-2" : "Z-INV-11", zxid,
           Phrase("{} acknowledges the write at zxid {} before it is durable", event.node_name,
                  hex_of(zxid)),
           {}, findings);
  }

  void judge_older_epoch(Zxid zxid, const sim::TraceEvent& event, Findings& findings) const {
    if (!leader_ || epoch_of(zxid) >= leader_->epoch || leader_->history.contains(zxid)) return;
    broken("Z-INV-22", zxid,
           Phrase("{} considers zxid {} committed, but the leader of epoch {} does not have it",
                  event.node_name, hex_of(zxid), leader_->epoch),
           {leader_->fact}, findings);
  }

  void take_leader(const zookeeper::LeaderEstablished& established, const sim::TraceEvent& event,
                   Findings& findings) {
    const auto& log = logs_.of(event.node_name);
    std::optional<Loss> lost;
    for (const auto& committed : committed_) {
      const auto zxid = committed.first;
      // After a lost disk the epochs can start again below that of a commit.
      if (!log.contains(zxid) && (epoch_of(zxid) < established.epoch || was_taken_along(zxid)))
        note(committed, lost);
    }
    if (lost) {
      broken("Z-INV-6", lost->zxid,
             Phrase("{} becomes leader of epoch {} without zxid {}, which is committed",
                    event.node_name, established.epoch, hex_of(lost->zxid)),
             {lost->fact}, findings);
    }
    // A commit is safe once a leader above the forgotten epoch has it.
    std::erase_if(against_promise_, [&](const auto& each) {
      return each.second < established.epoch && log.contains(each.first);
    });
    // Zxid 0x200000000 is no transaction: it stands for the history that epoch 2 began with.
    const auto start = epoch_starts_.find(epoch_of(established.zxid));
    const bool is_start = counter_of(established.zxid) == 0 && start != epoch_starts_.end();
    const auto last = is_start ? start->second : established.zxid;
    epoch_starts_[established.epoch] = last;
    const auto holders = holders_of(last);
    if (last != Zxid() && !ensemble_.is_quorum(holders)) {
      broken("Z-INV-11", established.zxid,
             Phrase("{} becomes leader with a history up to zxid {}, which is not durable on a "
                    "quorum (synced by {})",
                    event.node_name, hex_of(established.zxid), listed(holders)),
             {}, findings);
    }
    inherited_ = std::max(inherited_, established.zxid);
    for (const auto zxid : log.entries()) {
      if (zxid <= established.zxid && !horizon_->is_forgotten(zxid))
        committed_.try_emplace(zxid, event.id);
    }
    // The leader may have moved these entries into a snapshot already.
    if (counter_of(established.zxid) != 0 && !horizon_->is_forgotten(established.zxid))
      committed_.try_emplace(established.zxid, event.id);
    if (!leader_ || leader_->epoch < established.epoch)
      leader_ = Leader{established.epoch, log, event.id};
  }

  struct LostDisk {
    MemberLog held;
    MemberLogs others;  // when it was lost
  };
  struct Leader {
    std::int64_t epoch = 0;
    MemberLog history;  // when it was established
    sim::EventId fact;
  };

  Ensemble ensemble_;
  bool force_sync_;
  sim::SharedView<Horizon> horizon_;
  MemberLogs logs_;
  std::map<Zxid, sim::EventId> committed_;
  std::size_t earlier_ = 0;  // commits below the horizon
  Zxid inherited_;           // the end of the longest history that a leader began with
  std::map<std::int64_t, std::int64_t> counted_;  // epoch -> the last counter committed in it
  std::optional<Leader> leader_;                  // of the highest epoch so far
  std::map<std::string, sim::EventId> cut_off_;   // whose history a leader cuts, and since when
  std::map<std::int64_t, Zxid> epoch_starts_;     // the last transaction before each epoch
  std::vector<LostDisk> lost_disks_;
  ForgottenEpochs forgotten_;
  // Commits whose quorum needed a server that had promised a higher epoch, with that epoch.
  std::map<Zxid, std::int64_t> against_promise_;
};

}  // namespace

CheckerFactory zookeeper_committed(Ensemble ensemble, bool force_sync) {
  return {"zookeeper-committed", [ensemble = std::move(ensemble), force_sync] {
            return std::make_unique<Committed>(ensemble, force_sync);
          }};
}

}  // namespace logquake::scenario
