// Kafka transactions that a running program leaves open (S-PRG-16).
#include <algorithm>
#include <cstddef>
#include <map>
#include <memory>
#include <optional>
#include <string>

#include "models/broker/transaction_facts.h"
#include "scenarios/kafka/views/topic_identity.h"
#include "scenarios/platform/views/processes.h"
#include "scenarios/program_traffic/checkers/checkers.h"
#include "scenarios/program_traffic/excuses.h"
#include "scenarios/program_traffic/facts.h"
#include "sim/base/phrase.h"
#include "sim/trace/shared_view.h"

namespace logquake::scenario::traffic {
namespace {

class OpenTransactions : public Checker {
 public:
  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    processes_.on_fact(event);
    if (const auto* sent = event.as<ProduceSent>()) {
      const auto* process = processes_->on(event.node_name);
      if (process != nullptr && !sent->transactional_id.empty())
        writers_[sent->transactional_id] = {process->number, sent->partition.topic, event.id};
    } else if (const auto* changed = event.as<kafka::TransactionStateChanged>()) {
      const auto& id = changed->transactional_id;
      if (changed->to == "Ongoing") {
        open_since_.try_emplace(id, event.at);
      } else if (const auto ended = open_since_.extract(id)) {
        // A client that a fault has cut off may need this long to notice.
        const bool began_in_faults = processes_->has_had_faults() &&
                                     ended.mapped() < processes_->healed_at().value_or(event.at);
        if (!began_in_faults && changed->to != "PrepareCommit")
          judge(id, event.at - ended.mapped(), findings);
      }
    }
  }

  void at_end(const Ending& ending, Findings& findings) override {
    if (!ending.healed || !ending.pending.empty()) return;
    for (const auto& [id, since] : open_since_)
      judge(id, ending.now - std::max(since, processes_->healed_at().value_or(since)), findings);
  }

 private:
  struct Writer {
    std::size_t process = 0;
    std::string topic;
    sim::EventId fact;
  };

  void judge(const std::string& id, Duration open_for, Findings& findings) const {
    constexpr Duration too_long = 59s;  // just under the default transaction.timeout.ms
    const auto found = writers_.find(id);
    if (found == writers_.end() || open_for < too_long) return;
    const auto& writer = found->second;
    const auto& process = processes_->all()[writer.process];
    if (!process.is_running()) return;
    report_finding(findings, excuses::program_open_transaction,
                   {{},
                    report::Harm::outage,
                    Phrase("{} left a transaction of {} open for a minute or more, which blocks "
                           "read_committed consumers of {}",
                           process.machine, id, writer.topic),
                    {report::topic_scope(writer.topic)},
                    1,
                    {writer.fact}});
  }

  sim::SharedView<Processes> processes_;
  std::map<std::string, Writer> writers_;  // by transactional id
  std::map<std::string, Instant> open_since_;
};

}  // namespace

std::unique_ptr<Checker> open_transactions() { return std::make_unique<OpenTransactions>(); }

}  // namespace logquake::scenario::traffic
