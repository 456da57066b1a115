#include <map>
#include <memory>
#include <string>

#include "models/zookeeper/ensemble_facts.h"
#include "models/zookeeper/facts.h"
#include "scenarios/zookeeper/checkers/checkers.h"
#include "scenarios/zookeeper/views/by_zxid.h"
#include "scenarios/zookeeper/views/horizon.h"
#include "scenarios/zookeeper/views/member_logs.h"
#include "sim/base/phrase.h"
#include "sim/trace/shared_view.h"

namespace logquake::scenario {
namespace {

using zookeeper::counter_of;
using zookeeper::epoch_of;
using zookeeper::Zxid;

class Holes : public SelectiveChecker {
 public:
  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    event.subscribe_to<zookeeper::LeaderEstablished, zookeeper::TransactionProposed,
                       zookeeper::TransactionAppended>();
    horizon_.on_fact(event);
    if (horizon_->has_moved()) erase_below(horizon_->zxid(), proposals_);
    if (const auto* established = event.as<zookeeper::LeaderEstablished>()) {
      last_of_[established->epoch] = inherited_[established->epoch] =
          transaction_at(established->zxid);
    } else if (const auto* proposed = event.as<zookeeper::TransactionProposed>()) {
      take_proposal(proposed->zxid, event, findings);
    } else if (const auto* appended = event.as<zookeeper::TransactionAppended>()) {
      judge_append(appended->zxid, event, findings);
    }
    logs_.on_fact(event);
  }
  void at_end(const Ending&, Findings& findings) override {
    findings.checked("Z-INV-7", appends_, Phrase("transactions logged"));
  }

 private:
  struct Proposal {
    Zxid before;
    sim::EventId fact;
  };

  // The marker 0x400000000 stands for the last transaction that the leader of epoch 4 inherited.
  Zxid transaction_at(Zxid zxid) const {
    const auto found = inherited_.find(epoch_of(zxid));
    return counter_of(zxid) == 0 && found != inherited_.end() ? found->second : zxid;
  }

  void take_proposal(Zxid zxid, const sim::TraceEvent& event, Findings& findings) {
    const auto epoch = epoch_of(zxid);
    auto& last = last_of_[epoch];  // of this epoch, or the end of the leader's initial history
    const auto expected = epoch_of(last) == epoch ? counter_of(last) + 1 : 1;
    if (counter_of(zxid) != expected) {
      findings.violation("Z-INV-7",
                         Phrase("{} proposes zxid {}, but the next counter of its epoch is {}",
                                event.node_name, hex_of(zxid), expected));
    }
    proposals_.try_emplace(zxid, Proposal{last, event.id});
    last = zxid;
  }

  void judge_append(Zxid zxid, const sim::TraceEvent& event, Findings& findings) {
    ++appends_;
    const auto& log = logs_.of(event.node_name);
    const auto last = log.replacing().value_or(log.last());
    const auto proposal = proposals_.find(zxid);
    // A marker may stand for whatever was the last transaction before it.
    const bool is_marker = counter_of(last) == 0 && last != Zxid();
    if (proposal == proposals_.end() || zxid <= last) return;
    if (is_marker ? counter_of(zxid) == 1 : proposal->second.before == last) return;
    findings.violation(
        "Z-INV-7",
        Phrase("{} logs zxid {} right after {}, but its leader had {} before it", event.node_name,
               hex_of(zxid), hex_of(last), hex_of(proposal->second.before)),
        {proposal->second.fact});
  }

  sim::SharedView<Horizon> horizon_;
  MemberLogs logs_;
  ByZxid<Proposal> proposals_;
  std::map<std::int64_t, Zxid> last_of_;    // by epoch
  std::map<std::int64_t, Zxid> inherited_;  // by epoch
  std::int64_t appends_ = 0;
};

}  // namespace

CheckerFactory zookeeper_holes() {
  return {"zookeeper-holes", [] { return std::make_unique<Holes>(); }};
}

}  // namespace logquake::scenario
