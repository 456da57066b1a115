#include "models/database/definitions/account_statements.h"

#include <algorithm>

#include "sim/base/format.h"

namespace logquake::database {
namespace {

std::string quoted(const Account& account) {
  return format("'{}'@'{}'", account.name, account.host);
}
SqlError failed(std::string_view action, const std::string& accounts) {
  return SqlError::of(SqlErrorCode::cannot_do_to_user,
                      format("Operation {} USER failed for {}", action, accounts));
}
bool exists(const Engine& engine, const Account& account) {
  if (engine.accounts().contains({account.name, account.host})) return true;
  // A server begins with root@localhost.
  return account.name == "root" && account.host == "localhost";
}

}  // namespace

SqlStatus change_accounts(StatementContext& session, const CreateUser& create) {
  std::string taken;
  for (const Account& account : create.accounts) {
    if (!exists(session.engine, account) || create.or_replace) continue;
    if (!create.if_not_exists) taken += (taken.empty() ? "" : ",") + quoted(account);
  }
  if (!taken.empty()) return failed("CREATE", taken);
  for (const Account& account : create.accounts) {
    if (exists(session.engine, account) && create.if_not_exists) {
      session.warn("Note", SqlErrorCode{1973},
                   format("Can't create user {}; it already exists", quoted(account)));
      continue;
    }
    session.engine.set_account(account);
  }
  return {};
}

SqlStatus change_accounts(StatementContext& session, const AlterUser& alter) {
  for (const Account& account : alter.accounts) {
    if (!exists(session.engine, account)) {
      if (alter.sets_password) {
        return SqlError::of(SqlErrorCode::no_such_user,
                            "Can't find any matching row in the user table");
      }
      if (!alter.if_exists) return failed("ALTER", quoted(account));
      session.note(failed("ALTER", quoted(account)));
      continue;
    }
    if (account.password) session.engine.set_account(account);
  }
  return {};
}

SqlStatus change_accounts(StatementContext& session, const DropUser& drop) {
  std::string missing;
  for (const Account& account : drop.accounts) {
    if (exists(session.engine, account)) {
      session.engine.drop_account(account);
    } else if (drop.if_exists) {
      session.warn("Note", SqlErrorCode{1974},
                   format("Can't drop user {}; it doesn't exist", quoted(account)));
    } else {
      missing += (missing.empty() ? "" : ",") + quoted(account);
    }
  }
  if (!missing.empty()) return failed("DROP", missing);
  return {};
}

SqlStatus change_accounts(StatementContext& session, const Grant& grant) {
  for (const Account& account : grant.accounts) {
    const auto& configured = session.engine.settings().users;
    const bool known =
        exists(session.engine, account) ||
        std::find(configured.begin(), configured.end(), account.name) != configured.end();
    if (account.password) {
      session.engine.set_account(account);
    } else if (!known) {
      return SqlError::of(SqlErrorCode::no_such_user,
                          "Can't find any matching row in the user table");
    }
  }
  return {};
}

}  // namespace logquake::database
