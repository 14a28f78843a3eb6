# Assigns each test to a tier. ./test.sh runs the tests with the label `quick`, which is every test that no list below
# names. ./test.sh --all runs the others, too. Each entry is a regular expression for a whole test name.

# These need recorded responses of the upstream programs, which are not part of the project.
halab_exclude_from_quick_tier(vectors ".*_vector")

# These need a program that the quick tier does not install, or a privilege such as creating a network device.
halab_exclude_from_quick_tier(external
    "oracle\\..*" "web\\..*" ".*_oracle"
    app.course_day app.decimal_comma app.outside app.recordings app.vote_page app.worlds base.workbook export.debian_runs
    export.export_checks deploy.fields export.export_cluster export.export_operator
    export.export_programs export.export_proof host.loopback host.program_world installed.completion installed.pages lab.guest
    prometheus.web_pages scripts.lint_selection scripts.namespaces scripts.test_run terminal.real_terminal)

# This tests the web app's reader of Debian's time zone files. Those of conda-forge lack the future transitions.
halab_exclude_from_quick_tier(external base.timezone)

# These use more than about five seconds of CPU time, or wait for more than about twenty.
halab_exclude_from_quick_tier(slow
    app.accessibility app.accessibility_menu app.by_ear app.class app.class_labs app.cluster_page
    app.configuration app.controls app.course app.course_by_hand app.drill_page app.editor_room app.embed
    app.every_state app.exercises app.export app.figures app.guide_helps app.large_picture app.lesson app.loopback
    app.navigation app.own_cluster app.own_labs app.phone app.picture app.present app.query_page app.runs
    app.several_answers app.sharing app.silence_tools app.state_picture app.states app.step_again app.step_charts
    app.story app.time app.translated_window app.trial app.unsaved_work app.variation_view app.watching app.window_size
    app.evidence app.lesson_layout app.picture_truth app.picture_rules app.designer app.step_stage app.demo app.drawing app.moment_hold
    app.menus app.takeaway lab.main_path
    app.reload app.calm_view app.window_memory app.talk app.talk_room app.four_uses verdict.renaming
    verdict.verdict_properties verdict.address_changes verdict.drill_targets lab.weak_spots
    pairing.check_agrees pairing.secret_audience drill.one_verdict verdict.design_sweep
    verdict.drill_shortcuts
    verdict.drill_fidelity verdict.drill_mutants export.export_meaning verdict.export_trial
    export.secret_outputs lint.unreadable installed.nonsense installed.programs
    lab.on_call lab.incident_verdict lab.incident_durations
    app.on_call terminal.on_call lab.old_progress lab.other_timings lab.variation
    lab.any_way lab.any_way_loopback lab.built_pairs lab.busy_machine lab.debrief lab.every_command
    lab.every_lab_loopback lab.forks lab.idle_student lab.near_misses lab.omitted_steps lab.recording lab.same_seed
    app.diagnosis_help lab.present_state lab.undo lab.drawing lab.design_forms convert.design_routing app.side_panel app.pair_page app.lesson_help app.design_drafts app.drafts app.first_demo installed.foreign_files installed.interrupted_writes
    lab.card_address lab.demonstrations lab.own_pace lab.own_work lab.repair_mutants lab.step_timeline lab.stop_points lab.true_sentences lab.wrong_ways terminal.whole_course)

# These limit the processor time for large inputs. The quick tier also runs with sanitizers, which multiply that time.
halab_exclude_from_quick_tier(slow app.expression_heavy app.large_answers)

# These take a few seconds each to build and run, and other classes of their module stay in the quick tier. Nightly, they
# run with it in the builds with sanitizers and with optimisation.
halab_exclude_from_quick_tier(extended
    alertmanager.cluster_tls alertmanager.gossip_spread app.charts app.code_in_texts app.configuration_pieces
    app.editing app.expression_answer app.expression_completion app.fault_commands app.fire_alert app.foreign_texts
    app.glossary app.group_cards app.kind_looks app.lab_pictures app.lab_search app.lane_layout app.lesson_notes
    app.links app.linted app.looks app.manual app.new_lab app.notifications app.one_count app.opening app.outputs app.pack
    app.page_tree app.panes app.past app.platform app.presentation app.progress_file app.scrape_cost
    app.scripts app.scripts_on_paper app.sequence app.serve app.small_screen app.spread app.spread_theory
    app.state_history app.step_timeline_view app.time_controls app.touch app.view_history app.zips convert.draw_command
    convert.kept_faults convert.placement deploy.command_line deploy.saved_files drill.drill drill.drill_command
    explain.random_faults explain.surprises export.export_again export.export_command export.export_losses
    export.export_practice export.export_releases export.export_runbook export.exports files.many_keys host.https
    export.own_design export_update.opened_export export_update.renamed_export export_update.edit_sequences
    host.tls host.web_config lab.advice lab.again lab.clusters lab.held_alerts lab.journal lab.lab_bundle lab.lab_files
    lab.labs lab.like_originals lab.notification_kinds lab.readable lab.still_true lab.think_first lint.apart
    lint.scraps observe.twin pairing.properties pairing.rollout_run pairing.verdict
    prometheus.storage_life verdict.causes scripts.compare_builds scripts.systems share.links
    terminal.lesson tsdb.wal_faults tsdb.wal_log
    app.demo.quick export.export_meaning.quick installed.foreign_files.quick installed.programs.quick)

# Parts of the classes above that the quick tier does run, unless they are `extended`. --all runs the classes instead.
halab_quick_subset(alertmanager api_datetime_vector aDateAlone otherForms)
halab_quick_subset(alertmanager dedup_vector everyRowHasItsReason)
halab_quick_subset(app demo terminalNarratesBothWorkshopExercises)
halab_quick_subset(app exercises losesOnePrometheusByMouse)
halab_quick_subset(app exercises silenceTravelsByMouse)
halab_quick_subset(app lesson spaceAloneLeadsToTheEnd:lose-one-prometheus)
halab_quick_subset(base timezone localTimeAccountsForDaylightSaving browserBackendRejectsUnknownZones)
halab_quick_subset(base workbook everyPartIsXml encodesCells sheetNamesAreValidAndUnique)
halab_quick_subset(drill drill detectsFlaw:none reportsOneFindingPerCause)
halab_quick_subset(export export_meaning writesPlatformSettings listsWhatItCannotCarryOver usesNameAndNamespace)
halab_quick_subset(export exports exportsEveryLabToEveryTarget:lose-one-prometheus omitsSecrets)
halab_quick_subset(verdict export_trial cancelledTrialIsNotGreen)
halab_quick_subset(host loopback aTakenPortMovesTheHost publishedPortsAreOnTheMachine twoWorldsDoNotMeet
    eachHostCallsFromItsOwnAddress aHalfClosedClientGetsItsAnswer nothingIsLeftBehind)
halab_quick_subset(installed foreign_files preservesUsersWork)
halab_quick_subset(installed programs installsWorldReadableFiles printsVersionAndCommit opensWindowWithRunningLab)
halab_quick_subset(lab drawing editsOnlyTheLinesOfTheLink drawnPairNotifiesOnceWhenMachineFails)
halab_quick_subset(lab on_call playsTheCauseOfTheManual)
halab_quick_subset(lab near_misses nearMissesDoNotPass:silence-sync nearMissesDoNotPass:lose-one-prometheus)
halab_quick_subset(prometheus api_vector whatLaterReleasesAnswer writesValuesAsTheRealOne)
halab_quick_subset(promql series_vector notation endlessRepetitionsAreRefused)
halab_quick_subset(verdict causes diagnosesReplicaLabelAcrossTwoAlertmanagers marksInsufficientRepairAsNotWorking)
halab_quick_subset(share links opensVersion1Links randomLinksRoundTrip)
halab_quick_subset(terminal whole_course typedCommandsEarnAllPoints:silence-sync
    typedCommandsEarnAllPoints:lose-one-prometheus)
