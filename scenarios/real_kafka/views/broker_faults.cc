#include "scenarios/real_kafka/views/broker_faults.h"

#include <algorithm>
#include <utility>

#include "models/broker/replication_facts.h"
#include "models/client/transaction_facts.h"
#include "models/protocol/wire/record_batch.h"
#include "scenarios/common/disk_damage.h"
#include "scenarios/common/nodes.h"
#include "scenarios/common/served_facts.h"
#include "scenarios/user_programs/facts.h"
#include "sim/faults/disk_faults.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario::real {

void BrokerFaults::on_fact(const sim::TraceEvent& event) {
  const auto add = [&](const std::string& node, bool spares_synced, Instant at) {
    if (const auto broker = broker_of_node(node))
      data_faults.push_back({at, *broker, spares_synced});
  };
  if (const auto lost = broker_of_node(machine_lost(event))) down_.insert(*lost);
  if (const auto* started = event.as<sim::NodeStarted>()) {
    if (const auto broker = broker_of_node(started->node); broker && down_.contains(*broker)) {
      restarts.emplace_back(event.at, down_);
      down_.erase(*broker);
    }
  } else if (const auto* dark = event.as<sim::NodeLostPower>()) {
    power_losses_[dark->node].since_start.push_back(event.at);
    if (dark->pages_lost + dark->pages_torn > 0 || !dark->files.empty())
      add(dark->node, true, event.at);
  } else if (event.as<ProgramStarted>() != nullptr) {
    auto& losses = power_losses_[std::string(event.node_name)];
    losses.before_start = std::exchange(losses.since_start, {});
  } else if (event.as<ProgramStopping>() != nullptr && broker_of_node(event.node_name)) {
    has_had_faults = true;  // a step of an upgrade
  } else if (event.as<ProgramLostFiles>() != nullptr) {
    const std::string node(event.node_name);
    for (const auto at : power_losses_[node].before_start) add(node, true, at);
  } else if (const auto* wiped = event.as<sim::NodeLostDisk>()) {
    add(wiped->node, false, event.at);
  } else if (const auto* struck = event.as<sim::FaultStruck>()) {
    has_had_faults = true;
    has_had_disk_faults |=
        struck->fault == sim::FailSync::key || struck->fault == sim::StallDisk::key;
    for (const auto& node : struck->nodes) {
      if (DiskDamage::is_lie(*struck)) add(node, false, event.at);
    }
  }
}

}  // namespace logquake::scenario::real
