// C-INV-87, C-DB-64. A purged binary log excuses a stopped connector or replica, so each purge needs a cause.
#include <algorithm>
#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <utility>

#include "models/database/facts.h"
#include "models/database/storage/engine.h"
#include "scenarios/common/checker_factory.h"
#include "scenarios/database/checkers/checkers.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {

namespace {

class PurgesAreAllowed : public SelectiveChecker {
 public:
  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    event.subscribe_to<database::ServerStarted, database::GroupLogged, database::LogRequested>();
    if (const auto* started = event.as<database::ServerStarted>()) {
      servers_[event.node] = {std::string(event.node_name), started->engine};
      check(servers_[event.node], findings);
    } else if (event.as<database::GroupLogged>() != nullptr ||
               event.as<database::LogRequested>() != nullptr) {
      check(servers_[event.node], findings);
    }
  }

  void at_end(const Ending&, Findings& findings) override {
    for (auto& [node, server] : servers_) check(server, findings);
    if (purged_ > 0)
      findings.promise(
          "C-INV-87",
          Phrase("{} binary log files purged, each on request or after it expired", purged_));
  }

 private:
  struct Server {
    std::string name{};
    std::weak_ptr<const database::Engine> engine{};
    std::int64_t resets = 0;
    std::map<std::string, std::int64_t> last_writes{};  // in Unix seconds, by file
  };

  static bool has_expired(const database::BinaryLog& log, std::int64_t last_write) {
    const auto keeps = log.settings().expire_seconds;
    return keeps > 0 && std::ranges::any_of(log.files(), [&](const auto& later) {
             return last_write + keeps < later.last_time;
           });
  }

  void check(Server& server, Findings& findings) {
    const auto engine = server.engine.lock();
    const auto* log = engine ? engine->binlog() : nullptr;
    if (log == nullptr || log->files().empty()) return;
    auto& known = server.last_writes;
    if (std::exchange(server.resets, log->resets()) != log->resets()) known.clear();
    const auto& requested = engine->requested_purge();
    for (; !known.empty() && known.begin()->first < log->files().front().name;
         known.erase(known.begin())) {
      const auto& [file, last_write] = *known.begin();
      ++purged_;
      if (file < requested.to_file || last_write < requested.before_time ||
          has_expired(*log, last_write))
        continue;
      findings.violation(
          "C-INV-87",
          Phrase("{} has purged {}, which has not expired and which no PURGE BINARY LOGS covers",
                 server.name, file));
    }
    // Files before the newest known one no longer change.
    for (auto file = log->files().rbegin(); file != log->files().rend(); ++file) {
      if (!known.insert_or_assign(file->name, file->last_time).second) break;
    }
  }

  std::map<sim::NodeId, Server> servers_;
  std::int64_t purged_ = 0;
};

}  // namespace

CheckerFactory purges_are_allowed() { return factory_of<PurgesAreAllowed>("purges-are-allowed"); }

}  // namespace logquake::scenario
