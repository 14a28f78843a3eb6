<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="de" sourcelanguage="en">
<context>
    <name>Accessibility</name>
    <message>
        <source>&amp;Strong contrast</source>
        <translation>&amp;Starker Kontrast</translation>
    </message>
    <message>
        <source>Less &amp;motion</source>
        <translation>Weniger &amp;Bewegung</translation>
    </message>
    <message>
        <source>&amp;Larger buttons</source>
        <translation>&amp;Größere Knöpfe</translation>
    </message>
    <message>
        <source>A&amp;ccessibility</source>
        <translation>Ba&amp;rrierefreiheit</translation>
    </message>
    <message>
        <source>Use black, white and a few strong colours</source>
        <translation>Schwarz, Weiß und wenige kräftige Farben benutzen</translation>
    </message>
    <message>
        <source>Show packets without movement, and stop all spinning symbols</source>
        <translation>Pakete ohne Bewegung zeigen und keine Symbole drehen</translation>
    </message>
    <message>
        <source>Make all buttons at least 44 pixels high</source>
        <translation>Alle Knöpfe mindestens 44 Pixel hoch machen</translation>
    </message>
    <message>
        <source>Announce only the s&amp;teps</source>
        <translation>Nur die S&amp;chritte ansagen</translation>
    </message>
    <message>
        <source>Announce the main events, t&amp;oo</source>
        <translation>Auch die w&amp;ichtigsten Ereignisse ansagen</translation>
    </message>
    <message>
        <source>Announce &amp;every packet</source>
        <translation>&amp;Jedes Paket ansagen</translation>
    </message>
    <message>
        <source>Screen reader</source>
        <translation>Screenreader</translation>
    </message>
</context>
<context>
    <name>AlertForecast</name>
    <message>
        <source>by a silence</source>
        <translation>durch eine Silence</translation>
    </message>
    <message>
        <source>by the silence “%1”</source>
        <translation>durch die Silence „%1“</translation>
    </message>
    <message>
        <source>by %1, which is firing</source>
        <translation>durch %1, der firing ist</translation>
    </message>
    <message>
        <source>%1, which notifies nobody</source>
        <translation>%1, der niemanden benachrichtigt</translation>
    </message>
    <message>
        <source>The configuration of %1 is not known yet.</source>
        <translation>Die Konfiguration von %1 ist noch nicht bekannt.</translation>
    </message>
    <message>
        <source>{} (all alerts of this route)</source>
        <translation>{} (alle Alarme dieser Route)</translation>
    </message>
    <message>
        <source>with the group&apos;s next notification, within %1</source>
        <translation>mit der nächsten der Gruppe, innerhalb von %1</translation>
    </message>
    <message>
        <source>after %1</source>
        <translation>nach %1</translation>
    </message>
    <message>
        <source>Nobody would be notified: the alert reaches no running Alertmanager.</source>
        <translation>Niemand würde benachrichtigt: Der Alarm erreicht keinen laufenden Alertmanager.</translation>
    </message>
</context>
<context>
    <name>AlertTexts</name>
    <message>
        <source>an alert without a name</source>
        <translation>ein Alarm ohne Namen</translation>
    </message>
</context>
<context>
    <name>AlertWording</name>
    <message>
        <source>expires in %2</source>
        <translation>läuft in %2 ab</translation>
    </message>
    <message>
        <source>checks its log</source>
        <translation>prüft sein Protokoll</translation>
    </message>
    <message>
        <source>flushes the group</source>
        <translation>Flush der Gruppe</translation>
    </message>
    <message>
        <source>pending for %1</source>
        <translation>pending seit %1</translation>
    </message>
    <message>
        <source>no longer firing</source>
        <translation>feuert nicht mehr</translation>
    </message>
    <message>
        <source>start delay, %2 left</source>
        <translation>Startverzögerung, noch %2</translation>
    </message>
    <message>
        <source>start delay</source>
        <translation>Startverzögerung</translation>
    </message>
    <message>
        <source>group waits %1, %2 left</source>
        <translation>Gruppe wartet %1, noch %2</translation>
    </message>
    <message>
        <source>group waits</source>
        <translation>Gruppe wartet</translation>
    </message>
    <message>
        <source>waits %1, %2 left</source>
        <translation>wartet %1, noch %2</translation>
    </message>
    <message>
        <source>waits its turn</source>
        <translation>wartet, bis er dran ist</translation>
    </message>
    <message>
        <source>sending</source>
        <translation>sendet</translation>
    </message>
    <message>
        <source>sending failed</source>
        <translation>Senden gescheitert</translation>
    </message>
    <message>
        <source>notification sent</source>
        <translation>gesendet</translation>
    </message>
    <message>
        <source>has sent it</source>
        <translation>hat ihn gesendet</translation>
    </message>
    <message>
        <source>sent, also by a peer</source>
        <translation>gesendet, auch vom Peer</translation>
    </message>
    <message>
        <source>stays quiet, already sent</source>
        <translation>sendet nichts, schon gesendet</translation>
    </message>
    <message>
        <source>stays quiet</source>
        <translation>sendet nichts</translation>
    </message>
    <message>
        <source>silenced</source>
        <translation>stummgeschaltet</translation>
    </message>
    <message>
        <source>inhibited</source>
        <translation>unterdrückt</translation>
    </message>
    <message>
        <source>not sent</source>
        <translation>nicht gesendet</translation>
    </message>
    <message>
        <source>waits for the next flush</source>
        <translation>wartet auf den nächsten Flush</translation>
    </message>
    <message>
        <source>has the alert</source>
        <translation>hat den Alarm</translation>
    </message>
    <message>
        <source>reminder due, waits for a flush</source>
        <translation>Erinnerung fällig, wartet auf Flush</translation>
    </message>
    <message>
        <source>reminder due in %2</source>
        <translation>Erinnerung fällig in %2</translation>
    </message>
    <message>
        <source>expired</source>
        <translation>abgelaufen</translation>
    </message>
    <message>
        <source>expired after %1</source>
        <translation>nach %1 abgelaufen</translation>
    </message>
    <message>
        <source>sends nothing more</source>
        <translation>sendet nichts mehr</translation>
    </message>
    <message>
        <source>sent “resolved”</source>
        <translation>„resolved“ gesendet</translation>
    </message>
    <message>
        <source>sent old “firing”</source>
        <translation>altes „firing“ gesendet</translation>
    </message>
    <message>
        <source>holds old “firing”</source>
        <translation>hält altes „firing“</translation>
    </message>
</context>
<context>
    <name>AnnouncementBuilder</name>
    <message>
        <source>Yes: %1</source>
        <translation>Ja: %1</translation>
    </message>
    <message>
        <source>Not yet: %1</source>
        <translation>Noch nicht: %1</translation>
    </message>
    <message>
        <source>Step %1 of %2: %3</source>
        <translation>Schritt %1 von %2: %3</translation>
    </message>
    <message>
        <source>Waiting until: %1</source>
        <translation>Wartet noch auf: %1</translation>
    </message>
    <message>
        <source>Finished: %1 of %2 points.</source>
        <translation>Geschafft: %1 von %2 Punkten.</translation>
    </message>
</context>
<context>
    <name>AnswerCards</name>
    <message>
        <source>not yet</source>
        <translation>noch nicht</translation>
    </message>
    <message>
        <source>since</source>
        <translation>seit</translation>
    </message>
    <message>
        <source>ends, unless sent again</source>
        <translation>endet, wenn nicht erneut gesendet</translation>
    </message>
    <message>
        <source>receivers</source>
        <translation>Empfänger</translation>
    </message>
    <message>
        <source>silenced by %1</source>
        <translation>stummgeschaltet durch %1</translation>
    </message>
    <message>
        <source>inhibited by %1</source>
        <translation>unterdrückt durch %1</translation>
    </message>
    <message>
        <source>from</source>
        <translation>ab</translation>
    </message>
    <message>
        <source>ended</source>
        <translation>beendet</translation>
    </message>
    <message>
        <source>until</source>
        <translation>bis</translation>
    </message>
    <message>
        <source>Expire</source>
        <translation>Beenden</translation>
    </message>
    <message>
        <source>Expire silence %1</source>
        <translation>Silence %1 beenden</translation>
    </message>
    <message>
        <source>Cluster</source>
        <translation>Cluster</translation>
    </message>
    <message>
        <source>position %1</source>
        <translation>Position %1</translation>
    </message>
    <message>
        <source>this node</source>
        <translation>dieser Knoten</translation>
    </message>
    <message>
        <source>name</source>
        <translation>Name</translation>
    </message>
    <message>
        <source>job %1, every %2</source>
        <translation>Job %1, alle %2</translation>
    </message>
    <message>
        <source>last scrape</source>
        <translation>letzter Scrape</translation>
    </message>
    <message>
        <source>group %1, every %2</source>
        <translation>Gruppe %1, alle %2</translation>
    </message>
    <message>
        <source>for</source>
        <translation>for</translation>
    </message>
    <message>
        <source>last evaluation</source>
        <translation>letzte Auswertung</translation>
    </message>
    <message>
        <source>active since</source>
        <translation>aktiv seit</translation>
    </message>
    <message>
        <source>value</source>
        <translation>Wert</translation>
    </message>
    <message>
        <source>from %1 at %2</source>
        <translation>von %1 um %2</translation>
    </message>
    <message>
        <source>, for %1</source>
        <translation>, für %1</translation>
    </message>
    <message>
        <source>before the lab started</source>
        <translation>vor dem Start des Labs</translation>
    </message>
    <message>
        <source>%1 on the node&apos;s clock</source>
        <translation>%1 auf der Uhr des Knotens</translation>
    </message>
    <message>
        <source>ID</source>
        <translation>ID</translation>
    </message>
    <message>
        <source>created by</source>
        <translation>erstellt von</translation>
    </message>
    <message>
        <source>Alertmanagers in the cluster, as this node sees it: %1. Each one waits position × peer timeout before it sends.</source>
        <translation>Alertmanager im Cluster, wie dieser Knoten ihn sieht: %1. Jeder wartet Position × Peer-Timeout, bevor er sendet.</translation>
    </message>
    <message>
        <source>duration</source>
        <translation>Dauer</translation>
    </message>
    <message>
        <source>%1 notifications. Why?</source>
        <translation>%1 Benachrichtigungen. Warum?</translation>
    </message>
    <message>
        <source>Why were %1 notifications sent for %2?</source>
        <translation>Warum wurden %1 Benachrichtigungen für %2 gesendet?</translation>
    </message>
    <message>
        <source>gossip</source>
        <translation>Gossip</translation>
    </message>
    <message>
        <source>%1 notifications in this list</source>
        <translation>%1 Benachrichtigungen in dieser Liste</translation>
    </message>
    <message>
        <source>%1 firing, %2 resolved. A restart of this node empties the list.</source>
        <translation>%1 firing, %2 resolved. Ein Neustart dieses Knotens leert die Liste.</translation>
    </message>
    <message>
        <source>(in %1)</source>
        <translation>(in %1)</translation>
    </message>
    <message>
        <source>%1 is still resolved</source>
        <translation>%1 ist weiterhin resolved</translation>
    </message>
    <message>
        <source>%1 is resolved</source>
        <translation>%1 ist resolved</translation>
    </message>
    <message>
        <source>%1 is firing again</source>
        <translation>%1 feuert wieder</translation>
    </message>
    <message>
        <source>%1 is still firing</source>
        <translation>%1 feuert weiterhin</translation>
    </message>
    <message>
        <source>%1 is firing</source>
        <translation>%1 feuert</translation>
    </message>
    <message>
        <source>%1 about this alert. Why?</source>
        <translation>%1 zu diesem Alarm. Warum?</translation>
    </message>
</context>
<context>
    <name>AnswerTexts</name>
    <message>
        <source>a scalar</source>
        <translation>ein Skalar</translation>
    </message>
    <message>
        <source>a string</source>
        <translation>ein Text</translation>
    </message>
    <message>
        <source>1 series</source>
        <translation>1 Zeitreihe</translation>
    </message>
    <message>
        <source>%1 series</source>
        <translation>%1 Zeitreihen</translation>
    </message>
    <message>
        <source>%1 in %2</source>
        <translation>%1 in %2</translation>
    </message>
    <message>
        <source>%1 in %2 from 1 sample</source>
        <translation>%1 in %2 aus 1 Messwert</translation>
    </message>
    <message>
        <source>Evaluated in %1</source>
        <translation>Ausgewertet in %1</translation>
    </message>
    <message>
        <source>No series</source>
        <translation>Keine Zeitreihe</translation>
    </message>
    <message>
        <source>%1 has no metric named %2.</source>
        <translation>%1 hat keine Metrik namens %2.</translation>
    </message>
    <message>
        <source> and </source>
        <translation> und </translation>
    </message>
    <message>
        <source>ALERTS has series only while an alert is pending or firing.</source>
        <translation>ALERTS hat nur Zeitreihen, solange ein Alarm pending oder firing ist.</translation>
    </message>
    <message>
        <source>%1 is paused and does not answer</source>
        <translation>%1 ist angehalten und antwortet nicht</translation>
    </message>
    <message>
        <source>%1 did not answer</source>
        <translation>%1 hat nicht geantwortet</translation>
    </message>
    <message>
        <source>The evaluation took too long</source>
        <translation>Die Auswertung dauerte zu lang</translation>
    </message>
    <message>
        <source>The evaluation was cancelled</source>
        <translation>Die Auswertung wurde abgebrochen</translation>
    </message>
    <message>
        <source>The evaluation failed</source>
        <translation>Die Auswertung ist gescheitert</translation>
    </message>
    <message>
        <source>%1 answered with an error</source>
        <translation>%1 hat mit einem Fehler geantwortet</translation>
    </message>
    <message>
        <source>Alerts that are pending or firing on this server</source>
        <translation>Alarme, die auf diesem Server pending oder firing sind</translation>
    </message>
    <message>
        <source>How many targets of each job are up</source>
        <translation>Wie viele Targets jedes Jobs erreichbar sind</translation>
    </message>
    <message>
        <source>Notifications that each Alertmanager has sent</source>
        <translation>Benachrichtigungen, die jeder Alertmanager gesendet hat</translation>
    </message>
    <message>
        <source>Points in the result: %1</source>
        <translation>Punkte im Ergebnis: %1</translation>
    </message>
    <message>
        <source>Samples read: %1</source>
        <translation>Gelesene Messwerte: %1</translation>
    </message>
    <message>
        <source>Most samples in memory at once: %1</source>
        <translation>Höchstens gleichzeitig im Speicher: %1</translation>
    </message>
    <message>
        <source>Total time: %1</source>
        <translation>Gesamtzeit: %1</translation>
    </message>
    <message>
        <source>It appears after the first scrape of a target that has this metric.</source>
        <translation>Sie erscheint nach dem ersten Scrape eines Targets, das diese Metrik hat.</translation>
    </message>
    <message>
        <source>The comparison is false for every series, so none is left. Write bool after the operator to get 0 or 1 instead.</source>
        <translation>Der Vergleich ist für jede Zeitreihe falsch, darum bleibt keine übrig. Schreib bool hinter den Operator, um stattdessen 0 oder 1 zu bekommen.</translation>
    </message>
    <message>
        <source>No series has enough samples in this range. Functions such as rate need at least two. Try a longer range in the square brackets.</source>
        <translation>Keine Zeitreihe hat genug Messwerte in diesem Zeitraum. Funktionen wie rate brauchen mindestens zwei. Versuch einen längeren Zeitraum in den eckigen Klammern.</translation>
    </message>
    <message>
        <source>No series on the left matches a series on the right. Two series match when all their labels except the name are the same. With on (…) or ignoring (…) you choose the labels to compare.</source>
        <translation>Keine Zeitreihe links passt zu einer Zeitreihe rechts. Zwei Zeitreihen passen, wenn alle Labels außer dem Namen gleich sind. Mit on (…) oder ignoring (…) wählst du, welche Labels verglichen werden.</translation>
    </message>
    <message>
        <source>This is not an error. Either no series has these labels, or none had a sample in this time range.</source>
        <translation>Das ist kein Fehler. Entweder hat keine Zeitreihe diese Labels, oder keine hatte in diesem Zeitraum einen Messwert.</translation>
    </message>
    <message>
        <source>This is not an error. Either no series has these labels, or none had a sample in the 5 minutes before this time.</source>
        <translation>Das ist kein Fehler. Entweder hat keine Zeitreihe diese Labels, oder keine hatte in den 5 Minuten vor dieser Zeit einen Messwert.</translation>
    </message>
    <message>
        <source>%1 is not running</source>
        <translation>%1 läuft nicht</translation>
    </message>
    <message>
        <source>Start it and try again.</source>
        <translation>Starte ihn und versuch es noch einmal.</translation>
    </message>
    <message>
        <source>Resume it and try again.</source>
        <translation>Setz ihn fort und versuch es noch einmal.</translation>
    </message>
    <message>
        <source>It is running now. Try again.</source>
        <translation>Er läuft jetzt. Versuch es noch einmal.</translation>
    </message>
    <message>
        <source>Try again when it is running.</source>
        <translation>Versuch es noch einmal, sobald er läuft.</translation>
    </message>
    <message>
        <source>This expression cannot be evaluated</source>
        <translation>Dieser Ausdruck lässt sich nicht auswerten</translation>
    </message>
    <message>
        <source>This time range is not valid</source>
        <translation>Dieser Zeitraum ist ungültig</translation>
    </message>
    <message>
        <source>This time is not valid</source>
        <translation>Diese Zeit ist ungültig</translation>
    </message>
    <message>
        <source>Whether each target could be scraped: 1 is yes, 0 is no</source>
        <translation>Ob jedes Target abgefragt werden konnte: 1 ist ja, 0 ist nein</translation>
    </message>
    <message>
        <source>Requests per second to each Prometheus</source>
        <translation>Anfragen pro Sekunde an jeden Prometheus</translation>
    </message>
    <message>
        <source>How many Alertmanagers each one sees in the cluster</source>
        <translation>Wie viele Alertmanager jeder im Cluster sieht</translation>
    </message>
    <message>
        <source>How often each target went down or came back</source>
        <translation>Wie oft jedes Target ausfiel oder zurückkam</translation>
    </message>
    <message>
        <source>How many seconds each process has been running</source>
        <translation>Seit wie vielen Sekunden jeder Prozess läuft</translation>
    </message>
    <message>
        <source>%1 in %2, %3 sample reads</source>
        <translation>%1 in %2, %3 Zugriffe auf Messwerte</translation>
    </message>
</context>
<context>
    <name>Boxes</name>
    <message>
        <source>Could not read %1: %2.</source>
        <translation>%1 ließ sich nicht lesen: %2.</translation>
    </message>
    <message>
        <source>Choose a font</source>
        <translation>Schrift wählen</translation>
    </message>
    <message>
        <source>Fonts (*.ttf *.otf *.ttc)</source>
        <translation>Schriften (*.ttf *.otf *.ttc)</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>Seat %1, %2</source>
        <translation>Platz %1, %2</translation>
    </message>
    <message>
        <source>The name of the course</source>
        <translation>Der Name des Kurses</translation>
    </message>
    <message>
        <source>The exercises</source>
        <translation>Die Übungen</translation>
    </message>
    <message>
        <source>And %1 more.</source>
        <translation>Und %1 weitere.</translation>
    </message>
    <message>
        <source>HA Lab has no font that can print them. Add a font file that has them, such as Noto Sans for this script, or Symbola for emoji. The names themselves are kept as they were typed.</source>
        <translation>HA Lab hat keine Schrift, die sie drucken kann. Füge eine Schriftdatei hinzu, die sie enthält, etwa Noto Sans für dieses Schriftsystem oder Symbola für Emojis. Die Namen selbst bleiben so, wie sie eingegeben wurden.</translation>
    </message>
    <message>
        <source>These characters would be boxes or gaps in the PDF</source>
        <translation>Diese Zeichen wären im PDF Kästchen oder Lücken</translation>
    </message>
    <message>
        <source>Add a font…</source>
        <translation>Schrift hinzufügen…</translation>
    </message>
    <message>
        <source>Save anyway</source>
        <translation>Trotzdem speichern</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>it is not a TrueType or OpenType font</source>
        <translation>das ist keine TrueType- oder OpenType-Schrift</translation>
    </message>
</context>
<context>
    <name>BrowserFiles</name>
    <message>
        <source>HA Lab</source>
        <translation>HA Lab</translation>
    </message>
    <message>
        <source>These files are too large for a browser. Choose at most %1 files with 256 MiB in all.</source>
        <translation>Diese Dateien sind für einen Browser zu groß. Wähle höchstens %1 Dateien mit zusammen 256 MiB.</translation>
    </message>
</context>
<context>
    <name>BrowserWords</name>
    <message>
        <source>your files</source>
        <translation>deine Dateien</translation>
    </message>
    <message>
        <source>This page has no commands. They come with HA Lab for Linux.</source>
        <translation>Diese Seite hat keine Befehle. Sie gehören zu HA Lab für Linux.</translation>
    </message>
</context>
<context>
    <name>CardText</name>
    <message>
        <source>position 0 · sends first</source>
        <translation>Position 0 · sendet zuerst</translation>
    </message>
    <message>
        <source>%1 s</source>
        <translation>%1 s</translation>
    </message>
    <message>
        <source>position %1 · waits %2</source>
        <translation>Position %1 · wartet %2</translation>
    </message>
    <message>
        <source>position %1</source>
        <translation>Position %1</translation>
    </message>
    <message>
        <source>no alerts</source>
        <translation>keine Alarme</translation>
    </message>
    <message>
        <source>nothing received</source>
        <translation>nichts empfangen</translation>
    </message>
    <message>
        <source>acts as %1</source>
        <translation>ersetzt %1</translation>
    </message>
    <message>
        <source>nothing new</source>
        <translation>nichts Neues</translation>
    </message>
    <message>
        <source>sent %1</source>
        <comment>notifications</comment>
        <translation>%1 gesendet</translation>
    </message>
    <message>
        <source>stopped</source>
        <translation>gestoppt</translation>
    </message>
    <message>
        <source>killed</source>
        <translation>abgeschossen</translation>
    </message>
    <message>
        <source>paused</source>
        <translation>angehalten</translation>
    </message>
    <message>
        <source>did not start</source>
        <translation>nicht gestartet</translation>
    </message>
    <message>
        <source>sees no peer · position %1</source>
        <translation>sieht keinen Peer · Position %1</translation>
    </message>
    <message>
        <source>%1 of %2 members · position %3</source>
        <translation>%1 von %2 Mitgliedern · Position %3</translation>
    </message>
</context>
<context>
    <name>Certificate</name>
    <message>
        <source>Certificate</source>
        <translation>Zertifikat</translation>
    </message>
    <message>
        <source>took part in the course</source>
        <translation>hat am Kurs teilgenommen:</translation>
    </message>
    <message>
        <source>In each exercise, the student works on a running cluster of Prometheus and Alertmanager servers. HA Lab checks the result and gives up to 100 points.</source>
        <translation>In jeder Übung wird an einem laufenden Cluster aus Prometheus- und Alertmanager-Servern gearbeitet. HA Lab prüft das Ergebnis und gibt bis zu 100 Punkte.</translation>
    </message>
    <message>
        <source>Signature of the trainer</source>
        <translation>Unterschrift der Kursleitung</translation>
    </message>
    <message>
        <source>%1 points</source>
        <translation>%1 Punkte</translation>
    </message>
    <message>
        <source>Completed exercises and new skills</source>
        <translation>Abgeschlossene Übungen und neue Fähigkeiten</translation>
    </message>
    <message>
        <source>Also worked on: %1</source>
        <translation>Außerdem bearbeitet: %1</translation>
    </message>
    <message>
        <source>Prometheus and Alertmanager, highly available</source>
        <translation>Prometheus und Alertmanager, hochverfügbar</translation>
    </message>
    <message>
        <source>d MMMM yyyy</source>
        <comment>a date, as QDate::toString has it</comment>
        <translation>d. MMMM yyyy</translation>
    </message>
    <message>
        <source>Certificate for %1</source>
        <translation>Zertifikat für %1</translation>
    </message>
    <message>
        <source>Completed exercises</source>
        <translation>Abgeschlossene Übungen</translation>
    </message>
    <message>
        <source>New skills of %1</source>
        <translation>Neue Fähigkeiten von %1</translation>
    </message>
</context>
<context>
    <name>ClassLabPackage</name>
    <message>
        <source>It needs real sockets or programs, and a browser has neither. To send it, add “simulated” to its runtimes.</source>
        <translation>Es braucht echte Sockets oder Programme, und ein Browser hat beides nicht. Um es zu senden, ergänze „simulated“ in seinen runtimes.</translation>
    </message>
    <message>
        <source>Its compressed files have %1 KiB. A class sends at most %2 KiB.</source>
        <translation>Seine Dateien sind komprimiert %1 KiB groß. Eine Klasse sendet höchstens %2 KiB.</translation>
    </message>
    <message>
        <source>It holds what looks like a secret: %1. Every student could read it, and it travels unencrypted.</source>
        <translation>Es enthält etwas, das wie ein Geheimnis aussieht: %1. Alle Studierenden könnten es lesen, und es wird unverschlüsselt übertragen.</translation>
    </message>
</context>
<context>
    <name>ClassPapers</name>
    <message>
        <source>Student</source>
        <translation>Student</translation>
    </message>
    <message>
        <source>Report of the class</source>
        <translation>Bericht über die Klasse</translation>
    </message>
</context>
<context>
    <name>ClassReport</name>
    <message>
        <source>%1. Students: %2</source>
        <translation>%1. Studierende: %2</translation>
    </message>
    <message>
        <source>What the class can do now</source>
        <translation>Was die Klasse jetzt kann</translation>
    </message>
    <message>
        <source>Exercises</source>
        <translation>Übungen</translation>
    </message>
    <message>
        <source>Exercise</source>
        <translation>Übung</translation>
    </message>
    <message>
        <source>Completed by</source>
        <translation>Abgeschlossen von</translation>
    </message>
    <message>
        <source>Points on average</source>
        <translation>Punkte im Schnitt</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 von %2</translation>
    </message>
    <message>
        <source>Students</source>
        <translation>Studierende</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Name</translation>
    </message>
    <message>
        <source>Exercises completed</source>
        <translation>Abgeschlossene Übungen</translation>
    </message>
    <message>
        <source>Points</source>
        <translation>Punkte</translation>
    </message>
    <message>
        <source>Minutes</source>
        <translation>Minuten</translation>
    </message>
    <message>
        <source>%1: %2 of %3 students</source>
        <translation>%1: %2 von %3 Studierenden</translation>
    </message>
</context>
<context>
    <name>ClassWorkbook</name>
    <message>
        <source>Results</source>
        <translation>Ergebnisse</translation>
    </message>
    <message>
        <source>Date</source>
        <translation>Datum</translation>
    </message>
    <message>
        <source>Seat</source>
        <translation>Platz</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Name</translation>
    </message>
    <message>
        <source>Exercise</source>
        <translation>Übung</translation>
    </message>
    <message>
        <source>Minutes</source>
        <translation>Minuten</translation>
    </message>
    <message>
        <source>Steps done</source>
        <translation>Erledigte Schritte</translation>
    </message>
    <message>
        <source>Steps</source>
        <translation>Schritte</translation>
    </message>
    <message>
        <source>Points</source>
        <translation>Punkte</translation>
    </message>
    <message>
        <source>Sum of points</source>
        <translation>Summe der Punkte</translation>
    </message>
    <message>
        <source>Hints used</source>
        <translation>Benutzte Tipps</translation>
    </message>
    <message>
        <source>Hints from the teacher</source>
        <translation>Tipps der Lehrkraft</translation>
    </message>
    <message>
        <source>Students</source>
        <translation>Studierende</translation>
    </message>
    <message>
        <source>Exercises finished</source>
        <translation>Beendete Übungen</translation>
    </message>
    <message>
        <source>Answers</source>
        <translation>Antworten</translation>
    </message>
    <message>
        <source>Question</source>
        <translation>Frage</translation>
    </message>
    <message>
        <source>Answer</source>
        <translation>Antwort</translation>
    </message>
    <message>
        <source>Right</source>
        <translation>Richtig</translation>
    </message>
    <message>
        <source>Wrong answers before</source>
        <translation>Falsche Antworten davor</translation>
    </message>
    <message>
        <source>yes</source>
        <translation>ja</translation>
    </message>
    <message>
        <source>no</source>
        <translation>nein</translation>
    </message>
</context>
<context>
    <name>ClusterStart</name>
    <message>
        <source>Built here</source>
        <translation>Hier gebaut</translation>
    </message>
</context>
<context>
    <name>ComparisonText</name>
    <message>
        <source>The first difference</source>
        <translation>Der erste Unterschied</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 von %2</translation>
    </message>
    <message>
        <source>%1, after %2</source>
        <translation>%1, nach %2</translation>
    </message>
    <message>
        <source>no more events</source>
        <translation>keine weiteren Ereignisse</translation>
    </message>
    <message>
        <source>Total points</source>
        <translation>Punkte insgesamt</translation>
    </message>
    <message>
        <source>The same events happened in both runs, in the same order.</source>
        <translation>In beiden Läufen gab es dieselben Ereignisse, in derselben Reihenfolge.</translation>
    </message>
</context>
<context>
    <name>ContextHelp</name>
    <message>
        <source>The link from %1 to %2 is cut.</source>
        <translation>Die Verbindung von %1 zu %2 ist getrennt.</translation>
    </message>
    <message>
        <source>The link from %1 to %2 is slow or unreliable.</source>
        <translation>Die Verbindung von %1 zu %2 ist langsam oder unzuverlässig.</translation>
    </message>
    <message>
        <source>%1, step %2 of %3: %4</source>
        <translation>%1, Schritt %2 von %3: %4</translation>
    </message>
    <message>
        <source>%1 nodes:</source>
        <translation>%1 Knoten:</translation>
    </message>
    <message>
        <source>%1 is selected.</source>
        <translation>%1 ist ausgewählt.</translation>
    </message>
    <message>
        <source>The guide has the button “%1”.</source>
        <translation>Die Anleitung hat den Knopf „%1“.</translation>
    </message>
    <message>
        <source>F6 goes to the next pane. In the picture, the arrow keys select a node and M opens its menu.</source>
        <translation>F6 geht zum nächsten Bereich. Im Bild wählen die Pfeiltasten einen Knoten, und M öffnet sein Menü.</translation>
    </message>
    <message>
        <source>The lab is paused. Ctrl+Space continues it.</source>
        <translation>Das Lab ist angehalten. Strg+Leertaste setzt es fort.</translation>
    </message>
    <message>
        <source>The lab is waiting until: %1</source>
        <translation>Das Lab wartet, bis: %1</translation>
    </message>
    <message>
        <source>The lab is running. It is not waiting for anything.</source>
        <translation>Das Lab läuft. Es wartet auf nichts.</translation>
    </message>
    <message>
        <source>The exercise is finished. Alt+Right opens the next one.</source>
        <translation>Die Übung ist geschafft. Alt+Rechts öffnet die nächste.</translation>
    </message>
    <message>
        <source>Stop a node and see how the others react.</source>
        <translation>Stoppe einen Knoten und beobachte, wie die anderen reagieren.</translation>
    </message>
    <message>
        <source>Not done yet: %1</source>
        <translation>Noch nicht geschafft: %1</translation>
    </message>
    <message>
        <source>The guide has hints. F9 lets the lab solve the step for you.</source>
        <translation>Die Anleitung hat Tipps. Mit F9 löst das Lab den Schritt für dich.</translation>
    </message>
    <message>
        <source>Where you are</source>
        <translation>Wo du bist</translation>
    </message>
    <message>
        <source>What is here</source>
        <translation>Was hier ist</translation>
    </message>
    <message>
        <source>What you can do</source>
        <translation>Was du tun kannst</translation>
    </message>
    <message>
        <source>What happens now</source>
        <translation>Was gerade geschieht</translation>
    </message>
    <message>
        <source>What to try next</source>
        <translation>Was du als Nächstes tun kannst</translation>
    </message>
    <message>
        <source>All &amp;keyboard shortcuts</source>
        <translation>Alle &amp;Tastenkürzel</translation>
    </message>
</context>
<context>
    <name>CourseSearch</name>
    <message>
        <source>No exercise text mentions “%1”. These exercises have it in a configuration file:</source>
        <translation>Kein Übungstext erwähnt „%1“. In diesen Übungen steht es in einer Konfigurationsdatei:</translation>
    </message>
    <message>
        <source>There is no exercise for the level “%1” yet.</source>
        <translation>Für die Stufe „%1“ gibt es noch keine Übung.</translation>
    </message>
    <message>
        <source>No exercise found for “%1”.</source>
        <translation>Keine Übung zu „%1“ gefunden.</translation>
    </message>
    <message>
        <source>No exercise found for “%1” at the level “%2”.</source>
        <translation>Keine Übung zu „%1“ auf der Stufe „%2“ gefunden.</translation>
    </message>
    <message>
        <source>Best matches: %1</source>
        <translation>Beste Treffer: %1</translation>
    </message>
</context>
<context>
    <name>DesignText</name>
    <message>
        <source>Move to %1</source>
        <translation>Nach %1 verschieben</translation>
    </message>
    <message>
        <source>Take out of its zone</source>
        <translation>Aus der Zone nehmen</translation>
    </message>
    <message>
        <source>Remove the machine</source>
        <translation>Maschine entfernen</translation>
    </message>
    <message>
        <source>To remove it, move its nodes first</source>
        <translation>Zum Entfernen erst die Knoten verschieben</translation>
    </message>
    <message>
        <source>Move to</source>
        <translation>Verschieben nach</translation>
    </message>
    <message>
        <source>%1 in %2</source>
        <translation>%1 in %2</translation>
    </message>
    <message>
        <source>A machine of its own in %1</source>
        <translation>Eigene Maschine in %1</translation>
    </message>
    <message>
        <source>No machine</source>
        <translation>Keine Maschine</translation>
    </message>
    <message>
        <source>Add a &amp;machine</source>
        <translation>&amp;Maschine hinzufügen</translation>
    </message>
    <message>
        <source>Add a &amp;zone</source>
        <translation>&amp;Zone hinzufügen</translation>
    </message>
    <message>
        <source>Remove the zone, and keep its machines</source>
        <translation>Zone entfernen, ihre Maschinen behalten</translation>
    </message>
    <message>
        <source>1 zone</source>
        <translation>1 Zone</translation>
    </message>
    <message>
        <source>%1 zones</source>
        <translation>%1 Zonen</translation>
    </message>
    <message>
        <source>1 machine</source>
        <translation>1 Maschine</translation>
    </message>
    <message>
        <source>%1 machines</source>
        <translation>%1 Maschinen</translation>
    </message>
    <message>
        <source>1 Prometheus</source>
        <translation>1 Prometheus</translation>
    </message>
    <message>
        <source>%1 Prometheus</source>
        <translation>%1 Prometheus</translation>
    </message>
    <message>
        <source>1 Alertmanager</source>
        <translation>1 Alertmanager</translation>
    </message>
    <message>
        <source>%1 Alertmanagers</source>
        <translation>%1 Alertmanager</translation>
    </message>
    <message>
        <source>1 target</source>
        <translation>1 Target</translation>
    </message>
    <message>
        <source>%1 targets</source>
        <translation>%1 Targets</translation>
    </message>
    <message>
        <source>Rename the cluster…</source>
        <translation>Cluster umbenennen…</translation>
    </message>
    <message>
        <source>Rename…</source>
        <translation>Umbenennen…</translation>
    </message>
    <message>
        <source>Rename</source>
        <translation>Umbenennen</translation>
    </message>
    <message>
        <source>New name</source>
        <translation>Neuer Name</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>Undo</source>
        <translation>Rückgängig</translation>
    </message>
    <message>
        <source>Undo: %1</source>
        <translation>Rückgängig: %1</translation>
    </message>
    <message>
        <source>Redo</source>
        <translation>Wiederholen</translation>
    </message>
    <message>
        <source>Redo: %1</source>
        <translation>Wiederholen: %1</translation>
    </message>
</context>
<context>
    <name>EditText</name>
    <message>
        <source>Add the link “%1”</source>
        <translation>Verbindung „%1“ hinzufügen</translation>
    </message>
    <message>
        <source>Take %1 out of the gossip</source>
        <translation>%1 aus dem Gossip nehmen</translation>
    </message>
    <message>
        <source>Delete the link “%1”</source>
        <translation>Verbindung „%1“ löschen</translation>
    </message>
    <message>
        <source>%1 scrapes %2</source>
        <translation>%1 scrapt %2</translation>
    </message>
    <message>
        <source>%1 sends alerts to %2</source>
        <translation>%1 sendet Alarme an %2</translation>
    </message>
    <message>
        <source>%1 gossips with %2</source>
        <translation>%1 tauscht Gossip mit %2</translation>
    </message>
    <message>
        <source>%1 notifies %2</source>
        <translation>%1 benachrichtigt %2</translation>
    </message>
    <message>
        <source>%1 writes its samples to %2</source>
        <translation>%1 schreibt seine Samples in %2</translation>
    </message>
    <message>
        <source>Add a node: %1</source>
        <translation>Knoten hinzufügen: %1</translation>
    </message>
    <message>
        <source>Let %1 stand by itself</source>
        <translation>%1 für sich stellen</translation>
    </message>
    <message>
        <source>Move %1 to %2</source>
        <translation>%1 nach %2 verschieben</translation>
    </message>
    <message>
        <source>Rename the cluster to %1</source>
        <translation>Cluster in %1 umbenennen</translation>
    </message>
    <message>
        <source>Rename %1 to %2</source>
        <translation>%1 in %2 umbenennen</translation>
    </message>
    <message>
        <source>Remove %1</source>
        <translation>%1 entfernen</translation>
    </message>
    <message>
        <source>Add a replica of %1</source>
        <translation>Replikat von %1 hinzufügen</translation>
    </message>
    <message>
        <source>Swap %1 and %2</source>
        <translation>%1 und %2 tauschen</translation>
    </message>
    <message>
        <source>Move a replica away from %1</source>
        <translation>Ein Replikat aus %1 verlegen</translation>
    </message>
    <message>
        <source>Add a zone</source>
        <translation>Zone hinzufügen</translation>
    </message>
    <message>
        <source>Add a machine</source>
        <translation>Maschine hinzufügen</translation>
    </message>
    <message>
        <source>Drag a card into %1 to move its node there.</source>
        <translation>Zieh eine Karte in %1, um ihren Knoten dorthin zu verschieben.</translation>
    </message>
    <message>
        <source>%1 has no links yet. Drag from the dot on its card to another card.</source>
        <translation>%1 hat noch keine Verbindungen. Zieh vom Punkt an seiner Karte zu einer anderen Karte.</translation>
    </message>
    <message>
        <source>Change the settings of %1</source>
        <translation>Einstellungen von %1 ändern</translation>
    </message>
    <message>
        <source>Add %1</source>
        <translation>%1 hinzufügen</translation>
    </message>
    <message>
        <source>Change the flags of %1</source>
        <translation>Flags von %1 ändern</translation>
    </message>
    <message>
        <source>Change %1 of %2</source>
        <translation>%1 von %2 ändern</translation>
    </message>
    <message>
        <source>New machine</source>
        <translation>Neue Maschine</translation>
    </message>
    <message>
        <source>New targets</source>
        <translation>Neue Targets</translation>
    </message>
    <message>
        <source>Job: %1</source>
        <translation>Job: %1</translation>
    </message>
    <message>
        <source>New receiver</source>
        <translation>Neuer Empfänger</translation>
    </message>
    <message>
        <source>Receiver: %1</source>
        <translation>Empfänger: %1</translation>
    </message>
    <message>
        <source>New rule</source>
        <translation>Neue Regel</translation>
    </message>
    <message>
        <source>Rule: %1</source>
        <translation>Regel: %1</translation>
    </message>
</context>
<context>
    <name>FaultMenu</name>
    <message>
        <source>Delay by 500 ms</source>
        <translation>Um 500 ms verzögern</translation>
    </message>
    <message>
        <source>Cut</source>
        <translation>Trennen</translation>
    </message>
    <message>
        <source>Restore</source>
        <translation>Verbinden</translation>
    </message>
    <message>
        <source>Cut only what %1 sends</source>
        <translation>Nur trennen, was %1 sendet</translation>
    </message>
    <message>
        <source>Actions for %1</source>
        <translation>Aktionen für %1</translation>
    </message>
    <message>
        <source>Actions for the link between %1 and %2</source>
        <translation>Aktionen für die Verbindung zwischen %1 und %2</translation>
    </message>
    <message>
        <source>More faults</source>
        <translation>Weitere Störungen</translation>
    </message>
    <message>
        <source>Its machine: %1</source>
        <translation>Seine Maschine: %1</translation>
    </message>
    <message>
        <source>Its zone: %1</source>
        <translation>Seine Zone: %1</translation>
    </message>
    <message>
        <source>Apply</source>
        <translation>Anwenden</translation>
    </message>
    <message>
        <source>This challenge does not allow that.</source>
        <translation>Diese Challenge erlaubt das nicht.</translation>
    </message>
    <message>
        <source>Drop a third of the packets</source>
        <translation>Ein Drittel der Pakete verwerfen</translation>
    </message>
    <message>
        <source>Send a third of the packets twice</source>
        <translation>Ein Drittel der Pakete doppelt senden</translation>
    </message>
    <message>
        <source>Faults of its links</source>
        <translation>Störungen seiner Verbindungen</translation>
    </message>
</context>
<context>
    <name>FileCompletions</name>
    <message>
        <source>The address of %1.</source>
        <translation>Die Adresse von %1.</translation>
    </message>
</context>
<context>
    <name>Findings</name>
    <message>
        <source>This lab has no node called %1.</source>
        <translation>In diesem Lab gibt es keinen Knoten namens %1.</translation>
    </message>
    <message>
        <source>%1 is the gossip port. Alerts sent to it are lost.</source>
        <translation>%1 ist der Gossip-Port. Alarme, die dorthin gehen, sind verloren.</translation>
    </message>
    <message>
        <source>At this place, this model of Kubernetes knows only: %1. Check the spelling and the indentation. A real cluster may accept more fields.</source>
        <translation>An dieser Stelle kennt dieses Modell von Kubernetes nur: %1. Prüfe die Schreibweise und die Einrückung. Ein echter Cluster nimmt vielleicht mehr Felder an.</translation>
    </message>
</context>
<context>
    <name>FlagErrorText</name>
    <message>
        <source>One row holds two flags. Click “+ Flag” to give each flag its own row.</source>
        <translation>In einer Zeile stehen zwei Flags. Klick auf „+ Flag“ und gib jedem Flag eine eigene Zeile.</translation>
    </message>
    <message>
        <source>--%1 has a value in both fields. Delete one of them.</source>
        <translation>--%1 hat in beiden Feldern einen Wert. Lösch einen davon.</translation>
    </message>
    <message>
        <source>A flag has a value, but no name. Write it as --name=value.</source>
        <translation>Ein Flag hat einen Wert, aber keinen Namen. Schreib es als --Name=Wert.</translation>
    </message>
    <message>
        <source>With --%1 the program only prints a text and exits. Remove this row.</source>
        <translation>Mit --%1 gibt das Programm nur einen Text aus und endet. Entferne diese Zeile.</translation>
    </message>
</context>
<context>
    <name>FunctionHelp</name>
    <message>
        <source>seconds</source>
        <translation>Sekunden</translation>
    </message>
    <message>
        <source>minutes</source>
        <translation>Minuten</translation>
    </message>
    <message>
        <source>hours</source>
        <translation>Stunden</translation>
    </message>
    <message>
        <source>days</source>
        <translation>Tage</translation>
    </message>
    <message>
        <source>weeks</source>
        <translation>Wochen</translation>
    </message>
    <message>
        <source>years</source>
        <translation>Jahre</translation>
    </message>
    <message>
        <source>milliseconds</source>
        <translation>Millisekunden</translation>
    </message>
    <message>
        <source>1 if no series had a sample in the range, otherwise nothing.</source>
        <translation>1, wenn keine Zeitreihe im Zeitraum einen Messwert hatte, sonst nichts.</translation>
    </message>
    <message>
        <source>Arc cosine of each value, in radians.</source>
        <translation>Arkuskosinus jedes Werts, in Radiant.</translation>
    </message>
    <message>
        <source>Inverse hyperbolic cosine of each value.</source>
        <translation>Areakosinus hyperbolicus jedes Werts.</translation>
    </message>
    <message>
        <source>Arc sine of each value, in radians.</source>
        <translation>Arkussinus jedes Werts, in Radiant.</translation>
    </message>
    <message>
        <source>Inverse hyperbolic sine of each value.</source>
        <translation>Areasinus hyperbolicus jedes Werts.</translation>
    </message>
    <message>
        <source>Arc tangent of each value, in radians.</source>
        <translation>Arkustangens jedes Werts, in Radiant.</translation>
    </message>
    <message>
        <source>Inverse hyperbolic tangent of each value.</source>
        <translation>Areatangens hyperbolicus jedes Werts.</translation>
    </message>
    <message>
        <source>Each value rounded up to a whole number.</source>
        <translation>Jeder Wert, auf eine ganze Zahl aufgerundet.</translation>
    </message>
    <message>
        <source>Cosine of each value, in radians.</source>
        <translation>Kosinus jedes Werts, in Radiant.</translation>
    </message>
    <message>
        <source>Hyperbolic cosine of each value.</source>
        <translation>Kosinus hyperbolicus jedes Werts.</translation>
    </message>
    <message>
        <source>How many samples each series has in the range.</source>
        <translation>Wie viele Messwerte jede Zeitreihe im Zeitraum hat.</translation>
    </message>
    <message>
        <source>e to the power of each value.</source>
        <translation>e hoch jeden Wert.</translation>
    </message>
    <message>
        <source>Each value rounded down to a whole number.</source>
        <translation>Jeder Wert, auf eine ganze Zahl abgerundet.</translation>
    </message>
    <message>
        <source>The newest sample of each series in the range.</source>
        <translation>Der neueste Messwert jeder Zeitreihe im Zeitraum.</translation>
    </message>
    <message>
        <source>The natural logarithm of each value.</source>
        <translation>Der natürliche Logarithmus jedes Werts.</translation>
    </message>
    <message>
        <source>The decimal logarithm of each value.</source>
        <translation>Der dekadische Logarithmus jedes Werts.</translation>
    </message>
    <message>
        <source>The binary logarithm of each value.</source>
        <translation>Der binäre Logarithmus jedes Werts.</translation>
    </message>
    <message>
        <source>The number π.</source>
        <translation>Die Zahl π.</translation>
    </message>
    <message>
        <source>1 for each series that has a sample in the range.</source>
        <translation>1 für jede Zeitreihe, die im Zeitraum einen Messwert hat.</translation>
    </message>
    <message>
        <source>Sine of each value, in radians.</source>
        <translation>Sinus jedes Werts, in Radiant.</translation>
    </message>
    <message>
        <source>Hyperbolic sine of each value.</source>
        <translation>Sinus hyperbolicus jedes Werts.</translation>
    </message>
    <message>
        <source>The square root of each value.</source>
        <translation>Die Quadratwurzel jedes Werts.</translation>
    </message>
    <message>
        <source>Tangent of each value, in radians.</source>
        <translation>Tangens jedes Werts, in Radiant.</translation>
    </message>
    <message>
        <source>Hyperbolic tangent of each value.</source>
        <translation>Tangens hyperbolicus jedes Werts.</translation>
    </message>
    <message>
        <source>The time of the evaluation, in seconds since 1970.</source>
        <translation>Die Zeit der Auswertung, in Sekunden seit 1970.</translation>
    </message>
    <message>
        <source>The time of each sample, in seconds since 1970.</source>
        <translation>Der Zeitstempel jedes Messwerts, in Sekunden seit 1970.</translation>
    </message>
    <message>
        <source>The time of the newest sample in the range.</source>
        <translation>Der Zeitstempel des neuesten Messwerts im Zeitraum.</translation>
    </message>
    <message>
        <source>The smallest value of each group.</source>
        <translation>Der kleinste Wert jeder Gruppe.</translation>
    </message>
    <message>
        <source>The largest value of each group.</source>
        <translation>Der größte Wert jeder Gruppe.</translation>
    </message>
    <message>
        <source>The standard deviation of each group.</source>
        <translation>Die Standardabweichung jeder Gruppe.</translation>
    </message>
    <message>
        <source>The variance of each group.</source>
        <translation>Die Varianz jeder Gruppe.</translation>
    </message>
    <message>
        <source>The angle of a point, in radians.</source>
        <translation>Der Winkel eines Punkts, in Radiant.</translation>
    </message>
    <message>
        <source>One group for each combination of these labels.</source>
        <translation>Eine Gruppe für jede Kombination dieser Labels.</translation>
    </message>
    <message>
        <source>10 seconds</source>
        <translation>10 Sekunden</translation>
    </message>
    <message>
        <source>30 seconds</source>
        <translation>30 Sekunden</translation>
    </message>
    <message>
        <source>1 minute</source>
        <translation>1 Minute</translation>
    </message>
    <message>
        <source>2 minutes</source>
        <translation>2 Minuten</translation>
    </message>
    <message>
        <source>5 minutes</source>
        <translation>5 Minuten</translation>
    </message>
    <message>
        <source>15 minutes</source>
        <translation>15 Minuten</translation>
    </message>
    <message>
        <source>30 minutes</source>
        <translation>30 Minuten</translation>
    </message>
    <message>
        <source>1 hour</source>
        <translation>1 Stunde</translation>
    </message>
    <message>
        <source>6 hours</source>
        <translation>6 Stunden</translation>
    </message>
    <message>
        <source>1 day</source>
        <translation>1 Tag</translation>
    </message>
    <message>
        <source>The absolute value of each sample.</source>
        <translation>Der Absolutwert jedes Messwerts.</translation>
    </message>
    <message>
        <source>1 if no such series exists, otherwise nothing. Use it to alert on missing series.</source>
        <translation>1, wenn es keine solche Zeitreihe gibt, sonst nichts. Gut für Alarme über fehlende Zeitreihen.</translation>
    </message>
    <message>
        <source>The average of each series over the range.</source>
        <translation>Der Mittelwert jeder Zeitreihe im Zeitraum.</translation>
    </message>
    <message>
        <source>How often the value of each series changed in the range.</source>
        <translation>Wie oft sich der Wert jeder Zeitreihe im Zeitraum änderte.</translation>
    </message>
    <message>
        <source>Each value, limited to the range from min to max.</source>
        <translation>Jeder Wert, begrenzt auf den Bereich von min bis max.</translation>
    </message>
    <message>
        <source>Each value, limited to at most max.</source>
        <translation>Jeder Wert, begrenzt auf höchstens max.</translation>
    </message>
    <message>
        <source>Each value, limited to at least min.</source>
        <translation>Jeder Wert, begrenzt auf mindestens min.</translation>
    </message>
    <message>
        <source>The day of the month (1 to 31) of each timestamp, in UTC. Default: now</source>
        <translation>Der Tag des Monats (1 bis 31) jedes Zeitstempels, in UTC. Vorgabe: jetzt</translation>
    </message>
    <message>
        <source>The day of the week (0 is Sunday) of each timestamp, in UTC. Default: now</source>
        <translation>Der Wochentag (0 ist Sonntag) jedes Zeitstempels, in UTC. Vorgabe: jetzt</translation>
    </message>
    <message>
        <source>The day of the year (from 1) of each timestamp, in UTC. Default: now</source>
        <translation>Der Tag des Jahres (ab 1) jedes Zeitstempels, in UTC. Vorgabe: jetzt</translation>
    </message>
    <message>
        <source>The number of days in the month of each timestamp, in UTC. Default: now</source>
        <translation>Die Zahl der Tage im Monat jedes Zeitstempels, in UTC. Vorgabe: jetzt</translation>
    </message>
    <message>
        <source>Converts radians to degrees.</source>
        <translation>Rechnet Radiant in Grad um.</translation>
    </message>
    <message>
        <source>How much a gauge changed over the range, extrapolated to the ends of the range.</source>
        <translation>Wie stark sich ein Gauge im Zeitraum änderte, hochgerechnet auf dessen Grenzen.</translation>
    </message>
    <message>
        <source>How fast a gauge changes per second, by linear regression.</source>
        <translation>Wie schnell sich ein Gauge je Sekunde ändert, per linearer Regression.</translation>
    </message>
    <message>
        <source>The smoothed value of each series, by double exponential smoothing.</source>
        <translation>Der geglättete Wert jeder Zeitreihe, durch doppelte exponentielle Glättung.</translation>
    </message>
    <message>
        <source>The average of native histograms. Other series are left out.</source>
        <translation>Der Mittelwert nativer Histogramme. Andere Zeitreihen fallen weg.</translation>
    </message>
    <message>
        <source>The number of observations in native histograms. Other series are left out.</source>
        <translation>Die Zahl der Beobachtungen in nativen Histogrammen. Andere Zeitreihen fallen weg.</translation>
    </message>
    <message>
        <source>The share of observations between two values, in native histograms.</source>
        <translation>Der Anteil der Beobachtungen zwischen zwei Werten, in nativen Histogrammen.</translation>
    </message>
    <message>
        <source>The quantile of a histogram, computed from its buckets. They need the label le.</source>
        <translation>Das Quantil eines Histogramms, berechnet aus seinen Buckets. Sie brauchen das Label le.</translation>
    </message>
    <message>
        <source>The standard deviation of native histograms. Other series are left out.</source>
        <translation>Die Standardabweichung nativer Histogramme. Andere Zeitreihen fallen weg.</translation>
    </message>
    <message>
        <source>The variance of native histograms. Other series are left out.</source>
        <translation>Die Varianz nativer Histogramme. Andere Zeitreihen fallen weg.</translation>
    </message>
    <message>
        <source>The sum of native histograms. Other series are left out.</source>
        <translation>Die Summe nativer Histogramme. Andere Zeitreihen fallen weg.</translation>
    </message>
    <message>
        <source>The hour (0 to 23) of each timestamp, in UTC. Default: now</source>
        <translation>Die Stunde (0 bis 23) jedes Zeitstempels, in UTC. Vorgabe: jetzt</translation>
    </message>
    <message>
        <source>The difference between the last two samples in the range.</source>
        <translation>Die Differenz der letzten zwei Messwerte im Zeitraum.</translation>
    </message>
    <message>
        <source>How much a counter grew over the range. Resets are taken into account.</source>
        <translation>Wie stark ein Zähler im Zeitraum wuchs. Rücksetzungen werden berücksichtigt.</translation>
    </message>
    <message>
        <source>Adds the labels of the target&apos;s info metric to each series. This is target_info, or the metric in the braces.</source>
        <translation>Ergänzt jede Zeitreihe um die Labels der Info-Metrik ihres Targets. Das ist target_info oder die Metrik in den Klammern.</translation>
    </message>
    <message>
        <source>How fast a counter grew per second, between the last two samples in the range.</source>
        <translation>Wie schnell ein Zähler je Sekunde wuchs, zwischen den letzten zwei Messwerten im Zeitraum.</translation>
    </message>
    <message>
        <source>Joins the values of several labels and writes them into one label.</source>
        <translation>Verbindet die Werte mehrerer Labels und schreibt sie in ein Label.</translation>
    </message>
    <message>
        <source>If the source label matches the regex, writes the replacement ($1, $2, …) into the target label.</source>
        <translation>Passt das Quell-Label auf den regulären Ausdruck, wird der Ersatz ($1, $2, …) in das Ziel-Label geschrieben.</translation>
    </message>
    <message>
        <source>The median absolute deviation of each series over the range.</source>
        <translation>Die mittlere absolute Abweichung vom Median jeder Zeitreihe im Zeitraum.</translation>
    </message>
    <message>
        <source>The largest sample of each series in the range.</source>
        <translation>Der größte Messwert jeder Zeitreihe im Zeitraum.</translation>
    </message>
    <message>
        <source>The smallest sample of each series in the range.</source>
        <translation>Der kleinste Messwert jeder Zeitreihe im Zeitraum.</translation>
    </message>
    <message>
        <source>The minute (0 to 59) of each timestamp, in UTC. Default: now</source>
        <translation>Die Minute (0 bis 59) jedes Zeitstempels, in UTC. Vorgabe: jetzt</translation>
    </message>
    <message>
        <source>The month (1 to 12) of each timestamp, in UTC. Default: now</source>
        <translation>Der Monat (1 bis 12) jedes Zeitstempels, in UTC. Vorgabe: jetzt</translation>
    </message>
    <message>
        <source>The value that a gauge will have after the given number of seconds, by linear regression.</source>
        <translation>Der Wert, den ein Gauge nach so vielen Sekunden haben wird, per linearer Regression.</translation>
    </message>
    <message>
        <source>The quantile (0 to 1) of each series over the range.</source>
        <translation>Das Quantil (0 bis 1) jeder Zeitreihe im Zeitraum.</translation>
    </message>
    <message>
        <source>Converts degrees to radians.</source>
        <translation>Rechnet Grad in Radiant um.</translation>
    </message>
    <message>
        <source>How fast a counter grew per second, on average over the range. Resets are taken into account.</source>
        <translation>Wie schnell ein Zähler je Sekunde wuchs, im Mittel über den Zeitraum. Rücksetzungen werden berücksichtigt.</translation>
    </message>
    <message>
        <source>How often a counter was reset in the range.</source>
        <translation>Wie oft ein Zähler im Zeitraum zurückgesetzt wurde.</translation>
    </message>
    <message>
        <source>Each value, rounded to a whole number or to a multiple of the second argument.</source>
        <translation>Jeder Wert, gerundet auf eine ganze Zahl oder ein Vielfaches des zweiten Arguments.</translation>
    </message>
    <message>
        <source>The value of a single series, as a number. NaN if there are none or several.</source>
        <translation>Der Wert einer einzelnen Zeitreihe, als Zahl. NaN, wenn es keine oder mehrere gibt.</translation>
    </message>
    <message>
        <source>The sign of each value: −1, 0 or 1.</source>
        <translation>Das Vorzeichen jedes Werts: −1, 0 oder 1.</translation>
    </message>
    <message>
        <source>Sorts the series by value, smallest first.</source>
        <translation>Sortiert die Zeitreihen nach ihrem Wert, den kleinsten zuerst.</translation>
    </message>
    <message>
        <source>Sorts the series by the given labels, then by all labels.</source>
        <translation>Sortiert die Zeitreihen nach den genannten Labels, dann nach allen.</translation>
    </message>
    <message>
        <source>Sorts the series by the given labels, in reverse order.</source>
        <translation>Sortiert die Zeitreihen nach den genannten Labels, in umgekehrter Reihenfolge.</translation>
    </message>
    <message>
        <source>Sorts the series by value, largest first.</source>
        <translation>Sortiert die Zeitreihen nach ihrem Wert, den größten zuerst.</translation>
    </message>
    <message>
        <source>The standard deviation of each series over the range.</source>
        <translation>Die Standardabweichung jeder Zeitreihe im Zeitraum.</translation>
    </message>
    <message>
        <source>The variance of each series over the range.</source>
        <translation>Die Varianz jeder Zeitreihe im Zeitraum.</translation>
    </message>
    <message>
        <source>The sum of the samples of each series in the range.</source>
        <translation>Die Summe der Messwerte jeder Zeitreihe im Zeitraum.</translation>
    </message>
    <message>
        <source>The time of the largest sample in the range.</source>
        <translation>Der Zeitstempel des größten Messwerts im Zeitraum.</translation>
    </message>
    <message>
        <source>The time of the smallest sample in the range.</source>
        <translation>Der Zeitstempel des kleinsten Messwerts im Zeitraum.</translation>
    </message>
    <message>
        <source>Turns a number into a series without labels.</source>
        <translation>Macht aus einer Zahl eine Zeitreihe ohne Labels.</translation>
    </message>
    <message>
        <source>The year of each timestamp, in UTC. Default: now</source>
        <translation>Das Jahr jedes Zeitstempels, in UTC. Vorgabe: jetzt</translation>
    </message>
    <message>
        <source>The sum of the series in each group.</source>
        <translation>Die Summe der Zeitreihen in jeder Gruppe.</translation>
    </message>
    <message>
        <source>The average of the series in each group.</source>
        <translation>Der Mittelwert der Zeitreihen in jeder Gruppe.</translation>
    </message>
    <message>
        <source>The number of series in each group.</source>
        <translation>Die Zahl der Zeitreihen in jeder Gruppe.</translation>
    </message>
    <message>
        <source>1 for each group.</source>
        <translation>1 für jede Gruppe.</translation>
    </message>
    <message>
        <source>The k series with the largest values in each group.</source>
        <translation>Die k Zeitreihen mit den größten Werten in jeder Gruppe.</translation>
    </message>
    <message>
        <source>The k series with the smallest values in each group.</source>
        <translation>Die k Zeitreihen mit den kleinsten Werten in jeder Gruppe.</translation>
    </message>
    <message>
        <source>The quantile (0 to 1) of the values in each group.</source>
        <translation>Das Quantil (0 bis 1) der Werte in jeder Gruppe.</translation>
    </message>
    <message>
        <source>Counts the series that have the same value, and writes this value into the label.</source>
        <translation>Zählt die Zeitreihen mit demselben Wert und schreibt diesen Wert in das Label.</translation>
    </message>
    <message>
        <source>The series on the left that match a series on the right.</source>
        <translation>Die linken Zeitreihen, zu denen rechts eine passt.</translation>
    </message>
    <message>
        <source>All series on the left, and those on the right that match none of them.</source>
        <translation>Alle linken Zeitreihen, und die rechten, die zu keiner davon passen.</translation>
    </message>
    <message>
        <source>The series on the left that match no series on the right.</source>
        <translation>Die linken Zeitreihen, zu denen rechts keine passt.</translation>
    </message>
    <message>
        <source>The value at an earlier time.</source>
        <translation>Der Wert zu einem früheren Zeitpunkt.</translation>
    </message>
    <message>
        <source>One group for each combination of all other labels.</source>
        <translation>Eine Gruppe für jede Kombination aller anderen Labels.</translation>
    </message>
    <message>
        <source>The comparison returns 0 or 1 instead of filtering series.</source>
        <translation>Der Vergleich ergibt 0 oder 1, statt Zeitreihen zu filtern.</translation>
    </message>
    <message>
        <source>Series match if these labels are equal.</source>
        <translation>Zeitreihen passen zusammen, wenn diese Labels gleich sind.</translation>
    </message>
    <message>
        <source>Series match if all other labels are equal.</source>
        <translation>Zeitreihen passen zusammen, wenn alle anderen Labels gleich sind.</translation>
    </message>
    <message>
        <source>Several series on the left may match the same one on the right. These labels are copied from it.</source>
        <translation>Mehrere linke Zeitreihen dürfen zur selben rechten passen. Diese Labels werden von ihr übernommen.</translation>
    </message>
    <message>
        <source>Several series on the right may match the same one on the left. These labels are copied from it.</source>
        <translation>Mehrere rechte Zeitreihen dürfen zur selben linken passen. Diese Labels werden von ihr übernommen.</translation>
    </message>
    <message>
        <source>At the start of the chart.</source>
        <translation>Am Anfang des Diagramms.</translation>
    </message>
    <message>
        <source>At the end of the chart.</source>
        <translation>Am Ende des Diagramms.</translation>
    </message>
    <message>
        <source>The oldest sample of each series in the range.</source>
        <translation>Der älteste Messwert jeder Zeitreihe im Zeitraum.</translation>
    </message>
    <message>
        <source>The time of the oldest sample in the range.</source>
        <translation>Der Zeitpunkt des ältesten Messwerts im Zeitraum.</translation>
    </message>
</context>
<context>
    <name>GroupCards</name>
    <message>
        <source>not flushed yet</source>
        <translation>noch kein Flush</translation>
    </message>
    <message>
        <source>flush at %1, decided at %2</source>
        <translation>Flush um %1, entschieden um %2</translation>
    </message>
    <message>
        <source>flush at %1, not decided yet</source>
        <translation>Flush um %1, noch nicht entschieden</translation>
    </message>
    <message>
        <source>logged here at %1, after sending</source>
        <translation>hier eingetragen um %1, nach dem Senden</translation>
    </message>
    <message>
        <source>own</source>
        <translation>eigener</translation>
    </message>
    <message>
        <source>gossip</source>
        <translation>Gossip</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>Attempt %1 failed: %2</source>
        <translation>Versuch %1 ist gescheitert: %2</translation>
    </message>
    <message>
        <source>Alert received from %1</source>
        <translation>Alarm von %1 erhalten</translation>
    </message>
    <message>
        <source>Grouped, waits %1 for more alerts</source>
        <translation>Gruppiert, wartet %1 auf weitere Alarme</translation>
    </message>
    <message>
        <source>Gossip did not settle in time</source>
        <translation>Cluster war nicht rechtzeitig bereit</translation>
    </message>
    <message>
        <source>Gossip settled</source>
        <translation>Cluster ist bereit</translation>
    </message>
    <message>
        <source>Waits until gossip has settled</source>
        <translation>Wartet, bis der Cluster bereit ist</translation>
    </message>
    <message>
        <source>Not inhibited, not muted, not silenced</source>
        <translation>Nicht unterdrückt, nicht stumm, keine Silence</translation>
    </message>
    <message>
        <source>Send</source>
        <translation>Senden</translation>
    </message>
    <message>
        <source>Sent: %1</source>
        <translation>Gesendet: %1</translation>
    </message>
    <message>
        <source>Muted until %1</source>
        <translation>Stumm bis %1</translation>
    </message>
    <message>
        <source>Active again at %1</source>
        <translation>Wieder aktiv ab %1</translation>
    </message>
    <message>
        <source>Failed attempts before: %1</source>
        <translation>Gescheiterte Versuche davor: %1</translation>
    </message>
    <message>
        <source>Attempt %1 is in progress</source>
        <translation>Versuch %1 läuft</translation>
    </message>
    <message>
        <source>Attempt %1 was accepted</source>
        <translation>Versuch %1 wurde angenommen</translation>
    </message>
    <message>
        <source>Tries again soon, and waits longer each time</source>
        <translation>Versucht es bald wieder und wartet jedes Mal länger</translation>
    </message>
    <message>
        <source>Position %1: waits %2</source>
        <translation>Position %1: wartet %2</translation>
    </message>
    <message>
        <source>The log entry of %2 arrived at %3. At %1, this Alertmanager sends only if its alerts differ or a reminder is due.</source>
        <translation>Der Protokolleintrag von %2 kam um %3 an. Um %1 sendet dieser Alertmanager nur, wenn seine Alarme davon abweichen oder eine Erinnerung fällig ist.</translation>
    </message>
    <message>
        <source>At %1 it checks its notification log. It sends if no peer has logged this notification by then.</source>
        <translation>Um %1 prüft er sein Benachrichtigungsprotokoll. Er sendet, wenn bis dahin kein Peer diese Benachrichtigung eingetragen hat.</translation>
    </message>
    <message>
        <source>Next: check the log entry of %1, which arrived at %2</source>
        <translation>Dann: Protokolleintrag von %1 prüfen, angekommen um %2</translation>
    </message>
    <message>
        <source>Next: check the notification log</source>
        <translation>Dann: Benachrichtigungsprotokoll prüfen</translation>
    </message>
    <message>
        <source>Grouped, flush starts</source>
        <translation>Gruppiert, der Flush beginnt</translation>
    </message>
    <message>
        <source>received by gossip from %1 at %2</source>
        <translation>per Gossip von %1 erhalten um %2</translation>
    </message>
    <message>
        <source>firing alerts</source>
        <translation>firing-Alarme</translation>
    </message>
    <message>
        <source>resolved alerts</source>
        <translation>resolved-Alarme</translation>
    </message>
    <message>
        <source>Does not wait for its peers</source>
        <translation>Wartet nicht auf seine Peers</translation>
    </message>
    <message>
        <source>The program ended before it decided</source>
        <translation>Das Programm endete vor der Entscheidung</translation>
    </message>
</context>
<context>
    <name>I18n</name>
    <message>
        <source>What is different here, and which faults are kept:</source>
        <translation>Was hier anders ist und welche Fehler erhalten bleiben:</translation>
    </message>
    <message>
        <source>write labels as name=&quot;value&quot;</source>
        <translation>schreib Labels als name=&quot;value&quot;</translation>
    </message>
    <message>
        <source>a label needs one exact value: </source>
        <translation>ein Label braucht genau einen Wert: </translation>
    </message>
    <message>
        <source>line %1: </source>
        <translation>Zeile %1: </translation>
    </message>
    <message>
        <source>an alert needs at least one label</source>
        <translation>ein Alarm braucht mindestens ein Label</translation>
    </message>
    <message>
        <source>This zip has no lab.yaml.</source>
        <translation>Diese Zip-Datei enthält keine lab.yaml.</translation>
    </message>
    <message>
        <source>A zip with a lab may have %1 files with %2 MiB. Unpack it, and open the lab&apos;s folder.</source>
        <translation>Eine Zip-Datei mit einem Lab darf %1 Dateien mit %2 MiB enthalten. Entpacke sie und öffne den Ordner des Labs.</translation>
    </message>
    <message>
        <source>This zip has several labs. Unpack it, and open one of them.</source>
        <translation>Diese Zip-Datei enthält mehrere Labs. Entpacke sie und öffne eines davon.</translation>
    </message>
    <message>
        <source>must be greater than zero</source>
        <translation>muss größer als null sein</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a time. Write a lab time such as 01:48, or a Unix time</source>
        <translation>&quot;%1&quot; ist keine Zeit. Schreib eine Lab-Zeit wie 01:48 oder eine Unix-Zeit</translation>
    </message>
    <message>
        <source>this is not a file</source>
        <translation>das ist keine Datei</translation>
    </message>
    <message>
        <source>the file is larger than %1 MiB</source>
        <translation>die Datei ist größer als %1 MiB</translation>
    </message>
    <message>
        <source>the file is larger than %1 kB</source>
        <translation>die Datei ist größer als %1 kB</translation>
    </message>
    <message>
        <source>this is not a text file</source>
        <translation>das ist keine Textdatei</translation>
    </message>
    <message>
        <source>A newer HA Lab has saved it. Update HA Lab, and try again.</source>
        <translation>Ein neueres HA Lab hat sie gespeichert. Aktualisiere HA Lab und versuche es noch einmal.</translation>
    </message>
    <message>
        <source>It is no file of progress, or it is damaged.</source>
        <translation>Sie ist keine Fortschrittsdatei, oder sie ist beschädigt.</translation>
    </message>
    <message>
        <source>Its entry for %1 is damaged.</source>
        <translation>Ihr Eintrag für %1 ist beschädigt.</translation>
    </message>
    <message numerus="yes">
        <source>%n file is missing: drop the whole folder.|%n files are missing: drop the whole folder.</source>
        <translation>
            <numerusform>%n Datei fehlt: Ziehe den ganzen Ordner hierher.</numerusform>
            <numerusform>%n Dateien fehlen: Ziehe den ganzen Ordner hierher.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 has your progress in %n exercise.|%1 has your progress in %n exercises.</source>
        <translation>
            <numerusform>%1 enthält deinen Fortschritt in %n Übung.</numerusform>
            <numerusform>%1 enthält deinen Fortschritt in %n Übungen.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The file has brought your progress in %n exercise.|The file has brought your progress in %n exercises.</source>
        <translation>
            <numerusform>Dein Fortschritt in %n Übung wurde aus der Datei übernommen.</numerusform>
            <numerusform>Dein Fortschritt in %n Übungen wurde aus der Datei übernommen.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n exercise is not on the start page here. Its progress is kept for later.|%n exercises are not on the start page here. Their progress is kept for later.</source>
        <translation>
            <numerusform>%n Übung steht hier nicht auf der Startseite. Der Fortschritt bleibt für später erhalten.</numerusform>
            <numerusform>%n Übungen stehen hier nicht auf der Startseite. Der Fortschritt bleibt für später erhalten.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>In %n other exercise, your result here is at least as good.|In %n other exercises, your result here is at least as good.</source>
        <translation>
            <numerusform>In %n weiteren Übung ist dein Ergebnis hier mindestens so gut.</numerusform>
            <numerusform>In %n weiteren Übungen ist dein Ergebnis hier mindestens so gut.</numerusform>
        </translation>
    </message>
    <message>
        <source>%3 sent the last notification to %1 at %2.</source>
        <translation>%3 hat die letzte Benachrichtigung um %2 an %1 gesendet.</translation>
    </message>
    <message>
        <source>%1 received the last notification at %2.</source>
        <translation>%1 hat die letzte Benachrichtigung um %2 bekommen.</translation>
    </message>
    <message>
        <source>%3 sent one notification to %1, at %2.</source>
        <translation>%3 hat eine Benachrichtigung an %1 gesendet, um %2.</translation>
    </message>
    <message>
        <source>%1 received one notification, at %2.</source>
        <translation>%1 hat eine Benachrichtigung bekommen, um %2.</translation>
    </message>
    <message>
        <source>A notification log keeps only the last notification of each group. To see more, add the log files.</source>
        <translation>Ein Benachrichtigungsprotokoll enthält nur die letzte Benachrichtigung jeder Gruppe. Füg die Logdateien hinzu, um mehr zu sehen.</translation>
    </message>
    <message>
        <source>There was no second notification.</source>
        <translation>Es gab keine zweite Benachrichtigung.</translation>
    </message>
    <message>
        <source>%1 more problems are not shown. `halab explain --format=json` lists all.</source>
        <translation>%1 weitere Probleme werden nicht angezeigt. `halab explain --format=json` nennt alle.</translation>
    </message>
    <message numerus="yes">
        <source>sent %n notification|sent %n notifications</source>
        <translation>
            <numerusform>%n Benachrichtigung gesendet</numerusform>
            <numerusform>%n Benachrichtigungen gesendet</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n alert|%n alerts</source>
        <translation>
            <numerusform>%n Alarm</numerusform>
            <numerusform>%n Alarme</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>scraped %n time|scraped %n times</source>
        <translation>
            <numerusform>%n Scrape</numerusform>
            <numerusform>%n Scrapes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n notification|%n notifications</source>
        <translation>
            <numerusform>%n Benachrichtigung</numerusform>
            <numerusform>%n Benachrichtigungen</numerusform>
        </translation>
    </message>
    <message>
        <source>The receiver %1 has no integrations, so nobody is notified. The flush still counts as successful.</source>
        <translation>Der Empfänger %1 hat keine Integrationen, also wird niemand benachrichtigt. Der Flush gilt trotzdem als erfolgreich.</translation>
    </message>
    <message>
        <source>Not included: %1.</source>
        <translation>Nicht enthalten: %1.</translation>
    </message>
    <message>
        <source>%1 already sent the same reminder %2 ago. This node waits for its turn longer than repeat_interval, so every reminder is sent twice</source>
        <translation>%1 hat dieselbe Erinnerung schon vor %2 gesendet. Dieser Knoten wartet länger als repeat_interval, bis er an der Reihe ist, also kommt jede Erinnerung doppelt</translation>
    </message>
    <message>
        <source>a reminder, because repeat_interval (%1) has passed</source>
        <translation>eine Erinnerung, denn repeat_interval (%1) ist abgelaufen</translation>
    </message>
    <message>
        <source>All alerts are resolved, and the receiver was never notified that they were firing.</source>
        <translation>Alle Alarme sind resolved, und der Empfänger wurde nie benachrichtigt, dass sie feuern.</translation>
    </message>
    <message>
        <source>An Alertmanager</source>
        <translation>Ein Alertmanager</translation>
    </message>
    <message>
        <source>This node</source>
        <translation>Dieser Knoten</translation>
    </message>
    <message>
        <source>%1 dealt with these alerts %2 ago. All of them are still resolved, so there is nothing to send.</source>
        <translation>%1 hat sich vor %2 um diese Alarme gekümmert. Alle sind noch resolved, also gibt es nichts zu senden.</translation>
    </message>
    <message>
        <source>%1 notified the receiver about these alerts %2 ago. The next reminder is due in %3.</source>
        <translation>%1 hat den Empfänger vor %2 über diese Alarme benachrichtigt. Die nächste Erinnerung ist in %3 fällig.</translation>
    </message>
    <message>
        <source>A reload or a shutdown stopped the flush.</source>
        <translation>Neuladen oder Stoppen hat den Flush abgebrochen.</translation>
    </message>
    <message>
        <source>The flush reached its time limit before all alerts were checked.</source>
        <translation>Die Zeit des Flushs war um, bevor alle Alarme geprüft waren.</translation>
    </message>
    <message>
        <source>The flush ended before the cluster had settled.</source>
        <translation>Der Flush endete, bevor der Cluster bereit war.</translation>
    </message>
    <message numerus="yes">
        <source>The alert is %1|All %n alerts are %1</source>
        <comment>silenced by …</comment>
        <translation>
            <numerusform>Der Alarm ist %1</numerusform>
            <numerusform>Alle %n Alarme sind %1</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 UTC, in %2</source>
        <translation>%1 UTC, in %2</translation>
    </message>
    <message>
        <source>%1 and %2</source>
        <translation>%1 und %2</translation>
    </message>
    <message>
        <source>%1 and %2 more</source>
        <translation>%1 und %2 weitere</translation>
    </message>
    <message>
        <source>inhibited by the firing alert %1</source>
        <translation>vom feuernden Alarm %1 unterdrückt</translation>
    </message>
    <message>
        <source>inhibited by the firing alerts %1</source>
        <translation>von den feuernden Alarmen %1 unterdrückt</translation>
    </message>
    <message>
        <source>%1 with the same %2</source>
        <comment>labels</comment>
        <translation>%1 (gleiches Label: %2)</translation>
    </message>
    <message>
        <source>It is not inhibited, although %1 is firing. Of all alerts that can inhibit it, the rule remembers only the one with the latest end, and that one is resolved. Inhibition works again when Prometheus sends %1 again.</source>
        <translation>Er ist nicht unterdrückt, obwohl %1 feuert. Von allen Alarmen, die ihn unterdrücken können, merkt sich die Regel nur den mit dem spätesten Ende, und der ist resolved. Sobald Prometheus %1 wieder sendet, wird er wieder unterdrückt.</translation>
    </message>
    <message numerus="yes">
        <source>silenced by %n silence: %1|silenced by %n silences: %1</source>
        <translation>
            <numerusform>durch %n Silence stummgeschaltet: %1</numerusform>
            <numerusform>durch %n Silences stummgeschaltet: %1</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 silenced by %2</source>
        <translation>%1 stummgeschaltet durch %2</translation>
    </message>
    <message>
        <source>The route uses a time interval that does not exist.</source>
        <translation>Die Route verwendet ein Zeitintervall, das es nicht gibt.</translation>
    </message>
    <message>
        <source>The current time is outside the interval %1, so the route is muted until %2.</source>
        <translation>Die aktuelle Zeit liegt außerhalb des Intervalls %1, also ist die Route stumm bis %2.</translation>
    </message>
    <message>
        <source>The current time is outside the interval %1, so the route is muted.</source>
        <translation>Die aktuelle Zeit liegt außerhalb des Intervalls %1, also ist die Route stumm.</translation>
    </message>
    <message>
        <source>The time interval %1 mutes the route until %2.</source>
        <translation>Das Zeitintervall %1 schaltet die Route stumm bis %2.</translation>
    </message>
    <message>
        <source>The time interval %1 mutes the route.</source>
        <translation>Das Zeitintervall %1 schaltet die Route stumm.</translation>
    </message>
    <message numerus="yes">
        <source>The notification failed after %n attempt, and Alertmanager does not retry after this error. The next flush tries again, after group_interval (%1). The error was: %2|The notification failed after %n attempts, and Alertmanager does not retry after this error. The next flush tries again, after group_interval (%1). The error was: %2</source>
        <translation>
            <numerusform>Die Benachrichtigung ist nach %n Versuch gescheitert, und nach diesem Fehler wiederholt Alertmanager sie nicht. Der nächste Flush versucht es wieder, nach group_interval (%1). Der Fehler: %2</numerusform>
            <numerusform>Die Benachrichtigung ist nach %n Versuchen gescheitert, und nach diesem Fehler wiederholt Alertmanager sie nicht. Der nächste Flush versucht es wieder, nach group_interval (%1). Der Fehler: %2</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>A reload or a shutdown stopped the flush after %n attempt. The last error was: %1|A reload or a shutdown stopped the flush after %n attempts. The last error was: %1</source>
        <translation>
            <numerusform>Neuladen oder Stoppen hat den Flush nach %n Versuch abgebrochen. Der letzte Fehler: %1</numerusform>
            <numerusform>Neuladen oder Stoppen hat den Flush nach %n Versuchen abgebrochen. Der letzte Fehler: %1</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The flush reached its time limit after %n attempt. The next flush tries again. The last error was: %1|The flush reached its time limit after %n attempts. The next flush tries again. The last error was: %1</source>
        <translation>
            <numerusform>Die Zeit des Flushs war nach %n Versuch um. Der nächste Flush versucht es wieder. Der letzte Fehler: %1</numerusform>
            <numerusform>Die Zeit des Flushs war nach %n Versuchen um. Der nächste Flush versucht es wieder. Der letzte Fehler: %1</numerusform>
        </translation>
    </message>
    <message>
        <source>All alerts are resolved, and send_resolved is off for this integration.</source>
        <translation>Alle Alarme sind resolved, und send_resolved ist für diese Integration aus.</translation>
    </message>
    <message numerus="yes">
        <source>Sent %n firing alert and %1 resolved: %2|Sent %n firing alerts and %1 resolved: %2</source>
        <translation>
            <numerusform>%n feuernden Alarm und %1 mit resolved gesendet: %2</numerusform>
            <numerusform>%n feuernde Alarme und %1 mit resolved gesendet: %2</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Sent %n firing alert: %2|Sent %n firing alerts: %2</source>
        <translation>
            <numerusform>%n feuernden Alarm gesendet: %2</numerusform>
            <numerusform>%n feuernde Alarme gesendet: %2</numerusform>
        </translation>
    </message>
    <message>
        <source>%1, on attempt %2</source>
        <translation>%1, beim Versuch %2</translation>
    </message>
    <message>
        <source>A reload or a shutdown stopped the flush while this node was waiting at position %1.</source>
        <translation>Neuladen oder Stoppen hat den Flush abgebrochen, während dieser Knoten auf Position %1 wartete.</translation>
    </message>
    <message>
        <source>The flush reached its time limit while this node was still waiting at position %1.</source>
        <translation>Die Zeit des Flushs war um, während dieser Knoten noch auf Position %1 wartete.</translation>
    </message>
    <message>
        <source>At position %1 in the cluster, it waits %2 so that the peers before it can notify first.</source>
        <translation>Auf Position %1 im Cluster wartet er %2, damit die Peers vor ihm zuerst benachrichtigen können.</translation>
    </message>
    <message>
        <source>Use the same file for all Alertmanagers.</source>
        <translation>Verwende für alle Alertmanager dieselbe Datei.</translation>
    </message>
    <message>
        <source>Run this service on each machine, and let each Alertmanager use its own. Or run it away from the monitoring.</source>
        <translation>Betreibe diesen Dienst auf jeder Maschine, und lass jeden Alertmanager seinen eigenen nutzen. Oder betreibe ihn getrennt vom Monitoring.</translation>
    </message>
    <message>
        <source>%1 cannot notify the receiver %2: %3.</source>
        <translation>%1 kann den Empfänger %2 nicht benachrichtigen: %3.</translation>
    </message>
    <message>
        <source>%1 decided: %2</source>
        <translation>%1 hat entschieden: %2</translation>
    </message>
    <message>
        <source>Narrow the inhibition, so that it does not match this alert.</source>
        <translation>Fasse die Inhibition-Regel enger, damit sie diesen Alarm nicht trifft.</translation>
    </message>
    <message>
        <source>%1 has the alert, but routes it to %2 and not to %3.</source>
        <translation>%1 hat den Alarm, leitet ihn aber an %2 und nicht an %3.</translation>
    </message>
    <message>
        <source>%1 fires, but its route leads to the receiver %2, which notifies nobody.</source>
        <translation>%1 feuert, aber die Route führt zum Empfänger %2, der niemanden benachrichtigt.</translation>
    </message>
    <message>
        <source>Route the alert to a receiver that notifies somebody, or give it the labels of such a route.</source>
        <translation>Leite den Alarm an einen Empfänger, der jemanden benachrichtigt, oder gib ihm die Labels einer solchen Route.</translation>
    </message>
    <message>
        <source>%1 waits %2 for the peers before it to notify first.</source>
        <translation>%1 wartet %2, damit die Peers vor ihm zuerst benachrichtigen.</translation>
    </message>
    <message>
        <source>Use a shorter --cluster.peer-timeout. The default is 15s.</source>
        <translation>Verkürze --cluster.peer-timeout. Der Standard ist 15s.</translation>
    </message>
    <message>
        <source>%1 joins a group that has just notified, so it waits for group_interval (%2).</source>
        <translation>%1 kommt in eine Gruppe, die gerade benachrichtigt hat, und wartet deshalb auf group_interval (%2).</translation>
    </message>
    <message>
        <source>%1 notifies after its group_wait of %2. That of %3 is %4.</source>
        <translation>%1 benachrichtigt nach seinem group_wait von %2. Bei %3 sind es %4.</translation>
    </message>
    <message>
        <source>%1 and %2 put the alert into different groups, so each notifies.</source>
        <translation>%1 und %2 legen den Alarm in verschiedene Gruppen, also benachrichtigt jeder.</translation>
    </message>
    <message>
        <source>%1 waits only %2. By then it has not heard that %3 has notified.</source>
        <translation>%1 wartet nur %2. Bis dahin hat er nicht erfahren, dass %3 benachrichtigt hat.</translation>
    </message>
    <message>
        <source>Use a longer --cluster.peer-timeout. The default is 15s.</source>
        <translation>Verlängere --cluster.peer-timeout. Der Standard ist 15s.</translation>
    </message>
    <message>
        <source>%1 gives up on the receiver %2 after %3, and sends the notification again. The receiver gets each attempt.</source>
        <translation>%1 gibt beim Empfänger %2 nach %3 auf und sendet die Benachrichtigung erneut. Der Empfänger bekommt jeden Versuch.</translation>
    </message>
    <message>
        <source>Give the receiver more time with a longer timeout.</source>
        <translation>Gib dem Empfänger mit einem längeren timeout mehr Zeit.</translation>
    </message>
    <message>
        <source>Give the receiver more time with a longer group_interval.</source>
        <translation>Gib dem Empfänger mit einem längeren group_interval mehr Zeit.</translation>
    </message>
    <message>
        <source>%1 and %2 send the alert with different values of %3. For Alertmanager these are two alerts, which begin and end separately.</source>
        <translation>%1 und %2 senden den Alarm mit verschiedenen Werten für %3. Für Alertmanager sind das zwei Alarme, die getrennt beginnen und enden.</translation>
    </message>
    <message>
        <source>Let all replicas send the same labels.</source>
        <translation>Lass alle Replikate dieselben Labels senden.</translation>
    </message>
    <message>
        <source>%1 does not see all the other Alertmanagers, so it misses their notification log and their silences.</source>
        <translation>%1 sieht nicht alle anderen Alertmanager. Deshalb fehlen ihm ihr Benachrichtigungslog und ihre Silences.</translation>
    </message>
    <message>
        <source>%1 sees its peers, but their gossip has not reached it in time.</source>
        <translation>%1 sieht seine Peers, aber ihr Gossip hat ihn nicht rechtzeitig erreicht.</translation>
    </message>
    <message>
        <source>Give each Alertmanager its peers with --cluster.peer, and open the gossip port for TCP and UDP.</source>
        <translation>Nenne jedem Alertmanager seine Peers mit --cluster.peer, und öffne den Gossip-Port für TCP und UDP.</translation>
    </message>
    <message>
        <source>Without a volume, the silences and the notification log of %1 are gone after the restart. No peer still has them.</source>
        <translation>Ohne Volume sind die Silences und das Benachrichtigungslog von %1 nach dem Neustart weg. Kein Peer hat sie noch.</translation>
    </message>
    <message>
        <source>Without a volume, the samples of %1 are gone after the restart, and its alerts start from the beginning.</source>
        <translation>Ohne Volume sind die Messwerte von %1 nach dem Neustart weg, und die Alarme beginnen von vorn.</translation>
    </message>
    <message>
        <source>Keep the data on a volume that outlives the container. In Kubernetes, use volumeClaimTemplates.</source>
        <translation>Lege die Daten auf ein Volume, das den Container überdauert. Verwende in Kubernetes volumeClaimTemplates.</translation>
    </message>
    <message>
        <source>%1 is the only %2, so none is left without it.</source>
        <translation>%1 ist der einzige %2. Ohne ihn bleibt keiner übrig.</translation>
    </message>
    <message>
        <source>Run a second %1 on another machine.</source>
        <translation>Betreibe einen zweiten %1 auf einer anderen Maschine.</translation>
    </message>
    <message>
        <source>%1 fail together, so no %2 is left.</source>
        <translation>%1 fallen zusammen aus, also bleibt kein %2 übrig.</translation>
    </message>
    <message>
        <source>Run them on different machines, and in different zones if you have some.</source>
        <translation>Betreibe sie auf verschiedenen Maschinen, und in verschiedenen Zonen, falls du welche hast.</translation>
    </message>
    <message>
        <source>After its restart, %1 does not fire %2 again in time. No other Prometheus sends the alert meanwhile.</source>
        <translation>Nach seinem Neustart feuert %1 den Alarm %2 nicht rechtzeitig wieder. Kein anderer Prometheus sendet ihn in dieser Zeit.</translation>
    </message>
    <message>
        <source>Keep a second Prometheus running until the restarted one fires its alerts again.</source>
        <translation>Lass einen zweiten Prometheus laufen, bis der neu gestartete seine Alarme wieder feuert.</translation>
    </message>
    <message>
        <source>%1 has the rule %2, but does not scrape %3. Only %4 can fire the alert.</source>
        <translation>%1 hat die Regel %2, scrapt aber %3 nicht. Der Alarm kann nur auf %4 feuern.</translation>
    </message>
    <message>
        <source>Give all replicas the same jobs and targets.</source>
        <translation>Gib allen Replikaten dieselben Jobs und Targets.</translation>
    </message>
    <message>
        <source>%1 does not have the rule %2. Only %3 can fire the alert.</source>
        <translation>%1 hat die Regel %2 nicht. Der Alarm kann nur auf %3 feuern.</translation>
    </message>
    <message>
        <source>Give all replicas the same rules.</source>
        <translation>Gib allen Replikaten dieselben Regeln.</translation>
    </message>
    <message>
        <source>%1 needs at least %2 to fire %3. Its intervals are longer than those of %4.</source>
        <translation>%1 braucht mindestens %2, bis %3 feuert. Seine Intervalle sind länger als die von %4.</translation>
    </message>
    <message>
        <source>Give all replicas the same intervals, and their rules the same “for”.</source>
        <translation>Gib allen Replikaten dieselben Intervalle und ihren Regeln dasselbe „for“.</translation>
    </message>
    <message>
        <source>%1 waits %2 for an answer from %3. Meanwhile it sends no alerts to the other Alertmanagers.</source>
        <translation>%1 wartet %2 auf eine Antwort von %3. So lange sendet er keine Alarme an die anderen Alertmanager.</translation>
    </message>
    <message>
        <source>Keep the timeout below alertmanagers at 10s.</source>
        <translation>Lass timeout unter alertmanagers bei 10s.</translation>
    </message>
    <message>
        <source>%1 sends its alerts to one address for all Alertmanagers. The alert does not reach %2.</source>
        <translation>%1 sendet seine Alarme an eine Adresse für alle Alertmanager. Der Alarm erreicht %2 nicht.</translation>
    </message>
    <message>
        <source>List each Alertmanager in prometheus.yml.</source>
        <translation>Führe jeden Alertmanager in prometheus.yml auf.</translation>
    </message>
    <message>
        <source>%1 cannot deliver alerts to %2: %3.</source>
        <translation>%1 kann keine Alarme an %2 zustellen: %3.</translation>
    </message>
    <message>
        <source>Let each Prometheus reach at least two Alertmanagers.</source>
        <translation>Sorge dafür, dass jeder Prometheus mindestens zwei Alertmanager erreicht.</translation>
    </message>
    <message>
        <source>%1 fires the alert, but sends no alerts to %2.</source>
        <translation>%1 feuert den Alarm, sendet aber keine Alarme an %2.</translation>
    </message>
    <message>
        <source>%1 fires %2, but its alert relabelling drops the alert.</source>
        <translation>%1 feuert %2, aber sein Relabelling verwirft den Alarm.</translation>
    </message>
    <message>
        <source>Let every replica send all its alerts. Alertmanager merges equal ones.</source>
        <translation>Lass jedes Replikat alle seine Alarme senden. Alertmanager führt gleiche zusammen.</translation>
    </message>
    <message>
        <source>no failure</source>
        <translation>kein Ausfall</translation>
    </message>
    <message>
        <source>Tried with this change (%1): it is not enough. %2</source>
        <translation>Mit dieser Änderung ausprobiert (%1): Sie reicht nicht. %2</translation>
    </message>
    <message>
        <source>The drill ended before it had looked for all causes.</source>
        <translation>Der Ausfalltest endete, bevor er alle Ursachen gesucht hatte.</translation>
    </message>
    <message>
        <source>An Alertmanager received the alert, and decided nothing about it.</source>
        <translation>Ein Alertmanager hat den Alarm erhalten und nichts darüber entschieden.</translation>
    </message>
    <message>
        <source>No Prometheus fired the alert.</source>
        <translation>Kein Prometheus hat den Alarm gefeuert.</translation>
    </message>
    <message>
        <source>The alert fired, and no Alertmanager received it.</source>
        <translation>Der Alarm hat gefeuert, und kein Alertmanager hat ihn erhalten.</translation>
    </message>
    <message>
        <source>The cause is not known.</source>
        <translation>Die Ursache ist nicht bekannt.</translation>
    </message>
    <message>
        <source>The heartbeat goes on meanwhile, so it hides the failure.</source>
        <translation>Der Heartbeat läuft dabei weiter und verdeckt so den Ausfall.</translation>
    </message>
    <message>
        <source>No %1 was read. A drill needs both a Prometheus and an Alertmanager.</source>
        <translation>Es wurde kein %1 gelesen. Ein Ausfalltest braucht einen Prometheus und einen Alertmanager.</translation>
    </message>
    <message>
        <source>The configuration of %1 was not read. A drill needs that of each server.</source>
        <translation>Die Konfiguration von %1 wurde nicht gelesen. Ein Ausfalltest braucht die von jedem Server.</translation>
    </message>
    <message>
        <source>The lab has its files and flags from before the first step, with the timing %1.</source>
        <translation>Das Labor hat seine Dateien und Flags von vor dem ersten Schritt, mit dem Timing %1.</translation>
    </message>
    <message>
        <source>“docker compose down”, after which the data of %1 are gone.</source>
        <translation>„docker compose down“, nach dem die Daten von %1 weg sind.</translation>
    </message>
    <message>
        <source>No Prometheus is left, but the heartbeat goes on: an Alertmanager repeats an alert until it expires.</source>
        <translation>Kein Prometheus ist übrig, aber der Heartbeat läuft weiter: Ein Alertmanager wiederholt einen Alarm, bis er abläuft.</translation>
    </message>
    <message>
        <source>An alert expires after four times the interval of its group, or of --rules.alert.resend-delay if that is longer. Keep both at a minute for the heartbeat.</source>
        <translation>Ein Alarm läuft nach dem Vierfachen des Intervalls seiner Gruppe ab, oder von --rules.alert.resend-delay, wenn das länger ist. Halte beide für den Heartbeat bei einer Minute.</translation>
    </message>
    <message>
        <source>No server is left that could report the failure. No regular heartbeat arrived before, so nobody misses one.</source>
        <translation>Kein Server ist übrig, der den Ausfall melden könnte. Vorher kam kein regelmäßiger Heartbeat, also vermisst ihn niemand.</translation>
    </message>
    <message>
        <source>Send an alert that always fires, every minute or so, to an outside service that expects it.</source>
        <translation>Sende einen Alarm, der immer feuert, etwa jede Minute an einen externen Dienst, der ihn erwartet.</translation>
    </message>
    <message>
        <source>No running Prometheus scrapes %1, so no rule can see that it is gone.</source>
        <translation>Kein laufender Prometheus scrapt %1, also kann keine Regel sehen, dass er fehlt.</translation>
    </message>
    <message>
        <source>Let each Prometheus scrape all servers by their own addresses, and alert on up == 0.</source>
        <translation>Lass jeden Prometheus alle Server unter ihren eigenen Adressen scrapen, und alarmiere bei up == 0.</translation>
    </message>
    <message>
        <source>%1 is pending after %2, and then waits for its “for” of %3.</source>
        <translation>%1 ist nach %2 pending und wartet dann sein „for“ von %3 ab.</translation>
    </message>
    <message>
        <source>%1 sees that its requests to %2 fail, but no rule fires for that.</source>
        <translation>%1 sieht, dass seine Anfragen an %2 scheitern, aber dafür feuert keine Regel.</translation>
    </message>
    <message>
        <source>Scrape the servers, and add an alert with the expression %1.</source>
        <translation>Scrape die Server, und füge einen Alarm mit dem Ausdruck %1 hinzu.</translation>
    </message>
    <message>
        <source>Fires here for lack of the real metrics.</source>
        <translation>Feuert hier, weil die echten Metriken fehlen.</translation>
    </message>
    <message>
        <source>Each stand-in for a target has the series whose absence these alerts report, with the value 1: %1.</source>
        <translation>Jeder Stellvertreter eines Targets hat mit dem Wert 1 die Zeitreihen, deren Fehlen diese Alarme melden: %1.</translation>
    </message>
    <message>
        <source>These alerts fire here for lack of the real metrics, so they are silenced: %1. They can still delay other alerts of their group.</source>
        <translation>Diese Alarme feuern hier, weil die echten Metriken fehlen, und haben darum eine Silence: %1. Sie können andere Alarme ihrer Gruppe trotzdem verzögern.</translation>
    </message>
    <message>
        <source>These alerts may fire here before the first scrape, so they are silenced at first: %1.</source>
        <translation>Diese Alarme können hier vor dem ersten Scrape feuern und haben darum anfangs eine Silence: %1.</translation>
    </message>
    <message>
        <source>Without a volume: %1. Here each restart replaces the container, and loses its data.</source>
        <translation>Ohne Volume: %1. Hier ersetzt jeder Neustart den Container, und seine Daten gehen verloren.</translation>
    </message>
    <message>
        <source>These may share a machine, because nothing requires separate ones: %1.</source>
        <translation>Diese können auf derselben Maschine laufen, weil nichts getrennte Maschinen verlangt: %1.</translation>
    </message>
    <message>
        <source>A scheduler chooses the machines. HA Lab assumes %1, and lets servers share them where your files allow it.</source>
        <translation>Ein Scheduler wählt die Maschinen. HA Lab nimmt %1 an und legt Server zusammen, wo deine Dateien es erlauben.</translation>
    </message>
    <message>
        <source>Your files spread servers over zones, but name none. HA Lab assumes %1.</source>
        <translation>Deine Dateien verteilen Server auf Zonen, nennen aber keine. HA Lab nimmt %1 an.</translation>
    </message>
    <message>
        <source>It is not known whether these are different machines: %1. Here they are.</source>
        <translation>Es ist nicht bekannt, ob dies verschiedene Maschinen sind: %1. Hier sind sie es.</translation>
    </message>
    <message>
        <source>The machine is not known of %1. Here no other node fails with it.</source>
        <translation>Die Maschine von %1 ist nicht bekannt. Hier fällt kein anderer Knoten mit ihr aus.</translation>
    </message>
    <message>
        <source>It is not known whether the data of %1 outlast a restart. Here they do.</source>
        <translation>Es ist nicht bekannt, ob die Daten von %1 einen Neustart überstehen. Hier bleiben sie erhalten.</translation>
    </message>
    <message>
        <source>%1: The lab does not show this fault: %2</source>
        <translation>%1: Das Lab zeigt diesen Fehler nicht: %2</translation>
    </message>
    <message>
        <source>%1: HA Lab cannot tell which Alertmanagers this entry finds. Here it sends no alerts.</source>
        <translation>%1: HA Lab kann nicht sagen, welche Alertmanager dieser Eintrag findet. Hier sendet er keine Alarme.</translation>
    </message>
    <message>
        <source>%1: HA Lab cannot tell exactly where this entry sends which alerts. Here they go to: %2.</source>
        <translation>%1: HA Lab kann nicht genau sagen, wohin dieser Eintrag welche Alarme sendet. Hier gehen sie an: %2.</translation>
    </message>
    <message>
        <source>Kubernetes removes a deleted pod from the targets. A stopped node stays a target here, with up equal to 0.</source>
        <translation>Kubernetes entfernt einen gelöschten Pod aus den Targets. Ein gestoppter Knoten bleibt hier ein Target, mit up gleich 0.</translation>
    </message>
    <message>
        <source>These jobs and monitors find their targets in Kubernetes, so they are left out: %1.</source>
        <translation>Diese Jobs und Monitore finden ihre Targets in Kubernetes und fallen darum weg: %1.</translation>
    </message>
    <message>
        <source>The rules cannot be loaded as they are written. Here the alerts have no annotations, and recording rules and rules with placeholders are left out.</source>
        <translation>Die Regeln lassen sich so nicht laden. Hier haben die Alarme keine Annotationen, und Recording Rules und Regeln mit Platzhaltern fallen weg.</translation>
    </message>
    <message>
        <source>Remote write and the Thanos sidecar are left out.</source>
        <translation>Remote Write und der Thanos-Sidecar fallen weg.</translation>
    </message>
    <message>
        <source>%1 has no effect here, because the lab&apos;s program does not support it.</source>
        <translation>%1 hat hier keine Wirkung, weil das Programm des Labs es nicht unterstützt.</translation>
    </message>
    <message>
        <source>%1 runs as %2 here, because %3 refuses its files: %4</source>
        <translation>%1 läuft hier als %2, weil %3 seine Dateien ablehnt: %4</translation>
    </message>
    <message>
        <source>The release of %1 is not known. Here it runs as %2.</source>
        <translation>Die Version von %1 ist nicht bekannt. Hier läuft er als %2.</translation>
    </message>
    <message>
        <source>You run %1 %2. Here it runs as %3.</source>
        <translation>Du betreibst %1 %2. Hier läuft er als %3.</translation>
    </message>
    <message>
        <source>The image %1 does not run here. The lab&apos;s own %2 takes its place.</source>
        <translation>Das Image %1 läuft hier nicht. Der eigene %2 des Labs tritt an seine Stelle.</translation>
    </message>
    <message>
        <source>The nodes use no TLS and no passwords, so --web.config.file has no effect.</source>
        <translation>Die Knoten verwenden weder TLS noch Passwörter, darum hat --web.config.file keine Wirkung.</translation>
    </message>
    <message>
        <source>The flag --%1 is left out, because the lab&apos;s %2 does not accept it.</source>
        <translation>Das Flag --%1 fällt weg, weil der %2 des Labs es nicht annimmt.</translation>
    </message>
    <message>
        <source>The variable %1 in the address of a receiver has no value here. It leads to a stand-in.</source>
        <translation>Die Variable %1 in der Adresse eines Empfängers hat hier keinen Wert. Sie führt zu einem Stellvertreter.</translation>
    </message>
    <message>
        <source>This file is a template. Check the file that is made of it.</source>
        <translation>Diese Datei ist eine Vorlage. Prüf die Datei, die daraus entsteht.</translation>
    </message>
    <message numerus="yes">
        <source>%n target|%n targets</source>
        <translation>
            <numerusform>%n Target</numerusform>
            <numerusform>%n Targets</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 stands in for %2. It accepts everything, and nothing leaves this machine.</source>
        <translation>%1 vertritt %2. Er nimmt alles an, und nichts verlässt diesen Rechner.</translation>
    </message>
    <message>
        <source>Stand-ins have no certificates, so nodes connect to them without TLS.</source>
        <translation>Stellvertreter haben keine Zertifikate, darum verbinden sich Knoten ohne TLS mit ihnen.</translation>
    </message>
    <message>
        <source>%1 of the job %2</source>
        <translation>%1 des Jobs %2</translation>
    </message>
    <message>
        <source>%1 of other jobs</source>
        <translation>%1 anderer Jobs</translation>
    </message>
    <message>
        <source>It is not known which server “%1” is. Here it leads to %2.</source>
        <translation>Es ist nicht bekannt, welcher Server „%1“ ist. Hier führt die Adresse zu %2.</translation>
    </message>
    <message>
        <source>%1 stands in for the load balancer at %2.</source>
        <translation>%1 vertritt den Load Balancer unter %2.</translation>
    </message>
    <message>
        <source>%1: Prometheus finds Alertmanagers by %2, which finds nobody here. To send alerts, list the Alertmanagers there.</source>
        <translation>%1: Prometheus findet Alertmanager über %2, und das findet hier niemanden. Um Alarme zu senden, liste die Alertmanager dort auf.</translation>
    </message>
    <message>
        <source>The job %1 has %2 targets. Only the first %3 answer here.</source>
        <translation>Der Job %1 hat %2 Targets. Hier antworten nur die ersten %3.</translation>
    </message>
    <message>
        <source>Service discovery finds nothing here, so these jobs miss their targets: %1.</source>
        <translation>Die Service Discovery findet hier nichts, darum fehlen diesen Jobs ihre Targets: %1.</translation>
    </message>
    <message>
        <source>%1 stores no samples here, so they wait in the queue of Prometheus.</source>
        <translation>%1 speichert hier keine Samples, darum warten sie in der Warteschlange von Prometheus.</translation>
    </message>
    <message>
        <source>The peers of the Alertmanagers are not known. Here they form one cluster.</source>
        <translation>Die Peers der Alertmanager sind nicht bekannt. Hier bilden sie einen Cluster.</translation>
    </message>
    <message>
        <source>The peer %1 is left out, because it is not in your files.</source>
        <translation>Der Peer %1 fällt weg, weil er nicht in deinen Dateien steht.</translation>
    </message>
    <message>
        <source>Nobody answers at the peer %1 in your deployment, so it is left out.</source>
        <translation>Unter dem Peer %1 antwortet in deinem Deployment niemand, darum fällt er weg.</translation>
    </message>
    <message>
        <source>%1: Peers cannot reach the gossip port of %2, so their links to it are cut here.</source>
        <translation>%1: Peers erreichen den Gossip-Port von %2 nicht, darum sind ihre Verbindungen dorthin hier getrennt.</translation>
    </message>
    <message>
        <source>%1: The gossip port of %2 is closed for UDP, so links to it lose all UDP packets here.</source>
        <translation>%1: Der Gossip-Port von %2 ist für UDP geschlossen, darum verlieren Verbindungen dorthin hier alle UDP-Pakete.</translation>
    </message>
    <message>
        <source>%1: Nobody answers at %2 in your deployment, and nobody does here.</source>
        <translation>%1: Unter %2 antwortet in deinem Deployment niemand, und hier auch nicht.</translation>
    </message>
    <message>
        <source>%1: Nobody answers at %2 in your deployment, but a node does here.</source>
        <translation>%1: Unter %2 antwortet in deinem Deployment niemand, hier aber ein Knoten.</translation>
    </message>
    <message>
        <source>“%1” is not an address, so nobody answers there.</source>
        <translation>„%1“ ist keine Adresse, darum antwortet dort niemand.</translation>
    </message>
    <message>
        <source>%1 Alertmanagers use %2, because your files do not say how many you have.</source>
        <translation>%1 Alertmanager verwenden %2, weil deine Dateien nicht sagen, wie viele du hast.</translation>
    </message>
    <message>
        <source>%1 servers use %2, because your files name that many.</source>
        <translation>%1 Server verwenden %2, weil deine Dateien so viele nennen.</translation>
    </message>
    <message>
        <source>%1 does not see all the others.</source>
        <translation>%1 sieht nicht alle anderen.</translation>
    </message>
    <message>
        <source>These targets are down: %1.</source>
        <translation>Diese Targets sind down: %1.</translation>
    </message>
    <message>
        <source>%1 does not scrape %2.</source>
        <translation>%1 scrapt %2 nicht.</translation>
    </message>
    <message>
        <source>%1 goes to the receiver %2.</source>
        <translation>%1 geht an den Empfänger %2.</translation>
    </message>
    <message>
        <source>No notification for %1 comes within %2.</source>
        <translation>Innerhalb von %2 kommt keine Benachrichtigung für %1.</translation>
    </message>
    <message>
        <source>No notification came before.</source>
        <translation>Vorher kam keine Benachrichtigung.</translation>
    </message>
    <message>
        <source>Look at send_resolved of the receiver %1.</source>
        <translation>Sieh dir send_resolved des Empfängers %1 an.</translation>
    </message>
    <message>
        <source>It goes to the receiver %1, with pauses of up to %2.</source>
        <translation>Er geht an den Empfänger %1, mit Pausen von bis zu %2.</translation>
    </message>
    <message>
        <source>It goes to the receiver %1. The next one does not come within %2.</source>
        <translation>Er geht an den Empfänger %1. Der nächste kommt nicht innerhalb von %2.</translation>
    </message>
    <message>
        <source>These files do not contain all the servers that it needs.</source>
        <translation>Diese Dateien enthalten nicht alle Server, die dafür nötig sind.</translation>
    </message>
    <message>
        <source>A server does not start.</source>
        <translation>Ein Server startet nicht.</translation>
    </message>
    <message>
        <source>The trial was ended.</source>
        <translation>Der Probelauf wurde beendet.</translation>
    </message>
    <message>
        <source>The servers of HA Lab refuse a file: %1</source>
        <translation>Die Server von HA Lab lehnen eine Datei ab: %1</translation>
    </message>
    <message>
        <source>HA Lab finds %1 of the %2 servers when it reads these files back.</source>
        <translation>HA Lab findet %1 der %2 Server, wenn es diese Dateien wieder einliest.</translation>
    </message>
    <message>
        <source>The repair does not fit %1.</source>
        <translation>Die Reparatur passt nicht zu %1.</translation>
    </message>
    <message>
        <source>This is no zip, or it is damaged or incomplete.</source>
        <translation>Das ist keine Zip-Datei, oder sie ist beschädigt oder unvollständig.</translation>
    </message>
    <message>
        <source>Unpack it yourself, and open the folder.</source>
        <translation>Entpacke sie selbst und öffne den Ordner.</translation>
    </message>
    <message>
        <source>A name in this zip leads out of its folder, or has control characters.</source>
        <translation>Ein Name in dieser Zip-Datei führt aus ihrem Ordner hinaus oder enthält Steuerzeichen.</translation>
    </message>
    <message>
        <source>This zip has more than %1 files.</source>
        <translation>Diese Zip-Datei enthält mehr als %1 Dateien.</translation>
    </message>
    <message>
        <source>This zip is encrypted.</source>
        <translation>Diese Zip-Datei ist verschlüsselt.</translation>
    </message>
    <message>
        <source>This zip is not compressed with deflate.</source>
        <translation>Diese Zip-Datei ist nicht mit Deflate komprimiert.</translation>
    </message>
    <message>
        <source>The files in this zip are larger than %1 MiB.</source>
        <translation>Der Inhalt dieser Zip-Datei ist größer als %1 MiB.</translation>
    </message>
    <message>
        <source>This zip has %1 twice.</source>
        <translation>Diese Zip-Datei enthält %1 zweimal.</translation>
    </message>
    <message>
        <source>%2 does not fire if a target of the job %1 disappears from service discovery.</source>
        <translation>%2 feuert nicht, wenn ein Target des Jobs %1 aus der Service Discovery verschwindet.</translation>
    </message>
    <message>
        <source>One missed scrape can make %1 fire. Its `for` is %2, and the scrape interval is %3.</source>
        <translation>Ein verpasster Scrape genügt, damit %1 feuert. Sein `for` ist %2, und das Scrape-Intervall ist %3.</translation>
    </message>
    <message>
        <source>A single sample can make %1 fire. Its `for` is %2, and the scrape interval is %3.</source>
        <translation>Ein einziger Messwert genügt, damit %1 feuert. Sein `for` ist %2, und das Scrape-Intervall ist %3.</translation>
    </message>
    <message>
        <source>The job %1 is scraped every %2. One missed scrape leaves a gap, because queries only look back %3.</source>
        <translation>Der Job %1 wird alle %2 gescrapt. Ein verpasster Scrape hinterlässt eine Lücke, denn Abfragen schauen nur %3 zurück.</translation>
    </message>
    <message>
        <source>The rule file %1 does not exist, so its alerts never fire.</source>
        <translation>Die Regeldatei %1 gibt es nicht, also feuern ihre Alarme nie.</translation>
    </message>
    <message>
        <source>No rule file matches %1, so Prometheus loads no alerts from there.</source>
        <translation>Keine Regeldatei passt zu %1, also lädt Prometheus von dort keine Alarme.</translation>
    </message>
    <message>
        <source>The label %1 of %2 contains the alert&apos;s value. Each new value is a new alert, and replicas send different ones.</source>
        <translation>Das Label %1 von %2 enthält den Wert des Alarms. Jeder neue Wert ist ein neuer Alarm, und Replikate senden verschiedene.</translation>
    </message>
    <message>
        <source>List the expected targets in static_configs, or add an alert for missing ones: count(up{job=&quot;…&quot;}) &lt; 2 or absent(up{job=&quot;…&quot;}).</source>
        <translation>Trag die erwarteten Targets in static_configs ein, oder leg einen Alarm für fehlende an: count(up{job=&quot;…&quot;}) &lt; 2 or absent(up{job=&quot;…&quot;}).</translation>
    </message>
    <message>
        <source>Set `for` to at least two scrape intervals. If an alert keeps coming and going, add keep_firing_for.</source>
        <translation>Setz `for` auf mindestens zwei Scrape-Intervalle. Kommt und geht ein Alarm ständig, hilft keep_firing_for.</translation>
    </message>
    <message>
        <source>Move the value to an annotation.</source>
        <translation>Verschieb den Wert in eine Annotation.</translation>
    </message>
    <message>
        <source>Write the path relative to prometheus.yml, and check that the file is mounted.</source>
        <translation>Schreib den Pfad relativ zu prometheus.yml, und prüfe, ob die Datei eingebunden ist.</translation>
    </message>
    <message>
        <source>The image has no fixed release. HA Lab takes it for the newest one.</source>
        <translation>Das Image hat keine feste Version. HA Lab nimmt die neueste an.</translation>
    </message>
    <message>
        <source>The release is not known.</source>
        <translation>Die Version ist nicht bekannt.</translation>
    </message>
    <message>
        <source>HA Lab does not know %1.</source>
        <translation>HA Lab kennt %1 nicht.</translation>
    </message>
    <message>
        <source>HA Lab reads the files of %1 as release %2 does.</source>
        <translation>HA Lab liest die Dateien von %1 wie Version %2.</translation>
    </message>
    <message>
        <source>It is not known where the data is kept.</source>
        <translation>Es ist nicht bekannt, wo die Daten liegen.</translation>
    </message>
    <message>
        <source>It is not known whether the pods are kept apart and protected from eviction.</source>
        <translation>Es ist nicht bekannt, ob die Pods getrennt laufen und vor Verdrängung geschützt sind.</translation>
    </message>
    <message>
        <source>No other server was taken for its replica, so it was compared with none.</source>
        <translation>Kein anderer Server gilt als sein Replikat, also wurde er mit keinem verglichen.</translation>
    </message>
    <message>
        <source>It is not known which server answers at %1.</source>
        <translation>Es ist nicht bekannt, welcher Server unter %1 antwortet.</translation>
    </message>
    <message>
        <source>A rule in alert_relabel_configs is not understood.</source>
        <translation>Eine Regel in alert_relabel_configs wurde nicht verstanden.</translation>
    </message>
    <message>
        <source>The value of an external label is not known.</source>
        <translation>Der Wert eines externen Labels ist nicht bekannt.</translation>
    </message>
    <message>
        <source>Service discovery or relabelling decides which Alertmanagers get the alerts.</source>
        <translation>Service Discovery oder Relabeling entscheidet, welche Alertmanager die Alarme bekommen.</translation>
    </message>
    <message>
        <source>Service discovery decides which targets are scraped.</source>
        <translation>Service Discovery entscheidet, welche Targets gescrapt werden.</translation>
    </message>
    <message>
        <source>The expression of %1 is not understood.</source>
        <translation>Der Ausdruck von %1 wurde nicht verstanden.</translation>
    </message>
    <message>
        <source>The matchers of a route are not understood.</source>
        <translation>Die Matcher einer Route wurden nicht verstanden.</translation>
    </message>
    <message>
        <source>%1 were checked as replicas of each other.</source>
        <translation>%1 wurden als Replikate voneinander geprüft.</translation>
    </message>
    <message>
        <source>%1 were checked as one cluster.</source>
        <translation>%1 wurden als ein Cluster geprüft.</translation>
    </message>
    <message>
        <source>Rules that could not be applied in full: %1.</source>
        <translation>Regeln, die sich nicht ganz anwenden ließen: %1.</translation>
    </message>
    <message>
        <source>Opsgenie is switched off on 5 April 2027. From then on, notifications of the receiver %1 fail.</source>
        <translation>Opsgenie wird am 5. April 2027 abgeschaltet. Ab dann schlagen Benachrichtigungen des Empfängers %1 fehl.</translation>
    </message>
    <message>
        <source>Microsoft has switched off the webhooks that msteams_configs uses. Notifications of the receiver %1 fail.</source>
        <translation>Microsoft hat die Webhooks abgeschaltet, die msteams_configs benutzt. Benachrichtigungen des Empfängers %1 schlagen fehl.</translation>
    </message>
    <message>
        <source>In Jira Service Management, create a Prometheus integration. Then set its key as api_key, and api_url: https://api.atlassian.com/jsm/ops/integration/</source>
        <translation>Lege in Jira Service Management eine Prometheus-Integration an. Trage dann ihren Schlüssel als api_key ein, und api_url: https://api.atlassian.com/jsm/ops/integration/</translation>
    </message>
    <message>
        <source>In Teams, create a workflow that posts webhook requests to a channel. Then use its address in msteamsv2_configs, which Alertmanager has since 0.28.</source>
        <translation>Lege in Teams einen Workflow an, der Webhook-Anfragen in einem Kanal veröffentlicht. Trage dann seine Adresse in msteamsv2_configs ein. Alertmanager kennt das seit 0.28.</translation>
    </message>
    <message>
        <source>Peers on other machines cannot reach %1, because its gossip port %2 is not published. Each side sends every notification.</source>
        <translation>Peers auf anderen Maschinen erreichen %1 nicht, weil sein Gossip-Port %2 nicht veröffentlicht ist. Jede Seite verschickt jede Benachrichtigung.</translation>
    </message>
    <message>
        <source>Publish the port for TCP and UDP: %1:%2 and %3:%4/udp.</source>
        <translation>Veröffentliche den Port für TCP und UDP: %1:%2 und %3:%4/udp.</translation>
    </message>
    <message>
        <source>%1 and %2 are not connected, so each of them sends every notification.</source>
        <translation>%1 und %2 sind nicht verbunden, also verschickt jeder von ihnen jede Benachrichtigung.</translation>
    </message>
    <message>
        <source>Give every Alertmanager the same list of peers, with one --cluster.peer=NAME:%1 for each of them.</source>
        <translation>Gib jedem Alertmanager dieselbe Liste von Peers, mit einem --cluster.peer=NAME:%1 für jeden.</translation>
    </message>
    <message>
        <source>%1 This NetworkPolicy does not let them reach each other on port %2.</source>
        <translation>%1 Diese NetworkPolicy lässt sie einander auf Port %2 nicht erreichen.</translation>
    </message>
    <message>
        <source>In the policy, allow port %1 for TCP and UDP between the Alertmanager pods.</source>
        <translation>Erlaube in der Policy Port %1 für TCP und UDP zwischen den Alertmanager-Pods.</translation>
    </message>
    <message>
        <source>%1 %3 finds no peer at %2.</source>
        <translation>%1 %3 findet unter %2 keinen Peer.</translation>
    </message>
    <message>
        <source>%2 cannot find its peer %1, because these files contain no such server.</source>
        <translation>%2 findet seinen Peer %1 nicht, denn in diesen Dateien gibt es keinen solchen Server.</translation>
    </message>
    <message>
        <source>The gossip port of %1 is open for %2 only. The cluster may look healthy, but notifications arrive twice.</source>
        <translation>Der Gossip-Port von %1 ist nur für %2 offen. Der Cluster sieht vielleicht gesund aus, aber Benachrichtigungen kommen doppelt.</translation>
    </message>
    <message>
        <source>Open port %1 for both TCP and UDP. With --cluster.tls-config, TCP is enough.</source>
        <translation>Öffne Port %1 für TCP und UDP. Mit --cluster.tls-config genügt TCP.</translation>
    </message>
    <message>
        <source>Gossip is switched off on %1, so notifications arrive twice.</source>
        <translation>Auf %1 ist Gossip abgeschaltet, also kommen Benachrichtigungen doppelt.</translation>
    </message>
    <message>
        <source>Only the last %1 takes effect, because a YAML map can contain each key only once.</source>
        <translation>Nur das letzte %1 wirkt, denn eine YAML-Map kann jeden Schlüssel nur einmal enthalten.</translation>
    </message>
    <message>
        <source>Give every Alertmanager the same list of peers, with one --cluster.peer=NAME:9094 for each of them.</source>
        <translation>Gib jedem Alertmanager dieselbe Liste von Peers, mit einem --cluster.peer=NAME:9094 für jeden.</translation>
    </message>
    <message>
        <source>Open port 9094 for both TCP and UDP. With --cluster.tls-config, TCP is enough.</source>
        <translation>Öffne Port 9094 für TCP und UDP. Mit --cluster.tls-config genügt TCP.</translation>
    </message>
    <message>
        <source>Remove the empty --cluster.listen-address.</source>
        <translation>Entferne das leere --cluster.listen-address.</translation>
    </message>
    <message>
        <source>Use the chart&apos;s own setting for replicas or peers, or a setting that takes a list.</source>
        <translation>Nimm die eigene Einstellung des Charts für Replikate oder Peers, oder eine, die eine Liste annimmt.</translation>
    </message>
    <message>
        <source>Add the name to /etc/hosts, or use the IP address. In Kubernetes, use a headless Service with publishNotReadyAddresses.</source>
        <translation>Trag den Namen in /etc/hosts ein, oder nimm die IP-Adresse. In Kubernetes nimm einen Headless Service mit publishNotReadyAddresses.</translation>
    </message>
    <message>
        <source>There is no heartbeat alert. If the whole monitoring fails, nobody is notified.</source>
        <translation>Es gibt keinen Heartbeat-Alarm. Fällt das ganze Monitoring aus, wird niemand benachrichtigt.</translation>
    </message>
    <message>
        <source>The heartbeat alert %1 goes to the receiver %2, which notifies nobody.</source>
        <translation>Der Heartbeat-Alarm %1 geht an den Empfänger %2, der niemanden benachrichtigt.</translation>
    </message>
    <message>
        <source>The heartbeat alert %1 is only sent every %2. A failure would be noticed just as late.</source>
        <translation>Der Heartbeat-Alarm %1 wird nur alle %2 verschickt. Ein Ausfall würde genauso spät bemerkt.</translation>
    </message>
    <message>
        <source>Add an alert called Watchdog with expr: vector(1). Send it to an external service that warns you when the notifications stop.</source>
        <translation>Leg einen Alarm namens Watchdog mit expr: vector(1) an. Schick ihn an einen externen Dienst, der dich warnt, wenn die Benachrichtigungen ausbleiben.</translation>
    </message>
    <message>
        <source>Give the heartbeat alert its own route to a heartbeat service, with repeat_interval: 5m.</source>
        <translation>Gib dem Heartbeat-Alarm eine eigene Route zu einem Heartbeat-Dienst, mit repeat_interval: 5m.</translation>
    </message>
    <message>
        <source>In a Swarm, let a shell find the address: set entrypoint: [/bin/sh, -c], and add --cluster.advertise-address=$$(hostname -i):%1 to the command.</source>
        <translation>Lass in einem Swarm eine Shell die Adresse finden: Setz entrypoint: [/bin/sh, -c], und ergänze im Befehl --cluster.advertise-address=$$(hostname -i):%1.</translation>
    </message>
    <message>
        <source>Add --cluster.advertise-address=ADDRESS:%1, with an address that the peers can reach. In Kubernetes, use $(POD_IP).</source>
        <translation>Ergänze --cluster.advertise-address=ADRESSE:%1, mit einer Adresse, die die Peers erreichen. In Kubernetes nimm $(POD_IP).</translation>
    </message>
    <message>
        <source>%1 does not advertise an address that its peers can use, so they lose contact with it.</source>
        <translation>%1 nennt seinen Peers keine Adresse, unter der sie ihn erreichen, also verlieren sie ihn.</translation>
    </message>
    <message>
        <source>%1 is a host name, but Alertmanager needs an IP address here. It will not start.</source>
        <translation>%1 ist ein Hostname, aber Alertmanager braucht hier eine IP-Adresse. Er wird nicht starten.</translation>
    </message>
    <message>
        <source>This is not the address of a machine.</source>
        <translation>Das ist nicht die Adresse eines Rechners.</translation>
    </message>
    <message>
        <source>Each machine finds only itself there.</source>
        <translation>Dort findet jeder Rechner nur sich selbst.</translation>
    </message>
    <message>
        <source>This is its web port. It gossips on port %1.</source>
        <translation>Das ist sein Web-Port. Gossip läuft über Port %1.</translation>
    </message>
    <message>
        <source>It gossips on port %1.</source>
        <translation>Gossip läuft über Port %1.</translation>
    </message>
    <message>
        <source>%1 advertises %2, which only peers on the same computer can reach.</source>
        <translation>%1 gibt %2 bekannt. Das erreichen nur Peers auf demselben Computer.</translation>
    </message>
    <message>
        <source>%1 advertises %2 to its peers, but they cannot reach it there. %3</source>
        <translation>%1 nennt seinen Peers %2, aber dort erreichen sie ihn nicht. %3</translation>
    </message>
    <message>
        <source>This cluster tries to reconnect to lost pods for six hours, and another pod may get their IP address.</source>
        <translation>Dieser Cluster sucht verlorene Pods sechs Stunden lang, und ein anderer Pod kann deren IP-Adresse bekommen.</translation>
    </message>
    <message>
        <source>This cluster has no label that keeps others out.</source>
        <translation>Dieser Cluster hat kein Label, das andere fernhält.</translation>
    </message>
    <message>
        <source>Another team&apos;s Alertmanager may join this cluster by accident. %1</source>
        <translation>Der Alertmanager eines anderen Teams kann versehentlich diesem Cluster beitreten. %1</translation>
    </message>
    <message>
        <source>Add --cluster.reconnect-timeout=5m.</source>
        <translation>Ergänze --cluster.reconnect-timeout=5m.</translation>
    </message>
    <message>
        <source>%1 and %2 have different cluster labels, so they ignore each other and notifications arrive twice.</source>
        <translation>%1 und %2 haben verschiedene Cluster-Labels, also ignorieren sie einander, und Benachrichtigungen kommen doppelt.</translation>
    </message>
    <message>
        <source>%1 and %2 have the same peer name %3, so they do not connect and notifications arrive twice.</source>
        <translation>%1 und %2 haben denselben Peer-Namen %3, also verbinden sie sich nicht, und Benachrichtigungen kommen doppelt.</translation>
    </message>
    <message>
        <source>Add --cluster.advertise-address=ADDRESS:9094, with an address that the peers can reach. In Kubernetes, use $(POD_IP).</source>
        <translation>Ergänze --cluster.advertise-address=ADRESSE:9094, mit einer Adresse, die die Peers erreichen. In Kubernetes nimm $(POD_IP).</translation>
    </message>
    <message>
        <source>Use the IP address.</source>
        <translation>Nimm die IP-Adresse.</translation>
    </message>
    <message>
        <source>Advertise the IP address of the machine or pod, and the port of --cluster.listen-address. The default is 9094.</source>
        <translation>Nenn die IP-Adresse des Rechners oder Pods und den Port von --cluster.listen-address. Der Standard ist 9094.</translation>
    </message>
    <message>
        <source>Add --cluster.label=NAMESPACE/NAME and --cluster.reconnect-timeout=5m.</source>
        <translation>Ergänze --cluster.label=NAMESPACE/NAME und --cluster.reconnect-timeout=5m.</translation>
    </message>
    <message>
        <source>Give all Alertmanagers of the cluster the same --cluster.label, and change it on all of them at once.</source>
        <translation>Gib allen Alertmanagern des Clusters dasselbe --cluster.label, und ändere es bei allen gleichzeitig.</translation>
    </message>
    <message>
        <source>Use the name of the pod or machine, or remove --cluster.peer-name.</source>
        <translation>Nimm den Namen des Pods oder der Maschine, oder entferne --cluster.peer-name.</translation>
    </message>
    <message>
        <source>This is not certain: %1</source>
        <translation>Das ist nicht sicher: %1</translation>
    </message>
    <message>
        <source>%1 is %2 on %3 but %4 on %5. The time of a notification depends on which of them sends it.</source>
        <translation>%1 ist %2 auf %3, aber %4 auf %5. Wann eine Benachrichtigung kommt, hängt davon ab, welcher von beiden sie verschickt.</translation>
    </message>
    <message>
        <source>%1 and %2 have different routes or receivers, so both send the same notifications.</source>
        <translation>%1 und %2 haben verschiedene Routen oder Empfänger, also verschicken beide dieselben Benachrichtigungen.</translation>
    </message>
    <message>
        <source>The repeat_interval is %1, but the notification repeats after %2. Alertmanager only remembers it that long.</source>
        <translation>Das repeat_interval ist %1, aber die Benachrichtigung wiederholt sich nach %2. So lange merkt Alertmanager sie sich.</translation>
    </message>
    <message>
        <source>A receiver that takes longer than %1 to answer gets the notification twice.</source>
        <translation>Ein Empfänger, der länger als %1 für seine Antwort braucht, bekommt die Benachrichtigung doppelt.</translation>
    </message>
    <message>
        <source>Use the same file for all Alertmanagers, and reload all of them after a change. This query detects differences: count(count_values(&quot;h&quot;, alertmanager_config_hash)) &gt; 1.</source>
        <translation>Nimm für alle Alertmanager dieselbe Datei, und lade nach einer Änderung alle neu. Diese Abfrage findet Unterschiede: count(count_values(&quot;h&quot;, alertmanager_config_hash)) &gt; 1.</translation>
    </message>
    <message>
        <source>Use a shorter repeat_interval or a longer --data.retention.</source>
        <translation>Nimm ein kürzeres repeat_interval oder eine längere --data.retention.</translation>
    </message>
    <message>
        <source>Keep --cluster.peer-timeout at 15s, or increase it for slow receivers. Receivers should accept duplicates: if one fails for longer, every Alertmanager notifies it.</source>
        <translation>Lass --cluster.peer-timeout bei 15s, oder erhöhe es für langsame Empfänger. Empfänger sollten Doppeltes vertragen: Fällt einer länger aus, benachrichtigt ihn jeder Alertmanager.</translation>
    </message>
    <message>
        <source>The alert %1 exists on %2 but not on %4. If %3 fails, the alert cannot fire.</source>
        <translation>Den Alarm %1 gibt es auf %2, aber nicht auf %4. Fällt %3 aus, kann er nicht feuern.</translation>
    </message>
    <message>
        <source>The alert %1 is different on %2 and %3. It may fire on only one of them.</source>
        <translation>Der Alarm %1 ist auf %2 und %3 verschieden. Vielleicht feuert er nur auf einem von beiden.</translation>
    </message>
    <message>
        <source>%1 have different scrape or evaluation intervals. Alerts may fire at different times.</source>
        <translation>%1 haben verschiedene Scrape- oder Auswertungsintervalle. Alarme feuern vielleicht zu verschiedenen Zeiten.</translation>
    </message>
    <message>
        <source>%1 have different recording rules. Alerts that use them may fire on only one server.</source>
        <translation>%1 haben verschiedene Recording Rules. Alarme, die darauf aufbauen, feuern vielleicht nur auf einem Server.</translation>
    </message>
    <message>
        <source>%1 differ in the scrape job %2. Some alerts may fire on only one server.</source>
        <translation>%1 unterscheiden sich im Scrape-Job %2. Manche Alarme feuern vielleicht nur auf einem Server.</translation>
    </message>
    <message>
        <source>%1 drops the alert %2 by alert_relabel_configs. If %3 fails, nobody is notified of it.</source>
        <translation>%1 verwirft den Alarm %2 durch alert_relabel_configs. Fällt %3 aus, wird niemand darüber benachrichtigt.</translation>
    </message>
    <message>
        <source>No other server scrapes %1, so nobody would notice a failure there.</source>
        <translation>Kein anderer Server scrapt %1, also würde dort niemand einen Ausfall bemerken.</translation>
    </message>
    <message>
        <source>If %1 stops, no alert fires.</source>
        <translation>Fällt %1 aus, feuert kein Alarm.</translation>
    </message>
    <message>
        <source>If one of %1 stops, no alert fires.</source>
        <translation>Fällt einer von %1 aus, feuert kein Alarm.</translation>
    </message>
    <message>
        <source>Use the same configuration and rule files on all of them.</source>
        <translation>Nimm auf allen dieselben Konfigurations- und Regeldateien.</translation>
    </message>
    <message>
        <source>Add all servers as targets to every Prometheus, with an alert on up == 0.</source>
        <translation>Trag alle Server als Targets bei jedem Prometheus ein, mit einem Alarm auf up == 0.</translation>
    </message>
    <message>
        <source>Add an alert on up == 0 for the job that scrapes these servers.</source>
        <translation>Leg einen Alarm auf up == 0 für den Job an, der diese Server scrapt.</translation>
    </message>
    <message>
        <source>both %1</source>
        <translation>beide %1</translation>
    </message>
    <message>
        <source>all %1</source>
        <translation>alle %1</translation>
    </message>
    <message>
        <source>%1 run on the machine “%2”. If it fails, you lose all of them at once.</source>
        <translation>%1 laufen auf der Maschine „%2“. Fällt sie aus, verlierst du alle auf einmal.</translation>
    </message>
    <message>
        <source>%1 run on this machine. If it fails, you lose all of them at once.</source>
        <translation>%1 laufen auf dieser Maschine. Fällt sie aus, verlierst du alle auf einmal.</translation>
    </message>
    <message>
        <source>%1 run in the zone “%2”. If it fails, you lose all of them at once.</source>
        <translation>%1 laufen in der Zone „%2“. Fällt sie aus, verlierst du alle auf einmal.</translation>
    </message>
    <message>
        <source>The two %1 pods</source>
        <translation>Die beiden %1-Pods</translation>
    </message>
    <message>
        <source>The %1 pods</source>
        <translation>Die %1-Pods</translation>
    </message>
    <message>
        <source>%1 may run on the same node, because separate nodes are preferred but not required.</source>
        <translation>%1 können auf demselben Knoten laufen, denn getrennte Knoten sind bevorzugt, aber nicht vorgeschrieben.</translation>
    </message>
    <message>
        <source>%1 may run on the same node and fail together.</source>
        <translation>%1 können auf demselben Knoten laufen und gemeinsam ausfallen.</translation>
    </message>
    <message>
        <source>There is only one Prometheus. When it is down, nothing is scraped and no alert fires.</source>
        <translation>Es gibt nur einen Prometheus. Fällt er aus, wird nichts gescrapt, und kein Alarm feuert.</translation>
    </message>
    <message>
        <source>There is only one Alertmanager. When it is down, nobody is notified.</source>
        <translation>Es gibt nur einen Alertmanager. Fällt er aus, wird niemand benachrichtigt.</translation>
    </message>
    <message>
        <source>Draining nodes may stop all %1 pods at the same time.</source>
        <translation>Beim Leeren von Knoten können alle %1-Pods gleichzeitig stoppen.</translation>
    </message>
    <message>
        <source>No %1 pod can be evicted, even if all are ready. A drain of their nodes never ends.</source>
        <translation>Kein %1-Pod kann geräumt werden, auch wenn alle bereit sind. Ein Drain ihrer Knoten endet nie.</translation>
    </message>
    <message>
        <source>Kubernetes refuses this PodDisruptionBudget (%1).</source>
        <translation>Kubernetes lehnt dieses PodDisruptionBudget ab (%1).</translation>
    </message>
    <message>
        <source>The placement rules leave no node for %1 of the %2 pods.</source>
        <translation>Die Platzierungsregeln lassen für %1 der %2-Pods keinen Knoten übrig.</translation>
    </message>
    <message>
        <source>Each refresh may query a different Prometheus, so graphs change slightly.</source>
        <translation>Jede Aktualisierung fragt vielleicht einen anderen Prometheus, also ändern sich Graphen ein wenig.</translation>
    </message>
    <message>
        <source>Run one of each on two machines. `halab export` can write this setup for compose and Debian.</source>
        <translation>Lass je einen auf zwei Maschinen laufen. `halab export` kann das für compose und Debian schreiben.</translation>
    </message>
    <message>
        <source>Run at least one of each in another zone.</source>
        <translation>Betreibe mindestens je einen in einer anderen Zone.</translation>
    </message>
    <message>
        <source>Require separate nodes: in podAntiAffinity, use requiredDuringSchedulingIgnoredDuringExecution with topologyKey: kubernetes.io/hostname. In the chart, set podAntiAffinity: hard.</source>
        <translation>Schreib getrennte Knoten vor: in podAntiAffinity mit requiredDuringSchedulingIgnoredDuringExecution und topologyKey: kubernetes.io/hostname. Im Chart setz podAntiAffinity: hard.</translation>
    </message>
    <message>
        <source>Run two Prometheus servers, and two or three Alertmanagers.</source>
        <translation>Lass zwei Prometheus-Server und zwei oder drei Alertmanager laufen.</translation>
    </message>
    <message>
        <source>Add a PodDisruptionBudget with maxUnavailable: 1. In the chart, only set podDisruptionBudget.enabled: true.</source>
        <translation>Füge ein PodDisruptionBudget mit maxUnavailable: 1 hinzu. Im Chart genügt podDisruptionBudget.enabled: true.</translation>
    </message>
    <message>
        <source>Use exactly one budget for these pods, and let it allow one of them to be unavailable.</source>
        <translation>Verwende genau ein Budget für diese Pods, und erlaube darin den Ausfall eines Pods.</translation>
    </message>
    <message>
        <source>Set either minAvailable or maxUnavailable, as a number or a percentage. In the chart, remove the default with minAvailable: null.</source>
        <translation>Setze entweder minAvailable oder maxUnavailable, als Zahl oder in Prozent. Im Chart entfernt minAvailable: null die Vorgabe.</translation>
    </message>
    <message>
        <source>Allow a node or zone for each pod in nodeSelector or nodeAffinity.</source>
        <translation>Erlaube in nodeSelector oder nodeAffinity für jeden Pod einen Knoten oder eine Zone.</translation>
    </message>
    <message>
        <source>Set sessionAffinity: ClientIP, send all queries to one preferred server, or use Thanos Query.</source>
        <translation>Setz sessionAffinity: ClientIP, schick alle Abfragen an einen bevorzugten Server, oder nimm Thanos Query.</translation>
    </message>
    <message>
        <source>Notifications still go to the lab&apos;s webhook, which does not exist here.</source>
        <translation>Benachrichtigungen gehen noch an den Webhook des Labs, den es hier nicht gibt.</translation>
    </message>
    <message>
        <source>The receiver %1 has no integrations, so nobody is notified of these alerts.</source>
        <translation>Der Empfänger %1 hat keine Integrationen, also wird niemand über diese Alarme benachrichtigt.</translation>
    </message>
    <message>
        <source>Configure your own receiver, for example e-mail, chat or an on-call service.</source>
        <translation>Konfiguriere einen eigenen Empfänger, zum Beispiel E-Mail, Chat oder einen Bereitschaftsdienst.</translation>
    </message>
    <message>
        <source>Add an integration to the receiver. If nobody should be notified, add the comment &quot;# halab: allow nobody-is-told&quot;.</source>
        <translation>Gib dem Empfänger eine Integration. Soll niemand benachrichtigt werden, schreib den Kommentar &quot;# halab: allow nobody-is-told&quot; dazu.</translation>
    </message>
    <message>
        <source>This looks like a placeholder. If nothing fills it in, %1 refuses it: %2</source>
        <translation>Das sieht nach einem Platzhalter aus. Füllt ihn nichts aus, lehnt %1 ihn ab: %2</translation>
    </message>
    <message>
        <source>Check the file after it is filled in. For a secret, use the key that ends in _file.</source>
        <translation>Prüf die Datei, nachdem sie ausgefüllt ist. Nimm für ein Geheimnis den Schlüssel, der auf _file endet.</translation>
    </message>
    <message>
        <source>%1 %2, the newest release that HA Lab knows, refuses this: %3</source>
        <translation>%1 %2, die neueste Version, die HA Lab kennt, lehnt das ab: %3</translation>
    </message>
    <message>
        <source>Check the spelling. A later release may accept it.</source>
        <translation>Prüf die Schreibweise. Eine spätere Version nimmt es vielleicht an.</translation>
    </message>
    <message>
        <source>Unless a script or further values change this file, %1 refuses it: %2</source>
        <translation>Wenn kein Skript und keine weiteren Values diese Datei ändern, lehnt %1 sie ab: %2</translation>
    </message>
    <message>
        <source>%1 gets none of the rules of this resource, because %2 refuses them: %3</source>
        <translation>%1 bekommt keine Regel dieser Ressource, denn %2 lehnt sie ab: %3</translation>
    </message>
    <message>
        <source>Add a receiver with name: &quot;null&quot;. Helm replaces the chart&apos;s list of receivers, but keeps its route for Watchdog.</source>
        <translation>Füg einen Empfänger mit name: &quot;null&quot; hinzu. Helm ersetzt die Empfängerliste des Charts, behält aber dessen Route für Watchdog.</translation>
    </message>
    <message>
        <source>It was added in %1.</source>
        <translation>Es gibt sie erst seit %1.</translation>
    </message>
    <message>
        <source>%1 does not start, because %2 no longer supports api_version: v1.</source>
        <translation>%1 startet nicht, denn %2 unterstützt api_version: v1 nicht mehr.</translation>
    </message>
    <message>
        <source>%1 refuses every alert of %2, because %3 has no API %4.</source>
        <translation>%1 lehnt jeden Alarm von %2 ab, denn %3 hat keine API %4.</translation>
    </message>
    <message>
        <source>Correct the key, or remove it.</source>
        <translation>Berichtige den Schlüssel, oder entfern ihn.</translation>
    </message>
    <message>
        <source>Correct the file. promtool check config and amtool check-config report the same.</source>
        <translation>Berichtige die Datei. promtool check config und amtool check-config melden dasselbe.</translation>
    </message>
    <message>
        <source>Remove api_version from prometheus.yml. If Alertmanager is older than 0.16, update it.</source>
        <translation>Entfern api_version aus prometheus.yml. Ist Alertmanager älter als 0.16, aktualisier ihn.</translation>
    </message>
    <message>
        <source>Flags begin with two dashes.</source>
        <translation>Flags beginnen mit zwei Strichen.</translation>
    </message>
    <message>
        <source>This is a flag of %1.</source>
        <translation>Das ist ein Flag von %1.</translation>
    </message>
    <message>
        <source>There is no such flag.</source>
        <translation>Dieses Flag gibt es nicht.</translation>
    </message>
    <message>
        <source>It was removed in %1.</source>
        <translation>Mit %1 wurde es entfernt.</translation>
    </message>
    <message>
        <source>Use %1.</source>
        <translation>Nimm %1.</translation>
    </message>
    <message>
        <source>The alerts of %1 and %2 differ in the label %3, so Alertmanager keeps both. Whether they share a notification depends on group_by.</source>
        <translation>Die Alarme von %1 und %2 unterscheiden sich im Label %3, also behält Alertmanager beide. Ob sie in derselben Benachrichtigung kommen, hängt von group_by ab.</translation>
    </message>
    <message>
        <source>Remove the label from alerts. Below alerting, add alert_relabel_configs: [{regex: %1, action: labeldrop}].</source>
        <translation>Entferne das Label aus den Alarmen. Ergänze unter alerting: alert_relabel_configs: [{regex: %1, action: labeldrop}].</translation>
    </message>
    <message>
        <source>Their samples are stored together and collide.</source>
        <translation>Ihre Messwerte werden gemeinsam gespeichert und geraten durcheinander.</translation>
    </message>
    <message>
        <source>Their samples will collide if you ever store them together.</source>
        <translation>Ihre Messwerte geraten durcheinander, sobald du sie gemeinsam speicherst.</translation>
    </message>
    <message>
        <source>%1 and %2 have the same external labels. %3</source>
        <translation>%1 und %2 haben dieselben externen Labels. %3</translation>
    </message>
    <message>
        <source>The variable %1 is not set for %2, so its label %3 is empty.</source>
        <translation>Die Variable %1 ist für %2 nicht gesetzt, also ist sein Label %3 leer.</translation>
    </message>
    <message>
        <source>Set %1 to a different value on each server: in `environment` of the compose file, in `env` of the pod, or in /etc/default/prometheus.</source>
        <translation>Setz %1 auf jedem Server auf einen anderen Wert: in `environment` der Compose-Datei, in `env` des Pods oder in /etc/default/prometheus.</translation>
    </message>
    <message>
        <source>%1 runs a version that does not expand the variable %2. Every server gets the text %3 as its label.</source>
        <translation>%1 läuft in einer Version, die die Variable %2 nicht ersetzt. Jeder Server bekommt den Text %3 als Label.</translation>
    </message>
    <message>
        <source>Remove the label from alerts: add a rule with action: labeldrop to alerting.alert_relabel_configs.</source>
        <translation>Entferne das Label aus den Alarmen: Ergänze in alerting.alert_relabel_configs eine Regel mit action: labeldrop.</translation>
    </message>
    <message>
        <source>Give each server its own value of an external label such as replica. Remove this label from alerts with action: labeldrop.</source>
        <translation>Gib jedem Server einen eigenen Wert für ein externes Label wie replica. Entferne dieses Label mit action: labeldrop aus den Alarmen.</translation>
    </message>
    <message>
        <source>Set the variable to a different value on each server.</source>
        <translation>Setz die Variable auf jedem Server auf einen anderen Wert.</translation>
    </message>
    <message>
        <source>Start Prometheus with --enable-feature=expand-external-labels, or use 3.x, which always expands variables.</source>
        <translation>Starte Prometheus mit --enable-feature=expand-external-labels, oder nimm 3.x, das Variablen immer ersetzt.</translation>
    </message>
    <message>
        <source>%1 scrapes %2 at %3, but its metrics are at %4. The target is always down.</source>
        <translation>%1 scrapt %2 unter %3, aber die Metriken liegen unter %4. Das Target ist immer down.</translation>
    </message>
    <message>
        <source>Give the job metrics_path: %1.</source>
        <translation>Gib dem Job metrics_path: %1.</translation>
    </message>
    <message>
        <source>Set metrics_path of the job to the path of the server, followed by /metrics.</source>
        <translation>Setz metrics_path des Jobs auf den Pfad des Servers, gefolgt von /metrics.</translation>
    </message>
    <message>
        <source> and </source>
        <translation> und </translation>
    </message>
    <message>
        <source>Prometheus servers</source>
        <translation>Prometheus-Server</translation>
    </message>
    <message>
        <source>%1 and %2 use the same data folder. They damage each other&apos;s data, or one does not start.</source>
        <translation>%1 und %2 benutzen denselben Datenordner. Sie beschädigen einander die Daten, oder einer startet nicht.</translation>
    </message>
    <message>
        <source>its samples</source>
        <translation>seine Messwerte</translation>
    </message>
    <message>
        <source>its silences and notification log</source>
        <translation>seine Silences und sein Benachrichtigungsprotokoll</translation>
    </message>
    <message>
        <source>%1 keeps %2 in a volume without a name. After `docker compose down`, it starts without them.</source>
        <translation>%1 speichert %2 in einem Volume ohne Namen. Nach `docker compose down` startet der Server ohne diese Daten.</translation>
    </message>
    <message>
        <source>%1 keeps %2 in its container. They are lost when the container is replaced.</source>
        <translation>%1 hat %2 nur im Container. Wird der Container ersetzt, sind sie verloren.</translation>
    </message>
    <message>
        <source>%1 may keep reading the old %2 after an edit, because the file is mounted on its own.</source>
        <translation>%1 liest nach einer Änderung vielleicht weiter die alte %2, weil die Datei einzeln eingebunden ist.</translation>
    </message>
    <message>
        <source>%1 stores its samples on a network file system, which can damage them.</source>
        <translation>%1 speichert seine Messwerte auf einem Netzwerk-Dateisystem, das sie beschädigen kann.</translation>
    </message>
    <message>
        <source>This %1 restarts a Prometheus that is not ready about %2 after its start. If replaying the write-ahead log takes longer, it never comes back.</source>
        <translation>Diese %1 startet einen Prometheus neu, der etwa %2 nach seinem Start nicht bereit ist. Dauert das Einlesen des Write-Ahead-Logs länger, kommt er nie zurück.</translation>
    </message>
    <message>
        <source>Give each server its own volume. In Kubernetes, use volumeClaimTemplates.</source>
        <translation>Gib jedem Server ein eigenes Volume. In Kubernetes nimm volumeClaimTemplates.</translation>
    </message>
    <message>
        <source>Store the data on a volume. With prometheus-operator, set storage in the resource.</source>
        <translation>Speichere die Daten auf einem Volume. Beim prometheus-operator setz storage in der Ressource.</translation>
    </message>
    <message>
        <source>Mount the folder that contains the file.</source>
        <translation>Binde den Ordner ein, in dem die Datei liegt.</translation>
    </message>
    <message>
        <source>Use a block device or a local disk.</source>
        <translation>Nimm ein Block-Device oder eine lokale Festplatte.</translation>
    </message>
    <message>
        <source>Let the livenessProbe ask /-/healthy, and give a startupProbe 15 minutes or more. With the operator, set maximumStartupDurationSeconds.</source>
        <translation>Lass die livenessProbe nach /-/healthy fragen und gib einer startupProbe 15 Minuten oder mehr. Setze beim Operator maximumStartupDurationSeconds.</translation>
    </message>
    <message>
        <source>%1 has no namespace label, so this route never matches it.</source>
        <translation>%1 hat kein Label namespace, also passt diese Route nie darauf.</translation>
    </message>
    <message>
        <source>An alert</source>
        <translation>Ein Alarm</translation>
    </message>
    <message>
        <source>The chart ignores %1 here and uses its default values.</source>
        <translation>Der Chart ignoriert %1 hier und nimmt seine Standardwerte.</translation>
    </message>
    <message>
        <source>port </source>
        <translation>Port </translation>
    </message>
    <message>
        <source>stop %1</source>
        <translation>%1 stoppen</translation>
    </message>
    <message>
        <source>delete the samples of %1</source>
        <translation>die Messwerte von %1 löschen</translation>
    </message>
    <message>
        <source>Anyone who can reach %1 can %2.</source>
        <translation>Jeder, der %1 erreicht, kann %2.</translation>
    </message>
    <message>
        <source>Set alertmanagerConfigMatcherStrategy.type: None, or provide the configuration as a Secret.</source>
        <translation>Setz alertmanagerConfigMatcherStrategy.type: None, oder gib die Konfiguration als Secret an.</translation>
    </message>
    <message>
        <source>Put these values below alertmanager.config, alertmanager.alertmanagerSpec or prometheus.prometheusSpec.</source>
        <translation>Schreib diese Werte unter alertmanager.config, alertmanager.alertmanagerSpec oder prometheus.prometheusSpec.</translation>
    </message>
    <message>
        <source>Remove the flag, and reload Prometheus with SIGHUP.</source>
        <translation>Entferne das Flag, und lade Prometheus mit SIGHUP neu.</translation>
    </message>
    <message>
        <source>%1 sends each alert to only one Alertmanager. The others miss it, so notifications may be wrong or arrive twice.</source>
        <translation>%1 schickt jeden Alarm nur an einen Alertmanager. Den anderen fehlt er, also können Benachrichtigungen falsch sein oder doppelt kommen.</translation>
    </message>
    <message>
        <source>%1 has alerting rules, but sends its alerts to no Alertmanager.</source>
        <translation>%1 hat Alarmregeln, sendet seine Alarme aber an keinen Alertmanager.</translation>
    </message>
    <message>
        <source>%1 sends no alerts to %2. If the other Alertmanagers fail, %3 cannot notify anyone.</source>
        <translation>%1 schickt keine Alarme an %2. Fallen die anderen Alertmanager aus, kann %3 niemanden benachrichtigen.</translation>
    </message>
    <message>
        <source>%1 is the usual gossip port, and gossip is off. Alerts sent there are lost. The web port is %2.</source>
        <translation>%1 ist der übliche Gossip-Port, und Gossip ist ausgeschaltet. Alarme gehen dort verloren. Der Web-Port ist %2.</translation>
    </message>
    <message>
        <source>%1 is a gossip port, so alerts sent there are lost. The web port is %2.</source>
        <translation>%1 ist ein Gossip-Port, also gehen Alarme dort verloren. Der Web-Port ist %2.</translation>
    </message>
    <message>
        <source>%1 expects alerts below %2, but %3 sends them to %4. They are lost.</source>
        <translation>%1 erwartet Alarme unter %2, aber %3 schickt sie an %4. Sie gehen verloren.</translation>
    </message>
    <message>
        <source>Remove path_prefix from prometheus.yml, or start %1 with --web.route-prefix=%2.</source>
        <translation>Entfern path_prefix aus prometheus.yml, oder starte %1 mit --web.route-prefix=%2.</translation>
    </message>
    <message>
        <source>%1 sends alerts by HTTPS, but %2 has no TLS. They are lost.</source>
        <translation>%1 sendet Alarme per HTTPS, aber %2 hat kein TLS. Sie gehen verloren.</translation>
    </message>
    <message>
        <source>Compare scheme and target with --web.listen-address and --web.config.file of the Alertmanager.</source>
        <translation>Vergleiche scheme und Ziel mit --web.listen-address und --web.config.file des Alertmanagers.</translation>
    </message>
    <message>
        <source>%1 points to the container of %2 itself, where no Alertmanager runs. Alerts sent there are lost.</source>
        <translation>%1 zeigt auf den Container von %2 selbst, und dort läuft kein Alertmanager. Alarme gehen dort verloren.</translation>
    </message>
    <message>
        <source>These files contain no server for %1. If it does not exist, alerts sent there are lost.</source>
        <translation>In diesen Dateien gibt es keinen Server für %1. Gibt es ihn auch sonst nicht, gehen Alarme dorthin verloren.</translation>
    </message>
    <message>
        <source>List every Alertmanager by its own name. Or use dns_sd_configs with type: A, and a headless Service or, in a Swarm, tasks.NAME.</source>
        <translation>Nenne jeden Alertmanager mit eigenem Namen. Oder nimm dns_sd_configs mit type: A und einen Headless Service oder, in einem Swarm, tasks.NAME.</translation>
    </message>
    <message>
        <source>List every Alertmanager below alerting in every prometheus.yml.</source>
        <translation>Trag in jeder prometheus.yml unter alerting jeden Alertmanager ein.</translation>
    </message>
    <message>
        <source>Use the web port. It is 9093 by default.</source>
        <translation>Nimm den Web-Port. Normalerweise ist das 9093.</translation>
    </message>
    <message>
        <source>Set path_prefix below alertmanagers in prometheus.yml, or start Alertmanager with --web.route-prefix=/.</source>
        <translation>Setz path_prefix unter alertmanagers in prometheus.yml, oder starte Alertmanager mit --web.route-prefix=/.</translation>
    </message>
    <message>
        <source>Use the name and web port of an Alertmanager.</source>
        <translation>Nimm den Namen und den Web-Port eines Alertmanagers.</translation>
    </message>
    <message>
        <source>Concluded from its log: it sent nothing, and a peer had told it of a notification.</source>
        <translation>Aus seinem Log gefolgert: Er hat nichts gesendet, und ein Peer hatte ihm von einer Benachrichtigung berichtet.</translation>
    </message>
    <message>
        <source>Concluded from its log: it sent nothing.</source>
        <translation>Aus seinem Log gefolgert: Er hat nichts gesendet.</translation>
    </message>
    <message>
        <source>Start</source>
        <translation>Starten</translation>
    </message>
    <message>
        <source>Starts the node with the data on its disk.</source>
        <translation>Startet den Knoten mit den Daten auf seiner Platte.</translation>
    </message>
    <message>
        <source>Stop</source>
        <translation>Stoppen</translation>
    </message>
    <message>
        <source>Shuts the node down: it leaves its cluster and saves its data.</source>
        <translation>Fährt den Knoten herunter: Er verlässt seinen Cluster und speichert seine Daten.</translation>
    </message>
    <message>
        <source>Resume</source>
        <translation>Fortsetzen</translation>
    </message>
    <message>
        <source>Lets the node continue where it was paused.</source>
        <translation>Lässt den Knoten dort weiterlaufen, wo er angehalten wurde.</translation>
    </message>
    <message>
        <source>Pause</source>
        <translation>Anhalten</translation>
    </message>
    <message>
        <source>Freezes the node. Its connections stay open.</source>
        <translation>Friert den Knoten ein. Seine Verbindungen bleiben offen.</translation>
    </message>
    <message>
        <source>Kill</source>
        <translation>Abschießen</translation>
    </message>
    <message>
        <source>Ends the node at once, like a crash. It loses what it has not saved.</source>
        <translation>Beendet den Knoten sofort, wie ein Absturz. Was er nicht gespeichert hat, geht verloren.</translation>
    </message>
    <message>
        <source>Restart</source>
        <translation>Neu starten</translation>
    </message>
    <message>
        <source>Stops the node and starts it again.</source>
        <translation>Stoppt den Knoten und startet ihn wieder.</translation>
    </message>
    <message>
        <source>Reload</source>
        <translation>Neu laden</translation>
    </message>
    <message>
        <source>Loads the configuration again. If it has errors, the node keeps the old one.</source>
        <translation>Lädt die Konfiguration neu. Hat sie Fehler, behält der Knoten die alte.</translation>
    </message>
    <message>
        <source>Wipe disk</source>
        <translation>Platte löschen</translation>
    </message>
    <message>
        <source>Deletes everything that the node has stored.</source>
        <translation>Löscht alles, was der Knoten gespeichert hat.</translation>
    </message>
    <message>
        <source>Restart with a new address</source>
        <translation>Mit neuer Adresse neu starten</translation>
    </message>
    <message>
        <source>Restarts the node at another address. Its names follow, but addresses in files and flags do not.</source>
        <translation>Startet den Knoten unter einer anderen Adresse neu. Seine Namen folgen, Adressen in Dateien und Flags nicht.</translation>
    </message>
    <message>
        <source>restarted {target} with a new address</source>
        <translation>{target} mit einer neuen Adresse neu gestartet</translation>
    </message>
    <message>
        <source>Restart slowly</source>
        <translation>Langsam neu starten</translation>
    </message>
    <message>
        <source>Restarts the node. It refuses all connections until its start is over.</source>
        <translation>Startet den Knoten neu. Er lehnt alle Verbindungen ab, bis sein Start beendet ist.</translation>
    </message>
    <message>
        <source>restarted {target} with a start that takes {value}</source>
        <translation>{target} mit einer Startdauer von {value} neu gestartet</translation>
    </message>
    <message>
        <source>The start takes</source>
        <translation>Der Start dauert</translation>
    </message>
    <message>
        <source>Answer slowly</source>
        <translation>Langsam antworten</translation>
    </message>
    <message>
        <source>The receiver takes each notification at once, but answers late.</source>
        <translation>Der Empfänger nimmt jede Benachrichtigung sofort an, antwortet aber spät.</translation>
    </message>
    <message>
        <source>made {target} answer after {value}</source>
        <translation>{target} erst nach {value} antworten lassen</translation>
    </message>
    <message>
        <source>It answers after</source>
        <translation>Er antwortet nach</translation>
    </message>
    <message>
        <source>Refuse notifications</source>
        <translation>Benachrichtigungen ablehnen</translation>
    </message>
    <message>
        <source>The receiver answers each notification with an error.</source>
        <translation>Der Empfänger beantwortet jede Benachrichtigung mit einem Fehler.</translation>
    </message>
    <message>
        <source>made {target} answer with the status {value}</source>
        <translation>{target} mit dem Status {value} antworten lassen</translation>
    </message>
    <message>
        <source>HTTP status</source>
        <translation>HTTP-Status</translation>
    </message>
    <message>
        <source>Answer normally</source>
        <translation>Normal antworten</translation>
    </message>
    <message>
        <source>The receiver accepts notifications and answers at once.</source>
        <translation>Der Empfänger nimmt Benachrichtigungen an und antwortet sofort.</translation>
    </message>
    <message>
        <source>made {target} answer normally</source>
        <translation>{target} normal antworten lassen</translation>
    </message>
    <message>
        <source>Set clock</source>
        <translation>Uhr stellen</translation>
    </message>
    <message>
        <source>Sets the node&apos;s clock forward or back.</source>
        <translation>Stellt die Uhr des Knotens vor oder zurück.</translation>
    </message>
    <message>
        <source>The clock is ahead by</source>
        <translation>Die Uhr geht vor um</translation>
    </message>
    <message>
        <source>Change file</source>
        <translation>Datei ändern</translation>
    </message>
    <message>
        <source>Changes a file of the node. A reload or a restart loads it.</source>
        <translation>Ändert eine Datei des Knotens. Neuladen oder Neustart lädt sie.</translation>
    </message>
    <message>
        <source>Change flags</source>
        <translation>Flags ändern</translation>
    </message>
    <message>
        <source>Changes the flags of the node. They apply after a restart.</source>
        <translation>Ändert die Flags des Knotens. Sie gelten nach einem Neustart.</translation>
    </message>
    <message>
        <source>Cut</source>
        <translation>Trennen</translation>
    </message>
    <message>
        <source>Blocks all traffic between two nodes.</source>
        <translation>Blockiert den gesamten Verkehr zwischen zwei Knoten.</translation>
    </message>
    <message>
        <source>Restore</source>
        <translation>Verbinden</translation>
    </message>
    <message>
        <source>Restores the link between two nodes.</source>
        <translation>Stellt die Verbindung zwischen zwei Knoten wieder her.</translation>
    </message>
    <message>
        <source>Block UDP</source>
        <translation>UDP sperren</translation>
    </message>
    <message>
        <source>Drops all UDP packets between two nodes. TCP still passes.</source>
        <translation>Verwirft alle UDP-Pakete zwischen zwei Knoten. TCP kommt weiter durch.</translation>
    </message>
    <message>
        <source>Block a port</source>
        <translation>Einen Port sperren</translation>
    </message>
    <message>
        <source>Drops TCP and UDP to one port of both nodes. Other ports stay open.</source>
        <translation>Verwirft TCP und UDP zu einem Port beider Knoten. Andere Ports bleiben offen.</translation>
    </message>
    <message>
        <source>Port</source>
        <translation>Port</translation>
    </message>
    <message>
        <source>Degrade</source>
        <translation>Verschlechtern</translation>
    </message>
    <message>
        <source>Cuts the link in one direction, or delays, loses or duplicates its packets.</source>
        <translation>Trennt die Verbindung in einer Richtung, oder verzögert, verliert oder verdoppelt ihre Pakete.</translation>
    </message>
    <message>
        <source>Switch off</source>
        <translation>Ausschalten</translation>
    </message>
    <message>
        <source>Kills all its nodes at once, like a power failure. Their addresses answer nothing.</source>
        <translation>Beendet alle ihre Knoten sofort, wie ein Stromausfall. Ihre Adressen antworten nicht.</translation>
    </message>
    <message>
        <source>switched off the machine {place}</source>
        <translation>die Maschine {place} ausgeschaltet</translation>
    </message>
    <message>
        <source>Switch on</source>
        <translation>Einschalten</translation>
    </message>
    <message>
        <source>Starts the nodes that were running when it was switched off.</source>
        <translation>Startet die Knoten, die beim Ausschalten liefen.</translation>
    </message>
    <message>
        <source>switched on the machine {place}</source>
        <translation>die Maschine {place} eingeschaltet</translation>
    </message>
    <message>
        <source>Cut off</source>
        <translation>Vom Netz trennen</translation>
    </message>
    <message>
        <source>Its nodes keep running, but reach only each other.</source>
        <translation>Ihre Knoten laufen weiter, erreichen aber nur einander.</translation>
    </message>
    <message>
        <source>cut off the machine {place}</source>
        <translation>die Maschine {place} vom Netz getrennt</translation>
    </message>
    <message>
        <source>Reconnect</source>
        <translation>Wieder verbinden</translation>
    </message>
    <message>
        <source>Connects it to the rest of the network again.</source>
        <translation>Verbindet sie wieder mit dem übrigen Netz.</translation>
    </message>
    <message>
        <source>reconnected the machine {place}</source>
        <translation>die Maschine {place} wieder verbunden</translation>
    </message>
    <message>
        <source>Drain</source>
        <translation>Räumen</translation>
    </message>
    <message>
        <source>Kubernetes places no more pods on it, and evicts those that it has.</source>
        <translation>Kubernetes legt keine Pods mehr auf sie und räumt die, die sie hat.</translation>
    </message>
    <message>
        <source>began to drain the machine {place}</source>
        <translation>begonnen, die Maschine {place} zu räumen</translation>
    </message>
    <message>
        <source>Uncordon</source>
        <translation>Freigeben</translation>
    </message>
    <message>
        <source>Kubernetes may place pods on it again.</source>
        <translation>Kubernetes darf wieder Pods auf sie legen.</translation>
    </message>
    <message>
        <source>uncordoned the machine {place}</source>
        <translation>die Maschine {place} freigegeben</translation>
    </message>
    <message>
        <source>Upgrade</source>
        <translation>Aktualisieren</translation>
    </message>
    <message>
        <source>Drains it, and uncordons it 5 seconds after its last pod has gone. One machine at a time.</source>
        <translation>Räumt sie und gibt sie 5 Sekunden nach ihrem letzten Pod wieder frei. Eine Maschine nach der anderen.</translation>
    </message>
    <message>
        <source>ordered an upgrade of the machine {place}</source>
        <translation>ein Upgrade der Maschine {place} angefordert</translation>
    </message>
    <message>
        <source>switched off the zone {place}</source>
        <translation>die Zone {place} ausgeschaltet</translation>
    </message>
    <message>
        <source>switched on the zone {place}</source>
        <translation>die Zone {place} eingeschaltet</translation>
    </message>
    <message>
        <source>cut off the zone {place}</source>
        <translation>die Zone {place} vom Netz getrennt</translation>
    </message>
    <message>
        <source>reconnected the zone {place}</source>
        <translation>die Zone {place} wieder verbunden</translation>
    </message>
    <message>
        <source>The value must be a duration such as %1, of at most %2</source>
        <translation>Der Wert muss eine Dauer wie %1 sein, höchstens %2</translation>
    </message>
    <message>
        <source>The value must be a number such as %1, from %2 to %3</source>
        <translation>Der Wert muss eine Zahl wie %1 sein, von %2 bis %3</translation>
    </message>
    <message>
        <source>%1 of %2 pods ready</source>
        <translation>%1 von %2 Pods bereit</translation>
    </message>
    <message>
        <source>drains %1</source>
        <translation>räumt %1</translation>
    </message>
    <message>
        <source>rolling update</source>
        <translation>Rolling Update</translation>
    </message>
    <message>
        <source>Pending: no machine</source>
        <translation>Pending: keine Maschine</translation>
    </message>
    <message>
        <source>back-off, %1 s left</source>
        <translation>Back-off, noch %1 s</translation>
    </message>
    <message>
        <source>startup failed %1/%2</source>
        <translation>Startup-Fehler %1/%2</translation>
    </message>
    <message>
        <source>liveness failed %1/%2</source>
        <translation>Liveness-Fehler %1/%2</translation>
    </message>
    <message>
        <source>eviction refused</source>
        <translation>Räumung verweigert</translation>
    </message>
    <message>
        <source>zone %1</source>
        <translation>Zone %1</translation>
    </message>
    <message>
        <source>machine %1</source>
        <translation>Maschine %1</translation>
    </message>
    <message>
        <source>%1 · off</source>
        <comment>a machine or a zone</comment>
        <translation>%1 · aus</translation>
    </message>
    <message>
        <source>%1 · cordoned</source>
        <comment>a machine</comment>
        <translation>%1 · gesperrt</translation>
    </message>
    <message>
        <source>%1 · cut off</source>
        <comment>a machine or a zone</comment>
        <translation>%1 · getrennt</translation>
    </message>
    <message>
        <source>stand-in</source>
        <translation>Stellvertreter</translation>
    </message>
    <message>
        <source>no volume</source>
        <translation>kein Volume</translation>
    </message>
    <message>
        <source>may share a machine</source>
        <translation>teilt evtl. eine Maschine</translation>
    </message>
    <message>
        <source>%1 of %2 running</source>
        <translation>%1 von %2 laufen</translation>
    </message>
    <message>
        <source>job %1</source>
        <translation>Job %1</translation>
    </message>
    <message>
        <source>targets</source>
        <translation>Targets</translation>
    </message>
    <message>
        <source>no link</source>
        <translation>keine Verbindung</translation>
    </message>
    <message>
        <source>scrapes</source>
        <translation>Scrapes</translation>
    </message>
    <message>
        <source>remote write</source>
        <translation>Remote Write</translation>
    </message>
    <message>
        <source>alerts</source>
        <translation>Alarme</translation>
    </message>
    <message>
        <source>gossip</source>
        <translation>Gossip</translation>
    </message>
    <message>
        <source>notifications</source>
        <translation>Benachrichtigungen</translation>
    </message>
    <message>
        <source>Links that all members share are drawn as one line.</source>
        <translation>Verbindungen, die alle gemeinsam haben, sind als eine Linie gezeichnet.</translation>
    </message>
    <message>
        <source>This folder was not read. HA Lab looks %1 folders deep.</source>
        <translation>Dieser Ordner wurde nicht gelesen. HA Lab sucht %1 Ordner tief.</translation>
    </message>
    <message>
        <source>The value of %1 is assumed.</source>
        <translation>Der Wert von %1 ist angenommen.</translation>
    </message>
    <message>
        <source>The value of %1 is not known.</source>
        <translation>Der Wert von %1 ist nicht bekannt.</translation>
    </message>
    <message>
        <source>Not all flags are known.</source>
        <translation>Nicht alle Flags sind bekannt.</translation>
    </message>
    <message>
        <source>The configuration was not read.</source>
        <translation>Die Konfiguration wurde nicht gelesen.</translation>
    </message>
    <message>
        <source>Not all rule files were read.</source>
        <translation>Nicht alle Regeldateien wurden gelesen.</translation>
    </message>
    <message>
        <source>Not all scrape jobs were read.</source>
        <translation>Nicht alle Scrape-Jobs wurden gelesen.</translation>
    </message>
    <message>
        <source>The number of replicas is not known.</source>
        <translation>Die Zahl der Replikate ist nicht bekannt.</translation>
    </message>
    <message>
        <source>Not all files that it names were read. HA Lab follows %1 names, %2 steps deep. Name the whole folder.</source>
        <translation>Nicht alle Dateien, die sie nennt, wurden gelesen. HA Lab folgt %1 Namen, %2 Schritte tief. Nenn den ganzen Ordner.</translation>
    </message>
    <message>
        <source>This file has a placeholder.</source>
        <translation>Diese Datei enthält einen Platzhalter.</translation>
    </message>
    <message>
        <source>The value of %1 has a placeholder.</source>
        <translation>Der Wert von %1 enthält einen Platzhalter.</translation>
    </message>
    <message>
        <source>Further values with one: %1.</source>
        <translation>Weitere Werte mit Platzhalter: %1.</translation>
    </message>
    <message>
        <source>%1 is not among the files that were read.</source>
        <translation>%1 ist nicht unter den gelesenen Dateien.</translation>
    </message>
    <message>
        <source>This file is not valid YAML.</source>
        <translation>Diese Datei ist kein gültiges YAML.</translation>
    </message>
    <message>
        <source>Nothing is mounted at %1. The image&apos;s example file has no rules and no Alertmanagers.</source>
        <translation>Unter %1 ist nichts eingehängt. Die Beispieldatei des Images hat keine Regeln und keine Alertmanager.</translation>
    </message>
    <message>
        <source>HA Lab reads only %1 files with variables for a project.</source>
        <translation>HA Lab liest für ein Projekt nur %1 Dateien mit Variablen.</translation>
    </message>
    <message>
        <source>There is no .env. HA Lab takes the values on which the other files with variables agree.</source>
        <translation>Es gibt keine .env. HA Lab nimmt die Werte, in denen die anderen Dateien mit Variablen übereinstimmen.</translation>
    </message>
    <message>
        <source>These changes were not applied, because no file says that they are used. To apply them, name this file together with %1.</source>
        <translation>Diese Änderungen wurden nicht angewendet, weil keine Datei sagt, dass sie benutzt werden. Um sie anzuwenden, nenn diese Datei zusammen mit %1.</translation>
    </message>
    <message>
        <source>These included services were not read. HA Lab follows single files that are at hand, %1 steps deep.</source>
        <translation>Diese eingebundenen Dienste wurden nicht gelesen. HA Lab folgt einzelnen vorhandenen Dateien, %1 Schritte tief.</translation>
    </message>
    <message>
        <source>The service that it extends is not among the files, or more than %1 steps away.</source>
        <translation>Der Dienst, den er erweitert, ist nicht unter den Dateien oder mehr als %1 Schritte entfernt.</translation>
    </message>
    <message>
        <source>HA Lab does not follow volumes_from.</source>
        <translation>HA Lab folgt volumes_from nicht.</translation>
    </message>
    <message>
        <source>No file chooses a profile. HA Lab assumes that this service is started.</source>
        <translation>Keine Datei wählt ein Profil. HA Lab nimmt an, dass dieser Dienst gestartet wird.</translation>
    </message>
    <message>
        <source>No file says how this is started. By `deploy` HA Lab assumes a Swarm.</source>
        <translation>Keine Datei sagt, wie das gestartet wird. Wegen `deploy` nimmt HA Lab einen Swarm an.</translation>
    </message>
    <message>
        <source>HA Lab assumes that this file is started together with %1, on the same machine.</source>
        <translation>HA Lab nimmt an, dass diese Datei zusammen mit %1 auf derselben Maschine gestartet wird.</translation>
    </message>
    <message>
        <source>Only a Swarm follows `mode: global`, and nothing shows one. HA Lab assumes one container.</source>
        <translation>Nur ein Swarm befolgt `mode: global`, und nichts deutet auf einen hin. HA Lab nimmt einen Container an.</translation>
    </message>
    <message>
        <source>It runs on each node of the Swarm. HA Lab assumes 2 nodes.</source>
        <translation>Er läuft auf jedem Knoten des Swarms. HA Lab nimmt 2 Knoten an.</translation>
    </message>
    <message>
        <source>The files do not give this number. HA Lab assumes %1.</source>
        <translation>Die Dateien nennen diese Zahl nicht. HA Lab nimmt %1 an.</translation>
    </message>
    <message>
        <source>Of these %1 replicas HA Lab looks at %2.</source>
        <translation>Von diesen %1 Replikaten betrachtet HA Lab %2.</translation>
    </message>
    <message>
        <source>HA Lab reads only 8 MiB of this folder, and stopped at %1.</source>
        <translation>HA Lab liest nur 8 MiB dieses Ordners und hat bei %1 aufgehört.</translation>
    </message>
    <message>
        <source>%1 is not among the files. HA Lab assumes that it is a copy of %2.</source>
        <translation>%1 ist nicht unter den Dateien. HA Lab nimmt an, dass es eine Kopie von %2 ist.</translation>
    </message>
    <message>
        <source>The variables in %1 are not among the files.</source>
        <translation>Die Variablen in %1 sind nicht unter den Dateien.</translation>
    </message>
    <message>
        <source>This port has no value here, or is a range of more than 100. HA Lab assumes that it is open.</source>
        <translation>Dieser Port hat hier keinen Wert oder ist ein Bereich von mehr als 100. HA Lab nimmt an, dass er offen ist.</translation>
    </message>
    <message>
        <source>The command has no --config.file, so the program looks in its working folder, and may not start. HA Lab assumes that it finds %1.</source>
        <translation>Der Befehl hat kein --config.file, also sucht das Programm in seinem Arbeitsordner und startet vielleicht nicht. HA Lab nimmt an, dass es %1 findet.</translation>
    </message>
    <message>
        <source>The files do not say how often this unit runs. HA Lab assumes once.</source>
        <translation>Die Dateien sagen nicht, wie oft diese Unit läuft. HA Lab nimmt einmal an.</translation>
    </message>
    <message>
        <source>No hosts file says by which names others reach it.</source>
        <translation>Keine hosts-Datei sagt, unter welchen Namen andere ihn erreichen.</translation>
    </message>
    <message>
        <source>A container of this name is started here, too. HA Lab reads only the first.</source>
        <translation>Ein Container dieses Namens wird auch hier gestartet. HA Lab liest nur den ersten.</translation>
    </message>
    <message>
        <source>HA Lab assumes that it runs on the same machine as what %1 starts.</source>
        <translation>HA Lab nimmt an, dass er auf derselben Maschine läuft wie das, was %1 startet.</translation>
    </message>
    <message>
        <source>HA Lab does not follow --volumes-from.</source>
        <translation>HA Lab folgt --volumes-from nicht.</translation>
    </message>
    <message>
        <source>A variable without a value gives this container more options.</source>
        <translation>Eine Variable ohne Wert gibt diesem Container weitere Optionen.</translation>
    </message>
    <message>
        <source>This command may change the configuration, and HA Lab does not run it.</source>
        <translation>Dieser Befehl kann die Konfiguration ändern, und HA Lab führt ihn nicht aus.</translation>
    </message>
    <message>
        <source>HA Lab does not follow copies from other stages, or to relative paths.</source>
        <translation>HA Lab folgt keinen Kopien aus anderen Stufen oder in relative Pfade.</translation>
    </message>
    <message>
        <source>Its image is built from %1, which is not among the files.</source>
        <translation>Sein Image wird aus %1 gebaut, das nicht unter den Dateien ist.</translation>
    </message>
    <message>
        <source>HA Lab takes the defaults of kube-prometheus-stack 88.5.3. Of the chart&apos;s own rules and scrape jobs it knows only the Watchdog alert, and that the servers are scraped.</source>
        <translation>HA Lab nimmt die Vorgaben von kube-prometheus-stack 88.5.3. Von den eigenen Regeln und Scrape-Jobs des Charts kennt es nur den Alarm Watchdog, und dass die Server gescrapt werden.</translation>
    </message>
    <message>
        <source>HA Lab does not judge whether this policy lets Prometheus reach its targets and Alertmanagers.</source>
        <translation>HA Lab beurteilt nicht, ob diese Policy Prometheus zu seinen Targets und Alertmanagern durchlässt.</translation>
    </message>
    <message>
        <source>By its values HA Lab takes this chart for kube-prometheus-stack.</source>
        <translation>Nach seinen Werten hält HA Lab dieses Chart für kube-prometheus-stack.</translation>
    </message>
    <message>
        <source>This manifest is a template, which HA Lab does not render.</source>
        <translation>Dieses Manifest ist ein Template, das HA Lab nicht rendert.</translation>
    </message>
    <message>
        <source>HA Lab does not know the chart %1. To check its Prometheus or Alertmanager, render it with helm template.</source>
        <translation>HA Lab kennt das Chart %1 nicht. Um seinen Prometheus oder Alertmanager zu prüfen, rendere es mit helm template.</translation>
    </message>
    <message>
        <source>HA Lab does not render the templates of this chart. Check the output of helm template.</source>
        <translation>HA Lab rendert die Templates dieses Charts nicht. Prüf die Ausgabe von helm template.</translation>
    </message>
    <message>
        <source>The kustomization of this folder was not read.</source>
        <translation>Die Kustomization dieses Ordners wurde nicht gelesen.</translation>
    </message>
    <message>
        <source>This kustomization was not applied. HA Lab applies %1 of them, %2 deep, to %3 objects.</source>
        <translation>Diese Kustomization wurde nicht angewendet. HA Lab wendet %1 davon an, %2 Ebenen tief, auf %3 Objekte.</translation>
    </message>
    <message>
        <source>%1 is not among the files.</source>
        <translation>%1 ist nicht unter den Dateien.</translation>
    </message>
    <message>
        <source>This patch is not among the files.</source>
        <translation>Dieser Patch ist nicht unter den Dateien.</translation>
    </message>
    <message>
        <source>This patch is not YAML.</source>
        <translation>Dieser Patch ist kein YAML.</translation>
    </message>
    <message>
        <source>HA Lab could not apply this patch to the %1 %2.</source>
        <translation>HA Lab konnte diesen Patch nicht auf %1 %2 anwenden.</translation>
    </message>
    <message>
        <source>The values in %1 are not among the files.</source>
        <translation>Die Werte in %1 sind nicht unter den Dateien.</translation>
    </message>
    <message>
        <source>The values in %1 are not YAML.</source>
        <translation>Die Werte in %1 sind kein YAML.</translation>
    </message>
    <message>
        <source>No file says how these values are installed. HA Lab assumes that they lie over %1, and does not judge that file by itself.</source>
        <translation>Keine Datei sagt, wie diese Werte installiert werden. HA Lab nimmt an, dass sie über %1 liegen, und beurteilt jene Datei nicht für sich.</translation>
    </message>
    <message>
        <source>HA Lab takes these for the chart&apos;s own values, and does not judge them.</source>
        <translation>HA Lab hält das für die eigenen Werte des Charts und beurteilt sie nicht.</translation>
    </message>
    <message>
        <source>No file says how these values are installed. HA Lab assumes the chart %1, and no other values.</source>
        <translation>Keine Datei sagt, wie diese Werte installiert werden. HA Lab nimmt das Chart %1 an, und keine weiteren Werte.</translation>
    </message>
    <message>
        <source>No file says how these values of %1 are installed. The files beside them may set what they leave out.</source>
        <translation>Keine Datei sagt, wie diese Werte von %1 installiert werden. Die Dateien daneben können setzen, was hier fehlt.</translation>
    </message>
    <message>
        <source>HA Lab cannot judge this setting, which may affect availability (%1).</source>
        <translation>HA Lab kann diese Einstellung nicht beurteilen; sie kann die Verfügbarkeit beeinflussen (%1).</translation>
    </message>
    <message>
        <source>Its configuration is in the Secret %1, which is not among the files, or is encrypted.</source>
        <translation>Seine Konfiguration steht im Secret %1, das nicht unter den Dateien oder verschlüsselt ist.</translation>
    </message>
    <message>
        <source>Its configuration is the AlertmanagerConfig %1, which is not among the files.</source>
        <translation>Seine Konfiguration ist die AlertmanagerConfig %1, die nicht unter den Dateien ist.</translation>
    </message>
    <message>
        <source>Alertmanager refuses what this AlertmanagerConfig says: %1</source>
        <translation>Alertmanager lehnt ab, was diese AlertmanagerConfig sagt: %1</translation>
    </message>
    <message>
        <source>This AlertmanagerConfig is left out. The files do not show whether the selectors choose it.</source>
        <translation>Diese AlertmanagerConfig wird weggelassen. Die Dateien zeigen nicht, ob die Selektoren sie wählen.</translation>
    </message>
    <message>
        <source>This AlertmanagerConfig is left out, because the Alertmanager&apos;s selectors do not choose it.</source>
        <translation>Diese AlertmanagerConfig wird weggelassen, weil die Selektoren des Alertmanagers sie nicht wählen.</translation>
    </message>
    <message>
        <source>This AlertmanagerConfig is left out, because Alertmanager refuses what it says: %1</source>
        <translation>Diese AlertmanagerConfig wird weggelassen, weil Alertmanager ablehnt, was sie sagt: %1</translation>
    </message>
    <message>
        <source>It takes only alerts of its own namespace, which no file names. Here it takes all alerts.</source>
        <translation>Sie nimmt nur Alarme ihres eigenen Namespace, den keine Datei nennt. Hier nimmt sie alle Alarme.</translation>
    </message>
    <message>
        <source>It takes only alerts of its own namespace, which it does not name. HA Lab assumes %1.</source>
        <translation>Sie nimmt nur Alarme ihres eigenen Namespace, den sie nicht nennt. HA Lab nimmt %1 an.</translation>
    </message>
    <message>
        <source>No file names the namespace. It is missing from the labels and names that the operator makes.</source>
        <translation>Keine Datei nennt den Namespace. Er fehlt in den Labels und Namen, die der Operator erzeugt.</translation>
    </message>
    <message>
        <source>HA Lab does not apply this change to the operator&apos;s container.</source>
        <translation>HA Lab wendet diese Änderung am Container des Operators nicht an.</translation>
    </message>
    <message>
        <source>HA Lab does not apply %1.</source>
        <translation>HA Lab wendet %1 nicht an.</translation>
    </message>
    <message>
        <source>The files do not name the release. HA Lab assumes %1, the default of %2.</source>
        <translation>Die Dateien nennen die Version nicht. HA Lab nimmt %1 an, den Standard von %2.</translation>
    </message>
    <message>
        <source>Kubernetes restarts a Prometheus that is not ready %1 after its start. HA Lab runs no probes.</source>
        <translation>Kubernetes startet einen Prometheus neu, der %1 nach seinem Start nicht bereit ist. HA Lab führt keine Probes aus.</translation>
    </message>
    <message>
        <source>HA Lab does not read this kind of policy. It may block gossip or alerts.</source>
        <translation>HA Lab liest diese Art von Policy nicht. Sie kann Gossip oder Alarme blockieren.</translation>
    </message>
    <message>
        <source>The files do not show whether this policy lets gossip, alerts and notifications through.</source>
        <translation>Die Dateien zeigen nicht, ob diese Policy Gossip, Alarme und Benachrichtigungen durchlässt.</translation>
    </message>
    <message>
        <source>A DaemonSet has a pod on each node, and the files do not count the nodes. HA Lab assumes %1.</source>
        <translation>Ein DaemonSet hat auf jedem Knoten einen Pod, und die Dateien zählen die Knoten nicht. HA Lab nimmt %1 an.</translation>
    </message>
    <message>
        <source>An autoscaler chooses the number of pods. HA Lab assumes %1.</source>
        <translation>Ein Autoscaler wählt die Zahl der Pods. HA Lab nimmt %1 an.</translation>
    </message>
    <message>
        <source>No file applies this %1 together with the servers. HA Lab assumes that all such resources are in their cluster.</source>
        <translation>Keine Datei wendet diese Ressource (%1) zusammen mit den Servern an. HA Lab nimmt an, dass alle solchen Ressourcen in deren Cluster sind.</translation>
    </message>
    <message>
        <source>HA Lab does not read %1. Check the files that it writes on the machines (/etc/prometheus, /etc/systemd/system), or the running servers: %2</source>
        <translation>HA Lab liest %1 nicht. Prüf die Dateien, die es auf die Maschinen schreibt (/etc/prometheus, /etc/systemd/system), oder die laufenden Server: %2</translation>
    </message>
    <message>
        <source>HA Lab does not read %1. Check the manifests, values, units or configuration files that it renders, or the running servers: %2</source>
        <translation>HA Lab liest %1 nicht. Prüf die Manifeste, Werte, Units oder Konfigurationsdateien, die es erzeugt, oder die laufenden Server: %2</translation>
    </message>
    <message>
        <source>This looks like the start of a server, in a form that HA Lab does not read. Check the running servers: %1</source>
        <translation>Das sieht wie der Start eines Servers aus, in einer Form, die HA Lab nicht liest. Prüf die laufenden Server: %1</translation>
    </message>
    <message>
        <source>Only the configuration was read. Nothing that was read says how it is started, or by which names others reach it.</source>
        <translation>Nur die Konfiguration wurde gelesen. Nichts Gelesenes sagt, wie er gestartet wird oder unter welchen Namen andere ihn erreichen.</translation>
    </message>
    <message>
        <source>Not all files beside it were read. HA Lab reads 64 MiB for all such configurations together.</source>
        <translation>Nicht alle Dateien daneben wurden gelesen. HA Lab liest 64 MiB für alle solchen Konfigurationen zusammen.</translation>
    </message>
    <message>
        <source>The image %1 may add flags of its own.</source>
        <translation>Das Image %1 kann eigene Flags hinzufügen.</translation>
    </message>
    <message>
        <source>A script starts the program, and may change its flags.</source>
        <translation>Ein Skript startet das Programm und kann seine Flags ändern.</translation>
    </message>
    <message>
        <source>HA Lab assumes that the tag of %1 is the program&apos;s release.</source>
        <translation>HA Lab nimmt an, dass der Tag von %1 die Version des Programms ist.</translation>
    </message>
    <message>
        <source>The files do not name the release.</source>
        <translation>Die Dateien nennen die Version nicht.</translation>
    </message>
    <message>
        <source>The configuration of %1 is not among the files, so HA Lab does not know what stands behind it.</source>
        <translation>Die Konfiguration von %1 ist nicht unter den Dateien, also weiß HA Lab nicht, was dahinter steht.</translation>
    </message>
    <message>
        <source>This is not valid YAML, so it was not read. If it is a template, check what is made of it.</source>
        <translation>Das ist kein gültiges YAML und wurde nicht gelesen. Wenn es ein Template ist, prüf das, was daraus entsteht.</translation>
    </message>
    <message>
        <source>%1 was not judged. Neither its image nor its command shows that it is a Prometheus or an Alertmanager.</source>
        <translation>%1 wurde nicht beurteilt. Weder sein Image noch sein Befehl zeigt, dass es ein Prometheus oder ein Alertmanager ist.</translation>
    </message>
    <message>
        <source>Some of its variables come from what is not among the files.</source>
        <translation>Einige seiner Variablen kommen aus etwas, das nicht unter den Dateien ist.</translation>
    </message>
    <message>
        <source>This script was not read to its end. HA Lab follows %1 commands, in blocks %2 deep.</source>
        <translation>Dieses Skript wurde nicht bis zum Ende gelesen. HA Lab folgt %1 Befehlen, in Blöcken bis zur Tiefe %2.</translation>
    </message>
    <message>
        <source>HA Lab reads only the first %1 variables of this file.</source>
        <translation>HA Lab liest nur die ersten %1 Variablen dieser Datei.</translation>
    </message>
    <message>
        <source>This file could not be read: %1.</source>
        <translation>Diese Datei ließ sich nicht lesen: %1.</translation>
    </message>
    <message>
        <source>This file was not read. It is protected, binary, larger than 16 MiB, or behind a link that leads out of the folder.</source>
        <translation>Diese Datei wurde nicht gelesen. Sie ist geschützt, binär, größer als 16 MiB oder liegt hinter einem Link, der aus dem Ordner führt.</translation>
    </message>
    <message>
        <source>Further files that were not read: %1.</source>
        <translation>Weitere nicht gelesene Dateien: %1.</translation>
    </message>
    <message>
        <source>Two failures at once.</source>
        <translation>Zwei Ausfälle zugleich.</translation>
    </message>
    <message>
        <source>Three failures at once. Pairs at other moments, and what follows their end. Pairs with a stop, with restarts in turn, or with a receiver that answers after 5 s.</source>
        <translation>Drei Ausfälle zugleich. Paare zu anderen Zeitpunkten und was auf ihr Ende folgt. Paare mit einem Stopp, mit Neustarts der Reihe nach oder mit einem Empfänger, der nach 5 s antwortet.</translation>
    </message>
    <message numerus="yes">
        <source>%n more pair of failures.|%n more pairs of failures.</source>
        <translation>
            <numerusform>%n weiteres Paar von Ausfällen.</numerusform>
            <numerusform>%n weitere Paare von Ausfällen.</numerusform>
        </translation>
    </message>
    <message>
        <source>Other moments for each failure, and what follows its end.</source>
        <translation>Andere Zeitpunkte für jeden Ausfall und was auf sein Ende folgt.</translation>
    </message>
    <message>
        <source>Failures that were not asked for.</source>
        <translation>Ausfälle, nach denen nicht gefragt wurde.</translation>
    </message>
    <message>
        <source>The failures of the other shards. This is shard %1 of %2.</source>
        <translation>Die Ausfälle der anderen Shards. Dies ist Shard %1 von %2.</translation>
    </message>
    <message>
        <source>Failures that could not be played: %1.</source>
        <translation>Ausfälle, die sich nicht durchspielen ließen: %1.</translation>
    </message>
    <message numerus="yes">
        <source>%n run, because the drill was ended early.|%n runs, because the drill was ended early.</source>
        <translation>
            <numerusform>%n Lauf, weil der Ausfalltest vorzeitig beendet wurde.</numerusform>
            <numerusform>%n Läufe, weil der Ausfalltest vorzeitig beendet wurde.</numerusform>
        </translation>
    </message>
    <message>
        <source>nobody</source>
        <comment>is notified</comment>
        <translation>niemand</translation>
    </message>
    <message>
        <source>A failure lasts at least 11 minutes, and a restart takes 10 s. An alert that is 15 minutes late counts as lost, and so does the news of a failure.</source>
        <translation>Ein Ausfall dauert mindestens 11 Minuten, ein Neustart 10 s. Ein Alarm, der 15 Minuten zu spät ist, gilt als verloren, ebenso die Nachricht von einem Ausfall.</translation>
    </message>
    <message>
        <source>Only your rules can tell of a failure. Other monitoring and the metrics of real targets are missing.</source>
        <translation>Nur deine Regeln können einen Ausfall melden. Anderes Monitoring und die Metriken der echten Targets fehlen.</translation>
    </message>
    <message>
        <source>Somebody is notified when a heartbeat is 2 minutes overdue.</source>
        <translation>Jemand wird benachrichtigt, wenn ein Heartbeat 2 Minuten überfällig ist.</translation>
    </message>
    <message>
        <source>Whether the targets of these jobs tell of a failure. Service discovery finds none here: %1.</source>
        <translation>Ob die Targets dieser Jobs einen Ausfall verraten. Service Discovery findet hier keine: %1.</translation>
    </message>
    <message>
        <source>Alerts that reach nobody even without a failure: %1.</source>
        <translation>Alarme, die auch ohne Ausfall niemanden erreichen: %1.</translation>
    </message>
    <message>
        <source>Failures of receivers that got no notification: %1.</source>
        <translation>Ausfälle von Empfängern, die keine Benachrichtigung bekamen: %1.</translation>
    </message>
    <message>
        <source>The loss of the machines of these servers, which are not known: %1.</source>
        <translation>Der Verlust der Maschinen dieser Server, denn sie sind nicht bekannt: %1.</translation>
    </message>
    <message>
        <source>Alerts whose relabelling drops the labels of the drill: %1.</source>
        <translation>Alarme, deren Relabeling die Labels des Ausfalltests entfernt: %1.</translation>
    </message>
    <message>
        <source>Alerts whose intervals add up to more than 30 minutes: %1.</source>
        <translation>Alarme, deren Intervalle zusammen mehr als 30 Minuten ergeben: %1.</translation>
    </message>
    <message>
        <source>Alerts that your configuration sends to nobody: %1.</source>
        <translation>Alarme, die deine Konfiguration an niemanden sendet: %1.</translation>
    </message>
    <message>
        <source>Alerts that take further ways, beyond the first 12: %1.</source>
        <translation>Alarme, die weitere Wege als die ersten 12 nehmen: %1.</translation>
    </message>
    <message>
        <source>Copies of these rules were made to fire, on each server that has the rule and its target: %1. The copies inhibit nothing, and do not wait for each other in a group.</source>
        <translation>Kopien dieser Regeln wurden ausgelöst, auf jedem Server, der die Regel und ihr Target hat: %1. Die Kopien unterdrücken nichts und warten in keiner Gruppe aufeinander.</translation>
    </message>
    <message>
        <source>These alerts take the same ways, so they were not made to fire: %1.</source>
        <translation>Diese Alarme nehmen dieselben Wege und wurden darum nicht ausgelöst: %1.</translation>
    </message>
    <message>
        <source>No target is known for these alerts, so all servers with the rule see their cause: %1.</source>
        <translation>Für diese Alarme ist kein Target bekannt, darum sehen alle Server mit der Regel ihre Ursache: %1.</translation>
    </message>
    <message>
        <source>These alerts got labels that your routes ask for: %1.</source>
        <translation>Diese Alarme bekamen Labels, nach denen deine Routen fragen: %1.</translation>
    </message>
    <message>
        <source>A drill needs a Prometheus and an Alertmanager.</source>
        <translation>Ein Ausfalltest braucht einen Prometheus und einen Alertmanager.</translation>
    </message>
    <message>
        <source>%1 looks for Alertmanagers by service discovery, which finds none here.</source>
        <translation>%1 sucht Alertmanager per Service Discovery, die hier keine findet.</translation>
    </message>
    <message>
        <source>No Prometheus has an alerting rule that could be made to fire.</source>
        <translation>Kein Prometheus hat eine Alarmregel, die sich auslösen ließe.</translation>
    </message>
    <message>
        <source>No alert can be tried.</source>
        <translation>Kein Alarm lässt sich ausprobieren.</translation>
    </message>
    <message>
        <source>without the failure, %2 is notified now</source>
        <translation>ohne den Ausfall wird %2 jetzt benachrichtigt</translation>
    </message>
    <message>
        <source>%2 has not been notified</source>
        <translation>%2 wurde nicht benachrichtigt</translation>
    </message>
    <message>
        <source>The receiver %2 does not get the alert %1.</source>
        <translation>Der Empfänger %2 bekommt den Alarm %1 nicht.</translation>
    </message>
    <message>
        <source>%3 notifies %2, %5 late</source>
        <translation>%3 benachrichtigt %2, %5 zu spät</translation>
    </message>
    <message>
        <source>The receiver %2 gets the alert %1 %5 late.</source>
        <translation>Der Empfänger %2 bekommt den Alarm %1 %5 zu spät.</translation>
    </message>
    <message>
        <source>%4 notifies %2</source>
        <translation>%4 benachrichtigt %2</translation>
    </message>
    <message>
        <source>%3 sends %2 the alert with different labels, as several alerts</source>
        <translation>%3 sendet %2 den Alarm mit verschiedenen Labels, als mehrere Alarme</translation>
    </message>
    <message>
        <source>%3 notifies %2 again</source>
        <translation>%3 benachrichtigt %2 noch einmal</translation>
    </message>
    <message>
        <source>The receiver %2 gets the alert %1 %6 times.</source>
        <translation>Der Empfänger %2 bekommt den Alarm %1 %6-mal.</translation>
    </message>
    <message>
        <source>The receiver %2 gets the alert %1 as %6 alerts in one notification.</source>
        <translation>Der Empfänger %2 bekommt den Alarm %1 als %6 Alarme in einer Benachrichtigung.</translation>
    </message>
    <message>
        <source>%3 sends “resolved” to %2, but %1 is still true</source>
        <translation>%3 sendet „resolved“ an %2, aber %1 trifft noch zu</translation>
    </message>
    <message>
        <source>The receiver %2 gets a false “resolved” for the alert %1.</source>
        <translation>Der Empfänger %2 bekommt ein falsches „resolved“ für den Alarm %1.</translation>
    </message>
    <message>
        <source>%3 notifies %2 in spite of the silence</source>
        <translation>%3 benachrichtigt %2 trotz der Silence</translation>
    </message>
    <message>
        <source>The receiver %2 gets the silenced alert %1.</source>
        <translation>Der Empfänger %2 bekommt den stummgeschalteten Alarm %1.</translation>
    </message>
    <message>
        <source>no alert has reported it, and no heartbeat was missed</source>
        <translation>kein Alarm hat davon berichtet, und kein Heartbeat wurde vermisst</translation>
    </message>
    <message>
        <source>nobody has been notified, although these alerts fired: %1</source>
        <translation>niemand wurde benachrichtigt, obwohl diese Alarme ausgelöst wurden: %1</translation>
    </message>
    <message>
        <source>the failure ends</source>
        <translation>der Ausfall endet</translation>
    </message>
    <message>
        <source>the condition of %1 becomes true</source>
        <translation>die Bedingung von %1 wird wahr</translation>
    </message>
    <message>
        <source>%1 is silenced at %2</source>
        <translation>%1 wird bei %2 stummgeschaltet</translation>
    </message>
    <message>
        <source>A promise is broken even without a failure.</source>
        <translation>Eine Zusage wird sogar ohne Ausfall gebrochen.</translation>
    </message>
    <message>
        <source>One failure is enough to lose the alert %1.</source>
        <translation>Ein Ausfall genügt, um den Alarm %1 zu verlieren.</translation>
    </message>
    <message>
        <source>Two failures are enough to lose the alert %1.</source>
        <translation>Zwei Ausfälle genügen, um den Alarm %1 zu verlieren.</translation>
    </message>
    <message>
        <source>If %1:</source>
        <translation>Angenommen, %1:</translation>
    </message>
    <message>
        <source>lost</source>
        <comment>an alert</comment>
        <translation>verloren</translation>
    </message>
    <message>
        <source>%1 times</source>
        <translation>%1-mal</translation>
    </message>
    <message>
        <source>%1 alerts</source>
        <translation>%1 Alarme</translation>
    </message>
    <message>
        <source>false</source>
        <comment>a notification</comment>
        <translation>falsch</translation>
    </message>
    <message>
        <source>notifies</source>
        <comment>a silenced alert</comment>
        <translation>benachrichtigt</translation>
    </message>
    <message>
        <source>Nobody is notified, even without a failure.</source>
        <translation>Niemand wird benachrichtigt, auch ohne Ausfall.</translation>
    </message>
    <message>
        <source>no receiver has been notified of it</source>
        <translation>kein Empfänger wurde davon benachrichtigt</translation>
    </message>
    <message>
        <source>No failure has been judged.</source>
        <translation>Kein Ausfall wurde beurteilt.</translation>
    </message>
    <message>
        <source>No failure was tried, and no promise counts as kept.</source>
        <translation>Kein Ausfall wurde ausprobiert, und keine Zusage gilt als gehalten.</translation>
    </message>
    <message>
        <source>The worst delay found is %1.</source>
        <translation>Die größte gefundene Verspätung ist %1.</translation>
    </message>
    <message>
        <source>The failure delays no alert by more than the limit.</source>
        <translation>Der Ausfall verzögert keinen Alarm um mehr als die Grenze.</translation>
    </message>
    <message>
        <source>Each alert arrives once.</source>
        <translation>Jeder Alarm kommt einmal an.</translation>
    </message>
    <message>
        <source>No “resolved” arrives while the alert is true.</source>
        <translation>Kein „resolved“ kommt an, solange der Alarm zutrifft.</translation>
    </message>
    <message>
        <source>Silenced alerts stay silent.</source>
        <translation>Stummgeschaltete Alarme bleiben stumm.</translation>
    </message>
    <message>
        <source>Somebody learns of the failure itself, by an alert or a missing heartbeat.</source>
        <translation>Jemand erfährt vom Ausfall selbst, durch einen Alarm oder einen fehlenden Heartbeat.</translation>
    </message>
    <message>
        <source>Notified</source>
        <comment>promise</comment>
        <translation>Zugestellt</translation>
    </message>
    <message>
        <source>In time</source>
        <comment>promise</comment>
        <translation>Rechtzeitig</translation>
    </message>
    <message>
        <source>Once</source>
        <comment>promise</comment>
        <translation>Einmal</translation>
    </message>
    <message>
        <source>Truthful</source>
        <comment>promise</comment>
        <translation>Wahr</translation>
    </message>
    <message>
        <source>Silenced</source>
        <comment>promise</comment>
        <translation>Stumm</translation>
    </message>
    <message>
        <source>Noticed</source>
        <comment>promise</comment>
        <translation>Bemerkt</translation>
    </message>
    <message>
        <source>All servers run there. Only a second machine helps.</source>
        <translation>Alle Server laufen dort. Nur eine zweite Maschine hilft.</translation>
    </message>
    <message>
        <source>The two failures leave no way from a Prometheus to the receiver.</source>
        <translation>Die beiden Ausfälle lassen keinen Weg von einem Prometheus zum Empfänger übrig.</translation>
    </message>
    <message>
        <source>The two failures leave an Alertmanager without any Prometheus, so its alerts expire.</source>
        <translation>Die beiden Ausfälle lassen einen Alertmanager ohne Prometheus, darum laufen seine Alarme ab.</translation>
    </message>
    <message>
        <source>A receiver that refuses notifications gets none.</source>
        <translation>Ein Empfänger, der Benachrichtigungen ablehnt, bekommt keine.</translation>
    </message>
    <message>
        <source>No receiver is left that could be notified of the failure.</source>
        <translation>Es bleibt kein Empfänger, der über den Ausfall benachrichtigt werden könnte.</translation>
    </message>
    <message>
        <source>Alertmanagers that cannot gossip do not know each other&apos;s notifications and new silences. They would rather notify twice than not at all.</source>
        <translation>Alertmanager ohne Gossip kennen die Benachrichtigungen und neuen Silences der anderen nicht. Sie benachrichtigen lieber zweimal als gar nicht.</translation>
    </message>
    <message>
        <source>The sender failed before it could tell its peers of the notification.</source>
        <translation>Der Absender fiel aus, bevor er seinen Peers von der Benachrichtigung berichten konnte.</translation>
    </message>
    <message>
        <source>Alertmanager saves silences and its notification log only now and then. If all are killed, the newest are lost.</source>
        <translation>Alertmanager speichert Silences und sein Benachrichtigungsprotokoll nur ab und zu. Werden alle abgeschossen, gehen die neuesten verloren.</translation>
    </message>
    <message>
        <source>Nothing was sent over the link, so nobody could see that it is cut.</source>
        <translation>Über die Verbindung wurde nichts gesendet, darum konnte niemand sehen, dass sie getrennt ist.</translation>
    </message>
    <message>
        <source>The Alertmanagers still reach each other by TCP, so the cluster looks whole.</source>
        <translation>Die Alertmanager erreichen einander noch über TCP, darum sieht der Cluster vollständig aus.</translation>
    </message>
    <message>
        <source>When a pause, a cut or a receiver&apos;s failure ends, servers go on with what they knew before.</source>
        <translation>Wenn eine Pause, eine Trennung oder der Ausfall eines Empfängers endet, machen die Server mit ihrem alten Wissen weiter.</translation>
    </message>
    <message>
        <source>The Alertmanagers got the alert at different times, so their turns to send fell together.</source>
        <translation>Die Alertmanager bekamen den Alarm zu verschiedenen Zeiten, darum waren sie zugleich mit dem Senden an der Reihe.</translation>
    </message>
    <message>
        <source>%1 is killed</source>
        <translation>%1 wird abgeschossen</translation>
    </message>
    <message>
        <source>%1 is stopped</source>
        <translation>%1 ist gestoppt</translation>
    </message>
    <message>
        <source>%1 is paused</source>
        <translation>%1 ist angehalten</translation>
    </message>
    <message>
        <source>%1 is restarted</source>
        <translation>%1 wird neu gestartet</translation>
    </message>
    <message>
        <source>%4 are restarted in turn, %3 apart</source>
        <translation>%4 werden der Reihe nach neu gestartet, im Abstand von %3</translation>
    </message>
    <message>
        <source>the machine %1 goes down</source>
        <translation>die Maschine %1 fällt aus</translation>
    </message>
    <message>
        <source>the zone %1 goes down</source>
        <translation>die Zone %1 fällt aus</translation>
    </message>
    <message>
        <source>the machines %1 and %2 lose contact</source>
        <translation>die Maschinen %1 und %2 verlieren den Kontakt</translation>
    </message>
    <message>
        <source>the zones %1 and %2 lose contact</source>
        <translation>die Zonen %1 und %2 verlieren den Kontakt</translation>
    </message>
    <message>
        <source>%1 and %2 lose contact</source>
        <translation>%1 und %2 verlieren den Kontakt</translation>
    </message>
    <message>
        <source>UDP is blocked between the Alertmanagers</source>
        <translation>UDP ist zwischen den Alertmanagern blockiert</translation>
    </message>
    <message>
        <source>%1 answers after %3</source>
        <translation>%1 antwortet nach %3</translation>
    </message>
    <message>
        <source>%1 refuses notifications</source>
        <translation>%1 lehnt Benachrichtigungen ab</translation>
    </message>
    <message>
        <source>%1 goes down</source>
        <translation>%1 fällt aus</translation>
    </message>
    <message>
        <source>nothing</source>
        <comment>fails</comment>
        <translation>nichts</translation>
    </message>
    <message>
        <source>%1, and %2</source>
        <translation>%1, und %2</translation>
    </message>
    <message>
        <source>Programs</source>
        <translation>Programme</translation>
    </message>
    <message>
        <source>Machines</source>
        <translation>Maschinen</translation>
    </message>
    <message>
        <source>Network and receivers</source>
        <translation>Netzwerk und Empfänger</translation>
    </message>
    <message>
        <source>Two failures at once</source>
        <translation>Zwei Ausfälle zugleich</translation>
    </message>
    <message>
        <source>at least %1 by %2</source>
        <comment>2 attempts, a server</comment>
        <translation>mindestens %1 von %2</translation>
    </message>
    <message>
        <source>%1 by %2</source>
        <comment>2 attempts, a server</comment>
        <translation>%1 von %2</translation>
    </message>
    <message>
        <source>the receiver</source>
        <translation>der Empfänger</translation>
    </message>
    <message>
        <source>To see what arrived, look at the log of %1. It should accept a notification first and do its work afterwards.</source>
        <translation>Was ankam, steht im Log von %1. Ein Empfänger sollte eine Benachrichtigung zuerst annehmen und danach bearbeiten.</translation>
    </message>
    <message>
        <source>Not every attempt to notify %1 succeeded: %2 (%3).</source>
        <translation>Nicht jeder Versuch, %1 zu benachrichtigen, ist gelungen: %2 (%3).</translation>
    </message>
    <message>
        <source>%1 may have received %2, because Alertmanager tried again: %3.</source>
        <translation>%1 hat vielleicht %2 erhalten, denn Alertmanager hat es mehrmals versucht: %3.</translation>
    </message>
    <message>
        <source>The logs do not say why the other attempts failed. They may have arrived all the same.</source>
        <translation>Die Logs sagen nicht, warum die anderen Versuche scheiterten. Sie können trotzdem angekommen sein.</translation>
    </message>
    <message>
        <source>%1 answered with an error: %2. It may have handled the notification all the same.</source>
        <translation>%1 hat mit einem Fehler geantwortet: %2. Die Benachrichtigung kann trotzdem bearbeitet worden sein.</translation>
    </message>
    <message>
        <source>%1 did not confirm the other attempts: %2. They may have arrived all the same.</source>
        <translation>%1 hat die anderen Versuche nicht bestätigt: %2. Sie können trotzdem angekommen sein.</translation>
    </message>
    <message>
        <source>%1 may have received %2: %3.</source>
        <translation>%1 hat vielleicht %2 erhalten: %3.</translation>
    </message>
    <message>
        <source>An Alertmanager only notes a notification in its log once the receiver has confirmed it. Without this entry, the notification is sent again.</source>
        <translation>Ein Alertmanager trägt eine Benachrichtigung erst in sein Log ein, wenn der Empfänger sie bestätigt hat. Ohne diesen Eintrag wird sie noch einmal gesendet.</translation>
    </message>
    <message>
        <source>may have notified %1</source>
        <translation>hat vielleicht %1 benachrichtigt</translation>
    </message>
    <message>
        <source>%1 did not accept the notification, but answered with an error: %2.</source>
        <translation>%1 hat die Benachrichtigung nicht angenommen, sondern mit einem Fehler geantwortet: %2.</translation>
    </message>
    <message>
        <source>No notification came because %1 could not be reached: %2.</source>
        <translation>Es kam keine Benachrichtigung, weil %1 nicht erreichbar war: %2.</translation>
    </message>
    <message>
        <source>%1 did not confirm any notification, but these attempts may have arrived: %2.</source>
        <translation>%1 hat keine Benachrichtigung bestätigt, aber diese Versuche können angekommen sein: %2.</translation>
    </message>
    <message>
        <source>The attempts ended with: %1. This does not say whether they arrived.</source>
        <translation>Die Versuche endeten mit: %1. Das sagt nicht, ob sie angekommen sind.</translation>
    </message>
    <message>
        <source>%1 came from %2, %3 after one from %4. HA Lab does not know why.</source>
        <translation>%1 kam von %2, %3 nach einer von %4. HA Lab weiß nicht, warum.</translation>
    </message>
    <message>
        <source>None of the causes that it knows fits the events below.</source>
        <translation>Keine der bekannten Ursachen passt zu den Ereignissen unten.</translation>
    </message>
    <message>
        <source>The logs do not say why the %1 notification came.</source>
        <translation>Die Logs zeigen nicht, warum die %1 Benachrichtigung kam.</translation>
    </message>
    <message>
        <source>To find out, you need a log of %1 with --log.level=debug.</source>
        <translation>Dafür brauchst du ein Log von %1 mit --log.level=debug.</translation>
    </message>
    <message>
        <source>To find out, you also need the log of the other Alertmanager.</source>
        <translation>Dafür brauchst du auch das Log des anderen Alertmanagers.</translation>
    </message>
    <message>
        <source>None of the known causes fits these logs. The receiver&apos;s log may say more.</source>
        <translation>Keine der bekannten Ursachen passt zu diesen Logs. Vielleicht sagt das Log des Empfängers mehr.</translation>
    </message>
    <message>
        <source>The %1 notification</source>
        <translation>Die %1 Benachrichtigung</translation>
    </message>
    <message>
        <source>Check the network between the Alertmanagers: the cluster port (9094 by default) must be open for UDP and TCP.</source>
        <translation>Prüfe das Netz zwischen den Alertmanagern: Der Cluster-Port (normalerweise 9094) muss für UDP und TCP offen sein.</translation>
    </message>
    <message>
        <source>No setting rules this out. A receiver should expect duplicates: they have the same groupKey.</source>
        <translation>Keine Einstellung schließt das aus. Ein Empfänger sollte mit Duplikaten rechnen: Sie haben denselben groupKey.</translation>
    </message>
    <message>
        <source>%1 failed to notify %2, but the log does not say for which group.</source>
        <translation>%1 konnte %2 nicht benachrichtigen, aber das Log sagt nicht, für welche Gruppe.</translation>
    </message>
    <message>
        <source>It may have been this group or %1. The error was: %2</source>
        <translation>Es kann diese Gruppe gewesen sein oder %1. Der Fehler war: %2</translation>
    </message>
    <message>
        <source>Update Alertmanager: from version 0.33 on, the log names the group of each failure.</source>
        <translation>Aktualisiere Alertmanager: Ab Version 0.33 nennt das Log die Gruppe jedes Fehlers.</translation>
    </message>
    <message>
        <source>its sender is concluded</source>
        <translation>sein Absender ist gefolgert</translation>
    </message>
    <message>
        <source>its group is concluded</source>
        <translation>seine Gruppe ist gefolgert</translation>
    </message>
    <message>
        <source>concluded</source>
        <comment>an event that nobody saw</comment>
        <translation>gefolgert</translation>
    </message>
    <message>
        <source>the files have more than %1 events, without those that only repeat others. Read fewer hours with --since and --until</source>
        <translation>die Dateien haben mehr als %1 Ereignisse, bloße Wiederholungen nicht gezählt. Lies mit --since und --until weniger Stunden</translation>
    </message>
    <message>
        <source>this is not a log or a snapshot (nflog, silences) of an Alertmanager</source>
        <translation>das ist kein Log und kein Snapshot (nflog, silences) eines Alertmanagers</translation>
    </message>
    <message>
        <source>the files are too large: more than %1 MiB together, when unpacked. Keep only the hours that you need</source>
        <translation>die Dateien sind zu groß: entpackt zusammen mehr als %1 MiB. Behalte nur die Stunden, die du brauchst</translation>
    </message>
    <message>
        <source>more than 64 MiB from a pipe: save it as a file first</source>
        <translation>mehr als 64 MiB aus einer Pipe: Speichere sie zuerst als Datei</translation>
    </message>
    <message>
        <source>%1 flushed the group, and crashed or was killed before the answer came</source>
        <translation>%1 hat die Gruppe abgearbeitet und ist abgestürzt oder wurde beendet, bevor die Antwort kam</translation>
    </message>
    <message>
        <source>the log of %1 ends %2 after it flushed the group</source>
        <translation>das Log von %1 endet %2, nachdem es die Gruppe abgearbeitet hat</translation>
    </message>
    <message>
        <source>%1 was stopped before the answer came</source>
        <translation>%1 wurde gestoppt, bevor die Antwort kam</translation>
    </message>
    <message>
        <source>%1 reloaded its configuration before the answer came</source>
        <translation>%1 hat seine Konfiguration neu geladen, bevor die Antwort kam</translation>
    </message>
    <message>
        <source>%1 was stopped or reloaded before the answer came</source>
        <translation>%1 wurde gestoppt oder neu geladen, bevor die Antwort kam</translation>
    </message>
    <message>
        <source>flushed the group: %1%2</source>
        <translation>Flush der Gruppe: %1%2</translation>
    </message>
    <message>
        <source>, %1 resolved</source>
        <translation>, %1 resolved</translation>
    </message>
    <message>
        <source>started</source>
        <comment>a program</comment>
        <translation>begonnen</translation>
    </message>
    <message>
        <source>received the signal to stop</source>
        <translation>bekam das Signal zum Stoppen</translation>
    </message>
    <message>
        <source>was killed</source>
        <comment>a program</comment>
        <translation>wurde abgeschossen</translation>
    </message>
    <message>
        <source>lost the data on its disk</source>
        <translation>verlor die Daten auf seiner Platte</translation>
    </message>
    <message>
        <source>loaded its configuration</source>
        <translation>lud seine Konfiguration</translation>
    </message>
    <message>
        <source>was suspended for %1</source>
        <translation>war %1 lang angehalten</translation>
    </message>
    <message>
        <source>got %1 from %2, firing</source>
        <translation>bekam %1 von %2, firing</translation>
    </message>
    <message>
        <source>got %1 from %2, resolved</source>
        <translation>bekam %1 von %2, resolved</translation>
    </message>
    <message>
        <source>got %1, firing</source>
        <translation>bekam %1, firing</translation>
    </message>
    <message>
        <source>got %1, resolved</source>
        <translation>bekam %1, resolved</translation>
    </message>
    <message>
        <source>started to wait for its turn: %1</source>
        <translation>wartet, bis er an der Reihe ist: %1</translation>
    </message>
    <message>
        <source>sent nothing because of %1</source>
        <translation>sendete nichts, wegen %1</translation>
    </message>
    <message>
        <source>%1 received the notification and has not answered yet</source>
        <translation>%1 bekam die Benachrichtigung und hat noch nicht geantwortet</translation>
    </message>
    <message>
        <source>%1 accepted the notification%2%3</source>
        <translation>%1 nahm die Benachrichtigung an%2%3</translation>
    </message>
    <message>
        <source>, after %1</source>
        <translation>, nach %1</translation>
    </message>
    <message>
        <source>, on attempt %1</source>
        <translation>, beim Versuch %1</translation>
    </message>
    <message>
        <source>%1 received the notification, but no confirmation came back</source>
        <translation>%1 bekam die Benachrichtigung, aber es kam keine Bestätigung zurück</translation>
    </message>
    <message>
        <source>an attempt to notify %1 failed: %2</source>
        <translation>ein Versuch, %1 zu benachrichtigen, scheiterte: %2</translation>
    </message>
    <message>
        <source>gave up: %1</source>
        <translation>gab auf: %1</translation>
    </message>
    <message>
        <source>got the log entry of %1</source>
        <translation>bekam den Eintrag von %1</translation>
    </message>
    <message>
        <source>its notification log has a notification to %1</source>
        <translation>hat in seinem Benachrichtigungslog eine Benachrichtigung an %1</translation>
    </message>
    <message>
        <source>reached a peer over TCP, but not over UDP</source>
        <translation>erreichte einen Peer über TCP, aber nicht über UDP</translation>
    </message>
    <message>
        <source>firing</source>
        <translation>firing</translation>
    </message>
    <message>
        <source>resolved</source>
        <translation>resolved</translation>
    </message>
    <message>
        <source>reminder</source>
        <translation>Erinnerung</translation>
    </message>
    <message>
        <source>heartbeat</source>
        <translation>Heartbeat</translation>
    </message>
    <message>
        <source>duplicate</source>
        <translation>Duplikat</translation>
    </message>
    <message>
        <source>out of date</source>
        <translation>veraltet</translation>
    </message>
    <message>
        <source>false “resolved”</source>
        <translation>falsches „resolved“</translation>
    </message>
    <message>
        <source>failed</source>
        <translation>gescheitert</translation>
    </message>
    <message>
        <source>Part %1 of %2: from %3 to %4 (UTC)</source>
        <translation>Teil %1 von %2: von %3 bis %4 (UTC)</translation>
    </message>
    <message>
        <source>These logs have many events, so HA Lab explains them in parts that overlap a little. It compares notifications only within a part. To look across a border, use --since and --until.</source>
        <translation>Diese Logs haben viele Ereignisse. HA Lab erklärt sie deshalb in Teilen, die sich etwas überlappen. Benachrichtigungen werden nur innerhalb eines Teils verglichen. Mit --since und --until lässt sich über eine Grenze hinweg schauen.</translation>
    </message>
    <message>
        <source>Logged at %1 (UTC): %2</source>
        <translation>Protokolliert um %1 (UTC): %2</translation>
    </message>
    <message>
        <source>Logged %1 times from %2 to %3 (UTC), last in %4</source>
        <translation>%1-mal protokolliert von %2 bis %3 (UTC), zuletzt in %4</translation>
    </message>
    <message>
        <source>What to do: %1</source>
        <translation>Was zu tun ist: %1</translation>
    </message>
    <message>
        <source>Find out what ended %1, such as the memory limit of its container. In a cluster, the other Alertmanagers keep the notification log.</source>
        <translation>Finde heraus, was %1 beendet hat, zum Beispiel das Speicherlimit seines Containers. In einem Cluster behalten die anderen Alertmanager das Benachrichtigungs-Log.</translation>
    </message>
    <message>
        <source>Keep --storage.path on a disk that survives a restart of the process or its container.</source>
        <translation>Leg --storage.path auf eine Platte, die einen Neustart des Prozesses oder seines Containers übersteht.</translation>
    </message>
    <message>
        <source>Without gossip, an Alertmanager does not know what the others have sent. So each one notifies every receiver.</source>
        <translation>Ohne Gossip weiß ein Alertmanager nicht, was die anderen gesendet haben. Also benachrichtigt jeder alle Empfänger.</translation>
    </message>
    <message>
        <source>%1 came because the one before it had failed for %2, although it arrived: %3</source>
        <translation>%1 kam, weil die vorige für %2 gescheitert war, obwohl sie ankam: %3</translation>
    </message>
    <message>
        <source>%1 came because %2 was killed before it got the answer to the one before.</source>
        <translation>%1 kam, weil %2 abgeschossen wurde, bevor er die Antwort auf die vorige bekam.</translation>
    </message>
    <message>
        <source>%1 came because %2 was stopped or reloaded before it got the answer to the one before.</source>
        <translation>%1 kam, weil %2 gestoppt oder neu geladen wurde, bevor er die Antwort auf die vorige bekam.</translation>
    </message>
    <message>
        <source>why %1 sent it again</source>
        <translation>warum %1 sie noch einmal gesendet hat</translation>
    </message>
    <message>
        <source>%1 came because all Alertmanagers had restarted without their notification logs.</source>
        <translation>%1 kam, weil alle Alertmanager ohne ihr Benachrichtigungsprotokoll neu gestartet waren.</translation>
    </message>
    <message>
        <source>None of them knew what had already been sent.</source>
        <translation>Keiner wusste mehr, was schon gesendet war.</translation>
    </message>
    <message>
        <source>%1 came because %2 had crashed or was killed, and started again.</source>
        <translation>%1 kam, weil %2 abgestürzt war oder beendet wurde und wieder gestartet ist.</translation>
    </message>
    <message>
        <source>%1 came because %2 had restarted without its notification log.</source>
        <translation>%1 kam, weil %2 ohne sein Benachrichtigungsprotokoll neu gestartet war.</translation>
    </message>
    <message>
        <source>It no longer knew what had been sent, and no peer told it in time.</source>
        <translation>Er wusste nicht mehr, was schon gesendet war, und kein Peer hat es ihm rechtzeitig gesagt.</translation>
    </message>
    <message>
        <source>The two saw each other</source>
        <translation>Die beiden sahen einander</translation>
    </message>
    <message>
        <source>%1 came because %2 was no longer running, and its log entry had not reached %3.</source>
        <translation>%1 kam, weil %2 nicht mehr lief und sein Logeintrag %3 nicht erreicht hatte.</translation>
    </message>
    <message>
        <source>Only a running Alertmanager can pass on what it has sent.</source>
        <translation>Nur ein laufender Alertmanager kann weitergeben, was er gesendet hat.</translation>
    </message>
    <message>
        <source>whether the Alertmanagers saw each other</source>
        <translation>ob die Alertmanager einander sahen</translation>
    </message>
    <message>
        <source>%1 came because the link from %2 to %3 was cut.</source>
        <translation>%1 kam, weil die Verbindung von %2 zu %3 getrennt war.</translation>
    </message>
    <message>
        <source>The link between them was cut.</source>
        <translation>Die Verbindung zwischen ihnen war getrennt.</translation>
    </message>
    <message>
        <source>%1 came because %2 had lost contact with %3 %4 earlier.</source>
        <translation>%1 kam, weil %2 den Kontakt zu %3 verloren hatte, %4 vorher.</translation>
    </message>
    <message>
        <source>%1 came because %2 did not see %3 in its cluster.</source>
        <translation>%1 kam, weil %2 in seinem Cluster %3 nicht sah.</translation>
    </message>
    <message>
        <source>says that all alerts of the group are resolved.</source>
        <translation>meldet, dass alle Alarme der Gruppe resolved sind.</translation>
    </message>
    <message>
        <source>reports %1 firing again after “resolved”.</source>
        <translation>meldet nach „resolved“ wieder %1.</translation>
    </message>
    <message>
        <source>reports %1 in the group.</source>
        <translation>meldet %1 in der Gruppe.</translation>
    </message>
    <message>
        <source>reports that some alerts of the group are resolved: %1.</source>
        <translation>meldet, dass Alarme der Gruppe resolved sind: %1.</translation>
    </message>
    <message>
        <source>reports new alerts in the group.</source>
        <translation>meldet neue Alarme in der Gruppe.</translation>
    </message>
    <message>
        <source>says that some alerts of the group are resolved.</source>
        <translation>meldet, dass manche Alarme der Gruppe resolved sind.</translation>
    </message>
    <message>
        <source>whether both notifications say the same</source>
        <translation>ob beide Benachrichtigungen dasselbe melden</translation>
    </message>
    <message>
        <source>Both notifications say the same: %1</source>
        <translation>Beide Benachrichtigungen melden dasselbe: %1</translation>
    </message>
    <message>
        <source>The later notification has nothing new</source>
        <translation>Die spätere Benachrichtigung enthält nichts Neues</translation>
    </message>
    <message>
        <source>is a reminder: the alerts were still firing after repeat_interval%1.</source>
        <translation>ist eine Erinnerung: Die Alarme feuerten noch nach repeat_interval%1.</translation>
    </message>
    <message>
        <source>Not a reminder: repeat_interval is %1</source>
        <translation>Keine Erinnerung: repeat_interval ist %1</translation>
    </message>
    <message>
        <source>Not a reminder: the second came %1 after the first</source>
        <translation>Keine Erinnerung: Die zweite kam %1 nach der ersten</translation>
    </message>
    <message>
        <source>whether repeat_interval had passed</source>
        <translation>ob repeat_interval abgelaufen war</translation>
    </message>
    <message>
        <source>The link from %1 to %2 was cut.</source>
        <translation>Die Verbindung von %1 zu %2 war getrennt.</translation>
    </message>
    <message>
        <source>The link from %1 to %2 was degraded.</source>
        <translation>Die Verbindung von %1 zu %2 war gestört.</translation>
    </message>
    <message>
        <source>%1 was suspended in that time.</source>
        <translation>%1 war in dieser Zeit angehalten.</translation>
    </message>
    <message>
        <source>%1 was stopped or killed in that time.</source>
        <translation>%1 wurde in dieser Zeit gestoppt oder abgeschossen.</translation>
    </message>
    <message>
        <source>At that time they had lost contact: the network between them was down, or one of them was suspended.</source>
        <translation>Zu dieser Zeit hatten sie keinen Kontakt: Das Netz zwischen ihnen war unterbrochen, oder einer von beiden stand still.</translation>
    </message>
    <message>
        <source>Gossip usually takes less than a second. HA Lab does not know what held it up.</source>
        <translation>Gossip braucht meist weniger als eine Sekunde. HA Lab weiß nicht, was es aufgehalten hat.</translation>
    </message>
    <message>
        <source>%1 came because gossip over UDP does not get through between %2 and %3.</source>
        <translation>%1 kam, weil Gossip über UDP zwischen %2 und %3 nicht durchkommt.</translation>
    </message>
    <message>
        <source>They see each other over TCP, but notification logs travel over UDP. %1 checked %2 after %3 had notified, and the log entry of %3 had not arrived.</source>
        <translation>Sie sehen einander über TCP, aber Benachrichtigungslogs reisen über UDP. %1 sah %2 nach der Benachrichtigung von %3 nach, und der Logeintrag von %3 war nicht angekommen.</translation>
    </message>
    <message>
        <source>Open the cluster port (9094 by default) between all Alertmanagers for UDP, not only for TCP.</source>
        <translation>Öffne den Cluster-Port (normalerweise 9094) zwischen allen Alertmanagern auch für UDP, nicht nur für TCP.</translation>
    </message>
    <message>
        <source>%1 came because the log entry of %2 had not reached %3 when %3 checked, %4 later.</source>
        <translation>%1 kam, weil der Logeintrag von %2 noch nicht bei %3 war, als %3 %4 später nachsah.</translation>
    </message>
    <message>
        <source>If %1 only says which Prometheus sent the alert, remove it in Prometheus: alert_relabel_configs with action labeldrop.</source>
        <translation>Wenn %1 nur sagt, welcher Prometheus den Alarm gesendet hat, entferne es in Prometheus: alert_relabel_configs mit action labeldrop.</translation>
    </message>
    <message>
        <source>The alerts were sent again because %1 loaded a configuration in which their route leads to %2. Before, they had been sent to %3.</source>
        <translation>Die Alarme wurden erneut gesendet, weil %1 eine Konfiguration geladen hat, in der ihre Route zu %2 führt. Vorher gingen sie an %3.</translation>
    </message>
    <message>
        <source>The notification log knows a receiver by its name, so a renamed receiver is a new one.</source>
        <translation>Das Benachrichtigungsprotokoll kennt einen Empfänger nur am Namen. Ein umbenannter Empfänger ist also ein neuer.</translation>
    </message>
    <message>
        <source>Rename a receiver when few alerts are firing.</source>
        <translation>Benenne einen Empfänger um, wenn wenige Alarme feuern.</translation>
    </message>
    <message>
        <source>Two notifications came because the receiver %1 has two integrations that both send to %2: %3 and %4.</source>
        <translation>Zwei Benachrichtigungen kamen, weil der Empfänger %1 zwei Integrationen hat, die beide an %2 senden: %3 und %4.</translation>
    </message>
    <message>
        <source>Each integration of a receiver sends its own notification.</source>
        <translation>Jede Integration eines Empfängers sendet ihre eigene Benachrichtigung.</translation>
    </message>
    <message>
        <source>Two notifications came because %1 and %2 have different configurations: %1 puts the alert into the group %3, %2 into the group %4.</source>
        <translation>Es kamen zwei Benachrichtigungen, weil %1 und %2 verschiedene Konfigurationen haben: %1 ordnet den Alert der Gruppe %3 zu, %2 der Gruppe %4.</translation>
    </message>
    <message>
        <source>Alertmanagers recognise what the others have sent by the route and the labels of the group.</source>
        <translation>Alertmanager erkennen an der Route und den Labels der Gruppe, was die anderen gesendet haben.</translation>
    </message>
    <message>
        <source>Give all Alertmanagers the same configuration file, and reload each of them.</source>
        <translation>Gib allen Alertmanagern dieselbe Konfigurationsdatei und lade jeden neu.</translation>
    </message>
    <message>
        <source>%1 came because %2 loaded a configuration that puts the alert into another group: %3 instead of %4.</source>
        <translation>%1 kam, weil %2 eine Konfiguration geladen hat, die den Alarm einer anderen Gruppe zuordnet: %3 statt %4.</translation>
    </message>
    <message>
        <source>The notification log knows a group by its route and its labels. It had no entry for this notification under the new ones.</source>
        <translation>Das Benachrichtigungsprotokoll erkennt eine Gruppe an ihrer Route und ihren Labels. Unter den neuen hatte es keinen Eintrag für diese Benachrichtigung.</translation>
    </message>
    <message>
        <source>Change group_by and the matchers of routes when few alerts are firing.</source>
        <translation>Ändere group_by und die Matcher von Routen, wenn wenige Alarme feuern.</translation>
    </message>
    <message>
        <source>Not two alerts: both notifications are about %1</source>
        <translation>Nicht zwei Alarme: In beiden Benachrichtigungen geht es um %1</translation>
    </message>
    <message>
        <source>Two notifications came because there are two alerts, which differ in %1: %2 and %3.</source>
        <translation>Zwei Benachrichtigungen kamen, weil es zwei Alarme gibt, die sich in %1 unterscheiden: %2 und %3.</translation>
    </message>
    <message>
        <source>For Alertmanager, alerts with different labels are different alerts, and group_by puts them into different groups.</source>
        <translation>Für Alertmanager sind Alarme mit verschiedenen Labels verschiedene Alarme, und group_by legt sie in verschiedene Gruppen.</translation>
    </message>
    <message>
        <source>Both came through the same route, %1</source>
        <translation>Beide kamen über dieselbe Route, %1</translation>
    </message>
    <message>
        <source>Two notifications came because two routes lead to %1: %2 and %3.</source>
        <translation>Zwei Benachrichtigungen kamen, weil zwei Routen zu %1 führen: %2 und %3.</translation>
    </message>
    <message>
        <source>Both routes match the alert. Each route has its own groups and notifies its receiver separately.</source>
        <translation>Beide Routen passen auf den Alarm. Jede Route hat eigene Gruppen und benachrichtigt ihren Empfänger für sich.</translation>
    </message>
    <message>
        <source>`continue: true` in the first route also passes its alerts to the second one. Remove it, or make the matchers of one route stricter.</source>
        <translation>`continue: true` in der ersten Route gibt ihre Alarme auch an die zweite weiter. Entferne es, oder mach die Matcher einer Route strenger.</translation>
    </message>
    <message>
        <source>%1 waited %2 for its turn, but %3 flushed the group again after %4.</source>
        <translation>%1 wartete %2, bis er an der Reihe war, aber %3 hatte schon nach %4 den nächsten Flush der Gruppe.</translation>
    </message>
    <message>
        <source>Make group_interval longer than the last Alertmanager waits. It waits one --cluster.peer-timeout for each Alertmanager before it.</source>
        <translation>Mach group_interval länger, als der letzte Alertmanager wartet. Er wartet ein --cluster.peer-timeout für jeden Alertmanager vor ihm.</translation>
    </message>
    <message>
        <source>The two flushed almost at the same moment, and the alert changed just then.</source>
        <translation>Die beiden hatten ihren Flush fast im selben Moment, und genau dann änderte sich der Alarm.</translation>
    </message>
    <message>
        <source>The two do not flush at the same time: %1 flushed %2 after %3, which waited %4 for its turn.</source>
        <translation>Die beiden haben ihren Flush nicht gleichzeitig: %1 hatte ihn %2 nach %3, der %4 wartete, bis er an der Reihe war.</translation>
    </message>
    <message>
        <source>Before that, %1 had loaded its configuration, which restarts the timers of its groups.</source>
        <translation>Davor hatte %1 seine Konfiguration geladen. Das startet die Timer seiner Gruppen neu.</translation>
    </message>
    <message>
        <source>Reload all Alertmanagers at the same moment, so that their timers stay together.</source>
        <translation>Lade alle Alertmanager im selben Moment neu, damit ihre Timer zusammenbleiben.</translation>
    </message>
    <message>
        <source>%1 says that %2 is firing, because %3 had not yet received that it was resolved.</source>
        <translation>%1 sagt, dass %2 feuert, denn %3 hatte noch nicht erfahren, dass der Alarm resolved ist.</translation>
    </message>
    <message>
        <source>%1 says that %2 is firing, because %3 never received that it was resolved.</source>
        <translation>%1 sagt, dass %2 feuert, denn %3 hat nie erfahren, dass der Alarm resolved ist.</translation>
    </message>
    <message>
        <source>%1 had received it, and sent “resolved”. Alertmanagers tell each other what they have sent, but not which alerts they have received.</source>
        <translation>%1 hatte es erfahren und „resolved“ gesendet. Alertmanager teilen einander mit, was sie gesendet haben, aber nicht, welche Alarme sie erhalten haben.</translation>
    </message>
    <message>
        <source>Every Prometheus must reach all Alertmanagers. List each of them under alerting.alertmanagers, without a load balancer in between, and check the network.</source>
        <translation>Jeder Prometheus muss alle Alertmanager erreichen. Trage jeden unter alerting.alertmanagers ein, ohne Load Balancer dazwischen, und prüfe das Netzwerk.</translation>
    </message>
    <message>
        <source>Before its notification arrived, %1 sent “%2”.</source>
        <translation>Bevor seine Benachrichtigung ankam, sendete %1 „%2“.</translation>
    </message>
    <message>
        <source>While it waited for its turn, %1 sent “%2”.</source>
        <translation>Während er wartete, sendete %1 „%2“.</translation>
    </message>
    <message>
        <source>While it was still trying to notify, %1 sent “%2”.</source>
        <translation>Während er noch zu benachrichtigen versuchte, sendete %1 „%2“.</translation>
    </message>
    <message>
        <source>%1 is out of date. %2 had flushed the group %3 earlier, before the alerts fired again.</source>
        <translation>%1 ist überholt. %2 hatte den Flush der Gruppe %3 vorher, bevor die Alarme wieder feuerten.</translation>
    </message>
    <message>
        <source>%1 is out of date. %2 had flushed the group %3 earlier, when the alerts were still firing.</source>
        <translation>%1 ist überholt. %2 hatte den Flush der Gruppe %3 vorher, als die Alarme noch feuerten.</translation>
    </message>
    <message>
        <source>A notification says what was true at its flush, however late it arrives.</source>
        <translation>Eine Benachrichtigung sagt, was bei ihrem Flush galt, egal wie spät sie ankommt.</translation>
    </message>
    <message>
        <source>%1 says that %2 is firing again, because two Prometheus servers disagree: %3 reported it as resolved, %4 as firing.</source>
        <translation>%1 sagt, dass %2 wieder feuert, weil zwei Prometheus-Server sich widersprechen: %3 meldete den Alarm als resolved, %4 als firing.</translation>
    </message>
    <message>
        <source>%1 says that %2 is resolved, because two Prometheus servers disagree: %3 reported it as resolved, %4 as firing.</source>
        <translation>%1 sagt, dass %2 resolved ist, weil zwei Prometheus-Server sich widersprechen: %3 meldete den Alarm als resolved, %4 als firing.</translation>
    </message>
    <message>
        <source>Both send the alert with the same labels, and an Alertmanager believes the latest report. When %1 flushed the group, that was the report of %2.</source>
        <translation>Beide senden den Alarm mit denselben Labels, und ein Alertmanager glaubt der neuesten Meldung. Beim Flush von %1 war das die Meldung von %2.</translation>
    </message>
    <message>
        <source>Find out why the two servers see different things. Compare their targets, and run the expression of the alert on both.</source>
        <translation>Finde heraus, warum die beiden Server Verschiedenes sehen. Vergleiche ihre Targets, und führe den Ausdruck des Alarms auf beiden aus.</translation>
    </message>
    <message>
        <source>%1 says that %2 is firing again. The “resolved” before it only meant that the alert had run out on %3.</source>
        <translation>%1 sagt, dass %2 wieder feuert. Das „resolved“ davor bedeutete nur, dass der Alarm auf %3 abgelaufen war.</translation>
    </message>
    <message>
        <source>An alert counts as resolved when it is not sent again in time. %1 last received it %2 before its flush, from %3.</source>
        <translation>Ein Alarm gilt als resolved, wenn er nicht rechtzeitig erneut gesendet wird. %1 bekam ihn zuletzt %2 vor dem Flush, von %3.</translation>
    </message>
    <message>
        <source>Find out why %1 stopped sending the alert to %2. Check whether it was down, had restarted, or could not reach %2.</source>
        <translation>Finde heraus, warum %1 den Alarm nicht mehr an %2 gesendet hat. Prüfe, ob er ausgefallen war, neu gestartet wurde oder %2 nicht erreichen konnte.</translation>
    </message>
    <message>
        <source>did not wait</source>
        <translation>wartete nicht</translation>
    </message>
    <message>
        <source>less than </source>
        <comment>a time</comment>
        <translation>weniger als </translation>
    </message>
    <message>
        <source>waited only %1%2 for its turn</source>
        <translation>wartete nur %1%2, bis er an der Reihe war</translation>
    </message>
    <message>
        <source>waited %1%2 for its turn</source>
        <translation>wartete %1%2, bis er an der Reihe war</translation>
    </message>
    <message>
        <source>%1 accepted the notification of %2 only after %3, on attempt %4</source>
        <translation>%1 nahm die Benachrichtigung von %2 erst nach %3 an, beim Versuch %4</translation>
    </message>
    <message>
        <source>an attempt of %1 to notify %2 failed</source>
        <translation>ein Versuch von %1, %2 zu benachrichtigen, scheiterte</translation>
    </message>
    <message>
        <source>%1 flushed the group %2 later</source>
        <translation>der Flush von %1 kam %2 später</translation>
    </message>
    <message>
        <source>the notification of %1 was not delivered yet</source>
        <translation>die Benachrichtigung von %1 war noch nicht zugestellt</translation>
    </message>
    <message>
        <source>%1 took %2 to answer %3</source>
        <translation>%1 brauchte %2, um %3 zu antworten</translation>
    </message>
    <message>
        <source>%1 answered %2 only %3 after that flush</source>
        <translation>%1 antwortete %2 erst %3 nach diesem Flush</translation>
    </message>
    <message>
        <source>the log entry of %1 was still on its way</source>
        <translation>der Logeintrag von %1 war noch unterwegs</translation>
    </message>
    <message>
        <source>Set %1 to more time than the receiver needs to answer.</source>
        <translation>Setze %1 auf mehr Zeit, als der Empfänger für seine Antwort braucht.</translation>
    </message>
    <message>
        <source>Keep the default of %1, 15s, or use a longer time if your receivers are slow. %2 would then have checked its log %3 after the entry was written.</source>
        <translation>Lass %1 bei der Voreinstellung 15s, oder nimm eine längere Zeit, wenn deine Empfänger langsam sind. %2 hätte dann erst %3 nach dem Schreiben des Eintrags in sein Log geschaut.</translation>
    </message>
    <message>
        <source>Raise %1, so that %2 waits clearly longer than %3. The entry was written that long after its flush.</source>
        <translation>Erhöhe %1, sodass %2 deutlich länger als %3 wartet. So lange nach seinem Flush wurde der Eintrag geschrieben.</translation>
    </message>
    <message>
        <source>when %1 started to wait for its turn</source>
        <translation>ab wann %1 gewartet hat</translation>
    </message>
    <message>
        <source>The log entry of %1 had arrived when %2 checked</source>
        <translation>Der Eintrag von %1 war da, als %2 nachsah</translation>
    </message>
    <message>
        <source>whether the log entry of %1 had reached %2</source>
        <translation>ob der Logeintrag von %1 bei %2 angekommen war</translation>
    </message>
    <message>
        <source>%1 came because %2 %3, and %4.</source>
        <translation>%1 kam aus diesem Grund: %2 %3, und %4.</translation>
    </message>
    <message>
        <source>Two notifications came because %2 %3, and %4.</source>
        <translation>Zwei Benachrichtigungen kamen aus diesem Grund: %2 %3, und %4.</translation>
    </message>
    <message>
        <source>When %1 checked its notification log, the entry of %2 had not arrived yet. So %1 sent its own notification: two are better than none.</source>
        <translation>Als %1 in sein Benachrichtigungsprotokoll schaute, war der Eintrag von %2 noch nicht da. Also hat %1 selbst benachrichtigt: Zwei Benachrichtigungen sind besser als keine.</translation>
    </message>
    <message>
        <source>A receiver can be down for longer than any --cluster.peer-timeout.</source>
        <translation>Ein Empfänger kann länger ausfallen als jedes --cluster.peer-timeout.</translation>
    </message>
    <message>
        <source>whether one of them was suspended</source>
        <translation>ob einer von ihnen angehalten war</translation>
    </message>
    <message>
        <source>Two notifications came because %1 was suspended or overloaded when it had to notify, and finished later.</source>
        <translation>Es kamen zwei Benachrichtigungen, weil %1 angehalten oder überlastet war, als er benachrichtigen musste, und erst später fertig wurde.</translation>
    </message>
    <message>
        <source>Meanwhile, %1 found no log entry and notified the receiver, too.</source>
        <translation>Inzwischen fand %1 keinen Eintrag im Log und hat den Empfänger auch benachrichtigt.</translation>
    </message>
    <message>
        <source>Find out what stopped %1 for so long. Common causes are a virtual machine that was moved or saved, an overloaded processor, and a disk that did not answer.</source>
        <translation>Finde heraus, was %1 so lange angehalten hat. Häufige Ursachen sind eine verschobene oder gesicherte virtuelle Maschine, ein überlasteter Prozessor und eine Platte, die nicht antwortet.</translation>
    </message>
    <message>
        <source>No notification came because of %1.</source>
        <translation>Es kam keine Benachrichtigung, wegen %1.</translation>
    </message>
    <message>
        <source>No notification came because of a silence by %1: %2</source>
        <translation>Es kam keine Benachrichtigung, wegen einer Silence von %1: %2</translation>
    </message>
    <message>
        <source>The silence ends at %1 on %2, unless somebody expires it earlier.</source>
        <translation>Die Silence endet um %1 am %2, wenn sie niemand früher beendet.</translation>
    </message>
    <message>
        <source>No notification came because the alerts were resolved before the group was flushed.</source>
        <translation>Es kam keine Benachrichtigung, weil die Alarme vor dem Flush der Gruppe resolved waren.</translation>
    </message>
    <message>
        <source>The group is older than this time range, so the notification may have been sent before.</source>
        <translation>Die Gruppe ist älter als dieser Zeitraum. Die Benachrichtigung kann also vorher gesendet worden sein.</translation>
    </message>
    <message>
        <source>The alerts are older than these logs, so the notification may have been sent before.</source>
        <translation>Die Alarme sind älter als diese Logs. Die Benachrichtigung kann also vorher gesendet worden sein.</translation>
    </message>
    <message>
        <source>The log of %1 ends %2 after the flush, before a notification was sent.</source>
        <translation>Das Log von %1 endet %2 nach dem Flush, bevor eine Benachrichtigung gesendet wurde.</translation>
    </message>
    <message>
        <source>The logs do not say why nobody was notified.</source>
        <translation>Die Logs zeigen nicht, warum niemand benachrichtigt wurde.</translation>
    </message>
    <message>
        <source>An inhibition rule, a silence, or a receiver without integrations would look like this. Up to version 0.27, logs do not mention silences, so add the file `silences`, too.</source>
        <translation>Eine Inhibition-Regel, eine Silence oder ein Empfänger ohne Integrationen sähe so aus. Bis Version 0.27 steht in Logs nichts über Silences, also gib auch die Datei `silences` dazu.</translation>
    </message>
    <message>
        <source>what %1 sent: its log needs --log.level=debug</source>
        <translation>was %1 gesendet hat: Dafür braucht sein Log --log.level=debug</translation>
    </message>
    <message>
        <source>Another kind of server answers at %1, such as the web port of an Alertmanager. Put the cluster port into --cluster.peer: 9094 by default.</source>
        <translation>Unter %1 antwortet eine andere Art von Server, etwa der Web-Port eines Alertmanagers. In --cluster.peer gehört der Cluster-Port, normalerweise 9094.</translation>
    </message>
    <message>
        <source>The name in %1 does not resolve. Check its spelling in --cluster.peer, and DNS.</source>
        <translation>Der Name in %1 lässt sich nicht auflösen. Prüfe die Schreibweise in --cluster.peer und das DNS.</translation>
    </message>
    <message>
        <source>Nothing listens at %1. Check that this Alertmanager is running, and its --cluster.listen-address.</source>
        <translation>Unter %1 lauscht nichts. Prüfe, ob dieser Alertmanager läuft und ob seine --cluster.listen-address stimmt.</translation>
    </message>
    <message>
        <source>TLS with %1 fails. Compare the files of --cluster.tls-config on both sides.</source>
        <translation>TLS mit %1 schlägt fehl. Vergleiche die Dateien von --cluster.tls-config auf beiden Seiten.</translation>
    </message>
    <message>
        <source>%1 closes the connection. Compare --cluster.label and --cluster.tls-config on both sides.</source>
        <translation>%1 schließt die Verbindung. Vergleiche --cluster.label und --cluster.tls-config auf beiden Seiten.</translation>
    </message>
    <message>
        <source>Check the address %1, and that no firewall or NetworkPolicy blocks it for TCP or UDP.</source>
        <translation>Prüfe die Adresse %1, und ob eine Firewall oder NetworkPolicy sie für TCP oder UDP sperrt.</translation>
    </message>
    <message>
        <source>%1 gave up notifying %2: %3</source>
        <translation>%1 hat es aufgegeben, %2 zu benachrichtigen: %3</translation>
    </message>
    <message>
        <source>%1 failed to notify %2: %3</source>
        <translation>%1 konnte %2 nicht benachrichtigen: %3</translation>
    </message>
    <message>
        <source>The log does not say about which group of alerts, nor whether a later attempt succeeded.</source>
        <translation>Das Log sagt weder, um welche Gruppe von Alarmen es ging, noch ob ein späterer Versuch gelang.</translation>
    </message>
    <message>
        <source>Correct what the error names. From version 0.33 on, the log names the group of each failure.</source>
        <translation>Behebe, was der Fehler nennt. Ab Version 0.33 nennt das Log die Gruppe jedes Fehlers.</translation>
    </message>
    <message>
        <source>All Alertmanagers share this queue. One that hangs holds it up, so the healthy ones miss these alerts, too.</source>
        <translation>Alle Alertmanager teilen sich diese Warteschlange. Hängt einer, hält er sie auf, und auch den gesunden fehlen diese Alarme.</translation>
    </message>
    <message>
        <source>This queue is only for %1. The other Alertmanagers have their own.</source>
        <translation>Diese Warteschlange gilt nur für %1. Die anderen Alertmanager haben ihre eigene.</translation>
    </message>
    <message>
        <source>The Prometheus %1 dropped %2 that were still waiting in its queue.</source>
        <translation>Der Prometheus %1 hat %2 aus seiner Warteschlange verworfen.</translation>
    </message>
    <message>
        <source>The Prometheus %1 dropped %2, because its queue was full.</source>
        <translation>Der Prometheus %1 hat %2 verworfen, weil seine Warteschlange voll war.</translation>
    </message>
    <message>
        <source>Remove --no-alertmanager.drain-notification-queue-on-shutdown.</source>
        <translation>Entferne --no-alertmanager.drain-notification-queue-on-shutdown.</translation>
    </message>
    <message>
        <source>Repair a slow Alertmanager, or shorten its timeout below `alerting`. If all are fast, raise --alertmanager.notification-queue-capacity.</source>
        <translation>Repariere einen langsamen Alertmanager, oder verkürze sein timeout unter `alerting`. Sind alle schnell, erhöhe --alertmanager.notification-queue-capacity.</translation>
    </message>
    <message>
        <source>%1 could not join the peer %2: %3</source>
        <translation>%1 konnte sich nicht mit dem Peer %2 verbinden: %3</translation>
    </message>
    <message>
        <source>Alertmanagers that are not in one cluster each send every notification.</source>
        <translation>Alertmanager, die nicht in einem Cluster sind, senden jeder für sich jede Benachrichtigung.</translation>
    </message>
    <message>
        <source>%1 refused gossip with the cluster label %2, which is not its own.</source>
        <translation>%1 hat Gossip mit dem Cluster-Label %2 abgelehnt, das nicht sein eigenes ist.</translation>
    </message>
    <message>
        <source>If it came from an Alertmanager of another cluster, that is what the label is for.</source>
        <translation>Kam es von einem Alertmanager eines anderen Clusters, hat das Label seinen Zweck erfüllt.</translation>
    </message>
    <message>
        <source>%1 could not save its silences or its notification log: %2</source>
        <translation>%1 konnte seine Silences oder sein Benachrichtigungsprotokoll nicht speichern: %2</translation>
    </message>
    <message>
        <source>A restart loses what no peer still has. Silenced alerts then notify, and notifications are repeated.</source>
        <translation>Bei einem Neustart geht verloren, was kein Peer mehr hat. Dann benachrichtigen stummgeschaltete Alarme, und Benachrichtigungen kommen erneut.</translation>
    </message>
    <message>
        <source>The Prometheus %1 could not send %2 to %3: %4</source>
        <translation>Der Prometheus %1 konnte %2 nicht an %3 senden: %4</translation>
    </message>
    <message>
        <source>Prometheus does not repeat a request. It sends firing alerts again at their next resend, after a minute by default.</source>
        <translation>Prometheus wiederholt keine Anfrage. Feuernde Alarme sendet es turnusmäßig erneut, normalerweise nach einer Minute.</translation>
    </message>
    <message>
        <source>Check that this Alertmanager is running, and that Prometheus can reach it.</source>
        <translation>Prüfe, ob dieser Alertmanager läuft und ob Prometheus ihn erreicht.</translation>
    </message>
    <message>
        <source>Make --storage.path writable for Alertmanager, and keep free space there.</source>
        <translation>Mache --storage.path für Alertmanager beschreibbar, und halte dort Platz frei.</translation>
    </message>
    <message>
        <source>Give all Alertmanagers of one cluster the same --cluster.label.</source>
        <translation>Alle Alertmanager eines Clusters brauchen dasselbe --cluster.label.</translation>
    </message>
    <message>
        <source>recorded as an event</source>
        <translation>als Ereignis aufgezeichnet</translation>
    </message>
    <message>
        <source>from its flush to its notification, minus %1 for the receiver&apos;s answer</source>
        <translation>von seinem Flush bis zu seiner Benachrichtigung, ohne %1 für die Antwort des Empfängers</translation>
    </message>
    <message>
        <source>about </source>
        <comment>a time</comment>
        <translation>etwa </translation>
    </message>
    <message>
        <source>%1 from its flush to its notification, minus %2 for the receiver&apos;s answer to the other one</source>
        <translation>%1 von seinem Flush bis zu seiner Benachrichtigung, ohne %2 für die Antwort auf die andere</translation>
    </message>
    <message>
        <source>its notification was already on its way when the entry arrived</source>
        <translation>seine Benachrichtigung war schon unterwegs, als der Eintrag ankam</translation>
    </message>
    <message>
        <source>%1waited %2%3, found no log entry</source>
        <translation>%1wartete %2%3, fand keinen Eintrag</translation>
    </message>
    <message>
        <source>position %1: </source>
        <translation>Position %1: </translation>
    </message>
    <message>
        <source>this file is packed in a way that cannot be read here. Unpack it first: %1</source>
        <translation>diese Datei ist auf eine Art gepackt, die hier nicht gelesen werden kann. Entpacke sie zuerst: %1</translation>
    </message>
    <message>
        <source>this file is damaged: %1. To read what is left of it: %2 FILE &gt; part.log</source>
        <translation>diese Datei ist beschädigt: %1. So liest du, was von ihr übrig ist: %2 DATEI &gt; teil.log</translation>
    </message>
    <message>
        <source>unpacked, this file is over 1,000 times as large. No log is like that</source>
        <translation>entpackt ist diese Datei über 1000-mal so groß. So ist kein Log</translation>
    </message>
    <message>
        <source>January</source>
        <translation>Januar</translation>
    </message>
    <message>
        <source>February</source>
        <translation>Februar</translation>
    </message>
    <message>
        <source>March</source>
        <translation>März</translation>
    </message>
    <message>
        <source>April</source>
        <translation>April</translation>
    </message>
    <message>
        <source>May</source>
        <translation>Mai</translation>
    </message>
    <message>
        <source>June</source>
        <translation>Juni</translation>
    </message>
    <message>
        <source>July</source>
        <translation>Juli</translation>
    </message>
    <message>
        <source>August</source>
        <translation>August</translation>
    </message>
    <message>
        <source>September</source>
        <translation>September</translation>
    </message>
    <message>
        <source>October</source>
        <translation>Oktober</translation>
    </message>
    <message>
        <source>November</source>
        <translation>November</translation>
    </message>
    <message>
        <source>December</source>
        <translation>Dezember</translation>
    </message>
    <message>
        <source>%1 %2 %3</source>
        <comment>day, month, year</comment>
        <translation>%1. %2 %3</translation>
    </message>
    <message>
        <source>first</source>
        <translation>erste</translation>
    </message>
    <message>
        <source>second</source>
        <translation>zweite</translation>
    </message>
    <message>
        <source>third</source>
        <translation>dritte</translation>
    </message>
    <message>
        <source>fourth</source>
        <translation>vierte</translation>
    </message>
    <message>
        <source>fifth</source>
        <translation>fünfte</translation>
    </message>
    <message>
        <source>sixth</source>
        <translation>sechste</translation>
    </message>
    <message>
        <source>seventh</source>
        <translation>siebte</translation>
    </message>
    <message>
        <source>eighth</source>
        <translation>achte</translation>
    </message>
    <message>
        <source>ninth</source>
        <translation>neunte</translation>
    </message>
    <message>
        <source>tenth</source>
        <translation>zehnte</translation>
    </message>
    <message numerus="yes">
        <source>%n more alert|%n more alerts</source>
        <translation>
            <numerusform>%n weiterer Alarm</numerusform>
            <numerusform>%n weitere Alarme</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n group|%n groups</source>
        <translation>
            <numerusform>%n Gruppe</numerusform>
            <numerusform>%n Gruppen</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n sample|%n samples</source>
        <translation>
            <numerusform>%n Messwert</numerusform>
            <numerusform>%n Messwerte</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n Alertmanager|%n Alertmanagers</source>
        <translation>
            <numerusform>%n Alertmanager</numerusform>
            <numerusform>%n Alertmanager</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n more notification|%n more notifications</source>
        <translation>
            <numerusform>%n weitere Benachrichtigung</numerusform>
            <numerusform>%n weitere Benachrichtigungen</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n log line|%n log lines</source>
        <translation>
            <numerusform>%n Log-Zeile</numerusform>
            <numerusform>%n Log-Zeilen</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n attempt|%n attempts</source>
        <translation>
            <numerusform>%n Versuch</numerusform>
            <numerusform>%n Versuche</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n event|%n events</source>
        <translation>
            <numerusform>%n Ereignis</numerusform>
            <numerusform>%n Ereignisse</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n conclusion|%n conclusions</source>
        <translation>
            <numerusform>%n Schlussfolgerung</numerusform>
            <numerusform>%n Schlussfolgerungen</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n more event|%n more events</source>
        <translation>
            <numerusform>%n weiteres Ereignis</numerusform>
            <numerusform>%n weitere Ereignisse</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n more group|%n more groups</source>
        <translation>
            <numerusform>%n weitere Gruppe</numerusform>
            <numerusform>%n weitere Gruppen</numerusform>
        </translation>
    </message>
    <message>
        <source>another Alertmanager</source>
        <translation>ein anderer Alertmanager</translation>
    </message>
    <message>
        <source>The servers start with these files.</source>
        <translation>Die Server starten mit diesen Dateien.</translation>
    </message>
    <message>
        <source>The Alertmanagers form one cluster.</source>
        <translation>Die Alertmanager bilden einen Cluster.</translation>
    </message>
    <message>
        <source>A test alert gives one notification.</source>
        <translation>Ein Testalarm ergibt eine Benachrichtigung.</translation>
    </message>
    <message>
        <source>When a Prometheus stops, you get one notification.</source>
        <translation>Wenn ein Prometheus stoppt, bekommst du eine Benachrichtigung.</translation>
    </message>
    <message>
        <source>When it starts again, you get one notification that the alert is resolved.</source>
        <translation>Wenn er wieder startet, bekommst du eine Benachrichtigung, dass der Alarm resolved ist.</translation>
    </message>
    <message>
        <source>When an Alertmanager stops, a test alert still gives one notification.</source>
        <translation>Wenn ein Alertmanager stoppt, ergibt ein Testalarm weiterhin eine Benachrichtigung.</translation>
    </message>
    <message>
        <source>DOES NOT HOLD: %1</source>
        <translation>HÄLT NICHT: %1</translation>
    </message>
    <message>
        <source>Not tried: %1</source>
        <translation>Nicht ausprobiert: %1</translation>
    </message>
    <message>
        <source>Holds: %1</source>
        <translation>Hält: %1</translation>
    </message>
    <message>
        <source>Holds after %1: %2</source>
        <translation>Hält nach %1: %2</translation>
    </message>
    <message>
        <source>Without it, the Alertmanagers lose each other or do not start.</source>
        <translation>Ohne diese Zeile verlieren die Alertmanager einander oder starten nicht.</translation>
    </message>
    <message>
        <source>Each one knows all peers, so the last one to start finds the others.</source>
        <translation>Jeder kennt alle Peers. So findet der zuletzt gestartete die anderen.</translation>
    </message>
    <message>
        <source>Without it, another team&apos;s Alertmanager could join by accident.</source>
        <translation>Ohne diese Zeile könnte der Alertmanager eines anderen Teams versehentlich beitreten.</translation>
    </message>
    <message>
        <source>Without it, Alertmanager keeps trying a dead address for six hours.</source>
        <translation>Ohne diese Zeile versucht Alertmanager es bei einer toten Adresse sechs Stunden lang.</translation>
    </message>
    <message>
        <source>With TCP only, the cluster looks healthy but sends duplicate notifications.</source>
        <translation>Nur mit TCP sieht der Cluster gesund aus, verschickt aber doppelte Benachrichtigungen.</translation>
    </message>
    <message>
        <source>Without it, recent silences can be lost at a stop.</source>
        <translation>Ohne diese Zeile können beim Stoppen neue Silences verloren gehen.</translation>
    </message>
    <message>
        <source>Without it, the server may be killed. Its next start is then slow.</source>
        <translation>Ohne diese Zeile wird der Server vielleicht hart beendet. Dann dauert der nächste Start lange.</translation>
    </message>
    <message>
        <source>Without it, systemd does not restart the server after an error.</source>
        <translation>Ohne diese Zeile startet systemd den Server nach einem Fehler nicht neu.</translation>
    </message>
    <message>
        <source>Without it, remote write and Thanos cannot tell the two servers apart.</source>
        <translation>Ohne diese Zeile können Remote Write und Thanos die beiden Server nicht unterscheiden.</translation>
    </message>
    <message>
        <source>Set explicitly, so that you notice when someone changes it.</source>
        <translation>Ausdrücklich gesetzt, damit eine Änderung auffällt.</translation>
    </message>
    <message>
        <source>Without it, both could run on one node and fail together.</source>
        <translation>Ohne diese Zeile könnten beide auf einem Knoten laufen und gemeinsam ausfallen.</translation>
    </message>
    <message>
        <source>Without it, all could run in one zone and fail together.</source>
        <translation>Sonst könnten alle in einer Zone laufen und zusammen ausfallen.</translation>
    </message>
    <message>
        <source>Without it, draining nodes could stop all of them at once.</source>
        <translation>Ohne diese Zeile könnten beim Leeren von Knoten alle gleichzeitig stoppen.</translation>
    </message>
    <message>
        <source>Without it, the Alertmanagers cannot find each other at startup.</source>
        <translation>Ohne diese Zeile finden die Alertmanager einander beim Start nicht.</translation>
    </message>
    <message>
        <source>Without it, graphs jump at each refresh.</source>
        <translation>Ohne diese Zeile springen Graphen bei jeder Aktualisierung.</translation>
    </message>
    <message>
        <source>Without it, silences and samples are lost with the pod.</source>
        <translation>Ohne diese Zeile gehen Silences und Messwerte mit dem Pod verloren.</translation>
    </message>
    <message>
        <source>Without it, silences are lost with the container.</source>
        <translation>Ohne diese Zeile gehen Silences mit dem Container verloren.</translation>
    </message>
    <message>
        <source>With one file, the servers always have the same settings.</source>
        <translation>Mit einer Datei haben die Server immer dieselben Einstellungen.</translation>
    </message>
    <message>
        <source>Without it, an alert may fire half a minute late.</source>
        <translation>Ohne diese Zeile feuert ein Alarm vielleicht eine halbe Minute zu spät.</translation>
    </message>
    <message>
        <source>Without it, nothing tells the data of the two servers apart, and both scrape at the same time.</source>
        <translation>Ohne diese Zeile lassen sich die Daten der beiden Server nicht unterscheiden, und beide scrapen gleichzeitig.</translation>
    </message>
    <message>
        <source>After a single $, the server expects the name of a variable.</source>
        <translation>Nach einem einzelnen $ erwartet der Server den Namen einer Variablen.</translation>
    </message>
    <message>
        <source>The export does not set this variable, so it writes its value.</source>
        <translation>Der Export setzt diese Variable nicht, darum schreibt er ihren Wert.</translation>
    </message>
    <message>
        <source>Without it, Alertmanager sees two different alerts and sends three notifications instead of one.</source>
        <translation>Ohne diese Zeile sieht Alertmanager zwei verschiedene Alarme und schickt drei Benachrichtigungen statt einer.</translation>
    </message>
    <message>
        <source>Behind a load balancer, an Alertmanager misses updates. It then resolves alerts late, and notifies again after the recovery.</source>
        <translation>Hinter einem Load Balancer verpasst ein Alertmanager Änderungen. Er beendet Alarme dann zu spät und benachrichtigt nach der Erholung noch einmal.</translation>
    </message>
    <message>
        <source>Without these rules, nobody notices when the pair no longer works.</source>
        <translation>Ohne diese Regeln merkt niemand, wenn das Paar nicht mehr funktioniert.</translation>
    </message>
    <message>
        <source>Without it, nobody notices when one of the servers is down.</source>
        <translation>Ohne diese Zeile merkt niemand, wenn einer der Server ausfällt.</translation>
    </message>
    <message>
        <source>If it were shorter than two scrape intervals, one failed scrape would page you.</source>
        <translation>Wäre die Zeit kürzer als zwei Scrape-Intervalle, würde dich ein einziger fehlgeschlagener Scrape wecken.</translation>
    </message>
    <message>
        <source>The lab uses a short value. This one groups the alerts of an outage into one notification.</source>
        <translation>Das Lab nutzt einen kurzen Wert. Dieser fasst die Alarme eines Ausfalls in einer Benachrichtigung zusammen.</translation>
    </message>
    <message>
        <source>If it were shorter than the last Alertmanager waits, firing and resolved could arrive in the wrong order.</source>
        <translation>Wäre das Intervall kürzer als die Wartezeit des letzten Alertmanagers, könnten firing und resolved in falscher Reihenfolge ankommen.</translation>
    </message>
    <message>
        <source>The lab&apos;s value would send a reminder every few minutes.</source>
        <translation>Mit dem Wert des Labs käme alle paar Minuten eine Erinnerung.</translation>
    </message>
    <message>
        <source>Alertmanager forgets a notification after --data.retention, and then sends it again.</source>
        <translation>Alertmanager vergisst eine Benachrichtigung nach --data.retention und schickt sie dann noch einmal.</translation>
    </message>
    <message>
        <source>Without it, nobody notices when all servers are down.</source>
        <translation>Ohne diese Zeile merkt niemand, wenn alle Server ausgefallen sind.</translation>
    </message>
    <message>
        <source>Current releases no longer accept the old one.</source>
        <translation>Aktuelle Versionen akzeptieren das alte nicht mehr.</translation>
    </message>
    <message>
        <source>new</source>
        <translation>neu</translation>
    </message>
    <message>
        <source>unchanged</source>
        <translation>unverändert</translation>
    </message>
    <message>
        <source>%1 added</source>
        <translation>%1 neu</translation>
    </message>
    <message>
        <source>%1 changed</source>
        <translation>%1 geändert</translation>
    </message>
    <message>
        <source>docker run commands</source>
        <translation>Befehle mit docker run</translation>
    </message>
    <message>
        <source>one machine</source>
        <translation>eine Maschine</translation>
    </message>
    <message>
        <source>packages and systemd</source>
        <translation>Pakete und systemd</translation>
    </message>
    <message>
        <source>plain manifests</source>
        <translation>einfache Manifeste</translation>
    </message>
    <message>
        <source>%1 is taken by another program; not published</source>
        <translation>%1 wird von einem anderen Programm verwendet; nicht veröffentlicht</translation>
    </message>
    <message>
        <source>%1 is taken by another program; published on %2 instead</source>
        <translation>%1 wird von einem anderen Programm verwendet; stattdessen auf %2 veröffentlicht</translation>
    </message>
    <message>
        <source>port %1 is taken by another program on every address of this machine; %2 listens on %3 instead</source>
        <translation>Port %1 wird auf jeder Adresse dieses Rechners von einem anderen Programm verwendet; %2 lauscht stattdessen auf %3</translation>
    </message>
    <message>
        <source>first notification</source>
        <translation>erste Benachrichtigung</translation>
    </message>
    <message>
        <source>the first notification of this group</source>
        <translation>die erste Benachrichtigung dieser Gruppe</translation>
    </message>
    <message>
        <source>new alerts in the group</source>
        <translation>neue Alarme in der Gruppe</translation>
    </message>
    <message>
        <source>an alert fires that the receiver does not know about</source>
        <translation>ein Alarm feuert, von dem der Empfänger noch nichts weiß</translation>
    </message>
    <message>
        <source>new resolved alerts in the group</source>
        <translation>weitere Alarme der Gruppe sind resolved</translation>
    </message>
    <message>
        <source>an alert of the group is resolved</source>
        <translation>ein Alarm der Gruppe ist resolved</translation>
    </message>
    <message>
        <source>all alerts resolved</source>
        <translation>alle Alarme resolved</translation>
    </message>
    <message>
        <source>all alerts of the group are resolved</source>
        <translation>alle Alarme der Gruppe sind resolved</translation>
    </message>
    <message>
        <source>repeat interval elapsed</source>
        <translation>repeat_interval abgelaufen</translation>
    </message>
    <message>
        <source>a reminder, because repeat_interval has passed</source>
        <translation>eine Erinnerung, denn repeat_interval ist abgelaufen</translation>
    </message>
    <message>
        <source>gossip not settled</source>
        <translation>Cluster noch nicht bereit</translation>
    </message>
    <message>
        <source>the cluster has not settled yet</source>
        <translation>der Cluster ist noch nicht bereit</translation>
    </message>
    <message>
        <source>a cluster that had not settled yet</source>
        <translation>eines Clusters, der noch nicht bereit war</translation>
    </message>
    <message>
        <source>inhibited</source>
        <translation>unterdrückt</translation>
    </message>
    <message>
        <source>inhibited by another alert</source>
        <translation>von einem anderen Alarm unterdrückt</translation>
    </message>
    <message>
        <source>an inhibition rule</source>
        <translation>einer Inhibition-Regel</translation>
    </message>
    <message>
        <source>muted by a time interval</source>
        <translation>stumm wegen eines Zeitintervalls</translation>
    </message>
    <message>
        <source>the route is muted at this time</source>
        <translation>die Route ist gerade stumm</translation>
    </message>
    <message>
        <source>a time interval of its route</source>
        <translation>eines Zeitintervalls seiner Route</translation>
    </message>
    <message>
        <source>outside the active time</source>
        <translation>außerhalb der aktiven Zeit</translation>
    </message>
    <message>
        <source>outside the active time of its route</source>
        <translation>außerhalb der aktiven Zeit seiner Route</translation>
    </message>
    <message>
        <source>silenced</source>
        <translation>stummgeschaltet</translation>
    </message>
    <message>
        <source>a silence</source>
        <translation>einer Silence</translation>
    </message>
    <message>
        <source>still waiting for its turn</source>
        <translation>wartet noch, bis er an der Reihe ist</translation>
    </message>
    <message>
        <source>it was still waiting for its turn</source>
        <translation>er wartete noch, bis er an der Reihe war</translation>
    </message>
    <message>
        <source>already notified</source>
        <translation>schon benachrichtigt</translation>
    </message>
    <message>
        <source>deduplicated, a peer has sent it</source>
        <translation>dedupliziert, ein Peer hat schon benachrichtigt</translation>
    </message>
    <message>
        <source>a peer&apos;s entry in the notification log</source>
        <translation>des Eintrags eines Peers im Benachrichtigungsprotokoll</translation>
    </message>
    <message>
        <source>it has already notified the receiver</source>
        <translation>er hat den Empfänger schon benachrichtigt</translation>
    </message>
    <message>
        <source>its own entry in the notification log</source>
        <translation>des eigenen Eintrags im Benachrichtigungsprotokoll</translation>
    </message>
    <message>
        <source>nothing to send</source>
        <translation>nichts zu senden</translation>
    </message>
    <message>
        <source>alerts that were already resolved</source>
        <translation>Alarmen, die schon resolved waren</translation>
    </message>
    <message>
        <source>sending failed</source>
        <translation>Senden gescheitert</translation>
    </message>
    <message>
        <source>the receiver did not accept it</source>
        <translation>der Empfänger hat sie nicht angenommen</translation>
    </message>
    <message>
        <source>queue full</source>
        <translation>Warteschlange voll</translation>
    </message>
    <message>
        <source>the gossip queue is full</source>
        <translation>die Gossip-Warteschlange ist voll</translation>
    </message>
    <message>
        <source>the receiver has no integrations</source>
        <translation>der Empfänger hat keine Integrationen</translation>
    </message>
    <message>
        <source>a receiver without integrations</source>
        <translation>eines Empfängers ohne Integrationen</translation>
    </message>
    <message>
        <source>refused, the next flush tries again</source>
        <translation>abgelehnt, der nächste Flush versucht es wieder</translation>
    </message>
    <message>
        <source>the receiver refused it, so the next flush tries again</source>
        <translation>der Empfänger hat sie abgelehnt, also versucht es der nächste Flush wieder</translation>
    </message>
    <message>
        <source>no attempt succeeded in time</source>
        <translation>kein Versuch gelang rechtzeitig</translation>
    </message>
    <message>
        <source>the flush&apos;s time ran out</source>
        <translation>die Zeit des Flushs war um</translation>
    </message>
    <message>
        <source>canceled by a reload or a shutdown</source>
        <translation>durch Neuladen oder Stoppen abgebrochen</translation>
    </message>
    <message>
        <source>interrupted</source>
        <translation>unterbrochen</translation>
    </message>
    <message>
        <source>%1, but this check needs it.</source>
        <comment>prometheus-1 is stopped</comment>
        <translation>%1, aber diese Prüfung braucht ihn.</translation>
    </message>
    <message>
        <source>Not judged: this machine was too slow for %1 and fell %2 behind. Try again at %3.</source>
        <translation>Nicht bewertet: Dieser Rechner war zu langsam für %1 und %2 im Rückstand. Versuch es noch einmal mit %3.</translation>
    </message>
    <message>
        <source>Not judged: this machine was too slow and fell %1 behind. Try again when it is less busy.</source>
        <translation>Nicht bewertet: Dieser Rechner war zu langsam und %1 im Rückstand. Versuch es noch einmal, wenn er weniger zu tun hat.</translation>
    </message>
    <message>
        <source>Cannot tell: the real programs do not say this.</source>
        <translation>Nicht feststellbar: Die echten Programme verraten das nicht.</translation>
    </message>
    <message>
        <source>%1 of %2 found.</source>
        <translation>%1 von %2 gefunden.</translation>
    </message>
    <message>
        <source>It came too early, after %1. It was expected between %2 and %3.</source>
        <translation>Es kam zu früh, nach %1. Erwartet war es zwischen %2 und %3.</translation>
    </message>
    <message>
        <source>It came too late, after %1. It was expected between %2 and %3.</source>
        <translation>Es kam zu spät, nach %1. Erwartet war es zwischen %2 und %3.</translation>
    </message>
    <message>
        <source>It came too late, after %1. It was expected within %3.</source>
        <translation>Es kam zu spät, nach %1. Erwartet war es binnen %3.</translation>
    </message>
    <message>
        <source>%1 so far.</source>
        <translation>Bisher %1.</translation>
    </message>
    <message>
        <source>They came %1 apart. Expected: %2 to %3.</source>
        <translation>Zwischen ihnen lagen %1. Erwartet: %2 bis %3.</translation>
    </message>
    <message>
        <source>They came %1 apart. Expected: at most %3.</source>
        <translation>Zwischen ihnen lagen %1. Erwartet: höchstens %3.</translation>
    </message>
    <message>
        <source>%1 did not start</source>
        <translation>%1 ist nicht gestartet</translation>
    </message>
    <message>
        <source>%1 was killed</source>
        <translation>%1 wurde abgeschossen</translation>
    </message>
    <message>
        <source>%1 still runs with its old flags. A reload reads only files, so restart it.</source>
        <translation>%1 läuft noch mit den alten Flags. Neu laden liest nur Dateien, also starte es neu.</translation>
    </message>
    <message>
        <source>The silence %1 keeps %2 from notifying. No step asks for that, so expire it on the page “Silences”.</source>
        <translation>Die Silence %1 hindert %2 am Benachrichtigen. Kein Schritt verlangt das, also beende sie auf der Seite „Silences“.</translation>
    </message>
    <message>
        <source>an alert</source>
        <translation>ein Alarm</translation>
    </message>
    <message>
        <source>This exercise sets the clock of a server. The real programs use the clock of this machine.</source>
        <translation>Diese Übung stellt die Uhr eines Servers. Die echten Programme benutzen die Uhr dieses Rechners.</translation>
    </message>
    <message>
        <source>killed by Kubernetes</source>
        <translation>von Kubernetes abgeschossen</translation>
    </message>
    <message>
        <source>stopped by Kubernetes</source>
        <translation>von Kubernetes gestoppt</translation>
    </message>
    <message>
        <source>killed by you, %1</source>
        <translation>von dir abgeschossen, %1</translation>
    </message>
    <message>
        <source>killed by the lab, %1</source>
        <translation>vom Lab abgeschossen, %1</translation>
    </message>
    <message>
        <source>paused by you, %1</source>
        <translation>von dir angehalten, %1</translation>
    </message>
    <message>
        <source>paused by the lab, %1</source>
        <translation>vom Lab angehalten, %1</translation>
    </message>
    <message>
        <source>stopped by you, %1</source>
        <translation>von dir gestoppt, %1</translation>
    </message>
    <message>
        <source>stopped by the lab, %1</source>
        <translation>vom Lab gestoppt, %1</translation>
    </message>
    <message>
        <source>answers after %1</source>
        <translation>antwortet nach %1</translation>
    </message>
    <message>
        <source>answers %1</source>
        <translation>antwortet mit %1</translation>
    </message>
    <message>
        <source>answers %1 after %2</source>
        <translation>antwortet mit %1 nach %2</translation>
    </message>
    <message>
        <source>cut</source>
        <translation>getrennt</translation>
    </message>
    <message>
        <source>degraded</source>
        <translation>verschlechtert</translation>
    </message>
    <message>
        <source>cut by you, %1</source>
        <translation>von dir getrennt, %1</translation>
    </message>
    <message>
        <source>cut by the lab, %1</source>
        <translation>vom Lab getrennt, %1</translation>
    </message>
    <message>
        <source>degraded by you, %1</source>
        <translation>von dir verschlechtert, %1</translation>
    </message>
    <message>
        <source>degraded by the lab, %1</source>
        <translation>vom Lab verschlechtert, %1</translation>
    </message>
    <message>
        <source>%1 is cut off</source>
        <translation>%1 ist vom Netz getrennt</translation>
    </message>
    <message>
        <source>%1 blocked</source>
        <comment>UDP, port 9094</comment>
        <translation>%1 gesperrt</translation>
    </message>
    <message>
        <source>its machine is off</source>
        <translation>seine Maschine ist aus</translation>
    </message>
    <message>
        <source>starting</source>
        <translation>startet</translation>
    </message>
    <message>
        <source>stopping</source>
        <translation>stoppt</translation>
    </message>
    <message>
        <source>not started</source>
        <translation>nicht gestartet</translation>
    </message>
    <message>
        <source>did not start: %1</source>
        <translation>nicht gestartet: %1</translation>
    </message>
    <message>
        <source>simulated: not reachable from outside</source>
        <translation>simuliert: von außen nicht erreichbar</translation>
    </message>
    <message>
        <source>ready</source>
        <translation>bereit</translation>
    </message>
    <message numerus="yes">
        <source>ready, %1 of %n peer|ready, %1 of %n peers</source>
        <translation>
            <numerusform>bereit, %1 von %n Peer</numerusform>
            <numerusform>bereit, %1 von %n Peers</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>settling, %1 of %n peer|settling, %1 of %n peers</source>
        <translation>
            <numerusform>noch nicht bereit, %1 von %n Peer</numerusform>
            <numerusform>noch nicht bereit, %1 von %n Peers</numerusform>
        </translation>
    </message>
    <message>
        <source>not part of the lab</source>
        <translation>nicht aus diesem Lab</translation>
    </message>
    <message>
        <source>waits %1 s, %2 left</source>
        <translation>wartet %1 s, noch %2</translation>
    </message>
    <message>
        <source>stays quiet</source>
        <translation>sendet nichts</translation>
    </message>
    <message>
        <source>sent %1, last “resolved”</source>
        <translation>%1 gesendet, zuletzt „resolved“</translation>
    </message>
    <message numerus="yes">
        <source>%n silence|%n silences</source>
        <translation>
            <numerusform>%n Silence</numerusform>
            <numerusform>%n Silences</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 of %n target up|%1 of %n targets up</source>
        <translation>
            <numerusform>%1 von %n Target erreichbar</numerusform>
            <numerusform>%1 von %n Targets erreichbar</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n alert firing|%n alerts firing</source>
        <translation>
            <numerusform>%n Alarm firing</numerusform>
            <numerusform>%n Alarme firing</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n alert pending|%n alerts pending</source>
        <translation>
            <numerusform>%n Alarm pending</numerusform>
            <numerusform>%n Alarme pending</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n pending for %1 s</source>
        <comment>alerts</comment>
        <translation>
            <numerusform>%n pending seit %1 s</numerusform>
            <numerusform>%n pending seit %1 s</numerusform>
        </translation>
    </message>
    <message>
        <source>received %1, last: %2</source>
        <translation>%1 empfangen, zuletzt: %2</translation>
    </message>
    <message>
        <source>received %1, last “resolved”</source>
        <translation>%1 empfangen, zuletzt „resolved“</translation>
    </message>
    <message numerus="yes">
        <source>received %n</source>
        <comment>notifications</comment>
        <translation>
            <numerusform>%n empfangen</numerusform>
            <numerusform>%n empfangen</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 sends a silence to %2</source>
        <translation>%1 sendet eine Silence an %2</translation>
    </message>
    <message>
        <source>%1 sends its notification log to %2</source>
        <translation>%1 sendet sein Benachrichtigungsprotokoll an %2</translation>
    </message>
    <message>
        <source>%1 sends %2 to %3</source>
        <translation>%1 sendet %2 an %3</translation>
    </message>
    <message>
        <source>%1 notifies %2</source>
        <translation>%1 benachrichtigt %2</translation>
    </message>
    <message>
        <source>%1: yes</source>
        <comment>a check</comment>
        <translation>%1: ja</translation>
    </message>
    <message>
        <source>%1: no</source>
        <comment>a check</comment>
        <translation>%1: nein</translation>
    </message>
    <message>
        <source>The lab cannot start: %1</source>
        <translation>Das Lab kann nicht starten: %1</translation>
    </message>
    <message>
        <source>Something from an earlier step was in the way, so the lab has replayed the finished steps. You keep your points.</source>
        <translation>Etwas aus einem früheren Schritt war im Weg. Darum hat das Lab die erledigten Schritte neu gespielt. Deine Punkte bleiben.</translation>
    </message>
    <message>
        <source>The lab could not solve this step. The step starts again. %1</source>
        <translation>Das Lab konnte diesen Schritt nicht lösen. Der Schritt beginnt noch einmal. %1</translation>
    </message>
    <message>
        <source>The solution took too long.</source>
        <translation>Die Lösung dauerte zu lange.</translation>
    </message>
    <message>
        <source>“resolved” after %1 from %2</source>
        <translation>„resolved“ nach %1 von %2</translation>
    </message>
    <message>
        <source>“firing” after %1 from %2</source>
        <translation>„firing“ nach %1 von %2</translation>
    </message>
    <message>
        <source>2 notifications, %1 apart</source>
        <translation>2 Benachrichtigungen im Abstand von %1</translation>
    </message>
    <message numerus="yes">
        <source>%n notification in %1|%n notifications in %1</source>
        <translation>
            <numerusform>%n Benachrichtigung in %1</numerusform>
            <numerusform>%n Benachrichtigungen in %1</numerusform>
        </translation>
    </message>
    <message>
        <source>You changed a file or a flag during the drill. Run it again.</source>
        <translation>Du hast während des Ausfalltests eine Datei oder ein Flag geändert. Starte ihn noch einmal.</translation>
    </message>
    <message>
        <source>The drill is trying the failures on a copy of your cluster.</source>
        <translation>Der Ausfalltest spielt die Ausfälle an einer Kopie deines Clusters durch.</translation>
    </message>
    <message>
        <source>the recording</source>
        <translation>die Aufzeichnung</translation>
    </message>
    <message>
        <source>Nothing was written, because the lab depends on a secret. Without it, the recording would not open or would get another grade.</source>
        <translation>Es wurde nichts geschrieben, weil das Lab von einem Geheimnis abhängt. Ohne es ließe sich die Aufzeichnung nicht öffnen oder würde anders bewertet.</translation>
    </message>
    <message>
        <source>reloaded %1</source>
        <translation>%1 neu geladen</translation>
    </message>
    <message>
        <source>You %1.</source>
        <comment>started prometheus-1</comment>
        <translation>Du hast %1.</translation>
    </message>
    <message>
        <source>Without any failure: %1</source>
        <translation>Ohne jeden Ausfall: %1</translation>
    </message>
    <message>
        <source>When %1: %2</source>
        <comment>prometheus-1 is killed</comment>
        <translation>Fall „%1“: %2</translation>
    </message>
    <message>
        <source>%1, but this step does not ask for that.</source>
        <comment>app-2 is stopped</comment>
        <translation>%1, aber dieser Schritt verlangt das nicht.</translation>
    </message>
    <message>
        <source>The link between %1 and %2 is cut</source>
        <translation>Die Verbindung zwischen %1 und %2 ist getrennt</translation>
    </message>
    <message>
        <source>The link between %1 and %2 is closed for %3</source>
        <translation>Die Verbindung zwischen %1 und %2 ist für %3 gesperrt</translation>
    </message>
    <message>
        <source>An alert that is sent by hand does not count in a challenge.</source>
        <translation>Ein von Hand gesendeter Alarm zählt in einer Challenge nicht.</translation>
    </message>
    <message>
        <source>A notification that is sent by hand does not count in a challenge.</source>
        <translation>Eine von Hand gesendete Benachrichtigung zählt in einer Challenge nicht.</translation>
    </message>
    <message>
        <source>Silence (%1)</source>
        <comment>a move</comment>
        <translation>Silence (%1)</translation>
    </message>
    <message>
        <source>“%1” is against the rules of this challenge.</source>
        <translation>„%1“ verstößt gegen die Regeln dieser Challenge.</translation>
    </message>
    <message>
        <source>Changed lines: %1. Fewest known: %2.</source>
        <translation>Geänderte Zeilen: %1. Bekanntes Minimum: %2.</translation>
    </message>
    <message>
        <source>Actions: %1. Fewest known: %2.</source>
        <translation>Aktionen: %1. Bekanntes Minimum: %2.</translation>
    </message>
    <message>
        <source>%1 found no entry from %2 in its notification log, so it notified, too.</source>
        <translation>%1 fand in seinem Benachrichtigungsprotokoll keinen Eintrag von %2 und hat deshalb auch benachrichtigt.</translation>
    </message>
    <message>
        <source>%1 found this notification in its notification log, so it sent none.</source>
        <translation>%1 fand diese Benachrichtigung in seinem Benachrichtigungsprotokoll und hat deshalb keine gesendet.</translation>
    </message>
    <message>
        <source>%1 sent at once, and %2 first waited %3 for its turn.</source>
        <translation>%1 hat sofort gesendet, und %2 hat erst %3 gewartet, bis er an der Reihe war.</translation>
    </message>
    <message>
        <source>The translation of this lab has a mistake, so you see the English text: %1</source>
        <translation>Die Übersetzung dieses Labs hat einen Fehler, darum siehst du den englischen Text: %1</translation>
    </message>
    <message>
        <source>A language model has translated this lab.</source>
        <translation>Ein Sprachmodell hat dieses Lab übersetzt.</translation>
    </message>
    <message>
        <source>Sent a test alert.</source>
        <translation>Testalarm gesendet.</translation>
    </message>
    <message>
        <source>Saved a copy of the silences.</source>
        <translation>Kopie der Silences gespeichert.</translation>
    </message>
    <message>
        <source>the first step begins</source>
        <comment>waits until</comment>
        <translation>der erste Schritt beginnt</translation>
    </message>
    <message>
        <source>%1 answers</source>
        <comment>waits until</comment>
        <translation>%1 antwortet</translation>
    </message>
    <message>
        <source>%1 (this takes longer than expected)</source>
        <comment>waits until</comment>
        <translation>%1 (das dauert länger als erwartet)</translation>
    </message>
    <message>
        <source>“%1” was never checked, because the event that starts it did not happen</source>
        <translation>„%1“ wurde nie geprüft, weil das Ereignis ausblieb, mit dem die Prüfung beginnt</translation>
    </message>
    <message>
        <source>until the lost alert is sent again</source>
        <translation>bis der verlorene Alarm erneut gesendet wird</translation>
    </message>
    <message>
        <source>until the alert arrives</source>
        <translation>bis der Alarm ankommt</translation>
    </message>
    <message>
        <source>pending</source>
        <translation>pending</translation>
    </message>
    <message>
        <source>evaluation</source>
        <translation>Auswertung</translation>
    </message>
    <message>
        <source>scrape</source>
        <translation>Scrape</translation>
    </message>
    <message>
        <source>until the start</source>
        <translation>bis zum Start</translation>
    </message>
    <message>
        <source>until the stop</source>
        <translation>bis zum Stopp</translation>
    </message>
    <message>
        <source>delivery</source>
        <translation>Zustellung</translation>
    </message>
    <message>
        <source>failed attempts</source>
        <translation>gescheiterte Versuche</translation>
    </message>
    <message>
        <source>wait for the peer</source>
        <translation>Warten auf den Peer</translation>
    </message>
    <message>
        <source>from the flush to the receiver</source>
        <translation>vom Flush bis zum Empfänger</translation>
    </message>
    <message>
        <source>wait for the cluster</source>
        <translation>Warten auf den Cluster</translation>
    </message>
    <message>
        <source>while muted</source>
        <translation>stummgeschaltet</translation>
    </message>
    <message>
        <source>group wait</source>
        <translation>Wartezeit der Gruppe</translation>
    </message>
    <message>
        <source>start delay</source>
        <translation>Startverzögerung</translation>
    </message>
    <message>
        <source>until the group is created</source>
        <translation>bis die Gruppe angelegt wird</translation>
    </message>
    <message>
        <source>the clock starts</source>
        <translation>die Zeit läuft</translation>
    </message>
    <message>
        <source>you</source>
        <comment>by whom</comment>
        <translation>dir</translation>
    </message>
    <message>
        <source>the lab</source>
        <comment>by whom</comment>
        <translation>das Lab</translation>
    </message>
    <message>
        <source>position 0</source>
        <translation>Position 0</translation>
    </message>
    <message>
        <source>positions 0 to %1</source>
        <translation>Positionen 0 bis %1</translation>
    </message>
    <message>
        <source>sends</source>
        <comment>an Alertmanager</comment>
        <translation>sendet</translation>
    </message>
    <message>
        <source>could not send</source>
        <comment>an Alertmanager</comment>
        <translation>konnte nicht senden</translation>
    </message>
    <message>
        <source>does not send</source>
        <comment>an Alertmanager</comment>
        <translation>sendet nicht</translation>
    </message>
    <message>
        <source>restored</source>
        <translation>wiederhergestellt</translation>
    </message>
    <message>
        <source>passed</source>
        <translation>bestanden</translation>
    </message>
    <message>
        <source>not decided yet</source>
        <translation>noch offen</translation>
    </message>
    <message>
        <source>%1: this machine is too slow for %2</source>
        <translation>%1: Dieser Rechner ist zu langsam für %2</translation>
    </message>
    <message>
        <source>%1 again</source>
        <comment>a speed</comment>
        <translation>wieder %1</translation>
    </message>
    <message>
        <source>You %1</source>
        <translation>Du hast %1</translation>
    </message>
    <message>
        <source>The lab %1</source>
        <translation>Das Lab hat %1</translation>
    </message>
    <message>
        <source>it has no volume</source>
        <translation>er kein Volume hat</translation>
    </message>
    <message>
        <source>closed for %1</source>
        <comment>a link, for UDP</comment>
        <translation>für %1 gesperrt</translation>
    </message>
    <message>
        <source>configuration reloaded</source>
        <translation>Konfiguration neu geladen</translation>
    </message>
    <message>
        <source>reload refused</source>
        <translation>Neuladen abgelehnt</translation>
    </message>
    <message>
        <source>learns that the silence has expired</source>
        <translation>erfährt, dass die Silence beendet ist</translation>
    </message>
    <message>
        <source>receives the silence</source>
        <translation>bekommt die Silence</translation>
    </message>
    <message>
        <source>blocked {blocked} on the link from {from} to {to}</source>
        <translation>{blocked} auf der Verbindung von {from} zu {to} gesperrt</translation>
    </message>
    <message>
        <source>cut the link from {from} to {to}</source>
        <translation>die Verbindung von {from} zu {to} getrennt</translation>
    </message>
    <message>
        <source>restored the link from {from} to {to}</source>
        <translation>die Verbindung von {from} zu {to} wiederhergestellt</translation>
    </message>
    <message>
        <source>degraded the link from {from} to {to}</source>
        <translation>die Verbindung von {from} zu {to} verschlechtert</translation>
    </message>
    <message>
        <source>is started[ by {by}]</source>
        <translation>wird gestartet[ von {by}]</translation>
    </message>
    <message>
        <source>started {node}</source>
        <translation>{node} gestartet</translation>
    </message>
    <message>
        <source>started[ by {by}]</source>
        <translation>gestartet[ durch {by}]</translation>
    </message>
    <message>
        <source>is ready</source>
        <translation>ist bereit</translation>
    </message>
    <message>
        <source>is being stopped[ by {by}]</source>
        <translation>wird gestoppt[ von {by}]</translation>
    </message>
    <message>
        <source>has stopped</source>
        <translation>ist gestoppt</translation>
    </message>
    <message>
        <source>stopped {node}</source>
        <translation>{node} gestoppt</translation>
    </message>
    <message>
        <source>stopped[ by {by}]</source>
        <translation>gestoppt[ durch {by}]</translation>
    </message>
    <message>
        <source>is killed[ by {by}]</source>
        <translation>wird abgeschossen[ von {by}]</translation>
    </message>
    <message>
        <source>killed {node}</source>
        <translation>{node} abgeschossen</translation>
    </message>
    <message>
        <source>killed[ by {by}]</source>
        <translation>abgeschossen[ durch {by}]</translation>
    </message>
    <message>
        <source>is paused[ by {by}]</source>
        <translation>wird angehalten[ von {by}]</translation>
    </message>
    <message>
        <source>paused {node}</source>
        <translation>{node} angehalten</translation>
    </message>
    <message>
        <source>paused[ by {by}]</source>
        <translation>angehalten[ durch {by}]</translation>
    </message>
    <message>
        <source>is resumed[ by {by}]</source>
        <translation>wird fortgesetzt[ von {by}]</translation>
    </message>
    <message>
        <source>resumed {node}</source>
        <translation>{node} fortgesetzt</translation>
    </message>
    <message>
        <source>resumed[ by {by}]</source>
        <translation>fortgesetzt[ durch {by}]</translation>
    </message>
    <message>
        <source>has its disk wiped[ by {by}][, because {no_volume}]</source>
        <translation>hat eine leere Platte[, gelöscht von {by}][, weil {no_volume}]</translation>
    </message>
    <message>
        <source>wiped the disk of {node}</source>
        <translation>die Platte von {node} gelöscht</translation>
    </message>
    <message>
        <source>disk wiped[ by {by}]</source>
        <translation>Platte gelöscht[ durch {by}]</translation>
    </message>
    <message>
        <source>has a clock that is {by_seconds} s off[, set by {by}]</source>
        <translation>hat eine um {by_seconds} s falsche Uhr[, verstellt von {by}]</translation>
    </message>
    <message>
        <source>set the clock of {node}</source>
        <translation>die Uhr von {node} verstellt</translation>
    </message>
    <message>
        <source>clock {by_seconds} s off[ by {by}]</source>
        <translation>Uhr um {by_seconds} s verstellt[ durch {by}]</translation>
    </message>
    <message>
        <source>did not start: {error}</source>
        <translation>ist nicht gestartet: {error}</translation>
    </message>
    <message>
        <source>did not start</source>
        <translation>nicht gestartet</translation>
    </message>
    <message>
        <source>does not answer[: {error}]</source>
        <translation>antwortet nicht[: {error}]</translation>
    </message>
    <message>
        <source>does not answer</source>
        <translation>antwortet nicht</translation>
    </message>
    <message>
        <source>answers again</source>
        <translation>antwortet wieder</translation>
    </message>
    <message>
        <source>the link from {from} to {to} is {state}[ by {by}]</source>
        <translation>die Verbindung von {from} zu {to} wurde[ von {by}] {state}</translation>
    </message>
    <message>
        <source>{state}[ by {by}]</source>
        <translation>{state}[ durch {by}]</translation>
    </message>
    <message>
        <source>{level}: [{component}: ]{msg}[: {err}]</source>
        <translation>{level}: [{component}: ]{msg}[: {err}]</translation>
    </message>
    <message>
        <source>reloads its configuration[: {error}]</source>
        <translation>lädt seine Konfiguration neu[: {error}]</translation>
    </message>
    <message>
        <source>{reload_result}</source>
        <translation>{reload_result}</translation>
    </message>
    <message>
        <source>joins the cluster[, added by {by}]</source>
        <translation>kommt in den Cluster[, hinzugefügt von {by}]</translation>
    </message>
    <message>
        <source>added {node}</source>
        <translation>{node} hinzugefügt</translation>
    </message>
    <message>
        <source>added[ by {by}]</source>
        <translation>hinzugefügt[ durch {by}]</translation>
    </message>
    <message>
        <source>is removed from the cluster[ by {by}]</source>
        <translation>wird aus dem Cluster entfernt[ von {by}]</translation>
    </message>
    <message>
        <source>removed {node}</source>
        <translation>{node} entfernt</translation>
    </message>
    <message>
        <source>removed[ by {by}]</source>
        <translation>entfernt[ durch {by}]</translation>
    </message>
    <message>
        <source>is moved to another machine[ by {by}]</source>
        <translation>wird[ von {by}] auf eine andere Maschine verschoben</translation>
    </message>
    <message>
        <source>moved {node}</source>
        <translation>{node} verschoben</translation>
    </message>
    <message>
        <source>moved[ by {by}]</source>
        <translation>verschoben[ von {by}]</translation>
    </message>
    <message>
        <source>is back in the cluster[, restored by {by}]</source>
        <translation>ist zurück im Cluster[, zurückgeholt von {by}]</translation>
    </message>
    <message>
        <source>restored {node}</source>
        <translation>{node} zurückgeholt</translation>
    </message>
    <message>
        <source>restored[ by {by}]</source>
        <translation>wiederhergestellt[ durch {by}]</translation>
    </message>
    <message>
        <source>has a new {file}[ from {by}], not loaded yet</source>
        <translation>hat eine neue Datei {file}[ von {by}], noch nicht geladen</translation>
    </message>
    <message>
        <source>changed {file} of {node}</source>
        <translation>{file} von {node} geändert</translation>
    </message>
    <message>
        <source>new {file}[ by {by}]</source>
        <translation>neue {file}[ durch {by}]</translation>
    </message>
    <message>
        <source>has new flags[ from {by}] for its next start</source>
        <translation>hat neue Flags[ von {by}] für den nächsten Start</translation>
    </message>
    <message>
        <source>changed the flags of {node}</source>
        <translation>die Flags von {node} geändert</translation>
    </message>
    <message>
        <source>new flags[ by {by}]</source>
        <translation>neue Flags[ durch {by}]</translation>
    </message>
    <message>
        <source>forwards a request from {from} to {to}</source>
        <translation>leitet eine Anfrage von {from} an {to} weiter</translation>
    </message>
    <message>
        <source>fails its {probe}: {error}</source>
        <translation>besteht seine {probe} nicht: {error}</translation>
    </message>
    <message>
        <source>has failed its {probe} {failures}× in a row, so Kubernetes stops it</source>
        <translation>hat seine {probe} {failures}× in Folge nicht bestanden, also stoppt Kubernetes ihn</translation>
    </message>
    <message>
        <source>{probe} failed {failures}×</source>
        <translation>{probe} {failures}× gescheitert</translation>
    </message>
    <message>
        <source>has ended again, so Kubernetes waits {wait} s before the next start</source>
        <translation>hat wieder geendet, also wartet Kubernetes {wait} s bis zum nächsten Start</translation>
    </message>
    <message>
        <source>back-off {wait} s</source>
        <translation>Back-off {wait} s</translation>
    </message>
    <message>
        <source>counts as ready in Kubernetes</source>
        <translation>gilt in Kubernetes als bereit</translation>
    </message>
    <message>
        <source>no longer counts as ready in Kubernetes</source>
        <translation>gilt in Kubernetes nicht mehr als bereit</translation>
    </message>
    <message>
        <source>is replaced, because its StatefulSet has changed</source>
        <translation>wird ersetzt, weil sich sein StatefulSet geändert hat</translation>
    </message>
    <message>
        <source>is evicted from {machine}</source>
        <translation>wird von {machine} geräumt</translation>
    </message>
    <message>
        <source>evicted</source>
        <translation>geräumt</translation>
    </message>
    <message>
        <source>is not evicted, because of the budget {budget}[: {ready} ready, and {needed} must stay]</source>
        <translation>wird wegen des Budgets {budget} nicht geräumt[: bereit {ready}, verlangt {needed}]</translation>
    </message>
    <message>
        <source>has no machine[. Cordoned or off: {closed}][. Too close to other pods: {taken}]</source>
        <translation>hat keine Maschine[. Gesperrt oder aus: {closed}][. Zu nah an anderen Pods: {taken}]</translation>
    </message>
    <message>
        <source>Pending</source>
        <translation>Pending</translation>
    </message>
    <message>
        <source>is placed on {machine}[, beside {beside}]</source>
        <translation>wird auf {machine} gelegt[, neben {beside}]</translation>
    </message>
    <message>
        <source>placed on {machine}</source>
        <translation>auf {machine} gelegt</translation>
    </message>
    <message>
        <source>accepts from {from}: {open}</source>
        <translation>nimmt von {from} an: {open}</translation>
    </message>
    <message>
        <source>cordons {machine}</source>
        <translation>sperrt {machine}</translation>
    </message>
    <message>
        <source>has drained {machine}</source>
        <translation>hat {machine} geräumt</translation>
    </message>
    <message>
        <source>{machine} is empty</source>
        <translation>{machine} ist leer</translation>
    </message>
    <message>
        <source>uncordons {machine}</source>
        <translation>gibt {machine} frei</translation>
    </message>
    <message>
        <source>StatefulSet {statefulset}: {ready} of {replicas} ready, {updated} up to date</source>
        <translation>StatefulSet {statefulset}: {ready} von {replicas} bereit, {updated} aktuell</translation>
    </message>
    <message>
        <source>has restored {series} series from its write-ahead log</source>
        <translation>hat {series} Reihen aus dem Write-Ahead-Log wiederhergestellt</translation>
    </message>
    <message>
        <source>found damage in its write-ahead log and removed everything after it[: {error}]</source>
        <translation>hat einen Schaden im Write-Ahead-Log gefunden und alles danach entfernt[: {error}]</translation>
    </message>
    <message>
        <source>discovers {targets} through {source}, for the job {job}</source>
        <translation>entdeckt {targets} über {source}, für den Job {job}</translation>
    </message>
    <message>
        <source>{source} no longer lists {targets}, for the job {job}</source>
        <translation>{source} nennt {targets} nicht mehr, für den Job {job}</translation>
    </message>
    <message>
        <source>could not get targets from {source}, and keeps the known ones[: {error}]</source>
        <translation>konnte von {source} keine Targets bekommen und behält die bekannten[: {error}]</translation>
    </message>
    <message>
        <source>scraped {to}[: {samples}]</source>
        <translation>hat {to} gescrapt[: {samples}]</translation>
    </message>
    <message>
        <source>could not scrape {to}[: {why}][: {error}]</source>
        <translation>konnte {to} nicht scrapen[: {why}][: {error}]</translation>
    </message>
    <message>
        <source>finds {to} up</source>
        <translation>stellt fest, dass {to} erreichbar ist</translation>
    </message>
    <message>
        <source>{host} is up</source>
        <translation>{host} ist erreichbar</translation>
    </message>
    <message>
        <source>finds {instance} down: {error}</source>
        <translation>stellt fest, dass {instance} ausgefallen ist: {error}</translation>
    </message>
    <message>
        <source>{host} is down</source>
        <translation>{host} ist ausgefallen</translation>
    </message>
    <message>
        <source>{alertname}[ for {instance}] is pending</source>
        <translation>{alertname}[ für {instance}] ist pending</translation>
    </message>
    <message>
        <source>{alertname}[ for {instance}] fires</source>
        <translation>{alertname}[ für {instance}] feuert</translation>
    </message>
    <message>
        <source>{alertname}[ for {instance}] is resolved</source>
        <translation>{alertname}[ für {instance}] ist resolved</translation>
    </message>
    <message>
        <source>{alertname}[ for {instance}] was pending and never fired</source>
        <translation>{alertname}[ für {instance}] war pending und hat nie gefeuert</translation>
    </message>
    <message>
        <source>never fired</source>
        <translation>hat nie gefeuert</translation>
    </message>
    <message>
        <source>rule {rule} failed: {error}</source>
        <translation>Regel {rule} ist gescheitert: {error}</translation>
    </message>
    <message>
        <source>sends {alerts} to {to}[: {alertname}]</source>
        <translation>sendet {alerts} an {to}[: {alertname}]</translation>
    </message>
    <message>
        <source>{to} accepted {alerts}</source>
        <translation>{to} hat {alerts} angenommen</translation>
    </message>
    <message>
        <source>{to} did not accept {alerts}[: {why}][: {error}]</source>
        <translation>{to} hat {alerts} nicht angenommen[: {why}][: {error}]</translation>
    </message>
    <message>
        <source>no Alertmanager received {alerts}[ ({alertname})][: {why}]</source>
        <translation>kein Alertmanager hat {alerts} bekommen[ ({alertname})][: {why}]</translation>
    </message>
    <message>
        <source>no Alertmanager accepts its alerts</source>
        <translation>kein Alertmanager nimmt seine Alarme an</translation>
    </message>
    <message>
        <source>sends {samples} to {to}[, attempt {attempt}]</source>
        <translation>sendet {samples} an {to}[, Versuch {attempt}]</translation>
    </message>
    <message>
        <source>{to} accepted {samples}</source>
        <translation>{to} hat {samples} angenommen</translation>
    </message>
    <message>
        <source>{to} did not accept {samples}: {error}. Next attempt in {again} s</source>
        <translation>{to} hat {samples} nicht angenommen: {error}. Nächster Versuch in {again} s</translation>
    </message>
    <message>
        <source>loses {samples}, because {to} refuses them for good: {error}</source>
        <translation>verliert {samples}, weil {to} sie endgültig ablehnt: {error}</translation>
    </message>
    <message>
        <source>loses samples</source>
        <translation>verliert Messwerte</translation>
    </message>
    <message>
        <source>cannot send to {to}: {error}. New samples wait in the write-ahead log</source>
        <translation>kann nicht an {to} senden: {error}. Neue Messwerte warten im Write-Ahead-Log</translation>
    </message>
    <message>
        <source>cannot send to {to}</source>
        <translation>kann nicht an {to} senden</translation>
    </message>
    <message>
        <source>sends to {to} again[, {behind} s behind]</source>
        <translation>sendet wieder an {to}[, {behind} s im Rückstand]</translation>
    </message>
    <message>
        <source>sends to {to} again</source>
        <translation>sendet wieder an {to}</translation>
    </message>
    <message>
        <source>changes its parallel requests to {to} from {before} to {shards}</source>
        <translation>sendet an {to} jetzt {shards} statt {before} Anfragen gleichzeitig</translation>
    </message>
    <message>
        <source>stores {samples} from {from}</source>
        <translation>speichert {samples} von {from}</translation>
    </message>
    <message>
        <source>refuses samples from {from}: {error}</source>
        <translation>lehnt Messwerte von {from} ab: {error}</translation>
    </message>
    <message>
        <source>refuses samples from {from}</source>
        <translation>lehnt Messwerte von {from} ab</translation>
    </message>
    <message>
        <source>ignores {samples} from {replica}, because {elected} is elected</source>
        <translation>ignoriert {samples} von {replica}, denn {elected} ist gewählt</translation>
    </message>
    <message>
        <source>now accepts samples from {replica}[, after {silence} s without {before}]</source>
        <translation>nimmt jetzt die Messwerte von {replica} an[, nach {silence} s ohne {before}]</translation>
    </message>
    <message>
        <source>accepts samples from {replica}</source>
        <translation>nimmt Messwerte von {replica} an</translation>
    </message>
    <message>
        <source>received {alertname}[ for {instance}][ from {from}]: {status}</source>
        <translation>bekam {alertname}[ für {instance}][ von {from}]: {status}</translation>
    </message>
    <message>
        <source>updated {alertname}[ for {instance}], which it already had</source>
        <translation>hat {alertname}[ für {instance}] aktualisiert, den es schon kannte</translation>
    </message>
    <message>
        <source>new group {group}[, waits {group_wait} s for more alerts]</source>
        <translation>neue Gruppe {group}[, wartet {group_wait} s auf weitere Alarme]</translation>
    </message>
    <message>
        <source>group waits {group_span}</source>
        <translation>Gruppe wartet {group_span}</translation>
    </message>
    <message>
        <source>flushes group {group}[: {firing} firing][, {resolved} resolved]</source>
        <translation>Flush der Gruppe {group}[: {firing} firing][, {resolved} resolved]</translation>
    </message>
    <message>
        <source>waits for its turn[: {text}]</source>
        <translation>wartet, bis er an der Reihe ist[: {text}]</translation>
    </message>
    <message>
        <source>waits for {turns_before}</source>
        <translation>wartet auf {turns_before}</translation>
    </message>
    <message>
        <source>{outcome}[: {reason}][. {more}]</source>
        <translation>{outcome}[: {reason}][. {more}]</translation>
    </message>
    <message>
        <source>{decided}: {reason_in_short}</source>
        <translation>{decided}: {reason_in_short}</translation>
    </message>
    <message>
        <source>notifies {to}[: {status}][, attempt {attempt}]</source>
        <translation>benachrichtigt {to}[: {status}][, Versuch {attempt}]</translation>
    </message>
    <message>
        <source>notifies {to}</source>
        <translation>benachrichtigt {to}</translation>
    </message>
    <message>
        <source>{integration} of {receiver} sends {bytes} bytes[: {method} {url}]</source>
        <translation>{integration} von {receiver} sendet {bytes} Bytes[: {method} {url}]</translation>
    </message>
    <message>
        <source>{to} accepted the notification[: {status}][, {reason}]</source>
        <translation>{to} hat die Benachrichtigung angenommen[: {status}][, {reason}]</translation>
    </message>
    <message>
        <source>could not send: {error}</source>
        <translation>konnte nicht benachrichtigen: {error}</translation>
    </message>
    <message>
        <source>receives a[ {status}] notification from {from}[: {alertname}][ ({instances})][: {title}]</source>
        <translation>bekommt eine Benachrichtigung[ ({status})] von {from}[: {alertname}][ ({instances})][: {title}]</translation>
    </message>
    <message>
        <source>notified by {from}</source>
        <translation>benachrichtigt von {from}</translation>
    </message>
    <message>
        <source>refuses a[ {status}] notification from {from} with the status {answer}[: {alertname}]</source>
        <translation>lehnt eine Benachrichtigung[ ({status})] von {from} mit dem Status {answer} ab[: {alertname}]</translation>
    </message>
    <message>
        <source>gets a new silence {matchers}</source>
        <translation>bekommt eine neue Silence {matchers}</translation>
    </message>
    <message>
        <source>created a silence on {node}</source>
        <translation>auf {node} eine Silence angelegt</translation>
    </message>
    <message>
        <source>new silence</source>
        <translation>neue Silence</translation>
    </message>
    <message>
        <source>changes the silence {id}[: {matchers}]</source>
        <translation>ändert die Silence {id}[: {matchers}]</translation>
    </message>
    <message>
        <source>silence changed</source>
        <translation>Silence geändert</translation>
    </message>
    <message>
        <source>expires the silence {matchers}</source>
        <translation>beendet die Silence {matchers}</translation>
    </message>
    <message>
        <source>expired a silence on {node}</source>
        <translation>auf {node} eine Silence beendet</translation>
    </message>
    <message>
        <source>silence expired</source>
        <translation>Silence beendet</translation>
    </message>
    <message>
        <source>receives a silence by gossip, now {state}</source>
        <translation>bekommt per Gossip eine Silence, jetzt {state}</translation>
    </message>
    <message>
        <source>{silence_now}</source>
        <translation>{silence_now}</translation>
    </message>
    <message>
        <source>logs that {receiver} was notified[ about {group}]</source>
        <translation>notiert, dass {receiver} benachrichtigt wurde[ (Gruppe {group})]</translation>
    </message>
    <message>
        <source>learns by gossip from {from} that {receiver} was notified[ about {group}]</source>
        <translation>erfährt per Gossip von {from}, dass {receiver} benachrichtigt wurde[ (Gruppe {group})]</translation>
    </message>
    <message>
        <source>sends {message} by gossip to {to}[ about {about}][, {bytes} bytes][ by {transport}]</source>
        <translation>sendet {message} per Gossip an {to}[ über {about}][, {bytes} Bytes][ per {transport}]</translation>
    </message>
    <message>
        <source>receives {message} by gossip from {from}[ about {about}][, {bytes} bytes][ by {transport}]</source>
        <translation>bekommt {message} per Gossip von {from}[ über {about}][, {bytes} Bytes][ per {transport}]</translation>
    </message>
    <message>
        <source>{message} is too large for UDP[ ({bytes} bytes)], so it is sent by TCP[ to {members}]</source>
        <translation>{message} ist zu groß für UDP[ ({bytes} Bytes)] und geht deshalb per TCP[ an {members}]</translation>
    </message>
    <message>
        <source>{message} is not sent by gossip[: {reason}]</source>
        <translation>{message} wird nicht per Gossip gesendet[: {reason}]</translation>
    </message>
    <message>
        <source>sees {member} in the cluster</source>
        <translation>sieht {member} im Cluster</translation>
    </message>
    <message>
        <source>{member} answers again</source>
        <translation>{member} antwortet wieder</translation>
    </message>
    <message>
        <source>{member} has left the cluster</source>
        <translation>{member} hat den Cluster verlassen</translation>
    </message>
    <message>
        <source>{member} does not answer, so it is suspected</source>
        <translation>{member} antwortet nicht und steht deshalb unter Verdacht</translation>
    </message>
    <message>
        <source>{from} suspects {member}, too</source>
        <translation>{from} verdächtigt {member} auch</translation>
    </message>
    <message>
        <source>declares {member} dead</source>
        <translation>erklärt {member} für tot</translation>
    </message>
    <message>
        <source>{member} does not answer</source>
        <translation>{member} antwortet nicht</translation>
    </message>
    <message>
        <source>{member} says that it is alive</source>
        <translation>{member} sagt, dass er lebt</translation>
    </message>
    <message>
        <source>{theirs} uses the name of {member}, so it is ignored</source>
        <translation>{theirs} verwendet den Namen von {member} und wird deshalb ignoriert</translation>
    </message>
    <message>
        <source>has settled, with {members} in the cluster</source>
        <translation>ist bereit, mit {members} im Cluster</translation>
    </message>
    <message>
        <source>is at position {position}[ in a cluster with {members}]</source>
        <translation>ist auf Position {position}[ in einem Cluster mit {members}]</translation>
    </message>
    <message>
        <source>opened {what}</source>
        <translation>hat {what} geöffnet</translation>
    </message>
    <message>
        <source>answered {id}: {value}</source>
        <translation>hat {id} beantwortet: {value}</translation>
    </message>
    <message>
        <source>answered “{value}”</source>
        <translation>„{value}“ geantwortet</translation>
    </message>
    <message>
        <source>step “{title}” begins</source>
        <translation>Schritt „{title}“ beginnt</translation>
    </message>
    <message>
        <source>round “{title}” begins</source>
        <translation>Runde „{title}“ beginnt</translation>
    </message>
    <message>
        <source>a move in the challenge: {fault_label}</source>
        <translation>ein Zug in der Challenge: {fault_label}</translation>
    </message>
    <message>
        <source>the drill begins</source>
        <translation>der Ausfalltest beginnt</translation>
    </message>
    <message>
        <source>the drill has done {done} of {all} runs</source>
        <translation>der Ausfalltest hat {done} von {all} Läufen geschafft</translation>
    </message>
    <message>
        <source>the drill is over</source>
        <translation>der Ausfalltest ist zu Ende</translation>
    </message>
    <message>
        <source>step “{title}” is done</source>
        <translation>Schritt „{title}“ ist fertig</translation>
    </message>
    <message>
        <source>check “{title}”: {verdict}</source>
        <translation>Prüfung „{title}“: {verdict}</translation>
    </message>
    <message>
        <source>the cluster is ready</source>
        <translation>der Cluster ist bereit</translation>
    </message>
    <message>
        <source>the lab runs at {pace}</source>
        <translation>das Lab läuft mit {pace}</translation>
    </message>
    <message>
        <source>finished: {verdict}[, {score} points]</source>
        <translation>fertig: {verdict}[, {score} Punkte]</translation>
    </message>
    <message>
        <source>sent</source>
        <comment>a notification</comment>
        <translation>gesendet</translation>
    </message>
    <message>
        <source>failed</source>
        <comment>a notification</comment>
        <translation>gescheitert</translation>
    </message>
    <message>
        <source>not sent</source>
        <comment>a notification</comment>
        <translation>nicht gesendet</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <comment>a node, and what it tells</comment>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>group waited</source>
        <comment>and how long</comment>
        <translation>Gruppe wartete</translation>
    </message>
    <message>
        <source>%1: it loses the alerts that were waiting</source>
        <comment>killed by you</comment>
        <translation>%1: die wartenden Alarme gehen verloren</translation>
    </message>
    <message>
        <source>%1 towards %2</source>
        <comment>cut, alertmanager-2</comment>
        <translation>%1 in Richtung %2</translation>
    </message>
    <message>
        <source>%1 is down</source>
        <translation>%1 ist ausgefallen</translation>
    </message>
    <message>
        <source>failed scrape</source>
        <translation>gescheiterter Scrape</translation>
    </message>
    <message>
        <source>scrape</source>
        <comment>a noun</comment>
        <translation>Scrape</translation>
    </message>
    <message>
        <source>%1 for %2</source>
        <comment>an alert, and where</comment>
        <translation>%1 für %2</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <comment>app-1 is down: pending</comment>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>new alert: %1</source>
        <translation>neuer Alarm: %1</translation>
    </message>
    <message>
        <source>waits</source>
        <comment>and how long</comment>
        <translation>wartet</translation>
    </message>
    <message>
        <source>group waits</source>
        <comment>and how long</comment>
        <translation>Gruppe wartet</translation>
    </message>
    <message>
        <source>flush</source>
        <comment>a noun</comment>
        <translation>Flush</translation>
    </message>
    <message>
        <source>tries again</source>
        <translation>versucht es erneut</translation>
    </message>
    <message>
        <source>notifies</source>
        <translation>benachrichtigt</translation>
    </message>
    <message>
        <source>%1: resolved</source>
        <comment>notifies webhook</comment>
        <translation>%1: resolved</translation>
    </message>
    <message>
        <source>no log entry</source>
        <translation>kein Protokolleintrag</translation>
    </message>
    <message>
        <source>%1: no entry in its log</source>
        <comment>notifies webhook</comment>
        <translation>%1: kein Eintrag im Protokoll</translation>
    </message>
    <message>
        <source>%1, attempt %2</source>
        <translation>%1, Versuch %2</translation>
    </message>
    <message>
        <source>%1: heartbeat</source>
        <comment>notifies webhook</comment>
        <translation>%1: Heartbeat</translation>
    </message>
    <message>
        <source>%1: reminder</source>
        <comment>notifies webhook</comment>
        <translation>%1: Erinnerung</translation>
    </message>
    <message>
        <source>%1 from %2</source>
        <comment>duplicate, alertmanager-2</comment>
        <translation>%1 von %2</translation>
    </message>
    <message>
        <source>packet with the silence for %1 is lost at the cut</source>
        <translation>Paket mit der Silence für %1 geht an der Trennung verloren</translation>
    </message>
    <message>
        <source>log entry for %1 is lost at the cut</source>
        <translation>Protokolleintrag für %1 geht an der Trennung verloren</translation>
    </message>
    <message>
        <source>packet lost</source>
        <translation>Paket verloren</translation>
    </message>
    <message>
        <source>log entry lost</source>
        <translation>Protokolleintrag verloren</translation>
    </message>
    <message>
        <source>receives the log entry</source>
        <translation>erhält den Protokolleintrag</translation>
    </message>
    <message>
        <source>%1 earlier alerts are firing</source>
        <translation>%1 frühere Alarme feuern</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <comment>waits for position 0: 3 s</comment>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <comment>a group, and what happens to it</comment>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>the whole file</source>
        <translation>die ganze Datei</translation>
    </message>
    <message>
        <source>comments</source>
        <translation>Kommentare</translation>
    </message>
    <message>
        <source>whatever may be a secret, because the file has a mistake</source>
        <translation>alles, was ein Geheimnis sein könnte, weil die Datei einen Fehler hat</translation>
    </message>
    <message>
        <source>%1, line %2</source>
        <translation>%1, Zeile %2</translation>
    </message>
    <message>
        <source>a password, a token or a part of an address</source>
        <translation>ein Passwort, ein Token oder ein Teil einer Adresse</translation>
    </message>
    <message>
        <source>Nothing was written, because %1 would contain a secret from %2. Check whether the secret is also used as a name.</source>
        <translation>Es wurde nichts geschrieben, weil %1 ein Geheimnis aus %2 enthalten würde. Prüfe, ob das Geheimnis auch als Name verwendet wird.</translation>
    </message>
    <message>
        <source>an address starts with http:// or https://</source>
        <translation>eine Adresse beginnt mit http:// oder https://</translation>
    </message>
    <message>
        <source>this is not an address. Write it as http://HOST:PORT, or http://HOST/PATH behind a proxy</source>
        <translation>das ist keine Adresse. Schreib sie als http://HOST:PORT, oder hinter einem Proxy als http://HOST/PFAD</translation>
    </message>
    <message>
        <source>leave out the question mark and what follows. A token belongs into the file of --http.config.file</source>
        <translation>lass das Fragezeichen und alles danach weg. Ein Token gehört in die Datei von --http.config.file</translation>
    </message>
    <message>
        <source>No server reports whether this Prometheus has a replica. If it has one, name both.</source>
        <translation>Kein Server meldet, ob dieser Prometheus ein Replikat hat. Hat er eines, nenne beide.</translation>
    </message>
    <message>
        <source>it redirects to %1</source>
        <translation>er leitet zu %1 weiter</translation>
    </message>
    <message>
        <source>it redirects to another address</source>
        <translation>er leitet zu einer anderen Adresse weiter</translation>
    </message>
    <message>
        <source>nobody has allowed this address</source>
        <translation>niemand hat diese Adresse erlaubt</translation>
    </message>
    <message>
        <source>the answer is larger than %1</source>
        <translation>die Antwort ist größer als %1</translation>
    </message>
    <message>
        <source>no answer within %1</source>
        <translation>keine Antwort innerhalb von %1</translation>
    </message>
    <message>
        <source>The configuration could not be read: %1.</source>
        <translation>Die Konfiguration ließ sich nicht lesen: %1.</translation>
    </message>
    <message>
        <source>The flags could not be read: %1.</source>
        <translation>Die Flags ließen sich nicht lesen: %1.</translation>
    </message>
    <message>
        <source>The rules could not be read: %1.</source>
        <translation>Die Regeln ließen sich nicht lesen: %1.</translation>
    </message>
    <message>
        <source>The result of the last reload could not be read: %1.</source>
        <translation>Das Ergebnis des letzten Neuladens ließ sich nicht lesen: %1.</translation>
    </message>
    <message>
        <source>The list of its Alertmanagers could not be read: %1.</source>
        <translation>Die Liste seiner Alertmanager ließ sich nicht lesen: %1.</translation>
    </message>
    <message>
        <source>The targets could not be read: %1.</source>
        <translation>Die Targets ließen sich nicht lesen: %1.</translation>
    </message>
    <message>
        <source>The alerts could not be read: %1.</source>
        <translation>Die Alarme ließen sich nicht lesen: %1.</translation>
    </message>
    <message>
        <source>The silences could not be read: %1.</source>
        <translation>Die Silences ließen sich nicht lesen: %1.</translation>
    </message>
    <message>
        <source>The counters could not be read: %1.</source>
        <translation>Die Zähler ließen sich nicht lesen: %1.</translation>
    </message>
    <message>
        <source>The metrics do not count attempts to notify, so a receiver that fails now would not show.</source>
        <translation>Die Metriken zählen keine Zustellversuche. Ein Empfänger, der gerade ausfällt, bliebe also unbemerkt.</translation>
    </message>
    <message>
        <source>The metrics do not count failures to save silences and the notification log.</source>
        <translation>Die Metriken zählen keine Fehler beim Speichern der Silences und des Benachrichtigungsprotokolls.</translation>
    </message>
    <message>
        <source>The metrics show no gossip over UDP yet. Check that the gossip port is open for UDP, too.</source>
        <translation>Die Metriken zeigen noch kein Gossip über UDP. Prüf, ob der Gossip-Port auch für UDP offen ist.</translation>
    </message>
    <message>
        <source>Alertmanager does not report its flags. To check them, too, run halab check on your files.</source>
        <translation>Alertmanager meldet seine Flags nicht. Um auch sie zu prüfen, führe halab check mit deinen Dateien aus.</translation>
    </message>
    <message>
        <source>This Alertmanager is a part of %1, which does not report its replicas.</source>
        <translation>Dieser Alertmanager ist ein Teil von %1, das seine Replikate nicht meldet.</translation>
    </message>
    <message>
        <source>Gossip is still settling, so peers may be missing.</source>
        <translation>Das Gossip pendelt sich noch ein, also können Peers fehlen.</translation>
    </message>
    <message>
        <source>No server reports whether its data outlives a restart.</source>
        <translation>Kein Server meldet, ob seine Daten einen Neustart überstehen.</translation>
    </message>
    <message>
        <source>Prometheus does not show the jobs of scrape_config_files.</source>
        <translation>Prometheus zeigt die Jobs aus scrape_config_files nicht.</translation>
    </message>
    <message>
        <source>This server could not be asked, so it was not compared with the others.</source>
        <translation>Dieser Server ließ sich nicht abfragen und wurde deshalb nicht mit den anderen verglichen.</translation>
    </message>
    <message>
        <source>%1, named by %2, was not asked. Its port is a guess. Add --follow to ask it, too.</source>
        <translation>%1, genannt von %2, wurde nicht abgefragt. Sein Port ist geraten. Mit --follow wird auch er abgefragt.</translation>
    </message>
    <message>
        <source>%1, named by %2, was not asked. Add --follow to ask it, too.</source>
        <translation>%1, genannt von %2, wurde nicht abgefragt. Mit --follow wird auch er abgefragt.</translation>
    </message>
    <message>
        <source>The cluster also has an Alertmanager that gossips at %1. It was not asked. Name its web address to check it, too.</source>
        <translation>Der Cluster hat auch einen Alertmanager mit der Gossip-Adresse %1. Er wurde nicht abgefragt. Nenne seine Webadresse, um auch ihn zu prüfen.</translation>
    </message>
    <message>
        <source>The cluster has an Alertmanager that gossips at %1. It may be one that gave no answer: %2.</source>
        <translation>Der Cluster hat einen Alertmanager mit der Gossip-Adresse %1. Es kann einer sein, der nicht geantwortet hat: %2.</translation>
    </message>
    <message>
        <source>it wants a password or a token, or does not accept yours (status %1). Name a file that has it: --http.config.file</source>
        <translation>er verlangt ein Passwort oder ein Token, oder er lehnt deins ab (Status %1). Gib eine Datei an, die es enthält: --http.config.file</translation>
    </message>
    <message>
        <source>it allows no more requests at the moment (status %1). Try again later</source>
        <translation>er erlaubt im Moment keine weiteren Anfragen (Status %1). Versuch es später noch einmal</translation>
    </message>
    <message>
        <source>a proxy answers that it cannot reach the server (status %1)</source>
        <translation>ein Proxy meldet, dass er den Server nicht erreicht (Status %1)</translation>
    </message>
    <message>
        <source>it answers with an error (status %1)</source>
        <translation>er antwortet mit einem Fehler (Status %1)</translation>
    </message>
    <message>
        <source>it answers over TLS alone. Write https:// in place of http://</source>
        <translation>er antwortet nur über TLS. Schreib https:// statt http://</translation>
    </message>
    <message>
        <source>a web page answers, and neither a Prometheus nor an Alertmanager. It may be a proxy that wants you to log in</source>
        <translation>es antwortet eine Webseite, aber weder ein Prometheus noch ein Alertmanager. Vielleicht ist es ein Proxy, bei dem du dich anmelden sollst</translation>
    </message>
    <message>
        <source>neither a Prometheus nor an Alertmanager answers below this address (status %1). If it has a path, name it, too: http://HOST/PATH</source>
        <translation>unter dieser Adresse antwortet weder ein Prometheus noch ein Alertmanager (Status %1). Hat der Server einen Pfad, gib auch ihn an: http://HOST/PFAD</translation>
    </message>
    <message>
        <source>a program such as Thanos or Cortex</source>
        <translation>ein Programm wie Thanos oder Cortex</translation>
    </message>
    <message>
        <source>it is starting or stopping, and its API is not ready (status 503). Prometheus can take minutes to read its write-ahead log</source>
        <translation>er startet oder stoppt gerade, und seine API ist nicht bereit (Status 503). Prometheus kann Minuten brauchen, um sein Write-Ahead-Log zu lesen</translation>
    </message>
    <message>
        <source>%1 answers here, and no Prometheus. Name the Prometheus servers and Alertmanagers themselves</source>
        <translation>hier antwortet %1 und kein Prometheus. Nenne die Prometheus-Server und Alertmanager selbst</translation>
    </message>
    <message>
        <source>a program with the same API</source>
        <translation>ein Programm mit derselben API</translation>
    </message>
    <message>
        <source>%1 was not asked</source>
        <translation>%1 wurde nicht abgefragt</translation>
    </message>
    <message>
        <source>the answer of %1 has an unknown form</source>
        <translation>die Antwort von %1 hat eine unbekannte Form</translation>
    </message>
    <message>
        <source>%1 answers with status %2</source>
        <translation>%1 antwortet mit Status %2</translation>
    </message>
    <message>
        <source>Name its certificate in a file for --http.config.file, as tls_config: {ca_file: …}</source>
        <translation>Gib sein Zertifikat in einer Datei für --http.config.file an, als tls_config: {ca_file: …}</translation>
    </message>
    <message>
        <source>these are %1 addresses, and HA Lab asks at most %2 servers at once</source>
        <translation>das sind %1 Adressen, und HA Lab fragt höchstens %2 Server auf einmal ab</translation>
    </message>
    <message>
        <source>alerts unknown</source>
        <translation>Alarme unbekannt</translation>
    </message>
    <message>
        <source>targets unknown</source>
        <translation>Targets unbekannt</translation>
    </message>
    <message>
        <source>runs alone, without a cluster</source>
        <translation>läuft allein, ohne Cluster</translation>
    </message>
    <message>
        <source>alerts are not accepted</source>
        <translation>Alarme werden nicht angenommen</translation>
    </message>
    <message>
        <source>notifications fail</source>
        <translation>Benachrichtigungen schlagen fehl</translation>
    </message>
    <message>
        <source>not watched, gets alerts</source>
        <translation>nicht beobachtet, erhält Alarme</translation>
    </message>
    <message>
        <source>not watched, a peer in the cluster</source>
        <translation>nicht beobachtet, ein Peer im Cluster</translation>
    </message>
    <message>
        <source>gets notifications</source>
        <translation>erhält Benachrichtigungen</translation>
    </message>
    <message>
        <source>%1 could not be asked: %2. If it is down, you have one server less.</source>
        <translation>%1 ließ sich nicht abfragen: %2. Ist er ausgefallen, hast du einen Server weniger.</translation>
    </message>
    <message>
        <source>%1 could not be asked: %2.</source>
        <translation>%1 ließ sich nicht abfragen: %2.</translation>
    </message>
    <message>
        <source>%1 and %2 lead to the same server, so it counts once.</source>
        <translation>%1 und %2 führen zum selben Server, also zählt er einmal.</translation>
    </message>
    <message>
        <source>%1 could not save its silences or its notification log: %2 attempts failed since it started.</source>
        <translation>%1 konnte seine Silences oder sein Benachrichtigungsprotokoll nicht speichern: %2 Versuchen schlugen seit dem Start fehl.</translation>
    </message>
    <message>
        <source>The last reload of %1 failed, so it still runs with its old configuration.</source>
        <translation>Das letzte Neuladen von %1 ist fehlgeschlagen, also läuft er noch mit seiner alten Konfiguration.</translation>
    </message>
    <message>
        <source>%1 cannot evaluate the rule %2: %3</source>
        <translation>%1 kann die Regel %2 nicht auswerten: %3</translation>
    </message>
    <message>
        <source>Start the server, or correct its address. If it wants a password or a token, name a file with --http.config.file.</source>
        <translation>Starte den Server, oder korrigier seine Adresse. Verlangt er ein Passwort oder ein Token, gib mit --http.config.file eine Datei an.</translation>
    </message>
    <message>
        <source>Name each server by an address of its own, and not by that of a load balancer or a Service.</source>
        <translation>Nenne jeden Server mit seiner eigenen Adresse, nicht mit der eines Load Balancers oder eines Service.</translation>
    </message>
    <message>
        <source>Check that the folder of --storage.path has free space, and that Alertmanager may write to it.</source>
        <translation>Prüf, ob im Ordner von --storage.path Platz frei ist und ob Alertmanager dort schreiben darf.</translation>
    </message>
    <message>
        <source>Read the error in the log of the server, or check the file with promtool check config or amtool check-config. Then reload it.</source>
        <translation>Lies den Fehler im Log des Servers, oder prüf die Datei mit promtool check config oder amtool check-config. Lade sie dann neu.</translation>
    </message>
    <message>
        <source>Correct the expression. The page Rules of Prometheus shows the error of each rule.</source>
        <translation>Korrigier den Ausdruck. Die Seite Rules von Prometheus zeigt den Fehler jeder Regel.</translation>
    </message>
    <message>
        <source>About %1 attempts of %2 to notify by %3 failed in the last 10 minutes, as %4 has recorded.</source>
        <translation>Etwa %1 Versuche von %2, per %3 zu benachrichtigen, schlugen in den letzten 10 Minuten fehl. Das hat %4 aufgezeichnet.</translation>
    </message>
    <message>
        <source>%1 could not deliver %2 notifications by %3 since it started.</source>
        <translation>%1 konnte seit dem Start %2 Benachrichtigungen nicht per %3 zustellen.</translation>
    </message>
    <message>
        <source>%1 has a notification by %2 that it cannot deliver. %3 attempts failed since it started.</source>
        <translation>%1 hat eine Benachrichtigung per %2, die er nicht zustellen kann. %3 Versuchen schlugen seit dem Start fehl.</translation>
    </message>
    <message>
        <source>%1 may have a notification by %2 that it cannot deliver. %3 attempts failed since it started.</source>
        <translation>%1 hat vielleicht eine Benachrichtigung per %2, die er nicht zustellen kann. %3 Versuchen schlugen seit dem Start fehl.</translation>
    </message>
    <message>
        <source>%1 could not send its alerts to %2: %3 attempts failed since it started.</source>
        <translation>%1 konnte seine Alarme nicht an %2 schicken: Seit dem Start sind %3 Versuchen fehlgeschlagen.</translation>
    </message>
    <message>
        <source>The service discovery of %1 finds no Alertmanager, so it drops every alert.</source>
        <translation>Die Service Discovery von %1 findet keinen Alertmanager, also verwirft er jeden Alarm.</translation>
    </message>
    <message>
        <source>%1 dropped alerts %2 times since it started, because no Alertmanager took them.</source>
        <translation>%1 hat seit dem Start %2-mal Alarme verworfen, weil kein Alertmanager sie angenommen hat.</translation>
    </message>
    <message>
        <source>%1 dropped at least %2 alerts for each of its Alertmanagers since it started. The counters do not say whether these were the same alerts.</source>
        <translation>%1 hat seit dem Start für jeden seiner Alertmanager mindestens %2 Alarme verworfen. Die Zähler sagen nicht, ob es dieselben Alarme waren.</translation>
    </message>
    <message>
        <source>%1 sends its alerts to %2 of %3 Alertmanagers.</source>
        <translation>%1 schickt seine Alarme an %2 von %3 Alertmanagern.</translation>
    </message>
    <message>
        <source>The heartbeat alert %1 fires on %2, but it does not arrive at %3.</source>
        <translation>Der Heartbeat-Alarm %1 feuert auf %2, kommt aber nicht bei %3 an.</translation>
    </message>
    <message>
        <source>Look for &quot;Notify for alerts failed&quot; in the log of the Alertmanager. Usual causes are a wrong address, an expired token, and a firewall.</source>
        <translation>Such im Log des Alertmanagers nach „Notify for alerts failed“. Übliche Ursachen sind eine falsche Adresse, ein abgelaufenes Token und eine Firewall.</translation>
    </message>
    <message>
        <source>Look for &quot;Notify attempt failed&quot; in the log of the Alertmanager. It names the receiver and the error.</source>
        <translation>Such im Log des Alertmanagers nach „Notify attempt failed“. Die Zeile nennt den Empfänger und den Fehler.</translation>
    </message>
    <message>
        <source>Check the name, the port and the path of the Alertmanager, and whether Prometheus can reach it. If it was only down for a while, accept this finding until the next restart.</source>
        <translation>Prüf Namen, Port und Pfad des Alertmanagers, und ob Prometheus ihn erreicht. War er nur kurz ausgefallen, akzeptier diesen Befund bis zum nächsten Neustart.</translation>
    </message>
    <message>
        <source>Check that Prometheus reaches its Alertmanagers. Its log has a line for each failed attempt.</source>
        <translation>Prüf, ob Prometheus seine Alertmanager erreicht. Sein Log hat eine Zeile für jeden fehlgeschlagenen Versuch.</translation>
    </message>
    <message>
        <source>Check that Prometheus reaches this Alertmanager, and that alert_relabel_configs do not drop the alert.</source>
        <translation>Prüf, ob Prometheus diesen Alertmanager erreicht, und dass alert_relabel_configs den Alarm nicht verwerfen.</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 von %2</translation>
    </message>
    <message>
        <source>It has peers that it cannot join. Check their addresses in --cluster.peer, that the gossip port is open for TCP and UDP, and that all have the same --cluster.label. Its log says why a join fails.</source>
        <translation>Er hat Peers, denen er nicht beitreten kann. Prüf ihre Adressen in --cluster.peer, ob der Gossip-Port für TCP und UDP offen ist, und ob alle dasselbe --cluster.label haben. Sein Log sagt, warum ein Beitritt scheitert.</translation>
    </message>
    <message>
        <source>%1 is alone in its cluster, although it tries to join other addresses. If an Alertmanager runs there, each of them sends every notification.</source>
        <translation>%1 ist allein in seinem Cluster, obwohl er versucht, anderen Adressen beizutreten. Läuft dort ein Alertmanager, schickt jeder von beiden jede Benachrichtigung.</translation>
    </message>
    <message>
        <source>%1 does not see %2 in its cluster, so each of them sends every notification.</source>
        <translation>%1 sieht %2 nicht in seinem Cluster, also schickt jeder von beiden jede Benachrichtigung.</translation>
    </message>
    <message>
        <source>%1 sees its peers, but got no answer to a ping over UDP in %2 seconds. It has sent %3 updates and received %4. Without UDP, notifications arrive twice.</source>
        <translation>%1 sieht seine Peers, bekam aber in %2 Sekunden keine Antwort auf einen Ping über UDP. Er hat %3 Updates gesendet und %4 empfangen. Ohne UDP kommen Benachrichtigungen doppelt an.</translation>
    </message>
    <message>
        <source>The silence %1 is active on %2 but not on %3, so its alerts may still notify.</source>
        <translation>Die Silence %1 ist auf %2 aktiv, aber nicht auf %3. Ihre Alarme können also weiter Benachrichtigungen auslösen.</translation>
    </message>
    <message>
        <source>The notification log of %1 has %2 bytes, but that of %3 has %4. They do not know what the other one sent.</source>
        <translation>Das Benachrichtigungsprotokoll von %1 hat %2 Bytes, das von %3 aber %4. Keiner weiß, was der andere verschickt hat.</translation>
    </message>
    <message>
        <source>%1 has the alert %2, but %3 does not. If %1 fails, nobody is notified of it.</source>
        <translation>%1 hat den Alarm %2, %3 aber nicht. Fällt %1 aus, wird niemand darüber benachrichtigt.</translation>
    </message>
    <message>
        <source>Check that the Alertmanagers see each other, and that their gossip port is open for both TCP and UDP. Until then, create the silence on each of them.</source>
        <translation>Prüf, ob die Alertmanager einander sehen, und ob ihr Gossip-Port für TCP und UDP offen ist. Leg die Silence bis dahin auf jedem von ihnen an.</translation>
    </message>
    <message>
        <source>Check that the gossip port is open for both TCP and UDP, and that all Alertmanagers have the same --data.retention.</source>
        <translation>Prüf, ob der Gossip-Port für TCP und UDP offen ist, und ob alle Alertmanager dieselbe --data.retention haben.</translation>
    </message>
    <message>
        <source>Send every alert to every Alertmanager: all Prometheus servers, and all scripts that post alerts.</source>
        <translation>Schick jeden Alarm an jeden Alertmanager: von allen Prometheus-Servern und von allen Skripten, die Alarme senden.</translation>
    </message>
    <message>
        <source>the alerts of all rules</source>
        <translation>die Alarme aller Regeln</translation>
    </message>
    <message>
        <source>all alerts with severity=&quot;%1&quot;</source>
        <translation>alle Alarme mit severity=&quot;%1&quot;</translation>
    </message>
    <message>
        <source>The silence %1, created by %2, mutes %3 until %4.</source>
        <translation>Die Silence %1, angelegt von %2, schaltet %3 bis %4 stumm.</translation>
    </message>
    <message>
        <source>The alert %1 fires, and inhibits %2 on %3.</source>
        <translation>Der Alarm %1 feuert und unterdrückt auf %3 %2.</translation>
    </message>
    <message>
        <source>Expire the silence, or narrow it to the instances that you work on. For an inhibition, narrow its matchers or add labels to equal.</source>
        <translation>Beende die Silence, oder beschränke sie auf die Instanzen, an denen du arbeitest. Bei einer Unterdrückung fass ihre Matcher enger, oder ergänze Labels in equal.</translation>
    </message>
    <message>
        <source>%1 runs release %2, but %3 runs %4. They may decide differently.</source>
        <translation>%1 läuft in Version %2, %3 aber in %4. Sie können verschieden entscheiden.</translation>
    </message>
    <message>
        <source>The clock of %1 is at least %2 ahead of the clock of %3.</source>
        <translation>Die Uhr von %1 geht gegenüber der Uhr von %3 um mindestens %2 vor.</translation>
    </message>
    <message>
        <source>Finish the upgrade: run the same release on all of them.</source>
        <translation>Schließ das Upgrade ab: Nimm auf allen dieselbe Version.</translation>
    </message>
    <message>
        <source>Synchronise the clocks of all machines, for example with chrony or systemd-timesyncd.</source>
        <translation>Synchronisier die Uhren aller Maschinen, zum Beispiel mit chrony oder systemd-timesyncd.</translation>
    </message>
    <message>
        <source>%2 finds no target of the job %3, while %1 finds %4. If %1 fails, nobody scrapes them.</source>
        <translation>%2 findet kein Target des Jobs %3, während %1 %4 findet. Fällt %1 aus, scrapt sie niemand.</translation>
    </message>
    <message>
        <source>%1 finds the target %4 of the job %3, but %2 does not.</source>
        <translation>%1 findet das Target %4 des Jobs %3, %2 aber nicht.</translation>
    </message>
    <message>
        <source>%1 scrapes the target %4 of the job %3, but %2 cannot: %5</source>
        <translation>%1 scrapt das Target %4 des Jobs %3, aber %2 kann es nicht: %5</translation>
    </message>
    <message>
        <source>Compare the page Targets of both servers. Check that both can read the same files of targets, and reach the service discovery and the targets.</source>
        <translation>Vergleiche die Seite Targets beider Server. Prüf, ob beide dieselben Target-Dateien lesen können und die Service Discovery und die Targets erreichen.</translation>
    </message>
    <message>
        <source>The last reload of %1 failed. Here it has the files that it loaded before, so it survives a restart.</source>
        <translation>Das letzte Neuladen von %1 schlug fehl. Hier hat er die Dateien, die er davor geladen hat, und übersteht darum einen Neustart.</translation>
    </message>
    <message>
        <source>%1 does not show its templates. Here they only say which alert fires.</source>
        <translation>%1 zeigt seine Vorlagen nicht. Hier sagen sie nur, welcher Alarm feuert.</translation>
    </message>
    <message>
        <source>“%1” leads to %2 here. The servers do not tell which Alertmanager it is.</source>
        <translation>„%1“ führt hier zu %2. Die Server sagen nicht, welcher Alertmanager es ist.</translation>
    </message>
    <message>
        <source>The cluster has %1 Alertmanagers, but only %2 were copied.</source>
        <translation>Der Cluster hat %1 Alertmanager, aber nur %2 wurden kopiert.</translation>
    </message>
    <message>
        <source>The flags of the Alertmanagers have their defaults here, such as --cluster.peer-timeout and --data.retention. Their notification log is empty.</source>
        <translation>Die Flags der Alertmanager haben hier ihre Vorgaben, etwa --cluster.peer-timeout und --data.retention. Ihr Notification Log ist leer.</translation>
    </message>
    <message>
        <source>%1 is missing here, because it could not be asked: %2.</source>
        <translation>%1 fehlt hier, weil er sich nicht abfragen ließ: %2.</translation>
    </message>
    <message>
        <source>The alerts that fire now and the silences are not part of the drill.</source>
        <translation>Die Alarme, die gerade feuern, und die Silences gehören nicht zum Ausfalltest.</translation>
    </message>
    <message>
        <source>Gossip is switched off on %1, and so it is here.</source>
        <translation>Gossip ist auf %1 abgeschaltet, und hier auch.</translation>
    </message>
    <message>
        <source>%1 receives no gossip by UDP, so links to it lose all UDP packets here.</source>
        <translation>%1 empfängt keinen Gossip über UDP, darum verlieren Verbindungen dorthin hier alle UDP-Pakete.</translation>
    </message>
    <message>
        <source>%1 does not see %2, so their link is cut here.</source>
        <translation>%1 sieht %2 nicht, darum ist ihre Verbindung hier getrennt.</translation>
    </message>
    <message>
        <source>Notifications by %1 fail on %2. Here they arrive, because it is not known which receiver fails for whom.</source>
        <translation>Benachrichtigungen über %1 schlagen auf %2 fehl. Hier kommen sie an, weil nicht bekannt ist, welcher Empfänger bei wem fehlschlägt.</translation>
    </message>
    <message>
        <source>Notifications by %1 fail on your servers, so its stand-in refuses them.</source>
        <translation>Benachrichtigungen über %1 schlagen auf deinen Servern fehl, darum lehnt der Stellvertreter sie ab.</translation>
    </message>
    <message>
        <source>%1 of the %2 active silences are created again, with new ids.</source>
        <translation>%1 der %2 aktiven Silences werden neu angelegt, mit neuen IDs.</translation>
    </message>
    <message>
        <source>Some silences are missing on some Alertmanagers. Here, gossip may bring them there.</source>
        <translation>Manche Silences fehlen auf manchen Alertmanagern. Hier kann Gossip sie dorthin bringen.</translation>
    </message>
    <message>
        <source>Silences that have not begun are left out: %1.</source>
        <translation>Silences, die noch nicht begonnen haben, fallen weg: %1.</translation>
    </message>
    <message>
        <source>%1 fails to send alerts to %2, so it fails here, too. To mend that, remove “%3” from its configuration and reload it.</source>
        <translation>%1 kann keine Alarme an %2 senden, darum schlägt das auch hier fehl. Um das zu beheben, entferne „%3“ aus seiner Konfiguration und lade sie neu.</translation>
    </message>
    <message>
        <source>%1 cannot scrape these targets, so they are down here, too: %2.</source>
        <translation>%1 kann diese Targets nicht scrapen, darum sind sie auch hier down: %2.</translation>
    </message>
    <message>
        <source>These jobs keep the targets and labels that they had when you copied them, without discovery and relabelling: %1.</source>
        <translation>Diese Jobs behalten die Targets und Labels, die sie beim Kopieren hatten, ohne Discovery und Relabeling: %1.</translation>
    </message>
    <message>
        <source>Prometheus does not show the jobs of scrape_config_files. Here they have their targets, and default settings: %1.</source>
        <translation>Prometheus zeigt die Jobs aus scrape_config_files nicht. Hier haben sie ihre Targets und sonst die Vorgaben: %1.</translation>
    </message>
    <message>
        <source>%1 of the %2 alerts that fired on %3 fire here, too, by the rules in firing-now.yml.</source>
        <translation>%1 der %2 Alarme, die auf %3 feuerten, feuern auch hier, durch die Regeln in firing-now.yml.</translation>
    </message>
    <message>
        <source>does not answer: %1</source>
        <translation>antwortet nicht: %1</translation>
    </message>
    <message>
        <source>The link leads to the exercise %1, which this version of HA Lab does not have.</source>
        <translation>Der Link führt zur Übung %1, die diese Version von HA Lab nicht hat.</translation>
    </message>
    <message>
        <source>the finding</source>
        <translation>der Befund</translation>
    </message>
    <message>
        <source>the link</source>
        <translation>der Link</translation>
    </message>
    <message>
        <source>The lab of this link cannot run: %1</source>
        <translation>Das Lab dieses Links kann nicht laufen: %1</translation>
    </message>
    <message>
        <source>it has more than %1 nodes</source>
        <translation>es hat mehr als %1 Knoten</translation>
    </message>
    <message>
        <source>The link is incomplete, or it was changed on its way. Copy all of it, or ask for it as a file.</source>
        <translation>Der Link ist unvollständig oder wurde unterwegs verändert. Kopiere ihn ganz oder lass ihn dir als Datei geben.</translation>
    </message>
    <message>
        <source>HA Lab cannot use the contents of this link: %1</source>
        <translation>HA Lab kann den Inhalt dieses Links nicht verwenden: %1</translation>
    </message>
    <message>
        <source>This is too much for a link: %1.</source>
        <translation>Das ist zu viel für einen Link: %1.</translation>
    </message>
    <message>
        <source>it does not name a lab</source>
        <translation>er nennt kein Lab</translation>
    </message>
    <message>
        <source>more than %1 files</source>
        <translation>mehr als %1 Dateien</translation>
    </message>
    <message>
        <source>the file %1 is outside the lab</source>
        <translation>die Datei %1 liegt außerhalb des Labs</translation>
    </message>
    <message>
        <source>more than %1 actions</source>
        <translation>mehr als %1 Aktionen</translation>
    </message>
    <message>
        <source>more than %1 hours of lab time</source>
        <translation>mehr als %1 Stunden Lab-Zeit</translation>
    </message>
    <message>
        <source>its times are not in order</source>
        <translation>seine Zeiten stimmen nicht</translation>
    </message>
    <message>
        <source>its first line is not what a link has</source>
        <translation>seine erste Zeile ist nicht die eines Links</translation>
    </message>
    <message>
        <source>This is not a link of HA Lab. Such a link contains “halab1-”.</source>
        <translation>Das ist kein Link von HA Lab. Ein solcher Link enthält „halab1-“.</translation>
    </message>
    <message>
        <source>This link was made by a later version of HA Lab.</source>
        <translation>Dieser Link stammt aus einer neueren Version von HA Lab.</translation>
    </message>
    <message>
        <source>more than %1 characters</source>
        <translation>mehr als %1 Zeichen</translation>
    </message>
    <message>
        <source>more than %1 MiB of text</source>
        <translation>mehr als %1 MiB Text</translation>
    </message>
    <message>
        <source>The exercise %1 of HA Lab, by its name. Seed %2.</source>
        <translation>Die Übung %1 von HA Lab, nur ihr Name. Seed %2.</translation>
    </message>
    <message>
        <source>The lab %1, with its files. Seed %2.</source>
        <translation>Das Lab %1 mit seinen Dateien. Seed %2.</translation>
    </message>
    <message>
        <source>The lab plays itself up to the step %1.</source>
        <translation>Das Lab spielt selbst bis zum Schritt %1.</translation>
    </message>
    <message>
        <source>The lab runs until %1.</source>
        <translation>Das Lab läuft bis %1.</translation>
    </message>
    <message>
        <source>The link says: %1</source>
        <translation>Der Link sagt: %1</translation>
    </message>
    <message>
        <source>Steps that were done before: %1</source>
        <translation>Schritte, die schon erledigt waren: %1</translation>
    </message>
    <message>
        <source>The run is the same as where the link was made (trace %1).</source>
        <translation>Der Lauf ist derselbe wie dort, wo der Link entstand (Trace %1).</translation>
    </message>
    <message>
        <source>Both are in the same group, so its notifications report the alert twice.</source>
        <translation>Beide sind in derselben Gruppe, daher melden deren Benachrichtigungen den Alarm zweimal.</translation>
    </message>
    <message>
        <source>no pod is ready</source>
        <translation>kein Pod ist bereit</translation>
    </message>
    <message>
        <source>clock %1</source>
        <translation>Uhr %1</translation>
    </message>
    <message>
        <source>not configured</source>
        <translation>nicht konfiguriert</translation>
    </message>
    <message>
        <source>Delete pod</source>
        <translation>Pod löschen</translation>
    </message>
    <message>
        <source>Kubernetes stops the pod, and creates a new one from its StatefulSet.</source>
        <translation>Kubernetes stoppt den Pod und erzeugt aus seinem StatefulSet einen neuen.</translation>
    </message>
    <message>
        <source>deleted the pod {target}</source>
        <translation>den Pod {target} gelöscht</translation>
    </message>
    <message>
        <source>2 or more machines</source>
        <translation>ab 2 Maschinen</translation>
    </message>
    <message>
        <source>Both still listed each other as peers</source>
        <translation>Beide führten einander noch als Peers</translation>
    </message>
    <message>
        <source>Both still listed each other as peers, in a cluster of %1</source>
        <translation>Beide führten einander noch als Peers, in einem Cluster mit %1 Alertmanagern</translation>
    </message>
    <message>
        <source>This is still running. Wait until it has ended.</source>
        <translation>Das läuft noch. Warte, bis es zu Ende ist.</translation>
    </message>
    <message>
        <source>%1 still runs with its old flags. Restart it.</source>
        <translation>%1 läuft noch mit den alten Flags. Starte ihn neu.</translation>
    </message>
    <message>
        <source>%1 has not loaded its changed file. Reload it.</source>
        <translation>%1 hat seine geänderte Datei nicht geladen. Lade ihn neu.</translation>
    </message>
    <message>
        <source>Your solution is none of the %1 known ways.</source>
        <translation>Deine Lösung ist keiner der %1 bekannten Wege.</translation>
    </message>
    <message>
        <source>You found 1 of %1 known ways.</source>
        <translation>Du hast 1 von %1 bekannten Wegen gefunden.</translation>
    </message>
    <message>
        <source>Without any failure</source>
        <translation>Ohne jeden Ausfall</translation>
    </message>
    <message>
        <source>No alert reports this failure.</source>
        <translation>Kein Alarm meldet diesen Ausfall.</translation>
    </message>
    <message>
        <source>Failed trials: %1 of %2.</source>
        <translation>Gescheiterte Läufe: %1 von %2.</translation>
    </message>
    <message>
        <source>until the last firing flush</source>
        <translation>bis zum letzten Flush mit firing</translation>
    </message>
    <message>
        <source>until the previous flush</source>
        <translation>bis zum vorigen Flush</translation>
    </message>
    <message>
        <source>until the next flush</source>
        <translation>bis zum nächsten Flush</translation>
    </message>
    <message>
        <source>not confirmed by {to}</source>
        <translation>von {to} nicht bestätigt</translation>
    </message>
    <message>
        <source>the drill has tried: {title}</source>
        <translation>der Ausfalltest hat probiert: {title}</translation>
    </message>
    <message>
        <source>%1, tries again</source>
        <comment>not confirmed by webhook</comment>
        <translation>%1, versucht es wieder</translation>
    </message>
    <message>
        <source>%1 needs the metrics of the job %2, whose only exporter runs on %3.</source>
        <translation>%1 braucht die Metriken des Jobs %2, dessen einziger Exporter auf %3 läuft.</translation>
    </message>
    <message>
        <source>Run the exporter on each machine, and let each Prometheus scrape its own.</source>
        <translation>Betreibe den Exporter auf jeder Maschine, und lass jeden Prometheus seinen eigenen scrapen.</translation>
    </message>
    <message>
        <source>After a restart, %1 is pending for its whole “for” of %2. The next server restarts before that, so the alert expires.</source>
        <translation>Nach einem Neustart ist %1 für sein ganzes „for“ von %2 pending. Der nächste Server startet vorher neu, also läuft der Alarm ab.</translation>
    </message>
    <message>
        <source>Wait %1 between the restarts. Or keep the data on a volume and lower --rules.alert.for-grace-period to %1 or less.</source>
        <translation>Warte %1 zwischen den Neustarts. Oder leg die Daten auf ein Volume und senke --rules.alert.for-grace-period auf höchstens %1.</translation>
    </message>
    <message>
        <source>Only %1 can fire %2. %3 has other jobs, so it is no replica.</source>
        <translation>Nur %1 kann %2 feuern. %3 hat andere Jobs, ist also kein Replikat.</translation>
    </message>
    <message>
        <source>Run a replica of %1 on another machine.</source>
        <translation>Betreibe ein Replikat von %1 auf einer anderen Maschine.</translation>
    </message>
    <message>
        <source>The proxy for the receiver %1 runs on %3. %2 tries to notify through it, and gets no answer.</source>
        <translation>Der Proxy für den Empfänger %1 läuft auf %3. %2 versucht, über ihn zu benachrichtigen, und bekommt keine Antwort.</translation>
    </message>
    <message>
        <source>The receiver %1 runs on %3. %2 tries to notify it, and gets no answer.</source>
        <translation>Der Empfänger %1 läuft auf %3. %2 versucht, ihn zu benachrichtigen, und bekommt keine Antwort.</translation>
    </message>
    <message>
        <source>Run a second Alertmanager on another machine. It notifies when the first one cannot.</source>
        <translation>Betreibe einen zweiten Alertmanager auf einer anderen Maschine. Er benachrichtigt, wenn der erste es nicht kann.</translation>
    </message>
    <message>
        <source>The peers are listed. Publish or open the gossip port for TCP and UDP, and advertise an address that the peers can reach.</source>
        <translation>Die Peers sind eingetragen. Veröffentliche oder öffne den Gossip-Port für TCP und UDP, und gib eine Adresse bekannt, die die Peers erreichen.</translation>
    </message>
    <message>
        <source>A receiver cannot be reached. The other results assume that it can.</source>
        <translation>Ein Empfänger ist nicht erreichbar. Die anderen Ergebnisse nehmen an, dass er es ist.</translation>
    </message>
    <message>
        <source>An alert is always inhibited.</source>
        <translation>Ein Alarm wird immer unterdrückt.</translation>
    </message>
    <message>
        <source>An alert is never sent.</source>
        <translation>Ein Alarm wird nie gesendet.</translation>
    </message>
    <message>
        <source>Time intervals keep an alert from its receiver.</source>
        <translation>Zeitintervalle halten einen Alarm von seinem Empfänger fern.</translation>
    </message>
    <message>
        <source>A rule file is not loaded.</source>
        <translation>Eine Regeldatei wird nicht geladen.</translation>
    </message>
    <message>
        <source>A rule is not loaded.</source>
        <translation>Eine Regel wird nicht geladen.</translation>
    </message>
    <message>
        <source>An alert cannot fire.</source>
        <translation>Ein Alarm kann nicht feuern.</translation>
    </message>
    <message>
        <source>A receiver never gets an alert.</source>
        <translation>Ein Empfänger bekommt nie einen Alarm.</translation>
    </message>
    <message numerus="yes">
        <source>halab check lists %n more case.|halab check lists %n more cases.</source>
        <translation>
            <numerusform>halab check nennt %n weiteren Fall.</numerusform>
            <numerusform>halab check nennt %n weitere Fälle.</numerusform>
        </translation>
    </message>
    <message>
        <source>Correct the template. halab test notifications shows its result.</source>
        <translation>Berichtige die Vorlage. halab test notifications zeigt ihr Ergebnis.</translation>
    </message>
    <message>
        <source>Correct the address of the receiver.</source>
        <translation>Berichtige die Adresse des Empfängers.</translation>
    </message>
    <message>
        <source>The receiver %2 never gets %1.</source>
        <translation>Der Empfänger %2 bekommt %1 nie.</translation>
    </message>
    <message>
        <source>Urgent alerts end at a receiver without an integration.</source>
        <translation>Dringende Alarme enden bei einem Empfänger ohne Integration.</translation>
    </message>
    <message>
        <source>Add an integration. If the receiver is meant to discard alerts, call it null.</source>
        <translation>Füge eine Integration hinzu. Soll der Empfänger Alarme verwerfen, nenn ihn null.</translation>
    </message>
    <message>
        <source>localhost is Alertmanager&apos;s own container</source>
        <translation>localhost ist der Container des Alertmanagers selbst</translation>
    </message>
    <message>
        <source>an alert that always fires may inhibit it</source>
        <translation>ein Alarm, der immer feuert, könnte ihn unterdrücken</translation>
    </message>
    <message>
        <source>No Alertmanager receives %1.</source>
        <translation>Kein Alertmanager bekommt %1.</translation>
    </message>
    <message>
        <source>%1 cannot fire</source>
        <translation>%1 kann nicht feuern</translation>
    </message>
    <message>
        <source>No receiver has an integration yet.</source>
        <translation>Noch hat kein Empfänger eine Integration.</translation>
    </message>
    <message>
        <source>No test alert arrived, which may be due to the simulation. Try halab test notifications.</source>
        <translation>Kein Testalarm kam an, was an der Simulation liegen kann. Probier halab test notifications.</translation>
    </message>
    <message>
        <source>The results leave out the deliveries that are marked “not judged”.</source>
        <translation>Die Ergebnisse lassen die Zustellungen aus, die mit „nicht beurteilt“ markiert sind.</translation>
    </message>
    <message>
        <source>Whether somebody learns of a failure, because not all rules were read, or not all monitors understood.</source>
        <translation>Ob jemand von einem Ausfall erfährt, denn es wurden nicht alle Regeln gelesen oder nicht alle Monitore verstanden.</translation>
    </message>
    <message>
        <source>These files hold %1 deployments. This drill is of %2.</source>
        <translation>Diese Dateien enthalten %1 Deployments. Dieser Ausfalltest prüft %2.</translation>
    </message>
    <message>
        <source>Another one: %1</source>
        <translation>Ein weiteres: %1</translation>
    </message>
    <message>
        <source>Only Prometheus 1 has -alertmanager.url. The drill needs release 2 or later.</source>
        <translation>Nur Prometheus 1 hat -alertmanager.url. Der Ausfalltest braucht Version 2 oder neuer.</translation>
    </message>
    <message>
        <source>No receiver has an integration, so these files notify nobody. The drill adds a stand-in webhook to: %1.</source>
        <translation>Kein Empfänger hat eine Integration, also benachrichtigen diese Dateien niemanden. Der Ausfalltest ergänzt einen Stellvertreter-Webhook bei: %1.</translation>
    </message>
    <message>
        <source>No alerting rule was read that the drill can fire. It uses a stand-in alert for each route.</source>
        <translation>Es wurde keine Alarmregel gelesen, die der Ausfalltest auslösen kann. Er nimmt für jede Route einen Stellvertreter-Alarm.</translation>
    </message>
    <message>
        <source>The Secret of Alertmanager was not read. The drill takes only the AlertmanagerConfig resources.</source>
        <translation>Das Secret des Alertmanagers wurde nicht gelesen. Der Ausfalltest nimmt nur die AlertmanagerConfig-Ressourcen.</translation>
    </message>
    <message>
        <source>No configuration is mounted for Prometheus. The drill takes the example file of its image.</source>
        <translation>Für Prometheus ist keine Konfiguration eingehängt. Der Ausfalltest nimmt die Beispieldatei aus dessen Image.</translation>
    </message>
    <message>
        <source>The configuration of Alertmanager was not read. The drill sends all alerts to a stand-in, with the default intervals.</source>
        <translation>Die Konfiguration des Alertmanagers wurde nicht gelesen. Der Ausfalltest sendet alle Alarme mit den Standardintervallen an einen Stellvertreter.</translation>
    </message>
    <message>
        <source>The routes are stand-ins.</source>
        <translation>Die Routen sind Stellvertreter.</translation>
    </message>
    <message>
        <source>The heartbeat %1 is sent only every %2, so nobody misses it in time.</source>
        <translation>Der Heartbeat %1 wird nur alle %2 gesendet, also vermisst ihn niemand rechtzeitig.</translation>
    </message>
    <message>
        <source>Give the heartbeat a route with group_interval: 1m and repeat_interval: 1m.</source>
        <translation>Gib dem Heartbeat eine Route mit group_interval: 1m und repeat_interval: 1m.</translation>
    </message>
    <message>
        <source>%1 loses a peer, but no rule fires for that.</source>
        <translation>%1 verliert einen Peer, aber dafür feuert keine Regel.</translation>
    </message>
    <message>
        <source>The remote_write of %1 leads back to itself. The drill leaves it out.</source>
        <translation>Das remote_write von %1 führt zu ihm selbst zurück. Der Ausfalltest lässt es weg.</translation>
    </message>
    <message>
        <source>%1 stands in for %2. It answers scrapes, without the real metrics.</source>
        <translation>%1 vertritt %2. Er beantwortet Scrapes, ohne die echten Metriken.</translation>
    </message>
    <message>
        <source>These templates were not read, and are assumed to exist: %1.</source>
        <translation>Diese Vorlagen wurden nicht gelesen und gelten als vorhanden: %1.</translation>
    </message>
    <message>
        <source>Prometheus is assumed to have the password or certificate for the Alertmanagers.</source>
        <translation>Es wird angenommen, dass Prometheus das Passwort oder Zertifikat für die Alertmanager hat.</translation>
    </message>
    <message>
        <source>%1: %2 Here their link is cut.</source>
        <translation>%1: %2 Hier ist ihre Verbindung getrennt.</translation>
    </message>
    <message>
        <source>There is no deployment %1. These were found: %2.</source>
        <translation>Es gibt kein Deployment %1. Gefunden wurden: %2.</translation>
    </message>
    <message>
        <source>This is another deployment than %1, so it is left out. To choose it: %2</source>
        <translation>Das ist ein anderes Deployment als %1 und wird deshalb weggelassen. Um es zu wählen: %2</translation>
    </message>
    <message>
        <source>The alert can take %1, and the trial waits at most %2.</source>
        <translation>Der Alarm kann %1 brauchen, und der Probelauf wartet höchstens %2.</translation>
    </message>
    <message>
        <source>The trial would have to run %1 without --%2.</source>
        <translation>Der Probelauf müsste %1 ohne --%2 starten.</translation>
    </message>
    <message>
        <source>The trial would have to change the files of %1.</source>
        <translation>Der Probelauf müsste die Dateien von %1 ändern.</translation>
    </message>
    <message>
        <source>%1 sends alerts with TLS, and the trial has no certificates.</source>
        <translation>%1 sendet Alarme mit TLS, und der Probelauf hat keine Zertifikate.</translation>
    </message>
    <message>
        <source>%1 is scraped with TLS, and the trial has no certificates.</source>
        <translation>%1 wird mit TLS gescrapt, und der Probelauf hat keine Zertifikate.</translation>
    </message>
    <message>
        <source>In affinity.podAntiAffinity of the %1 pods, use requiredDuringSchedulingIgnoredDuringExecution with topologyKey: kubernetes.io/hostname.</source>
        <translation>Nimm in affinity.podAntiAffinity der %1-Pods requiredDuringSchedulingIgnoredDuringExecution mit topologyKey: kubernetes.io/hostname.</translation>
    </message>
    <message>
        <source>Add a PodDisruptionBudget with maxUnavailable: 1 for the %1 pods.</source>
        <translation>Füge für die %1-Pods ein PodDisruptionBudget mit maxUnavailable: 1 hinzu.</translation>
    </message>
    <message>
        <source>In the spec of the %1 resource, set replicas: 2.</source>
        <translation>Setz in der spec der %1-Ressource replicas: 2.</translation>
    </message>
    <message>
        <source>Run %1 as a StatefulSet with replicas: 2.</source>
        <translation>Betreibe %1 als StatefulSet mit replicas: 2.</translation>
    </message>
    <message>
        <source>Run %1 as a StatefulSet with replicas: 2. Name each pod in --cluster.peer, and below alerting in prometheus.yml.</source>
        <translation>Betreibe %1 als StatefulSet mit replicas: 2. Nenn jeden Pod in --cluster.peer und unter alerting in prometheus.yml.</translation>
    </message>
    <message>
        <source>In the spec of the %1 resource, set storage.volumeClaimTemplate.</source>
        <translation>Setz in der spec der %1-Ressource storage.volumeClaimTemplate.</translation>
    </message>
    <message>
        <source>Run %1 as a StatefulSet with volumeClaimTemplates, and mount the volume at %2.</source>
        <translation>Betreibe %1 als StatefulSet mit volumeClaimTemplates, und häng das Volume unter %2 ein.</translation>
    </message>
    <message>
        <source>Below volumes of the %1 service, mount a named volume at %2.</source>
        <translation>Häng in volumes des %1-Dienstes ein benanntes Volume unter %2 ein.</translation>
    </message>
    <message>
        <source>Give it the labels and the namespace that ruleSelector and ruleNamespaceSelector of the %1 resource ask for.</source>
        <translation>Gib ihr die Labels und den Namespace, die ruleSelector und ruleNamespaceSelector der %1-Ressource verlangen.</translation>
    </message>
    <message>
        <source>In the spec of the %1 resource, name the Service of all Alertmanagers below alerting.alertmanagers.</source>
        <translation>Nenn in der spec der %1-Ressource unter alerting.alertmanagers den Service aller Alertmanager.</translation>
    </message>
    <message>
        <source>In the chart&apos;s values, set `%1`.</source>
        <translation>Setz in den Werten des Charts `%1`.</translation>
    </message>
    <message>
        <source>%1 can never fire. Its `for` is %2, but its series is scraped every %3 and ends %4 after each scrape.</source>
        <translation>%1 kann nie feuern. Sein `for` ist %2, aber seine Zeitreihe wird alle %3 gescrapt und endet %4 nach jedem Scrape.</translation>
    </message>
    <message>
        <source>No entry of rule_files matches %1, so its alerts never fire.</source>
        <translation>Kein Eintrag von rule_files passt auf %1, also feuern die Alarme darin nie.</translation>
    </message>
    <message>
        <source>No Prometheus selects the PrometheusRule %1, so its alerts never fire.</source>
        <translation>Kein Prometheus wählt die PrometheusRule %1 aus, also feuern ihre Alarme nie.</translation>
    </message>
    <message>
        <source>Scrape at least every 2 minutes, or read the series with last_over_time() over two scrape intervals.</source>
        <translation>Scrape mindestens alle 2 Minuten, oder lies die Zeitreihe mit last_over_time() über zwei Scrape-Intervalle.</translation>
    </message>
    <message>
        <source>Add the file to rule_files.</source>
        <translation>Trag die Datei in rule_files ein.</translation>
    </message>
    <message>
        <source>HA Lab does not check whether all others have the passwords and certificates for this server.</source>
        <translation>HA Lab prüft nicht, ob alle anderen die Passwörter und Zertifikate für diesen Server haben.</translation>
    </message>
    <message>
        <source>No route leads to the receiver %1.</source>
        <translation>Keine Route führt zum Empfänger %1.</translation>
    </message>
    <message>
        <source>No alerting rule in these files reaches the receiver %1.</source>
        <translation>Keine Alarmregel in diesen Dateien erreicht den Empfänger %1.</translation>
    </message>
    <message>
        <source>%1 always fires, so it always inhibits %2.</source>
        <translation>%1 feuert immer und unterdrückt %2 deshalb ständig.</translation>
    </message>
    <message>
        <source>The route to the receiver %1 is muted all week.</source>
        <translation>Die Route zum Empfänger %1 ist die ganze Woche stumm.</translation>
    </message>
    <message>
        <source>Alerts with severity %1, such as %2, reach nobody on %3.</source>
        <translation>Alarme mit severity %1, etwa %2, erreichen zu diesen Zeiten niemanden: %3.</translation>
    </message>
    <message>
        <source>Alert relabelling always drops %1.</source>
        <translation>Das Alarm-Relabeling verwirft %1 immer.</translation>
    </message>
    <message>
        <source>Compare the route&apos;s matchers and position with the labels of your rules, or remove the receiver.</source>
        <translation>Vergleiche Matcher und Position der Route mit den Labels deiner Regeln, oder entferne den Empfänger.</translation>
    </message>
    <message>
        <source>Exclude the heartbeat from source_matchers, or list a label in equal that tells the alerts apart.</source>
        <translation>Schließ den Heartbeat in source_matchers aus, oder nenn in equal ein Label, das die Alarme unterscheidet.</translation>
    </message>
    <message>
        <source>Change the time intervals, or set continue: true and add a route for the other hours.</source>
        <translation>Ändere die Zeitintervalle, oder setz continue: true und ergänze eine Route für die übrigen Stunden.</translation>
    </message>
    <message>
        <source>Narrow the drop or keep rule in alert_relabel_configs, or remove the alerting rule.</source>
        <translation>Lass die drop- oder keep-Regel in alert_relabel_configs weniger verwerfen, oder entferne die Alarmregel.</translation>
    </message>
    <message>
        <source>The template “%1” is not defined.</source>
        <translation>Die Vorlage „%1“ ist nicht definiert.</translation>
    </message>
    <message>
        <source>The receiver %1 is at localhost, which is Alertmanager&apos;s own container.</source>
        <translation>Der Empfänger %1 liegt auf localhost, und das ist der Container des Alertmanagers selbst.</translation>
    </message>
    <message>
        <source>Correct the name, or define the template in a file that is listed under templates.</source>
        <translation>Berichtige den Namen, oder definiere die Vorlage in einer Datei, die unter templates steht.</translation>
    </message>
    <message>
        <source>Use the name of the receiver&apos;s container, or the address of its machine.</source>
        <translation>Nimm den Containernamen des Empfängers oder die Adresse seiner Maschine.</translation>
    </message>
    <message>
        <source>%1 cannot fire, because no scrape job stores the series that it selects.</source>
        <translation>%1 kann nicht feuern, weil kein Scrape-Job die abgefragten Zeitreihen speichert.</translation>
    </message>
    <message>
        <source>Compare the selector with job_name and metric_relabel_configs in scrape_configs.</source>
        <translation>Vergleiche den Selektor mit job_name und metric_relabel_configs in scrape_configs.</translation>
    </message>
    <message>
        <source>A NetworkPolicy blocks the alerts from %1 to %2.</source>
        <translation>Eine NetworkPolicy blockiert die Alarme von %1 an %2.</translation>
    </message>
    <message>
        <source>Allow TCP port %1 from the Prometheus pods to the Alertmanager pods.</source>
        <translation>Erlaube den TCP-Port %1 von den Prometheus-Pods zu den Alertmanager-Pods.</translation>
    </message>
    <message>
        <source>%2 requires TLS, but %1 sends its alerts by HTTP.</source>
        <translation>%2 verlangt TLS, aber %1 sendet seine Alarme per HTTP.</translation>
    </message>
    <message>
        <source>Set scheme: %1 in this entry.</source>
        <translation>Setz in diesem Eintrag scheme: %1.</translation>
    </message>
    <message>
        <source>%2 requires a login that %1 does not have, so it refuses all alerts.</source>
        <translation>%2 verlangt Zugangsdaten, die %1 nicht hat, und lehnt deshalb alle Alarme ab.</translation>
    </message>
    <message>
        <source>Give this entry a basic_auth that matches basic_auth_users in the web configuration.</source>
        <translation>Gib diesem Eintrag ein basic_auth, das zu basic_auth_users in der Web-Konfiguration passt.</translation>
    </message>
    <message>
        <source>Use the name, namespace and port name of the Alertmanagers&apos; Service.</source>
        <translation>Nimm Namen, Namespace und Portnamen vom Service der Alertmanager.</translation>
    </message>
    <message>
        <source>No file that was read declares the volume %1. Compose refuses an undeclared volume.</source>
        <translation>Keine gelesene Datei deklariert das Volume %1. Compose lehnt ein nicht deklariertes Volume ab.</translation>
    </message>
    <message>
        <source>HA Lab takes the defaults of the chart prometheus 29.27, without most of its scrape jobs.</source>
        <translation>HA Lab nimmt die Standardwerte des Charts prometheus 29.27, ohne die meisten seiner Scrape-Jobs.</translation>
    </message>
    <message>
        <source>This patch matches no object that was read. kustomize refuses a patch that matches nothing.</source>
        <translation>Dieser Patch passt auf kein gelesenes Objekt. kustomize lehnt einen Patch ab, der auf nichts passt.</translation>
    </message>
    <message>
        <source>Prometheus looks for the Service %1 in the namespace %2, but it is in %3.</source>
        <translation>Prometheus sucht den Service %1 im Namespace %2, aber er liegt in %3.</translation>
    </message>
    <message>
        <source>The Service %1 has no port named %2, so Prometheus finds no Alertmanager. Its ports: %3.</source>
        <translation>Der Service %1 hat keinen Port namens %2, also findet Prometheus keinen Alertmanager. Seine Ports: %3.</translation>
    </message>
    <message>
        <source>HA Lab judges whether this policy lets gossip through, but not notifications, and not always alerts.</source>
        <translation>HA Lab beurteilt, ob diese Policy Gossip durchlässt. Für Benachrichtigungen prüft es das nicht, für Alarme nicht immer.</translation>
    </message>
    <message>
        <source>%1 also sends alerts. HA Lab does not check its rules, or that it sends to every Alertmanager.</source>
        <translation>Auch %1 sendet Alarme. HA Lab prüft weder seine Regeln noch, ob er an jeden Alertmanager sendet.</translation>
    </message>
    <message>
        <source>No server uses this configuration, so it is left out. To check it, name this file.</source>
        <translation>Kein Server nutzt diese Konfiguration, deshalb wird sie weggelassen. Um sie zu prüfen, nenn diese Datei.</translation>
    </message>
    <message>
        <source>HA Lab does not apply %1. Use --render, or pass the rendered files.</source>
        <translation>HA Lab wendet %1 nicht an. Nimm --render, oder übergib die erzeugten Dateien.</translation>
    </message>
    <message>
        <source>%1 NEVER: %2</source>
        <translation>%1 NIE: %2</translation>
    </message>
    <message>
        <source>%1 after %3</source>
        <translation>%1 nach %3</translation>
    </message>
    <message>
        <source>%1 after %3 to %4</source>
        <translation>%1 nach %3 bis %4</translation>
    </message>
    <message>
        <source>nobody (receiver %1)</source>
        <translation>niemand (Empfänger %1)</translation>
    </message>
    <message>
        <source>%1 not judged: %2</source>
        <translation>%1 nicht beurteilt: %2</translation>
    </message>
    <message numerus="yes">
        <source>%n rule|%n rules</source>
        <translation>
            <numerusform>%n Regel</numerusform>
            <numerusform>%n Regeln</numerusform>
        </translation>
    </message>
    <message>
        <source>no severity</source>
        <translation>ohne severity</translation>
    </message>
    <message>
        <source>any severity</source>
        <translation>jede severity</translation>
    </message>
    <message>
        <source>muted all week</source>
        <translation>die ganze Woche stumm</translation>
    </message>
    <message>
        <source>inhibited by an alert that always fires</source>
        <translation>von einem Alarm unterdrückt, der immer feuert</translation>
    </message>
    <message>
        <source>nothing arrived during the test</source>
        <translation>während des Tests kam nichts an</translation>
    </message>
    <message>
        <source>Prometheus has no Alertmanager</source>
        <translation>Prometheus hat keinen Alertmanager</translation>
    </message>
    <message>
        <source>dropped by alert relabelling</source>
        <translation>vom Alarm-Relabeling verworfen</translation>
    </message>
    <message>
        <source>no test alert could be fired</source>
        <translation>kein Testalarm ließ sich auslösen</translation>
    </message>
    <message>
        <source>no Alertmanager receives the alert</source>
        <translation>kein Alertmanager bekommt den Alarm</translation>
    </message>
    <message>
        <source>The “for” of these alerts was shortened to 2 minutes: %1. Restarts of Prometheus are also tried with a real “for” of up to 15 minutes.</source>
        <translation>Das „for“ dieser Alarme wurde auf 2 Minuten verkürzt: %1. Neustarts von Prometheus werden auch mit einem echten „for“ von bis zu 15 Minuten ausprobiert.</translation>
    </message>
    <message>
        <source>Each run begins on Thursday, 1 January 2026, at 00:00 UTC. Each route counts as active, unless it is muted all week.</source>
        <translation>Jeder Lauf beginnt am Donnerstag, dem 1. Januar 2026, um 00:00 UTC. Jede Route gilt als aktiv, wenn sie nicht die ganze Woche stumm ist.</translation>
    </message>
    <message>
        <source>Rules whose metrics no stand-in exports are not evaluated.</source>
        <translation>Regeln, deren Metriken kein Stellvertreter liefert, werden nicht ausgewertet.</translation>
    </message>
    <message>
        <source>All alerts are lost, such as %1 for the receiver %2.</source>
        <translation>Alle Alarme gehen verloren, etwa %1 für den Empfänger %2.</translation>
    </message>
    <message>
        <source>Nobody learns that %1.</source>
        <translation>Niemand erfährt davon: %1.</translation>
    </message>
    <message>
        <source>One failure is enough to lose all alerts.</source>
        <translation>Ein Ausfall genügt, um alle Alarme zu verlieren.</translation>
    </message>
    <message>
        <source>Two failures are enough to lose all alerts.</source>
        <translation>Zwei Ausfälle genügen, um alle Alarme zu verlieren.</translation>
    </message>
    <message>
        <source>One failure is enough to lose %2 alerts, such as %1.</source>
        <translation>Ein Ausfall genügt, um %2 Alarme zu verlieren, etwa %1.</translation>
    </message>
    <message>
        <source>Two failures are enough to lose %2 alerts, such as %1.</source>
        <translation>Zwei Ausfälle genügen, um %2 Alarme zu verlieren, etwa %1.</translation>
    </message>
    <message>
        <source>Your alerts arrived in %1 of %2 failures.</source>
        <translation>Deine Alarme kamen bei %1 von %2 Ausfällen an.</translation>
    </message>
    <message numerus="yes">
        <source>No configuration helps in the other one.|No configuration helps in the other %n.</source>
        <translation>
            <numerusform>Beim verbleibenden hilft keine Konfiguration.</numerusform>
            <numerusform>Bei den übrigen %n hilft keine Konfiguration.</numerusform>
        </translation>
    </message>
    <message>
        <source>Each alert reaches each receiver that your routes send it to.</source>
        <translation>Jeder Alarm erreicht jeden Empfänger, an den deine Routen ihn senden.</translation>
    </message>
    <message>
        <source>Mon</source>
        <translation>Mo</translation>
    </message>
    <message>
        <source>Tue</source>
        <translation>Di</translation>
    </message>
    <message>
        <source>Wed</source>
        <translation>Mi</translation>
    </message>
    <message>
        <source>Thu</source>
        <translation>Do</translation>
    </message>
    <message>
        <source>Fri</source>
        <translation>Fr</translation>
    </message>
    <message>
        <source>Sat</source>
        <translation>Sa</translation>
    </message>
    <message>
        <source>Sun</source>
        <translation>So</translation>
    </message>
    <message>
        <source>The export keeps the file at this path.</source>
        <translation>Der Export legt die Datei unter diesem Pfad ab.</translation>
    </message>
    <message>
        <source>Without it, Helm would add the chart&apos;s value.</source>
        <translation>Sonst würde Helm den Wert des Charts ergänzen.</translation>
    </message>
    <message>
        <source>With the lab&apos;s short value, a slow target would count as down.</source>
        <translation>Mit dem kurzen Wert des Labs würde ein langsames Target als down gelten.</translation>
    </message>
    <message>
        <source>The drill makes test alerts fire, so the apps keep running.</source>
        <translation>Der Ausfalltest lässt Testalarme feuern, deshalb laufen die Apps weiter.</translation>
    </message>
    <message>
        <source>This trial passed.</source>
        <translation>Dieser Probelauf ist bestanden.</translation>
    </message>
    <message>
        <source>%1 is running again, so that does not count. Repeat your action, and leave it off.</source>
        <translation>%1 läuft wieder, also zählt das nicht. Wiederhole deine Aktion und lass ihn ausgeschaltet.</translation>
    </message>
    <message>
        <source>It is too large for a progress file. The limits are %1 MiB and %2 exercises.</source>
        <translation>Sie ist zu groß für eine Fortschrittsdatei. Die Grenzen sind %1 MiB und %2 Übungen.</translation>
    </message>
    <message>
        <source>Correct or remove the key. halab check lists all such keys.</source>
        <translation>Korrigiere oder entferne den Schlüssel. halab check nennt alle solchen Schlüssel.</translation>
    </message>
    <message>
        <source>A server does not start. The other results assume that it does.</source>
        <translation>Ein Server startet nicht. Die anderen Ergebnisse nehmen an, dass er startet.</translation>
    </message>
    <message>
        <source>The change helps in the cases that were tried again: %1.</source>
        <translation>Die Änderung hilft in den erneut versuchten Fällen: %1.</translation>
    </message>
    <message>
        <source>%1 %2 refuses this configuration: %3.</source>
        <translation>%1 %2 lehnt diese Konfiguration ab: %3.</translation>
    </message>
    <message>
        <source>A path in this zip is too long. The limits are %1 bytes and %2 levels.</source>
        <translation>Ein Pfad in dieser Zip-Datei ist zu lang. Die Grenzen sind %1 Bytes und %2 Ebenen.</translation>
    </message>
    <message>
        <source>This zip has several parts.</source>
        <translation>Diese Zip-Datei hat mehrere Teile.</translation>
    </message>
    <message>
        <source>HA Lab does not apply %1. It assumes that the DNS server answers in every failure.</source>
        <translation>HA Lab wendet %1 nicht an. Es nimmt an, dass der DNS-Server bei jedem Ausfall antwortet.</translation>
    </message>
    <message>
        <source>The run of this link takes too long to compute. The limits are %1 seconds, %2 events and %3 hours of lab time.</source>
        <translation>Der Lauf dieses Links braucht zu viel Rechenzeit. Die Grenzen sind %1 Sekunden, %2 Ereignisse und %3 Stunden Lab-Zeit.</translation>
    </message>
    <message>
        <source>No alert reaches an Alertmanager. Failures are tried as if each Prometheus sent its alerts to every Alertmanager.</source>
        <translation>Kein Alarm erreicht einen Alertmanager. Ausfälle werden so geprobt, als würde jeder Prometheus seine Alarme an jeden Alertmanager senden.</translation>
    </message>
    <message>
        <source>No notification can be sent with these templates. Failures are tried with the default templates.</source>
        <translation>Mit diesen Vorlagen lässt sich keine Benachrichtigung senden. Ausfälle werden mit den Standardvorlagen geprobt.</translation>
    </message>
    <message>
        <source>The recording shows the copy in which this fault is repaired.</source>
        <translation>Die Aufzeichnung zeigt die Kopie, in der dieser Fehler behoben ist.</translation>
    </message>
    <message>
        <source>The receiver %2 gets the alert %1 again and again: %6 times in this run.</source>
        <translation>Der Empfänger %2 bekommt den Alarm %1 immer wieder: %6-mal in diesem Lauf.</translation>
    </message>
    <message>
        <source>Gossip usually takes less than a second. No event shows what held it up. This page does not see faults that an exercise has set up.</source>
        <translation>Gossip braucht meist weniger als eine Sekunde. Kein Ereignis zeigt, was es aufgehalten hat. Diese Seite sieht keine Störungen, die eine Übung vorbereitet hat.</translation>
    </message>
    <message>
        <source>There is a second cause. %1</source>
        <translation>Es gibt eine zweite Ursache. %1</translation>
    </message>
    <message>
        <source>This trial failed.</source>
        <translation>Dieser Probelauf ist fehlgeschlagen.</translation>
    </message>
    <message>
        <source>The copy of your cluster was not ready after %1 minutes.</source>
        <translation>Die Kopie deines Clusters war nach %1 Minuten nicht bereit.</translation>
    </message>
    <message>
        <source>This trial had no result after %1 minutes.</source>
        <translation>Dieser Probelauf hatte nach %1 Minuten kein Ergebnis.</translation>
    </message>
    <message>
        <source>until the last flush with nothing due</source>
        <translation>bis zum letzten Flush ohne Fälliges</translation>
    </message>
    <message>
        <source>“resolved” not sent: %1</source>
        <translation>„resolved“ nicht gesendet: %1</translation>
    </message>
    <message>
        <source>“resolved” not sent</source>
        <translation>„resolved“ nicht gesendet</translation>
    </message>
    <message>
        <source>receives a “resolved” entry</source>
        <translation>empfängt einen „resolved“-Eintrag</translation>
    </message>
    <message>
        <source>%1 so far</source>
        <comment>a duration</comment>
        <translation>bisher %1</translation>
    </message>
    <message>
        <source>%1 sends no alerts to %2. If the other Alertmanagers fail, the alerts of %3 reach nobody.</source>
        <translation>%1 schickt keine Alarme an %2. Fallen die anderen Alertmanager aus, erreichen die Alarme von %3 niemanden.</translation>
    </message>
    <message>
        <source>When the log was read, %1 had not accepted any notification yet.</source>
        <translation>Als das Log gelesen wurde, hatte %1 noch keine Benachrichtigung angenommen.</translation>
    </message>
    <message numerus="yes">
        <source>%n check passed|%n checks passed</source>
        <translation>
            <numerusform>%n Prüfung bestanden</numerusform>
            <numerusform>%n Prüfungen bestanden</numerusform>
        </translation>
    </message>
    <message>
        <source>node %1</source>
        <comment>of Kubernetes</comment>
        <translation>Node %1</translation>
    </message>
    <message>
        <source>%1 had been stopped or killed.</source>
        <translation>%1 war gestoppt oder abgeschossen worden.</translation>
    </message>
    <message>
        <source>%1 had restarted, and its next report did not arrive in time.</source>
        <translation>%1 war neu gestartet, und seine nächste Meldung kam nicht rechtzeitig an.</translation>
    </message>
    <message>
        <source>Send the same alerts from two Prometheus servers, and restart one at a time. In between, wait for the longest “for” of your rules.</source>
        <translation>Sende dieselben Alarme von zwei Prometheus-Servern, und starte immer nur einen neu. Warte dazwischen das längste „for“ deiner Regeln ab.</translation>
    </message>
    <message>
        <source>%1 had already sent this notification itself.</source>
        <translation>%1 hatte diese Benachrichtigung schon selbst gesendet.</translation>
    </message>
    <message>
        <source>UDP between them was blocked.</source>
        <translation>UDP war zwischen ihnen blockiert.</translation>
    </message>
    <message>
        <source>sent a log entry to %1 over UDP, but it did not arrive</source>
        <translation>sendete einen Eintrag über UDP an %1, aber er kam nicht an</translation>
    </message>
    <message>
        <source>could no longer reach %1 over UDP</source>
        <translation>konnte %1 nicht mehr über UDP erreichen</translation>
    </message>
    <message>
        <source>wrong port %1</source>
        <translation>falscher Port %1</translation>
    </message>
    <message>
        <source>WAL replay</source>
        <translation>WAL-Replay</translation>
    </message>
    <message numerus="yes">
        <source>%n join failed|%n joins failed</source>
        <translation>
            <numerusform>%n Beitritt gescheitert</numerusform>
            <numerusform>%n Beitritte gescheitert</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>You changed too many lines. This challenge allows only %n line.|You changed too many lines. This challenge allows only %n lines.</source>
        <translation>
            <numerusform>Du hast zu viele Zeilen geändert. Diese Challenge erlaubt nur %n Zeile.</numerusform>
            <numerusform>Du hast zu viele Zeilen geändert. Diese Challenge erlaubt nur %n Zeilen.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>You took too many actions. This challenge allows only %n action.|You took too many actions. This challenge allows only %n actions.</source>
        <translation>
            <numerusform>Du hast zu viele Aktionen ausgeführt. Diese Challenge erlaubt nur %n Aktion.</numerusform>
            <numerusform>Du hast zu viele Aktionen ausgeführt. Diese Challenge erlaubt nur %n Aktionen.</numerusform>
        </translation>
    </message>
    <message>
        <source>join failed</source>
        <translation>Beitritt gescheitert</translation>
    </message>
    <message>
        <source>sends %1 as “resolved”</source>
        <translation>sendet %1 als „resolved“</translation>
    </message>
    <message>
        <source>sends %1</source>
        <comment>an alert</comment>
        <translation>sendet %1</translation>
    </message>
    <message>
        <source>resends %1, and %2 gets it</source>
        <translation>sendet %1 erneut, und %2 erhält ihn</translation>
    </message>
    <message>
        <source>resends %1</source>
        <comment>an alert</comment>
        <translation>sendet %1 erneut</translation>
    </message>
    <message>
        <source>gets %1</source>
        <comment>an alert</comment>
        <translation>erhält %1</translation>
    </message>
    <message>
        <source>%1 firing, %2 resolved</source>
        <comment>alerts</comment>
        <translation>%1 firing, %2 resolved</translation>
    </message>
    <message>
        <source>no targets known</source>
        <translation>keine Ziele bekannt</translation>
    </message>
    <message>
        <source>Before you began, the lab had %1.</source>
        <translation>Bevor du anfingst, hatte das Lab %1.</translation>
    </message>
    <message>
        <source>cut</source>
        <comment>a link</comment>
        <translation>getrennt</translation>
    </message>
    <message>
        <source>“%1” plays itself, in simulated time.</source>
        <translation>„%1“ spielt sich selbst ab, in simulierter Zeit.</translation>
    </message>
    <message>
        <source>“%1” plays itself, on real sockets of this machine.</source>
        <translation>„%1“ spielt sich selbst ab, auf echten Sockets dieses Rechners.</translation>
    </message>
    <message>
        <source>A cluster without steps has no scenes of its own.</source>
        <translation>Ein Cluster ohne Schritte hat keine eigenen Szenen.</translation>
    </message>
    <message>
        <source>The lab did not get ready. It is still waiting until %1.</source>
        <translation>Das Lab wurde nicht bereit. Es wartet noch auf: %1.</translation>
    </message>
    <message>
        <source>In the step “%1”, the check “%2” has failed. %3</source>
        <translation>Im Schritt „%1“ ist die Prüfung „%2“ fehlgeschlagen. %3</translation>
    </message>
    <message>
        <source>The step “%1” could not be completed. %2</source>
        <translation>Der Schritt „%1“ konnte nicht abgeschlossen werden. %2</translation>
    </message>
    <message numerus="yes">
        <source>new notification|new notifications</source>
        <translation>
            <numerusform>neue Benachrichtigung</numerusform>
            <numerusform>neue Benachrichtigungen</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>notification|notifications</source>
        <comment>below their number</comment>
        <translation>
            <numerusform>Benachrichtigung</numerusform>
            <numerusform>Benachrichtigungen</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n scrape fails|%n scrapes fail</source>
        <translation>
            <numerusform>%n Scrape scheitert</numerusform>
            <numerusform>%n Scrapes scheitern</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>scrapes %n target|scrapes %n targets</source>
        <translation>
            <numerusform>scrapt %n Target</numerusform>
            <numerusform>scrapt %n Targets</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 s</source>
        <translation>%1 s</translation>
    </message>
    <message>
        <source>sent the alert %1 to %2</source>
        <translation>den Alarm %1 an %2 gesendet</translation>
    </message>
    <message>
        <source>cut the link between %1 and %2</source>
        <translation>die Verbindung zwischen %1 und %2 getrennt</translation>
    </message>
    <message>
        <source>restored the link between %1 and %2</source>
        <translation>die Verbindung zwischen %1 und %2 wiederhergestellt</translation>
    </message>
    <message>
        <source>restarted %1</source>
        <translation>%1 neu gestartet</translation>
    </message>
    <message>
        <source>made %1 more changes</source>
        <translation>%1 weitere Änderungen gemacht</translation>
    </message>
    <message>
        <source>We %1.</source>
        <comment>stopped prometheus-1</comment>
        <translation>Wir haben %1.</translation>
    </message>
    <message>
        <source>This step has already been begun.</source>
        <translation>Dieser Schritt wurde schon begonnen.</translation>
    </message>
    <message>
        <source>The demo goes on with step %1 of %2.</source>
        <translation>Die Demo geht mit Schritt %1 von %2 weiter.</translation>
    </message>
    <message>
        <source>Click a node or a link to cause a fault. Space runs to the next event.</source>
        <translation>Klick auf einen Knoten oder eine Verbindung, um eine Störung auszulösen. Die Leertaste läuft bis zum nächsten Ereignis.</translation>
    </message>
    <message>
        <source>This is the end of the demo.</source>
        <translation>Das ist das Ende der Demo.</translation>
    </message>
    <message>
        <source>End</source>
        <comment>of a demo</comment>
        <translation>Beenden</translation>
    </message>
    <message>
        <source>Next, the demo goes on without this step.</source>
        <translation>Als Nächstes geht die Demo ohne diesen Schritt weiter.</translation>
    </message>
    <message>
        <source>Next, the clock goes back to the start of step %1.</source>
        <translation>Als Nächstes springt die Uhr zurück an den Anfang von Schritt %1.</translation>
    </message>
    <message>
        <source>Trouble</source>
        <translation>Problem</translation>
    </message>
    <message>
        <source>Nothing new has happened for %1.</source>
        <translation>Seit %1 ist nichts Neues passiert.</translation>
    </message>
    <message>
        <source>This step has not gone as planned.</source>
        <translation>Dieser Schritt ist nicht wie geplant verlaufen.</translation>
    </message>
    <message>
        <source>%1 could not scrape %2.</source>
        <translation>%1 konnte %2 nicht scrapen.</translation>
    </message>
    <message>
        <source>The alert %3 is pending on %1.</source>
        <translation>Der Alarm %3 ist auf %1 „pending“.</translation>
    </message>
    <message>
        <source>The alert %3 is firing on %1.</source>
        <translation>Der Alarm %3 feuert auf %1.</translation>
    </message>
    <message>
        <source>The alert %3 has ended on %1.</source>
        <translation>Der Alarm %3 ist auf %1 beendet.</translation>
    </message>
    <message>
        <source>No Alertmanager has accepted the alerts of %1.</source>
        <translation>Kein Alertmanager hat die Alarme von %1 angenommen.</translation>
    </message>
    <message>
        <source>%2 has notified %1 that %3 is firing.</source>
        <translation>%2 hat %1 benachrichtigt, dass %3 feuert.</translation>
    </message>
    <message>
        <source>%2 has notified %1 that %3 is resolved.</source>
        <translation>%2 hat %1 benachrichtigt, dass %3 „resolved“ ist.</translation>
    </message>
    <message>
        <source>%1 could not deliver a notification to %2.</source>
        <translation>%1 konnte %2 eine Benachrichtigung nicht zustellen.</translation>
    </message>
    <message>
        <source>%1 does not repeat the notification that its peer has sent.</source>
        <translation>%1 wiederholt die Benachrichtigung nicht, die sein Peer gesendet hat.</translation>
    </message>
    <message>
        <source>A silence has kept %1 from notifying.</source>
        <translation>Eine Silence hat %1 vom Benachrichtigen abgehalten.</translation>
    </message>
    <message>
        <source>An inhibition has kept %1 from notifying.</source>
        <translation>Eine Inhibition hat %1 vom Benachrichtigen abgehalten.</translation>
    </message>
    <message>
        <source>%1 has received a silence by gossip.</source>
        <translation>%1 hat per Gossip eine Silence erhalten.</translation>
    </message>
    <message>
        <source>%1 has learned by gossip that a silence has ended.</source>
        <translation>%1 hat per Gossip erfahren, dass eine Silence beendet ist.</translation>
    </message>
    <message>
        <source>%1 has given up on its peer %2.</source>
        <translation>%1 hat seinen Peer %2 aufgegeben.</translation>
    </message>
    <message>
        <source>%1 knows that its peer %2 has left.</source>
        <translation>%1 weiß, dass sein Peer %2 gegangen ist.</translation>
    </message>
    <message>
        <source>%1 has found its peer %2.</source>
        <translation>%1 hat seinen Peer %2 gefunden.</translation>
    </message>
    <message>
        <source>%1 could not send its samples to %2.</source>
        <translation>%1 konnte seine Samples nicht an %2 senden.</translation>
    </message>
    <message>
        <source>%1 sends its samples to %2 again.</source>
        <translation>%1 sendet seine Samples wieder an %2.</translation>
    </message>
    <message>
        <source>Round %1 of %2: %3</source>
        <translation>Runde %1 von %2: %3</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <comment>a prediction and its outcome</comment>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>Outcome</source>
        <comment>of a prediction</comment>
        <translation>Ergebnis</translation>
    </message>
    <message>
        <source>The demo has paused the lab.</source>
        <translation>Die Demo hat das Lab angehalten.</translation>
    </message>
    <message numerus="yes">
        <source>%n weak spot|%n weak spots</source>
        <translation>
            <numerusform>%n Schwachstelle</numerusform>
            <numerusform>%n Schwachstellen</numerusform>
        </translation>
    </message>
    <message>
        <source>Another node had the name “%1” in this run. Choose another name.</source>
        <translation>Ein anderer Knoten hieß in diesem Lauf „%1“. Wähle einen anderen Namen.</translation>
    </message>
    <message>
        <source>No kind of server has all its replicas on %1.</source>
        <translation>Keine Art von Server hat alle Replikate auf %1.</translation>
    </message>
    <message>
        <source>This link comes from service discovery (%1), so it cannot be deleted here. Change the discovery or its list of targets.</source>
        <translation>Diese Verbindung stammt aus der Service Discovery (%1) und lässt sich hier nicht löschen. Ändere die Discovery oder ihre Liste der Targets.</translation>
    </message>
    <message>
        <source>This link has no line of its own that HA Lab could delete. Edit the configuration.</source>
        <translation>Diese Verbindung hat keine eigene Zeile, die HA Lab löschen könnte. Bearbeite die Konfiguration.</translation>
    </message>
    <message>
        <source>%1 has no configuration file.</source>
        <translation>%1 hat keine Konfigurationsdatei.</translation>
    </message>
    <message>
        <source>%1 already has this link to %2, or cannot have it.</source>
        <translation>%1 hat diese Verbindung zu %2 schon oder kann sie nicht haben.</translation>
    </message>
    <message>
        <source>The configuration of %1 has an error. Correct it first.</source>
        <translation>Die Konfiguration von %1 hat einen Fehler. Korrigiere ihn zuerst.</translation>
    </message>
    <message>
        <source>%1 has no such link to %2.</source>
        <translation>%1 hat keine solche Verbindung zu %2.</translation>
    </message>
    <message>
        <source>alertmanager.yml has no default receiver. Correct it first.</source>
        <translation>alertmanager.yml hat keinen Standardempfänger. Korrigiere das zuerst.</translation>
    </message>
    <message>
        <source>not in your files</source>
        <translation>nicht in deinen Dateien</translation>
    </message>
    <message>
        <source>prometheus-operator 0.93 does not know %1, and refuses the whole configuration.</source>
        <translation>prometheus-operator 0.93 kennt %1 nicht und lehnt die ganze Konfiguration ab.</translation>
    </message>
    <message>
        <source>The export does not have the rule.</source>
        <translation>Der Export enthält die Regel nicht.</translation>
    </message>
    <message>
        <source>The export does not have the recording rule %1.</source>
        <translation>Der Export enthält die Recording-Regel %1 nicht.</translation>
    </message>
    <message>
        <source>The receiver %1 notifies nobody after this export.</source>
        <translation>Der Empfänger %1 benachrichtigt nach diesem Export niemanden.</translation>
    </message>
    <message>
        <source>The receiver %1 sends to %2, where nothing answers.</source>
        <translation>Der Empfänger %1 sendet an %2, wo nichts antwortet.</translation>
    </message>
    <message>
        <source>The address of the receiver %1 is still to be filled in.</source>
        <translation>Die Adresse des Empfängers %1 ist noch einzutragen.</translation>
    </message>
    <message>
        <source>Prometheus scrapes every exported server.</source>
        <translation>Prometheus scrapt jeden exportierten Server.</translation>
    </message>
    <message>
        <source>This is a secret or a file of credentials, so it is kept out of this file.</source>
        <translation>Das ist ein Geheimnis oder eine Datei mit Zugangsdaten und steht deshalb nicht in dieser Datei.</translation>
    </message>
    <message>
        <source>The address that you entered.</source>
        <translation>Die Adresse, die du eingegeben hast.</translation>
    </message>
    <message>
        <source>The scrape jobs in the Secret %1 are not among your files.</source>
        <translation>Die Scrape-Jobs im Secret %1 sind nicht unter deinen Dateien.</translation>
    </message>
    <message>
        <source>The servers are no longer scraped as the job %1, but as %2.</source>
        <translation>Die Server werden nicht mehr als Job %1 gescrapt, sondern als %2.</translation>
    </message>
    <message>
        <source>The export does not scrape the targets of the %1 %2.</source>
        <translation>Der Export scrapt die Targets von %1 %2 nicht.</translation>
    </message>
    <message>
        <source>The %1 %2 reads a file that the exported servers do not have.</source>
        <translation>%1 %2 liest eine Datei, die die exportierten Server nicht haben.</translation>
    </message>
    <message>
        <source>The export does not scrape the targets of the job %1.</source>
        <translation>Der Export scrapt die Targets des Jobs %1 nicht.</translation>
    </message>
    <message>
        <source>The job %1 cannot use its %2 after this export.</source>
        <translation>Der Job %1 kann seine %2 nach diesem Export nicht nutzen.</translation>
    </message>
    <message>
        <source>The job %1 needs %2, which is still to be filled in.</source>
        <translation>Der Job %1 braucht %2, was noch einzutragen ist.</translation>
    </message>
    <message>
        <source>The export does not have the chart&apos;s own scrape jobs.</source>
        <translation>Der Export enthält die eigenen Scrape-Jobs des Charts nicht.</translation>
    </message>
    <message numerus="yes">
        <source>REPORT.md has %n more reason.|REPORT.md has %n more reasons.</source>
        <translation>
            <numerusform>REPORT.md nennt %n weiteren Grund.</numerusform>
            <numerusform>REPORT.md nennt %n weitere Gründe.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The export keeps your %n alert.|The export keeps all of your %n alerts.</source>
        <translation>
            <numerusform>Der Export behält deinen %n Alarm.</numerusform>
            <numerusform>Der Export behält alle deine %n Alarme.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n value is to be filled in: %1|%n values are to be filled in: %1</source>
        <translation>
            <numerusform>%n Wert ist einzutragen: %1</numerusform>
            <numerusform>%n Werte sind einzutragen: %1</numerusform>
        </translation>
    </message>
    <message>
        <source>In a simulated trial, %1 of %2 promises held.</source>
        <translation>Im simulierten Probelauf hielten %1 von %2 Versprechen.</translation>
    </message>
    <message numerus="yes">
        <source>%n promise was not tried.|%n promises were not tried.</source>
        <translation>
            <numerusform>%n Versprechen wurde nicht ausprobiert.</numerusform>
            <numerusform>%n Versprechen wurden nicht ausprobiert.</numerusform>
        </translation>
    </message>
    <message>
        <source>The chart&apos;s own alerts are lost: about %1 with its defaults.</source>
        <translation>Die eigenen Alarme des Charts gehen verloren: mit seinen Vorgaben etwa %1.</translation>
    </message>
    <message numerus="yes">
        <source>%n of %1 alerts is lost.|%n of %1 alerts are lost.</source>
        <translation>
            <numerusform>%n von %1 Alarmen geht verloren.</numerusform>
            <numerusform>%n von %1 Alarmen gehen verloren.</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 of %2 alerts may be lost.</source>
        <translation>Vielleicht verloren: %1 von %2 Alarmen.</translation>
    </message>
    <message>
        <source>Do not apply these files. They have errors that the input does not have.</source>
        <translation>Wende diese Dateien nicht an. Sie haben Fehler, die die Eingabe nicht hat.</translation>
    </message>
    <message numerus="yes">
        <source>%n line looks as if it held a secret. README.md names it.|%n lines look as if they held a secret. README.md names them.</source>
        <translation>
            <numerusform>%n Zeile sieht aus, als enthielte sie ein Geheimnis. README.md nennt sie.</numerusform>
            <numerusform>%n Zeilen sehen aus, als enthielten sie ein Geheimnis. README.md nennt sie.</numerusform>
        </translation>
    </message>
    <message>
        <source>Next: correct the errors at the top of %1.</source>
        <translation>Als Nächstes: Behebe die Fehler am Anfang von %1.</translation>
    </message>
    <message>
        <source>Next: install it as %1 describes.</source>
        <translation>Als Nächstes: Installiere es, wie %1 es beschreibt.</translation>
    </message>
    <message>
        <source>Next: fill in the values that %1 lists, and install it.</source>
        <translation>Als Nächstes: Trage die Werte ein, die %1 auflistet, und installiere es.</translation>
    </message>
    <message>
        <source>The export has no Alertmanager.</source>
        <translation>Der Export hat keinen Alertmanager.</translation>
    </message>
    <message>
        <source>It replaces only the lab&apos;s webhook. Your own receivers stay as they are.</source>
        <translation>Das ersetzt nur den Webhook des Labs. Deine eigenen Empfänger bleiben, wie sie sind.</translation>
    </message>
    <message>
        <source>The export has no Prometheus that could send a heartbeat.</source>
        <translation>Der Export hat keinen Prometheus, der einen Heartbeat senden könnte.</translation>
    </message>
    <message>
        <source>Your heartbeat has a route already, which stays as it is.</source>
        <translation>Dein Heartbeat hat schon eine Route, und sie bleibt, wie sie ist.</translation>
    </message>
    <message>
        <source>The intervals in the files suit production, so they stay anyway.</source>
        <translation>Die Intervalle in den Dateien taugen für die Produktion und bleiben ohnehin.</translation>
    </message>
    <message>
        <source>Remove the key. In place of a key that names a file, write the value itself.</source>
        <translation>Entferne den Schlüssel. Schreibe statt eines Schlüssels, der eine Datei nennt, den Wert selbst.</translation>
    </message>
    <message>
        <source>The operator does not know this, and would start no Alertmanager.</source>
        <translation>Der Operator kennt das nicht und würde keinen Alertmanager starten.</translation>
    </message>
    <message>
        <source>The check finds errors in these files.</source>
        <translation>Die Prüfung findet Fehler in diesen Dateien.</translation>
    </message>
    <message>
        <source>Start %1</source>
        <translation>%1 starten</translation>
    </message>
    <message>
        <source>Resume %1</source>
        <translation>%1 fortsetzen</translation>
    </message>
    <message>
        <source>Restart %1</source>
        <translation>%1 neu starten</translation>
    </message>
    <message>
        <source>Restore the link</source>
        <translation>Verbindung wiederherstellen</translation>
    </message>
    <message>
        <source>A newer HA Lab made this link, so the run cannot be compared with the original.</source>
        <translation>Ein neueres HA Lab hat diesen Link erstellt, daher lässt sich der Lauf nicht mit dem Original vergleichen.</translation>
    </message>
    <message>
        <source>Kubernetes 1.25 and later refuse a budget of policy/v1beta1. HA Lab assumes that it is in effect.</source>
        <translation>Kubernetes lehnt ab 1.25 ein Budget mit policy/v1beta1 ab. HA Lab nimmt an, dass es gilt.</translation>
    </message>
    <message>
        <source>The topologyKey %1 keeps pods apart only if your nodes have this label. HA Lab assumes that they do.</source>
        <translation>Der topologyKey %1 trennt Pods nur, wenn deine Nodes dieses Label haben. HA Lab nimmt das an.</translation>
    </message>
    <message>
        <source>Correct the file.</source>
        <translation>Korrigiere die Datei.</translation>
    </message>
    <message>
        <source>The Prometheus %1 has no selector for scrape jobs, so the operator writes an empty configuration: no jobs, rules or Alertmanagers.</source>
        <translation>Der Prometheus %1 hat keinen Selektor für Scrape-Jobs, daher schreibt der Operator eine leere Konfiguration: ohne Jobs, Regeln und Alertmanager.</translation>
    </message>
    <message>
        <source>The Secret %1 has no key alertmanager.yaml, so the operator uses its default configuration instead.</source>
        <translation>Das Secret %1 hat keinen Schlüssel alertmanager.yaml, daher nimmt der Operator seine Standardkonfiguration.</translation>
    </message>
    <message>
        <source>The top route of the AlertmanagerConfig %1 has no receiver, so the operator skips the whole resource.</source>
        <translation>Die oberste Route der AlertmanagerConfig %1 hat keinen Empfänger, daher überspringt der Operator die ganze Ressource.</translation>
    </message>
    <message>
        <source>Add serviceMonitorSelector: {} to the spec.</source>
        <translation>Füge der Spec serviceMonitorSelector: {} hinzu.</translation>
    </message>
    <message>
        <source>Name the key of the configuration alertmanager.yaml.</source>
        <translation>Nenne den Schlüssel der Konfiguration alertmanager.yaml.</translation>
    </message>
    <message>
        <source>Give the top route a receiver. It can be one without integrations.</source>
        <translation>Gib der obersten Route einen Empfänger. Er darf ohne Integrationen sein.</translation>
    </message>
    <message>
        <source>%2 listens only inside its pod, so %1 cannot reach it.</source>
        <translation>%2 lauscht nur innerhalb seines Pods, daher erreicht %1 ihn nicht.</translation>
    </message>
    <message>
        <source>Remove listenLocal, or add a container that forwards to port 9093.</source>
        <translation>Entferne listenLocal, oder füge einen Container hinzu, der an Port 9093 weiterleitet.</translation>
    </message>
    <message>
        <source>No alert can fire. The other results assume that Prometheus has its configuration.</source>
        <translation>Kein Alarm kann feuern. Die anderen Ergebnisse nehmen an, dass Prometheus seine Konfiguration hat.</translation>
    </message>
    <message>
        <source>The configuration of %1 was not read. HA Lab assumes that it is made from %2.</source>
        <translation>Die Konfiguration von %1 wurde nicht gelesen. HA Lab nimmt an, dass sie aus %2 erzeugt wird.</translation>
    </message>
    <message>
        <source>the file that is made from %1</source>
        <translation>die Datei, die aus %1 erzeugt wird</translation>
    </message>
    <message>
        <source>No file says what is installed for %1. HA Lab assumes: %2.</source>
        <translation>Keine Datei sagt, was für %1 installiert wird. HA Lab nimmt an: %2.</translation>
    </message>
    <message>
        <source>%1 does not work until these are filled in: %2. HA Lab uses stand-in values.</source>
        <translation>%1 funktioniert erst, wenn dies ausgefüllt ist: %2. HA Lab nimmt Stellvertreter-Werte.</translation>
    </message>
    <message>
        <source>the files of the Alertmanager at %1</source>
        <translation>die Dateien des Alertmanagers unter %1</translation>
    </message>
    <message>
        <source>Some servers share no network. In a simulation they would reach each other.</source>
        <translation>Manche Server haben kein gemeinsames Netz. In einer Simulation würden sie einander erreichen.</translation>
    </message>
    <message>
        <source>Alertmanager is only on internal networks. HA Lab does not judge whether it reaches its receivers.</source>
        <translation>Alertmanager ist nur in internen Netzen. HA Lab beurteilt nicht, ob er seine Empfänger erreicht.</translation>
    </message>
    <message>
        <source>the Secret %1</source>
        <translation>das Secret %1</translation>
    </message>
    <message>
        <source>kustomize appends a hash to the name of the Secret %1. HA Lab assumes that the operator still finds it. disableNameSuffixHash makes sure.</source>
        <translation>kustomize hängt an den Namen des Secrets %1 einen Hash an. HA Lab nimmt an, dass der Operator es trotzdem findet. disableNameSuffixHash stellt das sicher.</translation>
    </message>
    <message>
        <source>This AlertmanagerConfig is left out, because the Secret %1 has no key %2.</source>
        <translation>Diese AlertmanagerConfig wird ausgelassen, weil das Secret %1 keinen Schlüssel %2 hat.</translation>
    </message>
    <message>
        <source>This AlertmanagerConfig is left out, because %1 needs Alertmanager 0.%2.</source>
        <translation>Diese AlertmanagerConfig wird ausgelassen, weil %1 Alertmanager 0.%2 braucht.</translation>
    </message>
    <message>
        <source>This defines the %1 %2 a second time. HA Lab takes the one in %3.</source>
        <translation>Hier wird %1 %2 ein zweites Mal definiert. HA Lab nimmt die Definition in %3.</translation>
    </message>
    <message>
        <source>The operator rejects this monitor, because its scrapeTimeout exceeds its interval.</source>
        <translation>Der Operator lehnt diesen Monitor ab, weil sein scrapeTimeout länger ist als sein Intervall.</translation>
    </message>
    <message>
        <source>The operator does not configure this Prometheus, because the Secret %1 has no key %2.</source>
        <translation>Der Operator konfiguriert diesen Prometheus nicht, weil das Secret %1 keinen Schlüssel %2 hat.</translation>
    </message>
    <message>
        <source>The operator does not configure this Prometheus, because scrapeTimeout exceeds scrapeInterval.</source>
        <translation>Der Operator konfiguriert diesen Prometheus nicht, weil scrapeTimeout länger ist als scrapeInterval.</translation>
    </message>
    <message>
        <source>The files do not show whether this policy lets alerts through.</source>
        <translation>Die Dateien zeigen nicht, ob diese Policy Alarme durchlässt.</translation>
    </message>
    <message>
        <source>The %1 asks a port or a path at which the server is not known to answer. HA Lab runs no probes.</source>
        <translation>Die %1 fragt einen Port oder Pfad ab, von dem nicht bekannt ist, dass der Server dort antwortet. HA Lab führt keine Probes aus.</translation>
    </message>
    <message>
        <source>the file that starts %1</source>
        <translation>die Datei, die %1 startet</translation>
    </message>
    <message>
        <source>%1 via %2</source>
        <translation>%1 über %2</translation>
    </message>
    <message>
        <source>Apart from accepted findings, the promises hold for what was tried.</source>
        <translation>Abgesehen von akzeptierten Befunden halten die Zusagen für alles, was ausprobiert wurde.</translation>
    </message>
    <message>
        <source>The promises hold for what was tried.</source>
        <translation>Die Zusagen halten für alles, was ausprobiert wurde.</translation>
    </message>
    <message>
        <source>The promises cannot be judged without %1.</source>
        <translation>Die Zusagen lassen sich nicht beurteilen. Was fehlt: %1.</translation>
    </message>
    <message>
        <source>The promises cannot be judged from these files.</source>
        <translation>Die Zusagen lassen sich anhand dieser Dateien nicht beurteilen.</translation>
    </message>
    <message>
        <source>The promises cannot be judged, because of %1.</source>
        <translation>Die Zusagen lassen sich wegen %1 nicht beurteilen.</translation>
    </message>
    <message>
        <source>Only %1 of %2 runs were done.</source>
        <translation>Nur %1 von %2 Läufen wurden ausgeführt.</translation>
    </message>
    <message>
        <source>This is only shard %1 of %2.</source>
        <translation>Dies ist nur Teil %1 von %2.</translation>
    </message>
    <message numerus="yes">
        <source>%n finding may be due to this, and is left out.|%n findings may be due to this, and are left out.</source>
        <translation>
            <numerusform>%n Befund kann daher rühren und wird ausgelassen.</numerusform>
            <numerusform>%n Befunde können daher rühren und werden ausgelassen.</numerusform>
        </translation>
    </message>
    <message>
        <source>Not judged: %1</source>
        <translation>Nicht beurteilt: %1</translation>
    </message>
    <message>
        <source>Not judged (%2): %1</source>
        <translation>Nicht beurteilt (%2): %1</translation>
    </message>
    <message numerus="yes">
        <source>%n more thing is not judged.|%n more things are not judged.</source>
        <translation>
            <numerusform>%n weiterer Punkt wird nicht beurteilt.</numerusform>
            <numerusform>%n weitere Punkte werden nicht beurteilt.</numerusform>
        </translation>
    </message>
    <message>
        <source>the machine goes down</source>
        <translation>die Maschine fällt aus</translation>
    </message>
    <message>
        <source>Alertmanager does not get its configuration.</source>
        <translation>Alertmanager erhält seine Konfiguration nicht.</translation>
    </message>
    <message>
        <source>A file is not loaded.</source>
        <translation>Eine Datei wird nicht geladen.</translation>
    </message>
    <message>
        <source>An Alertmanager refuses the alerts. The other results assume that it takes them.</source>
        <translation>Ein Alertmanager lehnt die Alarme ab. Die anderen Ergebnisse nehmen an, dass er sie annimmt.</translation>
    </message>
    <message>
        <source>A route does not get the alerts that it asks for.</source>
        <translation>Eine Route erhält nicht die Alarme, die sie verlangt.</translation>
    </message>
    <message>
        <source>%1 and %2 share no network, so the alerts cannot be delivered.</source>
        <translation>%1 und %2 haben kein gemeinsames Netz, also können die Alarme nicht zugestellt werden.</translation>
    </message>
    <message>
        <source>Put both services on one network.</source>
        <translation>Lege beide Dienste in ein Netz.</translation>
    </message>
    <message>
        <source>its Alertmanager was not read</source>
        <translation>sein Alertmanager wurde nicht gelesen</translation>
    </message>
    <message>
        <source>halab check reports an error that the simulation does not show: %1 [%2]</source>
        <translation>halab check meldet einen Fehler, den die Simulation nicht zeigt: %1 [%2]</translation>
    </message>
    <message>
        <source>a valid %1</source>
        <translation>eine gültige Datei %1</translation>
    </message>
    <message>
        <source>the rules of the chart, which --render reads</source>
        <translation>die Regeln des Charts, die --render liest</translation>
    </message>
    <message>
        <source>a file with your alerting rules</source>
        <translation>eine Datei mit deinen Alarmregeln</translation>
    </message>
    <message>
        <source>This drops a metric that the alert %1 uses. HA Lab does not know whether other targets have it.</source>
        <translation>Hier wird eine Metrik verworfen, die der Alarm %1 verwendet. HA Lab weiß nicht, ob andere Targets sie haben.</translation>
    </message>
    <message>
        <source>These files bind the ServiceAccount %1 only in another namespace. Without a role, Prometheus finds no target and no Alertmanager.</source>
        <translation>Diese Dateien binden den ServiceAccount %1 nur in einem anderen Namespace. Ohne Rolle findet Prometheus kein Target und keinen Alertmanager.</translation>
    </message>
    <message>
        <source>This is the configuration of an Alertmanager, without its server.</source>
        <translation>Das ist die Konfiguration eines Alertmanagers, ohne ihren Server.</translation>
    </message>
    <message>
        <source>the Helm values or the manifests of that Alertmanager</source>
        <translation>die Helm-Values oder die Manifeste dieses Alertmanagers</translation>
    </message>
    <message>
        <source>This is only a part of an Alertmanager&apos;s configuration.</source>
        <translation>Das ist nur ein Teil der Konfiguration eines Alertmanagers.</translation>
    </message>
    <message>
        <source>the whole alertmanager.yml</source>
        <translation>die ganze alertmanager.yml</translation>
    </message>
    <message>
        <source>This is an AlertmanagerConfig, without the Alertmanager that selects it.</source>
        <translation>Das ist eine AlertmanagerConfig, ohne den Alertmanager, der sie auswählt.</translation>
    </message>
    <message>
        <source>the Alertmanager resource: kubectl get alertmanager -A -o yaml</source>
        <translation>die Alertmanager-Ressource: kubectl get alertmanager -A -o yaml</translation>
    </message>
    <message>
        <source>This is the configuration of a Prometheus or a part of it, without its server.</source>
        <translation>Das ist die Konfiguration eines Prometheus oder ein Teil davon, ohne ihren Server.</translation>
    </message>
    <message>
        <source>the whole prometheus.yml, with the file that starts Prometheus</source>
        <translation>die ganze prometheus.yml, mit der Datei, die Prometheus startet</translation>
    </message>
    <message>
        <source>These are rules, without the Prometheus that loads them.</source>
        <translation>Das sind Regeln, ohne den Prometheus, der sie lädt.</translation>
    </message>
    <message>
        <source>the prometheus.yml that loads them</source>
        <translation>die prometheus.yml, die sie lädt</translation>
    </message>
    <message>
        <source>This is a resource of the operator, without the Prometheus that selects it.</source>
        <translation>Das ist eine Ressource des Operators, ohne den Prometheus, der sie auswählt.</translation>
    </message>
    <message>
        <source>the Prometheus resource: kubectl get prometheus -A -o yaml</source>
        <translation>die Prometheus-Ressource: kubectl get prometheus -A -o yaml</translation>
    </message>
    <message>
        <source>These look like Helm values, but do not show for which chart.</source>
        <translation>Das sieht nach Helm-Values aus, zeigt aber nicht, für welches Chart.</translation>
    </message>
    <message>
        <source>all values of the release: helm get values RELEASE --all -o yaml</source>
        <translation>alle Values des Release: helm get values RELEASE --all -o yaml</translation>
    </message>
    <message>
        <source>group_wait delays it by %1</source>
        <translation>group_wait verzögert ihn um %1</translation>
    </message>
    <message>
        <source>The log does not say “resolved”. HA Lab concludes that from this gap, and from the next flush.</source>
        <translation>Im Log steht nicht „resolved“. HA Lab schließt das aus dieser Lücke und aus dem nächsten Flush.</translation>
    </message>
    <message>
        <source>If a script posts the alert, it must post it again within resolve_timeout.</source>
        <translation>Wenn ein Skript den Alarm sendet, muss es ihn innerhalb von resolve_timeout erneut senden.</translation>
    </message>
    <message>
        <source>The alert flaps: it ends, and soon fires again. repeat_interval does not limit notifications about such changes.</source>
        <translation>Der Alarm flattert: Er endet und feuert bald wieder. repeat_interval begrenzt Benachrichtigungen über solche Wechsel nicht.</translation>
    </message>
    <message>
        <source>Add keep_firing_for to the rule, or use a longer group_interval.</source>
        <translation>Ergänze keep_firing_for in der Regel, oder nimm ein längeres group_interval.</translation>
    </message>
    <message>
        <source>An alert is listed as resolved a second time, because Prometheus resends ended alerts for 15 minutes. repeat_interval does not limit this.</source>
        <translation>Ein Alarm steht ein zweites Mal als „resolved“ darin, weil Prometheus beendete Alarme 15 Minuten lang erneut sendet. repeat_interval begrenzt das nicht.</translation>
    </message>
    <message>
        <source>Add labels to group_by, so that other alerts do not notify together with it.</source>
        <translation>Ergänze Labels in group_by, damit andere Alarme nicht zusammen mit ihm benachrichtigen.</translation>
    </message>
    <message>
        <source>whether an alert was resolved in one of them: this release does not log that</source>
        <translation>ob in einer von ihnen ein Alarm „resolved“ war: Diese Version protokolliert das nicht</translation>
    </message>
    <message>
        <source>whether these are two alerts, or the Alertmanagers differ in group_by</source>
        <translation>ob es zwei Alarme sind, oder ob sich die Alertmanager in group_by unterscheiden</translation>
    </message>
    <message>
        <source>why %1 did not wait for its turn</source>
        <translation>warum %1 nicht gewartet hat, bis er an der Reihe war</translation>
    </message>
    <message>
        <source>%1 notified about %2, although an inhibition muted it before and afterwards.</source>
        <translation>%1 hat über %2 benachrichtigt, obwohl eine Inhibition den Alarm davor und danach unterdrückt hat.</translation>
    </message>
    <message>
        <source>%1 flushed the group %2 after its start. Alerts do not outlive a restart, so it probably did not have the inhibiting alert yet.</source>
        <translation>%1 hat die Gruppe %2 nach seinem Start geflusht. Alarme überdauern keinen Neustart, also hatte er den unterdrückenden Alarm wohl noch nicht.</translation>
    </message>
    <message>
        <source>From Alertmanager 0.30 on, set --dispatch.start-delay=2m, so that all alerts arrive before the first flush.</source>
        <translation>Setze ab Alertmanager 0.30 --dispatch.start-delay=2m, damit alle Alarme vor dem ersten Flush ankommen.</translation>
    </message>
    <message>
        <source>%1 could not join its peers for %2, and the cluster formed at %3 (UTC).</source>
        <translation>%1 konnte sich %2 lang nicht mit seinen Peers verbinden, und der Cluster hat sich um %3 (UTC) gebildet.</translation>
    </message>
    <message>
        <source>%1 could not join its peers for %2. The failures ended at %3 (UTC).</source>
        <translation>%1 konnte sich %2 lang nicht mit seinen Peers verbinden. Die Fehler endeten um %3 (UTC).</translation>
    </message>
    <message>
        <source>Until then, it may have sent notifications that a peer also sent. The last error was: %1</source>
        <translation>Bis dahin kann er Benachrichtigungen gesendet haben, die auch ein Peer gesendet hat. Der letzte Fehler war: %1</translation>
    </message>
    <message>
        <source>Nothing, if this happens only while the peers start. In Kubernetes, their names resolve sooner if the headless Service has publishNotReadyAddresses: true.</source>
        <translation>Nichts, wenn das nur beim Start der Peers vorkommt. In Kubernetes lösen sich ihre Namen früher auf, wenn der Headless Service publishNotReadyAddresses: true hat.</translation>
    </message>
    <message>
        <source>its alerts</source>
        <translation>seine Alarme</translation>
    </message>
    <message>
        <source>%1 reached the peer %2 over TCP, but not over UDP.</source>
        <translation>%1 hat den Peer %2 über TCP erreicht, aber nicht über UDP.</translation>
    </message>
    <message>
        <source>The cluster looks healthy, but the notification log travels by UDP. So notifications can arrive twice.</source>
        <translation>Der Cluster wirkt gesund, aber das Benachrichtigungslog reist über UDP. Benachrichtigungen können also doppelt ankommen.</translation>
    </message>
    <message>
        <source>%1 got no answer from the peer %2.</source>
        <translation>%1 hat vom Peer %2 keine Antwort erhalten.</translation>
    </message>
    <message>
        <source>That is harmless if the peer was being restarted. Otherwise both send every notification.</source>
        <translation>Das ist harmlos, wenn der Peer gerade neu gestartet wurde. Sonst senden beide jede Benachrichtigung.</translation>
    </message>
    <message>
        <source>Alertmanager finds no address to gossip on. Set --cluster.advertise-address, or switch gossip off with an empty --cluster.listen-address.</source>
        <translation>Alertmanager findet keine Adresse für Gossip. Setze --cluster.advertise-address, oder schalte Gossip mit einem leeren --cluster.listen-address ab.</translation>
    </message>
    <message>
        <source>Alertmanager refuses this file. After a reload it keeps the old one, and at a start it exits. halab check FILE names the line.</source>
        <translation>Alertmanager lehnt diese Datei ab. Nach einem Reload behält er die alte, und beim Start beendet er sich. halab check FILE nennt die Zeile.</translation>
    </message>
    <message>
        <source>Two addresses claim one peer name. That is harmless after a restart. If it goes on, give each Alertmanager its own --cluster.peer-name.</source>
        <translation>Zwei Adressen beanspruchen einen Peer-Namen. Nach einem Neustart ist das harmlos. Hält es an, gib jedem Alertmanager einen eigenen --cluster.peer-name.</translation>
    </message>
    <message>
        <source>Other warnings and errors, each at its first line:</source>
        <translation>Weitere Warnungen und Fehler, jeweils mit ihrer ersten Zeile:</translation>
    </message>
    <message>
        <source>%1 more are not shown. `halab explain --format=json` lists all.</source>
        <translation>%1 weitere werden nicht gezeigt. `halab explain --format=json` listet alle auf.</translation>
    </message>
    <message>
        <source>These lines show no duplicate, but another Alertmanager sent some of the notifications. Add the log of each one from that time, with --log.level=debug.</source>
        <translation>Diese Zeilen zeigen kein Duplikat, aber ein anderer Alertmanager hat einige der Benachrichtigungen gesendet. Ergänze das Log jedes Alertmanagers aus dieser Zeit, mit --log.level=debug.</translation>
    </message>
    <message>
        <source>This release does not log which alerts of a notification are resolved. HA Lab concludes that from the alerts that were received.</source>
        <translation>Diese Version protokolliert nicht, welche Alarme einer Benachrichtigung „resolved“ sind. HA Lab schließt das aus den empfangenen Alarmen.</translation>
    </message>
    <message>
        <source>This report is not complete, because a file was not read: %1</source>
        <translation>Dieser Bericht ist nicht vollständig, weil eine Datei nicht gelesen wurde: %1</translation>
    </message>
    <message>
        <source>Logged in %1</source>
        <translation>Protokolliert in %1</translation>
    </message>
    <message>
        <source>To explain a notification, add the log of each Alertmanager from that time, with --log.level=debug.</source>
        <translation>Um eine Benachrichtigung zu erklären, ergänze das Log jedes Alertmanagers aus dieser Zeit, mit --log.level=debug.</translation>
    </message>
    <message>
        <source>flushed the group</source>
        <translation>Flush der Gruppe</translation>
    </message>
    <message>
        <source>%1 needs two samples within %2, but the scrape interval is %3.</source>
        <translation>%1 braucht zwei Samples innerhalb von %2, aber das Scrape-Intervall ist %3.</translation>
    </message>
    <message>
        <source>Use a range of at least four scrape intervals.</source>
        <translation>Nimm einen Zeitraum von mindestens vier Scrape-Intervallen.</translation>
    </message>
    <message>
        <source>group_wait delays the first notification of each group by %1. An alert that ends sooner is never notified.</source>
        <translation>group_wait verzögert die erste Benachrichtigung jeder Gruppe um %1. Ein Alarm, der früher endet, wird nie gemeldet.</translation>
    </message>
    <message>
        <source>Unless you want a digest, use a group_wait of a minute or less. repeat_interval sets how often a notification is repeated.</source>
        <translation>Wenn du keine Sammelmeldung willst, nimm ein group_wait von höchstens einer Minute. repeat_interval legt fest, wie oft eine Benachrichtigung wiederholt wird.</translation>
    </message>
    <message>
        <source>Nothing mounts %1 into Alertmanager, so the notifications that need it fail.</source>
        <translation>Nichts bindet %1 in Alertmanager ein, also schlagen die Benachrichtigungen fehl, die diese Datei brauchen.</translation>
    </message>
    <message>
        <source>Mount the file. With the operator, list its Secret under secrets in the Alertmanager&apos;s spec.</source>
        <translation>Binde die Datei ein. Mit dem Operator nennst du ihr Secret unter secrets in der Spec des Alertmanagers.</translation>
    </message>
    <message>
        <source>An alert that resolves and fires again gets a new notification, whatever repeat_interval says.</source>
        <translation>Ein Alarm, der endet und wieder feuert, wird erneut gemeldet, gleich was repeat_interval sagt.</translation>
    </message>
    <message>
        <source>%1 more routes are not described.</source>
        <translation>%1 weitere Routen werden nicht beschrieben.</translation>
    </message>
    <message>
        <source>This rule has no equal, so one source alert inhibits all target alerts.</source>
        <translation>Diese Regel hat kein equal, also unterdrückt ein Quellalarm alle Zielalarme.</translation>
    </message>
    <message>
        <source>This rule also inhibits if neither alert has the labels under equal.</source>
        <translation>Diese Regel unterdrückt auch dann, wenn keiner der beiden Alarme die Labels unter equal hat.</translation>
    </message>
    <message>
        <source>%1 fires when its expression has been true for %2. Routes can match the labels of its series, and %3.</source>
        <translation>%1 feuert, wenn sein Ausdruck %2 lang wahr war. Routen können die Labels seiner Zeitreihen abfragen, und %3.</translation>
    </message>
    <message>
        <source>It takes effect only if a server&apos;s selectors match its namespace and its labels %1. kube-prometheus-stack selects by the label release, unless its values say otherwise.</source>
        <translation>Sie wirkt nur, wenn die Selektoren eines Servers zu ihrem Namespace und ihren Labels %1 passen. kube-prometheus-stack wählt nach dem Label release aus, sofern seine Values nichts anderes sagen.</translation>
    </message>
    <message>
        <source>By default, the operator lets it take only alerts with the label namespace=&quot;%1&quot;. alertmanagerConfigMatcherStrategy: {type: None} in the Alertmanager lifts that.</source>
        <translation>Standardmäßig lässt der Operator sie nur Alarme mit dem Label namespace=&quot;%1&quot; annehmen. alertmanagerConfigMatcherStrategy: {type: None} im Alertmanager hebt das auf.</translation>
    </message>
    <message>
        <source>It takes effect only if the Alertmanager&apos;s alertmanagerConfigSelector and alertmanagerConfigNamespaceSelector choose it.</source>
        <translation>Sie wirkt nur, wenn alertmanagerConfigSelector und alertmanagerConfigNamespaceSelector des Alertmanagers sie auswählen.</translation>
    </message>
    <message>
        <source>Its top route has no receiver, so the operator skips the whole resource.</source>
        <translation>Ihre oberste Route hat keinen Empfänger, also überspringt der Operator die ganze Ressource.</translation>
    </message>
    <message>
        <source>The operator skips it unless these Secrets and keys exist in its namespace: %1. The operator&apos;s log says so.</source>
        <translation>Der Operator überspringt sie, wenn diese Secrets und Schlüssel in ihrem Namespace fehlen: %1. Das Log des Operators sagt es.</translation>
    </message>
    <message>
        <source>They wait %1 at first. Changes are sent at most every %2, and reminders about every %3.</source>
        <translation>Sie warten zuerst %1. Änderungen werden höchstens alle %2 gesendet, Erinnerungen etwa alle %3.</translation>
    </message>
    <message>
        <source>Reminders come after 5 days, unless --data.retention is longer.</source>
        <translation>Erinnerungen kommen nach 5 Tagen, sofern --data.retention nicht länger ist.</translation>
    </message>
    <message>
        <source>%1 matches only exactly this text. For a pattern, use =~ or match_re.</source>
        <translation>%1 passt nur auf genau diesen Text. Nimm für ein Muster =~ oder match_re.</translation>
    </message>
    <message>
        <source>No alert reaches this route or later ones, because the one at line %1 takes all, and has no continue.</source>
        <translation>Kein Alarm erreicht diese Route oder spätere, weil die in Zeile %1 alle nimmt und kein continue hat.</translation>
    </message>
    <message>
        <source>All alerts that are left go to %1.</source>
        <translation>Alle übrigen Alarme gehen an %1.</translation>
    </message>
    <message>
        <source>Alerts with {%1} go to %2, unless another route takes them first.</source>
        <translation>Alarme mit {%1} gehen an %2, sofern keine andere Route sie zuerst nimmt.</translation>
    </message>
    <message>
        <source>That receiver notifies nobody.</source>
        <translation>Dieser Empfänger benachrichtigt niemanden.</translation>
    </message>
    <message>
        <source>A receiver of that name usually notifies nobody.</source>
        <translation>Ein Empfänger mit diesem Namen benachrichtigt meist niemanden.</translation>
    </message>
    <message>
        <source>Later routes can notify about them again, because of continue.</source>
        <translation>Wegen continue können spätere Routen erneut über sie benachrichtigen.</translation>
    </message>
    <message>
        <source>Unless other values say so, kube-prometheus-stack and the chart prometheus run one replica of each server, and their default receiver notifies nobody.</source>
        <translation>Sofern andere Values nichts anderes sagen, starten kube-prometheus-stack und das Chart prometheus je eine Replik jedes Servers, und ihr Standardempfänger benachrichtigt niemanden.</translation>
    </message>
    <message>
        <source>It is too early to judge why %1 has the alert %2, but %3 does not. Check again in %4.</source>
        <translation>Es ist zu früh, um zu beurteilen, warum %1 den Alarm %2 hat, %3 aber nicht. Prüfe in %4 noch einmal.</translation>
    </message>
    <message>
        <source>Each shard has only one Prometheus. When it is down, its targets are not scraped.</source>
        <translation>Jeder Shard hat nur einen Prometheus. Wenn er ausfällt, werden seine Targets nicht gescrapt.</translation>
    </message>
    <message>
        <source>Each shard has only one Prometheus, and HA Lab does not divide the targets among shards.</source>
        <translation>Jeder Shard hat nur einen Prometheus, und HA Lab teilt die Targets nicht auf die Shards auf.</translation>
    </message>
    <message>
        <source>The configuration of %1 was not read, so it runs with HA Lab&apos;s default.</source>
        <translation>Die Konfiguration von %1 wurde nicht gelesen, darum läuft er mit der Vorgabe von HA Lab.</translation>
    </message>
    <message>
        <source>The Alertmanager at “%1” was not read. %2 takes its place here, with HA Lab&apos;s default configuration.</source>
        <translation>Der Alertmanager unter „%1“ wurde nicht gelesen. %2 nimmt hier seinen Platz ein, mit der Standardkonfiguration von HA Lab.</translation>
    </message>
    <message>
        <source>No Prometheus was read, so %1 runs with HA Lab&apos;s default rules. Stop %2 to make an alert fire.</source>
        <translation>Es wurde kein Prometheus gelesen, darum läuft %1 mit den Standardregeln von HA Lab. Stoppe %2, damit ein Alarm feuert.</translation>
    </message>
    <message>
        <source>it asks for a runtime that is not simulated</source>
        <translation>er verlangt eine Umgebung, die nicht simuliert ist</translation>
    </message>
    <message>
        <source>Another kind of server answers at this address, such as the web port of an Alertmanager. Put the cluster port into --cluster.peer: 9094 by default.</source>
        <translation>Unter dieser Adresse antwortet eine andere Art von Server, etwa der Web-Port eines Alertmanagers. Trag den Cluster-Port in --cluster.peer ein: standardmäßig 9094.</translation>
    </message>
    <message>
        <source>This Alertmanager cannot reach a peer. That is harmless if the peer is gone, as after a pod was replaced. Otherwise check that no firewall or NetworkPolicy blocks the address.</source>
        <translation>Dieser Alertmanager erreicht einen Peer nicht. Das ist harmlos, wenn es den Peer nicht mehr gibt, etwa nach dem Ersetzen eines Pods. Prüfe sonst, dass keine Firewall und keine NetworkPolicy die Adresse sperrt.</translation>
    </message>
    <message>
        <source>%1 is a stand-in for a real service. Add that service in the Alertmanager&apos;s configuration.</source>
        <translation>%1 ist ein Stellvertreter für einen echten Dienst. Trage diesen Dienst in die Konfiguration des Alertmanagers ein.</translation>
    </message>
    <message>
        <source>Only an Alertmanager sends notifications to a receiver.</source>
        <translation>Nur ein Alertmanager sendet Benachrichtigungen an einen Empfänger.</translation>
    </message>
    <message>
        <source>Only a Prometheus scrapes a target.</source>
        <translation>Nur ein Prometheus scrapt ein Target.</translation>
    </message>
    <message>
        <source>Only a Prometheus writes samples to a store.</source>
        <translation>Nur ein Prometheus schreibt Samples in einen Speicher.</translation>
    </message>
    <message>
        <source>A load balancer passes alerts from a Prometheus to an Alertmanager.</source>
        <translation>Ein Load Balancer reicht Alarme von einem Prometheus an einen Alertmanager weiter.</translation>
    </message>
    <message>
        <source>List all Alertmanagers in --cluster.peer on each of them. Open the cluster port (9094 by default) between them for TCP and UDP.</source>
        <translation>Nenne auf jedem Alertmanager alle anderen in --cluster.peer. Öffne zwischen ihnen den Cluster-Port (Vorgabe: 9094) für TCP und UDP.</translation>
    </message>
    <message>
        <source>The simulation could try %2 of the promises, and %1 held.</source>
        <translation>Die Simulation konnte %2 der Versprechen ausprobieren. Davon gehalten: %1.</translation>
    </message>
    <message>
        <source>%1 says that %2 is resolved, but the alert only ran out: it was still firing when %3 last received it.</source>
        <translation>%1 sagt, dass %2 resolved ist, aber der Alarm ist nur abgelaufen: Er war noch firing, als %3 ihn zuletzt empfing.</translation>
    </message>
    <message>
        <source>rest of the group wait</source>
        <translation>restliche Wartezeit der Gruppe</translation>
    </message>
    <message>
        <source>An Alertmanager saves its notification log only when it is stopped, and by default every 15 minutes. So it had lost the latest entries.</source>
        <translation>Ein Alertmanager speichert sein Benachrichtigungs-Log nur, wenn er gestoppt wird, und standardmäßig alle 15 Minuten. Die letzten Einträge waren deshalb verloren.</translation>
    </message>
    <message>
        <source>no external labels</source>
        <translation>keine externen Labels</translation>
    </message>
    <message>
        <source>has external labels</source>
        <translation>hat externe Labels</translation>
    </message>
    <message>
        <source>other nodes: web port %1</source>
        <translation>andere Knoten: Web-Port %1</translation>
    </message>
    <message>
        <source>finding its targets</source>
        <translation>sucht seine Ziele</translation>
    </message>
    <message>
        <source>%1 already exists, and is not an earlier output of this kind. Choose another name, or delete it first.</source>
        <translation>%1 gibt es schon, und es ist keine frühere Ausgabe dieser Art. Wähle einen anderen Namen oder lösche die Datei zuerst.</translation>
    </message>
    <message>
        <source>%1 is an input, so the output cannot replace it. Choose another name.</source>
        <translation>%1 ist eine Eingabe, daher kann die Ausgabe sie nicht ersetzen. Wähle einen anderen Namen.</translation>
    </message>
    <message>
        <source>Kept the files that only you have changed. Your changes were not checked:</source>
        <translation>Dateien, die nur du geändert hast, bleiben erhalten. Deine Änderungen wurden nicht geprüft:</translation>
    </message>
    <message>
        <source>Replaced files that may have had your changes. Copy them from these backups:</source>
        <translation>Ersetzte Dateien enthielten vielleicht deine Änderungen. Kopiere sie aus diesen Sicherungen:</translation>
    </message>
    <message>
        <source>The exercise no longer has the step %1, so it opens at its start.</source>
        <translation>Die Übung hat den Schritt %1 nicht mehr und beginnt daher von vorn.</translation>
    </message>
    <message>
        <source>The exercise opens at the step of the link.</source>
        <translation>Die Übung öffnet sich beim Schritt des Links.</translation>
    </message>
    <message>
        <source>The run differs from the one in the link (trace %1). All its actions were replayed, but the exercise or HA Lab has changed since the link was made.</source>
        <translation>Der Lauf weicht von dem im Link ab (Trace %1). Alle Aktionen wurden wiederholt, aber die Übung oder HA Lab hat sich seitdem geändert.</translation>
    </message>
    <message>
        <source>switched off</source>
        <comment>a machine</comment>
        <translation>ausgeschaltet</translation>
    </message>
    <message>
        <source>cut off</source>
        <comment>a machine</comment>
        <translation>vom Netz getrennt</translation>
    </message>
    <message>
        <source>cordoned</source>
        <comment>a machine</comment>
        <translation>gesperrt</translation>
    </message>
    <message>
        <source>machine %1: %2</source>
        <translation>Maschine %1: %2</translation>
    </message>
    <message>
        <source>empty</source>
        <comment>a machine</comment>
        <translation>leer</translation>
    </message>
    <message numerus="yes">
        <source>%n restart|%n restarts</source>
        <translation>
            <numerusform>%n Neustart</numerusform>
            <numerusform>%n Neustarts</numerusform>
        </translation>
    </message>
    <message>
        <source>Type a number of seconds from %1 to %2.</source>
        <translation>Gib eine Zahl von Sekunden zwischen %1 und %2 ein.</translation>
    </message>
    <message>
        <source>Type a number from %1 to %2.</source>
        <translation>Gib eine Zahl zwischen %1 und %2 ein.</translation>
    </message>
    <message>
        <source>Enter the number of your choice, from %1 to %2.</source>
        <translation>Gib die Nummer deiner Antwort ein, von %1 bis %2.</translation>
    </message>
    <message>
        <source>%1, flags</source>
        <translation>%1, Flags</translation>
    </message>
    <message>
        <source>%1, %2, line %3</source>
        <translation>%1, %2, Zeile %3</translation>
    </message>
    <message>
        <source>Type `play` for “%1”.</source>
        <translation>Tippe `play` für „%1“.</translation>
    </message>
    <message>
        <source>`chart` draws: %1</source>
        <translation>`chart` zeichnet: %1</translation>
    </message>
    <message>
        <source>`faults` lists what you can do.</source>
        <translation>`faults` zeigt, was du tun kannst.</translation>
    </message>
    <message>
        <source>Commands for this step: %1.</source>
        <translation>Befehle für diesen Schritt: %1.</translation>
    </message>
    <message>
        <source>The file has not changed.</source>
        <translation>Die Datei ist unverändert.</translation>
    </message>
    <message>
        <source>Saved. `%1` loads the file.</source>
        <translation>Gespeichert. `%1` lädt die Datei.</translation>
    </message>
    <message>
        <source>The step starts again.</source>
        <translation>Der Schritt beginnt von vorn.</translation>
    </message>
    <message>
        <source>The exercise starts again with step 1. You keep your best score.</source>
        <translation>Die Übung beginnt wieder mit Schritt 1. Du behältst dein bestes Ergebnis.</translation>
    </message>
    <message>
        <source>This step is done. Press Enter first.</source>
        <translation>Dieser Schritt ist fertig. Drücke zuerst Enter.</translation>
    </message>
    <message>
        <source>There is no open question.</source>
        <translation>Es gibt keine offene Frage.</translation>
    </message>
    <message>
        <source>This step has no further hint. `task` repeats it, and `solve` lets the lab do it.</source>
        <translation>Dieser Schritt hat keinen weiteren Tipp. `task` wiederholt ihn, und mit `solve` erledigt ihn das Lab.</translation>
    </message>
    <message numerus="yes">
        <source>The next hint costs %n point.|The next hint costs %n points.</source>
        <translation>
            <numerusform>Der nächste Tipp kostet %n Punkt.</numerusform>
            <numerusform>Der nächste Tipp kostet %n Punkte.</numerusform>
        </translation>
    </message>
    <message>
        <source>Hint:</source>
        <translation>Tipp:</translation>
    </message>
    <message numerus="yes">
        <source>The lab does this step for you. This costs %n point, and may replace your edits.|The lab does this step for you. This costs %n points, and may replace your edits.</source>
        <translation>
            <numerusform>Das Lab erledigt diesen Schritt für dich. Das kostet %n Punkt und kann deine Änderungen ersetzen.</numerusform>
            <numerusform>Das Lab erledigt diesen Schritt für dich. Das kostet %n Punkte und kann deine Änderungen ersetzen.</numerusform>
        </translation>
    </message>
    <message>
        <source>The real tools need real sockets. Start the lab with --runtime=loopback.</source>
        <translation>Die echten Werkzeuge brauchen echte Sockets. Starte das Lab mit --runtime=loopback.</translation>
    </message>
    <message>
        <source>No step has offered a command for the real tools so far.</source>
        <translation>Bisher hat kein Schritt einen Befehl für die echten Werkzeuge angeboten.</translation>
    </message>
    <message>
        <source>This belongs to step %1. The lab may have changed since.</source>
        <translation>Das gehört zu Schritt %1. Das Lab kann sich seitdem geändert haben.</translation>
    </message>
    <message>
        <source>To run it here, press the up arrow and then Enter.</source>
        <translation>Um ihn hier auszuführen, drücke Pfeil nach oben und dann Enter.</translation>
    </message>
    <message>
        <source>No step has offered a command for real servers so far.</source>
        <translation>Bisher hat kein Schritt einen Befehl für echte Server angeboten.</translation>
    </message>
    <message>
        <source>For step %1, on your real servers:</source>
        <translation>Zu Schritt %1, auf deinen echten Servern:</translation>
    </message>
    <message>
        <source>Next: `halab run %1`</source>
        <translation>Als Nächstes: `halab run %1`</translation>
    </message>
    <message>
        <source>Your progress is saved. `halab run %1` continues at step %2.</source>
        <translation>Dein Fortschritt ist gespeichert. `halab run %1` macht bei Schritt %2 weiter.</translation>
    </message>
    <message>
        <source>The lab is replaying the steps that you have finished.</source>
        <translation>Das Lab wiederholt die Schritte, die du abgeschlossen hast.</translation>
    </message>
    <message>
        <source>Waiting until %1.</source>
        <translation>Das Lab wartet auf: %1.</translation>
    </message>
    <message>
        <source>%1, in both directions</source>
        <comment>what has happened to a link</comment>
        <translation>%1, in beide Richtungen</translation>
    </message>
    <message>
        <source>%1: %2 (%3), from %4</source>
        <comment>a receiver, an alert, its state, the sender</comment>
        <translation>%1: %2 (%3), von %4</translation>
    </message>
    <message>
        <source>Type `%1`</source>
        <translation>Tippe `%1`</translation>
    </message>
    <message>
        <source>The lab could not do this step: %1</source>
        <translation>Das Lab konnte diesen Schritt nicht ausführen: %1</translation>
    </message>
    <message>
        <source>position %1</source>
        <translation>Position %1</translation>
    </message>
    <message>
        <source>Try it with the real tools. `try` prepares this command for you:</source>
        <translation>Probier es mit den echten Werkzeugen. `try` bereitet diesen Befehl für dich vor:</translation>
    </message>
    <message>
        <source>All steps are done. The last checks are still running.</source>
        <translation>Alle Schritte sind fertig. Die letzten Prüfungen laufen noch.</translation>
    </message>
    <message>
        <source>Press Enter for the result.</source>
        <translation>Drücke Enter für das Ergebnis.</translation>
    </message>
    <message>
        <source>Press Enter for the next step.</source>
        <translation>Drücke Enter für den nächsten Schritt.</translation>
    </message>
    <message numerus="yes">
        <source>%n point|%n points</source>
        <translation>
            <numerusform>%n Punkt</numerusform>
            <numerusform>%n Punkte</numerusform>
        </translation>
    </message>
    <message>
        <source>Step %1 of %2, %3</source>
        <translation>Schritt %1 von %2, %3</translation>
    </message>
    <message>
        <source>Try another answer.</source>
        <translation>Versuch eine andere Antwort.</translation>
    </message>
    <message numerus="yes">
        <source>%n finding is left.|%n findings are left.</source>
        <translation>
            <numerusform>Noch %n Befund.</numerusform>
            <numerusform>Noch %n Befunde.</numerusform>
        </translation>
    </message>
    <message>
        <source>The lab is watching, for up to %1 s.</source>
        <translation>Das Lab beobachtet, höchstens %1 s lang.</translation>
    </message>
    <message>
        <source>`again` restarts this step.</source>
        <translation>`again` startet diesen Schritt neu.</translation>
    </message>
    <message>
        <source>Stuck? `hint` helps, and `task` repeats the task.</source>
        <translation>Kommst du nicht weiter? `hint` hilft, und `task` wiederholt die Aufgabe.</translation>
    </message>
    <message>
        <source>Type one of these numbers: %1.</source>
        <translation>Gib eine dieser Zahlen ein: %1.</translation>
    </message>
    <message>
        <source>Several answers are right. Type their numbers.</source>
        <translation>Mehrere Antworten sind richtig. Gib ihre Nummern ein.</translation>
    </message>
    <message>
        <source>Type the number of your answer.</source>
        <translation>Gib die Nummer deiner Antwort ein.</translation>
    </message>
    <message>
        <source>skipped</source>
        <translation>übersprungen</translation>
    </message>
    <message>
        <source>%1 of %2 points</source>
        <translation>%1 von %2 Punkten</translation>
    </message>
    <message>
        <source>The lab did this step.</source>
        <translation>Das Lab hat diesen Schritt ausgeführt.</translation>
    </message>
    <message>
        <source>Result: %1.</source>
        <translation>Ergebnis: %1.</translation>
    </message>
    <message>
        <source>Exercise %1: %2</source>
        <translation>Übung %1: %2</translation>
    </message>
    <message>
        <source>yes</source>
        <comment>typed to confirm</comment>
        <translation>ja</translation>
    </message>
    <message>
        <source>no</source>
        <comment>typed to decline</comment>
        <translation>nein</translation>
    </message>
    <message numerus="yes">
        <source>about %n minute|about %n minutes</source>
        <translation>
            <numerusform>etwa %n Minute</numerusform>
            <numerusform>etwa %n Minuten</numerusform>
        </translation>
    </message>
    <message>
        <source>Tab completes, `help` lists the commands, and `quit` leaves.</source>
        <translation>Tab vervollständigt, `help` zeigt die Befehle, und `quit` beendet.</translation>
    </message>
    <message>
        <source>The lab has to replay the finished steps with its own solutions. They replace the files and flags that you changed. You keep your points.</source>
        <translation>Das Lab muss die erledigten Schritte mit seinen eigenen Lösungen neu spielen. Sie ersetzen die Dateien und Flags, die du geändert hast. Deine Punkte bleiben.</translation>
    </message>
    <message>
        <source>Go on? Type `yes` or `no`.</source>
        <translation>Fortfahren? Tippe `ja` oder `nein`.</translation>
    </message>
    <message>
        <source>To run another program, start the line with an exclamation mark: `!%1 …`</source>
        <translation>Um ein anderes Programm auszuführen, beginne die Zeile mit einem Ausrufezeichen: `!%1 …`</translation>
    </message>
    <message>
        <source>The lab is busy. Try again in a moment.</source>
        <translation>Das Lab ist beschäftigt. Versuch es gleich noch einmal.</translation>
    </message>
    <message>
        <source>To answer the question, type a number.</source>
        <translation>Gib eine Zahl ein, um die Frage zu beantworten.</translation>
    </message>
    <message>
        <source>`help` lists the commands.</source>
        <translation>`help` zeigt die Befehle.</translation>
    </message>
    <message>
        <source>This step is not done yet. `task` repeats it.</source>
        <translation>Dieser Schritt ist noch nicht fertig. `task` wiederholt ihn.</translation>
    </message>
    <message>
        <source>paused; Enter continues</source>
        <translation>angehalten; Enter setzt fort</translation>
    </message>
    <message>
        <source>You said “%1”. That was right.</source>
        <translation>Du hast „%1“ gesagt. Das war richtig.</translation>
    </message>
    <message>
        <source>You said “%1”. The result was “%2”.</source>
        <translation>Du hast „%1“ gesagt. Das Ergebnis war „%2“.</translation>
    </message>
    <message>
        <source>You said %1. That was right.</source>
        <translation>Du hast %1 gesagt. Das war richtig.</translation>
    </message>
    <message>
        <source>You said %1. That was close.</source>
        <translation>Du hast %1 gesagt. Das war nah dran.</translation>
    </message>
    <message>
        <source>You said %1.</source>
        <translation>Du hast %1 gesagt.</translation>
    </message>
    <message>
        <source>Exercise %1 teaches this: halab run %1</source>
        <translation>Übung %1 behandelt das: halab run %1</translation>
    </message>
    <message>
        <source>Exercise %1 of the course teaches this.</source>
        <translation>Übung %1 des Kurses behandelt das.</translation>
    </message>
    <message>
        <source> and open *Alerts*</source>
        <translation> und öffne *Alarme*</translation>
    </message>
    <message>
        <source> and open *Decisions*</source>
        <translation> und öffne *Entscheidungen*</translation>
    </message>
    <message>
        <source> and open *Sent*</source>
        <translation> und öffne *Gesendet*</translation>
    </message>
    <message>
        <source> and open *Targets*</source>
        <translation> und öffne *Targets*</translation>
    </message>
    <message>
        <source> and open *Rules*</source>
        <translation> und öffne *Regeln*</translation>
    </message>
    <message>
        <source> and open *Silences*</source>
        <translation> und öffne *Silences*</translation>
    </message>
    <message>
        <source> and open *Cluster*</source>
        <translation> und öffne *Cluster*</translation>
    </message>
    <message>
        <source> and open *Notification log*</source>
        <translation> und öffne *Benachrichtigungsprotokoll*</translation>
    </message>
    <message>
        <source> and open *Arrived*</source>
        <translation> und öffne *Angekommen*</translation>
    </message>
    <message>
        <source> and open *Log*</source>
        <translation> und öffne *Log*</translation>
    </message>
    <message>
        <source> and open *Configuration*</source>
        <translation> und öffne *Konfiguration*</translation>
    </message>
    <message>
        <source> and open *Configuration*, then *Flags*</source>
        <translation> und öffne *Konfiguration*, dann *Flags*</translation>
    </message>
    <message>
        <source> and open *Expression*</source>
        <translation> und öffne *Ausdruck*</translation>
    </message>
    <message>
        <source>, open *Expression*, and choose *Chart*</source>
        <translation>, öffne *Ausdruck* und wähle *Grafik*</translation>
    </message>
    <message>
        <source>, open *Silences*, and click *New silence…*, then *Create*</source>
        <translation>, öffne *Silences* und klick auf *Neue Silence…*, dann auf *Anlegen*</translation>
    </message>
    <message>
        <source>, open *Silences*, and click *Expire* on the silence</source>
        <translation>, öffne *Silences* und klick bei der Silence auf *Beenden*</translation>
    </message>
    <message>
        <source>, open *Silences*, and click *Save…*</source>
        <translation>, öffne *Silences* und klick auf *Speichern…*</translation>
    </message>
    <message>
        <source>, open *Silences*, and click *Import…*</source>
        <translation>, öffne *Silences* und klick auf *Importieren…*</translation>
    </message>
    <message>
        <source>, open *Arrived*, and press *Why?*</source>
        <translation>, öffne *Angekommen* und klick auf *Warum?*</translation>
    </message>
    <message>
        <source>Press *%1*</source>
        <translation>Klick auf *%1*</translation>
    </message>
    <message>
        <source>Press *Apply*</source>
        <translation>Klick auf *Anwenden*</translation>
    </message>
    <message>
        <source>Press *Try this step again*</source>
        <translation>Klick auf *Schritt wiederholen*</translation>
    </message>
    <message>
        <source>Press *Undo*</source>
        <translation>Klick auf *Rückgängig*</translation>
    </message>
    <message>
        <source>Press *Continue*</source>
        <translation>Klick auf *Weiter*</translation>
    </message>
    <message>
        <source>Look at the picture</source>
        <translation>Schau ins Bild</translation>
    </message>
    <message>
        <source>Look at the story below the picture</source>
        <translation>Schau in den Verlauf unter dem Bild</translation>
    </message>
    <message>
        <source>Open the tab *Samples*</source>
        <translation>Öffne den Reiter *Messwerte*</translation>
    </message>
    <message>
        <source>Press the button that draws the chart</source>
        <translation>Klick auf den Knopf, der die Grafik zeichnet</translation>
    </message>
    <message>
        <source>Try the slider below</source>
        <translation>Probier den Regler unten aus</translation>
    </message>
    <message>
        <source>Right-click a node or a link</source>
        <translation>Klick mit rechts auf einen Knoten oder eine Verbindung</translation>
    </message>
    <message>
        <source>Press *Export for real servers*</source>
        <translation>Klick auf *Für echte Server exportieren*</translation>
    </message>
    <message>
        <source>Right-click the link and choose *%1*</source>
        <translation>Klick mit rechts auf die Verbindung und wähle *%1*</translation>
    </message>
    <message>
        <source>Right-click the link between %1 and choose *%2*</source>
        <translation>Klick mit rechts auf die Verbindung zwischen %1 und wähle *%2*</translation>
    </message>
    <message>
        <source>Right-click its frame and choose *%1*</source>
        <translation>Klick mit rechts auf den Rahmen und wähle *%1*</translation>
    </message>
    <message>
        <source>Right-click the frame of %1 and choose *%2*</source>
        <translation>Klick mit rechts auf den Rahmen von %1 und wähle *%2*</translation>
    </message>
    <message>
        <source>Right-click %1 and choose *%2*</source>
        <translation>Klick mit rechts auf %1 und wähle *%2*</translation>
    </message>
    <message>
        <source>Press *%2* on %1</source>
        <translation>Klick bei %1 auf *%2*</translation>
    </message>
    <message>
        <source>Click %1, then *%2*</source>
        <translation>Klick auf %1, dann auf *%2*</translation>
    </message>
    <message>
        <source>Click %1</source>
        <translation>Klick auf %1</translation>
    </message>
    <message>
        <source>%1. Run %2</source>
        <comment>an instruction, and a query</comment>
        <translation>%1. Frag %2 ab</translation>
    </message>
    <message>
        <source>“%1”</source>
        <translation>„%1“</translation>
    </message>
    <message>
        <source>its card</source>
        <comment>what to click</comment>
        <translation>die Karte</translation>
    </message>
    <message>
        <source>Press Enter</source>
        <translation>Drücke Enter</translation>
    </message>
    <message>
        <source>The cause is gone.</source>
        <translation>Die Ursache ist behoben.</translation>
    </message>
    <message>
        <source>This is true again, but it was not true all the time.</source>
        <translation>Das stimmt jetzt wieder, aber es stimmte nicht die ganze Zeit.</translation>
    </message>
    <message>
        <source>This is true now, but it came too late. It was expected within %1.</source>
        <translation>Das stimmt jetzt, aber es kam zu spät. Erwartet war es innerhalb von %1.</translation>
    </message>
    <message>
        <source>The lab is still paused.</source>
        <translation>Das Lab ist noch angehalten.</translation>
    </message>
    <message>
        <source>The last “%1” ended early: %2. Undo that, and try again.</source>
        <translation>„%1“ brach zuletzt ab: %2. Mach das rückgängig und versuch es noch einmal.</translation>
    </message>
    <message>
        <source>Fix the mistake. %1 to start all rounds over.</source>
        <comment>%1 is an instruction</comment>
        <translation>Behebe den Fehler. %1, um alle Runden neu zu beginnen.</translation>
    </message>
    <message>
        <source>%1 to begin with a fresh cluster.</source>
        <comment>%1 is an instruction</comment>
        <translation>%1, um mit einem frischen Cluster zu beginnen.</translation>
    </message>
    <message>
        <source>%1 to try another action.</source>
        <comment>%1 is an instruction</comment>
        <translation>%1, um eine andere Aktion zu versuchen.</translation>
    </message>
    <message>
        <source>`nodes` lists the addresses, and `events on` prints all events.</source>
        <translation>`nodes` zeigt die Adressen, und `events on` gibt alle Ereignisse aus.</translation>
    </message>
    <message>
        <source>You continue at step %1. Your edits were not stored, so the lab uses its own solutions for the earlier steps. `startover` begins with step 1.</source>
        <translation>Du machst bei Schritt %1 weiter. Deine Änderungen wurden nicht gespeichert, darum nutzt das Lab für die früheren Schritte seine eigenen Lösungen. `startover` beginnt mit Schritt 1.</translation>
    </message>
    <message>
        <source>%1 did not start after you changed its file. %2 to correct it.</source>
        <translation>%1 ist nicht gestartet, nachdem du seine Datei geändert hast. %2, um sie zu korrigieren.</translation>
    </message>
    <message>
        <source>%1 could not load the file that you changed. %2 to correct it.</source>
        <translation>%1 konnte die Datei nicht laden, die du geändert hast. %2, um sie zu korrigieren.</translation>
    </message>
    <message>
        <source>%1 has unknown or repeated keys, which HA Lab leaves out: %2.</source>
        <translation>%1 hat unbekannte oder doppelte Schlüssel, die HA Lab weglässt: %2.</translation>
    </message>
    <message>
        <source>HA Lab leaves out the invalid rules or groups at %1.</source>
        <translation>HA Lab lässt die ungültigen Regeln oder Gruppen bei %1 weg.</translation>
    </message>
    <message>
        <source>The image&apos;s data folder belongs to nobody. The user %1 may be unable to write there, and the server then does not start.</source>
        <translation>Der Datenordner des Images gehört nobody. Der Benutzer %1 kann dort vielleicht nicht schreiben, und dann startet der Server nicht.</translation>
    </message>
    <message>
        <source>The selector of the Service %1 matches no pod, so Prometheus finds no Alertmanager.</source>
        <translation>Der Selektor des Service %1 passt auf keinen Pod, also findet Prometheus keinen Alertmanager.</translation>
    </message>
    <message>
        <source>Prometheus runs with the ServiceAccount %1, to which these files give no role. Without one, it finds no target and no Alertmanager.</source>
        <translation>Prometheus läuft mit dem ServiceAccount %1, dem diese Dateien keine Rolle geben. Ohne Rolle findet er kein Target und keinen Alertmanager.</translation>
    </message>
    <message>
        <source>Kubernetes refuses the %1 %2, because its selector does not match the labels of its pods.</source>
        <translation>Kubernetes lehnt %1 %2 ab, denn der Selektor passt nicht zu den Labels der Pods.</translation>
    </message>
    <message>
        <source>Not tried: the failure of %1.</source>
        <translation>Nicht versucht: der Ausfall von %1.</translation>
    </message>
    <message>
        <source>No Prometheus scrapes %1, so no alert can be about it.</source>
        <translation>Kein Prometheus fragt %1 ab, also kann kein Alarm davon handeln.</translation>
    </message>
    <message>
        <source>Failures of DNS, disks, clocks, targets, Services, proxies and stores. Restarts with a new address. Alerts that end.</source>
        <translation>Ausfälle von DNS, Festplatten, Uhren, Targets, Services, Proxys und Speichern. Neustarts mit neuer Adresse. Alarme, die enden.</translation>
    </message>
    <message>
        <source>The receiver answers later than the usual peer timeout of 15 s, so the next Alertmanager sends, too. A longer --cluster.peer-timeout avoids that, and delays notifications after a crash.</source>
        <translation>Der Empfänger antwortet später als der übliche Peer-Timeout von 15 s, darum sendet auch der nächste Alertmanager. Ein längeres --cluster.peer-timeout vermeidet das und verzögert Benachrichtigungen nach einem Absturz.</translation>
    </message>
    <message>
        <source>Two notifications came because %1 waited %2 for its turn, and %3 flushes the group every %4. So both had their turn at the same moment.</source>
        <translation>Zwei Benachrichtigungen kamen, weil %1 %2 wartete, bis er an der Reihe war, und %3 die Gruppe alle %4 abarbeitet. So waren beide im selben Moment an der Reihe.</translation>
    </message>
    <message>
        <source>Neither had the other&apos;s log entry yet. A longer peer timeout does not help here.</source>
        <translation>Keiner hatte schon den Protokolleintrag des anderen. Ein längerer Peer-Timeout hilft hier nicht.</translation>
    </message>
    <message>
        <source>Another process has this port. Stop it, or choose another port with --cluster.listen-address or --web.listen-address.</source>
        <translation>Ein anderer Prozess hat diesen Port. Beende ihn, oder wähle mit --cluster.listen-address oder --web.listen-address einen anderen Port.</translation>
    </message>
    <message>
        <source>Set --cluster.advertise-address to an IP address of this machine and the gossip port.</source>
        <translation>Setze --cluster.advertise-address auf eine IP-Adresse dieser Maschine und den Gossip-Port.</translation>
    </message>
    <message>
        <source>Set --cluster.listen-address to an address of this machine and a free port, or leave it empty to switch gossip off.</source>
        <translation>Setze --cluster.listen-address auf eine Adresse dieser Maschine und einen freien Port, oder lass es leer, um Gossip abzuschalten.</translation>
    </message>
    <message>
        <source>Without peers, this is harmless: nobody takes the messages. An empty --cluster.listen-address ends it. With peers, they may notify twice. Then check that the cluster port is open for UDP and TCP.</source>
        <translation>Ohne Peers ist das harmlos: Niemand nimmt die Nachrichten ab. Ein leeres --cluster.listen-address beendet es. Mit Peers können diese doppelt benachrichtigen. Prüfe dann, ob der Cluster-Port für UDP und TCP offen ist.</translation>
    </message>
    <message>
        <source>Alertmanager exited: %1</source>
        <translation>Alertmanager hat sich beendet: %1</translation>
    </message>
    <message>
        <source>If they reach the same people, keep only one of them. In YAML, each dash starts a new integration.</source>
        <translation>Wenn sie dieselben Leute erreichen, behalte nur eine davon. In YAML beginnt jeder Strich eine neue Integration.</translation>
    </message>
    <message>
        <source>The receiver %1 has %2 integrations of the kind %3, so it got this notification %2 times.</source>
        <translation>Der Empfänger %1 hat %2 Integrationen der Art %3, also bekam er diese Benachrichtigung %2-mal.</translation>
    </message>
    <message>
        <source>%1 (Alertmanagers only)</source>
        <translation>%1 (nur Alertmanager)</translation>
    </message>
    <message>
        <source>%2 does not listen at %1.</source>
        <translation>%2 lauscht nicht auf %1.</translation>
    </message>
    <message>
        <source>%1 points to the container of %3 itself, where nothing listens at this port.</source>
        <translation>%1 zeigt auf den Container von %3 selbst, in dem nichts auf diesem Port lauscht.</translation>
    </message>
    <message>
        <source>%1 names the published port of %2, which exists only on the machine.</source>
        <translation>%1 nennt den veröffentlichten Port von %2, den es nur auf der Maschine gibt.</translation>
    </message>
    <message>
        <source>%2 does not publish a port at %1.</source>
        <translation>%2 veröffentlicht keinen Port auf %1.</translation>
    </message>
    <message>
        <source>%3 and %2 share no network, so %1 does not resolve.</source>
        <translation>%3 und %2 haben kein gemeinsames Netz, also wird %1 nicht aufgelöst.</translation>
    </message>
    <message>
        <source>%1 leads to no pod, because the selector of the Service does not match.</source>
        <translation>%1 führt zu keinem Pod, denn der Selektor des Service passt nicht.</translation>
    </message>
    <message>
        <source>The Service does not have the port of %1.</source>
        <translation>Der Service hat den Port von %1 nicht.</translation>
    </message>
    <message>
        <source>These files contain no server for %1.</source>
        <translation>Diese Dateien enthalten keinen Server für %1.</translation>
    </message>
    <message>
        <source>Use the container&apos;s own port: %1.</source>
        <translation>Nimm den eigenen Port des Containers: %1.</translation>
    </message>
    <message>
        <source>Publish the port on this address of the machine, or use the port that is published.</source>
        <translation>Veröffentliche den Port auf dieser Adresse der Maschine, oder nimm den veröffentlichten Port.</translation>
    </message>
    <message>
        <source>Let the server listen on an address that the sender can reach, such as 0.0.0.0.</source>
        <translation>Lass den Server auf einer Adresse lauschen, die der Absender erreicht, etwa 0.0.0.0.</translation>
    </message>
    <message>
        <source>Make the selector of the Service match the labels of the pods.</source>
        <translation>Passe den Selektor des Service an die Labels der Pods an.</translation>
    </message>
    <message>
        <source>Use a port that the Service lists.</source>
        <translation>Nimm einen Port, den der Service aufführt.</translation>
    </message>
    <message>
        <source>The target is always down.</source>
        <translation>Das Target gilt immer als ausgefallen.</translation>
    </message>
    <message>
        <source>Each notification to it fails.</source>
        <translation>Jede Benachrichtigung dorthin schlägt fehl.</translation>
    </message>
    <message>
        <source>%1 does not start, because it needs port %2 for both its web API and gossip.</source>
        <translation>%1 startet nicht, denn er braucht Port %2 sowohl für seine Web-API als auch für Gossip.</translation>
    </message>
    <message>
        <source>%1 and %2 both take port %3 of their machine. One of them does not start.</source>
        <translation>%1 und %2 belegen beide Port %3 ihrer Maschine. Einer von beiden startet nicht.</translation>
    </message>
    <message>
        <source>Use the name of the service, and the port on which it listens.</source>
        <translation>Nimm den Namen des Dienstes und den Port, auf dem er lauscht.</translation>
    </message>
    <message>
        <source>Give one of them another port.</source>
        <translation>Gib einem von beiden einen anderen Port.</translation>
    </message>
    <message>
        <source>Alerts sent there are lost.</source>
        <translation>Dorthin gesendete Alarme gehen verloren.</translation>
    </message>
    <message>
        <source>In the spec of the %1 resource, set pathPrefix below alerting.alertmanagers to the routePrefix of the Alertmanagers.</source>
        <translation>Setze in der spec der Ressource %1 pathPrefix unter alerting.alertmanagers auf den routePrefix der Alertmanager.</translation>
    </message>
    <message>
        <source>In the chart&apos;s values, set pathPrefix below alertingEndpoints to the routePrefix of the Alertmanagers.</source>
        <translation>Setze in den Werten des Charts pathPrefix unter alertingEndpoints auf den routePrefix der Alertmanager.</translation>
    </message>
    <message>
        <source>The chart ignores additionalPrometheusRules beside additionalPrometheusRulesMap, so these alerts never fire.</source>
        <translation>Das Chart ignoriert additionalPrometheusRules neben additionalPrometheusRulesMap, also feuern diese Alarme nie.</translation>
    </message>
    <message>
        <source>Move these rules into additionalPrometheusRulesMap.</source>
        <translation>Verschiebe diese Regeln nach additionalPrometheusRulesMap.</translation>
    </message>
    <message>
        <source>%1 listens for gossip only on %2, which %3 cannot reach. Each of them sends every notification.</source>
        <translation>%1 lauscht für Gossip nur auf %2, was %3 nicht erreicht. Jeder von beiden sendet jede Benachrichtigung.</translation>
    </message>
    <message>
        <source>The last of %1 Alertmanagers waits %2, but group_interval is %3. Notifications may arrive twice or in the wrong order.</source>
        <translation>Der letzte von %1 Alertmanagern wartet %2, aber group_interval ist %3. Benachrichtigungen können doppelt oder in falscher Reihenfolge ankommen.</translation>
    </message>
    <message>
        <source>The receiver %1 has %2 entries below %3_configs with the same destination. Each of them sends every notification.</source>
        <translation>Der Empfänger %1 hat unter %3_configs %2 Einträge mit demselben Ziel. Jeder davon sendet jede Benachrichtigung.</translation>
    </message>
    <message>
        <source>%1 does not start, because %2</source>
        <translation>%1 startet nicht, denn %2</translation>
    </message>
    <message>
        <source>%1 do not start, because %2</source>
        <translation>%1 starten nicht, denn %2</translation>
    </message>
    <message>
        <source>%1 refuses the flag %2. %3</source>
        <comment>after “because”</comment>
        <translation>%1 lehnt das Flag %2 ab. %3</translation>
    </message>
    <message>
        <source>%1 refuses the configuration: %2</source>
        <comment>after “because”</comment>
        <translation>%1 lehnt die Konfiguration ab: %2</translation>
    </message>
    <message>
        <source>%1 refuses the key %2. It was added in %3.</source>
        <comment>after “because”</comment>
        <translation>%1 lehnt den Schlüssel %2 ab. Er kam mit %3 hinzu.</translation>
    </message>
    <message>
        <source>A pod of %1 stays Pending, because no node fits it. So it cannot take over.</source>
        <translation>Ein Pod von %1 bleibt Pending, weil kein Knoten passt. Also kann er nicht übernehmen.</translation>
    </message>
    <message>
        <source>For example, set group_interval: %1.</source>
        <translation>Setze zum Beispiel group_interval: %1.</translation>
    </message>
    <message>
        <source>%1 and %2 have different addresses for the receiver %3. %1 notifies only its own.</source>
        <translation>%1 und %2 haben verschiedene Adressen für den Empfänger %3. %1 benachrichtigt nur seine eigene.</translation>
    </message>
    <message>
        <source>Use a shorter group_interval.</source>
        <translation>Nimm ein kürzeres group_interval.</translation>
    </message>
    <message>
        <source>Use a longer --cluster.peer-timeout, such as %1.</source>
        <translation>Nimm ein längeres --cluster.peer-timeout, etwa %1.</translation>
    </message>
    <message>
        <source>A receiver gets each notification several times.</source>
        <translation>Ein Empfänger bekommt jede Benachrichtigung mehrmals.</translation>
    </message>
    <message>
        <source>This was tried, and is not enough: %1</source>
        <translation>Das wurde versucht und reicht nicht: %1</translation>
    </message>
    <message>
        <source>%1 cannot scrape %2 even while it runs, so its failure changes nothing: %3.</source>
        <translation>%1 kann %2 nicht abfragen, selbst wenn es läuft, also ändert sein Ausfall nichts: %3.</translation>
    </message>
    <message>
        <source>Correct the address, the scheme or the path of this target.</source>
        <translation>Korrigiere die Adresse, das Schema oder den Pfad dieses Targets.</translation>
    </message>
    <message>
        <source>Use a shorter “for”, such as 2m, or accept that you learn of the failure later.</source>
        <translation>Verkürze „for“, etwa auf 2m, oder nimm hin, dass du später vom Ausfall erfährst.</translation>
    </message>
    <message>
        <source>Correct the flag or its value, remove it, or run a release that accepts it.</source>
        <translation>Korrigiere das Flag oder seinen Wert, entferne es, oder nimm eine Version, die es annimmt.</translation>
    </message>
    <message>
        <source>It is not known whether %1 listens on port %2. Its definition names only other ports.</source>
        <translation>Es ist nicht bekannt, ob %1 auf Port %2 lauscht. Seine Definition nennt nur andere Ports.</translation>
    </message>
    <message>
        <source>Without it, the heartbeat would inherit the longer interval of your alerts.</source>
        <translation>Ohne das würde der Heartbeat das längere Intervall deiner Alarme erben.</translation>
    </message>
    <message>
        <source>The servers reach each other at this address after the export.</source>
        <translation>Unter dieser Adresse erreichen sich die Server nach dem Export.</translation>
    </message>
    <message>
        <source>The export&apos;s release does not know this, and would refuse the whole file.</source>
        <translation>Die Version des Exports kennt das nicht und würde die ganze Datei ablehnen.</translation>
    </message>
    <message>
        <source>The export&apos;s release has another name for this.</source>
        <translation>In der Version des Exports heißt das anders.</translation>
    </message>
    <message>
        <source>Without it, Prometheus 3 refuses a target that answers with an unusual Content-Type.</source>
        <translation>Sonst lehnt Prometheus 3 ein Target ab, das mit einem ungewöhnlichen Content-Type antwortet.</translation>
    </message>
    <message>
        <source>Without it, graphs, rules and routes would see the server&apos;s new address in place of its name.</source>
        <translation>Sonst sähen Graphen, Regeln und Routen die neue Adresse des Servers statt seines Namens.</translation>
    </message>
    <message>
        <source>Prometheus 3 stores the bound 1 as 1.0, and Prometheus 2 does not. This matcher selects both.</source>
        <translation>Prometheus 3 speichert die Grenze 1 als 1.0, Prometheus 2 nicht. Dieser Matcher wählt beides aus.</translation>
    </message>
    <message>
        <source>Prometheus 2 has no labels for a whole group, so each rule gets them.</source>
        <translation>Prometheus 2 kennt keine Labels für eine ganze Gruppe, deshalb bekommt sie jede Regel.</translation>
    </message>
    <message numerus="yes">
        <source>For %n alert, only the route was tried.|For %n alerts, only the route was tried.</source>
        <translation>
            <numerusform>Für %n Alarm wurde nur die Route erprobt.</numerusform>
            <numerusform>Für %n Alarme wurde nur die Route erprobt.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n alert also reaches another receiver.|%n alerts also reach another receiver.</source>
        <translation>
            <numerusform>%n Alarm erreicht auch einen anderen Empfänger.</numerusform>
            <numerusform>%n Alarme erreichen auch einen anderen Empfänger.</numerusform>
        </translation>
    </message>
    <message>
        <source>The trial had stand-ins, so the real addresses were not tried.</source>
        <translation>Der Probelauf nutzte Platzhalter, die echten Adressen wurden also nicht erprobt.</translation>
    </message>
    <message>
        <source>These servers can notify nobody.</source>
        <translation>Diese Server können niemanden benachrichtigen.</translation>
    </message>
    <message>
        <source>REPORT.md says what has changed.</source>
        <translation>In REPORT.md steht, was sich geändert hat.</translation>
    </message>
    <message>
        <source>The heartbeat arrives, and repeats.</source>
        <translation>Der Heartbeat kommt an und wiederholt sich.</translation>
    </message>
    <message>
        <source>With samples that make it fire now, it does not fire in the export, which has %1.</source>
        <translation>Mit Messwerten, die ihn jetzt auslösen, wird er im Export mit %1 nicht ausgelöst.</translation>
    </message>
    <message>
        <source>The alert relabelling drops it after this export.</source>
        <translation>Nach diesem Export verwirft ihn das Relabeling der Alarme.</translation>
    </message>
    <message>
        <source>Its labels lead to other receivers after this export.</source>
        <translation>Nach diesem Export führen seine Labels zu anderen Empfängern.</translation>
    </message>
    <message>
        <source>Its labels no longer lead to the receiver %1.</source>
        <translation>Seine Labels führen nicht mehr zum Empfänger %1.</translation>
    </message>
    <message>
        <source>The heartbeat inhibits it after this export.</source>
        <translation>Nach diesem Export unterdrückt ihn der Heartbeat.</translation>
    </message>
    <message>
        <source>The receiver %1 no longer notifies by %2.</source>
        <translation>Der Empfänger %1 benachrichtigt nicht mehr über %2.</translation>
    </message>
    <message>
        <source>The heartbeat reaches %1 every %2, and no longer every %3.</source>
        <translation>Der Heartbeat erreicht %1 alle %2 und nicht mehr alle %3.</translation>
    </message>
    <message>
        <source>The heartbeat can take %1 to repeat, and the trial waits at most %2.</source>
        <translation>Bis zur Wiederholung des Heartbeats kann es %1 dauern, und der Probelauf wartet höchstens %2.</translation>
    </message>
    <message>
        <source>The trial cannot divide the targets among shards.</source>
        <translation>Der Probelauf kann die Targets nicht auf Shards verteilen.</translation>
    </message>
    <message>
        <source>This cluster does not say what your files were when it was opened. Open them again.</source>
        <translation>Dieser Cluster sagt nicht, wie deine Dateien beim Öffnen aussahen. Öffne sie noch einmal.</translation>
    </message>
    <message>
        <source>%1 has changed since this cluster was opened. Open your files again.</source>
        <translation>%1 hat sich geändert, seit dieser Cluster geöffnet wurde. Öffne deine Dateien noch einmal.</translation>
    </message>
    <message>
        <source>A host name has lower-case letters, digits, dashes and dots, as in mon1.example.org.</source>
        <translation>Ein Hostname hat Kleinbuchstaben, Ziffern, Bindestriche und Punkte, wie mon1.example.org.</translation>
    </message>
    <message>
        <source>The name “%1” is already in use.</source>
        <translation>Der Name „%1“ ist schon vergeben.</translation>
    </message>
    <message>
        <source>%1 would refuse this: %2</source>
        <translation>%1 würde das ablehnen: %2</translation>
    </message>
    <message>
        <source>No server has “%1”.</source>
        <translation>Kein Server hat „%1“.</translation>
    </message>
    <message>
        <source>Enter a name of up to 100 characters.</source>
        <translation>Gib einen Namen mit höchstens 100 Zeichen ein.</translation>
    </message>
    <message>
        <source>Write a number and a unit, such as 30s, 5m, 4h or 15d.</source>
        <translation>Schreib eine Zahl mit Einheit, etwa 30s, 5m, 4h oder 15d.</translation>
    </message>
    <message>
        <source>Choose an entry of the list.</source>
        <translation>Wähle einen Eintrag der Liste.</translation>
    </message>
    <message>
        <source>This text is too long.</source>
        <translation>Dieser Text ist zu lang.</translation>
    </message>
    <message>
        <source>The cluster has no “%1”.</source>
        <translation>Im Cluster gibt es „%1“ nicht.</translation>
    </message>
    <message>
        <source>Enter an IP address, such as 10.0.0.11.</source>
        <translation>Gib eine IP-Adresse ein, etwa 10.0.0.11.</translation>
    </message>
    <message>
        <source>%1 already has this address.</source>
        <translation>%1 hat diese Adresse schon.</translation>
    </message>
    <message>
        <source>Host name</source>
        <translation>Hostname</translation>
    </message>
    <message>
        <source>IP address</source>
        <translation>IP-Adresse</translation>
    </message>
    <message>
        <source>Alertmanagers need it to gossip. If you leave it empty, the export asks for it.</source>
        <translation>Alertmanager brauchen sie für den Gossip. Lässt du sie leer, fragt der Export danach.</translation>
    </message>
    <message>
        <source>Zone</source>
        <translation>Zone</translation>
    </message>
    <message>
        <source>optional</source>
        <translation>optional</translation>
    </message>
    <message>
        <source>The machines of a zone fail together.</source>
        <translation>Die Maschinen einer Zone fallen gemeinsam aus.</translation>
    </message>
    <message>
        <source>Use an unused name of lower-case letters, digits and dashes, as in eu-west-1.</source>
        <translation>Nimm einen freien Namen aus Kleinbuchstaben, Ziffern und Bindestrichen, wie eu-west-1.</translation>
    </message>
    <message>
        <source>With the rule&apos;s own labels, its alerts reach no receiver.</source>
        <translation>Mit den eigenen Labels der Regel erreichen ihre Alarme keinen Empfänger.</translation>
    </message>
    <message>
        <source>No rule reaches it with its own labels.</source>
        <translation>Keine Regel erreicht ihn mit ihren eigenen Labels.</translation>
    </message>
    <message>
        <source>Its alerts reach: %1</source>
        <translation>Ihre Alarme erreichen: %1</translation>
    </message>
    <message>
        <source>These rules reach it: %1</source>
        <translation>Diese Regeln erreichen ihn: %1</translation>
    </message>
    <message>
        <source>HA Lab finds no labels that lead to this receiver.</source>
        <translation>HA Lab findet keine Labels, die zu diesem Empfänger führen.</translation>
    </message>
    <message>
        <source>No message arrived within 4 minutes.</source>
        <translation>Innerhalb von 4 Minuten kam keine Nachricht an.</translation>
    </message>
    <message>
        <source>Write it on one line.</source>
        <translation>Schreib es in eine Zeile.</translation>
    </message>
    <message>
        <source>Never enter the secret itself. Name the file that will hold it, starting with a slash, or leave this empty.</source>
        <translation>Gib nie das Geheimnis selbst ein. Nenne die Datei, in der es stehen wird, mit einem Schrägstrich am Anfang, oder lass das Feld leer.</translation>
    </message>
    <message>
        <source>Enter a URL that starts with http:// or https://.</source>
        <translation>Gib eine URL ein, die mit http:// oder https:// beginnt.</translation>
    </message>
    <message>
        <source>This URL has a secret. Leave this field empty, so that it is read from a file.</source>
        <translation>Diese URL enthält ein Geheimnis. Lass das Feld leer, damit sie aus einer Datei gelesen wird.</translation>
    </message>
    <message>
        <source>Enter a value, such as %1.</source>
        <translation>Gib einen Wert ein, etwa %1.</translation>
    </message>
    <message>
        <source>Enter a number, such as %1.</source>
        <translation>Gib eine Zahl ein, etwa %1.</translation>
    </message>
    <message>
        <source>Which alerts it gets</source>
        <translation>Welche Alarme er bekommt</translation>
    </message>
    <message>
        <source>All that no other receiver takes</source>
        <translation>Alle, die kein anderer Empfänger nimmt</translation>
    </message>
    <message>
        <source>Some, instead of the other receivers</source>
        <translation>Manche, statt der anderen Empfänger</translation>
    </message>
    <message>
        <source>Some or all, as well as the others</source>
        <translation>Manche oder alle, zusätzlich zu den anderen</translation>
    </message>
    <message>
        <source>As the routes in the file say</source>
        <translation>Wie es die Routen in der Datei sagen</translation>
    </message>
    <message>
        <source>Alerts with these labels</source>
        <translation>Alarme mit diesen Labels</translation>
    </message>
    <message>
        <source>all alerts</source>
        <translation>alle Alarme</translation>
    </message>
    <message>
        <source>Write labels like this: severity=&quot;critical&quot;, team=&quot;db&quot;</source>
        <translation>Schreib Labels so: severity=&quot;critical&quot;, team=&quot;db&quot;</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Name</translation>
    </message>
    <message>
        <source>Service</source>
        <translation>Dienst</translation>
    </message>
    <message>
        <source>In the lab, a stand-in answers. Nothing leaves this machine.</source>
        <translation>Im Lab antwortet ein Stellvertreter. Nichts verlässt diesen Rechner.</translation>
    </message>
    <message>
        <source>Another service</source>
        <translation>Ein anderer Dienst</translation>
    </message>
    <message>
        <source>It stands in alertmanager.yml now. Name a file to replace it.</source>
        <translation>Es steht jetzt in alertmanager.yml. Nenne eine Datei, die es ersetzt.</translation>
    </message>
    <message>
        <source>You can leave this empty. The export tells you which file to create.</source>
        <translation>Du kannst das leer lassen. Der Export sagt dir, welche Datei du anlegen musst.</translation>
    </message>
    <message>
        <source>A heartbeat comes from Prometheus. Add one first.</source>
        <translation>Ein Heartbeat kommt von Prometheus. Füge zuerst einen hinzu.</translation>
    </message>
    <message>
        <source>HA Lab cannot rename this receiver. Rename it in the file.</source>
        <translation>HA Lab kann diesen Empfänger nicht umbenennen. Benenne ihn in der Datei um.</translation>
    </message>
    <message>
        <source>Webhook URL, read from this file</source>
        <translation>Webhook-URL, aus dieser Datei gelesen</translation>
    </message>
    <message>
        <source>Channel</source>
        <translation>Kanal</translation>
    </message>
    <message>
        <source>Routing key, read from this file</source>
        <translation>Routing-Key, aus dieser Datei gelesen</translation>
    </message>
    <message>
        <source>To</source>
        <translation>An</translation>
    </message>
    <message>
        <source>From</source>
        <translation>Von</translation>
    </message>
    <message>
        <source>Mail server</source>
        <translation>Mailserver</translation>
    </message>
    <message>
        <source>User name, if the server needs one</source>
        <translation>Benutzername, falls der Server einen braucht</translation>
    </message>
    <message>
        <source>Password, read from this file</source>
        <translation>Passwort, aus dieser Datei gelesen</translation>
    </message>
    <message>
        <source>Workflow URL, read from this file</source>
        <translation>Workflow-URL, aus dieser Datei gelesen</translation>
    </message>
    <message>
        <source>Bot token, read from this file</source>
        <translation>Bot-Token, aus dieser Datei gelesen</translation>
    </message>
    <message>
        <source>Chat ID</source>
        <translation>Chat-ID</translation>
    </message>
    <message>
        <source>URL, if it has no secret</source>
        <translation>URL, falls sie kein Geheimnis enthält</translation>
    </message>
    <message>
        <source>URL, read from this file</source>
        <translation>URL, aus dieser Datei gelesen</translation>
    </message>
    <message>
        <source>E-mail</source>
        <translation>E-Mail</translation>
    </message>
    <message>
        <source>Heartbeat service</source>
        <translation>Heartbeat-Dienst</translation>
    </message>
    <message>
        <source>Use letters, digits and underscores, as in DiskAlmostFull.</source>
        <translation>Nimm Buchstaben, Ziffern und Unterstriche, wie in DiskAlmostFull.</translation>
    </message>
    <message>
        <source>Enter a PromQL expression.</source>
        <translation>Gib einen PromQL-Ausdruck ein.</translation>
    </message>
    <message>
        <source>Name of the alert</source>
        <translation>Name des Alarms</translation>
    </message>
    <message>
        <source>Expression</source>
        <translation>Ausdruck</translation>
    </message>
    <message>
        <source>PromQL. Each series of its result becomes an alert.</source>
        <translation>PromQL. Aus jeder Zeitreihe des Ergebnisses wird ein Alarm.</translation>
    </message>
    <message>
        <source>Fires after (for)</source>
        <translation>Feuert nach (for)</translation>
    </message>
    <message>
        <source>Severity</source>
        <translation>Schweregrad</translation>
    </message>
    <message>
        <source>Summary</source>
        <translation>Zusammenfassung</translation>
    </message>
    <message>
        <source>Scrapes every</source>
        <translation>Scrapt alle</translation>
    </message>
    <message>
        <source>Evaluates rules every</source>
        <translation>Wertet Regeln aus alle</translation>
    </message>
    <message>
        <source>First notification after</source>
        <translation>Erste Benachrichtigung nach</translation>
    </message>
    <message>
        <source>Reports changes every</source>
        <translation>Meldet Änderungen alle</translation>
    </message>
    <message>
        <source>Reminds every</source>
        <translation>Erinnert alle</translation>
    </message>
    <message>
        <source>Write it in hours, such as 120h.</source>
        <translation>Schreib es in Stunden, etwa 120h.</translation>
    </message>
    <message>
        <source>Machine</source>
        <translation>Maschine</translation>
    </message>
    <message>
        <source>none</source>
        <translation>keiner</translation>
    </message>
    <message>
        <source>Release</source>
        <translation>Version</translation>
    </message>
    <message>
        <source>Keeps its data for</source>
        <translation>Behält seine Daten für</translation>
    </message>
    <message>
        <source>External URL</source>
        <translation>Externe URL</translation>
    </message>
    <message>
        <source>For the links in notifications. Like the machine, it applies only to this server.</source>
        <translation>Für die Links in Benachrichtigungen. Wie die Maschine gilt sie nur für diesen Server.</translation>
    </message>
    <message>
        <source>Enter at least one address.</source>
        <translation>Gib mindestens eine Adresse ein.</translation>
    </message>
    <message>
        <source>A job can have %1 addresses here.</source>
        <translation>Ein Job kann hier %1 Adressen haben.</translation>
    </message>
    <message>
        <source>Write each address as host:port. The scheme and the path have fields of their own.</source>
        <translation>Schreib jede Adresse als host:port. Schema und Pfad haben eigene Felder.</translation>
    </message>
    <message>
        <source>Job</source>
        <translation>Job</translation>
    </message>
    <message>
        <source>Addresses</source>
        <translation>Adressen</translation>
    </message>
    <message>
        <source>Paste a list of host:port. In the lab, a stand-in answers for them.</source>
        <translation>Füge eine Liste von host:port ein. Im Lab antwortet ein Stellvertreter für sie.</translation>
    </message>
    <message>
        <source>Scheme</source>
        <translation>Schema</translation>
    </message>
    <message>
        <source>Path</source>
        <translation>Pfad</translation>
    </message>
    <message>
        <source>A path starts with a slash, as in /metrics.</source>
        <translation>Ein Pfad beginnt mit einem Schrägstrich, wie /metrics.</translation>
    </message>
    <message>
        <source>%1 stands in for real addresses. Change them in its settings.</source>
        <translation>%1 vertritt echte Adressen. Ändere sie in seinen Einstellungen.</translation>
    </message>
    <message>
        <source>everything else</source>
        <translation>alles andere</translation>
    </message>
    <message>
        <source>%1 routes</source>
        <translation>%1 Routen</translation>
    </message>
    <message>
        <source>%1 was removed. A patch does not remove servers.</source>
        <translation>%1 wurde entfernt. Ein Patch entfernt keine Server.</translation>
    </message>
    <message>
        <source>%1 is new. A patch does not add nodes, but an export does.</source>
        <translation>%1 ist neu. Ein Patch fügt keine Knoten hinzu, ein Export schon.</translation>
    </message>
    <message>
        <source>%1 was moved. A patch does not move servers, but an export does.</source>
        <translation>%1 wurde verschoben. Ein Patch verschiebt keine Server, ein Export schon.</translation>
    </message>
    <message>
        <source>%1 is not in your files.</source>
        <translation>%1 steht nicht in deinen Dateien.</translation>
    </message>
    <message>
        <source>Your files do not say how %1 reaches %2. Check the address %3.</source>
        <translation>Deine Dateien sagen nicht, wie %1 zu %2 kommt. Prüfe die Adresse %3.</translation>
    </message>
    <message>
        <source>%1 of %2 is new or generated, so its changes have no place in your files.</source>
        <translation>%1 von %2 ist neu oder erzeugt, darum haben die Änderungen keinen Platz in deinen Dateien.</translation>
    </message>
    <message>
        <source>Several servers share %1, but only some of them were changed.</source>
        <translation>Mehrere Server teilen sich %1, aber nur einige wurden geändert.</translation>
    </message>
    <message>
        <source>The changed configuration is rendered from %1, which HA Lab cannot patch.</source>
        <translation>Die geänderte Konfiguration wird aus %1 erzeugt. Das kann HA Lab nicht patchen.</translation>
    </message>
    <message>
        <source>%1 has another release now. Change its image or package yourself.</source>
        <translation>%1 hat jetzt eine andere Version. Ändere sein Image oder Paket selbst.</translation>
    </message>
    <message>
        <source>HA Lab finds no place for a flag of %1. Add it yourself: %2</source>
        <translation>HA Lab findet keinen Platz für ein Flag von %1. Füge es selbst hinzu: %2</translation>
    </message>
    <message>
        <source>HA Lab cannot remove a flag of %1. Remove it yourself: %2</source>
        <translation>HA Lab kann ein Flag von %1 nicht entfernen. Entferne es selbst: %2</translation>
    </message>
    <message>
        <source>“%1” has no port. Write host:port, as in web1:9100.</source>
        <translation>„%1“ hat keinen Port. Schreib host:port, etwa web1:9100.</translation>
    </message>
    <message>
        <source>After %1 in a separate simulation, it got this message:</source>
        <translation>Nach %1 in einer eigenen Simulation bekam er diese Nachricht:</translation>
    </message>
    <message>
        <source>It gets an alert that always fires, every 5 to 10 minutes. Let it call you after 15 minutes without one.</source>
        <translation>Er bekommt alle 5 bis 10 Minuten einen Alarm, der immer feuert. Lass dich anrufen, wenn der 15 Minuten ausbleibt.</translation>
    </message>
    <message>
        <source>“%1” is not an address. Write host:port, with a port up to 65535.</source>
        <translation>„%1“ ist keine Adresse. Schreib host:port, mit einem Port bis 65535.</translation>
    </message>
    <message>
        <source>HA Lab had to adapt %1 for the lab, and cannot place your changes in it. Make them by hand.</source>
        <translation>HA Lab musste %1 für das Lab anpassen und kann deine Änderungen dort nicht einfügen. Nimm sie von Hand vor.</translation>
    </message>
    <message>
        <source>%1 came because an Alertmanager has or had a wrong clock.</source>
        <translation>%1 kam, weil die Uhr eines Alertmanagers falsch geht oder ging.</translation>
    </message>
    <message>
        <source>The notification log of %1 has an entry that is dated in the future. That entry stays the newest, so %1 cannot log what it sends. It notifies again at every flush.</source>
        <translation>Das Benachrichtigungsprotokoll von %1 hat einen Eintrag mit einem Datum in der Zukunft. Er bleibt der neueste, also kann %1 nicht eintragen, was er sendet. Er benachrichtigt bei jedem Flush erneut.</translation>
    </message>
    <message>
        <source>Synchronize the clocks of all servers, for example with NTP.</source>
        <translation>Die Uhren aller Server müssen synchron laufen, zum Beispiel mit NTP.</translation>
    </message>
    <message>
        <source>no scrape yet</source>
        <translation>noch kein Scrape</translation>
    </message>
    <message>
        <source>only the heartbeat</source>
        <translation>nur der Heartbeat</translation>
    </message>
    <message>
        <source>a wrong clock has dated its log entry in the future, so it cannot log what it sends</source>
        <translation>eine falsche Uhr hat seinen Protokolleintrag in die Zukunft datiert, also kann er nichts eintragen</translation>
    </message>
    <message>
        <source>%1: its moment did not come, or it had no line to show.</source>
        <translation>%1: Ihr Moment kam nicht, oder sie hatte keine Zeile zu zeigen.</translation>
    </message>
    <message>
        <source>restarted</source>
        <translation>neu gestartet</translation>
    </message>
    <message>
        <source>Break</source>
        <translation>Pause</translation>
    </message>
    <message>
        <source>Agenda</source>
        <translation>Agenda</translation>
    </message>
    <message>
        <source>Agenda of day %1</source>
        <translation>Agenda für Tag %1</translation>
    </message>
    <message>
        <source>%1 min</source>
        <translation>%1 Min.</translation>
    </message>
    <message>
        <source>Prometheus and Alertmanager,
highly available</source>
        <translation>Prometheus und Alertmanager,
hochverfügbar</translation>
    </message>
    <message>
        <source>We break a small cluster, and see what it does.</source>
        <translation>Wir stören einen kleinen Cluster und sehen, was er tut.</translation>
    </message>
    <message>
        <source>Ask who has been paged twice for one failure, and who has missed an alert.</source>
        <translation>Frag, wer für einen Ausfall schon doppelt benachrichtigt wurde und wer einen Alarm verpasst hat.</translation>
    </message>
    <message>
        <source>%1, then a break of %2</source>
        <translation>%1, dann %2 Pause</translation>
    </message>
    <message>
        <source>%1, part %2 of %3</source>
        <translation>%1, Teil %2 von %3</translation>
    </message>
    <message>
        <source>Ask which of these topics matter most to the audience.</source>
        <translation>Frag, welche dieser Themen dem Publikum am wichtigsten sind.</translation>
    </message>
    <message>
        <source>Exercise %1</source>
        <translation>Übung %1</translation>
    </message>
    <message>
        <source>Your turn: %1 on HA Lab&apos;s start page, %2</source>
        <translation>Du bist dran: %1 auf der Startseite von HA Lab, %2</translation>
    </message>
    <message>
        <source>Let the audience try it, then compare their solutions. The challenge&apos;s own demo shows one of them.</source>
        <translation>Lass das Publikum probieren und vergleiche dann die Lösungen. Die Demo der Challenge zeigt eine davon.</translation>
    </message>
    <message>
        <source>After the break: %1</source>
        <translation>Nach der Pause: %1</translation>
    </message>
    <message>
        <source>We continue in %1.</source>
        <translation>In %1 geht es weiter.</translation>
    </message>
    <message>
        <source>Say at what time you continue.</source>
        <translation>Sag, um wie viel Uhr es weitergeht.</translation>
    </message>
    <message>
        <source>Thank you</source>
        <translation>Vielen Dank</translation>
    </message>
    <message>
        <source>You can repeat each exercise in HA Lab.</source>
        <translation>Du kannst jede Übung in HA Lab wiederholen.</translation>
    </message>
    <message>
        <source>Ask what everybody will check first in their own cluster.</source>
        <translation>Frag, was alle im eigenen Cluster zuerst prüfen werden.</translation>
    </message>
    <message>
        <source>Tried in a copy of the cluster</source>
        <translation>In einer Kopie des Clusters ausprobiert</translation>
    </message>
    <message>
        <source>start %1</source>
        <translation>%1 starten</translation>
    </message>
    <message>
        <source>resume %1</source>
        <translation>%1 fortsetzen</translation>
    </message>
    <message>
        <source>pause %1</source>
        <translation>%1 anhalten</translation>
    </message>
    <message>
        <source>kill %1</source>
        <translation>%1 hart beenden</translation>
    </message>
    <message>
        <source>restart %1</source>
        <translation>%1 neu starten</translation>
    </message>
    <message>
        <source>reload %1</source>
        <translation>%1 neu laden</translation>
    </message>
    <message>
        <source>wipe the disk of %1</source>
        <translation>die Platte von %1 löschen</translation>
    </message>
    <message>
        <source>restart %1 with a new address</source>
        <translation>%1 mit neuer Adresse starten</translation>
    </message>
    <message>
        <source>delete the pod %1</source>
        <translation>den Pod %1 löschen</translation>
    </message>
    <message>
        <source>set the clock of %1</source>
        <translation>die Uhr von %1 stellen</translation>
    </message>
    <message>
        <source>cut the link between %1</source>
        <translation>die Verbindung zwischen %1 trennen</translation>
    </message>
    <message>
        <source>restore the link between %1</source>
        <translation>die Verbindung zwischen %1 wiederherstellen</translation>
    </message>
    <message>
        <source>change the link between %1</source>
        <translation>die Verbindung zwischen %1 verändern</translation>
    </message>
    <message>
        <source>switch off %1</source>
        <translation>%1 ausschalten</translation>
    </message>
    <message>
        <source>switch on %1</source>
        <translation>%1 einschalten</translation>
    </message>
    <message>
        <source>drain %1</source>
        <translation>%1 räumen</translation>
    </message>
    <message>
        <source>uncordon %1</source>
        <translation>%1 wieder freigeben</translation>
    </message>
    <message>
        <source>upgrade %1</source>
        <translation>%1 aktualisieren</translation>
    </message>
    <message>
        <source>The Home key returns to the script.</source>
        <translation>Die Taste Pos1 führt zurück zum Drehbuch.</translation>
    </message>
    <message>
        <source>These flags change.</source>
        <translation>Diese Flags ändern sich.</translation>
    </message>
    <message>
        <source>These lines of %1 change.</source>
        <translation>Diese Zeilen von %1 ändern sich.</translation>
    </message>
    <message>
        <source>Flags</source>
        <translation>Flags</translation>
    </message>
    <message>
        <source>Scene “%1”</source>
        <translation>Szene „%1“</translation>
    </message>
    <message>
        <source>Changes in “%1”</source>
        <translation>Änderungen in „%1“</translation>
    </message>
    <message>
        <source>create a silence on %1</source>
        <translation>eine Silence auf %1 anlegen</translation>
    </message>
    <message>
        <source>end a silence on %1</source>
        <translation>eine Silence auf %1 beenden</translation>
    </message>
    <message>
        <source>save the silences of %1</source>
        <translation>die Silences von %1 sichern</translation>
    </message>
    <message>
        <source>import the silences into %1</source>
        <translation>die Silences in %1 importieren</translation>
    </message>
    <message>
        <source>send test alerts to %1</source>
        <translation>Testalarme an %1 senden</translation>
    </message>
    <message>
        <source>apply “%1” to %2</source>
        <translation>„%1“ auf %2 anwenden</translation>
    </message>
    <message>
        <source>%1, then %2</source>
        <comment>two planned actions</comment>
        <translation>%1, dann %2</translation>
    </message>
    <message>
        <source>change the configuration</source>
        <translation>die Konfiguration ändern</translation>
    </message>
    <message>
        <source>We will %1.</source>
        <translation>Wir werden %1.</translation>
    </message>
    <message>
        <source>To begin with, we will %1.</source>
        <translation>Zunächst werden wir %1.</translation>
    </message>
    <message>
        <source>Next</source>
        <comment>above the announcement of an action</comment>
        <translation>Als Nächstes</translation>
    </message>
    <message>
        <source>A question for you</source>
        <translation>Eine Frage an euch</translation>
    </message>
    <message>
        <source>With a lost alert: %1. With a duplicate: %2.</source>
        <translation>Mit verlorenem Alarm: %1. Mit Duplikat: %2.</translation>
    </message>
    <message>
        <source>partly silenced, partly inhibited</source>
        <translation>teils stummgeschaltet, teils unterdrückt</translation>
    </message>
    <message>
        <source>not sent: partly silenced, partly inhibited</source>
        <translation>nicht gesendet: teils stummgeschaltet, teils unterdrückt</translation>
    </message>
    <message>
        <source>The job %1 has to connect without %2 after this export.</source>
        <translation>Der Job %1 muss sich nach diesem Export ohne %2 verbinden.</translation>
    </message>
    <message>
        <source>The receiver %1 has to connect without %2 after this export.</source>
        <translation>Der Empfänger %1 muss sich nach diesem Export ohne %2 verbinden.</translation>
    </message>
    <message>
        <source>The simulated trial fails, too.</source>
        <translation>Auch der simulierte Probelauf schlägt fehl.</translation>
    </message>
    <message numerus="yes">
        <source>%n alert works only after you fill in a value.|%n alerts work only after you fill in a value.</source>
        <translation>
            <numerusform>%n Alarm funktioniert erst, wenn du einen Wert einträgst.</numerusform>
            <numerusform>%n Alarme funktionieren erst, wenn du einen Wert einträgst.</numerusform>
        </translation>
    </message>
    <message>
        <source>Before 0.31, Alertmanager sends no mail to port 465 unless require_tls is false.</source>
        <translation>Vor 0.31 sendet Alertmanager nur dann Mail an Port 465, wenn require_tls false ist.</translation>
    </message>
    <message>
        <source>Set require_tls to false. On port 465, the connection is encrypted anyway.</source>
        <translation>Setze require_tls auf false. Auf Port 465 ist die Verbindung ohnehin verschlüsselt.</translation>
    </message>
    <message>
        <source>On port 465, the connection is encrypted from the start. Without this line, this release sends no mail.</source>
        <translation>Auf Port 465 ist die Verbindung von Anfang an verschlüsselt. Ohne diese Zeile sendet diese Version keine Mail.</translation>
    </message>
    <message>
        <source>The export leaves these services behind: %1</source>
        <translation>Der Export lässt diese Dienste zurück: %1</translation>
    </message>
    <message>
        <source>%1 (new)</source>
        <translation>%1 (neu)</translation>
    </message>
    <message>
        <source>%1 has changed since it was read, so no file is changed. Open your files again.</source>
        <translation>%1 hat sich seit dem Lesen geändert, daher wird keine Datei geändert. Öffne deine Dateien erneut.</translation>
    </message>
    <message>
        <source>%1 is read-only, so no file is changed.</source>
        <translation>%1 ist schreibgeschützt, daher wird nichts geändert.</translation>
    </message>
    <message>
        <source>No file is changed: %1</source>
        <translation>Keine Datei ist geändert: %1</translation>
    </message>
    <message>
        <source>%1 must change, but is outside the folder. Name a folder that holds all files.</source>
        <translation>%1 muss sich ändern, liegt aber außerhalb des Ordners. Nenne einen Ordner mit allen Dateien.</translation>
    </message>
    <message>
        <source>%1 cannot be patched. Save it as UTF-8, with LF or CRLF.</source>
        <translation>%1 lässt sich nicht patchen. Speichere es als UTF-8, mit LF oder CRLF.</translation>
    </message>
    <message>
        <source>Each Prometheus sends to each Alertmanager.</source>
        <translation>Jeder Prometheus sendet an jeden Alertmanager.</translation>
    </message>
    <message>
        <source>%1 uses TLS. Its certificate may not fit the new address.</source>
        <translation>%1 verwendet TLS. Das Zertifikat passt vielleicht nicht zur neuen Adresse.</translation>
    </message>
    <message>
        <source>The job %1 finds its targets on its own machine. A second machine would scrape other things.</source>
        <translation>Der Job %1 findet seine Ziele auf der eigenen Maschine. Eine zweite Maschine würde anderes abfragen.</translation>
    </message>
    <message>
        <source>Both servers scrape the same target, and its labels stay.</source>
        <translation>Beide Server fragen dasselbe Ziel ab, und seine Labels bleiben.</translation>
    </message>
    <message>
        <source>%1 connects to %2. Install that program on the second machine first.</source>
        <translation>%1 verbindet sich mit %2. Installiere dieses Programm zuerst auf der zweiten Maschine.</translation>
    </message>
    <message>
        <source>The second machine must reach it, too.</source>
        <translation>Auch die zweite Maschine muss es erreichen.</translation>
    </message>
    <message>
        <source>%1 runs only on the first machine. It is a single point of failure.</source>
        <translation>%1 läuft nur auf der ersten Maschine. Fällt es aus, gibt es keinen Ersatz.</translation>
    </message>
    <message>
        <source>The other machine must reach it. This opens a port to your network.</source>
        <translation>Die andere Maschine muss es erreichen. Das öffnet einen Port zu deinem Netz.</translation>
    </message>
    <message>
        <source>This name leads to the other machine.</source>
        <translation>Dieser Name führt zur anderen Maschine.</translation>
    </message>
    <message>
        <source>HA Lab cannot give a second machine a way to %1. It is not a single service of these files.</source>
        <translation>HA Lab kann einer zweiten Maschine keinen Weg zu %1 geben. Es ist kein einzelner Dienst dieser Dateien.</translation>
    </message>
    <message>
        <source>No service is called %1. Make sure that both machines reach the same there.</source>
        <translation>Kein Dienst heißt %1. Sorge dafür, dass beide Maschinen dort dasselbe erreichen.</translation>
    </message>
    <message>
        <source>Both machines now reach %1 at %2. A firewall must also allow that from Docker&apos;s own networks.</source>
        <translation>Beide Maschinen erreichen %1 jetzt unter %2. Eine Firewall muss das auch aus Dockers eigenen Netzen erlauben.</translation>
    </message>
    <message>
        <source>%1 needs port %2 of its machine, which another service has.</source>
        <translation>%1 braucht Port %2 seiner Maschine, den ein anderer Dienst belegt.</translation>
    </message>
    <message>
        <source>The files do not show where %1 keeps its data, so a copy might share it.</source>
        <translation>Die Dateien zeigen nicht, wo %1 seine Daten ablegt. Eine Kopie könnte sie mitbenutzen.</translation>
    </message>
    <message>
        <source>Prometheus and Alertmanager are not deployed together, so HA Lab cannot tell how they reach each other.</source>
        <translation>Prometheus und Alertmanager werden nicht zusammen bereitgestellt. HA Lab weiß daher nicht, wie sie einander erreichen.</translation>
    </message>
    <message>
        <source>HA Lab does not change a Swarm, or a service with replicas.</source>
        <translation>HA Lab ändert weder einen Swarm noch einen Dienst mit Replikaten.</translation>
    </message>
    <message>
        <source>%1 has no volume for its data, so its restart loses them.</source>
        <translation>%1 hat kein Volume für seine Daten und verliert sie beim Neustart.</translation>
    </message>
    <message>
        <source>The second machine also needs these, which the commands do not copy: %1.</source>
        <translation>Die zweite Maschine braucht auch Folgendes, was die Befehle nicht kopieren: %1.</translation>
    </message>
    <message>
        <source>Start the new servers.</source>
        <translation>Starte die neuen Server.</translation>
    </message>
    <message>
        <source>Copy the files. Do that again after each later change.</source>
        <translation>Kopiere die Dateien. Wiederhole das nach jeder späteren Änderung.</translation>
    </message>
    <message>
        <source>Go to the folder of your files.</source>
        <translation>Wechsle in den Ordner deiner Dateien.</translation>
    </message>
    <message>
        <source>Restart what has changed.</source>
        <translation>Starte neu, was sich geändert hat.</translation>
    </message>
    <message>
        <source>These ports are opened, and must be free: %1.</source>
        <translation>Diese Ports werden geöffnet und müssen frei sein: %1.</translation>
    </message>
    <message>
        <source>Restart Prometheus at once. Alerts with a short “for” are pending again.</source>
        <translation>Starte Prometheus sofort neu. Alarme mit kurzem „for“ warten dann wieder.</translation>
    </message>
    <message>
        <source>%1 is new. A patch adds only the second server of a kind, but an export has all.</source>
        <translation>%1 ist neu. Ein Patch fügt nur den zweiten Server einer Art hinzu, ein Export hat alle.</translation>
    </message>
    <message>
        <source>A second machine needs both servers and two addresses. “Make it a pair” asks for them.</source>
        <translation>Eine zweite Maschine braucht beide Server und zwei Adressen. „Zum Paar machen“ fragt danach.</translation>
    </message>
    <message>
        <source>The files do not show which configuration %1 reads. A script, a template or a secret may supply it.</source>
        <translation>Die Dateien zeigen nicht, welche Konfiguration %1 liest. Sie kann aus einem Skript, einer Vorlage oder einem Secret stammen.</translation>
    </message>
    <message>
        <source>Two pods of %1 would share one claim. A StatefulSet has one for each, but you must move the data there yourself.</source>
        <translation>Zwei Pods von %1 würden einen Claim teilen. Ein StatefulSet hat einen für jeden, aber die Daten musst du selbst dorthin bringen.</translation>
    </message>
    <message>
        <source>A drain of the nodes stops only one replica at a time.</source>
        <translation>Das Leeren der Knoten stoppt immer nur ein Replikat.</translation>
    </message>
    <message>
        <source>The replicas never share a node, so your cluster needs two.</source>
        <translation>Die Replikate teilen nie einen Knoten, also braucht dein Cluster zwei.</translation>
    </message>
    <message>
        <source>When all pods have been ready for two minutes, let them read their new files.</source>
        <translation>Wenn alle Pods seit zwei Minuten bereit sind, lass sie ihre neuen Dateien lesen.</translation>
    </message>
    <message>
        <source>Apply the files as you always do, for example:</source>
        <translation>Wende die Dateien wie immer an, zum Beispiel:</translation>
    </message>
    <message>
        <source>Kubernetes chooses the machines. Leave out their addresses.</source>
        <translation>Kubernetes wählt die Maschinen. Lass ihre Adressen weg.</translation>
    </message>
    <message>
        <source>The servers find each other by this name.</source>
        <translation>Die Server finden einander über diesen Namen.</translation>
    </message>
    <message>
        <source>You create your volumes by hand. The claim %1 needs one, too.</source>
        <translation>Du legst deine Volumes von Hand an. Der Claim %1 braucht auch eines.</translation>
    </message>
    <message>
        <source>These files start no %1. A pair needs both programs.</source>
        <translation>Diese Dateien starten keinen %1. Ein Paar braucht beide Programme.</translation>
    </message>
    <message>
        <source>There are several Prometheus servers, and %1 has other targets than the rest. HA Lab pairs only one.</source>
        <translation>Es gibt mehrere Prometheus-Server, und %1 hat andere Ziele als die übrigen. HA Lab verdoppelt nur einen einzelnen.</translation>
    </message>
    <message>
        <source>%1 sends its alerts to no Alertmanager. Connect them first.</source>
        <translation>%1 sendet seine Alarme an keinen Alertmanager. Verbinde sie zuerst.</translation>
    </message>
    <message>
        <source>HA Lab adds a second machine only to one Prometheus and one Alertmanager on one machine.</source>
        <translation>HA Lab ergänzt eine zweite Maschine nur für einen Prometheus und einen Alertmanager auf einer Maschine.</translation>
    </message>
    <message>
        <source>This is a pair already. Nothing changes.</source>
        <translation>Das ist schon ein Paar. Nichts ändert sich.</translation>
    </message>
    <message>
        <source>The patch completes your pair.</source>
        <translation>Der Patch vervollständigt dein Paar.</translation>
    </message>
    <message>
        <source>The patch adds a second %1.</source>
        <translation>Der Patch fügt einen zweiten %1 hinzu.</translation>
    </message>
    <message>
        <source>The patch adds a second Prometheus and a second Alertmanager.</source>
        <translation>Der Patch fügt einen zweiten Prometheus und einen zweiten Alertmanager hinzu.</translation>
    </message>
    <message>
        <source>They run on %1.</source>
        <translation>Sie laufen auf %1.</translation>
    </message>
    <message>
        <source>That doubles the need for disk and memory.</source>
        <translation>Das verdoppelt den Bedarf an Platte und Speicher.</translation>
    </message>
    <message>
        <source>On one machine at a time, install its changed files. Restart its Alertmanager, and then its Prometheus.</source>
        <translation>Installiere die geänderten Dateien auf einer Maschine nach der anderen. Starte dort Alertmanager neu, dann Prometheus.</translation>
    </message>
    <message>
        <source>Check that each Alertmanager lists its peer, and send a test alert. From now on, reload both replicas after a change.</source>
        <translation>Prüfe, ob jeder Alertmanager seinen Peer nennt, und sende einen Testalarm. Lade künftig nach einer Änderung beide Replikate neu.</translation>
    </message>
    <message>
        <source>Two machines need two different IP addresses: first that of your machine, then that of the new one.</source>
        <translation>Zwei Maschinen brauchen zwei verschiedene IP-Adressen: zuerst die deiner Maschine, dann die der neuen.</translation>
    </message>
    <message>
        <source>The heartbeat needs a URL that starts with http:// or https://.</source>
        <translation>Der Heartbeat braucht eine URL, die mit http:// oder https:// beginnt.</translation>
    </message>
    <message>
        <source>This is about %1. For another deployment: %2</source>
        <translation>Es geht um %1. Für ein anderes Deployment: %2</translation>
    </message>
    <message>
        <source>Go on only if this prints nothing. A program may listen only on localhost, or a firewall may block it.</source>
        <translation>Mach nur weiter, wenn dies nichts ausgibt. Ein Programm lauscht vielleicht nur auf localhost, oder eine Firewall sperrt es.</translation>
    </message>
    <message>
        <source>Wait %1, so that the new Prometheus fires the current alerts. Restart the first one.</source>
        <translation>Warte %1, damit der neue Prometheus die aktuellen Alarme auslöst. Starte den ersten neu.</translation>
    </message>
    <message>
        <source>Only the first Prometheus uses remote write, so that your store gets each sample once.</source>
        <translation>Nur der erste Prometheus nutzt Remote Write, damit dein Speicher jeden Messwert einmal bekommt.</translation>
    </message>
    <message>
        <source>A second Prometheus would write each sample to your remote store again. Give it a configuration without remote write.</source>
        <translation>Ein zweiter Prometheus würde jeden Messwert nochmals in deinen Speicher schreiben. Gib ihm eine Konfiguration ohne Remote Write.</translation>
    </message>
    <message>
        <source>HA Lab cannot tell that a copy of %1 is safe, because of “%2”.</source>
        <translation>Wegen „%2“ weiß HA Lab nicht, ob eine Kopie von %1 sicher ist.</translation>
    </message>
    <message>
        <source>A second server like the first, with data of its own.</source>
        <translation>Ein zweiter Server wie der erste, mit eigenen Daten.</translation>
    </message>
    <message>
        <source>Alerts lose the label %1, or each would come twice. Check the silences and routes that name it.</source>
        <translation>Alarme verlieren das Label %1, sonst käme jeder doppelt. Prüfe die Silences und Routen, die es nennen.</translation>
    </message>
    <message>
        <source>SOPS protects %1, so a patch would break it. Make the changes with sops.</source>
        <translation>SOPS schützt %1, ein Patch würde es beschädigen. Nimm die Änderungen mit sops vor.</translation>
    </message>
    <message>
        <source>%1 is generated, so a change would not last. Change its source.</source>
        <translation>%1 wird erzeugt, eine Änderung bliebe also nicht. Ändere die Quelle.</translation>
    </message>
    <message>
        <source>%1 would get a copy of a secret. Move it into a variable or a file first.</source>
        <translation>%1 bekäme die Kopie eines Geheimnisses. Verschiebe es zuerst in eine Variable oder Datei.</translation>
    </message>
    <message>
        <source>The patch shows a secret in %1. Do not share it.</source>
        <translation>Der Patch zeigt ein Geheimnis in %1. Gib ihn nicht weiter.</translation>
    </message>
    <message>
        <source>Between the machines, allow TCP %1 and UDP %2. Keep everybody else out: the patch adds no password.</source>
        <translation>Erlaube zwischen den Maschinen TCP %1 und UDP %2. Sperre alle anderen aus: Der Patch fügt kein Passwort hinzu.</translation>
    </message>
    <message>
        <source>The pair would not work: %1</source>
        <translation>Das Paar würde nicht funktionieren: %1</translation>
    </message>
    <message>
        <source>All servers run on one machine. If it fails, nobody is paged.</source>
        <translation>Alle Server laufen auf einer Maschine. Fällt sie aus, wird niemand benachrichtigt.</translation>
    </message>
    <message>
        <source>No receiver has an integration, so nobody is paged until you add one. The simulation assumes one.</source>
        <translation>Kein Empfänger hat eine Integration. Bis du eine hinzufügst, wird niemand benachrichtigt. Die Simulation nimmt eine an.</translation>
    </message>
    <message>
        <source>Pushed samples reach only one Prometheus. Let their senders write to both, or the other may report them as absent.</source>
        <translation>Gepushte Messwerte erreichen nur einen Prometheus. Lass ihre Absender an beide schreiben, sonst kann der andere sie als fehlend melden.</translation>
    </message>
    <message>
        <source>Both Prometheus pods may share a node. Give them a volume, and then require podAntiAffinity: now that restart would lose your samples.</source>
        <translation>Beide Prometheus-Pods können einen Knoten teilen. Gib ihnen ein Volume und verlange dann podAntiAffinity: Jetzt würde dieser Neustart deine Messwerte löschen.</translation>
    </message>
    <message>
        <source>Grafana and other clients of the Service may get the new Prometheus, which starts empty.</source>
        <translation>Grafana und andere Clients des Service können den neuen Prometheus treffen, der leer beginnt.</translation>
    </message>
    <message>
        <source>Grafana and other clients ask only the first Prometheus.</source>
        <translation>Grafana und andere Clients fragen nur den ersten Prometheus.</translation>
    </message>
    <message>
        <source>No heartbeat leaves your network, so nobody notices if all servers stop.</source>
        <translation>Kein Heartbeat verlässt dein Netz. Niemand merkt es also, wenn alle Server stehen.</translation>
    </message>
    <message>
        <source>Start each server twice, with the same files and with data of its own.</source>
        <translation>Starte jeden Server zweimal, mit denselben Dateien und eigenen Daten.</translation>
    </message>
    <message>
        <source>To the flags of both Alertmanagers, add:</source>
        <translation>Ergänze die Flags beider Alertmanager um:</translation>
    </message>
    <message>
        <source>In prometheus.yml, list both below alerting:</source>
        <translation>Nenne in prometheus.yml beide unter alerting:</translation>
    </message>
    <message>
        <source>Prometheus has no rule file to which HA Lab can add rules.</source>
        <translation>Prometheus hat keine Regeldatei, die HA Lab ergänzen kann.</translation>
    </message>
    <message>
        <source>The servers do not watch each other: %1 needs credentials, or cannot be reached.</source>
        <translation>Die Server überwachen einander nicht: %1 braucht Zugangsdaten oder ist nicht erreichbar.</translation>
    </message>
    <message>
        <source>No rules were added to watch the pair. %1</source>
        <translation>Keine Regeln zur Überwachung des Paars hinzugefügt. %1</translation>
    </message>
    <message>
        <source>%1 already has a route, which stays as it is.</source>
        <translation>%1 hat schon eine Route, die unverändert bleibt.</translation>
    </message>
    <message>
        <source>The files give %1 no address of its own. Name its machines with --machine, or use a StatefulSet.</source>
        <translation>Die Dateien geben %1 keine eigene Adresse. Nenne die Maschinen mit --machine, oder verwende ein StatefulSet.</translation>
    </message>
    <message>
        <source>The files do not show all flags of %1. A script, a variable or its image may add some.</source>
        <translation>Die Dateien zeigen nicht alle Flags von %1. Ein Skript, eine Variable oder das Image kann weitere hinzufügen.</translation>
    </message>
    <message>
        <source>Each server needs its own address and its own data.</source>
        <translation>Jeder Server braucht eine eigene Adresse und eigene Daten.</translation>
    </message>
    <message>
        <source>The Alertmanagers share their silences, and what they have sent.</source>
        <translation>Die Alertmanager teilen ihre Silences und was sie gesendet haben.</translation>
    </message>
    <message>
        <source>%1 listens only on localhost.</source>
        <translation>%1 lauscht nur auf localhost.</translation>
    </message>
    <message>
        <source>%1 is no Compose service, package, unit without a container, Deployment, StatefulSet, operator resource or chart. HA Lab changes only those.</source>
        <translation>%1 ist weder Compose-Dienst, Paket, Unit ohne Container, Deployment, StatefulSet, Operator-Ressource noch Chart. HA Lab ändert nur diese.</translation>
    </message>
    <message>
        <source>Prepare the second machine.</source>
        <translation>Bereite die zweite Maschine vor.</translation>
    </message>
    <message>
        <source>Install the changed files, and restart Alertmanager.</source>
        <translation>Installiere die geänderten Dateien und starte Alertmanager neu.</translation>
    </message>
    <message>
        <source>Reload Prometheus.</source>
        <translation>Lade Prometheus neu.</translation>
    </message>
    <message>
        <source>one page</source>
        <translation>eine Meldung</translation>
    </message>
    <message>
        <source>two pages</source>
        <translation>zwei Meldungen</translation>
    </message>
    <message>
        <source>no page</source>
        <translation>keine Meldung</translation>
    </message>
    <message>
        <source>In a simulation, your servers notify nobody even today, and a pair would not change that. Run the drill to see why.</source>
        <translation>In einer Simulation benachrichtigen deine Server schon heute niemanden, und ein Paar würde das nicht ändern. Der Ausfalltest zeigt, warum.</translation>
    </message>
    <message>
        <source>In a simulation, the pair loses an alert: %1 The drill can tell why.</source>
        <translation>In einer Simulation verliert das Paar einen Alarm: %1 Der Ausfalltest zeigt, warum.</translation>
    </message>
    <message>
        <source>In a simulation, the pair pages twice although nothing fails.</source>
        <translation>In einer Simulation meldet das Paar doppelt, obwohl nichts ausfällt.</translation>
    </message>
    <message>
        <source>A machine</source>
        <translation>Eine Maschine</translation>
    </message>
    <message>
        <source>The link between them</source>
        <translation>Die Verbindung dazwischen</translation>
    </message>
    <message>
        <source>A YAML anchor shares %1, so a change could reach other settings. Write it out first.</source>
        <translation>Ein YAML-Anker teilt %1, eine Änderung könnte also andere Einstellungen treffen. Schreibe es zuerst aus.</translation>
    </message>
    <message>
        <source>HA Lab finds no safe way to change %1.</source>
        <translation>HA Lab findet keinen sicheren Weg, %1 zu ändern.</translation>
    </message>
    <message>
        <source>some lost</source>
        <translation>teils verloren</translation>
    </message>
    <message>
        <source>Alerts such as %1 need an exporter that runs on only one machine.</source>
        <translation>Alarme wie %1 brauchen einen Exporter, der nur auf einer Maschine läuft.</translation>
    </message>
    <message>
        <source>%1 runs only once. It is a single point of failure.</source>
        <translation>%1 läuft nur einmal. Fällt es aus, gibt es keinen Ersatz.</translation>
    </message>
</context>
<context>
    <name>InspectorPages</name>
    <message>
        <source>Decisions</source>
        <translation>Entscheidungen</translation>
    </message>
    <message>
        <source>Sent</source>
        <translation>Gesendet</translation>
    </message>
    <message>
        <source>Targets</source>
        <translation>Targets</translation>
    </message>
    <message>
        <source>Rules</source>
        <translation>Regeln</translation>
    </message>
    <message>
        <source>No rules.</source>
        <translation>Keine Regeln.</translation>
    </message>
    <message>
        <source>Alerts</source>
        <translation>Alarme</translation>
    </message>
    <message>
        <source>Its alerts that are pending or firing</source>
        <translation>Seine Alarme, die pending oder firing sind</translation>
    </message>
    <message>
        <source>No alert is pending or firing.</source>
        <translation>Kein Alarm ist pending oder firing.</translation>
    </message>
    <message>
        <source>The alerts that Prometheus servers have sent to it</source>
        <translation>Die Alarme, die Prometheus-Server ihm gesendet haben</translation>
    </message>
    <message>
        <source>Silences</source>
        <translation>Silences</translation>
    </message>
    <message>
        <source>Cluster</source>
        <translation>Cluster</translation>
    </message>
    <message>
        <source>Notification log</source>
        <translation>Benachrichtigungsprotokoll</translation>
    </message>
    <message>
        <source>Arrived</source>
        <translation>Angekommen</translation>
    </message>
    <message>
        <source>The notifications that have arrived here</source>
        <translation>Die Benachrichtigungen, die hier angekommen sind</translation>
    </message>
    <message>
        <source>Expression</source>
        <translation>Ausdruck</translation>
    </message>
    <message>
        <source>Configuration</source>
        <translation>Konfiguration</translation>
    </message>
    <message>
        <source>Log</source>
        <translation>Log</translation>
    </message>
    <message>
        <source>Figures</source>
        <translation>Zahlen</translation>
    </message>
    <message>
        <source>Compare</source>
        <translation>Vergleich</translation>
    </message>
    <message>
        <source>What happened to each group of alerts, and why a notification was sent or not</source>
        <translation>Was mit jeder Gruppe von Alarmen geschah, und warum eine Benachrichtigung gesendet wurde oder nicht</translation>
    </message>
    <message>
        <source>The notifications that it has sent</source>
        <translation>Die Benachrichtigungen, die er gesendet hat</translation>
    </message>
    <message>
        <source>%1 has not sent any notifications yet.</source>
        <translation>%1 hat noch keine Benachrichtigungen gesendet.</translation>
    </message>
    <message>
        <source>Its targets, and the result of the last scrape</source>
        <translation>Seine Targets und das Ergebnis des letzten Scrapes</translation>
    </message>
    <message>
        <source>No targets yet. They appear a few seconds after the start.</source>
        <translation>Noch keine Targets. Sie erscheinen wenige Sekunden nach dem Start.</translation>
    </message>
    <message>
        <source>Its rules, and the result of the last evaluation</source>
        <translation>Seine Regeln und das Ergebnis der letzten Auswertung</translation>
    </message>
    <message>
        <source>Its silences, and when they end</source>
        <translation>Seine Silences und ihr Ende</translation>
    </message>
    <message>
        <source>The Alertmanagers that it knows, in the order in which they notify</source>
        <translation>Die Alertmanager, die er kennt, in der Reihenfolge, in der sie benachrichtigen</translation>
    </message>
    <message>
        <source>The notifications that were already sent, so that no peer repeats them</source>
        <translation>Die schon gesendeten Benachrichtigungen, damit kein Peer sie wiederholt</translation>
    </message>
    <message>
        <source>No entries yet. After each notification, the sender adds an entry and shares it with its peers.</source>
        <translation>Noch keine Einträge. Nach jeder Benachrichtigung fügt der Absender einen Eintrag hinzu und teilt ihn mit seinen Peers.</translation>
    </message>
    <message>
        <source>Query it with PromQL</source>
        <translation>Frag ihn mit PromQL ab</translation>
    </message>
    <message>
        <source>Only the running server can answer queries. Go back to live first.</source>
        <translation>Nur der laufende Server kann Abfragen beantworten. Geh zuerst zurück zu live.</translation>
    </message>
    <message>
        <source>Its files and flags, which you can edit</source>
        <translation>Seine Dateien und Flags, die du bearbeiten kannst</translation>
    </message>
    <message>
        <source>This page shows only the current files. Go back to live first.</source>
        <translation>Diese Seite zeigt nur die aktuellen Dateien. Geh zuerst zurück zu live.</translation>
    </message>
    <message>
        <source>The log lines of the program</source>
        <translation>Die Log-Zeilen des Programms</translation>
    </message>
    <message>
        <source>How silences spread in the cluster, and what double scraping costs</source>
        <translation>Wie sich Silences im Cluster verbreiten und was doppeltes Scrapen kostet</translation>
    </message>
    <message>
        <source>Two nodes side by side, with their differences marked</source>
        <translation>Zwei Knoten nebeneinander, mit markierten Unterschieden</translation>
    </message>
    <message>
        <source>The configuration that it has loaded</source>
        <translation>Die Konfiguration, die er geladen hat</translation>
    </message>
    <message>
        <source>No notifications have arrived since this node started.</source>
        <translation>Seit dem Start dieses Knotens ist keine Benachrichtigung angekommen.</translation>
    </message>
    <message>
        <source>%1 has no alerts. Alertmanagers do not share alerts: it only has those that a Prometheus sends to it.</source>
        <translation>%1 hat keine Alarme. Alertmanager teilen Alarme nicht: Er hat nur die, die ihm ein Prometheus sendet.</translation>
    </message>
</context>
<context>
    <name>KindLabel</name>
    <message>
        <source>Target</source>
        <translation>Target</translation>
    </message>
    <message>
        <source>Targets</source>
        <translation>Targets</translation>
    </message>
    <message>
        <source>Store</source>
        <translation>Speicher</translation>
    </message>
    <message>
        <source>Stores</source>
        <translation>Speicher</translation>
    </message>
    <message>
        <source>Prometheus</source>
        <translation>Prometheus</translation>
    </message>
    <message>
        <source>Balancer</source>
        <translation>Balancer</translation>
    </message>
    <message>
        <source>Balancers</source>
        <translation>Balancer</translation>
    </message>
    <message>
        <source>Alertmanager</source>
        <translation>Alertmanager</translation>
    </message>
    <message>
        <source>Alertmanagers</source>
        <translation>Alertmanager</translation>
    </message>
    <message>
        <source>Receiver</source>
        <translation>Empfänger</translation>
    </message>
    <message>
        <source>Receivers</source>
        <translation>Empfänger</translation>
    </message>
    <message>
        <source>Here you set what %1 answers to a scrape, and how fast. It has no configuration files.</source>
        <translation>Hier stellst du ein, was %1 auf einen Scrape antwortet und wie schnell. Konfigurationsdateien hat er nicht.</translation>
    </message>
    <message>
        <source>Here you choose the servers to which %1 distributes requests. It has no configuration files.</source>
        <translation>Hier wählst du die Server, auf die %1 Anfragen verteilt. Konfigurationsdateien hat er nicht.</translation>
    </message>
    <message>
        <source>Here you set what %1 answers to a notification, and how fast. It has no configuration files.</source>
        <translation>Hier stellst du ein, was %1 auf eine Benachrichtigung antwortet und wie schnell. Konfigurationsdateien hat er nicht.</translation>
    </message>
    <message>
        <source>Model of Kubernetes</source>
        <translation>Modell von Kubernetes</translation>
    </message>
    <message>
        <source>Kubernetes</source>
        <translation>Kubernetes</translation>
    </message>
    <message>
        <source>Here you set how %1 handles samples from two replicas. It has no file that you can edit.</source>
        <translation>Hier stellst du ein, wie %1 mit Messwerten von zwei Replikaten umgeht. Er hat keine Datei, die du bearbeiten kannst.</translation>
    </message>
</context>
<context>
    <name>KnownKeys</name>
    <message>
        <source>Changes an alert&apos;s labels before it is sent.</source>
        <translation>Ändert die Labels eines Alarms, bevor er gesendet wird.</translation>
    </message>
    <message>
        <source>http or https.</source>
        <translation>http oder https.</translation>
    </message>
    <message>
        <source>The alert&apos;s name.</source>
        <translation>Der Name des Alarms.</translation>
    </message>
    <message>
        <source>start_time and end_time.</source>
        <translation>start_time und end_time.</translation>
    </message>
    <message>
        <source>monday:friday</source>
        <translation>monday:friday</translation>
    </message>
    <message>
        <source>january:march</source>
        <translation>january:march</translation>
    </message>
    <message>
        <source>09:00</source>
        <translation>09:00</translation>
    </message>
    <message>
        <source>17:00</source>
        <translation>17:00</translation>
    </message>
    <message>
        <source>duration</source>
        <translation>Dauer</translation>
    </message>
    <message>
        <source>yes or no</source>
        <translation>ja oder nein</translation>
    </message>
    <message>
        <source>number</source>
        <translation>Zahl</translation>
    </message>
    <message>
        <source>address</source>
        <translation>Adresse</translation>
    </message>
    <message>
        <source>URL</source>
        <translation>URL</translation>
    </message>
    <message>
        <source>label</source>
        <translation>Label</translation>
    </message>
    <message>
        <source>labels</source>
        <translation>Labels</translation>
    </message>
    <message>
        <source>receiver</source>
        <translation>Empfänger</translation>
    </message>
    <message>
        <source>file</source>
        <translation>Datei</translation>
    </message>
    <message>
        <source>action</source>
        <translation>Aktion</translation>
    </message>
    <message>
        <source>block</source>
        <translation>Block</translation>
    </message>
    <message>
        <source>list</source>
        <translation>Liste</translation>
    </message>
    <message>
        <source>text</source>
        <translation>Text</translation>
    </message>
    <message>
        <source>The default settings for all jobs.</source>
        <translation>Die Vorgaben für alle Jobs.</translation>
    </message>
    <message>
        <source>Where Prometheus sends its alerts.</source>
        <translation>Wohin Prometheus seine Alarme sendet.</translation>
    </message>
    <message>
        <source>Files with rules. Relative paths start in the folder of this file.</source>
        <translation>Dateien mit Regeln. Relative Pfade beginnen im Ordner dieser Datei.</translation>
    </message>
    <message>
        <source>The jobs, each with the targets that it scrapes.</source>
        <translation>Die Jobs, jeder mit den Targets, die er scrapt.</translation>
    </message>
    <message>
        <source>How often targets are scraped. Default: 1m</source>
        <translation>Wie oft Targets gescrapt werden. Vorgabe: 1m</translation>
    </message>
    <message>
        <source>How long a target may take to answer, at most the interval. Default: 10s</source>
        <translation>Wie lange ein Target für die Antwort brauchen darf, höchstens das Intervall. Vorgabe: 10s</translation>
    </message>
    <message>
        <source>How often rules are evaluated. Default: 1m</source>
        <translation>Wie oft Regeln ausgewertet werden. Vorgabe: 1m</translation>
    </message>
    <message>
        <source>Labels added to every alert and to samples sent to a common store. The store needs one that differs between replicas. Remove that one from alerts.</source>
        <translation>Labels, die jeder Alarm bekommt und jeder Messwert für einen gemeinsamen Speicher. Der Speicher braucht eines, das die Replikate unterscheidet. Entferne es aus den Alarmen.</translation>
    </message>
    <message>
        <source>All Alertmanagers. Each of them must receive every alert.</source>
        <translation>Alle Alertmanager. Jeder davon muss jeden Alarm bekommen.</translation>
    </message>
    <message>
        <source>Fixed addresses, written in this file.</source>
        <translation>Feste Adressen, die in dieser Datei stehen.</translation>
    </message>
    <message>
        <source>The part of the path before /api/v2/alerts.</source>
        <translation>Der Teil des Pfads vor /api/v2/alerts.</translation>
    </message>
    <message>
        <source>How long a request may take. Default: 10s</source>
        <translation>Wie lange eine Anfrage dauern darf. Vorgabe: 10s</translation>
    </message>
    <message>
        <source>Default: v2</source>
        <translation>Vorgabe: v2</translation>
    </message>
    <message>
        <source>Filters and changes the Alertmanagers that were found.</source>
        <translation>Filtert und ändert die gefundenen Alertmanager.</translation>
    </message>
    <message>
        <source>The value of the label job. Each job needs its own name.</source>
        <translation>Der Wert des Labels job. Jeder Job braucht einen eigenen Namen.</translation>
    </message>
    <message>
        <source>How often these targets are scraped. Default: the value in global</source>
        <translation>Wie oft diese Targets gescrapt werden. Vorgabe: der Wert in global</translation>
    </message>
    <message>
        <source>How long these targets may take to answer. Default: the value in global</source>
        <translation>Wie lange diese Targets für die Antwort brauchen dürfen. Vorgabe: der Wert in global</translation>
    </message>
    <message>
        <source>Default: /metrics</source>
        <translation>Vorgabe: /metrics</translation>
    </message>
    <message>
        <source>URL parameters of the request.</source>
        <translation>URL-Parameter der Anfrage.</translation>
    </message>
    <message>
        <source>If true, the target&apos;s own labels win over those of the server.</source>
        <translation>Mit true gelten die Labels des Targets vor denen des Servers.</translation>
    </message>
    <message>
        <source>If true, Prometheus uses the target&apos;s own timestamps.</source>
        <translation>Mit true übernimmt Prometheus die Zeitstempel des Targets.</translation>
    </message>
    <message>
        <source>Filters targets and changes their labels before they are scraped.</source>
        <translation>Filtert Targets und ändert ihre Labels, bevor sie gescrapt werden.</translation>
    </message>
    <message>
        <source>Filters and changes series before they are stored.</source>
        <translation>Filtert und ändert Zeitreihen, bevor sie gespeichert werden.</translation>
    </message>
    <message>
        <source>A scrape with more samples fails. 0 means no limit.</source>
        <translation>Ein Scrape mit mehr Messwerten schlägt fehl. 0 heißt: keine Grenze.</translation>
    </message>
    <message>
        <source>HOST:PORT, one per line.</source>
        <translation>HOST:PORT, eine Adresse je Zeile.</translation>
    </message>
    <message>
        <source>Labels added to all these targets.</source>
        <translation>Labels, die alle diese Targets bekommen.</translation>
    </message>
    <message>
        <source>The labels whose values are joined and compared with the regex.</source>
        <translation>Die Labels, deren Werte verbunden und mit regex verglichen werden.</translation>
    </message>
    <message>
        <source>The text between the joined values. Default: ;</source>
        <translation>Der Text zwischen den verbundenen Werten. Vorgabe: ;</translation>
    </message>
    <message>
        <source>Must match the joined values completely. Default: (.*)</source>
        <translation>Muss auf die verbundenen Werte ganz passen. Vorgabe: (.*)</translation>
    </message>
    <message>
        <source>The label to write.</source>
        <translation>Das Label, das geschrieben wird.</translation>
    </message>
    <message>
        <source>The value to write. Default: $1</source>
        <translation>Der Wert, der geschrieben wird. Vorgabe: $1</translation>
    </message>
    <message>
        <source>The divisor for the action hashmod.</source>
        <translation>Der Teiler für die Aktion hashmod.</translation>
    </message>
    <message>
        <source>Default: replace</source>
        <translation>Vorgabe: replace</translation>
    </message>
    <message>
        <source>Groups of rules. The rules of a group are evaluated in order.</source>
        <translation>Gruppen von Regeln. Die Regeln einer Gruppe werden der Reihe nach ausgewertet.</translation>
    </message>
    <message>
        <source>Must be unique in this file.</source>
        <translation>Muss in dieser Datei einmalig sein.</translation>
    </message>
    <message>
        <source>How often this group is evaluated. Default: evaluation_interval</source>
        <translation>Wie oft diese Gruppe ausgewertet wird. Vorgabe: evaluation_interval</translation>
    </message>
    <message>
        <source>A rule with more alerts or series fails. 0 means no limit.</source>
        <translation>Eine Regel mit mehr Alarmen oder Zeitreihen schlägt fehl. 0 heißt: keine Grenze.</translation>
    </message>
    <message>
        <source>The rules, evaluated in this order.</source>
        <translation>Die Regeln, in dieser Reihenfolge ausgewertet.</translation>
    </message>
    <message>
        <source>The name of the series that stores the result.</source>
        <translation>Der Name der Zeitreihe, die das Ergebnis speichert.</translation>
    </message>
    <message>
        <source>A PromQL expression. Each series in its result becomes an alert.</source>
        <translation>Ein PromQL-Ausdruck. Jede Zeitreihe im Ergebnis wird ein Alarm.</translation>
    </message>
    <message>
        <source>How long the condition must hold before the alert fires. Default: 0s</source>
        <translation>Wie lange die Bedingung gelten muss, bevor der Alarm firing wird. Vorgabe: 0s</translation>
    </message>
    <message>
        <source>How long the alert keeps firing after the condition has ended.</source>
        <translation>Wie lange der Alarm firing bleibt, nachdem die Bedingung nicht mehr gilt.</translation>
    </message>
    <message>
        <source>Labels added to those of the series.</source>
        <translation>Labels, die zu denen der Zeitreihe hinzukommen.</translation>
    </message>
    <message>
        <source>Texts for people. They do not identify the alert, as labels do.</source>
        <translation>Texte für Menschen. Anders als Labels identifizieren sie den Alarm nicht.</translation>
    </message>
    <message>
        <source>The default settings for all receivers.</source>
        <translation>Die Vorgaben für alle Empfänger.</translation>
    </message>
    <message>
        <source>The top route. It matches every alert.</source>
        <translation>Die oberste Route. Sie passt auf jeden Alarm.</translation>
    </message>
    <message>
        <source>The receivers that routes can send notifications to.</source>
        <translation>Die Empfänger, an die Routen Benachrichtigungen senden können.</translation>
    </message>
    <message>
        <source>Mutes some alerts while others are firing.</source>
        <translation>Schaltet manche Alarme stumm, solange andere firing sind.</translation>
    </message>
    <message>
        <source>Files with templates for notifications.</source>
        <translation>Dateien mit Vorlagen für Benachrichtigungen.</translation>
    </message>
    <message>
        <source>Time intervals that routes can refer to.</source>
        <translation>Zeiträume, auf die Routen verweisen können.</translation>
    </message>
    <message>
        <source>The old name of time_intervals.</source>
        <translation>Der alte Name von time_intervals.</translation>
    </message>
    <message>
        <source>Accepted since 0.30. It has no effect here.</source>
        <translation>Erlaubt seit 0.30. Hier ohne Wirkung.</translation>
    </message>
    <message>
        <source>Accepted since 0.33. It has no effect here.</source>
        <translation>Erlaubt seit 0.33. Hier ohne Wirkung.</translation>
    </message>
    <message>
        <source>Alerts with the same values for these labels share one notification.</source>
        <translation>Alarme mit denselben Werten für diese Labels teilen sich eine Benachrichtigung.</translation>
    </message>
    <message>
        <source>How long a new group waits for more alerts. Default: the parent&apos;s value, or 30s</source>
        <translation>Wie lange eine neue Gruppe auf weitere Alarme wartet. Vorgabe: der Wert der übergeordneten Route, sonst 30s</translation>
    </message>
    <message>
        <source>How long a group waits before it notifies of a change. Default: the parent&apos;s value, or 5m</source>
        <translation>Wie lange eine Gruppe wartet, bevor sie eine Änderung meldet. Vorgabe: der Wert der übergeordneten Route, sonst 5m</translation>
    </message>
    <message>
        <source>When an unchanged notification is sent again. Default: the parent&apos;s value, or 4h</source>
        <translation>Wann eine unveränderte Benachrichtigung noch einmal kommt. Vorgabe: der Wert der übergeordneten Route, sonst 4h</translation>
    </message>
    <message>
        <source>Which alerts this route matches, such as severity=&quot;page&quot;.</source>
        <translation>Auf welche Alarme diese Route passt, etwa severity=&quot;page&quot;.</translation>
    </message>
    <message>
        <source>If true, the next routes are tried, too.</source>
        <translation>Mit true werden auch die nächsten Routen geprüft.</translation>
    </message>
    <message>
        <source>Child routes. The first one that matches takes the alert.</source>
        <translation>Untergeordnete Routen. Die erste, die passt, nimmt den Alarm.</translation>
    </message>
    <message>
        <source>Time intervals in which no notifications are sent.</source>
        <translation>Zeiträume, in denen nichts gesendet wird.</translation>
    </message>
    <message>
        <source>Notifications are sent only in these time intervals.</source>
        <translation>Nur in diesen Zeiträumen wird benachrichtigt.</translation>
    </message>
    <message>
        <source>Old form of matchers: labels and their values.</source>
        <translation>Alte Form der Matcher: Labels und ihre Werte.</translation>
    </message>
    <message>
        <source>Old form of matchers: labels and regular expressions.</source>
        <translation>Alte Form der Matcher: Labels und reguläre Ausdrücke.</translation>
    </message>
    <message>
        <source>A name for people. Since 0.30.</source>
        <translation>Ein Name für Menschen. Seit 0.30.</translation>
    </message>
    <message>
        <source>The alerts that mute others.</source>
        <translation>Die Alarme, die andere stumm schalten.</translation>
    </message>
    <message>
        <source>The alerts that are muted.</source>
        <translation>Die Alarme, die stumm geschaltet werden.</translation>
    </message>
    <message>
        <source>Labels that must have the same value in both alerts.</source>
        <translation>Labels, die in beiden Alarmen denselben Wert haben müssen.</translation>
    </message>
    <message>
        <source>The name that routes refer to.</source>
        <translation>Der Name, auf den Routen verweisen.</translation>
    </message>
    <message>
        <source>Labels to find it by in the API. Since 0.33.</source>
        <translation>Labels, über die ihn die API findet. Seit 0.33.</translation>
    </message>
    <message>
        <source>The times of this interval. One entry has to match.</source>
        <translation>Die Zeiten dieses Zeitraums. Ein Eintrag muss passen.</translation>
    </message>
    <message>
        <source>1:7, or -1 for the last day.</source>
        <translation>1:7, oder -1 für den letzten Tag.</translation>
    </message>
    <message>
        <source>A time zone such as Europe/Berlin. Default: UTC</source>
        <translation>Eine Zeitzone wie Europe/Berlin. Vorgabe: UTC</translation>
    </message>
    <message>
        <source>Sends notifications by %1.</source>
        <translation>Sendet Benachrichtigungen per %1.</translation>
    </message>
    <message>
        <source>The receiver of the notifications. Default: the parent&apos;s receiver</source>
        <translation>Der Empfänger der Benachrichtigungen. Vorgabe: der Empfänger der übergeordneten Route</translation>
    </message>
</context>
<context>
    <name>LanguageMenu</name>
    <message>
        <source>&amp;Language</source>
        <translation>&amp;Sprache</translation>
    </message>
    <message>
        <source>Restart HA Lab to see the new language.</source>
        <translation>Starte HA Lab neu, um die neue Sprache zu sehen.</translation>
    </message>
    <message>
        <source>&amp;System language</source>
        <translation>&amp;Systemsprache</translation>
    </message>
    <message>
        <source>The translations were made by a language model</source>
        <translation>Die Übersetzungen stammen von einem Sprachmodell</translation>
    </message>
</context>
<context>
    <name>LayerText</name>
    <message>
        <source>scrapes</source>
        <translation>Scrapes</translation>
    </message>
    <message>
        <source>gossip</source>
        <translation>Gossip</translation>
    </message>
    <message>
        <source>alerts</source>
        <translation>Alarme</translation>
    </message>
    <message>
        <source>notifications</source>
        <translation>Benachrichtigungen</translation>
    </message>
    <message>
        <source>Show %1</source>
        <translation>%1 zeigen</translation>
    </message>
</context>
<context>
    <name>LintList</name>
    <message>
        <source>%1, flags</source>
        <translation>%1, Flags</translation>
    </message>
    <message>
        <source>%1, %2, line %3</source>
        <translation>%1, %2, Zeile %3</translation>
    </message>
    <message>
        <source>%1, %2</source>
        <translation>%1, %2</translation>
    </message>
</context>
<context>
    <name>Linted</name>
    <message>
        <source>%1 cannot load this file. Correct the error first.</source>
        <translation>%1 kann diese Datei nicht laden. Behebe zuerst den Fehler.</translation>
    </message>
    <message>
        <source>%1 cannot start with these flags. Correct them first.</source>
        <translation>%1 kann mit diesen Flags nicht starten. Korrigiere sie zuerst.</translation>
    </message>
</context>
<context>
    <name>MessageAnimator</name>
    <message>
        <source>silence</source>
        <translation>Silence</translation>
    </message>
    <message>
        <source>log entry</source>
        <translation>Protokolleintrag</translation>
    </message>
    <message>
        <source>notification</source>
        <translation>Benachrichtigung</translation>
    </message>
    <message>
        <source>resolved</source>
        <translation>beendet</translation>
    </message>
</context>
<context>
    <name>MissingLetters</name>
    <message>
        <source>HA Lab has no font for some of these characters, so you see boxes. It keeps your name as you typed it.</source>
        <translation>HA Lab hat für einige dieser Zeichen keine Schrift, deshalb siehst du Kästchen. Dein Name bleibt so, wie du ihn eingegeben hast.</translation>
    </message>
</context>
<context>
    <name>NodeComparison</name>
    <message>
        <source>missing</source>
        <translation>fehlt</translation>
    </message>
    <message>
        <source>no answer</source>
        <translation>keine Antwort</translation>
    </message>
    <message>
        <source>%1 differs: %2 on %3, %4 on %5</source>
        <translation>%1 weicht ab: %2 auf %3, %4 auf %5</translation>
    </message>
    <message>
        <source>%1: %2 on %3, %4 on %5</source>
        <translation>%1: %2 auf %3, %4 auf %5</translation>
    </message>
</context>
<context>
    <name>NowAndNext</name>
    <message>
        <source>Break</source>
        <translation>Pause</translation>
    </message>
    <message>
        <source>until %1</source>
        <translation>bis %1</translation>
    </message>
    <message>
        <source>%1, %2 min over time</source>
        <translation>%1, %2 min überzogen</translation>
    </message>
    <message>
        <source>%1, %2</source>
        <translation>%1, %2</translation>
    </message>
    <message>
        <source>Next: %1, %2</source>
        <translation>Danach: %1, %2</translation>
    </message>
    <message>
        <source>starts at %1</source>
        <translation>beginnt um %1</translation>
    </message>
</context>
<context>
    <name>OwnClusters</name>
    <message>
        <source>Not saved: %1</source>
        <translation>Nicht gespeichert: %1</translation>
    </message>
    <message>
        <source>Replace</source>
        <translation>Ersetzen</translation>
    </message>
    <message>
        <source>Choose an empty folder for this cluster</source>
        <translation>Wähle einen leeren Ordner für diesen Cluster</translation>
    </message>
    <message>
        <source>%1 already contains other files. Choose an empty folder.</source>
        <translation>%1 enthält schon andere Dateien. Wähle einen leeren Ordner.</translation>
    </message>
    <message>
        <source>Replace the lab in this folder?</source>
        <translation>Das Lab in diesem Ordner ersetzen?</translation>
    </message>
    <message>
        <source>%1 already contains a lab. Saving replaces its lab.yaml and its configuration files.</source>
        <translation>%1 enthält schon ein Lab. Beim Speichern werden dessen lab.yaml und Konfigurationsdateien ersetzt.</translation>
    </message>
    <message>
        <source>The cluster is in your downloads, as one .zip, and in the list of recent clusters.</source>
        <translation>Der Cluster ist in deinen Downloads, als eine .zip-Datei, und in der Liste der letzten Cluster.</translation>
    </message>
    <message>
        <source>The cluster is saved in the folder “%1”. Open it again from the list of recent clusters, or with: halab %2</source>
        <translation>Der Cluster ist im Ordner „%1“ gespeichert. Du öffnest ihn wieder aus der Liste der letzten Cluster oder mit: halab %2</translation>
    </message>
</context>
<context>
    <name>OwnFiles</name>
    <message>
        <source>%1 and %2 more</source>
        <translation>%1 und %2 weitere</translation>
    </message>
    <message>
        <source>Open the lab %1</source>
        <translation>Das Lab %1 öffnen</translation>
    </message>
    <message>
        <source>Open the folder %1</source>
        <translation>Den Ordner %1 öffnen</translation>
    </message>
    <message>
        <source>Open %1 and %2 more</source>
        <translation>%1 und %2 weitere öffnen</translation>
    </message>
    <message>
        <source>%1 Prometheus</source>
        <translation>%1 Prometheus</translation>
    </message>
    <message>
        <source>1 Alertmanager</source>
        <translation>1 Alertmanager</translation>
    </message>
    <message>
        <source>%1 Alertmanagers</source>
        <translation>%1 Alertmanager</translation>
    </message>
    <message>
        <source>Open %1 and the files that it refers to</source>
        <translation>%1 und die Dateien öffnen, auf die es verweist</translation>
    </message>
    <message>
        <source>Open the files in %1</source>
        <translation>Die Dateien in %1 öffnen</translation>
    </message>
</context>
<context>
    <name>PackedCourse</name>
    <message>
        <source>This course is damaged, and no points are reported. Ask its author to pack it again.</source>
        <translation>Dieser Kurs ist beschädigt, und es werden keine Punkte gemeldet. Bitte die Person, die ihn erstellt hat, ihn neu zu packen.</translation>
    </message>
    <message>
        <source>HA Lab cannot read the progress that the learning platform has kept. The exercises start again. Your score and status on the platform stay.</source>
        <translation>HA Lab kann den Fortschritt nicht lesen, den die Lernplattform gespeichert hat. Die Übungen beginnen von vorn. Deine Punkte und dein Status auf der Plattform bleiben.</translation>
    </message>
</context>
<context>
    <name>PageFolder</name>
    <message>
        <source>%1 has no index.html.</source>
        <translation>%1 enthält keine index.html.</translation>
    </message>
    <message>
        <source>The web app in %1 is not HA Lab.</source>
        <translation>Die Web-App in %1 ist nicht HA Lab.</translation>
    </message>
    <message>
        <source>The web app in %1 is incomplete: %2 is missing or damaged.</source>
        <translation>Die Web-App in %1 ist unvollständig: %2 fehlt oder ist beschädigt.</translation>
    </message>
    <message>
        <source>This installation has no web app. In the source folder, the command web/build.sh builds it. Or unpack halab-VERSION-web.tar.gz, from Releases on the site where you got HA Lab.</source>
        <translation>Diese Installation hat keine Web-App. Im Quellordner baut der Befehl web/build.sh sie. Oder entpacke halab-VERSION-web.tar.gz, zu finden unter Releases auf der Website, von der du HA Lab hast.</translation>
    </message>
</context>
<context>
    <name>PairSummaryView</name>
    <message>
        <source>Not certain</source>
        <translation>Nicht sicher</translation>
    </message>
    <message>
        <source>Still single</source>
        <translation>Weiterhin einzeln</translation>
    </message>
    <message>
        <source>Warnings</source>
        <translation>Warnungen</translation>
    </message>
    <message>
        <source>Then</source>
        <translation>Danach</translation>
    </message>
    <message>
        <source>Tried in a simulation</source>
        <translation>In einer Simulation erprobt</translation>
    </message>
    <message>
        <source>If this fails</source>
        <translation>Wenn dies ausfällt</translation>
    </message>
    <message>
        <source>Today</source>
        <translation>Heute</translation>
    </message>
    <message>
        <source>As a pair</source>
        <translation>Als Paar</translation>
    </message>
    <message>
        <source>Commands</source>
        <translation>Befehle</translation>
    </message>
</context>
<context>
    <name>PasteText</name>
    <message>
        <source>Open a link</source>
        <translation>Link öffnen</translation>
    </message>
    <message>
        <source>Paste a link of HA Lab. Line breaks in it do no harm.</source>
        <translation>Füge einen Link von HA Lab ein. Zeilenumbrüche darin schaden nicht.</translation>
    </message>
    <message>
        <source>Link</source>
        <translation>Link</translation>
    </message>
    <message>
        <source>Choose a &amp;file…</source>
        <translation>&amp;Datei wählen…</translation>
    </message>
    <message>
        <source>&amp;Open</source>
        <translation>Ö&amp;ffnen</translation>
    </message>
    <message>
        <source>Links (*.halablink);;All files (*)</source>
        <translation>Links (*.halablink);;Alle Dateien (*)</translation>
    </message>
</context>
<context>
    <name>PdfPages</name>
    <message>
        <source>%1 of %2</source>
        <translation>%1 von %2</translation>
    </message>
</context>
<context>
    <name>PlainSentence</name>
    <message>
        <source>A list is expected here. Start each item with a dash and a space.</source>
        <translation>Hier wird eine Liste erwartet. Beginne jeden Eintrag mit Strich und Leerzeichen.</translation>
    </message>
    <message>
        <source>A list is expected here, not one value. Start each item with a dash and a space.</source>
        <translation>Hier wird eine Liste erwartet, kein einzelner Wert. Beginne jeden Eintrag mit Strich und Leerzeichen.</translation>
    </message>
    <message>
        <source>Keys are expected here, not a list. Remove the dash or the brackets.</source>
        <translation>Hier werden Schlüssel erwartet, keine Liste. Entferne den Strich oder die Klammern.</translation>
    </message>
    <message>
        <source>Keys are expected here. Write each as “key: value”, with a space after the colon.</source>
        <translation>Hier werden Schlüssel erwartet. Schreib jeden als „key: value“, mit Leerzeichen nach dem Doppelpunkt.</translation>
    </message>
    <message>
        <source>One value is expected here, not a list.</source>
        <translation>Hier wird ein einzelner Wert erwartet, keine Liste.</translation>
    </message>
    <message>
        <source>One value is expected here, not keys. If it contains “: ” or “{”, put it in quotes.</source>
        <translation>Hier wird ein einzelner Wert erwartet, keine Schlüssel. Enthält er „: “ oder „{“, setz ihn in Anführungszeichen.</translation>
    </message>
    <message>
        <source>A whole number is expected here.</source>
        <translation>Hier wird eine ganze Zahl erwartet.</translation>
    </message>
    <message>
        <source>A number is expected here.</source>
        <translation>Hier wird eine Zahl erwartet.</translation>
    </message>
    <message>
        <source>Write true or false here.</source>
        <translation>Schreib hier true oder false.</translation>
    </message>
    <message>
        <source>Write a duration as a whole number and a unit: 30s, 5m or 1h30m.</source>
        <translation>Schreib eine Dauer als ganze Zahl mit Einheit: 30s, 5m oder 1h30m.</translation>
    </message>
    <message>
        <source>There is no key %1 here. Check its spelling and its indentation.</source>
        <translation>Hier gibt es keinen Schlüssel %1. Prüf Schreibweise und Einrückung.</translation>
    </message>
    <message>
        <source>The key %1 is written twice at the same level. Keep only one.</source>
        <translation>Der Schlüssel %1 steht zweimal auf derselben Ebene. Behalte nur einen.</translation>
    </message>
    <message>
        <source>Indent with spaces, not with tabs.</source>
        <translation>Rück mit Leerzeichen ein, nicht mit Tabulatoren.</translation>
    </message>
    <message>
        <source>Indent with spaces, not with tabs. Put a value that starts with @ or % in quotes.</source>
        <translation>Rück mit Leerzeichen ein, nicht mit Tabulatoren. Setz einen Wert, der mit @ oder % beginnt, in Anführungszeichen.</translation>
    </message>
    <message>
        <source>A closing %1 or a comma is missing, here or nearby.</source>
        <translation>Hier oder in der Nähe fehlt ein schließendes %1 oder ein Komma.</translation>
    </message>
    <message>
        <source>A quotation mark is opened, but never closed.</source>
        <translation>Ein Anführungszeichen wird geöffnet, aber nie geschlossen.</translation>
    </message>
    <message>
        <source>A line here or nearby does not fit the lines above it. Check indentation and dashes.</source>
        <translation>Eine Zeile hier oder in der Nähe passt nicht zu den Zeilen darüber. Prüf Einrückung und Striche.</translation>
    </message>
    <message>
        <source>No key can start here. Check the indentation, and the colon in the line above.</source>
        <translation>Hier kann kein Schlüssel beginnen. Prüf die Einrückung und den Doppelpunkt in der Zeile darüber.</translation>
    </message>
    <message>
        <source>No list can start here. Put the dash on a new line.</source>
        <translation>Hier kann keine Liste beginnen. Setz den Strich in eine neue Zeile.</translation>
    </message>
    <message>
        <source>--%1 is in the list twice. Keep only one row.</source>
        <translation>--%1 steht zweimal in der Liste. Behalte nur eine Zeile.</translation>
    </message>
    <message>
        <source>%1 needs a value.</source>
        <translation>%1 braucht einen Wert.</translation>
    </message>
    <message>
        <source>Here or above, a key lacks its colon, or a colon or dash lacks the space after it.</source>
        <translation>Hier oder weiter oben fehlt ein Doppelpunkt nach einem Schlüssel oder ein Leerzeichen nach Doppelpunkt oder Strich.</translation>
    </message>
</context>
<context>
    <name>PodHistory</name>
    <message>
        <source>down</source>
        <translation>aus</translation>
    </message>
    <message>
        <source>starting</source>
        <translation>startet</translation>
    </message>
    <message>
        <source>hangs</source>
        <translation>hängt</translation>
    </message>
    <message>
        <source>ready</source>
        <translation>bereit</translation>
    </message>
    <message>
        <source>not ready</source>
        <translation>nicht bereit</translation>
    </message>
    <message>
        <source>%1 s</source>
        <translation>%1 s</translation>
    </message>
    <message>
        <source>outage: %1</source>
        <translation>Ausfall: %1</translation>
    </message>
    <message>
        <source>failed probe</source>
        <translation>gescheiterte Probe</translation>
    </message>
    <message>
        <source>outage</source>
        <translation>Ausfall</translation>
    </message>
    <message>
        <source>eviction refused</source>
        <translation>Räumung verweigert</translation>
    </message>
    <message>
        <source>refused</source>
        <comment>an eviction</comment>
        <translation>verweigert</translation>
    </message>
</context>
<context>
    <name>ProjectorContent</name>
    <message>
        <source>… %1 identical lines</source>
        <translation>… %1 gleiche Zeilen</translation>
    </message>
    <message>
        <source>no position in the cluster yet</source>
        <translation>noch keine Position im Cluster</translation>
    </message>
    <message>
        <source>position %1 in the cluster</source>
        <translation>Position %1 im Cluster</translation>
    </message>
    <message>
        <source>1 alert firing</source>
        <translation>1 Alarm firing</translation>
    </message>
    <message>
        <source>%1 alerts firing</source>
        <translation>%1 Alarme firing</translation>
    </message>
    <message>
        <source>1 active silence</source>
        <translation>1 aktive Silence</translation>
    </message>
    <message>
        <source>%1 active silences</source>
        <translation>%1 aktive Silences</translation>
    </message>
    <message>
        <source>sent 1 notification</source>
        <translation>hat 1 Benachrichtigung gesendet</translation>
    </message>
    <message>
        <source>sent %1 notifications</source>
        <translation>hat %1 Benachrichtigungen gesendet</translation>
    </message>
    <message>
        <source>1 alert pending</source>
        <translation>1 Alarm pending</translation>
    </message>
    <message>
        <source>%1 alerts pending</source>
        <translation>%1 Alarme pending</translation>
    </message>
    <message>
        <source>received 1 notification</source>
        <translation>hat 1 Benachrichtigung bekommen</translation>
    </message>
    <message>
        <source>received %1 notifications</source>
        <translation>hat %1 Benachrichtigungen bekommen</translation>
    </message>
    <message>
        <source>The picture</source>
        <translation>Das Bild</translation>
    </message>
    <message>
        <source>The story of this step</source>
        <translation>Der Verlauf dieses Schritts</translation>
    </message>
    <message>
        <source>%1 and %2</source>
        <translation>%1 und %2</translation>
    </message>
    <message>
        <source>Configuration: %1</source>
        <translation>Konfiguration: %1</translation>
    </message>
    <message>
        <source>sees %1 of %2 members</source>
        <translation>sieht %1 von %2 Mitgliedern</translation>
    </message>
</context>
<context>
    <name>QObject</name>
    <message>
        <source>beginner</source>
        <translation>Einsteiger</translation>
    </message>
    <message>
        <source>operator</source>
        <translation>Betrieb</translation>
    </message>
    <message>
        <source>expert</source>
        <translation>Profi</translation>
    </message>
    <message>
        <source>More exercises</source>
        <translation>Weitere Übungen</translation>
    </message>
    <message>
        <source>All exercises</source>
        <translation>Alle Übungen</translation>
    </message>
    <message>
        <source>HA Lab</source>
        <translation>HA Lab</translation>
    </message>
    <message>
        <source>Not now</source>
        <translation>Nicht jetzt</translation>
    </message>
    <message>
        <source>C%1</source>
        <comment>short for challenge 1</comment>
        <translation>C%1</translation>
    </message>
</context>
<context>
    <name>ReadOnly</name>
    <message>
        <source>HA Lab only reads from running servers</source>
        <translation>HA Lab liest nur von laufenden Servern</translation>
    </message>
</context>
<context>
    <name>RecentClusters</name>
    <message>
        <source>a saved cluster</source>
        <translation>ein gespeicherter Cluster</translation>
    </message>
    <message>
        <source>today, %1</source>
        <translation>heute, %1</translation>
    </message>
    <message>
        <source>yesterday</source>
        <translation>gestern</translation>
    </message>
</context>
<context>
    <name>RecordingFiles</name>
    <message>
        <source>Save the recording</source>
        <translation>Aufzeichnung speichern</translation>
    </message>
    <message>
        <source>Recordings (*.halab)</source>
        <translation>Aufzeichnungen (*.halab)</translation>
    </message>
    <message>
        <source>PDF (*.pdf)</source>
        <translation>PDF (*.pdf)</translation>
    </message>
    <message>
        <source>Web page, one file (*.html)</source>
        <translation>Webseite, eine Datei (*.html)</translation>
    </message>
    <message>
        <source>Save the report</source>
        <translation>Bericht speichern</translation>
    </message>
    <message>
        <source>Could not save the file: %1</source>
        <translation>Die Datei konnte nicht gespeichert werden: %1</translation>
    </message>
    <message>
        <source>The recording is saved. To watch it on any machine, choose File, Open a recording, or run halab %1.</source>
        <translation>Die Aufzeichnung ist gespeichert. Zum Ansehen auf jedem Rechner: Datei, Aufzeichnung öffnen, oder halab %1.</translation>
    </message>
    <message>
        <source>The report is saved in %1.</source>
        <translation>Der Bericht ist gespeichert in %1.</translation>
    </message>
    <message>
        <source>Could not create the report: %1</source>
        <translation>Der Bericht konnte nicht erstellt werden: %1</translation>
    </message>
    <message>
        <source>the program that creates it stopped unexpectedly</source>
        <translation>das Programm, das ihn erstellt, wurde unerwartet beendet</translation>
    </message>
    <message>
        <source>%1 is in your downloads.</source>
        <translation>%1 ist in deinen Downloads.</translation>
    </message>
    <message>
        <source>These characters would be boxes or gaps in the PDF</source>
        <translation>Diese Zeichen wären im PDF Kästchen oder Lücken</translation>
    </message>
    <message>
        <source>%1

HA Lab has no font that can print them. A report as a web page keeps them.</source>
        <translation>%1

HA Lab hat keine Schrift, die sie drucken kann. Ein Bericht als Webseite behält sie.</translation>
    </message>
    <message>
        <source>Save anyway</source>
        <translation>Trotzdem speichern</translation>
    </message>
</context>
<context>
    <name>RemoteWriteHistory</name>
    <message>
        <source>keeps only %1</source>
        <translation>behält nur %1</translation>
    </message>
    <message>
        <source>%1 drops its samples</source>
        <translation>%1 verwirft die Werte</translation>
    </message>
    <message>
        <source>%1 refuses its samples</source>
        <translation>%1 lehnt die Werte ab</translation>
    </message>
    <message>
        <source>samples wait for %1</source>
        <translation>Werte warten auf %1</translation>
    </message>
    <message>
        <source>%1 accepts its samples</source>
        <translation>%1 nimmt die Werte</translation>
    </message>
</context>
<context>
    <name>ResultText</name>
    <message>
        <source>−%1  %2 (%3)</source>
        <translation>−%1  %2 (%3)</translation>
    </message>
    <message>
        <source>−%1  %2: %3</source>
        <translation>−%1  %2: %3</translation>
    </message>
    <message>
        <source>solved by the lab</source>
        <translation>vom Lab gelöst</translation>
    </message>
    <message>
        <source>skipped</source>
        <translation>übersprungen</translation>
    </message>
    <message>
        <source>not passed</source>
        <translation>nicht bestanden</translation>
    </message>
    <message>
        <source>not on the first try</source>
        <translation>nicht beim ersten Versuch</translation>
    </message>
    <message>
        <source>right on the second try</source>
        <translation>beim zweiten Versuch richtig</translation>
    </message>
    <message>
        <source>right after %1 wrong answers</source>
        <translation>richtig nach %1 falschen Antworten</translation>
    </message>
    <message>
        <source>Passed: %1 of %2 points</source>
        <translation>Bestanden: %1 von %2 Punkten</translation>
    </message>
    <message>
        <source>Finished: %1 of %2 points</source>
        <translation>Beendet: %1 von %2 Punkten</translation>
    </message>
    <message>
        <source>You need %1 points to pass</source>
        <translation>Zum Bestehen brauchst du %1 Punkte</translation>
    </message>
    <message>
        <source>−%1  hints</source>
        <translation>−%1  Tipps</translation>
    </message>
</context>
<context>
    <name>RunDivergence</name>
    <message>
        <source>“%1” and “%2” are the same so far.</source>
        <translation>„%1“ und „%2“ sind bisher gleich.</translation>
    </message>
    <message>
        <source>“%1” and “%2” are the same until %3.</source>
        <translation>„%1“ und „%2“ sind bis %3 gleich.</translation>
    </message>
    <message>
        <source>After that, the same events happen at different times.</source>
        <translation>Danach passieren dieselben Ereignisse zu anderen Zeiten.</translation>
    </message>
    <message>
        <source>Then this happens only in “%1”: %2.</source>
        <translation>Danach passiert nur in „%1“: %2.</translation>
    </message>
</context>
<context>
    <name>RunReportHtmlWriter</name>
    <message>
        <source>Summary</source>
        <translation>Zusammenfassung</translation>
    </message>
    <message>
        <source>Right predictions: %1 of %2</source>
        <translation>Richtige Vorhersagen: %1 von %2</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 von %2</translation>
    </message>
    <message>
        <source>%1 timing</source>
        <translation>Zeiten: %1</translation>
    </message>
    <message>
        <source>real sockets</source>
        <translation>echte Sockets</translation>
    </message>
    <message>
        <source>real programs</source>
        <translation>echte Programme</translation>
    </message>
    <message>
        <source>simulated</source>
        <translation>simuliert</translation>
    </message>
    <message>
        <source>seed %1</source>
        <translation>Seed %1</translation>
    </message>
    <message>
        <source>%1 of %2 points</source>
        <translation>%1 von %2 Punkten</translation>
    </message>
    <message>
        <source>Not finished. So far: %1</source>
        <translation>Nicht beendet. Bis hierher: %1</translation>
    </message>
    <message>
        <source>Passed with %1</source>
        <translation>Bestanden mit %1</translation>
    </message>
    <message>
        <source>Finished with %1</source>
        <translation>Beendet mit %1</translation>
    </message>
    <message>
        <source>This run was saved by another version of HA Lab, which gave it a different result.</source>
        <translation>Dieser Lauf wurde mit einer anderen Version von HA Lab gespeichert, die ihn anders bewertet hat.</translation>
    </message>
    <message>
        <source>not started yet</source>
        <translation>noch nicht begonnen</translation>
    </message>
    <message>
        <source>Hints</source>
        <translation>Tipps</translation>
    </message>
    <message>
        <source>What happened</source>
        <translation>Was passiert ist</translation>
    </message>
    <message>
        <source>Questions and answers</source>
        <translation>Fragen und Antworten</translation>
    </message>
    <message>
        <source>Question</source>
        <translation>Frage</translation>
    </message>
    <message>
        <source>Answer given</source>
        <translation>Gegebene Antwort</translation>
    </message>
    <message>
        <source>Result</source>
        <translation>Ergebnis</translation>
    </message>
    <message>
        <source> s</source>
        <translation> s</translation>
    </message>
    <message>
        <source>none</source>
        <translation>keiner</translation>
    </message>
    <message>
        <source>Actions and events</source>
        <translation>Aktionen und Ereignisse</translation>
    </message>
    <message>
        <source>and %1 more</source>
        <translation>und %1 weitere</translation>
    </message>
    <message>
        <source>Wrong attempts</source>
        <translation>Fehlversuche</translation>
    </message>
    <message>
        <source>Points</source>
        <translation>Punkte</translation>
    </message>
    <message>
        <source>The lab did this step.</source>
        <translation>Das Lab hat diesen Schritt ausgeführt.</translation>
    </message>
    <message>
        <source>This step was skipped.</source>
        <translation>Dieser Schritt wurde übersprungen.</translation>
    </message>
    <message>
        <source>Wrong answers before: %1</source>
        <translation>Falsche Antworten davor: %1</translation>
    </message>
</context>
<context>
    <name>SampleHistory</name>
    <message>
        <source>%1 s</source>
        <translation>%1 s</translation>
    </message>
    <message>
        <source>no samples for %1</source>
        <translation>%1 lang keine Messwerte</translation>
    </message>
    <message>
        <source>samples of %1</source>
        <translation>Messwerte von %1</translation>
    </message>
    <message>
        <source>sample</source>
        <translation>Messwert</translation>
    </message>
    <message>
        <source>merged series</source>
        <translation>vereinte Zeitreihe</translation>
    </message>
    <message>
        <source>in the store</source>
        <translation>im Speicher</translation>
    </message>
    <message>
        <source>waits to be sent</source>
        <translation>wartet auf den Versand</translation>
    </message>
    <message>
        <source>dropped or never sent</source>
        <translation>verworfen oder nie gesendet</translation>
    </message>
    <message>
        <source>failed scrape</source>
        <translation>gescheiterter Scrape</translation>
    </message>
</context>
<context>
    <name>SceneCardText</name>
    <message>
        <source>starting</source>
        <translation>startet</translation>
    </message>
    <message>
        <source>stopping</source>
        <translation>stoppt</translation>
    </message>
    <message>
        <source>stopped</source>
        <translation>gestoppt</translation>
    </message>
    <message>
        <source>crashed</source>
        <translation>abgestürzt</translation>
    </message>
    <message>
        <source>frozen</source>
        <translation>eingefroren</translation>
    </message>
    <message>
        <source>did not start</source>
        <translation>nicht gestartet</translation>
    </message>
    <message>
        <source>silence ended</source>
        <translation>Silence beendet</translation>
    </message>
    <message>
        <source>has the silence</source>
        <translation>hat die Silence</translation>
    </message>
    <message>
        <source>not ready</source>
        <translation>nicht bereit</translation>
    </message>
    <message>
        <source>position %1</source>
        <translation>Position %1</translation>
    </message>
    <message>
        <source>running</source>
        <translation>läuft</translation>
    </message>
    <message>
        <source>has found a peer</source>
        <translation>hat einen Peer gefunden</translation>
    </message>
    <message>
        <source>has lost a peer</source>
        <translation>hat einen Peer verloren</translation>
    </message>
    <message>
        <source>sees %1 of %2 members</source>
        <translation>sieht %1 von %2 Mitgliedern</translation>
    </message>
    <message>
        <source>no silence</source>
        <translation>keine Silence</translation>
    </message>
    <message>
        <source>has no alert</source>
        <translation>hat keinen Alarm</translation>
    </message>
    <message>
        <source>does not have this alert</source>
        <translation>hat diesen Alarm nicht</translation>
    </message>
</context>
<context>
    <name>ScrapeCost</name>
    <message>
        <source>%1 B/s</source>
        <translation>%1 B/s</translation>
    </message>
    <message>
        <source>%1 kB/s</source>
        <translation>%1 kB/s</translation>
    </message>
    <message>
        <source>%1 MB/s</source>
        <translation>%1 MB/s</translation>
    </message>
    <message>
        <source>none</source>
        <translation>keiner</translation>
    </message>
    <message>
        <source>two</source>
        <translation>zwei</translation>
    </message>
    <message>
        <source>all %1</source>
        <translation>alle %1</translation>
    </message>
    <message>
        <source>one server</source>
        <translation>ein Server</translation>
    </message>
    <message>
        <source>%1: one server %2, %3 %4</source>
        <translation>%1: ein Server %2, %3 %4</translation>
    </message>
    <message>
        <source>read from targets</source>
        <translation>von Targets gelesen</translation>
    </message>
    <message>
        <source>different series</source>
        <translation>verschiedene Zeitreihen</translation>
    </message>
    <message>
        <source>gap in the graph</source>
        <translation>Lücke im Diagramm</translation>
    </message>
    <message>
        <source>Twice the work</source>
        <translation>Doppelte Arbeit</translation>
    </message>
    <message>
        <source>%1 times the work</source>
        <translation>%1-fache Arbeit</translation>
    </message>
    <message>
        <source>two (estimate)</source>
        <translation>zwei (geschätzt)</translation>
    </message>
    <message>
        <source>samples per second</source>
        <translation>Messwerte pro Sekunde</translation>
    </message>
    <message>
        <source>seconds since the lab started</source>
        <translation>Sekunden seit dem Start des Labs</translation>
    </message>
    <message>
        <source>%1, samples per second</source>
        <translation>%1, Messwerte pro Sekunde</translation>
    </message>
    <message>
        <source>A second server would scrape the same series again. In return, graphs would continue while one server is down.</source>
        <translation>Ein zweiter Server würde dieselben Zeitreihen noch einmal scrapen. Dafür liefen Diagramme weiter, während ein Server ausfällt.</translation>
    </message>
    <message>
        <source>no additional series</source>
        <translation>keine zusätzlichen Zeitreihen</translation>
    </message>
    <message>
        <source>%1 additional series</source>
        <translation>%1 zusätzliche Zeitreihen</translation>
    </message>
    <message>
        <source>While all servers were down, no samples were stored.</source>
        <translation>Während alle Server ausgefallen waren, wurden keine Messwerte gespeichert.</translation>
    </message>
    <message>
        <source>In return, the graph has no gap.</source>
        <translation>Dafür hat das Diagramm keine Lücke.</translation>
    </message>
    <message>
        <source>In return, the graph continues while one server is down.</source>
        <translation>Dafür läuft das Diagramm weiter, während ein Server ausfällt.</translation>
    </message>
</context>
<context>
    <name>SeatView</name>
    <message>
        <source>stuck for %1 min</source>
        <translation>steckt seit %1 min fest</translation>
    </message>
    <message>
        <source>done</source>
        <translation>geschafft</translation>
    </message>
    <message>
        <source>paused by you</source>
        <translation>von dir angehalten</translation>
    </message>
    <message>
        <source>another exercise</source>
        <translation>eine andere Übung</translation>
    </message>
    <message>
        <source>seat %1</source>
        <translation>Platz %1</translation>
    </message>
    <message>
        <source>step %1 of %2</source>
        <translation>Schritt %1 von %2</translation>
    </message>
    <message>
        <source>%1 points</source>
        <translation>%1 Punkte</translation>
    </message>
    <message>
        <source>starting…</source>
        <translation>startet…</translation>
    </message>
    <message>
        <source>step %1</source>
        <translation>Schritt %1</translation>
    </message>
    <message>
        <source>Joined</source>
        <translation>Beigetreten</translation>
    </message>
    <message>
        <source>Answered “%1”: right</source>
        <translation>Hat „%1“ geantwortet: richtig</translation>
    </message>
    <message>
        <source>Predicted “%1”</source>
        <translation>Hat „%1“ vorhergesagt</translation>
    </message>
    <message>
        <source>Answered “%1”: wrong</source>
        <translation>Hat „%1“ geantwortet: falsch</translation>
    </message>
    <message>
        <source>Finished the exercise</source>
        <translation>Hat die Übung beendet</translation>
    </message>
    <message>
        <source>offline for %1 min</source>
        <translation>seit %1 min offline</translation>
    </message>
    <message>
        <source>offline</source>
        <translation>offline</translation>
    </message>
    <message>
        <source>Lost the connection</source>
        <translation>Hat die Verbindung verloren</translation>
    </message>
    <message>
        <source>Reconnected</source>
        <translation>Ist wieder verbunden</translation>
    </message>
    <message>
        <source>Started step %1: %2</source>
        <translation>Hat Schritt %1 begonnen: %2</translation>
    </message>
    <message>
        <source>Used a hint</source>
        <translation>Hat einen Tipp genutzt</translation>
    </message>
    <message>
        <source>done, offline</source>
        <translation>fertig, offline</translation>
    </message>
    <message>
        <source>has not opened it</source>
        <translation>hat sie nicht geöffnet</translation>
    </message>
    <message>
        <source>does not have this exercise</source>
        <translation>hat diese Übung nicht</translation>
    </message>
    <message>
        <source>could not load this exercise</source>
        <translation>konnte die Übung nicht laden</translation>
    </message>
    <message>
        <source>older HA Lab, cannot receive it</source>
        <translation>älteres HA Lab, empfängt sie nicht</translation>
    </message>
    <message>
        <source>has not agreed to open it</source>
        <translation>hat dem Öffnen nicht zugestimmt</translation>
    </message>
    <message>
        <source>is still loading it</source>
        <translation>lädt sie noch</translation>
    </message>
    <message>
        <source>no reason is known</source>
        <translation>Grund unbekannt</translation>
    </message>
    <message>
        <source>older HA Lab, may not have it</source>
        <translation>älteres HA Lab, hat sie vielleicht nicht</translation>
    </message>
    <message>
        <source>now: %1</source>
        <translation>jetzt: %1</translation>
    </message>
    <message>
        <source>You sent a hint: %1</source>
        <translation>Du hast einen Tipp geschickt: %1</translation>
    </message>
</context>
<context>
    <name>SentCards</name>
    <message>
        <source>group %1, at %2</source>
        <translation>Gruppe %1, um %2</translation>
    </message>
    <message>
        <source>, attempt %1</source>
        <translation>, Versuch %1</translation>
    </message>
    <message>
        <source>failed</source>
        <translation>gescheitert</translation>
    </message>
    <message>
        <source>%1 bytes</source>
        <translation>%1 Bytes</translation>
    </message>
    <message>
        <source>Copy</source>
        <translation>Kopieren</translation>
    </message>
    <message>
        <source>in progress</source>
        <translation>läuft gerade</translation>
    </message>
    <message>
        <source>accepted</source>
        <translation>angenommen</translation>
    </message>
    <message>
        <source>same content as the next attempt</source>
        <translation>gleicher Inhalt wie beim nächsten Versuch</translation>
    </message>
    <message>
        <source>Copy the notification for %1</source>
        <translation>Die Benachrichtigung für %1 kopieren</translation>
    </message>
</context>
<context>
    <name>SequenceItems</name>
    <message>
        <source>no answer</source>
        <translation>keine Antwort</translation>
    </message>
    <message>
        <source>log entry</source>
        <translation>Protokolleintrag</translation>
    </message>
    <message>
        <source>silence</source>
        <translation>Silence</translation>
    </message>
    <message>
        <source>%1 lost</source>
        <translation>%1 verloren</translation>
    </message>
    <message>
        <source>pending</source>
        <translation>pending</translation>
    </message>
    <message>
        <source>group waits</source>
        <translation>Gruppe wartet</translation>
    </message>
    <message>
        <source>waits</source>
        <translation>wartet</translation>
    </message>
    <message>
        <source>sent: no log entry found</source>
        <translation>gesendet: kein Eintrag im Protokoll gefunden</translation>
    </message>
    <message>
        <source>link %1</source>
        <comment>cut by you</comment>
        <translation>Verbindung %1</translation>
    </message>
    <message>
        <source>failed</source>
        <translation>gescheitert</translation>
    </message>
</context>
<context>
    <name>Shapes</name>
    <message>
        <source>The 0 is its position in the cluster. The Alertmanager at position 0 sends at once.</source>
        <translation>Die 0 ist seine Position im Cluster. Der Alertmanager an Position 0 sendet sofort.</translation>
    </message>
    <message>
        <source>The %1 is its position in the cluster. It waits %1 × --cluster.peer-timeout and then sends, unless a peer has already sent the notification.</source>
        <translation>Die %1 ist seine Position im Cluster. Er wartet %1 × --cluster.peer-timeout und sendet dann, außer wenn ein Peer die Benachrichtigung schon gesendet hat.</translation>
    </message>
</context>
<context>
    <name>SlidesText</name>
    <message>
        <source>Could not save the slides: %1</source>
        <translation>Die Folien konnten nicht gespeichert werden: %1</translation>
    </message>
    <message>
        <source>Saved %1 slides as %2.</source>
        <translation>%1 Folien als %2 gespeichert.</translation>
    </message>
    <message>
        <source>Save as slides</source>
        <translation>Als Folien speichern</translation>
    </message>
    <message>
        <source>PDF (*.pdf)</source>
        <translation>PDF (*.pdf)</translation>
    </message>
    <message>
        <source>The lab plays its demo for the slides…</source>
        <translation>Das Lab spielt seine Demo für die Folien ab…</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>Making the slides: %1 %</source>
        <translation>Folien werden erstellt: %1 %</translation>
    </message>
    <message>
        <source>No font can print %1, so the PDF has boxes or gaps.</source>
        <translation>Keine Schrift kann %1 drucken, daher hat das PDF Kästchen oder Lücken.</translation>
    </message>
    <message>
        <source>Save “%1” as slides</source>
        <translation>„%1“ als Folien speichern</translation>
    </message>
    <message>
        <source>The PDF can have the speaker&apos;s notes below each slide, including those that you wrote.</source>
        <translation>Das PDF kann unter jeder Folie die Notizen zeigen, auch deine eigenen.</translation>
    </message>
    <message>
        <source>Slides only</source>
        <translation>Nur Folien</translation>
    </message>
    <message>
        <source>With notes</source>
        <translation>Mit Notizen</translation>
    </message>
</context>
<context>
    <name>SpreadFigure</name>
    <message>
        <source>%1 to %2</source>
        <translation>%1 bis %2</translation>
    </message>
    <message>
        <source>%1 or more</source>
        <translation>%1 oder mehr</translation>
    </message>
    <message>
        <source>%1 more</source>
        <translation>%1 weitere</translation>
    </message>
    <message>
        <source>after</source>
        <translation>nach</translation>
    </message>
    <message>
        <source>seconds</source>
        <translation>Sekunden</translation>
    </message>
    <message>
        <source>expected from</source>
        <translation>erwartet ab</translation>
    </message>
    <message>
        <source>expected to</source>
        <translation>erwartet bis</translation>
    </message>
    <message>
        <source>%1 is disconnected.</source>
        <translation>%1 ist getrennt.</translation>
    </message>
    <message>
        <source>%1 are disconnected.</source>
        <translation>%1 sind getrennt.</translation>
    </message>
    <message>
        <source>%1 has not received it.</source>
        <translation>Auf %1 noch nicht angekommen.</translation>
    </message>
    <message>
        <source>%1 have not received it.</source>
        <translation>Auf %1 noch nicht angekommen.</translation>
    </message>
    <message>
        <source>no reliable estimate</source>
        <translation>keine sichere Schätzung</translation>
    </message>
    <message>
        <source>The Alertmanagers gossip with different settings. Compare their flags.</source>
        <translation>Die Alertmanager haben verschiedene Gossip-Einstellungen. Vergleiche ihre Flags.</translation>
    </message>
    <message>
        <source>There is only one Alertmanager, so it did not have to spread.</source>
        <translation>Es gibt nur einen Alertmanager, also musste sich nichts verbreiten.</translation>
    </message>
    <message>
        <source>No other Alertmanager was running when it was created.</source>
        <translation>Zu diesem Zeitpunkt lief kein anderer Alertmanager.</translation>
    </message>
    <message>
        <source>Both had it after %1 (expected: %2).</source>
        <translation>Nach %1 auf beiden angekommen (erwartet: %2).</translation>
    </message>
    <message>
        <source>All %3 had it after %1 (expected: %2).</source>
        <translation>Nach %1 auf allen %3 angekommen (erwartet: %2).</translation>
    </message>
    <message>
        <source>At that time, %1 of %2 had it.</source>
        <translation>Zu dieser Zeit auf %1 von %2 angekommen.</translation>
    </message>
    <message>
        <source>%1 of %2 have it.</source>
        <translation>Auf %1 von %2 angekommen.</translation>
    </message>
    <message>
        <source>%1 joined later and received it then.</source>
        <translation>%1 kam später dazu und bekam dabei eine Kopie.</translation>
    </message>
    <message>
        <source>have it</source>
        <translation>Anzahl</translation>
    </message>
    <message>
        <source>received by</source>
        <translation>neu bei</translation>
    </message>
    <message>
        <source>%1, created here</source>
        <translation>%1, hier entstanden</translation>
    </message>
    <message>
        <source>created</source>
        <translation>entstanden</translation>
    </message>
    <message>
        <source>%1 had it after %2: %3</source>
        <translation>Nach %2 auf %1 angekommen: %3</translation>
    </message>
    <message>
        <source>Alertmanagers that have it</source>
        <translation>Zahl der Alertmanager</translation>
    </message>
    <message>
        <source>Each one usually sends it to the other within %1.</source>
        <translation>Jeder sendet Neues meist innerhalb von %1 an den anderen.</translation>
    </message>
    <message>
        <source>Each one sends it to up to %1 others every %2.</source>
        <translation>Jeder sendet Neues alle %2 an bis zu %1 andere.</translation>
    </message>
</context>
<context>
    <name>StateText</name>
    <message>
        <source>failed %1×</source>
        <translation>%1× gescheitert</translation>
    </message>
    <message>
        <source>%1, and %2 more</source>
        <translation>%1, und %2 weitere</translation>
    </message>
    <message>
        <source>its scrapes of %1</source>
        <translation>seine Scrapes von %1</translation>
    </message>
    <message>
        <source>%1 by %2</source>
        <comment>a number of scrapes, and a server</comment>
        <translation>%1 von %2</translation>
    </message>
    <message>
        <source>Notification log</source>
        <translation>Benachrichtigungsprotokoll</translation>
    </message>
    <message>
        <source>Silences</source>
        <translation>Silences</translation>
    </message>
    <message>
        <source>empty</source>
        <comment>a log</comment>
        <translation>leer</translation>
    </message>
    <message>
        <source>%1 active</source>
        <comment>silences</comment>
        <translation>%1 aktiv</translation>
    </message>
    <message>
        <source>none active</source>
        <comment>silences</comment>
        <translation>keine aktiv</translation>
    </message>
    <message>
        <source>entry</source>
        <comment>of a log</comment>
        <translation>Eintrag</translation>
    </message>
    <message>
        <source>starts later: %1</source>
        <translation>beginnt später: %1</translation>
    </message>
    <message>
        <source>expired: %1</source>
        <translation>abgelaufen: %1</translation>
    </message>
    <message>
        <source>from a peer</source>
        <translation>von einem Peer</translation>
    </message>
    <message>
        <source>from %1</source>
        <translation>von %1</translation>
    </message>
    <message>
        <source>written here</source>
        <translation>hier eingetragen</translation>
    </message>
    <message>
        <source>log entry lost</source>
        <translation>Protokolleintrag verloren</translation>
    </message>
    <message>
        <source>Notification</source>
        <translation>Benachrichtigung</translation>
    </message>
    <message>
        <source>and %1 earlier</source>
        <comment>notifications</comment>
        <translation>und %1 davor</translation>
    </message>
    <message>
        <source>no heartbeat</source>
        <translation>kein Heartbeat</translation>
    </message>
    <message>
        <source>since %1</source>
        <translation>seit %1</translation>
    </message>
    <message>
        <source>%1: the strip shows %2 successful and %3 failed</source>
        <translation>%1: Der Streifen zeigt %2 erfolgreiche und %3 gescheiterte</translation>
    </message>
    <message>
        <source>%1 on the way to %2</source>
        <translation>%1 auf dem Weg zu %2</translation>
    </message>
    <message>
        <source>its scrapes of itself</source>
        <translation>seine Scrapes von sich selbst</translation>
    </message>
    <message>
        <source>expired</source>
        <comment>a silence</comment>
        <translation>abgelaufen</translation>
    </message>
    <message>
        <source>Why?</source>
        <translation>Warum?</translation>
    </message>
    <message>
        <source>arrived %1</source>
        <comment>a time</comment>
        <translation>kam %1</translation>
    </message>
    <message>
        <source>packet lost</source>
        <translation>Paket verloren</translation>
    </message>
    <message>
        <source>%1 firing / %2 resolved</source>
        <comment>notifications</comment>
        <translation>%1 firing / %2 resolved</translation>
    </message>
    <message>
        <source>last scrape failed</source>
        <translation>letzter Scrape gescheitert</translation>
    </message>
    <message>
        <source>%1 in memory</source>
        <comment>a number of silences</comment>
        <translation>%1 im Speicher</translation>
    </message>
    <message>
        <source>%1 in the snapshot on disk</source>
        <comment>a number of silences</comment>
        <translation>%1 im Snapshot auf Platte</translation>
    </message>
    <message>
        <source>end of the silence for %1</source>
        <translation>Ende der Silence für %1</translation>
    </message>
    <message>
        <source>end of a silence</source>
        <translation>Ende einer Silence</translation>
    </message>
    <message>
        <source>silence for %1</source>
        <translation>Silence für %1</translation>
    </message>
    <message>
        <source>silence</source>
        <translation>Silence</translation>
    </message>
    <message>
        <source>log entry: %1 was sent</source>
        <translation>Protokolleintrag: %1 gesendet</translation>
    </message>
    <message>
        <source>log entry</source>
        <translation>Protokolleintrag</translation>
    </message>
    <message>
        <source>so far</source>
        <translation>bisher</translation>
    </message>
    <message>
        <source>earlier</source>
        <comment>notifications</comment>
        <translation>früher</translation>
    </message>
    <message>
        <source>nothing new since start</source>
        <translation>nichts Neues seit dem Start</translation>
    </message>
    <message>
        <source>via %1</source>
        <translation>über %1</translation>
    </message>
    <message>
        <source>log entry: all resolved</source>
        <translation>Protokolleintrag: alles resolved</translation>
    </message>
    <message>
        <source>%1 on disk</source>
        <comment>a number of silences</comment>
        <translation>%1 auf Platte</translation>
    </message>
    <message>
        <source>Last 2 keys · bold: written here</source>
        <translation>Letzte 2 Schlüssel · fett: von hier</translation>
    </message>
    <message>
        <source>Group keys · bold: written here</source>
        <translation>Gruppenschlüssel · fett: von hier</translation>
    </message>
    <message>
        <source>Silences · %1 lost</source>
        <translation>Silences · %1 verloren</translation>
    </message>
    <message>
        <source>Active silences</source>
        <translation>Aktive Silences</translation>
    </message>
</context>
<context>
    <name>Story</name>
    <message>
        <source>flush</source>
        <translation>Flush</translation>
    </message>
    <message>
        <source>gives up</source>
        <translation>gibt auf</translation>
    </message>
    <message>
        <source>started</source>
        <translation>begonnen</translation>
    </message>
    <message>
        <source>%1 too late</source>
        <translation>%1 zu spät</translation>
    </message>
    <message>
        <source>waits for its turn: %1</source>
        <translation>wartet, bis er an der Reihe ist: %1</translation>
    </message>
    <message>
        <source>the receiver</source>
        <translation>der Empfänger</translation>
    </message>
    <message>
        <source>checks its log: no entry yet</source>
        <translation>prüft sein Protokoll: noch kein Eintrag</translation>
    </message>
    <message>
        <source>stays quiet</source>
        <translation>sendet nichts</translation>
    </message>
    <message>
        <source>failed</source>
        <translation>gescheitert</translation>
    </message>
    <message>
        <source>stopping</source>
        <translation>stoppt</translation>
    </message>
    <message>
        <source>%1 notification</source>
        <translation>%1 Benachrichtigung</translation>
    </message>
    <message>
        <source>collects alerts for %1</source>
        <translation>sammelt %1 lang Alarme</translation>
    </message>
    <message>
        <source>suspended</source>
        <translation>angehalten</translation>
    </message>
    <message>
        <source>notifies %1</source>
        <translation>benachrichtigt %1</translation>
    </message>
    <message>
        <source>notifies %1, which answers after %2</source>
        <translation>benachrichtigt %1, der nach %2 antwortet</translation>
    </message>
    <message>
        <source>%1: resolved</source>
        <translation>%1: resolved</translation>
    </message>
    <message>
        <source>%1: firing</source>
        <translation>%1: firing</translation>
    </message>
    <message>
        <source>log entry arrives</source>
        <translation>Logeintrag kommt an</translation>
    </message>
    <message>
        <source>not confirmed</source>
        <translation>nicht bestätigt</translation>
    </message>
    <message>
        <source>loads its configuration</source>
        <translation>lädt seine Konfiguration</translation>
    </message>
    <message>
        <source>killed</source>
        <translation>abgeschossen</translation>
    </message>
    <message>
        <source>tries again for %1</source>
        <translation>versucht es erneut, %1 lang</translation>
    </message>
    <message>
        <source>tries again</source>
        <translation>versucht es erneut</translation>
    </message>
    <message>
        <source>waits for its turn</source>
        <translation>wartet, bis er an der Reihe ist</translation>
    </message>
    <message>
        <source>name unknown</source>
        <translation>Name unbekannt</translation>
    </message>
    <message>
        <source>position %1</source>
        <translation>Position %1</translation>
    </message>
    <message>
        <source>a receiver</source>
        <translation>ein Empfänger</translation>
    </message>
    <message>
        <source>UDP is blocked</source>
        <translation>UDP ist blockiert</translation>
    </message>
</context>
<context>
    <name>TopologyExportText</name>
    <message>
        <source>The picture is too large for PNG. Save it as SVG.</source>
        <translation>Das Bild ist zu groß für PNG. Speichere es als SVG.</translation>
    </message>
    <message>
        <source>There is no picture yet.</source>
        <translation>Es gibt noch kein Bild.</translation>
    </message>
    <message>
        <source>The name must end with .svg or .png.</source>
        <translation>Der Name muss auf .svg oder .png enden.</translation>
    </message>
    <message>
        <source>Save the picture</source>
        <translation>Bild speichern</translation>
    </message>
</context>
<context>
    <name>UrlParameters</name>
    <message>
        <source>Did you mean “%1”?</source>
        <translation>Meintest du „%1“?</translation>
    </message>
    <message>
        <source>Use one of these: %1.</source>
        <translation>Nimm einen dieser Werte: %1.</translation>
    </message>
    <message>
        <source>Use a number from %1 to %2.</source>
        <translation>Nimm eine Zahl von %1 bis %2.</translation>
    </message>
    <message>
        <source>Use the code or the address that your teacher shows.</source>
        <translation>Nimm den Code oder die Adresse, die deine Lehrkraft zeigt.</translation>
    </message>
    <message>
        <source>The address also names an exercise.</source>
        <translation>Die Adresse nennt auch eine Übung.</translation>
    </message>
    <message>
        <source>There is no exercise with this name.</source>
        <translation>Es gibt keine Übung mit diesem Namen.</translation>
    </message>
    <message>
        <source>It has no value.</source>
        <translation>Der Wert fehlt.</translation>
    </message>
    <message>
        <source>HA Lab has no such parameter.</source>
        <translation>HA Lab hat keinen solchen Parameter.</translation>
    </message>
    <message>
        <source>This parameter is there twice. The first one counts.</source>
        <translation>Dieser Parameter kommt zweimal vor. Der erste gilt.</translation>
    </message>
    <message>
        <source>“%1” in the address was ignored. %2</source>
        <translation>„%1“ in der Adresse wurde ignoriert. %2</translation>
    </message>
    <message>
        <source>Only the first %1 parameters of the address were read.</source>
        <translation>Nur die ersten %1 Parameter der Adresse wurden gelesen.</translation>
    </message>
    <message>
        <source>It is longer than %1 characters.</source>
        <translation>Der Wert ist länger als %1 Zeichen.</translation>
    </message>
</context>
<context>
    <name>WindowHelp</name>
    <message>
        <source>Ctrl+S saves the files. Alt+Left goes back to the lab.</source>
        <translation>Strg+S speichert die Dateien. Alt+Links geht zurück zum Lab.</translation>
    </message>
    <message>
        <source>Press Start. Alt+Left goes back to the exercises.</source>
        <translation>Drück Starten. Alt+Links geht zurück zu den Übungen.</translation>
    </message>
    <message>
        <source>About Qt</source>
        <translation>Über Qt</translation>
    </message>
    <message>
        <source>The configuration files of this lab, adapted to real servers.</source>
        <translation>Die Konfigurationsdateien dieses Labs, angepasst an echte Server.</translation>
    </message>
    <message>
        <source>Answer the questions on the left, check the files and save them.</source>
        <translation>Beantworte links die Fragen, prüfe die Dateien und speichere sie.</translation>
    </message>
    <message>
        <source>The lab is paused.</source>
        <translation>Das Lab ist angehalten.</translation>
    </message>
    <message>
        <source>For each group of alerts: why its notification was sent once, twice or not at all.</source>
        <translation>Für jede Gruppe von Alarmen: warum ihre Benachrichtigung einmal, zweimal oder gar nicht gesendet wurde.</translation>
    </message>
    <message>
        <source>Choose a group. The table shows what happened to its alerts.</source>
        <translation>Wähle eine Gruppe. Die Tabelle zeigt, was mit ihren Alarmen geschah.</translation>
    </message>
    <message>
        <source>Nothing. This page explains what has already happened.</source>
        <translation>Nichts. Diese Seite erklärt, was schon geschehen ist.</translation>
    </message>
    <message>
        <source>Press Enter on a row to see that moment in the lab. Alt+Left goes back.</source>
        <translation>Drück in einer Zeile Enter, um diesen Moment im Lab zu sehen. Alt+Links geht zurück.</translation>
    </message>
    <message>
        <source>The start page for your own cluster.</source>
        <translation>Die Startseite für deinen eigenen Cluster.</translation>
    </message>
    <message>
        <source>Choose how many servers of each kind you want, or open your configuration files.</source>
        <translation>Wähle, wie viele Server jeder Art du möchtest, oder öffne deine Konfigurationsdateien.</translation>
    </message>
    <message>
        <source>Nothing is running yet.</source>
        <translation>Es läuft noch nichts.</translation>
    </message>
    <message>
        <source>Open an exercise or your own cluster. Ctrl+F searches the exercises.</source>
        <translation>Öffne eine Übung oder deinen eigenen Cluster. Strg+F durchsucht die Übungen.</translation>
    </message>
    <message>
        <source>Press the first button on the page to continue the course.</source>
        <translation>Mit dem ersten Knopf der Seite setzt du den Kurs fort.</translation>
    </message>
    <message>
        <source>Keyboard shortcuts</source>
        <translation>Tastenkürzel</translation>
    </message>
    <message>
        <source>&lt;p&gt;&lt;b&gt;HA Lab uses Qt %1.&lt;/b&gt;&lt;/p&gt;&lt;p&gt;Qt is a cross-platform application framework by The Qt Company and its contributors. It is available under the GNU LGPL version 3 and other licences: qt.io/licensing&lt;/p&gt;</source>
        <translation>&lt;p&gt;&lt;b&gt;HA Lab benutzt Qt %1.&lt;/b&gt;&lt;/p&gt;&lt;p&gt;Qt ist ein plattformübergreifendes Framework für Programme, von The Qt Company und Mitwirkenden. Es steht unter der GNU LGPL Version 3 und anderen Lizenzen: qt.io/licensing&lt;/p&gt;</translation>
    </message>
    <message>
        <source>A drill: each failure of the cluster, and the promises that it breaks.</source>
        <translation>Ein Ausfalltest: jeder Ausfall des Clusters und die Zusagen, die er bricht.</translation>
    </message>
    <message>
        <source>Choose a cell of the table to read what happens, why, and what helps.</source>
        <translation>Wähl eine Zelle der Tabelle, um zu lesen, was geschieht, warum, und was hilft.</translation>
    </message>
    <message>
        <source>The drill runs on a simulated copy of the cluster.</source>
        <translation>Der Ausfalltest läuft auf einer simulierten Kopie des Clusters.</translation>
    </message>
    <message>
        <source>F8 goes to the next finding. Alt+Left goes back.</source>
        <translation>F8 geht zum nächsten Befund. Alt+Links geht zurück.</translation>
    </message>
    <message>
        <source>The course has %1 exercises and %2 challenges. You have finished %3 of them.</source>
        <translation>Der Kurs hat %1 Übungen und %2 Challenges. Du hast %3 davon geschafft.</translation>
    </message>
    <message>
        <source>&lt;table cellspacing=6&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Tab, Shift+Tab&lt;/b&gt;&lt;/td&gt;&lt;td&gt;next or previous control&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;F1, Shift+F1&lt;/b&gt;&lt;/td&gt;&lt;td&gt;say where you are; show this list&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;F6, Shift+F6&lt;/b&gt;&lt;/td&gt;&lt;td&gt;next or previous pane&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;F7&lt;/b&gt;&lt;/td&gt;&lt;td&gt;in an exercise: show or hide the details&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Arrows&lt;/b&gt;&lt;/td&gt;&lt;td&gt;in the picture: select a node; in tabs: change the page&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;M&lt;/b&gt; or the menu key&lt;/td&gt;&lt;td&gt;actions for the node: stop, kill, pause, start&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;L, G&lt;/b&gt;&lt;/td&gt;&lt;td&gt;in the picture: select the node&apos;s next link; the next machine or zone&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;+ − 0&lt;/b&gt;&lt;/td&gt;&lt;td&gt;in the picture: zoom in, zoom out, fit&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Delete&lt;/b&gt;&lt;/td&gt;&lt;td&gt;stop the node; in your own cluster: remove the node or link&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Esc&lt;/b&gt;&lt;/td&gt;&lt;td&gt;in the picture: deselect the node&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Ctrl+L&lt;/b&gt;&lt;/td&gt;&lt;td&gt;picture or table&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Ctrl+1 to 5&lt;/b&gt;&lt;/td&gt;&lt;td&gt;picture, node, sequence, events, runs&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Ctrl+Shift+E&lt;/b&gt;&lt;/td&gt;&lt;td&gt;query a Prometheus&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Ctrl and + − 0&lt;/b&gt;&lt;/td&gt;&lt;td&gt;larger, smaller, normal text&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;F9&lt;/b&gt; or Ctrl+E&lt;/td&gt;&lt;td&gt;solve this step&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Ctrl+Space&lt;/b&gt;&lt;/td&gt;&lt;td&gt;pause or continue&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Alt+End&lt;/b&gt;&lt;/td&gt;&lt;td&gt;return from the past to live&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Ctrl+G&lt;/b&gt;&lt;/td&gt;&lt;td&gt;in the past of a simulated lab: continue from here&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Ctrl+.&lt;/b&gt;&lt;/td&gt;&lt;td&gt;run to the next event and pause there&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Ctrl+Shift+N, D, K&lt;/b&gt;&lt;/td&gt;&lt;td&gt;run until a notification is sent, an Alertmanager decides, or a check passes or fails&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Ctrl+Shift+A&lt;/b&gt;&lt;/td&gt;&lt;td&gt;replay the last packet slowly&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Ctrl+R&lt;/b&gt;&lt;/td&gt;&lt;td&gt;start over&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Ctrl+F&lt;/b&gt;&lt;/td&gt;&lt;td&gt;search the exercises; in a lab: filter the events&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Alt+Left, Alt+Right&lt;/b&gt;&lt;/td&gt;&lt;td&gt;go back; open the next exercise&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Ctrl+N, Ctrl+O&lt;/b&gt;&lt;/td&gt;&lt;td&gt;your own cluster: build one; open its files&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Insert, F8, Ctrl+Shift+F&lt;/b&gt;&lt;/td&gt;&lt;td&gt;in your own cluster: add a node, go to the next finding, fire an alert&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;C, F2, Ctrl+C, Ctrl+V, Ctrl+Z&lt;/b&gt;&lt;/td&gt;&lt;td&gt;in your own cluster: add a link, rename, copy, paste a replica, undo&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;X, Ctrl+A&lt;/b&gt;&lt;/td&gt;&lt;td&gt;in your own cluster: select another card, select all cards&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Ctrl+S&lt;/b&gt;&lt;/td&gt;&lt;td&gt;save your own cluster as a lab folder&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;F5&lt;/b&gt;&lt;/td&gt;&lt;td&gt;present the lab on a projector; Space or a clicker continues, N shows the notes&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Ctrl+T&lt;/b&gt;&lt;/td&gt;&lt;td&gt;light or dark&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Ctrl+D&lt;/b&gt;&lt;/td&gt;&lt;td&gt;drill the cluster: try each failure&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Ctrl+Shift+S&lt;/b&gt;&lt;/td&gt;&lt;td&gt;export the lab for real servers&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Ctrl+Alt+S, Ctrl+Alt+O&lt;/b&gt;&lt;/td&gt;&lt;td&gt;save a recording of the run; open a recording&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Ctrl+Alt+R&lt;/b&gt;&lt;/td&gt;&lt;td&gt;save a report of the run&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Ctrl+Shift+O&lt;/b&gt;&lt;/td&gt;&lt;td&gt;open a folder with configuration files or a lab&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Ctrl+Shift+W&lt;/b&gt;&lt;/td&gt;&lt;td&gt;explain why notifications were sent or not&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Ctrl+Shift+L&lt;/b&gt;&lt;/td&gt;&lt;td&gt;explain notifications from the logs of your own Alertmanagers&lt;/td&gt;&lt;/tr&gt;&lt;/table&gt;</source>
        <translation>&lt;table cellspacing=6&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Tab, Umschalt+Tab&lt;/b&gt;&lt;/td&gt;&lt;td&gt;nächstes oder voriges Element&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;F1, Umschalt+F1&lt;/b&gt;&lt;/td&gt;&lt;td&gt;sagen, wo du bist; diese Liste zeigen&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;F6, Umschalt+F6&lt;/b&gt;&lt;/td&gt;&lt;td&gt;nächster oder voriger Bereich&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;F7&lt;/b&gt;&lt;/td&gt;&lt;td&gt;in einer Übung: Details ein- oder ausblenden&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Pfeile&lt;/b&gt;&lt;/td&gt;&lt;td&gt;im Bild: Knoten wählen; in Reitern: Seite wechseln&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;M&lt;/b&gt; oder die Menütaste&lt;/td&gt;&lt;td&gt;Aktionen für den Knoten: stoppen, abschießen, anhalten, starten&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;L, G&lt;/b&gt;&lt;/td&gt;&lt;td&gt;im Bild: die nächste Verbindung des Knotens wählen; die nächste Maschine oder Zone&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;+ − 0&lt;/b&gt;&lt;/td&gt;&lt;td&gt;im Bild: vergrößern, verkleinern, einpassen&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Entf&lt;/b&gt;&lt;/td&gt;&lt;td&gt;den Knoten stoppen; im eigenen Cluster: Knoten oder Verbindung entfernen&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Esc&lt;/b&gt;&lt;/td&gt;&lt;td&gt;im Bild: die Auswahl des Knotens aufheben&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Strg+L&lt;/b&gt;&lt;/td&gt;&lt;td&gt;Bild oder Tabelle&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Strg+1 bis 5&lt;/b&gt;&lt;/td&gt;&lt;td&gt;Bild, Knoten, Ablauf, Ereignisse, Läufe&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Strg+Umschalt+E&lt;/b&gt;&lt;/td&gt;&lt;td&gt;einen Prometheus abfragen&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Strg und + − 0&lt;/b&gt;&lt;/td&gt;&lt;td&gt;größerer, kleinerer, normaler Text&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;F9&lt;/b&gt; oder Strg+E&lt;/td&gt;&lt;td&gt;diesen Schritt lösen&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Strg+Leertaste&lt;/b&gt;&lt;/td&gt;&lt;td&gt;anhalten oder fortsetzen&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Alt+Ende&lt;/b&gt;&lt;/td&gt;&lt;td&gt;aus der Vergangenheit zurück zu live&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Strg+G&lt;/b&gt;&lt;/td&gt;&lt;td&gt;in der Vergangenheit eines simulierten Labs: von hier weitermachen&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Strg+.&lt;/b&gt;&lt;/td&gt;&lt;td&gt;bis zum nächsten Ereignis laufen und dort anhalten&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Strg+Umschalt+N, D, K&lt;/b&gt;&lt;/td&gt;&lt;td&gt;laufen, bis eine Benachrichtigung gesendet wird, ein Alertmanager entscheidet oder eine Prüfung feststeht&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Strg+Umschalt+A&lt;/b&gt;&lt;/td&gt;&lt;td&gt;das letzte Paket noch einmal langsam zeigen&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Strg+R&lt;/b&gt;&lt;/td&gt;&lt;td&gt;von vorn beginnen&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Strg+F&lt;/b&gt;&lt;/td&gt;&lt;td&gt;die Übungen durchsuchen; in einem Lab: die Ereignisse filtern&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Alt+Links, Alt+Rechts&lt;/b&gt;&lt;/td&gt;&lt;td&gt;zurück; die nächste Übung öffnen&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Strg+N, Strg+O&lt;/b&gt;&lt;/td&gt;&lt;td&gt;eigener Cluster: einen bauen; seine Dateien öffnen&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Einfg, F8, Strg+Umschalt+F&lt;/b&gt;&lt;/td&gt;&lt;td&gt;im eigenen Cluster: Knoten hinzufügen, zum nächsten Befund, Alarm auslösen&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;C, F2, Strg+C, Strg+V, Strg+Z&lt;/b&gt;&lt;/td&gt;&lt;td&gt;im eigenen Cluster: Verbindung hinzufügen, umbenennen, kopieren, Replikat einfügen, rückgängig&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;X, Strg+A&lt;/b&gt;&lt;/td&gt;&lt;td&gt;im eigenen Cluster: eine weitere Karte auswählen, alle Karten auswählen&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Strg+S&lt;/b&gt;&lt;/td&gt;&lt;td&gt;den eigenen Cluster als Lab-Ordner speichern&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;F5&lt;/b&gt;&lt;/td&gt;&lt;td&gt;das Lab auf einem Projektor zeigen; Leertaste oder Presenter macht weiter, N zeigt die Notizen&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Strg+T&lt;/b&gt;&lt;/td&gt;&lt;td&gt;hell oder dunkel&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Strg+D&lt;/b&gt;&lt;/td&gt;&lt;td&gt;Ausfalltest des Clusters: jeden Ausfall durchspielen&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Strg+Umschalt+S&lt;/b&gt;&lt;/td&gt;&lt;td&gt;das Lab für echte Server exportieren&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Strg+Alt+S, Strg+Alt+O&lt;/b&gt;&lt;/td&gt;&lt;td&gt;eine Aufzeichnung des Laufs speichern; eine Aufzeichnung öffnen&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Strg+Alt+R&lt;/b&gt;&lt;/td&gt;&lt;td&gt;einen Bericht über den Lauf speichern&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Strg+Umschalt+O&lt;/b&gt;&lt;/td&gt;&lt;td&gt;einen Ordner mit Konfigurationsdateien oder einem Lab öffnen&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Strg+Umschalt+W&lt;/b&gt;&lt;/td&gt;&lt;td&gt;erklären, warum Benachrichtigungen kamen oder ausblieben&lt;/td&gt;&lt;/tr&gt;&lt;tr&gt;&lt;td&gt;&lt;b&gt;Strg+Umschalt+L&lt;/b&gt;&lt;/td&gt;&lt;td&gt;Benachrichtigungen aus den Logs deiner eigenen Alertmanager erklären&lt;/td&gt;&lt;/tr&gt;&lt;/table&gt;</translation>
    </message>
</context>
<context>
    <name>halab::app::ActionHistory</name>
    <message>
        <source>restarted after a kill</source>
        <translation>nach Kill neu gestartet</translation>
    </message>
    <message>
        <source>restarted</source>
        <translation>neu gestartet</translation>
    </message>
    <message>
        <source>disk wiped</source>
        <translation>Platte gelöscht</translation>
    </message>
    <message>
        <source>reloaded</source>
        <translation>neu geladen</translation>
    </message>
    <message>
        <source>reload failed</source>
        <translation>Neuladen gescheitert</translation>
    </message>
    <message>
        <source>evicted</source>
        <translation>geräumt</translation>
    </message>
</context>
<context>
    <name>halab::app::AnnotatedFileView</name>
    <message>
        <source>line %1</source>
        <translation>Zeile %1</translation>
    </message>
    <message>
        <source>lines %1 to %2</source>
        <translation>Zeilen %1 bis %2</translation>
    </message>
    <message>
        <source>changed</source>
        <translation>geändert</translation>
    </message>
    <message>
        <source>added</source>
        <translation>hinzugefügt</translation>
    </message>
    <message>
        <source>%1 (measured)</source>
        <translation>%1 (gemessen)</translation>
    </message>
</context>
<context>
    <name>halab::app::Announcer</name>
    <message numerus="yes">
        <source>And %n more.</source>
        <translation>
            <numerusform>Und %n weitere.</numerusform>
            <numerusform>Und %n weitere.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>halab::app::AnswerBars</name>
    <message>
        <source>, right</source>
        <translation>, richtig</translation>
    </message>
    <message>
        <source>Nobody has answered yet</source>
        <translation>Noch hat niemand geantwortet</translation>
    </message>
</context>
<context>
    <name>halab::app::AnswerCard</name>
    <message>
        <source>Question</source>
        <translation>Frage</translation>
    </message>
    <message>
        <source>Send everybody the exercise&apos;s explanation of the right answer</source>
        <translation>Allen die Erklärung der Übung zur richtigen Antwort schicken</translation>
    </message>
    <message>
        <source>Explain to all…</source>
        <translation>Allen erklären…</translation>
    </message>
    <message>
        <source>This gives the answer away. Students who have not answered yet: %1</source>
        <translation>Das verrät die Antwort. Teilnehmende, die noch nicht geantwortet haben: %1</translation>
    </message>
    <message>
        <source>Send this explanation to all students?</source>
        <translation>Diese Erklärung an alle senden?</translation>
    </message>
    <message>
        <source>Send to all</source>
        <translation>An alle senden</translation>
    </message>
</context>
<context>
    <name>halab::app::AnswerModel</name>
    <message>
        <source>Value</source>
        <translation>Wert</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>Zeit</translation>
    </message>
    <message>
        <source>Series</source>
        <translation>Zeitreihe</translation>
    </message>
</context>
<context>
    <name>halab::app::AnswerTable</name>
    <message>
        <source>Copy the &amp;rows</source>
        <translation>&amp;Zeilen kopieren</translation>
    </message>
    <message>
        <source>Copy the &amp;value</source>
        <translation>&amp;Wert kopieren</translation>
    </message>
    <message>
        <source>Copy the &amp;series</source>
        <translation>Zeit&amp;reihe kopieren</translation>
    </message>
    <message>
        <source>&amp;Copy the whole table</source>
        <translation>&amp;Ganze Tabelle kopieren</translation>
    </message>
    <message>
        <source>S&amp;ort by</source>
        <translation>&amp;Sortieren nach</translation>
    </message>
    <message>
        <source>Result of the expression</source>
        <translation>Ergebnis des Ausdrucks</translation>
    </message>
    <message>
        <source>Query this series &amp;alone</source>
        <translation>Nur &amp;diese Zeitreihe abfragen</translation>
    </message>
    <message>
        <source>%1, ascending</source>
        <translation>%1, aufsteigend</translation>
    </message>
    <message>
        <source>%1, descending</source>
        <translation>%1, absteigend</translation>
    </message>
    <message>
        <source>Original order</source>
        <translation>Ursprüngliche Reihenfolge</translation>
    </message>
</context>
<context>
    <name>halab::app::ApiCardPage</name>
    <message>
        <source>%1 does not answer.</source>
        <translation>%1 antwortet nicht.</translation>
    </message>
    <message>
        <source>%1 is paused, so it cannot answer. Resume it to see this page.</source>
        <translation>%1 ist angehalten und kann nicht antworten. Setz ihn fort, um diese Seite zu sehen.</translation>
    </message>
    <message>
        <source>%1 is not running, so it cannot answer. Start it to see this page.</source>
        <translation>%1 läuft nicht und kann nicht antworten. Starte ihn, um diese Seite zu sehen.</translation>
    </message>
    <message>
        <source>Asking %1…</source>
        <translation>%1 wird abgefragt…</translation>
    </message>
    <message>
        <source>%1 does not answer: %2</source>
        <translation>%1 antwortet nicht: %2</translation>
    </message>
    <message>
        <source>This page of %1 was not recorded at that time.</source>
        <translation>Diese Seite von %1 wurde zu dieser Zeit nicht aufgezeichnet.</translation>
    </message>
</context>
<context>
    <name>halab::app::BottomPane</name>
    <message>
        <source>Show the page below the tabs</source>
        <translation>Die Seite unter den Reitern einblenden</translation>
    </message>
    <message>
        <source>Hide the page below the tabs</source>
        <translation>Die Seite unter den Reitern ausblenden</translation>
    </message>
    <message>
        <source>%1 (double-click the tabs)</source>
        <translation>%1 (Doppelklick auf die Reiter)</translation>
    </message>
    <message>
        <source>Pages below the picture</source>
        <translation>Seiten unter dem Bild</translation>
    </message>
    <message>
        <source>Use the whole height</source>
        <translation>Die ganze Höhe nutzen</translation>
    </message>
</context>
<context>
    <name>halab::app::BranchController</name>
    <message>
        <source>You already have %1 runs. Delete one of them first.</source>
        <translation>Es gibt schon %1 Läufe. Lösch zuerst einen davon.</translation>
    </message>
    <message>
        <source>You are back at %1, and the cluster is exactly as it was. Do something else, then press “Continue”.</source>
        <translation>Du bist zurück bei %1, und der Cluster ist genau wie damals. Tu etwas anderes und klick dann auf „Weiter“.</translation>
    </message>
    <message>
        <source>Recording</source>
        <translation>Aufzeichnung</translation>
    </message>
    <message>
        <source>“%1” is as you left it.</source>
        <translation>„%1“ ist so, wie du ihn verlassen hast.</translation>
    </message>
    <message>
        <source>Try it</source>
        <translation>Ausprobieren</translation>
    </message>
    <message>
        <source>The lab&apos;s solution</source>
        <translation>Die Lösung des Labs</translation>
    </message>
    <message>
        <source>This run no longer contains the start of that step. Start the exercise over, then try again.</source>
        <translation>Dieser Lauf enthält den Anfang des Schritts nicht mehr. Beginn die Übung von vorn und versuch es noch einmal.</translation>
    </message>
    <message>
        <source>What if: %1</source>
        <translation>Was wäre wenn: %1</translation>
    </message>
    <message>
        <source>This is what would have happened. You can compare both runs below.</source>
        <translation>Das wäre passiert. Unten kannst du beide Läufe vergleichen.</translation>
    </message>
    <message>
        <source>Try this in the simulated runtime?</source>
        <translation>Das in der simulierten Umgebung ausprobieren?</translation>
    </message>
    <message>
        <source>This run used real sockets and real time, so you cannot change its past. The lab plays the exercise again in the simulated runtime, first as it is and then with the change. You can compare both runs, and your result stays.</source>
        <translation>Dieser Lauf benutzte echte Sockets und echte Zeit, deshalb lässt sich seine Vergangenheit nicht ändern. Das Lab spielt die Übung in der simulierten Umgebung noch einmal, erst unverändert und dann mit der Änderung. Du kannst beide Läufe vergleichen, und dein Ergebnis bleibt.</translation>
    </message>
</context>
<context>
    <name>halab::app::BuildCard</name>
    <message>
        <source>%1, targets: %2</source>
        <translation>%1, Targets: %2</translation>
    </message>
    <message>
        <source>If it fails, nothing is monitored.</source>
        <translation>Fällt er aus, wird nichts mehr überwacht.</translation>
    </message>
    <message>
        <source>If one fails, the other keeps monitoring.</source>
        <translation>Fällt einer aus, überwacht der andere weiter.</translation>
    </message>
    <message>
        <source>One running Prometheus is enough.</source>
        <translation>Ein laufender Prometheus genügt.</translation>
    </message>
    <message>
        <source>If it fails, nobody is notified.</source>
        <translation>Fällt er aus, wird niemand benachrichtigt.</translation>
    </message>
    <message>
        <source>One running Alertmanager is enough.</source>
        <translation>Ein laufender Alertmanager genügt.</translation>
    </message>
    <message>
        <source>Stop it to make an alert fire.</source>
        <translation>Stoppe es, um einen Alarm auszulösen.</translation>
    </message>
    <message>
        <source>Stop one to make an alert fire.</source>
        <translation>Stoppe eines, um einen Alarm auszulösen.</translation>
    </message>
    <message>
        <source>Build a cluster</source>
        <translation>Einen Cluster bauen</translation>
    </message>
    <message>
        <source>Start cluster</source>
        <translation>Cluster starten</translation>
    </message>
    <message>
        <source>If the machine fails, all servers fail.</source>
        <translation>Fällt die Maschine aus, fallen alle Server aus.</translation>
    </message>
    <message>
        <source>A single server fails with its machine.</source>
        <translation>Ein einzelner Server fällt mit seiner Maschine aus.</translation>
    </message>
    <message>
        <source>If one machine fails, one server of each kind is left.</source>
        <translation>Fällt eine Maschine aus, bleibt von jeder Art ein Server übrig.</translation>
    </message>
    <message>
        <source>If one zone fails, one server of each kind is left.</source>
        <translation>Fällt eine Zone aus, bleibt von jeder Art ein Server übrig.</translation>
    </message>
    <message>
        <source>Machines</source>
        <translation>Maschinen</translation>
    </message>
    <message>
        <source>Zones</source>
        <translation>Zonen</translation>
    </message>
    <message>
        <source>It comes with a working configuration. You can add nodes and draw links while it runs.</source>
        <translation>Er hat schon eine Konfiguration, die funktioniert. Während er läuft, kannst du Knoten hinzufügen und Verbindungen ziehen.</translation>
    </message>
    <message>
        <source>Start empty</source>
        <translation>Leer beginnen</translation>
    </message>
    <message>
        <source>Opens an empty canvas, on which you add the nodes and draw their links.</source>
        <translation>Öffnet eine leere Fläche, auf der du die Knoten hinzufügst und ihre Verbindungen ziehst.</translation>
    </message>
</context>
<context>
    <name>halab::app::CaptionStrip</name>
    <message>
        <source>Continue</source>
        <translation>Weiter</translation>
    </message>
    <message>
        <source>Skip the wait</source>
        <translation>Wartezeit überspringen</translation>
    </message>
    <message>
        <source>Resume the lab (Ctrl+Space)</source>
        <translation>Das Lab weiterlaufen lassen (Strg+Leertaste)</translation>
    </message>
    <message>
        <source>Lab time runs faster until the step&apos;s checks are decided.</source>
        <translation>Die Lab-Zeit läuft schneller, bis die Prüfungen des Schritts entschieden sind.</translation>
    </message>
    <message>
        <source>The exercise pauses here: %1</source>
        <translation>Die Übung hält hier an: %1</translation>
    </message>
    <message>
        <source>The lab is paused: %1</source>
        <translation>Das Lab ist angehalten: %1</translation>
    </message>
    <message>
        <source>The lab is playing the exercise: %1 %</source>
        <translation>Das Lab spielt die Übung ab: %1 %</translation>
    </message>
    <message>
        <source>Restoring the run: %1 %</source>
        <translation>Der Lauf wird wiederhergestellt: %1 %</translation>
    </message>
    <message>
        <source>Show the present</source>
        <translation>Gegenwart zeigen</translation>
    </message>
    <message>
        <source>You see the deciding moment, at %1.</source>
        <translation>Du siehst den entscheidenden Moment, bei %1.</translation>
    </message>
</context>
<context>
    <name>halab::app::CardList</name>
    <message>
        <source>and %1 more</source>
        <translation>und %1 weitere</translation>
    </message>
</context>
<context>
    <name>halab::app::CardPage</name>
    <message>
        <source>Data of the node</source>
        <translation>Daten des Knotens</translation>
    </message>
</context>
<context>
    <name>halab::app::CertificateDialog</name>
    <message>
        <source>Save my certificate</source>
        <translation>Mein Zertifikat speichern</translation>
    </message>
    <message>
        <source>Your &amp;name</source>
        <translation>Dein &amp;Name</translation>
    </message>
    <message>
        <source>&amp;Course</source>
        <translation>&amp;Kurs</translation>
    </message>
    <message>
        <source>One page as PDF, with the exercises that you have completed and what you can do now. Exercises: %1</source>
        <translation>Eine Seite als PDF mit den Übungen, die du abgeschlossen hast, und dem, was du jetzt kannst. Übungen: %1</translation>
    </message>
    <message>
        <source>&amp;Save…</source>
        <translation>&amp;Speichern…</translation>
    </message>
    <message>
        <source>Enter your name. It stands on the certificate.</source>
        <translation>Gib deinen Namen ein. Er steht auf dem Zertifikat.</translation>
    </message>
</context>
<context>
    <name>halab::app::ChangesView</name>
    <message>
        <source>Flags of %1, applied by a restart</source>
        <translation>Flags von %1, wirksam durch einen Neustart</translation>
    </message>
    <message>
        <source>Flags of %1, for its next start</source>
        <translation>Flags von %1, für den nächsten Start</translation>
    </message>
    <message>
        <source>Changed lines</source>
        <translation>Geänderte Zeilen</translation>
    </message>
    <message>
        <source>%1, used by %2</source>
        <translation>%1, verwendet von %2</translation>
    </message>
    <message>
        <source>No existing file or flag changes.</source>
        <translation>Keine vorhandene Datei und kein Flag ändert sich.</translation>
    </message>
</context>
<context>
    <name>halab::app::ChapterCard</name>
    <message>
        <source>%1 min</source>
        <translation>%1 Min.</translation>
    </message>
    <message>
        <source>%1 of %2 exercises done</source>
        <translation>%1 von %2 Übungen geschafft</translation>
    </message>
</context>
<context>
    <name>halab::app::ChartLegend</name>
    <message>
        <source>%1, hidden</source>
        <translation>%1, ausgeblendet</translation>
    </message>
    <message>
        <source>Series of the chart</source>
        <translation>Zeitreihen der Grafik</translation>
    </message>
    <message>
        <source>%1
Click to hide this series. Ctrl+click to show only this one.</source>
        <translation>%1
Klick blendet diese Zeitreihe aus. Strg+Klick zeigt nur diese.</translation>
    </message>
</context>
<context>
    <name>halab::app::CheckRow</name>
    <message>
        <source>%1 of %2 points</source>
        <translation>%1 von %2 Punkten</translation>
    </message>
    <message>
        <source>worth %1 points</source>
        <translation>%1 Punkte wert</translation>
    </message>
    <message>
        <source>after %1</source>
        <translation>nach %1</translation>
    </message>
    <message>
        <source>Result in %1 s.</source>
        <translation>Ergebnis in %1 s.</translation>
    </message>
    <message>
        <source>It must stay like this for the whole time.</source>
        <translation>Es muss die ganze Zeit so bleiben.</translation>
    </message>
    <message>
        <source>The servers have this much time after the step&apos;s event. You have as much time as you need.</source>
        <translation>So viel Zeit haben die Server nach dem Ereignis des Schritts. Du hast so viel Zeit, wie du brauchst.</translation>
    </message>
    <message>
        <source>failed</source>
        <translation>gescheitert</translation>
    </message>
    <message>
        <source>not yet</source>
        <translation>noch nicht</translation>
    </message>
    <message>
        <source>passed</source>
        <translation>bestanden</translation>
    </message>
    <message>
        <source>At most %1 s more.</source>
        <translation>Noch höchstens %1 s.</translation>
    </message>
</context>
<context>
    <name>halab::app::ChoiceButton</name>
    <message>
        <source>right</source>
        <translation>richtig</translation>
    </message>
    <message>
        <source>wrong</source>
        <translation>falsch</translation>
    </message>
</context>
<context>
    <name>halab::app::ClassPage</name>
    <message>
        <source>Done</source>
        <translation>Fertig</translation>
    </message>
    <message>
        <source>All %1</source>
        <translation>Alle %1</translation>
    </message>
    <message>
        <source>Stuck %1</source>
        <translation>Stecken fest %1</translation>
    </message>
    <message>
        <source>Done %1</source>
        <translation>Fertig %1</translation>
    </message>
    <message>
        <source>Pause all</source>
        <translation>Alle anhalten</translation>
    </message>
    <message>
        <source>Save the results</source>
        <translation>Ergebnisse speichern</translation>
    </message>
    <message>
        <source>Back</source>
        <translation>Zurück</translation>
    </message>
    <message>
        <source>Your class</source>
        <translation>Deine Klasse</translation>
    </message>
    <message>
        <source>Close the class</source>
        <translation>Klasse schließen</translation>
    </message>
    <message>
        <source>Light or dark</source>
        <translation>Hell oder dunkel</translation>
    </message>
    <message>
        <source>Next exercise…</source>
        <translation>Nächste Übung…</translation>
    </message>
    <message>
        <source>Table</source>
        <translation>Tabelle</translation>
    </message>
    <message>
        <source>To join, run  halab --class %1  or choose Class, Join a class… and enter this code:</source>
        <translation>Zum Beitreten  halab --class %1  starten, oder im Menü Klasse „Einer Klasse beitreten…“ wählen und diesen Code eingeben:</translation>
    </message>
    <message>
        <source>Nobody has joined yet</source>
        <translation>Noch ist niemand beigetreten</translation>
    </message>
    <message>
        <source>No students match this filter</source>
        <translation>Dieser Filter passt auf niemanden</translation>
    </message>
    <message>
        <source>%1 of %2 students connected</source>
        <translation>%1 von %2 Studierenden verbunden</translation>
    </message>
    <message>
        <source>%1 done</source>
        <translation>%1 fertig</translation>
    </message>
    <message>
        <source>%1 stuck</source>
        <translation>%1 stecken fest</translation>
    </message>
    <message>
        <source>Resume all</source>
        <translation>Alle fortsetzen</translation>
    </message>
    <message>
        <source>Could not save the results: %1</source>
        <translation>Die Ergebnisse konnten nicht gespeichert werden: %1</translation>
    </message>
    <message>
        <source>Open another exercise for the whole class. Results so far are kept.</source>
        <translation>Für die ganze Klasse eine andere Übung öffnen. Bisherige Ergebnisse bleiben erhalten.</translation>
    </message>
    <message>
        <source>Pause the labs of all students</source>
        <translation>Die Labs aller Studierenden anhalten</translation>
    </message>
    <message>
        <source>Show the seats as a table that you can sort (Ctrl+L)</source>
        <translation>Die Plätze als sortierbare Tabelle zeigen (Strg+L)</translation>
    </message>
    <message>
        <source>Predictions</source>
        <translation>Vorhersagen</translation>
    </message>
    <message>
        <source>Answers</source>
        <translation>Antworten</translation>
    </message>
    <message>
        <source>Stuck: no check has passed for 3 minutes, and there is nothing to wait for</source>
        <translation>Steckt fest: Seit 3 Minuten wurde keine Prüfung bestanden, und es gibt nichts abzuwarten</translation>
    </message>
    <message>
        <source>To join, open %1 in a browser. In an installed HA Lab, enter this code:</source>
        <translation>Zum Mitmachen %1 im Browser öffnen. In einem installierten HA Lab diesen Code eingeben:</translation>
    </message>
    <message>
        <source>Results as a &amp;spreadsheet…</source>
        <translation>Ergebnisse als &amp;Tabelle…</translation>
    </message>
    <message>
        <source>&amp;Certificates and report…</source>
        <translation>&amp;Zertifikate und Bericht…</translation>
    </message>
    <message>
        <source>Spreadsheets (*.xlsx);;Text with commas (*.csv);;All files (*)</source>
        <translation>Tabellen (*.xlsx);;Text mit Kommas (*.csv);;Alle Dateien (*)</translation>
    </message>
    <message>
        <source>Save…</source>
        <translation>Speichern…</translation>
    </message>
    <message>
        <source>Save a spreadsheet (Ctrl+S), or the certificates</source>
        <translation>Eine Tabelle speichern (Strg+S) oder die Zertifikate</translation>
    </message>
    <message>
        <source>Show on the wall</source>
        <translation>An der Wand zeigen</translation>
    </message>
    <message>
        <source>Show address, code, exercise and time on the projector, without names and answers (F5)</source>
        <translation>Adresse, Code, Übung und Uhrzeit auf dem Beamer zeigen, ohne Namen und Antworten (F5)</translation>
    </message>
    <message>
        <source>exercise not opened: %1</source>
        <translation>Übung nicht geöffnet: %1</translation>
    </message>
    <message>
        <source>You changed the files of this exercise. The students still have the earlier version.</source>
        <translation>Du hast die Dateien dieser Übung geändert. Die Studierenden haben noch die frühere Fassung.</translation>
    </message>
    <message>
        <source>Send it again…</source>
        <translation>Erneut senden…</translation>
    </message>
</context>
<context>
    <name>halab::app::ClassStrip</name>
    <message>
        <source>Leave the class</source>
        <translation>Klasse verlassen</translation>
    </message>
    <message>
        <source>Your teacher: %1</source>
        <translation>Deine Lehrkraft: %1</translation>
    </message>
    <message>
        <source>Dismiss</source>
        <translation>Ausblenden</translation>
    </message>
    <message>
        <source>Change name…</source>
        <translation>Namen ändern…</translation>
    </message>
    <message>
        <source>Back to the class</source>
        <translation>Zurück zur Klasse</translation>
    </message>
    <message>
        <source>You were in a class as %1. Your seat and your points are still there.</source>
        <translation>Du warst als %1 in einer Klasse. Dein Platz und deine Punkte sind noch da.</translation>
    </message>
    <message>
        <source>Open the exercise</source>
        <translation>Übung öffnen</translation>
    </message>
    <message>
        <source>Join with another name…</source>
        <translation>Mit anderem Namen beitreten…</translation>
    </message>
    <message>
        <source>The seat of %1 is in use in another tab or window. Work here does not count for it.</source>
        <translation>Der Platz von %1 wird in einem anderen Tab oder Fenster benutzt. Die Arbeit hier zählt nicht dafür.</translation>
    </message>
</context>
<context>
    <name>halab::app::ClusterCapture</name>
    <message>
        <source>Your changes to %1 are back and loaded.</source>
        <translation>Deine Änderungen an %1 sind wieder da und geladen.</translation>
    </message>
    <message>
        <source>Your changes to %1 are back under Configuration. Apply them there.</source>
        <translation>Deine Änderungen an %1 stehen wieder unter Konfiguration. Wende sie dort an.</translation>
    </message>
</context>
<context>
    <name>halab::app::ClusterEditing</name>
    <message>
        <source>Changes</source>
        <translation>Änderungen</translation>
    </message>
    <message>
        <source>The lines that your edits change appear here.</source>
        <translation>Hier erscheinen die Zeilen, die du änderst.</translation>
    </message>
    <message>
        <source>You cannot change the cluster in the past. Go back to live first.</source>
        <translation>In der Vergangenheit kannst du den Cluster nicht ändern. Geh zuerst zurück zu live.</translation>
    </message>
    <message>
        <source>Preview: %1</source>
        <translation>Vorschau: %1</translation>
    </message>
    <message>
        <source>Done: %1</source>
        <translation>Erledigt: %1</translation>
    </message>
    <message>
        <source>Undone: %1</source>
        <translation>Zurückgenommen: %1</translation>
    </message>
</context>
<context>
    <name>halab::app::ClusterPage</name>
    <message>
        <source>All exercises</source>
        <translation>Alle Übungen</translation>
    </message>
    <message>
        <source>Your own cluster</source>
        <translation>Dein eigener Cluster</translation>
    </message>
    <message>
        <source>Light or dark</source>
        <translation>Hell oder dunkel</translation>
    </message>
    <message>
        <source>%1 cannot be opened</source>
        <translation>%1 lässt sich nicht öffnen</translation>
    </message>
    <message>
        <source>All nodes run inside HA Lab and use only addresses in 127.0.0.0/8</source>
        <translation>Alle Knoten laufen in HA Lab und benutzen nur Adressen aus 127.0.0.0/8</translation>
    </message>
    <message>
        <source>Recent clusters</source>
        <translation>Zuletzt geöffnete Cluster</translation>
    </message>
    <message>
        <source>Show all</source>
        <translation>Alle zeigen</translation>
    </message>
    <message>
        <source>Choose configuration files of Prometheus and Alertmanager</source>
        <translation>Konfigurationsdateien von Prometheus und Alertmanager wählen</translation>
    </message>
    <message>
        <source>Choose a folder with configuration files, or a saved cluster</source>
        <translation>Einen Ordner mit Konfigurationsdateien oder einen gespeicherten Cluster wählen</translation>
    </message>
    <message>
        <source>The nodes run inside this page and reach nothing outside it</source>
        <translation>Die Knoten laufen in dieser Seite und erreichen nichts außerhalb</translation>
    </message>
    <message>
        <source>Configurations (*.yml *.yaml *.sh *.service *.container *.json *.env *.zip);;All files (*)</source>
        <translation>Konfigurationen (*.yml *.yaml *.sh *.service *.container *.json *.env *.zip);;Alle Dateien (*)</translation>
    </message>
</context>
<context>
    <name>halab::app::ClusterPanel</name>
    <message>
        <source>Ctrl+O</source>
        <translation>Ctrl+O</translation>
    </message>
    <message>
        <source>Your files</source>
        <translation>Deine Dateien</translation>
    </message>
    <message>
        <source>Your cluster</source>
        <translation>Dein Cluster</translation>
    </message>
    <message>
        <source>Open files…</source>
        <translation>Dateien öffnen…</translation>
    </message>
    <message>
        <source>Show %1 hints</source>
        <translation>%1 Hinweise zeigen</translation>
    </message>
    <message>
        <source>1 error</source>
        <translation>1 Fehler</translation>
    </message>
    <message>
        <source>%1 errors</source>
        <translation>%1 Fehler</translation>
    </message>
    <message>
        <source>1 warning</source>
        <translation>1 Warnung</translation>
    </message>
    <message>
        <source>%1 warnings</source>
        <translation>%1 Warnungen</translation>
    </message>
    <message>
        <source>1 hint</source>
        <translation>1 Hinweis</translation>
    </message>
    <message>
        <source>%1 hints</source>
        <translation>%1 Hinweise</translation>
    </message>
    <message>
        <source>Open other files…</source>
        <translation>Andere Dateien öffnen…</translation>
    </message>
    <message>
        <source>✓ No problems found in this cluster.</source>
        <translation>✓ Keine Probleme in diesem Cluster gefunden.</translation>
    </message>
    <message>
        <source>Not checked yet.</source>
        <translation>Noch nicht geprüft.</translation>
    </message>
    <message>
        <source>Could not fix this: %1</source>
        <translation>Das ließ sich nicht beheben: %1</translation>
    </message>
    <message>
        <source>%1 has a different text there now. Correct it on its page Configuration.</source>
        <translation>%1 hat dort inzwischen einen anderen Text. Korrigiere ihn auf der Seite Konfiguration.</translation>
    </message>
    <message>
        <source>No problems found, but not everything could be checked.</source>
        <translation>Keine Probleme gefunden, aber nicht alles ließ sich prüfen.</translation>
    </message>
    <message>
        <source>Not checked:</source>
        <translation>Nicht geprüft:</translation>
    </message>
    <message>
        <source>halab check lists the other %1.</source>
        <translation>halab check nennt die übrigen %1.</translation>
    </message>
    <message>
        <source>Without %1, this cluster does not behave like yours.</source>
        <translation>Ohne %1 verhält sich dieser Cluster nicht wie deiner.</translation>
    </message>
    <message>
        <source>It runs with short intervals. Findings, weak spots, the drill and the export do not use them.</source>
        <translation>Er läuft mit kurzen Intervallen. Befunde, Schwachstellen, Ausfalltest und Export verwenden sie nicht.</translation>
    </message>
    <message>
        <source>It runs with the intervals of its files, so an alert can take minutes.</source>
        <translation>Er läuft mit den Intervallen seiner Dateien, ein Alarm kann also Minuten brauchen.</translation>
    </message>
    <message>
        <source>✓ No problems found in these files. “Weak spots” also tries what a failure would do.</source>
        <translation>✓ Keine Probleme in diesen Dateien gefunden. „Schwachstellen“ probiert auch, was ein Ausfall bewirkt.</translation>
    </message>
    <message>
        <source>How this copy differs (%1)</source>
        <translation>Was an dieser Kopie anders ist (%1)</translation>
    </message>
    <message>
        <source>The export adds a heartbeat alert and its route.</source>
        <translation>Der Export fügt einen Heartbeat-Alarm und seine Route hinzu.</translation>
    </message>
    <message>
        <source>Apply to my files…</source>
        <translation>Auf meine Dateien anwenden…</translation>
    </message>
    <message>
        <source>Make it a pair</source>
        <translation>Zum Paar machen</translation>
    </message>
</context>
<context>
    <name>halab::app::ClusterTools</name>
    <message>
        <source>Guide</source>
        <translation>Anleitung</translation>
    </message>
    <message>
        <source>Fire an alert</source>
        <translation>Alarm auslösen</translation>
    </message>
    <message>
        <source>Settings</source>
        <translation>Einstellungen</translation>
    </message>
</context>
<context>
    <name>halab::app::CommandCard</name>
    <message>
        <source>Copy</source>
        <translation>Kopieren</translation>
    </message>
    <message>
        <source>Copy the command</source>
        <translation>Befehl kopieren</translation>
    </message>
</context>
<context>
    <name>halab::app::ComparePage</name>
    <message>
        <source>%1 firing</source>
        <translation>%1 firing</translation>
    </message>
    <message>
        <source>%1 resolved</source>
        <translation>%1 resolved</translation>
    </message>
    <message>
        <source>%1 firing, %2 resolved</source>
        <translation>%1 firing, %2 resolved</translation>
    </message>
    <message>
        <source>seen</source>
        <translation>gesehen</translation>
    </message>
    <message>
        <source>%1 lines</source>
        <translation>%1 Zeilen</translation>
    </message>
    <message>
        <source>Silences</source>
        <translation>Silences</translation>
    </message>
    <message>
        <source>Alerts</source>
        <translation>Alarme</translation>
    </message>
    <message>
        <source>Configuration</source>
        <translation>Konfiguration</translation>
    </message>
    <message>
        <source>Targets</source>
        <translation>Targets</translation>
    </message>
    <message>
        <source>Rules</source>
        <translation>Regeln</translation>
    </message>
    <message>
        <source> and </source>
        <translation> und </translation>
    </message>
    <message>
        <source>in use</source>
        <translation>in Benutzung</translation>
    </message>
    <message>
        <source>Notification log</source>
        <translation>Benachrichtigungsprotokoll</translation>
    </message>
    <message>
        <source>Alertmanagers it sees</source>
        <translation>Alertmanager, die er sieht</translation>
    </message>
    <message>
        <source>First node</source>
        <translation>Erster Knoten</translation>
    </message>
    <message>
        <source>Second node</source>
        <translation>Zweiter Knoten</translation>
    </message>
    <message>
        <source>This lab has only one node of each kind, so there is nothing to compare.</source>
        <translation>Dieses Lab hat von jeder Art nur einen Knoten. Es gibt also nichts zu vergleichen.</translation>
    </message>
    <message>
        <source>No answer from %1.</source>
        <translation>Keine Antwort von %1.</translation>
    </message>
    <message>
        <source>No differences.</source>
        <translation>Keine Unterschiede.</translation>
    </message>
    <message>
        <source>1 difference.</source>
        <translation>1 Unterschied.</translation>
    </message>
    <message>
        <source>%1 differences.</source>
        <translation>%1 Unterschiede.</translation>
    </message>
    <message>
        <source>No differences in targets, rules and alerts. Stored samples are not compared.</source>
        <translation>Keine Unterschiede bei Targets, Regeln und Alarmen. Gespeicherte Messwerte werden nicht verglichen.</translation>
    </message>
</context>
<context>
    <name>halab::app::CompletionPopup</name>
    <message>
        <source>metric</source>
        <translation>Metrik</translation>
    </message>
    <message>
        <source>function</source>
        <translation>Funktion</translation>
    </message>
    <message>
        <source>aggregation</source>
        <translation>Aggregation</translation>
    </message>
    <message>
        <source>keyword</source>
        <translation>Schlüsselwort</translation>
    </message>
    <message>
        <source>label</source>
        <translation>Label</translation>
    </message>
    <message>
        <source>value</source>
        <translation>Wert</translation>
    </message>
    <message>
        <source>duration</source>
        <translation>Dauer</translation>
    </message>
    <message>
        <source>Completions</source>
        <translation>Vorschläge</translation>
    </message>
</context>
<context>
    <name>halab::app::ConfigurationPage</name>
    <message>
        <source>%1 of %2</source>
        <translation>%1 von %2</translation>
    </message>
    <message>
        <source>1 line differs</source>
        <translation>1 Zeile geändert</translation>
    </message>
    <message>
        <source>%1 lines differ</source>
        <translation>%1 Zeilen geändert</translation>
    </message>
    <message>
        <source>%1, changed</source>
        <translation>%1, geändert</translation>
    </message>
    <message>
        <source>line %1</source>
        <translation>Zeile %1</translation>
    </message>
    <message>
        <source>line %1 of %2</source>
        <translation>Zeile %1 von %2</translation>
    </message>
    <message>
        <source>%1 did not start: %2</source>
        <translation>%1 ist nicht gestartet: %2</translation>
    </message>
    <message>
        <source>In use.</source>
        <translation>In Benutzung.</translation>
    </message>
    <message>
        <source>In use since %1.</source>
        <translation>In Benutzung seit %1.</translation>
    </message>
    <message>
        <source>Restart</source>
        <translation>Neu starten</translation>
    </message>
    <message>
        <source>Start</source>
        <translation>Starten</translation>
    </message>
    <message>
        <source>Configuration</source>
        <translation>Konfiguration</translation>
    </message>
    <message>
        <source>Files</source>
        <translation>Dateien</translation>
    </message>
    <message>
        <source>Compared with the lab&apos;s file</source>
        <translation>Verglichen mit der Datei des Labs</translation>
    </message>
    <message>
        <source>Undo</source>
        <translation>Rückgängig</translation>
    </message>
    <message>
        <source>Reload</source>
        <translation>Neu laden</translation>
    </message>
    <message>
        <source>%1 would not start with its flags: %2</source>
        <translation>%1 würde mit seinen Flags nicht starten: %2</translation>
    </message>
    <message>
        <source>Reset all</source>
        <translation>Zurücksetzen</translation>
    </message>
    <message>
        <source>Reset flags</source>
        <translation>Flags zurücksetzen</translation>
    </message>
    <message>
        <source>read-only: has invisible characters</source>
        <translation>nur lesbar: enthält unsichtbare Zeichen</translation>
    </message>
    <message>
        <source>same as in the lab</source>
        <translation>gleich</translation>
    </message>
    <message>
        <source> The node still uses the version loaded at %1.</source>
        <translation> Der Knoten benutzt weiter die Version, die er um %1 geladen hat.</translation>
    </message>
    <message>
        <source>%1 is paused. Resume it to load your changes.</source>
        <translation>%1 ist angehalten. Setz ihn fort, um deine Änderungen zu laden.</translation>
    </message>
    <message>
        <source>The node would not start with these flags: %1</source>
        <translation>Mit diesen Flags würde der Knoten nicht starten: %1</translation>
    </message>
    <message>
        <source>%1 would not start: error in %2.</source>
        <translation>%1 würde nicht starten: Fehler in %2.</translation>
    </message>
    <message>
        <source>%1 is not running. It loads this when it starts.</source>
        <translation>%1 läuft nicht. Er lädt das beim Start.</translation>
    </message>
    <message>
        <source>Reload failed: %1</source>
        <translation>Neu laden fehlgeschlagen: %1</translation>
    </message>
    <message>
        <source>error in %1.</source>
        <translation>Fehler in %1.</translation>
    </message>
    <message>
        <source>A reload would fail: error in %1.</source>
        <translation>Neu laden würde fehlschlagen: Fehler in %1.</translation>
    </message>
    <message>
        <source>Restart %1 to apply the changed flags.</source>
        <translation>Starte %1 neu, um die geänderten Flags anzuwenden.</translation>
    </message>
    <message>
        <source>Not loaded yet. Reload %1 to apply your changes.</source>
        <translation>Noch nicht geladen. Lade %1 neu, um deine Änderungen anzuwenden.</translation>
    </message>
    <message>
        <source>%1 is loading it…</source>
        <translation>%1 lädt es…</translation>
    </message>
    <message>
        <source>Restarts the node with these files and flags</source>
        <translation>Startet den Knoten mit diesen Dateien und Flags neu</translation>
    </message>
    <message>
        <source>Not applied yet.</source>
        <translation>Noch nicht angewendet.</translation>
    </message>
    <message>
        <source>Apply</source>
        <translation>Anwenden</translation>
    </message>
    <message>
        <source>1 flag differs</source>
        <translation>1 Flag weicht ab</translation>
    </message>
    <message>
        <source>%1 flags differ</source>
        <translation>%1 Flags weichen ab</translation>
    </message>
    <message>
        <source>Apply failed: %1</source>
        <translation>Anwenden fehlgeschlagen: %1</translation>
    </message>
    <message>
        <source>Apply would fail: error in %1.</source>
        <translation>Anwenden würde fehlschlagen: Fehler in %1.</translation>
    </message>
    <message>
        <source>Applies the manifests, like kubectl apply (Ctrl+S)</source>
        <translation>Wendet die Manifeste an, wie kubectl apply (Strg+S)</translation>
    </message>
    <message>
        <source>Makes the node load its files again, like SIGHUP (Ctrl+S)</source>
        <translation>Lässt den Knoten seine Dateien neu laden, wie SIGHUP (Strg+S)</translation>
    </message>
    <message>
        <source>Takes back your last change in the editor. The node loads nothing yet.</source>
        <translation>Nimmt die letzte Änderung im Editor zurück. Der Knoten lädt noch nichts.</translation>
    </message>
    <message>
        <source>Puts the lab&apos;s files and flags into the editor. The node loads nothing yet.</source>
        <translation>Setzt Dateien und Flags im Editor auf die Vorgabe zurück. Der Knoten lädt noch nichts.</translation>
    </message>
    <message>
        <source>All replicas</source>
        <translation>Alle Replikate</translation>
    </message>
    <message>
        <source>Reload and Restart also apply your change to the other replicas</source>
        <translation>Neuladen und Neustart wenden die Änderung auch auf die anderen Replikate an</translation>
    </message>
    <message>
        <source>%1 differs where you made this change. Edit it separately.</source>
        <translation>%1 weicht an der geänderten Stelle ab und muss einzeln bearbeitet werden.</translation>
    </message>
</context>
<context>
    <name>halab::app::CostChart</name>
    <message>
        <source>Chart of the samples that each server scrapes</source>
        <translation>Diagramm der Messwerte, die jeder Server scrapt</translation>
    </message>
    <message>
        <source>%1 samples per second</source>
        <translation>%1 Messwerte pro Sekunde</translation>
    </message>
    <message>
        <source>%1
down for %2</source>
        <translation>%1
ausgefallen für %2</translation>
    </message>
</context>
<context>
    <name>halab::app::CourseDay</name>
    <message>
        <source>There is no exercise “%1”. Remove it from the plan.</source>
        <translation>Es gibt keine Übung „%1“. Entferne sie aus dem Plan.</translation>
    </message>
    <message>
        <source>Could not save the certificates: %1</source>
        <translation>Die Zertifikate konnten nicht gespeichert werden: %1</translation>
    </message>
    <message>
        <source>The certificates of all students and the report of the class are in %1.</source>
        <translation>Die Zertifikate aller Studierenden und der Bericht über die Klasse sind in %1.</translation>
    </message>
    <message>
        <source>Choose a folder for the certificates</source>
        <translation>Ordner für die Zertifikate wählen</translation>
    </message>
    <message>
        <source>Your certificate lists the exercises that you have completed with at least %1 points. Complete one first.</source>
        <translation>Dein Zertifikat nennt die Übungen, die du mit mindestens %1 Punkten abgeschlossen hast. Schließe zuerst eine ab.</translation>
    </message>
    <message>
        <source>Could not save the certificate: %1</source>
        <translation>Das Zertifikat konnte nicht gespeichert werden: %1</translation>
    </message>
    <message>
        <source>Save my certificate</source>
        <translation>Mein Zertifikat speichern</translation>
    </message>
    <message>
        <source>PDF (*.pdf)</source>
        <translation>PDF (*.pdf)</translation>
    </message>
    <message>
        <source>Certificate</source>
        <translation>Zertifikat</translation>
    </message>
    <message>
        <source>%1 (own lab)</source>
        <translation>%1 (eigenes Lab)</translation>
    </message>
    <message>
        <source>“%1” cannot be played as it is now.</source>
        <translation>„%1“ lässt sich so nicht spielen.</translation>
    </message>
</context>
<context>
    <name>halab::app::CourseFilter</name>
    <message>
        <source>Ways through the course</source>
        <translation>Wege durch den Kurs</translation>
    </message>
    <message>
        <source>Whole course</source>
        <translation>Ganzer Kurs</translation>
    </message>
    <message>
        <source>Beginner</source>
        <translation>Einsteiger</translation>
    </message>
    <message>
        <source>Operator</source>
        <translation>Betrieb</translation>
    </message>
    <message>
        <source>Expert</source>
        <translation>Profi</translation>
    </message>
</context>
<context>
    <name>halab::app::DecisionsPage</name>
    <message>
        <source>ready</source>
        <translation>bereit</translation>
    </message>
    <message>
        <source>settling</source>
        <translation>noch nicht bereit</translation>
    </message>
    <message>
        <source>Position</source>
        <translation>Position</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 von %2</translation>
    </message>
    <message>
        <source>Place in the cluster</source>
        <translation>Platz im Cluster</translation>
    </message>
    <message>
        <source>%1 (number %2 of %3)</source>
        <translation>%1 (Nummer %2 von %3)</translation>
    </message>
    <message>
        <source>Alertmanagers that it sees</source>
        <translation>Alertmanager, die er sieht</translation>
    </message>
    <message>
        <source>Notifications sent</source>
        <translation>Gesendete Benachrichtigungen</translation>
    </message>
    <message>
        <source>%1 has not received an alert yet. This page will explain each of its decisions, including the decision not to notify.</source>
        <translation>%1 hat noch keinen Alarm erhalten. Diese Seite erklärt dann jede Entscheidung, auch die, nicht zu benachrichtigen.</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>unbekannt</translation>
    </message>
</context>
<context>
    <name>halab::app::DesignCommandBar</name>
    <message>
        <source>Fire an alert</source>
        <translation>Alarm auslösen</translation>
    </message>
    <message>
        <source>Make the Prometheus servers send an alert (Ctrl+Shift+F)</source>
        <translation>Die Prometheus-Server einen Alarm senden lassen (Strg+Umschalt+F)</translation>
    </message>
    <message>
        <source>Save</source>
        <translation>Speichern</translation>
    </message>
    <message>
        <source>Save the design to a folder (Ctrl+S)</source>
        <translation>Den Entwurf in einem Ordner speichern (Strg+S)</translation>
    </message>
    <message>
        <source>Export…</source>
        <translation>Exportieren…</translation>
    </message>
    <message>
        <source>Write the files for real servers (Ctrl+Shift+S)</source>
        <translation>Schreibt die Dateien für echte Server (Strg+Umschalt+S)</translation>
    </message>
</context>
<context>
    <name>halab::app::DesignDrafts</name>
    <message>
        <source>Restore draft</source>
        <translation>Entwurf wiederherstellen</translation>
    </message>
    <message>
        <source>Discard draft…</source>
        <translation>Entwurf verwerfen…</translation>
    </message>
    <message>
        <source>Discard this draft?</source>
        <translation>Diesen Entwurf verwerfen?</translation>
    </message>
    <message>
        <source>You lose the changes that you have not saved.</source>
        <translation>Deine ungespeicherten Änderungen gehen verloren.</translation>
    </message>
    <message>
        <source>Discard</source>
        <translation>Verwerfen</translation>
    </message>
    <message>
        <source>Not now</source>
        <translation>Nicht jetzt</translation>
    </message>
    <message>
        <source>The cluster “%1” has unsaved changes from %2.</source>
        <translation>Der Cluster „%1“ hat ungespeicherte Änderungen vom %2.</translation>
    </message>
    <message>
        <source>Dismiss</source>
        <translation>Ausblenden</translation>
    </message>
    <message>
        <source>This draft is damaged, and cannot be restored.</source>
        <translation>Dieser Entwurf ist beschädigt und lässt sich nicht wiederherstellen.</translation>
    </message>
    <message>
        <source>The draft is restored.</source>
        <translation>Der Entwurf ist wiederhergestellt.</translation>
    </message>
    <message>
        <source>HA Lab could not write a draft, so save your cluster yourself. %1</source>
        <translation>HA Lab konnte keinen Entwurf schreiben. Speichere deinen Cluster daher selbst. %1</translation>
    </message>
</context>
<context>
    <name>halab::app::DesignPalette</name>
    <message>
        <source>Machine</source>
        <translation>Maschine</translation>
    </message>
    <message>
        <source>Add a machine</source>
        <translation>Maschine hinzufügen</translation>
    </message>
    <message>
        <source>Targets</source>
        <translation>Targets</translation>
    </message>
    <message>
        <source>Add a job with the addresses to scrape</source>
        <translation>Einen Job mit den Adressen zum Scrapen hinzufügen</translation>
    </message>
    <message>
        <source>Rule</source>
        <translation>Regel</translation>
    </message>
    <message>
        <source>Add an alerting rule</source>
        <translation>Eine Alarmregel hinzufügen</translation>
    </message>
    <message>
        <source>Receiver</source>
        <translation>Empfänger</translation>
    </message>
    <message>
        <source>Add Slack, PagerDuty, e-mail, a webhook or a heartbeat</source>
        <translation>Slack, PagerDuty, E-Mail, einen Webhook oder einen Heartbeat hinzufügen</translation>
    </message>
    <message>
        <source>More…</source>
        <translation>Mehr…</translation>
    </message>
    <message>
        <source>Add a store for samples</source>
        <translation>Einen Speicher für Samples hinzufügen</translation>
    </message>
    <message>
        <source>Add a target that runs only in the lab</source>
        <translation>Ein Target hinzufügen, das nur im Lab läuft</translation>
    </message>
    <message>
        <source>Add a receiver that runs only in the lab</source>
        <translation>Einen Empfänger hinzufügen, der nur im Lab läuft</translation>
    </message>
</context>
<context>
    <name>halab::app::DrillDetailsView</name>
    <message>
        <source>Why</source>
        <translation>Warum</translation>
    </message>
    <message>
        <source>What helps</source>
        <translation>Was hilft</translation>
    </message>
    <message>
        <source>Without any failure</source>
        <translation>Ohne jeden Ausfall</translation>
    </message>
    <message>
        <source>What happens</source>
        <translation>Was geschieht</translation>
    </message>
    <message>
        <source>The drill ended before it found the cause.</source>
        <translation>Der Ausfalltest endete, bevor er die Ursache fand.</translation>
    </message>
    <message>
        <source>The drill looks for the cause when all runs are done.</source>
        <translation>Der Ausfalltest sucht die Ursache, wenn alle Läufe fertig sind.</translation>
    </message>
    <message>
        <source>The promises</source>
        <translation>Die Zusagen</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>Not tried</source>
        <translation>Nicht ausprobiert</translation>
    </message>
    <message>
        <source>Assumed</source>
        <translation>Angenommen</translation>
    </message>
    <message>
        <source>Who gets what when nothing fails</source>
        <translation>Wer was bekommt, wenn nichts ausfällt</translation>
    </message>
    <message>
        <source>What was tried</source>
        <translation>Was versucht wurde</translation>
    </message>
    <message>
        <source>What may help (not tried)</source>
        <translation>Was helfen kann (nicht versucht)</translation>
    </message>
    <message>
        <source>This is expected of any pair</source>
        <translation>Das ist bei jedem Paar zu erwarten</translation>
    </message>
</context>
<context>
    <name>halab::app::DrillPage</name>
    <message>
        <source>Drill: %1</source>
        <translation>Ausfalltest: %1</translation>
    </message>
    <message>
        <source>Trying each failure…</source>
        <translation>Jeder Ausfall wird durchgespielt…</translation>
    </message>
    <message>
        <source>The drill runs a simulated copy of this cluster. No notification leaves it.</source>
        <translation>Der Ausfalltest läuft auf einer simulierten Kopie dieses Clusters. Keine Benachrichtigung verlässt sie.</translation>
    </message>
    <message>
        <source>Not tried: %1</source>
        <translation>Nicht ausprobiert: %1</translation>
    </message>
    <message>
        <source>Assumed: %1</source>
        <translation>Angenommen: %1</translation>
    </message>
    <message>
        <source>%1 of %2 runs</source>
        <translation>%1 von %2 Läufen</translation>
    </message>
    <message>
        <source>Stopped after %1 of %2 runs</source>
        <translation>Nach %1 von %2 Läufen abgebrochen</translation>
    </message>
    <message>
        <source>Looking for the causes…</source>
        <translation>Die Ursachen werden gesucht…</translation>
    </message>
    <message>
        <source>Try again</source>
        <translation>Noch einmal versuchen</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>Limits</source>
        <translation>Grenzen</translation>
    </message>
    <message>
        <source>Finding</source>
        <translation>Befund</translation>
    </message>
    <message>
        <source>Next (%1 of %2)</source>
        <translation>Weiter (%1 von %2)</translation>
    </message>
    <message>
        <source>First finding</source>
        <translation>Erster Befund</translation>
    </message>
    <message>
        <source>Recording…</source>
        <translation>Wird aufgezeichnet…</translation>
    </message>
    <message>
        <source>Watch it</source>
        <translation>Ansehen</translation>
    </message>
    <message>
        <source>Could not fix this: %1</source>
        <translation>Das ließ sich nicht beheben: %1</translation>
    </message>
    <message>
        <source>The cluster in this window has the fix now. Your files are not changed.</source>
        <translation>Der Cluster in diesem Fenster hat jetzt die Korrektur. Deine Dateien bleiben unverändert.</translation>
    </message>
    <message>
        <source>Only the drill&apos;s copy has the fix. The cluster and your files are not changed.</source>
        <translation>Nur die Kopie des Ausfalltests hat die Korrektur. Der Cluster und deine Dateien bleiben unverändert.</translation>
    </message>
    <message>
        <source>The last fix was taken back.</source>
        <translation>Die letzte Korrektur wurde zurückgenommen.</translation>
    </message>
    <message>
        <source>Parts of this page</source>
        <translation>Teile dieser Seite</translation>
    </message>
    <message>
        <source>Back</source>
        <translation>Zurück</translation>
    </message>
    <message>
        <source>Progress of the drill</source>
        <translation>Fortschritt des Ausfalltests</translation>
    </message>
    <message>
        <source>SIMULATED</source>
        <translation>SIMULIERT</translation>
    </message>
    <message>
        <source>Light or dark</source>
        <translation>Hell oder dunkel</translation>
    </message>
    <message>
        <source>Undo</source>
        <translation>Rückgängig</translation>
    </message>
    <message>
        <source>The worst found. Filled: a configuration can prevent it. Outlined: none can.</source>
        <translation>Das schlechteste gefundene Ergebnis. Gefüllt: Eine Konfiguration kann es verhindern. Umrandet: Keine kann es.</translation>
    </message>
    <message>
        <source>Fix it and try again</source>
        <translation>Beheben und neu testen</translation>
    </message>
    <message>
        <source>Go to the next finding (F8)</source>
        <translation>Zum nächsten Befund (F8)</translation>
    </message>
    <message>
        <source>Try two failures at once</source>
        <translation>Zwei Ausfälle zugleich testen</translation>
    </message>
    <message>
        <source>This takes much longer. You can cancel it at any time.</source>
        <translation>Das dauert viel länger. Du kannst jederzeit abbrechen.</translation>
    </message>
    <message>
        <source>Could not record this run: %1</source>
        <translation>Dieser Lauf ließ sich nicht aufzeichnen: %1</translation>
    </message>
    <message>
        <source>What was not tried, and what was assumed</source>
        <translation>Was nicht ausprobiert und was angenommen wurde</translation>
    </message>
    <message>
        <source>Table</source>
        <translation>Tabelle</translation>
    </message>
    <message>
        <source>Copy a link…</source>
        <translation>Link kopieren…</translation>
    </message>
    <message>
        <source>The tab Alerts lists the others.</source>
        <translation>Die übrigen stehen unter „Alarme“.</translation>
    </message>
    <message>
        <source>Who gets what when nothing fails:</source>
        <translation>Wer was bekommt, wenn nichts ausfällt:</translation>
    </message>
    <message>
        <source>%1, about %2 left</source>
        <translation>%1, noch etwa %2</translation>
    </message>
    <message>
        <source>Alerts</source>
        <translation>Alarme</translation>
    </message>
    <message>
        <source>Who gets what when nothing fails</source>
        <translation>Wer was bekommt, wenn nichts ausfällt</translation>
    </message>
</context>
<context>
    <name>halab::app::DrillTable</name>
    <message>
        <source>If this fails…</source>
        <translation>Bei diesem Ausfall…</translation>
    </message>
    <message>
        <source>Worst found</source>
        <translation>Ergebnis</translation>
    </message>
    <message>
        <source>not tried yet</source>
        <translation>noch nicht ausprobiert</translation>
    </message>
    <message>
        <source>not judged</source>
        <translation>nicht beurteilt</translation>
    </message>
    <message>
        <source>kept</source>
        <translation>gehalten</translation>
    </message>
    <message>
        <source>cannot be avoided</source>
        <translation>unvermeidbar</translation>
    </message>
    <message>
        <source>broken</source>
        <translation>gebrochen</translation>
    </message>
    <message>
        <source>Failures and promises</source>
        <translation>Ausfälle und Zusagen</translation>
    </message>
</context>
<context>
    <name>halab::app::DurationBreakdownBar</name>
    <message>
        <source>%1 %2</source>
        <translation>%1 %2</translation>
    </message>
    <message>
        <source>%1 seconds: %2.</source>
        <translation>%1 Sekunden: %2.</translation>
    </message>
    <message>
        <source>Your answer: %1.</source>
        <translation>Deine Antwort: %1.</translation>
    </message>
    <message>
        <source>%1, %2 s</source>
        <translation>%1, %2 s</translation>
    </message>
    <message>
        <source>your answer: %1 s →</source>
        <translation>deine Antwort: %1 s →</translation>
    </message>
    <message>
        <source>your answer: %1 s</source>
        <translation>deine Antwort: %1 s</translation>
    </message>
</context>
<context>
    <name>halab::app::EditCommands</name>
    <message>
        <source>Add a link</source>
        <translation>Verbindung hinzufügen</translation>
    </message>
    <message>
        <source>Delete a link</source>
        <translation>Verbindung löschen</translation>
    </message>
    <message>
        <source>Move up</source>
        <translation>Nach oben</translation>
    </message>
    <message>
        <source>Move down</source>
        <translation>Nach unten</translation>
    </message>
    <message>
        <source>Rename…</source>
        <translation>Umbenennen…</translation>
    </message>
    <message>
        <source>Copy</source>
        <translation>Kopieren</translation>
    </message>
    <message>
        <source>Paste as a replica</source>
        <translation>Als Replikat einfügen</translation>
    </message>
    <message>
        <source>It has every link that it can have</source>
        <translation>Er hat schon jede mögliche Verbindung</translation>
    </message>
    <message>
        <source>Remove &amp;from the cluster	Del</source>
        <translation>Aus dem Cluster ent&amp;fernen	Entf</translation>
    </message>
    <message>
        <source>Select a node and copy it first.</source>
        <translation>Wähle zuerst einen Knoten und kopiere ihn.</translation>
    </message>
    <message>
        <source>Selected together: %1</source>
        <translation>Gemeinsam ausgewählt: %1</translation>
    </message>
    <message>
        <source>Only %1</source>
        <translation>Nur %1</translation>
    </message>
    <message>
        <source>Settings</source>
        <translation>Einstellungen</translation>
    </message>
</context>
<context>
    <name>halab::app::EditorOverlay</name>
    <message>
        <source>%1 leads nowhere</source>
        <translation>%1 führt ins Leere</translation>
    </message>
    <message>
        <source>%1 addresses lead nowhere</source>
        <translation>%1 Adressen führen ins Leere</translation>
    </message>
    <message>
        <source>Add machines, servers, targets and receivers with the buttons above.
Then drag from the dot on a Prometheus to an Alertmanager.</source>
        <translation>Füge mit den Knöpfen oben Maschinen, Server, Targets und Empfänger hinzu.
Zieh dann vom Punkt an einem Prometheus zu einem Alertmanager.</translation>
    </message>
</context>
<context>
    <name>halab::app::EmbeddedView</name>
    <message>
        <source>There is nothing to show here. The address needs an exercise, as in ?embed&amp;lab=silence-sync, or the part after the # of a link from HA Lab.</source>
        <translation>Hier gibt es nichts zu zeigen. Die Adresse braucht eine Übung, wie in ?embed&amp;lab=silence-sync, oder den Teil nach dem # eines Links aus HA Lab.</translation>
    </message>
    <message>
        <source>Pause or continue</source>
        <translation>Anhalten oder fortsetzen</translation>
    </message>
    <message>
        <source>Start over</source>
        <translation>Von vorn</translation>
    </message>
    <message>
        <source>Open in HA Lab</source>
        <translation>In HA Lab öffnen</translation>
    </message>
    <message>
        <source>Open the whole page in a new tab</source>
        <translation>Die ganze Seite in einem neuen Tab öffnen</translation>
    </message>
    <message>
        <source>Back to live</source>
        <translation>Zurück zu live</translation>
    </message>
</context>
<context>
    <name>halab::app::EventModel</name>
    <message>
        <source>Time</source>
        <translation>Zeit</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>Knoten</translation>
    </message>
    <message>
        <source>Event</source>
        <translation>Ereignis</translation>
    </message>
    <message>
        <source>What happened</source>
        <translation>Was passiert ist</translation>
    </message>
</context>
<context>
    <name>halab::app::EventsPanel</name>
    <message>
        <source>Main events</source>
        <translation>Wichtigste Ereignisse</translation>
    </message>
    <message>
        <source>Everything</source>
        <translation>Alles</translation>
    </message>
    <message>
        <source>Decisions</source>
        <translation>Entscheidungen</translation>
    </message>
    <message>
        <source>Alerts and notifications</source>
        <translation>Alarme und Benachrichtigungen</translation>
    </message>
    <message>
        <source>Silences and log entries</source>
        <translation>Silences und Log-Einträge</translation>
    </message>
    <message>
        <source>Gossip</source>
        <translation>Gossip</translation>
    </message>
    <message>
        <source>Scrapes and targets</source>
        <translation>Scrapes und Targets</translation>
    </message>
    <message>
        <source>Events</source>
        <translation>Ereignisse</translation>
    </message>
    <message>
        <source>&amp;Copy</source>
        <translation>&amp;Kopieren</translation>
    </message>
    <message>
        <source>Fi&amp;lter</source>
        <translation>Fi&amp;lter</translation>
    </message>
    <message>
        <source>kind:alert,gossip  node:alertmanager-2  any word</source>
        <translation>kind:alert,gossip  node:alertmanager-2  irgendein Wort</translation>
    </message>
    <message>
        <source>Events %1</source>
        <translation>Ereignisse %1</translation>
    </message>
    <message>
        <source>Event filter</source>
        <translation>Ereignisfilter</translation>
    </message>
    <message>
        <source>Which events to show</source>
        <translation>Welche Ereignisse gezeigt werden</translation>
    </message>
    <message>
        <source>Custom filter</source>
        <translation>Eigener Filter</translation>
    </message>
    <message>
        <source>“%1” is not a field. Use kind: or node:, or type a word to search the text for it.</source>
        <translation>„%1“ ist kein Feld. Nimm kind: oder node:, oder tipp ein Wort ein, das im Text vorkommt.</translation>
    </message>
    <message>
        <source>None of the %1 events match this filter.</source>
        <translation>Keins der %1 Ereignisse passt zu diesem Filter.</translation>
    </message>
</context>
<context>
    <name>halab::app::EvidencePane</name>
    <message>
        <source>Pods</source>
        <translation>Pods</translation>
    </message>
    <message>
        <source>Samples</source>
        <translation>Messwerte</translation>
    </message>
    <message>
        <source>Charts</source>
        <translation>Diagramme</translation>
    </message>
    <message>
        <source>Log of %1</source>
        <translation>Log von %1</translation>
    </message>
</context>
<context>
    <name>halab::app::ExerciseRow</name>
    <message>
        <source>Builds on: %1</source>
        <translation>Setzt voraus: %1</translation>
    </message>
    <message>
        <source>done</source>
        <translation>geschafft</translation>
    </message>
    <message>
        <source>%1 of %2 points</source>
        <translation>%1 von %2 Punkten</translation>
    </message>
    <message numerus="yes">
        <source>%n minutes</source>
        <translation>
            <numerusform>%n Minute</numerusform>
            <numerusform>%n Minuten</numerusform>
        </translation>
    </message>
    <message>
        <source>next</source>
        <translation>als Nächstes</translation>
    </message>
    <message>
        <source>%1 · %2 min</source>
        <translation>%1 · %2 Min.</translation>
    </message>
    <message>
        <source>%1 points</source>
        <translation>%1 Punkte</translation>
    </message>
    <message>
        <source>%1 points to pass</source>
        <translation>%1 Punkte zum Bestehen</translation>
    </message>
    <message>
        <source>%1 of %2 to pass</source>
        <translation>%1 von %2 zum Bestehen</translation>
    </message>
    <message>
        <source>You will learn to:</source>
        <translation>Danach kannst du:</translation>
    </message>
    <message>
        <source>started</source>
        <translation>begonnen</translation>
    </message>
    <message>
        <source>Continues where you stopped: %1</source>
        <translation>Geht dort weiter, wo du aufgehört hast: %1</translation>
    </message>
    <message>
        <source>Its file has an error. Open the exercise to see where.</source>
        <translation>Ihre Datei hat einen Fehler. Öffne die Übung, um zu sehen, wo.</translation>
    </message>
    <message>
        <source>A cluster without steps</source>
        <translation>Ein Cluster ohne Schritte</translation>
    </message>
    <message>
        <source>Present “%1”</source>
        <translation>„%1“ präsentieren</translation>
    </message>
</context>
<context>
    <name>halab::app::Explainer</name>
    <message>
        <source>replay with --cluster.peer-timeout=%1</source>
        <translation>Wiederholung mit --cluster.peer-timeout=%1</translation>
    </message>
</context>
<context>
    <name>halab::app::ExportChooser</name>
    <message>
        <source>A ready-made pair on two machines</source>
        <translation>Ein fertiges Paar auf zwei Maschinen</translation>
    </message>
    <message>
        <source>A folder with your own files…</source>
        <translation>Ein Ordner mit deinen Dateien…</translation>
    </message>
    <message>
        <source>Choose a folder with configuration files, or a saved cluster</source>
        <translation>Einen Ordner mit Konfigurationsdateien oder einen gespeicherten Cluster wählen</translation>
    </message>
</context>
<context>
    <name>halab::app::ExportPage</name>
    <message>
        <source>Save %1 files…</source>
        <translation>%1 Dateien speichern…</translation>
    </message>
    <message>
        <source>%1 files will be written</source>
        <translation>%1 Dateien werden geschrieben</translation>
    </message>
    <message>
        <source>Saved. Open the folder</source>
        <translation>Gespeichert. Ordner öffnen</translation>
    </message>
    <message>
        <source>Replace</source>
        <translation>Ersetzen</translation>
    </message>
    <message>
        <source>Parts of this page</source>
        <translation>Teile dieser Seite</translation>
    </message>
    <message>
        <source>Back to the lab</source>
        <translation>Zurück zum Lab</translation>
    </message>
    <message>
        <source>Export</source>
        <translation>Export</translation>
    </message>
    <message>
        <source>Save</source>
        <translation>Speichern</translation>
    </message>
    <message>
        <source>Light or dark</source>
        <translation>Hell oder dunkel</translation>
    </message>
    <message>
        <source>Files</source>
        <translation>Dateien</translation>
    </message>
    <message>
        <source>How the file is shown</source>
        <translation>Wie die Datei gezeigt wird</translation>
    </message>
    <message>
        <source>With reasons</source>
        <translation>Mit Gründen</translation>
    </message>
    <message>
        <source>Plain text</source>
        <translation>Nur Text</translation>
    </message>
    <message>
        <source>Copy</source>
        <translation>Kopieren</translation>
    </message>
    <message>
        <source>%1, with its current files and flags. Stopped nodes are exported too, silences are not.</source>
        <translation>%1, mit den Dateien und Flags von jetzt. Gestoppte Knoten werden auch exportiert, Silences nicht.</translation>
    </message>
    <message>
        <source>Choose an empty folder for %1 files</source>
        <translation>Wähle einen leeren Ordner für %1 Dateien</translation>
    </message>
    <message>
        <source>Replace the older export?</source>
        <translation>Den älteren Export ersetzen?</translation>
    </message>
    <message>
        <source>%1 already contains other files. Choose an empty folder.</source>
        <translation>%1 enthält schon andere Dateien. Wähle einen leeren Ordner.</translation>
    </message>
    <message>
        <source>Settings</source>
        <translation>Einstellungen</translation>
    </message>
    <message>
        <source>The files are in your downloads, as one .zip.</source>
        <translation>Die Dateien sind in deinen Downloads, als eine .zip-Datei.</translation>
    </message>
    <message>
        <source>The files are tried before they are saved</source>
        <translation>Die Dateien werden vor dem Speichern ausprobiert</translation>
    </message>
    <message>
        <source>Next: save the files.</source>
        <translation>Als Nächstes: Speichere die Dateien.</translation>
    </message>
    <message>
        <source>Save an export that loses alerts?</source>
        <translation>Einen Export speichern, der Alarme verliert?</translation>
    </message>
    <message>
        <source>REPORT.md says which, and why.</source>
        <translation>REPORT.md sagt, welche und warum.</translation>
    </message>
    <message>
        <source>Save without them</source>
        <translation>Ohne sie speichern</translation>
    </message>
    <message>
        <source>Install and verify</source>
        <translation>Installieren und prüfen</translation>
    </message>
    <message>
        <source>%1 already contains an export. HA Lab replaces its own files. Your edits are kept or backed up.</source>
        <translation>%1 enthält schon einen Export. HA Lab ersetzt seine eigenen Dateien. Deine Änderungen bleiben oder werden gesichert.</translation>
    </message>
    <message>
        <source>The export in %1 has a newer release, with which alerts are lost. Choose a release, or save again.</source>
        <translation>Der Export in %1 hat eine neuere Version, mit der Alarme verloren gehen. Wähle eine Version, oder speichere noch einmal.</translation>
    </message>
</context>
<context>
    <name>halab::app::ExportSettingsForm</name>
    <message>
        <source>Where will it run?</source>
        <translation>Wo soll es laufen?</translation>
    </message>
    <message>
        <source>Timings</source>
        <translation>Intervalle</translation>
    </message>
    <message>
        <source>Production</source>
        <translation>Produktion</translation>
    </message>
    <message>
        <source>Replaces intervals in the files that are too short for production.</source>
        <translation>Ersetzt Intervalle in den Dateien, die für die Produktion zu kurz sind.</translation>
    </message>
    <message>
        <source>As in the files</source>
        <translation>Wie in den Dateien</translation>
    </message>
    <message>
        <source>Keeps the intervals in the files.</source>
        <translation>Behält die Intervalle der Dateien.</translation>
    </message>
    <message>
        <source>Addresses of the machines</source>
        <translation>Adressen der Rechner</translation>
    </message>
    <message>
        <source>Notifications go to</source>
        <translation>Benachrichtigungen gehen an</translation>
    </message>
    <message>
        <source>the receivers in the files</source>
        <translation>die Empfänger in den Dateien</translation>
    </message>
    <message>
        <source>The heartbeat goes to</source>
        <translation>Der Heartbeat geht an</translation>
    </message>
    <message>
        <source>Use a service outside your network that warns you when no heartbeat has come for 15 minutes.</source>
        <translation>Nimm einen Dienst außerhalb deines Netzes, der dich warnt, wenn 15 Minuten lang kein Heartbeat kam.</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Name</translation>
    </message>
    <message>
        <source>Tells this export from other monitoring in the same place.</source>
        <translation>Unterscheidet diesen Export von anderem Monitoring am selben Ort.</translation>
    </message>
    <message>
        <source>Namespace</source>
        <translation>Namespace</translation>
    </message>
    <message>
        <source>optional</source>
        <translation>optional</translation>
    </message>
    <message>
        <source>Address of %1</source>
        <translation>Adresse von %1</translation>
    </message>
    <message>
        <source>a service that warns you when it stops</source>
        <translation>ein Dienst, der warnt, wenn er ausbleibt</translation>
    </message>
    <message>
        <source>This has no effect. %1</source>
        <translation>Das hat keine Wirkung. %1</translation>
    </message>
    <message>
        <source>Notifications still go to the lab&apos;s webhook, which does not exist there.</source>
        <translation>Benachrichtigungen gehen noch an den Webhook des Labs, den es dort nicht gibt.</translation>
    </message>
    <message>
        <source>The heartbeat still goes to the lab&apos;s webhook, which does not exist there.</source>
        <translation>Der Heartbeat geht noch an den Webhook des Labs, den es dort nicht gibt.</translation>
    </message>
    <message>
        <source>Release of %1</source>
        <translation>Version von %1</translation>
    </message>
    <message>
        <source>Enter a release, or newest. By default, the export keeps the release in your files.</source>
        <translation>Gib eine Version oder newest ein. Ohne Angabe behält der Export die Version aus deinen Dateien.</translation>
    </message>
    <message>
        <source>Only for Debian 13</source>
        <translation>Nur für Debian 13</translation>
    </message>
    <message>
        <source>Keeps the settings and receivers that Debian 12 lacks, such as Teams.</source>
        <translation>Behält die Einstellungen und Empfänger, die Debian 12 fehlen, etwa Teams.</translation>
    </message>
    <message>
        <source>default release</source>
        <translation>Standardversion</translation>
    </message>
</context>
<context>
    <name>halab::app::ExportSummaryView</name>
    <message>
        <source>Summary of the export</source>
        <translation>Zusammenfassung des Exports</translation>
    </message>
</context>
<context>
    <name>halab::app::ExportTrial</name>
    <message>
        <source>Progress of the trial</source>
        <translation>Fortschritt des Probelaufs</translation>
    </message>
    <message>
        <source>Trying %1 of %2: %3</source>
        <translation>Probe %1 von %2: %3</translation>
    </message>
</context>
<context>
    <name>halab::app::ExpressionEditor</name>
    <message>
        <source>PromQL expression</source>
        <translation>PromQL-Ausdruck</translation>
    </message>
    <message>
        <source>PromQL, e.g. up == 0</source>
        <translation>PromQL, z. B. up == 0</translation>
    </message>
    <message numerus="yes">
        <source>%n completion(s)</source>
        <translation>
            <numerusform>%n Vorschlag</numerusform>
            <numerusform>%n Vorschläge</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>halab::app::FailurePage</name>
    <message>
        <source>The lab cannot run</source>
        <translation>Das Lab läuft nicht</translation>
    </message>
    <message>
        <source>Try again</source>
        <translation>Noch einmal versuchen</translation>
    </message>
    <message>
        <source>All exercises</source>
        <translation>Alle Übungen</translation>
    </message>
</context>
<context>
    <name>halab::app::FigureCard</name>
    <message>
        <source>CSV</source>
        <translation>CSV</translation>
    </message>
    <message>
        <source>Copy as CSV</source>
        <translation>Als CSV kopieren</translation>
    </message>
    <message>
        <source>Copies the figures for a spreadsheet</source>
        <translation>Kopiert die Zahlen für eine Tabellenkalkulation</translation>
    </message>
</context>
<context>
    <name>halab::app::FiguresPage</name>
    <message>
        <source>silence</source>
        <translation>Silence</translation>
    </message>
    <message>
        <source>changed silence</source>
        <translation>geänderte Silence</translation>
    </message>
    <message>
        <source>expired silence</source>
        <translation>beendete Silence</translation>
    </message>
    <message>
        <source>log entry</source>
        <translation>Protokolleintrag</translation>
    </message>
    <message>
        <source>How the silence spread</source>
        <translation>Wie sich die Silence verbreitete</translation>
    </message>
    <message>
        <source>New silence…</source>
        <translation>Neue Silence…</translation>
    </message>
    <message>
        <source>Which silence or log entry</source>
        <translation>Welche Silence oder welcher Protokolleintrag</translation>
    </message>
    <message>
        <source>Latest silence</source>
        <translation>Neueste Silence</translation>
    </message>
    <message>
        <source>Latest log entry</source>
        <translation>Neuester Protokolleintrag</translation>
    </message>
    <message>
        <source>What double scraping costs</source>
        <translation>Was doppeltes Scrapen kostet</translation>
    </message>
    <message>
        <source>How a silence spreads</source>
        <translation>Wie sich eine Silence verbreitet</translation>
    </message>
    <message>
        <source>How the %1 spread</source>
        <translation>Verbreitung: %1</translation>
    </message>
    <message>
        <source>measured</source>
        <translation>gemessen</translation>
    </message>
    <message>
        <source>expected on average</source>
        <translation>im Mittel erwartet</translation>
    </message>
    <message>
        <source>When each Alertmanager received it</source>
        <translation>Ankunft auf jedem Alertmanager</translation>
    </message>
    <message>
        <source>created here</source>
        <translation>hier entstanden</translation>
    </message>
    <message>
        <source>There was no silence at that time.</source>
        <translation>Zu dieser Zeit gab es keine Silence.</translation>
    </message>
    <message>
        <source>No silence yet. Create one to see how it spreads to the other Alertmanagers.</source>
        <translation>Noch keine Silence. Leg eine an, um zu sehen, wie sie sich auf die anderen Alertmanager verbreitet.</translation>
    </message>
    <message>
        <source>95 % of cases</source>
        <translation>95 % der Fälle</translation>
    </message>
    <message>
        <source>No target has been scraped by two servers yet.</source>
        <translation>Noch kein Target wurde von zwei Servern gescrapt.</translation>
    </message>
    <message>
        <source>samples per second, %1 target every %2 s</source>
        <translation>Messwerte pro Sekunde, %1 Target alle %2 s</translation>
    </message>
    <message>
        <source>samples per second, %1 targets every %2 s</source>
        <translation>Messwerte pro Sekunde, %1 Targets alle %2 s</translation>
    </message>
</context>
<context>
    <name>halab::app::FileEditor</name>
    <message>
        <source>Configuration file</source>
        <translation>Konfigurationsdatei</translation>
    </message>
    <message numerus="yes">
        <source>… %n more line(s)</source>
        <translation>
            <numerusform>… %n weitere Zeile</numerusform>
            <numerusform>… %n weitere Zeilen</numerusform>
        </translation>
    </message>
    <message>
        <source>A bar marks lines that differ from the lab&apos;s file. Click it to restore them.</source>
        <translation>Ein Balken markiert Zeilen, die von der Datei des Labs abweichen. Klick darauf, um sie zurückzusetzen.</translation>
    </message>
    <message>
        <source>Tab moves to the next control. Press Ctrl+M to make it indent.</source>
        <translation>Tab springt zum nächsten Element. Mit Strg+M rückt es stattdessen ein.</translation>
    </message>
    <message>
        <source>Tab indents. Press Ctrl+M to make it move to the next control.</source>
        <translation>Tab rückt ein. Mit Strg+M springt es stattdessen zum nächsten Element.</translation>
    </message>
    <message>
        <source>Drop one file only. Its text replaces the text in the editor.</source>
        <translation>Leg nur eine Datei ab. Ihr Text ersetzt den Text im Editor.</translation>
    </message>
    <message>
        <source>Could not read %1: %2.</source>
        <translation>%1 ließ sich nicht lesen: %2.</translation>
    </message>
    <message>
        <source>Click a triangle to fold the lines below it (F4).</source>
        <translation>Ein Klick auf ein Dreieck klappt die Zeilen darunter ein (F4).</translation>
    </message>
</context>
<context>
    <name>halab::app::FileOpener</name>
    <message>
        <source>Open this recording</source>
        <translation>Diese Aufzeichnung öffnen</translation>
    </message>
    <message>
        <source>Explain the notifications in these logs</source>
        <translation>Die Benachrichtigungen in diesen Logs erklären</translation>
    </message>
    <message>
        <source>Open</source>
        <translation>Öffnen</translation>
    </message>
    <message>
        <source>Stay</source>
        <translation>Bleiben</translation>
    </message>
    <message>
        <source>This closes the lab that is open now.</source>
        <translation>Das jetzt offene Lab wird dabei geschlossen.</translation>
    </message>
    <message>
        <source>Load the progress in this file</source>
        <translation>Den Fortschritt aus dieser Datei laden</translation>
    </message>
    <message>
        <source>Open this link</source>
        <translation>Diesen Link öffnen</translation>
    </message>
</context>
<context>
    <name>halab::app::FinalCountdownCard</name>
    <message>
        <source>All steps are done. The last check ends in %2 s: “%1”</source>
        <translation>Alle Schritte sind geschafft. Die letzte Prüfung endet in %2 s: „%1“</translation>
    </message>
</context>
<context>
    <name>halab::app::FindBar</name>
    <message>
        <source>Find in this file</source>
        <translation>In dieser Datei suchen</translation>
    </message>
    <message>
        <source>Find</source>
        <translation>Suchen</translation>
    </message>
    <message>
        <source>Previous match</source>
        <translation>Vorheriger Treffer</translation>
    </message>
    <message>
        <source>Next match</source>
        <translation>Nächster Treffer</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Schließen</translation>
    </message>
    <message>
        <source>No match</source>
        <translation>Kein Treffer</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 von %2</translation>
    </message>
    <message>
        <source>Replace with</source>
        <translation>Ersetzen durch</translation>
    </message>
    <message>
        <source>Replace all</source>
        <translation>Alle ersetzen</translation>
    </message>
</context>
<context>
    <name>halab::app::FindingCard</name>
    <message>
        <source>error</source>
        <translation>Fehler</translation>
    </message>
    <message>
        <source>warning</source>
        <translation>Warnung</translation>
    </message>
    <message>
        <source>hint</source>
        <translation>Hinweis</translation>
    </message>
    <message>
        <source>%1, line %2</source>
        <translation>%1, Zeile %2</translation>
    </message>
    <message>
        <source>Show the file</source>
        <translation>Datei zeigen</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 von %2</translation>
    </message>
    <message>
        <source>How to fix it: %1</source>
        <translation>Abhilfe: %1</translation>
    </message>
    <message>
        <source>Fix it here</source>
        <translation>Hier beheben</translation>
    </message>
    <message>
        <source>Changes the line to: %1</source>
        <translation>Ändert die Zeile in: %1</translation>
    </message>
    <message>
        <source>fixed</source>
        <translation>behoben</translation>
    </message>
    <message>
        <source>expanded</source>
        <translation>aufgeklappt</translation>
    </message>
    <message>
        <source>collapsed</source>
        <translation>zugeklappt</translation>
    </message>
</context>
<context>
    <name>halab::app::FinishCard</name>
    <message>
        <source>Next exercise</source>
        <translation>Nächste Übung</translation>
    </message>
    <message>
        <source>All exercises</source>
        <translation>Alle Übungen</translation>
    </message>
    <message>
        <source>Start over</source>
        <translation>Von vorn</translation>
    </message>
    <message>
        <source>Next: %1</source>
        <translation>Als Nächstes: %1</translation>
    </message>
    <message>
        <source>Report…</source>
        <translation>Bericht…</translation>
    </message>
    <message>
        <source>Save the recording…</source>
        <translation>Aufzeichnung speichern…</translation>
    </message>
    <message>
        <source>WHAT IF</source>
        <translation>WAS WÄRE WENN</translation>
    </message>
    <message>
        <source>YOUR PREDICTIONS</source>
        <translation>DEINE VORHERSAGEN</translation>
    </message>
    <message>
        <source>Save a report of this run as PDF or HTML</source>
        <translation>Einen Bericht über diesen Lauf als PDF oder HTML speichern</translation>
    </message>
    <message>
        <source>Save the whole run as one small file that you can open on any machine</source>
        <translation>Den ganzen Lauf als eine kleine Datei speichern, die du auf jedem Rechner öffnen kannst</translation>
    </message>
    <message>
        <source>Export for real servers</source>
        <translation>Für echte Server exportieren</translation>
    </message>
    <message>
        <source>Play this step again with this change. Your result stays.</source>
        <translation>Diesen Schritt mit dieser Änderung noch einmal spielen. Dein Ergebnis bleibt.</translation>
    </message>
    <message>
        <source>★ Challenge won!</source>
        <translation>★ Challenge gewonnen!</translation>
    </message>
    <message>
        <source>With your earlier wins, you have found %1 of %2.</source>
        <translation>Mit deinen früheren Siegen hast du %1 von %2 gefunden.</translation>
    </message>
    <message>
        <source>The lab replayed some steps. Their times and names are those of the replay.</source>
        <translation>Das Lab hat einige Schritte nachgespielt. Ihre Zeiten und Namen stammen aus dem Nachspielen.</translation>
    </message>
    <message>
        <source>What to remember</source>
        <translation>Zum Merken</translation>
    </message>
</context>
<context>
    <name>halab::app::FirePanel</name>
    <message>
        <source>%1, %2</source>
        <translation>%1, %2</translation>
    </message>
    <message>
        <source>yes, %1</source>
        <translation>ja, %1</translation>
    </message>
    <message>
        <source>no</source>
        <translation>nein</translation>
    </message>
    <message>
        <source>firing for %1</source>
        <translation>firing seit %1</translation>
    </message>
    <message>
        <source>%1, ends in %2</source>
        <translation>%1, endet in %2</translation>
    </message>
    <message>
        <source>Fired by you</source>
        <translation>Von dir ausgelöst</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Schließen</translation>
    </message>
    <message>
        <source>L&amp;abels</source>
        <translation>L&amp;abels</translation>
    </message>
    <message>
        <source>when I resolve it</source>
        <translation>wenn ich ihn beende</translation>
    </message>
    <message>
        <source>after 10 seconds</source>
        <translation>nach 10 Sekunden</translation>
    </message>
    <message>
        <source>after 1 minute</source>
        <translation>nach 1 Minute</translation>
    </message>
    <message>
        <source>after 5 minutes</source>
        <translation>nach 5 Minuten</translation>
    </message>
    <message>
        <source>after 1 hour</source>
        <translation>nach 1 Stunde</translation>
    </message>
    <message>
        <source>&amp;Ends</source>
        <translation>&amp;Endet</translation>
    </message>
    <message>
        <source>What will happen</source>
        <translation>Was geschehen wird</translation>
    </message>
    <message>
        <source>Group</source>
        <translation>Gruppe</translation>
    </message>
    <message>
        <source>Receiver</source>
        <translation>Empfänger</translation>
    </message>
    <message>
        <source>Muted</source>
        <translation>Stumm</translation>
    </message>
    <message>
        <source>Ctrl+Enter</source>
        <translation>Ctrl+Enter</translation>
    </message>
    <message>
        <source>Resolve</source>
        <translation>Beenden</translation>
    </message>
    <message>
        <source>Resolve %1</source>
        <translation>%1 beenden</translation>
    </message>
    <message>
        <source>my own labels</source>
        <translation>eigene Labels</translation>
    </message>
    <message>
        <source>pasted alert %1 of %2: %3</source>
        <translation>eingefügter Alarm %1 von %2: %3</translation>
    </message>
    <message>
        <source>alerts from the clipboard</source>
        <translation>Alarme aus der Zwischenablage</translation>
    </message>
    <message>
        <source>The clipboard contains no alerts. Copy the JSON of a webhook notification, of an API response, or of amtool alert query -o json.</source>
        <translation>Die Zwischenablage enthält keine Alarme. Kopiere das JSON einer Webhook-Benachrichtigung, einer API-Antwort oder von amtool alert query -o json.</translation>
    </message>
    <message>
        <source>These are the labels of the pasted alert.</source>
        <translation>Das sind die Labels des eingefügten Alarms.</translation>
    </message>
    <message>
        <source>This is the first of %1 pasted alerts. Choose another one in the list above.</source>
        <translation>Das ist der erste von %1 eingefügten Alarmen. Wähle einen anderen in der Liste oben.</translation>
    </message>
    <message>
        <source>none while it is muted</source>
        <translation>keine, solange er stumm ist</translation>
    </message>
    <message>
        <source>%1 is firing.</source>
        <translation>%1 ist firing.</translation>
    </message>
    <message>
        <source>Not every Alertmanager accepted %1: %2</source>
        <translation>Nicht jeder Alertmanager hat %1 angenommen: %2</translation>
    </message>
    <message>
        <source>no notification yet</source>
        <translation>noch keine Benachrichtigung</translation>
    </message>
    <message>
        <source>1 notification</source>
        <translation>1 Benachrichtigung</translation>
    </message>
    <message>
        <source>%1 notifications</source>
        <translation>%1 Benachrichtigungen</translation>
    </message>
    <message>
        <source>%1 will fire as soon as the Alertmanagers have found each other.</source>
        <translation>%1 wird gesendet, sobald die Alertmanager einander gefunden haben.</translation>
    </message>
    <message>
        <source>&amp;Based on</source>
        <translation>&amp;Vorlage</translation>
    </message>
    <message>
        <source>Write one label per line, as name=&quot;value&quot;. Or paste the JSON of a webhook notification, of an API response, or of amtool.</source>
        <translation>Schreib ein Label je Zeile, als name=&quot;value&quot;. Oder füge das JSON einer Webhook-Benachrichtigung, einer API-Antwort oder von amtool ein.</translation>
    </message>
    <message>
        <source>First notification</source>
        <translation>Benachrichtigung</translation>
    </message>
    <message>
        <source>Fire alert</source>
        <translation>Alarm auslösen</translation>
    </message>
    <message>
        <source>Prometheus</source>
        <translation>Prometheus</translation>
    </message>
    <message>
        <source>Alertmanagers…</source>
        <translation>Alertmanager…</translation>
    </message>
    <message>
        <source>Fire at</source>
        <translation>Auslösen bei</translation>
    </message>
</context>
<context>
    <name>halab::app::FlagList</name>
    <message>
        <source>Flags</source>
        <translation>Flags</translation>
    </message>
    <message>
        <source>Flag</source>
        <translation>Flag</translation>
    </message>
    <message>
        <source>Add a flag</source>
        <translation>Ein Flag hinzufügen</translation>
    </message>
    <message>
        <source>new</source>
        <translation>neu</translation>
    </message>
    <message>
        <source>was %1</source>
        <translation>vorher %1</translation>
    </message>
    <message>
        <source>The node reads its flags only when it starts</source>
        <translation>Der Knoten liest seine Flags nur beim Start</translation>
    </message>
    <message>
        <source>Flags are read at startup</source>
        <translation>beim Start gelesen</translation>
    </message>
    <message>
        <source>release that HA Lab imitates</source>
        <translation>Version, die HA Lab nachahmt</translation>
    </message>
</context>
<context>
    <name>halab::app::FlagRow</name>
    <message>
        <source>Name of the new flag</source>
        <translation>Name des neuen Flags</translation>
    </message>
    <message>
        <source>Value of the new flag</source>
        <translation>Wert des neuen Flags</translation>
    </message>
    <message>
        <source>Remove this flag</source>
        <translation>Dieses Flag entfernen</translation>
    </message>
    <message>
        <source>Remove %1</source>
        <translation>%1 entfernen</translation>
    </message>
    <message>
        <source>--name=value</source>
        <translation>--Name=Wert</translation>
    </message>
</context>
<context>
    <name>halab::app::GlossaryView</name>
    <message>
        <source>Search the glossary</source>
        <translation>Im Glossar suchen</translation>
    </message>
    <message>
        <source>Glossary</source>
        <translation>Glossar</translation>
    </message>
    <message>
        <source>The glossary does not contain “%1”.</source>
        <translation>Das Glossar enthält „%1“ nicht.</translation>
    </message>
</context>
<context>
    <name>halab::app::GuideNotices</name>
    <message>
        <source>Getting ready</source>
        <translation>Wird vorbereitet</translation>
    </message>
    <message>
        <source>The cluster is starting.</source>
        <translation>Der Cluster startet.</translation>
    </message>
    <message>
        <source>Restoring your progress</source>
        <translation>Dein Stand wird geladen</translation>
    </message>
    <message>
        <source>The lab is replaying the steps that you have finished. Steps left: %1</source>
        <translation>Das Lab wiederholt die Schritte, die du geschafft hast. Noch übrig: %1</translation>
    </message>
    <message>
        <source>Waiting until: %1</source>
        <translation>Wartet noch auf: %1</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <comment>a machine, and what is done to it</comment>
        <translation>%1: %2</translation>
    </message>
</context>
<context>
    <name>halab::app::GuidePanel</name>
    <message>
        <source>Guide</source>
        <translation>Anleitung</translation>
    </message>
    <message>
        <source>Steps</source>
        <translation>Schritte</translation>
    </message>
    <message>
        <source>Next step</source>
        <translation>Nächster Schritt</translation>
    </message>
    <message>
        <source>Back to step %1</source>
        <translation>Zurück zu Schritt %1</translation>
    </message>
    <message>
        <source>Back to the result</source>
        <translation>Zurück zum Ergebnis</translation>
    </message>
    <message>
        <source>Show the result</source>
        <translation>Ergebnis zeigen</translation>
    </message>
    <message>
        <source>The lab is not running. The reason is shown next to this panel.</source>
        <translation>Das Lab läuft nicht. Der Grund steht neben dieser Anleitung.</translation>
    </message>
    <message>
        <source>The lab waits until you go on.</source>
        <translation>Das Lab wartet, bis du weitergehst.</translation>
    </message>
    <message>
        <source>Try it</source>
        <translation>Ausprobieren</translation>
    </message>
    <message>
        <source>The sockets are real. Run this in a terminal:</source>
        <translation>Die Sockets sind echt. Führ das in einem Terminal aus:</translation>
    </message>
    <message>
        <source>In production</source>
        <translation>In Produktion</translation>
    </message>
    <message>
        <source>A related command for your own cluster:</source>
        <translation>Ein passender Befehl für deinen eigenen Cluster:</translation>
    </message>
</context>
<context>
    <name>halab::app::HelpButtons</name>
    <message>
        <source>Hint</source>
        <translation>Tipp</translation>
    </message>
    <message>
        <source>Hint (−%1)</source>
        <translation>Tipp (−%1)</translation>
    </message>
    <message>
        <source>Try this step again</source>
        <translation>Schritt wiederholen</translation>
    </message>
    <message>
        <source>Solve it</source>
        <translation>Lösen</translation>
    </message>
    <message>
        <source>Return the lab to the start of this step</source>
        <translation>Das Lab an den Anfang dieses Schritts zurücksetzen</translation>
    </message>
    <message>
        <source>Watch the lab do this step for you</source>
        <translation>Das Lab diesen Schritt ausführen lassen und zusehen</translation>
    </message>
    <message>
        <source>%1 hints left</source>
        <translation>Noch %1 Tipps</translation>
    </message>
    <message>
        <source>There are no more hints for this step</source>
        <translation>Für diesen Schritt gibt es keine weiteren Tipps</translation>
    </message>
</context>
<context>
    <name>halab::app::HomePage</name>
    <message>
        <source>Classroom timing: short waits</source>
        <translation>Unterrichtszeiten: kurze Wartezeiten</translation>
    </message>
    <message>
        <source>%1 of %2 done</source>
        <translation>%1 von %2 geschafft</translation>
    </message>
    <message>
        <source>%1 of %2 points</source>
        <translation>%1 von %2 Punkten</translation>
    </message>
    <message>
        <source>Exercises</source>
        <translation>Übungen</translation>
    </message>
    <message>
        <source>HA Lab</source>
        <translation>HA Lab</translation>
    </message>
    <message>
        <source>Prometheus and Alertmanager, highly available</source>
        <translation>Prometheus und Alertmanager, hochverfügbar</translation>
    </message>
    <message>
        <source>Timing of the exercises</source>
        <translation>Zeiten der Übungen</translation>
    </message>
    <message>
        <source>Light or dark</source>
        <translation>Hell oder dunkel</translation>
    </message>
    <message>
        <source>The course</source>
        <translation>Der Kurs</translation>
    </message>
    <message>
        <source>Search the exercises</source>
        <translation>Übungen durchsuchen</translation>
    </message>
    <message>
        <source>Show all</source>
        <translation>Alle zeigen</translation>
    </message>
    <message>
        <source>The nodes run inside this window, on 127.0.0.0/8 only</source>
        <translation>Die Knoten laufen in diesem Fenster, nur auf 127.0.0.0/8</translation>
    </message>
    <message>
        <source>HA Lab %1</source>
        <translation>HA Lab %1</translation>
    </message>
    <message>
        <source>Translated by a language model</source>
        <translation>Von einem Sprachmodell übersetzt</translation>
    </message>
    <message>
        <source>Workshop timing: longer waits</source>
        <translation>Workshopzeiten: längere Wartezeiten</translation>
    </message>
    <message>
        <source>The exercises are not sorted into chapters, because the course file has an error:
%1</source>
        <translation>Die Übungen sind nicht nach Kapiteln sortiert, weil die Kursdatei einen Fehler hat:
%1</translation>
    </message>
    <message>
        <source>HA Lab found no exercises. Install it again.</source>
        <translation>HA Lab hat keine Übungen gefunden. Installiere es neu.</translation>
    </message>
    <message>
        <source>The nodes run inside this page and reach nothing outside it</source>
        <translation>Die Knoten laufen in dieser Seite und erreichen nichts außerhalb</translation>
    </message>
    <message>
        <source>Challenges: %1 of %2</source>
        <translation>Challenges: %1 von %2</translation>
    </message>
    <message>
        <source>You have finished “%1”.</source>
        <translation>Du hast „%1“ abgeschlossen.</translation>
    </message>
    <message>
        <source>Demo: %1</source>
        <translation>Demo: %1</translation>
    </message>
    <message>
        <source>Talk: %1</source>
        <translation>Vortrag: %1</translation>
    </message>
    <message>
        <source>Slides as PDF: %1…</source>
        <translation>Folien als PDF: %1…</translation>
    </message>
    <message>
        <source>Design a cluster</source>
        <translation>Cluster entwerfen</translation>
    </message>
    <message>
        <source>Draw it or open your files, and test it against failures.</source>
        <translation>Zeichne ihn oder öffne deine Dateien, und teste Ausfälle.</translation>
    </message>
    <message>
        <source>Build cluster…</source>
        <translation>Cluster bauen…</translation>
    </message>
    <message>
        <source>Ctrl+N</source>
        <translation>Ctrl+N</translation>
    </message>
    <message>
        <source>Open files…</source>
        <translation>Dateien öffnen…</translation>
    </message>
    <message>
        <source>Open a running cluster…</source>
        <translation>Laufenden Cluster öffnen…</translation>
    </message>
    <message>
        <source>Open…</source>
        <translation>Öffnen…</translation>
    </message>
    <message>
        <source>Export for real servers</source>
        <translation>Für echte Server exportieren</translation>
    </message>
    <message>
        <source>Get the files for Docker Compose, Debian or Kubernetes.</source>
        <translation>Hol dir die Dateien für Docker Compose, Debian oder Kubernetes.</translation>
    </message>
    <message>
        <source>Export…</source>
        <translation>Exportieren…</translation>
    </message>
    <message>
        <source>Present a workshop</source>
        <translation>Workshop halten</translation>
    </message>
    <message>
        <source>Show live demos on a projector, or save them as slides.</source>
        <translation>Zeig Live-Demos am Projektor oder speichere sie als Folien.</translation>
    </message>
    <message>
        <source>Present…</source>
        <translation>Präsentieren…</translation>
    </message>
</context>
<context>
    <name>halab::app::InspectorHeader</name>
    <message>
        <source>Close this pane</source>
        <translation>Diesen Bereich schließen</translation>
    </message>
    <message>
        <source>web %1</source>
        <translation>Web %1</translation>
    </message>
    <message>
        <source>All actions for this node</source>
        <translation>Alle Aktionen für diesen Knoten</translation>
    </message>
</context>
<context>
    <name>halab::app::InspectorPanel</name>
    <message>
        <source>Inspector</source>
        <translation>Inspektor</translation>
    </message>
    <message>
        <source>As it was at %1</source>
        <translation>Stand von %1</translation>
    </message>
    <message>
        <source>The whole cluster</source>
        <translation>Der ganze Cluster</translation>
    </message>
    <message>
        <source>No lab is running.</source>
        <translation>Es läuft kein Lab.</translation>
    </message>
    <message>
        <source>This Alertmanager is not part of the lab. It joined by gossip and shares silences and the notification log with its peers. Stop it where you started it.</source>
        <translation>Dieser Alertmanager gehört nicht zum Lab. Er ist per Gossip beigetreten und teilt Silences und das Benachrichtigungsprotokoll mit seinen Peers. Stoppe ihn dort, wo du ihn gestartet hast.</translation>
    </message>
    <message>
        <source>Click a node in the picture to inspect it.</source>
        <translation>Klick im Bild auf einen Knoten, um ihn zu untersuchen.</translation>
    </message>
    <message>
        <source>Click a node to inspect it.</source>
        <translation>Klick auf einen Knoten, um ihn zu untersuchen.</translation>
    </message>
    <message>
        <source>HA Lab does not ask this server. It only knows it from the other servers.</source>
        <translation>HA Lab fragt diesen Server nicht. Es kennt ihn nur von den anderen Servern.</translation>
    </message>
</context>
<context>
    <name>halab::app::JoinDialog</name>
    <message>
        <source>Join a class</source>
        <translation>Einer Klasse beitreten</translation>
    </message>
    <message>
        <source>&amp;Class</source>
        <translation>&amp;Klasse</translation>
    </message>
    <message>
        <source>Your &amp;name</source>
        <translation>Dein &amp;Name</translation>
    </message>
    <message>
        <source>&amp;Join</source>
        <translation>&amp;Beitreten</translation>
    </message>
    <message>
        <source>code or address from your teacher</source>
        <translation>Code oder Adresse von deiner Lehrkraft</translation>
    </message>
    <message>
        <source>the name that your teacher sees</source>
        <translation>der Name, den deine Lehrkraft sieht</translation>
    </message>
    <message>
        <source>Your teacher sees this name, your step, your points and your answers, and can watch your lab. Nothing else on this machine is shared.</source>
        <translation>Deine Lehrkraft sieht diesen Namen, deinen Schritt, deine Punkte und Antworten, und kann dir im Lab zusehen. Sonst wird nichts von diesem Rechner übertragen.</translation>
    </message>
    <message>
        <source>Enter your name, so that your teacher knows who you are.</source>
        <translation>Gib deinen Namen ein, damit deine Lehrkraft weiß, wer du bist.</translation>
    </message>
    <message>
        <source>This name is too long for a class. Shorten it.</source>
        <translation>Dieser Name ist für eine Klasse zu lang. Kürze ihn.</translation>
    </message>
</context>
<context>
    <name>halab::app::LabConsentDialog</name>
    <message numerus="yes">
        <source>and %n more</source>
        <translation>
            <numerusform>und %n weitere</numerusform>
            <numerusform>und %n weitere</numerusform>
        </translation>
    </message>
    <message>
        <source>Open an external lab?</source>
        <translation>Ein externes Lab öffnen?</translation>
    </message>
    <message>
        <source>This lab is not part of HA Lab. Its folder: %1</source>
        <translation>Dieses Lab gehört nicht zu HA Lab. Sein Ordner: %1</translation>
    </message>
    <message>
        <source>This lab is not part of HA Lab. It runs inside this page, and connects to nothing outside.</source>
        <translation>Dieses Lab gehört nicht zu HA Lab. Es läuft in dieser Seite und verbindet sich mit nichts außerhalb.</translation>
    </message>
    <message>
        <source>Nodes that it starts</source>
        <translation>Knoten, die es startet</translation>
    </message>
    <message>
        <source>Ports that it opens on this machine</source>
        <translation>Ports, die es auf diesem Rechner öffnet</translation>
    </message>
    <message>
        <source>Files that its nodes read</source>
        <translation>Dateien, die seine Knoten lesen</translation>
    </message>
    <message>
        <source>Addresses outside the lab</source>
        <translation>Adressen außerhalb des Labs</translation>
    </message>
    <message>
        <source>The nodes want to connect to these addresses. Unless you allow it, they reach only each other.</source>
        <translation>Die Knoten möchten sich mit diesen Adressen verbinden. Ohne deine Erlaubnis erreichen sie nur einander.</translation>
    </message>
    <message>
        <source>Allow connections to &amp;every address, including the Internet</source>
        <translation>Verbindungen zu &amp;jeder Adresse erlauben, auch im Internet</translation>
    </message>
    <message>
        <source>Allow connections to &amp;all programs on this machine</source>
        <translation>Verbindungen zu allen &amp;Programmen dieses Rechners erlauben</translation>
    </message>
    <message>
        <source>Add a copy to &amp;my own labs</source>
        <translation>Eine Kopie zu &amp;meinen eigenen Labs hinzufügen</translation>
    </message>
    <message>
        <source>&amp;Open the lab</source>
        <translation>Das Lab öff&amp;nen</translation>
    </message>
</context>
<context>
    <name>halab::app::LabController</name>
    <message>
        <source>No such event occurred in the next 30 minutes of lab time.</source>
        <translation>In den nächsten 30 Minuten Lab-Zeit trat kein solches Ereignis ein.</translation>
    </message>
    <message>
        <source>This challenge does not allow that.</source>
        <translation>Diese Challenge erlaubt das nicht.</translation>
    </message>
</context>
<context>
    <name>halab::app::LabDrill</name>
    <message>
        <source>Open an exercise or a cluster first.</source>
        <translation>Öffne zuerst eine Übung oder einen Cluster.</translation>
    </message>
    <message>
        <source>This cluster cannot be drilled: %1</source>
        <translation>Für diesen Cluster ist kein Ausfalltest möglich: %1</translation>
    </message>
    <message>
        <source>Each run starts the cluster again, with its current files and flags. The faults, alerts and silences that you made in the window are left out.</source>
        <translation>Jeder Lauf startet den Cluster neu, mit seinen jetzigen Dateien und Flags. Die Störungen, Alarme und Silences, die du im Fenster erzeugt hast, fehlen dabei.</translation>
    </message>
    <message>
        <source>The trial is being recorded. It opens in a few seconds.</source>
        <translation>Der Lauf wird aufgezeichnet. Er öffnet sich in wenigen Sekunden.</translation>
    </message>
</context>
<context>
    <name>halab::app::LabHeader</name>
    <message>
        <source>Time since the lab started.
The nodes&apos; clock says %1, </source>
        <translation>Zeit seit dem Start des Labs.
Die Uhr der Knoten zeigt %1, </translation>
    </message>
    <message>
        <source>like this machine&apos;s clock.</source>
        <translation>wie die Uhr dieses Rechners.</translation>
    </message>
    <message>
        <source>%1 behind this machine&apos;s clock.</source>
        <translation>%1 hinter der Uhr dieses Rechners.</translation>
    </message>
    <message>
        <source>%1 ahead of this machine&apos;s clock.</source>
        <translation>%1 vor der Uhr dieses Rechners.</translation>
    </message>
    <message>
        <source>classroom</source>
        <translation>Unterricht</translation>
    </message>
    <message>
        <source>workshop</source>
        <translation>Workshop</translation>
    </message>
    <message>
        <source>All exercises</source>
        <translation>Alle Übungen</translation>
    </message>
    <message>
        <source>Start over</source>
        <translation>Von vorn</translation>
    </message>
    <message>
        <source>Pause or continue</source>
        <translation>Anhalten oder fortsetzen</translation>
    </message>
    <message>
        <source>Export for real servers</source>
        <translation>Für echte Server exportieren</translation>
    </message>
    <message>
        <source>Light or dark</source>
        <translation>Hell oder dunkel</translation>
    </message>
    <message>
        <source>More: start over, table, light or dark</source>
        <translation>Mehr: von vorn, Tabelle, hell oder dunkel</translation>
    </message>
    <message>
        <source>Time since the lab started</source>
        <translation>Zeit seit dem Start des Labs</translation>
    </message>
    <message>
        <source>Speed of lab time</source>
        <translation>Tempo der Lab-Zeit</translation>
    </message>
    <message>
        <source>How fast lab time runs. This changes how long the nodes wait, but not how long packets travel.</source>
        <translation>Wie schnell die Lab-Zeit läuft. Das ändert, wie lange die Knoten warten, aber nicht, wie lange Pakete unterwegs sind.</translation>
    </message>
    <message>
        <source>Details</source>
        <translation>Details</translation>
    </message>
    <message>
        <source>Show or hide the time line, events, sequence, other runs and figures (F7)</source>
        <translation>Zeitleiste, Ereignisse, Ablauf, andere Läufe und Zahlen ein- oder ausblenden (F7)</translation>
    </message>
    <message>
        <source>Picture or table</source>
        <translation>Bild oder Tabelle</translation>
    </message>
    <message>
        <source>Time since the lab started. A simulated lab has its own clock.</source>
        <translation>Zeit seit dem Start des Labs. Ein simuliertes Lab hat seine eigene Uhr.</translation>
    </message>
    <message>
        <source>External lab</source>
        <translation>Externes Lab</translation>
    </message>
    <message>
        <source>Challenge %1 of %2</source>
        <translation>Challenge %1 von %2</translation>
    </message>
    <message>
        <source>Exercise %1 of %2</source>
        <translation>Übung %1 von %2</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 von %2</translation>
    </message>
    <message>
        <source>%1, %2 timing</source>
        <translation>%1, Zeiten: %2</translation>
    </message>
    <message>
        <source>%1, %2</source>
        <translation>%1, %2</translation>
    </message>
    <message>
        <source>Workshop timing: waits of up to two minutes.</source>
        <translation>Workshopzeiten: Wartezeiten bis zu zwei Minuten.</translation>
    </message>
    <message>
        <source>Classroom timing: short waits.</source>
        <translation>Unterrichtszeiten: kurze Wartezeiten.</translation>
    </message>
    <message>
        <source>
You choose the timing on the page “All exercises”.</source>
        <translation>
Die Zeiten wählst du auf der Seite „Alle Übungen“.</translation>
    </message>
    <message>
        <source>×%1</source>
        <translation>×%1</translation>
    </message>
    <message>
        <source>Back to live</source>
        <translation>Zurück zu live</translation>
    </message>
    <message>
        <source>Continue</source>
        <translation>Weiter</translation>
    </message>
    <message>
        <source>Pause</source>
        <translation>Pause</translation>
    </message>
    <message>
        <source>You are looking at the past. The lab keeps running.</source>
        <translation>Du siehst die Vergangenheit. Das Lab läuft weiter.</translation>
    </message>
    <message>
        <source>■ ENDED</source>
        <translation>■ BEENDET</translation>
    </message>
    <message>
        <source>■ NOT STARTED</source>
        <translation>■ NICHT GESTARTET</translation>
    </message>
    <message>
        <source>‖ PAUSED</source>
        <translation>‖ ANGEHALTEN</translation>
    </message>
    <message>
        <source>‖</source>
        <translation>‖</translation>
    </message>
    <message>
        <source>● LIVE</source>
        <translation>● LIVE</translation>
    </message>
    <message>
        <source>●</source>
        <translation>●</translation>
    </message>
    <message>
        <source>The lab is running. Real programs cannot be paused together.</source>
        <translation>Das Lab läuft. Echte Programme lassen sich nicht gemeinsam anhalten.</translation>
    </message>
    <message>
        <source>The lab is paused. Ctrl+Space continues it.</source>
        <translation>Das Lab ist angehalten. Strg+Leertaste setzt es fort.</translation>
    </message>
    <message>
        <source>The lab is running. Ctrl+Space pauses it.</source>
        <translation>Das Lab läuft. Strg+Leertaste hält es an.</translation>
    </message>
    <message>
        <source>Present</source>
        <translation>Präsentieren</translation>
    </message>
</context>
<context>
    <name>halab::app::LabList</name>
    <message>
        <source>this page shows only the exercises of its course</source>
        <translation>diese Seite zeigt nur die Übungen ihres Kurses</translation>
    </message>
    <message>
        <source>%1 has more than %2 labs. Only the first %2 are shown.</source>
        <translation>%1 enthält mehr als %2 Labs. Nur die ersten %2 werden gezeigt.</translation>
    </message>
    <message>
        <source>The folder of your own labs is not there: %1</source>
        <translation>Der Ordner deiner eigenen Labs fehlt: %1</translation>
    </message>
    <message>
        <source>Your own labs</source>
        <translation>Deine eigenen Labs</translation>
    </message>
    <message>
        <source>From your class</source>
        <translation>Aus deiner Klasse</translation>
    </message>
</context>
<context>
    <name>halab::app::LabOpener</name>
    <message>
        <source>There is no lab named %1.</source>
        <translation>Es gibt kein Lab namens %1.</translation>
    </message>
    <message>
        <source>%1 — HA Lab</source>
        <translation>%1 — HA Lab</translation>
    </message>
    <message>
        <source>Leave</source>
        <translation>Verlassen</translation>
    </message>
    <message>
        <source>Your own cluster — HA Lab</source>
        <translation>Dein eigener Cluster — HA Lab</translation>
    </message>
    <message>
        <source>HA Lab</source>
        <translation>HA Lab</translation>
    </message>
    <message>
        <source>Save this cluster before you leave?</source>
        <translation>Diesen Cluster vor dem Verlassen speichern?</translation>
    </message>
    <message>
        <source>You changed its files, flags or nodes. If you do not save them, these changes are lost.</source>
        <translation>Du hast Dateien, Flags oder Knoten geändert. Ohne Speichern gehen diese Änderungen verloren.</translation>
    </message>
    <message>
        <source>Save and leave</source>
        <translation>Speichern und verlassen</translation>
    </message>
    <message>
        <source>Leave without saving</source>
        <translation>Ohne Speichern verlassen</translation>
    </message>
    <message>
        <source>Stay</source>
        <translation>Bleiben</translation>
    </message>
    <message>
        <source>Leave this exercise?</source>
        <translation>Diese Übung verlassen?</translation>
    </message>
    <message>
        <source>You changed files or flags in this step. These changes are lost when you leave. The steps that you have finished are kept.</source>
        <translation>Du hast in diesem Schritt Dateien oder Flags geändert. Diese Änderungen gehen verloren, wenn du die Übung verlässt. Fertige Schritte bleiben erhalten.</translation>
    </message>
    <message>
        <source>Save the cluster without these flags?</source>
        <translation>Den Cluster ohne diese Flags speichern?</translation>
    </message>
    <message>
        <source>Its flags are saved as they were before. Everything else is saved as you see it.</source>
        <translation>Die Flags werden wie vorher gespeichert. Alles andere wird so gespeichert, wie du es siehst.</translation>
    </message>
    <message>
        <source>Save the rest</source>
        <translation>Den Rest speichern</translation>
    </message>
    <message>
        <source>%1 cannot be opened. The current lab keeps running.</source>
        <translation>%1 lässt sich nicht öffnen. Das aktuelle Lab läuft weiter.</translation>
    </message>
    <message>
        <source>Replace the cluster that you left?</source>
        <translation>Den Cluster ersetzen, den du verlassen hast?</translation>
    </message>
    <message>
        <source>You changed it, and did not save it. This tab keeps only one cluster.</source>
        <translation>Du hast ihn geändert und nicht gespeichert. Dieser Tab behält nur einen Cluster.</translation>
    </message>
    <message>
        <source>Open the old one</source>
        <translation>Den alten öffnen</translation>
    </message>
    <message>
        <source>Replace</source>
        <translation>Ersetzen</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>You changed files or flags. Nothing of a link is kept when you leave.</source>
        <translation>Du hast Dateien oder Flags geändert. Von einem Link bleibt nichts erhalten, wenn du ihn verlässt.</translation>
    </message>
    <message>
        <source>The cluster is saved.</source>
        <translation>Der Cluster ist gespeichert.</translation>
    </message>
</context>
<context>
    <name>halab::app::LabPage</name>
    <message>
        <source>Start this exercise over?</source>
        <translation>Diese Übung von vorn beginnen?</translation>
    </message>
    <message>
        <source>Start over</source>
        <translation>Von vorn</translation>
    </message>
    <message>
        <source>Your own cluster</source>
        <translation>Dein eigener Cluster</translation>
    </message>
    <message>
        <source>Runs</source>
        <translation>Läufe</translation>
    </message>
    <message>
        <source>You lose the points of this attempt (%1) and the changes that you made in it. Your best score stays.</source>
        <translation>Du verlierst die Punkte dieses Versuchs (%1) und deine Änderungen darin. Dein bestes Ergebnis bleibt.</translation>
    </message>
    <message>
        <source>replaying the run: %1 %</source>
        <translation>Lauf wird wiederholt: %1 %</translation>
    </message>
    <message>
        <source>Start this cluster over?</source>
        <translation>Diesen Cluster von vorn beginnen?</translation>
    </message>
    <message>
        <source>The cluster returns to its first state. You lose the nodes that you added and all your changes.</source>
        <translation>Der Cluster ist dann wieder wie am Anfang. Du verlierst die hinzugefügten Knoten und alle deine Änderungen.</translation>
    </message>
    <message>
        <source>no lab is running</source>
        <translation>es läuft kein Lab</translation>
    </message>
    <message>
        <source>Try this step again?</source>
        <translation>Diesen Schritt wiederholen?</translation>
    </message>
    <message>
        <source>The lab has to replay the finished steps with its own solutions. They replace the files and flags that you changed. You keep your points.</source>
        <translation>Das Lab muss die erledigten Schritte mit seinen eigenen Lösungen neu spielen. Sie ersetzen die Dateien und Flags, die du geändert hast. Deine Punkte bleiben.</translation>
    </message>
    <message>
        <source>Replay the steps</source>
        <translation>Schritte neu spielen</translation>
    </message>
    <message>
        <source>Your own lab</source>
        <translation>Dein eigenes Lab</translation>
    </message>
    <message>
        <source>From your class</source>
        <translation>Aus deiner Klasse</translation>
    </message>
    <message>
        <source>From a link</source>
        <translation>Aus einem Link</translation>
    </message>
    <message>
        <source>Story</source>
        <translation>Verlauf</translation>
    </message>
    <message>
        <source>The cluster returns to its saved state. You lose the changes that you have made since.</source>
        <translation>Der Cluster kehrt zum gespeicherten Stand zurück. Deine Änderungen seitdem gehen verloren.</translation>
    </message>
</context>
<context>
    <name>halab::app::LabPanes</name>
    <message>
        <source>Guide</source>
        <translation>Anleitung</translation>
    </message>
    <message>
        <source>Picture</source>
        <translation>Bild</translation>
    </message>
</context>
<context>
    <name>halab::app::LabStatus</name>
    <message>
        <source>%1 of %2 Alertmanagers</source>
        <translation>%1 von %2 Alertmanagern</translation>
    </message>
    <message>
        <source>%1 of %2 Prometheus</source>
        <translation>%1 von %2 Prometheus</translation>
    </message>
    <message>
        <source>%1 firing</source>
        <translation>%1 firing</translation>
    </message>
    <message>
        <source>%1 events not shown</source>
        <translation>%1 Ereignisse nicht gezeigt</translation>
    </message>
    <message>
        <source>starting…</source>
        <translation>startet…</translation>
    </message>
    <message>
        <source>Nothing leaves this machine</source>
        <translation>Nichts verlässt diesen Rechner</translation>
    </message>
    <message>
        <source>%1 is a stand-in, so nothing leaves this machine</source>
        <translation>%1 ist ein Stellvertreter, darum verlässt nichts diesen Rechner</translation>
    </message>
    <message>
        <source>%1 are stand-ins, so nothing leaves this machine</source>
        <translation>%1 sind Stellvertreter, darum verlässt nichts diesen Rechner</translation>
    </message>
    <message>
        <source>gossip %1 packets/s</source>
        <translation>Gossip %1 Pakete/s</translation>
    </message>
    <message>
        <source>running at %1, because this machine is too slow for %2</source>
        <translation>läuft mit %1, weil dieser Rechner zu langsam für %2 ist</translation>
    </message>
    <message>
        <source>Alertmanagers and Prometheus: how many of them are running.
Gossip: packets per second between the Alertmanagers.
Firing: alerts that are firing in Prometheus now.</source>
        <translation>Alertmanager und Prometheus: wie viele davon laufen.
Gossip: Pakete pro Sekunde zwischen den Alertmanagern.
Firing: Alarme, die in Prometheus gerade firing sind.</translation>
    </message>
</context>
<context>
    <name>halab::app::LaneView</name>
    <message>
        <source>%1 later</source>
        <translation>%1 später</translation>
    </message>
    <message>
        <source>and %1 more</source>
        <translation>und %1 weitere</translation>
    </message>
</context>
<context>
    <name>halab::app::LineNote</name>
    <message>
        <source>Error: %1</source>
        <translation>Fehler: %1</translation>
    </message>
    <message>
        <source>Hint: %1</source>
        <translation>Hinweis: %1</translation>
    </message>
    <message>
        <source>Warning: %1</source>
        <translation>Warnung: %1</translation>
    </message>
    <message>
        <source>Write %1</source>
        <translation>%1 schreiben</translation>
    </message>
    <message>
        <source>Fix it</source>
        <translation>Beheben</translation>
    </message>
    <message>
        <source>Remove it</source>
        <translation>Entfernen</translation>
    </message>
</context>
<context>
    <name>halab::app::LinkController</name>
    <message>
        <source>The link leads to this moment. Look around, or press “Continue”.</source>
        <translation>Der Link führt zu diesem Moment. Sieh dich um oder klick auf „Weiter“.</translation>
    </message>
    <message>
        <source>What the link says</source>
        <translation>Was der Link sagt</translation>
    </message>
    <message>
        <source>HA Lab has not judged its finding again. The link says: “%1”</source>
        <translation>HA Lab hat seinen Befund nicht neu beurteilt. Der Link sagt: „%1“</translation>
    </message>
    <message>
        <source>This moment of the run, %1</source>
        <translation>Dieser Moment des Laufs, %1</translation>
    </message>
    <message>
        <source>This run is not simulated, so a link cannot repeat its moments.</source>
        <translation>Dieser Lauf ist nicht simuliert. Ein Link kann seine Momente daher nicht wiederholen.</translation>
    </message>
    <message>
        <source>Step %1: %2</source>
        <translation>Schritt %1: %2</translation>
    </message>
    <message>
        <source>The finding: %1</source>
        <translation>Der Befund: %1</translation>
    </message>
    <message>
        <source>Choose a finding first.</source>
        <translation>Wähle zuerst einen Befund.</translation>
    </message>
    <message>
        <source>Open an exercise, a cluster or a recording first.</source>
        <translation>Öffne zuerst eine Übung, einen Cluster oder eine Aufzeichnung.</translation>
    </message>
    <message>
        <source>This cluster with its files and flags, from its start</source>
        <translation>Dieser Cluster mit Dateien und Flags, von Anfang an</translation>
    </message>
    <message>
        <source>This recording has no actions, so a link cannot repeat its moments.</source>
        <translation>Diese Aufzeichnung enthält keine Aktionen. Ein Link kann ihre Momente daher nicht wiederholen.</translation>
    </message>
    <message>
        <source>The cluster as the recording began</source>
        <translation>Der Cluster zu Beginn der Aufzeichnung</translation>
    </message>
</context>
<context>
    <name>halab::app::LinkDialog</name>
    <message>
        <source>Copy a link</source>
        <translation>Link kopieren</translation>
    </message>
    <message>
        <source>The link leads to</source>
        <translation>Ziel des Links</translation>
    </message>
    <message>
        <source>What it contains</source>
        <translation>Was er enthält</translation>
    </message>
    <message>
        <source>Contents</source>
        <translation>Inhalt</translation>
    </message>
    <message>
        <source>Link</source>
        <translation>Link</translation>
    </message>
    <message>
        <source>&amp;Copy the link</source>
        <translation>Link &amp;kopieren</translation>
    </message>
    <message>
        <source>Copy &amp;HTML</source>
        <translation>&amp;HTML kopieren</translation>
    </message>
    <message>
        <source>An iframe for a blog or a runbook</source>
        <translation>Ein iframe für einen Blog oder ein Runbook</translation>
    </message>
    <message>
        <source>&amp;Save as a file…</source>
        <translation>Als Datei &amp;speichern…</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Schließen</translation>
    </message>
    <message>
        <source>Playing the link&apos;s run: %1 %</source>
        <translation>Der Lauf des Links wird gespielt: %1 %</translation>
    </message>
    <message>
        <source>This cannot become a link. %1</source>
        <translation>Daraus kann kein Link werden. %1</translation>
    </message>
    <message>
        <source>What was removed (%1)</source>
        <translation>Was entfernt wurde (%1)</translation>
    </message>
    <message>
        <source>Seed and actions (%1)</source>
        <translation>Seed und Aktionen (%1)</translation>
    </message>
    <message>
        <source>File %1</source>
        <translation>Datei %1</translation>
    </message>
    <message>
        <source>HA Lab found no secrets.</source>
        <translation>HA Lab hat keine Geheimnisse gefunden.</translation>
    </message>
    <message>
        <source>The link runs with the cleaned files, so its run can differ from yours.</source>
        <translation>Der Link läuft mit den bereinigten Dateien. Sein Lauf kann daher von deinem abweichen.</translation>
    </message>
    <message>
        <source>The link&apos;s run differs from yours. Open it, and check that it shows what you mean.</source>
        <translation>Der Lauf des Links weicht von deinem ab. Öffne ihn und prüfe, ob er zeigt, was du meinst.</translation>
    </message>
    <message>
        <source>Host names, user names, labels and the texts of alerts and silences remain. Secrets are recognised by their names and their form, so read the link before you pass it on.</source>
        <translation>Hostnamen, Benutzernamen, Labels und die Texte von Alarmen und Silences bleiben erhalten. Geheimnisse werden an Name und Form erkannt. Lies den Link deshalb, bevor du ihn weitergibst.</translation>
    </message>
    <message>
        <source>%1 characters.</source>
        <translation>%1 Zeichen.</translation>
    </message>
    <message>
        <source>Some chat programs cut such a long link. A file is safer there.</source>
        <translation>Manche Chatprogramme kürzen so lange Links. Dort ist eine Datei sicherer.</translation>
    </message>
    <message>
        <source>Without the address of a page, it opens on desktops and by File, Open a link.</source>
        <translation>Ohne die Adresse einer Seite öffnet er sich auf Desktops und über Datei, Erhaltenen Link öffnen.</translation>
    </message>
    <message>
        <source>The address is not used. It must begin with https:// or http://, and hold no password.</source>
        <translation>Die Adresse wird nicht verwendet. Sie muss mit https:// oder http:// beginnen und darf kein Passwort enthalten.</translation>
    </message>
    <message>
        <source>Copied.</source>
        <translation>Kopiert.</translation>
    </message>
    <message>
        <source>Could not save the file: %1</source>
        <translation>Die Datei konnte nicht gespeichert werden: %1</translation>
    </message>
    <message>
        <source>Saved. To open the file, drop it on HA Lab, in a browser or on a desktop.</source>
        <translation>Gespeichert. Zum Öffnen ziehst du die Datei auf HA Lab, im Browser oder auf dem Desktop.</translation>
    </message>
    <message>
        <source>Save the link as a file</source>
        <translation>Link als Datei speichern</translation>
    </message>
    <message>
        <source>Links (*.halablink)</source>
        <translation>Links (*.halablink)</translation>
    </message>
    <message>
        <source>where you host the web app</source>
        <translation>wo deine Web-App liegt</translation>
    </message>
    <message>
        <source>Address of the web app</source>
        <translation>Adresse der Web-App</translation>
    </message>
    <message>
        <source>%1 characters are too many for a link. Save it as a file: it opens in the web app and on a desktop.</source>
        <translation>%1 Zeichen sind zu viele für einen Link. Speichere ihn als Datei: Sie lässt sich in der Web-App und auf dem Desktop öffnen.</translation>
    </message>
    <message>
        <source>The web server does not receive the text after the #.</source>
        <translation>Der Webserver erhält den Text nach dem # nicht.</translation>
    </message>
</context>
<context>
    <name>halab::app::LinkStrip</name>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>Dismiss</source>
        <translation>Ausblenden</translation>
    </message>
    <message>
        <source>Opening the link: %1 %</source>
        <translation>Der Link wird geöffnet: %1 %</translation>
    </message>
    <message>
        <source>Opened from a link. Nothing here is saved or counted.</source>
        <translation>Aus einem Link geöffnet. Hier wird nichts gespeichert oder gezählt.</translation>
    </message>
</context>
<context>
    <name>halab::app::LintList</name>
    <message>
        <source>And %1 more.</source>
        <translation>Und %1 weitere.</translation>
    </message>
    <message>
        <source>%1, flags</source>
        <translation>%1, Flags</translation>
    </message>
    <message>
        <source>%1, line %2</source>
        <translation>%1, Zeile %2</translation>
    </message>
    <message>
        <source>Your changes fix these problems. Reload or restart the nodes to use them.</source>
        <translation>Deine Änderungen beheben diese Fehler. Lade die Knoten neu oder starte sie neu, damit sie gelten.</translation>
    </message>
    <message>
        <source>Show this place in the configuration: %1</source>
        <translation>Diese Stelle in der Konfiguration zeigen: %1</translation>
    </message>
</context>
<context>
    <name>halab::app::LiveChart</name>
    <message>
        <source>earlier result</source>
        <translation>früheres Ergebnis</translation>
    </message>
</context>
<context>
    <name>halab::app::LoadedConfigPage</name>
    <message>
        <source>Configuration</source>
        <translation>Konfiguration</translation>
    </message>
    <message>
        <source>The server did not send its configuration.</source>
        <translation>Der Server hat seine Konfiguration nicht gesendet.</translation>
    </message>
</context>
<context>
    <name>halab::app::LogPage</name>
    <message>
        <source>Log</source>
        <translation>Log</translation>
    </message>
    <message>
        <source>There are no log lines from that time.</source>
        <translation>Aus dieser Zeit gibt es keine Log-Zeilen.</translation>
    </message>
    <message>
        <source>No log lines yet.</source>
        <translation>Noch keine Log-Zeilen.</translation>
    </message>
</context>
<context>
    <name>halab::app::MainMenu</name>
    <message>
        <source>&amp;File</source>
        <translation>&amp;Datei</translation>
    </message>
    <message>
        <source>&amp;Exercise</source>
        <translation>Ü&amp;bung</translation>
    </message>
    <message>
        <source>&amp;View</source>
        <translation>&amp;Ansicht</translation>
    </message>
    <message>
        <source>C&amp;lass</source>
        <translation>&amp;Klasse</translation>
    </message>
    <message>
        <source>&amp;Help</source>
        <translation>&amp;Hilfe</translation>
    </message>
    <message>
        <source>&amp;All exercises</source>
        <translation>&amp;Alle Übungen</translation>
    </message>
    <message>
        <source>&amp;New cluster…</source>
        <translation>&amp;Neuer Cluster…</translation>
    </message>
    <message>
        <source>&amp;Open files…</source>
        <translation>Dateien ö&amp;ffnen…</translation>
    </message>
    <message>
        <source>&amp;Export for real servers…</source>
        <translation>Für echte Server &amp;exportieren…</translation>
    </message>
    <message>
        <source>E&amp;xplain notifications from logs…</source>
        <translation>Benachrichtigungen aus Logs er&amp;klären…</translation>
    </message>
    <message>
        <source>Open a &amp;recording…</source>
        <translation>Auf&amp;zeichnung öffnen…</translation>
    </message>
    <message>
        <source>&amp;Quit</source>
        <translation>&amp;Beenden</translation>
    </message>
    <message>
        <source>Start &amp;over</source>
        <translation>Von &amp;vorn</translation>
    </message>
    <message>
        <source>Solve this s&amp;tep</source>
        <translation>Diesen Schritt &amp;lösen</translation>
    </message>
    <message>
        <source>&amp;Next exercise</source>
        <translation>&amp;Nächste Übung</translation>
    </message>
    <message>
        <source>&amp;Fire an alert…</source>
        <translation>Alarm a&amp;uslösen…</translation>
    </message>
    <message>
        <source>&amp;Picture</source>
        <translation>&amp;Bild</translation>
    </message>
    <message>
        <source>&amp;Sequence</source>
        <translation>Abl&amp;auf</translation>
    </message>
    <message>
        <source>&amp;Events</source>
        <translation>&amp;Ereignisse</translation>
    </message>
    <message>
        <source>&amp;Runs of this lab</source>
        <translation>Läu&amp;fe dieses Labs</translation>
    </message>
    <message>
        <source>Picture or &amp;table</source>
        <translation>Bild oder &amp;Tabelle</translation>
    </message>
    <message>
        <source>&amp;Find</source>
        <translation>S&amp;uchen</translation>
    </message>
    <message>
        <source>Next p&amp;ane</source>
        <translation>Nächster Bere&amp;ich</translation>
    </message>
    <message>
        <source>Pre&amp;vious pane</source>
        <translation>&amp;Voriger Bereich</translation>
    </message>
    <message>
        <source>Lar&amp;ger text</source>
        <translation>&amp;Größerer Text</translation>
    </message>
    <message>
        <source>S&amp;maller text</source>
        <translation>&amp;Kleinerer Text</translation>
    </message>
    <message>
        <source>Light or &amp;dark</source>
        <translation>&amp;Hell oder dunkel</translation>
    </message>
    <message>
        <source>&amp;Open a class…</source>
        <translation>Eine Klasse ö&amp;ffnen…</translation>
    </message>
    <message>
        <source>&amp;Join a class…</source>
        <translation>Einer Klasse &amp;beitreten…</translation>
    </message>
    <message>
        <source>&amp;Present on a projector</source>
        <translation>Auf dem Projektor &amp;zeigen</translation>
    </message>
    <message>
        <source>&amp;Where am I?</source>
        <translation>&amp;Wo bin ich?</translation>
    </message>
    <message>
        <source>About &amp;Qt</source>
        <translation>Über &amp;Qt</translation>
    </message>
    <message>
        <source>&amp;Cluster</source>
        <translation>&amp;Cluster</translation>
    </message>
    <message>
        <source>Deta&amp;ils</source>
        <translation>Detai&amp;ls</translation>
    </message>
    <message>
        <source>Open a &amp;folder…</source>
        <translation>&amp;Ordner öffnen…</translation>
    </message>
    <message>
        <source>Save a re&amp;cording…</source>
        <translation>Aufzeichnung &amp;speichern…</translation>
    </message>
    <message>
        <source>Save a repor&amp;t…</source>
        <translation>Beri&amp;cht speichern…</translation>
    </message>
    <message>
        <source>&amp;Pause or continue</source>
        <translation>&amp;Anhalten oder fortsetzen</translation>
    </message>
    <message>
        <source>Selected &amp;node</source>
        <translation>Gewählter K&amp;noten</translation>
    </message>
    <message>
        <source>Prometheus e&amp;xpression</source>
        <translation>Prometheus-Aus&amp;druck</translation>
    </message>
    <message>
        <source>&amp;Why notifications were sent</source>
        <translation>&amp;Warum Benachrichtigungen kamen</translation>
    </message>
    <message>
        <source>Normal text si&amp;ze</source>
        <translation>Normale Te&amp;xtgröße</translation>
    </message>
    <message>
        <source>&amp;Keyboard shortcuts</source>
        <translation>&amp;Tastenkürzel</translation>
    </message>
    <message>
        <source>&amp;Glossary</source>
        <translation>&amp;Glossar</translation>
    </message>
    <message>
        <source>Open a runnin&amp;g cluster…</source>
        <translation>La&amp;ufenden Cluster öffnen…</translation>
    </message>
    <message>
        <source>P&amp;lan the day…</source>
        <translation>Tag p&amp;lanen…</translation>
    </message>
    <message>
        <source>Save my &amp;certificate…</source>
        <translation>Mein Ze&amp;rtifikat speichern…</translation>
    </message>
    <message>
        <source>Save the &amp;picture…</source>
        <translation>Bil&amp;d speichern…</translation>
    </message>
    <message>
        <source>Open an exercise, a cluster or a recording first.</source>
        <translation>Öffne zuerst eine Übung, einen Cluster oder eine Aufzeichnung.</translation>
    </message>
    <message>
        <source>&amp;Drill…</source>
        <translation>Ausfall&amp;test…</translation>
    </message>
    <message>
        <source>Copy a link…</source>
        <translation>Link kopieren…</translation>
    </message>
    <message>
        <source>Copy a lin&amp;k…</source>
        <translation>L&amp;ink kopieren…</translation>
    </message>
    <message>
        <source>Open a l&amp;ink…</source>
        <translation>Er&amp;haltenen Link öffnen…</translation>
    </message>
    <message>
        <source>Sa&amp;ve progress…</source>
        <translation>Fortschritt s&amp;peichern…</translation>
    </message>
    <message>
        <source>Loa&amp;d progress…</source>
        <translation>For&amp;tschritt laden…</translation>
    </message>
    <message>
        <source>Save</source>
        <translation>Speichern</translation>
    </message>
    <message>
        <source>Save as a lab folder…</source>
        <translation>Als Lab-Ordner speichern…</translation>
    </message>
    <message>
        <source>Undo</source>
        <translation>Rückgängig</translation>
    </message>
    <message>
        <source>Redo</source>
        <translation>Wiederholen</translation>
    </message>
    <message>
        <source>Save as sli&amp;des…</source>
        <translation>Als Fol&amp;ien speichern…</translation>
    </message>
    <message>
        <source>Weak spots</source>
        <translation>Schwachstellen</translation>
    </message>
</context>
<context>
    <name>halab::app::MainWindow</name>
    <message>
        <source>HA Lab</source>
        <translation>HA Lab</translation>
    </message>
    <message>
        <source>HA Lab found no exercises. Install it again.</source>
        <translation>HA Lab hat keine Übungen gefunden. Installiere es neu.</translation>
    </message>
</context>
<context>
    <name>halab::app::MomentModel</name>
    <message>
        <source>observed</source>
        <translation>beobachtet</translation>
    </message>
    <message>
        <source>concluded</source>
        <translation>gefolgert</translation>
    </message>
    <message>
        <source>%1, line %2: “%3”</source>
        <translation>%1, Zeile %2: „%3“</translation>
    </message>
    <message>
        <source>observed: %1</source>
        <translation>beobachtet: %1</translation>
    </message>
    <message>
        <source>concluded: %1</source>
        <translation>gefolgert: %1</translation>
    </message>
    <message>
        <source>Time, UTC</source>
        <translation>Zeit, UTC</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>Knoten</translation>
    </message>
    <message>
        <source>What happened</source>
        <translation>Was passiert ist</translation>
    </message>
    <message>
        <source>Observed or concluded</source>
        <translation>Beobachtet oder gefolgert</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>Zeit</translation>
    </message>
</context>
<context>
    <name>halab::app::MomentTable</name>
    <message>
        <source>What happened, with its source</source>
        <translation>Was passiert ist, mit Quelle</translation>
    </message>
</context>
<context>
    <name>halab::app::Navigation</name>
    <message>
        <source>Forward cannot open this page again. Open it as you did before.</source>
        <translation>„Vorwärts“ kann diese Seite nicht wieder öffnen. Öffne sie wie zuvor.</translation>
    </message>
    <message>
        <source>This address names a cluster or a lab that this tab does not have. Open its files again.</source>
        <translation>Diese Adresse nennt einen Cluster oder ein Lab, das dieser Tab nicht hat. Öffne seine Dateien noch einmal.</translation>
    </message>
    <message>
        <source>Further parameters that were ignored: %1</source>
        <translation>Weitere ignorierte Parameter: %1</translation>
    </message>
    <message>
        <source>Your cluster is not saved. It ends with this tab.</source>
        <translation>Dein Cluster ist nicht gespeichert. Er endet mit diesem Tab.</translation>
    </message>
    <message>
        <source>Open it</source>
        <translation>Cluster öffnen</translation>
    </message>
    <message>
        <source>HA Lab</source>
        <translation>HA Lab</translation>
    </message>
</context>
<context>
    <name>halab::app::NextExerciseCard</name>
    <message>
        <source>Not finished yet</source>
        <translation>Noch nicht fertig</translation>
    </message>
    <message>
        <source>Next in the course</source>
        <translation>Als Nächstes im Kurs</translation>
    </message>
    <message>
        <source>You have finished the exercises that you chose. Next in the course</source>
        <translation>Die gewählten Übungen sind erledigt. Als Nächstes im Kurs</translation>
    </message>
    <message>
        <source>All exercises for the level “%1” are done. Next in the course</source>
        <translation>Alle Übungen der Stufe „%1“ sind geschafft. Als Nächstes im Kurs</translation>
    </message>
    <message>
        <source>All exercises are done. You have the fewest points in this one</source>
        <translation>Alle Übungen sind geschafft. In dieser hast du die wenigsten Punkte</translation>
    </message>
    <message>
        <source>The lab replays the steps that you have finished. Then you continue from there.</source>
        <translation>Das Lab wiederholt die Schritte, die du geschafft hast. Dann machst du dort weiter.</translation>
    </message>
    <message>
        <source>The exercise starts again. You keep your best score.</source>
        <translation>Die Übung beginnt von vorn. Dein bestes Ergebnis bleibt.</translation>
    </message>
    <message>
        <source>You stopped at “%1”.</source>
        <translation>Du hast bei „%1“ aufgehört.</translation>
    </message>
    <message>
        <source>%1 of %2 points</source>
        <translation>%1 von %2 Punkten</translation>
    </message>
    <message>
        <source>%1 points</source>
        <translation>%1 Punkte</translation>
    </message>
    <message>
        <source>%1 min</source>
        <translation>%1 Min.</translation>
    </message>
    <message>
        <source>Continue</source>
        <translation>Weiter</translation>
    </message>
    <message>
        <source>Start over</source>
        <translation>Von vorn</translation>
    </message>
    <message>
        <source>Play again</source>
        <translation>Noch einmal</translation>
    </message>
    <message>
        <source>Start</source>
        <translation>Starten</translation>
    </message>
    <message>
        <source>Learn by doing. Start here</source>
        <translation>Lerne durch Ausprobieren. Fang hier an</translation>
    </message>
</context>
<context>
    <name>halab::app::NodeActionBar</name>
    <message>
        <source>All actions for this node</source>
        <translation>Alle Aktionen für diesen Knoten</translation>
    </message>
    <message>
        <source>Go back to live first</source>
        <translation>Geh zuerst zurück zu live</translation>
    </message>
    <message>
        <source>Inspect</source>
        <translation>Ansehen</translation>
    </message>
    <message>
        <source>This challenge does not allow that.</source>
        <translation>Diese Challenge erlaubt das nicht.</translation>
    </message>
</context>
<context>
    <name>halab::app::NodeCommands</name>
    <message>
        <source>&amp;Back to live	Alt+End</source>
        <translation>&amp;Zurück zu live	Alt+End</translation>
    </message>
    <message>
        <source>You cannot change %1 in the past. Go back to live first.</source>
        <translation>In der Vergangenheit kannst du %1 nicht ändern. Geh zuerst zurück zu live.</translation>
    </message>
    <message>
        <source>Go back to live first</source>
        <translation>Geh zuerst zurück zu live</translation>
    </message>
    <message>
        <source>No browser could be started. Open %1 yourself.</source>
        <translation>Es ließ sich kein Browser starten. Öffne %1 selbst.</translation>
    </message>
    <message>
        <source>Open %1 in a browser</source>
        <translation>%1 im Browser öffnen</translation>
    </message>
</context>
<context>
    <name>halab::app::NodeComparisonView</name>
    <message>
        <source>Both run with the same files and flags</source>
        <translation>Beide laufen mit denselben Dateien und Flags</translation>
    </message>
</context>
<context>
    <name>halab::app::NodeModel</name>
    <message>
        <source>cut off from %1</source>
        <translation>von %1 getrennt</translation>
    </message>
    <message>
        <source>bad link to %1</source>
        <translation>schlechte Verbindung zu %1</translation>
    </message>
    <message>
        <source>%1 firing, %2 pending</source>
        <translation>%1 firing, %2 pending</translation>
    </message>
    <message>
        <source>%1 active, %2 expired</source>
        <translation>%1 aktiv, %2 beendet</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>Knoten</translation>
    </message>
    <message>
        <source>Kind</source>
        <translation>Art</translation>
    </message>
    <message>
        <source>State</source>
        <translation>Zustand</translation>
    </message>
    <message>
        <source>Position</source>
        <translation>Position</translation>
    </message>
    <message>
        <source>Peers</source>
        <translation>Peers</translation>
    </message>
    <message>
        <source>Alerts</source>
        <translation>Alarme</translation>
    </message>
    <message>
        <source>Silences</source>
        <translation>Silences</translation>
    </message>
    <message>
        <source>Note</source>
        <translation>Notiz</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>unbekannt</translation>
    </message>
</context>
<context>
    <name>halab::app::NodeTable</name>
    <message>
        <source>Nodes of the cluster</source>
        <translation>Knoten des Clusters</translation>
    </message>
</context>
<context>
    <name>halab::app::NodeTile</name>
    <message>
        <source>Add a node: %1</source>
        <translation>Knoten hinzufügen: %1</translation>
    </message>
    <message>
        <source>Click it, or drag it into the picture</source>
        <translation>Klick darauf, oder zieh ihn ins Bild</translation>
    </message>
</context>
<context>
    <name>halab::app::NotesView</name>
    <message>
        <source>Back to the projector</source>
        <translation>Zurück zum Projektor</translation>
    </message>
    <message>
        <source>behind this window</source>
        <translation>hinter diesem Fenster</translation>
    </message>
    <message>
        <source>shown</source>
        <translation>gezeigt</translation>
    </message>
    <message>
        <source>Show again</source>
        <translation>Wieder zeigen</translation>
    </message>
    <message>
        <source>Black screen</source>
        <translation>Bild schwarz</translation>
    </message>
    <message>
        <source>A hint</source>
        <translation>Ein Tipp</translation>
    </message>
    <message>
        <source>Done</source>
        <translation>Fertig</translation>
    </message>
    <message>
        <source>Edit</source>
        <translation>Bearbeiten</translation>
    </message>
    <message>
        <source>%1 of %2 min</source>
        <translation>%1 von %2 Min.</translation>
    </message>
    <message>
        <source>HA Lab: notes</source>
        <translation>HA Lab: Notizen</translation>
    </message>
    <message>
        <source>Esc</source>
        <translation>Esc</translation>
    </message>
    <message>
        <source>On the projector</source>
        <translation>Auf dem Projektor</translation>
    </message>
    <message>
        <source>What the projector shows</source>
        <translation>Was der Projektor zeigt</translation>
    </message>
    <message>
        <source>Back</source>
        <translation>Zurück</translation>
    </message>
    <message>
        <source>Page Up</source>
        <translation>Bild auf</translation>
    </message>
    <message>
        <source>B</source>
        <translation>B</translation>
    </message>
    <message>
        <source>Begin at…</source>
        <translation>Beginnen bei…</translation>
    </message>
    <message>
        <source>Space or Page Down</source>
        <translation>Leertaste oder Bild ab</translation>
    </message>
    <message>
        <source>Your notes</source>
        <translation>Deine Notizen</translation>
    </message>
    <message>
        <source>A−</source>
        <translation>A−</translation>
    </message>
    <message>
        <source>Smaller notes</source>
        <translation>Kleinere Notizen</translation>
    </message>
    <message>
        <source>A+</source>
        <translation>A+</translation>
    </message>
    <message>
        <source>Larger notes</source>
        <translation>Größere Notizen</translation>
    </message>
    <message>
        <source>End presentation</source>
        <translation>Präsentation beenden</translation>
    </message>
    <message>
        <source>Could not save the notes: %1</source>
        <translation>Die Notizen konnten nicht gespeichert werden: %1</translation>
    </message>
    <message>
        <source>notes that only you see</source>
        <translation>Notizen, die nur du siehst</translation>
    </message>
    <message>
        <source>Time since this lesson started, and its planned length</source>
        <translation>Zeit seit Beginn der Stunde und ihre geplante Dauer</translation>
    </message>
    <message>
        <source>Show the picture, or two nodes or configurations side by side (S)</source>
        <translation>Das Bild zeigen, oder zwei Knoten oder Konfigurationen nebeneinander (S)</translation>
    </message>
    <message>
        <source>Replay</source>
        <translation>Noch einmal</translation>
    </message>
    <message>
        <source>Show the last packet again, slowly (R)</source>
        <translation>Das letzte Paket noch einmal langsam zeigen (R)</translation>
    </message>
    <message>
        <source>Start the exercise at a certain step. The lab does the steps before it.</source>
        <translation>Die Übung bei einem bestimmten Schritt beginnen. Die Schritte davor führt das Lab aus.</translation>
    </message>
    <message>
        <source>Write down what to ask and what to point out. You can use Markdown, such as **bold** and lists.</source>
        <translation>Schreib auf, was du fragen und worauf du hinweisen willst. Markdown geht auch, etwa **fett** und Listen.</translation>
    </message>
    <message>
        <source>one screen: the audience sees these notes</source>
        <translation>ein Bildschirm: Das Publikum sieht diese Notizen</translation>
    </message>
    <message>
        <source>What belongs to the scene</source>
        <translation>Was zur Szene gehört</translation>
    </message>
    <message>
        <source>Next scene</source>
        <translation>Nächste Szene</translation>
    </message>
    <message>
        <source>Step %1 of %2: %3</source>
        <translation>Schritt %1 von %2: %3</translation>
    </message>
    <message>
        <source>This is the last scene. Esc ends the presentation.</source>
        <translation>Das ist die letzte Szene. Esc beendet die Präsentation.</translation>
    </message>
    <message>
        <source>The lab runs until something happens.</source>
        <translation>Das Lab läuft, bis etwas passiert.</translation>
    </message>
    <message>
        <source>Scenes of this step</source>
        <translation>Szenen dieses Schritts</translation>
    </message>
    <message>
        <source>Next</source>
        <translation>Als Nächstes</translation>
    </message>
    <message>
        <source>N: notes, S: side by side, T: light or dark, + and −: size</source>
        <translation>N: Notizen, S: nebeneinander, T: hell oder dunkel, + und −: Größe</translation>
    </message>
    <message>
        <source>Notes that match no part of this exercise</source>
        <translation>Notizen, die zu keinem Teil dieser Übung passen</translation>
    </message>
    <message>
        <source>Notes that no scene has shown</source>
        <translation>Notizen, die keine Szene gezeigt hat</translation>
    </message>
    <message>
        <source>Space skips to the next event. Home returns to the script.</source>
        <translation>Die Leertaste springt zum nächsten Ereignis. Pos1 führt zurück zum Drehbuch.</translation>
    </message>
</context>
<context>
    <name>halab::app::NoticeBar</name>
    <message>
        <source>Dismiss</source>
        <translation>Ausblenden</translation>
    </message>
</context>
<context>
    <name>halab::app::NumberField</name>
    <message>
        <source>One less</source>
        <translation>Eins weniger</translation>
    </message>
    <message>
        <source>One more</source>
        <translation>Eins mehr</translation>
    </message>
</context>
<context>
    <name>halab::app::OpenCard</name>
    <message>
        <source>Open your own files</source>
        <translation>Deine eigenen Dateien öffnen</translation>
    </message>
    <message>
        <source>Choose files…</source>
        <translation>Dateien wählen…</translation>
    </message>
    <message>
        <source>Ctrl+O</source>
        <translation>Ctrl+O</translation>
    </message>
    <message>
        <source>Choose a folder…</source>
        <translation>Ordner wählen…</translation>
    </message>
    <message>
        <source>Drop files or a folder here</source>
        <translation>Dateien oder einen Ordner hier ablegen</translation>
    </message>
    <message>
        <source>HA Lab starts the cluster that they describe, on this machine only.</source>
        <translation>HA Lab startet den Cluster, den sie beschreiben, nur auf diesem Rechner.</translation>
    </message>
    <message>
        <source>HA Lab changes your files only when you tell it to.</source>
        <translation>HA Lab ändert deine Dateien nur, wenn du es verlangst.</translation>
    </message>
    <message>
        <source>No notification leaves this machine. Stand-ins replace Slack, mail and pagers.</source>
        <translation>Keine Benachrichtigung verlässt diesen Rechner. Stellvertreter ersetzen Slack, Mail und Pager.</translation>
    </message>
    <message>
        <source>HA Lab lists mistakes that prevent high availability, with file and line.</source>
        <translation>HA Lab nennt Fehler, die Hochverfügbarkeit verhindern, mit Datei und Zeile.</translation>
    </message>
</context>
<context>
    <name>halab::app::OpenClassDialog</name>
    <message>
        <source>Open a class</source>
        <translation>Eine Klasse öffnen</translation>
    </message>
    <message>
        <source>A class with “%1”</source>
        <translation>Eine Klasse mit „%1“</translation>
    </message>
    <message>
        <source>%1, this network</source>
        <translation>%1, dieses Netz</translation>
    </message>
    <message>
        <source>&amp;Address</source>
        <translation>&amp;Adresse</translation>
    </message>
    <message>
        <source>&amp;Port</source>
        <translation>&amp;Port</translation>
    </message>
    <message>
        <source>Open on this machine</source>
        <translation>Auf diesem Rechner öffnen</translation>
    </message>
    <message>
        <source>Open for this network</source>
        <translation>Für dieses Netz öffnen</translation>
    </message>
    <message>
        <source>127.0.0.1, this machine only</source>
        <translation>127.0.0.1, nur dieser Rechner</translation>
    </message>
    <message>
        <source>Only programs on this machine can join. Use this to try it out, or if your students work on this machine.</source>
        <translation>Nur Programme auf diesem Rechner können beitreten. Das ist gut zum Ausprobieren, oder wenn alle an diesem Rechner arbeiten.</translation>
    </message>
    <message>
        <source>Students join from their own machines. You see the progress of each student, and you can help.</source>
        <translation>Studierende treten von ihren eigenen Rechnern aus bei. Du siehst, wie weit alle sind, und kannst helfen.</translation>
    </message>
    <message>
        <source>%1, another network (VPN, containers)</source>
        <translation>%1, ein anderes Netz (VPN, Container)</translation>
    </message>
    <message>
        <source>This machine is not connected to a network. Only its own programs can join.</source>
        <translation>Dieser Rechner ist mit keinem Netz verbunden. Nur seine eigenen Programme können beitreten.</translation>
    </message>
    <message>
        <source>Every machine in this network can join your class. Names and answers are sent unencrypted. Students get the files of the exercise, and reach none of your other files or nodes. Access ends when you close the class.</source>
        <translation>Jeder Rechner in diesem Netz kann deiner Klasse beitreten. Namen und Antworten werden unverschlüsselt übertragen. Die Studierenden erhalten die Dateien der Übung. Deine anderen Dateien und deine Knoten erreichen sie nicht. Der Zugang endet, wenn du die Klasse schließt.</translation>
    </message>
</context>
<context>
    <name>halab::app::OpenRunningDialog</name>
    <message>
        <source>Also ask the &amp;servers that these name</source>
        <translation>Auch die &amp;Server fragen, die diese nennen</translation>
    </message>
    <message>
        <source>Open a running cluster</source>
        <translation>Laufenden Cluster öffnen</translation>
    </message>
    <message>
        <source>Enter the addresses of your Prometheus servers and Alertmanagers, one on each line. HA Lab only reads from them: it sends a few GET requests a second and changes nothing.</source>
        <translation>Gib die Adressen deiner Prometheus-Server und Alertmanager ein, eine pro Zeile. HA Lab liest nur von ihnen: Es sendet einige GET-Anfragen pro Sekunde und ändert nichts.</translation>
    </message>
    <message>
        <source>only for a user, a token, certificates or a proxy</source>
        <translation>nur für Benutzer, Token, Zertifikate oder Proxy</translation>
    </message>
    <message>
        <source>&amp;Addresses</source>
        <translation>&amp;Adressen</translation>
    </message>
    <message>
        <source>&amp;HTTP client file</source>
        <translation>&amp;HTTP-Client-Datei</translation>
    </message>
    <message>
        <source>&amp;Watch</source>
        <translation>&amp;Beobachten</translation>
    </message>
    <message>
        <source>Enter at least one address.</source>
        <translation>Gib mindestens eine Adresse ein.</translation>
    </message>
</context>
<context>
    <name>halab::app::OwnLabsMenu</name>
    <message>
        <source>Your own &amp;labs</source>
        <translation>Deine ei&amp;genen Labs</translation>
    </message>
    <message>
        <source>&amp;New lab…</source>
        <translation>&amp;Neues Lab…</translation>
    </message>
    <message>
        <source>&amp;Add the open lab</source>
        <translation>Das offene Lab &amp;hinzufügen</translation>
    </message>
    <message>
        <source>&amp;Remove</source>
        <translation>&amp;Entfernen</translation>
    </message>
    <message>
        <source>&amp;Show their folder</source>
        <translation>Den &amp;Ordner zeigen</translation>
    </message>
    <message>
        <source>Choose the folder that holds your labs</source>
        <translation>Wähle den Ordner, der deine Labs enthält</translation>
    </message>
    <message>
        <source>&amp;Choose another folder…</source>
        <translation>&amp;Anderen Ordner wählen…</translation>
    </message>
    <message>
        <source>Use the &amp;default folder</source>
        <translation>&amp;Standardordner verwenden</translation>
    </message>
    <message>
        <source>New lab</source>
        <translation>Neues Lab</translation>
    </message>
    <message>
        <source>Name of the lab, such as first-steps</source>
        <translation>Name des Labs, zum Beispiel first-steps</translation>
    </message>
    <message>
        <source>Write the lab</source>
        <translation>Lab anlegen</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>The lab was not written: %1</source>
        <translation>Das Lab wurde nicht angelegt: %1</translation>
    </message>
    <message>
        <source>The new lab is on the start page. To change it, edit this file:
%1</source>
        <translation>Das neue Lab steht auf der Startseite. Um es zu ändern, bearbeite diese Datei:
%1</translation>
    </message>
    <message>
        <source>The lab was not added: %1</source>
        <translation>Das Lab wurde nicht hinzugefügt: %1</translation>
    </message>
    <message>
        <source>You already have a lab named “%1”</source>
        <translation>Du hast schon ein Lab namens „%1“</translation>
    </message>
    <message>
        <source>Replacing it overwrites its files. Its points and its place in a plan stay.</source>
        <translation>Ersetzen überschreibt seine Dateien. Seine Punkte und sein Platz in einem Plan bleiben.</translation>
    </message>
    <message>
        <source>Keep both</source>
        <translation>Beide behalten</translation>
    </message>
    <message>
        <source>Replace</source>
        <translation>Ersetzen</translation>
    </message>
    <message>
        <source>The variable %1 sets the folder of your labs. Start HA Lab without it to choose another one.</source>
        <translation>Die Variable %1 legt den Ordner deiner Labs fest. Starte HA Lab ohne sie, um einen anderen zu wählen.</translation>
    </message>
    <message>
        <source>%1 is one lab. Choose the folder above it.</source>
        <translation>%1 ist ein einzelnes Lab. Wähle den Ordner darüber.</translation>
    </message>
    <message>
        <source>Your own labs are now the folders in %1. Labs found there: %2</source>
        <translation>Deine eigenen Labs sind jetzt die Ordner in %1. Dort gefundene Labs: %2</translation>
    </message>
    <message>
        <source>Remove “%1”?</source>
        <translation>„%1“ entfernen?</translation>
    </message>
    <message>
        <source>This deletes the lab&apos;s files here. Your points stay.</source>
        <translation>Das löscht hier die Dateien des Labs. Deine Punkte bleiben.</translation>
    </message>
    <message>
        <source>Remove lab</source>
        <translation>Lab entfernen</translation>
    </message>
</context>
<context>
    <name>halab::app::PairPage</name>
    <message>
        <source>Picture of the pair</source>
        <translation>Bild des Paars</translation>
    </message>
    <message>
        <source>Back to the lab</source>
        <translation>Zurück zum Lab</translation>
    </message>
    <message>
        <source>Make it a pair</source>
        <translation>Zum Paar machen</translation>
    </message>
    <message>
        <source>Where does the second one run?</source>
        <translation>Wo läuft der zweite?</translation>
    </message>
    <message>
        <source>On the same machine</source>
        <translation>Auf derselben Maschine</translation>
    </message>
    <message>
        <source>On a second machine</source>
        <translation>Auf einer zweiten Maschine</translation>
    </message>
    <message>
        <source>IP address of yours</source>
        <translation>IP-Adresse deiner</translation>
    </message>
    <message>
        <source>IP address of the new one</source>
        <translation>IP-Adresse der neuen</translation>
    </message>
    <message>
        <source>URL for a heartbeat (optional)</source>
        <translation>URL für einen Heartbeat (optional)</translation>
    </message>
    <message>
        <source>Trying the pair in a simulation…</source>
        <translation>Das Paar wird in einer Simulation erprobt…</translation>
    </message>
    <message>
        <source>By hand</source>
        <translation>Von Hand</translation>
    </message>
    <message>
        <source>Changed lines</source>
        <translation>Geänderte Zeilen</translation>
    </message>
</context>
<context>
    <name>halab::app::PatchButtons</name>
    <message>
        <source>Save the patch…</source>
        <translation>Patch speichern…</translation>
    </message>
    <message>
        <source>Change my files</source>
        <translation>Meine Dateien ändern</translation>
    </message>
    <message>
        <source>Your files are changed. The backup is in %1.</source>
        <translation>Deine Dateien sind geändert. Die Sicherung liegt in %1.</translation>
    </message>
    <message>
        <source>Save the patch</source>
        <translation>Patch speichern</translation>
    </message>
    <message>
        <source>Not saved: %1</source>
        <translation>Nicht gespeichert: %1</translation>
    </message>
</context>
<context>
    <name>halab::app::PatchDialog</name>
    <message>
        <source>Changed lines</source>
        <translation>Geänderte Zeilen</translation>
    </message>
    <message>
        <source>Apply to my files</source>
        <translation>Auf meine Dateien anwenden</translation>
    </message>
    <message>
        <source>There is nothing to change in your files.</source>
        <translation>In deinen Dateien ist nichts zu ändern.</translation>
    </message>
    <message>
        <source>These lines change in %1. Afterwards, reload your servers, or restart those with new flags.</source>
        <translation>Diese Zeilen ändern sich in %1. Lade danach deine Server neu, oder starte die mit neuen Flags neu.</translation>
    </message>
    <message>
        <source>Save this patch, and run git apply with it in the folder of your files.</source>
        <translation>Speichere diesen Patch und führe damit git apply im Ordner deiner Dateien aus.</translation>
    </message>
    <message>
        <source>Not in the patch:</source>
        <translation>Nicht im Patch:</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Schließen</translation>
    </message>
</context>
<context>
    <name>halab::app::PauseBar</name>
    <message>
        <source>The step is done. The lab waits until you go on.</source>
        <translation>Der Schritt ist erledigt. Das Lab wartet, bis du weitergehst.</translation>
    </message>
    <message>
        <source>The lab is paused.</source>
        <translation>Das Lab ist angehalten.</translation>
    </message>
    <message>
        <source>Show the guide</source>
        <translation>Zur Anleitung</translation>
    </message>
    <message>
        <source>Continue</source>
        <translation>Weiter</translation>
    </message>
    <message>
        <source>The last step is done.</source>
        <translation>Der letzte Schritt ist erledigt.</translation>
    </message>
</context>
<context>
    <name>halab::app::PlanDialog</name>
    <message>
        <source>Plan the day</source>
        <translation>Den Tag planen</translation>
    </message>
    <message>
        <source>&amp;Save the plan</source>
        <translation>Plan &amp;speichern</translation>
    </message>
    <message>
        <source>name of the course, for the wall and the certificates</source>
        <translation>Name des Kurses, für die Wand und die Zertifikate</translation>
    </message>
    <message>
        <source>&amp;Course</source>
        <translation>&amp;Kurs</translation>
    </message>
    <message>
        <source>S&amp;tart</source>
        <translation>S&amp;tart</translation>
    </message>
    <message>
        <source>%1 (%2 min)</source>
        <translation>%1 (%2 min)</translation>
    </message>
    <message>
        <source>Plan of the day</source>
        <translation>Plan des Tages</translation>
    </message>
    <message>
        <source>Minutes</source>
        <translation>Minuten</translation>
    </message>
    <message>
        <source>Earlier</source>
        <translation>Früher</translation>
    </message>
    <message>
        <source>Later</source>
        <translation>Später</translation>
    </message>
    <message>
        <source>&amp;Remove</source>
        <translation>&amp;Entfernen</translation>
    </message>
    <message>
        <source>Add a &amp;break</source>
        <translation>&amp;Pause hinzufügen</translation>
    </message>
    <message>
        <source>Choose exercises on the left.</source>
        <translation>Wähle links Übungen aus.</translation>
    </message>
    <message>
        <source>Exercises: %1. The day ends at %2.</source>
        <translation>Übungen: %1. Der Tag endet um %2.</translation>
    </message>
    <message>
        <source>Ways through the course</source>
        <translation>Wege durch den Kurs</translation>
    </message>
    <message>
        <source>Start from a ready plan…</source>
        <translation>Mit einem fertigen Plan beginnen…</translation>
    </message>
    <message>
        <source>%1, day %2</source>
        <translation>%1, Tag %2</translation>
    </message>
    <message>
        <source>A lab of this plan is missing or has an error.</source>
        <translation>Ein Lab dieses Plans fehlt oder hat einen Fehler.</translation>
    </message>
</context>
<context>
    <name>halab::app::PlanModel</name>
    <message>
        <source>Break</source>
        <translation>Pause</translation>
    </message>
    <message>
        <source>%1 min</source>
        <translation>%1 Min.</translation>
    </message>
    <message>
        <source>%1, started</source>
        <translation>%1, begonnen</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>Zeit</translation>
    </message>
    <message>
        <source>Exercise or break</source>
        <translation>Übung oder Pause</translation>
    </message>
    <message>
        <source>Duration</source>
        <translation>Dauer</translation>
    </message>
    <message>
        <source>Not found: %1</source>
        <translation>Nicht gefunden: %1</translation>
    </message>
    <message>
        <source>Cannot be played: %1</source>
        <translation>Nicht spielbar: %1</translation>
    </message>
</context>
<context>
    <name>halab::app::PlanStrip</name>
    <message>
        <source>Nothing else is planned.</source>
        <translation>Mehr ist nicht geplant.</translation>
    </message>
    <message>
        <source>Start the break</source>
        <translation>Pause beginnen</translation>
    </message>
    <message>
        <source>Start next exercise</source>
        <translation>Nächste Übung starten</translation>
    </message>
    <message>
        <source>Plan the day…</source>
        <translation>Tag planen…</translation>
    </message>
    <message>
        <source>Plan…</source>
        <translation>Plan…</translation>
    </message>
    <message>
        <source>Present</source>
        <translation>Präsentieren</translation>
    </message>
    <message>
        <source>Show the demo of this exercise on the projector</source>
        <translation>Die Demo dieser Übung auf dem Projektor zeigen</translation>
    </message>
</context>
<context>
    <name>halab::app::PredictionView</name>
    <message>
        <source>not yet</source>
        <translation>noch nicht</translation>
    </message>
    <message>
        <source>not known yet</source>
        <translation>noch nicht bekannt</translation>
    </message>
    <message>
        <source>lab&apos;s answer</source>
        <translation>Lab</translation>
    </message>
    <message>
        <source>your answer</source>
        <translation>du</translation>
    </message>
    <message>
        <source>result</source>
        <translation>Ergebnis</translation>
    </message>
    <message>
        <source>result: %1</source>
        <translation>Ergebnis: %1</translation>
    </message>
</context>
<context>
    <name>halab::app::PresentationLauncher</name>
    <message>
        <source>First open the exercise that you want to present.</source>
        <translation>Öffne zuerst die Übung, die du vorführen möchtest.</translation>
    </message>
    <message>
        <source>First open the exercise that you want to save as slides.</source>
        <translation>Öffne zuerst die Übung, die du als Folien speichern willst.</translation>
    </message>
</context>
<context>
    <name>halab::app::Presenter</name>
    <message>
        <source>The cluster is starting…</source>
        <translation>Der Cluster startet…</translation>
    </message>
    <message>
        <source>The lab starts again, and repeats the earlier steps.</source>
        <translation>Das Lab startet neu und wiederholt die früheren Schritte.</translation>
    </message>
    <message>
        <source>Time runs faster until something happens.</source>
        <translation>Die Zeit läuft schneller, bis etwas passiert.</translation>
    </message>
    <message>
        <source>Time is running.</source>
        <translation>Die Zeit läuft.</translation>
    </message>
    <message>
        <source>The lab returns to this moment…</source>
        <translation>Das Lab kehrt zu diesem Moment zurück …</translation>
    </message>
    <message>
        <source>%1 A moment ago:</source>
        <translation>%1 Gerade eben:</translation>
    </message>
</context>
<context>
    <name>halab::app::ProgressFile</name>
    <message>
        <source>There is no progress to save yet. Start an exercise first.</source>
        <translation>Es gibt noch keinen Fortschritt zu speichern. Starte zuerst eine Übung.</translation>
    </message>
    <message>
        <source>Save your progress</source>
        <translation>Deinen Fortschritt speichern</translation>
    </message>
    <message>
        <source>Progress (*.json)</source>
        <translation>Fortschritt (*.json)</translation>
    </message>
    <message>
        <source>Could not save the file: %1</source>
        <translation>Die Datei konnte nicht gespeichert werden: %1</translation>
    </message>
    <message>
        <source>Drop this file on HA Lab in another browser or on another machine.</source>
        <translation>Ziehe diese Datei in einem anderen Browser oder auf einem anderen Rechner auf HA Lab.</translation>
    </message>
    <message>
        <source>Load your progress</source>
        <translation>Deinen Fortschritt laden</translation>
    </message>
    <message>
        <source>%1 cannot be loaded. Your progress is unchanged.</source>
        <translation>Die Datei %1 kann nicht geladen werden. Dein Fortschritt ist unverändert.</translation>
    </message>
    <message>
        <source>HA Lab cannot write to %1, so this is lost when you close it.</source>
        <translation>HA Lab kann %1 nicht schreiben. Deshalb geht dies beim Beenden verloren.</translation>
    </message>
    <message>
        <source>Nothing has changed: this file has no better result than you have here.</source>
        <translation>Nichts hat sich geändert: Diese Datei enthält kein besseres Ergebnis, als du hier hast.</translation>
    </message>
    <message>
        <source>%1: finished, %2 of 100 points</source>
        <translation>%1: abgeschlossen, %2 von 100 Punkten</translation>
    </message>
    <message>
        <source>%1: begun, %2 of 100 points</source>
        <translation>%1: begonnen, %2 von 100 Punkten</translation>
    </message>
</context>
<context>
    <name>halab::app::ProjectorView</name>
    <message>
        <source>HA Lab: projector</source>
        <translation>HA Lab: Projektor</translation>
    </message>
</context>
<context>
    <name>halab::app::QueryPage</name>
    <message>
        <source>Cancelled after %1 s.</source>
        <translation>Nach %1 s abgebrochen.</translation>
    </message>
    <message>
        <source>Table</source>
        <translation>Tabelle</translation>
    </message>
    <message>
        <source>Chart</source>
        <translation>Grafik</translation>
    </message>
    <message>
        <source>Earlier expressions and examples</source>
        <translation>Frühere Ausdrücke und Beispiele</translation>
    </message>
    <message>
        <source>Earlier expressions and examples (Up in the editor)</source>
        <translation>Frühere Ausdrücke und Beispiele (Pfeil hoch im Editor)</translation>
    </message>
    <message>
        <source>Evaluate</source>
        <translation>Auswerten</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>Shorter range</source>
        <translation>Kürzerer Zeitraum</translation>
    </message>
    <message>
        <source>last</source>
        <translation>letzte</translation>
    </message>
    <message>
        <source>Range of the chart</source>
        <translation>Zeitraum der Grafik</translation>
    </message>
    <message>
        <source>How far back: 30s, 5m, 1h …</source>
        <translation>Wie weit zurück: 30s, 5m, 1h …</translation>
    </message>
    <message>
        <source>Longer range</source>
        <translation>Längerer Zeitraum</translation>
    </message>
    <message>
        <source>until</source>
        <translation>bis</translation>
    </message>
    <message>
        <source>End of the range</source>
        <translation>Ende des Zeitraums</translation>
    </message>
    <message>
        <source>step</source>
        <translation>Schritt</translation>
    </message>
    <message>
        <source>Step of the chart</source>
        <translation>Schritt der Grafik</translation>
    </message>
    <message>
        <source>now</source>
        <translation>jetzt</translation>
    </message>
    <message>
        <source>auto</source>
        <translation>auto</translation>
    </message>
    <message>
        <source>Stacked</source>
        <translation>Gestapelt</translation>
    </message>
    <message>
        <source>Columns</source>
        <translation>Spalten</translation>
    </message>
    <message>
        <source>&amp;Copy the values as a table</source>
        <translation>Werte als Tabelle &amp;kopieren</translation>
    </message>
    <message>
        <source>&amp;Examples</source>
        <translation>&amp;Beispiele</translation>
    </message>
    <message>
        <source>&amp;Clear the history</source>
        <translation>&amp;Verlauf löschen</translation>
    </message>
    <message>
        <source>at</source>
        <translation>um</translation>
    </message>
    <message>
        <source>Time of the evaluation</source>
        <translation>Zeit der Auswertung</translation>
    </message>
    <message>
        <source>%1 is paused: waiting… %2 s</source>
        <translation>%1 ist angehalten, warte… %2 s</translation>
    </message>
    <message>
        <source>Evaluating… %1 s</source>
        <translation>Auswertung… %1 s</translation>
    </message>
    <message>
        <source>Warning: %1</source>
        <translation>Warnung: %1</translation>
    </message>
    <message>
        <source>Enter evaluates, Shift+Enter starts a new line</source>
        <translation>Enter wertet aus, Umschalt+Enter beginnt eine neue Zeile</translation>
    </message>
    <message>
        <source>Stop the evaluation (Esc)</source>
        <translation>Die Auswertung abbrechen (Esc)</translation>
    </message>
    <message>
        <source>Empty means now. You can also write a lab time such as 01:48, a Unix time or an RFC 3339 time</source>
        <translation>Leer heißt jetzt. Du kannst auch eine Lab-Zeit wie 01:48, eine Unix-Zeit oder eine Zeit nach RFC 3339 schreiben</translation>
    </message>
    <message>
        <source>Time between two points: 1s, 15s, 1m … Empty means a step that fits the range</source>
        <translation>Zeit zwischen zwei Punkten: 1s, 15s, 1m … Leer heißt: passend zum Zeitraum</translation>
    </message>
    <message>
        <source>Stack the series on top of each other</source>
        <translation>Die Zeitreihen übereinander stapeln</translation>
    </message>
    <message>
        <source>Show each label in its own column</source>
        <translation>Jedes Label in einer eigenen Spalte zeigen</translation>
    </message>
    <message>
        <source>. Only the first %L1 rows are shown</source>
        <translation>. Nur die ersten %L1 Zeilen sind zu sehen</translation>
    </message>
    <message>
        <source>. Only the first %1 series are drawn</source>
        <translation>. Nur die ersten %1 Zeitreihen sind gezeichnet</translation>
    </message>
    <message>
        <source>Examples for %1</source>
        <translation>Beispiele für %1</translation>
    </message>
</context>
<context>
    <name>halab::app::QuestionBox</name>
    <message>
        <source>Answer</source>
        <translation>Antworten</translation>
    </message>
    <message>
        <source>%1, flags</source>
        <translation>%1, Flags</translation>
    </message>
    <message>
        <source>%1, %2, line %3</source>
        <translation>%1, %2, Zeile %3</translation>
    </message>
    <message>
        <source>Show in the configuration: %1</source>
        <translation>In der Konfiguration zeigen: %1</translation>
    </message>
</context>
<context>
    <name>halab::app::RangeChart</name>
    <message>
        <source>Chart of the expression</source>
        <translation>Grafik des Ausdrucks</translation>
    </message>
    <message>
        <source>%1: %2 at %3</source>
        <translation>%1: %2 um %3</translation>
    </message>
    <message>
        <source>no sample</source>
        <translation>kein Messwert</translation>
    </message>
</context>
<context>
    <name>halab::app::ReachCheck</name>
    <message>
        <source>Test with a phone</source>
        <translation>Mit einem Telefon testen</translation>
    </message>
    <message>
        <source>Two things often keep students out: a firewall on this machine, and guest networks, which separate their devices from each other. Test it before the lesson.</source>
        <translation>Zwei Dinge sperren Studierende oft aus: eine Firewall auf diesem Rechner, und Gastnetze, die ihre Geräte voneinander trennen. Teste es vor dem Unterricht.</translation>
    </message>
    <message>
        <source>It works</source>
        <translation>Es funktioniert</translation>
    </message>
    <message>
        <source>This device can reach the class. You can close this page.</source>
        <translation>Dieses Gerät erreicht die Klasse. Du kannst diese Seite schließen.</translation>
    </message>
    <message>
        <source>The test cannot start: %1</source>
        <translation>Der Test kann nicht beginnen: %1</translation>
    </message>
    <message>
        <source>Stop the test</source>
        <translation>Test beenden</translation>
    </message>
    <message>
        <source>Open http://%1 on a phone or another computer. Use the network that your students will use.</source>
        <translation>Öffne http://%1 auf einem Telefon oder einem anderen Rechner. Verwende das Netz, das deine Studierenden verwenden werden.</translation>
    </message>
    <message>
        <source>This machine reached itself. Now try it with another device.</source>
        <translation>Dieser Rechner hat sich selbst erreicht. Versuche es jetzt mit einem anderen Gerät.</translation>
    </message>
    <message>
        <source>It works: a device with the address %1 reached this machine. Your students can join.</source>
        <translation>Es funktioniert: Ein Gerät mit der Adresse %1 hat diesen Rechner erreicht. Deine Studierenden können beitreten.</translation>
    </message>
    <message>
        <source>No other device has arrived yet. Check these things:
1. The phone uses this network, not mobile data, and its browser has opened http://%1
2. The firewall of this machine allows TCP port %2, for example after: sudo ufw allow %2/tcp
3. This is no guest network. In a guest network, devices cannot reach each other. Use another network, or the hotspot of a phone.</source>
        <translation>Noch ist kein anderes Gerät angekommen. Prüfe das:
1. Das Telefon verwendet dieses Netz und keine mobilen Daten, und sein Browser hat http://%1 geöffnet
2. Die Firewall dieses Rechners erlaubt den TCP-Port %2, zum Beispiel nach: sudo ufw allow %2/tcp
3. Das ist kein Gastnetz. In einem Gastnetz erreichen sich die Geräte nicht. Verwende ein anderes Netz oder den Hotspot eines Telefons.</translation>
    </message>
</context>
<context>
    <name>halab::app::RecentCard</name>
    <message>
        <source>1 error</source>
        <translation>1 Fehler</translation>
    </message>
    <message>
        <source>%1 errors</source>
        <translation>%1 Fehler</translation>
    </message>
    <message>
        <source>1 warning</source>
        <translation>1 Warnung</translation>
    </message>
    <message>
        <source>%1 warnings</source>
        <translation>%1 Warnungen</translation>
    </message>
    <message>
        <source>1 hint</source>
        <translation>1 Hinweis</translation>
    </message>
    <message>
        <source>%1 hints</source>
        <translation>%1 Hinweise</translation>
    </message>
    <message>
        <source>no findings</source>
        <translation>keine Befunde</translation>
    </message>
    <message>
        <source>Actions for %1</source>
        <translation>Aktionen für %1</translation>
    </message>
    <message>
        <source>&amp;Remove from this list</source>
        <translation>&amp;Aus dieser Liste entfernen</translation>
    </message>
</context>
<context>
    <name>halab::app::RecordingPage</name>
    <message>
        <source>Back</source>
        <translation>Zurück</translation>
    </message>
    <message>
        <source>RECORDING</source>
        <translation>AUFZEICHNUNG</translation>
    </message>
    <message>
        <source>Compare…</source>
        <translation>Vergleichen…</translation>
    </message>
    <message>
        <source>Report…</source>
        <translation>Bericht…</translation>
    </message>
    <message>
        <source>Picture or table</source>
        <translation>Bild oder Tabelle</translation>
    </message>
    <message>
        <source>Light or dark</source>
        <translation>Hell oder dunkel</translation>
    </message>
    <message>
        <source>Steps</source>
        <translation>Schritte</translation>
    </message>
    <message>
        <source>Recordings (*.halab);;All files (*)</source>
        <translation>Aufzeichnungen (*.halab);;Alle Dateien (*)</translation>
    </message>
    <message>
        <source>Two runs of “%1”</source>
        <translation>Zwei Läufe von „%1“</translation>
    </message>
    <message>
        <source>A recorded run. You can look at any moment, but you cannot change the nodes.</source>
        <translation>Ein aufgezeichneter Lauf. Du kannst jeden Moment ansehen, aber die Knoten nicht ändern.</translation>
    </message>
    <message>
        <source>Moment on the screen</source>
        <translation>Gezeigter Moment</translation>
    </message>
    <message>
        <source>Compare with another run of the same lab</source>
        <translation>Mit einem anderen Lauf desselben Labs vergleichen</translation>
    </message>
    <message>
        <source>Save a report of this run as PDF or HTML</source>
        <translation>Einen Bericht über diesen Lauf als PDF oder HTML speichern</translation>
    </message>
    <message>
        <source>Choose another run of the same lab</source>
        <translation>Einen anderen Lauf desselben Labs wählen</translation>
    </message>
    <message>
        <source>Story</source>
        <translation>Verlauf</translation>
    </message>
    <message>
        <source>Play</source>
        <translation>Abspielen</translation>
    </message>
    <message>
        <source>Pause</source>
        <translation>Pause</translation>
    </message>
</context>
<context>
    <name>halab::app::RewindController</name>
    <message>
        <source>PAST, %1 ago</source>
        <translation>VERGANGEN, vor %1</translation>
    </message>
</context>
<context>
    <name>halab::app::RoundRow</name>
    <message>
        <source>never</source>
        <translation>nie</translation>
    </message>
    <message>
        <source>%1 ×</source>
        <translation>%1 ×</translation>
    </message>
    <message>
        <source>passed</source>
        <translation>bestanden</translation>
    </message>
    <message>
        <source>not passed</source>
        <translation>nicht bestanden</translation>
    </message>
    <message>
        <source>Round</source>
        <translation>Runde</translation>
    </message>
    <message>
        <source>after</source>
        <translation>nach</translation>
    </message>
    <message>
        <source>in progress</source>
        <translation>läuft gerade</translation>
    </message>
    <message>
        <source>not started yet</source>
        <translation>noch nicht begonnen</translation>
    </message>
    <message>
        <source>sent</source>
        <translation>gesendet</translation>
    </message>
    <message>
        <source>never sent</source>
        <translation>nie gesendet</translation>
    </message>
    <message>
        <source>sent %1, after %2</source>
        <translation>%1 gesendet, nach %2</translation>
    </message>
    <message>
        <source>points</source>
        <translation>Punkte</translation>
    </message>
</context>
<context>
    <name>halab::app::RunFiles</name>
    <message>
        <source>Open a recording</source>
        <translation>Eine Aufzeichnung öffnen</translation>
    </message>
    <message>
        <source>Recordings (*.halab);;All files (*)</source>
        <translation>Aufzeichnungen (*.halab);;Alle Dateien (*)</translation>
    </message>
</context>
<context>
    <name>halab::app::RunPanes</name>
    <message>
        <source>Sequence</source>
        <translation>Ablauf</translation>
    </message>
    <message>
        <source>Events</source>
        <translation>Ereignisse</translation>
    </message>
    <message>
        <source>Cluster</source>
        <translation>Cluster</translation>
    </message>
    <message>
        <source>Why?</source>
        <translation>Warum?</translation>
    </message>
</context>
<context>
    <name>halab::app::RunSummary</name>
    <message>
        <source>The steps of this run</source>
        <translation>Die Schritte dieses Laufs</translation>
    </message>
    <message>
        <source>%1 of %2 points</source>
        <translation>%1 von %2 Punkten</translation>
    </message>
    <message>
        <source>What happened</source>
        <translation>Was passiert ist</translation>
    </message>
    <message>
        <source>Your own cluster</source>
        <translation>Dein eigener Cluster</translation>
    </message>
    <message>
        <source>Go to the start of this step</source>
        <translation>Zum Anfang dieses Schritts</translation>
    </message>
    <message>
        <source>Go to step %1, at %2</source>
        <translation>Zu Schritt %1, bei %2</translation>
    </message>
    <message>
        <source>Why</source>
        <translation>Warum</translation>
    </message>
</context>
<context>
    <name>halab::app::Runs</name>
    <message>
        <source>First run</source>
        <translation>Erster Lauf</translation>
    </message>
    <message>
        <source>Run %1</source>
        <translation>Lauf %1</translation>
    </message>
</context>
<context>
    <name>halab::app::RunsPage</name>
    <message>
        <source>%1 firing, %2 resolved, until %3</source>
        <translation>%1 firing, %2 resolved, bis %3</translation>
    </message>
    <message>
        <source>Run it simulated…</source>
        <translation>Simuliert ausführen…</translation>
    </message>
    <message>
        <source>Runs of this lab</source>
        <translation>Läufe dieses Labs</translation>
    </message>
    <message>
        <source>Show this run</source>
        <translation>Diesen Lauf zeigen</translation>
    </message>
    <message>
        <source>%1, shown now</source>
        <translation>%1, wird gezeigt</translation>
    </message>
    <message>
        <source>Run</source>
        <translation>Lauf</translation>
    </message>
    <message>
        <source>Time, %1 to %2</source>
        <translation>Zeit, %1 bis %2</translation>
    </message>
    <message>
        <source>from the beginning</source>
        <translation>von Anfang an</translation>
    </message>
    <message>
        <source>lost</source>
        <translation>verloren</translation>
    </message>
    <message>
        <source>Only in</source>
        <translation>Nur in</translation>
    </message>
    <message>
        <source>What happened</source>
        <translation>Was passiert ist</translation>
    </message>
    <message>
        <source>Events in only one of the two runs</source>
        <translation>Ereignisse, die es nur in einem der beiden Läufe gibt</translation>
    </message>
    <message>
        <source>Show this run in all views. You can let it run on (Enter)</source>
        <translation>Diesen Lauf in allen Ansichten zeigen. Du kannst ihn weiterlaufen lassen (Enter)</translation>
    </message>
    <message>
        <source>Rename this run (F2)</source>
        <translation>Diesen Lauf umbenennen (F2)</translation>
    </message>
    <message>
        <source>Rename…</source>
        <translation>Umbenennen…</translation>
    </message>
    <message>
        <source>Delete this run (Delete)</source>
        <translation>Diesen Lauf löschen (Entf)</translation>
    </message>
    <message>
        <source>This is the only run so far. To make another one, drag the time line back, press “Go on from here” and do something else. You can then compare both runs here.</source>
        <translation>Das ist bis jetzt der einzige Lauf. Für einen zweiten zieh die Zeitlinie zurück, klick auf „Von hier weiter“ und tu etwas anderes. Dann kannst du hier beide Läufe vergleichen.</translation>
    </message>
    <message>
        <source>This run is on the screen</source>
        <translation>Dieser Lauf wird gezeigt</translation>
    </message>
    <message>
        <source>Press Enter to show this run, or F2 to rename it</source>
        <translation>Enter zeigt diesen Lauf, F2 benennt ihn um</translation>
    </message>
    <message>
        <source>Notifications</source>
        <translation>Benachrichtigungen</translation>
    </message>
    <message>
        <source>branches off %1 at %2</source>
        <translation>zweigt bei %2 von %1 ab</translation>
    </message>
    <message>
        <source>restoring…</source>
        <translation>wird geladen…</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>Zeit</translation>
    </message>
    <message>
        <source>“%1” could not be restored. Your other runs are as you left them.</source>
        <translation>„%1“ konnte nicht wiederhergestellt werden. Die anderen Läufe sind so, wie du sie verlassen hast.</translation>
    </message>
    <message>
        <source>The lab is replaying “%1”. When it has finished, you see the differences here.</source>
        <translation>Das Lab spielt „%1“ noch einmal ab. Danach siehst du hier die Unterschiede.</translation>
    </message>
    <message>
        <source>The comparison ends with the step “%1”.</source>
        <translation>Der Vergleich endet mit dem Schritt „%1“.</translation>
    </message>
    <message>
        <source>This lab uses real sockets and real time, so you cannot change its past. In the simulated runtime you can, and then compare both runs here.</source>
        <translation>Dieses Lab benutzt echte Sockets und echte Zeit, deshalb lässt sich seine Vergangenheit nicht ändern. In der simulierten Umgebung geht das, und du kannst beide Läufe hier vergleichen.</translation>
    </message>
</context>
<context>
    <name>halab::app::SeatGrid</name>
    <message>
        <source>Seats</source>
        <translation>Plätze</translation>
    </message>
    <message>
        <source>place %1 of %2</source>
        <translation>Platz %1 von %2</translation>
    </message>
</context>
<context>
    <name>halab::app::SeatModel</name>
    <message>
        <source>Seat</source>
        <translation>Platz</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Name</translation>
    </message>
    <message>
        <source>Step</source>
        <translation>Schritt</translation>
    </message>
    <message>
        <source>Points</source>
        <translation>Punkte</translation>
    </message>
    <message>
        <source>State</source>
        <translation>Zustand</translation>
    </message>
    <message>
        <source>Recently</source>
        <translation>Zuletzt</translation>
    </message>
</context>
<context>
    <name>halab::app::SeatPanel</name>
    <message>
        <source>Send a hint</source>
        <translation>Tipp schicken</translation>
    </message>
    <message>
        <source>A hint in your own words</source>
        <translation>Ein Tipp in eigenen Worten</translation>
    </message>
    <message>
        <source>In your own words…</source>
        <translation>In eigenen Worten…</translation>
    </message>
    <message>
        <source>Costs no points</source>
        <translation>Kostet keine Punkte</translation>
    </message>
    <message>
        <source>Send the hint</source>
        <translation>Tipp schicken</translation>
    </message>
    <message>
        <source>Send to a step…</source>
        <translation>Zu einem Schritt schicken…</translation>
    </message>
    <message>
        <source>Remove</source>
        <translation>Entfernen</translation>
    </message>
    <message>
        <source>Choose a seat</source>
        <translation>Wähle einen Platz</translation>
    </message>
    <message>
        <source>Students join with the code above.</source>
        <translation>Studierende treten mit dem Code oben bei.</translation>
    </message>
    <message>
        <source>Pause</source>
        <translation>Anhalten</translation>
    </message>
    <message>
        <source>done, %1 points, %2 min</source>
        <translation>fertig, %1 Punkte, %2 Min.</translation>
    </message>
    <message>
        <source>step %1 of %2, %3 points, %4 min</source>
        <translation>Schritt %1 von %2, %3 Punkte, %4 Min.</translation>
    </message>
    <message>
        <source>%1 seats</source>
        <translation>%1 Plätze</translation>
    </message>
    <message>
        <source>Pause this lab, so that no check runs out of time (F)</source>
        <translation>Dieses Lab anhalten, damit keine Prüfung abläuft (F)</translation>
    </message>
    <message>
        <source>Watch the lab</source>
        <translation>Beim Lab zusehen</translation>
    </message>
    <message>
        <source>Watch this student&apos;s lab (W). The student is told.</source>
        <translation>Beim Lab dieser Person zusehen (W). Sie erfährt davon.</translation>
    </message>
    <message>
        <source>Start the exercise at a certain step. The lab does the steps before it.</source>
        <translation>Die Übung bei einem bestimmten Schritt beginnen. Die Schritte davor führt das Lab aus.</translation>
    </message>
    <message>
        <source>Remove this student from the class. The student is told.</source>
        <translation>Diese Person aus der Klasse entfernen. Sie erfährt davon.</translation>
    </message>
    <message>
        <source>No students yet</source>
        <translation>Noch niemand da</translation>
    </message>
    <message>
        <source>Click a seat to see what the student did and how you can help. Ctrl+click selects several seats.</source>
        <translation>Klick auf einen Platz, um zu sehen, was dort geschah und wie du helfen kannst. Mit Strg+Klick wählst du mehrere Plätze.</translation>
    </message>
    <message>
        <source>Resume</source>
        <translation>Fortsetzen</translation>
    </message>
    <message>
        <source>Send it to all %1 students stuck here</source>
        <translation>An alle %1 schicken, die hier feststecken</translation>
    </message>
    <message>
        <source>has not opened the exercise: %1</source>
        <translation>hat die Übung nicht geöffnet: %1</translation>
    </message>
</context>
<context>
    <name>halab::app::SeatTable</name>
    <message>
        <source>Seats</source>
        <translation>Plätze</translation>
    </message>
    <message>
        <source>Sort by: %1</source>
        <translation>Sortieren nach: %1</translation>
    </message>
    <message>
        <source>Seating order</source>
        <translation>Sitzordnung</translation>
    </message>
</context>
<context>
    <name>halab::app::SeatWatch</name>
    <message>
        <source>Back to the class</source>
        <translation>Zurück zur Klasse</translation>
    </message>
    <message>
        <source>Waiting for the picture…</source>
        <translation>Warten auf das Bild…</translation>
    </message>
    <message>
        <source>Seat %1, %2</source>
        <translation>Platz %1, %2</translation>
    </message>
    <message>
        <source>This student&apos;s HA Lab is too old to be watched. A newer version is needed.</source>
        <translation>Diese Version von HA Lab ist zu alt zum Zusehen. Dort wird eine neuere gebraucht.</translation>
    </message>
    <message>
        <source>This student has no lab open.</source>
        <translation>Dort ist kein Lab geöffnet.</translation>
    </message>
    <message>
        <source>This student&apos;s lab is paused after %1.</source>
        <translation>Das Lab dieser Person ist nach %1 angehalten.</translation>
    </message>
    <message>
        <source>This student&apos;s lab has run for %1.</source>
        <translation>Das Lab dieser Person läuft seit %1.</translation>
    </message>
    <message>
        <source>“You” means the student. You cannot change anything here.</source>
        <translation>„Du“ meint diese Person. Du kannst hier nichts ändern.</translation>
    </message>
</context>
<context>
    <name>halab::app::SequencePage</name>
    <message>
        <source>Which events to show</source>
        <translation>Welche Ereignisse gezeigt werden</translation>
    </message>
    <message>
        <source>Zoom out (−)</source>
        <translation>Verkleinern (−)</translation>
    </message>
    <message>
        <source>Zoom in (+)</source>
        <translation>Vergrößern (+)</translation>
    </message>
</context>
<context>
    <name>halab::app::SequenceView</name>
    <message>
        <source>Nothing has happened yet</source>
        <translation>Noch ist nichts passiert</translation>
    </message>
    <message>
        <source>%1 ms wide</source>
        <translation>%1 ms breit</translation>
    </message>
    <message>
        <source>%1 wide</source>
        <translation>%1 breit</translation>
    </message>
    <message>
        <source>%1, on its way to %2</source>
        <translation>%1, unterwegs zu %2</translation>
    </message>
    <message>
        <source>scrape</source>
        <translation>Scrape</translation>
    </message>
    <message>
        <source>%1 bytes</source>
        <translation>%1 Bytes</translation>
    </message>
    <message>
        <source>took %1 ms</source>
        <translation>dauerte %1 ms</translation>
    </message>
    <message>
        <source>No matching events in this period</source>
        <translation>Keine passenden Ereignisse in diesem Zeitraum</translation>
    </message>
    <message>
        <source>What happened and when, with one lane for each node</source>
        <translation>Was wann passiert ist, mit einer Spur für jeden Knoten</translation>
    </message>
    <message>
        <source>%1, to %2</source>
        <translation>%1, an %2</translation>
    </message>
    <message>
        <source>%1 after the previous one</source>
        <translation>%1 nach dem vorigen</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <comment>waits for position 0: 3 s</comment>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>%1 apart</source>
        <translation>Abstand %1</translation>
    </message>
</context>
<context>
    <name>halab::app::SeriesNames</name>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
</context>
<context>
    <name>halab::app::SettingsForm</name>
    <message>
        <source>Replicas to change</source>
        <translation>Zu ändernde Replikate</translation>
    </message>
    <message>
        <source>Message of the test alert</source>
        <translation>Nachricht des Testalarms</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>Send a test alert</source>
        <translation>Testalarm senden</translation>
    </message>
    <message>
        <source>Remove</source>
        <translation>Entfernen</translation>
    </message>
    <message>
        <source>Add</source>
        <translation>Hinzufügen</translation>
    </message>
    <message>
        <source>Apply</source>
        <translation>Anwenden</translation>
    </message>
    <message>
        <source>For all replicas</source>
        <translation>Für alle Replikate</translation>
    </message>
    <message>
        <source>Only %1</source>
        <translation>Nur %1</translation>
    </message>
    <message>
        <source>This writes:</source>
        <translation>Das wird geschrieben:</translation>
    </message>
    <message>
        <source>Its lines:</source>
        <translation>Die Zeilen dazu:</translation>
    </message>
    <message>
        <source>Sending it in a simulation…</source>
        <translation>Wird in einer Simulation gesendet…</translation>
    </message>
</context>
<context>
    <name>halab::app::SidePanel</name>
    <message>
        <source>Machines…</source>
        <translation>Maschinen…</translation>
    </message>
    <message>
        <source>Rules…</source>
        <translation>Regeln…</translation>
    </message>
    <message>
        <source>Back to the findings</source>
        <translation>Zurück zu den Befunden</translation>
    </message>
    <message>
        <source>Job or receiver</source>
        <translation>Job oder Empfänger</translation>
    </message>
    <message>
        <source>Settings</source>
        <translation>Einstellungen</translation>
    </message>
    <message>
        <source>State</source>
        <translation>Zustand</translation>
    </message>
    <message>
        <source>Files</source>
        <translation>Dateien</translation>
    </message>
    <message>
        <source>The whole cluster</source>
        <translation>Der ganze Cluster</translation>
    </message>
</context>
<context>
    <name>halab::app::SilenceDialog</name>
    <message>
        <source>A silence needs at least one matcher.</source>
        <translation>Eine Silence braucht mindestens einen Matcher.</translation>
    </message>
    <message>
        <source>New silence on %1</source>
        <translation>Neue Silence auf %1</translation>
    </message>
    <message>
        <source>15 minutes</source>
        <translation>15 Minuten</translation>
    </message>
    <message>
        <source>1 hour</source>
        <translation>1 Stunde</translation>
    </message>
    <message>
        <source>2 hours</source>
        <translation>2 Stunden</translation>
    </message>
    <message>
        <source>1 day</source>
        <translation>1 Tag</translation>
    </message>
    <message>
        <source>silenced in HA Lab</source>
        <translation>in HA Lab stummgeschaltet</translation>
    </message>
    <message>
        <source>&amp;Matchers</source>
        <translation>&amp;Matcher</translation>
    </message>
    <message>
        <source>&amp;For</source>
        <translation>&amp;Für</translation>
    </message>
    <message>
        <source>Created &amp;by</source>
        <translation>Erstellt v&amp;on</translation>
    </message>
    <message>
        <source>C&amp;omment</source>
        <translation>&amp;Kommentar</translation>
    </message>
    <message>
        <source>Create</source>
        <translation>Anlegen</translation>
    </message>
    <message>
        <source>%1 did not answer</source>
        <translation>%1 hat nicht geantwortet</translation>
    </message>
    <message numerus="yes">
        <source>Silences %n alert(s) that %1 has now.</source>
        <translation>
            <numerusform>Schaltet %n Alarm stumm, den %1 jetzt hat.</numerusform>
            <numerusform>Schaltet %n Alarme stumm, die %1 jetzt hat.</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 is not a matcher. Write it as name=&quot;value&quot;.</source>
        <translation>%1 ist kein Matcher. Schreib ihn als name=&quot;value&quot;.</translation>
    </message>
    <message>
        <source>Matching alerts send no notifications. Gossip takes the silence to the Alertmanagers that this one can reach.</source>
        <translation>Passende Alarme lösen keine Benachrichtigungen aus. Gossip bringt die Silence zu den Alertmanagern, die dieser erreicht.</translation>
    </message>
    <message>
        <source>%1 has no matching alert now. The silence applies to future alerts.</source>
        <translation>%1 hat jetzt keinen passenden Alarm. Die Silence gilt für künftige Alarme.</translation>
    </message>
    <message>
        <source>%1 refused the silence: %2</source>
        <translation>%1 hat die Silence abgelehnt: %2</translation>
    </message>
</context>
<context>
    <name>halab::app::SilenceTools</name>
    <message>
        <source>New silence…</source>
        <translation>Neue Silence…</translation>
    </message>
    <message>
        <source>Save…</source>
        <translation>Speichern…</translation>
    </message>
    <message>
        <source>Import…</source>
        <translation>Importieren…</translation>
    </message>
    <message>
        <source>Save the silences of %1</source>
        <translation>Die Silences von %1 speichern</translation>
    </message>
    <message>
        <source>Silences (*.json)</source>
        <translation>Silences (*.json)</translation>
    </message>
    <message>
        <source>Silences (*.json);;All files (*)</source>
        <translation>Silences (*.json);;Alle Dateien (*)</translation>
    </message>
    <message>
        <source>Not saved: %1</source>
        <translation>Nicht gespeichert: %1</translation>
    </message>
    <message>
        <source>%1 was not imported: %2.</source>
        <translation>%1 wurde nicht importiert: %2.</translation>
    </message>
    <message>
        <source>1 silence imported.</source>
        <translation>1 Silence importiert.</translation>
    </message>
    <message>
        <source>%1 silences imported.</source>
        <translation>%1 Silences importiert.</translation>
    </message>
    <message>
        <source>%1 %2 refused: %3</source>
        <translation>%1 %2 abgelehnt: %3</translation>
    </message>
    <message>
        <source>Save all silences to a file, in the format of amtool silence query -o json</source>
        <translation>Alle Silences in eine Datei speichern, im Format von amtool silence query -o json</translation>
    </message>
    <message>
        <source>Import silences from such a file, like amtool silence import</source>
        <translation>Silences aus einer solchen Datei importieren, wie amtool silence import</translation>
    </message>
    <message>
        <source>Import silences into %1</source>
        <translation>Silences in %1 importieren</translation>
    </message>
    <message>
        <source>%1 did not send its silences: %2</source>
        <translation>%1 hat seine Silences nicht gesendet: %2</translation>
    </message>
    <message>
        <source>%1 has no silences, so %2 contains an empty list.</source>
        <translation>%1 hat keine Silences, darum enthält %2 eine leere Liste.</translation>
    </message>
    <message>
        <source>1 silence saved to %1.</source>
        <translation>1 Silence in %1 gespeichert.</translation>
    </message>
    <message>
        <source>%1 silences saved to %2.</source>
        <translation>%1 Silences in %2 gespeichert.</translation>
    </message>
    <message>
        <source>%1 did not accept the silences: %2</source>
        <translation>%1 hat die Silences nicht angenommen: %2</translation>
    </message>
</context>
<context>
    <name>halab::app::SilencesPage</name>
    <message>
        <source>The silence could not be expired: %1</source>
        <translation>Die Silence ließ sich nicht beenden: %1</translation>
    </message>
    <message>
        <source>%1 has no silences.</source>
        <translation>%1 hat keine Silences.</translation>
    </message>
    <message>
        <source>Go back to live first</source>
        <translation>Geh zuerst zurück zu live</translation>
    </message>
    <message>
        <source>This challenge does not allow that.</source>
        <translation>Diese Challenge erlaubt das nicht.</translation>
    </message>
</context>
<context>
    <name>halab::app::SliderBox</name>
    <message>
        <source>TRY IT YOURSELF</source>
        <translation>PROBIER ES AUS</translation>
    </message>
    <message>
        <source>Each value is played in a simulation. Your lab stays as it is.</source>
        <translation>Jeder Wert wird in einer Simulation gespielt. Dein Lab bleibt, wie es ist.</translation>
    </message>
</context>
<context>
    <name>halab::app::SpreadChart</name>
    <message>
        <source> ms</source>
        <translation> ms</translation>
    </message>
    <message>
        <source> s</source>
        <translation> s</translation>
    </message>
    <message>
        <source>Chart of when each Alertmanager received it</source>
        <translation>Diagramm der Ankunft auf jedem Alertmanager</translation>
    </message>
</context>
<context>
    <name>halab::app::StepBar</name>
    <message>
        <source>%1 points</source>
        <translation>%1 Punkte</translation>
    </message>
    <message>
        <source>Finished</source>
        <translation>Fertig</translation>
    </message>
    <message>
        <source>Step %1 of %2</source>
        <translation>Schritt %1 von %2</translation>
    </message>
    <message>
        <source>All steps done</source>
        <translation>Alle Schritte fertig</translation>
    </message>
    <message>
        <source>%1 steps</source>
        <translation>%1 Schritte</translation>
    </message>
    <message>
        <source>Steps</source>
        <translation>Schritte</translation>
    </message>
    <message>
        <source>done</source>
        <translation>geschafft</translation>
    </message>
    <message>
        <source>skipped</source>
        <translation>übersprungen</translation>
    </message>
    <message>
        <source>current step</source>
        <translation>aktueller Schritt</translation>
    </message>
    <message>
        <source>comes later</source>
        <translation>kommt später</translation>
    </message>
    <message>
        <source>Step %1</source>
        <translation>Schritt %1</translation>
    </message>
    <message>
        <source>%1 of %2 points</source>
        <translation>%1 von %2 Punkten</translation>
    </message>
    <message>
        <source>1 step</source>
        <translation>1 Schritt</translation>
    </message>
</context>
<context>
    <name>halab::app::StepCard</name>
    <message>
        <source>Draw: %1</source>
        <translation>Zeichnen: %1</translation>
    </message>
    <message>
        <source>YOUR GOAL</source>
        <translation>DEIN ZIEL</translation>
    </message>
    <message>
        <source>Undo</source>
        <translation>Rückgängig</translation>
    </message>
    <message>
        <source>Take back your last action. This costs nothing.</source>
        <translation>Nimm deine letzte Aktion zurück. Das kostet nichts.</translation>
    </message>
    <message>
        <source>THE LAB CHECKS</source>
        <translation>DAS LAB PRÜFT</translation>
    </message>
</context>
<context>
    <name>halab::app::StepDetails</name>
    <message>
        <source>Show the instruction and the checks of this step</source>
        <translation>Die Anweisung und die Prüfungen dieses Schritts zeigen</translation>
    </message>
    <message>
        <source>Instruction</source>
        <translation>Anleitung</translation>
    </message>
</context>
<context>
    <name>halab::app::StepDistributionBar</name>
    <message>
        <source>Seats by step: %1</source>
        <translation>Plätze nach Schritt: %1</translation>
    </message>
</context>
<context>
    <name>halab::app::StepHelp</name>
    <message>
        <source>Solve</source>
        <translation>Lösen</translation>
    </message>
    <message>
        <source>Not yet</source>
        <translation>Noch nicht</translation>
    </message>
    <message>
        <source>The lab does this step while you watch. This costs %1 points.</source>
        <translation>Das Lab führt diesen Schritt aus, und du siehst zu. Das kostet %1 Punkte.</translation>
    </message>
    <message>
        <source>The lab does this step while you watch.</source>
        <translation>Das Lab führt diesen Schritt aus, und du siehst zu.</translation>
    </message>
    <message>
        <source>The lab is doing this step.</source>
        <translation>Das Lab führt diesen Schritt gerade aus.</translation>
    </message>
    <message>
        <source>The lab could not do this step: %1</source>
        <translation>Das Lab konnte diesen Schritt nicht ausführen: %1</translation>
    </message>
    <message>
        <source>You may lose your changes to files and flags.</source>
        <translation>Deine Änderungen an Dateien und Flags können verloren gehen.</translation>
    </message>
</context>
<context>
    <name>halab::app::StepLesson</name>
    <message>
        <source>STEP %1: DONE</source>
        <translation>SCHRITT %1: FERTIG</translation>
    </message>
    <message>
        <source>STEP %1: SKIPPED</source>
        <translation>SCHRITT %1: ÜBERSPRUNGEN</translation>
    </message>
    <message>
        <source>CHALLENGE</source>
        <translation>CHALLENGE</translation>
    </message>
    <message>
        <source>STEP %1</source>
        <translation>SCHRITT %1</translation>
    </message>
    <message>
        <source>The lab replayed your finished steps. Silences, names and times can differ from those that you saw.</source>
        <translation>Das Lab hat deine erledigten Schritte nachgespielt. Silences, Namen und Zeiten können von denen abweichen, die du gesehen hast.</translation>
    </message>
</context>
<context>
    <name>halab::app::StepSegment</name>
    <message>
        <source>%1
Click to see it again</source>
        <translation>%1
Zum Ansehen klicken</translation>
    </message>
</context>
<context>
    <name>halab::app::StepStoryPanel</name>
    <message>
        <source>main events only · scroll left for earlier steps</source>
        <translation>nur das Wichtige · nach links scrollen für frühere Schritte</translation>
    </message>
    <message>
        <source>paused %1</source>
        <translation>Pause %1</translation>
    </message>
    <message>
        <source>● live %1</source>
        <translation>● live %1</translation>
    </message>
    <message>
        <source>not updated until you answer the question</source>
        <translation>angehalten, bis du die Frage beantwortest</translation>
    </message>
    <message>
        <source>until %1</source>
        <translation>bis %1</translation>
    </message>
    <message>
        <source>main events only</source>
        <translation>nur das Wichtige</translation>
    </message>
</context>
<context>
    <name>halab::app::StepStoryView</name>
    <message>
        <source>The story of this step, with one row for each node</source>
        <translation>Der Verlauf dieses Schritts, mit einer Zeile für jeden Knoten</translation>
    </message>
    <message>
        <source>step %1</source>
        <translation>Schritt %1</translation>
    </message>
</context>
<context>
    <name>halab::app::StepSummaryView</name>
    <message>
        <source>The lab did this step</source>
        <translation>Das Lab hat diesen Schritt ausgeführt</translation>
    </message>
    <message>
        <source>The lab only had to wait.</source>
        <translation>Das Lab musste nur warten.</translation>
    </message>
    <message>
        <source>The lab replayed this step. Its times and names are those of the replay.</source>
        <translation>Das Lab hat diesen Schritt nachgespielt. Seine Zeiten und Namen stammen aus dem Nachspielen.</translation>
    </message>
</context>
<context>
    <name>halab::app::Stepper</name>
    <message>
        <source>One less</source>
        <translation>Eins weniger</translation>
    </message>
    <message>
        <source>One more</source>
        <translation>Eins mehr</translation>
    </message>
</context>
<context>
    <name>halab::app::StorageStrip</name>
    <message>
        <source>Save progress…</source>
        <translation>Fortschritt speichern…</translation>
    </message>
    <message>
        <source>Dismiss</source>
        <translation>Ausblenden</translation>
    </message>
    <message>
        <source>This browser blocks HA Lab&apos;s storage. Your work can be lost when you close or reload this tab.</source>
        <translation>Dieser Browser sperrt den Speicher von HA Lab. Deine Arbeit kann verloren gehen, wenn du diesen Tab schließt oder neu lädst.</translation>
    </message>
    <message>
        <source>This browser could not store your last change. Its storage may be full.</source>
        <translation>Dieser Browser konnte deine letzte Änderung nicht speichern. Vielleicht ist sein Speicher voll.</translation>
    </message>
    <message>
        <source>To keep your points, choose File, Save progress.</source>
        <translation>Um deine Punkte zu behalten, wähle Datei, Fortschritt speichern.</translation>
    </message>
</context>
<context>
    <name>halab::app::StoryLanes</name>
    <message>
        <source>Time line</source>
        <translation>Zeitlinie</translation>
    </message>
    <message>
        <source>%1 before the selected mark</source>
        <translation>%1 vor der gewählten Marke</translation>
    </message>
    <message>
        <source>%1 after the selected mark</source>
        <translation>%1 nach der gewählten Marke</translation>
    </message>
</context>
<context>
    <name>halab::app::StoryPage</name>
    <message>
        <source>a group without a name</source>
        <translation>eine Gruppe ohne Namen</translation>
    </message>
    <message>
        <source>Why did no notification come?</source>
        <translation>Warum kam keine Benachrichtigung?</translation>
    </message>
    <message>
        <source>One notification came</source>
        <translation>Eine Benachrichtigung kam</translation>
    </message>
    <message>
        <source>Why did two notifications come?</source>
        <translation>Warum kamen zwei Benachrichtigungen?</translation>
    </message>
    <message>
        <source>Why did %1 notifications come?</source>
        <translation>Warum kamen %1 Benachrichtigungen?</translation>
    </message>
    <message>
        <source>%1, %2 later, %3</source>
        <translation>%1, %2 später, %3</translation>
    </message>
    <message>
        <source>2, %1 apart</source>
        <translation>2, im Abstand von %1</translation>
    </message>
    <message>
        <source>%1, UTC</source>
        <translation>%1, UTC</translation>
    </message>
    <message>
        <source>%1, %2</source>
        <translation>%1, %2</translation>
    </message>
    <message>
        <source>; the clock of %1 was %2 ahead</source>
        <translation>; die Uhr von %1 ging %2 vor</translation>
    </message>
    <message>
        <source>; the clock of %1 was %2 behind</source>
        <translation>; die Uhr von %1 ging %2 nach</translation>
    </message>
    <message>
        <source>Not known</source>
        <translation>Nicht bekannt</translation>
    </message>
    <message>
        <source>Concluded: %1</source>
        <translation>Gefolgert: %1</translation>
    </message>
    <message>
        <source>Back</source>
        <translation>Zurück</translation>
    </message>
    <message>
        <source>Copy as text</source>
        <translation>Als Text kopieren</translation>
    </message>
    <message>
        <source>Light or dark</source>
        <translation>Hell oder dunkel</translation>
    </message>
    <message>
        <source>Group</source>
        <translation>Gruppe</translation>
    </message>
    <message>
        <source>observed</source>
        <translation>beobachtet</translation>
    </message>
    <message>
        <source>concluded</source>
        <translation>gefolgert</translation>
    </message>
    <message>
        <source>How we know</source>
        <translation>Woher wir es wissen</translation>
    </message>
    <message>
        <source>Add a file…</source>
        <translation>Datei hinzufügen…</translation>
    </message>
    <message>
        <source>Choose files…</source>
        <translation>Dateien wählen…</translation>
    </message>
    <message>
        <source>Choose the logs of your Alertmanagers, or their nflog and silences files</source>
        <translation>Logs deiner Alertmanager wählen, oder ihre Dateien nflog und silences</translation>
    </message>
    <message>
        <source>Reading the files of your Alertmanagers…</source>
        <translation>Dateien deiner Alertmanager werden gelesen…</translation>
    </message>
    <message>
        <source>events of the nodes in this lab</source>
        <translation>Ereignisse der Knoten in diesem Lab</translation>
    </message>
    <message>
        <source>Your files are only read, and nothing is sent anywhere</source>
        <translation>Deine Dateien werden nur gelesen, und nichts wird versendet</translation>
    </message>
    <message>
        <source>No Alertmanager has flushed a group of alerts yet. After the first flush, you can see here what happened.</source>
        <translation>Noch hat kein Alertmanager eine Gruppe verarbeitet (Flush). Nach dem ersten Flush siehst du hier, was passiert ist.</translation>
    </message>
    <message>
        <source>These files contain no notification and no flush of a group of alerts.</source>
        <translation>Diese Dateien enthalten keine Benachrichtigung und keinen Flush einer Gruppe.</translation>
    </message>
    <message>
        <source>none sent</source>
        <translation>keine gesendet</translation>
    </message>
    <message>
        <source>%1 The table below shows the same data.</source>
        <translation>%1 Die Tabelle darunter zeigt dieselben Daten.</translation>
    </message>
    <message>
        <source>Replay with %1</source>
        <translation>Mit %1 abspielen</translation>
    </message>
    <message>
        <source>Replay unchanged</source>
        <translation>Unverändert abspielen</translation>
    </message>
    <message>
        <source>How to prevent this</source>
        <translation>So lässt es sich verhindern</translation>
    </message>
    <message>
        <source>Ruled out</source>
        <translation>Ausgeschlossen</translation>
    </message>
    <message>
        <source>Select a row or a mark to see its log line.</source>
        <translation>Wähl eine Zeile oder eine Marke, um die Logzeile zu sehen.</translation>
    </message>
    <message>
        <source>Press Enter or double-click to see this moment in the lab.</source>
        <translation>Drück Enter oder klick doppelt, um diesen Moment im Lab zu sehen.</translation>
    </message>
    <message>
        <source>Notification</source>
        <translation>Benachrichtigung</translation>
    </message>
    <message>
        <source>Show or hide what a log says directly</source>
        <translation>Zeigen oder ausblenden, was direkt in einem Log steht</translation>
    </message>
    <message>
        <source>Show or hide what HA Lab concludes from other lines, positions and missing entries</source>
        <translation>Zeigen oder ausblenden, was HA Lab aus anderen Zeilen, Positionen und fehlenden Einträgen schließt</translation>
    </message>
    <message>
        <source>Did a notification come?</source>
        <translation>Kam eine Benachrichtigung an?</translation>
    </message>
    <message>
        <source>Did one notification come, or more?</source>
        <translation>Kam eine Benachrichtigung an, oder mehrere?</translation>
    </message>
    <message>
        <source>none accepted</source>
        <translation>keine angenommen</translation>
    </message>
    <message>
        <source>failed attempts</source>
        <translation>gescheiterte Versuche</translation>
    </message>
    <message>
        <source>; the log lines have no names, so the first Alertmanager is the one that notified first</source>
        <translation>; die Logzeilen nennen keine Namen, daher ist der erste Alertmanager der, der zuerst benachrichtigt hat</translation>
    </message>
    <message>
        <source>%1 (unexpected)</source>
        <translation>%1 (unerwartet)</translation>
    </message>
    <message>
        <source>Double-click a row to see that moment in the lab.</source>
        <translation>Doppelklicke auf eine Zeile, um diesen Moment im Lab zu sehen.</translation>
    </message>
    <message>
        <source>Also in these logs</source>
        <translation>Außerdem in diesen Logs</translation>
    </message>
</context>
<context>
    <name>halab::app::StudentSession</name>
    <message>
        <source>Joining the class…</source>
        <translation>Beitritt zur Klasse…</translation>
    </message>
    <message>
        <source>Seat %1, %2</source>
        <translation>Platz %1, %2</translation>
    </message>
    <message>
        <source>The class at %1 does not answer, or is full. HA Lab keeps trying.</source>
        <translation>Die Klasse unter %1 antwortet nicht oder ist voll. HA Lab versucht es weiter.</translation>
    </message>
    <message>
        <source>No connection to the class. Keep working: your points will arrive when it is back.</source>
        <translation>Keine Verbindung zur Klasse. Arbeite weiter: Deine Punkte kommen an, sobald sie wieder da ist.</translation>
    </message>
    <message>
        <source>Your teacher is looking at your lab.</source>
        <translation>Deine Lehrkraft sieht sich dein Lab an.</translation>
    </message>
    <message>
        <source>Your teacher has paused the lab.</source>
        <translation>Deine Lehrkraft hat das Lab angehalten.</translation>
    </message>
    <message>
        <source>Your class is working on “%1”. You do not have this exercise. Ask your teacher for it.</source>
        <translation>Deine Klasse arbeitet an „%1“. Du hast diese Übung nicht. Bitte deine Lehrkraft darum.</translation>
    </message>
    <message>
        <source>Loading the exercise…</source>
        <translation>Die Übung wird geladen…</translation>
    </message>
    <message>
        <source>The exercise of your class could not be loaded: %1</source>
        <translation>Die Übung deiner Klasse konnte nicht geladen werden: %1</translation>
    </message>
</context>
<context>
    <name>halab::app::TabSessionStore</name>
    <message>
        <source>Your cluster is back. Its nodes have started again, without your alerts, silences and faults.</source>
        <translation>Dein Cluster ist wieder da. Seine Knoten sind neu gestartet, ohne deine Alarme, Silences und Störungen.</translation>
    </message>
    <message>
        <source>The lab could not replay all finished steps. You continue at step %1.</source>
        <translation>Das Lab konnte nicht alle erledigten Schritte neu spielen. Du machst bei Schritt %1 weiter.</translation>
    </message>
    <message>
        <source>You are back at step %1, which begins again. The finished steps keep their points.</source>
        <translation>Du bist wieder bei Schritt %1, der neu beginnt. Die erledigten Schritte behalten ihre Punkte.</translation>
    </message>
    <message>
        <source>The first step begins again.</source>
        <translation>Der erste Schritt beginnt neu.</translation>
    </message>
    <message>
        <source>You have finished this exercise before, and your best score (%1) stays.</source>
        <translation>Du hast diese Übung schon abgeschlossen, und dein bestes Ergebnis (%1) bleibt.</translation>
    </message>
</context>
<context>
    <name>halab::app::TabStrip</name>
    <message>
        <source>More ▾</source>
        <translation>Mehr ▾</translation>
    </message>
    <message>
        <source>More pages</source>
        <translation>Weitere Seiten</translation>
    </message>
</context>
<context>
    <name>halab::app::TeacherStrip</name>
    <message>
        <source>Discard…</source>
        <translation>Verwerfen…</translation>
    </message>
    <message>
        <source>Your class is open: %1</source>
        <translation>Deine Klasse ist geöffnet: %1</translation>
    </message>
    <message>
        <source>Back to the class</source>
        <translation>Zurück zur Klasse</translation>
    </message>
    <message>
        <source>Your class of %1 was interrupted. Its seats and results are kept. Students: %2</source>
        <translation>Deine Klasse von %1 wurde unterbrochen. Plätze und Ergebnisse sind erhalten. Studierende: %2</translation>
    </message>
    <message>
        <source>Continue the class</source>
        <translation>Klasse fortsetzen</translation>
    </message>
</context>
<context>
    <name>halab::app::Teaching</name>
    <message>
        <source>Close the class?</source>
        <translation>Die Klasse schließen?</translation>
    </message>
    <message>
        <source>You are no longer in the class: %1</source>
        <translation>Du bist nicht mehr in der Klasse: %1</translation>
    </message>
    <message>
        <source>Open “%1” for the whole class?</source>
        <translation>„%1“ für die ganze Klasse öffnen?</translation>
    </message>
    <message>
        <source>This exercise replaces the current one in every student&apos;s window. The results so far are kept.</source>
        <translation>Diese Übung ersetzt die aktuelle in allen Fenstern der Klasse. Die bisherigen Ergebnisse bleiben erhalten.</translation>
    </message>
    <message>
        <source>Open exercise</source>
        <translation>Übung öffnen</translation>
    </message>
    <message>
        <source>Close class</source>
        <translation>Klasse schließen</translation>
    </message>
    <message>
        <source>Continue the class of %1?</source>
        <translation>Die Klasse von %1 fortsetzen?</translation>
    </message>
    <message>
        <source>HA Lab ended while this class was open. Its seats, points and results are still there. Students: %1</source>
        <translation>HA Lab wurde beendet, während diese Klasse offen war. Plätze, Punkte und Ergebnisse sind noch da. Studierende: %1</translation>
    </message>
    <message>
        <source>Continue the class</source>
        <translation>Klasse fortsetzen</translation>
    </message>
    <message>
        <source>Open a new class</source>
        <translation>Neue Klasse öffnen</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>This deletes all results that you have not saved. To keep them, click “Save…” first.</source>
        <translation>Damit gehen alle Ergebnisse verloren, die du nicht gespeichert hast. Um sie zu behalten, klicke zuerst auf „Speichern…“.</translation>
    </message>
    <message>
        <source>Discard the interrupted class?</source>
        <translation>Die unterbrochene Klasse verwerfen?</translation>
    </message>
    <message>
        <source>This deletes its seats and results.</source>
        <translation>Das löscht ihre Plätze und Ergebnisse.</translation>
    </message>
    <message>
        <source>Discard the class</source>
        <translation>Klasse verwerfen</translation>
    </message>
    <message>
        <source>“%1” cannot be opened.</source>
        <translation>„%1“ kann nicht geöffnet werden.</translation>
    </message>
    <message>
        <source>Open without sending</source>
        <translation>Öffnen, ohne zu senden</translation>
    </message>
    <message>
        <source>Send it anyway</source>
        <translation>Trotzdem senden</translation>
    </message>
    <message>
        <source>“%1” cannot be sent to the students</source>
        <translation>„%1“ kann nicht an die Studierenden gesendet werden</translation>
    </message>
    <message>
        <source>Send “%1” to the students?</source>
        <translation>„%1“ an die Studierenden senden?</translation>
    </message>
    <message>
        <source>If it is not sent, only students who have its folder can open it.</source>
        <translation>Wird es nicht gesendet, können es nur Studierende öffnen, die seinen Ordner haben.</translation>
    </message>
    <message>
        <source>Send “%1” again?</source>
        <translation>„%1“ erneut senden?</translation>
    </message>
    <message>
        <source>The exercise starts again in every student&apos;s window. The results so far are kept.</source>
        <translation>Die Übung beginnt im Fenster aller Studierenden neu. Die bisherigen Ergebnisse bleiben erhalten.</translation>
    </message>
    <message>
        <source>Send it again</source>
        <translation>Erneut senden</translation>
    </message>
</context>
<context>
    <name>halab::app::TimeBar</name>
    <message>
        <source>Time line of the run</source>
        <translation>Zeitlinie des Laufs</translation>
    </message>
    <message>
        <source>%1, live</source>
        <translation>%1, live</translation>
    </message>
    <message>
        <source>and %1 more</source>
        <translation>und %1 weitere</translation>
    </message>
</context>
<context>
    <name>halab::app::TimeButtons</name>
    <message>
        <source>&amp;Time</source>
        <translation>&amp;Zeit</translation>
    </message>
    <message>
        <source>Run until an Alertmanager &amp;decides</source>
        <translation>Laufen, bis ein Alertmanager &amp;entscheidet</translation>
    </message>
    <message>
        <source>&amp;Pause where the exercise explains something</source>
        <translation>&amp;Anhalten, wenn die Übung etwas erklärt</translation>
    </message>
    <message>
        <source>Run to the next event</source>
        <translation>Bis zum nächsten Ereignis laufen</translation>
    </message>
    <message>
        <source>Run to the next event and pause there (Ctrl+.)</source>
        <translation>Bis zum nächsten Ereignis laufen und dort anhalten (Strg+.)</translation>
    </message>
    <message>
        <source>More time controls</source>
        <translation>Weitere Zeitbefehle</translation>
    </message>
    <message>
        <source>Run until something happens, or replay the last packet</source>
        <translation>Laufen, bis etwas geschieht, oder das letzte Paket noch einmal zeigen</translation>
    </message>
    <message>
        <source>Run to the &amp;next event</source>
        <translation>Bis zum &amp;nächsten Ereignis laufen</translation>
    </message>
    <message>
        <source>Run until a notification is &amp;sent</source>
        <translation>Laufen, bis eine Bena&amp;chrichtigung gesendet wird</translation>
    </message>
    <message>
        <source>Run until a &amp;check passes or fails</source>
        <translation>Laufen, bis eine &amp;Prüfung bestanden oder gescheitert ist</translation>
    </message>
    <message>
        <source>Replay the l&amp;ast packet</source>
        <translation>Letztes Paket noch ein&amp;mal zeigen</translation>
    </message>
</context>
<context>
    <name>halab::app::TimeLine</name>
    <message>
        <source>Back to live</source>
        <translation>Zurück zu live</translation>
    </message>
    <message>
        <source>Back to live (Alt+End)</source>
        <translation>Zurück zu live (Alt+Ende)</translation>
    </message>
    <message>
        <source>Live</source>
        <translation>Live</translation>
    </message>
    <message>
        <source>Go on from here</source>
        <translation>Von hier weiter</translation>
    </message>
    <message>
        <source>Go on</source>
        <translation>Weiter</translation>
    </message>
    <message>
        <source>Previous important event</source>
        <translation>Voriges wichtiges Ereignis</translation>
    </message>
    <message>
        <source>Next important event</source>
        <translation>Nächstes wichtiges Ereignis</translation>
    </message>
    <message>
        <source>Current lab time</source>
        <translation>Aktuelle Zeit im Lab</translation>
    </message>
    <message>
        <source>Go back to this moment and do something else. Both runs are kept (Ctrl+G)</source>
        <translation>Zu diesem Moment zurückgehen und etwas anderes tun. Beide Läufe bleiben erhalten (Strg+G)</translation>
    </message>
    <message>
        <source>You can change the past only in a simulated lab. Click to run this lab simulated (Ctrl+G)</source>
        <translation>Die Vergangenheit lässt sich nur in einem simulierten Lab ändern. Klick, um dieses Lab simuliert auszuführen (Strg+G)</translation>
    </message>
    <message>
        <source>Run the lab from this moment and do something else. The recording does not change (Ctrl+G)</source>
        <translation>Das Lab ab diesem Moment ausführen und etwas anderes tun. Die Aufzeichnung bleibt unverändert (Strg+G)</translation>
    </message>
</context>
<context>
    <name>halab::app::TopologyEditor</name>
    <message>
        <source>Drag to another card to draw a link</source>
        <translation>Zieh zu einer anderen Karte, um sie zu verbinden</translation>
    </message>
    <message>
        <source>Click to watch or fix it</source>
        <translation>Klicke zum Ansehen oder Beheben</translation>
    </message>
    <message>
        <source>It has every link that it can have</source>
        <translation>Er hat schon jede mögliche Verbindung</translation>
    </message>
    <message>
        <source>Drop it on a card with a green outline</source>
        <translation>Lass auf einer grün umrandeten Karte los</translation>
    </message>
    <message>
        <source>%1 and %2 are linked already.</source>
        <translation>%1 und %2 sind schon verbunden.</translation>
    </message>
    <message>
        <source>No link can be drawn between %1 and %2.</source>
        <translation>Zwischen %1 und %2 lässt sich keine Verbindung ziehen.</translation>
    </message>
    <message>
        <source>Only %1</source>
        <translation>Nur %1</translation>
    </message>
    <message>
        <source>This applies to %1, too, unless you hold Shift</source>
        <translation>Das gilt auch für %1, außer du hältst die Umschalttaste</translation>
    </message>
</context>
<context>
    <name>halab::app::TopologyLegend</name>
    <message>
        <source>Legend of the picture</source>
        <translation>Legende des Bildes</translation>
    </message>
    <message>
        <source>scrape</source>
        <translation>Scrape</translation>
    </message>
    <message>
        <source>remote write</source>
        <translation>Remote Write</translation>
    </message>
    <message>
        <source>alert</source>
        <translation>Alarm</translation>
    </message>
    <message>
        <source>notification</source>
        <translation>Benachrichtigung</translation>
    </message>
    <message>
        <source>log entry</source>
        <translation>Protokolleintrag</translation>
    </message>
    <message>
        <source>silence</source>
        <translation>Silence</translation>
    </message>
    <message>
        <source>failed scrape</source>
        <translation>gescheiterter Scrape</translation>
    </message>
    <message>
        <source>// time left out</source>
        <translation>// Zeit ausgelassen</translation>
    </message>
    <message>
        <source>Replay the last action</source>
        <translation>Letzte Aktion noch einmal zeigen</translation>
    </message>
    <message>
        <source>The picture shows its effects again. The lab keeps running.</source>
        <translation>Das Bild zeigt ihre Folgen noch einmal. Das Lab läuft weiter.</translation>
    </message>
    <message>
        <source>resolved</source>
        <comment>an alert</comment>
        <translation>resolved</translation>
    </message>
</context>
<context>
    <name>halab::app::TopologyView</name>
    <message>
        <source>Picture of the cluster</source>
        <translation>Bild des Clusters</translation>
    </message>
    <message>
        <source>cut</source>
        <translation>getrennt</translation>
    </message>
    <message>
        <source>bad</source>
        <translation>schlecht</translation>
    </message>
    <message>
        <source>healthy</source>
        <translation>intakt</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>%1
Click to choose one of them</source>
        <translation>%1
Klick, um eins davon zu wählen</translation>
    </message>
    <message>
        <source>%1 will listen on %2</source>
        <translation>%1 wird unter %2 erreichbar sein</translation>
    </message>
    <message>
        <source>On its way by gossip from %2 to %3: %1</source>
        <translation>Per Gossip unterwegs von %2 zu %3: %1</translation>
    </message>
    <message>
        <source>On its way from %2 to %3: %1</source>
        <translation>Unterwegs von %2 zu %3: %1</translation>
    </message>
    <message>
        <source>%1 to %2: %3</source>
        <translation>%1 zu %2: %3</translation>
    </message>
    <message>
        <source>It has no volume, so it loses its data when it is stopped or restarted.</source>
        <translation>Er hat kein Volume und verliert deshalb seine Daten, wenn er gestoppt oder neu gestartet wird.</translation>
    </message>
    <message>
        <source>Nothing says where it runs. It may share a machine with another such node.</source>
        <translation>Nichts legt fest, wo er läuft. Er kann eine Maschine mit einem anderen solchen Knoten teilen.</translation>
    </message>
    <message>
        <source>Click to switch it off or on, or to cut it off</source>
        <translation>Klicke zum Ausschalten, Einschalten oder Trennen</translation>
    </message>
    <message>
        <source>Several links, drawn as one
Click to choose one of them</source>
        <translation>Mehrere Verbindungen, als eine gezeichnet
Klicke, um eine davon zu wählen</translation>
    </message>
    <message>
        <source>%1
Click to cut, restore or slow the link</source>
        <translation>%1
Klicke, um die Verbindung zu trennen, wiederherzustellen oder zu verlangsamen</translation>
    </message>
    <message>
        <source>Click to stop, kill, pause or start this node</source>
        <translation>Klick, um diesen Knoten zu stoppen, abzuschießen, anzuhalten oder zu starten</translation>
    </message>
    <message>
        <source>gossip</source>
        <translation>Gossip</translation>
    </message>
    <message>
        <source>scrapes</source>
        <comment>a noun</comment>
        <translation>Scrapes</translation>
    </message>
    <message>
        <source>Open %1 in your browser</source>
        <translation>%1 in deinem Browser öffnen</translation>
    </message>
    <message>
        <source>cut</source>
        <comment>a link</comment>
        <translation>getrennt</translation>
    </message>
</context>
<context>
    <name>halab::app::TopologyViewport</name>
    <message>
        <source>Zoom out (−)</source>
        <translation>Verkleinern (−)</translation>
    </message>
    <message>
        <source>Zoom in (+)</source>
        <translation>Vergrößern (+)</translation>
    </message>
    <message>
        <source>Fit</source>
        <translation>Einpassen</translation>
    </message>
    <message>
        <source>Fit the whole picture into view (0)</source>
        <translation>Das ganze Bild einpassen (0)</translation>
    </message>
</context>
<context>
    <name>halab::app::TrackCard</name>
    <message>
        <source>Present</source>
        <translation>Präsentieren</translation>
    </message>
    <message>
        <source>Present from…</source>
        <translation>Präsentieren ab…</translation>
    </message>
    <message>
        <source>Save as slides…</source>
        <translation>Als Folien speichern…</translation>
    </message>
    <message>
        <source>%1 on your own, %2 in a class. You have done %3 of %4.</source>
        <translation>%1 allein, %2 in einer Klasse. Erledigt: %3 von %4.</translation>
    </message>
</context>
<context>
    <name>halab::app::TrialList</name>
    <message>
        <source>Watch</source>
        <translation>Ansehen</translation>
    </message>
    <message>
        <source>Watch: %1</source>
        <translation>Ansehen: %1</translation>
    </message>
    <message>
        <source>Tried on a copy of your cluster:</source>
        <translation>An einer Kopie deines Clusters versucht:</translation>
    </message>
</context>
<context>
    <name>halab::app::VariationView</name>
    <message>
        <source>Simulation: %1</source>
        <translation>Simulation: %1</translation>
    </message>
    <message>
        <source>Skip to the end</source>
        <translation>Zum Ende springen</translation>
    </message>
    <message>
        <source>Watch it happen</source>
        <translation>Ablauf ansehen</translation>
    </message>
    <message>
        <source>Close the explanation</source>
        <translation>Erklärung schließen</translation>
    </message>
</context>
<context>
    <name>halab::app::Variations</name>
    <message>
        <source>The simulation failed: %1</source>
        <translation>Die Simulation ist fehlgeschlagen: %1</translation>
    </message>
    <message>
        <source>Playing…</source>
        <translation>Wird gespielt…</translation>
    </message>
    <message>
        <source>Back to your lab</source>
        <translation>Zurück zu deinem Lab</translation>
    </message>
    <message>
        <source>Back to the result</source>
        <translation>Zurück zum Ergebnis</translation>
    </message>
</context>
<context>
    <name>halab::app::VerdictBar</name>
    <message>
        <source>Weak spots</source>
        <translation>Schwachstellen</translation>
    </message>
    <message>
        <source>Mark each part whose failure loses or delays an alert</source>
        <translation>Markiert jedes Teil, dessen Ausfall einen Alarm verliert oder verzögert</translation>
    </message>
    <message>
        <source>Drill…</source>
        <translation>Ausfalltest…</translation>
    </message>
    <message>
        <source>Try each failure, and find the one that loses an alert (Ctrl+D)</source>
        <translation>Jeden Ausfall durchspielen und den finden, bei dem ein Alarm verloren geht (Strg+D)</translation>
    </message>
    <message>
        <source>Findings</source>
        <translation>Befunde</translation>
    </message>
    <message>
        <source>Show the findings beside the picture</source>
        <translation>Die Befunde neben dem Bild zeigen</translation>
    </message>
    <message>
        <source>Not checked yet.</source>
        <translation>Noch nicht geprüft.</translation>
    </message>
    <message>
        <source>Errors: %1. Warnings: %2.</source>
        <translation>Fehler: %1. Warnungen: %2.</translation>
    </message>
    <message>
        <source>“Weak spots” tries each failure.</source>
        <translation>„Schwachstellen“ probiert jeden Ausfall aus.</translation>
    </message>
</context>
<context>
    <name>halab::app::VerificationList</name>
    <message>
        <source>Copy all</source>
        <translation>Alle kopieren</translation>
    </message>
    <message>
        <source>Install and verify</source>
        <translation>Installieren und prüfen</translation>
    </message>
    <message>
        <source>On %1</source>
        <translation>Auf %1</translation>
    </message>
</context>
<context>
    <name>halab::app::WallView</name>
    <message>
        <source>Join the class</source>
        <translation>Zur Klasse</translation>
    </message>
    <message>
        <source>HA Lab</source>
        <translation>HA Lab</translation>
    </message>
    <message>
        <source>Exercise</source>
        <translation>Übung</translation>
    </message>
    <message>
        <source>In HA Lab, choose Class, Join a class…</source>
        <translation>Wähle in HA Lab: Klasse, Einer Klasse beitreten…</translation>
    </message>
    <message>
        <source>Open this address in a browser, or enter the code in HA Lab.</source>
        <translation>Öffne diese Adresse im Browser, oder gib in HA Lab den Code ein.</translation>
    </message>
    <message>
        <source>Joined: %1</source>
        <translation>Dabei: %1</translation>
    </message>
</context>
<context>
    <name>halab::app::WatchPage</name>
    <message>
        <source>Servers</source>
        <translation>Server</translation>
    </message>
    <message>
        <source>Stop watching</source>
        <translation>Beobachten beenden</translation>
    </message>
    <message>
        <source>READ-ONLY</source>
        <translation>NUR LESEN</translation>
    </message>
    <message>
        <source>These servers are running. HA Lab only reads from them and cannot change them.</source>
        <translation>Diese Server laufen. HA Lab liest nur von ihnen und kann sie nicht ändern.</translation>
    </message>
    <message>
        <source>Time since you started to watch</source>
        <translation>Zeit, seit du beobachtest</translation>
    </message>
    <message>
        <source>Picture or table</source>
        <translation>Bild oder Tabelle</translation>
    </message>
    <message>
        <source>Light or dark</source>
        <translation>Hell oder dunkel</translation>
    </message>
    <message>
        <source>Choose the log of an Alertmanager</source>
        <translation>Log eines Alertmanagers auswählen</translation>
    </message>
    <message>
        <source>Logs (*.log *.txt);;All files (*)</source>
        <translation>Logs (*.log *.txt);;Alle Dateien (*)</translation>
    </message>
</context>
<context>
    <name>halab::app::WatchSummary</name>
    <message>
        <source>The running cluster</source>
        <translation>Der laufende Cluster</translation>
    </message>
    <message>
        <source>Running cluster</source>
        <translation>Laufender Cluster</translation>
    </message>
    <message>
        <source>HA Lab only reads from these servers. You cannot stop or change anything here.</source>
        <translation>HA Lab liest nur von diesen Servern. Du kannst hier nichts stoppen oder ändern.</translation>
    </message>
    <message>
        <source>Servers</source>
        <translation>Server</translation>
    </message>
    <message>
        <source>Asking the servers…</source>
        <translation>Die Server werden gefragt…</translation>
    </message>
    <message>
        <source>How to read the events</source>
        <translation>So liest du die Ereignisse</translation>
    </message>
    <message>
        <source>Events come from the servers&apos; APIs, metrics and logs. HA Lab marks an event as “concluded” if nobody saw it, and it follows from others.</source>
        <translation>Die Ereignisse stammen aus den APIs, Metriken und Logs der Server. HA Lab markiert ein Ereignis mit „gefolgert“, wenn niemand es gesehen hat und es aus anderen folgt.</translation>
    </message>
    <message>
        <source>Logs</source>
        <translation>Logs</translation>
    </message>
    <message>
        <source>Add a log…</source>
        <translation>Log hinzufügen…</translation>
    </message>
    <message>
        <source>Explain notifications…</source>
        <translation>Benachrichtigungen erklären…</translation>
    </message>
    <message>
        <source>Add the Alertmanagers&apos; logs to learn why each notification was sent or not. Logs at the level debug explain the most.</source>
        <translation>Füge die Logs der Alertmanager hinzu, um zu erfahren, warum jede Benachrichtigung gesendet wurde oder nicht. Logs mit dem Level debug erklären am meisten.</translation>
    </message>
    <message>
        <source>Rehearse a failure</source>
        <translation>Einen Ausfall proben</translation>
    </message>
    <message>
        <source>Copy these servers into a cluster of your own. There you can stop and change everything, and see who is notified. Your servers are only read.</source>
        <translation>Kopiere diese Server in einen eigenen Cluster. Dort kannst du alles stoppen und ändern und siehst, wer benachrichtigt wird. Deine Server werden nur gelesen.</translation>
    </message>
    <message>
        <source>Copying…</source>
        <translation>Wird kopiert …</translation>
    </message>
    <message>
        <source>Rehearse on a copy</source>
        <translation>An einer Kopie proben</translation>
    </message>
    <message>
        <source>Drill…</source>
        <translation>Ausfalltest…</translation>
    </message>
    <message>
        <source>Try each failure, and find the one that loses an alert (Ctrl+D)</source>
        <translation>Jeden Ausfall durchspielen und den finden, bei dem ein Alarm verloren geht (Strg+D)</translation>
    </message>
</context>
<context>
    <name>halab::app::WeakSpotFinder</name>
    <message>
        <source>! failure loses all alerts</source>
        <translation>! Ausfall verliert alle Alarme</translation>
    </message>
    <message>
        <source>! failure loses alerts</source>
        <translation>! Ausfall verliert Alarme</translation>
    </message>
    <message>
        <source>! failure delays alerts</source>
        <translation>! Ausfall verzögert Alarme</translation>
    </message>
    <message>
        <source>Without any failure</source>
        <translation>Ohne jeden Ausfall</translation>
    </message>
    <message>
        <source>Tried %1 of %2 failures, each at one moment.</source>
        <translation>%1 von %2 Ausfällen probiert, jeden zu einem Zeitpunkt.</translation>
    </message>
    <message>
        <source>No failure was tried.</source>
        <translation>Kein Ausfall wurde probiert.</translation>
    </message>
    <message>
        <source>Trying the cluster without a failure.</source>
        <translation>Der Cluster wird ohne Ausfall probiert.</translation>
    </message>
    <message>
        <source>Looking for weak spots…</source>
        <translation>Suche Schwachstellen…</translation>
    </message>
    <message>
        <source>No weak spot found</source>
        <translation>Keine Schwachstelle gefunden</translation>
    </message>
    <message>
        <source>This cluster cannot be judged</source>
        <translation>Dieser Cluster lässt sich nicht beurteilen</translation>
    </message>
    <message>
        <source>Watch it</source>
        <translation>Ansehen</translation>
    </message>
    <message>
        <source>Fix it</source>
        <translation>Beheben</translation>
    </message>
    <message>
        <source>A running cluster cannot get this fix. Change your files.</source>
        <translation>Ein laufender Cluster kann diese Korrektur nicht bekommen. Ändere deine Dateien.</translation>
    </message>
    <message>
        <source>Marked: %1.</source>
        <translation>Markiert: %1.</translation>
    </message>
    <message>
        <source>! failure sends wrong notifications</source>
        <translation>! Ausfall sendet falsche Meldungen</translation>
    </message>
    <message>
        <source>Not tried: %1</source>
        <translation>Nicht ausprobiert: %1</translation>
    </message>
    <message>
        <source>Only the drill tries whether somebody learns of a failure.</source>
        <translation>Nur der Ausfalltest prüft, ob jemand von einem Ausfall erfährt.</translation>
    </message>
</context>
<context>
    <name>halab::app::WeakSpotList</name>
    <message>
        <source>Fix: %1</source>
        <translation>Abhilfe: %1</translation>
    </message>
    <message>
        <source>Watch it</source>
        <translation>Ansehen</translation>
    </message>
    <message>
        <source>Fix it</source>
        <translation>Beheben</translation>
    </message>
</context>
<context>
    <name>halab::app::WebBuildNotice</name>
    <message>
        <source>Students cannot join with a browser, only with an installed HA Lab. %1</source>
        <translation>Studierende können nicht mit einem Browser beitreten, nur mit einem installierten HA Lab. %1</translation>
    </message>
    <message>
        <source>Choose the folder of the web app…</source>
        <translation>Ordner der Web-App wählen…</translation>
    </message>
    <message>
        <source>Choose the folder of the web app</source>
        <translation>Ordner der Web-App wählen</translation>
    </message>
</context>
<context>
    <name>halab::app::Worlds</name>
    <message>
        <source>World</source>
        <translation>Welt</translation>
    </message>
    <message>
        <source>&amp;Loopback: real sockets, real time</source>
        <translation>&amp;Loopback: echte Sockets, echte Zeit</translation>
    </message>
    <message>
        <source>SIMULATED</source>
        <translation>SIMULIERT</translation>
    </message>
    <message>
        <source>LOOPBACK</source>
        <translation>LOOPBACK</translation>
    </message>
    <message>
        <source>Run this lab on real sockets?</source>
        <translation>Dieses Lab auf echten Sockets ausführen?</translation>
    </message>
    <message>
        <source>Run it simulated</source>
        <translation>Simuliert ausführen</translation>
    </message>
    <message>
        <source>Your browser, amtool and real Alertmanagers can reach the nodes.</source>
        <translation>Dein Browser, amtool und echte Alertmanager können die Knoten erreichen.</translation>
    </message>
    <message>
        <source>&amp;Simulated: you can skip time and change the past</source>
        <translation>&amp;Simuliert: Du kannst Zeit überspringen und die Vergangenheit ändern</translation>
    </message>
    <message>
        <source>The same nodes on a simulated network. Other programs cannot reach them.</source>
        <translation>Dieselben Knoten in einem simulierten Netz. Andere Programme können sie nicht erreichen.</translation>
    </message>
    <message>
        <source>SIMULATED: the nodes use a simulated network. You can skip time and change the past.</source>
        <translation>SIMULIERT: Die Knoten benutzen ein simuliertes Netz. Du kannst Zeit überspringen und die Vergangenheit ändern.</translation>
    </message>
    <message>
        <source>LOOPBACK: the nodes use real sockets on this machine. Time runs at the speed that you choose.</source>
        <translation>LOOPBACK: Die Knoten benutzen echte Sockets auf diesem Rechner. Die Zeit läuft so schnell, wie du es einstellst.</translation>
    </message>
    <message>
        <source>The exercise starts again there. The lab replays the steps that you have finished, and you keep your points.</source>
        <translation>Die Übung beginnt dort neu. Das Lab wiederholt die Schritte, die du geschafft hast, und du behältst deine Punkte.</translation>
    </message>
    <message>
        <source>The nodes will use real sockets, so your browser, amtool and real Alertmanagers can reach them. Time runs at the speed that you choose, and you cannot change the past.</source>
        <translation>Die Knoten benutzen dann echte Sockets. Dein Browser, amtool und echte Alertmanager können sie erreichen. Die Zeit läuft so schnell, wie du es einstellst, und die Vergangenheit lässt sich nicht ändern.</translation>
    </message>
    <message>
        <source>The nodes will use a simulated network. You can jump to the next event and change the past. Your browser, amtool and other programs cannot reach the nodes there.</source>
        <translation>Die Knoten benutzen dann ein simuliertes Netz. Du kannst zum nächsten Ereignis springen und die Vergangenheit ändern. Dein Browser, amtool und andere Programme können die Knoten dort nicht erreichen.</translation>
    </message>
    <message>
        <source>Run on real sockets</source>
        <translation>Auf echten Sockets ausführen</translation>
    </message>
    <message>
        <source>&amp;Real programs: the Prometheus and Alertmanager of this machine</source>
        <translation>&amp;Echte Programme: Prometheus und Alertmanager dieses Rechners</translation>
    </message>
    <message>
        <source>The programs that you have installed, each in a network of its own. Time cannot be paused.</source>
        <translation>Die Programme, die du installiert hast, jedes in einem eigenen Netz. Die Zeit lässt sich nicht anhalten.</translation>
    </message>
    <message>
        <source>REAL PROGRAMS</source>
        <translation>ECHTE PROGRAMME</translation>
    </message>
    <message>
        <source>Real programs, change</source>
        <translation>Echte Programme, ändern</translation>
    </message>
    <message>
        <source>REAL PROGRAMS: the nodes are the Prometheus and Alertmanager that are installed on this machine.</source>
        <translation>ECHTE PROGRAMME: Die Knoten sind der Prometheus und der Alertmanager, die auf diesem Rechner installiert sind.</translation>
    </message>
    <message>
        <source>Run this lab with the real programs?</source>
        <translation>Dieses Lab mit den echten Programmen ausführen?</translation>
    </message>
    <message>
        <source>The nodes will be the Prometheus and Alertmanager that are installed on this machine. They run in real time, without a pause. You see what their APIs, metrics and logs tell.</source>
        <translation>Die Knoten sind dann der Prometheus und der Alertmanager, die auf diesem Rechner installiert sind. Sie laufen in Echtzeit, ohne Pause. Du siehst, was ihre APIs, Metriken und Logs verraten.</translation>
    </message>
    <message>
        <source>Run real programs</source>
        <translation>Echte Programme ausführen</translation>
    </message>
    <message>
        <source>Loopback runtime, change</source>
        <translation>Loopback-Umgebung, ändern</translation>
    </message>
    <message>
        <source>Simulated runtime, change</source>
        <translation>Simulierte Umgebung, ändern</translation>
    </message>
    <message>
        <source>Run this lab in the simulated runtime?</source>
        <translation>Dieses Lab in der simulierten Umgebung ausführen?</translation>
    </message>
    <message>
        <source>A link runs only in the simulated runtime.</source>
        <translation>Ein Link läuft nur in der simulierten Umgebung.</translation>
    </message>
    <message>
        <source>The cluster starts again. You lose the changes that you have not saved.</source>
        <translation>Der Cluster startet neu. Deine ungespeicherten Änderungen gehen verloren.</translation>
    </message>
</context>
</TS>
