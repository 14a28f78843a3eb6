level: 3
case: trust
first_number: 100000
complaint: silenced
faults: [second-rule, cluster-label]
answers: {where: [rule, silence], second: cluster}
