#include "scenarios/program_traffic/views/graceful_handovers.h"

#include <algorithm>

#include "models/broker/group_facts.h"
#include "models/broker/request_faults.h"
#include "models/groups/removal_reasons.h"
#include "scenarios/program_traffic/facts.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario::traffic {
namespace {

bool is_trouble(const sim::TraceEvent& event) {
  // An action only begins something: a graceful stop, or what the events below report.
  if (const auto* struck = event.as<sim::FaultStruck>()) return struck->fault != "invoke";
  if (const auto* removed = event.as<kafka::GroupMemberRemoved>())
    return removed->why != kafka::removal_reasons::left;
  return event.as<CommitFailed>() != nullptr || event.as<kafka::GroupsLoaded>() != nullptr ||
         event.as<sim::NodeCrashed>() != nullptr;
}

}  // namespace

void GracefulHandovers::on_fact(const sim::TraceEvent& event) {
  if (const auto* failed = event.as<kafka::RequestFailed>()) {
    troubled_until_ = std::max(troubled_until_, event.at + failed->delay);
  } else if (is_trouble(event)) {
    troubled_until_ = std::max(troubled_until_, event.at);
  } else if (event.as<CommitAcknowledged>() != nullptr) {
    consumers_[std::string(event.node_name)].committed = event.at;
  }
}

void GracefulHandovers::on_report(const std::string& group, const DriverReport& report,
                                  ClientProblems& problems) {
  using enum DriverReport::Verb;
  auto& consumer = consumers_[report.machine];
  if (report.verb == subscribed) consumer = {};
  if (report.verb == autocommits) consumer.commits_automatically = true;
  if (report.verb == seek) consumer.last_records.erase(report.partition);
  if (report.verb == revoked) {
    auto last = consumer.last_records.extract(report.partition);
    if (last && consumer.commits_automatically && consumer.committed)
      handovers_.insert_or_assign(
          {group, report.partition},
          Handover{std::move(last.mapped()), *consumer.committed, report.fact});
  }
  if (report.verb != record) return;
  consumer.last_records.insert_or_assign(report.partition, report);
  const auto handover = handovers_.extract({group, report.partition});
  if (!handover) return;
  const auto& [last, committed_at, revocation] = handover.mapped();
  if (report.offset > last.offset || committed_at <= troubled_until_) return;
  problems.push_back(
      {ClientRule::handover,
       Phrase("{} got offset {} of {} again after a graceful rebalance: {} had read "
              "up to offset {}, and none of its commits failed",
              report.machine, report.offset, report.partition, last.machine, last.offset),
       {last.fact, revocation}});
}

}  // namespace logquake::scenario::traffic
