// Replication by Fetch, and the high watermark. Source: K-KR-8, 9, 14, 15, 27.
#include <algorithm>
#include <vector>

#include "models/kraft/quorum.h"

namespace logquake::kafka::kraft {

std::int64_t Quorum::append(Bytes data) {
  LOGQUAKE_CHECK(role_ == Role::leader, "only the leader appends");
  log_.entries.push_back({election_.epoch, std::move(data)});
  return log_.end() - 1;
}

void Quorum::compact(std::int64_t end, Bytes snapshot) {
  if (end <= log_.start()) return;
  LOGQUAKE_CHECK(end <= high_watermark_, "a snapshot has only committed entries");
  const auto position = log_.position_at(end);
  const auto voters = log_.voters_at(end);
  log_.entries.erase(log_.entries.begin(), log_.entries.begin() + (end - log_.start()));
  log_.snapshot = {position, std::move(snapshot), voters};
}

void Quorum::on_flushed() {
  flushed_end_ = log_.end();
  if (role_ == Role::leader) advance_high_watermark();
}

void Quorum::advance_high_watermark() {
  progress_[rules_.self] = {.end = flushed_end_, .directory = rules_.directory};
  std::vector<std::int64_t> ends;
  ends.reserve(voters_.size());
  for (const auto& [id, directory] : voters_) {
    const auto& known = progress_[id];
    ends.push_back(known.directory == directory ? known.end : -1);
  }
  std::ranges::stable_sort(ends);
  const auto on_majority = ends[(ends.size() - 1) / 2];
  if (on_majority > epoch_start_) high_watermark_ = std::max(high_watermark_, on_majority);
}

bool Quorum::needs_snapshot(const LogPosition& position) const {
  const auto& first = log_.snapshot.position;
  return position.end < first.end || position.epoch < first.epoch ||
         (position.end == first.end && position != first);
}

bool Quorum::matches(const LogPosition& position) const {
  return position.end >= log_.start() && position.end <= log_.end() &&
         log_.position_at(position.end) == position;
}

void Quorum::note_fetch(const RaftRequest& fetch, Instant now) {
  if (role_ != Role::leader || fetch.epoch != election_.epoch) return;
  auto& known = progress_[fetch.from];
  if (known.directory != fetch.directory) known = {.directory = fetch.directory};
  known.last_fetch = now;
  if (is_voter({fetch.from, fetch.directory}) && fetched_.insert(fetch.from).second &&
      is_majority(fetched_.size()))
    restart_check_quorum(now);
  if (!matches(fetch.position)) return;
  known.end = fetch.position.end;
  if (known.end == log_.end()) known.last_caught_up = now;
  advance_high_watermark();
  if (!is_voter() && high_watermark_ >= voters_end_) resign(now);  // K-KR-53
}

bool Quorum::has_news_for(const RaftRequest& fetch) const {
  return role_ != Role::leader || fetch.epoch != election_.epoch ||
         fetch.position != log_.position() ||
         (has_committed_epoch() && fetch.high_watermark < high_watermark_);
}

RaftResponse Quorum::answer_fetch(const RaftRequest& fetch) const {
  RaftResponse response{election_.epoch, election_.leader,
                        role_ == Role::leader && fetch.epoch == election_.epoch};
  if (!response.is_ok) return response;
  if (needs_snapshot(fetch.position)) {
    response.snapshot = log_.snapshot;
  } else if (!matches(fetch.position)) {
    response.diverging = log_.end_of(fetch.position.epoch);
  } else {
    response.entries.assign(log_.entries.begin() + (fetch.position.end - log_.start()),
                            log_.entries.end());
    if (has_committed_epoch()) response.high_watermark = high_watermark_;
  }
  return response;
}

void Quorum::apply_fetched(const RaftResponse& response) {
  if (response.snapshot) {
    log_ = {*response.snapshot};
    high_watermark_ = flushed_end_ = log_.start();
  } else if (response.diverging) {
    const auto end = std::min(response.diverging->end, log_.end_of(response.diverging->epoch).end);
    has_diverged_ = end < high_watermark_;
    if (has_diverged_) return;
    log_.entries.resize(static_cast<std::size_t>(end - log_.start()));
    flushed_end_ = std::min(flushed_end_, end);
  } else {
    log_.entries.insert(log_.entries.end(), response.entries.begin(), response.entries.end());
    high_watermark_ = std::max(high_watermark_, std::min(response.high_watermark, log_.end()));
    if (std::ranges::all_of(response.entries,
                            [](const Entry& entry) { return entry.voters.empty(); }))
      return;
  }
  read_voters();
}

BrokerId Quorum::fetch_target() const {
  if (role_ == Role::follower && !seeks_leader_) return election_.leader;
  auto others = rules_.voters;
  std::erase(others, rules_.self);
  std::erase(others, election_.leader);
  return others.empty() ? election_.leader : others[bootstrap_ % others.size()];
}

}  // namespace logquake::kafka::kraft
