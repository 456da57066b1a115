#include "scenarios/platform/ledger/ledger.h"

#include <algorithm>

#include "scenarios/common/database_users.h"
#include "scenarios/common/served_facts.h"
#include "scenarios/connect/ledger/row_times.h"
#include "scenarios/kafka/excuses.h"
#include "scenarios/kafka/plan/planned_brokers.h"
#include "scenarios/platform/ledger/leads_to_verdict.h"
#include "scenarios/platform/workloads/kafka_actions.h"
#include "sim/base/ascii.h"
#include "sim/base/contains.h"
#include "sim/base/phrase.h"
#include "sim/base/properties_text.h"
#include "sim/base/setting_values.h"
#include "sim/injector.h"
#include "sim/simulation.h"

namespace logquake::scenario::ledger {
namespace {

/// How a checker, which is given only facts, finds the ledger of its run.
struct LedgerLink {
  std::weak_ptr<Ledger> ledger;
  void on_fact(const sim::TraceEvent& /*event*/) {}
};

class LeadsToChecker : public Checker {
 public:
  explicit LeadsToChecker(bool is_first) : is_first_(is_first) {}

  void on_fact(const sim::TraceEvent& event, Findings& /*findings*/) override {
    link_.on_fact(event);
  }

  void at_end(const Ending& ending, Findings& findings) override {
    const auto ledger = link_->ledger.lock();
    if (!ledger || !is_first_) return;
    for (const auto& result : ledger->judge_leads_to(ending.pending.empty()))
      report_result(result, ending, findings);
  }

 private:
  bool is_first_;
  sim::SharedView<LedgerLink> link_;
};

/// Of a real consumer the wire shows what it commits, and not what it did with the records.
class CommittedOffset : public ReaderView {
 public:
  explicit CommittedOffset(std::int64_t offset) : offset_(offset) {}

  Seen seen_of(const PartitionRecords& records, RecordNumber number) const override {
    return {records[number].offset < offset_ ? 1 : 0};
  }
  Outcome why_unprocessed(const RecordFates& /*fates*/, RecordNumber /*number*/,
                          bool /*has_settled*/) const override {
    return pending(Phrase("their offsets are not committed"));
  }

 private:
  std::int64_t offset_;
};

bool may_change_contents(const sim::TraceEvent& event) {
  return event.type->level >= sim::Level::info ||
         event.as<kafka::HighWatermarkAdvanced>() != nullptr ||
         event.as<BatchAcknowledgedOutside>() != nullptr;
}

/// Half of it, because brokers count from the records' timestamps, and a producer's clock may be behind.
Duration producer_expiry_of(const ClusterSettings& cluster) {
  constexpr std::string_view name = "producer.id.expiration.ms";
  const auto sets_it = [name](const auto& own) {
    return own.second.find(name) != std::string::npos;
  };
  if (cluster.follows_settings || std::ranges::any_of(cluster.own_broker_properties, sets_it))
    return {};
  const auto config = broker_config_of(cluster);
  return config ? config->producer_id_expiration / 2 : Duration{};
}

bool may_have_leads_to(const KafkaPlan& plan) { return plan.is_served || !plan.leads_to.empty(); }

}  // namespace

std::shared_ptr<Ledger> Ledger::open(sim::Simulation& simulation, const KafkaPlan& plan,
                                     std::shared_ptr<const Pipeline> pipeline) {
  auto ledger = std::make_shared<Ledger>(simulation, plan, std::move(pipeline));
  const std::weak_ptr alive = ledger;
  // The trace outlives the world, and with it the plan.
  simulation.trace().subscribe([alive, &self = *ledger](const sim::TraceEvent& event) {
    if (!alive.expired()) self.on_fact(event);
  });
  if (may_have_leads_to(plan))
    (void)sim::SharedView<LedgerLink>("", {alive}).fed_by(simulation.trace());
  if (plan.cluster.connect_workers > 0) {
    const auto at_end = [&self = *ledger](const ConnectorFlowsLink::Reader& read) {
      const auto fates = self.fates_now();
      read(self.connector_flows(fates, true));
    };
    (void)sim::SharedView<ConnectorFlowsLink>("", {at_end}).fed_by(simulation.trace());
  }
  if (plan.is_served) {
    const auto count = [&self = *ledger] { return self.missing_outputs(); };
    (void)sim::SharedView<traffic::AwaitedOutputs>("", {count}).fed_by(simulation.trace());
  }
  simulation.injector().add_action(
      std::string(leads_to_name), [&self = *ledger](std::string_view words) -> Status {
        if (!self.plan_.is_served)
          return Error{ErrorCode::not_found,
                       "in a scenario, write an [[expect]] with checker = \"leads-to\""};
        auto leads = parse_leads_to(words, database_names(self.plan_));
        if (!leads) return leads.error();
        self.leads_to_.push_back(*std::move(leads));
        return {};
      });
  return ledger;
}

std::shared_ptr<Ledger> Ledger::of(sim::Simulation& simulation) {
  return sim::SharedView<LedgerLink>().fed_by(simulation.trace())->ledger.lock();
}

Ledger::Ledger(sim::Simulation& simulation, const KafkaPlan& plan,
               std::shared_ptr<const Pipeline> pipeline, const BrokerView* outside)
    : simulation_(simulation),
      plan_(plan),
      pipeline_(std::move(pipeline)),
      outside_(outside),
      topics_(pipeline_->internal_topics, may_have_leads_to(plan) || outside != nullptr),
      obstacles_(sim::SharedView<Obstacles>().fed_by(simulation.trace())),
      leads_to_(plan.leads_to) {
  if (outside != nullptr) topics_.observe_through(*outside);
  topics_.set_producer_expiry(producer_expiry_of(plan.cluster));
  if (!plan.is_served && plan.commands.empty())
    connectors_.rely_on_offsets_in(pipeline_->source_offsets_topic);
  topics_.set_offsets_retention(least_offsets_retention(plan));
  if (plan.cluster.release.features.eligible_leader_replicas) topics_.use_eligible_leaders();
  const bool keeps_history =
      plan.cluster.connect_workers > 0 || plan.has_replicas || may_have_leads_to(plan);
  for (const auto& server : plan.cluster.databases) {
    if (has_wal(server)) {
      databases_.add_postgres(server.node, server.primary, keeps_history);
    } else {
      databases_.add(server.node, keeps_history);
    }
  }
  if (may_have_leads_to(plan)) databases_.keep_lost_rows();
  for (const auto& link : pipeline_->links) {
    if (!link.consumption) continue;
    const auto& [commits_early, is_awaited, is_transactional, reads_committed] = *link.consumption;
    for (const auto& read : link.reads) {
      auto& reader =
          readers_.add({report::PipelineStage::consume, link.title, link.consumers.front().group,
                        read.store.name, commits_early, is_awaited});
      reader.is_transactional = is_transactional;
      reader.reads_committed = reads_committed;
    }
  }
  int member = 0;
  for (const auto& group : plan.consume) {
    const auto& workload = group.workload;
    for (const int last = member + group.members; member < last;) {
      ++member;
      if (workload.processing == Duration::zero() && workload.to.empty())
        readers_.add_instant_consumer(format("consumer-{}", member));
    }
  }
}

void Ledger::on_fact(const sim::TraceEvent& event) {
  if (outside_ != nullptr && !outside_->can_see(event)) return programs_.on_fact(event);
  topics_.on_fact(event);
  // Before the workload only the operator commits, and offset 0 moves no group past a record.
  if (load_began_ != Instant::max() || event.as<kafka::OffsetCommitAdmitted>() == nullptr)
    readers_.on_fact(event);
  if (!plan_.cluster.databases.empty()) databases_.on_fact(event);
  if (plan_.cluster.connect_workers > 0 && outside_ == nullptr) connectors_.on_fact(event);
  if (plan_.has_replicas) replicas_.on_fact(event);
  if (plan_.is_served) programs_.on_fact(event);
  if (missing_outputs_ && may_change_contents(event)) missing_outputs_.reset();
  if (const auto* moved = event.as<kafka::LogStartMoved>()) {
    if (auto* records = topics_.partition(moved->partition)) retire_old_records(*records);
  } else if (const auto* acted = event.as<OperatorActed>()) {
    if (acted->action == run_sql_action) operator_sql_ += lower_case(acted->argument) + "\n";
  }
}

// Keeps the ledger's memory in step with the logs under retention.
[[gnu::noinline]] void Ledger::retire_old_records(PartitionRecords& records) {
  // Chosen: longer than a producer waits for an answer, or a consumer holds a fetched record.
  constexpr Duration grace = 10min;
  const auto is_compared = [&records](const LeadsTo& leads) {
    return leads.names_topic(records.topic);
  };
  if (!followed_.empty() || connectors_.has_rows_in(records.topic) ||
      !readers_.shares().of_topic(records.topic).empty() ||
      std::ranges::any_of(leads_to_, is_compared))
    return;
  const auto start = topics_.history().logs().partitions().at(records.name).lowest_start().value();
  auto end = records.begin();
  while (end < records.end() && records[end].offset < start &&
         records[end].at + grace < simulation_.now())
    ++end;
  if (end == records.begin()) return;
  const RecordFates fates(records, end, topics_.brokers(), nullptr);
  count_produced(retired_[records.topic], fates);
  for (auto& reader : readers_.all()) {
    if (reader.options().topic == records.topic) reader.retire(fates);
  }
  records.retire(end);
}

bool Ledger::has_pending_items() {
  if (simulation_.now() < next_count_) return true;
  const auto is_awaited = [](const report::FlowCause& cause) {
    return cause.harm == report::Harm::outage && !cause.is_upstream;
  };
  for (const auto& flow : flows(true)) {
    if (flow.kind == report::PipelineStage::outside ||
        flow.kind == report::PipelineStage::leads_to ||
        std::ranges::none_of(flow.causes, is_awaited))
      continue;
    next_count_ = simulation_.now() + (count_interval_ *= 2);
    return true;
  }
  return false;
}

bool Ledger::is_in_flight() {
  const auto now = simulation_.now();
  for (const auto& records : topics_.partitions()) {
    for (const auto& [content, send] : records.unstored) {
      if (now - send.at < time_in_flight) return true;
    }
  }
  if (!plan_.is_served || connectors_.all().empty()) return false;
  constexpr Duration patience = 30s;  // chosen: six polls of a JDBC source, or a rebalance
  if (!first_look_) first_look_ = now;
  if (now - *first_look_ > patience) return false;
  if (now < next_look_) return true;
  const auto is_copying = [](const report::Flow& flow) {
    return flow.pending > 0 && flow.kind != report::PipelineStage::outside;
  };
  if (std::ranges::none_of(flows(true), is_copying)) return false;
  next_look_ = now + 1s;
  return true;
}

traffic::MissingOutputs Ledger::missing_outputs() {
  if (missing_outputs_ && missing_outputs_->due == missing_outputs_->all) return *missing_outputs_;
  traffic::MissingOutputs sum;
  for (const auto& result : judge_leads_to(false)) sum.add(result.missing);
  missing_outputs_ = sum;
  return sum;
}

std::vector<RecordFates> Ledger::fates_now() const {
  std::vector<RecordFates> fates;
  for (const auto& records : topics_.partitions())
    fates.emplace_back(records, records.end(), topics_.brokers(), &simulation_);
  return fates;
}

std::vector<RecordFates> Ledger::fates_of(bool has_settled) const {
  auto fates = fates_now();
  if (!has_settled && outside_ == nullptr) std::ranges::for_each(fates, &RecordFates::await_leader);
  return fates;
}

std::vector<report::Flow> Ledger::flows(bool has_settled) {
  std::optional<Readers::Checkpoint> checkpoint;
  if (!has_settled) checkpoint.emplace(readers_);
  const auto fates = fates_of(has_settled);
  std::vector<report::Flow> all;
  const auto add = [&all](std::vector<report::Flow> more) {
    std::ranges::move(more, std::back_inserter(all));
  };
  for (const auto& leads : leads_to_)
    all.push_back(judge(leads, {plan_.cluster, fates, databases_, readers_, programs_,
                                simulation_.now(), has_settled, simulation_, committed_by_test_})
                      .flow);
  std::set<std::string> absorbed;
  add(connector_flows(fates, has_settled).flows(absorbed));
  add(idle_connectors());
  for (const auto& reader : readers_.all()) {
    if (reader.is_hidden) continue;
    const auto& options = reader.options();
    const auto obstacle = outside_ != nullptr ? std::nullopt
                          : options.kind == report::PipelineStage::sink
                              ? obstacles_->of_sink_lag(options.topic)
                              : obstacles_->of_group(options.group);
    auto flow = reader.flow(fates, has_settled, simulation_.now(), obstacle ? obstacle->why : "");
    all.push_back(std::move(flow));
  }
  for (const auto& [key, reader] : readers_.shares().all()) all.push_back(reader.flow(fates));
  add(replicas_.flows(has_settled));
  auto produced = produce_flows(fates, absorbed);
  programs_.count_retries(produced, fates);
  add(std::move(produced));
  add(programs_.flows(fates));
  if (plan_.is_served) add(real_group_flows(fates));
  for (const auto& [name, server] : databases_.servers()) {
    // What a dead primary had, the flow to its promoted replica accounts for.
    const bool is_gone = !server.engine() && replicas_.was_replaced(name);
    if (!server.is_replica() && !is_gone) all.push_back(server.commit_flow());
  }
  std::erase_if(all, [](const report::Flow& flow) {
    return flow.total == 0 && flow.adds_up() && flow.not_checked.empty();
  });
  return all;
}

void Ledger::inspect(bool has_settled, const ConnectorFlowsLink::Reader& read) {
  const Readers::Checkpoint checkpoint(readers_);
  const auto fates = fates_of(has_settled);
  read(connector_flows(fates, has_settled));
}

void Ledger::start_load() { load_began_ = simulation_.now(); }

void Ledger::end_steps(const ClusterView& cluster) {
  for (const auto& group : plan_.consume) {
    const auto& name = group.workload.config.at("group.id");
    if (!plan_.groups_read_by_test.contains(name)) continue;
    for (const auto& [partition, state] : cluster.partitions()) {
      if (!contains(group.workload.topics, partition.topic)) continue;
      auto& committed = committed_by_test_[partition];
      committed = std::max(committed, cluster.committed(name, partition).value());
    }
  }
}

std::vector<report::Timing> Ledger::timings(const std::vector<report::Flow>& last_flows) {
  const Readers::Checkpoint checkpoint(readers_);
  const auto now = simulation_.now();
  auto all = topics_.timings(now);
  for (const auto& reader : readers_.all()) {
    // A copy's flow stands for its sink's, but is not timed where the source runs its own query.
    if (!reader.is_hidden || reader.options().kind == report::PipelineStage::sink)
      all.push_back(reader.timing(last_flows, now));
  }
  // The rows of real connectors are read back at the end, so they have no times.
  std::ranges::move(
      row_timings(connectors_, last_flows, outside_ == nullptr ? load_began_ : Instant::max(), now),
      std::back_inserter(all));
  std::ranges::move(replicas_.timings(now), std::back_inserter(all));
  return all;
}

std::vector<LeadsToResult> Ledger::judge_leads_to(bool has_settled) {
  std::vector<LeadsToResult> results;
  if (leads_to_.empty()) return results;
  const auto fates = fates_now();
  for (const auto& leads : leads_to_)
    results.push_back(
        judge(leads, {plan_.cluster, fates, databases_, readers_, programs_, simulation_.now(),
                      has_settled, simulation_, committed_by_test_}));
  return results;
}

std::vector<report::Flow> Ledger::produce_flows(const std::vector<RecordFates>& fates,
                                                const std::set<std::string>& absorbed) const {
  auto by_topic = retired_;
  for (const auto& each : fates) {
    auto& flow = by_topic[each.records().topic];
    flow.total += each.records().acknowledged;
    count_produced(flow, each);
    for (const auto& [content, send] : each.records().unstored)
      count(flow, each.outcome(send, simulation_.now()));
  }
  std::vector<report::Flow> flows;
  for (auto& [topic, flow] : by_topic) {
    flow.kind = report::PipelineStage::produce;
    flow.from = "producers";
    flow.to = Phrase("topic {}", topic);
    flow.unit = "acknowledged record";
    flow.scopes = {report::topic_scope(topic)};
    for (auto& cause : flow.causes)
      cause.is_upstream = absorbed.contains(topic) && cause.harm != report::Harm::loss;
    flows.push_back(std::move(flow));
  }
  return flows;
}

std::vector<report::Flow> Ledger::real_group_flows(const std::vector<RecordFates>& fates) const {
  std::vector<report::Flow> flows;
  for (const auto& [group, offsets] : readers_.other_commits()) {
    std::set<std::string> topics;
    for (const auto& [id, offset] : offsets) topics.insert(fates[id].records().topic);
    for (const auto& topic : topics) {
      report::Flow flow{.kind = report::PipelineStage::outside,
                        .from = Phrase("topic {}", topic),
                        .to = Phrase("offsets of group {}", group),
                        .unit = "acknowledged record",
                        .scopes = {report::topic_scope(topic), report::group_scope(group)}};
      auto effects = flow;
      for (const auto& each : fates) {
        const auto& records = each.records();
        if (records.topic != topic) continue;
        CommittedOffset(offsets.contains(records.id) ? offsets.at(records.id) : 0)
            .count_reads(flow, each);
      }
      flows.push_back(std::move(flow));
      const auto is_followed = [&topic](const LeadsTo& leads) { return leads.from.name == topic; };
      if (followed_.contains(topic) || std::ranges::any_of(leads_to_, is_followed)) continue;
      effects.to = Phrase("what group {} writes", group);
      effects.not_checked = Phrase(
          "the wire protocol does not show what a real consumer does with a record; declare it "
          "with `leads-to`");
      flows.push_back(std::move(effects));
    }
  }
  return flows;
}

ConnectorFlows Ledger::connector_flows(const std::vector<RecordFates>& fates, bool has_settled) {
  const auto is_shared = [this](const std::string& topic) {
    return std::ranges::any_of(pipeline_->writers_of(topic_id(topic)), [](const Link* each) {
      return each->kind != Link::Kind::connector && each->kind != Link::Kind::program;
    });
  };
  return {connectors_,
          topics_,
          readers_,
          {fates, has_settled,
           [this](const Connector& each) { return obstacle_of(each, *obstacles_); }},
          {is_shared, [this](const std::string& table) { return has_clients(table); }}};
}

std::vector<report::Flow> Ledger::idle_connectors() const {
  return idle_flows(connectors_, topics_, plan_.operations.names);
}

Instant Ledger::now() const { return simulation_.now(); }

bool Ledger::has_clients(const std::string& table) const {
  const auto bare = table.substr(table.find('.') + 1);
  return plan_.is_served ||
         operator_sql_.find(lower_case(bare.substr(bare.rfind('.') + 1))) != std::string::npos ||
         std::ranges::any_of(plan_.sql, [&](const SqlWorkload& workload) {
           return table == database_key(plan_.cluster, workload.connection.address.host,
                                        workload.connection.database) +
                               "." + bare;
         });
}

std::vector<std::string> database_names(const KafkaPlan& plan) {
  std::vector<std::string> names;
  for (const auto& server : plan.cluster.databases) {
    for (const auto& database : server.databases)
      names.push_back(database_key(plan.cluster, server.node, database.name));
  }
  return names;
}

CheckerFactory leads_to_checker(std::size_t number) {
  return {std::string(leads_to_name),
          [number] { return std::make_unique<LeadsToChecker>(number == 0); }};
}

}  // namespace logquake::scenario::ledger
