#include "scenarios/program_traffic/views/activity.h"

#include <algorithm>

#include "models/broker/transaction_facts.h"
#include "scenarios/program_traffic/facts.h"
#include "scenarios/user_programs/facts.h"
#include "scenarios/user_programs/workloads/http_request.h"
#include "sim/base/phrase.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario::traffic {

void Activity::on_fact(const sim::TraceEvent& event) {
  processes_.on_fact(event);
  if (const auto* changed = event.as<kafka::TransactionStateChanged>()) {
    open_transactions_.erase(changed->transactional_id);
    if (changed->to == "Ongoing") open_transactions_.insert(changed->transactional_id);
  } else if (event.as<sim::FaultStruck>() != nullptr) {
    for (auto& [machine, state] : machines_) state.was_disturbed = true;
  } else if (const auto* answer = event.as<HttpAnswered>()) {
    if (answer->status / 100 == 2) called_.insert(answer->program);
  } else if (const auto* call = event.as<CallReceived>()) {
    called_.insert(call->service);
    // Calls between programs may be health checks, which never end.
    if (processes_->on(event.node_name) == nullptr && call->data->method != "GET")
      latest_ = event.at;
  } else if (const auto* process = processes_->on(event.node_name)) {
    on_traffic(*process, event);
  }
}

void Activity::on_traffic(const Process& process, const sim::TraceEvent& event) {
  auto& state = machines_[process.machine];
  const bool consumes = event.as<Joining>() != nullptr || event.as<FetchStarted>() != nullptr ||
                        event.as<ShareJoining>() != nullptr;
  if (consumes || event.as<ProduceSent>() != nullptr || event.as<SqlWritten>() != nullptr)
    data_clients_.insert(process.program);
  if (consumes) consumers_.insert(process.program);
  const auto* exited = event.as<ProgramExited>();
  if (event.as<ProgramStarted>() != nullptr || exited != nullptr) {
    if (exited != nullptr && exited->code == 0 && !exited->was_stopped)
      succeeded_.insert(process.machine);
    const auto link = Phrase("program {}", process.program);
    failures_.start(link, process.machine);
    if (exited != nullptr && exited->code != 0 && !exited->was_stopped)
      failures_.set_error(
          link, process.machine, report::LinkState::failed,
          Phrase("exit code {}{}{}", exited->code,
                 exited->last_line.empty() ? "" : Phrase("; it printed: "), exited->last_line),
          event);
    state = {};
    latest_ = event.at;
  } else if (event.as<CommitAcknowledged>() != nullptr) {
    failures_.succeed("program " + process.program, process.machine);
  } else if (event.as<Connected>() != nullptr) {
    connected_.insert(process.program);
  } else if (event.as<AdminRequestSent>() != nullptr) {
    admins_.insert(process.program);
  } else if (event.as<Assigned>() != nullptr || event.as<SqlCommitted>() != nullptr) {
    latest_ = event.at;
  } else if (event.as<Fetched>() != nullptr) {
    state.read_at.reset();  // the next SELECT may be for these records, and no poll
    state.last_rest = Duration::zero();
    working_.insert(process.program);
    latest_ = event.at;
  } else if (const auto* sent = event.as<ProduceSent>()) {
    if (sent->acks == 0) working_.insert(process.program);
    if (sent->acks != 0) state.unacknowledged.insert(sent->partition);
    latest_ = event.at;
  } else if (const auto* acknowledged = event.as<ProduceAcknowledged>()) {
    state.unacknowledged.erase(acknowledged->partition);
    working_.insert(process.program);
    latest_ = event.at;
  } else if (const auto* failed = event.as<ProduceFailed>()) {
    if (failed->error == injected_error) state.unacknowledged.erase(failed->partition);
  } else if (const auto* written = event.as<SqlWritten>()) {
    constexpr Duration start_up = 2s;  // chosen: computing takes almost no simulated time
    state.first_statement = state.first_statement.value_or(event.at);
    if (!written->has_failed()) sql_clients_.insert(process.program);
    if (written->rows > 0 && event.at > *state.first_statement + start_up)
      working_.insert(process.program);
    if (written->rows > 0) latest_ = event.at;
  } else if (event.as<SqlRead>() != nullptr) {
    if (state.read_at) {
      state.last_rest = event.at - *state.read_at;
      if (!state.was_disturbed) longest_rest_ = std::max(longest_rest_, *state.last_rest);
    }
    state.read_at = event.at;
    state.was_disturbed = false;
    state.first_statement = state.first_statement.value_or(event.at);
    sql_clients_.insert(process.program);
  }
}

bool Activity::has_worked(const std::string& program, bool is_server) const {
  const bool lacks_input =
      (is_server || consumers_.contains(program)) && !called_.contains(program);
  return working_.contains(program) || (sql_clients_.contains(program) && !lacks_input);
}

Duration Activity::poll_interval() const {
  auto longest = longest_rest_;
  for (const auto& [machine, state] : machines_)
    longest = std::max(longest, state.last_rest.value_or(0s));
  return longest;
}

bool Activity::may_poll_again() const {
  return std::ranges::any_of(
      machines_, [](const auto& each) { return each.second.read_at && !each.second.last_rest; });
}

bool Activity::has_unfinished_writes() const {
  return !open_transactions_.empty() || std::ranges::any_of(machines_, [](const auto& each) {
    return !each.second.unacknowledged.empty();
  });
}

}  // namespace logquake::scenario::traffic
