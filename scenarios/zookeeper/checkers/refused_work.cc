#include <algorithm>
#include <memory>
#include <string>

#include "models/zookeeper/client/client_facts.h"
#include "models/zookeeper/facts.h"
#include "models/zookeeper/tree/request_preparer.h"
#include "scenarios/zookeeper/checkers/checkers.h"
#include "scenarios/zookeeper/views/by_zxid.h"
#include "scenarios/zookeeper/views/horizon.h"
#include "sim/base/phrase.h"
#include "sim/trace/shared_view.h"

namespace logquake::scenario {
namespace {

using zookeeper::ErrorCode;
using zookeeper::OpCode;
using zookeeper::Zxid;

class RefusedWork : public SelectiveChecker {
 public:
  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    event.subscribe_to<zookeeper::WriteRefused, zookeeper::ZnodeCreated, zookeeper::ZnodeChanged,
                       zookeeper::ZnodeDeleted, zookeeper::SessionCreated, zookeeper::ReplyReceived,
                       zookeeper::ServerStarted>();
    horizon_.on_fact(event);
    if (horizon_->has_moved()) {
      earlier_ += erase_below(horizon_->zxid(), refused_);
      erase_below(horizon_->zxid(), changed_);
    }
    if (const auto* refused = event.as<zookeeper::WriteRefused>()) {
      refuse(refused->zxid, "Z-INV-21", event, findings);
    } else if (const auto* created = event.as<zookeeper::ZnodeCreated>()) {
      change(created->zxid, created->path, event, findings);
    } else if (const auto* changed = event.as<zookeeper::ZnodeChanged>()) {
      change(changed->zxid, changed->path, event, findings);
    } else if (const auto* deleted = event.as<zookeeper::ZnodeDeleted>()) {
      change(deleted->zxid, deleted->path, event, findings);
    } else if (const auto* opened = event.as<zookeeper::SessionCreated>()) {
      change(opened->zxid, Phrase("a session"), event, findings);
    } else if (const auto* reply = event.as<zookeeper::ReplyReceived>()) {
      take_reply(*reply, event, findings);
    } else if (const auto* started = event.as<zookeeper::ServerStarted>()) {
      if (started->mode != "standalone") return;  // it gives the numbers again that it has lost
      erase_above(started->zxid, refused_);
      erase_above(started->zxid, changed_);
    }
  }
  void at_end(const Ending&, Findings& findings) override {
    findings.checked("Z-INV-21", static_cast<std::int64_t>(earlier_ + refused_.size()),
                     Phrase("writes rejected"));
  }

 private:
  struct Refused {
    std::string clause;
    sim::EventId fact;
  };
  struct Changed {
    Phrase what;
    sim::EventId fact;
  };

  void take_reply(const zookeeper::ReplyReceived& reply, const sim::TraceEvent& event,
                  Findings& findings) {
    // Refused before anything was proposed: the zxid is not its own (-5 and -6, Z-ER-7, Z-ER-10).
    if (!zookeeper::is_write(reply.op) || reply.error == ErrorCode::unimplemented) return;
    if (reply.error != ErrorCode::ok) {
      if (reply.error != ErrorCode::session_expired)
        refuse(reply.zxid, "Z-INV-21", event, findings);
    } else if (std::any_of(reply.members.begin(), reply.members.end(),
                           [](const auto& member) { return member.error != ErrorCode::ok; })) {
      refuse(reply.zxid, "Z-INV-23", event, findings);
    }
  }
  void refuse(Zxid zxid, std::string clause, const sim::TraceEvent& event, Findings& findings) {
    if (horizon_->is_forgotten(zxid)) return;
    refused_[zxid] = {clause, event.id};
    const auto found = changed_.find(zxid);
    if (found != changed_.end())
      broken(zxid, clause, found->second.what, found->second.fact, findings);
  }
  void change(Zxid zxid, const Phrase& what, const sim::TraceEvent& event, Findings& findings) {
    changed_[zxid] = {what, event.id};
    const auto found = refused_.find(zxid);
    if (found != refused_.end())
      broken(zxid, found->second.clause, what, found->second.fact, findings);
  }
  static void broken(Zxid zxid, const std::string& clause, const Phrase& what, sim::EventId other,
                     Findings& findings) {
    findings.violation(
        clause, Phrase("the write at zxid {} was rejected, but changed {}", hex_of(zxid), what),
        {other});
  }

  sim::SharedView<Horizon> horizon_;
  ByZxid<Refused> refused_;
  ByZxid<Changed> changed_;
  std::size_t earlier_ = 0;  // refusals below the horizon
};

}  // namespace

CheckerFactory zookeeper_refused_work() {
  return {"zookeeper-refused-work", [] { return std::make_unique<RefusedWork>(); }};
}

}  // namespace logquake::scenario
