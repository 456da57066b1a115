// What keeps a PostgreSQL primary and its standbys from working, and whether that is allowed.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>

#include "models/cluster.h"
#include "scenarios/database/views/postgres_state.h"
#include "sim/base/phrase.h"
#include "sim/trace/shared_view.h"

namespace logquake::scenario {

class ServerHealth : public ledger::PostgresState {
 public:
  static constexpr bool is_selective = true;

  struct Slot {
    std::string database{};  // empty: a physical slot
    postgres::Lsn stored_restart = 0;
    bool failover = false;
  };
  struct Trouble {
    Phrase what;
    Grant grant;
    sim::EventId fact;
  };
  struct Server {
    std::int64_t disk_size = 0;
    std::map<std::string, Slot> slots{};  // without lost ones
    postgres::Lsn removed = 0;            // the WAL before it is gone
    postgres::Lsn checkpoint = 0;
    postgres::Lsn earlier_checkpoint = 0;
    std::optional<Trouble> down{};   // it cannot start
    std::optional<Trouble> stuck{};  // a standby that the primary refuses
  };

  /// One view for each primary of the cluster.
  static std::vector<sim::SharedView<ServerHealth>> of(const ClusterSettings& cluster);
  explicit ServerHealth(std::string primary) : PostgresState(std::move(primary)) {}
  void on_fact(const sim::TraceEvent& event);

  const Server& server(std::string_view node) const { return servers_.find(node)->second; }
  /// Whether the standbys for which `counts` holds, with `others`, satisfy synchronous_standby_names.
  bool has_quorum(const std::string& names, const std::function<bool(const std::string&)>& counts,
                  std::vector<std::string> others = {}) const;
  /// The same for the standbys that can still follow.
  bool can_have_quorum(const std::string& names) const;
  /// Those that wait for synchronous standbys now.
  std::size_t waiting_commits() const { return waiting_.size(); }

 private:
  void on_disk_full(const sim::TraceEvent& event, Server& own);
  Grant why_stuck(std::string_view standby, const postgres::StandbyStuck& fact) const;

  std::map<std::string, Server, std::less<>> servers_;
  std::set<postgres::CommitNumber> waiting_;
  postgres::Lsn fork_ = 0;
};

}  // namespace logquake::scenario
