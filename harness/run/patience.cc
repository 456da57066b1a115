#include "harness/run/patience.h"

#include <algorithm>
#include <utility>

#include "harness/scenario/stored_defaults.h"
#include "reports/plain_text.h"
#include "sim/base/format.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {

Patience::Patience(const Scenario& scenario, const World& world, Instant healed, bool had_faults)
    : world_(world),
      had_faults_(had_faults),
      awaits_links_(!has_former_defaults(scenario.document)),
      settle_(scenario.settle),
      given_(scenario.settle),
      healed_(healed),
      timeout_(scenario.has_own_settle ? std::nullopt : scenario.setup->longest_timeout()) {}

void Patience::note_stalls(Instant now) {
  constexpr Duration interval = 10s;  // chosen: short against the timeouts of Kafka
  if (now < sampled_ + interval) return;
  sampled_ = now;
  auto before = std::exchange(pending_since_, {});
  for (const auto& each : world_.pending()) {
    const auto since = pending_since_[each.line] = before.try_emplace(each.line, now).first->second;
    const PendingStall stall{each.line, each.clause, now - since, since};
    const auto longest = std::ranges::find(stalls_, each.clause, &PendingStall::clause);
    if (longest == stalls_.end()) {
      stalls_.push_back(stall);
    } else if (stall.length > longest->length) {
      *longest = stall;
    }
  }
}

void Patience::glance(Instant now) {
  note_stalls(now);
  // A look reads every log, and most runs have converged before the first.
  if (has_looked_ || now < healed_ + settle_ / 4) return;
  has_looked_ = true;
  has_backlog_shrunk();
}

std::optional<Duration> Patience::more_time(const std::vector<Pending>& pending) {
  constexpr int most_rounds = 20;  // chosen: a backlog of 20 minutes, by default
  if (has_backlog_shrunk() && (pending.empty() || first_open(pending) != nullptr)) {
    is_still_catching_up_ = ++rounds_ > most_rounds;
    if (is_still_catching_up_) return std::nullopt;
    given_ += settle_;
    return settle_;
  }
  if (!timeout_ || stalled_) return std::nullopt;
  if (pending.empty()) {
    stalled_ = stalled_sink();
  } else if (const auto* open = first_open(pending)) {
    stalled_ = *open;
  }
  if (!stalled_) return std::nullopt;
  given_ += timeout_->length;
  return timeout_->length;
}

void Patience::report_slow_recovery(Instant now, Findings& findings) const {
  if (!stalled_ || !timeout_ || (stalled_->kind == "sink backlog" && stalled_sink())) return;
  findings.breach({stalled_->clause, report::Harm::outage,
                   Phrase("recovery took {} after healing: {}", report::rounded_text(now - healed_),
                          stalled_->line)},
                  {timeout_->excuse,
                   Phrase("{} can make a client wait for {}", timeout_->setting,
                          report::rounded_text(timeout_->length)),
                   {},
                   Phrase("a wait for {}", timeout_->setting)});
}

std::optional<Pending> Patience::stalled_sink() const {
  if (!had_faults_) return std::nullopt;
  for (const auto& flow : world_.flows(false)) {
    if (flow.pending == 0 ||
        (flow.kind != report::PipelineStage::copy && flow.kind != report::PipelineStage::sink))
      continue;
    return Pending{
        Phrase("{} is {} behind {}", flow.to, report::counted(flow.pending, flow.unit), flow.from),
        "C-INV-63",
        {},
        "sink backlog"};
  }
  if (!awaits_links_) return std::nullopt;
  // No flow shows the lag of a sink whose remaining records only repeat earlier ones.
  for (const auto& link : world_.links()) {
    if (link.has_backlog && link.state == report::LinkState::waiting)
      return Pending{link.error, "C-INV-63", {}, "sink backlog"};
  }
  return std::nullopt;
}

bool Patience::has_backlog_shrunk() {
  bool has_shrunk = false;
  for (const auto& flow : world_.flows(false)) {
    if (!flow.not_checked.empty()) continue;
    auto& least = least_.try_emplace(flow.from + '\n' + flow.to, flow.pending).first->second;
    has_shrunk = has_shrunk || flow.pending < least;
    least = std::min(least, flow.pending);
  }
  return has_shrunk;
}

const Pending* Patience::first_open(const std::vector<Pending>& pending) const {
  const auto dead_ends = world_.dead_ends();
  for (const auto& each : pending) {
    const auto is_final = [&each](const DeadEnd& one) {
      return one.explains(each) && !one.is_only_late;
    };
    if (std::ranges::none_of(dead_ends, is_final)) return &each;
  }
  return nullptr;
}

std::string lag_lines(const std::vector<report::Flow>& flows) {
  std::string lines;
  for (const auto& flow : flows) {
    if (flow.pending == 0) continue;
    lines += format("lag of {} behind {}: {} of {}\n", flow.to, flow.from,
                    report::grouped(flow.pending), report::counted(flow.total, flow.unit));
  }
  return lines;
}

}  // namespace logquake::scenario
