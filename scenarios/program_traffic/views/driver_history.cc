#include "scenarios/program_traffic/views/driver_history.h"

#include "harness/scenario/run_facts.h"
#include "models/broker/request_faults.h"
#include "scenarios/program_traffic/facts.h"
#include "scenarios/user_programs/facts.h"
#include "sim/base/phrase.h"

namespace logquake::scenario::traffic {

void DriverHistory::on_fact(const sim::TraceEvent& event) {
  using enum kafka::ErrorCode;
  problems_.clear();
  if (!doubt_.empty()) return;
  sends_.on_changes(logs_.on_fact(event), problems_);
  doubt_ = logs_.damage();
  reads_.on_fact(event);
  if (const auto* output = event.as<ProgramOutput>()) {
    if (output->line.starts_with(driver_prefix)) on_line(output->line, event);
  } else if (event.as<ProgramStarted>() != nullptr || event.as<ProgramExited>() != nullptr) {
    sends_.forget(std::string(event.node_name));
    reads_.forget(std::string(event.node_name));
  } else if (const auto* refused = event.as<ProduceFailed>()) {
    if (refused->error == name_of(message_too_large))
      sends_.allow_failures(std::string(event.node_name));
  } else if (const auto* injected = event.as<kafka::RequestFailed>()) {
    const auto error = injected->error;
    were_all_errors_retriable_ &=
        error == none || error == concurrent_transactions || is_retriable(error);
    if (error == offset_out_of_range)
      doubt_ = Phrase("an injected OFFSET_OUT_OF_RANGE resets positions");
  } else if (const auto* phase = event.as<PhaseBegan>()) {
    if (phase->phase == "healing") healed_at_ = event.at;
  }
}

void DriverHistory::on_line(const std::string& line, const sim::TraceEvent& event) {
  auto report = parse_driver_report(std::string_view(line).substr(driver_prefix.size()));
  if (report) {
    report->machine = event.node_name;
    report->fact = event.id;
    report->at = event.at;
    if (sends_.on_report(*report, logs_, problems_) && reads_.on_report(*report, logs_, problems_))
      return;
  }
  doubt_ = Phrase("{} printed a report that {}: \"{}\"", event.node_name,
                  report ? Phrase("does not fit its earlier ones") : Phrase("is malformed"), line);
}

ClientProblems DriverHistory::unfinished() const {
  ClientProblems problems;
  if (!healed_at_ || !doubt_.empty()) return problems;
  sends_.add_unfinished(*healed_at_, problems);
  reads_.add_unfinished(*healed_at_, logs_, sends_, problems);
  return problems;
}

}  // namespace logquake::scenario::traffic
