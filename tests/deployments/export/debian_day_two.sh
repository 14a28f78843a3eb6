#!/usr/bin/env bash
# debian_day_two.sh FOLDER: installs machine-1 of the Debian export in FOLDER with the real programs, and applies later
# changes. Run it in new mount and network namespaces. The export has rules/*.yml and a secret notification URL.
set -Eeuo pipefail
trap 'echo "Line $LINENO failed: $BASH_COMMAND" >&2; cat output >&2' ERR
stand_ins=$(realpath "$(dirname "$0")/stand_ins")
cd "$1"

# The packages would have created the user and the folders. Only the real root can give the user an ID of its own.
uid=990
setpriv --reuid=$uid true 2>/dev/null || uid=0
mount -t tmpfs tmpfs /run
mkdir /run/{upper,work,bin}
mount -t overlay overlay -o lowerdir=/etc,upperdir=/run/upper,workdir=/run/work /etc
for folder in /var/lib /var/backups; do mount -t tmpfs tmpfs $folder; done
for file in passwd group; do # a copy, because a user namespace cannot write to the originals
    { grep -v '^prometheus:' /etc/$file && echo "prometheus:x:$uid:$([ $file = group ] || echo "$uid::/:/bin/false")"; } >/run/$file
    mount --bind /run/$file /etc/$file
done
rm -rf /etc/prometheus
install -d -m 750 /etc/prometheus
install -d -o prometheus /var/lib/prometheus
for program in prometheus prometheus-alertmanager; do cp "$(command -v $program)" /run/bin; done
PATH=$stand_ins:/run/bin:$PATH
ip link set lo up
ip address add 192.0.2.11/32 dev lo
trap 'systemctl stop prometheus prometheus-alertmanager' EXIT

apply() { ./apply.sh "${1:-machine-1}" >output 2>&1; }
is_refused() { ! apply "${2:-}" && grep -q "$1" output && grep -q 'Nothing was changed' output; }
has_rule() { curl --silent --noproxy '*' 192.0.2.11:9090/api/v1/rules >rules.json && grep -q "$1" rules.json; }
conf=machine-1/etc/prometheus

umask 027
chmod -R o-rwx .
is_refused 'which this machine does not have' machine-2
apply
grep -q 'prometheus runs with the new files, after a restart' output
ls /run/services/prometheus{,-alertmanager}.enabled >output
grep -q Kq7Zt2Lm9Xw4 /etc/prometheus/alertmanager.yml
[ "$(stat -c %a /etc/prometheus/{alertmanager.yml,rules,secrets/alertmanager/notification-url} | xargs)" = '640 755 400' ]
amtool silence add alertname=Tide --comment=test --author=test >output
has_rule CraneDown

cp $conf/rules/cranes.yml saved.yml
echo '  - alert: [' >>$conf/rules/cranes.yml
is_refused cranes.yml
cmp saved.yml /etc/prometheus/rules/cranes.yml
echo 'scrape_confgs: []' >>$conf/prometheus.yml
is_refused "parsing YAML file $conf/prometheus.yml"
sed -i '$d' $conf/prometheus.yml

rm $conf/rules/cranes.yml
printf %s https://pager.example/Rotated7Lm9Xw4 >secrets/alertmanager/notification-url
apply
[ "$(grep -c 'runs with the new files, after a reload' output)" = 2 ]
has_rule FerryDown
if has_rule CraneDown; then false; fi
grep -q Rotated7Lm9Xw4 /etc/prometheus/alertmanager.yml

sed -i 's/^ARGS="/&--log.level=info /' machine-1/etc/default/prometheus-alertmanager
apply
grep -q 'prometheus-alertmanager runs with the new files, after a restart' output
grep -q 'prometheus runs with the new files, after a reload' output
grep -q ARGS /var/backups/halab/*/etc/default/prometheus-alertmanager

# With a password, only the log tells. amtool accepts a missing CA file, and Alertmanager logs success before it fails.
# shellcheck disable=SC2016 # a bcrypt hash
echo 'basic_auth_users: {keeper: $2b$04$abcdefghijklmnopqrstuuEGbgdhRZjSsoMYY0uAr685IX/kS.7VC}' >$conf/alertmanager-web.yml
sed -i 's|^ARGS="|&--web.config.file=/etc/prometheus/alertmanager-web.yml |' machine-1/etc/default/prometheus-alertmanager
apply
grep -q 'prometheus-alertmanager runs with the new files, after a restart' output
echo 'global: {http_config: {tls_config: {ca_file: /missing.crt}}}' >>$conf/alertmanager.yml
if apply; then false; fi
grep -q 'prometheus-alertmanager has not loaded the new files' output

rm secrets/alertmanager/notification-url
is_refused 'A secret is still to be filled in'
echo "All checks passed."
