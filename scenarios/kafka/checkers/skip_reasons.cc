#include "scenarios/kafka/checkers/skip_reasons.h"

#include "sim/base/format.h"

namespace logquake::scenario {
namespace {

template <class Skipped>
CleanHistory::Excuse skip_excuse(const Skipped& skipped, const char* if_dropped) {
  if (skipped.error.empty())
    return {
        format("the transformation {} of connector {} drops them", skipped.by, skipped.connector),
        if_dropped};
  return {format("they fail in {}, and connector {} goes on without them (errors.tolerance=all)",
                 skipped.by.substr(skipped.by.rfind('.') + 1), skipped.connector),
          skipped.stage == "KAFKA_PRODUCE" ? "C-SRC-7" : "C-ERR-2"};
}

}  // namespace

CleanHistory::Excuse excuse_for(const connect::SourceRecordSkipped& skipped) {
  return skip_excuse(skipped, "C-SRC-6");
}

CleanHistory::Excuse excuse_for(const connect::SinkRecordSkipped& skipped) {
  return skip_excuse(skipped, "C-SNK-8");
}

}  // namespace logquake::scenario
