name: UDP blocked
level: 2
case: rescuers
first_number: 100000
complaint: twice
stage: delivery
exercise: tcp-is-not-enough
answers: {where: network}
title: A firewall let only TCP pass between the peers
text: >-
  The peers joined over TCP, so both listed two members. But entries of the notification log travel over UDP, and came
  too late.
hint: >-
  A firewall is at work between {{alertmanager-1}} and {{alertmanager-2}}. To open it,
  {{do heal $alertmanager-1 $alertmanager-2}}.
setup:
  - block.udp: {a: alertmanager-1, b: alertmanager-2}
repair:
  - heal: {a: alertmanager-1, b: alertmanager-2}
evidence:
  - 'log: .*other probes failed'
  - 'alertmanager_nflog_gossip_messages_propagated_total 0$'
  - 'alertmanager_cluster_messages_received_(size_)?total\{msg_type="update"\} 0$'
proof:
  run: >-
    t=T$(date +%s); for a in 127.0.0.1:9093 127.0.0.1:9094; do amtool --alertmanager.url=http://$a alert add $t
    severity=critical --end=2099-01-01T00:00:00Z; done; sleep 7;
    echo pages: $(curl -s 127.0.0.1:5001/api/notifications | grep -o '"groupKey":[^,]*' | grep -c $t)
  prints: 'pages: 2'
  repaired: 'pages: 1'
