// Learning and comparison, by the cases of testdata/cases.txt. A case has lines of these kinds:
//
//   == title
//   before: ITEM    is there before the first input
//   prepared: ITEM  is there for each input, and for three more
//   late: ITEM      a preparation does this after the first input, with or without its own
//   each: ITEM      what an input leaves without faults
//   second: ITEM    what the second of four inputs leaves instead; `fails` if it is not acknowledged
//   accepted: ITEM  the same in an earlier test, all of whose findings were accepted
//   unchecked: TEXT, finds: TEXT    all that is expected
//
// An ITEM is "PLACE | KEY | FIELDS > CHANGES > ...". A change may begin with "@SECONDS", or be "deleted".
// "+10" adds to a shared number. {m} is the marker, {hash} follows from it, {serial} counts the inputs,
// and {time} and {random} differ between runs.
#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <algorithm>
#include <fstream>
#include <sstream>

#include "app/service_test/learning/learning.h"
#include "app/service_test/learning/merging.h"
#include "harness/document/document.h"
#include "harness/document/patterns.h"
#include "reports/deviation_text.h"
#include "reports/judge/judge.h"
#include "scenarios/effects/ledger/acceptance.h"
#include "scenarios/effects/ledger/deviations.h"
#include "scenarios/effects/plan/effect_text.h"
#include "scenarios/effects/plan/plan_tables.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::scenario::service_test::cases_test {
namespace {

using effects::Item;
using effects::Observation;
using Lines = std::vector<std::string>;
/// Gives a table, a topic or a field its name.
using Naming = std::function<std::string(const std::string&)>;

struct Case {
  std::string title;
  std::map<std::string, Lines> lines{};

  Lines of(const std::string& kind) const {
    return lines.contains(kind) ? lines.at(kind) : Lines();
  }
};

std::vector<Case> all_cases() {
  std::vector<Case> cases;
  std::ifstream file(LOGQUAKE_SOURCE_DIR + "/app/service_test/testdata/cases.txt");
  for (std::string line; std::getline(file, line);) {
    if (line.starts_with("== ")) {
      cases.push_back({line.substr(3)});
    } else if (!line.empty() && !cases.empty()) {
      auto& lines = cases.back().lines[line.substr(0, line.find(':'))];
      if (const auto rest = config::captured(line, "^\\w+: (.+)"); !rest.empty())
        lines.push_back(rest);
    }
  }
  return cases;
}

class RunBuilder {
 public:
  RunBuilder(const Case& own, int run, Naming naming) : run_(run), naming_(std::move(naming)) {
    seen.first_input = 10s;
    for (const auto& line : own.of("before")) {
      const bool is_many = line.find("{1..20}") != std::string::npos;
      for (int key = 1; key <= (is_many ? 20 : 1); ++key)
        write(config::replaced(line, "{1..20}", std::to_string(key)), 0s);
    }
  }

  void prepare(const Case& own, int first, int inputs) {
    for (int number = first; number < first + inputs + 3 && own.lines.contains("prepared");
         ++number) {
      const auto at = 5s + number * 1ms;
      seen.prepared.push_back({number, at});
      for (const auto& [kind, time] :
           {std::pair("prepared", Duration(at)), {"late", seen.first_input + 1ms}}) {
        for (const auto& line : own.of(kind))
          write(config::replaced(line, "{m}", effects::marker_of(number)), time);
      }
    }
  }

  void skip_marker() { seen.sent.push_back({1, 0, seen.first_input, false, false}); }

  void send(const Lines& items, bool is_acknowledged = true) {
    const auto number = static_cast<int>(seen.sent.size()) + 1;
    const auto at = seen.first_input + ++serial_ * 1s;
    seen.sent.push_back({number, 0, at, is_acknowledged});
    for (auto line : items) {
      for (const auto& [name, value] :
           effects::Fields{{"{m}", effects::marker_of(number)},
                           {"{hash}", format("h{}", 7 * number)},
                           {"{serial}", std::to_string(serial_)},
                           {"{time}", std::to_string(run_ * 1000 + serial_ * serial_)},
                           {"{random}", format("r{}x{}", run_, serial_)}})
        line = config::replaced(line, name, value);
      write(line, at);
    }
  }

  Observation seen;

 private:
  void write(const std::string& line, Duration at) {
    using enum report::EffectPlace::Kind;
    const std::map<std::string, report::EffectPlace::Kind> kinds{{"table", table},
                                                                 {"topic", topic},
                                                                 {"keys", topic_by_key},
                                                                 {"collection", collection},
                                                                 {"stub", stub}};
    const auto parts = config::all_matches(line, R"(^(\w+) (\w+) \| (\S+) \| (.*))").at(0).groups;
    const report::EffectPlace place{kinds.at(parts[1]),
                                    parts[2] == "in" ? "in" : naming_(parts[2])};
    auto item = std::ranges::find_if(
        seen.items, [&](const Item& each) { return each.place == place && each.key == parts[3]; });
    if (item == seen.items.end())
      item = seen.items.insert(
          item, {place,
                 parts[3],
                 {},
                 place.kind == topic ? Item::Nature::repeatable : Item::Nature::stored});
    if (parts[2] == "in") item->deliveries = 1;
    if (item->versions.empty() && parts[4].find("=+") != std::string::npos)
      item->versions.push_back({0s, {{naming_("name"), "shared"}}});
    for (const auto& change : config::all_matches(parts[4], "[^>]+")) {
      auto fields = item->versions.empty() ? effects::Fields() : item->now();
      for (const auto& each : config::all_matches(change.groups[0], R"((\S+)=(\+?)(\S+))")) {
        // The parts of a record have fixed names.
        const auto part = config::captured(each.groups[1], R"(^(value\.))");
        auto& value = fields[part + naming_(each.groups[1].substr(part.size()))];
        const auto sum =
            parse_number<int>(value).value_or(0) + parse_number<int>(each.groups[3]).value_or(0);
        value = each.groups[2].empty() ? each.groups[3] : std::to_string(sum);
      }
      if (config::has_match(change.groups[0], " deleted *$")) fields.clear();
      const auto delay =
          parse_number<int>(config::captured(change.groups[0], R"(@(\d+))")).value_or(0);
      item->versions.push_back({at + delay * 1s, std::move(fields)});
    }
  }

  int run_;
  Naming naming_;
  int serial_ = 0;
};

Observation plain_run(const Case& own, const Naming& naming) {
  RunBuilder run(own, 1, naming);
  run.prepare(own, 1, 8);
  for (int count = 0; count < 8; ++count) run.send(own.of("each"));
  return run.seen;
}

Observation varied_run(const Case& own, const Naming& naming) {
  RunBuilder run(own, 2, naming);
  run.prepare(own, 2, 11);
  run.skip_marker();
  for (int count = 0; count < 11; ++count) run.send(own.of("each"));
  return run.seen;
}

Observation faulty_run(const Case& own, const std::string& kind, const Naming& naming) {
  RunBuilder run(own, 3, naming);
  run.prepare(own, 1, 4);
  for (int number = 1; number <= 4; ++number)
    run.send(own.of(number == 2 ? kind : "each"), number != 2 || !own.lines.contains("fails"));
  return run.seen;
}

/// As a later test reads it from the file.
effects::EffectsPlan through_toml(const effects::EffectsPlan& plan) {
  Problems problems("effects.toml");
  const auto document = parse_document(to_toml(effects::to_value(plan)), problems).value();
  effects::EffectsPlan read;
  {
    TableReader root(document, "", problems);
    read = effects::read_effects_plan(root);
  }
  EXPECT_EQ(problems.to_text(), "");
  return read;
}

void accept_all(const Observation& run, effects::EffectsPlan& plan) {
  for (const auto& each : effects::deviations_of(plan, run)) {
    if (each.is_failure())
      std::ranges::move(effects::acceptances_of(each), std::back_inserter(plan.accepted));
  }
}

effects::EffectsPlan plan_of(const Case& own, const Naming& naming) {
  effects::Input input{{.topic = "in"}};
  if (own.lines.contains("prepared")) input.preparation = {{.command = "./prepare"}};
  input.effects = learn_effects(input, plain_run(own, naming), varied_run(own, naming));
  effects::EffectsPlan plan{.inputs = {input}, .is_strict = true};
  if (own.lines.contains("accepted")) accept_all(faulty_run(own, "accepted", naming), plan);
  return through_toml(plan);
}

bool fails(const effects::EffectsPlan& plan, const Observation& run) {
  return std::ranges::any_of(effects::deviations_of(plan, run), &report::Deviation::is_failure);
}

std::string unchanged(const std::string& name) { return name; }

TEST(EffectCases, GiveTheirFindingsAndListWhatTheyLeaveOut) {
  ASSERT_GT(all_cases().size(), 20U);
  for (const auto& own : all_cases()) {
    SCOPED_TRACE(own.title);
    const auto plan = plan_of(own, unchanged);
    Lines found;
    for (const auto& each : effects::deviations_of(plan, faulty_run(own, "second", unchanged))) {
      if (each.kind != report::Deviation::Kind::other_outcome)
        found.push_back(format("{}: {}", name_of(each.kind), report::state_text(each)));
    }
    EXPECT_EQ(found, own.of("finds"));
    Lines unchecked;
    for (const auto& effect : plan.inputs.front().effects)
      std::ranges::move(effects::unchecked_lines(effect), std::back_inserter(unchecked));
    EXPECT_EQ(unchecked, own.of("unchecked"));
  }
}

TEST(EffectCases, PassWithoutFaultsAndWhenAccepted) {
  for (const auto& own : all_cases()) {
    SCOPED_TRACE(own.title);
    auto plan = plan_of(own, unchanged);
    EXPECT_FALSE(fails(plan, faulty_run(own, "each", unchanged)));
    const auto run = faulty_run(own, "second", unchanged);
    accept_all(run, plan);
    EXPECT_FALSE(fails(through_toml(plan), run));
  }
}

TEST(EffectCases, DecideTheVerdictOfARun) {
  using enum report::Deviation::Kind;
  const auto verdict_with = [](report::Deviation::Kind kind) {
    report::RunReport observed;
    observed.deviations = std::make_shared<report::Deviations>(
        report::Deviations{{{.kind = kind, .differences = {report::Difference()}}}});
    return report::judge(observed, {}, {}).verdict;
  };
  for (const auto kind : {lost, half_done, duplicated, stuck, new_outcome, race, dead_letter,
                          further_row, miscounted})
    EXPECT_EQ(verdict_with(kind), report::Verdict::violated) << name_of(kind);
  EXPECT_EQ(verdict_with(undecided), report::Verdict::unknown);
  EXPECT_EQ(verdict_with(other_outcome), report::Verdict::passed);
  EXPECT_EQ(verdict_with(repeated), report::Verdict::passed);
}

TEST(EffectCases, AreLearntAgainWithoutAChange) {
  for (const auto& own : all_cases()) {
    SCOPED_TRACE(own.title);
    const auto known = plan_of(own, unchanged).inputs.front();
    const auto plain = plain_run(own, unchanged);
    const auto merged =
        merge_effects(known, learn_effects(known, plain, varied_run(own, unchanged)), plain, true);
    EXPECT_EQ(
        to_toml(effects::to_value(effects::Input{
            .sample = known.sample, .effects = merged.all, .preparation = known.preparation})),
        to_toml(effects::to_value(known)));
    EXPECT_TRUE(merged.added.empty() && merged.dropped.empty());
  }
}

RC_GTEST_PROP(EffectCases, RenamingChangesNoVerdict, ()) {
  const Lines words{"amount",      "price",     "id",     "updated_at",  "version",
                    "retry_count", "status",    "error",  "dead_letter", "dlq",
                    "lock",        "date",      "betrag", "금액",        "주문",
                    "실패",        "생성 시각", "a.b",    "Key",         "offset"};
  std::map<std::string, std::string> names;
  const Naming naming = [&](const std::string& name) {
    while (!names.contains(name)) {
      auto word = *rc::gen::elementOf(words);
      const auto is_taken = [&word](const auto& each) { return each.second == word; };
      while (std::ranges::any_of(names, is_taken)) word += "_";
      // The name of a topic has no spaces.
      names[name] = name == "balances" ? config::replaced(word, " ", "-") : word;
    }
    return names.at(name);
  };
  static const auto cases = all_cases();
  const auto& own = cases.at(*rc::gen::resize(100, rc::gen::inRange<std::size_t>(0, cases.size())));
  RC_LOG() << own.title;
  RC_ASSERT(fails(plan_of(own, naming), faulty_run(own, "second", naming)) ==
            fails(plan_of(own, unchanged), faulty_run(own, "second", unchanged)));
}

TEST(Merging, KeepsWhatTheUserWroteAndFailsOnAChangeUntilItIsLearnt) {
  const auto of_price = [](const std::string& price) {
    return Case{
        "",
        {{"each",
          {"table orders | {m} | id={m} note=a price=" + price, "topic out | {m} | id={m}"}}}};
  };
  auto known = plan_of(of_price("10"), unchanged).inputs.front();
  known.effects.front().with["note"] = "*";
  known.effects.back().check = effects::Effect::Check::once;
  const effects::Effect ignored{.place = {report::EffectPlace::Kind::table, "audit"},
                                .check = effects::Effect::Check::ignore};
  const effects::Effect outdated{.place = {report::EffectPlace::Kind::table, "old"}};
  known.effects.insert(known.effects.end(), {ignored, outdated});
  const auto plain = plain_run(of_price("0"), unchanged);
  const auto learnt = learn_effects(known, plain, varied_run(of_price("0"), unchanged));

  const auto kept = merge_effects(known, learnt, plain, false);
  EXPECT_EQ(kept.all.front().with.at("price"), "10");
  EXPECT_EQ(kept.all.size(), 4U);

  const auto again = merge_effects(known, learnt, plain, true);
  ASSERT_EQ(again.all.size(), 3U);
  EXPECT_EQ(again.all[0].with,
            (effects::Fields{{"id", "{marker}"}, {"note", "*"}, {"price", "0"}}));
  EXPECT_EQ(again.all[1].check, effects::Effect::Check::once);
  EXPECT_TRUE(again.all[2] == ignored);
  EXPECT_TRUE(again.dropped == std::vector{outdated});
}

}  // namespace
}  // namespace logquake::scenario::service_test::cases_test
