// Sends the inputs of `effects`, each with a new marker.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "scenarios/effects/workloads/sample_sender.h"

namespace logquake::scenario::effects {

/// Must live as long as the node's tasks.
class InputClient {
 public:
  InputClient(sim::Node& node, ClientContext context, const Progress& progress,
              std::function<bool()> has_lag);
  /// Blocks until all inputs are sent. After faults, the last one follows the healing.
  void run();

 private:
  Duration now() const;
  void wait_until(const std::function<bool()>& is_ready, Duration patience);
  void explore();
  void await_programs();
  void await_rest();
  std::int64_t most_rounds() const;
  std::vector<Duration> pauses_after_healing() const;
  void prepare_inputs();
  void prepare(const Input& input, int number);
  void send_round(bool is_burst);
  void send_after_healing();
  void skip_markers_before(int number);
  void run_race(const Race& race);
  /// With the next marker.
  SentInput send(const Input& input, int index);
  SentInput send(const Input& input, int index, int number, SampleSender::Purpose purpose);
  Delivery send_with_retries(const Sample& sample, int number, const Fields& values,
                             SampleSender::Purpose purpose);

  sim::Node& node_;
  ClientContext context_;
  const Progress& progress_;
  std::function<bool()> has_lag_;
  Instant began_;
  SampleSender sender_;
  bool has_preparation_;
  int first_spare_ = 0;  // the number of the first input after the healing, if inputs are prepared
  Fields values_;        // that the setup has handed on
};

}  // namespace logquake::scenario::effects
