#include <algorithm>
#include <map>
#include <string>

#include "models/broker/facts.h"
#include "scenarios/kafka/checkers/checkers.h"
#include "sim/base/cached_map.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {
namespace {

class CommittedOffsetsExist : public SelectiveChecker {
 public:
  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    event.subscribe_to<kafka::BatchAppended, kafka::OffsetCommitted>();
    if (const auto* appended = event.as<kafka::BatchAppended>()) {
      auto& end = ends_[appended->partition];
      end = std::max(end, appended->last_offset + 1);
    } else if (const auto* committed = event.as<kafka::OffsetCommitted>()) {
      ++commits_;
      const auto end = ends_.find(committed->partition);
      const auto known = end == ends_.end() ? kafka::Offset{} : end->second;
      if (committed->offset > known) {
        findings.violation(
            "K-INV-63",
            Phrase("group {} commits offset {} of {}, but the log end offset never exceeded {}",
                   committed->group, committed->offset, committed->partition, known));
      }
    }
  }
  void at_end(const Ending&, Findings& findings) override {
    findings.promise("K-INV-63",
                     Phrase("{} offset commits, none beyond the end of its log", commits_));
  }

 private:
  CachedMap<kafka::TopicPartition, kafka::Offset>
      ends_;  // the furthest that any replica's log reached
  std::int64_t commits_ = 0;
};

}  // namespace

CheckerFactory committed_offsets_exist() {
  return {"committed-offsets-exist", [] { return std::make_unique<CommittedOffsetsExist>(); }};
}

}  // namespace logquake::scenario
