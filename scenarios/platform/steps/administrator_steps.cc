#include "scenarios/platform/steps/administrator_steps.h"

#include "models/connect/api/http.h"
#include "models/connect/data/json.h"
#include "scenarios/connect/plan/command_reader.h"
#include "scenarios/platform/steps/console_steps.h"
#include "scenarios/platform/workloads/kafka_actions.h"
#include "sim/base/format.h"

namespace logquake::scenario {
namespace {

constexpr Duration rest_timeout = 90s;  // Connect itself answers within that (C-RST)

std::vector<TableRow> table_rows_of(const database::ResultSet& result) {
  std::vector<TableRow> rows;
  for (const auto& values : result.rows) {
    auto& row = rows.emplace_back();
    for (std::size_t at = 0; at < values.size(); ++at) {
      row[result.columns[at].label] =
          values[at].is_null() ? std::nullopt : std::optional(to_string(values[at]));
    }
  }
  return rows;
}

/// The body of a successful response. Errors: those of the connection, or the status and the body.
Result<std::string> call_connector(sim::Node& node, const sim::Address& worker, const char* method,
                                   const std::string& path, std::string body = {}) {
  constexpr int first_error = 300;
  constexpr int rebalancing = 409;
  const connect::HttpRequest request{method, "/connectors/" + path, std::move(body)};
  const auto deadline = node.now() + rest_timeout;
  auto answer = connect::call_rest(node, worker, request, rest_timeout);
  // A change makes the workers rebalance, and they refuse the next change meanwhile.
  while (answer && answer->status == rebalancing && node.now() < deadline) {
    node.sleep_for(100ms);
    answer = connect::call_rest(node, worker, request, rest_timeout);
  }
  if (!answer) return answer.error();
  if (answer->status < first_error) return answer->body;
  return Error{answer->status == 404 ? ErrorCode::not_found : ErrorCode::invalid_argument,
               format("{} {}", answer->status, answer->body)};
}

Result<std::string> change_connector(sim::Node& node, const sim::Address& worker,
                                     const ClientCall& step) {
  const auto& name = step.subject;
  if (step.verb == "pause-connector") return call_connector(node, worker, "PUT", name + "/pause");
  if (step.verb == "resume-connector") return call_connector(node, worker, "PUT", name + "/resume");
  if (step.verb == "delete-connector") return call_connector(node, worker, "DELETE", name);
  if (step.verb == "create-connector")
    return call_connector(node, worker, "PUT", name + "/config", *step.text);
  auto current = call_connector(node, worker, "GET", name + "/config");
  if (!current) return current;
  auto config = connect::json_or_null(*current);
  const auto equals = step.text->find('=');
  config.set(step.text->substr(0, equals), step.text->substr(equals + 1));
  return call_connector(node, worker, "PUT", name + "/config", connect::to_json_text(config));
}

/// A task that ends without its step's answer has died with its node.
struct FailsIfKilled {
  ClientTask& task;
  ~FailsIfKilled() {
    if (task.result.status != StepStatus::pending) return;
    task.note_error(format("{} died", operator_node));
    task.end_part();
  }
};

}  // namespace

std::shared_ptr<AdministratorSteps::Sessions> AdministratorSteps::sessions_on(sim::Node& node) {
  auto sessions = sessions_.lock();
  if (sessions || plan_.has_former_defaults) return sessions;
  sessions_ = sessions = std::make_shared<Sessions>();
  node.spawn("sessions", [&node, sessions] {
    for (;;) node.sleep_for(longest_step);
  });
  return sessions;
}

void AdministratorSteps::begin(const std::shared_ptr<ClientTask>& task) {
  const auto& step = task->step;
  if (step.verb == "pause-connector") ever_paused_.insert(step.subject);
  if (step.verb == shell_verb) {
    KafkaPlan typed;
    prepare_for(kafka::tools::read_commands(*step.text).commands, typed);
    ever_paused_.insert(typed.halted.begin(), typed.halted.end());
  }
  task->add_part();
  auto& node = simulation_.node(operator_node);
  const auto sessions = step.verb == "sql" || step.verb == query_verb ? sessions_on(node) : nullptr;
  node.spawn("step", [&node, &plan = plan_, &has_written = has_written_, task, sessions] {
    const FailsIfKilled guard{*task};
    const auto& own = task->step;
    // While an earlier step still waits in the session, this one gets a new session.
    const auto key = format("{} {} {}", own.verb, own.subject,
                            own.options.contains("use") ? own.options.at("use") : "");
    SqlSession session;
    if (auto idle = sessions ? sessions->extract(key) : Sessions::node_type())
      session = std::move(idle.mapped());
    const auto release = [&] {
      has_written |= session.has_committed_change() || (!sessions && session.has_open_change());
      if (sessions) sessions->try_emplace(key, std::move(session));
      session = {};
    };
    if (own.verb == "sql") {
      session.run(node, *connection_to(plan, own.subject), *task, [&](const auto& answer) {
        if (answer.has_columns()) task->result.rows = table_rows_of(answer);
      });
      release();
    } else if (own.verb == shell_verb || own.verb == query_verb) {
      auto outcome = run_console_step(node, plan, *task, session);
      release();
      has_written |= outcome.has_written;
      task->end_part();  // first, because a message would make it fail
      task->result.message = std::move(outcome.printed);
      return;
    } else {
      const auto changed = change_connector(node, plan.operations.connect, own);
      if (!changed)
        task->note_error(changed.error().message.empty() ? to_string(changed.error())
                                                         : changed.error().message);
      // Connect answers 500 both to an unknown class and after a timeout.
      task->result.is_suspect =
          !changed && (own.text || changed.error().code == ErrorCode::not_found);
      node.record(OperatorActed{own.verb, own.subject, changed ? "done" : task->result.message});
    }
    task->end_part();
  });
}

void AdministratorSteps::heal() {
  auto& node = simulation_.node(operator_node);
  if (simulation_.state_of(node.id()) == sim::Simulation::NodeState::down) return;
  if (auto sessions = sessions_.lock()) node.spawn("close", [sessions] { sessions->clear(); });
  for (const auto& name : ever_paused_) {
    node.spawn("resume", [&node, worker = plan_.operations.connect, name] {
      // For ever, because a request to pause may still be on its way.
      for (;; node.sleep_for(5s)) {
        const auto status = call_connector(node, worker, "GET", name + "/status");
        if (status && status->find("\"PAUSED\"") != std::string::npos)
          (void)call_connector(node, worker, "PUT", name + "/resume");
      }
    });
  }
}

}  // namespace logquake::scenario
