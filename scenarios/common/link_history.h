// The states and errors of links over a run. A link has parts that fail separately: tasks, or members.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "reports/link_status.h"
#include "sim/base/phrase.h"
#include "sim/trace/trace.h"

namespace logquake::scenario {

class LinkHistory {
 public:
  using State = report::LinkState;

  void set_error(const Phrase& link, const std::string& part, State state, Phrase error,
                 const sim::TraceEvent& event);
  /// The part runs. One that had failed counts as retrying until it succeeds.
  void start(const std::string& link, const std::string& part);
  /// Ends the retries of the part. It leaves a failure, because responses can arrive after one.
  void succeed(const std::string& link, const std::string& part);
  void remove(const std::string& link) { links_[link].parts.clear(); }

  /// Lets callers skip the events of successes, which are frequent.
  bool has_had_errors() const { return has_had_errors_; }
  /// That of its worst part.
  report::LinkStatus status(const Phrase& link) const;
  /// The first error of the link in that time, even if it has recovered since; null if it had none.
  const report::LinkStatus* error_during(const std::string& link, Instant from, Instant to) const;

 private:
  struct OneLink {
    std::map<std::string, report::LinkStatus> parts;
    std::vector<report::LinkStatus> errors;  // repeats without a success between them count once
  };

  std::map<std::string, OneLink> links_;
  bool has_had_errors_ = false;
};

}  // namespace logquake::scenario
