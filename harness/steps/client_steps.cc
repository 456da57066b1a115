#include "harness/steps/client_steps.h"

#include <stdexcept>

#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::scenario {
namespace {

std::string with_position(StepWords words, const std::optional<PartitionOffset>& position) {
  if (position) words.add("partition", position->partition).add("offset", position->offset);
  return words.line();
}

}  // namespace

StepWords& StepWords::add(std::string_view name, std::string_view text) {
  if (text.find('"') != std::string_view::npos)
    throw std::invalid_argument(format("a word of a step cannot contain a double quote: {}", text));
  line_ += format(" {}{}\"{}\"", name, name.empty() ? "" : "=", text);
  return *this;
}

StepWords& StepWords::add(std::string_view name, std::int64_t number) {
  return add(name, std::to_string(number));
}

StepWords& StepWords::add(std::string_view name, Duration time) {
  return add(name, logquake::to_text(time));
}

StepWords& StepWords::add(std::string_view name, Ratio chance) {
  return add(name, format("{}/{}", chance.numerator, chance.denominator));
}

StepWords& StepWords::add(std::string_view name, const std::vector<std::string>& nodes) {
  for (const auto& node : nodes) add(name, node);
  return *this;
}

StepWords& StepWords::add(std::string_view name, const std::vector<std::int64_t>& numbers) {
  std::vector<std::string> texts;
  texts.reserve(numbers.size());
  for (const auto number : numbers) texts.push_back(std::to_string(number));
  return add(name, joined(texts, ","));
}

StepWords& StepWords::add(std::string_view /*name*/,
                          const std::map<std::string, std::string>& settings) {
  for (const auto& [setting, value] : settings) add(setting, value);
  return *this;
}

StepResult ClientSteps::produce(const std::string& topic, const ProduceOptions& options) {
  return step(StepWords("produce")
                  .add("", topic)
                  .add("key", options.key)
                  .add("count", options.count)
                  .line(options.value));
}

StepResult ClientSteps::consume(const std::string& group) {
  return step(StepWords("consume").add("", group).line());
}

StepResult ClientSteps::poll(const std::string& group) {
  return step(StepWords("poll").add("", group).line());
}

StepResult ClientSteps::commit(const std::string& group,
                               const std::optional<PartitionOffset>& only) {
  return step(with_position(StepWords("commit").add("", group), only));
}

StepResult ClientSteps::seek(const std::string& group, const PartitionOffset& position) {
  return step(with_position(StepWords("seek").add("", group), position));
}

StepResult ClientSteps::acknowledge(const std::string& group, const PartitionOffset& record,
                                    std::string_view type) {
  return step(with_position(StepWords("acknowledge").add("", group).add("type", type), record));
}

StepResult ClientSteps::begin_transaction(const std::string& topic) {
  return step(StepWords("begin-transaction").add("", topic).line());
}

StepResult ClientSteps::send_offsets(const std::string& topic, const std::string& group,
                                     const std::optional<PartitionOffset>& only) {
  return step(with_position(StepWords("send-offsets").add("", topic).add("group", group), only));
}

StepResult ClientSteps::commit_transaction(const std::string& topic) {
  return step(StepWords("commit-transaction").add("", topic).line());
}

StepResult ClientSteps::abort_transaction(const std::string& topic) {
  return step(StepWords("abort-transaction").add("", topic).line());
}

StepResult ClientSteps::sql(const std::string& database,
                            const std::optional<std::string>& statements) {
  return step(StepWords("sql").add("", database).line(statements));
}

StepResult ClientSteps::query(const std::string& server, const std::string& statements,
                              const std::optional<std::string>& database) {
  return step(StepWords("query").add("", server).add("use", database).line(statements));
}

StepResult ClientSteps::shell(const std::string& node, const std::string& commands) {
  return step(StepWords("shell").add("", node).line(commands));
}

StepResult ClientSteps::pause_connector(const std::string& connector) {
  return step(StepWords("pause-connector").add("", connector).line());
}

StepResult ClientSteps::resume_connector(const std::string& connector) {
  return step(StepWords("resume-connector").add("", connector).line());
}

StepResult ClientSteps::delete_connector(const std::string& connector) {
  return step(StepWords("delete-connector").add("", connector).line());
}

StepResult ClientSteps::set_connector(const std::string& connector, const std::string& key,
                                      const std::string& value) {
  return step(StepWords("set-connector").add("", connector).line(key + "=" + value));
}

StepResult ClientSteps::create_connector(const std::string& connector, const std::string& json) {
  return step(StepWords("create-connector").add("", connector).line(json));
}

StepResult ClientSteps::advance(Duration time) {
  return step(StepWords("advance").add("", time).line());
}

StepResult ClientSteps::work(Duration time) { return step(StepWords("work").add("", time).line()); }

StepResult ClientSteps::wait(const std::string& condition, Duration within) {
  return step(format("wait {} within {}", condition, logquake::to_text(within)));
}

StepResult ClientSteps::attack(std::uint64_t number) { return step(format("attack {}", number)); }

}  // namespace logquake::scenario
