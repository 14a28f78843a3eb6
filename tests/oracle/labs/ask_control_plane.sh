#!/usr/bin/env bash
# ask_control_plane.sh FOLDER: applies the manifests that control_plane_test.cpp wrote, and prints one line for each answer:
# "POD yes" if the pod was scheduled or may be evicted, "POD no" if not, and "BUDGET yes" for each accepted budget.
set -euo pipefail
cd "$1"

# await_lines EXPECTED KUBECTL_GET_ARGUMENT...: waits until every line that kubectl prints matches the regular expression.
await_lines() {
    local deadline=$((SECONDS + 600)) lines
    while lines=$(kubectl get "${@:2}") && grep -qvE "$1" <<<"$lines"; do
        ((SECONDS < deadline)) || { grep -vE "$1" <<<"$lines" >&2; exit 1; }
    done
}

kubectl create --filename cluster.yaml --filename workloads.yaml >/dev/null
await_lines '^([0-9]+) \1( \1 yes| 0? no)$' statefulsets -o \
    'jsonpath={range .items[*]}{.spec.replicas} {.status.replicas} {.status.readyReplicas} {.spec.template.metadata.labels.ready}{"\n"}{end}'
await_lines '^Running$' pods -o 'jsonpath={range .items[*]}{.status.phase}{"\n"}{end}'
kubectl create --filename budgets.yaml >/dev/null 2>&1 || true # some are invalid on purpose
await_lines '^1$' poddisruptionbudgets -o 'jsonpath={range .items[*]}{.status.observedGeneration}{"\n"}{end}'
kubectl get poddisruptionbudgets -o 'jsonpath={range .items[*]}{.metadata.name} yes{"\n"}{end}'
while read -r pod; do
    if answer=$(kubectl create --raw "/api/v1/namespaces/default/pods/$pod/eviction?dryRun=All" --filename - 2>&1 \
        <<<"{\"apiVersion\": \"policy/v1\", \"kind\": \"Eviction\", \"metadata\": {\"name\": \"$pod\"}}"); then
        echo "$pod yes"
    elif [[ $answer =~ "disruption budget"|"more than one PodDisruptionBudget" ]]; then
        echo "$pod no"
    else
        echo "$answer" >&2
        exit 1
    fi
done <evictions

kubectl create --filename pods.yaml >/dev/null
scheduled=(pods --selector candidate -o
    'jsonpath={range .items[*]}{.metadata.name} {.status.conditions[?(@.type=="PodScheduled")].status}{"\n"}{end}')
await_lines ' (True|False)$' "${scheduled[@]}"
kubectl get "${scheduled[@]}" | sed 's/True$/yes/; s/False$/no/'
