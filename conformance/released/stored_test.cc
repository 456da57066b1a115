// What commit 426d5e3 stored opens whole: its program wrote the folder `stored`, and answered the
// commands below about it; today's answers them too, with every field that was there.
#include <gtest/gtest.h>

#include <algorithm>
#include <filesystem>
#include <nlohmann/json.hpp>
#include <ostream>
#include <string>
#include <vector>

#include "commands/cli/command_line_testing.h"
#include "scenarios/kits/services_kit.h"
#include "scenarios/platform/kafka_kit.h"
#include "scenarios/zookeeper/zookeeper_kit.h"
#include "sim/base/format.h"

namespace logquake::scenario {
namespace {

namespace fs = std::filesystem;
using Json = nlohmann::json;
using Words = std::vector<std::string>;

struct Question {
  std::string answer;  // the file in stored/answers that holds what it said then
  Words words;
  int code = 0;
  Words same = {};  // fields whose values are the same
};

// Names the test by what is asked.
void PrintTo(const Question& question, std::ostream* out) {
  for (const auto& word : question.words)
    *out << (&word == question.words.data() ? "" : " ") << word;
}

Catalog program_catalog() {
  Catalog catalog;
  catalog.add(gossip_kit()).add(kafka_kit()).add(zookeeper_kit()).add(services_kit());
  add_library_folders(catalog, LOGQUAKE_SOURCE_DIR + "/scenarios/library");
  return catalog;
}

const Json* named(const Json& list, const Json& name) {
  const auto found = std::find_if(list.begin(), list.end(), [&name](const Json& each) {
    return each.is_object() && each.value("name", Json()) == name;
  });
  return found == list.end() ? nullptr : &*found;
}

/// Adds what `then` has and `now` lacks: "violations.0.clause". Of lists those elements must be
/// there that have a name or are one (sentences may change); of others the first tells which fields
/// they have.
void find_missing(const Json& then, const Json& now, const std::string& path, Words& missing) {
  if (then.is_object() && now.is_object()) {
    for (const auto& [key, value] : then.items()) {
      const auto inner = path + (path.empty() ? "" : ".") + key;
      if (now.contains(key)) {
        find_missing(value, now[key], inner, missing);
      } else {
        missing.push_back(inner);
      }
    }
  } else if (then.is_array() && now.is_array()) {
    for (const auto& each : then) {
      if (each.is_object() && each.contains("name")) {
        const auto inner = format("{}.{}", path, each["name"].get<std::string>());
        if (const auto* found = named(now, each["name"]); found != nullptr) {
          find_missing(each, *found, inner, missing);
        } else {
          missing.push_back(inner);
        }
      } else if (each.is_string()) {
        const auto text = each.get<std::string>();
        const bool is_there = std::find(now.begin(), now.end(), each) != now.end();
        if (!is_there && text.find(' ') == std::string::npos)
          missing.push_back(format("{}.{}", path, text));
      } else if (each.is_object() && !now.empty()) {
        find_missing(each, now.front(), path + ".0", missing);
        return;
      }
    }
  } else if (then.type_name() != std::string_view(now.type_name())) {
    missing.push_back(format("{}: {} was {}", path, now.type_name(), then.type_name()));
  }
}

class Stored : public testing::CommandLineTest {
 protected:
  Stored() : CommandLineTest(program_catalog()) {
    fs::copy(LOGQUAKE_SOURCE_DIR + "/conformance/released/stored", folder_,
             fs::copy_options::recursive);
  }
};

/// The answers whose file begins so: what comes behind it, and the text.
std::vector<std::pair<std::string, Json>> answers_about(const std::string& beginning) {
  std::vector<std::pair<std::string, Json>> answers;
  for (const auto& entry : fs::directory_iterator("answers")) {
    const auto name = entry.path().stem().string();
    if (!name.starts_with(beginning)) continue;
    answers.emplace_back(name.substr(beginning.size()),
                         Json::parse(testing::content_of(entry.path())));
  }
  EXPECT_FALSE(answers.empty()) << beginning;
  return answers;
}

Words missing_from(const std::string& now, const Json& then) {
  Words missing;
  find_missing(then, Json::parse(now, nullptr, false), "", missing);
  return missing;
}

TEST_F(Stored, NamesOfScenariosAreKnown) {
  for (const auto& [what, then] : answers_about("list-"))
    EXPECT_EQ(missing_from(ask({"list", what, "--format", "json"}).out, then), Words{}) << what;
}

TEST_F(Stored, SchemasHaveTheirFields) {
  for (const auto& [what, then] : answers_about("schema-"))
    EXPECT_EQ(missing_from(ask({"schema", what}).out, then), Words{}) << what;
}

TEST_F(Stored, CommandsTakeTheirFlags) {
  const auto commands = Json::parse(testing::content_of("answers/flags.json"));
  for (const auto& [command, flags] : commands.items()) {
    const auto help = ask({command, "--help"}).out;
    for (const auto& flag : flags)
      EXPECT_NE(help.find("\n  " + flag.get<std::string>() + " "), std::string::npos)
          << command << flag;
  }
}

TEST_F(Stored, RunsComeBackByTheirNames) {
  for (const auto& [what, then] : answers_about("name-")) {
    const auto name = then.at("name").get<std::string>();
    const auto now = ask({"replay", name, "--out", "r", "--format", "json"});
    EXPECT_EQ(now.code, 0) << name << now.err;
    EXPECT_EQ(missing_from(now.out, then), Words{}) << name;
  }
}

TEST_F(Stored, AHuntGoesOnWhereItWasInterrupted) {
  const auto lines = [] {
    const auto text = testing::content_of("begun/hunt.jsonl");
    return std::count(text.begin(), text.end(), '\n');
  };
  const auto then = lines() - 1;
  ASSERT_GT(then, 0);

  const auto answer = ask({"hunt", "--resume", "begun", "--jobs", "1", "--format", "json"});

  ASSERT_EQ(answer.code, 1) << "what was found stays found" << answer.err;
  const auto report = Json::parse(answer.out);
  EXPECT_FALSE(report.at("interrupted"));
  EXPECT_EQ(report.at("runs"), 30);
  EXPECT_EQ(lines() - 1, 30);
  EXPECT_NE(answer.err.find(format("keeping {} runs recorded by another build", then)),
            std::string::npos)
      << answer.err;
}

// The clients' connections have been corrected since, so the fingerprint is another one.
TEST_F(Stored, JournalReplaysItsInputAndNamesItsFingerprint) {
  const auto answer = ask({"replay", "session", "--out", "r", "--format", "json"});

  ASSERT_EQ(answer.code, 0) << answer.err;
  const auto copied = Json::parse(answer.out).at("flows").at(0);
  EXPECT_EQ(copied.at("to"), "topic db_users");
  EXPECT_EQ(copied.at("delivered"), 1);
  EXPECT_NE(answer.err.find("changed from 31bcf97c50a94f7b"), std::string::npos) << answer.err;
}

// From commit 3e1f56d.
TEST_F(Stored, AdviceKeepsItsFieldsAndItsExampleShowsTheLoss) {
  const auto then = Json::parse(testing::content_of("advice/advice.json"));
  const auto seed = then.at("fixes").at(0).at("example").at("seed").dump();
  const auto example =
      ask({"run", "advice/example-1.toml", "--seed", seed, "--forbid", "loss", "--out", "r"});
  EXPECT_EQ(example.code, 1) << example.err;

  const auto now = ask({"advise", LOGQUAKE_SOURCE_DIR + "/examples/mistakes/acks.toml", "--seeds",
                        "1..6", "--format", "json", "--out", "advice"});

  EXPECT_EQ(now.code, 0) << now.err;
  EXPECT_EQ(missing_from(now.out, then), Words{});
}

TEST_F(Stored, LessonProgressIsVerified) {
  const auto answer = ask({"lesson", "verify", "student/progress.toml"});

  EXPECT_EQ(answer.code, 0) << answer.out << answer.err;
  EXPECT_NE(answer.out.find(" x "), std::string::npos) << answer.out;
}

TEST_F(Stored, ALessonThatHasChangedKeepsItsRunNamesAndCopies) {
  const auto replayed = ask({"replay",
                             "lq1:12-slow-hands,7d5a8368a81cad0d,seed=1,strategy=fifo,set=workload."
                             "1.properties/max.poll.interval.ms=41000"});
  std::filesystem::create_directories("lessons");
  std::filesystem::copy_file(LOGQUAKE_SOURCE_DIR + "/scenarios/lessons/earlier/12-slow-hands.toml",
                             "lessons/12-slow-hands.toml");
  const auto checked = ask({"lesson", "12", "--check", "--lang", "en"});
  const auto earlier =
      ask({"run", "lessons/12-slow-hands.toml", "--strategy", "fifo", "--set", "defaults=0.6",
           "--set", "workload.1.properties/max.poll.interval.ms=41000", "--format", "json"});

  EXPECT_NE(replayed.out.find(Json::parse(earlier.out).at("fingerprint").get<std::string>()),
            std::string::npos)
      << replayed.out << replayed.err;
  EXPECT_TRUE(checked.out.starts_with("Nothing has changed yet")) << checked.out << checked.err;
}

class StoredThing : public Stored, public ::testing::WithParamInterface<Question> {};

TEST_P(StoredThing, OpensWhole) {
  const auto& question = GetParam();
  const auto then = Json::parse(testing::content_of("answers/" + question.answer + ".json"));

  auto words = question.words;
  if (words.front() == "run") {  // a scenario keeps its verdict with the line of the changelog
    EXPECT_LE(ask(words).code, 2);
    write(words[1], "defaults = \"0.6\"\n" + testing::content_of(words[1]));
  }
  words.insert(words.end(), {"--format", "json"});
  const auto answer = ask(words);

  EXPECT_EQ(answer.code, question.code) << answer.err;
  const auto now = Json::parse(answer.out, nullptr, false);
  ASSERT_FALSE(now.is_discarded()) << answer.out << answer.err;
  Words missing;
  find_missing(then, now, "", missing);
  EXPECT_EQ(missing, Words{});
  for (const auto& field : question.same) EXPECT_EQ(now.at(field), then.at(field)) << field;
}

const Words stored_fields{"verdict", "fingerprint", "name", "content_hash", "events", "facts"};
const Words asked_fields{"name", "content_hash", "seed", "strategy"};

// Models were corrected since, so that runs have another fingerprint, and some end otherwise.
const std::vector<Question> questions{
    {"../passed/result", {"report", "passed"}, 0, stored_fields},
    {"../failed/result", {"report", "failed"}, 0, stored_fields},
    {"../crashed/result", {"report", "crashed"}, 0, stored_fields},
    {"../shrunk/result", {"report", "shrunk"}, 0, stored_fields},
    {"../hunt/hunt", {"report", "hunt"}, 0, {"runs", "violated", "fingerprint"}},
    {"../hunt/hunt",
     {"merge", "hunt", "--out", "m"},
     1,
     {"logquake", "runs", "violated", "fingerprint"}},
    {"../passed/result", {"replay", "passed", "--out", "r"}, 0, asked_fields},
    {"../failed/result", {"replay", "failed", "--out", "r"}, 1, asked_fields},
    {"../shrunk/result", {"replay", "shrunk", "--out", "r"}, 1, asked_fields},
    {"replay-hunt", {"replay", "hunt", "--out", "r"}, 1, asked_fields},
    // These five are from commit 3e1f56d.
    {"../varied/hunt", {"report", "varied"}, 0, {"runs", "violated", "fingerprint"}},
    {"../guided/hunt", {"report", "guided"}, 0, {"runs", "violated", "fingerprint"}},
    {"../branched/result", {"replay", "branched", "--out", "r"}, 0, asked_fields},
    {"../programmed/result", {"report", "programmed"}, 0, stored_fields},
    {"../programmed/result", {"replay", "programmed", "--out", "r"}, 0, stored_fields},
    {"around", {"replay", "passed", "--around", "100"}},
    {"diff", {"diff", "passed", "failed"}, 1},
    {"shrink", {"shrink", "hunt", "--jobs", "1", "--out", "s"}, 0, {"checker", "clause"}},
    {"report-regressions", {"regressions", "regressions", "--jobs", "1"}},
    // A sink was accused by a rule for consumers; what is left proves too little.
    {"run-pipeline", {"run", "./pipeline.toml", "--out", "r"}, 2, asked_fields},
    {"run-ensemble", {"run", "./ensemble.toml", "--out", "r"}, 0, asked_fields},
    // Rumours that went with a damaged disk were called forgotten.
    {"run-weather", {"run", "./weather.toml", "--out", "r"}, 0, asked_fields},
};

INSTANTIATE_TEST_SUITE_P(Released, StoredThing, ::testing::ValuesIn(questions));

}  // namespace
}  // namespace logquake::scenario
