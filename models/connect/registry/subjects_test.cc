#include "models/connect/registry/subjects.h"

#include <gtest/gtest.h>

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

}  // namespace
}  // namespace logquake::connect
