// Run scenarios and check invariants: kits, checkers, shrinking, reports and the command line.
// Link logquake::cli. See docs/api.md.
#pragma once

#include "harness/cli/command_line.h"
#include "harness/document/document.h"
#include "harness/document/table_reader.h"
#include "harness/run/allow_programs.h"
#include "harness/run/runner.h"
#include "harness/scenario/catalog.h"
#include "harness/scenario/checker.h"
#include "harness/scenario/composite_world.h"
#include "harness/scenario/excuse.h"
#include "harness/scenario/grants.h"
#include "harness/scenario/kit.h"
#include "harness/scenario/remedy.h"
#include "harness/scenario/scenario.h"
#include "harness/scenario/subsystem.h"
#include "harness/shrink/shrink.h"
#include "reports/flow.h"
#include "reports/harm.h"
#include "reports/run_report.h"
#include "reports/text/text_report.h"
#include "reports/timing.h"
