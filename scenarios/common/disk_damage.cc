#include "scenarios/common/disk_damage.h"

#include <algorithm>
#include <array>

#include "models/database/facts.h"
#include "scenarios/common/named_machines.h"

namespace logquake::scenario {

bool DiskDamage::is_lie(const sim::FaultStruck& fault) {
  constexpr std::array<std::string_view, 3> lies{"bit_rot", "lost_write", "misdirected_write"};
  return std::ranges::find(lies, fault.fault) != lies.end();
}

void DiskDamage::on_fact(const sim::TraceEvent& event) {
  event.subscribe_to<sim::NodeLostDisk, database::Recovered, sim::FaultStruck>();
  if (const auto* lost = event.as<sim::NodeLostDisk>()) {
    lost_.insert(lost->node);
  } else if (event.as<database::Recovered>() != nullptr) {
    lost_.erase(std::string(event.node_name));
  } else if (const auto* fault = event.as<sim::FaultStruck>()) {
    if (is_lie(*fault)) lies_.push_back(*fault);
  }
}

bool DiskDamage::has_lied(std::string_view node) const {
  return std::any_of(lies_.begin(), lies_.end(),
                     [node](const auto& fault) { return concerns(fault, node); });
}

}  // namespace logquake::scenario
