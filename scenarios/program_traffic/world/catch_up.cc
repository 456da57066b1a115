#include "scenarios/program_traffic/world/catch_up.h"

#include <algorithm>

namespace logquake::scenario::traffic {
namespace {

constexpr Duration short_silence = 6s;    // above auto.commit.interval.ms
constexpr Duration long_silence = 15s;    // above librdkafka's reconnect.backoff.max.ms
constexpr Duration steady_state = 30s;    // chosen: of programs that write for ever and keep up
constexpr Duration usual_timeouts = 75s;  // sessions, requests, lock waits and transactions

bool is_same_position(const Lag& one, const Lag& other) {
  return one.partition == other.partition && one.offset == other.offset;
}

}  // namespace

bool CatchUp::is_over(const Sample& sample) {
  const bool has_caught_up = sample.due_lags.empty() && sample.missing.due == 0;
  const bool had_caught_up = lags_.empty() && missing_ == 0;
  if (!began_ || sample.missing.due < missing_ || has_caught_up != had_caught_up ||
      !std::ranges::equal(sample.due_lags, lags_, is_same_position))
    progressed_ = sample.now;
  began_ = began_.value_or(sample.now);
  lags_ = sample.due_lags;
  missing_ = sample.missing.due;

  const auto silence = sample.now - std::max(*began_, sample.last_activity);
  const auto needed = options_.expects_only_leads_to ? short_silence : long_silence;
  const bool is_silent = silence >= needed + sample.poll_interval;
  if (sample.have_all_exited && silence >= short_silence && sample.missing.all == 0) return true;
  if (has_caught_up && is_silent && sample.missing.all == 0 && !sample.has_unfinished_work)
    return true;
  const auto unchanged = sample.now - progressed_;
  if (has_caught_up && !is_silent && options_.expects_only_leads_to &&
      unchanged >= steady_state + sample.poll_interval)
    return true;
  return unchanged >= patience(sample);
}

Duration CatchUp::patience(const Sample& sample) const {
  // Just under `settle`, so that what is missing is judged and does not count as pending.
  if (options_.settle) return *options_.settle * 9 / 10;
  const bool has_all_outputs =
      options_.expects_only_leads_to && sample.missing.due == 0 && sample.due_lags.empty();
  // A missing output may wait unseen in a producer's buffer, as long as metadata.max.age.ms.
  const bool may_be_blocked =
      sample.has_had_faults && (sample.has_unfinished_work || sample.missing.due > 0);
  const bool is_working = sample.now - sample.last_activity < long_silence;
  // A program that has not committed its input may be waiting for a batch timer. If it hangs
  // instead, that shows after max.poll.interval.ms.
  const bool may_be_batching = sample.missing.uncommitted > 0 ||
                               (!sample.due_lags.empty() && sample.missing.complete_inputs.empty());
  const auto within = sample.missing.due > 0 ? options_.within : Duration{};
  if (!has_all_outputs && !sample.have_all_exited &&
      (may_be_blocked || is_working || may_be_batching))
    return std::max(within, longest_client_timeout);
  return std::max(within, usual_timeouts + sample.poll_interval);
}

}  // namespace logquake::scenario::traffic
