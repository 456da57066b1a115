#include "models/connect/worker/rest_requests.h"

#include <utility>
#include <vector>

#include "models/connect/data/debezium_version.h"
#include "models/connect/data/json.h"
#include "models/connect/facts.h"
#include "models/connect/plugins/connector_request.h"
#include "models/connect/plugins/connector_validation.h"
#include "models/connect/plugins/plugin_registry.h"
#include "models/connect/worker/plugin_requests.h"
#include "sim/base/format.h"

namespace logquake::connect {
namespace {

// Apache Kafka 3.7.0, kafka-version.properties.
constexpr std::string_view worker_version = "3.7.0";
constexpr std::string_view worker_commit = "2ae524ed625438c5";

HttpResponse ok(std::int32_t status, std::string body = {}) {
  HttpResponse response;
  response.status = status;
  response.body = std::move(body);
  return response;
}

HttpResponse not_found(std::string message) {
  return error_response({ErrorCode::not_found, std::move(message)});
}

/// What Jackson says of a body that it cannot read; nothing maps its exceptions to a 400.
HttpResponse unreadable(const JsonError& error) {
  return error_response(
      {ErrorCode::internal, format("{}\n at [Source: REDACTED "
                                   "(`StreamReadFeature.INCLUDE_SOURCE_IN_LOCATION` disabled); "
                                   "line: {}, column: {}]",
                                   error.message, error.line, error.column)});
}

std::optional<Error> refusal_in(const std::vector<ConnectorProblem>& problems) {
  for (const ConnectorProblem& problem : problems) {
    if (problem.refusal) return problem.refusal;
  }
  return std::nullopt;
}

/// What is said of a connector that is not there.
std::string unknown_connector(RestCall call, const std::string& name) {
  switch (call) {
    case RestCall::pause:
    case RestCall::resume:
    case RestCall::stop:
      return format("Unknown connector {}", name);
    case RestCall::restart:
    case RestCall::restart_task:
      return format("Unknown connector: {}", name);
    default:
      return format("Connector {} not found", name);
  }
}

}  // namespace

RestRequests::RestRequests(const WorkerEnvironment& environment, Herder& herder)
    : environment_(environment), herder_(herder), offsets_(environment, herder) {}

HttpResponse RestRequests::execute(const RestRequest& request) {
  switch (request.call) {
    case RestCall::root:
      return ok(200,
                to_json_text(Json::Object{{"version", worker_version},
                                          {"commit", worker_commit},
                                          {"kafka_cluster_id", environment_.kafka_cluster_id}}));
    case RestCall::plugins:
      return ok(200, plugins_json());
    case RestCall::list:
      return list(request);
    case RestCall::create:
      return create(request);
    case RestCall::put_config:
      return put_config(request);
    case RestCall::status:
      return connector_status(request);
    case RestCall::task_status:
      return task_status(request);
    case RestCall::topics:
    case RestCall::reset_topics:
      return active_topics(request);
    case RestCall::plugin_settings:
      return plugin_settings(request);
    case RestCall::validate:
      return validate_settings(request, environment_.config.group_id,
                               environment_.config.is_exactly_once);
    case RestCall::loggers:
      return loggers_.show(request);
    case RestCall::set_logger:
      return loggers_.set(request, environment_.node.wall_clock());
    case RestCall::internal:  // C-GRP-19
      return error_response(
          {ErrorCode::bad_request, "Internal request missing required signature"});
    default:
      break;
  }
  if (!herder_.fold().contains(request.connector))
    return not_found(unknown_connector(request.call, request.connector));
  return execute_for_connector(request);
}

HttpResponse RestRequests::execute_for_connector(const RestRequest& request) {
  const ConfigFold& fold = herder_.fold();
  const auto& name = request.connector;
  switch (request.call) {
    case RestCall::info:
      return ok(200, connector_info_json(fold, name, type_of(fold, name)));
    case RestCall::config:
      return ok(200, config_json(*fold.connector_config(name)));
    case RestCall::tasks:
      return ok(200, tasks_json(fold, name));
    case RestCall::tasks_config:
      return ok(200, tasks_config_json(fold, name));
    case RestCall::remove: {
      const auto removed = herder_.configs().remove_connector(name);
      if (!removed.ok()) return error_response(removed.error());
      herder_.forget_topics(name);
      return ok(204);
    }
    case RestCall::pause:
    case RestCall::resume:
    case RestCall::stop:
      return change_state(request);
    case RestCall::restart:
      return restart_connector(request);
    case RestCall::restart_task:
      return restart_task(request);
    case RestCall::offsets:
      return offsets_.show(name);
    case RestCall::alter_offsets:
      return offsets_.alter(name, request.body);
    case RestCall::reset_offsets:
      return offsets_.reset(name);
    default:
      return not_found("HTTP 404 Not Found");
  }
}

// C-RST-12, 31, 32; C-INV-35.
HttpResponse RestRequests::create(const RestRequest& request) {
  const auto json = parse_json(request.body);
  if (!json.ok()) return unreadable(json.error());
  std::vector<ConnectorProblem> problems;
  const auto wanted = read_create_request(json.value(), problems);
  if (const auto refusal = refusal_in(problems)) return error_response(*refusal);
  return write_config(wanted.name, wanted.config, wanted.initial_state, false);
}

HttpResponse RestRequests::put_config(const RestRequest& request) {
  const auto json = parse_json(request.body);
  if (!json.ok()) return unreadable(json.error());
  std::vector<ConnectorProblem> problems;
  const Json body = Json::Object{{"name", request.connector}, {"config", json.value()}};
  const auto wanted = read_create_request(body, problems);
  if (const auto refusal = refusal_in(problems)) return error_response(*refusal);
  return write_config(request.connector, wanted.config, std::nullopt, true);
}

HttpResponse RestRequests::write_config(const std::string& name, const Properties& config,
                                        std::optional<TargetState> state, bool may_replace) {
  if (!config.contains("connector.class")) {
    return error_response({ErrorCode::bad_request, missing_class_message(config)});
  }
  const auto plugin = plugin_of(config);
  if (!plugin.ok()) return error_response(plugin.error());
  auto problems = validate_connector(plugin.value(),
                                     with_workers_debezium(config, environment_.config.properties),
                                     environment_.config.group_id);
  if (auto unmet = unmet_exactly_once(config, environment_.config.is_exactly_once))
    problems.push_back(std::move(*unmet));
  if (const auto refusal = refusal_of(plugin.value(), problems)) return error_response(*refusal);
  // Judged first, looked up then: an invalid one is refused with 400 even where the name is taken.
  const bool exists = herder_.fold().contains(name);
  if (exists && !may_replace) {
    return error_response({ErrorCode::already_exists, format("Connector {} already exists", name)});
  }
  herder_.enter(format("writing a config for connector {} to the config topic", name));
  const auto written = herder_.configs().put_connector(name, config, state);
  if (!written.ok()) {
    return error_response({ErrorCode::connect, "Error writing connector configuration to Kafka: " +
                                                   written.error().message});
  }
  for (const IdleSetting& idle : idle_settings(plugin.value(), config)) {
    SettingIgnored fact;
    fact.where = format("connector {}, {}", name, idle.key);
    fact.setting = idle.setting;
    fact.reason = idle.reason;
    environment_.node.record(fact);
  }
  HttpResponse response =
      ok(exists ? 200 : 201, connector_info_json(herder_.fold(), name, plugin->type));
  if (!exists) response.location = format("http://{}/connectors/{}", environment_.worker_id, name);
  return response;
}

HttpResponse RestRequests::change_state(const RestRequest& request) {
  const auto state = request.call == RestCall::pause    ? TargetState::paused
                     : request.call == RestCall::resume ? TargetState::started
                                                        : TargetState::stopped;
  if (state == TargetState::stopped) {  // C-HRD-7
    const auto emptied = herder_.configs().put_tasks(request.connector, {});
    if (!emptied.ok()) return error_response(emptied.error());
  }
  const auto written = herder_.configs().put_target_state(request.connector, state);
  if (!written.ok()) return error_response(written.error());
  return ok(state == TargetState::stopped ? 204 : 202);
}

// C-RST-20, C-TSK-6.
HttpResponse RestRequests::restart_connector(const RestRequest& request) {
  const auto& name = request.connector;
  if (!request.include_tasks && !request.only_failed) {
    herder_.restart({.name = name, .connector = true});
    return ok(204);
  }
  // Whoever runs them reads the request from the topic, this worker too.
  const auto written =
      herder_.configs().put_restart(name, request.include_tasks, request.only_failed);
  if (!written.ok()) return error_response(written.error());
  const auto* status = herder_.statuses().find(connector_status_key(name));
  if (status == nullptr) return not_found(format("Status for connector {} not found", name));
  const RestartPlan plan = herder_.plan_restart(name, request.include_tasks, request.only_failed);
  StatusRecord connector = *status;
  if (plan.connector) connector.state = RunState::restarting;
  auto tasks = herder_.statuses().tasks_of(name);
  for (const TaskId& id : plan.tasks) tasks[id.task].state = RunState::restarting;
  return ok(202, connector_status_json(name, connector, tasks, type_of(herder_.fold(), name)));
}

HttpResponse RestRequests::restart_task(const RestRequest& request) {
  const TaskId id{request.connector, request.task};
  if (herder_.fold().task_config(id) == nullptr) return not_found(format("Unknown task: {}", id));
  herder_.restart({.name = request.connector, .tasks = {id}});
  return ok(204);
}

// C-RST-24.
HttpResponse RestRequests::active_topics(const RestRequest& request) {
  if (!environment_.config.tracks_topics)
    return error_response({ErrorCode::forbidden, "Topic tracking is disabled."});
  if (request.call == RestCall::reset_topics) {
    if (!environment_.config.allows_topic_reset)
      return error_response({ErrorCode::forbidden, "Topic tracking reset is disabled."});
    herder_.forget_topics(request.connector);
    return ok(202);
  }
  const auto topics = herder_.statuses().topics_of(request.connector);
  const Json list = Json::Object{{"topics", Json::Array(topics.begin(), topics.end())}};
  return ok(200, to_json_text(Json::Object{{request.connector, list}}));
}

// C-RST-11.
HttpResponse RestRequests::list(const RestRequest& request) const {
  const ConfigFold& fold = herder_.fold();
  if (!request.expands) {
    Json::Array names;
    for (const std::string& each : fold.connectors()) names.emplace_back(each);
    return ok(200, to_json_text(Json(std::move(names))));
  }
  Json out{Json::Object{}};
  for (const std::string& name : fold.connectors()) {
    Json expansions{Json::Object{}};
    if (request.expands_status) {
      const auto* status = herder_.statuses().find(connector_status_key(name));
      if (status == nullptr) continue;  // it has only just come: left out
      expansions.set("status", parse_json(status_json(name, *status)).value());
    }
    if (request.expands_info) {
      const auto info = connector_info_json(fold, name, type_of(fold, name));
      expansions.set("info", parse_json(info).value());
    }
    out.set(name, std::move(expansions));
  }
  return ok(200, to_json_text(out));
}

std::string RestRequests::status_json(const std::string& name, const StatusRecord& status) const {
  return connector_status_json(name, status, herder_.statuses().tasks_of(name),
                               type_of(herder_.fold(), name));
}

HttpResponse RestRequests::connector_status(const RestRequest& request) const {
  const auto* status = herder_.statuses().find(connector_status_key(request.connector));
  if (status == nullptr)
    return not_found(format("No status found for connector {}", request.connector));
  return ok(200, status_json(request.connector, *status));
}

HttpResponse RestRequests::task_status(const RestRequest& request) const {
  const TaskId id{request.connector, request.task};
  const auto* status = herder_.statuses().find(task_status_key(id));
  if (status == nullptr) return not_found(format("No status found for task {}", id));
  return ok(200, task_status_json(request.task, *status));
}

}  // namespace logquake::connect
