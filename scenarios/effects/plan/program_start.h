// What a program asked for when it started, and what went wrong.
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "scenarios/effects/plan/printed_error.h"
#include "scenarios/user_programs/plan/program_obstacle.h"
#include "sim/base/fields.h"
#include "sim/base/time.h"

namespace logquake::scenario::effects {

/// How a program has ended the run.
struct Breakdown {
  enum class Kind : std::uint8_t { obstacle, crash_loop, forbidden_exit };
  Kind kind{};
  std::int64_t event = 0;  // orders those of several programs, also within one instant
  std::string machine{};
  std::string text{};
  LOGQUAKE_FIELDS(kind, event, machine, text);
};

struct ProgramStart {
  struct Error {
    Duration at{};
    std::string server{};  // empty for a line that the program printed
    std::string text{};
    LOGQUAKE_FIELDS(at, server, text);
  };
  std::vector<std::uint16_t> ports{};
  std::vector<std::uint16_t> http_ports{};  // of those: they have answered a GET
  std::vector<std::string> consumed{};      // topics, also those that it has only subscribed to
  std::vector<std::string> fetched{};
  std::vector<std::string> produced{};
  std::vector<ProgramObstacle> obstacles{};  // that it does not tolerate
  std::optional<Breakdown> breakdown{};      // its first one
  std::vector<std::string> files{};
  std::vector<Error> errors{};
  std::vector<Duration> failed_exits{};
  std::map<std::string, std::vector<Duration>> missed_hosts{};  // when it has called each in vain
  std::string last_line{};
  PrintedError last_error{};
  std::map<std::uint16_t, std::string> openapi{};  // by port
  Duration session_timeout{};                      // zero without a group
  bool is_in_share_group = false;
  bool has_finished = false;  // with exit code 0
  std::int64_t sends = 0;
  std::int64_t lines = 0;
  std::map<std::string, std::string>
      logins{};  // of a Redis server: the passwords that it got, by user
  LOGQUAKE_FIELDS(ports, consumed, fetched, produced, obstacles, breakdown, files, errors,
                  failed_exits, last_line, openapi, session_timeout, has_finished, logins, sends,
                  lines, last_error, http_ports, missed_hosts, is_in_share_group);

  /// A debugger's or a JMX port takes no request. If no port has answered, each may be the right one.
  const std::vector<std::uint16_t>& request_ports() const {
    return http_ports.empty() ? ports : http_ports;
  }

  /// It takes no input, and makes up records, or prints a menu for ever because nobody types.
  bool is_generator() const {
    return (sends >= 10 || lines >= 20'000) && ports.empty() && consumed.empty();
  }
};

template <class Element>
void add_once(std::vector<Element>& list, const Element& element) {
  if (std::ranges::find(list, element) == list.end()) list.push_back(element);
}

}  // namespace logquake::scenario::effects
