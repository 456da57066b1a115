#include "commands/advise/actions.h"

#include <algorithm>

#include "commands/advise/symptoms.h"
#include "harness/document/document_secrets.h"
#include "harness/run/seed_choices.h"
#include "reports/judge/main_harms.h"
#include "sim/base/contains.h"
#include "sim/base/phrase.h"
#include "sim/base/text.h"

namespace logquake::scenario::advice {
namespace {

Phrase remedy_for(const Scenario& scenario, const Symptom& symptom) {
  if (!is_traced(symptom)) return {};  // its remedies are only candidates for experiments
  for (const auto& remedy : scenario.kit->remedies(scenario.document, symptom)) {
    if (!remedy.changes.empty())
      return Phrase("Try {}.{}", changes_text(remedy.changes),
                    remedy.needs_code_change ? " " + remedy.note : "");
  }
  return {};
}

Phrase action_for(const Scenario& scenario, const report::MainHarm& harm) {
  if (harm.kind == report::HarmKind::violation) return {};
  // A dead link's failed task, its stall and its backlog each have their own entry.
  std::vector<Symptom> symptoms;
  for (const auto& each : harm.findings) {
    if (symptoms.empty() || harm.dead_link != nullptr) add_symptom(symptoms, symptom_of(each));
  }
  for (const auto& symptom : symptoms) {
    if (auto remedy = remedy_for(scenario, symptom); !remedy.empty()) return remedy;
  }
  const auto none = Phrase("logquake knows no setting that cures this.");
  const auto note = code_change_for(scenario, symptoms);
  // How to get a dead link going again does not say why it stopped.
  return note.empty() ? none : harm.dead_link != nullptr ? none + " " + note : note;
}

}  // namespace

Phrase changes_text(const std::vector<SettingChange>& changes) {
  std::vector<std::string> settings;
  std::vector<Phrase> parts;
  for (const auto& change : changes) {
    if (contains(settings, change.setting)) continue;
    settings.push_back(change.setting);
    const auto others = std::ranges::count(changes, change.setting, &SettingChange::setting) - 1;
    parts.push_back(Phrase("{} ({}{})", change.setting, change.owner,
                           others > 0 ? Phrase(" and {} more", others) : ""));
  }
  return joined(parts, parts.size() == 2 ? Phrase(" and ") : ", ");
}

Phrase code_change_for(const Scenario& scenario, const std::vector<Symptom>& symptoms) {
  for (const auto& symptom : symptoms) {
    for (const auto& remedy : scenario.kit->remedies(scenario.document, symptom)) {
      if (remedy.changes.empty()) return remedy.note;
    }
  }
  return {};
}

void add_actions(const Scenario& scenario, report::RunReport& report) {
  const auto harms = report::main_harms(report);
  if (harms.empty()) return;
  const auto drawn = for_seed(scenario, report.seed);
  const auto secrets = secrets_of(scenario.document);
  for (const auto& harm : harms)
    report.actions[harm.kind] = secrets.hide(action_for(drawn ? *drawn : scenario, harm));
}

}  // namespace logquake::scenario::advice
