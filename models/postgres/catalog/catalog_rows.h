// What the builders of virtual tables share.
#pragma once

#include <concepts>
#include <initializer_list>

#include "models/postgres/catalog/virtual_tables.h"
#include "models/postgres/storage/backend.h"

namespace logquake::postgres {

/// A value in a virtual table, from its natural C++ type.
struct CatalogCell {
  CatalogCell() = default;  // NULL
  CatalogCell(Value given) : value(std::move(given)) {}
  CatalogCell(const std::string& text) : value(Value::of_text(text)) {}
  CatalogCell(const char* text) : CatalogCell(std::string(text)) {}
  CatalogCell(char letter) : CatalogCell(std::string(1, letter)) {}
  template <std::integral Number>
  CatalogCell(Number number) : value(Value::of_integer(static_cast<std::int64_t>(number))) {}
  Value value;
};
CatalogCell cell_if(bool condition, const CatalogCell& cell);

/// Indexes and constraints have no OIDs in the model: they get one from their table and position.
inline Oid member_oid(const TableDefinition& table, std::size_t position) {
  return 0x4000'0000 + table.oid * 256 + static_cast<Oid>(position);
}

/// The sequence of an identity column is no default.
inline bool has_catalog_default(const ColumnDefinition& column) {
  return !column.default_sql.empty() && column.identity == ColumnDefinition::Identity::none;
}

struct CatalogConstraint {
  std::string name;
  char type;  // as in pg_constraint
  std::vector<std::size_t> columns{};
  const ForeignKeyDefinition* foreign_key = nullptr;
};
std::vector<CatalogConstraint> catalog_constraints(const TableDefinition& table);
std::vector<std::size_t> catalog_positions(const TableDefinition& table,
                                           const std::vector<std::string>& columns);

struct CatalogRows {
  const Catalog& catalog;
  const Login& login;
  std::vector<Row> rows{};

  void add(std::initializer_list<CatalogCell> cells);
  /// Those of the session's database.
  template <class Definition>
  auto all() const {
    return catalog.all<Definition>(login.database);
  }
  /// The system's schemas too.
  std::vector<std::string> schemas() const;
  Oid schema_oid(std::string_view name) const;
};

struct VirtualTableSource {
  std::string_view name;
  /// Separated by blanks, each "column:type". The default type is `name`.
  std::string_view columns;
  void (*build)(CatalogRows& out);
};
std::span<const VirtualTableSource> pg_catalog_sources();
std::span<const VirtualTableSource> information_schema_sources();

}  // namespace logquake::postgres
