language: de
made_by: model
texts:
  - en: Find each other after a restart
    de: Nach einem Neustart wieder zusammenfinden
  - en: Write --cluster.peer so that the Alertmanagers find each other after any restart
    de: '--cluster.peer so schreiben, dass die Alertmanager nach jedem Neustart zusammenfinden'
  - en: Compare the restart of one Alertmanager with a power failure
    de: Den Neustart eines Alertmanagers mit einem Stromausfall vergleichen
  - en: the three Alertmanagers see each other and are ready
    de: die drei Alertmanager sehen einander und sind bereit
  - en: prometheus-1 scrapes both apps
    de: prometheus-1 scrapt beide Apps
  - en: alertmanager-2 and alertmanager-3 already know each other, so they stay in one cluster.
    de: alertmanager-2 und alertmanager-3 kennen einander schon. Deshalb bleiben sie ein Cluster.
  - en: alertmanager-3 asks the only address that it was given, alertmanager-1. Nobody answers there.
    de: 'alertmanager-3 fragt bei der einzigen Adresse, die er hat: alertmanager-1. Dort antwortet niemand.'
  - en: Remove alertmanager-1
    de: alertmanager-1 entfernen
  - en: 'When **alertmanager-2** and **alertmanager-3** start, they know one address to ask: **alertmanager-1**. Its machine is removed today. {{do stop alertmanager-1}}, and leave it stopped until the end of the exercise.'
    de: 'Beim Start kennen **alertmanager-2** und **alertmanager-3** nur eine Adresse: **alertmanager-1**. Dessen Maschine wird heute abgebaut. {{do stop alertmanager-1}} und lass ihn bis zum Ende der Übung gestoppt.'
  - en: The other two are still one cluster
    de: Die anderen zwei sind noch ein Cluster
  - en: Both see 2 members, so they still work as one cluster.
    de: Beide sehen 2 Mitglieder, arbeiten also noch als ein Cluster.
  - en: You stopped the wrong Alertmanager. Start it again, then stop alertmanager-1.
    de: Du hast den falschen Alertmanager gestoppt. Starte ihn wieder und stoppe dann alertmanager-1.
  - en: The other two do not see 2 members. Only alertmanager-1 should be stopped.
    de: Die anderen zwei sehen nicht 2 Mitglieder. Nur alertmanager-1 soll gestoppt sein.
  - en: Restart one Alertmanager
    de: Einen Alertmanager neu starten
  - en: 'Is it a problem that nobody answers at the only known address? Test it: {{do restart alertmanager-3}}.'
    de: 'Ist es schlimm, dass an der einzigen bekannten Adresse niemand antwortet? Probiere es aus: {{do restart alertmanager-3}}.'
  - en: The members that each one sees
    de: Die Mitglieder, die jeder sieht
  - en: Both see 2 members again, {{elapsed}} after the start. By this test, the configuration is fine.
    de: Beide sehen {{elapsed}} nach dem Start wieder 2 Mitglieder. Nach diesem Test ist die Konfiguration in Ordnung.
  - en: alertmanager-1 is running again, so the test proves nothing. Stop it, then restart alertmanager-3.
    de: alertmanager-1 läuft wieder, also zeigt der Test nichts. Stoppe ihn und starte alertmanager-3 neu.
  - en: alertmanager-2 is stopped as well, so alertmanager-3 is alone. {{do again}}, and restart only alertmanager-3.
    de: alertmanager-2 ist auch gestoppt, also ist alertmanager-3 allein. {{do again}}, und starte nur alertmanager-3 neu.
  - en: You restarted alertmanager-2. Now restart alertmanager-3, too.
    de: Du hast alertmanager-2 neu gestartet. Starte jetzt auch alertmanager-3 neu.
  - en: The two have not found each other.
    de: Die zwei haben einander nicht gefunden.
  - en: What happens after a power failure?
    de: Was passiert nach einem Stromausfall?
  - en: Now the power fails, and both machines go down. Later **alertmanager-2** and **alertmanager-3** start again. Their flags are the same as before.
    de: Jetzt fällt der Strom aus, und beide Maschinen gehen aus. Später starten **alertmanager-2** und **alertmanager-3** wieder, mit denselben Flags wie vorher.
  - en: Your prediction
    de: Deine Vorhersage
  - en: Will the two find each other?
    de: Finden die zwei einander?
  - en: Yes, at once
    de: Ja, sofort
  - en: Yes, after a while
    de: Ja, nach einer Weile
  - en: No, each stays alone
    de: Nein, jeder bleibt allein
  - en: Noted. Let's try it.
    de: Notiert. Probieren wir es aus.
  - en: Switch off the power
    de: Der Strom fällt aus
  - en: "{{do kill alertmanager-2 alertmanager-3}}. Both must be down before you start one of them again."
    de: "{{do kill alertmanager-2 alertmanager-3}}. Beide müssen aus sein, bevor du einen wieder startest."
  - en: Both are down
    de: Beide sind aus
  - en: No Alertmanager is running now.
    de: Jetzt läuft kein Alertmanager mehr.
  - en: One Alertmanager is still running. Kill it as well.
    de: Ein Alertmanager läuft noch. Beende ihn ebenso.
  - en: Both are still running.
    de: Beide laufen noch.
  - en: Switch the power on again
    de: Der Strom ist wieder da
  - en: "{{do start alertmanager-2 alertmanager-3}}. Leave **alertmanager-1** stopped, because its machine is gone."
    de: "{{do start alertmanager-2 alertmanager-3}}. Lass **alertmanager-1** gestoppt, denn seine Maschine gibt es nicht mehr."
  - en: Both are ready, and each sees only itself. The only address that they know is that of alertmanager-1, and it is gone.
    de: Beide sind bereit, und jeder sieht nur sich selbst. Sie kennen nur die Adresse von alertmanager-1, und der ist weg.
  - en: alertmanager-1 is running, so the other two find each other there. Stop it, kill the other two, and start them again.
    de: alertmanager-1 läuft, und dort finden sich die anderen zwei. Stoppe ihn, schieß die anderen ab und starte sie wieder.
  - en: They have found each other. This test needs the old flags, and both down at the same time. Kill both before you start one of them again.
    de: Sie haben einander gefunden. Für diesen Test brauchen sie die alten Flags und müssen gleichzeitig aus sein. Schieß beide ab, bevor du einen wieder startest.
  - en: alertmanager-1 must be stopped while the other two start.
    de: alertmanager-1 muss gestoppt sein, während die anderen zwei starten.
  - en: They found each other, so neither of them is alone.
    de: Sie haben einander gefunden, also ist keiner allein.
  - en: They are not both running yet. Start the other one, too.
    de: Es laufen noch nicht beide. Starte auch den anderen.
  - en: The same, a while later
    de: Dasselbe, etwas später
  - en: Both keep asking at the address of alertmanager-1, and nobody answers.
    de: Beide fragen weiter bei der Adresse von alertmanager-1, und niemand antwortet.
  - en: Break an app
    de: Eine App fällt aus
  - en: Both Alertmanagers look healthy. {{do stop app-1}}, and count the notifications that the webhook receives.
    de: Beide Alertmanager sehen gesund aus. {{do stop app-1}} und zähle die Benachrichtigungen, die der Webhook bekommt.
  - en: What the webhook receives
    de: Was der Webhook bekommt
  - en: Two notifications came, {{apart}} apart. Each Alertmanager is at position 0 of its own cluster, so neither waits.
    de: Zwei Benachrichtigungen kamen, im Abstand von {{apart}}. Jeder Alertmanager ist auf Position 0 seines eigenen Clusters, also wartet keiner.
  - en: alertmanager-1 is running, so the other two found each other. {{do again}}, and leave alertmanager-1 stopped.
    de: alertmanager-1 läuft, also haben die anderen zwei einander gefunden. {{do again}}, und lass alertmanager-1 gestoppt.
  - en: The two found each other, so one of them did not notify. {{do again}}.
    de: Die zwei haben einander gefunden, also hat einer nicht benachrichtigt. {{do again}}.
  - en: You stopped app-2. Start it again, then stop app-1.
    de: Du hast app-2 gestoppt. Starte sie wieder und stoppe dann app-1.
  - en: The webhook received {{count}} notifications about app-1. {{do again}}.
    de: Der Webhook hat {{count}} Benachrichtigungen über app-1 erhalten. {{do again}}.
  - en: Switch off the power again
    de: Der Strom fällt noch einmal aus
  - en: "{{do kill alertmanager-2 alertmanager-3}} again. You repair their flags in the next step. Both must be down first, because restarting one after the other hides the mistake."
    de: "Noch einmal: {{do kill alertmanager-2 alertmanager-3}}. Ihre Flags reparierst du im nächsten Schritt. Erst müssen beide aus sein, denn Neustarts nacheinander verbergen den Fehler."
  - en: The flags may be right now. To prove it, both must be down at the same time. Kill both.
    de: Die Flags sind jetzt vielleicht richtig. Das zeigt sich nur, wenn beide gleichzeitig aus waren. Schieß beide ab.
  - en: Give each one all addresses
    de: Jedem alle Adressen geben
  - en: Each one lists its peers
    de: Jeder nennt seine Peers
  - en: Whichever starts first, the other one asks it.
    de: 'Egal, welcher zuerst startet: Der andere fragt ihn.'
  - en: One Alertmanager has its own address as a peer. It needs the address of the other one.
    de: Ein Alertmanager hat seine eigene Adresse als Peer. Er braucht die Adresse des anderen.
  - en: The flags are right, but they are not in use yet. Kill both Alertmanagers if they are running, then start both.
    de: Die Flags sind richtig, aber noch nicht in Gebrauch. Wenn die Alertmanager laufen, schieß beide ab. Dann starte beide.
  - en: Only one of them knows the other's address. So the other one is alone after each start, until its peer connects to it. Add the missing address.
    de: Nur einer kennt die Adresse des anderen. Der andere ist also nach jedem Start allein, bis sein Peer sich bei ihm meldet. Ergänze die fehlende Adresse.
  - en: Neither of them knows the other's address yet.
    de: Noch kennt keiner die Adresse des anderen.
  - en: They are one cluster
    de: Sie sind ein Cluster
  - en: Both see 2 members. They need alertmanager-1 no longer.
    de: Beide sehen 2 Mitglieder. Sie brauchen alertmanager-1 nicht mehr.
  - en: alertmanager-1 is running, but its machine should be gone. Stop it.
    de: alertmanager-1 läuft, aber seine Maschine soll es nicht mehr geben. Stoppe ihn.
  - en: They have not found each other. Check their flags, kill both, and start them again.
    de: Sie haben einander nicht gefunden. Prüfe ihre Flags, schieß beide ab und starte sie wieder.
  - en: You may add the same flag several times, once for each address.
    de: Dasselbe Flag darf mehrmals vorkommen, einmal für jede Adresse.
  - en: Break the other app
    de: Die andere App fällt aus
  - en: "{{do stop app-2}}, and count the notifications about it. The alert about app-1 may be sent again, because a kill loses the unsaved part of the notification log."
    de: "{{do stop app-2}} und zähle die Benachrichtigungen dazu. Der Alarm zu app-1 kann erneut gesendet werden, weil beim Abschießen der ungespeicherte Teil des Benachrichtigungsprotokolls verloren geht."
  - en: One notification came. {{from}} sent it {{elapsed}} after the stop, and the other Alertmanager did not repeat it.
    de: Eine Benachrichtigung kam. {{from}} sendete sie {{elapsed}} nach dem Stopp, und der andere Alertmanager wiederholte sie nicht.
  - en: alertmanager-2 is alone again. {{do again}}, and leave both Alertmanagers running.
    de: alertmanager-2 ist wieder allein. {{do again}}, und lass beide Alertmanager laufen.
  - en: The webhook received {{count}} notifications about app-2. Exactly 1 is right.
    de: Der Webhook hat {{count}} Benachrichtigungen über app-2 erhalten. Richtig ist genau 1.
  - en: Both Alertmanagers are in the cluster
    de: Beide Alertmanager sind im Cluster
  - en: Both stayed in the cluster, so either of them could have notified.
    de: Beide blieben im Cluster, also hätte jeder von ihnen benachrichtigen können.
  - en: A single Alertmanager never notifies twice, so this proves nothing. {{do again}}, and leave both running.
    de: Ein einzelner Alertmanager benachrichtigt nie doppelt, also zeigt das nichts. {{do again}}, und lass beide laufen.
  - en: Back to the first test
    de: Zurück zum ersten Test
  - en: At the beginning you restarted **alertmanager-3** while alertmanager-2 was running. It knew only the address of a stopped machine, and still came back into the cluster.
    de: Am Anfang hast du **alertmanager-3** neu gestartet, während alertmanager-2 lief. Er kannte nur die Adresse einer gestoppten Maschine und kam trotzdem ins Cluster zurück.
  - en: The first restart
    de: Der erste Neustart
  - en: How did alertmanager-3 find the cluster?
    de: Wie fand alertmanager-3 das Cluster?
  - en: alertmanager-2 remembered its address and connected to it
    de: alertmanager-2 kannte seine Adresse noch und verband sich mit ihm
  - en: alertmanager-3 had saved the addresses to its disk
    de: alertmanager-3 hatte die Adressen auf seiner Platte
  - en: Prometheus sent it the list of Alertmanagers with an alert
    de: Prometheus schickte ihm mit einem Alarm die Liste der Alertmanager
  - en: Alertmanager saves silences and the notification log to its disk. It keeps the addresses of its peers only in memory.
    de: Auf seine Platte schreibt Alertmanager die Silences und das Benachrichtigungsprotokoll. Die Adressen seiner Peers hat er nur im Speicher.
  - en: Prometheus sends alerts to each Alertmanager. It does not tell them about each other.
    de: Prometheus sendet jedem Alertmanager Alarme. Von den anderen erzählt es ihm nichts.
  - en: Yes. A running Alertmanager keeps trying to reach lost peers. After a power failure, none is running.
    de: Ja. Ein laufender Alertmanager versucht weiter, verlorene Peers zu erreichen. Nach einem Stromausfall läuft keiner.
  - en: You started an Alertmanager with its old flags. Add the addresses, then kill both and start them again.
    de: Du hast einen Alertmanager mit seinen alten Flags gestartet. Trage die Adressen ein, schieß dann beide ab und starte sie wieder.
  - en: Keep the address alertmanager-1:9094 on both, and give the flag a second time for the new one.
    de: Behalte die Adresse alertmanager-1:9094 auf beiden, und gib das Flag für die neue ein zweites Mal an.
  - en: A copy of your cluster survives failures
    de: Eine Kopie deines Clusters übersteht Ausfälle
  - en: Each alert arrived once, whichever Alertmanager was killed.
    de: Jeder Alarm kam einmal an, egal welcher Alertmanager abgeschossen wurde.
  - en: |-
      Each Alertmanager needs one `--cluster.peer` for each of the other two, with port 9094. Keep the address of **alertmanager-1**, because a new machine may replace it.

      1. Add the missing `--cluster.peer`: {{do flag alertmanager-2 cluster.peer=alertmanager-1:9094 cluster.peer=ADDRESS}}.
      2. Do the same for **alertmanager-3**.
      3. {{do start alertmanager-2 alertmanager-3}}.
    de: |-
      Jeder Alertmanager braucht ein `--cluster.peer` für jeden der anderen zwei, mit Port 9094. Behalte die Adresse von **alertmanager-1**, denn vielleicht ersetzt ihn eine neue Maschine.

      1. Ergänze das fehlende `--cluster.peer`: {{do flag alertmanager-2 cluster.peer=alertmanager-1:9094 cluster.peer=ADDRESS}}.
      2. Mach dasselbe bei **alertmanager-3**.
      3. {{do start alertmanager-2 alertmanager-3}}.
  - en: Under an Alertmanager's host name, port 9093 serves the web UI and the API. Peers gossip on port 9094.
    de: Unter dem Hostnamen eines Alertmanagers dient Port 9093 der Weboberfläche und der API. Gossip läuft über Port 9094.
  - en: Once a cluster has formed, it keeps working without its first member.
    de: Ein Cluster, das sich gebildet hat, läuft auch ohne sein erstes Mitglied weiter.
  - en: After a single restart, the two are one cluster again.
    de: Nach einem einzelnen Neustart sind die zwei wieder ein Cluster.
  - en: Unlike a rolling restart, a power failure leaves no Alertmanager running.
    de: Anders als bei Neustarts nacheinander läuft bei einem Stromausfall kein Alertmanager weiter.
  - en: With no configured peer running, each Alertmanager forms its own cluster.
    de: Läuft kein konfigurierter Peer, bildet jeder Alertmanager sein eigenes Cluster.
  - en: Alertmanagers that have not found each other send duplicate notifications.
    de: Alertmanager, die einander nicht gefunden haben, benachrichtigen doppelt.
  - en: A real test of a peer list begins with all Alertmanagers down.
    de: Ein echter Test einer Peer-Liste beginnt damit, dass alle Alertmanager aus sind.
  - en: With all peers listed, the Alertmanagers find each other in any start order.
    de: Sind alle Peers eingetragen, finden sich die Alertmanager in jeder Startreihenfolge.
  - en: As one cluster, the two deduplicate their notifications again.
    de: Als ein Cluster deduplizieren die zwei ihre Benachrichtigungen wieder.
  - en: A rolling restart hides a bad peer list, because running peers reconnect.
    de: Neustarts nacheinander verbergen eine falsche Peer-Liste, weil laufende Peers sich neu verbinden.
  - en: |-
      Give each Alertmanager the addresses of all the others. Then they find each other in whatever order they start. In Kubernetes, one DNS name that resolves to all of them does the same.

      A rolling restart hides a bad peer list, so test yours in staging. Stop all Alertmanagers, start all but the first, and check that they form one cluster. Never do this in production: while all are down, nobody is notified.
    de: |-
      Gib jedem Alertmanager die Adressen aller anderen. Dann finden sie zusammen, egal in welcher Reihenfolge sie starten. In Kubernetes leistet das ein DNS-Name, der zu allen führt.

      Neustarts nacheinander verbergen eine falsche Peer-Liste, teste deine also im Staging. Stoppe alle Alertmanager, starte alle außer dem ersten und prüfe, ob sie ein Cluster bilden. Tu das nie in Produktion: Solange alle aus sind, wird niemand benachrichtigt.
  - en: "Three Alertmanagers form a cluster, but their flags name only one peer: alertmanager-1."
    de: "Drei Alertmanager bilden einen Cluster, doch ihre Flags nennen nur einen Peer: alertmanager-1."
  - en: Each Alertmanager needs the addresses of all its peers, or a cold start can split the cluster.
    de: Jeder Alertmanager braucht die Adressen aller Peers, sonst kann ein Kaltstart den Cluster spalten.
  - en: alertmanager-2 and alertmanager-3 will lose power together, and then start again.
    de: alertmanager-2 und alertmanager-3 verlieren gleichzeitig den Strom und starten dann wieder.
  - en: We gave each of the two the addresses of both other Alertmanagers, and started them.
    de: Wir haben beiden die Adressen der jeweils zwei anderen Alertmanager gegeben und sie gestartet.
  - en: At first, alertmanager-3 knew only the address of a stopped peer, and still came back after its restart.
    de: Anfangs kannte alertmanager-3 nur die Adresse eines gestoppten Peers und kam nach dem Neustart trotzdem zurück.
  - en: '`alertmanager_cluster_members 1` means that an Alertmanager sees only itself. `reconnections_failed_total` counts its attempts to reach the only peer that it knows.'
    de: '`alertmanager_cluster_members 1` heißt, dass ein Alertmanager nur sich selbst sieht. `reconnections_failed_total` zählt seine Versuche, den einzigen bekannten Peer zu erreichen.'
