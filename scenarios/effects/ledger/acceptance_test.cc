#include "scenarios/effects/ledger/acceptance.h"

#include <gtest/gtest.h>

namespace logquake::scenario::effects::acceptance_test {
namespace {

using Kind = report::Deviation::Kind;
using Reason = Difference::Reason;

/// In a longer run, and in one with more inputs.
std::pair<bool, bool> excuses(Kind kind, const std::vector<Reason>& reasons) {
  report::Deviation deviation{.kind = kind};
  for (const auto reason : reasons) deviation.differences.push_back({reason});
  return {is_excused_by_control(deviation, false), is_excused_by_control(deviation, true)};
}

TEST(ControlRun, ExcusesAnotherCourseButNoPlainLoss) {
  EXPECT_EQ(excuses(Kind::lost, {Reason::missing, Reason::other_value}), std::pair(true, true));
  for (const auto lack : {Reason::missing, Reason::too_few, Reason::unfinished, Reason::too_low})
    EXPECT_EQ(excuses(Kind::lost, {lack}), std::pair(false, false));
}

TEST(Acceptance, OfAFailedInputCoversNoAcknowledgedOne) {
  report::Deviation failed{
      .kind = Kind::half_done, .number = 1, .differences = {{Reason::missing}}};
  const auto remains = [&failed](bool is_acknowledged) {
    return not_accepted(failed.differences, "", acceptances_of(failed), is_acknowledged).size();
  };
  EXPECT_EQ(remains(false), 0U);
  EXPECT_EQ(remains(true), 1U);

  failed.is_acknowledged = true;
  EXPECT_EQ(remains(false) + remains(true), 0U);
}

TEST(ControlRun, ExcusesALateTimerButNoRace) {
  EXPECT_EQ(excuses(Kind::lost, {Reason::gone}), std::pair(true, false));
  EXPECT_EQ(excuses(Kind::duplicated, {Reason::too_many}), std::pair(true, false));
}

}  // namespace
}  // namespace logquake::scenario::effects::acceptance_test
