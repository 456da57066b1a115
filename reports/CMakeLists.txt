add_library(logquake_reports
  carried_scenario.cc
  compared_run.cc
  deflate.cc
  field_values.cc
  flow_table.cc
  github_annotations.cc
  harm.cc
  hidden_passwords.cc
  html_chain.cc
  html_clauses.cc
  html_report.cc
  html_timeline.cc
  interest.cc
  json_report.cc
  junit_report.cc
  markdown_summary.cc
  older_texts.cc
  outcome.cc
  page_choice.cc
  page_columns.cc
  page_data.cc
  page_files.cc
  page_lesson.cc
  page_templates.cc
  plain_text.cc
  row_content.cc
  run_report.cc
  schema.cc
  story.cc
  text_report.cc
  timeline.cc
  way_story.cc
  ways.cc
  secret_scan.cc
  string_literal.cc)
logquake_embeds(page_files.cc LOGQUAKE_PAGE_JS page/page.js)
logquake_embeds(page_files.cc LOGQUAKE_PAGE_CSS page/page.css)
add_library(logquake::reports ALIAS logquake_reports)
set_target_properties(logquake_reports PROPERTIES EXPORT_NAME reports)
logquake_public_headers(logquake_reports)
target_link_libraries(logquake_reports
  PUBLIC logquake::sim
  PRIVATE nlohmann_json::nlohmann_json ZLIB::ZLIB logquake::warnings)

logquake_test(reports
  SOURCES
    field_values_test.cc
    hidden_passwords_test.cc
    html_report_test.cc
    interest_test.cc
    json_report_test.cc
    junit_report_test.cc
    older_texts_test.cc
    page_data_test.cc
    page_lesson_test.cc
    plain_text_test.cc
    row_content_test.cc
    run_report_test.cc
    sample_report.cc
    story_test.cc
    text_report_test.cc
    timeline_test.cc
    way_story_test.cc
    ways_test.cc
  LIBRARIES logquake::reports logquake::sim_testing nlohmann_json::nlohmann_json rapidcheck ZLIB::ZLIB)

add_subdirectory(page)
