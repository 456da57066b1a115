# cmake --install: libraries, headers, the package for find_package(logquake). Included last, when every
# folder has named what it installs.
include(CMakePackageConfigHelpers)

set(package_dir ${CMAKE_INSTALL_LIBDIR}/cmake/logquake)

get_property(installed GLOBAL PROPERTY LOGQUAKE_INSTALLED_TARGETS)
list(REMOVE_DUPLICATES installed)
set_target_properties(logquake_warnings PROPERTIES EXPORT_NAME warnings)
# ./quickstart builds only the program, so `cmake --install` builds the libraries that it left out.
foreach(library logquake_linearizability logquake_scenario_testing)
  if(TARGET ${library})
    install(CODE "
      if(NOT EXISTS [[$<TARGET_FILE:${library}>]])
        execute_process(COMMAND [[${CMAKE_COMMAND}]] --build [[${CMAKE_BINARY_DIR}]] --target installed
          COMMAND_ERROR_IS_FATAL ANY)
      endif()" COMPONENT development)
  endif()
endforeach()
install(TARGETS ${installed} logquake_warnings EXPORT logquakeTargets
  ARCHIVE DESTINATION ${CMAKE_INSTALL_LIBDIR} COMPONENT development)
# All that is installed, and no tests.
add_custom_target(installed)
add_dependencies(installed logquake ${installed})

install(TARGETS logquake RUNTIME DESTINATION ${CMAKE_INSTALL_BINDIR})
# `logquake explain` and reports quote the rule book.
install(DIRECTORY docs/spec DESTINATION ${CMAKE_INSTALL_DATADIR}/logquake)
install(DIRECTORY fixtures scenarios/library scenarios/lessons DESTINATION ${CMAKE_INSTALL_DATADIR}/logquake
  PATTERN target EXCLUDE)
install(EXPORT logquakeTargets NAMESPACE logquake:: DESTINATION ${package_dir} COMPONENT development)

install(CODE "
  set(SOURCE_DIR [[${PROJECT_SOURCE_DIR}]])
  set(INCLUDE_DIR [[${CMAKE_INSTALL_INCLUDEDIR}/logquake]])
  include([[${PROJECT_SOURCE_DIR}/cmake/install-headers.cmake]])" COMPONENT development)
# The READMEs' links lead to these.
install(FILES README.md README.ko.md CHANGELOG.md CONTRIBUTING.md LICENSE DESTINATION ${CMAKE_INSTALL_DOCDIR})
install(DIRECTORY docs examples DESTINATION ${CMAKE_INSTALL_DOCDIR})

configure_package_config_file(cmake/logquakeConfig.cmake.in ${PROJECT_BINARY_DIR}/logquakeConfig.cmake
  INSTALL_DESTINATION ${package_dir})
write_basic_package_version_file(${PROJECT_BINARY_DIR}/logquakeConfigVersion.cmake COMPATIBILITY AnyNewerVersion)
install(FILES ${PROJECT_BINARY_DIR}/logquakeConfig.cmake ${PROJECT_BINARY_DIR}/logquakeConfigVersion.cmake
  cmake/LogquakeLibraries.cmake DESTINATION ${package_dir} COMPONENT development)

# The examples are built as a user builds them: against an installed package.
if(LOGQUAKE_BUILD_TESTS)
  function(logquake_test_example name folder label)
    add_test(NAME ${name}
      COMMAND ${CMAKE_COMMAND}
        -D BUILD_DIR=${PROJECT_BINARY_DIR}
        -D NAME=${name}
        -D EXAMPLE_DIR=${folder}
        -D CXX_COMPILER=${CMAKE_CXX_COMPILER}
        -P ${PROJECT_SOURCE_DIR}/cmake/test-package.cmake)
    set_tests_properties(${name} PROPERTIES LABELS "package;${label}" TIMEOUT 600)
  endfunction()

  # The examples of 0.6.0 are the promise to programs, so CI builds them. Today's are built before a release.
  file(ARCHIVE_EXTRACT INPUT ${PROJECT_SOURCE_DIR}/conformance/released/examples-0.6.0.tar.gz
    DESTINATION ${PROJECT_BINARY_DIR}/examples-0.6.0)
  # This scenario loses data on its one broker, so it takes the changelog's upgrade step.
  file(READ ${PROJECT_BINARY_DIR}/examples-0.6.0/seat-booking/booking.toml booking)
  file(WRITE ${PROJECT_BINARY_DIR}/examples-0.6.0/seat-booking/booking.toml "defaults = \"0.6\"\n${booking}")
  set(examples api-tour property-tests replicated-counter replicated-register seat-booking)
  foreach(example ${examples})
    logquake_test_example(released.ExampleBuilds.${example} ${PROJECT_BINARY_DIR}/examples-0.6.0/${example} slow)
  endforeach()
  logquake_test_example(released.ExampleBuilds.manual ${PROJECT_SOURCE_DIR}/conformance/released/manual slow)
  find_program(LOGQUAKE_KCAT kcat)
  if(LOGQUAKE_KCAT)
    list(APPEND examples served-tests)
  endif()
  foreach(example ${examples})
    logquake_test_example(package.BuildsAgainstTheInstalledPackage.${example}
      ${PROJECT_SOURCE_DIR}/examples/${example} release)
  endforeach()

  foreach(way git folder)
    add_test(NAME package.IsPartOfAnotherProject.${way}
      COMMAND ${CMAKE_COMMAND}
        -D BUILD_DIR=${PROJECT_BINARY_DIR}
        -D SOURCE_DIR=${PROJECT_SOURCE_DIR}
        -D WAY=${way}
        -D CXX_COMPILER=${CMAKE_CXX_COMPILER}
        -P ${PROJECT_SOURCE_DIR}/cmake/test-embedding.cmake)
    set_tests_properties(package.IsPartOfAnotherProject.${way} PROPERTIES LABELS "package;release" TIMEOUT 600)
  endforeach()
endif()
