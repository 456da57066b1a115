#include "app/init/application_search.h"

#include <algorithm>

#include "app/init/client_calls.h"
#include "app/init/client_sources.h"
#include "app/init/command_clients.h"
#include "harness/document/patterns.h"
#include "importers/code/spring.h"
#include "sim/base/ascii.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"
#include "sim/base/setting_values.h"
#include "sim/base/text.h"

namespace logquake::scenario::init {
namespace {

using config::captured;
using config::Expression;
using config::has_match;
using config::SourceCode;
using config::Values;

std::set<std::string> topic_names(const Values& values) {
  std::set<std::string> names;
  for (const auto& value : values) {
    for (auto& name : list_value(value.value)) {
      if (has_match(name, R"(^(?!(\d+|true|false)$)\w[\w.-]{0,200}$)"))
        names.insert(std::move(name));
    }
  }
  return names;
}

class ApplicationSearch {
 public:
  ApplicationSearch(Project& project, Draft& draft)
      : project_(project),
        draft_(draft),
        modules_(project, draft),
        sources_(project, modules_, draft),
        commands_(project, modules_.build_files(), sites_) {}

  FoundApplication run() && {
    for (const auto& code : project_.symbols.codes) {
      if (!has_match(code.text(), "(?i)kafka|sarama|kgo|producer|consumer|nestjs/microservices"))
        continue;
      add_unsimulated(code);
      note_sites(code);
    }
    add_sites();
    add_wrapped_clients();
    add_other_commands();
    modules_.build_files().list_unknown_clients(draft_);
    for (const auto& module : modules_.spring()) add_configured_clients(module);
    add_property_files();
    for (const auto* file : project_.find(R"(\.sql$)", "(?i)kafka"))
      list_job("the streaming SQL", file->name, topics_in_sql(file->text.text));
    return std::move(found_);
  }

 private:
  static void note_place(std::vector<std::string>& places, const std::string& place) {
    if (!contains(places, place)) places.push_back(place);
  }

  void note_sites(const SourceCode& code) {
    const ClientSites own{&code, sent_topics(code), subscriptions(code)};
    const bool has_calls = !own.sends.empty() || !own.reads.empty();
    const bool is_known = has_calls && !modules_.library_of(code).empty();
    if (is_known || has_match(code.text(), "StreamsBuilder")) {
      sites_.push_back(own);
    } else if (has_calls && has_match(code.text(), "(?i)kafka")) {
      draft_.skipped(
          format("{}: a client whose library is not known",
                 place_of(code, own.sends.empty() ? own.reads[0].at : own.sends[0].begin)));
    } else {
      return;
    }
    std::vector<std::string> sends;
    for (const auto& each : own.sends) note_place(sends, place_of(code, each.begin));
    std::ranges::move(sends, std::back_inserter(found_.sends));
    for (const auto& each : own.reads) note_place(found_.handlers, place_of(code, each.at));
  }

  bool is_full() const {
    return project_.symbols.steps_left < 0 || found_.groups.size() + found_.producers.size() > 300;
  }

  void add_sites() {
    for (const auto& [code, sends, reads] : sites_) {
      if (is_full())
        return draft_.skipped(format(
            "clients in {} and further files: there are too many; run init in a smaller folder",
            code->part()));
      if (!sends.empty()) {
        for (const auto& command : commands_.commands_for(*code, "producer"))
          add_producers(*code, sends, command);
      }
      for (const auto& each : reads) {
        for (const auto& command : commands_.commands_for(*code, "consumer"))
          add_consumer(*code, each, command);
      }
      if (has_match(code->text(), "StreamsBuilder")) add_streams(*code);
    }
  }

  /// A wrapper can hide each send and subscription, but not the place that builds the client.
  void add_wrapped_clients() {
    const auto& builds = modules_.build_files();
    std::set<std::string> consuming;
    for (const auto& place : found_.handlers) consuming.insert(builds.root_of(place));
    for (const auto& code : project_.symbols.codes) {
      for (const std::string role : {"producer", "consumer"}) {
        const auto& calls = sources_.constructions(code, role);
        if (calls.empty() || is_full() || sources_.is_claimed(code, role) ||
            is_side_tool(code.part()) || modules_.library_of(code).empty())
          continue;
        // Spring projects often declare factories that nothing uses.
        if (modules_.library_of(code) == "spring" && !sites_.empty()) continue;
        const ClientUse use{&code, calls.front() - 1, role};
        const auto place = place_of(code, use.at);
        if (role == "producer") {
          found_.producers.push_back({{}, {}, sources_.files_of(use), place});
          note_place(found_.sends, place);
        } else if (!consuming.contains(builds.root_of(place)) &&
                   has_match(code.text(), "(?i)group")) {
          for (const auto& command : commands_.commands_for(code, role))
            add_consumer(code, {.at = use.at}, command);
          note_place(found_.handlers, place);
        } else {
          draft_.skipped(place + ": a consumer whose subscription was not found");
        }
      }
    }
  }

  void add_other_commands() {
    for (const auto& client : commands_.other_clients(draft_)) {
      note_place(client.group.empty() ? found_.sends : found_.handlers, client.source);
      client.group.empty() ? found_.producers.push_back(client) : add_group(client);
    }
  }

  ClientFiles files_of(ClientUse use, const ClientArguments& command) {
    use.given = command.settings.at(use.role);
    const auto [entry, is_new] =
        files_.try_emplace({use.code, use.role + use.bean + joined(use.given)});
    if (is_new) entry->second = sources_.files_of(use);
    auto files = entry->second;
    command.add_doubts(files, use.role);
    return files;
  }

  /// An argument replaces a variable's default, but no literal or constant.
  Values topics_of(const std::vector<Expression>& expressions,
                   const ClientArguments& command) const {
    Values all;
    for (const auto& each : expressions.empty() ? std::vector<Expression>(1) : expressions) {
      auto values = values_of({each});
      if (!command.topics.empty() &&
          (values.empty() || !has_match(each.text(), R"(["']\w|\b[A-Z_]{3,}\b)")))
        values = {{joined({command.topics.begin(), command.topics.end()}, ",")}};
      std::ranges::move(values, std::back_inserter(all));
    }
    return all;
  }

  Values values_of(const std::vector<Expression>& expressions) const {
    Values all;
    for (const auto& each : expressions)
      std::ranges::move(project_.symbols.values(each), std::back_inserter(all));
    return all;
  }

  void add_group(const FoundClient& client) {
    const auto known = std::ranges::find(found_.groups, client.group, &FoundClient::group);
    if (known == found_.groups.end()) return found_.groups.push_back(client);
    known->topics.insert(client.topics.begin(), client.topics.end());
    if (sources_.differ(known->files, client.files))
      draft_.skipped(
          format("{}: this member of group {} has other settings than the simulated one in {}",
                 client.source, client.group, known->source));
  }

  void add_producers(const SourceCode& code, const std::vector<Expression>& sends,
                     const ClientArguments& command) {
    std::map<std::string, std::vector<Expression>> by_template;
    for (const auto& each : sends)
      by_template[code.language() == "jvm" && code.is(each.begin - 2, {"send"})
                      ? std::string(code.word(each.begin - 4))
                      : ""]
          .push_back(each);
    if (by_template.size() == 2 && by_template.contains(""))
      by_template = {{by_template.rbegin()->first, sends}};
    for (const auto& [bean, own] : by_template)
      found_.producers.push_back({{},
                                  topic_names(topics_of(own, command)),
                                  files_of({&code, own.front().begin, "producer", bean}, command),
                                  place_of(code, own.front().begin)});
  }

  Values groups_of(const SourceCode& code, const Subscription& subscription, const ClientUse& use,
                   const ClientFiles& files) {
    if (!subscription.group.empty()) return values_of({subscription.group});
    auto own = group_ids(code);
    std::ranges::stable_sort(own, {}, [&](const Expression& each) {
      return subscription.at - each.begin;
    });  // those below wrap around
    for (const auto* other : sources_.configuring(use))
      std::ranges::move(group_ids(*other), std::back_inserter(own));
    for (const auto& each : own) {
      if (auto values = values_of({each}); !values.empty()) return values;
    }
    for (const auto& key : project_.symbols.keys) {
      if (key.plain.ends_with("groupid") && contains(files.parts, key.part))
        return project_.symbols.values(key.setting);
    }
    return {};
  }

  void add_consumer(const SourceCode& code, const Subscription& subscription,
                    const ClientArguments& command) {
    const auto library = modules_.library_of(code);
    if (library.empty()) return;
    const auto factory = values_of({code.argument(subscription.at - 1, "containerfactory")});
    const ClientUse use{&code, subscription.at, "consumer",
                        factory.empty() ? "kafkaListenerContainerFactory" : factory[0].value};
    const auto files = files_of(use, command);
    const auto topics = topics_of(subscription.topics, command);
    Values groups{{command.group}};
    if (command.group.empty()) groups = groups_of(code, subscription, use, files);
    std::erase_if(groups, [](const auto& each) { return each.value.empty(); });
    const bool is_guess = groups.empty();
    const bool has_no_group =
        is_guess && code.is(subscription.at - 2, {"KafkaConsumer", "AIOKafkaConsumer"}) &&
        !has_match(code.expression_at(subscription.at - 1).text(), R"(group_id(?! *= *None)|\*\*)");
    if (is_guess)
      groups.push_back({config::replaced(
          captured(code.part(), R"(^(?:.*?/)??((?:[^/]*/)?[^/]*)\.\w+$)"), "/", "-")});
    for (const auto& group : groups) {
      // A helper that several services call: each group reads what its own call passes.
      const auto nearness = [&](const config::Resolved& each) {
        return !group.caller.empty() && each.caller == group.caller
                   ? 100
                   : config::closeness(origin_of(each), origin_of(group));
      };
      auto own = topics;
      if (groups.size() > 1)
        std::erase_if(own, [&](const auto& each) {
          return nearness(each) < nearness(std::ranges::max(topics, {}, nearness));
        });
      add_group({group.value + (library == "nestjs" && !is_guess ? "-server" : ""),
                 topic_names(own),
                 files,
                 place_of(code, subscription.at),
                 is_guess,
                 {},
                 has_no_group});
    }
  }

  static std::string origin_of(const config::Resolved& value) {
    return (value.caller.empty() ? value.at.file
                                 : value.caller.substr(0, value.caller.rfind(':'))) +
           "/";
  }

  void add_streams(const SourceCode& code) {
    const auto inputs = first_arguments(
        code, R"((?i:builder)(\(\))?\s*\.(<.*>)?(stream|table|globalTable)([<\[].*[>\]])?\()");
    if (inputs.empty()) return;
    const ClientUse use{&code, inputs.front().begin, "streams"};
    note_place(found_.handlers, place_of(code, use.at));
    FoundClient client{config::spring_value(modules_.spring_of(code.part()).properties,
                                            "spring.kafka.streams.application-id"),
                       topic_names(values_of(inputs)), sources_.files_of(use),
                       place_of(code, inputs.front().begin)};
    for (const auto* other : sources_.configuring(use)) {
      for (const auto& name : values_of(first_arguments(
               *other, R"re((APPLICATION_ID_CONFIG|"application\.id")(,|\] *=| to))re")))
        client.group = name.value;
    }
    if (client.group.empty())
      client.group = config::spring_value(modules_.spring_of(code.part()).properties,
                                          "spring.application.name");
    client.has_guessed_name = client.group.empty();
    if (client.has_guessed_name) client.group = lower_case(captured(code.part(), R"((\w+)\.\w+$)"));
    client.outputs = topic_names(values_of(first_arguments(code, R"(\.to\()")));
    found_.streams.push_back(client);
  }

  static std::set<std::string> topics_in_sql(const std::string& text) {
    Values values;
    for (const auto& match :
         config::all_matches(text, R"((?i)topic(?:_list)?'?\s*=?\s*'([\w.,-]+)')"))
      values.push_back({match.groups[1]});
    return topic_names(values);
  }

  void list_job(const std::string& what, const std::string& file,
                const std::set<std::string>& topics) {
    if (topics.empty() && file.ends_with(".sql")) return;
    const std::vector names(topics.begin(), topics.end());
    draft_.skipped(format("{} in {} is not simulated{}{}", what, file,
                          names.empty() ? "" : "; its topics: ", joined(names)),
                   "job " + config::base_name(file), names);
  }

  void add_unsimulated(const SourceCode& code) {
    const auto& text = code.text();
    const bool is_spark = has_match(text, R"(format\(\s*["']kafka|KafkaUtils\.create)");
    if (is_spark ||
        (has_match(text, "flink") && has_match(text, R"(Kafka(Source|Sink)|FlinkKafka|kafka')"))) {
      auto topics = topic_names(values_of(first_arguments(
          code,
          R"(\(\s*["'](subscribe|topic)["'],|\.set_?[tT]opics?\(|FlinkKafka\w+([<\[][^(=]*[>\]])?\()")));
      topics.merge(topics_in_sql(text));
      list_job(is_spark ? "the Spark job" : "the Flink job", code.part(), topics);
    } else if (
        const auto other = captured(
            text,
            R"((?i)\b(pykafka|faust|kafka-node|karafka|(?<=new )\\?RdKafka|KafkaFlow|(?<=\.)UsingKafka|watermill-kafka|(?:akka|pekko|fs2|zio)\.kafka|micronaut\.configuration\.kafka)\b)");
        !other.empty()) {
      list_job("the client " + other, code.part(), {});
    }
  }

  /// The Kafka Streams binder makes one application of a function's bindings.
  void add_bound_topics(const std::string& function, bool is_input, FoundClient& binding) {
    auto own = std::ranges::find(found_.streams, lower_case(function), &FoundClient::group);
    if (own == found_.streams.end())
      own = found_.streams.insert(own,
                                  {lower_case(function), {}, binding.files, binding.source, true});
    (is_input ? own->topics : own->outputs).merge(binding.topics);
  }

  /// Spring Cloud Stream's bindings and Quarkus's channels need no code.
  void add_configured_clients(const SpringModule& module) {
    const auto value = [&](const std::string& name) {
      return config::spring_value(module.properties, name);
    };
    const auto files = [&](const std::string& library) {
      return ClientFiles{library, {module.file}, module.variables};
    };
    const bool has_streams_binder = module.configures("spring.cloud.stream.kafka.streams.");
    for (const auto& key : module.properties.all) {
      const auto binding =
          captured(key.name, R"(^(spring\.cloud\.stream\.bindings\..*\.)destination$)");
      const auto channel = key.value == "smallrye-kafka" || key.name.ends_with(".topic")
                               ? captured(key.name, R"(^(mp\.messaging\.\w+ing\.[^.]+\.)\w+$)")
                               : "";
      if (binding.empty() ? channel.empty() : !has_kafka_binder_) continue;
      const auto topic = value(binding.empty() ? channel + "topic" : key.name);
      FoundClient client{
          value(binding.empty() ? channel + "group.id" : binding + "group"),
          topic_names({{topic.empty() ? captured(channel, R"(([^.]+)\.$)") : topic}}),
          files(binding.empty() ? "quarkus" : "spring-cloud-stream"),
          format("{}:{}", module.file, key.at.place.line)};
      if (has_streams_binder && !binding.empty()) {
        note_place(found_.handlers, client.source);
        add_bound_topics(captured(key.name, R"(bindings\.(\w+))"),
                         has_match(key.name, "-in-|(?i:input)"), client);
        continue;
      }
      if (!has_match(key.name, R"(-in[-.]|(?i:input)|\.incoming\.)") &&
          (client.group.empty() || has_match(key.name, "-out-"))) {
        found_.producers.push_back(client);
        note_place(found_.sends, client.source);
        continue;
      }
      note_place(found_.handlers, client.source);
      client.has_guessed_name = client.group.empty();
      if (client.has_guessed_name) client.group = captured(key.name, R"(([^.]+)\.\w+$)");
      // An anonymous binding joins a new group at each start.
      client.has_no_group = client.has_guessed_name && channel.empty();
      if (client.has_no_group) client.files.parts.emplace_back("auto.offset.reset=latest");
      add_group(client);
    }
    // Settings alone count only where there is no code that would show their use.
    const bool has_code = std::ranges::any_of(project_.symbols.codes, [&](const SourceCode& each) {
      return each.language() == "jvm" && each.part().starts_with(module.folder);
    });
    const auto spring = [&](const std::string& role) {
      return sources_.with_version(files("spring"), role, module.file);
    };
    const auto topics = topic_names({{value("spring.kafka.template.default-topic")}});
    if (const auto group = value("spring.kafka.consumer.group-id"); !group.empty() && !has_code)
      add_group({group, {}, spring("consumer"), module.file});
    if (!topics.empty() || (!has_code && module.configures("spring.kafka.producer.")))
      found_.producers.push_back({{}, topics, spring("producer"), module.file});
  }

  void add_property_files() {
    if (!found_.topics().empty()) return;
    for (const auto* file : project_.find(R"(consumer[^/]*\.properties$)", R"((?m)^group\.id)"))
      add_group({config::parse_settings(file->text).value("group.id"),
                 {},
                 {"java", {file->name}},
                 file->name});
    for (const auto* file :
         project_.find(R"(producer[^/]*\.properties$)", R"((?m)^(acks|bootstrap))"))
      found_.producers.push_back(
          {{},
           {},
           sources_.with_version({"java", {file->name}}, "producer", file->name),
           file->name});
  }

  const Project& project_;
  Draft& draft_;
  Modules modules_;
  ClientSources sources_;
  std::vector<ClientSites> sites_;
  CommandClients commands_;
  bool has_kafka_binder_ = !project_.find(R"(pom\.xml$|gradle)", "stream-(binder-)?kafka").empty();
  std::map<std::pair<const SourceCode*, std::string>, ClientFiles> files_;
  FoundApplication found_;
};

}  // namespace

std::set<std::string> FoundApplication::topics() const {
  std::set<std::string> all;
  for (const auto* clients : {&groups, &producers, &streams}) {
    for (const auto& client : *clients) {
      all.insert(client.topics.begin(), client.topics.end());
      all.insert(client.outputs.begin(), client.outputs.end());
    }
  }
  return all;
}

FoundApplication find_application(Project& project, Draft& draft) {
  return ApplicationSearch(project, draft).run();
}

}  // namespace logquake::scenario::init
