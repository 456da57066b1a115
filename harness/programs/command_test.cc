#include <gtest/gtest.h>

#include <map>
#include <string>

#include "harness/programs/program_testing.h"

namespace logquake::scenario {
namespace {

using ProgramCommand = HostedProgram;

TEST_F(ProgramCommand, RunsScriptsThatEndInExec) {
  write_file("start", "#!/usr/bin/env sh\nexport WHO=$1\nexec ./inner\n");
  write_file("inner", "#!/bin/sh -e\necho \"$WHO $HOSTNAME $HOME $GROUP\"\n");
  launch.environment["GROUP"] = "billing";

  EXPECT_EQ(output_of({"./start", "me"}), "me app-1 /data billing\n");
}

TEST_F(ProgramCommand, RunsAShellEntrypoint) {
  write_file("entrypoint.sh",
             "#!/bin/bash\nset -eo pipefail\ncd \"$(dirname \"$0\")\"\nmkdir logs\n"
             "seq 3 > logs/out &\nwait\ntimeout 5 sleep 60 || echo late >/dev/stderr\n"
             "paste -s <(sort -r logs/out)\nrm -r logs\n");

  EXPECT_EQ(output_of({"./entrypoint.sh"}), "late\n3\t2\t1\n");
}

TEST_F(ProgramCommand, SeesThroughShims) {
  write_file(".nodenv/shims/tool", "#!/bin/sh\nexit 1\n");
  for (const std::string version : {"18.1", "20.9", "20.10"})
    write_file(".nodenv/versions/" + version + "/bin/tool", "#!/bin/sh\necho " + version);
  launch.environment["PATH"] = folder / ".nodenv/shims";

  write_file(".nodenv/version", "18.1\n");
  EXPECT_EQ(output_of({"tool"}), "18.1\n");
  write_file(".node-version", "20\n");
  EXPECT_EQ(output_of({"tool"}), "20.10\n");
}

TEST_F(ProgramCommand, SaysWhatToWriteInstead) {
  write_file("app.py", "print(1)\n");
  write_file("stale", "#!/no/such/python\n");
  write_file("circle", "#!./circle\n");
  write_file("foreign", "\177ELF");
  write_file("asdf/shims/tool", "#!/bin/sh\n");
  const std::map<std::string, std::string> advice{
      {"", "the command is empty"},
      {"app.py", "write \"./app.py\""},
      {"./app.py", "put its interpreter first"},
      {"python3 app.py", "a string of its own"},
      {"./missing", "build it first"},
      {"./stale", "the interpreter of ./stale: /no/such/python does not exist"},
      {"./circle", "leads to no executable"},
      {"./foreign", "not built for x86-64"},
      {"app.jar", "\"-jar\""},
      {"mvn", "build the jar first"},
      {"asdf/shims/tool", "`which`"},
  };

  for (const auto& [command, expected] : advice) {
    start({command});

    EXPECT_PRED_FORMAT2(::testing::IsSubstring, expected, launch_problem(launch));
    EXPECT_EQ(turn().bytes, launch_problem(launch));
  }
}

}  // namespace

}  // namespace logquake::scenario
