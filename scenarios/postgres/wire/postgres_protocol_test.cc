#include "scenarios/postgres/wire/postgres_protocol.h"

#include <gtest/gtest.h>

#include <functional>

#include "models/postgres/server/server.h"
#include "models/postgres/wire/messages.h"
#include "models/postgres/wire/protocol.h"
#include "sim/base/format.h"
#include "sim/base/text.h"
#include "sim/simulation.h"

namespace logquake::scenario::postgres_protocol_test {
namespace {

using postgres::Lsn;
using postgres::MessageReader;
using postgres::MessageWriter;

/// A real client's bytes, through the interpreter. Answers are the messages' types, with an error's
/// SQLSTATE and a row's cells; of XLogData, pgoutput's type in lower case.
class WireClient {
 public:
  explicit WireClient(sim::Node& node, std::string_view replication = "database")
      : connection_(node.connect({"primary", 5432}, 1s).value()) {
    MessageWriter startup;
    startup.integer(3 << 16, 4).c_string("user").c_string("postgres");
    startup.c_string("replication").c_string(replication).c_string("").send('?', unread_);
    unread_.erase(unread_.begin());
    greeting = read();
  }

  void write(char type, const MessageWriter& body = {}) { body.send(type, unread_); }
  std::string ask(char type, const MessageWriter& body = {}) {
    write(type, body);
    return read();
  }
  std::string query(std::string_view sql) { return ask('Q', MessageWriter().c_string(sql)); }
  std::string start(std::string_view options = "publication_names 'p'") {
    return query(
        format("START_REPLICATION SLOT \"s\" LOGICAL 0/0 (\"proto_version\" '1', {})", options));
  }
  static MessageWriter status(Lsn lsn, bool wants_reply = false) {
    MessageWriter body;
    body.raw("r").integer(lsn, 8).integer(lsn, 8).integer(lsn, 8).integer(0, 8);
    return body.integer(wants_reply, 1);
  }

  /// Until nothing has come for `quiet`.
  std::string read(Duration quiet = 100ms) {
    for (feed(); connection_.is_open(); feed()) {
      const auto message = connection_.receive(quiet);
      if (message.is(ErrorCode::timed_out)) break;
      Passage passage{.hang_up = message ? std::nullopt : std::optional("")};
      if (message) interpreter_->on_message(*message, passage);
      pass(passage);
    }
    return joined(std::exchange(answers_, {}), " ");
  }

  std::string greeting;
  std::vector<std::string> row;  // the last one
  Lsn position = 0;              // of the last XLogData or keepalive
  int keepalives = 0;

 private:
  void feed() {
    for (std::size_t taken = 1; taken > 0 && !unread_.empty() && connection_.is_open();) {
      Passage passage;
      taken = interpreter_->on_bytes(unread_, passage);
      unread_.erase(unread_.begin(), unread_.begin() + static_cast<std::ptrdiff_t>(taken));
      pass(passage);
    }
  }

  void pass(const Passage& passage) {
    for (MessageReader in(passage.outward); !in.at_end();) {
      const auto type = static_cast<char>(in.number(1));
      note(type, MessageReader(in.raw(in.big_endian(4) - 4)));
    }
    for (const sim::Payload& message : passage.inward) static_cast<void>(connection_.send(message));
    if (!passage.hang_up) return;
    connection_.close();
    answers_.emplace_back("closed");
  }

  void note(char type, MessageReader in) {
    if (type == 'd') return note_stream(in);
    if (type == 'S' || type == 'T') return;
    std::string& answer = answers_.emplace_back(1, type);
    if (type == 'E') {
      in.c_string();
      answer = in.c_string().substr(1);
      answer += format(":{}", in.c_string().substr(1));
    } else if (type == 'D') {
      row.assign(in.big_endian(2), "");
      for (std::string& cell : row) cell = logquake::text_of(in.field().value_or(view_of("NULL")));
      answer = format("({})", joined(row, ","));
    }
  }

  void note_stream(MessageReader& in) {
    const bool is_keepalive = in.number(1) == 'k';
    position = in.int64();
    in.raw(is_keepalive ? 8 : 16);
    keepalives += is_keepalive ? 1 : 0;
    const auto last = static_cast<char>(in.number(1));
    if (!is_keepalive) answers_.emplace_back(1, static_cast<char>(last - 'A' + 'a'));
    if (is_keepalive && last == 1) answers_.emplace_back("ping");
  }

  sim::Connection connection_;
  std::unique_ptr<Interpreter> interpreter_ = postgres_interpreter(false);
  Bytes unread_;
  std::vector<std::string> answers_;
};

/// Runs `story` against a server with a published table. Returns the trace's sentences.
std::string with_server(const std::function<void(sim::Node&)>& story) {
  postgres::ServerSettings settings{
      .databases = {{"postgres",
                     "CREATE TABLE t (id int PRIMARY KEY); INSERT INTO t VALUES (1);"
                     "CREATE PUBLICATION p FOR ALL TABLES"}},
      .conf = {{"wal_level", "logical"}}};
  std::string sentences;
  bool is_done = false;
  sim::Simulation simulation(sim::Options{});
  simulation.trace().subscribe([&](const sim::TraceEvent& event) {
    if (event.kind().starts_with("postgres.")) sentences += event.sentence() + "\n";
  });
  simulation.add_node("primary", [&](sim::Node& node) { run_postgres(node, settings); },
                      {.restarts_itself = false});
  simulation.add_node("client", [&](sim::Node& node) {
    node.sleep_for(100ms);
    story(node);
    is_done = true;
    node.exit("done");
  });
  const sim::Stop stop = simulation.run_until([&] { return is_done; }, 1h);
  EXPECT_TRUE(is_done) << stop.message;
  return sentences;
}

constexpr std::string_view create_slot = "CREATE_REPLICATION_SLOT \"s\"  LOGICAL pgoutput ";

// PG-WIRE-7, PG-WIRE-8
TEST(PostgresReplicationProtocol, SnapshotsStreamsConfirmsAndResumes) {
  const std::string trace = with_server([](sim::Node& node) {
    WireClient reader(node);
    WireClient writer(node, "false");
    WireClient scanner(node, "false");
    reader.query(create_slot);
    const std::string snapshot = reader.row.at(2);
    writer.query("INSERT INTO t VALUES (2)");
    EXPECT_EQ(scanner.query(format("BEGIN ISOLATION LEVEL REPEATABLE READ; SET TRANSACTION "
                                   "SNAPSHOT '{}'; SELECT * FROM t",
                                   snapshot)),
              "C C (1) C Z");
    EXPECT_EQ(reader.start(), "W b r i c");
    const Lsn confirmed = reader.position;
    const int keepalives = reader.keepalives;
    EXPECT_EQ(reader.ask('d', WireClient::status(confirmed, true)), "");
    EXPECT_EQ(reader.keepalives, keepalives + 1);
    writer.query("UPDATE t SET id = 3 WHERE id = 2; DELETE FROM t WHERE id = 1");
    EXPECT_EQ(reader.read(), "b u d c");

    EXPECT_EQ(reader.ask('c'), "c C C Z");
    EXPECT_EQ(reader.query("SELECT active, confirmed_flush_lsn FROM pg_replication_slots"),
              format("(f,{}) C Z", postgres::lsn_text(confirmed)));
    EXPECT_EQ(reader.start(), "W b r u d c");
    EXPECT_EQ(reader.ask('X'), "closed");
    EXPECT_EQ(writer.query("IDENTIFY_SYSTEM"), "ERROR:42601 Z");
    EXPECT_EQ(WireClient(node).query("DROP_REPLICATION_SLOT s;"), "C Z");
  });
  EXPECT_NE(trace.find("stops streaming to client: the reader sent CopyDone"), std::string::npos);
}

TEST(PostgresReplicationProtocol, StreamsBeyondTheSendersWindow) {
  with_server([](sim::Node& node) {
    WireClient reader(node);
    reader.query(create_slot);
    reader.query(
        format("INSERT INTO t SELECT generate_series(2, {})", postgres::stream_window + 999));
    EXPECT_TRUE(reader.start().ends_with("i i c"));
  });
}

TEST(PostgresReplicationProtocol, AnErrorEndsTheStreamButNotTheConnection) {
  with_server([](sim::Node& node) {
    WireClient reader(node);
    WireClient other(node);
    EXPECT_EQ(reader.start(), "ERROR:42704 Z");
    reader.query(create_slot);
    EXPECT_EQ(reader.start("publication_names 'missing'"), "W");
    EXPECT_EQ(other.start(), "ERROR:55006 Z");
    EXPECT_EQ(other.query("DROP_REPLICATION_SLOT s"), "ERROR:55006 Z");
    other.query("INSERT INTO t VALUES (2)");
    // These cross the error on its way.
    reader.write('d', WireClient::status(0));
    EXPECT_EQ(reader.ask('c'), "ERROR:42704 Z");
    EXPECT_EQ(reader.start("publication_names 'missing'"), "W ERROR:42704 Z");
    reader.write('d', WireClient::status(0));
    EXPECT_EQ(reader.start(), "W b r i c");
    EXPECT_EQ(other.query("DROP_REPLICATION_SLOT s WAIT"), "");
    EXPECT_EQ(reader.ask('Q', MessageWriter().c_string("SELECT 1")), "FATAL:08P01 closed");
    EXPECT_EQ(other.read(), "C Z");
  });
}

// PG-SLOT-7, PG-SLOT-9
TEST(PostgresReplicationProtocol, TheServerEndsAStream) {
  with_server([](sim::Node& node) {
    WireClient admin(node);
    admin.query(create_slot);
    WireClient silent(node);
    silent.start();
    EXPECT_EQ(silent.read(2min), "ping closed");

    WireClient terminated(node);
    terminated.start();
    admin.query("SELECT pg_terminate_backend(active_pid) FROM pg_replication_slots");
    EXPECT_EQ(terminated.read(), "FATAL:57P01 closed");

    WireClient last(node);
    last.start();
    static_cast<void>(node.connect({"primary", 5432}, 1s)->send(postgres::ShutdownRequest{}));
    EXPECT_EQ(last.read(), "ping");
    EXPECT_EQ(last.ask('d', WireClient::status(last.position)), "C closed");
  });
}

TEST(PostgresReplicationProtocol, CopyDoneDoesNotOutlastAShutdown) {
  with_server([](sim::Node& node) {
    WireClient reader(node);
    reader.query(create_slot);
    reader.start();
    static_cast<void>(node.connect({"primary", 5432}, 1s)->send(postgres::ShutdownRequest{}));
    EXPECT_EQ(reader.read(), "ping");
    EXPECT_EQ(reader.ask('c'), "FATAL:57P01 closed");
  });
}

TEST(PostgresReplicationProtocol, CreatesSlotsInBothSyntaxes) {
  with_server([](sim::Node& node) {
    WireClient client(node);
    const auto snapshot_of = [&](std::string_view rest) {
      EXPECT_TRUE(client.query(format("CREATE_REPLICATION_SLOT {}", rest)).ends_with(") C Z"))
          << rest;
      return client.row.at(2);
    };
    EXPECT_NE(snapshot_of("A TEMPORARY LOGICAL pgoutput EXPORT_SNAPSHOT"), "NULL");
    EXPECT_EQ(snapshot_of("b LOGICAL pgoutput NOEXPORT_SNAPSHOT"), "NULL");
    EXPECT_NE(snapshot_of("c LOGICAL pgoutput ( FAILOVER )"), "NULL");
    client.query("BEGIN READ ONLY ISOLATION LEVEL REPEATABLE READ");
    EXPECT_EQ(snapshot_of("d LOGICAL \"pgoutput\" (SNAPSHOT 'use', FAILOVER false);"), "NULL");
    WireClient other(node, "off");
    other.query("INSERT INTO t VALUES (2)");
    EXPECT_EQ(client.query("SELECT * FROM t"), "(1) C Z");
    const std::string slots = "SELECT slot_name, temporary, failover FROM pg_replication_slots";
    EXPECT_EQ(other.query(slots), "(a,t,f) (b,f,f) (c,f,t) (d,f,f) C Z");
    client.ask('X');
    EXPECT_EQ(other.query(slots + " WHERE temporary"), "C Z");
  });
}

TEST(PostgresReplicationProtocol, RefusesWithOneError) {
  with_server([](sim::Node& node) {
    EXPECT_EQ(WireClient(node, "true").greeting, "FATAL:0A000 closed");
    EXPECT_EQ(WireClient(node, "maybe").greeting, "FATAL:22023 closed");
    WireClient client(node);
    client.query(create_slot);
    client.query("CREATE_REPLICATION_SLOT text LOGICAL test_decoding");
    const std::pair<std::string_view, std::string_view> cases[] = {
        {create_slot, "42710"},
        {"CREATE_REPLICATION_SLOT", "42601"},
        {"CREATE_REPLICATION_SLOT x PHYSICAL RESERVE_WAL", "0A000"},
        {"CREATE_REPLICATION_SLOT x LOGICAL wal2json", "58P01"},
        {"CREATE_REPLICATION_SLOT x LOGICAL pgoutput TWO_PHASE", "0A000"},
        {"CREATE_REPLICATION_SLOT x LOGICAL pgoutput USE_SNAPSHOT", "XX000"},
        {"CREATE_REPLICATION_SLOT x LOGICAL pgoutput (FAILOVER, FAILOVER)", "42601"},
        {"CREATE_REPLICATION_SLOT x LOGICAL pgoutput (SNAPSHOT 'export'", "42601"},
        {"DROP_REPLICATION_SLOT x", "42704"},
        {"IDENTIFY_SYSTEM; SELECT 1", "42601"},
        {"BASE_BACKUP (LABEL 'x')", "0A000"},
        {"START_REPLICATION 0/1E5 TIMELINE 1", "0A000"},
        {"START_REPLICATION SLOT s LOGICAL 17", "42601"},
        {"START_REPLICATION SLOT s LOGICAL 0/0", "22023"},
        {"START_REPLICATION SLOT s LOGICAL 0/0 (proto_version '1')", "22023"},
        {"START_REPLICATION SLOT s LOGICAL 0/0 (proto_version '5')", "0A000"},
        {"START_REPLICATION SLOT s LOGICAL 0/0 (proto_version '1', binary 'true')", "0A000"},
        {"START_REPLICATION SLOT text LOGICAL 0/0", "0A000"}};
    for (const auto& [command, sqlstate] : cases)
      EXPECT_EQ(client.query(command), format("ERROR:{} Z", sqlstate)) << command;
    client.write('P', MessageWriter().c_string("").c_string("SELECT 1").integer(0, 2));
    EXPECT_EQ(client.ask('S'), "ERROR:08P01 Z");
    EXPECT_EQ(client.start(), "W");
    EXPECT_EQ(client.ask('d', MessageWriter().raw("r").integer(0, 8)), "FATAL:08P01 closed");
  });
}

// PG-WIRE-6
TEST(PostgresReplicationProtocol, AnswersTheCatalogueQueriesOfCdcTools) {
  with_server([](sim::Node& node) {
    WireClient client(node);
    client.query(
        "CREATE SCHEMA s; CREATE TABLE s.u (a int NOT NULL, b text, c numeric);"
        "CREATE UNIQUE INDEX i ON s.u (a); ALTER TABLE s.u REPLICA IDENTITY USING INDEX i");
    const std::pair<std::string_view, std::string_view> cases[] = {
        {"SELECT indexrelid::regclass::text FROM pg_index WHERE indisreplident", "(s.i)"},
        {"SELECT attstorage FROM pg_attribute WHERE attrelid = 's.u'::regclass", "(p) (x) (m)"},
        {"SELECT typinput = 'array_in'::regproc FROM pg_type WHERE oid IN (25, 1009)", "(f) (t)"},
        {"SELECT rolinherit FROM pg_roles WHERE pg_has_role('postgres', oid, 'member')", "(t)"},
        {"SELECT count(*) FROM pg_auth_members", "(0)"},
        {"SELECT CASE WHEN true THEN '0'::xid8 ELSE pg_current_xact_id() END", "(0)"}};
    for (const auto& [sql, rows] : cases)
      EXPECT_EQ(client.query(sql), format("{} C Z", rows)) << sql;

    WireClient open(node);
    open.query("BEGIN; SELECT txid_current()");
    const auto xid = parse_number<int>(open.row.at(0)).value();
    EXPECT_EQ(client.query("SELECT pg_current_snapshot()"), format("({0}:{0}:) C Z", xid));
    client.query("INSERT INTO t VALUES (2)");
    EXPECT_EQ(client.query("SELECT pg_current_snapshot()"),
              format("({0}:{1}:{0}) C Z", xid, xid + 2));
  });
}

}  // namespace
}  // namespace logquake::scenario::postgres_protocol_test
