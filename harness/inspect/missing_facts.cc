#include "harness/inspect/missing_facts.h"

#include <algorithm>
#include <charconv>
#include <map>
#include <set>
#include <string_view>
#include <utility>
#include <vector>

#include "harness/inspect/lines_from_the_end.h"
#include "harness/inspect/report_reader.h"
#include "reports/plain_text.h"
#include "reports/story/timeline.h"
#include "sim/base/describe.h"

namespace logquake::scenario {
namespace {

// Chains of causes are told up to some links, where a row of one kind on one node counts as one or
// two. Chosen: more than any report tells.
constexpr int most_links = 48;

/// Reads the beginning of a trace's line without the cost of reading JSON.
class LineHead {
 public:
  explicit LineHead(std::string_view line) : rest_(line) {}

  std::int64_t number(std::string_view key) {
    skip_past(key);
    std::int64_t value = 0;
    std::from_chars(rest_.data(), rest_.data() + rest_.size(), value);
    return value;
  }
  /// With its quotes and escapes.
  std::string_view text(std::string_view key) {
    skip_past(key);
    std::size_t end = 1;
    while (end < rest_.size() && rest_[end] != '"') end += rest_[end] == '\\' ? 2 : 1;
    return rest_.substr(0, end + 1);
  }

 private:
  void skip_past(std::string_view key) {
    const auto at = rest_.find(key);
    rest_.remove_prefix(at == std::string_view::npos ? rest_.size() : at + key.size());
  }
  std::string_view rest_;
};

/// Meets the lines of a trace from the last to the first.
class MissingFacts {
 public:
  MissingFacts(report::RunReport& report, sim::Level least, const std::set<std::string>& needed)
      : report_(report) {
    for (const auto& kind : needed) needed_.insert(json_quoted(kind));
    for (auto level = static_cast<int>(least); level <= static_cast<int>(sim::Level::error);
         ++level)
      levels_.push_back(json_quoted(sim::name_of(static_cast<sim::Level>(level))));
    for (const auto& node : report.nodes) {
      auto& counts = report.activity[node.name];
      counts.assign(report::Timeline::slices, 0);
      counts_of_[json_quoted(report::readable(node.name))] = &counts;
    }
    for (const auto& violation : report.violations) want(violation.facts);
    for (const auto& anomaly : report.anomalies) want(anomaly.facts);
  }

  Status read(std::string_view line) {
    LineHead head(line);
    const sim::EventId id(head.number(R"("id":)"));
    const Instant at(Duration(head.number(R"("at_ns":)")));
    const auto node = head.text(R"(,"node":)");
    if (node.empty()) return {};  // an event of the kernel
    const bool is_needed = needed_.find(head.text(R"(,"kind":)")) != needed_.end();
    const auto level = head.text(R"(,"level":)");
    const auto* known = report::find_fact(report_, id);
    if (known == nullptr && std::find(levels_.begin(), levels_.end(), level) == levels_.end())
      return {};
    if (const auto counts = counts_of_.find(node); counts != counts_of_.end())
      ++(*counts->second)[report::slice_of(report_.simulated, at)];
    follow_until(id);
    const auto wanted = wanted_.find(id);
    if (wanted == wanted_.end() && !is_needed) return {};
    if (known == nullptr) {
      if (auto parsed = parse_trace(line, found_); !parsed) return parsed;
      known = &found_.facts.back();
    }
    if (wanted == wanted_.end()) return {};
    follow(*known, wanted->second);
    wanted_.erase(wanted);
    return {};
  }

  void finish() {
    follow_until(sim::EventId());
    auto& facts = report_.facts;
    const auto middle = std::ssize(facts);
    std::move(found_.facts.rbegin(), found_.facts.rend(), std::back_inserter(facts));
    std::inplace_merge(facts.begin(), facts.begin() + middle, facts.end(),
                       [](const auto& one, const auto& other) { return one.id < other.id; });
    report_.facts_left_out -= std::ssize(found_.facts);
  }

 private:
  /// By kind and node of what a fact led to: how many links the chain may still have.
  using Links = std::map<std::pair<std::string, std::string>, int>;

  void want(const std::vector<sim::EventId>& cited) {
    for (const auto id : cited) wanted_[id][{}] = most_links;
  }

  void follow(const sim::RecordedFact& fact, const Links& led_to) {
    int left = 0;
    for (const auto& [follower, links] : led_to) {
      const bool is_alike = follower.first == fact.kind && follower.second == fact.node;
      left = std::max(left, is_alike ? links : links - 1);
    }
    if (left == 0 || fact.cause == sim::EventId() || fact.cause >= fact.id) return;
    auto& links = wanted_[fact.cause][{fact.kind, fact.node}];
    links = std::max(links, left);
  }

  /// Of what is wanted beyond `id`, the report has it or nobody.
  void follow_until(sim::EventId id) {
    while (!wanted_.empty() && wanted_.rbegin()->first > id) {
      const auto wanted = std::prev(wanted_.end());
      const auto links = std::move(wanted->second);
      const auto* fact = report::find_fact(report_, wanted->first);
      wanted_.erase(wanted);
      if (fact != nullptr) follow(*fact, links);
    }
  }

  report::RunReport& report_;
  std::vector<std::string> levels_;            // of what was kept
  std::set<std::string, std::less<>> needed_;  // kinds of which none may be missing
  std::map<std::string, std::vector<std::int64_t>*, std::less<>> counts_of_;
  std::map<sim::EventId, Links> wanted_;
  report::RunReport found_;  // its facts descend
};

}  // namespace

Status read_missing_facts(const std::string& trace, sim::Level least, report::RunReport& report,
                          const std::set<std::string>& needed) {
  if (report.facts_left_out == 0) return {};
  MissingFacts missing(report, least, needed);
  LinesFromTheEnd lines(trace);
  while (const auto line = lines.next()) {
    if (auto read = missing.read(*line); !read) return read;
  }
  missing.finish();
  return {};
}

}  // namespace logquake::scenario
