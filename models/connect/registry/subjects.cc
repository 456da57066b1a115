#include "models/connect/registry/subjects.h"

#include <algorithm>
#include <array>

#include "models/connect/data/avro_compatibility.h"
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

HttpResponse no_route() { return registry_error(404, "HTTP 404 Not Found"); }
HttpResponse no_subject(const std::string& name) {
  return registry_error(40401, format("Subject '{}' not found.", name));
}
HttpResponse invalid_schema(const Error& error) {
  return registry_error(42201, "Invalid schema: " + error.message);
}

bool means_latest(const std::string& version) { return version == "latest" || version == "-1"; }

HttpResponse no_version(const std::string& version) {
  if (means_latest(version) || parse_number<int>(version).value_or(0) > 0)
    return registry_error(40402, format("Version {} not found.", version));
  return registry_error(42202,
                        format("The specified version '{}' is not a valid version id.", version));
}

using VersionIds = std::map<std::int64_t, std::size_t>;

/// The one that the path names, or none.
VersionIds select_version(const VersionIds& all, const std::string& version) {
  if (means_latest(version) && !all.empty()) return {*all.rbegin()};
  const auto found = all.find(parse_number<std::int64_t>(version).value_or(0));
  return found == all.end() ? VersionIds() : VersionIds{*found};
}

Json version_numbers(const VersionIds& versions) {
  Json::Array numbers;
  for (const auto& [number, id] : versions) numbers.emplace_back(number);
  return numbers;
}

bool has_query_flag(const HttpRequest& request, std::string_view name) {
  return lower_case(request.path).find(format("{}=true", name), request.path.find('?')) !=
         std::string::npos;
}

void sort_members(Json& json) {
  if (auto* items = json.array()) std::ranges::for_each(*items, sort_members);
  if (json.object() == nullptr) return;
  std::ranges::stable_sort(*json.object(), {}, &JsonMember::name);
  for (JsonMember& member : *json.object()) sort_members(member.value);
  if (json.object()->size() == 1 && !text_member(json, "type").empty())
    json = text_member(json, "type");
}

}  // namespace

bool Subjects::may_change(const HttpRequest& request) {
  const auto path = segments_of(request.path);
  return request.method == "POST" ? path.size() == 3 && path[0] == "subjects"
                                  : request.method != "GET";
}

HttpResponse Subjects::answer(const HttpRequest& request) {
  Path path;
  for (const auto segment : segments_of(request.path)) path.push_back(percent_decoded(segment));
  if (path.empty()) return registry_answer(Json::Object{});
  if (path[0] == "config" && path.size() <= 2)
    return configure(request, path.size() == 2 ? path[1] : "");
  if (path[0] == "subjects" && path.size() > 1) return of_subject(request, path);
  if (path[0] == "compatibility" && request.method == "POST") return test(request, path);
  if (request.method != "GET") return no_route();
  if (path[0] == "schemas") return of_schemas(path);
  if (path == Path{"mode"}) return registry_answer(Json::Object{{"mode", "READWRITE"}});
  if (path[0] != "subjects") return no_route();
  Json::Array names;
  for (const auto& [name, subject] : subjects_) {
    if (!versions_of(name, has_query_flag(request, "deleted")).empty()) names.emplace_back(name);
  }
  return registry_answer(names);
}

HttpResponse Subjects::of_schemas(const Path& path) const {
  Json::Array found;
  if (path.size() == 1) {
    for (const auto& [name, subject] : subjects_) {
      for (const auto& version : subject.live) found.push_back(version_json(name, version));
    }
    return registry_answer(found);
  }
  if (path[1] == "types") return registry_answer(Json::Array{"AVRO"});
  if (path[1] != "ids" || path.size() < 3 || path.size() > 4) return no_route();
  const auto id = parse_number<std::size_t>(path[2]).value_or(0);
  if (id == 0 || id > schemas_.size())
    return registry_error(40403, format("Schema {} not found", path[2]));
  if (path.size() == 3) return registry_answer(Json::Object{{"schema", schemas_[id - 1].text}});
  if (path[3] == "schema") return {200, {}, schemas_[id - 1].text};
  if (path[3] != "subjects" && path[3] != "versions") return no_route();
  for (const auto& [name, subject] : subjects_) {
    for (const auto& [number, own] : subject.live) {
      if (own != id) continue;
      if (path[3] == "subjects") {
        found.emplace_back(name);
      } else {
        found.emplace_back(Json::Object{{"subject", name}, {"version", number}});
      }
    }
  }
  return registry_answer(found);
}

HttpResponse Subjects::of_subject(const HttpRequest& request, const Path& path) {
  const std::string& subject = path[1];
  if (path.size() > 5 || (path.size() > 2 && path[2] != "versions")) return no_route();
  if (request.method == "POST" && path.size() == 2) return look_up(subject, request);
  if (request.method == "POST" && path.size() == 3) return add(subject, request);
  if (request.method == "DELETE" && (path.size() == 2 || path.size() == 4))
    return remove(request, path);
  if (request.method != "GET" || path.size() == 2) return no_route();
  const Versions all = versions_of(subject, has_query_flag(request, "deleted"));
  if (all.empty()) return no_subject(subject);
  if (path.size() == 3) return registry_answer(version_numbers(all));
  const Versions one = select_version(all, path[3]);
  if (one.empty()) return no_version(path[3]);
  if (path.size() == 4) return registry_answer(version_json(subject, *one.begin()));
  if (path[4] == "schema") return {200, {}, schemas_[one.begin()->second - 1].text};
  return path[4] == "referencedby" ? registry_answer(Json::Array{}) : no_route();
}

Result<Subjects::Stored> Subjects::read_schema(const HttpRequest& request) {
  const Json body = json_or_null(request.body);
  if (const auto type = text_member(body, "schemaType"); !type.empty() && type != "AVRO")
    return data_error(format("the schema type {} is not modelled by this simulation", type));
  if (const Json* others = body.find("references");
      others != nullptr && others->array() != nullptr && !others->array()->empty())
    return data_error("schema references are not modelled by this simulation");
  auto json = parse_json(text_member(body, "schema"));
  if (!json) return data_error(to_string(json.error()));
  std::string text = to_json_text(*json);
  const auto avro = parse_avro_schema(*json);
  if (!avro) return avro.error();
  sort_members(*json);
  return Stored{std::move(text), to_json_text(*json), *avro};
}

HttpResponse Subjects::add(const std::string& subject, const HttpRequest& request) {
  const auto schema = read_schema(request);
  if (!schema) return invalid_schema(schema.error());
  const auto id =
      static_cast<std::size_t>(std::ranges::find(schemas_, schema->identity, &Stored::identity) -
                               schemas_.begin()) +
      1;
  const Versions live = versions_of(subject);
  if (std::ranges::count(live, id, &Versions::value_type::second) == 0) {
    const auto why = conflict(subject, *schema->avro, live);
    if (!why) return invalid_schema(why.error());
    if (*why) {
      return registry_error(409,
                            format("Schema being registered is incompatible with an earlier "
                                   "schema for subject \"{}\", details: [{}; compatibility: '{}']",
                                   subject, **why, level_of(subject)));
    }
    if (id > schemas_.size()) schemas_.push_back(*schema);
    const Versions taken = versions_of(subject, true);
    subjects_[subject].live[taken.empty() ? 1 : taken.rbegin()->first + 1] = id;
  }
  return registry_answer(Json::Object{{"id", static_cast<std::int64_t>(id)}});
}

HttpResponse Subjects::look_up(const std::string& subject, const HttpRequest& request) const {
  const Versions all = versions_of(subject, has_query_flag(request, "deleted"));
  if (all.empty()) return no_subject(subject);
  const auto schema = read_schema(request);
  if (!schema) return invalid_schema(schema.error());
  for (const auto& version : all) {
    if (schemas_[version.second - 1].identity == schema->identity)
      return registry_answer(version_json(subject, version));
  }
  return registry_error(40403, "Schema not found");
}

HttpResponse Subjects::remove(const HttpRequest& request, const Path& path) {
  const bool is_permanent = has_query_flag(request, "permanent");
  const bool is_whole = path.size() == 2;
  Versions chosen = versions_of(path[1], is_permanent);
  if (chosen.empty()) return no_subject(path[1]);
  if (!is_whole) chosen = select_version(chosen, path[3]);
  if (chosen.empty()) return no_version(path[3]);
  Subject& subject = subjects_.at(path[1]);
  const auto is_live = [&subject](const auto& version) {
    return subject.live.contains(version.first);
  };
  if (is_permanent && std::ranges::any_of(chosen, is_live))
    return registry_error(
        is_whole ? 40405 : 40407,
        format("Subject '{}' was not deleted first before being permanently deleted", path[1]));
  for (const auto& [number, id] : chosen) {
    if (is_permanent) {
      subject.deleted.erase(number);
    } else {
      subject.deleted.insert(subject.live.extract(number));
    }
  }
  return registry_answer(is_whole ? version_numbers(chosen) : Json(chosen.begin()->first));
}

HttpResponse Subjects::test(const HttpRequest& request, const Path& path) const {
  if (path.size() < 4 || path.size() > 5 || path[1] != "subjects" || path[3] != "versions")
    return no_route();
  Versions earlier = versions_of(path[2]);
  if (path.size() == 5) {
    earlier = select_version(earlier, path[4]);
    if (earlier.empty() && !means_latest(path[4])) return no_version(path[4]);
  }
  const auto schema = read_schema(request);
  const auto why = schema ? conflict(path[2], *schema->avro, earlier) : schema.error();
  if (!why) return invalid_schema(why.error());
  Json body = Json::Object{{"is_compatible", !why->has_value()}};
  if (has_query_flag(request, "verbose"))
    body.set("messages", *why ? Json::Array{**why} : Json::Array{});
  return registry_answer(body);
}

Result<std::optional<std::string>> Subjects::conflict(const std::string& subject,
                                                      const AvroType& schema,
                                                      const Versions& earlier) const {
  const std::string level = level_of(subject);
  for (const auto& [number, id] : earlier) {
    if (level == "NONE" || (number != earlier.rbegin()->first && !level.ends_with("TRANSITIVE")))
      continue;
    const AvroType& old = *schemas_[id - 1].avro;
    if (!level.starts_with("FORWARD")) {
      if (auto why = find_incompatibility(schema, old); !why || *why) return why;
    }
    if (!level.starts_with("BACKWARD")) {
      if (auto why = find_incompatibility(old, schema); !why || *why) return why;
    }
  }
  return std::optional<std::string>();
}

Subjects::Versions Subjects::versions_of(const std::string& subject, bool with_deleted) const {
  const auto known = subjects_.find(subject);
  if (known == subjects_.end()) return {};
  Versions versions = known->second.live;
  if (with_deleted) versions.insert(known->second.deleted.begin(), known->second.deleted.end());
  return versions;
}

Json Subjects::version_json(const std::string& subject, const Versions::value_type& version) const {
  const auto& [number, id] = version;
  return Json::Object{{"subject", subject},
                      {"version", number},
                      {"id", static_cast<std::int64_t>(id)},
                      {"schema", schemas_[id - 1].text}};
}

std::string Subjects::level_of(const std::string& subject) const {
  return levels_.at(levels_.contains(subject) ? subject : "");
}

HttpResponse Subjects::configure(const HttpRequest& request, const std::string& subject) {
  constexpr auto levels =
      std::to_array<std::string_view>({"NONE", "BACKWARD", "FORWARD", "FULL", "BACKWARD_TRANSITIVE",
                                       "FORWARD_TRANSITIVE", "FULL_TRANSITIVE"});
  if (request.method == "GET") {
    if (levels_.contains(subject) || has_query_flag(request, "defaulttoglobal"))
      return registry_answer(Json::Object{{"compatibilityLevel", level_of(subject)}});
    return registry_error(
        40408,
        format("Subject '{}' does not have subject-level compatibility configured", subject));
  }
  if (request.method == "DELETE") {
    const auto removed = levels_.extract(subject);
    if (!removed) return no_subject(subject);
    levels_.emplace("", "BACKWARD");
    return registry_answer(Json::Object{{"compatibilityLevel", removed.mapped()}});
  }
  if (request.method != "PUT") return registry_error(405, "HTTP 405 Method Not Allowed");
  const std::string level = upper_case(text_member(json_or_null(request.body), "compatibility"));
  if (!contains(levels, level)) return registry_error(42203, "Invalid compatibility level.");
  levels_[subject] = level;
  return registry_answer(Json::Object{{"compatibility", level}});
}

}  // namespace logquake::connect
