# What every target of the house shares, so that each folder's CMakeLists.txt says only what is its own.

# Warnings are errors for us (LOGQUAKE_WERROR in the debug presets, and ./check --all), not for users.
add_library(logquake_warnings INTERFACE)
add_library(logquake::warnings ALIAS logquake_warnings)
target_compile_options(logquake_warnings INTERFACE
  -Wall -Wextra -Wpedantic -Wconversion
  # Among locals only: a file's own helpers are no matter of its neighbours in the same batch.
  $<$<CXX_COMPILER_ID:GNU>:-Wshadow=local>
  # Designated initialisers leave out what has a default: that is what they are for.
  -Wno-missing-field-initializers
  # Clang reports the std::aligned_storage in RapidCheck's headers. GCC still reports our own uses of deprecated names.
  $<$<CXX_COMPILER_ID:Clang>:-Wno-deprecated-declarations>
  # GCC 12 sees overlapping copies inside std::string that are not there (its bug 105651).
  $<$<CXX_COMPILER_ID:GNU>:-Wno-restrict>
  # GCC 12 at -O3 takes the unused room of small inline buffers for reads of it (its bug 105562).
  $<$<AND:$<CXX_COMPILER_ID:GNU>,$<CONFIG:Release>>:-Wno-maybe-uninitialized>
  # ... and sees overflows in the growth of vectors that are inlined whole (105329); Clang and -O0 look too.
  $<$<AND:$<CXX_COMPILER_ID:GNU>,$<CONFIG:Release>>:-Wno-stringop-overflow>
  $<$<AND:$<CXX_COMPILER_ID:GNU>,$<CONFIG:Release>>:-Wno-stringop-overread>
  $<$<AND:$<CXX_COMPILER_ID:GNU>,$<CONFIG:Release>>:-Wno-array-bounds>
  # GCC collects its garbage less often: a tenth of its time.
  "$<$<CXX_COMPILER_ID:GNU>:SHELL:--param ggc-min-heapsize=786432>"
  # Runs must agree bit for bit whatever the compiler: no fused multiply-add.
  -ffp-contract=off
  # ... and whatever the processor: char is unsigned on arm64.
  -fsigned-char
  $<$<BOOL:${LOGQUAKE_WERROR}>:-Werror>)

# The presets compile many files as one (CMAKE_UNITY_BUILD), for most of the work is to read the same headers and to
# make the same templates again: `release` and `sanitize` a whole target, the others a dozen files. So the helpers of
# two files of a library have different names, and a test whose helpers are called like a neighbour's keeps them in a
# namespace named after its file. What would change its neighbours, as `using enum` does, stands apart.
function(logquake_apart)
  set_source_files_properties(${ARGN} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
endfunction()

# A tenth of a cold build is to read the same headers again. ccache handles precompiled ones only with the settings of
# cmake/compile.
if(PROJECT_IS_TOP_LEVEL AND (NOT CMAKE_CXX_COMPILER_LAUNCHER OR CMAKE_CXX_COMPILER_LAUNCHER MATCHES "/cmake/compile$"))
  set(preludes_by_default ON)
else()
  set(preludes_by_default OFF)
endif()
option(LOGQUAKE_PRELUDES "Precompile what nearly every file includes" ${preludes_by_default})

# GCC 13 and later set these by optimisation level, and refuse a precompiled header that has another setting.
if(LOGQUAKE_PRELUDES AND CMAKE_CXX_COMPILER_ID STREQUAL GNU AND CMAKE_CXX_COMPILER_VERSION VERSION_GREATER_EQUAL 13
    AND CMAKE_SYSTEM_PROCESSOR STREQUAL x86_64)
  add_compile_options(-munroll-only-small-loops -mvzeroupper)
endif()

# Makes a prelude for targets with the same options: logquake_prelude(NAME HEADER LIBRARIES...).
function(logquake_prelude name header)
  if(LOGQUAKE_PRELUDES)
    file(CONFIGURE OUTPUT ${name}.cc CONTENT "// Compiled with its prelude, which others use.\n")
    add_library(${name} OBJECT ${CMAKE_CURRENT_BINARY_DIR}/${name}.cc)
    target_include_directories(${name} PRIVATE ${PROJECT_SOURCE_DIR})
    target_link_libraries(${name} PRIVATE ${ARGN} logquake::warnings)
    target_precompile_headers(${name} PRIVATE ${PROJECT_SOURCE_DIR}/cmake/${header})
  endif()
endfunction()
function(logquake_use_prelude target name)
  if(LOGQUAKE_PRELUDES)
    target_precompile_headers(${target} REUSE_FROM ${name})
  endif()
endfunction()
logquake_prelude(logquake_prelude prelude.h fmt::fmt)
logquake_prelude(logquake_prelude_for_scenarios prelude_for_scenarios.h fmt::fmt)
function(logquake_use_scenario_prelude)
  foreach(name connect_system database_system effects service_test init interpreters kafka_scenarios kafka_system program_traffic
      callers_system platform postgres_system queue_system real_database real_servers services_kit services_system
      share_system streams_system user_programs)
    logquake_use_prelude(logquake_${name} logquake_prelude_for_scenarios)
  endforeach()
endfunction()
if(LOGQUAKE_BUILD_TESTS)
  logquake_prelude(logquake_prelude_for_tests prelude_for_tests.h fmt::fmt GTest::gtest)
  if(LOGQUAKE_PRELUDES)
    target_compile_options(logquake_prelude_for_tests PRIVATE -O0)
  endif()
endif()

# Of functions that several files have, such as those of std::map, a program keeps the copy of the file that is linked
# first: the libraries', which are optimised, and not the tests' own. Sanitized tests run two and a half times as fast.
# Only mold takes libraries before what needs them.
if(LOGQUAKE_MOLD AND PROJECT_IS_TOP_LEVEL)
  string(REPLACE "<OBJECTS> -o <TARGET> <LINK_LIBRARIES>" "<LINK_LIBRARIES> <OBJECTS> -o <TARGET>"
    CMAKE_CXX_LINK_EXECUTABLE "${CMAKE_CXX_LINK_EXECUTABLE}")
endif()

# Puts a text file into a library: whoever declares `extern const std::string_view SYMBOL;` in namespace
# logquake::scenario has it.
function(logquake_embed target file symbol)
  file(READ ${file} text)
  file(CONFIGURE OUTPUT ${CMAKE_CURRENT_BINARY_DIR}/${symbol}.cc CONTENT [[// Made of a text file by logquake_embed().
#include <string_view>

namespace logquake::scenario {

extern const std::string_view @symbol@;
const std::string_view @symbol@ = R"embedded(@text@)embedded";

}  // namespace logquake::scenario
]] @ONLY)
  target_sources(${target} PRIVATE ${CMAKE_CURRENT_BINARY_DIR}/${symbol}.cc)
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${file})
endfunction()

# logquake_embeds(SOURCE NAME FILE): the source puts the file's text into the program by the name
# (sim/base/embedded_text.h).
function(logquake_embeds source name file)
  get_filename_component(path ${file} ABSOLUTE)
  logquake_apart(${source})
  set_property(SOURCE ${source} APPEND PROPERTY COMPILE_DEFINITIONS ${name}="${path}")
  set_property(SOURCE ${source} APPEND PROPERTY OBJECT_DEPENDS ${path})
  # Link-time optimisation would part the assembler's labels from the code that uses them.
  set_property(SOURCE ${source} APPEND PROPERTY COMPILE_OPTIONS -fno-lto)
endfunction()

# Lets a library's users include its headers as the project does itself: "sim/base/id.h".
function(logquake_public_headers target)
  target_compile_features(${target} PUBLIC cxx_std_20)
  target_include_directories(${target}
    PUBLIC
      $<BUILD_INTERFACE:${PROJECT_SOURCE_DIR}>
      $<INSTALL_INTERFACE:${CMAKE_INSTALL_INCLUDEDIR}/logquake>)
  set_property(GLOBAL APPEND PROPERTY LOGQUAKE_INSTALLED_TARGETS ${target})
  logquake_use_prelude(${target} logquake_prelude)
endfunction()

# An installed library logquake::NAME: logquake_library(NAME SOURCES ... PUBLIC libraries [PRIVATE libraries]).
function(logquake_library name)
  cmake_parse_arguments(LIBRARY "" "" "SOURCES;PUBLIC;PRIVATE" ${ARGN})
  add_library(logquake_${name} ${LIBRARY_SOURCES})
  add_library(logquake::${name} ALIAS logquake_${name})
  set_target_properties(logquake_${name} PROPERTIES EXPORT_NAME ${name})
  logquake_public_headers(logquake_${name})
  target_link_libraries(logquake_${name} PUBLIC ${LIBRARY_PUBLIC} PRIVATE ${LIBRARY_PRIVATE} logquake::warnings)
endfunction()

add_custom_target(logquake_tests)
if(LOGQUAKE_BUILD_TESTS)
  file(CONFIGURE OUTPUT source_dir.cc CONTENT [[#include <string>
std::string logquake_source_dir() { return "@PROJECT_SOURCE_DIR@"; }
]] @ONLY)
  add_library(logquake_source_dir OBJECT ${CMAKE_CURRENT_BINARY_DIR}/source_dir.cc)
endif()

# The test program NAME_test: logquake_test(NAME SOURCES ... LIBRARIES ... [LABEL unit]). A further call with the same
# name adds to it: every program costs about ten seconds of compiling before its first test.
function(logquake_test name)
  if(NOT LOGQUAKE_BUILD_TESTS)
    return()
  endif()
  cmake_parse_arguments(TEST "" "LABEL" "SOURCES;LIBRARIES" ${ARGN})
  foreach(source IN LISTS TEST_SOURCES)
    get_filename_component(source ${source} ABSOLUTE)
    file(RELATIVE_PATH source ${PROJECT_SOURCE_DIR} ${source})
    set_property(GLOBAL APPEND_STRING PROPERTY LOGQUAKE_TEST_SOURCES "${source} ${name}\n")
  endforeach()
  if(TARGET ${name}_test)
    target_sources(${name}_test PRIVATE ${TEST_SOURCES})
    target_link_libraries(${name}_test PRIVATE ${TEST_LIBRARIES})
    return()
  endif()
  if(NOT TEST_LABEL)
    set(TEST_LABEL unit)
  endif()
  add_executable(${name}_test ${TEST_SOURCES})
  add_dependencies(logquake_tests ${name}_test)
  if("logquake::services_kit" IN_LIST TEST_LIBRARIES)
    logquake_link_for_speed(${name}_test)  # these tests spend their time in whole runs
  endif()
  target_link_libraries(${name}_test PRIVATE ${TEST_LIBRARIES} logquake::warnings GTest::gtest_main)
  # What is tested is optimised, not the tests themselves: they run once, and a third of the work is to compile them.
  target_compile_options(${name}_test PRIVATE -O0)
  logquake_use_prelude(${name}_test logquake_prelude_for_tests)
  target_link_libraries(${name}_test PRIVATE logquake_source_dir)
  if(NOT LOGQUAKE_PRELUDES)
    target_compile_options(${name}_test PRIVATE -include ${PROJECT_SOURCE_DIR}/cmake/source_dir.h)
  endif()
  if(LOGQUAKE_TESTS_TOGETHER)
    add_test(NAME ${name} COMMAND ${PROJECT_SOURCE_DIR}/cmake/run-together 600 $<TARGET_FILE:${name}_test>)
    set_tests_properties(${name} PROPERTIES LABELS ${TEST_LABEL} TIMEOUT 3600)
    if(NOT TEST_LABEL STREQUAL unit)
      # First, for they take the longest, and nobody shall wait for the last of them.
      set_tests_properties(${name} PROPERTIES COST 1000)
    endif()
  else()
    gtest_discover_tests(${name}_test
      TEST_PREFIX "${name}."
      DISCOVERY_TIMEOUT 60
      PROPERTIES LABELS ${TEST_LABEL} TIMEOUT 600)
  endif()
endfunction()

# logquake_must_not_link(PROGRAM LIBRARIES...) fails if the program gets one of them, however indirectly. The linker
# then finds any use of their functions. Call it when all libraries are defined.
function(logquake_must_not_link program)
  foreach(library IN LISTS ARGN)
    if(NOT TARGET ${library})
      message(FATAL_ERROR "logquake_must_not_link: there is no target ${library}")
    endif()
  endforeach()
  set(waiting ${program})
  set(seen ${program})
  while(waiting)
    list(POP_FRONT waiting target)
    get_property(own TARGET ${target} PROPERTY LINK_LIBRARIES)
    get_property(passed_on TARGET ${target} PROPERTY INTERFACE_LINK_LIBRARIES)
    foreach(library IN LISTS own passed_on)
      string(REPLACE "logquake::" "logquake_" library ${library})
      if(library IN_LIST ARGN)
        message(FATAL_ERROR "${program} must not link ${library}, which it gets from ${target}")
      elseif(TARGET ${library} AND NOT library IN_LIST seen)
        list(APPEND seen ${library})
        list(APPEND waiting ${library})
      endif()
    endforeach()
  endwhile()
endfunction()

# For `./check FOLDER`: each test source, and the test program that it is a part of.
function(logquake_write_test_folders)
  get_property(sources GLOBAL PROPERTY LOGQUAKE_TEST_SOURCES)
  file(WRITE ${PROJECT_BINARY_DIR}/test-sources.txt "${sources}")
endfunction()
