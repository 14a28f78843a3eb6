level: 3
case: freeze
first_number: 100000
complaint: missing
faults: [job-renamed, always-muted]
answers: {where: [scrape, rule], second: route}
