// A job queue's invariant: a column that is set may be cleared, but not overwritten.
#include <algorithm>

#include "models/database/facts.h"
#include "scenarios/common/checker_factory.h"
#include "scenarios/postgres/checkers/server_check.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {
namespace {

class ClaimedOnce : public SelectiveChecker {
 public:
  ClaimedOnce(std::string table, std::string column)
      : table_(std::move(table)), column_(std::move(column)) {}

  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    event.subscribe_to<database::RowUpdated>();
    const auto* updated = event.as<database::RowUpdated>();
    if (updated == nullptr || updated->table != table_) return;
    const auto before = claim_in(updated->before);
    const auto after = claim_in(updated->row);
    if (!after || after == before) return;
    ++claims_;
    if (before)
      findings.violation("PG-INV-3",
                         Phrase("row {} of {} is claimed twice: {} was {}, and is now {}",
                                updated->key, table_, column_, *before, *after));
  }

  void at_end(const Ending&, Findings& findings) override {
    if (claims_ == 0)
      return findings.unknown(Phrase("no update has set {} in {}", column_, table_));
    findings.promise("PG-INV-3", Phrase("{} claims in {}", claims_, table_));
  }

 private:
  std::optional<std::string> claim_in(const database::RowImage& row) const {
    const auto found = std::ranges::find(row, column_, &database::ColumnImage::column);
    return found == row.end() ? std::nullopt : found->value;
  }

  std::string table_;
  std::string column_;
  std::int64_t claims_ = 0;
};

}  // namespace

CheckerFactory claimed_once(const std::string& table, const std::string& column) {
  return factory_of<ClaimedOnce>("claimed-once", table, column);
}

}  // namespace logquake::scenario
