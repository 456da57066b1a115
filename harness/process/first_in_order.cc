#include "harness/process/first_in_order.h"

#include <algorithm>
#include <set>
#include <utility>

namespace logquake::scenario {
namespace {

class OrderedSearch {
 public:
  explicit OrderedSearch(const Candidates& candidates) : candidates_(candidates) {}

  std::optional<std::uint64_t> begin_next() {
    const auto number = is_exhausted_ ? std::nullopt : candidates_.next();
    is_exhausted_ = !number || *number > last_needed_;
    if (is_exhausted_) return std::nullopt;
    under_way_.insert(*number);
    last_begun_ = *number;
    return number;
  }
  void judge(std::uint64_t number, bool is_accepted) {
    under_way_.erase(number);
    if (!is_accepted || number >= accepted_.value_or(UINT64_MAX)) return;
    accepted_ = number;
    last_needed_ = number + (candidates_.together - 1 - number % candidates_.together);
  }
  /// Whether nothing more can change what was accepted first.
  bool is_over() const {
    const bool all_begun = is_exhausted_ || (accepted_ && last_begun_ >= last_needed_);
    return all_begun && (under_way_.empty() || *under_way_.begin() > last_needed_);
  }
  FirstAccepted end() {
    // The last result may have come before anybody asked for more.
    if (!accepted_ && under_way_.empty() && !is_exhausted_) is_exhausted_ = !candidates_.next();
    return {accepted_, is_over()};
  }

 private:
  const Candidates& candidates_;
  std::set<std::uint64_t> under_way_;
  std::optional<std::uint64_t> accepted_;   // the first so far
  std::uint64_t last_needed_ = UINT64_MAX;  // beyond it nothing counts
  std::uint64_t last_begun_ = 0;
  bool is_exhausted_ = false;
};

}  // namespace

FirstAccepted first_in_order(WorkerPool& pool, const Candidates& candidates,
                             const std::function<bool(std::uint64_t, WorkResult)>& accepts,
                             const std::function<bool()>& goes_on) {
  OrderedSearch search(candidates);
  pool.run([&search] { return search.begin_next(); },
           [&](std::uint64_t number, WorkResult result) {
             const bool is_accepted = accepts(number, std::move(result));
             search.judge(number, is_accepted);
           },
           [&] { return goes_on() && !search.is_over(); });
  return search.end();
}

}  // namespace logquake::scenario
