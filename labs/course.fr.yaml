language: fr
made_by: model
texts:
  - en: Foundations
    fr: Les bases
  - en: From an alert to a notification
    fr: De l'alerte à la notification
  - en: Foundations, or some experience with Prometheus alerts
    fr: Les bases, ou un peu d'expérience des alertes de Prometheus
  - en: When Alertmanagers lose contact
    fr: Quand des Alertmanagers perdent le contact
  - en: Pairs of Prometheus servers
    fr: Des paires de serveurs Prometheus
  - en: Operations
    fr: Exploitation
  - en: “From an alert to a notification” and “When Alertmanagers lose contact”
    fr: « De l'alerte à la notification » et « Quand des Alertmanagers perdent le contact »
  - en: Diagnosis and design
    fr: Diagnostic et conception
  - en: all earlier chapters
    fr: tous les chapitres précédents
  - en: In Kubernetes
    fr: Dans Kubernetes
  - en: One store behind the pair
    fr: Un seul stockage derrière la paire
  - en: One hour
    fr: Une heure
  - en: Half a day
    fr: Une demi-journée
  - en: Two days
    fr: Deux jours
  - en: From your first silence to a pair that you build yourself.
    fr: De votre premier silence à une paire que vous construisez vous-même.
  - en: How pairs work on the first day. Operations, Kubernetes and long-term stores on the second.
    fr: Le premier jour, le fonctionnement des paires. Le second, l'exploitation, Kubernetes et le stockage à long terme.
  - en: How a pair scrapes twice and notifies once, and two reasons why it does not.
    fr: Comment une paire collecte deux fois et notifie une fois, et deux raisons qui l'en empêchent.
  - en: Both servers scrape everything and send to every Alertmanager. Gossip removes the duplicates. Now try `halab check` on your own files.
    fr: Les deux serveurs collectent tout et envoient à chaque Alertmanager. Le gossip élimine les doublons. Essayez maintenant `halab check` sur vos fichiers.
  - en: You can build a pair and prove that it survives a failure. Now run `halab drill` on your own files.
    fr: Vous savez construire une paire et prouver qu'elle résiste à une panne. Lancez maintenant `halab drill` sur vos fichiers.
  - en: You can build, upgrade and diagnose a pair, also on Kubernetes and with a store. Add `halab drill` to the CI of your own files.
    fr: Vous savez construire, mettre à jour et diagnostiquer une paire, même sur Kubernetes et avec un stockage. Ajoutez `halab drill` à la CI de vos fichiers.
  - en: silences not syncing between Alertmanagers; silence only on one Alertmanager; how gossip shares silences; create or expire a silence
    fr: silences non synchronisés entre Alertmanagers; silence sur un seul Alertmanager; créer ou expirer un silence
  - en: how deduplication works; which Alertmanager sends the notification; one Prometheus is down; Prometheus failover; only one notification from two replicas
    fr: fonctionnement de la déduplication; quel Alertmanager envoie la notification; un Prometheus est en panne
  - en: Alertmanager crashed; Alertmanager failover; late notification after a crash; duplicate notification after a pause or freeze; Alertmanager hangs; AlertmanagerClusterDown; AlertmanagerClusterCrashlooping; PrometheusNotificationQueueRunningFull
    fr: Alertmanager a planté; notification en retard après un plantage; notification en double après une pause; Alertmanager figé
  - en: notification is late; alert is delayed; alert not firing yet; no notification for the second alert of a group; reminder is late or repeats too often; group_wait, group_interval and repeat_interval
    fr: notification en retard; alerte retardée; l'alerte ne se déclenche pas encore; pas de notification pour la deuxième alerte d'un groupe; rappel tardif ou trop fréquent
  - en: no notification; no alerts arrive; no notification although the alert is firing; alerts are lost; alert on only one Alertmanager; alerts not synced between Alertmanagers; load balancer or Service in front of Alertmanager; Prometheus does not send alerts to Alertmanager; PrometheusNotConnectedToAlertmanagers; PrometheusErrorSendingAlertsToSomeAlertmanagers; PrometheusErrorSendingAlertsToAnyAlertmanager
    fr: pas de notification; pas de notification alors que l'alerte est déclenchée; alertes perdues; alerte sur un seul Alertmanager; répartiteur de charge devant Alertmanager
  - en: duplicate alerts; paged twice; alerts are not deduplicated; one alert from each Prometheus replica; replica label in external_labels; deduplication does not work
    fr: alertes en double; notifications en double; alertes non dédupliquées; une alerte par réplique de Prometheus; la déduplication ne fonctionne pas
  - en: webhook or receiver is down; duplicate notifications from a slow receiver; notification fails and is retried; webhook timeout; context deadline exceeded; no notification while the receiver is down; AlertmanagerFailedToSendAlerts; AlertmanagerClusterFailedToSendAlerts
    fr: webhook ou destinataire en panne; notifications en double avec un destinataire lent; la notification échoue et est réessayée
  - en: dead man's switch; monitoring was down and nobody noticed; heartbeat is late, missing or resolved; alert that always fires; no notifications at all
    fr: dispositif de l'homme mort; supervision en panne sans que personne le remarque; heartbeat manquant ou résolu; alerte toujours active
  - en: split brain; duplicate notifications; every Alertmanager sends the notification; network partition; Alertmanager cluster lost a peer; quorum or majority; Alertmanagers cannot reach each other; deduplication does not work; AlertmanagerMembersInconsistent
    fr: cluster coupé en deux; notifications en double; chaque Alertmanager envoie la notification; partition réseau; quorum ou majorité; les Alertmanagers ne peuvent pas se joindre; la déduplication ne fonctionne pas
  - en: paged despite a silence; silence is ignored or not working; silences differ between Alertmanagers; silenced alert still firing; no resolved notification; incident stays open
    fr: notification malgré un silence; le silence ne fonctionne pas; silences différents; pas de notification « résolu »; l'incident reste ouvert
  - en: firing notification after resolved; notifications in the wrong order; ghost alert comes back; short alert flapping with three Alertmanagers; resolved notification sent twice
    fr: « déclenchée » arrive après « résolue »; notifications dans le désordre; une alerte fantôme revient; une alerte brève oscille
  - en: gaps in graphs; graph changes on every refresh; replicas show different data; missing data after Prometheus was down; load balancer in front of Prometheus; backfill from the other replica
    fr: trous dans les graphiques; le graphique change à chaque actualisation; les répliques ont des données différentes; données manquantes après une panne
  - en: out of order samples; duplicate sample for timestamp; duplicate series; rate or sum doubles; remote write is rejected with 400 or 409; same external labels; PrometheusOutOfOrderTimestamps; PrometheusDuplicateTimestamps
    fr: échantillons dans le désordre; séries en double; le taux ou la somme double; écriture distante refusée
  - en: false resolved after a Prometheus restart; alert resolves and fires again; alert is pending again after a restart; alert not firing after a restart; alert state is lost; flapping after a restart
    fr: faux « résolu » après un redémarrage de Prometheus; l'alerte ne se déclenche pas après un redémarrage; état de l'alerte perdu
  - en: flapping alert; alert alternates between firing and resolved; alert fires on only one Prometheus; resolved although the problem persists; target is down on one replica
    fr: l'alerte oscille; l'alerte alterne entre « déclenchée » et « résolue »; alerte sur un seul Prometheus; cible en panne sur une seule réplique
  - en: monitor Prometheus and Alertmanager themselves; meta-monitoring; self-monitoring; a replica was down and nobody noticed; alert on cluster health; TargetDown; AlertmanagerClusterDown
    fr: surveiller Prometheus et Alertmanager eux-mêmes; autosurveillance; une réplique en panne sans que personne le remarque
  - en: inhibited alert notifies after an Alertmanager restart; inhibition not working; alerts disappear after an Alertmanager restart; rolling restart or upgrade; alert storm after a restart
    fr: une alerte inhibée notifie après un redémarrage d'Alertmanager; l'inhibition ne fonctionne pas; les alertes disparaissent après un redémarrage; mise à jour progressive
  - en: peers do not join the cluster; failed to join; cluster does not form after a restart; each Alertmanager sees only itself; duplicate notifications after a power failure; AlertmanagerMembersInconsistent; AlertmanagerClusterFailedPeers
    fr: les pairs ne rejoignent pas le cluster; pas de cluster après un redémarrage; chaque Alertmanager ne voit que lui-même; doublons après une coupure de courant
  - en: configuration reload failed; configurations differ between Alertmanagers; configuration drift; duplicate notifications after a configuration change; configuration change is not applied; Alertmanager does not start; AlertmanagerFailedReload; AlertmanagerConfigInconsistent; PrometheusBadConfig
    fr: échec du rechargement de la configuration; configurations différentes; notifications en double après une modification; Alertmanager ne démarre pas
  - en: silences disappear; silences are lost after a restart or crash; silences are not persisted; back up and restore silences; Alertmanager without a volume
    fr: les silences disparaissent; silences perdus après un redémarrage ou un plantage; sauvegarder et restaurer les silences; Alertmanager sans volume
  - en: migrate or replace an Alertmanager; IP address changed; old or failed peer stays in the cluster; add or remove a peer; false resolved after a migration; AlertmanagerClusterFailedPeers
    fr: migrer ou remplacer un Alertmanager; adresse IP changée; un pair en échec reste dans le cluster; ajouter ou retirer un pair
  - en: configuration is valid, but failover does not work; review a configuration; no notification when one Alertmanager is down; shared data directory; target is always down
    fr: configuration valide, mais la bascule ne fonctionne pas; relire une configuration; pas de notification quand un Alertmanager est en panne; répertoire de données partagé
  - en: debug duplicate notifications; same notification several times; too many notifications; alert matches two routes; troubleshoot an unknown cause
    fr: diagnostiquer des notifications en double; même notification plusieurs fois; trop de notifications; l'alerte correspond à deux routes
  - en: set up high availability; HA setup for Prometheus and Alertmanager; single point of failure; redundancy
    fr: mettre en place la haute disponibilité; point unique de défaillance; redondance
  - en: Prometheus pod in CrashLoopBackOff; crash loop or restart loop; WAL replay is slow or never ends; liveness or startup probe failed; Prometheus does not start or is never ready; KubePodCrashLooping; PrometheusTooManyRestarts
    fr: le pod Prometheus redémarre en boucle; la relecture du WAL ne finit jamais; échec de la sonde; Prometheus ne démarre pas
  - en: both pods are evicted by a node drain; replicas on the same node; monitoring is down during a Kubernetes upgrade; drain is stuck or blocked; PodDisruptionBudget and anti-affinity; KubePdbNotEnoughHealthyPods
    fr: les deux pods sont évincés par un drain; répliques sur le même nœud; supervision en panne pendant une mise à jour de Kubernetes; drain bloqué
  - en: sometimes duplicate notifications; intermittent duplicates in a healthy cluster; UDP port 9094 is blocked; firewall or NetworkPolicy blocks gossip; silences sync slowly
    fr: parfois des notifications en double; port UDP 9094 bloqué; le pare-feu bloque le gossip; synchronisation lente des silences
  - en: gap in Mimir after a failover; Mimir HA tracker; Mimir deduplication; Mimir and Prometheus show different data; elected replica changes
    fr: trou dans Mimir après une bascule; Mimir et Prometheus ont des données différentes; la réplique élue change
  - en: Thanos deduplication; gaps in Thanos graphs; Thanos and Prometheus show different data; rate dips or spikes; rate doubles in Thanos; VictoriaMetrics deduplication; wrong replica label; clock skew
    fr: déduplication dans Thanos; trous dans les graphiques de Thanos; Thanos et Prometheus ont des données différentes; le taux chute; le taux double dans Thanos; horloges décalées
  - en: remote write loses samples; remote write is lagging or behind; remote storage is down; samples are not sent after a restart; remote write queue or backlog; PrometheusRemoteWriteBehind; PrometheusRemoteStorageFailures; PrometheusRemoteWriteDesiredShards
    fr: l'écriture distante perd des échantillons; écriture distante en retard; stockage distant en panne; échantillons non envoyés après un redémarrage
  - en: provoke a duplicate notification
    fr: provoquer une notification en double
  - en: alert is lost despite redundancy
    fr: alerte perdue malgré la redondance
  - en: paged despite a silence
    fr: notification malgré un silence
  - en: resolved although the problem persists
    fr: « résolu » alors que le problème persiste
  - en: upgrade without false notifications
    fr: mise à jour sans fausses notifications
  - en: repair the findings of a drill
    fr: corriger les constats d'un drill
  - en: outage despite a PodDisruptionBudget
    fr: panne malgré un PodDisruptionBudget
  - en: samples are missing in the long-term store
    fr: échantillons manquants dans le stockage à long terme
  - en: "Main path"
    fr: "Parcours principal"
  - en: "A prologue and twelve short labs, from a lost notification to a pair of your own. All other labs are optional."
    fr: "Un prologue et douze labs courts, d'une notification perdue à votre propre paire. Tous les autres labs sont facultatifs."
  - en: "why high availability; the only Alertmanager is down"
    fr: "pourquoi la haute disponibilité; le seul Alertmanager est en panne"
