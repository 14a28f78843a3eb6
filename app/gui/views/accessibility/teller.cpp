#include "gui/views/accessibility/teller.h"

#include "gui/kit/widgets/shown_text.h"
#include "gui/session/event_text.h"
#include "gui/session/message_animator.h"
#include "gui/session/run_mark.h"
#include "host/vocabulary.h"

#include <QCoreApplication>

#include <utility>

namespace halab::app {

namespace {

struct TellerText {
    Q_DECLARE_TR_FUNCTIONS(Teller)
};

/// Stores `current` in `previous`. Returns true if the text changed and is not empty.
bool isNews(std::string& told, const std::string& now)
{
    if (told == now)
        return false;
    told = now;
    return !now.empty();
}

} // namespace

void Teller::tellStep(const lab::GuideView& guide, QStringList& out)
{
    if (guide.currentStep < 0 || guide.currentStep >= int(guide.steps.size()))
        return;
    const auto& step = guide.steps[std::size_t(guide.currentStep)];
    for (const auto& check : step.checks) {
        const auto said = check.verdict == lab::Verdict::Unknown ? std::string() : check.text;
        if (isNews(m_checks[step.id + '/' + check.id], said))
            out << (check.verdict == lab::Verdict::Pass ? TellerText::tr("Yes: %1") : TellerText::tr("Not yet: %1"))
                       .arg(shownLine(said));
        for (const auto& question : check.questions) // feedback on wrong answers
            if (isNews(m_checks[step.id + '/' + check.id + '/' + question.id], question.told) && question.told != said)
                out << shownLine(question.told);
    }
    if (isNews(m_step, step.id))
        out << TellerText::tr("Step %1 of %2: %3")
                   .arg(guide.currentStep + 1)
                   .arg(guide.steps.size())
                   .arg(shownLine(step.title));
}

QStringList Teller::newsOf(const lab::Snapshot& snapshot)
{
    const auto& guide = snapshot.guide;
    QStringList out;
    if (isNews(m_error, snapshot.error))
        out << shownLine(snapshot.error);
    if (isNews(m_waiting, guide.waitingFor))
        out << TellerText::tr("Waiting until: %1").arg(shownLine(guide.waitingFor));
    // The final check results of a completed step arrive in the same snapshot that starts the next step.
    for (const auto& step : guide.steps) {
        if (step.id != m_step || step.state == lab::StepState::Current)
            continue;
        for (const auto& check : step.checks)
            if (check.verdict == lab::Verdict::Pass && isNews(m_checks[step.id + '/' + check.id], check.text))
                out << TellerText::tr("Yes: %1").arg(shownLine(check.text));
    }
    tellStep(guide, out);
    const bool isSaid = std::exchange(m_narrationNumber, guide.narrationNumber) != guide.narrationNumber;
    if (m_verbosity != Verbosity::Steps && isSaid && !guide.narration.empty())
        out << shownLine(guide.narration);
    if (guide.finished && !m_isFinished)
        out << TellerText::tr("Finished: %1 of %2 points.").arg(guide.score).arg(guide.scoreMax);
    m_isFinished = guide.finished;
    return out;
}

QStringList Teller::newsOf(const std::vector<Event>& events) const
{
    QStringList out;
    if (m_verbosity == Verbosity::Steps)
        return out;
    for (const auto& event : events) {
        if (const auto mark = runMarkOf(event)) {
            if (mark->kind != RunMark::Kind::Step) // steps are announced from the guide
                out << mark->text;
        } else if (m_verbosity == Verbosity::Everything && event.kind != kind::scrapeOk &&
            event.kind != kind::scrapeFailed && MessageAnimator::glyphOf(event)) {
            out << shownLine(eventWithNode(event));
        }
    }
    out.removeDuplicates();
    return out;
}

} // namespace halab::app
