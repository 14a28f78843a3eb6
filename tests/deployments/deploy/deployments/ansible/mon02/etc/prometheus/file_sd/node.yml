- targets: [web01.example.net:9100, web02.example.net:9100]
  labels: {role: web}
