#include "scenarios/real_kafka/plan/release_changes.h"

#include <algorithm>

#include "scenarios/kafka/plan/admin_orders.h"
#include "scenarios/user_programs/plan/program_reader.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"

namespace logquake::scenario::real {
namespace {

bool is_server(const std::string& node, const KafkaPlan& plan) {
  const Cluster cluster(plan.cluster);
  return contains(cluster.broker_nodes(), node) || contains(cluster.controller_nodes(), node);
}

Error wrong(std::string message) { return {ErrorCode::invalid_argument, std::move(message)}; }

}  // namespace

std::string minor_release_of(const std::string& release) {
  return release.substr(0, release.find_first_of(".-", release.find('.') + 1));
}

Result<ReleaseChange> read_release_change(std::string_view action, std::string_view argument,
                                          const KafkaPlan& plan) {
  const auto order = read_order(argument);
  if (!order) return order.error();
  if (action == raise_features_action) {
    const auto minor = minor_release_of(order->subject);
    if (!order->words.empty() || !contains(kafka::release_names(), minor) ||
        minor < plan.cluster.release.name)
      return wrong(format("expected a Kafka release from {} to {}, found \"{}\"",
                          plan.cluster.release.name, kafka::release_names().back(), argument));
    return ReleaseChange{"all", order->subject};
  }
  if (order->subject != "all" && !is_server(order->subject, plan))
    return wrong(format("expected a broker, a controller or `all`, found \"{}\"", order->subject));
  if (order->words.size() != 1 || !Releases::is_name(order->words.begin()->first))
    return wrong(format("expected one release after {}, such as 4.3.1", order->subject));
  return ReleaseChange{order->subject, order->words.begin()->first};
}

void read_release_keys(TableReader& cluster, const KafkaPlan& plan, RealPlan& real) {
  real.own_releases = read_text_table(cluster, "releases");
  real.upgrade_to = cluster.text("upgrade_to", "");
  const auto check = [&](const char* key, std::string_view action, const std::string& argument) {
    if (const auto read = read_release_change(action, argument, plan); !read)
      cluster.fail(key, read.error().message);
  };
  for (const auto& [node, release] : real.own_releases)
    check("releases", change_release_action, format("{} {}", node, release));
  if (!real.upgrade_to.empty()) check("upgrade_to", raise_features_action, real.upgrade_to);
}

void check_release_changes(const Value& document, const KafkaPlan& plan, Problems& problems) {
  for (const auto& fault : one_or_many(document.find("fault"))) {
    const auto* invoke = fault.find("invoke");
    const auto* action = invoke == nullptr ? nullptr : invoke->find("action");
    if (action == nullptr ||
        (action->text() != change_release_action && action->text() != raise_features_action))
      continue;
    const auto* argument = invoke->find("argument");
    const auto read =
        read_release_change(action->text(), argument == nullptr ? "" : argument->text(), plan);
    if (!read) problems.add(invoke->place, format("{}: {}", action->text(), read.error().message));
  }
}

std::set<std::string> further_releases(const Value& document) {
  std::set<std::string> all;
  for (const auto& [action, order] : orders_in(document)) {
    if (action == change_release_action && !order.words.empty())
      all.insert(order.words.begin()->first);
  }
  const auto* cluster = document.find("cluster");
  if (cluster == nullptr) return all;
  if (const auto* target = cluster->find("upgrade_to")) all.insert(target->text());
  if (const auto* own = cluster->find("releases")) {
    for (const auto& entry : own->entries()) all.insert(entry.value.text());
  }
  return all;
}

}  // namespace logquake::scenario::real
