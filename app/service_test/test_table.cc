#include "app/service_test/test_table.h"

#include <filesystem>

#include "harness/document/document.h"
#include "scenarios/user_programs/plan/program_reader.h"
#include "sim/base/format.h"
#include "sim/base/hash.h"

namespace logquake::scenario::service_test {

using effects::text_at;

std::string drafted_test_table() {
  return R"(
# What `logquake test` sends to the programs. Without this, it tries the project's own examples.
[test]
# samples = ['''curl localhost:8080/orders --json '{"item": "tea"}' ''', 'orders={"id": 1}']
# input   = "./send.sh"    # or your own command, with $MARKER in what it sends
)";
}

std::string blank_scenario() {
  return R"(# Complete this file, and run `logquake test --allow-programs` again.
[cluster]

[[program]]
name    = "app"
command = []    # such as ["python3", "app.py"]
env     = {}    # such as { BROKERS = "kafka:9092" }
)" + drafted_test_table();
}

std::vector<SampleText> merge_test_table(const Scenario& scenario, effects::EffectsFile& file,
                                         Settings& settings) {
  std::vector<SampleText> samples;
  for (const auto& text : settings.samples) samples.push_back({text});
  const auto* table = scenario.document.find("test");
  if (table == nullptr) return samples;
  if (settings.prepare.empty()) settings.prepare = text_at(*table, "prepare");
  if (settings.seed_data.empty()) settings.seed_data = text_at(*table, "seed_data");
  for (const auto& peer : one_or_many(table->find("peers")))
    settings.peers.insert(settings.peers.begin(), peer.text());

  const auto written = one_or_many(table->find("samples"));
  auto inputs = text_at(*table, "input");
  for (const auto& each : written) inputs += '\0' + each.text();
  const auto digest = inputs.empty() ? "" : report::hex(hash64(inputs));
  if (std::exchange(file.learnt_from, digest) == digest && !settings.learn) return samples;
  if (settings.input.empty()) settings.input = text_at(*table, "input");
  for (const auto& each : written)
    samples.push_back({each.text(), format("{}:{}", scenario.asked_for, each.place.line),
                       std::filesystem::path(scenario.asked_for).parent_path()});
  return samples;
}

}  // namespace logquake::scenario::service_test
