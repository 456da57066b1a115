// Every modelled setting, mode, workload, action and fault occurs in a swarm of exam.toml, or has a
// reason below. The lists come from the program, so a new feature fails here until a swarm draws it.
// scenarios/operations/operations_test.py does the same for the operations of each API.
#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "harness/hunt/exam_paper.h"
#include "harness/scenario/fault_chain.h"
#include "harness/scenario/scenario.h"
#include "models/broker/config_table.h"
#include "models/client/config_table.h"
#include "models/connect/plugins/connector_text.h"
#include "models/connect/plugins/plugin_registry.h"
#include "models/connect/transforms/transform_chain.h"
#include "models/connect/worker/worker_config_table.h"
#include "models/database/server/my_cnf.h"
#include "models/database/server/option_names.h"
#include "models/streams/runtime/config.h"
#include "models/zookeeper/zoo_cfg.h"
#include "scenarios/gossip/gossip_kit.h"
#include "scenarios/kits/services_kit.h"
#include "scenarios/platform/kafka_kit.h"
#include "scenarios/zookeeper/zookeeper_kit.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::scenario::swarm_coverage_test {
namespace {

using connect::split_list;

/// Features by the reason why no swarm draws them. One that begins with "/" or "." stands for all
/// that end so.
std::map<std::string, std::string> exemptions() {
  return {
      {"they only choose settings, before a run", ".variables, records.library"},
      {"they only narrow a run; the scenarios of `init` use them",
       "cluster.assumed, consume.has_offsets"},
      {"it turns a power loss into wipe_disk, which swarms draw", "cluster.ephemeral_storage"},
      {"built-in scenarios start no real servers; conformance/faults runs them",
       "action=change-release, action=raise-features, cluster.releases, cluster.upgrade_to, "
       "action=unregister-broker, cluster.log_level, cluster.placement, cluster.runtime, "
       "cluster.release, connect.debezium_release, connect.plugins, connect.runtime, "
       "consume.runtime, database.image, database.runtime, produce.runtime, share.runtime"},
      {"built-in scenarios start no commands; conformance/programs tests programs",
       "action=delay-request, action=dump-threads, action=fail-statement, "
       "action=stop-program, http.after, http.body, http.count, http.every, http.headers, "
       "http.method, http.path, http.retries, http.timeout, http.to, program.command, "
       "program.copies, program.directory, program.env, program.events, program.exits, "
       "program.hosts, program.name, program.restart, program.restart_delay, program.stop_grace, "
       "program.tolerate, program.after, program.env_file, program.mounts, program.ports, "
       "program.restart_delay_max, program.restart_slot, program.snapshot, program.spare, "
       "program.volumes, program.workdir, "
       "workload=http"},
      {"only programs call stubs or read these; conformance/programs tests them",
       "action=fail-http, stub.body, stub.delay, stub.headers, stub.idempotency_key, stub.name, "
       "database.trust, effects.consumers, effects.every, effects.input, effects.malformed_topic, "
       "effects.third_after, "
       "effects.accept, effects.directory, stub.memory, effects.strict, effects.varied, "
       "effects.race, effects.retries, "
       "effects.rounds, program.entrypoint, program.image, stub.protocol, "
       "stub.port, stub.route, stub.status, produce.avro_schema, produce.headers"},
      {"only `logquake test` reads them; conformance/programs tests it",
       "test.input, test.peers, test.prepare, test.samples, test.seed_data"},
      {"it tests real client libraries; conformance/programs draws it",
       "retriable_faults.hold_transactions"},
      {"accepted and listed as left out, but not simulated",
       "/connection.restart.on.errors, /flush.max.retries, /table.naming.strategy, "
       "/use.reduction.buffer, /column.propagate.source.type, /connect.keep.alive, "
       "/database.initial.statements, /datatype.propagate.source.type, "
       "/field.name.adjustment.mode=avro_unicode, /gtid.source.excludes, /gtid.source.includes, "
       "/notification.sink.topic.name, /post.processors, /snapshot.query.mode, "
       "/snapshot.tables.order.by.row.count, /sourceinfo.struct.maker, "
       "/transaction.metadata.factory"},
      {"an address, a name or a credential",
       "/bootstrap.servers, /client.id, /group.id, /config.storage.topic, /offset.storage.topic, "
       "/status.storage.topic, /listeners, /rest.advertised.host.name, connector.name, /server_id, "
       "database.password, database.user, /database.port, /topic.delimiter, "
       "/topic.heartbeat.prefix, /topic.transaction, publish.node, receive.node, slot-reader.slot, "
       "sql.password, sql.server, sql.user, /clientPort, /dataDir, /server.*"},
      {"another spelling or unit of something that is drawn",
       "/log.message.timestamp.difference.max.ms, /message.timestamp.difference.max.ms, "
       "/log.retention.hours, /log.retention.minutes, /log.roll.hours, /log.roll.jitter.hours, "
       "/expire_logs_days, cluster.zoo_cfg, /schema.history.internal.producer.acks=-1, "
       "/zookeeper.extendedTypesEnabled, connect.debezium, /connector.plugin.version"},
      {"only for `serve`, real clients or handlers in C++",
       "action=leads-to, /offset.metadata.max.bytes, /exclude.internal.topics, "
       "/topic.tracking.allow.reset, /4lw.commands.whitelist, .handler"},
      {"connector boundaries and config providers are not modelled",
       "/transaction.boundary=connector, /config.action.reload"},
      {"it only shortens or scripts a workload, or switches a check off",
       "commands.ctrl_c, consume.awaited, connect.restarts_failed, publish.after, publish.count, "
       "receive.after, records.after, records.count, records.lines, "
       "records.properties, requests.after, requests.count"},
      {"a conversion of values that faults do not affect",
       "/numeric.mapping, /numeric.precision.mapping, /timestamp.granularity, /database.time_zone, "
       "/collation_server"},
      {"it needs an operator's steps in a fixed order",
       "/snapshot.mode=recovery, /snapshot.mode=schema_only_recovery, /slave_start, "
       "/super_read_only, /binlog_expire_logs_auto_purge"},
      {"the URL chooses the same dialect", "/dialect.name=PostgreSqlDatabaseDialect"},
      {"the PostgreSQL connector accepts them with a notice that they have no effect",
       ".PostgresConnector/database.query.timeout.ms, .PostgresConnector/include.schema.changes, "
       ".PostgresConnector/skip.messages.without.change, "
       ".PostgresConnector/snapshot.lock.timeout.ms, .PostgresConnector/snapshot.locking.mode, "
       "/hstore.handling.mode, /publish.via.partition.root, /schema.refresh.mode, "
       "/slot.stream.params, /xmin.fetch.interval.ms"},
      {"it is drawn as cluster.racks", "/broker.rack"},
      {"only the gossip example sends datagrams; the kernel's properties draw these",
       "fault=datagram_corruption, fault=datagram_duplication, fault=datagram_loss, "
       "fault=datagram_reordering"},
      {"drawn faults end by their own `for`", "fault=heal_link"},
      {"a new group could never start", "/auto.offset.reset=none"},
      {"only one value is modelled", "/quote.sql.identifiers"},
  };
}

std::string bare_class(const std::string& name) {
  return connect::simple_name(name.substr(0, name.find('$')));
}

/// The values that swarms give to each key: "topic.properties/cleanup.policy", "produce.every".
class DrawnValues {
 public:
  void add_swarm(const Scenario& swarm) {
    Value plain = swarm.document;
    plain.remove("swarm");
    has_deeds_ = false;
    add("", plain);
    for (const auto& trial : swarm_trials(swarm.swarm)) {
      for (const auto& draw : trial.draws) {
        Value document = plain;
        for (const auto& setting : draw) EXPECT_EQ(assign(document, setting.key, setting.text), "");
        add("", document);
      }
    }
    if (!has_deeds_) return;
    for (const auto& deed : swarm.setup->targets().admin_operations) note("action", deed.action);
  }

  /// "group.*" stands for all keys that begin so.
  std::set<std::string> of(std::string key) const {
    const bool is_prefix = key.ends_with('*');
    if (is_prefix) key.pop_back();
    const auto found = values_.lower_bound(key);
    if (found == values_.end()) return {};
    if (is_prefix ? !found->first.starts_with(key) : found->first != key) return {};
    return found->second;
  }

 private:
  void note(const std::string& key, std::string_view value) {
    values_[key].insert(lower_case(value));
  }

  void add(std::string path, const Value& value) {
    for (const auto& element : value.elements()) add(path, element);
    if (value.is(Value::Kind::list)) return;
    if (path == "workload") {
      path = value.find("type")->text();
      note("workload", path);
    }
    for (const auto& entry : value.entries()) {
      if (path == "fault" || path == "faults.sequence.steps") note("fault", entry.key);
      add(path.empty() ? entry.key : path + "." + entry.key, entry.value);
    }
    const auto text = value.is(Value::Kind::text) ? value.text() : found_phrase(value);
    note(path.ends_with("invoke.action") ? "action" : path, text);
    if (path == "faults.mix") add_mix(split_list(text));
    if (path == "connector.json") add_connector(connect::read_connector_text(text).request.config);
    if (path == "replica.my_cnf") path = "database.my_cnf";
    if (path.ends_with("properties") || path.ends_with("zoo_cfg") || path.ends_with("my_cnf")) {
      for (const auto& entry : read_properties(text).entries)
        note(path + "/" + entry.key, entry.value);
    }
  }

  void add_mix(const std::vector<std::string>& names) {
    for (const auto family : every(FaultFamily{})) {
      if (!contains(names, name_of(family))) continue;
      note("family", name_of(family));
      for (const auto kind : swarm_kinds(family)) note("fault", kind);
      has_deeds_ = has_deeds_ || family == FaultFamily::deed;
    }
  }

  void add_connector(const connect::Properties& config) {
    const auto plugin = connect::plugin_of(config).value();
    note("connector.class", plugin.class_name);
    for (const auto& [name, value] : config) {
      note("connector/" + name, value);
      note(plugin.class_name + "/" + name, value);
      if (name.ends_with(".type")) note("transformation", bare_class(value));
    }
  }

  std::map<std::string, std::set<std::string>> values_;
  bool has_deeds_ = false;
};

/// Collects what the program models and no swarm draws.
struct Gaps {
  const DrawnValues& drawn;
  std::set<std::string> missing{};

  void need_value(const std::string& key, std::string_view value) {
    if (!drawn.of(key).contains(lower_case(value))) missing.insert(format("{}={}", key, value));
  }

  /// Some value other than the default, and each of its modes.
  void need_setting(const std::string& key, std::string_view usual,
                    const std::vector<std::string>& modes = {}) {
    auto values = drawn.of(key);
    values.erase(lower_case(usual));
    if (values.empty()) {
      missing.insert(key);
      return;
    }
    for (const auto& mode : modes) {
      if (lower_case(mode) != lower_case(usual)) need_value(key, mode);
    }
  }

  void need_table(std::string_view path, SettingTable table) {
    for (const auto& row : table) {
      if (row.use != SettingUse::obeyed) continue;
      const bool has_modes =
          row.range.starts_with('[') && row.range.find("...") == std::string_view::npos;
      need_setting(format("{}/{}", path, row.name), row.otherwise,
                   split_list(has_modes ? row.range.substr(1, row.range.size() - 2) : ""));
    }
  }

  void need_keys(const Choice& table) {
    for (const auto& key : table.keys) {
      // The description of a word ends with its modes: "the misfire policy: a, b or c".
      auto modes = key.type == "a word" ? key.about.substr(key.about.rfind(':') + 1) : "";
      if (const auto last = modes.find(" or "); last != std::string::npos)
        modes.replace(last, 3, ",");
      need_setting(table.name + "." + key.name, key.otherwise, split_list(modes));
    }
  }

  void need_connector_key(const std::string& owner, const connect::ConfigKey& key) {
    const auto is_refused = [&key](const std::string& value) {
      return std::ranges::any_of(key.limits,
                                 [&value](const auto& limit) { return limit(value).has_value(); });
    };
    constexpr std::string_view one_of = "one of ";
    const bool has_modes =
        key.expected.starts_with(one_of) && key.type == connect::ConfigType::string;
    auto modes = split_list(has_modes ? key.expected.substr(one_of.size()) : "");
    std::erase_if(modes, is_refused);
    const bool is_fixed = key.expected == "no value" || (key.expected.starts_with(one_of) &&
                                                         !key.limits.empty() && modes.size() < 2);
    if (is_fixed) return;
    need_setting(owner + "/" + key.name, key.fallback.value_or(""), modes);
  }

  void need_connectors() {
    for (const auto& plugin : connect::connector_plugins()) {
      need_value("connector.class", plugin.class_name);
      if (plugin.class_name.ends_with("MySqlConnector")) continue;  // MariaDbConnector's settings
      const auto common = connect::common_definition(plugin.type);
      for (const auto& key : common.keys()) need_connector_key("connector", key);
      const auto own = connect::class_of(plugin);
      for (const auto& key : own.settings.keys()) {
        const bool is_idle = own.idle_settings && !own.idle_settings({{key.name, "7"}}).empty();
        if (!is_idle) need_connector_key(plugin.class_name, key);
      }
    }
    for (const auto& name : connect::transformation_names())
      need_value("transformation", bare_class(name));
  }

  void need_database_options() {
    for (const auto& name : database::all_option_names()) {
      // Only the options that take effect have their values parsed.
      database::ServerSettings settings;
      const auto report = database::read_my_cnf(name + "=nonsense", settings);
      if (!report.ok() && report.problems.front().kind == SettingRemark::Kind::unfit)
        need_setting("database.my_cnf/" + database::mariadb_option_name(name), "nonsense");
    }
  }
};

std::set<std::string> never_drawn(const Catalog& catalog, const std::vector<ExamScenario>& swarms) {
  DrawnValues drawn;
  for (const auto& swarm : swarms) {
    Problems problems(swarm.name);
    if (const auto scenario = load_scenario(swarm.path, catalog, {swarm.sets, {}}, problems))
      drawn.add_swarm(*scenario);
    EXPECT_TRUE(problems.empty()) << problems.to_text();
  }
  Gaps gaps{drawn};
  for (const auto& kit : catalog.kits()) {
    for (const auto& table : kit->keys()) gaps.need_keys(table);
    for (const auto& action : kit->actions()) gaps.need_value("action", action.name);
    for (const auto& workload : kit->workloads()) {
      gaps.need_value("workload", workload.name);
      gaps.need_keys(workload);
    }
  }
  for (const auto family : every(FaultFamily{})) gaps.need_value("family", name_of(family));
  for (const auto fault : sim::fault_keys()) gaps.need_value("fault", fault);
  gaps.need_table("cluster.properties", kafka::broker_settings());
  gaps.need_table("topic.properties", kafka::topic_settings());
  gaps.need_table("produce.properties", kafka::producer_settings());
  gaps.need_table("consume.properties", kafka::consumer_settings());
  gaps.need_table("connect.properties", connect::worker_settings());
  gaps.need_table("zookeeper.zoo_cfg", zookeeper::zoo_cfg_settings());
  for (const auto& name : streams::modelled_settings())
    gaps.need_setting("streams.properties/" + name, "");
  gaps.need_connectors();
  gaps.need_database_options();
  return gaps.missing;
}

class SwarmCoverage : public ::testing::Test {
 protected:
  SwarmCoverage() {
    catalog_.add(gossip_kit()).add(kafka_kit()).add(zookeeper_kit()).add(services_kit());
    catalog_.add_library(LOGQUAKE_SOURCE_DIR + "/scenarios/library");
    paper_ = read_exam(find_exam(catalog_).value(), catalog_, problems_).value();
  }

  Catalog catalog_;
  Problems problems_{"exam.toml"};
  ExamPaper paper_;
};

TEST_F(SwarmCoverage, HasEveryModelledFeatureOrAReason) {
  auto missing = never_drawn(catalog_, paper_.swarms);

  for (const auto& [reason, features] : exemptions()) {
    for (const auto& feature : split_list(features)) {
      const auto erased = std::erase_if(missing, [&feature](const std::string& gap) {
        return feature.find_first_of("/.") == 0 ? gap.ends_with(feature) : gap == feature;
      });
      EXPECT_GT(erased, 0U) << "remove the exemption of " << feature;
    }
  }
  EXPECT_TRUE(missing.empty()) << "no swarm draws: "
                               << joined(std::vector(missing.begin(), missing.end()));
}

TEST_F(SwarmCoverage, NamesWhatOneSwarmLacks) {
  const auto missing = never_drawn(catalog_, {{"workers-swarm", "workers-swarm", {}}});

  for (const auto* gap :
       {"family=absence", "fault=wipe_disk", "action=delete-topic", "workload=produce",
        "queue.type", "topic.properties/flush.ms", "connect.properties/connect.protocol=compatible",
        "transformation=Cast", "database.my_cnf/sync_binlog", "streams.properties/poll.ms",
        "io.confluent.connect.jdbc.JdbcSourceConnector/mode=bulk"})
    EXPECT_TRUE(missing.contains(gap)) << gap;
  EXPECT_FALSE(missing.contains("action=stop-worker"));
}

TEST_F(SwarmCoverage, HuntsEachBugOnlyWhereItsComponentIsTested) {
  std::map<std::string, std::vector<std::string>> swarms;
  for (const auto& question : for_swarms_alone(paper_, catalog_, problems_).questions)
    swarms[question.defect].push_back(question.scenario.name);

  EXPECT_EQ(swarms.size(), paper_.questions.size());
  EXPECT_EQ(joined(swarms["cdc.keep-stale-window"]),
            "tables-swarm, cdc-swarm, pg-cdc-swarm, cdc-wide-swarm, pg-cdc-wide-swarm, "
            "cdc-operations-swarm");
}

}  // namespace
}  // namespace logquake::scenario::swarm_coverage_test
