#include "scenarios/database/ledger/table_cards.h"

#include <algorithm>
#include <ranges>
#include <tuple>

#include "models/postgres/facts.h"
#include "sim/base/text.h"

namespace logquake::scenario::ledger {
namespace {

/// Sorts numbers by their values.
auto key_order(const std::string& key) {
  return std::pair<std::size_t, std::string_view>(key.size(), key);
}

}  // namespace

std::string row_line(const database::RowImage& row) {
  std::vector<std::string> values;
  for (const auto& [column, value] : row)
    values.push_back(picture::value_excerpt(value.value_or("NULL")));
  return picture::excerpt(joined(values, " · "), 120);
}

void TableCards::on_event(const sim::TraceEvent& event) {
  const auto add = [&](const auto& fact, Phrase kind) {
    auto& changes = changes_[{databases_.find(event.node_name), fact.table}];
    changes.push_back({fact.commit.value(), std::move(kind), fact.key, fact.row, event.at});
    if (changes.size() > picture::most_items) changes.pop_front();
  };
  if (const auto* inserted = event.as<database::RowInserted>()) {
    add(*inserted, std::string("insert"));
  } else if (const auto* updated = event.as<database::RowUpdated>()) {
    add(*updated, std::string("update"));
  } else if (const auto* deleted = event.as<database::RowDeleted>()) {
    add(*deleted, std::string("delete"));
  } else if (const auto* recovered = event.as<database::Recovered>()) {
    const auto* server = databases_.find(event.node_name);
    for (auto& [table, changes] : changes_) {
      if (table.first != server || node_of(*server) != event.node_name) continue;
      std::erase_if(changes, [recovered](const Change& each) {
        return each.commit > recovered->last_commit.value();
      });
    }
  } else {
    on_postgres_event(event);
  }
}

void TableCards::on_postgres_event(const sim::TraceEvent& event) {
  const auto server = [&]() -> Postgres& { return postgres_[std::string(event.node_name)]; };
  const auto place = [](postgres::Lsn lsn) { return static_cast<std::int64_t>(lsn); };
  if (const auto* started = event.as<postgres::Started>()) {
    server().is_standby = started->standby;
    server().is_full = false;
    server().wal_end = place(started->wal_end);
  } else if (event.as<postgres::Promoted>() != nullptr) {
    server().is_standby = false;
    promoted_[databases_.find(event.node_name)] = event.node_name;
  } else if (const auto* flushed = event.as<postgres::WalFlushed>()) {
    server().wal_end = place(flushed->lsn);
  } else if (const auto* created = event.as<postgres::SlotCreated>()) {
    server().slots[created->slot] = {place(created->restart)};
  } else if (const auto* restored = event.as<postgres::SlotRestored>()) {
    server().slots[restored->slot] = {place(restored->restart), restored->lost};
  } else if (const auto* moved = event.as<postgres::SlotMoved>()) {
    server().slots[moved->slot].restart = place(moved->restart);
  } else if (const auto* lost = event.as<postgres::SlotLost>()) {
    server().slots[lost->slot].is_lost = true;
  } else if (const auto* dropped = event.as<postgres::SlotDropped>()) {
    server().slots.erase(dropped->slot);
  } else if (event.as<postgres::DiskFull>() != nullptr) {
    server().is_full = true;
  }
}

void TableCards::draw_servers(picture::Picture& picture) const {
  for (const auto& [node, server] : postgres_) {
    const auto* cluster = databases_.find(node);
    if (cluster == nullptr) continue;
    const bool is_primary = node_of(*cluster) == node;
    if (postgres_.size() > 1 && (is_primary || server.is_standby))
      picture::add_role(picture, node, is_primary ? Phrase("primary") : Phrase("standby"));
    const bool had_slots = promoted_.contains(cluster) && is_primary;
    if (server.slots.empty() && !server.is_full && !had_slots) continue;
    picture::Card card{.kind = "slots", .title = Phrase("Replication slots"), .node = node};
    if (server.is_full) card.error = Phrase("the disk is full");
    if (server.slots.empty()) card.note = Phrase("no slots");
    for (const auto& [name, slot] : server.slots) {
      const auto megabytes =
          slot.restart == 0 ? 0 : std::max<std::int64_t>(0, server.wal_end - slot.restart) >> 20;
      card.items.push_back(
          {{},
           name,
           slot.is_lost ? Phrase("invalidated") : Phrase("keeps {} MB of WAL", megabytes),
           slot.is_lost ? picture::Tone::wrong : picture::Tone::plain});
    }
    picture.cards["slots " + node] = std::move(card);
  }
}

std::string TableCards::node_of(const Server& server) const {
  const auto promoted = promoted_.find(&server);
  return promoted == promoted_.end() ? server.name() : promoted->second;
}

const std::deque<TableCards::Change>& TableCards::changes_of(const Server& server,
                                                             const std::string& table) const {
  const auto found = changes_.find({&server, table});
  return found == changes_.end() ? no_changes_ : found->second;
}

picture::Card TableCards::table_card(picture::Picture& picture, const Server& server,
                                     const std::string& table, std::vector<picture::Item> flagged,
                                     const KeyOf& key_of) const {
  picture::Card card{.kind = "table", .title = Phrase("Table"), .name = table};
  if (databases_.servers().size() > 1 || postgres_.size() > 1) card.node = node_of(server);
  if (!server.is_up()) {
    card.error = Phrase("{} is down", node_of(server));
    return card;
  }
  const auto contents = server.contents(table);
  if (!contents) card.note = Phrase("it does not exist");
  std::map<std::string, Instant> changed;
  for (const auto& change : changes_of(server, table)) changed[change.key] = change.at;
  std::set<std::string> replaced;
  for (const auto& item : flagged) replaced.insert(item.key);
  struct Row {
    Instant changed;
    std::string key;
    const database::RowImage* image;
  };
  std::vector<Row> rows;
  if (contents) {
    std::vector<std::string> columns;
    for (const auto& column : contents->schema.columns) columns.push_back(column.name);
    card.note = picture::excerpt(joined(columns, " · "), 120);
    for (const auto& [own_key, image] : contents->rows) {
      auto key = key_of ? key_of(image) : own_key;
      if (!replaced.contains(key))
        rows.push_back(
            {changed.contains(own_key) ? changed.at(own_key) : Instant(), std::move(key), &image});
    }
    picture.work += std::ssize(contents->rows) * 2;
  }
  card.more = std::ssize(rows) + std::ssize(flagged);

  // Harm comes first, and then what has changed last. A few rows of each sort stay in view.
  std::ranges::stable_sort(flagged, {}, [](const picture::Item& item) {
    return std::pair(item.tone != picture::Tone::wrong, key_order(item.key));
  });
  flagged.resize(
      std::min(flagged.size(), picture::most_items - std::min<std::size_t>(rows.size(), 3)));
  const auto room = std::min(rows.size(), picture::most_items - flagged.size());
  std::ranges::partial_sort(
      rows, rows.begin() + static_cast<std::ptrdiff_t>(room), std::ranges::greater(),
      [](const Row& row) { return std::tuple(row.changed, key_order(row.key)); });
  card.items = std::move(flagged);
  for (const auto& row : rows | std::views::take(room))
    card.items.push_back({.text = row_line(*row.image), .key = row.key, .at = row.changed});
  std::ranges::stable_sort(card.items, {},
                           [](const picture::Item& item) { return key_order(item.key); });
  card.more -= std::ssize(card.items);
  return card;
}

picture::Card TableCards::change_card(const Server& server, const std::string& table) const {
  picture::Card card{.kind = "changes", .title = Phrase("Last changes")};
  for (const auto& change : changes_of(server, table))
    card.items.push_back(
        {.prefix = change.kind, .text = row_line(change.row), .key = change.key, .at = change.at});
  return card;
}

}  // namespace logquake::scenario::ledger
