// PG-INV-1 and PG-INV-5: what an acknowledged commit guarantees.
#include <algorithm>

#include "models/database/facts.h"
#include "scenarios/postgres/checkers/server_check.h"
#include "sim/base/format.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {
namespace {

class CommitsSurvive : public ServerCheck {
 public:
  using ServerCheck::ServerCheck;

  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    event.subscribe_to<postgres::StatusReceived, postgres::Started, postgres::CommitVisible,
                       database::Recovered>();
    if (!follow(event)) return;
    if (event.node_name != servers().primary()) {
      // PG-REP-2: until it times out, a restarted standby's old connection counts as another standby.
      if (event.as<postgres::Started>() == nullptr) return;
      if (const auto old = standbys_.extract(std::string(event.node_name)))
        readers_[format("{} {}", old.key(), event.id)] = old.mapped();
      return;
    }
    if (const auto* visible = event.as<postgres::CommitVisible>()) {
      if (const auto* commit = servers().find(visible->commit))
        acknowledge(*commit, visible->cancelled, findings);
    } else if (const auto* status = event.as<postgres::StatusReceived>()) {
      (status->logical ? readers_[status->slot] : standbys_[status->host]) = *status;
    } else if (event.as<database::Recovered>() != nullptr) {
      readers_.clear();
      standbys_.clear();
      for (const auto& lost : servers().lost()) {
        findings.breach({"PG-INV-1",
                         report::Harm::loss,
                         Phrase("{} lacks an acknowledged commit", event.node_name),
                         {},
                         1,
                         {lost.fact}},
                        lost.grant);
      }
    }
  }

  void at_end(const Ending&, Findings& findings) override {
    findings.promise("PG-INV-1",
                     Phrase("{}: {} commits acknowledged", servers().primary(), commits_));
  }

 private:
  void acknowledge(const ServerHealth::Commit& commit, bool was_cancelled, Findings& findings) {
    if (commit.connection == 0) return;  // a script, before any client can connect
    ++commits_;
    const auto& level = commit.synchronous_commit;
    if (level == "off") return;
    const auto flushed = servers().member(servers().primary()).flushed;
    if (flushed < commit.end_lsn) {
      findings.violation(
          "PG-INV-1",
          Phrase("commit {} is acknowledged, but ends at {} and the WAL is flushed only to {}",
                 commit.commit, postgres::lsn_text(commit.end_lsn), postgres::lsn_text(flushed)),
          {commit.fact});
    }
    if (level == "local" || was_cancelled || commit.standby_names.empty() || is_replicated(commit))
      return;
    findings.violation("PG-INV-5",
                       Phrase("commit {} is visible before the standbys of '{}' have it as "
                              "synchronous_commit={} requires",
                              commit.commit, commit.standby_names, level),
                       {commit.fact});
  }

  bool is_replicated(const ServerHealth::Commit& commit) const {
    const auto has_it = [&commit](postgres::Lsn written, postgres::Lsn flushed,
                                  postgres::Lsn replayed) {
      if (commit.synchronous_commit == "remote_write")
        return std::max(written, flushed) >= commit.end_lsn;
      return (commit.synchronous_commit == "remote_apply" ? replayed : flushed) >= commit.end_lsn;
    };
    std::vector<std::string> readers;  // PG-REP-2: they count too
    for (const auto& [slot, status] : readers_) {
      if (has_it(status.written, status.flushed, status.applied))
        readers.push_back(status.application_name);
    }
    // A reload may have changed the names while it waited.
    const auto running = servers().inspector();
    const auto names =
        running ? running->setting("synchronous_standby_names") : commit.standby_names;
    return servers().has_quorum(
        names,
        [&](const std::string& standby) {
          const auto& reached = servers().member(standby).reached;
          return has_it(reached.written, reached.flushed, reached.replayed);
        },
        readers);
  }

  std::map<std::string, postgres::StatusReceived> readers_;  // logical ones, and old connections
  std::map<std::string, postgres::StatusReceived> standbys_;
  std::int64_t commits_ = 0;
};

}  // namespace

CheckerFactory postgres_commits_survive(const KafkaPlan& plan) {
  return for_each_primary<CommitsSurvive>("postgres-commits-survive", plan);
}

}  // namespace logquake::scenario
