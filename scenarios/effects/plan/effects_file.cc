#include "scenarios/effects/plan/effects_file.h"

#include <algorithm>
#include <array>
#include <filesystem>
#include <utility>

#include "harness/document/document.h"
#include "harness/document/patterns.h"
#include "harness/document/text_files.h"
#include "reports/plain_text.h"
#include "scenarios/effects/plan/effect_text.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::scenario::effects {
namespace {

constexpr std::array added_lists{"topic", "database", "stub", "program"};

std::string beside_scenario(const Problems& problems, const std::string& name) {
  return std::filesystem::path(problems.file()).parent_path() / name;
}

/// A migration without its way back, or the CREATE statements of a README.
std::string script_text(const std::string& name, Problems& problems) {
  Problems own(beside_scenario(problems, name));
  auto text = read_plain_text(own.file(), own, std::size_t{32} << 20U).value_or("");
  problems.take(own, true);
  if (name.ends_with(".sql")) {
    const auto down = config::all_matches(text, R"((?im)^--\s*(\+goose |\+migrate |migrate:)down)");
    return text.substr(0, down.empty() ? text.size() : down.front().begin) + "\n;\n";
  }
  std::string statements;
  for (const auto& each :
       config::all_matches(text, R"((?is)CREATE\s+TABLE\s+[\w ."`]+\s*(\((?:[^()]++|(?1))*\)))"))
    statements += each.groups[0] + ";\n";
  return statements;
}

void merge_table(const Value& addition, Value& table, Problems& problems) {
  for (const auto& [key, place, value] : addition.entries()) {
    auto* own = table.find(key);
    if (key == "scripts") {
      auto sql = text_at(table, "sql") + "\n";
      for (const auto& name : value.elements()) sql += script_text(name.text(), problems);
      table.set("sql", Value::of_text(sql));
    } else if (own != nullptr && own->is(Value::Kind::table) && value.is(Value::Kind::table)) {
      for (const auto& each : value.entries()) own->set(each.key, each.value);
    } else if (own != nullptr && key == "after") {
      for (const auto& each : value.elements()) {
        if (!contains(own->elements(), each)) own->elements().push_back(each);
      }
    } else {
      table.set(key, value);
    }
  }
}

void remove_programs_that_are_off(std::vector<Value>& programs, Problems& problems) {
  std::vector<std::string> names;
  for (auto& program : programs) {
    if (const auto* off = program.find("off"); off != nullptr && off->boolean())
      names.push_back(text_at(program, "name"));
    if (const auto why = text_at(program, "why");
        !why.empty() && contains(names, text_at(program, "name")))
      problems.leave_out(format("program {}: {}", names.back(), why));
    program.remove("off");
    program.remove("why");
  }
  std::erase_if(programs,
                [&names](const Value& each) { return contains(names, text_at(each, "name")); });
  for (auto& program : programs) {
    if (auto* after = program.find("after"))
      std::erase_if(after->elements(),
                    [&names](const Value& each) { return contains(names, each.text()); });
    auto* hosts = program.find("hosts");
    for (const auto& each : hosts == nullptr ? std::vector<Value::Entry>() : hosts->entries()) {
      if (contains(names, each.value.text())) hosts->remove(each.key);
    }
  }
}

/// Makes the folder in which commands run absolute. By default it is the scenario's.
void resolve_directory(Value& effects, const Problems& problems) {
  const auto is_command = [](const Value& each) { return each.find("command") != nullptr; };
  const auto has_command = [&](const Value& input) {
    return is_command(input) || std::ranges::any_of(tables_at(input, "prepare"), is_command);
  };
  const auto* given = effects.find("directory");
  if (std::ranges::none_of(tables_at(effects, "input"), has_command) ||
      (given != nullptr && !given->is(Value::Kind::text)))
    return;
  const auto folder =
      std::filesystem::current_path() / beside_scenario(problems, text_at(effects, "directory"));
  effects.set("directory", Value::of_text((folder / "").lexically_normal().parent_path()));
}

std::string comment_of(const std::string& text) {
  return "# " + report::wrapped(report::readable(text), 110, "# ") + "\n";
}

}  // namespace

std::string text_at(const Value& table, std::string_view key) {
  const auto* value = table.find(key);
  return value == nullptr ? "" : value->text();
}

std::vector<Value> tables_at(const Value& table, std::string_view key) {
  const auto* list = table.find(key);
  return list == nullptr ? std::vector<Value>() : list->elements();
}

Value& named_table(Value& document, std::string_view list, const std::string& name) {
  if (document.find(list) == nullptr) document.set(list, Value::of_list({}));
  auto& tables = document.find(list)->elements();
  for (auto& table : tables) {
    if (text_at(table, "name") == name) return table;
  }
  tables.emplace_back().set("name", Value::of_text(name));
  return tables.back();
}

Value& inner_table(Value& table, const std::string& key) {
  return table.find(key) != nullptr ? *table.find(key) : table.set(key, {});
}

bool is_spared(const Value& program) {
  const auto* spare = program.find("spare");
  return spare != nullptr && spare->boolean();
}

std::optional<EffectsFile> read_effects_file(const std::string& path, Problems& problems) {
  Problems own(path);
  EffectsFile file;
  if (const auto document = read_document(path, own)) {
    TableReader root(*document, "", own);
    file.plan = read_effects_plan(root);
    if (std::ranges::all_of(file.plan.inputs, &Input::is_setup))
      own.add({1, 1}, "expected an [[input]]; delete the file to learn it again");
    file.learnt_from = root.text("learnt_from");
    if (root.table("tls")) file.additions.set("tls", Value::of_table());
    for (const auto* list : added_lists) {
      for (auto& table : root.tables(list))
        named_table(file.additions, list, table.required_text("name")) = table.everything();
    }
  }
  problems.take(own, true);
  problems.note_file(path);
  return own.empty() ? std::optional(std::move(file)) : std::nullopt;
}

std::string effects_file_text(const EffectsFile& file) {
  auto text = comment_of(
      R"(`logquake test` learnt this from runs without faults. Read it, because a service that is wrong without faults teaches wrong effects. Then commit it. Each `check` is "once", "may repeat" or "ignore". {marker} is a new number for each input.)");
  auto head = to_value(file.plan);
  head.remove("input");
  head.remove("accept");
  if (!file.learnt_from.empty()) head.set("learnt_from", Value::of_text(file.learnt_from));
  text += to_toml(head);
  for (const auto& input : file.plan.inputs) {
    Value one;
    one.set("input", Value::of_list({to_value(input)}));
    text += "\n" +
            comment_of(input.is_setup ? "sent once, before the others" : sentence_of(input)) +
            to_toml(one);
  }
  if (!file.additions.entries().empty())
    text += "\n" +
            comment_of(
                "The programs asked for these, and they are added to the scenario. Check any "
                "password here before you commit it.") +
            to_toml(file.additions);
  if (!file.plan.accepted.empty()) text += "\n" + to_toml(to_value(file.plan.accepted));
  return text;
}

void apply_effects_file(const EffectsFile& file, Value& document, Problems& problems) {
  for (const auto* list : added_lists) {
    for (const auto& addition : tables_at(file.additions, list))
      merge_table(addition, named_table(document, list, text_at(addition, "name")), problems);
  }
  if (file.additions.find("tls") != nullptr) inner_table(document, "tls");
  if (auto* programs = document.find("program"))
    remove_programs_that_are_off(programs->elements(), problems);
  if (auto* workloads = document.find("workload")) {
    const auto replaced = std::erase_if(workloads->elements(), [&file](const Value& each) {
      const auto reads_it = [&each](const std::string& consumer) {
        return consumer.ends_with(":" + text_at(each, "topic"));
      };
      return text_at(each, "type") == "http" ||
             (text_at(each, "type") == "produce" &&
              std::ranges::any_of(file.plan.consumers, reads_it));
    });
    if (replaced > 0)
      problems.inform(workloads->place,
                      "the inputs of `effects` replace the workloads for the programs");
    if (workloads->elements().empty()) document.remove("workload");
  }
  resolve_directory(document.set("effects", to_value(file.plan)), problems);
}

void import_effects(Value& document, Problems& problems) {
  auto* name = document.find("effects");
  if (name != nullptr && name->is(Value::Kind::table)) resolve_directory(*name, problems);
  if (name == nullptr || !name->is(Value::Kind::text)) return;
  if (name->text().empty()) return document.remove("effects");
  const auto path = beside_scenario(problems, name->text());
  const auto missing = format(
      "what the programs do with each input: `logquake test` has not written {} yet", name->text());
  document.remove("effects");
  if (std::error_code ignored; !std::filesystem::exists(path, ignored))
    return problems.leave_out(missing);
  if (const auto file = read_effects_file(path, problems))
    apply_effects_file(*file, document, problems);
}

}  // namespace logquake::scenario::effects
