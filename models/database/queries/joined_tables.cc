#include "models/database/queries/joined_tables.h"

#include <algorithm>
#include <utility>

#include "models/database/queries/derived_table.h"
#include "models/database/queries/information_schema.h"
#include "models/database/rows/row_reader.h"
#include "sim/base/format.h"

namespace logquake::database {
namespace {

using Join = FromItem::Join;

// Chosen: rows are joined in memory, and nobody waits for more in a simulation.
constexpr std::size_t most_joined_rows = 1'000'000;
constexpr std::size_t most_pairs = 20'000'000;

std::vector<ResultColumn> columns_of_table(const TableSchema& schema) {
  std::vector<ResultColumn> columns;
  const Index* primary = schema.primary_key();
  for (const Column& column : schema.columns) {
    columns.push_back({.label = column.name,
                       .name = column.name,
                       .table = schema.name,
                       .database = schema.database,
                       .type = column.type,
                       .is_nullable = column.is_nullable,
                       .is_auto_increment = column.is_auto_increment,
                       .is_primary_key = primary != nullptr &&
                                         std::ranges::count(primary->columns, columns.size()) > 0});
  }
  return columns;
}

/// Whether values of the two are equal just where neither is sorted before the other.
bool sort_alike(const ColumnType& one, const ColumnType& other) {
  return (is_integer(one.kind) && is_integer(other.kind)) ||
         (is_text(one.kind) && is_text(other.kind));
}

}  // namespace

JoinedTables::JoinedTables(StatementContext& session, const BindScope& outer, bool tells_keys)
    : session_(session), outer_(outer), tells_keys_(tells_keys) {
  if (outer.schema == nullptr) return;
  schema_.columns = outer.schema->columns;
  columns_ = columns_of_table(*outer.schema);
  outer_width_ = columns_.size();
  const ColumnOwner one_table = outer.alias.empty()
                                    ? ColumnOwner{outer.schema->name, outer.schema->database}
                                    : ColumnOwner{std::string(outer.alias)};
  owners_ = outer.owners != nullptr ? *outer.owners : std::vector(outer_width_, one_table);
  level_ = owners_.empty() ? 0 : owners_.back().level + 1;
}

JoinedTables::~JoinedTables() = default;

// ---- names ----

SqlResult<std::vector<ResultColumn>> JoinedTables::open(FromItem& item, Source& source) {
  const std::string& name = item.table.table;
  const std::string& database =
      item.table.database.empty() ? session_.view.database : item.table.database;
  source.owner = {item.alias.empty() ? name : item.alias, item.alias.empty() ? database : "",
                  level_};
  const View* view = item.parts.empty() ? session_.engine.find_view(database, name) : nullptr;
  if (view != nullptr || !item.parts.empty()) {
    // The parts of a UNION see what it sees; a query behind FROM sees nothing around it.
    BindScope seen = item.alias.empty() ? outer_ : session_.scope(nullptr);
    std::size_t first_of_parts = SIZE_MAX;
    seen.first_used = &first_of_parts;
    auto derived = view != nullptr ? DerivedTable::of(session_, *view)
                                   : DerivedTable::of(session_, item.parts, seen);
    if (!derived) return derived.error();
    source.derived = std::move(*derived);
    if (source.derived->is_correlated()) first_used_ = std::min(first_used_, first_of_parts);
    return source.derived->columns();
  }
  if (same_name(database, "information_schema")) {
    auto table = same_name(name, "USER_VARIABLES") ? user_variables_table(session_.user_variables)
                                                   : information_table(session_.engine, name);
    if (!table) return table.error();
    source.rows = std::move(table->rows);
    return std::move(table->columns);
  }
  const auto table = session_.open_table(item.table);
  if (!table) return table.error();
  source.table = *table;
  return columns_of_table(source.table->schema());
}

SqlStatus JoinedTables::join(FromItem item) {
  Source source;
  auto columns = open(item, source);
  if (!columns) return columns.error();
  for (const Source& other : sources_) {
    if (other.owner.table != source.owner.table) continue;
    if (other.owner.database != source.owner.database && !other.owner.database.empty() &&
        !source.owner.database.empty())
      continue;
    return SqlError::of(SqlErrorCode::table_not_unique,
                        format("Not unique table/alias: '{}'", source.owner.table));
  }
  source.first = columns_.size();
  for (std::size_t at = outer_width_; item.join == Join::right && at < source.first; ++at)
    columns_[at].is_nullable = schema_.columns[at].is_nullable = true;
  if (tells_keys_ && source.table != nullptr)
    columns->push_back({.type = {.kind = TypeKind::varbinary}});
  for (ResultColumn& column : *columns) {
    const auto is_namesake = [&column](const ResultColumn& other) {
      return same_name(other.label, column.label);
    };
    if (!item.alias.empty() && source.derived &&
        std::any_of(columns_.begin() + static_cast<std::ptrdiff_t>(source.first), columns_.end(),
                    is_namesake))
      return SqlError::of(SqlErrorCode::duplicate_column_name,
                          format("Duplicate column name '{}'", column.label));
    column.table_alias = source.owner.table;
    column.is_nullable = column.is_nullable || item.join == Join::left;
    Column& named =
        schema_.columns.emplace_back(Column{column.label, column.type, column.is_nullable});
    if (source.table != nullptr && !column.name.empty()) {
      const TableSchema& stored = source.table->schema();
      const std::string& own = stored.columns[columns_.size() - source.first].collation;
      named.collation = own.empty() ? stored.collation : own;
    }
    starred_.push_back(columns_.size());
    owners_.push_back(source.owner);
    columns_.push_back(std::move(column));
  }
  source.end = columns_.size();
  source.join = item.join;
  source.on = std::move(item.on);
  if (auto status = bind(source.on, names(), "ON"); !status.ok()) return status;
  if (auto status = merge_common(item, source); !status.ok()) return status;
  sources_.push_back(std::move(source));
  return {};
}

/// USING and NATURAL: two columns of one name are equal, and count as one, which `*` has first.
SqlStatus JoinedTables::merge_common(const FromItem& item, Source& source) {
  if (!item.is_natural && item.common.empty()) return {};
  const auto own = starred_.end() - static_cast<std::ptrdiff_t>(source.end - source.first);
  std::vector<std::size_t> leading(starred_.begin(), own);
  std::vector<std::size_t> following(own, starred_.end());
  if (item.join == Join::right) std::swap(leading, following);
  const auto called = [this](const std::string& name) {
    return [this, &name](std::size_t place) {
      return !name.empty() && same_name(columns_[place].label, name);
    };
  };
  for (const std::string& name : item.common) {
    if (std::ranges::none_of(leading, called(name)) ||
        std::ranges::none_of(following, called(name)))
      return SqlError::of(SqlErrorCode::unknown_column,
                          format("Unknown column '{}' in 'FROM'", name));
  }
  starred_.clear();
  std::erase_if(leading, [&](std::size_t place) {
    const std::string& name = columns_[place].label;
    const auto twin = std::ranges::find_if(following, called(name));
    const auto is_it = [&name](const std::string& each) { return same_name(each, name); };
    if (twin == following.end() || (!item.is_natural && std::ranges::none_of(item.common, is_it)))
      return false;
    add_conjunct(source.on,
                 {.nodes = {{.op = Op::column, .index = place},
                            {.op = Op::column, .index = *twin},
                            {.op = Op::equal,
                             .arity = 2,
                             .is_case_sensitive = columns_[place].type.is_case_sensitive ||
                                                  columns_[*twin].type.is_case_sensitive}}});
    owners_[*twin].needs_qualifier = true;
    following.erase(twin);
    starred_.push_back(place);
    return true;
  });
  starred_.insert(starred_.end(), leading.begin(), leading.end());
  starred_.insert(starred_.end(), following.begin(), following.end());
  return {};
}

SqlResult<std::vector<std::size_t>> JoinedTables::columns_of(const std::string& qualifier) const {
  if (sources_.empty()) return SqlError::of(SqlErrorCode{1096}, "No tables used");
  if (qualifier.empty()) return starred_;
  std::vector<std::size_t> places;
  for (std::size_t at = outer_width_; at < owners_.size(); ++at) {
    if (owners_[at].is_named(qualifier)) places.push_back(at);
  }
  if (!places.empty()) return places;
  const bool has_database = qualifier.find('.') != std::string::npos;
  return SqlError::of(
      SqlErrorCode::unknown_table,
      format("Unknown table '{}{}'", has_database ? "" : session_.view.database + ".", qualifier));
}

bool JoinedTables::is_derived(std::size_t place) const {
  return std::ranges::any_of(sources_, [place](const Source& each) {
    return each.derived && each.first <= place && place < each.end;
  });
}

std::vector<JoinedTables::Member> JoinedTables::members() const {
  return {sources_.begin(), sources_.end()};
}

SqlStatus JoinedTables::keep_where(Expression where) {
  if (auto status = bind(where, names(), "WHERE"); !status.ok()) return status;
  for (Expression& condition : conjuncts_of(where)) place(std::move(condition));
  return {};
}

/// A condition is asked as early as it can be: of a stored table's own rows it also says which are locked.
void JoinedTables::place(Expression condition) {
  std::size_t least = SIZE_MAX;
  std::size_t most = 0;
  bool needs_all = sources_.empty() || std::ranges::count(sources_, Join::right, &Source::join) > 0;
  for (const ExpressionNode& node : condition.nodes) {
    needs_all = needs_all || (node.subquery && node.subquery->is_correlated);
    if (node.op != Op::column) continue;
    least = std::min(least, node.index);
    most = std::max(most, node.index);
  }
  if (needs_all) return add_conjunct(last_, condition);
  Source& source =
      *std::ranges::find_if(sources_, [most](const Source& each) { return most < each.end; });
  if (least < source.first || source.table == nullptr || source.join != Join::inner)
    return add_conjunct(source.join == Join::inner ? source.on : source.after, condition);
  for (ExpressionNode& node : condition.nodes) {
    if (node.op == Op::column) node.index -= source.first;
  }
  add_conjunct(source.own, condition);
}

// ---- rows ----

SqlStatus JoinedTables::load(SelectLock lock, std::optional<std::uint64_t> wanted) {
  for (Source& source : sources_) {
    const bool is_all = sources_.size() == 1 && source.on.empty() && last_.empty();
    if (auto status = read(source, lock, is_all ? wanted : std::nullopt); !status.ok())
      return status;
    make_index(source);
  }
  return {};
}

SqlStatus JoinedTables::read(Source& source, SelectLock lock, std::optional<std::uint64_t> wanted) {
  if (source.derived) {
    if (auto status = source.derived->load(); !status.ok() || source.derived->is_correlated())
      return status;
    auto rows = source.derived->rows(nullptr);
    if (!rows) return rows.error();
    source.rows = std::move(*rows);
  }
  if (source.table == nullptr) return {};
  const Isolation isolation = session_.transaction.current().isolation;
  const bool is_serializable =
      isolation == Isolation::serializable && !session_.transaction.ends_with_statement();
  const bool feeds_a_change = session_.is_changing && isolation >= Isolation::repeatable_read;
  if (lock == SelectLock::none && (is_serializable || feeds_a_change)) lock = SelectLock::share;
  RowFilter filter{
      .where = std::move(source.own), .limit = wanted, .skips_locked = polling_.skips_locked};
  if (wanted && source.first == 0) {
    filter.order_by = polling_.order_by;
  } else if (!polling_.order_by.empty()) {
    filter.limit.reset();
  }
  RowReader reader(session_, *source.table, filter);
  auto rows =
      lock == SelectLock::none
          ? reader.read()
          : reader.read_locked(lock == SelectLock::update ? LockMode::exclusive : LockMode::shared);
  if (!rows) return rows.error();
  source.rows.reserve(rows->size());
  for (FoundRow& row : *rows) {
    if (auto status = session_.budget.hold(row.shown); !status.ok()) return status;
    if (tells_keys_) row.shown.emplace_back(Binary{std::move(row.key)});
    source.rows.push_back(std::move(row.shown));
  }
  return {};
}

void JoinedTables::make_index(Source& source) const {
  if (source.derived && source.derived->is_correlated()) return;
  for (const Expression& condition : conjuncts_of(source.on)) {
    const auto& nodes = condition.nodes;
    if (nodes.size() != 3 || nodes[0].op != Op::column || nodes[1].op != Op::column ||
        nodes[2].op != Op::equal)
      continue;
    const auto [earlier, own] = std::minmax(nodes[0].index, nodes[1].index);
    if (earlier >= source.first || own < source.first ||
        !sort_alike(columns_[earlier].type, columns_[own].type))
      continue;
    source.partner = earlier;
    for (std::size_t at = 0; at < source.rows.size(); ++at)
      source.index.emplace(Row{source.rows[at][own - source.first]}, at);
    return;
  }
}

Row JoinedTables::empty_row(const Row* outer) const {
  Row row = outer == nullptr ? Row() : *outer;
  row.resize(outer_width_);
  row.resize(columns_.size());
  return row;
}

SqlResult<bool> JoinedTables::holds(const Expression& condition, const Row& row) const {
  if (condition.empty()) return true;
  const auto value = evaluate(condition, session_.evaluation(&row));
  if (!value) return value.error();
  return truth_of(*value).value_or(false);
}

SqlResult<std::vector<Row>> JoinedTables::joined(const std::vector<Row>& before,
                                                 const Source& source, const Row* outer) const {
  std::vector<Row> rows;
  std::vector<bool> is_taken(source.rows.size());
  std::vector<std::size_t> candidates;
  for (std::size_t at = 0; !source.partner && at < source.rows.size(); ++at)
    candidates.push_back(at);
  if (before.size() * candidates.size() > most_pairs)
    return not_modelled(format("joins that try more than {} pairs of rows", most_pairs));
  for (Row row : before) {
    if (source.partner) {
      candidates.clear();
      const auto [first, end] = source.index.equal_range({row[*source.partner]});
      for (auto entry = first; entry != end; ++entry) candidates.push_back(entry->second);
    }
    const std::size_t so_far = rows.size();
    row.resize(source.end);
    const Row alone = row;
    for (const std::size_t at : candidates) {
      std::ranges::copy(source.rows[at], row.begin() + static_cast<std::ptrdiff_t>(source.first));
      std::uint64_t copied = 0;
      for (const Value& value : source.rows[at]) copied += 16 + text_size(value);
      if (auto status = session_.budget.spend(copied / 64); !status.ok()) return status.error();
      const auto belongs = holds(source.on, row);
      if (!belongs) return belongs.error();
      if (!*belongs) continue;
      if (auto status = session_.budget.hold(row); !status.ok()) return status.error();
      is_taken[at] = true;
      rows.push_back(row);
    }
    if (rows.size() == so_far && source.join == Join::left) rows.push_back(alone);
    if (rows.size() > most_joined_rows)
      return not_modelled(format("joins of more than {} rows", most_joined_rows));
  }
  for (std::size_t at = 0; source.join == Join::right && at < source.rows.size(); ++at) {
    if (is_taken[at]) continue;
    Row& row = rows.emplace_back(empty_row(outer));
    row.resize(source.first);
    row.insert(row.end(), source.rows[at].begin(), source.rows[at].end());
  }
  return rows;
}

SqlResult<std::vector<Row>> JoinedTables::rows(const Row* outer) {
  std::vector<Row> rows{empty_row(outer)};
  const auto keep = [&](const Expression& condition) -> SqlStatus {
    if (condition.empty()) return {};
    for (Row& row : std::exchange(rows, {})) {
      const auto is_kept = holds(condition, row);
      if (!is_kept) return is_kept.error();
      if (*is_kept) rows.push_back(std::move(row));
    }
    return {};
  };
  for (Source& source : sources_) {
    if (source.derived && source.derived->is_correlated()) {
      auto own = source.derived->rows(outer);
      if (!own) return own;
      source.rows = std::move(*own);
    }
    auto more = source.first == 0 && source.on.empty() ? std::move(source.rows)
                                                       : joined(rows, source, outer);
    if (!more) return more;
    rows = std::move(*more);
    if (auto status = keep(source.after); !status.ok()) return status.error();
  }
  if (auto status = keep(last_); !status.ok()) return status.error();
  return rows;
}

}  // namespace logquake::database
