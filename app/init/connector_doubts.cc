#include "app/init/connector_doubts.h"

#include <algorithm>
#include <array>
#include <map>

#include "harness/document/patterns.h"
#include "importers/safe_values.h"
#include "models/connect/cdc/postgres_settings.h"
#include "models/connect/data/debezium_version.h"
#include "models/connect/transforms/transform_chain.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"
#include "sim/base/setting_values.h"
#include "sim/base/text.h"

namespace logquake::scenario::init {
namespace {

using config::has_match;

/// By a pattern of the setting's name, the safest value first.
constexpr auto connector_choices = std::to_array<std::pair<std::string_view, std::string_view>>({
    {R"(^insert\.mode$)", "upsert,insert"},
    {R"(^(pk|primary\.key)\.mode$)", "record_key"},
    {R"(^(delete\.enabled|tombstones\.on\.delete|delete\.on\.null\.values|auto\.(create|evolve))$)",
     "true,false"},
    {R"(^schema\.evolution$)", "basic,none"},
    {R"(^snapshot\.mode$)", "initial,no_data"},
    {R"(^offset\.mismatch\.strategy$)", "trust_offset,no_validation"},
    {R"(^timestamp\.delay\.interval\.ms$)", "10000,0"},
    {R"(^behavior\.on\.null\.values$)", "delete,ignore,fail"},
    {R"(\.drop\.tombstones$)", "false,true"},
    {R"(\.delete\.handling\.mode$)", "none,drop"},
    {R"(\.delete\.tombstone\.handling\.mode$)", "tombstone,drop"},
});

/// The releases that files download or run, each with its first "FILE:LINE".
std::map<std::string, std::string> mentioned_releases(const Project& project) {
  constexpr auto release =
      R"re((?im)^\s*#.*(*SKIP)(*F)|(?:debezium-connector-(?:postgres(?:ql)?|mysql|mariadb)(?:[-:/]|\s+version: *)|debezium/connect:|DEBEZIUM_VERSION *[=: ] *-?)["']?(\d\.\d+(?:\.\d+)?))re";
  std::map<std::string, std::string> places;
  for (const auto* file :
       project.find(R"((?<!\.md|\.txt|\.adoc|\.log|\.example)$)", "(?i)debezium")) {
    if (is_test_file(file->name)) continue;
    for (const auto& match : config::all_matches(file->text.text, release))
      places.try_emplace(
          match.groups[1],
          format("{}:{}", file->name, config::location_in(file->text, match.begin).place.line));
  }
  return places;
}

/// Of the releases with which all connectors start, those that ignore the fewest of their settings
/// come first, and of them the newest.
std::vector<std::string> fitting_releases(std::vector<std::string> releases,
                                          const std::vector<connect::Properties>& connectors) {
  std::erase_if(releases, [&](const std::string& release) {
    return std::ranges::any_of(connectors, [&](const auto& each) {
      return !connect::version_problems(connect::with_debezium(each, release)).empty();
    });
  });
  std::ranges::sort(releases, std::greater<>(), [&](const std::string& release) {
    int ignored = 0;
    for (const auto& each : connectors) {
      const auto config = connect::with_debezium(each, release);
      for (const auto& [name, value] : config)
        ignored += connect::why_not_in_version(config, name).empty() ? 0 : 1;
    }
    return std::pair(-ignored, connect::parse_debezium_version(release));
  });
  return releases;
}

/// Debezium 1's names work in no later release.
bool is_for_debezium_one(const FoundConnector& connector) {
  return connector.parsed.is_log_based() &&
         connector.parsed.places.contains("database.server.name") &&
         !connector.parsed.places.contains("topic.prefix");
}

void add_to_workers(const DraftTable& keys, Draft& draft) {
  constexpr std::string_view header = "\n[connect]\n";
  if (const auto at = draft.result().toml.find(header); at != std::string::npos)
    draft.amend(at, header.size(), keys.toml());
}

}  // namespace

bool assume_safest(const std::string& name, const std::string& why, DraftTable& connector) {
  auto values = config::values_by_safety(name);
  for (const auto& [pattern, choices] : connector_choices) {
    if (has_match(name, pattern)) values = list_value(choices);
  }
  if (name.ends_with(".replication.factor")) values = {"-1", "1"};  // -1 fits any cluster
  if (values.empty() || name.ends_with(".min.insync.replicas")) return false;
  connector.parts.push_back(format("{}={}", name, values.front()));
  connector.alternatives.push_back({"json/" + name,
                                    {values.begin() + 1, values.end()},
                                    format("{}; {} is assumed", why, values.front())});
  return true;
}

std::string unknown_transformation(const FoundConnector& connector) {
  std::vector<std::string> names;
  for (const auto& problem : connect::transform_problems(connector.parsed.config)) {
    if (!problem.is_late) names.push_back(problem.key);
  }
  names.insert(names.end(), connector.table.removed.begin(), connector.table.removed.end());
  // These only add headers or fields, or convert values.
  constexpr auto harmless =
      R"(^io\.debezium\..*\.(TimezoneConverter|ExtractChangedRecordState|ActivateTracingSpan|OpenLineage)$)";
  for (const auto& name : names) {
    const auto stage = config::captured(name, R"(^((?:transforms|predicates)(?:\.[^.]+|$)))");
    if (!stage.empty() && !has_match(connector.parsed.value(stage + ".type"), harmless))
      return stage;
  }
  return {};
}

void add_debezium_version(const Project& project, const std::vector<FoundConnector>& connectors,
                          Draft& draft) {
  std::vector<connect::Properties> configs;
  for (const auto& each : connectors) configs.push_back(each.parsed.config);
  DraftTable workers{.header = "[connect]"};
  const auto* deployment = project.running(config::Role::worker);
  const auto image = deployment == nullptr
                         ? ""
                         : with_role(deployment->file.services, config::Role::worker).front().image;
  auto version = config::captured(image, R"(debezium/connect:(\d+(?:\.\d+){1,2}))");
  if (!version.empty()) {
    // Each run reads the tag again. It leaves out 2.7, the default.
    if (version.starts_with("2.7") ? connect::implied_debezium(configs).empty()
                                   : draft.workers_source() == deployment->name)
      return;
  } else if (std::ranges::any_of(configs, [](const auto& each) {
               return connect::without_debezium_version(each) != each;
             })) {
    return;  // a connector states it
  } else if (const auto places = mentioned_releases(project);
             places.size() == 1 && !has_match(image, "debezium/connect(:|$)")) {
    version = places.begin()->first;
    draft.found(format("Debezium {}: {}", version, places.begin()->second));
  } else {
    const auto affected = std::ranges::find_if(connectors, [](const FoundConnector& each) {
      return connect::reads_wal(each.parsed.config) ||
             !connect::unwrap_prefixes(each.parsed.config).empty();
    });
    if (affected == connectors.end() || std::ranges::any_of(connectors, is_for_debezium_one))
      return;
    std::vector<std::string> releases;
    for (const auto& [release, place] : places) releases.push_back(release);
    if (releases.size() < 2) releases = {"3.6", "3.1", "2.7"};
    releases = fitting_releases(releases, configs);
    if (releases.empty()) return draft.guessed("Debezium's version: none accepts all connectors");
    version = releases.front();
    workers.alternatives.push_back({"debezium",
                                    {releases.begin() + 1, releases.end()},
                                    format("{}: Debezium's version is not known; {} is assumed",
                                           affected->place_of("connector.class"), version)});
  }
  workers.keys = {{"debezium", toml_text(version)}};
  add_to_workers(workers, draft);
}

void note_untested_risks(const FoundConnector& connector, Draft& draft) {
  const auto& parsed = connector.parsed;
  const auto value = [&parsed](const char* name) { return lower_case(parsed.value(name)); };
  // A placeholder may stand for the safe value.
  const auto lacks = [&](const char* name) {
    return (value(name).empty() || value(name) == "0") &&
           !contains(connector.table.parts, format("-{}", name));
  };
  const auto note = [&](const char* name, std::string_view risk, std::string_view assumed) {
    draft.guessed(
        format("{}: {}; the workload assumes that {}", connector.place_of(name), risk, assumed));
  };
  if (value("errors.tolerance") == "all" &&
      (parsed.is_source() || lacks("errors.deadletterqueue.topic.name")))
    note("errors.tolerance",
         parsed.is_source()
             ? "errors.tolerance=all drops a record that fails, and a source has no dead letter "
               "queue"
             : "errors.tolerance=all without a dead letter queue drops a record that fails",
         "all records are valid");
  for (const auto* name :
       {"event.processing.failure.handling.mode", "inconsistent.schema.handling.mode",
        "behavior.on.malformed.documents", "drop.invalid.message"}) {
    if (has_match(value(name), "^(warn|skip|ignore|true)$"))
      note(name, format("{}={} drops a record that fails", name, value(name)),
           "all records are valid");
  }
  // PG-DBZ-17
  if (connect::reads_wal(parsed.config) && value("lsn.flush.mode") != "connector_and_driver") {
    const bool misses_writes =
        has_match(value("publication.autocreate.mode"), "filtered|disabled|no_tables");
    const auto* name = lacks("heartbeat.interval.ms")                     ? "heartbeat.interval.ms"
                       : misses_writes && lacks("heartbeat.action.query") ? "heartbeat.action.query"
                                                                          : nullptr;
    if (name != nullptr)
      note(name,
           format("without {} the slot keeps all WAL while the captured tables are quiet, which "
                  "can fill the disk (see pg-quiet-table)",
                  name),
           "they are never quiet");
  }
  if (has_match(value("connector.class"), "jdbcsource") &&
      (value("mode") == "incrementing" ||
       (value("mode").starts_with("timestamp") && lacks("timestamp.delay.interval.ms"))))
    note("mode",
         format("mode={}{} skips a row that commits after a later one", value("mode"),
                value("mode") == "incrementing" ? "" : " without timestamp.delay.interval.ms"),
         "transactions never overlap");
}

}  // namespace logquake::scenario::init
