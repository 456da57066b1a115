// Connections that a program keeps opening and does not close (S-PRG-17).
#include <chrono>
#include <cstddef>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "scenarios/program_traffic/checkers/checkers.h"
#include "scenarios/program_traffic/excuses.h"
#include "scenarios/program_traffic/facts.h"
#include "sim/base/phrase.h"

namespace logquake::scenario::traffic {
namespace {

class ConnectionLeaks : public SelectiveChecker {
 public:
  void on_fact(const sim::TraceEvent& event, Findings& /*findings*/) override {
    event.subscribe_to<Connected>();
    const auto* connected = event.as<Connected>();
    if (connected == nullptr) return;
    auto& open = open_[{std::string(event.node_name), connected->server}];
    drop_closed(open);
    open.push_back({connected->while_open, event.at, event.id});
  }

  void at_end(const Ending& /*ending*/, Findings& findings) override {
    constexpr std::size_t many = 32;  // chosen: three times the usual size of a pool
    constexpr std::size_t steps = 8;  // chosen: a larger pool is filled within a few seconds
    for (auto& [ends, open] : open_) {
      drop_closed(open);
      std::set<Instant> seconds;
      for (const auto& each : open)
        seconds.insert(std::chrono::floor<std::chrono::seconds>(each.at));
      if (open.size() < many || seconds.size() < steps) continue;
      report_finding(findings, excuses::program_connection_leak,
                     {{},
                      report::Harm::outage,
                      Phrase("{} kept opening connections to {}, and {} are still open", ends.first,
                             ends.second, open.size()),
                      {},
                      1,
                      {open.front().fact, open.back().fact}});
    }
  }

 private:
  struct Connection {
    std::weak_ptr<const void> while_open;
    Instant at;
    sim::EventId fact;
  };

  static void drop_closed(std::vector<Connection>& connections) {
    std::erase_if(connections, [](const Connection& each) { return each.while_open.expired(); });
  }

  std::map<std::pair<std::string, std::string>, std::vector<Connection>>
      open_;  // by machine and server
};

}  // namespace

std::unique_ptr<Checker> connection_leaks() { return std::make_unique<ConnectionLeaks>(); }

}  // namespace logquake::scenario::traffic
