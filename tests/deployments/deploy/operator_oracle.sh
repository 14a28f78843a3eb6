#!/usr/bin/env bash
# operator_oracle.sh FOLDER CHART OPERATOR: on a running control plane, creates the resources of FOLDER/sets.yaml, and
# lets the real prometheus-operator process them. Writes what it generates to FOLDER/generated.json.
set -Eeuo pipefail
chart=$(realpath "$2") operator=$(realpath "$3")
cd "$1"

# Prints the status of the condition Reconciled for each server, followed by a comma.
reconciled() {
    kubectl get prometheus,alertmanager --all-namespaces \
        -o jsonpath='{range .items[*]}{.status.conditions[?(@.type=="Reconciled")].reason}:{.status.conditions[?(@.type=="Reconciled")].status},{end}'
}

kubectl create --filename "$chart/charts/crds/crds" >/dev/null
kubectl wait --for=condition=Established --timeout=2m customresourcedefinition --all >/dev/null
kubectl create --filename sets.yaml >/dev/null
# The operator starts after the installation, so its first pass sees all objects.
"$operator" --web.listen-address=127.0.0.1:18080 --log-level=warn 2>operator.log >&2 &
pid=$! end=$((SECONDS + 900))
trap 'kill -KILL $pid' EXIT
until [[ $(reconciled) =~ ^([A-Za-z]*:True,|ReconciliationFailed:False,)+$ ]]; do
    ((SECONDS < end)) || { tail -n 5 operator.log >&2; exit 1; }
    sleep 2
done
kubectl get statefulset,secret,configmap --all-namespaces -o json >generated.json
