// The writable project folder, volumes, and what a power loss leaves of them.
#include <gtest/gtest.h>

#include <cerrno>
#include <cstdint>
#include <filesystem>
#include <fstream>
#include <set>
#include <string>

#include "harness/programs/program_testing.h"

namespace logquake::scenario {
namespace {

class ProgramFiles : public HostedProgram {
 protected:
  using Fate = loader::PowerLossFate;

  static constexpr auto all_new =
      "append=oldnew cut=n dsync=new fresh=new gone=error mapped=new msync=new renamed=new "
      "synced=new ";

  /// The power fails `delay` after the last process has ended.
  std::string after_power_loss(Fate fate, const std::string& name, std::int64_t delay = 0) {
    launch.disk_time += now + delay;
    launch.power_loss = {launch.disk_time, fate};
    auto output = output_of(guest(name));
    launch.power_loss.reset();
    return output;
  }
};

TEST_F(ProgramFiles, TheUsersOwnNeverChange) {
  write_file("kept", "original");
  write_file("folder/inner", "inside");

  // The second start finds the files as the first did.
  for (int start = 0; start < 2; ++start) output_of(guest("HostWrites"));

  std::string word;
  std::ifstream(folder.path() / "kept") >> word;
  EXPECT_EQ(word, "original");
  EXPECT_EQ(output_of(guest("List")), ". .. folder kept ");
  EXPECT_TRUE(std::filesystem::exists(folder.path() / "folder/inner"));
  EXPECT_FALSE(std::filesystem::exists("/var/log/guest"));
}

TEST_F(ProgramFiles, OnlyVolumesSurviveARestart) {
  write_file("state/starts", "seed");
  launch.volumes = {"state"};

  EXPECT_EQ(output_of(guest("CountStarts")), "x x x seedx ");
  EXPECT_EQ(text_of(Kind::outside_volumes), folder.path() / "starts");
  EXPECT_EQ(output_of(guest("CountStarts")), "xx x x seedxx ");
  launch.machine = "app-2";
  EXPECT_EQ(output_of(guest("CountStarts")), "x x x seedx ");
}

TEST_F(ProgramFiles, MountsPutThemWhereTheImageHasThem) {
  write_file("start", "#!/bin/sh\necho $0 $(pwd) $(cat /run/secrets/token)");
  write_file("token.txt", "t0ken");
  launch.mounts = {{"/app", folder.path()}, {"/run/secrets/token", folder.path() / "token.txt"}};
  launch.workdir = "/app";

  EXPECT_EQ(output_of({"./start"}), "/app/start /app t0ken\n");
}

TEST_F(ProgramFiles, AKillKeepsUnsyncedChanges) {
  output_of(guest("ChangeFiles"));

  EXPECT_EQ(output_of(guest("ShowFiles")), all_new);
  // They are still only in the page cache.
  EXPECT_NE(after_power_loss(Fate::lost, "ShowFiles"), all_new);
}

TEST_F(ProgramFiles, APowerLossKeepsOnlyWhatWasSynced) {
  output_of(guest("ChangeFiles"));

  EXPECT_EQ(after_power_loss(Fate::lost, "ShowFiles"),
            "append=old cut=old dsync=new fresh=error gone=old mapped=old msync=new renamed=old "
            "synced=new ");
  EXPECT_EQ(text_of(Kind::files_lost), "fresh, renamed, append and 2 more");
}

TEST_F(ProgramFiles, APowerLossMayKeepEverything) {
  output_of(guest("ChangeFiles"));

  EXPECT_EQ(after_power_loss(Fate::kept, "ShowFiles"), all_new);
  EXPECT_EQ(text_of(Kind::files_lost), "");
}

TEST_F(ProgramFiles, NamesReachTheDiskBeforePages) {
  output_of(guest("ChangeFiles"));

  EXPECT_EQ(
      after_power_loss(Fate::lost, "ShowFiles", 6 * second),
      "append=old cut= dsync=new fresh= gone=error mapped=old msync=new renamed=new synced=new ");
}

TEST_F(ProgramFiles, OldPagesAreWrittenBack) {
  output_of(guest("ChangeFilesAndWait"));

  EXPECT_EQ(after_power_loss(Fate::lost, "ShowFiles"), all_new);
}

TEST_F(ProgramFiles, APowerLossTearsPages) {
  output_of(guest("CountAndWritePages"));
  const auto left = std::stoi(after_power_loss(Fate::torn, "CountAndWritePages"));
  EXPECT_TRUE(left > 0 && left < 65536 && left % 16 == 0) << left;

  std::set<std::string> drawn;
  for (launch.seed = 1; launch.seed <= 12; ++launch.seed)
    drawn.insert(after_power_loss(Fate::drawn, "CountAndWritePages"));
  EXPECT_TRUE(drawn.contains("65536") && drawn.size() > 3);
}

TEST_F(ProgramFiles, FaultySyncsLosePages) {
  launch.environment["SYNC"] = "1";
  sync_outcome = loader::SyncOutcome::page_lost;
  EXPECT_EQ(output_of(guest("CountAndWritePages")), "0 sync 0");

  EXPECT_EQ(after_power_loss(Fate::kept, "CountAndWritePages"), "61440 sync 0");
}

TEST_F(ProgramFiles, AFullDiskRefusesNewFiles) {
  write_error = ENOSPC;
  start(guest("MeetFullDisk"));

  finish({{Kind::check_writes}});
}

TEST_F(ProgramFiles, ADiskCanBeRestoredAndWiped) {
  const auto starts = [this] { return output_of(guest("CountStarts")).substr(0, 3); };
  starts();
  host->replace_disk(launch.machine, DiskReplacement::take_snapshot);
  starts();

  host->replace_disk(launch.machine, DiskReplacement::restore_snapshot);
  EXPECT_EQ(starts(), "xx ");
  host->replace_disk(launch.machine, DiskReplacement::wipe);
  EXPECT_EQ(starts(), "x x");
}

}  // namespace
}  // namespace logquake::scenario
