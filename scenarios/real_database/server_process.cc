#include "scenarios/real_database/server_process.h"

#include <algorithm>
#include <csignal>

#include "models/database/values/engine_kind.h"
#include "scenarios/real_database/client_proxy.h"
#include "scenarios/real_database/facts.h"
#include "scenarios/real_database/real_engine.h"
#include "sim/base/phrase.h"
#include "sim/base/text.h"
#include "sim/injector.h"
#include "sim/simulation.h"

namespace logquake::scenario::real_database {
namespace {

constexpr Duration longest_recovery = 2min;  // chosen: one takes a few seconds
constexpr Duration idle_reading = 10s;       // for what jobs inside the server commit
constexpr std::size_t most_rows = 20'000;    // chosen: a reading then costs about 0.1 CPU s

std::size_t rows_in(const Reading& reading) {
  std::size_t rows = 0;
  for (const auto& snapshot : reading.snapshots) {
    for (const auto& [name, table] : snapshot.tables) rows += table.rows.size();
  }
  return rows;
}

}  // namespace

ServerProcess::ServerProcess(sim::Node& node, DatabaseMachine& machine)
    : node_(node),
      machine_(machine),
      program_(node, machine.programs.front(), machine.context,
               machine.disk ? *machine.disk : machine.disk.emplace(node, *machine.context.host)),
      port_(node, machine.server, std::bind_front(&RunningProgram::deliver, &program_)),
      changed_(node, "a reading of a real database") {}

void ServerProcess::run() {
  machine_.first_error.clear();
  machine_.reading_since.reset();
  node_.spawn("read tables", [self = shared_from_this()] { self->watch(); });
  const auto exit = program_.run(std::bind_front(&LocalPort::take, &port_));
  machine_.history.observed()->is_up = false;
  if (exit) {
    const auto why = format("it exits with code {}: {}", exit->code,
                            machine_.first_error.empty() ? exit->last_line : machine_.first_error);
    if (!machine_.has_started)
      machine_.context.fail(node_, why);
    else if (machine_.healed_at && !is_stopping_ && ++machine_.failed_starts >= 3)
      node_.record(StaysBroken{why});
    else
      node_.exit(format("exit code {}", exit->code));
  }
  for (;;) node_.sleep_for(1h);
}

void ServerProcess::shut_down() {
  is_stopping_ = true;
  node_.spawn("pg_ctl", [self = shared_from_this()] {
    self->program_.deliver({loader::FrameKind::signal, SIGINT});
  });
}

void ServerProcess::catch_up(const SqlStream::Seen& seen, std::int32_t session,
                             std::function<void()> respond) {
  unread_.reach = std::max(unread_.reach, seen.reach);
  unread_.truncates |= seen.truncates;
  last_writer_ = session;
  held_.push_back(std::move(respond));
  const auto ticket = released_ + held_.size();
  if (!machine_.history.observed()->is_up) release(held_.size(), false);
  changed_.notify_all();
  changed_.wait_until([&] { return released_ >= ticket; });
}

void ServerProcess::release(std::size_t responses, bool were_read) {
  if (were_read || responses > 0) machine_.since_recovery.has_unread_commits = !were_read;
  for (; responses > 0 && !held_.empty(); --responses) {
    const auto respond = std::move(held_.front());
    held_.pop_front();
    ++released_;
    respond();
  }
}

void ServerProcess::watch() {
  auto& is_up = machine_.history.observed()->is_up;
  std::unique_ptr<ContentsReader> reader;
  for (auto last_whole = node_.simulation().now();;) {
    if (!reader) reader = real_engine_of(*machine_.server.engine).make_reader(port_);
    const auto waiting = held_.size();
    release(waiting, read_once(*reader));
    // After the crash of a backend, PostgreSQL recovers without a new start.
    if (!reader->is_connected()) {
      std::exchange(reader, nullptr)->close();
      is_up = false;
      if (listener_) std::exchange(listener_, nullptr)->close();
      release(held_.size(), false);
    }
    changed_.notify_all();

    const auto now = node_.simulation().now();
    if (machine_.trouble.empty()) last_whole = now;
    if (machine_.healed_at && now > std::max(last_whole, *machine_.healed_at) + longest_recovery)
      node_.record(StaysBroken{machine_.trouble});
    if (!is_up) {
      node_.sleep_for(now < last_whole + 10s ? Duration(100ms) : 2s);
      continue;
    }
    for (auto left = machine_.trouble.empty() ? idle_reading : 1s;
         left > 0s && held_.empty() && reader->is_connected(); left -= 100ms)
      changed_.wait(100ms);
  }
}

bool ServerProcess::read_once(ContentsReader& reader) {
  const auto seen = std::exchange(unread_, {});
  const auto writer = static_cast<std::uint32_t>(std::exchange(last_writer_, 0));
  machine_.reading_since = node_.simulation().now();
  auto reading = reader.read(seen.reach);
  machine_.reading_since.reset();
  machine_.trouble = reading                ? reading->damage
                     : port_.is_listening() ? Phrase(reading.error().message)
                                            : Phrase("it accepts no connections");
  if (!reading) return false;
  if (rows_in(*reading) > most_rows) {
    machine_.context.fail(node_, format("its tables have more than {} rows, and logquake reads "
                                        "them after each commit: use fewer",
                                        most_rows));
    return false;
  }
  auto& history = machine_.history;
  const bool is_first = !history.observed()->is_up;
  if (is_first) recover(*reading);
  machine_.note(reading->settings);
  const bool is_whole =
      std::ranges::all_of(reading->snapshots, [](const auto& each) { return each.unread.empty(); });
  for (auto& snapshot : reading->snapshots)
    history.add(node_, std::move(snapshot), seen.truncates, writer);
  if (is_first) admit_clients();
  return is_whole;
}

void ServerProcess::recover(const Reading& reading) {
  node_.record(ledger::RealDatabaseOpened{reading.version, machine_.history.observed()});
  const auto grant = machine_.why_commits_may_be_lost();
  const auto before = std::exchange(machine_.since_recovery, {});
  Unanswered all{before.has_unread_commits ? Reach::definitions : Reach::nothing};
  for (const auto& [session, each] : before.unanswered)
    all = {std::max(all.reach, each.reach), std::min(all.since, each.since)};
  if (machine_.has_started) machine_.history.recover(node_, reading, all, grant);

  const auto& mark = reading.snapshots.front().mark;
  if (mark.file.empty()) return;
  // From these two, the ledger learns which part of the binary log is gone, and why.
  node_.record(
      database::TablesSummed{{}, before.settings.flush_log_at_commit, before.settings.sync_binlog});
  node_.record(database::LogOpened{
      mark.file, parse_number<std::int64_t>(mark.gtid.substr(mark.gtid.rfind('-') + 1)).value_or(0),
      machine_.has_started && !before.has_lost_disk ? "start" : "first start", mark.gtid});
}

// Only now, so that the first reading has shown what the recovery left.
void ServerProcess::admit_clients() {
  machine_.history.observed()->is_up = true;
  machine_.first_error.clear();
  listener_ = std::make_shared<sim::Listener>(node_.listen(machine_.server.port).value());
  node_.spawn("listener", [self = shared_from_this(), listener = listener_] {
    while (auto connection = listener->accept()) serve_client(self, std::move(*connection));
  });
  std::vector<std::string> names;
  for (const auto& each : machine_.server.databases) names.push_back(each.name);
  node_.record(database::ServerStarted{names, machine_.since_recovery.settings.flush_log_at_commit,
                                       !std::exchange(machine_.has_started, true)});
}

}  // namespace logquake::scenario::real_database
