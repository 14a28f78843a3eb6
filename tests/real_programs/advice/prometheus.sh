# Scenarios of advice.sh about Prometheus pairs, alert delivery and meta-monitoring.
# shellcheck shell=bash disable=SC2034,SC2154 # variables are shared with advice.sh and harness.sh

scenario_every_alertmanager() {
    # Like a Kubernetes Service, this address leads a connection to a single server.
    nft 'table ip service { chain out { type nat hook output priority -100; ip daddr 127.0.1.9 dnat to 127.0.1.1; }; }'
    start_cluster 2
    add_prometheus 1 "$(choose '1 2' 9)"
    await has_alert 1 AppDown
    stop KILL am1
    nft 'flush chain ip service out; add rule ip service out ip daddr 127.0.1.9 dnat to 127.0.1.2'
    local crashed=$SECONDS
    await was_notified AppDown
    expect "seconds to notify" $((SECONDS - crashed)) '<50' '>=50'
    expect "listed addresses" "$(http 127.0.2.1:9090/api/v1/alertmanagers | jq '.data.activeAlertmanagers | length')" ==2 ==1
}

scenario_drop_replica_label() {
    local n alert_relabeling
    alert_relabeling=$(choose '{action: labeldrop, regex: replica}' '')
    group_by="'...'" start_cluster 2
    for n in 1 2; do external_labels="cluster: main, replica: r$n" add_prometheus "$n" '1 2'; done
    sleep 200
    expect "notifications" "$(count_firing AppDown)" ==1 ==2
    expect "alerts with the cluster label" "$(alerts 1 AppDown | jq 'map(.labels.cluster // empty) | length')" ==1 ==2
}

scenario_no_discarding_route() {
    local n alert_relabeling
    alert_relabeling=$(choose '{action: labeldrop, regex: replica}' '')
    configure_alertmanager 1 "$(choose '' 'routes: [{matchers: [replica=r1], receiver: discard}]')"
    start_cluster 1
    start_app
    for n in 1 2; do external_labels="replica: r$n" add_prometheus "$n" 1; done
    stop KILL prom2 app
    sleep 200
    expect "notifications after losing a Prometheus" "$(count_firing AppDown)" ==1 ==0
}

scenario_separate_data() {
    add_prometheus 1 ''
    configure_prometheus 2 ''
    data_path=$(choose prom2 prom1) launch_prometheus 2
    sleep 30
    expect "second server is ready" "$(http 127.0.2.2:9090/-/ready | grep -c Ready)" ==1 ==0
}

scenario_remove_target() {
    write_rules '{alert: AppDown, expr: up == 0}'
    start_app
    monitored='127.0.0.1:8000, 127.0.0.1:9100' add_prometheus 1 ''
    await_change query 1 'count(ALERTS)'
    if advised; then monitored=127.0.0.1:8000 configure_prometheus 1 ''; fi
    reload prom1
    sleep 240 # two scrapes until the series is stale, and the next evaluation
    expect "alerts about an exporter that was never installed" "$(query 1 'count(ALERTS)')" ==0 ==1
}

log_missing_alert() { while sleep 5; do has_alert 1 AppDown || date; done; }

scenario_wait_for_pending() {
    write_rules "$(app_down_rule 5m)"
    start_cluster 1
    add_prometheus 1 1
    add_prometheus 2 1
    await was_notified AppDown
    sleep 60
    start missing log_missing_alert
    restart_prometheus 1
    if advised; then sleep 300; fi
    restart_prometheus 2
    sleep 300
    expect "polls at which the alert had expired" "$(wc -l <missing.log)" ==0 '>0'
}

scenario_blind_replica() {
    start_cluster 1
    start_app
    advised || write_rules
    add_prometheus 2 1
    app_port=8001 add_prometheus 1 1
    sleep 200
    expect "notifications" "$(count_firing AppDown)" ==1 ==0
    expect "alerts on the blind server" "$(query 1 'count(ALERTS)')" ==1 ==0
    expect "alerts on the other server" "$(query 2 'count(ALERTS)')" ==0
}

start_meta_monitoring() { # FOR
    monitored=127.0.1.1:9093,127.0.1.2:9093,127.0.2.1:9090
    sed "/expr:/a\\    for: $1" "$project/labs/watch-the-watchers/rules-written.yml" >rules.yml
    start_cluster 2
    add_prometheus 1 '1 2'
    sleep 70
}

scenario_meta_alerts() {
    start_meta_monitoring 5m
    advised || write_rules '{alert: ProgramDown, expr: up == 0, for: 5m}'
    block 'th dport 9094'
    group_by=job configure_alertmanager 2
    reload am2
    configure_prometheus 1 1
    reload prom1
    sleep 490
    local alert
    for alert in ClusterTooSmall ConfigsDiffer TooFewAddresses; do
        expect "notifications of $alert" "$(count_firing $alert)" '>0' ==0
    done
}

interrupt_alertmanager() { # SECONDS
    stop TERM am2
    sleep "$1"
    start_alertmanager 2 1
    sleep 180
}

scenario_quiet_restart() {
    start_meta_monitoring "$(choose 5m 0s)"
    interrupt_alertmanager 70
    expect "notifications" "$(count_firing '\w+')" ==0 '>0'
}

scenario_trial_length() {
    start_meta_monitoring 5m
    post_alert '1 2' Test
    interrupt_alertmanager "$(choose 600 300)"
    expect "notifications of the test alert" "$(count_firing Test)" ==1
    expect "notifications of ProgramDown" "$(count_firing ProgramDown)" '>0' ==0
}

heartbeat_times() { sed -nE 's/^ts=(\S+).*firing=1.*/\1/p' webhook.log | date -f - +%s; }

scenario_heartbeat() {
    cp "$project/labs/watchdog/rules.yml" .
    if advised; then sed s/webhook:8080/127.0.0.1:8080/ "$project/labs/watchdog/alertmanager.yml" | tee am1.yml >am2.yml; fi
    start_cluster 2
    add_prometheus 1 '1 2'
    await was_notified Watchdog
    sleep 116
    stop KILL am1
    sleep 200
    local now=$EPOCHSECONDS
    expect "longest gap in seconds" "$({ heartbeat_times; echo "$now"; } |
        awk 'NR > 1 && $1 - last > gap {gap = $1 - last} {last = $1} END {print gap}')" '<180' '>=180'
    stop KILL prom1
    sleep 330
    expect "heartbeats over 4 minutes after the last Prometheus" "$(heartbeat_times | awk "\$1 > $now + 240" | wc -l)" ==0
}

scenario_heartbeat_path() {
    start_receiver second 8081
    configure_alertmanager 1 "routes: [{matchers: [alertname=Watchdog], receiver: $(choose webhook second)}]"
    start_cluster 1
    stop KILL webhook
    post_alert 1 Watchdog
    sleep 60
    expect "heartbeats that hide the dead webhook" "$(count_firing Watchdog second)" ==0 ==1
}

scenario_history_gap() {
    start_app
    add_prometheus 1 ''
    add_prometheus 2 ''
    sleep 130
    stop TERM prom1
    sleep 130
    start_prometheus 1
    sleep 70
    expect "points in 4 minutes with a gap" "$(query 1 "count_over_time(up[$(choose 4m 4m:1m)])")" '<4' ==4
    expect "samples of the other server" "$(query 2 'count_over_time(up[4m])')" ==4
    expect "series with a rate" "$(query 2 "count(rate(halab_receiver_bad_requests_total[$(choose 4m 1m)]))")" ==1 ==0
}

scenario_probe_paths() {
    mkdir -p prom1/wal
    touch prom1/wal/{00000000..00005000} # many segments prolong the replay
    configure_prometheus 1 ''
    launch_prometheus 1
    local deadline=$((SECONDS + 120))
    until grep -qs 'Server is ready' prom1.log || ((SECONDS > deadline)); do
        http "127.0.2.1:9090/-/$(choose healthy ready)" >>probes 2>&1 || true
    done
    expect "liveness probes answered with 503" "$(grep -c 'error: 503' probes)" ==0 '>0'
    expect "healthy answers" "$(grep -c Healthy probes)" '>1' ==0
}
