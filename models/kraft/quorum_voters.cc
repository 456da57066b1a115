// The set of voters, and changes of it (KIP-853). Source: K-KR-50, 52, 53.
#include <algorithm>
#include <vector>

#include "models/kraft/quorum.h"

namespace logquake::kafka::kraft {

void Quorum::read_voters() {
  voters_ = log_.voters_at(log_.end());
  if (!voters_.empty()) return;
  for (const BrokerId id : rules_.voters) voters_.push_back({id});
}

std::vector<BrokerId> Quorum::other_voters() const {
  std::vector<BrokerId> others;
  for (const auto& voter : voters_) {
    if (voter.id != rules_.self) others.push_back(voter.id);
  }
  return others;
}

ErrorCode Quorum::change_voters(const ChangeVoter& change, Instant now) {
  if (!has_committed_epoch() || (high_watermark_ < voters_end_ && !rules_.overlaps_voter_changes))
    return ErrorCode::request_timed_out;
  if (!rules_.has_dynamic_voters) return ErrorCode::unsupported_version;
  const auto found = std::ranges::find(voters_, change.id, &Voter::id);
  if (change.adds) {
    if (found != voters_.end()) return ErrorCode::duplicate_voter;
    const auto& known = progress_[change.id];
    // Kafka asks the node for ApiVersions. Here a recent Fetch shows that it is alive.
    if (!known.last_caught_up || known.last_fetch < now - rules_.fetch_timeout ||
        (change.directory >= 0 && known.directory != change.directory))
      return ErrorCode::request_timed_out;
    voters_.push_back({change.id, known.directory});
  } else {
    if (found == voters_.end() || voters_.size() == 1 ||
        (change.directory >= 0 && found->directory != change.directory))
      return ErrorCode::voter_not_found;
    voters_.erase(found);
    unanswered_.erase(change.id);
  }
  log_.entries.push_back({election_.epoch, {}, voters_});
  voters_end_ = log_.end();
  restart_check_quorum(now);
  return ErrorCode::none;
}

}  // namespace logquake::kafka::kraft
