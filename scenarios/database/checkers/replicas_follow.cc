#include <map>
#include <memory>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "harness/scenario/grants.h"
#include "models/database/values/error_texts.h"
#include "scenarios/database/checkers/checkers.h"
#include "scenarios/database/excuses.h"
#include "scenarios/database/views/replica_lag.h"
#include "sim/base/phrase.h"
#include "sim/trace/shared_view.h"

namespace logquake::scenario {
namespace {

/// A replica that stops or falls behind can catch up, so its copy is judged at the end of the run.
Breach interruption(std::string clause, Phrase what, std::vector<sim::EventId> facts) {
  Breach breach{std::move(clause), Harm::divergence, std::move(what), {}, 1, std::move(facts)};
  breach.is_indirect = true;
  return breach;
}

class ReplicasFollow : public Checker {
 public:
  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    lag_.on_fact(event);
    const auto node = [&event] { return std::string(event.node_name); };
    if (const auto* summed = event.as<database::TablesSummed>()) {
      const auto& logged = lag_->servers().at(node()).logged;
      if (!logged.empty()) sums_[{node(), logged.back()}] = {summed->tables, event.id};
      compare(findings);
    } else if (const auto* own = event.as<database::ReplicaSummed>()) {
      uncompared_[node()] = {own->tables, event.id};
      compare(findings);
    } else if (const auto* relayed = event.as<database::GroupRelayed>()) {
      relayed_.insert(relayed->gtid);
    } else if (const auto* released = event.as<database::CommitReleased>()) {
      if (released->acknowledged && !relayed_.contains(released->gtid)) {
        findings.violation(
            "C-DB-72", Phrase("{} treats GTID {} as acknowledged, but no replica has it", node(),
                              released->gtid));
      }
    } else if (const auto* switched = event.as<database::SemiSyncSwitched>()) {
      if (!switched->on) {
        findings.breach(
            interruption(
                "C-DB-72",
                Phrase(
                    "{} falls back to asynchronous replication and no longer waits for a replica",
                    node()),
                {event.id}),
            {&excuses::semi_sync_timeout});
      }
    } else if (const auto* late = event.as<database::LogRequestedLate>()) {
      late_requests_[late->sender] = event.id;
    } else if (const auto* failed = event.as<database::ReplicaFailed>()) {
      if (failed->stops) judge_stop(node(), *failed, event.id, findings);
    } else if (const auto* steered = event.as<database::ReplicaSteered>()) {
      judge_failover(node(), *steered, event.id, findings);
    }
  }

  void at_end(const Ending&, Findings& findings) override {
    if (comparisons_ == 0 && !is_told_)
      return findings.unknown(
          Phrase("no replica ever reached a position at which its tables could be compared"));
    findings.promise("C-INV-82",
                     Phrase("{} comparisons of a replica with its primary", comparisons_));
  }

 private:
  struct Sums {
    std::vector<database::TableSum> tables;
    sim::EventId fact;
  };

  void compare(Findings& findings) {
    std::erase_if(uncompared_, [&](const auto& entry) {
      const auto& [name, own] = entry;
      const auto& replica = lag_->servers().at(name);
      const auto primary = sums_.find({replica.primary, replica.summed_at});
      if (primary == sums_.end()) return false;
      ++comparisons_;
      if (primary->second.tables == own.tables || !parted_.insert(name).second) return true;
      tell(name,
           Phrase("at GTID {} the tables of {} differ from those of {}", replica.summed_at, name,
                  replica.primary),
           {primary->second.fact, own.fact}, findings);
      return true;
    });
  }

  void judge_stop(const std::string& name, const database::ReplicaFailed& failed, sim::EventId fact,
                  Findings& findings) {
    is_told_ = true;
    const auto what = Phrase("the {} thread of {} stops: {}", failed.part, name, failed.message);
    constexpr std::int32_t lock_wait_timeout = 1205;
    constexpr std::int32_t cannot_read_log = 1236;
    const auto excused = [&](const Excuse& excuse, std::vector<sim::EventId> facts) {
      findings.breach(interruption("C-INV-82", what, std::move(facts)), {&excuse});
    };
    if (failed.number == lock_wait_timeout) return excused(excuses::lock_wait, {fact});
    if (failed.number == cannot_read_log) {
      // MariaDB has one number for all of these: only the server's message tells them apart.
      using namespace database::error_texts;
      if (has(failed.message, purged_file) || has(failed.message, purged_gtid))
        return excused(excuses::purged_binary_log, {fact});
      const bool is_displaced = has(failed.message, "4052");  // SqlErrorCode::same_server_id
      if (is_displaced && late_requests_.contains(name))
        return excused(excuses::late_log_request, {late_requests_.extract(name).mapped(), fact});
    }
    tell(name, what, {fact}, findings);
  }

  void judge_failover(const std::string& name, const database::ReplicaSteered& steered,
                      sim::EventId fact, Findings& findings) {
    const std::string before = std::exchange(primaries_[name], steered.primary);
    const auto lost = steered.primary.empty() ? lag_->behind(before, steered.position) : 0;
    if (lost == 0) return;
    is_told_ = true;
    findings.breach({"C-INV-82",
                     Harm::loss,
                     Phrase("{} stops replicating from {} before it has the last transactions, and "
                            "will reuse their GTIDs",
                            name, before),
                     {},
                     lost,
                     {fact}},
                    {&excuses::lagging_failover});
  }

  void tell(const std::string& replica, const Phrase& what, std::vector<sim::EventId> facts,
            Findings& findings) const {
    if (const auto excuse = lag_->excuse(replica))
      return findings.breach({"C-INV-82",
                              Harm::divergence,
                              Phrase("{}; {}", what, excuse->why),
                              {},
                              1,
                              std::move(facts)},
                             {excuse->entry});
    findings.violation("C-INV-82", what, std::move(facts));
  }

  sim::SharedView<ReplicaLag> lag_;
  std::map<std::pair<std::string, std::string>, Sums> sums_;  // by primary and GTID
  std::map<std::string, Sums> uncompared_;                    // by replica: its last
  std::map<std::string, std::string> primaries_;
  std::map<std::string, sim::EventId> late_requests_;  // by replica; each excuses one stop
  std::set<std::string> relayed_;
  std::set<std::string> parted_;
  std::int64_t comparisons_ = 0;
  bool is_told_ = false;  // why nothing may have been compared
};

}  // namespace

CheckerFactory replicas_follow() {
  return {"replicas-follow", [] { return std::make_unique<ReplicasFollow>(); }};
}

}  // namespace logquake::scenario
