#include "scenarios/real_kafka/ledger/outside_ledger.h"

#include <algorithm>
#include <iterator>
#include <memory>

#include "models/database/facts.h"
#include "reports/plain_text.h"
#include "scenarios/platform/ledger/leads_to_verdict.h"
#include "sim/base/phrase.h"
#include "sim/trace/shared_view.h"

namespace logquake::scenario::real {
namespace {

class ReadBackChecker : public Checker {
 public:
  void on_fact(const sim::TraceEvent& event, Findings& /*findings*/) override {
    link_.on_fact(event);
  }

  void at_end(const Ending& ending, Findings& findings) override {
    std::int64_t records = 0;
    for (const auto& flow : link_->ledger->flows(true)) {
      if (flow.kind != report::PipelineStage::produce &&
          flow.kind != report::PipelineStage::consume)
        continue;
      records += flow.kind == report::PipelineStage::produce ? flow.total - flow.pending : 0;
      const bool is_shared = std::ranges::any_of(
          link_->ledger->share_readers().all(),
          [&flow](const auto& each) { return each.second.scopes() == flow.scopes; });
      for (const auto& cause : flow.causes) {
        if (!cause.allowed_by.empty() || cause.is_upstream) continue;
        findings.violation(
            is_shared ? "K-INV-100" : "K-INV-1",
            Phrase("{} in {} from {} to {}, which no setting or fault explains: {}",
                   report::name_of(cause.harm), report::counted(cause.count, flow.unit), flow.from,
                   flow.to, cause.why),
            cause.facts);
      }
    }
    for (const auto& result : link_->ledger->leads_to_results(ending.pending.empty()))
      ledger::report_result(result, ending, findings);
    if (findings.violations().empty() && records > 0)
      findings.promise("K-INV-1", Phrase("{} compared with the final logs",
                                         report::counted(records, "acknowledged record")));
  }

 private:
  sim::SharedView<OutsideLedgerLink> link_;
};

}  // namespace

OutsideLedger::OutsideLedger(sim::Simulation& simulation, const KafkaPlan& plan,
                             const PlannedConnectors& connectors,
                             const std::shared_ptr<const Pipeline>& pipeline,
                             const ClusterState& cluster, const FinalState& end)
    : plan_(plan),
      pipeline_(*pipeline),
      brokers_(cluster, end),
      ledger_(simulation, plan, pipeline, &brokers_),
      connectors_(simulation, plan, connectors, ledger_, brokers_) {
  brokers_.attach(ledger_.readers());
}

void OutsideLedger::on_fact(const sim::TraceEvent& event) {
  ledger_.on_fact(event);
  brokers_.on_fact(event);
  connectors_.on_fact(event);
  groups_.on_fact(event);
  if (event.as<database::RowInserted>() != nullptr || event.as<database::RowUpdated>() != nullptr ||
      event.as<database::RowDeleted>() != nullptr)
    last_commit_ = event.at;
}

std::vector<report::Flow> OutsideLedger::flows(bool has_settled) {
  brokers_.apply_read_back();
  connectors_.apply_read_back();
  auto all = ledger_.flows(has_settled && !brokers_.end().are_consumers_processing);
  connectors_.declare_gaps(all);
  for (const auto& link : pipeline_.links) {
    const bool is_declared = link.kind == Link::Kind::program && !plan_.leads_to.empty();
    if ((link.kind != Link::Kind::program && link.kind != Link::Kind::application) || is_declared)
      continue;
    all.push_back({.kind = plan_.leads_to.empty() ? report::PipelineStage::consume
                                                  : report::PipelineStage::outside,
                   .from = link.title,
                   .to = Phrase("what it writes"),
                   .unit = "record",
                   .not_checked = Phrase("on real servers it is followed only by a `leads-to`")});
  }
  return all;
}

std::vector<ledger::LeadsToResult> OutsideLedger::leads_to_results(bool has_settled) {
  brokers_.apply_read_back();
  return ledger_.judge_leads_to(has_settled);
}

Instant OutsideLedger::last_write() const {
  auto last = last_commit_;
  for (const auto& [topic, at] : brokers_.last_appends()) {
    if (!pipeline_.internal_topics.contains(topic)) last = std::max(last, at);
  }
  return last;
}

CheckerFactory read_back_checker() {
  return {std::string(read_back_name), [] { return std::make_unique<ReadBackChecker>(); }};
}

}  // namespace logquake::scenario::real
