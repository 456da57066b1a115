#include "scenarios/kafka/plan/broker_reader.h"

#include <algorithm>
#include <set>
#include <string>
#include <vector>

#include "models/broker/own_settings.h"
#include "scenarios/common/limits.h"
#include "scenarios/common/nodes.h"
#include "scenarios/common/settings_text.h"
#include "scenarios/kafka/plan/zones.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::scenario {
namespace {

/// Returns the settings that it has added to `lines`.
PropertiesText read_own_settings(TableReader& table, const kafka::BrokerConfig& shared,
                                 std::string& lines) {
  const auto placed = settings_text(table, "properties");
  auto parsed = read_properties(placed.text);
  const auto report = kafka::check_broker_settings(parsed);
  report_settings(table, "properties", UnknownSetting::fails, report);
  if (!report.ok()) return {};
  for (const auto& entry : parsed.entries) {
    const auto fits = kafka::with_own_settings(shared, {{entry.key, entry.value}});
    if (fits) continue;
    placed.add_problem(table.problems(), entry.key_place.offset,
                       Phrase("{}.properties: {}", table.path(), fits.error().message));
  }
  lines += placed.text + "\n";
  return parsed;
}

std::vector<std::string> without_rack(const ClusterSettings& cluster,
                                      const std::set<int>& with_rack) {
  std::vector<std::string> nodes;
  for (int number = 1; number <= cluster.brokers; ++number) {
    if (!with_rack.contains(number)) nodes.push_back(broker_node(kafka::BrokerId(number)));
  }
  return nodes;
}

}  // namespace

void read_racks(TableReader& cluster, KafkaPlan& plan) {
  const auto racks = cluster.integer("racks", 0, 0, most_brokers);
  plan.numbered_zones = cluster.integer("zones", 0, 0, most_brokers);
  if (racks > 0 && plan.numbered_zones > 0)
    cluster.fail("zones",
                 Phrase("expected either `racks` or `zones`, because each rack is a zone"));
  const bool has_racks =
      (cluster.boolean("rack_aware", true) && plan.numbered_zones > 0) || racks > 0;
  for (int number = 1; has_racks && number <= plan.cluster.brokers; ++number) {
    const auto rack = racks > 0 ? format("rack-{}", (number - 1) % racks + 1)
                                : numbered_zone(number, plan.numbered_zones);
    plan.cluster.own_broker_properties[number] = format("broker.rack={}\n", rack);
    plan.own_broker_texts[number].entries.push_back({"broker.rack", rack});
  }
}

void read_brokers(TableReader& root, KafkaPlan& plan) {
  auto& cluster = plan.cluster;
  auto tables = root.tables("broker");
  if (tables.empty()) return;
  if (cluster.brokers == 0) root.fail("broker", Phrase("a broker needs a [cluster]"));
  const auto shared = broker_config_of(cluster);
  std::set<int> seen;
  std::set<int> with_rack;  // so far only read_racks() has written lines
  for (const auto& [number, lines] : cluster.own_broker_properties) with_rack.insert(number);
  for (auto& table : tables) {
    const auto number = static_cast<int>(
        table.integer("id", std::ssize(seen) + 1, 1, std::max(cluster.brokers, 1)));
    if (!seen.insert(number).second) table.fail("id", Phrase("broker {} is defined twice", number));
    if (!table.has("id") && number > cluster.brokers && cluster.brokers > 0)
      table.fail("id", Phrase("expected at most {} brokers, the value of cluster.brokers",
                              cluster.brokers));
    const auto own = read_own_settings(table, shared ? *shared : kafka::BrokerConfig{},
                                       cluster.own_broker_properties[number]);
    std::ranges::copy(own.entries, std::back_inserter(plan.own_broker_texts[number].entries));
    plan.broker_tables[number] = table.path();
    if (own.find("broker.rack") != nullptr) with_rack.insert(number);
  }
  const auto homeless = without_rack(cluster, with_rack);
  if (shared && shared->rack.empty() && !homeless.empty() &&
      std::ssize(homeless) < cluster.brokers) {
    root.fail("broker", Phrase("Not all brokers have rack information for replica rack aware "
                               "assignment: expected broker.rack also for {}",
                               joined(homeless)));
  }
}

}  // namespace logquake::scenario
