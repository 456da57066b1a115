#include "scenarios/platform/wire/doors.h"

#include <functional>

#include "harness/run/replay_command.h"
#include "models/connect/registry/schema_registry.h"
#include "models/database/values/engine_kind.h"
#include "scenarios/common/interpreters.h"
#include "scenarios/database/plan/postgres_support.h"
#include "scenarios/kafka/wire/kafka_protocol.h"
#include "scenarios/zookeeper/wire/zookeeper_door.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::scenario {
namespace {

/// For the listener that asks the least of a client.
std::string kcat_example(const kafka::SecurityConfig& config) {
  const auto listener = std::ranges::min(config.listeners, {}, [](const auto& each) {
    return std::pair(each.uses_sasl, each.uses_tls);
  });
  std::string example = "kcat -b {host}:{port} -L";
  if (listener.uses_sasl || listener.uses_tls)
    example += format(" -X security.protocol={}{}", listener.uses_sasl ? "SASL_" : "",
                      listener.uses_tls ? "SSL" : "PLAINTEXT");
  if (listener.uses_tls) example += " -X ssl.ca.location={tls}/ca.pem";
  if (listener.needs_certificate)
    example += " -X ssl.certificate.location={tls}/client.pem -X ssl.key.location={tls}/client.pem";
  if (listener.uses_sasl)
    example += format(" -X sasl.mechanism={} -X sasl.username=NAME -X sasl.password=...",
                      config.mechanisms.begin()->first);
  return example;
}

TlsPort tls_port_of(const kafka::SecurityConfig& config) {
  TlsPort port{.needs_certificate = true};
  for (const auto& listener : config.listeners) {
    if (!listener.uses_tls) continue;
    port.has_listener = true;
    port.asks_for_certificate |= listener.asks_for_certificate;
    port.needs_certificate &= listener.needs_certificate;
  }
  return port.has_listener ? port : TlsPort();
}

Door kafka_door(const sim::Address& broker, int number, const KafkaPlan& plan,
                const std::shared_ptr<ClusterSecurity>& shared) {
  const auto properties = plan.properties_of_broker(number);
  const auto security = std::make_shared<BrokerSecurity>(properties, shared);
  const auto session_ms =
      parse_number<int>(properties.values()["group.consumer.session.timeout.ms"]);
  const Duration session = session_ms ? *session_ms * 1ms : default_consumer_session;
  return {.inside = broker,
          .protocol = "kafka",
          .usual_port = 9092,
          .interpreter =
              std::bind_front(secured_kafka_interpreter, plan.cluster.release, security, session),
          .example = kcat_example(security->config()),
          .tls = tls_port_of(security->config())};
}

auto http_door_of(const std::string& node, bool takes_any_type) {
  return [node, takes_any_type](const Advertise& advertise) {
    // The advertised host is the text of the connection's `opens` entry.
    const auto policy = advertise ? site_policy_in(advertise({node, 0}).host) : SitePolicy::local;
    return guarded_http_interpreter(takes_any_type, policy);
  };
}

}  // namespace

std::vector<Door> doors_of(const KafkaPlan& plan) {
  const Cluster cluster(plan.cluster);
  std::vector<Door> doors;
  const auto security = std::make_shared<ClusterSecurity>();
  int number = 0;
  for (const auto& broker : cluster.bootstrap_servers())
    doors.push_back(kafka_door(broker, ++number, plan, security));
  for (const auto& node : cluster.zookeeper_nodes()) doors.push_back(zookeeper_door({node, 2181}));
  for (const auto& server : cluster.settings().databases) {
    const auto database = server.databases.empty() ? "" : server.databases.front().name;
    if (server.engine == &database::postgres_engine) {
      if (plan.postgres == nullptr) continue;
      const auto* primary = find_door(doors, server.primary);
      doors.push_back(plan.postgres->door(
          server, primary != nullptr ? primary->details.at("database") : database));
      continue;
    }
    doors.push_back(
        {.inside = {server.node, server.port},
         .protocol = "database",
         .usual_port = 3306,
         .interpreter = [node = server.node](const Advertise&) { return mysql_interpreter(node); },
         .example = format("mariadb -h {{host}} -P {{port}} -u {}{}{}", shell_quoted(server.user),
                           server.password.empty() ? "" : " -p" + shell_quoted(server.password),
                           database.empty() ? "" : " " + shell_quoted(database)),
         .details = {
             {"user", server.user}, {"password", server.password}, {"database", database}}});
  }
  for (const auto& node : cluster.connect_nodes()) {
    doors.push_back({{node, cluster.connect_address().port},
                     "connect",
                     8083,
                     http_door_of(node, false),
                     "curl http://{host}:{port}/connectors"});
  }
  if (cluster.settings().has_schema_registry) {
    doors.push_back({{std::string(connect::registry_node), connect::registry_port},
                     "registry",
                     connect::registry_port,
                     http_door_of(std::string(connect::registry_node), true),
                     "curl http://{host}:{port}/subjects"});
  }
  return doors;
}

}  // namespace logquake::scenario
