#include "models/streams/runtime/placement.h"

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <tuple>

namespace logquake::streams {
namespace {

class Loads {
 public:
  explicit Loads(const std::map<std::string, Candidate>& candidates) : candidates_(candidates) {}

  /// Gives one more task to whoever then has the fewest for each thread; nobody where all are out.
  std::optional<std::string> give(const std::set<std::string>& out = {}) {
    std::optional<std::string> least;
    for (const auto& [id, candidate] : candidates_) {
      if (out.contains(id)) continue;
      if (!least || (tasks_[id] + 1) * candidates_.at(*least).threads <
                        (tasks_[*least] + 1) * candidate.threads)
        least = id;
    }
    if (least) add(*least);
    return least;
  }

  void add(const std::string& id) { ++tasks_[id]; }

 private:
  const std::map<std::string, Candidate>& candidates_;
  std::map<std::string, std::int64_t> tasks_;
};

}  // namespace

Placement place_tasks(const std::map<std::string, Candidate>& candidates,
                      const std::set<TaskId>& stateful, const std::set<TaskId>& stateless,
                      const StreamsConfig& config) {
  Placement placement;
  Loads targets(candidates);
  for (const auto& task : stateful) placement.active[task] = *targets.give();
  for (const auto& task : stateful) {
    std::set<std::string> holders{placement.active[task]};
    while (std::ssize(holders) <= config.standby_replicas) {
      const auto next = targets.give(holders);
      if (!next) break;
      holders.insert(*next);
      placement.standby[task].insert(*next);
    }
  }

  auto warmups = config.max_warmup_replicas;
  Loads actives(candidates);
  for (const auto& task : stateful) {
    auto& active = placement.active[task];
    auto& standby = placement.standby[task];
    // Whoever is caught up is as good as any other that is, and a standby is asked first.
    const auto rank = [&](const std::string& id) {
      const auto lag = candidates.at(id).lags.at(task);
      return std::tuple(lag <= config.acceptable_recovery_lag ? 0 : lag, id != active,
                        !standby.contains(id));
    };
    std::string best = active;
    for (const auto& [id, candidate] : candidates) {
      if (rank(id) < rank(best)) best = id;
    }
    if (best != active) {
      if (standby.erase(best) > 0 || warmups-- > 0) standby.insert(active);
      active = best;
      placement.needs_probing = true;
    }
    actives.add(active);
  }
  for (const auto& task : stateless) placement.active[task] = *actives.give();
  return placement;
}

}  // namespace logquake::streams
