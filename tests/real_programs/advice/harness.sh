# Starts servers and takes measurements for the scenarios of advice.sh. It sets no interval or timeout of a server.
# Alertmanager N is the process amN at 127.0.1.N, and Prometheus N is promN at 127.0.2.N.
# shellcheck shell=bash disable=SC2154 # advice.sh sets the shared variables

declare -A pids

advised() { [ "$variant" = advised ]; }
choose() { if advised; then echo "$1"; else echo "$2"; fi; } # ADVISED CONTROL

# expect DESCRIPTION VALUE ADVISED [CONTROL]: compares an integer with this variant's condition, such as '>=2'.
expect() {
    local condition verdict=FAIL
    condition=$(choose "$3" "${4:-$3}")
    local comparison=$2$condition
    if [[ $2 =~ ^[0-9]+$ ]] && ((comparison)); then verdict=pass; fi
    echo "$verdict $1: $2 (expected $condition)"
}

await() { # COMMAND...: retries for up to 10 minutes
    local deadline=$((SECONDS + 600))
    until "$@" >/dev/null 2>&1; do
        ((SECONDS < deadline)) || { echo "FAIL timed out: $*"; exit 1; }
        sleep 2
    done
}

start() { # NAME COMMAND...
    "${@:2}" >>"$1.log" 2>&1 &
    pids[$1]=$!
}

stop() { # SIGNAL NAME...
    local name
    for name in "${@:2}"; do kill "-$1" "${pids[$name]}"; done
    for name in "${@:2}"; do wait "${pids[$name]}" || true; done
}

reload() { kill -HUP "${pids[$1]}"; }
http() { curl --noproxy '*' --max-time 20 -fsS "$@"; }

start_receiver() { # NAME PORT [FLAG...]
    start "$1" "$halab" receiver "--web.listen-address=127.0.0.1:$2" "${@:3}"
    await http "127.0.0.1:$2/metrics"
}

start_app() { start_receiver app 8000; } # any server with /metrics will do

configure_alertmanager() { # N [ROUTE_KEYS]
    cat >"am$1.yml" <<END
route: {receiver: webhook, group_by: [${group_by:-alertname}], ${2:-}}
inhibit_rules: [{source_matchers: [alertname=AppDown], target_matchers: [alertname=NoOrders]}]
receivers:
- {name: webhook, webhook_configs: [{url: 'http://127.0.0.1:8080/'}]}
- {name: second, webhook_configs: [{url: 'http://127.0.0.1:8081/'}]}
- {name: discard}
END
}

start_alertmanager() { # N 'PEER...' [FLAG...]
    local peer flags=("${@:3}")
    for peer in $2; do flags+=("--cluster.peer=127.0.1.$peer:9094"); done
    [ -f "am$1.yml" ] || configure_alertmanager "$1"
    start "am$1" "$originals/${suite:-sid}/usr/bin/prometheus-alertmanager" "--config.file=am$1.yml" \
        "--storage.path=am$1" "--web.listen-address=127.0.1.$1:9093" "--cluster.listen-address=127.0.1.$1:9094" "${flags[@]}"
    await http "127.0.1.$1:9093/-/ready"
}

start_cluster() { # SIZE [FLAG...]
    local n
    for n in $(seq "$1"); do start_alertmanager "$n" "$(seq "$1")" "${@:2}"; done
    sleep 15 # gossip settles
}

write_rules() { local IFS=,; echo "groups: [{name: rules, rules: [$*]}]" >rules.yml; } # RULE...
app_down_rule() { echo "{alert: AppDown, expr: 'up{job=\"app\"} == 0', for: $1}"; } # FOR

# configure_prometheus N 'ALERTMANAGER...': the optional variables in the template supply further settings.
configure_prometheus() {
    local n addresses=
    for n in $2; do addresses+="'127.0.1.$n:9093',"; done
    [ -f rules.yml ] || write_rules "$(app_down_rule 0s)"
    cat >"prom$1.yml" <<END
global: {external_labels: {${external_labels:-}}}
rule_files: [rules*.yml]
alerting:
  alert_relabel_configs: [${alert_relabeling:-}]
  alertmanagers: [{static_configs: [{targets: [$addresses]}]}]
remote_write: [${remote_write:-}]
scrape_configs:
- {job_name: app, static_configs: [{targets: ['127.0.0.1:${app_port:-8000}'], labels: {instance: app}}]}
- {job_name: ha, static_configs: [{targets: [${monitored:-}]}]}
END
}

launch_prometheus() { # N [FLAG...]: does not wait until it is ready
    start "prom$1" prometheus "--config.file=prom$1.yml" "--storage.tsdb.path=${data_path:-prom$1}" \
        "--web.listen-address=127.0.2.$1:9090" "${@:2}"
}

start_prometheus() { # N [FLAG...]
    launch_prometheus "$@"
    await http "127.0.2.$1:9090/-/ready"
}

add_prometheus() { configure_prometheus "$1" "$2"; start_prometheus "$1"; } # N 'ALERTMANAGER...'
restart_prometheus() { stop TERM "prom$1"; start_prometheus "$1"; }

block() { nft "table inet cut { chain in { type filter hook input priority 0; $1 drop; }; }"; } # NFT_MATCH
unblock() { nft delete table inet cut; }

am() { amtool "--alertmanager.url=http://127.0.1.$1:9093" "${@:2}"; } # N ARGUMENT...
silence() { am "$1" silence add "alertname=$2" --duration=2h --author=test --comment=test; } # N ALERT
count_silences() { am "$1" silence query -q | wc -l; }

post_alert() { # 'ALERTMANAGER...' ALERT [SECONDS]
    local n end
    end=$(date -u -d "${3:-3600} seconds" +%FT%TZ)
    for n in $1; do
        http "127.0.1.$n:9093/api/v2/alerts" --json "[{\"labels\": {\"alertname\": \"$2\"}, \"endsAt\": \"$end\"}]"
    done
}

alerts() { http "127.0.1.$1:9093/api/v2/alerts?filter=alertname=$2"; } # N ALERT
has_alert() { [[ $(alerts "$@") == *labels* ]]; }
lacks_alert() { [ "$(alerts "$@")" = '[]' ]; }
count_firing() { grep -cE "alertname=$1 .*firing=[1-9]" "${2:-webhook}.log" || true; } # ALERT [RECEIVER]
count_resolved() { grep -cE "alertname=$1 .*resolved=[1-9]" webhook.log || true; }
was_notified() { (($(count_firing "$1") > 0)); }

metric() { # ADDRESS NAME: prints the sum of its series
    http "$1/metrics" | awk -v name="$2" '$1 ~ "^" name "($|[{])" {sum += $NF} END {printf "%.0f\n", sum}'
}
am_metric() { metric "127.0.1.$1:9093" "alertmanager_$2"; }

query() { # N EXPRESSION: prints the first value, or 0 if there is none
    http "127.0.2.$1:9090/api/v1/query" --data-urlencode "query=$2" | jq -r '.data.result[0].value[1] // 0'
}

output_differs() { [ "$("${@:2}")" != "$1" ]; }
await_change() { await output_differs "$("$@")" "$@"; } # COMMAND...
