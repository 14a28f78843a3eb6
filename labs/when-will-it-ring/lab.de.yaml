language: de
made_by: model
texts:
  - en: When does a notification arrive?
    de: Wann kommt eine Benachrichtigung an?
  - en: Predict when Alertmanager sends the first notification, the next one and a reminder
    de: Vorhersagen, wann Alertmanager die erste Benachrichtigung, die nächste und eine Erinnerung schickt
  - en: Know when the second failure of an outage is reported
    de: Wissen, wann der zweite Fehler eines Ausfalls gemeldet wird
  - en: both Alertmanagers are ready
    de: beide Alertmanager sind bereit
  - en: prometheus-1 has scraped both apps
    de: prometheus-1 hat beide Apps gescrapt
  - en: This exercise needs both Alertmanagers and the link between them. Start any that is stopped, and restore the link if it is cut.
    de: Diese Übung braucht beide Alertmanager und die Verbindung zwischen ihnen. Starte jeden, der gestoppt ist, und stelle die Verbindung wieder her, falls sie getrennt ist.
  - en: The alert is pending. It fires when the app has been down for long enough.
    de: Der Alarm ist pending. Er wird firing, wenn die App lang genug weg ist.
  - en: Alertmanager has put the alert into a new group. It waits {{group_wait}} for further alerts before it notifies.
    de: Alertmanager hat den Alarm in eine neue Gruppe gelegt. Vor der Benachrichtigung wartet er {{group_wait}} auf weitere Alarme.
  - en: The first notification has arrived. From now on Alertmanager flushes the group every {{group_interval}}.
    de: Die erste Benachrichtigung ist da. Ab jetzt schaut Alertmanager alle {{group_interval}} nach der Gruppe.
  - en: Predict
    de: Vorhersagen
  - en: The first notification
    de: Die erste Benachrichtigung
  - en: Seconds from the first failure to the first notification
    de: Sekunden vom ersten Ausfall bis zur ersten Benachrichtigung
  - en: Noted.
    de: Notiert.
  - en: The notification about both apps
    de: Die Benachrichtigung über beide Apps
  - en: Seconds from the first notification to the one about both apps
    de: Sekunden von der ersten Benachrichtigung bis zu der über beide Apps
  - en: The reminder
    de: Die Erinnerung
  - en: Seconds from the notification about both apps to the reminder
    de: Sekunden von der Benachrichtigung über beide Apps bis zur Erinnerung
  - en: Stop the first app
    de: Die erste App stoppen
  - en: "{{do stop app-1}}. Wait for the notification."
    de: "{{do stop app-1}}. Warte auf die Benachrichtigung."
  - en: The first notification waits for the alert to fire, and then for group_wait.
    de: Die erste Benachrichtigung wartet, bis der Alarm feuert, und dann noch group_wait.
  - en: The first notification arrives
    de: Die erste Benachrichtigung kommt an
  - en: The first notification arrived {{elapsed}} after the stop. In the last {{group_wait}} Alertmanager waited for further alerts.
    de: Die erste Benachrichtigung kam {{elapsed}} nach dem Stopp an. In den letzten {{group_wait}} hat Alertmanager auf weitere Alarme gewartet.
  - en: prometheus-1 is stopped, so no rule is evaluated. {{do again}} and stop only app-1.
    de: prometheus-1 ist gestoppt, also wertet niemand die Regeln aus. {{do again}} und stopp nur app-1.
  - en: You stopped app-2, and the next step needs it. {{do again}} and stop only app-1.
    de: Du hast app-2 gestoppt, und der nächste Schritt braucht sie. {{do again}} und stopp nur app-1.
  - en: No notification was about app-1 alone. {{do again}} and stop only app-1.
    de: Keine Benachrichtigung betraf app-1 allein. {{do again}} und stopp nur app-1.
  - en: Stop the second app
    de: Die zweite App stoppen
  - en: "{{do stop app-2}}. When does the webhook learn about it?"
    de: "{{do stop app-2}}. Wann erfährt der Webhook davon?"
  - en: A later failure in the same group can wait a whole group_interval.
    de: Ein späterer Ausfall in derselben Gruppe kann ein ganzes group_interval warten.
  - en: The first notification has no duplicate
    de: Die erste Benachrichtigung hat kein Duplikat
  - en: The other Alertmanager sent no duplicate.
    de: Der andere Alertmanager hat kein Duplikat geschickt.
  - en: Both Alertmanagers sent the first notification. {{do again}}.
    de: Beide Alertmanager haben die erste Benachrichtigung geschickt. {{do again}}.
  - en: A notification names both apps
    de: Eine Benachrichtigung nennt beide Apps
  - en: The notification about both apps arrived {{elapsed}} after the first one. A new alert waits for the next flush. After a late stop, each missed flush adds {{group_interval}}.
    de: Die Benachrichtigung über beide Apps kam {{elapsed}} nach der ersten an. Ein neuer Alarm wartet auf den nächsten Flush. Nach einem späten Stopp kostet jeder verpasste Flush {{group_interval}}.
  - en: app-2 is still running. Stop it.
    de: app-2 läuft noch. Stopp sie.
  - en: No notification has named app-2. {{do again}}, and leave app-2 stopped.
    de: Keine Benachrichtigung hat app-2 genannt. {{do again}} und lass app-2 gestoppt.
  - en: The first notification has arrived. Stop app-2 now, then {{do continue}}.
    de: Die erste Benachrichtigung ist da. Stopp jetzt app-2 und {{do continue}}.
  - en: "{{do stop app-2}}. To see when the group was flushed, {{do decisions alertmanager-1}}."
    de: "{{do stop app-2}}. Um die Flushes der Gruppe zu sehen, {{do decisions alertmanager-1}}."
  - en: Wait for the reminder
    de: Auf die Erinnerung warten
  - en: Change nothing. Both apps stay stopped, and no new alert arrives. Watch when the reminder comes.
    de: Ändere nichts. Beide Apps bleiben gestoppt, und es kommt kein neuer Alarm. Beobachte, wann die Erinnerung kommt.
  - en: A reminder can come later than repeat_interval says.
    de: Eine Erinnerung kann später kommen, als repeat_interval sagt.
  - en: The reminder arrives
    de: Die Erinnerung kommt an
  - en: The reminder arrived after {{elapsed}}. It was due after {{repeat}}.
    de: Die Erinnerung kam nach {{elapsed}}. Fällig war sie nach {{repeat}}.
  - en: An app is running again. If no reminder arrives, {{do again}} and change nothing.
    de: Eine App läuft wieder. Wenn keine Erinnerung kommt, {{do again}} und ändere nichts.
  - en: No reminder has arrived. {{do again}} and change nothing.
    de: Keine Erinnerung ist angekommen. {{do again}} und ändere nichts.
  - en: Alertmanager gives the reason
    de: Alertmanager nennt den Grund
  - en: "Its decision names the reason: repeat_interval had passed."
    de: "Seine Entscheidung nennt den Grund: repeat_interval war vorbei."
  - en: No Alertmanager has sent a reminder.
    de: Kein Alertmanager hat eine Erinnerung geschickt.
  - en: The time of the reminder
    de: Der Zeitpunkt der Erinnerung
  - en: Alertmanager should remind you after {{repeat}}, but the reminder came later.
    de: Alertmanager sollte dich nach {{repeat}} erinnern, aber die Erinnerung kam später.
  - en: A reminder that is due still waits for the next flush.
    de: Auch eine fällige Erinnerung wartet auf den nächsten Flush.
  - en: Where the time went
    de: Wo die Zeit blieb
  - en: Why did the reminder take longer?
    de: Warum hat die Erinnerung länger gebraucht?
  - en: It waited for the group's next flush
    de: Sie wartete auf den nächsten Flush der Gruppe
  - en: It waited for gossip from the peer
    de: Sie wartete auf Gossip vom Peer
  - en: It waited for the alert's next resend
    de: Sie wartete auf das nächste Senden des Alarms
  - en: Gossip takes a fraction of a second, and a single Alertmanager is just as late. When does it look at the group?
    de: Gossip braucht den Bruchteil einer Sekunde, und ein einzelner Alertmanager ist genauso spät. Wann schaut er nach der Gruppe?
  - en: That is true, but the Alertmanagers had both alerts all the time. When do they look at the group?
    de: Das stimmt, aber die Alertmanager hatten beide Alarme die ganze Zeit. Wann schauen sie nach der Gruppe?
  - en: Yes. Alertmanager sends notifications only when it flushes the group, every {{group_interval}}.
    de: Ja. Alertmanager schickt Benachrichtigungen nur beim Flush der Gruppe, alle {{group_interval}}.
  - en: |-
      Three settings explain most late notifications. These are their defaults:

      - `group_wait`, 30 seconds: before the first notification of a group.
      - `group_interval`, 5 minutes: until a further failure is reported.
      - `repeat_interval`, 4 hours: until a reminder, which also waits for the next flush.
    de: |-
      Drei Einstellungen erklären die meisten späten Benachrichtigungen. Das sind ihre Vorgaben:

      - `group_wait`, 30 Sekunden: vor der ersten Benachrichtigung einer Gruppe.
      - `group_interval`, 5 Minuten: bis ein weiterer Ausfall gemeldet wird.
      - `repeat_interval`, 4 Stunden: bis zu einer Erinnerung, die auch auf den nächsten Flush wartet.
  - en: Both apps fail at the same moment
    de: Beide Apps fallen im selben Moment aus
  - en: Which apps does the first notification name?
    de: Welche Apps nennt die erste Benachrichtigung?
  - en: "{{do decisions alertmanager-1}}. Each decision belongs to a flush. Compare their times."
    de: "{{do decisions alertmanager-1}}. Jede Entscheidung gehört zu einem Flush. Vergleiche ihre Zeiten."
  - en: When is the second app reported with another group interval?
    de: Wann wird die zweite App bei einem anderen Gruppenintervall gemeldet?
  - en: |-
      Two apps will fail, and Alertmanager puts both alerts into one group. Work out the three times from this list:

      1. You stop app-1. Prometheus sends its alert about {{noticed}} later. Alertmanager then waits {{group_wait}} for further alerts.
      2. Right at the first notification, you stop app-2. From then on Alertmanager *flushes* the group every {{group_interval}}: it notifies if something has changed.
      3. After that nothing changes. A reminder comes at the first flush that is {{repeat}} or more after the last notification.
    de: |-
      Zwei Apps fallen aus, und Alertmanager legt beide Alarme in eine Gruppe. Berechne die drei Zeiten aus dieser Liste:

      1. Du stoppst app-1. Prometheus schickt den Alarm etwa {{noticed}} später. Dann wartet Alertmanager {{group_wait}} auf weitere Alarme.
      2. Genau bei der ersten Benachrichtigung stoppst du app-2. Ab da macht Alertmanager alle {{group_interval}} einen *Flush*: Hat sich etwas geändert, benachrichtigt er.
      3. Danach ändert sich nichts. Eine Erinnerung ist {{repeat}} nach der letzten Benachrichtigung fällig und wartet auf einen Flush.
  - en: "Alertmanager notifies only when it flushes a group: after group_wait, then every group_interval."
    de: "Alertmanager benachrichtigt nur, wenn er eine Gruppe leert: nach group_wait, dann nach jedem group_interval."
  - en: These are the timers that Alertmanager really uses. Compare `group_interval` with the time between the two notifications.
    de: Diese Zeiten benutzt Alertmanager wirklich. Vergleiche `group_interval` mit dem Abstand der beiden Benachrichtigungen.
  - en: Each notification has a time and a reason. The reminder says `repeat interval elapsed`.
    de: Jede Benachrichtigung hat eine Zeit und einen Grund. Bei der Erinnerung steht `repeat interval elapsed`.
  - en: "A second app fails.\nYou hear of it five minutes later."
    de: "Eine zweite App fällt aus.\nDu erfährst es fünf Minuten später."
  - en: Where did the time go?
    de: Wo ist die Zeit geblieben?
  - en: This can happen with the default settings. People blame the network or the paging service, but Alertmanager waits on purpose.
    de: Das kann mit den Standardwerten passieren. Viele verdächtigen das Netz oder den Pager-Dienst, aber Alertmanager wartet absichtlich.
  - en: Prometheus watches two apps. Its alerts reach the webhook through the Alertmanagers.
    de: Prometheus überwacht zwei Apps. Seine Alarme erreichen den Webhook über die Alertmanager.
  - en: We follow alertmanager-1, which notifies first. The cluster is often blamed for delays, but a single Alertmanager has the same timers.
    de: Wir folgen alertmanager-1, der zuerst benachrichtigt. Oft gilt der Cluster als Bremse, aber ein einzelner Alertmanager hat dieselben Timer.
  - en: The route groups alerts by name, and sets three timers.
    de: Die Route gruppiert Alarme nach Namen und setzt drei Timer.
  - en: Both apps raise AppDown, so their alerts share one group. Many think that each alert has its own timers, but they belong to the group.
    de: Beide Apps lösen AppDown aus, also teilen ihre Alarme eine Gruppe. Viele glauben, jeder Alarm habe eigene Timer, aber sie gehören der Gruppe.
  - en: The defaults are 30 seconds, 5 minutes and 4 hours. People lower `group_wait` to hear of further failures sooner, but that takes a shorter `group_interval`.
    de: Die Standardwerte sind 30 Sekunden, 5 Minuten und 4 Stunden. Viele senken `group_wait`, um weitere Ausfälle früher zu erfahren, aber dafür muss `group_interval` kürzer sein.
  - en: An alert fires after about {{noticed}}, and group_wait is {{group_wait}}.
    de: Ein Alarm feuert nach etwa {{noticed}}, und group_wait ist {{group_wait}}.
  - en: We will stop app-1. How long until the webhook is notified?
    de: Wir werden app-1 stoppen. Wie lange dauert es bis zur Benachrichtigung?
  - en: Collect a few numbers. Some think that the two times overlap, but they add up.
    de: Sammle ein paar Zahlen. Manche glauben, dass sich die beiden Zeiten überlappen, aber sie addieren sich.
  - en: The alert is pending. No Alertmanager has it yet.
    de: Der Alarm ist pending. Noch hat ihn kein Alertmanager.
  - en: This wait is the rule's `for`. People try to tune it in Alertmanager, whose timers have not even started.
    de: Diese Wartezeit ist das `for` der Regel. Viele suchen sie im Alertmanager, dessen Timer noch gar nicht laufen.
  - en: The alert fires, but its group waits. The webhook has nothing yet.
    de: Der Alarm feuert, aber seine Gruppe wartet. Der Webhook hat noch nichts.
  - en: A new group collects further alerts for {{group_wait}}. Firing is often taken to mean that somebody has been notified.
    de: Eine neue Gruppe sammelt {{group_wait}} lang weitere Alarme. Firing wird oft so verstanden, dass schon jemand benachrichtigt ist.
  - en: Add up the bars from left to right. People forget the time until the next scrape and the next evaluation.
    de: Addiere die Balken von links nach rechts. Viele vergessen die Zeit bis zum nächsten Scrape und zur nächsten Auswertung.
  - en: We will stop app-2 right away. When will the webhook learn of it?
    de: Wir werden app-2 sofort stoppen. Wann erfährt der Webhook davon?
  - en: Ask which timer applies now. Most say `group_wait` again, but the group already exists.
    de: Frag, welcher Timer jetzt gilt. Die meisten sagen wieder `group_wait`, aber die Gruppe gibt es schon.
  - en: alertmanager-1 has the alert about app-2, but has not sent it.
    de: alertmanager-1 hat den Alarm zu app-2, hat ihn aber nicht gesendet.
  - en: Every {{group_interval}}, Alertmanager flushes the group, and notifies if it has changed. Many expect a new alert to trigger a flush.
    de: Alle {{group_interval}} macht Alertmanager einen Flush der Gruppe und meldet Änderungen. Viele erwarten, dass ein neuer Alarm einen Flush auslöst.
  - en: The second notification comes {{group_interval}} after the first. That is group_interval.
    de: Die zweite Benachrichtigung kommt {{group_interval}} nach der ersten. Das ist group_interval.
  - en: It names both apps. People count the interval from the new alert, but it runs from the previous flush.
    de: Sie nennt beide Apps. Viele zählen das Intervall ab dem neuen Alarm, aber es läuft ab dem vorigen Flush.
  - en: Both apps stay stopped, and nothing changes.
    de: Beide Apps bleiben gestoppt, und nichts ändert sich.
  - en: With these timers, when will the reminder come?
    de: Wann kommt mit diesen Timern die Erinnerung?
  - en: Collect a few numbers. Nearly everybody reads only `repeat_interval` and says {{repeat}}.
    de: Sammle ein paar Zahlen. Fast alle lesen nur `repeat_interval` und sagen {{repeat}}.
  - en: "{{repeat}} have passed since the last notification."
    de: Seit der letzten Benachrichtigung sind {{repeat}} vergangen.
  - en: The alerts still fire, but no reminder has arrived.
    de: Die Alarme feuern noch, aber es ist keine Erinnerung gekommen.
  - en: The reminder is due. People imagine a separate timer for reminders, but only a flush checks the age of the last notification.
    de: Die Erinnerung ist fällig. Viele vermuten einen eigenen Timer für Erinnerungen, aber nur ein Flush prüft das Alter der letzten Benachrichtigung.
  - en: Each small triangle is a flush.
    de: Jedes kleine Dreieck ist ein Flush.
  - en: The reminder comes with the third flush, after {{reminder}} s.
    de: Die Erinnerung kommt mit dem dritten Flush, nach {{reminder}} s.
  - en: The first two flushes were too early. Slow gossip is often blamed, but `repeat_interval` is in effect rounded up to a multiple of `group_interval`.
    de: Die ersten beiden Flushes waren zu früh. Oft wird langsamer Gossip vermutet, aber `repeat_interval` wird praktisch auf ein Vielfaches von `group_interval` aufgerundet.
