#include "app/service_test/saved_repairs.h"

#include <algorithm>
#include <filesystem>
#include <utility>

#include "app/service_test/test_run.h"
#include "commands/cli/commands.h"
#include "harness/document/document.h"
#include "sim/base/format.h"
#include "sim/base/hash.h"

namespace logquake::scenario::service_test {
namespace {

std::string repairs_file_of(const Workbench& bench) {
  return std::filesystem::path(bench.scenario().asked_for).replace_extension(".repairs.toml");
}

/// Of the file, because a repair would override what the user has written there since.
std::string scenario_digest(const Workbench& bench) {
  Problems ignored("");
  return report::hex(hash64(read_text_file(bench.scenario().asked_for, ignored).value_or("")));
}

/// A stub may stand where another program would have listened, had it started.
void remove_added_stubs(Value& additions) {
  auto* stubs = additions.find("stub");
  auto* programs = additions.find("program");
  if (stubs == nullptr || programs == nullptr) return;
  const auto is_added = [](const Value& stub) { return stub.find("memory") == nullptr; };
  for (auto& program : programs->elements()) {
    auto* hosts = program.find("hosts");
    for (const auto& host : hosts == nullptr ? std::vector<Value::Entry>() : hosts->entries()) {
      if (std::ranges::any_of(stubs->elements(), [&](const Value& stub) {
            return is_added(stub) && effects::text_at(stub, "name") + "-1" == host.value.text();
          }))
        hosts->remove(host.key);
    }
    if (hosts != nullptr && hosts->entries().empty()) program.remove("hosts");
  }
  std::erase_if(stubs->elements(), is_added);
  if (stubs->elements().empty()) additions.remove("stub");
}

}  // namespace

void restore_repairs(const std::string& effects_file, Workbench& bench) {
  Problems ignored("");
  auto saved = read_document(repairs_file_of(bench), ignored);
  if (!saved || is_there(effects_file) ||
      effects::text_at(*saved, "scenario") != scenario_digest(bench))
    return;
  saved->remove("scenario");
  const auto before = std::exchange(bench.file.additions, *saved);
  // One may name a script that is gone.
  if (!bench.scenario_of({})) {
    bench.file.additions = before;
    return;
  }
  bench.created.push_back("what the last test saved in " + repairs_file_of(bench));
}

void save_repairs(const std::string& effects_file, const Workbench& bench) {
  const auto path = repairs_file_of(bench);
  Problems ignored("");
  // A file of that name without the key is not ours.
  if (is_there(path) && read_document(path, ignored).value_or(Value()).find("scenario") == nullptr)
    return;
  auto saved = bench.file.additions;
  if (std::ranges::count_if(effects::tables_at(bench.scenario().document, "program"),
                            [](const Value& each) { return !effects::is_spared(each); }) > 1)
    remove_added_stubs(saved);
  if (auto* programs = saved.find("program")) {
    // The next test decides anew, because a program may be repaired or get an input by then.
    for (auto& program : programs->elements()) {
      program.remove("off");
      program.remove("why");
    }
    std::erase_if(programs->elements(),
                  [](const Value& each) { return each.entries().size() == 1; });
    if (programs->elements().empty()) saved.remove("program");
  }
  if (std::error_code kept; is_there(effects_file) || saved.entries().empty()) {
    std::filesystem::remove(path, kept);
    return;
  }
  saved.set("scenario", Value::of_text(scenario_digest(bench)));
  static_cast<void>(replace_file(
      path,
      "# What the programs needed to start. `logquake test` replaces this file; delete it to "
      "start afresh.\n" +
          to_toml(saved)));
}

}  // namespace logquake::scenario::service_test
