#include "models/queue/rules/raft.h"

#include <algorithm>
#include <cstdint>
#include <string>
#include <utility>
#include <vector>

namespace logquake::queue {

Raft::Raft(std::string self, std::vector<std::string> members, bool commits_alone)
    : self_(std::move(self)), members_(std::move(members)), commits_alone_(commits_alone) {}

void Raft::recover(const RaftWrite& write) {
  term_ = write.term;
  voted_for_ = write.voted_for;
  log_.resize(static_cast<std::size_t>(write.after));
  log_.insert(log_.end(), write.entries.begin(), write.entries.end());
}

void Raft::write(std::int64_t after, std::vector<LogEntry> entries) {
  effects_.writes.push_back({term_, voted_for_, after, std::move(entries)});
  recover(effects_.writes.back());
}

std::int64_t Raft::term_at(std::int64_t index) const {
  return index == 0 ? 0 : log_.at(static_cast<std::size_t>(index - 1)).term;
}

void Raft::send(RaftMessage message, const std::string& to) {
  message.from = self_;
  message.to = to;
  message.term = term_;
  effects_.messages.push_back(std::move(message));
}

void Raft::on_election_timeout() {
  if (leads()) return;
  ++term_;
  voted_for_ = self_;
  leader_.clear();
  votes_ = {self_};
  write(last(), {});
  for (const auto& member : members_) {
    if (member != self_)
      send({.kind = RaftMessage::Kind::ask_vote, .index = last(), .index_term = term_at(last())},
           member);
  }
  count_votes();
}

void Raft::count_votes() {
  if (votes_.size() <= members_.size() / 2) return;
  votes_.clear();
  leader_ = self_;
  for (const auto& member : members_) {
    if (member != self_) followers_[member] = {.sent = last()};
  }
  propose({});
}

void Raft::propose(std::string command) {
  if (!leads()) return;
  write(last(), {{term_, std::move(command)}});
  advance_commit();
  on_heartbeat();
}

void Raft::on_heartbeat() {
  if (!leads()) return;
  for (const auto& [member, follower] : followers_) replicate(member);
}

void Raft::replicate(const std::string& to) {
  const auto from = std::exchange(followers_.at(to).sent, last());
  send({.kind = RaftMessage::Kind::append,
        .index = from,
        .index_term = term_at(from),
        .commit = commit_,
        .entries = {log_.begin() + from, log_.end()}},
       to);
}

void Raft::advance_commit() {
  std::vector<std::int64_t> ends{last()};
  for (const auto& [member, follower] : followers_) ends.push_back(follower.matched);
  std::sort(ends.rbegin(), ends.rend());
  const auto agreed = ends[commits_alone_ ? 0 : members_.size() / 2];
  if (term_at(agreed) == term_) commit_ = std::max(commit_, agreed);
}

void Raft::on_message(const RaftMessage& message) {
  using Kind = RaftMessage::Kind;
  if (message.term > term_) {
    term_ = message.term;
    voted_for_.clear();
    leader_.clear();
    votes_.clear();
    write(last(), {});
  }
  if (message.term < term_) {
    if (message.kind == Kind::append) send({.kind = Kind::appended}, message.from);
  } else if (message.kind == Kind::ask_vote) {
    if (!voted_for_.empty() ||
        std::pair(message.index_term, message.index) < std::pair(term_at(last()), last()))
      return;
    voted_for_ = message.from;
    write(last(), {});
    effects_.defers_election = true;
    send({.kind = Kind::vote}, message.from);
  } else if (message.kind == Kind::vote) {
    if (votes_.empty()) return;
    votes_.insert(message.from);
    count_votes();
  } else if (message.kind == Kind::append) {
    on_append(message);
  } else if (leads()) {
    auto& follower = followers_.at(message.from);
    if (!message.is_agreed) {
      follower.sent = std::min(follower.sent, std::max(message.index, follower.matched));
      return;  // the next heartbeat brings the rest, once for all that were refused
    }
    follower.matched = std::max(follower.matched, message.index);
    const auto before = commit_;
    advance_commit();
    if (commit_ > before) on_heartbeat();
  }
}

void Raft::on_append(const RaftMessage& message) {
  leader_ = message.from;
  votes_.clear();
  effects_.defers_election = true;
  if (message.index > last() || term_at(message.index) != message.index_term) {
    return send({.kind = RaftMessage::Kind::appended,
                 .index = std::min(commit_, std::max<std::int64_t>(message.index - 1, 0))},
                message.from);
  }
  auto known = message.index;
  auto next = message.entries.begin();
  for (; next != message.entries.end() && known < last() && term_at(known + 1) == next->term;
       ++next)
    ++known;
  if (next != message.entries.end()) write(known, {next, message.entries.end()});
  const auto end = message.index + std::ssize(message.entries);
  commit_ = std::max(commit_, std::min(message.commit, end));
  send({.kind = RaftMessage::Kind::appended, .index = end, .is_agreed = true}, message.from);
}

Raft::Effects Raft::take_effects() {
  for (; applied_ < std::min(commit_, last()); ++applied_)
    effects_.committed.emplace_back(applied_ + 1, log_[static_cast<std::size_t>(applied_)]);
  return std::exchange(effects_, {});
}

}  // namespace logquake::queue
