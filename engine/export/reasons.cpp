#include "export/reasons.h"

#include "base/words.h"

#include <algorithm>
#include <array>

namespace halab::deploy {

namespace reasons_detail {

struct Known {
    std::string_view text; ///< The explanation applies to lines that contain this text.
    Reason reason;
};

/// The first matching entry wins.
constexpr std::array<Known, 25> known{{
    {"cluster.advertise-address",
        {Words::marked("Without it, the Alertmanagers lose each other or do not start."), true}},
    {"cluster.peer=", {Words::marked("Each one knows all peers, so the last one to start finds the others."), true}},
    {"cluster.label", {Words::marked("Without it, another team's Alertmanager could join by accident.")}},
    {"cluster.reconnect-timeout",
        {Words::marked("Without it, Alertmanager keeps trying a dead address for six hours.")}},
    {"9094/tcp", {Words::marked("With TCP only, the cluster looks healthy but sends duplicate notifications."), true}},
    {"9094/udp", {Words::marked("With TCP only, the cluster looks healthy but sends duplicate notifications."), true}},
    {"gossip-udp",
        {Words::marked("With TCP only, the cluster looks healthy but sends duplicate notifications."), true}},
    {"stop_grace_period: 1m", {Words::marked("Without it, recent silences can be lost at a stop.")}},
    {"stop_grace_period: 5m", {Words::marked("Without it, the server may be killed. Its next start is then slow.")}},
    {"--stop-timeout", {Words::marked("Without it, recent silences can be lost at a stop.")}},
    {"TimeoutStopSec", {Words::marked("Without it, the server may be killed. Its next start is then slow.")}},
    {"terminationGracePeriodSeconds", {Words::marked("Without it, recent silences can be lost at a stop.")}},
    {"Restart=always", {Words::marked("Without it, systemd does not restart the server after an error.")}},
    {"REPLICA", {Words::marked("Without it, remote write and Thanos cannot tell the two servers apart."), true}},
    {"replicaExternalLabelName",
        {Words::marked("Without it, remote write and Thanos cannot tell the two servers apart."), true}},
    {"retention", {Words::marked("Set explicitly, so that you notice when someone changes it.")}},
    {"podAntiAffinity", {Words::marked("Without it, both could run on one node and fail together.")}},
    {"topologySpreadConstraints", {Words::marked("Without it, all could run in one zone and fail together.")}},
    {"maxUnavailable: 1", {Words::marked("Without it, draining nodes could stop all of them at once.")}},
    {"minAvailable", {Words::marked("Without it, draining nodes could stop all of them at once.")}},
    {"publishNotReadyAddresses", {Words::marked("Without it, the Alertmanagers cannot find each other at startup.")}},
    {"sessionAffinity", {Words::marked("Without it, graphs jump at each refresh.")}},
    {"volumeClaimTemplate", {Words::marked("Without it, silences and samples are lost with the pod.")}},
    {"alertmanager-1:/alertmanager", {Words::marked("Without it, silences are lost with the container.")}},
    {"alertmanager:/alertmanager", {Words::marked("Without it, silences are lost with the container.")}},
}};

} // namespace reasons_detail

Lines explained(std::string_view text)
{
    Lines lines = linesOf(text);
    for (std::size_t i = 0; i < lines.size(); ++i) {
        if (isComment(lines[i].text))
            continue;
        const auto fits = [&](const auto& one) { return lines[i].text.find(one.text) != std::string::npos; };
        const auto* found = std::ranges::find_if(reasons_detail::known, fits);
        if (found == reasons_detail::known.end())
            continue;
        for (std::size_t k = i + 1; k-- > 0 && (k == i || isComment(lines[k].text));) {
            lines[k].origin = Line::Origin::Added;
            lines[k].reason = found->reason;
        }
    }
    return lines;
}

} // namespace halab::deploy
