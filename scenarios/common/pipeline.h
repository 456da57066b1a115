// A scenario's stores and the links between them. Each system describes its share once.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/common/cause.h"
#include "scenarios/common/typed_setting.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {

struct PostgresSupport;

/// A place in the scenario where a setting may be written.
struct SettingPlace {
  std::string table;     // "topic.0"
  std::string text_key;  // "properties"; empty for a key of the table itself
  std::string name{};    // as it is spelt there
};

struct EffectiveSetting {
  std::string name;
  std::string value;
  std::vector<SettingPlace> places;  // later ones override earlier ones
  std::string library;               // whose default applies if no place has it
  /// That library's default, where the scenario's own is another one: a guess about a user's file.
  std::string real_default{};
};

/// All settings of one component, such as a connector, its JDBC URL or its producer.
struct ComponentSettings {
  /// Where they are written, each with the prefix of the names. Later ones override earlier ones.
  std::vector<SettingPlace> levels;
  std::vector<TypedSetting> settings;
  std::string url_key{};  // if they are the parameters of a URL: the setting that holds it
};

/// A Kafka producer or consumer.
struct PipelineClient {
  /// Where it is configured, each with the prefix of its settings. Later ones override earlier ones.
  std::vector<SettingPlace> levels;
  std::string group{};
};

struct StoreId {
  enum class Kind : std::uint8_t { topic, table, database, queue, exchange, external };
  Kind kind = Kind::topic;
  std::string name;

  Phrase title() const;  // "topic orders", as in the ledger's flows
  auto operator<=>(const StoreId&) const = default;
};
inline StoreId topic_id(std::string name) { return {StoreId::Kind::topic, std::move(name)}; }

struct Store {
  std::string host{};  // "cluster", "server mariadb"
  std::vector<EffectiveSetting> settings{};
  bool is_declared = false;
  std::vector<ComponentSettings> components{};
};

/// What a link reads or writes, and the ends of the ledger's flow that counts it, if there is one.
struct LinkEnd {
  StoreId store;
  std::string flow_from{};
  std::string flow_to{};
};

/// How the ledger has to judge a consumer.
struct Consumption {
  AllowedBy commits_early{};
  bool is_awaited = true;
  bool is_transactional = false;
  bool reads_committed = false;
};

struct Link {
  enum class Kind : std::uint8_t { producer, consumer, connector, application, program };
  Kind kind = Kind::application;
  Phrase title;        // "group billing"
  std::string host{};  // "connect"
  std::vector<LinkEnd> reads{};
  std::vector<LinkEnd> writes{};
  std::vector<PipelineClient> producers{};
  std::vector<PipelineClient> consumers{};
  std::vector<EffectiveSetting> settings{};  // those that decide what is lost or duplicated
  std::optional<Consumption> consumption{};  // of a `consume` workload
  std::vector<ComponentSettings> components{};
  std::string source_connector{};  // its name, if the link is one
  std::string share_group{};       // likewise

  void read_topic(const std::string& topic) {
    reads.push_back({topic_id(topic), "topic " + topic, title});
  }
  void write_topic(const std::string& topic) {
    writes.push_back({topic_id(topic), "producers", "topic " + topic});
  }
};

struct Pipeline {
  std::map<StoreId, Store> stores;
  std::vector<Link> links;
  /// In which Kafka and Connect keep their own state.
  std::set<std::string> internal_topics;
  std::string source_offsets_topic;
  /// Brokers, workers and database servers, by Store::host and Link::host. A replica is under its primary.
  std::multimap<std::string, ComponentSettings> hosts;
  /// That of the plan, with which remedies try the scenario's scripts.
  const PostgresSupport* postgres = nullptr;

  /// Adds the link, and the stores that it names.
  void add(Link link);
  std::vector<const Link*> writers_of(const StoreId& store) const;
};

}  // namespace logquake::scenario
