# awk -f summary.awk skips.txt results.xml results.log: summarises a test run. Lists the skipped tests with the reason
# and how to enable them, then the failed tests, then the totals. Exits with 1 if a test failed.

function advice(reason,    i) {
    for (i = 1; i <= rows; i++)
        if (reason ~ pattern[i])
            return remedy[i]
    return "not known; add a row to tests/skips.txt"
}

function recordSkip(test, reason) {
    if (!(reason in count))
        reasons[++reasonCount] = reason
    if ((reason, test) in seen)
        return
    seen[reason, test] = 1
    if (++count[reason] <= 3)
        names[reason] = names[reason] (count[reason] > 1 ? ", " : "") test (status[test] == "skipped" ? "" : " (in part)")
    if ("HALAB_EXPECTED_SKIPS" in ENVIRON && reason !~ ENVIRON["HALAB_EXPECTED_SKIPS"]) {
        isUnexpected[reason] = 1
        if (status[test] != "failed")
            remark[test] = " (a skip that is not expected)"
        status[test] = "failed"
    }
}

FILENAME == ARGV[1] && /^[^#]/ {
    split($0, columns, / +=> +/)
    pattern[++rows] = columns[1]
    remedy[rows] = columns[2]
}

# ctest's JUnit file. It also marks a test that could not start as skipped, but with a different message.
FILENAME == ARGV[2] && /^\t<testcase name="/ {
    split($0, parts, "\"")
    test = tests[++total] = parts[2]
    status[test] = /status="run"/ ? "passed" : "failed"
}
FILENAME == ARGV[2] && /^\t\t<skipped message="SKIP_RETURN_CODE/ { status[test] = "skipped" }

# ctest's log, with QtTest's lines: "SKIP   : Class::function(row) reason".
FILENAME == ARGV[3] && /^[0-9]+\/[0-9]+ Test: / { test = $3 }
FILENAME == ARGV[3] && /^SKIP   : / {
    reason = $0
    if (!sub(/^SKIP   : [^(]*\(\) /, "", reason)) {
        reason = substr(reason, index(reason, ") ") + 2)
        while (reason ~ /^[^(]*\) /) # the data row's name contains parentheses
            reason = substr(reason, index(reason, ") ") + 2)
    }
    recordSkip(test, reason)
}

END {
    if (reasonCount)
        print "Skipped, and so not tested:"
    for (i = 1; i <= reasonCount; i++) {
        reason = reasons[i]
        print "  " reason (reason in isUnexpected ? "   NOT EXPECTED" : "")
        print "    tests:     " names[reason] (count[reason] > 3 ? " and " count[reason] - 3 " more" : "")
        print "    to run it: " advice(reason)
    }
    for (i = 1; i <= total; i++) {
        if (++sum[status[tests[i]]] == 1 && status[tests[i]] == "failed")
            print "Failed:"
        if (status[tests[i]] == "failed")
            print "  " tests[i] remark[tests[i]]
    }
    printf "%d passed, %d failed, %d skipped\n", sum["passed"], sum["failed"], sum["skipped"]
    exit sum["failed"] > 0
}
