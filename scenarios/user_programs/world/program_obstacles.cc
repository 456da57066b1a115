#include "scenarios/user_programs/world/program_obstacles.h"

#include <algorithm>
#include <functional>
#include <map>
#include <string_view>
#include <utility>

#include "sim/base/ascii.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {
namespace {

/// Without repetitions.
template <class Text>
std::string distinct_list(const std::vector<ProgramObstacle>& obstacles, Text text_of_one,
                          std::string_view separator = ", ") {
  std::vector<std::string> seen;
  std::string list;
  for (const auto& obstacle : obstacles) {
    std::string text = std::invoke(text_of_one, obstacle);
    if (std::ranges::count(seen, text) != 0) continue;
    list += format("{}{}", list.empty() ? "" : separator, text);
    seen.push_back(std::move(text));
  }
  return list;
}

std::string_view likely_node(const std::string& host) {
  const auto lower = lower_case(host);
  for (const auto& [part, node] :
       std::initializer_list<std::pair<const char*, const char*>>{{"registry", "schema-registry"},
                                                                  {"kafka", "broker-1"},
                                                                  {"broker", "broker-1"},
                                                                  {"redpanda", "broker-1"},
                                                                  {"mysql", "database-1"},
                                                                  {"maria", "database-1"},
                                                                  {"postgres", "database-1"}}) {
    if (lower.find(part) != std::string::npos) return node;
  }
  return lower == "db" || lower.starts_with("db.") || lower.ends_with("-db") ? "database-1"
                                                                             : "NAME";
}

Phrase host_advice(const std::vector<ProgramObstacle>& obstacles) {
  const auto entry_of = [](const ProgramObstacle& each) {
    return format(R"("{}" = "{}")", each.host, likely_node(each.host));
  };
  const bool are_several = obstacles.size() > 1;
  return Phrase(
      "lookup of the unknown host{} {}; name the node or [[program]] that stands for {}, as in "
      "hosts = {{ {} }}, or configure the program not to call {}",
      are_several ? "s" : "", distinct_list(obstacles, &ProgramObstacle::host),
      are_several ? "each" : "it", distinct_list(obstacles, entry_of), are_several ? "them" : "it");
}

std::string address_advice(const ProgramObstacle& obstacle) {
  if (obstacle.reason == ProgramObstacle::Reason::missing_server)
    return obstacle.text() + ": add one";
  const bool is_kafka_port = std::to_string(obstacle.port).find("909") != std::string::npos;
  if (obstacle.host.starts_with("127."))
    return format(
        R"({0}: add ports = [{1}] to the [[program]] that serves it, or name a server, as in )"
        R"(hosts = {{ "localhost:{1}" = "{2}" }})",
        obstacle.text(), obstacle.port, is_kafka_port ? "broker-1" : "NAME");
  return format(
      R"({}: name the node or [[program]] that stands for it, as in hosts = {{ "{}" = "NAME" }})",
      obstacle.text(), obstacle.host);
}

std::string protocol_advice(const ProgramObstacle& obstacle) {
  const auto what = obstacle.text();
  if (obstacle.reason == ProgramObstacle::Reason::tls)
    return what + ": add the line [tls] at the end of the scenario";
  if (obstacle.reason == ProgramObstacle::Reason::failed_tls)
    return what +
           ": let the client use the files in /run/logquake-tls, or name your own in [tls], with a "
           "`start` at which they are valid";
  if (obstacle.reason == ProgramObstacle::Reason::other_service)
    return what + ": if port 8081 is another service's, add ports = [8081] to its [[program]]";
  return what +
         ": check that this client is meant to connect to that server, and with the right security "
         "protocol; if so, try "
         "another version of the client or the server";
}

Phrase advice_for(ProgramObstacle::Kind kind, const std::vector<ProgramObstacle>& obstacles) {
  const auto texts = distinct_list(obstacles, &ProgramObstacle::text);
  const auto names = distinct_list(
      obstacles, [](const ProgramObstacle& each) { return format("\"{}\"", each.name()); });
  switch (kind) {
    case ProgramObstacle::Kind::host:
      return host_advice(obstacles);
    case ProgramObstacle::Kind::address:
      return distinct_list(obstacles, address_advice, "; ");
    case ProgramObstacle::Kind::protocol:
      return distinct_list(obstacles, protocol_advice, "; ");
    case ProgramObstacle::Kind::sql:
      return Phrase(
          "{}; the simulated database lacks this SQL (see docs/supported.md): put the schema into "
          "`sql` of [[database]] and turn migrations off, or, if the program copes with the error, "
          "add tolerate = [{}]",
          texts, names);
    default:
      return Phrase("{}; if the program works without {}, add tolerate = [{}]", texts,
                    obstacles.size() > 1 ? "them" : "it", names);
  }
}

}  // namespace

bool ProgramObstacles::add(const std::string& program, const std::string& machine,
                           const ProgramObstacle& obstacle) {
  constexpr std::ptrdiff_t most_of_a_kind = 10;  // chosen: a paragraph
  auto met = std::ranges::find(met_, program, &Met::program);
  if (met == met_.end()) met = met_.insert(met, {program, machine, {}});
  if (contains(met->obstacles, obstacle) ||
      std::ranges::count(met->obstacles, obstacle.kind, &ProgramObstacle::kind) == most_of_a_kind)
    return false;
  met->obstacles.push_back(obstacle);
  return true;
}

void ProgramObstacles::add_line(const Phrase& line) { further_lines_.push_back(line); }

std::vector<Phrase> ProgramObstacles::lines() const {
  std::vector<Phrase> lines;
  for (const auto& met : met_) {
    std::vector<ProgramObstacle::Kind> order;
    std::map<ProgramObstacle::Kind, std::vector<ProgramObstacle>> by_kind;
    for (const auto& obstacle : met.obstacles) {
      if (!by_kind.contains(obstacle.kind)) order.push_back(obstacle.kind);
      by_kind[obstacle.kind].push_back(obstacle);
    }
    for (const auto kind : order)
      lines.push_back(Phrase("{}: unsupported: {}", met.machine, advice_for(kind, by_kind[kind])));
  }
  lines.insert(lines.end(), further_lines_.begin(), further_lines_.end());
  return lines;
}

}  // namespace logquake::scenario
