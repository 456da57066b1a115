#include "scenarios/connect/views/skip_reasons.h"

#include "scenarios/connect/excuses.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {
namespace {

template <class Skipped>
CleanHistory::Excuse skip_excuse(const Skipped& skipped, const Excuse& if_dropped) {
  if (skipped.error.empty())
    return CleanHistory::Excuse::by(
        if_dropped,
        Phrase("the transformation {} of connector {} drops them", skipped.by, skipped.connector));
  return CleanHistory::Excuse::by(
      skipped.stage == "KAFKA_PRODUCE" ? excuses::tolerated_send : excuses::tolerated_error,
      Phrase("they fail in {}, and connector {} skips them (errors.tolerance=all)",
             skipped.by.substr(skipped.by.rfind('.') + 1), skipped.connector));
}

}  // namespace

CleanHistory::Excuse excuse_for(const connect::SourceRecordSkipped& skipped) {
  return skip_excuse(skipped, excuses::source_filter);
}

CleanHistory::Excuse excuse_for(const connect::SinkRecordSkipped& skipped) {
  if (skipped.error.empty() && skipped.stage == "TASK_PUT")
    return CleanHistory::Excuse::by(
        excuses::dropped_delete,
        Phrase("connector {} ignores tombstones ({})", skipped.connector, skipped.by));
  auto excuse = skip_excuse(skipped, excuses::sink_filter);
  // no-silent-drop reports a dead letter that was not stored as a loss.
  if (skipped.has_dead_letter) excuse.entry = &excuses::dead_letter;
  return excuse;
}

}  // namespace logquake::scenario
