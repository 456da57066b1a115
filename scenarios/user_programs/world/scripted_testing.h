// For tests: whole runs in which each program is a script of frames.
#pragma once

#include <gtest/gtest.h>

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "harness/programs/program_host.h"
#include "harness/run/allow_programs.h"
#include "scenarios/platform/service_runs/runs_testing.h"

namespace logquake::scenario::scripted {

using Kind = loader::FrameKind;
using runs::has;

/// One process. Its script runs at the start, and may schedule more.
struct Process : ProgramProcess {
  std::vector<ProgramFrame> turn(const std::vector<ProgramFrame>& input) override {
    ++*turns;
    now = input.back().at;
    if (started == 0) started = now;
    for (const auto& frame : input) {
      if (frame.kind == Kind::quiet || frame.kind == Kind::go) continue;
      received->push_back({frame.kind, frame.id, now - started, frame.value, frame.bytes});
      if (on_frame) on_frame(frame);
    }
    while (!steps.empty() && started + steps.begin()->first.count() <= now)
      steps.extract(steps.begin()).mapped()();
    if (output.empty() || output.back().kind != Kind::exit)
      emit(Kind::wait, 0, steps.empty() ? loader::never : started + steps.begin()->first.count());
    return std::exchange(output, {});
  }

  void emit(Kind kind, std::int32_t id, std::int64_t value = 0, std::string bytes = {}) {
    output.push_back({kind, id, now, value, std::move(bytes)});
  }
  /// `time` counts from the start of the process.
  void at(Duration time, std::function<void()> step) { steps.emplace(time, std::move(step)); }
  void listen(int port) { emit(Kind::listen, 0, port); }
  void connect(std::int32_t id, const std::string& host, int port) {
    const std::int64_t address = host == "localhost" ? 0x7f000001 : launch.hosts.at(host);
    emit(Kind::connect, id, address << 16 | port);
  }
  void keepalive(std::int32_t id, Duration idle, Duration interval, std::int64_t probes,
                 Duration user_timeout = {}) {
    const loader::KeepaliveOptions options{idle.count(), interval.count(), probes,
                                           user_timeout.count()};
    emit(Kind::keepalive, id, 0, {reinterpret_cast<const char*>(&options), sizeof options});
  }

  ProgramLaunch launch;
  std::function<void(const ProgramFrame&)> on_frame;
  std::multimap<Duration, std::function<void()>> steps;
  std::vector<ProgramFrame> output;
  std::vector<ProgramFrame>* received = nullptr;
  int* turns = nullptr;
  std::int64_t started = 0;
  std::int64_t now = 0;
};

class ScriptedPrograms : public ::testing::Test {
 protected:
  static std::string program(std::string_view name, std::string_view keys = "") {
    return format("[[program]]\nname = \"{0}\"\ncommand = [\"{0}\"]\n{1}\n", name, keys);
  }
  static std::string fault(std::string_view at, std::string_view what) {
    return format("[[fault]]\nat = \"{}\"\n{}\n", at, what);
  }

  /// What the processes of a machine received, with times from their start.
  std::vector<ProgramFrame> frames(const std::string& machine, Kind kind) {
    auto found = received[machine];
    std::erase_if(found, [kind](const auto& frame) { return frame.kind != kind; });
    return found;
  }

  struct Host : ProgramHost {
    explicit Host(ScriptedPrograms& owner) : test(owner) {}
    std::unique_ptr<ProgramProcess> start(const ProgramLaunch& launch) override {
      auto process = std::make_unique<Process>();
      process->launch = launch;
      process->received = &test.received[launch.machine];
      process->turns = &test.turns[launch.machine];
      process->at(0s, [&self = *process, &script = test.scripts.at(launch.command.front())] {
        script(self);
      });
      return process;
    }
    ScriptedPrograms& test;
  };

  std::map<std::string, std::function<void(Process&)>> scripts;  // by the program's name
  std::map<std::string, std::vector<ProgramFrame>> received;
  std::map<std::string, int> turns;
  AllowPrograms permission{[this] { return std::make_unique<Host>(*this); }};
};

}  // namespace logquake::scenario::scripted
