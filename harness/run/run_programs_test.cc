#include "harness/run/run_programs.h"

#include <gtest/gtest.h>

#include <string>

#include "harness/run/determinism.h"
#include "harness/run/journaled_run.h"
#include "harness/run/program_difference.h"
#include "harness/run/program_preflight.h"
#include "harness/run/program_testing.h"

namespace logquake::scenario::program_testing {
namespace {

using loader::FrameKind;
using report::Verdict;
using ::testing::IsSubstring;

ProgramJournal journal_of(const std::vector<ProgramTurn>& turns) {
  ProgramJournal journal;
  for (const auto& turn : turns) journal.add(turn);
  return journal;
}

ProgramTurn sending(std::string bytes) {
  return {
      "job-1",
      900,
      -800,
      0xffffffff,
      {{FrameKind::send, -3, 950, 0, std::move(bytes)}, {FrameKind::wait, 0, 960, loader::never}}};
}

TEST(RunPrograms, HaveNoVerdictOnceThePermissionHasEnded) {
  { const FakePrograms earlier; }

  const auto report = run(job(), {}).report;

  EXPECT_EQ(report.verdict, Verdict::unknown);
  EXPECT_PRED_FORMAT2(IsSubstring, "job-1 was not started: programs need --allow-programs",
                      report.stop);
  EXPECT_TRUE(report.violations.empty());
}

TEST(RunPrograms, AreRefusedWithTheirCommandsButNotTheirPasswords) {
  const auto refusal = programs_refusal(job(), "--allow-programs");

  EXPECT_PRED_FORMAT2(IsSubstring, "job: /bin/true --password '****", refusal);
  EXPECT_EQ(refusal.find("hunter2"), std::string::npos);
}

TEST(RunPrograms, AreNotStartedInAReplay) {
  FakePrograms fake{.exit_code = 1};
  ProgramJournal journal;
  const auto first = run(job(), {}, {.record = &journal}).report;

  const auto again = run(job({"program.0.directory=/gone"}), {}, {.replay = &journal}).report;

  EXPECT_EQ(fake.starts, 1);
  EXPECT_EQ(again.verdict, Verdict::violated);
  EXPECT_EQ(again.fingerprint, first.fingerprint);
}

TEST(RunPrograms, HaveNoVerdictInAReplayThatDiverges) {
  FakePrograms fake;
  ProgramJournal journal;
  const ProgramJournal empty;
  ASSERT_EQ(run(job(), {}, {.record = &journal}).report.verdict, Verdict::passed);

  for (const auto& result : {run(job(), {.seed = 2}, {.replay = &journal}),
                             run(job({"program.0.command.0=other"}), {}, {.replay = &journal}),
                             run(job(), {}, {.replay = &empty})}) {
    EXPECT_EQ(result.report.verdict, Verdict::unknown);
    EXPECT_PRED_FORMAT2(IsSubstring, "diverges from the program journal at 2", result.report.stop);
  }
}

TEST(ProgramDifference, ShowsBothLinesWithoutSecrets) {
  FakePrograms fake{
      [](int start) { return "same\nXy7-hunter2 id " + std::to_string(start) + "\nsame\n"; }};

  const auto report = run_twice(job(), {}).report;

  EXPECT_EQ(report.verdict, Verdict::nondeterministic);
  for (const auto* part :
       {"on job-1 at 2", "one run: prints \"***", " id 1\"\n", " id 2\"\n", "RDRAND"})
    EXPECT_PRED_FORMAT2(IsSubstring, part, report.stop);
}

TEST(ProgramDifference, DoesNotBlameAProgramThatGotOtherInput) {
  const auto one = journal_of({sending("id\1")});
  auto other = sending("id\2");
  EXPECT_EQ(first_difference(one, journal_of({other}), {}).value().actions[1],
            R"(sends 3 bytes on connection -3, with "id\x02")");

  other.input_digest = 1;

  EXPECT_FALSE(first_difference(one, journal_of({other}), {}));
}

TEST(ProgramJournal, ReadsWhatItWrote) {
  const ProgramTurn earlier{"job-2", 5, 0, 7, {{FrameKind::exit, 1}}};

  for (const auto& journal : {journal_of({}), journal_of({sending({"\0\xff", 2}), earlier})}) {
    const auto read = ProgramJournal::decode(journal.encode());
    ASSERT_TRUE(read.ok());
    EXPECT_TRUE(read->turns() == journal.turns());
  }
}

TEST(ProgramJournal, RejectsADamagedFile) {
  const auto file = journal_of({sending("an order")}).encode();

  for (std::size_t at = 0; at < file.size(); ++at) {
    auto changed = file;
    changed[at] ^= 1;
    EXPECT_TRUE(ProgramJournal::decode(changed).is(ErrorCode::corrupt)) << at;
    EXPECT_TRUE(ProgramJournal::decode(file.substr(0, at)).is(ErrorCode::corrupt)) << at;
  }
  EXPECT_TRUE(ProgramJournal::decode(journal_of({{"job-1"}}).encode()).is(ErrorCode::corrupt));
}

}  // namespace
}  // namespace logquake::scenario::program_testing
