#include "models/streams/dsl/streams_builder.h"

#include <string>
#include <utility>

namespace logquake::streams {

KStream StreamsBuilder::stream(const std::string& topic) {
  const auto [source, is_new] =
      streams_.try_emplace(topic, blueprint_->next_name("KSTREAM-SOURCE"));
  if (is_new) blueprint_->topology.add_source(source->second, topic);
  return {blueprint_, {source->second, {topic}}};
}

KTable StreamsBuilder::table(const std::string& topic, const Materialized& materialized) {
  auto store = blueprint_->store_for(materialized, topic + "-");
  const auto source = blueprint_->next_name("KSTREAM-SOURCE");
  blueprint_->topology.add_source(source, topic);
  const auto name = blueprint_->next_name("KTABLE-SOURCE");
  return {blueprint_, TablePlan::of_records(*blueprint_, name, {source, {topic}}, std::move(store),
                                            !materialized.name.empty())};
}

GlobalKTable StreamsBuilder::global_table(const std::string& topic,
                                          const Materialized& materialized) {
  if (materialized.retention) blueprint_->topology.refuse("GlobalTables cannot be versioned.");
  const auto name = blueprint_->store_for(materialized, topic + "-").name;
  blueprint_->next_name("KSTREAM-SOURCE");  // Java has two nodes that fill it
  blueprint_->next_name("KTABLE-SOURCE");
  blueprint_->topology.add_state_store({.name = name, .is_logged = false, .global_topic = topic});
  return {name};
}

void StreamsBuilder::add_state_store(StoreSpec store) {
  blueprint_->topology.add_state_store(std::move(store));
}

}  // namespace logquake::streams
