add_library(logquake_reports
  html/carried_scenario.cc
  html/compared_run.cc
  html/deflate.cc
  story/field_values.cc
  story/clues.cc
  text/flow_table.cc
  machine/github_annotations.cc
  account.cc
  account_text.cc
  machine/open_metrics.cc
  covers.cc
  deviation_text.cc
  question.cc
  harm.cc
  harm_kind.cc
  story/aftermath.cc
  text/brief_report.cc
  text/result_heading.cc
  secrets/hidden_passwords.cc
  html/html_banner.cc
  html/html_chain.cc
  html/html_clauses.cc
  locales/html_phrase.cc
  html/html_pipeline.cc
  html/html_report.cc
  html/html_timeline.cc
  story/interest.cc
  machine/json_report.cc
  machine/junit_report.cc
  machine/markdown_summary.cc
  story/older_texts.cc
  bans.cc
  judge/causes.cc
  judge/data_rules.cc
  judge/dead_links.cc
  judge/deviation_rules.cc
  judge/findings.cc
  judge/flow_rules.cc
  judge/harm_explanation.cc
  judge/headline.cc
  judge/judge.cc
  judge/main_harms.cc
  locales/catalogue.cc
  locales/korean.cc
  locales/phrase_json.cc
  html/page_choice.cc
  html/page_columns.cc
  html/page_data.cc
  html/page_fields.cc
  html/page_files.cc
  html/page_lesson.cc
  story/page_templates.cc
  plain_text.cc
  story/row_content.cc
  run_report.cc
  report_phrases.cc
  seen_program.cc
  machine/schema.cc
  story/story.cc
  text/pipeline_text.cc
  text/text_report.cc
  story/timeline.cc
  timing.cc
  story/way_story.cc
  story/ways.cc
  secrets/secret_scan.cc
  secrets/string_literal.cc)
logquake_embeds(html/page_files.cc LOGQUAKE_PAGE_JS page/page.js)
logquake_embeds(html/page_files.cc LOGQUAKE_PAGE_CSS page/page.css)
logquake_embeds(locales/korean.cc LOGQUAKE_KOREAN_PO locales/ko.po)
add_library(logquake::reports ALIAS logquake_reports)
set_target_properties(logquake_reports PROPERTIES EXPORT_NAME reports)
logquake_public_headers(logquake_reports)
target_link_libraries(logquake_reports
  PUBLIC logquake::sim
  PRIVATE nlohmann_json::nlohmann_json ZLIB::ZLIB logquake::warnings)

logquake_test(reports
  SOURCES
    story/field_values_test.cc
    story/clues_test.cc
    secrets/hidden_passwords_test.cc
    html/html_report_test.cc
    story/interest_test.cc
    machine/json_report_test.cc
    machine/junit_report_test.cc
    story/older_texts_test.cc
    html/page_data_test.cc
    html/page_lesson_test.cc
    judge/harm_explanation_test.cc
    locales/catalogue_test.cc
    plain_text_test.cc
    story/row_content_test.cc
    run_report_test.cc
    sample_report.cc
    story/story_test.cc
    text/text_report_test.cc
    story/timeline_test.cc
    timing_test.cc
    story/way_story_test.cc
    story/ways_test.cc
  LIBRARIES logquake::reports logquake::sim_testing nlohmann_json::nlohmann_json rapidcheck ZLIB::ZLIB)

add_subdirectory(page)
