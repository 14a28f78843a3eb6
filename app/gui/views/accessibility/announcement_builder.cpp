#include "gui/views/accessibility/announcement_builder.h"

#include "gui/kit/widgets/text/display_text.h"
#include "gui/session/event_text.h"
#include "gui/session/message_animator.h"
#include "gui/session/run_mark.h"
#include "host/vocabulary.h"

#include <QCoreApplication>

#include <utility>

namespace halab::app {

namespace {

struct AnnouncementText {
    Q_DECLARE_TR_FUNCTIONS(AnnouncementBuilder)
};

/// Stores `current` in `previous`. Returns true if the text changed and is not empty.
bool updateAnnouncedText(std::string& previous, const std::string& current)
{
    if (previous == current)
        return false;
    previous = current;
    return !current.empty();
}

} // namespace

void AnnouncementBuilder::appendStepAnnouncements(const lab::GuideView& guide, QStringList& out)
{
    if (guide.currentStep < 0 || guide.currentStep >= int(guide.steps.size()))
        return;
    const auto& step = guide.steps[std::size_t(guide.currentStep)];
    for (const auto& check : step.checks) {
        const auto checkText = check.verdict == lab::ExerciseVerdict::Unknown ? std::string() : check.text;
        if (updateAnnouncedText(m_lastCheckTexts[step.id + '/' + check.id], checkText))
            out << (check.verdict == lab::ExerciseVerdict::Pass ? AnnouncementText::tr("Yes: %1")
                                                                : AnnouncementText::tr("Not yet: %1"))
                       .arg(sanitizeLine(checkText));
        for (const auto& question : check.questions) // feedback on wrong answers
            if (updateAnnouncedText(
                    m_lastCheckTexts[step.id + '/' + check.id + '/' + question.id], question.feedback) &&
                question.feedback != checkText)
                out << sanitizeLine(question.feedback);
    }
    if (updateAnnouncedText(m_lastStepId, step.id))
        out << AnnouncementText::tr("Step %1 of %2: %3")
                   .arg(guide.currentStep + 1)
                   .arg(guide.steps.size())
                   .arg(sanitizeLine(step.title));
}

QStringList AnnouncementBuilder::announcementsFor(const lab::Snapshot& snapshot)
{
    const auto& guide = snapshot.guide;
    QStringList out;
    if (updateAnnouncedText(m_lastWaitingFor, guide.waitingFor))
        out << AnnouncementText::tr("Waiting until: %1").arg(sanitizeLine(guide.waitingFor));
    // The final check results of a completed step arrive in the same snapshot that starts the next step.
    for (const auto& step : guide.steps) {
        if (step.id != m_lastStepId || step.state == lab::StepState::Current)
            continue;
        for (const auto& check : step.checks)
            if (check.verdict == lab::ExerciseVerdict::Pass &&
                updateAnnouncedText(m_lastCheckTexts[step.id + '/' + check.id], check.text))
                out << AnnouncementText::tr("Yes: %1").arg(sanitizeLine(check.text));
    }
    appendStepAnnouncements(guide, out);
    const bool hasNewNarration = std::exchange(m_lastNarrationNumber, guide.narrationNumber) != guide.narrationNumber;
    if (m_verbosity != AnnouncementVerbosity::Steps && hasNewNarration && !guide.narration.empty())
        out << sanitizeLine(guide.narration);
    if (guide.finished && !m_isFinished)
        out << AnnouncementText::tr("Finished: %1 of %2 points.").arg(guide.score).arg(guide.scoreMax);
    m_isFinished = guide.finished;
    return out;
}

QStringList AnnouncementBuilder::announcementsFor(const std::vector<Event>& events) const
{
    QStringList out;
    if (m_verbosity == AnnouncementVerbosity::Steps)
        return out;
    for (const auto& event : events) {
        if (const auto mark = runMarkOf(event)) {
            if (mark->kind != RunMark::Kind::Step) // steps are announced from the guide
                out << mark->text;
        } else if (m_verbosity == AnnouncementVerbosity::Everything && event.kind != kind::scrapeOk &&
            event.kind != kind::scrapeFailed && MessageAnimator::glyphOf(event)) {
            out << sanitizeLine(eventWithNode(event));
        }
    }
    out.removeDuplicates();
    return out;
}

} // namespace halab::app
