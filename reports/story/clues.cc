#include "reports/story/clues.h"

#include <algorithm>
#include <array>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "reports/plain_text.h"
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

/// Replies are titled with their error: "orders-0, NOT_LEADER_OR_FOLLOWER", "ERROR 1205: ...".
bool is_error_reply(const sim::RecordedMessage& message) {
  if (message.answers == sim::EventId()) return false;
  const auto word = std::string_view(message.text).substr(message.text.rfind(' ') + 1);
  constexpr std::size_t shortest = 7;  // leaves out OK, and NONODE, which is an ordinary answer
  return message.text.starts_with("ERROR ") ||
         (word.size() >= shortest &&
          word.find_first_not_of("ABCDEFGHIJKLMNOPQRSTUVWXYZ_") == word.npos);
}

bool is_failure_kind(std::string_view kind) {
  constexpr std::array endings{"refused",     "failed",      "retried",
                               "unreachable", "interrupted", "exited"};
  return std::ranges::any_of(endings,
                             [kind](const char* ending) { return kind.ends_with(ending); });
}

Clues repetition_clues(const RunReport& report, Instant until) {
  struct Series {
    std::string text;
    Instant first;
    Instant last;
    std::int64_t count = 0;
  };
  // Retries are routine while a cluster starts.
  const auto load = std::ranges::find(report.facts, "run.phase-began", &sim::RecordedFact::kind);
  const auto since = load == report.facts.end() ? Instant() : load->at;
  std::map<std::string, Series> alike;
  const auto add = [&](Instant at, const std::string& who, const std::string& what) {
    if (at < since || at > until) return;
    auto& series = alike[who + without_numbers(what)];
    series = {format("{}: {}", who, what.substr(0, what.find('\n'))),
              series.count == 0 ? at : series.first, at, series.count + 1};
  };
  for (const auto& fact : report.facts) {
    if (is_failure_kind(fact.kind)) add(fact.at, fact.node, fact.sentence);
  }
  for (const auto& message : report.messages) {
    if (is_error_reply(message))
      add(message.at, format("{} refuses {} from {}", message.from, message.name, message.to),
          message.text);
  }
  constexpr std::int64_t often = 5;  // chosen: a failover takes fewer retries
  std::vector<Series> found;
  for (const auto& [shape, series] : alike) {
    if (series.count >= often) found.push_back(series);
  }
  std::ranges::stable_sort(found, {}, [](const Series& each) { return each.first - each.last; });
  Clues lines;
  for (const auto& each : found)
    lines.push_back(format("{} times from {} to {}, {}", each.count, logquake::to_text(each.first),
                           logquake::to_text(each.last), each.text));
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
