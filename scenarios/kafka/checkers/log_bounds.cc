#include <memory>

#include "models/broker/facts.h"
#include "scenarios/kafka/checkers/checkers.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {
namespace {

class LogStartWithinWatermark : public SelectiveChecker {
 public:
  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    event.subscribe_to<kafka::LogLoaded, kafka::LogStartMoved>();
    if (const auto* loaded = event.as<kafka::LogLoaded>()) return judge(*loaded, findings);
    const auto* moved = event.as<kafka::LogStartMoved>();
    if (moved == nullptr) return;
    ++moves_;
    if (moved->log_start <= moved->high_watermark) return;
    findings.violation(
        "K-INV-8",
        Phrase("{}: the log start offset of broker {} moves to {}, beyond its high watermark {}",
               moved->partition, moved->broker, moved->log_start, moved->high_watermark));
  }
  void at_end(const Ending&, Findings& findings) override {
    findings.promise("K-INV-8",
                     Phrase("{} log start offset updates, none beyond the high watermark", moves_));
  }

 private:
  static void judge(const kafka::LogLoaded& fact, Findings& findings) {
    if (fact.log_start <= fact.high_watermark && fact.high_watermark <= fact.log_end) return;
    findings.violation(
        "K-INV-8",
        Phrase("{}: broker {} starts with high watermark {}, outside its log (offsets {} to {})",
               fact.partition, fact.broker, fact.high_watermark, fact.log_start, fact.log_end));
  }

  std::int64_t moves_ = 0;
};

}  // namespace

CheckerFactory log_start_within_watermark() {
  return {"log-start-within-watermark", [] { return std::make_unique<LogStartWithinWatermark>(); }};
}

}  // namespace logquake::scenario
