#include "app/service_test/samples/samples.h"

#include <gtest/gtest.h>

#include <fstream>

#include "scenarios/kafka/workloads/avro_values.h"
#include "sim/testing/scratch_folder.h"

namespace logquake::scenario::service_test::samples_test {
namespace {

Result<std::vector<Sample>> read_argument(
    const std::string& text, UnknownVariables unknown = UnknownVariables::are_invented) {
  return samples_in_argument({text}, unknown);
}

/// One line for each sample, with all headers but JSON's content type.
std::string shown(const std::vector<Sample>& all) {
  std::string text = "\n";
  for (const auto& sample : all) {
    text += sample.is_request() ? sample.method + " " + sample.host + ":" +
                                      std::to_string(sample.port) + sample.path
                                : "<" + sample.topic + ">" + sample.key;
    for (const auto& [name, value] : sample.headers) {
      if (value != "application/json") text += " [" + value + "]";
    }
    auto body = sample.body;
    std::erase_if(body, [](char c) { return c == '\n' || c == '\r'; });
    text += (body.empty() ? "" : " ") + body + "\n";
  }
  return text;
}

FoundSamples found_in(const std::map<std::string, std::string>& files) {
  const sim::testing::ScratchFolder folder("samples");
  for (const auto& [name, text] : files) {
    const auto path = (folder.path() / "project" / name).lexically_normal();
    std::filesystem::create_directories(path.parent_path());
    std::ofstream(path) << text;
  }
  return samples_in_project(folder / "project");
}

std::string in_project(const std::map<std::string, std::string>& files) {
  const auto found = found_in(files);
  auto text = shown(found.samples);
  for (const auto& reason : found.skipped) text += reason + "\n";
  return text;
}

std::string in_argument(const std::string& text) {
  const auto found = read_argument(text);
  return found ? shown(*found) : found.error().message;
}

TEST(Samples, ReadsCurlInEveryShell) {
  for (const auto* command :
       {"\xEF\xBB\xBF$ curl -sXPOST \\ \r\n> http://api:80/a -d '{\"a\":1}' | jq .",
        "C:\\> curl.exe api:80/a ^\n -d \"{\"\"a\"\":1}\"",
        "curl --url api:80/a `\n --json '{\\\"a\\\":1}'",
        "curl api:80/a --data-raw $'{\\n\"a\":1}' 2>&1",
        "N=1\ncurl api:80/a -d @- <<EOF\n{\"a\":$N}\nEOF",
        "B=$(cat <<'EOF'\n{\"a\":1}\nEOF\n)\ncurl api:80/a -d \"$B\"",
        "URL=${URL:-api:80}\nR=$(curl -o out/x \"$URL/a\" -d \"{\\\"a\\\":$i}\")",
        "echo '{\"a\":1}' | curl api:80/a --data-binary @-",
        "Use curl if it's there: `curl api:80/a -d '{\"a\":1}'`\nDone."})
    EXPECT_EQ(in_argument(command), "\nPOST api:80/a {\"a\":1}\n") << command;
  EXPECT_EQ(read_argument("curl api/a -d {}")->at(0).headers.at("content-type"),
            "application/json");
}

TEST(Samples, KeepsOnlyInputsOfTheProject) {
  const std::string script = R"(curl api/orders
curl -G api/orders --data-urlencode 'q=a b' -u a:b -b s=1
curl api/send/<id>/:n/{m}/ORDER_ID -H 'Authorization: Bearer <token>'
curl api/a -d @a.json -H 'Authorization: Bearer fixed-key'
curl api/a -d '{ "a": 1 }'
curl api/b -d @missing.json
curl api/c -d @../outside.json
curl localhost:8083/connectors -d @missing.json
curl localhost:8081/subjects/a/versions -d {}
curl https://example.com/a -d {}
curl api/login -d u=a -d p=b
)";

  EXPECT_EQ(in_project({{"try.sh", script},
                        {"a.json", R"({"a":1})"},
                        {"../outside.json", "{}"},
                        {"Makefile", "PORT ?= 81\nx:\n\t@curl -X PUT 'api:$(PORT)/m'\n"},
                        {"node_modules/README.md", "curl api/n -d {}"}}),
            R"(
POST api:0/login [application/x-www-form-urlencoded] u=a&p=b
PUT api:81/m
GET api:0/orders?q=a%20b [Basic YTpi] [s=1]
GET api:0/send/1/1/1/1 [Bearer {token}]
POST api:0/a [Bearer fixed-key] {"a":1}
try.sh:6: curl reads missing.json, which does not exist
try.sh:7: curl reads ../outside.json, which is outside the project
)");
}

TEST(Samples, ReadsProseAndRecordsButNoResponses) {
  const std::string readme = R"(## **POST** `/orders`
```json
{"a":1,// why
}
```
Response:
{"b":2}
## GET /orders
{"c":3}
## Events
{"d":4}
echo 'k:{"e":5}' | kcat -P -t one -K:
docker exec kafka bash -c "echo six | kafka-console-producer.sh --topic two"
kafka-console-producer --topic three
>seven
)";

  EXPECT_EQ(in_project({{"README.md", readme},
                        {"examples/a.json", R"([{"f":8}])"},
                        {"examples/response.json", R"({"g":9})"}}),
            R"(
POST :0/orders {"a":1}
<> {"d":4}
<one>k {"e":5}
<two> six
<three> seven
<> {"f":8}
)");
}

TEST(Samples, ReadsHttpFilesPostmanAndAvro) {
  const std::string http =
      "@port = 80\n@base = http://api:{{port}}\nPOST {{base}}/a HTTP/1.1\n"
      "Authorization: Bearer {{login.response.body.t}}\n\n{\"a\":{{n}}}\n> {% x %}\n###\nPUT "
      "{{other}}/b\n";
  const std::string postman =
      R"({"info":{},"auth":{"type":"bearer"},"variable":[{"key":"u","value":"api:81"}],
    "item":[{"item":[{"request":{"method":"POST","body":{"mode":"raw","raw":"{}"},
    "url":{"raw":"{{u}}/c/:id","variable":[{"key":"id","value":"7"}]}}}]}]})";
  const std::string avro = R"({"type":"record","name":"A","fields":[
    {"name":"email","type":["null","string"]},{"name":"next","type":["null","A"]}]})";

  EXPECT_EQ(in_project({{"a.http", http}, {"b.json", postman}, {"c.avsc", avro}}), R"(
POST api:80/a [Bearer {token}] {"a":1}
PUT :0/b
POST api:81/c/7 [Bearer {token}] {}
<> {"email":"alice@example.com","next":null}
)");
  EXPECT_NE(read_argument("users=" + avro)->at(0).avro_schema, "");
}

TEST(Samples, TakesOnlyTheExamplesThatOpenApiStates) {
  const std::string document = R"(openapi: 3.1.0
servers: [{url: 'https://example.com/v1/'}]
paths:
  /orders/{id}/cancel:
    post: {parameters: [{in: path, name: id, schema: {type: integer}}]}
  /orders/{id}:
    parameters: [{in: path, name: id, example: 7}, {in: query, name: n, required: true, schema: {example: 5}}]
    put:
      security: [{main: []}]
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/Order'}}}}
  /token:
    post:
      requestBody:
        content:
          application/x-www-form-urlencoded: {schema: {required: [password], properties: {username: {example: kim}, password: {}}}}
  /register:
    post: {requestBody: {content: {application/json: {example: {email: a@b.de, password: x}}}}}
components:
  securitySchemes: {main: {type: http, scheme: bearer}}
  schemas:
    Order:
      properties:
        made: {readOnly: true, example: 1}
        fails: {type: boolean}
        units: {type: integer, example: '2'}
        tags: {items: {example: b}}
)";

  EXPECT_EQ(shown(samples_in_openapi(document, "api")), R"(
POST :0/v1/register {"email":"a@b.de","password":"x"}
PUT :0/v1/orders/7?n=5 [Bearer {token}] {"units":2,"tags":["b"]}
)");
}

TEST(Samples, ReadsSwaggerAndNoOtherDocument) {
  const std::string document =
      R"({"swagger":"2.0","basePath":"/api","paths":{"/a":{"post":{"parameters":[
    {"in":"body","name":"b","schema":{"properties":{"a":{"type":"string","example":"sam"}}}}]}}}})";

  EXPECT_EQ(shown(samples_in_openapi(document, "api")), "\nPOST :0/api/a {\"a\":\"sam\"}\n");
  EXPECT_TRUE(samples_in_openapi("<html>Not found</html>", "api").empty());
}

TEST(Samples, TakesRecordsAndExplainsBadArguments) {
  EXPECT_EQ(in_argument("orders=a=b"), "\n<orders> a=b\n");
  EXPECT_EQ(in_argument("curl api/a \"$@\""),
            "--sample:1: curl takes its options from a shell function");
  EXPECT_EQ(in_argument("{\"a\":1}"), "\n<> {\"a\":1}\n");
  EXPECT_EQ(in_argument("orders=none.json"), "--sample reads none.json, which does not exist");
  EXPECT_EQ(in_argument("curl -d '{"), "--sample:1: curl has an unclosed quote");
  EXPECT_TRUE(in_argument("{\"a\":").starts_with("--sample: invalid JSON: line 1"));
  EXPECT_TRUE(read_argument("").is(ErrorCode::invalid_argument));
}

/// What each sample hands on, and its notes.
std::string remarks_of(const std::vector<Sample>& all) {
  std::string text;
  for (const auto& sample : all) {
    for (const auto& [name, source] : sample.values) text += name + "=" + source + ";";
    for (const auto& note : sample.notes) text += note + ";";
    text += "|";
  }
  return text;
}

TEST(Samples, ReadsWhatBrowsersCopy) {
  const auto* expected = "\nPOST api:80/a {\"a\":\"$b!\"}\n";
  EXPECT_EQ(in_argument(R"(curl ^"http://api:80/a^" ^
  --data-raw ^"^{^\^"a^\^":^\^"^$b^!^\^"^}^")"),
            expected);
  EXPECT_EQ(in_argument(R"(curl "http://api:80/a" ^
  --data-raw ^"^{^\^"a^\^":^\^"^$b^!^\^"^}^")"),
            expected);
  EXPECT_EQ(in_argument(R"(curl api:80/a --data-raw $'{"a":"$b\041"}')"), expected);
  EXPECT_EQ(in_project({{"a.sh", "curl api/a -d {} -H @h.txt"}, {"h.txt", "X-A: 1\nX-B: 2\n"}}),
            "\nPOST api:0/a [1] [2] {}\n");
}

TEST(Samples, TakesVariablesFromTheToolsOwnFilesAndNamesTheRest) {
  const auto found = found_in(
      {{"a.http",
        "< {% request.variables.set('n', '7') %}\nPOST {{base}}\n  /orders\n  ?n={{n}}\n"
        "X-Key: {{key}}\nX-User: {{$dotenv "
        "USER}}\n\n{\"at\":{{$timestamp}},\"who\":\"{{who}}\"}\n"},
       {"http-client.env.json", R"({"prod":{"base":"https://a.com"},"dev":{"base":"api:80/v1"}})"},
       {"http-client.private.env.json", R"({"dev":{"key":"k"}})"},
       {".env", "USER='ann'\n"},
       {"p/c.json", R"({"info":{},"item":[{"request":{"method":"PUT","url":"{{u}}/b"}}]})"},
       {"p/a.postman_environment.json", R"({"values":[{"key":"u","value":"api:81/v2"}]})"}});

  EXPECT_EQ(shown(found.samples), R"(
POST api:80/v1/orders?n=7 [k] [ann] {"at":1700000000,"who":"1"}
PUT api:81/v2/b
)");
  EXPECT_EQ(remarks_of(found.samples),
            "the value of $timestamp is invented;the value of who is invented;its variables are "
            "those of dev;||");
  EXPECT_EQ(
      remarks_of(*read_argument("curl -X PUT $BASE/a/<id>")),
      "BASE has no value, so the path may lack its beginning;the value of <id> is invented;|");
}

TEST(Samples, FollowsAnEarlierAnswer) {
  for (
      const auto& [name, text] : std::map<std::string, std::string>{
          {"a.sh", "id=$(curl api/a -d {} | jq -r '.items[0].id')\ncurl -X DELETE api/a/$id"},
          {"README.md",
           "R=$(curl api/a -d {})\nid=$(echo \"$R\" | jq -r .items[0].id)\ncurl -X DELETE "
           "\"api/a/${id}\""},
          {"a.http",
           "POST http://api/a\n\n{}\n\n> {%\n  client.global.set(\"id\", "
           "response.body.items[0].id);\n%}\n"
           "###\nDELETE http://api/a/{{id}}\n"},
          {"p.json",
           R"json({"info":{},"item":[{"request":{"method":"POST","url":"api/a","body":{"raw":"{}"}},
             "event":[{"listen":"test","script":{"exec":["var j = pm.response.json();",
               "pm.environment.set('id', j.items[0].id);"]}}]},
             {"request":{"method":"DELETE","url":"api/a/{{id}}"}}]})json"}}) {
    const auto found = found_in({{name, text}}).samples;
    ASSERT_EQ(found.size(), 2U) << name;
    EXPECT_EQ(found.back().path, "/a/${id}") << name;
    EXPECT_EQ(remarks_of(found), "id=body.items.0.id;||") << name;
  }
  const auto named =
      found_in({{"a.http",
                 "# @name a\nPOST http://api/a\n\n###\n@id = {{a.response.body.$.id}}\n"
                 "PUT {{a.response.headers.Location}}/b\n\n{\"a\":{{id}}}\n"}})
          .samples;
  EXPECT_EQ(shown(named), "\nPOST api:0/a\nPUT :0/${a_location}/b {\"a\":${a_id}}\n");
  EXPECT_EQ(remarks_of(named), "a_id=body.id;a_location=header.location;||");
}

TEST(Samples, KeepsTheVariablesThatACommandHandsOn) {
  const std::string line =
      R"(curl api/$ID/$MARKER -d '{"a":"$MARKER"}' -H "Authorization: Bearer $T")";
  EXPECT_EQ(shown(*read_argument(line, UnknownVariables::are_handed_on)),
            "\nPOST api:0/${ID}/{marker} [Bearer ${T}] {\"a\":\"{marker}\"}\n");
  EXPECT_EQ(in_argument(line), "\nPOST api:0/1/{marker} [Bearer {token}] {\"a\":\"{marker}\"}\n");
}

TEST(Samples, ReadsKeysAndHeadersOfRecords) {
  const auto line = [](const std::string& type, const std::string& payload) {
    return R"({"topic":"t","partition":0,"offset":1,"headers":["type",")" + type +
           R"("],"key":"k","payload":)" + payload + "}\n";
  };
  const auto dump =
      read_argument(line("a", R"("{}")") + line("a", R"("{ }")") + line("b", R"("x")"));
  EXPECT_EQ(shown(*dump), "\n<t>k [a] {}\n<t>k [b] x\n");
  EXPECT_TRUE(remarks_of(*dump).starts_with("2 of the file's 3 records are tried"));
  EXPECT_TRUE(in_argument(line("a", "null"))
                  .starts_with("--sample:1: expected a payload, found a tombstone"));
  EXPECT_TRUE(in_argument(line("a", R"("x")") + "{}")
                  .starts_with("--sample:2: expected a line of kcat -J"));
  EXPECT_EQ(in_argument("echo x | kcat -P -t t -k k -H type=a"), "\n<t>k [a] x\n");
  EXPECT_EQ(in_argument(R"(printf 'type:a,v:2\tk\tx' | kafka-console-producer --topic t )"
                        "--property parse.key=true --property parse.headers=true"),
            "\n<t>k [a] [2] x\n");
}

TEST(Samples, TakesAnAvroNameThatOnlyJavaRefuses) {
  const auto found = read_argument(R"(t={"type":"record","name":"report-event","fields":[
    {"name":"a","type":"string","default":"x-y"},{"name":"next","type":["null","report-event"]}]})");
  EXPECT_EQ(shown(*found), "\n<t> {\"a\":\"x-y\",\"next\":null}\n");
}

TEST(Samples, MayNameTheBranchOfAnAvroUnion) {
  const auto schema =
      connect::parse_avro_schema(connect::json_or_null(R"(["null","int","long","string"])"))
          .value();
  EXPECT_EQ(avro_value(R"({"string":"tea"})", *schema, 1).value(),
            avro_value(R"("tea")", *schema, 1).value());
  EXPECT_NE(avro_value(R"({"long":1})", *schema, 1).value(), avro_value("1", *schema, 1).value());
  EXPECT_FALSE(avro_value(R"({"int":"tea"})", *schema, 1).ok());
}

TEST(Samples, FollowsReferencesToOtherFilesAndNamesThoseThatLeadNowhere) {
  const auto found =
      found_in({{"openapi.yaml", R"(openapi: 3.0.3
security: [{key: []}]
components: {securitySchemes: {key: {type: apiKey, in: header, name: X-Key}}}
paths:
  /a: {post: {requestBody: {content: {application/json: {schema: {$ref: 'parts/a.yaml#/A'}}}}}}
)"},
                {"parts/a.yaml",
                 R"(A: {properties: {b: {$ref: '#/B'}, c: {$ref: c.json}, d: {$ref: none.json}}}
B: {type: array, example: [1, 2]}
)"},
                {"parts/c.json", R"({"type":"string","example":"tea"})"}});

  EXPECT_EQ(shown(found.samples), "\nPOST :0/a {\"b\":[1,2],\"c\":\"tea\"}\n");
  EXPECT_EQ(
      remarks_of(found.samples),
      "the credentials for key are not known, and not sent;the schema none.json is not found;|");
}

TEST(Samples, StopsReadingAndSaysSo) {
  const auto times = [](const std::string& text, int count) {
    std::string all;
    while (count-- > 0) all += text;
    return all;
  };
  for (const auto& [name, text] : std::map<std::string, std::string>{
           {"README.md", times("{\"a\":\n", 150'000)},
           {"a.sh", times("echo a; ", 120'000)},
           {"a.http", times("POST http://api/a\n\n< big.txt\n###\n", 4000)},
           {"large.md", times("words\n", 200'000)}}) {
    const auto found = found_in({{name, text}, {"big.txt", times("a", 1'000'000)}});
    ASSERT_FALSE(found.skipped.empty()) << name;
    EXPECT_TRUE(found.skipped.back().starts_with(name)) << found.skipped.back();
    EXPECT_LT(found.samples.size(), 20U) << name;
  }
}

}  // namespace
}  // namespace logquake::scenario::service_test::samples_test
