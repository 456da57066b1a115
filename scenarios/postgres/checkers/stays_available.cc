// The ways in which PostgreSQL stops taking writes, or a standby stops following.
#include <algorithm>

#include "models/database/facts.h"
#include "models/postgres/storage/engine.h"
#include "reports/stored_names.h"
#include "scenarios/common/nodes.h"
#include "scenarios/database/excuses.h"
#include "scenarios/database/workloads/sql_workload.h"
#include "scenarios/postgres/checkers/server_check.h"
#include "sim/base/format.h"
#include "sim/base/phrase.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario {
namespace {

class StaysAvailable : public ServerCheck {
 public:
  using ServerCheck::ServerCheck;

  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    event.subscribe_to<postgres::CommitWaiting, postgres::StatusReceived, database::StatementFailed,
                       sim::NodePaused, sim::NodeCrashed, sim::NodeExited, sim::FaultStruck,
                       postgres::CommitVisible, postgres::Promoted, postgres::DiskFull>();
    const bool is_own = follow(event);
    if (const auto* fault = event.as<sim::FaultStruck>()) {
      const auto is_server = [this](const std::string& node) {
        return servers().members().contains(node);
      };
      has_faulty_server_ |= fault->nodes.empty() || std::ranges::any_of(fault->nodes, is_server);
    }
    // While the primary is down or frozen, the standbys are not what commits wait for.
    const auto* paused = event.as<sim::NodePaused>();
    if (!waits_.empty() &&
        (paused != nullptr ? paused->node : machine_lost(event)) == servers().primary())
      end_waits(event.at, findings);
    if (!is_own) return;
    const auto& server = servers().server(event.node_name);
    if (const auto* waiting = event.as<postgres::CommitWaiting>()) {
      waits_[waiting->commit] = {waiting->standby_names, event.at, event.id};
    } else if (const auto* visible = event.as<postgres::CommitVisible>()) {
      if (const auto wait = waits_.extract(visible->commit))
        judge(wait.mapped(), event.at, findings);
    } else if (const auto* status = event.as<postgres::StatusReceived>()) {
      if (status->logical) logical_reader_ = status->application_name;
    } else if (event.as<postgres::Promoted>() != nullptr) {
      end_waits(event.at, findings);
    } else if (const auto* failed = event.as<database::StatementFailed>()) {
      if (lacks_replica_identity(failed->message)) judge(*failed, event.id, findings);
    } else if (event.as<postgres::DiskFull>() != nullptr && server.down &&
               server.down->fact == event.id) {
      findings.breach({"PG-WAL-7",
                       report::Harm::outage,
                       Phrase("{} stops, because {}", event.node_name, server.down->what),
                       {},
                       1,
                       {event.id}},
                      server.down->grant);
    } else if (server.stuck && server.stuck->fact == event.id) {
      findings.breach({"PG-INV-2",
                       report::Harm::divergence,
                       Phrase("standby {} cannot follow: {}", event.node_name, server.stuck->what),
                       {},
                       1,
                       {event.id}},
                      server.stuck->grant);
    }
  }

  void at_end(const Ending& ending, Findings& findings) override {
    end_waits(ending.now, findings);
  }

 private:
  // Chosen: longer than a standby needs to restart and to connect again.
  static constexpr Duration long_wait = 15s;
  struct Wait {
    std::string names;
    Instant since;
    sim::EventId fact;
  };

  void end_waits(Instant now, Findings& findings) {
    for (const auto& [commit, wait] : std::exchange(waits_, {})) judge(wait, now, findings);
  }

  void judge(const Wait& wait, Instant now, Findings& findings) const {
    if (now - wait.since < long_wait) return;
    const auto why = why_waiting(wait.names);
    findings.breach({"PG-REP-3",
                     report::Harm::outage,
                     Phrase("a commit waited {} or more for the synchronous standbys '{}'",
                            long_wait, wait.names),
                     {},
                     1,
                     {wait.fact},
                     "blocked commit"},
                    why.empty() ? Grant{} : Grant{&excuses::pg_synchronous_wait, why});
  }

  Phrase why_waiting(const std::string& names) const {
    if (logical_reader_ &&
        servers().has_quorum(names, [](const auto&) { return false; }, {*logical_reader_}))
      return Phrase("a logical reader matches that name, and confirms only now and then");
    if (!servers().can_have_quorum(names))
      return Phrase("too few standbys of those names can follow");
    const auto is_prompt = [this](const std::string& standby) {
      const auto running = servers().member(standby).inspector.lock();
      return !running ||
             running->engine().settings().duration("recovery_min_apply_delay") < long_wait / 2;
    };
    if (!servers().has_quorum(names, is_prompt))
      return Phrase("recovery_min_apply_delay holds them back");
    return !has_faulty_server_
               ? ""
               : Phrase("they were down, slow or unreachable, and the wait has no timeout");
  }

  void judge(const database::StatementFailed& failed, sim::EventId fact, Findings& findings) const {
    const auto running = servers().inspector();
    if (!running) return;
    Breach breach{"PG-OUT-4", report::Harm::outage,    failed.message, {}, 1,
                  {fact},     report::failed_statement};
    bool is_known = false;  // a table that its own transaction has created is not
    for (const auto& table : running->engine().catalog().all<postgres::TableDefinition>()) {
      if (failed.message.find(format("\"{}\"", table->name)) == std::string::npos) continue;
      is_known = true;
      const auto schema = running->schema(table->label());
      if (table->replica_identity == 'f' ||
          (table->replica_identity == 'd' && schema && schema->primary_key() != nullptr))
        continue;
      breach.scopes.push_back(report::table_scope(table->label()));
    }
    findings.breach(breach, is_known && breach.scopes.empty()
                                ? Grant{}
                                : Grant{&excuses::pg_no_replica_identity});
  }

  std::map<postgres::CommitNumber, Wait> waits_;
  std::optional<std::string> logical_reader_;
  bool has_faulty_server_ = false;
};

}  // namespace

CheckerFactory postgres_stays_available(const KafkaPlan& plan) {
  return for_each_primary<StaysAvailable>("postgres-stays-available", plan);
}

}  // namespace logquake::scenario
