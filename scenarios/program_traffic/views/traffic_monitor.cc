#include "scenarios/program_traffic/views/traffic_monitor.h"

#include <array>
#include <map>
#include <string>

#include "scenarios/kafka/views/concerns.h"
#include "scenarios/program_traffic/facts.h"

namespace logquake::scenario {
namespace {

constexpr Metric acknowledged_batches{"logquake_program_batches_acknowledged_total", "program",
                                      "Batches that a broker acknowledged to a user's program"};
constexpr Metric refused_batches{"logquake_program_batches_refused_total", "program",
                                 "Batches that a broker refused, by error", "refused write"};
constexpr Metric refused_commits{"logquake_program_commits_refused_total", "program",
                                 "Commits of a partition that were refused, by error",
                                 "refused commit"};

class TrafficMonitor final : public Monitor {
 public:
  void on_event(const sim::TraceEvent& event, TroubleLog& log) override {
    const auto writes = [](const auto& batch) {
      return Work{batch.program, batch.partition.topic, batch.partition.partition};
    };
    const auto commits = [](const auto& commit) { return Work{commit.program, commit.group, -2}; };
    if (const auto* refused = event.as<traffic::ProduceFailed>()) {
      ++counts_[refused->program].refused_batches[refused->error];
      log.retry(event, concern_of(refused->partition), refused->error, writes(*refused));
    } else if (const auto* written = event.as<traffic::ProduceAcknowledged>()) {
      ++counts_[written->program].acknowledged_batches;
      log.succeed(event, writes(*written));
    } else if (const auto* failed = event.as<traffic::CommitFailed>()) {
      ++counts_[failed->program].refused_commits[failed->error];
      log.fail(event, {Concern::Kind::group, failed->group}, failed->error, commits(*failed));
    } else if (const auto* committed = event.as<traffic::CommitAcknowledged>()) {
      log.succeed(event, commits(*committed));
    }
  }

  std::span<const Metric* const> metrics() const override {
    static constexpr std::array all{&acknowledged_batches, &refused_batches, &refused_commits};
    return all;
  }

  void read(Instant /*now*/, Readings& readings) const override {
    for (const auto& [program, counts] : counts_) {
      readings.add(acknowledged_batches, program, counts.acknowledged_batches);
      for (const auto& [error, count] : counts.refused_batches)
        readings.add(refused_batches, program, count, error);
      for (const auto& [error, count] : counts.refused_commits)
        readings.add(refused_commits, program, count, error);
    }
  }

 private:
  struct Counts {
    std::int64_t acknowledged_batches = 0;
    std::map<std::string, std::int64_t> refused_batches;  // by error
    std::map<std::string, std::int64_t> refused_commits;  // by error
  };
  std::map<std::string, Counts> counts_;  // by program
};

}  // namespace

std::unique_ptr<Monitor> traffic_monitor() { return std::make_unique<TrafficMonitor>(); }

}  // namespace logquake::scenario
