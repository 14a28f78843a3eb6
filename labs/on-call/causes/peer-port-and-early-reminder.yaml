level: 3
first_number: 100000
complaint: twice
faults: [peer-port, early-reminder]
answers: {where: cluster, second: route}
