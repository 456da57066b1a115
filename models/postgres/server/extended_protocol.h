// A real client's session: simple and extended queries, portals and COPY. Source: PG-WIRE-2, 3.
#pragma once

#include <deque>
#include <functional>
#include <map>
#include <memory>

#include "models/postgres/execution/session.h"
#include "models/postgres/values/zone.h"
#include "models/postgres/wire/protocol.h"
#include "sim/payload.h"

namespace logquake::postgres {

class ExtendedProtocol {
 public:
  /// Sends a message and blocks for the client's next one, which is empty if the client is gone.
  using Exchange = std::function<sim::Payload(sim::Payload)>;

  /// `session` needs the `hooks()`, so it may be constructed later.
  ExtendedProtocol(Backend& backend, Session* session, Exchange exchange);
  SessionHooks hooks();

  /// Runs a Query message, unless it is SQL.
  using Commands = std::function<std::optional<QueryOutcome>(std::string_view)>;
  /// Makes this a replication connection, which takes only simple queries (PG-WIRE-7).
  void accept_replication(Commands commands) { replication_ = std::move(commands); }

  /// A BackendBatch, or a SqlError that ends the connection. Blocks.
  sim::Payload answer(const FrontendBatch& batch);

 private:
  using Statement = std::shared_ptr<const PreparedStatement>;
  /// None: all are text. One: it is for all. Otherwise one for each.
  struct Formats {
    std::vector<std::int16_t> codes{};
    bool is_binary(std::size_t i) const {
      return !codes.empty() && codes[codes.size() == 1 ? 0 : i] == 1;
    }
  };
  struct Portal {
    Statement statement{};
    Row parameters{};
    Formats formats{};
    /// The first Execute runs the whole statement.
    std::optional<StatementResult> result{};
    std::size_t rows_sent = 0;
    std::size_t bytes = 0;  // its share of `held_bytes_`
  };

  void handle(const FrontendMessage& message);
  SqlStatus dispatch(char type, MessageReader& in);
  SqlStatus query(MessageReader& in);
  SqlStatus parse(MessageReader& in);
  SqlStatus bind(MessageReader& in);
  SqlStatus describe_or_close(char type, MessageReader& in);
  SqlStatus execute(MessageReader& in);
  SqlStatus run(Portal& portal);
  SqlResult<CopyInput> copy_in(const CopyRequest& request);

  static SqlResult<Formats> read_formats(MessageReader& in, std::size_t values);
  SqlResult<Row> read_parameters(MessageReader& in, const std::vector<Type>& types);
  SqlStatus check_room(std::size_t bytes) const;
  void close_statement(const std::string& name);
  void close_portal(const std::string& name);
  Zone zone() const;

  void send(char type, const MessageWriter& message = {}) { message.send(type, out_.bytes); }
  void send_columns(const std::vector<OutputColumn>& columns, const Formats& formats);
  void send_rows(std::span<const Row> rows, const std::vector<OutputColumn>& columns,
                 const Formats& formats);
  void send_tag(std::string_view tag);
  void send_notices();
  void send_ready();
  void summarize(const StatementResult& result, std::string_view sql);

  Backend& backend_;
  Session* session_;
  Exchange exchange_;
  Commands replication_;
  std::deque<FrontendMessage> inbox_;
  BackendBatch out_;
  std::map<std::string, Statement> statements_;
  std::map<std::string, Portal> portals_;
  std::size_t held_bytes_ = 0;                        // by statements and portals
  std::map<std::string_view, std::string> reported_;  // by ParameterStatus
  std::string running_verb_;
  bool skips_to_sync_ = false;
  std::optional<SqlError> fatal_;
};

}  // namespace logquake::postgres
