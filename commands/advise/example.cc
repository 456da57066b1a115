#include "commands/advise/example.h"

#include <utility>

#include "commands/advise/evidence.h"
#include "commands/advise/symptoms.h"
#include "commands/advise/trigger.h"

namespace logquake::scenario::advice {

std::optional<Example> example_of(Experiments& experiments, const Symptom& symptom,
                                  const Sample& failing, const std::string& name, bool shrinks,
                                  std::vector<NamedFile>& files) {
  const auto* seen = with_fewest_faults(failing);
  if (!shrinks && seen->fault_summary.count > 1) {
    const auto whole = experiments.written_out(*seen);
    if (!whole) return std::nullopt;
    for (auto& file : files_of_scenario(*whole, name)) files.push_back(std::move(file));
    return Example{
        seen->run.seed,
        name,
        texts_of(seen->faults),
        seen->fault_summary,
        {},
        is_traced(symptom) ? report::CauseEvidence::traced : report::CauseEvidence::unknown,
        false};
  }
  const auto witness = with_needed_faults(experiments, symptom, *seen);
  if (!witness) return std::nullopt;

  for (auto& file : files_of_scenario(witness->scenario, name)) files.push_back(std::move(file));
  Example example{seen->run.seed, name, texts_of(witness->run->faults),
                  witness->run->fault_summary};
  example.evidence = is_traced(symptom)         ? report::CauseEvidence::traced
                     : experiments.is_stopped() ? report::CauseEvidence::unknown
                                                : report::CauseEvidence::tested;
  if (!is_traced(symptom) || example.faults.empty())
    example.workloads = needed_workloads(experiments, symptom, *witness);
  if (!is_traced(symptom) && example.faults.empty() && example.workloads.empty())
    example.evidence = report::CauseEvidence::unknown;
  return example;
}

}  // namespace logquake::scenario::advice
