// PostgreSQL's frontend/backend protocol 3.
#include <algorithm>
#include <deque>
#include <map>

#include "scenarios/database/plan/trial_server.h"
#include "scenarios/real_database/sql_stream.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::scenario::real_database {
namespace {

std::size_t take_big_endian(std::string_view& bytes, std::size_t width) {
  std::size_t number = 0;
  for (const char byte : bytes.substr(0, width))
    number = number << 8U | static_cast<unsigned char>(byte);
  bytes.remove_prefix(std::min(width, bytes.size()));
  return number;
}

std::string take_c_string(std::string_view& bytes) {
  std::string text(bytes.substr(0, bytes.find('\0')));
  bytes.remove_prefix(std::min(text.size() + 1, bytes.size()));
  return text;
}

/// The body of the first message, if it is whole. Start-up messages have no type byte.
std::optional<std::string_view> take_message(std::string_view& bytes, std::size_t type_bytes) {
  if (bytes.size() < type_bytes + 4) return std::nullopt;
  auto rest = bytes.substr(type_bytes);
  const auto size = std::max<std::size_t>(take_big_endian(rest, 4), 4) - 4;
  if (rest.size() < size) return std::nullopt;
  bytes = rest.substr(size);
  return rest.substr(0, size);
}

std::string frontend_message(std::string_view type, std::string_view body) {
  Bytes size;
  append_big_endian(size, body.size() + 4, 4);
  return format("{}{}{}", type, logquake::text_of(size), body);
}

class PostgresStream final : public SqlStream {
 public:
  void from_client(std::string_view bytes) override {
    if (is_streaming_) return;
    std::string_view rest = sent_.append(bytes);
    while (!rest.empty()) {
      const char type = rest.front();
      const auto body = take_message(rest, has_started_ ? 1 : 0);
      if (!body) break;
      if (has_started_)
        on_request(type, *body);
      else
        on_start_up(*body);
    }
    sent_.erase(0, sent_.size() - rest.size());
  }

  void from_server(std::string& unread, SqlResponse& response) override {
    // Before the start-up message, the server declines TLS with a single byte.
    std::string_view rest = has_started_ && !is_streaming_ ? unread : std::string_view();
    while (!rest.empty()) {
      const char type = rest.front();
      const auto body = take_message(rest, 1);
      if (!body) break;
      on_response(type, *body, response);
      if (password_) on_own_response(type, *body, response);
    }
    const auto taken = unread.size() - rest.size();
    response.bytes.append(unread, 0, taken);
    unread.erase(0, taken);
  }

  bool is_waiting() const override { return !is_streaming_ && !requests_.empty(); }

  std::string login(const database::Hello& hello) override {
    password_ = hello.password;
    return frontend_message("",
                            format("{0}\3{0}{0}user{0}{1}{0}database{0}{2}{0}{0}", '\0', hello.user,
                                   hello.database.empty() ? "postgres" : hello.database));
  }

  // A server that refuses the COPY skips its data.
  std::string query(std::string_view sql) const override {
    const auto data = copy_data_offset(sql);
    auto bytes = frontend_message("Q", std::string(sql.substr(0, data)) + '\0');
    if (data < sql.size())
      bytes += frontend_message("d", sql.substr(data)) + frontend_message("c", "");
    return bytes;
  }

 private:
  struct Request {
    std::string verb;
    bool gets_ready = true;  // its response ends with ReadyForQuery
  };

  void on_start_up(std::string_view body) {
    has_started_ = take_big_endian(body, 4) >> 16U == 3;
    if (!has_started_) return;
    requests_.emplace_back();
    note(body);  // its options may set synchronous_commit
    seen.reach = Reach::nothing;
    while (!body.empty()) {
      const auto name = take_c_string(body);
      if (auto value = take_c_string(body); name == "user") user = std::move(value);
    }
  }

  void on_request(char type, std::string_view body) {
    const auto first = take_c_string(body);
    if (type == 'P') prepared_[first] = take_c_string(body);
    if (type == 'B') portals_[first] = prepared_[take_c_string(body)];
    if (type == 'S' || type == 'F') requests_.emplace_back();
    if (type == 'Q' || type == 'E') {
      requests_.push_back({note(type == 'Q' ? first : portals_[first]), type == 'Q'});
      // It may call a function that writes.
      if (requests_.back().verb == "SELECT") seen.reach = std::max(seen.reach, Reach::inserts);
    }
    // The server ignores a Sync while it reads the data of a COPY.
    if ((type == 'c' || type == 'f') && requests_.size() == 2 && !requests_.front().gets_ready)
      requests_.pop_back();
  }

  void on_response(char type, std::string_view body, SqlResponse& response) {
    const auto verb = requests_.empty() ? "" : requests_.front().verb;
    if (type == 'W') is_streaming_ = true;
    if (type == 'E') response.statements.push_back({verb, 0, error_in(body)});
    if (type == 'C') {
      const auto tag = take_c_string(body);
      const auto done = tag.substr(0, tag.find(' '));
      response.statements.push_back(
          {done == "SELECT" && verb.empty() ? ""
           : done == "MERGE"                ? "UPDATE"
                                            : done,
           parse_number<std::int64_t>(tag.substr(tag.rfind(' ') + 1)).value_or(0)});
    }
    if ((type == 'C' || type == 'I' || type == 's') && !requests_.empty() &&
        !requests_.front().gets_ready)
      requests_.pop_front();
    if (type != 'Z') return;
    response.was_idle |= response.is_idle = body == "I";
    const auto last = std::ranges::find_if(requests_, &Request::gets_ready);
    requests_.erase(requests_.begin(), last == requests_.end() ? last : last + 1);
  }

  void on_own_response(char type, std::string_view body, SqlResponse& response) const {
    constexpr std::size_t cleartext_password = 3;
    if (type == 'R' && take_big_endian(body, 4) == cleartext_password)
      response.reply = frontend_message("p", password_.value_or("") + '\0');
    if (type == 'T') {
      response.rows.clear();
      response.columns.resize(take_big_endian(body, 2));
      for (auto& name : response.columns) {
        name = take_c_string(body);
        take_big_endian(body, 18);  // its table, type and format
      }
    }
    if (type != 'D') return;
    for (auto& value : response.rows.emplace_back(take_big_endian(body, 2))) {
      const auto size = take_big_endian(body, 4);
      if (size > body.size()) continue;  // -1 is NULL
      value = body.substr(0, size);
      body.remove_prefix(size);
    }
  }

  static database::SqlError error_in(std::string_view body) {
    database::SqlError error;
    while (!body.empty()) {
      const auto field = take_c_string(body);
      if (field.starts_with('C')) error.sqlstate = field.substr(1);
      if (field.starts_with('M')) error.message = field.substr(1);
    }
    return error;
  }

  std::string sent_;  // the start of the client's next message
  std::deque<Request> requests_;
  std::map<std::string, std::string> prepared_;
  std::map<std::string, std::string> portals_;
  std::optional<std::string> password_;  // of a connection of logquake's own
  bool has_started_ = false;
  bool is_streaming_ = false;
};

}  // namespace

std::unique_ptr<SqlStream> postgres_stream() { return std::make_unique<PostgresStream>(); }

}  // namespace logquake::scenario::real_database
