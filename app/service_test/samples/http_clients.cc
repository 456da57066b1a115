// Requests that were saved by an editor's HTTP client or by Postman.
#include <algorithm>
#include <utility>

#include "app/service_test/samples/answers.h"
#include "app/service_test/samples/readers.h"
#include "app/service_test/samples/requests.h"
#include "sim/base/ascii.h"
#include "sim/base/base64.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"

namespace logquake::scenario::service_test::samples {

namespace {

constexpr auto definition_pattern = R"((?m)^@([\w.-]+) *= *(.*\S))";

/// The positions of a file's requests, by their `# @name`.
using RequestNames = std::map<std::string, std::size_t>;

/// The one that is meant for this computer, if its name says so.
std::size_t local_one_of(const std::vector<std::string>& environments) {
  for (const auto* pattern : {"(?i)local", "(?i)dev"}) {
    const auto found = std::ranges::find_if(
        environments, [pattern](const std::string& each) { return has_match(each, pattern); });
    if (found != environments.end()) return static_cast<std::size_t>(found - environments.begin());
  }
  return 0;
}

void note_environment(ExampleFile& file, const std::vector<std::string>& environments) {
  if (environments.size() < 2) return;
  for (auto& sample : file.found.samples)
    sample.notes.push_back("its variables are those of " +
                           environments[local_one_of(environments)]);
}

/// Those of JetBrains' HTTP client, and the .env file of {{$dotenv NAME}}. Returns the environments.
std::vector<std::string> read_http_variables(ExampleFile& file) {
  std::vector<Json> documents;
  std::vector<std::string> environments;
  for (const auto* name : {"http-client.env.json", "http-client.private.env.json"}) {
    const auto text = file.read(name);
    for (const auto& each :
         members(documents.emplace_back(connect::json_or_null(text ? *text : "")))) {
      if (each.name != "$shared" && !contains(environments, each.name))
        environments.push_back(each.name);
    }
  }
  const auto chosen = environments.empty() ? "" : environments[local_one_of(environments)];
  for (const auto& environment : {std::string("$shared"), chosen}) {
    for (const auto& document : documents) {
      for (const auto& [name, value] : members(member(document, environment)))
        file.variables[name] = plain(value);
    }
  }
  const auto dotenv = has_match(file.text, R"(\$dotenv)") ? file.read(".env") : std::string();
  for (const auto& line :
       all_matches(dotenv ? *dotenv : "",
                   R"re((?m)^(?:export +)?(\w+) *= *(?|"(.*)"|'(.*)'|(.*?))(?: +#.*)? *$)re"))
    file.variables["$dotenv " + line.groups[1]] = line.groups[2];
  return environments;
}

/// What a script before a request sets to a literal. Anything that it computes is invented.
void read_script_constants(ExampleFile& file, std::string_view script) {
  for (const auto& match : all_matches(
           script,
           R"re(\.set\( *["']([\w.-]+)["'] *, *(?|"([^"\\]*)"|'([^'\\]*)'|(-?[\d.]+)) *\))re"))
    file.variables[match.groups[1]] = match.groups[2];
}

/// Reads the request that begins at `at`, and moves that to its last line.
void read_http_request(ExampleFile& file, const RequestNames& named, std::size_t& at) {
  const auto expanded = [&](std::string_view text) {
    return with_named_answers(file, named, file.expanded(std::string(text)));
  };
  std::string_view line = file.line_at(at);
  const auto advance = [&] {
    const auto next = at + line.size() + 1;
    if (next >= file.text.size() || file.line_at(next).starts_with("###")) return false;
    at = next;
    line = file.line_at(at);
    return true;
  };
  Sample request{.origin = file.origin_at(at), .method = captured(line, R"(^\s*([A-Z]+) )")};
  if (request.method.empty()) request.method = "GET";
  auto url = captured(line, R"(^\s*(?:[A-Z]+ +)?(.*?)(?: +HTTP/[\d.]+)?\s*$)");
  while (advance() && !trim(line).empty()) {
    if (has_match(line, R"(^(\s*[?&]|\s+/(?!/)))"))
      url += captured(line, R"(^\s*(.*?)(?: +HTTP/[\d.]+)?\s*$)");
    else if (has_match(line, R"(^\s*[{\[])"))
      break;
    else
      add_header(request, expanded(line));
  }
  if (has_match(line, R"(^\s*(\[|\{(?!\{)))")) request.body = std::string(line) + "\n";
  std::string handler;
  for (bool is_handler = false; advance();) {
    is_handler = is_handler || has_match(line, R"(^(>|<> |@\w+ *=))");
    if (is_handler) handler += std::string(line) + "\n";
    if (is_handler || has_match(line, R"(^\s*(#|//))")) continue;
    const auto path = captured(line, R"(^<@? +(.*\S))");
    const auto content = path.empty() ? Result<std::string>(std::string(line)) : file.read(path);
    if (!content)
      return file.found.skipped.push_back(
          format("{}: the request {}", request.origin, content.error().message));
    request.body += *content + "\n";
  }
  request.body = trim(expanded(request.body));
  const auto type = request.headers["content-type"];
  if (type.empty()) request.headers.erase("content-type");
  if (type.starts_with("multipart/")) request.body = replaced(request.body + "\n", "\n", "\r\n");
  if (type.starts_with(form_type)) request.body = replaced(request.body, "\n", "");
  auto& authorization = request.headers["authorization"];
  if (const auto login = captured(authorization, R"(^Basic (\S+[ :]\S+)$)"); !login.empty())
    authorization = "Basic " + to_base64(view_of(replaced(login, " ", ":")));
  url = expanded(url);
  // The Location of an earlier answer is the whole address.
  if (has_match(url, R"((?i)^\$\{\w*location\w*\})")) url.insert(0, "/");
  if (url.starts_with('/')) url.insert(0, request.headers["host"]);
  file.found.samples.push_back(finished(request, url));
  hand_on_from_script(file, handler);
  for (const auto& match : all_matches(handler, definition_pattern))
    file.variables[match.groups[1]] = match.groups[2];
}

/// The enabled entries of one of Postman's lists of keys and values.
std::vector<FormField> postman_fields(const ExampleFile& file, const Json& list) {
  std::vector<FormField> fields;
  for (const auto& entry : elements(list)) {
    if (member(entry, "disabled") != Json(true) && text_member(entry, "type") != "file")
      fields.push_back({text_member(entry, "key"), file.expanded(plain(member(entry, "value")))});
  }
  return fields;
}

std::string postman_url(const ExampleFile& file, const Json& url) {
  auto text = url.text() != nullptr ? *url.text() : text_member(url, "raw");
  if (text.empty()) {
    for (const auto& part : elements(member(url, "host")))
      text += (text.empty() ? "" : ".") + plain(part);
    if (const auto* port = url.find("port")) text += ":" + plain(*port);
    for (const auto& part : elements(member(url, "path"))) text += "/" + plain(part);
    for (const auto& field : postman_fields(file, member(url, "query")))
      text += (contains(text, '?') ? "&" : "?") + field.name + "=" + field.value;
  }
  return rewritten(file.expanded(text), R"(/:(\w+))", [&](const Regex::Match& match) {
    for (const auto& field : postman_fields(file, member(url, "variable"))) {
      if (field.name == match.groups[1] && !field.value.empty()) return "/" + field.value;
    }
    return match.groups[0];
  });
}

std::string postman_script(const Json& item, std::string_view moment) {
  std::string script;
  for (const auto& event : elements(member(item, "event"))) {
    if (text_member(event, "listen") != moment) continue;
    for (const auto& line : elements(member(member(event, "script"), "exec")))
      script += plain(line) + "\n";
  }
  return script;
}

void add_postman_request(ExampleFile& file, const Json& item, const Json& auth) {
  const auto& saved = member(item, "request");
  Sample request{.origin = format("{} ({})", file.name, text_member(item, "name")),
                 .method = upper_case(text_member(saved, "method"))};
  if (!request.is_request()) return;
  const auto scheme = text_member(auth, "type");
  std::map<std::string, std::string> login;
  for (const auto& field : postman_fields(file, member(auth, scheme)))
    login[field.name] = field.value;
  if (scheme == "bearer" || scheme == "oauth2")
    request.headers["authorization"] = "Bearer " + login["token"];
  if (scheme == "basic")
    request.headers["authorization"] =
        "Basic " + to_base64(view_of(filled(login["username"] + ":" + login["password"])));
  if (scheme == "apikey") add_header(request, login["key"] + ":" + login["value"]);
  for (const auto& field : postman_fields(file, member(saved, "header")))
    add_header(request, field.name + ":" + field.value);
  const auto& body = member(saved, "body");
  const auto mode = text_member(body, "mode");
  if (mode == "urlencoded" || mode == "formdata")
    set_form(request, postman_fields(file, member(body, mode)), mode == "formdata");
  else
    request.body = file.expanded(text_member(body, "raw"));
  file.found.samples.push_back(finished(request, postman_url(file, member(saved, "url"))));
  hand_on_from_script(file, postman_script(item, "test"));
}

void read_postman_item(ExampleFile& file, const Json& item, const Json& inherited) {
  for (const auto& field : postman_fields(file, member(item, "variable")))
    file.variables.emplace(field.name, field.value);  // the environment's go first
  read_script_constants(file, postman_script(item, "prerequest"));
  if (file.budget.left < 0) return;
  const auto* request = item.find("request");
  const auto& own = member(request != nullptr ? *request : item, "auth");
  const auto& auth = own.is_null() ? inherited : own;
  add_postman_request(file, item, auth);
  for (const auto& child : elements(member(item, "item"))) read_postman_item(file, child, auth);
}

}  // namespace

void read_http_file(ExampleFile& file) {
  // Old Macs ended a line with a carriage return alone.
  if (!contains(file.text, '\n')) std::ranges::replace(file.text, '\r', '\n');
  const auto environments = read_http_variables(file);
  // A variable can be used before its definition, and can be defined again.
  const auto definitions = all_matches(file.text, definition_pattern);
  for (auto each = definitions.rbegin(); each != definitions.rend(); ++each)
    file.variables[each->groups[1]] = each->groups[2];
  RequestNames named;
  std::string name;
  for (std::size_t at = 0; at < file.text.size() && file.may_read_line(at);
       at += file.line_at(at).size() + 1) {
    const auto line = file.line_at(at);
    for (const auto& match : all_matches(line, definition_pattern))
      file.variables[match.groups[1]] = match.groups[2];
    read_script_constants(file, line);
    if (auto own = captured(line, R"(^\s*(?:#+|//) *@name[ =]+([\w-]+))"); !own.empty()) name = own;
    const auto position = file.found.samples.size();
    if (has_match(line, R"(^\s*((GET|POST|PUT|PATCH|DELETE) +\S|https?://))"))
      read_http_request(file, named, at);
    else if (line.starts_with("curl "))
      at = read_command_line(file, at).value_or(at);
    if (file.found.samples.size() > position) named[std::exchange(name, {})] = position;
  }
  note_environment(file, environments);
}

void read_postman(ExampleFile& file, const Json& collection) {
  const auto environments = file.neighbours(R"(postman_environment.*\.json$)");
  const auto text =
      environments.empty() ? std::string() : file.read(environments[local_one_of(environments)]);
  const auto environment = connect::json_or_null(text ? *text : "");
  for (const auto& each : elements(member(environment, "values"))) {
    if (const auto value = plain(member(each, "value"));
        member(each, "enabled") != Json(false) && !value.empty())
      file.variables[text_member(each, "key")] = value;
  }
  read_postman_item(file, collection, {});
  if (file.budget.left < 0)
    file.found.skipped.push_back(file.name +
                                 ": only a part is read, because it would take too long");
  note_environment(file, environments);
}

}  // namespace logquake::scenario::service_test::samples
