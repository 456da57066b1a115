#include "scenarios/database/views/vanished_clients.h"

#include "sim/base/phrase.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario {

void VanishedClients::on_fact(const sim::TraceEvent& event) {
  event.subscribe_to<database::ConnectionOpened, database::LockWaited, database::ConnectionClosed,
                     database::ServerStarted, sim::NodeLostPower>();
  const auto named = [&](std::uint32_t connection) {
    return Name(std::string(event.node_name), connection);
  };
  if (const auto* opened = event.as<database::ConnectionOpened>()) {
    opened_[named(opened->connection)] = event.id;
  } else if (const auto* waited = event.as<database::LockWaited>()) {
    for (const auto& holder : waited->holders)
      obstructions_[named(holder.connection)] = {holder.host, waited->table, event.id};
  } else if (const auto* closed = event.as<database::ConnectionClosed>()) {
    const Name name = named(closed->connection);
    if (const auto found = obstructions_.find(name); found != obstructions_.end()) {
      if (is_vanished(name, found->second.host)) ended_.push_back(describe(name, found->second));
      obstructions_.erase(found);
    }
    opened_.erase(name);
  } else if (event.as<database::ServerStarted>() != nullptr) {
    forget_server(std::string(event.node_name));
  } else if (const auto* dark = event.as<sim::NodeLostPower>()) {
    power_losses_[dark->node] = event.id;
  }
}

bool VanishedClients::is_vanished(const Name& name, const std::string& host) const {
  const auto opened = opened_.find(name);
  const auto dark = power_losses_.find(host);
  return opened != opened_.end() && dark != power_losses_.end() && opened->second < dark->second;
}

VanishedClient VanishedClients::describe(const Name& name, const Obstruction& obstruction) const {
  return {.server = name.first,
          .connection = name.second,
          .why = Phrase("{} keeps {} locked for connection {} from {}, which lost power: the "
                        "server cannot detect that the client is gone (C-DB-91)",
                        name.first, obstruction.table, name.second, obstruction.host),
          .facts = {power_losses_.at(obstruction.host), obstruction.wait}};
}

std::vector<VanishedClient> VanishedClients::present() const {
  std::vector<VanishedClient> found;
  for (const auto& [name, obstruction] : obstructions_) {
    if (is_vanished(name, obstruction.host)) found.push_back(describe(name, obstruction));
  }
  return found;
}

void VanishedClients::forget_server(const std::string& server) {
  const auto is_of_it = [&](const auto& entry) { return entry.first.first == server; };
  std::erase_if(opened_, is_of_it);
  std::erase_if(obstructions_, is_of_it);
}

}  // namespace logquake::scenario
