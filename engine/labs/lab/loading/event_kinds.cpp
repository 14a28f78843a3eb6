#include "lab/loading/event_kinds.h"

#include "cluster/design/vocabulary.h"
#include "exercise/vocabulary.h"
#include "host/vocabulary.h"

#include <array>

namespace halab::lab {

std::span<const std::string_view> knownEventKinds()
{
    using namespace kind;
    static constexpr auto kinds = std::to_array<std::string_view>({nodeStarted, nodeReady, nodeStopping, nodeStopped,
        nodeKilled, nodePaused, nodeResumed, nodeWiped, nodeSkewed, nodeFailed, nodeSilent, nodeAnswers, linkChanged,
        kind::fault, kind::log, configReloaded, configChanged, flagsChanged, requestForwarded, walReplayed, walRepaired,
        targetsFound, targetsGone, discoveryFailed, scrapeOk, scrapeFailed, targetUp, targetDown, alertPending,
        alertFiring, alertResolved, alertDropped, ruleFailed, alertPost, alertPostOk, alertPostFailed, alertLost,
        remoteWrite, remoteWriteOk, remoteWriteFailed, remoteWriteLost, remoteWriteStuck, remoteWriteResumed,
        remoteWriteShards, remoteWriteReceived, remoteWriteRefused, remoteWriteSkipped, replicaElected, alertReceived,
        alertMerged, groupCreated, groupFlush, notifyWait, kind::decision, notificationSend, notificationRequest,
        notificationSent, notificationFailed, notificationReceived, notificationRefused, silenceCreated, silenceUpdated,
        silenceExpired, silenceMerged, nflogLogged, nflogMerged, gossipSend, gossipReceive, memberJoined, memberLeft,
        memberSuspected, memberConfirmed, memberFailed, memberRefuted, memberConflict, gossipOversized, gossipDropped,
        clusterSettled, clusterPosition, uiOpened, answerGiven, stepStarted, stepPassed, checkChanged, labReady,
        labPace, labFinished, roundStarted, probeFailed, containerKilling, containerBackOff, podReady, podUnready,
        podReplaced, podEvicted, evictionRefused, podPending, podScheduled, podIngress, machineCordoned, machineDrained,
        machineUncordoned, statefulSetStatus, kind::move, drillStarted, drillProgress, drillEnded, drillTrial,
        tryStarted, nodeAdded, nodeRemoved, nodeMoved, nodeRestored});
    return kinds;
}

} // namespace halab::lab
