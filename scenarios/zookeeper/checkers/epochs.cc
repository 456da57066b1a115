#include <map>
#include <memory>
#include <set>
#include <string>
#include <utility>

#include "harness/scenario/grants.h"
#include "models/zookeeper/ensemble_facts.h"
#include "models/zookeeper/facts.h"
#include "models/zookeeper/history_facts.h"
#include "scenarios/zookeeper/checkers/checkers.h"
#include "scenarios/zookeeper/excuses.h"
#include "scenarios/zookeeper/views/member_logs.h"
#include "sim/base/phrase.h"
#include "sim/base/text.h"
#include "sim/trace/kernel_facts.h"
#include "sim/trace/shared_view.h"

namespace logquake::scenario {
namespace {

class Epochs : public SelectiveChecker {
 public:
  Epochs(bool force_sync, Ensemble ensemble)
      : force_sync_(force_sync), ensemble_(std::move(ensemble)) {}

  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    event.subscribe_to<zookeeper::EpochPromised, zookeeper::EpochAdopted, zookeeper::EpochsRead,
                       zookeeper::EpochAcknowledged, zookeeper::NewLeaderAcked,
                       zookeeper::LeaderEstablished, zookeeper::ProposalAcked,
                       zookeeper::ElectionStarted, sim::NodeLostDisk>();
    logs_.on_fact(event);
    if (const auto* promised = event.as<zookeeper::EpochPromised>()) {
      auto& member = members_[std::string(event.node_name)];
      if (promised->epoch < member.accepted) {
        broken(Phrase("accepts epoch {} after epoch {}", promised->epoch, member.accepted),
               member.promise, event, findings);
      }
      member.accepted = member.synced_accepted = promised->epoch;
      member.promise = event.id;
    } else if (const auto* adopted = event.as<zookeeper::EpochAdopted>()) {
      take_adoption(adopted->epoch, event, findings);
    } else if (const auto* read = event.as<zookeeper::EpochsRead>()) {
      take_files(*read, event, findings);
    } else if (const auto* told = event.as<zookeeper::EpochAcknowledged>()) {
      judge_promise(*told, event, findings);
    } else if (const auto* acked = event.as<zookeeper::NewLeaderAcked>()) {
      judge_ack(acked->epoch, event, findings);
      followers_[acked->epoch].insert(std::string(event.node_name));
    } else if (const auto* established = event.as<zookeeper::LeaderEstablished>()) {
      judge_mandate(established->epoch, event, findings);
    } else if (const auto* ack = event.as<zookeeper::ProposalAcked>()) {
      ++acks_;
      if (!logs_->of(event.node_name).holds_durably(ack->zxid) && is_early(findings))
        broken(Phrase("acknowledges zxid {} before it is durable", hex_of(ack->zxid)), {}, event,
               findings);
    } else if (event.as<zookeeper::ElectionStarted>() != nullptr) {
      members_[std::string(event.node_name)].has_acked = false;
    } else if (const auto* lost = event.as<sim::NodeLostDisk>()) {
      members_.erase(lost->node);
    }
  }
  void at_end(const Ending&, Findings& findings) override {
    findings.checked("Z-INV-10", adoptions_,
                     Phrase("epochs adopted, {} proposals acknowledged", acks_));
  }

 private:
  struct Member {
    std::int64_t accepted = 0;
    std::int64_t current = 0;
    // Either epoch may be read from the page cache after a crash during its write.
    std::int64_t synced_accepted = 0;
    std::int64_t synced_current = 0;
    sim::EventId promise;
    sim::EventId adoption;
    bool has_acked = false;  // since it last looked for a leader
    std::int64_t told = 0;   // the last epoch that it told a leader it had promised
  };

  static void broken(Phrase what, sim::EventId before, const sim::TraceEvent& event,
                     Findings& findings) {
    std::vector<sim::EventId> facts;
    if (before != sim::EventId()) facts.push_back(before);
    findings.violation("Z-INV-10", Phrase("{} {}", event.node_name, what), std::move(facts));
  }

  // Whether an ack before the sync is more than what the settings allow.
  bool is_early(Findings& findings) const {
    if (!force_sync_)
      findings.breach(
          {.clause = "Z-INV-10",
           .message = Phrase(
               "writes were at risk: a server acknowledged data that it had not synced to disk"),
           .is_only_risk = true},
          {&excuses::no_force_sync});
    return force_sync_;
  }

  void take_adoption(std::int64_t epoch, const sim::TraceEvent& event, Findings& findings) {
    ++adoptions_;
    auto& member = members_[std::string(event.node_name)];
    if (epoch < member.current)
      broken(Phrase("adopts epoch {} after epoch {}", epoch, member.current), member.adoption,
             event, findings);
    if (epoch > member.accepted)
      broken(Phrase("adopts epoch {}, but has accepted only {}", epoch, member.accepted),
             member.promise, event, findings);
    member.current = member.synced_current = epoch;
    member.adoption = event.id;
  }

  void take_files(const zookeeper::EpochsRead& read, const sim::TraceEvent& event,
                  Findings& findings) {
    auto& member = members_[std::string(event.node_name)];
    if (read.accepted < member.synced_accepted)
      broken(Phrase("starts with accepted epoch {}, but had accepted {} before", read.accepted,
                    member.synced_accepted),
             member.promise, event, findings);
    if (read.current < member.synced_current)
      broken(
          Phrase("starts with epoch {}, but had adopted {}", read.current, member.synced_current),
          member.adoption, event, findings);
    if (read.current > read.accepted)
      broken(
          Phrase("starts with epoch {}, above its accepted epoch {}", read.current, read.accepted),
          {}, event, findings);
    if (epoch_of(read.zxid) > read.accepted)
      broken(Phrase("starts with zxid {}, whose epoch is above its accepted epoch {}",
                    hex_of(read.zxid), read.accepted),
             {}, event, findings);
    member.accepted = read.accepted;
    member.current = read.current;
  }

  void judge_promise(const zookeeper::EpochAcknowledged& told, const sim::TraceEvent& event,
                     Findings& findings) {
    auto& member = members_[std::string(event.node_name)];
    if (!told.counts) return;
    if (member.accepted != told.epoch)
      broken(Phrase("acknowledges the new epoch {} to its leader while the accepted epoch on its "
                    "disk is {}",
                    told.epoch, member.accepted),
             member.promise, event, findings);
    if (member.told == told.epoch) {
      findings.violation("Z-DI-5",
                         Phrase("{} accepts epoch {} a second time", event.node_name, told.epoch));
    }
    member.told = told.epoch;
  }

  // Itself, and the voters that have told it that its history is theirs.
  void judge_mandate(std::int64_t epoch, const sim::TraceEvent& event, Findings& findings) {
    if (ensemble_.members.empty()) return;
    auto followers = followers_[epoch];
    followers.insert(std::string(event.node_name));
    if (ensemble_.is_quorum(followers)) return;
    findings.violation(
        "Z-SY-7", Phrase("{} becomes leader of epoch {}, which only {} have joined",
                         event.node_name, epoch, joined({followers.begin(), followers.end()})));
  }

  void judge_ack(std::int64_t epoch, const sim::TraceEvent& event, Findings& findings) {
    auto& member = members_[std::string(event.node_name)];
    if (member.current != epoch)
      broken(Phrase("acknowledges epoch {} with {} on its disk", epoch, member.current),
             member.adoption, event, findings);
    // A second time after UPTODATE, when proposals may be under way (Z-SY-8): nobody counts that.
    if (std::exchange(member.has_acked, true)) return;
    const auto& log = logs_->of(event.node_name);
    if ((log.replacing() || !log.holds_durably(log.last())) && is_early(findings))
      broken(Phrase("acknowledges epoch {} before its history is durable", epoch), {}, event,
             findings);
  }

  bool force_sync_;
  Ensemble ensemble_;
  std::map<std::int64_t, std::set<std::string>> followers_;  // by epoch: who acked NEWLEADER
  sim::SharedView<MemberLogs> logs_;
  std::map<std::string, Member> members_;
  std::int64_t adoptions_ = 0;
  std::int64_t acks_ = 0;
};

}  // namespace

CheckerFactory zookeeper_epochs(bool force_sync, Ensemble ensemble) {
  return {"zookeeper-epochs", [force_sync, ensemble = std::move(ensemble)] {
            return std::make_unique<Epochs>(force_sync, ensemble);
          }};
}

}  // namespace logquake::scenario
