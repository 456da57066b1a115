#include "app/service_test/start_advice.h"

#include <algorithm>

#include "app/init/project.h"
#include "harness/document/patterns.h"
#include "reports/secrets/secret_scan.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::scenario::service_test {
namespace {

/// The output would mask the placeholder of a password.
std::string env_flags(const std::vector<std::string>& names) {
  std::string line = "\n ";
  for (const auto& name : names)
    line += format(" --env {}{}", name, report::is_secret_name(name) ? "" : "=VALUE");
  return std::ranges::any_of(names, report::is_secret_name)
             ? line + "    # a name alone has your shell's value"
             : line;
}

/// The names in `error` that it or the project calls environment variables, and that some program lacks.
std::vector<std::string> missing_variables_in(const std::string& error, const Workbench& bench) {
  constexpr std::size_t most = 20;  // each is looked for in all files
  const auto programs = effects::tables_at(bench.document(), "program");
  std::vector<std::string> names;
  for (const auto& word : config::all_matches(error, R"(\b[A-Z][A-Z\d_]{2,}\b)")) {
    const auto lacks_it = [&word](const Value& program) {
      const auto* variables = program.find("env");
      return !effects::is_spared(program) &&
             (variables == nullptr || variables->find(word.groups[0]) == nullptr);
    };
    if (names.size() < most && std::ranges::any_of(programs, lacks_it))
      add_once(names, word.groups[0]);
  }
  if (names.empty()) return names;
  init::Draft ignored(bench.folder(), *bench.scenario().catalog);
  const init::Project project(bench.folder(), ignored);
  std::erase_if(names, [&](const std::string& name) {
    return !config::has_match(error, format(R"((?i:\benv\w*( var\w*)?)\W{{1,3}}{}\b)", name)) &&
           project
               .find(R"((?<!\.md|\.sh)$)",
                     format(R"((?i:env)\w*\W{{1,3}}(get\W{{1,2}})?{0}\b|\$\{{{0}\}})", name))
               .empty();
  });
  return names;
}

/// An address whose stub was added for the programs, and has only the default answer.
std::string address_of_blank_stub(const Workbench& bench) {
  for (const auto& stub : effects::tables_at(bench.file.additions, "stub")) {
    if (!std::ranges::all_of(stub.entries(), [](const auto& each) {
          return each.key == "name" || each.key == "idempotency_key";
        }))
      continue;
    for (const auto& program : effects::tables_at(bench.file.additions, "program")) {
      if (program.find("hosts") == nullptr) continue;
      for (const auto& host : program.find("hosts")->entries()) {
        if (host.value.text() == effects::text_at(stub, "name") + "-1") return host.key;
      }
    }
  }
  return {};
}

}  // namespace

void add_start_advice(const Workbench& bench, TestResult& result) {
  std::vector<std::string> unset;
  std::vector<std::string> places;
  for (const auto& notice : bench.scenario().notices) {
    if (notice.cause.kind != ProblemCause::Kind::missing_setting || !notice.cause.detail.empty())
      continue;
    unset.push_back(notice.cause.subject);
    places.push_back(format("{} ({}:{})", unset.back(), notice.file, notice.place.line));
  }
  const auto are_unset = "Compose variables without a value are empty: " + joined(places);
  if (result.doubts.empty()) {
    if (!unset.empty()) result.remarks.push_back(are_unset + "; --env or --env-file sets them");
    return;
  }
  auto& doubt = result.doubts.front();
  const auto address = address_of_blank_stub(bench);
  if (const auto missing = missing_variables_in(joined(bench.printed_errors, "\n"), bench);
      !missing.empty()) {
    doubt += format("\nThe programs do not get {}. Add --env-file FILE, or:{}", joined(missing),
                    env_flags(missing));
  } else if (!unset.empty()) {
    doubt += format("\n{}. Add --env-file FILE, or:{}", are_unset, env_flags(unset));
  } else if (!address.empty()) {
    doubt += format(
        "\nThe stub for {0} answers every request with {{}}. If a program reads from it, add what "
        "a GET returns, with \"{{id}}\" for the end of its path; `memory` or a command works "
        "too:\n  --peer '{0}={{...}}'",
        address);
  }
}

}  // namespace logquake::scenario::service_test
