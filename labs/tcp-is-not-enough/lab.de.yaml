language: de
made_by: model
texts:
  - en: Alertmanagers behind a NetworkPolicy
    de: Alertmanager hinter einer NetworkPolicy
  - en: Find out why a cluster that looks healthy sends some notifications twice
    de: Herausfinden, warum ein gesund wirkender Cluster manche Benachrichtigungen doppelt sendet
  - en: Write a NetworkPolicy that lets all gossip through, and nothing else
    de: Eine NetworkPolicy schreiben, die allen Gossip durchlässt und sonst nichts
  - en: 15 seconds
    de: 15 Sekunden
  - en: 60 seconds
    de: 60 Sekunden
  - en: 3 seconds
    de: 3 Sekunden
  - en: 13 seconds
    de: 13 Sekunden
  - en: both Alertmanagers see each other and are ready
    de: beide Alertmanager sehen einander und sind bereit
  - en: Predict
    de: Vorhersagen
  - en: |-
      **kubernetes** is the control plane, here a small model of the real one. Yesterday a colleague added a NetworkPolicy, so the Alertmanagers accept only the traffic that it lists.

      {{do peers alertmanager-0}}. Does the pair look healthy? You will send five different alerts, each to both Alertmanagers.
    de: |-
      **kubernetes** ist die Control Plane, hier ein kleines Modell der echten. Gestern hat ein Kollege eine NetworkPolicy hinzugefügt. Die Alertmanager nehmen also nur den Verkehr an, den sie aufzählt.

      {{do peers alertmanager-0}}. Sieht das Paar gesund aus? Du wirst fünf verschiedene Alarme senden, jeden an beide Alertmanager.
  - en: Number of notifications
    de: Zahl der Benachrichtigungen
  - en: How many notifications will the webhook receive?
    de: Wie viele Benachrichtigungen wird der Webhook empfangen?
  - en: Fewer than 5
    de: Weniger als 5
  - en: Exactly 5
    de: Genau 5
  - en: Between 6 and 9
    de: Zwischen 6 und 9
  - en: Exactly 10
    de: Genau 10
  - en: Saved. Now try it.
    de: Gespeichert. Probier es jetzt aus.
  - en: Send five alerts
    de: Fünf Alarme senden
  - en: "{{do play play}}, and watch the webhook. The alerts follow each other after {{turn}}."
    de: "{{do play play}} und beobachte den Webhook. Die Alarme kommen alle {{turn}}."
  - en: The webhook is notified of the five alerts
    de: Der Webhook wird über die fünf Alarme benachrichtigt
  - en: '{{count}} notifications came for 5 alerts. For some alerts alertmanager-1 did not learn in time that its peer had notified, for others it did.'
    de: Für 5 Alarme kamen {{count}} Benachrichtigungen. Bei manchen Alarmen hat alertmanager-1 nicht rechtzeitig erfahren, dass sein Peer benachrichtigt hatte, bei anderen schon.
  - en: The Alertmanagers are not a cluster of two right now. {{do again}}.
    de: Die Alertmanager sind gerade kein Cluster aus zweien. {{do again}}.
  - en: This step needs the original policy. {{do again}}.
    de: Dieser Schritt braucht die ursprüngliche Policy. {{do again}}.
  - en: The webhook received {{count}} notifications. One series is not enough to see the pattern, so send the alerts again.
    de: Der Webhook hat {{count}} Benachrichtigungen empfangen. Eine Serie reicht nicht, um das Muster zu sehen. Sende die Alarme noch einmal.
  - en: Find the cause
    de: Die Ursache finden
  - en: |-
      Both Alertmanagers are ready and see each other, but entries of the notification log arrive late. Find out from their metrics what gets lost.

      1. {{do query prometheus-0 alertmanager_cluster_messages_sent_total}}.
      2. Run it again with `received` in place of `sent`, and compare.

      Gossip uses port 9094. An `update` normally travels by UDP, and a `full_state` by TCP.
    de: |-
      Beide Alertmanager sind bereit und sehen einander, aber Einträge des Benachrichtigungsprotokolls kommen spät an. Finde mit ihren Metriken heraus, was verloren geht.

      1. {{do query prometheus-0 alertmanager_cluster_messages_sent_total}}.
      2. Wiederhole die Abfrage mit `received` statt `sent` und vergleiche.

      Gossip nutzt Port 9094. Ein `update` geht normalerweise über UDP, ein `full_state` über TCP.
  - en: The missing traffic
    de: Der fehlende Verkehr
  - en: Which traffic does the Alertmanager pair need, but the policy does not allow?
    de: Welchen Verkehr braucht das Alertmanager-Paar, den die Policy nicht erlaubt?
  - en: UDP to port 9094
    de: UDP an Port 9094
  - en: TCP to port 9094
    de: TCP an Port 9094
  - en: TCP to port 9093
    de: TCP an Port 9093
  - en: UDP to port 9093
    de: UDP zu Port 9093
  - en: The Alertmanagers join each other by TCP, and they have found each other.
    de: Die Alertmanager treten einander per TCP bei, und sie haben sich gefunden.
  - en: Alerts come in on that port, and gossip does not use it. The first rule opens it for Prometheus.
    de: Über diesen Port kommen Alarme herein, und Gossip benutzt ihn nicht. Die erste Regel öffnet ihn für Prometheus.
  - en: Nothing listens for UDP on that port. Which port does gossip use?
    de: Auf diesem Port lauscht nichts auf UDP. Welchen Port nutzt Gossip?
  - en: Right. A port without a protocol means TCP only. Alertmanager gossips small entries by UDP, so they were dropped.
    de: Richtig. Ein Port ohne Protokoll heißt nur TCP. Alertmanager verbreitet kleine Einträge per UDP, also wurden sie verworfen.
  - en: "{{do show kubernetes statefulsets.yaml}}. Port 9094 stands twice in the StatefulSet, but only once in the policy."
    de: "{{do show kubernetes statefulsets.yaml}}. Port 9094 steht zweimal im StatefulSet, aber nur einmal in der Policy."
  - en: Repair the policy
    de: Die Policy reparieren
  - en: The policy allows what is needed, and no more
    de: Die Policy erlaubt das Nötige und nicht mehr
  - en: The Alertmanagers reach each other by TCP and UDP, and no pod had to restart.
    de: Die Alertmanager erreichen einander per TCP und UDP, und kein Pod musste neu starten.
  - en: Kubernetes has not applied your changes. Correct any errors, and {{do apply}}.
    de: Kubernetes hat deine Änderungen nicht angewendet. Behebe etwaige Fehler und {{do apply}}.
  - en: Now app can reach an Alertmanager, too. The policy has to select both Alertmanagers, and each rule needs its “from”.
    de: Jetzt erreicht auch app einen Alertmanager. Die Policy muss beide Alertmanager auswählen, und jede Regel braucht ihr „from“.
  - en: Prometheus has to reach TCP port 9093 of both Alertmanagers, and no other port. Check the rule for Prometheus.
    de: Prometheus muss TCP-Port 9093 beider Alertmanager erreichen und keinen anderen Port. Prüfe die Regel für Prometheus.
  - en: Now UDP passes, but TCP does not. The Alertmanagers need TCP to join each other, so list the port twice.
    de: Jetzt kommt UDP durch, TCP aber nicht. Die Alertmanager brauchen TCP, um einander beizutreten. Nenne den Port also zweimal.
  - en: Port 9094 is not open between the Alertmanagers for both TCP and UDP yet.
    de: Port 9094 ist zwischen den Alertmanagern noch nicht für TCP und UDP offen.
  - en: An entry of `ports` can have a `protocol`, as in the StatefulSet. One entry has one protocol.
    de: Ein Eintrag in `ports` kann ein `protocol` haben, wie im StatefulSet. Ein Eintrag hat ein Protokoll.
  - en: |-
      Add this entry to the `ports` of the second rule:

      ```
      - {port: 9094, protocol: UDP}
      ```
    de: |-
      Füge diesen Eintrag zu den `ports` der zweiten Regel hinzu:

      ```
      - {port: 9094, protocol: UDP}
      ```
  - en: Test your policy
    de: Deine Policy testen
  - en: One good notification would prove little, because some were fine before. {{do play proof}} to repeat the test.
    de: Eine einzelne gute Benachrichtigung bewiese wenig, denn manche waren schon vorher in Ordnung. {{do play proof}}, um den Test zu wiederholen.
  - en: One notification for each alert
    de: Eine Benachrichtigung für jeden Alarm
  - en: Each entry of the notification log arrived in time.
    de: Jeder Eintrag des Benachrichtigungsprotokolls kam rechtzeitig an.
  - en: The policy blocks gossip again. Repair it, and send the alerts again.
    de: Die Policy blockiert wieder Gossip. Repariere sie und sende die Alarme noch einmal.
  - en: The webhook received {{count}} notifications instead of 5. Check that both Alertmanagers and the webhook are running, and send the alerts once more.
    de: Der Webhook hat {{count}} Benachrichtigungen statt 5 empfangen. Prüfe, ob beide Alertmanager und der Webhook laufen, und sende die Alarme noch einmal.
  - en: Why was it so hard to see?
    de: Warum war es so schwer zu sehen?
  - en: For a whole day, no UDP packet passed between the Alertmanagers. Think about what still worked.
    de: Einen ganzen Tag lang kam kein UDP-Paket zwischen den Alertmanagern durch. Überlege, was trotzdem funktioniert hat.
  - en: The healthy cluster
    de: Der gesunde Cluster
  - en: Why did each Alertmanager still list its peer?
    de: Warum führte jeder Alertmanager seinen Peer noch auf?
  - en: When a ping by UDP fails, it tries TCP
    de: Wenn ein Ping per UDP scheitert, versucht er TCP
  - en: After a join by TCP, it never checks again
    de: Nach dem Beitritt über TCP prüft er nie wieder
  - en: It asks Kubernetes for ready pods by TCP
    de: Er fragt Kubernetes über TCP nach bereiten Pods
  - en: It pings a peer every second, and drops one that does not answer.
    de: Er pingt jede Sekunde einen Peer an und streicht einen, der nicht antwortet.
  - en: Kubernetes only asks each pod for /-/ready. The Alertmanagers check each other themselves.
    de: Kubernetes fragt nur jeden Pod nach /-/ready. Die Alertmanager prüfen einander selbst.
  - en: Right. The ping by TCP was answered, so the peer counted as alive. Gossip has no such second try.
    de: Richtig. Der Ping per TCP wurde beantwortet, also galt der Peer als lebendig. Gossip hat keinen solchen zweiten Versuch.
  - en: The single notifications
    de: Die einfachen Benachrichtigungen
  - en: Why were some alerts notified only once?
    de: Warum wurden manche Alarme nur einmal gemeldet?
  - en: The peers sometimes exchange all entries by TCP
    de: Die Peers tauschen ab und zu alle Einträge über TCP aus
  - en: The peers resend an unconfirmed entry by TCP
    de: Die Peers senden einen unbestätigten Eintrag erneut über TCP
  - en: The webhook drops a duplicate that comes too soon
    de: Der Webhook verwirft ein Duplikat, das zu früh kommt
  - en: Nobody confirms an update, so its sender never learns that it was lost. Which kind of message did arrive?
    de: Niemand bestätigt ein Update, also erfährt sein Absender nie vom Verlust. Welche Art von Nachricht kam an?
  - en: The webhook shows everything that it receives. For those alerts, alertmanager-1 sent nothing.
    de: Der Webhook zeigt alles, was er empfängt. Für diese Alarme hat alertmanager-1 nichts gesendet.
  - en: Right. Each peer starts this push/pull exchange every {{exchange}}. If one falls into the {{turn}} that alertmanager-1 waits, it sends no duplicate.
    de: Richtig. Jeder Peer beginnt diesen Push/Pull-Austausch alle {{exchange}}. Fällt einer in die {{turn}}, die alertmanager-1 wartet, sendet er kein Duplikat.
  - en: |-
      {{do edit kubernetes policy.yaml}}. Change `policy.yaml` so that all gossip gets through. Then {{do apply}}.

      The policy has to stay strict. Prometheus may reach only port 9093, and **app** no port at all. Open no port that Alertmanager does not use.
    de: |-
      {{do edit kubernetes policy.yaml}}. Ändere `policy.yaml` so, dass aller Gossip durchkommt. {{do apply}}.

      Die Policy muss streng bleiben. Prometheus darf nur Port 9093 erreichen und **app** gar keinen Port. Öffne keinen Port, den Alertmanager nicht nutzt.
  - en: The Alertmanagers may now reach ports that they do not need. Open only port 9094 between them.
    de: Die Alertmanager dürfen jetzt Ports erreichen, die sie nicht brauchen. Öffne zwischen ihnen nur Port 9094.
  - en: |-
      - Alertmanager needs port 9094 for both TCP and UDP. In a NetworkPolicy, a port without a protocol means TCP only.
      - Without UDP the cluster looks healthy, because its pings fall back to TCP.
      - Notification log entries then travel only with the push/pull exchange, by default every 60 seconds. So duplicates come often, but not always.

      Without UDP, `alertmanager_cluster_pings_seconds_count` stops growing or is missing. `halab check` finds such a policy in your manifests.
    de: |-
      - Alertmanager braucht Port 9094 für TCP und UDP. In einer NetworkPolicy heißt ein Port ohne Protokoll nur TCP.
      - Ohne UDP wirkt der Cluster gesund, weil seine Pings auf TCP ausweichen.
      - Einträge des Benachrichtigungsprotokolls reisen dann nur mit dem Push/Pull-Austausch, standardmäßig alle 60 Sekunden. Duplikate kommen also oft, aber nicht immer.

      Ohne UDP wächst `alertmanager_cluster_pings_seconds_count` nicht mehr oder fehlt. `halab check` findet eine solche Policy in deinen Manifesten.
  - en: A copy of your cluster survives failures
    de: Eine Kopie deines Clusters übersteht Ausfälle
  - en: The pod alertmanager-0 is replaced
    de: Der Pod alertmanager-0 wird ersetzt
  - en: The webhook received {{count}} notifications instead of one.
    de: Der Webhook hat {{count}} Benachrichtigungen statt einer empfangen.
  - en: worker-a loses power
    de: Stromausfall von worker-a
  - en: Each drill ended with one notification. Its alert was posted to the Alertmanagers, so the only Prometheus was not tried.
    de: Jeder Ausfalltest endete mit einer Benachrichtigung. Sein Alarm ging direkt an die Alertmanager, der einzige Prometheus wurde also nicht geprüft.
  - en: A cluster that looks healthy can still send duplicate notifications.
    de: Auch ein gesund wirkender Cluster kann Benachrichtigungen doppelt senden.
  - en: Gossip uses UDP, but a port in a NetworkPolicy defaults to TCP.
    de: Gossip nutzt UDP, aber ein Port in einer NetworkPolicy gilt standardmäßig für TCP.
  - en: Alertmanager peers need port 9094 open for both TCP and UDP.
    de: Alertmanager-Peers brauchen Port 9094 für TCP und für UDP.
  - en: When gossip arrives in time, only one Alertmanager sends each notification.
    de: Kommt Gossip rechtzeitig an, sendet nur ein Alertmanager jede Benachrichtigung.
  - en: Pings and state exchanges over TCP can hide that UDP is blocked.
    de: Pings und Zustandsaustausch per TCP können verbergen, dass UDP blockiert ist.
  - en: A new NetworkPolicy limits the traffic to the Alertmanagers. Both still see each other as peers.
    de: Eine neue NetworkPolicy begrenzt den Verkehr zu den Alertmanagern. Beide sehen einander weiter als Peers.
  - en: Gossip needs UDP as well as TCP. With TCP alone, the cluster looks healthy and sends duplicates.
    de: Gossip braucht UDP ebenso wie TCP. Nur mit TCP wirkt der Cluster gesund und sendet Duplikate.
  - en: We will send five different alerts, each to both Alertmanagers.
    de: Wir senden gleich fünf verschiedene Alarme, jeden an beide Alertmanager.
  - en: We sent five different alerts, each to both Alertmanagers.
    de: Wir haben fünf verschiedene Alarme gesendet, jeden an beide Alertmanager.
  - en: We allowed UDP to port 9094 in the policy.
    de: Wir haben in der Policy UDP zu Port 9094 erlaubt.
  - en: We sent five new alerts.
    de: Wir haben fünf neue Alarme gesendet.
  - en: Compare the counters for each `msg_type`. Which type is sent, but never received?
    de: Vergleiche die Zähler für jeden `msg_type`. Welcher Typ wird gesendet, aber nie empfangen?
  - en: Each line names a `msg_type` of gossip that alertmanager-1 has never received. A healthy pair that has notified prints no line.
    de: Jede Zeile nennt einen `msg_type` des Gossips, den alertmanager-1 nie empfangen hat. Bei einem gesunden Paar, das schon benachrichtigt hat, kommt keine Zeile.
  - en: The place is the last line of `policy.yaml`, in the `ports` of the second rule.
    de: Die Stelle ist die letzte Zeile von `policy.yaml`, in den `ports` der zweiten Regel.
  - en: UDP to port 9094 is still blocked. An entry without “protocol” means TCP, even if it names a UDP port.
    de: UDP zu Port 9094 ist noch gesperrt. Ein Eintrag ohne „protocol“ bedeutet TCP, auch wenn er einen UDP-Port nennt.
  - en: Both Alertmanagers see each other, but log entries arrive late.
    de: Beide Alertmanager sehen einander, aber Protokolleinträge kommen zu spät an.
  - en: Port 9093 is for alerts, and 9094 for gossip. Both are listed, so most people think that the policy is complete.
    de: Port 9093 ist für Alarme, 9094 für Gossip. Beide stehen da, also halten die meisten die Policy für vollständig.
  - en: The entry has no `protocol`. Many take that to allow every protocol.
    de: Der Eintrag hat kein `protocol`. Viele glauben, das erlaube jedes Protokoll.
  - en: Before the repair, no UDP packet passed between the Alertmanagers.
    de: Vor der Reparatur kam kein UDP-Paket zwischen den Alertmanagern durch.
