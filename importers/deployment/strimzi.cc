#include "importers/deployment/strimzi.h"

#include <algorithm>
#include <set>

#include "harness/document/patterns.h"
#include "importers/damage.h"
#include "importers/deployment/cluster_definition.h"
#include "importers/deployment/service_roles.h"
#include "sim/base/format.h"
#include "sim/base/setting_values.h"

namespace logquake::scenario::config {
namespace {

void list_other_fields(const YamlNode& map, std::string_view read, const std::string& what,
                       Problems& problems) {
  Settings unread;
  for (const auto& field : map.children) {
    if (!has_match(field.key, format("^({})$", read))) unread.set({field.key, {}, field.at});
  }
  list_names(what + ": not read", unread, problems);
}

void copy_field(const YamlNode& field, const char* name, Settings& settings) {
  if (!field.is_null()) settings.set({name, field.text, field.at});
}

}  // namespace

std::vector<YamlNode> resources_of(const std::vector<YamlNode>& documents, std::string_view kind) {
  std::vector<YamlNode> found;
  for (const auto& document : documents) {
    if (document["kind"].text == kind) found.push_back(document);
    for (auto& item : resources_of(document["items"].children, kind))
      found.push_back(std::move(item));
  }
  return found;
}

bool is_of_other_cluster(const YamlNode& resource, const YamlNode& kafka) {
  const auto& label = resource["metadata"]["labels"]["strimzi.io/cluster"];
  return !label.is_null() && !kafka["metadata"]["name"].is_null() &&
         label.text != kafka["metadata"]["name"].text;
}

std::vector<ComposeService> containers_of(const std::vector<YamlNode>& documents) {
  std::vector<ComposeService> services;
  for (const auto& resource : documents) {
    if (!has_match(resource["kind"].text, "^(StatefulSet|Deployment|ReplicationController)$"))
      continue;
    for (const auto& container : resource["spec"]["template"]["spec"]["containers"].children) {
      if (!has_match(container["image"].text, "kafka|cp-server|zookeeper|connect")) continue;
      ComposeService service{resource["metadata"]["name"].text, container.at,
                             container["image"].text};
      service.replicas = number_value<std::uint8_t>(resource["spec"]["replicas"].text).value_or(1);
      service.command = {
          "command",
          flattened(container["command"]).value("") + flattened(container["args"]).value(""),
          container.at};
      for (const auto& source : container["envFrom"].children) {
        const auto& name = source["configMapRef"]["name"];
        const auto map = std::ranges::find_if(documents, [&](const YamlNode& each) {
          return each["kind"].text == "ConfigMap" && each["metadata"]["name"].text == name.text;
        });
        if (map != documents.end())
          service.environment.merge(flattened((*map)["data"]));
        else
          source.at.leave_out(service.deferred,
                              format("{}: not read: the variables of envFrom", service.name));
      }
      for (const auto& variable : container["env"].children) {
        const auto& value = variable["value"];
        service.environment.set(
            {variable["name"].text, value.text, value.is_null() ? variable.at : value.at,
             value.is_null() || has_match(value.text, R"(\$[({])") ? "another resource" : ""});
      }
      const auto is_disk = [](const Setting& each) {
        return has_match(each.name, "(?i)volumeClaim|hostPath");
      };
      service.lacks_volume = std::ranges::none_of(flattened(resource["spec"]).all, is_disk);
      services.push_back(std::move(service));
    }
  }
  return services;
}

Settings strimzi_broker_settings(const YamlNode& kafka, Problems& problems) {
  const auto& spec = kafka["spec"];
  if (!spec["kafka"].is_map()) kafka.at.fail(problems, "Kafka: expected spec.kafka");
  auto settings = flattened(spec["kafka"]["config"]);
  for (const auto& field : spec["kafka"]["config"].children) {
    // YAML reads {{ value }} as a map.
    if (field.is_map() ? flattened(field).all.empty() : has_match(field.text, R"(\{\{|\$[{(])"))
      settings.set(unreadable_setting(field.key, field.at, "it is a placeholder"));
  }
  if (spec["zookeeper"].is_null()) settings.set({"process.roles", "broker", kafka.at});
  constexpr auto protocol = "inter.broker.protocol.version";
  if (has_match(settings.value(protocol),
                R"(^3\.[89])")) {  // It enables nothing that is simulated.
    settings.erase(protocol);
  }
  list_other_fields(spec, "kafka|zookeeper", "Kafka spec", problems);
  list_other_fields(spec["kafka"], "config|replicas|version|rack", "Kafka spec.kafka", problems);
  list_other_fields(spec["zookeeper"], "replicas", "Kafka spec.zookeeper", problems);
  return settings;
}

Settings strimzi_worker_settings(const YamlNode& connect, Problems& problems) {
  const auto& spec = connect["spec"];
  auto settings = flattened(spec["config"]);
  copy_field(spec["groupId"], "group.id", settings);
  copy_field(spec["configStorageTopic"], "config.storage.topic", settings);
  copy_field(spec["offsetStorageTopic"], "offset.storage.topic", settings);
  copy_field(spec["statusStorageTopic"], "status.storage.topic", settings);
  settings.set_default({"offset.flush.interval.ms", "60000", connect.at});
  list_other_fields(spec, "config|replicas|groupId|.*StorageTopic", "KafkaConnect spec", problems);
  return settings;
}

Settings strimzi_connector_settings(const YamlNode& connector, Problems& problems) {
  const auto& spec = connector["spec"];
  auto settings = flattened(spec["config"]);
  copy_field(connector["metadata"]["name"], "name", settings);
  copy_field(spec["class"], "connector.class", settings);
  copy_field(spec["tasksMax"], "tasks.max", settings);
  if (spec["class"].is_null()) connector.at.fail(problems, "KafkaConnector: expected spec.class");
  if (spec["pause"].text == "true" || has_match(spec["state"].text, "paused|stopped"))
    spec.at.fail(problems,
                 "KafkaConnector: this connector is paused or stopped; expected state: running");
  list_other_fields(spec, "config|class|tasksMax|pause|state", "KafkaConnector spec", problems);
  return settings;
}

bool has_only_ephemeral_storage(const std::vector<YamlNode>& documents, Problems& problems) {
  std::optional<Location> ephemeral;
  bool has_volume = false;
  for (const auto* kind : {"Kafka", "KafkaNodePool"}) {
    for (const auto& resource : resources_of(documents, kind)) {
      for (const auto& field : flattened(resource["spec"]).all) {
        if (!has_match(field.name, R"(^(kafka\.)?storage\.)")) continue;
        if (field.value == "ephemeral") ephemeral = field.at;
        has_volume |= field.value == "persistent-claim";
      }
    }
  }
  if (ephemeral && has_volume) leave_out_at(*ephemeral, problems, std::string(mixed_storage));
  return ephemeral && !has_volume;
}

void read_zone_spread(const std::vector<YamlNode>& documents, ClusterDefinition& cluster) {
  std::set<std::string> named_zones;
  const auto visit = [&](this const auto& self, const YamlNode& node) -> void {
    const auto is_zone_label = [](const YamlNode& each) { return each.text.ends_with("/zone"); };
    cluster.is_spread |= is_zone_label(node["topologyKey"]);
    if (is_zone_label(node["key"]) && node["operator"].text == "In") {
      for (const auto& zone : node["values"].children) named_zones.insert(zone.text);
    }
    for (const auto& child : node.children) {
      if (child.key != "podAffinity") self(child);  // That one keeps pods together.
    }
  };
  for (const auto& kafka : resources_of(documents, "Kafka")) {
    visit(kafka["spec"]["kafka"]);
    cluster.has_racks |= cluster.is_spread && !kafka["spec"]["kafka"]["rack"].is_null();
  }
  for (const auto& pool : resources_of(documents, "KafkaNodePool")) {
    if (has_match(flattened(pool["spec"]).value("roles"), "broker")) visit(pool["spec"]);
  }
  for (const auto& set : resources_of(documents, "StatefulSet")) {
    if (!with_role(containers_of({set}), Role::broker).empty()) visit(set["spec"]);
  }
  cluster.zones = static_cast<int>(named_zones.size());
  if (cluster.zones > 0) cluster.is_spread = cluster.zones > 1;
}

int strimzi_broker_count(const YamlNode& kafka, const std::vector<YamlNode>& documents,
                         Location& at) {
  const auto replicas = [&at](const YamlNode& spec) {
    at = spec["replicas"].at;
    return number_value<std::int16_t>(spec["replicas"].text).value_or(0);
  };
  int count = 0;
  for (const auto& pool : resources_of(documents, "KafkaNodePool")) {
    if (!is_of_other_cluster(pool, kafka) &&
        has_match(flattened(pool["spec"]).value("roles"), "broker"))
      count += replicas(pool["spec"]);
  }
  return count > 0 ? count : replicas(kafka["spec"]["kafka"]);
}

}  // namespace logquake::scenario::config
