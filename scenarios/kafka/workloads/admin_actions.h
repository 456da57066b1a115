// What an administrator does to topics while everybody uses them, in one line each: "grow-topic"
// with "orders partitions=6".
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "models/client/admin.h"
#include "scenarios/kafka/plan/admin_orders.h"

namespace logquake::scenario {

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

}  // namespace logquake::scenario
