#include "scenarios/share/checkers/share_records.h"

#include <algorithm>
#include <map>
#include <memory>
#include <tuple>

#include "models/broker/share_facts.h"
#include "reports/plain_text.h"
#include "sim/trace/shared_view.h"

namespace logquake::scenario {
namespace {

class ShareRecordsChecker : public SelectiveChecker {
 public:
  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    event.subscribe_to<kafka::SharePartitionLoaded, kafka::ShareRecordsAcquired,
                       kafka::ShareRecordsSettled, kafka::ShareStartMoved,
                       kafka::ShareStateChanged>();
    if (const auto* loaded = event.as<kafka::SharePartitionLoaded>()) {
      link_.on_fact(event);  // The world has shared it by now.
      leaders_[{loaded->broker, loaded->group, loaded->partition}] = {loaded->load};
    } else if (const auto* acquired = event.as<kafka::ShareRecordsAcquired>()) {
      if (auto* leader = leader_of(*acquired)) acquire(*leader, *acquired, event.id, findings);
    } else if (const auto* settled = event.as<kafka::ShareRecordsSettled>()) {
      if (auto* leader = leader_of(*settled)) settle(*leader, *settled, findings);
    } else if (const auto* moved = event.as<kafka::ShareStartMoved>()) {
      if (auto* leader = leader_of(*moved))
        leader->window.erase(leader->window.begin(),
                             leader->window.lower_bound(moved->start_offset));
    } else if (const auto* changed = event.as<kafka::ShareStateChanged>()) {
      if (!changed->is_reset && changed->start_offset < changed->start_offset_before)
        findings.violation(
            "K-INV-103",
            Phrase("the stored start offset of share group {} in {} fell from {} to {}",
                   changed->group, changed->partition, changed->start_offset_before,
                   changed->start_offset));
    }
  }

  void at_end(const Ending& /*ending*/, Findings& findings) override {
    for (const auto& flow : link_->flows ? link_->flows() : std::vector<report::Flow>()) {
      for (const auto& cause : flow.causes) {
        if (cause.allowed_by.empty() && !cause.is_upstream)
          findings.violation("K-INV-100",
                             Phrase("{} from {} to {}: {}", report::counted(cause.count, flow.unit),
                                    flow.from, flow.to, cause.why),
                             cause.facts);
      }
    }
    if (deliveries_ > 0)
      findings.checked("K-INV-100", deliveries_, Phrase("deliveries to share groups"));
  }

 private:
  struct Delivery {
    sim::EventId fact{};
    std::int32_t count = 0;
    std::int32_t limit = 0;
    bool is_held = false;
  };
  struct Leader {
    std::int64_t load = 0;
    std::map<std::int64_t, Delivery> window{};  // by offset, from the start offset on
  };

  /// Returns null for an event of a state that the broker has dropped, and for a real broker.
  template <class Fact>
  Leader* leader_of(const Fact& fact) {
    const auto found = leaders_.find({fact.broker, fact.group, fact.partition});
    return found != leaders_.end() && found->second.load == fact.load ? &found->second : nullptr;
  }

  void acquire(Leader& leader, const kafka::ShareRecordsAcquired& fact, sim::EventId id,
               Findings& findings) {
    const bool is_new = leader.window.empty() || fact.offset > leader.window.rbegin()->first;
    // A batch is acquired whole, so the last one may exceed the limit.
    if (is_new && fact.delivery_count == 1 && fact.begins_batch &&
        std::ssize(leader.window) >= fact.max_locks)
      findings.violation(
          "K-INV-102", Phrase("share group {} has more than {} records of {} in flight", fact.group,
                              fact.max_locks, fact.partition));
    for (auto offset = fact.offset; offset <= fact.last_offset; ++offset, ++deliveries_) {
      auto& delivery = leader.window[offset];
      if (delivery.is_held)
        return findings.violation(
            "K-INV-100",
            Phrase("offset {} of {} was acquired while a member of share group {} held it", offset,
                   fact.partition, fact.group),
            {delivery.fact});
      delivery = {id, fact.delivery_count, fact.delivery_limit, true};
    }
  }

  static void settle(Leader& leader, const kafka::ShareRecordsSettled& fact, Findings& findings) {
    const bool is_at_limit = fact.is_final && kafka::settled_by::is_release(fact.why);
    for (auto at = leader.window.lower_bound(fact.offset);
         at != leader.window.end() && at->first <= fact.last_offset; ++at) {
      auto& [offset, delivery] = *at;
      delivery.is_held = false;
      if (is_at_limit && delivery.count < std::min(delivery.limit, fact.delivery_limit))
        return findings.violation(
            "K-INV-102",
            Phrase("offset {} of {} was archived for share group {} after {} of {} deliveries",
                   offset, fact.partition, fact.group, delivery.count, delivery.limit),
            {delivery.fact});
    }
  }

  std::map<std::tuple<kafka::BrokerId, std::string, kafka::TopicPartition>, Leader> leaders_;
  std::int64_t deliveries_ = 0;
  sim::SharedView<ShareFlowsLink> link_;
};

}  // namespace

CheckerFactory share_records_checker() {
  return {.name = "share-records",
          .make = [] { return std::make_unique<ShareRecordsChecker>(); },
          .is_internal = true,
          .checks_only_models = true};
}

}  // namespace logquake::scenario
