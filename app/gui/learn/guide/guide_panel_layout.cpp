// Builds the score row, footer and scroll area of GuidePanel.

#include "gui/kit/platform/frame.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/score_bar.h"
#include "gui/kit/widgets/small_pieces.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/learn/guide/finish_card.h"
#include "gui/learn/guide/guide_panel.h"
#include "gui/learn/guide/help_buttons.h"
#include "gui/learn/guide/notices.h"

#include <QHBoxLayout>
#include <QLabel>
#include <QPushButton>
#include <QScrollArea>
#include <QScrollBar>
#include <QVBoxLayout>

namespace halab::app {

QWidget* GuidePanel::makeScore()
{
    m_scoreRow = new QWidget(this);
    auto* row = new QHBoxLayout(m_scoreRow);
    row->setContentsMargins(16, 8, 16, 14);
    row->setSpacing(10);
    auto* title = new QLabel(tr("Score"), m_scoreRow);
    title->setProperty("role", "muted");
    m_scoreBar = new ScoreBar(m_scoreRow);
    m_score = new QLabel(m_scoreRow);
    m_score->setFont(Theme::font(1.0, QFont::DemiBold));
    row->addWidget(title);
    row->addWidget(m_scoreBar, 1);
    row->addWidget(m_score);
    return m_scoreRow;
}

QWidget* GuidePanel::makeFoot()
{
    m_foot = new QWidget(this);
    auto* column = new QVBoxLayout(m_foot);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(0);
    column->addWidget(makeHairline(m_foot));
    auto* row = new QHBoxLayout;
    row->setContentsMargins(isEmbedded() ? QMargins(0, 9, 0, 0) : QMargins(18, 9, 18, 10));
    m_help = new HelpButtons(m_foot);
    row->addWidget(m_help);
    column->addLayout(row);
    m_foot->hide();
    connect(m_help, &HelpButtons::againWanted, this, &GuidePanel::againWanted);
    connect(m_help, &HelpButtons::hintWanted, this, &GuidePanel::hintWanted);
    connect(m_help, &HelpButtons::solveAsked, this, &GuidePanel::askToSolve);
    return m_foot;
}

QWidget* GuidePanel::makeSteps()
{
    m_scroll = new QScrollArea(this);
    m_scroll->setWidgetResizable(true);
    m_scroll->setFrameShape(QFrame::NoFrame);
    m_scroll->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_scroll->setFocusPolicy(Qt::NoFocus); // focusing its controls scrolls it
    m_scroll->setAccessibleName(tr("Steps"));
    m_content = new QWidget;
    m_column = new QVBoxLayout(m_content);
    m_column->setContentsMargins(12, 2, 12, 12);
    m_column->setSpacing(4);
    m_notices = new Notices(m_content);
    m_lastWindow = new LastWindow(m_content);
    m_finish = new FinishCard(m_content);
    connect(m_notices, &Notices::cureWanted, this, &GuidePanel::cureWanted);
    connect(m_notices, &Notices::obstacleAppeared, this, [this] { reveal(m_notices); });
    connect(m_finish, &FinishCard::homeWanted, this, &GuidePanel::homeWanted);
    connect(m_finish, &FinishCard::resetWanted, this, &GuidePanel::resetWanted);
    connect(m_finish, &FinishCard::nextWanted, this, &GuidePanel::nextWanted);
    connect(m_finish, &FinishCard::reportWanted, this, &GuidePanel::reportWanted);
    connect(m_finish, &FinishCard::exportWanted, this, &GuidePanel::exportWanted);
    connect(m_finish, &FinishCard::recordingWanted, this, &GuidePanel::recordingWanted);
    connect(m_finish, &FinishCard::forkWanted, this, &GuidePanel::forkWanted);
    connect(m_finish, &FinishCard::eventWanted, this, &GuidePanel::eventWanted);
    for (QWidget* widget : std::initializer_list<QWidget*>{m_notices, m_lastWindow, m_finish})
        m_column->addWidget(widget);
    m_translation = new WrapLabel(m_content);
    m_translation->setObjectName(QStringLiteral("translation"));
    m_translation->setProperty("role", "muted");
    m_translation->hide();
    m_column->addWidget(m_translation);
    m_column->addStretch(1);
    m_scroll->setWidget(m_content);
    auto* bar = m_scroll->verticalScrollBar();
    connect(bar, &QScrollBar::actionTriggered, this, &GuidePanel::forgetRevealed); // only emitted for user scrolling
    connect(bar, &QScrollBar::rangeChanged, this, &GuidePanel::revealSoon);
    return m_scroll;
}

} // namespace halab::app
