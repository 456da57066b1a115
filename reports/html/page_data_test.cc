// What the page's data block holds, read back as the page's script reads it.
#include "reports/html/page_data.h"

#include <gtest/gtest.h>
#include <rapidcheck.h>
#include <rapidcheck/gtest.h>
#include <zlib.h>

#include <map>
#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "reports/html/html_report.h"
#include "reports/sample_report.h"
#include "reports/story/field_values.h"
#include "sim/base/base64.h"
#include "sim/base/describe.h"
#include "sim/base/format.h"

namespace logquake::report {
namespace {

using Json = nlohmann::json;

std::string inflated(ByteView bytes) {
  std::string out;
  std::string piece(1 << 16, '\0');
  z_stream stream{};
  EXPECT_EQ(::inflateInit(&stream), Z_OK);
  stream.next_in = reinterpret_cast<Bytef*>(const_cast<std::byte*>(bytes.data()));
  stream.avail_in = static_cast<uInt>(bytes.size());
  int code = Z_OK;
  while (code == Z_OK) {
    stream.next_out = reinterpret_cast<Bytef*>(piece.data());
    stream.avail_out = static_cast<uInt>(piece.size());
    code = ::inflate(&stream, Z_NO_FLUSH);
    out.append(piece, 0, piece.size() - stream.avail_out);
  }
  ::inflateEnd(&stream);
  EXPECT_EQ(code, Z_STREAM_END);
  return out;
}

/// The block as a reader of reports/page/data-format.md opens it.
struct Unpacked {
  Json header;
  std::map<std::string, std::vector<std::int64_t>> columns;

  explicit Unpacked(const std::string& block) {
    const auto bytes = inflated(*from_base64(block));
    std::size_t length = 0;
    for (std::size_t at = 0; at < 4; ++at)
      length |= std::size_t{static_cast<unsigned char>(bytes[at])} << (8 * at);
    header = Json::parse(bytes.substr(4, length));
    std::size_t at = 4 + length;
    for (const auto& column : header.at("columns")) {
      const auto end = at + column.at("bytes").get<std::size_t>();
      auto& values = columns[column.at("name")];
      std::int64_t before = 0;
      while (at < end) {
        std::uint64_t number = 0;
        for (int shift = 0;; shift += 7) {
          const auto byte = static_cast<unsigned char>(bytes.at(at++));
          number |= std::uint64_t{byte & 127U} << shift;
          if (byte < 128) break;
        }
        const auto half = static_cast<std::int64_t>(number >> 1);
        const auto value = (number & 1) != 0 ? -half - 1 : half;
        values.push_back(column.at("delta").get<bool>() ? before + value : value);
        before = values.back();
      }
      EXPECT_EQ(values.size(), column.at("count").get<std::size_t>()) << column;
    }
    EXPECT_EQ(at, bytes.size());
  }

  std::string text(std::int64_t number) const {
    return header.at("texts").at(static_cast<std::size_t>(number));
  }

  /// The fields of the fact in `row` as one line of JSON.
  std::string fields(std::size_t row) const {
    const auto number = static_cast<std::size_t>(columns.at("fact.kind")[row]);
    const auto& kind = header.at("kinds").at(number);
    std::size_t place = 0;
    for (std::size_t at = 0; at < row; ++at)
      if (columns.at("fact.kind")[at] == columns.at("fact.kind")[row]) ++place;
    std::string line;
    for (const auto& field : kind.at("fields")) {
      const std::string name = field.at("name");
      const std::string type = field.at("type");
      const auto value = columns.at(kind.at("name").get<std::string>() + "/" + name)[place];
      const auto json = type == "number" ? std::to_string(value)
                        : type == "text" ? json_quoted(text(value))
                                         : text(value);
      if (!json.empty()) line += (line.empty() ? "" : ",") + json_quoted(name) + ":" + json;
    }
    return "{" + line + "}";
  }

  /// A template filled in with the fact's fields.
  std::string told(const char* column, std::size_t row) const {
    const auto json = fields(row);
    const auto values = field_values(json);
    const auto number = static_cast<std::size_t>(columns.at(column)[row]);
    const auto kind = static_cast<std::size_t>(columns.at("fact.kind")[row]);
    std::string out;
    for (const auto& part : header.at("templates").at(number)) {
      if (part.is_string()) {
        out += part.get<std::string>();
        continue;
      }
      const auto field = part.get<std::int64_t>();
      const auto at = static_cast<std::size_t>(field < 0 ? -1 - field : field);
      const std::string name = header.at("kinds").at(kind).at("fields").at(at).at("name");
      for (const auto& value : values) {
        if (value.name == name) out += field < 0 ? printed(value).hex : printed(value).plain;
      }
    }
    return out;
  }
};

struct Value {
  int shape = 0;
  std::int64_t number = 0;
  std::string text;

  // All that to_json() writes.
  std::string json() const {
    switch (shape) {
      case 0:
        return std::to_string(number);
      case 1:
        return json_quoted(text);
      case 2:
        return number % 2 == 0 ? "true" : "null";
      case 3:
        return format("[{},{}]", number, json_quoted(text));
      default:
        return format(R"([{{"a":{},"b":[]}}])", number);
    }
  }
  std::string line() const { return shape == 0 ? std::to_string(number) : text; }
};

rc::Gen<std::string> any_text() {
  return rc::gen::container<std::string>(
      rc::gen::elementOf(std::string("ab01 ,:[]{}\"\\\n\t-.'<")));
}

RunReport report_of(const std::vector<std::vector<Value>>& facts) {
  RunReport report;
  report.nodes = {{"a-1", "a"}, {"a-2", "a"}};
  std::int64_t id = 0;
  for (const auto& values : facts) {
    id += 1 + static_cast<std::int64_t>(values.size());
    sim::RecordedFact fact{.id = sim::EventId(id),
                           .cause = sim::EventId(id / 2),
                           .at = Instant(id * 1ms),
                           .node = id % 3 == 0   ? ""
                                   : id % 3 == 1 ? "a-1"
                                                 : "a-2",
                           .kind = id % 2 == 0 ? "test.even" : "test.odd",
                           .level = sim::Level::info};
    fact.sentence = "it says";
    for (std::size_t at = 0; at < values.size(); ++at) {
      fact.fields_json += format("{}\"f{}\":{}", at == 0 ? "" : ",", at, values[at].json());
      fact.sentence += " " + values[at].line();
    }
    fact.fields_json = "{" + fact.fields_json + "}";
    fact.state = values.empty() ? "" : values.front().line();
    report.facts.push_back(std::move(fact));
  }
  return report;
}

RC_GTEST_PROP(PageData, UnpacksToTheSameFacts, ()) {
  const auto value =
      rc::gen::build<Value>(rc::gen::set(&Value::shape, rc::gen::inRange(0, 5)),
                            rc::gen::set(&Value::number), rc::gen::set(&Value::text, any_text()));
  const auto report = report_of(*rc::gen::container<std::vector<std::vector<Value>>>(
      rc::gen::resize(4, rc::gen::container<std::vector<Value>>(value))));

  const Unpacked page(page_data(report, {}).block);

  RC_ASSERT(page.columns.at("fact.id").size() == report.facts.size());
  for (std::size_t row = 0; row < report.facts.size(); ++row) {
    const auto& fact = report.facts[row];
    RC_ASSERT(page.columns.at("fact.id")[row] == fact.id.value());
    RC_ASSERT(Instant(page.columns.at("fact.at")[row] * 1us) == fact.at);
    const auto machine = page.columns.at("fact.machine")[row];
    RC_ASSERT((machine < 0 ? "" : report.nodes[static_cast<std::size_t>(machine)].name) ==
              fact.node);
    RC_ASSERT(page.fields(row) == fact.fields_json);
    RC_ASSERT(page.told("fact.sentence", row) == fact.sentence);
    RC_ASSERT(page.told("fact.state", row) == fact.state);
  }
}

TEST(PageData, KeepsTheDigestsThatASentenceTells) {
  RunReport report;
  for (std::int64_t id = 1; id <= 3; ++id) {
    report.facts.push_back({.id = sim::EventId(id),
                            .kind = "log.appended",
                            .sentence = format("appends {:08x}", id),
                            .fields_json = format(R"({{"digest":{},"key_digest":99}})", id)});
  }

  const Unpacked page(page_data(report, {}).block);

  EXPECT_EQ(page.fields(2), R"({"digest":"00000003"})");
  EXPECT_EQ(page.told("fact.sentence", 2), "appends 00000003");
  EXPECT_EQ(page.header.at("templates").size(), 2U) << "one, and the empty one";
}

TEST(PageData, LinksFactsToTheirCauses) {
  const auto report = sample_violated_run();

  const Unpacked page(page_data(report, {}).block);

  std::size_t linked = 0;
  const auto& ids = page.columns.at("fact.id");
  for (std::size_t row = 0; row < ids.size(); ++row) {
    const auto back = static_cast<std::size_t>(page.columns.at("fact.cause")[row]);
    if (back == 0) continue;
    ++linked;
    EXPECT_EQ(ids[row - back], report.facts[row].cause.value());
  }
  EXPECT_GT(linked, 50U);
}

sim::RecordedMessage message(std::int64_t id, std::int64_t answers, std::string name) {
  return {.id = sim::EventId(id),
          .sent = Instant(id * 1ms),
          .at = Instant(id * 1ms + 300us),
          .from = answers == 0 ? "node-1" : "node-2",
          .to = answers == 0 ? "node-2" : "node-1",
          .name = std::move(name),
          .text = "x-0: 3 records",
          .answers = sim::EventId(answers),
          .fate = sim::MessageFate::arrived_late,
          .connection = 7};
}

TEST(PageData, LinksAnswersToTheirRequests) {
  auto report = sample_violated_run();
  report.messages = {message(5, 0, "Produce"), message(6, 0, "Fetch"), message(9, 5, "Produce")};

  const Unpacked page(page_data(report, {}).block);

  EXPECT_EQ(page.columns.at("message.answers"), (std::vector<std::int64_t>{0, 0, 2}));
  EXPECT_EQ(page.columns.at("message.from"), (std::vector<std::int64_t>{0, 0, 1}));
  EXPECT_EQ(page.columns.at("message.took"), (std::vector<std::int64_t>{300, 300, 300}));
  EXPECT_EQ(page.columns.at("message.fate"), (std::vector<std::int64_t>{1, 1, 1}));
  EXPECT_EQ(page.text(page.columns.at("message.name")[2]), "Produce");
  EXPECT_EQ(page.text(page.columns.at("message.text")[2]), "x-0: 3 records");
}

TEST(PageData, TellsWhenMachinesWereDown) {
  const Unpacked page(page_data(sample_violated_run(), {}).block);

  EXPECT_EQ(page.header.at("machines").at(0).at("spans"),
            Json::parse(R"([["up",0],["down",5000000],["up",20000000]])"));
}

TEST(PageData, ThinsWhatIsTooLongAndSaysSo) {
  auto report = sample_violated_run();
  auto fact = report.facts.back();
  std::int64_t needed = 0;
  for (int index = 0; index < 40'000; ++index) {
    fact.id = fact.id + 1;
    fact.at += 7ms;
    fact.kind = index % 100 == 0 ? "test.needed" : "test.other";
    needed += index % 100 == 0 ? 1 : 0;
    fact.fields_json = format(R"({{"n":{}}})", index * 7919 % 100'003);
    report.facts.push_back(fact);
  }
  constexpr std::size_t budget = 60'000;

  const auto whole = page_data(report, {}).block;
  const auto thin = page_data(report, {.kinds = {"test.needed"}}, budget).block;

  EXPECT_TRUE(Unpacked(whole).header.at("thinned").is_null());
  EXPECT_GT(whole.size(), budget);
  EXPECT_LE(thin.size(), budget);
  const Unpacked page(thin);
  const auto kept = page.columns.at("fact.id").size();
  EXPECT_EQ(page.header.at("thinned").at("facts_left_out"), report.facts.size() - kept);
  EXPECT_EQ(page.columns.at("test.needed/n").size(), static_cast<std::size_t>(needed));
  for (const auto& violation : page.header.at("violations"))
    EXPECT_FALSE(violation.at("facts").empty());
}

TEST(PageData, StandsBehindTheStaticPage) {
  const auto report = sample_violated_run();

  const auto page = html_page(report, sample_clauses(), {}, PageSize::whole);
  const auto small = html_page(report, sample_clauses());

  EXPECT_NE(page.find(page_data(report, {}).block), std::string::npos);
  EXPECT_NE(page.find(" data-fact=\""), std::string::npos);
  EXPECT_EQ(small.find("octet-stream"), std::string::npos);
  // All that can be read without script is in both.
  for (const auto* part : {"Violations", "Nodes over time", "Timeline", "Invariants"}) {
    EXPECT_NE(page.find(part), std::string::npos) << part;
    EXPECT_NE(small.find(part), std::string::npos) << part;
  }
}

}  // namespace
}  // namespace logquake::report
