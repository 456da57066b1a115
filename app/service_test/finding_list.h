// Groups the runs that went wrong into findings, one for each bug.
#pragma once

#include <functional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "app/service_test/cures.h"
#include "app/service_test/result.h"

namespace logquake::scenario::service_test {

/// What a run has tried.
struct Attempt {
  Trial trial{};
  std::string fault{};
  std::int64_t step = 0;  // from 1; zero if the fault is at no single step
  std::string program{};  // whose step it is
  std::function<Cure(const Deviation&)> cure = [](const Deviation&) { return Cure::unknown; };
  std::vector<RaceStep> interleaving{};
};

class FindingList {
 public:
  struct Entry {
    Deviation failure{};
    std::string checker{};  // of a violation that is no deviation
    Cure cure = Cure::unknown;
    std::string program{};
    Trial example{};
    std::vector<effects::Acceptance> acceptances{};
    std::vector<report::EffectPlace> places{};  // that its state names first
    std::size_t input = 0;                      // in the result
    /// From 1: the one to change. For a duplicate it is the write, not the fault's.
    std::int64_t step = 0;
  };

  /// Adds to the findings, remarks and doubts of `result`, which must outlive it.
  explicit FindingList(TestResult& result) : result_(result) {}

  /// Further runs are of the result's last input, which has these steps.
  void begin_input(std::vector<Step> steps) { steps_ = std::move(steps); }
  FaultOutcome record(const TrialResult& run, const Attempt& attempt);
  /// Whether the run has a kind of harm that no finding has.
  bool has_new_harm(const TrialResult& run) const;
  /// Merges the findings of one bug, and puts true harms first. No run may be recorded afterwards.
  void finish();
  /// In the order of the result's findings.
  const std::vector<Entry>& entries() const { return entries_; }

 private:
  Entry entry_of(const Deviation& failure, const Attempt& attempt) const;
  /// From 1; zero if no finding has the same bug.
  std::int64_t number_of(const Entry& failure) const;
  std::int64_t add(Entry failure, const std::string& state, const Attempt& attempt);

  TestResult& result_;
  std::vector<Step> steps_;
  std::vector<Entry> entries_;
  std::vector<std::vector<report::Difference>> remarked_;
  std::set<std::string> doubted_;
};

}  // namespace logquake::scenario::service_test
