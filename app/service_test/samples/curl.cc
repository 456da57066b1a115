// The request that a curl command sends. Source: curl(1).
#include <algorithm>

#include "app/service_test/samples/readers.h"
#include "app/service_test/samples/requests.h"
#include "sim/base/ascii.h"
#include "sim/base/base64.h"
#include "sim/base/contains.h"
#include "sim/base/curl_options.h"
#include "sim/base/text.h"

namespace logquake::scenario::service_test::samples {

namespace {

struct CurlCall {
  const ExampleFile& file;
  const Result<std::string>& input;
  Sample request{};
  std::string url{};
  std::string implied_method{};
  std::vector<std::string> data{};
  std::vector<std::string> query{};
  std::vector<FormField> form{};
  std::string problem{};

  std::string content_of(const std::string& path) {
    const auto content = path == "-" || path == "/dev/stdin" ? input : file.read(path);
    if (!content) problem = content.error().message;
    return content ? *content : "";
  }

  std::string encoded(const std::string& value) {
    note_placeholders(value, request);
    const auto at = value.find(contains(value, '=') ? '=' : '@');
    if (at == std::string::npos) return url_encoded(value);
    const auto rest = value.substr(at + 1);
    return (at == 0 ? "" : value.substr(0, at) + "=") +
           url_encoded(value[at] == '@' ? content_of(rest) : rest);
  }

  void add_field(const std::string& text, bool is_literal) {
    auto& field = form.emplace_back(
        FormField{text.substr(0, text.find('=')), text.substr(text.find('=') + 1)});
    if (is_literal) return;
    field.type = captured(field.value, ";type=([^;]+)");
    const auto path = captured(field.value, R"(^[@<]"?([^;"]+))");
    if (field.value.starts_with('@')) field.file_name = path.substr(path.rfind('/') + 1);
    field.value = path.empty() ? captured(field.value, R"re((?s)^(?|"(.*)"|(.*?))(?:;type=.*)?$)re")
                               : content_of(path);
  }

  void add_headers(const std::string& value) {
    if (!value.starts_with('@')) return void(add_header(request, value));
    for (const auto& line : all_matches(content_of(value.substr(1)), ".+"))
      add_header(request, line.groups[0]);
  }

  void apply(const std::string& name, const std::string& value) {
    if (name == "url" && url.empty() &&
        has_match(
            value,
            R"(^(https?://|localhost\b|(\{\{[^}]*\}\}|\$\{\w+\})[/:]|[\w.<>-]*:[\d{<]|[\w.<>-]+/))"))
      url = value;
    if (value == "{{@}}" || value == "{{*}}") problem = "takes its options from a shell function";
    if (name == "X") request.method = upper_case(value);
    if (name == "H") add_headers(value);
    if (name == "A") request.headers["user-agent"] = value;
    if (name == "b" && contains(value, '=')) request.headers["cookie"] = value;
    if (name == "u") note_placeholders(value, request);
    if (name == "u")
      request.headers["authorization"] = "Basic " + to_base64(view_of(filled(value)));
    if (name == "oauth2-bearer") request.headers["authorization"] = "Bearer " + value;
    if (name == "G") implied_method = "GET";
    if (name == "I") implied_method = "HEAD";
    if (name == "T") {
      implied_method = "PUT";
      data.push_back(content_of(value));
    }
    if (name == "d")
      data.push_back(value.starts_with('@') ? replaced(content_of(value.substr(1)), "\n", "")
                                            : value);
    if (name == "data-binary" || name == "json")
      data.push_back(value.starts_with('@') ? content_of(value.substr(1)) : value);
    if (name == "json") request.headers.emplace("content-type", "application/json");
    if (name == "data-raw") data.push_back(value);
    if (name == "data-urlencode") data.push_back(encoded(value));
    if (name == "url-query") query.push_back(encoded(value));
    if (name == "F" || name == "form-string") add_field(value, name != "F");
  }
};

}  // namespace

Result<std::optional<Sample>> curl_request(const ExampleFile& file,
                                           const std::vector<std::string>& words,
                                           const Result<std::string>& input) {
  CurlCall call{file, input};
  for (const auto& option : shell::curl_options(words)) call.apply(option.name, option.value);
  if (call.url.empty()) return std::optional<Sample>();
  auto& request = call.request;
  if (request.method.empty()) request.method = call.implied_method;
  if (request.method.empty())
    request.method = call.data.empty() && call.form.empty() ? "GET" : "POST";
  if (call.implied_method == "GET")
    call.query.insert(call.query.end(), call.data.begin(), call.data.end());
  else
    request.body = joined(call.data, "&");
  if (has_match(request.body, R"(^\{\{[^{}]*\}\}$)"))
    call.problem = "sends a body that only a shell can compute";
  for (const auto& part : call.query) call.url += (contains(call.url, '?') ? "&" : "?") + part;
  if (!call.form.empty()) set_form(request, call.form, true);
  request = finished(request, call.url);
  if (!request.body.empty()) request.headers.emplace("content-type", form_type);
  if (call.problem.empty()) return std::optional(request);
  if (!file.root.empty() && !is_input(request)) return std::optional<Sample>();
  return Error{ErrorCode::invalid_argument, call.problem};
}

}  // namespace logquake::scenario::service_test::samples
