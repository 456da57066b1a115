#include <map>
#include <memory>
#include <set>
#include <string>

#include "harness/scenario/grants.h"
#include "models/broker/facts.h"
#include "models/broker/group_facts.h"
#include "models/client/facts.h"
#include "models/protocol/internal_topics.h"
#include "scenarios/kafka/checkers/checkers.h"
#include "scenarios/kafka/views/clean_history.h"
#include "scenarios/kafka/views/replica_logs.h"
#include "scenarios/kafka/views/topic_identity.h"
#include "sim/base/format.h"
#include "sim/base/phrase.h"
#include "sim/trace/shared_view.h"

namespace logquake::scenario {
namespace {

// A replacement counts once the newcomer is given partitions: it is stored by then, which a deposed
// coordinator cannot do.
class ReplacedMembersStayGone : public SelectiveChecker {
 public:
  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    event.subscribe_to<kafka::LeaderElected, kafka::GroupMemberReplaced,
                       kafka::client::PartitionsAssigned>();
    history_.on_fact(event);
    if (const auto* elected = event.as<kafka::LeaderElected>()) {
      if (elected->partition.topic == kafka::offsets_topic) places_.insert(elected->partition);
    } else if (const auto* replaced = event.as<kafka::GroupMemberReplaced>()) {
      // Where the old id comes back, the replacement could not be stored.
      gone_.erase(replaced->member);
      predecessors_.erase(replaced->before);
      predecessors_[replaced->member] = replaced->before;
      replaced_at_.try_emplace(replaced->before, event.id);
    } else if (const auto* assigned = event.as<kafka::client::PartitionsAssigned>()) {
      judge(*assigned, event.id, findings);
    }
  }

  void at_end(const Ending&, Findings& findings) override {
    findings.promise("K-INV-64",
                     Phrase("{} static members were replaced, each once", gone_.size()));
  }

 private:
  void judge(const kafka::client::PartitionsAssigned& fact, sim::EventId id, Findings& findings) {
    const auto predecessor = predecessors_.extract(fact.member);
    if (predecessor.empty()) return;
    const auto [earlier, is_first] = gone_.try_emplace(predecessor.mapped(), id);
    if (is_first) return;
    const auto what =
        Phrase("group {} has the static member {} again, although it had been replaced", fact.group,
               earlier->first);
    if (const auto* excuse = excuse_of(fact.group, replaced_at_.at(earlier->first)))
      return findings.breach({"K-INV-64",
                              Harm::loss,
                              what,
                              {report::topic_scope(kafka::offsets_topic)},
                              1,
                              {earlier->second}},
                             excuse->grant());
    findings.violation("K-INV-64", what, {earlier->second});
  }

  const CleanHistory::Excuse* excuse_of(const std::string& group, sim::EventId replacement) const {
    if (places_.empty()) return nullptr;
    const auto place = kafka::offsets_partition(group, static_cast<std::int32_t>(places_.size()));
    return history_->excuse_since(place, replacement);
  }

  sim::SharedView<CleanHistory> history_;
  std::set<kafka::TopicPartition> places_;           // partitions of __consumer_offsets
  std::map<std::string, std::string> predecessors_;  // of members that have nothing yet
  std::map<std::string, sim::EventId> gone_;
  std::map<std::string, sim::EventId> replaced_at_;  // for the first time
};

}  // namespace

CheckerFactory replaced_members_stay_gone() {
  return {"replaced-members-stay-gone", [] { return std::make_unique<ReplacedMembersStayGone>(); }};
}

}  // namespace logquake::scenario
