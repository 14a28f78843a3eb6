# The scenario of advice.sh that drains nodes of a real control plane, with the manifests of the course.
# shellcheck shell=bash disable=SC2154 # advice.sh sets the shared variables

scenario_drain() {
    export -f advised choose expect await drain_nodes count_drained
    export variant project
    NODES=2 "$project/tests/support/control_plane.sh" "$originals/kubernetes/bin" bash -euc drain_nodes
}

count_drained() { kubectl drain "$1" --ignore-daemonsets --timeout=40s | grep -c ' drained$'; }

drain_nodes() {
    local manifests=$project/labs/drained-together suffix
    suffix=$(choose -solved '')
    kubectl apply -f "$manifests/statefulset$suffix.yaml" -f "$manifests/budget$suffix.yaml"
    await kubectl wait --for=condition=Ready pod/prometheus-{0,1}
    sleep 10
    expect "allowed disruptions" "$(kubectl get pdb prometheus -o 'jsonpath={.status.disruptionsAllowed}')" ==1 ==0
    expect "first node drained" "$(count_drained worker-1)" ==1
    sleep 15
    expect "pods on the second node" "$(kubectl get pods -o wide | grep -c worker-2)" ==1 ==2
    expect "second node drained meanwhile" "$(count_drained worker-2)" ==0 ==1
    kubectl uncordon worker-1
    await kubectl wait --for=condition=Ready pod/prometheus-{0,1}
    expect "second node drained afterwards" "$(count_drained worker-2)" ==1
    kubectl uncordon worker-2
    await kubectl wait --for=condition=Ready pod/prometheus-{0,1}
    kubectl patch pdb prometheus --patch '{"spec": {"minAvailable": 2}}'
    sleep 5
    expect "node drained with minAvailable 2" "$(count_drained worker-1)" ==0 ==1
}
