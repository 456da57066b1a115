#include "commands/serve/addresses.h"

#include <unistd.h>

#include <filesystem>
#include <nlohmann/json.hpp>
#include <utility>

#include "commands/serve/port_wishes.h"
#include "harness/run/replay_command.h"
#include "sim/base/ascii.h"
#include "sim/base/format.h"
#include "sim/base/json_text.h"

namespace logquake::scenario {
namespace {

/// For each protocol its doors, as its clients take them; and what else they need.
nlohmann::ordered_json by_protocol(const Addresses& addresses) {
  auto all = nlohmann::ordered_json::object();
  for (const auto& [door, port] : addresses.doors) {
    const bool takes_several = door.protocol == "kafka" || door.protocol == "zookeeper";
    const bool is_http = door.example.starts_with("curl");
    if (!all.contains(door.protocol)) {
      all[door.protocol] = (is_http ? "http://" : "") + addresses.at(port);
      for (const auto& [name, value] : door.details)
        all[name == door.protocol ? name + "_name" : format("{}_{}", door.protocol, name)] = value;
    } else if (takes_several) {
      all[door.protocol] =
          format("{},{}", all[door.protocol].get<std::string>(), addresses.at(port));
    }
  }
  all["control"] = "http://" + addresses.at(addresses.control_port);
  all["session"] = addresses.session;
  for (const auto& [key, path] : addresses.tls_files) all[key] = path;
  return all;
}

std::string with_value(std::string text, std::string_view name, const std::string& value) {
  for (auto at = text.find(name); at != std::string::npos; at = text.find(name, at + value.size()))
    text.replace(at, name.size(), value);
  return text;
}

}  // namespace

std::string Addresses::at(std::uint16_t port) const {
  return host.find(':') == std::string::npos ? format("{}:{}", host, port)
                                             : format("[{}]:{}", host, port);
}

std::string Addresses::json() const {
  auto all = by_protocol(*this);
  all["pid"] = ::getpid();
  for (const auto& [door, port] : doors) {
    auto& machine = all["machines"][door.inside.host];
    machine = {{"protocol", door.protocol}, {"host", host}, {"port", port}};
    for (const auto& [name, value] : door.details) machine[name] = value;
  }
  return printed_json(all) + "\n";
}

std::string Addresses::environment() const {
  std::string lines;
  const auto all = by_protocol(*this);
  for (const auto& each : all.items()) {
    lines += format(
        "{}={}\n",
        each.key() == "kafka" ? "KAFKA_BOOTSTRAP_SERVERS" : "PLATFORM_" + upper_case(each.key()),
        shell_quoted(each.value().get<std::string>()));
  }
  return lines;
}

std::string Addresses::welcome(const std::string& program) const {
  std::string text;
  for (auto first = doors.begin(); first != doors.end();) {
    auto ports = at(first->port);
    auto next = first + 1;
    for (; next != doors.end() && next->door.protocol == first->door.protocol &&
           next->door.usual_port == first->door.usual_port;
         ++next)
      ports += format(", {}", next->port);
    text += format("  {:<10} {:<28} {}\n", first->door.protocol, ports,
                   with_value(with_value(first->door.example, "{host}", host), "{port}",
                              format("{}", first->port)));
    first = next;
  }
  if (!tls_files.empty()) {
    const auto folder = std::filesystem::path(tls_files.begin()->second).parent_path().string();
    text = with_value(text, "{tls}", folder) +
           format("  {:<10} ca.pem, ca.p12 and client.pem are in {}\n", "TLS", folder);
  }
  text += format("  {:<10} http://{}/\n\n", "live page", at(control_port));
  const auto ctl = format("{} ctl{}", program,
                          control_port == usual_control_port ? "" : " --at " + at(control_port));
  text += format("In another terminal:\n\n  {0} status\n  {0} kill {1}\n  {0} heal\n\n", ctl,
                 doors.front().door.inside.host);
  return text + "Ctrl-C ends the session and prints the verdict.\n";
}

}  // namespace logquake::scenario
