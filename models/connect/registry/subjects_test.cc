#include "models/connect/registry/subjects.h"

#include <gtest/gtest.h>

#include "sim/base/format.h"
#include "sim/simulation.h"

namespace logquake::connect {
namespace {

HttpResponse post_fields(Subjects& subjects, const std::string& fields,
                         const std::string& subject = "s") {
  const auto schema = R"({"type":"record","name":"r","fields":[)" + fields + "]}";
  return subjects.answer({"POST", "/subjects/" + subject + "/versions",
                          to_json_text(Json::Object{{"schema", schema}})});
}

const std::string whole_id = R"({"name":"id","type":"int"})";

TEST(Subjects, GiveOneIdToOneSchema) {  // C-CNV-14
  Subjects subjects;

  EXPECT_EQ(post_fields(subjects, whole_id).body, R"({"id":1})");
  EXPECT_EQ(post_fields(subjects, whole_id).body, R"({"id":1})");
  EXPECT_EQ(post_fields(subjects, whole_id, "t").body, R"({"id":1})");

  EXPECT_EQ(subjects.answer({"GET", "/subjects", ""}).body, R"(["s","t"])");
  EXPECT_EQ(subjects.answer({"GET", "/subjects/s/versions", ""}).body, "[1]");
  EXPECT_EQ(subjects.answer({"GET", "/schemas/ids/2", ""}).status, 404);
  EXPECT_EQ(post_fields(subjects, R"({"name":"id","type":"number"})").status, 422);
}

TEST(Subjects, TakeAChangeAsTheirCompatibilitySays) {  // C-CNV-14
  const auto statuses_of = [](const std::string& fields) {
    std::string statuses;
    for (const std::string level : {"BACKWARD", "FORWARD", "FULL", "NONE"}) {
      Subjects subjects;
      subjects.answer({"PUT", "/config", R"({"compatibility":")" + level + "\"}"});
      post_fields(subjects, whole_id);
      statuses += std::to_string(post_fields(subjects, fields).status) + " ";
    }
    return statuses;
  };

  EXPECT_EQ(statuses_of(whole_id + R"(,{"name":"a","type":"int"})"), "409 200 409 200 ");
  EXPECT_EQ(statuses_of(whole_id + R"(,{"name":"a","type":"int","default":0})"),
            "200 200 200 200 ");
  EXPECT_EQ(statuses_of(""), "200 409 409 200 ");
  EXPECT_EQ(statuses_of(R"({"name":"id","type":"long"})"), "200 409 409 200 ");
  EXPECT_EQ(statuses_of(R"({"name":"id","type":["null","int"]})"), "200 409 409 200 ");
  EXPECT_EQ(statuses_of(R"({"name":"id","type":"string"})"), "409 409 409 200 ");
}

TEST(Subjects, LookUpAndTestWithoutRegistering) {  // C-CNV-14
  Subjects subjects;
  const std::string number = R"({"schema":"\"int\""})";
  const std::string text = R"({"schema":"\"string\""})";
  subjects.answer({"POST", "/subjects/a%20b/versions", number});

  EXPECT_EQ(
      subjects
          .answer({"POST", "/subjects/a%20b?deleted=false", R"({"schema":"{\"type\":\"int\"}"})"})
          .body,
      R"({"subject":"a b","version":1,"id":1,"schema":"\"int\""})");
  EXPECT_EQ(subjects.answer({"POST", "/subjects/a%20b", text}).status, 404);
  EXPECT_EQ(subjects.answer({"POST", "/compatibility/subjects/a%20b/versions/latest", text}).body,
            R"({"is_compatible":false})");
  EXPECT_EQ(subjects.answer({"POST", "/compatibility/subjects/a%20b/versions", number}).body,
            R"({"is_compatible":true})");
  EXPECT_EQ(subjects.answer({"GET", "/schemas/ids/1/subjects", ""}).body, R"(["a b"])");
  EXPECT_EQ(subjects.answer({"GET", "/schemas/ids/2", ""}).status, 404);
}

TEST(Subjects, KeepTheNumbersOfSoftlyDeletedVersions) {
  Subjects subjects;
  post_fields(subjects, whole_id);

  EXPECT_EQ(subjects.answer({"DELETE", "/subjects/s?permanent=true", ""}).status, 404);
  EXPECT_EQ(subjects.answer({"DELETE", "/subjects/s/versions/1", ""}).body, "1");
  EXPECT_EQ(post_fields(subjects, R"({"name":"id","type":"string"})").status, 200);
  EXPECT_EQ(subjects.answer({"DELETE", "/subjects/s", ""}).body, "[2]");
  EXPECT_EQ(subjects.answer({"DELETE", "/subjects/s?permanent=true", ""}).body, "[1,2]");
}

TEST(Subjects, HandleTheDeepestSchemasOnATasksStack) {
  const auto nested = [](const char* innermost) {
    std::string type = innermost;
    for (int level = 0; level < 60; ++level)
      type = format(R"({{"type":"array","items":{}}})", type);
    return format(R"({{"name":"a","type":{}}})", type);
  };
  std::vector<int> statuses;
  sim::Simulation simulation;
  simulation.add_node("registry", [&](sim::Node&) {
    Subjects subjects;
    for (const char* type : {"\"int\"", "\"long\""})
      statuses.push_back(post_fields(subjects, nested(type)).status);
  });

  simulation.run_until([&] { return statuses.size() == 2; }, 1s);

  EXPECT_EQ(statuses, (std::vector{200, 422}));
}

}  // namespace
}  // namespace logquake::connect
