#include "harness/scenario/stored_defaults.h"

#include <cstdlib>
#include <utility>

#include "harness/scenario/default_mix.h"
#include "harness/scenario/first_start.h"
#include "harness/scenario/scenario.h"
#include "harness/scenario/without_bans.h"
#include "reports/run_report.h"

namespace logquake::scenario {
namespace {

/// 0.6 imported every Kafka 4 as 4.3, every other release as its default, and no zones.
void use_former_imports(Value& cluster, bool had_version) {
  cluster.remove("zones");
  cluster.remove("rack_aware");
  const auto* version = cluster.find("version");
  if (version == nullptr || !version->is(Value::Kind::text)) return;
  if (version->text().starts_with('4')) {
    cluster.set("version", Value::of_text("4.3"));
  } else if (!had_version) {
    cluster.remove("version");
  }
}

/// Built-in scenarios have gained `allow` and `first-start`, which say what 0.6 did by default.
std::optional<Scenario> with_former_defaults(const Scenario& scenario, bool had_version) {
  auto document = scenario.document;
  document.set(std::string(defaults_key), Value::of_text(std::string(former_defaults)));
  document.remove(first_start_key);
  remove_expectation_key(document, "allow");
  if (auto* cluster = document.find("cluster")) use_former_imports(*cluster, had_version);
  Problems ignored(scenario.asked_for);
  auto former =
      read_scenario(std::move(document), scenario.asked_for, *scenario.catalog, {}, ignored);
  if (!former) return std::nullopt;
  former->lesson = scenario.lesson;
  former->sets = scenario.sets;
  former->overridden_defects = scenario.overridden_defects;
  former->has_default_mix = scenario.has_default_mix;
  former->has_default_errors = scenario.has_default_errors;
  return former;
}

}  // namespace

void name_defaults(Value& document, std::string_view release) {
  const auto* own = document.find(defaults_key);
  if (own == nullptr) {
    document.set(std::string(defaults_key), Value::of_text(std::string(release)));
  } else if (own->is(Value::Kind::real)) {  // as `--set defaults=0.6` gives it
    const auto number = std::strtod(own->text().c_str(), nullptr);
    for (const auto each : {former_defaults, current_defaults}) {
      const std::string text(each);
      if (number == std::strtod(text.c_str(), nullptr))
        document.set(std::string(defaults_key), Value::of_text(text));
    }
  }
}

void accept_stored_keys(TableReader& faults) {
  faults.choice("guided", {"states", "steps"}, "states");
}

bool has_former_defaults(const Value& document) {
  const auto* own = document.find(defaults_key);
  return own != nullptr && own->text() == former_defaults;
}

void use_recorded_defaults(Scenario& scenario, std::string_view content_hash) {
  const auto fits = [content_hash](Scenario& candidate) {
    use_recorded_mix(candidate, content_hash);
    return report::hex(candidate.content_hash()) == content_hash;
  };
  if (fits(scenario)) return;
  // The file may have stated its Kafka 3, or today's reader may have added that.
  for (const bool had_version : {false, true}) {
    auto former = with_former_defaults(scenario, had_version);
    if (!former || !fits(*former)) continue;
    scenario = *std::move(former);
    return;
  }
}

}  // namespace logquake::scenario
