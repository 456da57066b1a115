#include "harness/scenario/scenario_reader.h"

#include <algorithm>
#include <utility>

#include "harness/document/text_files.h"
#include "harness/scenario/allowances.h"
#include "harness/scenario/common_checkers.h"
#include "harness/scenario/covers_table.h"
#include "harness/scenario/fact_kinds.h"
#include "harness/scenario/fault_reader.h"
#include "harness/scenario/fault_sequence.h"
#include "harness/scenario/fault_words.h"
#include "harness/scenario/first_start.h"
#include "harness/scenario/kit_choice.h"
#include "harness/scenario/program_tables.h"
#include "harness/scenario/required_probes.h"
#include "harness/scenario/start_time.h"
#include "harness/scenario/step.h"
#include "harness/scenario/stored_defaults.h"
#include "harness/scenario/tls_table.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"
#include "sim/base/suggested.h"
#include "sim/base/suggestion.h"

namespace logquake::scenario {
namespace {

std::vector<std::string> names_of(const std::vector<Choice>& choices) {
  std::vector<std::string> names;
  for (const auto& choice : choices) names.push_back(choice.name);
  return names;
}

class Reader {
 public:
  Reader(const Catalog& catalog, Problems& problems, Scenario& scenario, Rehearsal rehearsal)
      : catalog_(catalog),
        problems_(problems),
        scenario_(scenario),
        rehearsal_(rehearsal),
        root_(scenario.document, "", problems) {}

  void read() {
    for (const auto& key : common_keys()) root_.know(key.name);
    read_head();
    scenario_.kit = choose_kit(root_, catalog_);
    if (scenario_.kit == nullptr) {
      // Without a kit nobody can tell which keys are right.
      root_.everything();
      return;
    }
    for (const auto& kit : catalog_.kits()) {
      if (kit.get() != scenario_.kit) continue;
      for (const auto& key : kit->keys()) root_.know(key.name);
    }
    check_defects();
    scenario_.setup = scenario_.kit->read(root_);
    read_workloads();
    read_faults();
    read_outside();
    read_expectations();
    read_healing();
    read_swarm();
    check_covers(root_);
    if (auto table = root_.table("probes"))
      scenario_.required_probes =
          read_required_probes(*table, *scenario_.kit, program_names(scenario_.document));
    scenario_.has_own_settle = root_.has("settle");
    root_.finish();
    if (problems_.empty()) scenario_.setup->finish(problems_);
    check_allowed_scopes(scenario_, problems_);
    read_steps();
    scenario_.bans.internal = scenario_.setup->internal_scopes();
    if (!scenario_.has_own_settle) scenario_.settle += scenario_.setup->further_settle();
    if (rehearsal_ != Rehearsal::none) {
      Problems found(problems_.file());
      for (const auto& [place, path] : late_steps_) {
        found.add(place, format("{}.at: is never injected: the workload ends after {}; set length "
                                "= \"...\" at the top of the file to extend it",
                                path, logquake::to_text(scenario_.length)));
      }
      scenario_.setup->rehearse(scenario_.document, found);
      problems_.take(found, rehearsal_ == Rehearsal::judged);
    }
    if (problems_.empty()) try_settings();
  }

 private:
  void read_head() {
    scenario_.name = root_.text("name", default_name());
    scenario_.about = root_.text("about");
    scenario_.length = span("length", scenario_.length);
    scenario_.settle = span("settle", scenario_.settle);
    scenario_.bans.allows_dead_links = root_.boolean("allow-dead-links", false);
    scenario_.bans.protects_data =
        root_.choice(defaults_key, {std::string(former_defaults), std::string(current_defaults)},
                     std::string(current_defaults)) == current_defaults;
    check_first_start(root_);
    scenario_.start = read_start_time(root_);
    read_network();
    check_tls_table(root_);
    if (const auto text = root_.optional_text("strategy")) {
      const auto strategy = sim::parse_strategy(*text);
      if (strategy) {
        scenario_.strategy = *strategy;
      } else {
        root_.fail_expected("strategy",
                            Phrase("\"fifo\", \"random\", \"random:20ms\" or \"pct:3:20ms\""));
      }
    }
    if (root_.has("max-events"))
      scenario_.max_events = root_.integer("max-events", 1, 1, 1'000'000'000'000);
    scenario_.defects = root_.texts("defects");
  }

  Duration span(std::string_view key, Duration otherwise) {
    constexpr Duration most = 8760h;  // chosen: a year; no run of it would come to its end
    const auto found = root_.duration(key, otherwise, 1ms);
    if (found <= most) return found;
    root_.fail_expected(key, Phrase("a duration of at most \"{}h\"", most / 1h));
    return otherwise;
  }

  // Two kits may share a model, and with it its defects.
  void check_defects() {
    std::vector<std::string> own;
    for (const auto& defect : scenario_.kit->defects()) own.emplace_back(defect.name);
    for (const auto& defect : scenario_.defects) {
      if (contains(own, defect)) continue;
      const auto all = catalog_.defects();
      const auto elsewhere = std::find_if(all.begin(), all.end(), [&defect](const auto& listed) {
        return listed.defect.name == defect;
      });
      if (elsewhere == all.end()) {
        root_.fail("defects", Phrase("unknown defect \"{}\"{}", defect, suggested(defect, own)));
      } else if (rehearsal_ !=
                 Rehearsal::none) {  // it would change nothing, and a hunt for it would never end
        root_.fail("defects", Phrase("\"{}\" is a defect of the plugin \"{}\", but this scenario "
                                     "uses the plugin \"{}\", which has {}",
                                     defect, elsewhere->kit, scenario_.kit->name(),
                                     own.empty() ? "none" : quoted_list(own)));
      }
    }
  }

  void read_network() {
    auto table = root_.table("network");
    if (!table) return;
    auto& network = scenario_.network;
    network.latency_low = table->duration("latency_low", network.latency_low, 1ns);
    network.latency_high = table->duration("latency_high", network.latency_high, 1ns);
    network.pair_offset = table->duration("pair_offset", network.pair_offset);
    if (network.latency_high < network.latency_low) {
      table->fail("latency_high", Phrase("{} is below latency_low, which is {}",
                                         logquake::to_text(network.latency_high),
                                         logquake::to_text(network.latency_low)));
    }
  }

  std::string default_name() const {
    const auto slash = scenario_.asked_for.find_last_of('/');
    auto name =
        slash == std::string::npos ? scenario_.asked_for : scenario_.asked_for.substr(slash + 1);
    if (name.ends_with(".toml")) name.resize(name.size() - 5);
    return name;
  }

  void read_workloads() {
    const auto known = names_of(scenario_.kit->workloads());
    for (auto& table : root_.tables("workload")) {
      const auto type = table.required_text("type");
      if (!table.has("type")) {
        table.everything();
      } else if (!contains(known, type)) {
        table.fail("type", Phrase("unknown workload \"{}\"{}", type, suggested(type, known)));
        table.everything();
      } else {
        scenario_.setup->add_workload(type, table);
      }
    }
  }

  void read_faults() {
    auto targets = scenario_.setup->targets();
    targets.are_all_known = problems_.empty();
    for (const auto& site : scenario_.kit->yield_sites()) targets.sites.emplace_back(site.name);
    auto steps = root_.tables("fault");
    std::vector<std::string> fact_kinds;
    if (!steps.empty() || rehearsal_ != Rehearsal::none) fact_kinds = fact_kinds_of(*scenario_.kit);
    std::vector<int> numbers;
    std::vector<int> branch_numbers;
    // A branch belongs to one seed, whose nodes are known once the swarm has picked its settings.
    const FaultTargets unchecked;
    const auto& branch_targets = scenario_.document.find("swarm") != nullptr ? unchecked : targets;
    for (auto& table : steps) {
      const bool is_branch = table.has("branch") && table.boolean("branch", false);
      if (auto step = read_fault_step(table, is_branch ? branch_numbers : numbers,
                                      is_branch ? branch_targets : targets, fact_kinds)) {
        if (const auto* at = std::get_if<sim::AtInstant>(&step->when);
            at != nullptr && !is_branch && at->since_start >= scenario_.length)
          late_steps_.emplace_back(table.place_of("at"), table.path());
        (is_branch ? scenario_.branch_plan : scenario_.plan).steps.push_back(*step);
      }
    }
    auto mix = root_.table("faults");
    if (!mix) return;
    // A swarm is read again for each seed; its file has been checked by then.
    mix->know("sequence");
    if (rehearsal_ != Rehearsal::none) check_fault_sequences(*mix, targets, fact_kinds);
    scenario_.unrestricted = mix->boolean("unrestricted", false);
    if (mix->keys() == std::vector<std::string>{"unrestricted"}) return;  // draws nothing
    std::vector<FaultFamily> families(fault_families.begin(), fault_families.end());
    families.insert(families.end(), asked_fault_families.begin(), asked_fault_families.end());
    families.push_back(FaultFamily::aimed);
    std::vector<std::string> known;
    for (const auto family : families) known.emplace_back(name_of(family));
    for (const auto& name : mix->texts("mix")) {
      const auto found = std::find(known.begin(), known.end(), name);
      if (found == known.end()) {
        mix->fail("mix", Phrase("unknown family of faults \"{}\"{}", name, suggested(name, known)));
      } else {
        scenario_.mix.families.insert(families[static_cast<std::size_t>(found - known.begin())]);
      }
    }
    if (!mix->has("mix"))
      scenario_.mix.families.insert(fault_families.begin(), fault_families.end());
    scenario_.mix.intensity = mix->ratio("intensity", scenario_.mix.intensity);
    scenario_.mix.errors = mix->boolean("errors", false);
    mix->boolean(may_miss_key, false);  // the runner reads it from the document
    accept_stored_keys(*mix);
    scenario_.buggify = mix->boolean("buggify", false);
    scenario_.buggify_off = mix->texts("buggify-off");
    std::vector<std::string> sites;
    for (const auto& site : catalog_.buggify_sites()) sites.emplace_back(site.name);
    for (const auto& site : scenario_.buggify_off) {
      if (!contains(sites, site))
        mix->fail("buggify-off", Phrase("unknown site \"{}\"{}", site, suggested(site, sites)));
    }
  }

  void read_outside() {
    if (!root_.has(journal_key)) return;
    const auto text = root_.placed_text(journal_key);
    const auto doors = scenario_.setup->doors();
    scenario_.journal = read_journal(text, problems_, [&](const JournalEntry& entry) {
      if (entry.kind == JournalEntry::Kind::fault) {
        const auto faults = faults_in_words(entry.text, *scenario_.setup, *scenario_.kit);
        return faults ? std::string() : faults.error().message;
      }
      const bool is_lost = entry.kind == JournalEntry::Kind::opens && !find_door(doors, entry.door);
      return is_lost ? format("{} has no listener for real clients", entry.door) : std::string();
    });
  }

  void read_steps() {
    const auto* steps = scenario_.document.find(steps_key);
    if (steps == nullptr || !problems_.empty()) return;
    if (!steps->is(Value::Kind::list) || scenario_.journal) {
      return problems_.add(steps->place, scenario_.journal
                                             ? "steps: expected either `steps` or a `journal`"
                                             : "steps: expected a list of texts");
    }
    for (const auto& line : steps->elements()) {
      if (!line.is(Value::Kind::text)) {
        problems_.add(line.place, Phrase("steps: expected a text, found {}", found_phrase(line)));
      } else if (auto step = read_step(line.text(), *scenario_.setup, *scenario_.kit); !step) {
        problems_.add(line.place, std::string("steps: ") + step.error().message);
      } else if (step->kind == Step::Kind::attack) {
        problems_.add(line.place,
                      Phrase("steps: an attack is stored as its faults, so write those"));
      } else {
        scenario_.steps.push_back(*std::move(step));
      }
    }
  }

  void read_healing() {
    if (auto table = root_.table("healing"))
      scenario_.healing = scenario::read_healing(*table, scenario_.setup->targets());
  }

  void read_swarm() {
    if (auto table = root_.table("swarm")) scenario_.swarm = scenario::read_swarm(*table);
  }

  // Both ends of what a setting may be must be right by themselves.
  void try_settings() {
    if (scenario_.swarm.settings.empty()) return;
    Value plain = scenario_.document;
    plain.remove("swarm");
    if (auto* faults = plain.find("faults")) faults->remove("sequence");
    if (auto* steps = plain.find("fault")) std::erase_if(steps->elements(), is_branch_step);
    for (const auto& trial : swarm_trials(scenario_.swarm)) {
      for (const auto& draw : trial.draws) {
        Value document = plain;
        std::string trouble;
        std::string settings;
        for (const auto& setting : draw) {
          if (trouble.empty()) trouble = assign(document, setting.key, setting.text);
          settings += (settings.empty() ? "" : ", ") + to_string(setting);
        }
        if (trouble.empty()) {
          Problems problems("");
          static_cast<void>(
              read_scenario(std::move(document), scenario_.asked_for, catalog_, {}, problems));
          if (!problems.empty()) trouble = problems.sorted().front().message.text();
        }
        if (trouble.empty()) continue;
        problems_.add(trial.place, Phrase("swarm: with {}: {}", settings, trouble));
        break;
      }
    }
  }

  void read_expectations() {
    const auto own = names_of(scenario_.kit->checkers());
    auto known = own;
    for (auto& name : names_of(common_checkers())) known.push_back(std::move(name));
    for (auto& table : root_.tables("expect")) {
      if (table.has("forbid") || table.has("allow")) {
        read_forbidden(table);
        read_allowances(table, scenario_);
        if (!table.has("checker")) continue;
      }
      const auto name = table.required_text("checker");
      if (!table.has("checker")) {
        table.everything();
      } else if (!contains(known, name)) {
        table.fail("checker", Phrase("unknown checker \"{}\"{}", name, suggested(name, known)));
        table.everything();
      } else if (auto factory =
                     contains(own, name)
                         ? scenario_.setup->checker(name, table)
                         : read_common_checker(name, table, fact_kinds_of(*scenario_.kit))) {
        scenario_.checkers.push_back(std::move(*factory));
      }
    }
    if (!root_.boolean("default-checkers", true)) {
      problems_.leave_out("the default checkers (default-checkers = false)");
      return;
    }
    const auto asked_for = static_cast<std::ptrdiff_t>(scenario_.checkers.size());
    for (auto& factory : scenario_.setup->checkers()) {
      const auto begin = scenario_.checkers.begin();
      const bool is_asked_for = std::any_of(
          begin, begin + asked_for,
          [&factory](const CheckerFactory& other) { return other.name == factory.name; });
      if (!is_asked_for) scenario_.checkers.push_back(std::move(factory));
    }
  }

  // Names of bars, and clauses that are in one.
  void read_forbidden(TableReader& table) {
    const auto bars = scenario_.kit->bars();
    std::vector<std::string> known;
    for (const auto& bar : bars) known.push_back(bar.name);
    for (const auto& bar : bars) known.insert(known.end(), bar.clauses.begin(), bar.clauses.end());
    for (const auto& text : table.texts("forbid")) {
      if (text == "gaps") {
        scenario_.bans.gaps = true;
        continue;
      }
      const auto colon = text.find(':');
      const auto name = text.substr(0, colon);
      const auto harm = report::harm_named(name);
      if (!contains(known, name)) {
        table.fail("forbid",
                   Phrase("unknown anomaly class \"{}\"{}", name, suggested(name, known)));
      } else if (colon != std::string::npos) {
        read_scoped_ban(table, harm, text);
        continue;
      }
      for (const auto& bar : bars) {
        if (bar.name == name) scenario_.forbidden.insert(bar.clauses.begin(), bar.clauses.end());
      }
      scenario_.forbidden.insert(name);
      if (harm) {
        scenario_.bans.harms.push_back({*harm});
      } else {
        scenario_.bans.clauses.insert(name);
      }
    }
  }

  void read_scoped_ban(TableReader& table, std::optional<report::Harm> harm,
                       const std::string& text) {
    const auto scope = text.substr(text.find(':') + 1);
    if (harm && is_scope(scope)) return scenario_.bans.harms.push_back({*harm, scope});
    table.fail("forbid",
               Phrase("\"{}\": expected an anomaly class and a topic, table, group or queue, as in "
                      "\"loss:topic=orders\" or \"duplicates:table=copy.users\"",
                      text));
  }

  const Catalog& catalog_;
  Problems& problems_;
  Scenario& scenario_;
  Rehearsal rehearsal_;
  std::vector<std::pair<Place, std::string>> late_steps_;  // that strike after the load's end
  TableReader root_;
};

}  // namespace

bool is_branch_step(const Value& step) {
  const auto* branch = step.find("branch");
  return branch != nullptr && branch->boolean();
}

void read_sections(Scenario& scenario, const Catalog& catalog, Rehearsal rehearsal,
                   Problems& problems) {
  Reader(catalog, problems, scenario, rehearsal).read();
}

}  // namespace logquake::scenario
