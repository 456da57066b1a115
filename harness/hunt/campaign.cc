#include "harness/hunt/campaign.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "harness/document/document_secrets.h"
#include "harness/document/json_fields.h"
#include "harness/document/table_reader.h"
#include "harness/document/whole_json.h"
#include "harness/run/runner.h"
#include "harness/scenario/covers_table.h"
#include "harness/scenario/fact_kinds.h"
#include "harness/scenario/program_tables.h"
#include "reports/run_report.h"
#include "sim/base/format.h"
#include "sim/base/hash.h"
#include "sim/base/json_text.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario {
namespace {

using Json = nlohmann::ordered_json;

constexpr int schema_version = 1;

Json json_of(const CampaignScenario& scenario) {
  Json probes = Json::object();
  for (const auto& probe : scenario.probes) probes[probe.name] = probe.kind;
  Json out = {{"name", scenario.name},
              {"about", scenario.about},
              {"asked_for", scenario.asked_for},
              {"content_hash", scenario.content_hash},
              {"checkers", scenario.checkers},
              {"probes", probes},
              {"fact_kinds", scenario.fact_kinds}};
  if (!scenario.programs.empty()) {
    out["programs"] = scenario.programs;
    out["optional_probes"] = scenario.optional_probes;
  }
  if (!scenario.covers.files.empty()) out["covers"] = parsed_json<Json>(json_line(scenario.covers));
  if (!scenario.pipeline.parts.empty())
    out["pipeline"] = parsed_json<Json>(json_line(scenario.pipeline));
  if (!scenario.varied.empty()) out["varied"] = scenario.varied;
  if (scenario.required_probes) out["required_probes"] = *scenario.required_probes;
  return out;
}

CampaignScenario scenario_of(const Json& json) {
  CampaignScenario scenario;
  json.at("name").get_to(scenario.name);
  json.at("about").get_to(scenario.about);
  json.at("asked_for").get_to(scenario.asked_for);
  json.at("content_hash").get_to(scenario.content_hash);
  json.at("checkers").get_to(scenario.checkers);
  for (const auto& [name, kind] : json.at("probes").items()) {
    scenario.probes.push_back({name, kind.get<std::string>()});
  }
  json.at("fact_kinds").get_to(scenario.fact_kinds);
  if (json.contains("programs")) {
    json.at("programs").get_to(scenario.programs);
    json.at("optional_probes").get_to(scenario.optional_probes);
  }
  if (const auto covers = json.find("covers"); covers != json.end())
    scenario.covers = from_json_line<report::Covers>(printed_json(*covers));
  if (json.contains("pipeline"))
    scenario.pipeline = from_json_line<report::PipelineView>(printed_json(json.at("pipeline")));
  if (json.contains("varied")) json.at("varied").get_to(scenario.varied);
  if (json.contains("required_probes")) {
    scenario.required_probes = json.at("required_probes").get<std::vector<std::string>>();
  }
  return scenario;
}

Campaign campaign_of(const Json& json) {
  Campaign campaign;
  if (json.at("schema_version").get<int>() != schema_version) {
    throw std::out_of_range("written by another version");
  }
  json.at("logquake").get_to(campaign.version);
  json.at("binary").get_to(campaign.binary);
  for (const auto& scenario : json.at("scenarios")) {
    campaign.scenarios.push_back(scenario_of(scenario));
  }
  if (campaign.scenarios.empty()) throw std::out_of_range("expected a scenario");
  json.at("first_seed").get_to(campaign.first);
  if (!json.at("last_seed").is_null()) campaign.last = json.at("last_seed").get<std::uint64_t>();
  if (campaign.last && *campaign.last < campaign.first) {
    throw std::out_of_range("expected the first seed before the last");
  }
  json.at("until_fail").get_to(campaign.until_fail);
  json.at("strategy").get_to(campaign.strategy);
  json.at("sets").get_to(campaign.sets);
  json.at("defects").get_to(campaign.defects);
  json.at("check_determinism").get_to(campaign.check_determinism);
  campaign.patience = Duration(json.at("patience_ns").get<std::int64_t>());
  campaign.guided = json.value("guided", false);
  campaign.checks_models = json.value("checks_models", true);
  json.at("memory_bytes").get_to(campaign.memory_bytes);
  json.at("shard").at("index").get_to(campaign.shard.index);
  json.at("shard").at("count").get_to(campaign.shard.count);
  if (campaign.shard.index >= campaign.shard.count) throw std::out_of_range("shard: no such index");
  return campaign;
}

std::string listed(const std::vector<std::string>& words) {
  std::string text;
  for (const auto& word : words) text += (text.empty() ? "" : " ") + word;
  return text.empty() ? "none" : text;
}

/// Earlier releases stored passwords. The content hashes tell whether they are the same.
std::string sets_text(const Campaign& campaign) {
  std::vector<std::string> sets;
  for (const auto& assignment : campaign.sets) sets.push_back(report::without_secrets(assignment));
  return listed(sets);
}

std::string varied_text(const Campaign& campaign) {
  std::vector<std::string> values;
  for (const auto& scenario : campaign.scenarios) {
    for (const auto& value : scenario.varied) {
      if (std::ranges::count(values, value) == 0) values.push_back(value);
    }
  }
  return listed(values);
}

std::string seeds_text(const Campaign& campaign) {
  return format("{}..{}{}", campaign.first, campaign.last ? format("{}", *campaign.last) : "",
                campaign.until_fail ? " until one fails" : "");
}

std::vector<std::string> optional_program_probes(const Value& document,
                                                 const std::vector<std::string>& programs) {
  std::vector<std::string> names;
  const auto* table = document.find("probes");
  if (table == nullptr) return names;
  Problems none("");  // the scenario is valid
  TableReader probes(*table, "probes", none);
  if (probes.has("require")) {
    for (const auto& program : programs) names.push_back(program + ".*");
  }
  for (auto& name : probes.texts("except")) {
    if (is_program_probe(name, programs)) names.push_back(std::move(name));
  }
  return names;
}

std::string names_of(const Campaign& campaign) {
  std::vector<std::string> names;
  for (const auto& scenario : campaign.scenarios) names.push_back(scenario.asked_for);
  return listed(names);
}

}  // namespace

std::optional<std::int64_t> Campaign::runs() const {
  if (!last) return std::nullopt;
  const auto seed = shard.first_seed(first);
  if (!seed || *seed > *last) return 0;
  const auto seeds = (*last - *seed) / shard.count + 1;
  const auto most = static_cast<std::uint64_t>(INT64_MAX) / scenarios.size();
  return static_cast<std::int64_t>(std::min(seeds, most) * scenarios.size());
}

std::optional<std::size_t> Campaign::find(std::string_view content_hash) const {
  for (std::size_t at = 0; at < scenarios.size(); ++at) {
    if (scenarios[at].content_hash == content_hash) return at;
  }
  return std::nullopt;
}

std::optional<RunPlace> place_of(const Campaign& campaign, std::uint64_t number) {
  const auto start = campaign.shard.first_seed(campaign.first);
  if (!start) return std::nullopt;
  const auto seeds = number / campaign.scenarios.size();
  if (seeds > (UINT64_MAX - *start) / campaign.shard.count) return std::nullopt;
  return RunPlace{*start + seeds * campaign.shard.count,
                  static_cast<std::size_t>(number % campaign.scenarios.size())};
}

bool tests_models(const Scenario& scenario) {
  return !scenario.swarm.settings.empty() || !scenario.defects.empty();
}

CampaignScenario campaign_scenario_of(const Scenario& scenario) {
  CampaignScenario known{.name = scenario.name,
                         .about = secrets_of(scenario.document).hide(scenario.about),
                         .asked_for = scenario.asked_for,
                         .content_hash = report::hex(scenario.content_hash()),
                         .checkers = {},
                         .probes = {},
                         .required_probes = scenario.required_probes,
                         .fact_kinds = fact_kinds_of(*scenario.kit)};
  // That no probe broke is nothing that a campaign failed to reach.
  std::erase(known.fact_kinds, sim::ProbeBroken::kind);
  for (const auto& checker : scenario.checkers) known.checkers.push_back(checker.name);
  for (const auto& probe : scenario.kit->probes()) {
    known.probes.push_back({std::string(probe.name), std::string(name_of(probe.kind))});
  }
  known.covers = covers_of(scenario);
  known.pipeline = pipeline_of(scenario);
  // Each seed of a swarm draws its own.
  for (auto& part : known.pipeline.parts) {
    if (!scenario.swarm.settings.empty()) part.settings.clear();
  }
  known.programs = program_names(scenario.document);
  known.optional_probes = optional_program_probes(scenario.document, known.programs);
  return known;
}

std::string to_line(const Campaign& campaign) {
  Json scenarios = Json::array();
  for (const auto& scenario : campaign.scenarios) scenarios.push_back(json_of(scenario));
  Json out = {{"schema_version", schema_version},
              {"logquake", campaign.version},
              {"binary", campaign.binary},
              {"first_seed", campaign.first},
              {"last_seed", campaign.last ? Json(*campaign.last) : Json()},
              {"until_fail", campaign.until_fail},
              {"strategy", campaign.strategy},
              {"sets", campaign.sets},
              {"defects", campaign.defects},
              {"check_determinism", campaign.check_determinism},
              {"patience_ns", campaign.patience.count()},
              {"memory_bytes", campaign.memory_bytes},
              {"shard", {{"index", campaign.shard.index}, {"count", campaign.shard.count}}},
              {"scenarios", scenarios}};
  if (campaign.guided) out["guided"] = true;
  if (!campaign.checks_models) out["checks_models"] = false;
  return printed_json(out);
}

Result<Campaign> parse_campaign(std::string_view line) {
  try {
    return campaign_of(parse_whole<Json>(line));
  } catch (const std::exception& trouble) {
    return Error{ErrorCode::corrupt, trouble.what()};
  }
}

std::string difference_of(const Campaign& left, const Campaign& right) {
  const auto differ = [](std::string_view what, const std::string& one, const std::string& other) {
    return one == other ? std::string() : format("{}: {} versus {}", what, one, other);
  };
  const auto megabytes = [](const Campaign& campaign) {
    return format("{} MiB", campaign.memory_bytes >> 20);
  };
  auto found = differ("the version of logquake", left.version, right.version);
  if (found.empty()) found = differ("the binary", left.binary, right.binary);
  if (found.empty()) found = differ("--vary", varied_text(left), varied_text(right));
  if (found.empty()) found = differ("the scenarios", names_of(left), names_of(right));
  if (found.empty()) found = differ("--seeds", seeds_text(left), seeds_text(right));
  if (found.empty()) found = differ("--set", sets_text(left), sets_text(right));
  if (found.empty()) found = differ("--defect", listed(left.defects), listed(right.defects));
  if (found.empty()) {
    found = differ("--strategy", left.strategy.empty() ? "picked by seed" : left.strategy,
                   right.strategy.empty() ? "picked by seed" : right.strategy);
  }
  if (found.empty()) found = differ("--memory", megabytes(left), megabytes(right));
  if (found.empty()) {
    found =
        differ("--patience", logquake::to_text(left.patience), logquake::to_text(right.patience));
  }
  for (std::size_t at = 0; found.empty() && at < left.scenarios.size(); ++at) {
    found = differ(format("the content hash of {}", left.scenarios[at].asked_for),
                   left.scenarios[at].content_hash, right.scenarios[at].content_hash);
  }
  if (!found.empty()) return found;
  auto same_shard = right;
  same_shard.shard = left.shard;
  same_shard.sets = left.sets;
  // The content hashes agree, so two descriptions can differ only by a later release's wording.
  for (std::size_t at = 0; at < left.scenarios.size(); ++at) {
    same_shard.scenarios[at].about = left.scenarios[at].about;
    same_shard.scenarios[at].covers = left.scenarios[at].covers;
    same_shard.scenarios[at].pipeline = left.scenarios[at].pipeline;
  }
  if (left.check_determinism != right.check_determinism) return "--check-determinism";
  if (left.guided != right.guided) return "--guided";
  if (left.checks_models != right.checks_models) return "--all-checkers";
  return left == same_shard ? "" : "the checkers, probes or trace events of their models";
}

Campaign as_asked_of_the_program_of(const Campaign& earlier, Campaign campaign) {
  campaign.version = earlier.version;
  campaign.binary = earlier.binary;
  for (auto& scenario : campaign.scenarios) {
    const auto known = earlier.find(scenario.content_hash);
    if (!known) continue;
    const auto& then = earlier.scenarios[*known];
    scenario.about = then.about;
    scenario.checkers = then.checkers;
    scenario.probes = then.probes;
    scenario.required_probes = then.required_probes;
    scenario.fact_kinds = then.fact_kinds;
  }
  return campaign;
}

}  // namespace logquake::scenario
