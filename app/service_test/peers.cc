#include "app/service_test/peers.h"

#include <algorithm>

#include "app/init/image.h"
#include "harness/document/json_fields.h"
#include "harness/document/patterns.h"
#include "sim/base/format.h"

namespace logquake::scenario::service_test {
namespace {

constexpr std::string_view peer_program_ending = "-peer";

/// Removes the stub or program with that node, unless a program still calls it.
void remove_unused_peer(const std::string& node, Workbench& bench) {
  for (const auto& program : effects::tables_at(bench.document(), "program")) {
    const auto* hosts = program.find("hosts");
    const auto is_it = [&node](const Value::Entry& each) { return each.value.text() == node; };
    if (hosts != nullptr && std::ranges::any_of(hosts->entries(), is_it)) return;
  }
  auto& additions = bench.file.additions;
  if (auto* stubs = additions.find("stub"))
    std::erase_if(stubs->elements(), [&node](const Value& each) {
      return effects::text_at(each, "name") + "-1" == node;
    });
  if (!node.ends_with(peer_program_ending)) return;
  auto& programs = additions.find("program")->elements();
  std::erase_if(programs,
                [&node](const Value& each) { return effects::text_at(each, "name") == node; });
  for (auto& program : programs) {
    if (auto* after = program.find("after")) std::erase(after->elements(), Value::of_text(node));
  }
}

/// Makes the host stand for `node` in every other program.
void route_to_peer(const std::string& host, const std::string& node, bool is_awaited,
                   Workbench& bench) {
  std::string earlier;
  for (const auto& caller : effects::tables_at(bench.document(), "program")) {
    const auto name = effects::text_at(caller, "name");
    if (name == node) continue;
    auto& table = effects::named_table(bench.file.additions, "program", name);
    auto& hosts = effects::inner_table(table, "hosts");
    if (hosts.find(host) != nullptr) earlier = effects::text_at(hosts, host);
    hosts.set(host, Value::of_text(node));
    if (!is_awaited || effects::is_spared(caller)) continue;
    auto after = effects::tables_at(table, "after");
    add_once(after, Value::of_text(node));
    table.set("after", Value::of_list(after));
  }
  if (!earlier.empty()) remove_unused_peer(earlier, bench);
}

void add_stub_with_memory(const std::string& name, const std::string& first_answer,
                          Value& additions) {
  auto& stub = effects::named_table(additions, "stub", name);
  stub.set("idempotency_key", Value::of_text("Idempotency-Key"));
  stub.set("memory", Value::of_boolean(true));
  if (first_answer.empty()) return;
  Value route;
  route.set("method", Value::of_text("GET"));
  route.set("path", Value::of_text("/*"));
  route.set("body", Value::of_text(first_answer));
  auto routes = effects::tables_at(stub, "route");
  std::erase_if(routes, [](const Value& each) {
    return effects::text_at(each, "method") == "GET" && effects::text_at(each, "path") == "/*";
  });
  routes.push_back(route);
  stub.set("route", Value::of_list(routes));
}

}  // namespace

Status add_peer(const std::string& argument, Workbench& bench) {
  const auto parts =
      config::all_matches(argument, R"((?s)^(?:http://)?([\w.-]+)(?::(\d+))?=\s*(\S.*)$)");
  const auto invalid = [](const std::string& expected) {
    return Error{ErrorCode::invalid_argument, "--peer: expected " + expected};
  };
  if (parts.empty()) return invalid("HOST=memory, HOST=JSON or HOST=COMMAND");
  const auto& port = parts.front().groups[2];
  const auto& what = parts.front().groups[3];
  auto host = parts.front().groups[1];
  if (host == "localhost" || host.starts_with("127.")) host = "localhost:" + port;
  if (host.ends_with(':')) return invalid("a port after localhost");
  const bool is_json = what.starts_with('{') || what.starts_with('[');
  if (is_json && json_or_discarded<OrderedJson>(what).is_discarded())
    return invalid(format("valid JSON after {}=", host));

  auto& additions = bench.file.additions;
  // The whole host name, because billing-api and billing-store must not share their state.
  const auto stem =
      host.starts_with("localhost:") || !config::has_match(host, "^[A-Za-z]")
          ? "port" + port
          : config::captured(config::replaced(host, ".", "-"), "^([A-Za-z0-9-]{1,24})");
  const bool is_stub = is_json || what == "memory";
  const auto name = format("{}{}", stem, is_stub ? "-stub" : peer_program_ending);
  if (is_stub) {
    add_stub_with_memory(name, is_json ? what : "", additions);
  } else {
    auto& table = effects::named_table(additions, "program", name);
    table.set("command", effects::text_list(init::words_for_line(what)));
    table.set("spare", Value::of_boolean(true));
  }
  route_to_peer(host, is_stub ? name + "-1" : name, !is_stub, bench);
  add_once(bench.created,
           format("{} as the {} {}", host, is_stub ? "stub with memory" : "program", name));
  return {};
}

}  // namespace logquake::scenario::service_test
