language: de
made_by: model
texts:
  - en: A heartbeat for your monitoring
    de: Ein Heartbeat für dein Monitoring
  - en: Build a dead man's switch from one rule and one route
    de: Aus einer Regel und einer Route einen Totmannschalter bauen
  - en: Know how long it takes to notice that the monitoring has failed
    de: Wissen, wie lange es dauert, bis ein Ausfall des Monitorings auffällt
  - en: both Alertmanagers are ready
    de: beide Alertmanager sind bereit
  - en: both Alertmanagers have the alert Watchdog
    de: beide Alertmanager haben den Alarm Watchdog
  - en: A heartbeat has arrived. So a Prometheus evaluates its rules, and an Alertmanager can notify.
    de: Ein Heartbeat ist da. Also wertet ein Prometheus seine Regeln aus, und ein Alertmanager kann benachrichtigen.
  - en: The webhook has received “resolved” instead of a heartbeat.
    de: Der Webhook hat „resolved“ statt eines Heartbeats bekommen.
  - en: Count the heartbeats
    de: Die Heartbeats zählen
  - en: |-
      The rule `vector(1)` is always true, so its alert *Watchdog* fires all the time. The webhook receives a notification about it every {{beat}}. That is the heartbeat of your monitoring.

      Change nothing, and wait for three heartbeats.
    de: |-
      Die Regel `vector(1)` ist immer wahr, also ist ihr Alarm *Watchdog* die ganze Zeit firing. Der Webhook bekommt alle {{beat}} eine Benachrichtigung darüber. Das ist der Heartbeat deines Monitorings.

      Ändere nichts und warte auf drei Heartbeats.
  - en: One heartbeat every {{beat}}
    de: Alle {{beat}} ein Heartbeat
  - en: Three heartbeats have arrived, each {{elapsed}} after the one before.
    de: Drei Heartbeats sind angekommen, jeder {{elapsed}} nach dem vorigen.
  - en: The interval is set in `config.yml`. Click an Alertmanager and open *Configuration*.
    de: Der Abstand steht in `config.yml`. Klick auf einen Alertmanager und öffne *Konfiguration*.
  - en: Predict
    de: Vorhersagen
  - en: |-
      In a moment you will stop both Prometheus servers. When does the heartbeat end?

      - Prometheus sends a firing alert again every {{resend}}. This is the *resend delay*.
      - Alertmanager keeps the alert firing for {{life}} after it last arrived. That is four resend delays.
      - Then it sends “resolved” in place of the next heartbeat. One is due every {{beat}}.
    de: |-
      Gleich stoppst du beide Prometheus-Server. Wann endet der Heartbeat?

      - Prometheus schickt einen feuernden Alarm alle {{resend}} noch einmal. Das ist das *Resend-Delay*.
      - Alertmanager hält den Alarm noch {{life}} lang für firing, nachdem er zuletzt ankam. Das sind vier Resend-Delays.
      - Dann schickt er „resolved“ anstelle des nächsten Heartbeats. Alle {{beat}} ist einer fällig.
  - en: The end of the heartbeat
    de: Das Ende des Heartbeats
  - en: Seconds from the second stop to the “resolved” notification
    de: Sekunden vom zweiten Stopp bis zur Benachrichtigung „resolved“
  - en: Noted.
    de: Notiert.
  - en: Stop one Prometheus
    de: Einen Prometheus stoppen
  - en: Click **prometheus-1**, then **Stop**. Does the heartbeat change?
    de: Klick auf **prometheus-1** und dann auf **Stoppen**. Ändert sich der Heartbeat?
  - en: What the webhook receives
    de: Was der Webhook bekommt
  - en: The heartbeat continues. The other Prometheus has the same rule, so one is enough.
    de: Der Heartbeat geht weiter. Der andere Prometheus hat dieselbe Regel, also genügt einer.
  - en: You stopped both Prometheus servers. Press “Try this step again” and stop only one.
    de: Du hast beide Prometheus-Server gestoppt. Klick auf „Schritt wiederholen“ und stopp nur einen.
  - en: Stop the other Prometheus
    de: Den anderen Prometheus stoppen
  - en: Click the other Prometheus, then **Stop**. Watch what the webhook receives, and when.
    de: Klick auf den anderen Prometheus und dann auf **Stoppen**. Beobachte, was der Webhook bekommt und wann.
  - en: The webhook receives “resolved”
    de: Der Webhook bekommt „resolved“
  - en: “Resolved” came {{elapsed}} after the stop. The Alertmanagers kept the alert firing for up to {{life}}, and then waited for the next flush.
    de: „Resolved“ kam {{elapsed}} nach dem Stopp. Die Alertmanager hielten den Alarm noch bis zu {{life}} für firing und warteten dann auf den nächsten Flush.
  - en: A Prometheus is still running and sends the alert. Stop it, too.
    de: Ein Prometheus läuft noch und schickt den Alarm. Stopp ihn auch.
  - en: The webhook received no “resolved” notification. Press “Try this step again”.
    de: Der Webhook bekam keine Benachrichtigung „resolved“. Klick auf „Schritt wiederholen“.
  - en: What “resolved” means here
    de: Was „resolved“ hier bedeutet
  - en: The last notification says that the alert *Watchdog* is resolved.
    de: Die letzte Benachrichtigung sagt, dass der Alarm *Watchdog* resolved ist.
  - en: The meaning
    de: Die Bedeutung
  - en: What does that mean?
    de: Was bedeutet das?
  - en: A problem has been repaired
    de: Ein Problem wurde behoben
  - en: Nobody sends the alert any more
    de: Niemand schickt den Alarm mehr
  - en: An Alertmanager has lost its data
    de: Ein Alertmanager hat seine Daten verloren
  - en: Nobody has repaired anything. For this alert, “resolved” is bad news.
    de: Niemand hat etwas behoben. Bei diesem Alarm ist „resolved“ die schlechte Nachricht.
  - en: Both Alertmanagers still have their data. Which programs did you stop?
    de: Beide Alertmanager haben ihre Daten noch. Welche Programme hast du gestoppt?
  - en: Yes. An alert counts as resolved when Prometheus has not sent it for four resend delays, here four times {{resend}}.
    de: Ja. Ein Alarm gilt als resolved, wenn Prometheus ihn vier Resend-Delays lang nicht geschickt hat, hier viermal {{resend}}.
  - en: Start both Prometheus servers
    de: Beide Prometheus-Server starten
  - en: Click each Prometheus, then **Start**. Wait for the next heartbeat.
    de: Klick auf jeden Prometheus und dann auf **Starten**. Warte auf den nächsten Heartbeat.
  - en: The heartbeat is back
    de: Der Heartbeat ist wieder da
  - en: The heartbeat came back after {{elapsed}}. A Prometheus that has just started knows no Alertmanager yet, so it has to send its first alert again.
    de: Der Heartbeat kam nach {{elapsed}} zurück. Ein gerade gestarteter Prometheus kennt noch keinen Alertmanager, also muss er seinen ersten Alarm noch einmal schicken.
  - en: No heartbeat has arrived. Press “Try this step again”.
    de: Kein Heartbeat ist angekommen. Klick auf „Schritt wiederholen“.
  - en: Stop one Alertmanager
    de: Einen Alertmanager stoppen
  - en: Now try the same with the Alertmanagers. Click one of them, then **Stop**. Does the heartbeat change?
    de: Versuch jetzt dasselbe mit den Alertmanagern. Klick auf einen von ihnen und dann auf **Stoppen**. Ändert sich der Heartbeat?
  - en: One Alertmanager is enough for the heartbeat, too.
    de: Auch ein Alertmanager genügt für den Heartbeat.
  - en: You stopped both Alertmanagers. Press “Try this step again” and stop only one.
    de: Du hast beide Alertmanager gestoppt. Klick auf „Schritt wiederholen“ und stopp nur einen.
  - en: The heartbeat has stopped. Press “Try this step again”.
    de: Der Heartbeat hat aufgehört. Klick auf „Schritt wiederholen“.
  - en: Stop the other Alertmanager
    de: Den anderen Alertmanager stoppen
  - en: Click the other Alertmanager, then **Stop**. Does “resolved” arrive this time, too?
    de: Klick auf den anderen Alertmanager und dann auf **Stoppen**. Kommt auch diesmal ein „resolved“?
  - en: No notification has arrived. Only somebody outside can notice that.
    de: Keine Benachrichtigung ist angekommen. Das kann nur jemand von außen bemerken.
  - en: An Alertmanager is still running. Stop both.
    de: Ein Alertmanager läuft noch. Stopp beide.
  - en: The webhook has received a notification. Press “Try this step again”.
    de: Der Webhook hat eine Benachrichtigung bekommen. Klick auf „Schritt wiederholen“.
  - en: Choose the limit
    de: Die Grenze wählen
  - en: A service outside your own systems raises an alarm when no heartbeat has arrived for some time. You choose that time. Here a heartbeat is due every {{beat}}.
    de: Ein Dienst außerhalb deiner eigenen Systeme schlägt Alarm, wenn eine Zeit lang kein Heartbeat kam. Du wählst diese Zeit. Hier ist alle {{beat}} ein Heartbeat fällig.
  - en: A good limit
    de: Eine gute Grenze
  - en: After how long without a heartbeat should it raise an alarm?
    de: Nach wie langer Zeit ohne Heartbeat sollte er Alarm schlagen?
  - en: One heartbeat interval
    de: Nach einem Heartbeat-Abstand
  - en: About four heartbeat intervals
    de: Etwa vier Heartbeat-Abstände
  - en: One day
    de: Nach einem Tag
  - en: Then it raises an alarm whenever a heartbeat arrives a moment late.
    de: Dann schlägt er Alarm, sobald ein Heartbeat einen Moment zu spät kommt.
  - en: Then a whole day can pass without any alerts before somebody notices.
    de: Dann kann ein ganzer Tag ohne Alarme vergehen, bevor es jemand merkt.
  - en: Yes. One interval is the normal gap. A crashed Alertmanager or a restarted Prometheus can make it longer by one or two. The rest is a margin.
    de: Ja. Ein Abstand ist die normale Lücke. Ein abgestürzter Alertmanager oder ein neu gestarteter Prometheus kann sie um einen oder zwei verlängern. Der Rest ist Reserve.
  - en: |-
      No notification can mean two things: everything works, or nobody is left to notify you. One rule, one route and one service outside tell you which one it is.

      Expect a delay. By default the resend delay is one minute, so the heartbeat continues for up to four minutes after all Prometheus servers have failed.
    de: |-
      Keine Benachrichtigung kann zweierlei heißen: Alles funktioniert, oder niemand ist mehr da, der dich benachrichtigt. Eine Regel, eine Route und ein Dienst von außen sagen dir, was davon stimmt.

      Rechne mit einer Verzögerung. Das Resend-Delay ist normalerweise eine Minute. Darum geht der Heartbeat noch bis zu vier Minuten weiter, nachdem alle Prometheus-Server ausgefallen sind.
  - en: You stopped an Alertmanager. Start it again, then stop prometheus-1.
    de: Du hast einen Alertmanager gestoppt. Starte ihn wieder und stopp dann prometheus-1.
  - en: The link between the Alertmanagers was cut, so both sent heartbeats. Press “Try this step again”, and change nothing.
    de: Die Verbindung zwischen den Alertmanagern war getrennt, also haben beide Heartbeats gesendet. Klicke auf „Schritt wiederholen“ und ändere nichts.
  - en: The webhook received {{count}} heartbeats instead of three. Press “Try this step again”.
    de: Der Webhook bekam {{count}} Heartbeats statt drei. Klick auf „Schritt wiederholen“.
  - en: Both Prometheus servers are running
    de: Beide Prometheus-Server laufen
  - en: Either of them can keep the heartbeat going again.
    de: Jeder der beiden kann den Heartbeat wieder allein aufrechterhalten.
  - en: One Prometheus is still stopped. Start it, too.
    de: Ein Prometheus ist noch gestoppt. Starte auch ihn.
