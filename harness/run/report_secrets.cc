#include "harness/run/report_secrets.h"

#include "harness/run/run_name.h"
#include "reports/report_phrases.h"

namespace logquake::scenario {

void hide_secrets(sim::RecordedFact& fact, const report::Secrets& secrets) {
  fact.sentence = secrets.hide(fact.sentence);
  fact.fields_json = secrets.hide_in_json(fact.fields_json);
  fact.fields_line = secrets.hide(fact.fields_line);
  if (fact.state.empty()) return;
  for (auto* text : {&fact.state, &fact.subject, &fact.about.name}) *text = secrets.hide(*text);
}

void hide_secrets(report::RunReport& report, const report::Secrets& secrets) {
  const auto hide = [&secrets](auto&... texts) { ((texts = secrets.hide(texts)), ...); };
  hide(report.about, report.replay_command);
  report::change_phrases(report, hide);
  // Earlier releases stored names with passwords in them.
  if (auto name = parse_run_name(report.name); name && !name->sets.empty()) {
    for (auto& assignment : name->sets) hide(assignment);
    report.name = to_string(*name);
  }
  for (auto& line : report.settings) hide(line);
  for (auto& fault : report.faults) {
    for (auto& condition : fault.where) hide(condition.second);
  }
  for (auto& violation : report.violations) {
    hide(violation.detail);
    if (violation.allow) hide(*violation.allow);
  }
  for (auto& fact : report.facts) hide_secrets(fact, secrets);
  for (auto& message : report.messages) hide(message.name, message.text);
}

}  // namespace logquake::scenario
