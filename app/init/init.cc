#include "app/init/init.h"

#include "app/init/clients.h"
#include "app/init/cluster.h"
#include "app/init/compose_start.h"
#include "app/init/connectors.h"
#include "app/init/environments.h"
#include "app/init/given_command.h"
#include "app/init/observed_names.h"
#include "app/init/programs.h"
#include "app/init/rendered.h"
#include "app/init/topics.h"
#include "app/init/trial_run.h"
#include "harness/scenario/covers_table.h"
#include "importers/observed_clients.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"

namespace logquake::scenario {
extern const std::string_view init_example_toml;  // example.toml
}

namespace logquake::scenario::init {
namespace {

std::string covers_toml(const ScenarioDraft& draft, const Draft& subjects) {
  std::string text =
      "\n# Every result repeats these. Check an entry, correct the scenario if needed, then delete "
      "it.\n[covers]\n";
  for (const auto& [key, entries] :
       {std::pair("guessed", &draft.guessed), std::pair("left_out", &draft.skipped)}) {
    if (entries->empty()) continue;
    text += std::string(key) + " = [\n";
    for (const auto& entry : *entries) text += "  " + subjects.covers_entry(entry) + ",\n";
    text += "]\n";
  }
  return text;
}

void add_faults(Draft& draft) {
  draft.add({"[faults]",
             "Each seed injects different faults, aimed at replication, commits and recovery.",
             {{"mix", toml_text("aimed")}}});
}

std::vector<std::string> new_lines(std::vector<std::string> lines,
                                   const std::vector<std::string>& known) {
  std::erase_if(lines, [&known](const auto& line) { return contains(known, line); });
  return lines;
}

std::vector<std::string> consumed_topics(const FoundApplication& application) {
  std::vector<std::string> consumed;
  for (const auto& group : application.groups)
    consumed.insert(consumed.end(), group.topics.begin(), group.topics.end());
  return consumed;
}

/// Adds the simulated clients to `draft`, and leaves out the parts that do not work without faults.
void add_working_clients(const Project& project, const FoundApplication& application,
                         const DraftedCluster& cluster, const ConnectorTopics& topics,
                         Draft without_links, Draft& draft) {
  add_clients(application, cluster, topics, draft);
  if (!draft.result().failure.empty())
    return;  // a trial would leave out all that the mistake stops
  // Without a source, its readers get a producer, which can show that a sink does not work either.
  for (int trial = 0; trial < 3; ++trial) {
    const auto refusals = try_draft(draft);
    if (refusals.empty()) break;
    for (const auto& [part, why] : refusals) without_links.refuse(part, why);
    draft = without_links;
    add_clients(application, cluster,
                add_connectors(project, cluster, consumed_topics(application), draft), draft);
  }
}

ScenarioDraft finished_draft(const FoundApplication& application, Draft& draft) {
  add_faults(draft);
  for (const auto& file : draft.outside_files())
    draft.found(file + ": it is outside the project, and reports can contain its text");
  auto result = draft.result();
  if (result.found.empty()) {
    result.toml = init_example_toml;
    result.guessed = {
        "everything: no Kafka configuration here can be simulated, so the scenario is an example: "
        "MySQL, "
        "Debezium, Kafka and a JDBC sink"};
  }
  const auto as_written = draft.with_mistakes(result.toml);
  const bool has_mistakes = as_written != result.toml;
  result.toml = as_written + covers_toml(result, draft);
  if (!application.groups.empty() || !application.producers.empty())
    result.toml.insert(
        result.toml.find("length = "),
        format("observed = \"{}\"    # `logquake test` writes it\n", config::observed_file_name));
  // Each run finds these again in the files, so they are printed but not written.
  if (const auto scenario =
          result.found.empty() || has_mistakes ? std::nullopt : draft.scenario()) {
    const auto covers = covers_of(*scenario);
    std::ranges::move(new_lines(covers.guessed, result.guessed),
                      std::back_inserter(result.guessed));
    std::ranges::move(new_lines(covers.left_out, result.skipped),
                      std::back_inserter(result.skipped));
  }
  return result;
}

ScenarioDraft draft_both(const std::string& folder, const Catalog& catalog,
                         const std::string& environment, const StartOptions& start,
                         bool needs_clients, std::string* development_file = nullptr) {
  Draft draft(folder, catalog);
  Project project(folder, draft);
  project.command = start.command;
  start_with_compose_command(folder, start.compose, project, draft);
  if (!draft.result().error.empty()) return draft.result();
  add_rendered(folder, project, draft);
  choose_environment(environment, project, draft);
  if (!draft.result().error.empty()) return draft.result();
  const auto cluster = add_cluster(project, draft);
  if (!draft.result().error.empty()) return draft.result();
  if (development_file != nullptr && cluster.is_assumed) *development_file = cluster.source;
  auto application = find_application(project, draft);
  add_observed_names(folder, application, draft);
  if (!draft.result().error.empty()) return draft.result();
  add_topics(project, cluster, application.topics(), draft);
  const auto without_links = draft;
  const auto topics = add_connectors(project, cluster, consumed_topics(application), draft);
  auto with_programs = draft;
  if (needs_clients)
    add_working_clients(project, application, cluster, topics, without_links, draft);
  auto result = needs_clients ? finished_draft(application, draft) : draft.result();

  correct_services_by_compose(project);
  const auto builds = add_programs(folder, project, application, cluster, topics, with_programs);
  auto& programs = result.programs;
  if (builds) {
    add_faults(with_programs);
    programs.toml =
        draft.without_compose_variables(with_programs.with_mistakes(with_programs.result().toml)) +
        covers_toml(with_programs.result(), with_programs);
    programs.toml.insert(
        programs.toml.find("length = "),
        format("effects = \"logquake-{}.effects.toml\"    # `logquake test` writes it\n",
               start.command.empty() ? "programs" : name_of_command(start.command)));
    programs.found = new_lines(with_programs.result().found, result.found);
    programs.guessed = new_lines(with_programs.result().guessed, result.guessed);
    programs.build_commands = *builds;
  }
  programs.skipped = new_lines(with_programs.result().skipped, result.skipped);
  return result;
}

}  // namespace

ScenarioDraft draft_scenario(const std::string& folder, const Catalog& catalog,
                             const std::string& environment) {
  std::string development_file;
  auto draft = draft_both(folder, catalog, environment, {}, true, &development_file);
  if (development_file.empty() || !draft.error.empty()) return draft;
  // The assumed cluster must not hide a mistake in the user's own.
  auto as_it_is = draft_both(
      folder, catalog,
      environment.empty() ? development_file : environment + "," + development_file, {}, true);
  return as_it_is.error.empty() && !as_it_is.failure.empty() &&
                 (draft.failure.empty() || as_it_is.is_cluster_broken)
             ? as_it_is
             : draft;
}

ScenarioDraft draft_programs(const std::string& folder, const Catalog& catalog,
                             const std::string& environment, const StartOptions& start) {
  return draft_both(folder, catalog, environment, start, false);
}

}  // namespace logquake::scenario::init
