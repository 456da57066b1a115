#include "models/postgres/server/extended_protocol.h"

#include "models/postgres/catalog/driver_queries.h"
#include "models/postgres/sql/lexer.h"
#include "models/postgres/storage/backend.h"
#include "models/postgres/values/scanner.h"
#include "models/postgres/values/text_format.h"
#include "models/postgres/wire/binary_format.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"

namespace logquake::postgres {
namespace {

constexpr std::size_t max_prepared_objects = 16'384;
constexpr std::size_t max_prepared_bytes = 64 << 20;
constexpr std::string_view reported_settings =
    "application_name client_encoding default_transaction_read_only TimeZone";

SqlError malformed_message() { return sql_error("08P01", "invalid message format"); }

SqlError no_such_statement(std::string_view name) {
  return sql_error("26000", name.empty()
                                ? "unnamed prepared statement does not exist"
                                : format("prepared statement \"{}\" does not exist", name));
}

SqlError no_such_portal(std::string_view name) {
  return sql_error("34000", format("portal \"{}\" does not exist", name));
}

std::string leading_keyword(std::string_view sql) { return upper_case(token_at(sql, 0).text); }

bool has_from_clause(std::string_view sql) {
  auto token = token_at(sql, 0);
  while (token && !token.is("from")) token = token_at(sql, token.end());
  return static_cast<bool>(token);
}

SqlResult<Type> declared_parameter_type(Oid oid, Backend& backend) {
  if (oid == 0) return Type{};
  if (auto builtin = builtin_type_with_oid(oid)) return *builtin;
  for (const auto& defined : backend.catalog().all<TypeDefinition>(backend.login().database)) {
    if (oid_of(defined->type) == oid || defined->oid == oid) return defined->type;
    if (oid_of(defined->type.array()) == oid) return defined->type.array();
  }
  return unsupported(format("the type with OID {}", oid));
}

}  // namespace

ExtendedProtocol::ExtendedProtocol(Backend& backend, Session* session, Exchange exchange)
    : backend_(backend), session_(session), exchange_(std::move(exchange)) {}

SessionHooks ExtendedProtocol::hooks() {
  return {.copy_in = [this](const CopyRequest& request) { return copy_in(request); },
          .deallocate =
              [this](std::string_view name) {
                if (!name.empty()) return close_statement(std::string(name));
                while (!statements_.empty()) close_statement(statements_.begin()->first);
              }};
}

sim::Payload ExtendedProtocol::answer(const FrontendBatch& batch) {
  if (reported_.empty()) {
    for (const auto name : split_text(reported_settings, " "))
      reported_[name] = backend_.settings().text(lower_case(name));
  }
  inbox_.assign(batch.messages.begin(), batch.messages.end());
  while (!inbox_.empty()) {
    const auto message = std::move(inbox_.front());
    inbox_.pop_front();
    handle(message);
    if (fatal_) return *fatal_;
  }
  return std::exchange(out_, {});
}

void ExtendedProtocol::handle(const FrontendMessage& message) {
  const auto type = static_cast<char>(message.type);
  if (skips_to_sync_ && type != 'S') return;
  running_verb_.clear();
  MessageReader in(message.body);
  const auto done = out_.bytes.size() > 16 * max_message_bytes && type != 'S'
                        ? unsupported("more than 256 MiB of results before a Sync")
                        : dispatch(type, in);
  send_notices();
  if (!done) {
    if (done.error().sqlstate == "57P01") fatal_ = done.error();
    session_->abort();
    send_diagnostic("ERROR", done.error(), out_.bytes);
    out_.statements.push_back({running_verb_, 0, done.error()});
    skips_to_sync_ = true;
  }
  if (type == 'S' || type == 'Q' || type == 'F') send_ready();
}

SqlStatus ExtendedProtocol::dispatch(char type, MessageReader& in) {
  if (replication_ && contains(std::string_view("PBDCE"), type))
    return sql_error("08P01", "extended query protocol not supported in a replication connection");
  switch (type) {
    case 'Q':
      return query(in);
    case 'P':
      return parse(in);
    case 'B':
      return bind(in);
    case 'D':
    case 'C':
      return describe_or_close(type, in);
    case 'E':
      return execute(in);
    case 'S':
      return session_->sync();
    case 'F':
      return unsupported("the FunctionCall message, which large objects use");
    default:
      return {};  // Flush, or the rest of a COPY that has failed
  }
}

SqlStatus ExtendedProtocol::query(MessageReader& in) {
  const auto sql = in.c_string();
  if (!in.is_complete()) return malformed_message();
  if (auto valid = validate_utf8(sql); !valid) return valid;
  close_statement("");
  close_portal("");
  auto replicated = replication_ ? replication_(sql) : std::nullopt;
  const auto outcome =
      replicated ? std::move(*replicated) : session_->query(rewrite_driver_query(sql));
  send_notices();
  for (const auto& result : outcome.results) {
    if (result.returns_rows) send_columns(result.columns, {});
    send_rows(result.rows, result.columns, {});
    send_tag(result.tag);
    summarize(result, sql);
  }
  if (outcome.results.empty()) running_verb_ = leading_keyword(sql);
  if (outcome.error) return *outcome.error;
  if (outcome.results.empty()) send_tag("");
  return {};
}

SqlStatus ExtendedProtocol::parse(MessageReader& in) {
  const std::string name(in.c_string());
  const auto sql = in.c_string();
  std::vector<Type> types;
  for (auto count = in.big_endian(2); count > 0 && in.ok(); --count) {
    auto type = declared_parameter_type(static_cast<Oid>(in.int32()), backend_);
    if (!type) return type.error();
    types.push_back(std::move(*type));
  }
  if (!in.is_complete()) return malformed_message();
  if (auto valid = validate_utf8(sql); !valid) return valid;
  if (name.empty()) close_statement(name);
  if (statements_.contains(name))
    return sql_error("42P05", format("prepared statement \"{}\" already exists", name));
  if (auto room = name.empty() ? SqlStatus() : check_room(sql.size()); !room) return room;
  running_verb_ = leading_keyword(sql);
  auto prepared = session_->prepare(rewrite_driver_query(sql), types);
  if (!prepared) return prepared.error();
  held_bytes_ += name.size() + prepared->sql.size();
  statements_[name] = std::make_shared<PreparedStatement>(std::move(*prepared));
  send('1');
  return {};
}

SqlResult<ExtendedProtocol::Formats> ExtendedProtocol::read_formats(MessageReader& in,
                                                                    std::size_t values) {
  Formats formats;
  const auto count = in.big_endian(2);
  if (count > 1 && count != values)
    return sql_error("08P01", format("bind message has {} formats but {} values", count, values));
  while (formats.codes.size() < count) {
    const auto code = formats.codes.emplace_back(in.int16());
    if (code != 0 && code != 1)
      return sql_error("22023", format("unsupported format code: {}", code));
  }
  return formats;
}

SqlResult<Row> ExtendedProtocol::read_parameters(MessageReader& in,
                                                 const std::vector<Type>& types) {
  const auto formats = read_formats(in, types.size());
  if (!formats) return formats.error();
  if (const auto count = in.big_endian(2); count != types.size())
    return sql_error(
        "08P01",
        format("bind message supplies {} parameters, but the prepared statement requires {}", count,
               types.size()));
  const Zone session_zone = zone();
  Row values;
  for (const auto& declared : types) {
    const auto bytes = in.field();
    if (!in.ok()) return malformed_message();
    SqlResult<Value> value = Value();
    if (bytes)
      value = formats->is_binary(values.size())
                  ? from_binary(*bytes, declared)
                  : from_text(logquake::text_of(*bytes), declared, session_zone);
    if (!value) return value.error();
    values.push_back(std::move(*value));
  }
  return values;
}

SqlStatus ExtendedProtocol::bind(MessageReader& in) {
  const auto size = MessageReader(in).rest().size();
  const std::string name(in.c_string());
  const std::string source(in.c_string());
  if (!in.ok()) return malformed_message();
  if (!statements_.contains(source)) return no_such_statement(source);
  const Statement statement = statements_.at(source);
  running_verb_ = leading_keyword(statement->sql);
  auto parameters = read_parameters(in, statement->parameters);
  if (!parameters) return parameters.error();
  auto formats = read_formats(in, statement->columns.size());
  if (!formats) return formats.error();
  if (!in.is_complete()) return malformed_message();
  for (std::size_t i = 0; i < statement->columns.size(); ++i) {
    if (auto known = check_binary_format(statement->columns[i].type);
        formats->is_binary(i) && !known)
      return known;
  }
  if (!name.empty()) {
    if (portals_.contains(name))
      return sql_error("42P03", format("cursor \"{}\" already exists", name));
    if (auto room = check_room(size); !room) return room;
  }
  close_portal(name);
  held_bytes_ += size;
  portals_[name] = {statement, std::move(*parameters), std::move(*formats), {}, 0, size};
  send('2');
  return {};
}

SqlStatus ExtendedProtocol::describe_or_close(char type, MessageReader& in) {
  const auto kind = in.number(1);
  const std::string name(in.c_string());
  if (!in.is_complete() || (kind != 'S' && kind != 'P')) return malformed_message();
  if (type == 'C') {
    if (kind == 'S') close_statement(name);
    if (kind == 'P') close_portal(name);
    send('3');
    return {};
  }
  if (kind == 'S' && !statements_.contains(name)) return no_such_statement(name);
  if (kind == 'P' && !portals_.contains(name)) return no_such_portal(name);
  const Statement statement = kind == 'S' ? statements_.at(name) : portals_.at(name).statement;
  if (kind == 'S') {
    MessageWriter types;
    types.integer(std::ssize(statement->parameters), 2);
    for (const auto& parameter : statement->parameters) types.integer(oid_of(parameter), 4);
    send('t', types);
  }
  statement->returns_rows
      ? send_columns(statement->columns, kind == 'S' ? Formats() : portals_.at(name).formats)
      : send('n');
  return {};
}

SqlStatus ExtendedProtocol::run(Portal& portal) {
  const PreparedStatement& statement = *portal.statement;
  running_verb_ = leading_keyword(statement.sql);
  auto result = session_->execute(statement, portal.parameters);
  if (!result) return result.error();
  // The client decodes by the types that Describe gave it.
  const auto is_same = [](const OutputColumn& a, const OutputColumn& b) {
    return same_type(a.type, b.type);
  };
  if (!std::equal(result->columns.begin(), result->columns.end(), statement.columns.begin(),
                  statement.columns.end(), is_same))
    return sql_error("0A000", "cached plan must not change result type");
  send_notices();
  summarize(*result, statement.sql);
  std::size_t bytes = 0;
  for (const Row& row : result->rows) {
    for (const Value& value : row) bytes += sizeof(Value) + value_bytes(value);
  }
  portal.bytes += bytes;
  held_bytes_ += bytes;
  portal.result = std::move(*result);
  return {};
}

SqlStatus ExtendedProtocol::execute(MessageReader& in) {
  const std::string name(in.c_string());
  const auto limit = in.int32();
  if (!in.is_complete()) return malformed_message();
  if (!portals_.contains(name)) return no_such_portal(name);
  Portal& portal = portals_.at(name);
  if (!portal.result) {
    if (held_bytes_ > max_prepared_bytes && !name.empty()) return check_room(0);
    if (auto done = run(portal); !done) return done;
  } else if (session_->status() == BlockStatus::failed) {
    return sql_error(
        "25P02", "current transaction is aborted, commands ignored until end of transaction block");
  } else if (!portal.result->returns_rows) {
    return sql_error("55000", format("portal \"{}\" cannot be run", name));
  }
  const StatementResult& result = *portal.result;
  auto rows = std::span(result.rows).subspan(portal.rows_sent);
  const bool is_suspended = limit > 0 && std::ssize(rows) >= limit;
  if (is_suspended) rows = rows.first(static_cast<std::size_t>(limit));
  send_rows(rows, result.columns, portal.formats);
  // The tag counts the rows of this Execute only.
  const auto tag = portal.rows_sent == 0
                       ? result.tag
                       : format("{} {}", result.tag.substr(0, result.tag.rfind(' ')), rows.size());
  portal.rows_sent += rows.size();
  is_suspended ? send('s') : send_tag(tag);
  return {};
}

SqlResult<CopyInput> ExtendedProtocol::copy_in(const CopyRequest& request) {
  MessageWriter response;
  response.integer(request.is_binary, 1).integer(std::ssize(request.columns), 2);
  for (std::size_t i = 0; i < request.columns.size(); ++i) response.integer(request.is_binary, 2);
  send('G', response);
  std::string data;
  for (char type = 0; type != 'c'; inbox_.pop_front()) {
    while (inbox_.empty()) {
      const auto next = exchange_(std::exchange(out_, {}));
      const auto* batch = next.as<FrontendBatch>();
      if (batch == nullptr)
        return fatal_.emplace(
            sql_error("08006", "unexpected EOF on client connection during COPY"));
      inbox_.assign(batch->messages.begin(), batch->messages.end());
    }
    type = static_cast<char>(inbox_.front().type);
    MessageReader in(inbox_.front().body);
    if (type == 'f') return sql_error("57014", format("COPY from stdin failed: {}", in.c_string()));
    if (type == 'd')
      data += logquake::text_of(in.rest());
    else if (type != 'c' && type != 'H' && type != 'S')
      return fatal_.emplace(sql_error(
          "08P01",
          format("unexpected message type 0x{:02X} during COPY from stdin", inbox_.front().type)));
    if (data.size() > max_message_bytes) return unsupported("a COPY of more than 16 MiB");
  }
  if (!request.is_binary) return CopyInput{.text = std::move(data)};
  auto rows = decode_binary_copy(view_of(data), request.columns);
  if (!rows) return rows.error();
  return CopyInput{.rows = std::move(*rows)};
}

SqlStatus ExtendedProtocol::check_room(std::size_t bytes) const {
  if (statements_.size() + portals_.size() < max_prepared_objects &&
      held_bytes_ + bytes <= max_prepared_bytes)
    return {};
  return unsupported(format(
      "more than {} prepared statements and portals in a session, or more than 64 MiB of them",
      max_prepared_objects));
}

void ExtendedProtocol::close_statement(const std::string& name) {
  if (const auto closed = statements_.extract(name))
    held_bytes_ -= name.size() + closed.mapped()->sql.size();
}

void ExtendedProtocol::close_portal(const std::string& name) {
  if (const auto closed = portals_.extract(name)) held_bytes_ -= closed.mapped().bytes;
}

Zone ExtendedProtocol::zone() const {
  const auto named = Zone::named(backend_.settings().text("timezone"));
  return named ? *named : Zone();
}

void ExtendedProtocol::send_columns(const std::vector<OutputColumn>& columns,
                                    const Formats& formats) {
  MessageWriter message;
  message.integer(std::ssize(columns), 2);
  for (std::size_t i = 0; i < columns.size(); ++i) {
    const Type& type = columns[i].type;
    message.c_string(columns[i].name).integer(columns[i].table, 4).integer(columns[i].number, 2);
    message.integer(oid_of(type), 4)
        .integer(storage_length(type), 2)
        .integer(typmod_of(type), 4)
        .integer(formats.is_binary(i), 2);
  }
  send('T', message);
}

void ExtendedProtocol::send_rows(std::span<const Row> rows,
                                 const std::vector<OutputColumn>& columns, const Formats& formats) {
  const Zone session_zone = zone();
  for (const Row& row : rows) {
    MessageWriter message;
    message.integer(std::ssize(columns), 2);
    for (std::size_t i = 0; i < columns.size(); ++i) {
      if (row[i].is_null())
        message.null_field();
      else
        message.field(formats.is_binary(i) ? to_binary(row[i], columns[i].type)
                                           : to_text(row[i], columns[i].type, session_zone));
    }
    send('D', message);
  }
}

void ExtendedProtocol::send_tag(std::string_view tag) {
  tag.empty() ? send('I') : send('C', MessageWriter().c_string(tag));
}

void ExtendedProtocol::send_notices() {
  for (const auto& notice : session_->take_notices())
    send_diagnostic(notice.severity, sql_error(notice.sqlstate, notice.message), out_.bytes);
}

void ExtendedProtocol::send_ready() {
  for (auto& [name, value] : reported_) {
    const auto current = backend_.settings().text(lower_case(name));
    if (std::exchange(value, current) != current)
      send('S', MessageWriter().c_string(name).c_string(value));
  }
  skips_to_sync_ = false;
  out_.is_idle = session_->status() == BlockStatus::idle;
  while (out_.is_idle && !portals_.empty()) close_portal(portals_.begin()->first);
  send('Z', MessageWriter().integer(static_cast<std::int64_t>(session_->status()), 1));
}

void ExtendedProtocol::summarize(const StatementResult& result, std::string_view sql) {
  std::string verb = leading_keyword(result.tag);
  if (verb == "SELECT" && !has_from_clause(sql)) verb.clear();
  out_.statements.push_back({std::move(verb), static_cast<std::int64_t>(result.row_count)});
}

}  // namespace logquake::postgres
