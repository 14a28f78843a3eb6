#include "gui/learn/guide/step_lesson.h"

#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/widget_factories.h"
#include "gui/learn/guide/duration_breakdown_bar.h"

#include <QVBoxLayout>

namespace halab::app {

StepLesson::StepLesson(int number, QWidget* parent)
    : QWidget(parent)
    , m_number(number)
    , m_label(makePlainLabel({}, "section", this))
    , m_doneTitle(makePlainLabel({}, "ok", this))
    , m_headline(makePlainLabel({}, "", this))
    , m_explanation(makeSelectableLabel({}, this))
    , m_replayNote(makePlainLabel({}, "muted", this))
{
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 4);
    column->setSpacing(1);
    for (auto* label : {m_label, m_doneTitle, m_headline, m_explanation, m_replayNote})
        column->addWidget(label);
    m_label->setFont(Theme::font(0.85, QFont::DemiBold));
    m_doneTitle->setContentsMargins(0, 0, 0, 8);
    m_headline->setObjectName(QStringLiteral("stepHeadline"));
    m_headline->setFont(Theme::font(1.5, QFont::DemiBold));
    m_explanation->setObjectName(QStringLiteral("stepExplanation"));
    m_explanation->setFont(Theme::font(1.1));
    m_explanation->setContentsMargins(0, 6, 0, 4);
    m_replayNote->setObjectName(QStringLiteral("replayNote"));
    m_replayNote->setContentsMargins(0, 4, 0, 0);

    m_replayNote->hide();
}

void StepLesson::showContext(const lab::StepView& step, const lab::GuideView& guide)
{
    m_label->setHidden(guide.incident.has_value()); // an incident has no steps to count
    const auto index = std::size_t(m_number - 1);
    const bool followsReplay = index > 0 && index < guide.steps.size() && guide.steps[index - 1].isReplayed;
    const auto replayed =
        tr("The lab replayed your finished steps. Silences, names and times can differ from those that you saw.");
    const auto note = QString::fromStdString(guide.resumeNote);
    m_replayNote->setText(followsReplay ? QString(replayed + u' ' + note).trimmed() : note);
    m_replayNote->setVisible(
        (followsReplay || (index == 0 && !note.isEmpty())) && step.state == lab::StepState::Current);
}

QString StepLesson::labelText(const lab::StepView& step) const
{
    if (step.state == lab::StepState::Passed)
        return tr("STEP %1: DONE").arg(m_number);
    if (step.state == lab::StepState::Skipped)
        return tr("STEP %1: SKIPPED").arg(m_number);
    return step.moves && step.state == lab::StepState::Current ? (m_number == 1 ? tr("CHALLENGE") : tr("YOUR GOAL"))
                                                               : tr("STEP %1").arg(m_number);
}

void StepLesson::show(const lab::StepView& step)
{
    m_label->setText(labelText(step));
    m_doneTitle->setText(step.takeaway.empty() ? QString() : sanitizeLine(step.title));
    m_doneTitle->setVisible(!step.takeaway.empty());
    m_headline->setText(sanitizeLine(step.takeaway.empty() ? step.title : step.takeaway));
    showExplanation(step.state == lab::StepState::Passed ? step.mainCheck() : nullptr);
}

void StepLesson::showExplanation(const lab::CheckView* check)
{
    m_explanation->setText(check ? sanitizeText(check->text) : QString());
    m_explanation->setVisible(check && !check->text.empty());
    const bool hasBreakdown = check && !check->latencyParts.empty();
    if (hasBreakdown && !m_breakdown) {
        m_breakdown = new DurationBreakdownBar(this);
        connect(m_breakdown, &DurationBreakdownBar::showEventRequested, this, &StepLesson::showEventRequested);
        layout()->addWidget(m_breakdown);
    }
    m_headline->setContentsMargins(0, 0, 0, hasBreakdown && m_explanation->isHidden() ? 8 : 0);
    if (hasBreakdown)
        m_breakdown->setParts(check->latencyParts, std::nullopt);
    if (m_breakdown)
        m_breakdown->setVisible(hasBreakdown);
}

} // namespace halab::app
