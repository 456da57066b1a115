# The settings that `logquake advise` tries, by system.
logquake_library(remedies
  SOURCES
    connect_remedies.cc
    kafka_remedies.cc
    remedies.cc
    section.cc
    spelling.cc
  PUBLIC logquake::engine
  PRIVATE logquake::config logquake::connect_system)
