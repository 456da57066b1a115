#include "app/service_test/own_commands.h"

#include <algorithm>

#include "harness/document/patterns.h"
#include "sim/base/format.h"

namespace logquake::scenario::service_test {
namespace {

bool is_prepared_by(const Input& input, const std::string& command) {
  return std::ranges::count(input.preparation, command, &Sample::command) > 0;
}

/// For the shell, with the client of the scenario's first database.
std::string sql_command(const Value& scenario, const std::string& sql) {
  const auto databases = effects::tables_at(scenario, "database");
  if (databases.empty()) return "./script.sh";
  return effects::text_at(databases.front(), "engine") == "postgres"
             ? format(R"('psql -c "{}"')", sql)
             : format(R"('mysql -u $MYSQL_USER $MYSQL_DATABASE -e "{}"')", sql);
}

}  // namespace

bool is_seed(const Input& input) { return input.is_setup && input.sample.is_command(); }

Sample command_sample(const std::string& flag, const std::string& command,
                      const Observation& start) {
  Sample sample{.origin = flag, .command = command};
  for (const auto& [name, program] : start.programs) {
    for (const auto port : program.ports) {
      if (!effects::is_assigned_port(port)) sample.listeners.push_back(format("{}:{}", name, port));
    }
    if (std::ranges::any_of(program.ports, effects::is_assigned_port))
      sample.listeners.push_back(name + ":0");
  }
  return sample;
}

bool lacks_commands(const std::vector<Input>& inputs, const GivenInputs& given) {
  const auto is_that_seed = [&given](const Input& each) {
    return is_seed(each) && each.sample.command == given.seed_data;
  };
  const auto is_unprepared = [&given](const Input& each) {
    return !each.is_setup && !is_prepared_by(each, given.prepare);
  };
  return (!given.seed_data.empty() && std::ranges::none_of(inputs, is_that_seed)) ||
         (!given.prepare.empty() && std::ranges::any_of(inputs, is_unprepared));
}

void put_commands(const GivenInputs& given, const Observation& start, std::vector<Input>& inputs) {
  // Learning finds updates again.
  std::erase_if(inputs, [&given](const Input& each) {
    return !each.update.empty() || (is_seed(each) && !given.seed_data.empty());
  });
  for (auto& input : inputs) {
    input.effects.clear();
    if (input.is_setup || given.prepare.empty()) continue;
    std::erase_if(input.preparation, [](const Sample& each) { return each.is_command(); });
    input.preparation.insert(input.preparation.begin(),
                             command_sample("--prepare", given.prepare, start));
  }
  if (!given.seed_data.empty())
    inputs.insert(inputs.begin(), {.sample = command_sample("--seed-data", given.seed_data, start),
                                   .is_setup = true});
}

std::string advice_to_prepare(const Input& input, const std::string& table, const Value& scenario) {
  const auto& sample = input.sample;
  const auto id = config::captured(sample.body + " " + sample.key + " " + sample.path,
                                   R"(([\w.@-]*\{marker\}[\w.@-]*))");
  const auto shown = config::replaced(id.empty() ? "{marker}" : id, "{marker}", "${MARKER}");
  if (std::ranges::any_of(input.preparation, &Sample::is_command))
    return format("The input names {}: let --prepare create the row with exactly that value.",
                  shown);
  const auto row =
      format(R"(INSERT INTO {} VALUES ('\''{}'\''))", table.empty() ? "TABLE" : table, shown);
  return format(
      "Each input needs a row of its own, for {}. Add a command that creates it, with all its "
      "columns:\n  --prepare {}",
      shown, sql_command(scenario, row));
}

std::string advice_to_seed(const std::vector<Input>& inputs, const Value& scenario) {
  if (std::ranges::any_of(inputs, is_seed))
    return "Let --seed-data add the data that it needs, or --prepare if each input needs its own.";
  return "Add a command that creates the data that it needs:\n  --seed-data " +
         sql_command(scenario, "INSERT INTO ...");
}

}  // namespace logquake::scenario::service_test
