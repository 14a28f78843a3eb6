level: 3
case: freeze
first_number: 100000
complaint: missing
faults: [route-shadowed, replica-label]
answers: {where: route, second: labels}
