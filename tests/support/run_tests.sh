# Sourced by test.sh: runs the tests of a build folder in three phases, and reports which were skipped.
# shellcheck shell=bash
tests_folder=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)

# run_phase FOLDER NAME JOBS CTEST_ARGUMENT...: runs ctest and appends to results.xml and results.log in
# FOLDER/Testing.
run_phase() {
    local folder=$1 name=$2 jobs=$3 code=0 started=$SECONDS
    shift 3
    echo "== Tests $name, $jobs at once"
    rm -f "$folder/Testing/phase.xml" "$folder/Testing/Temporary/LastTest.log"
    ctest --test-dir "$folder" --output-on-failure --no-label-summary --no-tests=ignore --output-junit Testing/phase.xml \
        --parallel "$jobs" "$@" || code=$?
    cat "$folder/Testing/phase.xml" >>"$folder/Testing/results.xml" 2>/dev/null || true
    cat "$folder/Testing/Temporary/LastTest.log" >>"$folder/Testing/results.log" 2>/dev/null || true
    phase_times+=("$name: $(((SECONDS - started) / 60)) min $(((SECONDS - started) % 60)) s")
    return $code
}

# run_tests FOLDER [CTEST ARGUMENT...]: runs all phases, then prints $closing_note and the summary. If the regular
# expression HALAB_EXPECTED_SKIPS is set, a skip whose reason does not match it counts as a failure.
run_tests() {
    local folder=$1 code=0 phase_times=()
    local cpu_jobs=$((2 * $(nproc))) real_time_jobs=$((6 * $(nproc))) # tests of the window also wait for animations
    local browser_jobs=$(($(nproc) + 1))
    shift
    if ! "$tests_folder/support/own_network.sh" --possible; then
        echo "This system gives the tests no networks of their own. They run one after the other, which takes much longer."
        cpu_jobs=1 browser_jobs=1 real_time_jobs=1
    fi
    mkdir -p "$folder/Testing"
    : >"$folder/Testing/results.xml"
    : >"$folder/Testing/results.log"
    # The classes share the drills of labs (shared_drill_runs.h). Those of an earlier build could be wrong.
    local -x HALAB_DRILL_RUNS
    HALAB_DRILL_RUNS=$(realpath "$folder/Testing")/drill-runs
    rm -rf "$HALAB_DRILL_RUNS" && mkdir "$HALAB_DRILL_RUNS"
    run_phase "$folder" "that compute" "$cpu_jobs" -LE '^real-time$' "$@" || code=$?
    run_phase "$folder" "on real time" "$real_time_jobs" -L '^real-time$' -LE '^web$' "$@" || code=$?
    run_phase "$folder" "in a browser" "$browser_jobs" -L '^real-time$' -L '^web$' "$@" || code=$?
    echo
    echo "Tests ${phase_times[0]}; tests ${phase_times[1]}; tests ${phase_times[2]}."
    [ -z "${closing_note:-}" ] || echo "$closing_note"
    awk -f "$tests_folder/support/summary.awk" "$tests_folder/skips.txt" "$folder/Testing/results.xml" \
        "$folder/Testing/results.log" || code=$((code ? code : 8))
    return $code
}
