# Lessons: scenarios with a question, whose learner mends them; knows no model.
add_library(logquake_lesson
  bilingual.cc
  bilingual_reader.cc
  class_report.cc
  exercise.cc
  learner_file.cc
  lesson.cc
  lesson_proof.cc
  lesson_runs.cc
  lesson_shelf.cc
  lesson_text.cc
  new_lesson.cc
  progress.cc
  repair.cc)
add_library(logquake::lesson ALIAS logquake_lesson)
set_target_properties(logquake_lesson PROPERTIES EXPORT_NAME lesson)
logquake_public_headers(logquake_lesson)
target_link_libraries(logquake_lesson
  PUBLIC logquake::engine
  PRIVATE logquake::shrink nlohmann_json::nlohmann_json logquake::warnings)

logquake_test(hunt
  SOURCES
    bilingual_test.cc
    learner_file_test.cc
    lesson_test.cc
    repair_test.cc
    ../../harness/scenario/trial_kit.cc
  LIBRARIES logquake::lesson)
