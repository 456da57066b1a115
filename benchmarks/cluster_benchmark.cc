// A whole platform: how many seconds of a Kafka cluster, and how many records, one second of a
// processor simulates.
#include <benchmark/benchmark.h>

#include <cstdint>
#include <string>

#include "harness/document/problems.h"
#include "harness/run/runner.h"
#include "harness/scenario/scenario.h"
#include "models/client/admin.h"
#include "models/client/producer.h"
#include "models/cluster.h"
#include "scenarios/platform/kafka_kit.h"
#include "sim/simulation.h"

namespace logquake::benchmarks {
namespace {

// One item is one simulated second, hunting: faults on, checkers judging, nothing recorded. Each
// iteration is a run of the next seed, from an empty world to its verdict.
void standard_cluster(benchmark::State& state) {
  scenario::Catalog catalog;
  catalog.add(scenario::kafka_kit()).add_library(LOGQUAKE_LIBRARY_FOLDER);
  scenario::Problems problems("standard-cluster");
  const auto scenario = scenario::load_scenario("standard-cluster", catalog, {}, problems);
  if (!scenario) return state.SkipWithError("standard-cluster does not read");
  Duration simulated{};
  std::uint64_t seed = 0;
  for (auto _ : state) {
    const auto result = scenario::run(*scenario, {.seed = ++seed});
    if (result.report.verdict != report::Verdict::passed) {
      return state.SkipWithError("a run of standard-cluster did not pass");
    }
    simulated += result.report.simulated;
  }
  state.SetItemsProcessed(std::chrono::duration_cast<std::chrono::seconds>(simulated).count());
}
// Ten seeds, so that every measurement is of the same runs.
BENCHMARK(standard_cluster)->Iterations(10)->Unit(benchmark::kMillisecond);

constexpr int batches = 2000;
constexpr int records_in_a_batch = 100;

/// How many were acknowledged.
std::int64_t send_batches(sim::Node& node) {
  node.sleep_for(10s);
  const kafka::Config reaching{{"bootstrap.servers", "broker-1:9092"}};
  if (!kafka::Admin::create(node, reaching)
           ->create_topic({.name = "t", .partitions = 1, .replication = 3}))
    return 0;
  auto config = reaching;
  config.insert({{"acks", "all"}, {"linger.ms", "1000"}});
  auto producer = kafka::Producer::create(node, config);
  const auto value = to_bytes(std::string(100, 'x'));
  std::int64_t acknowledged = 0;
  for (int batch = 0; batch < batches; ++batch) {
    for (int record = 0; record < records_in_a_batch; ++record) {
      producer->send({.topic = "t", .value = value},
                     [&acknowledged](const auto& outcome) { acknowledged += outcome ? 1 : 0; });
    }
    producer->flush();
  }
  return acknowledged;
}

// One item is one record of 100 bytes, from send() to three replicas and back. Each iteration begins
// with an empty world; no checker listens.
void replicated_records(benchmark::State& state) {
  for (auto _ : state) {
    sim::Simulation simulation;
    Cluster cluster({.brokers = 3});
    cluster.place(simulation);
    std::int64_t acknowledged = -1;
    simulation.add_node("producer", [&](sim::Node& node) { acknowledged = send_batches(node); },
                        {.restarts_itself = false});
    (void)simulation.run_until([&] { return acknowledged >= 0; }, 1h);
    if (acknowledged != std::int64_t{batches} * records_in_a_batch)
      return state.SkipWithError("not every record was acknowledged");
  }
  state.SetItemsProcessed(state.iterations() * batches * records_in_a_batch);
}
BENCHMARK(replicated_records)->Iterations(3)->Unit(benchmark::kMillisecond);

}  // namespace
}  // namespace logquake::benchmarks
