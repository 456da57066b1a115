#include "models/database/sql/replica_parser.h"

#include <algorithm>
#include <array>
#include <utility>

#include "models/database/sql/statement_parts.h"
#include "sim/base/ascii.h"
#include "sim/base/contains.h"

namespace logquake::database {
namespace {

constexpr auto primary_texts = std::to_array<std::string_view>(
    {"master_host", "master_user", "master_password", "master_log_file"});
constexpr auto primary_numbers = std::to_array<std::string_view>(
    {"master_port", "master_connect_retry", "master_delay", "master_log_pos"});
constexpr auto other_primary_options = std::to_array<std::string_view>(
    {"master_ssl", "master_heartbeat_period", "master_demote_to_slave", "relay_log_",
     "ignore_server_ids", "do_domain_ids", "ignore_domain_ids"});

bool parse_primary_option(TokenStream& in, ReplicaCommand& change) {
  const std::string name = lower_case(in.peek().text);
  if (std::ranges::any_of(other_primary_options, [&](auto each) { return name.starts_with(each); }))
    return in.refuse_next();
  const bool is_text = contains(primary_texts, name);
  if (!is_text && !contains(primary_numbers, name) && name != "master_use_gtid") return in.fail();
  in.take();
  if (!in.expect_symbol("=")) return false;
  if (contains(primary_numbers, name)) return in.expect_unsigned(change.numbers[name]);
  const bool is_fit = is_text ? in.peek().kind == Token::Kind::text
                              : in.peek_word("NO") || in.peek_word("CURRENT_POS") ||
                                    in.peek_word("SLAVE_POS") || in.peek_word("REPLICA_POS");
  if (!is_fit) return in.fail();
  change.texts[name] = in.take().text;
  return true;
}

}  // namespace

bool is_at_replica(TokenStream& in) {
  return in.peek_word("SLAVE") || in.peek_word("REPLICA") || in.peek_word("ALL");
}

bool parse_replica_command(TokenStream& in, Statement& statement, ReplicaCommand::What what) {
  using What = ReplicaCommand::What;
  const bool is_of_all = in.take_word("ALL");
  if (is_of_all && (what == What::status || what == What::reset))
    return in.refuse("several primaries");
  if (!in.take_word(is_of_all ? "SLAVES" : "SLAVE") &&
      !in.expect_word(is_of_all ? "REPLICAS" : "REPLICA"))
    return false;
  if (in.peek().kind == Token::Kind::text) return in.refuse("several primaries");
  if (in.peek_word("UNTIL") || in.peek_word("HOSTS")) return in.refuse_next();
  ReplicaCommand command{.what = what};
  if (what == What::status) return in.expect_word("STATUS") && give(statement, std::move(command));
  if (what == What::reset) {
    if (in.take_word("ALL")) command.what = What::reset_all;
  } else if (!in.at_end()) {
    command.of_reader = command.of_applier = false;
    do {
      const bool is_reader = in.take_word("IO_THREAD");
      if (!is_reader && !in.expect_word("SQL_THREAD")) return false;
      (is_reader ? command.of_reader : command.of_applier) = true;
    } while (in.take_symbol(","));
  }
  return give(statement, std::move(command));
}

bool parse_change_master(TokenStream& in, Statement& statement) {
  if (!in.expect_word("MASTER")) return false;
  if (in.peek().kind == Token::Kind::text) return in.refuse("several primaries");
  if (!in.expect_word("TO")) return false;
  ReplicaCommand change{.what = ReplicaCommand::What::change};
  do {
    if (!parse_primary_option(in, change)) return false;
  } while (in.take_symbol(","));
  return give(statement, std::move(change));
}

}  // namespace logquake::database
