// What a scenario says about the releases of single real servers, and about changing them.
#pragma once

#include <set>
#include <string>
#include <string_view>

#include "harness/document/table_reader.h"
#include "scenarios/common/plan/kafka_plan.h"
#include "scenarios/real_kafka/plan/real_plan.h"

namespace logquake::scenario::real {

inline constexpr std::string_view change_release_action = "change-release";
inline constexpr std::string_view raise_features_action = "raise-features";

struct ReleaseChange {
  std::string node;  // "all" for every server
  std::string release;
};

/// Returns "4.3" for "4.3.1".
std::string minor_release_of(const std::string& release);

/// Reads the argument of one of the two actions. Errors: invalid_argument.
Result<ReleaseChange> read_release_change(std::string_view action, std::string_view argument,
                                          const KafkaPlan& plan);

/// Reads `cluster.releases` and `cluster.upgrade_to`.
void read_release_keys(TableReader& cluster, const KafkaPlan& plan, RealPlan& real);

/// Checks the arguments of the two actions in [[fault]].
void check_release_changes(const Value& document, const KafkaPlan& plan, Problems& problems);

/// Returns the releases that servers get besides `cluster.release`.
std::set<std::string> further_releases(const Value& document);

}  // namespace logquake::scenario::real
