#include "gui/workspace/recordings/run_summary.h"

#include "common/lab_time.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/score_bar.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/widget_factories.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/learn/guide/step_summary.h"

#include <QHBoxLayout>
#include <QLabel>
#include <QScrollArea>
#include <QToolButton>
#include <QVBoxLayout>

namespace halab::app {

RunSummary::RunSummary(QWidget* parent)
    : QFrame(parent)
    , m_scoreBar(new ScoreBar(this))
{
    setObjectName(QStringLiteral("guidePanel"));
    setAccessibleName(tr("The steps of this run"));
    auto* outer = makeTightColumn(this);
    auto* header = new QWidget(this);
    auto* texts = new QVBoxLayout(header);
    texts->setContentsMargins(16, 14, 16, 10);
    texts->setSpacing(5);
    m_title = makePlainLabel({}, "", header);
    m_title->setFont(Theme::font(1.1, QFont::DemiBold));
    m_description = makePlainLabel({}, "muted", header);
    m_score = makePlainLabel({}, "", header);
    m_score->setObjectName(QStringLiteral("recordedScore"));
    for (QWidget* part : std::initializer_list<QWidget*>{m_title, m_description, m_score, m_scoreBar})
        texts->addWidget(part);
    outer->addWidget(header);
    auto* area = makeVerticalScrollArea(this);
    area->setFrameShape(QFrame::NoFrame);
    m_list = new QWidget(area);
    m_column = new QVBoxLayout(m_list);
    m_column->setContentsMargins(12, 4, 12, 12);
    m_column->setSpacing(2);
    m_column->addStretch(1);
    area->setWidget(m_list);
    outer->addWidget(area, 1);
}

void RunSummary::setRun(const std::shared_ptr<const lab::GuideView>& guide, Time start,
    const std::vector<Time>& stepStarts, const QString& description)
{
    while (m_column->count() > 1) {
        auto* item = m_column->takeAt(0);
        delete item->widget();
        delete item;
    }
    m_steps.clear();
    m_description->setText(description);
    m_title->setText(guide ? tr("What happened") : tr("Your own cluster"));
    m_score->setVisible(guide != nullptr);
    m_scoreBar->setVisible(guide != nullptr);
    for (std::size_t i = 0; guide && i < guide->steps.size(); ++i) {
        auto* box = new QWidget(m_list);
        auto* column = new QVBoxLayout(box);
        column->setContentsMargins(0, 0, 0, 6);
        column->setSpacing(2);
        auto* row = new QHBoxLayout;
        row->setSpacing(8);
        auto* title =
            makePlainLabel(QStringLiteral("%1  %2").arg(i + 1).arg(sanitizeLine(guide->steps[i].title)), "", box);
        title->setFont(Theme::font(1, QFont::DemiBold));
        const auto startedAt = i < stepStarts.size() ? stepStarts[i] : zeroTime;
        auto* time = new QToolButton(box);
        time->setObjectName(QStringLiteral("recordedStep:%1").arg(i + 1));
        time->setProperty("kind", "link");
        time->setFocusPolicy(Qt::StrongFocus);
        time->setVisible(!isZero(startedAt));
        if (!isZero(startedAt)) {
            time->setText(labTime(startedAt, start));
            time->setToolTip(tr("Go to the start of this step"));
            time->setAccessibleName(tr("Go to step %1, at %2").arg(i + 1).arg(time->text()));
        }
        connect(time, &QToolButton::clicked, this, [this, startedAt] { Q_EMIT momentRequested(startedAt); });
        auto* points = makeLineLabel({}, "muted", box);
        row->addWidget(title, 1);
        row->addWidget(time, 0, Qt::AlignTop);
        row->addWidget(points, 0, Qt::AlignTop);
        column->addLayout(row);
        auto* record = new StepSummaryView(StepSummaryView::Checks::All, box);
        connect(record, &StepSummaryView::showEventRequested, this, &RunSummary::eventRequested);
        column->addWidget(record);
        m_column->insertWidget(m_column->count() - 1, box);
        m_steps.append({.points = points, .record = record});
    }
    showProgress(guide);
}

void RunSummary::addStory(const drill::DrillFinding& finding, Time start, const QString& heading)
{
    m_title->setText(heading.isEmpty() ? tr("What happened") : heading);
    for (const auto& line : finding.story) {
        const Time at = start + finding.storyStart + line.at;
        const Time exact = at + line.remainder;
        auto* box = new QWidget(m_list);
        auto* time = new QToolButton(box);
        time->setObjectName(QStringLiteral("storyMoment"));
        time->setProperty("kind", "link");
        time->setFocusPolicy(Qt::StrongFocus);
        time->setText(labTime(at, start));
        time->setAccessibleDescription(sanitizeText(line.text));
        connect(time, &QToolButton::clicked, this, [this, exact] { Q_EMIT momentRequested(exact); });
        auto* text = makePlainLabel(addBreakHints(sanitizeText(line.text)), line.isViolation ? "error" : "", box);
        auto* row = new QHBoxLayout(box);
        row->setContentsMargins(0, 0, 0, 6);
        row->addWidget(time);
        row->addWidget(text, 1);
        m_column->insertWidget(m_column->count() - 1, box);
    }
}

void RunSummary::addCause(const QString& explanation)
{
    auto* heading = makeLineLabel(tr("Why"), "title", m_list);
    auto* text = makePlainLabel(addBreakHints(explanation), "", m_list);
    text->setObjectName(QStringLiteral("findingCause"));
    m_column->insertWidget(m_column->count() - 1, heading);
    m_column->insertWidget(m_column->count() - 1, text);
}

void RunSummary::showProgress(const std::shared_ptr<const lab::GuideView>& guide)
{
    if (!guide)
        return;
    m_score->setText(tr("%1 of %2 points").arg(guide->score).arg(guide->scoreMax));
    m_scoreBar->set(guide->scoreMax > 0 ? double(guide->score) / guide->scoreMax : 0, QStringLiteral("ok"));
    for (qsizetype i = 0; i < m_steps.size() && i < qsizetype(guide->steps.size()); ++i) {
        const auto& step = guide->steps[std::size_t(i)];
        const bool hasStarted = step.state != lab::StepState::Waiting;
        m_steps[i].points->setText(hasStarted ? QStringLiteral("%1/%2").arg(step.earned).arg(step.points) : QString());
        m_steps[i].points->setAccessibleName(tr("%1 of %2 points").arg(step.earned).arg(step.points));
        m_steps[i].record->setVisible(hasStarted);
        if (hasStarted)
            m_steps[i].record->show(step);
    }
}

} // namespace halab::app
