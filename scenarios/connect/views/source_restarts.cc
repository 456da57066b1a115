#include "scenarios/connect/views/source_restarts.h"

#include <algorithm>

#include "models/connect/cdc/cdc_facts.h"
#include "models/connect/facts.h"
#include "models/connect/jdbc/jdbc_facts.h"
#include "scenarios/common/nodes.h"

namespace logquake::scenario {

void SourceRestarts::on_fact(const sim::TraceEvent& event) {
  event
      .subscribe_to<connect::TaskStarted, connect::TaskFailed, connect::CaptureInterrupted,
                    connect::DatabaseUnreachable, connect::ConnectorRemoved, connect::StatusWritten,
                    sim::NodeCrashed, sim::NodeLostPower, sim::NodeExited>();
  // Both connectors wait 10 s before they connect again; the rest is for reading and sending.
  constexpr Duration catching_up = 15s;
  const auto forget = [this](const std::string& connector) {
    std::erase_if(tasks_, [&connector](const auto& each) { return each.first.first == connector; });
  };
  if (const auto* started = event.as<connect::TaskStarted>()) {
    if (started->type != "source") return;
    const bool is_first = tasks_
                              .insert_or_assign({started->connector, started->task},
                                                Task{std::string(event.node_name)})
                              .second;
    if (!is_first) busy_until_ = event.at + catching_up;
  } else if (const auto* failed = event.as<connect::TaskFailed>()) {
    if (tasks_.contains({failed->connector, failed->task})) busy_until_ = event.at + catching_up;
  } else if (event.as<connect::CaptureInterrupted>() != nullptr ||
             event.as<connect::DatabaseUnreachable>() != nullptr) {
    busy_until_ = event.at + catching_up;
  } else if (const auto* removed = event.as<connect::ConnectorRemoved>()) {
    forget(removed->connector);
  } else if (const auto* status = event.as<connect::StatusWritten>()) {
    if (!status->task && (status->status == "PAUSED" || status->status == "STOPPED"))
      forget(status->connector);
  } else if (const auto lost = machine_lost(event); !lost.empty()) {
    for (auto& [name, task] : tasks_) task.is_down = task.is_down || task.node == lost;
  }
}

bool SourceRestarts::may_send_again(Instant now) const {
  return now < busy_until_ ||
         std::ranges::any_of(tasks_, [](const auto& each) { return each.second.is_down; });
}

}  // namespace logquake::scenario
