#include "models/postgres/server/replication_commands.h"

#include <algorithm>

#include "models/postgres/sql/lexer.h"
#include "models/postgres/storage/settings.h"
#include "sim/base/ascii.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::postgres {
namespace {

SqlResult<bool> boolean_option(const std::string& name, const std::string& value) {
  if (is_one_of(lower_case(value), "true on 1")) return true;
  if (is_one_of(lower_case(value), "false off 0")) return false;
  return sql_error("42601", name + " requires a Boolean value");
}

/// Keywords are in upper case, as in PostgreSQL. The first error sticks.
class ReplicationParser {
 public:
  ReplicationParser(std::string_view text, int major_version)
      : text_(text), major_version_(major_version), token_(token_at(text, 0)) {}

  SqlResult<ReplicationCommand> parse() {
    if (take("IDENTIFY_SYSTEM")) {
      command_.kind = Kind::identify_system;
    } else if (take("CREATE_REPLICATION_SLOT")) {
      create();
    } else if (take("DROP_REPLICATION_SLOT")) {
      command_.kind = Kind::drop;
      command_.slot.name = name("a slot's name");
      command_.waits = take("WAIT");
    } else if (take("START_REPLICATION")) {
      start();
    } else if (take("ALTER_REPLICATION_SLOT")) {
      return unsupported("ALTER_REPLICATION_SLOT");
    } else if (is_one_of(token_.text,
                         "BASE_BACKUP READ_REPLICATION_SLOT TIMELINE_HISTORY UPLOAD_MANIFEST")) {
      refuse_physical();
    } else if (take("SHOW") && take("data_directory_mode")) {
      command_.kind = Kind::directory_mode;
    } else {
      return command_;
    }
    take(";");
    if (token_) expected("the end of the command");
    if (error_) return *error_;
    return command_;
  }

 private:
  using Kind = ReplicationCommand::Kind;
  using Options = ReplicationCommand::Options;
  using SnapshotAction = ReplicationCommand::SnapshotAction;

  void fail(SqlError error) {
    if (!error_) error_ = std::move(error);
  }
  void expected(std::string_view what) {
    fail(sql_error("42601", "syntax error", format("Expected {}.", what)));
  }
  void refuse_physical() { fail(unsupported("physical replication for real clients")); }

  SqlToken advance() { return std::exchange(token_, token_at(text_, token_.end())); }
  bool take(std::string_view word) { return token_.text == word && advance(); }
  std::string name(std::string_view what) {
    if (!token_.is_name()) expected(what);
    return advance().value();
  }

  /// SQL's tokens would split it.
  Lsn lsn() {
    const std::string_view rest = text_.substr(token_.offset);
    const auto word = rest.substr(0, rest.find_first_not_of("0123456789ABCDEFabcdef/"));
    const auto parsed = parse_lsn(word);
    if (!parsed) expected("an LSN such as 0/0");
    token_ = token_at(text_, token_.offset + word.size());
    return parsed.value_or(0);
  }

  void add(Options& options, const std::string& option, std::string value) {
    if (!options.emplace(option, std::move(value)).second)
      fail(sql_error("42601", "conflicting or redundant options"));
  }

  /// After the opening parenthesis.
  Options option_list() {
    Options options;
    do {
      const std::string option = name("an option's name");
      const bool has_value = token_.is_name() || token_.kind == SqlToken::Kind::string ||
                             token_.kind == SqlToken::Kind::integer;
      add(options, option, has_value ? advance().value() : "true");
    } while (take(","));
    if (!take(")")) expected("a comma or a closing parenthesis");
    return options;
  }

  /// The syntax before PostgreSQL 15, which later versions still accept.
  Options option_keywords() {
    for (Options options;;) {
      if (take("EXPORT_SNAPSHOT"))
        add(options, "snapshot", "export");
      else if (take("NOEXPORT_SNAPSHOT"))
        add(options, "snapshot", "nothing");
      else if (take("USE_SNAPSHOT"))
        add(options, "snapshot", "use");
      else if (take("TWO_PHASE"))
        add(options, "two_phase", "true");
      else
        return options;
    }
  }

  void create() {
    command_.kind = Kind::create;
    command_.slot.name = name("a slot's name");
    command_.slot.is_indirect = take("TEMPORARY");
    if (take("PHYSICAL")) refuse_physical();
    if (!take("LOGICAL")) expected("LOGICAL");
    command_.slot.plugin = name("an output plugin");
    const Options options = major_version_ >= 15 && take("(") ? option_list() : option_keywords();
    for (const auto& [option, value] : options) set_slot_option(option, value);
  }

  void set_slot_option(const std::string& option, const std::string& value) {
    if (option == "snapshot") {
      if (!is_one_of(value, "export use nothing"))
        fail(sql_error(
            "22023",
            format(R"(unrecognized value for CREATE_REPLICATION_SLOT option "snapshot": "{}")",
                   value)));
      command_.snapshot = value == "export" ? SnapshotAction::exported
                          : value == "use"  ? SnapshotAction::used
                                            : SnapshotAction::dropped;
      return;
    }
    if (option != "failover" && option != "two_phase")
      return fail(sql_error("XX000", "unrecognized option: " + option));
    const auto is_on = boolean_option(option, value);
    if (!is_on) return fail(is_on.error());
    if (option == "failover") command_.slot.failover = *is_on;
    if (option == "two_phase" && *is_on) fail(unsupported("two-phase commit"));
  }

  void start() {
    command_.kind = Kind::start;
    const bool has_slot = take("SLOT");
    if (has_slot) command_.slot.name = name("a slot's name");
    if (!take("LOGICAL")) {
      take("PHYSICAL");
      lsn();
      return refuse_physical();
    }
    if (!has_slot) expected("SLOT and a slot's name");
    command_.from = lsn();
    if (take("(")) command_.plugin_options = option_list();
  }

  std::string_view text_;
  int major_version_;
  SqlToken token_;
  ReplicationCommand command_;
  std::optional<SqlError> error_;
};

SqlResult<int> pgoutput_version(const ReplicationCommand::Options& options, int major_version) {
  const auto given = options.find("proto_version");
  if (given == options.end()) return sql_error("22023", "option \"proto_version\" missing");
  const auto version = parse_number<int>(given->second);
  if (!version) return sql_error("22023", "invalid proto_version");
  const int highest = std::clamp(major_version - 12, 1, 4);
  if (*version < 1 || *version > highest)
    return sql_error(
        "0A000", format("client sent proto_version={} but server only supports protocol {}",
                        *version, *version < 1 ? "1 or higher" : format("{} or lower", highest)));
  return *version;
}

}  // namespace

SqlResult<ReplicationCommand> parse_replication_command(std::string_view text, int major_version) {
  return ReplicationParser(text, major_version).parse();
}

// Versions 2 to 4 only add messages for prepared transactions, and for large ones that a server
// chooses to send before their commit. This server has neither.
SqlResult<StartReplication> pgoutput_request(const ReplicationCommand& start, int major_version) {
  const auto version = pgoutput_version(start.plugin_options, major_version);
  if (!version) return version.error();
  StartReplication request{.slot = start.slot.name, .from = start.from, .messages = false};
  for (const auto& [option, value] : start.plugin_options) {
    if (option == "publication_names") {
      request.publications = parse_name_list(value);
    } else if (option == "origin" && major_version >= 16) {
      if (!is_one_of(lower_case(value), "any none"))
        return sql_error("22023", format("unrecognized origin value: \"{}\"", value));
    } else if (is_one_of(option, "binary messages streaming two_phase") && major_version >= 14) {
      const auto is_on =
          boolean_option(option, option == "streaming" && value == "parallel" ? "on" : value);
      if (!is_on) return is_on.error();
      if (!*is_on) continue;
      if (option == "messages")
        request.messages = true;
      else if (option != "streaming")
        return unsupported(format("pgoutput's option {}", option));
      else if (*version < 2)
        return sql_error("22023",
                         "requested proto_version=1 does not support streaming, need 2 or higher");
    } else if (option != "proto_version") {
      return sql_error("XX000", "unrecognized pgoutput option: " + option);
    }
  }
  return request;
}

}  // namespace logquake::postgres
