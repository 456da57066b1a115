# Builds examples/embedded as a user's project that takes logquake in: from a git repository (the commit that is
# checked out here), or with -D WAY=folder from a folder of sources. Nothing may be built but what it links.
set(work ${BUILD_DIR}/embedding-test/${WAY})
file(REMOVE_RECURSE ${work})

function(run)
  execute_process(COMMAND ${ARGN} COMMAND_ECHO STDOUT RESULT_VARIABLE code)
  if(NOT code EQUAL 0)
    message(FATAL_ERROR "failed with ${code}: ${ARGN}")
  endif()
endfunction()

if(WAY STREQUAL folder)
  set(source -D LOGQUAKE_FOLDER=${SOURCE_DIR})
else()
  execute_process(COMMAND git -C ${SOURCE_DIR} rev-parse HEAD
    OUTPUT_VARIABLE revision OUTPUT_STRIP_TRAILING_WHITESPACE COMMAND_ERROR_IS_FATAL ANY)
  set(source -D LOGQUAKE_REPOSITORY=file://${SOURCE_DIR} -D LOGQUAKE_REVISION=${revision})
endif()
run(${CMAKE_COMMAND} -G Ninja -S ${SOURCE_DIR}/examples/embedded -B ${work} ${source}
  -D CMAKE_CXX_COMPILER=${CXX_COMPILER} -D CMAKE_UNITY_BUILD=ON -D CMAKE_UNITY_BUILD_BATCH_SIZE=0)
run(${CMAKE_COMMAND} --build ${work} --parallel 2)
run(${work}/lost-answer)

file(GLOB_RECURSE libraries RELATIVE ${work} ${work}/*.a)
list(FILTER libraries EXCLUDE REGEX "liblogquake_(base|sim)\\.a$")
if(libraries)
  message(FATAL_ERROR "also built, though nothing links it: ${libraries}")
endif()
