// The importers of a cluster, its brokers and its topics. See importers.h.
#include <algorithm>
#include <span>

#include "harness/document/patterns.h"
#include "importers/code/code_settings.h"
#include "importers/damage.h"
#include "importers/deployment/created_topics.h"
#include "importers/deployment/kafka_images.h"
#include "importers/deployment/service_roles.h"
#include "importers/deployment/strimzi.h"
#include "importers/deployment/topic_resources.h"
#include "importers/import_site.h"
#include "importers/usable_topic.h"
#include "models/broker/config_table.h"
#include "models/broker/release.h"
#include "sim/base/format.h"
#include "sim/base/setting_values.h"
#include "sim/base/text.h"

namespace logquake::scenario::config {
namespace {

/// Returns the Kafka release in an image, such as "4.0", or nothing if its tag does not say.
std::string version_in_image(const std::string& image, bool has_zookeeper) {
  const auto tag = captured(image, ":([^:/@]+)(?:@.*)?$");
  // Beside ZooKeeper, `latest` meant an older release when the file was written.
  if (tag.empty() || tag == "latest")
    return !has_zookeeper && has_match(image, "apache/|confluentinc/|bitnami")
               ? kafka::release_names().back()
               : "";
  auto version = captured(tag, R"((?:kafka-|^2\.1\d-)(\d\.\d+))");
  if (version.empty()) version = captured(tag, R"(^(\d(?:\.\d+)?)(?:\D|$))");
  if (version.empty()) return version;
  if (has_match(image, "confluentinc/")) {
    // Confluent Platform 7.7 is Kafka 3.7, and 8.0 is Kafka 4.0.
    if (version < "7") return "2";
    version[0] = static_cast<char>(version[0] - 4);
  } else if (has_match(image, "debezium/")) {
    // The tag is Debezium's release. Source: version.kafka in the POM of debezium-build-parent.
    version = version < "2.7"   ? "2"
              : version < "3.0" ? "3.7"
              : version < "3.1" ? "3.8"
              : version < "3.3" ? "3.9"
              : version < "3.6" ? "4.1"
                                : "4.3";
  }
  return version;
}

/// `version` begins with the release's numbers. `written` is what the user's file has.
void choose_release(const std::string& version, const std::string& written, const ImportSite& site,
                    bool has_zookeeper = false) {
  const bool chooses_zookeeper = site.table.find("zookeeper") != nullptr ||
                                 site.table.find("zoo_cfg") != nullptr ||
                                 text_under(site.table, "quorum") == "zookeeper";
  const auto wanted = captured(version, R"(^(\d(?:\.\d)?))");
  std::string nearest;  // A major number alone means its newest release.
  for (const auto& name : kafka::release_names()) {
    if (name <= wanted || (!wanted.empty() && name.starts_with(wanted))) nearest = name;
  }
  // A release that is too old for the models, and one that ZooKeeper needs, is the oldest one.
  if (nearest.empty() ? !wanted.empty() || has_zookeeper : nearest >= "4.0" && chooses_zookeeper) {
    if (site.table.find("version") == nullptr) fill_in(site, "version", kafka::kafka_3_7().name);
  } else {
    fill_in(site, "version", nearest);
  }
  const auto simulated = site.table.find("version") != nullptr
                             ? text_under(site.table, "version")
                             : (chooses_zookeeper ? kafka::kafka_3_7() : kafka::kafka_4_3()).name;
  if (!written.empty() && text_under(site.table, "runtime") != "real" &&
      (wanted.empty() || !simulated.starts_with(wanted)))
    site.problems.leave_out(
        format("Kafka {}: the model of Kafka {} stands in for it", written, simulated));
}

/// Files name the zones' label, but seldom how many there are.
void fill_in_zones(const ClusterDefinition& cluster, const ImportSite& site) {
  if (!cluster.is_spread || site.table.find("racks") != nullptr) return;
  if (cluster.zones == 0 && site.table.find("zones") == nullptr)
    site.problems.leave_out("the number of zones: 3 are assumed, and cluster.zones states it");
  fill_in(site, "zones", std::to_string(cluster.zones == 0 ? 3 : cluster.zones));
  if (site.table.find("rack_aware") == nullptr)
    site.table.set("rack_aware", Value::of_boolean(cluster.has_racks)).place = site.table.place;
}

TopicDefinition as_in_production(TopicDefinition topic, const ImportSite& site) {
  if (!is_of_development(site)) return topic;
  return {topic.name, topic.partitions, {}, needed_by_applications(topic.settings), topic.at};
}

Settings fill_topic(const TopicDefinition& written, const ImportSite& site) {
  const auto own = number_under(site.table, "replicas", 0);
  const auto topic = without_unreadable_values(as_in_production(written, site),
                                               own > 0 ? std::to_string(own) : "", site.problems);
  fill_in(site, "name", topic.name);
  fill_in(site, "partitions", topic.partitions);
  fill_in(site, "replicas", topic.replicas,
          topic.replicas_at.file.empty() ? topic.at : topic.replicas_at);
  return topic.settings;
}

void add_topic(const TopicDefinition& written, const ImportSite& site) {
  auto topic = as_in_production(written, site);
  if (site.path.starts_with("cluster")) {
    const auto brokers = number_under(site.table, "brokers", 3);
    topic = without_unreadable_values(topic, std::to_string(std::min<std::int64_t>(brokers, 3)),
                                      site.problems);
    topic = without_refused_values(topic, brokers, site.problems);
  }
  Value table;
  table.place = site.table.place;
  const auto settings = fill_topic(topic, {table, site.path, site.additions, site.problems});
  if (!settings.all.empty()) table.set("properties", text_value(as_properties(settings)));
  site.additions.push_back({"topic", table});
}

/// Each simulated partition costs time, and a production cluster has thousands.
void add_topics(std::span<const TopicDefinition> topics, const ConfigFile& file,
                const ImportSite& site) {
  const std::size_t most = file.format == ConfigFile::Format::described ? 12 : topics.size();
  for (const auto& topic : topics.first(std::min(most, topics.size()))) add_topic(topic, site);
  if (topics.size() > most)
    file.at.leave_out(site.problems, format("{} more described topics; a [[topic]] with `name` and "
                                            "this file as `properties` adds one",
                                            topics.size() - most));
}

ClusterDefinition cluster_in_source(const ConfigFile& file, Symbols& symbols, Problems& problems) {
  const auto& code = symbols.add_code(file.text, "");
  if (code.language() != "tf") return {.topics = topics_in_code(code, symbols)};
  // Terraform reads a whole folder. The scenario's `variables` come last, and win.
  Symbols all;
  for (const auto& path : files_in(path_beside(file.at.file, "."))) {
    if (has_match(path,
                  R"((\.tf|(/|^)terraform\.tfvars|\.auto\.tfvars)\.json$|(^|[/_])override\.tf$)"))
      leave_out_at({path, {1, 1}}, problems, "Terraform's JSON and override files are not read");
    else if (has_match(path, R"(\.tf$|((/|^)terraform|\.auto)\.tfvars$)"))
      all.add_code(load_file(path, file.at, problems).value_or(PlacedText{}), "");
  }
  for (const auto& other : symbols.codes) {
    if (other.language() == "tf") all.codes.push_back(other);
  }
  return terraform_cluster(code, all, problems);
}

Settings shared_by(const std::vector<ComposeService>& brokers, const ImportSite& site) {
  const auto shared = broker_settings_of(brokers.front(), site.problems);
  for (std::size_t index = 1; index < brokers.size(); ++index) {
    const auto own = quietly(broker_settings_of, brokers[index], site.problems);
    Settings unread;
    for (const auto& setting : differing(shared, own).all) {
      const auto* row = find_setting(kafka::broker_settings(), setting.name);
      if (row != nullptr &&
          (row->use == SettingUse::without_effect ||
           shared.value(setting.name, row->otherwise) == own.value(setting.name, row->otherwise)))
        continue;
      const auto id = static_cast<std::int64_t>(index) + 1;
      if (setting.name == "broker.rack" && id <= number_under(site.table, "brokers", 3)) {
        Value table;
        table.set("id", Value::of_integer(id));
        table.set("properties", text_value(as_properties({{setting}})));
        site.additions.push_back({"broker", table});
      } else if (has_match(setting.name, R"(^(min\.insync|unclean\.leader))")) {
        setting.at.fail(site.problems,
                        format("{}: {} differs between {} and {}, which is not modelled; expected "
                               "one value for all brokers",
                               site.path, setting.name, brokers.front().name, brokers[index].name));
      } else {
        unread.set(setting);
      }
    }
    list_names(format("service {}: not read, because all brokers get the values of {}",
                      brokers[index].name, brokers.front().name),
               unread, site.problems);
  }
  return shared;
}

void report_further_clusters(const ConfigFile& file, Problems& problems) {
  const auto brokers = further_brokers(file.services);
  std::vector<std::string> names;
  for (const auto& each : brokers) names.push_back(each.name);
  if (!brokers.empty())
    leave_out_at(brokers.front().at, problems,
                 "the brokers of a further cluster: " + joined(names));
  const auto kafkas = resources_of(file.documents, "Kafka");
  for (std::size_t at = 1; at < kafkas.size(); ++at)
    leave_out_at(kafkas[at].at, problems,
                 "a further cluster: " + kafkas[at]["metadata"]["name"].text);
}

/// Its size and what is not read of its brokers say nothing about production, so they are no gaps.
Settings import_development_cluster(const ConfigFile& file, const ImportSite& site) {
  if (file.format == ConfigFile::Format::native)
    return needed_by_applications(parse_settings(file.text));
  Value table;
  std::vector<AddedTable> unused;
  Problems own(site.problems.file());
  auto settings =
      needed_by_applications(import_cluster(file, {table, site.path, unused, own, site.symbols}));
  if (!own.empty()) site.problems.take(own, true);
  for (const auto& path : own.files()) site.problems.note_file(path);
  if (const auto version = text_under(table, "version"); !version.empty()) {
    choose_release(version, "", site);
    if (table.find("zookeeper") == nullptr && with_role(file.services, Role::zookeeper).empty())
      settings.set_default({"process.roles", "broker,controller", file.at});
  }
  add_topics(cluster_in(file, *site.symbols, own).topics, file, site);
  return settings;
}

}  // namespace

ClusterDefinition cluster_in(const ConfigFile& file, Symbols& symbols, Problems& problems) {
  using enum ConfigFile::Format;
  auto cluster = file.format == source       ? cluster_in_source(file, symbols, problems)
                 : file.format == described  ? described_cluster(file.text, problems)
                 : file.format == other_yaml ? helm_cluster(file.documents.front(), problems)
                                             : ClusterDefinition{};
  if (file.format == compose) cluster.topics = topics_created_by(file.services, problems);
  if (file.format == native || file.format == kubernetes)
    cluster.topics = topics_in_script(file.text, symbols.environment);
  std::ranges::move(topics_in_resources(file.documents), std::back_inserter(cluster.topics));
  std::erase_if(cluster.topics, [&](const TopicDefinition& each) {
    if (has_match(each.name, R"(^[A-Za-z0-9_.-]{1,249}$)")) return false;
    leave_out_at(each.at, problems, "a topic whose name cannot be resolved");
    return true;
  });
  const auto kafkas = resources_of(file.documents, "Kafka");
  const auto count = kafkas.empty()
                         ? container_count(with_role(file.services, Role::broker))
                         : strimzi_broker_count(kafkas.front(), file.documents, cluster.brokers.at);
  if (file.format == kubernetes) read_zone_spread(file.documents, cluster);
  if (!kafkas.empty()) cluster.version = kafkas.front()["spec"]["kafka"]["version"].text;
  if (count > 0) cluster.brokers.value = std::to_string(count);
  cluster.has_cluster |= count > 0 || !kafkas.empty();
  return cluster;
}

Settings import_cluster(const ConfigFile& file, const ImportSite& site) {
  if (is_of_development(site)) return import_development_cluster(file, site);
  const auto cluster = cluster_in(file, *site.symbols, site.problems);
  if (file.format != ConfigFile::Format::compose)
    fill_in(site, "brokers", cluster.brokers.value, cluster.brokers.at);
  add_topics(cluster.topics, file, site);
  fill_in_zones(cluster, site);
  const auto broker_services = with_role(file.services, Role::broker);
  const auto lacks_volume = [](const auto& each) { return each.lacks_volume; };
  const auto without_volume = std::ranges::count_if(broker_services, lacks_volume);
  if (has_only_ephemeral_storage(file.documents, site.problems) || cluster.lacks_volumes ||
      (without_volume > 0 && without_volume == std::ssize(broker_services))) {
    if (site.table.find("ephemeral_storage") == nullptr)
      site.table.set("ephemeral_storage", Value::of_boolean(true)).place = site.table.place;
  } else if (without_volume > 0) {
    leave_out_at(file.at, site.problems, std::string(mixed_storage));
  }
  report_further_clusters(file, site.problems);
  if (const auto brokers = with_role(file.services, Role::broker); !brokers.empty()) {
    compare_count(brokers, site, "brokers", 3);
    const auto ensemble = with_role(file.services, Role::zookeeper);
    choose_release(version_in_image(brokers.front().image, !ensemble.empty()),
                   brokers.front().image, site, !ensemble.empty());
    compare_count(ensemble, site, "zookeeper", 1);
    Settings unread;
    for (const auto& service : with_role(file.services, Role::controller))
      unread.set({service.name, {}, service.at});
    if (site.table.find("zoo_cfg") == nullptr) {
      for (const auto& service : ensemble)
        unread.set({service.name + " (name the file as zoo_cfg too)", {}, service.at});
    }
    list_names("the settings of these services are not read", unread, site.problems);
    return shared_by(brokers, site);
  }
  if (refuses_other_system(file, site, true)) return {};
  if (file.format == ConfigFile::Format::compose) {
    file.at.fail(site.problems,
                 format("{}: expected a service with a Kafka image or KAFKA_LISTENERS, found none",
                        site.path));
    return {};
  }
  const auto clusters = resources_of(file.documents, "Kafka");
  if (clusters.empty() && cluster.has_cluster) {
    choose_release(cluster.version, cluster.version, site);
    return cluster.settings;
  }
  if (clusters.empty())
    return refuse(file, site,
                  "server.properties, a compose file that has a Kafka broker, or a Strimzi Kafka");
  if (site.table.find("brokers") == nullptr) {
    file.at.notice(
        site.problems,
        "no KafkaNodePool in this file gives the number of brokers; the run has brokers = 3");
  }
  fill_in(site, "zookeeper", clusters.front()["spec"]["zookeeper"]["replicas"].text);
  choose_release(cluster.version, cluster.version, site);
  return strimzi_broker_settings(clusters.front(), site.problems);
}

Settings import_broker(const ConfigFile& file, const ImportSite& site) {
  const auto brokers = with_role(file.services, Role::broker);
  if (brokers.empty())
    return refuse(file, site, "server.properties, or a compose file that has a Kafka broker");
  const auto id = number_under(site.table, "id",
                               whole_number_value(captured(site.path, R"((\d+))")).value_or(0) + 1);
  return broker_settings_of(
      brokers[id >= 1 && id <= std::ssize(brokers) ? static_cast<std::size_t>(id) - 1 : 0],
      site.problems);
}

Settings import_zookeeper(const ConfigFile& file, const ImportSite& site) {
  const auto servers = with_role(file.services, Role::zookeeper);
  if (servers.empty())
    return refuse(file, site, "zoo.cfg, or a compose file that has a ZooKeeper server");
  return zookeeper_settings_of(servers.front(), site.problems);
}

Settings import_topic(const ConfigFile& file, const ImportSite& site) {
  const auto topics = cluster_in(file, *site.symbols, site.problems).topics;
  if (topics.empty()) return refuse(file, site, "a topic's settings or a Strimzi KafkaTopic");
  const auto name = text_under(site.table, "name");
  if (name.empty() || topics.size() == 1) {
    add_topics(std::span(topics).subspan(1), file, site);
    return fill_topic(topics.front(), site);
  }
  const auto found = std::ranges::find(topics, name, &TopicDefinition::name);
  if (found != topics.end()) return fill_topic(*found, site);
  file.at.fail(site.problems,
               format("{}: expected a topic named \"{}\" in this file", site.path, name));
  return {};
}

}  // namespace logquake::scenario::config
