#include "harness/hunt/merge.h"

#include <algorithm>
#include <map>
#include <nlohmann/json.hpp>
#include <set>

#include "harness/document/document.h"
#include "harness/document/text_files.h"
#include "harness/hunt/hunt_directory.h"
#include "harness/hunt/program_runs.h"
#include "harness/hunt/run_pages.h"
#include "harness/hunt/stories.h"
#include "harness/inspect/stored_files.h"
#include "sim/base/format.h"
#include "sim/base/json_text.h"

namespace logquake::scenario {
namespace {

Error cannot_merge(std::string why) { return {ErrorCode::invalid_argument, std::move(why)}; }

/// One shard, as its directory has it.
struct ShardResult {
  std::string directory;
  HuntLog log;
  std::string text;
  Duration wall{};
  report::Secrets secrets{};
  std::vector<std::string> missing_probes{};  // by --require-probes, which only hunt.json records
};

Result<ShardResult> read_shard(const std::string& directory) {
  auto text = read_hunt_file(directory, "hunt.jsonl");
  if (!text) return text.error();
  if (is_unfinished_hunt(directory)) {
    return cannot_merge(
        format("{}: the hunt is unfinished: continue with `logquake hunt --resume {}`", directory,
               directory));
  }
  // Earlier releases stored them in the clear.
  const auto secrets = secrets_of_hunt(directory);
  *text = secrets.hide_in_json(*text);
  auto log = parse_hunt_log(*text);
  if (!log) return Error{log.error().code, format("{}/{}", directory, log.error().message)};
  if (log->bytes != text->size()) {
    return Error{ErrorCode::corrupt,
                 format("{}/hunt.jsonl: its last line is incomplete", directory)};
  }
  ShardResult shard{directory, std::move(*log), std::move(*text), {}, secrets};
  const auto report = read_hunt_file(directory, "hunt.json");
  const auto json = json_or_discarded<nlohmann::json>(report ? *report : std::string());
  if (json.is_object() && json.contains("seconds") && json.at("seconds").is_number()) {
    const auto milliseconds = json.at("seconds").get<double>() * 1000;
    if (milliseconds >= 0 && milliseconds < 1e12) {
      shard.wall = std::chrono::milliseconds(static_cast<std::int64_t>(milliseconds + 0.5));
    }
  }
  const nlohmann::json::json_pointer missing("/coverage/required_probes_missing");
  for (const auto& probe : json.contains(missing) ? json.at(missing) : nlohmann::json()) {
    if (probe.is_string()) shard.missing_probes.push_back(probe.get<std::string>());
  }
  return shard;
}

/// Every shard once, and all for one campaign; what is wrong, or nothing.
std::string trouble_among(const std::vector<ShardResult>& shards) {
  const auto& first = shards.front();
  std::map<std::uint64_t, std::string> directories;
  for (const auto& shard : shards) {
    const auto& of = shard.log.campaign.shard;
    if (of.count != first.log.campaign.shard.count) {
      return format("{} is one of {} shards, {} one of {}", first.directory,
                    first.log.campaign.shard.count, shard.directory, of.count);
    }
    const auto difference = difference_of(first.log.campaign, shard.log.campaign);
    if (!difference.empty()) {
      return format("{} and {} belong to different hunts: {}", first.directory, shard.directory,
                    difference);
    }
    const auto [known, is_new] = directories.emplace(of.index, shard.directory);
    if (!is_new) {
      return format("{} and {} are both shard {}", known->second, shard.directory, to_string(of));
    }
  }
  std::string missing;
  for (std::uint64_t index = 0; index < first.log.campaign.shard.count; ++index) {
    if (directories.contains(index)) continue;
    missing +=
        (missing.empty() ? "" : ", ") + to_string(Shard{index, first.log.campaign.shard.count});
  }
  return missing.empty() ? "" : format("expected every shard, found no {}", missing);
}

/// The last seed that the shard must have run, as far as the campaign or its own end says.
std::uint64_t last_seed_of(const ShardResult& shard, std::uint64_t stop) {
  auto last = shard.log.campaign.last.value_or(UINT64_MAX);
  if (shard.log.campaign.until_fail) last = std::min(last, stop);
  if (last != UINT64_MAX) return last;
  // It ended when its time was over: what it began must be whole.
  last = 0;
  for (const auto& run : shard.log.runs) last = std::max(last, run.place.seed);
  return last;
}

/// The first run that is missing, or nothing.
std::string hole_in(const ShardResult& shard, std::uint64_t stop) {
  std::set<RunPlace> places;
  for (const auto& run : shard.log.runs) places.insert(run.place);
  if (places.empty() && !shard.log.campaign.last && !shard.log.campaign.until_fail) return {};
  const auto last = last_seed_of(shard, stop);
  for (std::uint64_t number = 0;; ++number) {
    const auto place = place_of(shard.log.campaign, number);
    if (!place || place->seed > last) return {};
    if (!places.contains(*place)) {
      return format("{}: seed {} of {} is missing", shard.directory, place->seed,
                    shard.log.campaign.scenarios[place->scenario].name);
    }
  }
}

std::uint64_t first_failure_in(const std::vector<ShardResult>& shards) {
  auto first = UINT64_MAX;
  for (const auto& shard : shards) {
    for (const auto& run : shard.log.runs) {
      if (is_failure(run.verdict)) first = std::min<std::uint64_t>(first, run.place.seed);
    }
  }
  return first;
}

/// The stories that the shards have told of the same runs.
void find_stories(HuntReport& report, std::span<const ShardResult> shards) {
  for (const auto& shard : shards) find_run_pages(report, shard.directory);
  for (std::size_t at = 0; at < report.failures.size() && at < most_stories; ++at) {
    auto& failure = report.failures[at];
    for (const auto& shard : shards) {
      if (!shard.log.campaign.shard.owns(failure.cheapest.seed)) continue;
      const auto story = read_hunt_file(shard.directory, story_file(report.campaign, failure));
      if (story) failure.story = shard.secrets.hide(*story);
    }
  }
}

}  // namespace

Result<Campaign> campaign_in(const std::string& directory) {
  const auto text = read_hunt_file(directory, "hunt.jsonl");
  if (!text) return text.error();
  auto campaign = parse_campaign(std::string_view(*text).substr(0, text->find('\n')));
  if (campaign) return campaign;
  return Error{campaign.error().code,
               format("{}/hunt.jsonl:1: {}", directory, campaign.error().message)};
}

report::Secrets secrets_of_hunt(const std::string& directory) {
  const auto campaign = campaign_in(directory);
  return stored_secrets(directory, scenario_file_names(campaign ? campaign->scenarios.size() : 1));
}

Result<HuntReport> report_in(const std::string& directory) {
  auto shard = read_shard(directory);
  if (!shard) return shard.error();
  auto runs = runs_that_count(shard->log.campaign, std::move(shard->log.runs));
  auto report = report_of(shard->log.campaign, runs, shard->text);
  report.wall = shard->wall;
  report.missing_probes = shard->missing_probes;
  find_stories(report, {&*shard, 1});
  return report;
}

Result<HuntReport> merge_hunts(const MergeRequest& request) {
  if (request.directories.empty()) return cannot_merge("expected directories of hunts");
  std::vector<ShardResult> shards;
  for (const auto& directory : request.directories) {
    auto shard = read_shard(directory);
    if (!shard) return shard.error();
    shards.push_back(std::move(*shard));
  }
  if (const auto trouble = trouble_among(shards); !trouble.empty()) return cannot_merge(trouble);
  const auto stop = first_failure_in(shards);
  for (const auto& shard : shards) {
    if (const auto hole = hole_in(shard, stop); !hole.empty()) return cannot_merge(hole);
  }

  auto campaign = shards.front().log.campaign;
  campaign.shard = {};
  std::string text;
  std::string timings;
  std::vector<LoggedRun> runs;
  Duration wall{};
  for (const auto& shard : shards) {
    for (auto run : shard.log.runs) {
      run.begin += text.size();
      runs.push_back(run);
    }
    text += shard.text;
    wall += shard.wall;
    if (const auto more = read_hunt_file(shard.directory, "timings.jsonl")) timings += *more;
  }
  runs = runs_that_count(campaign, std::move(runs));
  auto report = report_of(campaign, runs, text);
  report.wall = wall;
  report.probes_are_required = request.require_probes;
  if (request.require_probes) {
    report.missing_probes = report.coverage.missing(campaign, request.required_probes);
  }
  find_stories(report, shards);
  std::vector<NamedFile> files;
  for (const auto& name : scenario_file_names(campaign.scenarios.size())) {
    const auto& directory = shards.front().directory;
    auto scenario = read_hunt_file(directory, name);
    if (!scenario) return scenario.error();
    Problems ignored(name);
    const auto document = parse_document(*scenario, ignored);
    files.emplace_back(name, std::move(*scenario));
    for (const auto& other : files_named_in(document.value_or(Value()))) {
      if (other.find('/') != std::string::npos) continue;  // no hunt has put it there
      auto added = read_hunt_file(directory, other);
      if (!added) return added.error();
      files.emplace_back(other, std::move(*added));
    }
  }
  // Guided shards all run the baseline seeds, so they may have the same journal.
  std::map<std::string, std::string> journals;
  for (const auto& shard : shards) {
    for (auto& file : journals_of_hunt(shard.directory)) journals.insert(std::move(file));
  }
  files.insert(files.end(), journals.begin(), journals.end());
  files.emplace_back("timings.jsonl", sorted_timings(timings, campaign, runs, report.cpu));
  files.emplace_back("hunt.jsonl", sorted_log(campaign, std::move(runs), text));
  for (auto& file : files_of_report(report)) files.push_back(std::move(file));
  if (auto written = write_directory(request.out, files); !written) return written.error();
  return report;
}

}  // namespace logquake::scenario
