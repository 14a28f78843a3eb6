#!/usr/bin/env bash
# export_operator.sh FOLDER CHART OPERATOR: on a running control plane, installs each export in FOLDER with the commands
# of its README, and lets the real prometheus-operator process it. Each folder is named after its export's namespace.
#
# Writes into FOLDER/NAME/generated: log, statefulsets.json, prometheus.yml, alertmanager.yml and rules.json. The file
# "accepted" is there only if the operator has reconciled every server.
set -Eeuo pipefail
chart=$(realpath "$2") operator=$(realpath "$3")
cd "$1"
export HELM_CACHE_HOME=$PWD/.helm HELM_CONFIG_HOME=$PWD/.helm HELM_DATA_HOME=$PWD/.helm

k() { kubectl --namespace "$namespace" "$@"; }

# run_section TITLE: runs the commands of that section of the README, except those that wait for pods.
run_section() {
    sed -n "/^## $1\$/,/^## /p" README.md | grep -E '^(kubectl|helm) ' | grep -v 'rollout status' |
        sed -E "s|kube-prometheus-stack --repo [^ ]+ --version [^ ]+|'$chart' --no-hooks --skip-crds|; s|^helm uninstall|& --no-hooks|" |
        bash -e
}

# Prints the status of the condition Reconciled for each server, followed by a comma.
reconciled() {
    k get prometheus,alertmanager -o jsonpath='{range .items[*]}{.status.conditions[?(@.type=="Reconciled")].status},{end}'
}

unpack_secret() { k get secret "$1" -o jsonpath="{.data.${2//./\\.}\\.gz}" | base64 --decode | gunzip; }

# The operator starts after the installation, so its first pass sees all objects.
process_export() {
    local class
    sed -n 's/^ *storageClassName: //p' ./*.yaml | sort -u | while read -r class; do
        kubectl apply --filename - <<END
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: $class}
provisioner: none
END
    done
    run_section Install || return 0
    "$operator" --web.listen-address=127.0.0.1:18080 --log-level=warn &
    local pid=$! end=$((SECONDS + 60)) name
    until [[ $(reconciled) =~ ^(True,)+$ ]] || ((SECONDS > end)); do sleep 0.2; done
    kill -KILL $pid
    wait $pid || true
    if [[ $(reconciled) =~ ^(True,)+$ ]]; then
        k get statefulset -o json >generated/statefulsets.json
        k get configmap --selector prometheus-name -o json >generated/rules.json
        for name in $(k get prometheus -o jsonpath='{.items[*].metadata.name}'); do
            unpack_secret "prometheus-$name" prometheus.yaml >generated/prometheus.yml
        done
        for name in $(k get alertmanager -o jsonpath='{.items[*].metadata.name}'); do
            unpack_secret "alertmanager-$name-generated" alertmanager.yaml >generated/alertmanager.yml
        done
        touch generated/accepted
    fi
}

remove_export() {
    run_section Remove
    [ ! -f selected-resources.yaml ] || kubectl delete --filename selected-resources.yaml
}

kubectl create --filename "$chart/charts/crds/crds" >/dev/null
kubectl wait --for=condition=Established --timeout=2m customresourcedefinition --all >/dev/null
for namespace in *; do
    mkdir "$namespace/generated"
    (cd "$namespace" && process_export) >"$namespace/generated/log" 2>&1 || true
    (cd "$namespace" && remove_export) >/dev/null 2>&1 || true
done
