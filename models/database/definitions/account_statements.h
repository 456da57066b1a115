// CREATE, ALTER and DROP USER, and GRANT. Who may log in may do everything.
#pragma once

#include "models/database/rows/statement_context.h"
#include "models/database/sql/statement.h"

namespace logquake::database {

/// Errors: 1396, 1133.
SqlStatus change_accounts(StatementContext& session, const CreateUser& create);
SqlStatus change_accounts(StatementContext& session, const AlterUser& alter);
SqlStatus change_accounts(StatementContext& session, const DropUser& drop);
SqlStatus change_accounts(StatementContext& session, const Grant& grant);

}  // namespace logquake::database
