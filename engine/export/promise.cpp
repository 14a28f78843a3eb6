#include "export/promise.h"

#include "base/durations.h"
#include "base/human_duration.h"
#include "base/i18n.h"

#include <array>

namespace halab::exports {

std::string describePromise(ExportPromise promise)
{
    static constexpr std::array sentences{I18n::trNoop("The servers start with these files."),
        I18n::trNoop("The Alertmanagers form one cluster."), I18n::trNoop("Prometheus scrapes every exported server."),
        I18n::trNoop("A test alert gives one notification."),
        I18n::trNoop("When a Prometheus stops, you get one notification."),
        I18n::trNoop("When it starts again, you get one notification that the alert is resolved."),
        I18n::trNoop("When an Alertmanager stops, a test alert still gives one notification."),
        I18n::trNoop("The heartbeat arrives, and repeats.")};
    return I18n::tr(sentences.at(static_cast<std::size_t>(promise)));
}

std::string describeOutcome(const PromiseOutcome& outcome)
{
    const std::string text = describePromise(outcome.promise) + (outcome.detail.empty() ? "" : " " + outcome.detail);
    if (outcome.verdict == PromiseOutcome::Verdict::Failed)
        return formatText(I18n::tr("DOES NOT HOLD: %1"), {text});
    if (outcome.verdict == PromiseOutcome::Verdict::NotTried)
        return formatText(I18n::tr("Not tried: %1"), {text});
    return outcome.elapsed == Duration{}
        ? formatText(I18n::tr("Holds: %1"), {text})
        : formatText(I18n::tr("Holds after %1: %2"), {formatHumanDuration(outcome.elapsed), text});
}

} // namespace halab::exports
