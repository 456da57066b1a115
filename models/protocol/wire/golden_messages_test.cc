// Messages that Kafka 3.7.0 and 4.3.1 wrote, of every API, version and shape: read, and written again.
#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "models/protocol/wire/api.h"
#include "models/protocol/wire/frame.h"
#include "models/protocol/wire/golden_testing.h"
#include "models/protocol/wire/header.h"
#include "sim/testing/hex.h"

namespace logquake::kafka::wire {
namespace {

using sim::testing::from_hex;

struct Golden {
  std::string kind;
  std::string api;
  int version = 0;
  Bytes bytes{};
  bool has_unknown_tags = false;

  ApiKey key() const { return static_cast<ApiKey>(std::stoi(api)); }
  std::int16_t api_version() const { return static_cast<std::int16_t>(version); }
};

// Writes again what it has read, or says why it cannot.
Outcome<Bytes> again(const Golden& golden) {
  if (golden.kind == "request") {
    const auto request = decode_request(golden.bytes);
    return request ? encode_request(*request) : request.error();
  }
  const auto response = decode_response(golden.bytes, golden.key(), golden.api_version());
  return response ? encode_response(*response, golden.key(), golden.api_version())
                  : response.error();
}

Outcome<Bytes> header_again(const Golden& golden) {
  Reader in(golden.bytes);
  Writer out;
  if (golden.kind == "request-header") {
    write_header(out, read_request_header(in, golden.version), golden.version);
  } else {
    write_header(out, read_response_header(in, golden.version), golden.version);
  }
  if (!in.ok() || in.left() > 0) return Error{ErrorCode::invalid_request, in.failure()};
  return std::move(out).take();
}

Bytes with_header(const Golden& golden) {
  Writer out;
  if (golden.kind == "request") {
    write_header(out, {golden.key(), golden.api_version(), CorrelationId{7}, "a client"},
                 request_header_version(golden.key(), golden.api_version()));
  } else {
    write_header(out, CorrelationId{7},
                 response_header_version(golden.key(), golden.api_version()));
  }
  out.raw(golden.bytes);
  return std::move(out).take();
}

// All recorded messages, each as a frame without its length.
std::vector<Golden> recorded() {
  std::vector<Golden> all;
  std::istringstream text(open_recording("messages.txt.gz").str() +
                          open_recording("messages-4.3.txt.gz").str() +
                          open_recording("messages-security.txt.gz").str());
  for (std::string line; std::getline(text, line);) {
    if (line.starts_with('#')) continue;
    std::istringstream words(line);
    Golden golden;
    std::string hex;
    words >> golden.kind >> golden.api >> golden.version >> hex;
    golden.bytes = from_hex(hex);
    const std::string tagged = "tagged-";
    const std::string frame = "-frame";
    if (golden.kind.starts_with(tagged)) {
      golden.has_unknown_tags = true;
      golden.kind.erase(0, tagged.size());
    }
    if (golden.kind.ends_with(frame)) {
      golden.kind.erase(golden.kind.size() - frame.size());
      golden.bytes.erase(golden.bytes.begin(), golden.bytes.begin() + 4);
    } else if (golden.api != "-") {
      golden.bytes = with_header(golden);
    }
    all.push_back(std::move(golden));
  }
  return all;
}

TEST(GoldenMessages, AreWrittenAsTheyWereRead) {
  int count = 0;
  for (const auto& golden : recorded()) {
    SCOPED_TRACE(golden.kind + " of key " + golden.api + ", version " +
                 std::to_string(golden.version) + ": " + to_hex(golden.bytes));
    const auto written = golden.api == "-" ? header_again(golden) : again(golden);
    ASSERT_TRUE(written.ok()) << to_string(written.error());
    if (golden.has_unknown_tags) {
      EXPECT_LT(written->size(), golden.bytes.size());
    } else {
      ASSERT_EQ(to_hex(*written), to_hex(golden.bytes));
    }
    ++count;
  }

  EXPECT_EQ(count, 3122 + 2420 + 199);
}

TEST(GoldenMessages, AreOfEveryVersion) {
  std::map<std::pair<std::string, std::string>, int> newest;
  for (const auto& golden : recorded()) {
    auto& version = newest[{golden.api, golden.kind}];
    version = std::max(version, golden.version);
  }

  for (const auto& [which, version] : newest) {
    if (which.first == "-") continue;
    const auto* api = api_of(static_cast<ApiKey>(std::stoi(which.first)));
    ASSERT_NE(api, nullptr) << which.first;
    EXPECT_EQ(api->newest, version) << name_of(api->key);
  }
}

// Whatever the bytes are, the answer is a value or an error, soon and in little memory.
TEST(GoldenMessages, CutOrDamagedAreHarmless) {
  std::size_t at = 0;
  for (const auto& golden : recorded()) {
    if (golden.api == "-" || golden.bytes.size() < 12) continue;
    at = (at * 31 + 17) % 1009;
    auto damaged = golden;
    damaged.bytes.resize(8 + at % (golden.bytes.size() - 8));
    // What is left of those may be an answer in version 0 (K-API-18).
    const bool is_versions = golden.key() == ApiKey::api_versions;
    EXPECT_TRUE(is_versions || !again(damaged).ok()) << to_hex(damaged.bytes);
    damaged.bytes = golden.bytes;
    damaged.bytes[8 + at % (golden.bytes.size() - 8)] ^= static_cast<std::byte>(at % 255 + 1);
    const auto written = again(damaged);
    if (written) {
      EXPECT_LE(written->size(), golden.bytes.size()) << to_hex(damaged.bytes);
    }
  }
}

}  // namespace
}  // namespace logquake::kafka::wire
