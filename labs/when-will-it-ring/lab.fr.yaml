language: fr
made_by: model
texts:
  - en: When does a notification arrive?
    fr: Quand une notification arrive-t-elle ?
  - en: Predict when Alertmanager sends the first notification, the next one and a reminder
    fr: Prévoir quand Alertmanager envoie la première notification, la suivante et un rappel
  - en: Know when the second failure of an outage is reported
    fr: Savoir quand la deuxième défaillance d'une panne est signalée
  - en: both Alertmanagers are ready
    fr: les deux Alertmanagers soient prêts
  - en: prometheus-1 has scraped both apps
    fr: prometheus-1 ait collecté les deux applications
  - en: This exercise needs both Alertmanagers and the link between them. Start any that is stopped, and restore the link if it is cut.
    fr: Cet exercice a besoin des deux Alertmanagers et de la liaison entre eux. Démarrez ceux qui sont arrêtés, et rétablissez la liaison si elle est coupée.
  - en: The alert is pending. It fires when the app has been down for long enough.
    fr: L'alerte est pending. Elle devient firing quand l'application est absente depuis assez longtemps.
  - en: Alertmanager has put the alert into a new group. It waits {{group_wait}} for further alerts before it notifies.
    fr: Alertmanager a mis l'alerte dans un nouveau groupe. Avant de notifier, il attend {{group_wait}} d'éventuelles autres alertes.
  - en: The first notification has arrived. From now on Alertmanager flushes the group every {{group_interval}}.
    fr: La première notification est arrivée. À partir de maintenant, Alertmanager traite le groupe toutes les {{group_interval}}.
  - en: Predict
    fr: Prédire
  - en: The first notification
    fr: La première notification
  - en: Seconds from the first failure to the first notification
    fr: Secondes entre la première panne et la première notification
  - en: Noted.
    fr: Noté.
  - en: The notification about both apps
    fr: La notification sur les deux apps
  - en: Seconds from the first notification to the one about both apps
    fr: Secondes entre la première notification et celle sur les deux applications
  - en: The reminder
    fr: Le rappel
  - en: Seconds from the notification about both apps to the reminder
    fr: Secondes entre la notification sur les deux applications et le rappel
  - en: Stop the first app
    fr: Arrêter la première application
  - en: "{{do stop app-1}}. Wait for the notification."
    fr: "{{do stop app-1}}. Attendez la notification."
  - en: The first notification waits for the alert to fire, and then for group_wait.
    fr: La première notification attend que l'alerte soit active, puis encore group_wait.
  - en: The first notification arrives
    fr: La première notification arrive
  - en: The first notification arrived {{elapsed}} after the stop. In the last {{group_wait}} Alertmanager waited for further alerts.
    fr: La première notification est arrivée {{elapsed}} après l'arrêt. Pendant les dernières {{group_wait}}, Alertmanager attendait d'autres alertes.
  - en: prometheus-1 is stopped, so no rule is evaluated. {{do again}} and stop only app-1.
    fr: prometheus-1 est arrêté, aucune règle n'est donc évaluée. {{do again}} et n'arrêtez qu'app-1.
  - en: You stopped app-2, and the next step needs it. {{do again}} and stop only app-1.
    fr: Vous avez arrêté app-2, dont l'étape suivante a besoin. {{do again}} et n'arrêtez qu'app-1.
  - en: No notification was about app-1 alone. {{do again}} and stop only app-1.
    fr: Aucune notification ne concernait app-1 seule. {{do again}} et arrêtez seulement app-1.
  - en: Stop the second app
    fr: Arrêter la deuxième application
  - en: "{{do stop app-2}}. When does the webhook learn about it?"
    fr: "{{do stop app-2}}. Quand le webhook l'apprend-il ?"
  - en: A later failure in the same group can wait a whole group_interval.
    fr: Une panne ultérieure du même groupe peut attendre tout un group_interval.
  - en: The first notification has no duplicate
    fr: La première notification n'a pas de doublon
  - en: The other Alertmanager sent no duplicate.
    fr: L'autre Alertmanager n'a pas envoyé de doublon.
  - en: Both Alertmanagers sent the first notification. {{do again}}.
    fr: Les deux Alertmanagers ont envoyé la première notification. {{do again}}.
  - en: A notification names both apps
    fr: Une notification nomme les deux applications
  - en: The notification about both apps arrived {{elapsed}} after the first one. A new alert waits for the next flush. After a late stop, each missed flush adds {{group_interval}}.
    fr: La notification sur les deux apps est arrivée {{elapsed}} après la première. Une nouvelle alerte attend le prochain flush. Après un arrêt tardif, chaque flush manqué ajoute {{group_interval}}.
  - en: app-2 is still running. Stop it.
    fr: app-2 tourne encore. Arrêtez-la.
  - en: No notification has named app-2. {{do again}}, and leave app-2 stopped.
    fr: Aucune notification n'a nommé app-2. {{do again}} et laissez app-2 arrêtée.
  - en: The first notification has arrived. Stop app-2 now, then {{do continue}}.
    fr: La première notification est arrivée. Arrêtez app-2 maintenant, puis {{do continue}}.
  - en: "{{do stop app-2}}. To see when the group was flushed, {{do decisions alertmanager-1}}."
    fr: "{{do stop app-2}}. Pour voir les flushs du groupe, {{do decisions alertmanager-1}}."
  - en: Wait for the reminder
    fr: Attendre le rappel
  - en: Change nothing. Both apps stay stopped, and no new alert arrives. Watch when the reminder comes.
    fr: Ne changez rien. Les deux applications restent arrêtées, et aucune nouvelle alerte n'arrive. Observez quand vient le rappel.
  - en: A reminder can come later than repeat_interval says.
    fr: Un rappel peut arriver plus tard que ne l'indique repeat_interval.
  - en: The reminder arrives
    fr: Le rappel arrive
  - en: The reminder arrived after {{elapsed}}. It was due after {{repeat}}.
    fr: Le rappel est arrivé après {{elapsed}}. Il était dû après {{repeat}}.
  - en: An app is running again. If no reminder arrives, {{do again}} and change nothing.
    fr: Une application tourne de nouveau. Si aucun rappel n'arrive, {{do again}} et ne changez rien.
  - en: No reminder has arrived. {{do again}} and change nothing.
    fr: Aucun rappel n'est arrivé. {{do again}} et ne changez rien.
  - en: Alertmanager gives the reason
    fr: Alertmanager donne la raison
  - en: "Its decision names the reason: repeat_interval had passed."
    fr: "Sa décision donne la raison : repeat_interval était écoulé."
  - en: No Alertmanager has sent a reminder.
    fr: Aucun Alertmanager n'a envoyé de rappel.
  - en: The time of the reminder
    fr: Le moment du rappel
  - en: Alertmanager should remind you after {{repeat}}, but the reminder came later.
    fr: Alertmanager devait envoyer un rappel après {{repeat}}, mais le rappel est venu plus tard.
  - en: A reminder that is due still waits for the next flush.
    fr: Un rappel qui est dû attend encore le prochain flush.
  - en: Where the time went
    fr: Où est passé le temps
  - en: Why did the reminder take longer?
    fr: Pourquoi le rappel a-t-il pris plus de temps ?
  - en: It waited for the group's next flush
    fr: Il a attendu le prochain flush du groupe
  - en: It waited for gossip from the peer
    fr: Il a attendu le gossip du pair
  - en: It waited for the alert's next resend
    fr: Il a attendu le prochain renvoi de l'alerte
  - en: Gossip takes a fraction of a second, and a single Alertmanager is just as late. When does it look at the group?
    fr: Le gossip prend une fraction de seconde, et un Alertmanager seul est tout aussi en retard. Quand regarde-t-il le groupe ?
  - en: That is true, but the Alertmanagers had both alerts all the time. When do they look at the group?
    fr: C'est vrai, mais les Alertmanagers avaient les deux alertes depuis le début. Quand regardent-ils le groupe ?
  - en: Yes. Alertmanager sends notifications only when it flushes the group, every {{group_interval}}.
    fr: Oui. Alertmanager n'envoie des notifications qu'au flush du groupe, toutes les {{group_interval}}.
  - en: |-
      Three settings explain most late notifications. These are their defaults:

      - `group_wait`, 30 seconds: before the first notification of a group.
      - `group_interval`, 5 minutes: until a further failure is reported.
      - `repeat_interval`, 4 hours: until a reminder, which also waits for the next flush.
    fr: |-
      Trois réglages expliquent la plupart des notifications tardives. Voici leurs valeurs par défaut :

      - `group_wait`, 30 secondes : avant la première notification d'un groupe.
      - `group_interval`, 5 minutes : avant qu'une autre panne soit signalée.
      - `repeat_interval`, 4 heures : avant un rappel, qui attend lui aussi le prochain flush.
  - en: Both apps fail at the same moment
    fr: Les deux applications tombent en panne au même moment
  - en: Which apps does the first notification name?
    fr: Quelles applications la première notification nomme-t-elle ?
  - en: "{{do decisions alertmanager-1}}. Each decision belongs to a flush. Compare their times."
    fr: "{{do decisions alertmanager-1}}. Chaque décision correspond à un flush. Comparez leurs heures."
  - en: When is the second app reported with another group interval?
    fr: Quand la deuxième app est-elle signalée avec un autre intervalle de groupe ?
  - en: |-
      Two apps will fail, and Alertmanager puts both alerts into one group. Work out the three times from this list:

      1. You stop app-1. Prometheus sends its alert about {{noticed}} later. Alertmanager then waits {{group_wait}} for further alerts.
      2. Right at the first notification, you stop app-2. From then on Alertmanager *flushes* the group every {{group_interval}}: it notifies if something has changed.
      3. After that nothing changes. A reminder comes at the first flush that is {{repeat}} or more after the last notification.
    fr: |-
      Deux applications vont tomber en panne, et Alertmanager met les deux alertes dans un même groupe. Calculez les trois durées à partir de cette liste :

      1. Vous arrêtez app-1. Prometheus envoie son alerte environ {{noticed}} plus tard. Alertmanager attend alors d'autres alertes pendant {{group_wait}}.
      2. Dès la première notification, vous arrêtez app-2. Alertmanager fait désormais un *flush* du groupe toutes les {{group_interval}} : il notifie si quelque chose a changé.
      3. Ensuite, rien ne change. Un rappel est dû {{repeat}} après la dernière notification, et attend un flush.
  - en: "Alertmanager notifies only when it flushes a group: after group_wait, then every group_interval."
    fr: "Alertmanager ne notifie que lorsqu'il vide un groupe : après group_wait, puis à chaque group_interval."
  - en: These are the timers that Alertmanager really uses. Compare `group_interval` with the time between the two notifications.
    fr: Voici les délais qu'Alertmanager utilise vraiment. Comparez `group_interval` à l'écart entre les deux notifications.
  - en: Each notification has a time and a reason. The reminder says `repeat interval elapsed`.
    fr: Chaque notification a une heure et une raison. Le rappel indique `repeat interval elapsed`.
  - en: "A second app fails.\nYou hear of it five minutes later."
    fr: "Une seconde application tombe.\nVous l’apprenez cinq minutes après."
  - en: Where did the time go?
    fr: Où est passé ce temps ?
  - en: This can happen with the default settings. People blame the network or the paging service, but Alertmanager waits on purpose.
    fr: Cela peut arriver avec les réglages par défaut. On accuse le réseau ou le service d’astreinte, mais Alertmanager attend exprès.
  - en: Prometheus watches two apps. Its alerts reach the webhook through the Alertmanagers.
    fr: Prometheus surveille deux applications. Ses alertes atteignent le webhook par les Alertmanagers.
  - en: We follow alertmanager-1, which notifies first. The cluster is often blamed for delays, but a single Alertmanager has the same timers.
    fr: Nous suivons alertmanager-1, qui notifie en premier. On impute souvent les retards au cluster, mais un Alertmanager seul a les mêmes minuteries.
  - en: The route groups alerts by name, and sets three timers.
    fr: La route groupe les alertes par nom, et fixe trois minuteries.
  - en: Both apps raise AppDown, so their alerts share one group. Many think that each alert has its own timers, but they belong to the group.
    fr: Les deux applications déclenchent AppDown, donc leurs alertes partagent un groupe. Beaucoup croient que chaque alerte a ses minuteries, mais elles appartiennent au groupe.
  - en: The defaults are 30 seconds, 5 minutes and 4 hours. People lower `group_wait` to hear of further failures sooner, but that takes a shorter `group_interval`.
    fr: Les valeurs par défaut sont 30 secondes, 5 minutes et 4 heures. On réduit souvent `group_wait` pour connaître plus tôt les pannes suivantes, mais il faut réduire `group_interval`.
  - en: An alert fires after about {{noticed}}, and group_wait is {{group_wait}}.
    fr: Une alerte se déclenche après environ {{noticed}}, et group_wait vaut {{group_wait}}.
  - en: We will stop app-1. How long until the webhook is notified?
    fr: Nous allons arrêter app-1. Dans combien de temps le webhook sera-t-il notifié ?
  - en: Collect a few numbers. Some think that the two times overlap, but they add up.
    fr: Recueillez quelques chiffres. Certains pensent que les deux durées se recouvrent, mais elles s’additionnent.
  - en: The alert is pending. No Alertmanager has it yet.
    fr: L’alerte est pending. Aucun Alertmanager ne l’a encore.
  - en: This wait is the rule's `for`. People try to tune it in Alertmanager, whose timers have not even started.
    fr: Cette attente est le `for` de la règle. On cherche à la régler dans Alertmanager, dont les minuteries n’ont même pas démarré.
  - en: The alert fires, but its group waits. The webhook has nothing yet.
    fr: L’alerte se déclenche, mais son groupe attend. Le webhook n’a encore rien.
  - en: A new group collects further alerts for {{group_wait}}. Firing is often taken to mean that somebody has been notified.
    fr: Un nouveau groupe recueille d’autres alertes pendant {{group_wait}}. On croit souvent que firing signifie que quelqu’un est déjà notifié.
  - en: Add up the bars from left to right. People forget the time until the next scrape and the next evaluation.
    fr: Additionnez les barres de gauche à droite. On oublie souvent le temps jusqu’à la prochaine collecte et à la prochaine évaluation.
  - en: We will stop app-2 right away. When will the webhook learn of it?
    fr: Nous allons arrêter app-2 tout de suite. Quand le webhook l’apprendra-t-il ?
  - en: Ask which timer applies now. Most say `group_wait` again, but the group already exists.
    fr: Demandez quelle minuterie s’applique. La plupart répondent encore `group_wait`, mais le groupe existe déjà.
  - en: alertmanager-1 has the alert about app-2, but has not sent it.
    fr: alertmanager-1 a l’alerte sur app-2, mais ne l’a pas envoyée.
  - en: Every {{group_interval}}, Alertmanager flushes the group, and notifies if it has changed. Many expect a new alert to trigger a flush.
    fr: Toutes les {{group_interval}}, Alertmanager fait un flush du groupe, et notifie s’il a changé. Beaucoup pensent qu’une nouvelle alerte provoque un flush.
  - en: The second notification comes {{group_interval}} after the first. That is group_interval.
    fr: La seconde notification arrive {{group_interval}} après la première. C’est group_interval.
  - en: It names both apps. People count the interval from the new alert, but it runs from the previous flush.
    fr: Elle cite les deux applications. On compte souvent l’intervalle depuis la nouvelle alerte, mais il part du flush précédent.
  - en: Both apps stay stopped, and nothing changes.
    fr: Les deux applications restent arrêtées, et rien ne change.
  - en: With these timers, when will the reminder come?
    fr: Avec ces minuteries, quand le rappel arrivera-t-il ?
  - en: Collect a few numbers. Nearly everybody reads only `repeat_interval` and says {{repeat}}.
    fr: Recueillez quelques chiffres. Presque tout le monde ne lit que `repeat_interval` et répond {{repeat}}.
  - en: "{{repeat}} have passed since the last notification."
    fr: "{{repeat}} se sont écoulées depuis la dernière notification."
  - en: The alerts still fire, but no reminder has arrived.
    fr: Les alertes sont toujours actives, mais aucun rappel n’est arrivé.
  - en: The reminder is due. People imagine a separate timer for reminders, but only a flush checks the age of the last notification.
    fr: Le rappel est dû. On imagine une minuterie propre aux rappels, mais seul un flush vérifie l’âge de la dernière notification.
  - en: Each small triangle is a flush.
    fr: Chaque petit triangle est un flush.
  - en: The reminder comes with the third flush, after {{reminder}} s.
    fr: Le rappel arrive au troisième flush, après {{reminder}} s.
  - en: The first two flushes were too early. Slow gossip is often blamed, but `repeat_interval` is in effect rounded up to a multiple of `group_interval`.
    fr: Les deux premiers flushs venaient trop tôt. On accuse souvent le gossip, mais `repeat_interval` est de fait arrondi au multiple supérieur de `group_interval`.
