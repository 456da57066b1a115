#include "models/kraft/quorum.h"

#include <array>

#include "sim/base/check.h"

namespace logquake::kafka::kraft {

std::string_view name_of(Role role) {
  constexpr std::array names{"Unattached", "Prospective", "Candidate",
                             "Leader",     "Resigned",    "Follower"};
  return names.at(static_cast<std::size_t>(role));
}

Quorum::Quorum(QuorumRules rules, Election stored, RaftLog log, sim::Random random, Instant now)
    : rules_(std::move(rules)),
      election_(stored),
      log_(std::move(log)),
      random_(random),
      high_watermark_(log_.start()),
      flushed_end_(log_.end()) {
  read_voters();
  if (election_.epoch < log_.position().epoch) election_ = {log_.position().epoch};
  if (is_voter() && is_majority(1)) {
    start_election(Role::candidate, now);
  } else if (election_.leader == rules_.self) {
    resign(now);
  } else if (election_.leader != no_broker) {
    become(Role::follower, now + rules_.fetch_timeout);
  } else {
    become(election_.voted == rules_.self ? Role::candidate : Role::unattached,
           election_deadline(now));
  }
}

void Quorum::check_invariants(const Election& before) const {
  LOGQUAKE_CHECK(election_.epoch >= before.epoch, "the epoch never falls");
  if (election_.epoch == before.epoch) {
    LOGQUAKE_CHECK(before.voted == no_broker || election_.voted == before.voted,
                   "a node votes once in an epoch");
    LOGQUAKE_CHECK(before.leader == no_broker || election_.leader == before.leader,
                   "a node knows one leader for an epoch");
  }
  LOGQUAKE_CHECK(log_.position().epoch <= election_.epoch, "the log has no entry of a later epoch");
  LOGQUAKE_CHECK(log_.start() <= high_watermark_ && high_watermark_ <= log_.end(),
                 "the high watermark is within the log");
  LOGQUAKE_CHECK(flushed_end_ <= log_.end(), "the disk has no more than the log");
  LOGQUAKE_CHECK(!voters_.empty(), "a quorum has a voter");
  LOGQUAKE_CHECK(role_ != Role::candidate || election_.voted == rules_.self,
                 "a candidate has voted for itself");
  LOGQUAKE_CHECK(
      role_ != Role::follower || (election_.leader != no_broker && election_.leader != rules_.self),
      "a follower knows another node as its leader");
  LOGQUAKE_CHECK(role_ != Role::leader ||
                     (election_.leader == rules_.self && log_.position().epoch == election_.epoch),
                 "a leader's log ends with an entry of its epoch");
}

Instant Quorum::election_deadline(Instant now) {
  const Duration base = rules_.election_timeout;
  return now + random_.between(base, 2 * base);
}

void Quorum::become(Role role, Instant timer) {
  role_ = role;
  timer_ = is_voter() || role == Role::resigned ? timer : Instant::max();
  const auto others = other_voters();
  unanswered_ = {others.begin(), others.end()};
  granted_ = {rules_.self};
  has_fetched_ = seeks_leader_ = false;
}

void Quorum::resign(Instant now) { become(Role::resigned, election_deadline(now)); }

// K-KR-12. The election timer goes on, or a node that cannot win could keep all others from trying.
void Quorum::observe(std::int32_t epoch, BrokerId leader, Instant now) {
  if (epoch > election_.epoch) {
    election_ = {epoch};
    become(Role::unattached,
           role_ == Role::leader || role_ == Role::follower ? election_deadline(now) : timer_);
  }
  if (epoch != election_.epoch || election_.leader != no_broker || leader == no_broker ||
      leader == rules_.self)
    return;
  election_.leader = leader;
  become(Role::follower, now + rules_.fetch_timeout);
}

// ---- timers (K-KR-21, K-KR-24, K-KR-25) ----

void Quorum::on_time(Instant now) {
  if (role_ == Role::leader && now >= next_reminder_) {
    next_reminder_ = now + rules_.fetch_timeout / 2;
    for (const BrokerId voter : other_voters()) {
      if (progress_[voter].last_fetch <= now - rules_.fetch_timeout / 2) unanswered_.insert(voter);
    }
  }
  if (now < timer_) return;
  if (role_ == Role::leader) {
    resign(now);
  } else if (role_ == Role::prospective) {
    give_up_election(now);
  } else if (role_ == Role::resigned && rules_.has_pre_vote) {
    election_ = {election_.epoch + 1};
    become(Role::unattached, now);
  } else {
    start_election(rules_.has_pre_vote ? Role::prospective : Role::candidate, now);
  }
}

void Quorum::restart_check_quorum(Instant now) {
  fetched_.clear();
  if (is_voter()) fetched_.insert(rules_.self);
  timer_ = is_majority(fetched_.size()) || rules_.skips_check_quorum
               ? Instant::max()
               : now + rules_.fetch_timeout * 3 / 2;
}

void Quorum::start_election(Role role, Instant now) {
  if (role == Role::candidate) election_ = {election_.epoch + 1, no_broker, rules_.self};
  become(role, election_deadline(now));
  count_votes(now);
}

void Quorum::give_up_election(Instant now) {
  if (election_.leader == no_broker)
    return become(Role::unattached, now < timer_ ? election_deadline(now) : now);
  become(Role::follower, now + rules_.fetch_timeout);
}

void Quorum::count_votes(Instant now) {
  if (!is_majority(granted_.size())) {
    if (is_majority(granted_.size() + unanswered_.size())) return;
    if (role_ == Role::prospective) give_up_election(now);
    const auto least = rules_.backs_off_without_jitter ? rules_.election_backoff : Duration(1);
    if (!rules_.has_pre_vote) timer_ = now + random_.between(least, rules_.election_backoff);
    return;
  }
  if (role_ == Role::prospective) return start_election(Role::candidate, now);
  election_.leader = rules_.self;
  become(Role::leader, now);
  restart_check_quorum(now);
  voters_end_ = 0;
  next_reminder_ = rules_.voters.size() == 1 ? Instant::max() : now + rules_.fetch_timeout / 2;
  progress_.clear();
  epoch_start_ = append({});
}

// ---- sending ----

bool Quorum::wants_to_send(BrokerId to) const {
  if (role_ == Role::unattached && is_voter() && !rules_.has_pre_vote) return false;
  return role_ == Role::follower || role_ == Role::unattached ? to == fetch_target()
                                                              : unanswered_.contains(to);
}

RaftRequest Quorum::next_request() {
  constexpr std::array by_role{RaftApi::fetch,       RaftApi::pre_vote,  RaftApi::vote,
                               RaftApi::begin_epoch, RaftApi::end_epoch, RaftApi::fetch};
  RaftRequest request{by_role.at(static_cast<std::size_t>(role_)), rules_.self, election_.epoch,
                      log_.position(), high_watermark_};
  request.directory = rules_.directory;
  if (role_ != Role::resigned) return request;
  request.successors = other_voters();
  std::ranges::stable_sort(request.successors, [this](BrokerId one, BrokerId other) {
    return progress_[one].end > progress_[other].end;
  });
  return request;
}

void Quorum::on_response(BrokerId from, const RaftRequest& request,
                         const std::optional<RaftResponse>& response, Instant now) {
  const bool is_ok = response && response->is_ok;
  if (request.api == RaftApi::fetch && !is_ok && from == fetch_target()) {
    // An observer asks the leader and another voter by turns (K-KR-28).
    const bool is_stuck = rules_.observer_stays_at_bootstrap && seeks_leader_;
    if (seeks_leader_ || role_ == Role::unattached) ++bootstrap_;
    if (!is_voter()) has_fetched_ = false;  // others may already need its pre-vote
    seeks_leader_ = !is_voter() && (!seeks_leader_ || is_stuck);
  }
  if (!response) return;
  observe(response->epoch, response->leader, now);
  if (request.epoch != election_.epoch || request.api != next_request().api) return;
  if (request.api != RaftApi::fetch) {
    if (unanswered_.erase(from) == 0 || role_ == Role::leader || role_ == Role::resigned) return;
    if (is_ok && is_voter({from, response->directory})) granted_.insert(from);
    count_votes(now);
  } else if (is_ok && role_ == Role::follower && request.position == log_.position()) {
    has_fetched_ = true;
    apply_fetched(*response);
    if (is_voter()) seeks_leader_ = false;
    timer_ = is_voter() ? now + rules_.fetch_timeout : Instant::max();
  }
}

// ---- receiving ----

RaftResponse Quorum::on_request(const RaftRequest& request, Instant now) {
  if (request.api == RaftApi::fetch) {
    note_fetch(request, now);
    return answer_fetch(request);
  }
  const bool is_vote = request.api == RaftApi::vote || request.api == RaftApi::pre_vote;
  observe(request.epoch, is_vote ? no_broker : request.from, now);
  const bool is_ok = request.epoch == election_.epoch && (!is_vote || grant_vote(request, now));
  if (is_ok && request.api == RaftApi::end_epoch) on_end_epoch(request, now);
  return {.epoch = election_.epoch,
          .leader = election_.leader,
          .is_ok = is_ok,
          .directory = rules_.directory};
}

// K-KR-6, K-KR-23.
bool Quorum::grant_vote(const RaftRequest& request, Instant now) {
  if (request.position < log_.position() && !rules_.votes_for_any_log) return false;
  if (request.api == RaftApi::pre_vote)
    return role_ != Role::leader && (!has_fetched_ || rules_.followers_grant_pre_votes);
  if (election_.leader != no_broker) return false;
  if (election_.voted == no_broker) {
    election_.voted = request.from;
    if (is_voter()) timer_ = election_deadline(now);
  }
  return election_.voted == request.from;
}

// K-KR-26.
void Quorum::on_end_epoch(const RaftRequest& request, Instant now) {
  if (role_ != Role::follower || !is_voter()) return;
  const auto count = std::ssize(request.successors);
  const auto place =
      std::ranges::find(request.successors, rules_.self) - request.successors.begin();
  timer_ = place == 0 ? now : now + rules_.election_backoff / (std::int64_t{1} << (count - place));
}

}  // namespace logquake::kafka::kraft
