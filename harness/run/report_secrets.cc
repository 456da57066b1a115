#include "harness/run/report_secrets.h"

#include "harness/run/run_name.h"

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
  hide(report.about, report.stop, report.replay_command);
  // Earlier releases stored names with passwords in them.
  if (auto name = parse_run_name(report.name); name && !name->sets.empty()) {
    for (auto& assignment : name->sets) hide(assignment);
    report.name = to_string(*name);
  }
  for (auto* lines : {&report.settings, &report.doubts, &report.pending, &report.refusals}) {
    for (auto& line : *lines) hide(line);
  }
  for (auto& fault : report.faults) {
    hide(fault.sentence, fault.when);
    for (auto& condition : fault.where) hide(condition.second);
  }
  for (auto& promise : report.promises) hide(promise.summary);
  const auto hide_in = [&hide](report::Anomaly& each) {
    hide(each.message, each.allowed_by, each.why);
  };
  for (auto& violation : report.violations) {
    hide(violation.message, violation.detail);
    if (violation.allow) hide(*violation.allow);
    if (violation.forbidden) hide_in(*violation.forbidden);
  }
  for (auto& anomaly : report.anomalies) hide_in(anomaly);
  for (auto& link : report.links) hide(link.link, link.error, link.allowed_by);
  for (auto& flow : report.flows) {
    hide(flow.from, flow.to, flow.not_checked);
    for (auto& cause : flow.causes) hide(cause.allowed_by, cause.why);
  }
  for (auto& fact : report.facts) hide_secrets(fact, secrets);
  for (auto& message : report.messages) hide(message.name, message.text);
}

}  // namespace logquake::scenario
