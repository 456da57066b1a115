// What an administrator does to topics while everybody uses them, in one line each: "grow-topic"
// with "orders partitions=6".
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "harness/document/value.h"
#include "models/client/admin.h"
#include "scenarios/platform/plan/kafka_plan.h"
#include "sim/base/result.h"

namespace logquake::scenario {

/// An action's argument: what it is about, and the words behind it, with what follows their "=".
struct AdminOrder {
  std::string subject;
  std::map<std::string, std::string> words;
};
/// Errors: invalid_argument (nothing is named, or a word twice).
Result<AdminOrder> read_order(std::string_view argument);

/// What is wrong with it whatever the cluster says.
std::optional<std::string> slip_in(std::string_view action, const AdminOrder& order);

// Each blocks, and returns "done" or why not.
std::string create_topic(kafka::Admin& admin, const AdminOrder& order);
std::string delete_topic(kafka::Admin& admin, const AdminOrder& order);
std::string grow_topic(kafka::Admin& admin, const AdminOrder& order);
std::string set_topic(kafka::Admin& admin, const AdminOrder& order);
std::string set_brokers(kafka::Admin& admin, const AdminOrder& order);
std::string elect_leader(kafka::Admin& admin, const AdminOrder& order);
std::string move_partition(kafka::Admin& admin, const AdminOrder& order);
std::string delete_records(kafka::Admin& admin, const AdminOrder& order);

inline constexpr std::string_view create_topic_action = "create-topic";
inline constexpr std::string_view move_partition_action = "move-partition";
inline constexpr std::string_view set_topic_action = "set-topic";
inline constexpr std::string_view set_brokers_action = "set-brokers";

/// What the faults of a scenario file have administrators do, by the action's name.
std::multimap<std::string, AdminOrder> orders_in(const Value& document);
/// Takes note of it: brokers must follow settings that change, and nothing is safer than at its
/// least safe moment.
void prepare_for(const std::multimap<std::string, AdminOrder>& orders, KafkaPlan& plan);

}  // namespace logquake::scenario
