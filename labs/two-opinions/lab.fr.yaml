language: fr
made_by: model
texts:
  - en: Two servers, two opinions
    fr: Deux serveurs, deux avis
  - en: Recognise the notifications of two servers that disagree
    fr: Reconnaître les notifications de deux serveurs en désaccord
  - en: Find out which server sees what
    fr: Trouver ce que voit chaque serveur
  - en: both Alertmanagers see each other and are ready
    fr: les deux Alertmanagers se voient et sont prêts
  - en: both Prometheus servers can scrape the app
    fr: les deux serveurs Prometheus peuvent collecter l'app
  - en: prometheus-1 reports that the app is up again. prometheus-2 still reports that it is down.
    fr: prometheus-1 signale que l'app est de retour. prometheus-2 signale toujours qu'elle est arrêtée.
  - en: An Alertmanager believes the latest report about an alert, no matter which server sent it.
    fr: Un Alertmanager croit le dernier message sur une alerte, quel que soit le serveur qui l'a envoyé.
  - en: Cut the first link
    fr: Couper la première liaison
  - en: The app keeps running during the whole exercise. {{do partition prometheus-1 app}}.
    fr: L'app fonctionne pendant tout l'exercice. {{do partition prometheus-1 app}}.
  - en: prometheus-1 sees the app down
    fr: prometheus-1 voit l'app « down »
  - en: The next scrape of prometheus-1 failed.
    fr: La collecte suivante de prometheus-1 a échoué.
  - en: The app is not running. Start it, and cut its link to prometheus-1 instead.
    fr: L'app ne fonctionne pas. Démarrez-la, et coupez plutôt sa liaison avec prometheus-1.
  - en: You cut the link of prometheus-2. Now cut the link between prometheus-1 and app, too.
    fr: Vous avez coupé la liaison de prometheus-2. Coupez maintenant aussi la liaison entre prometheus-1 et app.
  - en: prometheus-1 can still reach the app. Cut the link in both directions.
    fr: prometheus-1 atteint encore l'app. Coupez la liaison dans les deux sens.
  - en: Cut only the link of **prometheus-1**. {{do faults}} to see what you can do.
    fr: Ne coupez que la liaison de **prometheus-1**. {{do faults}} pour voir ce que vous pouvez faire.
  - en: Cut the second link
    fr: Couper la seconde liaison
  - en: "Now cut the other link, too: {{do partition prometheus-2 app}}. Both servers then agree that the app is down."
    fr: 'Coupez maintenant aussi l''autre liaison : {{do partition prometheus-2 app}}. Les deux serveurs sont alors d''accord : l''app est arrêtée.'
  - en: The webhook receives “firing”
    fr: Le webhook reçoit « firing »
  - en: The alert has been reported.
    fr: L'alerte a été notifiée.
  - en: The webhook received no notification. {{do again}}.
    fr: Le webhook n'a reçu aucune notification. {{do again}}.
  - en: Both alerts are firing
    fr: Les deux alertes sont « firing »
  - en: Both servers send the alert with the same labels, so it is one alert for Alertmanager.
    fr: Les deux serveurs envoient l'alerte avec les mêmes labels, c'est donc une seule alerte pour Alertmanager.
  - en: The alert is not firing on both servers yet. Both links to the app have to be cut.
    fr: L'alerte n'est pas encore « firing » sur les deux serveurs. Les deux liaisons vers l'app doivent être coupées.
  - en: Predict
    fr: Prédire
  - en: Next, you restore the link of **prometheus-1**. The link of **prometheus-2** stays cut.
    fr: Ensuite, vous rétablissez la liaison de **prometheus-1**. Celle de **prometheus-2** reste coupée.
  - en: What the webhook receives
    fr: Ce que reçoit le webhook
  - en: Nothing
    fr: Rien
  - en: “Resolved”
    fr: « Resolved »
  - en: Only another “firing”
    fr: Seulement un autre « firing »
  - en: Saved. Now try it.
    fr: Enregistré. Essayez maintenant.
  - en: Restore one link
    fr: Rétablir une liaison
  - en: "{{do heal prometheus-1 app}}. Leave the other link cut, so that prometheus-2 still reports the app as down. Watch **webhook**."
    fr: "{{do heal prometheus-1 app}}. Laissez l'autre liaison coupée, pour que prometheus-2 signale toujours l'app en panne. Observez **webhook**."
  - en: “Resolved” came {{elapsed}} after the alert ended on prometheus-1, although the alert of prometheus-2 is firing. Alertmanager believes the latest report, and that came from prometheus-1.
    fr: « Resolved » est arrivé {{elapsed}} après la fin de l'alerte sur prometheus-1, alors que l'alerte de prometheus-2 est firing. Alertmanager croit le dernier rapport, qui venait de prometheus-1.
  - en: You restored the link of prometheus-2. {{do again}}, and restore only the link of prometheus-1.
    fr: Vous avez rétabli la liaison de prometheus-2. {{do again}} et ne rétablissez que la liaison de prometheus-1.
  - en: prometheus-2 can reach the app too, so the servers agree. {{do again}}, and restore only the link of prometheus-1.
    fr: prometheus-2 atteint l'app aussi, les serveurs sont donc d'accord. {{do again}} et ne rétablissez que la liaison de prometheus-1.
  - en: The webhook did not receive “resolved”.
    fr: Le webhook n'a pas reçu « resolved ».
  - en: The alert of prometheus-2
    fr: L'alerte de prometheus-2
  - en: prometheus-2 reported all the time that the app is down.
    fr: prometheus-2 a signalé tout ce temps que l'app était arrêtée.
  - en: prometheus-2 can reach the app again. Its link has to stay cut.
    fr: prometheus-2 atteint de nouveau l'app. Sa liaison doit rester coupée.
  - en: The alert of prometheus-2 is not firing.
    fr: L'alerte de prometheus-2 n'est pas « firing ».
  - en: Ask both servers
    fr: Interroger les deux serveurs
  - en: |-
      1. {{do query prometheus-1 up}}.
      2. Do the same on **prometheus-2**.
    fr: |-
      1. {{do query prometheus-1 up}}.
      2. Faites de même sur **prometheus-2**.
  - en: Answer of prometheus-1
    fr: Réponse de prometheus-1
  - en: What does prometheus-1 answer?
    fr: Que répond prometheus-1 ?
  - en: prometheus-1 gives another answer. {{do query prometheus-1 up}}.
    fr: prometheus-1 donne une autre réponse. {{do query prometheus-1 up}}.
  - en: Right. 1 means that its last scrape of the app worked, and 0 that it failed.
    fr: Exact. 1 signifie que sa dernière collecte de l'app a réussi, et 0 qu'elle a échoué.
  - en: Answer of prometheus-2
    fr: Réponse de prometheus-2
  - en: What does prometheus-2 answer?
    fr: Que répond prometheus-2 ?
  - en: prometheus-2 gives another answer. {{do query prometheus-2 up}}.
    fr: prometheus-2 donne une autre réponse. {{do query prometheus-2 up}}.
  - en: Right. Each server reports correctly what it sees over its own link.
    fr: Exact. Chaque serveur signale correctement ce qu'il voit par son propre lien.
  - en: Make them agree
    fr: Les mettre d'accord
  - en: Now repair the cause, so that both servers see the app again. Do not stop a server, and do not silence the alert.
    fr: Corrigez maintenant la cause, pour que les deux serveurs revoient l'app. N'arrêtez aucun serveur et ne mettez pas l'alerte sous silence.
  - en: Both servers see the app
    fr: Les deux serveurs voient l'app
  - en: prometheus-2 is stopped, so you have only one server left. Start it, and restore its link to the app.
    fr: prometheus-2 est arrêté, il ne vous reste qu'un serveur. Démarrez-le et rétablissez sa liaison vers l'app.
  - en: The servers do not agree yet. Both links to the app have to work.
    fr: Les serveurs ne sont pas encore d'accord. Les deux liaisons vers l'app doivent fonctionner.
  - en: The alert is resolved
    fr: L'alerte est résolue
  - en: The false alert is gone.
    fr: La fausse alerte a disparu.
  - en: A silence hides the alert, also when the app really fails. Expire it, then cut and restore the link of prometheus-2 once more.
    fr: Un silence cache l'alerte, même quand l'app tombe vraiment. Terminez-le, puis coupez et rétablissez encore la liaison de prometheus-2.
  - en: The alert was not resolved in time. Cut and restore the link of prometheus-2 once more.
    fr: L'alerte n'a pas été résolue à temps. Coupez et rétablissez encore une fois la liaison de prometheus-2.
  - en: The link between **prometheus-2** and **app** is still cut. {{do heal prometheus-2 app}}.
    fr: La liaison entre **prometheus-2** et **app** est toujours coupée. {{do heal prometheus-2 app}}.
  - en: Next time
    fr: La prochaine fois
  - en: Imagine that you are on call. You receive “firing”, “resolved”, and “firing” again, although nothing has changed.
    fr: Imaginez que vous êtes d'astreinte. Vous recevez « firing », « resolved », puis de nouveau « firing », alors que rien n'a changé.
  - en: The sign
    fr: Le signe
  - en: How do you recognise that two Prometheus servers disagree?
    fr: À quoi reconnaissez-vous que deux serveurs Prometheus sont en désaccord ?
  - en: The alerts of the two servers differ
    fr: Les alertes des deux serveurs diffèrent
  - en: Each Alertmanager sees only one member
    fr: Chaque Alertmanager ne voit qu'un membre
  - en: The notifications come from two Alertmanagers
    fr: Les notifications viennent de deux Alertmanagers
  - en: The Alertmanagers saw each other all the time. They received different reports from the Prometheus servers.
    fr: Les Alertmanagers se voyaient tout ce temps. Les serveurs Prometheus leur ont envoyé des messages différents.
  - en: That also happens when the Alertmanagers cannot reach each other. So it does not point to the Prometheus servers.
    fr: Cela arrive aussi quand les Alertmanagers ne peuvent pas se joindre. Cela ne désigne donc pas les serveurs Prometheus.
  - en: Right. Compare the alerts of both servers before you look for a fault in the app.
    fr: Exact. Comparez les alertes des deux serveurs avant de chercher une panne dans l'app.
  - en: |-
      Both servers send the same alert with the same labels, and Alertmanager believes the latest report.

      It flaps only if both have fired. The server that recovers then resends “resolved” for 15 minutes. These are typical causes:

      - One server is in another network.
      - The certificate of one server has expired.
      - The servers have different rule files.
    fr: |-
      Les deux serveurs envoient la même alerte avec les mêmes labels, et Alertmanager croit le dernier message.

      Elle n’oscille que si les deux l’ont déclenchée. Le serveur rétabli renvoie alors « resolved » pendant 15 minutes. Voici des causes typiques :

      - Un serveur est dans un autre réseau.
      - Le certificat d'un serveur a expiré.
      - Les serveurs ont des fichiers de règles différents.
  - en: No Alertmanager is running, so nobody can notify. {{do again}}.
    fr: Aucun Alertmanager ne tourne, donc personne ne peut notifier. {{do again}}.
  - en: prometheus-1 can reach the app again. Its link has to stay cut.
    fr: prometheus-1 atteint de nouveau l'app. Sa liaison doit rester coupée.
  - en: You stopped the app and started it again. {{do again}}, and only cut the link.
    fr: Vous avez arrêté l'app, puis l'avez redémarrée. {{do again}} et coupez seulement la liaison.
  - en: You stopped the app. {{do again}}, and cut its link to prometheus-2 instead.
    fr: Vous avez arrêté l'app. {{do again}} et coupez plutôt sa liaison avec prometheus-2.
  - en: What will the webhook receive next?
    fr: Que recevra ensuite le webhook ?
  - en: A scrape can fail although the app is running.
    fr: Une collecte peut échouer alors que l'app tourne.
  - en: Two servers can agree on an alert and still both be wrong.
    fr: Deux serveurs peuvent s'accorder sur une alerte et se tromper tous les deux.
  - en: When two servers disagree, their alert can flap between “firing” and “resolved”.
    fr: Quand deux serveurs divergent, leur alerte peut osciller entre « firing » et « resolved ».
  - en: The metric “up” shows only whether this server can scrape the app.
    fr: La métrique « up » montre seulement si ce serveur peut collecter l'app.
  - en: The flapping ends when both servers agree again.
    fr: L'oscillation cesse quand les deux serveurs sont de nouveau d'accord.
  - en: A flapping alert can mean that your Prometheus servers disagree.
    fr: Une alerte qui oscille peut signifier que vos serveurs Prometheus divergent.
  - en: The webhook, a while later
    fr: Le webhook, un peu plus tard
  - en: The webhook did not receive “resolved” and then “firing”.
    fr: Le webhook n'a pas reçu « resolved » puis « firing ».
  - en: “Firing” came again, because prometheus-2 resent its alert. prometheus-1 resends “resolved” for 15 minutes, so the two can keep alternating.
    fr: « Firing » est revenu, car prometheus-2 a renvoyé son alerte. prometheus-1 renvoie « resolved » pendant 15 minutes, les deux peuvent donc continuer à alterner.
  - en: Two Prometheus servers watch one app. Each reaches it over a link of its own.
    fr: Deux serveurs Prometheus surveillent une application. Chacun l'atteint par sa propre liaison.
  - en: Alertmanager believes the latest report, so two servers that disagree make an alert flap.
    fr: "Alertmanager croit le dernier rapport : deux serveurs en désaccord font donc osciller une alerte."
  - en: The link of prometheus-1 will be restored. That of prometheus-2 stays cut.
    fr: La liaison de prometheus-1 va être rétablie. Celle de prometheus-2 reste coupée.
  - en: An alert keeps changing between “firing” and “resolved”, although nothing else changes.
    fr: Une alerte passe sans cesse de « firing » à « resolved », alors que rien d'autre ne change.
  - en: Each line is what one server sees of the app. With `"health":"up"` on one and `"health":"down"` on the other, they send opposite reports.
    fr: Chaque ligne montre ce qu'un serveur voit de l'app. Avec `"health":"up"` sur l'un et `"health":"down"` sur l'autre, ils envoient des rapports opposés.
  - en: "Both servers agree again."
    fr: "Les deux serveurs sont de nouveau d’accord."
