#include "app/service_test/workload_samples.h"

#include "harness/document/patterns.h"
#include "harness/scenario/covers_table.h"
#include "scenarios/common/rhythm.h"
#include "scenarios/effects/plan/effects_file.h"
#include "scenarios/user_programs/plan/program_reader.h"
#include "sim/base/ascii.h"
#include "sim/base/text.h"

namespace logquake::scenario::service_test {

using effects::Sample;
using effects::tables_at;
using effects::text_at;

std::vector<Sample> workload_samples(const Scenario& scenario, std::vector<Sample>& routes) {
  std::vector<Sample> samples;
  const auto guesses = joined(covers_of(scenario).guessed, "\n");
  for (const auto& workload : tables_at(scenario.document, "workload")) {
    Sample sample{.origin = "the scenario's workload",
                  .topic = text_at(workload, "topic"),
                  .key = text_at(workload, "key"),
                  .avro_schema = text_at(workload, "avro_schema"),
                  .body = text_at(workload, "body")};
    if (const auto values = tables_at(workload, "values"); !values.empty()) {
      sample.body = values.front().text();
    } else if (const auto to = text_at(workload, "to"); text_at(workload, "type") == "http") {
      sample.method = workload.find("method") != nullptr ? text_at(workload, "method")
                      : sample.body.empty()              ? "GET"
                                                         : "POST";
      sample.host = to.substr(0, to.find(':'));
      sample.port = parse_number<std::uint16_t>(to.substr(to.find(':') + 1)).value_or(0);
      sample.path = workload.find("path") != nullptr ? text_at(workload, "path") : "/";
    } else {
      continue;
    }
    if (const auto* headers = workload.find("headers")) {
      for (const auto& each : headers->entries())
        sample.headers[sample.is_request() ? lower_case(each.key) : each.key] =
            scalar_text(each.value).value_or("");
    }
    if (!sample.body.empty() && guesses.find(sample.body) != std::string::npos) {
      if (sample.is_request()) routes.push_back(sample);
      continue;
    }
    // {n%2} stands for several samples, which may have different effects.
    const auto cycles = config::all_matches(sample.body, R"(\{n *%[^}]*\})");
    for (int round = 1; round <= (cycles.empty() ? 1 : 2); ++round) {
      auto& body = samples.emplace_back(sample).body;
      for (const auto& cycle : cycles)
        body = config::replaced(body, cycle.groups[0], for_round(cycle.groups[0], round));
    }
  }
  return samples;
}

}  // namespace logquake::scenario::service_test
