// The faults that could take records from the brokers' logs.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "models/broker/storage_facts.h"
#include "models/client/facts.h"
#include "models/protocol/record.h"
#include "sim/trace/fact.h"

namespace logquake::scenario::real {

class BrokerFaults {
 public:
  /// A power loss that took unsynced data, or a disk that lost or damaged what was synced.
  struct DataFault {
    Instant at;
    kafka::BrokerId broker;
    bool spares_synced = false;
  };

  void on_fact(const sim::TraceEvent& event);

  std::vector<DataFault> data_faults;
  /// For each restart of a broker: the brokers that were down until then.
  std::vector<std::pair<Instant, std::set<kafka::BrokerId>>> restarts;
  bool has_had_faults = false;
  bool has_had_disk_faults = false;  // which may keep a page unsynced for any time

 private:
  std::set<kafka::BrokerId> down_;
  /// A real broker's files show what the power loss took only at its next start.
  struct PowerLosses {
    std::vector<Instant> since_start;
    std::vector<Instant> before_start;
  };
  std::map<std::string, PowerLosses, std::less<>> power_losses_;  // by node
};

}  // namespace logquake::scenario::real
