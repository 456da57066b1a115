// Whatever a run says to a learner has Korean words: facts, faults, and what the lessons' checkers
// find.
#include <gtest/gtest.h>

#include <fstream>
#include <iterator>
#include <nlohmann/json.hpp>
#include <regex>
#include <set>
#include <string>
#include <type_traits>
#include <variant>
#include <vector>

#include "commands/lesson/lesson_runs.h"
#include "commands/lesson/lesson_shelf.h"
#include "commands/lesson/phrasebook.h"
#include "harness/scenario/catalog.h"
#include "harness/scenario/fact_kinds_testing.h"
#include "scenarios/gossip/gossip_kit.h"
#include "scenarios/kits/application_systems.h"
#include "scenarios/kits/kafka_systems.h"
#include "scenarios/kits/services_kit.h"
#include "scenarios/platform/kafka_kit.h"
#include "scenarios/platform/platform_kit.h"
#include "scenarios/zookeeper/fact_kinds.h"
#include "scenarios/zookeeper/zookeeper_kit.h"
#include "sim/fault.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario {
namespace {

using Texts = std::vector<std::string>;
using Json = nlohmann::ordered_json;

Json json_of(const std::string& path) {
  std::ifstream file(LOGQUAKE_SOURCE_DIR + "/" + path);
  return Json::parse(file);
}

/// Keys are "KIND" or "KIND FIELD=VALUE".
Json sentences_of_facts() {
  Json all;
  for (const auto* path :
       {"reports/page/src/machines.ko.json", "harness/korean.json", "scenarios/gossip/korean.json",
        "scenarios/kafka/korean.json", "scenarios/services/korean.json",
        "scenarios/user_programs/korean.json", "scenarios/program_traffic/korean.json",
        "scenarios/postgres/korean.json", "scenarios/zookeeper/korean.json"}) {
    all.update(json_of(path));
  }
  return all;
}

TEST(Korean, HasASentenceForEachKindOfFact) {
  const auto declared = declared_fact_kinds({"harness", "commands", "models", "scenarios", "sim"});
  const auto sentences = sentences_of_facts();
  std::set<std::string> told;
  for (const auto& [key, sentence] : sentences.items()) {
    if (key.find(' ') == key.npos) told.insert(key);
  }

  EXPECT_EQ(Texts(told.begin(), told.end()), declared);
}

TEST(Korean, HasASentenceForEachClause) {
  std::ifstream page(LOGQUAKE_SOURCE_DIR + "/docs/spec/clauses.md");
  const std::regex row("\\| ([A-Z]+-[\\w-]+) \\| .*");
  std::set<std::string> listed;
  std::smatch found;
  for (std::string line; std::getline(page, line);) {
    if (std::regex_match(line, found, row)) listed.insert(found[1]);
  }
  const auto sentences = json_of("reports/page/src/clauses.ko.json");
  std::set<std::string> told;
  for (const auto& [name, sentence] : sentences.items()) told.insert(name);

  EXPECT_FALSE(listed.empty());
  EXPECT_EQ(told, listed);
}

TEST(Korean, NamesFieldsThatTheFactsHave) {
  auto facts = facts_of(kafka_systems());
  for (auto& fact : facts_of(application_systems())) facts.push_back(std::move(fact));
  for (auto& fact : zookeeper_facts()) facts.push_back(std::move(fact));
  for (auto& fact : sim::shapes_of<sim::KernelFacts>()) facts.push_back(std::move(fact));
  const auto sentences = sentences_of_facts();
  const std::regex place("\\{[?*]?(\\w+)(:x)?\\}");
  Texts wrong;
  for (const auto& fact : facts) {
    const std::set<std::string> fields(fact.fields.begin(), fact.fields.end());
    for (const auto& [key, value] : sentences.items()) {
      if (key != fact.kind && !key.starts_with(fact.kind + " ")) continue;
      const auto sentence = value.get<std::string>();
      Texts named;
      for (std::sregex_iterator at(sentence.begin(), sentence.end(), place), end; at != end; ++at)
        named.push_back((*at)[1]);
      if (key != fact.kind) {
        const auto begin = fact.kind.size() + 1;
        named.push_back(key.substr(begin, key.find('=') - begin));
      }
      for (const auto& name : named) {
        if (!fields.contains(name)) wrong.push_back(key + ": " + name);
      }
    }
  }

  EXPECT_EQ(wrong, Texts());
}

/// Fills in the fields of a fault in one of many ways: given to Fault::io().
class FieldFiller {
 public:
  explicit FieldFiller(unsigned way) : way_(way) {}

  void operator()(sim::field::Whom, std::string& node) { node = one_of("broker-1", "all broker"); }
  void operator()(sim::field::Among, std::string& among) { among = one_of("*", "all broker"); }
  void operator()(sim::field::Action, std::string& action) { action = "restart-connector"; }
  void operator()(sim::field::Argument, std::string& argument) { argument = "my-sink"; }
  void operator()(std::string_view, std::string& text) { text = one_of("", "flusher"); }
  void operator()(sim::field::Site, std::string& site) { site = "log.flush"; }
  void operator()(std::string_view, std::vector<sim::Target>& side) {
    side = {"broker-2", "broker-3"};
  }
  void operator()(sim::field::Lasts, Duration& duration) {
    duration = is_odd() ? Duration(5s) : Duration::zero();
  }
  void operator()(std::string_view, Duration& duration) { duration = is_odd() ? 2s : -400ms; }
  template <class Number>
  requires std::is_integral_v<Number>
  void operator()(std::string_view, Number& number) { number = static_cast<Number>(way_ / 2 % 3); }
  void operator()(std::string_view, Ratio& chance) { chance = {1, 50}; }
  void operator()(std::string_view, sim::PathPattern& path) { path.glob = one_of("*", "data/*"); }
  void operator()(std::string_view, sim::FactMatch& fact) {
    if (is_odd()) fact.kind = "broker.started";
  }
  void operator()(std::string_view, sim::PowerFate& fate) {
    fate = sim::power_fates.at(way_ % sim::power_fates.size());
  }
  template <NamedEnum Choice>
  void operator()(std::string_view, Choice& choice) {
    const auto all = every(Choice{});
    choice = all[way_ % all.size()];
  }

 private:
  bool is_odd() const { return way_ % 2 == 1; }
  std::string one_of(const char* even, const char* odd) const { return is_odd() ? odd : even; }

  unsigned way_;
};

Phrasebook phrases_of_faults(const Json& faults) {
  Json all;
  for (const auto& phrases : faults) all.update(phrases);
  return Phrasebook(all.dump());
}

TEST(Korean, HasASentenceForEachKindOfFault) {
  const auto faults = json_of("reports/page/src/faults.ko.json");
  const auto phrases = phrases_of_faults(faults);
  std::set<std::string> untold;
  for (const auto key : sim::fault_keys()) {
    if (!faults.contains(key)) untold.insert(std::string(key));
    for (unsigned way = 0; way < 60; ++way) {  // 2, 3 and 5 ways at once, and then again
      auto fault = *sim::fault_named(key);
      FieldFiller filler(way);
      std::visit([&filler](auto& kind) { kind.io(filler); }, fault);
      const auto sentence = sim::sentence_of(fault);
      if (!phrases.translation_of(sentence)) untold.insert(sentence);
    }
  }

  EXPECT_EQ(Texts(untold.begin(), untold.end()), Texts());
}

/// All that the report of a run says in words.
void add_untold(const report::RunReport& report, const Phrasebook& faults,
                std::set<std::string>& untold) {
  Texts said{report.about, report.stop};
  for (const auto& violation : report.violations) said.push_back(violation.message);
  for (const auto& anomaly : report.anomalies) said.push_back(anomaly.message);
  for (const auto& promise : report.promises) said.push_back(promise.summary);
  for (const auto& sentence : said) {
    if (!korean_findings().translation_of(sentence)) untold.insert(sentence);
  }
  for (const auto& fault : report.faults) {
    if (!faults.translation_of(fault.sentence)) untold.insert(fault.sentence);
  }
}

TEST(Korean, HasWordsForWhatLessonsFind) {
  Catalog catalog;
  catalog.add(gossip_kit()).add(kafka_kit()).add(zookeeper_kit()).add(services_kit());
  catalog.add_lessons(LOGQUAKE_SOURCE_DIR + "/scenarios/lessons");
  Problems problems("lessons");
  std::vector<Scenario> scenarios;
  std::vector<std::uint64_t> seeds;
  for (const auto& lesson : lessons_of(catalog, problems)) {
    auto repairs = lesson.lesson.wrong;
    repairs.push_back(lesson.lesson.solution);
    repairs.emplace_back();  // the start
    for (const auto& sets : repairs) {
      auto scenario = scenario_of(lesson, sets, catalog, problems);
      ASSERT_TRUE(scenario.has_value()) << problems.to_text();
      scenarios.push_back(std::move(*scenario));
      seeds.push_back(lesson.lesson.seed);
    }
  }
  ASSERT_FALSE(scenarios.empty());
  std::vector<LessonRun> runs;
  for (std::size_t at = 0; at < scenarios.size(); ++at)
    runs.push_back({.scenario = &scenarios[at], .seed = seeds[at]});

  const auto faults = phrases_of_faults(json_of("reports/page/src/faults.ko.json"));
  std::set<std::string> untold;
  for (const auto& shown : run_all(runs, 1)) add_untold(shown.report, faults, untold);

  EXPECT_EQ(Texts(untold.begin(), untold.end()), Texts());
}

}  // namespace
}  // namespace logquake::scenario
