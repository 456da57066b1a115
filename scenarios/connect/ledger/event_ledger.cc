#include "scenarios/connect/ledger/event_ledger.h"

#include "sim/base/contains.h"

namespace logquake::scenario::ledger {

void EventLedger::on_fact(const sim::TraceEvent& event) {
  // A server's initial SQL comes before its ServerStarted.
  if (event.kind().starts_with("database.")) databases_.add(std::string(event.node_name), true);
  topics_.on_fact(event);
  readers_.on_fact(event);
  databases_.on_fact(event);
  connectors_.on_fact(event);
  if (const auto* started = event.as<database::ServerStarted>()) {
    if (to_server_.empty() &&
        contains(started->databases, mirror_.to.substr(0, mirror_.to.find('.'))))
      to_server_ = event.node_name;
    connectors_.assume_servers(databases_.find(mirror_.capture.server),
                               databases_.find(to_server_));
  }
}

void EventLedger::at_end(const ConnectorFlowsLink::Reader& read) {
  std::vector<RecordFates> fates;
  for (const auto& records : topics_.partitions())
    fates.emplace_back(records, records.end(), topics_.brokers(), nullptr);
  const auto nobody = [](const std::string&) { return false; };
  read({connectors_,
        topics_,
        readers_,
        {fates, true, [](const Connector&) { return std::string(); }},
        {nobody, nobody}});
}

}  // namespace logquake::scenario::ledger
