#include "scenarios/platform/steps/client_steps.h"

#include <algorithm>
#include <array>

#include "models/connect/data/json.h"
#include "scenarios/common/database_users.h"
#include "scenarios/platform/steps/console_steps.h"
#include "scenarios/platform/workloads/kafka_actions.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"
#include "sim/base/suggestion.h"
#include "sim/base/text.h"

namespace logquake::scenario {
namespace {

using ClientKind = StepClients::Kind;

enum class VerbText : std::uint8_t { none, optional, required };

struct Verb {
  std::string_view name;
  std::string_view options;  // besides `within`, separated by blanks
  VerbText text;
};

constexpr auto platform_verb_table = std::to_array<Verb>({
    {"produce", "key count", VerbText::optional},
    {"consume", "", VerbText::none},
    {"poll", "", VerbText::none},
    {"commit", "partition offset", VerbText::none},
    {"seek", "partition offset", VerbText::none},
    {"acknowledge", "partition offset type", VerbText::none},
    {"begin-transaction", "", VerbText::none},
    {"send-offsets", "group partition offset", VerbText::none},
    {"commit-transaction", "", VerbText::none},
    {"abort-transaction", "", VerbText::none},
    {"sql", "", VerbText::optional},
    {"pause-connector", "", VerbText::none},
    {"resume-connector", "", VerbText::none},
    {"delete-connector", "", VerbText::none},
    {"set-connector", "", VerbText::required},
    {"create-connector", "", VerbText::required},
    {shell_verb, "", VerbText::required},
    {query_verb, "use", VerbText::required},
});

Error step_refusal(std::string why) { return {ErrorCode::invalid_argument, std::move(why)}; }

/// What each client of that kind is about: its topic, group or database.
std::vector<std::string> subjects_of(ClientKind kind, const KafkaPlan& plan) {
  if (kind == ClientKind::sharer) return plan.sharer_groups;
  std::vector<std::string> subjects;
  if (kind == ClientKind::producer) {
    for (const auto& each : plan.produce) subjects.push_back(each.topic);
  } else if (kind == ClientKind::consumer) {
    for (const auto& each : plan.consume)
      subjects.insert(subjects.end(), static_cast<std::size_t>(each.members),
                      each.workload.config.at("group.id"));
  } else {
    for (const auto& each : plan.sql)
      subjects.push_back(
          database_key(plan.cluster, each.connection.address.host, each.connection.database));
  }
  return subjects;
}

/// All members of a group poll, because a rebalance waits for each. Of writers the first one acts.
Result<StepClients> workload_clients(ClientKind kind, const std::string& subject,
                                     const KafkaPlan& plan) {
  const auto subjects = subjects_of(kind, plan);
  StepClients clients{kind};
  std::vector<std::string> known;
  for (std::size_t at = 0; at < subjects.size(); ++at) {
    const bool is_named = subjects[at] == subject || clients.node(at) == subject;
    const bool is_group = kind == ClientKind::consumer || kind == ClientKind::sharer;
    if (is_named && (is_group || clients.numbers.empty())) clients.numbers.push_back(at);
    if (!contains(known, subjects[at])) known.push_back(subjects[at]);
  }
  if (!clients.numbers.empty()) return clients;
  const auto* workload = kind == ClientKind::producer   ? R"(type = "produce" and topic)"
                         : kind == ClientKind::consumer ? R"(type = "consume" and group)"
                         : kind == ClientKind::sharer   ? R"(type = "share" and group)"
                                                        : R"(type = "sql" and database)";
  return step_refusal(format("the scenario has no [[workload]] with {} = \"{}\"{}", workload,
                             subject, suggestion(subject, known)));
}

Status check_form(const ClientCall& step) {
  const auto& verb = *std::ranges::find(platform_verb_table, step.verb, &Verb::name);
  for (const auto& [name, value] : step.options) {
    if (format(" {} ", verb.options).find(format(" {} ", name)) == std::string::npos)
      return step_refusal(format("unknown option \"{}\"; expected {}within", name,
                                 verb.options.empty() ? "" : format("one of {} ", verb.options)));
  }
  if (step.text && verb.text == VerbText::none)
    return step_refusal("expected no text after a colon");
  if (!step.text && verb.text == VerbText::required)
    return step_refusal(step.verb.ends_with("-connector")
                            ? "expected a colon and the connector's settings"
                            : "expected a colon and what is typed");
  constexpr std::int64_t most_records = 100'000;  // chosen: a second of real time
  if (const auto count = step.options.find("count"); count != step.options.end()) {
    const auto number = parse_number<std::int64_t>(count->second);
    if (!number || *number < 1 || *number > most_records)
      return step_refusal(format("count: expected a number from 1 to {}, found \"{}\"",
                                 most_records, count->second));
  }
  return {};
}

bool copies_records(const std::string& group, const KafkaPlan& plan) {
  return std::ranges::any_of(plan.consume, [&group](const ConsumerGroupPlan& each) {
    return each.workload.config.at("group.id") == group && !each.workload.to.empty();
  });
}

Status check_position(const ClientCall& step) {
  const auto& options = step.options;
  const bool is_required = step.verb == "seek" || step.verb == "acknowledge";
  if (!is_required && !options.contains("partition") && !options.contains("offset")) return {};
  if (position_in(step)) return {};
  return step_refusal("expected a partition and an offset, as in partition=orders-0 offset=5");
}

Result<StepClients> transaction_clients(const ClientCall& step, const KafkaPlan& plan) {
  auto clients = workload_clients(ClientKind::producer, step.subject, plan);
  if (!clients) return clients;
  const auto& workload = plan.produce[clients->numbers.front()];
  if (!workload.config.contains("transactional.id"))
    return step_refusal(
        format("the producer of {} has no transactional.id in its `properties`", workload.topic));
  if (step.verb != "send-offsets") return clients;
  if (!step.options.contains("group")) return step_refusal("expected group=GROUP");
  if (workload.real) return step_refusal("only a modelled producer can send offsets");
  const auto members = members_of(step.options.at("group"), plan);
  if (!members) return members.error();
  return clients;
}

Status check_share_step(const ClientCall& step) {
  if (step.verb != "acknowledge" && step.options.contains("offset"))
    return step_refusal("a share group has no position; use `acknowledge`");
  const std::vector<std::string> types{"accept", "release", "reject"};
  if (const auto type = step.options.find("type");
      type != step.options.end() && !contains(types, type->second))
    return step_refusal(
        format("type: expected one of {}, found \"{}\"", joined(types), type->second));
  return {};
}

Result<StepClients> group_clients(const ClientCall& step, const KafkaPlan& plan) {
  auto sharers = workload_clients(ClientKind::sharer, step.subject, plan);
  if (const auto checked = sharers ? check_share_step(step) : Status(); !checked)
    return checked.error();
  if (sharers || step.verb == "acknowledge") return sharers;
  auto clients = workload_clients(ClientKind::consumer, step.subject, plan);
  if (clients && step.verb == "commit" &&
      copies_records(subjects_of(ClientKind::consumer, plan)[clients->numbers.front()], plan))
    return step_refusal("a consumer with `to` commits by itself, after each copy");
  return clients;
}

Status check_connector_step(const ClientCall& step, const KafkaPlan& plan) {
  if (plan.cluster.connect_workers == 0) return step_refusal("the scenario has no [connect]");
  if (step.verb == "create-connector" && connect::json_or_null(*step.text).object() == nullptr)
    return step_refusal("expected the connector's settings as a JSON object");
  if (step.verb == "set-connector" && step.text->find('=') == std::string::npos)
    return step_refusal(format("expected NAME=VALUE, found \"{}\"", *step.text));
  return {};
}

}  // namespace

std::string StepClients::node(std::size_t number) const {
  if (kind == Kind::administrator) return std::string(operator_node);
  constexpr std::array prefixes{"producer", "consumer", "sharer", "sql"};  // in the order of Kind
  return format("{}-{}", prefixes.at(static_cast<std::size_t>(kind)), number + 1);
}

std::vector<std::string> platform_verbs() {
  std::vector<std::string> names;
  for (const auto& verb : platform_verb_table) names.emplace_back(verb.name);
  return names;
}

Result<StepClients> members_of(const std::string& group, const KafkaPlan& plan) {
  return workload_clients(ClientKind::consumer, group, plan);
}

std::optional<kafka::Offsets> position_in(const ClientCall& step) {
  const auto option = [&step](const char* name) {
    return step.options.contains(name) ? step.options.at(name) : "";
  };
  const auto partition = kafka::parse_topic_partition(option("partition"));
  const auto offset = parse_number<std::int64_t>(option("offset"));
  if (!partition || !offset || *offset < 0) return std::nullopt;
  return kafka::Offsets{{*partition, {kafka::Offset{*offset}}}};
}

Result<StepClients> clients_for(const ClientCall& step, const KafkaPlan& plan) {
  if (const auto form = check_form(step); !form) return form.error();
  if (step.verb == "produce") return workload_clients(ClientKind::producer, step.subject, plan);
  if (const auto position = check_position(step); !position) return position.error();
  if (contains(std::array{"consume", "poll", "commit", "seek", "acknowledge"}, step.verb))
    return group_clients(step, plan);
  if (step.verb.ends_with("-transaction") || step.verb == "send-offsets")
    return transaction_clients(step, plan);
  if (step.verb == "sql" && !step.text)
    return workload_clients(ClientKind::sql, step.subject, plan);
  if (step.verb == shell_verb || step.verb == query_verb)
    return StepClients{ClientKind::administrator, {0}};
  if (step.verb != "sql") {
    if (const auto checked = check_connector_step(step, plan); !checked) return checked.error();
  } else if (!connection_to(plan, step.subject)) {
    return step_refusal(format("the scenario has no [[database]] named \"{}\"", step.subject));
  }
  return StepClients{ClientKind::administrator, {0}};
}

std::vector<std::string> usual_client_steps(const KafkaPlan& plan) {
  std::vector<std::string> steps;
  const auto add = [&steps](const char* verb, const std::string& subject) {
    const auto text = step_text(
        {.kind = Step::Kind::client, .length = default_client_wait, .client = {verb, subject}});
    const bool is_new = !contains(steps, text);
    if (is_new) steps.push_back(text);
    return is_new;
  };
  for (const auto& [kind, verb] :
       {std::pair(ClientKind::producer, "produce"), {ClientKind::sql, "sql"}}) {
    const auto subjects = subjects_of(kind, plan);
    for (std::size_t at = 0; at < subjects.size(); ++at) {
      if (!add(verb, subjects[at])) add(verb, StepClients{kind}.node(at));
    }
  }
  for (const auto& group : subjects_of(ClientKind::consumer, plan)) {
    if (plan.groups_read_by_test.contains(group)) continue;
    add("poll", group);
    if (!copies_records(group, plan)) add("commit", group);
  }
  for (const auto& group : plan.sharer_groups) {
    add("poll", group);
    add("commit", group);
  }
  for (const auto& connector : plan.operations.names) {
    add("pause-connector", connector);
    add("resume-connector", connector);
  }
  return steps;
}

}  // namespace logquake::scenario
