#include "harness/account/run_account.h"

#include "harness/account/harm_chain.h"
#include "harness/account/node_monitor.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario {

void RunAccount::start_sampling(sim::Simulation& simulation) {
  simulation.trace().subscribe([this](const sim::TraceEvent& event) {
    if (event.at > next_sample_) [[unlikely]]
      sample_until(event.at);
  });
  simulation.trace().subscribe_selective([this](const sim::TraceEvent& event) {
    if (event.as<sim::NodeCrashed>() != nullptr || event.as<sim::NodeLostPower>() != nullptr ||
        event.as<sim::NodeExited>() != nullptr)
      troubles_.end_work_of(event.node);
  });
}

void RunAccount::add_monitors(sim::Simulation& simulation, const Setup& setup) {
  monitors_.push_back(node_monitor(is_detailed_));
  setup.add_monitors(simulation, monitors_);
  for (const auto& monitor : monitors_) {
    simulation.trace().subscribe_selective([this, &each = *monitor](const sim::TraceEvent& event) {
      each.on_event(event, troubles_);
    });
  }
}

void RunAccount::begin_load(Instant now) {
  sample_until(now);
  metrics_.sample(monitors_, now);
  troubles_.clear();
  load_began_ = now;
}

void RunAccount::end_load(Instant now) {
  sample_until(now);
  metrics_.sample(monitors_, now);
  load_ended_ = now;
}

std::map<std::string, std::int64_t> RunAccount::values(Instant now) const {
  return metric_values(monitors_, now);
}

report::Account RunAccount::so_far(Instant now) const {
  auto metrics = metrics_;
  metrics.sample(monitors_, now);
  return summary(metrics, now);
}

report::Account RunAccount::finish(const report::RunReport& report) {
  const Instant end(report.simulated);
  sample_until(end);
  metrics_.sample(monitors_, end);
  stop_sampling();
  auto account = summary(metrics_, end);
  if (!is_detailed_) return account;
  account.series = metrics_.series();
  const auto was_healthy = [this](Instant at) {
    return metrics_.was_healthy(load_began_.value_or(Instant()), at);
  };
  for (const auto& harm : report::main_harms(report)) {
    if (auto events = chain_to(harm, report, troubles_.events(), was_healthy); !events.empty())
      account.chains.push_back({harm.kind, std::move(events)});
  }
  return account;
}

void RunAccount::sample_until(Instant now) {
  // A long run has fewer samples: about 600 more each time that its length triples.
  constexpr int samples_per_run = 600;
  while (next_sample_ < now) {
    metrics_.sample(monitors_, next_sample_);
    const auto interval = next_sample_.time_since_epoch() / samples_per_run;
    next_sample_ += std::max(1s, std::chrono::floor<std::chrono::seconds>(interval));
  }
}

report::Account RunAccount::summary(const MetricStore& metrics, Instant now) const {
  report::Account account{.troubles = troubles_.repeated()};
  // A platform that never became ready has no healthy state to compare with.
  if (!load_began_) return account;
  account.at_end = metrics.end_states({*load_began_, load_ended_.value_or(now)});
  account.exercised = metrics.exercised(*load_began_);
  return account;
}

}  // namespace logquake::scenario
