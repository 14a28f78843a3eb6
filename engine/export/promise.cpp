#include "export/promise.h"

#include "base/durations.h"
#include "base/human_duration.h"
#include "base/words.h"

#include <array>

namespace halab::deploy {

std::string sentenceOf(Promise promise)
{
    static constexpr std::array sentences{Words::marked("The servers start with these files."),
        Words::marked("The Alertmanagers form one cluster."), Words::marked("Prometheus scrapes every server."),
        Words::marked("A test alert gives one notification."),
        Words::marked("When a Prometheus stops, you get one notification."),
        Words::marked("When it starts again, you get one notification that the alert is resolved."),
        Words::marked("When an Alertmanager stops, a test alert still gives one notification."),
        Words::marked("The heartbeat arrives.")};
    return Words::tr(sentences.at(static_cast<std::size_t>(promise)));
}

std::string sentenceOf(const Outcome& outcome)
{
    const std::string text = sentenceOf(outcome.promise) + (outcome.detail.empty() ? "" : " " + outcome.detail);
    if (outcome.verdict == Outcome::Verdict::Failed)
        return filled(Words::tr("DOES NOT HOLD: %1"), {text});
    if (outcome.verdict == Outcome::Verdict::NotTried)
        return filled(Words::tr("Not tried: %1"), {text});
    return outcome.waited == Duration{}
        ? filled(Words::tr("Holds: %1"), {text})
        : filled(Words::tr("Holds after %1: %2"), {formatHumanDuration(outcome.waited), text});
}

} // namespace halab::deploy
