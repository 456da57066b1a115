#include "scenarios/zookeeper/checkers/steps/sequencer_rules.h"

#include <algorithm>

#include "models/zookeeper/tree/container_manager.h"

namespace logquake::scenario::zookeeper_steps {

using namespace zookeeper;

SequencerRules::SequencerRules(WatchedServer& server, const ZnodeTree& served)
    : server_(server),
      served_(served),
      proposed_(served, server.plan.settings.extended_types),
      containers_checked_(server.now) {
  for (const auto& [session, timeout] : served.sessions())  // Z-SE-19
    live_[session] = {server.now + std::chrono::milliseconds(timeout)};
}

ExpectedWrite SequencerRules::prepare(const steps::Prepared& step) {
  const auto& work = step.work;
  Writer writer{work.session, session_error(work.session, step.origin), work.identities,
                step.transaction.zxid, step.wall_clock_ms};
  if (work.op == OpCode::create_session) {
    live_[work.session] = {server_.now + work.timeout, step.origin};
    return {std::move(writer)};
  }
  const auto* request = work.message.as<Request>();
  if (request != nullptr && work.op != OpCode::close_session)
    return proposed_.perform(std::move(writer), *request);
  server_.require(work.op == OpCode::close_session && work.session != SessionId(), "Z-DM-19",
                  "proposes a transaction that nobody asked for");
  live_.erase(work.session);
  return proposed_.perform(std::move(writer), {.operation = {OpCode::close_session}});
}

void SequencerRules::check_applied(const ExpectedWrite& write) {
  for (const auto& [path, expected] : write.changed) {
    const auto* node = served_.find(path);
    if (expected ? node != nullptr && expected->matches(*node) : node == nullptr) continue;
    server_.fail("Z-DM-21", format("applies zxid {}, and then the data, ACL or Stat of {} is not "
                                   "what the requests so far imply",
                                   hex_of(write.writer.zxid), path));
  }
}

void SequencerRules::touch(SessionTouch touch) {
  const auto found = live_.find(touch.session);
  if (found != live_.end()) found->second.deadline = server_.now + touch.timeout;
}

void SequencerRules::revalidate(SessionTouch session, ServerId origin, bool is_valid) {
  server_.require(
      is_valid == live_.contains(session.session), "Z-SE-11",
      is_valid ? "revalidates a session that has ended" : "refuses to revalidate a live session");
  if (is_valid) live_[session.session] = {server_.now + session.timeout, origin};
}

// Z-SE-8, Z-SE-15. Every connection begins with a createSession or a revalidation, which sets the owner.
zookeeper::ErrorCode SequencerRules::session_error(SessionId session, ServerId origin) const {
  using enum zookeeper::ErrorCode;
  if (session == SessionId()) return ok;
  const auto found = live_.find(session);
  if (found == live_.end()) return session_expired;
  return found->second.owner == origin || server_.plan.settings.servers.empty() ? ok
                                                                                : session_moved;
}

void SequencerRules::expire(SessionId session) {
  if (const auto ended = live_.extract(session))
    latest_expired_ = std::max(latest_expired_, ended.mapped().deadline);
}

void SequencerRules::check_expiries() {
  server_.require(latest_expired_ < server_.now, "Z-SE-7",
                  "expires a session before the timeout of its last touch");
  for (const auto& [id, session] : live_) {
    server_.require(server_.now < session.deadline + server_.plan.settings.tick_time, "Z-SE-7",
                    "keeps a session for more than a tick after its timeout");
  }
}

// Z-DM-15, Z-DM-16.
void SequencerRules::check_containers(const steps::ContainersChecked& step) {
  constexpr std::size_t most = 10'000;
  server_.require(server_.now >= std::exchange(containers_checked_, server_.now) + container_check,
                  "Z-DM-15", "checks its containers too early");
  std::vector<std::string> due;
  for (const auto& [path, node] : served_.nodes()) {
    const bool has_ended = node.is_container()
                               ? node.stat().cversion > 0
                               : node.ttl > 0 && step.wall_clock_ms > node.mtime + node.ttl;
    if (has_ended && node.children.empty() && due.size() < most) due.push_back(path);
  }
  server_.require(step.chosen == due, "Z-DM-16",
                  "deletes other container and TTL znodes than those that are due");
}

}  // namespace logquake::scenario::zookeeper_steps
