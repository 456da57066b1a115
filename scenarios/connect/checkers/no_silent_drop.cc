#include <cstdint>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <tuple>
#include <utility>

#include "harness/scenario/grants.h"
#include "models/connect/facts.h"
#include "scenarios/connect/checkers/checkers.h"
#include "scenarios/connect/excuses.h"
#include "scenarios/connect/views/skip_reasons.h"
#include "sim/base/phrase.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario {
namespace {

class NoSilentDrop : public SelectiveChecker {
 public:
  explicit NoSilentDrop(std::set<std::string> tolerant) : tolerant_(std::move(tolerant)) {}

  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    event.subscribe_to<connect::ConnectorConfigured, connect::SourceRecordSkipped,
                       connect::SinkRecordSkipped, connect::DeadLetterAnswered, connect::SinkPut,
                       connect::SinkOffsetsCommitted, connect::TaskCancelled, sim::FaultStruck,
                       sim::Buggified>();
    // Of those that come through a door the scenario knows nothing.
    if (const auto* configured = event.as<connect::ConnectorConfigured>();
        configured != nullptr && configured->tolerates_errors)
      tolerant_.insert(configured->connector);
    if (const auto* unsent = event.as<connect::SourceRecordSkipped>()) {
      judge(*unsent, event.id, findings);
    } else if (const auto* unwritten = event.as<connect::SinkRecordSkipped>()) {
      judge(*unwritten, event.id, findings);
      if (unwritten->has_dead_letter) {
        letters_[{unwritten->connector, unwritten->partition, unwritten->offset}] = {
            unwritten->task, unwritten->stage == "TASK_PUT", event.id};
      }
    } else if (const auto* answered = event.as<connect::DeadLetterAnswered>()) {
      has_trouble_ = has_trouble_ || !answered->error.empty();
      if (!answered->error.empty()) return;
      ++written_;
      letters_.erase({answered->connector, answered->partition, answered->offset});
    } else if (const auto* put = event.as<connect::SinkPut>()) {
      // What is put anew may get into the table this time, and then needs no dead letter.
      std::erase_if(letters_, [put](const auto& entry) {
        const auto& [connector, partition, offset] = entry.first;
        return entry.second.is_awaited && connector == put->connector &&
               partition == put->partition && offset >= put->first && offset <= put->last;
      });
    } else if (const auto* committed = event.as<connect::SinkOffsetsCommitted>()) {
      judge(*committed, findings);
    } else if (const auto* cancelled = event.as<connect::TaskCancelled>()) {
      with_zombies_.insert(cancelled->connector);
    } else if (event.as<sim::FaultStruck>() != nullptr || event.as<sim::Buggified>() != nullptr) {
      has_trouble_ = true;
    }
  }

  void at_end(const Ending& ending, Findings& findings) override {
    for (const auto& [reason, skips] : skips_)
      findings.breach({"C-INV-65",
                       main_harm_of(*skips.excuse),
                       Phrase("records are skipped: {}{}", reason.second, skips.example),
                       {skips.scopes.begin(), skips.scopes.end()},
                       skips.count,
                       {skips.first}},
                      {skips.excuse});
    for (const auto& [record, letter] : letters_) {
      const auto& [connector, partition, offset] = record;
      if (ending.healed && !has_trouble_) {
        return findings.violation("C-INV-65",
                                  Phrase("connector {} skipped offset {} of {} and did not write "
                                         "it to the dead letter queue",
                                         connector, offset, partition),
                                  {letter.skipped});
      }
      findings.breach(
          {"C-INV-65",
           Harm::loss,
           Phrase("connector {} skipped records, and Kafka did not acknowledge their dead letters",
                  connector),
           {report::topic_scope(partition.topic)},
           1,
           {letter.skipped}},
          {&excuses::lost_dead_letter});
    }
    if (!skips_.empty())
      findings.promise(
          "C-INV-65",
          Phrase("records were skipped only as configured; {} dead letters written", written_));
  }

 private:
  struct Skips {
    std::int64_t count = 0;
    sim::EventId first;
    Phrase example;
    const Excuse* excuse = nullptr;
    std::set<std::string> scopes;
  };
  struct Letter {
    std::int32_t task = 0;
    bool is_awaited = false;  // by commits: the connector's own code has reported the record
    sim::EventId skipped;
  };

  template <class Skipped>
  void judge(const Skipped& skipped, sim::EventId fact, Findings& findings) {
    if (!skipped.error.empty() && !tolerant_.contains(skipped.connector)) {
      return findings.violation(
          "C-INV-65", Phrase("connector {} skips a record although errors.tolerance=none: {}",
                             skipped.connector, skipped.error));
    }
    const auto excuse = excuse_for(skipped);
    auto& skips = skips_[{excuse.clause, excuse.why}];
    skips.excuse = excuse.entry;
    if constexpr (requires { skipped.partition; })
      skips.scopes.insert(report::topic_scope(skipped.partition.topic));
    if (skips.count++ > 0) return;
    skips.first = fact;
    if (!skipped.error.empty()) skips.example = Phrase("; first error: {}", skipped.error);
  }

  // C-ERR-5.
  void judge(const connect::SinkOffsetsCommitted& committed, Findings& findings) const {
    if (with_zombies_.contains(committed.connector)) return;  // whose letter it is nobody can say
    for (const auto& [record, letter] : letters_) {
      const auto& [connector, partition, offset] = record;
      if (!letter.is_awaited || connector != committed.connector || letter.task != committed.task ||
          partition != committed.partition || offset >= committed.offset)
        continue;
      return findings.violation("C-INV-21",
                                Phrase("connector {} commits offset {} of {}, but offset {} is in "
                                       "neither the target table nor the dead letter queue",
                                       connector, committed.offset, partition, offset),
                                {letter.skipped});
    }
  }

  std::set<std::string> tolerant_;  // connectors
  std::set<std::string> with_zombies_;
  std::map<std::pair<std::string, std::string>, Skips> skips_;  // by clause and reason
  // That Kafka has not taken, by the connector, the partition and the offset of their records.
  std::map<std::tuple<std::string, kafka::TopicPartition, std::int64_t>, Letter> letters_;
  std::int64_t written_ = 0;
  bool has_trouble_ = false;  // that may cost a dead letter
};

}  // namespace

CheckerFactory no_silent_drop(std::set<std::string> tolerant) {
  return {"no-silent-drop",
          [tolerant = std::move(tolerant)] { return std::make_unique<NoSilentDrop>(tolerant); }};
}

}  // namespace logquake::scenario
