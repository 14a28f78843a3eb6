level: 3
case: moving
first_number: 100000
complaint: twice
faults: [peer-port, early-reminder]
answers: {where: cluster, second: route}
