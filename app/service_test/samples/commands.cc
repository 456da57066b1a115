// Finds assignments, curl commands and console producers in lines of text.
#include <algorithm>

#include "app/service_test/samples/answers.h"
#include "app/service_test/samples/readers.h"
#include "app/service_test/samples/requests.h"
#include "models/connect/data/avro_types.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::scenario::service_test::samples {

namespace {

constexpr auto sender_names =
    R"((curl|kcat|kafkacat|kafka-(?:avro-)?console-producer)(?:\.exe|\.sh|\.bat|:[\w.]+)?)";

/// Returns where the value ends, if the line assigns one that is known.
std::optional<std::size_t> read_assignment(ExampleFile& file, std::size_t offset) {
  const auto start =
      captured(file.line_at(offset),
               R"(^(\s*(?:\$ )?(?:(?i:export|local|readonly|set) +)?\$?\w+\s*[:?]?= *))");
  if (start.empty()) return std::nullopt;
  const auto name = captured(start, R"((\w+)\s*[:?]?=)");
  const auto pipeline = pipeline_at(file, offset + start.size());
  const auto& words = pipeline.commands[0].words;
  if (words.empty() || !pipeline.problem.empty() ||
      has_match(words[0], R"(^\{\{(?!uuid|timestamp)[^{}]*\}\}$)")) {
    file.variables.erase(name);
    return std::nullopt;
  }
  file.variables[name] = words[0];
  return pipeline.end;
}

std::string unescaped(const std::string& text) {
  return replaced(replaced(text, "\\n", "\n"), "\\t", "\t");
}

Result<std::string> output_of(const ExampleFile& file, const std::vector<std::string>& words,
                              const Result<std::string>& input) {
  std::vector<std::string> operands;
  for (std::size_t at = 1; at < words.size(); ++at) {
    if (!words[at].starts_with('-')) operands.push_back(words[at]);
  }
  const auto program = words.empty() ? "" : words[0];
  if (program == "cat") return operands.empty() ? input : file.read(operands[0]);
  if (program == "jq" && !operands.empty() && operands[0] == ".")
    return operands.size() == 1 ? input : file.read(operands[1]);
  if (program == "echo" && !operands.empty())
    return words[1] == "-e" ? unescaped(joined(operands, " ")) : joined(operands, " ");
  if (program == "printf" && !operands.empty()) {
    std::size_t used = 0;
    return rewritten(unescaped(operands[0]), "%[sd]", [&](const Regex::Match&) {
      return ++used < operands.size() ? operands[used] : "";
    });
  }
  return Error{ErrorCode::invalid_argument, "reads the output of another program"};
}

/// The lines that a document shows as typed into a producer. Moves `end` past them.
std::string typed_records(const ExampleFile& file, std::size_t& end) {
  std::string records;
  while (file.line_at(end).empty()) {
    const auto line = file.line_at(end + 1);
    const auto record = captured(line, R"(^\s*(?|> ?(.+)|(\{.*\})\s*)$)");
    if (record.empty()) break;
    records += record + "\n";
    end += line.size() + 1;
  }
  return records;
}

/// The console producer reads "name:value,name:value\t" before the key.
void take_headers(const std::string& options, Sample& record) {
  const auto sign = [&options](const std::string& name, const char* otherwise) {
    const auto given = captured(options, format(R"(\bheaders\.{}=(.+))", name));
    return given.empty() ? otherwise : replaced(given, "\\t", "\t");
  };
  const auto delimiter = sign("delimiter", "\t");
  const auto between = sign("separator", ",");
  const auto inside = sign(R"(key\.separator)", ":");
  const auto end = record.body.find(delimiter);
  if (!has_match(options, R"(parse\.headers=true)") || end == std::string::npos) return;
  for (const auto& each : all_matches(replaced(record.body.substr(0, end), between, "\n"), ".+")) {
    const auto& header = each.groups[0];
    if (const auto at = header.find(inside); at != std::string::npos)
      record.headers[header.substr(0, at)] = filled(header.substr(at + inside.size()));
  }
  record.body.erase(0, end + delimiter.size());
}

Result<std::string> value_schema_in(const ExampleFile& file, const std::string& options) {
  const auto path = captured(options, R"(value\.schema\.file=(.+))");
  const auto text = path.empty() ? captured(options, R"(value\.schema=(\{(?:[^{}]++|(?1))*\}))")
                                 : file.read(path);
  if (!text || text->empty()) return text;
  auto schema = with_valid_avro_names(*text);
  if (const auto parsed = connect::parse_avro_schema(connect::json_or_null(schema)); !parsed)
    return Error{ErrorCode::invalid_argument, "has an invalid schema: " + parsed.error().message};
  return schema;
}

void add_records(ExampleFile& file, const std::string& origin,
                 const std::vector<std::string>& words, std::string input) {
  const auto options = "\n" + joined(words, "\n") + "\n";
  const auto topic = captured(options, R"(\n(?:--topic[=\n]|-t\n?)([\w.-]+)\n)");
  auto separator =
      replaced(captured(options, R"((?:(?<!headers\.)key\.separator=|\n-K\n?)(.+))"), "\\t", "\t");
  if (!has_match(options, R"(parse\.key=true|\n-K)"))
    separator.clear();
  else if (separator.empty())
    separator = "\t";
  if (connect::parse_json(filled(input))) input = replaced(input, "\n", "");
  constexpr std::size_t most_records = 3;  // chosen: further lines of a data file add nothing
  auto lines = all_matches(input, R"(\S.*)");
  lines.resize(std::min(lines.size(), most_records));
  const auto schema = value_schema_in(file, options);
  if (!schema)
    return file.found.skipped.push_back(
        format("{}: the producer {}", origin, schema.error().message));
  for (const auto& line : lines) {
    Sample record{.origin = origin, .topic = topic, .avro_schema = *schema, .body = line.groups[0]};
    note_placeholders(record.body, record);
    take_headers(options, record);
    for (const auto& header : all_matches(options, R"(\n-H\n?([^=\n]+)=(.*))"))
      record.headers[header.groups[1]] = filled(header.groups[2]);
    if (const auto at = record.body.find(separator); at != std::string::npos) {
      record.key = filled(record.body.substr(0, at));
      record.body.erase(0, at + separator.size());
    }
    if (record.key.empty()) record.key = filled(captured(options, R"(\n-k\n?(.+))"));
    record.body = filled(record.body);
    file.found.samples.push_back(std::move(record));
  }
}

void read_pipeline(ExampleFile& file, ShellPipeline& pipeline, std::size_t offset) {
  Result<std::string> input = Error{ErrorCode::not_found, "reads its standard input"};
  for (const auto& command : pipeline.commands) {
    if (command.input) input = *command.input;
    if (!command.input_file.empty()) input = file.read(command.input_file);
    std::string program;
    auto word = command.words.begin();
    while (word != command.words.end() && program.empty())
      program = captured(*word++, format("(?:^|/){}$", sender_names));
    const std::vector<std::string> words(word, command.words.end());
    const auto options = joined(words, " ");
    const auto skip = [&](const std::string& why) {
      file.found.skipped.push_back(format("{}: {} {}", file.origin_at(offset), program, why));
    };
    if (!pipeline.problem.empty()) {
      if (has_match(options, "^(-|http|localhost)")) skip(pipeline.problem);
    } else if (program == "curl") {
      const auto request = curl_request(file, words, input);
      if (!request)
        skip(request.error().message);
      else if (*request)
        file.found.samples.emplace_back(**request).origin = file.origin_at(offset);
    } else if (!words.empty() && !has_match(options, "(^| )-[CLGQ]")) {
      if (input.is(ErrorCode::not_found)) {
        const auto path = captured(options, R"((?:^| )-l ([^-\s]\S*))");
        if (!path.empty())
          input = file.read(path);
        else
          input = has_match(options, "--topic|-P") ? typed_records(file, pipeline.end) : "";
      }
      if (input)
        add_records(file, file.origin_at(offset), words, *input);
      else
        skip(input.error().message);
    }
    input = output_of(file, command.words, input);
  }
}

/// The script of `docker exec kafka sh -c "…"`.
void read_inner_script(ExampleFile& file, const std::string& script, std::size_t offset) {
  if (has_match(script, "sh -c")) return;
  const auto lines = std::ranges::count(std::string_view(file.text).substr(0, offset), '\n');
  auto text = std::string(static_cast<std::size_t>(lines), '\n') + script;
  file.budget.spend(offset / 16);
  file.text.swap(text);
  read_script(file);
  file.text.swap(text);
}

}  // namespace

std::optional<std::size_t> read_command_line(ExampleFile& file, std::size_t offset) {
  const std::string line(file.line_at(offset));
  const auto count = [&] { return file.found.samples.size() + file.found.skipped.size(); };
  const auto count_before = count();
  const auto assigned = read_assignment(file, offset);
  if (assigned > offset + line.size() && !has_match(line, sender_names)) return assigned;
  const auto variable = captured(line, R"(^\s*(?:\$ )?(?:(?:export|local) +)?(\w+)="?\$\()");
  auto end = offset;
  for (const auto& match :
       all_matches(line, format(R"(\b(?:echo|printf|cat|jq|(?:ba)?sh -c|{})\s)", sender_names))) {
    const auto start = offset + match.begin;
    if (start < end) continue;
    constexpr std::size_t for_patterns = 1000;
    if (!file.budget.spend(match.begin / 16 + for_patterns) && !file.may_read_line(offset)) break;
    const auto known = file.found.samples.size();
    auto pipeline =
        pipeline_at(file, start, std::ranges::count(line.substr(0, match.begin), '`') % 2 == 1);
    const auto& words = pipeline.commands[0].words;
    if (words.size() > 2 && words[0].ends_with("sh") && words[1] == "-c")
      read_inner_script(file, words[2], start);
    else
      read_pipeline(file, pipeline, start);
    file.budget.spend(4 * (pipeline.end - start));
    if (!pipeline.problem.empty()) continue;
    if (end == offset && !variable.empty())
      hand_on_output(file, variable, pipeline, file.found.samples.size() > known);
    end = pipeline.end;
  }
  return count() > count_before ? std::optional(end) : std::nullopt;
}

void read_script(ExampleFile& file) {
  for (std::size_t at = 0; at < file.text.size() && file.may_read_line(at);
       at += file.line_at(at).size() + 1) {
    if (has_match(file.line_at(at), R"(^\s*[^#\s])")) at = read_command_line(file, at).value_or(at);
  }
}

}  // namespace logquake::scenario::service_test::samples
