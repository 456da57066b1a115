#include "harness/scenario/default_platform.h"

#include <algorithm>
#include <array>
#include <cstdlib>
#include <ranges>

#include "harness/scenario/stored_defaults.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"
#include "sim/base/properties_text.h"
#include "sim/base/text.h"

namespace logquake::scenario {
namespace {

bool is_word_of_zookeeper(std::string_view word) {
  constexpr auto names = std::to_array<std::string_view>(
      {"zookeeper", "zk-leader", "expire-session", "remove-znode", "impersonate"});
  constexpr std::string_view node = "zookeeper-";
  return contains(names, word) || word.starts_with("zookeeper.") ||
         (word.starts_with(node) && parse_number<int>(word.substr(node.size())));
}

bool names_zookeeper(const Value& value) {
  if (value.is(Value::Kind::text)) {
    return std::ranges::any_of(value.text() | std::views::split(' '), [](const auto& word) {
      return is_word_of_zookeeper(std::string_view(word));
    });
  }
  return std::ranges::any_of(value.elements(), names_zookeeper) ||
         std::ranges::any_of(value.entries(), [](const auto& entry) {
           return is_word_of_zookeeper(entry.key) || names_zookeeper(entry.value) ||
                  (entry.key == "checker" && entry.value.text().starts_with("zookeeper-"));
         });
}

bool has_zookeeper_settings(const Value& cluster) {
  const auto* quorum = cluster.find("quorum");
  const auto* properties = cluster.find("properties");
  const auto is_of_zookeeper = [](const auto& entry) {
    return entry.key.starts_with("zookeeper.") || entry.key == "inter.broker.protocol.version";
  };
  return cluster.find("zookeeper") != nullptr || cluster.find("zoo_cfg") != nullptr ||
         (quorum != nullptr && quorum->text() == "zookeeper") ||
         (properties != nullptr &&
          (std::ranges::any_of(properties->entries(), is_of_zookeeper) ||
           std::ranges::any_of(read_properties(properties->text()).entries, is_of_zookeeper)));
}

}  // namespace

void name_zookeeper_platform(Value& document) {
  auto* cluster = document.find("cluster");
  if (cluster == nullptr || !cluster->is(Value::Kind::table) ||
      cluster->find("version") != nullptr || has_former_defaults(document))
    return;
  const auto needs_zookeeper = [&document](const char* key) {
    return document.find(key) != nullptr && names_zookeeper(*document.find(key));
  };
  if (has_zookeeper_settings(*cluster) ||
      std::ranges::any_of(std::array{"fault", "faults", "steps", "zone", "expect", "defects"},
                          needs_zookeeper))
    cluster->set("version", Value::of_text(std::string(zookeeper_kafka_version))).place =
        cluster->place;
}

bool leaves_platform_open(const Value& document) {
  const auto* cluster = document.find("cluster");
  return cluster != nullptr && cluster->find("version") == nullptr &&
         !has_former_defaults(document) && document.find(defaults_key)->place.line == 0;
}

std::string kafka_version_of(const Value& document) {
  const auto* cluster = document.find("cluster");
  const auto text_of = [cluster](const char* key) {
    const auto* value = cluster == nullptr ? nullptr : cluster->find(key);
    return value == nullptr ? std::string() : value->text();
  };
  // 3.7 without quotes is a number, which the parser spells with 17 digits.
  if (const auto own = text_of("version"); !own.empty())
    return format("{:.1f}", std::strtod(own.c_str(), nullptr));
  if (has_former_defaults(document)) return std::string(zookeeper_kafka_version);
  const auto real = text_of("release").substr(0, default_kafka_version.size());
  const bool is_older = real >= zookeeper_kafka_version && real < default_kafka_version;
  return is_older ? real : std::string(default_kafka_version);
}

}  // namespace logquake::scenario
