// Hides secrets in what a run reports. Checkers and the fingerprint see the true values.
#pragma once

#include "reports/run_report.h"
#include "reports/secrets/hidden_passwords.h"

namespace logquake::scenario {

void hide_secrets(sim::RecordedFact& fact, const report::Secrets& secrets);
/// Every text that may quote the scenario or a client, facts and messages included.
void hide_secrets(report::RunReport& report, const report::Secrets& secrets);

}  // namespace logquake::scenario
