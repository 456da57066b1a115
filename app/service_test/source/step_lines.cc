#include "app/service_test/source/step_lines.h"

#include <algorithm>
#include <deque>
#include <span>

namespace logquake::scenario::service_test {
namespace {

using SiteKind = effects::CallSite::Kind;
using StepKind = effects::Step::Kind;
using Sites = std::span<const OwnSite>;

/// The sites that were printed before the step's request left. Later ones may have the same time.
Sites sites_before(const effects::Step& step, Sites sites) {
  return sites.first(static_cast<std::size_t>(
      std::ranges::find_if(sites,
                           [&step](const OwnSite& each) {
                             return each.at > step.at ||
                                    (each.at == step.at && each.kind == SiteKind::bytes);
                           }) -
      sites.begin()));
}

bool has_line(const OwnSite& site) {
  return !site.source.file.empty() && site.kind != SiteKind::subscribe;
}

/// Hands out the sites of one kind in their order, because a library does that work later.
class Backlog {
 public:
  explicit Backlog(SiteKind kind) : kind_(kind) {}

  /// Newer sites replace older ones that no step has taken: those went into one batch.
  SourceLine take(Sites before) {
    std::deque<SourceLine> newer;
    for (; seen_ < before.size(); ++seen_) {
      const auto& site = before[seen_];
      if (site.kind == kind_ && std::ranges::count(newer, site.source) == 0)
        newer.push_back(site.source);
    }
    if (!newer.empty()) waiting_ = newer;
    if (waiting_.empty()) return {};
    auto first = waiting_.front();
    // One transaction flushes all entities.
    waiting_.erase(waiting_.begin(),
                   kind_ == SiteKind::store ? waiting_.end() : waiting_.begin() + 1);
    return first;
  }

 private:
  SiteKind kind_;
  std::size_t seen_ = 0;
  std::deque<SourceLine> waiting_;
};

}  // namespace

std::vector<SourceLine> lines_of_steps(const std::vector<effects::Step>& steps,
                                       const std::vector<OwnSite>& sites) {
  Backlog sends(SiteKind::send);
  Backlog commits(SiteKind::commit);
  Backlog stores(SiteKind::store);
  std::vector<SourceLine> lines;
  for (const auto& step : steps) {
    const auto before = sites_before(step, sites);
    if (step.kind == StepKind::fetch) {
      const auto subscription = std::ranges::find(before, SiteKind::subscribe, &OwnSite::kind);
      lines.push_back(subscription == before.end() ? SourceLine() : subscription->source);
      continue;
    }
    const bool is_commit = step.kind == StepKind::commit || step.kind == StepKind::end_transaction;
    auto line = step.kind == StepKind::produce ? sends.take(before)
                : step.kind == StepKind::sql   ? stores.take(before)
                : is_commit                    ? commits.take(before)
                                               : SourceLine();
    const auto last = std::find_if(before.rbegin(), before.rend(), has_line);
    const auto next = std::find_if(sites.begin() + std::ssize(before), sites.end(), has_line);
    // Auto-commit runs seconds later, while the program polls.
    if (line.file.empty() && is_commit && !lines.empty()) line = lines.back();
    if (line.file.empty() && last != before.rend()) line = last->source;
    if (line.file.empty() && next != sites.end()) line = next->source;
    lines.push_back(line);
  }
  return lines;
}

}  // namespace logquake::scenario::service_test
