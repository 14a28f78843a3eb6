level: 3
case: freeze
first_number: 100000
complaint: missing
faults: [forgotten-silence, gossip-blocked]
answers: {where: silence, second: network}
