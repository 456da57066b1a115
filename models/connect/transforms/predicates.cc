#include "models/connect/transforms/predicates.h"

#include <algorithm>

#include "models/connect/transforms/transform_settings.h"
#include "sim/base/regex.h"

namespace logquake::connect {

std::vector<PredicateClass> predicate_classes() {
  return {{"TopicNameMatches", ConfigDefinition({regex_key("pattern").non_empty()}),
           [](const ParsedConfig& config) -> Predicate {
             return [regex = Regex::parse(config.text("pattern")).value()](
                        const ConnectRecord& record) { return regex.matches(record.topic); };
           }},
          {"HasHeaderKey", ConfigDefinition({required_key("name", ConfigType::string).non_empty()}),
           [](const ParsedConfig& config) -> Predicate {
             return [name = config.text("name")](const ConnectRecord& record) {
               return std::ranges::count(record.headers, name, &Header::key) > 0;
             };
           }},
          {"RecordIsTombstone", ConfigDefinition(), [](const ParsedConfig&) -> Predicate {
             return [](const ConnectRecord& record) { return record.value.value.is_null(); };
           }}};
}

}  // namespace logquake::connect
