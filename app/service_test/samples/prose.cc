// Finds commands, routes with a JSON body, and bare JSON objects in a README.
#include <algorithm>

#include "app/service_test/samples/readers.h"
#include "app/service_test/samples/requests.h"

namespace logquake::scenario::service_test::samples {

namespace {

constexpr std::size_t longest_block = 16U << 10U;  // chosen: several screens

/// Up to the bracket that closes the first one; empty if none does.
std::string_view bracketed(std::string_view text) {
  int open = 0;
  bool is_in_string = false;
  for (std::size_t at = 0; at < std::min(text.size(), longest_block); ++at) {
    const char c = text[at];
    if (c == '\\') ++at;
    if (c == '"') is_in_string = !is_in_string;
    if (is_in_string) continue;
    if (c == '`') break;
    if (c == '{' || c == '[') ++open;
    if ((c == '}' || c == ']') && --open == 0) return text.substr(0, at + 1);
  }
  return {};
}

class ProseReader {
 public:
  explicit ProseReader(ExampleFile& file) : file_(file) {}

  void read() {
    for (std::size_t at = 0; at < file_.text.size() && file_.may_read_line(at);
         at += file_.line_at(at).size() + 1) {
      const std::string line(file_.line_at(at));
      if (has_match(line, R"(^\s*(```|~~~)[^`]*$)")) {
        is_in_code_ = !is_in_code_;
      } else if (const auto end = read_command_line(file_, at)) {
        at = *end;
        forget_route();
        is_response_ = true;
      } else {
        const auto opening = all_matches(line, R"((?:\[\s*)?\{\s*(?:"|$)|^\s*\[\s*$)");
        const auto label = opening.empty() ? line : line.substr(0, opening[0].begin);
        read_label(label, at);
        if (!opening.empty()) at = read_json(at + label.size(), label);
      }
    }
  }

 private:
  void forget_route() {
    request_ = {};
    url_.clear();
  }

  void read_label(const std::string& line, std::size_t at) {
    if (const auto level = captured(line, "^(#+) ").size(); level > 0 && !is_in_code_) {
      if (!has_match(line, "(?i)request|body|payload|example|header|param|response"))
        forget_route();
      if (level <= response_level_) response_level_ = 0;
      if (response_level_ == 0 && has_match(line, R"((?i)^\W*responses?\W*$)"))
        response_level_ = level;
      is_response_ = response_level_ > 0;
    }
    const auto method = captured(line, R"(\b(POST|PUT|PATCH|GET|DELETE)\b)");
    const auto url = captured(
        line,
        R"((?:^|[\s`*|("])((?:https?://|localhost:|\{\{\w+\}\}/|/)(?:[^\s`*)|"]*[^\s`*)|".,:])?))");
    if (!method.empty() && !url.empty()) forget_route();
    if (!url.empty() &&
        (!method.empty() || has_match(line, R"((?i)^\W*(url|endpoint|path|route)\b)")))
      url_ = url;
    if (!method.empty() && (!url.empty() || has_match(line, R"((?i)^\W*(http )?method\b)"))) {
      request_.method = method;
      route_at_ = at;
      request_.origin = file_.origin_at(at);
      // A block after a table of routes belongs to no particular row.
      is_table_row_ = line.starts_with('|');
      is_response_ = false;
    } else if (
        has_match(
            line,
            R"((?i)\brespon[sd]|\boutput|\bresult\b|\breply|^\W*returns?\b|returns?\W*$|)"
            R"((should|will|ll) (see|get|receive)|^\W*(HTTP/\S+ )?[245]\d\d\b|응답|ответ|respuesta|resposta|响应)")) {
      is_response_ = true;
    } else if (is_in_code_ &&
               has_match(line,
                         R"((?i)^\s*(authorization|content-type|idempotency-key|x-[\w-]+):)")) {
      add_header(request_, line);
    } else if (response_level_ == 0 &&
               has_match(line, R"((?i)\b(request|payload|send|publish|event|input)|요청)")) {
      is_response_ = false;
    }
  }

  /// Returns where the JSON ends.
  std::size_t read_json(std::size_t at, const std::string& label) {
    const auto block = bracketed(std::string_view(file_.text).substr(at));
    file_.budget.spend(block.empty() ? std::min(longest_block, file_.text.size() - at)
                                     : block.size());
    const auto body = repaired_json(filled(trim(block)));
    const auto json = connect::json_or_null(body);
    const bool stands_alone = trim(label).empty();
    constexpr std::size_t farthest = 2000;  // chosen: room for a table of fields
    if (at > route_at_ + farthest || (is_table_row_ && !label.starts_with("|"))) forget_route();
    const bool has_route = !url_.empty() && request_.is_request();
    if (is_response_ || json.is_null()) return at + block.size();
    if (has_route && request_.method[0] == 'P') {
      request_.body = body;
      note_placeholders(block, request_);
      file_.found.samples.push_back(finished(request_, url_));
      forget_route();
      is_response_ = true;
    } else if (!has_route && (stands_alone || label.ends_with('`')) && is_payload(json)) {
      file_.found.samples.push_back({.origin = file_.origin_at(at), .body = body});
      note_placeholders(block, file_.found.samples.back());
    }
    return at + block.size();
  }

  ExampleFile& file_;
  Sample request_;
  std::string url_;
  std::size_t route_at_ = 0;
  std::size_t response_level_ = 0;  // of the enclosing heading "Responses", if there is one
  bool is_in_code_ = false;
  bool is_response_ = false;
  bool is_table_row_ = false;
};

}  // namespace

bool is_payload(const Json& value) {
  return !members(value).empty() && member(value, "config").find("connector.class") == nullptr &&
         member(value, "type") != Json("record") &&
         std::ranges::none_of(members(value), [](const connect::JsonMember& field) {
           return has_match(
               field.name,
               R"((?i)^(\$schema|connector\.class|bootstrap.?servers|(dev)?dependencies|scripts|)"
               "compilerOptions|connectionStrings|logging|kafka|panels|openapi|swagger|errors?|_"
               "postman.*)$");
         });
}

void read_prose(ExampleFile& file) { ProseReader(file).read(); }

}  // namespace logquake::scenario::service_test::samples
