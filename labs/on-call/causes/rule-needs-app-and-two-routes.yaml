level: 3
first_number: 100000
complaint: resolved
faults: [rule-needs-app, two-routes]
answers: {where: rule, second: route}
