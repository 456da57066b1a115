// MariaDB's client protocol for real clients: the handshake, and one command after the other.
#include <deque>
#include <utility>

#include "models/database/sql/lexer.h"
#include "models/database/sql/parser.h"
#include "scenarios/common/interpreters.h"
#include "scenarios/common/served_facts.h"
#include "scenarios/database/wire/binlog_stream.h"
#include "scenarios/database/wire/mysql_packets.h"
#include "scenarios/database/wire/prepared_statements.h"
#include "sim/base/format.h"

namespace logquake::database::door {
namespace {

using scenario::Passage;

enum class Command : std::uint8_t {
  quit = 1,
  use = 2,
  query = 3,
  list_fields = 4,
  kill = 12,
  ping = 14,
  dump_binlog = 18,
  register_replica = 21,
  prepare = 22,
  execute = 23,
  long_data = 24,
  close_statement = 25,
  reset_statement = 26,
  set_option = 27,
  reset_session = 31,
};

std::string in_backticks(std::string_view name) {
  std::string quoted = "`";
  for (const char c : name) quoted.append(c == '`' ? 2 : 1, c);
  return quoted + "`";
}

/// Whether each row that it counts is a change; REPLACE and definitions count others too.
bool changes_rows(std::string_view sql) {
  const Token first = Lexer(sql).next();
  return first.is_word("INSERT") || first.is_word("UPDATE") || first.is_word("DELETE");
}

class MysqlInterpreter : public scenario::Interpreter {
 public:
  explicit MysqlInterpreter(std::string server) : server_(std::move(server)) {}

  void on_connected(Passage& passage) override { ask(Awaited::greeting, Knock{}, passage); }

  std::size_t on_bytes(ByteView bytes, Passage& passage) override {
    constexpr std::size_t longest_log_in = 64 << 10;  // chosen: with all its attributes
    if (awaits_answer() || awaited_ == Awaited::events || bytes.size() < header) return 0;
    ByteReader in(bytes);
    const auto size = in.number(3);
    const auto sequence = in.number(1);
    if (sequence != (awaited_ == Awaited::command ? 0 : sequence_))
      return fail({SqlErrorCode{1156}, "08S01", "Got packets out of order"}, passage);
    // One that is longer goes on in the next, beyond max_allowed_packet.
    if (size >= (awaited_ == Awaited::command ? longest_packet : longest_log_in))
      return fail(
          {SqlErrorCode{1153}, "08S01", "Got a packet bigger than 'max_allowed_packet' bytes"},
          passage);
    if (bytes.size() < header + size) return 0;
    sequence_ = static_cast<std::uint8_t>(sequence + 1);
    const auto packet = in.raw(size);
    if (awaited_ == Awaited::log_in) {
      take_log_in(packet, passage);
    } else if (awaited_ == Awaited::proof) {
      log_in_.hello.proof.assign(packet.begin(), packet.end());
      ask(Awaited::welcome, log_in_.hello, passage);
    } else {
      take_command(ByteReader(packet), passage);
    }
    return header + size;
  }

  void on_message(const sim::Payload& message, Passage& passage) override {
    const auto awaited = std::exchange(awaited_, Awaited::command);
    if (const auto* greeting = message.as<Greeting>()) {
      salt_ = greeting->salt;
      connection_ = greeting->connection_id;
      awaited_ = Awaited::log_in;
      tell(greeting_packet(*greeting), passage);
    } else if (const auto* welcome = message.as<Welcome>()) {
      if (welcome->error) return refuse(*welcome->error, passage);
      tell(ok(), passage);
    } else if (const auto* answer = message.as<Answer>()) {
      take_answer(awaited, *answer, passage);
    } else if (const auto* news = message.as<BinlogEvents>()) {
      awaited_ = Awaited::events;
      if (news->error) return tell(error_packet(*news->error), passage);
      for (const auto& packet : stream_->packets(news->events)) tell(packet, passage);
      if (stream_->is_over()) passage.hang_up.emplace();
    } else {
      tell(ok(), passage);  // to a ping
    }
  }

  bool awaits_answer() const override { return awaited_ >= Awaited::greeting; }

 private:
  enum class Awaited : std::uint8_t {
    // Of the client.
    log_in,
    proof,
    command,
    // Of the server.
    events,
    greeting,
    welcome,
    text_rows,
    binary_rows,
    description,
    fields,
    variables,
  };
  static constexpr std::size_t header = 4;
  static constexpr std::size_t longest_packet = 0xffffff;

  bool can(std::uint64_t what) const { return (log_in_.capabilities & what) != 0; }
  Bytes ok() const { return ok_packet({}, status_, false); }

  void tell(ByteView packet, Passage& passage) {
    for (bool goes_on = true; goes_on;) {
      const auto part = packet.first(std::min(packet.size(), longest_packet));
      ByteWriter head;
      head.number(part.size(), 3);
      head.number(sequence_++, 1);
      passage.tell(head.bytes());
      passage.tell(part);
      packet = packet.subspan(part.size());
      goes_on = part.size() == longest_packet;
    }
  }

  void ask(Awaited awaited, sim::Payload question, Passage& passage) {
    const auto* query = question.as<Query>();
    changes_rows_ = query != nullptr && changes_rows(query->sql);
    awaited_ = awaited;
    passage.inward.push_back(std::move(question));
  }

  void refuse(const SqlError& error, Passage& passage) {
    tell(error_packet(error), passage);
    const auto code = static_cast<int>(error.code);
    // Duplicate keys, lock waits and deadlocks are answers that applications expect.
    if (code == 1062 || code == 1205 || code == 1213) return;
    // A syntax error quotes the statement, which may hold a password.
    passage.refusals.emplace_back(format("answered ERROR {}", code),
                                  code == 1064 ? "an error in the SQL syntax" : error.message);
  }

  std::size_t fail(const SqlError& error, Passage& passage) {
    tell(error_packet(error), passage);
    passage.hang_up = to_string(error);
    return 0;
  }

  void take_log_in(ByteView packet, Passage& passage) {
    const auto read = read_log_in(packet);
    if (read) log_in_ = *read;
    if (!read || can(capability::tls)) {
      fail({SqlErrorCode{1043}, "08S01", "Bad handshake"}, passage);
    } else if (!log_in_.plugin.empty() && log_in_.plugin != native_password) {
      awaited_ = Awaited::proof;
      tell(switch_packet(salt_), passage);
    } else {
      ask(Awaited::welcome, log_in_.hello, passage);
    }
  }

  void take_command(ByteReader in, Passage& passage) {
    switch (static_cast<Command>(in.number(1))) {
      case Command::quit:
        passage.hang_up.emplace();
        return;
      case Command::use:
        return ask(Awaited::text_rows, Query{"use " + in_backticks(text_of(in.rest()))}, passage);
      case Command::query:
        return take_query(text_of(in.rest()), passage);
      case Command::list_fields: {
        const auto names = text_of(in.rest());
        return ask(Awaited::fields,
                   Prepare{"select * from " + in_backticks(names.substr(0, names.find('\0')))},
                   passage);
      }
      case Command::kill:
        return ask(Awaited::text_rows, Query{format("kill {}", in.number(4))}, passage);
      case Command::ping:
      case Command::register_replica:
        return ask(Awaited::text_rows, Ping{}, passage);
      case Command::dump_binlog:
        stream_.emplace(in);
        return ask(Awaited::variables, Query{std::string(BinlogStream::question)}, passage);
      case Command::prepare:
        preparing_ = text_of(in.rest());
        return ask(Awaited::description, Prepare{preparing_}, passage);
      case Command::execute: {
        auto query = statements_.execution(in);
        if (!query) return tell(error_packet(query.error()), passage);
        return ask(Awaited::binary_rows, std::move(*query), passage);
      }
      case Command::long_data:
        return statements_.take_long_data(in);
      case Command::close_statement:
        return statements_.close(in);
      case Command::reset_statement: {
        const auto done = statements_.reset(in);
        return tell(done ? ok() : error_packet(done.error()), passage);
      }
      case Command::set_option:
        log_in_.capabilities &= ~capability::multi_statements;
        if (in.number(2) == 0) log_in_.capabilities |= capability::multi_statements;
        return tell(end_packet(0, status_), passage);
      case Command::reset_session:
        statements_ = {};
        return ask(Awaited::text_rows, ResetSession{}, passage);
    }
    refuse({SqlErrorCode{1047}, "08S01", "Unknown command"}, passage);
  }

  void take_query(std::string_view sql, Passage& passage) {
    if (can(capability::multi_statements) && sql.find(';') != std::string_view::npos) {
      for (const auto& part : split_script(sql)) script_.emplace_back(part.sql);
    }
    if (script_.size() < 2) script_ = {std::string(sql)};
    go_on_with_script(passage);
  }

  void go_on_with_script(Passage& passage) {
    ask(Awaited::text_rows, Query{std::move(script_.front())}, passage);
    script_.pop_front();
  }

  void take_answer(Awaited awaited, const Answer& answer, Passage& passage) {
    status_ = static_cast<std::uint16_t>((answer.in_transaction ? status::in_transaction : 0) |
                                         (answer.autocommits ? status::autocommits : 0));
    const ResultSet& result = answer.result;
    if (answer.error) {
      script_.clear();
      refuse(*answer.error, passage);
    } else if (awaited == Awaited::variables) {
      ask(Awaited::events, stream_->request(result.rows.front()), passage);
    } else if (awaited == Awaited::description) {
      tell_prepared(result.columns, passage);
    } else if (awaited == Awaited::fields) {
      for (const auto& column : result.columns) {
        auto packet = column_packet(column);
        packet.push_back(std::byte{0xfb});  // its default
        tell(packet, passage);
      }
      tell(end_packet(0, status_), passage);
    } else {
      if (changes_rows_ && result.affected_rows > 0 && !answer.in_transaction)
        passage.state(scenario::ChangeAnsweredOutside{server_, connection_, result.affected_rows});
      tell_result(result, awaited == Awaited::binary_rows, passage);
      if (!script_.empty()) go_on_with_script(passage);
    }
  }

  void tell_columns(const std::vector<ResultColumn>& columns, Passage& passage) {
    for (const auto& column : columns) tell(column_packet(column), passage);
    if (!columns.empty()) tell(end_packet(0, status_), passage);
  }

  void tell_result(const ResultSet& result, bool is_binary, Passage& passage) {
    const auto last =
        static_cast<std::uint16_t>(status_ | (script_.empty() ? 0 : status::more_results));
    if (!result.has_columns())
      return tell(ok_packet(result, last, can(capability::found_rows)), passage);
    ByteWriter count;
    put_count(count, result.columns.size());
    tell(count.bytes(), passage);
    tell_columns(result.columns, passage);
    for (const Row& row : result.rows)
      tell(is_binary ? binary_row(row, result.columns) : text_row(row), passage);
    tell(end_packet(result.warnings, last), passage);
  }

  void tell_prepared(const std::vector<ResultColumn>& columns, Passage& passage) {
    const auto added = statements_.add(std::exchange(preparing_, {}));
    if (!added) return tell(error_packet(added.error()), passage);
    ByteWriter out;
    out.number(0, 1);
    out.number(added->id, 4);
    out.number(columns.size(), 2);
    out.number(added->parameters, 2);
    out.number(0, 3);
    tell(out.bytes(), passage);
    tell_columns(std::vector(added->parameters, ResultColumn{.label = "?"}), passage);
    tell_columns(columns, passage);
  }

  std::string server_;
  std::uint32_t connection_ = 0;
  bool changes_rows_ = false;  // the statement that is being answered
  Awaited awaited_ = Awaited::greeting;
  std::uint8_t sequence_ = 0;  // of the next packet, whoever sends it
  std::string salt_;
  LogIn log_in_;
  std::uint16_t status_ = status::autocommits;
  std::deque<std::string> script_;  // what is left of several statements in one query
  std::string preparing_;
  PreparedStatements statements_;
  std::optional<BinlogStream> stream_;
};

}  // namespace
}  // namespace logquake::database::door

std::unique_ptr<logquake::scenario::Interpreter> logquake::scenario::mysql_interpreter(
    std::string server) {
  return std::make_unique<database::door::MysqlInterpreter>(std::move(server));
}
