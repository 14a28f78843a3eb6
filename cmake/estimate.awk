# Estimates how long a running ninja build will take. Used by run_ninja in progress.sh.
#
#   awk -f estimate.awk -v jobs=N -v elapsed=SECONDS WORK_LIST NINJA_LOG
#
# WORK_LIST has a line "OBJECT WORK" for each file to compile (list_work.awk). NINJA_LOG has the entries of .ninja_log
# that this build has written. Prints the percentage of the work that is done, and the seconds left. The seconds are
# omitted until enough work has been timed on this machine.

BEGIN { measuredShareMin = 0.08 }

FILENAME == ARGV[1] {
    pending[$1] = $2
    total += $2
    next
}

$4 in pending {
    if (done == 0 || $1 / 1000 < firstStart)
        firstStart = $1 / 1000
    done += pending[$4]
    jobSeconds += ($2 - $1) / 1000
    delete pending[$4]
}

END {
    printf "%d", total ? 100 * done / total : 100
    if (done > measuredShareMin * total && done < total) {
        secondsPerWork = jobSeconds / done
        for (object in pending)
            if (pending[object] > largest)
                largest = pending[object]
        # With many cores, the largest file takes longer than an even share of the work.
        duration = secondsPerWork * (total / jobs > largest ? total / jobs : largest)
        left = firstStart + duration - elapsed
        printf " %d", (left > 0 ? left : 0)
    }
    print ""
}
