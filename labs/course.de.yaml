language: de
made_by: model
texts:
  - en: Foundations
    de: Grundlagen
  - en: From an alert to a notification
    de: Vom Alarm zur Benachrichtigung
  - en: Foundations, or some experience with Prometheus alerts
    de: Grundlagen, oder etwas Erfahrung mit Alarmen von Prometheus
  - en: When Alertmanagers lose contact
    de: Wenn Alertmanager den Kontakt verlieren
  - en: Pairs of Prometheus servers
    de: Zwei Prometheus-Server
  - en: Operations
    de: Betrieb
  - en: “From an alert to a notification” and “When Alertmanagers lose contact”
    de: „Vom Alarm zur Benachrichtigung“ und „Wenn Alertmanager den Kontakt verlieren“
  - en: Diagnosis and design
    de: Diagnose und Entwurf
  - en: all earlier chapters
    de: alle vorigen Kapitel
  - en: In Kubernetes
    de: In Kubernetes
  - en: One store behind the pair
    de: Ein Speicher hinter dem Paar
  - en: One hour
    de: Eine Stunde
  - en: Half a day
    de: Ein halber Tag
  - en: Two days
    de: Zwei Tage
  - en: From your first silence to a pair that you build yourself.
    de: Von der ersten Silence bis zum selbst gebauten Paar.
  - en: How pairs work on the first day. Operations, Kubernetes and long-term stores on the second.
    de: Am ersten Tag, wie Paare funktionieren. Am zweiten Betrieb, Kubernetes und Langzeitspeicher.
  - en: How a pair scrapes twice and notifies once, and two reasons why it does not.
    de: Wie ein Paar doppelt scrapt und einmal benachrichtigt, und zwei Gründe, warum das misslingt.
  - en: Both servers scrape everything and send to every Alertmanager. Gossip removes the duplicates. Now try `halab check` on your own files.
    de: Beide Server scrapen alles und senden an jeden Alertmanager. Gossip entfernt die Duplikate. Probiere jetzt `halab check` mit deinen eigenen Dateien.
  - en: You can build a pair and prove that it survives a failure. Now run `halab drill` on your own files.
    de: Du kannst ein Paar bauen und beweisen, dass es einen Ausfall übersteht. Starte jetzt `halab drill` mit deinen eigenen Dateien.
  - en: You can build, upgrade and diagnose a pair, also on Kubernetes and with a store. Add `halab drill` to the CI of your own files.
    de: Du kannst ein Paar bauen, aktualisieren und untersuchen, auch in Kubernetes und mit Speicher. Nimm `halab drill` in die CI deiner Dateien auf.
  - en: silences not syncing between Alertmanagers; silence only on one Alertmanager; how gossip shares silences; create or expire a silence
    de: Silences werden zwischen Alertmanagern nicht synchronisiert; Silence nur auf einem Alertmanager; Silence anlegen oder beenden
  - en: how deduplication works; which Alertmanager sends the notification; one Prometheus is down; Prometheus failover; only one notification from two replicas
    de: wie Deduplizierung funktioniert; welcher Alertmanager sendet die Benachrichtigung; ein Prometheus ist ausgefallen
  - en: Alertmanager crashed; Alertmanager failover; late notification after a crash; duplicate notification after a pause or freeze; Alertmanager hangs; AlertmanagerClusterDown; AlertmanagerClusterCrashlooping; PrometheusNotificationQueueRunningFull
    de: Alertmanager abgestürzt; späte Benachrichtigung nach einem Absturz; doppelte Benachrichtigung nach einer Pause; Alertmanager hängt
  - en: notification is late; alert is delayed; alert not firing yet; no notification for the second alert of a group; reminder is late or repeats too often; group_wait, group_interval and repeat_interval
    de: Benachrichtigung kommt zu spät; Alarm verzögert; Alarm feuert noch nicht; keine Benachrichtigung für den zweiten Alarm einer Gruppe; Erinnerung kommt zu spät oder zu oft
  - en: no notification; no alerts arrive; no notification although the alert is firing; alerts are lost; alert on only one Alertmanager; alerts not synced between Alertmanagers; load balancer or Service in front of Alertmanager; Prometheus does not send alerts to Alertmanager; PrometheusNotConnectedToAlertmanagers; PrometheusErrorSendingAlertsToSomeAlertmanagers; PrometheusErrorSendingAlertsToAnyAlertmanager
    de: keine Benachrichtigung; keine Benachrichtigung, obwohl der Alarm feuert; Alarme gehen verloren; Alarm nur auf einem Alertmanager; Load Balancer vor dem Alertmanager
  - en: duplicate alerts; paged twice; alerts are not deduplicated; one alert from each Prometheus replica; replica label in external_labels; deduplication does not work
    de: doppelte Alarme; doppelte Benachrichtigung; Alarme werden nicht dedupliziert; ein Alarm von jedem Prometheus; Deduplizierung funktioniert nicht
  - en: webhook or receiver is down; duplicate notifications from a slow receiver; notification fails and is retried; webhook timeout; context deadline exceeded; no notification while the receiver is down; AlertmanagerFailedToSendAlerts; AlertmanagerClusterFailedToSendAlerts
    de: Webhook oder Empfänger ausgefallen; doppelte Benachrichtigungen bei langsamem Empfänger; Benachrichtigung schlägt fehl und wird wiederholt
  - en: dead man's switch; monitoring was down and nobody noticed; heartbeat is late, missing or resolved; alert that always fires; no notifications at all
    de: Totmannschalter; Monitoring ausgefallen und niemand merkt es; Heartbeat fehlt oder ist behoben; Alarm, der immer feuert
  - en: split brain; duplicate notifications; every Alertmanager sends the notification; network partition; Alertmanager cluster lost a peer; quorum or majority; Alertmanagers cannot reach each other; deduplication does not work; AlertmanagerMembersInconsistent
    de: geteilter Cluster; doppelte Benachrichtigungen; jeder Alertmanager sendet die Benachrichtigung; Netzwerk getrennt; Quorum oder Mehrheit; Alertmanager erreichen einander nicht; Deduplizierung funktioniert nicht
  - en: paged despite a silence; silence is ignored or not working; silences differ between Alertmanagers; silenced alert still firing; no resolved notification; incident stays open
    de: Benachrichtigung trotz Silence; Silence wirkt nicht; Silences sind unterschiedlich; keine Benachrichtigung „behoben“; Vorfall bleibt offen
  - en: firing notification after resolved; notifications in the wrong order; ghost alert comes back; short alert flapping with three Alertmanagers; resolved notification sent twice
    de: „feuert“ kommt nach „behoben“; Benachrichtigungen in falscher Reihenfolge; Geisteralarm kommt zurück; kurzer Alarm flattert
  - en: gaps in graphs; graph changes on every refresh; replicas show different data; missing data after Prometheus was down; load balancer in front of Prometheus; backfill from the other replica
    de: Lücken in Diagrammen; Diagramm ändert sich bei jedem Neuladen; Server zeigen unterschiedliche Daten; Daten fehlen nach einem Ausfall
  - en: out of order samples; duplicate sample for timestamp; duplicate series; rate or sum doubles; remote write is rejected with 400 or 409; same external labels; PrometheusOutOfOrderTimestamps; PrometheusDuplicateTimestamps
    de: Messwerte in falscher Reihenfolge; doppelte Zeitreihen; Rate oder Summe verdoppelt; Remote Write wird abgelehnt
  - en: false resolved after a Prometheus restart; alert resolves and fires again; alert is pending again after a restart; alert not firing after a restart; alert state is lost; flapping after a restart
    de: falsches „behoben“ nach Neustart von Prometheus; Alarm feuert nach Neustart nicht; Zustand des Alarms geht verloren; Alarm flattert nach Neustart
  - en: flapping alert; alert alternates between firing and resolved; alert fires on only one Prometheus; resolved although the problem persists; target is down on one replica
    de: Alarm flattert; Alarm wechselt zwischen „feuert“ und „behoben“; Alarm feuert nur auf einem Prometheus; Ziel nur auf einem Server ausgefallen
  - en: monitor Prometheus and Alertmanager themselves; meta-monitoring; self-monitoring; a replica was down and nobody noticed; alert on cluster health; TargetDown; AlertmanagerClusterDown
    de: Prometheus und Alertmanager selbst überwachen; Selbstüberwachung; ein Server ist ausgefallen und niemand merkt es
  - en: inhibited alert notifies after an Alertmanager restart; inhibition not working; alerts disappear after an Alertmanager restart; rolling restart or upgrade; alert storm after a restart
    de: unterdrückter Alarm meldet sich nach Neustart des Alertmanagers; Inhibition wirkt nicht; Alarme verschwinden nach Neustart; rollierendes Upgrade
  - en: peers do not join the cluster; failed to join; cluster does not form after a restart; each Alertmanager sees only itself; duplicate notifications after a power failure; AlertmanagerMembersInconsistent; AlertmanagerClusterFailedPeers
    de: Peers treten dem Cluster nicht bei; kein Cluster nach Neustart; jeder Alertmanager sieht nur sich selbst; doppelte Benachrichtigungen nach Stromausfall
  - en: configuration reload failed; configurations differ between Alertmanagers; configuration drift; duplicate notifications after a configuration change; configuration change is not applied; Alertmanager does not start; AlertmanagerFailedReload; AlertmanagerConfigInconsistent; PrometheusBadConfig
    de: Neuladen der Konfiguration schlägt fehl; Konfigurationen sind unterschiedlich; doppelte Benachrichtigungen nach einer Änderung; Alertmanager startet nicht
  - en: silences disappear; silences are lost after a restart or crash; silences are not persisted; back up and restore silences; Alertmanager without a volume
    de: Silences verschwinden; Silences nach Neustart oder Absturz verloren; Silences sichern und wiederherstellen; Alertmanager ohne Volume
  - en: migrate or replace an Alertmanager; IP address changed; old or failed peer stays in the cluster; add or remove a peer; false resolved after a migration; AlertmanagerClusterFailedPeers
    de: Alertmanager umziehen oder ersetzen; IP-Adresse geändert; ausgefallener Peer bleibt im Cluster; Peer hinzufügen oder entfernen
  - en: configuration is valid, but failover does not work; review a configuration; no notification when one Alertmanager is down; shared data directory; target is always down
    de: Konfiguration gültig, aber Failover funktioniert nicht; Konfiguration prüfen; keine Benachrichtigung, wenn ein Alertmanager ausfällt; gemeinsames Datenverzeichnis
  - en: debug duplicate notifications; same notification several times; too many notifications; alert matches two routes; troubleshoot an unknown cause
    de: Ursache doppelter Benachrichtigungen finden; dieselbe Benachrichtigung mehrmals; zu viele Benachrichtigungen; Alarm passt zu zwei Routen
  - en: set up high availability; HA setup for Prometheus and Alertmanager; single point of failure; redundancy
    de: Hochverfügbarkeit einrichten; einzelner Ausfallpunkt; Redundanz
  - en: Prometheus pod in CrashLoopBackOff; crash loop or restart loop; WAL replay is slow or never ends; liveness or startup probe failed; Prometheus does not start or is never ready; KubePodCrashLooping; PrometheusTooManyRestarts
    de: Prometheus-Pod startet ständig neu; Neustartschleife; WAL-Replay endet nie; Probe schlägt fehl; Prometheus startet nicht
  - en: both pods are evicted by a node drain; replicas on the same node; monitoring is down during a Kubernetes upgrade; drain is stuck or blocked; PodDisruptionBudget and anti-affinity; KubePdbNotEnoughHealthyPods
    de: beide Pods fallen bei einem Drain aus; Replikate auf demselben Knoten; Monitoring fällt beim Kubernetes-Upgrade aus; Drain hängt
  - en: sometimes duplicate notifications; intermittent duplicates in a healthy cluster; UDP port 9094 is blocked; firewall or NetworkPolicy blocks gossip; silences sync slowly
    de: manchmal doppelte Benachrichtigungen; UDP-Port 9094 blockiert; Firewall blockiert Gossip; Silences werden langsam synchronisiert
  - en: gap in Mimir after a failover; Mimir HA tracker; Mimir deduplication; Mimir and Prometheus show different data; elected replica changes
    de: Lücke in Mimir nach einem Failover; Mimir und Prometheus zeigen unterschiedliche Daten; gewählter Server wechselt
  - en: Thanos deduplication; gaps in Thanos graphs; Thanos and Prometheus show different data; rate dips or spikes; rate doubles in Thanos; VictoriaMetrics deduplication; wrong replica label; clock skew
    de: Deduplizierung in Thanos; Lücken in Diagrammen von Thanos; Thanos und Prometheus zeigen unterschiedliche Daten; Rate bricht ein; Rate verdoppelt sich in Thanos; Uhren weichen ab
  - en: remote write loses samples; remote write is lagging or behind; remote storage is down; samples are not sent after a restart; remote write queue or backlog; PrometheusRemoteWriteBehind; PrometheusRemoteStorageFailures; PrometheusRemoteWriteDesiredShards
    de: Remote Write verliert Messwerte; Remote Write hängt hinterher; Langzeitspeicher ausgefallen; Messwerte werden nach Neustart nicht gesendet
  - en: provoke a duplicate notification
    de: eine doppelte Benachrichtigung auslösen
  - en: alert is lost despite redundancy
    de: Alarm geht trotz Redundanz verloren
  - en: paged despite a silence
    de: Benachrichtigung trotz Silence
  - en: resolved although the problem persists
    de: „behoben“, obwohl das Problem bleibt
  - en: upgrade without false notifications
    de: Upgrade ohne falsche Benachrichtigungen
  - en: repair the findings of a drill
    de: die Befunde eines Drills beheben
  - en: outage despite a PodDisruptionBudget
    de: Ausfall trotz PodDisruptionBudget
  - en: samples are missing in the long-term store
    de: Messwerte fehlen im Langzeitspeicher
  - en: "Main path"
    de: "Hauptweg"
  - en: "A prologue and twelve short labs, from a lost notification to a pair of your own. All other labs are optional."
    de: "Ein Prolog und zwölf kurze Labs, von einer verlorenen Benachrichtigung bis zum eigenen Paar. Alle anderen Labs sind freiwillig."
  - en: "why high availability; the only Alertmanager is down"
    de: "warum Hochverfügbarkeit; der einzige Alertmanager ist ausgefallen"
