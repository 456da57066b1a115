// The steps `shell` and `query`: what somebody types at the operator's terminal. What it prints is in
// the step's result and in the trace event workload.command-ran.
#pragma once

#include <functional>
#include <string>
#include <string_view>

#include "harness/document/input_error.h"
#include "models/database/wire/result_set.h"
#include "scenarios/common/client_inbox.h"
#include "scenarios/common/database_users.h"
#include "scenarios/common/plan/kafka_plan.h"
#include "scenarios/platform/steps/sql_session.h"

namespace logquake::scenario {

inline constexpr std::string_view shell_verb = "shell";
inline constexpr std::string_view query_verb = "query";

Checked<void> check_console_step(const ClientCall& step, const KafkaPlan& plan);

struct ConsoleOutcome {
  std::string printed{};
  bool has_written = false;  // a record
};
/// Blocks until the commands have ended. Their first error is noted in `task`.
ConsoleOutcome run_console_step(sim::Node& node, const KafkaPlan& plan, ClientTask& task,
                                SqlSession& session);

/// As the mariadb client prints it, without the time taken.
std::string printed_result(const database::ResultSet& result);

}  // namespace logquake::scenario
