// Z-INV-29: the other checkers believe a server that reports a durable step. This one reads its disk.
#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "models/zookeeper/ensemble_facts.h"
#include "models/zookeeper/facts.h"
#include "models/zookeeper/storage/transaction_log.h"
#include "models/zookeeper/wire/jute.h"
#include "scenarios/zookeeper/checkers/checkers.h"
#include "sim/base/format.h"
#include "sim/base/phrase.h"
#include "sim/disk/disk.h"
#include "sim/node.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario {
namespace {

using zookeeper::Zxid;

class DurableSteps : public SelectiveChecker {
 public:
  explicit DurableSteps(const zookeeper::ServerSettings& settings)
      : folder_(settings.data_dir), snapshots_to_keep_(settings.snapshots_to_keep) {}

  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    event.subscribe_to<zookeeper::LogSynced, zookeeper::EpochPromised, zookeeper::EpochAdopted,
                       zookeeper::SnapshotTaken, zookeeper::HistoryTruncated,
                       zookeeper::HistoryReplaced, zookeeper::ServerRecovered, sim::NodeStarted,
                       sim::FaultStruck>();
    if (const auto* synced = event.as<zookeeper::LogSynced>()) {
      check_log({}, synced->zxid, event, findings);
      check_last_record(synced->zxid, event, findings);
    } else if (const auto* promised = event.as<zookeeper::EpochPromised>()) {
      check_epoch("acceptedEpoch", promised->epoch, event, findings);
    } else if (const auto* adopted = event.as<zookeeper::EpochAdopted>()) {
      check_epoch("currentEpoch", adopted->epoch, event, findings);
    } else if (const auto* snapshot = event.as<zookeeper::SnapshotTaken>()) {
      check_snapshot(snapshot->zxid, event, findings);
      check_size(*snapshot, event, findings);
    } else if (const auto* cut = event.as<zookeeper::HistoryTruncated>()) {
      check_nothing_above(cut->to, event, findings);
    } else if (event.as<zookeeper::HistoryReplaced>() != nullptr) {
      servers_[event.node] = {.is_replacing = true};
    } else if (const auto* recovered = event.as<zookeeper::ServerRecovered>()) {
      servers_.erase(event.node);
      check_log(recovered->snapshot, recovered->zxid, event, findings);
      if (recovered->dropped_bytes > 0) check_tail_is_cut(event, findings);
    } else if (event.as<sim::NodeStarted>() != nullptr) {
      servers_.erase(event.node);
    } else if (const auto* struck = event.as<sim::FaultStruck>()) {
      has_corruption_ = has_corruption_ || struck->fault == "bit_rot" ||
                        struck->fault == "lost_write" || struck->fault == "misdirected_write";
    }
  }

  void at_end(const Ending&, Findings& findings) override {
    findings.checked("Z-INV-29", steps_, Phrase("durable steps confirmed on disk"));
  }

 private:
  struct Server {
    std::string log{};  // the file that it appends to
    std::int64_t log_size = 0;
    std::int64_t checked_size = 0;  // of `log`

    std::vector<std::string> needed{};  // what the purge after its last snapshot had to keep
    bool is_replacing = false;          // its history, by SNAP
  };

  static void fail(const sim::TraceEvent& event, const std::string& what, Findings& findings) {
    findings.violation("Z-INV-29", format("{} {}", event.node_name, what));
  }

  std::map<Zxid, sim::FileState> files(const sim::Disk& disk, std::string_view kind) const {
    std::map<Zxid, sim::FileState> found;
    for (const auto& file : disk.inspect_all(format("{}/{}.", folder_, kind))) {
      if (const auto zxid = zookeeper::zxid_of_file(file.path, kind)) found.emplace(*zxid, file);
    }
    return found;
  }

  void check_log(Zxid after, Zxid up_to, const sim::TraceEvent& event, Findings& findings) {
    ++steps_;
    const auto& disk = event.machine->disk();
    auto& server = servers_[event.node];
    for (const auto& path : std::exchange(server.needed, {})) {
      if (!disk.exists(path))
        return fail(event,
                    format("has purged {}, which it needs to recover from its last {} snapshots",
                           path, snapshots_to_keep_),
                    findings);
    }
    auto file = disk.inspect(server.log);
    if (!file || file->size == server.log_size) {  // it has rolled
      const auto logs = files(disk, "log");
      if (logs.empty()) return;
      file = logs.rbegin()->second;
      server.log = file->path;
      server.checked_size = 0;
    }
    server.log_size = file->size;
    if (file->synced == file->size) return;
    const auto log = zookeeper::parse_log(disk.peek(file->path, 0, file->size));
    for (std::size_t at = 0; at < log.records.size(); ++at) {
      const auto zxid = log.records[at].transaction.zxid;
      if (log.ends[at] > file->synced && zxid > after && zxid <= up_to)
        return fail(event,
                    format("treats zxid {} as durable, but has not synced it in {}", hex_of(zxid),
                           file->path),
                    findings);
    }
  }

  // Z-ST-1, Z-BC-2: a failed or skipped append leaves a file that is synced but lacks the record.
  void check_last_record(Zxid synced, const sim::TraceEvent& event, Findings& findings) {
    constexpr std::int64_t file_header = 16;
    auto& server = servers_[event.node];
    const auto from = std::max(file_header, std::exchange(server.checked_size, server.log_size));
    const auto bytes = event.machine->disk().peek(
        server.log, from, std::max<std::int64_t>(0, server.log_size - from));
    if (last_zxid_in(bytes) != synced && !has_corruption_)
      fail(event,
           format("treats zxid {} as durable, but its log does not end with it", hex_of(synced)),
           findings);
  }

  // Reads only the records' headers, which is much cheaper than parse_log().
  static std::optional<Zxid> last_zxid_in(ByteView records) {
    constexpr std::size_t framing = 13;  // checksum, length and end mark
    Zxid zxid;
    while (!records.empty()) {
      zookeeper::JuteReader reader(records);
      std::int64_t checksum = 0;
      std::int32_t length = 0;
      std::int64_t session = 0;
      std::int32_t cxid = 0;
      reader.get(checksum);
      reader.get(length);
      reader.get(session);
      reader.get(cxid);
      reader.get(zxid);
      const auto size = static_cast<std::size_t>(length) + framing;
      if (reader.failed() || length <= 0 || size > records.size()) return std::nullopt;
      records = records.subspan(size);
    }
    return zxid;
  }

  void check_size(const zookeeper::SnapshotTaken& taken, const sim::TraceEvent& event,
                  Findings& findings) const {
    const auto file =
        event.machine->disk().inspect(zookeeper::storage_path(folder_, "snapshot", taken.zxid));
    if (file && file->size != taken.bytes)
      fail(event,
           format("treats {} as whole, but it has {} bytes instead of {}", file->path, file->size,
                  taken.bytes),
           findings);
  }

  // Z-ST-2.
  void check_tail_is_cut(const sim::TraceEvent& event, Findings& findings) const {
    const auto& disk = event.machine->disk();
    const auto logs = files(disk, "log");
    if (logs.empty() || has_corruption_) return;
    const auto& file = logs.rbegin()->second;
    if (zookeeper::parse_log(disk.peek(file.path, 0, file.size)).valid_bytes < file.size)
      fail(event, format("has recovered, but left a torn record in {}", file.path), findings);
  }

  bool check_file(const std::string& path, const sim::TraceEvent& event, Findings& findings) {
    ++steps_;
    const auto& disk = event.machine->disk();
    const auto file = disk.inspect(path);
    if (!file || file->synced < file->size || !disk.is_name_durable(path)) {
      fail(event, format("treats {} as durable, but a power loss could undo it", path), findings);
    } else if (file->was_renamed_unsynced) {
      fail(event, format("replaced {} without syncing it first", path), findings);
    }
    return file.has_value();
  }

  void check_epoch(std::string_view name, std::int64_t epoch, const sim::TraceEvent& event,
                   Findings& findings) {
    const auto path = format("{}/{}", folder_, name);
    constexpr std::int64_t digits = 20;
    if (check_file(path, event, findings) &&
        logquake::text_of(event.machine->disk().peek(path, 0, digits)) != std::to_string(epoch))
      fail(event, format("treats epoch {} as stored, but {} has another", epoch, path), findings);
  }

  void check_snapshot(Zxid zxid, const sim::TraceEvent& event, Findings& findings) {
    if (!check_file(zookeeper::storage_path(folder_, "snapshot", zxid), event, findings)) return;
    auto& server = servers_[event.node];
    if (std::exchange(server.is_replacing, false)) check_nothing_above(zxid, event, findings);
    if (snapshots_to_keep_ <= 0) return;
    const auto& disk = event.machine->disk();
    const auto snapshots = files(disk, "snapshot");
    server.needed.clear();
    Zxid oldest;
    for (auto at = snapshots.rbegin();
         at != snapshots.rend() && std::ssize(server.needed) < snapshots_to_keep_; ++at) {
      server.needed.emplace_back(at->second.path);
      oldest = at->first;
    }
    const auto logs = files(disk, "log");
    for (auto at = logs.rbegin(); at != logs.rend(); ++at) {
      server.needed.emplace_back(at->second.path);
      if (at->first <= oldest + 1) break;
    }
  }

  void check_nothing_above(Zxid last, const sim::TraceEvent& event, Findings& findings) {
    ++steps_;
    const auto& disk = event.machine->disk();
    const auto found = [&](std::string_view path) {
      fail(event,
           format("has dropped its history above {}, but after a power loss {} would bring some of "
                  "it back",
                  hex_of(last), path),
           findings);
    };
    for (const auto& path : disk.durable_paths(folder_ + '/')) {
      if (zookeeper::zxid_of_file(path, "log") > last ||
          zookeeper::zxid_of_file(path, "snapshot") > last)
        return found(path);
    }
    const auto logs = files(disk, "log");
    if (logs.empty() || has_corruption_) return;
    const auto& file = logs.rbegin()->second;
    const auto log = zookeeper::parse_log(disk.peek(file.path, 0, file.size));
    if (file.has_unsynced_cut ||
        (!log.records.empty() && log.records.back().transaction.zxid > last))
      found(file.path);
  }

  std::string folder_;
  std::int32_t snapshots_to_keep_;
  std::map<sim::NodeId, Server> servers_;
  bool has_corruption_ = false;  // then servers read other bytes than they wrote
  std::int64_t steps_ = 0;
};

}  // namespace

CheckerFactory zookeeper_durability(const zookeeper::ServerSettings& settings) {
  return {"zookeeper-durability", [settings] { return std::make_unique<DurableSteps>(settings); }};
}

}  // namespace logquake::scenario
