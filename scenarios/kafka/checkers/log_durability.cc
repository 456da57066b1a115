// K-INV-23: compares what a broker claims to be durable with its disk.
#include <algorithm>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>

#include "models/broker/facts.h"
#include "models/broker/storage_facts.h"
#include "models/protocol/wire/record_batch.h"
#include "scenarios/common/checker_factory.h"
#include "scenarios/common/disk_damage.h"
#include "scenarios/kafka/checkers/checkers.h"
#include "scenarios/kafka/views/segment_files.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"
#include "sim/base/phrase.h"
#include "sim/base/text.h"
#include "sim/node.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario {
namespace {

class LogsAreDurable : public SelectiveChecker {
 public:
  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    event.subscribe_to<kafka::BatchAppended, kafka::LogFlushed, kafka::LogTruncated,
                       kafka::BecameLeader, kafka::LogRecovered, kafka::LogLoaded,
                       kafka::LogsClosed, kafka::BrokerStarted, sim::NodeStarted,
                       sim::NodeLostPower, sim::FaultStruck, kafka::LogCleaned>();
    if (const auto* appended = event.as<kafka::BatchAppended>()) {
      if (!truncated_.empty() && truncated_.erase({event.node, appended->partition}) > 0)
        check_checkpoint(*appended, event, findings);
    } else if (const auto* flushed = event.as<kafka::LogFlushed>()) {
      if (auto* log = find(event, flushed->partition))
        check_synced(*log, flushed->recovery_point, Phrase("advances its recovery point"), event,
                     findings);
    } else if (const auto* cut = event.as<kafka::LogTruncated>()) {
      if (auto* log = find(event, cut->partition))
        log->recovery_point = std::min(log->recovery_point, cut->to);
      if (cut->to < cut->from) truncated_.emplace(event.node, cut->partition);
    } else if (const auto* cleaned = event.as<kafka::LogCleaned>()) {
      if (const auto* log = find(event, cleaned->partition))
        check_cleaned(*log, *cleaned, event, findings);
    } else if (const auto* leads = event.as<kafka::BecameLeader>()) {
      if (const auto* log = find(event, leads->partition)) check_epoch_file(*log, event, findings);
    } else if (const auto* recovered = event.as<kafka::LogRecovered>()) {
      brokers_[event.node].logs[recovered->partition].recovery_point = recovered->recovery_point;
    } else if (const auto* loaded = event.as<kafka::LogLoaded>()) {
      if (event.machine != nullptr) load(*loaded, event, findings);
    } else if (const auto* closed = event.as<kafka::LogsClosed>()) {
      if (closed->marker && event.machine != nullptr) check_shutdown(event, findings);
    } else if (event.as<kafka::BrokerStarted>() != nullptr) {
      brokers_[event.node].has_started = true;
    } else if (event.as<sim::NodeStarted>() != nullptr) {
      brokers_.erase(event.node);
      std::erase_if(truncated_, [&](const auto& each) { return each.first == event.node; });
    } else if (const auto* lost = event.as<sim::NodeLostPower>()) {
      if (lost->pages_lost + lost->pages_torn > 0) power_losses_[event.node] = event.id;
    } else if (event.as<sim::FaultStruck>() != nullptr) {
      damage_.on_fact(event);
    }
  }

  void at_end(const Ending&, Findings& findings) override {
    if (flushes_ > 0)
      findings.promise("K-INV-23", Phrase("{} log flushes, each confirmed on disk", flushes_));
  }

 private:
  struct Log {
    std::string folder;
    kafka::Offset recovery_point;
  };
  struct Broker {
    std::map<kafka::TopicPartition, Log> logs;
    std::set<std::string, std::less<>> loaded;  // folders
    bool has_started = false;
  };

  static std::string_view parent(std::string_view path) { return path.substr(0, path.rfind('/')); }
  static std::string beside(std::string_view folder, std::string_view name) {
    return format("{}/{}", parent(folder), name);
  }

  Log* find(const sim::TraceEvent& event, const kafka::TopicPartition& partition) {
    auto& logs = brokers_[event.node].logs;
    const auto log = logs.find(partition);
    return log == logs.end() || log->second.folder.empty() ? nullptr : &log->second;
  }

  void load(const kafka::LogLoaded& fact, const sim::TraceEvent& event, Findings& findings) {
    auto& broker = brokers_[event.node];
    auto& log = broker.logs[fact.partition];
    log.folder = fact.folder;
    broker.loaded.insert(log.folder);
    truncated_.erase({event.node, fact.partition});
    if (fact.recovered) {
      check_batches(log, event, findings);
      log.recovery_point = std::min(log.recovery_point, fact.log_end);
      return;
    }
    log.recovery_point = fact.log_end;
    const auto marker = beside(log.folder, ".kafka_cleanshutdown");
    // A new log is not recovered either, whatever the last shutdown was.
    if (fact.log_end == kafka::Offset{} ||
        !contains(event.machine->disk().durable_paths(marker), marker))
      return;
    findings.violation(
        "K-INV-23",
        Phrase(
            "{} opens {} while {} is still on disk: after a power loss it would skip log recovery",
            event.node_name, fact.partition, marker));
  }

  void check_batches(const Log& log, const sim::TraceEvent& event, Findings& findings) const {
    const auto loss = power_losses_.find(event.node);
    if (loss == power_losses_.end() || damage_.has_lied(event.node_name)) return;
    const auto& disk = event.machine->disk();
    const auto segments = segment_files_in(disk, log.folder);
    for (auto at = segments.rbegin(); at != segments.rend(); ++at) {
      const auto bytes = disk.peek(at->second.path, 0, at->second.size);
      const auto all = kafka::wire::split(bytes);
      const auto is_valid = [](const auto& batch) {
        return kafka::wire::has_valid_crc(batch.bytes);
      };
      if (!all || all->leftover > 0 || !std::ranges::all_of(all->batches, is_valid))
        return findings.violation("K-INV-23",
                                  Phrase("log recovery on {} leaves a corrupt batch in {}",
                                         event.node_name, at->second.path),
                                  {loss->second});
      if (at->first <= log.recovery_point) return;  // older segments are trusted (K-REC-4)
    }
  }

  void check_synced(Log& log, kafka::Offset below, const Phrase& claim,
                    const sim::TraceEvent& event, Findings& findings) {
    ++flushes_;
    const auto& disk = event.machine->disk();
    const auto from = std::exchange(log.recovery_point, below);
    for (const auto& [base, file] : segment_files_in(disk, log.folder)) {
      if (base >= below || file.synced == file.size) continue;
      // Batches may have been appended during the fsync, which ends between two batches.
      const auto first = kafka::wire::read_header(
          disk.peek(file.path, file.synced, kafka::wire::batch_header_bytes));
      if (!first || first->base_offset < from || first->base_offset >= below) continue;
      return findings.violation(
          "K-INV-23", Phrase("{} {}, but {} is not synced from offset {} on", event.node_name,
                             claim, file.path, first->base_offset));
    }
  }

  void check_shutdown(const sim::TraceEvent& event, Findings& findings) {
    auto& broker = brokers_[event.node];
    const auto& disk = event.machine->disk();
    constexpr kafka::Offset all{INT64_MAX};
    for (auto& [partition, log] : broker.logs)
      check_synced(log, all, Phrase("marks its shutdown as clean"), event, findings);
    for (const auto& file : disk.inspect_all({})) {
      const auto folder = parent(file.path);
      if (file.size == 0 || !file.path.ends_with(".log") || folder.ends_with("-delete") ||
          broker.loaded.contains(folder))
        continue;
      // Another directory may be one that an earlier log.dirs named.
      const auto is_neighbour = [&](const std::string& other) {
        return parent(other) == parent(folder);
      };
      if (!broker.loaded.empty() && std::ranges::none_of(broker.loaded, is_neighbour)) continue;
      if (broker.loaded.empty() && broker.has_started) continue;
      return findings.violation("K-INV-23",
                                Phrase("{} marks its shutdown as clean, but has not loaded {}: its "
                                       "next start would skip log recovery",
                                       event.node_name, folder));
    }
  }

  void check_checkpoint(const kafka::BatchAppended& fact, const sim::TraceEvent& event,
                        Findings& findings) {
    const auto* log = find(event, fact.partition);
    if (log == nullptr) return;
    const auto& disk = event.machine->disk();
    const auto file = disk.inspect(beside(log->folder, "recovery-point-offset-checkpoint"));
    if (!file) return;
    const std::string text(logquake::text_of(disk.peek(file->path, 0, file->size)));
    auto head = format("\n{} ", fact.partition);  // lines are "topic partition offset"
    head[head.rfind('-')] = ' ';
    const auto line = text.find(head);
    if (line == std::string::npos) return;
    const auto rest = std::string_view(text).substr(line + head.size());
    const auto point = parse_number<std::int64_t>(rest.substr(0, rest.find('\n'))).value_or(0);
    if (point <= fact.base_offset.value()) return;
    findings.violation("K-INV-23",
                       Phrase("{} appends offset {} of {} after a truncation, but its checkpointed "
                              "recovery point is still {}",
                              event.node_name, fact.base_offset, fact.partition, point));
  }

  static void check_epoch_file(const Log& log, const sim::TraceEvent& event, Findings& findings) {
    const auto file = event.machine->disk().inspect(log.folder + "/leader-epoch-checkpoint");
    if (file && (file->was_renamed_unsynced || file->synced < file->size))
      fail_unsynced_rename(*file, event, findings);
  }

  // K-RET-7. Other segments may have been renamed too, by a deletion that a power loss undid.
  static void check_cleaned(const Log& log, const kafka::LogCleaned& fact,
                            const sim::TraceEvent& event, Findings& findings) {
    for (const auto& [base, file] : segment_files_in(event.machine->disk(), log.folder)) {
      if (base < fact.end && file.size == fact.bytes_after && file.was_renamed_unsynced &&
          file.synced < file.size)
        fail_unsynced_rename(file, event, findings);
    }
  }

  static void fail_unsynced_rename(const sim::FileState& file, const sim::TraceEvent& event,
                                   Findings& findings) {
    findings.violation(
        "K-INV-23", Phrase("{} replaced {} without syncing it first", event.node_name, file.path));
  }

  std::map<sim::NodeId, Broker> brokers_;                              // since their last start
  std::set<std::pair<sim::NodeId, kafka::TopicPartition>> truncated_;  // and not appended to since
  std::map<sim::NodeId, sim::EventId> power_losses_;
  DiskDamage damage_;
  std::int64_t flushes_ = 0;
};

}  // namespace

CheckerFactory logs_are_durable() { return factory_of<LogsAreDurable>("logs-are-durable"); }

}  // namespace logquake::scenario
