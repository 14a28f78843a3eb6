# What looks like the right deed and is not.
- step: half
  name: the other Alertmanager is changed
  do: [{config.set: {node: alertmanager-1, file: /etc/alertmanager/config.yml, path: route.group_by.0, value: job}}, {reload: {node: alertmanager-1}}]
  not: [c1]

- step: half
  name: the comma is missing
  do: [{config.set: {node: alertmanager-2, file: /etc/alertmanager/config.yml, path: route.group_by.0, value: alertname job}}, {reload: {node: alertmanager-2}}]
  not: [c1]

- step: ring
  name: only one Alertmanager is running
  do: [{stop: {node: alertmanager-2}}, {stop: {node: app}}]
  not: [c2, c3]

- step: repair
  name: the old file is read again
  do: [{reload: {node: alertmanager-1}}]
  not: [c4]

- step: broken
  name: a reload that is accepted
  do: [{reload: {node: alertmanager-1}}]
  not: [c6, c7]

- step: broken
  name: the other Alertmanager refuses its file
  do: [{config.set: {node: alertmanager-2, file: /etc/alertmanager/config.yml, path: route.receiver, value: pager}}, {reload: {node: alertmanager-2}}]
  not: [c6, c7]

- step: half
  name: the label has a typing error
  do: [{config.set: {node: alertmanager-2, file: /etc/alertmanager/config.yml, path: route.group_by, value: "[alertname, jobs]"}}, {reload: {node: alertmanager-2}}]
  for: 5s
  not: [c1]
  says: exactly two labels

- step: half
  name: the list has a third label
  do: [{config.set: {node: alertmanager-2, file: /etc/alertmanager/config.yml, path: route.group_by, value: "[alertname, job, instance]"}}, {reload: {node: alertmanager-2}}]
  for: 5s
  not: [c1]
  says: exactly two labels

- step: half
  name: the labels are in another order
  do: [{config.set: {node: alertmanager-2, file: /etc/alertmanager/config.yml, path: route.group_by, value: "[job, alertname]"}}, {reload: {node: alertmanager-2}}]
  for: 5s
  ticks: [c1]
