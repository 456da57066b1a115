#include "commands/advise/experiments.h"

#include <algorithm>
#include <list>

#include "commands/advise/recovery.h"
#include "commands/advise/symptoms.h"
#include "harness/document/json_fields.h"
#include "harness/hunt/campaign.h"
#include "harness/hunt/vary.h"
#include "harness/process/run_all.h"
#include "harness/run/concrete.h"
#include "harness/scenario/without_bans.h"
#include "sim/base/phrase.h"
#include "sim/schedule/spare_stacks.h"

namespace logquake::scenario::advice {
namespace {

Observation observe(const RunResult& result) {
  Observation seen{.run = hunted_run_of(result),
                   .symptoms = symptoms_of(result.report, only_waits_for_faults(result))};
  seen.has_dead_link = std::ranges::any_of(result.report.links, &report::LinkStatus::is_dead);
  seen.fault_summary = result.report.fault_summary;
  const auto& flows = result.report.flows;
  for (const auto& flow : flows) {
    // Commits include those of sinks and listeners, which a fix for duplicates makes fewer.
    if (flow.kind == report::PipelineStage::commit &&
        std::ranges::count(flows, report::PipelineStage::commit, &report::Flow::kind) <
            std::ssize(flows))
      continue;
    seen.arrived[flow.from + " -> " + flow.to] += flow.delivered + flow.duplicated + flow.stale;
  }
  for (const auto& fault : result.report.faults)
    seen.faults.push_back(Phrase("{} at {} s", fault.sentence, fault.at.time_since_epoch() / 1s));
  for (const auto& fault : result.struck) seen.struck.push_back(static_cast<int>(fault.step));
  return seen;
}

Observation observation_in(std::string_view lines) {
  const auto end = lines.find('\n');
  auto seen = from_json_line<Observation>(lines.substr(0, end));
  seen.run = *parse_hunted_run(lines.substr(end + 1));
  return seen;
}

Value faults_of(const Scenario& scenario, std::uint64_t seed) {
  Value document;
  set_plan(document, plan_for(scenario, seed));
  return document;
}

}  // namespace

Result<Scenario> variant_of(const Scenario& original, Value document, const Sets& sets) {
  Problems problems(original.asked_for);
  auto read = read_scenario(std::move(document), original.asked_for, *original.catalog,
                            {.sets = sets}, problems);
  if (!read) return Error{ErrorCode::invalid_argument, problems.sorted().front().message};
  read->sets.insert(read->sets.begin(), original.sets.begin(), original.sets.end());
  read->overridden_defects = original.overridden_defects;
  return std::move(*read);
}

Experiments::Experiments(const Scenario& scenario, int jobs, Progress goes_on)
    : scenario_(scenario),
      jobs_(jobs),
      goes_on_(std::move(goes_on)),
      checks_models_(tests_models(scenario)) {}

const Result<Scenario>& Experiments::configuration(const Sets& sets) {
  if (!configurations_.contains(sets)) {
    auto all = swarm_pins(scenario_.swarm, sets);
    all.insert(all.begin(), sets.begin(), sets.end());
    configurations_.emplace(sets, variant_of(scenario_, without_bans(scenario_.document), all));
  }
  return configurations_.at(sets);
}

Sample Experiments::hunt(const Sets& sets, std::uint64_t first_seed, std::int64_t seeds) {
  std::vector<Job> jobs;
  while (std::ssize(jobs) < seeds)
    jobs.push_back({&*configuration(sets), first_seed + jobs.size()});
  return perform(jobs, sets);
}

Sample Experiments::hunt(const Sets& sets, const Sample& seeds) {
  return rerun(sets, seeds, false);
}

Sample Experiments::repeat(const Sets& sets, const Sample& runs) { return rerun(sets, runs, true); }

Sample Experiments::rerun(const Sets& sets, const Sample& runs, bool keeps_faults) {
  const auto& changed = *configuration(sets);
  std::list<Scenario> pinned;
  std::vector<Job> jobs;
  for (const auto* seen : runs) {
    const auto seed = seen->run.seed;
    jobs.push_back({&changed, seed, seen->script});
    if (seen->script) {
      auto scripted = with_script(sets, *seen->script);
      if (!scripted) return {};
      jobs.back().scenario = &pinned.emplace_back(std::move(*scripted));
    }
    if (seen->script || !keeps_faults ||
        faults_of(changed, seed) == faults_of(*configuration(seen->sets), seed))
      continue;
    const auto before = written_out(*seen);
    auto after = concrete(changed, *scenario_.catalog, seed, strategy_for(changed, seed));
    if (!before || !after) continue;
    set_plan(after->document, before->plan);
    // Not valid if the faults name a node that this configuration lacks.
    if (auto same = variant_of(changed, after->document, {}))
      jobs.back().scenario = &pinned.emplace_back(std::move(*same));
  }
  return perform(jobs, sets);
}

Result<Scenario> Experiments::with_script(const Sets& sets, const Value& script) {
  auto document = configuration(sets)->document;
  for (const auto* key : {"fault", "faults", "healing"}) document.remove(key);
  if (const auto* steps = script.find("fault")) document.set("fault", *steps);
  return variant_of(scenario_, std::move(document), {});
}

Sample Experiments::run_scripts(const Sets& sets, const std::vector<Value>& scripts,
                                std::uint64_t seed) {
  std::list<Observation> wanted;
  Sample runs;
  for (const auto& script : scripts)
    runs.push_back(&wanted.emplace_back(Observation{.run = {.seed = seed}, .script = script}));
  return hunt(sets, runs);
}

Sample Experiments::run_without_faults(const Sets& sets, std::uint64_t seed) {
  return run_scripts(sets, {Value()}, seed);
}

Sample Experiments::run_one(const Scenario& scenario, std::uint64_t seed) {
  return perform({{&scenario, seed}}, {});
}

Result<Scenario> Experiments::written_out(const Observation& seen) {
  const auto scripted =
      seen.script ? std::optional(with_script(seen.sets, *seen.script)) : std::nullopt;
  const auto& own = scripted ? **scripted : *configuration(seen.sets);
  return concrete(own, *scenario_.catalog, seen.run.seed, strategy_for(own, seen.run.seed));
}

std::optional<Witness> Experiments::first_accepted(
    std::size_t& next, std::size_t end, std::uint64_t seed,
    const std::function<Result<Scenario>(std::size_t)>& candidate,
    const std::function<bool(const Observation&)>& accepts) {
  while (next < end && !is_stopped()) {
    std::list<Result<Scenario>> window;
    std::vector<Job> jobs;
    while (next + window.size() < end && std::ssize(jobs) < jobs_) {
      if (const auto& made = window.emplace_back(candidate(next + window.size())))
        jobs.push_back({&*made, seed});
      // While it is known, nothing needs to run; the next window is then a full one.
      if (!jobs.empty() && results_.contains({jobs.front().scenario->content_hash(), seed})) break;
    }
    if (runs_ < most_runs_ && events_ < most_events_) execute(jobs);

    for (auto& made : window) {
      const auto runs = made ? run_one(*made, seed) : Sample{};
      if (is_stopped()) break;
      ++next;
      if (made && accepts(*runs.front())) return Witness{std::move(*made), runs.front()};
    }
  }
  return std::nullopt;
}

Sample Experiments::perform(const std::vector<Job>& jobs, const Sets& sets) {
  std::vector<std::pair<RunKey, bool>> keys;
  std::int64_t missing = 0;
  for (const auto& job : jobs) {
    if (!seen_.contains(keys.emplace_back(RunKey{job.scenario->content_hash(), job.seed},
                                          job.script.has_value())))
      ++missing;
  }
  if (missing > 0 && (runs_ + missing > most_runs_ || events_ >= most_events_))
    is_exhausted_ = true;
  if (!is_stopped()) execute(jobs);
  if (is_stopped()) return {};

  Sample sample;
  for (std::size_t at = 0; at < jobs.size(); ++at) {
    const auto [seen, is_new] = seen_.try_emplace(keys[at], results_.at(keys[at].first));
    sample.push_back(&seen->second);
    if (!is_new) continue;
    seen->second.sets = sets;
    seen->second.script = jobs[at].script;
    ++runs_;
    events_ += seen->second.run.events;
  }
  return sample;
}

void Experiments::execute(const std::vector<Job>& jobs) {
  const auto key_of = [&jobs](std::uint64_t at) {
    return RunKey{jobs[at].scenario->content_hash(), jobs[at].seed};
  };
  std::vector<std::size_t> missing;
  for (std::size_t at = 0; at < jobs.size(); ++at) {
    const auto key = key_of(at);
    if (results_.contains(key)) continue;
    if (const auto* stored = log_ != nullptr ? log_->find(key) : nullptr) {
      results_[key] = observation_in(*stored);
    } else {
      missing.push_back(at);
    }
  }

  sim::SpareStacks stacks;
  const auto lines_of_run = [&](std::uint64_t number) {
    const auto& job = jobs[missing[number]];
    const auto seen =
        observe(run(*job.scenario,
                    {.seed = job.seed, .spare_stacks = &stacks, .checks_models = checks_models_}));
    return json_line(seen, JsonWriter::Phrases::with_templates) + "\n" + to_line(seen.run);
  };
  const auto keep = [&](std::uint64_t number, const Result<std::string>& lines) {
    const auto& [own, seed, script] = jobs[missing[number]];
    const auto key = key_of(missing[number]);
    const auto& seen = results_[key] =
        lines ? observation_in(*lines)
              : observe({report_of_dead_run(*own, seed, strategy_for(*own, seed),
                                            lines.error().message)});
    if (log_ != nullptr && lines) log_->append(key, *lines);
    if (on_run_) on_run_(seen);
  };
  const auto goes_on = [this](std::size_t finished) {
    const auto done = runs_ + static_cast<std::int64_t>(finished);
    is_interrupted_ = is_interrupted_ || (goes_on_ && !goes_on_(done, activity_));
    return !is_interrupted_;
  };
  run_all<std::string>({.jobs = jobs_, .memory_bytes = memory_bytes_}, missing.size(), lines_of_run,
                       {.on_finished = keep, .goes_on = goes_on});
}

}  // namespace logquake::scenario::advice
