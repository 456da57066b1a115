#include "scenarios/zookeeper/views/ensemble_monitor.h"

#include <array>
#include <set>

#include "models/zookeeper/ensemble_facts.h"
#include "models/zookeeper/facts.h"
#include "scenarios/common/nodes.h"

namespace logquake::scenario {
namespace {

constexpr Metric serving{"logquake_zookeeper_serving_servers",
                         "",
                         "Members of the ensemble that serve clients",
                         "ZooKeeper server",
                         Metric::Worse::lower,
                         "the ensemble{} has {} in service"};
constexpr Metric elections{"logquake_zookeeper_elections_total", "",
                           "Times that a ZooKeeper leader was established", "ZooKeeper election"};
constexpr Metric expirations{"logquake_zookeeper_session_expirations_total", "",
                             "Sessions that have expired", "expired ZooKeeper session"};

class EnsembleMonitor final : public Monitor {
 public:
  void on_event(const sim::TraceEvent& event, TroubleLog& log) override {
    const Work work{event.node_name, "ensemble", -1};
    if (event.as<zookeeper::ServingStarted>() != nullptr) {
      serving_.emplace(event.node_name);
      log.succeed(event, work);
    } else if (const auto* stopped = event.as<zookeeper::ServingStopped>()) {
      serving_.erase(std::string(event.node_name));
      log.fail(event, {}, stopped->why, work);
    } else if (event.as<zookeeper::LeaderEstablished>() != nullptr) {
      ++elections_;
    } else if (event.as<zookeeper::SessionExpired>() != nullptr) {
      ++expirations_;
      log.fail(event, {}, "expired");
    } else {
      serving_.erase(machine_lost(event));
    }
  }

  std::span<const Metric* const> metrics() const override {
    static constexpr std::array all{&serving, &elections, &expirations};
    return all;
  }

  void read(Instant /*now*/, Readings& readings) const override {
    if (expirations_ > 0) readings.add(expirations, "", expirations_);
    if (elections_ == 0) return;  // a standalone server has no quorum
    readings.add(serving, "", std::ssize(serving_));
    readings.add(elections, "", elections_);
  }

 private:
  std::set<std::string> serving_;
  std::int64_t elections_ = 0;
  std::int64_t expirations_ = 0;
};

}  // namespace

std::unique_ptr<Monitor> ensemble_monitor() { return std::make_unique<EnsembleMonitor>(); }

}  // namespace logquake::scenario
