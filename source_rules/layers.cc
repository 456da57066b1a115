// Which folder may include from which, and which file may include what is not ours.
#include <algorithm>
#include <array>
#include <utility>

#include "sim/base/format.h"
#include "source_rules/rules.h"

namespace logquake::source_rules {
namespace {

struct Layer {
  std::string_view folder;  // the longest that fits a path is its layer
  std::string_view below;   // folders it may include from, besides itself, separated by spaces
};

// A folder named in `below` stands for itself, not for the layers inside it, unless it ends in
// "/*". A single file may be a layer, or be named in `below`. Words in capitals stand for these lists.
constexpr std::string_view shared_by_databases =
    "models/database models/database/values models/database/wire sim sim/base";
constexpr std::string_view core_engine =
    "harness/document harness/endpoint harness/scenario harness/process harness/run "
    "harness/account harness/inspect harness/picture reports/* sim sim/base";
constexpr std::string_view engine = "harness/programs loader CORE_ENGINE";
// All but the PostgreSQL server.
constexpr std::string_view core_models =
    "models models/broker/* models/client/* models/connect/* models/database/* models/groups/* "
    "models/kraft/* models/protocol/* models/queue/* models/scheduling/* models/security/* "
    "models/services/* models/streams/* models/tools/* models/zookeeper/* models/postgres "
    "models/postgres/client models/postgres/values models/postgres/sql/lexer.h";
// What a kit links without PostgreSQL, users' programs and real servers: see scenarios/README.md.
constexpr std::string_view core = "scenarios/common CORE_MODELS CORE_ENGINE";
// Declarations without a source file, by which the ledger reads what programs did.
constexpr std::string_view program_facts =
    "scenarios/program_traffic/excuses.h scenarios/program_traffic/facts.h "
    "scenarios/user_programs/facts.h scenarios/user_programs/workloads/http_request.h";
constexpr std::string_view platform =
    "scenarios/platform scenarios/postgres scenarios/program_traffic scenarios/user_programs "
    "scenarios/services scenarios/queue scenarios/share scenarios/streams scenarios/connect "
    "scenarios/kafka "
    "scenarios/operations scenarios/database scenarios/zookeeper importers scenarios/common "
    "models/* ENGINE";
constexpr std::string_view everything =
    "scenarios/* importers commands/* harness/* loader models/* reports/* sim/*";
constexpr auto lists = std::to_array<std::pair<std::string_view, std::string_view>>({
    {"DATABASE", shared_by_databases},
    {"CORE_ENGINE", core_engine},
    {"ENGINE", engine},
    {"CORE_MODELS", core_models},
    {"CORE", core},
    {"PROGRAM_FACTS", program_facts},
    {"PLATFORM", platform},
    {"ALL", everything},
});

constexpr auto layers = std::to_array<Layer>({
    {"sim/base", ""},
    {"sim/testing", "sim sim/base"},
    {"sim", "sim/base"},
    {"reports", "sim sim/base"},
    {"reports/secrets", "sim/base"},
    {"reports/judge", "reports sim sim/base"},
    {"reports/story", "reports sim sim/base"},
    {"reports/locales", "reports sim sim/base"},
    {"reports/text", "reports/judge reports/locales reports/story reports sim sim/base"},
    {"reports/machine", "reports/judge reports/locales reports sim sim/base"},
    {"reports/html", "reports/* sim sim/base"},
    {"models/protocol", "sim sim/base"},
    {"models/zookeeper/wire", "sim sim/base"},
    {"models/zookeeper/tree", "models/zookeeper/wire sim sim/base"},
    {"models/zookeeper/zab", "models/zookeeper/tree models/zookeeper/wire sim sim/base"},
    {"models/zookeeper/storage",
     "models/zookeeper models/zookeeper/zab models/zookeeper/tree models/zookeeper/wire sim "
     "sim/base"},
    {"models/zookeeper/service",
     "models/zookeeper models/zookeeper/storage models/zookeeper/zab models/zookeeper/tree "
     "models/zookeeper/wire "
     "sim sim/base"},
    {"models/zookeeper/server",
     "models/zookeeper models/zookeeper/service models/zookeeper/storage models/zookeeper/zab "
     "models/zookeeper/tree models/zookeeper/wire sim sim/base"},
    {"models/zookeeper/client", "models/zookeeper models/zookeeper/wire sim sim/base"},
    // Settings, facts and catalogues: what its rooms share.
    {"models/zookeeper", "models/zookeeper/zab models/zookeeper/wire sim sim/base"},
    {"models/database/values", "sim sim/base"},
    {"models/database/sql", "models/database/values sim sim/base"},
    {"models/database/binlog", "models/database/values sim sim/base"},
    {"models/database/storage",
     "models/database models/database/binlog models/database/values sim sim/base"},
    {"models/database/wire", "models/database/values sim sim/base"},
    {"models/database/rows",
     "models/database models/database/binlog models/database/sql models/database/storage "
     "models/database/wire models/database/values sim sim/base"},
    {"models/database/queries",
     "models/database/rows models/database models/database/binlog models/database/sql "
     "models/database/storage models/database/wire models/database/values sim sim/base"},
    {"models/database/definitions",
     "models/database/queries models/database/rows models/database models/database/binlog "
     "models/database/sql models/database/storage models/database/wire models/database/values sim "
     "sim/base"},
    {"models/database/execution",
     "models/database/definitions models/database/queries models/database/rows models/database "
     "models/database/binlog models/database/sql models/database/storage models/database/wire "
     "models/database/values sim sim/base"},
    {"models/database/replication",
     "models/database models/database/binlog models/database/client models/database/execution "
     "models/database/storage models/database/wire models/database/values sim sim/base"},
    {"models/database/server",
     "models/database models/database/binlog models/database/execution models/database/sql "
     "models/database/replication models/database/rows "
     "models/database/storage models/database/wire "
     "models/database/values sim sim/base"},
    {"models/database/client",
     "models/database/binlog models/database/wire models/database/values sim sim/base"},
    // Facts and catalogues: what its rooms share.
    {"models/database", "models/database/values sim sim/base"},
    {"models/postgres/values", "DATABASE"},
    {"models/postgres", "models/postgres/values DATABASE"},
    {"models/postgres/sql", "models/postgres models/postgres/values DATABASE"},
    {"models/postgres/wire", "models/postgres models/postgres/values DATABASE"},
    {"models/postgres/storage",
     "models/postgres models/postgres/values models/postgres/wire DATABASE"},
    {"models/postgres/client",
     "models/postgres models/postgres/values models/postgres/wire DATABASE"},
    {"models/postgres/replication",
     "models/postgres models/postgres/values models/postgres/wire models/postgres/storage "
     "models/postgres/client DATABASE"},
    {"models/postgres/catalog",
     "models/postgres models/postgres/values models/postgres/sql models/postgres/storage "
     "models/postgres/wire DATABASE"},
    {"models/postgres/execution",
     "models/postgres models/postgres/values models/postgres/sql models/postgres/storage "
     "models/postgres/wire models/postgres/catalog DATABASE"},
    {"models/postgres/server", "models/postgres/* DATABASE"},
    {"models/groups", "models/protocol sim sim/base"},
    {"models/client", "models/groups models/protocol sim sim/base"},
    {"models/tools", "models/client models/groups models/protocol sim sim/base"},
    {"models/broker/metadata", "models/broker models/groups models/protocol sim sim/base"},
    {"models/broker/zookeeper",
     "models/broker/controller models/broker/metadata models/broker models/groups "
     "models/zookeeper/* models/protocol sim sim/base"},
    {"models/broker/log", "models/broker models/protocol sim sim/base"},
    {"models/broker/controller",
     "models/broker/metadata models/broker models/groups models/protocol sim sim/base"},
    {"models/broker/replication",
     "models/broker models/broker/metadata models/broker/log models/protocol sim sim/base"},
    {"models/broker/coordinator",
     "models/broker models/broker/log models/groups models/protocol sim sim/base"},
    {"models/broker/transactions",
     "models/broker models/broker/coordinator models/broker/metadata models/broker/replication "
     "models/protocol sim sim/base"},
    {"models/broker/share",
     "models/broker models/broker/controller models/broker/coordinator models/broker/metadata "
     "models/broker/replication models/broker/transactions models/groups models/protocol sim "
     "sim/base"},
    {"models/kraft", "models/protocol sim sim/base"},
    {"models/broker/kraft",
     "models/broker models/broker/metadata models/kraft models/protocol sim sim/base"},
    {"models/broker/server",
     "models/broker models/broker/* models/groups models/zookeeper models/zookeeper/* "
     "models/protocol "
     "sim sim/base"},
    // Settings, facts and catalogues: what its rooms share.
    {"models/security", "models/protocol sim sim/base"},
    {"models/broker", "models/groups models/protocol models/security sim sim/base"},
    {"models/connect/data", "sim sim/base"},
    {"models/connect/api", "models/connect/data sim sim/base"},
    {"models/connect/transforms", "models/connect/data sim/base"},
    {"models/connect/jdbc",
     "models/postgres/server "  // for its test
     "models/connect models/connect/api models/connect/data models/database/* sim sim/base"},
    {"models/connect/cdc",
     "models/connect models/connect/api models/connect/data models/connect/stores "
     "models/connect/transforms models/client models/database/* sim sim/base"},
    {"models/connect/cdc_postgres",
     "models/connect models/connect/api models/connect/cdc models/connect/data "
     "models/connect/transforms models/postgres models/postgres/client models/postgres/values "
     "models/postgres/server "  // for its test
     "models/postgres/wire models/database/* sim sim/base"},
    {"models/connect/cdc_sink",
     "models/connect models/connect/api models/connect/data models/connect/jdbc "
     "models/connect/transforms models/database/* models/postgres/values sim/base"},
    {"models/connect/generic_sink",
     "models/connect models/connect/api models/connect/data sim/base"},
    {"models/connect/registry", "models/connect/api models/connect/data sim sim/base"},
    {"models/connect/plugins",
     "models/connect models/connect/cdc models/connect/cdc_sink models/connect/jdbc "
     "models/connect/cdc_postgres models/connect/generic_sink models/connect/transforms "
     "models/connect/api "
     "models/connect/data models/client sim "
     "sim/base"},
    {"models/connect/stores",
     "models/connect models/connect/data models/client models/protocol sim sim/base"},
    {"models/connect/group", "models/connect/stores models/connect/data sim/base"},
    {"models/connect/worker",
     "models/connect models/connect/* models/client models/protocol sim sim/base"},
    // Facts and catalogues: what its rooms share.
    {"models/connect", "models/protocol/ids.h sim sim/base"},
    {"models/streams/topology", "sim/base"},
    {"models/streams/operators", "models/streams/topology sim/base"},
    {"models/streams/dsl", "models/streams/operators models/streams/topology sim/base"},
    {"models/streams/text_dsl",
     "models/streams/dsl models/streams/operators models/streams/topology models/connect/data "
     "sim/base"},
    {"models/streams/runtime",
     "models/streams models/streams/topology models/client models/protocol sim sim/base"},
    {"models/streams", "models/protocol/ids.h sim sim/base"},
    {"models/queue/rules", "sim/base"},
    {"models/queue/server", "models/queue models/queue/rules sim sim/base"},
    {"models/queue/client", "models/queue models/queue/rules sim sim/base"},
    {"models/queue", "sim sim/base"},
    {"models/scheduling", "models/database/client models/database/values sim sim/base"},
    {"models/services",
     "models/scheduling models/client models/connect/data models/database/client "
     "models/protocol/ids.h sim sim/base"},
    {"models", "CORE_MODELS sim sim/base"},
    {"models/cluster_postgres.cc", "models/* sim sim/base"},
    {"harness/document", "reports/* sim sim/base"},
    {"harness/endpoint", "harness/document sim sim/base"},
    {"harness/scenario", "harness/endpoint harness/document reports/* sim sim/base"},
    {"harness/process", "reports/* sim sim/base"},
    {"loader", ""},
    {"harness/tls", "harness/endpoint/tls_settings.h sim sim/base"},
    {"harness/programs", "harness/tls harness/endpoint/tls_settings.h loader sim sim/base"},
    {"harness/account", "harness/scenario reports/* sim sim/base"},
    {"harness/picture", "harness/document harness/scenario reports/* sim sim/base"},
    {"harness/run",
     "harness/account harness/picture harness/programs/program_host.h "
     "harness/scenario harness/endpoint harness/document harness/process reports/* sim "
     "sim/base"},
    {"harness/run/allow_programs.cc", "ENGINE"},
    {"harness/run/program_preflight.cc", "ENGINE"},
    {"harness/inspect",
     "harness/run harness/scenario harness/document reports/* sim "
     "sim/base"},
    {"harness/hunt", "harness/shrink ENGINE"},
    {"commands/advise", "harness/hunt harness/shrink ENGINE"},
    {"commands/confirm", "harness/hunt harness/shrink ENGINE"},
    {"harness/steps", "ENGINE"},
    {"commands/play", "commands/advise commands/lesson harness/shrink harness/steps ENGINE"},
    {"commands/serve", "harness/serve harness/tls commands/play harness/steps ENGINE"},
    {"commands/lesson", "harness/shrink ENGINE"},
    {"harness/linearizability", "ENGINE"},
    {"harness/shrink", "ENGINE"},
    {"harness/testing", "harness/hunt harness/shrink harness/steps ENGINE"},
    // Public headers, which keep their documented paths. Their code is in commands/.
    {"harness/cli", "ENGINE"},
    {"harness/serve", "sim/base"},
    {"commands/cli", "commands/* harness/* ENGINE"},
    {"importers", "harness/document CORE_MODELS sim/base"},
    // Inside each system, `stages` applies as well.
    {"scenarios/gossip", "models/gossip/* ENGINE"},
    {"scenarios/common", "importers CORE"},
    {"scenarios/zookeeper", "scenarios/common models/zookeeper/* CORE_ENGINE"},
    {"scenarios/database", "CORE"},
    {"scenarios/kafka", "scenarios/zookeeper importers CORE"},
    {"scenarios/connect", "scenarios/kafka scenarios/database CORE"},
    {"scenarios/postgres",
     "scenarios/connect scenarios/kafka scenarios/database scenarios/common models/* ENGINE"},
    {"scenarios/share", "scenarios/kafka CORE"},
    {"scenarios/streams", "scenarios/kafka CORE"},
    {"scenarios/queue", "scenarios/kafka CORE"},
    {"scenarios/operations", "scenarios/kafka CORE"},
    {"scenarios/services", "scenarios/queue scenarios/kafka scenarios/database CORE"},

    {"scenarios/user_programs",
     "scenarios/services scenarios/kafka scenarios/database scenarios/common models/* ENGINE"},
    {"scenarios/program_traffic",
     "scenarios/platform scenarios/user_programs scenarios/services scenarios/kafka "
     "scenarios/database scenarios/common models/* ENGINE"},
    {"scenarios/platform",
     "scenarios/connect scenarios/kafka scenarios/database scenarios/zookeeper importers "
     "scenarios/queue/excuses.h PROGRAM_FACTS CORE"},
    {"scenarios/real_database", "PLATFORM"},
    {"scenarios/real_kafka", "scenarios/real_database commands/confirm PLATFORM"},
    {"scenarios/effects", "PLATFORM"},
    {"scenarios/kits", "scenarios/effects scenarios/real_kafka scenarios/real_database PLATFORM"},
    {"scenarios/excuse_tests", "ALL"},
    {"app/init", "scenarios/* importers models/* commands/cli harness/cli ENGINE"},
    {"app/service_test",
     "app/init scenarios/* importers models/* harness/hunt commands/cli harness/cli ENGINE"},
    {"app", "app/* ALL"},
    {"logquake", "ALL"},
    {"property_tests", "ALL logquake"},
    {"conformance/released", "ALL logquake"},
    {"conformance/clients", ""},
    {"conformance/programs", "ALL"},
    {"conformance/faults", "ALL"},
    {"conformance/fuzz", "scenarios/* models/* ENGINE"},
    {"conformance/streams", "scenarios/platform models/streams/* sim/base"},
    {"conformance/kafka", "models/* sim sim/base"},
    {"conformance/database", "models/database models/database/* sim sim/base"},
    {"conformance/postgres", "models/postgres/* models/database/* sim sim/base"},
    {"conformance/zookeeper", "models/zookeeper models/zookeeper/* sim sim/base"},
    {"benchmarks", "ALL"},
    {"examples", "logquake ALL"},
    {"source_rules", "reports/locales sim/base"},
});

bool lies_in(std::string_view path, std::string_view folder) {
  return path.size() > folder.size() && path.starts_with(folder) && path[folder.size()] == '/';
}

const Layer* layer_of(std::string_view path) {
  const Layer* best = nullptr;
  for (const auto& layer : layers) {
    if (path == layer.folder) return &layer;
    if (lies_in(path, layer.folder) && (!best || layer.folder.size() > best->folder.size()))
      best = &layer;
  }
  return best;
}

bool allows(std::string_view below, const Layer& to, std::string_view included) {
  for (auto rest = below; !rest.empty();) {
    const auto end = std::min(rest.find(' '), rest.size());
    auto allowed = rest.substr(0, end);
    rest.remove_prefix(std::min(end + 1, rest.size()));
    if (allowed == to.folder || allowed == included) return true;
    for (const auto& [name, list] : lists) {
      if (allowed == name && allows(list, to, included)) return true;
    }
    if (allowed.ends_with("/*") && lies_in(included, allowed.substr(0, allowed.size() - 2)))
      return true;
  }
  return false;
}

bool is_test(std::string_view path) {
  return path.ends_with("_test.cc") || path.ends_with("_testing.h") ||
         path.ends_with("_testing.cc") || path.ends_with("_harness.h") ||
         lies_in(path, "property_tests");
}

// The rooms of one model, or of the engine: a test of one may stand on all of them.
bool are_of_one_house(std::string_view path, std::string_view other) {
  // The command line needs some kit to be tested with.
  if (lies_in(path, "commands/cli") && lies_in(other, "scenarios/gossip")) return true;
  if (lies_in(path, "scenarios"))
    return lies_in(other, "scenarios") || lies_in(other, "importers") ||
           lies_in(other, "harness") || lies_in(other, "commands");
  if (lies_in(path, "commands")) return lies_in(other, "commands") || lies_in(other, "harness");
  for (const auto* house : {"harness", "reports"}) {
    if (lies_in(path, house)) return lies_in(other, house);
  }
  constexpr std::string_view models = "models/";
  if (!path.starts_with(models)) return false;
  const auto end = path.find('/', models.size());
  return end != std::string_view::npos && other.starts_with(path.substr(0, end + 1));
}

// The subfolders of a system under scenarios/, lowest first. A file includes only from its own
// stage or a lower one, in any system: connect/plan/ cannot use kafka/checkers/.
constexpr auto stages = std::to_array<std::string_view>(
    {"plan", "workloads", "views", "ledger", "checkers", "steps", "world"});

// Files at the top of a system compose it, and validate/ and wire/ may use every stage; only the
// declarations that all stages share are below them.
std::size_t stage_of(std::string_view path) {
  if (!lies_in(path, "scenarios") || lies_in(path, "scenarios/common") ||
      path.ends_with("excuses.h") || path.ends_with("/facts.h"))
    return 0;
  path.remove_prefix(path.find('/', path.find('/') + 1) + 1);
  const auto* stage = std::find(stages.begin(), stages.end(), path.substr(0, path.find('/')));
  return static_cast<std::size_t>(stage - stages.begin());
}

struct Door {
  std::string_view header;  // a prefix
  std::string_view files;   // prefixes of the paths that may include it, separated by spaces
  bool in_tests;
};

constexpr std::array<Door, 28> doors{{
    {"librdkafka/", "conformance/clients/ examples/", false},
    {"boost/asio", "commands/serve/ scenarios/user_programs/workloads/", false},
    {"boost/beast/",
     "commands/serve/ scenarios/user_programs/workloads/ scenarios/connect/wire/rest_protocol.cc "
     "scenarios/real_kafka/world/rest_port.cc",
     false},
    {"boost/context/",
     "sim/schedule/stack_jump.h conformance/database/sessions. models/postgres/sql/", false},
    {"boost/container/", "sim/base/small_vector.h scenarios/kafka/views/replica_logs.h", false},
    {"spdlog/", "sim/trace/logging.", false},
    {"fmt/", "sim/base/format.h", false},
    {"archive.h", "harness/programs/image/tar_reader.cc", false},
    {"archive_entry.h", "harness/programs/image/tar_reader.cc", false},
    {"nettle/", "models/security/scram.cc harness/programs/image/sha256.h", false},
    {"openssl/", "harness/tls/", false},
    {"pg_query.h", "models/postgres/sql/parser.cc", false},
    {"pcre2.h", "sim/base/regex.cc harness/document/patterns.cc", false},
    {"xxhash.h", "sim/base/hash.cc", false},
    {"nlohmann/",
     "reports/machine/json_report.cc reports/story/field_values.cc reports/html/page_data.cc "
     "reports/locales/ models/connect/data/json.cc sim/base/json_text.cc "
     "models/broker/zookeeper/zookeeper_schema.cc "
     "harness/ commands/ scenarios/ importers/ app/",
     true},
    {"toml++/", "harness/document/document.cc", false},
    {"yaml.h", "importers/yaml.cc", false},
    {"CLI/", "commands/cli/", false},
    {"gtest/", "sim/testing/ harness/testing/ examples/", true},
    {"gmock/", "sim/testing/ examples/", true},
    {"rapidcheck", "sim/testing/ harness/testing/ property_tests/ examples/", true},
    {"benchmark/", "benchmarks/", false},
    {"valgrind/", "sim/schedule/fiber.cc", false},
    {"zlib.h",
     "sim/base/crc.cc harness/run/program_journal.cc reports/html/deflate.cc "
     "commands/play/run_link.cc "
     "models/protocol/wire/compression.cc",
     true},
    {"lz4.h", "models/protocol/wire/compression.cc sim/disk/file_bytes.cc", false},
    {"lz4frame.h", "models/protocol/wire/compression.cc", false},
    {"snappy-c.h", "models/protocol/wire/compression.cc", false},
    {"zstd.h", "models/protocol/wire/compression.cc", false},
}};

bool may_pass(const Door& door, const SourceFile& file) {
  if (door.in_tests && is_test(file.path)) return true;
  for (auto rest = door.files; !rest.empty();) {
    const auto end = std::min(rest.find(' '), rest.size());
    if (std::string_view(file.path).starts_with(rest.substr(0, end))) return true;
    rest.remove_prefix(std::min(end + 1, rest.size()));
  }
  return false;
}

}  // namespace

std::string to_string(const Problem& problem) {
  return format("{}:{}: {}", problem.path, problem.line, problem.what);
}

Problems check_layers(const Sources& files) {
  Problems problems;
  for (const auto& file : files) {
    const auto* from = layer_of(file.path);
    if (!from) {
      problems.push_back(
          {file.path, 1, "belongs to no layer: name its folder in source_rules/layers.cc"});
      continue;
    }
    for (const auto& include : includes_of(file)) {
      if (!include.is_quoted) continue;
      const auto* to = layer_of(include.name);
      if (!to) {
        // A user's own files stand beside each other.
        if (from->folder == "examples" && include.name.find('/') == std::string::npos) continue;
        problems.push_back(
            {file.path, include.line,
             format("includes \"{}\", which no layer has: include from the root", include.name)});
      } else if (is_test(file.path) &&
                 (to->folder == "sim/testing" || are_of_one_house(file.path, include.name))) {
        continue;
      } else if (from != to && !allows(from->below, *to, include.name)) {
        problems.push_back({file.path, include.line,
                            format("{} must not include from {} (\"{}\")", from->folder, to->folder,
                                   include.name)});
      } else if (const auto stage = stage_of(file.path);
                 lies_in(file.path, "scenarios") && stage < stage_of(include.name)) {
        problems.push_back({file.path, include.line,
                            format("{}/ must not include from a later stage (\"{}\")",
                                   stages.at(stage), include.name)});
      }
    }
  }
  return problems;
}

Problems check_doors(const Sources& files) {
  Problems problems;
  for (const auto& file : files) {
    for (const auto& include : includes_of(file)) {
      if (include.is_quoted) continue;
      for (const auto& door : doors) {
        if (std::string_view(include.name).starts_with(door.header) && !may_pass(door, file)) {
          problems.push_back({file.path, include.line,
                              format("includes <{}>, whose door is {}", include.name, door.files)});
        }
      }
    }
  }
  return problems;
}

}  // namespace logquake::source_rules
