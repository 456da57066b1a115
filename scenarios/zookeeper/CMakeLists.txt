add_library(logquake_zookeeper_system
  checkers/answers.cc
  checkers/asked_for.cc
  views/ensemble_monitor.cc
  views/client_view.cc
  checkers/committed.cc
  checkers/deadlines.cc
  checkers/delivery.cc
  checkers/durability.cc
  checkers/epochs.cc
  checkers/forgotten_history.cc
  checkers/holes.cc
  views/horizon.cc
  checkers/leadership.cc
  views/lost_history.cc
  views/member_logs.cc
  checkers/protocol.cc
  checkers/reads.cc
  checkers/recipes.cc
  checkers/refused_work.cc
  checkers/sequence_numbers.cc
  checkers/session_order.cc
  checkers/sessions.cc
  checkers/state_equality.cc
  checkers/steps/election_steps.cc
  checkers/steps/leader_steps.cc
  checkers/steps/learner_steps.cc
  checkers/steps/reference_reader.cc
  checkers/steps/reference_tree.cc
  checkers/steps/request_steps.cc
  checkers/steps/sequencer_rules.cc
  checkers/steps/server_steps.cc
  checkers/syncs.cc
  checkers/tree.cc
  checkers/watches.cc
  checkers/writes.cc
  views/quorum_picture.cc
  views/znode_picture.cc
  views/znode_history.cc
  checkers/zxid_order.cc
  plan/ensemble.cc
  plan/ensemble_reader.cc
  views/ensemble_view.cc
  fact_kinds.cc
  workloads/client_program.cc
  workloads/narrow_workloads.cc
  workloads/protocol_workload.cc
  workloads/recipe_workloads.cc
  workloads/visits_workload.cc
  workloads/znodes_workload.cc
  checkers/zookeeper_checkers.cc
  wire/zookeeper_door.cc
  zookeeper_setup.cc
  workloads/zookeeper_workloads.cc
  world/zookeeper_world.cc)
logquake_embed(logquake_zookeeper_system threads.toml zookeeper_threads_toml)
logquake_embed(logquake_zookeeper_system views.toml zookeeper_views_toml)
add_library(logquake::zookeeper_system ALIAS logquake_zookeeper_system)
set_target_properties(logquake_zookeeper_system PROPERTIES EXPORT_NAME zookeeper_system)
logquake_public_headers(logquake_zookeeper_system)
target_link_libraries(logquake_zookeeper_system PUBLIC logquake::engine_core logquake::quorum PRIVATE logquake::scenario_common logquake::warnings)

# The kit "zookeeper".
logquake_library(zookeeper_scenarios
  SOURCES zookeeper_kit.cc
  PUBLIC logquake::engine logquake::zookeeper_system
  PRIVATE logquake::scenario_common)

logquake_test(zookeeper_scenarios
  SOURCES
    checkers/answers_test.cc
    checkers/asked_for_test.cc
    checkers/committed_test.cc
    checkers/deadlines_test.cc
    checkers/delivery_test.cc
    checkers/epochs_test.cc
    checkers/holes_test.cc
    views/horizon_test.cc
    checkers/leadership_test.cc
    views/lost_history_test.cc
    checkers/protocol_test.cc
    checkers/reads_test.cc
    checkers/recipes_test.cc
    checkers/refused_work_test.cc
    checkers/sequence_numbers_test.cc
    checkers/session_order_test.cc
    checkers/sessions_test.cc
    checkers/state_equality_test.cc
    checkers/steps/server_steps_test.cc
    checkers/syncs_test.cc
    checkers/tree_test.cc
    checkers/watches_test.cc
    checkers/writes_test.cc
    checkers/zxid_order_test.cc
    plan/ensemble_reader_test.cc
    plan/ensemble_test.cc
    views/ensemble_view_test.cc
    fact_kinds_test.cc
    zookeeper_bars_test.cc
    zookeeper_defects_test.cc
    zookeeper_idleness_test.cc
    zookeeper_scenarios_test.cc
  LIBRARIES logquake::zookeeper_scenarios
  LABEL scenario)
