#!/usr/bin/env bash
# Runs a command against a temporary, real Kubernetes control plane, and exits with the command's exit code.
#
#   control_plane.sh PROGRAMS [COMMAND…]        without a command: a shell
#   control_plane.sh PROGRAMS kubectl apply --validate=strict --kustomize my-pair
#
# PROGRAMS is a folder with etcd, kube-apiserver, kube-scheduler, kube-controller-manager and kubectl.
# Everything runs in a new loopback-only network namespace and is removed on exit. Needs openssl and ip.
#
# There is no kubelet, so no container runs. A loop fakes one: it marks scheduled pods as ready, unless they have the
# label ready=no, and removes deleted pods. Claims bind to one of 20 dummy volumes.
#
#   NODES=3    worker-1, worker-2 …, each in a zone of its own. With 0 only the API server runs, to validate files
#   ADDRESS=IP listens there, in the caller's network, for real kubelets. Then there are no fake nodes or volumes
set -euo pipefail
[ -x "${1:-}/kube-apiserver" ] || { sed -n '2,/^set /s/^# \?//p' "$0" >&2; exit 2; }
[[ ${ADDRESS:-} || ${CONTROL_PLANE_PID:-} == "$$" ]] || CONTROL_PLANE_PID=$$ exec unshare --map-root-user --net bash "$0" "$@"
ip link set lo up
PATH=$(realpath "$1"):$PATH
shift
nodes=${NODES:-3} address=${ADDRESS:-127.0.0.1} work=$(mktemp -d) pids=()
export KUBECONFIG=$work/kubeconfig KUBECACHEDIR=$work/cache
trap '{ kill -KILL "${pids[@]}" || true; wait; } 2>/dev/null; rm -rf "$work"' EXIT

start() { "$@" </dev/null >"$work/$1.log" 2>&1 & pids+=($!); }
await() {
    local deadline=$((SECONDS + 120))
    until "$@" >/dev/null 2>&1; do
        ((SECONDS < deadline)) || { tail -n 5 "$work"/*.log >&2; exit 2; }
        sleep 0.5
    done
}

start_api() {
    local token
    token=$(openssl rand -hex 16)
    echo "$token,admin,1,system:masters" >"$work/tokens"
    openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=test \
        -addext "subjectAltName=IP:$address" -keyout "$work/key" -out "$work/cert" 2>/dev/null
    cat >"$KUBECONFIG" <<END
apiVersion: v1
kind: Config
clusters: [{name: test, cluster: {server: "https://$address:6443", certificate-authority: cert}}]
users: [{name: test, user: {token: "$token"}}]
contexts: [{name: test, context: {cluster: test, user: test}}]
current-context: test
END
    start etcd --data-dir "$work/etcd" --unsafe-no-fsync
    start kube-apiserver --etcd-servers http://127.0.0.1:2379 --bind-address "$address" --advertise-address "$address" \
        --kubelet-preferred-address-types InternalIP \
        --endpoint-reconciler-type none --service-cluster-ip-range 127.1.0.0/16 --allow-privileged \
        --tls-cert-file "$work/cert" --tls-private-key-file "$work/key" --token-auth-file "$work/tokens" \
        --authorization-mode RBAC --service-account-issuer test --service-account-key-file "$work/cert" \
        --service-account-signing-key-file "$work/key" \
        --disable-admission-plugins TaintNodesByCondition,MutatingAdmissionWebhook,ValidatingAdmissionWebhook
    await kubectl get --raw /readyz
}

print_nodes_and_volumes() {
    local i
    for i in $(seq "$nodes"); do
        echo "---
apiVersion: v1
kind: Node
metadata:
  name: worker-$i
  labels: {kubernetes.io/hostname: worker-$i, kubernetes.io/os: linux, topology.kubernetes.io/zone: zone-$i}
status: {capacity: {cpu: 8, memory: 32Gi, pods: 110}, conditions: [{type: Ready, status: 'True'}]}"
    done
    for i in $(seq 20); do
        echo "---
apiVersion: v1
kind: PersistentVolume
metadata: {name: volume-$i}
spec: {capacity: {storage: 1Ti}, accessModes: [ReadWriteOnce], hostPath: {path: /nowhere}}"
    done
}

fake_kubelet() {
    local namespace pod node deleted label ready wanted
    local columns='{.metadata.namespace},{.metadata.name},{.spec.nodeName},{.metadata.deletionTimestamp}'
    columns+=',{.metadata.labels.ready},{.status.conditions[?(@.type=="Ready")].status}'
    set +e # a pod may be deleted at any time
    while sleep 1; do
        while IFS=, read -r namespace pod node deleted label ready; do
            [ "$label" = no ] && wanted=False || wanted=True
            if [ "$deleted" ]; then
                kubectl -n "$namespace" delete pod "$pod" --force --wait=false
            elif [ "$node" ] && [ "$ready" != $wanted ]; then
                kubectl -n "$namespace" patch pod "$pod" --subresource status --patch "status: {phase: Running,
                    conditions: [{type: Ready, status: '$wanted', lastTransitionTime: '$(date -u +%FT%TZ)'}]}"
            fi
        done < <(kubectl get pods -A -o jsonpath="{range .items[*]}$columns{'\n'}{end}")
    done
}

start_api
if ((nodes > 0)); then
    flags=(--kubeconfig "$KUBECONFIG" --leader-elect=false --secure-port 0)
    start kube-scheduler "${flags[@]}"
    start kube-controller-manager "${flags[@]}" --node-monitor-grace-period 24h --flex-volume-plugin-dir "$work/flex"
    await kubectl get serviceaccount default
fi
if ((nodes > 0)) && [ -z "${ADDRESS:-}" ]; then
    print_nodes_and_volumes | kubectl create --filename - >/dev/null
    start fake_kubelet
fi
ps -o rss=,times= -p "${pids[*]}" |
    awk -v s=$SECONDS '{kb += $1; cpu += $2} END {printf "Ready after %d s, with %d s of CPU and %d MB.\n", s, cpu, kb / 1024}' >&2
"${@:-bash}"
