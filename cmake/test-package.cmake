# Installs the build into a fresh prefix, then configures, builds and tests an example against it.
set(work ${BUILD_DIR}/package-test/${NAME})
file(REMOVE_RECURSE ${work})

function(run)
  execute_process(COMMAND ${ARGN} COMMAND_ECHO STDOUT RESULT_VARIABLE code)
  if(NOT code EQUAL 0)
    message(FATAL_ERROR "failed with ${code}: ${ARGN}")
  endif()
endfunction()

run(${CMAKE_COMMAND} --install ${BUILD_DIR} --prefix ${work}/prefix)
run(${CMAKE_COMMAND} -E chdir ${work} ${CMAKE_COMMAND} -E env --unset=LOGQUAKE_LIBRARY
  prefix/bin/logquake run kafka-acks-all --seed 1)
foreach(file man/man1/logquake.1 bash-completion/completions/logquake zsh/*/_logquake)
  file(GLOB found ${work}/prefix/share/${file}*)
  if(NOT found)
    message(FATAL_ERROR "share/${file} is not installed")
  endif()
endforeach()
if(EXISTS ${work}/prefix/include/logquake/app/init/init.h)
  message(FATAL_ERROR "an internal header is installed that no public one includes")
endif()
run(${CMAKE_COMMAND} -G Ninja -S ${EXAMPLE_DIR} -B ${work}/build
  -D CMAKE_PREFIX_PATH=${work}/prefix -D CMAKE_CXX_COMPILER=${CXX_COMPILER})
run(${CMAKE_COMMAND} --build ${work}/build --parallel 2)
run(${CMAKE_CTEST_COMMAND} --test-dir ${work}/build --output-on-failure --no-tests=error)
