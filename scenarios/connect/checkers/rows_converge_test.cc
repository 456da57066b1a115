#include <gtest/gtest.h>

#include "harness/scenario/checker_testing.h"
#include "models/connect/facts.h"
#include "models/connect/jdbc/jdbc_facts.h"
#include "models/database/facts.h"
#include "scenarios/connect/checkers/checkers.h"
#include "scenarios/connect/views/row_tracker.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario {
namespace {

using testing::Clauses;
using testing::Witness;

const std::string source = "mydb.users";
const std::string target = "copy.users";

database::RowImage user(const std::string& id, const std::string& name) {
  return {{"id", id}, {"name", name}};
}
database::RowInserted inserted(const std::string& table, const std::string& id,
                               const std::string& name) {
  return {.table = table, .key = id, .row = user(id, name)};
}
database::RowUpdated updated(const std::string& table, const std::string& id,
                             const std::string& name) {
  return {.table = table, .key = id, .key_before = id, .row = user(id, name)};
}

class Route : public Witness {
 public:
  Route() : Witness(rows_converge({.from = source, .to = target})) {}
};

TEST(RowsConverge, PassesWhereEveryRowArrivesOnceAsItWas) {
  Route witness;

  witness.state(inserted(source, "1", "a")).state(inserted(target, "1", "a")).end();

  EXPECT_EQ(witness.broken(), Clauses{});
  EXPECT_EQ(witness.excused(), Clauses{});
}

TEST(RowsConverge, BreaksWhereARowNeverArrivesOnceAllIsHealed) {
  EXPECT_EQ(Route().state(inserted(source, "1", "a")).end().broken(), Clauses{"C-INV-12"});
  EXPECT_EQ(Route().state(inserted(source, "1", "a")).end(false).broken(), Clauses{});
}

TEST(RowsConverge, BreaksWhereARowArrivesThatTheSourceNeverHeld) {
  EXPECT_EQ(Route().state(inserted(target, "1", "a")).broken(), Clauses{"C-INV-18"});
  EXPECT_EQ(Route().state(inserted(source, "1", "a")).state(inserted(target, "1", "b")).broken(),
            Clauses{"C-INV-18"});
  EXPECT_EQ(Route()
                .state(inserted(source, "1", "a"))
                .state(inserted(target, "1", "a"))
                .state(updated(target, "1", "b"))
                .broken(),
            Clauses{"C-INV-18"});
}

// They are nobody's invention and no copies; a row among them that the source has, too, is there.
TEST(RowsConverge, LeavesAloneWhatTheTargetHasFromItsOwnSql) {
  const auto filled = [](const std::string& id, const std::string& name) {
    Route witness;
    witness.state(sim::NodeStarted{.node = "node-1", .life = 1});
    witness.state(inserted(target, id, name)).state(inserted(source, "1", "a"));
    witness.state(database::ServerStarted{.fresh = true});
    return witness;
  };
  const auto arrives = [](const std::string& id, const std::string& name) {
    return database::RowInserted{.commit = database::CommitNumber(5),
                                 .table = target,
                                 .key = "row 2",
                                 .row = user(id, name)};
  };
  auto other = filled("7", "own");
  auto same = filled("1", "a");

  other.state(inserted(target, "7", "own")).state(arrives("1", "a")).end();
  same.state(arrives("1", "a")).end();

  for (const auto* witness : {&other, &same}) {
    EXPECT_EQ(witness->broken(), Clauses{});
    EXPECT_EQ(witness->excused(), Clauses{});
  }
  EXPECT_EQ(filled("1", "a").end().broken(), Clauses{}) << "an upsert changes nothing";
  EXPECT_EQ(filled("1", "b").end().broken(), Clauses{"C-INV-12"});
  EXPECT_EQ(filled("7", "own").end().broken(), Clauses{"C-INV-12"});
  EXPECT_EQ(filled("7", "own").state(arrives("8", "own")).broken(), Clauses{"C-INV-18"});
}

TEST(RowsConverge, NamesCopiesUpdatesAndDeletesThatNeverArrive) {
  Route copied;
  Route changed;
  Route removed;

  copied.state(inserted(source, "1", "a"))
      .state(inserted(target, "1", "a"))
      .state(sim::FaultStruck{});
  copied.state(database::RowInserted{.table = target, .key = "row 2", .row = user("1", "a")}).end();
  changed.state(inserted(source, "1", "a")).state(inserted(target, "1", "a"));
  changed.state(updated(source, "1", "b")).end();
  removed.state(inserted(source, "1", "a")).state(inserted(target, "1", "a"));
  removed.state(database::RowDeleted{.table = source, .key = "1", .row = user("1", "a")}).end();

  EXPECT_EQ(copied.excused(), Clauses{"C-INV-61"});
  EXPECT_EQ(changed.excused(), Clauses{"C-JSO-70"});
  EXPECT_EQ(removed.excused(), Clauses{"C-JSO-71"});
  for (const auto* witness : {&copied, &changed, &removed}) EXPECT_EQ(witness->broken(), Clauses{});
}

TEST(RowsConverge, NamesWhyARowMayStayAway) {
  Route committed_too_late;

  committed_too_late.state(
      connect::QueryStarted{.table = source, .mode = "incrementing", .reached = 7});
  committed_too_late.state(inserted(source, "6", "late")).end();

  EXPECT_EQ(committed_too_late.excused(), Clauses{"C-JSO-72"});
  EXPECT_EQ(committed_too_late.broken(), Clauses{});

  // It is told of before the query, whose view is older.
  const auto seen_up_to = [](std::int64_t commit) {
    Route witness;
    witness.state(database::RowInserted{.commit = database::CommitNumber(9),
                                        .table = source,
                                        .key = "6",
                                        .row = user("6", "late")});
    witness.state(connect::QueryStarted{
        .table = source, .mode = "incrementing", .reached = 7, .seen_commit = commit});
    return witness.end().broken();
  };
  EXPECT_EQ(seen_up_to(8), Clauses{});
  EXPECT_EQ(seen_up_to(9), Clauses{"C-INV-12"});
}

// In the timestamp modes an update is read again, unless its stamp lies before what was read.
TEST(RowsConverge, WaitsForUpdatesThatTheModeReads) {
  const auto row = [](const std::string& stamp) {
    return database::RowImage{{"id", "1"}, {"changed", stamp}};
  };
  const auto after_update_at = [&](const std::string& stamp, bool arrives) {
    Witness witness(rows_converge({.from = source, .to = target, .stamps = {"changed"}}));
    witness.state(database::RowInserted{.table = source, .key = "1", .row = row("10:00")});
    witness.state(
        connect::QueryStarted{.table = source, .mode = "timestamp", .reached_timestamp = "10:00"});
    witness.state(database::RowInserted{.table = target, .key = "1", .row = row("10:00")});
    witness.state(
        database::RowUpdated{.table = source, .key = "1", .key_before = "1", .row = row(stamp)});
    if (arrives)
      witness.state(database::RowInserted{.table = target, .key = "row 2", .row = row(stamp)});
    witness.end();
    return witness;
  };

  EXPECT_EQ(after_update_at("11:00", false).broken(), Clauses{"C-INV-12"});
  EXPECT_EQ(after_update_at("11:00", true).broken(), Clauses{});
  EXPECT_EQ(after_update_at("11:00", true).excused(), Clauses{"C-JSI-64"}) << "two rows of it";
  EXPECT_EQ(after_update_at("09:00", false).broken(), Clauses{});
  EXPECT_EQ(after_update_at("09:00", false).excused(), Clauses{"C-JSO-73"});
}

// C-JSO-73, where the row is told of before the query whose view is older.
TEST(RowsConverge, NamesWhyAStampedRowMayStayAway) {
  const auto seen_up_to = [](std::int64_t commit, const std::string& reached) {
    Witness witness(rows_converge({.from = source, .to = target, .stamps = {"changed"}}));
    witness.state(database::RowInserted{.commit = database::CommitNumber(9),
                                        .table = source,
                                        .key = "1",
                                        .row = {{"id", "1"}, {"changed", "10:00"}}});
    witness.state(connect::QueryStarted{
        .table = source, .mode = "timestamp", .reached_timestamp = reached, .seen_commit = commit});
    return witness.end().broken();
  };

  EXPECT_EQ(seen_up_to(8, "10:01"), Clauses{});
  EXPECT_EQ(seen_up_to(8, "09:59"), Clauses{"C-INV-12"});
  EXPECT_EQ(seen_up_to(9, "10:01"), Clauses{"C-INV-12"});
}

// Kafka may acknowledge the record of an earlier version when the row has changed already.
TEST(RowsConverge, TakesNoRecordForThatOfALaterVersion) {
  const std::string table = R"({"protocol":"1","table":"mydb.users"})";
  const auto row = [](const std::string& name, const std::string& stamp) {
    return database::RowImage{{"id", "1"}, {"name", name}, {"changed", stamp}};
  };
  Witness witness(rows_converge({.from = source, .to = target, .stamps = {"changed"}}));

  witness.state(database::RowInserted{
      .commit = database::CommitNumber(1), .table = source, .key = "1", .row = row("a", "10:00")});
  witness.state(connect::QueryStarted{
      .table = source, .mode = "timestamp", .reached_timestamp = "10:00", .seen_commit = 1});
  witness.state(connect::RecordRead{.source_partition = table,
                                    .source_offset = "10:00",
                                    .value = "Struct{id=1,name=a,changed=10:00}"});
  witness.state(database::RowUpdated{.commit = database::CommitNumber(2),
                                     .table = source,
                                     .key = "1",
                                     .key_before = "1",
                                     .row = row("b", "09:00")});
  witness.state(connect::RecordProduced{
      .partition = {"t", 0}, .source_partition = table, .source_offset = "10:00"});
  witness.state(database::RowInserted{.table = target, .key = "1", .row = row("a", "10:00")});

  EXPECT_EQ(witness.end().broken(), Clauses{});
  EXPECT_EQ(witness.excused(), Clauses{"C-JSO-73"});
}

// Records without a key lie in any partition, and between partitions there is no order.
TEST(RowsConverge, ExcusesAnEarlierVersionOnlyWhereItCameFromAnotherPartition) {
  const auto ends_with_the_earlier = [](const kafka::TopicPartition& second_partition,
                                        bool once_more) {
    const std::string table = R"({"protocol":"1","table":"mydb.users"})";
    Witness witness(rows_converge({.from = source, .to = target}));
    const auto store = [&](const std::string& name, const kafka::TopicPartition& partition,
                           int offset) {
      const std::string position = "at " + name;
      witness.state(connect::RecordRead{.source_partition = table,
                                        .source_offset = position,
                                        .value = "Struct{id=1,name=" + name + "}"});
      witness.state(connect::RecordProduced{.partition = partition,
                                            .offset = offset,
                                            .source_partition = table,
                                            .source_offset = position});
    };
    witness.state(connect::QueryStarted{.table = source, .mode = "bulk"});
    witness.state(inserted(source, "1", "a"));
    store("a", {"t", 0}, 0);
    // A worker that died had it on its way: nobody knows where it went, and when.
    if (once_more)
      witness.state(connect::RecordRead{.source_partition = table, .value = "Struct{id=1}"});
    witness.state(updated(source, "1", "b"));
    store("b", second_partition, 1);
    witness.state(inserted(target, "1", "a"));
    witness.state(updated(target, "1", "b"));
    witness.state(updated(target, "1", "a")).end();
    return witness;
  };

  EXPECT_EQ(ends_with_the_earlier({"t", 1}, false).broken(), Clauses{});
  EXPECT_EQ(ends_with_the_earlier({"t", 1}, false).excused(), Clauses{"C-JSO-85"});
  EXPECT_EQ(ends_with_the_earlier({"t", 0}, false).broken(), Clauses{"C-INV-12"});
  EXPECT_EQ(ends_with_the_earlier({"t", 0}, true).excused(), Clauses{"C-JSO-85"});
}

TEST(RowsConverge, SaysWhatAMissingRowWaitsFor) {
  Route witness;

  witness.state(inserted(source, "1", "a"));
  witness.state(connect::ConnectorConfigured{.connector = "c", .type = "source"});
  witness.state(connect::TaskFailed{.connector = "c", .reason = "the whole trouble"}).end();

  EXPECT_EQ(witness.broken(), Clauses{"C-INV-12"});
  EXPECT_NE(witness.told().find("the whole trouble"), std::string::npos) << witness.told();
  EXPECT_EQ(witness.excused(), Clauses{}) << "what broke is not allowed at once";
}

TEST(RowsConverge, CannotJudgeWithoutARow) {
  EXPECT_EQ(Route().end().unknowns().size(), 1U);
  EXPECT_TRUE(Route().state(inserted(source, "1", "a")).end().unknowns().empty());
}

/// The row 1 is read by the source connector and stored at the offset 0 of t-0.
class Stored : public Route {
 public:
  Stored() {
    const std::string partition = R"({"protocol":"1","table":"mydb.users"})";
    const std::string offset = R"({"incrementing":1})";
    state(inserted(source, "1", "a"));
    state(connect::RecordRead{
        .source_partition = partition, .source_offset = offset, .value = "Struct{id=1,name=a}"});
    for (const int broker : {1, 2})
      state(kafka::BatchAppended{.partition = {"t", 0}, .broker = kafka::BrokerId(broker)});
    state(kafka::ProduceAcknowledged{.partition = {"t", 0}, .leader = kafka::BrokerId(1)});
    state(connect::RecordProduced{
        .partition = {"t", 0}, .source_partition = partition, .source_offset = offset});
  }
  Stored& lose_power_and_lead(std::int64_t kept) {
    state(sim::NodeLostPower{.node = "broker-2"});
    state(kafka::LogLoaded{
        .broker = kafka::BrokerId(2), .partition = {"t", 0}, .log_end = kafka::Offset(kept)});
    state(kafka::BecameLeader{
        .partition = {"t", 0}, .leader = kafka::BrokerId(2), .epoch = kafka::LeaderEpoch(1)});
    return *this;
  }
};

TEST(RowsConverge, ExcusesOnlyTheVeryRowsThatKafkaLost) {
  Stored lost;
  Stored kept;
  Stored another;

  lost.lose_power_and_lead(0).end();
  kept.lose_power_and_lead(1).end();
  another.lose_power_and_lead(0).state(inserted(source, "2", "b")).end();

  EXPECT_EQ(lost.broken(), Clauses{});
  EXPECT_EQ(lost.excused(), Clauses{"K-INV-1 (precondition: clean history under F3)"});
  EXPECT_EQ(kept.broken(), Clauses{"C-INV-12"});
  EXPECT_EQ(another.broken(), Clauses{"C-INV-12"}) << "its record was never there to be lost";
}

TEST(RowsConverge, ExcusesWhatRetentionAndTheDeletionOfTheTopicTook) {
  Stored retired;
  Stored deleted;

  retired.state(kafka::LogStartMoved{
      .partition = {"t", 0}, .broker = kafka::BrokerId(1), .log_start = kafka::Offset(1)});
  deleted.state(kafka::TopicDeleted{.topic = "t"});

  EXPECT_EQ(retired.end().excused(), Clauses{"K-RET-1"});
  EXPECT_EQ(deleted.end().excused(), Clauses{"K-CTL-17"});
  EXPECT_EQ(retired.broken(), Clauses{});
  EXPECT_EQ(deleted.broken(), Clauses{});
}

// The topic decides which `forbid` scopes and which of Kafka's losses apply to the rows.
TEST(RowTracker, FollowsARouterToATopicWhoseNameExtendsTheOriginal) {
  RowTracker rows(RowRoute{.from = source, .to = target});
  const auto feed = [&rows]<class Fact>(const Fact& fact) {
    rows.on_fact({.type = &sim::fact_type<Fact>, .fact = &fact});
  };
  connect::RecordRead read{.source_partition = R"({"table":"users"})",
                           .value = "Struct{id=1,name=a}"};
  read.topic = "users";

  feed(inserted(source, "1", "a"));
  feed(read);
  EXPECT_EQ(rows.topic(), "users");
  feed(connect::RecordProduced{.partition = {"users-v2", 0},
                               .source_partition = read.source_partition});
  EXPECT_EQ(rows.topic(), "users-v2");
}

// What the settings and the types on the way do to a row.
TEST(RowsConverge, KnowsARowInTheColumnsThatItsRouteLetsThrough) {
  const auto arrives = [](RowRoute route, database::RowImage sent, database::RowImage found) {
    route.from = source;
    route.to = target;
    Witness witness(rows_converge(route));
    witness.state(database::RowInserted{.table = source, .key = "1", .row = std::move(sent)});
    witness.state(database::RowInserted{.table = target, .key = "1", .row = std::move(found)});
    return witness.end().broken().empty() ? witness.excused() : Clauses{"broken"};
  };
  const database::RowImage user_of_now{{"id", "1"}, {"name", "a"}};

  EXPECT_EQ(arrives({}, user_of_now, {{"ID", "1"}, {"Name", "a"}, {"since", "today"}}), Clauses{})
      << "the target has a column of its own";
  EXPECT_EQ(arrives({}, user_of_now, {{"id", "1"}}), Clauses{"broken"});
  EXPECT_EQ(arrives({.drops_columns = true}, user_of_now, {{"id", "1"}}), Clauses{});
  EXPECT_EQ(arrives({.renamed = {{"id", "number"}}}, user_of_now, {{"number", "1"}, {"name", "a"}}),
            Clauses{});
  EXPECT_EQ(arrives({.reshaped = {"name"}}, user_of_now, {{"id", "1"}, {"name", "b"}}), Clauses{});
  EXPECT_EQ(arrives({}, {{"id", "1"}, {"at", "2020-03-06 02:18:04.496218"}},
                    {{"id", "1"}, {"at", "2020-03-06 02:18:04.496"}}),
            Clauses{"C-JSI-63"});
}

TEST(RowsConverge, SaysWhoseRowAnUpsertChangedInstead) {
  Route witness;
  const auto member = [](const std::string& id, const std::string& mail, const std::string& name) {
    return database::RowImage{{"id", id}, {"mail", mail}, {"name", name}};
  };
  witness.state(database::RowInserted{.table = source, .key = "1", .row = member("1", "a@x", "n")});
  witness.state(database::RowInserted{.table = source, .key = "2", .row = member("2", "b@x", "n")});
  witness.state(database::RowInserted{.table = target, .key = "1", .row = member("1", "a@x", "n")});

  witness.state(database::RowUpdated{
      .table = target, .key = "1", .key_before = "1", .row = member("1", "b@x", "n")});

  EXPECT_EQ(witness.broken(), Clauses{}) << "somebody may yet put it right";
  EXPECT_EQ(witness.end().broken(), Clauses{"C-INV-12"});
  EXPECT_NE(witness.told().find("name=n"), std::string::npos) << witness.told();
}

TEST(RowsConverge, ForgetsTargetRowsThatTheServerDidNotSave) {
  Route witness;
  witness.state(database::RowInserted{.table = source, .key = "1", .row = user("1", "a")});
  witness.state(database::RowInserted{
      .commit = database::CommitNumber(5), .table = target, .key = "1", .row = user("1", "a")});

  witness.state(database::Recovered{.last_commit = database::CommitNumber(4)}).end();

  EXPECT_EQ(witness.broken(), Clauses{});
  EXPECT_EQ(witness.excused(), Clauses{"C-DB-62"});
}

}  // namespace
}  // namespace logquake::scenario
