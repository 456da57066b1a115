#include "harness/hunt/hunt.h"

#include <algorithm>
#include <chrono>
#include <filesystem>
#include <set>

#include "harness/hunt/guided_search.h"
#include "harness/hunt/hunt_directory.h"
#include "harness/hunt/program_runs.h"
#include "harness/hunt/run_pages.h"
#include "harness/hunt/stories.h"
#include "harness/inspect/directory_owner.h"
#include "harness/inspect/real_run_files.h"
#include "harness/process/run_all.h"
#include "harness/run/runner.h"
#include "sim/base/format.h"
#include "sim/schedule/spare_stacks.h"

namespace logquake::scenario {
namespace {

using RealClock = std::chrono::steady_clock;

Duration since(RealClock::time_point start) {
  return std::chrono::duration_cast<Duration>(RealClock::now() - start);
}

std::optional<sim::Strategy> strategy_of(const Campaign& campaign) {
  if (campaign.strategy.empty()) return std::nullopt;
  const auto strategy = sim::parse_strategy(campaign.strategy);
  return strategy ? std::optional(*strategy) : std::nullopt;
}

/// In a worker: one run; its line.
std::string run_place(const Campaign& campaign, const Scenario& scenario, std::uint64_t seed,
                      const std::string& directory, sim::SpareStacks& spare_stacks) {
  RunRequest request{.seed = seed};
  request.spare_stacks = &spare_stacks;
  request.strategy = strategy_of(campaign);
  request.count_facts = true;
  request.checks_models = campaign.checks_models;
  ProgramJournal journal;
  const auto perform = [&] {
    return hunted_run_of(
        run_in_hunt(scenario, request, {campaign.first, campaign.check_determinism}, journal));
  };
  auto hunted = perform();
  // A failure must be what its command reproduces, and a bug of a model may be its cause.
  if (!hunted.failures.empty() && !hunted.is_idle && !std::exchange(request.checks_models, true))
    hunted = perform();
  keep_journal(scenario, journal, directory, hunted);
  return to_line(hunted);
}

std::string news_of(const HuntedRun& run) {
  if (run.failures.empty() || run.is_idle) return {};
  const auto& failure = run.failures.front();
  const auto said = failure.message.substr(0, failure.message.find('\n'));
  const bool is_promise = run.verdict == report::Verdict::violated;
  return format("{}seed {} {}: {}{}", run.added_steps > 0 ? "a branch of " : "", run.seed,
                name_of(run.verdict), is_promise ? failure.checker + ": " : std::string(), said);
}

class Hunter {
 public:
  Hunter(const Campaign& campaign, std::span<const Scenario> scenarios, const HuntRequest& request,
         const std::function<bool(const HuntProgress&)>& progress)
      : campaign_(campaign),
        scenarios_(scenarios),
        request_(request),
        progress_(progress),
        coverage_(campaign) {
    state_.total = campaign.runs().value_or(0);
    state_.probes_to_reach = coverage_.probes_to_reach();
  }

  Result<HuntReport> hunt() {
    if (auto begun = begin(); !begun) return begun.error();
    run_what_is_left();
    writer_->sync_into(trouble_);
    if (trouble_) return *trouble_;
    return finish();
  }

 private:
  /// Writes, and remembers the first thing that went wrong.
  struct Writer {
    HuntLogWriter log;
    void sync_into(std::optional<Error>& trouble) {
      if (auto synced = log.sync(); !synced && !trouble) trouble = synced.error();
    }
  };

  Status begin() {
    const auto& directory = request_.directory;
    if (!request_.resume) {
      std::vector<NamedFile> files;
      const auto names = scenario_file_names(scenarios_.size());
      for (std::size_t at = 0; at < names.size(); ++at) {
        for (auto& file : files_of_scenario(scenarios_[at], names[at]))
          files.push_back(std::move(file));
      }
      if (auto begun = begin_hunt_directory(directory, campaign_, files); !begun) return begun;
    }
    for (const auto* name : {"hunt.jsonl", "timings.jsonl", "stories", "journals"}) {
      std::error_code ignored;
      const auto path = format("{}/{}", directory, name);
      const auto status = std::filesystem::symlink_status(path, ignored);
      if (std::filesystem::is_symlink(status) || std::filesystem::is_other(status))
        return Error{ErrorCode::invalid_argument,
                     format("{}: is a link or a device, which a hunt does not write to", path)};
    }
    auto opened = HuntLogWriter::open(directory);
    if (!opened) return opened.error();
    writer_.emplace(Writer{std::move(*opened)});
    const auto text = read_hunt_file(directory, "hunt.jsonl");
    if (!text) return text.error();
    const auto log = parse_hunt_log(*text, [this](const HuntedRun& run) { take_known(run); });
    if (!log) return Error{log.error().code, format("{}/{}", directory, log.error().message)};
    if (log->campaign.shard != campaign_.shard) {
      return Error{ErrorCode::invalid_argument,
                   format("{}: holds shard {}, not {}", directory, to_string(log->campaign.shard),
                          to_string(campaign_.shard))};
    }
    const auto& earlier = log->campaign;
    const auto difference = difference_of(earlier, as_asked_of_the_program_of(earlier, campaign_));
    if (!difference.empty()) {
      return Error{ErrorCode::invalid_argument,
                   format("{}: contains a different hunt: {}", directory, difference)};
    }
    if (auto cut = writer_->log.cut_to(log->bytes); !cut) return cut;
    if (earlier.binary != campaign_.binary && state_.resumed > 0) {
      tell(format("keeping {} runs recorded by another build (logquake {}, binary {})",
                  state_.resumed, earlier.version, earlier.binary));
    }
    return {};
  }

  void take_known(const HuntedRun& run) {
    const auto scenario = campaign_.find(run.content_hash);
    if (!scenario) return;  // another campaign, as will be told
    done_.insert({run.seed, *scenario});
    ++state_.resumed;
    if (is_failure(run.verdict)) known_failure_ = std::min(known_failure_, run.seed);
    count(run, *scenario);
  }

  void count(const HuntedRun& run, std::size_t scenario) {
    ++state_.runs;
    for (const auto* each : runs_of_line(run)) coverage_.add(scenario, *each);
    if (run.verdict != report::Verdict::passed && !run.is_idle) ++state_.failures;
    if (has_broken_program(run)) ++broken_runs_;
  }

  /// The next number whose run is not done, or nothing.
  std::optional<std::uint64_t> next() {
    for (;; ++number_) {
      const auto place = place_of(campaign_, number_);
      if (!place || (campaign_.last && place->seed > *campaign_.last)) return std::nullopt;
      if (campaign_.until_fail && place->seed > known_failure_) return std::nullopt;
      const bool begins = place->scenario == 0;
      if (begins && request_.time && since(start_) >= *request_.time) return std::nullopt;
      if (!done_.contains(*place)) return number_++;
    }
  }

  WorkerPool::Options workers() const {
    return {request_.jobs, campaign_.patience, campaign_.memory_bytes};
  }

  GuidedSearch guidance() const {
    GuidedSearch search{.first_seed = campaign_.first,
                        .last_seed = campaign_.last,
                        .strategy = strategy_of(campaign_),
                        .check_determinism = campaign_.check_determinism,
                        .workers = workers()};
    for (const auto& scenario : scenarios_) search.scenarios.push_back(&scenario);
    search.directory = request_.directory;
    search.place_of = [this](std::uint64_t number) { return place_of(campaign_, number).value(); };
    return search;
  }

  void run_what_is_left() {
    // A seed that has begun is run with every scenario.
    const Candidates left{.next = [this] { return next(); }, .together = scenarios_.size()};
    const auto perform = [this](std::uint64_t number) {
      const auto place = place_of(campaign_, number).value();
      return run_place(campaign_, scenarios_[place.scenario], place.seed, request_.directory,
                       spare_stacks_);
    };
    const auto accepts = [this](std::uint64_t number, const FinishedWork<std::string>& work) {
      return take(number, work);
    };
    const auto goes_on = [this] { return tell({}); };
    if (campaign_.guided)
      guided_search(guidance(), left, accepts, goes_on);
    else
      run_until_accepted<std::string>(workers(), left, perform, accepts, goes_on);
  }

  /// Whether no later seed counts any more.
  bool take(std::uint64_t number, const FinishedWork<std::string>& work) {
    const auto place = place_of(campaign_, number).value();
    RunTiming timing{.content_hash = campaign_.scenarios[place.scenario].content_hash,
                     .seed = place.seed,
                     .wall = work.wall,
                     .cpu = work.cpu,
                     .worker = work.worker};
    const auto run = understand(place, work.result);
    writer_->log.append(to_line(run), to_line(timing));
    for (const auto* each : runs_of_line(run)) state_.simulated += each->simulated;
    count(run, place.scenario);
    if (const auto news = news_of(run); !news.empty()) tell(news);
    give_up_on_broken_programs();
    return campaign_.until_fail && is_failure(run.verdict);
  }

  /// A resumed hunt is past that number of runs, and so continues.
  void give_up_on_broken_programs() {
    const auto enough = 3 * std::ssize(scenarios_);  // chosen: a JVM's crash loop takes a minute
    if (state_.runs != enough || broken_runs_ != enough || state_.total == enough) return;
    is_interrupted_ = true;
    gave_up_ = format(
        "the hunt stopped early: a program could not run in any of the first {} runs, so nothing "
        "was tested",
        enough);
  }

  /// What came back, or a run that tells how its process died.
  HuntedRun understand(const RunPlace& place, const Result<std::string>& line) const {
    auto run = line ? parse_hunted_run(*line) : line.error();
    if (run) return std::move(*run);
    auto why = line ? to_string(run.error()) : line.error().message;
    const auto& scenario = scenarios_[place.scenario];
    const auto strategy = strategy_of(campaign_).value_or(strategy_for(scenario, place.seed));
    RunResult dead;
    dead.report = report_of_dead_run(scenario, place.seed, strategy, std::move(why));
    return hunted_run_of(dead);
  }

  /// Puts on the disk what came, then tells of it. False to end the hunt.
  bool tell(const std::string& news) {
    if (trouble_ || is_interrupted_) return false;
    if (news.empty() && since(start_) - told_ < request_.sync_every) return true;
    told_ = since(start_);
    writer_->sync_into(trouble_);
    state_.elapsed = told_;
    state_.probes_to_reach = coverage_.probes_to_reach();
    state_.probes_reached = coverage_.probes_reached();
    state_.fault_kinds = coverage_.fault_kinds_struck();
    state_.news = news;
    is_interrupted_ = !progress_(state_);
    state_.news.clear();
    return !trouble_ && !is_interrupted_;
  }

  /// For the work after the seeds. Returns what asks whether to go on.
  std::function<bool()> announce(std::string activity) {
    state_.activity = std::move(activity);
    const auto goes_on = [this] {
      state_.elapsed = since(start_);
      return progress_(state_);
    };
    goes_on();
    return goes_on;
  }

  Result<HuntReport> finish() {
    const auto& directory = request_.directory;
    const auto text = read_hunt_file(directory, "hunt.jsonl");
    if (!text) return text.error();
    auto log = parse_hunt_log(*text);
    if (!log) return log.error();
    auto runs = std::move(log->runs);
    if (!is_interrupted_) runs = runs_that_count(campaign_, std::move(runs));
    auto report = report_of(campaign_, runs, *text);
    report.interrupted = is_interrupted_;
    report.directory = directory;
    report.gave_up = gave_up_;
    report.probes_are_required = request_.require_probes;
    if (request_.require_probes) {
      report.missing_probes = report.coverage.missing(campaign_, request_.required_probes);
    }
    if (!is_interrupted_) {
      tell_stories(report, scenarios_, request_.jobs, announce("repeating the failures"));
      announce("testing causes and guesses");
      if (request_.test_causes) report.causes = request_.test_causes(report);
      if (request_.test_guesses) report.questions = request_.test_guesses(report);
      if (request_.makes_run_pages)
        make_run_pages(report, scenarios_, request_.jobs,
                       announce("writing the pages of notable runs"));
    }
    std::vector<NamedFile> files;
    const auto timings = read_hunt_file(directory, "timings.jsonl");
    auto sorted = sorted_timings(timings ? *timings : std::string(), campaign_, runs, report.cpu);
    if (!is_interrupted_) {
      std::error_code ignored;
      for (const auto& story :
           std::filesystem::directory_iterator(directory + "/stories", ignored)) {
        if (is_story_name(story.path().filename().string()))
          std::filesystem::remove(story, ignored);
      }
      files.emplace_back("hunt.jsonl", sorted_log(campaign_, std::move(runs), *text));
      files.emplace_back("timings.jsonl", std::move(sorted));
    }
    report.wall = since(start_);
    for (auto& file : files_of_report(report)) {
      if (file.first == "hunt.json") file.second = with_environments(scenarios_, file.second);
      files.push_back(std::move(file));
    }
    if (auto written = replace_files(directory, files); !written) return written.error();
    return report;
  }

  const Campaign& campaign_;
  std::span<const Scenario> scenarios_;
  const HuntRequest& request_;
  const std::function<bool(const HuntProgress&)>& progress_;
  const RealClock::time_point start_ = RealClock::now();
  std::optional<Writer> writer_;
  std::set<RunPlace> done_;  // by earlier sessions
  std::uint64_t number_ = 0;
  std::uint64_t known_failure_ = UINT64_MAX;  // the first seed that failed in an earlier session
  Coverage coverage_;
  sim::SpareStacks spare_stacks_;  // in each worker its own
  HuntProgress state_;
  Duration told_{};
  bool is_interrupted_ = false;
  std::int64_t broken_runs_ = 0;
  std::string gave_up_;
  std::optional<Error> trouble_;
};

}  // namespace

Result<HuntReport> hunt(const Campaign& campaign, std::span<const Scenario> scenarios,
                        const HuntRequest& request,
                        const std::function<bool(const HuntProgress&)>& progress) {
  return Hunter(campaign, scenarios, request, progress).hunt();
}

}  // namespace logquake::scenario
