#include "export/configuration/reasons.h"

#include "base/i18n.h"

#include <algorithm>
#include <array>

namespace halab::exports {

namespace {

struct SettingExplanation {
    std::string_view substring; ///< The explanation applies to lines that contain this text.
    deploy::EditReason reason;
};

/// Explains to the user why each exported setting is needed. A line of an exported file gets the first entry whose
/// substring occurs in that line.
constexpr std::array<SettingExplanation, 25> settingExplanations{{
    {"cluster.advertise-address",
        {I18n::trNoop("Without it, the Alertmanagers lose each other or do not start."), true}},
    {"cluster.peer=", {I18n::trNoop("Each one knows all peers, so the last one to start finds the others."), true}},
    {"cluster.label", {I18n::trNoop("Without it, another team's Alertmanager could join by accident.")}},
    {"cluster.reconnect-timeout",
        {I18n::trNoop("Without it, Alertmanager keeps trying a dead address for six hours.")}},
    {"9094/tcp", {I18n::trNoop("With TCP only, the cluster looks healthy but sends duplicate notifications."), true}},
    {"9094/udp", {I18n::trNoop("With TCP only, the cluster looks healthy but sends duplicate notifications."), true}},
    {"gossip-udp", {I18n::trNoop("With TCP only, the cluster looks healthy but sends duplicate notifications."), true}},
    {"stop_grace_period: 1m", {I18n::trNoop("Without it, recent silences can be lost at a stop.")}},
    {"stop_grace_period: 5m", {I18n::trNoop("Without it, the server may be killed. Its next start is then slow.")}},
    {"--stop-timeout", {I18n::trNoop("Without it, recent silences can be lost at a stop.")}},
    {"TimeoutStopSec", {I18n::trNoop("Without it, the server may be killed. Its next start is then slow.")}},
    {"terminationGracePeriodSeconds", {I18n::trNoop("Without it, recent silences can be lost at a stop.")}},
    {"Restart=always", {I18n::trNoop("Without it, systemd does not restart the server after an error.")}},
    {"REPLICA", {I18n::trNoop("Without it, remote write and Thanos cannot tell the two servers apart."), true}},
    {"replicaExternalLabelName",
        {I18n::trNoop("Without it, remote write and Thanos cannot tell the two servers apart."), true}},
    {"retention", {I18n::trNoop("Set explicitly, so that you notice when someone changes it.")}},
    {"podAntiAffinity", {I18n::trNoop("Without it, both could run on one node and fail together.")}},
    {"topologySpreadConstraints", {I18n::trNoop("Without it, all could run in one zone and fail together.")}},
    {"maxUnavailable: 1", {I18n::trNoop("Without it, draining nodes could stop all of them at once.")}},
    {"minAvailable", {I18n::trNoop("Without it, draining nodes could stop all of them at once.")}},
    {"publishNotReadyAddresses", {I18n::trNoop("Without it, the Alertmanagers cannot find each other at startup.")}},
    {"sessionAffinity", {I18n::trNoop("Without it, graphs jump at each refresh.")}},
    {"volumeClaimTemplate", {I18n::trNoop("Without it, silences and samples are lost with the pod.")}},
    {"alertmanager-1:/alertmanager", {I18n::trNoop("Without it, silences are lost with the container.")}},
    {"alertmanager:/alertmanager", {I18n::trNoop("Without it, silences are lost with the container.")}},
}};

} // namespace

deploy::AnnotatedLines annotateGeneratedText(std::string_view text)
{
    deploy::AnnotatedLines lines = deploy::linesOf(text);
    for (std::size_t i = 0; i < lines.size(); ++i) {
        if (deploy::isComment(lines[i].text))
            continue;
        const auto matchesLine = [&](const auto& explanation) { return lines[i].text.contains(explanation.substring); };
        const auto* found = std::ranges::find_if(settingExplanations, matchesLine);
        if (found == settingExplanations.end())
            continue;
        for (std::size_t k = i + 1; k-- > 0 && (k == i || deploy::isComment(lines[k].text));) {
            lines[k].origin = deploy::AnnotatedLine::Origin::Added;
            lines[k].reason = found->reason;
        }
    }
    return lines;
}

} // namespace halab::exports
