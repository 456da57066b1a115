# Optimisation levels by how often the code runs. Two thirds of a build at -O3 is the optimiser, and most libraries
# gain little from it.
option(LOGQUAKE_OPTIMISE_ALL "Compile every library with the flags of the build type" OFF)

if(LOGQUAKE_OPTIMISE_ALL)
  add_compile_definitions(LOGQUAKE_OPTIMISE_ALL)
else()
  # Without a mark at the start and end of each object's life, GCC compiles about 1 % faster.
  add_compile_options($<$<CXX_COMPILER_ID:GNU>:-fno-lifetime-dse>)
endif()

# Profile-guided optimisation with GCC. Both steps need the same build directory, because profiles lie next to objects.
set(LOGQUAKE_PROFILE "" CACHE STRING "generate: build the program that writes a profile; use: optimise with it")
if(LOGQUAKE_PROFILE STREQUAL generate)
  add_compile_options(-fprofile-generate)
  add_link_options(-fprofile-generate)
elseif(LOGQUAKE_PROFILE STREQUAL use)
  # Workers are forked, so counts from before the fork are inconsistent with those after it.
  add_compile_options(-fprofile-use -fprofile-correction -Wno-missing-profile)
  add_link_options(-fprofile-use)
endif()

# These run for every event and keep the flags of the build type.
set(LOGQUAKE_PER_EVENT base sim protocol)
# ZooKeeper hunts spend most of their time in these, and lose more than others at -O1.
set(LOGQUAKE_AT_O2 quorum zookeeper_system)
# These run once for a command, or only in tests.
set(LOGQUAKE_PER_COMMAND advise hunt cli config confirm effects engine init real_servers lesson play shrink services_kit
  steps kafka_scenarios zookeeper_scenarios real_database samples service_test scenario_testing gen
  database_conformance kafka_conformance zookeeper_conformance)

# The models then take 2.5 times as long to compile, which pays only if all their tests run.
option(LOGQUAKE_SANITIZE_AT_O1 "Under sanitizers, optimise all libraries but those that run once for a command" OFF)

# Call it when all libraries are defined.
function(logquake_set_optimisation_levels)
  get_property(libraries GLOBAL PROPERTY LOGQUAKE_INSTALLED_TARGETS)
  list(TRANSFORM libraries REPLACE "^logquake_" "")
  list(REMOVE_ITEM libraries sim_testing ${LOGQUAKE_PER_COMMAND})
  foreach(name IN LISTS libraries LOGQUAKE_PER_COMMAND)
    if(EMSCRIPTEN AND name MATCHES "^(base|sim)$")
      # The rest is optimised for the size of the download.
      target_compile_options(logquake_${name} PRIVATE -O2)
      set_target_properties(logquake_${name} PROPERTIES DISABLE_PRECOMPILE_HEADERS ON)
    elseif(LOGQUAKE_OPTIMISE_ALL OR NOT TARGET logquake_${name})
      continue()
    elseif(name IN_LIST LOGQUAKE_PER_COMMAND)
      # GCC compiles faster at -Og than at -O0, because it emits a third of the code.
      target_compile_options(logquake_${name} PRIVATE $<$<CONFIG:Release>:-Og>)
    elseif(PROJECT_IS_TOP_LEVEL AND CMAKE_CXX_FLAGS MATCHES "-fsanitize"
        AND (LOGQUAKE_SANITIZE_AT_O1 OR name IN_LIST LOGQUAKE_PER_EVENT))
      target_compile_options(logquake_${name} PRIVATE -O1)
      set_target_properties(logquake_${name} PROPERTIES DISABLE_PRECOMPILE_HEADERS ON)
    elseif(name IN_LIST LOGQUAKE_AT_O2)
      target_compile_options(logquake_${name} PRIVATE "$<$<CONFIG:Release>:-O2;-fno-plt>")
    elseif(NOT name IN_LIST LOGQUAKE_PER_EVENT)
      # The code layout of -O2 costs little compile time and keeps exception paths out of the instruction cache.
      set(layout -falign-functions -freorder-blocks-algorithm=stc -freorder-blocks-and-partition -freorder-functions
        -foptimize-sibling-calls -fno-plt)
      target_compile_options(logquake_${name} PRIVATE "$<$<CONFIG:Release>:-O1;$<$<CXX_COMPILER_ID:GNU>:${layout}>>")
    else()
      target_compile_options(logquake_${name} PRIVATE $<$<CONFIG:Release>:-fno-plt>)
    endif()
  endforeach()
endfunction()

# Several libraries contain the same template instances, such as those of std::map. mold keeps the copy that comes
# first on its command line, so the best optimised libraries go there.
function(logquake_link_for_speed program)
  foreach(name IN LISTS LOGQUAKE_PER_EVENT ITEMS quorum broker client database postgres postgres_client connect
      kafka_system connect_system engine_core reports)
    target_link_libraries(${program} PRIVATE logquake::${name})
  endforeach()
  if(LOGQUAKE_STATIC)
    # As fast as mimalloc in a hunt, and Debian has it as a static library.
    target_link_libraries(${program} PRIVATE logquake_external::jemalloc)
    target_compile_definitions(${program} PRIVATE LOGQUAKE_STATIC)
    target_link_options(${program} PRIVATE -static LINKER:--gc-sections,--build-id,-u,malloc)
    return()
  endif()
  # A faster allocator, if there is one. Sanitizers bring their own.
  find_library(LOGQUAKE_MIMALLOC mimalloc)
  if(LOGQUAKE_MIMALLOC AND NOT CMAKE_CXX_FLAGS MATCHES "-fsanitize")
    target_link_libraries(${program} PRIVATE ${LOGQUAKE_MIMALLOC})
    target_compile_definitions(${program} PRIVATE LOGQUAKE_HAS_MIMALLOC)
  endif()
endfunction()
