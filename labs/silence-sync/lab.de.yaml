language: de
made_by: model
texts:
  - en: One silence for all Alertmanagers
    de: Eine Silence für alle Alertmanager
  - en: Create and expire a silence on any Alertmanager of a cluster
    de: Auf jedem Alertmanager eines Clusters eine Silence anlegen und beenden
  - en: See how Alertmanagers share their silences
    de: Sehen, wie Alertmanager ihre Silences teilen
  - en: alertmanager-1 is ready and has found its peer
    de: alertmanager-1 ist bereit und hat seinen Peer gefunden
  - en: alertmanager-2 is ready and has found its peer
    de: alertmanager-2 ist bereit und hat seinen Peer gefunden
  - en: The two Alertmanagers cannot reach each other, and this exercise needs both. Start any that is stopped, and restore the link if it is cut.
    de: Die beiden Alertmanager erreichen einander nicht, und diese Übung braucht beide. Starte jeden, der gestoppt ist, und stelle die Verbindung wieder her, falls sie getrennt ist.
  - en: alertmanager-1 has the silence now.
    de: alertmanager-1 hat die Silence jetzt auch.
  - en: alertmanager-2 knows that the silence has expired. alertmanager-1 told it by gossip.
    de: alertmanager-2 weiß jetzt, dass die Silence beendet ist. Er hat es per Gossip von alertmanager-1 erfahren.
  - en: alertmanager-1 knows that the silence has expired. alertmanager-2 told it by gossip.
    de: alertmanager-1 weiß jetzt, dass die Silence beendet ist. Er hat es per Gossip von alertmanager-2 erfahren.
  - en: Create a silence on alertmanager-2
    de: Eine Silence auf alertmanager-2 anlegen
  - en: |-
      An Alertmanager notifies the person on call. If it fails, nobody is notified, so there are two. They keep in touch by gossip.

      You will work on a few servers tonight. Silence their alert `InstanceDown` for two hours:

      1. {{do silence alertmanager-2 alertname=InstanceDown 2h}}.
      2. Watch **alertmanager-1**.
    de: |-
      Ein Alertmanager benachrichtigt die Bereitschaft. Fällt er aus, wird niemand benachrichtigt. Darum gibt es zwei. Sie halten per Gossip Kontakt.

      Du arbeitest heute Nacht an ein paar Servern. Schalte ihren Alarm `InstanceDown` für zwei Stunden stumm:

      1. {{do silence alertmanager-2 alertname=InstanceDown 2h}}.
      2. Beobachte **alertmanager-1**.
  - en: You created the silence on alertmanager-2
    de: Du hast die Silence auf alertmanager-2 angelegt
  - en: Your request went to no other Alertmanager.
    de: Deine Anfrage ging an keinen anderen Alertmanager.
  - en: You created this silence on alertmanager-1. {{do expire alertmanager-1}}. Then create it on alertmanager-2.
    de: Du hast diese Silence auf alertmanager-1 angelegt. {{do expire alertmanager-1}}. Leg sie dann auf alertmanager-2 an.
  - en: This silence starts later. Create one that starts now.
    de: Diese Silence beginnt erst später. Leg eine an, die sofort beginnt.
  - en: 'alertmanager-2 has a silence, but not for alertname="InstanceDown". Check its matcher.'
    de: 'alertmanager-2 hat eine Silence, aber nicht für alertname="InstanceDown". Prüfe ihren Matcher.'
  - en: 'alertmanager-2 has no active silence for alertname="InstanceDown".'
    de: 'alertmanager-2 hat keine aktive Silence für alertname="InstanceDown".'
  - en: Your silence reaches alertmanager-1
    de: Deine Silence erreicht alertmanager-1
  - en: alertmanager-1 received the silence. Both copies have the same ID.
    de: alertmanager-1 hat die Silence bekommen. Beide Kopien haben dieselbe ID.
  - en: alertmanager-1 has not received the silence. {{do again}}.
    de: alertmanager-1 hat die Silence nicht bekommen. {{do again}}.
  - en: "alertmanager-2 has sent a gossip packet, and the lab has paused to show it. {{do continue}} to go on."
    de: "alertmanager-2 hat ein Gossip-Paket gesendet, und das Lab hat angehalten, um es zu zeigen. {{do continue}}, um fortzufahren."
  - en: The silence belongs on the second Alertmanager. {{do silence alertmanager-2 alertname=InstanceDown 2h}}.
    de: Die Silence gehört auf den zweiten Alertmanager. {{do silence alertmanager-2 alertname=InstanceDown 2h}}.
  - en: 'Use one matcher only: `alertname="InstanceDown"`. The silence has to start now.'
    de: 'Ein einziger Matcher genügt: `alertname="InstanceDown"`. Die Silence muss sofort beginnen.'
  - en: Find it on alertmanager-1
    de: Sie auf alertmanager-1 wiederfinden
  - en: You found the silence on alertmanager-1
    de: Du hast die Silence auf alertmanager-1 gefunden
  - en: How it got there
    de: Wie sie dorthin kam
  - en: How did alertmanager-1 get the silence?
    de: Wie hat alertmanager-1 die Silence bekommen?
  - en: alertmanager-2 sent it directly
    de: alertmanager-2 hat sie direkt geschickt
  - en: A Prometheus server passed it on
    de: Ein Prometheus-Server gab sie weiter
  - en: Both Alertmanagers use the same disk
    de: Beide Alertmanager benutzen dieselbe Festplatte
  - en: There is no Prometheus in this exercise. {{do status}}. Which node is linked to alertmanager-1?
    de: In dieser Übung gibt es keinen Prometheus. {{do status}}. Mit welchem Knoten ist alertmanager-1 verbunden?
  - en: Yes. An Alertmanager sends every new or changed silence to its peers by gossip.
    de: Ja. Ein Alertmanager schickt jede neue oder geänderte Silence per Gossip an seine Peers.
  - en: Expire it on alertmanager-1
    de: Sie auf alertmanager-1 beenden
  - en: |-
      You finish early, so the silence can end. It does not matter that you created it on alertmanager-2.

      {{do expire alertmanager-1}}.
    de: |-
      Du bist früher fertig, die Silence kann also enden. Dass du sie auf alertmanager-2 angelegt hast, spielt keine Rolle.

      {{do expire alertmanager-1}}.
  - en: You expired it on alertmanager-1
    de: Du hast sie auf alertmanager-1 beendet
  - en: alertmanager-1 ended the silence.
    de: alertmanager-1 hat die Silence beendet.
  - en: You expired it on alertmanager-2. {{do again}} and expire it on alertmanager-1.
    de: Du hast sie auf alertmanager-2 beendet. {{do again}} und beende sie auf alertmanager-1.
  - en: 'You expired another silence. Expire the one for alertname="InstanceDown" that you created on alertmanager-2.'
    de: 'Du hast eine andere Silence beendet. Beende die für alertname="InstanceDown", die du auf alertmanager-2 angelegt hast.'
  - en: No silence is left for InstanceDown
    de: Keine Silence für InstanceDown bleibt übrig
  - en: The silence that you created on alertmanager-2 is still active.
    de: Die Silence, die du auf alertmanager-2 angelegt hast, ist noch aktiv.
  - en: Another silence for InstanceDown is still active. Expire it, too.
    de: Eine weitere Silence für InstanceDown ist noch aktiv. Beende sie auch.
  - en: The silence is still active on alertmanager-2. {{do again}}.
    de: Auf alertmanager-2 ist die Silence noch aktiv. {{do again}}.
  - en: The silence should end now. {{do expire alertmanager-1}}.
    de: Die Silence soll sofort enden. {{do expire alertmanager-1}}.
  - en: alertmanager-1 received the alert, but its silence covered it. So it did not notify.
    de: alertmanager-1 hat den Alarm empfangen, aber seine Silence hat ihn abgedeckt. Deshalb hat er nicht benachrichtigt.
  - en: |-
      {{do silences alertmanager-1}}. You created the silence on alertmanager-2, and it is in this list, too.

      Does it work here? {{do play look}}: alertmanager-1 then receives the alert `InstanceDown`. Watch the webhook.
    de: |-
      {{do silences alertmanager-1}}. Du hast die Silence auf alertmanager-2 angelegt, und sie steht auch in dieser Liste.

      Wirkt sie hier? {{do play look}}: alertmanager-1 bekommt dann den Alarm `InstanceDown`. Beobachte den Webhook.
  - en: Send a test alert
    de: Testalarm senden
  - en: Remember the packet of the first step. Where did it start, and where did it go?
    de: Denk an das Paket aus dem ersten Schritt. Wo ging es los, und wohin ging es?
  - en: Test the other Alertmanager
    de: Den anderen Alertmanager testen
  - en: |-
      The silence came from **alertmanager-2**, and you ended it on the other one. Does it still hold back alerts on alertmanager-2?

      {{do play verify}}: this time only alertmanager-2 receives `InstanceDown`. Watch the webhook.
    de: |-
      Die Silence kam von **alertmanager-2**, und du hast sie auf dem anderen beendet. Hält sie auf alertmanager-2 noch Alarme zurück?

      {{do play verify}}: Diesmal bekommt nur alertmanager-2 `InstanceDown`. Beobachte den Webhook.
  - en: What the webhook receives
    de: Was der Webhook bekommt
  - en: alertmanager-2 notified the webhook {{elapsed}} after the alert. The silence has ended there, too.
    de: alertmanager-2 benachrichtigte den Webhook {{elapsed}} nach dem Alarm. Die Silence ist auch dort zu Ende.
  - en: A silence for InstanceDown is active again. {{do again}}, and only send the alert.
    de: Eine Silence für InstanceDown ist wieder aktiv. {{do again}} und sende nur den Alarm.
  - en: alertmanager-2 sent no notification in time. {{do again}}.
    de: alertmanager-2 hat nicht rechtzeitig benachrichtigt. {{do again}}.
  - en: "You created a silence on one Alertmanager and ended it on the other. Gossip carried both changes, so you can use any Alertmanager of a cluster.\n\nWhen the link between them is cut, each side keeps its own list. Once the link is restored, the next full exchange makes them equal again. By default, there is one every 60 seconds."
    de: "Du hast auf einem Alertmanager eine Silence angelegt und sie auf dem anderen beendet. Beide Änderungen kamen per Gossip an. Darum kannst du jeden Alertmanager eines Clusters benutzen.\n\nIst die Verbindung zwischen ihnen unterbrochen, führt jede Seite ihre eigene Liste. Sobald die Verbindung wieder steht, gleicht der nächste volle Austausch die Listen an. Standardmäßig gibt es alle 60 Sekunden einen."
  - en: "A silence is created on one Alertmanager, and both have it."
    de: "Eine Silence wird auf einem Alertmanager angelegt, und beide haben sie."
  - en: "Alertmanagers copy every silence to each other by gossip."
    de: "Alertmanager kopieren jede Silence per Gossip zueinander."
  - en: "Any Alertmanager can change a silence. The newest change wins."
    de: "Jeder Alertmanager kann eine Silence ändern. Die neueste Änderung gilt."
  - en: "A silence that ends on one Alertmanager ends on its peers, too."
    de: "Endet eine Silence auf einem Alertmanager, endet sie auch auf seinen Peers."
  - en: This asks alertmanager-1. It lists the silence for `InstanceDown`, although you created it on alertmanager-2.
    de: Das fragt alertmanager-1. Er listet die Silence für `InstanceDown` auf, obwohl du sie auf alertmanager-2 angelegt hast.
  - en: This asks alertmanager-1. Its list is empty at first, and then has a silence for `InstanceDown`.
    de: Das fragt alertmanager-1. Seine Liste ist zuerst leer und enthält dann eine Silence für `InstanceDown`.
  - en: "Maintenance tonight.\nNobody should be paged."
    de: "Heute Nacht ist Wartung.\nNiemand soll alarmiert werden."
  - en: Which of your two Alertmanagers needs the silence?
    de: Welcher deiner zwei Alertmanager braucht die Silence?
  - en: A silence holds back notifications for a set time. Many people create it on each Alertmanager, to be safe.
    de: Eine Silence hält Benachrichtigungen für eine bestimmte Zeit zurück. Viele legen sie sicherheitshalber auf jedem Alertmanager an.
  - en: One request creates or ends a silence for the whole cluster.
    de: Eine Anfrage erstellt oder beendet eine Silence für den ganzen Cluster.
  - en: Return to the first question. Either one will do. People expect a guarantee, but while the link is cut, each side keeps its own list.
    de: Komm auf die erste Frage zurück. Einer von beiden genügt. Viele erwarten eine Garantie, aber bei getrennter Verbindung führt jede Seite ihre eigene Liste.
  - en: Neither has a silence. We will create one on alertmanager-2.
    de: Keiner hat eine Silence. Wir werden eine auf alertmanager-2 anlegen.
  - en: The two form a cluster, and the webhook stands for the person on call. People look for a primary that takes the writes, but there is none.
    de: Die beiden bilden einen Cluster, und der Webhook steht für die Bereitschaft. Viele suchen einen Primary für Schreibzugriffe, aber es gibt keinen.
  - en: The silence is on its way to the peer. This is called gossip.
    de: Die Silence ist auf dem Weg zum Peer. Das nennt man Gossip.
  - en: Our request has already succeeded. Many assume that it waits for the peer, but the copy follows a moment later.
    de: Unsere Anfrage war schon erfolgreich. Viele glauben, dass sie auf den Peer wartet, aber die Kopie folgt erst kurz danach.
  - en: Both copies have the same ID. The second is no mere reference, so it still works if alertmanager-2 fails.
    de: Beide Kopien haben dieselbe ID. Die zweite ist kein bloßer Verweis und wirkt auch, wenn alertmanager-2 ausfällt.
  - en: We will send an alert to alertmanager-1. Will it notify?
    de: Wir werden alertmanager-1 einen Alarm senden. Wird er benachrichtigen?
  - en: The alert is InstanceDown, which the silence matches. Some expect a notification, because they take the copy for a backup.
    de: Der Alarm ist InstanceDown, und die Silence passt darauf. Manche erwarten eine Benachrichtigung, weil sie die Kopie für ein Backup halten.
  - en: The alert is silenced, so the webhook receives nothing.
    de: Die Silence deckt den Alarm ab, also bekommt der Webhook nichts.
  - en: Only the notification is held back. People think that a silence ends the alert, but it keeps firing.
    de: Nur die Benachrichtigung wird zurückgehalten. Viele glauben, dass eine Silence den Alarm beendet, aber er feuert weiter.
  - en: Let the room vote. A shared disk is a common guess, but each Alertmanager has its own.
    de: Lass abstimmen. Oft wird eine gemeinsame Platte vermutet, aber jeder Alertmanager hat seine eigene.
  - en: This flag makes alertmanager-1 a peer of alertmanager-2.
    de: Dieses Flag macht alertmanager-1 zum Peer von alertmanager-2.
  - en: Once they have joined, gossip carries silences in both directions. It uses port 9094 with both TCP and UDP, and not the web port, as many assume.
    de: Nach dem Beitritt trägt Gossip die Silences in beide Richtungen. Er nutzt Port 9094 mit TCP und UDP, und nicht den Web-Port, wie viele annehmen.
  - en: We will expire the silence on alertmanager-1.
    de: Wir werden die Silence auf alertmanager-1 beenden.
  - en: The maintenance has ended early. Many think that only the Alertmanager that created a silence can end it.
    de: Die Wartung ist früher fertig. Viele glauben, dass nur der Alertmanager eine Silence beenden kann, der sie angelegt hat.
  - en: The silence has ended on both Alertmanagers.
    de: Die Silence ist auf beiden Alertmanagern beendet.
  - en: Gossip went the other way, and the newest change wins. Expiring is not deleting. By default, the silence stays in the list for five days.
    de: Der Gossip lief in die andere Richtung, und die neueste Änderung gilt. Beenden ist kein Löschen. Standardmäßig bleibt die Silence fünf Tage in der Liste.
  - en: We will test that with an alert to alertmanager-2.
    de: Wir werden das mit einem Alarm an alertmanager-2 testen.
  - en: We created the silence here and ended it on the peer. Some expect that the original outranks the copy.
    de: Wir haben die Silence hier angelegt und auf dem Peer beendet. Manche erwarten, dass das Original Vorrang vor der Kopie hat.
  - en: This time, the webhook is notified.
    de: Diesmal wird der Webhook benachrichtigt.
  - en: The silence has ended here, too. People assume that gossip also copies alerts, but alertmanager-1 never received this one.
    de: Die Silence ist auch hier beendet. Viele glauben, dass Gossip auch Alarme kopiert, aber diesen hat alertmanager-1 nie bekommen.
  - en: "Both Alertmanagers have ended the silence. It stays in the list for five days."
    de: "Die Silence ist auf beiden Alertmanagern beendet. Sie bleibt noch fünf Tage in der Liste."
  - en: "Each Alertmanager has its own disk. Remember the packet of the first step. Who sent it?"
    de: "Jeder Alertmanager hat seine eigene Platte. Denk an das Paket aus dem ersten Schritt. Wer hat es gesendet?"
  - en: "alertmanager-1 has decided on a test alert"
    de: "alertmanager-1 hat über einen Testalarm entschieden"
  - en: A silence hides other alerts, too. {{do expire alertmanager-2}}. Use only the matcher alertname="InstanceDown".
    de: Eine Silence verbirgt auch andere Alarme. {{do expire alertmanager-2}}. Nimm nur den Matcher alertname="InstanceDown".
  - en: This silence covers only some of the servers. {{do expire alertmanager-2}}. Use only the matcher alertname="InstanceDown".
    de: Diese Silence gilt nur für einige der Server. {{do expire alertmanager-2}}. Nimm nur den Matcher alertname="InstanceDown".
  - en: The webhook was notified, because alertmanager-1 had no active silence for the test alert. {{do again}}, and leave the silence as it is.
    de: Der Webhook wurde benachrichtigt, weil alertmanager-1 keine aktive Silence für den Testalarm hatte. {{do again}} und lass die Silence, wie sie ist.
  - en: No test alert gets past the silence
    de: Kein Testalarm kommt an der Silence vorbei
  - en: "Or create it in a browser, as in the workshop."
    de: "Oder leg sie im Browser an, wie im Workshop."
  - en: "Or look in a browser. If you created the silence there, the lab sends the test alert for you."
    de: "Oder sieh im Browser nach. Hast du die Silence dort angelegt, sendet das Lab den Testalarm für dich."
  - en: "Or expire it in a browser."
    de: "Oder beende sie im Browser."
  - en: "If you expired the silence in a browser, the lab sends the test alert for you."
    de: "Hast du die Silence im Browser beendet, sendet das Lab den Testalarm für dich."
  - en: "Silence one server"
    de: "Einen Server stummschalten"
  - en: "Tonight you work on the server `db-1`. None of its alerts should notify anybody, whichever Alertmanager receives them. Alerts about other servers must still notify.\n\nAn alert names its server in the label `instance`. You have **one action**: {{do silence alertmanager-1 MATCHER 2h}}. {{do play goal}} to test it."
    de: "Heute Nacht arbeitest du am Server `db-1`. Keiner seiner Alarme soll jemanden benachrichtigen, egal welcher Alertmanager ihn bekommt. Alarme zu anderen Servern müssen weiter benachrichtigen.\n\nEin Alarm nennt seinen Server im Label `instance`. Du hast **eine Aktion**: {{do silence alertmanager-1 MATCHER 2h}}. {{do play goal}}, um sie zu testen."
  - en: "Play the test"
    de: "Test abspielen"
  - en: "No notification about db-1"
    de: "Keine Benachrichtigung zu db-1"
  - en: "One silence held back both alerts about db-1, on both Alertmanagers."
    de: "Eine Silence hat beide Alarme zu db-1 zurückgehalten, auf beiden Alertmanagern."
  - en: "The webhook was notified about db-1. The silence must match the name of that server, whatever the alert is called."
    de: "Der Webhook wurde über db-1 benachrichtigt. Die Silence muss auf den Namen dieses Servers passen, egal wie der Alarm heißt."
  - en: "A notification about web-1"
    de: "Eine Benachrichtigung zu web-1"
  - en: "The alert about web-1 still got through."
    de: "Der Alarm zu web-1 kam trotzdem durch."
  - en: "Your silence also hides the alert about web-1."
    de: "Deine Silence verbirgt auch den Alarm zu web-1."
  - en: "A silence can match any label, not only `alertname`. {{do silence NODE MATCHER}}."
    de: "Eine Silence kann auf jedes Label passen, nicht nur auf `alertname`. {{do silence NODE MATCHER}}."
  - en: "Each time, the alert went to the Alertmanager that you had not used."
    de: "Beide Male ging der Alarm an den Alertmanager, den du nicht benutzt hattest."
  - en: "With your silence"
    de: "Mit deiner Silence"
  - en: "After you ended it"
    de: "Nachdem du sie beendet hast"
