# The playground's side of the simulator, without sockets or processes.
logquake_library(play
  SOURCES
    casting.cc
    lesson_fields.cc
    page_lessons.cc
    played_run.cc
    playground.cc
    run_link.cc
  PUBLIC logquake::steps
  PRIVATE logquake::advise logquake::lesson logquake::shrink nlohmann_json::nlohmann_json ZLIB::ZLIB)
