#include "models/database/sql/account_parser.h"

#include <algorithm>
#include <array>

#include "models/database/sql/statement_parts.h"

namespace logquake::database {
namespace {

// The first word of each privilege. Source: MariaDB, GRANT.
constexpr std::array<std::string_view, 27> privileges{
    "ALL",    "ALTER",   "BINLOG",    "CONNECTION", "CREATE", "DELETE",     "DROP",
    "EVENT",  "EXECUTE", "FEDERATED", "FILE",       "GRANT",  "INDEX",      "INSERT",
    "LOCK",   "PROCESS", "READ",      "READ_ONLY",  "RELOAD", "REFERENCES", "REPLICATION",
    "SELECT", "SET",     "SHOW",      "SHUTDOWN",   "SUPER",  "UPDATE"};

bool is_privilege(const Token& token) {
  return std::any_of(privileges.begin(), privileges.end(),
                     [&token](std::string_view word) { return token.is_word(word); }) ||
         token.is_word("TRIGGER") || token.is_word("USAGE") || token.is_word("SLAVE") ||
         token.is_word("REPLICA");
}

bool parse_account(TokenStream& in, Account& account) {
  if (in.peek_word("CURRENT_USER")) return in.refuse("CURRENT_USER as an account");
  if (in.peek().kind == Token::Kind::text) {
    account.name = in.take().text;
  } else if (!in.expect_name(account.name)) {
    return false;
  }
  if (in.peek().kind == Token::Kind::variable && !in.peek().text.starts_with("@@")) {
    account.host = in.take().text.substr(1);  // root@localhost
    return true;
  }
  if (!in.take_symbol("@")) return true;
  if (in.peek().kind != Token::Kind::text && in.peek().kind != Token::Kind::name) return in.fail();
  account.host = in.take().text;
  return true;
}

bool parse_password(TokenStream& in, Account& account) {
  if (!in.take_word("IDENTIFIED")) return true;
  if (in.take_word("BY")) {
    if (in.peek_word("PASSWORD")) return in.refuse("passwords given by their hash");
    if (in.peek().kind != Token::Kind::text) return in.fail();
    account.password = in.take().text;
    return true;
  }
  if (!in.take_word("VIA") && !in.expect_word("WITH")) return false;
  std::string plugin;
  if (in.peek().kind == Token::Kind::text) {
    plugin = in.take().text;
  } else if (!in.expect_name(plugin)) {
    return false;
  }
  if (!same_name(plugin, "mysql_native_password")) return in.refuse("authentication by " + plugin);
  if (in.at_end()) {
    account.password.emplace();
    return true;
  }
  if (!in.take_word("USING") && !in.expect_word("AS")) return false;
  if (!in.take_word("PASSWORD")) return in.refuse("passwords given by their hash");
  if (!in.expect_symbol("(") || in.peek().kind != Token::Kind::text) return in.fail();
  account.password = in.take().text;
  return in.expect_symbol(")");
}

bool parse_accounts(TokenStream& in, std::vector<Account>& list, bool with_password) {
  do {
    Account next;
    if (!parse_account(in, next) || (with_password && !parse_password(in, next))) return false;
    list.push_back(std::move(next));
  } while (in.take_symbol(","));
  return true;
}

bool parse_account_options(TokenStream& in) {
  if (in.take_word("REQUIRE")) {
    if (!in.take_word("NONE")) return in.refuse("users who need TLS");
  }
  if (in.take_word("WITH")) {
    do {
      if (in.take_word("GRANT")) {
        if (!in.expect_word("OPTION")) return false;
      } else {
        return in.refuse("limits of a user");
      }
    } while (!in.at_end());
  }
  if (in.peek_word("PASSWORD") || in.peek_word("ACCOUNT"))
    return in.refuse("PASSWORD EXPIRE and ACCOUNT LOCK");
  return true;
}

}  // namespace

bool parse_create_user(TokenStream& in, Statement& statement, bool or_replace) {
  CreateUser create{.or_replace = or_replace};
  return parse_if_exists(in, create.if_not_exists, true) &&
         parse_accounts(in, create.accounts, true) && parse_account_options(in) &&
         give(statement, std::move(create));
}

bool parse_alter_user(TokenStream& in, Statement& statement) {
  AlterUser alter;
  return parse_if_exists(in, alter.if_exists, false) && parse_accounts(in, alter.accounts, true) &&
         parse_account_options(in) && give(statement, std::move(alter));
}

bool parse_drop_user(TokenStream& in, Statement& statement) {
  DropUser drop;
  return parse_if_exists(in, drop.if_exists, false) && parse_accounts(in, drop.accounts, false) &&
         give(statement, std::move(drop));
}

bool parse_set_password(TokenStream& in, Statement& statement) {
  AlterUser alter{.sets_password = true};
  if (!in.take_word("FOR")) return in.refuse("SET PASSWORD of the user who asks");
  if (!parse_accounts(in, alter.accounts, false) || !in.expect_symbol("=")) return false;
  if (!in.take_word("PASSWORD")) return in.refuse("passwords given by their hash");
  if (!in.expect_symbol("(") || in.peek().kind != Token::Kind::text) return in.fail();
  alter.accounts.front().password = in.take().text;
  return in.expect_symbol(")") && give(statement, std::move(alter));
}

bool parse_grant(TokenStream& in, Statement& statement) {
  // Which privileges is read and forgotten: everybody who may log in has them all.
  do {
    if (!is_privilege(in.peek())) {
      if (in.peek_word("PROXY")) return in.refuse("GRANT PROXY");
      std::string role;
      if (in.peek().kind == Token::Kind::text) return in.refuse("roles");
      if (!in.expect_name(role)) return false;
      return in.peek_word("TO") ? in.refuse("roles") : in.fail();
    }
    while (in.peek().kind == Token::Kind::word && !in.peek_word("ON")) in.take();
    if (in.peek().is_symbol("(")) return in.refuse("privileges for single columns");
  } while (in.take_symbol(","));
  if (!in.expect_word("ON")) return false;
  if (in.peek_word("PROCEDURE") || in.peek_word("FUNCTION"))
    return in.refuse("privileges on routines");
  in.take_word("TABLE");
  if (!in.take_symbol("*")) {
    std::string name;
    if (!in.expect_name(name)) return false;
  }
  if (in.take_symbol(".") && !in.take_symbol("*")) {
    std::string name;
    if (!in.expect_name(name)) return false;
  }
  Grant grant;
  return in.expect_word("TO") && parse_accounts(in, grant.accounts, true) &&
         parse_account_options(in) && give(statement, std::move(grant));
}

}  // namespace logquake::database
