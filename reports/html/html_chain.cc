#include "reports/html/html_chain.h"

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <set>
#include <string_view>
#include <vector>

#include "reports/locales/html_phrase.h"
#include "reports/plain_text.h"
#include "reports/story/way_story.h"
#include "sim/base/format.h"
#include "sim/base/phrase.h"

namespace logquake::report {
namespace {

constexpr std::size_t most_links = 24;    // chosen: what a person reads
constexpr std::size_t most_proofs = 200;  // result.json has them all

Duration rounded(Duration duration) {
  return duration >= 1ms ? std::chrono::floor<std::chrono::milliseconds>(duration)
                         : std::chrono::floor<std::chrono::microseconds>(duration);
}

struct Link {
  const sim::RecordedFact* fact;
  std::int64_t skipped = 0;
  Phrase why{};  // it came so late: "waits for broker-3, down from 20.718s to 62.600s"
};

/// The way of the thing that the facts deal with, or the causes of the last of them.
std::vector<Link> links_to(const RunReport& report, const std::vector<sim::EventId>& facts) {
  std::vector<Link> links;
  for (const auto& stop : WayTeller(report).stops_to(facts, most_links))
    links.push_back({stop.fact, stop.skipped, stop.wait ? stop.wait->why : Phrase()});
  if (links.size() > 1) return links;
  links.clear();
  if (const auto* proof = last_kept(report, facts)) {
    for (const auto& cause : causes_of(report, proof->id, most_links))
      links.push_back({cause.fact, cause.skipped});
  }
  return links;
}

class Chain {
 public:
  Chain(const RunReport& report, const Violation& violation,
        const std::function<std::string(sim::EventId)>& mark_of)
      : report_(report),
        violation_(violation),
        mark_of_(mark_of),
        links_(links_to(report, violation.facts)),
        proofs_(violation.facts.begin(), violation.facts.end()) {
    for (const auto& fault : report.faults) faults_.insert(fault.fact);
  }

  std::string write() const {
    if (links_.empty()) return {};
    std::string text = format("<p class=\"soft\">{}</p>\n<ol class=\"chain\">\n",
                              html_phrase(Phrase("The events that led to it:")));
    const sim::RecordedFact* before = nullptr;
    for (std::size_t at = 0; at < links_.size();) {
      const auto next = end_of_alike(at);
      text += link(links_[at], before,
                   more_by(static_cast<std::int64_t>(next - at) - 1, links_[next - 1].fact->at));
      before = links_[next - 1].fact;
      at = next;
    }
    return text + "</ol>\n" + other_proofs();
  }

 private:
  bool is_marked(const sim::RecordedFact& fact) const {
    return proofs_.contains(fact.id) || &fact == links_.back().fact;
  }

  /// Where the links end that say the same as this one, of others or a little later.
  std::size_t end_of_alike(std::size_t at) const {
    const auto& first = *links_[at].fact;
    auto next = at + 1;
    if (is_marked(first)) return next;
    for (; next < links_.size() && links_[next].skipped == 0 && links_[next].why.empty(); ++next) {
      const auto& fact = *links_[next].fact;
      if (is_marked(fact) || fact.kind != first.kind ||
          without_numbers(fact.sentence) != without_numbers(first.sentence))
        break;
    }
    return next;
  }

  std::string link(const Link& one, const sim::RecordedFact* before,
                   const std::string& more) const {
    const auto& fact = *one.fact;
    std::string text;
    if (one.skipped > 0)
      text += format("<li class=\"step soft\">{}</li>\n",
                     html_phrase(Phrase("…{} like it", counted(one.skipped, "step"))));
    if (!one.why.empty())
      text +=
          format("<li class=\"fault\"><span class=\"said\">{}</span></li>\n", html_phrase(one.why));
    const auto passed = before ? rounded(fact.at - before->at) : Duration::zero();
    const auto later =
        passed > Duration::zero() ? html_phrase(Phrase(", {} later", passed)) : std::string();
    const std::string_view role = is_marked(fact)             ? "end"
                                  : faults_.contains(fact.id) ? "fault"
                                                              : "step";
    return text +
           format(
               R"(<li class="{}"{}><span class="soft">{}{} · {} · <code>{}</code></span><span class="said">{}{}</span></li>)",
               role, mark_of_(fact.id), seconds_text(fact.at), later,
               fact.node.empty() ? html_phrase(Phrase("simulator")) : html_escaped(fact.node),
               html_escaped(fact.kind), html_escaped(said(fact)), more) +
           "\n";
  }

  /// What proves it besides the chain.
  std::string other_proofs() const {
    std::string items;
    std::size_t count = 0;
    for (const auto id : violation_.facts) {
      const auto* fact = find_fact(report_, id);
      const bool is_told = std::any_of(links_.begin(), links_.end(),
                                       [fact](const Link& one) { return one.fact == fact; });
      if (fact == nullptr || is_told || count++ >= most_proofs) continue;
      items += format("<li{}>{} <b>{}</b> {}</li>\n", mark_of_(id), seconds_text(fact->at),
                      html_escaped(fact->node), html_escaped(said(*fact)));
    }
    if (items.empty()) return {};
    return format("<p class=\"soft\">{}</p>\n<ul>\n{}</ul>\n",
                  html_phrase(Phrase("More evidence:")), items);
  }

  const RunReport& report_;
  const Violation& violation_;
  const std::function<std::string(sim::EventId)>& mark_of_;
  std::vector<Link> links_;
  std::set<sim::EventId> proofs_;
  std::set<sim::EventId> faults_;
};

}  // namespace

std::string chain_section(const RunReport& report, const Violation& violation,
                          const std::function<std::string(sim::EventId)>& mark_of) {
  return Chain(report, violation, mark_of).write();
}

std::string more_by(std::int64_t count, Instant until) {
  if (count == 0) return {};
  return html_remark(Phrase("…and {} more by {}", grouped(count), seconds_text(until)));
}

}  // namespace logquake::report
