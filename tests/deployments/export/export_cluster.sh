#!/usr/bin/env bash
# export_cluster.sh FOLDER CHART: checks the exports that export_cluster_test.cpp wrote, on a running control plane.
#
#   FOLDER/own/TARGET    exports for the namespace harbour, which they share with a release of CHART
#   FOLDER/old/TARGET    exports of HA Lab 1.1, which the commands in CHANGELOG.md upgrade to FOLDER/new/TARGET
set -Eeuo pipefail
trap 'echo "Line $LINENO failed: $BASH_COMMAND" >&2' ERR
manual=$(realpath "$(dirname "$0")/../../../CHANGELOG.md") chart=$(realpath "$2")
cd "$1"
export HELM_CACHE_HOME=$PWD/helm HELM_CONFIG_HOME=$PWD/helm HELM_DATA_HOME=$PWD/helm

k() { kubectl --namespace "$namespace" "$@"; }
await() {
    local end=$((SECONDS + 180))
    until "$@"; do
        ((SECONDS < end)) || { k get pods >&2 && return 1; }
        sleep 0.5
    done
}

# run_in FOLDER: runs the commands on standard input. The chart is the local one, whose hooks need a kubelet.
run_in() {
    sed -E "s|kube-prometheus-stack --repo [^ ]+|'$chart' --no-hooks|" | (cd "$1" && bash -e)
}
# run_section TITLE FOLDER: runs the commands of that section of the README, except those that wait for pods.
run_section() { sed -n "/^## $1\$/,/^## /p" "$2/README.md" | grep -E '^(kubectl|helm) ' | grep -v 'rollout status' | run_in "$2"; }
install() { run_section Install "$1"; }
remove() { run_section Remove "$1"; }
upgrade() { sed -n "/^# $1\$/,/^\(\`\`\`\)\?\$/p" "$manual" | grep -E '^(kubectl|helm) ' | run_in "new/$1"; }

# Stands in for prometheus-operator: creates a StatefulSet with its labels for each of its resources.
play_operator() {
    local kind name uid replicas affinity labels
    k get prometheus,alertmanager -o jsonpath='{range .items[*]}{.kind} {.metadata.name} {.metadata.uid} {.spec.replicas} {.spec.affinity}{"\n"}{end}' |
        while read -r kind name uid replicas affinity; do
            labels="{app.kubernetes.io/name: ${kind,}, app.kubernetes.io/instance: $name, ${kind,}: $name, operator.prometheus.io/name: $name}"
            echo "---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: ${kind,}-$name
  ownerReferences: [{apiVersion: monitoring.coreos.com/v1, kind: $kind, name: $name, uid: $uid}]
spec:
  replicas: $replicas
  podManagementPolicy: Parallel
  selector: {matchLabels: $labels}
  template:
    metadata: {labels: $labels}
    spec: {affinity: $affinity, containers: [{name: ${kind,}, image: none}]}"
        done | k apply --filename -
}

servers='app.kubernetes.io/name in (prometheus, alertmanager)'
has_running_pods() { [ "$(k get pods --selector "$servers" --no-headers | awk '{n += $3 == "Running"} END {print n, NR}')" = "$1 $1" ]; }
objects() { k get "$1" --no-headers -o custom-columns=KIND:.kind,NAME:.metadata.name,UID:.metadata.uid | tr -s ' '; }
inventory() { objects statefulset,pod,service,pdb,secret,configmap,serviceaccount,networkpolicy,prometheus,alertmanager,prometheusrule,scrapeconfig; }

namespace=harbour
helm install neighbour "$chart" --no-hooks --namespace harbour --create-namespace \
    --set defaultRules.create=false,grafana.enabled=false,nodeExporter.enabled=false,kubernetesServiceMonitors.enabled=false \
    --set alertmanager.alertmanagerSpec.replicas=3,alertmanager.alertmanagerSpec.podAntiAffinity=hard \
    --set alertmanager.podDisruptionBudget.enabled=true
kustomize build own/kubernetes | kubectl apply --dry-run=server --validate=strict --filename -
helm template quay-helm "$chart" --namespace harbour --values own/helm/values.yaml |
    k apply --dry-run=server --validate=strict --filename -
for target in kubernetes operator helm; do
    install own/$target
    if install own/$target 2>/dev/null; then
        echo "A second installation of $target has replaced the first." >&2
        exit 1
    fi
done
play_operator
await has_running_pods 18
for node in worker-{1..4}; do
    kubectl drain "$node" --pod-selector "$servers" --timeout=3m
    await has_running_pods 18
    kubectl uncordon "$node"
done
for target in kubernetes operator helm; do
    inventory | grep -v -e "quay-$target" -e "${removed:-^$}" >before
    remove own/$target
    removed=${removed:+$removed\\|}quay-$target
    inventory | grep -v "$removed" | diff before - >&2
done
await has_running_pods 4

namespace=monitoring
kubectl apply --kustomize old/kubernetes
await has_running_pods 4
objects pvc >before
if kubectl apply --dry-run=server --kustomize new/kubernetes 2>/dev/null; then
    echo "The selectors have not changed, so the manual needs no upgrade step." >&2
    exit 1
fi
upgrade kubernetes
k wait --for=jsonpath='{.status.readyReplicas}'=2 --timeout=3m statefulset/prometheus statefulset/alertmanager
objects pvc | diff before - >&2
kubectl diff --kustomize new/kubernetes >&2

kubectl apply --filename old/operator
helm install monitoring "$chart" --no-hooks --namespace monitoring --values old/helm/values.yaml --set grafana.enabled=false
objects prometheus,alertmanager >before
upgrade operator
upgrade helm
objects prometheus,alertmanager | diff before - >&2
kubectl diff --filename new/operator >&2
[ "$(k get scrapeconfig -o name)" = scrapeconfig.monitoring.coreos.com/ha-prometheus ]
[ "$(k get prometheusrule -o jsonpath='{..alert}' | grep -ow 'InstanceDown\|Watchdog' | wc -l)" = 4 ] # once for each export
[ "$(k get prometheus -o jsonpath='{..alertmanagers[*].name}')" = "alertmanager-ha monitoring-kube-prometheus-alertmanager" ]
echo "All checks passed."
