#include "app/service_test/finding_list.h"

#include <algorithm>
#include <utility>

#include "reports/deviation_text.h"
#include "scenarios/effects/ledger/acceptance.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::scenario::service_test {
namespace {

/// Its differences without their numbers, and without the input.
std::vector<report::Difference> signature_of(const Deviation& deviation) {
  std::vector<report::Difference> all;
  for (const auto& each : effects::acceptances_of(deviation))
    all.insert(all.end(), each.differences.begin(), each.differences.end());
  for (auto& each : all) {
    if (each.found.starts_with('>') || parse_number<double>(each.found)) each.found.clear();
  }
  return all;
}

/// A program that skips a record after any error does so after these too. Likewise for an early commit.
Cure root_of(Cure cure) {
  if (cure == Cure::check_status || cure == Cure::retry_transaction) return Cure::do_not_skip;
  return cure == Cure::commit_in_order ? Cure::commit_later : cure;
}

/// Nobody can accept a stuck input, so a part of it shows again if it outlasts the fix.
bool is_part_of_stuck(const Deviation& part, const Deviation& whole) {
  return whole.kind == Deviation::Kind::stuck && part.kind == Deviation::Kind::new_outcome &&
         std::ranges::all_of(part.differences, [&whole](const report::Difference& each) {
           return contains(whole.differences, each);
         });
}

bool is_same_bug(const FindingList::Entry& known, const FindingList::Entry& next) {
  if (!known.checker.empty() || !next.checker.empty()) return known.checker == next.checker;
  if (known.failure.kind != next.failure.kind) return is_part_of_stuck(next.failure, known.failure);
  if (next.failure.is_mild())
    return known.failure.differences.front().place == next.failure.differences.front().place;
  const bool is_alike = signature_of(known.failure) == signature_of(next.failure);
  const bool is_same_step = known.input == next.input && known.step == next.step && next.step > 0;
  if (next.failure.kind == Deviation::Kind::duplicated) {
    // A request that is executed again duplicates all that follows it.
    if (known.cure == Cure::honour_key || next.cure == Cure::honour_key)
      return known.cure == next.cure && known.input == next.input;
    return is_alike || is_same_step;
  }
  if (next.cure == Cure::unknown) return true;
  if (next.cure == Cure::earliest_at_first || next.cure == Cure::acks_all)
    return known.cure == next.cure && known.program == next.program;
  if (next.failure.kind == Deviation::Kind::race)
    return known.cure == next.cure && known.program == next.program && (is_same_step || is_alike);
  // Each is accepted by itself. But one swallowed error loses whatever comes after it.
  if (next.failure.kind != Deviation::Kind::stuck &&
      (known.failure.is_diverted() || next.failure.is_diverted()))
    return is_alike;
  // Which of several writes is missing depends on the fault, and so does the wording of the fix.
  const bool is_half_done = next.failure.kind == Deviation::Kind::half_done;
  return (root_of(known.cure) == root_of(next.cure) || is_half_done) &&
         known.program == next.program &&
         (is_alike || known.example.plan.inputs.back().sample.title() ==
                          next.example.plan.inputs.back().sample.title());
}

void add_fault(TestFinding& finding, const std::string& fault) {
  if (finding.fault != fault) add_once(finding.other_faults, fault);
}

}  // namespace

FindingList::Entry FindingList::entry_of(const Deviation& failure, const Attempt& attempt) const {
  Entry entry{.failure = failure,
              .cure = attempt.cure(failure),
              .program = attempt.program,
              .example = attempt.trial,
              .input = result_.inputs.size() - 1,
              .step = attempt.step};
  if (failure.differences.empty()) return entry;
  const auto hit = static_cast<std::size_t>(std::max<std::int64_t>(attempt.step, 1) - 1);
  const auto* writer = writer_of(failure.differences.front().place, steps_, hit);
  if (writer == nullptr) return entry;
  const bool is_repeated_work =
      failure.kind == Deviation::Kind::race &&
      (attempt.step == 0 || (entry.cure == Cure::claim_rows && writer->program == attempt.program));
  // The line of a response says nothing about what is missing after it.
  const bool is_at_reply = attempt.step > 0 && steps_.at(hit).kind == Step::Kind::reply;
  const bool is_about_write = failure.kind == Deviation::Kind::duplicated ||
                              (failure.is_mild() && failure.kind != Deviation::Kind::dead_letter);
  if (is_about_write || is_repeated_work || is_at_reply) {
    entry.step = writer - steps_.data() + 1;
    if (entry.program.empty()) entry.program = writer->program;
  }
  return entry;
}

std::int64_t FindingList::number_of(const Entry& failure) const {
  const auto found = std::ranges::find_if(
      entries_, [&failure](const Entry& each) { return is_same_bug(each, failure); });
  return found == entries_.end() ? 0 : found - entries_.begin() + 1;
}

bool FindingList::has_new_harm(const TrialResult& run) const {
  return (!run.checker.empty() && number_of({.checker = run.checker}) == 0) ||
         std::ranges::any_of(run.deviations, [this](const Deviation& each) {
           return each.is_failure() && number_of(entry_of(each, {})) == 0;
         });
}

std::int64_t FindingList::add(Entry failure, const std::string& state, const Attempt& attempt) {
  const auto& deviation = failure.failure;
  if (const auto number = number_of(failure); number > 0) {
    const auto at = static_cast<std::size_t>(number) - 1;
    add_fault(result_.findings[at], attempt.fault);
    // One write may duplicate several places, and the finding names each.
    const bool adds_place = deviation.kind == Deviation::Kind::duplicated &&
                            !contains(entries_[at].places, deviation.differences.front().place);
    if (adds_place) {
      entries_[at].places.push_back(deviation.differences.front().place);
      result_.findings[at].state += ", and " + state;
    }
    // Another input may have the same outcome. A different one must be seen before it is accepted.
    if (!entries_[at].acceptances.empty() &&
        (adds_place || deviation.is_mild() ||
         signature_of(entries_[at].failure) == signature_of(deviation))) {
      for (const auto& each : effects::acceptances_of(deviation))
        add_once(entries_[at].acceptances, each);
    }
    return number;
  }
  TestFinding finding{.checker = failure.checker,
                      .input = attempt.trial.plan.inputs.back().title(),
                      .step = attempt.step,
                      .fault = attempt.fault,
                      .state = state,
                      .program = attempt.program,
                      .interleaving = attempt.interleaving};
  if (failure.checker.empty()) {
    finding.kind = deviation.kind;
    finding.harm = result_of(deviation.kind);
    finding.checker = report::effects_checker;
    if (!deviation.differences.empty()) {
      failure.places = {deviation.differences.front().place};
      finding.place = report::place_text(failure.places.front());
    }
    if (!deviation.lost_by.empty())
      finding.state += format("; a server lost it ({})", deviation.lost_by);
    finding.cure = text_of(failure.cure == Cure::unknown ? general_cure(deviation) : failure.cure);
    if (failure.cure != Cure::learn_again) failure.acceptances = effects::acceptances_of(deviation);
  } else if (failure.cure == Cure::skip_malformed) {
    finding.cure = text_of(failure.cure);
  }
  result_.findings.push_back(std::move(finding));
  entries_.push_back(std::move(failure));
  return std::ssize(entries_);
}

void FindingList::finish() {
  std::vector<std::size_t> order;
  std::vector<std::size_t> whole_of;  // a part may have been found before its stuck input
  for (std::size_t at = 0; at < entries_.size(); ++at) {
    const auto whole = std::ranges::find_if(entries_, [this, at](const Entry& each) {
      return is_part_of_stuck(entries_[at].failure, each.failure);
    });
    whole_of.push_back(
        whole == entries_.end() ? at : static_cast<std::size_t>(whole - entries_.begin()));
    if (whole_of.back() == at) {
      order.push_back(at);
      continue;
    }
    const auto& part = result_.findings[at];
    auto& finding = result_.findings[whole_of.back()];
    add_fault(finding, part.fault);
    for (const auto& fault : part.other_faults) add_fault(finding, fault);
  }
  std::stable_partition(order.begin(), order.end(),
                        [this](std::size_t at) { return !entries_[at].failure.is_mild(); });
  auto entries = std::exchange(entries_, {});
  auto findings = std::exchange(result_.findings, {});
  for (const auto at : order) {
    entries_.push_back(std::move(entries[at]));
    result_.findings.push_back(std::move(findings[at]));
  }
  const auto renumber = [&](FaultOutcome& run) {
    if (run.finding == 0) return;
    const auto at = whole_of[static_cast<std::size_t>(run.finding) - 1];
    run.finding = std::ranges::find(order, at) - order.begin() + 1;
  };
  for (auto& input : result_.inputs) {
    for (auto& step : input.steps) std::ranges::for_each(step.faults, renumber);
    std::ranges::for_each(input.other_runs, renumber);
  }
}

FaultOutcome FindingList::record(const TrialResult& run, const Attempt& attempt) {
  FaultOutcome outcome{attempt.fault};
  bool has_outcome = false;
  const auto note = [&](AttackResult result, const std::string& state, std::int64_t finding) {
    if (!std::exchange(has_outcome, true)) outcome = {attempt.fault, result, state, finding};
  };
  const Deviation* last = nullptr;
  for (const auto& each : run.deviations) {
    // Later inputs of the same run mostly show the same bug in another form.
    if (!each.is_failure() ||
        (last != nullptr && last->kind == each.kind && !each.is_diverted() && !each.is_mild()))
      continue;
    last = &each;
    const auto state = report::state_text(each);
    note(result_of(each.kind), state, add(entry_of(each, attempt), state, attempt));
  }
  if (!run.checker.empty()) {
    auto entry = entry_of({}, attempt);
    entry.checker = run.checker;
    note(AttackResult::violated, run.violation, add(std::move(entry), run.violation, attempt));
  }
  if (!has_outcome && !run.doubt.empty()) {
    if (doubted_.insert(run.doubt).second)
      result_.doubts.push_back(run.is_interrupted ? run.doubt
                                                  : format("{}: {}", attempt.fault, run.doubt));
    note(result_of(Deviation::Kind::undecided), run.doubt, 0);
  }
  for (const auto& each : run.deviations) {
    if (each.kind <= Deviation::Kind::undecided) continue;
    note(result_of(each.kind), report::state_text(each), 0);
    if (contains(remarked_, signature_of(each))) continue;
    remarked_.push_back(signature_of(each));
    add_once(result_.remarks,
             each.kind == Deviation::Kind::repeated
                 ? format("an input is repeated in {} if {}",
                          report::place_text(each.differences.front().place), attempt.fault)
                 : format("if {}, an input has an outcome that is allowed: {}", attempt.fault,
                          report::state_text(each)));
  }
  return outcome;
}

}  // namespace logquake::scenario::service_test
