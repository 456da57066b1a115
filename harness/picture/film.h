// The pictures of one run, in the order of time. Each frame is one JSON object:
//
//     {"at_ns": 5, "is_whole": false, "is_turn": true, "changes": {"nodes": {"broker-1": {...}}}}
//
// `changes` has the entries of picture::Picture that differ from the frame before; null removes one.
// A whole frame replaces everything. A turn is a frame whose outline has changed.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <string>

#include "harness/picture/picture.h"
#include "harness/scenario/kit.h"
#include "reports/run_report.h"
#include "reports/secrets/hidden_passwords.h"
#include "sim/simulation.h"

namespace logquake::scenario {

/// It changes nothing in the run, and its frames depend only on the run and on the calls of take().
class Film {
 public:
  struct Options {
    /// Takes each frame.
    std::function<void(std::string)> keep;
    /// The least time between two routine frames. It grows with the data and with the run's length.
    /// Without it, only take() makes frames.
    std::optional<Duration> interval{};
    /// Whether each event from level info on gets a frame. Otherwise only faults do.
    bool follows_events = false;
    bool has_metrics = false;
    /// Returns the JSON of the verdict so far, which becomes the entry "now" of "verdicts".
    std::function<std::string(report::RunReport)> judge{};
  };

  /// What the film reads. All of it is lent until detach().
  struct Run {
    sim::Simulation& simulation;
    const World& world;
    const report::Secrets& secrets;
    std::function<std::map<std::string, std::int64_t>()> metrics;
    std::function<report::RunReport(std::vector<report::Flow>)> report_with;
  };

  explicit Film(Options options);
  Film(const Film&) = delete;
  Film& operator=(const Film&) = delete;
  ~Film();

  /// Must be called before the run's first event.
  void attach(Run run);
  void detach();

  /// Returns when the next frame is due. No frame is due before the first one was taken.
  Instant next_due() const;
  /// Asks for a frame at the end of that instant. A listener of the trace may call it.
  void take_at(Instant instant);
  /// Takes the frame that is due. Like the next two, it must be called outside all tasks.
  void take_due();
  /// Takes a frame with the present verdict and metrics.
  void take();
  /// Takes the frame of a run that is over.
  void take_last(bool has_settled);
  /// Makes the next frame a whole one, for a reader that has dropped the earlier frames.
  void start_anew() { is_whole_ = true; }

  /// Returns the picture of the last frame.
  const picture::Picture& picture() const { return last_; }

 private:
  struct Attached;
  enum class Occasion : std::uint8_t { routine, asked, last };
  void take(Occasion occasion, bool has_settled);
  void plan_next(Instant now);

  Options options_;
  std::shared_ptr<Attached> attached_;
  picture::Picture last_;
  std::string verdict_;
  std::optional<Instant> began_;
  Instant next_routine_ = Instant::max();
  Instant next_event_frame_ = Instant::max();
  Instant next_account_{};
  std::set<Instant> asked_;
  bool is_whole_ = true;
};

}  // namespace logquake::scenario
