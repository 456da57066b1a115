// Finds a minimal set of remedies for one harm.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <vector>

#include "commands/advise/advice.h"
#include "commands/advise/evidence.h"
#include "commands/advise/experiments.h"
#include "commands/advise/harder_trial.h"

namespace logquake::scenario::advice {

/// What has been tried in vain against one harm.
struct Attempts {
  std::set<std::string> rejected;  // assignments
  /// A change that helps was rejected. On few seeds that may be chance.
  bool has_close_call = false;
  std::vector<std::string> notes;
  std::vector<std::string> rejections;  // see Remainder::rejections
  bool is_swept = false;
  std::optional<Postponement> postponed{};  // the first

  void note(const std::string& text);
  void reject(const std::vector<SettingChange>& changes, const std::string& why);
};

/// A configuration and its runs of the hunted seeds.
struct Baseline {
  Sets sets;
  Sample sample;
};

class FixSearch {
 public:
  FixSearch(Experiments& experiments, Baseline& baseline, Symptom target, Attempts& attempts,
            bool takes_last_resorts);

  /// If there is a fix, the baseline becomes the fixed configuration.
  std::optional<Fix> run();
  /// The same by a sweep on `example`, a run of the baseline's configuration.
  std::optional<Fix> sweep(const Observation& example, bool uses_catalogue);

 private:
  using Remedies = std::vector<Remedy>;

  Sets sets_with(const Remedies& remedies) const;
  Residue left_by(const Remedies& remedies, const Sample& runs);
  std::optional<Remedy> next_remedy(const Residue& left);
  bool extend();
  bool delivers_without_faults(const Sets& sets);
  void minimize();
  bool helps(const Sample& runs);
  std::optional<HarderResult> try_harder(const Sample& changed);
  std::optional<Fix> verify();

  Experiments& experiments_;
  Baseline& baseline_;
  Symptom target_;
  Attempts& attempts_;
  bool takes_last_resorts_;
  bool is_sweeping_ = false;
  Sample failing_;
  Sample witnesses_;  // the few runs that each candidate is tried on
  Remedies chosen_;
};

/// "acks=all, min.insync.replicas=2".
std::string settings_text(const std::vector<SettingChange>& changes);

}  // namespace logquake::scenario::advice
