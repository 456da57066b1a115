#include "scenarios/connect/views/repeat_causes.h"

#include "models/client/facts.h"
#include "models/connect/cdc/cdc_facts.h"
#include "models/connect/facts.h"
#include "models/connect/jdbc/jdbc_facts.h"
#include "models/database/facts.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario {
namespace {

template <class... Facts>
bool is_any_fact_of(const sim::TraceEvent& event) {
  return ((event.as<Facts>() != nullptr) || ...);
}

}  // namespace

void RepeatCauses::on_fact(const sim::TraceEvent& event) {
  event.subscribe_to<connect::TaskStarted>();
  if (exist_) return;
  if (const auto* started = event.as<connect::TaskStarted>()) {
    // Two sources may read one table, and two sinks may write one.
    auto& known = started->type == "sink" ? sinks_ : sources_;
    known.insert(started->connector);
    exist_ = known.size() > 1;
    return;
  }
  // An update or a new column gives a polled row a new timestamp; a signal has it read again.
  exist_ =
      is_any_fact_of<sim::FaultStruck, sim::Buggified, kafka::client::BatchRetried,
                     kafka::client::PartitionsRevoked, connect::SinkPutRetried,
                     connect::QueryRetried, connect::CaptureInterrupted, connect::TaskStopped,
                     connect::TaskFailed, connect::OffsetCommitFailed, connect::TableSnapshotted,
                     database::RowUpdated, database::TableAltered>(event);
}

}  // namespace logquake::scenario
