#include "scenarios/zookeeper/fact_kinds.h"

#include "harness/scenario/thread_reader.h"
#include "models/zookeeper/client/client_facts.h"
#include "models/zookeeper/client/recipes/recipe_facts.h"
#include "models/zookeeper/ensemble_facts.h"
#include "models/zookeeper/facts.h"
#include "models/zookeeper/history_facts.h"
#include "models/zookeeper/service/reply_facts.h"

namespace logquake::scenario {

std::vector<sim::FactShape> zookeeper_facts() {
  using namespace zookeeper;
  return sim::shapes_of<ClientFacts, EnsembleFacts, HistoryFacts, RecipeFacts, ReplyFacts,
                        ServerFacts>();
}

std::vector<std::string> zookeeper_fact_kinds() { return sim::kinds_of(zookeeper_facts()); }

extern const std::string_view zookeeper_threads_toml;  // threads.toml

report::Threads zookeeper_threads() { return threads_in(zookeeper_threads_toml); }

}  // namespace logquake::scenario
