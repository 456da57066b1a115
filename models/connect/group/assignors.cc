#include "models/connect/group/assignors.h"

#include <algorithm>
#include <utility>
#include <vector>

namespace logquake::connect {
namespace {

/// Connectors and tasks are balanced apart.
std::vector<TaskId> jobs_of_kind(const Work& work, bool connectors) {
  std::vector<TaskId> jobs;
  for (const TaskId& job : work) {
    if (is_connector(job) == connectors) jobs.push_back(job);
  }
  return jobs;
}

Work all_of_them(const Shares& shares) {
  Work all;
  for (const auto& [member, work] : shares) all.insert(work.begin(), work.end());
  return all;
}

Work held_twice(const Shares& shares) {
  Work once;
  Work twice;
  for (const auto& [member, work] : shares) {
    for (const TaskId& job : work) (once.contains(job) ? twice : once).insert(job);
  }
  return twice;
}

/// Each to who has the fewest of its kind; of equals to who had fewer at first.
void fill_up(Shares& shares, const Work& news) {
  for (const bool connectors : {true, false}) {
    std::vector<std::pair<std::size_t, Work*>> loads;
    for (auto& [member, work] : shares)
      loads.emplace_back(jobs_of_kind(work, connectors).size(), &work);
    const auto load = &std::pair<std::size_t, Work*>::first;
    std::ranges::stable_sort(loads, {}, load);
    for (const TaskId& job : jobs_of_kind(news, connectors)) {
      auto& least = *std::ranges::min_element(loads, {}, load);
      least.second->insert(job);
      ++least.first;
    }
  }
}

/// What members hold beyond an even share of all that is configured.
Shares surplus_of(const Work& configured, const Shares& shares) {
  Shares surplus;
  for (const bool connectors : {true, false}) {
    const std::size_t total = jobs_of_kind(configured, connectors).size();
    const std::size_t even = total / shares.size();
    std::size_t extras = total % shares.size();
    for (const auto& [member, work] : shares) {
      const std::vector<TaskId> jobs = jobs_of_kind(work, connectors);
      std::size_t most = even;
      if (jobs.size() > even && extras > 0) {
        --extras;
        ++most;
      }
      for (std::size_t i = 0; i + most < jobs.size(); ++i) surplus[member].insert(jobs[i]);
    }
  }
  return surplus;
}

}  // namespace

Round eager_round(const Work& configured, const Shares& members) {
  Round round;
  auto turn = members.begin();
  for (const bool connectors : {true, false}) {
    for (const TaskId& job : jobs_of_kind(configured, connectors)) {
      round.assigned[turn->first].insert(job);
      if (++turn == members.end()) turn = members.begin();
    }
  }
  return round;
}

Round CooperativeAssignor::assign(const Work& configured, const Shares& members,
                                  Generations generations, Instant now) {
  if (generation_ != generations.completed) assigned_before_.clear();  // C-GRP-9, 22
  const Work active = all_of_them(members);
  // Who still holds what was revoked has not heard of that round.
  if (!common(std::exchange(revoked_before_, {}), active).empty()) assigned_before_ = active;
  const Work deleted = without(assigned_before_, configured);
  const Work lost = without(without(assigned_before_, active), deleted);
  Work news = without(without(configured, assigned_before_), active);

  Round round;
  Shares next = members;
  const auto revoke = [&](const std::string& member, const Work& work) {
    if (!work.empty()) round.revoked[member].insert(work.begin(), work.end());
    next[member] = without(next[member], work);
  };
  for (const Work& unwanted : {deleted, held_twice(members)}) {
    for (const auto& [member, work] : members) revoke(member, common(work, unwanted));
  }
  news.merge(take_lost(lost, next, now));
  for (const auto& [member, work] : revoke_for_balance(configured, next, now)) revoke(member, work);
  fill_up(next, news);

  for (const auto& [member, work] : next)
    round.assigned[member] = without(work, members.at(member));
  round.delay = delay_;
  revoked_before_ = all_of_them(round.revoked);
  assigned_before_ = without(all_of_them(next), revoked_before_);
  assigned_before_.insert(lost.begin(), lost.end());
  generation_ = generations.present;
  members_before_.clear();
  for (const auto& [member, work] : members) members_before_.insert(member);
  return round;
}

void CooperativeAssignor::end_delay() {
  candidates_.clear();
  delay_ends_.reset();
  delay_ = {};
}

// C-GRP-12, 13.
Work CooperativeAssignor::take_lost(const Work& lost, Shares& next, Instant now) {
  if (lost.empty() && !has_just_revoked_) {
    end_delay();
    return {};
  }
  const bool are_all_here = std::ranges::all_of(
      members_before_, [&next](const std::string& member) { return next.contains(member); });
  if ((!delay_ends_ && are_all_here) || longest_delay_ == Duration::zero()) return lost;
  if (!delay_ends_ || now < *delay_ends_) {
    for (const auto& [member, work] : next) {
      if (work.empty()) candidates_.insert(member);
    }
    delay_ = delay_ends_ ? std::min(*delay_ends_ - now, longest_delay_) : longest_delay_;
    delay_ends_ = now + delay_;
    return {};
  }
  std::vector<Work*> waiting;
  for (const std::string& member : candidates_) {
    if (next.contains(member)) waiting.push_back(&next[member]);
  }
  end_delay();
  has_just_revoked_ = false;
  if (waiting.empty()) return lost;
  for (const bool connectors : {true, false}) {
    std::size_t turn = 0;
    for (const TaskId& job : jobs_of_kind(lost, connectors))
      waiting[turn++ % waiting.size()]->insert(job);
  }
  return {};
}

// C-GRP-14.
Shares CooperativeAssignor::revoke_for_balance(const Work& configured, const Shares& next,
                                               Instant now) {
  if (delay_ != Duration::zero()) {
    has_just_revoked_ = false;
    return {};
  }
  Shares surplus = surplus_of(configured, next);
  if (!std::exchange(has_just_revoked_, !surplus.empty())) return surplus;
  revoking_rounds_ = surplus.empty() ? 0 : revoking_rounds_ + 1;
  if (surplus.empty() || longest_delay_ == Duration::zero()) return surplus;
  delay_ = 1ms;
  for (int round = 0; round < revoking_rounds_; ++round)
    delay_ = std::min(40 * delay_, longest_delay_);
  delay_ends_ = now + delay_;
  return {};
}

}  // namespace logquake::connect
