// Helm values. Source: values.yaml of bitnami/kafka, cp-helm-charts and incubator/kafka.
#include <algorithm>

#include "harness/document/patterns.h"
#include "importers/damage.h"
#include "importers/deployment/cluster_definition.h"
#include "sim/base/ascii.h"
#include "sim/base/format.h"
#include "sim/base/setting_values.h"
#include "sim/base/text.h"

namespace logquake::scenario::config {
namespace {

/// Helm ignores a key that the chart does not have, and Bitnami has renamed them twice.
struct ChartGeneration {
  std::string_view name;
  std::string_view keys;  // those with server.properties
  bool has_roles;  // `controller` and `broker`, in place of replicaCount and a key per setting
  std::string_view kafka;
};
constexpr ChartGeneration chart_23{"23 and older", "^(config|configurationOverrides)$", false, ""};
constexpr ChartGeneration chart_31{"24 to 31", "^(config|extraConfig(Yaml)?)$", true, ""};
constexpr ChartGeneration chart_32{"32", "^(config|overrideConfiguration)$", true, "4.0"};

const YamlNode& first_set(std::initializer_list<const YamlNode*> nodes) {
  return **std::find_if(nodes.begin(), nodes.end() - 1,
                        [](const YamlNode* each) { return !each->is_null(); });
}

const YamlNode& chart_in(const YamlNode& values) {
  return first_set({&values["cp-kafka"], &values["kafka"], &values});
}

bool is_filled(const YamlNode& node) { return !node.text.empty() || !node.children.empty(); }

const ChartGeneration* pinned_generation(const YamlNode& values, Problems& problems) {
  for (const auto* name : {"Chart.lock", "Chart.yaml", "requirements.yaml"}) {
    const auto path = path_beside(values.at.file, name);
    if (values.at.file.empty() || !is_file(path)) continue;
    Problems own(problems.file());
    const auto text = load_file(path, values.at, own).value_or(PlacedText{});
    const auto documents = parse_yaml(text, own);
    problems.take(own, false);
    if (!documents || documents->empty()) {
      leave_out_at({path, {1, 1}}, problems, "the chart's version cannot be read");
      continue;
    }
    const auto& root = documents->front();
    for (const auto& chart :
         (&chart_in(values) == &values ? root : root["dependencies"]).as_list()) {
      const auto major =
          parse_number<int>(captured(chart["version"].text, R"(^[~^=v ]*(\d+)\.[^|]*$)"));
      if (chart["name"].text != "kafka" || !major ||
          !has_match(chart["repository"].text + chart["home"].text, "bitnami"))
        continue;
      return *major < 24 ? &chart_23 : *major < 32 ? &chart_31 : &chart_32;
    }
  }
  return nullptr;
}

/// The values as one generation of the chart reads them.
class ChartReading {
 public:
  ChartReading(const YamlNode& chart, const ChartGeneration& generation)
      : chart_(chart), generation_(generation) {
    cluster.version = generation.kafka;
    if (const auto& tag = chart["image"]["tag"];
        generation.has_roles && has_match(tag.text, R"(^\d\.)"))
      cluster.version = tag.text;
    generation.has_roles ? read_roles() : read_replicas();
  }

  ClusterDefinition cluster{.has_cluster = true};
  Settings ignored;  // keys without effect, and why
  Settings without_disks;
  std::size_t kinds_of_pods = 0;

 private:
  void ignore(const YamlNode& node) {
    if (is_filled(node))
      ignored.set({node.key, format("in Bitnami's chart {}", generation_.name), node.at});
  }

  int count(const YamlNode& node, int otherwise) {
    const auto number = parse_number<std::int16_t>(node.text);
    if (number > 0) cluster.brokers.at = node.at;
    is_count_known_ &= number || node.is_null();
    return number ? *number : otherwise;
  }

  void read_replicas() {
    const auto& written =
        first_set({&chart_["replicaCount"], &chart_["brokers"], &chart_["replicas"]});
    if (const int brokers = count(written, 0); brokers > 0)
      cluster.brokers.value = std::to_string(brokers);
    cluster.settings = settings_of_pods(chart_);
    if (!chart_["replicaCount"].is_null())
      cluster.settings.set_default({"offsets.topic.replication.factor", "1", chart_.at});
    ignore(chart_["controller"]);
    ignore(chart_["broker"]);
  }

  void read_roles() {
    const auto& controller = chart_["controller"];
    const bool is_kraft = &generation_ == &chart_32 || chart_["kraft"]["enabled"].text != "false";
    const int combined = !is_kraft || controller["controllerOnly"].text == "true"
                             ? 0
                             : count(controller["replicaCount"], 3);
    const int brokers = count(chart_["broker"]["replicaCount"], 0);
    if (is_count_known_ && combined + brokers > 0)
      cluster.brokers.value = std::to_string(combined + brokers);
    std::vector<Settings> pods;
    if (combined > 0) pods.push_back(settings_of_pods(controller));
    if (brokers > 0 || combined == 0 || !is_count_known_) {
      pods.push_back(settings_of_pods(chart_["broker"]));
    } else {
      for (const auto& field : chart_["broker"].children) {
        if (is_filled(field) && has_match(field.key, "(?i)config|extraEnvVars"))
          ignored.set({"broker." + field.key, "without broker pods", field.at});
      }
    }
    // The controllers elect the leaders, also where they are no brokers.
    if (is_kraft && combined == 0) {
      const auto own = settings_of_pods(controller);
      if (const auto* unclean = own.find("unclean.leader.election.enable"))
        pods.back().set(*unclean);
    }
    cluster.settings = one_of_configurations(pods, "it differs between controller and broker pods");
    if (is_kraft) cluster.settings.set_default({"process.roles", "broker,controller", chart_.at});
    ignore(chart_["replicaCount"]);
  }

  Settings settings_of_pods(const YamlNode& role) {
    ++kinds_of_pods;
    if (const auto& enabled = role["persistence"]["enabled"]; enabled.text == "false")
      without_disks.set({role.key, {}, enabled.at});
    const auto own_or_shared = [&](const char* key) -> const YamlNode& {
      return is_filled(role[key]) ? role[key] : chart_[key];
    };
    if (const auto& map = own_or_shared("existingConfigmap"); is_filled(map))
      return unreadable_configuration(map.at, "existingConfigmap replaces the chart's settings");
    const auto& whole = own_or_shared("config");
    const bool is_replaced = is_filled(whole) && &generation_ == &chart_31;
    auto settings = properties_in(whole);
    for (const auto* node : {&chart_, &role}) {
      add_single_keys(*node, settings);
      for (const auto* key :
           {"extraConfig", "extraConfigYaml", "overrideConfiguration", "configurationOverrides"}) {
        if (has_match(key, generation_.keys) && !is_replaced)
          settings.merge(properties_in((*node)[key]));
        else
          ignore((*node)[key]);
      }
      for (const auto& variable : (*node)["extraEnvVars"].children) {
        const auto name =
            replaced(lower_case(captured(variable["name"].text, "^KAFKA_CFG_(.+)")), "_", ".");
        const auto& value = variable["value"];
        if (!name.empty())
          settings.set(value.is_null()
                           ? unreadable_setting(name, variable.at, "it comes from another resource")
                           : Setting{name, value.text, value.at});
      }
    }
    for (auto& each : settings.all) {
      if (has_match(each.value, R"(\{\{|\$[{(])"))
        each = unreadable_setting(each.name, each.at, "it is a template");
    }
    return settings;
  }

  static Settings properties_in(const YamlNode& field) {
    if (has_match(field.text, R"((?m)^\s*\{\{)"))
      return unreadable_configuration(field.at, field.key + " is a template");
    TextAssembly lines;
    lines.add("\n" + field.text, field.at);
    return field.is_map() ? flattened(field) : parse_settings(lines.text());
  }

  void add_single_keys(const YamlNode& node, Settings& settings) {
    for (const auto* name :
         {"default.replication.factor", "offsets.topic.replication.factor",
          "transaction.state.log.replication.factor", "transaction.state.log.min.isr",
          "num.partitions", "auto.create.topics.enable", "log.retention.hours"}) {
      for (const auto& field : node.children) {
        if (plain_name(field.key) != plain_name(name)) continue;
        if (generation_.has_roles)
          ignore(field);
        else
          settings.set_default({name, field.text, field.at});
      }
    }
  }

  const YamlNode& chart_;
  const ChartGeneration& generation_;
  bool is_count_known_ = true;
};

/// Without a version: the generations that ignore the fewest keys, the oldest first.
std::vector<const ChartGeneration*> fitting_generations(const YamlNode& chart) {
  std::vector all{&chart_31, &chart_32};
  if (chart["controller"].is_null() && chart["broker"].is_null())
    all.insert(all.begin(), &chart_23);
  const auto misfits = [&](const auto* each) {
    return ChartReading(chart, *each).ignored.all.size();
  };
  const auto fewest = misfits(std::ranges::min(all, {}, misfits));
  std::erase_if(all, [&](const auto* each) { return misfits(each) > fewest; });
  if (fewest == 0) all.resize(1);
  return all;
}

std::vector<TopicDefinition> provisioned_topics(const YamlNode& chart) {
  std::vector<TopicDefinition> topics;
  const auto& provisioning = chart["provisioning"];
  for (const auto& topic :
       (provisioning["enabled"].text == "true" ? provisioning : chart)["topics"].children) {
    const auto& replicas =
        first_set({&topic["replicationFactor"], &provisioning["replicationFactor"]});
    if (!topic["name"].is_null())
      topics.push_back({topic["name"].text,
                        first_set({&topic["partitions"], &provisioning["numPartitions"]}).text,
                        replicas.is_null() ? "1" : replicas.text,
                        topic["config"].is_map() ? flattened(topic["config"]) : Settings{},
                        topic.at,
                        replicas.at,
                        {},
                        replicas.is_map()});
  }
  return topics;
}

}  // namespace

bool has_helm_cluster(const YamlNode& values) {
  const auto& chart = chart_in(values);
  const bool is_named =
      &chart != &values ||
      has_match(values.at.file, R"((?i)kafka(?![-_]?(ui|connect|exporter|rest))[^/]*(/[^/]*)?$)");
  const auto is_chart_key = [&](const YamlNode& each) {
    return has_match(each.key, "^(kraft|offsetsTopicReplicationFactor)$") ||
           (&chart != &values && each.key == "replicaCount") ||
           (is_named && each.is_map() &&
            has_match(each.key,
                      "^(controller|listeners|configurationOverrides|overrideConfiguration|"
                      "zookeeper|provisioning)$"));
  };
  return values["spring"].is_null() && std::ranges::any_of(chart.children, is_chart_key);
}

ClusterDefinition helm_cluster(const YamlNode& values, Problems& problems) {
  if (!has_helm_cluster(values)) return {};
  const auto& chart = chart_in(values);
  const auto* pinned = pinned_generation(values, problems);
  const auto generations = pinned != nullptr ? std::vector{pinned} : fitting_generations(chart);
  const ChartReading reading(chart, *generations.front());
  std::vector<Settings> candidates;
  for (const auto* each : generations)
    candidates.push_back(ChartReading(chart, *each).cluster.settings);
  auto cluster = reading.cluster;
  cluster.settings = one_of_configurations(
      candidates, "it depends on the chart's version, which no Chart.yaml pins");
  cluster.topics = provisioned_topics(chart);

  const auto version = generations.front()->name;
  for (const auto& key : reading.ignored.all)
    leave_out_at(key.at, problems, format("{} has no effect {}", key.name, key.value));
  if (pinned == nullptr && chart["configurationOverrides"].is_null()) {
    const auto newest = ChartReading(chart, chart_32).ignored.all;
    const auto lost = std::ranges::find_if(
        newest, [&](const Setting& each) { return reading.ignored.find(each.name) == nullptr; });
    if (lost != newest.end())
      leave_out_at(
          lost->at, problems,
          format("no Chart.yaml pins the chart's version: read as Bitnami's {}, but 32 ignores {}",
                 version, lost->name));
  }
  const auto& without_disks = reading.without_disks.all;
  cluster.lacks_volumes = !without_disks.empty() && without_disks.size() == reading.kinds_of_pods;
  if (!without_disks.empty() && !cluster.lacks_volumes)
    leave_out_at(without_disks.front().at, problems, std::string(mixed_storage));
  return cluster;
}

std::optional<PlacedText> with_helm_values(PlacedText text, Problems& problems) {
  const auto at = location_in(text);
  const auto path = at.file.substr(0, at.file.rfind("templates/")) + "values.yaml";
  const auto values =
      is_file(path) ? keys_of(load_file(path, at, problems).value_or(PlacedText{})) : Settings{};
  std::string filled;
  for (const auto& piece : all_matches(text.text, R"((?s)\{\{-?\s*(.*?)\s*-?\}\}|\{|[^{]+)")) {
    const auto& action = piece.groups[1];
    const auto name =
        captured(action, R"(^(?:if )?\$?\.Values\.([\w.]+)(?: *\| *(?:quote|int|default \S+))*$)");
    const auto value = values.value(name, captured(action, R"re(default "?([^\s"]+))re"));
    auto line = filled.substr(filled.size() - std::min<std::size_t>(filled.size(), 200));
    line.erase(0, line.rfind('\n') + 1);
    if (action.empty()) {
      filled += piece.groups[0];
    } else if (has_match(action, "^(if|else|range|with)")) {
      if (value != "true") return std::nullopt;
    } else if (!name.empty() && !value.empty()) {
      filled += value;
    } else if (has_match(line, "(?i)replica|partition") ||
               has_match(action, "(?i)toYaml.*(config|env)")) {
      return std::nullopt;
    } else if (!trimmed_value(line).empty()) {
      filled += "release";
    }
  }
  text.text = filled;
  return text;
}

}  // namespace logquake::scenario::config
