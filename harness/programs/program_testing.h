// Drives a program through a ProgramHost, without a simulation.
#pragma once

#include <gtest/gtest.h>

#include <algorithm>
#include <cstdint>
#include <filesystem>
#include <fstream>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "harness/programs/real_host.h"
#include "sim/testing/scratch_folder.h"

namespace logquake::scenario {

class HostedProgram : public ::testing::Test {
 protected:
  using Kind = loader::FrameKind;
  using Frames = std::vector<ProgramFrame>;

  static constexpr std::int64_t second = 1'000'000'000;

  /// A case of loader/test_guest.
  static std::vector<std::string> guest(const std::string& name) {
    return {LOGQUAKE_TEST_GUEST, name};
  }

  void start(std::vector<std::string> command) {
    process.reset();
    frames.clear();
    answers.clear();
    now = 0;
    launch.command = std::move(command);
    process = host->start(launch);
  }

  /// Returns the last frame of the turn.
  ProgramFrame turn(Frames input = {}) {
    input.push_back({Kind::go, 0, now, wall_offset});
    input.insert(input.begin(), answers.begin(), answers.end());
    answers.clear();
    for (auto& frame : process->turn(input)) {
      if (frame.kind == Kind::sync)
        answers.push_back({Kind::synced, frame.id, frame.at, static_cast<int>(sync_outcome)});
      if (frame.kind == Kind::disk_write)
        answers.push_back({Kind::write_result, 0, frame.at, write_error});
      frames.push_back(std::move(frame));
    }
    now = frames.back().at;
    return frames.back();
  }

  /// Lets time pass until the program ends or waits for input.
  ProgramFrame advance(Frames input = {}) {
    auto last = turn(std::move(input));
    for (; last.kind == Kind::wait && (last.value != loader::never || !answers.empty());
         last = turn()) {
      if (answers.empty()) now = last.value;
    }
    return last;
  }

  /// Expects the exit code 0, and returns the output.
  std::string finish(Frames input = {}) {
    const auto last = advance(std::move(input));
    EXPECT_TRUE(last.kind == Kind::exit && last.id == 0)
        << last.id << " " << last.bytes << text_of(Kind::print);
    return text_of(Kind::print);
  }

  std::string output_of(std::vector<std::string> command) {
    start(std::move(command));
    return finish();
  }

  std::string text_of(Kind kind) const {
    std::string text;
    for (const auto& frame : frames) {
      if (frame.kind == kind) text += frame.bytes;
    }
    return text;
  }

  ProgramFrame last_of(Kind kind) const {
    const auto found = std::ranges::find(frames.rbegin(), frames.rend(), kind, &ProgramFrame::kind);
    return found == frames.rend() ? ProgramFrame{} : *found;
  }

  /// Creates an executable file in the working directory.
  void write_file(const std::string& name, const std::string& text) const {
    const auto path = folder.path() / name;
    std::filesystem::create_directories(path.parent_path());
    std::ofstream(path) << text;
    std::filesystem::permissions(path, std::filesystem::perms::owner_all);
  }

  sim::testing::ScratchFolder folder{"program"};
  ProgramLaunch launch{.machine = "app-1",
                       .directory = folder.path(),
                       .hosts = {{"app-1", 0x0a000101}, {"kafka", 0x0a000001}},
                       .seed = 1};
  std::unique_ptr<ProgramHost> host = real_program_hosts()();
  std::unique_ptr<ProgramProcess> process;
  Frames frames;
  Frames answers;  // of the disk, for the next turn
  loader::SyncOutcome sync_outcome = loader::SyncOutcome::durable;
  int write_error = 0;
  std::int64_t now = 0;
  std::int64_t wall_offset = 1'800'000'000 * second;
};

}  // namespace logquake::scenario
