// C-INV-85: reads a server's redo log and binary log from its disk whenever it shows a commit.
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <variant>

#include "models/database/facts.h"
#include "models/database/replication_facts.h"
#include "models/database/storage/redo_record.h"
#include "scenarios/common/checker_factory.h"
#include "scenarios/common/disk_damage.h"
#include "scenarios/database/checkers/checkers.h"
#include "sim/base/phrase.h"
#include "sim/disk/disk.h"
#include "sim/node.h"
#include "sim/simulation.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario {
namespace {

/// Follows the newest redo file. A new one begins only when all commits are synced.
class RedoCursor {
 public:
  /// The last commit in the part of the log that ends at `end`: synced, or merely written.
  database::CommitNumber read(const sim::Disk& disk, std::int64_t sim::FileState::*end) {
    const auto files = disk.inspect_all("database/redo-");
    if (files.empty()) return last_;
    const auto& file = files.back();
    if (file.path != path_) {
      path_ = file.path;
      position_ = 0;
    }
    if (file.*end <= position_) return last_;
    const auto bytes = disk.peek(path_, position_, file.*end - position_);
    database::RedoReader reader(bytes);
    last_ = reader.skip_to_end().value_or(last_);
    position_ += reader.position();
    return last_;
  }

  void skip(const sim::FileState& file) {
    path_ = file.path;
    position_ = file.size;
  }
  /// Whether all that it has read is synced, or replaced by a checkpoint.
  bool is_synced(const sim::Disk& disk) const {
    const auto file = disk.inspect(path_);
    return !file || file->synced >= position_;
  }

 private:
  std::string path_;
  std::int64_t position_ = 0;
  database::CommitNumber last_;
};

class CommitsAreSynced : public SelectiveChecker {
 public:
  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    event.subscribe_to<database::TransactionCommitted, database::GroupLogged,
                       database::GroupRelayed, database::ServerStarted, database::TablesSummed,
                       database::LogOpened, database::ReplicaSteered, sim::NodeStarted,
                       sim::NodeLostDisk, sim::FaultStruck>();
    if (const auto* committed = event.as<database::TransactionCommitted>()) {
      if (auto* server = find(event.node_name))
        check_commit(*server, committed->commit, event, findings);
    } else if (const auto* logged = event.as<database::GroupLogged>()) {
      if (auto* server = find(event.node_name)) check_prepared(*server, *logged, findings);
    } else if (const auto* relayed = event.as<database::GroupRelayed>()) {
      check_relayed(relayed->gtid, event, findings);
    } else if (const auto* started = event.as<database::ServerStarted>()) {
      if (event.machine != nullptr) start(*started, event, findings);
    } else if (const auto* summed = event.as<database::TablesSummed>()) {
      if (auto* server = find(event.node_name)) server->syncs_binlog = summed->sync_binlog == 1;
    } else if (event.as<database::LogOpened>() != nullptr) {
      if (auto* server = find(event.node_name)) {  // RESET MASTER
        server->groups.clear();
        may_reuse_gtids_ = true;
      }
    } else if (const auto* steered = event.as<database::ReplicaSteered>()) {
      const auto& first = primaries_.try_emplace(event.node, steered->primary).first->second;
      may_reuse_gtids_ = may_reuse_gtids_ || first != steered->primary;
    } else if (const auto* restarted = event.as<sim::NodeStarted>()) {
      servers_.erase(restarted->node);
    } else if (event.as<sim::NodeLostDisk>() != nullptr) {
      may_reuse_gtids_ = true;
    } else if (event.as<sim::FaultStruck>() != nullptr) {
      has_faults_ = true;
      damage_.on_fact(event);
    }
  }

  void at_end(const Ending&, Findings& findings) override {
    if (commits_ > 0)
      findings.promise(
          "C-INV-85",
          Phrase("{} commits, each as durable on disk as the settings require", commits_));
  }

 private:
  struct Group {
    std::string gtid;
    std::string path;
    std::int64_t end = 0;
  };
  struct Server {
    const sim::Node* machine = nullptr;
    std::int32_t flush_log = 1;
    bool syncs_binlog = false;
    RedoCursor redo{};
    RedoCursor written{};  // as `redo` was at `written_at`
    Instant written_at{};
    std::map<database::CommitNumber, Group> groups{};  // logged, and not yet committed
  };

  /// Null during recovery, when no client is connected.
  Server* find(std::string_view node) {
    const auto server = servers_.find(node);
    return server == servers_.end() || damage_.has_lied(node) ? nullptr : &server->second;
  }

  void start(const database::ServerStarted& fact, const sim::TraceEvent& event,
             Findings& findings) {
    auto& server =
        servers_[std::string(event.node_name)] = {event.machine, fact.flush_log_at_commit};
    for (const auto& file : event.machine->disk().inspect_all({})) {
      const bool is_redo = file.path.starts_with("database/redo-");
      if (is_redo) server.redo.skip(file);
      if (file.synced < file.size && (is_redo || file.path.starts_with("binlog/")))
        return findings.violation("C-INV-85",
                                  Phrase("{} accepts connections before {} is synced: a power loss "
                                         "could undo what it has recovered",
                                         event.node_name, file.path));
    }
  }

  static bool has_redo(Server& server, database::CommitNumber commit) {
    const auto end = server.flush_log == 1 ? &sim::FileState::synced : &sim::FileState::size;
    return server.redo.read(server.machine->disk(), end) >= commit || server.flush_log == 0;
  }

  static bool is_unsynced(const Server& server, const Group& group) {
    const auto& disk = server.machine->disk();
    if (const auto file = disk.inspect(group.path)) return file->synced < group.end;
    const auto files = disk.inspect_all("binlog/");
    return files.empty() || files.back().path < group.path;  // or else it has been purged
  }

  static void check_prepared(Server& server, const database::GroupLogged& fact,
                             Findings& findings) {
    if (fact.commit == database::CommitNumber{}) return;
    if (server.syncs_binlog)
      server.groups[fact.commit] = {fact.gtid, "binlog/" + fact.file,
                                    fact.position + std::ssize(*fact.events)};
    if (!has_redo(server, fact.commit))
      findings.violation(
          "C-INV-85",
          Phrase("{} writes GTID {} to its binary log before commit {} is safe in its redo log",
                 server.machine->name(), fact.gtid, fact.commit));
  }

  void check_commit(Server& server, database::CommitNumber commit, const sim::TraceEvent& event,
                    Findings& findings) {
    ++commits_;
    const auto fail = [&](const Phrase& why) {
      findings.violation(
          "C-INV-85", Phrase("{} makes commit {} visible, but {}", event.node_name, commit, why));
    };
    if (!has_redo(server, commit))
      return fail(Phrase("has not {} its redo log, despite innodb_flush_log_at_trx_commit={}",
                         server.flush_log == 1 ? "synced" : "written", server.flush_log));
    if (const auto group = server.groups.extract(commit);
        group && is_unsynced(server, group.mapped()))
      return fail(Phrase("has not synced {}, despite sync_binlog=1", group.mapped().path));
    constexpr Duration several_flushes = 5s;  // one is due each second (C-DB-61)
    if (event.at - server.written_at < several_flushes) return;
    const auto& disk = event.machine->disk();
    const bool is_prompt =
        !has_faults_ && event.machine->simulation().options().strategy.slack < 100ms;
    if (is_prompt && !server.written.is_synced(disk))
      return fail(Phrase("has not synced its redo log for several seconds"));
    server.written = server.redo;
    server.written_at = event.at;
    for (const auto& file : disk.inspect_all("database/checkpoint-")) {
      if (file.was_renamed_unsynced)
        return fail(Phrase("installed {} before it was synced", file.path));
    }
  }

  void check_relayed(const std::string& gtid, const sim::TraceEvent& event, Findings& findings) {
    const auto name = primaries_.find(event.node);
    const auto* primary =
        may_reuse_gtids_ || name == primaries_.end() ? nullptr : find(name->second);
    if (primary == nullptr || primary->flush_log != 1) return;
    for (const auto& [commit, group] : primary->groups) {
      if (group.gtid == gtid && is_unsynced(*primary, group))
        return findings.violation(
            "C-INV-85", Phrase("{} receives GTID {} before {} has synced it, despite sync_binlog=1",
                               event.node_name, gtid, name->second));
    }
  }

  std::map<std::string, Server, std::less<>> servers_;
  std::map<sim::NodeId, std::string> primaries_;  // the first of each replica
  DiskDamage damage_;
  bool has_faults_ = false;
  bool may_reuse_gtids_ = false;
  std::int64_t commits_ = 0;
};

}  // namespace

CheckerFactory commits_are_synced() { return factory_of<CommitsAreSynced>("commits-are-synced"); }

}  // namespace logquake::scenario
