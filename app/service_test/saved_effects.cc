#include "app/service_test/saved_effects.h"

#include <algorithm>
#include <filesystem>
#include <set>
#include <sstream>
#include <utility>

#include "app/service_test/test_run.h"
#include "commands/cli/commands.h"
#include "harness/document/document.h"
#include "harness/document/json_fields.h"
#include "harness/document/patterns.h"
#include "reports/plain_text.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::scenario::service_test {
namespace {

struct TomlLine {
  std::string whole;
  std::string code;  // without blanks
  std::string comment;
};

std::vector<TomlLine> toml_lines(const std::string& text) {
  std::vector<TomlLine> lines;
  std::istringstream stream(config::replaced(text, "\r\n", "\n"));
  for (std::string line; std::getline(stream, line);) {
    // The first "#" outside quotes.
    auto comment = config::captured(line, R"(^(?:[^#"']|"(?:[^"\\]|\\.)*+"|'[^']*+')*+(#.*))");
    auto code = line.substr(0, line.size() - comment.size());
    std::erase_if(code, [](char each) { return each == ' ' || each == '\t'; });
    lines.push_back({line, std::move(code), std::move(comment)});
  }
  return lines;
}

/// Its test.json. In the store, the newest that is of this effects file.
Result<OrderedJson> last_result(const std::string& out, const std::string& effects_file) {
  std::error_code ignored;
  std::set<std::pair<std::filesystem::file_time_type, std::string>, std::greater<>> files;
  const auto add = [&](const std::filesystem::path& folder) {
    files.emplace(std::filesystem::last_write_time(folder / "test.json", ignored),
                  folder / "test.json");
  };
  if (out.empty()) {
    for (const auto& each : std::filesystem::directory_iterator("store", ignored)) add(each.path());
  } else {
    add(out);
  }
  for (const auto& [time, path] : files) {
    Problems unreadable(path);
    auto json = json_or_discarded<OrderedJson>(read_text_file(path, unreadable).value_or(""));
    const auto name = json.is_object() ? json["effects_file"] : OrderedJson();
    if (name.is_string() && json["findings"].is_array() &&
        (!out.empty() ||
         std::filesystem::equivalent(name.get<std::string>(), effects_file, ignored)))
      return json;
  }
  return Error{ErrorCode::invalid_argument,
               format("found no test of {} in {}; name the folder of its test.json with --out",
                      effects_file, out.empty() ? "store" : out)};
}

std::string text_in(const OrderedJson& json, const char* key) {
  return json.is_object() && json.contains(key) && json[key].is_string()
             ? json[key].get<std::string>()
             : "";
}

}  // namespace

std::string with_comments(const std::string& text, const std::string& edited,
                          const std::string& generated) {
  std::set<std::string> known;
  for (const auto* each : {&generated, &text}) {
    for (const auto& line : toml_lines(*each)) known.insert(line.comment);
  }
  auto lines = toml_lines(text);
  auto next = lines.begin();
  std::string above;
  for (const auto& line : toml_lines(edited)) {
    const bool is_users = !known.contains(line.comment) && !line.comment.empty();
    const auto same = line.code.empty()
                          ? lines.end()
                          : std::ranges::find(next, lines.end(), line.code, &TomlLine::code);
    if (same == lines.end()) {
      if (is_users) above += line.comment + "\n";
      continue;
    }
    same->whole = format("{}{}{}", std::exchange(above, {}), same->whole,
                         is_users ? "  " + line.comment : "");
    next = same + 1;
  }
  std::string result;
  for (const auto& line : lines) result += line.whole + "\n";
  return result + above;
}

Status save_effects(const std::string& path, const effects::EffectsFile& file) {
  const Error unwritable{ErrorCode::io_error, path + ": cannot be written"};
  Problems ignored(path);
  auto text = effects::effects_file_text(file);
  const auto old = read_text_file(path, ignored);
  if (const auto read = old ? effects::read_effects_file(path, ignored) : std::nullopt) {
    // A "#" may also be part of a text of several lines.
    const auto commented = with_comments(text, *old, effects::effects_file_text(*read));
    if (parse_document(commented, ignored) == parse_document(text, ignored)) text = commented;
  }
  if (old == text) return {};
  auto backup = path + ".old";
  for (int number = 2; is_there(backup); ++number) backup = format("{}.old{}", path, number);
  if (std::error_code error; old && !std::filesystem::copy_file(path, backup, error))
    return unwritable;
  if (!replace_file(path, text)) return unwritable;
  print_error(format("Wrote {}: read it, and commit it{}\n", path,
                     old ? "; the previous one is " + backup : ""));
  return {};
}

Status accept_findings(const std::vector<std::string>& numbers, const std::string& out,
                       const std::string& effects_file) {
  const auto invalid = [](std::string why) {
    return Error{ErrorCode::invalid_argument, std::move(why)};
  };
  Problems problems(effects_file);
  const auto file = effects::read_effects_file(effects_file, problems);
  auto text = read_text_file(effects_file, problems);
  if (!file || !text) return invalid(problems.to_text());
  const auto result = last_result(out, effects_file);
  if (!result) return result.error();
  const auto& findings = result->at("findings");
  const bool has_crlf = text->find("\r\n") != std::string::npos;
  auto known = file->plan.accepted;
  std::string said;
  for (const auto& word : config::all_matches(joined(numbers, ",") + ",", "([^,]*),")) {
    const auto number = parse_number<std::size_t>(word.groups[1]).value_or(0);
    if (number == 0 || number > findings.size())
      return invalid(format("expected the number of a finding, found \"{}\"; the last test has {}",
                            word.groups[1], report::counted(std::ssize(findings), "finding")));
    const auto& finding = findings[number - 1];
    if (!finding.contains("acceptance"))
      return invalid("an earlier release made the last test: run it again, and then accept");
    const auto document =
        parse_document(text_in(finding, "acceptance"), problems).value_or(Value());
    TableReader root(document, "", problems);
    auto accepted = effects::read_effects_plan(root).accepted;
    if (accepted.empty())
      return invalid(
          format("finding {} cannot be accepted: {}", number, text_in(finding, "state")));
    std::erase_if(accepted,
                  [&known](const auto& each) { return std::ranges::count(known, each) > 0; });
    known.insert(known.end(), accepted.begin(), accepted.end());
    const auto what =
        report::readable(format("if {}: {}", text_in(finding, "fault"), text_in(finding, "state")));
    said +=
        format("Accepted {}in {}, {}\n", accepted.empty() ? "already " : "", effects_file, what);
    if (accepted.empty()) continue;
    const auto added = format("\n# {}\n{}", report::wrapped(what, 110, "# "),
                              to_toml(effects::to_value(accepted)));
    *text += has_crlf ? config::replaced(added, "\n", "\r\n") : added;
  }
  if (!parse_document(*text, problems)) return invalid(problems.to_text());
  if (!replace_file(effects_file, *text))
    return Error{ErrorCode::io_error, effects_file + ": cannot be written"};
  print_error(said);
  return {};
}

}  // namespace logquake::scenario::service_test
