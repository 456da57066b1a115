#include "reports/judge/harm_explanation.h"

#include <algorithm>
#include <map>
#include <span>

#include "reports/clause_name.h"
#include "reports/judge/causes.h"
#include "reports/judge/main_harms.h"
#include "reports/outcome.h"
#include "reports/plain_text.h"
#include "sim/base/ascii.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::report {
namespace {

std::string title_of(const MainHarm& harm) {
  if (harm.kind == HarmKind::violation) return "broken invariant";
  if (harm.kind == HarmKind::outage) return "outage";
  if (harm.findings.empty()) return std::string(name_of(harm.kind));
  const auto& first = harm.findings.front();
  std::string title(report::title_of(first.harm));
  std::ranges::replace(title, '-', ' ');
  return first.is_internal() ? title + " in internal topics" : title;
}

/// The number in the table of flows, which also counts the items that have other causes.
std::int64_t count_in_flow(const Finding& finding) {
  const auto& flow = *finding.flow;
  const auto column = finding.harm == Harm::loss         ? flow.lost
                      : finding.harm == Harm::duplicates ? flow.duplicated
                      : finding.harm == Harm::divergence ? flow.stale
                      : finding.is_pending()             ? flow.pending
                                                         : 0;
  return std::max(column, finding.count);
}

std::string flow_sentence(const Finding& finding) {
  const auto& flow = *finding.flow;
  const auto count = count_in_flow(finding);
  const bool is_one = count == 1;
  const auto amount = format("{} of {}", grouped(count), counted(flow.total, flow.unit));
  if (finding.is_pending())
    return format("{} did not get from {} to {}.", amount, flow.from, flow.to);
  if (finding.harm == Harm::divergence)
    return format("{} from {} {} stale or wrong in {}.", amount, flow.from, is_one ? "is" : "are",
                  flow.to);
  const auto* state = finding.harm == Harm::loss         ? "lost"
                      : finding.harm == Harm::duplicates ? "duplicated"
                                                         : "reordered";
  return format("{} {} {} between {} and {}.", amount, is_one ? "was" : "were", state, flow.from,
                flow.to);
}

/// Whether the checker has given the reason, and not only its catalogue.
bool has_own_reason(const Anomaly& anomaly) {
  return !anomaly.why.empty() && anomaly.message.ends_with(": " + anomaly.why);
}

std::string what_of(const Finding& finding) {
  if (finding.flow != nullptr) return flow_sentence(finding);
  const auto& anomaly = *finding.anomaly;
  auto text = anomaly.message;
  if (has_own_reason(anomaly)) text.resize(text.size() - anomaly.why.size() - 2);
  if (anomaly.count > 1 && anomaly.unit.empty())
    text += format(" ({})", counted(anomaly.count, anomaly.item.empty() ? "time" : anomaly.item));
  return as_sentence(root_cause_line(text));
}

/// " In addition: 8 rows and 2 stalls (sync_binlog=0)."
std::string rest_of(std::span<const Finding> rest, const Flow* named,
                    const std::string& known_cause) {
  HarmTotal total;
  for (const auto& each : rest) {
    const bool is_counted = named != nullptr && each.flow == named && each.harm != Harm::reordering;
    if (each.unit == uncounted_unit || is_counted) continue;
    total.counts[each.unit] += each.count;
    if (is_traced(each) && each.allowed_by != known_cause &&
        !contains(total.allowed_by, each.allowed_by))
      total.allowed_by.push_back(each.allowed_by);
  }
  return total.counts.empty() ? "" : format(" In addition: {}.", amount_text(total));
}

/// What the run's own events say; empty if they only describe the harm.
std::string traced_why(const Finding& finding) {
  const auto* anomaly = finding.anomaly;
  auto why = anomaly == nullptr                               ? finding.why
             : is_traced(finding) || has_own_reason(*anomaly) ? anomaly->why
                                                              : "";
  why = root_cause_line(why);
  if (why.ends_with('.')) why.pop_back();
  if (is_traced(finding) && why.find(finding.allowed_by) == std::string::npos)
    why = why.empty() ? finding.allowed_by : format("{} ({})", why, finding.allowed_by);
  if (finding.flow != nullptr && !why.empty() && finding.count < count_in_flow(finding))
    why = format("for {} of them: {}", grouped(finding.count), why);
  return as_sentence(why);
}

/// " The others: mode=incrementing.", for the further items of the first finding's flow.
std::string other_causes(const std::vector<Finding>& findings) {
  const auto& first = findings.front();
  std::vector<std::string> causes;
  for (const auto& each : findings) {
    if (first.flow != nullptr && each.flow == first.flow && is_traced(each) &&
        each.allowed_by != first.allowed_by && !contains(causes, each.allowed_by))
      causes.push_back(each.allowed_by);
  }
  return causes.empty() ? "" : format(" The others: {}.", joined(causes, "; "));
}

void explain_dead_link(const MainHarm& harm, HarmExplanation& told) {
  const auto& link = *harm.dead_link;
  const auto* state = link.state == LinkState::failed     ? "has stopped"
                      : link.state == LinkState::retrying ? "keeps failing"
                                                          : "is stuck";
  told.what = as_sentence(format("{} {}", link.link, state));
  const auto pending = std::ranges::find_if(harm.findings, [](const Finding& each) {
    return each.is_pending() &&
           each.flow->kind != PipelineStage::commit;  // those wait for their own server
  });
  const auto* named = pending == harm.findings.end() ? nullptr : pending->flow;
  if (named != nullptr) told.what += " " + flow_sentence(*pending);
  told.what += rest_of(harm.findings, named, link.allowed_by);
  told.why = as_sentence(root_cause_line(link.error));
  if (!link.allowed_by.empty()) told.why += format(" The cause is {}.", link.allowed_by);
}

void explain_violation(const Violation& violation, const ClauseTexts& clauses, bool has_other_harm,
                       HarmExplanation& told) {
  told.what = as_sentence(violation.message);
  const auto* clause = find_clause(clauses, rule_of(violation.clause));
  told.why = clause != nullptr && !clause->sentence.empty()
                 ? format("This breaks the rule {}: {}", clause->name, clause->sentence)
                 : format("The checker {} does not allow this.", violation.checker);
  if (has_other_harm) told.why += " The harm below may be its cause.";
}

void add_experiments(const RunReport& report, const MainHarm& harm, HarmExplanation& told) {
  const auto tested = std::ranges::find(report.experiments, harm.kind, &Diagnosis::harm);
  const bool is_known = harm.dead_link != nullptr ? !harm.dead_link->allowed_by.empty()
                                                  : is_traced(harm.findings.front());
  std::string more;
  if (tested != report.experiments.end() && tested->evidence == CauseEvidence::tested) {
    more = format("Tested in {}: {}", counted(tested->runs, "run"), tested->cause);
  } else if (!is_known && tested != report.experiments.end()) {
    more = format("The cause is still unknown after {}: {}", counted(tested->runs, "run"),
                  tested->cause);
  } else if (!is_known) {
    more = "No experiment has tested the cause.";
  }
  if (!more.empty()) told.why += (told.why.empty() ? "" : " ") + more;
}

/// A node or a link may be named like a word: "mariadb lost the tail of its binary log".
void keep_name(const RunReport& report, std::string& sentence) {
  const auto first = lower_case(sentence.substr(0, sentence.find(' ')));
  const auto is_its_name = [&first](const LinkStatus& each) {
    return each.link.ends_with(" " + first) && !each.link.starts_with(first + " ");
  };
  if (std::ranges::count(report.nodes, first, &NodeOfRun::name) > 0 ||
      std::ranges::any_of(report.links, is_its_name))
    sentence.replace(0, first.size(), first);
}

std::string violated_reason(const RunReport& report) {
  const auto harms = main_harms(report);
  if (harms.empty() || harms.front().violation == nullptr) return report.stop;
  const auto& first = harms.front();
  if (first.violation->allow)
    return first.kind == HarmKind::outage ? "data never arrives"
           : first.kind == HarmKind::loss ? "data was lost"
                                          : "a copy differs from its source";
  if (first.violation->forbidden)
    return format("this scenario forbids {}",
                  first.kind == HarmKind::outage ? "outages" : title_of(first));
  if (first.dead_link != nullptr) return "the pipeline does not recover by itself";
  return format("the checker {} fails", first.violation->checker);
}

}  // namespace

std::string as_sentence(std::string text) {
  if (text.empty()) return text;
  const auto first_word = std::string_view(text).substr(0, text.find(' '));
  const auto is_letter = [](char each) { return each >= 'a' && each <= 'z'; };
  if (!first_word.empty() && std::ranges::all_of(first_word, is_letter))
    text.front() = static_cast<char>(text.front() - 'a' + 'A');
  return text.ends_with('.') ? text : text + '.';
}

std::vector<HarmExplanation> explanations_of(const RunReport& report, const ClauseTexts& clauses) {
  std::vector<HarmExplanation> all;
  const auto harms = main_harms(report);
  for (const auto& harm : harms) {
    auto& told = all.emplace_back(HarmExplanation{harm.kind, title_of(harm)});
    told.title.replace(0, 1, upper_case(told.title.substr(0, 1)));
    if (const auto action = report.actions.find(harm.kind); action != report.actions.end())
      told.action = action->second;
    if (harm.dead_link != nullptr) {
      explain_dead_link(harm, told);
    } else if (!harm.findings.empty()) {
      const auto& first = harm.findings.front();
      told.what = what_of(first) +
                  rest_of(std::span(harm.findings).subspan(1), first.flow, first.allowed_by);
      told.why = traced_why(first) + other_causes(harm.findings);
    } else {
      explain_violation(*harm.violation, clauses, &harm != &harms.back(), told);
      continue;
    }
    add_experiments(report, harm, told);
    if (report.attacks_first_start) told.why += " The faults of this run attack the first start.";
    keep_name(report, told.what);
    keep_name(report, told.why);
  }
  return all;
}

VerdictLine verdict_line(const RunReport& report) {
  const auto word = upper_case(name_of(report.verdict));
  if (report.verdict == Verdict::violated) return {word, violated_reason(report)};
  if (report.verdict != Verdict::passed)
    return {word, report.doubts.empty() ? report.stop : report.doubts.front()};
  const auto outcome = outcome_of(report);
  if (outcome.empty()) return {word, ""};
  const bool has_dead_link = std::ranges::any_of(report.links, &LinkStatus::is_dead);
  const auto harm = has_dead_link ? Harm::outage : outcome.front().harm;
  const auto* because = has_dead_link ? "the scenario has allow-dead-links"
                        : outcome.front().by_program > 0
                            ? "nothing forbids this bug of your program"
                            : "this configuration allows it";
  return {harm == Harm::outage ? "OUTAGE" : upper_case(report::title_of(harm)),
          format("PASSED, because {}; --forbid {} fails on it", because, name_of(harm))};
}

}  // namespace logquake::report
