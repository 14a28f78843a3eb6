target: all
multitenancy_enabled: true
limits:
  accept_ha_samples: true
distributor:
  ha_tracker: {enable_ha_tracker: true, kvstore: {store: memberlist}}
ruler:
  alertmanager_url: http://localhost:8080/alertmanager
