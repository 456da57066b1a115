#include "harness/scenario/required_probes.h"

#include <algorithm>

#include "harness/scenario/program_tables.h"
#include "sim/base/format.h"
#include "sim/base/suggested.h"

namespace logquake::scenario {
namespace {

/// Whether a campaign is expected to see the probe, unless told otherwise.
bool is_to_be_reached(const sim::Probe& probe) {
  return probe.kind == sim::ProbeKind::reachable || probe.kind == sim::ProbeKind::sometimes;
}

}  // namespace

std::vector<std::string> read_required_probes(TableReader& table, const Kit& kit,
                                              const std::vector<std::string>& programs) {
  const auto contains = [](const std::vector<std::string>& names, const std::string& name) {
    return std::find(names.begin(), names.end(), name) != names.end();
  };
  std::vector<std::string> known;
  std::vector<std::string> expected;
  for (const auto& probe : kit.probes()) {
    if (probe.kind != sim::ProbeKind::unreachable) known.emplace_back(probe.name);
    if (is_to_be_reached(probe)) expected.emplace_back(probe.name);
  }
  const auto names_in = [&](const std::string& key) {
    auto names = table.texts(key);
    for (const auto& name : names) {
      if (!contains(known, name) && !is_program_probe(name, programs))
        table.fail(key, Phrase("unknown probe \"{}\"{}", name, suggested(name, known)));
    }
    return names;
  };
  const bool names_them = table.has("require");
  auto required = names_them ? names_in("require") : expected;
  if (names_them && table.has("except")) {
    table.fail("except", Phrase("expected either require or except, found both"));
  }
  const auto except = names_in("except");
  std::erase_if(required, [&](const auto& name) { return contains(except, name); });
  return required;
}

}  // namespace logquake::scenario
