#include "models/connect/transforms/routers.h"

#include <utility>

#include "models/connect/transforms/date_pattern.h"
#include "models/connect/transforms/transform_settings.h"
#include "sim/base/ascii.h"
#include "sim/base/format.h"
#include "sim/base/regex.h"

namespace logquake::connect {
namespace {

Error bad_replacement(std::string why) { return {ErrorCode::illegal_argument, std::move(why)}; }

/// Takes what follows a `$` off `rest`: a name in braces, or as many digits as name a group.
Result<std::size_t> take_group(std::string_view& rest, const Regex& regex, std::size_t groups) {
  if (rest.empty()) return bad_replacement("Illegal group reference: group index is missing");
  if (rest.starts_with('{')) {
    const auto end = rest.find('}');
    if (end == std::string_view::npos)
      return bad_replacement("named capturing group is missing trailing '}'");
    const std::string name(rest.substr(1, end - 1));
    rest.remove_prefix(end + 1);
    if (const auto group = regex.group_named(name)) return *group;
    return bad_replacement(format("No group with name {{{}}}", name));
  }
  if (!is_digit(rest.front())) return bad_replacement("Illegal group reference");
  std::size_t group = 0;
  for (bool is_first = true; !rest.empty() && is_digit(rest.front()); is_first = false) {
    const auto longer = group * 10 + static_cast<std::size_t>(rest.front() - '0');
    if (!is_first && longer >= groups) break;
    group = longer;
    rest.remove_prefix(1);
  }
  if (group >= groups) return Error{ErrorCode::out_of_bounds, format("No group {}", group)};
  return group;
}

void fill_in(std::string& text, std::string_view mark, const std::string& value) {
  for (auto at = text.find(mark); at != std::string::npos; at = text.find(mark, at + value.size()))
    text.replace(at, mark.size(), value);
}

Result<Transformation> make_timestamp_router(const ParsedConfig& config, Side /*side*/) {
  // A pattern that is none shows only with the first record.
  return Transformation([form = config.text("topic.format"),
                         pattern = DatePattern::parse(config.text("timestamp.format"))](
                            ConnectRecord& record) -> Status {
    if (!record.timestamp) return data_error("Timestamp missing on record of " + record.topic);
    if (!pattern) return pattern.error();
    std::string topic = form;
    fill_in(topic, "${topic}", record.topic);
    fill_in(topic, "${timestamp}", pattern->write(*record.timestamp));
    record.topic = std::move(topic);
    return {};
  });
}

}  // namespace

Status route_by_regex(std::string& topic, const Regex& regex, std::string_view replacement) {
  const auto match = regex.matches(topic) ? regex.find_in(topic) : std::nullopt;
  if (!match) return {};
  std::string made;
  while (!replacement.empty()) {
    const char letter = replacement.front();
    replacement.remove_prefix(1);
    if (letter == '$') {
      const auto group = take_group(replacement, regex, match->groups.size());
      if (!group) return group.error();
      made += match->groups[*group];
    } else if (letter != '\\') {
      made += letter;
    } else if (replacement.empty()) {
      return bad_replacement("character to be escaped is missing");
    } else {
      made += replacement.front();
      replacement.remove_prefix(1);
    }
  }
  topic.replace(match->begin, match->end - match->begin, made);
  return {};
}

std::vector<TransformationClass> routers() {
  return {
      {"RegexRouter", false,
       ConfigDefinition({regex_key("regex"), required_key("replacement", ConfigType::string)}),
       [](const ParsedConfig& config, Side) -> Result<Transformation> {
         return Transformation([regex = Regex::parse(config.text("regex")).value(),
                                replacement = config.text("replacement")](ConnectRecord& record) {
           return route_by_regex(record.topic, regex, replacement);
         });
       },
       true},
      {"TimestampRouter", false,
       ConfigDefinition({key("topic.format", ConfigType::string, "${topic}-${timestamp}"),
                         DatePattern::setting("timestamp.format", "yyyyMMdd")}),
       make_timestamp_router, true},
      {"Filter", false, ConfigDefinition(),
       [](const ParsedConfig&, Side) -> Result<Transformation> {
         return Transformation([](ConnectRecord& record) -> Status {
           record.is_dropped = true;
           return {};
         });
       },
       true}};
}

}  // namespace logquake::connect
