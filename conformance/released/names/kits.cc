// What commit 426d5e3 declared in the kits, their checkers and the command line, by its headers of then.
// Also a few later names in those headers.
#include <type_traits>

#include "models/cluster.h"
#include "models/connect_worker_testing.h"
#include "models/gossip/defects.h"
#include "models/gossip/facts.h"
#include "models/gossip/gossip_node.h"
#include "models/gossip/messages.h"
#include "models/gossip/probes.h"
#include "models/gossip/teller.h"
#include "scenarios/cli/asking_testing.h"
#include "scenarios/cli/command_line.h"
#include "scenarios/cli/commands.h"
#include "scenarios/cli/hunt_output.h"
#include "scenarios/cli/hunt_progress.h"
#include "scenarios/cli/interruption.h"
#include "scenarios/cli/named_run.h"
#include "scenarios/cli/run_schemas.h"
#include "scenarios/cli/settings.h"
#include "scenarios/cli/status_line.h"
#include "scenarios/gossip/gossip_kit.h"
#include "scenarios/gossip/rumours_reach_all.h"
#include "scenarios/kafka/ailing_brokers.h"
#include "scenarios/kafka/checkers/acked_records_survive.h"
#include "scenarios/kafka/checkers/clean_history.h"
#include "scenarios/kafka/checkers/committed_offsets_exist.h"
#include "scenarios/kafka/checkers/connect_offsets.h"
#include "scenarios/kafka/checkers/controller_epochs.h"
#include "scenarios/kafka/checkers/controller_writes.h"
#include "scenarios/kafka/checkers/controllers_take_turns.h"
#include "scenarios/kafka/checkers/follower_terms.h"
#include "scenarios/kafka/checkers/group_offsets.h"
#include "scenarios/kafka/checkers/ids_are_new.h"
#include "scenarios/kafka/checkers/leadership.h"
#include "scenarios/kafka/checkers/log_bounds.h"
#include "scenarios/kafka/checkers/offsets_are_stored.h"
#include "scenarios/kafka/checkers/order_per_key.h"
#include "scenarios/kafka/checkers/orders_fit_lives.h"
#include "scenarios/kafka/checkers/replica_logs.h"
#include "scenarios/kafka/checkers/replicas_agree.h"
#include "scenarios/kafka/checkers/row_tracker.h"
#include "scenarios/kafka/checkers/rows_converge.h"
#include "scenarios/kafka/checkers/table_is_fold.h"
#include "scenarios/kafka/checkers/transactions_survive.h"
#include "scenarios/kafka/checkers/zookeeper_promises.h"
#include "scenarios/kafka/cluster_view.h"
#include "scenarios/kafka/fact_kinds.h"
#include "scenarios/kafka/idle_load.h"
#include "scenarios/kafka/kafka_actions.h"
#include "scenarios/kafka/kafka_kit.h"
#include "scenarios/kafka/kafka_setup.h"
#include "scenarios/kafka/kafka_world.h"
#include "scenarios/kafka/operator.h"
#include "scenarios/kafka/workloads/consume_workload.h"
#include "scenarios/kafka/workloads/produce_workload.h"
#include "scenarios/kafka/workloads/progress.h"
#include "scenarios/kafka/workloads/sql_workload.h"
#include "scenarios/zookeeper/checkers/client_story_testing.h"
#include "scenarios/zookeeper/checkers/client_view.h"
#include "scenarios/zookeeper/checkers/committed.h"
#include "scenarios/zookeeper/checkers/delivery.h"
#include "scenarios/zookeeper/checkers/ensemble_testing.h"
#include "scenarios/zookeeper/checkers/epochs.h"
#include "scenarios/zookeeper/checkers/first_told.h"
#include "scenarios/zookeeper/checkers/holes.h"
#include "scenarios/zookeeper/checkers/leadership.h"
#include "scenarios/zookeeper/checkers/member_logs.h"
#include "scenarios/zookeeper/checkers/protocol.h"
#include "scenarios/zookeeper/checkers/reads.h"
#include "scenarios/zookeeper/checkers/recipes.h"
#include "scenarios/zookeeper/checkers/refused_work.h"
#include "scenarios/zookeeper/checkers/sequence_numbers.h"
#include "scenarios/zookeeper/checkers/session_order.h"
#include "scenarios/zookeeper/checkers/sessions.h"
#include "scenarios/zookeeper/checkers/state_equality.h"
#include "scenarios/zookeeper/checkers/syncs.h"
#include "scenarios/zookeeper/checkers/tree.h"
#include "scenarios/zookeeper/checkers/watches.h"
#include "scenarios/zookeeper/checkers/writes.h"
#include "scenarios/zookeeper/checkers/znode_history.h"
#include "scenarios/zookeeper/checkers/zxid_order.h"
#include "scenarios/zookeeper/ensemble.h"
#include "scenarios/zookeeper/ensemble_view.h"
#include "scenarios/zookeeper/fact_kinds.h"
#include "scenarios/zookeeper/workloads/client_program.h"
#include "scenarios/zookeeper/workloads/narrow_workloads.h"
#include "scenarios/zookeeper/workloads/recipe_workloads.h"
#include "scenarios/zookeeper/workloads/znodes_workload.h"
#include "scenarios/zookeeper/zookeeper_kit.h"
#include "scenarios/zookeeper/zookeeper_setup.h"
#include "scenarios/zookeeper/zookeeper_world.h"

// clang-format off
namespace logquake::released {
using logquake::stop_broker_action;
using NewClusterDatabase = decltype(ClusterDatabase{.name{}, .sql{}});
using NewClusterDatabaseServer = decltype(ClusterDatabaseServer{.node{}, .port{}, .user{},
    .password{}, .databases{}});
using NewClusterSettings = decltype(ClusterSettings{.zookeeper_servers{}, .zoo_cfg{}, .brokers{},
    .broker_properties{}, .databases{}, .connect_workers{}, .connect_properties{}});
struct OfCluster : Cluster { using Cluster::settings, Cluster::zookeeper_nodes,
    Cluster::broker_nodes, Cluster::connect_nodes, Cluster::bootstrap_servers,
    Cluster::resolve_database, Cluster::resolve_brokers, Cluster::problems, Cluster::place; };
static_assert(std::is_constructible_v<Cluster, ClusterSettings>);
}  // namespace logquake::released

namespace logquake::connect::testing::released {
using testing::users_table, testing::source_json, testing::sink_json, testing::changed;
using NewLine = decltype(Line{.key{}, .value{}});
struct OfPerson : Person { using Person::node, Person::call, Person::get, Person::await,
    Person::await_state, Person::sql, Person::insert, Person::admin, Person::read, Person::ids,
    Person::await_ids, Person::latest, Person::stored_offset, Person::await_offset; };
static_assert(std::is_constructible_v<Person, sim::Node&, std::string>);
using NewPlatformOptions = decltype(PlatformOptions{.brokers{}, .broker_properties{},
    .connect_properties{}, .simulation{}});
struct OfPlatform : Platform { using Platform::simulation, Platform::run, Platform::id; };
static_assert(std::is_constructible_v<Platform, const PlatformOptions&>);
}  // namespace logquake::connect::testing::released

namespace logquake::gossip::released {
using gossip::forget_after_restart, gossip::skip_anti_entropy, gossip::gossip_defects,
    gossip::RumourId, gossip::gossip_port, gossip::gossip_node, gossip::learned_by_anti_entropy,
    gossip::restarted_with_rumours, gossip::gossip_probes, gossip::small_answer,
    gossip::gossip_buggify_sites, gossip::teller;
using NewPush = decltype(Push{.rumour{}});
using NewDigest = decltype(Digest{.known{}});
using NewMissing = decltype(Missing{.rumours{}});
using NewTell = decltype(Tell{.rumour{}});
using NewTold = decltype(Told{.rumour{}});
using NewNodeStarted = decltype(NodeStarted{.node{}, .known{}});
using NewRumourHeard = decltype(RumourHeard{.node{}, .rumour{}, .from{}, .by{}, .known{}});
using NewRumourAcknowledged = decltype(RumourAcknowledged{.node{}, .rumour{}});
using NewAntiEntropyRound = decltype(AntiEntropyRound{.node{}, .peer{}, .learned{}});
using NewGossipOptions = decltype(GossipOptions{.peers{}, .push_every{}, .compare_every{},
    .pushes{}});
using NewTellerOptions = decltype(TellerOptions{.nodes{}, .every{}, .count{}, .first{}});
using NewTellerProgress = decltype(TellerProgress{.acknowledged{}, .stopped{}, .done{}});
}  // namespace logquake::gossip::released

namespace logquake::scenario::released {
using scenario::run_command_line, scenario::add_library_folders, scenario::gossip_kit,
    scenario::parse_seed, scenario::parse_seeds, scenario::parse_jobs, scenario::parse_memory,
    scenario::unknown_variables, scenario::exit_bad_input, scenario::exit_harness_trouble,
    scenario::exam_command, scenario::list_command, scenario::check_command, scenario::run_command,
    scenario::hunt_command, scenario::merge_command, scenario::replay_command,
    scenario::diff_command, scenario::regressions_command, scenario::shrink_command,
    scenario::report_command, scenario::schema_command, scenario::shrink_run, scenario::bad_input,
    scenario::harness_trouble, scenario::load, scenario::read_strategy, scenario::read_duration,
    scenario::read_count, scenario::told_run, scenario::run_and_keep, scenario::tell_hunt,
    scenario::hunt_trouble, scenario::clock_text, scenario::progress_text, scenario::names_a_run,
    scenario::find_named_run, scenario::run_schema_names, scenario::run_schema,
    scenario::rumours_reach_all, scenario::acknowledged_rumours_survive,
    scenario::acked_records_survive, scenario::committed_offsets_exist,
    scenario::source_offsets_are_covered, scenario::sink_offsets_are_covered,
    scenario::controller_epochs_have_one_owner, scenario::controllers_take_turns,
    scenario::followers_copy_their_term, scenario::group_offsets_are_kept,
    scenario::commits_survive, scenario::commits_follow_processing, scenario::ids_are_new,
    scenario::one_leader_per_epoch, scenario::high_watermark_never_falls,
    scenario::in_sync_means_caught_up, scenario::log_start_within_watermark,
    scenario::source_offsets_are_stored, scenario::order_per_key, scenario::orders_fit_lives,
    scenario::replicas_agree, scenario::rows_converge, scenario::table_is_fold,
    scenario::committed_transactions_survive, scenario::acknowledged_writes_survive,
    scenario::events_before_replies, scenario::sessions_end_right, scenario::broker_node,
    scenario::broker_of_node, scenario::kafka_fact_kinds, scenario::consume_client,
    scenario::produce_client, scenario::statement_of, scenario::sql_client, scenario::kafka_actions,
    scenario::add_kafka_actions, scenario::kafka_kit, scenario::consumer_nodes,
    scenario::ChildNames, scenario::zookeeper_committed, scenario::zookeeper_delivery,
    scenario::zookeeper_epochs, scenario::zookeeper_holes, scenario::zookeeper_leadership,
    scenario::zookeeper_protocol, scenario::zookeeper_consistent_reads, scenario::zookeeper_recipes,
    scenario::zookeeper_refused_work, scenario::zookeeper_sequence_numbers,
    scenario::zookeeper_session_order, scenario::zookeeper_sessions,
    scenario::zookeeper_state_equality, scenario::zookeeper_syncs, scenario::zookeeper_tree,
    scenario::zookeeper_watch_events, scenario::zookeeper_linearizable_writes,
    scenario::zookeeper_zxid_order, scenario::zookeeper_fact_kinds, scenario::ClientStep,
    scenario::client_program, scenario::ensure_node, scenario::watches_step,
    scenario::families_step, scenario::line_step, scenario::read_write_step, scenario::counter_step,
    scenario::barrier_step, scenario::membership_step, scenario::znodes_step,
    scenario::zookeeper_kit, scenario::client_nodes;
using NewSettings = decltype(Settings{.command{}, .subject{}, .subjects{}, .sets{}, .defects{},
    .seed{}, .seeds{}, .strategy{}, .time{}, .runs{}, .cpu{}, .jobs{}, .campaigns{}, .no_shrink{},
    .patience{}, .memory{}, .shard{}, .shrink{}, .annotations{}, .resume{}, .require_probes{},
    .until_fail{}, .out{}, .format{}, .keep{}, .log{}, .check_determinism{}, .in_process{},
    .trace{}, .around{}, .break_at{}, .other{}});
using NewSeedRange = decltype(SeedRange{.first{}, .last{}});
using NewKeptRun = decltype(KeptRun{.seed{}, .strategy{}, .expected_fingerprint{}});
struct OfStatusLine : StatusLine { using StatusLine::say, StatusLine::show, StatusLine::end; };
struct OfHuntLine : HuntLine { using HuntLine::show, HuntLine::end; };
static_assert(std::is_constructible_v<HuntLine, std::optional<Duration>>);
struct OfInterruption : Interruption { using Interruption::has_come; };
using NewNamedRun = decltype(NamedRun{.name{}, .scenario{}, .stored{}});
struct OfNamedRun : NamedRun { using NamedRun::expected_fingerprint; };
struct OfRumourKnowledge : RumourKnowledge { using RumourKnowledge::on_fact,
    RumourKnowledge::missing, RumourKnowledge::is_known_without,
    RumourKnowledge::are_unknown_without, RumourKnowledge::acknowledged,
    RumourKnowledge::acknowledged_by; };
static_assert(std::is_constructible_v<RumourKnowledge, std::vector<std::string>>);
using NewDurabilityProfile = decltype(DurabilityProfile{.replicas{}, .min_insync_replicas{},
    .unclean_leader_election{}});
struct OfDurabilityProfile : DurabilityProfile { using DurabilityProfile::is_safe; };
using NewCleanHistoryExcuse = decltype(CleanHistory::Excuse{.why{}, .clause{}});
struct OfCleanHistory : CleanHistory { using CleanHistory::Excuse, CleanHistory::on_fact,
    CleanHistory::excuse, CleanHistory::may_know; };
struct OfFirstTold : FirstTold { using FirstTold::is_news, FirstTold::is_gap,
    FirstTold::frontier; };
using NewEpochRaised = decltype(EpochRaised{.epoch{}, .session{}, .broker{}});
using NewControllerWrite = decltype(ControllerWrite{.path{}, .deed{}, .session{}, .epoch{},
    .is_state{}});
using NewUntold = decltype(Untold{.is_loss{}});
struct OfControllerWrites : ControllerWrites { using ControllerWrites::Heard,
    ControllerWrites::hear; };
using NewLoggedBatch = decltype(LoggedBatch{.last_offset{}, .epoch{}, .digest{}, .fact{}});
using NewReplicaLog = decltype(ReplicaLog{.batches{}, .end{}, .start{}});
using NewPartitionLogs = decltype(PartitionLogs{.replicas{}});
struct OfReplicaLogs : ReplicaLogs { using ReplicaLogs::on_fact, ReplicaLogs::partitions,
    ReplicaLogs::partition; };
using NewRowRoute = decltype(RowRoute{.from{}, .to{}, .key{}});
using NewRowTrackerSourceRow = decltype(RowTracker::SourceRow{.versions{}, .is_deleted{},
    .may_be_missed{}, .fact{}});
using NewRowTrackerTargetRow = decltype(RowTracker::TargetRow{.key{}, .image{}, .fact{}});
struct OfRowTracker : RowTracker { using RowTracker::Image, RowTracker::SourceRow,
    RowTracker::TargetRow, RowTracker::on_fact, RowTracker::route, RowTracker::source,
    RowTracker::target, RowTracker::copies, RowTracker::missing, RowTracker::lost_in_kafka,
    RowTracker::lost_rows; };
struct OfAilingBrokers : AilingBrokers { using AilingBrokers::lines, AilingBrokers::treat; };
using LoadAtEndDatabases = decltype(LoadAtEnd::databases);
static_assert(std::is_constructible_v<RowTracker, RowRoute>);
using NewClusterViewPartition = decltype(ClusterView::Partition{.leader{}, .epoch{}, .isr{},
    .replicas{}, .high_watermark{}, .log_end{}, .has_lost_history{}});
struct OfClusterView : ClusterView { using ClusterView::Partition, ClusterView::on_fact,
    ClusterView::partitions, ClusterView::controller, ClusterView::zookeeper_leader,
    ClusterView::leader_of, ClusterView::serving, ClusterView::started_databases,
    ClusterView::unsettled_partitions, ClusterView::can_spare, ClusterView::coordinates,
    ClusterView::orphaned_by, ClusterView::delivered; };
using NewOperatorPlan = decltype(OperatorPlan{.admin{}, .brokers{}, .topics{}, .connect{},
    .connectors{}, .names{}, .restarts_failed{}});
using NewOperatorProgress = decltype(OperatorProgress{.is_ready{}, .refused{}, .restarts_now{}});
using NewProgress = decltype(Progress{.done_so_far{}, .failed{}, .is_stopped{}, .is_finished{}});
using NewRecordProcessed = decltype(RecordProcessed{.group{}, .partition{}, .offset{}});
using NewConsumeWorkload = decltype(ConsumeWorkload{.config{}, .topics{}, .processing{},
    .commits_after_each_poll{}});
using NewProduceWorkload = decltype(ProduceWorkload{.config{}, .topic{}, .after{}, .every{},
    .count{}, .keys{}, .values{}, .key{}, .value_bytes{}});
using NewSqlWorkload = decltype(SqlWorkload{.connection{}, .statements{}, .after{}, .every{},
    .count{}});
using NewKafkaPlanGroup = decltype(KafkaPlan::Group{.workload{}, .members{}, .is_awaited{}});
using NewKafkaPlan = decltype(KafkaPlan{.cluster{}, .operations{}, .sql{}, .produce{}, .consume{},
    .routes{}, .most_min_insync{}});
struct OfKafkaPlan : KafkaPlan { using KafkaPlan::Group; };
struct OfKafkaSetup : KafkaSetup { using KafkaSetup::add_workload, KafkaSetup::checker,
    KafkaSetup::finish, KafkaSetup::checkers, KafkaSetup::targets, KafkaSetup::build,
    KafkaSetup::keys, KafkaSetup::workload_types, KafkaSetup::shrinkable,
    KafkaSetup::checker_names; };
static_assert(std::is_constructible_v<KafkaSetup, TableReader&>);
struct OfKafkaWorld : KafkaWorld { using KafkaWorld::is_ready, KafkaWorld::start_load,
    KafkaWorld::load_done, KafkaWorld::stop_load, KafkaWorld::expendable, KafkaWorld::healed,
    KafkaWorld::hopeless, KafkaWorld::pending, KafkaWorld::counts; };
static_assert(std::is_constructible_v<KafkaWorld, sim::Simulation&, const KafkaPlan&>);
using NewEnsembleMember = decltype(EnsembleMember{.node{}, .id{}, .is_observer{}, .group{},
    .weight{}});
using NewEnsemble = decltype(Ensemble{.members{}});
struct OfEnsemble : Ensemble { using Ensemble::is_standalone, Ensemble::find, Ensemble::is_quorum,
    Ensemble::most_down; };
using NewZnodeRevision = decltype(ZnodeRevision{.zxid{}, .is_certain{}, .exists{}, .version{},
    .data{}, .czxid{}, .mzxid{}, .owner{}, .fact{}});
struct OfZnodeHistory : ZnodeHistory { using ZnodeHistory::on_fact, ZnodeHistory::has_gap,
    ZnodeHistory::doubt, ZnodeHistory::doubt_ephemerals, ZnodeHistory::settle, ZnodeHistory::at,
    ZnodeHistory::children, ZnodeHistory::changes, ZnodeHistory::child_changes,
    ZnodeHistory::frontier; };
using NewOpenRequest = decltype(OpenRequest{.asked{}, .fact{}, .is_lost{}, .took_effect{},
    .sent_at{}});
struct OfClientView : ClientView { using ClientView::on_fact, ClientView::history,
    ClientView::answered, ClientView::is_unasked, ClientView::members_at; };
struct OfMemberLog : MemberLog { using MemberLog::contains, MemberLog::holds_durably,
    MemberLog::last, MemberLog::base, MemberLog::synced, MemberLog::entries,
    MemberLog::replacing; };
struct OfMemberLogs : MemberLogs { using MemberLogs::on_fact, MemberLogs::of, MemberLogs::all; };
struct OfEnsembleView : EnsembleView { using EnsembleView::on_fact, EnsembleView::leader,
    EnsembleView::followers, EnsembleView::serves, EnsembleView::disagreement; };
static_assert(std::is_constructible_v<EnsembleView, Ensemble>);
using NewClientProgress = decltype(ClientProgress{.done_so_far{}, .failed{}, .unknown{},
    .is_stopped{}, .is_finished{}});
using NewClientPlan = decltype(ClientPlan{.servers{}, .session_timeout{}, .every{}, .count{}});
struct OfClientAtWork : ClientAtWork { using ClientAtWork::node, ClientAtWork::client,
    ClientAtWork::bell, ClientAtWork::progress, ClientAtWork::life, ClientAtWork::number,
    ClientAtWork::count; };
struct OfFencedResource : FencedResource { using FencedResource::use; };
using NewZnodesWorkload = decltype(ZnodesWorkload{.keys{}});
using NewClientsPlan = decltype(ClientsPlan{.type{}, .clients{}, .client{}, .keys{}, .hold{}});
using NewZookeeperPlan = decltype(ZookeeperPlan{.ensemble{}, .settings{}, .workloads{}});
struct OfZookeeperSetup : ZookeeperSetup { using ZookeeperSetup::add_workload,
    ZookeeperSetup::checker, ZookeeperSetup::finish, ZookeeperSetup::checkers,
    ZookeeperSetup::targets, ZookeeperSetup::build, ZookeeperSetup::keys,
    ZookeeperSetup::workload_types, ZookeeperSetup::shrinkable, ZookeeperSetup::checker_names; };
static_assert(std::is_constructible_v<ZookeeperSetup, TableReader&>);
struct OfZookeeperWorld : ZookeeperWorld { using ZookeeperWorld::is_ready,
    ZookeeperWorld::start_load, ZookeeperWorld::load_done, ZookeeperWorld::stop_load,
    ZookeeperWorld::expendable, ZookeeperWorld::healed, ZookeeperWorld::hopeless,
    ZookeeperWorld::pending, ZookeeperWorld::counts; };
static_assert(std::is_constructible_v<ZookeeperWorld, sim::Simulation&, const ZookeeperPlan&>);
}  // namespace logquake::scenario::released

namespace logquake::scenario::testing::released {
using testing::content_of, testing::gossip_catalog, testing::whole_catalog, testing::Asking,
    testing::z, testing::three_servers, testing::one_server, testing::first_session,
    testing::second_session;
using NewAnswer = decltype(Answer{.code{}, .out{}, .err{}});
struct OfEnsembleWitness : EnsembleWitness { using EnsembleWitness::on, EnsembleWitness::log,
    EnsembleWitness::propose, EnsembleWitness::deliver, EnsembleWitness::serve,
    EnsembleWitness::establish, EnsembleWitness::broken, EnsembleWitness::excused,
    EnsembleWitness::told, EnsembleWitness::content; };
static_assert(std::is_constructible_v<EnsembleWitness, scenario::CheckerFactory>);
struct OfClientStory : ClientStory { using ClientStory::OpCode, ClientStory::ErrorCode,
    ClientStory::by, ClientStory::created, ClientStory::changed, ClientStory::deleted,
    ClientStory::asks, ClientStory::asks_multi, ClientStory::reply, ClientStory::told,
    ClientStory::shown, ClientStory::lost, ClientStory::on, ClientStory::broken,
    ClientStory::excused; };
static_assert(std::is_constructible_v<ClientStory, const scenario::CheckerFactory&>);
}  // namespace logquake::scenario::testing::released
