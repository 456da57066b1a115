#include <map>
#include <memory>
#include <string>

#include "harness/scenario/grants.h"
#include "harness/scenario/step_checker.h"
#include "models/database/facts.h"
#include "scenarios/common/disk_damage.h"
#include "scenarios/common/served_facts.h"
#include "scenarios/database/checkers/checkers.h"
#include "scenarios/database/excuses.h"
#include "scenarios/database/workloads/sql_workload.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {
namespace {

class CommittedTransactionsSurvive : public StepChecker {
 public:
  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    event.subscribe_to<database::TransactionCommitted, ChangeAnswered, ChangeAnsweredOutside,
                       database::Recovered>();
    judge(event, findings);
    damage_.on_fact(event);
  }
  void at_end(const Ending&, Findings& findings) override {
    findings.promise("C-DB-62", Phrase("{} transactions committed", transactions_));
  }

 private:
  struct Last {
    database::CommitNumber commit;
    sim::EventId fact;
  };

  void judge(const sim::TraceEvent& event, Findings& findings) {
    if (const auto* committed = event.as<database::TransactionCommitted>()) {
      ++transactions_;
      ++commits_[std::string(event.node_name)];
      if (!committed->durable) return;
      auto& last = last_[std::string(event.node_name)];
      if (committed->commit > last.commit) last = {committed->commit, event.id};
    } else if (const auto* answered = event.as<ChangeAnswered>()) {
      judge_answer(*answered, std::string(event.node_name), findings);
    } else if (const auto* told = event.as<ChangeAnsweredOutside>()) {
      judge_answer({told->server, told->rows},
                   Phrase("connection {} of {}", told->connection, told->server), findings);
    } else if (const auto* recovered = event.as<database::Recovered>()) {
      const auto last = last_.find(std::string(event.node_name));
      if (last == last_.end() || recovered->last_commit >= last->second.commit) return;
      const auto what = Phrase("{} recovered only up to commit {}, but commit {} was durable",
                               event.node_name, recovered->last_commit, last->second.commit);
      if (damage_.has_struck(event.node_name)) {
        findings.breach({"C-DB-62", Harm::loss, what, {}, 1, {last->second.fact}},
                        {&excuses::damaged_database_disk});
        last_.erase(last);
      } else {
        findings.violation("C-DB-62", what, {last->second.fact});
      }
    }
  }

  // A client asks for one thing after another, so that its own transaction is among those that were
  // committed since it was answered last.
  void judge_answer(const ChangeAnswered& fact, const Phrase& client, Findings& findings) {
    const auto commits = commits_[fact.server];
    auto& known = known_[client];
    if (commits <= known) {
      findings.violation("C-DB-61",
                         Phrase("{} reports to {} that {} row{} changed, but has committed nothing "
                                "since its previous response to that client",
                                fact.server, client, fact.rows,
                                fact.rows == 1 ? Phrase(" was") : Phrase("s were")));
    }
    known = commits;
  }

  std::map<std::string, Last> last_;             // by server
  std::map<std::string, std::int64_t> commits_;  // by server
  std::map<std::string, std::int64_t> known_;    // of them, when a client was answered last
  DiskDamage damage_;
  std::int64_t transactions_ = 0;
};

}  // namespace

CheckerFactory committed_transactions_survive() {
  return {"committed-transactions-survive",
          [] { return std::make_unique<CommittedTransactionsSurvive>(); }};
}

}  // namespace logquake::scenario
