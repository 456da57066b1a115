#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "models/connect/facts.h"
#include "scenarios/connect/checkers/checkers.h"
#include "scenarios/connect/views/row_tracker.h"
#include "sim/base/format.h"

namespace logquake::scenario {
namespace {

class SinksWriteRows : public SelectiveChecker {
 public:
  explicit SinksWriteRows(std::vector<SinkTable> tables) : tables_(std::move(tables)) {}

  void on_fact(const sim::TraceEvent& event, Findings&) override {
    event.subscribe_to<connect::SinkPutCompleted>();
    if (const auto* put = event.as<connect::SinkPutCompleted>())
      records_[{put->connector, topic_of(put->partition)}] += put->records;
  }

  void at_end(const Ending&, Findings& findings) override {
    for (const auto& [sink, topic, table] : tables_) {
      const auto put = records_.find({sink, topic});
      if (put == records_.end()) continue;
      findings.promise("C-INV-63",
                       format("{} wrote {} record{} of {}; the rows of {} were not compared",

                              sink, put->second, put->second == 1 ? "" : "s", topic,
                              table.empty() ? "its tables" : table));
    }
  }

 private:
  std::vector<SinkTable> tables_;
  std::map<std::pair<std::string, std::string>, std::int64_t> records_;  // by sink and topic
};

}  // namespace

CheckerFactory sinks_write_rows(std::vector<SinkTable> tables) {
  return {"sinks-write-rows",
          [tables = std::move(tables)] { return std::make_unique<SinksWriteRows>(tables); }};
}

}  // namespace logquake::scenario
