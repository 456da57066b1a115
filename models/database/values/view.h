// A view as it is defined.
#pragma once

#include <string>

#include "models/database/values/schema.h"

namespace logquake::database {

struct View {
  TableSchema schema;  // its name, and its columns as they were when it was made
  std::string query;
  std::string default_database;  // of the tables that the query names without one
};

}  // namespace logquake::database
