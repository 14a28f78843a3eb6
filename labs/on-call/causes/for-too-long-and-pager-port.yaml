level: 3
case: freeze
first_number: 100000
complaint: missing
faults: [for-too-long, pager-port]
answers: {where: rule, second: receiver}
