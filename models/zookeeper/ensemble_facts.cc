#include "models/zookeeper/ensemble_facts.h"

namespace logquake::zookeeper {

std::string ElectionStarted::sentence() const {
  return format("starts a leader election, round {}, votes for itself with zxid {} of epoch {}",
                round, hex_of(zxid), epoch);
}
std::string ElectionDecided::sentence() const {
  if (role == "leading") return format("is elected in round {}", round);
  return format("{} server {} after round {}", role == "following" ? "follows" : "observes", leader,
                round);
}
std::string EpochProposed::sentence() const { return format("proposes epoch {}", epoch); }
std::string EpochPromised::sentence() const {
  return format("sets acceptedEpoch to {} and will follow no older leader", epoch);
}
std::string EpochAdopted::sentence() const { return format("sets currentEpoch to {}", epoch); }
std::string VoterStranded::sentence() const {
  return format("cannot join epoch {}: it has accepted epoch {} from a candidate that failed",
                epoch, accepted);
}
std::string ProtocolViolated::sentence() const { return "detects a protocol violation: " + why; }
std::string EpochsRead::sentence() const {
  return format("loaded from disk: acceptedEpoch {}, currentEpoch {}, last zxid {}", accepted,
                current, hex_of(zxid));
}
std::string NewLeaderAcked::sentence() const {
  return format("acknowledges the leader of epoch {}: the leader's history is on its disk", epoch);
}
std::string TransactionProposed::sentence() const { return "proposes " + hex_of(zxid); }
std::string TransactionAppended::sentence() const {
  return "wrote " + hex_of(zxid) + " to its log";
}
std::string ProposalAcked::sentence() const { return "acknowledges " + hex_of(zxid); }
std::string TransactionCommitted::sentence() const {
  return "has a quorum for " + hex_of(zxid) + ": it is committed";
}
std::string TransactionDelivered::sentence() const { return "applied " + hex_of(zxid); }
std::string SessionMoved::sentence() const {
  return format("session {} moves to server {}", hex_of(session), server);
}
std::string LearnerSynchronized::sentence() const {
  return format("synchronizes server {} from {} to {} by {}", learner, hex_of(from), hex_of(to),
                method);
}
std::string LeaderEstablished::sentence() const {
  return format("is the established leader of epoch {}; committed up to {}", epoch, hex_of(zxid));
}
std::string ServingStarted::sentence() const {
  return format("serves clients as {} of epoch {} from {} on", mode, epoch, hex_of(zxid));
}
std::string ServingStopped::sentence() const { return format("stops serving clients: {}", why); }
std::string HistoryTruncated::sentence() const {
  return format("truncated its log from {} back to {}", hex_of(from), hex_of(to));
}
std::string HistoryReplaced::sentence() const {
  return format("installed the leader's snapshot at {}, replacing its own log up to {}",
                hex_of(zxid), hex_of(from));
}

}  // namespace logquake::zookeeper
