// Chooses how each harm of a sample is treated: by the catalogue, by a sweep, or not at all.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <vector>

#include "commands/advise/fix_search.h"

namespace logquake::scenario::advice {

struct FoundFix {
  Fix fix;
  Sample failing;  // the runs that had the harm
};

class Fixer {
 public:
  using Filter = std::function<bool(const Symptom&)>;

  Fixer(Experiments& experiments, bool uses_catalogue)
      : experiments_(experiments), uses_catalogue_(uses_catalogue) {}

  /// A fix for the worst harm that has one. The baseline then has it applied.
  std::optional<FoundFix> fix_one(Baseline& baseline, const Filter& is_wanted);
  /// Fixes for the harms of runs that have a script, verified on further seeds under the same scripts.
  std::vector<FoundFix> fix_scripted(Sets& sets, const Sample& runs, const Filter& is_wanted);

  std::vector<Remedy> remedies(const Sets& sets, const Symptom& symptom);
  Attempts& attempts(const Symptom& symptom);
  bool has_close_call() const;
  void forget_attempts() { attempts_.clear(); }

 private:
  bool is_worth_a_sweep(const Baseline& baseline, const Symptom& symptom);

  Experiments& experiments_;
  bool uses_catalogue_;
  std::map<std::string, Attempts> attempts_;
};

}  // namespace logquake::scenario::advice
