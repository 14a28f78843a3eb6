level: 3
first_number: 100000
complaint: missing-in-upgrade
faults: [dead-alertmanager, path-prefix]
answers: {where: process, second: sending}
