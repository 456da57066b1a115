#include "scenarios/share/views/share_monitor.h"

#include <array>
#include <map>
#include <string>
#include <utility>

#include "models/broker/share_facts.h"
#include "models/client/member_facts.h"

namespace logquake::scenario {
namespace {

constexpr Metric share_deliveries{"logquake_share_deliveries_total", "group",
                                  "Records that a share group's members have acquired"};
constexpr Metric share_redeliveries{"logquake_share_redeliveries_total", "group",
                                    "Those of them with a delivery count above 1",
                                    "redelivered record"};
constexpr Metric share_expired_locks{"logquake_share_expired_locks_total", "group",
                                     "Records whose lock has expired", "expired lock"};
constexpr Metric share_archived{"logquake_share_archived_total", "group",
                                "Records that were rejected, or have reached the delivery limit",
                                "archived record"};

class ShareMonitor final : public Monitor {
 public:
  void on_event(const sim::TraceEvent& event, TroubleLog& log) override {
    event.subscribe_to<kafka::ShareRecordsAcquired, kafka::ShareRecordsSettled,
                       kafka::client::AcknowledgementFailed>();
    namespace settled_by = kafka::settled_by;
    if (const auto* acquired = event.as<kafka::ShareRecordsAcquired>()) {
      count(share_deliveries, *acquired);
      if (acquired->delivery_count > 1) count(share_redeliveries, *acquired);
    } else if (const auto* settled = event.as<kafka::ShareRecordsSettled>()) {
      const bool has_expired = settled->why == settled_by::expiry;
      const bool is_dropped = settled->is_final && (settled_by::is_release(settled->why) ||
                                                    settled->why == settled_by::reject);
      if (has_expired) count(share_expired_locks, *settled);
      if (is_dropped) count(share_archived, *settled);
      if (has_expired || is_dropped) log.note(event, {Concern::Kind::group, settled->group});
    } else if (const auto* failed = event.as<kafka::client::AcknowledgementFailed>()) {
      log.fail(event, {Concern::Kind::group, failed->group}, name_of(failed->error));
    }
  }

  std::span<const Metric* const> metrics() const override { return all; }

  void read(Instant /*now*/, Readings& readings) const override {
    for (const auto* metric : all) {
      const auto counts = counts_.find(metric->name);
      if (counts == counts_.end()) continue;
      for (const auto& [group, value] : counts->second) readings.add(*metric, group, value);
    }
  }

 private:
  static constexpr std::array all{&share_deliveries, &share_redeliveries, &share_expired_locks,
                                  &share_archived};

  void count(const Metric& metric, const auto& fact) {
    counts_[metric.name][fact.group] += fact.last_offset - fact.offset + 1;
  }

  std::map<std::string_view, std::map<std::string, std::int64_t>> counts_;  // by metric and group
};

}  // namespace

std::unique_ptr<Monitor> share_monitor() { return std::make_unique<ShareMonitor>(); }

}  // namespace logquake::scenario
