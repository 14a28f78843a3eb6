# Scenarios of advice.sh about remote write. The store has the address of Prometheus 9.
# shellcheck shell=bash disable=SC2154 # advice.sh sets the shared variables

start_store() {
    echo '{}' >prom9.yml
    start_prometheus 9 --web.enable-remote-write-receiver
}

add_sender() { remote_write="{url: 'http://127.0.2.9:9090/api/v1/write'}" add_prometheus "$1" "${2:-}"; } # N ['ALERTMANAGER...']

scenario_replica_labels() {
    start_app
    start_store
    local n
    for n in 1 2; do external_labels=$(choose "replica: r$n" '') add_sender "$n"; done
    sleep 90
    expect "series" "$(query 9 'count(up)')" ==2 ==1
}

# The last sample of a dead replica stays visible for 5 minutes, and wins the maximum.
scenario_merge_by_max() {
    start_app
    start_store
    local n expression
    for n in 1 2; do external_labels="replica: r$n" add_sender "$n"; done
    sleep 90
    expression=$(choose 'max without (replica) (up)' 'up{replica="r1"}')
    stop TERM prom1 app
    sleep 210
    expect "value of the surviving replica" "$(query 9 'up{replica="r2"}')" ==0
    expect "outdated value 210 s after the app stopped" "$(query 9 "$expression")" ==1
    sleep 100
    expect "series that show the outage after 310 s" "$(query 9 "count($expression == 0)")" ==1 ==0
}

scenario_deduplication() {
    start_app
    start store victoria-metrics -httpListenAddr=127.0.2.9:9090 -storageDataPath=store \
        "-dedup.minScrapeInterval=$(choose 1m 0s)"
    add_sender 1
    hostname other # Prometheus derives its scrape offset from the host name
    add_sender 2
    sleep 400
    expect "series" "$(query 9 'count(up)')" ==1
    expect "samples in 4 minutes" "$(query 9 'count_over_time(up[4m] offset 1m)')" ==4 ==8
}

lag_expression() { grep -oP "production: promtool .*'\Kprometheus_remote_storage_highest[^']+" "$project/labs/store-away/lab.yaml"; }

start_monitored_sender() {
    start_app
    start_store
    monitored=127.0.2.1:9090 add_sender 1
    sleep 200
}

scenario_lag_alert() {
    local expression
    expression=$(choose "$(lag_expression) > 120" 'prometheus_remote_storage_samples_failed_total > 0')
    write_rules "{alert: Behind, expr: '$expression', for: 5m}"
    start_monitored_sender
    expect "alerts while the store works" "$(query 1 'count(ALERTS)')" ==0
    stop TERM prom9
    sleep 620
    expect "alerts during the outage" "$(query 1 'count(ALERTS{alertstate="firing"})')" ==1 ==0
}

# Until the first batch is sent, the sent timestamp is 0. Restarts Prometheus so that it scrapes itself in that time.
scenario_lag_after_restart() {
    start_store
    start_cluster 1
    monitored=$(printf '127.0.0.1:%s,' {7000..7099})127.0.2.1:9090 add_sender 1 1
    sleep 140
    local scraped
    scraped=$(query 1 'round(timestamp(up{instance="127.0.2.1:9090"}))')
    stop TERM prom1
    write_rules "{alert: Behind, expr: '$(lag_expression) > 120', for: $(choose 5m 0s)}"
    sleep $(((scraped + 180 - 8 - EPOCHSECONDS) % 60)) # scraping begins 5 s after the start
    start_prometheus 1
    sleep 180
    expect "highest lag in seconds" "$(query 1 "max_over_time(($(lag_expression))[3m:10s])")" '>120'
    expect "false notifications" "$(count_firing Behind)" ==0 ==1
}

live_lag() {
    local prefix=prometheus_remote_storage
    echo $(($(metric 127.0.2.1:9090 ${prefix}_highest_timestamp_in_seconds) -
        $(metric 127.0.2.1:9090 ${prefix}_queue_highest_sent_timestamp_seconds)))
}
has_caught_up() { (($(live_lag) <= 5)); }

# The control trusts a queried lag of one scrape interval, which is itself up to one interval old.
scenario_restart_when_caught_up() {
    start_monitored_sender
    await has_caught_up
    stop TERM prom9
    sleep 58
    expect "queried lag after 58 s without the store" "$(query 1 "$(lag_expression)")" '<=60'
    if advised; then
        start_store
        sleep 15
        await has_caught_up
    fi
    local samples="sum(count_over_time(up[1h] @ $EPOCHSECONDS))"
    restart_prometheus 1
    advised || start_store
    sleep 90
    expect "lost scrapes" $(($(query 1 "$samples") - $(query 9 "$samples"))) ==0 '>0'
}
