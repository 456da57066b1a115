logquake_library(kraft
  SOURCES quorum.cc quorum_replication.cc quorum_voters.cc raft_node.cc raft_storage.cc
  PUBLIC logquake::protocol logquake::sim)

logquake_test(broker SOURCES quorum_scripts_test.cc quorum_test.cc LIBRARIES logquake::kraft)
