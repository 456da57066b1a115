// Plays the transcripts in testdata/server, whose README describes their lines.
#pragma once

#include <deque>
#include <sstream>

#include "models/postgres/client/client.h"
#include "models/postgres/server/server.h"
#include "sim/base/contains.h"
#include "sim/base/text.h"
#include "sim/disk/disk_faults.h"
#include "sim/schedule/sync.h"
#include "sim/simulation.h"

namespace logquake::postgres {
namespace transcript {

inline std::string_view between(std::string_view text, std::string_view before,
                                std::string_view after) {
  text.remove_prefix(text.find(before) + before.size());
  return text.substr(0, text.find(after));
}

inline std::string error_line(const SqlError& error) {
  return to_string(error) + (error.detail.empty() ? "" : " | " + error.detail);
}

inline std::string cells(const TextRow& row, std::string_view separator,
                         const std::vector<std::size_t>& unchanged = {}) {
  std::vector<std::string> texts;
  for (const auto& cell : row)
    texts.push_back(contains(unchanged, texts.size()) ? "UNCHANGED"
                    : cell && cell->size() > 200      ? format("<{} characters>", cell->size())
                                                      : cell.value_or("NULL"));
  return joined(texts, separator);
}

inline std::string message_line(const StreamMessage& message) {
  using Kind = StreamMessage::Kind;
  const std::string lsn = lsn_text(message.lsn);
  std::string line;
  switch (message.kind) {
    case Kind::begin:
      return "Begin final=" + lsn_text(message.commit_lsn);
    case Kind::commit:
      return format("Commit at={} end={}", lsn_text(message.commit_lsn), lsn);
    case Kind::keepalive:
      return "keepalive reply=1";
    case Kind::truncate:
      return format("Truncate options={} tables={}", message.truncate_options,
                    message.truncated.size());
    case Kind::message:
      return format("Message transactional={:d} {} {} b'{}'", message.xid != 0, lsn, message.prefix,
                    message.content);
    case Kind::relation:
      for (const RelationColumn& column : message.relation->columns)
        line +=
            format(" {}{}:{}:{}", column.is_key ? "*" : "", column.name,
                   column.type_oid < 16'384 ? std::to_string(column.type_oid) : column.type_name,
                   column.typmod);
      return format("Relation {}.{} identity={}{}", message.relation->schema,
                    message.relation->name, message.relation->replica_identity, line);
    default:
      line = message.kind == Kind::insert   ? "Insert"
             : message.kind == Kind::update ? "Update"
                                            : "Delete";
      if (!message.old_row.empty())
        line += format(" {}({})", message.relation->replica_identity == 'f' ? 'O' : 'K',
                       cells(message.old_row, ", "));
      return message.new_row.empty()
                 ? line
                 : format("{} N({})", line, cells(message.new_row, ", ", message.unchanged));
  }
}

class Player {
 public:
  explicit Player(sim::Options options) : simulation_(std::move(options)) {
    simulation_.trace().subscribe([this](const sim::TraceEvent& event) {
      if (event.kind().starts_with("postgres.")) log_ += event.sentence() + "\n";
    });
  }

  /// The first difference, or nothing.
  std::string play(const std::string& text) {
    simulation_.add_node("client", [&](sim::Node& node) {
      node_ = &node;
      std::istringstream lines(text + "\n");
      while (difference_.empty() && std::getline(lines, line_)) play_line();
      is_done_ = true;
      node.exit("done");
    });
    const sim::Stop stop = simulation_.run_until([this] { return is_done_; }, 1h);
    if (!is_done_) difference_ = "the run stopped: " + stop.message;
    return difference_.empty() ? "" : format("after: {}\nat: {}\n{}", command_, line_, difference_);
  }

 private:
  struct Speaker {
    Client client{};
    std::optional<std::vector<std::string>> answer{};
  };

  void play_line() {
    const std::string_view line = line_;
    if (line.starts_with("   ") && !unread_.empty()) {
      expect(line.substr(3), unread_.front());
      unread_.pop_front();
    } else if (!unread_.empty()) {
      difference_ = "more output: " + unread_.front();
    } else if (line.starts_with("   log: ")) {
      if (log_.find(line.substr(8)) == std::string::npos) difference_ = "not in the trace";
    } else if (line.starts_with("   ") && line.find(" gets ") != line.npos) {
      expect(between(line, " gets ", "\n"),
             next_message(speaker(between(line, "   ", " "))->client));
    } else if (line.starts_with("-- ")) {
      direct(line.substr(3));
    } else if (line.empty() || line.starts_with('#')) {
      return;
    } else if (line.find(" goes on: ") != line.npos) {
      const auto answer = await(*speaker(between(line, "", " ")));
      expect(between(line, ": ", "\n"), answer.empty() ? "done" : joined(answer, " / "));
    } else if (line.find("> ") != line.npos) {
      command_ = line;
      ask(between(line, "", ">"), std::string(between(line, "> ", "\n")));
    } else {
      difference_ = "no such output";
    }
  }

  /// Sizes are free, so LSNs must only be equal and ordered as the recorded ones are (PG-WAL-1).
  void expect(std::string_view expected, const std::string& actual) {
    const auto take_lsn = [](std::string_view& text) {
      const std::string_view word = text.substr(0, text.find_first_not_of("/0123456789ABCDEF"));
      text.remove_prefix(word.size());
      return parse_lsn(word).value();
    };
    std::string_view rest = actual;
    while (expected != "..." && !(expected.empty() && rest.empty()) && difference_.empty()) {
      if (expected.starts_with("0/") && rest.starts_with("0/")) {
        const Lsn own = take_lsn(rest);
        const auto at = lsns_.emplace(take_lsn(expected), own).first;
        if (at->second != own || (at != lsns_.begin() && std::prev(at)->second > own) ||
            (std::next(at) != lsns_.end() && std::next(at)->second < own))
          difference_ = "LSN out of place: " + actual;
      } else if (expected.substr(0, 1) != rest.substr(0, 1)) {
        difference_ = "found: " + actual;
      } else {
        expected.remove_prefix(1);
        rest.remove_prefix(1);
      }
    }
  }

  Lsn own_lsn(std::string_view recorded) const {
    const Lsn lsn = parse_lsn(recorded).value();
    const auto below = std::prev(lsns_.upper_bound(lsn));
    return below->second + lsn - below->first;
  }

  static std::string host_of(std::string_view name) {
    return name.starts_with('S') ? "standby" : name.starts_with('T') ? "third" : "primary";
  }
  std::shared_ptr<Speaker>& speaker(std::string_view name) {
    auto& found = speakers_[std::string(name)];
    if (!found) found = std::make_shared<Speaker>();
    return found;
  }

  std::vector<std::string> await(const Speaker& who) {
    for (int i = 0; i < 10 && !who.answer; ++i) node_->sleep_for(10ms);
    return who.answer.value_or(std::vector<std::string>{"... waits"});
  }

  void ask(std::string_view name, const std::string& command) {
    if (command.starts_with("START_REPLICATION")) direct(format("{} closes", name));
    const auto who = speaker(name);
    if (!who->client.is_open()) {
      auto client = Client::connect(*node_, {host_of(name), 5432},
                                    {.settings = {{"application_name", std::string(name)}},
                                     .is_replication = contains(name, 'R')});
      if (!client) return unread_.push_back(error_line(client.error()));
      who->client = std::move(*client);
    }
    who->answer.reset();
    node_->spawn("request", [this, who, command] {
      const auto lines = run(who->client, command);
      who->answer = lines ? *lines : std::vector{error_line(lines.error())};
    });
    for (const std::string& line : await(*who)) unread_.push_back(line);
  }

  SqlResult<std::vector<std::string>> run(Client& client, std::string command) {
    std::vector<std::string> lines;
    if (command.starts_with("START_REPLICATION")) {
      const auto started = client.start_replication({std::string(between(command, "SLOT ", " ")),
                                                     own_lsn(between(command, "LOGICAL ", " ")),
                                                     {std::string(between(command, "'", "'"))}});
      if (!started) return started.error();
      return lines;
    }
    if (command.starts_with("CREATE_REPLICATION_SLOT")) {
      const auto created = client.create_slot({std::string(between(command, " ", " "))});
      if (!created) return created.error();
      snapshot_ = created->snapshot_name;
      return std::vector{lsn_text(created->consistent_point)};
    }
    if (command == "SET TRANSACTION SNAPSHOT") command += " '" + snapshot_ + "'";
    if (command.starts_with("COPY")) std::replace(command.begin(), command.end(), '|', '\n');
    if (const auto at = command.find("'0/"); at != std::string::npos)
      command.replace(at + 1, 9, lsn_text(own_lsn(command.substr(at + 1, 9))));
    const auto result = client.query(command);
    if (!result) return result.error();
    for (const SqlError& notice : result->notices)
      lines.push_back(notice.sqlstate + ": " + notice.message);
    for (const TextRow& row : result->rows) {
      if (row != TextRow{""}) lines.push_back(cells(row, " | "));
    }
    return lines;
  }

  static std::string next_message(Client& client) {
    while (true) {
      const auto next = client.next(100ms);
      if (!next) return error_line(next.error());
      if (!*next) return "nothing";
      if ((*next)->kind != StreamMessage::Kind::keepalive || (*next)->wants_reply)
        return format("[{}] {}", lsn_text((*next)->lsn), message_line(**next));
    }
  }

  void direct(std::string_view line) {
    const std::string name(between(line, "", " "));
    const std::string_view verb = between(line, " ", " ");
    const std::string_view rest = line.substr(std::min(line.size(), name.size() + verb.size() + 2));
    if (name == "wait") return node_->sleep_for(parse_duration(verb).value());
    if (line == "LSNs are reused") {
      lsns_ = {{0, 0}};
    } else if (verb == "confirms") {
      static_cast<void>(
          speaker(name)->client.send_status({own_lsn(rest), own_lsn(rest), own_lsn(rest)}));
    } else if (verb == "closes") {
      speaker(name)->client.close();
    } else if (verb == "has") {
      servers_[name].disk_size = parse_number<std::int64_t>(between(rest, "", " MB")).value() << 20;
    } else if (verb == "is") {
      servers_[name].major_version = parse_number<int>(between(rest, "version ", "\n")).value();
    } else if (verb == "follows") {
      servers_[name].primary.address = {std::string(rest), 5432};
    } else if (verb == "sets") {
      Client client = Client::connect(*node_, {name, 5432}, {}).value();
      if (!client.query(format("ALTER SYSTEM SET {}", rest)) ||
          !client.query("SELECT pg_reload_conf()"))
        difference_ = "refused";
    } else if (verb == "starts") {
      start(name, std::string(rest));
    } else {
      harm(simulation_.node(name), verb);
    }
    node_->sleep_for(50ms);
  }

  void harm(sim::Node& server, std::string_view how) {
    if (how == "crashes") return simulation_.crash_process(server.id());
    if (how == "loses") return simulation_.lose_power(server.id(), {}, sim::PowerFate::lost);
    if (how == "rots") {
      sim::Disk& disk = server.disk();
      return static_cast<void>(disk.open(disk.list("pgdata/pg_wal").back(), sim::Open::existing)
                                   ->write(20, view_of("rot")));
    }
    if (how == "stalls")
      return simulation_.after(0s, [&server] { server.disk().faults().stall(); });
    if (how != "stops" || !node_->connect({server.name(), 5432}, 1s)->send(ShutdownRequest{}))
      difference_ = "no such directive";
  }

  void start(const std::string& name, std::string conf) {
    ServerSettings& settings = servers_[name];
    settings.databases = {{"postgres", "CREATE TABLE t (id int PRIMARY KEY, v text)"}};
    if (name != "primary" && settings.primary.address.host.empty())
      settings.primary.address = {"primary", 5432};
    std::replace(conf.begin(), conf.end(), ';', '\n');
    if (!read_postgresql_conf("wal_level = logical\n" + conf, settings).ok())
      difference_ = "refused";
    std::erase_if(speakers_, [&](const auto& each) { return host_of(each.first) == name; });
    if (const sim::Node* known = simulation_.find_node(name))
      return simulation_.restart(known->id());
    simulation_.after(0s, [this, name, &settings] {
      simulation_.add_node(name, [&settings](sim::Node& node) { run_postgres(node, settings); },
                           {.restarts_itself = false});
    });
  }

  std::map<std::string, ServerSettings> servers_;
  std::string log_;
  sim::Simulation simulation_;
  sim::Node* node_ = nullptr;
  std::map<std::string, std::shared_ptr<Speaker>> speakers_;
  std::map<Lsn, Lsn> lsns_{{0, 0}};  // the model's, by the transcript's
  std::deque<std::string> unread_;
  std::string snapshot_;
  std::string command_;
  std::string line_;
  std::string difference_;
  bool is_done_ = false;
};

}  // namespace transcript

}  // namespace logquake::postgres
