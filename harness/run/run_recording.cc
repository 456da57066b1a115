#include "harness/run/run_recording.h"

#include <algorithm>
#include <cstdio>

#include "harness/document/document_secrets.h"
#include "harness/run/report_secrets.h"
#include "harness/scenario/covers_table.h"
#include "reports/plain_text.h"
#include "sim/trace/logging.h"

namespace logquake::scenario {
namespace {

sim::Recorder::Options event_options(const RunRequest& request, const report::Secrets& secrets) {
  sim::Recorder::Options options{.least = request.keep, .most_facts = request.most_kept};
  if (request.on_fact) {
    options.tell = [&secrets, tell = request.on_fact](sim::RecordedFact fact) {
      hide_secrets(fact, secrets);
      tell(fact);
    };
  }
  return options;
}

sim::MessageRecorder::Options message_options(const Kit& kit, const RunRequest& request,
                                              const report::Secrets& secrets) {
  const auto title_of = [&kit, &secrets](const sim::Payload& message) {
    auto title = kit.title_of(message);
    title.text = secrets.hide(title.text);
    return title;
  };
  return {.name = title_of, .most_messages = request.most_kept, .tell = request.on_message};
}

}  // namespace

void log_run(sim::Simulation& simulation, sim::Level least, const report::Secrets& secrets) {
  sim::log_to(simulation.trace(), least, [&secrets](std::string_view line) {
    std::fputs(report::terminal_escaped(secrets.hide(line)).c_str(), stderr);
  });
}

RunRecording::RunRecording(sim::Simulation& simulation, const Scenario& scenario,
                           const RunRequest& request, const report::Secrets& secrets)
    : scenario_(scenario),
      events_(simulation.trace(), event_options(request, secrets)),
      messages_(simulation, message_options(*scenario.kit, request, secrets)) {}

void RunRecording::move_into(report::RunReport& report) {
  report.facts = events_.take();
  report.facts_left_out = events_.left_out();
  report.threads = scenario_.kit->threads();
  report.pipeline = pipeline_of(scenario_);
  report.messages = messages_.take();
  report.messages_left_out = messages_.left_out();
  report.whole_since = std::max(events_.whole_since(), messages_.whole_since());
}

}  // namespace logquake::scenario
