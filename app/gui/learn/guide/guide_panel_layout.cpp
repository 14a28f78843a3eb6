// Builds the footer and scroll area of GuidePanel.

#include "gui/kit/platform/frame.h"
#include "gui/kit/widgets/widget_factories.h"
#include "gui/learn/guide/finish_card.h"
#include "gui/learn/guide/guide_notices.h"
#include "gui/learn/guide/guide_panel.h"
#include "gui/learn/guide/help_buttons.h"

#include <QHBoxLayout>
#include <QScrollArea>
#include <QScrollBar>
#include <QVBoxLayout>

namespace halab::app {

QWidget* GuidePanel::makeFooter()
{
    m_footer = new QWidget(this);
    auto* column = makeTightColumn(m_footer);
    column->addWidget(makeHairline(m_footer));
    auto* row = new QHBoxLayout;
    row->setContentsMargins(isEmbedded() ? QMargins(0, 9, 0, 0) : QMargins(18, 9, 18, 10));
    m_helpButtons = new HelpButtons(m_footer);
    row->addWidget(m_helpButtons);
    column->addLayout(row);
    m_footer->hide();
    connect(m_helpButtons, &HelpButtons::retryStepRequested, this, &GuidePanel::retryStepRequested);
    connect(m_helpButtons, &HelpButtons::hintRequested, this, &GuidePanel::hintRequested);
    connect(m_helpButtons, &HelpButtons::solveClicked, this, &GuidePanel::askToSolve);
    return m_footer;
}

QWidget* GuidePanel::makeStepsArea()
{
    m_scroll = makeVerticalScrollArea(this);
    m_scroll->setFrameShape(QFrame::NoFrame);
    m_scroll->setAccessibleName(tr("Steps"));
    m_content = new QWidget;
    m_column = new QVBoxLayout(m_content);
    m_column->setContentsMargins(16, 18, 16, 12);
    m_column->setSpacing(4);
    m_notices = new GuideNotices(m_content);
    m_finalCountdown = new FinalCountdownCard(m_content);
    m_finishCard = new FinishCard(m_content);
    connect(m_notices, &GuideNotices::repairRequested, this, &GuidePanel::repairRequested);
    connect(m_notices, &GuideNotices::obstacleAppeared, this, [this] { keepInView(m_notices); });
    connect(m_finishCard, &FinishCard::showEventRequested, this, &GuidePanel::showEventRequested);
    for (QWidget* widget : std::initializer_list<QWidget*>{m_finalCountdown, m_finishCard, m_notices})
        m_column->addWidget(widget);
    m_translationCredit = makePlainLabel({}, "muted", m_content);
    m_translationCredit->setObjectName(QStringLiteral("translation"));
    m_translationCredit->hide();
    m_column->addWidget(m_translationCredit);
    m_column->addStretch(1);
    m_scroll->setWidget(m_content);
    auto* bar = m_scroll->verticalScrollBar();
    connect(bar, &QScrollBar::actionTriggered, this, &GuidePanel::clearScrollTarget); // only emitted for user scrolling
    connect(bar, &QScrollBar::rangeChanged, this, &GuidePanel::scheduleScrollToTarget);
    return m_scroll;
}

} // namespace halab::app
