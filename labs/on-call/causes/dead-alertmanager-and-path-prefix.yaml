level: 3
case: moving
first_number: 100000
complaint: missing-in-upgrade
faults: [dead-alertmanager, path-prefix]
answers: {where: process, second: sending}
