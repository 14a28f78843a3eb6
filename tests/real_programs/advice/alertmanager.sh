# Scenarios of advice.sh about clustering, silences and restarts of Alertmanager.
# shellcheck shell=bash disable=SC2154 # advice.sh sets the shared variables

scenario_all_peers() {
    start_alertmanager 1 '2 3'
    start_alertmanager 2 "$(choose '1 3' 1)"
    start_alertmanager 3 "$(choose '1 2' 1)"
    sleep 15
    stop TERM am1 am2
    start_alertmanager 2 "$(choose '1 3' 1)"
    sleep 75
    expect "members after restarting one" "$(am_metric 2 cluster_members)" ==2
    stop KILL am2 am3
    start_alertmanager 3 "$(choose '1 2' 1)"
    start_alertmanager 2 "$(choose '1 3' 1)"
    post_alert '2 3' Test
    sleep 70
    expect "notifications after restarting all" "$(count_firing Test)" ==1 ==2
}

scenario_peer_name() {
    printf '127.0.1.%s peers\n' 1 2 >hosts
    mount --bind hosts /etc/hosts
    start_alertmanager 2 ''
    start_alertmanager 1 '' "--cluster.peer=$(choose peers 127.0.1.2):9094"
    expect "members" "$(am_metric 1 cluster_members)" ==2
    stop TERM am2
    start_alertmanager 3 ''
    printf '127.0.1.%s peers\n' 1 3 >hosts
    sleep 25
    expect "members after the move" "$(am_metric 3 cluster_members)" ==2 ==1
}

scenario_udp() {
    advised || block 'udp dport 9094'
    start_cluster 2
    local i
    for i in 1 2 3 4 5 6; do post_alert '1 2' "Test$i"; sleep 10; done
    sleep 50
    expect "members" "$(am_metric 1 cluster_members)" ==2
    expect "pings" "$(am_metric 1 cluster_pings_seconds_count)" '>0' ==0
    expect "notifications for six alerts" "$(count_firing 'Test.')" ==6 '>6'
}

expect_no_ghost() { # ROUTE_KEYS [FLAG...]
    local n
    for n in 1 2 3; do configure_alertmanager "$n" "$1"; done
    start_cluster 3 "${@:2}"
    post_alert '1 2 3' Ghost 45
    sleep 375
    expect "firing notifications" "$(count_firing Ghost)" ==1 '>1'
    expect "resolved notifications" "$(count_resolved Ghost)" ==1 '>1'
}
scenario_ghost_interval() { expect_no_ghost "$(choose '' 'group_interval: 25s')"; }
scenario_ghost_timeout() { expect_no_ghost 'group_interval: 25s' "--cluster.peer-timeout=$(choose 10s 15s)"; }

scenario_slow_receiver() {
    stop TERM webhook
    start_receiver webhook 8080 --answer.delay=20s
    start_cluster 2 "--cluster.peer-timeout=$(choose 30s 15s)"
    post_alert '1 2' Test
    sleep 90
    expect "notifications" "$(count_firing Test)" ==1 ==2
    expect "group keys" "$(http 127.0.0.1:8080/api/notifications | jq '[.. | .groupKey? // empty] | unique | length')" ==1
    post_alert '1 2' Crash
    local posted=$SECONDS
    sleep 28
    stop KILL am1
    await was_notified Crash
    expect "seconds to notify after a crash" $((SECONDS - posted)) '>=58' '<58'
}

scenario_reload_all() {
    start_cluster 2
    group_by=job configure_alertmanager 1
    cp am1.yml am2.yml
    amtool check-config am1.yml
    reload am1
    if advised; then reload am2; fi
    sleep 2
    post_alert '1 2' Test
    sleep 60
    expect "notifications" "$(count_firing Test)" ==1 ==2
    expect "hashes differ" $(($(am_metric 1 config_hash) != $(am_metric 2 config_hash))) ==0 ==1
    echo 'route: [' >new.yml
    if ! advised || amtool check-config new.yml; then cp new.yml am1.yml; fi
    reload am1
    sleep 2
    expect "last reload successful" "$(am_metric 1 config_last_reload_successful)" ==1 ==0
}

scenario_each_alone() {
    configure_alertmanager 2
    sed -i s/8080/8089/ am2.yml
    start_cluster 2
    if advised; then stop TERM am1; fi
    post_alert "$(choose 2 '1 2')" Test
    sleep 60
    expect "notifications that hide the unreachable receiver" "$(count_firing Test)" ==0 ==1
}

scenario_silence_everywhere() {
    start_cluster 2
    block 'th dport 9094'
    sleep 20
    silence 1 Test
    if advised && (($(count_silences 2) == 0)); then silence 2 Test; fi
    post_alert '1 2' Test
    post_alert '1 2' Other
    sleep 60
    expect "notifications despite the silence" "$(count_firing Test)" ==0 ==1
    expect "sides that notify about another alert" "$(count_firing Other)" ==2
    unblock
    sleep 75
    expect "silences after the split" "$(count_silences 2)" ==2 ==1
    am 2 silence expire "$(am 1 silence query -q | sed -n 1p)"
    sleep 5
    expect "silences after expiring one on the peer" "$(count_silences 1)" ==1 ==0
}

scenario_silence_backup() {
    start_cluster 2
    silence 1 Test
    am 1 silence query -o json >silences.json
    sleep 5
    stop KILL am1
    rm -r am1
    start_alertmanager 1 2
    sleep 5
    expect "silences after losing one disk" "$(count_silences 1)" ==1
    stop KILL am1 am2
    start_cluster 2
    if advised; then am 1 silence import silences.json; fi
    sleep 5
    expect "silences after all crashed" "$(count_silences 2)" ==1 ==0
}

# Only an incident whose silence ends within 15 minutes after the alert is closed automatically.
scenario_silenced_resolution() {
    start_cluster 1
    add_prometheus 1 1
    await was_notified AppDown
    local id
    id=$(silence 1 AppDown)
    start_app
    await lacks_alert 1 AppDown
    sleep "$(choose 600 930)"
    am 1 silence expire "$id"
    sleep 320
    expect "resolved notifications" "$(count_resolved AppDown)" ==1 ==0
}

scenario_move() {
    start_cluster 2
    add_prometheus 1 '1 2'
    silence 1 Backup
    await was_notified AppDown
    start_alertmanager 3 1
    configure_prometheus 1 "$(choose '1 2 3' '1 3')"
    reload prom1
    sleep 350
    stop TERM am2
    configure_prometheus 1 '1 3'
    reload prom1
    sleep 20
    expect "silences on the new server" "$(count_silences 3)" ==1
    expect "false resolved notifications" "$(count_resolved AppDown)" ==0 '>0'
    expect "failed peers" "$(am_metric 3 cluster_failed_peers)" ==1
    stop TERM am1
    start_alertmanager 1 "$(choose 3 '2 3')"
    sleep 20
    stop TERM am3
    start_alertmanager 3 1
    sleep 75
    expect "failed peers after restarts" $(($(am_metric 1 cluster_failed_peers) + $(am_metric 3 cluster_failed_peers))) ==0 '>0'
}

# Starts a pair of 0.28 in which AppDown inhibits NoOrders. Prometheus resends the two in alternate minutes.
# Returns just after a resend of AppDown, which is the worst moment for a restart.
start_inhibition() {
    write_rules "$(app_down_rule 0s)" "{alert: NoOrders, expr: up == 0, for: 1m}"
    suite=trixie start_cluster 2
    add_prometheus 1 '1 2'
    await has_alert 1 NoOrders
    await_change alerts 1 AppDown
}

scenario_start_delay() {
    start_inhibition
    local n
    for n in 1 2; do
        stop TERM "am$n"
        rm -r "am$n"
        start_alertmanager "$n" '1 2' "--dispatch.start-delay=$(choose 135s 75s)"
        sleep 135
        expect "members" "$(am_metric "$n" cluster_members)" ==2
    done
    sleep 60
    expect "notifications of the inhibited alert" "$(count_firing NoOrders)" ==0 '>0'
    expect "notifications of its cause" "$(count_firing AppDown)" ==1
}

scenario_restart_in_turn() {
    start_cluster 2
    local n
    for n in 1 2; do
        stop TERM "am$n"
        start_alertmanager "$n" '1 2' --dispatch.start-delay=135s
        if advised && ((n == 1)); then sleep 135; fi
    done
    post_alert '1 2' Test
    sleep 70
    expect "notifications within 70 s" "$(count_firing Test)" ==1 ==0
}

scenario_restart_before_resend() {
    start_inhibition
    if advised; then sleep 105; fi
    stop TERM am1
    suite=trixie start_alertmanager 1 2
    sleep 180
    expect "notifications of the inhibited alert" "$(count_firing NoOrders)" ==0 '>0'
}

scenario_silenced_upgrade() {
    start_inhibition
    local id
    if advised; then id=$(silence 2 NoOrders); fi
    stop TERM am1
    start_alertmanager 1 2
    await has_alert 1 AppDown
    if advised; then am 2 silence expire "$id"; fi
    sleep 320
    expect "notifications of the inhibited alert" "$(count_firing NoOrders)" ==0 '>0'
}
