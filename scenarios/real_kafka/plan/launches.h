// The commands and settings with which real brokers, controllers and Connect workers start.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/real_kafka/plan/real_plan.h"
#include "scenarios/user_programs/plan/program_plan.h"

namespace logquake::scenario::real {

inline constexpr std::uint16_t client_port = 9092;
inline constexpr std::uint16_t controller_port = 9093;
inline constexpr std::uint16_t replication_port = 9094;

/// The variable of a server's environment that holds its properties file.
inline constexpr const char* properties_variable = "SERVER_PROPERTIES";

/// One program for each machine: the separate controllers, then the brokers.
std::vector<ProgramPlan> kafka_programs(const RealPlan& real, const KafkaPlan& plan);
std::vector<ProgramPlan> worker_programs(const RealPlan& real, const KafkaPlan& plan);

/// Makes a broker or controller start with the jars of that release.
void use_release(ProgramPlan& server, const RealPlan& real, const std::string& release);

/// The nodes of the KRaft voters, by their ids.
std::map<kafka::BrokerId, std::string> voters_of(const ClusterSettings& cluster);

/// The connector's JSON, with every list of bootstrap servers replaced by the cluster's.
std::string with_cluster_addresses(const std::string& connector, const ClusterSettings& cluster);

}  // namespace logquake::scenario::real
