// The table of releases says what a new real broker of each release has answered to record-releases.
#include <gtest/gtest.h>

#include <fstream>
#include <map>
#include <sstream>
#include <string>

#include "models/broker/config_table.h"
#include "models/broker/release.h"
#include "models/client/config_table.h"
#include "models/protocol/wire/compression.h"
#include "sim/base/format.h"

namespace logquake::kafka::conformance::releases_test {
namespace {

class RealRelease : public testing::TestWithParam<std::string> {
 protected:
  RealRelease() {
    std::stringstream file;
    file << std::ifstream(format("{}/conformance/kafka/testdata/releases/{}.txt.zst",
                                 LOGQUAKE_SOURCE_DIR, GetParam()))
                .rdbuf();
    const auto text = wire::decompress(wire::Compression::zstd, to_bytes(file.str())).value();
    std::istringstream lines{std::string(text_of(text))};
    for (std::string kind, name, value; lines >> kind >> name && std::getline(lines, value);)
      facts_[kind][name] = value.substr(1);
  }

  /// Compares a default of the release, or else of the table, with the real one.
  void expect_default(const std::string& kind, const std::string& name, SettingTable table,
                      std::map<std::string, std::string> own) {
    own.try_emplace(name, find_setting(table, name)->otherwise);
    EXPECT_EQ(own[name], facts_[kind].at(name)) << kind << " " << name;
  }

  Release release_ = release_named(GetParam());
  std::map<std::string, std::map<std::string, std::string>> facts_;
};

TEST_P(RealRelease, HasTheseFeatureLevels) {
  const auto level = [this](const std::string& name) {
    return std::stoi(facts_["feature"].try_emplace(name, "0").first->second);
  };

  EXPECT_EQ(release_.metadata_version, level("metadata.version"));
  EXPECT_EQ(release_.features.transaction_version, level("transaction.version"));
  EXPECT_EQ(release_.features.consumer_groups, level("group.version") > 0);
  EXPECT_EQ(release_.features.share_groups, level("share.version") > 0);
  EXPECT_EQ(release_.features.eligible_leader_replicas,
            level("eligible.leader.replicas.version") > 0);
}

TEST_P(RealRelease, HasTheseApiVersions) {
  ASSERT_GT(release_.apis.size(), 30U);
  for (auto api : release_.apis) {
    const bool lacks_codec = api.key == ApiKey::api_versions || api.key == ApiKey::delete_groups ||
                             api.key == ApiKey::txn_offset_commit;
    if (GetParam() == "4.4" && lacks_codec) ++api.newest;
    if (api.key == ApiKey::produce) api.oldest = 0;  // K-API-0i

    EXPECT_EQ(format("{}..{}", api.oldest, api.newest),
              facts_["api"][std::to_string(static_cast<int>(api.key))])
        << name_of(api.key);
  }
}

TEST_P(RealRelease, HasTheseDefaults) {
  expect_default("broker", "log.message.timestamp.after.max.ms", broker_settings(),
                 release_.defaults);
  for (const auto* name : {"linger.ms", "acks", "enable.idempotence", "delivery.timeout.ms"})
    expect_default("producer", name, producer_settings(), release_.producer_defaults);
  for (const auto* name : {"session.timeout.ms", "group.protocol", "auto.offset.reset"})
    expect_default("consumer", name, consumer_settings(), release_.consumer_defaults);
  if (release_.is_at_least("3.8"))
    expect_default("consumer", "metadata.recovery.strategy", consumer_settings(),
                   release_.consumer_defaults);
  for (const auto& [name, value] : facts_["broker"])
    EXPECT_FALSE(release_.has_removed(name)) << name;
}

INSTANTIATE_TEST_SUITE_P(All, RealRelease, testing::ValuesIn(release_names()));

}  // namespace
}  // namespace logquake::kafka::conformance::releases_test
