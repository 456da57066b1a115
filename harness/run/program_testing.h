// For tests: a plugin that runs one program to its exit, and a host of scripted programs.
#pragma once

#include <gtest/gtest.h>

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "harness/document/document.h"
#include "harness/run/allow_programs.h"
#include "harness/run/run_programs.h"
#include "harness/scenario/scenario.h"
#include "sim/node.h"

namespace logquake::scenario::program_testing {

/// The machine job-1 runs the program for one turn, with the run's seed. It must exit with 0.
struct JobWorld : World {
  JobWorld(sim::Simulation& simulation, ProgramLaunch launch) : host(program_host_of(simulation)) {
    launch.seed = simulation.options().seed;
    simulation.add_node(launch.machine, [this, launch](sim::Node& node) {
      node.sleep_for(2s);
      const auto last = host->start(launch)->turn({{loader::FrameKind::go}}).back();
      node.always({"job.succeeds", "its exit code is 0", sim::ProbeKind::always},
                  last.kind == loader::FrameKind::exit && last.id == 0);
      is_done = true;
      node.sleep_for(1h);
    });
  }
  void start_load() override {}
  bool load_done() const override { return is_done; }
  std::vector<Pending> pending() const override { return {}; }

  std::shared_ptr<ProgramHost> host;
  bool is_done = false;
};

struct JobSetup : Setup {
  void add_workload(const std::string&, TableReader&) override {}
  std::optional<CheckerFactory> checker(const std::string&, TableReader&) override { return {}; }
  std::vector<CheckerFactory> checkers() const override { return {}; }
  FaultTargets targets() const override { return {}; }
  std::unique_ptr<World> build(sim::Simulation& simulation) const override {
    return std::make_unique<JobWorld>(simulation, launch);
  }

  ProgramLaunch launch;
};

struct JobKit : Kit {
  std::string_view name() const override { return "job"; }
  std::string_view about() const override { return "runs one program"; }
  std::vector<Choice> keys() const override { return {{"program", "the program"}}; }
  std::vector<Choice> workloads() const override { return {}; }
  std::vector<Choice> checkers() const override { return {}; }
  std::unique_ptr<Setup> read(TableReader& root) const override {
    auto setup = std::make_unique<JobSetup>();
    for (auto& table : root.tables("program"))
      setup->launch = {table.text("name") + "-1", table.texts("command"), table.text("directory")};
    return setup;
  }
};

inline const Catalog& job_catalog() {
  static const Catalog catalog = std::move(Catalog().add(std::make_unique<JobKit>()));
  return catalog;
}

inline constexpr std::string_view job_toml = R"([[program]]
name = "job"
command = ["/bin/true", "--password", "Xy7-hunter2"]
directory = "/"
)";

inline Scenario job(std::vector<std::string> sets = {}) {
  Problems problems("job.toml");
  auto scenario = read_scenario(parse_document(job_toml, problems).value(), "job.toml",
                                job_catalog(), {.sets = std::move(sets)}, problems);
  EXPECT_EQ(problems.to_text(), "");
  return std::move(scenario).value();
}

/// While it exists, each process prints `output` and exits with `exit_code`.
struct FakePrograms {
  struct Process : ProgramProcess {
    std::vector<ProgramFrame> turn(const std::vector<ProgramFrame>&) override { return frames; }
    std::vector<ProgramFrame> frames;
  };

  struct Host : ProgramHost {
    explicit Host(FakePrograms& owner) : fake(owner) {}
    std::unique_ptr<ProgramProcess> start(const ProgramLaunch&) override {
      auto process = std::make_unique<Process>();
      process->frames = {{loader::FrameKind::print, 1, 0, 0, fake.output(++fake.starts)},
                         {loader::FrameKind::exit, fake.exit_code}};
      return process;
    }
    FakePrograms& fake;
  };

  std::function<std::string(int start)> output = [](int) { return "done\n"; };
  std::int32_t exit_code = 0;
  int starts = 0;
  AllowPrograms permission{[this] { return std::make_unique<Host>(*this); }};
};

}  // namespace logquake::scenario::program_testing
