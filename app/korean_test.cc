// These tests list what lacks Korean in reports/locales/ko.po. source_rules/translations_test.cc does
// that for the templates in the source code.
#include <gtest/gtest.h>

#include <fstream>
#include <regex>
#include <set>
#include <string>
#include <type_traits>
#include <variant>
#include <vector>

#include "commands/advise/actions.h"
#include "commands/lesson/lesson_runs.h"
#include "commands/lesson/lesson_shelf.h"
#include "harness/run/runner.h"
#include "harness/scenario/catalog.h"
#include "harness/scenario/fact_kinds_testing.h"
#include "reports/judge/harm_explanation.h"
#include "reports/locales/catalogue.h"
#include "reports/report_phrases.h"
#include "scenarios/gossip/gossip_kit.h"
#include "scenarios/kits/application_systems.h"
#include "scenarios/kits/kafka_systems.h"
#include "scenarios/kits/services_kit.h"
#include "scenarios/platform/kafka_kit.h"
#include "scenarios/platform/platform_kit.h"
#include "scenarios/zookeeper/fact_kinds.h"
#include "scenarios/zookeeper/zookeeper_kit.h"
#include "sim/base/phrase.h"
#include "sim/fault.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario {
namespace {

using report::korean;
using Lacking = std::set<std::string>;

void add_lacking(const Phrase& phrase, Lacking& lacking) {
  for (auto& each : korean().missing(phrase)) lacking.insert(std::move(each));
}

TEST(Korean, HasASentenceForEachKindOfFact) {
  const auto declared = declared_fact_kinds({"harness", "commands", "models", "scenarios", "sim"});
  std::vector<std::string> translated;
  for (const auto& [id, sentence] : korean().entries("event")) {
    if (id.find(' ') == id.npos) translated.push_back(id);
  }

  EXPECT_EQ(translated, declared);
}

TEST(Korean, HasASentenceForEachClause) {
  std::ifstream page(LOGQUAKE_SOURCE_DIR + "/docs/spec/clauses.md");
  const std::regex row("\\| [A-Z]+-[\\w-]+ \\| (.*) \\|");
  int clauses = 0;
  Lacking lacking;
  std::smatch found;
  for (std::string line; std::getline(page, line);) {
    if (!std::regex_match(line, found, row)) continue;
    ++clauses;
    add_lacking(Phrase::translatable(found.str(1)), lacking);
  }

  EXPECT_GT(clauses, 0);
  EXPECT_EQ(lacking, Lacking());
}

std::vector<sim::FactShape> facts_of_models() {
  auto facts = facts_of(kafka_systems());
  for (auto& fact : facts_of(application_systems())) facts.push_back(std::move(fact));
  for (auto& fact : zookeeper_facts()) facts.push_back(std::move(fact));
  return facts;
}

TEST(Korean, HasASubjectAndAStateForEachStrip) {
  int strips = 0;
  Lacking lacking;
  for (const auto& fact : facts_of_models()) {
    if (!fact.is_in_strip) continue;
    ++strips;
    for (const std::string context : {"subject", "state"}) {
      if (!korean().entries(context).contains(fact.kind))
        lacking.insert(fact.kind + ": " + context);
    }
  }

  EXPECT_GT(strips, 40);
  EXPECT_EQ(lacking, Lacking());
}

TEST(Korean, NamesFieldsThatTheFactsHave) {
  auto facts = facts_of_models();
  for (auto& fact : sim::shapes_of<sim::KernelFacts>()) facts.push_back(std::move(fact));
  const std::regex field("\\{[?]?(\\w+)(?::x)?\\}|^\\S+ (\\w+)=");
  Lacking lacking;
  for (const auto& fact : facts) {
    const std::set<std::string> fields(fact.fields.begin(), fact.fields.end());
    for (const std::string context : {"event", "state", "subject"}) {
      for (const auto& [id, sentence] : korean().entries(context)) {
        if (id != fact.kind && !id.starts_with(fact.kind + " ")) continue;
        const auto both = id + "\n" + sentence;
        for (std::sregex_iterator at(both.begin(), both.end(), field), end; at != end; ++at) {
          const auto name = at->str(1) + at->str(2);
          if (!fields.contains(name) && (context != "subject" || name != "machine"))
            lacking.insert(id + ": " + name);
        }
      }
    }
  }

  EXPECT_EQ(lacking, Lacking());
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

TEST(Korean, HasASentenceForEachKindOfFault) {
  Lacking lacking;
  for (const auto key : sim::fault_keys()) {
    for (unsigned way = 0; way < 60; ++way) {  // 2, 3 and 5 ways at once, and then again
      auto fault = *sim::fault_named(key);
      FieldFiller filler(way);
      std::visit([&filler](auto& kind) { kind.io(filler); }, fault);
      const auto sentence = sim::sentence_of(fault);
      if (korean().render(sentence) == sentence && key != "invoke") lacking.insert(sentence);
    }
  }

  EXPECT_EQ(lacking, Lacking());
}

class KoreanRuns : public ::testing::Test {
 protected:
  KoreanRuns() {
    catalog_.add(gossip_kit()).add(kafka_kit()).add(zookeeper_kit()).add(services_kit());
    catalog_.add_lessons(LOGQUAKE_SOURCE_DIR + "/scenarios/lessons");
  }

  /// A message that has lost its template on the way would pass add_lacking(), and stay English.
  void expect_translated(const Phrase& phrase) {
    if (!phrase.empty() && korean().render(phrase) == phrase) lacking_.insert(phrase);
  }

  void add(const Scenario& scenario, report::RunReport report) {
    advice::add_actions(scenario, report);
    report::for_each_phrase(report, [this](const Phrase& each) { add_lacking(each, lacking_); });
    for (const auto& each : report::explanations_of(report)) {
      for (const auto& part : {each.title, each.what, each.why, each.action}) {
        add_lacking(part, lacking_);
        expect_translated(part);
      }
    }
    for (const auto& each : report.violations) expect_translated(each.message);
    for (const auto& each : report.anomalies) expect_translated(each.message);
    for (const auto& each : report.promises) expect_translated(each.summary);
    expect_translated(report.stop);
  }

  Catalog catalog_;
  Problems problems_{"korean"};
  Lacking lacking_;
};

TEST_F(KoreanRuns, HaveWordsForEachActionAndEachScenarioOfTheLibrary) {
  catalog_.add_library(LOGQUAKE_SOURCE_DIR + "/scenarios/library");
  ASSERT_GT(catalog_.library().size(), 100U);

  for (const auto& each : catalog_.library())
    add_lacking(Phrase::translatable(each.about), lacking_);
  for (const auto& kit : catalog_.kits()) {
    for (const auto& each : kit->actions())
      add_lacking(sim::Invoke{each.name, "x"}.sentence(), lacking_);
  }

  EXPECT_EQ(lacking_, Lacking());
  EXPECT_EQ(korean().render(sim::Invoke{"delete-topic", "orders"}.sentence()), "토픽 삭제: orders");
}

TEST_F(KoreanRuns, HaveWordsForWhatLessonsFind) {
  std::vector<Scenario> scenarios;
  std::vector<std::uint64_t> seeds;
  for (const auto& lesson : lessons_of(catalog_, problems_)) {
    auto repairs = lesson.lesson.wrong;
    repairs.push_back(lesson.lesson.solution);
    repairs.emplace_back();  // the start
    for (const auto& sets : repairs) {
      auto scenario = scenario_of(lesson, sets, catalog_, problems_);
      ASSERT_TRUE(scenario.has_value()) << problems_.to_text();
      scenarios.push_back(std::move(*scenario));
      seeds.push_back(lesson.lesson.seed);
    }
  }
  ASSERT_FALSE(scenarios.empty());
  std::vector<LessonRun> runs;
  for (std::size_t at = 0; at < scenarios.size(); ++at)
    runs.push_back({.scenario = &scenarios[at], .seed = seeds[at]});

  // The reports come from worker processes, so this also covers stored phrases.
  const auto shown = run_all(runs, 1);
  for (std::size_t at = 0; at < shown.size(); ++at) {
    add(scenarios[at], shown[at].report);
    expect_translated(Phrase::translatable(shown[at].report.about));
  }

  EXPECT_EQ(lacking_, Lacking());
}

TEST_F(KoreanRuns, HaveWordsForWhatRandomFaultsDoToThePlaygroundsPresets) {
  int harms = 0;
  for (const auto* preset : {"replication", "groups", "cdc", "kraft", "zones", "zookeeper"}) {
    const auto scenario = load_scenario(
        format("{}/reports/page/src/play/presets/{}.toml", LOGQUAKE_SOURCE_DIR, preset), catalog_,
        {.sets = {"length=40s", "faults.mix=aimed, crash, partition"}}, problems_);
    ASSERT_TRUE(scenario) << problems_.to_text();
    for (std::uint64_t seed = 1; seed <= 10; ++seed) {
      const auto report = run(*scenario, {.seed = seed}).report;
      harms += static_cast<int>(report::explanations_of(report).size());
      add(*scenario, report);
    }
  }

  EXPECT_GT(harms, 10);
  EXPECT_EQ(lacking_, Lacking());
}

}  // namespace
}  // namespace logquake::scenario
