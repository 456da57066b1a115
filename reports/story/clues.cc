#include "reports/story/clues.h"

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "reports/account_text.h"
#include "reports/story/field_values.h"
#include "sim/base/format.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::report {
namespace {

using Clues = std::vector<std::string>;

Clues power_loss_clues(const RunReport& report, Instant until) {
  Clues lines;
  for (auto fact = report.facts.rbegin(); fact != report.facts.rend(); ++fact) {
    if (fact->at <= until && fact->kind == sim::NodeLostPower::kind &&
        fact->sentence.find(sim::NodeLostPower::files_follow) != std::string::npos)
      lines.push_back(format("At {}, {}", logquake::to_text(fact->at), fact->sentence));
  }
  return lines;
}

Clues repetition_clues(const RunReport& report, Instant until) {
  Clues lines;
  for (const auto& trouble : account_of(report).troubles) {
    if (Instant(Duration(trouble.first.at_ns)) <= until) lines.push_back(trouble_line(trouble));
  }
  return lines;
}

/// The tasks or partitions that an event hands to its node, or takes from it.
std::vector<std::string> work_named_by(const sim::RecordedFact& fact) {
  const auto field = [&fact](std::string_view name) {
    return value_at(fact.fields_json, name).value_or("");
  };
  if (fact.kind.starts_with("connect.task-"))
    return {format("Task {}-{}", field("connector"), field("task"))};
  if (fact.kind.starts_with("streams.task-"))
    return {format("Task {} of {}", field("task"), field("application"))};
  std::vector<std::string> work;
  if (!fact.kind.starts_with("client.partitions-")) return work;
  const auto partitions = field("partitions");
  for (const auto partition : list_elements(partitions))
    work.push_back(
        format("Partition {} of group {}", FieldValue{{}, partition}.text(), field("group")));
  return work;
}

Clues ownership_clues(const RunReport& report, Instant until) {
  struct Work {
    std::set<std::string> owners;
    const sim::RecordedFact* released = nullptr;
  };
  std::map<std::string, Work> all;
  for (const auto& fact : report.facts) {
    if (fact.at > until) break;
    const auto release = [&fact](Work& work) {
      if (work.owners.erase(fact.node) > 0) work.released = &fact;
    };
    if (fact.kind.starts_with("node.") && fact.state == "down") {
      for (auto& [name, work] : all) release(work);
    }
    for (const auto& name : work_named_by(fact)) {
      if (fact.kind.ends_with("started") || fact.kind.ends_with("assigned")) {
        all[name].owners.insert(fact.node);
      } else {
        release(all[name]);
      }
    }
  }
  constexpr Duration handover = 5s;  // chosen: longer than a rebalance without faults
  Clues lines;
  for (const auto& [name, work] : all) {
    if (!work.owners.empty() || work.released == nullptr || until - work.released->at < handover)
      continue;
    const auto& why = work.released->sentence;
    lines.push_back(format("{} has had no owner since {}: {}", name,
                           logquake::to_text(work.released->at), why.substr(0, why.find('\n'))));
  }
  return lines;
}

}  // namespace

std::vector<std::string> clues_of(const RunReport& report, Instant until) {
  constexpr std::size_t most = 4;  // of each kind
  Clues pending;
  for (const auto& line : report.pending) pending.push_back("Still pending: " + line);
  Clues all;
  for (const auto& lines : {power_loss_clues(report, until), repetition_clues(report, until),
                            ownership_clues(report, until), pending}) {
    for (std::size_t at = 0; at < std::min(most, lines.size()); ++at) all.push_back(lines[at]);
    if (lines.size() > most) all.back() += format(" (and {} more like this)", lines.size() - most);
  }
  return all;
}

}  // namespace logquake::report
