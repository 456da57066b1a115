#include "models/connect/data/debezium_version.h"

#include <gtest/gtest.h>

#include <fstream>
#include <iterator>
#include <sstream>

#include "models/connect/data/json_converter.h"
#include "models/connect/transforms/transform_chain.h"
#include "sim/base/format.h"

namespace logquake::connect::debezium_version_test {
namespace {

using Words = std::vector<std::string>;

Words words_of(const std::string& line) {
  std::istringstream in(line);
  return {std::istream_iterator<std::string>(in), {}};
}

std::string written(const SchemaAndValue& data) {
  return JsonConverter({.schemas_enable = false, .replace_null_with_default = false})
      .from_connect(data.schema, data.value)
      .value()
      .value_or("tombstone");
}

/// testdata/releases.txt, answered by the models.
struct Questions {
  Words releases;
  Properties texts;  // the schemas and events

  explicit Questions(const std::string& path) {
    std::ifstream file(path);
    for (std::string line; std::getline(file, line);) {
      const auto words = words_of(line);
      if (line.starts_with("releases")) releases.assign(words.begin() + 1, words.end());
      if (line.starts_with("schema") || line.starts_with("event")) texts[words[1]] = words[2];
    }
  }

  SchemaAndValue read(const char* schema, const std::string& payload) const {
    if (payload == "null") return {};
    return JsonConverter({.replace_null_with_default = false})
        .to_connect(format(R"({{"schema":{},"payload":{}}})", texts.at(schema), payload))
        .value();
  }

  std::string answer(const Words& question, const std::string& subject,
                     const std::string& release) const {
    if (question[0] == "snapshot.mode") {
      const auto source =
          with_debezium({{"connector.class", question[1]}, {"snapshot.mode", subject}}, release);
      return version_problems(source).empty() ? "accepted" : "refused";
    }
    Properties sink{{"transforms", "t"},
                    {"transforms.t.type", "io.debezium.transforms." + question[1]}};
    for (const auto& word : Words(question.begin() + 2, question.end()))
      sink["transforms.t." + word.substr(0, word.find('='))] = word.substr(word.find('=') + 1);
    sink = with_debezium(sink, release);
    const auto chain = TransformChain::of(sink);
    if (!chain || !version_problems(sink).empty()) return "refused";
    ConnectRecord record{.topic = "s.d.t",
                         .key = read("key", R"({"id":1})"),
                         .value = read("value", texts.at(subject))};
    const auto before = written(record.value);
    if (const auto stop = chain->apply(record)) return stop->error ? "fails" : "dropped";
    auto text = written(record.value);
    if (!record.value.value.is_null() && text == before) text = "same";
    for (const auto& [name, value] : record.headers)
      text += format(" {}={}", name, value.value_or("null"));
    return format("{} {} {}", record.topic, written(record.key), text);
  }
};

TEST(DebeziumVersion, DoesWhatEachReleaseDid) {  // C-SMT-4, C-SMT-8
  const std::string path = LOGQUAKE_SOURCE_DIR + "/models/connect/testdata/releases";
  const Questions questions(path + ".txt");
  std::map<std::string, std::map<std::string, Properties>>
      real;  // by question, release and subject
  std::ifstream file(path + ".answers");
  for (std::string line, question; std::getline(file, line);) {
    if (line.starts_with("> ")) {
      question = line.substr(2);
      continue;
    }
    const auto since = words_of(line.substr(0, line.find(':')));
    for (const auto& release : questions.releases) {
      if (parse_debezium_version(release) >= parse_debezium_version(since[1]))
        real[question][release][since[0]] = line.substr(line.find(':') + 2);
    }
  }

  int cases = 0;
  for (const auto& [question, releases] : real) {
    for (const auto& [release, answers] : releases) {
      // Before 3.1 an unknown mode fails the task at its first row. The model refuses it at once.
      const bool is_useless = setting_in(answers, "insert") == "fails";
      for (const auto& [subject, answer] : answers) {
        EXPECT_EQ(questions.answer(words_of(question), subject, release),
                  is_useless ? "refused" : answer)
            << question << ": " << subject << " on " << release;
        ++cases;
      }
    }
  }
  EXPECT_GT(cases, 1000);
}

TEST(DebeziumVersion, IsNotThatOfAnotherVendorsConnector) {
  const Properties sink{{"connector.class", "io.confluent.connect.jdbc.JdbcSinkConnector"},
                        {"connector.plugin.version", "10.8.0"},
                        {"transforms", "t"},
                        {"transforms.t.type", "io.debezium.transforms.ExtractNewRecordState"}};

  EXPECT_EQ(nearest_delete_mode(sink, "transforms.t."), "drop");
  EXPECT_EQ(nearest_delete_mode(with_debezium(sink, "3.2"), "transforms.t."), "tombstone");
  EXPECT_EQ(without_debezium_version(with_debezium(sink, "3.2")), sink);
}

}  // namespace
}  // namespace logquake::connect::debezium_version_test
