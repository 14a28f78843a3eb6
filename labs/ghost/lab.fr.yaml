language: fr
made_by: model
texts:
  - en: A short alert, three Alertmanagers
    fr: Une alerte brève, trois Alertmanagers
  - en: Choose the group interval and the peer timeout for the size of your cluster
    fr: Choisir l'intervalle de groupe et le délai des pairs selon la taille du cluster
  - en: Explain the notifications that a short alert causes
    fr: Expliquer les notifications que provoque une alerte brève
  - en: half a minute
    fr: une demi-minute
  - en: the three Alertmanagers see each other and are ready
    fr: les trois Alertmanagers se voient et sont prêts
  - en: alertmanager-3 starts to wait.
    fr: alertmanager-3 commence à attendre.
  - en: The webhook learns that the alert is over.
    fr: Le webhook apprend que l'alerte est terminée.
  - en: Predict
    fr: Prédire
  - en: |-
      Three Alertmanagers run here, and no Prometheus. You will send one alert to all three. It ends after a few seconds.

      The Alertmanager at position 0 notifies at once. Each further one waits {{turn}} longer, and notifies only if the others have not. The group is flushed every {{interval}}.
    fr: |-
      Trois Alertmanagers fonctionnent ici, sans Prometheus. Vous enverrez une même alerte aux trois. Elle se termine après quelques secondes.

      L'Alertmanager en position 0 notifie aussitôt. Chacun des suivants attend {{turn}} de plus et ne notifie que si les autres ne l'ont pas fait. Le groupe est traité toutes les {{interval}}.
  - en: Number of notifications
    fr: Nombre de notifications
  - en: Saved. Now try it.
    fr: Enregistré. Essayez maintenant.
  - en: Send a short alert
    fr: Envoyer une alerte brève
  - en: "{{do play play}} to send the alert, and watch what the webhook receives. All three Alertmanagers get the same alert."
    fr: "{{do play play}} pour envoyer l'alerte, et observez ce que reçoit le webhook. Les trois Alertmanagers reçoivent la même alerte."
  - en: Even a healthy cluster can send “firing” after an alert has ended.
    fr: Même un cluster sain peut envoyer « firing » après la fin d'une alerte.
  - en: Play the alert
    fr: Jouer l'alerte
  - en: How often “firing” arrives
    fr: Combien de fois « firing » arrive
  - en: “Firing” arrived twice, {{apart}} apart. When the second one was sent, the alert was already over.
    fr: « Firing » est arrivé deux fois, à {{apart}} d'intervalle. Quand le second est parti, l'alerte était déjà finie.
  - en: One Alertmanager is not running. With two of them, the last one does not wait long enough. Start it, and play the alert again.
    fr: Un Alertmanager est arrêté. À deux, le dernier n'attend pas assez longtemps. Démarrez-le et rejouez l'alerte.
  - en: Since you last played the alert, the webhook has received “firing” {{count}}× instead of 2×. Wait 10 seconds, then play the alert once.
    fr: Depuis que vous avez joué l'alerte pour la dernière fois, le webhook a reçu « firing » {{count}}× au lieu de 2×. Attendez 10 secondes, puis jouez l'alerte une fois.
  - en: How often “resolved” arrives
    fr: Combien de fois « resolved » arrive
  - en: “Resolved” arrived twice. An Alertmanager had sent “firing” after the alert was over, so “resolved” had to follow once more.
    fr: « Resolved » est arrivé deux fois. Un Alertmanager avait envoyé « firing » après la fin de l'alerte, un autre « resolved » devait donc suivre.
  - en: Since you last played the alert, the webhook has received “resolved” {{count}}× instead of 2×.
    fr: Depuis que vous avez joué l'alerte pour la dernière fois, le webhook a reçu « resolved » {{count}}× au lieu de 2×.
  - en: The lab sends the alert for you. {{do play play}}.
    fr: Le lab envoie l'alerte pour vous. {{do play play}}.
  - en: Where did it come from?
    fr: D'où vient-elle ?
  - en: The sender
    fr: L'expéditeur
  - en: Which Alertmanager sent the third notification?
    fr: Quel Alertmanager a envoyé la troisième notification ?
  - en: The one at position 0
    fr: Celui en position 0
  - en: The one at position 2
    fr: Celui en position 2
  - en: The one at position 1
    fr: Celui en position 1
  - en: That one had already sent the first “firing” and the first “resolved”.
    fr: Celui-là avait déjà envoyé le premier « firing » et le premier « resolved ».
  - en: That one had finished waiting before the first “resolved”. Look for the sender's name next to the notification.
    fr: Celui-là avait fini d'attendre avant le premier « resolved ». Cherchez le nom de l'expéditeur à côté de la notification.
  - en: Right. It waits {{last}} after each flush, because two others come before it.
    fr: Exact. Il attend {{last}} après chaque traitement, car deux autres passent avant lui.
  - en: What it knew
    fr: Ce qu'il savait
  - en: Which state of the alert did it report?
    fr: Quel état de l'alerte a-t-il notifié ?
  - en: The state when it started to wait
    fr: L'état au début de son attente
  - en: The state when it sent the notification
    fr: L'état à l'envoi de la notification
  - en: The state that its peers had reported
    fr: L'état que ses pairs avaient notifié
  - en: By then the alert was over, so it would have sent “resolved”.
    fr: L'alerte était alors terminée, il aurait donc envoyé « resolved ».
  - en: Its peers had reported “resolved”. It sent the opposite.
    fr: Ses pairs avaient notifié « resolved ». Il a envoyé le contraire.
  - en: Right. It started to wait while the alert was firing. The notification log then said “resolved”, so it took its old “firing” for news.
    fr: Exact. Quand il a commencé à attendre, l'alerte était active. Il a ensuite trouvé « resolved » dans le journal des notifications et a donc pris son ancien « firing » pour une nouveauté.
  - en: Fix the settings
    fr: Corriger les réglages
  - en: One “firing” notification
    fr: Une notification « firing »
  - en: The alert was reported once.
    fr: L'alerte a été notifiée une fois.
  - en: Nothing was sent, because the alert was over before the group was flushed. This happens soon after a restart. Wait {{quiet}}, then play the alert again.
    fr: Rien n'a été envoyé, car l'alerte était terminée avant le traitement du groupe. Cela arrive peu après un redémarrage. Attendez {{quiet}}, puis rejouez l'alerte.
  - en: The last notification says “resolved”
    fr: La dernière notification dit « resolved »
  - en: The webhook knows that the alert is over.
    fr: Le webhook sait que l'alerte est terminée.
  - en: “Resolved” comes one group_interval after “firing”. Check the settings, and play the alert again.
    fr: « Resolved » arrive un group_interval après « firing ». Vérifiez les réglages et rejouez l'alerte.
  - en: All three are running
    fr: Les trois fonctionnent
  - en: All three Alertmanagers see each other.
    fr: Les trois Alertmanagers se voient.
  - en: All three Alertmanagers have to run. With fewer of them, the ghost is only hidden.
    fr: Les trois Alertmanagers doivent fonctionner. S'il y en a moins, le fantôme est seulement caché.
  - en: Compare two times. The group is flushed again after `group_interval`. The last Alertmanager may notify {{last}} after a flush.
    fr: Comparez deux temps. Le groupe est traité de nouveau après `group_interval`. Le dernier Alertmanager peut notifier {{last}} après un traitement.
  - en: "For each Alertmanager, {{do edit NODE}}. Set `group_interval: 15s`, and {{do reload NODE}}."
    fr: "Pour chaque Alertmanager, {{do edit NODE}}. Mettez `group_interval: 15s` et {{do reload NODE}}."
  - en: The rule
    fr: La règle
  - en: Now find a rule that holds for any number n of Alertmanagers.
    fr: Trouvez maintenant une règle valable pour tout nombre n d'Alertmanagers.
  - en: The wait of the last Alertmanager must be shorter than group_interval.
    fr: L'attente du dernier Alertmanager doit être plus courte que group_interval.
  - en: For n Alertmanagers
    fr: Pour n Alertmanagers
  - en: Which condition prevents the ghost?
    fr: Quelle condition évite le fantôme ?
  - en: (n − 1) × peer-timeout < group_interval
    fr: (n − 1) × peer-timeout < group_interval
  - en: (n − 1) × group_wait < group_interval
    fr: (n − 1) × group_wait < group_interval
  - en: (n − 1) × peer-timeout < repeat_interval
    fr: (n − 1) × peer-timeout < repeat_interval
  - en: A longer group_wait delays all notifications by the same time. Their order stays.
    fr: Un group_wait plus long retarde toutes les notifications du même temps. Leur ordre ne change pas.
  - en: "That was already true when the ghost came: repeat_interval is 4 hours here."
    fr: "C'était déjà vrai quand le fantôme est arrivé : repeat_interval vaut ici 4 heures."
  - en: Right. The last Alertmanager has to be done before the group is flushed again.
    fr: Exact. Le dernier Alertmanager doit avoir fini avant que le groupe soit traité de nouveau.
  - en: All three have safe settings
    fr: Les trois ont des réglages sûrs
  - en: On all three, the wait for the others now ends before the next flush.
    fr: Sur les trois, l'attente des autres se termine maintenant avant le flush suivant.
  - en: The webhook lists the sender of each notification. {{do events}} to see when that sender's wait begins.
    fr: Le webhook nomme l'expéditeur de chaque notification. {{do events}} pour voir quand commence son attente.
  - en: With three Alertmanagers, the last one waits two peer timeouts. What did you compare that time with?
    fr: Avec trois Alertmanagers, le dernier attend deux peer timeouts. À quoi avez-vous comparé ce temps ?
  - en: Which group interval prevents the ghost?
    fr: Quel intervalle de groupe évite le fantôme ?
  - en: How many notifications will arrive, “firing” and “resolved” together?
    fr: Combien de notifications vont arriver, « firing » et « resolved » ensemble ?
  - en: |-
      The webhook received “firing”, “resolved”, “firing” and “resolved”. The third notification is false, because the alert was already over. It is out of date. We call it a ghost, and the test alert is named after it.

      {{do notifications webhook}} to see who sent it. To see how it happened, {{do why webhook}}.
    fr: |-
      Le webhook a reçu « firing », « resolved », « firing » et « resolved ». La troisième notification est fausse, car l'alerte était déjà finie. Elle est périmée. Nous l'appelons un fantôme, d'où le nom de l'alerte de test.

      {{do notifications webhook}} pour voir qui l'a envoyée. Pour voir comment c'est arrivé, {{do why webhook}}.
  - en: An Alertmanager reports what it knew when it started to wait.
    fr: Un Alertmanager notifie ce qu'il savait au début de son attente.
  - en: |-
      A short alert should lead to one “firing” and one “resolved” notification.

      1. To test values first, {{do slider VALUE}}.
      2. Change one setting on each Alertmanager. Values below 20 seconds keep the test short.
      3. Either {{do edit NODE}}, raise `group_interval` in the file, and {{do reload NODE}}. Or {{do flag NODE cluster.peer-timeout=VALUE}}, lower `--cluster.peer-timeout`, and {{do restart NODE}}.
      4. {{do play repair}} to send the alert again.
    fr: |-
      Une alerte brève doit donner un « firing » et un « resolved ».

      1. Pour tester d'abord des valeurs, {{do slider VALUE}}.
      2. Modifiez un réglage sur chaque Alertmanager. Avec moins de 20 secondes, le test reste court.
      3. Soit {{do edit NODE}}, augmentez `group_interval` dans le fichier, et {{do reload NODE}}. Soit {{do flag NODE cluster.peer-timeout=VALUE}}, réduisez `--cluster.peer-timeout`, et {{do restart NODE}}.
      4. {{do play repair}} pour renvoyer l'alerte.
  - en: The ghost is a matter of timing. One setting can prevent it.
    fr: Le fantôme est une question de délais. Un seul réglage peut l'éviter.
  - en: With a peer timeout of 0 s, no Alertmanager waits for the others, so all three may notify. Choose a longer time. Alertmanager 0.34 refuses to start with 0 s.
    fr: "Avec un délai des pairs de 0 s, aucun Alertmanager n'attend les autres : les trois peuvent notifier. Choisissez un temps plus long. Alertmanager 0.34 refuse de démarrer avec 0 s."
  - en: When the alert was played, at least one Alertmanager had settings that can cause a ghost or a duplicate. Compare all three, then play the alert again.
    fr: Quand l'alerte a été jouée, les réglages d'au moins un Alertmanager pouvaient causer un fantôme ou un doublon. Comparez les trois, puis jouez l'alerte de nouveau.
  - en: "Each Alertmanager reports what it knew when it started to wait, and the last one waits longest.\n\nWith the defaults (`--cluster.peer-timeout` 15 seconds, `group_interval` 5 minutes), up to 20 Alertmanagers are safe. Three Alertmanagers with a `group_interval` of 25 seconds are not.\n\nThe rule holds while all flush at the same moments. After a reload or a restart of one, they may not."
    fr: "Chaque Alertmanager notifie ce qu'il savait au début de son attente, et le dernier attend le plus longtemps.\n\nAvec les valeurs par défaut (`--cluster.peer-timeout` 15 secondes, `group_interval` 5 minutes), jusqu'à 20 Alertmanagers ne risquent rien. Trois Alertmanagers avec un `group_interval` de 25 secondes, si.\n\nLa règle vaut tant que tous font leur flush aux mêmes moments. Après le rechargement ou le redémarrage de l'un d'eux, ce n'est plus sûr."
  - en: A copy of your cluster survives failures
    fr: Une copie de votre cluster résiste aux pannes
  - en: alertmanager-1 is killed
    fr: alertmanager-1 est tué
  - en: The webhook received {{count}} notifications instead of one.
    fr: Le webhook a reçu {{count}} notifications au lieu d'une.
  - en: Only alertmanager-3 is left
    fr: Il ne reste qu'alertmanager-3
  - en: Each drill ended with one notification.
    fr: Chaque test de pannes a donné une seule notification.
  - en: "Three Alertmanagers take turns: each waits {{turn}} longer than the one before it."
    fr: "Trois Alertmanagers se relaient : chacun attend {{turn}} de plus que le précédent."
  - en: If the last Alertmanager waits longer than group_interval, it can report an alert that has ended.
    fr: Si le dernier Alertmanager attend plus que group_interval, il peut signaler une alerte déjà terminée.
  - en: All three will get one alert that ends after a few seconds. group_interval is {{interval}}.
    fr: Tous trois vont recevoir une alerte qui se termine après quelques secondes. group_interval vaut {{interval}}.
  - en: The webhook got “firing”, “resolved”, “firing” and “resolved”. The third one was out of date.
    fr: Le webhook a reçu « firing », « resolved », « firing » et « resolved ». La troisième était périmée.
  - en: We raised group_interval to 13s on all three, and sent the short alert again.
    fr: Nous avons porté group_interval à 13s sur les trois et renvoyé l'alerte brève.
  - en: A cluster has n Alertmanagers. The late “firing” is called a ghost.
    fr: Un cluster a n Alertmanagers. Le « firing » tardif s'appelle un fantôme.
  - en: Each Alertmanager reports its notifications, then its position. Only one should notify, but others have `"webhook"} 1`.
    fr: Chaque Alertmanager indique ses notifications, puis sa position. Un seul devrait notifier, mais d'autres ont `"webhook"} 1`.
  - en: The webhook received “firing” {{count}}× instead of once. The group_interval must be longer than the wait of the last Alertmanager, on all three. Correct it, and play the alert again.
    fr: Le webhook a reçu « firing » {{count}}× au lieu d'une fois. Sur les trois, group_interval doit dépasser l'attente du dernier Alertmanager. Corrigez-le, puis rejouez l'alerte.
