// The arguments of admin operations ("orders partitions=6"), and how they change the plan.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "harness/document/value.h"
#include "scenarios/common/plan/kafka_plan.h"
#include "sim/base/result.h"
#include "sim/base/text.h"

namespace logquake::scenario {

/// An action's argument: what it is about, and the words behind it, with what follows their "=".
struct AdminOrder {
  std::string subject;
  std::map<std::string, std::string> words;
};

/// Errors: invalid_argument (nothing is named, or a word twice).
Result<AdminOrder> read_order(std::string_view argument);

template <class Number>
std::optional<Number> number_of(const AdminOrder& order, const std::string& word) {
  const auto found = order.words.find(word);
  return found == order.words.end() ? std::nullopt : parse_number<Number>(found->second);
}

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
