#include "models/postgres/wire/pgoutput_format.h"

#include "models/postgres/wire/protocol.h"
#include "sim/base/contains.h"

namespace logquake::postgres {
namespace {

constexpr std::uint32_t first_type_not_built_in = 10'000;

std::int64_t microseconds_since_2000(WallTime time) {
  return std::chrono::floor<std::chrono::microseconds>(time - WallTime(946'684'800s)).count();
}

MessageWriter xlog_data(Lsn lsn, WallTime now) {
  MessageWriter out;
  out.raw("w").integer(lsn, 8).integer(lsn, 8).integer(microseconds_since_2000(now), 8);
  return out;
}

void write_pgoutput_tuple(const TextRow& row, const std::vector<std::size_t>& unchanged,
                          MessageWriter& out) {
  out.integer(std::ssize(row), 2);
  for (std::size_t i = 0; i < row.size(); ++i) {
    if (const auto& cell = row[i])
      out.raw("t").field(*cell);
    else
      out.raw(contains(unchanged, i) ? "u" : "n");
  }
}

void write_pgoutput_change(std::string_view type, const StreamMessage& message,
                           MessageWriter& out) {
  const bool is_delete = message.kind == StreamMessage::Kind::erase;
  out.raw(type).integer(message.relation->oid, 4);
  if (is_delete || !message.old_row.empty())
    write_pgoutput_tuple(message.old_row, {},
                         out.raw(message.relation->replica_identity == 'f' ? "O" : "K"));
  if (!is_delete) write_pgoutput_tuple(message.new_row, message.unchanged, out.raw("N"));
}

void write_pgoutput_relation(const Relation& relation, MessageWriter& out) {
  out.raw("R").integer(relation.oid, 4).c_string(relation.schema).c_string(relation.name);
  out.integer(relation.replica_identity, 1).integer(std::ssize(relation.columns), 2);
  for (const RelationColumn& column : relation.columns) {
    out.integer(column.is_key, 1).c_string(column.name);
    out.integer(column.type_oid, 4).integer(column.typmod, 4);
  }
}

void send_pgoutput_types(const Relation& relation, WallTime now, const TypeSchemas& schema_of,
                         Bytes& out) {
  for (const RelationColumn& column : relation.columns) {
    if (column.type_oid < first_type_not_built_in) continue;
    MessageWriter type = xlog_data(0, now);
    type.raw("Y").integer(column.type_oid, 4).c_string(schema_of(column.type_oid));
    type.c_string(column.type_name).send('d', out);
  }
}

}  // namespace

void send_stream_message(const StreamMessage& message, WallTime now, const TypeSchemas& schema_of,
                         Bytes& out) {
  using Kind = StreamMessage::Kind;
  MessageWriter data = xlog_data(message.lsn, now);
  switch (message.kind) {
    case Kind::begin:
      data.raw("B").integer(message.commit_lsn, 8);
      data.integer(microseconds_since_2000(message.commit_time), 8).integer(message.xid, 4);
      break;
    case Kind::relation:
      send_pgoutput_types(*message.relation, now, schema_of, out);
      write_pgoutput_relation(*message.relation, data);
      break;
    case Kind::insert:
      write_pgoutput_change("I", message, data);
      break;
    case Kind::update:
      write_pgoutput_change("U", message, data);
      break;
    case Kind::erase:
      write_pgoutput_change("D", message, data);
      break;
    case Kind::truncate:
      data.raw("T").integer(std::ssize(message.truncated), 4).integer(message.truncate_options, 1);
      for (const std::uint32_t oid : message.truncated) data.integer(oid, 4);
      break;
    case Kind::message:
      data.raw("M").integer(message.xid != 0, 1).integer(message.lsn, 8);
      data.c_string(message.prefix).field(message.content);
      break;
    case Kind::commit:
      data.raw("C").integer(0, 1).integer(message.commit_lsn, 8).integer(message.lsn, 8);
      data.integer(microseconds_since_2000(message.commit_time), 8);
      break;
    case Kind::keepalive:
      data = MessageWriter();
      data.raw("k").integer(message.lsn, 8).integer(microseconds_since_2000(now), 8);
      data.integer(message.wants_reply, 1);
      break;
  }
  data.send('d', out);
}

}  // namespace logquake::postgres
