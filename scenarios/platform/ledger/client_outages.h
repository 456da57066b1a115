// What an operator would be paged for although no data is harmed: failed writes and fatal
// client errors.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "harness/scenario/kit.h"
#include "scenarios/common/cause.h"
#include "scenarios/common/client_nodes.h"
#include "scenarios/kafka/views/client_troubles.h"
#include "sim/base/phrase.h"

namespace logquake::scenario::ledger {

// Chosen: longer than a failover or a rebalance after session.timeout.ms takes with Kafka's defaults.
inline constexpr Duration shortest_reported_stall = 60s;

Outage outage_of(const Excuse& excuse, std::string unit, std::int64_t count, Phrase message,
                 const ClientTroubles::Cause& cause, std::vector<std::string> scopes = {});

/// The same as ClientTroubles for listeners, RabbitMQ's publishers and users' programs.
class ApplicationTroubles {
 public:
  static constexpr bool is_selective = true;

  void on_fact(const sim::TraceEvent& event);
  std::vector<Outage> outages() const;

 private:
  void add(const sim::TraceEvent& event, const Excuse& excuse, Phrase message, AllowedBy allowed_by,
           std::vector<std::string> scopes = {});

  std::map<std::string, Outage> outages_;  // by message
};

/// Writes to the `internal` topics are left to the checkers.
std::vector<Outage> client_outages(const ClientTroubles& troubles,
                                   const std::set<std::string>& internal);
std::vector<Outage> statement_outages(const Loads& clients);

}  // namespace logquake::scenario::ledger
