#include "scenarios/real_kafka/plan/real_plan.h"

#include <algorithm>
#include <filesystem>
#include <utility>

#include "harness/scenario/real_servers.h"
#include "scenarios/connect/plan/workers_debezium.h"
#include "scenarios/real_kafka/plan/release_changes.h"
#include "scenarios/user_programs/plan/program_reader.h"
#include "sim/base/format.h"

namespace logquake::scenario::real {
namespace {

std::string read_runtime(TableReader& table, const std::vector<std::string>& choices) {
  table.everything();  // the model's reader reports unknown keys
  return table.choice("runtime", choices, "model");
}

PlacedTopic read_placed_topic(TableReader& table, int brokers) {
  PlacedTopic placed{{.name = table.required_text("topic")}, {}};
  placed.topic.configs = read_text_table(table, "configs");
  const auto is_broker = [brokers](const Value& id) {
    return id.is(Value::Kind::integer) && id.integer() >= 1 && id.integer() <= brokers;
  };
  bool is_valid = true;
  for (const auto& partition : one_or_many(table.value("replicas"))) {
    const auto& ids = partition.elements();
    is_valid = is_valid && !ids.empty() && std::ranges::all_of(ids, is_broker);
    auto& replicas = placed.replicas.emplace_back();
    for (const auto& id : ids) replicas.emplace_back(static_cast<std::int32_t>(id.integer()));
  }
  if (!is_valid || placed.replicas.empty())
    table.fail("replicas", format("expected a list of broker ids from 1 to {} for each partition, "
                                  "such as [[1, 2], [2, 1]]",
                                  brokers));
  return placed;
}

void check_release(TableReader& table, std::string_view key) {
  if (!Releases::is_name(table.text(key, "")))
    table.fail(key,
               "expected a release that `logquake setup` has installed, in letters, digits, dots "
               "and hyphens");
}

void notice_unused(TableReader& table, std::string_view key) {
  if (table.has(key))
    table.problems().notice(
        table.place_of(key),
        format("{}.{} has no effect without runtime = \"real\"", table.path(), key));
}

void notice_other_debezium(TableReader& table, const std::string& stated) {
  const auto installed = InstalledCode::find({}).connectors;
  const auto minor = stated.substr(0, stated.find('.', stated.find('.') + 1));
  if (installed.empty() || installed.starts_with(format("Debezium {}.", minor))) return;
  table.problems().notice(
      table.place_of("debezium"),
      format("the real workers run {}, not {}; `logquake setup --debezium-version` adds a release",
             installed, stated));
}

// It follows each replica's log and the transaction markers, and would report all records as lost.
void refuse_client_api(TableReader& root) {
  for (const auto& table : one_or_many(root.table_value().find("expect"))) {
    if (const auto* checker = table.find("checker");
        checker != nullptr && checker->text() == "client-api")
      root.problems().add(checker->place,
                          "the checker client-api needs modelled brokers; on real ones, use "
                          "`output` or `leads-to`");
  }
}

}  // namespace

RealPlan read_real_plan(TableReader& root, const KafkaPlan& plan) {
  RealPlan real;
  real.releases = Releases::of(root.table_value());
  real.has_real_clients = has_real_clients(root.table_value());
  if (auto table = root.table("cluster")) {
    const auto runtime = read_runtime(*table, {"model", "real", "observed"});
    real.has_real_brokers = runtime == "real";
    real.is_observed = runtime == "observed";
    check_release(*table, "release");
    read_release_keys(*table, plan, real);
    real.log_level = table->choice("log_level", {"error", "warn", "info", "debug"}, "error");
    for (auto& each : table->tables("placement"))
      real.placement.push_back(read_placed_topic(each, plan.cluster.brokers));
    if (!real.has_real_brokers) {
      notice_unused(*table, "placement");
      real.placement.clear();
    } else if (!plan.cluster.release.features.kraft) {
      table->fail("runtime",
                  "real brokers run in KRaft mode: expected version = \"4.3\" or quorum = "
                  "\"kraft\". `logquake confirm` translates a run with ZooKeeper by itself");
    }
  }
  if (auto table = root.table("connect")) {
    real.has_real_workers = read_runtime(*table, {"model", "real"}) == "real";
    check_release(*table, "debezium_release");
    real.plugins = table->texts("plugins");
    if (!real.has_real_workers) notice_unused(*table, "plugins");
    if (real.has_real_workers && real.plugins.empty() && real.releases.debezium.empty() &&
        table->has("debezium"))
      notice_other_debezium(*table, workers_debezium(root.table_value()));
  }
  if (real.has_real_brokers) refuse_client_api(root);
  return real;
}

void resolve_plugin_paths(Value& document, Problems& problems) {
  auto* connect = document.find("connect");
  auto* plugins = connect == nullptr ? nullptr : connect->find("plugins");
  if (plugins == nullptr) return;
  const auto place = plugins->place;
  if (plugins->is(Value::Kind::text)) *plugins = Value::of_list({*plugins});
  plugins->place = place;
  const auto folder = (std::filesystem::current_path() / problems.file()).parent_path();
  for (auto& each : plugins->elements()) {
    if (!each.is(Value::Kind::text)) continue;
    each = Value::of_text((folder / each.text()).lexically_normal().string());
    each.place = place;
  }
}

}  // namespace logquake::scenario::real
