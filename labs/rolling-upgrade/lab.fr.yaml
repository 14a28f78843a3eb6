language: fr
made_by: model
texts:
  - en: Restart a cluster step by step
    fr: Redémarrer un cluster pas à pas
  - en: Restart all Alertmanagers while alerts are firing, without a false notification
    fr: Redémarrer tous les Alertmanagers pendant que des alertes sont firing, sans fausse notification
  - en: Know what a restarted Alertmanager still has, and what Prometheus has to send again
    fr: Savoir ce qu'un Alertmanager redémarré a encore, et ce que Prometheus doit lui renvoyer
  - en: both Alertmanagers see each other and are ready
    fr: les deux Alertmanagers se voient et sont prêts
  - en: both Prometheus servers scrape both apps
    fr: les deux serveurs Prometheus collectent les métriques des deux apps
  - en: Break the first app
    fr: La première app tombe en panne
  - en: The webhook is notified of AppDown
    fr: Le webhook est notifié d'AppDown
  - en: '{{from}} sent the notification {{elapsed}} after the stop.'
    fr: '{{from}} a envoyé la notification {{elapsed}} après l''arrêt.'
  - en: You stopped app-2. This step needs app-1. Start app-2 again, then stop app-1.
    fr: Vous avez arrêté app-2. Cette étape concerne app-1. Redémarrez app-2, puis arrêtez app-1.
  - en: No notification about AppDown arrived. {{do again}}.
    fr: Aucune notification sur AppDown n'est arrivée. {{do again}}.
  - en: Both Alertmanagers hold back PageSlow
    fr: Les deux Alertmanagers retiennent PageSlow
  - en: PageSlow is firing, but nobody is notified. One notification is enough for one problem.
    fr: PageSlow est firing, mais personne n'est notifié. Une notification suffit pour un problème.
  - en: PageSlow is not suppressed on both Alertmanagers. {{do again}}.
    fr: PageSlow n'est pas supprimée sur les deux Alertmanagers. {{do again}}.
  - en: What will the webhook receive?
    fr: Que va recevoir le webhook ?
  - en: Tonight both Alertmanagers get a new version. You restart them one after the other, so one is always running. **app-1** is still down.
    fr: Cette nuit, les deux Alertmanagers reçoivent une nouvelle version. Vous les redémarrez l'un après l'autre, il y en a donc toujours un qui tourne. **app-1** est encore en panne.
  - en: Your prediction
    fr: Votre prédiction
  - en: Which notification will the webhook receive?
    fr: Quelle notification le webhook va-t-il recevoir ?
  - en: 'None'
    fr: Aucune
  - en: AppDown once more
    fr: AppDown encore une fois
  - en: PageSlow
    fr: PageSlow
  - en: Noted. Let's try it.
    fr: C'est noté. Essayons.
  - en: See how often AppDown arrives
    fr: À quel rythme arrive AppDown ?
  - en: AppDown arrives at alertmanager-2
    fr: AppDown arrive chez alertmanager-2
  - en: AppDown did not arrive. {{do again}}.
    fr: AppDown n'est pas arrivée. {{do again}}.
  - en: Restart alertmanager-2
    fr: Redémarrer alertmanager-2
  - en: What the webhook receives
    fr: Ce que reçoit le webhook
  - en: '{{from}} sent PageSlow after its start. It was ready to notify, but had not received AppDown again.'
    fr: '{{from}} a envoyé PageSlow après son démarrage. Il pouvait déjà notifier, mais n''avait pas encore reçu AppDown.'
  - en: No Alertmanager is running, so nobody can notify. {{do again}}, and restart only alertmanager-2.
    fr: Aucun Alertmanager ne tourne, donc personne ne peut notifier. {{do again}} et redémarrez seulement alertmanager-2.
  - en: app-1 is running again, so there is no alert. {{do again}}.
    fr: app-1 tourne de nouveau, il n'y a donc pas d'alerte. {{do again}}.
  - en: You changed the file of an Alertmanager, but this step needs only a restart. {{do again}}, and restart alertmanager-2 during the pause.
    fr: Vous avez modifié le fichier d'un Alertmanager, mais cette étape ne demande qu'un redémarrage. {{do again}} et redémarrez alertmanager-2 pendant la pause.
  - en: You restarted alertmanager-1. {{do again}}, and restart alertmanager-2.
    fr: Vous avez redémarré alertmanager-1. {{do again}} et redémarrez alertmanager-2.
  - en: You restarted alertmanager-1 as well, so it may have sent PageSlow first. {{do again}}, and restart only alertmanager-2.
    fr: Vous avez aussi redémarré alertmanager-1, qui a peut-être envoyé PageSlow en premier. {{do again}} et ne redémarrez qu'alertmanager-2.
  - en: alertmanager-2 sent no PageSlow in time. It sends one only if it is ready before AppDown arrives again. {{do again}}, and restart it during the pause.
    fr: alertmanager-2 n'a pas envoyé PageSlow à temps. Il ne le fait que s'il est prêt avant qu'AppDown n'arrive de nouveau. {{do again}} et redémarrez-le pendant la pause.
  - en: AppDown has just arrived and comes again in {{slow}}. {{do restart alertmanager-2}} now, then {{do continue}}.
    fr: "AppDown vient d'arriver et revient dans {{slow}}. C'est le moment : {{do restart alertmanager-2}}, puis {{do continue}}."
  - en: After a restart, Alertmanager waits {{settling}} before it notifies. AppDown must not arrive in that time.
    fr: Après un redémarrage, Alertmanager attend {{settling}} avant de notifier. AppDown ne doit pas arriver pendant ce temps.
  - en: You restarted only **alertmanager-2**. Its peer, **alertmanager-1**, kept running.
    fr: Vous n'avez redémarré que **alertmanager-2**. Son pair, **alertmanager-1**, a continué de tourner.
  - en: The healthy Alertmanager
    fr: L'autre Alertmanager
  - en: Why did alertmanager-1 not prevent the notification?
    fr: Pourquoi alertmanager-1 n'a-t-il pas empêché la notification ?
  - en: It sent AppDown to its peer too late
    fr: Il a envoyé AppDown trop tard à son pair
  - en: It lost AppDown when its peer left
    fr: Il a perdu AppDown au départ de son pair
  - en: Alertmanagers gossip silences and sent notifications, but never alerts. Faster gossip would change nothing.
    fr: Par gossip, les Alertmanagers partagent les silences et les notifications envoyées, jamais les alertes. Un gossip plus rapide n'y changerait rien.
  - en: alertmanager-1 still has AppDown. {{do alerts alertmanager-1}} to see it.
    fr: alertmanager-1 a encore AppDown. {{do alerts alertmanager-1}} pour le voir.
  - en: Yes. alertmanager-1 sent nothing, so the notification log had no entry for PageSlow. alertmanager-2 found no entry and notified.
    fr: Oui. alertmanager-1 n'a rien envoyé, le journal des notifications n'avait donc rien sur PageSlow. alertmanager-2 n'a trouvé aucune entrée et a notifié.
  - en: Break the second app
    fr: La deuxième app tombe en panne
  - en: 'PageSlow for app-1 is in the notification log now, so it is not sent again soon. Use the other app for the next try: {{do stop app-2}}. Wait until both Alertmanagers hold back its PageSlow.'
    fr: 'PageSlow pour app-1 est maintenant dans le journal des notifications et ne sera pas renvoyée de sitôt. Prenez l''autre app pour le prochain essai : {{do stop app-2}}. Attendez que les deux Alertmanagers retiennent sa PageSlow.'
  - en: The situation is the same as before the first restart.
    fr: La situation est la même qu'avant le premier redémarrage.
  - en: PageSlow for app-2 is not suppressed on both Alertmanagers. {{do again}}.
    fr: PageSlow pour app-2 n'est pas supprimée sur les deux Alertmanagers. {{do again}}.
  - en: Restart alertmanager-2 safely
    fr: Redémarrer alertmanager-2 sans risque
  - en: alertmanager-2 waits long enough
    fr: alertmanager-2 attend assez longtemps
  - en: The Alertmanager notifies only after every rule has sent its alerts again.
    fr: L'Alertmanager ne notifie qu'après avoir reçu de nouveau les alertes de toutes les règles.
  - en: The flag is set, but alertmanager-2 is still running without it. {{do restart alertmanager-2}}.
    fr: L'option est écrite, mais alertmanager-2 tourne encore sans elle. {{do restart alertmanager-2}}.
  - en: The delay is too short. AppDown comes only every {{slow}}, so the delay has to be longer.
    fr: L'attente est trop courte. AppDown n'arrive que toutes les {{slow}}, elle doit donc être plus longue.
  - en: You set the flag on alertmanager-1. Set it on alertmanager-2 first. The other one follows in the next step.
    fr: Vous avez mis l'option sur alertmanager-1. Commencez par alertmanager-2. L'autre suit à l'étape suivante.
  - en: alertmanager-2 started without --dispatch.start-delay. Add the flag, then restart it once more.
    fr: alertmanager-2 a démarré sans --dispatch.start-delay. Ajoutez l'option et redémarrez-le encore une fois.
  - en: alertmanager-2 does not have the flag --dispatch.start-delay yet.
    fr: alertmanager-2 n'a pas encore l'option --dispatch.start-delay.
  - en: The start delay prevents a false notification
    fr: Le délai de démarrage évite une fausse notification
  - en: Without a delay that is long enough, this does not count. Set the flag first, then restart alertmanager-2.
    fr: Sans une attente assez longue, cela ne compte pas. Mettez d'abord l'option, puis redémarrez alertmanager-2.
  - en: An app is running again, so its alerts are resolved. {{do again}}, and leave both apps stopped.
    fr: Une app tourne de nouveau, ses alertes sont donc terminées. {{do again}} et laissez les deux apps arrêtées.
  - en: The webhook received a notification. {{do again}}.
    fr: Le webhook a reçu une notification. {{do again}}.
  - en: Add a new flag, and keep the others. Alertmanager reads its flags only when it starts.
    fr: Ajoutez une nouvelle option et gardez les autres. Alertmanager ne lit ses options qu'au démarrage.
  - en: Restart alertmanager-1 safely
    fr: Redémarrer alertmanager-1 sans risque
  - en: alertmanager-1 waits long enough
    fr: alertmanager-1 attend assez longtemps
  - en: The flag is set, but alertmanager-1 is still running without it. {{do restart alertmanager-1}}.
    fr: L'option est écrite, mais alertmanager-1 tourne encore sans elle. {{do restart alertmanager-1}}.
  - en: alertmanager-1 started without --dispatch.start-delay. Add the flag, then restart it once more.
    fr: alertmanager-1 a démarré sans --dispatch.start-delay. Ajoutez l'option et redémarrez-le encore une fois.
  - en: alertmanager-1 does not have the flag --dispatch.start-delay yet.
    fr: alertmanager-1 n'a pas encore l'option --dispatch.start-delay.
  - en: With the start delay, this restart sent no false notification, although two apps were down.
    fr: Avec le délai de démarrage, ce redémarrage n'a envoyé aucune fausse notification, bien que deux apps soient en panne.
  - en: No Alertmanager is running, so nobody can notify. {{do again}}, and restart only alertmanager-1.
    fr: Aucun Alertmanager ne tourne, donc personne ne peut notifier. {{do again}} et redémarrez seulement alertmanager-1.
  - en: Without a delay that is long enough, this does not count. Set the flag first, then restart alertmanager-1.
    fr: Sans une attente assez longue, cela ne compte pas. Mettez d'abord l'option, puis redémarrez alertmanager-1.
  - en: What does the flag cost?
    fr: Que coûte cette option ?
  - en: An alert during the delay
    fr: Une alerte pendant l'attente
  - en: Who sends the notification?
    fr: Qui envoie la notification ?
  - en: The other Alertmanager, during the delay
    fr: L'autre Alertmanager, pendant le délai
  - en: The other Alertmanager
    fr: L'autre Alertmanager
  - en: The other Alertmanager, after the delay
    fr: L'autre Alertmanager, après le délai
  - en: The restarted Alertmanager, after the delay
    fr: L'Alertmanager redémarré, après le délai
  - en: Only the restarted Alertmanager is quiet. That is why you restart them one after the other.
    fr: Seul l'Alertmanager redémarré se tait. C'est pourquoi vous les redémarrez l'un après l'autre.
  - en: Prometheus sends every alert to both Alertmanagers, whether they notify or not.
    fr: Prometheus envoie chaque alerte aux deux Alertmanagers, qu'ils notifient ou non.
  - en: Yes. But if you restart both at the same time, nobody notifies until the delay is over.
    fr: Oui. Mais si vous redémarrez les deux en même temps, personne ne notifie avant la fin de l'attente.
  - en: Both Alertmanagers are stopped, so nobody can notify. Start both, then restart only alertmanager-2.
    fr: Les deux Alertmanagers sont arrêtés, personne ne peut donc notifier. Démarrez les deux, puis redémarrez seulement alertmanager-2.
  - en: alertmanager-2 is not running, so this proves nothing. Start it, and leave it running.
    fr: alertmanager-2 ne tourne pas, cela ne prouve donc rien. Démarrez-le et laissez-le tourner.
  - en: alertmanager-1 is not running, so this proves nothing. Start it, and leave it running.
    fr: alertmanager-1 ne tourne pas, cela ne prouve donc rien. Démarrez-le et laissez-le tourner.
  - en: AppDown came back during the start delay, so alertmanager-2 holds back PageSlow.
    fr: AppDown est revenue pendant le délai de démarrage, donc alertmanager-2 retient PageSlow.
  - en: A copy of your cluster survives failures
    fr: Une copie de votre cluster résiste aux pannes
  - en: Each alert arrived once, whichever Alertmanager was killed.
    fr: Chaque alerte est arrivée une fois, quel que soit l'Alertmanager tué.
  - en: Both Alertmanagers now run with the flag.
    fr: Les deux Alertmanagers tournent maintenant avec l'option.
  - en: This check begins again when the Alertmanager has restarted with the new flag.
    fr: Cette vérification reprend quand l'Alertmanager a redémarré avec la nouvelle option.
  - en: alertmanager-2 is down and cannot notify. Restart alertmanager-1 only while alertmanager-2 is running and its start delay is over.
    fr: alertmanager-2 ne tourne pas et ne peut pas notifier. Ne redémarrez alertmanager-1 que si alertmanager-2 tourne et que son délai de démarrage est écoulé.
  - en: alertmanager-2 is in its start delay and cannot notify. Wait until that delay is over, then restart alertmanager-1.
    fr: alertmanager-2 est dans son délai de démarrage et ne peut pas notifier. Attendez la fin de ce délai, puis redémarrez alertmanager-1.
  - en: alertmanager-1 runs with the flag, but its last restart does not count for this step. Restart it once more.
    fr: alertmanager-1 tourne avec l'option, mais son dernier redémarrage ne compte pas pour cette étape. Redémarrez-le encore une fois.
  - en: |-
      Restart **alertmanager-1** only when the start delay of **alertmanager-2** is over, and the two see each other again.

      1. Add the flag `--dispatch.start-delay` with the value `{{delay}}`: {{do flag alertmanager-1 dispatch.start-delay=$delay}}.
      2. {{do restart alertmanager-1}}.
    fr: |-
      Ne redémarrez **alertmanager-1** que lorsque le délai de démarrage d'**alertmanager-2** est écoulé et que les deux se voient de nouveau.

      1. Ajoutez l'option `--dispatch.start-delay` avec la valeur `{{delay}}` : {{do flag alertmanager-1 dispatch.start-delay=$delay}}.
      2. {{do restart alertmanager-1}}.
  - en: During its start delay, an Alertmanager sends no notifications. Suppose that you restart one of the two, and a third app fails during that delay.
    fr: Pendant son délai de démarrage, un Alertmanager n'envoie aucune notification. Supposez que vous redémarriez l'un des deux, et qu'une troisième app tombe en panne pendant ce délai.
  - en: alertmanager-1 started with its silences and its notification log, but without any alerts.
    fr: alertmanager-1 a démarré avec ses silences et son journal des notifications, mais sans aucune alerte.
  - en: alertmanager-2 started with its silences and its notification log, but without any alerts.
    fr: alertmanager-2 a démarré avec ses silences et son journal des notifications, mais sans aucune alerte.
  - en: "{{do stop app-1}}. Two rules watch this app: **AppDown** (critical) is evaluated only every {{slow}}, **PageSlow** (warning) more often. While AppDown is firing, the Alertmanagers hold back PageSlow for the same app. This is called *inhibition*."
    fr: "{{do stop app-1}}. Deux règles surveillent cette app : **AppDown** (critique) n'est évaluée que toutes les {{slow}}, **PageSlow** (avertissement) plus souvent. Tant qu'AppDown est firing, les Alertmanagers retiennent PageSlow pour la même app. Cela s'appelle l'*inhibition*."
  - en: Seconds since the last evaluation
    fr: Secondes depuis la dernière évaluation
  - en: "Prometheus evaluates AppDown every {{slow}}, and sends it then. Each tooth of the sawtooth line is one such wait. In between, only PageSlow arrives."
    fr: "Prometheus évalue AppDown toutes les {{slow}}, et l'envoie à ce moment. Chaque dent de la courbe en dents de scie est une telle attente. Entre-temps, seule PageSlow arrive."
  - en: |-
      Restart **alertmanager-2** at the worst moment: right after AppDown has arrived.

      1. Wait until the next AppDown arrives. The lab pauses there by itself.
      2. {{do restart alertmanager-2}}.
      3. {{do continue}}, and watch the webhook.
    fr: |-
      Redémarrez **alertmanager-2** au pire moment : juste après l'arrivée d'AppDown.

      1. Attendez que la prochaine AppDown arrive. Le lab se met alors en pause tout seul.
      2. {{do restart alertmanager-2}}.
      3. {{do continue}} et observez le webhook.
  - en: It never sends AppDown to its peer
    fr: Il n'envoie jamais AppDown à son pair
  - en: Inhibition holds back the symptom while its cause is firing.
    fr: L'inhibition retient le symptôme tant que sa cause est firing.
  - en: Prometheus resends an alert only when it evaluates the rule.
    fr: Prometheus ne renvoie une alerte que lorsqu'il évalue sa règle.
  - en: A restart can let an inhibited alert through.
    fr: Un redémarrage peut laisser passer une alerte inhibée.
  - en: Gossip shares silences and the notification log, but never alerts.
    fr: Le gossip partage les silences et le journal des notifications, jamais les alertes.
  - en: Each app's AppDown inhibits the PageSlow of that same app.
    fr: L'AppDown de chaque app inhibe la PageSlow de cette même app.
  - en: A start delay gives Prometheus time to resend every alert.
    fr: Un délai de démarrage laisse à Prometheus le temps de renvoyer chaque alerte.
  - en: In a safe rolling restart, each start delay ends before the next restart.
    fr: Dans un redémarrage progressif sûr, chaque délai de démarrage se termine avant le redémarrage suivant.
  - en: During a start delay, only the other Alertmanager can notify.
    fr: Pendant un délai de démarrage, seul l'autre Alertmanager peut notifier.
  - en: |-
      A restarted Alertmanager has no alerts, so an inhibited one can get through.

      Make the start delay longer than the resend delay plus the longest rule interval. Both are 1 minute by default, so use `135s`.

      Restart one Alertmanager. Wait until both see 2 members and the delay is over, then restart the next one. Different versions may run side by side meanwhile.

      Alertmanager before 0.30 does not have `--dispatch.start-delay`. Restart it right *before* Prometheus sends the slow alert again. With the defaults, that happens every 2 minutes.
    fr: |-
      Un Alertmanager redémarré n'a pas d'alertes, une alerte inhibée peut donc passer.

      Le délai de démarrage doit dépasser le délai de renvoi plus le plus long intervalle de règle. Chacun vaut 1 minute par défaut, prenez donc `135s`.

      Redémarrez un Alertmanager. Attendez que les deux voient 2 membres et que le délai soit écoulé, puis passez au suivant. Entre-temps, des versions différentes peuvent tourner côte à côte.

      Alertmanager avant 0.30 n'a pas `--dispatch.start-delay`. Redémarrez-le juste *avant* que Prometheus renvoie l'alerte lente. Par défaut, cela arrive toutes les 2 minutes.
  - en: A restarted Alertmanager has no alerts. A start delay keeps it quiet until Prometheus has resent them.
    fr: Un Alertmanager redémarré n'a aucune alerte. Un délai de démarrage le fait taire jusqu'à ce que Prometheus les ait renvoyées.
  - en: alertmanager-2 will be restarted while app-1 is still down.
    fr: alertmanager-2 va être redémarré pendant que app-1 est encore en panne.
  - en: This lists the alerts of alertmanager-2 that are not inhibited. Run it a few times right after the restart, and look for `PageSlow`.
    fr: Cela liste les alertes d'alertmanager-2 qui ne sont pas inhibées. Lancez-le plusieurs fois juste après le redémarrage, et cherchez `PageSlow`.
  - en: |-
      After a restart, **alertmanager-2** must stay quiet until AppDown has arrived again. That takes up to {{slow}}, so give it a longer start delay.

      1. Add the flag `--dispatch.start-delay` with the value `{{delay}}`: {{do flag alertmanager-2 dispatch.start-delay=$delay}}.
      2. {{do restart alertmanager-2}}.

      No notification may arrive for {{quiet}}. The delay must also be short enough to report a new failure in time.
    fr: |-
      Après un redémarrage, **alertmanager-2** doit se taire jusqu'au retour d'AppDown. Cela prend jusqu'à {{slow}}, donnez-lui donc un délai de démarrage plus long.

      1. Ajoutez l'option `--dispatch.start-delay` avec la valeur `{{delay}}` : {{do flag alertmanager-2 dispatch.start-delay=$delay}}.
      2. {{do restart alertmanager-2}}.

      Aucune notification ne doit arriver dans les {{quiet}} qui suivent. Le délai doit aussi être assez court pour signaler à temps une nouvelle panne.
  - en: "You update Alertmanager.\nYour colleague's phone rings."
    fr: "Vous mettez à jour Alertmanager.\nLe téléphone d’un collègue sonne."
  - en: Nothing new has failed. Why does a restart notify anybody?
    fr: Aucune nouvelle panne. Pourquoi un redémarrage notifie-t-il quelqu’un ?
  - en: Ask how the room updates its Alertmanagers. Most people believe that one at a time is enough.
    fr: Demandez comment la salle met à jour ses Alertmanagers. La plupart pensent qu’un à la fois suffit.
  - en: A critical alert inhibits the warnings about the same instance.
    fr: Une alerte critique inhibe les avertissements de la même instance.
  - en: Here AppDown is critical, and PageSlow is a warning. Unlike a silence, an inhibition is neither stored nor shared.
    fr: Ici, AppDown est critique et PageSlow un avertissement. Contrairement à un silence, une inhibition n’est ni enregistrée ni partagée.
  - en: The flag exists since Alertmanager 0.30. Longer is not safer, because you depend on the peer during the delay.
    fr: L’option existe depuis Alertmanager 0.30. Plus long n’est pas plus sûr, car vous dépendez du pair pendant le délai.
  - en: Both Prometheus servers send to both Alertmanagers. We will stop app-1.
    fr: Les deux serveurs Prometheus envoient aux deux Alertmanagers. Nous allons arrêter app-1.
  - en: People test updates on a quiet cluster. In production, some alert is nearly always firing.
    fr: On teste les mises à jour sur un cluster calme. En production, une alerte est presque toujours firing.
  - en: Two alerts fire, but PageSlow is inhibited. The webhook gets one notification.
    fr: Deux alertes sont firing, mais PageSlow est inhibée. Le webhook reçoit une notification.
  - en: One problem causes one notification. Inhibited does not mean gone, because Prometheus keeps sending PageSlow.
    fr: Un problème donne une notification. Inhibée ne veut pas dire disparue, car Prometheus envoie toujours PageSlow.
  - en: What if one Alertmanager restarts now?
    fr: Et si un Alertmanager redémarrait maintenant ?
  - en: Let the room vote. Many expect AppDown again, but the notification log survives the restart.
    fr: Faites voter la salle. Beaucoup attendent encore AppDown, mais le journal des notifications survit au redémarrage.
  - en: Prometheus evaluates AppDown only every {{slow}}, and PageSlow much more often.
    fr: Prometheus n’évalue AppDown que toutes les {{slow}}, et PageSlow bien plus souvent.
  - en: An alert is resent only after an evaluation. Many assume that Alertmanager can ask for alerts, but it has to wait.
    fr: Une alerte n’est renvoyée qu’après une évaluation. Beaucoup pensent qu’Alertmanager peut demander les alertes, mais il doit attendre.
  - en: alertmanager-2 has both alerts. We will restart it.
    fr: alertmanager-2 a les deux alertes. Nous allons le redémarrer.
  - en: AppDown has just arrived, so this is the worst moment. A persistent volume does not help, because alerts are only in memory.
    fr: AppDown vient d’arriver, c’est donc le pire moment. Un volume persistant n’aide pas, car les alertes ne sont qu’en mémoire.
  - en: Now alertmanager-2 has only PageSlow, so nothing inhibits it there.
    fr: alertmanager-2 n’a plus que PageSlow, donc rien ne l’y inhibe.
  - en: Ask why alertmanager-1 does not help. Many believe that gossip carries alerts, but it carries only silences and the notification log.
    fr: Demandez pourquoi alertmanager-1 n’aide pas. Beaucoup croient que le gossip transporte les alertes, mais il ne porte que les silences et le journal des notifications.
  - en: alertmanager-2 has sent PageSlow, which its peer still inhibits.
    fr: alertmanager-2 a envoyé PageSlow, que son pair inhibe toujours.
  - en: Deduplication has not failed. Nobody had sent PageSlow, so the notification log had no entry for it.
    fr: La déduplication n’a pas échoué. Personne n’avait envoyé PageSlow, donc le journal des notifications n’en avait pas trace.
  - en: After the restart, it waited its turn, found no log entry and notified.
    fr: Après le redémarrage, il a attendu son tour, n’a trouvé aucune entrée et a notifié.
  - en: All this happened before AppDown arrived again. People rely on `group_wait`, but here it is much shorter than the interval of AppDown.
    fr: Tout cela a précédé le retour d’AppDown. On compte sur `group_wait`, mais il est ici bien plus court que l’intervalle d’AppDown.
  - en: For a second try, we will stop app-2.
    fr: Pour un second essai, nous allons arrêter app-2.
  - en: Repeating the test with app-1 would prove nothing. Its PageSlow is now in the notification log.
    fr: Refaire le test avec app-1 ne prouverait rien. Sa PageSlow figure déjà dans le journal des notifications.
  - en: PageSlow is inhibited again. We will add a flag to alertmanager-2.
    fr: PageSlow est de nouveau inhibée. Nous allons ajouter une option à alertmanager-2.
  - en: Ask what it should wait for after a start. People say its peer, but it needs Prometheus.
    fr: Demandez ce qu’il doit attendre au démarrage. On répond son pair, mais il a besoin de Prometheus.
  - en: We will restart alertmanager-2 with this start delay.
    fr: Nous allons redémarrer alertmanager-2 avec ce délai de démarrage.
  - en: It must cover the resend delay plus the longest rule interval. Do not copy the lab's value. With the defaults, use `135s`.
    fr: Il doit couvrir le délai de renvoi plus le plus long intervalle de règle. Ne copiez pas la valeur du lab. Avec les valeurs par défaut, prenez `135s`.
  - en: This time, AppDown is back while the start delay still runs.
    fr: Cette fois, AppDown est de retour avant la fin du délai de démarrage.
  - en: The flag does not make AppDown come sooner. It only postpones the decision until both alerts are there.
    fr: L’option ne fait pas arriver AppDown plus tôt. Elle repousse la décision jusqu’à ce que les deux alertes soient là.
  - en: When the start delay ends, the warnings are inhibited. The webhook receives nothing.
    fr: À la fin du délai de démarrage, les avertissements sont inhibés. Le webhook ne reçoit rien.
  - en: People fear that alerts are lost during the delay. Alertmanager accepts them, and its peer can still notify.
    fr: On craint de perdre des alertes pendant le délai. Alertmanager les accepte, et son pair peut toujours notifier.
  - en: Both see 2 members. We will restart alertmanager-1 with the same flag.
    fr: Les deux voient 2 membres. Nous allons redémarrer alertmanager-1 avec la même option.
  - en: The first delay is over. Readiness alone is not enough, because nobody notifies while two delays overlap.
    fr: Le premier délai est écoulé. Être prêt ne suffit pas, car personne ne notifie tant que deux délais se chevauchent.
  - en: Both still inhibit PageSlow, and no new notification has arrived.
    fr: Les deux inhibent toujours PageSlow, et aucune nouvelle notification n’est arrivée.
  - en: The update is done, with two apps down. The flag is not only for updates, because a crash loses the alerts, too.
    fr: La mise à jour est faite, avec deux apps en panne. L’option ne sert pas qu’aux mises à jour, car un plantage perd aussi les alertes.
  - en: "Prometheus sends a firing alert again and again. {{do chart}}: AppDown is the sawtooth line. Answer the question, then wait until AppDown arrives at **alertmanager-2**."
    fr: "Prometheus renvoie régulièrement une alerte firing. {{do chart}} : AppDown est la ligne en dents de scie. Répondez à la question, puis attendez qu'AppDown arrive chez **alertmanager-2**."
  - en: "The next AppDown"
    fr: "La prochaine AppDown"
  - en: "When does Prometheus send AppDown again?"
    fr: "Quand Prometheus renvoie-t-il AppDown ?"
  - en: "After the next evaluation of its rule"
    fr: "Après la prochaine évaluation de sa règle"
  - en: "After the next failed scrape of app-1"
    fr: "Après le prochain scrape en échec d'app-1"
  - en: "After the next request by Alertmanager"
    fr: "Après la prochaine requête d'Alertmanager"
  - en: "A scrape only stores samples. An alert comes from the rule that reads them."
    fr: "Un scrape ne fait que stocker des échantillons. Une alerte vient de la règle qui les lit."
  - en: "Alertmanager never asks for alerts. It has to wait until Prometheus sends them."
    fr: "Alertmanager ne demande jamais les alertes. Il doit attendre que Prometheus les envoie."
  - en: "Yes. That is when the sawtooth line drops."
    fr: "Oui. C'est à ce moment que la ligne en dents de scie retombe."
  - en: A silence hides the alerts of this app, so you cannot see the inhibition. Expire that silence. Then {{do again}}.
    fr: Un silence cache les alertes de cette app, donc vous ne voyez pas l'inhibition. Terminez ce silence. Puis {{do again}}.
