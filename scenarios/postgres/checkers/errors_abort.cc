// PG-INV-3 and PG-TXN-4: an error aborts the whole transaction.
#include <algorithm>

#include "models/database/facts.h"
#include "scenarios/database/excuses.h"
#include "scenarios/postgres/checkers/server_check.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {
namespace {

class ErrorsAbort : public ServerCheck {
 public:
  using ServerCheck::ServerCheck;

  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    event.subscribe_to<postgres::QueryFailed, postgres::SavepointRolledBack, postgres::BlockEnded,
                       postgres::TransactionAborted, postgres::CommitLogged, database::Recovered>();
    if (!follow(event) || event.node_name != servers().primary()) return;
    if (const auto* failed = event.as<postgres::QueryFailed>()) {
      if (failed->in_block &&
          errors_.try_emplace(failed->connection, Failure{failed->sqlstate, event.id}).second)
        ++count_;
    } else if (const auto* aborted = event.as<postgres::TransactionAborted>()) {
      had_written_[aborted->connection] = aborted->xid != 0;
    } else if (const auto* revived = event.as<postgres::SavepointRolledBack>()) {
      errors_.erase(revived->connection);
    } else if (const auto* commit = event.as<postgres::CommitLogged>()) {
      if (const auto error = errors_.extract(commit->connection)) {
        findings.violation("PG-INV-3",
                           Phrase("connection {} commits a transaction that error {} had aborted",
                                  commit->connection, error.mapped().sqlstate),
                           {error.mapped().fact});
      }
    } else if (const auto* ended = event.as<postgres::BlockEnded>()) {
      const auto error = errors_.extract(ended->connection);
      if (!ended->commit_turned_rollback || !had_written_[ended->connection]) return;
      findings.breach({"PG-TXN-4",
                       report::Harm::loss,
                       Phrase("COMMIT returned no error, but the transaction was rolled back"),
                       {},
                       1,
                       {event.id},
                       "transaction"},
                      error ? Grant{&excuses::pg_commit_after_error,
                                    Phrase("error {} had aborted it", error.mapped().sqlstate),
                                    {error.mapped().fact}}
                            : Grant{});
    } else if (event.as<database::Recovered>() != nullptr) {
      errors_.clear();
    }
  }

  void at_end(const Ending&, Findings& findings) override {
    if (count_ > 0) findings.promise("PG-INV-3", Phrase("{} errors within transactions", count_));
  }

 private:
  struct Failure {
    std::string sqlstate;
    sim::EventId fact;
  };
  std::map<std::uint32_t, Failure> errors_;    // by connection, until its block ends
  std::map<std::uint32_t, bool> had_written_;  // its last aborted transaction
  std::int64_t count_ = 0;
};

}  // namespace

CheckerFactory postgres_errors_abort(const KafkaPlan& plan) {
  return for_each_primary<ErrorsAbort>("postgres-errors-abort", plan);
}

}  // namespace logquake::scenario
