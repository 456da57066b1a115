// What clients have asked and not been answered, beside what the servers' tree did: together the
// matter of all promises to clients.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "models/zookeeper/client/client_facts.h"
#include "scenarios/zookeeper/views/znode_history.h"

namespace logquake::scenario {

/// A request on its way.
struct OpenRequest {
  zookeeper::RequestSent asked;
  sim::EventId fact;
  bool is_lost = false;  // no reply will come; it may take effect all the same
  std::optional<zookeeper::Zxid> took_effect;  // as the servers told
  zookeeper::Zxid sent_at;                     // the frontier when it was sent
  std::string server;                          // to which it was sent
};

class ClientView {
 public:
  /// Takes the fact in. After a reply, answered() is the request that it answers.
  void on_fact(const sim::TraceEvent& event);
  const ZnodeHistory& history() const { return history_; }
  ZnodeHistory& history() { return history_; }
  const Horizon& horizon() const { return history_.horizon(); }

  /// The request that the last fact, a reply, has answered.
  const std::optional<OpenRequest>& answered() const { return answered_; }
  /// Where the last fact told of a change by a client that we know, and none of its requests asks
  /// for that, or only one that has taken effect before.
  bool is_unasked() const { return is_unasked_; }
  /// Where the last fact told of a change that was asked for over a connection which the session
  /// had left for another server, as its leader knew before it numbered the change: when it was
  /// asked for.
  const std::optional<sim::EventId>& belated() const { return belated_; }
  /// The members of the multi that took effect at the zxid; null for other writes.
  const std::vector<zookeeper::AskedOperation>* members_at(zookeeper::Zxid zxid) const;

 private:
  void forget(const Horizon& horizon);
  void put_in_doubt();
  void match(zookeeper::SessionId session, zookeeper::Zxid zxid, zookeeper::OpCode op,
             const std::string& path, const std::string& data);
  void take_reply(const zookeeper::ReplyReceived& reply);
  void note_moves(const sim::TraceEvent& event);
  void judge_time(const OpenRequest& request, zookeeper::Zxid zxid, bool is_only);

  ZnodeHistory history_;
  std::map<zookeeper::SessionId, std::vector<OpenRequest>> open_;  // writes and what is in flight
  std::map<zookeeper::Zxid, std::vector<zookeeper::AskedOperation>> multis_;
  std::optional<OpenRequest> answered_;
  zookeeper::Zxid matched_;  // the last zxid whose change has its request
  bool is_unasked_ = false;

  struct Move {
    std::string server;
    zookeeper::Zxid after;  // the last that was proposed before
  };
  /// Where the leader of now has let a session go on: of several attempts only the one counts that
  /// its client heard of, for the answer to an earlier one may come late.
  std::map<std::pair<zookeeper::SessionId, std::string>, zookeeper::Zxid> offers_;
  std::map<zookeeper::SessionId, Move> moves_;
  std::map<zookeeper::SessionId, std::string> servers_;  // to which clients are connected
  zookeeper::Zxid proposed_;
  std::optional<sim::EventId> belated_;
};

}  // namespace logquake::scenario
