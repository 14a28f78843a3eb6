#include "explain/diagnoses/causes.h"

#include "base/human_duration.h"
#include "base/i18n.h"
#include "explain/diagnoses/diagnoses.h"
#include "explain/formatting.h"

#include <algorithm>
#include <array>
#include <span>
#include <string_view>

namespace halab::explain {

namespace {

struct RepeatCause {
    std::string_view name;
    Diagnosis (*diagnose)(const RepeatedNotification& repeat);
};

/// The possible causes of a repeated notification, in the order in which they are tested. Used if the original and the
/// repeat have the same alert group and receiver integration.
constexpr std::array sameGroupCauses{
    RepeatCause{"servers-disagree", diagnoses::checkServersDisagree},
    RepeatCause{"ran-out", diagnoses::checkAlertExpired},
    RepeatCause{"resolved-missed", diagnoses::checkResolvedMissed},
    RepeatCause{"overtaken", diagnoses::checkOvertaken},
    RepeatCause{"clocks-differ", diagnoses::checkClocksDiffer},
    RepeatCause{"alerts-spread", diagnoses::checkAlertsSpread},
    RepeatCause{"news", diagnoses::checkContentChanged},
    RepeatCause{"reminder", diagnoses::checkReminder},
    RepeatCause{"two-alerts", diagnoses::checkLabelsDiffer},
    RepeatCause{"two-routes", diagnoses::checkTwoRoutes},
    RepeatCause{"unconfirmed", diagnoses::checkUnconfirmed},
    RepeatCause{"forgotten", diagnoses::checkNflogLost},
    RepeatCause{"not-connected", diagnoses::checkNotConnected},
    RepeatCause{"udp-blocked", diagnoses::checkUdpBlocked},
    RepeatCause{"gossip-lost", diagnoses::checkGossipLost},
    RepeatCause{"flush-before-last-in-line", diagnoses::checkWaitOutlastsInterval},
    RepeatCause{"short-turn", diagnoses::checkPeerWaitTooShort},
    RepeatCause{"slept", diagnoses::checkSenderPaused},
};

constexpr std::array crossGroupCauses{
    RepeatCause{"new-receiver", diagnoses::checkNewReceiver},
    RepeatCause{"two-integrations", diagnoses::checkTwoIntegrations},
    RepeatCause{"two-configurations", diagnoses::checkConfigsDiffer},
    RepeatCause{"regrouped", diagnoses::checkRegrouped},
    RepeatCause{"two-alerts", diagnoses::checkLabelsDiffer},
    RepeatCause{"two-routes", diagnoses::checkTwoRoutes},
};

std::span<const RepeatCause> candidateCauses(const RepeatedNotification& repeat)
{
    if (&repeat.history == &repeat.previousHistory)
        return sameGroupCauses;
    return crossGroupCauses;
}

/// Returns the "cause unknown" diagnosis for a repeated notification in a lab's trace. The text does not ask the user
/// for more logs, because a lab has no further logs to add.
Diagnosis unknownCauseInTrace(const RepeatedNotification& repeat)
{
    return {.summary = formatText(I18n::tr("%1 came from %2, %3 after one from %4. HA Lab does not know why."),
                {diagnoses::notificationSubject(repeat), repeat.current.member,
                    formatHumanDuration(repeat.current.deliveryTime() - repeat.previous.deliveryTime()),
                    repeat.previous.member}),
        .details = I18n::tr("None of the causes that it knows fits the events below.")};
}

/// Returns the diagnosis for a repeated notification that no known cause explains. It tells the user which further logs
/// would help.
Diagnosis unknownCauseDiagnosis(const RepeatedNotification& repeat)
{
    if (repeat.current.source.traceEventId != 0)
        return unknownCauseInTrace(repeat);
    const auto withoutDebugLog = formatMembersWithoutDebugLog(repeat.clusterHistory);
    const bool isLogMissing = repeat.previous.member.empty() || repeat.current.member.empty();
    return {
        .summary =
            formatText(I18n::tr("The logs do not say why the %1 notification came."), {formatOrdinal(repeat.number)}),
        .details = !withoutDebugLog.empty()
            ? formatText(I18n::tr("To find out, you need a log of %1 with --log.level=debug."), {withoutDebugLog})
            : isLogMissing ? I18n::tr("To find out, you also need the log of the other Alertmanager.")
                           : I18n::tr("None of the known causes fits these logs. The receiver's log may say more."),
    };
}

} // namespace

std::string formatMembersWithoutDebugLog(const ClusterHistory& clusterHistory)
{
    std::string out;
    for (const auto& [name, member] : clusterHistory.members)
        if (!member.hasDebugLog)
            out += (out.empty() ? "" : ", ") + name;
    return out;
}

std::string diagnoses::notificationSubject(const RepeatedNotification& repeat)
{
    return formatText(I18n::tr("The %1 notification"), {formatOrdinal(repeat.number)});
}

std::string diagnoses::networkAdvice()
{
    return I18n::tr("Check the network between the Alertmanagers: the cluster port (9094 by default) must be open for "
                    "UDP and TCP.");
}

std::string diagnoses::expectDuplicatesAdvice()
{
    return I18n::tr("No setting rules this out. A receiver should expect duplicates: they have the same groupKey.");
}

NotificationExplanation explainRepeat(const RepeatedNotification& repeat)
{
    NotificationExplanation out;
    for (const auto& cause : candidateCauses(repeat)) {
        auto diagnosis = cause.diagnose(repeat);
        if (diagnosis.applies == Certainty::Yes) {
            out.cause = cause.name;
            out.diagnosis = std::move(diagnosis);
            return out;
        }
        if (!diagnosis.note.empty())
            (diagnosis.applies == Certainty::No ? out.ruledOut : out.unknowns).push_back(std::move(diagnosis.note));
    }
    out.cause = "unknown";
    out.diagnosis = unknownCauseDiagnosis(repeat);
    return out;
}

} // namespace halab::explain
