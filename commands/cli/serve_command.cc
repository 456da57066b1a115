// serve and ctl: a platform for real clients, and faults on it while they talk to it.
#include <unistd.h>

#include <filesystem>
#include <nlohmann/json.hpp>

#include "commands/cli/arguments.h"
#include "commands/cli/commands.h"
#include "commands/cli/destination.h"
#include "commands/cli/program_gate.h"
#include "commands/serve/control_client.h"
#include "commands/serve/gateway.h"
#include "commands/serve/port_wishes.h"
#include "harness/document/document.h"
#include "harness/document/document_secrets.h"
#include "harness/inspect/cited_clauses.h"
#include "harness/run/failure.h"
#include "harness/scenario/fault_words.h"
#include "reports/machine/json_report.h"
#include "reports/plain_text.h"
#include "reports/text/text_report.h"
#include "sim/base/format.h"
#include "sim/base/json_text.h"

namespace logquake::scenario {
namespace {

/// The ready file of what is served from this folder, for `ctl` to find it.
constexpr std::string_view serving = "store/serving.json";

/// It has no load, and so it does not stand among the scenarios that can be run.
std::string usual_platform(const Catalog& catalog) {
  for (const auto& folder : catalog.library_folders()) {
    std::error_code ignored;
    if (auto path = folder + "/served/platform.toml"; std::filesystem::exists(path, ignored))
      return path;
  }
  return "platform";
}

/// The usual platform replicates three times. With fewer brokers no topic could be created.
void fit_replication(std::vector<std::string>& sets) {
  std::string brokers;
  for (auto set : sets) {
    std::erase(set, ' ');
    if (set.starts_with("cluster.brokers=")) brokers = set.substr(set.find('=') + 1);
  }
  if (brokers != "1" && brokers != "2") return;
  // In front, so that the user's own settings win.
  sets.insert(sets.begin(), {"cluster.properties/default.replication.factor=" + brokers,
                             "cluster.properties/offsets.topic.replication.factor=" + brokers,
                             "cluster.properties/min.insync.replicas=1"});
}

std::string verdict_text(const report::RunReport& report, const Catalog& catalog) {
  return report::text_report(
      report, {.columns = columns_to_print(), .clauses = cited_clauses(report, &catalog)});
}

/// The address that the text is, or that the ready file of that name has.
std::string control_address(const std::string& at) {
  const auto path = at.empty() ? std::string(serving) : at;
  Problems ignored(path);
  auto ready = json_or_discarded<nlohmann::json>(read_text_file(path, ignored).value_or(""));
  if (ready.is_object() && ready["control"].is_string()) return ready["control"].get<std::string>();
  return at.empty() ? format("127.0.0.1:{}", usual_control_port) : at;
}

}  // namespace

int serve_command(const Settings& settings, const Catalog& catalog) {
  const auto arguments = read_arguments(settings);
  if (!arguments) return exit_bad_input;
  const auto speed = parse_speed(settings.speed);
  if (!speed) return bad_input("--speed: " + speed.error().message);
  auto named = settings;
  if (named.subject.empty() || named.subject == "platform") {
    named.subject = usual_platform(catalog);
    fit_replication(named.sets);
  }
  const auto platform = load(named, catalog);
  if (!platform || !can_start_programs(*platform)) return exit_bad_input;

  Destination destination;
  if (const int code = destination.claim(settings.out, platform->name); code != 0) return code;
  const bool wants_json = settings.format == "json";
  std::string control;
  std::vector<std::string> ready_files;
  const auto on_ready = [&](const Addresses& addresses) -> Status {
    control = "http://" + addresses.at(addresses.control_port);
    if (const auto& path = settings.ready_file; !path.empty()) {
      if (!replace_file(path, path.ends_with(".env") ? addresses.environment() : addresses.json()))
        return Error{ErrorCode::invalid_argument,
                     format("--ready-file {}: cannot be written", path)};
      ready_files.push_back(path);
    }
    if (settings.out.empty()) {
      destination.make_latest();
      if (!settings.until_eof) replace_file(std::string(serving), addresses.json());
    }
    print(
        wants_json
            ? addresses.json()
            : format(
                  "{} is served:\n\n{}", report::readable(platform->name),
                  secrets_of(platform->document).hide_known(addresses.welcome(catalog.program()))));
    return {};
  };
  const auto report = serve(
      *platform,
      {.seed = arguments->seed.value_or(1),
       .bind = settings.bind,
       .ports = settings.ports,
       .speed = *speed,
       .directory = destination.path(),
       .ends_with_input = settings.until_eof,
       .memory = arguments->memory,
       .on_ready = on_ready,
       .say = [](const std::string& line) { print_error(format("logquake: {}\n", line)); },
       .tell = [&catalog](const report::RunReport& ended) { return verdict_text(ended, catalog); },
       .ready_files = {settings.ready_file}});
  // Who waits for such a file must not find the last session's.
  if (control_address({}) == control) ready_files.emplace_back(serving);
  for (const auto& path : ready_files) ::unlink(path.c_str());
  if (!report) {
    const auto& error = report.error();
    const bool is_of_disk = error.code == ErrorCode::io_error || error.code == ErrorCode::no_space;
    return is_of_disk ? harness_trouble(error.message) : bad_input(error.message);
  }
  print(wants_json ? report::json_report(*report) : "\n" + verdict_text(*report, catalog));
  return exit_code_of(report->verdict);
}

int ctl_command(const Settings& settings, const Catalog&) {
  const auto& words = settings.subjects;
  const auto reply = call_control(control_address(settings.at),
                                  words.size() == 1 ? words.front() : line_of_words(words));
  if (!reply) return bad_input(format("ctl: {}", reply.error().message));
  if (reply->code == exit_bad_input) return bad_input(format("ctl: {}", reply->said));
  if (!reply->said.empty()) print(reply->said + (reply->said.ends_with('\n') ? "" : "\n"));
  return reply->code;
}

}  // namespace logquake::scenario
