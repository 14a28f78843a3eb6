language: de
made_by: model
texts:
  - en: A cluster in two halves
    de: Ein Cluster in zwei Hälften
  - en: Tell from the notifications whether a split was noticed
    de: An den Benachrichtigungen erkennen, ob eine Trennung bemerkt wurde
  - en: Explain what a third Alertmanager would change
    de: Erklären, was ein dritter Alertmanager ändern würde
  - en: both Alertmanagers see each other and are ready
    de: beide Alertmanager sehen einander und sind bereit
  - en: prometheus-1 can scrape both apps
    de: prometheus-1 kann beide Apps scrapen
  - en: The link is cut. Each Alertmanager still believes that its peer is there.
    de: Die Verbindung ist getrennt. Jeder Alertmanager glaubt noch, dass sein Peer da ist.
  - en: An Alertmanager has given up on its peer.
    de: Ein Alertmanager hat seinen Peer aufgegeben.
  - en: The Alertmanagers have found each other again. They exchange their silences and notification logs.
    de: Die Alertmanager haben einander wiedergefunden. Sie gleichen ihre Silences und Benachrichtigungsprotokolle ab.
  - en: Predict
    de: Vorhersage
  - en: |-
      Both Alertmanagers receive every alert. The one at position 0 notifies first. The other one waits {{turn}} and notifies only if its peer has not.

      In the next step you cut the link between them and stop an app right away. What will the webhook receive?
    de: |-
      Beide Alertmanager bekommen jeden Alarm. Der an Position 0 benachrichtigt zuerst. Der andere wartet {{turn}} und benachrichtigt nur, wenn sein Peer es nicht getan hat.

      Im nächsten Schritt trennst du die Verbindung zwischen ihnen und stoppst sofort danach eine App. Was bekommt der Webhook?
  - en: Number of notifications
    de: Zahl der Benachrichtigungen
  - en: How many notifications about the app will arrive?
    de: Wie viele Benachrichtigungen über die App kommen an?
  - en: Saved. The next step shows the result.
    de: Gespeichert. Der nächste Schritt zeigt das Ergebnis.
  - en: Time between them
    de: Zeit dazwischen
  - en: How many seconds apart will the first and the last arrive?
    de: Wie viele Sekunden liegen zwischen der ersten und der letzten?
  - en: Cut the link, then stop an app
    de: Verbindung trennen, dann eine App stoppen
  - en: |-
      1. {{do partition alertmanager-1 alertmanager-2}}. The lab pauses, so that you can act before the Alertmanagers notice.
      2. {{do stop app-1}}.
      3. {{do continue}}, and watch the webhook.
    de: |-
      1. {{do partition alertmanager-1 alertmanager-2}}. Das Lab hält an, damit du handeln kannst, bevor die Alertmanager etwas merken.
      2. {{do stop app-1}}.
      3. {{do continue}} und beobachte den Webhook.
  - en: Before the split is noticed, the duplicate comes one peer timeout later.
    de: Ist die Trennung noch unbemerkt, kommt das Duplikat einen Peer-Timeout später.
  - en: The second notification came {{apart}} after the first. Its sender had waited {{turn}} and found no entry from its peer in the notification log.
    de: Die zweite Benachrichtigung kam {{apart}} nach der ersten. Ihr Absender hatte {{turn}} gewartet und im Benachrichtigungsprotokoll keinen Eintrag seines Peers gefunden.
  - en: The link between the Alertmanagers is not cut, so only one of them notifies. {{do again}} and cut the link first.
    de: Die Verbindung zwischen den Alertmanagern ist nicht getrennt, also benachrichtigt nur einer. {{do again}} und trenne zuerst die Verbindung.
  - en: Both Alertmanagers have already noticed the cut, so neither waits for the other. {{do again}}, and stop app-1 while the lab is paused.
    de: Beide Alertmanager haben die Trennung schon bemerkt, also wartet keiner auf den anderen. {{do again}} und stoppe app-1, solange das Lab angehalten ist.
  - en: 2 notifications about app-1 were expected, and the webhook received {{count}}. {{do again}}.
    de: Erwartet wurden 2 Benachrichtigungen über app-1, bekommen hat der Webhook {{count}}. {{do again}}.
  - en: Gossip uses the link between the two Alertmanagers. {{do faults}} to see how to cut it.
    de: Gossip nutzt die Verbindung zwischen den beiden Alertmanagern. {{do faults}}, um zu sehen, wie du sie trennst.
  - en: The link is cut, and neither Alertmanager has noticed yet. Stop app-1 now, then {{do continue}}.
    de: Die Verbindung ist getrennt, und noch hat es kein Alertmanager gemerkt. Stoppe jetzt app-1 und {{do continue}}.
  - en: What the webhook receives
    de: Was der Webhook bekommt
  - en: Wait until they notice
    de: Warten, bis sie es merken
  - en: "Leave everything as it is. The Alertmanagers keep checking on each other. Wait until each of them sees only one member: itself. {{do peers alertmanager-1}} to check."
    de: "Lass alles, wie es ist. Die Alertmanager prüfen ständig, ob der andere noch da ist. Warte, bis jeder nur noch ein Mitglied sieht: sich selbst. {{do peers alertmanager-1}}, um das zu prüfen."
  - en: An Alertmanager cannot tell a cut link from a crashed peer.
    de: Für einen Alertmanager sieht eine Trennung aus wie ein abgestürzter Peer.
  - en: Each sees only itself
    de: Jeder sieht nur sich selbst
  - en: Each Alertmanager has given up on its peer.
    de: Beide Alertmanager haben ihren Peer aufgegeben.
  - en: The Alertmanagers still see each other. {{do again}}.
    de: Die Alertmanager sehen einander noch. {{do again}}.
  - en: The link between the two Alertmanagers has to stay cut, and both have to run.
    de: Die Verbindung zwischen den beiden Alertmanagern muss getrennt bleiben, und beide müssen laufen.
  - en: Stop the other app
    de: Die andere App stoppen
  - en: The link is still cut, but now each Alertmanager considers its peer dead. {{do stop app-2}}. Compare when the notifications arrive.
    de: Die Verbindung ist noch getrennt, aber jetzt hält jeder Alertmanager seinen Peer für tot. {{do stop app-2}}. Vergleiche, wann die Benachrichtigungen ankommen.
  - en: Once the split is noticed, both Alertmanagers notify at the same time.
    de: Ist die Trennung bemerkt, benachrichtigen beide Alertmanager gleichzeitig.
  - en: 2 notifications about app-2 were expected, and the webhook received {{count}}. {{do again}}.
    de: Erwartet wurden 2 Benachrichtigungen über app-2, bekommen hat der Webhook {{count}}. {{do again}}.
  - en: Restore the link
    de: Die Verbindung wiederherstellen
  - en: "{{do heal alertmanager-1 alertmanager-2}}. Does the webhook receive anything because of it?"
    de: "{{do heal alertmanager-1 alertmanager-2}}. Bekommt der Webhook deswegen etwas?"
  - en: The Alertmanagers reconnect by themselves, and do not repeat their notifications.
    de: Die Alertmanager verbinden sich von selbst wieder und wiederholen keine Benachrichtigung.
  - en: They see each other again
    de: Sie sehen einander wieder
  - en: Both Alertmanagers see two members again, {{elapsed}} after you restored the link. On a real network this can take seconds longer, because TCP waits before it tries again.
    de: Beide Alertmanager sehen wieder zwei Mitglieder, {{elapsed}} nachdem du die Verbindung wiederhergestellt hast. In einem echten Netz kann das Sekunden länger dauern, weil TCP vor dem nächsten Versuch wartet.
  - en: The Alertmanagers do not see each other yet. Restore the link in both directions.
    de: Die Alertmanager sehen einander noch nicht. Stelle die Verbindung in beiden Richtungen wieder her.
  - en: Nothing came, because these alerts have already been reported.
    de: Es kam nichts, weil diese Alarme schon gemeldet sind.
  - en: The webhook received another notification.
    de: Der Webhook hat eine weitere Benachrichtigung bekommen.
  - en: A third Alertmanager?
    de: Ein dritter Alertmanager?
  - en: |-
      A colleague suggests adding a third Alertmanager, so that one side of a split always has a majority.

      {{do play third}}. The lab adds **alertmanager-3** to a copy of your cluster, splits it in two ways, and sends one alert to all three.
    de: |-
      Ein Kollege schlägt einen dritten Alertmanager vor, damit eine Seite einer Trennung immer die Mehrheit hat.

      {{do play third}}. Das Labor fügt einer Kopie deines Clusters **alertmanager-3** hinzu, trennt sie auf zwei Arten und sendet allen dreien einen Alarm.
  - en: Alertmanagers need no majority. Even one that is alone notifies.
    de: Alertmanager brauchen keine Mehrheit. Auch einer allein benachrichtigt.
  - en: A larger cluster
    de: Ein größerer Cluster
  - en: Five Alertmanagers split into groups of three and two. How many notifications does one alert cause?
    de: Fünf Alertmanager zerfallen in Gruppen von drei und zwei. Wie viele Benachrichtigungen löst ein Alarm aus?
  - en: 1 notification
    de: 1 Benachrichtigung
  - en: 2 notifications
    de: 2 Benachrichtigungen
  - en: 3 notifications
    de: 3 Benachrichtigungen
  - en: That works where the members elect a leader. Alertmanagers do not vote.
    de: Das funktioniert, wo die Mitglieder einen Leader wählen. Alertmanager stimmen nicht ab.
  - en: The two in the smaller group still share their notification log, so one of them stays quiet.
    de: Die beiden in der kleineren Gruppe teilen weiter ihr Benachrichtigungsprotokoll, also bleibt einer still.
  - en: Right. Alertmanagers do not vote. Each part of a split cluster notifies, because a duplicate does less harm than a missed alert.
    de: Richtig. Alertmanager stimmen nicht ab. Jeder Teil eines getrennten Clusters benachrichtigt, denn ein Duplikat schadet weniger als ein verpasster Alarm.
  - en: |-
      When two Alertmanagers cannot reach each other, both notify. Notifications one `--cluster.peer-timeout` apart mean that the second sender had not noticed the split yet. Notifications at the same moment mean that it had.

      Run each Alertmanager where it can reach your receivers, and set an alert on `alertmanager_cluster_members`.
    de: |-
      Wenn zwei Alertmanager einander nicht erreichen, benachrichtigen beide. Liegt ein `--cluster.peer-timeout` dazwischen, hatte der zweite Absender die Trennung noch nicht bemerkt. Kommen die Benachrichtigungen gleichzeitig, hatte er es.

      Betreibe jeden Alertmanager dort, wo er deine Empfänger erreicht, und richte einen Alarm auf `alertmanager_cluster_members` ein.
  - en: Only one direction is cut
    de: Nur eine Richtung ist getrennt
  - en: How many notifications does the webhook receive this time?
    de: Wie viele Benachrichtigungen bekommt der Webhook diesmal?
  - en: No Alertmanager is running, so nobody can notify. {{do again}}.
    de: Kein Alertmanager läuft, also kann niemand benachrichtigen. {{do again}}.
  - en: You cut another link, or only one direction. {{do again}}. Then {{do partition alertmanager-1 alertmanager-2}}.
    de: Du hast eine andere Verbindung getrennt oder nur eine Richtung. {{do again}}. {{do partition alertmanager-1 alertmanager-2}}.
  - en: You stopped a node, which can cause a notification, too. {{do again}} and only restore the link.
    de: Du hast einen Knoten gestoppt. Auch das kann eine Benachrichtigung auslösen. {{do again}} und stelle nur die Verbindung wieder her.
  - en: One Alertmanager had learned from the other that the webhook was notified. {{do again}}, and cut the link before you stop app-1.
    de: Ein Alertmanager wusste schon vom anderen, dass der Webhook benachrichtigt ist. {{do again}} und trenne die Verbindung, bevor du app-1 stoppst.
  - en: Each Alertmanager notified when it was alone. Did it ask anybody first?
    de: Jeder Alertmanager hat benachrichtigt, als er allein war. Hat er vorher jemanden gefragt?
  - en: Does a longer peer timeout help?
    de: Hilft ein längerer Peer-Timeout?
  - en: This time they arrived {{apart}} apart. Each Alertmanager considered itself alone, so neither waited.
    de: Diesmal betrug ihr Abstand {{apart}}. Jeder Alertmanager hielt sich für allein, deshalb hat keiner gewartet.
  - en: In a network split, each side notifies. Alertmanager prefers a duplicate to a lost alert.
    de: Bei einer Netztrennung benachrichtigt jede Seite. Alertmanager nimmt lieber ein Duplikat als einen verlorenen Alarm.
  - en: Both answer, but each reports `alertmanager_cluster_members 1` once it notices the split. A healthy pair reports 2.
    de: Beide antworten, aber jeder meldet `alertmanager_cluster_members 1`, sobald er die Trennung bemerkt. Ein gesundes Paar meldet 2.
  - en: With one of three cut off, the webhook received 2 notifications. With all links cut, it received 3.
    de: War einer von dreien abgetrennt, bekam der Webhook 2 Benachrichtigungen. Waren alle Verbindungen getrennt, bekam er 3.
  - en: Split a cluster of three
    de: Dreier-Cluster trennen
  - en: One of three is cut off
    de: Einer von dreien ist abgetrennt
  - en: All three are cut off
    de: Alle drei sind abgetrennt
  - en: What the copy's webhook receives
    de: Was der Webhook der Kopie bekommt
  - en: "Notifications in the copy: {{count}}. Take back your changes to files and flags."
    de: "Benachrichtigungen in der Kopie: {{count}}. Nimm deine Änderungen an Dateien und Flags zurück."
  - en: "03:12. The shop is down.\nYour phone rings twice."
    de: "03:12. Der Shop ist ausgefallen.\nDein Telefon klingelt zweimal."
  - en: Why did one failure page you twice?
    de: Warum hat dich ein Ausfall zweimal alarmiert?
  - en: Ask who has had the same page twice. Most people blame the rule or the second Prometheus. Here there is only one of each.
    de: Frag, wer schon denselben Alarm zweimal bekommen hat. Die meisten verdächtigen die Regel oder den zweiten Prometheus. Hier gibt es beides nur einmal.
  - en: Prometheus sends to both Alertmanagers. They gossip over this link.
    de: Prometheus sendet an beide Alertmanager. Ihr Gossip läuft über diese Verbindung.
  - en: Position 0 notifies first and tells its peer. Many take it for a leader, but the position only sets a delay.
    de: Position 0 benachrichtigt zuerst und sagt es dem Peer. Viele halten sie für einen Leader, aber die Position bestimmt nur eine Wartezeit.
  - en: The time between two duplicates tells you their cause. No setting prevents them in a split, so alert on `alertmanager_cluster_members` and repair the network.
    de: Der Abstand zweier Duplikate verrät ihre Ursache. Keine Einstellung verhindert sie bei einer Trennung. Alarmiere also auf `alertmanager_cluster_members` und repariere das Netz.
  - en: Suppose that this link breaks, and then an app fails.
    de: Angenommen, diese Verbindung reißt ab, und dann fällt eine App aus.
  - en: Take a show of hands for 0, 1 and 2. People who know etcd often say 0, because neither side has a majority.
    de: Lass für 0, 1 und 2 abstimmen. Wer etcd kennt, sagt oft 0, weil keine Seite eine Mehrheit hat.
  - en: We will cut this link, and then stop app-1.
    de: Wir werden diese Verbindung trennen und dann app-1 stoppen.
  - en: A firewall rule on port 9094 does this in real life. It is not an outage, because both Alertmanagers keep running.
    de: In der Praxis genügt dafür eine Firewall-Regel auf Port 9094. Das ist kein Ausfall, denn beide Alertmanager laufen weiter.
  - en: The alert fires, and both Alertmanagers have it.
    de: Der Alarm feuert, und beide Alertmanager haben ihn.
  - en: The cut changes nothing so far. Many believe that alerts travel by gossip, but each copy came from Prometheus.
    de: Bis hierher ändert die Trennung nichts. Viele glauben, dass Alarme per Gossip reisen, aber jede Kopie kam von Prometheus.
  - en: alertmanager-1 has notified. alertmanager-2 waits its turn behind the cut link.
    de: alertmanager-1 hat benachrichtigt. alertmanager-2 wartet hinter der getrennten Verbindung.
  - en: It waits {{turn}}, and then looks into its own notification log. It does not ask its peer, as people often assume.
    de: Er wartet {{turn}} und schaut dann in sein eigenes Benachrichtigungsprotokoll. Anders als oft vermutet, fragt er seinen Peer nicht.
  - en: alertmanager-2 has notified, too. That is the duplicate.
    de: Auch alertmanager-2 hat benachrichtigt. Das ist das Duplikat.
  - en: This is no bug. For all it knows, its peer has crashed and nobody has been told.
    de: Das ist kein Fehler. Aus seiner Sicht kann der Peer abgestürzt sein, ohne dass jemand Bescheid weiß.
  - en: The log entry was lost, so the duplicate came one peer timeout later.
    de: Der Protokolleintrag ging verloren, also kam das Duplikat ein Peer-Timeout später.
  - en: Follow the row of alertmanager-2. Somebody will suggest a longer timeout. That only delays the duplicate.
    de: Folge der Zeile von alertmanager-2. Jemand wird ein längeres Timeout vorschlagen. Das verzögert das Duplikat nur.
  - en: By now, each Alertmanager sees only itself. We will stop app-2.
    de: Inzwischen sieht jeder Alertmanager nur sich selbst. Wir werden app-2 stoppen.
  - en: Ask who waits this time. Many expect the old order, but each one now has position 0.
    de: Frag, wer diesmal wartet. Viele erwarten die alte Reihenfolge, aber jetzt hat jeder Position 0.
  - en: The wait of the previous timeline is gone. Noticing the split does not cure it, because a cut link looks like a crashed peer.
    de: Die Wartezeit der vorigen Zeitleiste fehlt. Die Trennung zu bemerken hilft nicht, denn sie sieht aus wie ein abgestürzter Peer.
  - en: We will restore the link, and change nothing else.
    de: Wir werden die Verbindung wiederherstellen und sonst nichts ändern.
  - en: The repair is in the network, and not in a file. People expect that a restart is needed.
    de: Die Reparatur liegt im Netz, nicht in einer Datei. Viele erwarten, dass ein Neustart nötig ist.
  - en: They merge their notification logs. The feared burst of old notifications does not come.
    de: Sie führen ihre Benachrichtigungsprotokolle zusammen. Der befürchtete Schwall alter Benachrichtigungen bleibt aus.
  - en: Would more Alertmanagers help?
    de: Würden mehr Alertmanager helfen?
  - en: Let the room vote. The usual answer is one notification, from the larger group.
    de: Lass abstimmen. Die übliche Antwort ist eine Benachrichtigung, von der größeren Gruppe.
  - en: One notification for each part of the cluster.
    de: Eine Benachrichtigung für jeden Teil des Clusters.
  - en: The lab has just tried three in a copy. Two parts sent 2 notifications, and three parts sent 3. An odd number gains nothing.
    de: Das Lab hat es eben in einer Kopie mit dreien versucht. Zwei Teile sendeten 2 Benachrichtigungen, drei Teile 3. Eine ungerade Zahl bringt nichts.
  - en: "One notification during a split"
    de: "Eine Benachrichtigung während einer Trennung"
  - en: "The network team will cut this link again tonight. Make sure that an alert causes exactly one notification during that time. What does that cost you?\n\nYou have **one action**. {{do faults}} to see what you can do. {{do play goal}} to cut the link and send an alert."
    de: "Das Netzwerkteam trennt diese Verbindung heute Nacht wieder. Sorge dafür, dass ein Alarm in dieser Zeit genau eine Benachrichtigung erzeugt. Was kostet dich das?\n\nDu hast **eine Aktion**. {{do faults}}, um zu sehen, was du tun kannst. {{do play goal}}, um die Verbindung zu trennen und einen Alarm zu schicken."
  - en: "During a split, you can avoid duplicates only by giving up redundancy."
    de: "Während einer Trennung vermeidest du Duplikate nur, indem du auf Redundanz verzichtest."
  - en: "Play the test"
    de: "Test abspielen"
  - en: "**You cut one Alertmanager out of the alert's path.** If the other one fails now, nobody is notified."
    de: "**Du hast einen Alertmanager vom Weg des Alarms abgeschnitten.** Fällt jetzt der andere aus, wird niemand benachrichtigt."
  - en: "**You took one Alertmanager away.** If the other one fails now, nobody is notified."
    de: "**Du hast einen Alertmanager weggenommen.** Fällt jetzt der andere aus, wird niemand benachrichtigt."
  - en: "One notification arrived. Only {{from}} could send it."
    de: "Eine Benachrichtigung kam an. Nur {{from}} konnte sie schicken."
  - en: "The webhook received {{count}} notifications. Each Alertmanager that has the alert and reaches the webhook sends one."
    de: "Der Webhook hat {{count}} Benachrichtigungen bekommen. Jeder Alertmanager, der den Alarm hat und den Webhook erreicht, schickt eine."
  - en: "Without the link, they cannot agree on a sender. So only one of them may be able to send."
    de: "Ohne die Verbindung können sie sich nicht auf einen Absender einigen. Also darf nur einer senden können."
  - en: "In a split, both Alertmanagers notify, because a duplicate is better than silence."
    de: "Bei einer Trennung benachrichtigen beide Alertmanager, denn ein Duplikat ist besser als Schweigen."
  - en: "Before"
    de: "Vorher"
  - en: "After your action"
    de: "Nach deiner Aktion"
