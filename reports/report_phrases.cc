#include "reports/report_phrases.h"

#include "reports/account.h"
#include "sim/base/phrase.h"

namespace logquake::report {
namespace {

void visit_account(auto& account, const auto& visit) {
  for (auto& state : account.at_end) visit(state.sentence);
  for (auto& trouble : account.troubles) visit(trouble.first.sentence);
  for (auto& count : account.exercised) visit(count);
  for (auto& chain : account.chains) {
    for (auto& event : chain.events) visit(event.sentence);
  }
}

template <class Report, class Visit>
void visit_phrases(Report& report, const Visit& visit) {
  const auto all = [&visit](auto&... phrases) { (visit(phrases), ...); };
  const auto of_anomaly = [&all](auto& each) { all(each.message, each.allowed_by, each.why); };
  all(report.stop, report.fault_summary.text);
  for (auto* lines : {&report.doubts, &report.pending, &report.refusals}) {
    for (auto& line : *lines) visit(line);
  }
  for (auto& fault : report.faults) all(fault.sentence, fault.when);
  for (auto& promise : report.promises) visit(promise.summary);
  for (auto& violation : report.violations) {
    visit(violation.message);
    if (violation.forbidden) of_anomaly(*violation.forbidden);
  }
  for (auto& anomaly : report.anomalies) of_anomaly(anomaly);
  for (auto& link : report.links) all(link.link, link.error, link.allowed_by);
  for (auto& flow : report.flows) {
    all(flow.from, flow.to, flow.not_checked);
    for (auto& cause : flow.causes) all(cause.allowed_by, cause.why);
  }
  for (auto& part : report.pipeline.parts) visit(part.name);
  for (auto& experiment : report.experiments) visit(experiment.cause);
  for (auto& action : report.actions) visit(action.second);
}

}  // namespace

void change_phrases(RunReport& report, const std::function<void(Phrase&)>& visit) {
  visit_phrases(report, visit);
  if (!report.account) return;
  auto account = *report.account;
  visit_account(account, visit);
  report.account = std::make_shared<const Account>(std::move(account));
}

void for_each_phrase(const RunReport& report, const std::function<void(const Phrase&)>& visit) {
  visit_phrases(report, visit);
  if (report.account) visit_account(*report.account, visit);
}

}  // namespace logquake::report
