language: fr
made_by: model
texts:
  - en: A Prometheus and its probes
    fr: Un Prometheus et ses sondes
  - en: Find out why a Prometheus pod does not come back after a crash
    fr: Découvrir pourquoi un pod Prometheus ne revient pas après un plantage
  - en: Write probes that wait for a long start and still notice a hang
    fr: Écrire des sondes qui attendent un long démarrage et remarquent quand même un blocage
  - en: both Prometheus pods are ready
    fr: les deux pods Prometheus sont prêts
  - en: The container has ended again. Kubernetes now waits longer before each start, up to 5 minutes.
    fr: Le conteneur s'est encore arrêté. Kubernetes attend maintenant plus longtemps avant chaque démarrage, jusqu'à 5 minutes.
  - en: Kubernetes replaces prometheus-1 first. prometheus-0 follows when the new pod is ready.
    fr: Kubernetes remplace d'abord prometheus-1. prometheus-0 suivra quand le nouveau pod sera prêt.
  - en: Predict
    fr: Prédire
  - en: |-
      **kubernetes** is the control plane, here a small model of the real one. It runs two Prometheus pods, and tests them with probes: requests that it repeats every few seconds.

      After each start, Prometheus replays its write-ahead log (WAL) to get its recent samples back. This is the WAL replay. Both pods have a large WAL.
    fr: |-
      **kubernetes** est le plan de contrôle, ici un petit modèle du vrai. Il fait tourner deux pods Prometheus et les teste avec des sondes : des requêtes répétées à quelques secondes d'intervalle.

      Après chaque démarrage, Prometheus relit son journal d'écriture (WAL) pour retrouver ses échantillons récents. C'est la relecture du WAL. Les deux pods ont un gros WAL.
  - en: Your prediction
    fr: Votre prédiction
  - en: prometheus-1 crashes once. What happens next?
    fr: prometheus-1 plante une fois. Que se passe-t-il ensuite ?
  - en: It is started once, and works again after the WAL replay
    fr: Il est démarré une fois et fonctionne de nouveau après la relecture du WAL
  - en: It moves to the other node
    fr: Il passe sur l'autre nœud
  - en: It is started again and again, and never gets ready
    fr: Il est démarré encore et encore, sans jamais être prêt
  - en: Saved. Now try it.
    fr: Enregistré. Essayez maintenant.
  - en: Crash a Prometheus
    fr: Faire planter un Prometheus
  - en: "{{do kill prometheus-1}}. Then leave it alone for 10 seconds. {{do status}} to see its state."
    fr: "{{do kill prometheus-1}}. Puis n'y touchez plus pendant 10 secondes. {{do status}} pour voir son état."
  - en: Kubernetes reacts to the crash
    fr: Kubernetes réagit au plantage
  - en: Kubernetes started it, and stopped it again before it was ready. Each further start ends the same way. This is a crash loop.
    fr: Kubernetes l'a démarré, puis arrêté avant qu'il soit prêt. Chaque nouveau démarrage finit de la même façon. C'est une boucle de plantages.
  - en: You have changed the manifest already. This step needs the original one, so {{do again}}.
    fr: "Vous avez déjà modifié le manifeste. Cette étape a besoin de l'original : {{do again}}."
  - en: prometheus-1 has started again. Keep watching it.
    fr: prometheus-1 a redémarré. Continuez à l'observer.
  - en: Kill prometheus-1.
    fr: Tuez prometheus-1.
  - en: Find the cause
    fr: Trouver la cause
  - en: |-
      Collect the evidence from two places:

      - {{do log kubernetes}}. It has each decision and its reason.
      - {{do log prometheus-1}}. What was it doing when it was stopped, and how far had it got?
    fr: |-
      Rassemblez les indices à deux endroits :

      - {{do log kubernetes}}. Il donne chaque décision et sa raison.
      - {{do log prometheus-1}}. Que faisait-il quand il a été arrêté, et où en était-il ?
  - en: The reason for the stop
    fr: La raison de l'arrêt
  - en: Why does Kubernetes stop the container?
    fr: Pourquoi Kubernetes arrête-t-il le conteneur ?
  - en: The livenessProbe fails
    fr: La livenessProbe échoue
  - en: The readinessProbe fails
    fr: La readinessProbe échoue
  - en: The grace period ends
    fr: Le délai de grâce expire
  - en: That one fails, too, but it never stops a container. It only keeps the traffic of a Service away.
    fr: Elle échoue aussi, mais elle n'arrête jamais un conteneur. Elle ne fait qu'écarter le trafic d'un Service.
  - en: That time begins when Kubernetes has decided to stop the container. Look for the decision in its log.
    fr: Ce délai commence quand Kubernetes a décidé d'arrêter le conteneur. Cherchez la décision dans son journal.
  - en: Right. It asks /-/ready, which answers 503 during the WAL replay. After 3 failures, 3 seconds apart, Kubernetes gives up.
    fr: Exact. Elle interroge /-/ready, qui répond 503 pendant la relecture du WAL. Après 3 échecs espacés de 3 secondes, Kubernetes abandonne.
  - en: The length of the WAL replay
    fr: La durée de la relecture du WAL
  - en: How long would the whole WAL replay take?
    fr: Combien de temps prendrait la relecture complète du WAL ?
  - en: About 9 seconds
    fr: Environ 9 secondes
  - en: About 12 seconds
    fr: Environ 12 secondes
  - en: About 24 seconds
    fr: Environ 24 secondes
  - en: About 2 minutes
    fr: Environ 2 minutes
  - en: After that time it is stopped. Compare the last segment in its log with maxSegment.
    fr: Il est arrêté après ce délai. Comparez le dernier segment de son journal avec maxSegment.
  - en: There are 12 segments. Look at the times in the log to see how long each one takes.
    fr: Il y a 12 segments. Les heures du journal montrent combien de temps prend chacun.
  - en: It is not that slow. Multiply the time for one segment by maxSegment.
    fr: Ce n'est pas si lent. Multipliez la durée d'un segment par maxSegment.
  - en: 'Right: 12 segments of 2 seconds each. Every start begins with the first segment again, so waiting does not help.'
    fr: 'Exact : 12 segments de 2 secondes chacun. Chaque démarrage reprend au premier segment, attendre ne sert donc à rien.'
  - en: "{{do log kubernetes}}. Look for the line that ends with “will be restarted”."
    fr: "{{do log kubernetes}}. Cherchez la ligne qui finit par « will be restarted »."
  - en: Let it finish
    fr: Le laisser finir
  - en: Both pods run with your probes
    fr: Les deux pods tournent avec vos sondes
  - en: Both pods have finished their WAL replay and are ready.
    fr: Les deux pods ont fini la relecture du WAL et sont prêts.
  - en: Kubernetes has not applied your changes. Correct any errors, and {{do apply}}.
    fr: Kubernetes n'a pas appliqué vos modifications. Corrigez les erreurs éventuelles et {{do apply}}.
  - en: Keep a livenessProbe with httpGet. Without it, Kubernetes does not notice a Prometheus that hangs.
    fr: Gardez une livenessProbe avec httpGet. Sans elle, Kubernetes ne remarque pas un Prometheus bloqué.
  - en: Keep the readinessProbe on /-/ready. Without it, a pod counts as ready during its WAL replay, and an update takes both at once.
    fr: Gardez la readinessProbe sur /-/ready. Sinon, un pod passe pour prêt pendant sa relecture du WAL, et une mise à jour retire les deux.
  - en: Kubernetes is replacing the pods. If one stays unready, the log of kubernetes says why.
    fr: Kubernetes remplace les pods. Si l'un d'eux ne devient pas prêt, le journal de kubernetes dit pourquoi.
  - en: Kubernetes has stopped a new pod, too. The log of kubernetes names the probe that failed, and why.
    fr: Kubernetes a aussi arrêté un nouveau pod. Le journal de kubernetes nomme la sonde qui a échoué, et dit pourquoi.
  - en: Kubernetes still has the old probes.
    fr: Kubernetes a encore les anciennes sondes.
  - en: A probe gives up after `periodSeconds` times `failureThreshold`. Either let a `startupProbe` wait more than a minute, or let the `livenessProbe` ask something that answers during the WAL replay.
    fr: Une sonde abandonne après `periodSeconds` fois `failureThreshold`. Laissez une `startupProbe` attendre plus d'une minute, ou donnez à la `livenessProbe` un chemin qui répond pendant la relecture du WAL.
  - en: In the `livenessProbe`, replace `/-/ready` with `/-/healthy`. Then {{do apply}}.
    fr: Dans la `livenessProbe`, remplacez `/-/ready` par `/-/healthy`. Ensuite, {{do apply}}.
  - en: Test it with a hang
    fr: Tester avec un blocage
  - en: Now watch your probes at work. {{do pause prometheus-0}} to imitate a deadlock. Do not resume it. Kubernetes has 40 seconds to end it.
    fr: Regardez maintenant vos sondes à l'œuvre. {{do pause prometheus-0}} pour imiter un blocage. Ne le relancez pas. Kubernetes a 40 secondes pour l'arrêter.
  - en: Kubernetes ends the hanging container
    fr: Kubernetes arrête le conteneur bloqué
  - en: Your probe noticed the hang. The frozen program ignored SIGTERM, so Kubernetes killed it after the grace period.
    fr: Votre sonde a remarqué le blocage. Le programme figé a ignoré SIGTERM, Kubernetes l'a donc tué après le délai de grâce.
  - en: The hang ended before Kubernetes killed the container. Pause prometheus-0 again, and leave it alone.
    fr: Le blocage a pris fin avant que Kubernetes ne tue le conteneur. Suspendez de nouveau prometheus-0 et n'y touchez plus.
  - en: Pause prometheus-0.
    fr: Suspendez prometheus-0.
  - en: If this takes long, your `livenessProbe` is too patient. A `startupProbe` can wait for the start without slowing it down.
    fr: Si c'est long, votre `livenessProbe` est trop patiente. Une `startupProbe` peut attendre le démarrage sans la ralentir.
  - en: With the operator
    fr: Avec l'opérateur
  - en: prometheus-operator writes the probes for you. Its `livenessProbe` asks `/-/healthy`. Its `startupProbe` asks `/-/ready` and waits 15 minutes.
    fr: prometheus-operator écrit les sondes pour vous. Sa `livenessProbe` interroge `/-/healthy`. Sa `startupProbe` interroge `/-/ready` et attend 15 minutes.
  - en: A very large WAL
    fr: Un très gros WAL
  - en: One day the WAL replay takes 20 minutes. What happens?
    fr: Un jour, la relecture du WAL prend 20 minutes. Que se passe-t-il ?
  - en: It is restarted every 15 minutes, and never gets ready
    fr: Il est redémarré toutes les 15 minutes, sans jamais être prêt
  - en: It is never restarted, and gets ready after 20 minutes
    fr: Il n'est jamais redémarré, et il est prêt après 20 minutes
  - en: It is restarted once, and gets ready 5 minutes later
    fr: Il est redémarré une fois, et il est prêt 5 minutes plus tard
  - en: The livenessProbe does not even run before the startupProbe has passed. And a failed startupProbe restarts the container.
    fr: La livenessProbe ne tourne même pas avant que la startupProbe ait réussi. Et une startupProbe qui échoue redémarre le conteneur.
  - en: You saw in the log of prometheus-1 where each start begins.
    fr: Vous avez vu dans le journal de prometheus-1 où commence chaque démarrage.
  - en: Right. Raise maximumStartupDurationSeconds before the WAL grows that large.
    fr: Exact. Augmentez maximumStartupDurationSeconds avant que le WAL devienne aussi gros.
  - en: |-
      - A failed `livenessProbe` or `startupProbe` restarts the container, and the WAL replay begins again.
      - Let the `livenessProbe` ask `/-/healthy`, and the `readinessProbe` ask `/-/ready`.
      - The second replica is little help: its WAL is as large, so its next restart ends the same way.

      In a real cluster, `kubectl describe pod` shows these decisions. `halab check` finds such probes in your manifests.
    fr: |-
      - Une `livenessProbe` ou une `startupProbe` qui échoue redémarre le conteneur, et la relecture du WAL recommence.
      - Faites interroger `/-/healthy` à la `livenessProbe`, et `/-/ready` à la `readinessProbe`.
      - La deuxième réplique aide peu : son WAL est aussi gros, son prochain redémarrage finira donc de même.

      Dans un vrai cluster, `kubectl describe pod` montre ces décisions. `halab check` trouve de telles sondes dans vos manifestes.
  - en: That was prometheus-0. {{do again}}, and kill prometheus-1.
    fr: C'était prometheus-0. {{do again}} et tuez prometheus-1.
  - en: |-
      Your goal: the WAL replay can finish, even if it grows to a minute. Kubernetes must still end a hanging Prometheus within 40 seconds.

      Prometheus answers `/-/ready` only after the replay, but `/-/healthy` from its start. A container can also have a `startupProbe`, written like the others. The other probes wait until it has passed.

      1. {{do edit kubernetes}}.
      2. Change the probes.
      3. {{do apply}}. Replacing both pods takes about a minute.
    fr: |-
      Votre but : la relecture du WAL peut finir, même si elle dure une minute. Kubernetes doit toujours arrêter un Prometheus bloqué en 40 secondes au plus.

      Prometheus ne répond à `/-/ready` qu'après la relecture, mais à `/-/healthy` dès son démarrage. Un conteneur peut aussi avoir une `startupProbe`, écrite comme les autres. Les autres sondes attendent qu'elle ait réussi.

      1. {{do edit kubernetes}}.
      2. Modifiez les sondes.
      3. {{do apply}}. Remplacer les deux pods prend environ une minute.
  - en: prometheus-0 still hangs. Kubernetes ends it after periodSeconds times failureThreshold, plus the grace period. If that is over 40 seconds, resume the pod and shorten the livenessProbe. Pause it again when both pods are ready.
    fr: prometheus-0 est toujours bloqué. Kubernetes attend periodSeconds fois failureThreshold, plus le délai de grâce. Si cela dépasse 40 secondes, faites reprendre le pod et raccourcissez la livenessProbe. Suspendez-le de nouveau quand les deux pods sont prêts.
  - en: A copy of your cluster survives failures
    fr: Une copie de votre cluster résiste aux pannes
  - en: A crash when the WAL replay takes a minute
    fr: Un plantage quand la relecture du WAL dure une minute
  - en: The pod was not ready after 2 minutes. A probe that asks /-/ready has to outlast the WAL replay, or must not restart the container.
    fr: Le pod n'était pas prêt après 2 minutes. Une sonde sur /-/ready doit attendre la fin de la relecture du WAL, ou ne pas redémarrer le conteneur.
  - en: A Prometheus hangs
    fr: Un Prometheus se bloque
  - en: Kubernetes did not end the hang within 40 seconds. The livenessProbe is too patient, or starts too late.
    fr: Kubernetes n'a pas mis fin au blocage en 40 secondes. La livenessProbe est trop patiente, ou commence trop tard.
  - en: Your probes waited for the longer WAL replay, and noticed the hang.
    fr: Vos sondes ont attendu la plus longue relecture du WAL et remarqué le blocage.
  - en: A single crash can turn into a crash loop.
    fr: Un seul plantage peut devenir une boucle de plantages.
  - en: If the liveness probe gives up during the WAL replay, Prometheus never gets ready.
    fr: Si la sonde de vivacité abandonne pendant la relecture du WAL, Prometheus n'est jamais prêt.
  - en: Good probes allow a slow start and still catch a hang.
    fr: De bonnes sondes tolèrent un démarrage lent et détectent quand même un blocage.
  - en: The job of a liveness probe is to restart a container that hangs.
    fr: Une sonde de vivacité sert à redémarrer un conteneur bloqué.
  - en: A startup probe has a limit, too. It must outlast the WAL replay.
    fr: Une sonde de démarrage a aussi un délai. Il doit dépasser la relecture du WAL.
  - en: Kubernetes tests two Prometheus pods with probes. After each start, Prometheus first replays its write-ahead log.
    fr: Kubernetes teste deux pods Prometheus avec des sondes. Après chaque démarrage, Prometheus relit d'abord son journal WAL.
  - en: A liveness probe must not give up during the WAL replay, or one crash becomes a crash loop.
    fr: Une sonde de vivacité ne doit pas abandonner pendant la relecture du WAL, sinon un plantage devient une boucle.
  - en: Kubernetes stops the container each time, because its livenessProbe fails.
    fr: Kubernetes arrête le conteneur à chaque fois, car sa livenessProbe échoue.
  - en: We changed the probes, so that they allow for the WAL replay.
    fr: Nous avons modifié les sondes pour qu'elles tolèrent la relecture du WAL.
  - en: The startupProbe of prometheus-operator waits 15 minutes.
    fr: La startupProbe de prometheus-operator attend 15 minutes.
  - en: "The command waits for the next start of prometheus-1. It is `Healthy` at once, but its second answer is `Service Unavailable`: it is not ready."
    fr: "La commande attend le prochain démarrage de prometheus-1. Il est aussitôt `Healthy`, mais sa seconde réponse est `Service Unavailable` : il n'est pas prêt."
  - en: The line is the `httpGet` of the `livenessProbe`, near the end of `statefulset.yaml`.
    fr: La ligne est le `httpGet` de la `livenessProbe`, vers la fin de `statefulset.yaml`.
  - en: Both pods have a large WAL, so its replay takes a while.
    fr: Les deux pods ont un gros WAL, dont la relecture prend du temps.
  - en: The liveness probe gives up after 3 failures, 3 seconds apart. Many overlook that `/-/ready` fails during the replay.
    fr: La livenessProbe abandonne après 3 échecs espacés de 3 secondes. Beaucoup oublient que `/-/ready` échoue pendant la relecture.
  - en: We froze prometheus-0. Its liveness probe has failed three times, so a restart follows.
    fr: Nous avons figé prometheus-0. Sa livenessProbe a échoué trois fois, donc un redémarrage va suivre.
  - en: "You paused the other pod. This step watches prometheus-0. Wait until both pods are ready, and pause that one."
    fr: "Vous avez mis l'autre pod en pause. Cette étape observe prometheus-0. Attendez que les deux pods soient prêts, puis mettez celui-ci en pause."
