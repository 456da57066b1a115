#include "reports/judge/harm_explanation.h"

#include <algorithm>
#include <map>
#include <span>

#include "reports/account_text.h"
#include "reports/clause_name.h"
#include "reports/judge/causes.h"
#include "reports/judge/main_harms.h"
#include "reports/outcome.h"
#include "reports/plain_text.h"
#include "reports/stored_names.h"
#include "sim/base/ascii.h"
#include "sim/base/contains.h"
#include "sim/base/phrase.h"
#include "sim/base/text.h"

namespace logquake::report {
namespace {

Phrase capitalised(const Phrase& phrase) {
  return phrase.spelt(upper_case(phrase.text().substr(0, 1)) + phrase.text().substr(1));
}

Phrase title_of(const MainHarm& harm) {
  if (harm.kind == HarmKind::violation) return Phrase("broken invariant");
  if (harm.kind == HarmKind::outage) return Phrase("outage");
  if (harm.findings.empty()) return Phrase::translatable(name_of(harm.kind));
  const auto& first = harm.findings.front();
  std::string words = report::title_of(first.harm);
  std::ranges::replace(words, '-', ' ');
  const auto title = report::title_of(first.harm).spelt(words);
  return first.is_internal() ? Phrase("{} in internal topics", title) : title;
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

Phrase flow_sentence(const Finding& finding) {
  const auto& flow = *finding.flow;
  const auto count = count_in_flow(finding);
  const bool is_one = count == 1;
  const auto amount = Phrase("{} of {}", grouped(count), counted(flow.total, flow.unit));
  if (finding.is_pending())
    return Phrase("{} did not get from {} to {}.", amount, flow.from, flow.to);
  if (finding.harm == Harm::divergence)
    return Phrase("{} from {} {} stale or wrong in {}.", amount, flow.from, is_one ? "is" : "are",
                  flow.to);
  const auto* verb = is_one ? "was" : "were";
  if (finding.harm == Harm::loss)
    return Phrase("{} {} lost between {} and {}.", amount, verb, flow.from, flow.to);
  if (finding.harm == Harm::duplicates)
    return Phrase("{} {} duplicated between {} and {}.", amount, verb, flow.from, flow.to);
  return Phrase("{} {} reordered between {} and {}.", amount, verb, flow.from, flow.to);
}

/// Whether the checker has given the reason, and not only its catalogue.
bool has_own_reason(const Anomaly& anomaly) {
  return !anomaly.why.empty() && anomaly.message.text().ends_with(": " + anomaly.why.text());
}

Phrase message_without_reason(const Anomaly& anomaly) {
  const auto& text = anomaly.message.text();
  const auto start = text.substr(0, text.size() - anomaly.why.text().size() - 2);
  const auto parts = anomaly.message.arguments();
  return !parts.empty() && parts.front() == start ? parts.front() : Phrase(start);
}

Phrase what_of(const Finding& finding) {
  if (finding.flow != nullptr) return flow_sentence(finding);
  const auto& anomaly = *finding.anomaly;
  auto text = has_own_reason(anomaly) ? message_without_reason(anomaly) : anomaly.message;
  if (anomaly.count > 1 && anomaly.unit.empty())
    text += Phrase(" ({})", counted(anomaly.count, anomaly.item.empty() ? "time" : anomaly.item));
  return as_sentence(root_cause_line(text));
}

/// " In addition: 8 rows and 2 stalls (sync_binlog=0)."
Phrase rest_of(std::span<const Finding> rest, const Flow* named, const std::string& known_cause) {
  HarmTotal total;
  for (const auto& each : rest) {
    const bool is_counted = named != nullptr && each.flow == named && each.harm != Harm::reordering;
    if (each.unit == uncounted_unit || is_counted) continue;
    total.counts[each.unit] += each.count;
    if (is_traced(each) && each.allowed_by != known_cause &&
        !contains(total.allowed_by, each.allowed_by))
      total.allowed_by.push_back(each.allowed_by);
  }
  return total.counts.empty() ? "" : Phrase(" In addition: {}.", amount_text(total));
}

/// What the run's own events say; empty if they only describe the harm.
Phrase traced_why(const Finding& finding) {
  const auto* anomaly = finding.anomaly;
  auto why = anomaly == nullptr                               ? finding.why
             : is_traced(finding) || has_own_reason(*anomaly) ? anomaly->why
                                                              : "";
  why = root_cause_line(why);
  if (why.text().ends_with('.')) why = why.spelt(why.text().substr(0, why.text().size() - 1));
  if (is_traced(finding) && why.text().find(finding.allowed_by.text()) == std::string::npos)
    why = why.empty() ? finding.allowed_by : Phrase("{} ({})", why, finding.allowed_by);
  if (finding.flow != nullptr && !why.empty() && finding.count < count_in_flow(finding))
    why = Phrase("for {} of them: {}", grouped(finding.count), why);
  return as_sentence(why);
}

/// " The others: mode=incrementing.", for the further items of the first finding's flow.
Phrase other_causes(const std::vector<Finding>& findings) {
  const auto& first = findings.front();
  std::vector<Phrase> causes;
  for (const auto& each : findings) {
    if (first.flow != nullptr && each.flow == first.flow && is_traced(each) &&
        each.allowed_by != first.allowed_by && !contains(causes, each.allowed_by))
      causes.push_back(each.allowed_by);
  }
  return causes.empty() ? "" : Phrase(" The others: {}.", joined(causes, "; "));
}

/// With a chain of events, the link's last error describes the harm and is no explanation.
void explain_dead_link(const MainHarm& harm, bool has_chain, HarmExplanation& told) {
  const auto& link = *harm.dead_link;
  told.what = as_sentence(dead_link_state(link));
  const auto pending = std::ranges::find_if(harm.findings, [](const Finding& each) {
    return each.is_pending() &&
           each.flow->kind != PipelineStage::commit;  // those wait for their own server
  });
  const auto* named = pending == harm.findings.end() ? nullptr : pending->flow;
  if (named != nullptr) told.what += " " + flow_sentence(*pending);
  told.what += rest_of(harm.findings, named, link.allowed_by);
  const auto error = as_sentence(root_cause_line(link.error));
  if (has_chain && link.allowed_by.empty() && link.state != LinkState::waiting) {
    told.what += Phrase(" Its last error: {}", error);
    return;
  }
  told.why = error;
  if (!link.allowed_by.empty()) told.why += Phrase(" The cause is {}.", link.allowed_by);
}

void explain_violation(const Violation& violation, const ClauseTexts& clauses, bool has_other_harm,
                       HarmExplanation& told) {
  told.what = as_sentence(violation.message);
  const auto* clause = find_clause(clauses, rule_of(violation.clause));
  told.why = clause != nullptr && !clause->sentence.empty()
                 ? Phrase("This breaks the rule {}: {}", clause->name,
                          Phrase::translatable(clause->sentence))
                 : Phrase("The checker {} does not allow this.", violation.checker);
  if (has_other_harm) told.why += Phrase(" The harm below may be its cause.");
}

/// That a harm needs all faults of its run tells their author nothing.
bool only_repeats_faults(const Diagnosis& tested, const RunReport& report) {
  return is_needed_faults_cause(tested.cause, tested.faults.size()) && tested.workloads.empty() &&
         tested.faults.size() >= report.faults.size();
}

void add_experiments(const RunReport& report, const MainHarm& harm, HarmExplanation& told) {
  const auto tested = std::ranges::find(report.experiments, harm.kind, &Diagnosis::harm);
  const bool is_known = harm.dead_link != nullptr ? !harm.dead_link->allowed_by.empty()
                                                  : is_traced(harm.findings.front());
  Phrase more;
  if (tested != report.experiments.end() && tested->evidence == CauseEvidence::tested) {
    if (!only_repeats_faults(*tested, report))
      more = Phrase("Tested in {}: {}", counted(tested->runs, "run"), tested->cause);
  } else if (!is_known && tested != report.experiments.end()) {
    more = Phrase("The cause is still unknown after {}: {}", counted(tested->runs, "run"),
                  tested->cause);
  } else if (!is_known && shown_chain(report, harm.kind).empty()) {
    more = Phrase("No experiment has tested the cause.");
  }
  if (!more.empty()) told.why += (told.why.empty() ? "" : " ") + more;
}

/// A node or a link may be named like a word: "mariadb lost the tail of its binary log".
void keep_name(const RunReport& report, Phrase& sentence) {
  const auto first = lower_case(sentence.text().substr(0, sentence.text().find(' ')));
  const auto is_its_name = [&first](const LinkStatus& each) {
    return each.link.text().ends_with(" " + first) && !each.link.text().starts_with(first + " ");
  };
  if (std::ranges::count(report.nodes, first, &NodeOfRun::name) > 0 ||
      std::ranges::any_of(report.links, is_its_name))
    sentence = sentence.spelt(first + sentence.text().substr(first.size()));
}

Phrase violated_reason(const RunReport& report) {
  const auto harms = main_harms(report);
  if (harms.empty() || harms.front().violation == nullptr) return report.stop;
  const auto& first = harms.front();
  if (first.violation->allow)
    return first.kind == HarmKind::outage ? Phrase("data never arrives")
           : first.kind == HarmKind::loss ? Phrase("data was lost")
                                          : Phrase("a copy differs from its source");
  if (first.violation->forbidden)
    return Phrase("this scenario forbids {}",
                  first.kind == HarmKind::outage ? Phrase("outages") : title_of(first));
  if (first.dead_link != nullptr) return Phrase("the pipeline does not recover by itself");
  return Phrase("the checker {} fails", first.violation->checker);
}

}  // namespace

Phrase as_sentence(const Phrase& text) {
  if (text.empty()) return text;
  const auto sentence = text.text().ends_with('.') ? text : Phrase("{}.", text);
  const auto first_word = std::string_view(text).substr(0, text.text().find(' '));
  return std::ranges::all_of(first_word, is_lower) ? capitalised(sentence) : sentence;
}

std::span<const CitedEvent> shown_chain(const RunReport& report, HarmKind harm) {
  const auto tested = std::ranges::find(report.experiments, harm, &Diagnosis::harm);
  const bool needs_no_fault = tested != report.experiments.end() &&
                              tested->evidence == CauseEvidence::tested && tested->faults.empty();
  if (needs_no_fault && !report.faults.empty()) return {};
  return account_of(report).chain_of(harm);
}

std::vector<HarmExplanation> explanations_of(const RunReport& report, const ClauseTexts& clauses) {
  std::vector<HarmExplanation> all;
  const auto harms = main_harms(report);
  for (const auto& harm : harms) {
    auto& told = all.emplace_back(HarmExplanation{harm.kind, capitalised(title_of(harm))});
    if (const auto action = report.actions.find(harm.kind); action != report.actions.end())
      told.action = action->second;
    if (harm.dead_link != nullptr) {
      explain_dead_link(harm, !shown_chain(report, harm.kind).empty(), told);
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
    if (report.attacks_first_start)
      told.why += Phrase(" The faults of this run attack the first start.");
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
  if (outcome.empty()) {
    const auto warning = health_warning(report);
    return {word, warning.empty() ? warning : Phrase("no check failed, but {}", warning)};
  }
  const bool has_dead_link = std::ranges::any_of(report.links, &LinkStatus::is_dead);
  const auto harm = has_dead_link ? Harm::outage : outcome.front().harm;
  const Phrase because = has_dead_link ? Phrase("the scenario has allow-dead-links")
                         : outcome.front().by_program > 0
                             ? Phrase("nothing forbids this bug of your program")
                             : Phrase("this configuration allows it");
  return {harm == Harm::outage ? "OUTAGE" : upper_case(report::title_of(harm)),
          Phrase("PASSED, because {}; --forbid {} fails on it", because, name_of(harm))};
}

}  // namespace logquake::report
