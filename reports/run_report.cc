#include "reports/run_report.h"

#include <algorithm>

#include "sim/base/format.h"
#include "sim/base/phrase.h"

namespace logquake::report {

std::string_view name_of(Verdict verdict) {
  switch (verdict) {
    case Verdict::passed:
      return "passed";
    case Verdict::violated:
      return "violated";
    case Verdict::crashed:
      return "crashed";
    case Verdict::unknown:
      return "unknown";
    case Verdict::nondeterministic:
      return "nondeterministic";
  }
  return "unknown";
}

std::string_view name_of(StruckFault::Trigger trigger) {
  switch (trigger) {
    case StruckFault::Trigger::untold:
      return "untold";
    case StruckFault::Trigger::instant:
      return "instant";
    case StruckFault::Trigger::fact:
      return "fact";
    case StruckFault::Trigger::step:
      return "step";
    case StruckFault::Trigger::healing:
      return "healing";
  }
  return "untold";
}

Phrase change_text(const RunReport& report) {
  if (!report.changed_from) return {};
  const auto& then = *report.changed_from;
  std::vector<Phrase> sentences;
  if (then.verdict && *then.verdict != report.verdict) {
    sentences.push_back(Phrase("The verdict changed: it was {} when recorded, and is {} now.",
                               Phrase::translatable(name_of(*then.verdict)),
                               Phrase::translatable(name_of(report.verdict))));
  }
  if (then.fingerprint && *then.fingerprint != report.fingerprint && !was_cut_off(report)) {
    sentences.push_back(
        Phrase("The fingerprint changed from {} to {}, so this is not the recorded run.",
               hex(*then.fingerprint), hex(report.fingerprint)));
  }
  if (then.has_other_scenario) {
    sentences.push_back(Phrase("The scenario has changed since."));
  } else if (then.fingerprint && !was_cut_off(report) &&
             report.verdict != Verdict::nondeterministic) {
    const bool has_programs = report.replay_command.find(" --allow-programs") != std::string::npos;
    sentences.push_back(Phrase("The scenario is the same: {}logquake has changed since.",
                               has_programs ? Phrase("a program, a file that it reads, or ") : ""));
  }
  if (report.verdict == Verdict::passed &&
      then.verdict.value_or(Verdict::passed) != Verdict::passed)
    sentences.push_back(Phrase("That does not show that the failure is fixed: hunt again."));
  return joined(sentences, " ");
}

bool was_cut_off(const RunReport& report) {
  return report.fingerprint == 0 && report.nodes.empty() &&
         (report.verdict == Verdict::crashed || report.verdict == Verdict::unknown);
}

std::string hex(std::uint64_t fingerprint) { return format("{:016x}", fingerprint); }

const sim::RecordedFact* find_fact(const RunReport& report, sim::EventId id) {
  const auto at = std::lower_bound(
      report.facts.begin(), report.facts.end(), id,
      [](const sim::RecordedFact& fact, sim::EventId wanted) { return fact.id < wanted; });
  return at != report.facts.end() && at->id == id ? &*at : nullptr;
}

std::string_view said(const sim::RecordedFact& fact) {
  const std::string_view sentence = fact.sentence;
  const bool names_node = !fact.node.empty() && sentence.size() > fact.node.size() + 1 &&
                          sentence.starts_with(fact.node) && sentence[fact.node.size()] == ' ';
  return names_node ? sentence.substr(fact.node.size() + 1) : sentence;
}

std::vector<CauseLink> causes_of(const RunReport& report, sim::EventId id, std::size_t limit) {
  const auto alike = [](const sim::RecordedFact& a, const sim::RecordedFact& b) {
    return a.kind == b.kind && a.node == b.node;
  };
  std::vector<CauseLink> chain;  // newest first while it grows
  for (const auto* fact = find_fact(report, id); fact && chain.size() <= limit;) {
    const auto size = chain.size();
    if (size >= 2 && alike(*chain[size - 1].fact, *fact) && alike(*chain[size - 2].fact, *fact)) {
      chain[size - 2].skipped += 1 + chain[size - 1].skipped;
      chain.pop_back();
    }
    chain.push_back({.fact = fact});
    fact = fact->cause < fact->id ? find_fact(report, fact->cause) : nullptr;
  }
  if (chain.size() > limit) chain.resize(limit);
  std::reverse(chain.begin(), chain.end());
  return chain;
}

const sim::RecordedFact* proof_of(const RunReport& report, const Violation& violation) {
  return last_kept(report, violation.facts);
}

const sim::RecordedFact* last_kept(const RunReport& report,
                                   const std::vector<sim::EventId>& facts) {
  for (auto id = facts.rbegin(); id != facts.rend(); ++id) {
    if (const auto* fact = find_fact(report, *id)) return fact;
  }
  return nullptr;
}

}  // namespace logquake::report
