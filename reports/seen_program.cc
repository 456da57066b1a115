#include "reports/seen_program.h"

#include "reports/plain_text.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::report {
namespace {

std::string commit_order_text(const SeenConsumer& consumer) {
  const auto& order = consumer.commit_order;
  const auto commits = consumer.commits_after_write + consumer.commits_before_write;
  if (order == "none") return "never commits";
  if (order == "in-transaction") return "commits in its transactions";
  if (order == "after-write")
    return format("commits after it writes ({})", counted(commits, "time"));
  if (order == "unknown") return "commits; no write shows in which order";
  return format("commits before its write is acknowledged ({} of {})",
                grouped(consumer.commits_before_write), counted(commits, "time"));
}

std::string consumer_line(const std::string& program, const SeenConsumer& consumer) {
  std::vector<std::string> settings;
  if (consumer.session_timeout_ms > 0)
    settings.push_back(format("session.timeout.ms={}", consumer.session_timeout_ms));
  if (!consumer.isolation_level.empty())
    settings.push_back("isolation.level=" + consumer.isolation_level);
  const auto with = settings.empty() ? "" : " with " + joined(settings);
  const auto reads = format("{} reads {}", program, joined(consumer.topics));
  if (consumer.group.empty()) return format("{} without a group{}", reads, with);
  return format("{} in group {}{}, and {}", reads, consumer.group, with,
                commit_order_text(consumer));
}

}  // namespace

std::vector<std::string> seen_lines(const std::vector<SeenProgram>& programs) {
  std::vector<std::string> lines;
  for (const auto& program : programs) {
    for (const auto& consumer : program.consumers)
      lines.push_back(consumer_line(program.name, consumer));
    for (const auto& producer : program.producers)
      lines.push_back(format("{} sends to {} with acks={}, enable.idempotence={}{}", program.name,
                             producer.topic, producer.acks, producer.idempotent ? "true" : "false",
                             producer.transactional ? ", in transactions" : ""));
  }
  return lines;
}

}  // namespace logquake::report
