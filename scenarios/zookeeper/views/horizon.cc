#include "scenarios/zookeeper/views/horizon.h"

#include <algorithm>
#include <utility>

#include "models/zookeeper/client/client_facts.h"
#include "models/zookeeper/ensemble_facts.h"
#include "models/zookeeper/facts.h"

namespace logquake::scenario {

void Horizon::on_fact(const sim::TraceEvent& event) {
  has_moved_ = false;
  if (const auto* delivered = event.as<zookeeper::TransactionDelivered>()) {
    auto& server = servers_[std::string(event.node_name)];
    server.is_member = true;
    reach(server, delivered->zxid);
  } else if (const auto* synced = event.as<zookeeper::LogSynced>()) {
    auto& server = servers_[std::string(event.node_name)];
    if (!server.is_member) reach(server, synced->zxid);
  } else if (event.as<zookeeper::ElectionStarted>() != nullptr) {
    servers_[std::string(event.node_name)].is_member = true;
  } else if (const auto* reply = event.as<zookeeper::ReplyReceived>()) {
    if (reply->op == zookeeper::OpCode::close_session && reply->error == zookeeper::ErrorCode::ok)
      closed_.push_back({reply->session, reply->zxid});
  }
}

void Horizon::reach(Server& server, zookeeper::Zxid zxid) {
  server.reached = zxid;
  if (zxid <= newest_) return;
  newest_ = zxid;
  if (++steps_ % stride != 0) return;
  auto slowest = newest_;
  for (const auto& [node, each] : servers_) slowest = std::min(slowest, each.reached);
  move_to(std::min(std::exchange(next_, slowest), slowest));
}

void Horizon::move_to(zookeeper::Zxid zxid) {
  if (zxid <= zxid_) return;
  zxid_ = zxid;
  has_moved_ = true;
  ended_.clear();
  for (const auto& closed : closed_) {
    if (is_forgotten(closed.zxid)) ended_.push_back(closed.session);
  }
  std::erase_if(closed_, [this](const Closed& closed) { return is_forgotten(closed.zxid); });
}

}  // namespace logquake::scenario
