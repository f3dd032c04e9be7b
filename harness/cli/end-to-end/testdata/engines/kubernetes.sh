#!/usr/bin/env bash
# Runs a one-node Kubernetes cluster until its stdin closes. Start it through isolate.sh. When the cluster is ready, it prints the
# path of a kubeconfig with two contexts: admin, and tester, who has no permissions.
#
#   kubernetes.sh PREFIX SANDBOX_IMAGE ARCHIVE
#
# PREFIX is a conda environment with Kubernetes, and ARCHIVE holds the images to load. Needs Debian's etcd-server, containerd and
# containernetworking-plugins. There is no DNS.
set -euo pipefail
sandbox_image=$2 archive=$3 address=10.77.0.1
export PATH=$1/bin:$PATH KUBECONFIG=$STATE/admin.conf KUBECACHEDIR=$STATE/cache
cd "$STATE"
mkdir log cni
hostname node1

# The kubelet sets these machine-wide parameters unless they already have its values, so it is shown private files.
for setting in vm/overcommit_memory=1 vm/panic_on_oom=0 kernel/panic=10 kernel/panic_on_oops=1 \
  kernel/keys/root_maxkeys=1000000 kernel/keys/root_maxbytes=25000000; do
  file=$(mktemp /run/sysctl.XXXXXX)
  echo "${setting#*=}" >"$file"
  mount --bind "$file" "/proc/sys/${setting%=*}"
done

ip link add cni0 type bridge
ip link set cni0 address 02:00:00:77:00:01 up
ip address add $address/24 dev cni0
ip route add default dev cni0
cat >cni/10.conflist <<END
{ "cniVersion": "0.4.0", "name": "pods", "plugins": [{
  "type": "bridge", "bridge": "cni0", "isGateway": true, "hairpinMode": true,
  "ipam": { "type": "host-local", "subnet": "10.77.0.0/24", "routes": [{ "dst": "0.0.0.0/0" }] } }] }
END
cat >containerd.toml <<END
version = 2
root = "$STATE/containerd"
[plugins."io.containerd.internal.v1.opt"]
path = "$STATE/opt"
[plugins."io.containerd.grpc.v1.cri"]
sandbox_image = "$sandbox_image"
restrict_oom_score_adj = true
[plugins."io.containerd.grpc.v1.cri".cni]
bin_dir = "/usr/lib/cni"
conf_dir = "$STATE/cni"
END
cat >kubelet.yaml <<END
kind: KubeletConfiguration
apiVersion: kubelet.config.k8s.io/v1beta1
authentication: { x509: { clientCAFile: $STATE/ca.crt } }
cgroupDriver: cgroupfs
containerRuntimeEndpoint: unix:///run/containerd/containerd.sock
evictionHard: { nodefs.available: 1% }
failSwapOn: false
featureGates: { KubeletInUserNamespace: true }
imageGCHighThresholdPercent: 100
maxOpenFiles: 0
oomScoreAdj: 0
resolvConf: ""
volumePluginDir: $STATE/volume-plugins
END

certificate() { openssl req -x509 -newkey rsa:2048 -nodes -days 2 -keyout "$1.key" -out "$1.crt" "${@:2}" 2>/dev/null; }
certificate ca -subj /CN=test -addext "subjectAltName=IP:127.0.0.1,IP:$address"
certificate admin -subj /O=system:masters/CN=admin -CA ca.crt -CAkey ca.key
cat >"$KUBECONFIG" <<END
apiVersion: v1
kind: Config
clusters: [{ name: test, cluster: { server: "https://127.0.0.1:6443", certificate-authority: $STATE/ca.crt } }]
users:
  - { name: admin, user: { client-certificate: $STATE/admin.crt, client-key: $STATE/admin.key } }
  - { name: tester, user: { client-certificate: $STATE/admin.crt, client-key: $STATE/admin.key, as: tester } }
contexts:
  - { name: admin, context: { cluster: test, user: admin } }
  - { name: tester, context: { cluster: test, user: tester } }
current-context: admin
END

start() { "$@" >"log/$1" 2>&1 </dev/null & }
await() {
  for _ in $(seq 120); do
    if "$@" >/dev/null 2>&1; then return; fi
    sleep 2
  done
  tail -n 5 log/* >&2
  echo "timed out waiting for: $*" >&2
  exit 1
}

start etcd --data-dir /run/etcd
start containerd --config containerd.toml
start kube-apiserver --etcd-servers=http://127.0.0.1:2379 --advertise-address=$address \
  --service-cluster-ip-range=10.78.0.0/24 --authorization-mode=RBAC --allow-privileged \
  --feature-gates=SizeBasedListCostEstimate=false --tls-cert-file=ca.crt --tls-private-key-file=ca.key \
  --client-ca-file=ca.crt --kubelet-client-certificate=admin.crt --kubelet-client-key=admin.key \
  --kubelet-preferred-address-types=InternalIP --service-account-key-file=ca.key \
  --service-account-signing-key-file=ca.key --service-account-issuer=https://kubernetes.default.svc
await ctr version
ctr --namespace k8s.io images import "$archive" >&2
await kubectl get --raw /readyz
start kube-controller-manager --kubeconfig="$KUBECONFIG" --leader-elect=false --root-ca-file=ca.crt \
  --service-account-private-key-file=ca.key --flex-volume-plugin-dir="$STATE/volume-plugins"
start kube-scheduler --kubeconfig="$KUBECONFIG" --leader-elect=false
start kubelet --kubeconfig="$KUBECONFIG" --config=kubelet.yaml --node-ip=$address
start kube-proxy --kubeconfig="$KUBECONFIG" --cluster-cidr=10.77.0.0/24 --oom-score-adj=0 --conntrack-max-per-core=0 \
  --conntrack-tcp-timeout-established=0 --conntrack-tcp-timeout-close-wait=0
await kubectl wait node/node1 --for=condition=Ready --timeout=1s
await kubectl get serviceaccount default

echo "$KUBECONFIG"
cat >/dev/null
