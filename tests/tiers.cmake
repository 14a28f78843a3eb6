# Assigns each test to a tier. ./test.sh runs the tests with the label `quick`, which is every test that no list below
# names. .ci/run adds the `slow` ones. Each entry is a regular expression for a whole test name.

# These need another program, or a privilege such as creating a network device.
halab_exclude_from_quick_tier(external
    "oracle\\..*" "web\\..*" ".*_oracle"
    app.course_day app.decimal_comma app.outside app.vote_page app.worlds base.workbook export.debian_runs
    export.export_checks export.export_cluster export.export_operator export.export_programs export.export_proof
    host.loopback host.program_world installed.completion installed.pages lab.guest prometheus.web_pages
    terminal.real_terminal)

# These take seconds to build or to run, or need more than a new system has, such as the recorded answers of the real
# programs (*_vector) or Debian's time zone files.
halab_exclude_from_quick_tier(slow ".*_vector"
    alertmanager.cluster_tls alertmanager.gossip_spread
    app.accessibility app.accessibility_menu app.by_ear app.calm_view app.charts app.class app.class_labs
    app.cluster_page app.code_in_texts app.configuration app.configuration_pieces app.controls app.course
    app.course_by_hand app.demo app.design_drafts app.designer app.diagnosis_help app.drafts app.drawing app.drill_page
    app.editing app.editor_room app.embed app.every_state app.evidence app.exercises app.export app.expression_answer
    app.expression_completion app.expression_heavy app.fault_commands app.figures app.fire_alert app.first_demo
    app.foreign_texts app.four_uses app.glossary app.group_cards app.guide_helps app.kind_looks app.lab_pictures
    app.lab_search app.lane_layout app.large_answers app.large_picture app.lesson app.lesson_help app.lesson_layout
    app.lesson_notes app.links app.linted app.looks app.loopback app.main_path app.manual app.menus app.moment_hold
    app.navigation app.new_lab app.notifications app.on_call app.one_count app.opening app.outputs app.own_cluster
    app.own_labs app.pack app.page_tree app.pair_page app.panes app.past app.phone app.picture app.picture_rules
    app.picture_truth app.platform app.present app.presentation app.progress_file app.query_page app.recordings
    app.reload app.runs app.scrape_cost app.scripts app.scripts_on_paper app.sequence app.serve app.several_answers
    app.sharing app.side_panel app.silence_tools app.small_screen app.spread app.spread_theory app.state_history
    app.state_picture app.states app.step_again app.step_charts app.step_timeline_view app.story app.takeaway app.talk
    app.talk_room app.time app.time_controls app.touch app.translated_window app.trial app.unsaved_work
    app.variation_view app.view_history app.watching app.window_memory app.window_size app.zips
    base.timezone
    convert.design_routing convert.draw_command convert.kept_faults convert.placement
    deploy.command_line deploy.fields deploy.saved_files
    drill.drill drill.drill_command drill.one_verdict
    explain.random_faults explain.surprises
    export.export_again export.export_command export.export_losses export.export_meaning export.export_practice
    export.export_releases export.export_runbook export.exports export.own_design export.secret_outputs
    export_update.edit_sequences export_update.opened_export export_update.renamed_export
    files.many_keys
    host.https host.tls host.web_config
    installed.foreign_files installed.interrupted_writes installed.nonsense installed.programs
    lab.advice lab.again lab.any_way lab.any_way_loopback lab.built_pairs lab.busy_machine lab.card_address lab.clusters
    lab.debrief lab.design_forms lab.drawing lab.every_lab_loopback lab.forks lab.held_alerts lab.incident_durations
    lab.incident_verdict lab.journal lab.lab_bundle lab.lab_files lab.lab_parts lab.labs lab.like_originals
    lab.main_path lab.near_misses lab.notification_kinds lab.old_progress lab.on_call lab.other_timings lab.own_pace
    lab.own_work lab.present_state lab.readable lab.recording lab.step_timeline lab.still_true lab.stop_points
    lab.think_first lab.true_sentences lab.undo lab.variation lab.weak_spots lab.wrong_ways
    lint.apart lint.scraps lint.unreadable
    observe.twin
    pairing.check_agrees pairing.properties pairing.rollout_run pairing.secret_audience pairing.verdict
    prometheus.storage_life
    scripts.compare_builds scripts.lint_selection scripts.namespaces scripts.systems scripts.test_run
    share.links
    terminal.lesson terminal.on_call terminal.whole_course
    tsdb.wal_faults tsdb.wal_log
    verdict.address_changes verdict.causes verdict.design_sweep verdict.drill_fidelity verdict.drill_mutants
    verdict.drill_shortcuts verdict.drill_targets verdict.export_trial verdict.renaming verdict.verdict_properties)

# Parts of the classes above that the quick tier does run.
halab_quick_subset(app exercises losesOnePrometheusByMouse)
halab_quick_subset(app exercises silenceTravelsByMouse)
halab_quick_subset(app lesson spaceAloneLeadsToTheEnd:lose-one-prometheus)
halab_quick_subset(base workbook everyPartIsXml encodesCells sheetNamesAreValidAndUnique)
halab_quick_subset(drill drill detectsFlaw:none reportsOneFindingPerCause)
halab_quick_subset(export exports exportsEveryLabToEveryTarget:lose-one-prometheus omitsSecrets)
halab_quick_subset(host loopback aTakenPortMovesTheHost publishedPortsAreOnTheMachine twoWorldsDoNotMeet
    eachHostCallsFromItsOwnAddress aHalfClosedClientGetsItsAnswer nothingIsLeftBehind)
halab_quick_subset(lab drawing editsOnlyTheLinesOfTheLink drawnPairNotifiesOnceWhenMachineFails)
halab_quick_subset(lab on_call playsTheCauseOfTheManual)
halab_quick_subset(share links opensVersion1Links randomLinksRoundTrip)
halab_quick_subset(terminal whole_course typedCommandsEarnAllPoints:silence-sync/short
    typedCommandsEarnAllPoints:lose-one-prometheus/short)
halab_quick_subset(verdict causes diagnosesReplicaLabelAcrossTwoAlertmanagers marksInsufficientRepairAsNotWorking)
