// Validates the topics that sinks and workloads read or write.
#include <string>

#include "scenarios/platform/validate/validation.h"
#include "sim/base/format.h"
#include "sim/base/properties_text.h"
#include "sim/base/setting_values.h"
#include "sim/base/suggestion.h"

namespace logquake::scenario {
namespace {

void check_subscription(const TopicForecast& forecast, const Value& topics, const std::string& path,
                        Problems& problems) {
  for (const auto& element : topics.elements())
    check_subscription(forecast, element, path, problems);
  if (topics.text().starts_with('^')) return;  // a pattern may wait for topics that come later
  for (const auto& topic : list_value(topics.text())) {
    if (const auto trouble = forecast.trouble_with_reading(topic); !trouble.empty())
      problems.add(topics.place, Phrase("{}.topics: {}", path, trouble));
  }
}

void check_keys(const Validation& validation, const Value& workload, const std::string& path) {
  const auto* keys = workload.find("keys");
  if (keys == nullptr || *keys != Value::of_integer(0) || workload.find("values") != nullptr)
    return;
  for (const auto& topic : validation.plan.operations.topics) {
    const auto policy = topic.configs.find("cleanup.policy");
    if (topic.name == text_at(workload, "topic") && policy != topic.configs.end() &&
        policy->second.find("compact") != std::string::npos)
      validation.problems.notice(
          keys->place,
          path + ".keys: a topic with cleanup.policy=compact rejects records without a key");
  }
}

}  // namespace

void validate_topic_names(const Validation& validation, const TopicForecast& forecast) {
  if (!forecast.is_complete()) return;
  for (const auto& connector : validation.connectors) {
    if (connector.is_source()) continue;
    if (!connector.value("topics.regex").empty() && connector.matched_topics.empty()) {
      connector.fail(validation.problems, "topics.regex",
                     Phrase("matches no whole topic name; the scenario's topics: {}",
                            forecast.names().empty() ? "none" : quoted_list(forecast.names())));
    }
    for (const auto& topic : list_value(connector.value("topics"))) {
      if (const auto trouble = forecast.trouble_with_reading(topic); !trouble.empty())
        connector.fail(validation.problems, "topics", trouble);
    }
  }
  std::size_t at = 0;
  for (const auto& table : tables_at(validation.document, "workload")) {
    const auto path = format("workload.{}", at++);
    const auto type = text_at(table, "type");
    if (const auto* topic = table.find("topic"); type == "produce" && topic != nullptr) {
      if (const auto remark = forecast.remark_on_writing(topic->text()); !remark.empty())
        validation.problems.notice(topic->place, format("{}.topic: {}", path, remark));
      check_keys(validation, table, path);
    }
    if (const auto* topics = table.find("topics"); type == "consume" && topics != nullptr)
      check_subscription(forecast, *topics, path, validation.problems);
  }
}

}  // namespace logquake::scenario
