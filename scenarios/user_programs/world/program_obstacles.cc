#include "scenarios/user_programs/world/program_obstacles.h"

#include <algorithm>
#include <cstdint>
#include <map>
#include <string_view>
#include <utility>

#include "sim/base/ascii.h"
#include "sim/base/format.h"

namespace logquake::scenario {
namespace {

constexpr std::string_view unknown_host = "lookup of the unknown host ";

enum class ObstacleKind : std::uint8_t { host, address, protocol, sql, call };

ObstacleKind obstacle_kind(std::string_view what) {
  if (what.starts_with(unknown_host)) return ObstacleKind::host;
  if (what.starts_with("protocol error")) return ObstacleKind::protocol;
  if (what.starts_with("ERROR ")) return ObstacleKind::sql;
  const auto end = what.find_first_not_of("0123456789.");
  return end != 0 && end < what.size() && what[end] == ':' ? ObstacleKind::address
                                                           : ObstacleKind::call;
}

std::string obstacle_name(const std::string& what) { return what.substr(0, what.find(" (")); }

/// Without repetitions.
template <class Text>
std::string distinct_list(const std::vector<std::string>& whats, Text text_of_one,
                          std::string_view separator = ", ") {
  std::vector<std::string> seen;
  std::string list;
  for (const auto& what : whats) {
    std::string text = text_of_one(what);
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

std::string host_advice(const std::vector<std::string>& whats) {
  const auto host_of = [](const auto& what) {
    return obstacle_name(what).substr(unknown_host.size());
  };
  const auto entry_of = [&host_of](const auto& what) {
    return format(R"("{}" = "{}")", host_of(what), likely_node(host_of(what)));
  };
  return format(
      "lookup of the unknown host{} {}; name the node or [[program]] that stands for {}, as in "
      "hosts = {{ {} }}, or configure the program not to call {}",
      whats.size() > 1 ? "s" : "", distinct_list(whats, host_of), whats.size() > 1 ? "each" : "it",
      distinct_list(whats, entry_of), whats.size() > 1 ? "them" : "it");
}

std::string address_advice(const std::string& what) {
  const auto name = obstacle_name(what);
  const auto colon = name.find(':');
  if (what.find("the scenario has no") != std::string::npos) return what + ": add one";
  if (name.starts_with("127."))
    return format(
        R"({0}: add ports = [{1}] to the [[program]] that serves it, or name a server, as in )"
        R"(hosts = {{ "localhost:{1}" = "{2}" }})",
        what, name.substr(colon + 1),
        name.find("909", colon) != std::string::npos ? "broker-1" : "NAME");
  return format(
      R"({}: name the node or [[program]] that stands for it, as in hosts = {{ "{}" = "NAME" }})",
      what, name.substr(0, colon));
}

std::string protocol_advice(const std::string& what) {
  if (what.find("TLS") != std::string::npos)
    return what +
           ": turn TLS off in the client, as with security.protocol=PLAINTEXT or SASL_PLAINTEXT";
  if (what.find("(schema-registry: it has no resource") != std::string::npos)
    return what + ": if port 8081 is another service's, add ports = [8081] to its [[program]]";
  return what +
         ": check that this client is meant to connect to that server, and without TLS; if so, try "
         "another version of the client or the server";
}

std::string advice_for(ObstacleKind kind, const std::vector<std::string>& whats) {
  const auto whole = [](const std::string& what) { return what; };
  const auto names = distinct_list(
      whats, [](const std::string& what) { return format("\"{}\"", obstacle_name(what)); });
  const auto* them = whats.size() > 1 ? "them" : "it";
  switch (kind) {
    case ObstacleKind::host:
      return host_advice(whats);
    case ObstacleKind::address:
      return distinct_list(whats, address_advice, "; ");
    case ObstacleKind::protocol:
      return distinct_list(whats, protocol_advice, "; ");
    case ObstacleKind::sql:
      return format(
          "{}; the simulated database lacks this SQL (see docs/supported.md): put the schema into "
          "`sql` of [[database]] and turn migrations off, or, if the program copes with the error, "
          "add tolerate = [{}]",
          distinct_list(whats, whole), names);
    default:
      return format("{}; if the program works without {}, add tolerate = [{}]",
                    distinct_list(whats, whole), them, names);
  }
}

}  // namespace

bool ProgramObstacles::add(const std::string& program, const std::string& machine,
                           const std::string& what) {
  constexpr std::ptrdiff_t most_of_a_kind = 10;  // chosen: a paragraph
  auto met = std::ranges::find(met_, program, &Met::program);
  if (met == met_.end()) met = met_.insert(met, {program, machine, {}});
  if (std::ranges::count(met->whats, what) != 0 ||
      std::ranges::count(met->whats, obstacle_kind(what), obstacle_kind) == most_of_a_kind)
    return false;
  met->whats.push_back(what);
  return true;
}

void ProgramObstacles::add_line(const std::string& line) { further_lines_.push_back(line); }

std::vector<std::string> ProgramObstacles::lines() const {
  std::vector<std::string> lines;
  for (const auto& met : met_) {
    std::vector<ObstacleKind> order;
    std::map<ObstacleKind, std::vector<std::string>> by_kind;
    for (const auto& what : met.whats) {
      if (!by_kind.contains(obstacle_kind(what))) order.push_back(obstacle_kind(what));
      by_kind[obstacle_kind(what)].push_back(what);
    }
    for (const auto kind : order)
      lines.push_back(format("{}: unsupported: {}", met.machine, advice_for(kind, by_kind[kind])));
  }
  lines.insert(lines.end(), further_lines_.begin(), further_lines_.end());
  return lines;
}

}  // namespace logquake::scenario
