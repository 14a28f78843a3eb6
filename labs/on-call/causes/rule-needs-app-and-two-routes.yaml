level: 3
case: trust
first_number: 100000
complaint: resolved
faults: [rule-needs-app, two-routes]
answers: {where: rule, second: route}
