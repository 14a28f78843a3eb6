level: 3
first_number: 100000
complaint: silenced
faults: [second-rule, cluster-label]
answers: {where: [rule, silence], second: cluster}
