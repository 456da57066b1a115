// Which programs are ready for those that start `after` them.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "scenarios/user_programs/plan/program_plan.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {

/// As in compose, only the first start waits: a copy that was ready once stays so.
class StartOrder {
 public:
  struct Wait {
    Phrase text;  // "redis-1 to listen on port 6379"; empty if there is none
    bool is_in_vain = false;
  };

  explicit StartOrder(const std::vector<ProgramPlan>& programs) : programs_(programs) {}

  void listened(const std::string& machine, std::uint16_t port) { ports_[machine].insert(port); }
  void exited(const std::string& machine, bool has_succeeded, bool is_restarted);
  Wait wait_of(const ProgramPlan& program) const;

 private:
  Phrase missing_of(const ProgramPlan& program, const std::string& machine) const;

  const std::vector<ProgramPlan>& programs_;
  std::map<std::string, std::set<std::uint16_t>> ports_;
  std::set<std::string> succeeded_;
  std::set<std::string> finished_;
};

}  // namespace logquake::scenario
