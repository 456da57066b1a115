// Requests for the operations of an API description. Source: OpenAPI 3.1 and Swagger 2.0.
#include <algorithm>

#include "app/service_test/samples/readers.h"
#include "app/service_test/samples/references.h"
#include "app/service_test/samples/requests.h"
#include "app/service_test/samples/schema_example.h"
#include "importers/yaml.h"
#include "sim/base/ascii.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"

namespace logquake::scenario::service_test {
namespace samples {
namespace {

Json json_of_yaml(const config::YamlNode& node) {
  using Kind = config::YamlNode::Kind;
  if (node.is_null()) return {};
  if (node.kind == Kind::scalar) {
    auto value = has_match(node.text, R"(^(true|false|-?[\d.]+)$)")
                     ? connect::json_or_null(node.text)
                     : Json();
    return value.is_null() ? Json(node.text) : value;
  }
  Json result = node.is_map() ? Json(Json::Object()) : Json(Json::Array());
  for (const auto& child : node.children) {
    if (node.is_map())
      result.object()->push_back({child.key, json_of_yaml(child)});
    else
      result.array()->push_back(json_of_yaml(child));
  }
  return result;
}

/// A request whose body is not encoded yet.
struct ApiCall {
  Sample request{};
  std::string media_type{};
  Json body{};
  std::vector<std::string> file_fields{};
  bool lacks_example = false;
};

std::string parameter_text(const Json& value) {
  return plain(elements(value).empty() ? value : elements(value)[0]);
}

class ApiOperation {
 public:
  ApiOperation(const Json& document, const Json& item, const Json& operation)
      : document_(document), item_(item), operation_(operation) {}

  ApiCall call(Sample request) {
    call_.request = std::move(request);
    call_.request.path.insert(0, base_path());
    std::map<std::string, const Json*> parameters;
    for (const auto* owner : {&item_, &operation_}) {
      for (const auto& entry : elements(member(*owner, "parameters"))) {
        const auto& parameter = resolved(document_, entry);
        parameters[text_member(parameter, "in") + text_member(parameter, "name")] = &parameter;
      }
    }
    for (const auto& parameter : parameters) add_parameter(*parameter.second);
    add_body();
    add_security();
    for (const auto& reference : broken_references(document_, operation_))
      call_.request.notes.push_back(format("the schema {} is not found", reference));
    return call_;
  }

 private:
  const Json& inherited(std::string_view key) const {
    return member(operation_.find(key) != nullptr ? operation_
                  : item_.find(key) != nullptr    ? item_
                                                  : document_,
                  key);
  }

  std::string base_path() const {
    auto url = text_member(document_, "basePath");
    if (const auto& servers = elements(inherited("servers")); !servers.empty()) {
      url =
          rewritten(text_member(servers[0], "url"), R"(\{(\w+)\})", [&](const Regex::Match& match) {
            return plain(
                member(member(member(servers[0], "variables"), match.groups[1]), "default"));
          });
    }
    const auto path = captured(url, R"(^(?:(?:\w*:)?//[^/]*|[\w.-]+:\d+|\.)?/*(.*?)/*$)");
    return path.empty() ? "" : "/" + path;
  }

  void add_parameter(const Json& parameter) {
    auto& request = call_.request;
    const auto place = text_member(parameter, "in");
    const auto name = text_member(parameter, "name");
    const auto value = example_for(document_, parameter);
    if (value.is_null() && lower_case(name) != "authorization") {
      call_.lacks_example |=
          place == "body" || place == "path" || member(parameter, "required") == Json(true);
      return;
    }
    const auto text = parameter_text(value);
    if (place == "body") {
      call_.media_type = "application/json";
      call_.body = value;
    } else if (place == "formData" && (call_.body.is_null() || call_.body.object() != nullptr)) {
      if (text_member(parameter, "type") == "file") call_.file_fields.push_back(name);
      call_.media_type =
          has_match(plain(inherited("consumes")), "multipart") || !call_.file_fields.empty()
              ? "multipart/form-data"
              : form_type;
      call_.body.set(name, value);
    } else if (place == "path") {
      request.path = replaced(request.path, "{" + name + "}", url_encoded(text));
    } else if (place == "header" && lower_case(name) == "authorization") {
      request.headers["authorization"] = "Bearer {token}";
    } else if (member(parameter, "required") == Json(true)) {
      if (place == "header") add_header(request, name + ":" + text);
      if (place == "cookie") {
        auto& cookies = request.headers["cookie"];
        cookies += (cookies.empty() ? "" : "; ") + name + "=" + text;
      }
      if (place != "query") return;
      for (const auto& field :
           value.object() != nullptr ? members(value) : Json::Object{{name, value}})
        request.path += (contains(request.path, '?') ? "&" : "?") + url_encoded(field.name) + "=" +
                        url_encoded(parameter_text(field.value));
    }
  }

  void add_body() {
    const auto& content = member(resolved(document_, member(operation_, "requestBody")), "content");
    for (const auto* preferred :
         {"^application/json", R"(json|\*)", "urlencoded", "multipart", "."}) {
      for (const auto& [type, media] : members(content)) {
        if (!has_match(type, preferred)) continue;
        call_.media_type = contains(type, '*') ? "application/json" : type;
        call_.body = example_for(document_, media);
        call_.lacks_example |= call_.body.is_null();
        for (const auto& field :
             members(member(resolved(document_, member(media, "schema")), "properties"))) {
          if (has_match(plain(field.value), R"("format":"binary"|"contentMediaType")"))
            call_.file_fields.push_back(field.name);
        }
        return;
      }
    }
  }

  void add_security() {
    const auto* defined = document_.find("securityDefinitions");
    if (defined == nullptr) defined = &member(member(document_, "components"), "securitySchemes");
    for (const auto& alternative : elements(inherited("security"))) {
      for (const auto& needed : members(alternative)) {
        const auto& scheme = resolved(document_, member(*defined, needed.name));
        // Swagger 2 can only describe a bearer token as an API key called Authorization.
        if (has_match(needed.name + text_member(scheme, "type") + text_member(scheme, "scheme") +
                          text_member(scheme, "name"),
                      "(?i)bearer|oauth2|openIdConnect|apiKeyAuthorization$"))
          call_.request.headers["authorization"] = "Bearer {token}";
        else if (has_match(text_member(scheme, "type"), "^(apiKey|http|basic)$"))
          call_.request.notes.push_back(
              format("the credentials for {} are not known, and not sent", needed.name));
      }
    }
  }

  const Json& document_;
  const Json& item_;
  const Json& operation_;
  ApiCall call_;
};

Sample encoded_call(const ApiCall& call) {
  auto request = call.request;
  if (has_match(call.media_type, "urlencoded|multipart")) {
    std::vector<FormField> fields;
    for (const auto& [name, value] : members(call.body))
      fields.push_back(
          {name, parameter_text(value), contains(call.file_fields, name) ? "sample.txt" : ""});
    set_form(request, fields, call.media_type.starts_with("multipart"));
  } else if (!call.media_type.empty()) {
    request.headers["content-type"] = call.media_type;
    request.body = has_match(call.media_type, "json") ? to_json_text(call.body) : plain(call.body);
  }
  return finished(request, request.path);
}

std::vector<Sample> api_requests(const Json& document, const std::string& origin) {
  constexpr std::size_t most_operations = 1000;  // chosen: far more than a test can try
  if (document.find("openapi") == nullptr && document.find("swagger") == nullptr) return {};
  std::vector<ApiCall> calls;
  for (const auto& [path, entry] : members(member(document, "paths"))) {
    const auto& item = resolved(document, entry);
    for (const auto& [method, operation] : members(item)) {
      if (has_match(method, "^(post|put|patch|delete)$") && calls.size() < most_operations)
        calls.push_back(ApiOperation(document, item, operation)
                            .call({.origin = origin,
                                   .method = upper_case(method),
                                   .path = path.starts_with('/') ? path : "/" + path}));
    }
  }
  std::erase_if(calls, [](const ApiCall& call) { return call.lacks_example; });
  std::vector<Sample> requests;
  for (auto& call : calls) {
    if (stage_of(encoded_call(call)) == Stage::login) call.request.headers.erase("authorization");
    requests.push_back(encoded_call(call));
  }
  sort_by_stage(requests);
  return requests;
}

}  // namespace

Json json_or_yaml(const std::string& text) {
  if (auto json = connect::parse_json(text)) return *std::move(json);
  Problems ignored("");
  const auto documents = config::parse_yaml({text, {}}, ignored);
  return documents && !documents->empty() ? json_of_yaml(documents->front()) : Json();
}

std::vector<Sample> api_samples(Json document, const std::string& origin, const ExampleFile* file) {
  if (file != nullptr) include_referenced_files(*file, document);
  return api_requests(document, origin);
}

}  // namespace samples

std::vector<Sample> samples_in_openapi(std::string_view document, const std::string& origin) {
  return samples::api_samples(samples::json_or_yaml(samples::normalized(document)), origin,
                              nullptr);
}

}  // namespace logquake::scenario::service_test
