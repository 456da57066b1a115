#!/bin/sh
exec logquake hunt "./$1" --seeds 1..2000 --jobs 1 --out "$TEST_UNDECLARED_OUTPUTS_DIR/results"
