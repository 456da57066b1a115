#include "scenarios/zookeeper/views/lost_history.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "models/zookeeper/ensemble_facts.h"
#include "models/zookeeper/facts.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario {
namespace {

class UntilHistoryIsLost : public SelectiveChecker {
 public:
  UntilHistoryIsLost(std::unique_ptr<Checker> checker, bool judges_the_loss)
      : checker_(std::move(checker)), judges_the_loss_(judges_the_loss) {}

  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    if (is_lost_) return;
    event.was_read |= reads_everything_;
    history_.on_fact(event);
    is_lost_ = history_->is_lost();
    if (is_lost_) lost_at_ = event.at;
    if (!is_lost_ || judges_the_loss_) checker_->on_fact(event, findings);
  }
  void at_end(const Ending& ending, Findings& findings) override {
    if (!is_lost_) return checker_->at_end(ending, findings);
    auto until_then = ending;
    until_then.now = lost_at_;
    until_then.healed = false;
    checker_->at_end(until_then, findings);
  }

 private:
  std::unique_ptr<Checker> checker_;
  bool reads_everything_ = checker_->selection() == Selection::all_events;
  bool judges_the_loss_;
  sim::SharedView<LostHistory> history_;
  bool is_lost_ = false;
  Instant lost_at_;
};

}  // namespace

bool LostHistory::on_fact(const sim::TraceEvent& event) {
  horizon_.on_fact(event);
  if (const auto* committed = event.as<zookeeper::TransactionCommitted>()) {
    committed_ = std::max(committed_, committed->zxid);
  } else if (const auto* established = event.as<zookeeper::LeaderEstablished>()) {
    const auto& leader = leaders_.try_emplace(established->epoch, event.node_name).first->second;
    is_lost_ = is_lost_ ||
               (disk_was_lost_ && (established->zxid < committed_ || leader != event.node_name));
    // A new leader commits the proposals that it inherited, without a TransactionCommitted for each.
    if (zookeeper::counter_of(established->zxid) != 0)
      committed_ = std::max(committed_, established->zxid);

  } else if (const auto* started = event.as<zookeeper::ServerStarted>()) {
    is_lost_ = is_lost_ || (started->mode == "standalone" && horizon_->is_forgotten(started->zxid));
  } else if (event.as<sim::NodeLostDisk>() != nullptr) {
    disk_was_lost_ = true;
  }
  return is_lost_;
}

CheckerFactory until_history_is_lost(CheckerFactory factory, bool judges_the_loss) {
  return {factory.name, [make = std::move(factory.make), judges_the_loss] {
            return std::make_unique<UntilHistoryIsLost>(make(), judges_the_loss);
          }};
}

}  // namespace logquake::scenario
