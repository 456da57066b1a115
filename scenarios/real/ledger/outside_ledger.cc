#include "scenarios/real/ledger/outside_ledger.h"

#include <algorithm>
#include <iterator>
#include <memory>

#include "models/broker/group_facts.h"
#include "models/database/facts.h"
#include "reports/plain_text.h"
#include "scenarios/common/nodes.h"
#include "scenarios/platform/ledger/leads_to_verdict.h"
#include "scenarios/real/ledger/connector_flows.h"
#include "scenarios/real/ledger/group_flows.h"
#include "scenarios/real/ledger/leads_to.h"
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
      if (flow.kind != "produce" && flow.kind != "consume") continue;
      records += flow.kind == "produce" ? flow.total - flow.pending : 0;
      for (const auto& cause : flow.causes) {
        if (!cause.allowed_by.empty() || cause.is_upstream) continue;
        findings.violation(
            "K-INV-1",
            format("{} in {} from {} to {}, which no setting or fault explains: {}",
                   report::name_of(cause.harm), report::counted(cause.count, flow.unit), flow.from,
                   flow.to, cause.why),
            cause.facts);
      }
    }
    for (const auto& result : link_->ledger->leads_to_results(ending.pending.empty()))
      ledger::report_result(result, ending, findings);
    if (findings.violations().empty() && records > 0)
      findings.promise("K-INV-1", format("{} compared with the final logs",
                                         report::counted(records, "acknowledged record")));
  }

 private:
  sim::SharedView<OutsideLedgerLink> link_;
};

}  // namespace

OutsideLedger::OutsideLedger(sim::Simulation& simulation, const KafkaPlan& plan,
                             const Pipeline& pipeline, const ClusterState& cluster,
                             const FinalState& end)
    : simulation_(simulation),
      plan_(plan),
      pipeline_(pipeline),
      cluster_(cluster),
      end_(end),
      groups_(plan) {
  for (const auto& server : plan.cluster.databases) {
    if (server.is_postgres) {
      databases_.add_postgres(server.node, server.primary, true);
    } else {
      databases_.add(server.node, true);
    }
  }
}

void OutsideLedger::on_fact(const sim::TraceEvent& event) {
  sent_.on_fact(event);
  groups_.on_fact(event);
  databases_.on_fact(event);
  send_times_.on_transaction(event);
  if (plan_.is_served) programs_.on_fact(event);
  if (const auto* sending = event.as<kafka::client::RecordSent>()) {
    send_times_.send(*sending, event);
  } else if (const auto* acknowledged = event.as<kafka::client::RecordAcknowledged>()) {
    send_times_.acknowledge(*acknowledged, event.at);
  } else if (const auto* failed = event.as<kafka::client::RecordFailed>()) {
    send_times_.fail(*failed, event.at);
  } else if (const auto* commit = event.as<kafka::OffsetCommitted>()) {
    auto& highest = committed_[commit->partition];
    highest = std::max(highest, commit->offset.value());
  } else if (event.as<database::RowInserted>() != nullptr ||
             event.as<database::RowUpdated>() != nullptr ||
             event.as<database::RowDeleted>() != nullptr) {
    last_commit_ = event.at;
  } else if (const auto node = machine_lost(event); !node.empty()) {
    send_times_.end_process(node, event.at);
  }
}

std::vector<report::Flow> OutsideLedger::flows(bool has_settled) {
  const auto topics = topic_fates();
  std::vector<report::Flow> all;
  for (auto& result : leads_to_results(has_settled)) all.push_back(std::move(result.flow));
  for (auto more : {connector_flows({plan_, databases_, topics, simulation_, load_began_}),
                    group_flows(pipeline_, topics, groups_), topics.flows()})
    std::ranges::move(more, std::back_inserter(all));
  for (const auto& [name, server] : databases_.servers()) {
    if (!server.is_replica()) all.push_back(server.commit_flow());
  }
  std::erase_if(all, [](const auto& flow) { return flow.total == 0 && flow.not_checked.empty(); });
  for (const auto& link : pipeline_.links) {
    const bool is_declared = link.kind == Link::Kind::program && !plan_.leads_to.empty();
    if ((link.kind != Link::Kind::program && link.kind != Link::Kind::application) || is_declared)
      continue;
    all.push_back({.kind = plan_.leads_to.empty() ? "consume" : "outside",
                   .from = link.title,
                   .to = "what it writes",
                   .unit = "record",
                   .not_checked = "on real servers it is followed only by a `leads-to`"});
  }
  return all;
}

std::vector<ledger::LeadsToResult> OutsideLedger::leads_to_results(bool has_settled) {
  std::vector<ledger::LeadsToResult> results;
  if (plan_.leads_to.empty()) return results;
  const auto topics = topic_fates();
  // Only the ends that are topics would use these three.
  const std::vector<ledger::RecordFates> no_fates;
  ledger::Topics no_topics({}, false);
  ledger::Readers no_readers(no_topics);
  for (const auto& leads : plan_.leads_to)
    results.push_back(judge_leads_to(leads,
                                     {plan_.cluster, no_fates, databases_, no_readers, programs_,
                                      simulation_.now(), has_settled, simulation_},
                                     topics, committed_));
  return results;
}

std::vector<report::Timing> OutsideLedger::write_timings() const {
  return send_times_.timings(pipeline_.internal_topics, simulation_.now());
}

Instant OutsideLedger::last_write() const {
  auto last = last_commit_;
  for (const auto& [topic, at] : sent_.last_append) {
    if (!pipeline_.internal_topics.contains(topic)) last = std::max(last, at);
  }
  return last;
}

CheckerFactory read_back_checker() {
  return {std::string(read_back_name), [] { return std::make_unique<ReadBackChecker>(); }};
}

}  // namespace logquake::scenario::real
