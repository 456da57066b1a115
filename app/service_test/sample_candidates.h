// Gathers the samples that are worth a trial, and addresses each to a listener or a topic.
#pragma once

#include <string>
#include <vector>

#include "app/service_test/input_question.h"

namespace logquake::scenario::service_test {

struct Candidates {
  std::vector<Input> requests{};  // at the listeners that fit their examples best
  std::size_t deletions = 0;      // further requests, which are never sent as a setup
  std::vector<Sample> records{};
  std::vector<Sample> in_order{};   // all three, as their files have them
  std::vector<Sample> elsewhere{};  // the requests at each other listener
  bool are_given = false;           // by the command line or the scenario
  std::vector<std::string> skipped{};
  std::vector<Rejection> rejections{};

  /// Does nothing beyond twenty requests, or twenty deletions.
  void add_request(const Sample& sample);
};

bool is_login(const Sample& sample);

/// `topics` are those that the programs read in `start`. Given samples replace the project's own,
/// except for a login.
Candidates gather_candidates(const Workbench& bench, const Observation& start,
                             const std::vector<std::string>& topics,
                             const std::vector<Sample>& given);

}  // namespace logquake::scenario::service_test
