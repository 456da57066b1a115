// The records whose producers got an acknowledgement, and the faults that could take them away.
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

/// A record as its leader passed it on.
struct AppendedRecord {
  kafka::Record record;
  std::int64_t batch_end = 0;  // the offset after its batch
  kafka::LeaderEpoch epoch{};
  bool is_idempotent = false;
  bool is_transactional = false;
  Instant at{};
  bool was_committed = false;  // a high watermark of its epoch passed it
  bool is_acknowledged = false;
};

struct ClientTransaction {
  bool asked_to_commit = false;
  bool was_told_committed = false;
};

struct SentRecord {
  std::int64_t offset = -1;  // -1 where the response has none, as with acks=0
  std::int64_t key = 0;      // digests
  std::int64_t value = 0;
  std::int16_t acks = -1;
  bool is_idempotent = false;
  Instant at{};
  sim::EventId fact{};
  std::shared_ptr<const AppendedRecord> appended{};  // null without an offset
  // Only of simulated producers.
  std::int64_t session = 0;
  std::int64_t send = 0;
  std::shared_ptr<const ClientTransaction> transaction{};
};

class SentRecords {
 public:
  /// A power loss that took unsynced data, or a disk that lost or damaged what was synced.
  struct DataFault {
    Instant at;
    kafka::BrokerId broker;
    bool spares_synced = false;
  };

  void on_fact(const sim::TraceEvent& event);

  std::map<std::string, std::vector<SentRecord>> by_partition;
  std::vector<DataFault> data_faults;
  /// For each restart of a broker: the brokers that were down until then.
  std::vector<std::pair<Instant, std::set<kafka::BrokerId>>> restarts;
  bool has_had_faults = false;
  bool has_had_disk_faults = false;  // which may keep a page unsynced for any time
  bool has_failed_send = false;      // after which an idempotent producer raises its epoch
  std::map<std::string, Instant> last_append;  // by topic

 private:
  struct Log {
    std::map<std::int64_t, std::shared_ptr<AppendedRecord>> latest;  // by offset
    std::int16_t last_acks = -1;
  };

  void append(const kafka::BatchAppended& fact, Instant now);
  void acknowledge(const kafka::client::RecordAcknowledged& fact, const sim::TraceEvent& event);
  void acknowledge_batch(const std::string& partition, std::int64_t offset,
                         const sim::TraceEvent& event);
  void on_fault(const sim::TraceEvent& event);

  std::map<std::string, Log> logs_;
  std::set<kafka::BrokerId> down_;
  /// A real broker's files show what the power loss took only at its next start.
  struct PowerLosses {
    std::vector<Instant> since_start;
    std::vector<Instant> before_start;
  };
  std::map<std::string, PowerLosses, std::less<>> power_losses_;             // by node
  std::map<std::int64_t, std::shared_ptr<ClientTransaction>> transactions_;  // by session
};

}  // namespace logquake::scenario::real
