#include "scenarios/postgres/wire/postgres_protocol.h"

#include "models/postgres/values/scanner.h"
#include "models/postgres/wire/messages.h"
#include "models/postgres/wire/protocol.h"
#include "models/postgres/wire/stream_messages.h"
#include "sim/base/ascii.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"
#include "sim/base/hash.h"

namespace logquake::scenario {
namespace {

/// The `options` parameter: "-c name=value --name=value". A backslash escapes a blank.
postgres::SqlStatus read_startup_options(std::string_view options, postgres::Startup& startup) {
  postgres::TextScanner in(options);
  for (in.skip_blanks(); !in.at_end(); in.skip_blanks()) {
    const bool is_setting = in.take("-c") || in.take("--");
    std::string word;
    for (in.skip_blanks(); !in.at_end() && in.peek() != ' '; word += in.advance(1)) in.take("\\");
    const auto equals = word.find('=');
    if (!is_setting || equals == std::string::npos)
      return postgres::sql_error("42601",
                                 "invalid command-line argument for server process: " + word);
    std::string name = word.substr(0, equals);
    std::replace(name.begin(), name.end(), '-', '_');
    startup.settings[name] = word.substr(equals + 1);
  }
  return {};
}

postgres::SqlStatus read_replication_mode(std::string_view value, postgres::Startup& startup) {
  startup.is_replication = value == "database";
  if (startup.is_replication || postgres::lists_word("false off no 0", lower_case(value)))
    return {};
  if (postgres::lists_word("true on yes 1", lower_case(value)))
    return postgres::unsupported(
        "physical replication for real clients; logical replication needs replication=database");
  return postgres::sql_error("22023",
                             format(R"(invalid value for parameter "replication": "{}")", value));
}

postgres::SqlStatus read_startup_parameter(std::string_view name, std::string_view value,
                                           postgres::Startup& startup) {
  if (name == "options") return read_startup_options(value, startup);
  if (name == "replication") return read_replication_mode(value, startup);
  (name == "user"       ? startup.user
   : name == "database" ? startup.database
                        : startup.settings[std::string(name)]) = value;
  return {};
}

/// Runs must repeat, so the key is a function of the process id. It is no secret.
std::uint32_t cancel_key_of(std::uint32_t pid) {
  return static_cast<std::uint32_t>(hash64("cancel", pid));
}

class PostgresInterpreter : public Interpreter {
 public:
  explicit PostgresInterpreter(bool asks_for_password) : asks_for_password_(asks_for_password) {}

  std::size_t on_bytes(ByteView bytes, Passage& passage) override {
    if (awaits_answer_) return 0;
    if (phase_ == Phase::queries) return take_batch(bytes, passage);
    const auto frame = next_frame(bytes);
    if (!frame) fail(frame.error(), passage);
    if (!frame || frame->size == 0) return 0;
    const auto taken = phase_ == Phase::startup  ? take_startup(Reader(frame->body), passage)
                       : phase_ == Phase::stream ? take_feedback(*frame, passage)
                                                 : take_password(*frame, passage);
    if (!taken) fail(taken.error(), passage);
    return frame->size;
  }

  void on_message(const sim::Payload& message, Passage& passage) override {
    if (const auto* data = message.as<postgres::StreamData>()) return pass_on(*data, passage);
    if (message.as<postgres::EndStream>() != nullptr) return end_stream(passage);
    awaits_answer_ = false;
    if (const auto* batch = message.as<postgres::BackendBatch>()) {
      phase_ = Phase::queries;
      passage.tell(batch->bytes);
      for (const auto& statement : batch->statements) {
        if (statement.error) note_refusal(*statement.error, passage);
      }
    } else if (const auto* ready = message.as<postgres::Ready>()) {
      phase_ = Phase::queries;
      Writer().integer(0, 4).send('R', passage.outward);
      for (const auto& [name, value] : ready->parameters)
        Writer().c_string(name).c_string(value).send('S', passage.outward);
      Writer()
          .integer(ready->pid, 4)
          .integer(cancel_key_of(ready->pid), 4)
          .send('K', passage.outward);
      Writer().raw("I").send('Z', passage.outward);
    } else if (const auto* error = message.as<SqlError>()) {
      postgres::send_diagnostic("FATAL", *error, passage.outward);
      note_refusal(*error, passage);
      passage.hang_up.emplace();
    }
  }

  bool awaits_answer() const override { return awaits_answer_; }

 private:
  using Reader = postgres::MessageReader;
  using Writer = postgres::MessageWriter;
  using SqlError = postgres::SqlError;
  enum class Phase : std::uint8_t { startup, password, queries, stream, end_of_stream };
  struct Frame {
    char type = 0;
    ByteView body{};
    std::size_t size = 0;  // 0: incomplete
  };
  static constexpr std::size_t max_login_bytes = 10'000;  // as in PostgreSQL
  static constexpr std::int32_t cancel_request = 80'877'102;
  static constexpr std::int32_t ssl_request = 80'877'103;
  static constexpr std::int32_t gss_request = 80'877'104;

  static SqlError violation(std::string message) {
    return postgres::sql_error("08P01", std::move(message));
  }

  static void fail(const SqlError& error, Passage& passage) {
    postgres::send_diagnostic("FATAL", error, passage.outward);
    passage.hang_up = to_string(error);
  }

  static void note_refusal(const SqlError& error, Passage& passage) {
    // Applications expect duplicate keys, conflicts and timeouts, and drivers retry a stale plan.
    if (postgres::lists_word("23505 25P02 40001 40P01 55P03 57014", error.sqlstate) ||
        error.message.starts_with("cached plan"))
      return;
    // A syntax error quotes the statement, which may hold a password.
    passage.refusals.emplace_back("answered ERROR " + error.sqlstate,
                                  error.sqlstate == "42601" ? "syntax error" : error.message);
  }

  void ask(sim::Payload request, Passage& passage) {
    awaits_answer_ = true;
    passage.inward.push_back(std::move(request));
  }

  postgres::SqlResult<Frame> next_frame(ByteView bytes) const {
    Reader in(bytes);
    const std::size_t type_size = phase_ == Phase::startup ? 0 : 1;
    const auto type = static_cast<char>(in.number(type_size));
    const auto length = in.big_endian(4);
    if (!in.ok()) return Frame{};
    if (phase_ == Phase::queries && !contains(std::string_view("BCDEFHPQSXcdf"), type))
      return violation(
          format("invalid frontend message type {}", static_cast<unsigned char>(type)));
    const auto limit = phase_ >= Phase::queries ? postgres::max_message_bytes : max_login_bytes;
    if (length < 4 || length > limit)
      return violation(format("invalid message length {}: expected 4 to {} bytes", length, limit));
    const auto body = in.raw(length - 4);
    return in.ok() ? Frame{type, body, type_size + length} : Frame{};
  }

  postgres::SqlStatus take_startup(Reader in, Passage& passage) {
    const auto code = in.int32();
    if (code == ssl_request || code == gss_request) {
      passage.tell(view_of("N"));
    } else if (code == cancel_request) {
      const auto pid = static_cast<std::uint32_t>(in.int32());
      // The client waits until the server closes the connection, so its next statement is safe.
      if (in.big_endian(4) == cancel_key_of(pid))
        ask(postgres::CancelRequest{pid}, passage);
      else
        passage.hang_up.emplace();
    } else if (code >> 16 == 3) {
      return take_parameters(in, (code & 0xffff) != 0, passage);
    } else {
      return postgres::sql_error(
          "0A000", format("unsupported frontend protocol {}.{}: server supports 3.0 to 3.0",
                          code >> 16, code & 0xffff));
    }
    return {};
  }

  postgres::SqlStatus take_parameters(Reader& in, bool is_newer, Passage& passage) {
    Writer extensions;
    int extension_count = 0;
    for (auto name = in.c_string(); !name.empty(); name = in.c_string()) {
      const auto value = in.c_string();
      if (name.starts_with("_pq_.")) {
        extensions.c_string(name);
        ++extension_count;
      } else if (auto read = read_startup_parameter(name, value, startup_); !read) {
        return read;
      }
    }
    if (!in.is_complete())
      return violation("invalid startup packet layout: expected terminator as last byte");
    if (startup_.user.empty())
      return postgres::sql_error("28000", "no PostgreSQL user name specified in startup packet");
    if (is_newer || extension_count > 0)
      Writer()
          .integer(3 << 16, 4)
          .integer(extension_count, 4)
          .raw(extensions.body())
          .send('v', passage.outward);
    phase_ = Phase::password;
    asks_for_password_ ? Writer().integer(3, 4).send('R', passage.outward) : ask(startup_, passage);
    return {};
  }

  postgres::SqlStatus take_password(const Frame& frame, Passage& passage) {
    Reader in(frame.body);
    startup_.password = in.c_string();
    if (frame.type == 'X')
      passage.hang_up.emplace();
    else if (frame.type == 'p' && in.is_complete())
      ask(startup_, passage);
    else
      return violation("expected password response");
    return {};
  }

  /// The complete messages up to the first one that makes the server flush its answers.
  std::size_t take_batch(ByteView bytes, Passage& passage) {
    postgres::FrontendBatch batch;
    std::size_t taken = 0;
    auto frame = next_frame(bytes);
    for (; frame && frame->size > 0 && frame->type != 'X';
         frame = next_frame(bytes.subspan(taken))) {
      batch.messages.push_back(
          {static_cast<std::uint8_t>(frame->type), {frame->body.begin(), frame->body.end()}});
      taken += frame->size;
      if (contains(std::string_view("FHQSc"), frame->type)) break;
    }
    if (taken > 0)
      ask(std::move(batch), passage);
    else if (!frame)
      fail(frame.error(), passage);
    else if (frame->type == 'X')
      passage.hang_up.emplace();
    return taken;
  }

  void pass_on(const postgres::StreamData& data, Passage& passage) {
    passage.tell(data.bytes);
    if (phase_ == Phase::queries) {
      phase_ = Phase::stream;
      awaits_answer_ = false;
      streamed_ = 0;
    }
    constexpr std::int64_t step = postgres::stream_window / 4;
    const std::int64_t before = std::exchange(streamed_, streamed_ + data.messages);
    if (phase_ == Phase::stream && before / step != streamed_ / step)
      passage.inward.emplace_back(postgres::StreamRead{streamed_});
  }

  /// Both sides may end a stream at once, but the server expects a single EndStream.
  void end_stream(Passage& passage) {
    if (std::exchange(phase_, Phase::end_of_stream) == Phase::stream)
      ask(postgres::EndStream{}, passage);
  }

  postgres::SqlStatus take_feedback(const Frame& frame, Passage& passage) {
    if (frame.type == 'X')
      passage.hang_up.emplace();
    else if (frame.type == 'c')
      end_stream(passage);
    else if (frame.type == 'd')
      return take_status(Reader(frame.body), passage);
    else
      return violation(
          format("invalid standby message type {}", static_cast<unsigned char>(frame.type)));
    return {};
  }

  static postgres::SqlStatus take_status(Reader in, Passage& passage) {
    const auto type = in.number(1);
    if (type == 'h') return {};  // hot standby feedback delays vacuum, which is not modelled
    postgres::StatusUpdate status{in.int64(), in.int64(), in.int64()};
    in.raw(8);  // the client's clock
    status.wants_reply = in.number(1) != 0;
    if (type != 'r' || !in.ok()) return violation("expected a standby status update");
    passage.inward.emplace_back(status);
    return {};
  }

  bool asks_for_password_;
  bool awaits_answer_ = false;
  Phase phase_ = Phase::startup;
  std::int64_t streamed_ = 0;  // messages of the current stream
  postgres::Startup startup_{.user = ""};
};

}  // namespace

std::unique_ptr<Interpreter> postgres_interpreter(bool asks_for_password) {
  return std::make_unique<PostgresInterpreter>(asks_for_password);
}

}  // namespace logquake::scenario
