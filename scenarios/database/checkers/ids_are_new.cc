#include <map>
#include <memory>
#include <utility>

#include "models/database/facts.h"
#include "scenarios/database/checkers/checkers.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {
namespace {

class IdsAreNew : public SelectiveChecker {
 public:
  explicit IdsAreNew(std::string table) : table_(std::move(table)) {}

  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    event.subscribe_to<database::TableEmptied, database::RowDeleted, database::RowInserted>();
    if (const auto* emptied = event.as<database::TableEmptied>()) {
      if (emptied->table == table_) rows_.clear();  // its counter begins anew
    } else if (const auto* deleted = event.as<database::RowDeleted>()) {
      // REPLACE deletes and inserts in one transaction, and may keep the id.
      if (deleted->table == table_) replaced_ = {deleted->key, deleted->commit};
    }
    const auto* inserted = event.as<database::RowInserted>();
    if (inserted == nullptr || inserted->table != table_) return;
    if (replaced_ == std::pair(inserted->key, inserted->commit)) rows_.erase(inserted->key);
    const auto image = database::to_text(inserted->row);
    const auto [known, is_new] =
        rows_.try_emplace(inserted->key, Row{image, inserted->commit, event.id});
    // Recovery states commits once more, their rows with the columns that the table has by then.
    if (is_new || known->second.commit == inserted->commit || known->second.image == image) return;
    findings.violation(
        "C-DB-15",
        Phrase("{} reused the id of the row {} for the row {}", table_, known->second.image, image),
        {known->second.fact});
  }
  void at_end(const Ending&, Findings& findings) override {
    if (rows_.empty())
      findings.unknown(Phrase("{} never had any rows, so there are no ids to check", table_));
    findings.promise("C-DB-15",
                     Phrase("{} rows of {}, each with a unique id", rows_.size(), table_));
  }

 private:
  struct Row {
    std::string image;  // as first inserted
    database::CommitNumber commit;
    sim::EventId fact;
  };
  std::string table_;
  std::map<std::string, Row> rows_;  // by key, deleted ones too
  std::pair<std::string, database::CommitNumber> replaced_;
};

}  // namespace

CheckerFactory ids_are_new(std::string table) {
  return {"ids-are-new", [table = std::move(table)] { return std::make_unique<IdsAreNew>(table); }};
}

}  // namespace logquake::scenario
