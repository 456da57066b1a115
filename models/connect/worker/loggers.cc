#include "models/connect/worker/loggers.h"

#include <array>

#include "sim/base/contains.h"
#include "sim/base/format.h"

namespace logquake::connect {

HttpResponse Loggers::show(const RestRequest& request) const {
  const std::string& name = request.connector;
  if (levels_.contains(name)) return {200, {}, to_json_text(levels_.at(name))};
  if (!name.empty())
    return error_response({ErrorCode::not_found, format("Logger {} not found.", name)});
  Json all;
  for (const auto& [each, level] : levels_) all.set(each, level);
  return {200, {}, to_json_text(all)};
}

HttpResponse Loggers::set(const RestRequest& request, WallTime now) {
  constexpr auto known = std::to_array<std::string_view>(
      {"ALL", "TRACE", "DEBUG", "INFO", "WARN", "ERROR", "FATAL", "OFF"});
  const Json body = json_or_null(request.body);
  const Json* given = body.find("level");
  if (given == nullptr || given->text() == nullptr) {
    return error_response(
        {ErrorCode::bad_request, "Desired 'level' parameter was not specified in request."});
  }
  const std::string level = upper_case(*given->text());
  if (!contains(known, level))
    return error_response(
        {ErrorCode::not_found, format("invalid log level '{}'.", *given->text())});
  levels_[request.connector];
  Json::Array changed;
  for (auto& [name, own] : levels_) {
    if (request.connector != "root" && !name.starts_with(request.connector)) continue;
    own = Json::Object{{"level", level}, {"last_modified", unix_milliseconds(now)}};
    changed.emplace_back(name);
  }
  if (request.is_for_cluster) return {204, {}, {}};
  return {200, {}, to_json_text(changed)};
}

}  // namespace logquake::connect
