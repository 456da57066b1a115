#include <algorithm>
#include <map>
#include <memory>
#include <string>
#include <utility>

#include "harness/scenario/grants.h"
#include "models/zookeeper/ensemble_facts.h"
#include "models/zookeeper/facts.h"
#include "scenarios/zookeeper/checkers/checkers.h"
#include "scenarios/zookeeper/excuses.h"
#include "scenarios/zookeeper/views/by_zxid.h"
#include "scenarios/zookeeper/views/horizon.h"
#include "sim/base/phrase.h"
#include "sim/trace/kernel_facts.h"
#include "sim/trace/shared_view.h"

namespace logquake::scenario {
namespace {

using zookeeper::Zxid;

class Leadership : public SelectiveChecker {
 public:
  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    event.subscribe_to<zookeeper::LeaderEstablished, zookeeper::EpochPromised, sim::NodeLostDisk,
                       zookeeper::TransactionProposed, zookeeper::TransactionAppended,
                       zookeeper::TransactionDelivered, zookeeper::ServerStarted>();
    horizon_.on_fact(event);
    if (horizon_->has_moved()) earlier_ += erase_below(horizon_->zxid(), contents_);
    if (const auto* established = event.as<zookeeper::LeaderEstablished>()) {
      ++elections_;
      take_leader(established->epoch, event, findings);
    } else if (const auto* promised = event.as<zookeeper::EpochPromised>()) {
      promised_[std::string(event.node_name)] = promised->epoch;
    } else if (const auto* lost = event.as<sim::NodeLostDisk>()) {
      forgotten_ = std::max(forgotten_, promised_[lost->node]);
    } else if (const auto* proposed = event.as<zookeeper::TransactionProposed>()) {
      judge_mandate(proposed->zxid, event, findings);
      take_content(proposed->zxid, proposed->content, "proposed", event, findings);
    } else if (const auto* appended = event.as<zookeeper::TransactionAppended>()) {
      take_content(appended->zxid, appended->content, "logged", event, findings);
    } else if (const auto* delivered = event.as<zookeeper::TransactionDelivered>()) {
      take_content(delivered->zxid, delivered->content, "delivered", event, findings);
    } else if (const auto* started = event.as<zookeeper::ServerStarted>()) {
      // A standalone server gives the numbers again that a crash took from it.
      if (started->mode == "standalone") erase_above(started->zxid, contents_);
    }
  }
  void at_end(const Ending&, Findings& findings) override {
    findings.checked("Z-INV-1", elections_, Phrase("leaders established"));
    findings.checked("Z-INV-22", static_cast<std::int64_t>(earlier_ + contents_.size()),
                     "transactions");
  }

 private:
  struct Told {
    std::string node;
    sim::EventId fact;
  };
  struct Content {
    std::uint64_t hash = 0;
    Told by;
  };

  void take_leader(std::int64_t epoch, const sim::TraceEvent& event, Findings& findings) {
    const auto [at, is_new] =
        leaders_.try_emplace(epoch, Told{std::string(event.node_name), event.id});
    if (is_new || at->second.node == event.node_name) return;
    auto message = Phrase("{} becomes leader of epoch {}, which {} already leads", event.node_name,
                          epoch, at->second.node);
    if (epoch <= forgotten_) {
      findings.breach({"Z-INV-1", Harm::divergence, std::move(message), {}, 1, {at->second.fact}},
                      {&excuses::lost_zookeeper_disk});
    } else {
      findings.violation("Z-INV-1", std::move(message), {at->second.fact});
    }
  }
  // A counter that runs over numbers transactions of an epoch that nobody has won (Z-ZX-3).
  void judge_mandate(Zxid zxid, const sim::TraceEvent& event, Findings& findings) const {
    const auto epoch = epoch_of(zxid);
    if (epoch == 0) return;  // a standalone server's, which nobody elects
    const auto leader = leaders_.find(epoch);
    if (leader != leaders_.end() && leader->second.node == event.node_name) return;
    findings.violation("Z-INV-1", Phrase("{} proposes zxid {} in epoch {}, which it does not lead",
                                         event.node_name, hex_of(zxid), epoch));
  }
  void take_content(Zxid zxid, std::uint64_t hash, std::string_view deed,
                    const sim::TraceEvent& event, Findings& findings) {
    if (horizon_->is_forgotten(zxid)) return;
    const auto [at, is_new] =
        contents_.try_emplace(zxid, Content{hash, {std::string(event.node_name), event.id}});
    if (is_new || at->second.hash == hash) return;
    findings.violation("Z-INV-22",
                       Phrase("{} {} a transaction with zxid {} that differs from the one on {}",
                              event.node_name, deed, hex_of(zxid), at->second.by.node),
                       {at->second.by.fact});
  }

  std::map<std::int64_t, Told> leaders_;  // by epoch
  std::map<std::string, std::int64_t> promised_;
  std::int64_t forgotten_ = 0;  // the highest promise that went with a disk
  sim::SharedView<Horizon> horizon_;
  ByZxid<Content> contents_;
  std::size_t earlier_ = 0;  // transactions below the horizon
  std::int64_t elections_ = 0;
};

}  // namespace

CheckerFactory zookeeper_leadership() {
  return {"zookeeper-leadership", [] { return std::make_unique<Leadership>(); }};
}

}  // namespace logquake::scenario
