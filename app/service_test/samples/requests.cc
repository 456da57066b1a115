#include "app/service_test/samples/requests.h"

#include <algorithm>

#include "app/service_test/samples/plausible_values.h"
#include "sim/base/ascii.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::scenario::service_test::samples {

namespace {

std::string encoded_except(std::string_view text, std::string_view kept) {
  std::string result;
  while (!text.empty()) {
    const char c = text.front();
    // These are filled in when the request is sent.
    const auto later =
        c == '$' || c == '{' ? captured(text.substr(0, 100), R"(^(\$\{\w+\}|\{marker\}))") : "";
    if (!later.empty())
      result += later;
    else if (is_letter(c) || is_digit(c) || contains(kept, c))
      result += c;
    else
      result += format("%{:02X}", static_cast<unsigned char>(c));
    text.remove_prefix(std::max<std::size_t>(later.size(), 1));
  }
  return result;
}

std::string invented_value(const std::string& name, bool is_number) {
  if (has_match(name, R"(^ *\$timestamp *$)")) return "1700000000";
  if (is_number) return "1";
  if (has_match(name, "(?i)token|jwt")) return "{token}";
  return text_for_name(name).value_or("1");
}

void add_note(Sample& sample, const std::string& note) {
  constexpr std::size_t most = 8;
  if (sample.notes.size() < most && !contains(sample.notes, note)) sample.notes.push_back(note);
}

/// A JWT in a document has expired, so it is a placeholder too. Any other token may be a fixed one.
bool is_token_placeholder(std::string_view token) {
  return has_match(token, R"(^$|[<{\[$…]|\.\.\.|^eyJ|^[A-Z_]*(TOKEN|JWT)|)"
                          R"((?i)your|here$|xxx|^(access|auth|jwt)?[-_ ]?(token|jwt)$)");
}

bool is_public_host(const std::string& host) {
  return contains(host, '.') &&
         !has_match(host, R"(^(0|10|127|192\.168|172\.(1[6-9]|2\d|3[01]))\.[\d.]+$|)"
                          R"(\.(local|localhost|internal|svc|test)$)");
}

bool is_for_kafka_itself(const Sample& request) {
  const auto type = request.headers.find("content-type");
  if (type != request.headers.end() &&
      has_match(type->second, R"(vnd\.(schemaregistry|kafka|ksql))"))
    return true;
  return has_match(
             request.path,
             R"(^/(connectors|connector-plugins|ksql|subjects/[^/]+/versions|compatibility/subjects)\b)") ||
         has_match(request.host, "schema.?registry|kafka.?connect") ||
         (request.port == 8081 && has_match(request.path, R"(^/(subjects|schemas|config|mode)\b)"));
}

}  // namespace

std::string url_encoded(std::string_view text) { return encoded_except(filled(text), "-._~"); }

void set_form(Sample& request, const std::vector<FormField>& fields, bool is_multipart) {
  const std::string boundary = "logquake-form-boundary";
  std::vector<std::string> parts;
  for (const auto& field : fields) {
    note_placeholders(field.value, request);
    parts.push_back(
        !is_multipart
            ? url_encoded(field.name) + "=" + url_encoded(field.value)
            : format("--{}\r\nContent-Disposition: form-data; name=\"{}\"{}{}\r\n\r\n{}\r\n",
                     boundary, field.name,
                     field.file_name.empty() ? "" : "; filename=\"" + field.file_name + "\"",
                     field.type.empty() ? "" : "\r\nContent-Type: " + field.type, field.value));
  }
  request.body = is_multipart ? joined(parts, "") + "--" + boundary + "--\r\n" : joined(parts, "&");
  request.headers["content-type"] =
      is_multipart ? "multipart/form-data; boundary=" + boundary : form_type;
}

bool add_header(Sample& request, std::string_view line) {
  const auto name = captured(line, R"(^\s*([\w-]+) *:)");
  if (!name.empty()) request.headers[lower_case(name)] = trim(line.substr(line.find(':') + 1));
  return !name.empty();
}

std::string filled(std::string_view text) {
  const bool is_json = has_match(text, R"(^\s*(\[|\{\s*"))");
  bool is_in_string = false;
  return rewritten(text, R"(\\.|"|\{\{([^{}\n]+)\}\})",
                   [&](const Regex::Match& match) -> std::string {
                     if (match.groups[0] == "\"") is_in_string = !is_in_string;
                     const auto& name = match.groups[1];
                     if (name.empty()) return match.groups[0];
                     return invented_value(name, is_json && !is_in_string);
                   });
}

void note_placeholders(std::string_view text, Sample& sample) {
  for (const auto& match : all_matches(text, R"(\{\{ *([^{}\n]*[^{}\s]) *\}\})")) {
    if (!has_match(match.groups[1], "(?i)token|jwt"))
      add_note(sample, format("the value of {} is invented", match.groups[1]));
  }
}

std::string repaired_json(const std::string& text) {
  if (connect::parse_json(text)) return text;
  const auto keep_strings = [](const Regex::Match& match) { return match.groups[1]; };
  const std::string string_or = R"(("(?:[^"\\]++|\\.)*+")|)";
  const auto bare = rewritten(text, string_or + R"(//.*|#.*|/\*.*?\*/)", keep_strings);
  const auto repaired = rewritten(bare, string_or + R"(,(?=\s*[}\]]))", keep_strings);
  return connect::parse_json(repaired) ? trim(repaired) : text;
}

Sample finished(Sample request, std::string url) {
  url.erase(0, captured(url, R"(^([\w{}]+://))").size());
  url = url.substr(0, url.find('#'));
  const auto authority = url.substr(0, url.find_first_of("/?"));
  request.host = lower_case(captured(authority, R"(^(?:.*@)?([\w.-]+|\[[\d:]+\])(?::|$))"));
  request.port = parse_number<std::uint16_t>(captured(authority, R"(:(\d+)$)")).value_or(0);
  if (const auto base = captured(authority, R"(^\$?\{+ *([^{}]*?) *\}+$)"); !base.empty())
    add_note(request, format("{} has no value, so the path may lack its beginning", base));
  note_placeholders(url.substr(authority.size()) + request.body, request);
  const auto path = rewritten(
      url.substr(authority.size()),
      R"((\$\{\w+\}|\{marker\})|\{\{[^{}]*\}\}|\{[\w:. -]+\}|<[^<>]+>|(/)(?::[A-Za-z_]\w*|[A-Z_]+_ID\b))",
      [&request](const Regex::Match& match) {
        if (!match.groups[1].empty()) return match.groups[1];
        if (!match.groups[0].starts_with("{{"))
          add_note(request, format("the value of {} is invented",
                                   match.groups[0].substr(match.groups[2].size())));
        return match.groups[2] + "1";
      });
  request.path = (path.starts_with('/') ? "" : "/") + encoded_except(path, "-._~/?&=%+:@,;!$'()*");
  // The sender sets these, and must be able to read the response.
  for (const auto* name :
       {"host", "content-length", "connection", "accept-encoding", "transfer-encoding"})
    request.headers.erase(name);
  std::erase_if(request.headers, [](const auto& header) { return header.second.empty(); });
  for (auto& [name, value] : request.headers) {
    const auto scheme = captured(value, R"((?i)^(bearer|token|jwt)(?: |$))");
    if (has_match(name, "authorization|token") && !value.starts_with("Basic ") &&
        !has_match(value, R"(\$\{\w+\}$)") &&
        is_token_placeholder(trim(value.substr(scheme.size()))))
      value = trim(scheme + " {token}");
    note_placeholders(value, request);
    value = replaced(filled(value), "\n", " ");
  }
  request.body = filled(request.body);
  if (has_match(request.body, R"(^\s*[{\[])")) {
    request.body = repaired_json(request.body);
    request.headers.emplace("content-type", "application/json");
  }
  return request;
}

bool is_input(const Sample& sample) {
  if (!sample.is_request()) return true;
  if (is_public_host(sample.host) || is_for_kafka_itself(sample)) return false;
  if (!sample.values.empty()) return true;
  if (sample.method != "GET") return has_match(sample.method, "^(POST|PUT|PATCH|DELETE)$");
  return has_match(sample.path,
                   R"(\?.|[/_-](?i:send|publish|producer?|create|add|emit|trigger|generate|)"
                   R"(submit|push|enqueue|place|buy|pay|start|simulate|update|notify)(?![a-z]))");
}

Stage stage_of(const Sample& sample) {
  if (sample.method != "POST") return Stage::work;
  const auto title = lower_case(sample.title());
  if (has_match(title, "refresh|reset|forgot|change|verify")) return Stage::work;
  if (has_match(title, "regist(er|ration)|sign.?up")) return Stage::registration;
  if (has_match(title, R"(\b(log|sign)[-_]?in\b|authenticate|/token/?$)")) return Stage::login;
  if (!has_match(sample.body, "(?i)password")) return Stage::work;
  if (has_match(title, "(auth|sessions?|tokens?)/?$")) return Stage::login;
  return has_match(title, "(user|account|customer)s?(/create)?/?$") ? Stage::registration
                                                                    : Stage::work;
}

void sort_by_stage(std::vector<Sample>& all) {
  std::multimap<Stage, Sample> staged;
  for (const auto& sample : all) staged.emplace(stage_of(sample), sample);
  std::ranges::transform(staged, all.begin(), [](auto& entry) { return std::move(entry.second); });
}

}  // namespace logquake::scenario::service_test::samples
