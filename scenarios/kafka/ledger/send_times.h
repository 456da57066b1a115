// How long simulated producers wait for their acknowledgements.
#pragma once

#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "models/client/facts.h"
#include "reports/timing.h"
#include "sim/base/interned_names.h"

namespace logquake::scenario::ledger {

class SendTimes {
 public:
  void send(const kafka::client::RecordSent& fact, const sim::TraceEvent& event);
  /// Returns when the record was sent.
  Instant acknowledge(const kafka::client::RecordAcknowledged& fact, Instant now);
  void fail(const kafka::client::RecordFailed& fact, Instant now);
  /// A producer that waits for a commit or an abort sends nothing, so the wait counts against the
  /// partition of its last send. Returns whether the event is about a transaction.
  bool on_transaction(const sim::TraceEvent& event);
  /// The process has ended, so nobody waits for its sends any more.
  void end_process(const std::string& node, Instant now);

  /// One for each topic that is not `internal`.
  std::vector<report::Timing> timings(const std::set<std::string>& internal, Instant now) const;

 private:
  struct OpenSend {
    Instant at;
    const std::string* topic;  // interned, as the node is
    std::size_t lane;
    const std::string* node;
  };
  using SendKey = std::pair<std::int64_t, std::int64_t>;  // session and send

  Instant close(SendKey key, Instant now);

  std::map<SendKey, OpenSend> open_;
  std::map<std::int64_t, OpenSend> last_sends_;  // by session, only of transactional producers
  // Not among `open_`, because no event says that a producer has given up on its commit.
  std::map<std::int64_t, OpenSend> ending_;
  CachedMap<std::string, report::TimingMeter> topics_;
  InternedNames names_;
};

}  // namespace logquake::scenario::ledger
