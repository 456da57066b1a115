#include "models/connect/worker/plugin_requests.h"

#include <algorithm>
#include <utility>

#include "models/connect/plugins/connector_request.h"
#include "models/connect/plugins/connector_validation.h"
#include "models/connect/plugins/plugin_registry.h"
#include "sim/base/format.h"

namespace logquake::connect {
namespace {

Json definition_json(const ConfigKey& defined) {
  return Json::Object{{"name", defined.name},
                      {"type", name_of(defined.type)},
                      {"required", defined.required},
                      {"default_value", defined.fallback ? Json(*defined.fallback) : Json()},
                      {"importance", defined.required ? "HIGH" : "MEDIUM"},
                      {"documentation", defined.expected},
                      {"group", nullptr},
                      {"width", "NONE"},
                      {"display_name", defined.name},
                      {"dependents", Json::Array{}},
                      {"order", -1}};
}

Json value_json(const ConfigKey& defined, const Properties& config, Json::Array errors) {
  Json value = defined.fallback ? Json(*defined.fallback) : Json();
  if (config.contains(defined.name))
    value = defined.type == ConfigType::password ? "[hidden]" : config.at(defined.name);
  return Json::Object{{"name", defined.name},
                      {"value", std::move(value)},
                      {"recommended_values", Json::Array{}},
                      {"errors", std::move(errors)},
                      {"visible", true}};
}

/// "JdbcSink", with or without its package and its "Connector".
std::string bare_name(std::string_view name) {
  std::string simple = simple_name(name);
  if (simple.ends_with("Connector")) simple.resize(simple.rfind("Connector"));
  return simple;
}

}  // namespace

HttpResponse plugin_settings(const RestRequest& request) {
  const auto plugin = find_connector_plugin(request.connector);
  if (!plugin)
    return error_response({ErrorCode::not_found, format("Unknown plugin {}.", request.connector)});
  const ConfigDefinition definition = class_of(*plugin).settings;
  Json::Array all;
  for (const ConfigKey& defined : definition.keys()) all.push_back(definition_json(defined));
  return {200, {}, to_json_text(all)};
}

HttpResponse validate_settings(const RestRequest& request, std::string_view worker_group,
                               bool is_exactly_once) {
  const auto body = parse_json(request.body);
  if (!body) return error_response({ErrorCode::internal, to_string(body.error())});
  std::vector<ConnectorProblem> unread;
  const Json* name = body->find("name");
  Properties config =
      read_create_request(
          Json::Object{{"name", name == nullptr ? Json("-") : *name}, {"config", *body}}, unread)
          .config;
  if (name == nullptr) config.erase("name");
  if (!config.contains("connector.class")) {
    return error_response(
        {ErrorCode::internal, "org.apache.kafka.connect.runtime.rest.errors.BadRequestException: " +
                                  missing_class_message(config)});
  }
  if (const auto& type = config.at("connector.class");
      bare_name(type) != bare_name(request.connector)) {
    return error_response(
        {ErrorCode::bad_request, format("Included connector type {} does not match request type {}",
                                        type, request.connector)});
  }
  const auto plugin = plugin_of(config);
  if (!plugin) return error_response(plugin.error());
  auto problems = validate_connector(*plugin, config, worker_group);
  if (auto unmet = unmet_exactly_once(config, is_exactly_once))
    problems.push_back(std::move(*unmet));
  std::erase_if(problems, [](const ConfigProblem& problem) { return problem.is_late; });
  std::vector<ConfigKey> keys = definition_of(*plugin).keys();
  for (const ConfigProblem& problem : problems) {
    if (std::ranges::count(keys, problem.key, &ConfigKey::name) == 0)
      keys.push_back(key(problem.key, ConfigType::string, std::nullopt));
  }
  Json::Array configs;
  std::int64_t count = 0;
  for (const ConfigKey& defined : keys) {
    Json::Array errors;
    for (const ConfigProblem& problem : problems) {
      if (problem.key != defined.name) continue;
      errors.emplace_back(problem.message);
      errors.insert(errors.end(), problem.further.begin(), problem.further.end());
    }
    count += std::ssize(errors);
    configs.emplace_back(Json::Object{{"definition", definition_json(defined)},
                                      {"value", value_json(defined, config, std::move(errors))}});
  }
  return {200,
          {},
          to_json_text(Json::Object{{"name", plugin->class_name},
                                    {"error_count", count},
                                    {"groups", Json::Array{}},
                                    {"configs", std::move(configs)}})};
}

}  // namespace logquake::connect
