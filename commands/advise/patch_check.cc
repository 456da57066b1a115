#include "commands/advise/patch_check.h"

#include <algorithm>
#include <set>

#include "commands/advise/evidence.h"
#include "commands/advise/project_copy.h"
#include "commands/advise/symptoms.h"
#include "harness/document/document.h"
#include "harness/document/document_secrets.h"
#include "harness/run/concrete.h"
#include "harness/scenario/covers_table.h"
#include "reports/plain_text.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"
#include "sim/base/properties_text.h"
#include "sim/base/regex.h"

namespace logquake::scenario::advice {
namespace {

/// By keys as --set has them: "workload.0.properties/acks".
using FlatSettings = std::map<std::string, std::string>;

void add_flat_setting(const std::string& path, std::string name, std::string value,
                      FlatSettings& all) {
  std::ranges::replace(name, '-', '_');
  value.resize(std::min(value.find(" #"), value.size()));
  std::erase_if(value, [](char c) { return c == '"' || c == '\'' || c == ' '; });
  all[path + "/" + name] = value;
}

void flatten_settings(const Value& value, const std::string& path, FlatSettings& all) {
  for (std::size_t at = 0; at < value.elements().size(); ++at)
    flatten_settings(value.elements()[at], format("{}.{}", path, at), all);
  for (const auto& entry : value.entries()) {
    if (entry.key != covers_key)
      flatten_settings(entry.value, path.empty() ? entry.key : path + "." + entry.key, all);
  }
  if (value.is(Value::Kind::list) || value.is(Value::Kind::table)) return;
  if (!value.is(Value::Kind::text) || path.ends_with(".sql")) {
    all[path] = canonical_text(value);
  } else if (value.text().find("\"connector.class\"") != std::string::npos) {
    const auto member = Regex::parse(R"re("([^"]+)"\s*:\s*("(?:[^"\\]|\\.)*+"|[\w.-]+))re").value();
    std::string_view rest = value.text();
    while (const auto match = member.find_in(rest)) {
      add_flat_setting(path, match->groups[1], match->groups[2], all);
      rest.remove_prefix(match->end);
    }
  } else {
    for (const auto& entry : read_properties(value.text()).entries)
      add_flat_setting(path, entry.key, entry.value, all);
  }
}

FlatSettings flat_settings_of(const Scenario& scenario) {
  FlatSettings all;
  flatten_settings(scenario.document, "", all);
  return all;
}

/// Without line numbers, which an edit may shift.
std::set<std::string> gap_texts_of(const Scenario& scenario) {
  const auto covers = covers_of(scenario);
  std::set<std::string> all;
  for (const auto* gaps : {&covers.guessed, &covers.left_out}) {
    for (const auto& gap : *gaps) all.insert(report::without_numbers(gap));
  }
  return all;
}

std::string key_of_change(const SettingChange& change) {
  return change.set.substr(0, change.set.find('='));
}

class PatchChecker {
 public:
  PatchChecker(Advice& advice, const Scenario& scenario, Experiments& experiments)
      : advice_(advice),
        scenario_(scenario),
        experiments_(experiments),
        secrets_(secrets_of(scenario.document)),
        folder_(folder_of(scenario)) {
    for (auto& fix : advice.fixes) {
      for (auto& change : fix.changes) all_.push_back(&change);
    }
  }

  void run() {
    auto waiting = all_;
    std::erase_if(
        waiting, [this](const auto* each) { return !(why_[each->set] = obstacle(*each)).empty(); });
    if (!waiting.empty()) before_.emplace(read_patched_copy(scenario_, {}));
    // One edit may hold only together with a later one.
    for (bool goes_on = !waiting.empty() && !try_to_add(waiting); goes_on;) {
      goes_on = false;
      for (const auto* change : waiting) {
        auto same = waiting;
        std::erase_if(same, [&](const auto* other) { return other->edits != change->edits; });
        if (same.front() == change && !contains(accepted_, change)) goes_on |= try_to_add(same);
      }
    }
    for (auto* change : all_) {
      if (contains(accepted_, change)) {
        advice_.patch_check.changes.push_back(secrets_.hide(change->set));
        continue;
      }
      change->edits.clear();
      advice_.patch_check.by_hand.push_back(
          {secrets_.hide(change->set), secrets_.hide(why_[change->set])});
    }
  }

 private:
  using Changes = std::vector<SettingChange*>;

  std::string obstacle(const SettingChange& change) const {
    if (change.edits.empty()) return no_safe_edit;
    for (const auto* other : all_) {
      if (other->set != change.set && key_of_change(*other) == key_of_change(change))
        return "another change has the same setting";
    }
    for (const auto& part : advice_.pipeline.parts) {
      if (!change.needs.empty() && part.is_store && part.is_guessed && part.name == change.owner)
        return "it needs a cluster that is only assumed";
    }
    const auto& guessed = advice_.covers.guessed;
    const auto doubt = format("{}:{}: {} ", std::filesystem::path(change.file).filename().string(),
                              change.line, change.setting.substr(0, change.setting.find('=')));
    if (std::ranges::any_of(
            guessed, [&](const auto& each) { return each.find(doubt) != std::string::npos; }))
      return "its present value is a guess";
    if (rests_on_a_guess(change)) return "it depends on a value that is a guess";
    for (const auto& edit : change.edits) {
      if (auto why = obstacle_to(edit, folder_, secrets_); !why.empty()) return why;
    }
    return {};
  }

  /// An idempotent producer would not start if its assumed acks=all is really 1.
  bool rests_on_a_guess(const SettingChange& change) const {
    const auto matters = [&](const std::string& set) {
      return set.starts_with(key_of_change(change) + "=") ||
             (!change.needs.empty() && Regex::parse(change.needs).value().find_in(set));
    };
    for (const auto& guess : guesses_with_alternatives(scenario_)) {
      for (const auto& sets : guess.alternatives) {
        if (std::ranges::any_of(sets, matters)) return true;
      }
    }
    return false;
  }

  bool try_to_add(const Changes& more) {
    auto changes = accepted_;
    changes.insert(changes.end(), more.begin(), more.end());
    std::vector<TextEdit> edits;
    for (const auto* change : changes)
      edits.insert(edits.end(), change->edits.begin(), change->edits.end());
    const auto patch = patch_of(edits, folder_, secrets_);
    PatchCheck check{.verified = true};
    const auto why = objection(changes, patch, check);
    for (const auto* change : more) why_[change->set] = why;
    if (!why.empty()) return false;
    accepted_ = std::move(changes);
    advice_.patch = patch.diff;
    advice_.patch_check = std::move(check);
    return true;
  }

  /// Why the patch with these changes must not be offered, or "".
  std::string objection(const Changes& changes, const Patch& patch, PatchCheck& check) {
    Sets all;
    Sets by_hand;
    for (const auto* change : all_) {
      all.push_back(change->set);
      if (contains(changes, change)) continue;
      by_hand.push_back(change->set);
      for (const auto* other : changes) {
        if (!other->needs.empty() && Regex::parse(other->needs).value().find_in(change->set))
          return format("it needs {} first", change->setting);
      }
    }
    if (!*before_) return "a copy of the files cannot be read: " + before_->error().message;
    const auto& before = **before_;
    const auto after = read_patched_copy(scenario_, patch);
    if (!after) return "the edited file is refused: " + after.error().message;
    if (!std::ranges::includes(gap_texts_of(before), gap_texts_of(*after)))
      return "the edited file is not fully understood";

    const auto intended = variant_of(before, before.document, all);
    const auto actual = variant_of(*after, after->document, by_hand);
    if (!intended || !actual) return "it does not fit the other changes";
    auto why = wrong_setting(flat_settings_of(before), flat_settings_of(*intended),
                             flat_settings_of(*actual), check);
    if (why.empty()) why = harm_without_faults(before, *after);
    if (why.empty()) why = failing_example(changes, *intended, *actual, check);
    return experiments_.is_stopped() ? "the check was interrupted" : why;
  }

  std::string wrong_setting(FlatSettings before, FlatSettings intended, FlatSettings actual,
                            PatchCheck& check) const {
    std::set<std::pair<std::string, std::string>> changed;
    for (const auto& [key, value] : intended) {
      actual.try_emplace(key);
      if (before[key] != value) changed.emplace(report::without_numbers(key), value);
    }
    for (const auto& [key, value] : actual) {
      if (value == intended[key]) continue;
      if (before[key] != intended[key]) return "the edit does not take effect";
      // One client that writes two topics is two workloads.
      if (!key.starts_with("workload.") || !changed.contains({report::without_numbers(key), value}))
        return "the edit would also change " + key;
      check.shared.push_back(secrets_.hide(format("{}={}", key, value)));
    }
    return {};
  }

  /// With the faults of `example` in place of its own. Null if it cannot run.
  const Observation* run_under(const Scenario& scenario, const Value& example, std::uint64_t seed) {
    auto drawn = concrete(scenario, *scenario.catalog, seed, strategy_for(scenario, seed));
    if (!drawn) return nullptr;
    for (const auto* key : {"fault", "faults", "healing"}) {
      drawn->document.remove(key);
      if (const auto* own = example.find(key)) drawn->document.set(key, *own);
    }
    const auto ready = variant_of(scenario, std::move(drawn->document), {});
    const auto runs = ready ? experiments_.run_one(*ready, seed) : Sample{};
    return runs.empty() ? nullptr : runs.front();
  }

  /// People apply the patch before they make the other changes.
  std::string harm_without_faults(const Scenario& before, const Scenario& after) {
    const auto* patched = run_under(after, Value(), advice_.first_seed);
    if (patched == nullptr) return "the edited files cannot be run";
    for (const auto& symptom : patched->symptoms) {
      const auto* original = run_under(before, Value(), advice_.first_seed);
      if (original == nullptr ||
          runs_with_kind({original}, symptom.kind) < runs_with_kind({patched}, symptom.kind))
        return format("the edit alone causes {}", title_of(symptom.kind));
    }
    return {};
  }

  std::string failing_example(const Changes& changes, const Scenario& intended,
                              const Scenario& actual, PatchCheck& check) {
    for (const auto& fix : advice_.fixes) {
      if (!fix.example || std::ranges::none_of(fix.changes, [&](const auto& each) {
            return contains(changes, &each);
          }))
        continue;
      Value example;
      Problems ignored("");
      for (const auto& [name, content] : advice_.files) {
        if (name == fix.example->file) example = parse_document(content, ignored).value_or(Value());
      }
      const auto is_harmed = [&](const Scenario& scenario) {
        const auto* seen = run_under(scenario, example, fix.example->seed);
        return seen == nullptr || shows(*seen, fix.symptom) ||
               std::ranges::count(seen->symptoms, "crashed", &Symptom::cause) > 0;
      };
      if (!is_harmed(actual))
        check.examples.push_back(fix.example->file);
      else if (!is_harmed(intended))  // otherwise the change is one that only reduces the harm
        return fix.example->file + " still fails with the edit";
    }
    return {};
  }

  Advice& advice_;
  const Scenario& scenario_;
  Experiments& experiments_;
  report::Secrets secrets_;
  std::filesystem::path folder_;
  Changes all_;
  Changes accepted_;
  std::map<std::string, std::string> why_;  // by SettingChange::set
  std::optional<Result<Scenario>> before_;  // from a copy too, so that only the patch differs
};

}  // namespace

void add_verified_patch(Advice& advice, const Scenario& scenario, Experiments& experiments) {
  experiments.announce("verifying the patch");
  PatchChecker(advice, scenario, experiments).run();
}

}  // namespace logquake::scenario::advice
