#include "commands/confirm/evidence.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "harness/run/failure.h"
#include "reports/judge/judge.h"
#include "reports/plain_text.h"
#include "sim/base/format.h"

namespace logquake::scenario::confirm {
namespace {

bool is_of_models(const Finding& finding) { return finding.harm.count > 0; }

bool is_stop(const Symptom& harm) {
  return harm.entry == report::dead_link_checker || harm.entry == liveness_checker;
}

// A program's consumer may stop when its test does.
bool has_backlog(const FlowCounts& flow) {
  return flow.pending > 0 && flow.kind != report::PipelineStage::outside;
}

const FlowCounts* flow_in(const RunOutcome& run, const std::string& where) {
  const auto flow = std::ranges::find(run.flows, where, &FlowCounts::where);
  return flow == run.flows.end() ? nullptr : &*flow;
}

/// Why the run could not have shown the harm, or any harm if that is null; empty if it could.
std::string why_blind(const RunOutcome& run, const Symptom* harm) {
  if (!run.doubt.empty()) return "no real run has a verdict";
  const bool is_in_flow = harm != nullptr && harm->where.find(" -> ") != std::string::npos;
  if (is_in_flow && flow_in(run, harm->where) == nullptr)
    return "that flow is not checked on the real code";
  for (const auto& flow : run.flows) {
    if (is_in_flow && flow.where != harm->where) continue;
    if (is_in_flow && flow.total == 0) return "that flow has no data on the real code";
    if (!has_backlog(flow)) continue;
    if (is_in_flow && harm->kind == report::HarmKind::loss &&
        std::ranges::any_of(run.harms, is_stop))
      return format(
          "they arrive on neither side: the models lose {}, and the real code stops with {} "
          "pending",
          harm->count, flow.pending);
    return format("the real run ended with {} of {} pending in {}", flow.pending, flow.total,
                  flow.where);
  }
  // A violation may end a run before its later faults, and before outages are counted.
  return run.verdict == name_of(report::Verdict::violated) ? "the real run ended at another failure"
                                                           : "";
}

class Judge {
 public:
  Judge(Confirmation& confirmation, const RealCode& code, const Value& document,
        const Question& question)
      : all_(confirmation), code_(code), document_(document), question_(question) {}

  bool judge() {
    all_.findings.clear();
    for (const auto& harm : all_.model.harms) {
      if (counts(harm)) all_.findings.push_back(finding_of(harm));
    }
    const bool is_harmless = all_.findings.empty() && !question_.failure;
    if (is_harmless || !question_.only) add_real_only();
    const bool is_open = is_harmless ? conclude_harmless() : conclude_harmed();
    conclude_real_only();
    // The real code may have a harm of its own, whatever has caused those of the models.
    return is_open || (all_.runs.empty() && !question_.only);
  }

 private:
  bool counts(const Symptom& harm) const {
    const auto& only = question_.only;
    // `advise` has outages under the stage "checkers".
    return !only || (harm.kind == only->kind &&
                     (harm.stage == only->stage || harm.kind == report::HarmKind::outage) &&
                     code_.are_same_cause(harm.entry, only->entry));
  }

  // A user's code gets its causes from the models' view of the traffic, which real servers do not give.
  bool is_same(const Symptom& one, const Symptom& other) const {
    return one.kind == other.kind && one.stage == other.stage && one.where == other.where &&
           (one.stage == report::PipelineStage::leads_to ||
            code_.are_same_cause(one.entry, other.entry));
  }

  bool may_be(const Symptom& modelled, const Symptom& seen) const {
    return modelled.kind == seen.kind && modelled.stage == seen.stage &&
           modelled.where == seen.where && code_.may_show_as(modelled.entry, seen.entry);
  }

  std::vector<std::int64_t> counts_of(const Symptom& harm) const {
    std::vector<std::int64_t> counts;
    for (const auto& run : all_.runs) {
      auto& count = counts.emplace_back();
      for (const auto& each : run.harms) count += is_same(harm, each) ? each.count : 0;
    }
    return counts;
  }

  std::int64_t runs_that_looked(const Symptom* harm) const {
    return std::ranges::count_if(all_.runs,
                                 [harm](const auto& run) { return why_blind(run, harm).empty(); });
  }

  /// Why runs without the harm say nothing against it; empty if they do.
  std::string why_inconclusive(const Symptom* harm) const {
    if (all_.runs.empty()) return "no real run was made";
    if (runs_that_looked(harm) == 0) {
      const auto judged = std::ranges::find_if(all_.runs, &std::string::empty, &RunOutcome::doubt);
      return why_blind(judged == all_.runs.end() ? all_.runs.front() : *judged, harm);
    }
    if (!all_.dropped_faults.empty())
      return "the real code cannot get this fault: " + all_.dropped_faults.front();
    return {};
  }

  template <class Predicate>
  const Symptom* real_harm(Predicate is_it) const {
    for (const auto& run : all_.runs) {
      if (const auto found = std::ranges::find_if(run.harms, is_it); found != run.harms.end())
        return &*found;
    }
    return nullptr;
  }

  Finding finding_of(const Symptom& harm) const {
    Finding finding{harm,
                    counts_of(harm),
                    RealVerdict::unconfirmable,
                    code_.why_unobservable(document_, harm),
                    code_.component_of(harm),
                    RealEvidence::not_looked_for};
    finding.decides = !question_.failure ||
                      std::ranges::any_of(*question_.failure,
                                          [&](const auto& each) { return is_same(harm, each); });
    // What a model has caused on both sides is no evidence.
    if (!finding.reason.empty()) return finding;
    for (std::size_t at = 0; at < all_.runs.size(); ++at) {
      if (finding.counts[at] == 0) continue;
      finding.evidence = RealEvidence::seen;
      if (all_.runs[at].doubt.empty()) finding.result = RealVerdict::confirmed;
    }
    if (finding.evidence != RealEvidence::seen) {
      explain_absence(finding);
    } else if (is_stop(harm)) {
      finding.result = RealVerdict::unconfirmable;
      finding.reason = "the real code stops too, but its error cannot be matched to the models': " +
                       real_harm([&](const auto& each) { return is_same(harm, each); })->why;
    } else if (finding.result != RealVerdict::confirmed) {
      finding.reason = "it was seen only in a real run without a verdict";
    }
    return finding;
  }

  void explain_absence(Finding& finding) const {
    const auto& harm = finding.harm;
    if (const auto* general = real_harm([&](const auto& each) { return may_be(harm, each); })) {
      finding.evidence = RealEvidence::seen;
      finding.reason = format(
          "the real code has {} there too (model {}, real {}), but does not show its exact cause",
          name_of(harm.kind), harm.count, general->count);
      return;
    }
    finding.reason = why_inconclusive(&harm);
    if (!finding.reason.empty()) return;
    finding.result = RealVerdict::not_reproduced;
    finding.evidence = RealEvidence::absent;
    const auto is_there = [&harm](const auto& each) {
      return each.kind == harm.kind && each.where == harm.where;
    };
    finding.reason =
        real_harm(is_there) != nullptr
            ? format("the real code has {} there, but for another cause", name_of(harm.kind))
            : format("not in {}", report::counted(runs_that_looked(&harm), "real run"));
  }

  void add_real_only() {
    for (const auto& run : all_.runs) {
      for (auto harm : run.harms) {
        const auto is_it = [&](const Finding& known) {
          return is_same(known.harm, harm) || may_be(known.harm, harm);
        };
        if (!counts(harm) || std::ranges::any_of(all_.findings, is_it)) continue;
        harm.count = 0;
        all_.findings.push_back({harm, counts_of(harm), RealVerdict::real_only,
                                 "only the real code shows it", code_.component_of(harm),
                                 RealEvidence::seen});
      }
    }
  }

  void conclude(RealVerdict result, std::string reason) {
    all_.result = result;
    all_.reason = std::move(reason);
  }

  // These two return whether another run could change the result.
  bool conclude_harmless() {
    const auto& only = question_.only;
    auto why = only && only->kind != report::HarmKind::outage
                   ? code_.why_unobservable(document_, *only)
                   : "";
    const bool is_open = why.empty() && all_.findings.empty();
    if (why.empty() && !all_.model.doubt.empty())
      why = "the run of the models has no verdict: " + all_.model.doubt;
    if (why.empty() && !only && std::ranges::any_of(all_.model.flows, has_backlog))
      why =
          "the run of the models ends with undelivered data, whose cause does not show from "
          "outside";
    if (why.empty()) why = why_inconclusive(nullptr);
    if (why.empty()) {
      conclude(RealVerdict::confirmed,
               format("no such harm on the models, or in {}",
                      report::counted(runs_that_looked(nullptr), "real run")));
    } else {
      conclude(RealVerdict::unconfirmable, std::move(why));
    }
    return is_open;
  }

  bool conclude_harmed() {
    auto findings = all_.findings;
    std::erase_if(findings,
                  [](const Finding& each) { return !is_of_models(each) || !each.decides; });
    const auto number = [&findings](RealVerdict result) {
      return std::ranges::count(findings, result, &Finding::result);
    };
    const auto all = report::counted(std::ssize(findings), "finding");
    if (findings.empty()) {
      conclude(RealVerdict::unconfirmable,
               "what failed the run is no harm that remains at its end");
    } else if (number(RealVerdict::not_reproduced) > 0) {
      conclude(RealVerdict::not_reproduced,
               format("{} of {}; {} confirmed", number(RealVerdict::not_reproduced), all,
                      number(RealVerdict::confirmed)));
    } else if (number(RealVerdict::confirmed) == 0) {
      conclude(RealVerdict::unconfirmable, findings.front().reason);
    } else {
      conclude(RealVerdict::confirmed, number(RealVerdict::unconfirmable) == 0
                                           ? ""
                                           : format("{} of {}; the rest cannot be confirmed",
                                                    number(RealVerdict::confirmed), all));
    }
    return std::ranges::any_of(findings, [this](const Finding& each) {
      return each.result != RealVerdict::confirmed &&
             code_.why_unobservable(document_, each.harm).empty();
    });
  }

  /// Whether the models have this harm of the real code too, and only their cause was not seen.
  bool has_other_cause_only(const Symptom& harm) const {
    return std::ranges::any_of(all_.findings, [&harm](const Finding& each) {
      return each.result == RealVerdict::not_reproduced && each.decides &&
             each.harm.kind == harm.kind && each.harm.where == harm.where;
    });
  }

  void conclude_real_only() {
    std::vector<Symptom> harms;
    for (const auto& each : all_.findings) {
      if (!is_of_models(each) && !has_other_cause_only(each.harm)) harms.push_back(each.harm);
    }
    if (harms.empty()) return;
    std::stable_partition(harms.begin(), harms.end(), [](const Symptom& harm) {
      return harm.kind == report::HarmKind::loss || harm.kind == report::HarmKind::violation;
    });
    auto reason = finding_title(harms.front());
    if (harms.size() > 1) reason += format(", and {} more", harms.size() - 1);
    if (const auto known = std::ranges::count_if(all_.findings, is_of_models); known > 0)
      reason += format("; of the models' {}, {} confirmed", report::counted(known, "finding"),
                       std::ranges::count(all_.findings, RealVerdict::confirmed, &Finding::result));
    conclude(RealVerdict::real_only, std::move(reason));
  }

  Confirmation& all_;
  const RealCode& code_;
  const Value& document_;
  const Question& question_;
};

}  // namespace

bool judge(Confirmation& confirmation, const RealCode& code, const Value& document,
           const Question& question) {
  return Judge(confirmation, code, document, question).judge();
}

}  // namespace logquake::scenario::confirm
