#!/usr/bin/env bash
# Makes two guests the nodes of a control plane, and runs a command. try_export.sh calls it inside of guests.sh and
# control_plane.sh.
#
#   kubelets.sh PREFIX COMMAND…        PREFIX has conda-forge's kubernetes-node, coredns and cni-plugins
#
# There is no kube-proxy, so only headless Services work. The network enforces no NetworkPolicy.
set -euo pipefail
prefix=$1 work=$(dirname "$KUBECONFIG")
shift

echo ".:53 {
    bind $ADDRESS
    kubernetes cluster.local {
        kubeconfig $KUBECONFIG test
    }
}" >"$work/Corefile"
"$prefix/bin/coredns" -conf "$work/Corefile" >"$work/coredns.log" 2>&1 &
trap 'kill %1' EXIT

for n in 1 2; do
    root=$work/guest$n
    install -D -t "$root/opt/node" "$prefix/bin/kubelet" "$prefix"/lib/cni/{bridge,host-local,loopback} "$KUBECONFIG" \
        "$work/cert"
    mkdir -p "$root"/etc/{containerd,cni/net.d,systemd/system}
    cat >"$root/etc/containerd/config.toml" <<END
version = 2
[plugins."io.containerd.grpc.v1.cri"]
sandbox_image = "pause:1"
cni.bin_dir = "/opt/node"
END
    cat >"$root/etc/cni/net.d/pods.conf" <<END
{"cniVersion": "0.4.0", "name": "pods", "type": "bridge", "isDefaultGateway": true,
 "ipam": {"type": "host-local", "subnet": "10.88.$n.0/24"}}
END
    cat >"$root/etc/systemd/system/kubelet.service" <<END
[Unit]
Requires=containerd.service
After=containerd.service
[Service]
Restart=always
RestartSec=5
ExecStartPre=ip route replace 10.88.$((3 - n)).0/24 via $ADDRESS$((3 - n))
ExecStart=/opt/node/kubelet --kubeconfig=/opt/node/kubeconfig --node-ip=$ADDRESS$n --cluster-dns=$ADDRESS \\
    --cluster-domain=cluster.local --housekeeping-interval=55s
[Install]
WantedBy=multi-user.target
END
    ip route add "10.88.$n.0/24" via "$ADDRESS$n"
    tar -C "$root" -c opt etc | ssh "guest$n" sudo tar -C / -x
    ssh -n "guest$n" 'sudo install -d -m 777 /srv/volume-{1,2} && sudo systemctl enable --now kubelet'
    "$(dirname "$0")/stand_in_image.sh" - busybox pause:1 | ssh "guest$n" sudo ctr --namespace k8s.io images import -
    for volume in 1 2; do
        kubectl create --filename - <<END
apiVersion: v1
kind: PersistentVolume
metadata: {name: guest$n-$volume}
spec:
  capacity: {storage: 1Ti}
  accessModes: [ReadWriteOnce]
  storageClassName: local
  hostPath: {path: /srv/volume-$volume}
  nodeAffinity:
    required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [guest$n]}]}]}
END
    done
done
kubectl create --filename - <<END
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: local, annotations: {storageclass.kubernetes.io/is-default-class: "true"}}
provisioner: kubernetes.io/no-provisioner
volumeBindingMode: WaitForFirstConsumer
END
"$@"
