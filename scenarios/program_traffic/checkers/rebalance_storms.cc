// Groups of programs that keep rebalancing without a cause (S-PRG-14).
#include <cstddef>
#include <map>
#include <memory>
#include <string>
#include <utility>

#include "models/broker/consumer_group_facts.h"
#include "models/broker/group_facts.h"
#include "scenarios/platform/views/processes.h"
#include "scenarios/program_traffic/checkers/checkers.h"
#include "scenarios/program_traffic/excuses.h"
#include "scenarios/program_traffic/facts.h"
#include "scenarios/user_programs/facts.h"
#include "sim/base/phrase.h"
#include "sim/trace/shared_view.h"

namespace logquake::scenario::traffic {
namespace {

class RebalanceStorms : public Checker {
 public:
  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    processes_.on_fact(event);
    if (const auto* joining = event.as<Joining>()) {
      // The commands of a test join anew for each input.
      if (processes_->on(event.node_name) != nullptr)
        groups_[joining->group].program = joining->program;
    } else if (const auto* assigned = event.as<kafka::GroupAssigned>()) {
      rebalance(assigned->group, assigned->shares.size(), event, findings);
    } else if (const auto* updated = event.as<kafka::ConsumerGroupUpdated>()) {
      if (!updated->assignor.empty())
        rebalance(updated->group, updated->members.size(), event, findings);
    } else if (const auto* started = event.as<ProgramStarted>()) {
      for (auto& [name, group] : groups_) {
        if (group.program == started->program) group = {group.program};
      }
    }
  }

  void at_end(const Ending& /*ending*/, Findings& /*findings*/) override {}

 private:
  struct Group {
    std::string program;
    std::size_t members = 0;
    std::size_t most_members = 0;
    int needless = 0;
  };

  void rebalance(const std::string& name, std::size_t members, const sim::TraceEvent& event,
                 Findings& findings) {
    constexpr int storm = 5;  // chosen: a cooperative rebalance takes two, and a new topic one more
    const auto found = groups_.find(name);
    if (found == groups_.end()) return;
    auto& group = found->second;
    if (!processes_->is_fault_free() || members > group.most_members) {
      group = {group.program, members, members};
    } else if (members >= std::exchange(group.members, members) && ++group.needless == storm) {
      report_finding(findings, excuses::program_rebalance_storm,
                     {{},
                      report::Harm::outage,
                      Phrase("group {} of program {} rebalanced {} times without a fault, a "
                             "restart or an additional member; "
                             "processing may take longer than max.poll.interval.ms",
                             name, group.program, storm),
                      {report::group_scope(name)},
                      1,
                      {event.id}});
    }
  }

  sim::SharedView<Processes> processes_;
  std::map<std::string, Group> groups_;
};

}  // namespace

std::unique_ptr<Checker> rebalance_storms() { return std::make_unique<RebalanceStorms>(); }

}  // namespace logquake::scenario::traffic
