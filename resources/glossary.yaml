# The words of alerting, as HA Lab uses them. The window shows them: Help > Glossary, F1, and where a word stands in an
# exercise for the first time. docs/translating.md describes the format.
terms:
  - en:
      term: notification
      also: [notifications]
      text: What a receiver gets from Alertmanager. One notification can contain several alerts.
    de:
      term: Benachrichtigung
      also: [Benachrichtigungen]
      text: Was ein Empfänger vom Alertmanager bekommt. Eine Benachrichtigung kann mehrere Alarme enthalten.
    fr:
      term: notification
      also: [notifications]
      text: Ce qu'un destinataire reçoit d'Alertmanager. Une notification peut contenir plusieurs alertes.
  - en:
      term: pending, firing, resolved
      also: [pending, firing, resolved]
      text: >-
        The states of an alert. It is pending until its condition has been true for the time that the rule sets with
        "for". Then it is firing. When the condition is no longer true, the alert is resolved.
    de:
      term: pending, firing, resolved
      also: [pending, firing, resolved]
      text: >-
        Die Zustände eines Alarms. Er ist pending, bis seine Bedingung so lange wahr ist, wie die Regel mit "for"
        verlangt. Dann ist er firing. Gilt die Bedingung nicht mehr, ist er resolved.
    fr:
      term: pending, firing, resolved
      also: [pending, firing, resolved]
      text: >-
        Les états d'une alerte. Elle est pending jusqu'à ce que sa condition soit vraie depuis le temps fixé par "for"
        dans la règle. Ensuite, elle est firing. Quand la condition n'est plus vraie, elle est resolved.
  - en:
      term: pending samples
      text: Samples that wait in the remote write queue of a Prometheus. The store has not accepted them yet.
    de:
      term: wartende Messwerte
      text: Messwerte in der Remote-Write-Warteschlange eines Prometheus. Der Speicher hat sie noch nicht angenommen.
    fr:
      term: échantillons en attente
      text: Les échantillons dans la file d'envoi d'un Prometheus. Le stockage ne les a pas encore acceptés.
  - en:
      term: scrape
      also: [scrapes, scraped, scraping]
      text: Prometheus reads the current metrics of a server. It does so once in every scrape interval.
    de:
      term: Scrape
      also: [Scrapes, scrapen, scrapt, gescrapt]
      text: Prometheus liest die aktuellen Metriken eines Servers. Das tut er einmal in jedem Scrape-Intervall.
    fr:
      term: collecte
      also: [collectes, collecter, collecte les métriques, scrape]
      text: Prometheus lit les métriques actuelles d'un serveur. Il le fait une fois par intervalle de collecte.
  - en:
      term: evaluation
      also: [evaluations, evaluate, evaluates, evaluated]
      text: Prometheus calculates its rules. This decides which alerts are pending, firing or resolved.
    de:
      term: Auswertung
      also: [Auswertungen, auswerten, ausgewertet]
      text: Prometheus berechnet seine Regeln. Das entscheidet, welche Alarme pending, firing oder resolved sind.
    fr:
      term: évaluation
      also: [évaluations, évaluer, évalue, évaluée, évaluées]
      text: Prometheus calcule ses règles. Cela décide quelles alertes sont pending, firing ou resolved.
  - en:
      term: resend delay
      also: [resend delays]
      text: >-
        How long Prometheus waits before it sends a firing alert to Alertmanager again. After four resend delays without
        news, Alertmanager treats the alert as resolved.
    de:
      term: Resend-Delay
      also: [Resend-Delays]
      text: >-
        So lange wartet Prometheus, bevor er einen feuernden Alarm noch einmal an den Alertmanager schickt. Nach vier
        Resend-Delays ohne Nachricht gilt der Alarm dort als resolved.
    fr:
      term: délai de renvoi
      also: [délais de renvoi]
      text: >-
        Le temps que Prometheus attend avant d'envoyer de nouveau une alerte firing à Alertmanager. Après quatre délais
        de renvoi sans nouvelles, Alertmanager considère l'alerte comme resolved.
  - en:
      term: external labels
      also: [external label, external_labels]
      text: >-
        Labels that Prometheus adds to everything it sends to other servers. If two replicas send an alert with different
        labels, Alertmanager sees two alerts.
    de:
      term: externe Labels
      also: [externes Label, externen Labels, external_labels]
      text: >-
        Labels, die Prometheus an alles hängt, was er an andere Server sendet. Senden zwei Replikate einen Alarm mit
        verschiedenen Labels, sieht der Alertmanager zwei Alarme.
    fr:
      term: labels externes
      also: [label externe, external_labels]
      text: >-
        Labels que Prometheus ajoute à tout ce qu'il envoie à d'autres serveurs. Si deux réplicas envoient une alerte
        avec des labels différents, Alertmanager voit deux alertes.
  - en:
      term: replica
      also: [replicas]
      text: One of several servers that do the same work. If one replica fails, the others continue.
    de:
      term: Replikat
      also: [Replikate, Replikaten, Replikats]
      text: Einer von mehreren Servern, die dieselbe Arbeit tun. Fällt ein Replikat aus, machen die anderen weiter.
    fr:
      term: réplica
      also: [réplicas, réplique, répliques]
      text: Un des serveurs qui font le même travail. Si un réplica tombe en panne, les autres continuent.
  - en:
      term: receiver
      also: [receivers]
      text: Where Alertmanager sends notifications, for example an e-mail address, a Slack channel or a webhook.
    de:
      term: Empfänger
      also: [Empfängern, Empfängers]
      text: >-
        Dorthin schickt der Alertmanager Benachrichtigungen, zum Beispiel an eine E-Mail-Adresse, einen Slack-Kanal oder
        einen Webhook.
    fr:
      term: destinataire
      also: [destinataires]
      text: >-
        L'endroit où Alertmanager envoie les notifications, par exemple une adresse e-mail, un canal Slack ou un webhook.
  - en:
      term: webhook
      also: [webhooks]
      text: >-
        A receiver that gets notifications as a web request. The webhook of an exercise shows you what arrived, and when.
    de:
      term: Webhook
      also: [Webhooks]
      text: >-
        Ein Empfänger, der Benachrichtigungen als Web-Anfrage bekommt. Der Webhook einer Übung zeigt dir, was wann
        angekommen ist.
    fr:
      term: webhook
      also: [webhooks]
      text: >-
        Un destinataire qui reçoit les notifications par une requête web. Le webhook d'un exercice vous montre ce qui
        est arrivé, et quand.
  - en:
      term: route
      also: [routes]
      text: The part of Alertmanager's configuration that says which receiver gets an alert, and how alerts are grouped.
    de:
      term: Route
      also: [Routen]
      text: >-
        Der Teil der Konfiguration des Alertmanagers, der sagt, welcher Empfänger einen Alarm bekommt und wie Alarme
        gruppiert werden.
    fr:
      term: route
      also: [routes]
      text: >-
        La partie de la configuration d'Alertmanager qui dit quel destinataire reçoit une alerte, et comment les alertes
        sont groupées.
  - en:
      term: group
      also: [groups, group_by]
      text: >-
        Alerts that Alertmanager puts into one notification. They have the same values of the labels that the route lists
        under "group_by".
    de:
      term: Gruppe
      also: [Gruppen, group_by]
      text: >-
        Alarme, die der Alertmanager in eine Benachrichtigung packt. Sie haben dieselben Werte bei den Labels, die in der
        Route unter "group_by" stehen.
    fr:
      term: groupe
      also: [groupes, group_by]
      text: >-
        Des alertes qu'Alertmanager réunit dans une notification. Elles ont les mêmes valeurs pour les labels que la route
        indique sous "group_by".
  - en:
      term: group wait
      also: [group_wait]
      text: >-
        How long Alertmanager waits after the first alert of a new group before it sends a notification. More alerts can
        join meanwhile. The default is 30 s.
    de:
      term: Gruppenwartezeit
      also: [group_wait, Group Wait]
      text: >-
        So lange wartet der Alertmanager nach dem ersten Alarm einer neuen Gruppe, bevor er benachrichtigt. Inzwischen
        können weitere Alarme dazukommen. Standard sind 30 s.
    fr:
      term: attente du groupe
      also: [group_wait]
      text: >-
        Le temps qu'Alertmanager attend après la première alerte d'un nouveau groupe avant d'envoyer une notification.
        D'autres alertes peuvent s'ajouter entre-temps. Par défaut : 30 s.
  - en:
      term: group interval
      also: [group intervals, group_interval]
      text: >-
        How long Alertmanager waits before it flushes a group again. Only then can it report new or resolved alerts. The
        default is 5 min.
    de:
      term: Gruppenintervall
      also: [Gruppenintervalle, Gruppenintervalls, group_interval]
      text: >-
        So lange wartet der Alertmanager bis zum nächsten Flush einer Gruppe. Erst dann kann er neue oder beendete Alarme
        melden. Standard sind 5 min.
    fr:
      term: intervalle de groupe
      also: [intervalles de groupe, group_interval]
      text: >-
        Le temps qu'Alertmanager attend avant le prochain flush d'un groupe. C'est seulement alors qu'il peut signaler des
        alertes nouvelles ou résolues. Par défaut : 5 min.
  - en:
      term: repeat interval
      also: [repeat intervals, repeat_interval]
      text: >-
        After this time, Alertmanager sends a notification again although nothing has changed in the group. The default is
        4 h.
    de:
      term: Wiederholungsintervall
      also: [Wiederholungsintervalle, Wiederholungsintervalls, repeat_interval]
      text: >-
        Nach dieser Zeit schickt der Alertmanager eine Benachrichtigung noch einmal, obwohl sich in der Gruppe nichts
        geändert hat. Standard sind 4 h.
    fr:
      term: intervalle de répétition
      also: [intervalles de répétition, repeat_interval]
      text: >-
        Après ce temps, Alertmanager envoie de nouveau une notification, même si rien n'a changé dans le groupe. Par
        défaut : 4 h.
  - en:
      term: flush
      also: [flushes, flushed]
      text: >-
        Alertmanager goes through the alerts of a group and decides whether to send a notification. The first flush comes
        after the group wait, the others after each group interval.
    de:
      term: Flush
      also: [Flushes]
      text: >-
        Der Alertmanager geht die Alarme einer Gruppe durch und entscheidet, ob er benachrichtigt. Der erste Flush kommt
        nach der Gruppenwartezeit, die weiteren nach jedem Gruppenintervall.
    fr:
      term: flush
      also: [flushs]
      text: >-
        Alertmanager passe en revue les alertes d'un groupe et décide s'il envoie une notification. Le premier flush vient
        après l'attente du groupe, les suivants après chaque intervalle de groupe.
  - en:
      term: notification log
      also: [notification logs]
      text: >-
        Each Alertmanager's list of notifications that were already sent. Peers share it by gossip, so that only one of
        them sends each notification.
    de:
      term: Benachrichtigungsprotokoll
      also: [Benachrichtigungsprotokolle, Benachrichtigungsprotokollen, Benachrichtigungsprotokolls]
      text: >-
        Die Liste eines Alertmanagers mit allen Benachrichtigungen, die schon verschickt sind. Peers teilen sie per
        Gossip, damit nur einer von ihnen benachrichtigt.
    fr:
      term: journal des notifications
      also: [journaux des notifications]
      text: >-
        La liste des notifications déjà envoyées que tient chaque Alertmanager. Les pairs la partagent par gossip, pour
        qu'un seul d'entre eux envoie chaque notification.
  - en:
      term: silence
      also: [silences, silenced]
      text: For a limited time, Alertmanager sends no notifications for the alerts that match the silence. They keep firing.
    de:
      term: Silence
      also: [Silences, stummgeschaltet, stummschalten]
      text: >-
        Für begrenzte Zeit schickt der Alertmanager keine Benachrichtigungen für die Alarme, auf die die Silence passt.
        Die Alarme feuern weiter.
    fr:
      term: silence
      also: [silences]
      text: >-
        Pendant un temps limité, Alertmanager n'envoie pas de notification pour les alertes qui correspondent au silence.
        Elles restent firing.
  - en:
      term: matcher
      also: [matchers]
      text: 'A condition on a label, such as severity="critical". Silences and routes use matchers to select alerts.'
    de:
      term: Matcher
      also: [Matchern, Matchers]
      text: 'Eine Bedingung für ein Label, etwa severity="critical". Silences und Routen wählen damit Alarme aus.'
    fr:
      term: critère
      also: [critères]
      text: >-
        Une condition sur un label, par exemple severity="critical". Les silences et les routes sélectionnent ainsi des
        alertes.
  - en:
      term: inhibition
      also: [inhibitions, inhibited, inhibits]
      text: >-
        While one alert is firing, Alertmanager sends no notifications for certain others. Example: a whole data centre is
        down, so you need no alert for each server.
    de:
      term: Inhibition
      also: [Inhibitions, unterdrückt]
      text: >-
        Solange ein Alarm feuert, benachrichtigt der Alertmanager nicht über bestimmte andere. Beispiel: Das ganze
        Rechenzentrum ist ausgefallen, also brauchst du keinen Alarm für jeden Server.
    fr:
      term: inhibition
      also: [inhibitions, inhibée, inhibées]
      text: >-
        Tant qu'une alerte est firing, Alertmanager n'envoie pas de notification pour certaines autres. Exemple : tout le
        centre de données est en panne, une alerte par serveur est donc inutile.
  - en:
      term: peer
      also: [peers]
      text: Another Alertmanager of the same cluster.
    de:
      term: Peer
      also: [Peers]
      text: Ein anderer Alertmanager desselben Clusters.
    fr:
      term: pair
      also: [pairs]
      text: Un autre Alertmanager du même cluster.
  - en:
      term: gossip
      also: [gossips]
      text: >-
        How Alertmanagers share silences and notification logs: each one passes news to a few peers, and they pass it on.
        Alerts are not shared by gossip.
    de:
      term: Gossip
      text: >-
        So teilen Alertmanager ihre Silences und Benachrichtigungsprotokolle: Jeder gibt Neues an einige Peers weiter, und
        diese geben es auch weiter. Alarme werden nicht per Gossip geteilt.
    fr:
      term: gossip
      text: >-
        La façon dont les Alertmanagers partagent les silences et les journaux des notifications : chacun transmet les
        nouvelles à quelques pairs, qui les transmettent à leur tour. Les alertes ne sont pas partagées par gossip.
  - en:
      term: position
      also: [positions]
      text: >-
        The place of an Alertmanager in its cluster, counted from 0. Position 0 sends notifications at once. The others
        wait in case it fails: position × peer timeout.
    de:
      term: Position
      also: [Positionen]
      text: >-
        Der Platz eines Alertmanagers in seinem Cluster, gezählt ab 0. Position 0 benachrichtigt sofort. Die anderen
        warten, falls sie ausfällt: Position × Peer-Timeout.
    fr:
      term: position
      also: [positions]
      text: >-
        La place d'un Alertmanager dans son cluster, comptée à partir de 0. La position 0 notifie tout de suite. Les
        autres attendent, au cas où elle serait en panne : position × « peer timeout ».
  - en:
      term: peer timeout
      also: [peer timeouts, peer-timeout]
      text: >-
        How long an Alertmanager waits for each peer before it in the cluster. If no peer has sent the notification by
        then, it sends the notification itself. The default is 15 s.
    de:
      term: Peer-Timeout
      also: [Peer-Timeouts]
      text: >-
        So lange wartet ein Alertmanager auf jeden Peer, der im Cluster vor ihm steht. Hat bis dahin keiner benachrichtigt,
        tut er es selbst. Standard sind 15 s.
    fr:
      term: peer timeout
      also: [délai des pairs]
      text: >-
        Le temps pendant lequel un Alertmanager attend chaque pair placé avant lui dans le cluster. Si aucun n'a notifié
        d'ici là, il notifie lui-même. Par défaut : 15 s.
  - en:
      term: settled
      also: [settle, settles]
      text: >-
        After its start, an Alertmanager waits until it finds no more new peers. Then its cluster has settled, and it
        starts to send notifications.
    de:
      term: zur Ruhe gekommen
      also: [zur Ruhe kommt, zur Ruhe kommen]
      text: >-
        Nach seinem Start wartet ein Alertmanager, bis er keine neuen Peers mehr findet. Dann ist sein Cluster zur Ruhe
        gekommen, und er beginnt zu benachrichtigen.
    fr:
      term: stabilisé
      also: [stabilisée, se stabilise]
      text: >-
        Après son démarrage, un Alertmanager attend de ne plus trouver de nouveaux pairs. Son cluster est alors stabilisé,
        et il commence à notifier.
  - en:
      term: split cluster
      also: [split clusters, cluster is split, the split]
      text: >-
        A cluster whose Alertmanagers cannot reach each other. Each side works alone, so you can get a notification from
        each.
    de:
      term: getrennter Cluster
      also: [getrennten Cluster, Cluster getrennt, die Trennung]
      text: >-
        Ein Cluster, dessen Alertmanager einander nicht erreichen. Jede Seite arbeitet allein, also kannst du von jeder
        eine Benachrichtigung bekommen.
    fr:
      term: cluster coupé
      also: [clusters coupés, cluster est coupé, coupure du cluster]
      text: >-
        Un cluster dont les Alertmanagers ne peuvent pas se joindre. Chaque côté travaille seul, et vous pouvez donc
        recevoir une notification de chacun.
  - en:
      term: heartbeat
      also: [heartbeats, Watchdog]
      text: >-
        An alert that is always firing, often with the name Watchdog. If its notifications stop, some part of the alerting
        no longer works.
    de:
      term: Heartbeat
      also: [Heartbeats, Watchdog]
      text: >-
        Ein Alarm, der immer firing ist, oft mit dem Namen Watchdog. Bleiben seine Benachrichtigungen aus, funktioniert
        ein Teil der Alarmierung nicht mehr.
    fr:
      term: signal de vie
      also: [signaux de vie, Watchdog]
      text: >-
        Une alerte toujours firing, souvent appelée Watchdog. Si ses notifications s'arrêtent, une partie de la chaîne
        d'alerte ne fonctionne plus.
  - en:
      term: reload
      also: [reloads, reloaded]
      text: A server reads its configuration files again while it is running. Changed flags need a restart.
    de:
      term: neu laden
      also: [Neuladen, neu geladen]
      text: Ein Server liest seine Konfigurationsdateien noch einmal, während er läuft. Geänderte Flags brauchen einen Neustart.
    fr:
      term: recharger
      also: [rechargement, rechargements, rechargé, rechargée]
      text: >-
        Un serveur relit ses fichiers de configuration pendant qu'il tourne. Des options modifiées demandent un
        redémarrage.
  - en:
      term: mock
      also: [mocks]
      text: A small server in the lab that plays a real service, such as Slack. No notification leaves your machine.
    de:
      term: Mock
      also: [Mocks]
      text: >-
        Ein kleiner Server im Lab, der einen echten Dienst spielt, zum Beispiel Slack. Keine Benachrichtigung verlässt
        deinen Rechner.
    fr:
      term: simulacre
      also: [simulacres]
      text: >-
        Un petit serveur du lab qui joue un vrai service, par exemple Slack. Aucune notification ne quitte votre machine.
  - en:
      term: lab time
      text: The lab's own clock. You can pause it or make it faster, and the nodes follow it.
    de:
      term: Lab-Zeit
      text: Die eigene Uhr des Labs. Du kannst sie anhalten oder beschleunigen, und die Knoten richten sich nach ihr.
    fr:
      term: temps du lab
      text: L'horloge propre au lab. Vous pouvez l'arrêter ou l'accélérer, et les nœuds la suivent.
