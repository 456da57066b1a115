// Validates the partitions and action arguments that faults name.
#include <algorithm>
#include <string>

#include "models/broker/request_fault.h"
#include "scenarios/database/plan/ignored_variables.h"
#include "scenarios/database/plan/postgres_actions.h"
#include "scenarios/kafka/workloads/admin_actions.h"
#include "scenarios/platform/validate/validation.h"
#include "scenarios/platform/workloads/cluster_operations.h"
#include "scenarios/platform/workloads/kafka_actions.h"
#include "sim/base/format.h"
#include "sim/base/suggested.h"

namespace logquake::scenario {
namespace {

class FaultValidation : Validation {
 public:
  explicit FaultValidation(const Validation& validation) : Validation(validation) {}

  void run(const TopicForecast& forecast) {
    std::size_t at = 0;
    for (const auto& step : tables_at(document, "fault"))
      check_names(forecast, step, format("fault.{}", at++));
    if (const auto* healing = document.find("healing"); healing != nullptr)
      check_names(forecast, *healing, "healing");
  }

 private:
  // Partitions that a step names, however deep: in a role, or in what a fact must say.
  void check_names(const TopicForecast& forecast, const Value& value, const std::string& path) {
    for (const auto& element : value.elements()) check_names(forecast, element, path);
    constexpr std::string_view role = "leader-of:";
    if (value.is(Value::Kind::text) && value.text().starts_with(role))
      check_partition(forecast, value, value.text().substr(role.size()), path);
    for (const auto& entry : value.entries()) {
      const auto here = format("{}.{}", path, entry.key);
      if (entry.key == "partition" && path.ends_with(".where") && entry.value.is(Value::Kind::text))
        check_partition(forecast, entry.value, entry.value.text(), here);
      if (entry.key == "invoke") {
        check_action(forecast, entry.value, here);
      } else {
        check_names(forecast, entry.value, here);
      }
    }
  }

  void check_partition(const TopicForecast& forecast, const Value& value,
                       const std::string& partition, const std::string& path) {
    if (const auto trouble = forecast.trouble_with_partition(partition); !trouble.empty())
      problems.add(value.place, Phrase("{}: {}", path, trouble));
  }

  void check_action(const TopicForecast& forecast, const Value& invoke, const std::string& path) {
    const auto action = text_at(invoke, "action");
    const auto argument = text_at(invoke, "argument");
    const auto fail = [&](const Phrase& message) {
      const auto* value = invoke.find("argument");
      problems.add(value == nullptr ? invoke.place : value->place,
                   Phrase("{}.argument: {}", path, message));
    };
    if (const auto wrong = cluster_operation_problem(action, argument, plan); !wrong.empty()) {
      fail(wrong);
    } else if (action == "restart-connector") {
      const auto& names = plan.operations.names;
      if (std::find(names.begin(), names.end(), argument) == names.end())
        fail(Phrase("no connector is called \"{}\"{}", argument, suggested(argument, names)));
    } else if (action == run_sql_action) {
      if (const auto server = server_for_sql(plan, argument); !server) fail(server.error().message);
      note_ignored_variables(argument, problems);
    } else if (action == stop_broker_action && invoke.find("argument") != nullptr) {
      check_names(forecast, *invoke.find("argument"), path + ".argument");
    } else if (action == reconfigure_broker_action) {
      if (const auto fits = Cluster(plan.cluster).try_reconfiguration(argument); !fits)
        fail(fits.error().message);
    } else if (action == kafka::fail_requests_action ||
               action == kafka::clear_request_faults_action) {
      const auto problem =
          kafka::request_fault_problem(action, argument, Cluster(plan.cluster).broker_nodes());
      if (!problem.empty()) fail(problem);
    } else if (action == failover_action) {
      if (const auto problem = failover_problem(plan.cluster, argument); !problem.empty())
        fail(problem);
    } else if (action == stop_postgres_action) {
      if (const auto problem = stop_postgres_problem(plan.cluster, argument); !problem.empty())
        fail(problem);
    } else if (action == "drop-table") {
      const auto database = argument.substr(0, argument.find('.'));
      if (!databases.has_database(database) || database.size() + 1 >= argument.size())
        fail(Phrase("expected DATABASE.TABLE of this scenario, found \"{}\"", argument));
    } else if (const auto order = read_order(argument)) {
      if (const auto slip = slip_in(action, *order)) fail(*slip);
    }
  }
};

}  // namespace

void validate_fault_targets(const Validation& validation, const TopicForecast& forecast) {
  FaultValidation(validation).run(forecast);
}

}  // namespace logquake::scenario
