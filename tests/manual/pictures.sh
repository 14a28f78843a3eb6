#!/usr/bin/env bash
# pictures.sh [BIN_FOLDER]: regenerates docs/images from the program, by default from build/quick/bin.
#
# The screenshots come from GUI tests and from the script player (tests/app/guide/script_player.h). Needs the target test_app
# and ImageMagick, but no display. docs/images changes only if every picture succeeds.
#
# The tests do not reach the moments of these screenshots. Take them from the real window, at 1366 × 820:
# - start: the start page without any progress
# - weak-spots, designer, export: the tutorial's cluster before "Fix it", with InstanceDown selected, and its export
# - drill: the finished drill of docs/examples/monitoring
# - terminal: `halab run 2` at its first pause, in a terminal of 110 × 39
set -euo pipefail
root=$(realpath "$(dirname "${BASH_SOURCE[0]}")/../..")
bin=$(realpath -m "${1:-$root/build/quick/bin}")

die() {
    echo "$*" >&2
    exit 1
}

[ -x "$bin/test_app" ] || die "$bin/test_app is missing. Build it with: cmake --build --preset quick --target test_app"
command -v convert >/dev/null || die "ImageMagick is missing. Install the package imagemagick."
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT
cd "$scratch"
mkdir images
export QT_QPA_PLATFORM=offscreen HALAB_SOURCE_DIR=$root HALAB_BIN_DIR=$bin HALAB_SCREENSHOTS=$scratch LC_ALL=C.UTF-8
# The day plan starts at the current time. In this time zone, it is morning.
TZ=LAB$(($(date -u +%-H) - 9))
export TZ

# run_test CLASS [FUNCTION...]. The script player marks a failed command with "!!".
run_test() {
    echo "test_app $*"
    if ! "$root/tests/support/own_network.sh" "$bin/test_app" "$@" >log 2>&1 || grep -q '^  !!' log; then
        die "$(<log)"
    fi
}

# play COMMAND...
play() {
    printf '%s\n' "$@" >script
    HALAB_SCRIPT=script run_test scripts
}

# save_image NAME SCREENSHOT [CROP]: reduces the screenshot to a palette, which keeps it small.
save_image() {
    convert "$2.png" -crop "${3:-100%x100%+0+0}" +repage +dither -colors 255 -strip -quality 90 "PNG8:images/$1.png"
}

# record_frames FIRST LAST: prints commands that take a frame after each second of lab time.
record_frames() { seq -f $'wait 1\npicture frame-%02g' "$1" "$2"; }

# The animation shows a lab on real sockets.
HALAB_RUNTIME=loopback play 'open lose-one-prometheus' 'number 1 8' 'click nextStep' 'picture frame-00' 'stop prometheus-2' \
    "$(record_frames 1 5)" 'wait 5' 'picture frame-06' 'click Continue' "$(record_frames 7 10)" 'until one' \
    'picture frame-11' 'click nextStep' 'wait 1' 'picture deduplication' \
    'page prometheus-1 config' 'picture editor'
convert -delay 120 frame-*.png -delay 300 frame-11.png -crop 1440x546+0+0 +repage +dither +remap \
    -layers Optimize -loop 0 images/exercise-2.gif
save_image window frame-11
save_image ha-deduplication deduplication 1080x845+360+55
save_image editor editor
play 'open split-brain' 'number 2 3' 'click nextStep' 'cut alertmanager-1 alertmanager-2' 'stop app-1' \
    'click Continue' 'wait 5' 'wait 5' 'until alone' 'picture partition'
save_image ha-partition partition 1080x845+360+55
run_test evidence 'showsWhatTheLabIsAbout:a failover' 'showsWhatTheLabIsAbout:a crash loop'
save_image samples evidence-elected-replica-5
save_image pods evidence-killed-by-a-probe-4
run_test side_panel makesPairOfRestoredFiles saysWhatAFormOrAMoveTakesFromThePager
save_image cluster design-routes-light
save_image pair pair 1366x691+0+77
run_test figures capturesScreenshots:large
save_image details figures-large-light
run_test accessibility_menu buttonsAreLargeEnough
save_image contrast accessibility-contrast-lab-light
run_test recordings finishCardOffersReportAndRecording opensRecordingWithAllViews
save_image recording recording-light
run_test present stepsThroughLessonByKeyboard
save_image projector present-takeaway
save_image ha-replicas present-light 1440x680+0+0
run_test vote_page phoneVotesReloadsAndSeesNextQuestion
convert vote-spread.png -resize x600 \( vote-phone-390.png -resize x600 \) -bordercolor gray70 -border 1 +append vote.png
save_image vote vote
run_test class displaysAndExportsSampleClass
save_image class class-light 1090x566+0+297 # below the notice of a build without the web app
run_test course trackPrefillsDayPlan
save_image plan course-plan-from-a-way
run_test sharing momentLinkRestoresRunAndResumes
save_image link link-moment 624x240+0+0
run_test embed showsTopologyAndGuideWithInspectorOnDemand:wide
save_image embed embed-wide
run_test fire_alert firesAndResolvesByMouse
save_image fire cluster-fire-light
run_test watching showsWatchedServersAsNodes reportsOutageAsEvents
save_image watch watching-incident-light
run_test story savesScreenshots:large
save_image explain story-large-light

cp images/* "$root/docs/images"
du -sh "$root/docs/images"
