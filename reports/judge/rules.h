// The rules that judge() applies. Each adds violations or doubts.
#pragma once

#include "reports/judge/judge.h"
#include "sim/base/phrase.h"

namespace logquake::report {

/// A forbidden harm is a violation. An unexplained harm, columns that do not add up, and a ban on data
/// that was not followed to its end are doubts.
void judge_flows(const RunReport& observed, const Bans& bans, const RunEnd& end, Judgement& result);

/// Lost or wrong data, and data that never arrives, is a violation unless an allowance covers it.
void judge_data(const RunReport& observed, const Bans& bans, const RunEnd& end, Judgement& result);
/// "3 of 10 rows from table a to table b are lost (sync_binlog=0): ...".
Phrase sentence_of_cause(const Flow& flow, const FlowCause& cause);

/// A deviation that is a failure is a violation, and an undecided one is a doubt.
void judge_deviations(const RunReport& observed, Judgement& result);

/// A dead link is a violation, whatever its error, and so is a platform that never settled, unless the
/// scenario allows dead links.
void judge_links(const RunReport& observed, const Bans& bans, const RunEnd& end, Judgement& result);

}  // namespace logquake::report
