// PG-INV-4: a value is given out again only if the commit that took it is lost.
#include <algorithm>

#include "models/database/facts.h"
#include "models/postgres/storage/engine.h"
#include "scenarios/postgres/checkers/server_check.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {
namespace {

class SequencesAdvance : public ServerCheck {
 public:
  using ServerCheck::ServerCheck;

  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    event.subscribe_to<postgres::SequenceAdvanced, postgres::TransactionAborted,
                       postgres::CommitLogged, database::Recovered>();
    if (!follow(event) || event.node_name != servers().primary()) return;
    if (const auto* advanced = event.as<postgres::SequenceAdvanced>()) {
      advance(*advanced, findings);
    } else if (const auto* commit = event.as<postgres::CommitLogged>()) {
      for (const auto& [sequence, value] : open_[commit->connection])
        sequence->insert_or_assign(sequence->end(), value, commit->commit);
      open_[commit->connection].clear();
    } else if (const auto* aborted = event.as<postgres::TransactionAborted>()) {
      open_.erase(aborted->connection);
    } else if (const auto* recovered = event.as<database::Recovered>()) {
      open_.clear();
      for (auto& [name, taken] : sequences_)
        std::erase_if(
            taken, [recovered](const auto& each) { return each.second > recovered->last_commit; });
    }
  }

  void at_end(const Ending&, Findings& findings) override {
    if (count_ > 0) findings.promise("PG-INV-4", Phrase("{} sequence values", count_));
  }

 private:
  using Taken = std::map<std::int64_t, postgres::CommitNumber>;

  void advance(const postgres::SequenceAdvanced& fact, Findings& findings) {
    auto& taken = sequences_[fact.sequence];
    if (fact.is_reset) {
      taken.clear();
      for (auto& [connection, values] : open_)
        std::erase_if(values, [&taken](const auto& each) { return each.first == &taken; });
      return;
    }
    ++count_;
    open_[fact.connection].emplace_back(&taken, fact.value);
    const auto earlier = taken.find(fact.value);
    if (earlier == taken.end() || cycles(fact.sequence)) return;
    findings.breach({"PG-INV-4", report::Harm::divergence,
                     Phrase("{} gives out {} again, which commit {} took", fact.sequence,
                            fact.value, earlier->second)},
                    servers().damage());
  }

  bool cycles(const std::string& name) const {
    const auto running = servers().inspector();
    if (!running) return true;  // a script: nothing has been recovered yet
    return std::ranges::any_of(
        running->engine().catalog().all<postgres::SequenceDefinition>(),
        [&name](const auto& each) { return each->cycles && each->label() == name; });
  }

  std::map<std::string, Taken> sequences_;
  std::map<std::uint32_t, std::vector<std::pair<Taken*, std::int64_t>>> open_;  // by connection
  std::int64_t count_ = 0;
};

}  // namespace

CheckerFactory postgres_sequences_advance(const KafkaPlan& plan) {
  return for_each_primary<SequencesAdvance>("postgres-sequences-advance", plan);
}

}  // namespace logquake::scenario
