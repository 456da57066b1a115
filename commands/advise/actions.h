// What to do about each harm of one run, in a sentence.
#pragma once

#include <string>
#include <vector>

#include "harness/scenario/remedy.h"
#include "harness/scenario/scenario.h"
#include "reports/run_report.h"
#include "sim/base/phrase.h"

namespace logquake::scenario::advice {

/// "acks=all (the producer) and min.insync.replicas=2 (the brokers)".
Phrase changes_text(const std::vector<SettingChange>& changes);

/// What the catalogue says to do where no setting helps; empty if it says nothing.
Phrase code_change_for(const Scenario& scenario, const std::vector<Symptom>& symptoms);

/// Fills `report.actions` from the catalogue of remedies. Nothing is run.
void add_actions(const Scenario& scenario, report::RunReport& report);

}  // namespace logquake::scenario::advice
