#include "models/connect/registry/subjects.h"

#include <algorithm>
#include <array>

#include "models/connect/data/avro_schema.h"
#include "sim/base/ascii.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::connect {
namespace {

HttpResponse registry_answer(const Json& body) { return {200, {}, to_json_text(body)}; }

/// A code of five digits begins with its status.
HttpResponse registry_error(int code, const std::string& message) {
  return {code > 999 ? code / 100 : code,
          {},
          to_json_text(Json::Object{{"error_code", code}, {"message", message}})};
}

Json numbers_up_to(std::size_t last) {
  Json::Array numbers;
  for (std::size_t number = 1; number <= last; ++number)
    numbers.emplace_back(static_cast<std::int64_t>(number));
  return numbers;
}

}  // namespace

HttpResponse Subjects::answer(const HttpRequest& request) {
  const auto segments = segments_of(request.path);
  const std::vector<std::string> path(segments.begin(), segments.end());
  const bool reads = request.method == "GET";
  if (path.empty()) return registry_answer(Json::Object{});
  if (path[0] == "config" && path.size() <= 2)
    return configure(request, path.size() == 2 ? path[1] : "");
  if (path[0] == "subjects" && path.size() > 1) return of_subject(request, path);
  if (path[0] == "subjects" && reads) {
    Json::Array names;
    for (const auto& [name, ids] : versions_) names.emplace_back(name);
    return registry_answer(names);
  }
  if (path.size() == 3 && path[0] == "schemas" && path[1] == "ids" && reads) {
    const auto id = parse_number<std::size_t>(path[2]).value_or(0);
    if (id == 0 || id > schemas_.size())
      return registry_error(40403, format("Schema {} not found", path[2]));
    return registry_answer(Json::Object{{"schema", schemas_[id - 1]}});
  }
  return registry_error(404, "HTTP 404 Not Found");
}

HttpResponse Subjects::of_subject(const HttpRequest& request,
                                  const std::vector<std::string>& path) {
  const std::string& subject = path[1];
  const bool is_of_versions = path.size() > 2 && path[2] == "versions";
  if (is_of_versions && path.size() == 3 && request.method == "POST")
    return add(subject, json_or_null(request.body));
  const auto known = versions_.find(subject);
  if (known == versions_.end())
    return registry_error(40401, format("Subject '{}' not found.", subject));
  const std::size_t count = known->second.size();
  if (path.size() == 2 && request.method == "DELETE") {
    versions_.erase(known);
    return registry_answer(numbers_up_to(count));
  }
  if (!is_of_versions || path.size() > 4 || request.method != "GET")
    return registry_error(404, "HTTP 404 Not Found");
  if (path.size() == 3) return registry_answer(numbers_up_to(count));
  const auto version = path[3] == "latest" ? count : parse_number<std::size_t>(path[3]).value_or(0);
  if (version == 0 || version > count)
    return registry_error(40402, format("Version {} not found.", path[3]));
  const std::size_t id = known->second[version - 1];
  return registry_answer(Json::Object{{"subject", subject},
                                      {"version", static_cast<std::int64_t>(version)},
                                      {"id", static_cast<std::int64_t>(id)},
                                      {"schema", schemas_[id - 1]}});
}

HttpResponse Subjects::add(const std::string& subject, const Json& body) {
  const Json avro = json_or_null(text_member(body, "schema"));
  const auto schema = schema_of_avro(avro);
  if (!schema) return registry_error(42201, "Invalid schema: " + schema.error().message);
  const std::string text = to_json_text(avro);
  const auto id =
      static_cast<std::size_t>(std::ranges::find(schemas_, text) - schemas_.begin()) + 1;
  auto& ids = versions_[subject];
  const std::string level = level_of(subject);
  const bool is_new = !contains(ids, id);
  for (std::size_t at = 0; is_new && level != "NONE" && at < ids.size(); ++at) {
    if (at + 1 < ids.size() && !level.ends_with("TRANSITIVE")) continue;
    const SchemaRef earlier = schema_of_avro(parse_json(schemas_[ids[at] - 1]).value()).value();
    auto why =
        level.starts_with("FORWARD") ? std::nullopt : avro_incompatibility(**schema, *earlier);
    if (!why && !level.starts_with("BACKWARD")) why = avro_incompatibility(*earlier, **schema);
    if (!why) continue;
    return registry_error(409,
                          format("Schema being registered is incompatible with an earlier "
                                 "schema for subject \"{}\", details: [{}; compatibility: '{}']",
                                 subject, *why, level));
  }
  if (id > schemas_.size()) schemas_.push_back(text);
  if (is_new) ids.push_back(id);
  return registry_answer(Json::Object{{"id", static_cast<std::int64_t>(id)}});
}

std::string Subjects::level_of(const std::string& subject) const {
  return levels_.at(levels_.contains(subject) ? subject : "");
}

HttpResponse Subjects::configure(const HttpRequest& request, const std::string& subject) {
  constexpr auto levels =
      std::to_array<std::string_view>({"NONE", "BACKWARD", "FORWARD", "FULL", "BACKWARD_TRANSITIVE",
                                       "FORWARD_TRANSITIVE", "FULL_TRANSITIVE"});
  if (request.method == "GET") {
    if (levels_.contains(subject))
      return registry_answer(Json::Object{{"compatibilityLevel", level_of(subject)}});
    return registry_error(
        40408,
        format("Subject '{}' does not have subject-level compatibility configured", subject));
  }
  if (request.method != "PUT") return registry_error(405, "HTTP 405 Method Not Allowed");
  const std::string level = upper_case(text_member(json_or_null(request.body), "compatibility"));
  if (!contains(levels, level)) return registry_error(42203, "Invalid compatibility level.");
  levels_[subject] = level;
  return registry_answer(Json::Object{{"compatibility", level}});
}

}  // namespace logquake::connect
