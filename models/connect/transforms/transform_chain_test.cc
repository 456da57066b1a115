#include "models/connect/transforms/transform_chain.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <fstream>
#include <sstream>

#include "models/connect/data/json_converter.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::connect::transform_chain_test {
namespace {

std::vector<std::string> split(std::string text, const std::string& between) {
  std::vector<std::string> parts;
  for (auto at = text.find(between); at != std::string::npos; at = text.find(between)) {
    parts.push_back(text.substr(0, at));
    text.erase(0, at + between.size());
  }
  if (!text.empty()) parts.push_back(text);
  return parts;
}

/// A chain as testdata/transforms.txt writes it, as a connector's settings.
Properties settings_of(const std::string& chain) {
  const std::string package = "org.apache.kafka.connect.transforms.";
  Properties settings;
  std::vector<std::string> aliases;
  for (const auto& link : split(chain, " | ")) {
    const auto blank = std::min(link.find(' '), link.size());
    const auto name = link.substr(0, blank);
    auto prefix = format("transforms.t{}.", aliases.size());
    if (name.starts_with("if") || name.starts_with("unless")) {
      settings[prefix + "predicate"] = settings["predicates"] = "p";
      settings[prefix + "negate"] = name.starts_with("if") ? "false" : "true";
      prefix = "predicates.p.";
      settings[prefix + "type"] = name.substr(name.starts_with("if") ? 2 : 6);
    } else {
      settings[prefix + "type"] = package + name;
      aliases.push_back(format("t{}", aliases.size()));
    }
    for (const auto& setting : split(link.substr(std::min(blank + 1, link.size())), " ; "))
      settings[prefix + setting.substr(0, setting.find('='))] =
          setting.substr(setting.find('=') + 1);
  }
  settings["transforms"] = joined(aliases);
  return settings;
}

SchemaAndValue read(const std::string& text) {
  return text == "null" ? SchemaAndValue{} : JsonConverter().to_connect(text).value();
}

Value sorted(const Value& value) {
  if (value.entries() == nullptr) return value;
  Entries entries = *value.entries();
  for (auto& entry : entries) entry.second = sorted(entry.second);
  std::ranges::sort(entries, {}, [](const auto& entry) { return *entry.first.text(); });
  return entries;
}

std::vector<std::string> parts_of(const ConnectRecord& record) {
  const auto text = [](const SchemaAndValue& data) {
    const auto written = JsonConverter().from_connect(data.schema, sorted(data.value));
    return written ? written->value_or("null") : to_string(written.error());
  };
  std::vector<std::string> headers;
  for (const auto& [key, value] : record.headers)
    headers.push_back(key + "=" + value.value_or("null"));
  return {"topic " + record.topic, "key " + text(record.key), "value " + text(record.value),
          "headers " + list_text(headers)};
}

std::string outcome(const std::string& links, const ConnectRecord& before) {
  const auto chain = TransformChain::of(settings_of(links));
  if (!chain) return chain.error().message;
  ConnectRecord record = before;
  if (const auto stop = chain->apply(record))
    return stop->error ? to_string(*stop->error) : "dropped";
  auto changed = parts_of(record);
  for (const auto& part : parts_of(before)) std::erase(changed, part);
  return changed.empty() ? "same" : joined(changed, " ");
}

TEST(TransformChain, DoesWhatKafkasOwnClassesDid) {  // C-SMT-1, C-SMT-2, C-SMT-3, C-SMT-5, C-SMT-6
  const std::string folder = LOGQUAKE_SOURCE_DIR + "/models/connect/testdata/";
  std::map<std::string, ConnectRecord> records;
  std::ifstream questions(folder + "transforms.txt");
  for (std::string line; std::getline(questions, line);) {
    std::istringstream words(line);
    std::string mark;
    std::string name;
    std::string topic;
    std::string key;
    std::string value;
    words >> mark >> name >> topic >> key >> std::ws;
    std::getline(words, value);
    if (mark == "record")
      records[name] = {topic, 2, 7, 1'720'064'038'123, read(key), read(value), {{"seen", "yes"}}};
  }

  std::ifstream answers(folder + "transforms.answers");
  std::string chain;
  int cases = 0;
  for (std::string line; std::getline(answers, line);) {
    if (line.starts_with("> ")) {
      chain = line.substr(2);
      continue;
    }
    const auto name = line.substr(0, line.find(':'));
    EXPECT_EQ(name + ": " + outcome(chain, records.at(name)), line) << chain;
    ++cases;
  }
  EXPECT_GT(cases, 600);
}

TEST(TransformChain, KnowsThatASourcesRecordsHaveNoOffsetAndNoTimeStamp) {
  const ConnectRecord record{.topic = "t", .value = read(R"({"schema":null,"payload":{"a":1}})")};

  EXPECT_TRUE(outcome("InsertField$Value offset.field=o", record).ends_with("source.SourceRecord"));
  EXPECT_TRUE(outcome("TimestampRouter", record).ends_with("Timestamp missing on record of t"));
}

TEST(TransformChain, ForeseesWhereATopicsRecordsGo) {
  const auto course = [](const std::string& links, const std::string& topic) {
    return TransformChain::of(settings_of(links)).value().course_of(topic);
  };
  const std::string guarded =
      "ifTopicNameMatches pattern=a | Filter | RegexRouter regex=.+ ; replacement=x$0";

  EXPECT_EQ(course(guarded, "b").topic, "xb");
  EXPECT_EQ(course(guarded, "b").aliases, std::vector<std::string>{"t1"});
  EXPECT_EQ(course(guarded, "a").topic, std::nullopt);
  EXPECT_TRUE(course(guarded, "a").is_certain);
  EXPECT_FALSE(course("TimestampRouter", "a").is_certain);
  EXPECT_FALSE(course("ifHasHeaderKey name=h | Filter", "a").is_certain);
}

TEST(TransformChain, SuggestsTheClassThatWasMeant) {
  const auto problems = transform_problems(settings_of("RegexRoutr"));

  ASSERT_EQ(problems.size(), 1U);
  EXPECT_EQ(problems.front().expected, "org.apache.kafka.connect.transforms.RegexRouter");
}

TEST(TransformChain, RefusesByNameWhatIsNotModelled) {
  const Properties zones{{"transforms", "z"},
                         {"transforms.z.type", "io.debezium.transforms.TimezoneConverter"}};

  EXPECT_TRUE(transform_problems(zones).at(0).is_limit);
  EXPECT_TRUE(transform_problems(settings_of("TimestampRouter timestamp.format=W")).at(0).is_limit);
}

}  // namespace
}  // namespace logquake::connect::transform_chain_test
