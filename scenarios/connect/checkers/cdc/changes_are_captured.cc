#include <memory>
#include <vector>

#include "harness/scenario/grants.h"
#include "models/connect/facts.h"
#include "scenarios/connect/checkers/checkers.h"
#include "scenarios/connect/excuses.h"
#include "scenarios/connect/views/captured_changes.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {
namespace {

// What is lacking in the end the world tells: it has waited for it, and knows what is in the way.
class ChangesAreCaptured : public Checker {
 public:
  explicit ChangesAreCaptured(const std::vector<PlannedCapture>& captures) {
    for (const auto& capture : captures) views_.push_back(shared_changes(capture));
  }

  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    for (auto& view : views_) view.on_fact(event);
    // The offsets of a stopped connector can be set by hand.
    if (const auto* status = event.as<connect::StatusWritten>())
      was_stopped_ = was_stopped_ || status->status == "STOPPED";
    const auto* stored = event.as<connect::SourceOffsetsCommitted>();
    if (stored == nullptr || was_stopped_) return;
    for (const auto& view : views_) {
      if (view->capture().connector != stored->connector) continue;
      if (const auto gtid = view->skipped_by(stored->source_offset))
        findings.violation("C-INV-15", Phrase("{} stores the offset {}, but Kafka lacks changes of "
                                              "GTID {}: a restart would skip them",
                                              stored->connector, stored->source_offset, *gtid));
    }
  }

  void at_end(const Ending& ending, Findings& findings) override {
    for (const auto& view : views_) {
      const auto& name = view->capture().connector;
      const auto scopes = view->scopes();
      const auto& excuse = view->excuse();
      // A connector that recovers its schema history goes on where it stopped.
      const bool has_recovered =
          excuse && excuse->entry == &excuses::lost_schema_history && view->has_all_changes();
      if (excuse && !has_recovered)
        findings.breach(
            {"C-INV-15",
             excuse->entry == &excuses::deleted_schema_history ? Harm::outage : Harm::loss,
             Phrase("changes may never reach {}", name), scopes, 1},
            excuse->grant());
      if (view->lack() || view->captured() == 0) continue;
      if (const auto count = view->half_told(); count > 0 && ending.healed) {
        findings.breach({"C-INV-15", Harm::loss,
                         Phrase("{} stored the offset of a delete and stopped before Kafka had the "
                                "tombstone or the record with the new key",
                                name),
                         scopes, count},
                        {&excuses::half_a_change});
      }
      findings.promise("C-INV-15",
                       Phrase("{} delivered {} row changes from the binary log to Kafka", name,
                              view->captured()));
    }
  }

 private:
  std::vector<sim::SharedView<CapturedChanges>> views_;
  bool was_stopped_ = false;
};

}  // namespace

CheckerFactory changes_are_captured(std::vector<PlannedCapture> captures) {
  return {"changes-are-captured", [captures = std::move(captures)] {
            return std::make_unique<ChangesAreCaptured>(captures);
          }};
}

}  // namespace logquake::scenario
