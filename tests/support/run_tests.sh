# Sourced by test.sh: runs the tests of a build folder in three phases, and says what did not run.
# shellcheck shell=bash
tests_folder=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)

# run_phase FOLDER NAME AT_ONCE CTEST_ARGUMENT...: adds to results.xml and results.log of FOLDER/Testing.
run_phase() {
    local folder=$1 name=$2 at_once=$3 code=0 from=$SECONDS
    shift 3
    echo "== Tests $name, $at_once at once"
    rm -f "$folder/Testing/phase.xml" "$folder/Testing/Temporary/LastTest.log"
    ctest --test-dir "$folder" --output-on-failure --no-label-summary --no-tests=ignore --output-junit Testing/phase.xml \
        --parallel "$at_once" "$@" || code=$?
    cat "$folder/Testing/phase.xml" >>"$folder/Testing/results.xml" 2>/dev/null || true
    cat "$folder/Testing/Temporary/LastTest.log" >>"$folder/Testing/results.log" 2>/dev/null || true
    phase_times+=("$name: $(((SECONDS - from) / 60)) min $(((SECONDS - from) % 60)) s")
    return $code
}

# run_tests FOLDER [CTEST ARGUMENT...]: its last line is the summary. HALAB_EXPECTED_SKIPS is a regular expression: where it
# is set, a skip whose reason does not match it is a failure. The variable closing_note is printed before the summary.
run_tests() {
    local folder=$1 code=0 phase_times=()
    local computing=$(($(nproc) + 1)) waiting=$((6 * $(nproc))) # those that compute wait now and then, too
    shift
    if ! "$tests_folder/support/own_network.sh" --possible; then
        echo "This system gives the tests no networks of their own. They run one after the other, which takes much longer."
        computing=1 waiting=1
    fi
    mkdir -p "$folder/Testing"
    : >"$folder/Testing/results.xml"
    : >"$folder/Testing/results.log"
    run_phase "$folder" "that compute" "$computing" -LE '^real-time$' "$@" || code=$?
    run_phase "$folder" "on real time" "$waiting" -L '^real-time$' -LE '^web$' "$@" || code=$?
    run_phase "$folder" "in a browser" "$computing" -L '^real-time$' -L '^web$' "$@" || code=$?
    echo
    echo "Tests ${phase_times[0]}; tests ${phase_times[1]}; tests ${phase_times[2]}."
    [ -z "${closing_note:-}" ] || echo "$closing_note"
    awk -f "$tests_folder/support/summary.awk" "$tests_folder/skips.txt" "$folder/Testing/results.xml" \
        "$folder/Testing/results.log" || code=$((code ? code : 8))
    return $code
}
